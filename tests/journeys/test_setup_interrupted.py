# SPDX-License-Identifier: Apache-2.0
"""Set-ups in the real windows that are killed or paused at each stop."""

import gc
import re
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QLineEdit

from approver_gui.hsm.embedded.cluster import Cluster
from tests.features.setup.cluster.conftest import isolate_aws_environment  # noqa: F401
from tests.journeys.setup_driver import FINISHED, PAUSED, USERS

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


def copies_in_memory(pattern: str) -> int:
    """Count the reachable strings, byte strings and text fields that contain a pattern."""
    gc.unfreeze()  # Otherwise, the scan misses what modules and older objects refer to.
    gc.collect()
    text, binary = re.compile(pattern), re.compile(pattern.encode())
    count, seen, pending = 0, set(), gc.get_objects()
    while pending:
        for value in gc.get_referents(pending.pop()):
            if gc.is_tracked(value) or id(value) in seen:
                continue
            seen.add(id(value))
            if isinstance(value, str):
                count += bool(text.search(value))
            elif isinstance(value, bytes | bytearray):
                count += bool(binary.search(value))
            else:
                pending.append(value)  # the collector does not track a tuple of strings
    for field in QApplication.allWidgets():
        if isinstance(field, QLineEdit) and field.echoMode() is QLineEdit.EchoMode.Password:
            count += bool(text.search(field.text()))
    gc.freeze()
    return count


def files_with(pattern: str, folder: Path) -> list[Path]:
    files = filter(Path.is_file, folder.rglob("*"))
    return [path for path in files if re.search(pattern.encode(), path.read_bytes())]


@pytest.mark.long
@pytest.mark.usefixtures("qapp")
def test_memory_scan_sees_a_password_in_a_frozen_list():
    leaked = []
    gc.freeze()
    leaked.append(f"Leaked-{id(leaked)}".encode())
    assert copies_in_memory(f"Leaked[-]{id(leaked)}") == 1


@pytest.mark.long
def test_pause_leaves_no_password_in_memory_or_in_any_file(setup_journey):
    pattern = setup_journey.password_pattern
    setup_journey.open()
    setup_journey.plan()
    setup_journey.start()
    for title in (
        "Write down the recovery code",  # the CA's passphrase is in memory
        "alex, choose your password",  # the admin's password is, and alex has begun to type
        "robin, compare the words",  # robin is logged in
        "1 of 2 approvals",  # the owner is logged in
    ):
        setup_journey.run_until(title)
        if title.endswith("password"):
            setup_journey.user.type("New password for", setup_journey.password("alex"))
        assert copies_in_memory(pattern) > 0, title

        setup_journey.user.click("Pause")
        setup_journey.user.read(PAUSED)

        assert copies_in_memory(pattern) == 0, title
        assert files_with(pattern, setup_journey.folder) == []
    setup_journey.finish()
    assert (copies_in_memory(pattern), files_with(pattern, setup_journey.folder)) == (0, [])
    setup_journey.check_result()
