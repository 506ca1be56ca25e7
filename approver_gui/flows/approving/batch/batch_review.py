# SPDX-License-Identifier: Apache-2.0
"""One decision on the files of a hand-over, in which nothing is signed unseen.

The files are read once, so a later change to their folder affects neither the comparison words
nor what is signed. A file is signed with the others only if it has no warning, and it matches
the author's checksum, was accepted in a review, or was opened and showed its content.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from functools import partial
from pathlib import Path

from approver_gui.flows.approving.batch.batches import (
    BatchResult,
    clash_message,
    clashes,
    in_signing_order,
    sign_all,
)
from approver_gui.flows.approving.checks.checksums import ChecksumOutcome
from approver_gui.flows.approving.checks.claim_checks import REJECTED
from approver_gui.flows.approving.checks.preconditions import UnseenConsent, is_content_unseen
from approver_gui.flows.approving.checks.reviews import REPEAT_ACKNOWLEDGEMENT
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.files.folder_search import HashingProgress
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.inbox.chosen_files import MAX_FILES
from approver_gui.flows.approving.states import PendingSignature
from approver_gui.flows.exchange.hand_over import FileWords, can_share_batch, hand_over
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.exchange.nearby_files import MOST_FILES, documents, related_files
from approver_gui.flows.exchange.withdrawals import withdrawn_digests
from approver_gui.flows.folder_timeout import time_limited
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret, Sentence
from approver_gui.signing.token_file import MAX_FILE_BYTES, ServiceToken
from approver_gui.text import say
from approver_gui.tokens.codec import original_digests
from approver_gui.tokens.documents import Document, statement_of, subject_of
from approver_gui.tokens.request_file import ReviewRequest


class EntryState(Enum):
    """What a decision on the batch does with one file. Each value is its display text."""

    MATCHES = say("Matches the author's checksum")
    REVIEWED = say("Identical to what you reviewed")
    OPENED = say("You have opened it")
    REPEATED = say("You approved an earlier token, and have no receipt")
    UNSEEN = say("Not opened yet")
    NOT_SHOWN = say("Content not shown: compare its checksum")
    SEPARATE = say("Open it, and decide on it separately")
    LEFT_OUT = say("Left out")
    APPROVED = say("Approved")
    ACCEPTED = say("Accepted")
    REJECTED = say("Rejected")


_READY = (EntryState.MATCHES, EntryState.REVIEWED, EntryState.OPENED, EntryState.REPEATED)


@dataclass(frozen=True, slots=True)
class BatchEntry:
    """One file of a batch, with the approver's steps on it."""

    opened: TokenOpened
    clash: str = ""  # the name of another file whose payload or payments it repeats
    is_seen: bool = False
    is_left_out: bool = False

    @property
    def name(self) -> str:
        attached = self.opened.attached_sheet
        payload = attached.file.sheet.payload if attached else None
        return payload.name if payload else self.opened.path.name

    @property
    def is_waiting(self) -> bool:
        return not (self.is_decided or self.is_left_out)

    @property
    def is_decided(self) -> bool:
        return _decision_on(self.opened) is not None

    @property
    def is_ready(self) -> bool:
        return self.state in _READY

    @property
    def state(self) -> EntryState:
        if not self.is_waiting:
            return _decision_on(self.opened) or EntryState.LEFT_OUT
        if self.clash or _needs_own_decision(self.opened):
            return EntryState.SEPARATE
        if state := _earlier_evidence(self.opened):
            return state
        if is_content_unseen(self.opened):
            return EntryState.NOT_SHOWN
        return EntryState.OPENED if self.is_seen else EntryState.UNSEEN


def _decision_on(opened: TokenOpened) -> EntryState | None:
    """Return the decision that the checks found in the journal, or None if there is none."""
    if opened.has_warning("T15"):
        return EntryState.REJECTED
    if not opened.is_request:
        return EntryState.APPROVED if opened.has_warning("T13") else None
    # A new request needs its own reply.
    is_accepted = opened.review and opened.review.request in opened.related.all_digests
    return EntryState.ACCEPTED if is_accepted else None


def _needs_own_decision(opened: TokenOpened) -> bool:
    """Return whether a file has a warning, a colleague's rejection or a question of its own.

    The warning about a renewed token is the exception: one tick answers it for the batch.
    """
    if opened.journal_error or opened.checksum is None or opened.related.in_order:
        return True
    if opened.replaced or opened.replaceable:
        return True
    if any(finding.check_id == REJECTED for finding in opened.findings):
        return True
    return opened.verdict is not Verdict.GOOD and not opened.is_confirmation


def _earlier_evidence(opened: TokenOpened) -> EntryState | None:
    if opened.review:
        return EntryState.REPEATED if opened.repeat_warning else EntryState.REVIEWED
    is_match = opened.checksum and opened.checksum.outcome is ChecksumOutcome.MATCH
    return EntryState.MATCHES if is_match else None


@dataclass(frozen=True, slots=True)
class BatchReview:
    """The files of one hand-over. None is ever added or removed."""

    entries: tuple[BatchEntry, ...]

    @classmethod
    def of(cls, files: Sequence[TokenOpened]) -> BatchReview:
        """Compare the files. Of two copies, a decided or else a faultless one stays."""
        others = clashes(
            sorted(files, key=lambda it: (not _decision_on(it), _needs_own_decision(it)))
        )
        names = {path: BatchEntry(other).name for path, other in others.items()}
        return cls(tuple(BatchEntry(it, names.get(it.path, "")) for it in files))

    @property
    def words(self) -> tuple[FileWords, ...]:
        return tuple(FileWords(it.name, it.opened.comparison_digest) for it in self.entries)

    @property
    def is_request(self) -> bool:
        return self.entries[0].opened.is_request

    @property
    def ready(self) -> tuple[TokenOpened, ...]:
        """The files that a decision on the batch signs."""
        return tuple(entry.opened for entry in self.entries if entry.is_ready)

    @property
    def undecided(self) -> tuple[TokenOpened, ...]:
        return tuple(entry.opened for entry in self.entries if not entry.is_decided)

    @property
    def comparable(self) -> tuple[TokenOpened, ...]:
        """The files to which a checksum list can apply."""
        return tuple(entry.opened for entry in self.entries if entry.opened.checksum)

    @property
    def next_unseen(self) -> TokenOpened | None:
        return next((it.opened for it in self.entries if it.state is EntryState.UNSEEN), None)

    def with_seen(self, opened: TokenOpened) -> BatchReview:
        """Return the batch after one of its files has been shown in full."""
        return BatchReview(
            tuple(
                replace(entry, opened=opened, is_seen=True)
                if entry.opened.comparison_digest == opened.comparison_digest
                else entry
                for entry in self.entries
            )
        )

    def clash_of(self, opened: TokenOpened) -> Sentence | None:
        """Return why a file must be decided separately from another, or None."""
        names = (it.clash for it in self.entries if it.opened.path == opened.path)
        return next(map(clash_message, filter(None, names)), None)

    def with_left_out(self, path: Path, *, is_left_out: bool) -> BatchReview:
        return BatchReview(
            tuple(
                replace(entry, is_left_out=is_left_out) if entry.opened.path == path else entry
                for entry in self.entries
            )
        )

    def with_checks(self, checked: BatchReview) -> BatchReview:
        """Take the results of :meth:`check_again`, and keep the approver's steps since then."""
        return BatchReview(
            tuple(
                replace(entry, opened=new.opened, clash=new.clash)
                for entry, new in zip(self.entries, checked.entries, strict=True)
            )
        )

    def check_again(self, flow: ApproverFlow) -> BatchReview:
        files = [flow.refresh(entry.opened) for entry in self.entries]
        return self.with_checks(BatchReview.of(files))

    def sign(
        self,
        flow: ApproverFlow,
        signer: Decision,
        passphrase: Secret | None,
        *,
        accepts_repeats: bool = False,
    ) -> BatchResult:
        """Sign the files that are ready, each after its own final check, and lock the key."""
        items = []
        for opened in in_signing_order(self.ready):
            is_ticked = accepts_repeats and opened.repeat_warning
            ticked = REPEAT_ACKNOWLEDGEMENT if is_ticked else ""
            decision = Decision(signer.key_name, signer.username, signer.role, ticked)
            items.append(PendingSignature(opened, decision, UnseenConsent.WITHHELD))
        return sign_all(flow, items, passphrase, keep_unlocked=False)


def opening_batch(
    flow: ApproverFlow, path: Path, digest: str
) -> Iterator[HashingProgress | TokenOpened | BatchReview]:
    """Like ``ApproverFlow.opening``, but end with the file's batch if it waits in one."""
    for step in flow.opening(path, digest=digest):
        if isinstance(step, HashingProgress):
            yield step
            continue
        members = time_limited(path.parent, partial(_batch_around, step, flow))
        if members:
            yield from _opening_all(flow, step, members)
        else:
            yield step


def _opening_all(
    flow: ApproverFlow, first: TokenOpened, members: dict[Path, str]
) -> Iterator[HashingProgress | BatchReview]:
    files = []
    for number, (path, digest) in enumerate(members.items()):
        for step in (first,) if path == first.path else flow.opening(path, digest=digest):
            if isinstance(step, TokenOpened):
                files.append(step)
            yield HashingProgress(path.parent.name, number, len(members))
    files.sort(key=lambda it: (BatchEntry(it).name, it.path))
    yield BatchReview.of(files)


def _batch_around(first: TokenOpened, flow: ApproverFlow) -> dict[Path, str]:
    """Return the path and digest of each file of a waiting file's hand-over.

    The result is empty if the file is to be reviewed on its own.
    """
    if first.attached_sheet is None or first.journal_error or _decision_on(first):
        return {}
    own = first.attached_sheet.file.sheet
    if first.related.is_withdrawn or not can_share_batch(own, own):
        return {}
    read = [*documents(related_files(first.path, most_bytes=MAX_FILE_BYTES), MOST_FILES)]
    statements = filter(None, (statement_of(document) for _path, document in read))
    sheets = {subject_of(it): it.sheet for it in statements if can_share_batch(own, it.sheet)}
    copies = _best_copies(read, first.path)
    withdrawn = flow.withdrawn() | withdrawn_digests(list_folder(first.path.parent))
    latest = hand_over(
        sheets.keys() & copies.keys(), sheets.__getitem__, lambda it: it.hex() in withdrawn
    )
    members = dict(sorted(copies[digest] for digest in latest))
    return members if first.path in members and 1 < len(members) <= MAX_FILES else {}


def _best_copies(
    read: Sequence[tuple[Path, Document]], preferred: Path
) -> dict[bytes, tuple[Path, str]]:
    """Return each request's and token's path and digest, by the digest that its sheet names.

    Replies are saved in the same folder, so an intact copy with the fewest signatures is used.
    """
    copies = []
    for path, file in read:
        if isinstance(file, ServiceToken):
            copies.append((len(file.approvals), path, file.digest, original_digests(file)))
        elif isinstance(file, ReviewRequest):
            copies.append((len(file.signatures), path, file.digest, {file.digest}))
    copies.sort(key=lambda it: (it[1] != preferred, len(it[3]), it[:2]), reverse=True)
    return {
        named: (path, digest.hex()) for _count, path, digest, names in copies for named in names
    }
