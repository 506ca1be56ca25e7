# SPDX-License-Identifier: Apache-2.0
"""The evidence of a period, read from a journal and its archives.

Each row is in exactly one period: a ceremony in that of its last execution attempt, or of its
start if there is none; a request in that of its first rejection or its withdrawal; a policy
change in that of its adoption. An operation that is decided after a period was exported is
therefore in the next export.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from itertools import pairwise
from pathlib import Path

from approver_gui.errors import UsageError
from approver_gui.features.evidence.coverage import ExportCoverage, Gap
from approver_gui.features.evidence.history import (
    EXECUTED_OUTCOMES,
    CeremonyIndex,
    EvidenceRow,
    JournalledCeremony,
    started_ceremony,
)
from approver_gui.features.evidence.rejections import PastRequest
from approver_gui.flows.ceremony.past_rosters import journal_files
from approver_gui.flows.ceremony.record import ID_DIGITS
from approver_gui.flows.user_files import file_sha256
from approver_gui.journal import Entry, JournalEvent, summarise
from approver_gui.text import Sentence, say


@dataclass(frozen=True, slots=True)
class ExportPeriod:
    """A range of UTC dates that includes both ends. Raises UsageError if it is reversed."""

    first: date
    last: date

    def __post_init__(self) -> None:
        if self.first > self.last:
            raise UsageError(
                say("Invalid period"),
                say("The first day is after the last day."),
                say("Enter the earlier date first."),
            )

    def includes(self, moment: datetime) -> bool:
        return self.first <= moment.astimezone(UTC).date() <= self.last


def usual_periods(today: date) -> dict[Sentence, ExportPeriod]:
    """Return the periods that auditors usually ask for, by name."""

    def around(day: date, months: int) -> ExportPeriod:
        return ExportPeriod(date(day.year, day.month - (day.month - 1) % months, 1), day)

    def previous(months: int) -> ExportPeriod:
        return around(around(today, months).first - timedelta(days=1), months)

    return {
        say("Last quarter"): previous(3),
        say("Last month"): previous(1),
        say("Last year"): previous(12),
        say("This quarter"): around(today, 3),
        say("This month"): around(today, 1),
        say("This year"): around(today, 12),
    }


@dataclass(frozen=True, slots=True)
class PeriodRow(EvidenceRow):
    """A row with its entries, and the journal that has the first of them."""

    entries: tuple[Entry, ...]  # For a request or a policy change, only the first.
    journal_file: Path

    @property
    def needs_receipt(self) -> bool:
        """Whether approvals were executed, or found to have been."""
        subject = self.subject
        is_done = isinstance(subject, JournalledCeremony) and subject.known in EXECUTED_OUTCOMES
        return is_done and self.first.amount("needed") > 0

    @property
    def name(self) -> str:
        """The ID in the Evidence list, then that of the ceremony, which names its files."""
        if self.subject.id.startswith(self.operation_id):
            return self.subject.id
        return f"{self.operation_id} ({self.subject.id})"


def _event_times(row: PeriodRow) -> list[datetime]:
    entries = [it for it in row.entries if it.event != JournalEvent.CEREMONY_PUT_AWAY]
    if isinstance(row.subject, PastRequest):
        entries += row.subject.decisions
    else:
        entries += (it.added for it in row.record.rejections)
    return [entry.at for entry in entries]


class PeriodJournals:
    """The rows of a period, and the state of the journals. Raises JournalError.

    The journals are read as one, because an operation can continue after one was archived.
    For ``now``, see :meth:`CeremonyIndex.rows`.
    ``_by_start`` selects the rows by their first entry, as version 0.4.0 did.
    """

    def __init__(
        self,
        current: Path,
        period: ExportPeriod,
        now: datetime | None = None,
        *,
        _by_start: bool = False,
    ) -> None:
        self.last_seals: dict[Path, str] = {}
        self.damage: list[Sentence] = []
        self.gaps: list[Sentence] = []  # reasons why operations may be missing
        self._period = period
        self._ceremonies = CeremonyIndex()
        self._start = datetime.combine(period.first, time.min, UTC)
        self._end = datetime.combine(period.last, time(23, 59, 59), UTC)
        self._entries: dict[str, list[Entry]] = {}  # by ceremony ID
        self._seen: set[str] = set()  # After an interrupted archiving, two files are equal.
        self._times: list[datetime] = []  # of the intact entries, in the journals' order
        self._spans: dict[Path, tuple[datetime | None, int]] = {}  # start, and end in _times
        self._faults: list[tuple[Path, Sentence]] = []
        self._gaps: list[Gap] = []
        self._journal_id = ""
        self._remarks: list[Sentence] = []  # on other periods' rows and journals
        self.rows: list[PeriodRow] = []
        for row in self._all_rows(current, now):
            decided_at = row.subject.decided_at
            if period.includes(row.first.at if _by_start else decided_at):
                self.rows.append(row)
            elif not _by_start and any(map(period.includes, _event_times(row))):
                message = say(
                    "{id}: This operation has events in this period, but its row is in the"
                    " period that includes {day}. Outcome: {outcome}. Rejections: {rejections}"
                )
                cells = row.cells()
                message = message.format(id=row.name, day=str(decided_at.date()))
                rejections = cells["rejections"] or say("none")
                self._remarks.append(
                    message.format(outcome=cells["outcome"], rejections=rejections)
                )
        self._place_faults(current)
        for before, after in pairwise(self._times):
            if after.date() < before.date():
                message = say(
                    "The clock went back from {before} to {after}, so operations may be listed"
                    " in the wrong period. Export all periods between these times again."
                )
                self._add_gap(
                    "clock", after, before, message.format(before=before, after=after)
                )

    def _all_rows(self, current: Path, now: datetime | None) -> Iterator[PeriodRow]:
        paths = journal_files(current)[::-1]  # by age
        for age, path in reversed([*enumerate(paths)]):
            self._read(path, age)
        for row in self._ceremonies.rows(now):
            entries = tuple(self._entries.get(row.subject.id, [row.first]))
            yield PeriodRow(row.subject, row.first, row.record, entries, paths[row.first.age])

    def _read(self, path: Path, age: int) -> None:
        times: list[tuple[int, datetime]] = []

        def take(entry: Entry) -> None:
            if entry.seal in self._seen:
                return
            entry = replace(entry, age=age) if age else entry
            self._seen.add(entry.seal)
            self._journal_id = self._journal_id or entry.seal[:ID_DIGITS]
            times.append((entry.number, entry.at))
            self._ceremonies.take(entry)
            self._note_gap(entry, path)
            if ceremony_id := started_ceremony(entry):
                self._entries[ceremony_id] = []
            ceremony_id = ceremony_id or entry.text("ceremony")
            if ceremony_id in self._entries:
                self._entries[ceremony_id].append(entry)

        summary = summarise(path, take)
        self.last_seals[path] = summary.last_seal or ""
        broken = {link.number for link in summary.breaks}
        intact = [at for number, at in times if number not in broken]
        has_start = intact and all(link.line > 1 for link in summary.breaks)
        start = min(intact) if has_start else max(self._times, default=None)
        self._times += intact
        self._spans[path] = start, len(self._times)
        for link in summary.breaks[:1]:
            message = say("The journal {name} fails verification at line {line}. {why}")
            message = message.format(name=path.name, line=link.line, why=link.message)
            self._faults.append((path, message))

    def _place_faults(self, current: Path) -> None:
        """Count an archive's damage only if it can affect the period."""
        for path, message in self._faults:
            since, end = self._spans[path]  # The next journal's first entry ends an archive.
            until = max(self._times[: end + 1]) if end < len(self._times) else None
            gap = Gap("damaged_journal", since, until, message)
            has_rows = any(row.journal_file == path for row in self.rows)
            if path == current or has_rows or gap.overlaps(self._start, self._end):
                self.damage.append(message)
                self._gaps.append(gap)
            else:
                remark = say("{damage} That journal is from outside this period.")
                self._remarks.append(remark.format(damage=message))

    def _add_gap(
        self, reason: str, since: datetime | None, until: datetime | None, message: Sentence
    ) -> None:
        gap = Gap(reason, since, until, message)
        if gap.overlaps(self._start, self._end) and message not in self.gaps:
            self._gaps.append(gap)
            self.gaps.append(message)

    def _note_gap(self, entry: Entry, path: Path) -> None:
        if name := entry.text("continues"):
            archive = next((known for known in self.last_seals if known.name == name), None)
            if archive is None:
                message = say("The archived journal {name} is missing, with its operations.")
                since = self._times[-1] if self._times else None
                self._add_gap("missing_journal", since, entry.at, message.format(name=name))
            elif file_sha256(archive) != entry.text("sha256"):
                message = say("The journal {name} was changed after it was archived.")
                self._faults.append((archive, message.format(name=name)))
        elif entry.event == JournalEvent.RECORDS_RESTORED:
            message = say(
                "At {time}, {name} was restored from a backup of {made}. Any operations"
                " between these times are missing."
            ).format(time=entry.at, name=path.name, made=entry.text("made_at"))
            times = [entry.at]
            for fact in ("made_at", "set_aside_from"):
                with suppress(ValueError):  # The fact is absent.
                    times.append(datetime.fromisoformat(entry.text(fact)).astimezone(UTC))
            if count := entry.amount("set_aside"):
                message = say(
                    "{restore} Decisions that it set aside in the folder {folder}, and that"
                    " this export lacks: {count}."
                ).format(restore=message, folder=entry.text("folder"), count=count)
            self._add_gap("restore", min(times), max(times), message)
        elif entry.event == JournalEvent.TOKEN_ASKED and entry.text("coordinator"):
            message = say(
                "This computer ran an executor. Its signatures are only in the journal; the"
                " export of the coordinator {name} lists them."
            ).format(name=entry.text("coordinator"))
            if self._period.includes(entry.at):
                self._add_gap("executor", None, None, message)

    def coverage(
        self, computer: str, exported_at: datetime | None
    ) -> tuple[ExportCoverage, list[Sentence]]:
        """Return the coverage of an export, and the warnings about it.

        If the time of the export is unknown, the coverage ends with the last journal entry.
        """
        begun = min(self._times, default=exported_at or self._end)
        ended = exported_at or max(self._times, default=begun)
        ends = []
        if begun > self._start:
            message = say(
                "The journal begins at {time}, so it does not cover the whole period. Any"
                " earlier operations are missing."
            )
            ends.append(Gap("before_journal", self._start, begun, message.format(time=begun)))
        if ended < self._end:
            message = say(
                "The period had not ended when this export was made at {time}. Any later"
                " operations are missing."
            )
            if exported_at is None:
                message = say(
                    "The journal ends at {time}, and the export does not record when it was"
                    " made. Any later operations are missing."
                )
            ends.append(Gap("not_ended", ended, self._end, message.format(time=ended)))
        since = max(begun, self._start)
        until = min(ended, self._end)
        span = (since, until) if since <= until else None
        gaps = (*self._gaps, *ends)
        warnings = [*self.gaps, *(gap.message for gap in ends), *self._remarks]
        return ExportCoverage(computer, self._journal_id, exported_at, span, gaps), warnings
