# SPDX-License-Identifier: Apache-2.0
"""Notice a rejection or withdrawal that arrives while a review is open."""

__lazy_modules__ = ["approver_gui.flows.approving.files.folder_claims"]

from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QApplication

from approver_gui.errors import JournalError
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.files.folder_claims import scan_again
from approver_gui.flows.approving.files.related_files import RelatedFiles
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.folder_timeout import SilentFolderError
from approver_gui.ui.controls.worker import Timer, Worker, ignore

_POLL_MS = 3000


class ClaimWatch(QObject):
    """A watcher for the open files' folders. Its own worker never delays signing."""

    changed = Signal()

    def __init__(self, flow: ApproverFlow, parent: QObject) -> None:
        super().__init__(parent)
        self._flow = flow
        self._worker = Worker(self)
        self._tokens: Sequence[TokenOpened] = ()
        self._timer = Timer(self, _POLL_MS, self._poll)

    def follow(self, tokens: Sequence[TokenOpened]) -> None:
        self._tokens = tokens
        self._timer.turn(on=bool(tokens))

    def _poll(self) -> None:
        files = [opened.related for opened in self._tokens]
        if not self._worker.is_busy:
            self._worker.run(partial(self._scan, files), self._report, ignore)

    def _scan(self, files: Sequence[RelatedFiles]) -> bool:
        """Return whether a claim is new. It is recorded at once, as its drive may leave."""
        changed = [current for it in files if (current := scan_again(it)) is not it]
        for related in changed:
            with suppress(JournalError, SilentFolderError):  # Signing reports it.
                self._flow.record_claims(related)
        return bool(changed)

    def _report(self, has_changed: bool) -> None:
        # In an open dialog, a reason that is already typed would cover the new warning. The
        # check before signing refuses it instead.
        if has_changed and QApplication.activeModalWidget() is None:
            self.changed.emit()
