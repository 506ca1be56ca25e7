# SPDX-License-Identifier: Apache-2.0
"""Tests for the plan's CA in ``cluster setup``, and for its advice at a stop."""

from dataclasses import replace

import pytest

from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.flows.setup import stops
from tests.flows.setup.runs import CLUSTER, SUBNETS, Run
from tests.headless.setup_site import NearSite, now
from tests.hsm.embedded import owned

pytestmark = [pytest.mark.linux_only, pytest.mark.long]


def test_cluster_initialised_elsewhere_uses_the_plans_certificate_if_it_matches(tmp_path):
    site, file = NearSite(tmp_path), tmp_path / "ca.crt"
    site.write_plan(without='common_name = "Rehearsal issuing CA"')
    site.edit_plan(('name = "issuing"', 'certificate = "ca.crt"\nsigned = "none.crt"'))
    plane, signed = EmbeddedPlane(site.state, now), owned.signed(site.ownership().csr)
    plane.initialise(plane.clusters()[0].cluster_id, signed, owned.issuer())
    assert f"issuing certificate as {file}" in site.run().err
    file.write_bytes(owned.issuer(key="stranger"))
    assert "Cannot use the plan's CA" in site.run().err
    file.write_bytes(owned.issuer())
    assert "done   Connect cloudhsm-cli" in site.run("--wait", 0).out


def test_unknown_root_names_the_setting_that_confirms_it(tmp_path):
    site = NearSite(tmp_path)
    site.write_plan(has_roots=False)
    assert "fingerprint to a [[roots]] table" in site.run().err


def test_changed_common_name_warns_a_person_and_stops_the_command(tmp_path):
    run = Run(tmp_path, at_aws=True)
    assert run.until(stops.InitialiseStop).stop.remark is None
    run.restart(authority=replace(run.plan.authority, common_name="New"))
    assert 'not "New"' in str(run.runner.run().stop.remark)
    run.runner.close()
    run.site.edit_plan(("Rehearsal issuing CA", "New"), (SUBNETS, f'id = "{CLUSTER}"\n'))
    assert "Correct authority.common_name" in run.site.run().err
    assert "initialisation_begun" not in run.site.acts()


def test_command_names_the_issuing_certificate_to_configure_cli(tmp_path):
    run = Run(tmp_path, at_aws=True)
    run.until(stops.HostStop)
    run.runner.close()
    for name in ("bin", "etc"):
        (tmp_path / name).mkdir()
    for name in ("cloudhsm-cli", "configure-cli"):
        (program := tmp_path / "bin" / name).write_text('#!/bin/sh\necho "$*" > "$0.log"\n')
        program.chmod(0o755)
    run.site.edit_plan((SUBNETS, f'id = "{CLUSTER}"\n'), ("/nowhere", str(program.parent)))
    run.site.edit_plan(("[authority]", "[host]\nprefix = []\n[authority]"))
    run.site.run()
    arguments = program.with_suffix(".log").read_text()
    assert f"--hsm-ca-cert {tmp_path}/etc/customerCA.crt" in arguments
