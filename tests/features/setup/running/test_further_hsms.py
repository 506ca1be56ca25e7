# SPDX-License-Identifier: Apache-2.0
"""Tests for adding HSMs after activation, and for configuring cloudhsm-cli with them."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.features.setup.host import Layout, layout_of_embedded
from approver_gui.features.setup.plan import HostConfig
from approver_gui.features.setup.running import stops
from tests.features.setup.runs import Run

pytestmark = pytest.mark.long

BOTH = "-a 192.0.2.11 192.0.2.12"


@pytest.fixture
def run(tmp_path):
    run = Run(tmp_path, at_aws=True)
    yield run
    run.runner.close()


def with_configure_cli(run: Run, script: str = "true", *, has_address: bool = True) -> Path:
    """Give the host a configure-cli that runs ``script``, and return its log of arguments."""
    log, program = run.site.folder / "configure.log", run.site.folder / "configure-cli"
    program.write_text(f'#!/bin/sh\nlog="{log}"\necho "$*" >> "$log"\n{script}\n')
    program.chmod(0o755)
    command = (str(program),) if has_address else (str(program), "add-cluster")
    layout = layout_of_embedded(run.site.state)
    run.layout = replace(layout, configure=command, has_address=has_address)
    run.restart()
    return log


def trusting(run: Run, options: str) -> str:
    return f"{options} --hsm-ca-cert {run.layout.certificate}"


@pytest.mark.parametrize("script", ["true", "exit 126"])
def test_certificate_is_named_without_an_address_and_a_working_host_continues(tmp_path, script):
    run = Run(tmp_path)
    log = with_configure_cli(run, script)
    run.until(stops.PasswordStop)
    run.runner.close()
    assert log.read_text() == f"--hsm-ca-cert {run.layout.certificate}\n"


def test_second_hsm_waits_for_active_across_a_pause_a_restart_and_a_timeout(run):
    run.plane.is_lagging = True
    since = run.until(stops.WaitingStop, work=stops.AwsWork.ACTIVATION).stop.since
    run.skipped = timedelta(minutes=30)
    assert run.runner.run().stop.since == since
    assert run.runner.pause().stop is None
    run.restart()
    assert run.runner.run().stop.work is stops.AwsWork.ACTIVATION
    run.skipped = timedelta(minutes=76)
    assert "still in the state INITIALIZED" in str(run.runner.run().stop.error)
    with pytest.raises(RefusedError, match="as ACTIVE yet"):
        run.runner.flow.create_hsm("zone-b")
    run.runner.retry()
    run.runner.run()
    assert run.plane.zones == ["zone-a"]
    run.plane.is_lagging = False
    polled = [run.runner.poll().stop for _ in range(5)]
    assert polled[-1].work is stops.AwsWork.FURTHER_HSM
    assert run.plane.zones == ["zone-a", "zone-b"]


def test_host_is_configured_once_more_with_all_hsms_after_a_restart(run):
    log = with_configure_cli(run)
    assert "again" in str(run.until(stops.HostStop).stop.commands.steps[-1].message)
    run.until(stops.WaitingStop, work=stops.AwsWork.FURTHER_HSM)
    for _ in range(2):
        run.restart()
        run.until(stops.VisitStop)
    assert log.read_text().splitlines() == [trusting(run, "-a 192.0.2.11"), trusting(run, BOTH)]


def test_command_for_all_hsms_is_only_shown_if_the_plan_skips_the_host(run):
    log = with_configure_cli(run)
    run.until(stops.WaitingStop, work=stops.AwsWork.FURTHER_HSM)
    run.restart(host=HostConfig(skip=True))
    stop = run.until(stops.ManualStop, is_advice=True).stop
    assert stop.instructions[0].lines[0].endswith(trusting(run, BOTH))
    assert run.runner.run().stop == stop
    run.runner.acknowledge_advice()
    run.until(stops.RegistrationStop)
    run.restart()
    assert isinstance(run.runner.run().stop, stops.VisitStop)
    assert log.read_text().splitlines() == [trusting(run, "-a 192.0.2.11")]


def test_manual_command_for_all_hsms_runs_through_ssh():
    layout = Layout("ca.crt", ("configure-cli",), elevate=("sudo", "-n"), ssh=("ssh", "host"))
    line = layout.manual_configuration("192.0.2.11 192.0.2.12")
    assert line == f"ssh -t host 'sudo configure-cli {BOTH} --hsm-ca-cert ca.crt'"
    assert "ca.crt" not in layout.manual_configuration("192.0.2.11", is_installed=False)


def test_setup_continues_if_add_cluster_is_refused_but_the_cluster_responds(run):
    script = '[ "$(wc -l < "$log")" -eq 1 ] || { echo "already exists" >&2; exit 1; }'
    with_configure_cli(run, script, has_address=False)
    message = str(run.until(stops.ManualStop, is_advice=True).stop.message)
    assert "already exists" in message
    assert "remove-cluster" in message
    run.runner.acknowledge_advice()
    run.until(stops.VisitStop)
    assert run.runner.flow.place_at_host().answers
    assert "The cluster responds" in str(run.runner.flow.notes[-1])


def test_refused_add_cluster_is_an_error_if_the_cluster_does_not_respond(run):
    certificate = layout_of_embedded(run.site.state).certificate
    with_configure_cli(run, f'rm "{certificate}"; exit 1', has_address=False)
    run.until(stops.HostStop)
    with pytest.raises(HsmRefusedError, match="was not configured"):
        run.runner.cluster.prepare_host()
