# SPDX-License-Identifier: Apache-2.0
"""The rule that a user's new approval key must not have been held before on this cluster.

The holders are taken from the roster, its policy history and this computer's journal. There are
four exceptions:

1. A user may keep their key, unless the account was deleted or the key was replaced. An account
   that a backup lacks does not count as deleted.
2. One current key may serve an admin and a crypto user, because no quorum of the cluster counts
   both roles. It must not be lost or a leaver's, and the two must not be different persons.
3. A key that was assigned to the wrong user by hand can be reassigned, unless it has signed as
   that user or a policy lists it.
4. A key that was registered for the wrong user is free once that user has disowned it and
   registered again, unless a policy lists it.
"""

from collections.abc import Collection, Iterator
from copy import deepcopy
from dataclasses import dataclass, field, replace

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.coordinators import COORDINATORS
from approver_gui.flows.cluster.history import find_entries, user_changes, user_in
from approver_gui.flows.cluster.restores import find_restores
from approver_gui.journal import Entry, Journal, JournalEvent, Task, TaskOutcome, task_event
from approver_gui.keys.team.roster import Roster, RosterUser, changes
from approver_gui.signing.rsa_key import PublicKey
from approver_gui.text import Sentence, first_words, joined, say

_BEGUN, _DONE, _REFUSED = (
    task_event(Task.REGISTRATION, outcome)
    for outcome in (TaskOutcome.BEGUN, TaskOutcome.DONE, TaskOutcome.REFUSED)
)
_CREATED = task_event(Task.USER_CREATION, TaskOutcome.DONE)


@dataclass(slots=True)
class _Holders:
    """The users, as ``role/username``, who have had one key."""

    assigned: set[str] = field(default_factory=set)
    confirmed: set[str] = field(default_factory=set)  # by a signature or a policy
    former: set[str] = field(default_factory=set)  # left the roster, or replaced the key
    deleted: set[str] = field(default_factory=set)  # the user name may be in use again
    ending: list[set[str]] = field(default_factory=list)  # leave or lost it, for each change
    disowned: set[str] = field(default_factory=set)  # said that the key is not theirs

    def settle(self, entry: Entry, fingerprint: str) -> None:
        """Forget a user who has disowned the key and then registered another."""
        user = user_in(entry)
        is_this_key = _new_key_in(entry) == fingerprint
        if entry.event == JournalEvent.REGISTRATION_DISOWNED and is_this_key:
            self.disowned.add(user)
        elif entry.event == JournalEvent.REGISTRATION_CONFIRMED:
            self.disowned.discard(user)
        elif entry.event == _DONE and user in self.disowned and not is_this_key:
            self.confirmed.discard(user)
            self.former.discard(user)

    def add(self, entry: Entry, fingerprint: str) -> None:
        user = user_in(entry)
        new = _new_key_in(entry)
        if entry.event == JournalEvent.PEOPLE_CHANGE_STARTED:
            is_lost = fingerprint in entry.texts("lost_keys")
            self.ending.append(
                {it for it in self.assigned if is_lost or it in entry.texts("leaving")}
            )
        elif (
            entry.event == JournalEvent.PEOPLE_CHANGE_ENDED
            and entry.text("outcome") == "abandoned"
        ):
            self.ending[-1:] = [set()]
        elif new == fingerprint:
            self.assigned.add(user)
            self.former.discard(user)
            if entry.event == _BEGUN:
                self.deleted.discard(user)
            elif entry.event == _DONE:
                self.confirmed.add(user)
        elif user not in self.assigned:
            self.confirmed |= self.assigned & {*entry.texts("proved")}
            items = entry.texts("changes")
            # A user without a role is also removed when the role becomes known.
            known = (it for it in self.assigned if not it.startswith("/"))
            self.former.update(it for it in known if f"user removed {it}" in items)
        elif entry.event == _BEGUN:
            self.confirmed.add(user)
        elif entry.event == JournalEvent.KEY_CHANGED and new:
            self.assigned.remove(user)
            self.former |= self.confirmed & {user}
        elif entry.text("operation") == "delete-user":
            self.deleted.add(user)
        elif entry.event in (
            _CREATED,
            JournalEvent.OPERATION_FIXED,
        ):  # it was deleted elsewhere
            self.deleted |= self.confirmed & {user}


def held_key_error(
    old: Roster, new: Roster, user_id: str, journal: Journal
) -> RefusedError | None:
    """Return the error if the key that ``new`` gives a user was held before, otherwise None."""
    user = next(member for member in new.members if member.user_id == user_id)
    if user.key is None:
        return None
    holders = _holders(user.key.fingerprint(), old, journal)
    if user_id in holders.disowned:
        return RefusedError(
            say("This key has been used before"),
            say("{user} has stated that this key is not theirs.").format(user=user.username),
            say("Request a new token, and have only {user} sign it.").format(
                user=user.username
            ),
        )
    own = {user_id, f"/{user.username}"}  # a plain list of keys has no roles
    current = {member.user_id for member in old.members if member.key == user.key}
    held = holders.deleted & own
    if user_id not in current:
        sharing = [member for member in new.members if member.key == user.key]
        ended = holders.former.union(*holders.ending)
        own.update(
            it.user_id
            for it in sharing
            if may_share_key(new, it, user)
            # A named person may move from one role to the other.
            if it.user_id not in ended or (user.person and it.person == user.person)
        )
        held |= (holders.confirmed | {member.user_id for member in sharing}) - own
        held |= holders.deleted | (holders.former - (own & current))
    if not held:
        return None
    message = say("The key for {user} belongs to {users}, or did so earlier.")
    hint = say(
        "Anyone with a copy of it could approve as {user}. Have {user} create a new key,"
        " even if the user name or the computer is the same."
    )
    if others := [it for it in active_holders(old, user.key, journal) if it.user_id in held]:
        hint = say(
            "Have {user} and {other} both compare this key's words with those on their own"
            " computers: {words}. If it is the key of {user}, {other} must register again."
            " Otherwise, {user} must use their own key."
        ).format(other=others[0].username, words=first_words(user.key.fingerprint()))
    return RefusedError(
        say("This key has been used before"),
        message.format(
            user=user.username, users=", ".join(it.lstrip("/") for it in sorted(held))
        ),
        hint.format(user=user.username),
    )


def active_holders(roster: Roster, key: PublicKey, journal: Journal) -> list[RosterUser]:
    """Return the users who have a key now, or none if it is lost, replaced or a leaver's."""
    holders = _holders(key.fingerprint(), roster, journal)
    if holders.former.union(holders.deleted, *holders.ending):
        return []
    return [member for member in roster.members if member.key == key]


def require_new_keys(
    old: Roster, new: Roster, users: Collection[str], journal: Journal
) -> None:
    """Raise RefusedError if ``new`` gives one of these users a key that was held before."""
    for user_id in sorted(users):
        if error := held_key_error(old, new, user_id, journal):
            raise error


def held_key_warnings(old: Roster, new: Roster, journal: Journal) -> Iterator[Sentence]:
    """Yield a warning for each key that an imported roster adds and that was held before."""
    for user_id in sorted(changes(old, new).to_be_named):
        if error := held_key_error(old, new, user_id, journal):
            yield joined(error.detail, error.hint)


def may_share_key(roster: Roster, holder: RosterUser, user: RosterUser) -> bool:
    """Return whether two users have different roles, and are not named as different persons."""
    team = {COORDINATORS.casefold()}  # It is not the name of one person.
    first = roster.known_names(holder) - team
    second = roster.known_names(replace(user, key=None)) - team
    are_two = first and second and first.isdisjoint(second)
    return {holder.role, user.role} == {"admin", "crypto-user"} and not are_two


def shared_key_notes(roster: Roster, users: Collection[str]) -> Iterator[Sentence]:
    """Yield a note for each of these users whose key also serves the other role."""
    message = say(
        "{user} has the same key as {other}. One person may use both, because the cluster"
        " counts admins and crypto users in separate quorums."
    )
    for user in (it for it in roster.members if it.key and it.user_id in users):
        for other in roster.members:
            if other.key == user.key and may_share_key(roster, other, user):
                yield message.format(user=user.user_id, other=other.user_id)


def _holders(key: bytes, roster: Roster, journal: Journal) -> _Holders:
    fingerprint = key.hex()
    cluster = getattr(journal, "cluster_id", "")
    entries = find_entries(journal, cluster, JournalEvent.KEY_CHANGED, _BEGUN, _DONE, _REFUSED)
    policies = [
        {f"{it.role}/{it.username}" for it in terms.people if it.fingerprint == key}
        for step in roster.steps
        for terms in (step.change.before, step.change.after)
    ]
    listed = set[str]().union(*policies)
    members = [it for it in roster.members if it.key and it.key.fingerprint() == key]
    arrived = {user_in(it) for it in entries if _new_key_in(it) == fingerprint}
    users = listed | arrived | {it.user_id for it in members}
    users.update(user_in(it) for it in entries if it.text("old_fingerprint") == fingerprint)
    if not users:
        return _Holders()
    proven = {it.user_id for it in members if it.proven_at} - arrived
    holders = before = _Holders(users - arrived, listed | proven)
    saves = (JournalEvent.ROSTER_CHANGED, JournalEvent.ROSTER_IMPORTED)
    people_changes = (JournalEvent.PEOPLE_CHANGE_STARTED, JournalEvent.PEOPLE_CHANGE_ENDED)
    answers = (JournalEvent.REGISTRATION_DISOWNED, JournalEvent.REGISTRATION_CONFIRMED)
    entries += find_entries(journal, cluster, *saves, *people_changes, *answers)
    for entry in sorted(
        (*entries, *_account_changes(users, journal, cluster)), key=lambda it: it.position
    ):
        if entry.event == _BEGUN:
            before = deepcopy(holders)
        if entry.event == _REFUSED:  # the roster was restored
            holders = before
        elif entry.event not in answers:
            holders.add(entry, fingerprint)
        holders.settle(entry, fingerprint)
    holders.confirmed |= listed
    holders.former |= listed - set[str]().union(*policies[-1:])
    return holders


def _account_changes(users: set[str], journal: Journal, cluster: str) -> list[Entry]:
    """Return the users' creations and deletions, except those that only repair a restore."""
    entries = sorted(user_changes(journal, cluster, users), key=lambda it: it.position)
    for restore in find_restores(journal, cluster):
        for name in restore.missing_users:
            later = (it for it in entries if it.position > restore.position)
            if first := next((it for it in later if it.text("username").lower() == name), None):
                entries.remove(first)
    return entries


def _new_key_in(entry: Entry) -> str:
    return entry.text("new_fingerprint") or entry.text("fingerprint")
