# SPDX-License-Identifier: Apache-2.0
"""Tests for what the inbox says before an approval is closed without a receipt."""

import pytest
from PySide6.QtWidgets import QMessageBox

from approver_gui.journal import JournalEvent
from approver_gui.ui.approver.inbox.dialogs import OperationDialog
from approver_gui.ui.journal.page import PendingApprovalsDialog
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.ui.approver.requests import first_inbox_row, inbox_states
from tests.ui.coordinator.chosen_files import OLD


def approve(approver, payload):
    approver.drives.append(approver.drive)
    (folder := approver.drive / "key-usage-payment-0123abcd").mkdir()
    token = key_token()
    approver.open_files(write_token(folder, token, a_sheet(token, payload), payload))
    approver.approve("Checked by phone")
    approver.click(approver.page.done.next)
    approver.clock.move(minutes=11)  # Until then, the row offers to return the reply.


def closing_question(approver):
    """Click Close without receipt, go back, and return the question."""
    assert inbox_states(approver) == ["Waiting for receipt"]
    approver.click(first_inbox_row(approver).open)
    dialog = approver.dialog(OperationDialog)
    texts = []
    approver.when_modal(QMessageBox, lambda box: texts.append(box.text()))
    approver.click(dialog.primary)
    return texts[0]


@pytest.mark.long
def test_approval_without_a_receipt_is_listed_by_its_file_name(approver):
    approve(approver, OLD)
    approver.select_page(2)
    approver.click(approver.controller.journal.show_pending)
    rows = approver.dialog(PendingApprovalsDialog).table.model()
    (signed,) = (it for it in approver.entries() if it.event == JournalEvent.TOKEN_SIGNED)
    assert rows.index(0, 3).data() == signed.facts["payload_name"]


@pytest.mark.long
def test_closing_a_payment_file_gives_no_advice_on_rejecting(approver):
    approve(approver, OLD)
    question = closing_question(approver)
    assert "A receipt that arrives later is still checked." in question
    assert "reject" not in question.lower()
