# SPDX-License-Identifier: Apache-2.0
"""Tests for ceremonies on a cluster that differs from the simulator's assumptions."""

from dataclasses import replace

import pytest

from approver_gui.errors import HsmRefusedError
from approver_gui.flows.ceremony.model import Executed, TokenUnusable, status_of
from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    CreateUserOperation,
    RemoveMfaOperation,
    SetQuorum,
)
from approver_gui.flows.ceremony.operations.kinds import UnshareKeyFrom
from approver_gui.hsm import requests
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import Role, Service
from approver_gui.signing.checks import Verdict, check_without_clock
from tests.flows.cluster_harness import fail_before, lost_session, password_of, public_key_of
from tests.hsm.approvers import public_pem


def warnings_of(token) -> dict[str, Verdict]:
    findings = check_without_clock(token)
    return {it.check_id: it.verdict for it in findings if it.verdict is not Verdict.GOOD}


def result_of(coordinator, operation) -> str:
    return str(coordinator.flow.run(operation).runs[-1].stage.receipt.message)


def new_password():
    return ChangePasswordOperation("user2", Role.CRYPTO_USER, password_of("another"))


@pytest.mark.parametrize("is_new", [True, False])
def test_user_change_warns_if_it_missed_an_hsm(coordinator, is_new):
    coordinator.log_in("admin")
    assert "inconsistent" not in result_of(coordinator, new_password())
    coordinator.cluster.set_fault(Fault(FaultKind.HSM_MISSING, 1))
    creation = CreateUserOperation("joiner", Role.CRYPTO_USER, password_of("another"))
    operation = creation if is_new else new_password()
    assert f"lists {operation.username} as inconsistent" in result_of(coordinator, operation)
    assert status_of(coordinator.state.runs[-1].stage).verdict is Verdict.DOUBT


def test_password_change_reports_a_removed_quorum_key_once(coordinator):
    coordinator.log_in("admin")
    assert "quorum key" not in result_of(coordinator, new_password())
    coordinator.cluster.set_fault(Fault(FaultKind.PASSWORD_DROPS_KEY))
    assert "removed the quorum key of user2" in result_of(coordinator, new_password())
    assert status_of(coordinator.state.runs[-1].stage).verdict is Verdict.DOUBT
    assert "quorum key" not in result_of(coordinator, new_password())


def test_password_change_asks_for_a_check_if_the_session_ends_afterwards(coordinator):
    def change(hsm, request):
        coordinator.faults[requests.ListUsers] = fail_before(lost_session())
        return hsm.ask(request)

    coordinator.log_in("admin")
    coordinator.faults[requests.ChangePassword] = change
    assert "that user2 still has a quorum key" in result_of(coordinator, new_password())


def test_own_password_change_succeeds_if_it_ends_the_login(coordinator):
    coordinator.cluster.set_fault(Fault(FaultKind.PASSWORD_ENDS_SESSION))
    coordinator.log_in("user2")
    assert result_of(coordinator, new_password()).startswith("Completed")


def test_mfa_is_removed_if_the_cluster_needs_change_quorum(coordinator):
    cluster, where = coordinator.cluster, "crypto-user/user2"
    account = replace(cluster.state.accounts[where], mfa_key=public_pem("user2"))
    cluster.state = replace(cluster.state, accounts={**cluster.state.accounts, where: account})
    cluster.set_fault(Fault(FaultKind.MFA_NEEDS_CHANGE_QUORUM))
    coordinator.log_in("admin")
    operation = RemoveMfaOperation("user2", Role.CRYPTO_USER, password_of("another"))
    assert "removed the quorum key of user2" in result_of(coordinator, operation)
    assert cluster.state.accounts[where].mfa_key is None


def test_refusal_ends_the_ceremony_only_if_it_used_up_the_token(coordinator):
    coordinator.log_in()
    ceremony = coordinator.ready()
    coordinator.cluster.set_fault(Fault(FaultKind.HSM_MISSING, 1))
    with pytest.raises(HsmRefusedError, match="two HSMs"):
        coordinator.execute(ceremony)
    coordinator.cluster.set_fault(Fault(FaultKind.REFUSAL_USES_TOKEN))
    assert isinstance(coordinator.execute(ceremony), TokenUnusable)


def test_public_key_option_is_suggested_if_only_the_owner_can_export(coordinator):
    coordinator.cluster.set_fault(Fault(FaultKind.PUBLIC_KEY_OWNER_ONLY))
    coordinator.log_in("user2")
    with pytest.raises(HsmRefusedError) as caught:
        coordinator.request()
    assert "--public-key" in str(caught.value.hint)
    pem = public_key_of(coordinator.cluster.state, "release-key")
    ceremony = coordinator.ready(replace(coordinator.a_signing(), public_pem=pem))
    assert isinstance(coordinator.execute(ceremony), Executed)


@pytest.mark.parametrize(
    ("kind", "check_id"),
    [(FaultKind.OTHER_SERVICE_CODES, "T4"), (FaultKind.OTHER_TOKEN_LAYOUT, "T2")],
)
@pytest.mark.parametrize("username", ["admin", "user1"])
def test_undocumented_tokens_work_with_a_warning(coordinator, kind, check_id, username):
    coordinator.raise_m()
    coordinator.cluster.set_fault(Fault(kind))
    coordinator.log_in(username)
    if username == "admin":
        ceremony = coordinator.ready(SetQuorum(Service.QUORUM, 3))
    else:
        ceremony = coordinator.ready(UnshareKeyFrom(coordinator.key("release-key"), "user3"))
    assert warnings_of(ceremony.token) == {check_id: Verdict.DOUBT}
    assert isinstance(coordinator.execute(ceremony), Executed)


@pytest.mark.parametrize(
    ("claimed", "verdict"), [("cluster", Verdict.DOUBT), ("user", Verdict.STOP)]
)
def test_code_4_contradicts_only_a_service_with_a_published_code(coordinator, claimed, verdict):
    coordinator.raise_m()
    coordinator.log_in("admin")
    token = coordinator.request(SetQuorum(Service.QUORUM, 3)).token
    assert warnings_of(token) == {}
    assert warnings_of(replace(token, service=claimed)) == {"T4": verdict}


def test_signing_works_after_references_change(coordinator):
    coordinator.log_in()
    old = coordinator.key("release-key")
    coordinator.cluster.set_fault(Fault(FaultKind.REFERENCES_CHANGE))
    coordinator.flow.session.read_cluster_state()
    assert coordinator.key("release-key") != old
    assert isinstance(coordinator.execute(coordinator.ready()), Executed)
