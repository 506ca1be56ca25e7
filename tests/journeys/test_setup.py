# SPDX-License-Identifier: Apache-2.0
"""Set-ups in the real windows, from an empty home folder to a verified test signature.

The journeys count clicks and typed passwords on all computers; see ``window_user``.
"""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from approver_gui.cluster.authority import Subject
from approver_gui.flows.setup.flow import authority_manager
from approver_gui.keys.store import Protection
from approver_gui.signing.messages import Secret
from approver_gui.tokens.voters import Policy
from tests.cluster.aws_stand_in import CLUSTER
from tests.cluster.conftest import isolate_aws_environment
from tests.flows.cluster_harness import password_of
from tests.flows.setup.harness import SetupHarness
from tests.journeys.setup_computers import CoordinatorComputer
from tests.journeys.setup_driver import CA, SetupJourney, journey, simulated_aws
from tests.journeys.simulated_aws import SUBNETS

__all__ = ["isolate_aws_environment", "journey", "simulated_aws"]
HALF_FINISHED = Path(__file__).parents[1] / "data/released-setup-0.2.0"


@pytest.mark.long
def test_default_plan_reaches_a_test_signature_with_one_admin_and_three_users(journey):
    journey.open()
    journey.plan()
    journey.start()
    journey.finish()

    assert journey.effort.counts == (37, 15), journey.effort
    journey.user.read("Back up your records too")
    status = journey.check_result()
    assert len(status.units) == 2
    assert {value for _service, value in status.quorum_values} == {1}
    assert journey.policy() == Policy(requires_sheet=True, rejection_blocks=True)


@pytest.mark.long
def test_backup_from_the_setup_restores_the_ca_on_another_computer(journey, other_computer):
    journey.open()
    journey.plan()
    journey.start()
    journey.run_until("admin, choose your password")
    (backup,) = journey.backup.glob("*.json")

    user = journey.user_of(other_computer)
    user.choose_from_menu("Issuing CAs")
    user.click_and_choose("Restore a backup", backup)
    user.type("Recovery code", journey.recovery_code)
    user.type("(CA p|P)assphrase", journey.password(CA))
    user.click("Restore CA")

    original, restored = (
        authority_manager(computer.context.office).inventory().cards
        for computer in (journey.coordinator, other_computer)
    )
    assert [ca.fingerprint for ca in restored] == [ca.fingerprint for ca in original] != []


@pytest.mark.long
def test_two_admins_get_a_quorum_of_two(journey):
    journey.open()
    journey.plan(admins=["sam"])
    journey.start()
    journey.finish()
    journey.wait_for_matched_receipts()

    assert journey.effort.counts == (62, 21), journey.effort
    values = dict(journey.check_result().quorum_values)
    assert (values["user"], values["quorum"]) == (2, 2)
    journey.check_export()


@pytest.mark.long
def test_new_aws_cluster_is_created_with_one_request_for_each_change(journey, simulated_aws):
    journey.open()
    journey.plan_new_aws_cluster(simulated_aws)
    journey.plan()
    assert simulated_aws.changes == []
    journey.start()
    journey.finish()

    assert journey.effort.counts == (48, 15), journey.effort
    assert simulated_aws.changes == [
        *("CreateCluster", "CreateHsm", "InitializeCluster", "CreateHsm")
    ]
    assert simulated_aws.zones == sorted(SUBNETS)
    assert journey.stored_plan().target.cluster_id == CLUSTER
    journey.check_result()


@pytest.fixture
def other_computer(qtbot, journey) -> Iterator[CoordinatorComputer]:
    computer = CoordinatorComputer(qtbot, journey.folder / "other", journey.clock)
    computer.open_window()
    yield computer
    computer.close()


@pytest.mark.long
def test_csr_is_signed_on_another_computer(journey, other_computer):
    manager = authority_manager(other_computer.context.office)
    passphrase = Secret(journey.password(CA))
    manager.make("offline", passphrase, Protection.KEYRING, Subject("Offline CA"))
    journey.open()
    journey.user.select("Issuing CA", "Its key is on another computer")
    journey.plan()
    journey.start()
    journey.run_until("Sign the CSR on another computer")
    journey.user.click(f"Save the CSR to {journey.tokens.name}")
    (csr,) = journey.tokens.rglob("*.csr")

    user = journey.user_of(other_computer)
    user.choose_from_menu("Sign a cluster CSR")
    user.click_and_choose("Choose: Cluster CSR", csr)
    user.type("CSR key fingerprint", journey.csr_key_words())
    user.type("CA passphrase", journey.password(CA))
    user.click_and_accept("Sign and save the certificate")
    journey.finish()

    assert journey.effort.counts == (43, 14), journey.effort
    assert authority_manager(journey.coordinator.context.office).inventory().cards == ()
    journey.check_result()


@pytest.mark.long
def test_existing_cluster_keeps_its_users_and_gets_a_key(journey):
    (folder := journey.folder / "elsewhere").mkdir()
    existing = SetupHarness(folder)
    existing.with_users()
    existing.close()
    journey.users = ["user1", "user2", "user3"]
    journey.known_passwords = {
        name: password_of(name).reveal().decode() for name in journey.users
    }

    journey.open()
    journey.user.click("Existing cluster")
    journey.user.click_and_choose("Choose: Embedded cluster file", existing.state_file)
    journey.user.read("^user3$")
    journey.user.select("Purpose", "Payment files")
    journey.start()
    journey.finish()

    assert journey.effort.counts == (35, 8), journey.effort
    assert not {"activation_begun", "user_creation_begun", "csr_signed"} & {*journey.events()}
    journey.check_result()


@pytest.mark.long
def test_setup_that_version_0_2_0_left_half_finished_continues(journey):
    """That version created four crypto users and registered the key of user1."""
    folder = journey.coordinator.folder
    shutil.copytree(HALF_FINISHED, folder, dirs_exist_ok=True)
    for path in folder.glob("home/*/*.json"):
        path.write_text(path.read_text().replace("/tmp/half-finished", str(folder)))
    journey.users = ["user1", "user2", "user3", "user4"]
    journey.known_passwords = dict.fromkeys(journey.users, "lamp-Orbit-9")
    before = journey.events()

    journey.open()
    journey.start()
    journey.finish()

    assert journey.effort.counts == (31, 9), journey.effort
    added = journey.events() - before
    assert not {"activation_begun", "user_creation_begun", "csr_signed"} & {*added}
    assert added["registration_done"] == 3
    journey.check_result(label="release-key", registered=journey.users[1:])


@pytest.mark.long
def test_setup_works_by_keyboard_only(qtbot, tmp_path):
    journey = SetupJourney(qtbot, tmp_path, by_keyboard=True)
    try:
        journey.open()
        journey.plan()
        journey.start()
        journey.finish()
        assert journey.effort.counts == (37, 15), journey.effort
        journey.check_result()
    finally:
        journey.close()
