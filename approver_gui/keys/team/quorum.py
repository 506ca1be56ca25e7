# SPDX-License-Identifier: Apache-2.0
"""Who can approve: the count behind every number of approvers, lockout check and plan.

It predicts the result of the two signature counters, ``tokens.approval_count`` and
``keys.team.policy``. No other code applies the policy's rules to a list of users.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto

from approver_gui.keys.team.policy import PolicyVotes
from approver_gui.keys.team.roster import Roster, present_terms, terms_of
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.policy import PolicyChange, QuorumPolicy
from approver_gui.tokens.voters import Approver, Policy, role_for, same_person_name

SPARE = 2
"""Spare approvers above M; fewer is a risk (AWS CloudHSM User Guide, quorum pages)."""


@dataclass(frozen=True, slots=True)
class ClusterQuorum:
    """The cluster's requirement for a service or a key. User names are in lower case."""

    service: str
    value: int
    users: Collection[str] | None = None  # None for all users who have the service's role
    owners: Collection[str] = ()  # of the key, if they are known


@dataclass(frozen=True, slots=True)
class Team:
    """A cluster's users and its approval policy."""

    members: tuple[Approver, ...]
    policy: Policy
    # If False, a user counts without a public key in the roster.
    needs_keys: bool = True
    _by_role: dict[str | None, dict[str, Approver]] = field(
        default_factory=dict, init=False, repr=False, compare=False
    )

    @staticmethod
    def of(roster: Roster) -> Team:
        """Return the team as far as a roster knows it, without asking the cluster."""
        return Team(tuple(map(roster.voter, roster.members)), roster.policy)

    def in_role(self, role: str | None) -> Mapping[str, Approver]:
        """Return the members who have a role or an unknown one, by name. None matches all."""
        if role not in self._by_role:  # cached, because a cluster may have thousands of keys
            ranked = sorted(self.members, key=lambda member: member.role is not None)
            self._by_role[role] = {
                member.name: member
                for member in ranked
                if not role or member.role in (role, None)
            }
        return self._by_role[role]

    def under(self, terms: QuorumPolicy) -> Team:
        """Return the team under another policy, with the persons that it records."""
        if terms.is_free:
            return replace(self, policy=terms.policy)
        by_key = {it.fingerprint: it.person for it in terms.people if it.person}
        by_user = {(it.fingerprint, it.username): it.person for it in terms.people}

        def named(member: Approver) -> Approver:
            key = member.fingerprint
            person = by_user.get((key, member.name)) or by_key.get(key)
            return replace(member, person=person, unapproved_person=same_person_name(member))

        return replace(self, members=tuple(map(named, self.members)), policy=terms.policy)

    @property
    def absent(self) -> tuple[str, ...]:
        """The required persons and roles for whom the roster has no key."""
        return _unmet(self.policy, [member for member in self.members if member.verify])


class Exclusion(Enum):
    """Why an approval that the cluster would count does not count here."""

    REQUESTER = auto()  # or another account of the same person
    NO_KEY = auto()  # The roster lacks the public key, so the approval cannot be verified.
    SAME_PERSON = auto()  # or the same key as another approver


@dataclass(frozen=True, slots=True)
class Quorum:
    """The users whose approvals would count, compared with the number that is needed."""

    needed: int
    approvers: tuple[Approver, ...]  # sorted by name
    excluded: Mapping[Approver, Exclusion]
    unmet: tuple[str, ...]  # the required persons and roles who are not among the approvers
    cluster_needs: int
    # whether one of the approvers will be the requester, who cannot approve
    includes_requester: bool = False

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(approver.name for approver in self.approvers)

    @property
    def candidates(self) -> tuple[Approver, ...]:
        """The users who can be asked to approve, including those with an unknown key."""
        others = (user for user, why in self.excluded.items() if why is not Exclusion.REQUESTER)
        return _by_name((*self.approvers, *others))

    @property
    def votes(self) -> int:
        """The highest number of approvals that would count."""
        return len(self.approvers) - self.includes_requester

    @property
    def spare(self) -> int:
        """The number of approvers who can be lost under the policy. Negative if too few."""
        return self.votes - self.needed

    @property
    def cluster_spare(self) -> int:
        """The same for the cluster's own count. A key or service is lost if it is negative."""
        return len(self.approvers) + len(self.excluded) - self.cluster_needs

    @property
    def without_policy(self) -> Quorum:
        """The quorum as the cluster counts it."""
        users = _by_name((*self.approvers, *self.excluded))
        return Quorum(self.cluster_needs, users, {}, (), self.cluster_needs)

    @property
    def is_met(self) -> bool:
        return self.spare >= 0 and not self.unmet

    def is_met_on_cluster_by(self, names: Collection[str]) -> bool:
        """Return whether the cluster would accept the approvals of only these users."""
        users = (*self.approvers, *self.excluded)
        return sum(user.name in names for user in users) >= self.cluster_needs

    @property
    def lacking(self) -> int:
        """The number of approvers to add for the recommended reserve."""
        return max(0, SPARE - self.spare) if self.needed > 1 else 0

    @property
    def verdict(self) -> Verdict:
        if not self.is_met:
            return Verdict.STOP
        return Verdict.DOUBT if self.lacking else Verdict.GOOD

    def forecast(self) -> Sentence:
        """Describe how many approvers can be lost, or why the quorum cannot be met."""
        if self.cluster_spare < 0:
            return _LOCKED_OUT.format(needed=self.cluster_needs, able=self.without_policy.votes)
        if self.unmet:
            return _UNMET.format(people=self.unmet)
        message = _LOSING.get(self.spare, _LOSING_MORE).format(losses=self.spare + 1)
        if self.spare < self.cluster_spare:
            message = _UNDER_POLICY
        return message.format(needed=self.needed, able=self.votes)

    def low_reserve_warning(self, what: Sentence) -> Sentence | None:
        """Return a warning about ``what`` if it has too few spare approvers, otherwise None."""
        if not self.lacking:
            return None
        message = _LOW_UNDER_POLICY if self.spare < self.cluster_spare else _LOW_RESERVE
        enough = self.needed + SPARE
        return message.format(what=what, able=self.votes, needed=self.needed, enough=enough)


_LOCKED_OUT = say(
    "Locked out: {needed} approvals are required, but only {able} can approve. Without"
    " a new approver, the cluster stays locked permanently."
)
_UNMET = say("The policy requires an approval from {people}, who cannot give one.")
_LOSING = {
    0: say(
        "Losing one approver would lock you out permanently: {needed} approvals are"
        " required and {able} can approve."
    ),
    1: say(
        "Losing two approvers would lock you out permanently: {needed} approvals are"
        " required and {able} can approve."
    ),
}
_LOSING_MORE = say(
    "Losing {losses} approvers would lock you out permanently: {needed} approvals are"
    " required and {able} can approve."
)
_UNDER_POLICY = say(
    "Under the roster and its policy, {needed} approvals are required and {able} can approve."
)
_LOW_RESERVE = say(
    "{what}: {able} can approve, and {needed} approvals are required. Having fewer than"
    " {enough} approvers is risky: if fewer than {needed} remain, you are locked out"
    " permanently."
)
_LOW_UNDER_POLICY = say(
    "{what}: under the roster and its policy, {able} can approve, and {needed} approvals are"
    " required. Keep at least {enough} approvers."
)


# --- The cluster's operations ---


def quorum_of(
    subject: ClusterQuorum, team: Team, requesters: Collection[str] | None = None
) -> Quorum:
    """Count the approvers of an operation.

    ``requesters`` are user names. By default, they are the key's owners, or else any one user.
    """
    members = team.in_role(role_for(subject.service))
    names = members if subject.users is None else subject.users
    users = (members[name] for name in names if name in members)
    able = [user for user in users if user.is_registered and user.has_key is not False]
    named = subject.owners if requesters is None else requesters
    barred = barred_users(team.policy, named, [*able, *filter(None, map(members.get, named))])
    excluded = {}
    for user in able:
        if user.name in barred:
            excluded[user] = Exclusion.REQUESTER
        elif team.needs_keys and user.verify is None:
            excluded[user] = Exclusion.NO_KEY
    is_anyone = requesters is None and not named
    needed = max(subject.value, team.policy.needed or 0)
    quorum = _count(able, excluded, team.policy, needed, is_anyone=is_anyone)
    return replace(quorum, cluster_needs=subject.value)


def planned_quorum(
    subject: ClusterQuorum,
    team: Team,
    requesters: Collection[str] | None = None,
    persons: Mapping[str, str] | None = None,
) -> Quorum:
    """Count as if the subject's users existed, with registered keys and approved names.

    ``persons`` has the names that the team does not know yet, by user name.
    """
    role = role_for(subject.service)
    members = dict(team.in_role(role))
    for name in subject.users or ():
        member = members.get(name, Approver(name, role))
        person = (persons or {}).get(name) or same_person_name(member)
        members[name] = replace(member, person=person, is_registered=True)
    future = Team(tuple(members.values()), team.policy, needs_keys=False)
    return quorum_of(subject, future, requesters)


def barred_users(
    policy: Policy, requesters: Collection[str], users: Collection[Approver]
) -> frozenset[str]:
    """Return the names that cannot approve: the requesters and their persons' other users."""
    if not policy.excludes_requester:
        return frozenset()
    persons = {same_person_name(user) for user in users if user.name in requesters} - {None}
    return frozenset(requesters) | {it.name for it in users if same_person_name(it) in persons}


def _count(
    able: Iterable[Approver],
    excluded: Mapping[Approver, Exclusion],
    policy: Policy,
    needed: int,
    *,
    is_anyone: bool,
) -> Quorum:
    """Count each key once, and each person if the policy says so."""

    def rank(user: Approver) -> tuple[bool, bool, bool]:
        is_optional = user.person not in policy.required_persons
        is_unapproved = user.person != same_person_name(user)
        return is_optional, is_unapproved, user.role not in policy.required_roles

    excluded = dict(excluded)
    approvers = []
    counted = set[bytes | str | None]()
    for user in sorted(_by_name(it for it in able if it not in excluded), key=rank):
        person = same_person_name(user) if policy.one_vote_a_person else None
        identities = {user.fingerprint, person} - {b"", None}
        if identities & counted:
            excluded[user] = Exclusion.SAME_PERSON
        else:
            approvers.append(user)
            counted |= identities
    includes_requester = policy.excludes_requester and is_anyone and bool(approvers)
    unmet = _unmet(policy, approvers)
    return Quorum(needed, _by_name(approvers), excluded, unmet, needed, includes_requester)


def _unmet(policy: Policy, users: Sequence[Approver]) -> tuple[str, ...]:
    persons = policy.required_persons - {user.person for user in users}
    roles = policy.required_roles - {user.role for user in users}
    return (*sorted(persons), *sorted(roles))


def _by_name(users: Iterable[Approver]) -> tuple[Approver, ...]:
    return tuple(sorted(users, key=lambda user: user.name))


# --- Policy changes ---


def change_quorum(
    terms: QuorumPolicy,
    keys: Collection[bytes] | None = None,
    requesters: Collection[str] | None = None,
) -> Quorum:
    """Count the people who can approve a change to a policy.

    ``keys`` are the fingerprints of the keys that can still sign, by default all.
    ``requesters`` are user names, by default any one of the people. Pass ``()`` to find out
    whether any change is possible, because an admin without a key can always request it.
    """
    able = [
        Approver(it.username, it.role or None, it.person or None, fingerprint=it.fingerprint)
        for it in terms.people
        if keys is None or it.fingerprint in keys
    ]
    barred = _keys_of(terms, requesters or ()) if terms.policy.excludes_requester else set()
    excluded = {user: Exclusion.REQUESTER for user in able if user.fingerprint in barred}
    return _count(able, excluded, terms.policy, terms.to_change, is_anyone=requesters is None)


def _keys_of(terms: QuorumPolicy, names: Collection[str]) -> set[bytes]:
    """Return the fingerprints of some users' keys, and of their persons' other keys."""
    persons = {it.person for it in terms.people if it.username in names} - {""}
    return {
        it.fingerprint for it in terms.people if it.username in names or it.person in persons
    }


def next_terms(
    policy: Policy, roster: Roster, highest_quorum: int, least: int = 0
) -> QuorumPolicy:
    """Return the terms that a change to ``policy`` sets, with the roster's users.

    The cluster's ``highest_quorum`` applies as far as these users can meet it.
    """
    before = present_terms(roster)
    # The present number may come from a key that only another computer has seen.
    if policy.needed == before.policy.needed and before.to_change > highest_quorum:
        least = max(least, before.to_change)
    possible = change_quorum(terms_of(policy, roster)).votes
    return terms_of(policy, roster, max(least, min(highest_quorum, possible)))


@dataclass(frozen=True, slots=True)
class Adoption:
    """The approvals of a policy change under the rule for adopting it."""

    votes: PolicyVotes
    signers: frozenset[bytes]  # the fingerprints of the keys whose signatures must be stored
    objection: Sentence | None = None  # why the change can be adopted only with a reason
    hint: Sentence | None = None  # how to get approvals that this request cannot get


def adoption_of(
    change: PolicyChange,
    votes: PolicyVotes,
    roster: Roster,
    owners: Collection[str],
    deleted: Collection[bytes] = (),
) -> Adoption:
    """Apply the rule for adopting a change, which is stricter than that for a stored one.

    The requester is only a typed name. If the policy excludes the requester and a key's owner
    signs, one more person must therefore sign. If too few people stay, a reason replaces that
    signature.

    Args:
        change: The change, whose ``before`` is the policy in effect.
        votes: Its signatures, as ``keys.team.policy.votes`` counts them.
        roster: The roster that names the owners' other accounts.
        owners: The owners of the cluster's keys. Empty if this computer does not know them.
        deleted: The fingerprints of the deleted users' keys.
    """
    before = change.before
    signed = _signed(votes)
    signers = frozenset(it.fingerprint for it in votes.approvers)
    if not before.policy.excludes_requester:
        return Adoption(votes, signers)
    signers |= signed & _keys_of(before, [change.requester])
    staying = ({it.fingerprint for it in change.after.people} | signed).difference(deleted)
    needed_owners = dict(_needed_owners(change, votes, roster, owners))
    for accounts in needed_owners.values():
        if change_quorum(before, staying, accounts).spare >= 0:
            return Adoption(_without_keys(votes, _keys_of(before, accounts)), signers)
    if votes.missing:
        is_blocked = change_quorum(before, staying, [change.requester]).spare < 0
        is_possible = change_quorum(before, staying, ()).spare >= 0
        hint = _ASK_AS_ADMIN.format(name=change.requester)
        return Adoption(votes, signers, hint=hint if is_blocked and is_possible else None)
    if needed_owners:
        return Adoption(votes, signers, _OWNER_COUNTS.format(owner=min(needed_owners)))
    anyone = [it.username for it in votes.approvers]
    is_unchecked = not owners and any(_needed_owners(change, votes, roster, anyone))
    return Adoption(votes, signers, _OWNER_UNKNOWN if is_unchecked else None)


def _without_keys(votes: PolicyVotes, keys: Collection[bytes]) -> PolicyVotes:
    own = [it for it in votes.approvers if it.fingerprint in keys]
    refused = ((it, _ONE_MORE.format(name=it.username)) for it in own)
    others = tuple(it for it in votes.approvers if it not in own)
    return replace(votes, approvers=others, refused=(*votes.refused, *refused))


def adoption_warnings(old: Roster, new: Roster, owners: Collection[str]) -> Iterator[Sentence]:
    """Yield a warning for each change in a new roster that relied on an owner's approval."""
    known = {step.digest for step in old.steps}
    for step in new.steps:
        if step.change.before.policy.excludes_requester and step.digest not in known:
            for owner, _accounts in _needed_owners(step.change, step.votes, new, owners):
                yield _OWNER_COUNTED.format(number=step.change.number, owner=owner)


def _needed_owners(
    change: PolicyChange, votes: PolicyVotes, roster: Roster, owners: Iterable[str]
) -> Iterator[tuple[str, set[str]]]:
    """Yield each owner who has signed, unless one more person has, with the owner's users."""
    by_requester = _signed(votes) & _keys_of(change.before, [change.requester])
    for owner in sorted(owners):
        members = (it for it in roster.members if it.username == owner)
        accounts = {
            owner,
            *(other.username for it in members for other in roster.other_accounts(it)),
        }
        keys = _keys_of(change.before, accounts)
        own = sum(it.fingerprint in keys for it in votes.approvers)
        if own and len(votes.approvers) - own < votes.needed and by_requester <= keys:
            yield owner, accounts


def _signed(votes: PolicyVotes) -> set[bytes]:
    return {
        it.fingerprint for it in (*votes.approvers, *(user for user, _why in votes.refused))
    }


_ONE_MORE = say(
    "{name} may have requested this change as a coordinator, so one more person must sign."
    " That can be the named requester. If people have left, request a change without them, as"
    " an admin."
)
_ASK_AS_ADMIN = say(
    "Too few people stay to approve a change that {name} requests. Request it as an admin."
)
_OWNER_COUNTS = say(
    "{owner} owns a key and may have requested this change. Too few other approvers stay, so"
    " that approval counts only with a reason."
)
_OWNER_UNKNOWN = say(
    "This computer has not seen who owns the keys, and an owner's approval is not enough. To"
    " check, have the owner log in here."
)
_OWNER_COUNTED = say(
    "Policy number {number} has enough approvals only with that of {owner}, who owns a key and"
    " may have requested it. Check the change with the other approvers."
)
