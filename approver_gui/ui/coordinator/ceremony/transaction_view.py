# SPDX-License-Identifier: Apache-2.0
"""The screens of a transaction.

A transaction runs as a batch with one token for each signature. These screens show the batch
as one ceremony, whose progress is that of the token with the fewest approvals.
"""

from datetime import datetime

from approver_gui.flows.ceremony.batch import BatchStatus, sentence_of
from approver_gui.flows.ceremony.model import OutcomeUnknown, status_of
from approver_gui.flows.ceremony.page.execution_steps import signable
from approver_gui.flows.ceremony.page.headlines import deciding_part
from approver_gui.flows.ceremony.transactions import UnsignedTransaction, comparison_digest
from approver_gui.signing.checks import Verdict
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label
from approver_gui.ui.coordinator.ceremony.live_view import ExecutableView
from approver_gui.ui.coordinator.ceremony.outcome_view import EndedView, outcome_detail
from approver_gui.ui.coordinator.ceremony.texts import verdict_of, with_key_label
from approver_gui.ui.coordinator.ceremony.widgets import (
    CeremonyStep,
    CeremonyViewState,
    ResultRow,
    ScrolledView,
)


def _show_transaction(
    view: ScrolledView, status: BatchStatus, state: CeremonyViewState
) -> None:
    """Update the widgets that a transaction's live and outcome screens have in common."""
    items = status.batch.items
    name = items[0].operation.payload.name
    sentence = translate(with_key_label(sentence_of(items), items[0].operation, view.session))
    view.show_title(name, sentence, state.content)
    line = tr("Signature {part}: ID in the journal {id}, digest {digest}")
    parts = (
        line.format(
            part=part, id=entry.execution.id, digest=entry.item.operation.payload.digest.hex()
        )
        for part, entry in enumerate(status.file_statuses, 1)
        if entry.execution
    )
    sha256 = f"SHA-256 {items[0].operation.payload.sha256.hex()}"
    view.facts.show_text("\n".join((sentence, sha256, *parts)))


class TransactionView(ExecutableView):
    """The screen of a transaction that has live tokens."""

    def __init__(self) -> None:
        self.signatures = Label(role="small", wrap=True)
        super().__init__(self.signatures)

    def show_state(self, status: BatchStatus, state: CeremonyViewState, now: datetime) -> None:
        count = len(status.file_statuses)
        has_tokens = status.batch.next is None
        slowest = max(status.live, key=lambda c: (not c.tally.is_complete, c.tally.missing))
        _show_transaction(self, status, state)
        step = CeremonyStep.SIGN if status.ready else CeremonyStep.COLLECT
        self.steps.show_step(step, is_reviewed=state.reviewed is not None, signs=True)
        text = tr(
            "{count} signatures, one for each input. Each approver's decision covers them all."
        )
        self.signatures.show_or_hide(text.format(count=count) if count > 1 else "")
        self.segments.show_count(len(slowest.tally.votes), slowest.tally.needed)
        self.phrase.show_digest(
            comparison_digest(slowest, status.ceremonies),
            follows_request=slowest.review is not None,
        )
        self.bar.show_ceremony(slowest, self.session, is_acting=state.is_acting)
        self.main_button.setEnabled(bool(signable(status)) and not state.is_acting)
        self.show_around(state, lacks_replies=not signable(status))
        self.phrase.setVisible(has_tokens)  # The words cover all tokens.
        self.show_time(status, now)

    def show_time(self, status: BatchStatus, now: datetime) -> None:
        if status.deadline:
            self.clock.show_time(status.deadline, now)


def save_label(transaction: UnsignedTransaction) -> str:
    if transaction.network.startswith("bitcoin"):
        return tr("Save signed PSBT...")
    is_typed_data = transaction.review.fee is None
    return tr("Save the signature...") if is_typed_data else tr("Save signed transaction...")


class TransactionOutcomeView(EndedView):
    """The screen that shows a transaction's outcome once it has no live tokens.

    The transaction can be saved only if all its signatures were created.
    """

    def __init__(self) -> None:
        super().__init__()
        text = tr(
            "Return the saved file to the wallet that created the transaction, because"
            " Approver GUI does not broadcast it."
        )
        self.advice.show_text(text)
        self.like.setText(tr("Sign another transaction..."))
        self.more.add_group(self.save_here, self.save)
        self.more.add_group(self.receipt_code, self.report)
        self._lay_out_result(ResultRow(tr("Result"), self.save_button))

    def show_state(self, status: BatchStatus, state: CeremonyViewState, _now: datetime) -> None:
        batch = status.batch
        count = len(status.file_statuses)
        is_signed = status.signed == count
        saved = batch.items[0].saved
        is_idle = state.is_logged_in and not state.is_acting
        mark = "note" if state.is_acting else (verdict_of(status) or Verdict.DOUBT).value
        _show_transaction(self, status, state)
        step = CeremonyStep.SIGN if status.signed else CeremonyStep.COLLECT
        self.steps.show_step(
            CeremonyStep.RECEIPT if is_signed else step,
            is_reviewed=batch.items[0].review is not None,
            signs=True,
            mark=mark,
        )
        self._mark.draw(mark)
        self._show_approvers(status.ceremonies)
        self.panel.show_or_hide("" if is_signed or state.is_acting else _failure(status), mark)
        has_result = is_signed and not state.is_acting
        self.advice.setVisible(has_result)
        if batch.transaction:
            self.save.setText(save_label(batch.transaction))
        self._show_result(has_result=has_result, is_unsaved=not saved, path=saved)
        self.show_log(state.event_log)
        self.bar.waiting.setVisible(state.is_acting)
        self.report.setVisible(deciding_part(status) is not None)
        self.receipt_code.setVisible(is_signed and not batch.at_once and not state.is_acting)
        self.receipt_code.setText(
            tr("Receipts as QR code...") if count > 1 else tr("Receipt as QR code...")
        )
        self.away.setVisible(is_idle and not batch.at_once)
        is_open = batch.items[0].review is None or state.is_request_open
        stages = (entry.execution.stage for entry in status.file_statuses if entry.execution)
        is_unknown = any(isinstance(stage, OutcomeUnknown) for stage in stages)
        self.again.setVisible(is_idle and is_open and bool(status.undone) and not is_unknown)
        label = tr("Request new tokens") if count > 1 else tr("Request new token")
        self.again.setText(tr("Try again") if batch.at_once else label)
        self.like.setVisible(is_idle and is_signed)
        self.new_button.setVisible(is_idle)


def _failure(status: BatchStatus) -> str:
    """Explain why a transaction is not signed, unless the headline does."""
    part = deciding_part(status)
    if part is None or status_of(part.stage).verdict is Verdict.GOOD:
        return tr("A transaction cannot be used without all its signatures.")
    detail = outcome_detail(part)
    if status.signed and not detail:
        detail = translate(status_of(part.stage).why)
    checks = part.stage.checks if isinstance(part.stage, OutcomeUnknown) else ()
    return " ".join((detail, *map(translate, checks)))
