# SPDX-License-Identifier: Apache-2.0
"""A home with a paused change of people, its backup and an export, from version 0.6.0.

The home has the keys of three admins, whose quorum value is 3, and of user1 to user3. Policy 3
joins the one in ``forked.roster.json``. ``notes.txt`` was signed despite a damaged reply, and
its signatures were also combined despite a rejection. The account user1 is being handed over to
a successor, who has not registered a key yet. That change has adopted policy 4.
The backup includes only the key of user2.
"""

import json
import shutil
from pathlib import Path

import pytest

from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.flows.backup.key_coverage import KeyCoverage
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.flows.cluster.known_keys import KnownKeysStore
from approver_gui.flows.cluster.roster_file import PolicyMemory
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import parse as parse_roster
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.codes import DONE
from tests.cli.console import Console
from tests.cli.setup_site import InProcessSite, setup_flow_of
from tests.journeys.released_homes import console_after_0_4, extract_and_relocate
from tests.keys.stand_ins import PASSPHRASE

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.6.0.tar.xz"
CODE = "Y2FQE-1RPFW-VQP41-06V1H-5Z0QJ-SBNFV"
ADMINS = ("admin", "admin2", "admin3")


def later_console(home: Path) -> Console:
    console = console_after_0_4(home)
    console.clock.move(days=1)
    return console


@pytest.fixture
def team(tmp_path) -> Path:
    return extract_and_relocate("team", tmp_path / "team", ARCHIVE)


@pytest.fixture
def console(team) -> Console:
    return later_console(team / "home")


@pytest.fixture
def journal(console) -> Journal:
    return Journal(console.places.journal_file, console.clock)


def test_journal_loads_completely(console, journal):
    assert console.run("journal", "verify").code == DONE
    assert len(console.event_names()) == len(
        console.places.journal_file.read_bytes().splitlines()
    )
    (override,) = journal.find(JournalEvent.REJECTION_OVERRIDDEN)
    assert override.text("override_reason") == "The tests have passed"


def test_journal_has_the_admins_quorum_value(journal):
    clusters = frozenset(it.text("cluster") for it in journal.find(JournalEvent.SESSION_OPENED))
    assert KnownKeysStore(None, journal, clusters).highest_quorum() == 3


def test_journal_has_the_joined_policy(team, journal):
    lines = journal.path.read_bytes().splitlines(keepends=True)
    (change,) = journal.find(JournalEvent.PEOPLE_CHANGE_STARTED)
    earlier = team / "earlier.jsonl"
    earlier.write_bytes(b"".join(lines[: change.number]))
    memory = PolicyMemory(Journal(earlier, lambda: change.at))
    cluster = parse_operation((team / "drive/t.sheet.json").read_bytes()).sheet.cluster
    forked = parse_roster((team / "forked.roster.json").read_bytes())
    assert memory.last(cluster).joined_digest == forked.steps[-1].digest.hex()


def test_keys_that_the_disconnected_backup_lacks_are_named(team, console, journal):
    stored = json.loads(console.places.backup_config_file.read_bytes())
    assert stored.items() <= json.loads(BackupConfig.load(console.places).dump()).items()
    coverage = KeyCoverage(console.places, journal)
    missing = {*ADMINS, "user1", "user3"}
    assert coverage.gaps(team / "BACKUP").keys() == missing
    shutil.rmtree(team / "BACKUP")
    assert coverage.gaps_of_backup_drive().keys() == missing


def test_one_recovery_code_restores_the_records_and_the_key(team, console, tmp_path):
    new = later_console(tmp_path / "new")
    backup, key = sorted(team.glob("BACKUP/*"))
    typed = [CODE, PASSPHRASE]
    assert new.run("backup", "restore", backup, typed=typed).code == DONE
    assert new.run("keys", "restore", key, "--passphrase-only", typed=typed).code == DONE
    assert new.run("roster", "policy", "show", "--json").json["number"] == 4
    export = ("keys", "export-public", "user2")
    assert new.run(*export).out == console.run(*export).out


def test_export_verifies_and_reports_the_damaged_reply(team, tmp_path):
    ended = later_console(tmp_path / "new").run("report", "--verify", team / "export", "--json")
    assert (ended.code, ended.json["problems"]) == (DONE, [])
    assert "t.user1.rejected.json may be a rejection" in str(ended.json["warnings"])


@pytest.mark.long
def test_paused_change_finishes_with_the_successor_in_the_journal(team):
    site = InProcessSite(team, ADMINS)
    assert open_plan(site.plan).successors == {"user1": "Erin"}
    site.signers = set(site.everybody)
    site.give_keys("successor")
    site.edit_plan(('successor = "Erin"', 'key = "successor"'))
    ended = site.run("--wait", "0", user1="another password")
    assert ended.code == DONE, ended.out + ended.err
    persons = {it.username: it.person for it in setup_flow_of(site).facts.roster.members}
    assert persons["user1"] == "Erin"
