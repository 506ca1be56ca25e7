# SPDX-License-Identifier: Apache-2.0
"""A team follows "Restore a cluster with an executor" on separate computers.

The numbers in the comments are the guide's steps. The cluster was set up on the coordinator's
computer, and the admins' computer made the later changes.
"""

import copy
import re
import shutil

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from PySide6.QtWidgets import QPushButton, QRadioButton

from approver_gui.dependencies import open_hsm
from approver_gui.features.setup.running import stops
from approver_gui.journal import JournalEvent, examine
from approver_gui.settings import AppFolders
from approver_gui.ui.coordinator.controller import CEREMONY
from approver_gui.ui.coordinator.controller import TEAM as TEAM_TAB
from tests.cli.codes import DONE
from tests.cli.console import piped
from tests.journeys.restored_executor import EXECUTOR_RULE, ExecutorSite
from tests.journeys.restored_site import NEW, OLD, TEAM
from tests.journeys.restored_window import RestoreGuideUser, assert_only_present_team_signs

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]

HOST_COMMAND = r"approver-gui ((?:executor update|execute) .*)"
RECORD = ("--same-cluster", OLD, "--new-hsms")
LOCKS = [word for name in TEAM for word in ("--lock", name)]


class Computer(RestoreGuideUser):
    """The user of a window on the admins' or a coordinator's computer."""

    def __init__(self, bot, site: ExecutorSite) -> None:
        super().__init__(bot, site)
        self.stage.context._open_hsm = open_hsm  # The stage's own cannot reach an executor.
        self._answer_stop = self.stage.answer_stop
        self.stage.answer_stop = self._run_commands_on_host

    def __enter__(self):
        return self

    def __exit__(self, *_) -> None:
        self.stage.close()

    def _run_commands_on_host(self) -> None:
        if isinstance(self.stage.stop, stops.ManualStop):
            for name in re.findall(r"roster-\w+\.json", self.stage.text):
                shutil.copy(self.site.folder / "stick" / name, self.site.registrations)
            for line in re.findall(HOST_COMMAND, self.stage.text):
                self.site.run_line(line)
        self._answer_stop()

    def _connect_with(self, choice: str, field: str, text: str) -> None:
        self.select_page(CEREMONY)
        if self.controls(QPushButton, "Connect to a cluster"):
            self.click("Connect to a cluster")
        if not self.controls(QRadioButton, choice):
            self.click("More options")
        self.click(choice)
        self.type(field, text)
        self.click("Connect$")

    def connect_directly(self) -> None:
        tool = self.site.connect.partition("tool=")[2]
        self._connect_with("cloudhsm-cli on this computer", "Path to cloudhsm-cli", tool)

    def connect_through_executor(self) -> None:
        destination = self.site.via.removeprefix("executor:")
        self._connect_with("Executor", "Executor's destination", destination)

    def import_roster(self, path) -> None:
        self.select_page(TEAM_TAB)
        self.choose_from_more("Import roster", path)
        self.click("Import")

    def export_roster(self, name: str):
        self.choose_from_more("Export roster", path := self.site.folder / name)
        return path

    def renew_policy(self) -> None:
        path = self.site.registrations / "rules.json"
        self.select_page(TEAM_TAB)
        self.click("Change policy")
        self.type("Your HSM user name", "admin")
        self.click_and_choose("Save file for approvers", path)
        self.site.answer()
        self.click_and_choose("Add approvals", *path.parent.glob("rules.*.signed.json"))
        self.click("Apply policy")

    def remove(self, name: str) -> None:
        self.select_user(name)
        self.carry_out("Remove person", has_executor=True)


def another_computer(site: ExecutorSite, name: str) -> ExecutorSite:
    """Return a site with its own home, and the same cluster, executor, plan and approvers."""
    other = copy.copy(site)
    other.folder = site.folder / name
    other.folder.mkdir()
    other.places = AppFolders.under(other.folder / "home")
    other.registrations = other.folder / "registrations"
    other.registrations.mkdir()
    other.answer = lambda folder=None: site.answer(folder or other.registrations)
    return other


def hand_over_roster(source: ExecutorSite, target: ExecutorSite, cluster_id: str = "") -> None:
    target.cluster_id = cluster_id
    roster_file = target.recorded().roster_file
    proposed = roster_file.review(source.roster)
    roster_file.take(proposed, proposed.to_be_named, source.roster)


def done(ended) -> str:
    assert ended.code == DONE, ended.out + ended.err
    return ended.out + ended.err


def change_team(bot, folder, *, is_locked: bool) -> list[ExecutorSite]:
    """Back up before or after the lock. Then remove user4 and replace user3's key.

    Returns three computers: the admins', which has never run a plan; the coordinator's; and
    a deputy's, which has only connected through the executor.
    """
    admins = ExecutorSite(folder)
    coordinator = another_computer(admins, "coordinator")
    coordinator.apply(*TEAM, "user4")
    done(admins.log_in())
    hand_over_roster(coordinator, admins)
    admins.back_up()
    admins.install()
    if is_locked:
        admins.back_up()
    with Computer(bot, admins) as user:
        user.connect_directly()
        user.select_page(TEAM_TAB)
        user.remove("user4")
        admins.keys["user3"] = "fresh"
        user.select_user("user3")
        user.carry_out("Replace lost key", has_executor=True)
    hand_over_roster(admins, coordinator, OLD)
    done(coordinator.sign("before"))
    deputy = another_computer(admins, "deputy")
    with Computer(bot, deputy) as user:
        user.connect_through_executor()
    hand_over_roster(admins, deputy)
    return [admins, coordinator, deputy]


@pytest.mark.parametrize("is_locked", [False, True], ids=["before the lock", "after the lock"])
def test_guide_ends_with_a_signature_and_without_the_leaver(qtbot, tmp_path, is_locked):
    admins, coordinator, deputy = change_team(qtbot, tmp_path / "site", is_locked=is_locked)
    admins.restore(top=EXECUTOR_RULE)  # 1 and 2
    assert admins.can_log_in("user4") != is_locked

    # 3. `run_bare` fails at any prompt for a password.
    assert "user4 was deleted" in done(admins.run_bare(*RECORD))

    with piped("unknown to the leaver") as password:  # 4
        done(admins.execute("--change-password", "user4", "--new-password-fd", password))
    assert not admins.can_log_in("user4")

    with Computer(qtbot, admins) as user:  # 5
        user.connect_directly()
        user.renew_policy()
        roster = user.export_roster("renewed.json")

    update = ("executor", "update", "--roster", roster, "--hsms", 2)  # 7
    done(admins.on_host(*update, *([] if is_locked else LOCKS)))

    ssh_key = tmp_path / "admin.pub"  # 8
    public_key = Ed25519PrivateKey.generate().public_key()
    ssh_key.write_bytes(public_key.public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH))
    init = ("executor", "init", "--connect", admins.connect, "--as", "user1", "--hsms", 2)
    access = ("--roster", roster, "--coordinator", "admin", "--ssh-key", ssh_key)
    assert "executor serve --coordinator admin" in done(admins.on_host(*init, *access))

    with Computer(qtbot, admins) as user:  # 9
        user.connect_through_executor()
        user.read("The executor only signs")
    with Computer(qtbot, admins) as user:  # 10 and 11
        user.connect_directly()
        user.select_page(TEAM_TAB)
        user.carry_out("Register user3 again", has_executor=True)
        user.remove("user4")
        roster = user.export_roster("final.json")

    admins.voters = ["user2", "user3"]
    for site in (coordinator, deputy):
        with Computer(qtbot, site) as user:  # 12
            user.connect_through_executor()
            user.click("Only the HSMs were replaced")
        done(site.run_bare(*RECORD))  # 13
        with Computer(qtbot, site) as user:  # 14
            user.connect_through_executor()
            user.import_roster(roster)
            if site is coordinator:
                user.click("The cluster has the present key of user3")
        assert "WARNING" not in done(site.sign(site.folder.name))  # 15

    journal = examine(admins.folder / "computer-user2" / "journal")
    decisions = (it for it in journal.entries if it.event == JournalEvent.APPROVAL_DECIDED)
    assert any(
        "S12 doubt" in it.texts("findings") for it in decisions if it.text("cluster") == NEW
    )
    assert "user4" not in admins.user_names()
    assert not any(map(admins.can_log_in, (*TEAM, "user4")))
    assert_only_present_team_signs(admins, admins.executor.password())
