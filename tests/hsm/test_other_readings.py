# SPDX-License-Identifier: Apache-2.0
"""Tests for the driver and a stored cluster under faults that change undocumented behaviour."""

from contextlib import closing
from datetime import UTC, datetime

import pytest

from approver_gui.cli.coordinator.hsm_command import check
from approver_gui.errors import (
    ApproverError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
)
from approver_gui.flows.cluster.cluster_state import ask_cluster_state
from approver_gui.hsm import requests as r
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import Role
from tests.hsm.embedded_child import ChildCluster
from tests.hsm.harness import activated, an_ec_key, as_admin, as_user, password, with_user

pytestmark = pytest.mark.long


@pytest.fixture
def cluster(tmp_path):
    with closing(ChildCluster(tmp_path / "cluster")) as child:
        yield child


def test_no_command_is_sent_that_could_end_cloudhsm_cli(cluster):
    cluster.set_fault(Fault(FaultKind.UNKNOWN_COMMAND_EXITS))
    assert {step.verdict for step in check(cluster.session(), lambda _step: None)} == {"good"}
    hsm = cluster.session()
    assert not ask_cluster_state(hsm.ask, None, datetime.now(UTC)).unanswered
    hsm.ask(r.ListUsers())
    with pytest.raises(ApproverError, match="exited"):
        hsm.ask(r.ListTimeouts())


@pytest.mark.parametrize(
    "request_", [r.Activate(password("admin")), r.LogIn("admin", Role.ADMIN, password("admin"))]
)
def test_no_password_is_sent_if_cloudhsm_cli_needs_another_terminal(cluster, request_):
    cluster.set_fault(Fault(FaultKind.NEEDS_TERMINAL))
    with pytest.raises(HsmUnreachableError, match=r"hidden input.*No password was sent"):
        cluster.session().ask(request_)


def test_unknown_wording_offers_mfa_and_leaves_the_outcome_of_a_change_open(cluster):
    cluster.set_fault(Fault(FaultKind.OTHER_WORDING))
    hsm = cluster.session()
    with pytest.raises(HsmRefusedError, match="Request rejected") as caught:
        hsm.ask(r.LogIn("nobody", Role.ADMIN, password("nobody")))
    assert "log in with MFA" in str(caught.value.hint)
    with pytest.raises(HsmOutcomeUnknownError):
        hsm.ask(r.DeleteUser("nobody", Role.ADMIN))


def test_other_quoting_changes_a_label(cluster):
    activated(cluster)
    hsm = as_user(cluster, with_user(cluster, "user1"))
    cluster.set_fault(Fault(FaultKind.OTHER_QUOTING))
    assert hsm.ask(an_ec_key("a b")).private.label == '"a b"'


def test_hidden_partial_password_change_leaves_the_old_password_valid(cluster):
    activated(cluster)
    change = r.ChangePassword("admin", Role.ADMIN, password("new"))
    hsm = as_admin(cluster)
    cluster.set_fault(Fault(FaultKind.PARTIAL_PASSWORD_HIDDEN))
    cluster.set_fault(Fault(FaultKind.HSM_MISSING, 1))
    hsm.ask(change)
    cluster.set_fault(Fault(FaultKind.HSM_MISSING, 0))
    assert all(user.is_consistent for user in hsm.ask(r.ListUsers()))
    as_admin(cluster).ask(change)
    with pytest.raises(HsmRefusedError):
        as_admin(cluster)


def test_replaced_hsms_have_new_serial_numbers_and_the_same_users(cluster):
    def serials():
        return {it.serial_number for it in hsm.ask(r.DescribeHsms())}

    hsm = cluster.session()
    users, seen = hsm.ask(r.ListUsers()), serials()
    for count in (1, 2, 2):
        cluster.set_fault(Fault(FaultKind.HSM_REPLACED, count))
        assert (len(serials()), len(serials() - seen)) == (2, count)
        assert hsm.ask(r.ListUsers()) == users
        seen |= serials()
    cluster.set_fault(Fault(FaultKind.SHARED_SERIALS))
    assert "5.3G1941-ICM000590" in serials()
