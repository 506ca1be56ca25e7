# SPDX-License-Identifier: Apache-2.0
"""Detecting an HSM that AWS is adding, which permanently misses changes of users."""

from collections.abc import Callable
from datetime import datetime, timedelta

from approver_gui.cluster.port import AwsClusterState, Description
from approver_gui.errors import ApproverError, RefusedError
from approver_gui.text import Sentence, say

Describe = Callable[[str], Description | None]  # by cluster ID; None if AWS is not used
_UNCHECKED = say(
    "Cannot check whether AWS is adding an HSM, which would miss this change. {why}."
)


class HsmWatch:
    """Queries AWS before a change of users. Without access, it only warns."""

    def __init__(self, describe: Describe, clock: Callable[[], datetime]) -> None:
        self._describe, self._clock, self._is_joining = describe, clock, False
        self._retry_at: dict[str, datetime] = {}  # a query can take 30 s to fail
        self.count = 0  # the HSMs that AWS listed at the last query; 0 if unknown

    def joining(
        self, cluster_id: str, warn: Callable[[Sentence], object]
    ) -> Description | None:
        """Return the cluster if an HSM is being added. A failed query during a wait raises."""
        was_joining, self._is_joining, now = self._is_joining, False, self._clock()
        self.count = 0
        try:
            is_due = cluster_id and now >= self._retry_at.get(cluster_id, now)
            if is_due and (cluster := self._describe(cluster_id)):
                states = [it.state for it in cluster.hsms if not it.state.startswith("DELETE")]
                self.count, self._is_joining = len(states), AwsClusterState.CREATING in states
                return cluster if self._is_joining else None
        except ApproverError as error:
            if was_joining:
                raise
            self._retry_at[cluster_id] = now + timedelta(minutes=5)
            warn(_UNCHECKED.put(why=error.title))
        return None


def joining_error() -> RefusedError:
    detail = say("The new HSM would miss this change, so it has not been made.")
    hint = say("Continue when the HSM is active, usually within ten minutes.")
    return RefusedError(say("AWS is adding an HSM"), detail, hint)
