# SPDX-License-Identifier: Apache-2.0
"""The stops of the Cluster stage, from waiting for AWS to connecting cloudhsm-cli."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPushButton

from approver_gui.cluster.port import CertificateRole
from approver_gui.errors import ApproverError, WrongPassphraseError
from approver_gui.features.setup.config import MAX_PLAN_REASON_CHARACTERS
from approver_gui.features.setup.flow import FILE_NAMES, LEAST_WORDS, HostPlan, RootOwner
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.steps import SetupStep
from approver_gui.features.setup.ui.dialogs import (
    ImportSignedDialog,
    PasteDialog,
    SkipBackupDialog,
    cluster_id_hint,
)
from approver_gui.features.setup.ui.stop_view import (
    SetupController,
    StopView,
    StopViews,
)
from approver_gui.flows.user_files import drive_name
from approver_gui.signing.approval import is_reason
from approver_gui.text import say, utc
from approver_gui.ui.controls.dialogs import (
    SecretField,
    TaskDialog,
    ask_file,
    ask_files,
    ask_folder,
)
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import FlowLayout, widget_of
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.passwords.keyring_status import KeyringStatus
from approver_gui.ui.controls.passwords.password_fields import (
    NewPassphraseField,
    ProtectionField,
)
from approver_gui.ui.controls.passwords.recovery_code import RecoveryCodeField
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import (
    CheckBox,
    Label,
    button,
    captioned,
    progress_bar,
    safe_button_text,
    set_property,
)
from approver_gui.ui.controls.worker import ignore
from approver_gui.ui.coordinator.ceremony.texts import time_of_day
from approver_gui.ui.coordinator.fields import (
    FIELD_PX,
    ChecksTable,
    CommandLines,
    FilesDrop,
    Fingerprint,
    agreement,
)


def _input(view: StopView[Any], field: QLineEdit) -> QLineEdit:
    """Make a field the view's first. Enter submits, unless the action cannot be undone."""
    view.first = field
    field.textChanged.connect(view.changed)
    if view.button_role == "primary":
        field.returnPressed.connect(view.submit)
    return field


def _passphrase_field(view: StopView[Any]) -> SecretField:
    field = SecretField()
    _input(view, field).setMaximumWidth(scaled(FIELD_PX))
    return field


def _link(text: str, action: Callable[[], object]) -> QPushButton:
    return button(text, action, role="link")


def _ask(view: StopView[Any], dialog: TaskDialog, job: Callable[[Any], object]) -> None:
    """Open a dialog that stays open until ``job`` accepts its input, then continue the run."""
    controller = view.controller

    def done(_result: object) -> None:
        dialog.succeed()
        controller.answer(ignore)

    run = controller.context.worker.run
    dialog.open_for(lambda entered: run(partial(job, entered), done, dialog.fail))


# --- AWS ---


class WaitingView(StopView[stops.WaitingStop]):
    """The state of a change that AWS is making."""

    needs_person = False
    keeps_input = True

    def __init__(self, controller: SetupController, stop: stops.WaitingStop) -> None:
        about = tr("This can take ten minutes or more. The next step then starts by itself.")
        super().__init__(controller, stop, "", about)
        self.state = Label(role="muted", wrap=True)
        self.fill(progress_bar(tr("Working")), self.state)

    def show_stop(self, stop: stops.WaitingStop) -> None:
        cluster = stop.described
        titles = {
            stops.AwsWork.CLUSTER: tr("AWS is creating the cluster"),
            stops.AwsWork.FIRST_HSM: tr("AWS is creating the first HSM"),
            stops.AwsWork.INITIALISATION: tr("AWS is initialising the cluster"),
            stops.AwsWork.ACTIVATION: tr("Waiting until AWS reports the cluster as ACTIVE"),
            stops.AwsWork.FURTHER_HSM: tr("AWS is adding an HSM"),
        }
        self.heading.show_text(titles[stop.work])
        lines = (
            tr("Waiting since {time}").format(time=time_of_day(stop.since)),
            f"{cluster.cluster_id}: {cluster.state} {cluster.state_message}",
            *(f"{hsm.hsm_id} ({hsm.zone}): {hsm.state}" for hsm in cluster.hsms),
        )
        self.state.show_text("\n".join(lines))


class EarlierClusterView(StopView[stops.EarlierClusterStop]):
    """The choice between a cluster that was requested earlier and a new one."""

    def __init__(self, controller: SetupController, stop: stops.EarlierClusterStop) -> None:
        about = say(
            "This computer requested a cluster in the plan's subnets on {time}. AWS does not"
            " list it yet, but may still create it."
        )
        if stop.candidates:
            about = say(
                "This computer requested a cluster in the plan's subnets on {time}. Continue"
                " with it only if you are sure that it is yours."
            )
        title = tr("A cluster may already exist")
        super().__init__(
            controller, stop, title, translate(about.format(time=stop.requested_at))
        )
        self.clusters = ComboBox()
        for cluster in stop.candidates:
            created = utc(cluster.created_at) if cluster.created_at else "-"
            self.clusters.addItem(
                window_text(f"{cluster.cluster_id} ({cluster.state}, {created})")
            )
        if stop.candidates:
            self.first = self.clusters
            self.fill(captioned(tr("Cluster"), self.clusters))
        create = partial(self.answer, lambda runner: runner.cluster.create_another_cluster())
        self.footer_buttons = (button(tr("Create another cluster"), create),)

    def button_text(self) -> str:
        return tr("Continue with this cluster") if self.stop.candidates else tr("Check again")

    def run_action(self) -> None:
        if self.stop.candidates:
            cluster_id = self.stop.candidates[self.clusters.currentIndex()].cluster_id
            self.answer(lambda runner: runner.cluster.use_cluster(cluster_id))
        else:
            self.answer(ignore)


# --- Certificate files ---


def _files_drop(view: StopView[Any], wanted: str) -> FilesDrop:
    """Create the area that imports certificate files from a chooser, a drop or pasted text.

    ``wanted`` is the AWS file name of the type that is proposed for pasted text.
    """

    def take(paths: list[Path]) -> None:
        if paths:
            view.answer(lambda runner: runner.cluster.take_files(paths))

    def choose_folder() -> None:
        folder = ask_folder(view, tr("Folder with the certificate files"))
        take([folder] if folder else [])

    def paste() -> None:
        flow = view.controller.flow
        _ask(view, PasteDialog(view.window(), wanted), lambda pasted: flow.take_pasted(*pasted))

    view.first = files = button(
        tr("Choose files..."), lambda: take(ask_files(view, tr("Certificate files")))
    )
    others = button(tr("Choose a folder..."), choose_folder), button(tr("Paste text..."), paste)
    drop = FilesDrop(tr("Drop the certificate files or their folder here"), files, *others)
    drop.dropped.connect(take)
    return drop


def _choose_root(view: StopView[Any], root: RootOwner) -> None:
    if path := ask_file(view, tr("Root certificate (PEM)")):
        view.answer(lambda runner: runner.cluster.take_root(root, path))


class FilesView(StopView[stops.FilesStop]):
    """The missing certificate files, and the commands that fetch them without AWS access."""

    def __init__(self, controller: SetupController, stop: stops.FilesStop) -> None:
        missing = stop.download_names
        about = tr("Missing: {files}.").format(files=", ".join(missing))
        super().__init__(controller, stop, tr("Import the certificate files"), about)
        self.commands = CommandLines()
        self.drop = _files_drop(self, missing[0])
        self.fill(self.commands, self.drop)
        self.commands.show_instruction(stop.instruction)
        if stop.instruction:
            self.first = None  # the commands come first
        if stop.missing_roots:
            text = tr(
                'The AWS CloudHSM User Guide links to both root certificates under "Verify the'
                " identity and authenticity of your cluster's HSM\". Download and unzip them."
            )
            labels = {
                RootOwner.AWS: tr("Choose the AWS root..."),
                RootOwner.MANUFACTURER: tr("Choose the manufacturer's root..."),
            }
            links = [
                _link(labels[root], partial(_choose_root, self, root))
                for root in stop.missing_roots
            ]
            self.fill(Label(text, role="small", wrap=True), FlowLayout(*links))


class ManualView(StopView[stops.ManualStop]):
    """Commands that the user runs elsewhere, and the check of their result."""

    def __init__(self, controller: SetupController, stop: stops.ManualStop) -> None:
        super().__init__(controller, stop, self._title(stop), translate(stop.message))
        for instruction in stop.instructions:
            commands = CommandLines()
            self.fill(commands)
            commands.show_instruction(instruction)
        if stop.step is SetupStep.INITIALISE:
            self.fill(_files_drop(self, FILE_NAMES[CertificateRole.CLUSTER]))
            self.first = None  # the commands come first

    def _title(self, stop: stops.ManualStop) -> str:
        return {
            SetupStep.INITIALISE: tr("Initialise the cluster"),
            SetupStep.HOST: tr("Connect cloudhsm-cli"),
        }.get(stop.step, tr("Add an HSM"))

    def button_text(self) -> str:
        return tr("Continue") if self.stop.is_advice else tr("Check again")

    def run_action(self) -> None:
        is_advice = self.stop.is_advice
        self.answer((lambda runner: runner.acknowledge_advice()) if is_advice else ignore)


class IssuerView(StopView[stops.IssuerStop]):
    """The missing issuing certificate of an initialised cluster."""

    def __init__(self, controller: SetupController, stop: stops.IssuerStop) -> None:
        about = tr(
            "The cluster is already initialised. cloudhsm-cli needs the issuing certificate"
            " that was used then, usually named customerCA.crt. Its key is not needed."
        )
        about = f"{about} {translate(stop.problem)}".strip()
        super().__init__(controller, stop, tr("Import the issuing certificate"), about)

    def button_text(self) -> str:
        return tr("Import certificate...")

    def run_action(self) -> None:
        if path := ask_file(self, tr("Issuing certificate (customerCA.crt)")):
            self.answer(lambda runner: runner.cluster.take_issuer(path))


# --- Verification ---


class UnknownRootView(StopView[stops.UnknownRootStop]):
    """The comparison of an unknown root with a fingerprint from another source."""

    button_role = "stop"

    def __init__(self, controller: SetupController, stop: stops.UnknownRootStop) -> None:
        title = tr("Is the manufacturer's root certificate genuine?")
        if stop.root is RootOwner.AWS:
            title = tr("Is the AWS root certificate genuine?")
        about = tr(
            "Approver GUI does not recognise the root certificate {subject}. Get its SHA-256"
            " fingerprint from its owner through another channel, such as their website, by"
            " telephone or on paper. Never take it from the same source as the file."
        )
        super().__init__(
            controller, stop, title, about.format(subject=stop.certificate.subject)
        )
        shown = Fingerprint(tr("Fingerprint of the file"))
        self.typed = _input(self, QLineEdit(maxLength=200))
        set_property(self.typed, "fixed", value=True)
        self.agreement = Label(role="muted", wrap=True)
        self.fill(
            shown,
            captioned(tr("Fingerprint from the other source"), self.typed),
            self.agreement,
        )
        shown.show_fingerprint(stop.certificate.fingerprint)
        other = partial(_choose_root, self, stop.root)
        self.footer_buttons = (button(tr("Use another file..."), other),)
        self.typed.textChanged.connect(self._compare)
        self._compare("")

    def _compare(self, typed: str) -> None:
        self.agreement.show_text(agreement(typed, self.stop.certificate.fingerprint))

    def button_text(self) -> str:
        return tr("Trust this root certificate")

    def missing_input(self) -> str:
        return "" if self.typed.text().strip() else tr("Type the fingerprint.")

    def note(self) -> str:
        return tr("All other checks depend on this root.")

    def run_action(self) -> None:
        typed = self.typed.text()
        self.answer(lambda runner: runner.cluster.confirm_root(typed))


class WarningsView(StopView[stops.WarningsStop]):
    """The warnings of the certificate checks, which are accepted with a reason."""

    def __init__(self, controller: SetupController, stop: stops.WarningsStop) -> None:
        about = tr(
            "The checks of the HSM's certificates found these warnings. If you accept them,"
            " your reason appears in the journal and the report."
        )
        super().__init__(controller, stop, tr("Review the certificate warnings"), about)
        checks = ChecksTable()
        self.reason = _input(self, QLineEdit(maxLength=MAX_PLAN_REASON_CHARACTERS))
        self.reason.setPlaceholderText(
            tr("For example: expired, but valid at the time of issue")
        )
        self.fill(checks, captioned(tr("Reason for accepting the warnings"), self.reason))
        checks.show_findings(stop.warnings)

    def button_text(self) -> str:
        return tr("Accept warnings ({count})").format(count=len(self.stop.warnings))

    def missing_input(self) -> str:
        return (
            ""
            if is_reason(self.reason.text())
            else tr("Explain why the warnings are acceptable.")
        )

    def run_action(self) -> None:
        reason = self.reason.text().strip()
        self.answer(lambda runner: runner.cluster.accept_warnings(reason))


# --- The issuing CA ---


class NewCaView(StopView[stops.PassphraseStop]):
    """The passphrase and protection of the issuing CA that is about to be created."""

    def __init__(self, controller: SetupController, stop: stops.PassphraseStop) -> None:
        about = tr(
            "The key of {subject} is generated on this computer and encrypted with this"
            " passphrase. It signs the cluster's CSR, and is then backed up."
        )
        title = tr("Choose a passphrase for the issuing CA")
        super().__init__(controller, stop, title, about.format(subject=stop.subject))
        keyring = KeyringStatus(controller.context.worker, controller.flow.keyring_name)
        self.passphrase = NewPassphraseField(self.refresh)
        self.passphrase.setMaximumWidth(scaled(FIELD_PX))
        self.protection = ProtectionField(keyring, self.refresh)
        self.fill(self.passphrase, self.protection)
        self.first = self.passphrase.first
        self.passphrase.first.returnPressed.connect(self.passphrase.again.setFocus)
        self.passphrase.again.returnPressed.connect(self.submit)
        keyring.check()

    def button_text(self) -> str:
        return tr("Create CA")

    def missing_input(self) -> str:
        if not self.passphrase.first.text():
            return tr("Enter the CA passphrase.")
        if (
            self.controller.runner.plan.authority.needs_keyring
            and self.protection.alone.isChecked()
        ):
            return tr("The plan requires a keyring for this CA.")
        return self.passphrase.missing_input() or self.protection.missing_input()

    def run_action(self) -> None:
        secret = self.passphrase.secret()
        protection = self.protection.alone.protection
        self.forget()
        self.answer(lambda runner: runner.cluster.give_passphrase(secret, protection), secret)


class UnlockCaView(StopView[stops.PassphraseStop]):
    """The passphrase of an existing issuing CA."""

    def __init__(self, controller: SetupController, stop: stops.PassphraseStop) -> None:
        about = tr(
            "{subject} signs the cluster's CSR. The certificate is checked against the CSR"
            " before it is stored."
        )
        title = tr("Enter the issuing CA's passphrase")
        subject = stop.subject.removeprefix("CN=")
        super().__init__(controller, stop, title, about.format(subject=subject))
        self.passphrase = _passphrase_field(self)
        self.lost = Label(role="small", wrap=True)
        warning = MessagePanel("doubt", message=translate(stop.warning))
        self.fill(warning, captioned(tr("CA passphrase"), self.passphrase), self.lost)

    def show_stop(self, stop: stops.PassphraseStop) -> None:
        advice = tr(
            "If the passphrase is lost, choose another CA under View plan. You can change the"
            " CA until the cluster is initialised."
        )
        self.lost.show_or_hide(
            advice if isinstance(self.controller.error, WrongPassphraseError) else ""
        )

    def button_text(self) -> str:
        return tr("Sign the CSR with {name}").format(name=safe_button_text(self.stop.name))

    def missing_input(self) -> str:
        return "" if self.passphrase.text() else tr("Enter the CA passphrase.")

    def run_action(self) -> None:
        secret = self.passphrase.secret()
        self.forget()
        self.answer(lambda runner: runner.cluster.give_passphrase(secret), secret)


class _RehearsalCaView(StopView[stops.PassphraseStop]):
    """The choice between a new CA and one that was created for a rehearsal."""

    def __init__(self, controller: SetupController, stop: stops.PassphraseStop) -> None:
        super().__init__(controller, stop, tr("Create a new CA for this cluster?"))
        warnings = f"{translate(stop.rehearsal_warning)} {translate(stop.warning)}".strip()
        self.anyway = CheckBox(tr("Use the rehearsal's CA anyway"))
        self.passphrase = _passphrase_field(self)
        self.first = None
        unlock = widget_of(captioned(tr("CA passphrase"), self.passphrase))
        self.fill(MessagePanel("doubt", message=warnings), self.anyway, unlock)
        unlock.hide()
        self.anyway.toggled.connect(unlock.setVisible)
        self.anyway.toggled.connect(self.changed)

    def button_text(self) -> str:
        if self.anyway.isChecked():
            return tr("Sign the CSR with {name}").format(name=safe_button_text(self.stop.name))
        return tr("Create a new CA")

    def missing_input(self) -> str:
        is_locked = self.anyway.isChecked() and not self.passphrase.text()
        return tr("Enter the CA passphrase.") if is_locked else ""

    def run_action(self) -> None:
        if self.anyway.isChecked():
            secret = self.passphrase.secret()
            self.answer(lambda runner: runner.cluster.give_passphrase(secret), secret)
        else:
            self.answer(lambda runner: runner.cluster.use_new_authority())
        self.forget()


def _passphrase_view(
    controller: SetupController, stop: stops.PassphraseStop
) -> StopView[stops.PassphraseStop]:
    if stop.rehearsal_warning:
        return _RehearsalCaView(controller, stop)
    return (NewCaView if stop.is_new else UnlockCaView)(controller, stop)


class DriveChoice(ComboBox):
    """The connected drives and a chosen folder. A single drive is preselected."""

    def __init__(self, view: StopView[Any]) -> None:
        super().__init__()
        self._view = view
        self._folders: tuple[Path, ...] = ()
        self._chosen: Path | None = None
        self.browse = _link(tr("Choose a folder..."), self._on_browse)
        self.set_width_in_characters(28)
        self.currentIndexChanged.connect(view.changed)
        self.activated.connect(self._on_activated)

    @property
    def folder(self) -> Path | None:
        return folder if isinstance(folder := self.current_value(), Path) else None

    def label(self, template: str, default: str) -> str:
        """Return a button label that names the selected drive, or ``default`` without one."""
        return (
            template.format(drive=safe_button_text(drive_name(self.folder)))
            if self.folder
            else default
        )

    def missing_input(self) -> str:
        return "" if self.folder else tr("Choose a drive or folder.")

    def update_drives(self) -> None:
        drives = self._view.controller.drives.media
        self.setPlaceholderText(tr("Choose a drive") if drives else tr("No drive is connected"))
        places = (*drives, *(folder for folder in self._folders if folder not in drives))
        if places != self._values:
            self.offer([(it, drive_name(it) if it in drives else str(it)) for it in places])
            wanted = self._chosen or (places[0] if len(places) == 1 else None)
            self.setCurrentIndex(places.index(wanted) if wanted in places else -1)

    def _on_activated(self, _index: int) -> None:
        self._chosen = self.folder

    def _on_browse(self) -> None:
        if folder := ask_folder(self, self.accessibleName(), self.folder):
            self._chosen = folder
            self._folders = (folder,)
            self.update_drives()
            self.choose(folder)


class BackupView(StopView[stops.BackupStop]):
    """The destination of the issuing CA's backup."""

    button_icon = "usb"
    keeps_input = True

    def __init__(self, controller: SetupController, stop: stops.BackupStop) -> None:
        about = tr(
            "This cluster will trust {subject} permanently, and the CA's key exists only on"
            " this computer. Next, you will write down a recovery code for the backup."
        )
        subject = stop.subject.removeprefix("CN=")
        super().__init__(
            controller, stop, tr("Back up the issuing CA"), about.format(subject=subject)
        )
        self.drive = DriveChoice(self)
        self.passphrase = _passphrase_field(self)
        line = FlowLayout(
            self.drive, self.drive.browse, _link(tr("Skip..."), self._skip), apart=1
        )
        caption = tr("Backup drive (not the drive that carries tokens)")
        self._unlock = widget_of(captioned(tr("CA passphrase"), self.passphrase))
        self.fill(captioned(caption, self.drive, line), self._unlock)

    def show_stop(self, stop: stops.BackupStop) -> None:
        self._unlock.setVisible(stop.needs_passphrase)
        self.drive.update_drives()

    def button_text(self) -> str:
        return self.drive.label(tr("Back up to {drive}"), tr("Write backup"))

    def missing_input(self) -> str:
        is_locked = self.stop.needs_passphrase and not self.passphrase.text()
        return self.drive.missing_input() or (
            tr("Enter the CA passphrase.") if is_locked else ""
        )

    def run_action(self) -> None:
        secrets = [self.passphrase.secret()] if self.stop.needs_passphrase else []
        self.forget()
        if folder := self.drive.folder:
            self.answer(lambda runner: runner.cluster.back_up(folder, *secrets), *secrets)

    def _skip(self) -> None:
        _ask(self, SkipBackupDialog(self.window()), self.controller.runner.cluster.skip_backup)


class RecoveryCodeView(StopView[stops.RecoveryCodeStop]):
    """The recovery code of a new backup, which counts once all of it is typed."""

    def __init__(self, controller: SetupController, stop: stops.RecoveryCodeStop) -> None:
        super().__init__(controller, stop, tr("Write down the recovery code"))
        self.recovery = RecoveryCodeField()
        self.recovery.show_code(stop.code)
        text = tr("Saved to {path}. Restoring it also needs the CA passphrase.")
        self.fill(self.recovery, Label(text.format(path=stop.path), role="small", wrap=True))
        _input(self, self.recovery.written)
        discard = partial(self.answer, lambda runner: runner.cluster.discard_backup())
        self.footer_buttons = (button(tr("Discard backup"), discard),)

    def button_text(self) -> str:
        return tr("I have written it down")

    def missing_input(self) -> str:
        if self.recovery.is_confirmed():
            return ""
        return self.recovery.missing_input() or tr(
            "Type the whole recovery code from your written copy."
        )

    def note(self) -> str:
        return tr("The recovery code is shown only once.")

    def run_action(self) -> None:
        typed = self.recovery.written.text()
        self.answer(lambda runner: runner.cluster.confirm_backup(typed))


class SignElsewhereView(StopView[stops.SignElsewhereStop]):
    """The CSR's transfer to the CA's computer, and the wait for the signed certificate."""

    button_icon = "usb"
    keeps_input = True

    def __init__(self, controller: SetupController, stop: stops.SignElsewhereStop) -> None:
        about = tr(
            "Save the CSR and take it to the computer that has the CA's key. There, use"
            " Session > Sign a cluster CSR, approver-gui cluster sign-csr or your CA's own"
            " software."
        )
        super().__init__(controller, stop, tr("Sign the CSR on another computer"), about)
        self.drive = DriveChoice(self)
        key = Fingerprint(
            tr("CSR key fingerprint, to compare on the other computer"), LEAST_WORDS
        )
        self.status = MessagePanel("waiting")
        line = FlowLayout(self.drive, self.drive.browse)
        self.fill(captioned(tr("Drive for the CSR"), self.drive, line), self.status, key)
        key.show_fingerprint(stop.request.key_fingerprint)
        self.fill(FlowLayout(_link(tr("Import the signed certificate..."), self._import)))

    def show_stop(self, stop: stops.SignElsewhereStop) -> None:
        self.drive.update_drives()
        if error := stop.problem:
            text = f"{translate(error.detail)} {translate(error.hint)}"
            self.status.show_or_hide(text, "stop", translate(error.title))
        elif stop.saved:
            text = tr(
                "The CSR was saved to {path}. The set-up continues when {signed} and {issuer}"
                " are in the same folder."
            ).format(path=stop.saved, signed=stop.signed_name, issuer=stop.issuer_name)
            self.status.show_or_hide(text, "waiting", tr("Waiting for the signed certificate"))

    def button_text(self) -> str:
        if self.stop.saved and self.drive.folder in {None, self.stop.saved.parent}:
            return ""
        return self.drive.label(tr("Save the CSR to {drive}"), tr("Save the CSR"))

    def missing_input(self) -> str:
        return "" if self.stop.saved else self.drive.missing_input()

    def run_action(self) -> None:
        if folder := self.drive.folder:
            self.answer(lambda runner: runner.cluster.save_csr(folder))

    def _import(self) -> None:
        runner = self.controller.runner
        _ask(
            self,
            ImportSignedDialog(self.window()),
            lambda paths: runner.cluster.take_signed(*paths),
        )


# --- Initialisation and the host ---


class InitialiseView(StopView[stops.InitialiseStop]):
    """Both fingerprints of the permanent initialisation, confirmed by typing the cluster ID."""

    button_role = "stop"

    def __init__(self, controller: SetupController, stop: stops.InitialiseStop) -> None:
        about = tr(
            "This cannot be undone. First read aloud the comparison words of both"
            " fingerprints, and ask the people responsible for these certificates to confirm"
            " them."
        )
        title = tr("Initialise {cluster} permanently?").format(cluster=stop.cluster_id)
        super().__init__(controller, stop, title, about)
        signed = Fingerprint(tr("Signed certificate"))
        issuer = Fingerprint(
            tr("Issuing certificate of {subject}").format(subject=stop.issuer.subject)
        )
        self.typed = _input(self, QLineEdit(placeholderText=stop.cluster_id))
        self.typed.setMaximumWidth(scaled(FIELD_PX))
        remark = MessagePanel("doubt", message=translate(stop.remark))
        self.fill(remark, signed, issuer, captioned(tr("Type the cluster ID"), self.typed))
        signed.show_fingerprint(stop.signed.fingerprint)
        issuer.show_fingerprint(stop.issuer.fingerprint)

    def button_text(self) -> str:
        return tr("Show the commands") if self.stop.is_manual else tr("Initialise the cluster")

    def missing_input(self) -> str:
        return cluster_id_hint(self.typed, self.stop.cluster_id)

    def note(self) -> str:
        return tr("These certificates can never be replaced.")

    def run_action(self) -> None:
        typed = self.typed.text().strip()
        self.answer(lambda runner: runner.cluster.initialise(typed))


class HostView(StopView[stops.HostStop]):
    """The commands for the cloudhsm-cli host. They run only with the address shown in them."""

    def __init__(self, controller: SetupController, stop: stops.HostStop) -> None:
        super().__init__(controller, stop, tr("Connect cloudhsm-cli"), translate(stop.note))
        self._shown_address = stop.address
        self._problem = ""
        self._wants_manual = False
        self.address = _input(self, QLineEdit(stop.address, maxLength=100))
        self.address.setMaximumWidth(scaled(FIELD_PX))
        self.address.textChanged.connect(self._preview)
        self.commands = CommandLines(tr("Commands to be run"))
        self.manual = CommandLines(tr("Manual commands"))
        advice = "\n".join(translate(step.message) for step in stop.commands.advice)
        self.advice = MessagePanel("doubt", tr("Recommendation"), advice)
        status = Label(role="muted", wrap=True)
        address = captioned(tr("HSM address"), self.address)
        self._sudo = _link(tr("Show the commands for sudo"), self._show_manual)
        parts = (self.commands, FlowLayout(self._sudo), self.manual, self.advice)
        self.fill(status, address, *parts)
        self.first = None if stop.address else self.address
        status.show_or_hide(translate(stop.status))
        self.footer_buttons = (button(tr("Check again"), partial(self.answer, ignore)),)
        self._show_commands(stop.address, stop.commands)

    def show_stop(self, stop: stops.HostStop) -> None:
        if self.controller.error and not self._sudo.isHidden():
            self._show_manual()

    def _show_manual(self) -> None:
        self._wants_manual = True
        self.manual.show()
        self.manual.copy.setFocus()
        self._sudo.hide()

    def _preview(self, typed: str) -> None:
        address = typed.strip()
        run = self.controller.context.worker.run
        job = partial(self.controller.flow.host_plan, address)
        run(job, partial(self._show_commands, address), self._show_problem)

    def _show_problem(self, error: ApproverError) -> None:
        self._problem = translate(error.detail)
        self.refresh()

    def _show_commands(self, address: str, plan: HostPlan) -> None:
        self._shown_address = address
        self._problem = ""
        pairs = [(f"# {translate(step.message)}", step.line) for step in plan.steps]
        caption = tr("{where}, with your account").format(where=translate(plan.where))
        self.commands.show_lines([line for pair in pairs for line in pair if line], caption)
        caption = tr(
            "If this account lacks permission, run these commands in a terminal on this"
            " computer. sudo asks for your password there. Then click Check again."
        )
        self.manual.show_lines(plan.by_hand, caption)
        self.manual.setVisible(bool(plan.by_hand) and self._wants_manual)
        self._sudo.setVisible(bool(plan.by_hand) and not self._wants_manual)
        self.refresh()

    def button_text(self) -> str:
        return tr("Run these commands")

    def missing_input(self) -> str:
        address = self.address.text().strip()
        if address and address == self._shown_address:
            return ""
        return (address and self._problem) or tr("Enter the address of an HSM.")

    def run_action(self) -> None:
        address = self._shown_address
        self.answer(lambda runner: runner.cluster.prepare_host(address))


CLUSTER_VIEWS: StopViews = {
    stops.WaitingStop: WaitingView,
    stops.EarlierClusterStop: EarlierClusterView,
    stops.FilesStop: FilesView,
    stops.ManualStop: ManualView,
    stops.IssuerStop: IssuerView,
    stops.UnknownRootStop: UnknownRootView,
    stops.WarningsStop: WarningsView,
    stops.PassphraseStop: _passphrase_view,
    stops.BackupStop: BackupView,
    stops.RecoveryCodeStop: RecoveryCodeView,
    stops.SignElsewhereStop: SignElsewhereView,
    stops.InitialiseStop: InitialiseView,
    stops.HostStop: HostView,
}
