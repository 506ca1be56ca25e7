# SPDX-License-Identifier: Apache-2.0
"""Tests for what is recorded and reported when an operation is sent to the cluster."""

from contextlib import suppress

import pytest

from approver_gui.errors import HsmRefusedError
from approver_gui.flows.ceremony.model import ReadyToExecute
from approver_gui.hsm.executor_protocol import executor_refusal
from approver_gui.hsm.requests import DeleteUser, ListTokens, ListUsers, Sign
from approver_gui.hsm.types import Role
from approver_gui.text import say
from tests.flows.cluster_harness import (
    CoordinatorHarness,
    alter_response,
    fail_after,
    fail_before,
    hsm_refusal,
    logged_in,
    lost_session,
    unknown_outcome,
)

pytestmark = pytest.mark.linux_only("coordinators need Linux")

DELETED = "The approver user2 is no longer a user on the cluster."


@pytest.fixture
def coordinator(tmp_path):
    harness = CoordinatorHarness(tmp_path)
    harness.log_in()
    return harness


def execution_ids(coordinator):
    entries = (it for it in coordinator.entries() if it.event.startswith("execution_"))
    return [(entry.event, entry.facts.get("operation_id")) for entry in entries]


def delete(coordinator, name):
    logged_in(coordinator.cluster, "admin").ask(DeleteUser(name, Role.CRYPTO_USER))


@pytest.mark.parametrize(
    ("fault", "event"),
    [
        (None, "done"),
        (fail_before(hsm_refusal()), "refused"),
        (fail_after(unknown_outcome()), "unknown"),
    ],
)
def test_each_entry_of_an_execution_has_the_operation_id(coordinator, fault, event):
    ceremony = coordinator.ready()
    coordinator.faults[Sign] = fault
    with suppress(HsmRefusedError):
        coordinator.execute(ceremony)
    assert execution_ids(coordinator) == [
        ("execution_begun", ceremony.operation_id),
        (f"execution_{event}", ceremony.operation_id),
    ]


def test_execution_without_a_token_has_no_operation_id(coordinator):
    coordinator.flow.run(coordinator.a_signing(label="free-key"))
    assert execution_ids(coordinator) == [("execution_begun", None), ("execution_done", None)]


def test_refusal_names_the_deleted_approver_and_a_new_token_succeeds(coordinator):
    ceremony = coordinator.ready()
    delete(coordinator, "user2")
    coordinator.asked.clear()
    with pytest.raises(HsmRefusedError, match=DELETED):
        coordinator.execute(ceremony)
    assert (type(coordinator.asked[-1]), coordinator.asked_for(Sign)) == (ListUsers, 1)
    coordinator.flow.forget(ceremony.id)
    assert coordinator.execute(coordinator.ready(None, "user1", "user3")).receipt.forms


def test_deleted_approver_is_named_if_the_refusal_used_up_the_token(coordinator):
    ceremony = coordinator.ready()
    delete(coordinator, "user2")
    coordinator.faults[ListTokens] = alter_response(lambda _tokens: ())
    assert str(coordinator.execute(ceremony).message).startswith(DELETED)


def test_deleted_approver_is_named_if_an_executor_refuses_first(coordinator):
    ceremony = coordinator.ready()
    delete(coordinator, "user2")
    coordinator.faults[Sign] = fail_before(executor_refusal("E5", say("Too few approvals.")))
    with pytest.raises(HsmRefusedError, match=DELETED):
        coordinator.execute(ceremony)


def test_refusal_is_unchanged_if_the_users_cannot_be_listed(coordinator):
    def sign_and_fail_later(hsm, request):
        coordinator.faults[ListUsers] = fail_before(lost_session())
        return hsm.ask(request)

    ceremony = coordinator.ready()
    delete(coordinator, "user2")
    coordinator.faults[Sign] = sign_and_fail_later
    with pytest.raises(HsmRefusedError) as refusal:
        coordinator.execute(ceremony)
    assert "no longer a user" not in str(refusal.value)
    assert isinstance(coordinator.stage_of(ceremony), ReadyToExecute)
