# SPDX-License-Identifier: Apache-2.0
"""The dialog that shows what a receipt proves."""

from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QLineEdit, QSizePolicy, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.draft_titles import payload_title
from approver_gui.flows.ceremony.past_rosters import recorded_quorum
from approver_gui.flows.receipts.receipt import (
    UNKNOWN_QUORUM,
    CheckedReceipt,
    SeenPayload,
    check_receipt,
    claims_of,
    parse_fingerprint,
    read_signed_file,
    verify,
)
from approver_gui.flows.receipts.receipt_file import ReceiptFile
from approver_gui.journal import Journal
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.checks import Finding
from approver_gui.signing.token_file import MAX_USERS
from approver_gui.text import Sentence, say
from approver_gui.tokens.findings import VERDICT_LABELS
from approver_gui.tokens.statements import as_title, headline, sheet_statements
from approver_gui.ui.approver.token_facts import TokenFactsPanel, facts_of
from approver_gui.ui.controls.dialogs import (
    TaskDialog,
    ask_file,
    if_open,
)
from approver_gui.ui.controls.fields import NumberField
from approver_gui.ui.controls.layouts import clear, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import Worker


@dataclass(frozen=True, slots=True)
class OpenedReceipt:
    """A parsed receipt with its file name and verification result."""

    name: str
    receipt: ReceiptFile
    judged: CheckedReceipt
    title: Sentence | None = None  # of the certificate that the receipt was compared with
    payload: SeenPayload | None = None  # the file that the receipt was compared with
    quorum: int | None = None  # from this computer's journal
    roster_note: Sentence | None = None  # which roster was used, unless it is the current one


def open_receipt(path: Path, roster: Roster, journal: Journal | None = None) -> OpenedReceipt:
    """Read and verify a receipt, using the quorum in the journal if it has the token."""
    receipt, result = verify(path, roster)
    quorum = recorded_quorum(receipt, roster, journal) if journal else None
    if quorum:
        result = check_receipt(receipt, roster, need=quorum)
    return OpenedReceipt(path.name, receipt, result, quorum=quorum)


def _receipt_headline(opened: OpenedReceipt) -> Sentence:
    """Return the sheet's headline, with a CA's draft named by its title and not its file."""
    sheet = opened.receipt.sheet.sheet
    title = opened.title or (sheet.payload and payload_title(sheet.payload.name))
    if isinstance(title, Sentence):
        return headline(sheet).format(payload=say('"{title}"').format(title=title))
    return headline(sheet)


def _for_dialog(finding: Finding) -> Finding:
    """Return a finding that names the dialog's field instead of a command-line option."""
    if finding.words.template != UNKNOWN_QUORUM.template:
        return finding
    message = say(
        "{count} approved the whole operation: {names}. The quorum of {needed} is stated"
        " only in the receipt itself, so a single approver could have forged the receipt."
        " Enter the cluster's quorum value under Approvals needed, or use a roster that"
        " contains that number."
    )
    return replace(finding, words=message.format(**dict(finding.words.values)))


class ReceiptDialog(TaskDialog):
    """A dialog that shows a receipt's operation and checks.

    The user can also compare the signed file with the receipt.
    """

    def __init__(
        self, opened: OpenedReceipt, roster: Roster, worker: Worker, parent: QWidget | None
    ) -> None:
        title = tr("What {name} proves").format(name=opened.name)
        super().__init__(title, tr("Compare the signed file..."), parent)
        self._opened = opened
        self._roster = roster
        self._worker = worker
        sheet = opened.receipt.sheet.sheet
        self._payload = opened.payload
        if opened.roster_note:
            self.note(translate(opened.roster_note))
        operation = TokenFactsPanel("read", tr("The operation"))
        facts = [fact for fact in facts_of(sheet_statements(sheet)) if fact[1]]
        operation.show_facts(as_title(translate(_receipt_headline(opened))), facts)
        self.claims = TokenFactsPanel("claimed", tr("Unverified metadata"))
        note = tr("These fields of the receipt are not signed.")
        self.claims.show_facts(note, facts_of(claims_of(opened.receipt)))
        self.need = NumberField(0, MAX_USERS, opened.quorum or 0)
        self.need.setSpecialValueText(tr("As in the roster"))
        self.need.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.field(tr("Approvals needed"), self.need, optional=True)
        self.hsm_key = QLineEdit(placeholderText=tr("optional"))
        self.field(tr("Expected key fingerprint"), self.hsm_key, optional=True)
        self.need.valueChanged.connect(lambda _value: self._verify())
        self.hsm_key.textChanged.connect(lambda _text: self._verify())
        self._findings = vbox(spacing=8)
        self.put_below(self._findings, operation, self.claims)
        self.cancel.setText(tr("Close"))
        self.primary.setVisible(sheet.payload is not None)
        self._show(opened.judged)

    def _show(self, judged: CheckedReceipt) -> None:
        judged = replace(judged, findings=tuple(map(_for_dialog, judged.findings)))
        self.finish_step()
        clear(self._findings)
        verdict = translate(VERDICT_LABELS[judged.verdict.value])
        title = tr("Verdict: {verdict}").format(verdict=verdict)
        panel = MessagePanel(judged.verdict.value, title, translate(judged.message()))
        self._findings.addWidget(panel)
        for finding in judged.findings:
            question = translate(judged.question(finding))
            panel = MessagePanel(finding.mark, question, translate(finding.words))
            self._findings.addWidget(panel.link_checks([finding.check_id]))

    def submit(self) -> None:
        if chosen := ask_file(self, tr("Open the signed file"), beside_last=True):
            self.compare(chosen)
        else:
            self.finish_step()

    def compare(self, path: Path) -> None:
        """Verify the receipt again, this time against the payload file at ``path``."""

        def keep(payload: SeenPayload) -> None:
            self._payload = payload
            self._verify()

        read = partial(read_signed_file, path, self._opened.receipt)
        self._worker.run(read, if_open(self, keep), if_open(self, self.fail))

    def _verify(self) -> None:
        receipt = self._opened.receipt
        roster = self._roster
        payload = self._payload
        need = self.need.value() or None
        pinned = self.hsm_key.text().strip()

        def check() -> CheckedReceipt:
            hsm_key = parse_fingerprint(pinned) if pinned else None
            return check_receipt(receipt, roster, need=need, payload=payload, hsm_key=hsm_key)

        self._worker.run(check, if_open(self, self._show), if_open(self, self._show_error))

    def _show_error(self, error: ApproverError) -> None:
        """Show an error in place of the previous verdict.

        If that verdict stayed visible, the user might assume that the fingerprint matched.
        """
        self.finish_step()
        clear(self._findings)
        text = f"{translate(error.detail)} {translate(error.hint)}"
        self._findings.addWidget(MessagePanel("doubt", translate(error.title), text))
