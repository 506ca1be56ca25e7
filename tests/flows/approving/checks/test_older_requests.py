# SPDX-License-Identifier: Apache-2.0
"""Tests for two versions of a payment run whose requests are reviewed in either order."""

import pytest

from approver_gui.errors import RefusedError
from tests.flows.approving.payment_attempts import (
    NEW_AMOUNT,
    SALARIES,
    PaymentApprover,
    message_of,
    send_payments,
)
from tests.flows.approving.reviews import flagged_checks, withdraw_review
from tests.flows.harness import ACKNOWLEDGED


@pytest.fixture
def approver(tmp_path):
    return PaymentApprover(tmp_path)


@pytest.fixture
def requests(approver):
    """Return the paths of a request and of its correction, which is one second newer."""
    older = send_payments(approver, SALARIES, "older", is_request=True)
    return older, send_payments(approver, NEW_AMOUNT, "newer", is_request=True)


def test_older_request_warns_if_the_newer_one_is_accepted(approver, requests):
    older, newer = requests
    approver.approve(approver.flow.open(newer))
    (acceptance,) = approver.flow.awaiting_token()

    opened = approver.restart().open(older)

    assert flagged_checks(opened) == {"S10"}
    assert "If newer.csv was signed" in message_of(opened, "S10")
    with pytest.raises(RefusedError):
        approver.approve(opened)
    assert [*approver.flow.awaiting_token()] == [acceptance]
    approver.approve(opened, ACKNOWLEDGED)
    (replacement,) = approver.flow.awaiting_token()
    assert replacement.content != acceptance.content


def test_newer_request_warns_if_the_older_one_is_accepted(approver, requests):
    older, newer = requests
    approver.approve(approver.flow.open(older))
    approver.clock.move(hours=1)

    opened = approver.flow.open(newer)

    assert flagged_checks(opened) == {"S10"}
    assert "Resembles older.csv: accepted at" in message_of(opened, "S10")
    approver.approve(opened, ACKNOWLEDGED)
    assert len(approver.flow.awaiting_token()) == 1


def test_older_request_has_no_warning_if_the_newer_acceptance_is_withdrawn(approver, requests):
    older, newer = requests
    approver.approve(approver.flow.open(newer))
    withdraw_review(approver)

    opened = approver.flow.open(older)

    assert "Resembles newer.csv: acceptance withdrawn" in message_of(opened, "S10")
    assert not flagged_checks(opened)
