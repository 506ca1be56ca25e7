# SPDX-License-Identifier: Apache-2.0
"""Set-ups in the real windows, from an empty home folder to a verified test signature.

The journeys count clicks and typed passwords on all computers; see ``window_user``.
"""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from approver_gui.features.setup.cluster.authority import Subject
from approver_gui.features.setup.flow import authority_manager
from approver_gui.keys.store import Protection
from approver_gui.signing.messages import Secret
from approver_gui.tokens.voters import Policy
from tests.features.setup.cluster.aws_stand_in import CLUSTER
from tests.features.setup.cluster.conftest import isolate_aws_environment  # noqa: F401
from tests.features.setup.harness import SetupHarness
from tests.flows.cluster_harness import password_of
from tests.journeys.setup_computers import CoordinatorComputer
from tests.journeys.setup_driver import CA, SetupJourney
from tests.journeys.simulated_aws import SUBNETS

HALF_FINISHED = Path(__file__).parents[1] / "data/released-setup-0.2.0"


@pytest.mark.long
def test_default_plan_reaches_a_test_signature_with_one_admin_and_three_users(setup_journey):
    setup_journey.open()
    setup_journey.plan()
    setup_journey.start()
    setup_journey.finish()

    assert setup_journey.effort.counts == (37, 15), setup_journey.effort
    setup_journey.user.read("Back up your records too")
    status = setup_journey.check_result()
    assert len(status.units) == 2
    assert {value for _service, value in status.quorum_values} == {1}
    assert setup_journey.policy() == Policy(requires_sheet=True, rejection_blocks=True)


@pytest.mark.long
def test_backup_from_the_setup_restores_the_ca_on_another_computer(
    setup_journey, other_computer
):
    setup_journey.open()
    setup_journey.plan()
    setup_journey.start()
    setup_journey.run_until("admin, choose your password")
    (backup,) = setup_journey.backup.glob("*.json")

    user = setup_journey.user_of(other_computer)
    user.choose_from_menu("Issuing CAs")
    user.click_and_choose("Restore a backup", backup)
    user.type("Recovery code", setup_journey.recovery_code)
    user.type("(CA p|P)assphrase", setup_journey.password(CA))
    user.click("Restore CA")

    original, restored = (
        authority_manager(computer.context.setup_dependencies).inventory().ca_infos
        for computer in (setup_journey.coordinator, other_computer)
    )
    assert [ca.fingerprint for ca in restored] == [ca.fingerprint for ca in original] != []


@pytest.mark.long
def test_two_admins_get_a_quorum_of_two(setup_journey):
    setup_journey.open()
    setup_journey.plan(admins=["sam"])
    setup_journey.start()
    setup_journey.finish()
    setup_journey.wait_for_matched_receipts()

    assert setup_journey.effort.counts == (62, 21), setup_journey.effort
    values = dict(setup_journey.check_result().quorum_values)
    assert (values["user"], values["quorum"]) == (2, 2)
    setup_journey.check_export()


@pytest.mark.long
def test_new_aws_cluster_is_created_with_one_request_for_each_change(
    setup_journey, simulated_aws
):
    setup_journey.open()
    setup_journey.plan_new_aws_cluster(simulated_aws)
    setup_journey.plan()
    assert simulated_aws.changes == []
    setup_journey.start()
    setup_journey.finish()

    assert setup_journey.effort.counts == (48, 15), setup_journey.effort
    assert simulated_aws.changes == [
        *("CreateCluster", "CreateHsm", "InitializeCluster", "CreateHsm")
    ]
    assert simulated_aws.zones == sorted(SUBNETS)
    assert setup_journey.stored_plan().target.cluster_id == CLUSTER
    setup_journey.check_result()


@pytest.fixture
def other_computer(qtbot, setup_journey) -> Iterator[CoordinatorComputer]:
    computer = CoordinatorComputer(qtbot, setup_journey.folder / "other", setup_journey.clock)
    computer.open_window()
    yield computer
    computer.close()


@pytest.mark.long
def test_csr_is_signed_on_another_computer(setup_journey, other_computer):
    manager = authority_manager(other_computer.context.setup_dependencies)
    passphrase = Secret(setup_journey.password(CA))
    manager.make("offline", passphrase, Protection.KEYRING, Subject("Offline CA"))
    setup_journey.open()
    setup_journey.user.select("Issuing CA", "Its key is on another computer")
    setup_journey.plan()
    setup_journey.start()
    setup_journey.run_until("Sign the CSR on another computer")
    setup_journey.user.click(f"Save the CSR to {setup_journey.tokens.name}")
    (csr,) = setup_journey.tokens.rglob("*.csr")

    user = setup_journey.user_of(other_computer)
    user.choose_from_menu("Sign a cluster CSR")
    user.click_and_choose("Choose: Cluster CSR", csr)
    user.type("CSR key fingerprint", setup_journey.csr_key_words())
    user.type("CA passphrase", setup_journey.password(CA))
    user.click_and_accept("Sign and save the certificate")
    setup_journey.finish()

    assert setup_journey.effort.counts == (43, 14), setup_journey.effort
    assert (
        authority_manager(setup_journey.coordinator.context.setup_dependencies)
        .inventory()
        .ca_infos
        == ()
    )
    setup_journey.check_result()


@pytest.mark.long
def test_existing_cluster_keeps_its_users_and_gets_a_key(setup_journey):
    (folder := setup_journey.folder / "elsewhere").mkdir()
    existing = SetupHarness(folder)
    existing.with_users()
    existing.close()
    setup_journey.users = ["user1", "user2", "user3"]
    setup_journey.known_passwords = {
        name: password_of(name).reveal().decode() for name in setup_journey.users
    }

    setup_journey.open()
    setup_journey.user.click("Existing cluster")
    setup_journey.user.click_and_choose("Choose: Embedded cluster file", existing.state_file)
    setup_journey.user.read("^user3$")
    setup_journey.user.select("Purpose", "Payment files")
    setup_journey.start()
    setup_journey.finish()

    assert setup_journey.effort.counts == (35, 8), setup_journey.effort
    assert not {"activation_begun", "user_creation_begun", "csr_signed"} & {
        *setup_journey.events()
    }
    setup_journey.check_result()


@pytest.mark.long
def test_setup_that_version_0_2_0_left_half_finished_continues(setup_journey):
    """That version created four crypto users and registered the key of user1."""
    folder = setup_journey.coordinator.folder
    shutil.copytree(HALF_FINISHED, folder, dirs_exist_ok=True)
    for path in folder.glob("home/*/*.json"):
        path.write_text(path.read_text().replace("/tmp/half-finished", str(folder)))
    setup_journey.users = ["user1", "user2", "user3", "user4"]
    setup_journey.known_passwords = dict.fromkeys(setup_journey.users, "lamp-Orbit-9")
    before = setup_journey.events()

    setup_journey.open()
    setup_journey.start()
    setup_journey.finish()

    assert setup_journey.effort.counts == (31, 9), setup_journey.effort
    added = setup_journey.events() - before
    assert not {"activation_begun", "user_creation_begun", "csr_signed"} & {*added}
    assert added["registration_done"] == 3
    setup_journey.check_result(label="release-key", registered=setup_journey.users[1:])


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
