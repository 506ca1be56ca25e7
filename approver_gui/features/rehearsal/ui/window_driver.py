# SPDX-License-Identifier: Apache-2.0
"""Qt helpers for operating any window automatically."""

import sys
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from PySide6.QtCore import (
    QCoreApplication,
    QDeadlineTimer,
    QEvent,
    QEventLoop,
    QMessageLogContext,
    QObject,
    QTimer,
    QtMsgType,
    qInstallMessageHandler,
)
from PySide6.QtWidgets import QApplication, QWidget

from approver_gui.ui.controls.theme import (
    apply_theme,
    install_translations,
    new_app,
    top_windows,
)
from approver_gui.ui.controls.worker import workers_of
from approver_gui.ui.shell.window import HEIGHT, WIDTH

Action = Callable[[], object]

PATIENCE_MS = 60_000
_POLL_MS = 20
_IDLE_S, _MAX_POLLS = 0.003, 50
"""The limits for waiting until a window has finished painting.

A window counts as painted if it uses less processor time than this in one polling interval. A
window that never goes idle is accepted after the maximum number of intervals.
"""
_LEAST_POINTS = 10.5  # the usual desktop font size


class StepFailedError(Exception):
    """A rehearsal step failed. The message gives the reason."""


@dataclass(slots=True)
class WindowDriver:
    """A driver that waits for windows, finds dialogs and takes screenshots."""

    app: QApplication
    out: Path | None = None  # screenshot folder, or None to take no screenshots
    patience_ms: int = PATIENCE_MS  # timeout for each wait
    # unexpected exceptions raised by the windows
    bugs: list[BaseException] = field(default_factory=list)
    raise_if_stopped: Action = lambda: None  # raises an exception to end a wait early

    def watch(self, top: QWidget) -> None:
        """Resize a window to the default size and record any crashes of its workers."""
        top.resize(WIDTH, HEIGHT)  # the offscreen platform's screen is smaller
        for worker in workers_of(top):
            worker.crashed.connect(self.bugs.append)

    def wait[T](
        self, until: Callable[[], T | None], what: str, meanwhile: Action = lambda: None
    ) -> T:
        """Process events until ``until`` returns a true value, and return that value.

        Raises StepFailedError on a timeout or if a window has crashed.
        """
        deadline = QDeadlineTimer(self.patience_ms)
        poll_timer = QTimer(interval=_POLL_MS)  # wakes this thread if there are no events
        poll_timer.start()
        sleeping = QEventLoop.ProcessEventsFlag.WaitForMoreEvents
        while not (result := until()):
            self.raise_if_stopped()
            if self.bugs:
                raise StepFailedError(f"unexpected exception in the window: {self.bugs[0]!r}")
            if deadline.hasExpired():
                raise StepFailedError(f"timed out waiting for {what}")
            self.app.processEvents(sleeping)
            meanwhile()
        return result

    def wait_for_painting(self) -> None:
        """Process events until the windows have finished painting."""
        for _ in range(_MAX_POLLS):
            before_s = time.thread_time()
            self.wait(QDeadlineTimer(_POLL_MS).hasExpired, "a window to be drawn")
            if time.thread_time() - before_s < _IDLE_S:
                return

    def settle(self, top: QObject) -> None:
        workers = workers_of(top)
        self.wait(lambda: not any(worker.is_busy for worker in workers), "the window to finish")

    def dialog[W: QWidget](self, window: QWidget, kind: type[W]) -> W:

        def opened() -> W | None:
            # Check only top-level windows. Searching all child widgets would stall the window.
            tops = (widget for widget in top_windows() if isinstance(widget, kind))
            return next(
                (
                    widget
                    for widget in tops
                    if widget.isVisible() and _belongs_to(widget, window)
                ),
                None,
            )

        dialog = self.wait(opened, f"{kind.__name__} to open")
        self.wait_for_painting()  # a real user would not type before it is painted
        return dialog

    def picture(self, name: str, widget: QWidget) -> None:
        """Save a screenshot. A rehearsal's windows always have the light colours."""
        if self.out is None:
            return
        self.wait_for_painting()
        path = self.out / f"{name}-light.png"
        if not widget.grab().save(str(path)):
            raise StepFailedError(f"cannot write the screenshot {path}")


def of_kind[T](thing: object, kind: type[T]) -> T | None:
    return thing if isinstance(thing, kind) else None


def _belongs_to(dialog: QWidget, window: QWidget) -> bool:
    parent = dialog.parentWidget()
    return parent is not None and (parent is window or _belongs_to(parent, window))


def offscreen_app() -> QApplication:
    """Return the existing application, or create an offscreen one."""
    existing = QApplication.instance()
    if isinstance(existing, QApplication):
        return existing
    qInstallMessageHandler(_print_qt_message)
    app = new_app("approver-gui", "-platform", "offscreen")
    install_translations(app, "en")
    font = app.font()
    font.setPointSizeF(max(font.pointSizeF(), _LEAST_POINTS))
    app.setFont(font)
    apply_theme(app, "light")
    return app


def dispose(window: QWidget) -> None:
    """Close a window and delete it immediately."""
    window.close()
    window.deleteLater()
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)


def _print_qt_message(_kind: QtMsgType, _place: QMessageLogContext, message: str) -> None:
    # The offscreen platform warns for every window that it cannot raise it.
    if not message.startswith("This plugin does not support"):
        sys.stderr.write(f"{message}\n")
