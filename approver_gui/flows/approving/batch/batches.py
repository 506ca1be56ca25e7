# SPDX-License-Identifier: Apache-2.0
"""Compare, sign and save several files together, without losing a signature if one fails."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import combinations, permutations
from pathlib import Path

from approver_gui.errors import ApproverError, FileAccessError, JournalError
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.states import PendingSignature, TokenSaved, TokenSigned
from approver_gui.payloads.preview import Coverage
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import content_digest


@dataclass(frozen=True, slots=True)
class BatchResult:
    """The signatures of a batch, the files that were refused, and the reasons."""

    signed: tuple[TokenSigned, ...]
    refused: tuple[Path, ...]
    error: ApproverError | None


def both_errors(first: ApproverError | None, second: ApproverError) -> ApproverError:
    """Return one error that reports two failures of the same step."""
    if first is None or str(second.detail) in str(first.detail):
        return first or second
    template = (
        "{first} {second}" if first.title == second.title else "{first} {title}. {second}"
    )
    detail = Sentence(template).format(
        first=first.detail, title=second.title, second=second.detail
    )
    kind = (
        FileAccessError if isinstance(first, FileAccessError | JournalError) else ApproverError
    )
    return kind(first.title, detail, first.hint)


def clashes(files: Sequence[TokenOpened]) -> dict[Path, TokenOpened]:
    """Map each file that must be decided separately to the first file that it clashes with.

    Of two copies, the earlier one stays. Files that share only some payments both clash,
    because either could be the corrected one. A file that the approver has rejected clashes
    with none, and a token does not clash with a request.
    """
    found: dict[Path, TokenOpened] = {}
    open_files = [it for it in files if not it.has_warning("T15")]
    for first, second in combinations(open_files, 2):
        if not overlap(first, second):
            continue
        if second.is_request or not first.is_request:
            found.setdefault(second.path, first)
        if (first.is_request or not second.is_request) and not is_copy(first, second):
            found.setdefault(first.path, second)
    return found


def clash_message(other: str) -> Sentence:
    message = say(
        "It has the same operation or payload as {file}, or shares a payment with it."
    )
    return message.format(file=other)


def overlap(first: TokenOpened, second: TokenOpened) -> bool:
    """Return whether two files have the same payload or operation, or could pay twice."""
    one, other = first.attached_sheet, second.attached_sheet
    if one is None or other is None:
        return False
    if _subject(one) == _subject(other):
        return True
    if one.compared is None or other.compared is None:
        return False
    if content_digest(other.file.sheet) in one.compared.differs_from:
        return False
    finders = one.compared.repeat_finder, other.compared.repeat_finder
    return any(a and b and a.overlaps(b) for a, b in permutations(finders))


def is_copy(first: TokenOpened, second: TokenOpened) -> bool:
    """Return whether two files that overlap have the same payments, in any order."""
    return _payments(first) == _payments(second)


def _subject(attached: AttachedSheet) -> bytes | str:
    sheet = attached.file.sheet
    return sheet.payload.sha256 if sheet.payload else content_digest(sheet)


def _payments(opened: TokenOpened) -> Counter[object]:
    preview = opened.attached_sheet.preview if opened.attached_sheet else None
    payments = preview.comparable_facts.payments if preview else ()
    return Counter((it.payee, it.amount, it.reference) for it in payments)


def in_signing_order(files: Iterable[TokenOpened]) -> list[TokenOpened]:
    """Put readable files last. After one of them, check S10 would warn about an archive."""

    def is_readable(opened: TokenOpened) -> bool:
        preview = opened.attached_sheet.preview if opened.attached_sheet else None
        return preview is not None and preview.coverage is not Coverage.NONE

    return sorted(files, key=is_readable)


def sign_all(
    flow: ApproverFlow,
    items: Sequence[PendingSignature],
    passphrase: Secret | None,
    *,
    keep_unlocked: bool,
) -> BatchResult:
    """Sign with one passphrase. Signatures made before an error are returned with it."""
    results: list[TokenSigned | ApproverError] = []
    error: ApproverError | None = None
    try:
        for result in flow.approve_all(items, passphrase, keep_unlocked=keep_unlocked):
            results.append(result)
            error = both_errors(error, result) if isinstance(result, ApproverError) else error
    except ApproverError as failure:
        error = both_errors(error, failure)
    signed = tuple(result for result in results if isinstance(result, TokenSigned))
    pairs = zip(items, results, strict=False)
    refused = [item for item, result in pairs if isinstance(result, ApproverError)]
    if error and signed:
        names = tuple(_name_of(item.opened) for item in (*refused, *items[len(results) :]))
        detail = say("Not signed: {names}. {title}. {detail}")
        error = ApproverError(
            say("Some files were not signed"),
            detail.format(names=names, title=error.title, detail=error.detail),
            say("They are still in your list of requests."),
        )
    return BatchResult(signed, tuple(item.opened.path for item in refused), error)


def _name_of(opened: TokenOpened) -> str:
    """Return a file's name, followed by that of its payload, under which the inbox lists it."""
    payload = opened.attached_sheet.file.sheet.payload if opened.attached_sheet else None
    return f"{opened.path.name} ({payload.name})" if payload else opened.path.name


def save_all(
    flow: ApproverFlow,
    results: Iterable[TokenSigned | TokenSaved],
    path: Path | None = None,
    folder: Path | None = None,
) -> tuple[tuple[TokenSigned | TokenSaved, ...], ApproverError | None]:
    """Save each unsaved file, and return the new states and an error for all failures.

    A file is saved as ``path``, in ``folder``, or by default next to its token.
    """
    files: list[TokenSigned | TokenSaved] = []
    error: ApproverError | None = None
    for result in results:
        files.append(result)
        if isinstance(result, TokenSigned):
            try:
                target = path or flow.propose_path(
                    result.opened, result.decision.username, folder
                )
                files[-1] = flow.save(result, target)
            except ApproverError as failure:
                error = both_errors(error, failure)
    return tuple(files), error
