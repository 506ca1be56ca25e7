# SPDX-License-Identifier: Apache-2.0
"""The effect of a checksum comparison on the checks of a token or request (S15).

``checksum_comparison`` records each match and mismatch in the journal. This module reads them:
- A mismatch is a stop for every operation that signs the same data, until a later match.
- A match applies only to the same operation and file name, so it includes a request's tokens.
"""

__lazy_modules__ = ["approver_gui.parsing.checksum_lists"]

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.flows.approving.checks.content_checks import COMPARISON_ADVICE
from approver_gui.flows.approving.checks.reviews import scope_of
from approver_gui.flows.approving.files.folder_search import HashedFile
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.approving.record import CHECKSUM_EVENTS, OperationRecords
from approver_gui.journal import Entry, JournalEvent
from approver_gui.parsing.checksum_lists import parse_checksums
from approver_gui.signing.checks import Finding, Verdict, note
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import RejectionScope, content_digest
from approver_gui.tokens.findings import featured
from approver_gui.tokens.mechanisms import Hash
from approver_gui.tokens.sheet import (
    DIGEST_BYTES,
    OperationRequest,
    PayloadFacts,
    SheetPayload,
    impossible_signing,
)

if TYPE_CHECKING:
    from approver_gui.parsing.checksum_lists import ListedChecksum

_NOT_COMPARED = say("Not compared")
_LIST_START = 16 * 1024  # characters
_MOST_NAMED_LINES = 20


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
    is_list: bool = False  # whether the payload is itself a checksum list
    findings: tuple[Finding, ...] = ()  # what else the recorded comparisons found


@dataclass(frozen=True, slots=True)
class ReadReference:
    """A checksum list or the approver's own copy, as it was read."""

    file: HashedFile
    checksums: tuple[ListedChecksum, ...]
    folder_state: Callable[[], str]  # It lists the folder on its first call.


@dataclass(frozen=True, slots=True)
class ChecksumOrigin:
    """How to treat a matching file on the drive or shared folder that brought the operation."""

    places: tuple[Path, ...] = ()  # drives and shared folders that the caller knows of
    needs_confirmation: bool = False  # whether an unconfirmed match is left unrecorded
    is_confirmed: bool = False  # whether the approver says that it is from the author
    # A batch's other files to compare. If None, they are searched for in the folder.
    others: tuple[AttachedSheet, ...] | None = None
    # by path and hash function; a batch's files share one origin, so its list is read once
    lists: dict[tuple[Path, str], ReadReference] = field(default_factory=dict, compare=False)

    @property
    def is_for_batch(self) -> bool:
        """Whether no file was chosen, so that only a line with a file's name applies to it."""
        return self.others is not None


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
    state = replace(state, is_list=_is_list(attached, attached.file.sheet.payload))
    if records is None:
        return state
    entry = deciding_comparison(attached, records)
    if entry is None:
        return _with_compared_lines(state, attached, records)
    if entry.event == JournalEvent.CHECKSUM_MISMATCHED:
        message = say("Does not match {source}. Do not approve.").format(source=_source(entry))
        return replace(state, outcome=ChecksumOutcome.MISMATCH, message=message)
    if not _determines_signed_data(attached):
        message = say("The comparison does not count: it is unclear what the key would sign.")
        return replace(state, outcome=ChecksumOutcome.INCONCLUSIVE, message=message)
    message = say("Matches {source}.").format(source=_source(entry))
    findings = tuple(_copy_warnings(attached, records))
    return replace(state, outcome=ChecksumOutcome.MATCH, message=message, findings=findings)


def compared_lines_message(name: str, unlisted: Sequence[str]) -> Sentence:
    """Describe a signed checksum list in which the author's list contradicts no line."""
    if not unlisted:
        return say(
            "The checksums in {name} are in the author's list. To compare the whole file,"
            " paste its own hash."
        ).format(name=name)
    lines: tuple[str | Sentence, ...] = tuple(unlisted[:_MOST_NAMED_LINES])
    if more := len(unlisted) - len(lines):
        lines += (say("and {count} more").format(count=more),)
    message = say("{name} has lines that the author's list lacks: {lines}.")
    return message.format(name=name, lines=lines)


def _with_compared_lines(
    state: ChecksumState, attached: AttachedSheet, records: OperationRecords
) -> ChecksumState:
    entries = records.in_scope(scope_of(attached), JournalEvent.LIST_LINES_COMPARED)
    if not entries:
        return state
    unlisted = entries[-1].texts("unlisted")
    message = compared_lines_message(entries[-1].text("payload_name"), unlisted)
    if not unlisted:
        return replace(state, message=message)
    findings = (featured(note("S15", message)),)
    return replace(state, message=say("Only partly compared"), findings=findings)


def _is_list(attached: AttachedSheet, payload: SheetPayload) -> bool:
    text = attached.preview.raw_text if attached.preview else None
    has_list_name = any(part in payload.name.lower() for part in ("sums", "checksum", ".sha"))
    return any(
        # A record of a bank file can be as long as a hash.
        has_list_name or (checksum.name and not checksum.digest.hex().isdecimal())
        for checksum in parse_checksums((text or "")[:_LIST_START])
    )


def _copy_warnings(attached: AttachedSheet, records: OperationRecords) -> Iterator[Finding]:
    """Yield the warnings about a matching copy that is absent and was not reviewed."""
    if attached.seen is not PayloadFacts.ABSENT:
        return
    matches = records.in_scope(scope_of(attached), JournalEvent.CHECKSUM_MATCHED)
    content = content_digest(attached.file.sheet)
    copies = [
        it for it in matches if "copy_warnings" in it.facts and it.text("content") == content
    ]
    for warning in copies[-1].texts("copy_warnings") if copies else ():
        label, _, text = warning.partition(": ")
        check_id, _, mark = label.partition(" ")
        message = say("Your copy did not pass this check. Compare with it again to see why.")
        if text:
            message = say("Found in your copy: {warning}").format(warning=text)
        yield Finding(check_id, Verdict.STOP if mark == "stop" else Verdict.DOUBT, message)


def deciding_comparison(attached: AttachedSheet, records: OperationRecords) -> Entry | None:
    """Return the recorded match or mismatch that applies to an operation, or None."""
    sheet = attached.file.sheet
    entries = _valid_comparisons(scope_of(attached), records)
    latest_by_name = {entry.text("payload_name"): entry for entry in entries}
    own = latest_by_name.get(sheet.payload.name if sheet.payload else "")
    if own and own.event == JournalEvent.CHECKSUM_MISMATCHED:
        return own
    if own:
        content = content_digest(sheet)
        same = {"content": content, "payload_name": own.text("payload_name")}
        matches = [
            it for it in entries if it.event == JournalEvent.CHECKSUM_MATCHED and it.holds(same)
        ]
        return matches[-1] if matches else None
    # Sending the same data under another name does not end a mismatch.
    others = latest_by_name.values()
    return next(
        (entry for entry in others if entry.event == JournalEvent.CHECKSUM_MISMATCHED), None
    )


def _valid_comparisons(scope: RejectionScope, records: OperationRecords) -> list[Entry]:
    """Return the results, except contradicted lines of a list that was later fully confirmed.

    Only a comparison of lines records the fact ``unlisted``.
    """
    entries: list[Entry] = []
    for entry in records.in_scope(scope, *CHECKSUM_EVENTS, JournalEvent.LIST_LINES_COMPARED):
        if entry.event in CHECKSUM_EVENTS:
            entries.append(entry)
        elif not entry.texts("unlisted"):
            digests = entry.texts("signing_digests")
            entries = [
                it
                for it in entries
                if "unlisted" not in it.facts or it.texts("signing_digests") != digests
            ]
    return entries


def _last_valid_comparison(token: str, records: OperationRecords) -> Entry | None:
    last = records.last_comparison(token)
    if last is None or "unlisted" not in last.facts:
        return last
    scope = RejectionScope("", digests=frozenset(last.texts("signing_digests")))
    entries = reversed(_valid_comparisons(scope, records))
    name = last.text("payload_name")
    return next((entry for entry in entries if entry.text("payload_name") == name), None)


def check_bare_token(digests: Sequence[str], records: OperationRecords) -> Iterator[Finding]:
    """Yield S15 if a token had a mismatch, and is now opened without its sheet."""
    for entry in (_last_valid_comparison(digest, records) for digest in digests):
        if entry and entry.event == JournalEvent.CHECKSUM_MISMATCHED:
            message = say("This token was for {name}, which did not match {source}.")
            message = message.format(name=entry.text("payload_name"), source=_source(entry))
            yield Finding("S15", Verdict.STOP, message)


def apply_checksum(
    findings: Sequence[Finding], attached: AttachedSheet | None, state: ChecksumState | None
) -> tuple[Finding, ...]:
    """Add S15 to the findings, and remove those that a match replaces."""
    if state and state.outcome is ChecksumOutcome.MISMATCH:
        return (Finding("S15", Verdict.STOP, state.message), *findings)
    if attached and state and state.outcome is ChecksumOutcome.MATCH:
        remaining = (
            it for it in findings if not _is_replaced_by_match(it, attached.file.sheet)
        )
        return (*remaining, *state.findings, Finding("S15", Verdict.GOOD, state.message))
    return (*findings, *(state.findings if state else ()))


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
        if attached.preview:
            label = say("{hash} digest to be signed, as supplied by the sender")
            label = label.format(hash=compared_hash(sheet).label)
            return ChecksumState(attached.preview.raw, label)
        label = say("The digest to be signed is missing. The sheet states only its SHA-256")
    elif attached.seen.is_unverified:
        label = say("SHA-256, only stated in the sheet")
    else:
        label = say("SHA-256, computed on this computer")
    return ChecksumState(payload.sha256, label)


def _source(entry: Entry) -> Sentence:
    if name := entry.text("own_copy"):
        return say("your copy {name}").format(name=name)
    if name := entry.text("checksum_list"):
        return say("the checksum in {name}").format(name=name)
    if name := entry.text("listed_name"):
        return say("the checksum that you entered for {name}").format(name=name)
    return say("the checksum that you entered")
