# SPDX-License-Identifier: Apache-2.0
"""Tests for the list of requests, batches and confirmations in the approver's window."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from PySide6.QtWidgets import QPlainTextEdit

from approver_gui.flows.approving.code_exchange import content_of, pack_files
from approver_gui.flows.approving.states import NoToken, TokenSaved, TokenSigned
from approver_gui.qr.series import split
from approver_gui.ui.approver.approve_page import ApprovePage
from approver_gui.ui.approver.review.dialogs import (
    OldScansDialog,
    RejectDialog,
    SignBatchDialog,
    WithdrawAcceptanceDialog,
)
from approver_gui.ui.controls.qr_codes import ReadCodeDialog
from tests.builders import a_file
from tests.keys.stand_ins import PASSPHRASE, Clock
from tests.ui.approver.requests import (
    ask_to_sign_batch,
    confirm,
    open_each_file,
    poll,
    send_request,
    send_token,
    sign_batch,
)
from tests.ui.findings import visible_text
from tests.ui.stage import Stage

pytestmark = pytest.mark.long


class _SlowClock(Clock):
    """A clock through which a test can hold the thread that reads it."""

    before_read = staticmethod(lambda: None)

    def __call__(self):
        self.before_read()
        return super().__call__()


@pytest.fixture
def slow(qtbot, tmp_path):
    stage = Stage(qtbot, tmp_path, ["user1"], _SlowClock())
    yield stage.open_window()
    stage.close()


def listed(page):
    return [(row.name.text(), row.state.text()) for row in page.blank.requests.rows]


def review(approver, *names):
    for name in names:
        approver.open_files(send_request(approver, name))
        approver.approve()
        approver.click(approver.page.done.next)


def test_accepted_request_is_listed_after_a_restart_until_it_expires(approver, show):
    review(approver, "march")
    restarted = show(ApprovePage(approver.context))
    expected = [("march.txt", "To confirm")]
    approver.bot.waitUntil(lambda: listed(restarted) == expected)
    assert listed(approver.page) == expected
    approver.clock.move(days=7)
    approver.bot.waitUntil(lambda: listed(restarted) == [("march.txt", "Expired")])


def test_opening_a_folder_opens_only_a_token_that_is_unexpired_and_undecided(approver):
    review(approver, "march")
    send_token(approver, "march", "a-old")
    approver.clock.move(minutes=11)
    fresh, page = send_token(approver, "march", "z-new"), approver.page
    approver.open_files(approver.drive)
    assert (page.state.path, page.confirmation.isVisible()) == (fresh, True)
    words = page.confirmation.entry.words.words
    confirm(approver)
    assert page.done.words.words == words
    assert str(approver.drive) in page.done.what.text().replace("\u200b", "")
    approver.open_files(approver.drive)
    assert isinstance(page.state, NoToken)
    assert listed(page) == [("march.txt", "Waiting for receipt")]
    assert (
        "already been decided or withdrawn, or have expired by this computer's clock"
        in visible_text(page)
    )


def test_token_is_opened_instead_of_its_unreviewed_request_if_both_files_are_given(approver):
    send_request(approver, "march")
    token = send_token(approver, "march")
    approver.open_files(*sorted(approver.drive.iterdir()))
    assert (approver.page.state.path, approver.page.review.isVisible()) == (token, True)
    assert approver.outcomes() == ["waiting"]


def test_connected_drive_is_listed_without_writing_to_the_journal(approver):
    path = send_request(approver, "march")
    approver.drives.append(approver.drive)
    approver.bot.waitUntil(lambda: listed(approver.page) == [("march.txt", "To review")])
    assert not approver.places.journal_file.exists()
    approver.click(approver.page.blank.requests.rows[0].open)
    assert approver.page.state.path == path


def test_batch_needs_the_passphrase_once_to_accept_and_once_to_confirm(approver):
    page = approver.page
    approver.open_files(*(send_request(approver, name) for name in "abc"))
    approver.click(page.batch_steps.view.open)
    approver.click(page.review.approve)
    rejecting = approver.ask_to_reject()
    rejecting.passphrase.setText(PASSPHRASE)
    rejecting.reason.setText("Nobody told me")
    approver.click(rejecting.primary)
    page.batch_steps.view.table.selectRow(2)
    open_each_file(approver)
    dialog = ask_to_sign_batch(approver, "wrong wrong wrong")
    approver.click(dialog.primary)
    assert "Wrong passphrase" in visible_text(dialog)
    assert "request_accepted" not in approver.event_names()
    dialog.passphrase.setText(PASSPHRASE)
    approver.click(dialog.primary)
    assert approver.outcomes() == ["accepted", "accepted", "rejected"]
    assert page.done.headline.text() == "2 operations accepted"
    codes = [content_of(reply.code) for reply in page.done.replies]
    assert [bool(code.answer) for code in codes] == [True, True, False]
    assert page.done.subject.text() == "2 files: a.txt, c.txt"
    page.done.show_code.click()
    page.done.next_reply.click()
    assert page.done.subject.text() == "c.txt"
    page.done.next_reply.click()
    assert page.done.code.file_stem.endswith(".rejected")
    assert len(list(approver.drive.glob("*.user1.signed.request.json"))) == 2
    for name in "ac":
        send_token(approver, name)
    approver.open_files(approver.drive)
    sign_batch(approver)
    assert page.done.headline.text() == "2 approvals saved"
    assert (approver.event_names().count("token_signed"), approver.context.unlocked) == (
        2,
        None,
    )


def test_batch_that_cannot_be_saved_is_kept_and_saved_in_another_folder(approver):
    approver.open_files(*(send_request(approver, name) for name in "ab"))
    open_each_file(approver)
    other = approver.drive.rename(approver.folder / "other")
    sign_batch(approver)
    assert isinstance(approver.page.state, TokenSigned)
    approver.choose(other)
    approver.click(approver.page.done.save)
    assert isinstance(approver.page.state, TokenSaved)
    assert len(list(other.glob("*.signed.request.json"))) == 2


def test_requests_that_expire_before_signing_are_named_and_not_signed(approver):
    approver.click(_accept_two_and_let_the_first_expire(approver).primary)
    assert "Not signed: a.request.json" in visible_text(approver.page.message_bar)
    assert approver.outcomes() == ["accepted", "expired"]
    assert approver.dialogs(SignBatchDialog) == []


@contextmanager
def _polling_before_saving(approver: Stage, event: str) -> Iterator[list[str]]:
    """Hold the worker between a decision and its saved file, as a slow disk would, and poll.

    Yields a list that receives the page's text at that moment.
    """
    is_held, gate, shown = threading.Event(), threading.Event(), []
    journal, finder = approver.places.journal_file, approver.page.finder

    writer: list[int] = []
    approver.context.worker.run(threading.get_ident, writer.append, pytest.fail)
    approver.settle()

    def hold() -> None:
        if threading.get_ident() in writer and event in journal.read_text("utf-8"):
            is_held.set()
            gate.wait()

    approver.clock.before_read = hold
    try:
        yield shown
        approver.bot.waitUntil(is_held.is_set)
        finder.search(is_requested=False)
        approver.bot.waitUntil(lambda: not finder._worker.is_busy)
        shown.append(visible_text(approver.page))
    finally:
        gate.set()
    approver.settle()


def _accept_two_and_let_the_first_expire(approver: Stage) -> SignBatchDialog:
    first = send_request(approver, "a")
    approver.clock.move(days=6)
    approver.open_files(first, send_request(approver, "b"))
    open_each_file(approver)
    dialog = ask_to_sign_batch(approver)
    approver.clock.move(days=2)
    return dialog


def test_reply_is_written_once_and_the_warning_stays_if_the_inbox_polls_during_a_batch(slow):
    dialog = _accept_two_and_let_the_first_expire(slow)
    with _polling_before_saving(slow, "request_accepted") as shown:
        dialog.primary.click()
    assert "the drive again" not in shown[0]
    assert "Reply ready to return" not in shown[0]
    assert "Not signed: a.request.json (a.txt)" in visible_text(slow.page.message_bar)
    assert "stored reply" not in visible_text(slow.page)
    assert [path.name for path in slow.drive.glob("*.signed*")] == [
        "b.user1.signed.request.json"
    ]


def test_inbox_does_not_ask_for_the_drive_while_a_rejection_is_being_written(slow):
    slow.open_files(send_request(slow, "a"))
    dialog = slow.ask_to_reject()
    dialog.reason.setText("Nobody told me")
    dialog.passphrase.setText(PASSPHRASE)
    rows, finder = [], slow.page.finder
    finder.changed.connect(lambda: rows.extend(finder.inbox.rows))
    with _polling_before_saving(slow, "token_rejected"):
        dialog.primary.click()
    assert [row.reminder for row in rows if row.reminder] == []
    assert (listed(slow.page), len(list(slow.drive.glob("*.rejected*")))) == (
        [("a.txt", "Rejected")],
        1,
    )


def test_refusal_remains_when_the_stored_reply_of_its_batch_is_saved(approver):
    dialog = _accept_two_and_let_the_first_expire(approver)
    away = approver.drive.rename(approver.folder / "away")
    approver.click(dialog.primary)
    assert "Cannot write" in visible_text(approver.page.message_bar)
    away.rename(approver.drive)
    poll(approver)
    assert "Not signed: a.request.json" in visible_text(approver.page.message_bar)
    assert "Cannot write" not in visible_text(approver.page)
    assert "Your stored reply was saved" in visible_text(approver.page)


def test_error_about_another_file_remains_when_a_stored_reply_is_saved(approver):
    approver.open_files(send_request(approver, "a"))
    dialog = approver.ask_to_approve()
    dialog.passphrase.setText(PASSPHRASE)
    away = approver.drive.rename(approver.folder / "away")
    approver.click(dialog.primary)
    approver.open_files(approver.folder / "gone.json")
    away.rename(approver.drive)
    poll(approver)
    assert "gone.json: Cannot read the file" in visible_text(approver.page.message_bar)
    assert "Your stored reply was saved" in visible_text(approver.page)


def test_full_review_replaces_the_confirmation_if_chosen_or_if_a_new_warning_appears(approver):
    review(approver, "march")
    token, page = send_token(approver, "march"), approver.page
    approver.open_files(token)
    approver.click(page.confirmation.reject)
    approver.dialog(RejectDialog).close()
    approver.click(page.confirmation.review_again)
    assert page.review.isVisible()
    approver.open_files(token)
    assert page.confirmation.isVisible()
    approver.tick(minutes=10)
    assert (page.review.isVisible(), page.state.is_confirmation) == (True, False)


@pytest.mark.parametrize("is_ticked", [False, True])
def test_confirmation_leaves_the_key_unlocked_only_if_the_box_is_ticked(approver, is_ticked):
    view = approver.page.confirmation
    review(approver, "march")
    approver.open_files(send_token(approver, "march"))
    assert not view.keep.isChecked()
    if is_ticked:
        approver.click(view.keep)
    confirm(approver)
    assert isinstance(approver.page.state, TokenSaved)
    approver.open_files(send_token(approver, "march", "renewed"))
    assert view.isVisible()
    assert view.passphrase.isVisible() is not is_ticked


def test_scanning_a_qr_code_keeps_the_waiting_files_of_a_batch(approver):
    approver.open_files(*(send_request(approver, name) for name in "ab"))
    assert approver.page.queue.read_code.isVisible()
    approver.page.queue.read_code.click()
    approver.dialog(ReadCodeDialog).take_texts(split(pack_files({"t.json": a_file()})).texts)
    approver.bot.waitUntil(approver.page.review.isVisible)
    assert approver.page.state.path.name == "t.json"
    assert approver.outcomes() == ["waiting"] * 3


def test_approved_token_is_still_listed_as_approved_after_it_is_opened_again(approver):
    token = send_token(approver, "march")
    approver.open_files(token)
    approver.approve("The payload follows by post")
    approver.open_files(token)
    approver.click(approver.page.queue.back)
    assert listed(approver.page) == [("march.txt", "Waiting for receipt")]


def test_acceptance_is_withdrawn_from_the_list_only_after_confirmation(approver):
    review(approver, "march")
    page = approver.page
    for is_confirmed in (False, True):
        approver.bot.waitUntil(lambda: len(listed(page)) == 1)
        approver.click(page.blank.requests.rows[0].withdraw)
        dialog = approver.dialog(WithdrawAcceptanceDialog)
        if is_confirmed:
            approver.click(dialog.primary)
        else:
            dialog.reject()
        approver.settle()
        assert ("acceptance_withdrawn" in approver.event_names()) is is_confirmed
    assert "You withdrew your acceptance of march.txt" in visible_text(page)
    assert "To confirm" not in dict(listed(page)).values()
    approver.open_files(send_token(approver, "march"))
    assert not page.state.is_confirmation


@pytest.mark.parametrize("replaces", [False, True])
def test_corrected_request_replaces_the_waiting_one_only_if_the_box_is_ticked(
    approver, replaces
):
    review(approver, "march")
    approver.open_files(send_request(approver, "march", b"Corrected release notes\n"))
    dialog = approver.ask_to_approve()
    assert (dialog.replaces.isVisible(), dialog.replaces.isChecked()) == (True, False)
    dialog.replaces.setChecked(replaces)
    dialog.passphrase.setText(PASSPHRASE)
    approver.click(dialog.primary)
    assert isinstance(approver.page.state, TokenSaved)
    assert len(approver.context.approving.awaiting_token()) == (1 if replaces else 2)


def test_scans_of_an_older_version_are_listed_and_deleted_on_request(stage):
    (old := stage.places.received_folder / "old" / "salaries.csv").parent.mkdir(parents=True)
    old.write_bytes(b"name;amount\n")
    blank = stage.open_window().page.blank
    stage.bot.waitUntil(blank.old_scans.isVisible)
    stage.click(blank.list_old_scans)
    dialog = stage.dialog(OldScansDialog)
    assert (dialog.findChild(QPlainTextEdit).toPlainText(), old.exists()) == (str(old), True)
    stage.click(dialog.primary)
    stage.bot.waitUntil(blank.old_scans.isHidden)
    assert not old.parent.exists()
