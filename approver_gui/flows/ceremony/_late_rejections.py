# SPDX-License-Identifier: Apache-2.0
"""Rejections that were recorded only after their operation had been executed.

They are derived from the journal, so every window, command and report shows the same ones. A
rejection is late if it applies to the operation, refers to a request or token that existed at
the execution, and was recorded after the execution began. One that the operation overrode, or
that was lifted, is not late. Each is open until someone closes it with a reason.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import ClassVar

from approver_gui.errors import ApproverError, FileAccessError, RefusedError, TokenFileError
from approver_gui.flows.ceremony._unverified_rejections import stored_unverified
from approver_gui.flows.ceremony.record import CoordinatorRecord, RecordedRejection, index_of
from approver_gui.flows.ceremony.rejection_store import (
    RejectionOutcome,
    RejectionStore,
    rejection_id,
)
from approver_gui.flows.exchange.places import reply_places
from approver_gui.flows.exchange.watched_folder import FolderContent, scan_folders
from approver_gui.journal import Act, Entry, Journal
from approver_gui.keys.roster import Roster
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.rejection import RejectionFile, is_rejection, parse_rejection

LATE_STATUS = say("Executed, then rejected")
LATE_ADVICE = say("Do not use the result until you have talked to this approver.")
MAX_REASON_CHARACTERS = 500
RECENT_PERIOD, RECENT_EXECUTIONS = timedelta(days=30), 200
"""The age and number of the executions whose folders are still read."""


@dataclass(frozen=True, slots=True)
class LateRejection:
    """A late rejection of one ceremony. Each signature of a transaction has its own."""

    ceremony: str
    operation_id: str
    recorded: RecordedRejection
    closed: Entry | None

    def words(self) -> Sentence:
        message = say("{name} rejected operation {id}, which has been executed: {reason}")
        recorded = self.recorded
        return message.put(name=recorded.username, id=self.operation_id, reason=recorded.reason)

    def advice(self) -> Sentence:
        """Return the instruction or, if the warning is closed, the recorded reason."""
        if self.closed is None:
            return LATE_ADVICE
        message = say("The warning was closed at {time} with this reason: {reason}")
        return message.put(time=self.closed.at, reason=self.closed.text("reason"))

    def fields(self) -> dict[str, str | None]:
        """Return the value for JSON output."""
        return {
            "ceremony": self.ceremony,
            "operation_id": self.operation_id,
            "username": self.recorded.username,
            "reason": self.recorded.reason,
            "closed_reason": self.closed.text("reason") if self.closed else None,
        }


def late_verdict(late: Iterable[LateRejection]) -> Verdict:
    return Verdict.DOUBT if all(rejection.closed for rejection in late) else Verdict.STOP


def late_in_record(
    record: CoordinatorRecord, ceremony_id: str, entries: Sequence[Entry]
) -> tuple[LateRejection, ...]:
    """Return a ceremony's late rejections, given the journal entries that name it."""
    token = record.token(ceremony_id) if record.rejections else None
    if token is None or token.ended is None or not token.is_executed:
        return ()
    begun = next((it for it in entries if it.act == Act.EXECUTION_BEGUN), token.ended).number
    closed = {it.text("rejection"): it for it in entries if it.act == Act.LATE_REJECTION_CLOSED}
    digests = _digests_before(record, begun)
    parts = (it for it in record.tokens if it.operation_id == token.operation_id)
    overridden = {name for part in parts for name in part.overridden}
    return tuple(
        LateRejection(ceremony_id, token.operation_id, rejection, closed.get(rejection.id))
        for rejection in record.rejections
        if rejection.added.number > begun
        and rejection.rejected in digests
        and rejection.id not in overridden
        and rejection.approved is None
    )


def _digests_before(record: CoordinatorRecord, position: int) -> set[str]:
    """Return the digests of the requests and tokens that precede a position in the journal."""
    digests = {it.digest for it in record.requests if it.created.number < position}
    return digests | {it.digest for it in record.tokens if it.issued.number < position}


class ExecutionEntries:
    """A journal summary with the entries that start executions and close their warnings."""

    ACTS: ClassVar[Collection[str]] = (
        *(Act.EXECUTION_BEGUN, Act.LATE_REJECTION_CLOSED),
        # These only outdate the cached result.
        *(Act.EXECUTION_DONE, Act.REJECTION_ADDED, Act.REJECTION_SYNCED, Act.FILES_ADDED),
    )

    def __init__(self) -> None:
        self.entries: dict[str, list[Entry]] = {}  # by ceremony ID, oldest first
        self.count = 0
        self.cached: tuple[int, tuple[LateRejection, ...]] = (0, ())  # with its ``count``

    def add(self, entry: Entry) -> None:
        if entry.act in (Act.EXECUTION_BEGUN, Act.LATE_REJECTION_CLOSED):
            self.entries.setdefault(entry.text("ceremony"), []).append(entry)
        self.count += 1


def late_rejections(journal: Journal) -> tuple[LateRejection, ...]:
    """Return all late rejections, open or closed, in the order of the executions.

    Raises JournalError.
    """
    summary = journal.summary(ExecutionEntries)
    count, (cached_count, late) = summary.count, summary.cached
    if count != cached_count:
        index = index_of(journal)
        late = tuple(
            rejection
            for ceremony_id, entries in tuple(summary.entries.items())
            for rejection in late_in_record(index.record_of(ceremony_id), ceremony_id, entries)
        )
        summary.cached = count, late
    return late


def close_late_rejections(journal: Journal, late: Iterable[LateRejection], reason: str) -> None:
    """Record why these rejections need no more attention. Reports still list them.

    Raises RefusedError if the reason is empty, or JournalError.
    """
    text = " ".join(reason.split())[:MAX_REASON_CHARACTERS]
    if not text:
        raise RefusedError(
            say("A reason is required"),
            say("The journal must show how the rejection was resolved."),
            say("Describe what you agreed with the approver."),
        )
    for rejection in late:
        if rejection.closed is None:
            journal.record(
                Act.LATE_REJECTION_CLOSED,
                ceremony=rejection.ceremony,
                operation_id=rejection.operation_id,
                rejection=rejection.recorded.id,
                username=rejection.recorded.username,
                reason=text,
            )


class RecentFolders:
    """A watcher for rejections in the folders of recently executed operations.

    A rejection is kept until it has been recorded, even if its drive is removed. Its methods
    raise JournalError, and must not run at the same time.
    """

    def __init__(self, journal: Journal) -> None:
        self._journal, self._is_new = journal, True
        self._watches: list[FolderContent] = []
        self._found: set[RejectionFile] = set()  # may also be about waiting operations
        self._unchecked: dict[RejectionFile, str] = {}  # with the operation's ID

    def scan(self, roots: Sequence[Path], drives: Sequence[Path], now: datetime) -> bool:
        """Read the new files, and return whether there are rejections for :meth:`record`."""
        index, executions = index_of(self._journal), self._journal.summary(ExecutionEntries)
        latest = [*executions.entries.items()][-RECENT_EXECUTIONS:]
        recent = (name for name, entries in latest if now - entries[0].at <= RECENT_PERIOD)
        ids = {*map(index.operation_id_of, recent)} - {""}
        destinations = {op_id: index.destinations(op_id) for op_id in sorted(ids)}
        folders = reply_places(destinations, roots, drives).folders if ids else ()
        scans = scan_folders(folders, self._watches)
        if self._is_new:  # Their drives may no longer be connected.
            self._is_new = False
            self._found |= {
                file for file, _ in stored_unverified(RejectionStore(self._journal))
            }
        self._watches = [scan.watch for scan in scans]
        for _path, untrusted in (file for scan in scans for file in scan.fresh):
            with suppress(TokenFileError):
                if is_rejection(untrusted):
                    self._found.add(parse_rejection(untrusted))
        self._unchecked = {}
        for file in self._found:
            digest, name = file.rejection.token.hex(), rejection_id(file)
            record = index.record_of(digest)
            if any(known.id == name for known in record.rejections):
                continue
            for token in record.tokens:
                is_late = token.is_executed and name not in token.overridden
                if (
                    is_late
                    and token.ended
                    and digest in _digests_before(record, token.ended.number)
                ):
                    self._unchecked[file] = token.operation_id
        return bool(self._unchecked)

    def record(self, load_roster: Callable[[], Roster]) -> dict[str, ApproverError]:
        """Verify and record the rejections. Returns an error for each of the others, by ID."""
        store, errors = RejectionStore(self._journal), dict[str, ApproverError]()
        for file, op_id in self._unchecked.items():
            with suppress(RefusedError, FileAccessError):  # The login reports these.
                outcome = store.add_returned(file, load_roster())
                if outcome in (RejectionOutcome.ADDED, RejectionOutcome.KNOWN):
                    self._found.discard(file)
                    continue
            message = say(
                "A rejection in the name of {name} refers to operation {id}, which has been"
                " executed. No key that this computer has loaded verifies it."
            )
            errors[rejection_id(file)] = RefusedError(
                say("Cannot verify a rejection"),
                message.put(name=file.rejection.username, id=op_id),
                say("Log in or update the roster. Ask the approver before you use the result."),
            )
        return errors
