# SPDX-License-Identifier: Apache-2.0
"""The notice that an action is waiting for a slow drive."""

from collections.abc import Callable
from concurrent.futures import Future, wait
from typing import TypeVar

from PySide6.QtCore import QCoreApplication, QEventLoop
from PySide6.QtWidgets import QDialog, QWidget

from approver_gui.flows.folder_timeout import awaited_folders
from approver_gui.text import safe_text
from approver_gui.ui.controls.dialogs import MARGIN
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import Label
from approver_gui.ui.controls.worker import Worker, ignore

_T = TypeVar("_T")
_PAINT_S = 0.05
_WIDTH = 420


def waiting_message() -> str:
    """Return a message about the folder that an action is waiting for, or "" if none is."""
    for folder in awaited_folders():
        return safe_text(tr("Waiting for {folder} to respond...").format(folder=folder))
    return ""


def run_with_notice(job: Callable[[], _T], title: str, parent: QWidget) -> _T:
    """Run a job before any further input is handled, and show a notice if it has to wait."""
    outcome: Future[_T] = Future()

    def work() -> None:
        try:
            outcome.set_result(job())
        except BaseException as error:  # noqa: BLE001 - raised again in the window's thread
            outcome.set_exception(error)

    notice = QDialog(parent)
    notice.setWindowTitle(title)
    notice.setMinimumWidth(scaled(_WIDTH))
    label = Label()
    vbox(notice, label, margin=(MARGIN, MARGIN, MARGIN, MARGIN))
    worker = Worker(notice)
    worker.run(work, ignore, ignore)
    while wait([outcome], _PAINT_S).not_done:
        if message := waiting_message():
            label.show_text(message)
            notice.show()
        if notice.isVisible():
            QCoreApplication.processEvents(QEventLoop.ProcessEventsFlag.ExcludeUserInputEvents)
    worker.finish()
    notice.hide()
    notice.deleteLater()
    return outcome.result()
