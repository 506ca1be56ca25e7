# SPDX-License-Identifier: Apache-2.0
"""Compare a cluster whose serial numbers prove nothing with what this computer remembers.

AWS replaces HSMs, and two clusters can have HSMs on the same card. A public key is the best
evidence, but only a crypto user who has the key can export it. The users are compared if no
remembered key is in reach.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.keys.team.roster import Roster
from approver_gui.text import Sentence, say


@dataclass(frozen=True, slots=True)
class ClusterComparison:
    """How a cluster's keys and users compare with the remembered ones."""

    has_key: bool = False  # whether it has a remembered public key
    other_keys: tuple[str, ...] = ()  # remembered references that have another public key
    missing_users: tuple[str, ...] = ()
    added_users: tuple[str, ...] = ()

    @property
    def difference(self) -> Sentence | None:
        """Why this seems to be another cluster, or None if nothing suggests that."""
        if self.has_key:
            return None
        if self.other_keys:
            return say("It has another public key for {keys}.").format(keys=self.other_keys)
        if not (self.missing_users or self.added_users):
            return None
        message = say(
            "Its users differ (missing: {missing}; new: {added}), and no remembered key could"
            " be compared."
        )
        none = say("none")
        return message.format(
            missing=self.missing_users or none, added=self.added_users or none
        )


def compare(
    remembered_keys: Mapping[str, str],
    keys: Mapping[str, str],
    remembered_users: Collection[str],
    roster_users: Collection[str],
    users: Collection[str],
) -> ClusterComparison:
    """Compare fingerprints by key reference, and user names in lower case.

    A new user is expected if the roster has them. Earlier versions remembered only the roster.
    """
    other = (it for it, sha256 in keys.items() if remembered_keys.get(it, sha256) != sha256)
    missing = {*(remembered_users or roster_users)} - {*users} if users else set()
    added = {*users} - {*remembered_users, *roster_users} if remembered_users else set()
    has_key = not {*remembered_keys.values()}.isdisjoint(keys.values())
    return ClusterComparison(has_key, *(tuple(sorted(it)) for it in (other, missing, added)))


def earlier_hsms(roster: Roster, state: ClusterState) -> tuple[str, ...]:
    """Return the HSMs that a roster's policy names, if the cluster has all its approvers."""
    names = {member.username for member in roster.members if member.key}
    is_same = roster.steps and names and names <= {it.username.lower() for it in state.users}
    return roster.steps[-1].change.cluster.hsms if is_same else ()
