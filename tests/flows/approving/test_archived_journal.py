# SPDX-License-Identifier: Apache-2.0
"""Tests that an approver's archived decisions warn, but replace no review."""

from approver_gui.flows.approving.record import records_of
from tests.flows.approving.operation import DESPITE_FINDINGS
from tests.flows.approving.reviews import (
    WRONG_TOTAL,
    accept_request,
    marks_of,
    open_token,
    reject_file,
    send_request,
)


def lengthen(journal):
    """Give the next entries higher numbers than those of the next journal."""
    for _ in range(20):
        journal.record("logged_in")


def test_archived_rejection_warns_until_a_later_acceptance(approver):
    lengthen(approver.journal)
    reject_file(approver, send_request(approver))
    approver.journal.set_aside()
    assert marks_of(open_token(approver), "V4") == ["doubt"]
    accept_request(approver, decision=DESPITE_FINDINGS)
    opened = open_token(approver)
    assert (opened.is_confirmation, marks_of(opened, "V4")) == (True, ["note"])


def test_archived_acceptance_awaits_its_token_but_is_no_review(approver):
    accept_request(approver)
    assert open_token(approver).is_confirmation
    approver.journal.set_aside()
    opened = open_token(approver)
    assert (opened.is_confirmation, marks_of(opened, "V2")) == (False, [])
    assert len(approver.flow.awaiting_token()) == 1
    assert set(marks_of(open_token(approver, WRONG_TOTAL), "V2")) == {"doubt"}
    accept_request(approver)
    assert open_token(approver).is_confirmation


def test_rejection_ends_an_archived_acceptance_with_a_higher_number(approver):
    lengthen(approver.journal)
    accept_request(approver)
    approver.journal.set_aside()
    reject_file(approver, send_request(approver))
    assert approver.flow.awaiting_token() == ()
    assert marks_of(open_token(approver), "V4") == ["doubt"]


def test_archived_approval_warns_and_awaits_its_receipt_but_is_no_review(approver):
    accept_request(approver)
    approver.approve(open_token(approver), DESPITE_FINDINGS)
    assert open_token(approver).is_confirmation
    approver.journal.set_aside()
    opened = open_token(approver)
    assert (opened.is_confirmation, marks_of(opened, "V3")) == (False, ["doubt"])
    (pending,) = records_of(approver.journal).pending(only_expected=True)
    assert pending.archived
