# SPDX-License-Identifier: Apache-2.0
"""The embedded cluster, which combines the rules, state file, audit log and faults.

Each request is one transaction on the file: it loads the latest state, applies the rules and
appends to the audit log. The response is returned only after everything has been written to
disk. A session ends with its process, even after ``kill -9``; the next transaction then deletes
its tokens.
"""

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Self

from approver_gui.errors import FileAccessError, RefusedError, file_advice
from approver_gui.filesystem import locked, make_private_folder
from approver_gui.hsm.embedded import ownership, rules
from approver_gui.hsm.embedded.access import about_account, about_user, place
from approver_gui.hsm.embedded.audit import LogEvent, as_log_events, as_text, microseconds
from approver_gui.hsm.embedded.mtls_rules import read_client_certificate
from approver_gui.hsm.embedded.ownership import MOST_HSMS, Foundry
from approver_gui.hsm.embedded.quorum_rules import without_expired
from approver_gui.hsm.embedded.state import (
    Account,
    ClusterData,
    Environment,
    Fault,
    FaultKind,
    Ownership,
    Session,
    SimulatedHsm,
    StoredKey,
    StoredToken,
)
from approver_gui.hsm.embedded.store import Store, Transaction, create
from approver_gui.hsm.embedded.user_rules import UNACTIVATED
from approver_gui.hsm.requests import AnyRequest
from approver_gui.hsm.types import ClusterMode, HsmType
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.text import say

# --- Active sessions ---

_SUFFIX = ".lock"


class SessionRegistry:
    """Tracks this process's login sessions and detects whether others are still active.

    Each session holds a lock on its own file next to the state file. The operating system
    releases the lock however the process ends, so a session whose file is missing or unlocked
    has ended. The file contains a hash of the session's account; files from earlier versions
    are empty. Use this class only while holding the state file's lock.
    """

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._locks: dict[str, ExitStack] = {}

    def begin(self, session: str, account: str = "") -> None:
        """Register an active session for the account ``role/username``."""
        make_private_folder(self._folder)
        with ExitStack() as stack:
            stack.enter_context(locked(self._path(session), patience_s=0))
            self._path(session).write_text(_hashed(account), "ascii")
            self._locks[session] = stack.pop_all()

    def end(self, session: str) -> None:
        """Mark a session as ended. Does nothing if it has already ended."""
        stack = self._locks.pop(session, None)
        if stack:
            with suppress(OSError):  # releasing the lock is enough to mark the session as ended
                self._path(session).unlink()
            stack.close()

    def close(self) -> None:
        for session in tuple(self._locks):
            self.end(session)

    def dead(self, sessions: Iterable[str]) -> tuple[str, ...]:
        others = sorted(set(sessions) - self._locks.keys())
        return tuple(session for session in others if _is_unlocked(self._path(session)))

    def is_logged_in(self, account: str) -> bool:
        """Return whether a user has an active session in this or any other process."""
        wanted = _hashed(account).encode()
        return any(
            path.read_bytes() == wanted and not _is_unlocked(path)
            for path in self._folder.glob(f"*{_SUFFIX}")
        )

    def sweep(self) -> None:
        for path in self._folder.glob(f"*{_SUFFIX}"):
            if _is_unlocked(path):
                with suppress(OSError):
                    path.unlink()

    def remove(self) -> None:
        """Remove the session folder if it is empty."""
        with suppress(OSError):
            self._folder.rmdir()

    def _path(self, session: str) -> Path:
        return self._folder / f"{_hashed(session)}{_SUFFIX}"


def _hashed(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:32]


def _is_unlocked(path: Path) -> bool:
    if not path.exists():
        return True
    try:
        with locked(path, patience_s=0):
            return True
    except TimeoutError:
        return False


# --- The cluster ---


@dataclass(frozen=True, slots=True)
class Status:
    """A summary of a cluster. Files from earlier versions have no ID or creation time."""

    path: Path
    cluster_id: str
    created_at: datetime | None
    units: tuple[SimulatedHsm, ...]
    is_initialised: bool
    is_activated: bool  # whether the first admin has a password
    accounts: tuple[Account, ...]
    keys: tuple[StoredKey, ...]
    quorum_values: tuple[tuple[str, int], ...]  # quorum value by service
    tokens: tuple[StoredToken, ...]  # the tokens that are still usable
    faults: tuple[Fault, ...]
    hsm_type: HsmType = HsmType.HSM1
    mode: ClusterMode = ClusterMode.FIPS


def status_of_state(path: Path, state: ClusterData) -> Status:
    owner_info = state.ownership
    return Status(
        path=path,
        cluster_id=owner_info.cluster_id if owner_info else "",
        created_at=datetime.fromtimestamp(owner_info.created_s, UTC) if owner_info else None,
        units=state.units,
        is_initialised=state.is_initialised,
        is_activated=all(a.role != UNACTIVATED for a in state.accounts.values()),
        accounts=tuple(state.accounts.values()),
        keys=tuple(state.keys.values()),
        quorum_values=tuple(state.quorum_values.items()),
        tokens=tuple(state.tokens.values()),
        faults=state.faults,
        hsm_type=state.hsm_type,
        mode=state.mode,
    )


MOST_FAULTS = 100
MAX_COMMAND_CHARACTERS = 200
MAX_FAULT_S = 10 * 366 * 24 * 3600
_ONE_SHOT_FAULTS = {
    FaultKind.SLOW,
    FaultKind.HANG,
    FaultKind.DROP_BEFORE,
    FaultKind.DROP_AFTER,
    FaultKind.ERROR_AFTER,
}
_NO_SESSION = ""
_SESSIONS = ".sessions"
_START = (
    LogEvent("CN_INIT_TOKEN", 0x1),
    about_user("CN_CREATE_APPLIANCE_USER", "app_user", rules.APPLIANCE_ROLE),
    LogEvent("CN_INIT_DONE", 0x95),
)

Clock = Callable[[], datetime]


def _utc_now() -> datetime:
    return datetime.now(UTC)


class Cluster:
    """An open embedded cluster. It serves any number of sessions, but is not thread-safe.

    Every method raises ``HsmUnreachableError`` if the file is damaged or busy,
    ``FileAccessError`` if it cannot be read or written and nothing has changed, and
    ``HsmOutcomeUnknownError`` if it is unknown whether the change was saved.
    """

    def __init__(
        self, path: Path, clock: Clock, random: Callable[[int], bytes], safe: ClusterKeys
    ) -> None:
        self.path = path.resolve()
        self._clock = clock
        self._random = random
        self._safe = safe
        self._store = Store(self.path)
        self._living = SessionRegistry(self.path.with_name(self.path.name + _SESSIONS))
        try:
            with self._transaction():
                self._living.sweep()
        except BaseException:
            self.close()
            raise

    @classmethod
    def open(
        cls,
        path: Path,
        *,
        clock: Clock = _utc_now,
        random: Callable[[int], bytes] = os.urandom,
        safe: ClusterKeys | None = None,
    ) -> Self:
        """Open a cluster file created by :meth:`create`.

        ``clock`` must return timezone-aware times.
        """
        return cls(path, clock, random, safe or ClusterKeys())

    @staticmethod
    def create(
        path: Path,
        hsms: int = 2,
        *,
        needs_two_units: bool = True,
        hsm_type: HsmType = HsmType.HSM1,
        mode: ClusterMode = ClusterMode.FIPS,
        clock: Clock = _utc_now,
        foundry: Foundry = ownership.certificates_of,
        letters: str | None = None,
    ) -> None:
        """Create the file for a new, uninitialised cluster, but do not open it.

        ``letters`` is a string of eight lower-case letters that becomes part of the cluster ID
        and the HSM serial numbers. If it is None, the letters are chosen at random. If it is
        empty, the serial numbers are not unique to this cluster.
        """
        if not 0 <= hsms <= MOST_HSMS:
            raise ValueError(hsms)
        letters = ownership.random_id_letters() if letters is None else letters
        serials = [ownership.serial_of(at, letters) for at in range(1, max(hsms, 1) + 1)]
        state = rules.new_cluster(serials, hsm_type, mode)
        if not hsms:
            state = ownership.without_unit(state, serials[0])
        owner_info = ownership.new_ownership(foundry, clock(), letters)
        create(path, replace(state, needs_two_units=needs_two_units, ownership=owner_info))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the cluster file and end any remaining sessions."""
        self._living.close()
        self._store.close()

    def ask(self, session: Session, request: AnyRequest) -> tuple[Session, object]:
        """Execute or refuse a request. The result is written to disk before this returns."""
        begun = _NO_SESSION
        try:
            with self._transaction() as turn:
                now = self._now(turn.state)
                environment = Environment(
                    now,
                    self._random,
                    self._safe,
                    self._living.is_logged_in,
                    partial(read_client_certificate, self.path),
                )
                outcome = rules.execute(turn.state, session, request, environment)
                turn.state = outcome.state
                self._log(turn, outcome.session.id or session.id, *outcome.log)
                if outcome.session.id not in (_NO_SESSION, session.id):
                    begun = outcome.session.id
                    user = outcome.session.who
                    self._living.begin(begun, place(user.role, user.username) if user else "")
        except BaseException:
            self._living.end(begun)
            raise
        if session.id != outcome.session.id:
            self._living.end(session.id)
        return outcome.session, outcome.answer

    def end(self, session: Session) -> None:
        """End a session and delete its tokens, even if the user has not logged out."""
        if not session.id:
            return
        with self._transaction() as turn:
            turn.state = rules.end_session(turn.state, session.id)
            if session.who:
                self._log(turn, session.id, about_account("CN_CLOSE_SESSION", session.who))
        self._living.end(session.id)

    # --- Ownership ---

    def read_ownership(self) -> Ownership | None:
        with self._transaction() as turn:
            return turn.state.ownership

    def initialise(self, signed: bytes, anchor: bytes) -> None:
        """Initialise the cluster (see ``ownership.initialised``) and start its audit log."""
        with self._transaction() as turn:
            now = self._now(turn.state)
            turn.state = ownership.initialised(turn.state, signed, anchor, now)
            self._log(turn, _NO_SESSION, *_START)

    def obstacle(self) -> str | None:
        with self._transaction() as turn:
            state = turn.state
        return ownership.connection_error(state, self.path)

    def create_hsm(self) -> SimulatedHsm:
        with self._transaction() as turn:
            turn.state, unit = ownership.with_new_unit(turn.state)
        return unit

    def delete_hsm(self, serial: str) -> None:
        with self._transaction() as turn:
            turn.state = ownership.without_unit(turn.state, serial)

    def delete(self) -> None:
        """Delete the cluster file and close the cluster. It must have no HSMs left."""
        with self._transaction() as turn:
            ownership.require_empty(turn.state)
            self._store.delete()
        self.close()
        self._living.remove()

    # --- Faults ---

    def take_fault(self, line: str) -> Fault | None:
        """Remove and return the first one-shot fault that matches a command, or None."""
        with self._transaction() as turn:
            faults = turn.state.faults
            for at, fault in enumerate(faults):
                prefix = fault.command.split()
                if fault.kind in _ONE_SHOT_FAULTS and line.split()[: len(prefix)] == prefix:
                    turn.state = replace(turn.state, faults=faults[:at] + faults[at + 1 :])
                    return fault
        return None

    def fault_kinds(self) -> frozenset[FaultKind]:
        with self._transaction() as turn:
            return frozenset(fault.kind for fault in turn.state.faults)

    def set_fault(self, fault: Fault) -> None:
        """Inject a fault, starting with the next command.

        A persistent fault replaces any fault of the same kind; one-shot faults are queued. The
        number of missing HSMs is capped at the size of the cluster.
        """
        if not abs(fault.amount) <= MAX_FAULT_S:
            raise ValueError(fault.amount)
        with self._transaction() as turn:
            others = tuple(
                existing
                for existing in turn.state.faults
                if fault.kind in _ONE_SHOT_FAULTS or existing.kind is not fault.kind
            )
            if len(others) >= MOST_FAULTS or len(fault.command) > MAX_COMMAND_CHARACTERS:
                raise RefusedError(
                    say("Too many faults, or command too long"),
                    say(
                        "At most {count} faults can be set, each with a command of up to"
                        " {length} characters."
                    ).format(count=MOST_FAULTS, length=MAX_COMMAND_CHARACTERS),
                    say("Clear the faults first, or give only the first words of the command."),
                )
            turn.state = _with_faults(after_fault(turn.state, fault), (*others, fault))

    def clear_faults(self) -> None:
        with self._transaction() as turn:
            turn.state = _with_faults(turn.state, ())

    # --- Status and audit log ---

    def status(self) -> Status:
        with self._transaction() as turn:
            now_s = int(self._now(turn.state).timestamp())
            return status_of_state(self.path, without_expired(turn.state, now_s))

    def log_text(self, serial: str) -> Iterator[str]:
        return as_text(self._store.read_log(serial))

    def log_events(self, serial: str) -> Iterator[str]:
        """Yield the audit log of one HSM in chunks, in ``get-log-events`` format."""
        return as_log_events(self._store.read_log(serial))

    # --- Transactions ---

    @contextmanager
    def _transaction(self) -> Iterator[Transaction]:
        """Open a transaction, first ending any sessions whose process has exited."""
        try:
            with self._store.turn() as turn:
                if turn.state.tokens:
                    self._end_dead_sessions(turn)
                yield turn
        except OSError as error:
            raise FileAccessError(
                say("Cannot store sessions"),
                say("Cannot use {path}: {reason}.").format(
                    path=str(error.filename), reason=str(error.strerror)
                ),
                file_advice(error),
            ) from error

    def _end_dead_sessions(self, turn: Transaction) -> None:
        owners = {token.session: token for token in turn.state.tokens.values()}
        for session in self._living.dead(owners):
            turn.state = rules.end_session(turn.state, session)
            self._log(turn, session, about_account("CN_APP_FINALIZE", owners[session]))

    def _log(self, turn: Transaction, session: str, *events: LogEvent) -> None:
        at_us = microseconds(self._now(turn.state))
        turn.events += [(at_us, session, event) for event in events]

    def _now(self, state: ClusterData) -> datetime:
        skew = sum(f.amount for f in state.faults if f.kind is FaultKind.CLOCK_SKEW)
        return self._clock() + timedelta(seconds=skew)


def after_fault(state: ClusterData, fault: Fault) -> ClusterData:
    """Return the state with the changes that a fault makes once, when it is injected."""
    if fault.kind is FaultKind.HSM_REPLACED:
        return ownership.with_replaced_units(state, int(fault.amount))
    if fault.kind is FaultKind.REFERENCES_CHANGE:  # each pair takes the next pair's references
        keys = {at + 2: replace(key, handle=at + 2) for at, key in state.keys.items()}
        return replace(state, keys=keys, tokens={}, next_handle=state.next_handle + 2)
    return state


def _with_faults(state: ClusterData, faults: tuple[Fault, ...]) -> ClusterData:
    missing = sum(int(fault.amount) for fault in faults if fault.kind is FaultKind.HSM_MISSING)
    present_count = len(state.units) - missing
    units = tuple(
        replace(unit, is_present=at < present_count) for at, unit in enumerate(state.units)
    )
    return replace(state, units=units, faults=faults)
