# SPDX-License-Identifier: Apache-2.0
"""Dialogs that manage the issuing CAs on this computer."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.features.setup.authority_management import (
    BACKUP_SUFFIX,
    AuthorityManager,
    backup_certificate_path,
    inspect_ca_backup,
)
from approver_gui.features.setup.csr_signing import ReviewedCsr, review_csr, sign_and_save
from approver_gui.features.setup.flow import (
    LEAST_WORDS,
    AuthorityInventory,
    CaInfo,
    Subject,
    authority_manager,
)
from approver_gui.flows.approving.own_keys.custody import LastBackup, require_other_name
from approver_gui.flows.approving.own_keys.key_management import KeyBackupFile
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.keys.store import Protection
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, utc
from approver_gui.ui.controls.dialogs import (
    PlainDialog,
    SecretField,
    TaskDialog,
    ask_file,
    ask_new_file,
    if_open,
)
from approver_gui.ui.controls.fields import ComboBox, FileField, NumberField
from approver_gui.ui.controls.keyboard.secret_input import withdraw_notice
from approver_gui.ui.controls.layouts import FlowLayout, vbox
from approver_gui.ui.controls.page_stack import ScrollArea
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.passwords.keyring_status import KeyringStatus
from approver_gui.ui.controls.passwords.passphrase_dialog import PassphraseDialog
from approver_gui.ui.controls.passwords.password_fields import (
    KeyProtectionFields,
    NameField,
    ProtectionField,
)
from approver_gui.ui.controls.passwords.recovery_code import (
    BackupSecretFields,
    RecoveryCodeDialog,
)
from approver_gui.ui.controls.tables import Column, verdict_column
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import CheckBox, Label, button, shortened
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.cluster.cluster_details import TitledTable
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.fields import ChecksTable, Fingerprint, RequestKeyField

# --- Creating or importing a CA ---

YEARS = 10
MOST_YEARS = 30


class AuthorityDialog(TaskDialog):
    """The base dialog for a new CA's name, key protection and passphrase."""

    is_complete = TaskDialog.is_filled_in

    def __init__(self, question: str, button_text: str, owner: AuthoritiesDialog) -> None:
        super().__init__(question, button_text, owner)
        self._owner = owner

    def add_passphrase_and_name(self) -> None:
        self.seal = KeyProtectionFields(self, self._owner.keyring, tr("Passphrase"))
        self.passphrase, self.alone = self.seal.passphrase, self.seal.protection.alone
        self.name = self._owner.add_name_field(self)
        self.unsaved_fields = (self.name, self.passphrase.first)
        self._owner.keyring.check()

    def missing_input(self) -> str:
        return self.name.missing_input() or self.seal.missing_input()

    def run(self, job: Callable[[], object], *secrets: Secret) -> None:
        message = tr(
            "The CA was created. Back it up, because nothing more can be signed if its key is"
            " lost."
        )
        self._owner.carry_out(self, job, message, *secrets)


class NewAuthorityDialog(AuthorityDialog):
    """The base dialog for a new CA key and the subject of its certificate.

    Subclasses implement ``make`` to create the CA.
    """

    def __init__(
        self, question: str, button_text: str, about: str, owner: AuthoritiesDialog
    ) -> None:
        super().__init__(question, button_text, owner)
        self.note(about)
        self.common_name = QLineEdit(maxLength=64)
        self.organisation = QLineEdit(maxLength=64)
        self.country = QLineEdit(maxLength=2, placeholderText="DE")
        self.add_passphrase_and_name()
        self.field(tr("Common Name (CN)"), self.common_name)
        self.field(tr("Organisation (optional)"), self.organisation, optional=True)
        self.field(tr("Country (optional)"), self.country, optional=True)

    def submit(self) -> None:
        names = self.common_name.text().strip(), self.organisation.text().strip()
        try:
            subject = Subject(*names, country=self.country.text().strip().upper())
        except RefusedError as error:
            self.fail(error)
        else:
            self.make(self.name.typed, subject, self.alone.protection)

    def make(self, name: str, subject: Subject, protection: Protection) -> None:
        raise NotImplementedError


class MakeDialog(NewAuthorityDialog):
    """A dialog that creates a root CA."""

    def __init__(self, owner: AuthoritiesDialog) -> None:
        about = tr(
            "An RSA-3072 key and a self-signed certificate are generated on this computer, and"
            " the key is encrypted with your passphrase. To keep the key on an offline"
            " computer, create the CA and sign the CSR there."
        )
        super().__init__(tr("Create CA"), tr("Create CA"), about, owner)
        self.years = self.field(tr("Validity in years"), NumberField(1, MOST_YEARS, YEARS))

    def make(self, name: str, subject: Subject, protection: Protection) -> None:
        secret = self.passphrase.secret()
        years = self.years.value()
        make = self._owner.manager.make
        self.run(partial(make, name, secret, protection, subject, years=years), secret)


class ImportDialog(AuthorityDialog):
    """A dialog that imports the key and certificate of an existing CA."""

    def __init__(self, owner: AuthoritiesDialog) -> None:
        super().__init__(tr("Import CA"), tr("Import CA"), owner)
        self.note(tr("The original files are not changed. Keep the key file locked away."))
        self.key = FileField(tr("Key (PEM)"), self)
        self.certificate = FileField(tr("Issuing certificate (PEM)"), self)
        self.old = self.field(tr("Key file passphrase"), SecretField(), optional=True)
        self.old.setPlaceholderText(tr("Leave empty if the file has none"))
        self.add_passphrase_and_name()
        self.old.setFocus()

    def missing_input(self) -> str:
        return (
            self.key.missing_input()
            or self.certificate.missing_input()
            or super().missing_input()
        )

    def submit(self) -> None:
        name = self.name.typed
        chosen = self.alone.protection
        key = self.key.path or Path()
        certificate = self.certificate.path or Path()
        old = self.old.secret()
        new = self.passphrase.secret()
        import_pair = partial(
            self._owner.manager.import_pair, name, key, old or None, certificate
        )
        self.run(partial(import_pair, passphrase=new, protection=chosen), old, new)


# --- Subordinate CAs ---


class RequestCertificateDialog(NewAuthorityDialog):
    """A dialog that generates the key of a subordinate CA and saves its CSR."""

    def __init__(self, owner: AuthoritiesDialog) -> None:
        about = tr(
            "An RSA-3072 key is generated on this computer and encrypted with your passphrase."
            " To get its certificate, send the CSR file to a parent CA, such as your"
            " company's."
        )
        label = tr("Create CA and save CSR...")
        super().__init__(tr("Create a subordinate CA"), label, about, owner)

    def make(self, name: str, subject: Subject, protection: Protection) -> None:
        path = ask_new_file(self, tr("Save the CSR"), f"{name}.csr")
        if path is None:
            self.finish_step()
            return
        secret = self.passphrase.secret()
        ask = self._owner.manager.below.ask
        message = tr("Saved to {path}").format(path=path)
        action = partial(ask, name, secret, protection, subject, path)
        self._owner.carry_out(self, action, message, secret)


class SignCaRequestDialog(TaskDialog):
    """A dialog that signs another CA's CSR with the named local CA."""

    is_complete = TaskDialog.is_filled_in

    def __init__(self, name: str, owner: AuthoritiesDialog) -> None:
        question = tr("Sign another CA's CSR with {name}").format(name=name)
        super().__init__(question, tr("Sign and save the certificate..."), owner)
        self._name = name
        self._owner = owner
        text = tr(
            "The other CA will be able to sign cluster certificates, but not CA"
            " certificates. If someone replaced the CSR file in transit, they would gain"
            " that ability. To prevent this, type the CSR's key fingerprint as shown on the"
            " other computer. Get it in person, by phone or on paper."
        )
        self.note(text)
        self.passphrase = self.field(tr("CA passphrase"), SecretField())
        self.request = FileField(tr("Other CA's CSR"), self)
        self.key = self.field(tr("CSR key fingerprint"), RequestKeyField())
        self.years = self.field(tr("Validity in years"), NumberField(1, MOST_YEARS, YEARS))
        self.unsaved_fields = (self.key,)

    def missing_input(self) -> str:
        return self.request.missing_input() if self.passphrase.text() else ""

    def submit(self) -> None:
        request = self.request.path or Path()
        name = request.with_suffix(".crt").name
        path = ask_new_file(self, tr("Save the certificate"), name)
        if path is None:
            self.finish_step()
            return
        key = self.key.text()
        years = self.years.value()
        secret = self.passphrase.take()
        message = tr("The certificate and its chain were saved to {path}").format(path=path)
        certify = self._owner.manager.below.certify
        action = partial(certify, self._name, secret, request, key, path, years=years)
        self._owner.carry_out(self, action, message, secret)


class ImportCaCertificateDialog(TaskDialog):
    """A dialog that imports the certificate issued for the named subordinate CA."""

    def __init__(self, name: str, owner: AuthoritiesDialog) -> None:
        question = tr("Import the certificate for {name}").format(name=name)
        super().__init__(question, tr("Import"), owner)
        self._name = name
        self._owner = owner
        text = tr(
            "A cluster also needs the certificate chain up to the root. If the certificate"
            " file includes the chain, you do not need a second file."
        )
        self.note(text)
        self.certificate = FileField(tr("Certificate"), self)
        self.chain = FileField(tr("Certificate chain (optional)"), self)

    def missing_input(self) -> str:
        return self.certificate.missing_input()

    def submit(self) -> None:
        path = self.certificate.path or Path()
        attach = self._owner.manager.attach
        message = tr("{name} can now sign cluster certificates").format(name=self._name)
        action = partial(attach, self._name, path, self.chain.path)
        self._owner.carry_out(self, action, message)


# --- Backups ---


class RestoreAuthorityDialog(TaskDialog):
    """A dialog that restores a CA from its backup and the certificate file next to it."""

    enter_submits = True
    is_complete = TaskDialog.is_filled_in

    def __init__(self, backup: KeyBackupFile, owner: AuthoritiesDialog) -> None:
        super().__init__(tr("Restore a CA from a backup"), tr("Restore CA"), owner)
        self._path = backup.path
        self._owner = owner
        self.note(tr("Restoring from {path}.").format(path=backup.path))
        for row in owner.list.model.rows:
            if row.key == backup.fingerprint:
                self.note(tr("This CA is already listed as {name}.").format(name=row.name))
        self.secrets = BackupSecretFields(self)
        self.certificate = FileField(tr("Certificate"), self)
        self.name = owner.add_name_field(self, backup.name)
        self.protection = ProtectionField(owner.keyring, self.refresh)
        self.put_below(self.protection)
        self.unsaved_fields = (self.secrets.code,)
        if (certificate := backup_certificate_path(backup.path)).is_file():
            self.certificate.take(certificate)
        owner.keyring.check()

    def missing_input(self) -> str:
        return (
            self.certificate.missing_input()
            or self.name.missing_input()
            or self.protection.missing_input()
        )

    def submit(self) -> None:
        secrets = self.secrets.passphrase.secret(), Secret(self.secrets.code.text())
        files = self._path, self.certificate.path or Path()
        name = self.name.typed
        protection = self.protection.alone.protection
        restore = self._owner.manager.restore
        action = partial(restore, *files, *secrets, name=name, protection=protection)
        message = tr("{name} was restored from its backup").format(name=name)
        self._owner.carry_out(self, action, message, *secrets)

    def fail(self, error: ApproverError) -> None:
        super().fail(error)
        self.secrets.focus_suspect(error)


# --- CA list ---

WIDE = (860, 540)
"""The initial size of the dialog in pixels, at the default font size."""


@dataclass(frozen=True, slots=True)
class AuthorityRow:
    """One row of the CA list.

    If ``ca_info`` is None, the CA has no certificate and may be waiting for one.
    """

    name: str
    ca_info: CaInfo | None
    key: bytes
    is_waiting: bool = False
    backup: LastBackup | None = None

    @property
    def can_back_up(self) -> bool:
        return self.ca_info is not None and self.ca_info.protection is not Protection.CARD


class AuthoritiesDialog(PlainDialog):
    """A dialog for listing, creating and backing up CAs, and signing another CA's CSR."""

    def __init__(
        self,
        context: CoordinatorContext,
        setup_dependencies: SetupDependencies,
        changed: Callable[[], None],
        parent: QWidget | None,
    ) -> None:
        super().__init__(tr("Issuing CAs"), parent, *WIDE)
        self._context = context
        self._changed = changed
        self.manager = authority_manager(setup_dependencies)
        self.keyring = KeyringStatus(context.worker, self.manager.keyring_name)
        columns: tuple[Column[AuthorityRow], ...] = (
            Column(tr("Name"), lambda row: row.name),
            verdict_column(tr("Backup"), _backup, _backup_verdict),
            Column(tr("Certificate"), _certificate),
            Column(tr("Issued by"), _issuer),
            Column(tr("Expires"), _until),
        )
        title = tr("Issuing CAs on this computer")
        nothing = tr("There are no CAs yet.")
        self.list = TitledTable(title, columns, nothing)
        self.list.view.selectionModel().selectionChanged.connect(lambda *_: self._render())
        self.status_panel = MessagePanel("good")
        self.warning = MessagePanel("doubt")
        self.unusable = MessagePanel("doubt")
        self.shown = Fingerprint(tr("Issuing certificate"), LEAST_WORDS)
        self.message_bar = MessageBar()
        self.make = button(tr("Create CA..."), lambda: MakeDialog(self).open())
        self.ask = button(
            tr("Create subordinate CA..."), lambda: RequestCertificateDialog(self).open()
        )
        self.bring = button(tr("Import CA..."), lambda: ImportDialog(self).open())
        self.complete = button(tr("Import certificate..."), self._on_complete)
        self.request = button(tr("Save CSR..."), self._on_request)
        self.certify = button(tr("Sign another CA's CSR..."), self._on_certify)
        self.export = button(tr("Save certificate..."), self._on_export)
        self.back_up = button(tr("Back up..."), self._on_back_up)
        self.restore = button(tr("Restore a backup..."), self.restore_ca)
        self.finish = button(tr("Close"), self.reject)
        about = tr(
            "A CA signs certificates for clusters or for other CAs. This lets you keep a"
            " root CA's key on an offline computer while a subordinate CA signs the cluster"
            " certificates."
        )
        intro = Label(about, role="muted", wrap=True)
        panels = (self.message_bar, self.status_panel, self.warning, self.unusable, self.shown)
        buttons = FlowLayout(
            self.back_up, self.complete, self.request, self.certify, self.export
        )
        content = vbox(None, intro, self.list, buttons, *panels, None, spacing=16)
        line = FlowLayout(self.make, self.ask, self.bring, self.restore, self.finish, apart=1)
        vbox(self, ScrollArea(content), line, spacing=16, margin=24, grows=0)
        self._render()
        self.refresh()

    def refresh(self) -> None:
        self._context.worker.run(
            lambda: (self.manager.inventory(), self.manager.known_backups()),
            if_open(self, lambda result: self._show(*result)),
            if_open(self, self.message_bar.show_error),
        )

    def choose(self, name: str) -> None:
        names = [row.name for row in self.list.model.rows]
        if name in names:
            self.list.view.selectRow(names.index(name))

    @property
    def chosen(self) -> AuthorityRow | None:
        rows = self.list.view.selectionModel().selectedRows()
        return self.list.model.rows[rows[0].row()] if rows else None

    def _show(self, inventory: AuthorityInventory, backups: Mapping[str, LastBackup]) -> None:
        before = self.chosen
        known = {row.name for row in self.list.model.rows}
        lines = [
            AuthorityRow(ca.name, ca, ca.key_fingerprint, backup=backups.get(ca.name))
            for ca in inventory.ca_infos
        ]
        lines += [
            AuthorityRow(key.name, None, key.fingerprint, key.name in inventory.waiting)
            for key in inventory.unfinished
        ]
        lines.sort(key=lambda row: row.name)
        self.list.show_rows(lines)
        if lines:
            added = (row for row in lines if row.name not in known)
            self.choose(next(added, before or lines[0]).name)
        template = tr("Cannot use {file}: {reason}")
        problems = (
            template.format(file=problem.file_name, reason=translate(problem.reason))
            for problem in inventory.unusable_files
        )
        self.unusable.show_or_hide("\n".join(problems))
        self._render()

    def _render(self) -> None:
        line = self.chosen
        ca_info = line.ca_info if line else None
        is_waiting = line is not None and line.is_waiting
        self.certify.setVisible(ca_info is not None and ca_info.may_certify)
        self.export.setVisible(ca_info is not None)
        self.back_up.setVisible(line is not None and line.can_back_up)
        self.complete.setVisible(line is not None and ca_info is None)
        self.request.setVisible(is_waiting)
        self.warning.show_or_hide(translate(ca_info.warning if ca_info else None))
        digest = ca_info.fingerprint if ca_info else None
        caption = tr("CA certificate")
        if line and is_waiting:
            digest = line.key
            caption = tr("CSR key fingerprint. Read it aloud to the person who signs the CSR.")
        self.shown.show_fingerprint(digest, caption)

    def _show_status(self, message: str) -> None:
        self.message_bar.show_error(None)
        self.status_panel.show_or_hide(message)
        self.refresh()
        self._changed()

    def carry_out(
        self, dialog: TaskDialog, action: Callable[[], object], message: str, *secrets: Secret
    ) -> None:
        """Run an action for a dialog, and close the dialog only if the action succeeds."""

        def done(_answer: object) -> None:
            dialog.succeed()
            self._show_status(message)

        self._context.worker.run(action, done, dialog.fail, secrets)

    def add_name_field(self, dialog: TaskDialog, name: str = "") -> NameField:
        """Add a field to a dialog that accepts only an unused CA name."""
        require = partial(require_other_name, names=[row.name for row in self.list.model.rows])
        field = NameField(require, tr("For example, the certificate's purpose"), name)
        field.join(dialog, tr("Local name"))
        return field

    def _on_complete(self) -> None:
        if line := self.chosen:
            ImportCaCertificateDialog(line.name, self).open()

    def _on_certify(self) -> None:
        if line := self.chosen:
            SignCaRequestDialog(line.name, self).open()

    def _on_back_up(self) -> None:
        name = self.chosen.name if self.chosen else ""
        ask = partial(ask_new_file, companions=[backup_certificate_path])
        if name and (path := ask(self, tr("Save the backup"), name + BACKUP_SUFFIX)):
            question = tr("Back up CA {name}").format(name=name)
            worker = self._context.worker
            dialog = RecoveryCodeDialog(question, worker, self.manager, name, path, parent=self)
            dialog.rename(dialog.passphrase, tr("CA passphrase"))
            message = tr(
                "{name} was backed up. Keep both files: {path} and {certificate}"
            ).format(name=name, path=path, certificate=backup_certificate_path(path).name)
            dialog.accepted.connect(lambda: self._show_status(message))
            dialog.open()

    def change_passphrase(self, name: str) -> None:
        def changed(remark: Sentence | None) -> None:
            withdraw_notice(self, name)
            self.choose(name)
            done = tr("Passphrase of key {key} changed").format(key=name)
            more = tr("Back up the key again. Earlier backups still use the old passphrase.")
            self._show_status(f"{done}. {more} {translate(remark)}".strip())

        PassphraseDialog(self._context.worker, self.manager, name, changed, self).open()

    def restore_ca(self, given: Path | None = None) -> None:
        if path := given or ask_file(self, tr("Choose a backup")):
            self.message_bar.show_error(None)
            self._context.worker.run(
                partial(inspect_ca_backup, path),
                if_open(self, lambda backup: RestoreAuthorityDialog(backup, self).open()),
                if_open(self, self._fail),
            )

    def _on_request(self) -> None:
        self._save(tr("Save the CSR"), ".csr", self.manager.below.save_request)

    def _on_export(self) -> None:
        self._save(tr("Save the certificate"), ".crt", self.manager.export)

    def _save(self, title: str, ending: str, save: Callable[[str, Path], object]) -> None:
        line = self.chosen
        path = ask_new_file(self, title, f"{line.name}{ending}") if line else None
        if line is None or path is None:
            return
        message = tr("Saved to {path}").format(path=path)
        action = partial(save, line.name, path)
        self._context.worker.run(
            action,
            if_open(self, lambda _result: self._show_status(message)),
            if_open(self, self._fail, self._report_in_window),
        )

    def _fail(self, error: ApproverError) -> None:
        self.status_panel.show_or_hide("")
        self.message_bar.show_error(error)


def _certificate(row: AuthorityRow) -> str:
    if row.ca_info:
        return row.ca_info.subject
    if row.is_waiting:
        return tr("certificate requested, not yet imported")
    return tr("none (creation was interrupted)")


def _backup(row: AuthorityRow) -> str:
    if row.backup:
        template = tr("restored {date}") if row.backup.was_used else "{date}"
        if not row.backup.opens_as_now:
            template = tr("{date}, before a change of passphrase")
        return template.format(date=utc(row.backup.at)[:10])
    if row.can_back_up:
        return tr("no backup")
    return tr("key on a smart card") if row.ca_info else ""


def _backup_verdict(row: AuthorityRow) -> Verdict | None:
    if not row.can_back_up:
        return None
    return Verdict.GOOD if row.backup and row.backup.opens_as_now else Verdict.DOUBT


def _until(row: AuthorityRow) -> str:
    return utc(row.ca_info.valid_until)[:10] if row.ca_info else ""


def _issuer(row: AuthorityRow) -> str:
    if row.ca_info is None:
        return ""
    return row.ca_info.above[0].subject if row.ca_info.above else tr("self-signed root")


# --- Signing a cluster CSR ---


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
        self._worker = worker
        self._manager = manager
        self._csr: ReviewedCsr | None = None
        self._ca_infos: tuple[CaInfo, ...] = ()
        text = tr(
            "The cluster will trust this CA permanently. The CSR is checked against the HSM's"
            " certificates in the same folder."
        )
        self.note(text)
        self.file = FileField(tr("Cluster CSR"), self)
        self.file.chosen.connect(self._review)
        self.key = self.field(tr("CSR key fingerprint"), RequestKeyField())
        self.form.setRowVisible(self.key, False)
        self.authority = self.field(tr("Issuing CA"), ComboBox())
        self.authority.currentIndexChanged.connect(lambda _at: self._show_warning())
        self.passphrase = self.field(tr("CA passphrase"), SecretField())
        self.warning = MessagePanel("doubt")
        self.origin = MessagePanel("good")
        self.checks = ChecksTable()
        self.checks.hide()
        self._anyway = CheckBox(tr("Use the rehearsal's CA anyway"))
        self._anyway.hide()
        self._anyway.toggled.connect(lambda _is_on: self.refresh())
        self.put_below(self.warning, self._anyway, self.origin, self.checks)
        self.unsaved_fields = (self.key,)
        worker.run(
            manager.inventory, if_open(self, self._show_authorities), if_open(self, self.fail)
        )

    def _show_authorities(self, inventory: AuthorityInventory) -> None:
        self._ca_infos = inventory.ca_infos
        self.authority.addItems(
            [shortened(f"{ca.name}: {window_text(ca.subject)}") for ca in inventory.ca_infos]
        )
        self.refresh()

    def _show_warning(self) -> None:
        if self._ca_infos:
            expiry = self._ca_infos[self.authority.currentIndex()].warning
            rehearsal = self._rehearsal_warning()
            self.warning.show_or_hide(f"{translate(rehearsal)} {translate(expiry)}".strip())
            self._anyway.setChecked(False)
            self._anyway.setVisible(rehearsal is not None)
        self.refresh()

    def _rehearsal_warning(self) -> Sentence | None:
        ca_info = self._ca_infos[self.authority.currentIndex()]
        return self._csr.rehearsal_warnings.get(ca_info.fingerprint) if self._csr else None

    def _review(self, path: Path) -> None:
        self._show_csr(None)
        self.message_bar.show_error(None)
        self._worker.run(
            partial(review_csr, self._manager, path),
            if_open(self, self._show_csr),
            if_open(self, self.fail),
        )

    def _show_csr(self, csr: ReviewedCsr | None) -> None:
        self._csr = csr
        needs_words = csr is not None and csr.proof is None
        summary = translate(csr.summary) if csr else ""
        self.origin.show_or_hide(summary, "doubt" if needs_words else "good")
        self.checks.show_findings(csr.findings if csr else ())
        self.form.setRowVisible(self.key, needs_words)
        self._show_warning()

    def missing_input(self) -> str:
        if not self._ca_infos:
            return tr("This computer has no CA. Create or import one in Session > Issuing CAs.")
        if self._rehearsal_warning() and not self._anyway.isChecked():
            return tr("Choose another CA, or create one in Session > Issuing CAs.")
        return "" if self._csr else tr("Choose a file: {what}.").format(what=tr("Cluster CSR"))

    def submit(self) -> None:
        csr = self._csr
        name = self._ca_infos[self.authority.currentIndex()].name
        title = tr("Save the signed certificate")
        path = ask_new_file(self, title, str(csr.signed_path)) if csr else None
        if csr is None or path is None:
            self.finish_step()
            return
        secret = self.passphrase.secret()
        words = "" if csr.proof else self.key.text()
        job = partial(
            sign_and_save, self._manager, csr, name, secret, key_words=words, path=path
        )
        self._worker.run(job, lambda _none: self._on_saved(path), self.fail, (secret,))

    def _on_saved(self, path: Path) -> None:
        self.saved.emit(tr("Both certificates were saved to {path}").format(path=path.parent))
        self.passphrase.clear()
        self.succeed()
