# SPDX-License-Identifier: Apache-2.0
"""Rejections that were recorded only after their operation had been executed.

They are derived from the journal, so every window, command and report shows the same ones. A
rejection is late if it applies to the operation, refers to a request or token that existed at
the execution, and was recorded after the execution began. One that the operation overrode is
not late. Each is open until someone closes it with a reason, even if it cannot be verified or
the execution's outcome is unknown.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, ClassVar

from approver_gui.errors import ApproverError, FileAccessError, RefusedError
from approver_gui.flows.ceremony.record import CoordinatorRecord, RecordedRejection, index_of
from approver_gui.flows.ceremony.rejections.store import RejectionOutcome, RejectionStore
from approver_gui.flows.ceremony.rejections.unverified import stored_unverified, unverified_id
from approver_gui.flows.exchange.places import reply_places
from approver_gui.flows.exchange.rejection_reader import FolderReading, ListedFile
from approver_gui.flows.folder_timeout import SilentFolderError, in_folder
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import (
    DAMAGED_ADVICE,
    UNREADABLE_TITLE,
    unreadable_message,
)
from approver_gui.journal import Entry, Journal, JournalEvent
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.approval import is_reason
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import RejectionScope

if TYPE_CHECKING:
    from approver_gui.tokens.rejection import RejectionFile

LATE_STATUS = say("Executed, then rejected")
LATE_ADVICE = say("Do not use the result until you have talked to this approver.")
MAX_CLOSING_REASON_CHARACTERS = 500
RECENT_PERIOD, RECENT_EXECUTIONS = timedelta(days=30), 200
"""The age and number of the executions whose folders are still read."""
_WATCHED_EXECUTIONS = 3  # A change in their folders is noticed at once.
_STEPS = (
    *(
        JournalEvent.EXECUTION_BEGUN,
        JournalEvent.EXECUTION_DONE,
        JournalEvent.EXECUTION_REFUSED,
    ),
    *(
        JournalEvent.EXECUTION_UNKNOWN,
        JournalEvent.EXECUTION_UNPROVEN,
        JournalEvent.OUTCOME_SETTLED,
    ),
)


@dataclass(frozen=True, slots=True)
class LateRejection:
    """A late rejection of one ceremony. Each signature of a transaction has its own."""

    ceremony: str
    operation_id: str
    recorded: RecordedRejection
    closed: Entry | None
    is_executed: bool  # False if the outcome is unknown

    @property
    def is_verified(self) -> bool:
        return self.recorded.added.event == JournalEvent.REJECTION_ADDED

    def message(self) -> Sentence:
        message = say("{name} rejected operation {id}, which has been executed: {reason}")
        if not self.is_verified:
            message = say(
                "A rejection in the name of {name} arrived too late for operation {id}, and"
                " cannot be verified: {reason}"
            )
        elif not self.is_executed:
            message = say(
                "{name} rejected operation {id}, which may have been executed: {reason}"
            )
        recorded = self.recorded
        return message.format(
            name=recorded.username, id=self.operation_id, reason=recorded.reason
        )

    def advice(self) -> Sentence:
        """Return the instruction or, if the warning is closed, the recorded reason."""
        if self.closed is None:
            return LATE_ADVICE
        message = say("The warning was closed at {time} with this reason: {reason}")
        return message.format(time=self.closed.at, reason=self.closed.text("reason"))


def late_verdict(late: Iterable[LateRejection]) -> Verdict:
    return Verdict.DOUBT if all(rejection.closed for rejection in late) else Verdict.STOP


def late_status(late: Iterable[LateRejection]) -> Sentence:
    """Return the status of an operation that has late rejections."""
    verified = [rejection for rejection in late if rejection.is_verified]
    if not verified:
        return say("Late rejection that cannot be verified")
    is_executed = any(rejection.is_executed for rejection in verified)
    return LATE_STATUS if is_executed else say("Possibly executed, then rejected")


def execution_of(entries: Sequence[Entry]) -> tuple[int, bool]:
    """Return the journal position of a ceremony's execution, and whether it surely succeeded.

    The position is 0 if nothing was executed.
    """
    steps = [entry for entry in entries if entry.event in _STEPS]
    begun = [entry.position for entry in steps if entry.event == JournalEvent.EXECUTION_BEGUN]
    if not begun:
        return 0, False
    was_done = steps[-1].facts.get("was_done")
    if steps[-1].event == JournalEvent.EXECUTION_REFUSED or was_done is False:
        return 0, False
    return begun[-1], steps[-1].event == JournalEvent.EXECUTION_DONE or was_done is True


def executed_separately(journal: Journal, request_digest: str) -> dict[str, bool]:
    """Return the other operations that executed a request's content after it was created.

    Each operation's ID maps to whether it surely succeeded.
    """
    index = index_of(journal)
    since = index.journal_positions.get(request_digest, 0)
    entries = journal.summary(ExecutionEntries).entries
    operations = {}
    for token in index.record_of(request_digest).tokens:
        position, is_executed = execution_of(entries.get(token.ceremony, ()))
        if token.request != request_digest and position > since:
            operations[token.operation_id] = is_executed
    return operations


def late_in_record(
    record: CoordinatorRecord, ceremony_id: str, entries: Sequence[Entry]
) -> tuple[LateRejection, ...]:
    """Return a ceremony's late rejections, given the journal entries that name it."""
    rejections = (*record.rejections, *record.unverified_rejections)
    token = record.token(ceremony_id) if rejections else None
    if token is None:
        return ()
    begun, is_executed = execution_of(entries)
    closings = [it for it in entries if it.event == JournalEvent.LATE_REJECTION_CLOSED]
    parts = (it for it in record.tokens if it.operation_id == token.operation_id)
    overridden = {name for part in parts for name in part.overridden}
    late = []
    for rejection in rejections:
        since = rejection.request_position
        ids = rejection.all_ids
        if 0 < since < begun < rejection.added.position and overridden.isdisjoint(ids):
            closed = next((it for it in closings if it.text("rejection") in ids), None)
            late.append(
                LateRejection(ceremony_id, token.operation_id, rejection, closed, is_executed)
            )
    return tuple(late)


class ExecutionEntries:
    """A journal summary with the entries about executions and the closing of their warnings."""

    EVENTS: ClassVar[Collection[str]] = (
        *_STEPS,
        JournalEvent.LATE_REJECTION_CLOSED,
        JournalEvent.RECEIPT_STORED,
        # These only outdate the cached result.
        *(
            JournalEvent.REJECTION_ADDED,
            JournalEvent.REJECTION_UNVERIFIED,
            JournalEvent.FILES_ADDED,
        ),
    )

    def __init__(self) -> None:
        self.entries: dict[str, list[Entry]] = {}  # by ceremony ID, oldest first
        self.receipts: dict[str, Entry] = {}  # of other computers' executions, by ceremony ID
        self.count = 0
        self.cached: tuple[int, tuple[LateRejection, ...]] = (0, ())  # with its ``count``

    def add(self, entry: Entry) -> None:
        if entry.event in _STEPS or entry.event == JournalEvent.LATE_REJECTION_CLOSED:
            self.entries.setdefault(entry.text("ceremony"), []).append(entry)
        elif entry.event == JournalEvent.RECEIPT_STORED:
            self.receipts[entry.text("ceremony")] = entry
        self.count += 1


def late_rejections(journal: Journal) -> tuple[LateRejection, ...]:
    """Return all late rejections, open or closed, in the order of the executions.

    Raises JournalError.
    """
    summary = journal.summary(ExecutionEntries)
    count = summary.count
    (cached_count, late) = summary.cached
    if count != cached_count:
        index = index_of(journal)
        late = tuple(
            rejection
            for ceremony_id, entries in tuple(summary.entries.items())
            for rejection in late_in_record(index.record_of(ceremony_id), ceremony_id, entries)
        )
        summary.cached = count, late
    return late


def close_late_rejections(journal: Journal, late: Iterable[LateRejection], reason: str) -> None:
    """Record why these rejections need no more attention. Reports still list them.

    Raises RefusedError if the text is not a reason, or JournalError.
    """
    text = " ".join(reason.split())[:MAX_CLOSING_REASON_CHARACTERS]
    if not is_reason(text):
        raise RefusedError(
            say("A reason is required"),
            say("The journal must show how the rejection was resolved."),
            say("Describe what you agreed with the approver."),
        )
    for rejection in late:
        if rejection.closed is None:
            journal.record(
                JournalEvent.LATE_REJECTION_CLOSED,
                ceremony=rejection.ceremony,
                operation_id=rejection.operation_id,
                rejection=rejection.recorded.id,
                username=rejection.recorded.username,
                reason=text,
            )


def _modification_times(folders: Iterable[Path]) -> list[float]:
    times = []
    for folder in folders:
        with suppress(OSError, ValueError):
            times.append(folder.stat().st_mtime)
    return times


class RecentFolders:
    """Reads the places of recently executed operations, as the final check does.

    A rejection is kept until it has been recorded, even if its drive is removed. Its methods
    raise JournalError, and must not run at the same time.
    """

    def __init__(self, journal: Journal) -> None:
        self._journal = journal
        self._store = RejectionStore(journal)
        self._collector: tuple[Sequence[Path], ReplyCollector] | None = None  # with its roots
        self._found: set[RejectionFile] = set()  # may also be about waiting operations
        self._recorded: set[RejectionFile] = set()
        self._unchecked: list[RejectionFile] = []
        self._lasting: list[Path] = []  # damaged in two scans, so not just being written
        self.damaged: list[Path] = []  # the files that may be a rejection
        self.silent: tuple[Path, ...] = ()  # the folders that did not respond
        self.shared: Sequence[ListedFile] = ()  # Some may be from other coordinators.
        self._fingerprint: object = None

    def poll(
        self, roots: Sequence[Path], drives: Sequence[Path], now: datetime, *, is_due: bool
    ) -> bool:
        """Call :meth:`scan` if it is due or there is a sign of change, and return its result.

        Only the journal, the roots, the drives and the latest executions' folders are compared,
        so the cost does not depend on the number of operations.
        """
        index = index_of(self._journal)
        executions = self._journal.summary(ExecutionEntries)
        folders: dict[Path, list[Path]] = {root: [root] for root in (*roots, *drives)}
        for name in [*executions.entries][-_WATCHED_EXECUTIONS:]:
            folder = index.folder_of(index.operation_id_of(name))
            if folder and folder.parent in folders:
                folders[folder.parent].append(folder)
        times: dict[Path, list[float]] = {}
        for root, paths in folders.items():
            with suppress(SilentFolderError):  # The scan reports it.
                times[root] = in_folder(root, partial(_modification_times, paths))
        fingerprint = executions.count, folders, times
        if is_due or fingerprint != self._fingerprint or self.damaged != self._lasting:
            self._fingerprint = None  # A failed scan is repeated.
            self.scan(roots, drives, now)
            self._fingerprint = fingerprint
        return not self._recorded.issuperset(self._unchecked)

    def scan(self, roots: Sequence[Path], drives: Sequence[Path], now: datetime) -> bool:
        """Read the places, and return whether there are rejections for :meth:`record`."""
        index = index_of(self._journal)
        executions = self._journal.summary(ExecutionEntries)
        begun: dict[str, int] = {}  # journal positions, by operation ID
        passed: set[str] = set()  # the findings that were shown before the executions
        settled = {it.recorded.id for it in late_rejections(self._journal) if it.closed}
        for name, entries in [*executions.entries.items()][-RECENT_EXECUTIONS:]:
            op_id, position = index.operation_id_of(name), execution_of(entries)[0]
            if op_id and position and now - entries[0].at <= RECENT_PERIOD:
                begun[op_id] = position
                passed.update(text for entry in entries for text in entry.texts("findings"))
                settled.update(text for entry in entries for text in entry.texts("overridden"))
        if self._collector is None:  # Their drives may no longer be connected.
            self._found |= {file for file, _ in stored_unverified(self._store)}
        if self._collector is None or self._collector[0] != roots:
            self._collector = roots, ReplyCollector(roots)
        ids = sorted({related for op_id in begun for related in index.related_ids(op_id)})
        places = reply_places(
            {op_id: index.destinations(op_id) for op_id in ids}, roots, drives
        )
        collector = self._collector[1]
        reading = collector.read(places) if ids else FolderReading()
        self.shared = reading.shared if ids else collector.list_shared(places)
        self.silent = tuple(dict.fromkeys((*places.silent, *reading.silent)))
        damaged = collector.damaged(reading)
        self._lasting = [path for path in damaged if path in self.damaged]
        self.damaged = [path for path in damaged if str(unreadable_message(path)) not in passed]
        self._found |= {file for file, _data in reading.rejections.values()}
        self._unchecked = []
        for file in sorted(self._found - self._recorded, key=unverified_id):
            digest = file.rejection.token.hex()
            since = index.journal_positions.get(digest)
            if since and unverified_id(file) not in settled:
                related = index.ids_in(RejectionScope(index.record_of(digest).key))
                if any(since < begun.get(op_id, 0) for op_id in related):
                    self._unchecked.append(file)
        return bool(self._unchecked)

    def errors(self) -> dict[str, ApproverError]:
        """Return an error for each file that may be a rejection, by its path."""
        return {
            str(path): RefusedError(UNREADABLE_TITLE, unreadable_message(path), DAMAGED_ADVICE)
            for path in self._lasting
        }

    def record(self, load_roster: Callable[[], Roster]) -> None:
        """Record the rejections, verified or not. Also raises FileAccessError."""
        try:
            roster = load_roster()
        except RefusedError, FileAccessError:  # The login reports these.
            roster = Roster()
        for file in self._unchecked:
            if self._store.add_returned(file, roster) is not RejectionOutcome.UNVERIFIED:
                self._recorded.add(file)
