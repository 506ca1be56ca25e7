# SPDX-License-Identifier: Apache-2.0
"""The accounts and keys that are in doubt after a removal, a new key or a restore.

``key_doubts`` has the approval keys, because a cluster never shows which one is registered.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import NamedTuple

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.ceremony.operations.checks import OTHER_ACCOUNT
from approver_gui.flows.ceremony.operations.consequences import with_key_names
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.coordinators import other_accounts
from approver_gui.flows.cluster.history import cluster_history, user_changes, user_in
from approver_gui.flows.cluster.known_keys import KeyRecord, KnownKeys
from approver_gui.flows.cluster.restores import Restore, linked_history, linked_ids
from approver_gui.flows.cluster.roster_file import (
    RosterFile,
    earlier_rosters_folder,
    read_roster,
)
from approver_gui.flows.people.roster_check import names_of
from approver_gui.journal import Entry, JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.text import Sentence, say

# --- The other accounts of a person who was removed or got a new key ---
# A change of people records them when it starts, because it erases the key and name that link
# them. They are named until they are deleted or have registered another key, or the team
# records that the person stays. That record never ends a warning about a lost key.

RETURNED = "returned"  # a deleted user's own account, after a restore
_MESSAGES = {
    RETURNED: say(
        "{user} was deleted, but the restored cluster has this user again, who may be able to"
        " log in and approve. To delete the user, list them under leaving in the plan, or"
        " choose Remove person on the Team tab. To keep the user, list them under staying or"
        " choose Person stays, and have them register a new approval key."
    ),
    "left": OTHER_ACCOUNT,
    "lost": say(
        "{account} still has the lost key of {user}, so anyone with that key can approve as"
        " {account}. Replace this account's key too."
    ),
    "named": say(
        "The person behind {user} also has the account {account}. If its key was lost too,"
        " replace it."
    ),
}


class OtherAccount(NamedTuple):
    """An account of the same person as ``user``. Both are given as ``role/username``."""

    kind: str  # a key of ``_MESSAGES``
    user: str
    fingerprint: str  # of the account's key, or empty
    account: str

    @property
    def can_stay(self) -> bool:
        """Whether the warning ends if the person keeps the account."""
        return self.kind in ("left", RETURNED)

    def is_among(self, names: Collection[str]) -> bool:
        """Return whether a plan's list names the account, with or without its role."""
        return self.account in names or self.account.partition("/")[2] in names

    def warning(self) -> Sentence:
        user = self.user.partition("/")[2]
        return _MESSAGES[self.kind].format(user=user, account=self.account.lstrip("/"))


def find_accounts(
    roster: Roster, leaving: Collection[str], lost: Mapping[str, str]
) -> Iterator[OtherAccount]:
    """Yield the other accounts of leavers, and of users with a lost key's hex fingerprint."""
    keys = {_fingerprint(it): it.key for it in roster.members}
    known = [(it.user_id, _fingerprint(it), it.person) for it in roster.members]
    for step in reversed(roster.steps):
        people = step.change.before.people
        known += (
            (f"{it.role}/{it.username}", it.fingerprint.hex(), it.person) for it in people
        )
    for user_id in dict.fromkeys((*leaving, *lost)):
        key, (role, _, name) = lost.get(user_id, ""), user_id.partition("/")
        matches = (it[1:] for it in known if it[0] == user_id and key in ("", it[1]))
        key, person = next(matches, (key, ""))
        for other in other_accounts(roster, RosterUser(name, role, person, keys.get(key))):
            kind = "lost" if key and _fingerprint(other) == key else "named"
            kind = "left" if user_id in leaving else kind
            if other.user_id not in leaving and (kind == "left" or other.user_id not in lost):
                yield OtherAccount(kind, user_id, _fingerprint(other), other.user_id)


def recorded_accounts(
    journal: ClusterJournal, roster: Roster, *, is_result: bool = False
) -> Iterator[OtherAccount]:
    """Yield leavers' accounts and those with a lost key. A result adds all of its change's."""
    keys = {it.user_id: _fingerprint(it) for it in roster.members}
    changes: list[list[OtherAccount]] = [[]]
    events = JournalEvent.PEOPLE_CHANGE_STARTED, JournalEvent.PEOPLE_CHANGE_ENDED
    for entry in cluster_history(journal, journal.cluster_id, *events):
        if entry.event == JournalEvent.PEOPLE_CHANGE_STARTED:
            changes.append(accounts_in(entry))
        elif entry.text("outcome") == "abandoned":  # This undoes no removal and no new key.
            changes[-1] = [
                it
                for it in changes[-1]
                if it.user not in keys
                or (it.kind == "lost" and keys[it.user] != it.fingerprint)
            ]
    found = [it for accounts in changes[:-1] for it in accounts if it.kind != "named"]
    found += (it for it in changes[-1] if is_result or it.kind != "named")
    yield from without_staying(journal, found)


def record_staying(journal: ClusterJournal, accounts: Iterable[OtherAccount]) -> None:
    """Record that the persons who gave up a role keep these accounts."""
    if texts := tuple(" ".join(it) for it in accounts if it.can_stay):
        journal.record(JournalEvent.PERSON_STAYS, accounts=texts)


def without_staying(
    journal: ClusterJournal, accounts: Iterable[OtherAccount]
) -> list[OtherAccount]:
    """Omit the accounts whose person was recorded as staying after the latest removal."""
    staying: set[tuple[str, str]] = set()
    events = JournalEvent.PEOPLE_CHANGE_STARTED, JournalEvent.PERSON_STAYS
    for entry in cluster_history(journal, journal.cluster_id, *events):
        pairs = {(it.user, it.account) for it in accounts_in(entry)}
        if entry.event == JournalEvent.PERSON_STAYS:
            staying |= pairs
        else:
            staying -= pairs
    return [it for it in accounts if not (it.can_stay and (it.user, it.account) in staying)]


def accounts_in(entry: Entry) -> list[OtherAccount]:
    return [OtherAccount(*it.split(" ", 3)) for it in entry.texts("accounts")]


def account_warnings(
    accounts: Iterable[OtherAccount], roster: Roster, state: ClusterState | None
) -> tuple[Sentence, ...]:
    return tuple(it.warning() for it in open_accounts(accounts, roster, state))


def open_accounts(
    accounts: Iterable[OtherAccount], roster: Roster, state: ClusterState | None
) -> tuple[OtherAccount, ...]:
    """Return the accounts that still exist and have proven no other key."""
    return tuple(
        it
        for it in dict.fromkeys(accounts)
        for user in roster.members
        if user.user_id == it.account
        if _fingerprint(user) == it.fingerprint or not user.proven_at
        if not (state and state.users) or state.user(user.username, user.role)
    )


def _fingerprint(user: RosterUser) -> str:
    return user.key.fingerprint().hex() if user.key else ""


# --- Differences after a restore ---


@dataclass(frozen=True, slots=True)
class RestoreFindings:
    """The differences from the original cluster. Users are given as ``role/username``."""

    unchecked_keys: tuple[KeyRecord, ...] = ()  # not listed since the restore
    returned: tuple[OtherAccount, ...] = ()  # deleted by this computer, but back
    absent: frozenset[str] = frozenset()  # in the roster, but not in the backup
    missing_key: str = ""  # the label of the plan's key, if the backup lacks it

    def without_staying(self, staying: Collection[str]) -> RestoreFindings:
        returned = (it for it in self.returned if not it.is_among(staying))
        return replace(self, returned=tuple(returned))

    @property
    def key_warnings(self) -> tuple[Sentence, ...]:
        message = say(
            "Not checked since the restore: {keys}. The backup may lack a key, or share it with"
            " other users. Have {owners} log in on this computer, in the window or with hsm"
            " public-key, or connect through the executor after it is updated."
        )
        return (with_key_names(message, self.unchecked_keys),) if self.unchecked_keys else ()

    @property
    def user_warnings(self) -> tuple[Sentence, ...]:
        warnings = [account.warning() for account in self.returned]
        if self.absent:
            message = say(
                "The restored cluster lacks {users}. Unless they have left, add them again with"
                " their present approval keys, by running the plan or on the Team tab."
            )
            warnings.append(message.format(users=names_of(self.absent)))
        return tuple(warnings)


NO_FINDINGS = RestoreFindings()


def restore_findings(
    journal: ClusterJournal,
    restore: Restore | None,
    roster: Roster,
    state: ClusterState | None,
    known: KnownKeys,
) -> RestoreFindings:
    """Compare the cluster with the journal. Without a state, only the keys are reported."""
    if restore is None:
        return NO_FINDINGS
    unchecked = tuple(key for key in known.keys if key.is_unchecked)
    if not (state and state.users):
        return RestoreFindings(unchecked)
    existing = {f"{user.role}/{user.username.lower()}" for user in state.users}
    absent = {it.user_id for it in roster.members if it.username in restore.missing_users}
    deleted = set[str]()
    entries = linked_history(
        journal, journal.cluster_id, JournalEvent.KEY_CHANGED, JournalEvent.PERSON_STAYS
    )
    for cluster_id in linked_ids(journal, journal.cluster_id):
        entries += user_changes(journal, cluster_id)
    for entry in sorted(entries, key=lambda it: it.position):
        user = user_in(entry)
        is_earlier = entry.position < restore.position
        if entry.event == JournalEvent.PERSON_STAYS:
            deleted -= {it.account for it in accounts_in(entry) if it.kind == RETURNED}
        elif entry.event == JournalEvent.KEY_CHANGED:
            # Another computer may have added the user again.
            if is_earlier and entry.text("new_fingerprint"):
                deleted.discard(user)
        elif is_earlier and entry.text("operation") == "delete-user":
            deleted.add(user)
        else:
            deleted.discard(user)
            if not is_earlier:
                absent.discard(user)
    returned = (OtherAccount(RETURNED, user, "", user) for user in sorted(deleted & existing))
    return RestoreFindings(unchecked, tuple(returned), frozenset(absent - existing))


def add_former_key(roster_file: RosterFile, user_id: str) -> None:
    """Put a deleted user back into the roster, with the key that they last had there.

    Raises RefusedError if this computer has no earlier roster with such a key.
    """
    folder = earlier_rosters_folder(roster_file.path)
    cluster_id = roster_file.cluster.known_as if roster_file.cluster else ""
    saves = linked_history(
        roster_file.journal,
        cluster_id,
        JournalEvent.ROSTER_CHANGED,
        JournalEvent.ROSTER_IMPORTED,
    )
    for entry in reversed(saves):
        with suppress(ApproverError):  # An earlier roster may have the same key.
            members = read_roster(folder / f"{entry.text('old_sha256')}.json").members
            if former := next((it for it in members if it.user_id == user_id and it.key), None):
                break
    else:
        raise RefusedError(
            say("Cannot make this change"),
            say("This computer no longer has the approval key of {user}.").format(
                user=names_of([user_id])
            ),
            say("Import a roster that has this key, or restore a newer backup of the cluster."),
        )
    roster = roster_file.load()
    others = (member for member in roster.members if member.user_id != user_id)
    roster_file.save(replace(roster, members=(*others, former)), {user_id})
