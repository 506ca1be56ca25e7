# SPDX-License-Identifier: Apache-2.0
"""What a user does to back up and restore the records, and the scenes on the way."""

from collections.abc import Iterator
from pathlib import Path

from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.journal import JournalEvent
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.ui.backup.banner import BackupBanner
from approver_gui.ui.backup.dialogs import RestoreRecordsDialog
from approver_gui.ui.shell.window import BaseWindow
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import FAST_ARGON2, OTHER_PASSPHRASE, PASSPHRASE, secret
from tests.ui.base_driver import BaseDriver
from tests.ui.stage import Stage

CODE = r"^(\w{5}-){3} ?(\w{5}-){2}\w{5}$"


def user_of(driver: BaseDriver) -> WindowUser:
    return WindowUser(driver, Effort(), by_keyboard=False)


def with_backups(stage: Stage, size: tuple[int, int] = (1024, 700)) -> Stage:
    stage.context.has_backups = True
    return stage.open_window(size)


def banner_of(driver: BaseDriver) -> BackupBanner:
    return driver.window.findChild(BackupBanner)


def write_down(user: WindowUser) -> str:
    code = user.read(CODE)[0].replace(" ", "")
    user.type("Type the code", code)
    return code


def back_up(user: WindowUser, folder: Path) -> str:
    """Complete the open dialog for the first backup, and return the recovery code."""
    folder.mkdir(exist_ok=True)
    user.click_and_choose("Choose", folder)
    if user.controls(QLineEdit, "Passphrase"):
        user.type("Passphrase", PASSPHRASE)
    code = write_down(user)
    user.click("Back up now")
    return code


def restore(user: WindowUser, code: str) -> None:
    """Complete the open dialog, after which the window closes."""
    user.type("Recovery code", code)
    user.click("Restore( records)?$")


def greet(closed: BaseWindow, new: BaseWindow) -> None:
    """Pass the result of a restore to the next window, as the application does."""
    assert not closed.isVisible()
    closed.after_restart(new)


def every_backup_scene(stage: Stage, size: tuple[int, int]) -> Iterator[tuple[str, QWidget]]:
    window = with_backups(stage, size).window
    user, context, banner = user_of(stage), stage.context, banner_of(stage)
    folder = stage.drive / "backups-of-the-records-of-the-treasury-department"
    folder.mkdir()
    yield "backups: welcome", window
    stage.page.other_key_asked.emit()
    yield "backups: existing key", user.front
    stage.click(user.front.cancel)
    stage.book.record(JournalEvent.TOKEN_REJECTED)
    stage.drives.append(folder)
    context.change_settings(context.settings.changed(ca_folders=[str(stage.drive / "ca")]))
    context.backup_offered.emit()
    stage.settle()
    yield "backups: offer", window
    context.backup_asked.emit()
    stage.settle()
    dialog = user.front
    yield "backups: first", dialog
    code = user.read(CODE)[0]
    dialog.unsaved_fields[0].setText(code)
    for key in dialog.keys:
        key.passphrase.setText(PASSPHRASE)
    stage.click(dialog.primary)
    yield "backups: incomplete", dialog
    stage.click(dialog.primary)
    context.backup_asked.emit()
    stage.settle()
    for key in user.front.keys:
        key.box.setChecked(True)
    yield "backups: again", user.front
    stage.click(user.front.cancel)
    stage.book.record(JournalEvent.TOKEN_REJECTED)
    stage.clock.move(days=8)
    folder.rename(away := stage.drive / "away")
    banner.refresh()
    stage.settle()
    yield "backups: overdue", window
    away.rename(folder)
    banner.refresh()
    stage.settle()
    yield from _test_scenes(stage, folder, code)
    yield from _restore_scenes(stage, folder, code)


def _test_scenes(stage: Stage, folder: Path, code: str) -> Iterator[tuple[str, QWidget]]:
    user = user_of(stage)
    name = "head-of-the-treasury-department"
    store = KeyStore(stage.folder / "other-keys", no_keyring, stage.clock, FAST_ARGON2)
    store.create(name, secret(), Protection.PASSPHRASE_ONLY)
    key_file = folder / f"{name}.key-backup.json"
    key_file.write_bytes(store.backup(name, secret(), secret(code)).data)
    stage.context.backup_test_asked.emit()
    user.settle()
    dialog = user.front
    yield "backups: test", dialog
    dialog.code.setText(code)
    for result, passphrase in (("failed", OTHER_PASSPHRASE), ("passed", PASSPHRASE)):
        for field in user.controls(QLineEdit, "Passphrase"):
            field.setText(passphrase)
        stage.click(dialog.primary)
        yield f"backups: test {result}", dialog
    dialog.reject()
    key_file.unlink()


def _restore_scenes(stage: Stage, folder: Path, code: str) -> Iterator[tuple[str, QWidget]]:
    user, context, banner, window = (
        user_of(stage),
        stage.context,
        banner_of(stage),
        stage.window,
    )
    unfinished = RestoreRecordsDialog(stage.places, stage.clock, context.worker, None, None)
    unfinished.open()
    yield "backups: unfinished restore", unfinished
    unfinished.reject()
    path = max(folder.glob("*.backup"))
    store = KeyStore(stage.folder / "no-keys", no_keyring, stage.clock)
    both = RestoreRecordsDialog(
        stage.places,
        stage.clock,
        context.worker,
        folder,
        window,
        store=store,
        keyring=context.keyring,
    )
    both.open()
    stage.settle()
    yield "backups: restore with a key", both
    both.reject()
    dialog = RestoreRecordsDialog(stage.places, stage.clock, context.worker, path, window)
    dialog.open()
    dialog.code.setText("AAAAA")
    stage.click(dialog.primary)
    yield "backups: wrong code", dialog
    dialog.code.setText(code)
    stage.book.record(JournalEvent.TOKEN_REJECTED)
    stage.click(dialog.primary)
    yield "backups: newer records", dialog
    stage.click(dialog.set_aside)
    banner.show_restored(dialog.restored)
    stage.settle()
    yield "backups: restored", user.front
    stage.click(user.front.cancel)
