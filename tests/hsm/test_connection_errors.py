# SPDX-License-Identifier: Apache-2.0
"""Tests for the error that is raised when a cloudhsm-cli session fails."""

import pytest

from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmSessionLostError,
    UnexpectedAnswerError,
)
from approver_gui.hsm import connection_errors
from approver_gui.hsm.connection_errors import BrokenSessionError
from approver_gui.hsm.requests import GenerateToken, ListUsers, LogOut, Request
from approver_gui.hsm.tool_host import WaitCancelledError
from approver_gui.hsm.types import Service
from approver_gui.text import say
from tests.hsm.requests_of_all_kinds import LINES

WHY = BrokenSessionError(say("cloudhsm-cli has exited."))
ODD = BrokenSessionError(say("The tool said {word}.").format(word="\x1b[2J"), is_puzzling=True)
OF_A_SESSION = (GenerateToken, LogOut)
CHANGES = [
    request for request, _ in LINES if request.changes and not isinstance(request, OF_A_SESSION)
]
QUERIES = [
    request for request, _ in LINES if not request.changes or isinstance(request, OF_A_SESSION)
]


@pytest.mark.parametrize("request_", CHANGES, ids=lambda request: type(request).__name__)
def test_connection_failure_after_sending_a_change_gives_unknown_outcome_and_a_hint(request_):
    for fault in (WHY, ODD):
        error = connection_errors.broken(request_, "the line", fault)
        assert type(error) is HsmOutcomeUnknownError
        assert '"the line" was sent and may have been executed' in str(error.detail)
        assert str(error.hint).startswith("Do not repeat the command.")
        assert "check the state of the cluster" not in str(error.hint)


@pytest.mark.parametrize("request_", QUERIES, ids=lambda request: type(request).__name__)
def test_failure_after_sending_a_query_raises_session_lost_or_unexpected_answer(request_):
    assert type(connection_errors.broken(request_, "the line", WHY)) is HsmSessionLostError
    error = connection_errors.broken(request_, "the line", ODD)
    assert type(error) is UnexpectedAnswerError
    assert "\\u{1b}[2J" in str(error)


def test_error_reports_a_change_as_executed_if_cloudhsm_cli_acknowledged_it():
    error = connection_errors.unclear_success(CHANGES[0], "the line", ODD)
    assert type(error) is HsmOutcomeUnknownError
    assert 'acknowledged "the line", so it was executed' in str(error)
    looked = connection_errors.unclear_success(ListUsers(), "x", ODD)
    assert type(looked) is UnexpectedAnswerError


def test_lost_token_error_advises_requesting_new_token():
    for judge in (connection_errors.broken, connection_errors.unclear_success):
        error = judge(GenerateToken(Service.USER), "x", WHY)
        assert type(error) is HsmSessionLostError
        assert "no longer valid. Request a new one" in str(error.detail)
        assert "request a new token" in str(error.hint)


def test_change_request_without_its_own_recovery_hint_gets_the_generic_hint():
    class New(Request[None]):
        changes = True

    assert "check the state of the cluster" in str(connection_errors.broken(New(), "x", WHY))


@pytest.mark.parametrize(
    ("error", "is_puzzling", "why"),
    [
        (WHY, False, "cloudhsm-cli has exited."),
        (WaitCancelledError(), False, "The session was aborted on this computer."),
        (UnexpectedAnswerError(say("Odd"), say("The facts."), say("Act.")), True, "The facts."),
        (OSError(28, "No space left"), False, "[Errno 28] No space left."),
    ],
)
def test_fault_of_preserves_original_message(error, is_puzzling, why):
    fault = connection_errors.fault_of(error)
    assert (fault.is_puzzling, str(fault.why)) == (is_puzzling, why)
