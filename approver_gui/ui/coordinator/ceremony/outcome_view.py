# SPDX-License-Identifier: Apache-2.0
"""The screen of a finished ceremony or direct operation."""

from collections.abc import Sequence
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtGui import QAction, QActionGroup
from PySide6.QtWidgets import QMenu, QWidget

from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.ceremony.batch import Execution
from approver_gui.flows.ceremony.execution.outcomes import result_detail
from approver_gui.flows.ceremony.execution.via_executor import without_known_rejections
from approver_gui.flows.ceremony.model import (
    Ceremony,
    Executed,
    OutcomeUnknown,
    Receipt,
    Stage,
    TokenUnusable,
    VoidReason,
    status_of,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import (
    OutputForm,
    artefact_name,
    propose_name,
)
from approver_gui.flows.ceremony.page.drive_copies import HandOverState
from approver_gui.flows.ceremony.page.event_log import CeremonyEventLog
from approver_gui.flows.ceremony.page.execution_steps import may_repeat
from approver_gui.flows.ceremony.page.state import template_of
from approver_gui.flows.ceremony.page.status import (
    NextAction,
    PageStatus,
)
from approver_gui.flows.ceremony.receipts import receipt_of
from approver_gui.flows.ceremony.rejections.late_rejections import LateRejection, late_verdict
from approver_gui.text import grouped_hex
from approver_gui.ui.controls.blocks import action_button
from approver_gui.ui.controls.layouts import FlowLayout, clear, marked, vbox, widget_of
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import fixed_font, tr, translate, window_text
from approver_gui.ui.controls.widgets import (
    Heading,
    Icon,
    Label,
    button,
    copy_text,
    plain_tip,
    safe_button_text,
    set_property,
    text_view,
)
from approver_gui.ui.coordinator.ceremony.texts import time_and_zone
from approver_gui.ui.coordinator.ceremony.verification_row import VerificationRow
from approver_gui.ui.coordinator.ceremony.widgets import (
    DRIVE_CHARACTERS,
    CeremonyStep,
    Footer,
    ProblemPanels,
    ResultRow,
    ScrolledView,
)

SIGNATURE_LINES = 4
_SELF_EXPLANATORY = (
    VoidReason.EXPIRED,
    VoidReason.SESSION_LOST,
    VoidReason.LOGGED_OUT,
    VoidReason.GIVEN_UP,
)


def needs_explanation(stage: Stage) -> bool:
    """Return whether the message of an outcome says more than its headline."""
    if isinstance(stage, Executed):
        receipt = stage.receipt
        return receipt.has_warning or receipt.finish_error is not None
    return not (isinstance(stage, TokenUnusable) and stage.reason in _SELF_EXPLANATORY)


def outcome_detail(execution: Execution) -> str:
    """Return what the message of an outcome adds to its headline and its listed rejections."""
    stage = execution.stage
    if not needs_explanation(stage):
        if isinstance(stage, Executed):
            return translate(result_detail(execution.operation, stage.receipt))
        return ""
    why = status_of(stage).why
    if isinstance(execution, Ceremony):
        why = without_known_rejections(why, execution)
    return translate(why)


class EndedView(ScrolledView):
    """The base class for outcomes: a verdict, and rows for the result and the receipt."""

    def __init__(self) -> None:
        super().__init__()
        self._mark = Icon("good", size=28)
        self.headline = Heading()
        set_property(self.headline, "role", "finding")
        self.problems = ProblemPanels()
        self.late_panel = MessagePanel("stop")
        self.by = Label(role="muted", wrap=True)
        self.panel = MessagePanel("stop")
        self.advice = Label(wrap=True, focus=True)
        self.record = Label(role="small", wrap=True, focus=True)
        self.technical.addWidget(self.record)
        self.save = QAction(self)
        self.save_here = QAction(self)
        self.receipt_code = QAction(tr("Receipt as QR code..."), self)
        self.report = QAction(tr("Report..."), self)
        self.like = QAction(self)
        self.away = QAction(tr("Remove from list"), self)
        self._drive = ""  # the name of the drive or folder that has the receipt
        self.save_button = button("", lambda: self._usual_save().trigger())
        self.new_button = action_button(self.new)
        self.again = button(tr("Request new token"))
        self._next_actions |= {
            self.save_button: NextAction.SAVE_RESULT,
            self.new_button: NextAction.NEW_OPERATION,
            self.again: NextAction.NEW_TOKEN,
        }
        self.bar = Footer()
        self._comparing = Label(tr("Reading the file..."), role="muted")
        self._comparing.hide()
        parts = (self._comparing, self.more, self.new_button, self.again, *self._remedies)
        controls = FlowLayout(*parts, apart=len(parts), spacing=12)
        self.bar.lines.addLayout(controls)

    def show_status(self, status: PageStatus) -> None:
        self.headline.show_text(translate(status.headline))
        self.problems.show_problems(status.problems)
        super().show_status(status)

    def _lay_out_result(self, row: ResultRow, *below: QWidget) -> None:
        self.result_row = row
        self.notice = row.status
        self._stackable.append(row.line)
        self.more.add_group(*self._viewing)
        self.more.add_group(self.like, self.withdraw, self.away)
        title = marked(self._mark, vbox(None, self.headline, self.by, spacing=0))
        messages = (self.late_panel, self.panel, self.problems)
        self.lay_out((title, *messages, row, self.advice, self._receipt_row, *below), self.bar)

    def show_comparing(self, *, is_comparing: bool) -> None:
        """Disable *Request new token* while the chosen file is compared."""
        self.again.setEnabled(not is_comparing)
        self._comparing.setVisible(is_comparing)

    def _usual_save(self) -> QAction:
        return self.save_here if self._drive else self.save

    def show_hand_over(self, op_id: str, state: HandOverState) -> None:
        super().show_hand_over(op_id, state)
        self._drive = safe_button_text(state.receipt_drive, DRIVE_CHARACTERS)
        self.save_here.setText(tr("Save to {drive}").format(drive=self._drive))

    def show_late(self, late: Sequence[LateRejection]) -> None:
        super().show_late(late)
        if late:
            self._mark.draw(late_verdict(late).value)

    def _show_result(self, *, has_result: bool, is_unsaved: bool, path: Path | None) -> None:
        self.result_row.setVisible(has_result)
        self.save.setVisible(has_result)
        self.save_here.setVisible(has_result and bool(self._drive))
        self.save_button.setText(self._usual_save().text())
        self.save_button.setVisible(is_unsaved)
        text = (
            tr("Saved as {name} in {folder}").format(name=path.name, folder=path.parent.name)
            if path
            else tr("Saved")
        )
        self.notice.show_status("file", tr("Not saved yet") if is_unsaved else text)
        self.notice.setToolTip(plain_tip(window_text(str(path or ""))))
        set_property(self.notice.message_label, "role", "strong" if is_unsaved else "muted")

    def _show_approvers(self, ceremonies: Sequence[Ceremony]) -> None:
        """Name the approvers. For an unused token, only the technical details do."""
        votes = (vote for ceremony in ceremonies for vote in ceremony.tally.votes)
        names = ", ".join(dict.fromkeys(vote.voter.username for vote in votes))
        if not names:
            self.by.show_or_hide("")
            self.record.show_or_hide(tr("No approvals were received.") if ceremonies else "")
            return
        is_unused = any(isinstance(ceremony.stage, TokenUnusable) for ceremony in ceremonies)
        self.by.show_or_hide("" if is_unused else tr("Approved by {names}").format(names=names))
        first = ceremonies[0]
        template = tr("Verified approvals from {names}. Requested by {requester} at {time}.")
        time = time_and_zone(first.requested_at)
        self.record.show_or_hide(
            template.format(names=names, requester=first.requester.username, time=time)
        )


class _FormatMenu(QMenu):
    """The submenu that selects the format in which a signature is saved or copied."""

    chosen = Signal()

    def __init__(self, parent: QWidget) -> None:
        super().__init__(tr("Signature format"), parent)
        self._choices: dict[OutputForm, QAction] = {}
        group = QActionGroup(self)
        group.triggered.connect(lambda _action: self.chosen.emit())
        names = ("base64", "DER", tr("raw bytes"), "PEM", "CMS")
        for form, name in zip(OutputForm, names, strict=True):
            action = group.addAction(name)
            action.setCheckable(True)
            self.addAction(action)
            self._choices[form] = action
        self.offer(OutputForm.BASE64)

    def offer(self, requested: OutputForm) -> None:
        """List the plain formats and the requested one, which is selected."""
        for form, action in self._choices.items():
            action.setVisible(form is requested or not form.is_finished)
        self._choices[requested].setChecked(True)

    def form(self) -> OutputForm:
        return next(form for form, action in self._choices.items() if action.isChecked())


class OutcomeView(EndedView):
    """The view of a finished ceremony or direct operation.

    The operation cannot be executed again from this view.
    """

    def __init__(self) -> None:
        super().__init__()
        self._receipt: Receipt | None = None
        self._checks = vbox()
        title = Label(tr("What to check, in this order"), role="question")
        self._checklist = widget_of(vbox(None, title, self._checks))
        self.explanation = Label(role="small", wrap=True, focus=True)
        self.technical.addWidget(self.explanation)
        self._create_signature_controls()
        self.like.setText(tr("Sign another file like this..."))
        self.receipt = QAction(tr("Save receipt as..."), self)
        self.more.add_group(self.save_here, self.save, self.copy, self.form.menuAction())
        self.more.add_group(self.receipt, self.receipt_code, self.report)
        self.verification = VerificationRow()
        row = ResultRow("", self.save_button)
        self._lay_out_result(row, self.verification, self._checklist)

    def _create_signature_controls(self) -> None:
        self.form = _FormatMenu(self)
        self.form.chosen.connect(self._draw_signature)
        self.signature = text_view(tr("Signature"))
        self.signature.setFont(fixed_font())
        lines = self.signature.fontMetrics().lineSpacing() * SIGNATURE_LINES
        self.signature.setFixedHeight(lines + 24)
        self.technical.addWidget(self.signature)
        self.copy = QAction(tr("Copy to clipboard"), self)
        self.copy.triggered.connect(lambda: copy_text(self.signature.toPlainText(), self.more))

    # --- Rendering ---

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
        is_replaced: bool = False,
    ) -> None:
        self.show_execution(execution, content)
        self._draw_steps(execution, is_reviewed=is_reviewed)
        self._show_approvers([execution] if isinstance(execution, Ceremony) else [])
        self._draw_stage(execution)
        has_result = bool(self._receipt and self._receipt.forms)
        self._show_result(has_result=has_result, is_unsaved=is_unsaved, path=saved_path)
        self.show_log(event_log)
        self._draw_footer(execution, is_logged_in=is_logged_in, is_request_open=is_request_open)
        if is_replaced:
            self.again.hide()
            self.advice.show_or_hide("")
        if saved_path and self._is_numbered_crl(execution, saved_path):
            advice = tr("Publish the CRL under its old name, which is the one in its URL.")
            self.advice.show_or_hide(advice)

    def _is_numbered_crl(self, execution: Execution, path: Path) -> bool:
        forms = self._receipt.forms if self._receipt else None
        operation = execution.operation
        if not (forms and path.suffix == ".crl" and isinstance(operation, SignPayload)):
            return False
        usual = propose_name(operation.payload.name, OutputForm.PEM, artefact=forms.artefact)
        return path.stem.startswith(f"{Path(usual).stem}-")

    def _draw_steps(self, execution: Execution, *, is_reviewed: bool) -> None:
        step = CeremonyStep.SIGN
        verdict = status_of(execution.stage).verdict
        if isinstance(execution.stage, Executed):
            step = CeremonyStep.RECEIPT
        elif isinstance(execution.stage, TokenUnusable):
            step = CeremonyStep.COLLECT
        signs = isinstance(execution.operation, SignPayload)
        mark = verdict.value if verdict else "note"
        self.steps.show_step(step, is_reviewed=is_reviewed, signs=signs, mark=mark)

    def _draw_stage(self, execution: Execution) -> None:
        stage = execution.stage
        ended = status_of(execution.stage)
        if ended.verdict is None:
            raise AssertionError("the operation has not finished")
        kind = ended.verdict.value
        self._mark.draw(kind)
        why = translate(ended.why)
        detail = outcome_detail(execution)
        self.panel.show_or_hide(detail, "note" if kind == "good" else kind)
        self.explanation.show_or_hide("" if detail == why else why)
        self.panel.setAccessibleName(translate(ended.message))
        receipt = stage.receipt if isinstance(stage, Executed) else None
        for part in (self.signature, self.copy, self.form.menuAction()):
            part.setVisible(bool(receipt and receipt.forms))
        if receipt is not self._receipt:
            if receipt:
                self.form.offer(receipt.output)
            self._receipt = receipt
            self._draw_signature()
        checks = stage.checks if isinstance(stage, OutcomeUnknown) else ()
        clear(self._checks)
        self._checklist.setVisible(bool(checks))
        for number, check in enumerate(checks, 1):
            label = Label(f"{number}.  {translate(check)}", wrap=True, focus=True)
            self._checks.addWidget(label)

    def _draw_signature(self) -> None:
        forms = self._receipt.forms if self._receipt else None
        if forms is None:
            self.signature.clear()
            return
        form = self.form.form()
        label = tr("Save the signature...")
        if form is OutputForm.PEM:
            text = forms.artefact.decode("ascii")
            labels = {"CSR": tr("Save CSR..."), "CRL": tr("Save CRL...")}
            label = labels.get(str(artefact_name(forms.artefact)), tr("Save certificate..."))
        elif form is OutputForm.CMS:
            text = grouped_hex(forms.artefact, 16)
            label = tr("Save CMS signature...")
        elif form is OutputForm.BASE64:
            text = forms.base64
        else:
            text = grouped_hex(forms.der if form is OutputForm.DER else forms.raw, 16)
        self.signature.setPlainText(text)
        self.save.setText(label)
        self.save_button.setText(self._usual_save().text())
        kind = translate(artefact_name(forms.artefact)) if forms.artefact else tr("Signature")
        self.result_row.caption.show_text(kind)

    def _draw_footer(
        self, execution: Execution, *, is_logged_in: bool, is_request_open: bool
    ) -> None:
        stage = execution.stage
        may_ask_again = is_logged_in and may_repeat(execution)
        advice = translate(self._receipt.next_step) if self._receipt else ""
        had_approvals = isinstance(execution, Ceremony) and bool(execution.tally.votes)
        if isinstance(execution, Ceremony) and execution.review:
            may_ask_again = (
                is_logged_in and is_request_open and isinstance(stage, TokenUnusable)
            )
            if may_ask_again:
                advice = tr(
                    "The reviews are kept. If you request a new token, approvers only need"
                    " to confirm again."
                )
        elif may_ask_again and had_approvals and not needs_explanation(stage):
            advice = tr("All approvals must be given again for a new token.")
        self.advice.show_or_hide(advice)
        self.receipt.setVisible(receipt_of(execution) is not None)
        self.receipt_code.setVisible(self.receipt.isVisible())
        self.new_button.setVisible(is_logged_in)
        self.again.setVisible(may_ask_again)
        self.away.setVisible(is_logged_in and isinstance(execution, Ceremony))
        self.like.setVisible(is_logged_in and template_of(execution.operation) is not None)
