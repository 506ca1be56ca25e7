# SPDX-License-Identifier: Apache-2.0
"""The accounts that a person still has after one of them was removed or got a new key.

A change of people records them when it starts, because it erases the key and name that link
them. They are named until they are deleted or have registered another key, or the team records
that the person stays. That record never ends a warning about a lost key.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import NamedTuple

from approver_gui.flows.ceremony.checks import OTHER_ACCOUNT
from approver_gui.flows.cluster._cluster_history import cluster_history
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.journal import Act, Entry
from approver_gui.keys.roster import Roster, RosterUser
from approver_gui.text import Sentence, say

RETURNED = "returned"  # a deleted user's own account, after a restore
_MESSAGES = {
    RETURNED: say(
        "{user} was deleted, but the restored cluster has this user again, who may be able to"
        " log in and approve. To delete the user, list them under leaving in the plan, or"
        " choose Remove person on the People tab. To keep the user, list them under staying or"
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
        return _MESSAGES[self.kind].put(user=user, account=self.account.lstrip("/"))


def find_accounts(
    roster: Roster, leaving: Collection[str], lost: Mapping[str, str]
) -> Iterator[OtherAccount]:
    """Yield the other accounts of leavers, and of users with a lost key's hex fingerprint."""
    keys = {_fingerprint(it): it.key for it in roster.members}
    known = [(it.ident, _fingerprint(it), it.person) for it in roster.members]
    for step in reversed(roster.steps):
        people = step.change.before.people
        known += (
            (f"{it.role}/{it.username}", it.fingerprint.hex(), it.person) for it in people
        )
    for ident in dict.fromkeys((*leaving, *lost)):
        key, (role, _, name) = lost.get(ident, ""), ident.partition("/")
        matches = (it[1:] for it in known if it[0] == ident and key in ("", it[1]))
        key, person = next(matches, (key, ""))
        for other in roster.other_accounts(RosterUser(name, role, person, keys.get(key))):
            kind = "lost" if key and _fingerprint(other) == key else "named"
            kind = "left" if ident in leaving else kind
            if other.ident not in leaving and (kind == "left" or other.ident not in lost):
                yield OtherAccount(kind, ident, _fingerprint(other), other.ident)


def recorded_accounts(
    journal: ClusterJournal, roster: Roster, *, is_result: bool = False
) -> Iterator[OtherAccount]:
    """Yield leavers' accounts and those with a lost key. A result adds all of its change's."""
    keys = {it.ident: _fingerprint(it) for it in roster.members}
    changes: list[list[OtherAccount]] = [[]]
    acts = Act.PEOPLE_CHANGE_STARTED, Act.PEOPLE_CHANGE_ENDED
    for entry in cluster_history(journal, journal.cluster_id, *acts):
        if entry.act == Act.PEOPLE_CHANGE_STARTED:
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
        journal.record(Act.PERSON_STAYS, accounts=texts)


def without_staying(
    journal: ClusterJournal, accounts: Iterable[OtherAccount]
) -> list[OtherAccount]:
    """Omit the accounts whose person was recorded as staying after the latest removal."""
    staying: set[tuple[str, str]] = set()
    acts = Act.PEOPLE_CHANGE_STARTED, Act.PERSON_STAYS
    for entry in cluster_history(journal, journal.cluster_id, *acts):
        pairs = {(it.user, it.account) for it in accounts_in(entry)}
        if entry.act == Act.PERSON_STAYS:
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
        if user.ident == it.account
        if _fingerprint(user) == it.fingerprint or not user.proven_at
        if not (state and state.users) or state.user(user.username, user.role)
    )


def _fingerprint(user: RosterUser) -> str:
    return user.key.fingerprint().hex() if user.key else ""
