# SPDX-License-Identifier: Apache-2.0
"""The action of the Start practice button on both welcome pages."""

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.practice_process import PracticeProcess, start_failed
from approver_gui.settings import Settings
from approver_gui.ui.controls.panels import show_error
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.shell.window import BaseWindow

_POLL_MS = 500


class _PracticeMonitor(QObject):
    """A monitor that reports a failure of the practice process."""

    def __init__(self, process: PracticeProcess, window: QWidget) -> None:
        super().__init__(window)
        self.process = process
        self._window = window
        self._timer = Timer(self, _POLL_MS, self._poll)
        self._timer.start()

    def _poll(self) -> None:
        code = self.process.exit_code()
        if code is None:
            return
        self._timer.stop()
        self.deleteLater()
        if code:
            show_error(start_failed(tr("exit code {code}").format(code=code)), self._window)


def start_practice(parent: QWidget) -> None:
    """Open practice in a new process, unless this window has already started one."""
    window = parent.window()
    controller = window.controller if isinstance(window, BaseWindow) else None
    monitors = window.findChildren(_PracticeMonitor)
    message = tr("Practice is already open in another window.")
    if all(monitor.process.exit_code() is not None for monitor in monitors):
        try:
            process = PracticeProcess(controller.context.settings if controller else Settings())
        except ApproverError as error:
            show_error(error, window)
            return
        _PracticeMonitor(process, window)
        message = tr("Practice opens in a new window.")
    if controller:
        controller.say(message)
