# SPDX-License-Identifier: Apache-2.0
"""A team with an executor restores an older backup, and follows the messages."""

import os
import re
import shlex
import shutil

import pytest

from approver_gui.flows.executor.folder import ExecutorFolder
from approver_gui.journal import Journal
from approver_gui.settings import AppFolders
from tests.headless.codes import DONE, REFUSED
from tests.headless.setup_site import now
from tests.journeys.restored_site import NEW, OLD, TEAM, RestoredSite, is_quiet

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]

ADMINS = ("admin", "admin2")
EXECUTOR = "executor = true"
LEAVING = f'{EXECUTOR}\nleaving = ["user4"]'


class ExecutorSite(RestoredSite):
    def __init__(self, folder) -> None:
        super().__init__(folder, ADMINS, "requires_sheet = true")
        places = AppFolders.under(folder / "host")
        self.executor = ExecutorFolder(places, Journal(places.journal_file, now))
        self.via = f"executor:home={folder / 'host'}"

    def on_host(self, *argv):
        """Run a command on the executor's host, and confirm every key."""
        if argv[0] == "executor":
            users = (it.username for it in self.recorded().keeper.load().members)
            argv += tuple(word for name in users for word in ("--confirm", name))
        return self.command(*argv, home="host")

    @property
    def roster(self):
        return shutil.copy(self.recorded().keeper.path, self.folder / "roster.json")

    def install(self, connect: str = "") -> None:
        login = ("--connect", connect or self.connect, "--as", "user1")
        ended = self.on_host("executor", "init", *login, "--roster", self.roster, "--hsms", 2)
        assert ended.code == DONE, ended.out + ended.err

    def follow(self, *options: str) -> None:
        """Run the plan, and the commands that it prints for the executor's host."""
        ended = self.run(*options)
        while code := re.search(r"--host-done (\S+)", ended.out):
            for line in re.findall(r"approver-gui ((?:executor update|execute) .*)", ended.err):
                self.run_line(line)
            ended = self.run(*options, "--host-done", code[1])
        assert ended.code == DONE, ended.out + ended.err

    def run_line(self, line: str) -> None:
        words = shlex.split(line.partition(" --roster ~")[0])
        if words[0] == "executor":
            words[3] = self.registrations / words[3]
            ended = self.on_host(*words)
        else:
            with (self.executor.path / "password").open() as password:
                owner = ("--roster", self.roster, "--password-fd", os.dup(password.fileno()))
                words[2] = self.connect
                ended = self.execute(*words[1:], *owner, home="host")
            if "add --new-hsms" in ended.err and "--new-hsms" not in words:
                self.run_line(shlex.join([*words, "--new-hsms"]))
                return
        assert ended.code == DONE, ended.out + ended.err

    def renew_policy(self) -> None:
        path = self.registrations / f"policy-{self.cluster_id}.json"
        asked = self.command("roster", "policy", "change", "--out", path, "--as", "user1")
        assert f"unchanged, for the ID {NEW}?" in asked.out
        self.answer()
        replies = path.parent.glob(f"{path.stem}.*.signed.json")
        assert self.command("roster", "policy", "adopt", *replies).code == DONE

    def sign(self, name: str):
        payload = self.folder / f"{name}.txt"
        payload.write_text(name)
        out = ("--out", self.folder / f"{name}.sig")
        return self.execute("--sign", payload, "--key", "k", *out, connect=self.via)


def test_messages_lead_to_a_working_executor_and_locked_approvers(tmp_path):
    site = ExecutorSite(tmp_path / "site")
    site.apply(*TEAM, "user4")
    site.back_up()  # The backup is older than the locks too.
    site.keys["user3"] = "fresh"
    site.apply(top='leaving = ["user4"]', lost="user3")
    site.install()
    policy = site.recorded().keeper.load().policy
    site.restore(top=EXECUTOR)

    assert "it refuses to sign (E6)" in site.run("--wait", "0").err
    first = site.finish("--same-cluster", OLD)
    locks = re.search(r"executor update( --lock \w+)+", first.err)[0].split()
    assert locks[3::2] == list(TEAM)
    site.renew_policy()
    refused = site.on_host("executor", "update", "--roster", site.roster)
    assert refused.code == REFUSED
    assert " ".join(locks) in refused.out + refused.err
    assert site.on_host(*locks, "--roster", site.roster).code == DONE

    site.follow("--register-again", "user3")
    site.write(top=LEAVING)
    assert (
        site.command(
            "hsm",
            "public-key",
            "--connect",
            site.via,
            "--as",
            "user1",
            "--key",
            "k",
            "--out",
            tmp_path / "k.pem",
        ).code
        == DONE
    )
    site.follow()

    site.voters = ["user2", "user3"]
    signed = site.sign("test")
    assert signed.code == DONE, signed.err
    assert is_quiet(site.finish())
    assert "user4" not in site.user_names()
    assert not site.accepts(site.executor.password(), user2="user2", user3="user3")
    assert not any(map(site.can_log_in, TEAM))
    assert site.executor.config().locked >= set(TEAM)
    assert site.recorded().keeper.load().policy == policy


def test_executor_signs_only_once_the_policy_and_its_connection_have_the_new_id(tmp_path):
    site = ExecutorSite(tmp_path / "site")
    site.apply()
    site.install(f"{site.connect} cluster={OLD}")
    site.back_up()
    site.restore(top=EXECUTOR)
    site.finish("--same-cluster", OLD)
    site.renew_policy()

    updated = site.on_host("executor", "update", "--roster", site.roster)
    assert f"for the cluster ID {NEW}" in updated.out + updated.err
    assert "Replace that ID in executor.json" in updated.out + updated.err
    assert "E6" in site.sign("refused").err

    config = site.executor.path / "executor.json"
    config.write_text(config.read_text().replace(OLD, NEW))
    assert site.sign("accepted").code == DONE
    again = site.on_host("executor", "update", "--roster", site.roster)
    assert not re.search("executor.json|--lock", again.out + again.err)


def test_policy_from_a_computer_that_lacks_the_id_gets_no_warning_about_it(tmp_path):
    site = ExecutorSite(tmp_path / "site")
    site.apply()
    site.back_up()
    site.install(f"{site.connect} cluster={OLD}")
    locked = shutil.copy(site.state, tmp_path / "locked")
    shutil.copy(site.folder / "backup", site.state)  # so that the owner can log in once
    site.change_computer()
    shutil.copy(locked, site.state)
    site.cluster_id = ""
    path = site.registrations / "policy-new.json"
    rule = ("--rejection", "blocks")
    site.command("roster", "policy", "change", "--out", path, "--as", "user1", *rule)
    site.answer()
    replies = path.parent.glob(f"{path.stem}.*.signed.json")
    assert site.command("roster", "policy", "adopt", *replies).code == DONE

    updated = site.on_host("executor", "update", "--roster", site.roster)

    assert updated.code == DONE
    assert "executor.json" not in updated.out + updated.err
