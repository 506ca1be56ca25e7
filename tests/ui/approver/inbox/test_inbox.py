# SPDX-License-Identifier: Apache-2.0
"""Tests for the approver's inbox: its states, receipts, problems and behaviour when polling."""

import shutil
from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFileDialog, QMessageBox, QPushButton

from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.code_exchange import content_of
from approver_gui.flows.approving.inbox.rows import build_inbox, close_without_receipt
from approver_gui.flows.approving.record import OperationRecords, records_of
from approver_gui.flows.approving.replies import ReplyStore
from approver_gui.flows.exchange.operation_names import folder_name
from approver_gui.flows.exchange.watched_folder import PATIENCE_SCANS
from approver_gui.flows.folder_timeout import silent_folder_of, time_limit
from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.journal import Journal, JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.ui.approver.approve_page import ApprovePage
from approver_gui.ui.approver.inbox.dialogs import OperationDialog, ReplyCodeDialog
from approver_gui.ui.approver.inbox.rows import MAX_ROWS
from tests.builders import a_login_token, a_registration_token
from tests.flows.approving.receipts import a_receipt, write_request
from tests.flows.cluster_harness import a_roster
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.approver.requests import (
    confirm,
    first_inbox_row,
    inbox_states,
    poll,
    send_operation,
    send_request,
    send_token,
)
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early

pytestmark = pytest.mark.long


@pytest.fixture
def inbox(approver):
    approver.choose(approver.drive)
    approver.click(approver.page.blank.choose)
    return approver


def approve_from_inbox(inbox):
    """Approve a token that had no review, and return its receipt."""
    write_request(inbox.drive / "key-usage-payment-0123abcd")
    assert inbox_states(inbox) == ["To review"]
    inbox.click(first_inbox_row(inbox).open)
    signed = inbox.approve().signed
    inbox.click(inbox.page.done.next)
    return a_receipt(signed.token, signed.sheet)


def test_countdown_does_not_exceed_a_tokens_lifetime_if_the_clock_is_slow(inbox):
    send_token(inbox, "march")
    inbox.clock.move(hours=-3)
    poll(inbox)
    assert first_inbox_row(inbox).countdown.text() == "10:00 left"


def test_operation_keeps_one_row_and_one_id_from_request_to_approval(approver):
    page = approver.page
    folder = send_operation(approver, "march")
    label = folder.name[-8:]
    approver.drives.append(approver.drive)
    assert inbox_states(approver) == ["To review"]
    approver.click(first_inbox_row(approver).open)
    assert page.queue.operation_id.text() == f"Operation {label}"
    assert approver.approve().path.parent == folder
    assert f"on the USB drive {approver.drive.name}" in page.done.what.text()
    assert page.done.operation_id.text() == f"Operation {label}"
    approver.click(page.done.next)
    assert inbox_states(approver) == ["To confirm"]
    assert f"eject the drive {approver.drive.name}" in first_inbox_row(approver).detail.text()
    approver.click(first_inbox_row(approver).open)
    assert page.done.headline.text() == "Operation accepted"
    approver.click(page.done.next)
    approver.drives.clear()
    assert (inbox_states(approver), first_inbox_row(approver).open.isEnabled()) == (
        ["To confirm"],
        False,
    )
    for number in (1, 2):  # The first token is replaced.
        token = send_token(approver, "march", f"{label}-token-{number}", folder)
    approver.drives.append(approver.drive)
    assert (inbox_states(approver), first_inbox_row(approver).countdown.text()) == (
        ["To confirm"],
        "10:00 left",
    )
    approver.click(first_inbox_row(approver).open)
    assert (page.state.path, page.queue.operation_id.text()) == (token, f"Operation {label}")
    confirm(approver)
    approver.click(page.done.next)
    assert inbox_states(approver) == ["Waiting for receipt"]
    assert "eject the drive" in first_inbox_row(approver).detail.text()
    approver.drives.clear()
    assert inbox_states(approver) == ["Waiting for receipt"]
    assert "eject the drive" not in first_inbox_row(approver).detail.text()
    assert (
        first_inbox_row(approver).name.text(),
        first_inbox_row(approver).row.operation_id,
    ) == (
        "march.txt",
        label,
    )


def test_chosen_folder_is_saved_and_read_after_a_restart(inbox, show):
    send_operation(inbox, "march")
    assert inbox.saved_settings().inbox_folder == str(inbox.drive)
    restarted = show(ApprovePage(inbox.context))
    inbox.bot.waitUntil(lambda: len(restarted.blank.requests.rows) == 1)
    assert not inbox.places.journal_file.exists()


def test_matching_receipt_is_recorded_once_without_being_opened(inbox):
    receipt = approve_from_inbox(inbox)
    assert inbox_states(inbox) == ["Waiting for receipt"]
    inbox.write_file(dump(receipt), "key-usage-payment-0123abcd/0123abcd.receipt.json")
    assert inbox_states(inbox) == ["Done"]
    inbox.click(first_inbox_row(inbox).open)
    assert inbox.page.queue.operation_id.text() == "Operation 0123abcd"
    assert inbox.event_names().count("receipt_matched") == 1


@pytest.mark.parametrize("has_match", [False, True])
def test_mismatching_receipt_returns_the_row_to_review_with_a_stop(inbox, has_match):
    receipt = approve_from_inbox(inbox)
    if has_match:
        inbox.write_file(dump(receipt), "good.json")
        assert inbox_states(inbox) == ["Done"]
    inbox.write_file(dump(a_receipt(receipt.token, receipt.sheet, b"900000")), "r.json")
    assert (inbox_states(inbox), first_inbox_row(inbox).state.property("role")) == (
        ["To review"],
        "stop",
    )
    assert ("receipt_matched" in inbox.event_names()) is has_match
    inbox.click(first_inbox_row(inbox).open)
    assert inbox.page.receipt.headline.text() == "This receipt does not match what you approved"


@pytest.mark.parametrize("has_match", [False, True])
def test_stop_remains_until_it_is_closed_even_without_its_receipt(inbox, has_match):
    receipt = approve_from_inbox(inbox)
    forged = dump(a_receipt(receipt.token, receipt.sheet, b"900000"))
    paths = [inbox.write_file(forged, name) for name in ("r.json", "copy.json")]
    assert inbox_states(inbox) == ["To review"]
    for path in paths:
        path.unlink()
    assert (inbox_states(inbox), first_inbox_row(inbox).state.property("role")) == (
        ["To review"],
        "stop",
    )
    assert inbox.event_names().count("receipt_mismatched") == 1
    inbox.click(first_inbox_row(inbox).open)
    dialog = inbox.dialog(OperationDialog)
    assert "mismatching receipt is no longer available" in visible_text(dialog)
    if has_match:
        dialog.reject()
        inbox.write_file(dump(receipt), "r.json")
        assert (inbox_states(inbox), "receipt_matched" in inbox.event_names()) == (
            ["To review"],
            True,
        )
        inbox.click(first_inbox_row(inbox).open)
        dialog = inbox.dialog(OperationDialog)
    inbox.answer(QMessageBox.StandardButton.Discard)
    inbox.click(dialog.primary)
    assert inbox_states(inbox) == ["Done"]


@pytest.mark.long
def test_automatic_receipt_check_uses_the_short_time_limit(inbox, silence):
    path = inbox.write_file(dump(approve_from_inbox(inbox)), "r.json")
    finder = inbox.page.finder
    finder.changed.connect(lambda: finder.inbox.unchecked and silence(path))
    with time_limit(20):
        inbox_states(inbox)
        assert silent_folder_of(path) is None  # The user can still open it.
    assert silent_folder_of(path)


def test_receipt_for_an_unknown_token_is_reported_only_if_an_own_key_approved_it(inbox):
    receipt = approve_from_inbox(inbox)
    inbox.write_file(dump(receipt), "r.json")
    shutil.rmtree(inbox.drive / "key-usage-payment-0123abcd")
    assert (inbox_states(inbox), inbox.page.finder.inbox.problems) == (["Done"], ())
    files = inbox.page.finder._reader.scanner.files

    def problems(*keys):
        empty = OperationRecords()
        return build_inbox(
            files, (), empty, inbox.clock(), verdicts={}, replies={}, keys=lambda: keys
        ).problems

    own = inbox.store.key_info("user1")
    assert problems(replace(own, public=a_roster().members[-1].key)) == ()
    (problem,) = problems(own)
    assert "r.json has an approval by your key, but this journal has no record" in str(problem)


def test_closing_without_receipt_is_recorded_and_a_late_receipt_is_still_checked(inbox):
    receipt = approve_from_inbox(inbox)
    inbox.click(first_inbox_row(inbox).open)
    dialog = inbox.dialog(OperationDialog)
    for answer in (QMessageBox.StandardButton.Cancel, QMessageBox.StandardButton.Discard):
        assert records_of(inbox.book).pending()
        inbox.when_modal(QMessageBox, lambda box, answer=answer: box.button(answer).click())
        inbox.click(dialog.primary)
    assert (inbox_states(inbox), inbox.event_names()[-1]) == (["Done"], "approval_closed")
    assert not records_of(inbox.book).pending()
    inbox.write_file(dump(a_receipt(receipt.token, receipt.sheet, b"900000")), "r.json")
    assert inbox_states(inbox) == ["To review"]


def test_main_button_of_a_waiting_approval_opens_its_receipt(inbox, tmp_path):
    path = tmp_path / "sent by mail.json"
    path.write_bytes(dump(approve_from_inbox(inbox)))
    inbox.click(first_inbox_row(inbox).open)
    dialog = inbox.dialog(OperationDialog)
    buttons = (it for it in dialog.findChildren(QPushButton) if it.isVisible())
    assert [it for it in buttons if it.property("role") == "primary"] == [dialog.open_receipt]
    assert dialog.focusWidget() is dialog.open_receipt
    folders = []

    def cancel(chooser):
        folders.append(chooser.directory().dirName())
        chooser.reject()

    inbox.when_modal(QFileDialog, cancel)
    inbox.click(dialog.open_receipt)
    assert (folders, dialog.isVisible()) == (["key-usage-payment-0123abcd"], True)

    inbox.choose(path)
    inbox.click(dialog.open_receipt)
    assert inbox.event_names()[-1] == "receipt_matched"


def test_decision_in_another_process_updates_the_row(inbox):
    receipt = approve_from_inbox(inbox)
    assert inbox_states(inbox) == ["Waiting for receipt"]
    close_without_receipt([receipt.token.digest.hex()], inbox.book)
    assert inbox_states(inbox) == ["Done"]


def test_countdowns_come_first_and_expired_tokens_leave_the_open_rows(inbox):
    send_request(inbox, "a")
    send_token(inbox, "b")
    send_token(inbox, "c")
    poll(inbox)
    rows = inbox.page.blank.requests.rows
    assert [row.name.text() for row in rows] == ["2 files: b.txt, c.txt", "a.txt"]
    inbox.clock.move(minutes=10)
    poll(inbox)
    assert [row.needs_approver for row in inbox.page.finder.inbox.rows] == [True, False, False]
    inbox.clock.move(days=1)
    assert inbox_states(inbox) == ["To review", "Expired"]


def test_signed_bare_token_is_finished_but_its_receipt_is_still_checked(inbox, tmp_path):
    path = write_request(tmp_path / "coordinator")
    inbox.write_file(path.read_bytes(), "token.json")
    assert inbox_states(inbox) == ["To review"]
    inbox.click(first_inbox_row(inbox).open)
    token = inbox.approve().signed.token
    inbox.click(inbox.page.done.next)

    assert (inbox_states(inbox), first_inbox_row(inbox).row.needs_approver) == (
        ["Signed"],
        False,
    )
    assert "receipt" not in first_inbox_row(inbox).detail.text()
    assert not records_of(inbox.book).pending(only_expected=True)

    sheet = parse_operation(path.with_name("request.sheet.json").read_bytes())
    inbox.write_file(dump(a_receipt(token, sheet)), "token.receipt.json")
    assert inbox_states(inbox) == ["To review"]
    assert "does not prove how your approval was used" in first_inbox_row(inbox).detail.text()


@pytest.mark.parametrize("is_accepted", [True, False], ids=["accepted", "bare"])
def test_fresh_token_is_offered_and_can_be_approved_if_the_clock_is_fast(inbox, is_accepted):
    if is_accepted:
        send_request(inbox, "march")
    (elsewhere := inbox.folder / "coordinator").mkdir()
    token = send_token(inbox, "march", folder=elsewhere)
    inbox.clock.move(minutes=20)
    if is_accepted:
        poll(inbox)
        inbox.click(first_inbox_row(inbox).open)
        inbox.approve()
        inbox.click(inbox.page.done.next)
        shutil.copy(elsewhere / "march.sheet.json", inbox.drive)
    shutil.copy(token, inbox.drive)

    assert inbox_states(inbox) == ["To confirm" if is_accepted else "To review"]
    assert "by this computer's clock, the token expired" in first_inbox_row(inbox).detail.text()
    assert first_inbox_row(inbox).withdraw.isVisible() is is_accepted
    inbox.click(first_inbox_row(inbox).open)
    findings = inbox.page.state.findings
    warnings = [it for it in findings if it.verdict is not Verdict.GOOD]
    assert [it.check_id for it in warnings] == (["T6", "S4"] if is_accepted else ["T6"])
    assert all("By this computer's clock" in str(it.words) for it in warnings)
    dialog = inbox.ask_to_approve()
    dialog.reason.setText("This computer's clock is fast")
    dialog.passphrase.setText(PASSPHRASE)
    inbox.click(dialog.primary)
    inbox.click(inbox.page.done.next)
    assert inbox_states(inbox) == ["Waiting for receipt" if is_accepted else "Signed"]


def test_registration_is_listed_but_never_opened_with_other_files(inbox):
    registration = inbox.write_file(a_registration_token(), "registration.json")
    inbox.write_file(a_login_token(), "login.json")
    send_request(inbox, "a")
    assert inbox_states(inbox) == ["To review", "To review"]
    for index in range(2):
        inbox.click(inbox.page.blank.requests.rows[index].open)
        assert (isinstance(inbox.page.state, TokenOpened), inbox.page.batch) == (True, None)
        inbox.page.clear_queue()
        inbox.settle()
    assert registration in [row.file.path for row in inbox.page.finder.inbox.rows]


def test_incomplete_file_is_skipped_at_first_and_reported_if_it_stays_incomplete(inbox):
    path, problems = send_request(inbox, "a"), inbox.page.blank.problems
    data = path.read_bytes()
    path.write_bytes(data[:-30])
    inbox.write_file(b'{"name": "unrelated"', "package.json")
    assert (inbox_states(inbox), problems.isVisible()) == ([], False)
    for _scan in range(PATIENCE_SCANS):
        poll(inbox)
    assert "a.request.json is not listed" in visible_text(problems)
    assert "package" not in visible_text(problems)
    path.write_bytes(data)
    assert (inbox_states(inbox), problems.isVisible()) == (["To review"], False)


def test_oversized_file_and_missing_folder_are_reported(inbox):
    inbox.write_file(b" " * (MAX_FILE_BYTES + 1), "a.request.json")
    poll(inbox)
    assert "The file is too large" in visible_text(inbox.page.blank.problems)
    shutil.rmtree(inbox.drive)
    poll(inbox)
    assert "is not available" in visible_text(inbox.page.blank.problems)


@pytest.mark.linux_only("creates a symbolic link")
def test_linked_folder_is_not_followed(inbox):
    elsewhere = send_operation(inbox, "a").rename(inbox.folder / "elsewhere")
    (inbox.drive / folder_name("key-usage", "a", "0123abcd")).symlink_to(elsewhere)
    (inbox.drive / "b.request.json").symlink_to(next(elsewhere.glob("*.json")))
    (inbox.drive / "photos").symlink_to(elsewhere)
    assert inbox_states(inbox) == []
    problems = [str(problem) for problem in inbox.page.finder.inbox.problems]
    assert [
        problem.split(" is not listed because it is a link")[0] for problem in problems
    ] == [
        "b.request.json",
        "key-usage-a-0123abcd",
    ]


def test_renamed_operation_folder_is_reported_and_an_unrelated_folder_is_not(inbox):
    folder, problems = send_operation(inbox, "a"), inbox.page.blank.problems
    (inbox.drive / "exports").mkdir()
    inbox.write_file(b"{}", "exports/20261201.json")
    inbox.write_file(b"{}", "exports/20261201.backup.json")
    renamed = folder.rename(f"{folder} - Copy")
    assert inbox_states(inbox) == []
    assert f"The folder {renamed.name} is not listed" in visible_text(problems)
    renamed.rename(folder)
    assert (inbox_states(inbox), problems.isVisible()) == (["To review"], False)


@pytest.mark.parametrize("parent", ["Copy of stick", "backup/2026/stick"])
def test_nested_operation_folders_are_reported_once_until_they_are_moved(inbox, parent):
    folders = [send_operation(inbox, name) for name in "ab"]
    nested, problems = inbox.drive / parent, inbox.page.blank.problems
    nested.mkdir(parents=True)
    moved = [folder.rename(nested / folder.name) for folder in folders]
    assert inbox_states(inbox) == []
    (problem,) = inbox.page.finder.inbox.problems
    assert f"operations in the folder {nested.relative_to(inbox.drive)} are" in str(problem)
    assert problems.isVisible()
    for folder in moved:
        folder.rename(inbox.drive / folder.name)
    assert (inbox_states(inbox), problems.isVisible()) == (["To review"] * 2, False)


def test_deleted_operations_and_similarly_named_folders_are_not_reported(inbox):
    folder, deleted = send_operation(inbox, "a"), inbox.drive / "$RECYCLE.BIN/S-1-5/$R1"
    deleted.mkdir(parents=True)
    folder.rename(deleted / folder.name)
    (inbox.drive / "photos/user-party-20261201").mkdir(parents=True)
    assert (inbox_states(inbox), inbox.page.blank.problems.isVisible()) == ([], False)


def test_search_for_nested_operations_ends_after_200_folders(inbox):
    folder, nested = send_operation(inbox, "a"), inbox.drive / "z/copy"
    nested.mkdir(parents=True)
    folder.rename(nested / folder.name)
    for number in range(198):
        (inbox.drive / str(number)).mkdir()
    assert (inbox_states(inbox), len(inbox.page.finder.inbox.problems)) == ([], 1)
    (inbox.drive / "198").mkdir()
    assert (inbox_states(inbox), len(inbox.page.finder.inbox.problems)) == ([], 0)


def test_matched_receipt_that_is_replaced_is_checked_again(inbox):
    receipt = approve_from_inbox(inbox)
    inbox.write_file(dump(receipt), "r.json")
    assert inbox_states(inbox) == ["Done"]
    inbox.write_file(dump(a_receipt(receipt.token, receipt.sheet, b"900000")), "r.json")
    assert (inbox_states(inbox), first_inbox_row(inbox).state.property("role")) == (
        ["To review"],
        "stop",
    )
    inbox.write_file(dump(receipt), "r.json")
    assert (inbox_states(inbox), inbox.event_names().count("receipt_matched")) == (
        ["To review"],
        1,
    )


def test_polling_keeps_the_focus_and_does_not_move_a_button_under_the_pointer(inbox):
    send_request(inbox, "a")
    poll(inbox)
    requests, pointed = inbox.page.blank.requests, first_inbox_row(inbox).open
    pointed.setFocus()
    pointed.setAttribute(Qt.WidgetAttribute.WA_UnderMouse)
    send_token(inbox, "b")
    assert (len(inbox_states(inbox)), requests.is_held) == (1, True)
    assert "The list has changed" in inbox.page.blank.drives.message_label.accessibleName()
    pointed.setAttribute(Qt.WidgetAttribute.WA_UnderMouse, on=False)
    inbox.bot.waitUntil(lambda: len(requests.rows) == 2)
    assert inbox.window.focusWidget() is pointed is requests.rows[1].open


def test_widgets_are_created_only_for_the_rows_shown(inbox):
    for number in range(MAX_ROWS + 12):
        send_operation(inbox, f"file{number}")
    poll(inbox)
    requests = inbox.page.blank.requests
    inbox.bot.waitUntil(lambda: len(requests.rows) == MAX_ROWS)
    assert requests.more_open.text() == "12 more open"
    inbox.click(requests.more_open)
    inbox.bot.waitUntil(lambda: len(requests.rows) == MAX_ROWS + 12)


def test_new_request_for_an_operation_that_was_approved_earlier_is_listed(inbox):
    send_token(inbox, "a")
    poll(inbox)
    inbox.click(first_inbox_row(inbox).open)
    inbox.approve("The payload follows by post")
    inbox.click(inbox.page.done.next)
    inbox.clock.move(days=1)
    send_request(inbox, "a")
    assert inbox_states(inbox)[0] == "To review"


def test_opening_a_folder_opens_an_awaited_receipt_next_to_its_token(approver):
    folder = approver.drive / "key-usage-payment-0123abcd"
    approver.open_files(write_request(folder))
    signed = approver.approve().signed
    (folder / "r.json").write_bytes(dump(a_receipt(signed.token, signed.sheet)))
    approver.open_files(approver.drive)
    assert approver.page.match.is_match
    approver.open_files(approver.drive)
    assert approver.page.match is None


def test_opened_receipt_with_a_stop_is_recorded_and_stays_in_the_inbox(inbox):
    receipt = approve_from_inbox(inbox)
    (path := inbox.folder / "mail.json").write_bytes(
        dump(a_receipt(receipt.token, receipt.sheet, b"9"))
    )
    inbox.open_files(path)
    inbox.click(inbox.page.receipt.next)
    assert (inbox_states(inbox), first_inbox_row(inbox).state.property("role")) == (
        ["To review"],
        "stop",
    )
    assert inbox.event_names().count("receipt_mismatched") == 1


def test_warning_about_an_executed_rejection_is_closed_with_the_link_in_its_row(inbox):
    inbox.open_files(write_request(inbox.drive / "key-usage-payment-0123abcd"))
    opened = inbox.page.state
    inbox.reject()
    inbox.write_file(dump(a_receipt(opened.token, opened.attached_sheet.file)), "r.json")
    assert inbox_states(inbox) == ["To review", "Tell the coordinator"]
    assert "executed although you rejected it" in first_inbox_row(inbox).detail.text()
    inbox.click(first_inbox_row(inbox).open)
    assert "an operation that you rejected" in inbox.page.receipt.headline.text()
    inbox.click(inbox.page.receipt.next)
    inbox.click(first_inbox_row(inbox).withdraw)
    inbox.answer(QMessageBox.StandardButton.Discard)
    inbox.click(inbox.dialog(OperationDialog).primary)
    assert inbox_states(inbox) == ["Tell the coordinator"]


def test_rejecting_needs_the_passphrase_unless_the_approver_chooses_not_to_sign(inbox):
    inbox.open_files(send_request(inbox, "a"))
    dialog = inbox.ask_to_reject()
    assert not dialog.unsigned.isVisible()
    inbox.click(dialog.no_key.link)
    assert not dialog.unsigned.isEnabled()
    dialog.reason.setText("Nobody told me")
    assert not dialog.primary.isEnabled()
    assert "coordinator will then not be told" in visible_text(dialog)
    dialog.passphrase.setText(PASSPHRASE)
    assert (dialog.primary.isEnabled(), dialog.unsigned.isEnabled()) == (True, False)
    dialog.passphrase.clear()
    inbox.click(dialog.unsigned)
    assert (inbox_states(inbox), list(inbox.drive.glob("*rejected*"))) == (
        ["Tell the coordinator"],
        [],
    )
    inbox.click(first_inbox_row(inbox).open)
    inbox.answer(QMessageBox.StandardButton.Discard)
    inbox.click(inbox.dialog(OperationDialog).primary)
    assert inbox_states(inbox) == ["Rejected"]


@pytest.mark.parametrize("way", ["drive", "other folder", "QR code"])
def test_rejection_that_could_not_be_saved_is_returned_later(inbox, way):
    folder = send_operation(inbox, "a")
    inbox.open_files(folder)
    dialog = inbox.ask_to_reject()
    dialog.reason.setText("Nobody told me")
    dialog.passphrase.setText(PASSPHRASE)
    away = folder.rename(inbox.folder / "away")
    inbox.click(dialog.primary)
    assert inbox_states(inbox) == ["Reply ready to return"]
    if way == "drive":
        away = away.rename(folder)
    else:
        inbox.click(first_inbox_row(inbox).open)
        operation = inbox.dialog(OperationDialog)
        if way == "other folder":
            inbox.choose(away)
            inbox.click(operation.save_reply)
        else:
            inbox.click(operation.show_code)
            code = inbox.dialog(ReplyCodeDialog)
            assert "rejected.json" in "".join(content_of(code.code._content).files)
            code.reject()
    assert inbox_states(inbox) == ["Rejected"]
    assert len(list(away.glob("*.rejected.json"))) == (way != "QR code")


@pytest.mark.parametrize("is_rejected", [False, True])
@pytest.mark.parametrize("is_request", [False, True])
def test_same_qr_code_can_be_shown_again_until_it_expires(inbox, is_request, is_rejected):
    inbox.open_files(
        send_request(inbox, "a") if is_request else write_request(inbox.drive / "a")
    )
    inbox.clock.move(minutes=4)
    if is_rejected:
        dialog = inbox.ask_to_reject()
        dialog.reason.setText("Nobody told me")
        dialog.passphrase.setText(PASSPHRASE)
        inbox.click(dialog.primary)
        opened, content = inbox.page.decisions.rejections[0]
        inbox.page.decisions.note_shown(opened.related.all_digests)
    else:
        inbox.approve()
        inbox.click(inbox.page.done.show_code)
        content = inbox.page.done.replies[0].code
        inbox.click(inbox.page.done.next)
    inbox.clock.move(minutes=60 if is_request else 1)
    poll(inbox)
    events = inbox.event_names()
    for _time in range(2):
        inbox.context.approving.sweep()
        assert first_inbox_row(inbox).open.text() == "Show reply"
        inbox.click(first_inbox_row(inbox).open)
        operation = inbox.dialog(OperationDialog)
        assert operation.cancel.isVisible() == (operation.primary.text() != "Close")
        inbox.click(operation.show_code)
        shown = inbox.dialog(ReplyCodeDialog)
        assert shown.code._content == content
        shown.reject()
    assert inbox.event_names() == events
    restarted = ReplyStore(Journal(inbox.places.journal_file, inbox.clock))
    assert len(restarted.shown(inbox.clock())) == 1
    inbox.clock.move(days=60 if is_request else 0, minutes=5)
    poll(inbox)
    assert first_inbox_row(inbox).open.text() == "Open"


def test_unsaved_acceptance_is_saved_when_its_drive_returns_to_the_result_view(inbox):
    folder = send_operation(inbox, "a")
    inbox.open_files(folder)
    dialog = inbox.ask_to_approve()
    dialog.passphrase.setText(PASSPHRASE)
    away = folder.rename(inbox.folder / "away")
    inbox.click(dialog.primary)
    assert "Connect the drive again" in inbox.page.done.what.text()
    away.rename(folder)
    assert inbox_states(inbox) == ["To confirm"]
    assert "Your stored reply was saved" in visible_text(inbox.page.message_bar)
    assert len(list(folder.glob("*.signed.request.json"))) == 1


def test_rejection_is_not_left_unsigned_if_the_key_locks_while_the_dialog_is_open(inbox):
    inbox.open_files(send_request(inbox, "a"))
    inbox.context.approving.unlock("user1", secret())
    inbox.context.refresh_lock()
    dialog = inbox.ask_to_reject()
    dialog.reason.setText("Nobody told me")
    inbox.context.approving.lock()
    inbox.click(dialog.primary)
    assert "token_rejected" not in inbox.event_names()
    assert dialog.passphrase.isEnabled()
    dialog.passphrase.setText(PASSPHRASE)
    inbox.click(dialog.primary)
    assert len(list(inbox.drive.glob("*.rejected.json"))) == 1


@pytest.mark.parametrize("kind", ["token", "missing file", "empty folder"])
def test_drives_are_read_only_after_the_file_that_the_window_starts_with(stage, kind):
    send_operation(stage, "march")
    stage.drives.append(stage.drive)
    path = stage.folder / "downloads"
    path.mkdir()
    if kind == "token":
        path = send_token(stage, "april", folder=path)
    elif kind == "missing file":
        path /= "token.json"
    stage.context.starts_with_files = True
    finder = stage.open_window().page.finder
    finder.watch(on=False)
    finder.poll_drives()
    stage.settle()
    assert (finder.inbox.rows, finder.is_reading) == ((), True)

    stage.window.open_files([path])
    stage.settle()
    if kind == "empty folder":
        poll(stage)
    assert "march.txt" in [str(row.name) for row in finder.inbox.rows]
    assert not finder.is_reading


def test_finished_row_names_an_earlier_token_until_it_is_closed(inbox):
    receipt = approve_from_inbox(inbox)
    (approval,) = records_of(inbox.book).approvals()
    earlier = {"digests": ("ab" * 32,), "issued_at": "2020-01-01T00:00:00Z"}
    inbox.book.record(JournalEvent.TOKEN_SIGNED, **{**approval.facts, **earlier})
    inbox.book.record(JournalEvent.REPLY_SHOWN, digests=earlier["digests"])
    inbox.write_file(dump(receipt), "r.json")
    assert inbox_states(inbox) == ["Done"]
    assert (
        "earlier tokens that you approved without a receipt: 1"
        in first_inbox_row(inbox).detail.text()
    )

    inbox.click(first_inbox_row(inbox).open)
    inbox.answer(QMessageBox.StandardButton.Discard)
    inbox.click(inbox.dialog(OperationDialog).primary)
    assert inbox_states(inbox) == ["Done"]
    assert "without a receipt" not in first_inbox_row(inbox).detail.text()


@pytest.mark.parametrize("is_saved", [True, False])
def test_stored_reply_is_saved_but_not_shown_if_closed_early(inbox, is_saved):
    folder = send_operation(inbox, "a")
    inbox.open_files(folder)
    dialog = inbox.ask_to_reject()
    dialog.reason.setText("Not agreed")
    dialog.passphrase.setText(PASSPHRASE)
    away = folder.rename(inbox.folder / "away")
    inbox.click(dialog.primary)
    inbox.click(first_inbox_row(inbox).open)
    operation = inbox.dialog(OperationDialog)
    if is_saved:
        inbox.choose(away)
        operation.save_reply.click()
    else:
        operation.show_code.click()
    assert close_early(inbox, operation) == []
    assert not inbox.dialogs(ReplyCodeDialog)
    assert inbox_states(inbox) == ["Rejected" if is_saved else "Reply ready to return"]
