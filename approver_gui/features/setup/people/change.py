# SPDX-License-Identifier: Apache-2.0
"""A change of people, its record in the journal, and the connection over which it runs.

People are added before the policy is renewed, and the policy is renewed before anyone is
removed, so every approval is requested while the most people can give it.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime

from approver_gui.errors import RefusedError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.running.stops import ChangeStep
from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    CreateUserOperation,
    DeleteUserOperation,
)
from approver_gui.flows.ceremony.operations.base import join_names
from approver_gui.flows.ceremony.operations.kinds import Operation, ShareKeyWith, UnshareKeyFrom
from approver_gui.flows.cluster.cluster_connection import Connection, ViaExecutor, parse
from approver_gui.flows.cluster.cluster_identity import KnownCluster
from approver_gui.flows.cluster.cluster_selection import ClusterJournal, ClusterRecognition
from approver_gui.flows.cluster.cluster_state import (
    ClusterState,
    KeyName,
    number_in,
)
from approver_gui.flows.cluster.history import cluster_history
from approver_gui.flows.cluster.known_keys import KeyRecord, KnownKeys
from approver_gui.flows.people.leftover_accounts import (
    OtherAccount,
)
from approver_gui.hsm.types import Role
from approver_gui.journal import Entry, Fact, JournalEvent
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

# --- The change ---


@dataclass(frozen=True, slots=True)
class Newcomer:
    """A person who joins, and the references of the keys to share with them."""

    user: UserConfig
    keys: tuple[str, ...] = ()
    person: str = ""  # the name for the roster
    registers: bool = True  # an admin registers a key only under an admin quorum


@dataclass(frozen=True, slots=True)
class LostKey:
    """An approval key to replace. ``key`` is its hex fingerprint, or empty if it is unknown."""

    user: UserConfig
    key: str = ""
    successor: str = field(default="", compare=False)  # who takes over a leaver's account
    is_restored: bool = False  # True if the roster's key must replace the one in a backup

    @staticmethod
    def restored(user_id: str) -> LostKey:
        return LostKey(_user(user_id), is_restored=True)


@dataclass(frozen=True, slots=True)
class PeopleChange:
    """The people who join, leave or need a new approval key.

    If a key's owner is in both ``leaving`` and ``lost``, someone else takes over the account.
    """

    joining: tuple[Newcomer, ...] = ()
    leaving: tuple[UserConfig, ...] = ()
    lost: tuple[LostKey, ...] = ()
    admin: str = ""  # the acting admin; if empty, one who stays is chosen
    owners: tuple[str, ...] = ()  # further crypto users who list their keys first
    has_executor: bool = False  # keys are then shared by commands on the executor's host

    @property
    def visitors(self) -> tuple[UserConfig, ...]:
        """The people who must visit, in order."""
        return *(it.user for it in self.lost), *(it.user for it in self.joining)

    def title(self) -> Sentence:
        new, old, lost = (
            join_names([user.username for user in users])
            for users in (
                [it.user for it in self.joining],
                self.leaving,
                [it.user for it in self.lost],
            )
        )
        if new and old:
            return say("Replace {old} with {new}").format(old=old, new=new)
        if new or old:
            return (say("Add {users}") if new else say("Remove {users}")).format(
                users=new or old
            )
        if self.lost and all(it.is_restored for it in self.lost):
            return say("Register the approval key of {users} again").format(users=lost)
        return say("Register a new approval key for {users}").format(users=lost)

    def facts(self) -> dict[str, Fact]:
        again = tuple(it.user.user_id for it in self.lost if it.is_restored)
        return {
            **({"registering_again": again} if again else {}),
            "joining": tuple(it.user.user_id for it in self.joining),
            "keys": tuple(" ".join(it.keys) for it in self.joining),
            "persons": tuple(it.person for it in self.joining),
            "registering": tuple(it.user.user_id for it in self.joining if it.registers),
            "leaving": tuple(user.user_id for user in self.leaving),
            "lost": tuple(it.user.user_id for it in self.lost),
            "lost_keys": tuple(it.key for it in self.lost),
            "successors": tuple(it.successor for it in self.lost),
            "admin": self.admin,
            "owners": self.owners,
            "executor": self.has_executor,
        }


def _user(user_id: str) -> UserConfig:
    role, _, name = user_id.partition("/")
    return UserConfig(name, Role(role))


def _change_in(entry: Entry) -> PeopleChange | None:
    texts = entry.texts
    joining = zip(texts("joining"), texts("keys"), texts("persons"), strict=True)
    successors = texts("successors") or [""] * len(texts("lost"))
    lost = zip(texts("lost"), texts("lost_keys"), successors, strict=True)
    with suppress(ValueError):
        return PeopleChange(
            tuple(
                Newcomer(
                    _user(user_id), tuple(keys.split()), person, user_id in texts("registering")
                )
                for user_id, keys, person in joining
            ),
            tuple(map(_user, texts("leaving"))),
            tuple(
                LostKey(_user(user_id), key, name, user_id in texts("registering_again"))
                for user_id, key, name in lost
            ),
            entry.text("admin"),
            texts("owners"),
            entry.facts.get("executor") is True,
        )
    return None


# --- Its record ---

INCOMPLETE = "incomplete"  # the outcome if a step was impossible
_EVENTS = (
    JournalEvent.PEOPLE_CHANGE_STARTED,
    JournalEvent.PEOPLE_CHANGE_NOTED,
    JournalEvent.PEOPLE_CHANGE_ENDED,
)


def cluster_entries(journal: ClusterJournal, *events: JournalEvent) -> tuple[Entry, ...]:
    return cluster_history(journal, journal.cluster_id, *events) if journal.cluster_id else ()


def _latest(journal: ClusterJournal) -> tuple[Entry, ...]:
    """Return the entries of the cluster's latest change, beginning with its start."""
    entries = cluster_entries(journal, *_EVENTS)
    starts = [
        at
        for at, entry in enumerate(entries)
        if entry.event == JournalEvent.PEOPLE_CHANGE_STARTED
    ]
    return entries[starts[-1] :] if starts else ()


def pending_change(journal: ClusterJournal) -> PeopleChange | None:
    """Return the cluster's unfinished change of people, or None if there is none."""
    entries = _latest(journal)
    is_open = entries and all(
        entry.event != JournalEvent.PEOPLE_CHANGE_ENDED for entry in entries
    )
    return _change_in(entries[0]) if is_open else None


def incomplete_change(journal: ClusterJournal) -> PeopleChange | None:
    """Return the latest change if it skipped a step or kept a leaver's account, else None."""
    entries = _latest(journal)
    if not entries or (change := _change_in(entries[0])) is None:
        return None
    outcome = entries[-1].text("outcome")
    is_kept = any(it.user in change.leaving for it in change.lost)
    return change if outcome == INCOMPLETE or (is_kept and outcome == "finished") else None


def _confirmed_shares(journal: ClusterJournal) -> set[str]:
    """Return the ``open_shares`` whose commands for the executor's host were confirmed.

    A confirmation counts only until the key is listed again, which changes these IDs.
    """
    confirmed = set[str]()
    shown = set[str]()
    for entry in cluster_entries(journal, *_EVENTS):
        if entry.event == JournalEvent.PEOPLE_CHANGE_STARTED:
            users = {*entry.texts("joining"), *entry.texts("leaving")}
            shown = set()
            confirmed = {it for it in confirmed if users.isdisjoint(it.split())}
        shown.update(entry.texts("listings"))
        if entry.text("done") == Step(ChangeStep.HOST, False).user_id:
            confirmed |= shown
    return confirmed


def listing_id(step: Step, key: KeyRecord) -> str:
    return f"{step.user_id} {key.listed_at.isoformat()}"


def is_key_shared(
    journal: ClusterJournal, known: KnownKeys, user: UserConfig, reference: str
) -> bool:
    """Return whether a share was seen, or was confirmed after the key's last listing."""
    step = Step(ChangeStep.SHARE, False, user, key=KeyName(reference))
    return all(
        user.username in key.users or listing_id(step, key) in _confirmed_shares(journal)
        for key in known.keys
        if number_in(key.reference) == number_in(reference)
    )


def failed_change(
    journal: ClusterJournal, known: KnownKeys, users: Collection[str]
) -> PeopleChange | None:
    """Return the latest change if a listing contradicts a share that was only confirmed."""
    entries = _latest(journal)
    change = _change_in(entries[0]) if entries else None
    if not (change and change.has_executor) or entries[-1].text("outcome") == "abandoned":
        return None
    joined = [it for it in change.joining if it.user.username in users]
    is_done = all(
        is_key_shared(journal, known, it.user, key) for it in joined for key in it.keys
    )
    return None if is_done else change


class ChangeRecord:
    """The journal's entries about one change, for what the cluster does not show."""

    def __init__(self, journal: ClusterJournal, change: PeopleChange) -> None:
        self._journal = journal
        self._change = change

    @property
    def is_started(self) -> bool:
        return pending_change(self._journal) == self._change

    @property
    def has_ended(self) -> bool:
        return any(entry.text("outcome") in ("finished", INCOMPLETE) for entry in self._own())

    def start(self, shares: tuple[str, ...], accounts: Iterable[OtherAccount] = ()) -> None:
        """Record the start. ``shares`` identifies the steps that end a leaver's shares."""
        facts = {**self._change.facts(), "words": str(self._change.title())}
        facts["accounts"] = tuple(" ".join(it) for it in accounts)
        self._journal.record(JournalEvent.PEOPLE_CHANGE_STARTED, **facts, unsharing=shares)

    def note(self, **facts: Fact) -> None:
        self._journal.record(JournalEvent.PEOPLE_CHANGE_NOTED, **facts)

    def end(self, outcome: str) -> None:
        if self.is_started or (outcome == "abandoned" and self.has_ended):
            self._journal.record(JournalEvent.PEOPLE_CHANGE_ENDED, outcome=outcome)

    def done(self) -> frozenset[str]:
        """Return the IDs of the noted steps, and of the shares that were confirmed."""
        own = self._own()
        shares = own[0].texts("unsharing") if own else ()
        confirmed = _confirmed_shares(self._journal) if self._change.has_executor else ()
        return frozenset((*shares, *confirmed, *(entry.text("done") for entry in own)))

    def listings(self) -> tuple[str, ...]:
        """Return ``open_shares`` as of the first time that the host's commands were shown."""
        return next(filter(None, (entry.texts("listings") for entry in self._own())), ())

    def last_policy_request(self) -> Entry | None:
        """Return the note about the latest policy change that was sent to the approvers."""
        return next((entry for entry in reversed(self._own()) if "policy" in entry.facts), None)

    def rejections(self) -> tuple[tuple[str, str], ...]:
        """Return each rejection that version 0.4.0 noted since the policy last changed."""
        found: list[tuple[str, str]] = []
        for entry in cluster_entries(
            self._journal, JournalEvent.PEOPLE_CHANGE_NOTED, JournalEvent.RULES_CHANGED
        ):
            if entry.event == JournalEvent.RULES_CHANGED:
                found.clear()
            elif entry.text("rejected_by") and entry.text("change") == str(
                self._change.title()
            ):
                found.append((entry.text("rejected_by"), entry.text("words")))
        return tuple(found)

    def _own(self) -> tuple[Entry, ...]:
        entries = _latest(self._journal)
        return entries if entries and _change_in(entries[0]) == self._change else ()


# --- Its steps ---

_TITLES = {
    ChangeStep.FORMER_KEY: say("Add the former approval key of {user} to the roster"),
    ChangeStep.RESET: say("Reset the password of {user}"),
    ChangeStep.CREATE: say("Create the user {user}"),
    ChangeStep.REGISTER: say("Register the approval key of {user}"),
    ChangeStep.SHARE: say("Share {key} with {user}"),
    ChangeStep.POLICY: say("Renew the approval policy"),
    ChangeStep.UNSHARE: say("Stop sharing {key} with {user}"),
    ChangeStep.HOST: say("Run the commands on the executor's host"),
    ChangeStep.DELETE: say("Delete the user {user}"),
    ChangeStep.FORGET: say("Remove {user} from the roster of approvers"),
    ChangeStep.PIN: say("Pin the new roster on the executor's host"),
}
NOBODY = UserConfig("", Role.ADMIN)
SHARING = (ChangeStep.SHARE, ChangeStep.UNSHARE)


@dataclass(frozen=True, slots=True)
class Step:
    """One step of a change of people."""

    kind: ChangeStep
    is_done: bool
    user: UserConfig = NOBODY  # the person whom it concerns
    actor: UserConfig = NOBODY  # the person who logs in
    key: KeyName | None = None
    note: Sentence | None = None
    is_possible: bool = True  # if it is not, ``note`` says why

    @property
    def user_id(self) -> str:
        key = self.key.short if self.key and self.kind in SHARING else ""
        return f"{self.kind.value} {self.user.user_id} {key}"

    @property
    def title(self) -> Sentence:
        key = self.key.label or self.key.short if self.key else ""
        title = _TITLES[self.kind]
        if self.kind is ChangeStep.PIN and self.user != NOBODY:
            title = say("Delete any SSH key of {user} on the executor's host")
        elif self.kind is ChangeStep.REGISTER and self.note:
            title = say("Replace the approval key of {user}")
        return title.format(user=self.user.username, key=key)

    def operation(self, password: Secret) -> Operation:
        """Return the step's operation. Only a creation and a reset use the password."""
        name = self.user.username
        role = self.user.role
        if self.key:
            return (ShareKeyWith if self.kind is ChangeStep.SHARE else UnshareKeyFrom)(
                self.key, name
            )
        if self.kind is ChangeStep.DELETE:
            return DeleteUserOperation(name, role)
        is_new = self.kind is ChangeStep.CREATE
        return (CreateUserOperation if is_new else ChangePasswordOperation)(
            name, role, password
        )


# --- Its connection, and continuing it ---


@dataclass(frozen=True, slots=True)
class UnfinishedChange:
    """A change that was started on this computer, and the connection that continues it."""

    change: PeopleChange
    connection: Connection


def has_executor(connection: Connection, cluster: KnownCluster | None) -> bool:
    """Return whether this computer has reached a cluster through an executor."""
    return any(isinstance(it, ViaExecutor) for it in _connections(connection, cluster))


def direct_connection(connection: Connection, cluster: KnownCluster | None) -> Connection:
    """Return the connection, or the cluster's last direct one if it leads to an executor.

    Raises RefusedError if this computer has reached the cluster only through an executor.
    """
    for candidate in _connections(connection, cluster):
        if not isinstance(candidate, ViaExecutor):
            return candidate
    raise RefusedError(
        say("Cannot change people through an executor"),
        say("Admins and newcomers must log in, but the executor only signs."),
        say(
            "Start the change on a computer with a direct connection. Its steps include the"
            " commands for the executor's host."
        ),
    )


def _connections(connection: Connection, cluster: KnownCluster | None) -> list[Connection]:
    return [connection, *(cluster.valid_connections() if cluster else ())]


def unfinished_change(
    places: AppFolders, clock: Callable[[], datetime], connection: Connection | str
) -> UnfinishedChange | None:
    """Return the unfinished change on the cluster that a connection last reached, or None.

    The connection can be the text from the settings. The cluster is not queried.
    """
    try:
        last = parse(connection) if isinstance(connection, str) else connection
    except ValueError:
        return None
    recognition = ClusterRecognition(places, clock)
    cluster = recognition.approach(last)
    change = pending_change(recognition.journal) if cluster else None
    if cluster and not change:
        known = recognition.known_keys.load()
        change = failed_change(recognition.journal, known, cluster.users or ())
    return UnfinishedChange(change, direct_connection(last, cluster)) if change else None


# --- The users who list their keys before a crypto user is deleted ---
# An admin cannot list keys, and another computer may have changed their shares. Each of these
# logins can be skipped. The remembered listing then counts, unless it is from before a restore.

_MAX_FAILED_LOGINS = 2  # Five lock an account.


def possible_listers(
    steps: Iterable[Step], state: ClusterState, known: KnownKeys, listed: Collection[str]
) -> Iterator[UserConfig]:
    """Yield the owners who have not listed their keys yet, and then the leavers."""
    steps = [step for step in steps if step.user.role is Role.CRYPTO_USER]
    leavers = {it.user.username for it in steps if it.kind is ChangeStep.DELETE} - {*listed}
    owners = {owner for key in known.keys for owner in key.owners} - {*listed}
    reset = {it.user.username for it in steps if it.kind is ChangeStep.RESET}
    for name in (*sorted(owners), *sorted(leavers)) if owners and leavers else ():
        user = state.user(name, Role.CRYPTO_USER)
        if user and not user.is_locked and name not in reset:
            yield UserConfig(name, Role.CRYPTO_USER)


def risks_lockout(journal: ClusterJournal, user: UserConfig) -> bool:
    """Return whether a script has already tried a wrong password for this user too often."""
    events = JournalEvent.LOGGED_IN, JournalEvent.LOGIN_REFUSED
    logins = cluster_history(journal, journal.cluster_id, *events, username=user.username)
    latest = [entry.event for entry in logins[-_MAX_FAILED_LOGINS:]]
    return latest == [JournalEvent.LOGIN_REFUSED] * _MAX_FAILED_LOGINS
