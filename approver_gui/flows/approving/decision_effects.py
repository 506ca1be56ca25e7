# SPDX-License-Identifier: Apache-2.0
"""The steps after a decision's journal entry: updating the history, and withdrawing reviews.

Repeating the steps changes nothing. If they are interrupted, they are completed from the copy
in ``unfinished_decisions`` before the reply is returned, and before another file is checked.
"""

__lazy_modules__ = ["approver_gui.flows.approving.checks.reviews"]

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime

from approver_gui.errors import FileAccessError, JournalError
from approver_gui.flows.approving.checks.reviews import retract
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.files.related_files import RelatedFiles
from approver_gui.flows.approving.files.stored_payloads import ReviewedPayloads
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.record import AcceptedRequest, records_of
from approver_gui.flows.approving.replies import ReplyStore
from approver_gui.journal import Entry, Fact, Journal, JournalEvent
from approver_gui.text import Sentence, say


@dataclass(slots=True, eq=False)
class DecisionEffects:
    """Applies recorded decisions to the approver's other records.

    ``judge`` checks files for the key with a given name. ``update_profile`` applies an approval
    or acceptance to its key's profile, and returns a message if that fails.
    """

    journal: Journal
    clock: Callable[[], datetime]
    history: EarlierPayloads
    reviewed: ReviewedPayloads
    replies: ReplyStore
    judge: Callable[[RelatedFiles, str], TokenOpened]
    update_profile: Callable[[TokenOpened], Sentence | None]
    # The seals of the decisions that are not retried for every file of a batch.
    _failed: set[str] = field(default_factory=set, init=False)

    # --- The caller must hold ``Journal.deciding`` ---

    def apply_approval(self, opened: TokenOpened, entry: Entry) -> Sentence | None:
        """Update the history, and withdraw what was replaced. Returns a message on failure."""
        problem = self._update_history(opened, entry)
        for review in opened.replaced:
            if _was_replaced(review, opened, entry):
                self.withdraw(review, replaced_by=opened.related.all_digests[0])
        if problem:
            self._failed.add(entry.seal)
        else:
            self.replies.discard_unfinished(entry.seal)
        return problem

    def apply_rejection(self, opened: TokenOpened | None, entry: Entry) -> None:
        """End the trust in a rejected operation, and keep its payments if it is ``opened``."""
        if content := entry.text("content"):
            retract(content, self.journal, self.history, is_rejected=True)
        if opened and opened.attached_sheet:
            with suppress(OSError):  # Every comparison reports an unwritable history.
                self.history.remember_rejected(opened.attached_sheet, entry.at)
                if records_of(self.journal).of(content).receipts:
                    self.history.confirm(content)
        self.replies.discard_unfinished(entry.seal)

    def withdraw(self, review: AcceptedRequest, **more: Fact) -> None:
        active = records_of(self.journal).of(review.content).acceptances
        if not active:
            return  # another window has withdrawn or rejected it
        names = ("content", "payload_digest", "payload_name", "operation")
        facts = {name: fact for name, fact in review.entry.facts.items() if name in names}
        requests = tuple(dict.fromkeys(item.request for item in active))
        self.journal.record(
            JournalEvent.ACCEPTANCE_WITHDRAWN, digests=requests, **facts, **more
        )
        retract(review.content, self.journal, self.history, is_rejected=False)

    def finish_all(self) -> None:
        """Complete every interrupted decision, even if its token or request has expired.

        If that fails, its copy is kept only while its reply is due. Raises JournalError.
        """
        seals = self.replies.unfinished()
        if not seals:
            return
        due = {entry.seal for entry in self.replies.due(self.clock())}
        for entry in self._entries_with(seals - self._failed):
            if entry.seal in due or not self._is_superseded(entry):
                try:
                    self._finish(entry)
                except FileAccessError:
                    self._failed.add(entry.seal)
        for seal in seals - due:
            self.replies.discard_unfinished(seal)

    # --- These take the lock themselves ---

    def catch_up(self, *, retries_failed: bool = False) -> None:
        """Like :meth:`finish_all`, but leave a failure of the journal to the next check."""
        if retries_failed:
            self._failed.clear()
        if self.replies.unfinished():
            with suppress(JournalError), self.journal.deciding():
                self.finish_all()

    def finish_before_return(self, entry: Entry) -> None:
        """Complete an interrupted decision whose reply is due. Raises ApproverError."""
        if entry.seal in self.replies.unfinished():
            with self.journal.deciding():  # Another process may still be at work on it.
                is_due = entry in self.replies.due(self.clock())
                if is_due and entry.seal in self.replies.unfinished():
                    self._finish(entry)

    def repeat_approval(self, opened: TokenOpened, entry: Entry) -> None:
        """Repeat the steps for a reply that was never returned. Raises ApproverError.

        This needs no stored copy, which version 0.12.0 did not write and a backup leaves out.
        """
        with self.journal.deciding():
            if entry in self.replies.due(self.clock()):
                self._require_applied(opened, entry)

    # --- Steps ---

    def _entries_with(self, seals: set[str]) -> list[Entry]:
        entries = records_of(self.journal).history() if seals else ()
        return [entry for entry in entries if entry.seal in seals]

    def _is_superseded(self, entry: Entry) -> bool:
        decisions = records_of(self.journal).of(entry.text("content")).decisions
        return any(decision.position > entry.position for decision in decisions)

    def _finish(self, entry: Entry) -> None:
        if entry.event != JournalEvent.TOKEN_REJECTED:
            self._require_applied(self._reopen(entry), entry)
            return
        opened = None
        with suppress(FileAccessError):  # A damaged copy must not withhold a rejection.
            opened = self._reopen(entry)
        self.apply_rejection(opened, entry)

    def _reopen(self, entry: Entry) -> TokenOpened:
        opened = self.judge(self.replies.related_files(entry), entry.text("key"))
        if opened.journal_error:
            raise opened.journal_error
        return opened

    def _require_applied(self, opened: TokenOpened, entry: Entry) -> None:
        if problem := self.apply_approval(opened, entry):
            hint = say("Make sure that the folder can be written to.")
            raise FileAccessError(say("Cannot write the file"), problem, hint)

    def _update_history(self, opened: TokenOpened, entry: Entry) -> Sentence | None:
        """Remember the payload for later comparisons. Returns a message if that fails."""
        history_problem = self.history.remember(
            opened.attached_sheet,
            bytes.fromhex(entry.text("fingerprint")),
            entry.at,
            is_accepted=opened.is_request,
        )
        payload_problem = None
        if opened.is_request:  # Its token may arrive without the payload.
            payload_problem = self.reviewed.keep(opened.attached_sheet, entry.at)
        return joined_problems(history_problem, payload_problem, self.update_profile(opened))


def _was_replaced(review: AcceptedRequest, opened: TokenOpened, entry: Entry) -> bool:
    """Return whether the approver agreed to replace an acceptance when they decided.

    A file that is checked again later can match files that the approver was not asked about.
    """
    chosen = opened.attached_sheet.replaced if opened.attached_sheet else frozenset()
    is_named = review.content in chosen or review.content in entry.texts("corrects")
    return is_named and review.entry.position < entry.position


def joined_problems(*problems: Sentence | None) -> Sentence | None:
    """Combine the messages about the parts of a step that failed. Returns None if none did."""
    messages = [problem for problem in problems if problem]
    if not messages:
        return None
    joined = messages[0]
    for message in messages[1:]:
        joined = Sentence("{first} {rest}").format(first=joined, rest=message)
    return joined
