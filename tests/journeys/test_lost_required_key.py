# SPDX-License-Identifier: Apache-2.0
"""Two coordinators follow the guide's recipes after a required approver has lost a key.

The numbered comments are the steps in ``sheets.md``. A step that has no command calls the flow
behind its button.
"""

import csv
import re
import shutil
from contextlib import chdir
from copy import deepcopy
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.keys.team.roster import Roster
from tests.journeys.honest_life.payload_files import payroll_csv, write_text_file
from tests.journeys.honest_life.team import ADMINS, USERS, Team
from tests.keys.stand_ins import PASSPHRASE

pytestmark = [pytest.mark.long, pytest.mark.linux_only("the coordinator's commands need Linux")]
GUIDE = Path(__file__).parents[2] / "resources/help/sheets.md"
COORDINATORS = NORTH, SOUTH = "north", "south"
ANN, BOB = "user2", "user3"


class TwoCoordinators(Team):
    """A team whose coordinator's commands run on the computer that was last selected."""

    backup: dict  # of Bob's first laptop

    def at(self, computer):
        self.homes["coordinator"] = computer
        return self

    def write_plan(self, users, leaving=()):
        super().write_plan(users, leaving)
        plan = Path("plan.toml").read_text()
        write_text_file("plan.toml", plan.replace("rehearse = true", "rehearse = false"))

    def roster_store(self, computer):
        recognition = ClusterRecognition(self.places(computer), self.now)
        recognition.select()
        return recognition.roster_file

    def hand_over(self, source, target):
        """Choose Export roster... on one computer, and Import roster... on the other."""
        path = Path(f"roster-{next(self._numbers)}.json")
        self.roster_store(source).export(path)
        roster_file = self.roster_store(target)
        proposed = roster_file.review(path)
        roster_file.take(proposed, proposed.to_be_named, path)

    def propose(self, *rules):
        path = Path(f"policy-{next(self._numbers)}.json")
        self.coordinate("roster", "policy", "change", *rules, "--as", "user1", "--out", path)
        return path

    def sign(self, user, path, *options, key=""):
        out = path.with_suffix(f".{key or user}.signed.json")
        line = ("--key", key or user, "--as", user, "--role", "crypto-user", "--out", out)
        self.run(
            user, "sign", path, *line, *options, "--passphrase-fd", "FD", secrets=[PASSPHRASE]
        )
        return out

    def adopt(self, *replies, code=0):
        return self.coordinate("roster", "policy", "adopt", *replies, codes=(code,))

    def alarms(self, user, path):
        checks = self.inspect(user, path)["checks"]
        return {it["id"]: it["words"] for it in checks if it["verdict"] != "good"}

    def pay(self):
        number = next(self._numbers)
        text = payroll_csv(self).replace("Salary", f"Salary {number}")
        path = write_text_file(f"{number}.csv", text)
        assert self.execute("--sign", path, "--key", "payroll", "--different").exists()

    def continue_plan(self, code):
        passwords = (f'{user} = "{password}"' for user, password in self.passwords.items())
        line = ("cluster", "setup", "--plan", "plan.toml", "--secrets-fd", "FD", "--wait", 900)
        ended = self.coordinate(*line, secrets=("[passwords]", *passwords), codes=(code,))
        return " ".join((ended.out + ended.err).split())


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    """Provide the team, its folder and a copy of that folder."""
    folder = tmp_path_factory.mktemp("team")
    with chdir(folder):
        team = prepare_team()
    return team, folder, shutil.copytree(folder, tmp_path_factory.mktemp("copy") / "team")


@pytest.fixture
def team(prepared, monkeypatch):
    team, folder, copy = prepared
    shutil.rmtree(folder)  # The records contain absolute paths.
    monkeypatch.chdir(shutil.copytree(copy, folder))
    return deepcopy(team, {id(team._numbers): team._numbers})  # A counter cannot be copied.


def prepare_team():
    """Return a team whose policy number 3 requires Bob, after his key was replaced."""
    team = TwoCoordinators().at(NORTH)
    for user in (*ADMINS, *USERS):
        team.create_key(user)
    team.run_plan(USERS)
    roster_file = team.roster_store(NORTH)
    roster = roster_file.load()
    members = (replace(it, person="Bob") if it.username == BOB else it for it in roster.members)
    roster_file.save(replace(roster, members=tuple(members)))
    team.change_policy()
    team.change_policy("--person", "Bob")
    line = ("hsm", "public-key", *team.login(), "--key", "payroll", "--out", "payroll.pub")
    team.run(SOUTH, *line, secrets=[team.passwords["user1"]])
    team.hand_over(NORTH, SOUTH)
    for computer in COORDINATORS:
        team.at(computer).pay()
    Path("backup").mkdir()
    line = ("--out", "backup", "--with-key", BOB, "--passphrase-fd", "FD", "--json")
    team.backup = team.run(BOB, "backup", "create", *line, secrets=[PASSPHRASE]).json

    # "Lost or stolen laptop" in recovery.md
    lost, team.homes[BOB] = team.fingerprints[BOB].hex(), "new-laptop"
    team.create_key(BOB)
    line = ("backup", "restore", team.backup["file"], "--recovery-code-fd", "FD")
    team.run(BOB, *line, secrets=[team.backup["recovery_code"]])
    plan, name = Path("plan.toml").read_text(), f'name = "{BOB}"'
    write_text_file("plan.toml", plan.replace(name, f'{name}, lost_key = "{lost}"'))
    assert "See Lost required key in the help" in team.at(NORTH).continue_plan(code=3)
    return team


def assert_routine_works(team):
    """Pay, change the policy and export both payments on each coordinator's computer."""
    for own, other, rule in (
        (NORTH, SOUTH, "--count=persons"),
        (SOUTH, NORTH, "--requester=excluded"),
    ):
        team.at(own).pay()
        path = team.propose(rule)
        team.adopt(team.sign(ANN, path), team.sign(BOB, path))
        team.hand_over(own, other)
        period = ("--from", f"{team.now() - timedelta(1):%F}", "--to", f"{team.now():%F}")
        team.coordinate("report", *period, "--out", own, "--json")
        team.run("auditor", "report", "--verify", own)
        rows = csv.DictReader(Path(own, "index.csv").read_text("utf-8-sig").splitlines())
        assert sum(it["file"].endswith(".csv") and it["outcome"] == "done" for it in rows) == 2
        assert team.roster_store(own).load().policy.required_persons == {"Bob"}
    for user in (ANN, BOB):
        team.run(user, "journal", "verify")


def test_old_key_from_a_backup_renews_the_policy_for_both_coordinators(team):
    compared = ("--acknowledge", "Compared the words with Bob")
    # 1. Request the unchanged policy.
    path = team.propose()
    ann = team.sign(ANN, path, *compared)
    refused = team.adopt(ann, team.sign(BOB, path, *compared), code=6)
    assert "with their old key" in " ".join(refused.out.split())
    # 2. Restore the old key under another name, and sign.
    line = (team.backup["key_file"], "--name", "old", "--passphrase-only")
    line += ("--recovery-code-fd", "FD", "--passphrase-fd", "FD")
    team.run(BOB, "keys", "restore", *line, secrets=[team.backup["recovery_code"], PASSPHRASE])
    bob = team.sign(BOB, path, *compared, key="old")
    # 3. Add the approvals, and distribute the roster.
    team.adopt(ann, bob)
    team.hand_over(NORTH, SOUTH)

    team.continue_plan(code=0)
    path = team.propose("--need", 2)
    team.adopt(team.sign(ANN, path), team.sign(BOB, path, key="old"), code=6)
    team.adopt(path.with_suffix(f".{ANN}.signed.json"), team.sign(BOB, path, *compared))
    team.hand_over(NORTH, SOUTH)
    assert_routine_works(team)


def set_records_aside(team, computer):
    example = re.search(r"`(journal\.set-aside-.*?)`", GUIDE.read_text("utf-8"))[1]
    name = re.sub(r"\d{8}T\d{6}", f"{team.now():%Y%m%dT%H%M%S}", example)
    team.roster_store(computer).path.rename(f"{computer}-roster.json")
    journal = team.places(computer).journal_file
    journal.rename(journal.with_name(name))


def test_reset_reaches_both_coordinators_and_keeps_earlier_operations(team):
    members = tuple(
        replace(it, proven_at=None) for it in team.roster_store(NORTH).load().members
    )
    # 1. Set the journal and roster aside. The second coordinator forgets to.
    set_records_aside(team, NORTH)
    # 2. Add the keys, persons and policy.
    team.roster_store(NORTH).save(Roster(members), [it.user_id for it in members])
    team.propose("--person", "Bob")
    # 3. Distribute the roster.
    with pytest.raises(RefusedError) as refusal:
        team.hand_over(NORTH, SOUTH)
    assert "see Reset the policy in the help" in str(refusal.value.hint)
    set_records_aside(team, SOUTH)
    team.hand_over(NORTH, SOUTH)
    # 4. Approvers give a reason until the numbers exceed the old ones.
    for rule, check_id, option in (
        ("--sheet=required", "P3", "--overrule"),
        ("--need=2", "P14", "--acknowledge"),
    ):
        path = team.propose(rule)
        for user in (ANN, BOB):
            alarms = team.alarms(user, path)
            assert (list(alarms), "was reset" in alarms[check_id]) == ([check_id], True)
        team.adopt(*(team.sign(it, path, option, "Reset confirmed") for it in (ANN, BOB)))

    assert_routine_works(team)
