# SPDX-License-Identifier: Apache-2.0
"""The approver's inbox: one row for each operation, from the listed files and the journal.

Names, senders and IDs are unverified. They label and group the rows, and decide nothing: every
file is checked when it is opened. Only :func:`check_receipt` and :func:`close_without_receipt`
write to the journal.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from enum import Enum
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.errors import ApproverError, JournalError
from approver_gui.flows.approving.record import (
    AcceptedRequest,
    OperationRecords,
    records_of,
    values_of,
)
from approver_gui.flows.approving.request_list import ListedRequest, NextStep
from approver_gui.flows.approving.token_queue import FileOutcome
from approver_gui.flows.draft_titles import payload_title
from approver_gui.flows.exchange.operation_names import folder_id, labelled_id, operation_id
from approver_gui.journal import Act, Entry, Journal
from approver_gui.keys.store import KeyInfo
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.statements import as_title

if TYPE_CHECKING:
    from approver_gui.flows.approving.inbox_scan import InboxFiles, ReceiptOnDrive

MAX_APPROVALS = 2_000
"""The number of latest approvals that are listed even if their files are not available."""
_NEVER = datetime.max.replace(tzinfo=UTC)
_DECISIONS = (
    *(Act.TOKEN_SIGNED, Act.TOKEN_REJECTED),
    *(Act.REQUEST_ACCEPTED, Act.ACCEPTANCE_WITHDRAWN),
)


class InboxState(Enum):
    """The state of an operation. Each value is its display text."""

    REVIEW = say("To review")
    CONFIRM = say("To confirm")
    REPLY = say("Reply ready to return")
    RECEIPT = say("Waiting for receipt")
    DONE = say("Done")


class InboxNote(Enum):
    """The reason for a state. Each value is its display text; ``when`` is a time or a date."""

    NEW = say("not reviewed yet")
    OPEN = say("expires {when}")
    REGISTRATION = say("registers your key with the cluster")
    UNSIGNED = say("accepted, not signed yet")
    UNREADABLE = say("the file cannot be read")
    ACCEPTED = say("you accepted the request {when}")
    NO_TOKEN = say("accepted {when}; waiting for the token")
    TOKEN_EXPIRED = say("the token expired {when}; ask for a new one")
    RETURN = say("eject the drive {drive} and return it to the coordinator")
    NO_RECEIPT = say("you approved it {when}; ask the coordinator for the receipt")
    SOME_RECEIPTS = say("tokens that you approved without a receipt: {count}")
    NO_SHEET = say("you approved it {when} without a sheet, so no receipt can match")
    CHECKING = say("checking the receipt")
    UNCHECKED = say("the receipt could not be checked")
    MISMATCH = say("the receipt does not match what you approved")
    UNPROVEN = say("the receipt does not prove how your approval was used")
    MATCHED = say("the receipt matches the approval that you gave {when}")
    CLOSED = say("you closed it without a receipt {when}")
    OTHERS = say("its receipt has arrived, and you did not approve its token")
    SIGNED = say("you signed it {when}")
    REJECTED = say("you rejected it {when}")
    WITHDRAWN = say("you withdrew your acceptance {when}")
    EXPIRED = say("expired {when}")


@dataclass(frozen=True, slots=True)
class InboxRow:
    """One operation in the inbox."""

    key: tuple[str, ...]  # identifies the row while its state changes
    operation_id: str
    name: Sentence | str
    sender: str
    state: InboxState
    note: InboxNote
    at: datetime | None = None  # the time that ``note`` refers to
    file: ListedRequest | None = None  # the request or token to open
    receipt: Path | None = None  # the receipt to open instead
    deadline: datetime | None = None  # the end of a running countdown
    acceptance: AcceptedRequest | None = None  # set while it is waiting for its token
    pending: tuple[str, ...] = ()  # the digests of the approved tokens without a receipt
    reply: str = ""  # the digest of the request or token whose reply is on a drive
    drive: str = ""  # the name of that drive

    @property
    def needs_approver(self) -> bool:
        return self.state not in (InboxState.RECEIPT, InboxState.DONE)


@dataclass(frozen=True, slots=True)
class Inbox:
    """The rows in display order, and what could not be listed."""

    rows: tuple[InboxRow, ...] = ()
    problems: tuple[Sentence, ...] = ()
    unchecked: tuple["ReceiptOnDrive", ...] = ()  # the receipts to check next
    ids: Mapping[str, str] = field(default_factory=dict)  # by request or token digest
    valid_until: datetime = _NEVER  # when the next request or token expires


@dataclass(slots=True)
class _ListedOperation:
    files: list[ListedRequest] = field(default_factory=list)
    approvals: dict[str, Entry] = field(default_factory=dict)  # by token digest
    acceptance: AcceptedRequest | None = None


def id_for(path: Path, digest: str, review: AcceptedRequest | None) -> str:
    """Return the ID for a request or token, given its path and the review that it matches."""
    return labelled_id(path) or operation_id(review.request if review else digest)


def build_inbox(
    files: "InboxFiles",
    queued: Sequence[ListedRequest],
    records: OperationRecords,
    now: datetime,
    *,
    verdicts: Mapping["ReceiptOnDrive", Verdict | None],
    replies: Mapping[str, str],
) -> Inbox:
    """Combine the files on drives, the opened files and the journal.

    Args:
        files: The result of scanning the drives and folders.
        queued: The files that the approver has opened individually.
        records: The journal's records.
        now: The current time.
        verdicts: The results of :func:`check_receipt`, or None if it failed.
        replies: The name of the drive with an unreturned reply, by request or token digest.
    """
    builder = _InboxBuilder(records, now, files.receipts, verdicts, replies)
    rows = builder.add_files(files.rows, queued)
    problems = (*files.problems, *builder.add_journal(), *builder.unrelated_receipts())
    for key, operation in builder.operations.items():
        rows += builder.rows_of(key, operation)
    rows.sort(key=_position)
    times = [row.expires for row in (*files.rows, *queued)]
    times += (row.acceptance.until for row in rows if row.acceptance)
    return Inbox(
        tuple(rows),
        problems,
        tuple(builder.unchecked or builder.to_recheck),
        {digest: key[1] for digest, key in builder.keys.items()},
        min((time for time in times if time and time > now), default=_NEVER),
    )


def _position(row: InboxRow) -> tuple[object, ...]:
    """Sort running countdowns first, then stops, open rows by urgency and the rest by age."""
    time = row.at.timestamp() if row.at else 0
    return (
        not row.needs_approver,
        row.deadline is None,
        row.note is not InboxNote.MISMATCH,
        row.state is InboxState.DONE,
        row.acceptance is not None,
        row.deadline is not None and row.state is InboxState.REPLY,
        row.deadline or _NEVER,
        time if row.note is InboxNote.OPEN else -time,
        str(row.file.path) if row.file else "",
        row.key,
    )


class _InboxBuilder:
    """Groups files and journal entries by content digest and ID, and derives their rows."""

    def __init__(
        self,
        records: OperationRecords,
        now: datetime,
        receipts: Sequence["ReceiptOnDrive"],
        verdicts: Mapping["ReceiptOnDrive", Verdict | None],
        replies: Mapping[str, str],
    ) -> None:
        self._records, self._now = records, now
        self._verdicts, self._replies = verdicts, replies
        self._pending = {item.digest for item in records.pending()}
        self._receipts: dict[str, list[ReceiptOnDrive]] = {}
        for receipt in receipts:
            self._receipts.setdefault(receipt.digest, []).append(receipt)
        self.operations: dict[tuple[str, str], _ListedOperation] = {}
        self.keys: dict[str, tuple[str, str]] = {}  # by request or token digest
        self.unchecked: list[ReceiptOnDrive] = []
        self.to_recheck: list[ReceiptOnDrive] = []  # for approvals that already have a match
        self._first_ids: dict[str, str] = {}  # by content digest, for files without a label

    # --- Grouping ---

    def _operation(self, digests: Sequence[str], content: str, label: str) -> _ListedOperation:
        key = next(filter(None, map(self.keys.get, digests)), None)
        if key is None:
            own = label or operation_id(digests[0])
            first = self._first_ids.setdefault(content, own) if content else own
            key = content or digests[0], label or first
        self.keys.update(dict.fromkeys(digests, key))
        return self.operations.setdefault(key, _ListedOperation())

    def add_files(
        self, files: Sequence[ListedRequest], queued: Sequence[ListedRequest]
    ) -> list[InboxRow]:
        """Group the requests and tokens, and return a row for each other opened file."""
        unsigned = {row.digest for row in queued if row.outcome is FileOutcome.UNSIGNED}
        candidates = [row for row in (*files, *queued) if row.digest]
        # Of several copies, the one with a sheet and with all of its transaction is listed.
        candidates.sort(key=lambda row: (not row.content, -len(row.other_digests)))
        unique, seen = [], set[str]()
        for row in candidates:
            if row.digest not in seen:
                seen.update((row.digest, *row.other_digests))
                outcome = (
                    FileOutcome.UNSIGNED if row.digest in unsigned else FileOutcome.WAITING
                )
                unique.append(row if row.outcome is outcome else replace(row, outcome=outcome))
        for row in sorted(unique, key=lambda row: (not row.is_request, row.expires or _NEVER)):
            label = labelled_id(row.path) if row.path else ""
            if not label and (row.is_request or not self._approvals_of(row.digest)):
                review = None if row.is_request else self._review(row)
                own = row.digest if row.is_request else ""
                label = operation_id(review.request if review else own)
            elif not label:
                label = _recorded_id(self._approvals_of(row.digest)[-1])
            digests = (row.digest, *row.other_digests)
            self._operation(digests, row.content, label).files.append(row)
        notes = {
            FileOutcome.WAITING: InboxNote.NEW,
            FileOutcome.UNREADABLE: InboxNote.UNREADABLE,
        }
        return [
            InboxRow((str(row.path),), "", row.name, "", InboxState.REVIEW, note, file=row)
            for row in queued
            if not row.digest and (note := notes.get(row.outcome))
        ]

    def add_journal(self) -> list[Sentence]:
        """Group the acceptances and approvals, and return a message if some are left out."""
        for review in self._records.awaiting_token(self._now):
            label = review.entry.text("operation_id") or operation_id(review.request)
            self._operation((review.request,), review.content, label).acceptance = review
        approvals = self._records.approvals()
        for entry in approvals[-MAX_APPROVALS:]:
            digests = entry.texts("digests")
            if digests and (digests[0] in self.keys or self._has_receipt_step(digests[0])):
                operation = self._operation(digests, entry.text("content"), _recorded_id(entry))
                operation.approvals[digests[0]] = entry
        if count := len(self._pending - self.keys.keys()):
            message = say(
                "Older approvals without a receipt are listed only on the Journal tab: {count}"
            )
            return [message.put(count=count)]
        return []

    def unrelated_receipts(self) -> Iterator[Sentence]:
        """Yield a message for each receipt that belongs to no row and is not in the journal."""
        message = say(
            "The receipt {file} is not listed because its token was not found and this journal"
            " has no approval of it. To check it, open it from the File menu."
        )
        events = Act.TOKEN_SIGNED, Act.RECEIPT_NOTED
        for digest, receipts in self._receipts.items():
            if digest not in self.keys and not self._records.about_token(digest, *events):
                yield message.put(file=str(receipts[0].path))

    def _approvals_of(self, digest: str) -> list[Entry]:
        return self._records.about_token(digest, Act.TOKEN_SIGNED)

    def _review(self, file: ListedRequest) -> AcceptedRequest | None:
        return self._records.of(file.content).review(self._now)

    def _has_receipt_step(self, digest: str) -> bool:
        """Return whether a token is of a kind that gets a receipt, unlike a registration."""
        ends = Act.RECEIPT_MATCHED, Act.APPROVAL_CLOSED
        return digest in self._pending or bool(self._records.about_token(digest, *ends))

    def _decision(self, file: ListedRequest) -> Entry | None:
        return next(reversed(self._records.about_token(file.digest, *_DECISIONS)), None)

    # --- States ---

    def rows_of(self, key: tuple[str, str], operation: _ListedOperation) -> Iterator[InboxRow]:
        """Yield an operation's row.

        A mismatching receipt and a second valid token each get another row, so that nothing
        that needs the approver is hidden.
        """
        for file in operation.files:
            for digest in (file.digest, *file.other_digests):
                operation.approvals.update((digest, it) for it in self._approvals_of(digest))
        base = _base_row(key, operation)
        questioned = self._questioned_receipt(base, operation)
        waiting = self._waiting_files(operation)
        for index, file in enumerate(waiting):
            row = self._open_row(base, file)
            yield replace(row, key=(*key, file.digest)) if index else row
        if questioned:
            yield replace(questioned, key=(*key, "receipt")) if waiting else questioned
        elif not waiting:
            yield self._with_reply(self._decided_row(base, operation), operation)

    def _waiting_files(self, operation: _ListedOperation) -> list[ListedRequest]:
        """Return the valid tokens without a decision or, if there are none, the request."""
        waiting = [
            file
            for file in operation.files
            if self._now < (file.expires or _NEVER)
            and self._decision(file) is None
            and file.digest not in self._receipts
        ]
        tokens = [file for file in operation.files if not file.is_request]
        if valid := [file for file in waiting if not file.is_request]:
            # In an operation's folder, a reissued token replaces the earlier ones.
            newest = {file.path.parent: file for file in tokens if file.path}
            return [
                file
                for file in reversed(valid)
                if not (file.path and folder_id(file.path.parent.name))
                or newest[file.path.parent] is file
                or newest[file.path.parent].expires == file.expires
            ]
        # A request is answered by a later token, but not by an earlier run of the operation.
        answered = {digest: entry.at for digest, entry in operation.approvals.items()}
        for file in tokens:
            if file.made_at and (self._decision(file) or file.digest in self._receipts):
                answered[file.digest] = file.made_at
        latest = max(answered.values(), default=None)
        return [file for file in waiting if not latest or latest < (file.made_at or latest)]

    def _open_row(self, base: InboxRow, file: ListedRequest) -> InboxRow:
        row = replace(base, name=file.name, file=file, state=InboxState.REVIEW)
        if file.outcome is FileOutcome.UNSIGNED:
            return replace(row, note=InboxNote.UNSIGNED)
        if file.is_request:
            return replace(row, note=InboxNote.OPEN, at=file.expires)
        if review := self._review(file):
            row = replace(row, state=InboxState.CONFIRM, note=InboxNote.ACCEPTED, at=review.at)
            return replace(
                row, file=replace(file, step=NextStep.CONFIRM), deadline=file.expires
            )
        note = InboxNote.REGISTRATION if file.is_registration else InboxNote.NEW
        return replace(row, note=note, deadline=file.expires)

    def _questioned_receipt(
        self, base: InboxRow, operation: _ListedOperation
    ) -> InboxRow | None:
        """Return the row for a receipt that has a stop, or a warning that has not been seen."""
        row = None
        for digest in operation.approvals:
            is_matched = self._records.about_token(digest, Act.RECEIPT_MATCHED)
            is_seen = is_matched or self._records.about_token(
                digest, Act.RECEIPT_NOTED, Act.APPROVAL_CLOSED
            )
            for receipt in self._receipts.get(digest, ()):
                verdict = self._verdicts.get(receipt)
                # A matched receipt is verified again, because its file may have been replaced.
                if receipt not in self._verdicts:
                    (self.to_recheck if is_matched else self.unchecked).append(receipt)
                elif verdict is Verdict.STOP:
                    row = replace(base, note=InboxNote.MISMATCH, receipt=receipt.path)
                elif verdict is Verdict.DOUBT and not (is_seen or row):
                    row = replace(base, note=InboxNote.UNPROVEN, receipt=receipt.path)
                elif verdict is None and not (is_seen or row):
                    row = replace(base, note=InboxNote.UNCHECKED, receipt=receipt.path)
        return row and replace(row, state=InboxState.REVIEW)

    def _decided_row(self, base: InboxRow, operation: _ListedOperation) -> InboxRow:
        files, review = operation.files, operation.acceptance
        tokens = [file for file in files if not file.is_request]
        receipts = [it for file in tokens for it in self._receipts.get(file.digest, ())]
        if review and not receipts:
            row = replace(base, state=InboxState.CONFIRM, acceptance=review, file=None)
            expired = tokens[-1].expires if tokens else None
            if expired and review.at < expired <= self._now:
                return replace(row, note=InboxNote.TOKEN_EXPIRED, at=expired)
            return replace(row, note=InboxNote.NO_TOKEN, at=review.at)
        if operation.approvals:
            return self._approved_row(base, operation.approvals)
        return self._unapproved_row(base, files, receipts)

    def _unapproved_row(
        self,
        base: InboxRow,
        files: Sequence[ListedRequest],
        receipts: Sequence["ReceiptOnDrive"],
    ) -> InboxRow:
        decision = next(filter(None, map(self._decision, reversed(files))), None)
        if decision and decision.act == Act.TOKEN_REJECTED:
            return replace(base, note=InboxNote.REJECTED, at=decision.at)
        if receipts:
            at = min(files[-1].expires or self._now, self._now)
            return replace(base, note=InboxNote.OTHERS, receipt=receipts[-1].path, at=at)
        if decision and decision.act == Act.ACCEPTANCE_WITHDRAWN:
            return replace(base, note=InboxNote.WITHDRAWN, at=decision.at)
        expires = max(file.expires or _NEVER for file in files)
        if decision and self._now < expires:  # Its receipt was opened from somewhere else.
            return replace(base, note=InboxNote.ACCEPTED, at=decision.at)
        return replace(base, note=InboxNote.EXPIRED, at=files[-1].expires)

    def _approved_row(self, base: InboxRow, approvals: Mapping[str, Entry]) -> InboxRow:
        about = self._records.about_token
        latest = max(approvals.values(), key=lambda entry: entry.number)
        receipts = [it for digest in approvals for it in self._receipts.get(digest, ())]
        row = replace(base, at=latest.at, receipt=receipts[-1].path if receipts else None)
        matched = [it for digest in approvals for it in about(digest, Act.RECEIPT_MATCHED)]
        if pending := tuple(digest for digest in approvals if digest in self._pending):
            if stops := [
                it for digest in pending for it in about(digest, Act.RECEIPT_MISMATCHED)
            ]:
                row = replace(row, state=InboxState.REVIEW, at=stops[-1].at, pending=pending)
                return replace(row, note=InboxNote.MISMATCH)
            note = InboxNote.NO_RECEIPT if latest.text("sheet") else InboxNote.NO_SHEET
            if any(receipt in self.unchecked[-len(receipts) :] for receipt in receipts):
                note = InboxNote.CHECKING
            elif any(about(digest, Act.RECEIPT_NOTED) for digest in pending):
                note = InboxNote.UNPROVEN
            elif matched:
                note = InboxNote.SOME_RECEIPTS
            return replace(row, state=InboxState.RECEIPT, note=note, pending=pending)
        if matched:
            return replace(row, note=InboxNote.MATCHED)
        if closed := [it for digest in approvals for it in about(digest, Act.APPROVAL_CLOSED)]:
            return replace(row, note=InboxNote.CLOSED, at=closed[-1].at)
        return replace(row, note=InboxNote.SIGNED)

    def _with_reply(self, row: InboxRow, operation: _ListedOperation) -> InboxRow:
        """Return the row as ready to return if the coordinator may not have its reply yet."""
        latest = operation.files[-1] if operation.files else None
        if latest is None or latest.digest not in self._replies:
            return row
        is_over = self._now >= (latest.expires or _NEVER)
        if is_over or latest.digest in self._receipts or row.note is InboxNote.WITHDRAWN:
            return row
        if row.note in (InboxNote.MATCHED, InboxNote.CLOSED, InboxNote.MISMATCH):
            return row
        return replace(
            row,
            state=InboxState.REPLY,
            note=InboxNote.RETURN,
            deadline=None if latest.is_request else latest.expires,
            acceptance=None,
            reply=latest.digest,
            drive=self._replies[latest.digest],
        )


def _recorded_id(approval: Entry) -> str:
    return approval.text("operation_id") or operation_id(approval.text("review_request"))


def _base_row(key: tuple[str, str], operation: _ListedOperation) -> InboxRow:
    """Return a finished row with an operation's labels, from its files or else the journal."""
    row = InboxRow(key, key[1], "", "", InboxState.DONE, InboxNote.EXPIRED)
    entries = [*operation.approvals.values()]
    entries += [operation.acceptance.entry] if operation.acceptance else []
    if operation.files:
        file = operation.files[-1]
        row = replace(row, name=file.name, sender=file.sender, file=file)
        if file.content or not entries or not entries[-1].text("operation"):
            return row
    entry = entries[-1]
    name = entry.text("payload_name")
    title = payload_title(name, None) if name else as_title(entry.text("operation"))
    sender = ", ".join(values_of(entry.facts.get("requester")))
    return replace(row, name=title or say("Token without a sheet"), sender=sender)


# --- Writing to the journal ---


def check_receipt(
    receipt: "ReceiptOnDrive", journal: Journal, keys: Sequence[KeyInfo], received: Path
) -> Verdict:
    """Compare a receipt with the journal, and record a match or the first stop.

    If the result is a warning, the payload in the same folder is tried, because some mechanisms
    need it. Raises ApproverError if the receipt or the journal cannot be read or written.
    """
    from approver_gui.flows.approving import receipt_matching  # noqa: PLC0415  # slow to import

    match = receipt_matching.match_receipt(receipt.path, journal, keys)
    if match.verdict is Verdict.DOUBT and receipt.payload_name:
        with suppress(ApproverError):  # The payload is missing, or it is another file.
            payload = receipt.path.with_name(receipt.payload_name)
            match = receipt_matching.match_receipt(receipt.path, journal, keys, payload)
    if match.verdict is Verdict.STOP:
        # The stop must be displayed even if it cannot be recorded.
        with suppress(JournalError), journal.deciding():
            event, digest = Act.RECEIPT_MISMATCHED, receipt.digest
            if not records_of(journal).about_token(digest, event):
                journal.record(event, file=str(receipt.path), digests=(digest,))
        return Verdict.STOP
    if not match.is_match:
        return Verdict.DOUBT
    if error := receipt_matching.record_match(match, journal, received).journal_error:
        raise error
    return Verdict.GOOD


def close_without_receipt(digests: Collection[str], journal: Journal) -> None:
    """Record that no receipt is expected for some approved tokens. Raises JournalError.

    A receipt that arrives later is still checked.
    """
    with journal.deciding():
        records = records_of(journal)
        if pending := [item for item in records.pending() if item.digest in digests]:
            journal.record(
                Act.APPROVAL_CLOSED,
                digests=tuple(item.digest for item in pending),
                operation=pending[-1].operation or "",
            )
