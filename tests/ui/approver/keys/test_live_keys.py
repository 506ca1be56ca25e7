# SPDX-License-Identifier: Apache-2.0
"""Tests for keys without a keyring, keys in memory, and backups on USB drives.

The windows are operated by keyboard.
"""

import os
from collections.abc import Iterator
from threading import Event

import pytest
from PySide6.QtCore import QCoreApplication, QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit, QMessageBox

from approver_gui.keys.store import KeyStore, Protection, no_keyring_portable
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.keys.dialogs import (
    BackupDialog,
    DriveDialog,
    NewKeyDialog,
    NewKeyStepsDialog,
)
from approver_gui.ui.controls.dialogs import TaskDialog
from tests.keys.stand_ins import FAST_ARGON2, PASSPHRASE, secret
from tests.ui.findings import visible_text
from tests.ui.stage import Stage, key_dialogs

pytestmark = pytest.mark.long


def _open_window(stage: Stage, open_keyring=no_keyring_portable, **options) -> None:
    stage.store = KeyStore(stage.places.keys_folder, open_keyring, stage.clock, FAST_ARGON2)
    stage.context = ApproverContext(
        places=stage.places,
        settings=stage.context.settings,
        store=stage.store,
        journal=stage.book,
        clock=stage.clock,
        **options,
    )
    stage.open_window()


@pytest.fixture
def drives(keyless_stage):
    return [keyless_stage.drive]


@pytest.fixture
def live(keyless_stage, drives, monkeypatch) -> Iterator[Stage]:
    monkeypatch.setenv("APPROVER_LIVE", str(keyless_stage.folder / "run"))
    _open_window(keyless_stage, drives=lambda: drives, keys_in_memory=True)
    yield keyless_stage
    keyless_stage.context.keys_at_risk = ()  # so that closing does not ask


def _type(stage: Stage, dialog_type: type[TaskDialog], *texts: str) -> None:
    """Type the texts into consecutive fields, starting with the focused one.

    Tab is pressed between the texts, and Enter after the last one.
    """
    dialog = stage.dialog(dialog_type)
    for index, text in enumerate(texts):
        if index:
            QTest.keyClick(dialog.focusWidget(), Qt.Key.Key_Tab)
        QTest.keyClicks(dialog.focusWidget(), text)
    QTest.keyClick(dialog.focusWidget(), Qt.Key.Key_Return)
    stage.settle()


def _add_key(stage: Stage):
    key = stage.store.create("user1", secret(), Protection.PASSPHRASE_ONLY)
    stage.context.look_for_keys()
    stage.settle()
    return key


def test_first_key_is_created_and_backed_up_by_keyboard(live):
    live.controller.at_keys().make_key()
    _type(live, NewKeyDialog, PASSPHRASE, PASSPHRASE, "", "anna")  # "" skips a check box
    assert "No backup yet: anna." in visible_text(live.controller.memory_notice)
    assert "keyring" not in visible_text(live.dialog(NewKeyStepsDialog))
    _type(live, NewKeyStepsDialog)
    assert live.dialog(DriveDialog).drive.currentText() == "stick"
    assert not live.dialog(DriveDialog).browse.isVisible()
    _type(live, DriveDialog)
    _type(live, BackupDialog, PASSPHRASE)
    assert live.context.manager.keys_without_backup() == ("anna",)  # the code is not confirmed
    _type(live, BackupDialog, "", live.dialog(BackupDialog).code.text().replace("\n", ""))
    for dialog_type in (NewKeyStepsDialog, DriveDialog, NewKeyStepsDialog):
        _type(live, dialog_type)
    assert live.dialogs(TaskDialog) == []
    names = sorted(path.name for path in live.drive.iterdir())
    assert names == ["anna.key-backup.json", "anna.public.pem"]
    assert "No backup" not in visible_text(live.controller.memory_notice)
    assert live.window.close()


def test_every_page_warns_that_keys_are_in_memory_only(live):
    for page in range(3):
        live.select_page(page)
        assert "Keys are in memory only" in visible_text(live.window)
    assert live.window.close()  # there is no key to lose


def test_keys_on_disk_cause_no_notice_or_prompt_on_close(approver):
    assert "in memory" not in visible_text(approver.window)
    assert approver.window.close()


@pytest.mark.parametrize("answer", ["Cancel", "Discard"])
def test_closing_asks_for_confirmation_if_key_has_no_backup(live, answer):
    _add_key(live)
    questions = live.answer(QMessageBox.StandardButton[answer])
    assert live.window.close() == (answer == "Discard")
    assert len(questions) == 1


def test_drive_list_updates_and_lists_key_drive_last(live, drives):
    drives.clear()
    live.controller.at_keys().back_up(_add_key(live))
    dialog = live.dialog(DriveDialog)
    assert (dialog.primary.isEnabled(), "Insert a USB drive" in visible_text(dialog)) == (
        False,
        True,
    )
    drives += [live.folder / "home", live.drive]
    dialog.update_drives()
    names = [dialog.drive.itemText(index) for index in range(2)]
    assert names == ["stick", "home (your keys are on this drive)"]
    (live.drive / "user1.key-backup.json").write_text("an earlier backup")
    _type(live, DriveDialog)
    assert "user1-2.key-backup.json" in visible_text(live.dialog(BackupDialog))


@pytest.mark.parametrize("reason", ["does not have permission", "does not exist"])
@pytest.mark.parametrize("way", ["drive", "browse", "no drives"])
def test_unwritable_destination_is_reported_before_the_passphrase_is_requested(
    keyless_stage, way, reason
):
    if reason == "does not have permission" and (
        not hasattr(os, "geteuid") or os.geteuid() == 0
    ):
        pytest.skip("folder permissions do not restrict this account")
    _open_window(
        keyless_stage, drives=lambda: [] if way == "no drives" else [keyless_stage.drive]
    )
    key = _add_key(keyless_stage)
    if reason == "does not have permission":
        keyless_stage.drive.chmod(0o500)
    else:
        keyless_stage.drive.rmdir()
    if way != "drive":
        keyless_stage.choose(keyless_stage.drive / "backup.json")
    keyless_stage.controller.at_keys().back_up(key)
    shown = keyless_stage.window if way == "no drives" else keyless_stage.dialog(DriveDialog)
    if way != "no drives":
        (shown.primary if way == "drive" else shown.browse).click()
    keyless_stage.settle()
    assert reason in visible_text(shown)
    assert keyless_stage.dialogs(BackupDialog) == []


@pytest.mark.parametrize("kind", ["new", "import", "restore"])
@pytest.mark.parametrize("is_portable", [True, False])
def test_key_dialog_fields_do_not_move_when_no_keyring_is_found(
    keyless_stage, kind, is_portable
):
    may_answer = Event()

    def slow_search():
        may_answer.wait(60)
        no_keyring_portable()

    def layout():
        QCoreApplication.processEvents()
        fields = [field for field in dialog.findChildren(QLineEdit) if field.isVisible()]
        return dialog.focusWidget(), [field.mapTo(dialog, QPoint()) for field in fields]

    _open_window(keyless_stage, no_keyring_portable if is_portable else slow_search)
    _add_key(keyless_stage)
    dialog = key_dialogs(keyless_stage)[kind](keyless_stage.window)
    dialog.open()
    before = layout()
    assert before[0].echoMode() == QLineEdit.EchoMode.Password
    assert not dialog.alone.isVisible()
    assert ("keyring" in visible_text(dialog)) != is_portable
    may_answer.set()
    for text in ("a", "password1", "lamp orbit", PASSPHRASE):
        (dialog.passphrase if kind == "restore" else dialog.passphrase.first).setText(text)
        keyless_stage.settle()
        assert layout() == before
    assert "keyring" not in visible_text(dialog)
    assert dialog.alone.protection is Protection.PASSPHRASE_ONLY
