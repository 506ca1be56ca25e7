# SPDX-License-Identifier: Apache-2.0
"""The dialogs that the set-up opens, and the one that signs a CSR on a CA's computer."""

from contextlib import suppress
from functools import partial
from pathlib import Path
from threading import Event

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from approver_gui.cluster.port import CertificateRole, Description
from approver_gui.errors import ApproverError
from approver_gui.flows.authority_management import AuthorityManager
from approver_gui.flows.setup import cost
from approver_gui.flows.setup.cluster import TearDownPlan, TearDownResult
from approver_gui.flows.setup.config import MAX_REASON_CHARACTERS
from approver_gui.flows.setup.csr_signing import ReviewedCsr, review_csr, sign_and_save
from approver_gui.flows.setup.flow import (
    FILE_NAMES,
    ROOT_FILE_NAMES,
    AuthorityInventory,
    CaInfo,
    Root,
    SetupFlow,
)
from approver_gui.settings import LONGEST_REMINDER_H, Settings
from approver_gui.text import safe_text
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.fields import ChecksTable, RequestKeyField
from approver_gui.ui.dialogs import SecretField, TaskDialog, ask_file, ask_new_file
from approver_gui.ui.fields import ComboBox, FileField, NumberField
from approver_gui.ui.layouts import hbox, vbox
from approver_gui.ui.panels import MessagePanel
from approver_gui.ui.theme import tr, translate
from approver_gui.ui.widgets import ElidedLabel, Label, button, set_property, shortened
from approver_gui.ui.worker import Worker

MAX_PASTED = 64 * 1024


class PasteDialog(TaskDialog):
    """A dialog that passes the type and text of one certificate or CSR to its caller."""

    def __init__(self, parent: QWidget | None, wanted: str = "") -> None:
        super().__init__(tr("Paste a certificate"), tr("Import"), parent)
        self.note(tr("Paste the whole text, including the BEGIN and END lines."))
        self._kinds: tuple[CertificateRole | Root, ...] = (*FILE_NAMES, *ROOT_FILE_NAMES)
        names = [*FILE_NAMES.values(), *ROOT_FILE_NAMES.values()]
        self.kind = self.field(tr("Certificate type"), ComboBox(items=names))
        matches = (at for at, name in enumerate(names) if wanted.endswith(name))
        self.kind.setCurrentIndex(next(matches, 0))
        self.text = self.field(tr("PEM text"), QPlainTextEdit(tabChangesFocus=True))
        set_property(self.text, "fixed", value=True)
        self.text.setMinimumHeight(220)
        self.text.textChanged.connect(self.refresh)

    def lacks(self) -> str:
        pasted = len(self.text.toPlainText().strip())
        if pasted > MAX_PASTED:
            return tr("The text is too long for a single certificate.")
        return "" if pasted else tr("Paste the text of the certificate.")

    def wish(self) -> tuple[CertificateRole | Root, str]:
        return self._kinds[self.kind.currentIndex()], self.text.toPlainText()


class ImportSignedDialog(TaskDialog):
    """A dialog that passes the signed certificate, its issuer and any chain to its caller."""

    def __init__(self, parent: QWidget | None) -> None:
        super().__init__(tr("Import the signed certificate"), tr("Import both"), parent)
        text = tr(
            "The issuing certificate needs its chain up to the root, in the same file or in"
            " another. The certificates are checked against the CSR before they are imported."
        )
        self.note(text)
        self.signed = FileField(tr("Signed certificate"), self)
        self.issuer = FileField(tr("Issuing certificate (customerCA.crt)"), self)
        self.chain = FileField(tr("Certificate chain (optional)"), self)

    def lacks(self) -> str:
        return self.signed.lacks() or self.issuer.lacks()

    def wish(self) -> tuple[Path | None, ...]:
        return self.signed.path, self.issuer.path, self.chain.path


class SkipBackupDialog(TaskDialog):
    """A dialog that confirms skipping the CA's backup, and passes the reason to its caller."""

    def __init__(self, parent: QWidget | None) -> None:
        super().__init__(
            tr("Continue without a backup?"), tr("Skip the backup"), parent, role="stop"
        )
        text = tr(
            "If this computer or its keyring is lost, the CA cannot be restored or sign"
            " anything more. The report records that the backup was skipped. You can make one"
            " later in Session > Issuing CAs."
        )
        self.note(text)
        self.reason = self.field(
            tr("Reason (optional)"), QLineEdit(maxLength=MAX_REASON_CHARACTERS), optional=True
        )

    def wish(self) -> str:
        return self.reason.text()


class PriceDialog(TaskDialog):
    """A dialog for the hourly HSM price, its date and the reminder interval."""

    def __init__(self, context: CoordinatorContext, parent: QWidget | None) -> None:
        super().__init__(tr("HSM price"), tr("Save price"), parent)
        self._context = context
        settings = context.settings
        text = tr(
            'Look up the price for your region on the "AWS CloudHSM pricing" page. The cost'
            " shown is an estimate and can differ from your AWS bill."
        )
        self.note(text)
        self.price = QLineEdit(settings.hsm_hour_price, maxLength=12)
        self.currency = QLineEdit(settings.price_currency, maxLength=3)
        self.noted_on = QLineEdit(settings.price_noted_on)
        every = settings.cost_reminder_h
        self.every = NumberField(1, LONGEST_REMINDER_H, every, tr(" hours"))
        self.field(tr("Price per HSM per hour"), self.price)
        self.field(tr("Currency (three letters)"), self.currency)
        self.field(tr("Price date (such as 2026-11-25)"), self.noted_on)
        self.field(tr("Cost reminder interval"), self.every)

    def lacks(self) -> str:
        lacking = tr("Enter the price as a number, such as 1.50.")
        with suppress(ValueError):
            cost.parse_price(self.price.text())
            lacking = tr("Enter a currency such as EUR and a date such as 2026-11-25.")
            self._changed()
            return ""
        return lacking

    def act(self) -> None:
        self._context.change_settings(self._changed())
        self.succeed()

    def _changed(self) -> Settings:
        """Return the settings updated with the entered values.

        Raises ValueError if a value is not allowed in the settings file.
        """
        changed = self._context.settings.with_price(
            cost.parse_price(self.price.text()),
            self.currency.text().strip().upper(),
            self.noted_on.text().strip(),
        )
        return changed.with_cost_reminder(self.every.value())


def cluster_id_hint(field: QLineEdit, cluster_id: str) -> str:
    """Return a prompt to type the cluster ID, or "" if the field contains it."""
    message = tr("Type the cluster ID: {cluster}.").format(cluster=cluster_id)
    return "" if field.text().strip() == cluster_id else message


class TearDownDialog(TaskDialog):
    """A dialog that deletes a cluster and its HSMs once the cluster ID is typed.

    The user can stop waiting, but AWS completes any deletion that it has started. Even a
    cancelled dialog may therefore have changed the cluster.
    """

    told = Signal(str)

    def __init__(
        self, worker: Worker, flow: SetupFlow, plan: TearDownPlan, parent: QWidget | None
    ) -> None:
        question = tr("Delete {cluster}?").format(cluster=plan.cluster_id)
        super().__init__(question, tr("Delete the cluster"), parent, role="stop")
        self._worker, self._flow = worker, flow
        self.typed = self.field(
            tr("Type the cluster ID"), QLineEdit(placeholderText=plan.cluster_id)
        )
        self._plan, self._cancelled = plan, Event()
        parts = {tr("What will happen"): plan.steps(), tr("What will remain"): plan.stays()}
        for caption, lines in parts.items():
            bullets = (Label(f"\u2022 {translate(line)}", wrap=True) for line in lines)
            self.put_above(vbox(None, Label(caption, role="strong"), *bullets, spacing=4))
        self.put_above(MessagePanel("stop", words=translate(plan.undo())))
        self.progress = Label(role="muted", wrap=True)
        self.stop = button(tr("Stop waiting"), self._cancelled.set)
        for widget in (self.progress, self.stop):
            widget.hide()
            self.show_below(widget)
        self.told.connect(self.progress.show_text)

    def lacks(self) -> str:
        return cluster_id_hint(self.typed, self._plan.cluster_id)

    def act(self) -> None:
        self._cancelled.clear()
        self.progress.show_text(tr("Requesting the first deletion..."))
        for widget in (self.progress, self.stop):
            widget.show()
        typed, pause = self.typed.text().strip(), self._cancelled.wait
        job = partial(self._flow.tear_down, self._plan, typed, pause, self._report_progress)
        self._worker.run(job, self._done, self._failed)

    def _report_progress(self, described: Description, seconds: float) -> None:
        template = tr("{cluster}: {state}, {hsms} remaining. Waiting for {seconds} s so far...")
        cluster, hsms = described.cluster_id, translate(cost.hsm_words(len(described.hsms)))
        text = template.format(
            cluster=cluster, state=described.state, hsms=hsms, seconds=int(seconds)
        )
        self.told.emit(text)

    def _done(self, result: TearDownResult) -> None:
        self.stop.hide()
        if result.is_gone:
            self.succeed()
            return
        self.go_on()
        text = tr(
            "You stopped waiting. Deletions that were already requested will continue. Open"
            " this dialog again to delete what remains."
        )
        self.progress.show_text(text)

    def _failed(self, error: ApproverError) -> None:
        for widget in (self.progress, self.stop):
            widget.hide()
        self.fail(error)


class SignCsrDialog(TaskDialog):
    """A dialog that signs a cluster CSR with a local CA. It needs no plan or cluster."""

    saved = Signal(str)  # for the status bar
    has_badge = False
    is_complete = TaskDialog.is_filled_in

    def __init__(
        self, worker: Worker, manager: AuthorityManager, parent: QWidget | None
    ) -> None:
        super().__init__(
            tr("Sign a cluster CSR"), tr("Sign and save the certificate..."), parent
        )
        self._worker, self._manager = worker, manager
        self._csr: ReviewedCsr | None = None
        self._ca_infos: tuple[CaInfo, ...] = ()
        text = tr(
            "The cluster will trust this CA permanently. The CSR is checked against the HSM's"
            " certificates in the same folder."
        )
        self.note(text)
        self.choose = button(tr("Choose..."), self._on_choose)
        self.choose.setAccessibleName(tr("Choose: {what}").format(what=tr("Cluster CSR")))
        self._file = ElidedLabel(tr("No file selected"), role="muted")
        self.captioned(
            tr("Cluster CSR"), hbox(self.choose, self._file, spacing=12, grows=1), self.choose
        )
        self.key = self.field(tr("CSR key fingerprint"), RequestKeyField())
        self.form.setRowVisible(self.key, False)
        self.authority = self.field(tr("Issuing CA"), ComboBox())
        self.authority.currentIndexChanged.connect(lambda _at: self._show_warning())
        self.passphrase = self.field(tr("CA passphrase"), SecretField())
        self.warning, self.origin = MessagePanel("doubt"), MessagePanel("good")
        self.checks = ChecksTable()
        self.checks.hide()
        self.put_below(self.warning, self.origin, self.checks)
        self.unsaved_fields = (self.key,)
        worker.run(manager.inventory, self._show_authorities, self.fail)

    def _show_authorities(self, inventory: AuthorityInventory) -> None:
        self._ca_infos = inventory.cards
        self.authority.addItems(
            [shortened(f"{ca.name}: {safe_text(ca.subject)}") for ca in inventory.cards]
        )
        self.refresh()

    def _show_warning(self) -> None:
        self.warning.tell(translate(self._ca_infos[self.authority.currentIndex()].warning))

    def _on_choose(self) -> None:
        if path := ask_file(self, tr("Cluster CSR")):
            self._show_csr(None)
            self.trouble.show_trouble(None)
            self._file.show_text(path.name)
            self._worker.run(
                partial(review_csr, self._manager, path), self._show_csr, self.fail
            )

    def _show_csr(self, csr: ReviewedCsr | None) -> None:
        self._csr = csr
        needs_words = csr is not None and csr.proof is None
        summary = translate(csr.summary) if csr else ""
        self.origin.tell(summary, "doubt" if needs_words else "good")
        self.checks.show_findings(csr.findings if csr else ())
        self.form.setRowVisible(self.key, needs_words)
        self.refresh()

    def lacks(self) -> str:
        if not self._ca_infos:
            return tr("This computer has no CA. Create or import one in Session > Issuing CAs.")
        return "" if self._csr else tr("Choose a file: {what}.").format(what=tr("Cluster CSR"))

    def act(self) -> None:
        csr, name = self._csr, self._ca_infos[self.authority.currentIndex()].name
        title = tr("Save the signed certificate")
        path = ask_new_file(self, title, str(csr.signed_path)) if csr else None
        if csr is None or path is None:
            self.go_on()
            return
        secret, words = self.passphrase.secret(), "" if csr.proof else self.key.text()
        job = partial(
            sign_and_save, self._manager, csr, name, secret, key_words=words, path=path
        )
        self._worker.run(job, lambda _none: self._on_saved(path), self.fail, (secret,))

    def _on_saved(self, path: Path) -> None:
        self.saved.emit(tr("Both certificates were saved to {path}").format(path=path.parent))
        self.passphrase.clear()
        self.succeed()
