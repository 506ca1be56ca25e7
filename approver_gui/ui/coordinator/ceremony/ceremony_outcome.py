# SPDX-License-Identifier: Apache-2.0
"""The screen of a finished ceremony or direct operation."""

from collections.abc import Sequence
from pathlib import Path

from PySide6.QtWidgets import QWidget

from approver_gui.flows.approving.sheet import AttachedSheet
from approver_gui.flows.ceremony._late_rejections import LateRejection, late_verdict
from approver_gui.flows.ceremony.batch import Execution
from approver_gui.flows.ceremony.ceremony import (
    Ceremony,
    DirectOperation,
    Executed,
    OutcomeUnknown,
    Receipt,
    SignatureUnverified,
    TokenUnusable,
    status_of,
)
from approver_gui.flows.ceremony.drive_copies import HandOverState
from approver_gui.flows.ceremony.event_log import CeremonyEventLog
from approver_gui.flows.ceremony.execution_steps import may_repeat
from approver_gui.flows.ceremony.operations import SignPayload
from approver_gui.flows.ceremony.page_state import template_of
from approver_gui.flows.ceremony.receipts import receipt_of
from approver_gui.flows.ceremony.recipient_files import recipient_files
from approver_gui.flows.ceremony.signatures import OutputForm, artefact_name
from approver_gui.text import grouped_hex
from approver_gui.ui.controls.blocks import StatusLine, Surface
from approver_gui.ui.controls.layouts import FlowLayout, clear, marked, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import fixed_font, tr, translate
from approver_gui.ui.controls.widgets import (
    Icon,
    Label,
    button,
    button_words,
    copy_text,
    set_property,
    text_view,
)
from approver_gui.ui.coordinator.ceremony.ceremony_parts import (
    DRIVE_CHARACTERS,
    CeremonyStep,
    Footer,
    ScrolledView,
)
from approver_gui.ui.coordinator.ceremony.ceremony_words import time_and_zone
from approver_gui.ui.coordinator.ceremony.signing_form import OutputChoice

SIGNATURE_LINES = 4


class OutcomeView(ScrolledView):
    """The view of a finished ceremony or direct operation.

    The operation cannot be executed again from this view.
    """

    def __init__(self) -> None:
        super().__init__()
        self._receipt: Receipt | None = None
        self._mark, self.by = Icon("good", size=28), Label(wrap=True)
        self.panel, self.notice = MessagePanel("stop"), StatusLine(wrap=True)
        self._checks_title = Label(tr("What to check, in this order"), role="question")
        self._checks, footer = vbox(), Footer()
        self.report = button(tr("Report..."))
        self.receipt = button(tr("Save receipt as..."))
        self.receipt_code = button(tr("Receipt as QR code..."))
        self.away = button(tr("Remove from list"))
        self.login = button(tr("Log in again..."), role="primary")
        self.again = button(tr("Request new token"), role="primary")
        self.like = button(tr("Sign another file like this..."))
        self.new = button(tr("New operation..."), role="primary")
        kept = (self.report, self.receipt, self.receipt_code, self.away, self.login)
        footer.lines.addLayout(FlowLayout(*kept, self.again, self.like, self.new, apart=4))
        title = marked(self._mark, self.headline)
        result = Surface()
        checks = vbox(None, self._checks_title, self._checks)
        parts = (title, self.by, self.objections, self.panel, self.late_panel)
        vbox(
            result,
            *parts,
            self._create_signature_panel(),
            self.notice,
            checks,
            spacing=12,
            margin=24,
        )
        self.lay_out(vbox(None, result, self.log, self.details, None), footer)

    def _create_signature_panel(self) -> QWidget:
        self.signature_panel = QWidget()
        self.form = OutputChoice(tr("Signature format"))
        self.form.currentIndexChanged.connect(lambda _at: self._draw_signature())
        self.signature = text_view(tr("Signature"))
        self.signature.setFont(fixed_font())
        lines = self.signature.fontMetrics().lineSpacing() * SIGNATURE_LINES
        self.signature.setFixedHeight(lines + 24)
        self.copy = button(
            tr("Copy"), lambda: copy_text(self.signature.toPlainText(), self.copy)
        )
        self.save = button(tr("Save the signature..."), role="primary")
        self.save_here = button("", role="primary")
        self.save_here.hide()
        self.for_recipients = button(tr("For recipients..."))
        controls = self.save_here, self.save, self.form, self.copy, self.for_recipients
        vbox(self.signature_panel, FlowLayout(*controls, apart=0))
        self.technical.addWidget(self.signature)
        return self.signature_panel

    # --- Rendering ---

    def show_hand_over(self, op_id: str, state: HandOverState) -> None:
        super().show_hand_over(op_id, state)
        name = button_words(state.receipt_drive, DRIVE_CHARACTERS)
        self.save_here.setText(tr("Save result to {drive}").format(drive=name))
        self.save_here.setVisible(bool(name))
        set_property(self.save, "role", "" if name else "primary")

    def show_late(self, late: Sequence[LateRejection]) -> None:
        super().show_late(late)
        if late:
            self._mark.draw(late_verdict(late).value)
        if any(rejection.is_executed for rejection in late):
            self.panel.tell(self.panel.words.text(), "note")  # Green would suggest using it.
            self.for_recipients.hide()

    def show_outcome(
        self,
        execution: Execution,
        event_log: CeremonyEventLog,
        *,
        is_logged_in: bool,
        content: AttachedSheet | None = None,
        is_reviewed: bool = False,
        is_unsaved: bool = False,
        is_request_open: bool = False,
        saved_path: Path | None = None,
    ) -> None:
        self.show_execution(execution, content)
        self._draw_steps(execution, is_reviewed=is_reviewed)
        saved = (
            tr("The signature has not been saved yet.")
            if is_unsaved
            else tr("The signature has been saved.")
        )
        self.by.tell(_approvers_text(execution))
        self._draw_stage(execution)
        if self._receipt and self._receipt.forms and self._receipt.forms.artefact:
            saved = tr("{kind}: not saved yet.") if is_unsaved else tr("{kind}: saved.")
            saved = tr("{kind}: saved to {path}") if saved_path else saved
            kind = translate(artefact_name(self._receipt.forms.artefact))
            saved = saved.format(kind=kind, path=saved_path)
        elif saved_path:
            saved = tr("The signature was saved to {path}").format(path=saved_path)
        self.notice.show_status("note" if is_unsaved else "good", saved)
        self.show_log(event_log)
        self._draw_footer(execution, is_logged_in=is_logged_in, is_request_open=is_request_open)

    def _draw_steps(self, execution: Execution, *, is_reviewed: bool) -> None:
        step, verdict = CeremonyStep.SIGN, status_of(execution.stage).verdict
        if isinstance(execution.stage, Executed):
            step = CeremonyStep.RECEIPT
        elif isinstance(execution.stage, TokenUnusable):
            step = CeremonyStep.COLLECT
        signs, mark = (
            isinstance(execution.operation, SignPayload),
            verdict.value if verdict else "note",
        )
        self.steps.show_step(step, is_reviewed=is_reviewed, signs=signs, mark=mark)
        self.steps.setVisible(isinstance(execution, Ceremony))

    def _draw_stage(self, execution: Execution) -> None:
        stage, ended = execution.stage, status_of(execution.stage)
        if ended.verdict is None:
            raise AssertionError("the operation has not finished")
        kind = ended.verdict.value
        self._mark.draw(kind)
        self.panel.tell(translate(ended.why), kind)
        self.panel.setAccessibleName(translate(ended.words))
        receipt = stage.receipt if isinstance(stage, Executed) else None
        for part in (self.signature_panel, self.signature, self.notice):
            part.setVisible(bool(receipt and receipt.forms))
        self.for_recipients.setVisible(bool(recipient_files([execution])))
        if receipt is not self._receipt:
            self._receipt = None  # the selected format may not exist for the new receipt
            if receipt:
                self.form.offer_finished(receipt.output)
                self.form.choose(receipt.output)
            self._receipt = receipt
            self._draw_signature()
        checks = stage.checks if isinstance(stage, OutcomeUnknown) else ()
        clear(self._checks)
        self._checks_title.setVisible(bool(checks))
        for number, check in enumerate(checks, 1):
            label = Label(f"{number}.  {translate(check)}", wrap=True, focus=True)
            self._checks.addWidget(label)

    def _draw_signature(self) -> None:
        forms = self._receipt.forms if self._receipt else None
        if forms is None:
            self.signature.clear()
            return
        form, label = self.form.form(), tr("Save the signature...")
        if form is OutputForm.PEM:
            text = forms.artefact.decode("ascii")
            labels = {"CSR": tr("Save CSR..."), "CRL": tr("Save CRL...")}
            label = labels.get(str(artefact_name(forms.artefact)), tr("Save certificate..."))
        elif form is OutputForm.CMS:
            text, label = grouped_hex(forms.artefact, 16), tr("Save CMS signature...")
        elif form is OutputForm.BASE64:
            text = forms.base64
        else:
            text = grouped_hex(forms.der if form is OutputForm.DER else forms.raw, 16)
        self.signature.setPlainText(text)
        self.save.setText(label)

    def _draw_footer(
        self, execution: Execution, *, is_logged_in: bool, is_request_open: bool
    ) -> None:
        stage, may_ask_again = execution.stage, is_logged_in and may_repeat(execution)
        if isinstance(execution, Ceremony) and execution.review:
            may_ask_again = (
                is_logged_in and is_request_open and isinstance(stage, TokenUnusable)
            )
            if may_ask_again:
                kept = tr(
                    "The reviews are kept. If you request a new token, approvers only need"
                    " to confirm again."
                )
                self.notice.show_status("good", kept)
                self.notice.show()
        self.login.setVisible(not is_logged_in)
        self.receipt.setVisible(receipt_of(execution) is not None)
        self.receipt_code.setVisible(not self.receipt.isHidden())
        self.new.setVisible(is_logged_in)
        self.again.setVisible(may_ask_again)
        self.away.setVisible(is_logged_in and isinstance(execution, Ceremony))
        self.like.setVisible(is_logged_in and template_of(execution.operation) is not None)
        is_unknown = isinstance(stage, OutcomeUnknown | SignatureUnverified)
        has_signature = self._receipt is not None and self._receipt.forms is not None
        is_plain = is_unknown or has_signature or may_ask_again
        set_property(self.new, "role", "" if is_plain else "primary")


def _approvers_text(execution: Execution) -> str:
    if isinstance(execution, DirectOperation):
        return ""
    names = ", ".join(vote.voter.username for vote in execution.tally.votes)
    if not names:
        return tr("No approvals were received.")
    template = tr("Verified approvals from {names}. Requested by {requester} at {time}.")
    time = time_and_zone(execution.requested_at)
    return template.format(names=names, requester=execution.who.username, time=time)
