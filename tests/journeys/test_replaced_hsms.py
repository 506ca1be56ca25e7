# SPDX-License-Identifier: Apache-2.0
"""A new host and a new coordinator, with a roster that names only replaced HSMs."""

from contextlib import closing

import pytest

from approver_gui.tokens.sheet import SheetCluster
from tests.cli.codes import DONE, REFUSED
from tests.features.executor.harness import CLUSTER_NAME, USERS, ExecutorHost
from tests.journeys.executor_client import ExecutorClient

EARLIER = SheetCluster(CLUSTER_NAME, "cluster-here-0123456789ab", ("OLD-1", "OLD-2"))


@pytest.fixture
def host(tmp_path):
    with closing(ExecutorHost(tmp_path)) as host:
        host.roster = host.write_roster("earlier.json", cluster=EARLIER)
        yield host


@pytest.mark.long
def test_roster_is_accepted_after_one_confirmation_on_each_computer(host):
    ended = host.init()
    assert (ended.code, "(P9)" in ended.err) == (REFUSED, True)
    assert host.init("--new-hsms").code == DONE
    coordinator = ExecutorClient(host)
    ended = coordinator.sign()
    assert (ended.code, "--roster and --new-hsms" in ended.err) == (REFUSED, True)
    assert coordinator.sign("--new-hsms").code == DONE
    assert coordinator.sign().code == DONE


def test_roster_with_an_approver_whom_the_cluster_lacks_is_still_refused(host):
    host.roster = host.write_roster("other.json", (*USERS, "user9"), cluster=EARLIER)
    ended = host.init("--new-hsms", "--confirm", "user9")
    assert (ended.code, "(P9)" in ended.err) == (REFUSED, True)
