# SPDX-License-Identifier: Apache-2.0
"""Commands and windows that make progress only when the test polls them.

A window is the real Ceremony or Requests page, which is not shown. Commands run in this
process: through ``app.main``, or through their own ``run`` function if they need a cluster,
because ``app.main`` would start a process and sleep.
"""

import io
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from queue import SimpleQueue
from threading import Thread

from PySide6.QtCore import QCoreApplication, QEvent, QEventLoop, QTimer
from PySide6.QtGui import QAction
from PySide6.QtWidgets import (
    QAbstractButton,
    QApplication,
    QCheckBox,
    QDialog,
    QLabel,
    QLineEdit,
    QMessageBox,
    QWidget,
)

from approver_gui.app import main
from approver_gui.cli.command_line import parse_arguments
from approver_gui.cli.exit_codes import ExitCode, exit_code
from approver_gui.cli.signals import StoppedError
from approver_gui.cli.terminal import Terminal
from approver_gui.dependencies import Dependencies
from approver_gui.errors import ApproverError
from approver_gui.keys.store import no_keyring
from approver_gui.settings import AppFolders
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.worker import Timer, workers_of
from tests.cli.console import CommandResult
from tests.journeys.window_user import plain
from tests.keys.stand_ins import FAST_ARGON2, PASSPHRASE, Clock

SCANS = 2  # A file is read once it is unchanged in two scans.
PATIENCE_S = 60
RELEASED_AT = Clock().now
CHECKED = "Checked by telephone"
Drives = Callable[[], tuple[Path, ...]]


@dataclass(frozen=True)
class Home:
    """A computer's home folder, clock and connected drives."""

    folder: Path
    clock: Clock
    drives: Drives

    @property
    def places(self) -> AppFolders:
        return AppFolders.under(self.folder)

    def run(self, *argv: object) -> CommandResult:
        """Run a command that needs no cluster. Every prompt is answered with the passphrase."""
        out, err = io.StringIO(), io.StringIO()
        terminal = Terminal(out, err, _passphrase, _passphrase)
        dependencies = Dependencies(
            terminal, {}, self.clock, no_keyring, FAST_ARGON2, RELEASED_AT, drives=self.drives
        )
        code = main(["--home", str(self.folder), *map(str, argv)], dependencies)
        return CommandResult(code, out.getvalue(), err.getvalue())


def _passphrase(_prompt: str) -> str:
    return PASSPHRASE  # also every user's password


class RunningCommand:
    """A command in its own thread, which runs only while the test waits for it.

    The command is suspended whenever it would sleep. ``run`` receives the terminal, the parsed
    arguments and the function to call instead of sleeping.
    """

    def __init__(
        self, run: Callable[..., int], *argv: object, output: io.StringIO | None = None
    ) -> None:
        self._output = output or io.StringIO()
        self._orders, self._pauses = SimpleQueue(), SimpleQueue()
        self.code: int | None = None
        terminal = Terminal(self._output, self._output, _passphrase, _passphrase)
        run = partial(run, terminal, parse_arguments([*map(str, argv)]), self._pause)
        Thread(target=self._run, args=(run, terminal), daemon=True).start()
        self._wait()

    @property
    def output(self) -> str:
        return self._output.getvalue()

    def _run(self, run: Callable[[], int], terminal: Terminal) -> None:
        crash = None
        try:
            self.code = run()
        except ApproverError as error:
            terminal.explain(error)
            self.code = exit_code(error)
        except StoppedError:
            self.code = ExitCode.INTERRUPTED
        except Exception as error:  # noqa: BLE001  # raised in the test's thread
            self.code, crash = ExitCode.BUG, error
        self._pauses.put(crash)

    def _pause(self, _seconds: float) -> None:
        self._pauses.put(None)
        if not self._orders.get():
            raise StoppedError

    def _wait(self) -> None:
        if crash := self._pauses.get(timeout=PATIENCE_S):
            raise crash

    def _resume(self, *, goes_on: bool) -> None:
        if self.code is None:
            self._orders.put(goes_on)
            self._wait()

    def poll(self) -> None:
        for _ in range(SCANS + 1):
            self._resume(goes_on=True)

    def interrupt(self) -> None:
        while self.code is None:
            self._resume(goes_on=False)


def text_of(widget: QWidget) -> str:
    labels = widget.findChildren(QLabel)
    return "\n".join(plain(label.text()) for label in labels if label.isVisibleTo(widget))


class PageWindow:
    """A page and its context. Every question in a message box is answered with yes."""

    def __init__(self, context, page: QWidget, is_busy: Callable[[], bool] = bool) -> None:
        self.context, self.page, self._is_busy, self._errors = context, page, is_busy, []
        context.worker.crashed.connect(self._errors.append)
        context.error_occurred.connect(self._errors.append)
        self._answers = QTimer(context, interval=20)
        self._answers.timeout.connect(self._answer_message_box)
        self.settle()

    def _answer_message_box(self) -> None:
        if isinstance(box := QApplication.activeModalWidget(), QMessageBox):
            box.button(QMessageBox.StandardButton.Discard).click()

    def settle(self) -> None:
        """Wait until the page is idle. Raises any error that the page did not handle."""
        for timer in self.page.findChildren(Timer):
            timer.blockSignals(True)
        end = time.monotonic() + PATIENCE_S
        self._answers.start()
        QCoreApplication.sendPostedEvents()
        workers = workers_of(self.context, self.page)
        while self._is_busy() or any(worker.is_busy for worker in workers):
            assert time.monotonic() < end, "The window is still busy"
            QCoreApplication.processEvents(QEventLoop.ProcessEventsFlag.WaitForMoreEvents)
        self._answers.stop()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
        if self._errors:
            raise self._errors.pop()

    def poll(self, times: int = 1) -> None:
        """Trigger each running timer."""
        for _ in range(times):
            for timer in self.page.findChildren(Timer):
                if timer.isActive():
                    timer.blockSignals(False)
                    timer.timeout.emit()
                    self.settle()

    def click(self, button: QAbstractButton) -> bool:
        """Click a button, and return whether it was available."""
        if not (button.isEnabled() and button.isVisibleTo(button.window())):
            return False
        self._answers.start()
        button.click()
        self.settle()
        return True

    def trigger(self, action: QAction) -> None:
        assert action.isEnabled(), action.text()
        self._answers.start()
        action.trigger()
        self.settle()

    @property
    def dialog(self) -> QDialog | None:
        return next(filter(QDialog.isVisible, self.page.findChildren(QDialog)), None)

    def confirm(self, text: str = CHECKED) -> None:
        """Fill in the open dialog's empty fields, and click its main button."""
        dialog = self.dialog
        for line in dialog.findChildren(QLineEdit):
            if line.isVisible() and not line.text():
                is_secret = line.echoMode() is QLineEdit.EchoMode.Password
                line.setText(PASSPHRASE if is_secret else text)
        for box in dialog.findChildren(QCheckBox):
            if box.isVisible() and not dialog.primary.isEnabled():
                box.setChecked(True)
        assert self.click(dialog.primary), text_of(dialog)

    def dismiss(self) -> None:
        while dialog := self.dialog:
            dialog.leave() if isinstance(dialog, TaskDialog) else dialog.reject()
            self.settle()

    def close(self) -> None:
        for worker in workers_of(self.context, self.page):
            worker.finish()
        self.page.deleteLater()
        self.context.deleteLater()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
