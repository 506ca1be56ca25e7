# SPDX-License-Identifier: Apache-2.0
"""The set-up steps from fetching a cluster's certificates to initialising it."""

from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from approver_gui.cluster.port import CertificateRole
from approver_gui.errors import ApproverError, WrongPassphraseError
from approver_gui.flows.setup import by_hand
from approver_gui.flows.setup.facts import (
    CertificateFile,
    ControlPlaneKind,
    Facts,
    InitialisationAttempt,
)
from approver_gui.flows.setup.flow import (
    FILE_NAMES,
    LEAST_WORDS,
    ROOT_FILE_NAMES,
    CaInfo,
    Root,
    SetupFlow,
)
from approver_gui.flows.setup.steps import SetupStep, StepStatus
from approver_gui.signing.approval import is_reason
from approver_gui.signing.checks import Verdict, worst_verdict
from approver_gui.text import safe_text, utc
from approver_gui.ui.coordinator.cluster_page import TitledTable
from approver_gui.ui.coordinator.fields import (
    ChecksTable,
    CommandLines,
    Fields,
    FilesDrop,
    Fingerprint,
    RequestKeyField,
    agreement,
)
from approver_gui.ui.coordinator.setup.authority_dialogs import (
    AuthoritiesDialog,
    AuthorityContext,
    ImportDialog,
    MakeDialog,
)
from approver_gui.ui.coordinator.setup.dialogs import PasteDialog
from approver_gui.ui.coordinator.setup.step_panel import (
    FinalDialog,
    SetupController,
    SetupDialog,
    StepPanel,
)
from approver_gui.ui.dialogs import SecretField, ask_file, ask_files, ask_folder, ask_new_file
from approver_gui.ui.fields import ComboBox, FileField
from approver_gui.ui.layouts import FlowLayout, hbox, widget_of
from approver_gui.ui.panels import MessagePanel
from approver_gui.ui.password_fields import KeyringStatus
from approver_gui.ui.tables import Column
from approver_gui.ui.theme import fixed_font, tr, translate
from approver_gui.ui.widgets import Label, button, set_property, shortened

# --- Verify ------------------------------------------------------------------------------

UNKNOWN_ROOT = "C4"
"""The ID of the check that stops on an unknown, unconfirmed root certificate."""


class VerifyPanel(StepPanel):
    """The panel that shows all certificate checks.

    A warning can be accepted with a reason, but a stop cannot.
    """

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "These checks confirm that genuine hardware issued the HSM's certificate, that"
            " AWS and the manufacturer certified that hardware, and that the CSR contains"
            " the HSM's own key. Complete them before you initialise the cluster."
        )
        super().__init__(SetupStep.VERIFY, acts, tr("Verify that the HSM is genuine"), about)
        self.checks = ChecksTable()
        self.roots = {
            Root.AWS: Fingerprint(tr("AWS root certificate")),
            Root.MANUFACTURER: Fingerprint(tr("Manufacturer root certificate")),
        }
        self._unknown: dict[Root, CertificateFile] = {}
        self.other = button(tr("Use another manufacturer root..."), self._on_other)
        self.reason = QLineEdit(maxLength=500)
        self.reason.setPlaceholderText(
            tr("For example: expired, but valid at the time of issue")
        )
        self.why = Fields(self.enable, self._press)
        self.why.add(tr("Reason for accepting the warnings"), self.reason)
        self.fill(
            *self.roots.values(), self.checks, self.why, widget_of(FlowLayout(self.other))
        )
        self.first = self.reason

    def draw(self, facts: Facts) -> None:
        self.checks.show_findings(facts.findings)
        is_unknown = any(finding.check_id == UNKNOWN_ROOT for finding in facts.stops)
        compared = {digits for _root, digits in facts.noted.confirmed_roots}
        self._unknown = {
            root: certificate
            for root in self.roots
            if is_unknown
            and (certificate := _root_file(facts, root))
            and certificate.fingerprint.hex() not in compared
        }
        for root, shown in self.roots.items():
            asked = self._unknown.get(root)
            shown.show_fingerprint(asked.fingerprint if asked else None)
        if self._unknown and all(finding.check_id == UNKNOWN_ROOT for finding in facts.stops):
            message = tr(
                "Approver GUI does not recognise the root certificates below. Compare their"
                " fingerprints with those that their owners publish through another channel."
                " All other checks depend on these roots."
            )
            self.missing.tell(message, "stop")
        self.other.setVisible(is_unknown)
        self.why.setVisible(bool(facts.open_doubts) and not facts.stops)

    def is_open(self) -> bool:
        """Return whether a root certificate or a warning still needs the user's review."""
        return super().is_open() or bool(self._unknown)

    def act_words(self) -> str:
        if Root.AWS in self._unknown:
            return tr("Compare the AWS root...")
        if self._unknown:
            return tr("Compare the manufacturer's root...")
        doubts = len(self.acts.facts.open_doubts)
        if not doubts or self.acts.facts.stops:
            return ""
        return tr("Accept warnings ({count})").format(count=doubts)

    def lacks(self) -> str:
        if not self.act_words() or self._unknown or is_reason(self.reason.text()):
            return ""
        return tr(
            "Explain why the warnings are acceptable. The reason appears in the journal and"
            " the report."
        )

    def act(self) -> None:
        if self._unknown:
            root, certificate = next(iter(self._unknown.items()))
            RootDialog(self.acts, root, certificate, self).open()
        else:
            reason = self.reason.text().strip()
            self.run(lambda flow: flow.accept_doubts(reason))

    def _on_other(self) -> None:
        if path := ask_file(self, tr("Root certificate (PEM)")):
            self.run(lambda flow: flow.take_root(Root.MANUFACTURER, path))


def _root_file(facts: Facts, root: Root) -> CertificateFile | None:
    name = ROOT_FILE_NAMES[root]
    return next((file for file in facts.papers if file.file == name), None)


class RootDialog(SetupDialog):
    """A dialog that compares an unknown root with a fingerprint from another source."""

    is_complete = SetupDialog.is_filled_in

    def __init__(
        self, acts: SetupController, root: Root, paper: CertificateFile, parent: QWidget | None
    ) -> None:
        question = tr("Is this root certificate genuine?")
        label = tr("Trust this root certificate")
        super().__init__(acts, question, label, parent, role="stop")
        self._root, self._root_file = root, paper
        text = tr(
            "Approver GUI does not recognise the root certificate {subject}. Get its SHA-256"
            " fingerprint from its owner through another channel, such as their website, by"
            " telephone or on paper. Never take it from the same source as the file."
        )
        self.note(text.format(subject=paper.subject))
        if acts.target and acts.target.is_rehearsal:
            text = tr(
                "This is a rehearsal, so its roots are not published. To practise, type the"
                " fingerprint shown here."
            )
            self.note(text)
        self.shown = Fingerprint(tr("Fingerprint of the file"))
        self.shown.show_fingerprint(paper.fingerprint)
        self.put_above(self.shown)
        self.typed = self.field(
            tr("Fingerprint from the other source"), QLineEdit(maxLength=200)
        )
        set_property(self.typed, "fixed", value=True)
        self.agreement = Label(role="muted", wrap=True)
        self.put_below(self.agreement)
        self.typed.textChanged.connect(lambda _text: self._look())
        self._look()

    def _look(self) -> None:
        self.agreement.show_text(agreement(self.typed.text(), self._root_file.fingerprint))

    def act(self) -> None:
        typed = self.typed.text()
        self.do(lambda flow: flow.confirm_root(self._root, typed))


# --- Certificate files -------------------------------------------------------------------


class CertificateFilesPanel(StepPanel):
    """The panel that imports the CSR and certificates, without verifying them yet."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "You need the cluster CSR, the certificates of its HSM and both root certificates,"
            " with the file names that AWS uses. Copies are stored next to the journal."
        )
        ask = tr("Get the CSR and certificates")
        super().__init__(SetupStep.PAPERS, acts, ask, about)
        self.files = button(tr("Choose files..."), self._choose_files)
        self.folder = button(tr("Choose a folder..."), self._choose_folder)
        self.paste = button(tr("Paste text..."), self._paste)
        text = tr("Drop the certificate files or their folder here")
        self.drop = FilesDrop(text, self.files, self.folder, self.paste)
        self.drop.dropped.connect(self.take)
        self.lines = CommandLines()
        self.there = TitledTable[CertificateFile](
            tr("Imported files"),
            (
                Column(tr("File"), lambda file: file.file),
                Column(tr("Subject"), lambda file: file.subject),
                Column(tr("Expires"), _day),
                Column(
                    tr("SHA-256"), lambda file: file.fingerprint.hex()[:16], font=fixed_font()
                ),
            ),
            tr("No files yet."),
        )
        self.fill(self.lines, self.drop, self.there)
        self.first = self.files

    def draw(self, facts: Facts) -> None:
        is_manual = facts.way is ControlPlaneKind.BY_HAND
        location = by_hand.AwsLocation(self.acts.target.region if self.acts.target else "")
        lines = by_hand.fetch_certificates(location, facts.cluster_id) if is_manual else None
        if lines and facts.is_initialised:
            lines = by_hand.fetch_cluster_certificate(location, facts.cluster_id)
        self.lines.show_instruction(lines)
        self.there.show_rows(facts.papers)
        self.drop.setVisible(bool(facts.missing) or is_manual)
        self.first = self.files if is_manual else self.primary

    def act_words(self) -> str:
        match self.acts.facts.way:
            case ControlPlaneKind.AWS:
                return tr("Fetch the certificates from AWS")
            case ControlPlaneKind.EMBEDDED:
                return tr("Fetch the certificates from the embedded cluster")
            case _:
                return ""

    def act(self) -> None:
        self.run(lambda flow: flow.fetch_papers())

    def take(self, paths: list[Path]) -> None:
        if paths and self.acts.flow:
            self.run(lambda flow: flow.take_files(paths))

    def _paste(self) -> None:
        dialog = PasteDialog(self)
        dialog.open_for(
            lambda pasted: self.acts.do(
                lambda flow: flow.take_pasted(*pasted), dialog.succeed, dialog.fail
            )
        )

    def _choose_files(self) -> None:
        self.take(ask_files(self, tr("Certificate files")))

    def _choose_folder(self) -> None:
        if chosen := ask_folder(self, tr("Folder with the certificate files")):
            self.take([chosen])


def _day(certificate: CertificateFile) -> str:
    return utc(certificate.valid_until)[:10] if certificate.valid_until else ""


# --- Initialise --------------------------------------------------------------------------


class InitialisePanel(StepPanel):
    """The panel that shows the certificates to be sent and asks twice to confirm."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The signed certificate and the issuing certificate are sent to the cluster. The"
            " cluster then belongs to you, and these certificates can never be replaced."
        )
        ask = tr("Initialise the cluster permanently")
        super().__init__(SetupStep.INITIALISE, acts, ask, about)
        self.signed = Fingerprint(tr("Signed certificate"))
        self.issuer = Fingerprint(tr("Issuing certificate"))
        self.lines = CommandLines()
        self.fill(self.signed, self.issuer, self.lines)
        self.add_look_again()

    def draw(self, facts: Facts) -> None:
        self.signed.show_fingerprint(facts.signed.fingerprint if facts.signed else None)
        certificate = facts.issuer.paper if facts.issuer else None
        template = tr("Issuing certificate of {subject}")
        caption = template.format(subject=certificate.subject) if certificate else ""
        self.issuer.show_fingerprint(certificate.fingerprint if certificate else None, caption)
        flow, lines = self.acts.flow, None
        is_by_hand = facts.way is ControlPlaneKind.BY_HAND
        if flow and is_by_hand and facts.noted.attempt is not InitialisationAttempt.NONE:
            where = by_hand.AwsLocation(flow.target.region, folder=flow.folder)
            lines = by_hand.initialise(where, facts.cluster_id)
        self.lines.show_instruction(lines)
        self.again.setVisible(flow is not None and not facts.is_initialised)

    def act_words(self) -> str:
        template = tr("Initialise {cluster}...")
        if self.acts.facts.way is ControlPlaneKind.BY_HAND:
            template = tr("Initialise {cluster} manually...")
        return template.format(cluster=self.acts.facts.cluster_id)

    def act(self) -> None:
        InitialiseDialog(self.acts, self).open()


class InitialiseDialog(FinalDialog):
    """A dialog that shows both fingerprints and requires the cluster ID to be typed."""

    def __init__(self, acts: SetupController, parent: QWidget | None) -> None:
        facts = acts.facts
        self._by_hand = facts.way is ControlPlaneKind.BY_HAND
        question = tr("Initialise {cluster} permanently?").format(cluster=facts.cluster_id)
        label = tr("Show the commands") if self._by_hand else tr("Initialise the cluster")
        super().__init__(acts, facts.cluster_id, question, label, parent)
        text = tr(
            "This cannot be undone. First read aloud the comparison words of both"
            " fingerprints, and ask the people responsible for these certificates to confirm"
            " them."
        )
        self.note(text)
        for caption, certificate in (
            (tr("Signed certificate"), facts.signed),
            (tr("Issuing certificate"), facts.issuer.paper if facts.issuer else None),
        ):
            shown = Fingerprint(caption)
            shown.show_fingerprint(certificate.fingerprint if certificate else None)
            self.put_above(shown)

    def act(self) -> None:
        typed = self.typed.text().strip()
        if self._by_hand:
            self.do(lambda flow: flow.begin_by_hand(typed))
        else:
            self.do(lambda flow: flow.initialise(typed))


# --- Signing on another computer ---


class SignOnOtherMachineDialog(SetupDialog):
    """A dialog that saves the CSR, then imports the signed and issuing certificates.

    It can be closed between these steps, while the CSR is signed elsewhere.
    """

    def __init__(self, panel: StepPanel) -> None:
        question, controller = tr("Sign the CSR on another computer"), panel.acts
        super().__init__(controller, question, tr("Import both"), panel)
        self._said = panel.said
        text = tr(
            "1. Save the CSR with the certificates that prove its origin, and take them to the"
            " computer that has the CA's key. On that computer, run approver-gui cluster"
            " sign-csr or your CA's own software."
        )
        self.note(text)
        self.save = button(tr("Save the CSR..."), self._on_save)
        self.key = Fingerprint(
            tr("CSR key fingerprint, to compare on the other computer"), LEAST_WORDS
        )
        # Show the fingerprint for reading aloud only once the CSR is verified as the HSM's.
        request = controller.facts.request if controller.facts.is_verified else None
        self.key.show_fingerprint(request.key_fingerprint if request else None)
        text = tr(
            "2. Bring back the signed certificate, and the issuing certificate with its chain"
            " up to the root. They are checked against the CSR before they are imported."
        )
        self.put_above(hbox(self.save, None), self.key, Label(text, wrap=True))
        self.signed = FileField(tr("Signed certificate"), self)
        self.issuer = FileField(tr("Issuing certificate (customerCA.crt)"), self)
        self.above = FileField(tr("Certificate chain (optional)"), self)

    def lacks(self) -> str:
        return self.signed.lacks() or self.issuer.lacks()

    def act(self) -> None:
        signed, issuer = self.signed.path or Path(), self.issuer.path or Path()
        above = self.above.path
        self.do(lambda flow: flow.take_signed(signed, issuer, above))

    def _on_save(self) -> None:
        name = f"{self._acts.facts.cluster_id}_{FILE_NAMES[CertificateRole.CSR]}"
        if path := ask_new_file(self, tr("Save the CSR"), name):
            message = tr("The CSR and its supporting certificates were saved to {path}").format(
                path=path.parent
            )
            save = partial(SetupFlow.save_request, path=path, with_papers=True)
            self.trouble.show_trouble(None)
            self._acts.do(save, lambda _none: self._said.emit(message), self.fail)


def add_elsewhere(panel: StepPanel) -> QPushButton:
    label = tr("Sign elsewhere...")
    return panel.add_button(label, lambda: SignOnOtherMachineDialog(panel).open())


# --- Issuing certificate ---


class AuthorityPanel(StepPanel):
    """The panel for choosing the CA that will sign the cluster CSR."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The key of this certificate signs the cluster's certificate. Every host that"
            " uses the cluster gets the issuing certificate as customerCA.crt. It should be"
            " valid for ten years, and its key should be protected like an approver's key."
        )
        super().__init__(SetupStep.AUTHORITY, acts, tr("Choose the issuing certificate"), about)
        self._ca_infos: tuple[CaInfo, ...] = ()
        self._keyring = KeyringStatus(acts.context.worker, lambda: self._flow().keyring_name())
        self.choice = Fields(self.enable)
        self.which = self.choice.add(tr("CA on this computer"), ComboBox())
        self.warning = MessagePanel("doubt")
        self.shown = Fingerprint(tr("Issuing certificate"))
        self.all = button(tr("CAs on this computer..."), self._on_all)
        self.fill(self.choice, self.warning, self.shown, hbox(self.all, None))
        make, bring = tr("Create CA..."), tr("Import CA...")
        self.make = self.add_button(make, lambda: MakeDialog(self._context(), self).open())
        self.bring = self.add_button(bring, lambda: ImportDialog(self._context(), self).open())
        self.elsewhere = add_elsewhere(self)
        self.take = self.add_button(tr("Import certificate..."), self._on_take)
        self.first = self.which
        for changed in (acts.opened, acts.authorities_changed):
            changed.connect(self.look)
        self.look()

    def look(self) -> None:
        if self.acts.flow:
            self.acts.do(lambda flow: flow.authorities(), self._show_cards)

    def _show_cards(self, ca_infos: tuple[CaInfo, ...]) -> None:
        self._ca_infos = ca_infos
        self.which.clear()
        for ca_info in ca_infos:
            subject, until = safe_text(ca_info.subject), utc(ca_info.valid_until)[:10]
            label = tr("{name}: {subject}, expires {until}")
            label = label.format(name=ca_info.name, subject=subject, until=until)
            self.which.addItem(shortened(label))
        if self.facts:
            self.draw(self.facts)
        self.enable()

    def draw(self, facts: Facts) -> None:
        can_choose = not facts.is_initialised
        self.choice.setVisible(bool(self._ca_infos) and can_choose)
        set_property(self.make, "role", "" if self._ca_infos or facts.issuer else "primary")
        for control in (self.make, self.bring, self.all, self.elsewhere):
            control.setVisible(can_choose)
        self.take.setVisible(facts.is_initialised and facts.issuer is None)
        issuer = facts.issuer
        caption = safe_text(issuer.paper.subject) if issuer else ""
        if issuer and issuer.above:
            above = ", ".join(safe_text(parent_ca.subject) for parent_ca in issuer.above)
            caption = tr("{subject}, issued by {above}").format(subject=caption, above=above)
        self.shown.show_fingerprint(issuer.paper.fingerprint if issuer else None, caption)
        self.warning.tell(translate(issuer.warning if issuer else None))

    def is_open(self) -> bool:
        """Return whether a CA can be chosen. This is possible only before initialisation."""
        return self.acts.flow is not None and not self.acts.facts.is_initialised

    def act_words(self) -> str:
        ca_info = self._chosen()
        return tr("Choose {name}").format(name=shortened(ca_info.name)) if ca_info else ""

    def act(self) -> None:
        if ca_info := self._chosen():
            self.run(lambda flow: flow.choose_authority(ca_info.name))

    def _chosen(self) -> CaInfo | None:
        at = self.which.currentIndex()
        return self._ca_infos[at] if 0 <= at < len(self._ca_infos) else None

    def _context(self) -> AuthorityContext:
        flow = self._flow()
        return AuthorityContext(
            run=lambda job, done, failed: self.acts.do(lambda _flow: job(), done, failed),
            make=flow.make_authority,
            import_pair=flow.import_authority,
            is_chosen=True,
            keyring=self._keyring,
            names=tuple(ca_info.name for ca_info in self._ca_infos),
            made=self.look,
        )

    def _on_all(self) -> None:
        if ports := self.acts.context.office:
            changed = self.acts.authorities_changed.emit
            AuthoritiesDialog(self.acts.context, ports, changed, self).open()

    def _flow(self) -> SetupFlow:
        if self.acts.flow is None:
            raise AssertionError(
                "the buttons are available only after a cluster has been chosen"
            )
        return self.acts.flow

    def _on_take(self) -> None:
        if path := ask_file(self, tr("Issuing certificate (customerCA.crt)")):
            self.run(lambda flow: flow.take_issuer(path))


# --- Sign --------------------------------------------------------------------------------


class SignPanel(StepPanel):
    """The panel that signs the CSR and checks the certificate before storing it."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The CA's key is unlocked for this signature only. The certificate is checked"
            " against the CSR and the issuing certificate before it is stored."
        )
        super().__init__(SetupStep.SIGN, acts, tr("Sign the cluster CSR"), about)
        self.fields = Fields(self.enable, self._press)
        self.passphrase = self.fields.add(tr("CA passphrase"), SecretField())
        self.key = self.fields.add(tr("CSR key fingerprint"), RequestKeyField())
        self.checks = ChecksTable()
        self.shown = Fingerprint(tr("Signed certificate"))
        self.lost = MessagePanel("next")
        self.fill(self.fields, self.lost, self.checks, self.shown)
        self.elsewhere = add_elsewhere(self)
        self.carry = self.add_button(tr("Save both certificates..."), self._on_carry)
        self.first = self.passphrase

    def draw(self, facts: Facts) -> None:
        self.checks.show_findings(facts.signed_findings)
        self.shown.show_fingerprint(facts.signed.fingerprint if facts.signed else None)
        self.fields.setVisible(self._has_local_issuer() and self.is_open())
        self.fields.form.setRowVisible(self.key, facts.is_request_alone)
        self.elsewhere.setVisible(not facts.is_initialised and not facts.is_request_alone)
        is_by_hand = facts.way is ControlPlaneKind.BY_HAND and not facts.is_initialised
        is_made_here = self._has_local_issuer() and facts.signed is not None
        self.carry.setVisible(is_by_hand and is_made_here)

    def is_open(self) -> bool:
        """Return whether the CSR can be signed.

        It can be signed if no certificate has been issued for it yet, or if the issued
        certificate fails the checks against the current issuer.
        """
        facts, view = self.acts.facts, self.view
        if facts.is_initialised or (facts.signed_findings and not _is_stopped(facts)):
            return False
        is_reached = view is not None and view.standing is not StepStatus.LATER
        return is_reached or facts.is_request_alone

    def _has_local_issuer(self) -> bool:
        issuer = self.acts.facts.issuer
        return issuer is not None and bool(issuer.name)

    def act_words(self) -> str:
        issuer = self.acts.facts.issuer
        if issuer is None or not issuer.name:
            return ""
        template = tr("Sign the CSR with {name}")
        if self.acts.facts.signed:
            template = tr("Sign again with {name}")
        return template.format(name=shortened(issuer.name))

    def lacks(self) -> str:
        if not self.passphrase.text():
            return tr("Enter the CA passphrase.")
        if self.acts.facts.is_request_alone and not self.key.text().strip():
            return tr("Enter the CSR key fingerprint as shown on the other computer.")
        return ""

    def act(self) -> None:
        secret, key = self.passphrase.take(), self.key.text()
        self.lost.tell("")
        self.run(
            lambda flow: flow.sign_csr(secret, key), failed=self._on_failed, secrets=(secret,)
        )

    def _on_failed(self, error: ApproverError) -> None:
        """If the passphrase was wrong, explain what to do if it has been lost."""
        self.passphrase.setFocus()
        if isinstance(error, WrongPassphraseError):
            message = tr(
                "If the passphrase is lost, go back to the previous step and create another"
                " CA. You can change the CA until the cluster is initialised."
            )
            self.lost.tell(message)

    def _on_carry(self) -> None:
        signed = self.acts.facts.signed
        name = signed.file if signed else ""
        if path := ask_new_file(self, tr("Save the signed certificate"), name):
            message = tr("Both certificates were saved to {path}").format(path=path.parent)
            self.run(lambda flow: flow.save_signed(path), lambda _: self.said.emit(message))


def _is_stopped(facts: Facts) -> bool:
    return worst_verdict(facts.signed_findings) is Verdict.STOP
