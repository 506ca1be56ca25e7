# SPDX-License-Identifier: Apache-2.0
"""Recognise a token whose operation the approver has already reviewed as a request.

A token is matched with a review only by content. The coordinator cannot mark a sheet as already
reviewed: only this computer's journal can prove that a review took place.

The payload of an accepted request is kept until the request expires. It therefore does not have
to be sent again, and its checks can run again when the token arrives.
"""

import hashlib
import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path

from approver_gui.files import make_private_folder, read_limited, write_atomically
from approver_gui.flows.approving.sheet import AttachedSheet, RelatedFiles, preview_for
from approver_gui.incoming.text import moment
from approver_gui.journal import Act, Entry, Fact, Journal
from approver_gui.payloads.preview import MAX_DRAWN_BYTES, full_text
from approver_gui.signing.checks import (
    SERVICE_CODES,
    Finding,
    Verdict,
    doubt,
    good,
    note,
    read_records,
    service_of,
)
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, say, utc
from approver_gui.tokens.request_file import LONGEST_REVIEW, ReviewRequest
from approver_gui.tokens.sheet import OperationRequest, PayloadFacts

MATCH, REPEAT = "V2", "V3"
"""The IDs of the checks whose findings the windows treat specially."""

# --- The compared content ---

_FIELD_NAMES = (
    say("Cluster"),
    say("Key"),
    say("Operation"),
    say("Arguments"),
    say("Requester"),
    say("Payload"),
)
_CLUSTER, _PAYLOAD = 0, 5
_SHOWN_DIGITS = 16


def _content(sheet: OperationRequest) -> tuple[tuple[str, ...], ...]:
    """Return the values of each compared field, in the order of ``_FIELD_NAMES``."""
    key, payload = sheet.key, sheet.payload
    return (
        (sheet.cluster.name, sheet.cluster.ident),
        (key.reference, key.label, (key.fingerprint or b"").hex()) if key else (),
        (sheet.operation, sheet.service),
        tuple(f"{name}={value}" for name, value in sheet.shared_arguments),
        (sheet.requester, sheet.requester_role),
        (payload.sha256.hex(), str(payload.size)) if payload else (),
    )


def _digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()


def _field_digests(sheet: OperationRequest) -> tuple[str, ...]:
    """Return a digest of each compared field. The journal may shorten the values themselves."""
    return tuple(map(_digest, _content(sheet)))


def _field_texts(sheet: OperationRequest) -> tuple[str, ...]:
    texts = [", ".join(filter(None, values)) for values in _content(sheet)]
    if payload := sheet.payload:
        texts[_PAYLOAD] = f"{payload.name}, SHA-256 {payload.sha256.hex()[:_SHOWN_DIGITS]}..."
    return tuple(texts)


def content_facts(sheet: OperationRequest) -> dict[str, Fact]:
    """Return the journal facts by which a later token with the same content is recognised."""
    facts: dict[str, Fact] = {"content": _digest(_content(sheet))}
    if sheet.payload:
        facts["payload_digest"] = sheet.payload.sha256.hex()
    return facts


def _warning_digest(finding: Finding) -> str:
    return _digest((finding.check_id, full_text(finding.words)))


def acceptance_facts(
    request: ReviewRequest,
    findings: Iterable[Finding],
    own_note: str,
    earlier: "AcceptedRequest | None" = None,
) -> dict[str, Fact]:
    """Return the journal facts that record a review, apart from the approver's identity.

    ``earlier`` is a review of the same request. The warnings accepted there stay accepted.
    """
    sheet = request.sheet
    warnings = [finding for finding in findings if finding.verdict is Verdict.DOUBT]
    texts = [f"{finding.check_id} {finding.words}" for finding in warnings]
    digests = [*map(_warning_digest, warnings)]
    if earlier:
        texts += earlier.entry.texts("warnings")
        digests += earlier.entry.texts("warning_digests")
    return {
        **content_facts(sheet),
        "review_request": request.digest.hex(),
        "requester": sheet.requester,
        "payload_name": sheet.payload.name if sheet.payload else "",
        "needed": sheet.needed,
        "open_until": utc(sheet.valid_until),
        "compared": _field_texts(sheet),
        "compared_digests": _field_digests(sheet),
        "warnings": tuple(texts),
        "warning_digests": tuple(digests),
        "note": own_note or (earlier.note if earlier else ""),
    }


# --- Reviews in the journal ---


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

    def differing_fields(self, sheet: OperationRequest) -> tuple[int, ...]:
        """Return the positions of the compared fields that differ in a sheet."""
        reviewed = self.entry.texts("compared_digests")
        differing = {
            at
            for at, digest in enumerate(_field_digests(sheet))
            if reviewed[at : at + 1] != (digest,)
        }
        # HSMs are added and replaced in normal operation, but rarely all at once.
        hsms = self.entry.texts("hsms")
        if hsms and set(hsms).isdisjoint(sheet.cluster.hsms):
            differing.add(_CLUSTER)
        return tuple(sorted(differing))

    def has_payload_of(self, sheet: OperationRequest) -> bool:
        digest = self.entry.facts.get("payload_digest")
        return sheet.payload is not None and sheet.payload.sha256.hex() == digest


def accepted_requests(journal: Journal, key_name: str = "") -> tuple[AcceptedRequest, ...]:
    """Return the accepted requests, oldest first, optionally only those of one key."""
    facts = {"key": key_name} if key_name else {}
    return tuple(map(AcceptedRequest.of, journal.find(Act.REQUEST_ACCEPTED, **facts)))


def approvals_after(journal: Journal, review: AcceptedRequest) -> tuple[Entry, ...]:
    """Return the journal entries for tokens that were approved following a review.

    Only approvals of the reviewed content, signed with the same key as the review, count.
    """
    content = review.entry.facts.get("content", "")
    return tuple(
        entry
        for entry in journal.find(Act.TOKEN_SIGNED, content=content, key=review.key_name)
        if entry.number > review.entry.number
        or entry.facts.get("review_request") == review.request
    )


@dataclass(frozen=True, slots=True)
class ReviewResult:
    """What this computer's journal says about earlier reviews of an operation."""

    review: AcceptedRequest | None = None  # an unexpired review of the same content
    findings: tuple[Finding, ...] = ()
    # whether the review was already used for a token that is not known to have been used
    is_repeat: bool = False
    # whether the token's service code is undocumented, as the review announced (T4)
    has_announced_code: bool = False

    def carry_over(self, finding: Finding) -> Finding:
        """Turn a warning into a note if it was accepted in the review. A stop never changes."""
        accepted = self.review.entry.texts("warning_digests") if self.review else ()
        if finding.verdict is not Verdict.DOUBT:
            return finding
        is_announced = self.has_announced_code and finding.check_id == "T4"
        if not is_announced and _warning_digest(finding) not in accepted:
            return finding
        message = say("Accepted in your review: {warning}")
        return note(finding.check_id, message, warning=finding.words)


def check_reviews(
    journal: Journal, related: RelatedFiles, now: datetime, key_name: str = ""
) -> ReviewResult:
    """Compare a request or a token's sheet with the approver's earlier reviews.

    If ``key_name`` is given, only the reviews that were signed with that key count.
    """
    token, enclosed = related.token, related.enclosed
    if enclosed is None or not isinstance(token, ServiceToken | ReviewRequest):
        return ReviewResult()
    sheet, reviews = enclosed.file.sheet, accepted_requests(journal, key_name)
    own = frozenset(related.all_digests)
    rejections = tuple(_check_rejections(journal, sheet, own))
    same = [review for review in reviews if not review.differing_fields(sheet)]
    if isinstance(token, ReviewRequest):
        review = next((r for r in reversed(same) if r.request == token.digest.hex()), None)
        if review is None:
            return ReviewResult(findings=rejections)
        message = say("You already accepted this request at {when}, as {user}.")
        again = note("V2", message, when=review.at, user=review.username)
        is_repeat = bool(approvals_after(journal, review))
        return ReviewResult(review, (again, *rejections), is_repeat)
    review = next((review for review in reversed(same) if now < review.until), None)
    if review is None:
        unexpired = [review for review in reviews if now < review.until]
        differences = _check_differences(journal, sheet, unexpired) or _check_expired(same, now)
        return ReviewResult(findings=(*differences, *rejections))
    earlier = [
        entry
        for entry in approvals_after(journal, review)
        if own.isdisjoint(entry.texts("digests"))
    ]
    repeats = tuple(_check_repeats(journal, earlier))
    rejections = tuple(_check_rejections(journal, sheet, own, review))
    findings = (*repeats, *rejections, *_check_match(review, sheet))
    is_repeat = [finding.check_id for finding in repeats] == [REPEAT]
    return ReviewResult(review, findings, is_repeat, _has_undocumented_code(token, sheet))


def _has_undocumented_code(token: ServiceToken, sheet: OperationRequest) -> bool:
    """Return whether both the sheet's service and the token's service code are undocumented."""
    codes = {record.service_code for record in read_records(token.approval_data)}
    return (
        sheet.service not in SERVICE_CODES.values()
        and codes.isdisjoint(SERVICE_CODES)
        and service_of(token) == sheet.service
    )


def _check_match(review: AcceptedRequest, sheet: OperationRequest) -> Iterator[Finding]:
    """Yield a finding that the sheet matches the review, and notes on minor changes.

    The reason, the file name and the number of approvals needed may differ from the reviewed
    request. Each of these changes gets a note.
    """
    message = say("The operation is identical to the request that you reviewed at {when}.")
    yield good("V2", message, when=review.at)
    facts, nothing = review.entry.facts, say("none")
    message = say("Changed since your review: the {what} is now {now} instead of {before}.")
    for what, before, now in (
        (say("reason"), facts.get("requester_reason", ""), sheet.reason),
        (say("file name"), review.payload_name, sheet.payload.name if sheet.payload else ""),
        (say("number of approvals needed"), facts.get("needed"), sheet.needed),
    ):
        if before != now:
            yield note("V2", message, what=what, now=now or nothing, before=before or nothing)


def _check_repeats(journal: Journal, earlier: Sequence[Entry]) -> Iterator[Finding]:
    """Yield a warning if the reviewed request was already approved with another token."""
    for entry in earlier:
        if journal.find(Act.RECEIPT_MATCHED, digests=entry.texts("digests")[0]):
            message = say(
                "You approved this request at {when}, and a receipt shows that it was executed."
                " Approving this token allows the operation a second time."
            )
            yield doubt("V5", message, when=entry.at)
            return
    if earlier:
        message = say(
            "You already approved this request at {when}, with another token. This computer"
            " cannot tell whether that token was used. If it was, this token allows the"
            " operation a second time."
        )
        yield doubt("V3", message, when=earlier[-1].at)


def _check_rejections(
    journal: Journal,
    sheet: OperationRequest,
    own_digests: frozenset[str],
    review: AcceptedRequest | None = None,
) -> Iterator[Finding]:
    """Yield a warning if this payload or operation was rejected in another token or request.

    It is only a note if the approver saw that warning in a later ``review`` and accepted it.
    """
    facts, name = content_facts(sheet), "payload_digest" if sheet.payload else "content"
    rejections = [
        entry
        for entry in journal.find(Act.TOKEN_REJECTED, **{name: facts[name]})
        if own_digests.isdisjoint(entry.texts("digests"))  # T15 reports those
    ]
    if rejections:
        message = say("You rejected this operation at {when}: {reason}")
        if sheet.payload:
            message = say("You rejected this payload at {when}: {reason}")
        last = rejections[-1]
        is_accepted = review is not None and review.entry.number > last.number
        yield (note if is_accepted else doubt)(
            "V4", message, when=last.at, reason=last.facts.get("reason")
        )


def _check_expired(same: Sequence[AcceptedRequest], now: datetime) -> tuple[Finding, ...]:
    if not same or now - same[-1].until > LONGEST_REVIEW:
        return ()
    message = say(
        "You reviewed this operation at {when}, but that request expired at {until}. Review it"
        " again."
    )
    return (note("V2", message, when=same[-1].at, until=same[-1].until),)


def _check_differences(
    journal: Journal, sheet: OperationRequest, reviews: Sequence[AcceptedRequest]
) -> tuple[Finding, ...]:
    """Return the differences between a sheet and the review that it most resembles.

    A difference is a warning if the sheet could be mistaken for the reviewed request. A sheet
    for a differently named file, or for a request that was already approved, gets a note.
    """
    name = sheet.payload.name if sheet.payload else ""

    def distance(review: AcceptedRequest) -> tuple[bool, bool, int]:
        count = len(review.differing_fields(sheet))
        return not review.has_payload_of(sheet), review.payload_name != name, count

    def is_similar(review: AcceptedRequest) -> bool:
        has_other_payload, has_other_name, count = distance(review)
        return not has_other_payload or count == 1 or bool(name and not has_other_name)

    review = min(filter(is_similar, reversed(reviews)), key=distance, default=None)
    if review is None:
        return ()
    is_waiting = review.payload_name == name and not approvals_after(journal, review)
    is_warning = is_waiting or review.has_payload_of(sheet)
    message = say(
        "Differs from the request that you reviewed at {when}. {what}: {now} instead of"
        " {before}."
    )
    before, now = list(review.entry.texts("compared")), list(_field_texts(sheet))
    before += [""] * (len(now) - len(before))
    if before[_CLUSTER] == now[_CLUSTER]:  # only the HSMs can differ
        before[_CLUSTER] = ", ".join((before[_CLUSTER], *review.entry.texts("hsms")))
        now[_CLUSTER] = ", ".join((now[_CLUSTER], *sheet.cluster.hsms))
    nothing = say("none")
    return tuple(
        (doubt if is_warning else note)(
            "V2",
            message,
            when=review.at,
            what=_FIELD_NAMES[at],
            now=now[at] or nothing,
            before=before[at] or nothing,
        )
        for at in review.differing_fields(sheet)
    )


# --- The payloads of accepted requests ---


class ReviewedPayloads:
    """A private folder with the payload of each accepted request, until the request expires.

    A file is named ``<SHA-256>.<expiry in Unix time>``.
    """

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    @classmethod
    def beside(cls, journal: Path) -> "ReviewedPayloads":
        """Return the store of reviewed payloads that is next to a journal file."""
        return cls(journal.with_name("reviewed"))

    def keep(self, enclosed: AttachedSheet | None, now: datetime) -> Sentence | None:
        """Store a request's payload. Return a message for the approver if that fails."""
        payload = enclosed.file.sheet.payload if enclosed else None
        if enclosed is None or payload is None or enclosed.picture is None:
            return None
        if payload.size > MAX_DRAWN_BYTES:
            return None
        until = min(enclosed.file.sheet.valid_until, now + LONGEST_REVIEW)
        path = self._folder / f"{payload.sha256.hex()}.{int(until.timestamp())}"
        try:
            make_private_folder(self._folder)
            write_atomically(path, enclosed.picture.raw, replace=True)
        except OSError as error:
            message = say(
                "The request was accepted, but its payload could not be kept in {path}"
                " ({reason}). Keep the file, and put it next to the token when that arrives."
            )
            reason = error.strerror or type(error).__name__
            return message.put(path=str(self._folder), reason=reason)
        return None

    def attach(self, related: RelatedFiles) -> RelatedFiles:
        """Attach the stored copy of the payload if it is missing from the token's folder."""
        enclosed = related.enclosed
        payload = enclosed.file.sheet.payload if enclosed else None
        if enclosed is None or payload is None or enclosed.seen is not PayloadFacts.ABSENT:
            return related
        for path in self._files().get(payload.sha256.hex(), ()):
            with suppress(OSError):
                data = read_limited(path, MAX_DRAWN_BYTES)
                if (len(data), hashlib.sha256(data).digest()) == (payload.size, payload.sha256):
                    attached = replace(
                        enclosed,
                        seen=PayloadFacts.SAME,
                        payload=path,
                        picture=preview_for(enclosed.file.sheet, data),
                        is_own_copy=True,
                    )
                    return replace(related, enclosed=attached)
        return related

    def discard(self, now: datetime, rejected: bytes = b"") -> None:
        """Delete the payloads of expired requests, and any whose SHA-256 is ``rejected``."""
        for digest, paths in self._files().items():
            for path in paths:
                with suppress(OSError, ValueError, OverflowError):
                    until = datetime.fromtimestamp(int(path.suffix[1:]), UTC)
                    if now >= until or digest == rejected.hex():
                        path.unlink()

    def _files(self) -> Mapping[str, Sequence[Path]]:
        files: dict[str, list[Path]] = {}
        with suppress(OSError):
            for path in self._folder.iterdir():
                files.setdefault(path.stem, []).append(path)
        return files
