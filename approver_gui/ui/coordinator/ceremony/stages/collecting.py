# SPDX-License-Identifier: Apache-2.0
"""The stage in which a token is sent to the approvers and their replies are collected."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

from PySide6.QtCore import QMimeData, Signal
from PySide6.QtGui import QAccessible, QGuiApplication
from PySide6.QtWidgets import QApplication

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.approving.code_exchange import CodeContent, ScannedInput
from approver_gui.flows.ceremony.model import Ceremony, LoggedIn, TokenUnusable
from approver_gui.flows.ceremony.page.corrections import (
    RejectedOperation,
    led_by_rejection,
    rejected_operations,
)
from approver_gui.flows.ceremony.page.event_log import NewEvents, error_event
from approver_gui.flows.ceremony.page.execution_steps import is_vetoed, send_rejections
from approver_gui.flows.ceremony.page.file_notes import with_file_notes
from approver_gui.flows.ceremony.page.importing import (
    File,
    ScannedDrop,
    add_late_rejections,
    code_images,
    scan_drop,
    scanned_files,
    sort_images,
)
from approver_gui.flows.ceremony.page.reply_notes import (
    NoteCause,
    NoteUpdate,
    about_file,
    unread_note,
    without_accepted,
)
from approver_gui.flows.ceremony.page.state import (
    CeremonyPageState,
    collecting_id,
    idle_batch,
    ids_to_cancel,
    receiving_id,
)
from approver_gui.flows.ceremony.page.status import (
    PageFacts,
    PageStatus,
    page_status,
    without_sheet_notes,
)
from approver_gui.flows.ceremony.page.unread_replies import pending_operations
from approver_gui.flows.ceremony.withdrawal_notices import record_code_shown
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.people.public_keys import public_keys_among
from approver_gui.signing.checks import Verdict
from approver_gui.system import IS_LINUX
from approver_gui.text import Sentence, say
from approver_gui.tokens.documents import may_be_rejection
from approver_gui.ui.controls.dialogs import ask_files
from approver_gui.ui.controls.qr_codes import ReadCodeDialog, not_expected
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import ignore
from approver_gui.ui.coordinator.ceremony.adding_files import FileImporter
from approver_gui.ui.coordinator.ceremony.dialogs import (
    ReadAloudDialog,
    ShowCodeDialog,
    ask_to_cancel,
)
from approver_gui.ui.coordinator.ceremony.model import CeremonyModel, PagePart
from approver_gui.ui.coordinator.ceremony.stages.drive_watch import DriveWatch
from approver_gui.ui.coordinator.ceremony.stages.hand_over import HandOver
from approver_gui.ui.coordinator.ceremony.stages.reviewing import OpenRequests
from approver_gui.ui.coordinator.ceremony.texts import headline_in_list
from approver_gui.ui.coordinator.ceremony.widgets import CeremonyViewState

_SESSION_CHECK = timedelta(seconds=5)  # the time between two queries while a token waits


class CollectingStage(PagePart):
    """The actions on live tokens, and the alerts when their status changes."""

    scan_asked = Signal()

    def __init__(
        self, model: CeremonyModel, requests: OpenRequests, hand_over: HandOver
    ) -> None:
        super().__init__(model)
        self._requests = requests
        self._hand_over = hand_over
        self._is_expiring = False

    def status(self) -> PageStatus:
        """Return the present state of the selection."""
        state = self._state
        facts = self._facts()
        sent = self._context.sent_files
        rejected = rejected_operations(state, facts, sent)
        # A rejected file is expected to change, and the page already offers to send it.
        tokens = (it.source for it in rejected if isinstance(it.source, Ceremony))
        expected = {origin for token in tokens for origin in sent.origins(token)}
        changed = [origin for origin in self._model.changed_files if origin not in expected]
        status = with_file_notes(page_status(state, facts), state, facts, sent, changed)
        status = led_by_rejection(status, rejected, state)
        return without_sheet_notes(status) if self._context.is_first_lesson else status

    def rejected(self) -> list[RejectedOperation]:
        return rejected_operations(self._state, self._facts(), self._context.sent_files)

    def _facts(self) -> PageFacts:
        first = next((item for item in self._state.shown if isinstance(item, Ceremony)), None)
        return PageFacts(
            self._context.state,
            self._context.clock(),
            hand_over=self._hand_over.state(),
            copied=self._hand_over.copied_ids(),
            notes=without_accepted(self._model.notes, self._requests.groups.values()),
            requests=self._requests.selected,
            reviewed=self._requests.reviewed(first) if first else None,
            is_request_open=self._requests.is_selection_open(),
            open_requests=self._requests.of_ended_tokens(),
            unread=self._model.unread,
        )

    def view_state(self) -> CeremonyViewState:
        state = self._state
        shown = [item for item in state.shown if isinstance(item, Ceremony)]
        return CeremonyViewState(
            event_log=state.event_log(state.chosen),
            is_acting=state.chosen in {state.acting, *state.stepping},
            is_logged_in=isinstance(self._context.state, LoggedIn),
            content=self._model.contents.select_ceremony(),
            reviewed=self._requests.reviewed(shown[0]) if shown else None,
            is_request_open=self._requests.is_selection_open(),
        )

    def report_changes(self, before: CeremonyPageState) -> None:
        """Report the tokens that have ended, were rejected or have become ready.

        A new rejection is also sent to the executor, if there is one.
        """
        live = {ceremony.id for ceremony in self._state.live}
        for ceremony in before.live:
            if ceremony.id not in live:
                self._hand_over.end(ceremony.id)
        self._announce_progress(before)
        state = self._state
        rejected = state.newly_rejected(before)
        if any(map(is_vetoed, rejected)):
            self._context.do(send_rejections, failed=self._model.noticed.emit)
        changed = (*rejected, *state.grown_ready(before))
        visible = {item.id for item in state.shown} if self._page.isVisible() else set()
        rows = {(state.batch_of(it.id) or it).id: it for it in changed}.values()
        messages = {translate(headline_in_list(c, state)): c.id in visible for c in rows}
        for message, is_on_page in messages.items():
            QApplication.alert(self._page.window())
            if is_on_page:
                announce(self._page, message)
            else:
                self._model.status_changed.emit(message)

    def _announce_progress(self, before: CeremonyPageState) -> None:
        """Announce new approvals and unusable tokens, whichever page is open."""
        if not QAccessible.isActive():  # A batch's headline takes time to compute.
            return
        window = self._page.window()
        earlier = {ceremony.id: ceremony for ceremony in before.live}
        for ceremony in self._state.all_executions:
            if not isinstance(ceremony, Ceremony) or ceremony.id not in earlier:
                continue
            known = {vote.voter.name for vote in earlier[ceremony.id].tally.votes}
            names = [it.voter.name for it in ceremony.tally.votes if it.voter.name not in known]
            for name in names:
                announce(window, tr("Approval received from {name}.").format(name=name))
            if names or isinstance(ceremony.stage, TokenUnusable):
                announce(window, translate(headline_in_list(ceremony, self._state)))

    def expire_tokens(self, now: datetime) -> None:
        """End the tokens that have expired, or whose session has ended."""

        def done(result: object) -> None:
            self._is_expiring = False
            if isinstance(result, ApproverError):
                self._model.noticed.emit(result)

        context = self._context
        live = self._state.live
        if self._is_expiring or not live:
            return
        is_quiet = context.asked and abs(now - context.asked[1]) >= _SESSION_CHECK
        if any(now >= ceremony.deadline.at for ceremony in live):
            self._is_expiring = True
            context.do(lambda flow: flow.tick(), done, done)
        elif is_quiet and not context.worker.is_busy:
            self._is_expiring = True
            context.do(lambda flow: flow.check_session(), done, done)

    def show_code(self) -> None:
        status = idle_batch(self._state)
        ceremony = self._state.ceremony
        live = [*status.live] if status else [ceremony] if ceremony else []
        if live and self._model.has_codes():
            digests = [ceremony.token.digest for ceremony in live]
            record = partial(record_code_shown, digests, self._context.journal)
            self._context.worker.run(record, ignore, self._model.noticed.emit)
            dialog = ShowCodeDialog(self._context, live, self._page)
            dialog.accepted.connect(self.scan_asked)
            self._hand_over.open_dialog(dialog)

    def read_aloud(self) -> None:
        if ceremony := self._state.ceremony:
            ReadAloudDialog(ceremony, self._page).show()
        elif status := idle_batch(self._state):
            ReadAloudDialog(status.live[0], self._page, status.live).show()

    def cancel(self) -> None:
        ids = ids_to_cancel(self._state)
        if ids and ask_to_cancel(self._page, is_batch=self._state.has_files):
            self._model.run(lambda flow: [flow.forget(ceremony_id) for ceremony_id in ids])


class ReplyIntake(PagePart):
    """Receives replies from files, the watched folder, the clipboard and QR codes."""

    def __init__(self, model: CeremonyModel, requests: OpenRequests, watch: DriveWatch) -> None:
        super().__init__(model)
        self._requests = requests
        self._watch = watch
        self._has_unread_images = False  # named only in the status line, after the last drop
        self.importer = FileImporter(model.context, self)
        self.importer.imported.connect(self._on_imported)
        self.importer.noted.connect(self._on_noted)
        self.importer.noted.connect(self._report_late_approval)
        self.importer.replied.connect(requests.take)
        self.importer.failed.connect(model.noticed)
        watch.fresh.connect(self._on_fresh)
        watch.looked.connect(self._on_looked)
        watch.unreadable.connect(self._on_unreadable)

    def new_collector(self) -> ReplyCollector:
        """Create the collector that checks for late replies just before an execution."""
        ids = {it.operation_id for it in self._state.shown if isinstance(it, Ceremony)}
        return self._watch.new_collector(ids, is_importing=self.importer.has_queued)

    def take_files(self, files: Sequence[Path | File]) -> None:
        """Add signed files, or the contents of folders, to the selection.

        Public keys are offered for the roster instead.
        """
        self._has_unread_images = False
        if keys := public_keys_among(files):
            self._context.keys_dropped.emit(keys)
            files = [file for file in files if file not in keys]
        if not files:
            return
        if target_id := self._target_id():
            self._model.clear_error()
            images = code_images(files)
            if others := [file for file in files if file not in images]:
                self._add_folder_codes(target_id, others)  # first, as one may be a rejection
                self.importer.add(target_id, others)
            if images:
                self._scan(images=images)
        elif isinstance(self._context.state, LoggedIn):
            images = code_images(files)
            if others := [file for file in files if file not in images]:
                self._add_late_files(others)
                self._add_folder_codes("", others)
            if images:
                self._scan(images=images)
        else:
            self._on_late_files(())

    def _add_folder_codes(self, target_id: str, files: Sequence[Path | File]) -> None:
        """Import the QR codes in folders like any other file that is found there."""
        selected = filter(None, [self._requests.selected])
        op_ids = pending_operations(self._state, selected, only_shown=True).keys()

        def add(drop: ScannedDrop) -> None:
            self._watch.record_drop(drop, op_ids)
            if op_ids:
                folders = (path if path in drop.folders else path.parent for path in paths)
                self._watch.nearby.update(map(Path.absolute, folders))
            groups = self._requests.groups.values()
            found: list[File] = []
            refusal: RefusedError | None = None
            for content in drop.contents:
                try:
                    if scanned := scanned_files(content, self._state, groups):
                        found += scanned[1]
                except RefusedError as error:  # an approval of an earlier token
                    refusal = refusal or error  # the newest image's
            if refusal and not found and self._requests.of_ended_tokens():
                self._model.status_changed.emit(translate(refusal.detail))
            if found and target_id:
                self.importer.add(target_id, found, are_found=True)
            elif rejections := [file for file in found if may_be_rejection(file[1])]:
                self._add_late_files(rejections)
            if failed := drop.failed_elsewhere(op_ids, self._watch.found.places.roots):
                self._has_unread_images = True
                names = tuple(image.name for image in failed)
                message = say(
                    "If one of these unread images is a reply, add it separately: {files}"
                )
                self._model.status_changed.emit(translate(message.format(files=names)))

        if paths := [file for file in files if isinstance(file, Path)]:
            self._context.worker.run(partial(scan_drop, paths), add, self._model.fail)

    def _on_images_scanned(self, scans: Mapping[Path, ScannedInput]) -> None:
        job = partial(sort_images, scans)
        self._context.worker.run(job, self._watch.record_drop, self._model.fail)

    def _on_looked(self) -> None:
        if self._model.unread != self._watch.unread:
            self._model.unread = self._watch.unread
            self._model.set(self._state)

    def _target_id(self) -> str:
        """Return the selection if it takes replies, or the open request of its ended tokens."""
        review = self._requests.of_ended_tokens()
        return collecting_id(self._state, self._requests.groups) or (
            review.id if review else ""
        )

    def _add_late_files(self, files: Sequence[Path | File]) -> None:
        # An executed operation reports its rejections in the late-rejection banner.
        is_unused = all(isinstance(it.stage, TokenUnusable) for it in self._state.shown)
        target_id = self._state.chosen if is_unused else ""
        updates: list[NoteUpdate] = []

        def done(messages: Sequence[Sentence]) -> None:
            for update in updates:
                notes = tuple(replace(note, target=target_id) for note in update.notes)
                self._on_noted(replace(update, notes=notes))
            self._on_late_files(messages)

        step = partial(add_late_rejections, files=files, updates=updates)
        self._context.do(step, done, self._model.fail)

    def _on_late_files(self, messages: Sequence[Sentence]) -> None:
        message = tr("No files were added. Select an operation that is waiting for replies.")
        self._model.status_changed.emit(translate(messages[-1]) if messages else message)
        if messages:
            self._requests.reload()

    def _on_imported(self, news: Mapping[str, NewEvents]) -> None:
        """Log the result of an import, which may have recorded an earlier token's rejection."""
        state = self._state
        for target_id, events in news.items():
            state = state.with_news(target_id, events)
        self._model.set(state)
        group = self._requests.of_ended_tokens()
        own = news[group.id].entries if group and group.id in news else ()
        if own:  # Its log is on another screen.
            self._model.status_changed.emit(translate(own[-1].message))
        entries = (entry for events in news.values() for entry in events.entries)
        if self._requests.groups and any(it.verdict is Verdict.DOUBT for it in entries):
            self._requests.reload()

    def _report_late_approval(self, update: NoteUpdate) -> None:
        """Name an approval of the selected, ended token, whose page lists no approvers."""
        if self._has_unread_images or not self._requests.of_ended_tokens():
            return  # An unread image may be a rejection, so its message stays.
        op_ids = {it.operation_id for it in self._state.shown if isinstance(it, Ceremony)}
        for note in reversed(update.notes):
            if note.cause is NoteCause.EARLIER_TOKEN and note.operation_id in op_ids:
                self._model.status_changed.emit(translate(about_file(note.file, note.message)))
                return

    def _on_noted(self, update: NoteUpdate) -> None:
        """File new notes under their operation, which outlasts a request and its tokens."""
        new = tuple(
            replace(
                note, operation_id=note.operation_id or self._state.operation_id(note.target)
            )
            for note in update.notes
        )
        notes = replace(update, notes=new).applied_to(self._model.notes)
        if notes != self._model.notes:
            self._model.notes = notes
            self._model.set(self._state)

    def _on_fresh(self, files: Sequence[File]) -> None:
        if target_id := receiving_id(self._state, self._requests.groups):
            self.importer.add(target_id, files, are_found=True)

    def _on_unreadable(self, files: Sequence[tuple[str, ApproverError]]) -> None:
        if target_id := receiving_id(self._state, self._requests.groups):
            now = self._context.clock()
            events = tuple(error_event(name, error, now) for name, error in files)
            self._model.add_events(target_id, NewEvents(now, events))
            notes = tuple(unread_note(name, error, target_id) for name, error in files)
            self._on_noted(NoteUpdate(notes))

    def paste(self) -> None:
        """Import the clipboard's content: files, an image of a QR code or a reply as text."""
        data: QMimeData | None = QGuiApplication.clipboard().mimeData()
        if data is None:
            return
        if paths := [Path(url.toLocalFile()) for url in data.urls() if url.isLocalFile()]:
            self.take_files(paths)
        elif data.hasImage():
            if dialog := self._scan(with_camera=False):
                dialog.paste.click()
        elif text := data.text().strip():
            self.take_files([(tr("Pasted text"), text.encode("utf-8", "replace"))])

    def ask_files(self) -> None:
        kinds = tr("All files (*);;Token files (*.json *.token)")
        self.take_files(
            ask_files(self._page, tr("Add signed files"), self._watch.folder, kinds)
        )

    def scan(self) -> None:
        self._scan()

    def _scan(
        self, images: Sequence[Path] = (), *, with_camera: bool = IS_LINUX
    ) -> ReadCodeDialog | None:
        """Open the dialog that scans a reply. Returns None if QR codes cannot be read."""
        if not self._model.has_codes():
            return None
        title = tr("Scan the approver's QR code")
        dialog = ReadCodeDialog(
            title, self.take_code, self._page, with_camera=with_camera, images=images
        )
        dialog.images_scanned.connect(self._on_images_scanned)
        dialog.open()
        return dialog

    def take_code(self, dialog: ReadCodeDialog, content: CodeContent) -> None:
        """Import the contents of a QR code as if they had been dropped on the page."""
        try:
            scanned = scanned_files(content, self._state, self._requests.groups.values())
        except RefusedError as error:
            dialog.fail(error)
            return
        if scanned is None:
            dialog.fail(not_expected())
        elif content.answer:
            dialog.succeed()
            self.importer.add(*scanned)
        elif target_id := self._target_id():
            dialog.succeed()
            self.importer.add(target_id, scanned[1])
        else:
            dialog.succeed()
            self._add_late_files(scanned[1])
