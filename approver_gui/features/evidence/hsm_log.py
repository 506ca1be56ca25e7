# SPDX-License-Identifier: Apache-2.0
"""A filterable timeline that combines the HSM audit logs with the journal.

An action that appears in both was performed with Approver GUI. An action that appears only in
an audit log was performed elsewhere.
"""

import io
from array import array
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import chain, compress, repeat
from operator import contains
from pathlib import Path

from approver_gui.errors import JournalError
from approver_gui.features.evidence import audit_log
from approver_gui.features.evidence.audit_pages import log_files
from approver_gui.features.evidence.hsm_log_matching import (
    MICROSECOND,
    NO_TIME,
    EventColumns,
    MatchedLog,
    MatchKind,
    match_events,
    moment,
)
from approver_gui.flows.user_files import write_and_record
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.journal import (
    Entry,
    EntryIndex,
    EntryMatcher,
    Journal,
    JournalCheck,
    JournalEvent,
    JournalSummary,
    Search,
    StoredEntries,
    Word,
    archives_of,
)
from approver_gui.text import Sentence, say, utc

# --- Searchable text for the filter ---

OWN_LINES = 2


class EventTexts:
    """The searchable, case-folded texts of audit log events, in the order added."""

    def __init__(self) -> None:
        self._own: list[str] = []
        self._places: dict[str, int] = {}
        self._shared: list[str] = []
        self._shared_of: list[int] = []

    def add(self, raw: str, more: str) -> None:
        """Add an event's original log lines (``raw``) and extra search text (``more``)."""
        lines = raw.split("\n", OWN_LINES)
        shared = lines.pop() if len(lines) > OWN_LINES else ""
        place = self._places.setdefault(shared, len(self._shared))
        if place == len(self._shared):
            self._shared.append(shared.casefold())
        self._shared_of.append(place)
        lines.append(more)
        self._own.append("\n".join(lines).casefold())

    def having(self, words: Sequence[str]) -> bytes:
        """Return one flag per event, which is set if the event contains all the words.

        The words must be case-folded, with the rarest first.
        """
        rarest, *others = words
        has = bytearray(self._having(rarest))
        for word in others:
            shared = self._sharing(word)
            for at in compress(range(len(has)), bytes(has)):
                has[at] = shared[self._shared_of[at]] or word in self._own[at]
        return bytes(has)

    def _having(self, word: str) -> bytes:
        own = bytes(map(contains, self._own, repeat(word)))
        shared = self._sharing(word)
        if not any(shared):
            return own
        by_shared = bytes(map(shared.__getitem__, self._shared_of))
        both = int.from_bytes(own, "big") | int.from_bytes(by_shared, "big")
        return both.to_bytes(len(own), "big")

    def _sharing(self, word: str) -> bytes:
        """Return one flag per shared text, which is set if the text contains ``word``.

        A shared text is the trailing part of an event, stored once for all events that have it.
        """
        return bytes(map(contains, self._shared, repeat(word)))


# --- Timeline ---

TOLERANCE = timedelta(seconds=5)
"""The maximum time between an event and its journal entry, after clock correction."""
EVENTS_A_STEP = 1_000
"""The number of events between progress reports and cancellation checks."""
MAX_FILTER_CHARACTERS = 200

KIND_LABELS = {
    MatchKind.MATCHED: say("in both"),
    MatchKind.ONLY_HERE: say("only in the journal"),
    MatchKind.ONLY_THERE: say("only in the audit log"),
    MatchKind.NOT_LOGGED: say("not necessarily logged by the HSM"),
    MatchKind.NOT_COVERED: say("outside the period that the other log covers"),
    MatchKind.STARTUP: say("HSM start-up"),
    MatchKind.NOT_MATCHED: say("not matched"),
}

_ALL_OURS = say(
    "Every other event that the HSM logged during the period that the journal covers was an"
    " action performed from this computer."
)


@dataclass(frozen=True, slots=True)
class TimelineRow:
    """One timeline row: an audit log event, a journal entry or both."""

    kind: MatchKind
    at: datetime | None  # by the journal's clock, corrected for the log's offset
    is_ambiguous: bool = False  # whether another pairing would fit equally well
    stream: str = ""
    opcode: str = ""
    hsm_at: datetime | None = None  # by the HSM's clock
    raw: str = ""  # the original log text; untrusted and possibly truncated
    entry: Entry | None = None
    username: str = ""  # the event's target user if it has one, otherwise the acting user
    by: str = ""  # the acting user, if the event also names a target user


@dataclass(frozen=True, slots=True)
class ClockOffset:
    """The offset of one log stream's clock from the journal's clock."""

    stream: str
    offset: timedelta  # negative if the log is behind; zero if unknown
    agreeing: int  # number of compared actions that agree on the offset
    compared: int
    is_known: bool  # whether enough actions agree

    def message(self) -> Sentence:
        message = say(
            "Log {stream}: its clock could not be compared with the journal's, so the two"
            " clocks are assumed to agree."
        )
        if self.is_known:
            message = say(
                "Log {stream}: its clock is {seconds} s ahead of the journal's, based on"
                " {agreeing} of {compared} actions."
            )
            if self.offset < timedelta(0):
                message = say(
                    "Log {stream}: its clock is {seconds} s behind the journal's, based on"
                    " {agreeing} of {compared} actions."
                )
        seconds = f"{abs(self.offset) / timedelta(seconds=1):.1f}"
        return message.format(
            stream=self.stream or say("(unnamed)"),
            seconds=seconds,
            agreeing=self.agreeing,
            compared=self.compared,
        )


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class Timeline:
    """The merged audit log and journal, built by :func:`match_log_with_journal`."""

    offsets: tuple[ClockOffset, ...]
    summary: audit_log.LogSummary
    tolerance: timedelta
    counts: Mapping[MatchKind, int]
    ambiguous: int
    without_time: int
    _laid: MatchedLog
    _log: EventColumns
    _entries: Sequence[Entry]
    _texts: EventTexts
    _events: Sequence[int]
    _entry_positions: Sequence[int]

    def __len__(self) -> int:
        return len(self._laid.order)

    def row(self, number: int) -> TimelineRow:
        place = self._laid.order[number]
        kind = self._laid.kinds[number]
        if place < 0:
            entry = self._entry(-place - 1)
            return TimelineRow(kind, entry.at if entry else None, entry=entry)
        log = self._log
        match = self._laid.matches[place]
        stream = log.stream_of[place]
        us = log.times[place]
        is_known = us != NO_TIME
        username, by = log.users_of(place)
        return TimelineRow(
            kind=kind,
            at=moment(us - self._laid.offsets[stream].us) if is_known else None,
            is_ambiguous=bool(self._laid.is_ambiguous[place]),
            stream=log.streams[stream],
            opcode=log.opcodes[place],
            hsm_at=moment(us),
            raw=log.raw[place],
            entry=self._entry(match) if match >= 0 else None,
            username=username,
            by=by,
        )

    def _entry(self, place: int) -> Entry | None:
        """Return a journal entry, or None if the journal has changed since matching."""
        try:
            return self._entries[place]
        except JournalError:
            return None

    def filter(self, text: str, kinds: Collection[MatchKind] = ()) -> Sequence[int]:
        """Return the numbers of the rows that contain every word of a text, in order."""
        rows: Sequence[int] = range(len(self))
        # The longest word is usually the rarest.
        words = sorted(text[:MAX_FILTER_CHARACTERS].casefold().split(), key=len, reverse=True)
        if words:
            finder = EntryMatcher(Search(tuple(map(Word, words))), utc)
            entries = self._entries
            order = self._laid.order
            if isinstance(entries, StoredEntries):
                has = bytes(entries.found(finder))
            else:
                has = bytes(map(finder.finds, entries))
            entry_rows = (
                [at for at in self._entry_positions if has[-order[at] - 1]] if any(has) else []
            )
            rows = sorted([*compress(self._events, self._texts.having(words)), *entry_rows])
        wanted = set(kinds)
        return [at for at in rows if self._laid.kinds[at] in wanted] if wanted else rows

    def unexplained(self) -> Sentence | None:
        """Return a warning about events that are only in the audit log, or None."""
        count = self.counts.get(MatchKind.ONLY_THERE, 0)
        message = say(
            "Events that are only in the HSM's audit log: {count}. They were performed without"
            " Approver GUI or on another computer. Find out who performed each of them."
        )
        return message.format(count=count) if count else None

    def clock_notes(self) -> tuple[Sentence, ...]:
        """Return each log's clock offset and the tolerance. They are part of :meth:`notes`."""
        seconds = f"{self.tolerance / timedelta(seconds=1):.1f}"
        apart = say(
            "The time of an action in the audit log may differ from its time in the journal"
            " by up to {seconds} s."
        ).format(seconds=seconds)
        return (*(offset.message() for offset in self.offsets), apart)

    def notes(self) -> tuple[Sentence, ...]:
        """Return notes on what the timeline can and cannot prove."""
        notes = [WHAT_A_LOG_PROVES, *self.clock_notes()]
        if count := self.counts.get(MatchKind.NOT_MATCHED):
            message = say(
                "Events that were not matched: {count}. Their names are unknown, but their"
                " times fit quorum actions in the journal, whose events AWS does not document."
            )
            notes.append(message.format(count=count))
        elif self.counts.get(MatchKind.MATCHED) and not self.unexplained():
            notes.insert(1, _ALL_OURS)
        if self.ambiguous:
            message = say(
                "{count} matches are ambiguous, because several similar actions happened close"
                " together."
            )
            notes.append(message.format(count=self.ambiguous))
        if self.without_time:
            message = say("{count} events have no readable time and were not matched.")
            notes.append(message.format(count=self.without_time))
        return tuple(notes)


def match_log_with_journal(
    events: Iterable[audit_log.AuditEvent],
    entries: Iterable[Entry],
    progress: Callable[[int], None] | None = None,
    is_cancelled: Callable[[], bool] | None = None,
    tolerance: timedelta = TOLERANCE,
    *,
    passed_over: Counter[str] | None = None,
    cuts: list[audit_log.LogCut] | None = None,
) -> Timeline | None:
    """Match the audit logs of one or more HSMs with the journal.

    The events of each log must be in order. ``passed_over`` and ``cuts`` are the objects that
    ``read_log`` fills while the events are read. Returns None if cancelled.

    Raises:
        FileAccessError: If the events cannot be read or there are too many.
    """
    log = EventColumns()
    watch = audit_log.LogWatch(
        Counter() if passed_over is None else passed_over, [] if cuts is None else cuts
    )
    for number, event in enumerate(events, 1):
        log.take(event)
        watch.check(event)
        if number % EVENTS_A_STEP == 0:
            if progress:
                progress(number)
            if is_cancelled and is_cancelled():
                return None
    if progress:
        progress(len(log))
    all_entries = entries if isinstance(entries, StoredEntries) else tuple(entries)
    laid = match_events(log, all_entries, tolerance)
    return Timeline(
        offsets=tuple(
            ClockOffset(
                name,
                offset.us * MICROSECOND,
                offset.agreeing,
                offset.compared,
                is_known=offset.is_known,
            )
            for name, offset in zip(log.streams, laid.offsets, strict=True)
        ),
        summary=watch.summary(),
        tolerance=tolerance,
        counts=Counter(laid.kinds),
        ambiguous=sum(laid.is_ambiguous),
        without_time=log.times.count(NO_TIME),
        _laid=laid,
        _log=log,
        _entries=all_entries,
        _texts=_event_texts(log, laid, all_entries),
        _events=array("q", (at for at, place in enumerate(laid.order) if place >= 0)),
        _entry_positions=array("q", (at for at, place in enumerate(laid.order) if place < 0)),
    )


def _event_texts(log: EventColumns, laid: MatchedLog, entries: Sequence[Entry]) -> EventTexts:
    """Return the searchable text of each event and its matching entry, in order."""
    texts = EventTexts()
    for place in laid.order:
        if place < 0:
            continue
        hsm_time = moment(log.times[place])
        match = laid.matches[place]
        more = f"{utc(hsm_time) if hsm_time else ''}\n{log.streams[log.stream_of[place]]}"
        if match >= 0:
            more = f"{more}\n{_told(entries[match])}"
        texts.add(log.raw[place], more)
    return texts


def _told(entry: Entry) -> str:
    facts = entry.facts.values()
    texts = (" ".join(value) if isinstance(value, tuple) else str(value) for value in facts)
    return "\n".join((utc(entry.at), entry.event, *texts))


# --- Reading logs from files or an embedded cluster ---

WHAT_A_LOG_PROVES = audit_log.SIGNATURES_ARE_NOT_LOGGED


@dataclass(frozen=True, slots=True)
class ReadingProgress:
    """The progress of reading audit logs."""

    done: int = 0  # bytes across all files; both are 0 if the size is unknown
    total: int = 0
    events: int = 0


@dataclass(frozen=True, slots=True, eq=False)
class LogComparison:
    """The result of comparing HSM audit logs with the journal."""

    timeline: Timeline
    # the comparison proves little if the journal's hash chain is broken
    journal: JournalSummary

    @property
    def is_clean(self) -> bool:
        """Whether the logs and the journal are intact, and agree for a period both cover."""
        timeline = self.timeline
        doubtful = (MatchKind.ONLY_HERE, MatchKind.ONLY_THERE, MatchKind.NOT_MATCHED)
        problems = (
            *map(timeline.counts.get, doubtful),
            timeline.without_time,
            timeline.summary.findings,
            timeline.summary.passed_over,
            not self.journal.holds,
        )
        return bool(timeline.counts.get(MatchKind.MATCHED)) and not any(problems)


type ProgressCallback = Callable[[ReadingProgress], None]
type IsCancelled = Callable[[], bool]


def compare_log_files(
    logs: Sequence[Path], journal: Path, told: ProgressCallback, is_cancelled: IsCancelled
) -> LogComparison | None:
    """Compare audit log files with the journal. Returns None if cancelled.

    The files are one log per HSM or pages of several logs, in plain text or any CloudWatch
    export format. For a folder, the files in it are read. Raises FileAccessError or
    JournalError.
    """
    files = log_files(logs)
    reader = _LogReader(told, is_cancelled, _sizes(path for path, _ in files))
    events = (event for path, stream in files for event in reader.reading(path, stream))
    return reader.lay(events, journal)


def compare_embedded_log(
    state_file: Path, journal: Path, told: ProgressCallback, is_cancelled: IsCancelled
) -> LogComparison | None:
    """Compare an embedded cluster's audit logs with the journal.

    Returns None if cancelled. Other processes may use the cluster's file at the same time.
    Raises ApproverError.
    """
    with Cluster.open(state_file) as cluster:
        serials = [unit.serial for unit in cluster.status().units]
        texts = [io.BytesIO("".join(cluster.log_text(serial)).encode()) for serial in serials]
    events = chain.from_iterable(map(audit_log.read_events, texts, serials, strict=True))
    return _LogReader(told, is_cancelled, 0).lay(events, journal)


def save_report(data: bytes, path: Path, report_id: str, journal: Journal) -> None:
    """Write a report to a new file and record its SHA-256 in the journal.

    Raises FileAccessError or JournalError. After a JournalError, the file has been saved
    anyway.
    """
    write_and_record(path, data, journal, JournalEvent.REPORT_SAVED, ceremony=report_id)


class _LogReader:
    """A reader that compares logs with a journal and reports progress across files."""

    def __init__(self, told: ProgressCallback, is_cancelled: IsCancelled, total: int) -> None:
        self._now = ReadingProgress(total=total)
        self._told = told
        self._is_cancelled = is_cancelled
        self._passed_over: Counter[str] = Counter()
        self._cuts: list[audit_log.LogCut] = []

    def reading(self, path: Path, stream: str) -> Iterator[audit_log.AuditEvent]:
        before = self._now.done

        def report(done: int, _total: int) -> None:
            if self._now.total:
                whole = before + done
                self._report_progress(done=whole, total=max(whole, self._now.total))

        return audit_log.read_log(path, stream, report, self._passed_over, self._cuts)

    def lay(
        self, events: Iterator[audit_log.AuditEvent], journal: Path
    ) -> LogComparison | None:
        indexes: dict[Path, EntryIndex] = {}
        for archive in reversed(archives_of(journal, all_archives=True)):
            with suppress(JournalError):
                indexes[archive], _summary = self._index(archive)
        indexes[journal], summary = self._index(journal)
        if self._is_cancelled():
            return None
        timeline = match_log_with_journal(
            events,
            StoredEntries(indexes),
            lambda count: self._report_progress(events=count),
            self._is_cancelled,
            passed_over=self._passed_over,
            cuts=self._cuts,
        )
        return LogComparison(timeline, summary) if timeline else None

    def _index(self, journal: Path) -> tuple[EntryIndex, JournalSummary]:
        """Index and verify one journal file. The result is partial after a cancellation."""
        index = EntryIndex()
        check = JournalCheck(journal, place=index.note)
        for _step in check.steps():
            if self._is_cancelled():
                break
        return index, check.summary

    def _report_progress(self, **changed: int) -> None:
        self._now = replace(self._now, **changed)
        self._told(self._now)


def _sizes(logs: Iterable[Path]) -> int:
    try:
        return sum(path.stat().st_size for path in logs)
    except OSError:
        return 0  # the error is reported when the file is opened
