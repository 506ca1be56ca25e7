# SPDX-License-Identifier: Apache-2.0
"""The dialogs that the set-up opens."""

from contextlib import suppress
from functools import partial
from pathlib import Path
from threading import Event

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from approver_gui.cluster.port import CertificateRole, ClusterDescription
from approver_gui.errors import ApproverError
from approver_gui.features.setup import cost
from approver_gui.features.setup.cluster_actions import TearDownPlan
from approver_gui.features.setup.config import MAX_PLAN_REASON_CHARACTERS
from approver_gui.features.setup.flow import FILE_NAMES, ROOT_FILE_NAMES, RootOwner, SetupFlow
from approver_gui.settings import LONGEST_REMINDER_H, Settings
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.fields import ComboBox, FileField, NumberField
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button, set_property
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext

MAX_PASTED = 64 * 1024


class PasteDialog(TaskDialog):
    """A dialog that passes the type and text of one certificate or CSR to its caller."""

    def __init__(self, parent: QWidget | None, wanted: str = "") -> None:
        super().__init__(tr("Paste a certificate"), tr("Import"), parent)
        self.note(tr("Paste the whole text, including the BEGIN and END lines."))
        self._kinds: tuple[CertificateRole | RootOwner, ...] = (*FILE_NAMES, *ROOT_FILE_NAMES)
        names = [*FILE_NAMES.values(), *ROOT_FILE_NAMES.values()]
        self.kind = self.field(tr("Certificate type"), ComboBox(items=names))
        matches = (at for at, name in enumerate(names) if wanted.endswith(name))
        self.kind.setCurrentIndex(next(matches, 0))
        self.text = self.field(tr("PEM text"), QPlainTextEdit(tabChangesFocus=True))
        set_property(self.text, "fixed", value=True)
        self.text.setMinimumHeight(220)
        self.text.textChanged.connect(self.refresh)

    def missing_input(self) -> str:
        pasted = len(self.text.toPlainText().strip())
        if pasted > MAX_PASTED:
            return tr("The text is too long for a single certificate.")
        return "" if pasted else tr("Paste the text of the certificate.")

    def entered_values(self) -> tuple[CertificateRole | RootOwner, str]:
        return self._kinds[self.kind.currentIndex()], self.text.toPlainText()


class ImportSignedDialog(TaskDialog):
    """A dialog that passes the signed certificate, its issuer and any chain to its caller."""

    def __init__(self, parent: QWidget | None) -> None:
        super().__init__(tr("Import the signed certificate"), tr("Import"), parent)
        text = tr(
            "The issuing certificate needs its chain up to the root, in the same file or in"
            " another. The certificates are checked against the CSR before they are imported."
        )
        self.note(text)
        self.signed = FileField(tr("Signed certificate"), self)
        self.issuer = FileField(tr("Issuing certificate (customerCA.crt)"), self)
        self.chain = FileField(tr("Certificate chain (optional)"), self)

    def missing_input(self) -> str:
        return self.signed.missing_input() or self.issuer.missing_input()

    def entered_values(self) -> tuple[Path | None, ...]:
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
            tr("Reason (optional)"),
            QLineEdit(maxLength=MAX_PLAN_REASON_CHARACTERS),
            optional=True,
        )

    def entered_values(self) -> str:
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

    def missing_input(self) -> str:
        lacking = tr("Enter the price as a number, such as 1.50.")
        with suppress(ValueError):
            cost.parse_price(self.price.text())
            lacking = tr("Enter a currency such as EUR and a date such as 2026-11-25.")
            self._changed()
            return ""
        return lacking

    def submit(self) -> None:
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
        self._worker = worker
        self._flow = flow
        self.typed = self.field(
            tr("Type the cluster ID"), QLineEdit(placeholderText=plan.cluster_id)
        )
        self._plan = plan
        self._cancelled = Event()
        parts = {tr("What will happen"): plan.steps(), tr("What will remain"): plan.stays()}
        for caption, lines in parts.items():
            bullets = (Label(f"\u2022 {translate(line)}", wrap=True) for line in lines)
            self.put_above(vbox(None, Label(caption, role="strong"), *bullets, spacing=4))
        self.put_above(MessagePanel("stop", message=translate(plan.undo())))
        self.progress = Label(role="muted", wrap=True)
        self.stop = button(tr("Stop waiting"), self._cancelled.set)
        for widget in (self.progress, self.stop):
            widget.hide()
            self.show_below(widget)
        self.told.connect(self.progress.show_text)

    def missing_input(self) -> str:
        return cluster_id_hint(self.typed, self._plan.cluster_id)

    def submit(self) -> None:
        self._cancelled.clear()
        self.progress.show_text(tr("Requesting the first deletion..."))
        for widget in (self.progress, self.stop):
            widget.show()
        typed = self.typed.text().strip()
        pause = self._cancelled.wait
        job = partial(self._flow.tear_down, self._plan, typed, pause, self._report_progress)
        self._worker.run(job, self._done, self._failed)

    def _report_progress(self, described: ClusterDescription, seconds: float) -> None:
        template = tr("{cluster}: {state}, {hsms} remaining. Waiting for {seconds} s so far...")
        cluster = described.cluster_id
        hsms = translate(cost.hsm_count_text(len(described.hsms)))
        text = template.format(
            cluster=cluster, state=described.state, hsms=hsms, seconds=int(seconds)
        )
        self.told.emit(text)

    def _done(self, is_gone: bool) -> None:
        self.stop.hide()
        if is_gone:
            self.succeed()
            return
        self.finish_step()
        text = tr(
            "You stopped waiting. Deletions that were already requested will continue. Open"
            " this dialog again to delete what remains."
        )
        self.progress.show_text(text)

    def _failed(self, error: ApproverError) -> None:
        for widget in (self.progress, self.stop):
            widget.hide()
        self.fail(error)
