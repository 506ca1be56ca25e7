# SPDX-License-Identifier: Apache-2.0
"""Journeys of a release through the coordinator's window and the approvers' batch page."""

import shutil
from collections.abc import Iterator
from hashlib import sha256

import pytest
from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMessageBox

from approver_gui.flows.approving.states import TokenSaved
from approver_gui.ui.approver.review.dialogs import RejectDialog, SignBatchDialog
from approver_gui.ui.controls.batch_words import FileWordsDialog
from tests.flows.cluster_harness import USERS
from tests.journeys.review_drivers import (
    TOKEN_LIFE_S,
    ApproverDriver,
    ByCode,
    CoordinatorDriver,
    DriveTransfer,
)
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.approver.requests import first_inbox_row, poll
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text

ARCHIVES = {f"app-{name}.bin": bytes(range(256)) * 4 + name.encode() for name in "abc"}
CHECKSUMS = "".join(f"{sha256(data).hexdigest()}  {name}\n" for name, data in ARCHIVES.items())
MATCHES = "Matches the author's checksum"
DRIVE = DriveTransfer()


class ClickCounter(QObject):
    """A filter that counts the mouse clicks on all widgets."""

    count = 0

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:  # noqa: N802  Qt's name
        self.count += event.type() == QEvent.Type.MouseButtonRelease
        return False


@pytest.fixture
def coordinator(qtbot, tmp_path) -> Iterator[CoordinatorDriver]:
    stage = CoordinatorStage(qtbot, tmp_path)
    yield CoordinatorDriver(stage)
    stage.close()


@pytest.fixture
def people(coordinator, open_approver) -> list[ApproverDriver]:
    clock = coordinator.stage.clock
    return [ApproverDriver(name, open_approver(name, clock)) for name in USERS[1:]]


def request_tokens(coordinator):
    coordinator.choose_files(ARCHIVES)
    coordinator.press(coordinator.stage.controller.operation.ask)


def paste_checksums(person, text=CHECKSUMS):
    QApplication.clipboard().setText(text)
    person.batch_view.checksum.field.paste()
    person.stage.settle()


def statuses(person):
    rows = person.batch_view.table.rows
    return [rows.shown(row, 2).split(" \u00b7 ")[0] for row in range(rows.rowCount())]


def approve_all(coordinator, person, transfer=DRIVE, *, is_repeat=False):
    transfer.send(coordinator, person)
    paste_checksums(person)
    person.sign_batch(coordinator.view.phrase.words, is_repeat=is_repeat)
    transfer.reply(person, coordinator)


def own_words(driver, phrase):
    """Follow the link to each file's own words, and return them by file name."""
    driver.press(phrase.each_file)
    dialog = driver.stage.dialog(FileWordsDialog)
    assert "no reason to reject" in visible_text(dialog)
    rows = dialog.table.rows
    words = {rows.shown(row, 0): rows.shown(row, 1) for row in range(rows.rowCount())}
    driver.press(dialog.cancel)
    return words


def sign_ready_files(coordinator, expected):
    coordinator.press(coordinator.view.bar.main_button)
    assert expected in coordinator.view.headline.text()


def test_three_archives_take_eight_words_one_passphrase_and_at_most_six_clicks(
    coordinator, people, qapp
):
    request_tokens(coordinator)
    person = people[0]
    stage = person.stage
    (checksums := stage.folder / "SHA256SUMS").write_text(CHECKSUMS)
    coordinator.copy_to(stage.drive)
    stage.drives.append(stage.drive)
    poll(stage)
    clicks = ClickCounter()
    qapp.installEventFilter(clicks)
    try:
        person.press(first_inbox_row(stage).open)
        view = person.batch_view
        for phrase in (view.words, coordinator.view.phrase):
            assert "Comparison words for 3 files" in visible_text(phrase)
        assert len(view.words.words) == 8
        assert view.words.words == coordinator.view.phrase.words
        assert not view.approve.isEnabled()
        stage.choose(checksums)
        person.press(view.checksum.choose_list)
        assert statuses(person) == [MATCHES] * 3
        person.press(view.approve)
        dialog = stage.dialog(SignBatchDialog)
        QTest.keyClicks(dialog.focusWidget(), PASSPHRASE)
        person.press(dialog.primary)
        assert person.page.done.headline.text() == "3 approvals saved"
        person.press(person.page.done.next)
    finally:
        qapp.removeEventFilter(clicks)
    assert clicks.count + 1 == 6  # with the click in the file dialog
    assert (stage.context.unlocked, person.reviews) == (None, 0)
    approve_all(coordinator, people[1])
    coordinator.page.take_files(sorted(stage.drive.rglob("*.signed*")))
    coordinator.settle()
    sign_ready_files(coordinator, "3 of 3")


def test_checksum_list_applies_to_every_file_after_the_drive_is_removed(coordinator, people):
    request_tokens(coordinator)
    person = people[0]
    DRIVE.send(coordinator, person)
    person.stage.drive.rename(person.stage.folder / "removed")
    paste_checksums(person)
    assert statuses(person) == [MATCHES] * 3


@pytest.mark.long
def test_checksum_list_that_came_with_the_batch_needs_a_confirmation(coordinator, people):
    request_tokens(coordinator)
    person = people[0]
    stage = person.stage
    stage.drives.append(stage.drive)
    DRIVE.send(coordinator, person)
    view = person.batch_view

    def choose_list_in(folder):
        (path := folder / "SHA256SUMS").write_text(CHECKSUMS)
        stage.choose(path)
        person.press(view.checksum.choose_list)
        assert MATCHES not in statuses(person)

    choose_list_in(person.page.batch.entries[0].opened.path.parent)
    assert "proves nothing" in visible_text(view)
    choose_list_in(stage.drive)
    person.press(view.findChild(QMessageBox).button(QMessageBox.StandardButton.Yes))
    assert statuses(person) == [MATCHES] * 3


@pytest.mark.long
def test_partial_batch_is_finished_by_a_rerun_with_the_same_words(coordinator, people):
    request_tokens(coordinator)
    words = coordinator.view.phrase.words
    person = people[0]
    approve_all(coordinator, people[1])
    DRIVE.send(coordinator, person)
    paste_checksums(person)
    view = person.batch_view
    view.table.selectRow(1)
    person.press(view.leave_out)
    view.table.selectRow(2)
    person.press(view.reject)
    dialog = person.stage.dialog(RejectDialog)
    QTest.keyClicks(dialog.reason, "Not in this release")
    person.sign_in(dialog)
    assert statuses(person) == [MATCHES, "Left out", "Rejected"]
    assert view.approve.text() == "Approve 1 file..."
    person.sign_batch(words)
    DRIVE.reply(person, coordinator)
    sign_ready_files(coordinator, "1")
    assert coordinator.view.phrase.words == words

    DRIVE.send(coordinator, person)
    assert statuses(person) == ["Approved", MATCHES, "Rejected"]
    person.sign_batch(words)
    assert person.stage.event_names().count("token_signed") == 2
    assert len(list(person.stage.drive.rglob("*.signed.json"))) == 2


@pytest.mark.long
def test_renewed_tokens_have_new_words_and_need_one_tick(coordinator, people):
    request_tokens(coordinator)
    first_words = coordinator.view.phrase.words
    approve_all(coordinator, people[0])
    coordinator.pass_time(TOKEN_LIFE_S + 60)
    coordinator.press(coordinator.view.bar.again)
    assert coordinator.view.phrase.words != first_words
    for person in people:
        approve_all(coordinator, person, is_repeat=person is people[0])
    sign_ready_files(coordinator, "3 of 3")


@pytest.mark.long
def test_both_pages_lead_to_each_files_words_if_the_counts_differ(
    coordinator, people, tmp_path
):
    request_tokens(coordinator)
    person = people[0]
    coordinator.copy_to(person.stage.drive)
    # Use a copy, because the coordinator's window would write the missing token again.
    missing = shutil.ignore_patterns(f"{coordinator.stage.state.live()[0].operation_id}-*")
    person.stage.open_files(
        shutil.copytree(person.stage.drive, tmp_path / "copy", ignore=missing)
    )
    phrase = person.batch_view.words
    assert "for 2 files" in visible_text(phrase)
    assert phrase.words != coordinator.view.phrase.words
    theirs = own_words(coordinator, coordinator.view.phrase)
    del theirs["app-a.bin"]
    assert own_words(person, phrase) == theirs


@pytest.mark.long
def test_partial_renewal_has_the_words_of_the_new_tokens_on_both_sides(coordinator, people):
    request_tokens(coordinator)
    for person in people:
        DRIVE.send(coordinator, person)
        paste_checksums(person, CHECKSUMS.splitlines()[0])
        person.sign_batch(coordinator.view.phrase.words)
        person.press(person.page.done.next)
        coordinator.page.take_files(sorted(person.stage.drive.rglob("*.signed*")))
        coordinator.settle()
    sign_ready_files(coordinator, "1")
    coordinator.pass_time(TOKEN_LIFE_S + 60)
    coordinator.press(coordinator.view.bar.again)
    assert "for 2 files" in visible_text(coordinator.view.phrase)
    for person in people:
        approve_all(coordinator, person)
    sign_ready_files(coordinator, "3 of 3")


@pytest.mark.long
def test_batch_is_approved_by_qr_codes(coordinator, people):
    request_tokens(coordinator)
    for person in people:
        approve_all(coordinator, person, ByCode())
    sign_ready_files(coordinator, "3 of 3")


@pytest.mark.long
def test_words_agree_for_each_token_if_the_cluster_allows_only_one(coordinator, people):
    coordinator.stage.harness.allow_one_key_token()
    request_tokens(coordinator)
    for person in people:
        DRIVE.send(coordinator, person)
        assert person.page.review.card.words.words == coordinator.view.phrase.words
        person.stage.signs_as = person.name
        assert isinstance(person.stage.approve(), TokenSaved)
        DRIVE.reply(person, coordinator)
    for signed in (1, 2):
        sign_ready_files(coordinator, f"{signed} of 3")
        for person in people:
            approve_all(coordinator, person)
    sign_ready_files(coordinator, "3 of 3")


@pytest.mark.long
def test_enter_on_a_row_opens_the_file_with_its_own_words(coordinator, people):
    request_tokens(coordinator)
    person = people[0]
    DRIVE.send(coordinator, person)
    expected = own_words(coordinator, coordinator.view.phrase)["app-a.bin"]
    QTest.keyClick(person.batch_view.table, Qt.Key.Key_Return)
    person.stage.settle()
    phrase = person.page.review.card.words
    assert "This file's own words" in visible_text(phrase)
    assert " ".join(phrase.words) == expected
    person.press(person.page.queue.back)
    assert statuses(person) == ["Content not shown: compare its checksum"] * 3
