# SPDX-License-Identifier: Apache-2.0
"""An in-memory control plane with AWS-like delays and injectable faults."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from approver_gui.cluster.port import (
    AwsClusterState,
    ClusterDescription,
    ControlPlaneRefusal,
    HsmDescription,
    NewCluster,
)
from approver_gui.errors import ApproverError, HsmRefusedError, HsmUnreachableError
from approver_gui.text import say
from tests.flows.cluster_harness import unknown_outcome

CLUSTER = "cluster-abc2345defg"
CREATED = datetime(2026, 3, 14, 8, 0, tzinfo=UTC)


def unreachable() -> HsmUnreachableError:
    return HsmUnreachableError(say("No network"), say("None."), say("Wait."))


def no(code: ControlPlaneRefusal) -> HsmRefusedError:
    return HsmRefusedError(say("No"), say("It says no."), say("Look."), code=code)


class MemoryPlane:
    """A single cluster. Each ``describe`` call advances pending changes by one step."""

    def __init__(self, *hsms: str, state: str = AwsClusterState.ACTIVE, steps: int = 2) -> None:
        active_hsms = tuple(
            HsmDescription(hsm_id, "ACTIVE", "zone", "10.0.0.1") for hsm_id in hsms
        )
        self.now: ClusterDescription | None = ClusterDescription(
            CLUSTER, state, hsm_type="hsm2m.medium", created_at=CREATED, hsms=active_hsms
        )
        self.steps = steps
        self.asked: list[str] = []
        self.breaks: dict[str, ApproverError] = {}
        self.loses_answer_of = ""
        self._going_on: list[Callable[[], None]] = []

    @property
    def described(self) -> ClusterDescription:
        """The cluster's current description. Reading it does not advance pending changes."""
        assert self.now is not None
        return self.now

    def clusters(self) -> tuple[ClusterDescription, ...]:
        return (self.now,) if self.now else ()

    def describe(self, cluster_id: str) -> ClusterDescription:
        if error := self.breaks.pop("describe", None):
            raise error
        if self._going_on:
            self._going_on.pop(0)()
        if self.now is None or self.now.cluster_id != cluster_id:
            raise no(ControlPlaneRefusal.NOT_FOUND)
        return self.now

    def create(self, new_cluster: NewCluster) -> ClusterDescription:
        return replace(self.described, hsm_type=new_cluster.hsm_type)

    def create_hsm(self, cluster_id: str, zone: str) -> HsmDescription:
        raise NotImplementedError(cluster_id, zone)

    def initialise(self, cluster_id: str, signed: bytes, anchor: bytes) -> None:
        raise NotImplementedError(cluster_id, signed, anchor)

    def delete_hsm(self, cluster_id: str, hsm_id: str) -> None:
        self._begin(cluster_id, hsm_id)
        self._hsms(hsm_id, "DELETE_IN_PROGRESS")
        self._state(AwsClusterState.UPDATING)
        self._after_steps(partial(self._is_deleted, hsm_id))
        self._end(hsm_id)

    def delete_cluster(self, cluster_id: str) -> None:
        self._begin(cluster_id, cluster_id)
        if self.described.hsms:
            raise no(ControlPlaneRefusal.WRONG_STATE)
        self._state(AwsClusterState.DELETING)
        self._after_steps(partial(self._state, AwsClusterState.DELETED))
        self._end(cluster_id)

    def _begin(self, cluster_id: str, what: str) -> None:
        if error := self.breaks.pop(what, None):
            raise error
        self.asked.append(what)
        busy = (AwsClusterState.UPDATING, AwsClusterState.DELETING)
        if self.now is None or cluster_id != self.now.cluster_id or self.now.state in busy:
            raise no(ControlPlaneRefusal.WRONG_STATE)

    def _end(self, what: str) -> None:
        if self.loses_answer_of == what:
            self.loses_answer_of = ""
            raise unknown_outcome()

    def _after_steps(self, done: Callable[[], None]) -> None:
        self._going_on += [lambda: None] * self.steps + [done]

    def _is_deleted(self, hsm_id: str) -> None:
        self._hsms(hsm_id, None)
        self._state(AwsClusterState.ACTIVE)

    def _state(self, state: str) -> None:
        self.now = replace(self.described, state=state)

    def _hsms(self, hsm_id: str, state: str | None) -> None:
        others = tuple(hsm for hsm in self.described.hsms if hsm.hsm_id != hsm_id)
        changed = tuple(
            replace(hsm, state=state)
            for hsm in self.described.hsms
            if hsm.hsm_id == hsm_id and state is not None
        )
        self.now = replace(self.described, hsms=(*others, *changed))


class FakeWaiter:
    """A fake clock that advances instead of sleeping and can cancel the wait."""

    def __init__(self) -> None:
        self.now_s = 100.0
        self.pauses: list[float] = []
        self.cancel_after: int | None = None
        self.told: list[tuple[str, float]] = []

    def __call__(self) -> float:
        return self.now_s

    def pause(self, seconds: float) -> bool:
        self.pauses.append(seconds)
        self.now_s += seconds
        return self.cancel_after is not None and len(self.pauses) >= self.cancel_after

    def on_progress(self, described: ClusterDescription, waited_s: float) -> None:
        self.told.append((described.state, waited_s))
