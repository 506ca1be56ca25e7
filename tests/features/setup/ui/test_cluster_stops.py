# SPDX-License-Identifier: Apache-2.0
"""Tests for the stops of the Cluster stage, on an embedded cluster and a mocked AWS API."""

from collections.abc import Iterator
from dataclasses import replace

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.features.setup.cluster.certificates import ROOT_FILE_NAMES, read_folder
from approver_gui.features.setup.csr_signing import review_csr, sign_and_save
from approver_gui.features.setup.flow import authority_manager
from approver_gui.features.setup.plan import AuthorityConfig
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.ui.dialogs import (
    ImportSignedDialog,
    PasteDialog,
    SkipBackupDialog,
)
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.setup_target import AwsChoice, ByHandChoice, SetupTarget
from approver_gui.keys.store import Protection
from approver_gui.ui.coordinator.fields import agreement
from tests.features.setup.cluster.aws_stand_in import CLUSTER, REGION, plane_at, stand_in
from tests.features.setup.cluster.conftest import isolate_aws_environment  # noqa: F401 -- an autouse fixture
from tests.features.setup.harness import authority_pair
from tests.features.setup.runs import SlowPlane
from tests.features.setup.ui.stage import SetupStage
from tests.features.setup.ui.stop_steps import (
    click_button,
    import_ca,
    skip_backup,
    trust_roots,
    type_and_enter,
)
from tests.journeys.simulated_aws import SUBNETS, SimulatedAws
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


def can_continue(stage: SetupStage) -> bool:
    return stage.page.progress.primary.isEnabled()


def recovery_code(stage: SetupStage) -> str:
    return stage.stop.code.reveal().decode()


# --- The issuing CA and its backup ---


def test_new_ca_is_created_and_backed_up_with_one_passphrase(stage):
    stage.resume()
    type_and_enter(stage, PASSPHRASE)
    type_and_enter(stage, "another")
    assert not can_continue(stage)
    stage.view.passphrase.again.clear()
    type_and_enter(stage, PASSPHRASE)
    assert "trust Our authority permanently" in visible_text(stage.view)
    assert not stage.view.passphrase.isVisible()
    stage.press("Back up to stick")
    code = recovery_code(stage)
    assert code.replace("-", "") in stage.view.recovery.code.text().replace("\n", "").replace(
        "-", ""
    )
    type_and_enter(stage, code[-5:])
    assert "authority_backed_up" not in stage.event_names()
    stage.view.recovery.written.clear()
    type_and_enter(stage, code)
    assert "authority_backed_up" in stage.event_names()
    assert len(list(stage.drive.iterdir())) == 2
    assert stage.stop.use is stops.PasswordUse.ACTIVATION
    assert (
        authority_manager(stage.context.setup_dependencies).ca_info("ours").protection
        is Protection.KEYRING
    )


@pytest.mark.parametrize("needs_keyring", [False, True])
def test_keyring_can_be_declined_unless_the_plan_requires_it(stage, needs_keyring):
    stage.resume(authority=AuthorityConfig("ours", "Ours", needs_keyring=needs_keyring))
    stage.type_password("vowel prism harbour lantern orbit cactus")
    stage.view.protection.alone.click()
    assert can_continue(stage) is not needs_keyring


def test_wrong_ca_passphrase_is_cleared_and_shows_advice(stage):
    import_ca(stage)
    stage.resume()
    assert not stage.view.lost.isVisible()
    type_and_enter(stage, "another one")
    assert stage.view.passphrase.text() == ""
    assert "choose another CA" in visible_text(stage.view)
    stage.clock.move(minutes=10)
    type_and_enter(stage, PASSPHRASE)
    assert stage.facts.signed


@pytest.fixture
def backup(stage) -> SetupStage:
    """Provide the backup stop after a restart, when the passphrase is not in memory."""
    stage.harness.signed()
    stage.store_plan()
    stage.open_window()
    stage.press()
    assert isinstance(stage.stop, stops.BackupStop)
    return stage


def test_discarded_backup_is_deleted_and_offered_again(backup):
    assert not can_continue(backup)
    type_and_enter(backup, PASSPHRASE)
    assert backup.stop.path.exists()
    click_button(backup, "Discard backup")
    assert list(backup.drive.iterdir()) == []
    assert isinstance(backup.stop, stops.BackupStop)


def test_backup_drive_is_preselected_only_if_it_is_the_only_one(backup):
    backup.view.passphrase.setText(PASSPHRASE)
    (other := backup.folder / "other").mkdir()
    for drives, folder in (((other, backup.drive), None), ((), None), ((other,), other)):
        backup.drives = drives
        backup.poll()
        assert backup.view.drive.folder == folder
        assert can_continue(backup) is (folder is not None)
    backup.choose(backup.drive)
    click_button(backup, "Choose a folder...")
    backup.poll()
    backup.press()
    assert backup.stop.path.parent == backup.drive


def test_skipping_the_backup_needs_a_confirmation_and_is_recorded(backup):
    click_button(backup, "Skip...")
    backup.dialog(SkipBackupDialog).leave()
    backup.poll()
    assert isinstance(backup.stop, stops.BackupStop)
    click_button(backup, "Skip...")
    dialog = backup.dialog(SkipBackupDialog)
    dialog.reason.setText("only a rehearsal")
    backup.confirm(dialog)
    assert backup.facts.noted.skipped_backups[0].reason == "only a rehearsal"
    assert backup.facts.is_initialised


# --- Signing on another computer ---


@pytest.fixture
def elsewhere(qtbot, stage, tmp_path):
    """Save the CSR to the drive, and return a function that signs it on another computer."""
    stage.resume(
        authority=AuthorityConfig(
            "", "", certificate=tmp_path / "a.crt", signed=tmp_path / "b.crt"
        )
    )
    fingerprint = stage.facts.request.key_fingerprint.hex()
    assert fingerprint[:4] in visible_text(stage.view)
    stage.press("Save the CSR to stick")
    assert read_folder(stage.drive).manufacturer_root
    (tmp_path / "ca").mkdir()
    other = SetupStage(qtbot, tmp_path / "ca", hsms=None)
    manager = import_ca(other)
    csr = review_csr(manager, stage.stop.saved)
    yield lambda path=csr.signed_path: sign_and_save(
        manager, csr, "ours", secret(), key_words=fingerprint, path=path
    )
    other.close()


def test_returned_certificate_is_found_on_the_drive(stage, elsewhere):
    assert "Waiting for the signed certificate" in visible_text(stage.view)
    wrong = [stage.drive / name for name in (stage.stop.signed_name, stage.stop.issuer_name)]
    for path in wrong:
        path.write_bytes(authority_pair()[1])
    stage.poll()
    assert "does not match" in visible_text(stage.view)
    wrong[0].unlink()
    wrong[1].unlink()
    elsewhere()
    stage.poll()
    assert stage.facts.is_initialised


def test_signed_certificate_with_another_name_is_imported_in_a_dialog(stage, elsewhere):
    elsewhere(stage.drive / "answer.pem")
    click_button(stage, "Import the signed certificate...")
    dialog = stage.dialog(ImportSignedDialog)
    dialog.signed.take(stage.stop.saved)
    dialog.issuer.take(stage.drive / "customerCA.crt")
    stage.confirm(dialog)
    assert dialog.message_bar.isVisible()
    dialog.signed.take(stage.drive / "answer.pem")
    stage.confirm(dialog)
    assert stage.facts.is_initialised


# --- AWS ---


@pytest.fixture
def computer(qtbot, tmp_path) -> Iterator[SetupStage]:
    stage = SetupStage(qtbot, tmp_path, hsms=None)
    yield stage
    stage.close()


@pytest.fixture
def aws(computer) -> Iterator[SimulatedAws]:
    with stand_in() as server:
        (folder := computer.folder / "aws").mkdir()
        simulated = SimulatedAws(server, folder, computer.clock)
        computer.plane, computer.harness.state_file = (
            plane_at(server.url),
            simulated.state_file,
        )
        yield simulated
        computer.settle()


def start_on_aws(stage: SetupStage, aws: SimulatedAws, **changes) -> None:
    target = SetupTarget(AwsChoice(REGION), Local(str(aws.tool)))
    stage.resume(target=target, subnets=tuple(SUBNETS.values()), hsms=2, **changes)


def wait_for_aws(stage: SetupStage) -> str:
    """Poll until AWS has finished, and return all text that was shown during the wait."""
    shown = ""
    for _ in range(100):
        if isinstance(stage.stop, stops.WaitingStop):
            shown += visible_text(stage.view)
            stage.poll()
    return shown


def sign_and_skip_backup(stage: SetupStage) -> None:
    if isinstance(stage.stop, stops.WarningsStop):
        type_and_enter(stage, "the test certificates are known")
    type_and_enter(stage, PASSPHRASE)
    skip_backup(stage)


@pytest.fixture
def unknown_root(computer, aws) -> SetupStage:
    import_ca(computer)
    start_on_aws(computer, aws)
    aws.finish_work()
    wait_for_aws(computer)
    assert computer.stop.missing_roots == tuple(RootOwner)
    computer.choose(aws.root_file(RootOwner.AWS).rename(computer.drive / "any name.pem"))
    click_button(computer, "Choose the AWS root...")
    computer.view.drop.dropped.emit([aws.root_file(RootOwner.MANUFACTURER)])
    computer.settle()
    return computer


def test_waiting_stop_shows_the_hsm_and_ends_without_input(qtbot, tmp_path):
    stage = SetupStage(qtbot, tmp_path, hsms=0)
    stage.plane = plane = SlowPlane(stage.harness.state_file)
    target = SetupTarget(AwsChoice(REGION), Local(str(tmp_path / "bin/cloudhsm-cli")))
    stage.resume(target=target, subnets=tuple(SUBNETS.values()), hsms=2)
    assert "AWS is creating the first HSM" in visible_text(stage.view)
    assert not stage.page.progress.primary.isVisible()
    assert "(zone-a): CREATE_IN_PROGRESS" in wait_for_aws(stage)
    assert isinstance(stage.stop, stops.UnknownRootStop)
    assert plane.zones == ["zone-a"]
    stage.close()


def test_earlier_cluster_is_offered_instead_of_creating_another(computer, aws):
    start_on_aws(computer, aws)
    controller = computer.page.controller
    controller.open(
        replace(
            controller.plan, target=replace(controller.plan.target, plane=AwsChoice(REGION))
        ),
        run=True,
    )
    computer.settle()
    assert CLUSTER in computer.view.clusters.currentText()
    computer.press("Continue with this cluster")
    assert computer.facts.cluster_id == CLUSTER
    assert aws.changes == ["CreateCluster", "CreateHsm"]


def test_unknown_root_is_trusted_only_with_its_fingerprint(unknown_root):
    stage = unknown_root
    assert not can_continue(stage)
    whole = stage.stop.certificate.fingerprint.hex()
    stage.view.typed.setText(whole[:8])
    assert "2 of 16" in stage.view.agreement.text()
    stage.press()
    assert "does not match" in visible_text(stage.page.progress.message_bar)
    assert stage.facts.noted.confirmed_roots == ()
    trust_roots(stage)
    assert len(stage.facts.noted.confirmed_roots) == 2


@pytest.mark.parametrize(
    ("typed", "words"),
    [
        ("", "Spaces and colons are ignored"),
        ("00:01 02", "first 1 of 16 groups match"),
        ("0001 0203 04", "first 2 of 16 groups match"),
        ("0001 ff", "differ in group 2"),
        (bytes(range(32)).hex(":"), "The fingerprints match"),
        (bytes(range(32)).hex() + "00", "differ in group"),
    ],
)
def test_typed_fingerprint_is_compared_group_by_group(typed, words):
    assert words in agreement(typed, bytes(range(32)))


def test_certificate_warnings_are_accepted_only_with_a_reason(stage):
    stage.clock.move(days=365 * 40)
    stage.resume()
    assert isinstance(stage.stop, stops.WarningsStop)
    type_and_enter(stage, " ")
    assert not can_continue(stage)
    type_and_enter(stage, "expired, but valid at the time of issue")
    assert stage.facts.is_verified
    assert stage.facts.accepted[0].reason == "expired, but valid at the time of issue"


def test_certificate_stop_cannot_be_accepted(computer, aws):
    wrong = computer.drive / "wrong.crt"
    wrong.write_bytes(authority_pair()[1])
    start_on_aws(computer, aws)
    aws.finish_work()
    wait_for_aws(computer)
    for label in ("Choose the AWS root...", "Choose the manufacturer's root..."):
        computer.choose(wrong)
        click_button(computer, label)
    assert isinstance(computer.stop, stops.FailureStop)
    computer.press("Try again")
    assert computer.facts.stops
    assert isinstance(computer.stop, stops.FailureStop)


def test_initialisation_needs_the_cluster_id_and_a_click(unknown_root, aws):
    stage = unknown_root
    trust_roots(stage)
    sign_and_skip_backup(stage)
    for text in (
        "This cannot be undone.",
        stage.stop.signed.fingerprint.hex()[:4],
        stage.stop.issuer.fingerprint.hex()[:4],
    ):
        assert text in visible_text(stage.view)
    stage.view.typed.setText("cluster-other")
    assert not can_continue(stage)
    stage.view.typed.clear()
    type_and_enter(stage, CLUSTER)
    assert stage.page.window().focusWidget() is stage.page.progress.primary
    assert "InitializeCluster" not in aws.changes
    stage.press("Initialise the cluster")
    assert aws.changes.count("InitializeCluster") == 1


def test_host_commands_run_only_with_the_address_that_they_show(unknown_root):
    stage = unknown_root
    trust_roots(stage)
    sign_and_skip_backup(stage)
    stage.view.typed.setText(CLUSTER)
    stage.press()
    view = stage.view
    assert f"cloudhsm-{CLUSTER}-sg" in visible_text(view)
    assert "192.0.2.1 --hsm-ca-cert " in view.commands.lines[-2]
    click_button(stage, "Show the commands for sudo")
    view.manual.copy.click()
    assert QApplication.clipboard().text().startswith("sudo install ")
    view.address.setText("192.0.2.77")
    assert not can_continue(stage)
    stage.settle()
    assert "192.0.2.77 --hsm-ca-cert " in view.commands.lines[-1]
    stage.press("Run these commands")
    assert any(entry.text("address") == "192.0.2.77" for entry in stage.harness.entries())
    assert stage.stop.use is stops.PasswordUse.ACTIVATION


# --- Without AWS access ---


def test_manual_setup_shows_commands_and_accepts_files(stage):
    own_id, plane = stage.harness.cluster_id, stage.harness.plane
    certificates = plane.describe(own_id).certificates
    import_ca(stage)
    stage.resume(
        certificate_files=stage.folder / "certificates",
        target=SetupTarget(
            ByHandChoice(CLUSTER, REGION), Local(str(stage.folder / "bin/cloudhsm-cli"))
        ),
    )
    stage.view.commands.copy.click()
    copied = QApplication.clipboard().text().splitlines()
    assert len(copied) == 4
    assert all(CLUSTER in line and REGION in line for line in copied)

    (stage.folder / "holiday.jpg").write_bytes(b"not a certificate")
    stage.view.drop.dropped.emit([stage.folder / "holiday.jpg"])
    stage.settle()
    assert stage.page.progress.message_bar.isVisible()
    for _ in certificates:
        click_button(stage, "Paste text...")
        dialog = stage.dialog(PasteDialog)
        dialog.text.setPlainText("nonsense")
        stage.confirm(dialog)
        assert dialog.message_bar.isVisible()
        dialog.text.setPlainText(certificates[dialog.entered_values()[0]].decode())
        stage.confirm(dialog)
    assert not stage.view.commands.isVisible()
    for root, pem in plane.roots(own_id).items():
        (stage.drive / ROOT_FILE_NAMES[root]).write_bytes(pem)
    stage.choose(stage.drive)
    click_button(stage, "Choose a folder...")
    trust_roots(stage)
    sign_and_skip_backup(stage)

    assert "initialize-cluster" not in visible_text(stage.view)
    stage.view.typed.setText(CLUSTER)
    stage.press("Show the commands")
    assert "initialize-cluster" in visible_text(stage.view)
    stage.press("Check again")
    files = stage.page.controller.flow.files
    plane.initialise(own_id, files.signed_place.read_bytes(), files.issuer_place.read_bytes())
    path = stage.drive / files.place(CertificateRole.CLUSTER).name
    path.write_bytes(plane.describe(own_id).certificates[CertificateRole.CLUSTER])
    stage.choose(path)
    click_button(stage, "Choose files...")
    assert isinstance(stage.stop, stops.HostStop)
    assert not can_continue(stage)  # without AWS access, the HSM's address is unknown


def test_issuing_certificate_of_an_initialised_cluster_is_imported(stage):
    stage.harness.initialised()
    issuer = stage.harness.refreshed_flow().files.issuer_place
    copy = issuer.rename(stage.drive / "issuer.pem")
    stage.resume(authority=AuthorityConfig("absent", "Absent"))
    stage.choose(copy)
    stage.press("Import certificate...")
    assert stage.facts.is_ours
