# SPDX-License-Identifier: Apache-2.0
"""The ceremonies and requests of a period, read from a journal and its archives."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import UsageError
from approver_gui.flows.ceremony.record import ID_DIGITS, CoordinatorIndex, CoordinatorRecord
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.evidence.history import (
    CeremonyIndex,
    JournalledCeremony,
    JournalledOutcome,
)
from approver_gui.flows.evidence.past_rosters import journal_files
from approver_gui.flows.evidence.rejections import (
    PastRequest,
    ceremony_rejections,
    past_requests,
)
from approver_gui.flows.files import read_in_pieces
from approver_gui.journal import Act, Entry, summarise
from approver_gui.text import Sentence, say, utc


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

    def includes(self, entry: Entry) -> bool:
        return self.first <= entry.at.date() <= self.last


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
        say("This year"): around(today, 12),
    }


@dataclass(frozen=True, slots=True)
class PeriodRow:
    """A ceremony, or a rejected or withdrawn request."""

    subject: JournalledCeremony | PastRequest
    entries: tuple[Entry, ...]  # The first one started the ceremony or created the request.
    record: CoordinatorRecord
    journal_file: Path

    @property
    def needs_receipt(self) -> bool:
        """Whether approvals were executed, or found to have been."""
        done = (JournalledOutcome.DONE, JournalledOutcome.FOUND_DONE)
        subject = self.subject
        is_done = isinstance(subject, JournalledCeremony) and subject.known in done
        return is_done and self.entries[0].amount("needed") > 0

    def cells(self) -> dict[str, str]:
        """Return the cells of ``index.csv`` that the journal determines. Untrusted text."""
        subject, first = self.subject, self.entries[0]
        if isinstance(subject, PastRequest):
            outcome, approvers = subject.state, ""
            recorded, summaries = subject.rejections, subject.request.rejections
        else:
            outcome, approvers = subject.known.value, "; ".join(subject.approvers)
            recorded = ceremony_rejections(self.record, subject.id)
            summaries = subject.rejections
        rejections = dict.fromkeys((*summaries, *(it.summary for it in recorded)))
        cells = {name: first.text(name) for name in (CLUSTER, "key", "file", "sha256")}
        return cells | {
            "time": utc(first.at),
            "id": subject.id,
            "total": "; ".join(_totals(first)),
            "requester": first.text("requester"),
            "approvers": approvers,
            "rejections": "; ".join(rejections),
            "outcome": outcome,
        }


def _totals(entry: Entry) -> Iterator[str]:
    for fact in entry.texts("payload_facts"):
        if fact.startswith("sum:"):
            unit, _, amount = fact.removeprefix("sum:").rpartition("=")
            # In a CSV file, ``unit`` is a column's heading, and the amount may name a currency.
            is_complete = unit == "-" or any(map(str.isalpha, amount))
            yield amount if is_complete else f"{amount} {unit}"


class PeriodJournals:
    """The rows of a period, and the state of the journals. Raises JournalError.

    The journals are read as one, because an operation can continue after one was archived.
    """

    def __init__(self, current: Path, period: ExportPeriod) -> None:
        self.last_seals: dict[Path, str] = {}
        self.damage: list[Sentence] = []
        self.gaps: list[Sentence] = []  # reasons why operations may be missing
        self._period, self._ceremonies = period, CeremonyIndex()
        self._entries: dict[str, list[Entry]] = {}  # by ceremony ID
        self._requests: dict[str, list[Entry]] = defaultdict(list)  # by digest
        self._origins: dict[str, tuple[CoordinatorIndex, Path]] = {}  # by ceremony ID
        self._seen: set[str] = set()  # After an interrupted archiving, two files are equal.
        rows: dict[str, PeriodRow] = {}
        for path in journal_files(current):
            for past in past_requests(self._read(path).records):
                if period.includes(created := past.request.created):
                    rows[past.id] = PeriodRow(past, (created,), past.record, path)
        for ceremony in self._ceremonies.ceremonies:
            if entries := self._entries.get(ceremony.id):
                index, path = self._origins[ceremony.id]
                record = index.record_of(ceremony.id)
                rows[ceremony.id] = PeriodRow(ceremony, tuple(entries), record, path)
        self.rows = sorted(rows.values(), key=lambda row: row.entries[0].at)

    def _read(self, path: Path) -> CoordinatorIndex:
        index, earlier = CoordinatorIndex(), dict(self._requests)

        def take(entry: Entry) -> None:
            if entry.seal in self._seen:
                return
            self._seen.add(entry.seal)
            self._ceremonies.take(entry)
            self._note_gap(entry, path)
            ceremony_id, request = entry.text("ceremony"), entry.text("review_request")
            if entry.act == Act.OPERATION_FIXED and self._period.includes(entry):
                ceremony_id = entry.seal[:ID_DIGITS]
                self._entries[ceremony_id], self._origins[ceremony_id] = [], (index, path)
            if ceremony_id in self._entries:
                self._entries[ceremony_id].append(entry)
            if entry.act in index.ACTS:
                for archived in earlier.pop(request, ()):  # They precede this journal.
                    index.add(replace(archived, number=0))
                index.add(entry)
                if request:
                    self._requests[request].append(entry)

        summary = summarise(path, take)
        self.last_seals[path] = summary.last_seal or ""
        for link in summary.breaks[:1]:
            message = say("The journal {name} fails verification at line {line}. {why}")
            self.damage.append(message.put(name=path.name, line=link.line, why=link.words))
        return index

    def _note_gap(self, entry: Entry, path: Path) -> None:
        if name := entry.text("continues"):
            archive = next((known for known in self.last_seals if known.name == name), None)
            if archive is None:
                message = say("The archived journal {name} is missing, with its operations.")
                self.gaps.append(message.put(name=name))
            elif file_sha256(archive) != entry.text("sha256"):
                message = say("The journal {name} was changed after it was archived.")
                self.damage.append(message.put(name=name))
        elif entry.act == Act.RECORDS_RESTORED:
            made_at = entry.text("made_at")
            first, last = self._period.first, self._period.last
            has_gap = made_at != f"{entry.at:%Y-%m-%dT%H:%M:%SZ}"
            if has_gap and first <= entry.at.date() and made_at[:10] <= str(last):
                message = say(
                    "At {time}, {name} was restored from a backup of {made}. Any operations"
                    " between these times are missing."
                )
                self.gaps.append(message.put(time=entry.at, name=path.name, made=made_at))
        elif entry.act == Act.TOKEN_ASKED and entry.text("coordinator"):
            message = say(
                "This computer ran an executor. Its signatures are only in the journal; the"
                " export of the coordinator {name} lists them."
            ).put(name=entry.text("coordinator"))
            if self._period.includes(entry) and message not in self.gaps:
                self.gaps.append(message)


def file_sha256(path: Path) -> str:
    """Return a file's SHA-256 in hex. Raises FileAccessError."""
    digest = sha256()
    for piece in read_in_pieces(path, 1024 * 1024):
        digest.update(piece)
    return digest.hexdigest()
