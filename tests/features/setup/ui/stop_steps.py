# SPDX-License-Identifier: Apache-2.0
"""Answers the set-up's stops about root certificates and the issuing CA."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from approver_gui.cluster.port import RootOwner
from approver_gui.features.setup.flow import authority_manager
from approver_gui.features.setup.ui.dialogs import SkipBackupDialog
from approver_gui.keys.store import Protection
from tests.features.setup.harness import authority_pair
from tests.features.setup.ui.stage import SetupStage
from tests.keys.stand_ins import secret


def click_button(stage: SetupStage, label: str) -> None:
    buttons = stage.page.findChildren(QPushButton)
    (control,) = (button for button in buttons if button.text() == label and button.isVisible())
    stage.click(control)
    stage.settle()


def type_and_enter(stage: SetupStage, text: str) -> None:
    """Type into the widget that has the focus, and press Enter."""
    field = stage.page.window().focusWidget()
    QTest.keyClicks(field, text)
    QTest.keyClick(field, Qt.Key.Key_Return)
    stage.settle()


def import_ca(stage: SetupStage):
    manager, paths = (
        authority_manager(stage.context.setup_dependencies),
        (stage.folder / "k", stage.folder / "c"),
    )
    for path, data in zip(paths, authority_pair(), strict=True):
        path.write_bytes(data)
    manager.import_pair(
        "ours", paths[0], None, paths[1], passphrase=secret(), protection=Protection.KEYRING
    )
    return manager


def skip_backup(stage: SetupStage) -> None:
    click_button(stage, "Skip...")
    stage.confirm(stage.dialog(SkipBackupDialog))


def trust_roots(stage: SetupStage) -> None:
    for root in RootOwner:
        assert stage.stop.root is root
        stage.view.typed.setText(stage.stop.certificate.fingerprint.hex(":"))
        stage.press("Trust this root certificate")
