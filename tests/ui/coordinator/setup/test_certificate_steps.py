# SPDX-License-Identifier: Apache-2.0
"""Tests for the set-up steps before the first login.

They start with the certificates and end with the host.
"""

from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.cluster.certificates import read_folder
from approver_gui.cluster.port import CertificateRole
from approver_gui.flows.cluster_connection import Local
from approver_gui.flows.setup.facts import ControlPlaneKind, InitialisationAttempt, JournalFacts
from approver_gui.flows.setup.steps import SetupStep
from approver_gui.flows.setup.target import ByHandChoice, SetupTarget
from approver_gui.hsm.host import of_tool
from approver_gui.hsm.tool_host import ToolCommandLine
from approver_gui.ui.coordinator.fields import agreement
from approver_gui.ui.coordinator.setup.authority_dialogs import ImportDialog, MakeDialog
from approver_gui.ui.coordinator.setup.certificate_steps import (
    InitialiseDialog,
    RootDialog,
    SignOnOtherMachineDialog,
)
from approver_gui.ui.coordinator.setup.dialogs import PasteDialog
from tests.flows.setup.harness import authority_pair
from tests.flows.setup.stage import DOUBT, SIGNED, STOP, TAKEN
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.coordinator.setup.stage import SetupStage
from tests.ui.findings import told
from tests.ui.habit import holding, type_everywhere
from tests.ui.onlooker import type_twice


def opened(stage, come) -> SetupStage:
    """Call ``come`` to advance the set-up, then show the Set-up page."""
    come()
    stage.remember()
    stage.show()
    return stage


@pytest.fixture
def proven(stage):
    return opened(stage, stage.backstage.taken)


# --- Certificates ---


def test_certificates_can_be_dropped_pasted_or_fetched(begun):
    path = begun.stick / "holiday.jpg"
    path.write_bytes(b"no paper")
    panel = begun.panel(SetupStep.PAPERS)
    panel.drop.dropped.emit([path])
    begun.settle()
    assert panel.trouble.isVisible()
    assert begun.facts.papers == ()

    pem = begun.facts.described.certificates
    panel.paste.click()
    dialog = begun.dialog(PasteDialog)
    assert not dialog.primary.isEnabled()
    part = dialog._kinds[dialog.kind.currentIndex()]
    dialog.text.setPlainText("nonsense")
    begun.confirm(dialog)
    assert dialog.trouble.isVisible()
    assert dialog.text.toPlainText() == "nonsense"
    dialog.text.setPlainText(pem[part].decode())
    begun.confirm(dialog)
    assert len(begun.facts.papers) == 1

    begun.press(SetupStep.PAPERS)
    begun.page.show_step(SetupStep.PAPERS)
    assert panel.there.model.rowCount() == 6
    assert not panel.drop.isVisible()


def test_manual_setup_shows_the_commands_for_each_step(begun):
    by_hand = {"way": ControlPlaneKind.BY_HAND, "cluster_id": "cluster-abc234"}
    begun.look_at(replace(begun.facts, **by_hand))
    panel = begun.panel(SetupStep.PAPERS)
    assert panel.lines.isVisible()
    panel.lines.copy.click()
    copied = QApplication.clipboard().text().splitlines()
    assert copied == list(panel.lines.lines)
    assert all("cluster-abc234" in line for line in copied)
    assert not panel.primary.isVisible()

    signed = replace(SIGNED, way=ControlPlaneKind.BY_HAND, described=None)
    begun.page.show_step(SetupStep.INITIALISE)
    begun.look_at(signed)
    panel = begun.panel(SetupStep.INITIALISE)
    assert panel.primary.text() == "Initialise cluster-abc234 manually..."
    assert not panel.lines.isVisible()
    begun.look_at(replace(signed, noted=JournalFacts(attempt=InitialisationAttempt.DONE)))
    assert "initialize-cluster" in panel.lines.lines[0]


# --- Verification ---


def test_unknown_root_certificate_must_be_verified_by_its_fingerprint(stage):
    fetched = opened(stage, lambda: stage.backstage.flow().fetch_papers())
    fetched.page.show_step(SetupStep.AUTHORITY)
    fetched.panel(SetupStep.AUTHORITY).elsewhere.click()
    dialog = fetched.dialog(SignOnOtherMachineDialog)
    assert not dialog.key.isVisible()  # the key is not yet proven to be the HSM's
    dialog.close()
    fetched.page.show_step(SetupStep.VERIFY)
    panel = fetched.panel(SetupStep.VERIFY)
    assert panel.primary.text() == "Compare the AWS root..."
    panel.primary.click()
    dialog = fetched.dialog(RootDialog)
    whole = dialog._root_file.fingerprint.hex()
    dialog.typed.setText(whole[:8])
    assert "2 of 16" in dialog.agreement.text()
    dialog.typed.setText("00" + whole[2:])
    fetched.confirm(dialog)
    assert dialog.trouble.isVisible()
    dialog.typed.setText(whole)
    fetched.confirm(dialog)
    assert panel.primary.text() == "Compare the manufacturer's root..."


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


def test_warnings_can_be_accepted_with_a_reason_but_a_stop_cannot(begun):
    begun.page.show_step(SetupStep.VERIFY)
    begun.look_at(replace(TAKEN, findings=(DOUBT,)))
    panel = begun.panel(SetupStep.VERIFY)
    assert not panel.primary.isEnabled()
    panel.reason.setText("expired, but valid at the time of issue")
    assert panel.primary.isEnabled()
    assert panel.primary.text() == "Accept warnings (1)"
    assert panel.checks.counts.text() == "Warning: 1"
    begun.look_at(replace(TAKEN, findings=(STOP,)))
    assert not panel.primary.isVisible()
    assert "forged" in told(panel)


# --- CA and signing ---


def test_ca_can_be_created(proven):
    panel = proven.panel(SetupStep.AUTHORITY)
    assert panel.make.property("role") == "primary"
    panel.make.click()
    dialog = proven.dialog(MakeDialog)
    proven.settle()
    dialog.name.setText("issuer")
    dialog.common_name.setText("Example issuing authority")
    dialog.country.setText("d1")
    type_twice(dialog.passphrase)
    proven.confirm(dialog)
    assert "country" in told(dialog.trouble)
    assert dialog.common_name.text() == "Example issuing authority"
    dialog.country.setText("de")
    proven.confirm(dialog)
    assert proven.page.shown is SetupStep.SIGN
    assert proven.facts.issuer.name == "issuer"
    proven.page.show_step(SetupStep.AUTHORITY)
    assert panel.primary.text() == "Choose issuer"
    proven.press(SetupStep.AUTHORITY)


def write_ca_files(stage: SetupStage) -> tuple[Path, Path]:
    """Write a CA's key and certificate to the USB drive."""
    paths = stage.stick / "ca.key", stage.stick / "ca.crt"
    for path, data in zip(paths, authority_pair(), strict=True):
        path.write_bytes(data)
    return paths


def test_ca_can_be_imported(proven):
    paths = write_ca_files(proven)
    proven.panel(SetupStep.AUTHORITY).bring.click()
    dialog = proven.dialog(ImportDialog)
    proven.settle()
    dialog.name.setText("ours")
    dialog.key.take(paths[0])
    proven.choose(paths[1])
    dialog.certificate.choose.click()
    assert "Still missing" in dialog._missing.text()
    assert "Key file passphrase" not in dialog._missing.text()  # its passphrase may be empty
    type_twice(dialog.passphrase)
    proven.confirm(dialog)
    assert proven.facts.issuer.name == "ours"


def test_ca_passphrase_is_never_stored(proven):
    panel = proven.panel(SetupStep.AUTHORITY)

    def making() -> MakeDialog:
        panel.make.click()
        return proven.dialog(MakeDialog)

    def importing() -> ImportDialog:
        panel.bring.click()
        dialog = proven.dialog(ImportDialog)
        for field, path in zip(
            (dialog.key, dialog.certificate), write_ca_files(proven), strict=True
        ):
            field.take(path)
        return dialog

    assert type_everywhere(proven, making) == [
        "Local name",
        "Common Name (CN)",
        "Organisation (optional)",
    ]
    assert type_everywhere(proven, importing) == ["Local name"]
    assert holding(proven.folder) == []
    assert proven.context.office.store(None).cards() == ()


def test_csr_export_includes_the_certificates_and_shows_the_key_fingerprint(proven):
    proven.panel(SetupStep.AUTHORITY).elsewhere.click()
    dialog = proven.dialog(SignOnOtherMachineDialog)
    assert proven.facts.request.key_fingerprint.hex()[:4] in told(dialog.key)
    path = proven.stick / "request.csr"
    proven.choose(path)
    dialog.save.click()
    proven.settle()
    assert b"CERTIFICATE REQUEST" in path.read_bytes()
    assert proven.acts()[-1] == "request_saved"
    assert read_folder(proven.stick).manufacturer_root
    dialog.signed.take(path)
    dialog.issuer.take(path)
    proven.confirm(dialog)
    assert dialog.trouble.isVisible()
    dialog.close()


def test_csr_without_certificates_is_signed_only_after_its_key_fingerprint_is_typed(
    qtbot, tmp_path, begun
):
    cluster = begun.backstage.cluster_id
    csr = tmp_path / f"{cluster}_ClusterCsr.csr"
    csr.write_bytes(begun.facts.described.certificates[CertificateRole.CSR])
    (tmp_path / "ca").mkdir()
    other = SetupStage(qtbot, tmp_path / "ca", hsms=None)
    other.show()
    other.page.acts.open(SetupTarget(ByHandChoice(cluster), Local()), lambda _flow: None)
    other.settle()
    other.panel(SetupStep.PAPERS).take([csr])
    other.settle()
    other.bring_authority()
    other.page.show_step(SetupStep.SIGN)
    panel = other.panel(SetupStep.SIGN)
    panel.passphrase.setText(PASSPHRASE)
    assert "fingerprint as shown on the other computer" in panel.wanting.text()
    panel.key.setText(other.facts.request.key_fingerprint.hex())
    other.press(SetupStep.SIGN)
    assert other.facts.signed
    # the certificate matches, so there is nothing more to sign
    assert not panel.primary.isVisible()
    other.choose(tmp_path / "signed.crt")
    panel.carry.click()
    other.settle()
    assert (tmp_path / "signed.crt").exists()
    assert (tmp_path / "customerCA.crt").exists()
    other.close()


def test_initialisation_requires_the_ca_passphrase_and_then_the_cluster_id(stage):
    chosen = opened(stage, stage.backstage.chosen)
    panel = chosen.panel(SetupStep.SIGN)
    panel.passphrase.setText("another one")
    chosen.press(SetupStep.SIGN)
    assert panel.trouble.isVisible()
    assert panel.passphrase.text() == ""
    assert "create another CA" in told(panel.lost)
    chosen.clock.move(minutes=10)
    chosen.sign()
    assert not panel.lost.isVisible()
    assert chosen.page.shown is SetupStep.INITIALISE

    chosen.panel(SetupStep.INITIALISE).primary.click()
    dialog = chosen.dialog(InitialiseDialog)
    assert "This cannot be undone." in told(dialog)
    assert not dialog.primary.isDefault()
    assert not dialog.primary.isEnabled()
    dialog.typed.setText("cluster-other")
    assert not dialog.primary.isEnabled()
    dialog.typed.setText(chosen.backstage.cluster_id)
    chosen.confirm(dialog)
    assert chosen.facts.is_ours
    assert chosen.page.shown is SetupStep.HOST

    panel = chosen.panel(SetupStep.HOST)
    assert any("customerCA.crt" in line for line in panel.lines.lines)
    assert not panel.by_hand.isVisible()  # the button does this automatically
    assert f"cloudhsm-{chosen.backstage.cluster_id}-sg" in told(panel.network)
    plan = of_tool(ToolCommandLine()).plan(
        b"x", "10.0.0.4", file=Path("/papers/customerCA.crt")
    )
    panel._show_plan(plan)
    panel.by_hand.copy.click()
    assert QApplication.clipboard().text().splitlines()[0].startswith("sudo install ")
    chosen.press(SetupStep.HOST)
    assert chosen.page.shown is SetupStep.ACTIVATE
    assert chosen.facts.at_host.is_ours
