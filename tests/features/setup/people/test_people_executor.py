# SPDX-License-Identifier: Apache-2.0
"""The commands that a change of people shows for an executor's host, run by a real shell."""

import os
import re
import shlex
import shutil
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import pytest

from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.running import stops
from approver_gui.flows.cluster.cluster_connection import to_text
from approver_gui.tokens import operation_file
from approver_gui.tokens.voters import Policy
from tests.cli.console import ROOT, bare_environment
from tests.features.setup.change_harness import ChangeHarness, replacing_user3
from tests.features.setup.runs import password_of
from tests.hsm.approvers import approved, approved_sheet

pytestmark = pytest.mark.linux_only("executors need Linux")


def run_typed(line: str, home: Path, approvers: tuple[str, ...] = ()) -> None:
    """Run a line in a terminal, answer its prompts and have its token approved."""
    ours, theirs = os.openpty()
    script = f"exec 0<>{os.ttyname(theirs)}; {line}"  # opening it makes it the terminal
    environ = {**bare_environment(home), "PYTHONPATH": str(ROOT)}
    environ["PATH"] = f"{home}:{environ['PATH']}"
    streams = {"stdout": theirs, "stderr": theirs, "start_new_session": True}
    shown = ""
    with subprocess.Popen(["/bin/sh", "-c", script], cwd=home, env=environ, **streams) as shell:
        os.close(theirs)
        with os.fdopen(ours, "r+b", buffering=0) as terminal, suppress(OSError):  # at its end
            while text := terminal.read(4096).decode():
                shown += text
                if asked := re.search(r"type '(.+)': $", shown):
                    terminal.write(f"{asked[1]}\n".encode())
                elif asked := re.search(r"(?i)password.*(user\d).*: $", shown):
                    terminal.write(bytes(password_of(asked[1]).reveal()) + b"\n")
                elif approvers and re.search(r"Waiting for \d+ approvals", shown):
                    token = home / re.findall(r"--out-token (\S+)", line)[0]
                    approve_sheet(token, approvers)
                    reply = approved(token.read_bytes(), *approvers)
                    token.with_suffix(".signed.json").write_bytes(reply)
                    approvers = ()
    assert shell.returncode == 0, shown


def approve_sheet(token: Path, names: tuple[str, ...]) -> None:
    sheet = operation_file.parse_operation(token.with_suffix(".sheet.json").read_bytes())
    token.with_suffix(".signed.sheet.json").write_bytes(approved_sheet(sheet, *names))


class SheetTeam(ChangeHarness):
    """A team whose approvers also sign the sheets."""

    def approve(self, stop: stops.ApprovalsStop, *people: UserConfig) -> None:
        token = stop.token.saved.path
        if stop.kind is not stops.ChangeStep.POLICY:
            approve_sheet(token, tuple(person.username for person in people))
        super().approve(stop, *people)


@pytest.mark.long
def test_the_commands_work_as_shown_and_the_newcomer_can_then_approve(tmp_path):
    team, home = SheetTeam(tmp_path, ("admin", "admin2")), tmp_path / "host"
    team.set_policy(Policy(requires_sheet=True))
    home.mkdir(0o700)
    (home / ".ssh").mkdir()
    (home / ".ssh/authorized_keys").touch()
    program = home / "approver-gui"
    program.write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} -m approver_gui "$@"\n')
    program.chmod(0o700)
    team.flow.services.roster_file.export(home / "first.json")
    connect = shlex.quote(to_text(team.setup.plan.target.connection))
    init = f"approver-gui executor init --connect {connect} --as user1 --roster first.json"
    run_typed(init, home)

    team.open(replacing_user3(team, has_executor=True))
    approvers = iter((("user2", "user3"), ("user2", "user4")))
    for _ in range(2):
        stop = team.until(lambda stop: isinstance(stop, stops.ManualStop)).stop
        for file in team.drive.glob("roster-*.json"):
            shutil.copy(file, home)
        for line in (line for item in stop.instructions for line in item.lines):
            run_typed(line, home, next(approvers) if "--watch" in line else ())
        team.runner.acknowledge_advice()
    assert isinstance(team.runner.run().stop, stops.FinishedStop)

    (home / "served").mkdir(0o700)  # executor:home= expects the layout of --home
    (home / ".local/share/approver-gui").rename(home / "served/data")
    (home / ".local/state/approver-gui").rename(home / "served/state")
    run_typed(
        "mkdir tokens && approver-gui execute --connect executor:home=served --as user1"
        " --sign first.json --key release-key --out first.sig --out-token tokens/token.json"
        " --watch tokens --wait 30 --roster served/data/executor/roster.json",
        home,
        ("user2", "user4"),
    )
    assert (home / "first.sig").stat().st_size
