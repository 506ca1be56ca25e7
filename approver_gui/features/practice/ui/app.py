# SPDX-License-Identifier: Apache-2.0
"""Open the practice windows on a temporary folder, and remove the folder afterwards.

The windows are imported after the progress window is visible. The coordinator's modules are
imported only if that role can run on this computer.
"""

import signal
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, cast

from PySide6.QtCore import QEvent, QObject, QRect, QTimer, Signal
from PySide6.QtGui import QCloseEvent, QHideEvent
from PySide6.QtWidgets import QApplication, QWidget

from approver_gui.airgap import Airgap
from approver_gui.features.practice.first_lesson import FirstLesson
from approver_gui.features.practice.isolation import PracticeApproveFlow, PracticeKeyManager
from approver_gui.features.practice.session import PracticeSession
from approver_gui.features.practice.ui.first_lesson import FirstLessonGuide
from approver_gui.features.practice.ui.guide import PracticeGuide, PracticeSplash
from approver_gui.features.practice.ui.screen import WindowArrangement
from approver_gui.flows.user_files import is_live
from approver_gui.settings import Settings
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.controls.theme import (
    apply_theme,
    install_translations,
    new_app,
    set_text_size,
    translate,
)
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.shell.app import catch_bugs

if TYPE_CHECKING:
    from approver_gui.features.practice.cluster_session import ClusterPracticeSession
    from approver_gui.ui.shell.window import BaseWindow

_SIGNAL_CHECK_MS = 250


class PracticeWindows(QObject):
    """The windows of one practice session. Closing one window closes the other."""

    opened = Signal(object)  # the approver's window
    closed = Signal()

    def __init__(
        self,
        folder: Path,
        display: Settings,
        clock: Callable[[], datetime],
        network_state: Callable[[], Airgap],
        *,
        is_alone: bool,
        screen_area: QRect | None = None,
        has_first_lesson: bool = False,
    ) -> None:
        """``screen_area`` is the space for the windows. It defaults to the whole screen."""
        super().__init__()
        self._display = display
        self._network_state = network_state
        self.session = (PracticeSession if is_alone else _session_class())(
            folder, clock, translate
        )
        self.guide: PracticeGuide | None = None
        self.first_lesson: FirstLessonGuide | None = None
        self._has_first_lesson = has_first_lesson
        self.windows: list[BaseWindow] = []
        self._is_closing = False
        self._screen_area = screen_area
        self._closed_windows: list[QWidget] = []
        self.splash = PracticeSplash(self.session, self._open)
        self.splash.show()

    def _open(self) -> None:
        from approver_gui.ui.approver.window import ApproverController, MainWindow

        session = self.session
        user = self.session.user
        window = MainWindow()
        context = ApproverContext(
            places=user.places,
            settings=session.settings(self._display),
            store=user.store,
            journal=user.journal,
            clock=session.clock,
            check_airgap=self._network_state,
            drives=session.drive.approver_drives,
            approving=PracticeApproveFlow(
                user.store,
                user.journal,
                session.clock,
                lambda: self._network_state().journal_facts,
                is_own=session.is_own,
                received=user.places.received_folder,
            ),
            key_manager=PracticeKeyManager(user.store, user.journal),
        )
        ApproverController(window, context, self._network_state)
        self.windows = [window]
        if type(session) is PracticeSession:
            self.guide = PracticeGuide(session, window, context)
            if self._has_first_lesson:
                self.first_lesson = FirstLessonGuide(FirstLesson(session), self.guide)
        else:
            from approver_gui.features.practice.ui import cluster_lesson
            from approver_gui.features.practice.ui import coordinator as both

            cluster_session = cast("ClusterPracticeSession", session)
            guide = both.ClusterPracticeGuide(cluster_session, window, context, self._display)
            self.guide, self.windows = guide, [guide.coordinator, window]
            if self._has_first_lesson:
                self.first_lesson = cluster_lesson.ClusterLessonGuide(guide)
        for each in self.windows:
            each.installEventFilter(self)
        if self.first_lesson:
            self.guide.arrangement = WindowArrangement(self.windows, QRect())  # one at a time
            self.first_lesson.finished.connect(self._start_samples)
            self.first_lesson.start()
            self.guide.arrangement.open()
        else:
            self._start_samples(0)
        self.opened.emit(window)

    def _start_samples(self, index: int) -> None:
        if guide := self.guide:
            guide.take_over_main_buttons()
            free = self._screen_area or guide.approver.screen().availableGeometry()
            guide.arrangement = WindowArrangement(self.windows, free)
            guide.arrangement.open()
            guide.start(index)

    def _stop_guides(self) -> None:
        for guide in (self.first_lesson, self.guide):
            if guide:
                guide.stop()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        guide = self.guide
        if not (guide and guide.arrangement and isinstance(watched, QWidget)):
            return False
        if isinstance(event, QCloseEvent) and event.spontaneous():  # from the title bar
            event.ignore()
            guide.ask_to_end(watched)
            return True
        # Minimising a window also hides it, but that event is spontaneous.
        is_hidden = isinstance(event, QHideEvent) and not event.spontaneous()
        if is_hidden and not guide.arrangement.is_switching:
            self._closed_windows.append(watched)
            self._stop_guides()
            QTimer.singleShot(0, self, self.close)
        return False

    def close(self) -> None:
        """Close all windows, wait for their workers and end the cluster's processes."""
        if self._is_closing:
            return
        self._is_closing = True
        self._stop_guides()
        self.splash.worker.finish()
        self.splash.close()
        for window in self.windows:
            if window not in self._closed_windows:
                window.close()
        self.session.close()
        self.closed.emit()


def _session_class() -> type[PracticeSession]:
    """Return the class of the practice session for both roles.

    Returns the approver-only class if the coordinator's modules cannot be imported.
    """
    try:
        from approver_gui.features.practice import cluster_session
    except ImportError:
        return PracticeSession
    return cluster_session.ClusterPracticeSession


def run_practice(
    display: Settings,
    clock: Callable[[], datetime],
    network_state: Callable[[], Airgap],
    shown: Callable[[BaseWindow], object],
    *,
    is_windows: bool,
) -> int:
    """Run practice until its windows are closed, and return the exit code."""
    app = new_app("approver-gui")
    app.setApplicationName("approver-gui")
    app.setApplicationDisplayName("Approver GUI")
    app.setDesktopFileName("approver-gui")
    install_translations(app, display.language)
    apply_theme(app, display.appearance)
    set_text_size(app, display.text_size)
    # Leave the event loop on a signal, so that the folder is removed. The timer lets Python
    # run the handler while Qt is idle.
    for name in ("SIGINT", "SIGTERM", "SIGHUP"):
        if number := getattr(signal, name, None):
            signal.signal(number, lambda _number, _frame: QApplication.exit())
    Timer(app, _SIGNAL_CHECK_MS, lambda: None).start()
    with TemporaryDirectory(prefix="approver-practice-", ignore_cleanup_errors=True) as folder:
        is_alone = is_windows or is_live()
        practice = PracticeWindows(
            Path(folder),
            display,
            clock,
            network_state,
            is_alone=is_alone,
            has_first_lesson=True,
        )
        practice.opened.connect(catch_bugs)
        practice.opened.connect(shown)
        practice.closed.connect(QApplication.exit)
        try:
            return app.exec() or int(practice.splash.has_failed)
        finally:
            practice.close()
