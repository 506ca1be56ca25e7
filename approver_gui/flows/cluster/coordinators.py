# SPDX-License-Identifier: Apache-2.0
"""The link between a key's owner and their deputy: the policy records both as one person.

If it excludes the requester, neither then counts for the other's operations.
"""

from collections.abc import Collection
from dataclasses import replace

from approver_gui.hsm.types import Role
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.text import say

COORDINATORS = "Coordinators"  # Rosters store it, so it is not translated.
BOTH_COUNT = say(
    "Neither coordinator counts for the other's operations. The cluster itself still counts"
    " both."
)


def is_coordinator(roster: Roster, user: RosterUser) -> bool:
    return COORDINATORS in (user.person, roster.approved_person(user))


def with_coordinators(roster: Roster, usernames: Collection[str]) -> Roster:
    """Return a roster in which exactly these crypto users are the coordinators."""

    def named(user: RosterUser) -> RosterUser:
        if user.role == Role.CRYPTO_USER and user.username in usernames:
            return replace(user, person=COORDINATORS)
        return replace(user, person="") if user.person == COORDINATORS else user

    return replace(roster, members=tuple(map(named, roster.members)))


def are_linked(roster: Roster, usernames: Collection[str]) -> bool:
    """Return whether the policy has one person, of any name, for all of these crypto users."""
    members = (roster.member(f"{Role.CRYPTO_USER}/{name}") for name in usernames)
    persons = {roster.approved_person(user) if user else "" for user in members}
    return len(persons) <= 1 and "" not in persons


def deputy_of(roster: Roster, owners: Collection[str]) -> str:
    """Return the user name of the coordinator who owns no key, or "".

    A name that the policy does not have yet does not count.
    """
    users = (user for user in roster.members if roster.approved_person(user) == COORDINATORS)
    return next((user.username for user in users if user.username not in owners), "")


def other_accounts(roster: Roster, user: RosterUser) -> tuple[RosterUser, ...]:
    """Like ``Roster.other_accounts``, but the coordinators are different people."""
    accounts = roster.other_accounts(user)
    if is_coordinator(roster, user):
        return tuple(it for it in accounts if user.key and it.key == user.key)
    return accounts
