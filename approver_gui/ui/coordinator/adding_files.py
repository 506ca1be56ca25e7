# SPDX-License-Identifier: Apache-2.0
"""Import of signed files into ceremonies, and the event log of each ceremony.

Files are imported in chunks in the background, so that the window stays responsive. If several
tokens are live, a file is added to the ceremony whose token it signs, regardless of its name or
where it was dropped.

A watched folder can also contain files for earlier tokens and settings of other programs, and
these are not reported as errors. A file in such a folder is checked only if it relates to a
live token or may be a damaged file for one.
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

from approver_gui.errors import ApproverError, FileAccessError, TokenFileError
from approver_gui.flows.approving.token_queue import with_batch_folders
from approver_gui.flows.ceremony.ceremony import Ceremony, DirectOperation, Stage, status_of
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.files import read_file
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import Sentence, grouped_hex, say
from approver_gui.tokens.approval_count import ApprovalCount
from approver_gui.tokens.codec import parse, service_digest
from approver_gui.tokens.file_matching import is_token_like, token_of, unrelated_files_message
from approver_gui.tokens.findings import VERDICT_LABELS
from approver_gui.tokens.operation_file import dump, is_sheet
from approver_gui.tokens.operation_file import parse_operation as parse_sheet
from approver_gui.tokens.policy import is_policy
from approver_gui.tokens.rejection import is_rejection, parse_rejection
from approver_gui.tokens.request_file import is_request
from approver_gui.ui.coordinator.ceremony_words import time_of_day
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.layouts import vbox
from approver_gui.ui.tables import Column, Table, verdict_column
from approver_gui.ui.theme import fixed_font, tr, translate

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
        CeremonyEvent(at, finding.verdict, message.put(file=finding.file, words=finding.words))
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
        approved = {vote.voter.name: at for vote in deed.tally.votes}
        log = replace(log.tell(at, Verdict.GOOD, message), approved_at=approved)
    return log.of_stage(None, deed.stage, at)


_ENOUGH = say("Enough verified approvals have been received.")
_RECOUNTED = say("The roster's keys or policy changed, so all files were counted again.")


# --- Importing files ---

FIRST_PORTION, LARGEST_PORTION = 25, 400
MAX_FILES = 50_000
PAINT_MS = 10
File = tuple[str, bytes]


class FileToImport(NamedTuple):
    """A file that is queued for import.

    ``asked`` is the ID of the target ceremony or batch. The file is added to that ceremony
    unless it belongs to another live ceremony.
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
        now = self._context.clock()

        def take(added: tuple[Mapping[str, NewEvents], Sequence[FileToImport]]) -> None:
            news, more = added
            self._done += count - len(more)
            self._queue.extendleft(reversed(more))
            if self._done > FIRST_PORTION or self._queue:  # after the new state is painted
                QTimer.singleShot(PAINT_MS, self, lambda: report(news))
            else:
                report(news)

        def report(news: Mapping[str, NewEvents]) -> None:
            for ceremony_id, events in news.items():
                self.told.emit(ceremony_id, events)
            # after the window has painted the new events
            QTimer.singleShot(0, self, self._next)

        self._context.do(lambda flow: _add(flow, portion, now), take, self._fail)

    def _fail(self, error: ApproverError) -> None:
        self.cancel()
        self._next()
        self.failed.emit(error)


def _add(
    flow: CoordinateFlow, portion: Sequence[FileToImport], now: datetime
) -> tuple[Mapping[str, NewEvents], Sequence[FileToImport]]:
    """Import one chunk of files.

    Returns two values: the new events, keyed by ceremony ID, and further files to import. The
    further files are the contents of any folders in the chunk.
    """
    state = flow.require_login()
    known = {ceremony.id for ceremony in state.ceremonies}
    live = {ceremony.token.digest: ceremony.id for ceremony in state.live()}
    groups: dict[str, list[File]] = defaultdict(list)
    errors: dict[str, list[CeremonyEvent]] = defaultdict(list)
    unrelated: dict[str, list[str]] = defaultdict(list)
    unsigned: dict[str, list[File]] = defaultdict(list)
    more: list[FileToImport] = []
    for asked, file, is_found in portion:
        if isinstance(file, Path) and file.is_dir():
            more += [FileToImport(asked, path, is_found=True) for path in candidate_files(file)]
            continue
        name = file.name if isinstance(file, Path) else file[0]
        is_batch = asked not in known
        try:
            data = read_file(file, MAX_FILE_BYTES) if isinstance(file, Path) else file[1]
            if is_batch and is_rejection(data):
                parse_rejection(data)
            # a single ceremony checks its own files
            elif is_batch and is_token_like(name, data) and not is_request(data):
                parse_sheet(data) if is_sheet(data) and not is_policy(data) else parse(data)
        except (FileAccessError, TokenFileError) as error:
            errors[asked].append(error_event(name, error, now))
            continue
        ceremony_id = asked
        if is_found or is_batch or (len(live) > 1 and is_sheet(data)):
            ceremony_id = _ceremony_of(flow, asked, name, data)
            if not ceremony_id and (is_found or is_batch):
                unrelated[asked].append(name)
                continue
        elif len(live) > 1:  # report a damaged file in the ceremony it was dropped on
            ceremony_id = live.get(service_digest(data) or b"", asked)
        is_own = is_found and _is_handed_out(state.ceremony(ceremony_id), data)
        (unsigned if is_own else groups)[ceremony_id or asked].append((name, data))
    news = {}
    for ceremony_id in dict.fromkeys((*groups, *unsigned, *errors, *unrelated)):
        events = NewEvents(now, ())
        # A returned drive still has the unsigned files. Report them only if there is no reply.
        if files := groups[ceremony_id] or unsigned[ceremony_id]:
            before = flow.require_login().ceremony(ceremony_id).tally
            after = flow.add(ceremony_id, files).ceremony(ceremony_id).tally
            events = new_events(before, after, [name for name, _ in files], now)
        all_events = (*errors[ceremony_id], *events.happenings)
        news[ceremony_id] = replace(
            events, happenings=all_events, strangers=tuple(unrelated[ceremony_id])
        )
    return news, more


def _is_handed_out(ceremony: Ceremony, data: bytes) -> bool:
    """Return whether a file is the ceremony's own unsigned token or sheet."""
    sheet = ceremony.sheet and dump(replace(ceremony.sheet, signatures=()))
    return data in (ceremony.original, sheet)


def _ceremony_of(flow: CoordinateFlow, asked: str, name: str, data: bytes) -> str:
    """Return the ID of the live ceremony that a file relates to, or "" if none."""
    live = sorted(flow.require_login().live(), key=lambda ceremony: ceremony.id != asked)
    token = token_of([ceremony.token for ceremony in live], name, data)
    return next((ceremony.id for ceremony in live if ceremony.token is token), "")


def candidate_files(folder: Path) -> Iterator[Path]:
    """Yield the files in a folder that could contain a token.

    Subfolders are ignored, except those to which a batch's tokens were copied.
    """
    with suppress(OSError):  # the drive may have been removed
        places = with_batch_folders((folder,))
        for path in sorted(path for place in places for path in place.iterdir())[:MAX_FILES]:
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
            Column(tr("Event"), lambda event: translate(event.words)),
        )
        name = tr("Events")
        self.table = Table(columns, name, headings=False, fewest=ROWS_IN_FULL, wraps=True)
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
