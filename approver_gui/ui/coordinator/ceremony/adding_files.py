# SPDX-License-Identifier: Apache-2.0
"""Import of signed files into ceremonies, and the table of the resulting events.

Files are imported in chunks in the background, so that the window stays responsive.
``flows.ceremony.reply_delivery`` decides where each file belongs.
"""

from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from PySide6.QtCore import QObject, QTimer, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.page.event_log import (
    CeremonyEvent,
    CeremonyEventLog,
    NewEvents,
)
from approver_gui.flows.ceremony.page.importing import (
    MAX_FILES,
    File,
    FileToImport,
    import_files,
)
from approver_gui.flows.ceremony.page.reply_notes import NoteUpdate
from approver_gui.flows.ceremony.reply_delivery import AddedReply
from approver_gui.tokens.findings import VERDICT_LABELS
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.tables import Column, Table, check_column, verdict_column
from approver_gui.ui.controls.theme import fixed_font, tr, translate
from approver_gui.ui.coordinator.ceremony.texts import time_of_day
from approver_gui.ui.coordinator.context import CoordinatorContext

FIRST_PORTION = 25
LARGEST_PORTION = 400
PAINT_MS = 10


@dataclass(frozen=True, slots=True)
class ImportProgress:
    """The number of files imported so far, and the total queued since the start."""

    done: int
    all: int


class FileImporter(QObject):
    """An importer that adds files to ceremonies in chunks, in the background."""

    imported = Signal(object)  # the NewEvents by ceremony ID
    replied = Signal(object)  # the AddedReply of each reply to an open request
    noted = Signal(object)  # the NoteUpdate of each chunk
    progressed = Signal(object)  # ImportProgress, or None when the import has finished
    failed = Signal(object)  # the first error of an import

    def __init__(self, context: CoordinatorContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._queue: deque[FileToImport] = deque()
        self._done = 0
        self._portion = FIRST_PORTION
        self._has_failed = False
        self.is_adding = False

    def add(
        self, target_id: str, files: Sequence[Path | File], *, are_found: bool = False
    ) -> None:
        """Queue files, and the contents of folders, for import into a ceremony or batch."""
        self._queue.extend(
            FileToImport(target_id, file, are_found) for file in files[:MAX_FILES]
        )
        if not self.is_adding and self._queue:
            self.is_adding = True
            self._has_failed = False
            self._next()

    @property
    def has_queued(self) -> bool:
        return bool(self._queue)

    def cancel(self) -> None:
        self._queue.clear()

    def _next(self) -> None:
        if not self._queue:
            self._done = 0
            self._portion = FIRST_PORTION
            self.is_adding = False
            self.progressed.emit(None)
            return
        self.progressed.emit(ImportProgress(self._done, self._done + len(self._queue)))
        count = min(self._portion, len(self._queue))
        portion = [self._queue.popleft() for _ in range(count)]
        self._portion = min(2 * self._portion, LARGEST_PORTION)
        now = self._context.clock()
        reviews = self._context.reviews
        replies = list[AddedReply]()
        updates = list[NoteUpdate]()
        contents = list[FileToImport]()

        def take(added: tuple[Mapping[str, NewEvents], Sequence[FileToImport]]) -> None:
            news, more = added
            self._done += count - len(more)
            self._queue.extendleft(reversed(more))
            if self._done > FIRST_PORTION or self._queue:  # after the new state is painted
                QTimer.singleShot(PAINT_MS, self, lambda: report(news))
            else:
                report(news)

        def report(news: Mapping[str, NewEvents]) -> None:
            self._report_replies(updates, replies)
            self.imported.emit(news)
            # after the window has painted the new events
            QTimer.singleShot(PAINT_MS, self, self._next)

        def fail(error: ApproverError) -> None:
            self._report_replies(updates, replies)
            self._fail(error, contents)

        self._context.do(
            lambda flow: import_files(
                flow,
                portion,
                now,
                reviews,
                replies=replies,
                updates=updates,
                folder_contents=contents,
            ),
            take,
            fail,
        )

    def _report_replies(self, updates: list[NoteUpdate], replies: list[AddedReply]) -> None:
        for update in updates:
            self.noted.emit(update)
        if replies:
            self.replied.emit(replies)

    def _fail(self, error: ApproverError, folder_contents: Sequence[FileToImport]) -> None:
        """Continue with the queued files, because one of them may be a rejection."""
        self._queue.extendleft(reversed(folder_contents))
        is_first = not self._has_failed
        self._has_failed = True
        self._next()
        if is_first:
            self.failed.emit(error)


# --- Event table ---

ROWS_IN_FULL = 3


class EventTable(QWidget):
    """A table of ceremony events. Only the visible rows are rendered."""

    def __init__(self) -> None:
        super().__init__()
        self._shown: CeremonyEventLog | None = None
        columns: Sequence[Column[CeremonyEvent]] = (
            Column(tr("Time"), lambda event: time_of_day(event.at), font=fixed_font()),
            verdict_column(
                tr("Verdict"),
                lambda event: (
                    translate(VERDICT_LABELS[event.verdict.value]) if event.verdict else ""
                ),
                lambda event: event.verdict,
            ),
            check_column(lambda event: event.check_id),
            Column(tr("Event"), lambda event: translate(event.message)),
        )
        name = tr("Events")
        self.table = Table(columns, name, headings=False, fewest=ROWS_IN_FULL, wraps=True)
        self.table.link_checks(lambda event: event.check_id, column=2)
        self.rows = self.table.rows
        # Otherwise the page reserves 192 pixels for the table and scrolls even when there is
        # enough space.
        policy = QSizePolicy.Policy
        self.table.setSizePolicy(policy.Expanding, policy.Ignored)
        vbox(self, self.table)

    def show_event_log(self, event_log: CeremonyEventLog) -> None:
        if event_log is not self._shown:
            self._shown = event_log
            self.rows.set_rows(event_log.entries[::-1])
            if self.isVisible():
                self.table.fit_to(self.rows.rows)

    def showEvent(self, event: QShowEvent) -> None:
        """Measure the rows, which is skipped while the table is hidden."""
        self.table.fit_to(self.rows.rows)
        super().showEvent(event)
