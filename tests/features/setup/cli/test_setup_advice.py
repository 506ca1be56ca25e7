# SPDX-License-Identifier: Apache-2.0
"""The statements of ``cluster setup`` about a cluster that is unreachable or scaled down."""

from pathlib import Path

import pytest

from approver_gui.features.setup.cluster.aws_answers import no_credentials
from approver_gui.hsm.embedded.cluster import Cluster
from tests.cli.setup_site import InProcessSite
from tests.features.setup.runs import CLUSTER, SUBNETS
from tests.journeys.missing_hsms import disconnect_hsms, finished_at_aws

pytestmark = pytest.mark.linux_only("coordinators need Linux")


@pytest.fixture
def run(tmp_path):
    run = finished_at_aws(tmp_path)
    run.site.edit_plan((SUBNETS, f'id = "{CLUSTER}"\nhsms = 2\n'))
    return run


@pytest.mark.long
@pytest.mark.parametrize("has_credentials", [True, False])
def test_dry_run_lists_the_steps_without_a_state_after_a_failed_query(run, has_credentials):
    def refuse(_cluster_id):
        raise no_credentials("NoCredentialsError")

    if not has_credentials:
        run.plane.describe = refuse
    disconnect_hsms(run.site.state, 2)
    for options in (), ("--json",):
        ended = run.site.run("--dry-run", *options)
        text = ended.out + ended.err
        assert (ended.code, "Rehearsal signature" in text) == (0, True)
        assert "The state of this step is unknown" in ended.out
        claims = ("delete the HSMs", "not initialised", "is reachable", " yet", "HSMs to add")
        assert [claim for claim in claims if claim in text] == []


@pytest.mark.long
def test_finished_plan_announces_the_hsm_that_it_adds_to_an_empty_cluster(run):
    with Cluster.open(run.site.state) as cluster:
        for hsm in run.runner.facts.cluster_state.hsms:
            cluster.delete_hsm(hsm.serial_number)
    run.plane.zones.clear()
    preview = run.site.run("--dry-run").out
    assert "HSMs to add" in preview
    assert ("Nothing to do" in preview, "delete the HSMs" in preview) == (False, False)


def test_command_says_that_it_uses_a_folder_called_tilde(tmp_path):
    site = InProcessSite(tmp_path)
    site.write_plan()
    site.edit_plan(('folder = "registrations"', 'folder = "~/tokens"'))
    assert "home folder" not in site.run("--dry-run").err
    (tmp_path / "~").mkdir()
    ended = site.run("--dry-run", "--json")
    assert f"The plan uses {tmp_path / '~'}, which is not your home folder." in ended.err
    assert "home folder" not in ended.out


def test_upgrade_advice_requires_a_dry_run_with_nothing_to_do():
    guide = Path(__file__).parents[4] / "resources/UPGRADING.md"
    steps = guide.read_text("utf-8").split("\n- ")
    (advice,) = (step for step in steps if step.startswith("**Run your plan once"))
    assert ("--dry-run" in advice, "Nothing to do" in advice) == (True, True)
