# SPDX-License-Identifier: Apache-2.0
"""A home with settled doubts, compared checksums and settings, from version 0.7.0.

A second key answered the registrations of user2, who confirmed the first, and of user3, who
registered again. Then user4 replaced user3, whose person stays as admin2. A change missed an
HSM, which was recorded as gone. Two tokens arrived without their payloads: the one in
``matched`` was approved, and the checksum for the one in ``mismatched`` differed.
"""

import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui import settings
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.flows.approving.profiles.history_log import HistoryLog
from approver_gui.journal import JournalEvent
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import Console
from tests.cli.setup_site import InProcessSite
from tests.journeys.released_homes import extract_and_relocate
from tests.keys.stand_ins import PASSPHRASE

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.7.0.tar.xz"


@pytest.fixture
def team(tmp_path) -> Path:
    return extract_and_relocate("team", tmp_path / "team", ARCHIVE)


@pytest.fixture
def console(team) -> Console:
    console = Console(team / "home")
    console.clock.now = datetime(2027, 1, 1, 9, tzinfo=UTC)
    return console


def test_journal_loads_completely(console):
    assert console.run("journal", "verify").code == DONE
    events = console.event_names()
    assert len(events) == len(console.places.journal_file.read_bytes().splitlines())
    assert set(events) >= {
        JournalEvent.CHECKSUM_MATCHED,
        JournalEvent.CHECKSUM_MISMATCHED,
        JournalEvent.HSM_MISSED,
        JournalEvent.MISSED_HSM_SETTLED,
        JournalEvent.HSM_GONE,
        JournalEvent.PERSON_STAYS,
        JournalEvent.REGISTRATION_DOUBTED,
        JournalEvent.REGISTRATION_CONFIRMED,
        JournalEvent.REGISTRATION_DISOWNED,
    }


def test_settings_keep_every_value(console):
    path = console.places.settings_file
    stored = json.loads(path.read_bytes())
    loaded = settings.load(path)
    assert loaded.problem is None
    assert not loaded.settings.unknown
    assert [user.username for user in loaded.settings.remembered] == ["user1", "user1"]
    settings.save(path, loaded.settings)
    assert stored.items() <= json.loads(path.read_bytes()).items()


def test_history_has_the_absent_payload(team):
    (path,) = team.glob("home/state/history/*.jsonl")
    log = HistoryLog(path)
    log.refresh()
    (entry,) = log.entries()
    assert entry.is_absent


def test_key_signs_the_mismatched_token_only_if_overruled(team, console):
    token = team / "mismatched/request.token.json"
    sign = ("sign", token, "--key", "user1", "--as", "user1", "--acknowledge", "late")
    sign += ("--role", "crypto-user", "--out", team / "signed.json")
    ended = console.run(*sign)
    assert ended.code == REFUSED
    assert "Does not match the checksum" in ended.out
    assert console.run(*sign, "--overrule", "mistyped", typed=[PASSPHRASE]).code == DONE


def test_finished_plan_raises_no_settled_doubt_again(team):
    site = InProcessSite(team, ("admin", "admin2"))
    assert open_plan(site.plan).staying == ("admin2",)
    site.edit_plan(('staying = ["admin2"]\n', ""))  # The journal has it too.
    ended = site.run("--json")
    assert ended.code == DONE, ended.err
    assert not json.loads(ended.out).get("warnings")
