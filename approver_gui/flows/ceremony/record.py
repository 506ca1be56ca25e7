# SPDX-License-Identifier: Apache-2.0
"""The coordinator's record of each operation, computed from the journal.

The key is the operation's content digest, so one record covers all its requests and tokens.
Entries from version 0.2.0 have no content digest. They are grouped by their request or, if
there is none, by their ceremony.

Events are ordered by their position in the journal, never by a clock. Approvals contain no
time, and an approver's offline computer may have the wrong time.
"""

from collections.abc import Collection
from dataclasses import dataclass, replace
from pathlib import Path
from typing import ClassVar

from approver_gui.flows.exchange.operation_names import folder_id, operation_id
from approver_gui.journal import Act, Entry, Journal

ID_DIGITS = 12
"""The length of a ceremony ID, which is a prefix of the seal of the ceremony's first entry."""


@dataclass(frozen=True, slots=True)
class RecordedRequest:
    """A request for review and its verified replies."""

    digest: str
    created: Entry  # has the facts words, requester, needed, reason and open_until
    replies: tuple[Entry, ...] = ()
    withdrawn: Entry | None = None

    @property
    def accepted_by(self) -> tuple[str, ...]:
        return self.replies[-1].texts("accepted_by") if self.replies else ()

    @property
    def rejections(self) -> tuple[str, ...]:
        """Each rejection of this request as "user: reason", even if it has ended."""
        return self.replies[-1].texts("rejections") if self.replies else ()


@dataclass(frozen=True, slots=True)
class RecordedToken:
    """A token, and how its ceremony ended."""

    ceremony: str
    request: str  # the digest of the request that it was issued for, or ""
    issued: Entry
    overridden: tuple[str, ...] = ()  # IDs of the rejections that its execution overrides
    ended: Entry | None = None  # the entry that voided it or has the execution's outcome
    has_saved_receipt: bool = False
    operation_id: str = ""
    number: int = 1  # among the operation's tokens; the parts of a transaction share it
    needed: int = 0  # the cluster's quorum value when the token was requested; 0 if unknown

    @property
    def digest(self) -> str:
        return self.issued.text("token")

    @property
    def is_executed(self) -> bool:
        return self.ended is not None and self.ended.act == Act.EXECUTION_DONE


@dataclass(frozen=True, slots=True)
class RecordedRejection:
    """A verified rejection of a request or token."""

    added: Entry
    approved: Entry | None = None  # the same user's approval of a later token
    overridden: Entry | None = None  # the execution that overrode it with a reason

    @property
    def id(self) -> str:
        return self.added.text("rejection")

    @property
    def username(self) -> str:
        return self.added.text("username")

    @property
    def reason(self) -> str:
        return self.added.text("reason")

    @property
    def rejected(self) -> str:
        """The digest of the rejected request or token."""
        return self.added.text("review_request") or self.added.text("token")


@dataclass(frozen=True, slots=True)
class CoordinatorRecord:
    """Everything that this computer has recorded about one operation, oldest first."""

    key: str
    requests: tuple[RecordedRequest, ...] = ()
    tokens: tuple[RecordedToken, ...] = ()
    rejections: tuple[RecordedRejection, ...] = ()

    def token(self, ceremony_id: str) -> RecordedToken | None:
        return next((token for token in self.tokens if token.ceremony == ceremony_id), None)

    def label_for(self, request: str, digest: str, part: int) -> tuple[str, int]:
        """Return the operation ID and the number for the next token.

        Without a request, the same content gets a new ID once it may have been executed.
        """
        last = next((t for t in reversed(self.tokens) if t.request == request), None)
        if last and (request or last.ended is None or last.ended.act == Act.TOKEN_VOID):
            return last.operation_id, last.number + (part <= 1)
        return operation_id(request or digest), 1

    def standing(self, ceremony_id: str = "") -> tuple[RecordedRejection, ...]:
        """Return the rejections that apply to a ceremony or, by default, to the next token.

        An override does not extend to the other tokens that had already been issued, such as
        the remaining parts of a transaction.
        """
        token = self.token(ceremony_id)
        return tuple(
            rejection
            for rejection in self.rejections
            if rejection.approved is None
            and (
                rejection.overridden is None
                or (token is not None and token.issued.number < rejection.overridden.number)
            )
        )


class CoordinatorIndex:
    """The records of all operations. Use :func:`index_of` to get the current one."""

    ACTS: ClassVar[Collection[str]] = (
        *(Act.REVIEW_REQUESTED, Act.REVIEW_REPLY_ADDED, Act.REVIEW_WITHDRAWN),
        *(Act.OPERATION_FIXED, Act.TOKEN_ISSUED, Act.TOKEN_VOID, Act.FILES_ADDED),
        *(Act.EXECUTION_BEGUN, Act.EXECUTION_DONE, Act.EXECUTION_UNKNOWN),
        *(Act.EXECUTION_UNPROVEN, Act.RECEIPT_SAVED, Act.REJECTION_ADDED),
        *(Act.REVIEW_HANDED_OUT, Act.TOKEN_HANDED_OUT),
    )

    def __init__(self) -> None:
        self._records: dict[str, CoordinatorRecord] = {}
        self._keys: dict[str, str] = {}  # by ceremony ID, request digest and token digest
        self._requests: dict[str, str] = {}  # request digests by ceremony ID
        self._parts: dict[str, int] = {}  # positions in a transaction, by ceremony ID
        self._needed: dict[str, int] = {}  # quorum values, by ceremony ID
        self._folders: dict[str, Path] = {}  # by operation ID
        self._undelivered: dict[str, RecordedToken] = {}  # by ceremony ID

    @property
    def undelivered(self) -> tuple[RecordedToken, ...]:
        """The executed tokens whose operation has a folder, but no receipt saved in one."""
        return tuple(t for t in self._undelivered.values() if t.operation_id in self._folders)

    @property
    def records(self) -> tuple[CoordinatorRecord, ...]:
        return tuple(self._records.values())

    def record(self, content: str) -> CoordinatorRecord:
        """Return the record for a content digest. It is empty if the content is new."""
        return self._records.get(content) or CoordinatorRecord(content)

    def record_of(self, name: str) -> CoordinatorRecord:
        """Return the record for a ceremony ID or for the digest of a request or token."""
        return self.record(self._keys.get(name, ""))

    def operation_id_of(self, ceremony_id: str) -> str:
        """Return the ID of a ceremony's operation, or "" if no token was issued."""
        token = self.record_of(ceremony_id).token(ceremony_id)
        if token is None:
            return operation_id(self._requests.get(ceremony_id, ""))
        return token.operation_id

    def folder_of(self, op_id: str) -> Path | None:
        """Return the folder that an operation was last copied to, or None if it has none."""
        return self._folders.get(op_id)

    def add(self, entry: Entry) -> None:
        request = entry.text("review_request")
        if entry.act == Act.REVIEW_REQUESTED:
            self._keys[request] = entry.text("content") or request
            record = self.record_of(request)
            self._put(
                replace(record, requests=(*record.requests, RecordedRequest(request, entry)))
            )
        elif entry.act == Act.OPERATION_FIXED:
            if request:
                self._requests[entry.seal[:ID_DIGITS]] = request
            if needed := entry.amount("needed"):
                self._needed[entry.seal[:ID_DIGITS]] = needed
            if part := entry.amount("part"):
                self._parts[entry.seal[:ID_DIGITS]] = part
        elif entry.act in (Act.REVIEW_HANDED_OUT, Act.TOKEN_HANDED_OUT):
            op_id = operation_id(request) or self.operation_id_of(entry.text("ceremony"))
            folder = Path(entry.text("file")).parent
            if op_id and folder_id(folder.name):
                self._folders[op_id] = folder
        elif entry.act == Act.TOKEN_ISSUED:
            self._add_token(entry)
        elif entry.act == Act.REJECTION_ADDED:
            self._add_rejection(entry)
        elif entry.act in (Act.REVIEW_REPLY_ADDED, Act.REVIEW_WITHDRAWN):
            self._add_to_request(request, entry)
        else:
            self._add_to_token(entry)

    def _put(self, record: CoordinatorRecord) -> None:
        self._records[record.key] = record

    def _add_token(self, entry: Entry) -> None:
        ceremony_id = entry.text("ceremony")
        token = RecordedToken(ceremony_id, self._requests.pop(ceremony_id, ""), entry)
        key = entry.text("content") or token.request or ceremony_id
        self._keys[ceremony_id] = self._keys[token.digest] = key
        record, part = self.record(key), self._parts.pop(ceremony_id, 0)
        op_id, number = record.label_for(token.request, token.digest, part)
        needed = self._needed.pop(ceremony_id, 0)
        token = replace(token, operation_id=op_id, number=number, needed=needed)
        self._put(replace(record, tokens=(*record.tokens, token)))

    def _add_rejection(self, entry: Entry) -> None:
        record, rejection = self.record(entry.text("content")), RecordedRejection(entry)
        if all(known.id != rejection.id for known in record.rejections):
            self._put(replace(record, rejections=(*record.rejections, rejection)))

    def _add_to_request(self, digest: str, entry: Entry) -> None:
        def changed(request: RecordedRequest) -> RecordedRequest:
            if entry.act == Act.REVIEW_WITHDRAWN:
                return replace(request, withdrawn=entry)
            return replace(request, replies=(*request.replies, entry))

        record = self.record_of(digest)
        if record.requests:
            requests = (changed(r) if r.digest == digest else r for r in record.requests)
            self._put(replace(record, requests=tuple(requests)))

    def _move_token(self, ceremony_id: str, content: str) -> None:
        """File a token under its content, which an executor learns only from the sheet."""
        old = self.record_of(ceremony_id)
        if (token := old.token(ceremony_id)) and old.key != content:
            self._put(replace(old, tokens=tuple(t for t in old.tokens if t is not token)))
            self._keys[ceremony_id] = self._keys[token.digest] = content
            record = self.record(content)
            self._put(replace(record, tokens=(*record.tokens, token)))

    def _add_to_token(self, entry: Entry) -> None:
        if entry.act == Act.FILES_ADDED and (content := entry.text("content")):
            self._move_token(entry.text("ceremony"), content)
        record = self.record_of(entry.text("ceremony"))
        before = token = record.token(entry.text("ceremony"))
        if token is None:
            return
        if entry.act == Act.EXECUTION_BEGUN:
            token = replace(token, overridden=entry.texts("overridden"))
        elif entry.act == Act.RECEIPT_SAVED:
            token = replace(token, has_saved_receipt=True)
            if folder_id(Path(entry.text("file")).parent.name):
                self._undelivered.pop(token.ceremony, None)
        elif entry.act != Act.FILES_ADDED:
            token = replace(token, ended=entry)
            if token.is_executed:
                self._undelivered[token.ceremony] = token
        tokens = tuple(token if other is before else other for other in record.tokens)
        rejections = tuple(_after(rejection, token, entry) for rejection in record.rejections)
        self._put(replace(record, tokens=tokens, rejections=rejections))


def _after(
    rejection: RecordedRejection, token: RecordedToken, entry: Entry
) -> RecordedRejection:
    """Return a rejection, marked as ended if an entry about a token ends it.

    An approval is known to be later than a rejection only if its token was issued after the
    rejection arrived. It is known to be for this content only if it covers the sheet.
    """
    if entry.act == Act.EXECUTION_DONE and rejection.id in token.overridden:
        return replace(rejection, overridden=rejection.overridden or entry)
    if entry.act == Act.FILES_ADDED and rejection.added.number < token.issued.number:
        names = {*map(str.lower, entry.texts("approvers"))}
        if rejection.username.lower() in names - {*map(str.lower, entry.texts("token_only"))}:
            return replace(rejection, approved=rejection.approved or entry)
    return rejection


def index_of(journal: Journal) -> CoordinatorIndex:
    """Return the records of all operations in a journal. Raises JournalError."""
    return journal.summary(CoordinatorIndex)
