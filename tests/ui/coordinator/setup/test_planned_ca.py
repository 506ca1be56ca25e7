# SPDX-License-Identifier: Apache-2.0
"""Tests for the plan's CA on the Set-up tab."""

import pytest

from approver_gui.cluster.port import CertificateRole
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.setup import stops
from approver_gui.flows.setup.plan import AuthorityConfig
from approver_gui.flows.setup.target import ByHandChoice, SetupTarget
from tests.cluster.aws_stand_in import CLUSTER
from tests.cluster.foundry import lay_down, papers
from tests.hsm.embedded import owned
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.coordinator.setup.test_cluster_stops import (
    import_ca,
    skip_backup,
    trust_roots,
    type_and_enter,
)
from tests.ui.findings import told

pytestmark = pytest.mark.long


def external(stage) -> AuthorityConfig:
    return AuthorityConfig("", "", certificate=stage.folder / "a", signed=stage.folder / "b")


def test_switch_to_an_external_ca_stops_the_initialisation(stage):
    stage.backstage.signed()
    stage.resume(authority=external(stage))
    assert "not the plan's CA" in told(stage.view)
    assert not stage.facts.is_initialised


@pytest.mark.parametrize("key", ["owner", "stranger"])
def test_cluster_initialised_elsewhere_uses_the_plans_certificate_if_it_matches(stage, key):
    (cluster,) = stage.backstage.plane.clusters()
    signed = owned.signed(cluster.certificates[CertificateRole.CSR])
    stage.backstage.plane.initialise(cluster.cluster_id, signed, owned.issuer())
    external(stage).certificate.write_bytes(owned.issuer(key=key))
    stage.resume(authority=external(stage))
    assert isinstance(stage.stop, stops.PasswordStop if key == "owner" else stops.IssuerStop)
    assert ("Cannot use the plan's CA" in told(stage.view)) == (key != "owner")


def test_changed_common_name_is_shown_before_the_initialisation(stage):
    import_ca(stage)
    target = SetupTarget(ByHandChoice(CLUSTER), Local(str(stage.stick / "cloudhsm-cli")))
    folder = lay_down(stage.stick / "papers", papers(), CLUSTER)
    stage.resume(target=target, papers=folder, authority=AuthorityConfig("ours", "New"))
    trust_roots(stage)
    type_and_enter(stage, PASSPHRASE)
    skip_backup(stage)
    assert '"Our authority", not "New"' in told(stage.view)
