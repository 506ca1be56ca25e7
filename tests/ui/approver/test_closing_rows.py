# SPDX-License-Identifier: Apache-2.0
"""Tests for what the inbox says before an approval is closed without a receipt."""

from PySide6.QtWidgets import QMessageBox

from approver_gui.ui.approver.inbox_dialogs import OperationDialog
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.approver.requests import first_inbox_row, inbox_states
from tests.ui.coordinator.chosen_files import OLD

TRUSTED = "The payees in this file stay trusted unless you reject it."


def approve(approver, payload):
    approver.drives.append(approver.drive)
    (folder := approver.drive / "key-usage-payment-0123abcd").mkdir()
    token = key_token()
    approver.open_files(write_token(folder, token, a_sheet(token, payload), payload))
    approver.approve("Checked by phone")
    approver.click(approver.page.done.next)
    approver.clock.move(minutes=11)  # Until then, the row offers to return the reply.


def closing_question(approver):
    """Click Close without receipt, go back, and return the question and the row's dialog."""
    assert inbox_states(approver) == ["Waiting for receipt"]
    approver.click(first_inbox_row(approver).open)
    dialog = approver.dialog(OperationDialog)
    texts = []
    approver.when_modal(QMessageBox, lambda box: texts.append(box.text()))
    approver.click(dialog.primary)
    return texts[0], dialog


def test_closing_a_payment_file_mentions_its_payees_until_it_is_rejected(approver):
    approve(approver, OLD)
    question, dialog = closing_question(approver)
    assert TRUSTED in question
    assert "first ask someone who sees the bank account" in question
    assert "only if it has no receipt and was not signed or paid" in question
    assert "ends the warnings about repeated amounts for this file" in question
    approver.click(dialog.show_file)
    rejection = approver.ask_to_reject()
    rejection.reason.setText("The account is wrong")
    rejection.passphrase.setText(PASSPHRASE)
    approver.click(rejection.primary)
    approver.click(approver.page.done.next)
    assert TRUSTED not in closing_question(approver)[0]


def test_closing_another_file_mentions_no_payees(approver):
    approve(approver, b"Release notes\n")
    assert "payees" not in closing_question(approver)[0]
