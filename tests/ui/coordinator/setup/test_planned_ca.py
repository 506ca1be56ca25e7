# SPDX-License-Identifier: Apache-2.0
"""Tests for the plan's CA on the Set-up tab."""

import pytest

from approver_gui.cluster.port import CertificateRole
from approver_gui.flows.setup import stops
from approver_gui.flows.setup.plan import AuthorityConfig
from tests.hsm.embedded import owned
from tests.ui.findings import told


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
