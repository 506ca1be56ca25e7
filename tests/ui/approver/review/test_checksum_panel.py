# SPDX-License-Identifier: Apache-2.0
"""Tests for the page of a file that is shown as its checksum, and for comparing it."""

from dataclasses import replace
from datetime import timedelta
from hashlib import sha256

import pytest
from PySide6.QtCore import QMimeData, Qt, QUrl
from PySide6.QtWidgets import QApplication, QLabel, QMessageBox, QPlainTextEdit

from approver_gui.flows.approving.checks.checksums import ChecksumOutcome
from approver_gui.signing.checks import Verdict
from approver_gui.text import grouped_hex
from approver_gui.tokens.sheet import SheetPayload
from approver_gui.ui.payload.checksum_view import ChecksumSummary
from approver_gui.ui.payload.content_view import ContentView
from approver_gui.ui.payload.dialogs import RawContentDialog
from tests.flows.approving.operation import (
    PAYLOAD,
    RSA_ARGUMENTS,
    Request,
    a_sheet,
    key_token,
    write_token,
)
from tests.flows.approving.reviews import new_drive_folder, send_request, sheet_for
from tests.ui.approver.checksum_steps import (
    BINARY,
    BINARY_DIGEST,
    BINARY_NAME,
    OTHER_CHECKSUM,
    checksum_outcome,
    open_payload,
    paste_checksum,
)
from tests.ui.fake_screen_reader import spoken_name

pytestmark = pytest.mark.long


def visible_text(view) -> str:
    texts = [label.text() for label in view.findChildren(QLabel) if label.isVisible()]
    texts += [box.toPlainText() for box in view.findChildren(QPlainTextEdit) if box.isVisible()]
    return "\n".join(texts).replace("\u200b", "")


def test_binary_file_is_shown_as_its_sha256_without_its_first_bytes(approver, show):
    review = open_payload(approver)
    assert visible_text(review).count("shown") == 1
    assert BINARY_NAME in visible_text(review.claims)
    preview = show(ContentView())
    preview.show_content(approver.page.state.attached_sheet)
    assert not preview.compare.isVisible()
    for view in (review, preview):
        assert grouped_hex(BINARY_DIGEST, 8) in visible_text(view)
        assert "0001 0203" not in visible_text(view)


@pytest.mark.parametrize("names", [["a.sha256"], ["a.sha256", "b.sha256"]])
def test_each_dropped_file_is_compared_or_named(approver, names):
    panel = open_payload(approver).checksum
    paths = [approver.folder / name for name in names]
    for path in paths:
        path.write_text(f"{OTHER_CHECKSUM}  {BINARY_NAME}\n")
    dropped = QMimeData()
    dropped.setUrls([QUrl.fromLocalFile(path) for path in paths])
    panel.field.insertFromMimeData(dropped)
    assert (checksum_outcome(approver) is ChecksumOutcome.MISMATCH) == (len(names) == 1)
    assert ("a.sha256, b.sha256" in visible_text(panel)) == (len(names) == 2)


def test_more_menu_opens_the_raw_content(approver):
    panel = open_payload(approver).checksum
    assert panel.more.link.isVisible()
    panel.raw.trigger()
    assert approver.dialog(RawContentDialog)


@pytest.mark.parametrize(
    ("payload", "name"), [(BINARY, BINARY_NAME), (PAYLOAD, "a.csv")], ids=["binary", "table"]
)
def test_mismatch_is_one_stop_that_survives_reopening_until_a_match(approver, payload, name):
    review = open_payload(approver, payload, name)
    assert review.checksum.isVisible() == (payload is BINARY)
    if payload is PAYLOAD:
        approver.click(review.content.compare)
    assert paste_checksum(approver, OTHER_CHECKSUM) is ChecksumOutcome.MISMATCH
    path = approver.page.state.path
    approver.page.show_list()
    approver.open_files(path)
    assert paste_checksum(approver, "not a checksum") is ChecksumOutcome.MISMATCH
    assert review.checksum.notice.isVisible()
    assert review.approve.text() == "Approve anyway..."
    assert "Checks passed" not in review.card.checks.text()
    assert review.checksum.status.isVisible() != review.warning.isVisible()
    assert paste_checksum(approver, sha256(payload).hexdigest()) is ChecksumOutcome.MATCH
    assert approver.page.state.verdict is not Verdict.STOP
    assert not review.checksum.notice.isVisible()


def test_approve_compares_a_typed_checksum_even_if_the_focus_stays(approver, qtbot):
    review = open_payload(approver)
    qtbot.keyClicks(review.checksum.field, OTHER_CHECKSUM)
    review.approve.click()
    assert checksum_outcome(approver) is ChecksumOutcome.MISMATCH
    assert QApplication.activeModalWidget() is None


def test_common_notations_and_long_lists_match(approver):
    open_payload(approver)
    others = "".join(f"{OTHER_CHECKSUM}  app-{number}.zip\n" for number in range(600))
    for text in (
        f"{others}{BINARY_DIGEST.hex()}  {BINARY_NAME}\n",
        BINARY_DIGEST.hex(":").upper(),
        grouped_hex(BINARY_DIGEST, 16),
    ):
        assert paste_checksum(approver, text) is ChecksumOutcome.MATCH
        swapped = f"{BINARY_DIGEST.hex()}  debug.bin\n{OTHER_CHECKSUM}  {BINARY_NAME}"
        assert paste_checksum(approver, swapped) is ChecksumOutcome.MISMATCH


@pytest.mark.parametrize("key", [Qt.Key.Key_Return, Qt.Key.Key_Tab])
def test_typed_checksum_is_compared_only_when_it_is_finished(approver, qtbot, key):
    field = open_payload(approver).checksum.field
    field.setFocus()
    qtbot.keyClicks(field, OTHER_CHECKSUM)
    assert checksum_outcome(approver) is ChecksumOutcome.NOT_COMPARED
    qtbot.keyClick(field, key)
    assert checksum_outcome(approver) is ChecksumOutcome.MISMATCH


def test_typed_checksum_is_not_applied_to_the_next_file(approver, qtbot):
    field = open_payload(approver).checksum.field
    field.setFocus()
    qtbot.keyClicks(field, BINARY_DIGEST.hex())
    open_payload(approver, BINARY * 2, "other.bin", 2)
    assert checksum_outcome(approver) is ChecksumOutcome.NOT_COMPARED
    assert not field.toPlainText()


def test_digest_is_shown_and_compared_as_itself_even_if_it_looks_like_text(approver):
    digest = b"thirty-two printable characters!"
    review = open_payload(approver, digest, "app.digest", sent_as="digest")
    assert review.headline.text() == "Approve signing this digest?"
    assert grouped_hex(digest, 8) in visible_text(review)
    assert "printable" not in visible_text(review)
    assert paste_checksum(approver, digest.hex()) is ChecksumOutcome.MATCH


def test_chosen_list_counts_only_from_outside_the_operations_folder(approver):
    panel = open_payload(approver).checksum
    for folder, expected in (
        (approver.drive / "1", ChecksumOutcome.NOT_COMPARED),
        (approver.folder, ChecksumOutcome.MATCH),
    ):
        (folder / "SHA256SUMS").write_text(f"{BINARY_DIGEST.hex()}  {BINARY_NAME}\n")
        approver.choose(folder / "SHA256SUMS")
        panel.choose_list.trigger()
        assert checksum_outcome(approver) is expected
        assert panel.notice.isVisible() == (expected is ChecksumOutcome.NOT_COMPARED)


def test_one_list_serves_every_file_of_a_batch(approver):
    for number in (1, 2):
        token = key_token(hsms=number)
        data = BINARY * number
        payload = SheetPayload(f"{number}.bin", len(data), sha256(data).digest())
        write_token(
            approver.drive, token, replace(a_sheet(token), payload=payload), data, f"{number}"
        )
    approver.open_files(approver.drive / "1.token.json")
    assert (
        paste_checksum(approver, f"{BINARY_DIGEST.hex()}  1.bin\n{OTHER_CHECKSUM}  2.bin")
        is ChecksumOutcome.MATCH
    )
    approver.open_files(approver.drive / "2.token.json")
    assert approver.page.review.checksum.status.mark == "stop"


def test_file_that_differs_from_its_sheet_needs_a_copy_instead_of_a_checksum(approver):
    approver.open_files(write_token(approver.drive, sheet=a_sheet(key_token()), payload=BINARY))
    review = approver.page.review
    assert not review.checksum.isVisible()
    copy = approver.folder / "copy.csv"
    copy.write_bytes(PAYLOAD)
    approver.choose(copy)
    approver.click(review.content.locate)
    assert review.content.table.rows.rowCount() == 2


def test_unreadable_copy_is_an_error_and_leaves_the_decision_open(approver):
    review = open_payload(approver)
    review.compare_requested.emit(approver.folder / "absent.bin")
    assert checksum_outcome(approver) is ChecksumOutcome.NOT_COMPARED
    assert approver.page.error
    assert review.approve.isEnabled()


@pytest.mark.linux_only("the copy is a sparse file")
def test_comparing_a_large_copy_shows_progress_and_can_be_cancelled(approver, qtbot):
    size = 64 * 1024**3
    sheet = a_sheet(key_token(), arguments=RSA_ARGUMENTS)
    sheet = replace(sheet, payload=SheetPayload(BINARY_NAME, size, BINARY_DIGEST))
    approver.open_files(write_token(approver.drive, sheet=sheet, payload=None))
    copy = approver.folder / BINARY_NAME
    with copy.open("wb") as file:
        file.truncate(size)
    review = approver.page.review
    approver.choose(copy)
    review.checksum.own_copy.click()
    qtbot.waitUntil(review.checksum.progress.isVisible)
    assert not review.approve.isEnabled()
    review.checksum.cancel.click()
    assert checksum_outcome(approver) is ChecksumOutcome.NOT_COMPARED
    assert review.approve.isEnabled()
    assert not review.checksum.progress.isVisible()
    copy.unlink()


def test_confirmation_shows_the_match_from_the_review(approver):
    approver.open_files(send_request(approver, BINARY, arguments=RSA_ARGUMENTS))
    assert approver.page.review.headline.text() == "Accept signing this file?"
    paste_checksum(approver, BINARY_DIGEST.hex())
    approver.approve("The name is as agreed")
    token = key_token(issued_at=approver.clock())
    sheet = sheet_for(
        approver, token, BINARY, timedelta(minutes=10), {"arguments": RSA_ARGUMENTS}
    )
    approver.open_files(write_token(new_drive_folder(approver), token, sheet, payload=None))
    summary = approver.page.confirmation.findChild(ChecksumSummary)
    assert grouped_hex(BINARY_DIGEST, 8) in visible_text(summary)
    assert summary.status.mark == "good"
    assert spoken_name(summary.digest).endswith(str(approver.page.state.checksum.message))


def test_dialog_without_a_checksum_card_names_the_file_of_a_request(approver):
    approver.open_files(send_request(approver, b"Notes\n", arguments=RSA_ARGUMENTS))
    name = approver.page.state.attached_sheet.file.sheet.payload.name
    assert visible_text(approver.ask_to_approve()).count(name) == 1


def test_copy_on_the_operations_drive_counts_after_one_confirmation(approver):
    review = open_payload(approver, number=1)
    approver.drives = [approver.drive]
    copy = approver.drive / BINARY_NAME
    copy.write_bytes(BINARY)
    for answer in (QMessageBox.StandardButton.No, QMessageBox.StandardButton.Yes):
        review.compare_requested.emit(copy)
        assert checksum_outcome(approver) is ChecksumOutcome.NOT_COMPARED
        QApplication.activeModalWidget().button(answer).click()
    assert checksum_outcome(approver) is ChecksumOutcome.MATCH
    review.compare_requested.emit(copy)
    assert checksum_outcome(approver) is ChecksumOutcome.MATCH
    assert QApplication.activeModalWidget() is None


def test_page_of_a_checksum_list_shows_whether_it_was_compared(approver):
    review = open_payload(
        approver, f"{OTHER_CHECKSUM}  a.zip\n{OTHER_CHECKSUM}  b.zip\n".encode(), "SHA256SUMS"
    )
    assert "Not compared" in visible_text(review)
    paste_checksum(approver, f"{OTHER_CHECKSUM}  a.zip")
    assert visible_text(review).count("lacks: b.zip") == 1


@pytest.mark.parametrize("is_batch", [False, True])
def test_question_about_the_author_mentions_a_batch_only_if_there_is_one(approver, is_batch):
    folder = approver.drive / "key-usage-app-0123abcd"
    token = Request(BINARY, BINARY_NAME).write_to(folder, 1)
    if is_batch:
        other = Request(b"other", "b.bin").write_to(approver.folder / "other", 2)
        for file in other.parent.iterdir():
            file.rename(folder / f"b-{file.name}")
    approver.open_files(token)

    path = approver.write_file(f"{BINARY_DIGEST.hex()}  {BINARY_NAME}\n".encode(), "SHA256SUMS")
    approver.page.review.checksum.compare_requested.emit(path)
    approver.settle()

    question = approver.dialog(QMessageBox)
    assert ("For this batch" in question.informativeText()) is is_batch
    question.reject()
