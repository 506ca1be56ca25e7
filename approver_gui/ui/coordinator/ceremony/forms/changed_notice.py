# SPDX-License-Identifier: Apache-2.0
"""The form's comparison of its files before they are sent, and its notice of a change."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QGuiApplication

from approver_gui.flows.ceremony.operations.changed_files import (
    Origins,
    changed_files,
    changed_message,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.page.file_notes import FileCorrection
from approver_gui.text import say
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.context import CoordinatorContext

if TYPE_CHECKING:
    from pathlib import Path

_PAUSE_MS = 1000


class ChangedFileNotice(MessagePanel):
    """A warning that the form shows new content.

    Nothing can be sent until that content has been visible for a moment, so that the second
    half of a double click cannot send it.
    """

    changed = Signal()  # ``is_comparing`` or ``blocks_sending`` has changed

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__("doubt")
        self.message_label.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.is_comparing = False
        self._is_unseen = False
        self._text = ""
        self._correction: FileCorrection | None = None
        self._last_changed: set[Path] = set()  # at the previous click
        self._worker = context.separate_worker(self)  # A large file must not delay the session.
        pause_ms = max(_PAUSE_MS, QGuiApplication.styleHints().mouseDoubleClickInterval())
        self._pause = Timer(self, pause_ms, self._on_pause_ended, once=True)

    @property
    def blocks_sending(self) -> bool:
        return self.is_comparing or self._is_unseen

    def compare(self, origins: Origins, done: Callable[[Origins], None]) -> None:
        """Compare files in the background, and pass the changed ones to ``done``."""

        def compared(changed: Origins) -> None:
            self.is_comparing = False
            self.changed.emit()
            if not changed:
                self._last_changed = set()
            done(changed)

        self.is_comparing = True
        self.changed.emit()
        self._worker.run(partial(changed_files, origins), compared, self._worker.crashed.emit)

    def report_click(self, changed: Origins) -> None:
        """Say that a click sent nothing, because these files have changed."""
        paths = {origin.path for origin in changed}
        advice = tr("Check the new content before you send it.")
        if paths & self._last_changed:
            advice = tr(
                "This has happened twice in a row, so another program may be writing the file."
                " Make a copy, and choose that."
            )
        self._last_changed = paths
        self._report(changed, advice)

    def report_correction(self, correction: FileCorrection) -> None:
        """Say that the form was opened instead of repeating an operation."""
        self._correction = correction
        self._report(correction.changed, tr("Check the new content before you send it."))

    def _report(self, changed: Origins, advice: str) -> None:
        problem = translate(changed_message(changed))
        self._text = " ".join((problem, tr("Nothing was sent."), advice))
        self._is_unseen = True
        self._pause.stop()
        self.changed.emit()
        self.message_label.setFocus()

    def follow(self, operation: SignPayload | None, *, is_content_shown: bool) -> None:
        """Update the notice for the form's present operation, if it has one."""
        rejections = self._correction.rejection_message(operation) if self._correction else None
        self.show_or_hide("\n".join(filter(None, (self._text, translate(rejections)))))
        if self._is_unseen:
            self._pause.turn(on=is_content_shown)

    def dismiss(self) -> None:
        """End the notice, because the form has other files."""
        self._text = ""
        self._correction = None
        self._last_changed = set()
        self._is_unseen = False
        self._pause.stop()
        self.show_or_hide("")

    def _on_pause_ended(self) -> None:
        self._is_unseen = False
        self.changed.emit()


class CorrectionNotice(MessagePanel):
    """A note that the form's file replaces a rejected one, which sending it withdraws."""

    def __init__(self) -> None:
        super().__init__("note")
        self.correction: FileCorrection | None = None
        self.hide()

    def follow(self, operation: SignPayload | None) -> None:
        """Update the note. It is a warning if the form has the rejected content."""
        correction = self.correction
        if correction is None:
            self.show_or_hide("")
            return
        is_same = correction.has_same_data(operation)
        rejections = correction.rejection_message(operation if is_same else None)
        effect = say("When you send the correction, the rejected {name} is withdrawn.")
        effect = effect.format(name=correction.operation.payload.name)
        self.show_or_hide(
            f"{translate(rejections)}\n{translate(effect)}", "doubt" if is_same else "note"
        )
