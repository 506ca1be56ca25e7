# SPDX-License-Identifier: Apache-2.0
"""The cluster itself: chosen, created, given HSMs, waited for, and taken down again."""

import time
from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from approver_gui.cluster.port import (
    AwsClusterState,
    CertificateRole,
    ControlPlane,
    Description,
    HsmOfCluster,
    NewCluster,
    PlaneRefusal,
)
from approver_gui.errors import (
    ApproverError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    RefusedError,
)
from approver_gui.flows.ceremony.session import not_now
from approver_gui.flows.setup.cluster_info import (
    ClusterInfo,
    cluster_lock,
    journalled_change,
    plane_of,
    require_cluster,
    require_id,
)
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.target import SetupTarget
from approver_gui.journal import Act, Fact, Journal, Task, TaskOutcome, act_of, log_task
from approver_gui.text import Sentence, say

# --- Waiting -----------------------------------------------------------------------------

HOPELESS = frozenset(
    {
        AwsClusterState.DEGRADED,
        AwsClusterState.DELETED,
        AwsClusterState.DELETING,
        AwsClusterState.PENDING_ROLLBACK,
        AwsClusterState.ROLLING_BACK,
    }
)
"""Where a cluster does not come from to what a set-up waits for."""

_GROWTH = 1.5
_PASSING = (PlaneRefusal.THROTTLED, PlaneRefusal.SERVICE)


@dataclass(frozen=True, slots=True)
class WaitLimits:
    """How often and how long is waited."""

    first_s: float = 3
    longest_s: float = 30
    total_s: float = 45 * 60  # when waiting is given up; an HSM takes AWS some ten minutes
    stumbles: int = 4  # how many looks in a row may fail


DEFAULT_LIMITS = WaitLimits()


def wait_for_state(
    plane: ControlPlane,
    cluster_id: str,
    reached: Callable[[Description], bool],
    *,
    pause: Callable[[float], bool],
    tell: Callable[[Description, float], None],
    limits: WaitLimits = DEFAULT_LIMITS,
    hopeless: Collection[str] = HOPELESS,
    clock_s: Callable[[], float] = time.monotonic,
) -> Description:
    """Look at a cluster until it is ``reached`` or somebody cancels; return how it stands then.

    ``pause`` waits so many seconds, or shorter when somebody cancels, and returns whether that
    is so; ``tell`` gets how the cluster stands, and the seconds since the beginning.
    """
    begun, length, stumbles = clock_s(), limits.first_s, 0
    last = plane.describe(cluster_id)
    while True:
        if not stumbles:
            tell(last, clock_s() - begun)
            if reached(last):
                return last
            if last.state in hopeless:
                raise _never(last)
        left = limits.total_s - (clock_s() - begun)
        if left <= 0:
            words = say("After {minutes} minutes {cluster} is in the state {state}.")
            minutes = round(limits.total_s / 60)
            raise RefusedError(
                say("The cluster takes too long"),
                words.put(minutes=minutes, cluster=last.cluster_id, state=last.state),
                say("It may still be on its way: look again later. AWS goes on with it."),
            )
        if pause(min(length, left)):
            return last
        length = min(length * _GROWTH, limits.longest_s)
        try:
            last, stumbles = plane.describe(cluster_id), 0
        except (HsmUnreachableError, HsmRefusedError) as error:
            stumbles += 1
            may_pass = isinstance(error, HsmUnreachableError) or error.code in _PASSING
            if stumbles > limits.stumbles or not may_pass:
                raise


def _never(last: Description) -> RefusedError:
    words = say('{cluster} is in the state {state}. AWS says: "{said}"')
    return RefusedError(
        say("The cluster cannot reach the state it needs"),
        words.put(cluster=last.cluster_id, state=last.state, said=last.state_message),
        say("Look at the cluster in the AWS console; another cluster may be the way."),
    )


# --- Taking a cluster down ---------------------------------------------------------------

_DELETED, _DELETING = "DELETED", "DELETE_IN_PROGRESS"
AT_WORK = "_IN_PROGRESS"
"""How the states end in which a cluster or an HSM is being changed."""


def is_at_work(described: Description) -> bool:
    """Tell whether a cluster is being changed: AWS accepts no other change then."""
    state = described.state
    return state.endswith(AT_WORK) or state == AwsClusterState.PENDING_ROLLBACK


@dataclass(frozen=True, slots=True)
class TearDownPlan:
    """What will be deleted, for a person to see first: the HSMs, then the cluster."""

    cluster_id: str
    hsms: tuple[HsmOfCluster, ...]
    is_real: bool = True

    def steps(self) -> tuple[Sentence, ...]:
        hsm = say("Delete the HSM {hsm} ({state}) and wait until it is gone.")
        last = say("Delete the cluster {cluster} and wait until it is gone.")
        return (
            *(hsm.put(hsm=one.hsm_id, state=one.state) for one in self.hsms),
            last.put(cluster=self.cluster_id),
        )

    def stays(self) -> tuple[Sentence, ...]:
        words = _STAYS if self.is_real else _STAYS_EMBEDDED
        return tuple(one.put(cluster=self.cluster_id) for one in words)

    def undo(self) -> Sentence:
        return _UNDO if self.is_real else _UNDO_EMBEDDED


def plan(described: Description, *, is_real: bool = True) -> TearDownPlan:
    return TearDownPlan(described.cluster_id, _there(described), is_real)


@dataclass(frozen=True, slots=True)
class TearDownResult:
    """How far it came."""

    deleted: tuple[str, ...]  # HSMs whose deletion this run asked for
    is_gone: bool  # False after somebody cancelled the waiting
    last: Description | None = None  # how it stood then; None where it is gone


class TearDown:
    """Tears one cluster down, with ``pause`` and ``tell`` as in :func:`wait_for_state`."""

    def __init__(
        self,
        plane: ControlPlane,
        journal: Journal,
        pause: Callable[[float], bool],
        tell: Callable[[Description, float], None],
        limits: WaitLimits = DEFAULT_LIMITS,
    ) -> None:
        self._plane, self._journal = plane, journal
        self._wait_for = partial(
            wait_for_state, plane, pause=pause, tell=tell, limits=limits, hopeless=()
        )

    def go(self, shown: TearDownPlan, typed: str) -> TearDownResult:
        cluster_id = shown.cluster_id
        words = say("This would delete {cluster}; nothing was deleted.")
        require_id(cluster_id, typed, words)
        planned = {one.hsm_id for one in shown.hsms}
        deleted: list[str] = []
        while True:
            now = self._wait(cluster_id, _is_settled)
            if now is None or not _is_settled(now):
                return TearDownResult(tuple(deleted), is_gone=now is None, last=now)
            left = _there(now)
            if not left or now.state == AwsClusterState.DELETING:
                break
            _require_planned(left, planned)
            record, hsm_id = self._journal.record, left[0].hsm_id
            with log_task(record, Task.HSM_DELETION, cluster=cluster_id, hsm=hsm_id):
                self._plane.delete_hsm(cluster_id, hsm_id)
            record(Act.HSM_DELETED, cluster=cluster_id, hsm=hsm_id)
            deleted.append(hsm_id)
        if now.state != AwsClusterState.DELETING:
            with log_task(self._journal.record, Task.CLUSTER_DELETION, cluster=cluster_id):
                self._plane.delete_cluster(cluster_id)
            self._journal.record(Act.CLUSTER_DELETED, cluster=cluster_id)
        last = self._wait(cluster_id, _is_gone)
        return TearDownResult(tuple(deleted), is_gone=last is None, last=last)

    def _wait(
        self, cluster_id: str, reached: Callable[[Description], bool]
    ) -> Description | None:
        """Return how the cluster stands after waiting; None where it is gone."""
        try:
            last = self._wait_for(cluster_id, reached)
        except HsmRefusedError as error:
            if error.code == PlaneRefusal.NOT_FOUND:
                return None
            raise
        return None if _is_gone(last) else last


def _there(described: Description) -> tuple[HsmOfCluster, ...]:
    return tuple(one for one in described.hsms if one.state != _DELETED)


def _is_settled(described: Description) -> bool:
    """Tell whether AWS would accept the next deletion, or nothing is left to delete."""
    if described.state in (AwsClusterState.DELETED, AwsClusterState.DELETING):
        return True
    deleting = any(one.state == _DELETING for one in described.hsms)
    return not (is_at_work(described) or deleting)


def _is_gone(described: Description) -> bool:
    return described.state == AwsClusterState.DELETED


def _require_planned(left: tuple[HsmOfCluster, ...], planned: set[str]) -> None:
    if strangers := [one.hsm_id for one in left if one.hsm_id not in planned]:
        words = say("Not in the plan: {hsms}. Somebody may be using the cluster.")
        raise RefusedError(
            say("There is an HSM that nobody saw"),
            words.put(hsms=", ".join(strangers)),
            say("Look at the cluster again, and find out who added it."),
        )


_STAYS = (
    say(
        "Backups of the cluster stay in your account until they are deleted; the last one holds"
        " its users and keys, and a new cluster can be made from it."
    ),
    say("The log group /aws/cloudhsm/{cluster} stays in CloudWatch Logs; what it holds costs."),
    say(
        "The network interfaces of the HSMs go with them. The cluster's security group"
        " (cloudhsm-{cluster}-sg) may stay: delete it if nothing uses it."
    ),
    say("The working folder, the issuing key and the journal on this machine stay."),
)
_STAYS_EMBEDDED = (
    say("Nothing of an embedded cluster stays: its file is deleted, keys and users with it."),
    say("The working folder, the issuing key and the journal on this machine stay."),
)
_UNDO = say(
    "This can't be undone. A new cluster can be made from the last backup, as long as that is"
    " kept; it has another id and its HSMs cost again."
)
_UNDO_EMBEDDED = say("This can't be undone.")


# --- The acts of the set-up --------------------------------------------------------------

_SETTLED = (AwsClusterState.INITIALIZED, AwsClusterState.ACTIVE, AwsClusterState.DEGRADED)
_LISTED_BY = timedelta(minutes=15)
"""When an HSM that was asked for is listed for certain; creating one takes some minutes."""
_HSM_ASKED = (
    act_of(Task.HSM_CREATION, TaskOutcome.BEGUN),
    act_of(Task.HSM_CREATION, TaskOutcome.UNKNOWN),
)
_HSM_TOLD = (Act.HSM_CREATED, act_of(Task.HSM_CREATION, TaskOutcome.REFUSED))


class ClusterActs(ClusterInfo):
    """The acts for the cluster itself."""

    def clusters(self) -> tuple[Description, ...]:
        plane = self.means.plane
        return plane.clusters() if plane else ()

    def choose_cluster(self, cluster_id: str) -> Facts:
        hint = say("Choose one of the list, or type its id.")
        self.target = self._named(cluster_id, RefusedError, hint)
        self.adopt(self.target.cluster_id or self.cluster_id)
        return self.look()

    def create_cluster(self, wish: NewCluster) -> Facts:
        """Have a cluster created; it costs nothing before it has an HSM."""
        plane = plane_of(self)
        if not self.target.is_rehearsal and (problem := wish.problem_at_aws()):
            raise not_now(problem, say("Choose another kind or mode."))
        if self.cluster_id:
            words = say("There is a cluster already: {cluster}.")
            raise not_now(
                words.put(cluster=self.cluster_id),
                say("Go on with it, or choose no cluster first."),
            )
        facts: dict[str, Fact] = {"kind": wish.hsm_type, "subnets": wish.subnets}
        with journalled_change(self, Task.CLUSTER_CREATION, **facts):
            made = plane.create(wish)
            hint = say("It was created: look at the list, and do not create another one.")
            self.target = self._named(made.cluster_id, HsmOutcomeUnknownError, hint)
        self.adopt(made.cluster_id)
        self.record(Act.CLUSTER_CREATED, **facts)
        return self.look()

    def create_hsm(self, zone: str) -> Facts:
        """Have an HSM added; from then on it costs money.

        One in this zone is enough to begin with. Nothing is sent again where one was asked for
        a moment ago and nobody knows what came of it.
        """
        plane = plane_of(self)
        with cluster_lock(self):
            facts = self.look()
            described = facts.described
            if self.plane_trouble:
                raise self.plane_trouble
            zones = {one.zone for one in described.hsms} if described else set()
            if described and not described.is_initialised and zone in zones:
                raise not_now(
                    say("There is an HSM in {zone} already.").put(zone=zone),
                    say("Initialise and activate the cluster first; it can have more then."),
                )
            # the state of AWS lags behind the tool's answer
            waits = described is not None and described.state == AwsClusterState.INITIALIZED
            if zones and waits and not facts.is_activated:
                raise not_now(
                    say("The cluster is initialised and not activated yet."),
                    say("Activate it first; it can have more HSMs then."),
                )
            self._require_told(zone)
            with journalled_change(self, Task.HSM_CREATION, zone=zone):
                made = plane.create_hsm(self.cluster_id, zone)
            self.record(Act.HSM_CREATED, zone=zone, hsm=made.hsm_id)
        return self.look()

    def wait(
        self, pause: Callable[[float], bool], tell: Callable[[Description, float], None]
    ) -> Facts:
        plane = plane_of(self)
        require_cluster(self)
        wait_for_state(plane, self.cluster_id, is_settled, pause=pause, tell=tell)
        return self.look()

    def tear_down_plan(self) -> TearDownPlan:
        """Return what tearing the cluster down would delete; it is looked at anew."""
        plane = plane_of(self)
        require_cluster(self)
        described = plane.describe(self.cluster_id)
        return plan(described, is_real=not self.target.is_rehearsal)

    def tear_down(
        self,
        shown: TearDownPlan,
        typed: str,
        pause: Callable[[float], bool],
        tell: Callable[[Description, float], None],
    ) -> TearDownResult:
        work = TearDown(plane_of(self), self.means.journal, pause, tell)
        try:
            with cluster_lock(self):
                return work.go(shown, typed)
        finally:
            self.look()

    def _named(
        self, cluster_id: str, trouble: type[ApproverError], hint: Sentence
    ) -> SetupTarget:
        try:
            return self.target.with_cluster(cluster_id)
        except ValueError as error:
            words = say("{typed}: {why}.").put(typed=cluster_id, why=error)
            raise trouble(say("This is not a cluster"), words, hint) from error

    def _require_told(self, zone: str) -> None:
        """Let pass unless an HSM was asked for in this zone, and no answer came in time.

        AWS lists an HSM a while after it was asked for; an embedded cluster does at once.
        """
        if self.target.is_rehearsal:
            return
        told = [
            one
            for one in self.entries()
            if one.act in (*_HSM_ASKED, *_HSM_TOLD) and one.facts.get("zone") == zone
        ]
        if not told or told[-1].act not in _HSM_ASKED:
            return
        again_at = told[-1].at + _LISTED_BY
        if self.means.clock() < again_at:
            words = say("An HSM in {zone} was asked for on {at}, and no answer came.")
            hint = say("It may be listed late, and costs money: look again after {time}.")
            raise not_now(words.put(zone=zone, at=told[-1].at), hint.put(time=again_at))


def is_settled(described: Description) -> bool:
    """Tell whether nothing is going on at a cluster that a set-up waits for."""
    if described.state == AwsClusterState.UNINITIALIZED:
        return not described.hsms or CertificateRole.CSR in described.certificates
    return described.state in _SETTLED
