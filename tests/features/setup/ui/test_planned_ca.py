# SPDX-License-Identifier: Apache-2.0
"""Tests for the plan's CA on the Set-up tab."""

import pytest

from approver_gui.cluster.port import CertificateRole
from approver_gui.features.setup.flow import Subject
from approver_gui.features.setup.plan import AuthorityConfig
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.ui.authority_dialogs import SignCsrDialog
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.setup_target import ByHandChoice, SetupTarget
from approver_gui.keys.store import Protection
from approver_gui.ui.controls.widgets import CheckBox
from tests.features.setup.cluster.aws_stand_in import CLUSTER
from tests.features.setup.cluster.certificate_builders import (
    hsm_certificates,
    write_certificates,
)
from tests.features.setup.ui.stop_steps import (
    import_ca,
    skip_backup,
    trust_roots,
    type_and_enter,
)
from tests.hsm.embedded import owned
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


def external(stage) -> AuthorityConfig:
    return AuthorityConfig("", "", certificate=stage.folder / "a", signed=stage.folder / "b")


def test_switch_to_an_external_ca_stops_the_initialisation(stage):
    stage.harness.signed()
    stage.resume(authority=external(stage))
    assert "not the plan's CA" in visible_text(stage.view)
    assert not stage.facts.is_initialised


@pytest.mark.parametrize("key", ["owner", "stranger"])
def test_cluster_initialised_elsewhere_uses_the_plans_certificate_if_it_matches(stage, key):
    (cluster,) = stage.harness.plane.clusters()
    signed = owned.signed(cluster.certificates[CertificateRole.CSR])
    stage.harness.plane.initialise(cluster.cluster_id, signed, owned.issuer())
    external(stage).certificate.write_bytes(owned.issuer(key=key))
    stage.resume(authority=external(stage))
    assert isinstance(stage.stop, stops.PasswordStop if key == "owner" else stops.IssuerStop)
    assert ("Cannot use the plan's CA" in visible_text(stage.view)) == (key != "owner")


def test_changed_common_name_is_shown_before_the_initialisation(stage):
    import_ca(stage)
    target = SetupTarget(ByHandChoice(CLUSTER), Local(str(stage.drive / "cloudhsm-cli")))
    folder = write_certificates(stage.drive / "papers", hsm_certificates(), CLUSTER)
    stage.resume(
        target=target, certificate_files=folder, authority=AuthorityConfig("ours", "New")
    )
    trust_roots(stage)
    type_and_enter(stage, PASSPHRASE)
    skip_backup(stage)
    assert '"Our authority", not "New"' in visible_text(stage.view)


def rehearse(stage) -> None:
    flow = stage.harness.refreshed_flow()
    flow.make_authority("ours", secret(), Protection.KEYRING, Subject("Our authority"))


@pytest.mark.parametrize("is_kept", [False, True])
def test_new_ca_is_proposed_instead_of_a_rehearsals(stage, is_kept):
    rehearse(stage)
    target = SetupTarget(ByHandChoice(CLUSTER), Local(str(stage.drive / "cloudhsm-cli")))
    stage.resume(
        target=target,
        certificate_files=write_certificates(
            stage.drive / "papers", hsm_certificates(), CLUSTER
        ),
    )
    trust_roots(stage)
    assert "created for a rehearsal" in visible_text(stage.view)
    if is_kept:
        stage.view.anyway.click()
        stage.view.passphrase.setText(PASSPHRASE)
        stage.press("Sign the CSR with ours")
    else:
        stage.press("Create a new CA")
        stage.page.controller.answer(lambda runner: runner.cluster.give_passphrase(secret()))
        stage.settle()
    skip_backup(stage)
    name = "ours" if is_kept else "issuing-2"
    assert stage.facts.issuer.name == PlanStore(stage.places).load().authority.name == name
    assert isinstance(stage.stop, stops.InitialiseStop)
    assert ("created for a rehearsal" in visible_text(stage.view)) == is_kept


def test_csr_dialog_needs_a_confirmation_for_a_rehearsals_ca(stage):
    rehearse(stage)
    (path := stage.drive / "real.csr").write_bytes(hsm_certificates().csr)
    stage.open_window(tab=0).features.sign_cluster_csr()
    stage.settle()
    dialog = stage.dialog(SignCsrDialog)
    stage.choose(path)
    dialog.file.choose.click()
    stage.settle()
    assert "Choose another CA" in dialog.missing_input()
    dialog.findChild(CheckBox).click()
    assert not dialog.missing_input()
