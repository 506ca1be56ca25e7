# SPDX-License-Identifier: Apache-2.0
"""The steps of a change of people, as they follow from the facts."""

import shlex
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from hashlib import shake_256
from itertools import chain
from typing import TYPE_CHECKING

from approver_gui.errors import RefusedError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.people.change import (
    NOBODY,
    SHARING,
    LostKey,
    Newcomer,
    PeopleChange,
    Step,
    listing_id,
)
from approver_gui.features.setup.running.stops import ChangeRow, ChangeStep, PartState
from approver_gui.flows.ceremony.operations.base import join_names
from approver_gui.flows.ceremony.operations.consequences import (
    Change,
    Consequence,
    KeyRegistration,
    PolicyEdit,
    RosterEdit,
    consequences,
    current_quorums,
    listed_keys_note,
    worst_of,
)
from approver_gui.flows.ceremony.operations.kinds import name_fault
from approver_gui.flows.cluster.aws_cli import Instruction
from approver_gui.flows.cluster.cluster_state import (
    FIRST_ADMIN,
    REGISTERED,
    ClusterState,
    KeyName,
    number_in,
    team_of,
)
from approver_gui.flows.cluster.known_keys import KeyRecord, KnownKeys
from approver_gui.flows.people.leftover_accounts import (
    NO_FINDINGS,
    OtherAccount,
    RestoreFindings,
    account_warnings,
    find_accounts,
)
from approver_gui.flows.people.policy import (
    former_approvers,
    renewed_policy,
    require_changeable,
)
from approver_gui.flows.people.roster_check import check_roster
from approver_gui.hsm.types import Role, Service
from approver_gui.keys.team.quorum import (
    ClusterQuorum,
    Team,
    change_quorum,
    next_terms,
    planned_quorum,
    quorum_of,
)
from approver_gui.keys.team.roster import Roster, RosterUser, present_terms
from approver_gui.signing import rsa_key
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

if TYPE_CHECKING:
    from approver_gui.hsm.answers import User

_BY_ADMIN = (ChangeStep.CREATE, ChangeStep.RESET, ChangeStep.DELETE)

# The notes and obstacles that a step can have.
OWNER = say(
    "{user} owns {keys} and cannot be deleted, because a key's owner never changes. The account"
    " is needed until those keys are replaced and deleted."
)
OWNERS_KEY = say(
    "The leaver can approve as {user} until the account has a new approval key. A new password"
    " is not enough. For someone to take over the account, add lost_key to this user in the"
    " plan, or remove the person on the Team tab."
)
FORMER_KEY = say(
    "The restored cluster needs the approval of {user} for this change. Until it is finished,"
    " approvals from {user} count again."
)
DOUBTFUL_APPROVER = say(
    "The restored cluster may have the former key of {user}, and would then refuse their"
    " approvals. Have others approve, or have {user} register again first."
)
TAKE_OVER = say(
    "A successor takes over the account {user}, with a new password and a new approval key."
    " Until then, the leaver's key can approve. The successor must not already approve the same"
    " keys, because the cluster counts accounts, not people."
)
SECOND_VOTE = say(
    "{person} could approve {key} twice, as {other} and as {user}. Choose another successor."
)
EXECUTORS_PASSWORD = say(
    "This change resets the password of {user}. An executor that logs in as {user} then cannot"
    " sign until the commands on its host have run. Coordinators must not connect meanwhile,"
    " because five failed logins lock the account."
)
UNCHECKED = say("You confirmed this step. This computer cannot check it.")
MFA = say("{user} uses MFA, and must sign a challenge with their MFA key for each login.")
NO_MFA = say(
    "{user} uses MFA, but registering a key and using an executor need a login without it."
    " Have an admin remove this user's MFA first."
)
LOCKED = say(
    "{user} must log in, but the account is locked after too many wrong passwords. Have an"
    " admin reset its password first."
)
TOO_FEW_KEYS = say(
    "{step}: {needed} approvals are required, but the roster has too few registered keys."
    " Import the roster, or register the missing keys."
)
UNMET = say(
    "{step}: the policy requires an approval from {people}, who cannot approve this step."
    " Change the policy first."
)
UNCHANGEABLE = say(
    "The approval policy cannot be renewed with the current keys, and its rules stay in effect."
    " A required approver can sign the renewal with the old key from a backup. Otherwise, reset"
    " the policy. See Lost required key in the help."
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
    again = [it.user.user_id for it in change.lost if it.is_restored]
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
        self._members = {member.user_id: member for member in roster.members}
        self._leaving = [user.user_id for user in change.leaving]
        self._admin = self._acting_admin()
        self.all = tuple(self._steps())
        if any(it.kind in SHARING and not it.is_done for it in self.all):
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
        owners = (step.actor for step in self.remaining if step.kind in SHARING)
        reset = [step.user for step in self.remaining if step.kind is ChangeStep.RESET]
        users = (user for user in (*named, *owners) if user not in reset)
        return () if self._change.has_executor else tuple(dict.fromkeys(users))

    @property
    def shares_of_leavers(self) -> tuple[str, ...]:
        return tuple(step.user_id for step in self.remaining if step.kind is ChangeStep.UNSHARE)

    def other_accounts(self) -> Iterator[OtherAccount]:
        """Return the same persons' accounts that this change leaves as they are."""
        lost = {it.user.user_id: it.key for it in self._replaced}
        return find_accounts(self._roster, self._leaving, lost)

    def omitted(self, step: Step) -> Collection[str]:
        """Return the users whom a policy step omits. An early one only ends requirements."""
        left = {member.user_id for member in former_approvers(self._roster)}
        left -= {user.user_id for user in self._change.visitors}
        left |= {user.user_id for user in self._change.leaving if not self._exists(user)}
        return left.union(self._leaving if step.user == NOBODY else ())

    @property
    def requester(self) -> str:
        """The user who is named as the requester of the policy change."""
        is_by_admin = self._change.joining or self._change.leaving
        return (self._admin if is_by_admin else self._change.lost[0].user).username

    def approvers(self, step: Step) -> tuple[UserConfig, ...]:
        """Return the users whose approvals of a step's operation can be counted."""
        users = quorum_of(
            self._cluster_quorum(step), self._team, [step.actor.username]
        ).candidates
        return tuple(UserConfig(it.name, step.actor.role) for it in users if it.verify)

    @cached_property
    def _team(self) -> Team:
        return team_of(self._roster, self._state)

    def _cluster_quorum(self, step: Step) -> ClusterQuorum:
        if key := self._key(step.key.reference) if step.key else None:
            return ClusterQuorum(Service.KEY_MANAGEMENT, key.manage, key.users)
        return ClusterQuorum(Service.USER, self._state.quorum_value(Service.USER) or 0)

    def open_shares(self) -> dict[str, Step]:
        """Return the remaining steps that change a key, by their ID and the key's listing."""
        return {
            listing_id(step, key): step
            for step in self.remaining
            if step.kind in SHARING and step.key and (key := self._key(step.key.reference))
        }

    def host_commands(
        self, step: Step, roster_file: str, connect: str = "local:"
    ) -> tuple[Instruction, ...]:
        """Return the commands for the executor's host, which uses the given connection."""
        if step.kind is not ChangeStep.HOST:
            pins = (it for it in self.remaining if it.kind is ChangeStep.PIN)
            leavers = (it for it in pins if it.user != NOBODY)
            return pin_roster(roster_file), *(
                delete_ssh_key(it.title, self._person(it.user) or it.user.username)
                for it in leavers
            )
        found = [pin_roster(roster_file, self._to_lock(), len(self._state.hsms))]
        for it in self.remaining:
            if it.key and it.kind in SHARING:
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
        visitors = [user.user_id for user in self._change.visitors]
        # The roster is not outdated just because a backup has other users.
        absent = (user_id.partition("/")[2] for user_id in self._absent)
        users: Iterable[User | str] = chain(self._state.users, absent)
        check = check_roster(self._roster, users, self._leaving, (*visitors, *self._returned))
        if faults := (*check.stops, *dict.fromkeys(self._faults())):
            return Preview(self.rows(), (), faults)
        try:
            changes = list(self._changes())
        except RefusedError as error:
            return Preview(self.rows(), (), (error.detail,))
        found = consequences(changes, self._state, self._known, self._roster)
        worst = worst_of(self._without_intact_reserves(found))
        stops = [item.message for item in worst if item.verdict is Verdict.STOP]
        warnings = [*self._second_votes()]
        warnings += account_warnings(self.other_accounts(), self._roster, self._state)
        warnings += (item.message for item in worst if item.verdict is not Verdict.STOP)
        warnings += (step.note for step in self.all if step.note and not step.is_done)
        warnings += (MFA.format(user=it.username) for it in self._logins() if self.has_mfa(it))
        warnings += check.warnings
        return Preview(
            self.rows(),
            tuple(dict.fromkeys(warnings)),
            tuple(stops or self._unapprovable(self.remaining)),
        )

    def _without_intact_reserves(self, found: Iterable[Consequence]) -> Iterator[Consequence]:
        """Omit the warnings about a reserve that is at least as large as before the change."""
        before = {
            (it.subject, it.key.reference if it.key else it.name): it.quorum.spare
            for it in current_quorums(self._state, self._known, self._roster)
            if it.quorum.is_met
        }
        for it in found:
            spare = before.get((it.subject, it.key.reference if it.key else it.name))
            if it.verdict is Verdict.STOP or not it.needed or spare is None or it.spare < spare:
                yield it

    def _second_votes(self) -> Iterator[Sentence]:
        """Yield a warning for each key that a successor could approve with two accounts."""
        for lost in (
            it for it in self._change.lost if it.successor and self._is_taken_over(it.user)
        ):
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
                    yield SECOND_VOTE.format(
                        person=person, key=key.name, user=name, other=other
                    )

    def _faults(self) -> Iterator[Sentence]:
        change = self._change
        users = [
            *change.visitors,
            *(it for it in change.leaving if not self._is_taken_over(it)),
        ]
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
            if self._admin == NOBODY or (self._admin in change.leaving and not has_successor):
                yield say("An admin who stays must make this change.")
        for reference in (key for it in change.joining for key in it.keys):
            if self._key(reference) is None:
                message = say(
                    "This computer has not seen the key {key}. Have its owner log in."
                )
                yield message.format(key=reference)

    def _logins(self) -> list[UserConfig]:
        """Return everyone who must still log in, here or on the executor's host."""
        actors = (step.actor for step in self.remaining if step.actor != NOBODY)
        return list(dict.fromkeys((*self.listers, *actors)))

    def login_obstacles(self) -> Iterator[Sentence]:
        """Yield a message for each user who must log in, but cannot."""

        def users_of(kind: ChangeStep) -> list[UserConfig]:
            return [step.user for step in self.remaining if step.kind is kind]

        without_mfa = users_of(ChangeStep.REGISTER)
        if any(step.kind is ChangeStep.HOST for step in self.remaining):
            without_mfa += (UserConfig(name, Role.CRYPTO_USER) for name in self._to_lock())
            without_mfa += (step.actor for step in self.remaining if step.kind in SHARING)
        for user in (*self._logins(), *without_mfa):
            listed = self._state.user(user.username, user.role.value)
            if listed is None and user not in users_of(ChangeStep.CREATE):
                yield say("The cluster has no user {user}.").format(user=user.username)
            elif listed and listed.is_locked and user not in users_of(ChangeStep.RESET):
                yield LOCKED.format(user=user.username)
            elif user in without_mfa and self.has_mfa(user):
                yield NO_MFA.format(user=user.username)

    def has_mfa(self, user: UserConfig) -> bool:
        listed = self._state.user(user.username, user.role.value)
        return listed is not None and listed.has_mfa is not False

    def _changes(self) -> Iterator[Change]:
        """Yield the remaining steps as changes, with stand-ins for new keys and passwords."""
        roster = self._roster
        for step in self.remaining:
            user = step.user
            others = tuple(it for it in roster.members if it.user_id != user.user_id)
            match step.kind:
                case ChangeStep.REGISTER:
                    key = self._expected_key(user) or _stand_in(user)
                    person = self._person(user)
                    member = RosterUser(user.username, user.role.value, person, key)
                    roster = replace(roster, members=(*others, member))
                    yield KeyRegistration(user.username, user.role.value, key)
                    yield RosterEdit(roster)
                case ChangeStep.POLICY:
                    staying = roster.without(self.omitted(step))
                    policy = renewed_policy(roster, self._leaving)
                    highest = self._known.highest_quorum(self._state)
                    terms = next_terms(policy, staying, highest)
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
        is_restored = LostKey.restored(user.user_id) in self._change.lost
        own = self._members.get(user.user_id)
        return own.key if own and (is_restored or user.user_id in self._absent) else None

    def _unapprovable(self, steps: Iterable[Step]) -> Iterator[Sentence]:
        """Yield a message for each step whose approvals could not be collected."""
        team = self._team
        gained = set[UserConfig]()
        shared = set[tuple[KeyName | None, str]]()
        for step in steps:
            subject = self._cluster_quorum(step)
            if step.kind in (ChangeStep.REGISTER, ChangeStep.FORMER_KEY):
                gained.add(step.user)
            elif step.kind is ChangeStep.POLICY:
                team = replace(team, policy=renewed_policy(self._roster, self._leaving))
            elif step.kind in (*SHARING, *_BY_ADMIN) and subject.value > 1:
                able = {*self.approvers(step)} | {
                    it
                    for it in gained
                    if it.role is step.actor.role
                    if subject.users is None
                    or it.username in subject.users
                    or (step.key, it.username) in shared
                }
                persons = {it.username: self._person(it) for it in able}
                subject = replace(subject, users=persons.keys())
                quorum = planned_quorum(subject, team, [step.actor.username], persons)
                if quorum.spare < 0:
                    yield TOO_FEW_KEYS.format(step=step.title, needed=quorum.needed)
                elif quorum.unmet:
                    yield UNMET.format(step=step.title, people=join_names(quorum.unmet))
            if step.kind is ChangeStep.SHARE:
                shared.add((step.key, step.user.username))

    def _person(self, user: UserConfig) -> str:
        named = (it.person for it in self._change.joining if it.user == user)
        own = self._members.get(user.user_id)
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
            if user.user_id in self._returned and self._is_registered(user)
            if not self._has_key(user)
        ]
        if steps and [*self._unapprovable(remaining)] != [
            *self._unapprovable(steps + remaining)
        ]:
            for step in steps:
                yield replace(step, note=FORMER_KEY.format(user=step.user.username))

    def _new_key_steps(self, lost: LostKey) -> Iterator[Step]:
        user = lost.user
        own = self._members.get(lost.user.user_id)
        is_new = lost.is_restored or bool(
            own and own.key and own.proven_at and own.key.fingerprint().hex() != lost.key
        )
        is_new &= user.user_id not in self._repeats
        has_executor = self._change.has_executor and user.role is Role.CRYPTO_USER
        if has_executor or self._is_taken_over(user):
            reset = self._as_noted(Step(ChangeStep.RESET, False, user, self._admin))
            if has_executor and (self._owned(user) or not self._known.keys):
                reset = replace(reset, note=EXECUTORS_PASSWORD.format(user=user.username))
            yield replace(reset, is_done=reset.is_done or is_new)
        note = TAKE_OVER.format(user=user.username) if self._is_taken_over(user) else None
        yield Step(ChangeStep.REGISTER, is_new and self._has_key(user), user, user, note=note)

    def _owned(self, user: UserConfig) -> list[str]:
        keys = self._known.keys if user.role is Role.CRYPTO_USER else ()
        return [key.name for key in keys if user.username in key.owners]

    def _is_taken_over(self, user: UserConfig) -> bool:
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
                if is_shared or step.user_id in self._noted:
                    has_shares = True
                    yield step
        yield from new_keys
        has_host_step = change.has_executor and (has_shares or bool(self._to_lock()))
        if has_host_step:
            yield self._as_noted(Step(ChangeStep.HOST, False))
        for user in (user for user in change.leaving if not self._is_taken_over(user)):
            step = Step(ChangeStep.DELETE, not self._exists(user), user, self._admin)
            if (owned := self._owned(user)) and not step.is_done:
                note = OWNER.format(user=user.username, keys=join_names(owned))
                yield replace(step, note=note, is_possible=False)
                listed = self._state.user(user.username, user.role.value)
                if listed and listed.quorum:
                    note = OWNERS_KEY.format(user=user.username)
                    yield Step(ChangeStep.REGISTER, False, user, note=note, is_possible=False)
            else:
                yield step
                is_gone = step.is_done or user.user_id not in self._returned
                yield Step(
                    ChangeStep.FORGET, is_gone and user.user_id not in self._members, user
                )
        if change.has_executor and (change.leaving or not has_host_step):
            yield (pin := self._as_noted(Step(ChangeStep.PIN, False)))
            remark = UNCHECKED if pin.is_done else None  # they are confirmed together
            yield from (replace(pin, user=user, note=remark) for user in change.leaving)

    def _sharing(
        self, kind: ChangeStep, user: UserConfig, key: KeyRecord, *, is_done: bool
    ) -> Step:
        step = Step(kind, is_done, user, _owner(key), KeyName(key.reference, key.label))
        return replace(step, is_done=is_done or listing_id(step, key) in self._noted)

    def _policy(self) -> Iterator[Step]:
        roster = self._roster
        change = self._change
        terms = present_terms(roster)
        if terms.is_free or not (change.joining or change.leaving or self._replaced):
            return
        named = {f"{it.role}/{it.username}": it.fingerprint for it in terms.people}
        keys = {it.user_id: it.key.fingerprint() for it in roster.members if it.key}
        dropped = sorted(
            roster.policy.required_persons
            - renewed_policy(roster, self._leaving).required_persons
        )
        registering = [it.user.user_id for it in change.joining if self._registers(it)]
        registering += (
            it.user.user_id for it in self._replaced if it.user not in change.leaving
        )
        lost = {it.key for it in self._replaced if it.user not in change.leaving}
        is_done = not (dropped or named.keys() & self._leaving) and all(
            user_id in keys
            and named.get(user_id) == keys[user_id]
            and keys[user_id].hex() not in lost
            for user_id in registering
        )
        step = Step(ChangeStep.POLICY, is_done)
        usable = {key for key in keys.values() if key.hex() not in lost}
        if not (is_done or change_quorum(terms, usable, ()).is_met):
            step = replace(step, note=UNCHANGEABLE, is_possible=False)
        elif dropped:
            message = say("The new policy no longer requires an approval from {persons}.")
            step = replace(step, note=message.format(persons=join_names(dropped)))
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
        return admins[0] if admins else NOBODY

    def _as_noted(self, step: Step) -> Step:
        return replace(step, is_done=step.user_id in self._noted)

    def _is_here(self, step: Step) -> bool:
        return not (self._change.has_executor and step.kind in SHARING)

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
        own = self._members.get(user.user_id) or self._members.get(f"/{user.username}")
        return bool(own and own.key) and self._is_registered(user)


def _owner(key: KeyRecord) -> UserConfig:
    return UserConfig(min(key.owners, default=""), Role.CRYPTO_USER)


_BEFORE_MODULUS = bytes.fromhex(
    "30820122300d06092a864886f70d01010105000382010f003082010a0282010100"
)
_AFTER_MODULUS = bytes.fromhex("0203010001")


def _stand_in(user: UserConfig) -> rsa_key.PublicKey:
    """Return a public key that represents a user's future key when approvers are counted."""
    number = int.from_bytes(shake_256(user.user_id.encode()).digest(256))
    modulus = (number | 1 << 2047 | 1).to_bytes(256)
    return rsa_key.public_from_spki(_BEFORE_MODULUS + modulus + _AFTER_MODULUS)


# --- The commands that someone must run on the executor's host ---

_FOLDER = "~/.local/share/approver-gui/executor"


def pin_roster(roster_file: str, to_lock: Sequence[str] = (), hsms: int = 0) -> Instruction:
    update = ["approver-gui", "executor", "update", "--roster", roster_file]
    for name in to_lock:
        update += ["--lock", name]
    if to_lock and hsms:
        update += ["--hsms", str(hsms)]
    remark = say(
        "Compare each new key's words with its approver, then type the user name that the"
        " command asks for. Continue only if the command succeeds."
    )
    return Instruction(say("Pin the roster"), (shlex.join(update),), remark)


def change_share(
    kind: ChangeStep, name: str, key: KeyName, *, owner: str, reason: Sentence, connect: str
) -> tuple[tuple[str, ...], Sentence]:
    """Return the commands that share or unshare a key, and a remark about them."""
    tokens = f"{kind.value}-{name}-{key.short}"
    line = (
        f"approver-gui execute --connect {shlex.quote(connect)}"
        f" --as {shlex.quote(owner)}"
        f" --role crypto-user --{kind.value} {name} --key {key.short}"
        f" --reason {shlex.quote(str(reason))}"
        f" --roster {_FOLDER}/roster.json --out-token {tokens}/token.json"
        f" --watch {tokens} --password-fd 3 3< {_FOLDER}/password"
    )
    return (f"mkdir -p {tokens}", line), say("The key's approvers approve the token as usual.")


def delete_ssh_key(title: Sentence, person: str) -> Instruction:
    remark = say(
        "If {person} was a coordinator, delete their line from this file. Until then, they can"
        " request tokens and signatures. Also end any other access that they have to the host."
    )
    return Instruction(title, ("cat ~/.ssh/authorized_keys",), remark.format(person=person))
