# SPDX-License-Identifier: Apache-2.0
"""Cluster lifecycle: choose or create a cluster, add HSMs, wait, and delete it."""

import time
from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from approver_gui.cluster.port import (
    AwsClusterState,
    CertificateRole,
    ClusterDescription,
    ControlPlane,
    ControlPlaneRefusal,
    HsmDescription,
    NewCluster,
)
from approver_gui.errors import (
    ApproverError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    RefusedError,
)
from approver_gui.features.setup.action_base import (
    ClusterInfo,
    cluster_lock,
    control_plane_of,
    journalled_change,
    require_cluster,
    require_id,
)
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.cluster.setup_target import SetupTarget
from approver_gui.journal import (
    Fact,
    Journal,
    JournalEvent,
    Task,
    TaskOutcome,
    log_task,
    task_event,
)
from approver_gui.text import Sentence, say

# --- Waiting ---

HOPELESS = frozenset(
    {
        AwsClusterState.DEGRADED,
        AwsClusterState.DELETED,
        AwsClusterState.DELETING,
        AwsClusterState.PENDING_ROLLBACK,
        AwsClusterState.ROLLING_BACK,
    }
)
"""Cluster states that never lead to a state that the set-up waits for."""

_GROWTH = 1.5
_TRANSIENT = (ControlPlaneRefusal.THROTTLED, ControlPlaneRefusal.SERVICE)


@dataclass(frozen=True, slots=True)
class WaitLimits:
    """The polling intervals and the overall timeout for waiting on a cluster."""

    first_s: float = 3
    longest_s: float = 30
    total_s: float = 45 * 60  # overall timeout; AWS takes about ten minutes to create an HSM
    stumbles: int = 4  # number of consecutive polls that may fail


DEFAULT_LIMITS = WaitLimits()


def wait_for_state(
    plane: ControlPlane,
    cluster_id: str,
    reached: Callable[[ClusterDescription], bool],
    *,
    pause: Callable[[float], bool],
    on_progress: Callable[[ClusterDescription, float], None],
    limits: WaitLimits = DEFAULT_LIMITS,
    hopeless: Collection[str] = HOPELESS,
    clock_s: Callable[[], float] = time.monotonic,
) -> ClusterDescription:
    """Poll a cluster until ``reached`` is true or the user cancels.

    Returns the last description of the cluster. ``pause`` sleeps for the given seconds, or
    until the user cancels, and returns whether the wait was cancelled. ``on_progress`` is
    called with the description and the elapsed seconds.
    """
    started = clock_s()
    interval = limits.first_s
    failures = 0
    last = plane.describe(cluster_id)
    while True:
        if not failures:
            on_progress(last, clock_s() - started)
            if reached(last):
                return last
            if last.state in hopeless:
                raise _terminal_state_error(last)
        left = limits.total_s - (clock_s() - started)
        if left <= 0:
            raise timeout_error(last, limits)
        if pause(min(interval, left)):
            return last
        interval = min(interval * _GROWTH, limits.longest_s)
        try:
            last = plane.describe(cluster_id)
            failures = 0
        except (HsmUnreachableError, HsmRefusedError) as error:
            failures += 1
            is_transient = isinstance(error, HsmUnreachableError) or error.code in _TRANSIENT
            if failures > limits.stumbles or not is_transient:
                raise


def timeout_error(last: ClusterDescription, limits: WaitLimits) -> RefusedError:
    message = say("After {minutes} minutes, {cluster} is still in the state {state}.")
    minutes = round(limits.total_s / 60)
    return RefusedError(
        say("Timed out waiting for the cluster"),
        message.format(minutes=minutes, cluster=last.cluster_id, state=last.state),
        say("AWS continues the operation, and it may still finish. Check again later."),
    )


def _terminal_state_error(last: ClusterDescription) -> RefusedError:
    message = say('{cluster} is in the state {state}. AWS reports: "{said}"')
    return RefusedError(
        say("The cluster cannot reach the required state"),
        message.format(cluster=last.cluster_id, state=last.state, said=last.state_message),
        say("Check the cluster in the AWS console. You may need a different cluster."),
    )


# --- Deleting a cluster ---

AT_WORK = "_IN_PROGRESS"
"""The suffix of the states in which a cluster or an HSM is being changed."""


def is_at_work(described: ClusterDescription) -> bool:
    """Return whether a change is in progress, during which AWS accepts no other."""
    state = described.state
    return state.endswith(AT_WORK) or state == AwsClusterState.PENDING_ROLLBACK


@dataclass(frozen=True, slots=True)
class TearDownPlan:
    """The HSMs and the cluster to be deleted, for the user to review first."""

    cluster_id: str
    hsms: tuple[HsmDescription, ...]
    is_real: bool = True

    def steps(self) -> tuple[Sentence, ...]:
        hsm = say("Delete the HSM {hsm} ({state}) and wait for the deletion to finish.")
        last = say("Delete the cluster {cluster} and wait for the deletion to finish.")
        return (
            *(hsm.format(hsm=member.hsm_id, state=member.state) for member in self.hsms),
            last.format(cluster=self.cluster_id),
        )

    def stays(self) -> tuple[Sentence, ...]:
        messages = _STAYS if self.is_real else _STAYS_EMBEDDED
        return tuple(message.format(cluster=self.cluster_id) for message in messages)

    def undo(self) -> Sentence:
        return _UNDO if self.is_real else _UNDO_EMBEDDED


def plan(described: ClusterDescription, *, is_real: bool = True) -> TearDownPlan:
    return TearDownPlan(described.cluster_id, _existing_hsms(described), is_real)


class TearDown:
    """The deletion of one cluster and its HSMs.

    ``pause`` and ``on_progress`` have the same meaning as in :func:`wait_for_state`.
    """

    def __init__(
        self,
        plane: ControlPlane,
        journal: Journal,
        pause: Callable[[float], bool],
        on_progress: Callable[[ClusterDescription, float], None],
        limits: WaitLimits = DEFAULT_LIMITS,
    ) -> None:
        self._plane = plane
        self._journal = journal
        self._wait_for = partial(
            wait_for_state,
            plane,
            pause=pause,
            on_progress=on_progress,
            limits=limits,
            hopeless=(),
        )

    def go(self, shown: TearDownPlan, typed: str) -> bool:
        """Delete the cluster, and return whether it is gone before the wait is cancelled."""
        cluster_id = shown.cluster_id
        message = say("This would delete {cluster}; nothing was deleted.")
        require_id(cluster_id, typed, message)
        planned = {hsm.hsm_id for hsm in shown.hsms}
        while True:
            now = self._wait(cluster_id, _is_settled)
            if now is None or not _is_settled(now):
                return now is None
            left = _existing_hsms(now)
            if not left or now.state == AwsClusterState.DELETING:
                break
            _require_planned(left, planned)
            record = self._journal.record
            hsm_id = left[0].hsm_id
            with log_task(record, Task.HSM_DELETION, cluster=cluster_id, hsm=hsm_id):
                self._plane.delete_hsm(cluster_id, hsm_id)
            record(JournalEvent.HSM_DELETED, cluster=cluster_id, hsm=hsm_id)
        if now.state != AwsClusterState.DELETING:
            with log_task(self._journal.record, Task.CLUSTER_DELETION, cluster=cluster_id):
                self._plane.delete_cluster(cluster_id)
            self._journal.record(JournalEvent.CLUSTER_DELETED, cluster=cluster_id)
        return self._wait(cluster_id, _is_gone) is None

    def _wait(
        self, cluster_id: str, reached: Callable[[ClusterDescription], bool]
    ) -> ClusterDescription | None:
        """Wait, then return the cluster's description, or None if it is deleted."""
        try:
            last = self._wait_for(cluster_id, reached)
        except HsmRefusedError as error:
            if error.code == ControlPlaneRefusal.NOT_FOUND:
                return None
            raise
        return None if _is_gone(last) else last


def _existing_hsms(described: ClusterDescription) -> tuple[HsmDescription, ...]:
    return tuple(hsm for hsm in described.hsms if hsm.state != AwsClusterState.DELETED)


def _is_settled(described: ClusterDescription) -> bool:
    """Return whether AWS is ready for the next deletion, or nothing is left to delete."""
    if described.state in (AwsClusterState.DELETED, AwsClusterState.DELETING):
        return True
    deleting = any(hsm.state == AwsClusterState.DELETING for hsm in described.hsms)
    return not (is_at_work(described) or deleting)


def _is_gone(described: ClusterDescription) -> bool:
    return described.state == AwsClusterState.DELETED


def _require_planned(left: tuple[HsmDescription, ...], planned: set[str]) -> None:
    if unplanned := [hsm.hsm_id for hsm in left if hsm.hsm_id not in planned]:
        message = say(
            "These HSMs are not in the deletion plan: {hsms}. Someone may be using the cluster."
        )
        raise RefusedError(
            say("The cluster has an unexpected HSM"),
            message.format(hsms=", ".join(unplanned)),
            say("Check the cluster again, and find out who added the HSM."),
        )


_STAYS = (
    say(
        "Backups of the cluster remain in your account until they are deleted. The last backup"
        " contains the users and keys, and a new cluster can be created from it."
    ),
    say(
        "The log group /aws/cloudhsm/{cluster} remains in CloudWatch Logs, and you are charged"
        " for its contents."
    ),
    say(
        "The network interfaces are deleted with their HSMs. The cluster's security group"
        " (cloudhsm-{cluster}-sg) may remain. Delete it if nothing uses it."
    ),
    say("The working folder, the issuing key and the journal on this computer are kept."),
)
_STAYS_EMBEDDED = (
    say(
        "An embedded cluster is removed completely: its file is deleted, including all keys"
        " and users."
    ),
    say("The working folder, the issuing key and the journal on this computer are kept."),
)
_UNDO = say(
    "This cannot be undone. A new cluster can be created from the last backup while that"
    " backup is kept. It will have a different ID, and you will be charged for its HSMs."
)
_UNDO_EMBEDDED = say("This cannot be undone.")


# --- Set-up actions ---

_SETTLED = (AwsClusterState.INITIALIZED, AwsClusterState.ACTIVE, AwsClusterState.DEGRADED)
LISTED_BY = timedelta(minutes=15)
"""The time after which a requested HSM is certain to be listed by AWS.

Creating an HSM takes several minutes.
"""
_HSM_REQUESTED = (
    task_event(Task.HSM_CREATION, TaskOutcome.BEGUN),
    task_event(Task.HSM_CREATION, TaskOutcome.UNKNOWN),
)
_HSM_ANSWERED = (JournalEvent.HSM_CREATED, task_event(Task.HSM_CREATION, TaskOutcome.REFUSED))


class ClusterActions(ClusterInfo):
    """The set-up actions that choose, create, extend and delete a cluster."""

    def clusters(self) -> tuple[ClusterDescription, ...]:
        plane = self.services.plane
        return plane.clusters() if plane else ()

    def choose_cluster(self, cluster_id: str) -> SetupFacts:
        hint = say("Choose a cluster from the list, or type its ID.")
        self.target = self._target_with(cluster_id, RefusedError, hint)
        self.adopt(self.target.cluster_id or self.cluster_id)
        return self.read_facts()

    def create_cluster(self, new_cluster: NewCluster) -> SetupFacts:
        """Create a cluster. It costs nothing until it has an HSM."""
        plane = control_plane_of(self)
        if not self.target.is_rehearsal and (problem := new_cluster.problem_at_aws()):
            raise wrong_state_error(problem, say("Choose a different HSM type or mode."))
        if self.cluster_id:
            message = say("A cluster is already selected: {cluster}.")
            raise wrong_state_error(
                message.format(cluster=self.cluster_id),
                say("Continue with this cluster, or deselect it first."),
            )
        facts: dict[str, Fact] = {"kind": new_cluster.hsm_type, "subnets": new_cluster.subnets}
        with journalled_change(self, Task.CLUSTER_CREATION, **facts):
            created = plane.create(new_cluster)
            hint = say(
                "The cluster was created. Check the list of clusters, and do not create"
                " another one."
            )
            self.target = self._target_with(created.cluster_id, HsmOutcomeUnknownError, hint)
        self.adopt(created.cluster_id)
        self.record(JournalEvent.CLUSTER_CREATED, **facts)
        return self.read_facts()

    def create_hsm(self, zone: str) -> SetupFacts:
        """Add an HSM to the cluster. Charges start immediately.

        Until the cluster is initialised, a second HSM in the same zone is refused. The request
        is not repeated if the outcome of a recent request is unknown.
        """
        plane = control_plane_of(self)
        with cluster_lock(self):
            facts = self.read_facts()
            described = facts.described
            if self.aws_error:
                raise self.aws_error
            zones = {hsm.zone for hsm in described.hsms} if described else set()
            if described and not described.is_initialised and zone in zones:
                raise wrong_state_error(
                    say("There is already an HSM in {zone}.").format(zone=zone),
                    say("Initialise and activate the cluster before you add more HSMs."),
                )
            if described and awaits_activation(described):
                if facts.is_activated:
                    raise wrong_state_error(
                        say("AWS does not report the cluster as ACTIVE yet."),
                        say("This can take 15 minutes after activation. Add the HSM then."),
                    )
                raise wrong_state_error(
                    say("The cluster is initialised but not yet activated."),
                    say("Activate the cluster before you add more HSMs."),
                )
            self._require_no_pending_hsm(zone)
            with journalled_change(self, Task.HSM_CREATION, zone=zone):
                created = plane.create_hsm(self.cluster_id, zone)
            self.record(JournalEvent.HSM_CREATED, zone=zone, hsm=created.hsm_id)
        return self.read_facts()

    def wait(
        self,
        pause: Callable[[float], bool],
        on_progress: Callable[[ClusterDescription, float], None],
    ) -> SetupFacts:
        plane = control_plane_of(self)
        require_cluster(self)
        wait_for_state(plane, self.cluster_id, is_settled, pause=pause, on_progress=on_progress)
        return self.read_facts()

    def tear_down_plan(self) -> TearDownPlan:
        """Query the cluster again and return the plan for deleting it."""
        plane = control_plane_of(self)
        require_cluster(self)
        described = plane.describe(self.cluster_id)
        return plan(described, is_real=not self.target.is_rehearsal)

    def tear_down(
        self,
        shown: TearDownPlan,
        typed: str,
        pause: Callable[[float], bool],
        on_progress: Callable[[ClusterDescription, float], None],
    ) -> bool:
        work = TearDown(control_plane_of(self), self.services.journal, pause, on_progress)
        try:
            with cluster_lock(self):
                return work.go(shown, typed)
        finally:
            self.read_facts()

    def _target_with(
        self, cluster_id: str, error_type: type[ApproverError], hint: Sentence
    ) -> SetupTarget:
        try:
            return self.target.with_cluster(cluster_id)
        except ValueError as error:
            message = say("{where}: {what}.").format(where=cluster_id, what=error)
            raise error_type(say("Invalid cluster"), message, hint) from error

    def _require_no_pending_hsm(self, zone: str) -> None:
        """Raise RefusedError if a recent HSM request for this zone had no response.

        AWS lists a new HSM after a delay, whereas an embedded cluster lists it immediately.
        """
        if self.target.is_rehearsal:
            return
        events = [
            entry
            for entry in self.entries()
            if entry.event in (*_HSM_REQUESTED, *_HSM_ANSWERED)
            and entry.facts.get("zone") == zone
        ]
        if not events or events[-1].event not in _HSM_REQUESTED:
            return
        again_at = events[-1].at + LISTED_BY
        if self.services.clock() < again_at:
            message = say(
                "An HSM in {zone} was requested on {at}, but no response was received."
            )
            hint = say(
                "The HSM may still appear in the list after a delay, and you would then be"
                " charged for it. Check again after {time}."
            )
            raise wrong_state_error(
                message.format(zone=zone, at=events[-1].at), hint.format(time=again_at)
            )


def awaits_activation(described: ClusterDescription) -> bool:
    """Return whether AWS refuses further HSMs because the cluster is not ACTIVE yet.

    The state that AWS reports lags behind ``cluster activate``.
    """
    return bool(described.hsms) and described.state == AwsClusterState.INITIALIZED


def is_settled(described: ClusterDescription) -> bool:
    """Return whether the set-up has no cluster operation left to wait for."""
    if described.state == AwsClusterState.UNINITIALIZED:
        return not described.hsms or CertificateRole.CSR in described.certificates
    return described.state in _SETTLED
