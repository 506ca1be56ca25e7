# SPDX-License-Identifier: Apache-2.0
"""Decide which of several files can be signed together without a typed reason."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import ApproverError, JournalError, OtherFileError, RefusedError
from approver_gui.flows.approving.batch.batches import clash_message, clashes
from approver_gui.flows.approving.checks.checksums import ChecksumOrigin, ChecksumOutcome
from approver_gui.flows.approving.checks.claim_checks import REJECTED, WITHDRAWN
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.states import ChecksumCompared
from approver_gui.flows.exchange.hand_over import hand_over
from approver_gui.flows.exchange.nearby_files import sheet_path_for
from approver_gui.flows.exchange.withdrawals import is_notice_name
from approver_gui.journal import Entry, JournalEvent
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, say

_OBJECTIONS = ("T15", REJECTED, WITHDRAWN)
_NOT_AN_OPERATION = say(
    "A registration, a login or a change of policy must be signed on its own."
)


@dataclass(frozen=True, slots=True)
class LeftOut:
    """A file that is not signed, because of its warnings and stops or for another reason."""

    path: Path
    problems: tuple[Finding, ...] = ()
    reason: Sentence | ApproverError | None = None


@dataclass(slots=True)
class BatchPlan:
    """The files of a batch, sorted by what will be done with them."""

    ready: list[TokenOpened] = field(default_factory=list)
    signed_before: list[tuple[TokenOpened, Entry]] = field(default_factory=list)
    left_out: list[LeftOut] = field(default_factory=list)
    comparisons: list[ChecksumCompared] = field(default_factory=list)  # with the checksum list
    digests: set[bytes] = field(default_factory=set)  # behind the batch's comparison words


def plan_batch(
    flow: ApproverFlow,
    paths: Iterable[Path],
    decision: Decision,
    checksums: str | Path | None = None,
) -> BatchPlan:
    """Check every file, and compare the files with each other and with a checksum list.

    Raises JournalError, or FileAccessError if the list cannot be read.
    """
    plan = BatchPlan()
    files = [*_open_once(flow, paths, decision.key_name, plan.left_out)]
    if checksums is not None:
        origin = ChecksumOrigin(others=())
        plan.comparisons = [_compare_with_list(flow, it, checksums, origin) for it in files]
        files = [comparison.opened for comparison in plan.comparisons]
    settled = ChecksumOutcome.MATCH, ChecksumOutcome.MISMATCH
    unlisted = {
        it.opened.path: it.message for it in plan.comparisons if it.outcome not in settled
    }
    replies = flow.valid_replies()
    taken: set[str] = set()
    passed = []
    flagged = []
    for opened in sorted(files, key=lambda it: it.is_request):
        digests = opened.related.all_digests
        earlier = own_signature(opened, decision, replies)
        problems = problems_of(opened)
        if not (isinstance(opened.token, ServiceToken) or opened.is_request):
            plan.left_out.append(LeftOut(opened.path, problems, _NOT_AN_OPERATION))
        elif opened.path in unlisted or (problems and not earlier):
            plan.left_out.append(LeftOut(opened.path, problems, unlisted.get(opened.path)))
            flagged.append(opened)
        elif taken.issuperset(digests):
            continue  # One signature serves every copy of a token.
        elif earlier:
            plan.signed_before.append((opened, earlier))
            taken.update(digests)
        else:
            passed.append(opened)
            taken.update(digests)
    others = clashes([*(opened for opened, _entry in plan.signed_before), *passed, *flagged])
    for opened in passed:
        if other := others.get(opened.path):
            plan.left_out.append(LeftOut(opened.path, reason=clash_message(str(other.path))))
        else:
            plan.ready.append(opened)
    plan.digests = {it.comparison_digest for it in (*_handed_over(files), *plan.ready)}
    return plan


def _compare_with_list(
    flow: ApproverFlow, opened: TokenOpened, checksums: str | Path, origin: ChecksumOrigin
) -> ChecksumCompared:
    try:
        steps = flow.comparing_checksum(opened, checksums, origin)
        return next(step for step in steps if isinstance(step, ChecksumCompared))
    except RefusedError as error:  # It has no payload.
        return ChecksumCompared(opened, ChecksumOutcome.INCONCLUSIVE, error.detail)


def _handed_over(files: Sequence[TokenOpened]) -> list[TokenOpened]:
    """Return the files that the coordinator's comparison words cover.

    A pattern such as ``*.json`` also matches the request and the earlier tokens of a file.
    """
    sheets = [(it, it.attached_sheet.file.sheet) for it in files if it.attached_sheet]
    if not all(it.is_request for it in files):
        sheets = [(it, sheet) for it, sheet in sheets if not it.is_request]
    latest = hand_over(sheets, lambda pair: pair[1], lambda pair: pair[0].related.is_withdrawn)
    return [*(it for it, _sheet in latest), *(it for it in files if not it.attached_sheet)]


def problems_of(opened: TokenOpened) -> tuple[Finding, ...]:
    return tuple(it for it in opened.findings if it.verdict is not Verdict.GOOD)


def _open_once(
    flow: ApproverFlow, paths: Iterable[Path], key_name: str, left_out: list[LeftOut]
) -> Iterator[TokenOpened]:
    """Open each operation once, even if its sheet, payload or other tokens are named too."""
    seen: set[Path] = set()
    unusable = []
    for path in paths:
        if path.absolute() in seen:
            continue
        try:
            opened = flow.open(path, key_name)
        except JournalError:
            raise
        except ApproverError as error:
            unusable.append(LeftOut(path, reason=error))
            continue
        if opened.journal_error:
            raise opened.journal_error
        if opened.path.absolute() not in seen:
            yield opened
        for part in opened.parts:
            seen |= {part.path.absolute(), sheet_path_for(part.path).absolute()}
    left_out += (it for it in unusable if not (seen and _accompanies_tokens(it)))


def _accompanies_tokens(file: LeftOut) -> bool:
    """Return whether a file is a receipt, a roster or a notice, which V7 reports by itself."""
    kind = file.reason.kind if isinstance(file.reason, OtherFileError) else ""
    return kind in ("receipt", "roster") or is_notice_name(file.path.name)


def own_signature(
    opened: TokenOpened, decision: Decision, replies: dict[str, Entry]
) -> Entry | None:
    """Return the entry of the same decision on the same file, if its reply may be returned."""
    if opened.verdict is Verdict.STOP or any(
        it.check_id in _OBJECTIONS and it.verdict is Verdict.DOUBT for it in opened.findings
    ):
        return None
    signer = {"key": decision.key_name, "username": decision.username, "role": decision.role}
    for part in opened.parts:  # A transaction's reply belongs to one of its tokens.
        entry = replies.get(part.related.all_digests[0])
        if entry and entry.event != JournalEvent.TOKEN_REJECTED and entry.holds(signer):
            sheet = (
                sha256(part.attached_sheet.file.body).hexdigest() if part.attached_sheet else ""
            )
            return entry if entry.text("sheet") == sheet else None
    return None
