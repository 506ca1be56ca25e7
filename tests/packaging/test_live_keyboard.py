# SPDX-License-Identifier: Apache-2.0
"""Replays the boot test's key presses in an offscreen window.

A change of the tab order then fails here, and not only in a virtual machine.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import pytest
from live import key_steps
from PySide6.QtCore import QCoreApplication
from PySide6.QtGui import QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMessageBox
from tooling.first_ceremony import PAYLOAD, PAYLOAD_NAME

from approver_gui.flows.approving.states import TokenSaved
from approver_gui.keys.store import KeyStore, Protection, no_keyring_portable
from approver_gui.signing.messages import Secret
from approver_gui.tokens.sheet import SheetPayload
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.keys.dialogs import DriveDialog, NewKeyDialog, NewKeyStepsDialog
from approver_gui.ui.approver.review.dialogs import ApproveDialog
from approver_gui.ui.backup.dialogs import RecordsBackupDialog
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.passwords.recovery_code import RecoveryCodeField
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.keys.stand_ins import FAST_ARGON2
from tests.ui.conftest import _apply_theme, keyless_stage  # noqa: F401
from tests.ui.findings import visible_text
from tests.ui.stage import Stage

pytestmark = pytest.mark.long


USER = "user2"
_QT_NAMES = {"ret": "Return", "spc": "Space", "\t": "Tab"}
_DIALOGS = {
    "new-key": NewKeyDialog,
    "key-created": NewKeyStepsDialog,
    "backup": RecordsBackupDialog,
    "backed-up": NewKeyStepsDialog,
    "export-drive": DriveDialog,
    "exported": NewKeyStepsDialog,
    "dialog": ApproveDialog,
    "typed": ApproveDialog,
}


class OffscreenMachine:
    """A substitute for ``VirtualMachine`` that checks each screen that a step waits for."""

    def __init__(self, stage: Stage) -> None:
        self.stage, self.folder = stage, stage.folder

    def press(self, *keys: str) -> None:
        for key in keys:
            name = "+".join(_QT_NAMES.get(part, part) for part in key.split("-"))
            chord = QKeySequence(name)[0]
            QTest.keyClick(
                self._window().windowHandle(), chord.key(), chord.keyboardModifiers()
            )
            QCoreApplication.processEvents()

    def type(self, text: str) -> None:
        for char in text:
            if char == "\t":
                self.press(char)
            else:
                QTest.keyClick(self._window().focusWidget(), char)

    def _window(self):
        if popup := QApplication.activePopupWidget():
            return popup
        window = QApplication.activeModalWidget() or self.stage.window
        window.activateWindow()
        self.stage.bot.waitUntil(window.isActiveWindow)
        return window

    def remember(self) -> None:
        pass

    def wait_for_change(self, screen: str) -> None:
        stage, page = self.stage, self.stage.page
        stage.settle()
        is_shown: Callable[[], object] = {
            "keys": lambda: not stage.dialogs(TaskDialog),
            "key-in-memory": lambda: "No backup yet" in visible_text(stage.window),
            "stick-noticed": lambda: page.finder.drives,
            "token": page.review.isVisible,
            "saved": lambda: isinstance(page.state, TokenSaved),
            "menu": QApplication.activePopupWidget,
        }.get(screen, lambda: isinstance(QApplication.activeModalWidget(), _DIALOGS[screen]))

        def check() -> None:
            focus = self._window().focusWidget()
            assert is_shown(), f"{screen} is not shown; the focus is on {visible_text(focus)!r}"

        stage.bot.waitUntil(check)
        stage.settle()
        # A virtual machine that is idle counts as ready, so the row must not need another poll.
        assert screen != "stick-noticed" or page.blank.requests.rows

    def find_in_memory(self, _marker: bytes, _margin: int) -> set[bytes]:
        field = self.stage.dialog(RecordsBackupDialog).findChild(RecoveryCodeField)
        return {field.code.text().encode("utf-16-le")}


@pytest.fixture
def boot(keyless_stage, monkeypatch) -> Iterator[Callable[..., OffscreenMachine]]:  # noqa: F811
    """Return a function that opens the window as the live system does."""
    monkeypatch.setenv("APPROVER_LIVE", str(keyless_stage.folder / "run"))
    keyless_stage.store = KeyStore(
        keyless_stage.places.keys_folder, no_keyring_portable, keyless_stage.clock, FAST_ARGON2
    )

    def open_window(size=(1280, 800), **options) -> OffscreenMachine:
        keyless_stage.context = ApproverContext(
            places=keyless_stage.places,
            settings=keyless_stage.context.settings,
            store=keyless_stage.store,
            journal=keyless_stage.book,
            clock=keyless_stage.clock,
            drives=lambda: keyless_stage.drives,
            **options,
        )
        keyless_stage.context.has_backups = True
        keyless_stage.record_crashes()
        keyless_stage.open_window(size).settle()
        return OffscreenMachine(keyless_stage)

    yield open_window
    keyless_stage.context.keys_at_risk = ()  # so that closing does not ask


def lay_token(drive: Path) -> None:
    """Write the boot test's operation folder, with its payload, token and sheet."""
    (folder := drive / key_steps.OPERATION_FOLDER).mkdir()
    token = key_token()
    payload = SheetPayload(PAYLOAD_NAME, len(PAYLOAD), sha256(PAYLOAD).digest())
    write_token(
        folder, token, replace(a_sheet(token), payload=payload), payload=None, name="token"
    )
    (folder / "token.token.json").rename(folder / "token.json")
    (folder / PAYLOAD_NAME).write_bytes(PAYLOAD)


def test_first_key_is_created_backed_up_and_exported(keyless_stage, boot):  # noqa: F811
    machine = boot()
    keyless_stage.drives.append(keyless_stage.drive)
    key_steps.create_key(machine, USER)
    key_steps.back_up_key(machine)
    key_steps.export_public_key(machine)
    names = sorted(path.name for path in keyless_stage.drive.iterdir())
    assert names[0].startswith("records-")
    assert names[1:] == [f"{USER}.key-backup.json", f"{USER}.public.pem"]
    machine.press("ctrl-q")
    assert not keyless_stage.window.isVisible()


def test_key_in_memory_is_backed_up_to_another_drive_than_the_home(keyless_stage, boot):  # noqa: F811
    machine = boot(keys_in_memory=True)
    keyless_stage.drives += [keyless_stage.folder / "home", keyless_stage.drive]
    key_steps.create_key(machine, USER)
    assert keyless_stage.context.keys_at_risk == (USER,)
    key_steps.back_up_key(machine)
    assert (keyless_stage.drive / f"{USER}.key-backup.json").exists()
    assert keyless_stage.context.keys_at_risk == ()


def test_quitting_asks_for_confirmation_before_discarding_a_key_stored_only_in_memory(
    keyless_stage,  # noqa: F811
    boot,
):
    machine = boot(keys_in_memory=True)
    key_steps.create_key(machine, "temporary")
    machine.press("esc")
    machine.wait_for_change("key-in-memory")
    asked = keyless_stage.when_modal(
        QMessageBox, lambda _box: key_steps.confirm_key_loss(machine)
    )
    machine.press("ctrl-q")
    assert (len(asked), keyless_stage.window.isVisible()) == (1, False)


@pytest.mark.parametrize("size", [(1280, 800), (1024, 768)])
def test_token_on_an_inserted_drive_is_approved(keyless_stage, boot, size):  # noqa: F811
    keyless_stage.store.create(USER, Secret(key_steps.PASSPHRASE), Protection.PASSPHRASE_ONLY)
    machine = boot(size)
    lay_token(keyless_stage.drive)
    keyless_stage.drives.append(keyless_stage.drive)
    key_steps.approve_token(machine, USER)
    reply = keyless_stage.drive / key_steps.OPERATION_FOLDER / f"token.{USER}.signed.json"
    assert keyless_stage.page.state.path == reply
    key_steps.open_eject_menu(machine)
    assert keyless_stage.window.menus[0].activeAction().text() == "Ejec&t drive"
    while menu := QApplication.activePopupWidget():
        menu.close()
