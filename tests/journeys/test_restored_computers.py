# SPDX-License-Identifier: Apache-2.0
"""A coordinator, a set-up and an executor continue on a new computer after a restore."""

import shutil
from pathlib import Path

import pytest

from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.journal import JournalEvent
from approver_gui.settings import AppFolders
from tests.cli.codes import CLUSTER, DONE, REFUSED
from tests.cli.console import piped
from tests.features.executor.harness import USERS
from tests.flows.backup.homes import RecordsHome
from tests.journeys.executor_client import ExecutorClient, initialised_host, refused_checks
from tests.journeys.released_homes import DAY_AFTER_0_3, extract_and_relocate
from tests.journeys.released_site import OWNERS_PASSWORD, ReleasedSite, execute_again

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")


def replace_computer(old: Path, new: Path):
    """Back up a home, lose it, and restore it in another folder or the same one."""
    file = RecordsHome(old).back_up().file
    shutil.rmtree(old)
    return RecordsHome(new).restore(file)


@pytest.mark.long
@pytest.mark.parametrize(("end", "code"), [("standing", REFUSED), ("approved", DONE)])
def test_restored_coordinator_keeps_the_roster_policy_and_rejections(tmp_path, end, code):
    team = ReleasedSite(extract_and_relocate("team", tmp_path / "team"))
    old, team.home = team.home, tmp_path / "new"

    with piped(OWNERS_PASSWORD) as descriptor:  # Connecting first is not a decision.
        connected = team.run(
            *("hsm", "public-key", "--connect", f"embedded:{team.folder / 'test.cluster'}"),
            *("--as", "owner", "--role", "crypto-user", "--password-fd", descriptor),
            *("--key", "payment-key", "--out", tmp_path / "key.pem"),
        )
    assert connected.code == DONE, connected.err

    restored = replace_computer(old, team.home)

    assert [number for _cluster, number in restored.policies] == [1]
    assert "policy number 1. Confirm with the approvers" in " ".join(map(str, restored.notes))
    assert team.run("roster", "policy", "show", "--json").json["number"] == 1
    ended = execute_again(team, f"payment-request-{end}")
    assert ended.code == code, ended.err
    assert bool(ended.json["rejections"]) == (code == REFUSED)


@pytest.mark.long
def test_paused_setup_continues_with_the_new_path_of_its_embedded_cluster(
    setup_journey, tmp_path
):
    old = extract_and_relocate("setup", tmp_path / "lost") / "coordinator/home"
    new = setup_journey.coordinator.folder / "home"
    places = AppFolders.under(new)

    replace_computer(old, new)

    target = PlanStore(places).load().target
    assert target.connection.state_file == next(new.rglob("rehearsal.cluster"))
    assert PlanStore(places).load_for(target).target == target
    assert KnownClusters(places.clusters_file).expected(target.connection)
    setup_journey.clock.now, setup_journey.users = DAY_AFTER_0_3, ["user1", "user2", "user3"]
    setup_journey.known_passwords = dict.fromkeys(
        ["admin", *setup_journey.users], "lamp-Orbit-9 cactus"
    )
    setup_journey.open()
    setup_journey.finish()
    assert setup_journey.events()["cluster_created"] == 1
    assert setup_journey.policy().requires_sheet


def test_folder_recorded_with_backslashes_is_recognised(tmp_path):
    journal, name = RecordsHome(tmp_path / "home").journal, "key-usage-pay-b055a37e"
    file = f"E:\\{name}\\b055a37e.request.json"
    journal.record(JournalEvent.REVIEW_HANDED_OUT, review_request="b055a37e" * 8, file=file)
    assert index_of(journal).folder_of("b055a37e").name == name


@pytest.mark.long
def test_restored_executor_locks_everyone_again_and_keeps_its_rejections(tmp_path):
    with initialised_host(tmp_path) as host:
        assert ExecutorClient(host).sign(by=(), rejected_by=["user3"]).code == CLUSTER

        restored = replace_computer(host.home, host.home)

        assert "run executor init" in str(restored.notes[-1])
        for name in USERS:
            host.reset_password(name)
        ended = host.init("--roster", host.folder.roster_file.path)
        assert ended.code == DONE, ended.err
        assert not any(map(host.can_log_in, USERS))
        other = ExecutorClient(host, "other")
        assert (other.sign().code, refused_checks(host)) == (CLUSTER, ["E4", "E4"])
        assert other.sign(by=("user1", "user3")).code == DONE
