# SPDX-License-Identifier: Apache-2.0
"""Follow the first lesson in a process of its own, because the launcher starts Qt itself.

The HSM's signature and its public key are written to the folder named by the first argument.
"""

import base64
import sys
import traceback
from pathlib import Path

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QAbstractButton, QApplication, QComboBox, QLineEdit, QTableView
from pytestqt.qt_compat import qt_api
from pytestqt.qtbot import QtBot

from approver_gui import dependencies, launcher
from approver_gui.features.practice.ui.first_lesson import FirstLessonGuide
from approver_gui.settings import AppFolders
from tests.features.practice.ui.learner import CHEAT, FINISH, SIGN, Learner


def follow_lesson(learner: Learner, folder: Path) -> None:
    learner.expect(SIGN[0])
    kinds, window = (QAbstractButton, QComboBox, QLineEdit), learner.window
    controls = {it for kind in kinds for it in learner.visible(kind)} - {*window.pills}
    assert len(controls) + window.tabs.count() <= 12
    assert learner.page.state.attached_sheet is None

    learner.follow(*SIGN, *CHEAT)
    learner.expect("Show the audit log")
    assert "Quorum Failed" in learner.text()
    assert "Invalid username-signature pair" in learner.text()
    learner.follow("Show the audit log")
    learner.expect(FINISH)
    # Each of the two HSMs logs both approvals.
    learner.wait(lambda: [it.model().rowCount() for it in learner.visible(QTableView)] == [4])

    flow, results = learner.guide.lesson.session.flow, []
    (ceremony,) = flow.session.state.ceremonies
    learner.guide.guide.submit(
        lambda: flow.export_public_key(ceremony.operation.key),
        results.append,
        results.append,
    )
    learner.wait(lambda: results)
    (folder / "key.pem").write_bytes(results[0])
    (folder / "hello.sig").write_bytes(base64.b64decode(ceremony.stage.receipt.wanted))
    learner.follow(FINISH, "End practice")
    assert learner.clicks <= 10


def main(folder: Path) -> int:
    def play(window) -> None:
        try:
            follow_lesson(Learner(QtBot(None), window.findChild(FirstLessonGuide)), folder)
        except Exception:  # noqa: BLE001 (the window would show it and wait)
            traceback.print_exc()
            QApplication.exit(1)

    qt_api.set_qt_api("pyside6")
    return launcher.open_practice(
        AppFolders.under(folder),
        dependencies.real_dependencies(),
        lambda window: QTimer.singleShot(0, lambda: play(window)),
    )


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
