# SPDX-License-Identifier: Apache-2.0
"""The forms of the Certificates page.

Each form builds an order, which describes a certificate or CRL. From the order it prepares a
draft, which is the data that the CA's key will sign.
"""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from approver_gui.errors import ApproverError
from approver_gui.features.certificates import root_ca
from approver_gui.features.certificates.pki.ca_folder import CsrSummary, read_csr
from approver_gui.features.certificates.root_ca import (
    CaFolder,
    CertificateProfile,
    DraftOrder,
    IssuedRow,
)
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.operations.artefacts import PreparedDraft
from approver_gui.ui.controls.blocks import Surface
from approver_gui.ui.controls.dialogs import TaskDialog, if_open
from approver_gui.ui.controls.fields import ComboBox, FileField, NumberField
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import DigestLabel, Label
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import KeyChoice, is_secp256k1
from approver_gui.ui.coordinator.context import CoordinatorContext

ROOT_YEARS = 20
MAX_ROOT_YEARS = 40
CRL_DAYS = 180
FEWEST_NAME_LINES = 2
MOST_NAME_LINES = 8
MAX_NAME_CHARACTERS = 64  # RFC 5280, appendix A.1


class OrderDialog(TaskDialog):
    """The base class for a form that prepares a draft for the CA's key to sign."""

    prepared = Signal(object)  # the PreparedDraft, after the dialog has closed

    def __init__(
        self, question: str, context: CoordinatorContext, ca: CaFolder, parent: QWidget
    ) -> None:
        super().__init__(question, tr("Continue to preview"), parent)
        self._context = context
        self._ca = ca
        self.key = self.field(
            tr("HSM key"), KeyChoice(lambda key: not is_secp256k1(key), has_default=False)
        )
        if isinstance(state := context.state, LoggedIn):
            self.key.offer_signing_keys(state)
            self.key.choose(root_ca.remembered_key(ca, state.cluster_state))
        self.key.currentTextChanged.connect(lambda _text: self.refresh())
        self._accepts_risk: Callable[[], bool] = lambda: True

    def warn(self, text: str) -> None:
        """Show a warning, and require a tick before the draft is prepared."""
        self.put_above(MessagePanel("doubt", message=text))
        self.anyway = self.check_box(tr("Prepare it anyway"), on=False)
        self._accepts_risk = self.anyway.isChecked

    def days_field(self, caption: str, days: int) -> NumberField:
        """Add a field for a validity period in days, limited by the root's expiry date."""
        most = max(self._ca.days_left(self._context.clock()), 1)
        field = self.field(caption, NumberField(1, most, days))
        field.setToolTip(tr("The root expires in {count} days.").format(count=most))
        return field

    def missing_input(self) -> str:
        unticked = "" if self._accepts_risk() else tr("Read the warning above.")
        return self.key.lacks_key() or unticked

    def order(self) -> Callable[[], DraftOrder]:
        """Return a function that a worker calls to build the order from the current input."""
        raise NotImplementedError

    def submit(self) -> None:
        ca = self._ca
        key = self.key.chosen()
        build = self.order()
        clock = self._context.clock

        def step(flow: CoordinatorFlow) -> PreparedDraft:
            return root_ca.prepare_draft(flow, ca, build(), key, clock())

        def done(draft: PreparedDraft) -> None:
            self.succeed()
            self.prepared.emit(draft)

        self._context.do(step, done, self.fail)


class CreateRootDialog(OrderDialog):
    """A form for the self-signed certificate of a key on the cluster."""

    def __init__(self, context: CoordinatorContext, ca: CaFolder, parent: QWidget) -> None:
        super().__init__(tr("Create a root certificate"), context, ca, parent)
        text = tr(
            "The key stays in the HSM, and each certificate or CRL must be approved by the"
            " key's quorum. The name cannot be changed later."
        )
        self.note(text)
        name = partial(QLineEdit, maxLength=MAX_NAME_CHARACTERS)
        example = tr("For example: Example Root CA 1")
        self.common_name = self.field(tr("Common name"), name(placeholderText=example))
        optional = tr("Optional")
        self.organisation = self.field(
            tr("Organisation"), name(placeholderText=optional), optional=True
        )
        country = QLineEdit(maxLength=2, placeholderText=tr("Optional, such as DE"))
        self.country = self.field(tr("Country"), country, optional=True)
        self.years = self.field(
            tr("Validity in years"), NumberField(1, MAX_ROOT_YEARS, ROOT_YEARS)
        )
        self.unsaved_fields = (self.common_name, self.organisation)
        if ca.under_review:
            self.warn(
                tr(
                    "A root certificate for this folder is still under review. A CA can have"
                    " only one root."
                )
            )

    def _subject(self) -> tuple[str, str, str]:
        return self.common_name.text(), self.organisation.text(), self.country.text()

    def missing_input(self) -> str:
        common_name, organisation, country = self._subject()
        fault = root_ca.subject_fault(common_name, country, organisation)
        return translate(fault) if fault else super().missing_input()

    def order(self) -> Callable[[], DraftOrder]:
        return partial(root_ca.root_order, *self._subject(), self.years.value())


class IssueCertificateDialog(OrderDialog):
    """A form for issuing a certificate with the subject, key and names from a CSR."""

    def __init__(self, context: CoordinatorContext, ca: CaFolder, parent: QWidget) -> None:
        super().__init__(tr("Issue a certificate"), context, ca, parent)
        self._csr: CsrSummary | None = None
        self._suggested = ""
        self.file = FileField(tr("CSR"), self)
        self.subject = Label(wrap=True)
        self.public_key = Label(wrap=True)
        self.fingerprint = DigestLabel(groups_per_line=8)
        self._requested = Surface()
        facts = (
            *(Label(tr("Subject"), role="small"), self.subject),
            *(Label(tr("Public key and its SHA-256"), role="small"), self.public_key),
        )
        vbox(self._requested, *facts, self.fingerprint, spacing=2, margin=10)
        self.form.addRow(self._requested)
        self.kind = self.field(tr("Kind"), ComboBox())
        kinds = sorted(
            CertificateProfile, key=lambda kind: kind is CertificateProfile.ISSUING_CA
        )
        self.kind.offer([(profile, translate(profile.value)) for profile in kinds])
        self.kind.setPlaceholderText(tr("Choose a kind"))
        self.kind.setCurrentIndex(-1)
        self.ca_warning = MessagePanel("doubt")
        self.form.addRow(self.ca_warning)
        names = QPlainTextEdit(tabChangesFocus=True)
        names.setPlaceholderText(tr("DNS names, IP addresses, email addresses or URIs"))
        self.names = self.field(tr("Alternative names"), names, optional=True)
        self._names_hint = Label(role="small", wrap=True)
        self.form.addRow(self._names_hint)
        domains = QLineEdit(placeholderText=tr("Optional, separated by commas"))
        self.domains = self.field(tr("Permitted domains"), domains, optional=True)
        self.left_out = MessagePanel("doubt")
        self.form.addRow(self.left_out)
        self.days = self.days_field(
            tr("Validity in days"), CertificateProfile.TLS_SERVER.usual_days
        )
        example = tr("Recommended, such as http://pki.example.com/root.crl")
        url = QLineEdit(ca.crl_url, placeholderText=example)
        self.crl_url = self.field(tr("CRL URL"), url, optional=True)
        url.setToolTip(tr("Separate several URLs with spaces."))
        self._usual_days = self.days.value()
        self.names.textChanged.connect(self._on_names)
        self.file.chosen.connect(self._read)
        self.kind.currentIndexChanged.connect(lambda _at: self._on_kind())
        self._show_csr(None)
        self._on_kind()

    def _profile(self) -> CertificateProfile | None:
        profile = self.kind.current_value()
        return profile if isinstance(profile, CertificateProfile) else None

    def _on_kind(self) -> None:
        profile = self._profile()
        is_ca = profile is CertificateProfile.ISSUING_CA
        if profile and self.days.value() == self._usual_days:
            self.days.setValue(profile.usual_days)
            self._usual_days = self.days.value()
        text = tr("The holder of this certificate can issue certificates without approvals.")
        self.ca_warning.show_or_hide_row(self.form, text if is_ca else "")
        self.form.setRowVisible(self.domains, is_ca)
        self.form.setRowVisible(self.names, not is_ca)
        self.form.setRowVisible(self._names_hint, not is_ca)
        self._suggest_names(replace=self.names.toPlainText() == self._suggested)

    def _suggest_names(self, *, replace: bool) -> None:
        if replace:
            names = root_ca.suggested_names(self._csr, self._profile()) if self._csr else ()
            self._suggested = "\n".join(names)
            self.names.setPlainText(self._suggested)
        self._on_names()

    def _on_names(self) -> None:
        csr = self._csr
        names = self.names.toPlainText()
        lines = min(max(self.names.blockCount(), FEWEST_NAME_LINES), MOST_NAME_LINES)
        self.names.setFixedHeight((lines + 1) * self.names.fontMetrics().lineSpacing() + 8)
        hint = tr("Write one name on each line.")
        if csr and csr.names:
            hint = tr(
                "Names requested by the CSR: {count}. Delete any that the applicant does not"
                " control."
            ).format(count=len(csr.names))
        self._names_hint.show_text(hint)
        warnings = root_ca.name_warnings(csr, self._profile(), names) if csr else ()
        self.left_out.show_or_hide_row(self.form, " ".join(map(translate, warnings)))
        self.refresh()

    def _read(self, path: Path | None) -> None:
        def done(csr: CsrSummary) -> None:
            if path == self.file.path:
                self._show_csr(csr)

        def failed(error: ApproverError) -> None:
            if path == self.file.path:
                self.message_bar.fail(error)

        self.message_bar.show_error(None)
        self._show_csr(None)
        if path:
            self._context.worker.run(
                partial(read_csr, path), if_open(self, done), if_open(self, failed)
            )

    def _show_csr(self, csr: CsrSummary | None) -> None:
        # The names for one CSR must never end up in the certificate for another.
        replace = self._csr is not None or not self.names.toPlainText().strip()
        self._csr = csr
        self.form.setRowVisible(self._requested, csr is not None)
        if csr:
            self.subject.show_text(csr.subject)
            self.public_key.show_text(csr.key)
            self.fingerprint.show_digest(csr.key_sha256)
        self._suggest_names(replace=replace or bool(csr and csr.names))

    def missing_input(self) -> str:
        profile = self._profile()
        if self._csr is None:
            return tr("Choose a CSR file.")
        if profile is None:
            return tr("Choose the kind of certificate.")
        has_name = root_ca.has_server_name(self.names.toPlainText())
        if profile is CertificateProfile.TLS_SERVER and not has_name:
            return tr("Enter the server's DNS names or IP addresses.")
        return super().missing_input()

    def order(self) -> Callable[[], DraftOrder]:
        profile = self._profile()
        if self._csr is None or profile is None:
            raise AssertionError("the button is disabled without a CSR and a kind")
        order = partial(root_ca.certificate_order, self._ca, self._csr, profile)
        is_ca = profile is CertificateProfile.ISSUING_CA
        names = self.domains.text() if is_ca else self.names.toPlainText()
        return partial(order, days=self.days.value(), names=names, url=self.crl_url.text())


class PublishCrlDialog(OrderDialog):
    """A form for the next CRL, which also revokes the ``selected`` certificates."""

    def __init__(
        self, context: CoordinatorContext, ca: CaFolder, parent: QWidget, *selected: IssuedRow
    ) -> None:
        self._revoked = revoked = root_ca.rows_to_revoke(selected)
        question = tr("Revoke a certificate") if revoked else tr("Publish the next CRL")
        if len(revoked) > 1:
            question = tr("Revoke {count} certificates").format(count=len(revoked))
        super().__init__(question, context, ca, parent)
        self.reason = ComboBox()
        if revoked:
            self._add_revocations(selected)
        if ca.crl:
            text = tr("CRL {next} includes all revocations from CRL {last}.")
            self.note(text.format(next=ca.crl.number + 1, last=ca.crl.number))
        elif ca.warnings:
            self.note(translate(ca.warnings[0]))
        else:
            text = tr(
                "This is the first CRL. If the CA already has one, copy it to the CA's folder"
                " first, or its revocations will be lost."
            )
            self.note(text)
        self.days = self.days_field(tr("Days until next update"), CRL_DAYS)
        if ca.has_crl_under_review:
            text = tr(
                "Another CRL is still under review. Both would have the same number, and each"
                " would lack the other's new revocations. Finish or withdraw that operation"
                " first."
            )
            self.warn(text)

    def _add_revocations(self, selected: Sequence[IssuedRow]) -> None:
        reasons = {code: translate(name) for code, name in root_ca.REASONS.items()}
        card = Surface()
        layout = vbox(card, margin=10)
        for row in self._revoked:
            serial = tr("Serial number {serial}").format(serial=row.serial)
            lines = [
                Label(row.subject or row.name, wrap=True),
                Label(serial, role="small", wrap=True),
            ]
            if row.is_revoked:
                text = tr("It is already in the CRL, with the reason: {reason}.")
                text = text.format(reason=reasons.get(row.reason, row.reason))
                lines.append(Label(text, role="small", wrap=True))
            layout.addLayout(vbox(None, *lines, spacing=1))
        self.put_above(card)
        self.note(
            tr("A revocation is permanent, and takes effect when you distribute the CRL.")
        )
        if earlier := {row.reason for row in self._revoked if row.is_revoked}:
            self.note(
                tr(
                    "An entry that is already in the CRL gets the new reason and keeps its"
                    " date."
                )
            )
            del reasons["unspecified"]  # a change should not lose information by default
            if len(earlier) == 1:
                reasons.pop(earlier.pop(), None)
        if excluded_names := ", ".join(
            row.name for row in selected if row not in self._revoked
        ):
            self.note(
                tr("Already revoked, and left unchanged: {names}").format(names=excluded_names)
            )
        self.reason.offer([*reasons.items()])
        self.field(tr("Reason"), self.reason)

    def order(self) -> Callable[[], DraftOrder]:
        values = (self.days.value(), self._revoked, str(self.reason.current_value()))
        return partial(root_ca.crl_order, self._ca, *values)
