# SPDX-License-Identifier: Apache-2.0
"""Tests for a new token whose operation the approver has already approved."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.batch.batch_review import BatchReview
from approver_gui.flows.approving.record import records_of
from tests.flows.approving.inbox_harness import InboxHarness
from tests.flows.approving.operation import key_token
from tests.flows.approving.payment_attempts import (
    SALARIES,
    invoices,
    message_of,
    new_operation_folder,
    send_payments,
)
from tests.flows.approving.reviews import flagged_checks, marks_of
from tests.flows.approving.transactions import THREE_INPUTS
from tests.flows.harness import ACKNOWLEDGED


@pytest.fixture
def approver(tmp_path):
    return InboxHarness(tmp_path)


def send_file(approver):
    return [send_payments(approver, SALARIES)]


def send_batch(approver):
    return [send_payments(approver, invoices(first), f"pay-{first}") for first in (1000, 2000)]


def send_transaction(approver):
    folder = new_operation_folder(approver)
    transaction = replace(
        THREE_INPUTS, attempt=int(folder.name[-8:], 16), issued_at=approver.clock()
    )
    return transaction.write(folder)[:1]


def approve_all(approver, paths):
    for path in paths:
        approver.decide(approver.flow.open(path))


@pytest.mark.parametrize("send", [send_file, send_batch, send_transaction])
def test_renewed_token_keeps_its_inbox_row_and_needs_one_acknowledgement(approver, send):
    approve_all(approver, send(approver))
    keys = {row.key for row in approver.inbox(approver.drive).rows}
    approver.clock.move(minutes=11)
    paths = send(approver)

    rows = approver.inbox(approver.drive).rows
    assert [(it.state.name, it.note.name) for it in rows] == [("CONFIRM", "RENEWED")] * len(
        paths
    )
    assert {row.key for row in rows} == keys
    assert {row.file.path for row in rows} == set(paths)
    tokens = tuple(map(approver.flow.open, paths))
    assert all(opened.is_confirmation for opened in tokens)
    assert len(tokens) == 1 or BatchReview.of(tokens).ready == tokens
    for opened in tokens:
        assert flagged_checks(opened) == {"V3"}
        assert "note" not in marks_of(opened, "T13")
        with pytest.raises(RefusedError):
            approver.approve(opened)

    approve_all(approver, paths)
    assert {row.key for row in approver.inbox(approver.drive).rows} == keys


def test_each_renewal_counts_the_approvals_without_a_receipt_which_stay_pending(approver):
    approve_all(approver, send_file(approver))
    for count in (1, 2):
        opened = approver.flow.open(*send_file(approver))
        assert flagged_checks(opened) == {"V3"}
        assert f"receipt: {count}. Each could have signed anything" in message_of(opened, "V3")
        approver.approve(opened, ACKNOWLEDGED)
    assert len(records_of(approver.journal).pending()) == 3


@pytest.mark.parametrize(("days", "is_confirmation"), [(13, True), (14, False)])
def test_approval_counts_as_a_review_for_14_days(approver, days, is_confirmation):
    approver.decide(approver.flow.open(send_payments(approver, b"Release notes\n")))
    approver.clock.move(days=days)
    opened = approver.flow.open(send_payments(approver, b"Release notes\n"))
    assert (opened.is_confirmation, flagged_checks(opened)) == (is_confirmation, {"V3"})


def test_new_warning_on_a_renewed_token_needs_a_full_review(approver):
    approve_all(approver, send_file(approver))
    opened = approver.flow.open(send_payments(approver, SALARIES, reason="S\u0430laries"))
    assert (opened.is_confirmation, flagged_checks(opened)) == (False, {"S11", "V3"})


def test_warning_about_a_token_does_not_carry_to_the_renewed_one(approver):
    for _ in range(2):
        (path,) = send_file(approver)
        approver.clock.move(minutes=11)
        opened = approver.flow.open(path)
        assert marks_of(opened, "T6") == ["doubt"]
        approver.decide(opened)


def test_approval_without_a_sheet_is_no_review_for_the_next_bare_token(approver):
    approver.sign(key_token(hsms=1))
    opened = approver.open(key_token(hsms=2), "second.json")
    assert (opened.review, marks_of(opened, "T13")) == (None, ["note"])
