# SPDX-License-Identifier: Apache-2.0
"""Tests for loading a baseline and editing a key profile in the approver's window."""

import pytest
from PySide6.QtWidgets import QMessageBox

from approver_gui.flows.approving.profiles.editing import read_baseline_files
from approver_gui.payloads.formats import Purpose
from approver_gui.ui.approver.profile_dialogs import BaselineDialog, KeyProfileDialog
from tests.flows.approving.operation import write_payload
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.payments.accounts import salary_rows
from tests.payloads.real_life import due_on, payments
from tests.ui.approver.baseline_steps import offer_baseline, open_salaries
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early

pytestmark = pytest.mark.long


def test_baseline_updates_the_open_review(approver):
    open_salaries(approver)
    review = approver.page.review
    assert "Nothing to compare with" in visible_text(review.no_history)
    dialog = offer_baseline(approver, (payments(salary_rows(8)), "last month.xml"))
    assert "last month.xml: " in visible_text(dialog)
    dialog.limit.limit.setText("5000")
    dialog.limit.cap.setText("15000")
    approver.click(dialog.primary)
    assert not review.no_history.isVisible()
    assert review.warning.title == "Account changed: Person 4"
    assert review.warning.property("panel") == "urgent"
    assert review.content.table.rows.rows[0] == 3
    assert "120.00" in review.heading_notes.text()


def test_baseline_refuses_the_reviewed_payload_and_other_files_by_name(approver):
    payload = open_salaries(approver)
    dialog = offer_baseline(approver, (payload + b"\n", "copy.xml"))
    assert "copy.xml has the same payments" in visible_text(dialog.message_bar)
    dialog.add(
        [
            approver.write_file(payments(salary_rows(2)), "good.xml"),
            approver.write_file(b"Hi", "bad.txt"),
        ]
    )
    approver.settle()
    assert "bad.txt" in visible_text(dialog.message_bar)
    assert not dialog.primary.isEnabled()
    assert approver.context.approving.profiles.all() == ((), ())


def test_purpose_warning_links_to_the_profile(approver):
    open_salaries(approver)
    review = approver.page.review
    for link, purpose in (
        (review.card.profile, Purpose.CERTIFICATES),
        (review.warning.profile, Purpose.ANY),
    ):
        assert link.isVisible()
        approver.click(link)
        dialog = approver.dialog(KeyProfileDialog)
        dialog.purpose.choose(purpose)
        approver.click(dialog.primary)
        assert approver.page.state.profile.purpose is purpose
    assert not review.warning.profile.isVisible()


def test_profile_can_be_created_without_an_open_file(approver):
    approver.page.edit_profile()
    dialog = approver.dialog(KeyProfileDialog)
    dialog.reference.setText("0x220e")
    dialog.requester.setText("not a name")
    approver.click(dialog.primary)
    assert "not a valid HSM user name" in visible_text(dialog.message_bar)
    dialog.requester.setText("anna")
    approver.click(dialog.primary)
    ((profile,), _damaged) = approver.context.approving.profiles.all()
    assert (profile.key.reference, profile.requester) == ("0x220e", "anna")


def test_second_profile_for_a_key_reference_needs_confirmation(approver):
    profiles = approver.context.approving.profiles
    profiles.set(profiles.resolve("0x220e", "Payments"))
    approver.page.edit_profile()
    dialog = approver.dialog(KeyProfileDialog)
    dialog.key.choose("")
    dialog.reference.setText("0x220e")
    dialog.cluster.setText("Paymnets")
    choices = QMessageBox.StandardButton
    for answer, count in ((choices.Cancel, 1), (choices.Discard, 2)):
        asked = approver.answer(answer)
        approver.click(dialog.primary)
        assert (len(asked), len(profiles.all()[0])) == (1, count)


def test_first_approval_creates_the_profile(approver):
    open_salaries(approver)
    approver.approve()
    ((profile,), _damaged) = approver.context.approving.profiles.all()
    assert profile.purpose is Purpose.PAYMENTS
    assert profile.requester == ""


def test_ticked_requester_is_saved_only_with_a_signature_and_can_be_removed(approver):
    profiles = approver.context.approving.profiles
    open_salaries(approver)
    dialog = approver.ask_to_approve()
    dialog.location.set_open(True)
    assert dialog.only_requester.isVisible()
    assert "user9" in dialog.only_requester.text()
    dialog.only_requester.click()
    dialog.passphrase.setText("not the passphrase")
    approver.click(dialog.primary)
    assert profiles.all() == ((), ())
    dialog.passphrase.setText(PASSPHRASE)
    approver.click(dialog.primary)
    ((profile,), _damaged) = profiles.all()
    assert (profile.requester, profile.purpose) == ("user9", Purpose.PAYMENTS)

    approver.open_files(write_payload(approver.drive / "next", "notes.txt", b"Notes\n", hsms=2))
    dialog = approver.ask_to_approve()
    dialog.location.set_open(True)
    assert not dialog.only_requester.isVisible()
    dialog.reject()
    approver.page.edit_profile()
    editor = approver.dialog(KeyProfileDialog)
    editor.requester.clear()
    approver.click(editor.primary)
    assert profiles.find(profile.key).profile.requester == ""


def test_columns_can_be_chosen_for_a_table_that_is_not_recognised(approver):
    open_salaries(approver)
    table = "Wer;Wohin\nPerson 4;12345678\nPerson 5;\nPerson 6;22345678\n"
    dialog = offer_baseline(approver, (table.encode(), "list.csv"))
    assert not dialog.primary.isEnabled()
    for role, column in (("name", 0), ("accounts", 1)):
        box = dialog.details.columns[role]
        box.choose((column,))
        box.activated.emit(box.currentIndex())
    approver.settle()
    assert dialog.details.samples.rows.rows[0][:2] == ("Person 4", "12345678")
    assert "New payees: 2. Changed accounts: 0. Skipped rows: 1." in visible_text(dialog)
    approver.click(dialog.primary)
    assert "Account changed" in approver.page.review.warning.title


def test_removing_a_profile_needs_confirmation_and_keeps_the_history(approver):
    open_salaries(approver)
    approver.approve()
    profiles = approver.context.approving.profiles
    files = read_baseline_files(
        [approver.write_file(payments(salary_rows(2)), "last month.xml")]
    )
    profiles.learn(profiles.all()[0][0].key, files, approver.context.clock())
    approver.page.edit_profile()
    dialog = approver.dialog(KeyProfileDialog)
    choices = QMessageBox.StandardButton
    for answer, count in ((choices.Cancel, 1), (choices.Discard, 0)):
        asked = approver.answer(answer)
        approver.click(dialog.remove)
        assert (len(asked), len(profiles.all()[0]), profiles.all()[1]) == (1, count, ())
    approver.open_files(
        write_payload(approver.drive / "next", "next.xml", due_on(payments(salary_rows(8))))
    )
    assert approver.page.state.profile is None
    assert approver.page.review.warning.title == "Account changed: Person 4"
    approver.page.edit_profile()
    assert not approver.dialog(KeyProfileDialog).remove.isVisible()


def test_table_can_be_read_as_a_list_or_as_payments(approver):
    open_salaries(approver)
    table = "Name;Account number;Turnover\nPerson 4;12345678;900.00\nPerson 6;22345678;70.00\n"
    dialog = offer_baseline(approver, (table.encode(), "list.csv"))
    box = dialog.details._read_as
    assert box.currentText() == "Payee list, without amounts"
    for index, count in ((1, 2), (0, 0)):
        box.setCurrentIndex(index)
        box.activated.emit(index)
        approver.settle()
        assert box.currentIndex() == index
        assert len(dialog.files[0].preview.comparable_facts.payments) == count


def test_bank_column_can_be_chosen(approver):
    open_salaries(approver)
    table = b"Payee;Agency;Account number\nPerson 4;601613;31926819\n"
    dialog = offer_baseline(approver, (table, "list.csv"))
    assert "without a bank code" in visible_text(dialog)
    box = dialog.details.columns["bank"]
    box.choose((1,))
    box.activated.emit(box.currentIndex())
    approver.settle()
    assert dialog.details.samples.rows.rows[0][1] == "31926819 601613"
    assert "without a bank code" not in visible_text(dialog)


def test_profile_dialog_drops_its_question_if_closed_early(approver):
    approver.page.edit_profile()
    dialog = approver.dialog(KeyProfileDialog)
    dialog.reference.setText("0x220e")
    dialog.load.click()
    assert close_early(approver, dialog) == []
    assert not approver.dialogs(BaselineDialog)


def test_ethereum_fields_are_offered_only_for_a_key_that_may_sign_transactions(approver):
    approver.page.edit_profile()
    dialog = approver.dialog(KeyProfileDialog)
    assert not dialog.assets.isVisible()
    dialog.purpose.choose(Purpose.TRANSACTIONS)
    assert dialog.assets.isVisible()
    dialog.chains.setPlainText("100200=Example,EXA")
    dialog.purpose.choose(Purpose.PAYMENTS)
    assert dialog.assets.isVisible()
