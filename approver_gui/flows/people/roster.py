# SPDX-License-Identifier: Apache-2.0
"""Roster changes: reviewing them, saving them and recounting approvals.

This module also produces warnings about the roster, shows the effect of losing a user, and
reads roster files that users provide.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, replace
from itertools import combinations
from pathlib import Path

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import CoordinatorState, LoggedIn
from approver_gui.flows.ceremony.operations.base import join_names
from approver_gui.flows.ceremony.operations.consequences import (
    NO_CLUSTER_STATE,
    RosterEdit,
    consequences,
    warnings_of,
)
from approver_gui.flows.cluster.coordinators import with_coordinators
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.gate.objections import Clearance, decide
from approver_gui.flows.people.held_keys import (
    held_key_warnings,
    may_share_key,
    require_new_keys,
    shared_key_notes,
)
from approver_gui.flows.people.persons import require_assignable
from approver_gui.flows.people.policy import PolicyEditor, policy_request, policy_warnings
from approver_gui.flows.user_files import read_file
from approver_gui.keys.pem import MAX_PEM_BYTES, parse_public_pem
from approver_gui.keys.team.quorum import Team, adoption_warnings
from approver_gui.keys.team.roster import (
    MAX_FILE_BYTES,
    Changes,
    Roster,
    RosterUser,
    changes,
    parse,
)
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.voters import Policy

MAX_PERSON_CHARACTERS = 100
_STATUSES = {  # keyed by (key is registered on the cluster, key is in the roster)
    (True, True): (Verdict.GOOD, say("can approve")),
    (True, False): (Verdict.DOUBT, say("key not in roster")),
    (False, True): (Verdict.DOUBT, say("not registered")),
    (False, False): (None, say("no key")),
    (None, True): (Verdict.GOOD, say("key in roster")),
    (None, False): (None, say("no key in roster")),
}


@dataclass(frozen=True, slots=True)
class RosterReview:
    """A proposed roster change for the user to review."""

    old: Roster  # the stored roster when the review started
    proposed: Changes
    source: Path | None = None  # the imported roster file; None if a single key is changed
    warnings: tuple[Sentence, ...] = ()  # what the change would cost

    def member(self, user_id: str, *, new: bool) -> RosterUser | None:
        roster = self.proposed.new if new else self.old
        return roster.member(user_id)


def shown(state: CoordinatorState, stored_roster: Roster) -> Roster:
    """Return the roster to display, with the cluster's data if a user is logged in."""
    return state.roster if isinstance(state, LoggedIn) else stored_roster


def user_status(member: RosterUser) -> tuple[Verdict | None, Sentence]:
    """Return a user's verdict and status text.

    The verdict is GOOD if the user's approvals can be counted, and None if the user simply has
    no key.
    """
    return _STATUSES[member.is_registered, member.key is not None]


def warnings(state: CoordinatorState, roster: Roster) -> tuple[Sentence, ...]:
    """Return warnings about roster problems that should be fixed early, in order."""
    return tuple(_warnings(state, roster))


class RosterChanges:
    """The steps that change the roster.

    Use an instance only from the thread that runs the coordinator's flow.
    """

    def __init__(self, roster_file: RosterFile) -> None:
        self._roster_file = roster_file

    def load(self) -> Roster:
        return self._roster_file.load()

    def review_key(
        self, member: RosterUser, path: Path, state: CoordinatorState | None = None
    ) -> RosterReview:
        """Return the changes that trusting a PEM public key file would cause."""
        key = parse_public_pem(read_file(path, MAX_PEM_BYTES))
        old = self._roster_file.load()
        base = old.including(member.username, member.role)
        if any(user.user_id == member.user_id and user.key == key for user in base.members):
            message = say("{path} contains the key that the roster already has for {user}.")
            raise RefusedError(
                say("This key is already in the roster"),
                message.format(path=str(path), user=member.username),
                say("No action is needed."),
            )
        new = base.with_key(member.user_id, key)
        require_new_keys(old, new, {member.user_id}, self._roster_file.journal)
        return compare_rosters(old, new, state)

    def review_file(self, state: CoordinatorState, path: Path) -> RosterReview:
        """Return the changes that importing a roster file would cause."""
        old = self._roster_file.stored()
        new = self._roster_file.review(path).new
        if isinstance(state, LoggedIn):
            new = _with_cluster_roles(new, state.roster)
        review = compare_rosters(old, new, state, path)
        journal = self._roster_file.journal
        if not isinstance(parse(read_file(path, MAX_FILE_BYTES)), Roster):  # keys added by hand
            require_new_keys(old, new, review.proposed.to_be_named, journal)
        held = held_key_warnings(old, new, journal)
        adopted = adoption_warnings(old, new, self._roster_file.key_owners())
        return replace(review, warnings=(*held, *adopted, *review.warnings))

    def accept(
        self, review: RosterReview, named: Collection[str], flow: CoordinatorFlow
    ) -> Roster:
        """Save a reviewed change and recount the approvals of all active ceremonies.

        ``named`` lists, as ``role/username``, each user whose new key was compared and is
        trusted.
        """
        if self._roster_file.stored() != review.old:
            raise self._roster_file.changed_meanwhile()
        if review.source is None:
            proposed = review.proposed
            require_new_keys(
                review.old, proposed.new, proposed.to_be_named, flow.session.journal
            )
            self._roster_file.save(review.proposed.new, named)
        else:
            self._roster_file.take(review.proposed, named, review.source)
        return self._counted(flow)

    def name_person(self, member: RosterUser, person: str, flow: CoordinatorFlow) -> Roster:
        base = self._roster_file.load().including(member.username, member.role)
        stored = next(user for user in base.members if user.user_id == member.user_id)
        shortened = person.strip()[:MAX_PERSON_CHARACTERS]
        if self._roster_file.cluster:  # Otherwise the policy cannot be given a number.
            require_assignable(base, stored, shortened)
        return self._keep(base.with_key(member.user_id, stored.key, shortened), flow)

    def remove_key(self, member: RosterUser, flow: CoordinatorFlow) -> Roster:
        return self._keep(self._roster_file.load().with_key(member.user_id, None), flow)

    def name_coordinators(self, usernames: Collection[str] | None) -> None:
        """Name a key's owner and deputy for the next policy. None changes nothing."""
        if usernames is None:
            return
        roster = self._roster_file.load()
        changed = with_coordinators(roster, usernames)
        for old, new in zip(roster.members, changed.members, strict=True):
            if old != new:
                require_assignable(roster, old, new.person)
        self._roster_file.save(changed)

    def set_policy(
        self, policy: Policy, flow: CoordinatorFlow, coordinators: Collection[str] | None = None
    ) -> Roster:
        """Set an approval policy that is stricter than the cluster's own quorum.

        This works only if the policy change itself needs no approvals.
        """
        self.name_coordinators(coordinators)
        roster = self._roster_file.load()
        if self._roster_file.cluster is None and roster.policy == Policy():
            return self._keep(replace(roster, policy=policy), flow)
        changing = PolicyEditor(self._roster_file, flow.session.journal, flow.session.clock)
        changing.refresh_users(flow)
        token = changing.draft(policy_request(policy, flow.session.state))
        changing.put_into_force(token, decide((), "", None))
        return self._counted(flow)

    def put_into_force(
        self,
        changing: PolicyEditor,
        token: PolicyToken,
        flow: CoordinatorFlow,
        clearance: Clearance,
    ) -> Roster:
        changing.refresh_users(flow)
        changing.put_into_force(token, clearance)
        return self._counted(flow)

    def export(self, path: Path) -> None:
        self._roster_file.export(path)

    def _keep(self, roster: Roster, flow: CoordinatorFlow) -> Roster:
        self._roster_file.save(roster)
        return self._counted(flow)

    def _counted(self, flow: CoordinatorFlow) -> Roster:
        if isinstance(flow.session.state, LoggedIn):
            flow.reload_roster()
        return self._roster_file.load()


def compare_rosters(
    old: Roster, new: Roster, state: CoordinatorState | None, source: Path | None = None
) -> RosterReview:
    cluster_state = NO_CLUSTER_STATE
    known_keys = KnownKeys()
    if isinstance(state, LoggedIn):
        cluster_state = state.cluster_state
        known_keys = state.known_keys
    found = consequences([RosterEdit(new)], cluster_state, known_keys, old)
    proposed = changes(old, new)
    notes = shared_key_notes(new, proposed.to_be_named)
    return RosterReview(old, proposed, source, (*warnings_of(found), *notes))


def _with_cluster_roles(new: Roster, cluster: Roster) -> Roster:
    """Return the roster with missing roles filled in from the cluster."""
    taken = {member.user_id for member in new.members}
    members = list[RosterUser]()
    for member in new.members:
        known = (other for other in cluster.members if other.username == member.username)
        placed = [replace(member, role=other.role) for other in known if not member.role]
        members += [other for other in placed if other.user_id not in taken] or [member]
    return replace(new, members=tuple(members))


def _warnings(state: CoordinatorState, roster: Roster) -> Iterator[Sentence]:
    missing = _users(roster, lambda member: bool(member.is_registered) and member.key is None)
    if missing:
        message = say(
            "The cluster has a registered key for {users} that is not in the roster, so their"
            " approvals cannot be counted. Add each user's public key."
        )
        yield message.format(users=missing)
    unknown = _users(roster, lambda member: member.is_registered is False and bool(member.key))
    if unknown:
        message = say(
            "The roster has a key for {users}, but none is registered on the cluster, so it"
            " will refuse their approvals. Have each user register their key."
        )
        yield message.format(users=unknown)
    yield from _shared_keys(roster)
    if lost := Team.of(roster).absent:
        message = say(
            "The policy requires an approval from {persons}, for whom the roster has no key,"
            " so nothing can be approved."
        )
        yield message.format(persons=", ".join(lost))
    yield from policy_warnings(
        roster, has_cluster=isinstance(state, LoggedIn) and state.known_cluster is not None
    )


def _users(roster: Roster, wanted: Callable[[RosterUser], bool]) -> Sentence | str:
    return join_names([member.username for member in roster.members if wanted(member)])


def _shared_keys(roster: Roster) -> Iterator[Sentence]:
    owners: dict[object, list[RosterUser]] = defaultdict(list)
    for member in roster.members:
        if member.key:
            owners[member.key].append(member)
    for members in owners.values():
        if all(may_share_key(roster, *pair) for pair in combinations(members, 2)):
            continue
        if len({roster.approved_person(member) or member.user_id for member in members}) > 1:
            message = say(
                "{users} have the same key, so one of them could approve for all of them."
            )
            yield message.format(users=tuple(member.username for member in members))
