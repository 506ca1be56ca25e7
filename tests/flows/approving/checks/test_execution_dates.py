# SPDX-License-Identifier: Apache-2.0
"""Tests for the note about execution dates that have passed."""

from datetime import date

import pytest

from approver_gui.payloads.payments.execution_dates import past_dates_note
from approver_gui.payloads.readers import build_preview
from tests.flows.approving.reviews import accept_request, open_token
from tests.payloads.real_life import OTHER_IBAN, order, payer, payment


def is_noted(due: str, heading: str = "Execution date") -> bool:
    data = f"Name;IBAN;Amount;{heading}\nAcme;{OTHER_IBAN};10.00;{due}\n".encode()
    payments = build_preview(data).comparable_facts.payments
    assert payments
    return due in str(past_dates_note(payments, date(2027, 3, 10)) or "")


@pytest.mark.parametrize(
    "due",
    ["2027-03-09", "2027-03-09T23:00:00", "20270309", "9.3.2027", "09.03.27", "02/25/2027"],
)
def test_past_date_is_noted(due):
    assert is_noted(due)


@pytest.mark.parametrize(
    "due", ["2027-03-10", "1.4.2027", "01/04/2027", "04/01/2027", "1999-01-01", "2027-02-30"]
)
def test_date_that_may_not_have_passed_is_not_noted(due):
    assert not is_noted(due)


@pytest.mark.parametrize("heading", ["Invoice date", "Joined"])
def test_other_kind_of_date_is_not_noted(heading):
    assert not is_noted("2020-01-15", heading)


@pytest.mark.parametrize(("days", "count"), [(0, 0), (2, 1)])
def test_date_that_passes_after_the_review_is_a_prominent_note(approver, days, count):
    due = approver.clock().astimezone().date().isoformat()
    data = order(payer(day=f"<Dt>{due}</Dt>") + payment())
    accept_request(approver, data)
    approver.clock.move(days=days)
    opened = open_token(approver, data)
    notes = [it for it in opened.findings if f"clock: {due}" in str(it.words)]
    assert [it.is_note and it.is_featured for it in notes] == [True] * count
    assert opened.is_confirmation
