# SPDX-License-Identifier: Apache-2.0
"""What an approver's journal says about each operation.

An operation outlives its tokens, so everything is filed under its content digest. The records
are a pure function of the journal, and are brought up to date by reading only its new entries.
Entries without a content digest, from old versions or for tokens without a sheet, can be found
by their token, key or payload.
"""

from collections.abc import Collection, Hashable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import lru_cache
from typing import ClassVar

from approver_gui.incoming.text import moment
from approver_gui.journal import Act, Entry, Journal
from approver_gui.text import say
from approver_gui.tokens.content import content_fields, json_digest
from approver_gui.tokens.request_file import LONGEST_REVIEW
from approver_gui.tokens.sheet import OperationRequest

SERVICE, POLICY, REQUEST = "service", "policy", "request"
"""The kinds of token in the journal: service token, policy change and request for review."""
CLUSTER_FIELD = 0
PENDING_LIMIT = say(
    "A missing receipt does not prove misuse, because a token that expired unused has no"
    " receipt. Ask the coordinator for the receipt or the HSM's audit log."
)
NO_SHEET = say("You approved a token without a sheet, so no receipt can be matched to it")


@lru_cache(maxsize=8)
def field_digests(sheet: OperationRequest) -> tuple[str, ...]:
    """Return a digest of each content field. The journal may shorten the values themselves."""
    return tuple(map(json_digest, content_fields(sheet)))


@dataclass(frozen=True, slots=True)
class AcceptedRequest:
    """A request that the approver accepted on this computer."""

    at: datetime
    until: datetime  # the request's expiry
    request: str  # the request's digest, in hex
    key_name: str  # the approver's key
    username: str
    role: str
    summary: str  # the operation as recorded in the journal, in English
    payload_name: str  # empty if the operation has no payload
    note: str
    entry: Entry = field(repr=False)

    @classmethod
    def of(cls, entry: Entry) -> "AcceptedRequest":
        names = (
            "review_request",
            "key",
            "username",
            "role",
            "operation",
            "payload_name",
            "note",
        )
        request, key, user, role, summary, name, own_note = (
            str(entry.facts.get(name, "")) for name in names
        )
        until = entry.at
        with suppress(ValueError, OverflowError):
            until = min(moment(str(entry.facts.get("open_until"))), entry.at + LONGEST_REVIEW)
        return cls(entry.at, until, request, key, user, role, summary, name, own_note, entry)

    @property
    def content(self) -> str:
        """The operation's content digest."""
        return self.entry.text("content")

    def differing_fields(self, sheet: OperationRequest) -> tuple[int, ...]:
        """Return the positions of the content fields that differ in a sheet."""
        reviewed = self.entry.texts("compared_digests")
        differing = {
            at
            for at, digest in enumerate(field_digests(sheet))
            if reviewed[at : at + 1] != (digest,)
        }
        # HSMs are added and replaced in normal operation, but rarely all at once.
        hsms = self.entry.texts("hsms")
        if hsms and set(hsms).isdisjoint(sheet.cluster.hsms):
            differing.add(CLUSTER_FIELD)
        return tuple(sorted(differing))

    def has_payload_of(self, sheet: OperationRequest) -> bool:
        digest = self.entry.facts.get("payload_digest")
        return sheet.payload is not None and sheet.payload.sha256.hex() == digest


@dataclass(frozen=True, slots=True)
class OperationRecord:
    """Everything that this computer knows about one content digest, oldest first."""

    content: str
    # only those that have not been withdrawn or followed by a rejection
    acceptances: tuple[AcceptedRequest, ...] = ()
    withdrawals: tuple[Entry, ...] = ()
    rejections: tuple[Entry, ...] = ()
    approvals: tuple[Entry, ...] = ()  # one for each token
    receipts: tuple[Entry, ...] = ()  # also for tokens that only others approved

    def review(self, now: datetime) -> AcceptedRequest | None:
        """Return the latest acceptance that has not expired, or None."""
        return next((item for item in reversed(self.acceptances) if now < item.until), None)

    def awaiting_token(self, now: datetime) -> AcceptedRequest | None:
        """Return the acceptance for which no token has been approved or used yet, or None."""
        review = self.review(now)
        if review is None or self.approvals_for(review) or self._has_receipt_after(review):
            return None
        return review

    def approvals_for(self, review: AcceptedRequest) -> tuple[Entry, ...]:
        """Return the approvals that followed a review and were signed with the same key."""
        return tuple(
            entry
            for entry in self.approvals
            if entry.text("key") == review.key_name
            and (
                entry.number > review.entry.number
                or entry.text("review_request") == review.request
            )
        )

    def needs_payload(self, now: datetime) -> bool:
        """Return whether a token may still arrive that relies on the reviewed payload."""
        review = self.review(now)
        return review is not None and not self._has_receipt_after(review)

    def has_ended_since(self, start: datetime) -> bool:
        """Return whether there is a rejection, withdrawal or receipt from ``start`` onwards."""
        endings = (*self.rejections, *self.withdrawals, *self.receipts)
        return any(entry.at >= start for entry in endings)

    def _has_receipt_after(self, review: AcceptedRequest) -> bool:
        """Return whether a token was used after a review. A late receipt does not count."""
        start = review.entry.number
        earlier = {it.texts("digests") for it in self.approvals if it.number < start}
        return any(
            it.number > start and it.texts("digests") not in earlier for it in self.receipts
        )


@dataclass(frozen=True, slots=True)
class KeyUse:
    """What an earlier approval said about a key or, for other operations, about a service."""

    at: datetime = field(compare=False)
    # the ID, or else the name; "?" if there was a sheet but its cluster is unknown
    cluster: str
    names: tuple[str | None, str | None]  # the cluster name and key name, if known
    fingerprint: str  # of the public key, in hex; empty if unknown
    hsms: tuple[str, ...]
    has_payload: bool
    requester: str = ""  # empty if unknown
    is_transaction: bool = False

    @classmethod
    def of(cls, entry: Entry) -> "KeyUse":
        def text(name: str) -> str | None:
            return entry.text(name) if name in entry.facts else None

        return cls(
            entry.at,
            text("cluster") or ("?" if text("sheet") else ""),
            (text("cluster_name"), text("key_label")),
            entry.text("key_fingerprint"),
            entry.texts("hsms"),
            has_payload="payload_kind" in entry.facts,
            requester=entry.text("requester"),
            is_transaction="transaction_network" in entry.facts,
        )


@dataclass(frozen=True, slots=True)
class PendingApproval:
    """An approval for which no matching receipt is recorded."""

    number: int  # the journal entry's number
    approved_at: datetime
    digest: str  # the token's digest, in hex
    requester: str
    operation: str | None  # None if the token had no sheet


def values_of(fact: object) -> tuple[str, ...]:
    """Return a fact's texts. There are several if a token's HSM records differ."""
    return fact if isinstance(fact, tuple) else (fact,) if isinstance(fact, str) else ()


class OperationRecords:
    """The records of all operations in a journal. Use :func:`records_of` to get them.

    A *scope* is the reference of a token's key or, if it has no key, its service.
    """

    ACTS: ClassVar[Collection[str]] = (
        *(Act.REQUEST_ACCEPTED, Act.ACCEPTANCE_WITHDRAWN, Act.TOKEN_REJECTED),
        *(Act.TOKEN_SIGNED, Act.RECEIPT_MATCHED, Act.RECEIPT_NOTED, Act.APPROVAL_CLOSED),
        Act.RECEIPT_MISMATCHED,
    )

    def __init__(self) -> None:
        self._records: dict[str, OperationRecord] = {}
        self._acceptances: list[AcceptedRequest] = []
        self._entries: dict[Hashable, list[Entry]] = {}
        self._contents: dict[str, set[str]] = {}  # by payload digest
        self._uses: dict[str, dict[KeyUse, KeyUse]] = {}  # the latest of each kind, by scope
        self._usernames: set[str] = set()
        self._pending: dict[str, PendingApproval] = {}

    # --- Operations ---

    def of(self, content: str) -> OperationRecord:
        """Return the record for a content digest. It is empty if nothing is known."""
        return self._records.get(content) or OperationRecord(content)

    def with_payload(self, digest: str) -> list[OperationRecord]:
        """Return the records of the operations whose payload has this SHA-256, in hex."""
        return [self.of(content) for content in tuple(self._contents.get(digest, ()))]

    def acceptances(self, since: datetime | None = None) -> list[AcceptedRequest]:
        """Return the acceptances that still stand, optionally only the recent ones."""
        return [
            review
            for review in self._acceptances[:]
            if (since is None or review.at >= since)
            and review in self.of(review.content).acceptances
        ]

    def awaiting_token(self, now: datetime) -> tuple[AcceptedRequest, ...]:
        """Return one acceptance for each operation that is waiting for its token."""
        contents = dict.fromkeys(
            item.content for item in self.acceptances(now - LONGEST_REVIEW)
        )
        return tuple(filter(None, (self.of(it).awaiting_token(now) for it in contents)))

    def pending(self) -> tuple[PendingApproval, ...]:
        """Return the approvals with no matching receipt, unless closed, oldest first."""
        items, ends = tuple(self._pending.values()), (Act.RECEIPT_MATCHED, Act.APPROVAL_CLOSED)
        return tuple(it for it in items if not self.about_token(it.digest, *ends))

    def approvals(self) -> tuple[Entry, ...]:
        """Return the entries of all signed tokens, oldest first."""
        return tuple(self._filed("approval"))

    # --- Entries ---

    def about_token(self, digest: str, *acts: str) -> list[Entry]:
        """Return the entries with these event names for a token's or request's digest."""
        return [entry for entry in self._filed("token", digest) if entry.act in acts]

    def about_payload(self, digest: str, act: str) -> list[Entry]:
        return [entry for entry in self._filed("payload", digest) if entry.act == act]

    def with_result(self, result_id: str) -> Sequence[Entry]:
        """Return the matched receipts that contain an HSM signature, given its ID."""
        return self._filed("result", result_id)

    def latest_approvals(
        self, scope: str, *, has_payload: bool | None = None
    ) -> Iterator[Entry]:
        """Yield the approvals in a scope, newest first.

        If ``has_payload`` is given, only those with or without a payload digest are included.
        """
        return reversed(self._filed("scope", scope, has_payload))

    def uses(self, scope: str) -> tuple[KeyUse, ...]:
        """Return the latest occurrence of each distinct ``KeyUse`` in a scope, oldest first."""
        return tuple(self._uses.get(scope, {}).values())

    def has_approved_as(self, username: str) -> bool:
        return username in self._usernames

    def _filed(self, *key: object) -> Sequence[Entry]:
        return self._entries.get(key, ())

    # --- Building ---

    def add(self, entry: Entry) -> None:
        """Add the next journal entry. Entries about other events are ignored."""
        if entry.act not in self.ACTS:
            return
        content, payload = entry.text("content"), entry.text("payload_digest")
        keys: list[Hashable] = [("token", digest) for digest in entry.texts("digests")]
        links = ("payload", payload), ("result", entry.text("result_id"))
        keys += [link for link in links if link[1]]
        if entry.act == Act.TOKEN_SIGNED:
            keys += (("approval",), *self._add_approval(entry))
        elif entry.act == Act.RECEIPT_MATCHED and not content:  # written by version 0.2.0
            digest = "".join(entry.texts("digests")[:1])
            approvals = self.about_token(digest, Act.TOKEN_SIGNED)
            content = next(filter(None, (it.text("content") for it in approvals[::-1])), "")
        for key in keys:
            self._entries.setdefault(key, []).append(entry)
        if content:
            self._records[content] = self._with_entry(self.of(content), entry)
            if payload:
                self._contents.setdefault(payload, set()).add(content)

    def _add_approval(self, entry: Entry) -> Iterator[Hashable]:
        """Note an approval's user, key and missing receipt, and yield its index keys."""
        facts = entry.facts
        self._usernames.add(entry.text("username"))
        use = KeyUse.of(entry)
        for scope in values_of(facts.get("hsm_key") or facts.get("service")):
            uses = dict(self._uses.get(scope, {}))
            uses.pop(use, None)
            self._uses[scope] = {**uses, use: use}
            yield from (("scope", scope, it) for it in (None, "payload_digest" in facts))
        # Registrations, logins and policy changes have no receipt.
        if "sheet" in facts or facts.get("service", POLICY) != POLICY:
            operation = entry.text("operation") or None
            requester = ", ".join(values_of(facts.get("requester")))
            for digest in entry.texts("digests"):
                if operation or digest not in self._pending:
                    item = PendingApproval(entry.number, entry.at, digest, requester, operation)
                    self._pending[digest] = item

    def _with_entry(self, record: OperationRecord, entry: Entry) -> OperationRecord:
        match entry.act:
            case Act.REQUEST_ACCEPTED:
                self._acceptances.append(review := AcceptedRequest.of(entry))
                return replace(record, acceptances=(*record.acceptances, review))
            case Act.ACCEPTANCE_WITHDRAWN:
                return replace(record, acceptances=(), withdrawals=(*record.withdrawals, entry))
            case Act.TOKEN_REJECTED:
                return replace(record, acceptances=(), rejections=(*record.rejections, entry))
            case Act.TOKEN_SIGNED:
                return replace(record, approvals=(*record.approvals, entry))
            case _:
                return replace(record, receipts=(*record.receipts, entry))


def records_of(journal: Journal) -> OperationRecords:
    """Return a journal's current records. Raises JournalError if it cannot be read."""
    return journal.summary(OperationRecords)


class OpenedTokens:
    """The time at which each service token was first opened, by digest.

    This is separate from the records because few checks need it, and it is slow to read.
    """

    ACTS: ClassVar[Collection[str]] = (Act.TOKEN_OPENED,)

    def __init__(self) -> None:
        self.times: dict[str, datetime] = {}

    def add(self, entry: Entry) -> None:
        if entry.text("kind") == SERVICE:
            for digest in entry.texts("digests"):
                self.times.setdefault(digest, entry.at)
