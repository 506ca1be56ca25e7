# SPDX-License-Identifier: Apache-2.0
"""Comparing an operation's chosen files while it is shown, and before it is repeated."""

from collections.abc import Callable, Mapping
from functools import partial

from PySide6.QtCore import Signal

from approver_gui.flows.ceremony.operations.changed_files import (
    FileOrigin,
    Origins,
    changed_files,
    changed_message,
    origins_of,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.page.file_notes import (
    FileCorrection,
    find_correction,
    watched_files,
)
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.ceremony.model import CeremonyModel, PagePart
from approver_gui.ui.coordinator.context import POLL_MS


class ChosenFileWatch(PagePart):
    """Keeps the model's ``changed_files`` current. It has its own workers for large files."""

    corrected = Signal(object)  # the FileCorrection to show in the form

    def __init__(self, model: CeremonyModel) -> None:
        super().__init__(model)
        self._watcher = self._context.separate_worker(self)
        self._comparer = self._context.separate_worker(self)
        # A file is compared in full again when its state changes, as it does by signing.
        self._watched: Mapping[FileOrigin, object] = {}
        self._is_new = False  # whether the watched files have not been compared yet
        self._timer = Timer(self, POLL_MS, self._poll)

    @property
    def is_comparing(self) -> bool:
        """Whether a repetition is waiting for its comparison."""
        return self._comparer.is_busy

    def follow(self) -> None:
        """Watch the files of the selection."""
        watched = watched_files(self._state, self._context.sent_files)
        if watched != self._watched:
            self._watched = watched
            self._is_new = True
            self._timer.turn(on=bool(watched))
            self._scan()

    def _poll(self) -> None:
        if self._page.isVisible():
            self._scan()

    def _scan(self) -> None:
        if self._watched and not self._watcher.is_busy:
            job = partial(changed_files, self._watched, is_polling=not self._is_new)
            self._is_new = False
            self._watcher.run(job, self._take, self._model.noticed.emit)

    def _take(self, changed: Origins) -> None:
        if changed != self._model.changed_files:
            self._model.changed_files = changed
            self._model.set(self._state)
        if self._is_new:
            self._scan()

    def open_form(self, prepare: Callable[[], FileCorrection]) -> None:
        """Prepare a correction in the background, and open it unless the user has moved on."""
        chosen = self._state.chosen

        def prepared(correction: FileCorrection) -> None:
            if self._page.isVisible() and self._state.chosen == chosen:
                self.corrected.emit(correction)

        if not self.is_comparing:
            self._comparer.run(prepare, prepared, self._model.fail)

    def repeat_if_unchanged(
        self, operation: object, reason: str, ceremony_id: str, repeat: Callable[[], None]
    ) -> None:
        """Repeat the selected operation, or open the form if its file has changed."""
        if not isinstance(operation, SignPayload) or not origins_of(operation):
            repeat()
            return
        if self.is_comparing:
            return
        chosen = self._state.chosen

        def compared(correction: FileCorrection | None) -> None:
            self._model.set(self._state)
            if correction is None:
                repeat()
            elif self._page.isVisible() and self._state.chosen == chosen:
                self.corrected.emit(correction)
            else:  # The form may be in use for another operation.
                problem = translate(changed_message(correction.changed))
                self._model.status_changed.emit(" ".join((problem, tr("Nothing was sent."))))

        job = partial(find_correction, operation, reason, ceremony_id, self._context.journal)
        self._comparer.run(job, compared, self._model.fail)
        self._model.clear_error()
