# SPDX-License-Identifier: Apache-2.0
"""Import of signed files into ceremonies, and the event log of each ceremony.

Files are imported in chunks in the background, so that the window stays responsive.
``flows.ceremony.returned_files`` decides where each file belongs.
"""

from collections import defaultdict, deque
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path
from typing import NamedTuple, Self

from PySide6.QtCore import QObject, QTimer, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from approver_gui.errors import ApproverError, FileAccessError
from approver_gui.flows.approving.token_queue import with_batch_folders
from approver_gui.flows.ceremony.ceremony import Ceremony, DirectOperation, Stage, status_of
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.returned_files import AddedReply, ReturnedFile, add_returned
from approver_gui.flows.ceremony.review_requests import ReviewRequests
from approver_gui.flows.files import read_file
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import Sentence, grouped_hex, say
from approver_gui.tokens.approval_count import ApprovalCount
from approver_gui.tokens.file_matching import unrelated_files_message
from approver_gui.tokens.findings import VERDICT_LABELS
from approver_gui.tokens.rejection import is_rejection
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.tables import Column, Table, check_column, verdict_column
from approver_gui.ui.controls.theme import fixed_font, tr, translate
from approver_gui.ui.coordinator.ceremony_words import time_of_day
from approver_gui.ui.coordinator.context import CoordinatorContext

# --- Ceremony event log ---

MAX_HAPPENINGS = 20_000
MAX_NAMED = 3
"""The maximum number of files without effect that the log lists by name."""


@dataclass(frozen=True, slots=True)
class CeremonyEvent:
    """One entry in a ceremony's event log.

    The verdict is None if the entry is only informational.
    """

    at: datetime
    verdict: Verdict | None
    words: Sentence
    check_id: str = field(default="", kw_only=True, compare=False)  # if it is a finding


@dataclass(frozen=True, slots=True)
class CeremonyEventLog:
    """The immutable event log of one ceremony, oldest event first.

    Adding events returns a new log.
    """

    happenings: tuple[CeremonyEvent, ...] = ()
    approved_at: Mapping[str, datetime] = field(default_factory=dict)  # keyed by approver name
    strangers: tuple[str, ...] = ()  # files unrelated to any live token

    def tell(self, at: datetime, verdict: Verdict | None, words: Sentence) -> Self:
        return self._with([CeremonyEvent(at, verdict, words)])

    def plus(self, news: "NewEvents") -> Self:
        """Return the log with the new events added.

        Unrelated files share one summary line.
        """
        approved = dict.fromkeys(news.approved, news.at) | dict(self.approved_at)
        log = replace(self._with(news.happenings), approved_at=approved)
        if not news.strangers:
            return log
        names = (*self.strangers, *news.strangers)
        known = unrelated_files_message(self.strangers) if self.strangers else None
        before = next((event for event in log.happenings if event.words == known), None)
        line = CeremonyEvent(
            before.at if before else news.at, None, unrelated_files_message(names)
        )
        happenings = tuple(line if event is before else event for event in log.happenings)
        if before is None:
            happenings = (*happenings, line)[-MAX_HAPPENINGS:]
        return replace(log, happenings=happenings, strangers=names)

    def of_stage(self, before: Stage | None, after: Stage, at: datetime) -> Self:
        """Return the log with a final event added if the ceremony has just ended."""
        ended = status_of(after)
        if type(before) is type(after) or ended.verdict is None:
            return self
        return self.tell(at, ended.verdict, ended.words)

    def of_recount(self, before: ApprovalCount, after: ApprovalCount, at: datetime) -> Self:
        """Return the log with a warning added if the approvers' keys or policy changed."""
        if before.voters == after.voters and before.policy == after.policy:
            return self
        approved = {v.voter.name: self.approved_at.get(v.voter.name, at) for v in after.votes}
        return replace(self.tell(at, Verdict.DOUBT, _RECOUNTED), approved_at=approved)

    def with_votes(self, execution: Ceremony | DirectOperation, at: datetime) -> Self:
        """Return the log with ``at`` as the time of each approval that it does not have yet."""
        votes = execution.tally.votes if isinstance(execution, Ceremony) else ()
        new = {vote.voter.name: at for vote in votes if vote.voter.name not in self.approved_at}
        return replace(self, approved_at={**self.approved_at, **new}) if new else self

    def _with(self, more: Collection[CeremonyEvent]) -> Self:
        return replace(self, happenings=(*self.happenings, *more)[-MAX_HAPPENINGS:])


@dataclass(frozen=True, slots=True)
class NewEvents:
    """The new events in one ceremony that result from importing files.

    They are computed in the background when the approvals are counted, not in the window's
    thread.
    """

    at: datetime
    happenings: tuple[CeremonyEvent, ...]
    approved: tuple[str, ...] = ()  # names of the approvers whose approvals were received
    strangers: tuple[str, ...] = ()

    def for_transaction(self) -> "NewEvents":
        """Return the events of one token that also apply to its whole transaction."""
        events = tuple(event for event in self.happenings if event.words != _ENOUGH)
        return replace(self, happenings=events)

    def without_good(self) -> "NewEvents":
        """Return only the warnings and stops."""
        bad = (Verdict.DOUBT, Verdict.STOP)
        return NewEvents(
            self.at, tuple(event for event in self.happenings if event.verdict in bad)
        )


def new_events(
    before: ApprovalCount, after: ApprovalCount, names: Collection[str], at: datetime
) -> NewEvents:
    old_findings, new = set(before.findings), set(names)
    message = say("{file}: {words}")
    more = [
        CeremonyEvent(
            at,
            finding.verdict,
            message.put(file=finding.file, words=finding.words),
            check_id=finding.check_id,
        )
        for finding in after.findings
        if finding.file in new and finding not in old_findings
    ]
    if not more and len(names) > MAX_NAMED:
        message = say("{count} files were already added; nothing changed.")
        more = [CeremonyEvent(at, None, message.put(count=len(names)))]
    elif not more:
        message = say("{file} was already added; nothing changed.")
        more = [CeremonyEvent(at, None, message.put(file=name)) for name in names]
    if after.is_complete and not before.is_complete:
        more.append(CeremonyEvent(at, Verdict.GOOD, _ENOUGH))
    already_approved = {vote.voter.name for vote in before.votes}
    approved = tuple(v.voter.name for v in after.votes if v.voter.name not in already_approved)
    return NewEvents(at, tuple(more), approved)


def error_event(name: str, error: ApproverError, at: datetime) -> CeremonyEvent:
    template = say("{file}: {detail} {hint}")
    message = template.put(file=name, detail=error.detail, hint=error.hint)
    return CeremonyEvent(at, Verdict.DOUBT, message)


def first_events(deed: Ceremony | DirectOperation) -> CeremonyEventLog:
    at, log = deed.requested_at, CeremonyEventLog()
    if isinstance(deed, DirectOperation):
        log = log.tell(at, None, say("Started immediately: no approvals are needed."))
    else:
        message = say("Token issued: {groups} ...").put(
            groups=grouped_hex(deed.token.digest[:4])
        )
        log = log.tell(at, Verdict.GOOD, message)
    return log.of_stage(None, deed.stage, at)


_ENOUGH = say("Enough verified approvals have been received.")
_NOT_A_REPLY = say("These files are damaged or are not replies to an open request: {files}")
_RECOUNTED = say("The roster's keys or policy changed, so all files were counted again.")


# --- Importing files ---

FIRST_PORTION, LARGEST_PORTION = 25, 400
MAX_FILES = 50_000
PAINT_MS = 10
File = tuple[str, bytes]


class FileToImport(NamedTuple):
    """A file that is queued for import.

    ``asked`` is the ID of the ceremony, batch or request that the file was added to. The file
    may belong to another one.
    """

    asked: str
    file: Path | File
    is_found: bool = False  # found in a folder rather than selected by the user


@dataclass(frozen=True, slots=True)
class ImportProgress:
    """The number of files imported so far, and the total queued since the start."""

    done: int
    all: int


class FileImporter(QObject):
    """An importer that adds files to ceremonies in chunks, in the background."""

    told = Signal(str, object)  # ceremony ID and its NewEvents
    replied = Signal(object)  # the AddedReply of each reply to an open request
    progressed = Signal(object)  # ImportProgress, or None when the import has finished
    failed = Signal(object)  # a flow step failed; the remaining files are dropped

    def __init__(self, context: CoordinatorContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._queue: deque[FileToImport] = deque()
        self._done, self._portion, self.is_adding = 0, FIRST_PORTION, False

    def add(self, ident: str, files: Sequence[Path | File], *, are_found: bool = False) -> None:
        """Queue files, and the contents of folders, for import into a ceremony or batch."""
        self._queue.extend(FileToImport(ident, file, are_found) for file in files[:MAX_FILES])
        if not self.is_adding and self._queue:
            self.is_adding = True
            self._next()

    @property
    def has_queued(self) -> bool:
        return bool(self._queue)

    def cancel(self) -> None:
        self._queue.clear()

    def _next(self) -> None:
        if not self._queue:
            self._done, self._portion, self.is_adding = 0, FIRST_PORTION, False
            self.progressed.emit(None)
            return
        self.progressed.emit(ImportProgress(self._done, self._done + len(self._queue)))
        count = min(self._portion, len(self._queue))
        portion = [self._queue.popleft() for _ in range(count)]
        self._portion = min(2 * self._portion, LARGEST_PORTION)
        now, reviews, replies = self._context.clock(), self._context.reviews, list[AddedReply]()

        def take(added: tuple[Mapping[str, NewEvents], Sequence[FileToImport]]) -> None:
            news, more = added
            self._done += count - len(more)
            self._queue.extendleft(reversed(more))
            if self._done > FIRST_PORTION or self._queue:  # after the new state is painted
                QTimer.singleShot(PAINT_MS, self, lambda: report(news))
            else:
                report(news)

        def report(news: Mapping[str, NewEvents]) -> None:
            if replies:
                self.replied.emit(replies)
            for ceremony_id, events in news.items():
                self.told.emit(ceremony_id, events)
            # after the window has painted the new events
            QTimer.singleShot(0, self, self._next)

        self._context.do(
            lambda flow: _add(flow, portion, now, reviews, replies), take, self._fail
        )

    def _fail(self, error: ApproverError) -> None:
        self.cancel()
        self._next()
        self.failed.emit(error)


def _add(
    flow: CoordinateFlow,
    portion: Sequence[FileToImport],
    now: datetime,
    reviews: ReviewRequests | None = None,
    replies: list[AddedReply] | None = None,
) -> tuple[Mapping[str, NewEvents], Sequence[FileToImport]]:
    """Import one chunk of files, and append the replies to open requests to ``replies``.

    Returns two values: the new events, keyed by ceremony ID, and further files to import. The
    further files are the contents of any folders in the chunk.
    """
    notices: dict[str, list[CeremonyEvent]] = defaultdict(list)
    unrelated: dict[str, list[str]] = defaultdict(list)
    files: list[ReturnedFile] = []
    more: list[FileToImport] = []
    for asked, file, is_found in portion:
        if not isinstance(file, Path):
            files.append(ReturnedFile(*file, asked, is_found))
        elif file.is_dir():
            more += [FileToImport(asked, path, is_found=True) for path in candidate_files(file)]
        else:
            try:
                data = read_file(file, MAX_FILE_BYTES)
                files.append(ReturnedFile(file.name, data, asked, is_found))
            except FileAccessError as error:
                notices[asked].append(error_event(file.name, error, now))
    delivery = add_returned(flow, files, reviews)
    if replies is not None:
        replies += delivery.replies
    for returned, verdict, words in delivery.notices:
        message = say("{file}: {words}").put(file=returned.name, words=words)
        notices[returned.target].append(CeremonyEvent(now, verdict, message))
    requests = _request_ids(flow, reviews) if delivery.unrelated else ()
    for returned in delivery.unrelated:
        if returned.is_found or returned.target not in requests:
            unrelated[returned.target].append(returned.name)
        else:
            message = _NOT_A_REPLY.put(files=returned.name)
            notices[returned.target].append(CeremonyEvent(now, Verdict.DOUBT, message))
    news = {}
    for target in dict.fromkeys((*delivery.counted, *notices, *unrelated)):
        events = NewEvents(now, ())
        if counted := delivery.counted.get(target):
            events = new_events(counted.before, counted.after, counted.names, now)
        all_events = (*notices[target], *events.happenings)
        news[target] = replace(
            events, happenings=all_events, strangers=tuple(unrelated[target])
        )
    return news, more


def _request_ids(flow: CoordinateFlow, reviews: ReviewRequests | None) -> Collection[str]:
    """Return the IDs under which the open requests and their batches are listed."""
    requests = reviews.open_requests(flow.require_login().face).requests if reviews else ()
    return {stored.batch or stored.id for stored in requests}


def add_late_rejections(flow: CoordinateFlow, files: Sequence[Path | File]) -> list[Sentence]:
    """Record the rejections among files that were added while no ceremony was selected."""
    contents = [file for file in files if isinstance(file, tuple)]
    for chosen in (file for file in files[:MAX_FILES] if isinstance(file, Path)):
        for path in candidate_files(chosen) if chosen.is_dir() else [chosen]:
            with suppress(FileAccessError):
                contents.append((path.name, read_file(path, MAX_FILE_BYTES)))
    rejections = [ReturnedFile(*f, is_found=False) for f in contents if is_rejection(f[1])]
    delivery = add_returned(flow, rejections)
    added = (
        f.words
        for c in delivery.counted.values()
        for f in c.after.findings
        if f.file in c.names
    )
    return [*added, *(notice.words for notice in delivery.notices)]


def candidate_files(folder: Path) -> Iterator[Path]:
    """Yield the files in a folder that could contain a token.

    Subfolders are ignored, except those to which a batch's tokens were copied.
    """
    with suppress(OSError):  # the drive may have been removed
        places = with_batch_folders((folder,))
        for path in [path for place in places for path in sorted(place.iterdir())][:MAX_FILES]:
            is_hidden = path.name.startswith(".")
            if not is_hidden and path.is_file() and path.stat().st_size <= MAX_FILE_BYTES:
                yield path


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
            Column(tr("Event"), lambda event: translate(event.words)),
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

    def show_chronicle(self, chronicle: CeremonyEventLog) -> None:
        if chronicle is not self._shown:
            self._shown = chronicle
            self.rows.set_rows(chronicle.happenings[::-1])
            if self.isVisible():
                self.table.fit_to(self.rows.rows)

    def showEvent(self, event: QShowEvent) -> None:
        """Measure the rows, which is skipped while the table is hidden."""
        self.table.fit_to(self.rows.rows)
        super().showEvent(event)
