# SPDX-License-Identifier: Apache-2.0
"""The screens of a transaction, and the dialog that copies it to a drive.

A transaction runs as a batch with one token for each signature. These screens show the batch
as one ceremony, whose progress is that of the token with the fewest approvals.
"""

from collections.abc import Sequence
from datetime import datetime
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony._late_rejections import LateRejection, late_verdict
from approver_gui.flows.ceremony.batch import BatchStatus, sentence_of
from approver_gui.flows.ceremony.ceremony import Ceremony, OutcomeUnknown, status_of
from approver_gui.flows.ceremony.drive_copies import HandOverState
from approver_gui.flows.ceremony.execution_steps import signable
from approver_gui.flows.ceremony.operation_folders import send_tokens
from approver_gui.flows.ceremony.sheets import HandedOutToken
from approver_gui.flows.ceremony.transactions import UnsignedTransaction, comparison_digest
from approver_gui.signing.checks import Verdict
from approver_gui.text import safe_text, say
from approver_gui.ui.controls.blocks import ComparisonPhrase, StatusLine, Surface
from approver_gui.ui.controls.help_links import check_link
from approver_gui.ui.controls.layouts import FlowLayout, hbox, marked, vbox, widget_of
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Icon, Label, button, button_words, set_property
from approver_gui.ui.coordinator.ceremony.ceremony_dialogs import CopyDialog, HandedOut
from approver_gui.ui.coordinator.ceremony.ceremony_parts import (
    DRIVE_CHARACTERS,
    ApproverCards,
    ApproverLine,
    CeremonyStep,
    CeremonyViewState,
    DropBox,
    Footer,
    LiveView,
    ScrolledView,
)
from approver_gui.ui.coordinator.ceremony.ceremony_view import CeremonyButtons, approver_lines
from approver_gui.ui.coordinator.ceremony.ceremony_words import (
    deciding_part,
    demand,
    headline_of,
    progress,
    time_and_zone,
    verdict_of,
)
from approver_gui.ui.coordinator.context import CoordinatorContext, FolderWatch

_MARKS = ("stop", "doubt", "waiting", "clock", "good")
"""The marks of an approver's row, most important first."""


def _ceremonies(status: BatchStatus) -> list[Ceremony]:
    return [entry.deed for entry in status.places if isinstance(entry.deed, Ceremony)]


def _show_transaction(
    view: ScrolledView, status: BatchStatus, state: CeremonyViewState
) -> None:
    """Update the widgets that a transaction's live and outcome screens have in common."""
    items = status.batch.items
    name, sentence = items[0].wish.payload.name, translate(sentence_of(items))
    view.show_title(name, sentence, state.content)
    view.headline.show_text(translate(headline_of(status, is_acting=state.is_acting)))
    view.objections.show_ceremonies(_ceremonies(status))
    line = tr("Signature {part}: ID in the journal {id}, digest {digest}")
    parts = (
        line.format(part=part, id=entry.deed.id, digest=entry.item.wish.payload.digest.hex())
        for part, entry in enumerate(status.places, 1)
        if entry.deed
    )
    sha256 = f"SHA-256 {items[0].wish.payload.sha256.hex()}"
    view.facts.show_text("\n".join((sentence, sha256, *parts)))


def transaction_lines(status: BatchStatus, state: CeremonyViewState) -> list[ApproverLine]:
    """Describe each approver. An approval is complete only if it covers every token."""
    rows: dict[str, list[ApproverLine]] = {}
    ceremonies = _ceremonies(status)
    for ceremony in ceremonies:
        for line in approver_lines(ceremony, state.event_log, state.reviewed):
            rows.setdefault(line.name, []).append(line)
    lines = []
    for name, parts in rows.items():
        line = min(parts, key=lambda part: _MARKS.index(part.mark))
        done = sum(part.mark in ("good", "doubt") for part in parts)
        if line.mark != "stop" and 0 < done < len(ceremonies):
            text = tr("Approved {done} of {count} signatures. Add the other signed files.")
            detail = text.format(done=done, count=len(ceremonies))
            line = ApproverLine(name, "doubt", tr("Incomplete"), detail)
        lines.append(line)
    return lines


class TransactionView(LiveView):
    """The screen of a transaction that has live tokens."""

    def __init__(self) -> None:
        super().__init__(DropBox())
        self.counted, self._demand = Label(role="finding"), Label(role="doubt", wrap=True)
        self.signatures = Label(role="small", wrap=True)
        set_property(self.headline, "role", "muted")
        self.seats = ApproverCards()
        self.bar = CeremonyButtons(self.give_up, self.new)
        self.act, self.missing = self.bar.act, self.bar.missing
        self.read_aloud = button(tr("Read aloud"))
        self.technical.addLayout(hbox(self.read_aloud, None))
        self._demand_link = check_link("M19")
        unmet = (self._demand, self._demand_link)
        top = vbox(None, self.counted, self.headline, self.signatures, *unmet, spacing=0)
        self.lay_out_cards(top, self.seats, self.bar)
        self.move_links_to_side()

    def show_scene(self, status: BatchStatus, state: CeremonyViewState, now: datetime) -> None:
        count, has_tokens = len(status.places), status.batch.next is None
        slowest = max(status.live, key=lambda c: (not c.tally.is_complete, c.tally.missing))
        _show_transaction(self, status, state)
        step = CeremonyStep.SIGN if status.ready else CeremonyStep.COLLECT
        self.steps.show_step(step, is_reviewed=state.reviewed is not None, signs=True)
        self.counted.show_text(translate(progress(slowest)))
        text = tr(
            "{count} signatures, one for each input. Each approver's decision covers them all."
        )
        self.signatures.tell(text.format(count=count) if count > 1 else "")
        self.segments.show_count(len(slowest.tally.votes), slowest.tally.needed)
        self._demand.tell(translate(demand(slowest)))
        self._demand_link.setVisible(not self._demand.isHidden())
        self.seats.show_lines(transaction_lines(status, state))
        self.phrase.show_digest(
            comparison_digest(slowest, _ceremonies(status)),
            follows_request=slowest.review is not None,
        )
        self.bar.show_ceremony(slowest, is_acting=state.is_acting)
        self.act.setEnabled(bool(signable(status)) and not state.is_acting)
        if any(ceremony.verified_rejections for ceremony in status.live):
            set_property(self.act, "role", "")
        self.show_around(state)
        self.phrase.setVisible(has_tokens)  # The words cover all tokens.
        self.read_aloud.setEnabled(not state.is_acting)
        self.show_time(status, now)

    def show_time(self, status: BatchStatus, now: datetime) -> None:
        if status.deadline:
            self.clock.show_time(status.deadline, now)


def save_label(transaction: UnsignedTransaction) -> str:
    if transaction.network.startswith("bitcoin"):
        return tr("Save signed PSBT...")
    is_typed_data = transaction.review.fee is None
    return tr("Save the signature...") if is_typed_data else tr("Save signed transaction...")


class TransactionOutcomeView(ScrolledView):
    """The screen that shows a transaction's outcome once it has no live tokens.

    The transaction can be saved only if all its signatures were created.
    """

    def __init__(self) -> None:
        super().__init__()
        self._mark, self.by = Icon("good", size=28), Label(wrap=True)
        self.panel, self.notice = MessagePanel("stop"), StatusLine(wrap=True)
        self.save = button("", role="primary")
        text = tr(
            "Return the saved file to the wallet that created the transaction, because"
            " Approver GUI does not broadcast it."
        )
        self.next_step = Label(text, wrap=True, focus=True)
        self.save_here = button("")
        self.save_here.hide()
        saving = vbox(
            None, FlowLayout(self.save, self.save_here), self.notice, self.next_step, spacing=12
        )
        self._saving, self.bar = widget_of(saving), Footer()
        self.report, self.away = button(tr("Report...")), button(tr("Remove from list"))
        self.login = button(tr("Log in again..."), role="primary")
        self.again = button("", role="primary")
        self.like = button(tr("Sign another transaction..."))
        self.new = button(tr("New operation..."))
        self.receipt_code = button("")
        kept = (self.report, self.receipt_code, self.away, self.login)
        self.bar.lines.addLayout(FlowLayout(*kept, self.again, self.like, self.new, apart=5))
        result = Surface()
        parts = (marked(self._mark, self.headline), self.by, self.objections, self.panel)
        vbox(result, *parts, self.late_panel, self._saving, spacing=12, margin=24)
        self.lay_out(vbox(None, result, self.log, self.details, None), self.bar)

    def show_hand_over(self, op_id: str, state: HandOverState) -> None:
        super().show_hand_over(op_id, state)
        name = button_words(state.receipt_drive, DRIVE_CHARACTERS)
        self.save_here.setText(tr("Save result to {drive}").format(drive=name))
        self.save_here.setVisible(bool(name))

    def show_late(self, late: Sequence[LateRejection]) -> None:
        super().show_late(late)
        if late:
            self._mark.draw(late_verdict(late).value)

    def show_scene(self, status: BatchStatus, state: CeremonyViewState, _now: datetime) -> None:
        batch, count = status.batch, len(status.places)
        is_signed, saved = status.signed == count, batch.items[0].saved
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
        self.steps.setVisible(not batch.at_once)
        self._mark.draw(mark)
        self.by.tell(_approvers_text(_ceremonies(status)))
        self.panel.tell("" if is_signed or state.is_acting else _failure(status), mark)
        self._saving.setVisible(is_signed and not state.is_acting)
        if batch.transaction:
            self.save.setText(save_label(batch.transaction))
        set_property(self.save, "role", "" if saved else "primary")
        text = tr("Saved to {path}").format(path=safe_text(str(saved)))
        self.notice.show_status(
            "good" if saved else "note", text if saved else tr("Not saved yet.")
        )
        self.show_log(state.event_log)
        self.bar.waiting.setVisible(state.is_acting)
        self.report.setVisible(deciding_part(status) is not None)
        self.receipt_code.setVisible(is_signed and not batch.at_once and not state.is_acting)
        self.receipt_code.setText(
            tr("Receipts as QR code...") if count > 1 else tr("Receipt as QR code...")
        )
        self.away.setVisible(is_idle and not batch.at_once)
        self.login.setVisible(not state.is_logged_in)
        is_open = batch.items[0].review is None or state.is_request_open
        self.again.setVisible(is_idle and is_open and bool(status.undone))
        label = tr("Request new tokens") if count > 1 else tr("Request new token")
        self.again.setText(tr("Try again") if batch.at_once else label)
        self.like.setVisible(is_idle and is_signed)
        self.new.setVisible(is_idle)


def _approvers_text(ceremonies: Sequence[Ceremony]) -> str:
    if not ceremonies:
        return ""
    votes = (vote for ceremony in ceremonies for vote in ceremony.tally.votes)
    names = ", ".join(dict.fromkeys(vote.voter.username for vote in votes))
    if not names:
        return tr("No approvals were received.")
    first = ceremonies[0]
    template = tr("Verified approvals from {names}. Requested by {requester} at {time}.")
    time = time_and_zone(first.requested_at)
    return template.format(names=names, requester=first.who.username, time=time)


def _failure(status: BatchStatus) -> str:
    """Explain why a transaction is not signed."""
    part = deciding_part(status)
    if part is None or status_of(part.stage).verdict is Verdict.GOOD:
        return tr("A transaction cannot be used without all its signatures.")
    checks = part.stage.checks if isinstance(part.stage, OutcomeUnknown) else ()
    return " ".join(map(translate, (status_of(part.stage).why, *checks)))


class HandOutTransactionDialog(CopyDialog):
    """A dialog that copies a transaction and all its tokens into one new folder."""

    def __init__(
        self,
        context: CoordinatorContext,
        status: BatchStatus,
        watch: FolderWatch,
        done: HandedOut,
        parent: QWidget | None,
    ) -> None:
        labels = tr("Copy the transaction"), tr("Copy the transaction to {folder}")
        question = tr("Send the transaction to approvers")
        where = tr("Destination for the tokens")
        super().__init__(question, where, labels, context, watch, parent=parent)
        self._status, self._on_success, self._is_live = status, done, True
        self.note(
            tr(
                "A new folder is created for the transaction and its tokens. Approvers need"
                " the whole folder, and make one decision for all the tokens."
            )
        )
        self.digest = ComparisonPhrase()
        self.digest.show_digest(comparison_digest(status.live[0], _ceremonies(status)))
        self.add_results(self.digest)

    def lacks(self) -> str:
        return super().lacks() if self._is_live else tr("Request a new token.")

    def end(self, ident: str) -> None:
        if self._is_live and any(ceremony.id == ident for ceremony in self._status.live):
            self._is_live = False
            self.question.show_text(tr("The token is no longer valid. Do not send it."))
            self.cancel.setText(tr("Close"))
            self.refresh()

    def act(self) -> None:
        batch, folder = self._status.batch, self.folder() or Path()

        def copied(handed_out: Sequence[HandedOutToken]) -> None:
            message = say("The transaction was copied to {folder}, read back and compared.")
            message = message.put(folder=str(handed_out[0].path.parent))
            self.show_copied(translate(message), handed_out[0].path.parent)
            self.result_panel.setFocus()
            self._on_success(batch.id, handed_out, message)

        job = partial(send_tokens, self._status.live, folder, self._context.journal)
        self._context.worker.run(job, copied, self.fail)
