# SPDX-License-Identifier: Apache-2.0
"""Tests for the advice after a stop, which the window and ``sign`` share."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checks.preconditions import (
    UnseenConsent,
    require_signable,
    stop_advice,
)
from approver_gui.signing.checks import stop
from approver_gui.text import say
from tests.flows.approving.operation import key_token, without_sheet, write_token
from tests.flows.harness import USER1
from tests.tokens.policies import a_policy_token


@pytest.fixture
def opened(approver):
    return without_sheet().opened(approver)


def with_stops(opened, *check_ids):
    return replace(opened, findings=tuple(stop(it, say("It differs.")) for it in check_ids))


def hint_of(opened, overrule=""):
    decision = replace(USER1, overrule=overrule)
    with pytest.raises(RefusedError) as caught:
        require_signable(opened, opened, decision, UnseenConsent.NOT_ASKED)
    return str(caught.value.hint)


def test_new_token_is_advised_if_it_can_end_every_stop(opened):
    stopped = with_stops(opened, "T3", "T5", "T6", "T10", "S1", "S4", "S7", "X1")
    assert str(stop_advice(stopped)) == "Ask the coordinator for a new token."
    assert hint_of(stopped).startswith("Request a new token.")


def test_other_stops_name_their_own_remedy(opened):
    transactions = (f"X{number}" for number in range(2, 15))
    for check_id in (
        "P2",
        "P3",
        "S3",
        "S5",
        "S15",
        "T16",
        "K1",
        "K2",
        "K3",
        "V1",
        *transactions,
    ):
        stopped = with_stops(opened, "T3", check_id)
        hint = hint_of(stopped)
        assert hint.startswith(f"{stop_advice(stopped)} The manual explains {check_id}.")
        assert "token" not in hint
    assert "unchanged file" in hint_of(with_stops(opened, "S3"))


def test_damaged_token_is_not_blamed_on_its_requester(approver):
    token = key_token()
    damaged = replace(token, approval_data=token.approval_data[:-1] + b"!")
    opened = approver.flow.open(write_token(approver.drive, damaged))
    stopped = replace(opened, findings=(*opened.findings, stop("T16", say("Not decoded."))))
    assert str(stop_advice(stopped)) == "Ask the coordinator for a new token."


def test_policy_change_never_gets_the_advice_for_a_token(opened):
    stopped = with_stops(replace(opened, token=a_policy_token()), "S1")
    assert str(stop_advice(stopped)) == "Reject it and give your reason."


def test_reason_that_is_too_short_is_explained(opened):
    assert "at least 3 characters" in hint_of(with_stops(opened, "S3"), "ok")
    assert "at least 3 characters" not in hint_of(with_stops(opened, "S3"))
