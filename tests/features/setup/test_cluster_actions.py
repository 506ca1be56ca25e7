# SPDX-License-Identifier: Apache-2.0
"""Tests for creating a cluster, adding HSMs, waiting for it and deleting it."""

from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.cluster.port import (
    AwsClusterState,
    ControlPlaneRefusal,
    HsmDescription,
    NewCluster,
)
from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    JournalError,
    RefusedError,
)
from approver_gui.features.setup.cluster_actions import (
    HOPELESS,
    TearDown,
    WaitLimits,
    plan,
    wait_for_state,
)
from approver_gui.features.setup.flow import SetupFlow
from approver_gui.features.setup.steps import SetupStep, StepStatus, view
from approver_gui.filesystem import locked
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.embedded_cluster import ZONE
from approver_gui.flows.cluster.setup_target import AwsChoice, SetupTarget, aws
from approver_gui.hsm.requests import ListUsers
from approver_gui.journal import examine
from tests.features.setup.cluster.authority_harness import refused
from tests.features.setup.harness import CLUSTER_CONFIG, SetupHarness
from tests.features.setup.memory_plane import CLUSTER, FakeWaiter, MemoryPlane, no, unreachable
from tests.features.setup.stage import next_step
from tests.flows.cluster_harness import fail_before, password_of, unknown_outcome
from tests.flows.harness import FailingJournal
from tests.keys.stand_ins import Clock


@pytest.fixture
def env(tmp_path):
    with closing(SetupHarness(tmp_path)) as env:
        yield env


def test_setup_creates_a_cluster_adds_an_hsm_and_deletes_the_cluster(tmp_path):
    env = SetupHarness(tmp_path, hsms=None)
    assert next_step(env.flow().read_facts()) is SetupStep.CLUSTER
    facts = env.refreshed_flow().create_cluster(NewCluster("embedded", ()))
    assert "Charges start" in str(view(facts, SetupStep.CLUSTER).missing)
    with pytest.raises(RefusedError, match="cluster is already selected"):
        env.refreshed_flow().create_cluster(NewCluster("embedded", ()))
    assert next_step(env.refreshed_flow().create_hsm(ZONE)) is SetupStep.PAPERS
    refused("an HSM in", lambda: env.refreshed_flow().create_hsm(ZONE))
    flow = env.refreshed_flow()
    plan, cluster_id = flow.tear_down_plan(), flow.cluster_id
    with pytest.raises(RefusedError):
        flow.tear_down(plan, "cluster-other", lambda _s: False, lambda _description, _s: None)
    assert flow.tear_down(plan, cluster_id, lambda _s: False, lambda _description, _s: None)
    assert next_step(flow.facts) is SetupStep.CLUSTER
    assert flow.facts.cluster_id == ""
    events = env.event_names()
    assert [events.count(event) for event in ("cluster_created", "hsm_created")] == [1, 1]
    assert env.plane.asked == ["create", "create_hsm"]


@pytest.mark.long
def test_second_hsm_is_refused_until_cluster_is_activated(tmp_path):
    env = SetupHarness(tmp_path, hsms=1)
    env.placed()
    refused("not yet activated", lambda: env.refreshed_flow().create_hsm(ZONE))
    assert "create_hsm" not in env.plane.asked
    env.refreshed_flow().activate(password_of("admin"))
    assert len(env.refreshed_flow().create_hsm(ZONE).described.hsms) == 2


def test_cluster_with_unsupported_hsm_type_or_mode_is_refused(tmp_path):
    env = SetupHarness(tmp_path, hsms=None)
    flow = SetupFlow(SetupTarget(AwsChoice("eu-central-1"), Local()), env.services())
    with pytest.raises(RefusedError, match="AWS no longer creates clusters") as caught:
        flow.create_cluster(NewCluster("hsm1.medium", ("subnet-1",)))
    assert "New clusters use hsm2m.medium." in str(caught.value)
    assert env.plane.asked == []
    with pytest.raises(HsmRefusedError, match="does not support the mode NON_FIPS"):
        env.refreshed_flow().create_cluster(NewCluster("hsm1.medium", (), "NON_FIPS"))
    assert env.refreshed_flow().create_cluster(NewCluster("hsm2m.medium", (), "NON_FIPS"))


def test_cluster_created_with_invalid_id_is_reported_as_outcome_unknown(tmp_path):
    env, plane = SetupHarness(tmp_path, hsms=None), MemoryPlane()
    plane.now = replace(plane.described, cluster_id="no id")
    env.target = SetupTarget(AwsChoice("eu-central-1"), Local())
    flow = SetupFlow(env.target, replace(env.services(), plane=plane))
    with pytest.raises(HsmOutcomeUnknownError) as caught:
        flow.create_cluster(NewCluster("hsm2m.medium", ("subnet-1",)))
    assert "do not create another one" in str(caught.value.hint)
    assert env.event_names()[-2:] == ["cluster_creation_begun", "cluster_creation_unknown"]
    assert flow.target.cluster_id == ""


def test_hsm_with_unknown_outcome_is_not_requested_again_for_15_minutes(tmp_path):
    env = SetupHarness(tmp_path, hsms=0)
    target = SetupTarget(AwsChoice("eu-central-1", env.cluster_id), Local("/no/such/tool"))

    def again():
        return SetupFlow(target, env.services())

    env.plane.before["create_hsm"] = (
        unknown_outcome()
    )  # the request is lost, so no HSM is listed
    with pytest.raises(HsmOutcomeUnknownError):
        again().create_hsm(ZONE)
    env.clock.move(minutes=14)
    refused("no response was received", lambda: again().create_hsm(ZONE))
    assert env.plane.asked == ["create_hsm"]
    env.clock.move(minutes=2)
    assert len(again().create_hsm(ZONE).described.hsms) == 1


def test_unreachable_control_plane_stops_step_and_adds_no_hsm(env):
    flow = env.refreshed_flow()
    env.plane.silent = unreachable()
    stopped = view(env.flow().read_facts(), SetupStep.CLUSTER)
    assert stopped.status is StepStatus.STOPPED
    assert "No network" in str(stopped.missing)
    with pytest.raises(HsmUnreachableError):
        flow.create_hsm(ZONE)
    assert env.plane.asked == []
    assert not env.places.journal_file.exists()


def test_wait_returns_immediately_if_the_cluster_has_no_pending_change(env):
    states = []
    facts = env.refreshed_flow().wait(
        lambda _s: False, lambda description, _s: states.append(description.state)
    )
    assert states == ["UNINITIALIZED"]
    assert next_step(facts) is SetupStep.PAPERS
    env.plane.overriding_description = replace(facts.described, cluster_id="../../elsewhere")
    facts = env.flow().read_facts()
    assert view(facts, SetupStep.CLUSTER).status is StepStatus.STOPPED
    assert facts.cluster_id == ""


@pytest.mark.long
def test_local_refresh_sends_no_requests_to_the_cluster(env):
    env.placed()
    flow = env.refreshed_flow()
    count = len(env.asked)
    assert flow.read_local_facts() == flow.facts
    assert len(env.asked) == count
    flow.abort()
    assert view(flow.read_facts(), SetupStep.HOST).status is StepStatus.DONE
    env.faults[ListUsers] = fail_before(unreachable())
    host = view(env.flow().read_facts(), SetupStep.HOST)
    assert host.status is StepStatus.NEXT
    assert "No network" in str(host.missing)


def test_actions_are_refused_without_valid_cluster(tmp_path):
    env = SetupHarness(tmp_path, hsms=None)
    refused("No cluster has been chosen", lambda: env.flow().save_config(CLUSTER_CONFIG))
    refused("has not been checked yet", lambda: env.flow().report())
    refused(
        "not a cluster ID",
        lambda: env.by_hand_of("cluster-abc234").choose_cluster("../.."),
    )


def at_aws(env: SetupHarness, plane: MemoryPlane, cluster_id: str = "") -> SetupFlow:
    target = SetupTarget(aws("eu-central-1", cluster_id), Local("/no/such/tool"))
    services = replace(env.services(), plane=plane)
    return SetupFlow(target, services)


def test_aws_cluster_can_be_chosen_from_the_cluster_list(env):
    plane = MemoryPlane("hsm-1", state="UNINITIALIZED")
    flow = at_aws(env, plane)
    assert next_step(flow.read_facts()) is SetupStep.CLUSTER
    assert [cluster.cluster_id for cluster in flow.clusters()] == [CLUSTER]
    facts = flow.choose_cluster(CLUSTER)
    assert flow.target.cluster_id == CLUSTER
    assert facts.described
    assert not env.places.journal_file.exists()
    refused("not a cluster ID", lambda: flow.choose_cluster("cluster-../x"))
    plane.breaks["describe"] = no(ControlPlaneRefusal.ACCESS_DENIED)
    stopped = view(at_aws(env, plane, CLUSTER).read_facts(), SetupStep.CLUSTER)
    assert stopped.status is StepStatus.STOPPED
    assert "It says no." in str(stopped.missing)


def test_manual_setup_does_not_use_control_plane(env):
    flow = env.by_hand()
    assert flow.clusters() == ()
    with pytest.raises(RefusedError, match="set up manually"):
        flow.create_cluster(NewCluster("hsm2m.medium", ("subnet-1",)))
    assert view(flow.read_facts(), SetupStep.CLUSTER).status is StepStatus.PASSED


# --- Waiting for a cluster ---------------------------------------------------------------


@pytest.mark.long
def test_two_windows_cannot_add_same_hsm_twice(tmp_path):
    env = SetupHarness(tmp_path, hsms=0)
    first, second = env.refreshed_flow(), env.refreshed_flow()
    env.places.clusters_folder.mkdir(parents=True)
    with (
        locked(first.folder.with_name(f"{env.cluster_id}.lock")),
        pytest.raises(RefusedError, match="Another window"),
    ):
        second.create_hsm(ZONE)
    first.create_hsm(ZONE)
    refused("an HSM in", lambda: second.create_hsm(ZONE))
    assert env.plane.asked == ["create_hsm"]


class StatesPlane(MemoryPlane):
    """A fake control plane that reports the given cluster states in order.

    If an item in the list is an exception, it is raised once instead.
    """

    def __init__(self, *states):
        super().__init__()
        self.states = list(states)

    def describe(self, cluster_id):
        assert cluster_id == CLUSTER
        state = self.states.pop(0) if len(self.states) > 1 else self.states[0]
        if isinstance(state, Exception):
            raise state
        return replace(self.described, state=state, state_message="As AWS says.")


def is_uninitialised(described):
    return described.state == AwsClusterState.UNINITIALIZED


@pytest.fixture
def waiter():
    return FakeWaiter()


def wait(plane, waiter, **other):
    return wait_for_state(
        plane,
        CLUSTER,
        is_uninitialised,
        pause=waiter.pause,
        on_progress=waiter.on_progress,
        clock_s=waiter,
        **other,
    )


def test_wait_backs_off_up_to_limit_and_reports_every_poll(waiter):
    assert wait(StatesPlane("UNINITIALIZED"), waiter).state == "UNINITIALIZED"
    assert (waiter.pauses, waiter.told) == ([], [("UNINITIALIZED", 0)])
    waiter = FakeWaiter()
    plane = StatesPlane(*["CREATE_IN_PROGRESS"] * 8, "UNINITIALIZED")
    description = wait(plane, waiter, limits=WaitLimits(first_s=2, longest_s=10))
    assert is_uninitialised(description)
    assert waiter.pauses == [2, 3, 4.5, 6.75, 10, 10, 10, 10]
    states, waited = zip(*waiter.told, strict=True)
    assert states == ("CREATE_IN_PROGRESS",) * 8 + ("UNINITIALIZED",)
    assert waited[:3] == (0, 2, 5)


@pytest.mark.parametrize("state", sorted(HOPELESS))
def test_wait_fails_on_terminal_state(waiter, state):
    with pytest.raises(RefusedError, match=state) as caught:
        wait(StatesPlane("CREATE_IN_PROGRESS", state), waiter)
    assert "As AWS says." in str(caught.value)
    assert len(waiter.pauses) == 1


def test_wait_continues_through_unknown_and_non_terminal_states(waiter):
    assert is_uninitialised(wait(StatesPlane("NEWFANGLED", "UNINITIALIZED"), waiter))
    plane = StatesPlane("DELETE_IN_PROGRESS", "UNINITIALIZED")
    assert is_uninitialised(wait(plane, waiter, hopeless=()))


def test_wait_ends_on_exact_timeout_or_cancellation(waiter):
    with pytest.raises(RefusedError, match=r"After 2 minutes, .* CREATE_IN_PROGRESS"):
        wait(StatesPlane("CREATE_IN_PROGRESS"), waiter, limits=WaitLimits(total_s=120))
    assert sum(waiter.pauses) == 120
    waiter = FakeWaiter()
    waiter.cancel_after = 2
    assert wait(StatesPlane("CREATE_IN_PROGRESS"), waiter).state == "CREATE_IN_PROGRESS"
    assert len(waiter.pauses) == 2


@pytest.mark.parametrize(
    "error",
    [unreachable(), no(ControlPlaneRefusal.THROTTLED), no(ControlPlaneRefusal.SERVICE)],
    ids=["no network", "throttled", "service"],
)
def test_wait_tolerates_a_few_consecutive_transient_errors(waiter, error):
    row = [error] * 4
    states = ["CREATE_IN_PROGRESS", *row, "CREATE_IN_PROGRESS", *row, "UNINITIALIZED"]
    assert is_uninitialised(wait(StatesPlane(*states), waiter))
    assert len(waiter.told) == 3


@pytest.mark.parametrize(
    ("states", "error", "pauses"),
    [
        (("CREATE_IN_PROGRESS", *[unreachable()] * 5), HsmUnreachableError, 5),
        ((unreachable(), "UNINITIALIZED"), HsmUnreachableError, 0),
        (("CREATE_IN_PROGRESS", no(ControlPlaneRefusal.ACCESS_DENIED)), HsmRefusedError, 1),
        (("CREATE_IN_PROGRESS", no(ControlPlaneRefusal.NOT_FOUND)), HsmRefusedError, 1),
    ],
    ids=["too many errors", "at the first look", "denied", "no cluster"],
)
def test_wait_raises_if_an_error_is_permanent_is_repeated_or_occurs_on_the_first_poll(
    waiter, states, error, pauses
):
    with pytest.raises(error):
        wait(StatesPlane(*states), waiter)
    assert len(waiter.pauses) == pauses


# --- Deleting a cluster ---


ALL_EVENTS = [
    *("hsm_deletion_begun", "hsm_deleted") * 2,
    *("cluster_deletion_begun", "cluster_deleted"),
]


class TeardownHarness:
    def __init__(self, folder, plane=None):
        self.plane = plane or MemoryPlane("hsm-1", "hsm-2")
        self.waiter = FakeWaiter()
        self.journal = FailingJournal(folder / "journal.jsonl", Clock())

    def go(self, typed=CLUSTER, shown=None):
        waiter = FakeWaiter()
        waiter.cancel_after = self.waiter.cancel_after
        self.waiter = waiter
        step = TearDown(self.plane, self.journal, waiter.pause, waiter.on_progress)
        return step.go(shown or plan(self.plane.described), typed)

    def entries(self):
        """Return the journal's entries, except the initial one."""
        return examine(self.journal.path).entries[1:] if self.journal.path.exists() else ()

    def event_names(self):
        return [entry.event for entry in self.entries()]


@pytest.fixture
def teardown(tmp_path):
    return TeardownHarness(tmp_path)


def test_deletion_plan_lists_which_resources_are_deleted_and_which_are_kept():
    deletion_plan = plan(MemoryPlane("hsm-1", "hsm-2").described)
    for part, step in zip(("hsm-1", "hsm-2", CLUSTER), deletion_plan.steps(), strict=True):
        assert part in str(step)
    stays = " ".join(map(str, deletion_plan.stays()))
    for part in ("Backups", f"/aws/cloudhsm/{CLUSTER}", f"cloudhsm-{CLUSTER}-sg", "journal"):
        assert part in stays
    assert "cannot be undone" in str(deletion_plan.undo())
    embedded = plan(MemoryPlane().described, is_real=False)
    assert "Backups" not in " ".join(map(str, embedded.stays()))
    assert "backup" not in str(embedded.undo())
    deleted = replace(MemoryPlane().described, hsms=(HsmDescription("hsm-1", "DELETED"),))
    assert plan(deleted).hsms == ()


def test_teardown_deletes_hsms_in_order_and_then_cluster(teardown):
    assert teardown.go(f" {CLUSTER}\n")  # whitespace around the ID is ignored
    assert teardown.plane.asked == ["hsm-1", "hsm-2", CLUSTER]
    assert teardown.event_names() == ALL_EVENTS
    assert [
        dict(entry.facts) for entry in teardown.entries() if entry.event == "hsm_deleted"
    ] == [
        {"cluster": CLUSTER, "hsm": "hsm-1"},
        {"cluster": CLUSTER, "hsm": "hsm-2"},
    ]
    assert len(teardown.waiter.told) > 6


@pytest.mark.parametrize("typed", ["", "cluster-other", CLUSTER.upper(), CLUSTER[:-1]])
def test_teardown_deletes_nothing_if_typed_id_differs(teardown, typed):
    refused("nothing was deleted", lambda: teardown.go(typed))
    assert teardown.plane.asked == []
    assert teardown.event_names() == []


def test_teardown_deletes_nothing_if_hsm_was_added_after_plan(teardown):
    shown = plan(teardown.plane.now)
    teardown.plane.now = replace(
        teardown.plane.now, hsms=(*teardown.plane.now.hsms, HsmDescription("hsm-new", "ACTIVE"))
    )
    refused("hsm-new", lambda: teardown.go(shown=shown))
    assert teardown.plane.asked == []


def test_teardown_of_already_deleted_cluster_succeeds(teardown):
    shown = plan(teardown.plane.now)
    teardown.plane.now = None
    assert teardown.go(shown=shown)
    assert teardown.event_names() == []


def test_teardown_waits_for_hsm_being_deleted_in_any_cluster_state(tmp_path):
    plane = MemoryPlane("hsm-1", "hsm-2")
    plane.delete_hsm(CLUSTER, "hsm-1")
    plane.now = replace(plane.described, state=AwsClusterState.ACTIVE)
    assert TeardownHarness(tmp_path, plane).go()
    assert plane.asked == ["hsm-1", "hsm-2", CLUSTER]
    plane = MemoryPlane()
    plane.delete_cluster(CLUSTER)
    going = (HsmDescription("hsm-1", "DELETE_IN_PROGRESS"),)
    plane.now = replace(plane.described, hsms=going)
    assert TeardownHarness(tmp_path / "again", plane).go()
    assert plane.asked == [CLUSTER]
    degraded = MemoryPlane("hsm-1", state=AwsClusterState.DEGRADED)
    assert TeardownHarness(tmp_path / "degraded", degraded).go()


@pytest.mark.parametrize("pauses", range(1, 7))
def test_cancelled_teardown_resumes_where_it_stopped(teardown, pauses):
    teardown.waiter.cancel_after = pauses
    assert not teardown.go()
    teardown.waiter.cancel_after = None
    assert teardown.go()
    assert teardown.plane.asked == ["hsm-1", "hsm-2", CLUSTER]
    assert teardown.event_names() == ALL_EVENTS


@pytest.mark.parametrize("what", ["hsm-1", "hsm-2", CLUSTER])
def test_teardown_error_is_journalled_and_teardown_can_resume(teardown, what):
    for error in (no(ControlPlaneRefusal.ACCESS_DENIED), unreachable()):
        teardown.plane.breaks[what] = error
        with pytest.raises(type(error)):
            teardown.go()
        assert teardown.event_names()[-1].endswith("deletion_refused")
    teardown.plane.loses_answer_of = what
    with pytest.raises(HsmOutcomeUnknownError):
        teardown.go()
    assert teardown.event_names()[-1].endswith("deletion_unknown")
    assert teardown.go()
    assert teardown.plane.asked == ["hsm-1", "hsm-2", CLUSTER]


@pytest.mark.parametrize("event", ["hsm_deletion_begun", "cluster_deletion_begun"])
def test_deletion_is_not_sent_if_journal_cannot_be_written(teardown, event):
    teardown.journal.fails_at = (event,)
    with pytest.raises(JournalError):
        teardown.go()
    assert (CLUSTER in teardown.plane.asked, len(teardown.plane.asked)) == (
        False,
        2 * (event[0] == "c"),
    )


def test_teardown_does_not_treat_access_denied_as_deleted(teardown):
    teardown.plane.breaks["describe"] = no(ControlPlaneRefusal.ACCESS_DENIED)
    with pytest.raises(HsmRefusedError):
        teardown.go()
    assert teardown.plane.asked == []
