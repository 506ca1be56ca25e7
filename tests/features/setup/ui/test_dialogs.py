# SPDX-License-Identifier: Apache-2.0
"""Tests for the dialogs that paste a certificate, set the price, delete and sign a CSR."""

from collections.abc import Iterator

import pytest

from approver_gui.cluster.port import CertificateRole
from approver_gui.features.setup.flow import authority_manager
from approver_gui.features.setup.ui.authority_dialogs import SignCsrDialog
from approver_gui.features.setup.ui.dialogs import PriceDialog, TearDownDialog
from approver_gui.keys.store import Protection
from approver_gui.settings import load, save
from tests.features.setup.harness import SetupHarness, authority_pair
from tests.features.setup.ui.stage import SetupStage
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early


def confirm(stage: SetupStage, dialog) -> None:
    assert dialog.primary.isEnabled(), dialog.missing_input()
    dialog.primary.click()
    stage.settle()


def test_price_dialog_validates_and_saves_price_and_date(stage):
    dialog = PriceDialog(stage.context, None)
    dialog.open()
    for wrong in ("", "much", "-1", "1e9", "nan"):
        dialog.price.setText(wrong)
        assert not dialog.primary.isEnabled(), wrong
    dialog.price.setText("2,25")
    dialog.currency.setText("US")
    assert not dialog.primary.isEnabled()
    dialog.currency.setText("usd")
    dialog.noted_on.setText("yesterday")
    assert not dialog.primary.isEnabled()
    dialog.noted_on.setText("2026-03-14")
    dialog.every.setValue(3)
    confirm(stage, dialog)
    settings = stage.context.settings
    assert (settings.hsm_hour_price, settings.price_currency) == ("2.25", "USD")
    assert (settings.price_noted_on, settings.cost_reminder_h) == ("2026-03-14", 3)


def test_accepted_price_survives_saving_and_loading_settings(stage, tmp_path):
    prices = {"-0": "0", "-0,00": "0", "1e2": "100", "1000": "1000", " .5 ": "0.5"}
    for typed, stored in prices.items():
        dialog = PriceDialog(stage.context, None)
        dialog.open()
        dialog.price.setText(typed)
        confirm(stage, dialog)
        save(tmp_path / "kept.json", stage.context.settings)
        loaded = load(tmp_path / "kept.json").settings
        assert loaded.hsm_hour_price == stored
        assert loaded == stage.context.settings


def test_deleting_cluster_requires_typing_its_id(stage):
    flow = stage.harness.refreshed_flow()
    dialog = TearDownDialog(stage.context.worker, flow, flow.tear_down_plan(), None)
    dialog.open()
    for text in ("What will happen", "What will remain", "This cannot be undone."):
        assert text in visible_text(dialog)
    dialog.typed.setText("another")
    assert not dialog.primary.isEnabled()
    dialog.typed.setText(stage.harness.cluster_id)
    confirm(stage, dialog)
    assert not stage.harness.state_file.exists()
    assert stage.harness.event_names()[-1] == "cluster_deleted"


# --- Signing a CSR on the CA's computer ---


@pytest.fixture
def cluster(tmp_path) -> Iterator[SetupHarness]:
    """Provide a verified cluster on another computer."""
    (tmp_path / "other").mkdir()
    harness = SetupHarness(tmp_path / "other")
    harness.taken()
    yield harness
    harness.close()


@pytest.fixture
def ca_computer(qtbot, tmp_path) -> Iterator[SetupStage]:
    """Provide a computer that has a CA, but no plan or cluster."""
    (tmp_path / "ca").mkdir()
    stage = SetupStage(qtbot, tmp_path / "ca", hsms=None)
    key, certificate = stage.folder / "ca.key", stage.folder / "ca.crt"
    for path, data in zip((key, certificate), authority_pair(), strict=True):
        path.write_bytes(data)
    authority_manager(stage.context.setup_dependencies).import_pair(
        "ours", key, None, certificate, passphrase=secret(), protection=Protection.KEYRING
    )
    yield stage
    stage.close()


def open_csr(stage: SetupStage, path=None) -> SignCsrDialog:
    stage.open_window(tab=0).features.sign_cluster_csr()
    stage.settle()
    dialog = stage.dialog(SignCsrDialog)
    if path:
        stage.choose(path)
        dialog.file.choose.click()
        stage.settle()
    dialog.passphrase.setText(PASSPHRASE)
    return dialog


def save_csr(cluster: SetupHarness, folder, *, with_certificates: bool = True):
    path = folder / f"{cluster.cluster_id}_ClusterCsr.csr"
    cluster.refreshed_flow().save_request(path, with_certificates=with_certificates)
    return path


@pytest.mark.long
@pytest.mark.parametrize("with_certificates", [True, False])
def test_unproven_csr_is_signed_only_after_its_key_fingerprint_is_typed(
    cluster, ca_computer, with_certificates
):
    drive, flow = ca_computer.drive, cluster.refreshed_flow()
    dialog = open_csr(
        ca_computer, save_csr(cluster, drive, with_certificates=with_certificates)
    )
    fingerprint, signed = flow.facts.request.key_fingerprint, drive / "signed.crt"
    assert not dialog.primary.isEnabled()
    assert fingerprint.hex()[:4] not in visible_text(dialog).split()
    dialog.key.setText(bytes(byte ^ 1 for byte in fingerprint).hex())
    ca_computer.choose(signed)
    confirm(ca_computer, dialog)
    assert "different key" in visible_text(dialog.message_bar)
    assert not signed.exists()
    dialog.key.setText(fingerprint.hex())
    ca_computer.choose(signed)
    confirm(ca_computer, dialog)
    assert flow.take_signed(signed, drive / "customerCA.crt").signed
    assert ca_computer.harness.entries()[-1].text("key_proven_by") == "compared"


@pytest.mark.long
def test_csr_is_refused_if_the_certificates_contradict_it(cluster, ca_computer):
    path = save_csr(cluster, ca_computer.drive)
    certificates = cluster.flow().read_facts().described.certificates
    hsm = path.with_name(f"{cluster.cluster_id}_HsmCertificate.crt")
    hsm.write_bytes(certificates[CertificateRole.AWS_HARDWARE])
    dialog = open_csr(ca_computer, path)
    assert "The CSR was not signed" in visible_text(dialog.message_bar)
    assert not dialog.key.isVisible()
    assert not dialog.primary.isEnabled()
    dialog.leave()


@pytest.mark.long
def test_csr_is_not_signed_if_another_issuing_certificate_is_in_the_folder(
    cluster, ca_computer
):
    drive = ca_computer.drive
    dialog = open_csr(ca_computer, save_csr(cluster, drive))
    (drive / "customerCA.crt").write_bytes(b"another CA")
    dialog.key.setText(cluster.flow().read_facts().request.key_fingerprint.hex())
    ca_computer.choose(drive / "signed.crt")
    confirm(ca_computer, dialog)
    assert "customerCA.crt" in visible_text(dialog.message_bar)
    assert (drive / "customerCA.crt").read_bytes() == b"another CA"
    assert "csr_signed" not in ca_computer.harness.event_names()
    dialog.leave()


def test_csr_dialog_explains_how_to_get_a_ca_if_there_is_none(stage):
    dialog = open_csr(stage)
    assert "Session > Issuing CAs" in visible_text(dialog)
    assert not dialog.primary.isEnabled()
    dialog.leave()


def test_csr_dialog_drops_its_results_if_closed_early(stage):
    dialog = open_csr(stage)
    (path := stage.drive / "cluster.csr").write_text("damaged")
    stage.choose(path)
    dialog.file.choose.click()
    assert close_early(stage, dialog) == []
