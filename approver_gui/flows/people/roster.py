# SPDX-License-Identifier: Apache-2.0
"""The roster as people change it: looked at first, then kept, then counted with.

Here, too: what should be mended in it, what a cluster loses with a person, and rosters that
somebody gives as a file.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.ceremony.ceremony import CoordinateState, LoggedIn
from approver_gui.flows.ceremony.checks import able_users
from approver_gui.flows.ceremony.cluster_state import ClusterState, having, largest_quorum
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.operations import LEAST_M, some_of
from approver_gui.flows.files import read_file
from approver_gui.flows.people.policy import PolicyChanging, policy_warnings, wish_of
from approver_gui.flows.people.roster_keeper import FileRosterKeeper, PolicyMemory, keys_at
from approver_gui.hsm.types import KeyClass, Role, Service
from approver_gui.keys.pem import MAX_PEM_BYTES, parse_public_pem
from approver_gui.keys.roster import (
    MAX_FILE_BYTES,
    Changes,
    Roster,
    RosterUser,
    changes,
    few_in_reserve,
    parse,
    plain_roster,
)
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import PolicyToken
from approver_gui.tokens.sheet import SheetCluster
from approver_gui.tokens.voters import Policy

MAX_PERSON_CHARACTERS = 100
_STANDING = {  # by whether the cluster has a key registered, and whether one is known here
    (True, True): (Verdict.GOOD, say("can approve")),
    (True, False): (Verdict.DOUBT, say("key not known here")),
    (False, True): (Verdict.DOUBT, say("not registered")),
    (False, False): (None, say("no key")),
    (None, True): (Verdict.GOOD, say("key here")),
    (None, False): (None, say("no key here")),
}


@dataclass(frozen=True, slots=True)
class RosterReview:
    """A change that a person looks at."""

    old: Roster  # as it was kept then
    proposed: Changes
    source: Path | None = None  # the roster's file; None where it is one key

    def member(self, ident: str, *, new: bool) -> RosterUser | None:
        roster = self.proposed.new if new else self.old
        return next((one for one in roster.members if one.ident == ident), None)


def shown(state: CoordinateState, kept: Roster) -> Roster:
    """Return the roster to be shown: with the cluster's word where there is one."""
    return state.roster if isinstance(state, LoggedIn) else kept


def standing(member: RosterUser) -> tuple[Verdict | None, Sentence]:
    """Return how a user stands: good if approvals can be counted; None if nothing is wrong."""
    return _STANDING[member.is_registered, member.key is not None]


def warnings(state: CoordinateState, roster: Roster) -> tuple[Sentence, ...]:
    """Return what should be mended before it matters, in order."""
    return tuple(_warnings(state, roster))


class RosterChanges:
    """The steps that change the roster. Used by the thread of the flow, as the keeper is."""

    def __init__(self, keeper: FileRosterKeeper) -> None:
        self._keeper = keeper

    def load(self) -> Roster:
        return self._keeper.load()

    def review_key(self, member: RosterUser, path: Path) -> RosterReview:
        """Return what it would change to trust a public key in PEM."""
        key = parse_public_pem(read_file(path, MAX_PEM_BYTES))
        old, base = self._with(member)
        if any(one.ident == member.ident and one.key == key for one in base.members):
            words = say("{path} holds the key that is kept for {user}.")
            raise RefusedError(
                say("This key is known already"),
                words.put(path=str(path), user=member.username),
                say("Nothing is to be done."),
            )
        return RosterReview(old, changes(old, base.with_key(member.ident, key)))

    def review_file(self, state: CoordinateState, path: Path) -> RosterReview:
        """Return what would change if a file's roster took the place of this one."""
        old = self._keeper.stored()
        new = self._keeper.review(path).new
        if isinstance(state, LoggedIn):
            new = _placed(new, state.roster)
        return RosterReview(old, changes(old, new), path)

    def accept(
        self, review: RosterReview, named: Collection[str], flow: CoordinateFlow
    ) -> Roster:
        """Keep what was looked at, and count every live ceremony anew.

        ``named`` has ``role/username`` of each user whose new key was compared and is trusted.
        """
        if self._keeper.stored() != review.old:
            raise self._keeper.changed_meanwhile()
        if review.source is None:
            self._keeper.save(review.proposed.new, named)
        else:
            self._keeper.take(review.proposed, named, review.source)
        return self._counted(flow)

    def name_person(self, member: RosterUser, person: str, flow: CoordinateFlow) -> Roster:
        _, base = self._with(member)
        found = next(one for one in base.members if one.ident == member.ident)
        shortened = person.strip()[:MAX_PERSON_CHARACTERS]
        return self._keep(base.with_key(member.ident, found.key, shortened), flow)

    def remove_key(self, member: RosterUser, flow: CoordinateFlow) -> Roster:
        return self._keep(self._keeper.load().with_key(member.ident, None), flow)

    def set_policy(self, policy: Policy, flow: CoordinateFlow) -> Roster:
        """Ask for more than the cluster does, where that takes no approvals."""
        roster = self._keeper.load()
        if self._keeper.cluster is None and roster.policy == Policy():
            return self._keep(replace(roster, policy=policy), flow)
        changing = PolicyChanging(self._keeper, flow.journal, flow.clock)
        changing.put_into_force(changing.draft(wish_of(policy, flow.state)))
        return self._counted(flow)

    def put_into_force(
        self, changing: PolicyChanging, token: PolicyToken, flow: CoordinateFlow
    ) -> Roster:
        changing.put_into_force(token)
        return self._counted(flow)

    def export(self, path: Path) -> None:
        self._keeper.export(path)

    def _with(self, member: RosterUser) -> tuple[Roster, Roster]:
        """Return the roster as it is kept, and the same with a user."""
        old = self._keeper.load()
        if any(one.ident == member.ident for one in old.members):
            return old, old
        new = RosterUser(member.username, member.role)
        return old, replace(old, members=(*old.members, new))

    def _keep(self, roster: Roster, flow: CoordinateFlow) -> Roster:
        self._keeper.save(roster)
        return self._counted(flow)

    def _counted(self, flow: CoordinateFlow) -> Roster:
        if isinstance(flow.state, LoggedIn):
            flow.reload_roster()
        return self._keeper.load()


def _placed(new: Roster, cluster: Roster) -> Roster:
    """Return a roster in which users without a role have the one that the cluster knows."""
    taken, members = {one.ident for one in new.members}, list[RosterUser]()
    for one in new.members:
        known = (each for each in cluster.members if each.username == one.username)
        placed = [replace(one, role=each.role) for each in known if not one.role]
        members += [each for each in placed if each.ident not in taken] or [one]
    return replace(new, members=tuple(members))


def _warnings(state: CoordinateState, roster: Roster) -> Iterator[Sentence]:
    if isinstance(state, LoggedIn):
        for service in (Service.USER, Service.QUORUM):
            needed = state.survey.quorum_value(service.value) or 0
            forecast = roster.forecast(service.value, None, needed)
            if needed >= LEAST_M and forecast.verdict is not Verdict.GOOD:
                words = say("Approvals for {service}: {words}")
                yield words.put(service=service.value, words=forecast.words)
    missing = _users(roster, lambda one: bool(one.is_registered) and one.key is None)
    if missing:
        words = say(
            "The cluster has a registered key of {users} that is not known here: approvals of"
            " theirs cannot be counted. Add the public key of each."
        )
        yield words.put(users=missing)
    unknown = _users(roster, lambda one: one.is_registered is False and bool(one.key))
    if unknown:
        words = say(
            "A key is known here of {users}, and the cluster has none registered: it will"
            " refuse their approvals. Have each register the key."
        )
        yield words.put(users=unknown)
    yield from _shared_keys(roster)
    able = {one.person for one in roster.members if one.key}
    lost = sorted(roster.policy.required_persons - able)
    if lost:
        words = say(
            "The policy asks for an approval of {persons}, of whom no key is known: nothing can"
            " be approved."
        )
        yield words.put(persons=", ".join(lost))
    yield from policy_warnings(
        roster, has_cluster=isinstance(state, LoggedIn) and state.face is not None
    )


def _users(roster: Roster, wanted: Callable[[RosterUser], bool]) -> Sentence | str:
    return some_of([one.username for one in roster.members if wanted(one)])


def _shared_keys(roster: Roster) -> Iterator[Sentence]:
    owners: dict[object, list[RosterUser]] = defaultdict(list)
    for one in roster.members:
        if one.key:
            owners[one.key].append(one)
    for members in owners.values():
        if len({one.person or one.ident for one in members}) > 1:
            words = say("{users} have one and the same key: one of them could approve for all.")
            yield words.put(users=tuple(one.username for one in members))


def losses(member: RosterUser, survey: ClusterState) -> tuple[Sentence, ...]:
    """Return what would be lost with a user, the worst first; empty where nothing is known."""
    found = sorted(_losses(member, survey), key=lambda one: one[0])
    return tuple(words for _spare, words in found)


def _losses(member: RosterUser, survey: ClusterState) -> Iterator[tuple[int, Sentence]]:
    name = member.username
    if member.role == Role.ADMIN:
        able = survey.able_admins()
        for service, value in survey.quorum_values if name in able else ():
            if value > 1:
                words = say("Approvals for {service}").put(service=service)
                yield _left(words, len(able) - 1, value)
        return
    for key in survey.keys:
        if key.key_class != KeyClass.PRIVATE:
            continue
        needed = largest_quorum(key)
        if name in having(key) and needed > 1:
            left = len(able_users(key, survey, name))
            yield _left(say("Key {label}").put(label=key.label), left, needed)
        if name in {owner.lower() for owner in key.owners}:
            words = say(
                "{user} owns the key {label}: the cluster deletes nobody who owns a key. Make"
                " another key that somebody else owns, and delete this one first."
            )
            yield 0, words.put(user=name, label=key.label)


def _left(what: Sentence, able: int, needed: int) -> tuple[int, Sentence]:
    words = say("{what}: {able} could still approve, {needed} must.")
    if able < needed:
        words = say("{what}: only {able} could still approve, {needed} must. Locked for good.")
    elif caution := few_in_reserve(what, able, needed):
        return able - needed, caution
    return able - needed, words.put(what=what, able=able, needed=needed)


def read_roster(
    path: Path, memory: PolicyMemory | None = None, cluster: SheetCluster | None = None
) -> Roster:
    """Return the roster of a file; users of a plain list have no role.

    Raises RefusedError where ``memory`` knows a later policy of the cluster, or it is another
    one's.
    """
    data = read_file(path, MAX_FILE_BYTES)
    roster = parse(data)
    if not isinstance(roster, Roster):
        roster = plain_roster(keys_at(path.parent, roster, FileAccessError))
    if memory:
        memory.require_latest(roster, cluster or (None if roster.steps else memory.whose(data)))
    return roster
