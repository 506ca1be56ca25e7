# SPDX-License-Identifier: Apache-2.0
"""Tests for the plan's CA in ``cluster setup``, and for its advice at a stop."""

from dataclasses import replace
from functools import partial

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.cli import authority_command
from approver_gui.features.setup.cluster.issuing import inspect_csr
from approver_gui.features.setup.flow import Subject, authority_manager, open_setup
from approver_gui.features.setup.plan import parse_plan
from approver_gui.features.setup.running import stops
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.journal import Journal
from approver_gui.keys.store import Protection
from tests.cli.console import piped, run_directly
from tests.cli.setup_site import InProcessSite, now
from tests.features.setup.cluster.certificate_builders import hsm_certificates
from tests.features.setup.runs import CLUSTER, SUBNETS, Run, move_to_aws
from tests.hsm.embedded import owned
from tests.keys.stand_ins import PASSPHRASE, secret

pytestmark = [pytest.mark.linux_only, pytest.mark.long]


def test_cluster_initialised_elsewhere_uses_the_plans_certificate_if_it_matches(tmp_path):
    site, file = InProcessSite(tmp_path), tmp_path / "ca.crt"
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
    site = InProcessSite(tmp_path)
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
    assert "initialisation_begun" not in run.site.event_names()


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


# --- A rehearsal's CA ---

REHEARSED = "The CA issuing was created for a rehearsal"


def rehearse(site: InProcessSite) -> InProcessSite:
    """Set up another, embedded cluster in the site's home, as far as its activation."""
    (folder := site.folder / "rehearsal").mkdir()
    rehearsal = InProcessSite(folder)
    rehearsal.places = site.places
    rehearsal.write_plan()
    assert REHEARSED not in run_script(rehearsal).err
    return rehearsal


def run_script(site: InProcessSite, name: str = "issuing"):
    with piped(f'[passphrases]\n{name} = "{PASSPHRASE}"') as descriptor:
        return site.run_bare("--secrets-fd", descriptor)


@pytest.fixture
def real(tmp_path) -> InProcessSite:
    site = InProcessSite(tmp_path)
    site.write_plan(more="[host]\nskip = true\n")
    move_to_aws(site, f'id = "{CLUSTER}"\n').zones = ["zone-a", "zone-b"]
    return site


def is_initialised(site: InProcessSite) -> bool:
    return EmbeddedPlane(site.state, now).clusters()[0].is_initialised


@pytest.mark.parametrize("name", ["issuing-2", "issuing"])
def test_script_refuses_an_unplanned_rehearsal_ca_until_it_is_replaced(real, name):
    rehearse(real)
    real.edit_plan(("Rehearsal issuing CA", "Real CA"))
    assert 'set authority.name to "issuing-2"' in run_script(real).err
    assert real.event_names().count("csr_signed") == 1
    manager = authority_manager(real.context().dependencies)
    if name == "issuing":
        manager.delete(name, name)
    real.edit_plan(('"issuing"', f'"{name}"'))
    ended = run_script(real, name)
    assert REHEARSED not in ended.err
    assert name == "issuing" or "CN=Rehearsal" not in ended.out
    assert is_initialised(real)
    issuer = real.places.clusters_folder / CLUSTER / "customerCA.crt"
    assert issuer.read_bytes() == manager.ca_info(name).certificate


@pytest.mark.parametrize("is_own", [False, True])
def test_script_warns_once_unless_the_rehearsal_only_used_the_ca(real, is_own):
    if is_own:
        manager = authority_manager(real.context().dependencies)
        manager.make("issuing", secret(), Protection.PASSPHRASE_ONLY, Subject("Own"), bits=2048)
    rehearse(real)
    assert run_script(real).err.count(REHEARSED) == (0 if is_own else 1)
    assert is_initialised(real)


def test_rehearsal_ca_that_has_already_signed_does_not_initialise_unasked(real):
    rehearse(real)
    real.edit_plan(("Rehearsal issuing CA", "Real CA"))
    run_script(real)
    flow = open_setup(
        parse_plan(real.plan.read_bytes(), real.plan).target, real.context().dependencies
    )
    flow.sign_csr(secret())
    for ended in (run_script(real), real.run_bare(typed=lambda _prompt: "n")):
        assert f"delete {flow.files.signed_place}" in ended.err
    assert not is_initialised(real)
    flow.files.signed_place.unlink()
    real.edit_plan(('"issuing"', '"issuing-2"'))
    assert "CN=Real CA" in run_script(real, "issuing-2").out
    assert is_initialised(real)


def test_terminal_asks_before_a_rehearsal_ca_signs(real):
    rehearse(real)
    assert "A new CA is needed" in real.run_bare(typed=lambda _prompt: "").err
    assert real.event_names().count("csr_signed") == 1
    answers = iter(("y", PASSPHRASE))
    real.run_bare(typed=lambda _prompt: next(answers))
    assert is_initialised(real)


def test_sign_csr_asks_a_person_and_warns_a_script_about_a_rehearsal_ca(real):
    rehearsal = rehearse(real)
    manager = authority_manager(real.context().dependencies)
    assert not manager.rehearsal_warnings(rehearsal.ownership().csr)
    (file := real.folder / "real.csr").write_bytes(hsm_certificates().csr)
    key = inspect_csr(file.read_bytes()).key_fingerprint.hex()
    argv = ("cluster", "sign-csr", file, "--authority", "issuing", "--key-words", key)
    run = partial(run_directly, partial(authority_command.run, manager=manager), *argv)
    with pytest.raises(RefusedError, match="rehearsal"):
        run(typed=lambda _prompt: "")
    with piped(PASSPHRASE) as descriptor:
        assert REHEARSED in run("--passphrase-fd", descriptor).err


def test_rehearsal_ca_is_recognised_after_the_journal_was_archived(real):
    rehearse(real)
    with real.places.journal_file.open("a") as file:
        file.write("damaged\n")
    Journal(real.places.journal_file, now).set_aside()
    real.edit_plan(("Rehearsal issuing CA", "Real CA"))
    ended = run_script(real)
    assert not is_initialised(real)
    assert REHEARSED in ended.err
