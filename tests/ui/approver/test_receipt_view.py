# SPDX-License-Identifier: Apache-2.0
"""Tests for opening receipts in the approver's window.

They also check that the window states the limits of an approval.
"""

import pytest

from approver_gui.flows.approving.code_exchange import pack_files
from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.qr.series import split
from approver_gui.signing.checks import Verdict
from approver_gui.ui.controls.qr_codes import ReadCodeDialog
from approver_gui.ui.journal.page import PendingApprovalsDialog
from tests.flows.approving.operation import CREATE_USER, PAYLOAD
from tests.flows.approving.receipts import a_receipt, write_request
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


def approve(approver, **options):
    approver.open_files(write_request(approver.drive / "request", **options))
    signed = approver.approve().signed
    return a_receipt(signed.token, signed.sheet)


def test_review_states_that_a_key_usage_token_can_sign_anything(approver):
    approver.open_files(write_request(approver.drive / "request"))
    limit = approver.page.review.limit
    assert "sign anything" in limit.text()
    assert limit.visibleRegion().boundingRect() == limit.rect()
    assert approver.page.state.verdict is Verdict.GOOD
    approver.open_files(CREATE_USER.write_to(approver.drive / "user", 1))
    assert "any operation of this service" in limit.text()


@pytest.mark.parametrize("source", ["file", "folder", "code"])
def test_matching_receipt_is_recorded_and_clears_pending_approval(approver, source):
    data = dump(approve(approver))
    approver.select_page(2)
    journal = approver.controller.journal
    approver.click(journal.show_pending)
    dialog = approver.dialog(PendingApprovalsDialog)
    assert len(dialog.table.rows.rows) == 1
    dialog.close()
    approver.select_page(0)
    if source == "code":
        approver.page.inbox_steps.read_code()
        approver.dialog(ReadCodeDialog).take_texts(split(pack_files({"r.json": data})).texts)
        approver.settle()
    else:
        path = approver.write_file(data, "r.json")
        approver.open_files(path if source == "file" else path.parent)
    assert "The approved key signed what you approved" in visible_text(approver.page.receipt)
    assert (approver.event_names()[-1], approver.outcomes().count("waiting")) == (
        "receipt_matched",
        0,
    )
    approver.click(approver.page.receipt.next)
    assert approver.page.blank.isVisible()
    approver.select_page(2)
    assert not journal.receipts.isVisible()


def test_receipt_for_another_payload_causes_a_stop(approver):
    receipt = approve(approver)
    approver.open_files(
        approver.write_file(dump(a_receipt(receipt.token, receipt.sheet, b"900000")), "r.json")
    )
    assert (
        approver.page.receipt.headline.text() == "This receipt does not match what you approved"
    )
    assert "receipt_matched" not in approver.event_names()
    approver.open_files(approver.write_file(dump(receipt)[:-40], "damaged.json"))
    assert "Invalid receipt" in visible_text(approver.page.message_bar)
    assert not approver.page.receipt.isVisible()


def test_sha384_receipt_is_recorded_only_after_comparison_with_the_payload(approver):
    approver.open_files(
        approver.write_file(dump(approve(approver, hash_name="sha384")), "r.json")
    )
    assert approver.page.match.verdict is Verdict.DOUBT
    approver.choose(approver.write_file(b"another file", "wrong.csv"))
    approver.click(approver.page.receipt.compare)
    assert "This is not the approved file" in visible_text(approver.page.message_bar)
    assert approver.page.match.verdict is Verdict.DOUBT
    approver.choose(approver.write_file(PAYLOAD, "copy.csv"))
    approver.click(approver.page.receipt.compare)
    assert approver.page.match.recorded_at


def test_journal_tab_counts_only_approvals_that_expect_a_receipt(approver):
    approve(approver)
    approver.click(approver.page.done.next)
    approver.open()
    approver.approve()
    approver.select_page(2)
    assert len(approver.book.find("token_signed")) == 2
    assert "Approvals without a receipt: 1" in visible_text(
        approver.controller.journal.receipts
    )
