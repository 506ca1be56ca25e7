# SPDX-License-Identifier: Apache-2.0
"""When AWS is queried before a change of users, and what follows a failure."""

from datetime import UTC, datetime, timedelta

import pytest

from approver_gui.features.setup.cluster.aws_answers import cluster_of, no_network
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.running import stops
from approver_gui.flows.cluster.joining_hsms import HsmWatch
from tests.features.setup.cluster.aws_stand_in import a_cluster
from tests.features.setup.runs import CLUSTER, SUBNETS, Run

pytestmark = pytest.mark.linux_only("coordinators need Linux")


class WatchedAws:
    def __init__(self):
        self.now = datetime(2027, 1, 1, tzinfo=UTC)
        self.hsm_state = None
        self.queries = 0
        self.warnings = []
        self.watch = HsmWatch(self.describe, lambda: self.now)

    def describe(self, _cluster_id):
        self.queries += 1
        if self.hsm_state is None:
            raise no_network("test")
        cluster = a_cluster(CreateTimestamp=self.now)
        cluster["Hsms"][0]["State"] = self.hsm_state
        return cluster_of(cluster)

    def is_joining(self, minutes_later, hsm_state=None):
        self.now += timedelta(minutes=minutes_later)
        self.hsm_state = hsm_state
        return bool(self.watch.joining(CLUSTER, self.warnings.append))


def test_failures_cause_one_warning_for_each_login():
    aws = WatchedAws()
    assert not any(aws.is_joining(minutes) for minutes in (0, 1, 5))
    assert (aws.queries, len(aws.warnings), aws.watch.count) == (2, 1, 0)
    aws.watch.forget_failures()
    assert not aws.is_joining(0)
    assert (aws.queries, len(aws.warnings)) == (3, 2)


def test_failed_count_delays_the_next_count_but_not_the_check_before_a_change():
    aws = WatchedAws()
    assert [aws.watch.count_hsms(CLUSTER) for _ in range(2)] == [0, 0]
    assert aws.queries == 1
    assert aws.is_joining(1, "CREATE_IN_PROGRESS")
    assert aws.warnings == []


@pytest.mark.parametrize("end", [(0, "ACTIVE"), (9, None)])
def test_failure_does_not_end_the_wait_for_a_new_hsm(end):
    aws = WatchedAws()
    assert aws.is_joining(0, "CREATE_IN_PROGRESS")
    assert aws.is_joining(1)
    assert not aws.is_joining(*end)
    assert len(aws.warnings) == 1


@pytest.fixture
def finished(tmp_path):
    run = Run(tmp_path, at_aws=True)
    run.until(stops.FinishedStop)
    run.site.edit_plan((SUBNETS, f'id = "{CLUSTER}"\n'))
    return run


@pytest.mark.long
def test_finished_plan_enables_the_query_except_in_a_dry_run(finished):
    store = PlanStore(finished.site.places)
    finished.site.run("--dry-run")
    assert store.plane_of(CLUSTER) is None
    assert "Nothing to do" in finished.site.run().out
    assert store.plane_of(CLUSTER).region == "eu-central-1"


@pytest.mark.long
def test_plan_that_removes_a_user_opens_one_aws_session(finished):
    site = finished.site
    sessions = []

    def open_session(choice):
        sessions.append(choice)
        return finished.plane

    site.aws = open_session
    site.edit_plan(("rehearse = true", 'leaving = ["user3"]'), (', "user3"', ""))
    site.edit_plan(('[[users]]\nname = "user3"\nrole = "crypto-user"\n', ""))
    passwords = {name: f"password of {name}" for name in ("admin", *site.everybody)}
    ended = site.run("--wait", 0, **passwords)
    assert "Signed files from" in ended.out + ended.err
    assert len(sessions) == 1
