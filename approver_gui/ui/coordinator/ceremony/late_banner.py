# SPDX-License-Identifier: Apache-2.0
"""The warning about rejections that arrived after their operation had been executed."""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.colleagues.receipts import ColleagueReceipts
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.rejections.late_rejections import (
    LATE_ADVICE,
    MAX_CLOSING_REASON_CHARACTERS,
    LateRejection,
    RecentFolders,
    close_late_rejections,
    late_rejections,
    late_status,
)
from approver_gui.flows.folder_timeout import (
    SilentFolderError,
    awaited_folders,
    silent_folder_of,
    watching,
)
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.fields import reason_problem
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.controls.worker import Timer, Worker
from approver_gui.ui.coordinator.context import POLL_MS, CoordinatorContext, alert_user

_READ_ALL_MS = 50_000  # A late rejection must appear within a minute.


class CloseWarningDialog(TaskDialog):
    """A dialog that asks why a late rejection needs no more attention."""

    def __init__(self, late: LateRejection, parent: QWidget) -> None:
        super().__init__(tr("Close this warning?"), tr("Close warning"), parent)
        self.note(translate(late.message()))
        self.note(tr("Reports will still show the rejection, together with your reason."))
        self.reason = QLineEdit(maxLength=MAX_CLOSING_REASON_CHARACTERS)
        self.unsaved_fields = (self.reason,)
        self.field(tr("Reason"), self.reason)

    def is_complete(self) -> bool:
        return self.is_filled_in()

    def missing_input(self) -> str:
        return reason_problem(self.reason.text())

    def entered_values(self) -> str:
        return self.reason.text()


class LateRejectionBanner(QWidget):
    """Reads the folders of recent operations, and shows one open warning at a time."""

    changed = Signal()

    def __init__(
        self, context: CoordinatorContext, drives: Callable[[], Sequence[Path]]
    ) -> None:
        super().__init__()
        self._context = context
        self._drives = drives
        self._worker = Worker(self)  # A slow drive must not delay the session's steps.
        self._folders = RecentFolders(context.journal)
        self._receipts = ColleagueReceipts(context.places, context.clock)
        self._is_scanning = False
        self._is_due = True
        self._silent = set[Path]()
        self._errors: dict[str, ApproverError] = {}  # by cause
        self.rejections: tuple[LateRejection, ...] = ()  # including the closed ones
        self.close_warning = button(tr("Close warning..."), self._ask_reason)
        self.panel = MessagePanel("stop", buttons=[self.close_warning])
        self.message_bar = MessageBar()
        vbox(self, self.panel, self.message_bar, margin=(24, 8, 24, 0))
        self.message_bar.shown_changed.connect(self._render)
        self._render()
        self._polling = Timer(self, POLL_MS, self._poll)  # starts with the first scan
        Timer(self, _READ_ALL_MS, self.scan).start()

    def scan(self) -> None:
        """Read all folders and the journal, after any reading that is in progress."""
        self._is_due = True
        self._polling.turn(on=True)
        self._poll()

    def show_silent(self, folders: Iterable[Path]) -> None:
        """Name those of these folders that do not respond, until they respond again."""
        before = self._silent
        with watching():
            self._silent = set(filter(None, map(silent_folder_of, (*before, *folders))))
        for awaited in awaited_folders():  # It may only be busy with the user's own copy.
            self._silent -= {awaited, *awaited.parents} - before
        for folder in sorted(before ^ self._silent):
            error = SilentFolderError(folder) if folder in self._silent else None
            self.message_bar.add_error(error, cause=str(folder))

    def _poll(self) -> None:
        if not self._is_scanning:
            self._is_scanning, context = True, self._context
            chosen = context.settings.hand_over_folder
            now = context.clock()
            roots = [Path(chosen)] if chosen else []
            is_due, self._is_due = self._is_due, False
            with watching():
                job = partial(self._read_folders, roots, now, is_due=is_due)
                self._worker.run(job, self._record, self._fail)

    def _read_folders(self, roots: Sequence[Path], now: datetime, *, is_due: bool) -> bool:
        """Poll the folders, and store other coordinators' receipts. Runs in the worker."""
        before = self._folders.shared
        has_unchecked = self._folders.poll(roots, self._drives(), now, is_due=is_due)
        if self._folders.shared is not before:
            with suppress(ApproverError):  # It is reported before a token, and in the evidence.
                self._receipts.store(self._folders.shared)
        return has_unchecked

    def _record(self, has_unchecked: bool) -> None:
        context = self._context
        state = self._context.state
        self.show_silent(self._folders.silent)
        if not has_unchecked:
            self._read()
            return
        load = (
            (lambda: state.roster) if isinstance(state, LoggedIn) else context.roster_file.load
        )
        # The roster and the rejection store belong to the session's thread.
        context.worker.run(partial(self._folders.record, load), self._read, self._fail)

    def _fail(self, error: ApproverError) -> None:
        self._take({"journal": error}, self.rejections)

    def _read(self, _recorded: None = None) -> None:
        job = partial(late_rejections, self._context.journal)
        self._worker.run(job, partial(self._take, self._folders.errors()), self._fail)

    def _take(self, errors: dict[str, ApproverError], late: tuple[LateRejection, ...]) -> None:
        self._is_scanning, before = False, self._errors
        self._errors = errors
        for cause in sorted(before.keys() ^ errors.keys()):
            self.message_bar.add_error(errors.get(cause), cause=cause)
        if late != self.rejections:
            known = self._open()
            self.rejections = late
            self._render()
            self.changed.emit()
            if self._open().keys() - known.keys():
                alert_user(self, self.panel.message_label.text())
                self._send_to_executor()
        if self._is_due:
            self._poll()

    def _send_to_executor(self) -> None:
        """Pass new rejections on now, so that other coordinators are shown them too."""
        state = self._context.state
        if isinstance(state, LoggedIn) and state.user.is_executor:
            self._context.do(
                lambda flow: (
                    isinstance(flow.session.state, LoggedIn) and flow.refresh_rejections()
                ),
                failed=self.message_bar.add_error,
            )

    def _open(self) -> dict[tuple[str, str], list[LateRejection]]:
        """Group the open rejections, which the signatures of a transaction repeat."""
        groups: dict[tuple[str, str], list[LateRejection]] = {}
        for late in self.rejections:
            if late.closed is None:
                groups.setdefault((late.operation_id, late.recorded.id), []).append(late)
        return groups

    @property
    def shown(self) -> Sequence[LateRejection]:
        """The rejections that the warning shows now."""
        return next(reversed(self._open().values()), ())

    def _render(self) -> None:
        groups = [*self._open().values()]
        caption = ""
        text = ""
        if groups:
            caption = translate(late_status(groups[-1]))
            text = f"{translate(groups[-1][0].message())}\n{translate(LATE_ADVICE)}"
        if len(groups) > 1:
            caption = tr("{status} (1 of {total})").format(status=caption, total=len(groups))
        self.panel.show_or_hide(text, caption=caption)
        self.setVisible(bool(groups) or not self.message_bar.isHidden())

    def _ask_reason(self) -> None:
        group = [*self._open().values()][-1]
        dialog = CloseWarningDialog(group[0], self)
        journal = self._context.journal

        def close(reason: str) -> None:
            job = partial(close_late_rejections, journal, group, reason)
            self._context.worker.run(job, dialog.succeed, dialog.fail)

        dialog.accepted.connect(self.scan)
        dialog.open_for(close)
