# SPDX-License-Identifier: Apache-2.0
"""The settings, folders and clock that all pages of a window share."""

from collections.abc import Callable
from datetime import datetime

from PySide6.QtCore import QObject, Signal

from approver_gui.errors import ApproverError
from approver_gui.settings import AppFolders, Settings, save
from approver_gui.ui.controls.worker import Worker


class WindowContext(QObject):
    """The folders, clock, settings and worker that a window's pages share."""

    settings_changed = Signal()
    error_occurred = Signal(object)  # an error that no page handles
    backup_offered = Signal()  # a first step is done, so backups should be set up
    backup_asked = Signal()  # the user wants to back up the records
    backup_test_asked = Signal()
    restore_asked = Signal(object)  # carries a backup file, or None to ask for one

    has_backups = False
    """Whether the window backs up and restores records. Practice and rehearsals do not."""

    def __init__(
        self, places: AppFolders, settings: Settings, clock: Callable[[], datetime]
    ) -> None:
        super().__init__()
        self.places = places
        self.settings = settings
        self.clock = clock
        self.worker = Worker(self)
        self._last_save_succeeded = True

    def separate_worker(self, parent: QObject) -> Worker:
        """Return a worker whose jobs do not delay ``worker``. Its crashes are reported."""
        worker = Worker(parent)
        worker.crashed.connect(self.worker.crashed)
        return worker

    def change_settings(self, settings: Settings) -> None:
        """Apply and save new settings. Repeated save failures are reported only once."""
        if settings == self.settings:
            return
        self.settings = settings
        self.settings_changed.emit()
        path = self.places.settings_file
        self.worker.run(lambda: save(path, settings), lambda _none: self._keep(), self._keep)

    def _keep(self, error: ApproverError | None = None) -> None:
        if error and self._last_save_succeeded:
            self.error_occurred.emit(error)
        self._last_save_succeeded = error is None
