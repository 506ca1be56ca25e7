# SPDX-License-Identifier: Apache-2.0
"""Signed files added to ceremonies, and what happened in each ceremony.

Files are added in portions in the background, so that the window never stands still. With
several tokens alive a file goes to the ceremony whose token it signs, whatever its name and
wherever it was dropped. What nobody handed in is nobody's mistake: in a watched folder lie
files of earlier tokens and settings of other programs, and only what has to do with a live
token, or may be a damaged file of one, is judged there.
"""

from collections import defaultdict, deque
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path
from typing import NamedTuple, Self

from PySide6.QtCore import QObject, QTimer, Signal
from PySide6.QtWidgets import QSizePolicy, QWidget

from approver_gui.errors import ApproverError, FileAccessError, TokenFileError
from approver_gui.flows.ceremony.ceremony import Ceremony, DirectOperation, Stage, status_of
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.files import read_file
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import Sentence, grouped_hex, say
from approver_gui.tokens.approval_count import ApprovalCount
from approver_gui.tokens.codec import parse, service_digest
from approver_gui.tokens.file_matching import is_token_like, not_for_these, token_of
from approver_gui.tokens.findings import VERDICT_WORDS
from approver_gui.tokens.operation_file import is_sheet
from approver_gui.tokens.operation_file import parse_operation as parse_sheet
from approver_gui.tokens.policy import is_policy
from approver_gui.tokens.rejection import is_rejection, parse_rejection
from approver_gui.ui.coordinator.ceremony_words import time_of_day
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.layouts import vbox
from approver_gui.ui.tables import Column, Table, verdict_column
from approver_gui.ui.theme import fixed_font, tr, translate
from approver_gui.ui.widgets import Label

# --- What happened in a ceremony ---

MAX_HAPPENINGS = 20_000
MAX_NAMED = 3
"""How many files that changed nothing are named one by one."""


@dataclass(frozen=True, slots=True)
class CeremonyEvent:
    """One line of what happened; no verdict where there is nothing to judge."""

    at: datetime
    verdict: Verdict | None
    words: Sentence


@dataclass(frozen=True, slots=True)
class CeremonyEventLog:
    """What happened in one ceremony, oldest first; more of it gives a new one."""

    happenings: tuple[CeremonyEvent, ...] = ()
    approved_at: Mapping[str, datetime] = field(default_factory=dict)  # by the voter's name
    strangers: tuple[str, ...] = ()  # files that have nothing to do with a live token

    def tell(self, at: datetime, verdict: Verdict | None, words: Sentence) -> Self:
        return self._with([CeremonyEvent(at, verdict, words)])

    def plus(self, news: "NewEvents") -> Self:
        """Return the log with what files brought, and one quiet line about all strangers."""
        approved = dict.fromkeys(news.approved, news.at) | dict(self.approved_at)
        told = replace(self._with(news.happenings), approved_at=approved)
        if not news.strangers:
            return told
        names = (*self.strangers, *news.strangers)
        known = not_for_these(self.strangers) if self.strangers else None
        before = next((one for one in told.happenings if one.words == known), None)
        line = CeremonyEvent(before.at if before else news.at, None, not_for_these(names))
        happenings = tuple(line if one is before else one for one in told.happenings)
        if before is None:
            happenings = (*happenings, line)[-MAX_HAPPENINGS:]
        return replace(told, happenings=happenings, strangers=names)

    def of_stage(self, before: Stage | None, after: Stage, at: datetime) -> Self:
        """Return the log with the end of the ceremony, where it came to it."""
        ended = status_of(after)
        if type(before) is type(after) or ended.verdict is None:
            return self
        return self.tell(at, ended.verdict, ended.words)

    def of_recount(self, before: ApprovalCount, after: ApprovalCount, at: datetime) -> Self:
        """Return the log with the news that other keys or rules count now."""
        if before.voters == after.voters and before.policy == after.policy:
            return self
        approved = {v.voter.name: self.approved_at.get(v.voter.name, at) for v in after.votes}
        return replace(self.tell(at, Verdict.DOUBT, _RECOUNTED), approved_at=approved)

    def _with(self, more: Collection[CeremonyEvent]) -> Self:
        return replace(self, happenings=(*self.happenings, *more)[-MAX_HAPPENINGS:])


@dataclass(frozen=True, slots=True)
class NewEvents:
    """What files brought to one ceremony; found where they are counted, not in the window."""

    at: datetime
    happenings: tuple[CeremonyEvent, ...]
    approved: tuple[str, ...] = ()  # names of the voters whose approvals came in
    strangers: tuple[str, ...] = ()

    def without_good(self) -> "NewEvents":
        """Return only what somebody should look into."""
        bad = (Verdict.DOUBT, Verdict.STOP)
        return NewEvents(self.at, tuple(one for one in self.happenings if one.verdict in bad))


def news_of(
    before: ApprovalCount, after: ApprovalCount, names: Collection[str], at: datetime
) -> NewEvents:
    known, new = set(before.findings), set(names)
    words = say("{file}: {words}")
    more = [
        CeremonyEvent(at, one.verdict, words.put(file=one.file, words=one.words))
        for one in after.findings
        if one.file in new and one not in known
    ]
    if not more and len(names) > MAX_NAMED:
        words = say("{count} files were added before; nothing changed.")
        more = [CeremonyEvent(at, None, words.put(count=len(names)))]
    elif not more:
        words = say("{file} is here already; nothing changed.")
        more = [CeremonyEvent(at, None, words.put(file=name)) for name in names]
    if after.is_complete and not before.is_complete:
        more.append(CeremonyEvent(at, Verdict.GOOD, _ENOUGH))
    there = {vote.voter.name for vote in before.votes}
    approved = tuple(v.voter.name for v in after.votes if v.voter.name not in there)
    return NewEvents(at, tuple(more), approved)


def of_trouble(name: str, error: ApproverError, at: datetime) -> CeremonyEvent:
    words = say("{file}: {detail} {hint}")
    told = words.put(file=name, detail=error.detail, hint=error.hint)
    return CeremonyEvent(at, Verdict.DOUBT, told)


def first_events(deed: Ceremony | DirectOperation) -> CeremonyEventLog:
    at, log = deed.requested_at, CeremonyEventLog()
    if isinstance(deed, DirectOperation):
        log = log.tell(at, None, say("Begun at once: no approvals are needed."))
    else:
        words = say("Token issued: {groups} ...").put(groups=grouped_hex(deed.token.digest[:4]))
        approved = {vote.voter.name: at for vote in deed.tally.votes}
        log = replace(log.tell(at, Verdict.GOOD, words), approved_at=approved)
    return log.of_stage(None, deed.stage, at)


_ENOUGH = say("Enough verified approvals are in.")
_RECOUNTED = say("Keys or rules of the roster changed: all files were counted anew.")


# --- Adding files ---

FIRST_PORTION, LARGEST_PORTION = 25, 400
MAX_FILES = 50_000
File = tuple[str, bytes]


class FileToImport(NamedTuple):
    """A file that waits to be added.

    ``asked`` is the id of the ceremony to which it goes if it belongs to no other live one, or
    of files signed together.
    """

    asked: str
    file: Path | File
    is_found: bool = False  # whether it lay in a folder, and nobody chose it


@dataclass(frozen=True, slots=True)
class ImportProgress:
    """How many files were added, of all that were to be since it began."""

    done: int
    all: int


class FileImporter(QObject):
    """Adds files, portion by portion."""

    told = Signal(str, object)  # id of a ceremony, and its NewEvents
    progressed = Signal(object)  # an ImportProgress, None when it is over
    failed = Signal(object)  # a step of the flow failed; what is left is dropped

    def __init__(self, context: CoordinatorContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._queue: deque[FileToImport] = deque()
        self._done, self._portion, self.is_adding = 0, FIRST_PORTION, False

    def add(self, ident: str, files: Sequence[Path | File], *, are_found: bool = False) -> None:
        """Add files, and those in folders, to a ceremony or to files signed together."""
        self._queue.extend(FileToImport(ident, one, are_found) for one in files[:MAX_FILES])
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
            for ident, told in news.items():
                self.told.emit(ident, told)
            QTimer.singleShot(0, self, self._next)  # once the window has painted the news

        self._context.do(lambda flow: _add(flow, portion, now), take, self._fail)

    def _fail(self, error: ApproverError) -> None:
        self.cancel()
        self._next()
        self.failed.emit(error)


def _add(
    flow: CoordinateFlow, portion: Sequence[FileToImport], now: datetime
) -> tuple[Mapping[str, NewEvents], Sequence[FileToImport]]:
    """Return what files brought, by ceremony, and what folders among them held."""
    state = flow.require_login()
    known = {one.id for one in state.ceremonies}
    live = {one.token.digest: one.id for one in state.live()}
    groups: dict[str, list[File]] = defaultdict(list)
    troubles: dict[str, list[CeremonyEvent]] = defaultdict(list)
    strangers: dict[str, list[str]] = defaultdict(list)
    more: list[FileToImport] = []
    for asked, one, is_found in portion:
        if isinstance(one, Path) and one.is_dir():
            more += [FileToImport(asked, path, is_found=True) for path in _inside(one)]
            continue
        name = one.name if isinstance(one, Path) else one[0]
        is_together = asked not in known
        try:
            data = read_file(one, MAX_FILE_BYTES) if isinstance(one, Path) else one[1]
            if is_together and is_rejection(data):
                parse_rejection(data)
            elif is_together and is_token_like(name, data):  # else it is judged with the others
                parse_sheet(data) if is_sheet(data) and not is_policy(data) else parse(data)
        except (FileAccessError, TokenFileError) as error:
            troubles[asked].append(of_trouble(name, error, now))
            continue
        ident = asked
        if is_found or is_together or (len(live) > 1 and is_sheet(data)):
            ident = _ceremony_of(flow, asked, name, data)
            if not ident and (is_found or is_together):
                strangers[asked].append(name)
                continue
        elif len(live) > 1:  # a damaged file is told of where somebody dropped it
            ident = live.get(service_digest(data) or b"", asked)
        groups[ident or asked].append((name, data))
    news = {}
    for ident in dict.fromkeys((*groups, *troubles, *strangers)):
        found = NewEvents(now, ())
        if files := groups[ident]:
            before = flow.require_login().ceremony(ident).tally
            after = flow.add(ident, files).ceremony(ident).tally
            found = news_of(before, after, [name for name, _ in files], now)
        told = (*troubles[ident], *found.happenings)
        news[ident] = replace(found, happenings=told, strangers=tuple(strangers[ident]))
    return news, more


def _ceremony_of(flow: CoordinateFlow, asked: str, name: str, data: bytes) -> str:
    """Return the id of the live ceremony that a file has to do with; empty for none."""
    live = sorted(flow.require_login().live(), key=lambda one: one.id != asked)
    found = token_of([one.token for one in live], name, data)
    return next((one.id for one in live if one.token is found), "")


def _inside(folder: Path) -> Iterator[Path]:
    """Yield the files of a folder that may hold a token, but not those of folders in it."""
    with suppress(OSError):  # the medium may be gone meanwhile
        for path in sorted(folder.iterdir())[:MAX_FILES]:
            is_hidden = path.name.startswith(".")
            if not is_hidden and path.is_file() and path.stat().st_size <= MAX_FILE_BYTES:
                yield path


# --- The table of what happened ---

ROWS_IN_FULL = 3


class EventTable(QWidget):
    """A title and a table; only what is in sight is ever rendered."""

    def __init__(self) -> None:
        super().__init__()
        self._shown: CeremonyEventLog | None = None
        columns: Sequence[Column[CeremonyEvent]] = (
            Column(tr("time"), lambda one: time_of_day(one.at), font=fixed_font()),
            verdict_column(
                tr("verdict"),
                lambda one: translate(VERDICT_WORDS[one.verdict]) if one.verdict else "",
                lambda one: one.verdict,
            ),
            Column(tr("what happened"), lambda one: translate(one.words)),
        )
        name = tr("What happened")
        self.table = Table(columns, name, headings=False, fewest=ROWS_IN_FULL, wraps=True)
        self.rows = self.table.rows
        # Else the page counts with 192 pixels, and scrolls where there is room enough.
        policy = QSizePolicy.Policy
        self.table.setSizePolicy(policy.Expanding, policy.Ignored)
        vbox(self, Label(name, role="question"), self.table, spacing=4, grows=1)

    def show_chronicle(self, chronicle: CeremonyEventLog) -> None:
        if chronicle is not self._shown:
            self._shown = chronicle
            self.table.show_rows(chronicle.happenings[::-1])
