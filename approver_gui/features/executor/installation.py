# SPDX-License-Identifier: Apache-2.0
"""``executor init`` and ``executor update``: check every condition, then pin and lock."""

import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.features.executor import readiness
from approver_gui.features.executor.folder import (
    PASSWORD,
    ExecutorConfig,
    ExecutorFolder,
    require_admin_quorum,
)
from approver_gui.features.executor.locking import (
    AFTER_KEY_LOSS,
    RESUME,
    UserLocker,
    key_lost,
    missing_hsms,
)
from approver_gui.features.executor.readiness import key_fault
from approver_gui.features.setup.login import Login, log_in, log_out
from approver_gui.filesystem import lock_folder, make_private_folder
from approver_gui.flows.ceremony.operations.admin import require_password
from approver_gui.flows.ceremony.operations.checks import extraction_caution
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.changed_id import undone_locks
from approver_gui.flows.cluster.cluster_comparison import earlier_hsms
from approver_gui.flows.cluster.cluster_identity import identity_of, unique_serials
from approver_gui.flows.cluster.cluster_state import (
    KeyName,
    all_keys,
    ask_cluster_state,
    registered_users,
    repair_advice,
    team_of,
    users_with_key,
)
from approver_gui.flows.cluster.roster_errors import ForkedPolicyError
from approver_gui.flows.cluster.roster_file import read_roster
from approver_gui.flows.people.held_keys import held_key_warnings
from approver_gui.flows.people.policy import history_warnings
from approver_gui.flows.user_files import writing
from approver_gui.hsm.answers import Key
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.requests import ListTokens
from approver_gui.hsm.types import KeyClass, Role
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.quorum import adoption_warnings
from approver_gui.keys.team.roster import Changes, Roster, people_of
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, joined, say
from approver_gui.tokens.cluster_ids import are_different_ids
from approver_gui.tokens.sheet import SheetCluster

type Passwords = Callable[[str], Iterable[Secret]]
"""A function that yields the passwords to try for a user. It may prompt for each one."""
_NO_PASSWORD_HELPS = (Refusal.ACCOUNT_LOCKED, Refusal.MFA_NEEDED)


@dataclass(frozen=True, slots=True)
class InstallationRequest:
    """The arguments of ``executor init`` or ``executor update``."""

    config: ExecutorConfig  # the stored one, if there is one
    is_init: bool
    roster: Path | None
    lock: frozenset[str] = frozenset()
    coordinator: str = ""
    is_dry_run: bool = False
    non_approvers: frozenset[str] = frozenset()  # coordinators, in addition to the stored ones
    reset_reason: str = ""  # if set, the roster's policy need not follow the pinned one
    hsms: int | None = None  # the number of HSMs that AWS lists for the cluster
    has_new_hsms: bool = False  # whether the roster's policy may name only replaced HSMs
    admitted: frozenset[str] = frozenset()  # coordinators in authorized_keys; empty if unknown


class Installation:
    """One run of ``init`` or ``update``, which excludes other runs until it is closed.

    Call :meth:`check_cluster`, :meth:`check_passwords` and :meth:`apply` in this order. The
    checks record their logins in the journal, except in a dry run, and change nothing else.
    """

    def __init__(self, folder: ExecutorFolder) -> None:
        self._folder = folder
        self._journal = folder.journal
        self._stack = ExitStack()
        self._is_exclusive = False
        self.failures: list[Sentence] = []
        self.warnings: list[Sentence] = []
        self.cluster = SheetCluster("")
        self.changes: Changes | None = None  # to the pinned roster
        self.to_lock: frozenset[str] = frozenset()
        self._logins: dict[str, Secret] = {}  # the passwords that worked
        self._hint = RESUME  # for failed checks

    def __enter__(self) -> Installation:
        with self._stack as stack:  # releases the lock if a file cannot be read
            if self._folder.path.is_dir():
                self._exclude_others()
            self.config = self._folder.config()
            self._locker = UserLocker(self._folder)
            self._stack = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._stack.close()

    @property
    def is_initialised(self) -> bool:
        return self.config is not None and not self._locker.progress.is_init

    # --- Checks ---

    def check_pinned(self, path: Path) -> None:
        """Check that a roster has the same keys, persons and policy as the pinned one."""
        roster_file = self._folder.roster_file
        given, pinned = (
            (people_of(roster), roster.policy, roster.steps)
            for roster in (read_roster(path), roster_file.stored())
        )
        if given != pinned:
            message = say(
                "The keys or the policy of this roster differ from the pinned ones. Pin it with"
                " executor update --roster, or specify {pinned}."
            )
            self.failures.append(message.format(pinned=str(roster_file.path)))

    def admit(self, request: InstallationRequest) -> None:
        """Check and store a coordinator after ``init`` has finished, without the cluster."""
        config = _with_coordinators(request)
        config = replace(config, assumed_hsms=self._check_assumed_hsms(request, 0))
        self._check_coordinator(request, config, self._folder.roster_file.stored())
        self.require_passed()
        if config != self.config and not request.is_dry_run:
            self._folder.save_config(config)

    def check_cluster(
        self, request: InstallationRequest, hsm: HsmSession, passwords: Passwords, now: datetime
    ) -> None:
        """Log in as the owner, and check the folder, the cluster, the roster and the keys."""
        self._request = request
        self._hsm = hsm
        owner = request.config.username
        self._may_write = self._check_folders() and not request.is_dry_run
        if self._may_write:
            self._folder.require_intact_journal()
        self._state = ask_cluster_state(hsm.ask, None, now)
        self.failures += self._state.unanswered
        # An update must be able to remove an approver, whatever else is wrong.
        self._problems = self.failures if request.is_init else self.warnings
        try:
            require_admin_quorum(self._state)
        except RefusedError as error:
            self._problems.append(error.detail)
        pinned = self._folder.roster_file.stored()
        earlier = readiness.fingerprints(pinned)
        self._roster = roster = self._check_roster()
        config = _with_coordinators(request)
        config = replace(config, fingerprints={**earlier, **(config.fingerprints or {})})
        unlocked = readiness.no_longer_locked(config, roster, self._state)
        config = replace(config, locked=config.locked - unlocked, hsms=self._check_hsms())
        config = replace(
            config, assumed_hsms=self._check_assumed_hsms(request, len(self._state.hsms))
        )
        self._request = request = replace(request, config=config)
        self._check_coordinator(request, config, roster)
        progress = self._locker.progress
        self._choose_users_to_lock(request)
        keys = self._log_in(owner, passwords)
        if keys is not None:
            self._state = replace(self._state, keys=keys)
            self._check_keys(roster)
        others = sorted(config.locked - self.to_lock - ({owner} if keys is not None else set()))
        if others and self._seems_restored(pinned, has_login=keys is not None):
            self.warnings.append(undone_locks(others))
        if unlocked - self.to_lock:
            self.warnings.append(readiness.lock_lost(unlocked - self.to_lock))
        registered = registered_users(self._state.users)
        existing = {user.username for user in self._state.users}
        lost = (progress.registered & progress.remaining & existing) - registered
        if lost and (request.is_init or request.lock):
            self.failures.append(key_lost(lost))
            self._hint = AFTER_KEY_LOSS
        if keyless := tuple(sorted((self.to_lock & existing) - registered - lost - {owner})):
            message = say("No quorum key is registered for {users}, and locking prevents it.")
            self.warnings.append(message.format(users=keyless))
        if active := {token.username for token in self._state.tokens} & self.to_lock:
            message = say("End the sessions of {users}: locking does not end active tokens.")
            self.warnings.append(message.format(users=tuple(sorted(active))))

    def _seems_restored(self, pinned: Roster, *, has_login: bool) -> bool:
        """Return whether all HSMs are new, along with the ID or the owner's password."""
        if not (pinned.steps and self._roster.steps):
            return False
        old, new = (roster.steps[-1].change.cluster for roster in (pinned, self._roster))
        has_new_hsms = old.hsms and unique_serials(self._state.hsms).isdisjoint(old.hsms)
        return bool(has_new_hsms) and (are_different_ids(old.ident, new.ident) or not has_login)

    def _choose_users_to_lock(self, request: InstallationRequest) -> None:
        owner = request.config.username
        progress = self._locker.progress
        lock = request.lock
        if request.is_init or lock:
            is_resumed = lock == progress.requested
            self.to_lock = progress.remaining & lock if is_resumed else lock
            if progress.changing and self._state.user(progress.changing, Role.CRYPTO_USER):
                self.to_lock |= {progress.changing}
        elif progress.remaining:
            message = say("Locking is unfinished for {users}. Run that command again.")
            self.warnings.append(message.format(users=tuple(sorted(progress.remaining))))
        if request.is_init and owner not in request.config.locked:
            self.to_lock |= {owner}

    def check_passwords(self, passwords: Passwords | None) -> None:
        """Log in as each of the other users. If ``passwords`` is None, check only accounts."""
        for name in sorted(self.to_lock - {self._request.config.username}):
            # A dry run cannot remember that the pending password was refused.
            is_unknown = self._request.is_dry_run and name == self._locker.progress.changing
            if passwords is None or is_unknown:
                self._check_account(name)
                continue
            known = {key.reference for key in self._state.keys if _is_usable(key)}
            keys = self._log_in(name, passwords) or ()
            if others := tuple(_name(key) for key in keys if key.reference not in known):
                message = say("After locking, {user} can no longer log in to use {keys}.")
                self.warnings.append(message.format(user=name, keys=others))

    def _check_folders(self) -> bool:
        before = len(self.failures)
        for path in (self._folder.path, self._journal.path.parent):
            existing = next(p for p in (path, *path.parents) if os.path.lexists(p))
            if not existing.is_dir() or not os.access(existing, os.W_OK | os.X_OK):
                self.failures.append(
                    say("{path} is not a writable folder.").format(path=str(path))
                )
        return len(self.failures) == before

    def _check_roster(self) -> Roster:
        """Identify the cluster, review the new roster, and return the one that will be used."""
        roster_file = self._folder.roster_file
        path = self._request.roster
        connection = cluster_connection.parse(self._request.config.connect)
        identity = identity_of(connection, self._state.hsms)
        roster = roster_file.stored()
        # HSMs are replaced over time, so the cluster's earlier identity remains acceptable.
        pinned = roster.steps[-1].change.cluster if self.config and roster.steps else None
        cluster_id = identity.cluster_id or (pinned.ident if pinned else "")
        earlier = pinned.hsms if pinned else ()
        if path and self._request.has_new_hsms:
            earlier += earlier_hsms(read_roster(path), self._state)
        hsms = tuple(sorted({*identity.hsms, *earlier}))
        name = (pinned and pinned.name) or cluster_id or min(hsms, default="cluster")
        roster_file.cluster = self.cluster = SheetCluster(name, cluster_id, hsms)
        self.warnings += history_warnings(roster)
        if path is None:
            return roster
        try:
            self.changes = roster_file.review(
                path, resets_policy=bool(self._request.reset_reason)
            )
            self.warnings += held_key_warnings(roster, self.changes.new, self._journal)
            owners = [self._request.config.username]
            self.warnings += adoption_warnings(roster, self.changes.new, owners)
            roster = self.changes.new
        except RefusedError as error:
            why = error.detail
            if isinstance(error, ForkedPolicyError):
                why = joined(why, error.hint)
            if pinned and not self._request.reset_reason:
                why = say(
                    "{why} If the pinned policy can no longer be met or changed, add"
                    " --reset-policy REASON."
                ).format(why=why)
            self.failures.append(why)
            roster = read_roster(path)
        named = roster.steps[-1].change.cluster.ident if roster.steps else ""
        if (
            pinned
            and pinned.ident == identity.cluster_id != ""
            and are_different_ids(named, cluster_id)
        ):
            message = say(
                "The policy is now for {new}, but the executor's connection has the ID {old}."
                " Replace that ID in executor.json, or the executor will refuse to sign (E6)."
            )
            self.warnings.append(message.format(new=named, old=cluster_id))
        if not roster.policy.requires_sheet:
            self.failures.append(say("The roster's policy does not require signed sheets."))
        elif not roster.steps:
            self.warnings.append(
                say("The policy has no number, so its cluster cannot be checked (P9).")
            )
        elif self.changes:
            self.cluster = replace(
                self.cluster, name=roster.steps[-1].change.cluster.name or name
            )
        return roster

    def _check_assumed_hsms(self, request: InstallationRequest, responding: int) -> int | None:
        """Report if an earlier run may have missed an HSM, and return the number to store."""
        earlier = request.config.assumed_hsms
        locks_all = request.lock >= request.config.locked
        if not earlier or locks_all or request.hsms == earlier:
            return None
        if (actual := max(responding, request.hsms or 0)) > earlier:
            message = say(
                "HSMs that responded when users were locked: {earlier}. The cluster has"
                " {actual}. Unless the others were added later, they still accept the old"
                " passwords: have the admins reset them, and lock all users again with --hsms."
            )
            self.warnings.append(message.format(earlier=earlier, actual=actual))
        return earlier

    def _check_hsms(self) -> int | None:
        """Check that every HSM responds, and return their number.

        cloudhsm-cli lists only the HSMs that it reaches. A number from an earlier run may
        be outdated, so users are locked only if the number is given again.
        """
        request = self._request
        responding = len(self._state.hsms)
        if not (request.is_init or request.lock or request.hsms):
            return request.config.hsms
        connection = cluster_connection.parse(request.config.connect)
        expected = request.hsms
        if not expected and isinstance(connection, cluster_connection.Embedded):
            with Cluster.open(connection.state_file) as cluster:
                expected = len(cluster.status().units)
        if not expected:
            message = say(
                "HSMs that respond: {responding}. An unreachable HSM would keep the old"
                " passwords, so give the number that AWS lists with --hsms."
            )
            self.failures.append(message.format(responding=responding))
            return request.config.hsms
        if responding < expected:
            self.failures.append(missing_hsms(responding, expected))
        elif responding > expected:
            message = say("HSMs that respond: {responding}. --hsms specifies only {expected}.")
            self.failures.append(message.format(responding=responding, expected=expected))
        return expected

    def _check_coordinator(
        self, request: InstallationRequest, config: ExecutorConfig, roster: Roster
    ) -> None:
        """Check the coordinator to admit or, in an update, all who are known."""
        self._coordinators = {request.coordinator} - {""}
        if not request.is_init:  # Version 0.3.0 recorded coordinators only in the journal.
            sessions = self._journal.find(JournalEvent.SESSION_OPENED)
            names = {entry.text("coordinator") for entry in sessions}
            self._coordinators = (names | config.coordinators | request.admitted) - {""}
        is_required = request.is_init and roster.policy.excludes_requester
        for name in sorted(self._coordinators | request.non_approvers):
            users = readiness.users_of(name, config, roster)
            why = readiness.coordinator_fault(name, config, roster)
            if why and (request.is_init or name == "local"):
                (self.failures if is_required else self.warnings).append(why)
            elif why and (name in request.admitted or not request.admitted):
                message = say(
                    "If {name} has left, delete their SSH key from authorized_keys, or they can"
                    " still request tokens and signatures."
                )
                self.warnings.append(joined(message.format(name=name), why))
            elif why:  # The SSH key has been deleted.
                self._coordinators.discard(name)
            elif (
                name in request.non_approvers and users & readiness.fingerprints(roster).keys()
            ):
                message = say("{name} is an approver in the roster, as {users}.")
                self.failures.append(message.format(name=name, users=tuple(sorted(users))))

    def _check_keys(self, roster: Roster) -> None:
        request = self._request
        owner = self._request.config.username
        owned = [key for key in self._state.keys if key.use_quorum > 1 and owner in key.owners]
        if request.is_init:
            users = {name for key in owned for name in users_with_key(key)}
            self.to_lock |= users - request.config.locked
        if not any(map(_is_usable, owned)):
            message = say("{user} owns no key with a quorum that the executor can use.")
            self._problems.append(message.format(user=owner))
        excluded = {"": frozenset[str]()}
        for name in sorted(self._coordinators):
            if users_of_name := readiness.excluded_users(name, request.config, roster):
                excluded[name] = users_of_name
        team = team_of(roster, self._state)
        for key in self._state.keys:
            if why := key_fault(key, request.config.locked | self.to_lock):
                message = say("{why} The executor will refuse this key (E2).")
                self.warnings.append(message.format(why=why))
            if caution := extraction_caution(key, self._state):
                message = say("{title}: {detail}")
                self.warnings.append(message.format(title=key.label, detail=caution))
            if why:
                continue
            for name, names in excluded.items():
                if why := readiness.quorum_fault(key, team, owner, name, names):
                    self._problems.append(why)
                    if not name:  # It is the same for every coordinator.
                        break

    def _check_account(self, name: str) -> bool:
        """Return whether a login can succeed, or else record why not."""
        user = self._state.user(name, Role.CRYPTO_USER)
        if user is None:
            message = say("The cluster has no crypto user named {user}.")
        elif user.is_locked:
            message = say(
                "The account of {user} is locked after too many wrong passwords. Have the"
                " admins reset its password."
            )
        elif user.has_mfa:
            message = say(
                "{user} logs in with MFA. Remove it first. If the MFA key is also the quorum"
                " key, that removes both, so register the quorum key again afterwards."
            )
        elif not user.is_consistent and name != self._locker.progress.changing:
            message = say("{user} is inconsistent across HSMs. {advice}")
            message = message.format(advice=repair_advice(user))
        else:
            return True
        self.failures.append(message.format(user=name))
        return False

    def _log_in(self, name: str, passwords: Passwords) -> tuple[Key, ...] | None:
        """Find a user's working password, and return the user's private and secret keys.

        Returns None, and records the failure, if no password works.
        """
        if not self._check_account(name):
            return None
        journal = self._journal if self._may_write else None
        failure = say("The password of {user} is missing.")
        tried = []
        for password in self._candidates(name, passwords):
            if password in tried:
                continue
            tried.append(password)
            try:
                require_password(password)
                log_in(self._hsm, Login(name, Role.CRYPTO_USER, password), journal)
            except (HsmRefusedError, RefusedError) as error:
                failure = say("Cannot log in as {user}: {why}").format(why=error.detail)
                if isinstance(error, HsmRefusedError) and error.code in _NO_PASSWORD_HELPS:
                    break
                if self._may_write and password in self._locker.candidates()[-1:]:
                    self._locker.save(replace(self._locker.progress, may_have_changed=False))
                continue
            self._logins[name] = password
            keys = tuple(
                key for key in all_keys(self._hsm.ask) if key.key_class != KeyClass.PUBLIC
            )
            if name == self._request.config.username:
                with suppress(HsmRefusedError):
                    self._state = replace(self._state, tokens=self._hsm.ask(ListTokens()))
            log_out(self._hsm, name, journal)
            return keys
        if name in self._request.config.locked:
            advice = say(
                "The executor has locked this user. If the admins reset the password, give the"
                " new one to executor update --lock."
            )
            failure = joined(failure.format(user=name), advice)
        self.failures.append(failure.format(user=name))
        return None

    def _candidates(self, name: str, passwords: Passwords) -> Iterator[Secret]:
        """Yield a user's possible passwords, most likely first: five failures lock a user."""
        progress = self._locker.progress
        is_owner = name == self._request.config.username
        pending = self._locker.candidates() if name == progress.changing else []
        if progress.may_have_changed:
            yield from pending
        if is_owner and name not in self.to_lock:
            yield from self._stored_password()
            if not self._request.is_init:
                return
            self.to_lock |= {name}  # the admins reset the password during an unfinished init
        is_given = False
        for password in passwords(name):
            is_given = True
            yield password
        if is_owner:
            yield from self._stored_password()
        if is_given:
            yield from pending

    def _stored_password(self) -> Iterator[Secret]:
        if (self._folder.path / PASSWORD).exists():
            yield self._folder.password()

    # --- Changes ---

    def require_passed(self) -> None:
        """Raise RefusedError if any check has failed."""
        if self.failures:
            raise RefusedError(
                say("The executor's conditions are not met"),
                say("Failed checks: {count}. No password was changed.").format(
                    count=len(self.failures)
                ),
                self._hint,
            )

    def apply(
        self,
        confirmed: Iterable[str],
        connect: Callable[[], HsmSession],
        on_locked: Callable[[str], None],
    ) -> None:
        """Pin the roster and lock the users. ``confirmed`` has ``role/username`` entries."""
        self.require_passed()
        request = self._request
        locker = self._locker
        config = self._request.config
        if not self._is_exclusive:
            with writing(self._folder.path):
                make_private_folder(self._folder.path)
            self._exclude_others()
            if self._folder.config():
                raise _busy()
        roster_file = self._folder.roster_file
        pinned = readiness.fingerprints(self._roster)
        if self.config and config != self.config:  # before a changed key can approve
            self._folder.save_config(config)
        if self.changes and request.roster and request.reset_reason:
            roster_file.reset_policy(
                self.changes, set(confirmed), request.roster, request.reset_reason
            )
        elif self.changes and request.roster:
            roster_file.take(self.changes, set(confirmed), request.roster)
        if not (request.is_init or request.lock):
            return
        if locker.progress.changing not in self.to_lock:  # that user has been deleted
            locker.discard_pending()
        registered = self.to_lock & registered_users(self._state.users)
        changing = locker.progress.changing if locker.pending() else ""
        locker.save(
            replace(
                locker.progress,
                is_init=request.is_init,
                requested=request.lock,
                remaining=self.to_lock,
                registered=registered,
                changing=changing,
            )
        )
        known = config.fingerprints or {}
        remaining = {n: key for n, key in known.items() if n not in self.to_lock}
        config = replace(
            config,
            locked=config.locked - self.to_lock,
            registered={
                **(config.registered or {}),
                **{n: n in registered for n in sorted(self.to_lock)},
            },
            fingerprints=remaining | pinned,
        )
        self._folder.save_config(config)
        with closing(connect()) as hsm:
            for login in locker.in_order(self._logins, config.username):
                config = locker.lock(hsm, config, login)
                on_locked(login.username)
        locker.finish()

    def _exclude_others(self) -> None:
        with writing(self._folder.path):
            try:
                self._stack.callback(os.close, lock_folder(self._folder.path.resolve()))
            except BlockingIOError as error:
                raise _busy() from error
        self._is_exclusive = True


def _with_coordinators(request: InstallationRequest) -> ExecutorConfig:
    config = request.config
    admitted = frozenset({request.coordinator} - {""})
    return replace(
        config,
        coordinators=config.coordinators | admitted,
        non_approvers=config.non_approvers | request.non_approvers,
    )


def _busy() -> RefusedError:
    return RefusedError(
        say("Another command is changing the executor"),
        say("Only one executor init or executor update can run at a time."),
        say("Wait until it has finished, then run this command again."),
    )


def _name(key: Key) -> Sentence:
    return KeyName(key.reference, key.label).display_name()


def _is_usable(key: Key) -> bool:
    """Return whether the executor signs with a key once all its users are locked."""
    return key_fault(key, users_with_key(key)) is None
