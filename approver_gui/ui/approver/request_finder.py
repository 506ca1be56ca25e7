# SPDX-License-Identifier: Apache-2.0
"""Find the approver's requests on USB drives, among scanned files and in the journal."""

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from PySide6.QtCore import QObject, Signal

from approver_gui.errors import JournalError
from approver_gui.flows.approving.record import AcceptedRequest
from approver_gui.flows.approving.request_list import ListedRequest, files_on, list_files
from approver_gui.flows.approving.stored_payloads import unrecorded_files
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.worker import Worker

_Found = tuple[tuple[ListedRequest, ...], tuple[AcceptedRequest, ...], tuple[Path, ...]]


class RequestFinder(QObject):
    """A background search for requests.

    It only reads, and it has its own worker so that a slow drive never delays signing.
    """

    changed = Signal()

    def __init__(self, context: ApproverContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context, self._worker = context, Worker(self)
        self._worker.crashed.connect(context.worker.crashed)
        self._drives: tuple[Path, ...] = ()
        self.files: tuple[ListedRequest, ...] = ()
        self.awaiting: tuple[AcceptedRequest, ...] = ()
        self.old_scans: tuple[Path, ...] = ()  # files that are never deleted automatically

    def use_drives(self, drives: Sequence[Path]) -> None:
        self._drives = tuple(drives)
        self.search()

    def search(self) -> None:
        context, drives, now = self._context, self._drives, self._context.clock()

        def find() -> _Found:
            awaiting: tuple[AcceptedRequest, ...] = ()
            with suppress(JournalError):  # reported when a file or the journal is opened
                awaiting = context.approving.awaiting_token()
            received = context.places.received_folder
            rows = list_files(files_on(drives, received), context.journal, now)
            return rows, awaiting, unrecorded_files(received)

        def take(found: _Found) -> None:
            self.files, self.awaiting, self.old_scans = found
            self.changed.emit()

        self._worker.run(find, take, context.trouble.emit)
