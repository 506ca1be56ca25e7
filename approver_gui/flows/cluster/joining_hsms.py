# SPDX-License-Identifier: Apache-2.0
"""Detecting an HSM that AWS is adding, which permanently misses changes of users."""

from collections.abc import Callable
from datetime import datetime, timedelta

from approver_gui.cluster.port import AwsClusterState, ClusterDescription
from approver_gui.errors import ApproverError, RefusedError
from approver_gui.text import Sentence, say

Describe = Callable[[str], ClusterDescription | None]  # by cluster ID; None if AWS is not used
_UNCHECKED = say(
    "Cannot check whether AWS is adding an HSM, which would miss this change. {why}."
)
_RETRY_AFTER = timedelta(minutes=5)
_TIME_TO_JOIN = timedelta(minutes=10)


class HsmWatch:
    """Queries AWS before a change of users. Without access, it only warns."""

    def __init__(self, describe: Describe, clock: Callable[[], datetime]) -> None:
        self._describe = describe
        self._clock = clock
        self._joining: dict[
            str, tuple[ClusterDescription, datetime]
        ] = {}  # and when AWS reported it
        self._failures: dict[str, tuple[Sentence, datetime]] = {}  # and when to try again
        self._warned: list[tuple[str, Callable[[Sentence], object]]] = []
        self._count_retry_at: dict[str, datetime] = {}
        self.count = 0  # the HSMs that AWS listed at the last query; 0 if unknown

    def joining(
        self, cluster_id: str, warn: Callable[[Sentence], object]
    ) -> ClusterDescription | None:
        """Return the cluster if an HSM is being added.

        If queries fail, each ``warn`` is called once. An HSM that AWS was adding before the
        failure is then given the usual time to become active.
        """
        cluster = self._query(cluster_id) if cluster_id else None
        if cluster_id in self._failures:
            if (cluster_id, warn) not in self._warned:
                self._warned.append((cluster_id, warn))
                warning, _retry_at = self._failures[cluster_id]
                warn(warning)
            cluster = self._recently_joining(cluster_id)
        self.count = _count(cluster)
        return self._recently_joining(cluster_id)

    def count_hsms(self, cluster_id: str) -> int:
        """Return the number of HSMs that AWS lists now, or 0 if the query fails.

        A failure delays the next count, but never the check before a change.
        """
        now = self._clock()
        if now < self._count_retry_at.get(cluster_id, now):
            return 0
        try:
            return _count(self._describe(cluster_id))
        except ApproverError:
            self._count_retry_at[cluster_id] = now + _RETRY_AFTER
            return 0

    def forget_failures(self) -> None:
        """Query AWS at the next change, and warn again if that fails."""
        self._failures.clear()
        self._warned.clear()
        self._count_retry_at.clear()

    def _query(self, cluster_id: str) -> ClusterDescription | None:
        now = self._clock()
        _warning, retry_at = self._failures.get(cluster_id, (None, now))
        if now < retry_at and not self._recently_joining(cluster_id):
            return None
        try:
            cluster = self._describe(cluster_id)
        except ApproverError as error:
            self._failures[cluster_id] = (
                _UNCHECKED.format(why=error.title),
                now + _RETRY_AFTER,
            )
            return None
        self._failures.pop(cluster_id, None)
        self._joining.pop(cluster_id, None)
        if cluster and any(hsm.state == AwsClusterState.CREATING for hsm in cluster.hsms):
            self._joining[cluster_id] = (cluster, now)
        return cluster

    def _recently_joining(self, cluster_id: str) -> ClusterDescription | None:
        if cluster_id not in self._joining:
            return None
        cluster, reported_at = self._joining[cluster_id]
        return cluster if self._clock() < reported_at + _TIME_TO_JOIN else None


def _count(cluster: ClusterDescription | None) -> int:
    return len(cluster.remaining_hsms) if cluster else 0


def joining_error() -> RefusedError:
    detail = say("The new HSM would miss this change, so it has not been made.")
    hint = say("Continue when the HSM is active, usually within ten minutes.")
    return RefusedError(say("AWS is adding an HSM"), detail, hint)
