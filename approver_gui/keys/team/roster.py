# SPDX-License-Identifier: Apache-2.0
"""The roster: a cluster's users, the people who own those accounts, and their public keys.

The cluster lists users, roles and key shares but not public keys, so the roster stores those. A
key in the roster changes only after a person has compared and confirmed it.

The file is strict, size-limited, human-readable JSON: ``{"format": "approver-gui/roster/1",
"users": [...], "shares": [...], "policy": {...}}``. ``roster/2`` is written only if the policy
requires sheets, so that an older version of Approver GUI, which would ignore that rule when
counting approvals, rejects the file. ``roster/3`` adds the field ``policy_changes``; applying
those changes in order must produce the roster's policy. In every format, the rule
``rejection_blocks`` is written only if it is enabled. Versions that do not know the rule then
reject the file, because of the unknown field.

A plain JSON object that maps user names to PEM file paths can also be read. It provides only
the keys.
"""

import json
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from enum import Enum
from functools import lru_cache
from itertools import groupby
from typing import Annotated, NoReturn

from approver_gui.errors import KeyStoreError, RefusedError
from approver_gui.keys.public_key_field import PublicKeyText
from approver_gui.keys.signatures import diagnose
from approver_gui.keys.team.policy import MOST_STEPS, PolicyStep, fault_of
from approver_gui.parsing.file_types import (
    EXPOSED_KEY_ADVICE,
    FileKind,
    contains_private_key,
    identify_file,
)
from approver_gui.parsing.json_text import strict_json
from approver_gui.parsing.records import Fields, Form, MaxItems, RecordError, Text, plain, read
from approver_gui.parsing.text import ParseError
from approver_gui.signing import rsa_key
from approver_gui.signing.checks import is_hsm_name
from approver_gui.signing.token_file import MAX_USERS
from approver_gui.text import Sentence, first_words, say
from approver_gui.tokens.cluster_ids import are_different_ids
from approver_gui.tokens.policy import (
    LEAST_TO_CHANGE,
    PolicyApprover,
    QuorumPolicy,
    differences,
)
from approver_gui.tokens.voters import (
    MAX_TEXT_CHARACTERS,
    Approver,
    Person,
    Policy,
    Role,
    SigningMistake,
    role_for,
)

_INTERNAL = "internal("


def read_name(untrusted: object) -> str:
    name = untrusted.strip() if isinstance(untrusted, str) else ""
    if not is_hsm_name(name):
        raise RecordError(say("this is not a valid HSM user name"))
    return name.lower()


def _read_reference(untrusted: str) -> str:
    if not re.fullmatch(r"0x[0-9A-Fa-f]{1,16}", untrusted):
        raise RecordError(say("a key reference must be 0x followed by hex digits"))
    return untrusted


UserName = Annotated[str, Form(read_name)]


@dataclass(frozen=True, slots=True)
class RosterUser:
    """A user of the cluster."""

    username: UserName  # HSM user name, in lower case as the cluster lists it
    role: Role = ""  # usually ``admin`` or ``crypto-user``; empty if unknown
    person: Person = ""  # the person's name; empty if unknown
    # The public key registered for quorum approvals, or None if unknown.
    key: PublicKeyText | None = None
    # When a signature by this key was last verified (aware UTC), or None.
    proven_at: datetime | None = None
    # Whether the cluster reports a registered key; None if it has not been queried.
    is_registered: bool | None = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "username", self.username.lower())

    @property
    def user_id(self) -> str:
        """The user's unique ID, ``role/username``."""
        return f"{self.role}/{self.username}"

    @property
    def can_sign(self) -> bool:
        """Whether the user has a registered quorum key.

        Until the cluster has been queried, a key in the roster is assumed to be registered.
        """
        return self.key is not None if self.is_registered is None else self.is_registered


@dataclass(frozen=True, slots=True)
class KeyUsers:
    """The owners of a cluster key and the users that it is shared with."""

    key_reference: Annotated[str, Text(MAX_TEXT_CHARACTERS), Form(_read_reference)]
    owners: Annotated[frozenset[UserName], MaxItems(MAX_USERS)]
    shared: Annotated[frozenset[UserName], MaxItems(MAX_USERS)]


@dataclass(frozen=True, slots=True)
class Roster:
    """An immutable set of unique users, with key shares and the approval policy."""

    members: tuple[RosterUser, ...] = ()  # sorted by user name and role
    shares: Mapping[int, KeyUsers] = field(default_factory=dict)  # by numeric key reference
    # Requirements for approvals in addition to the cluster's quorum value M.
    policy: Policy = field(default_factory=Policy)
    steps: tuple[PolicyStep, ...] = ()  # policy history; empty if the policy has no number
    _named: Mapping[str, tuple[RosterUser, ...]] = field(init=False, repr=False, compare=False)
    # The policy's names by key, by user, and by both. None if no policy restricts naming.
    _persons: Mapping[object, str] | None = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        ordered = tuple(sorted(self.members, key=lambda user: (user.username, user.role)))
        if len({user.user_id for user in ordered}) < len(ordered):
            raise ValueError("a user is listed twice")
        object.__setattr__(self, "members", ordered)
        # Build indexes, because a cluster may have 1,000 users and 3,000 shared keys.
        named = groupby(ordered, key=lambda user: user.username)
        object.__setattr__(self, "_named", {name: tuple(same) for name, same in named})
        persons = None
        if self.steps and not (terms := self.steps[-1].change.after).is_free:
            persons = {
                index: it.person
                for it in terms.people
                for user_id in [f"{it.role}/{it.username}"]
                for index in (it.fingerprint, user_id, (it.fingerprint, user_id))
                if it.person
            }
        object.__setattr__(self, "_persons", persons)

    @property
    def policy_number(self) -> int:
        """The policy's sequence number, starting at 1, or 0 if it has no history."""
        return self.steps[-1].change.number if self.steps else 0

    def needed(self, given: int | None) -> int | None:
        """Return the number of required approvals, or None if it is unknown.

        If the ``given`` argument is not None, it overrides the number in the policy. However,
        it cannot lower a number that was set by an approved policy change.
        """
        required = self.policy.needed
        if given is None or required is None or not self.steps:
            return required if given is None else given
        return max(given, required)

    def voters(self, service: str, key_reference: str | None) -> tuple[Approver, ...]:
        """Return an ``Approver`` for each distinct user name in the roster.

        If several users have the same name, the one whose role approves ``service`` is
        preferred.
        """
        chosen = self._chosen(service)
        return tuple(self.voter(user, key_reference) for user in chosen)

    def signers(self, service: str) -> tuple[RosterUser, ...]:
        """Return the users whose keys may sign a token for a service.

        If several users have the same name, only one of them is returned.
        """
        return tuple(self._chosen(service))

    def known_names(self, user: RosterUser) -> set[str]:
        """Return a user's approved name and the roster's, normalised for comparison."""
        names = user.person, self.approved_person(user)
        return {" ".join(name.casefold().split()) for name in names} - {""}

    def other_accounts(self, user: RosterUser) -> tuple[RosterUser, ...]:
        """Return the other users with the same key or person. ``user`` need not be a member.

        A name counts even if it awaits approval, so use the result only to warn or to refuse.
        """
        names = self.known_names(user)
        return tuple(
            it
            for it in self.members
            if it.user_id != user.user_id
            if (user.key and it.key == user.key) or (names and names & self.known_names(it))
        )

    def diagnose(
        self, voter: Approver, digest: bytes, signature: bytes
    ) -> SigningMistake | None:
        for user in self._named.get(voter.name, ()):
            if user.key and user.role == (voter.role or ""):
                return diagnose(user.key, digest, signature)
        return None

    def with_users(self, users: Iterable[tuple[str, str, bool]]) -> Roster:
        """Return a copy of the roster that contains exactly the cluster's users.

        Each item is a user name, a role and whether the user has a registered key.
        """
        known = {user.user_id: user for user in self.members}
        members: dict[str, RosterUser] = {}
        for username, role, is_registered in users:
            if not role.startswith(_INTERNAL):
                seen = RosterUser(username, role)
                existing = known.get(seen.user_id, seen)
                members[seen.user_id] = replace(existing, is_registered=is_registered)
        return replace(self, members=tuple(members.values()))

    def with_shares(
        self, shares: Iterable[tuple[str, Collection[str], Collection[str]]]
    ) -> Roster:
        reported = {
            int(ref, 16): KeyUsers(ref, _lower(own), _lower(to)) for ref, own, to in shares
        }
        return replace(self, shares={**self.shares, **reported})

    def member(self, user_id: str) -> RosterUser | None:
        return next((user for user in self.members if user.user_id == user_id), None)

    def including(self, username: str, role: str) -> Roster:
        """Return a roster that has this user. A new user has no key."""
        user = RosterUser(username, role)
        if self.member(user.user_id):
            return self
        return replace(self, members=(*self.members, user))

    def without(self, user_ids: Collection[str]) -> Roster:
        members = (user for user in self.members if user.user_id not in user_ids)
        return replace(self, members=tuple(members))

    def with_key(
        self, user_id: str, key: rsa_key.PublicKey | None, person: str | None = None
    ) -> Roster:
        """Return a proposed roster in which one user has a new key.

        If ``person`` is given, the user is also assigned to that person. To apply the proposal,
        compare the two rosters with :func:`changes` and pass the result to :func:`accept`.
        """

        def changed(user: RosterUser) -> RosterUser:
            proven_at = user.proven_at if user.key == key else None
            person_name = user.person if person is None else person
            return replace(user, key=key, proven_at=proven_at, person=person_name)

        return self._with([user_id], changed)

    def with_person(self, user_id: str, person: str) -> Roster:
        return self._with([user_id], lambda user: replace(user, person=person))

    def proved(self, user_ids: Collection[str], at: datetime) -> Roster:
        moment = at.astimezone(UTC).replace(microsecond=0)
        return self._with(user_ids, lambda user: replace(user, proven_at=moment))

    def _with(
        self, user_ids: Collection[str], change: Callable[[RosterUser], RosterUser]
    ) -> Roster:
        members = (change(user) if user.user_id in user_ids else user for user in self.members)
        return replace(self, members=tuple(members))

    def _chosen(self, service: str) -> Iterator[RosterUser]:
        """Yield one user for each name.

        If several users have the same name, the one whose role can approve ``service`` is
        preferred.
        """
        role = role_for(service)
        for named in self._named.values():
            yield from ([user for user in named if user.role == role] or named)[:1]

    def approved_person(self, user: RosterUser) -> str:
        """Return a user's person. Under a policy, it is the one recorded for the user's key."""
        if self._persons is None:
            return user.person
        key = user.key.fingerprint() if user.key else None
        return self._persons.get((key, user.user_id)) or self._persons.get(key, "")

    def _presumed_person(self, user: RosterUser) -> str:
        """Return the likely person of a key for which the policy records none.

        The latest policy that lists the key or the user takes precedence over the roster.
        """
        if self._persons is None or user.key is None:
            return user.person
        key = user.key.fingerprint()
        people = [it for step in reversed(self.steps) for it in step.change.after.people]
        by_key = (it.person for it in people if it.fingerprint == key)
        return next(by_key, self._persons.get(user.user_id)) or user.person

    def voter(self, user: RosterUser, key_reference: str | None = None) -> Approver:
        person = self.approved_person(user)
        share = self._share(key_reference)
        return Approver(
            username=user.username,
            role=user.role or None,
            person=person or None,
            verify=user.key.verify if user.key else None,
            has_key=user.username in share.owners | share.shared if share else None,
            unapproved_person=None if person else self._presumed_person(user) or None,
            fingerprint=user.key.fingerprint() if user.key else b"",
            is_registered=user.can_sign,
        )

    def _share(self, key_reference: str | None) -> KeyUsers | None:
        try:
            return self.shares.get(int(key_reference or "", 16))
        except ValueError:  # the key reference is missing or not a number
            return None


def _lower(names: Collection[str]) -> frozenset[str]:
    return frozenset(name.lower() for name in names)


# --- Approvals that are required to change the policy ---


def people_of(roster: Roster) -> tuple[PolicyApprover, ...]:
    return tuple(
        PolicyApprover(user.username, user.role, user.person, user.key.fingerprint())
        for user in roster.members
        if user.key is not None
    )


def present_terms(roster: Roster) -> QuorumPolicy:
    """Return a roster's policy together with the requirements for changing it.

    If the policy has a history, the requirements come from its latest change.
    """
    return roster.steps[-1].change.after if roster.steps else terms_of(roster.policy, roster)


def terms_of(policy: Policy, roster: Roster, cluster_needs: int = 0) -> QuorumPolicy:
    """Return a policy together with the requirements for changing it.

    The ``cluster_needs`` argument is the highest quorum value on the cluster.
    """
    to_change = max(policy.needed or 0, cluster_needs, LEAST_TO_CHANGE)
    return QuorumPolicy(policy, to_change, people_of(roster))


# --- Comparing two rosters ---


class ChangeKind(Enum):
    """The type of a difference between two rosters."""

    USER_ADDED = "user added"
    USER_REMOVED = "user removed"
    PERSON = "person"
    KEY_ADDED = "key added"
    KEY_CHANGED = "key changed"
    KEY_REMOVED = "key removed"
    REGISTRATION = "registration"
    SHARES = "shares"
    POLICY = "policy"


@dataclass(frozen=True, slots=True)
class RosterChange:
    """One difference between two rosters."""

    kind: ChangeKind
    message: Sentence  # a sentence that describes the old and new state
    user_id: str = ""  # ``role/username`` of the affected user, or empty

    @property
    def must_be_named(self) -> bool:
        """Whether the change adds or replaces a key, which must be confirmed."""
        return self.kind in {ChangeKind.KEY_ADDED, ChangeKind.KEY_CHANGED}


@dataclass(frozen=True, slots=True)
class Changes:
    """All differences between two rosters."""

    new: Roster
    items: tuple[RosterChange, ...]  # sorted by user name; empty if nothing changes

    @property
    def to_be_named(self) -> frozenset[str]:
        """The ``role/username`` of every user whose new key must be confirmed."""
        return frozenset(change.user_id for change in self.items if change.must_be_named)


def changes(old: Roster, new: Roster) -> Changes:
    """Return the differences to review before ``new`` replaces ``old``."""
    return Changes(new, tuple(_differences(old, new)))


def accept(proposed: Changes, named: Collection[str]) -> Roster:
    """Return the proposed roster, provided that every new key has been confirmed.

    ``named`` lists the users whose keys were compared and confirmed. Raises RefusedError if a
    user with a new key is not in that list.
    """
    unconfirmed = sorted(proposed.to_be_named - set(named))
    if unconfirmed:
        raise RefusedError(
            say("A new key has not been confirmed"),
            say("These users would get a new key: {users}.").format(
                users=", ".join(unconfirmed)
            ),
            say(
                "Compare each key's comparison words with its owner in person or by phone,"
                " then confirm each user."
            ),
        )
    return proposed.new


def _differences(old: Roster, new: Roster) -> Iterator[RosterChange]:
    before = {user.user_id: user for user in old.members}
    after = {user.user_id: user for user in new.members}
    for user_id in sorted(before.keys() | after.keys(), key=lambda name: name.split("/")[::-1]):
        old_user = before.get(user_id)
        new_user = after.get(user_id)
        if new_user is None:
            yield RosterChange(ChangeKind.USER_REMOVED, _GONE.format(user=user_id), user_id)
            continue
        if old_user is None:
            message = _NEW.format(
                user=user_id, person=new_user.person or say("no person specified")
            )
            yield RosterChange(ChangeKind.USER_ADDED, message, user_id)
        yield from _user_changes(
            old_user or replace(new_user, key=None, is_registered=None), new_user
        )
    if dict(old.shares) != dict(new.shares):
        yield RosterChange(ChangeKind.SHARES, _SHARES)
    if old.policy != new.policy:
        rules = differences(QuorumPolicy(old.policy), QuorumPolicy(new.policy))
        message = _POLICY.format(what=tuple(rule.message for rule in rules))
        yield RosterChange(ChangeKind.POLICY, message)
    elif old.steps != new.steps:
        ids = [it.steps[-1].change.cluster.ident if it.steps else "" for it in (old, new)]
        message = _CLUSTER_ID.format(id=ids[1]) if are_different_ids(*ids) else _NUMBER
        message = message.format(number=new.policy_number or say("none"))
        yield RosterChange(ChangeKind.POLICY, message)


def _user_changes(old: RosterUser, new: RosterUser) -> Iterator[RosterChange]:
    if old.key != new.key:
        kind = ChangeKind.KEY_CHANGED
        message = _KEY
        if new.key is None:
            kind = ChangeKind.KEY_REMOVED
            message = _KEY_GONE
        elif old.key is None:
            kind = ChangeKind.KEY_ADDED
            message = _KEY_NEW
        message = message.format(user=new.user_id, old=_fingerprint(old), new=_fingerprint(new))
        yield RosterChange(kind, message, new.user_id)
    if old.person != new.person:
        persons = {"old": old.person or say("no one"), "new": new.person or say("no one")}
        message = _PERSON.format(user=new.user_id, **persons)
        yield RosterChange(ChangeKind.PERSON, message, new.user_id)
    if old.is_registered != new.is_registered and new.is_registered is not None:
        message = _REGISTERED if new.is_registered else _UNREGISTERED
        yield RosterChange(
            ChangeKind.REGISTRATION, message.format(user=new.user_id), new.user_id
        )


def _fingerprint(member: RosterUser) -> str:
    return first_words(member.key.fingerprint()) if member.key else ""


_NEW = say("{user} is added ({person}).")
_GONE = say("{user} is removed, together with the user's key information.")
_KEY_NEW = say(
    "{user} gets a key whose fingerprint starts with {new}. Compare these words with the"
    " key's owner in person or by phone."
)
_KEY = say(
    "The key of {user} changes from {old} to {new}. Compare these words with the key's owner"
    " in person or by phone."
)
_KEY_GONE = say("The key of {user} is removed: {old}.")
_PERSON = say("The person assigned to {user} changes from {old} to {new}.")
_REGISTERED = say("The cluster now reports that {user} has registered a key.")
_UNREGISTERED = say("The cluster reports that {user} has no registered key.")
_SHARES = say("The cluster reports changes to key ownership or sharing.")
_NUMBER = say("The approval policy is unchanged, but its number is now {number}.")
_CLUSTER_ID = say(
    "The approval policy is unchanged, but its number is now {number}, for the cluster ID {id}."
)
_POLICY = say("The policy changes: {what}.")


FORMAT = "approver-gui/roster/1"
FORMAT_WITH_SHEETS = "approver-gui/roster/2"
FORMAT_WITH_CHANGES = "approver-gui/roster/3"
MAX_FILE_BYTES = 1024 * 1024
MAX_SHARES = 4096
MAX_PATH_CHARACTERS = 4096

_GET_AGAIN = say("Get a new copy of the roster from its source. This file was not changed.")
_OTHER_FILE = say("Choose the roster file instead. This file was not changed.")


class RosterError(KeyStoreError):
    """The roster file is invalid or ambiguous, and a new copy is needed."""


@dataclass(frozen=True, slots=True)
class _RosterFile:
    format: str
    users: Annotated[tuple[RosterUser, ...], MaxItems(MAX_USERS)]
    shares: Annotated[tuple[KeyUsers, ...], MaxItems(MAX_SHARES)]
    policy: Policy
    policy_changes: Annotated[tuple[PolicyStep, ...], MaxItems(MOST_STEPS)]


def plain_roster(keys: Mapping[str, rsa_key.PublicKey]) -> Roster:
    return Roster(tuple(RosterUser(username, key=key) for username, key in keys.items()))


def dump(roster: Roster) -> bytes:
    """Serialise a roster. Equal rosters always produce the same bytes."""
    form = FORMAT_WITH_SHEETS if roster.policy.requires_sheet else FORMAT
    if roster.steps:
        form = FORMAT_WITH_CHANGES
    shares = tuple(share for _number, share in sorted(roster.shares.items()))
    content = plain(_RosterFile(form, roster.members, shares, roster.policy, roster.steps))
    if not roster.steps:
        del content["policy_changes"]
    if form == FORMAT:
        del content["policy"]["requires_sheet"]
    data = (json.dumps(content, indent=2) + "\n").encode("ascii")
    if len(data) > MAX_FILE_BYTES:
        _refuse(say("the file is larger than 1 MiB"))
    return data


@lru_cache(maxsize=4)  # The file is read again before every decision.
def parse(untrusted: bytes) -> Roster | Mapping[str, str]:
    """Parse a roster file.

    If the file is a plain JSON object that maps user names to PEM file paths, that mapping is
    returned instead of a roster.
    """
    if len(untrusted) > MAX_FILE_BYTES:
        _refuse(say("the file is larger than 1 MiB"))
    try:
        fields = strict_json(untrusted, {"key"})
    except ParseError as fault:
        _refuse_known(untrusted)
        _refuse(fault.what, fault, fault.next_step(_GET_AGAIN))
    if not isinstance(fields, dict):
        _refuse(say("the file is JSON, but not a JSON object"))
    if fields.get("format") != FORMAT:
        _refuse_known(untrusted)
        if all(isinstance(value, str) for value in fields.values()):
            return _paths(fields)
    return _roster(fields)


def _refuse_known(untrusted: bytes) -> None:
    known = identify_file(untrusted)
    if known and known.kind is not FileKind.ROSTER:
        hint = _OTHER_FILE
        if contains_private_key(untrusted):
            hint = EXPOSED_KEY_ADVICE.format(otherwise=hint)
        raise RosterError(say("This is not a roster"), known.what, hint)


def _paths(fields: Fields) -> Mapping[str, str]:
    if len(fields) > MAX_USERS:
        message = say("{where} has more than {count} items")
        _refuse(message.format(count=MAX_USERS, where="users"))
    paths = {}
    for username, path in fields.items():
        try:
            Text(MAX_PATH_CHARACTERS).check(path)
            paths[read_name(username)] = str(path)
        except RecordError as error:
            _refuse_value(username, error)
    if len(paths) < len(fields):
        _refuse(say("a user is listed twice"))
    return paths


def _roster(fields: dict[str, object]) -> Roster:
    form = fields.get("format")
    if form not in (None, FORMAT, FORMAT_WITH_SHEETS, FORMAT_WITH_CHANGES):
        what = say("Approver GUI supports only the formats {format} to {newer}")
        _refuse(what.format(format=FORMAT, newer=FORMAT_WITH_CHANGES))
    try:
        if form != FORMAT_WITH_CHANGES:
            _add(fields, "policy_changes", [])
        if form == FORMAT:
            _add(fields.get("policy"), "requires_sheet", False)
        parsed = read(_RosterFile, fields)
    except RecordError as error:
        _refuse_value(error.where.partition(".")[0] or "roster", error)
    by_number = {int(share.key_reference, 16): share for share in parsed.shares}
    if len(by_number) < len(parsed.shares):
        _refuse(say("a key is listed twice"))
    if form == FORMAT_WITH_CHANGES and not parsed.policy_changes:
        _refuse(say("{where} is empty").format(where="policy_changes"))
    if fault := fault_of(parsed.policy_changes, parsed.policy):
        raise RosterError(
            say("The approval policy was not approved"),
            say("Invalid roster: {what} (P10).").format(what=fault),
            _GET_AGAIN,
        )
    try:
        return Roster(parsed.users, by_number, parsed.policy, parsed.policy_changes)
    except ValueError as error:
        _refuse(say("a user is listed twice"), error)


def _add(untrusted: object, name: str, value: object) -> None:
    """Add a default value for a field that an older roster format lacks.

    All formats can then be parsed in the same way. Raises RecordError if the field is already
    present.
    """
    if isinstance(untrusted, dict):
        if name in untrusted:
            raise RecordError(say("the field {name} is unknown").format(name=name))
        untrusted[name] = value


def _refuse_value(where: str, error: RecordError) -> NoReturn:
    _refuse(say("{where}: {why}").format(where=where, why=error.what), error)


def _refuse(
    what: Sentence, cause: Exception | None = None, hint: Sentence = _GET_AGAIN
) -> NoReturn:
    raise RosterError(
        say("Cannot use this roster"),
        say("Invalid roster: {what}.").format(what=what),
        hint,
    ) from cause
