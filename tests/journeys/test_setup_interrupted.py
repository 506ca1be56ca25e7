# SPDX-License-Identifier: Apache-2.0
"""Set-ups in the real windows that are killed or paused at each stop."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from approver_gui.hsm.embedded.cluster import Cluster
from tests.features.setup.cluster.conftest import isolate_aws_environment  # noqa: F401
from tests.journeys.setup_driver import FINISHED, PAUSED, USERS, files_with

CHANGES = {
    "cluster_created": 1,
    "hsm_created": 2,
    "authority_chosen": 1,
    "csr_signed": 1,
    "authority_backed_up": 1,
    "initialised": 1,
    "certificate_placed": 1,
    "activation_begun": 1,
    "user_creation_begun": 4,
    "registration_done": 5,
    "key_making_begun": 1,
    "rehearsal_written": 1,
    "execution_begun": 2,  # the admin quorum and the test signature
}
LOGGED = {"CN_CREATE_CO": 1, "CN_CREATE_USER": 3, "CN_GENERATE_KEY_PAIR": 1}


@pytest.mark.long
def test_setup_repeats_no_change_if_window_is_killed_at_each_stop(setup_journey, simulated_aws):
    setup_journey.open()
    setup_journey.plan_new_aws_cluster(simulated_aws)
    setup_journey.plan(admins=["sam"])
    setup_journey.start()
    killed_at = {PAUSED}
    for title in setup_journey.stops():
        if (kind := re.sub("|".join(USERS), "user", title)) not in killed_at:
            killed_at.add(kind)
            setup_journey.restart()
            setup_journey.user.read(f"{PAUSED}|{FINISHED}")

    assert len(killed_at) > 25
    events = setup_journey.events()
    assert {event: events[event] for event in CHANGES} == CHANGES
    assert simulated_aws.changes == [
        *("CreateCluster", "CreateHsm", "InitializeCluster", "CreateHsm")
    ]
    assert (
        len(list(setup_journey.coordinator.places.authorities_folder.glob("*.key.json"))) == 1
    )
    status = setup_journey.check_result()
    with Cluster.open(status.path) as cluster:
        log = "".join(cluster.log_text(status.units[0].serial))
    assert {opcode: log.count(f"{opcode} ") for opcode in LOGGED} == LOGGED
    assert files_with(setup_journey.password_pattern, setup_journey.folder) == []


@pytest.mark.long
def test_pause_leaves_no_password_in_memory_or_in_any_file(tmp_path):
    """Use a child process, because scanning the leftovers of all other tests takes minutes."""
    script = Path(__file__).with_name("password_scan_child.py")
    options = "-q", "--tb=short", "-p", "no:cacheprovider", f"--basetemp={tmp_path / 't'}"
    child = subprocess.run(
        [sys.executable, "-m", "pytest", *options, script],
        capture_output=True,
        text=True,
        check=False,
    )
    assert child.returncode == 0, child.stdout + child.stderr
