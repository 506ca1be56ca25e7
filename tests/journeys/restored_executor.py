# SPDX-License-Identifier: Apache-2.0
"""A team whose restored cluster signs through an executor."""

import os
import re
import shlex
import shutil

from approver_gui.features.executor.folder import ExecutorFolder
from approver_gui.journal import Journal
from approver_gui.settings import AppFolders
from tests.cli.codes import DONE
from tests.cli.setup_site import now
from tests.journeys.restored_site import NEW, RestoredSite

ADMINS = ("admin", "admin2")
EXECUTOR_RULE = "executor = true"


class ExecutorSite(RestoredSite):
    def __init__(self, folder) -> None:
        super().__init__(folder, ADMINS, "requires_sheet = true")
        places = AppFolders.under(folder / "host")
        self.executor = ExecutorFolder(places, Journal(places.journal_file, now))
        self.via = f"executor:home={folder / 'host'}"

    def on_host(self, *argv):
        """Run a command on the executor's host, and confirm every key."""
        if argv[0] == "executor":
            users = (it.username for it in self.recorded().roster_file.load().members)
            argv += tuple(word for name in users for word in ("--confirm", name))
        return self.command(*argv, home="host")

    @property
    def roster(self):
        return shutil.copy(self.recorded().roster_file.path, self.folder / "roster.json")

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
