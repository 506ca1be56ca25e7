# SPDX-License-Identifier: Apache-2.0
"""The effect of a checksum comparison on the checks of a token or request (S15).

``checksum_comparison`` records each match and mismatch in the journal. This module reads them:
- A mismatch is a stop for every operation that signs the same data, until a later match.
- A match applies only to the same operation and file name, so it includes a request's tokens.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto

from approver_gui.flows.approving.content_checks import COMPARISON_ADVICE
from approver_gui.flows.approving.record import CHECKSUM_ACTS, OperationRecords
from approver_gui.flows.approving.reviews import scope_of
from approver_gui.flows.approving.sheet import AttachedSheet
from approver_gui.journal import Act, Entry
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import content_digest
from approver_gui.tokens.mechanisms import Hash
from approver_gui.tokens.sheet import (
    DIGEST_BYTES,
    OperationRequest,
    PayloadFacts,
    SheetPayload,
    impossible_signing,
)

_NOT_COMPARED = say("Not compared")


class ChecksumOutcome(Enum):
    """The result of comparing a payload with a checksum or the approver's own copy."""

    NOT_COMPARED = auto()
    MATCH = auto()
    MISMATCH = auto()
    INCONCLUSIVE = auto()  # has no effect, and does not end a mismatch


@dataclass(frozen=True, slots=True)
class ChecksumState:
    """The hash that identifies a payload, and the result of comparing it."""

    digest: bytes
    label: Sentence  # the kind of hash, and how this computer knows it
    outcome: ChecksumOutcome = ChecksumOutcome.NOT_COMPARED
    message: Sentence = _NOT_COMPARED


def compared_hash(sheet: OperationRequest) -> Hash:
    """Return the hash function whose checksums can be compared with a sheet's payload."""
    if sheet.signs_digest and not impossible_signing(sheet):
        return Hash(sheet.argument("hash"))
    return Hash("sha256")


def checksum_state(
    attached: AttachedSheet | None, records: OperationRecords | None = None
) -> ChecksumState | None:
    """Return a payload's hash and its recorded comparison, or None if there is no payload."""
    if attached is None or attached.file.sheet.payload is None:
        return None
    state = _uncompared(attached, attached.file.sheet.payload)
    entry = deciding_comparison(attached, records) if records else None
    if entry is None:
        return state
    if entry.act == Act.CHECKSUM_MISMATCHED:
        message = say("Does not match {source}. Do not approve.").put(source=_source(entry))
        return replace(state, outcome=ChecksumOutcome.MISMATCH, message=message)
    if not _determines_signed_data(attached):
        message = say("The comparison does not count: it is unclear what the key would sign.")
        return replace(state, outcome=ChecksumOutcome.INCONCLUSIVE, message=message)
    message = say("Matches {source}.").put(source=_source(entry))
    return replace(state, outcome=ChecksumOutcome.MATCH, message=message)


def deciding_comparison(attached: AttachedSheet, records: OperationRecords) -> Entry | None:
    """Return the recorded match or mismatch that applies to an operation, or None."""
    sheet = attached.file.sheet
    entries = records.in_scope(scope_of(attached), *CHECKSUM_ACTS)
    latest_by_name = {entry.text("payload_name"): entry for entry in entries}
    own = latest_by_name.get(sheet.payload.name if sheet.payload else "")
    if own and own.act == Act.CHECKSUM_MISMATCHED:
        return own
    if own:
        content = content_digest(sheet)
        same = {"content": content, "payload_name": own.text("payload_name")}
        matches = [it for it in entries if it.act == Act.CHECKSUM_MATCHED and it.holds(same)]
        return matches[-1] if matches else None
    # Sending the same data under another name does not end a mismatch.
    others = latest_by_name.values()
    return next((entry for entry in others if entry.act == Act.CHECKSUM_MISMATCHED), None)


def check_bare_token(digests: Sequence[str], records: OperationRecords) -> Iterator[Finding]:
    """Yield S15 if a token had a mismatch, and is now opened without its sheet."""
    for entry in map(records.last_comparison, digests):
        if entry and entry.act == Act.CHECKSUM_MISMATCHED:
            message = say("This token was for {name}, which did not match {source}.")
            message = message.put(name=entry.text("payload_name"), source=_source(entry))
            yield Finding("S15", Verdict.STOP, message)


def apply_checksum(
    findings: Sequence[Finding], attached: AttachedSheet | None, state: ChecksumState | None
) -> tuple[Finding, ...]:
    """Add S15 to the findings, and remove those that a match replaces."""
    if state and state.outcome is ChecksumOutcome.MISMATCH:
        return (Finding("S15", Verdict.STOP, state.message), *findings)
    if attached and state and state.outcome is ChecksumOutcome.MATCH:
        kept = (it for it in findings if not _is_replaced_by_match(it, attached.file.sheet))
        return (*kept, Finding("S15", Verdict.GOOD, state.message))
    return tuple(findings)


def _is_replaced_by_match(finding: Finding, sheet: OperationRequest) -> bool:
    """Return whether a finding only says that the file is missing or should be compared."""
    match finding.check_id, finding.mark:
        case ("S3", "note") | ("S5", "note") | ("S13", "doubt"):
            return True
        case ("X14", "doubt"):  # A payload of 32 bytes causes this warning even if it is here.
            return sheet.payload is not None and sheet.payload.size != DIGEST_BYTES
        case _:
            return finding.words.template == COMPARISON_ADVICE.template


def _determines_signed_data(attached: AttachedSheet) -> bool:
    sheet = attached.file.sheet
    if attached.seen in (PayloadFacts.OTHER, PayloadFacts.SAVED_AGAIN) or attached.several > 1:
        return False
    if sheet.is_transaction:  # The key signs the sheet's digests, which X1 needs the file for.
        return attached.seen is PayloadFacts.SAME
    return impossible_signing(sheet) is None


def _uncompared(attached: AttachedSheet, payload: SheetPayload) -> ChecksumState:
    sheet = attached.file.sheet
    if sheet.signs_digest and not impossible_signing(sheet):
        if attached.picture:
            label = say("{hash} digest to be signed, as supplied by the sender")
            label = label.put(hash=compared_hash(sheet).words)
            return ChecksumState(attached.picture.raw, label)
        label = say("The digest to be signed is missing. The sheet states only its SHA-256")
    elif attached.seen.is_unverified:
        label = say("SHA-256, only stated in the sheet")
    else:
        label = say("SHA-256, computed on this computer")
    return ChecksumState(payload.sha256, label)


def _source(entry: Entry) -> Sentence:
    if name := entry.text("own_copy"):
        return say("your copy {name}").put(name=name)
    if name := entry.text("checksum_list"):
        return say("the checksum in {name}").put(name=name)
    if name := entry.text("listed_name"):
        return say("the checksum that you entered for {name}").put(name=name)
    return say("the checksum that you entered")
