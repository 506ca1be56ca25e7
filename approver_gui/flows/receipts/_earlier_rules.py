# SPDX-License-Identifier: Apache-2.0
"""Counting a receipt's approvals as the version that executed it did.

Up to version 0.4.0, a key that the policy did not list belonged to the person in the roster.
Later versions require the policy's name, and record the policy's number with each execution.
"""

from collections.abc import Iterable

from approver_gui.journal import Act, Entry
from approver_gui.keys.roster import Roster, RosterUser


class _EarlierRoster(Roster):
    def approved_person(self, user: RosterUser) -> str:
        key = user.key.fingerprint() if user.key else None
        people = reversed(self.steps[-1].change.after.people)
        return next(
            (p.person for p in people if p.person and p.fingerprint == key), user.person
        )

    def _presumed_person(self, user: RosterUser) -> str:
        return user.person


def as_executed(roster: Roster, entries: Iterable[Entry]) -> Roster:
    """Return the roster with the counting rules of the execution among a ceremony's entries."""
    begun = (entry for entry in entries if entry.act == Act.EXECUTION_BEGUN)
    if roster.steps and any("rules_number" not in entry.facts for entry in begun):
        return _EarlierRoster(roster.members, roster.shares, roster.policy, roster.steps)
    return roster
