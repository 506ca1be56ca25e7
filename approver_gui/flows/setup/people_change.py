# SPDX-License-Identifier: Apache-2.0
"""A change of people, its record in the journal, and the steps that follow from the facts.

People are added before the policy is renewed, and the policy is renewed before anyone is
removed, so every approval is requested while the most people can give it.
"""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from hashlib import shake_256
from itertools import chain
from typing import TYPE_CHECKING

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony._listed_keys import listed_keys_note
from approver_gui.flows.ceremony.consequences import (
    Change,
    KeyRegistration,
    PolicyEdit,
    RosterEdit,
    consequences,
    worst_of,
)
from approver_gui.flows.ceremony.operations import (
    ChangePasswordOperation,
    CreateUserOperation,
    DeleteUserOperation,
    Operation,
    ShareKeyWith,
    UnshareKeyFrom,
    join_names,
    name_fault,
)
from approver_gui.flows.cluster._cluster_history import cluster_history
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.cluster_state import (
    REGISTERED,
    ClusterState,
    KeyName,
    number_in,
)
from approver_gui.flows.cluster.known_keys import KeyRecord, KnownKeys
from approver_gui.flows.people._roster_check import check_roster
from approver_gui.flows.people.policy import (
    former_approvers,
    renewed_policy,
    require_changeable,
)
from approver_gui.flows.setup import _people_messages as messages
from approver_gui.flows.setup._after_restore import NO_FINDINGS, RestoreFindings
from approver_gui.flows.setup._host_commands import change_share, delete_ssh_key, pin_roster
from approver_gui.flows.setup._other_accounts import (
    OtherAccount,
    account_warnings,
    find_accounts,
)
from approver_gui.flows.setup.by_hand import Instruction
from approver_gui.flows.setup.config import FIRST_ADMIN, UserConfig
from approver_gui.flows.setup.stops import ChangeRow, ChangeStep, PartState
from approver_gui.hsm.types import Role, Service
from approver_gui.journal import Act, Entry, Fact
from approver_gui.keys.roster import Roster, RosterUser, next_terms, present_terms
from approver_gui.signing import rsa_key
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

if TYPE_CHECKING:
    from approver_gui.hsm.answers import User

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
    def restored(ident: str) -> "LostKey":
        return LostKey(_user(ident), is_restored=True)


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
            return say("Replace {old} with {new}").put(old=old, new=new)
        if new or old:
            return (say("Add {users}") if new else say("Remove {users}")).put(users=new or old)
        if self.lost and all(it.is_restored for it in self.lost):
            return say("Register the approval key of {users} again").put(users=lost)
        return say("Register a new approval key for {users}").put(users=lost)

    def facts(self) -> dict[str, Fact]:
        again = tuple(it.user.ident for it in self.lost if it.is_restored)
        return {
            **({"registering_again": again} if again else {}),
            "joining": tuple(it.user.ident for it in self.joining),
            "keys": tuple(" ".join(it.keys) for it in self.joining),
            "persons": tuple(it.person for it in self.joining),
            "registering": tuple(it.user.ident for it in self.joining if it.registers),
            "leaving": tuple(user.ident for user in self.leaving),
            "lost": tuple(it.user.ident for it in self.lost),
            "lost_keys": tuple(it.key for it in self.lost),
            "successors": tuple(it.successor for it in self.lost),
            "admin": self.admin,
            "owners": self.owners,
            "executor": self.has_executor,
        }


def _user(ident: str) -> UserConfig:
    role, _, name = ident.partition("/")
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
                    _user(ident), tuple(keys.split()), person, ident in texts("registering")
                )
                for ident, keys, person in joining
            ),
            tuple(map(_user, texts("leaving"))),
            tuple(
                LostKey(_user(ident), key, name, ident in texts("registering_again"))
                for ident, key, name in lost
            ),
            entry.text("admin"),
            texts("owners"),
            entry.facts.get("executor") is True,
        )
    return None


# --- Its record ---

INCOMPLETE = "incomplete"  # the outcome if a step was impossible
_ACTS = (Act.PEOPLE_CHANGE_STARTED, Act.PEOPLE_CHANGE_NOTED, Act.PEOPLE_CHANGE_ENDED)


def cluster_entries(journal: ClusterJournal, *acts: Act) -> tuple[Entry, ...]:
    return cluster_history(journal, journal.cluster_id, *acts) if journal.cluster_id else ()


def _latest(journal: ClusterJournal) -> tuple[Entry, ...]:
    """Return the entries of the cluster's latest change, beginning with its start."""
    entries = cluster_entries(journal, *_ACTS)
    starts = [at for at, entry in enumerate(entries) if entry.act == Act.PEOPLE_CHANGE_STARTED]
    return entries[starts[-1] :] if starts else ()


def pending_change(journal: ClusterJournal) -> PeopleChange | None:
    """Return the cluster's unfinished change of people, or None if there is none."""
    entries = _latest(journal)
    is_open = entries and all(entry.act != Act.PEOPLE_CHANGE_ENDED for entry in entries)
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
    for entry in cluster_entries(journal, *_ACTS):
        if entry.act == Act.PEOPLE_CHANGE_STARTED:
            users = {*entry.texts("joining"), *entry.texts("leaving")}
            shown = set()
            confirmed = {it for it in confirmed if users.isdisjoint(it.split())}
        shown.update(entry.texts("listings"))
        if entry.text("done") == Step(ChangeStep.HOST, False).ident:
            confirmed |= shown
    return confirmed


def _listing(step: "Step", key: KeyRecord) -> str:
    return f"{step.ident} {key.listed_at.isoformat()}"


def is_key_shared(
    journal: ClusterJournal, known: KnownKeys, user: UserConfig, reference: str
) -> bool:
    """Return whether a share was seen, or was confirmed after the key's last listing."""
    step = Step(ChangeStep.SHARE, False, user, key=KeyName(reference))
    return all(
        user.username in key.users or _listing(step, key) in _confirmed_shares(journal)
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
        self._journal.record(Act.PEOPLE_CHANGE_STARTED, **facts, unsharing=shares)

    def note(self, **facts: Fact) -> None:
        self._journal.record(Act.PEOPLE_CHANGE_NOTED, **facts)

    def end(self, outcome: str) -> None:
        if self.is_started or (outcome == "abandoned" and self.has_ended):
            self._journal.record(Act.PEOPLE_CHANGE_ENDED, outcome=outcome)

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
        for entry in cluster_entries(self._journal, Act.PEOPLE_CHANGE_NOTED, Act.RULES_CHANGED):
            if entry.act == Act.RULES_CHANGED:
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
    ChangeStep.FORGET: say("Remove {user} from the roster"),
    ChangeStep.PIN: say("Pin the new roster on the executor's host"),
}
_NOBODY = UserConfig("", Role.ADMIN)
_SHARING = (ChangeStep.SHARE, ChangeStep.UNSHARE)


@dataclass(frozen=True, slots=True)
class Step:
    """One step of a change of people."""

    kind: ChangeStep
    is_done: bool
    user: UserConfig = _NOBODY  # the person whom it concerns
    actor: UserConfig = _NOBODY  # the person who logs in
    key: KeyName | None = None
    note: Sentence | None = None
    is_possible: bool = True  # if it is not, ``note`` says why

    @property
    def ident(self) -> str:
        key = self.key.short if self.key and self.kind in _SHARING else ""
        return f"{self.kind.value} {self.user.ident} {key}"

    @property
    def title(self) -> Sentence:
        key = self.key.label or self.key.short if self.key else ""
        title = _TITLES[self.kind]
        if self.kind is ChangeStep.PIN and self.user != _NOBODY:
            title = say("Delete any SSH key of {user} on the executor's host")
        elif self.kind is ChangeStep.REGISTER and self.note:
            title = say("Replace the approval key of {user}")
        return title.put(user=self.user.username, key=key)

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


@dataclass(frozen=True, slots=True)
class Preview:
    """The steps of a change, and what they would cost. It cannot run if there is a stop."""

    rows: tuple[ChangeRow, ...]
    warnings: tuple[Sentence, ...]
    stops: tuple[Sentence, ...]


def preview(
    change: PeopleChange,
    cluster_state: ClusterState,
    known_keys: KnownKeys,
    roster: Roster,
    *,
    after_restore: RestoreFindings = NO_FINDINGS,
) -> Preview:
    """Check all steps of a change together, without querying or changing anything."""
    known = known_keys.seen(cluster_state)
    again = [it.user.ident for it in change.lost if it.is_restored]
    steps = PeopleSteps(
        change, cluster_state, known, roster, repeats=again, after_restore=after_restore
    )
    return steps.preview()


class PeopleSteps:
    """The steps of a change according to the facts. ``noted`` is ``ChangeRecord.done``."""

    def __init__(
        self,
        change: PeopleChange,
        state: ClusterState,
        known: KnownKeys,
        roster: Roster,
        noted: Collection[str] = (),
        *,
        repeats: Collection[str] = (),  # the users whose key may be missing on an HSM
        after_restore: RestoreFindings = NO_FINDINGS,
    ) -> None:
        self._absent = after_restore.absent
        self._returned = [it.account for it in after_restore.returned]
        self._replaced = [it for it in change.lost if not it.is_restored]
        self._repeats = repeats
        self._change = change
        self._state = state
        self._known = known
        self._roster = roster
        self._noted = noted
        self._members = {member.ident: member for member in roster.members}
        self._leaving = [user.ident for user in change.leaving]
        self._admin = self._acting_admin()
        self.all = tuple(self._steps())
        if any(it.kind in _SHARING and not it.is_done for it in self.all):
            self.all = tuple(
                replace(it, is_done=False) if it.kind is ChangeStep.HOST else it
                for it in self.all
            )
        self.all = (*self._former_keys(), *self.all)
        policy = next((it for it in self.all if it.kind is ChangeStep.POLICY), None)
        if policy and policy.note and policy.is_possible:
            # A leaver whom the policy requires may be unable to approve the earlier steps.
            earlier = self.all[: self.all.index(policy)]
            if any(self._unapprovable(it for it in earlier if not it.is_done)):
                self.all = (replace(policy, user=change.leaving[0]), *self.all)
        self.remaining = tuple(it for it in self.all if it.is_possible and not it.is_done)
        self.next = next(filter(self._is_here, self.remaining), None)

    def rows(self) -> tuple[ChangeRow, ...]:
        def state_of(step: Step) -> PartState:
            if step.is_done or not step.is_possible:
                return PartState.DONE if step.is_done else PartState.SKIPPED
            return PartState.CURRENT if step == self.next else PartState.LATER

        def note_of(step: Step) -> Sentence | None:
            if step.kind is ChangeStep.DELETE and not (step.note or step.is_done):
                return listed_keys_note(step.operation(Secret("")), self._known)
            is_outdated = step.is_done and step.kind in (ChangeStep.RESET, ChangeStep.REGISTER)
            return None if is_outdated else step.note

        here = filter(self._is_here, self.all)
        return tuple(ChangeRow(it.kind, it.title, state_of(it), note_of(it)) for it in here)

    @property
    def left_undone(self) -> tuple[Sentence, ...]:
        """The reasons why steps are impossible."""
        return tuple(step.note for step in self.all if step.note and not step.is_possible)

    @property
    def listers(self) -> tuple[UserConfig, ...]:
        """The crypto users who list their keys before the first change."""
        named = (UserConfig(name, Role.CRYPTO_USER) for name in self._change.owners)
        owners = (step.actor for step in self.remaining if step.kind in _SHARING)
        reset = [step.user for step in self.remaining if step.kind is ChangeStep.RESET]
        users = (user for user in (*named, *owners) if user not in reset)
        return () if self._change.has_executor else tuple(dict.fromkeys(users))

    @property
    def shares_of_leavers(self) -> tuple[str, ...]:
        return tuple(step.ident for step in self.remaining if step.kind is ChangeStep.UNSHARE)

    def other_accounts(self) -> Iterator[OtherAccount]:
        """Return the same persons' accounts that this change leaves as they are."""
        lost = {it.user.ident: it.key for it in self._replaced}
        return find_accounts(self._roster, self._leaving, lost)

    def omitted(self, step: Step) -> Collection[str]:
        """Return the users whom a policy step omits. An early one only ends requirements."""
        left = {member.ident for member in former_approvers(self._roster)}
        left -= {user.ident for user in self._change.visitors}
        left |= {user.ident for user in self._change.leaving if not self._exists(user)}
        return left.union(self._leaving if step.user == _NOBODY else ())

    @property
    def requester(self) -> str:
        """The user who is named as the requester of the policy change."""
        is_by_admin = self._change.joining or self._change.leaving
        return (self._admin if is_by_admin else self._change.lost[0].user).username

    def approvers(self, step: Step) -> tuple[UserConfig, ...]:
        """Return the users whose approvals of a step's operation can be counted."""
        key = self._key(step.key.reference) if step.key else None
        names = key.users if key else self._state.able_admins()
        users = (UserConfig(name, step.actor.role) for name in sorted(names))
        return tuple(filter(self._has_key, users))

    def open_shares(self) -> dict[str, Step]:
        """Return the remaining steps that change a key, by their ID and the key's listing."""
        return {
            _listing(step, key): step
            for step in self.remaining
            if step.kind in _SHARING and step.key and (key := self._key(step.key.reference))
        }

    def host_commands(
        self, step: Step, roster_file: str, connect: str = "local:"
    ) -> tuple[Instruction, ...]:
        """Return the commands for the executor's host, which uses the given connection."""
        if step.kind is not ChangeStep.HOST:
            pins = (it for it in self.remaining if it.kind is ChangeStep.PIN)
            leavers = (it for it in pins if it.user != _NOBODY)
            return pin_roster(roster_file), *(
                delete_ssh_key(it.title, self._person(it.user) or it.user.username)
                for it in leavers
            )
        found = [pin_roster(roster_file, self._to_lock(), len(self._state.hsms))]
        for it in self.remaining:
            if it.key and it.kind in _SHARING:
                lines, remark = change_share(
                    it.kind,
                    it.user.username,
                    it.key,
                    owner=it.actor.username,
                    reason=self._change.title(),
                    connect=connect,
                )
                found.append(Instruction(it.title, lines, remark))
        return tuple(found)

    # --- Checking all steps together ---

    def preview(self) -> Preview:
        visitors = [user.ident for user in self._change.visitors]
        # The roster is not outdated just because a backup has other users.
        absent = (ident.partition("/")[2] for ident in self._absent)
        users: Iterable[User | str] = chain(self._state.users, absent)
        check = check_roster(self._roster, users, self._leaving, (*visitors, *self._returned))
        if faults := (*check.stops, *dict.fromkeys(self._faults())):
            return Preview(self.rows(), (), faults)
        try:
            changes = list(self._changes())
        except RefusedError as error:
            return Preview(self.rows(), (), (error.detail,))
        found = consequences(changes, self._state, self._known, self._roster)
        worst = worst_of(found)
        stops = [item.words for item in worst if item.verdict is Verdict.STOP]
        warnings = [*self._second_votes()]
        warnings += account_warnings(self.other_accounts(), self._roster, self._state)
        warnings += (item.words for item in worst if item.verdict is not Verdict.STOP)
        warnings += (step.note for step in self.all if step.note and not step.is_done)
        warnings += (
            messages.MFA.put(user=it.username) for it in self._logins() if self.has_mfa(it)
        )
        warnings += check.warnings
        return Preview(
            self.rows(),
            tuple(dict.fromkeys(warnings)),
            tuple(stops or self._unapprovable(self.remaining)),
        )

    def _second_votes(self) -> Iterator[Sentence]:
        """Yield a warning for each key that a successor could approve with two accounts."""
        for lost in (it for it in self._change.lost if it.successor and self._is_kept(it.user)):
            name, person = lost.user.username, lost.successor
            accounts = self._roster.other_accounts(RosterUser(name, Role.CRYPTO_USER, person))
            own = {person.lower(), *(it.username for it in accounts if it.role != Role.ADMIN)}
            own.update(it.user.username for it in self._change.joining if it.person == person)
            own -= {it.username for it in self._change.leaving}
            for key in (key for key in self._known.keys if name in key.users):
                new = (
                    it.user.username for it in self._change.joining if key.reference in it.keys
                )
                for other in sorted(own & key.users.union(new)):
                    yield messages.SECOND_VOTE.put(
                        person=person, key=key.name, user=name, other=other
                    )

    def _faults(self) -> Iterator[Sentence]:
        change = self._change
        users = [*change.visitors, *(it for it in change.leaving if not self._is_kept(it))]
        yield from filter(None, (name_fault(user.username) for user in users))
        if len(set(users)) < len(users):
            yield say("A user is listed twice.")
        yield from self.login_obstacles()
        if any(
            step.actor.role is Role.ADMIN for step in self.remaining if step.kind in _BY_ADMIN
        ):
            # If every admin leaves, one of them creates the successor, who does the rest.
            has_successor = not change.admin and any(
                it.user.role is Role.ADMIN and not self._exists(it.user)
                for it in change.joining
            )
            if self._admin == _NOBODY or (self._admin in change.leaving and not has_successor):
                yield say("An admin who stays must make this change.")
        for reference in (key for it in change.joining for key in it.keys):
            if self._key(reference) is None:
                message = say(
                    "This computer has not seen the key {key}. Have its owner log in."
                )
                yield message.put(key=reference)

    def _logins(self) -> list[UserConfig]:
        """Return everyone who must still log in, here or on the executor's host."""
        actors = (step.actor for step in self.remaining if step.actor != _NOBODY)
        return list(dict.fromkeys((*self.listers, *actors)))

    def login_obstacles(self) -> Iterator[Sentence]:
        """Yield a message for each user who must log in, but cannot."""

        def users_of(kind: ChangeStep) -> list[UserConfig]:
            return [step.user for step in self.remaining if step.kind is kind]

        without_mfa = users_of(ChangeStep.REGISTER)
        if any(step.kind is ChangeStep.HOST for step in self.remaining):
            without_mfa += (UserConfig(name, Role.CRYPTO_USER) for name in self._to_lock())
            without_mfa += (step.actor for step in self.remaining if step.kind in _SHARING)
        for user in (*self._logins(), *without_mfa):
            listed = self._state.user(user.username, user.role.value)
            if listed is None and user not in users_of(ChangeStep.CREATE):
                yield say("The cluster has no user {user}.").put(user=user.username)
            elif listed and listed.is_locked and user not in users_of(ChangeStep.RESET):
                yield messages.LOCKED.put(user=user.username)
            elif user in without_mfa and self.has_mfa(user):
                yield messages.NO_MFA.put(user=user.username)

    def has_mfa(self, user: UserConfig) -> bool:
        listed = self._state.user(user.username, user.role.value)
        return listed is not None and listed.has_mfa is not False

    def _changes(self) -> Iterator[Change]:
        """Yield the remaining steps as changes, with stand-ins for new keys and passwords."""
        roster = self._roster
        for step in self.remaining:
            user = step.user
            others = tuple(it for it in roster.members if it.ident != user.ident)
            match step.kind:
                case ChangeStep.REGISTER:
                    key = self._expected_key(user) or _stand_in(user)
                    person = self._person(user)
                    member = RosterUser(user.username, user.role.value, person, key)
                    roster = replace(roster, members=(*others, member))
                    yield KeyRegistration(user.username, user.role.value, key)
                    yield RosterEdit(roster)
                case ChangeStep.POLICY:
                    omitted = self.omitted(step)
                    staying = tuple(it for it in roster.members if it.ident not in omitted)
                    policy = renewed_policy(roster, self._leaving)
                    highest = self._known.highest_quorum(self._state)
                    terms = next_terms(policy, replace(roster, members=staying), highest)
                    require_changeable(terms)
                    yield PolicyEdit(terms)
                case ChangeStep.FORGET:
                    roster = replace(roster, members=others)
                    yield RosterEdit(roster)
                case (
                    ChangeStep.CREATE
                    | ChangeStep.SHARE
                    | ChangeStep.UNSHARE
                    | ChangeStep.DELETE
                ):
                    yield step.operation(Secret("-" * 8))
                case _:
                    pass

    def _expected_key(self, user: UserConfig) -> rsa_key.PublicKey | None:
        """Return the roster's key if a user registers only because of a restore."""
        is_restored = LostKey.restored(user.ident) in self._change.lost
        own = self._members.get(user.ident)
        return own.key if own and (is_restored or user.ident in self._absent) else None

    def _unapprovable(self, steps: Iterable[Step]) -> Iterator[Sentence]:
        """Yield a message for each step whose approvals could not be collected."""
        policy = self._roster.policy
        gained = set[UserConfig]()
        shared = set[tuple[KeyName | None, str]]()
        for step in steps:
            key = self._key(step.key.reference) if step.key else None
            needed = key.manage if key else self._state.quorum_value(Service.USER) or 0
            if step.kind in (ChangeStep.REGISTER, ChangeStep.FORMER_KEY):
                gained.add(step.user)
            elif step.kind is ChangeStep.POLICY:
                policy = renewed_policy(self._roster, self._leaving)
            elif step.kind in (*_SHARING, *_BY_ADMIN) and needed > 1:
                able = {*self.approvers(step)} | {
                    it
                    for it in gained
                    if it.role is step.actor.role
                    if not key or it.username in key.users or (step.key, it.username) in shared
                }
                missing = policy.required_persons - set(map(self._person, able))
                missing |= policy.required_roles - {step.actor.role.value}
                if needed > len(able):
                    yield messages.TOO_FEW_KEYS.put(step=step.title, needed=needed)
                elif missing:
                    yield messages.UNMET.put(
                        step=step.title, people=join_names(sorted(missing))
                    )
            if step.kind is ChangeStep.SHARE:
                shared.add((step.key, step.user.username))

    def _person(self, user: UserConfig) -> str:
        named = (it.person for it in self._change.joining if it.user == user)
        own = self._members.get(user.ident)
        return next(named, "") or (own.person if own else "")

    # --- Deriving the steps ---

    def _steps(self) -> Iterator[Step]:
        change = self._change
        new_keys = [step for lost in change.lost for step in self._new_key_steps(lost)]
        # A leaver's key is replaced only after it could approve the other steps.
        late = [it for it in new_keys if it.kind is ChangeStep.REGISTER and it.note]
        yield from (step for step in new_keys if step not in late)
        for new in change.joining:
            yield Step(ChangeStep.CREATE, self._is_complete(new.user), new.user, self._admin)
            if self._registers(new):
                yield Step(ChangeStep.REGISTER, self._has_key(new.user), new.user, new.user)
        for new in change.joining:
            for key in filter(None, map(self._key, new.keys)):
                is_shared = self._exists(new.user) and new.user.username in key.users
                yield self._sharing(ChangeStep.SHARE, new.user, key, is_done=is_shared)
        yield from self._policy()
        yield from self._removal_steps(late)

    def _former_keys(self) -> Iterator[Step]:
        """Yield a step for each returned leaver, if too few others can approve the change."""
        remaining = [it for it in self.all if it.is_possible and not it.is_done]
        steps = [
            Step(ChangeStep.FORMER_KEY, False, user)
            for user in self._change.leaving
            if user.ident in self._returned and self._is_registered(user)
            if not self._has_key(user)
        ]
        if steps and [*self._unapprovable(remaining)] != [
            *self._unapprovable(steps + remaining)
        ]:
            for step in steps:
                yield replace(step, note=messages.FORMER_KEY.put(user=step.user.username))

    def _new_key_steps(self, lost: LostKey) -> Iterator[Step]:
        user = lost.user
        own = self._members.get(lost.user.ident)
        is_new = lost.is_restored or bool(
            own and own.key and own.proven_at and own.key.fingerprint().hex() != lost.key
        )
        is_new &= user.ident not in self._repeats
        has_executor = self._change.has_executor and user.role is Role.CRYPTO_USER
        if has_executor or self._is_kept(user):
            reset = self._as_noted(Step(ChangeStep.RESET, False, user, self._admin))
            if has_executor and (self._owned(user) or not self._known.keys):
                reset = replace(reset, note=messages.EXECUTORS_PASSWORD.put(user=user.username))
            yield replace(reset, is_done=reset.is_done or is_new)
        note = messages.TAKE_OVER.put(user=user.username) if self._is_kept(user) else None
        yield Step(ChangeStep.REGISTER, is_new and self._has_key(user), user, user, note=note)

    def _owned(self, user: UserConfig) -> list[str]:
        keys = self._known.keys if user.role is Role.CRYPTO_USER else ()
        return [key.name for key in keys if user.username in key.owners]

    def _is_kept(self, user: UserConfig) -> bool:
        """Return whether someone else takes over the account of an owner who leaves."""
        is_lost = any(it.user == user for it in self._change.lost)
        return is_lost and user in self._change.leaving and bool(self._owned(user))

    def _removal_steps(self, new_keys: Iterable[Step]) -> Iterator[Step]:
        change = self._change
        has_shares = False
        for user in (user for user in change.leaving if user.role is Role.CRYPTO_USER):
            for key in self._known.keys:
                is_shared = self._exists(user) and user.username in key.shared_with
                step = self._sharing(ChangeStep.UNSHARE, user, key, is_done=not is_shared)
                if is_shared or step.ident in self._noted:
                    has_shares = True
                    yield step
        yield from new_keys
        has_host_step = change.has_executor and (has_shares or bool(self._to_lock()))
        if has_host_step:
            yield self._as_noted(Step(ChangeStep.HOST, False))
        for user in (user for user in change.leaving if not self._is_kept(user)):
            step = Step(ChangeStep.DELETE, not self._exists(user), user, self._admin)
            if (owned := self._owned(user)) and not step.is_done:
                note = messages.OWNER.put(user=user.username, keys=join_names(owned))
                yield replace(step, note=note, is_possible=False)
                listed = self._state.user(user.username, user.role.value)
                if listed and listed.quorum:
                    note = messages.OWNERS_KEY.put(user=user.username)
                    yield Step(ChangeStep.REGISTER, False, user, note=note, is_possible=False)
            else:
                yield step
                is_gone = step.is_done or user.ident not in self._returned
                yield Step(ChangeStep.FORGET, is_gone and user.ident not in self._members, user)
        if change.has_executor and (change.leaving or not has_host_step):
            yield (pin := self._as_noted(Step(ChangeStep.PIN, False)))
            remark = messages.UNCHECKED if pin.is_done else None  # they are confirmed together
            yield from (replace(pin, user=user, note=remark) for user in change.leaving)

    def _sharing(
        self, kind: ChangeStep, user: UserConfig, key: KeyRecord, *, is_done: bool
    ) -> Step:
        step = Step(kind, is_done, user, _owner(key), KeyName(key.reference, key.label))
        return replace(step, is_done=is_done or _listing(step, key) in self._noted)

    def _policy(self) -> Iterator[Step]:
        roster = self._roster
        change = self._change
        terms = present_terms(roster)
        if terms.is_free or not (change.joining or change.leaving or self._replaced):
            return
        named = {f"{it.role}/{it.username}": it.fingerprint for it in terms.people}
        keys = {it.ident: it.key.fingerprint() for it in roster.members if it.key}
        dropped = sorted(
            roster.policy.required_persons
            - renewed_policy(roster, self._leaving).required_persons
        )
        registering = [it.user.ident for it in change.joining if self._registers(it)]
        registering += (it.user.ident for it in self._replaced if it.user not in change.leaving)
        lost = {it.key for it in self._replaced if it.user not in change.leaving}
        is_done = not (dropped or named.keys() & self._leaving) and all(
            ident in keys and named.get(ident) == keys[ident] and keys[ident].hex() not in lost
            for ident in registering
        )
        step = Step(ChangeStep.POLICY, is_done)
        able = [
            it
            for it in terms.people
            if it.fingerprint in keys.values() and it.fingerprint.hex() not in lost
        ]
        has_required = terms.policy.required_persons <= {it.person for it in able}
        has_required &= terms.policy.required_roles <= {it.role for it in able}
        if not is_done and not (has_required and len(able) >= terms.to_change):
            step = replace(step, note=messages.UNCHANGEABLE, is_possible=False)
        elif dropped:
            message = say("The new policy no longer requires an approval from {persons}.")
            step = replace(step, note=message.put(persons=join_names(dropped)))
        yield step

    def _acting_admin(self) -> UserConfig:
        new = {it.user for it in self._change.joining}
        leaving = self._change.leaving
        admins = [
            UserConfig(it.username, Role.ADMIN)
            for it in self._state.users
            if it.role == Role.ADMIN and not it.is_locked
        ]
        admins.sort(key=lambda it: (it in leaving, it in new, it.username != FIRST_ADMIN))
        if self._change.admin:
            return UserConfig(self._change.admin, Role.ADMIN)
        return admins[0] if admins else _NOBODY

    def _as_noted(self, step: Step) -> Step:
        return replace(step, is_done=step.ident in self._noted)

    def _is_here(self, step: Step) -> bool:
        return not (self._change.has_executor and step.kind in _SHARING)

    def _to_lock(self) -> list[str]:
        users = [it.user for it in self._change.joining if it.keys]
        users += (it.user for it in self._change.lost)
        return [user.username for user in users if user.role is Role.CRYPTO_USER]

    def _key(self, reference: str) -> KeyRecord | None:
        number = number_in(reference)
        return next(
            (key for key in self._known.keys if number_in(key.reference) == number), None
        )

    def _registers(self, new: Newcomer) -> bool:
        return new.registers and (
            new.user.role is not Role.ADMIN or self._state.largest_value > 1
        )

    def _exists(self, user: UserConfig) -> bool:
        return self._state.user(user.username, user.role.value) is not None

    def _is_complete(self, user: UserConfig) -> bool:
        listed = self._state.user(user.username, user.role.value)
        return listed is not None and not listed.is_repaired_by_repeating

    def _is_registered(self, user: UserConfig) -> bool:
        listed = self._state.user(user.username, user.role.value)
        return listed is not None and REGISTERED in listed.quorum

    def _has_key(self, user: UserConfig) -> bool:
        own = self._members.get(user.ident) or self._members.get(f"/{user.username}")
        return bool(own and own.key) and self._is_registered(user)


def _owner(key: KeyRecord) -> UserConfig:
    return UserConfig(min(key.owners, default=""), Role.CRYPTO_USER)


def _stand_in(user: UserConfig) -> rsa_key.PublicKey:
    """Return a public key that represents a user's future key when approvers are counted."""
    number = int.from_bytes(shake_256(user.ident.encode()).digest(256))
    modulus = (number | 1 << 2047 | 1).to_bytes(256)
    return rsa_key.public_from_spki(_BEFORE_MODULUS + modulus + _AFTER_MODULUS)


_BEFORE_MODULUS = bytes.fromhex(
    "30820122300d06092a864886f70d01010105000382010f003082010a0282010100"
)
_AFTER_MODULUS = bytes.fromhex("0203010001")
_BY_ADMIN = (ChangeStep.CREATE, ChangeStep.RESET, ChangeStep.DELETE)
