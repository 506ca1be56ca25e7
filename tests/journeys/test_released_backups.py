# SPDX-License-Identifier: Apache-2.0
"""The homes, backups, auditor's export and paused change of people that version 0.4.0 wrote.

casey, alex and robin set up a rehearsal cluster. The drive APPROVALS has these payment files:

- ``january.xml`` was approved by alex and robin and signed, and its receipt matched.
- ``february.xml`` was rejected by alex.
- ``march.xml`` was accepted by alex while the drive was away, so the reply is only stored.

The replacement of robin with dana was then paused, after dana's registration and one of two
approvals on the drive PEOPLE. The backups and the export were made last.
"""

import json
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from approver_gui.flows.approving.record import records_of
from approver_gui.flows.cluster.known_keys import KnownKeysStore
from approver_gui.flows.exchange.places import destination_id
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.journal import Journal
from approver_gui.keys.store import Protection
from approver_gui.settings import load
from tests.cli.codes import DONE, FILE, TOO_FEW
from tests.cli.console import Console, everything_below
from tests.cli.probe_runs import run_probe
from tests.hsm.embedded.in_file import FileCluster
from tests.hsm.harness import activated
from tests.journeys.people_driver import CHANGE_COMPLETE, PeopleJourney
from tests.journeys.released_homes import (
    DAY_AFTER_0_4,
    clock_after_0_4,
    console_after_0_4,
    extract_and_relocate,
    extract_folder,
    rename_plan,
)
from tests.journeys.setup_driver import COUNT
from tests.journeys.window_user import Effort, WindowUser, plain
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.stage import Stage

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.4.0.tar.xz"
PASSWORD = "lamp-Orbit-9 cactus"
KEY_CODE = "RZSZ6-FCQM1-4W7NT-NY3WY-HHRHH-8ZWNQ"
RECORDS_CODES = {
    "alex": "QPZN2-S74XJ-VCM48-E3FRG-CCYQ4-Z2Q9S",
    "coordinator": "Y1W0T-2SPD2-FMX6T-TDXWX-GM5GH-8JPEK",
}


@pytest.fixture
def state(tmp_path):
    path = tmp_path / "my cluster.db"
    with closing(FileCluster(path)) as place:
        activated(place)
    return path


@pytest.fixture
def team(tmp_path) -> Path:
    return extract_and_relocate("team", tmp_path / "team", ARCHIVE)


@pytest.fixture
def drive(team) -> Path:
    return team / "media/APPROVALS"


@pytest.fixture
def alex(team) -> Console:
    return console_after_0_4(team / "alex/home")


@pytest.fixture
def coordinator(team) -> Console:
    return console_after_0_4(team / "coordinator/home")


# --- The homes ---


@pytest.mark.parametrize("name", RECORDS_CODES)
def test_settings_and_journal_load_completely(team, name):
    console = console_after_0_4(team / name / "home")
    loaded = load(console.places.settings_file)
    assert (loaded.problem, loaded.settings.unknown) == (None, {})
    assert console.run("journal", "verify").code == DONE
    assert len(console.event_names()) == len(
        console.places.journal_file.read_bytes().splitlines()
    )


def test_profile_has_all_its_values(alex):
    listed = alex.run("profile", "list", "--json").json
    (profile,) = listed["profiles"]
    values = [profile[name] for name in ("purpose", "limit", "cap", "currency", "requester")]
    assert (values, listed["damaged"]) == (["payments", "5000", "15000", "EUR", "casey"], [])
    assert [(it["file"], it["payees"]) for it in profile["baseline"]] == [("baseline.xml", 3)]


@pytest.mark.long
def test_inbox_saves_the_stored_reply_and_the_coordinator_counts_it(
    qtbot, team, drive, coordinator
):
    (request,) = drive.glob("*-march-*/*.request.json")
    status = "request", "status", request, "--watch", drive, "--json"
    with closing(Stage(qtbot, team / "alex", clock=clock_after_0_4())) as computer:
        user = WindowUser(computer.open_window(), Effort(), by_keyboard=False)
        user.read("Reply ready to return")
        computer.drives = [drive]
        user.read("waiting for the token")
        user.click(r"\d+ more done")
        user.read("january.xml\n.*the receipt matches")
        user.read("february.xml\n.*you rejected it")
        rows = computer.page.blank.requests.rows
        assert (plain(rows[0].name.text()), rows[0].state.text()) == ("march.xml", "To confirm")
        assert "not listed" not in user.text
        records = records_of(computer.book)
        assert (records.pending(), records.reminders(DAY_AFTER_0_4)) == ((), [])

    ended = coordinator.run(*status)
    assert ended.code == TOO_FEW, ended.err
    approvers = ended.json["requests"][0]["approvers"]
    assert [it["username"] for it in approvers if it["state"] == "accepted"] == ["alex"]


def test_open_request_keeps_its_rejection(coordinator, drive, tmp_path):
    (request,) = drive.glob("*-february-*/*.request.json")
    (alone := tmp_path / request.name).write_bytes(request.read_bytes())
    (shown,) = coordinator.run("request", "status", alone, "--json").json["requests"]
    assert [it["username"] for it in shown["approvers"] if it["state"] == "rejected"] == [
        "alex"
    ]


def test_operation_folders_have_the_destination_ids_in_the_journal(coordinator, drive):
    entries = coordinator.run("journal", "show", "--json").json["entries"]
    recorded = {entry["facts"].get("destination") for entry in entries}
    ids = {destination_id(folder) for folder in drive.glob("key-usage-*/")}
    assert len(ids) == 3
    assert ids <= recorded - {""}


def test_known_keys_load_without_the_journal(coordinator, tmp_path):
    (path,) = coordinator.places.data.glob("known-keys/*.json")
    store = KnownKeysStore(
        path, Journal(tmp_path / "empty.jsonl", clock_after_0_4()), frozenset()
    )
    (key,) = store.load().keys
    assert (key.label, key.owners, key.use, key.manage) == ("payments-key", {"casey"}, 2, 2)
    assert key.shared_with == {"alex", "robin"}


@pytest.mark.long
def test_probe_result_still_has_the_released_fields(team, state, tmp_path):
    """Only people and their scripts read this format."""
    released = json.loads((team / "probe.json").read_bytes())
    current = json.loads(run_probe(Console(tmp_path / "home"), state)[1])
    assert current["format"] == released["format"]
    assert released.keys() <= current.keys()
    assert released["assumptions"].keys() <= current["assumptions"].keys()


# --- The backups and the export ---


@pytest.mark.parametrize(
    ("name", "folders"),
    [
        ("alex", ["state/history", "state/profiles", "state/replies"]),
        (
            "coordinator",
            ["data/rosters", "data/known-keys", "data/signatures", "state/operations"],
        ),
    ],
)
def test_backup_of_the_records_restores_them(team, tmp_path, name, folders):
    old, new = console_after_0_4(team / name / "home"), console_after_0_4(tmp_path / "new")
    (backup,) = (team / "BACKUP" / name).iterdir()

    for action in ("verify", "restore"):
        ended = new.run("backup", action, backup, typed=[RECORDS_CODES[name]])
        assert ended.code == DONE, ended.err

    for folder in folders:
        files = everything_below(old.home / folder)
        expected = {path: data for path, data in files.items() if not path.endswith(".lock")}
        assert expected
        assert expected.items() <= everything_below(new.home / folder).items()
    before, after = (it.places.journal_file.read_bytes().splitlines() for it in (old, new))
    assert after[: len(before) - 1] == before[:-1]  # The last entry records the backup.
    assert new.run("journal", "verify").code == DONE


def test_restored_key_and_records_remember_a_rejection(team, drive, alex, tmp_path):
    new = console_after_0_4(tmp_path / "new")
    (backup,) = (team / "BACKUP/alex").iterdir()
    assert new.run("backup", "restore", backup, typed=[RECORDS_CODES["alex"]]).code == DONE
    restored = new.run(
        *("keys", "restore", team / "BACKUP/alex.backup.json", "--passphrase-only"),
        typed=[KEY_CODE, PASSPHRASE],
    )
    assert restored.code == DONE, restored.err
    original, copy = (it.run("keys", "export-public", "alex").out for it in (alex, new))
    assert "PUBLIC KEY" in original
    assert copy == original

    (request,) = drive.glob("*-february-*/*.request.json")
    next(request.parent.glob("*.rejected.json")).unlink()
    checks = new.run("inspect", request, "--json").json["checks"]
    assert any(it["verdict"] != "good" and "Not ordered" in it["words"] for it in checks)


def test_export_verifies_until_a_receipt_is_changed(team, tmp_path):
    auditor, export = console_after_0_4(tmp_path / "auditor"), team / "export"
    ended = auditor.run("report", "--verify", export)
    assert ended.code == DONE, ended.out + ended.err

    receipt = min(export.glob("receipts/*"))
    receipt.write_bytes(receipt.read_bytes() + b"\n")
    assert auditor.run("report", "--verify", export).code == FILE


# --- The change of people ---


class PausedJourney(PeopleJourney):
    """The stored coordinator's computer, and new ones with the approvers' stored keys."""

    def load(self) -> None:
        rename_plan(extract_and_relocate("team/coordinator", self.coordinator.folder, ARCHIVE))
        keys = extract_folder("team", self.folder / "released", ARCHIVE)
        self.tokens = extract_folder("team/media/PEOPLE", self.folder / "media/PEOPLE", ARCHIVE)
        self.coordinator.drives = [self.tokens]
        for name in ("casey", "alex", "dana"):
            (self.folder / name).mkdir()
            computer = Stage(self._bot, self.folder / name, clock=self.clock)
            pem = (keys / f"{name}.pem").read_bytes()
            computer.store.import_pem(name, pem, None, secret(), Protection.KEYRING)
            self.approvers[name] = computer.open_window()
        self.known_passwords = dict.fromkeys(("admin", *self.approvers), PASSWORD)
        self._answers["Read the warnings"] = lambda: self.user.click("Continue anyway")
        self._answers[COUNT] = self._collect_for_change

    def _collect_for_change(self, count: str) -> None:
        if count != "2":
            super()._collect_for_change(count)
            return
        # The journal identifies this drive by its path, which is different in a test.
        self.user.read("PEOPLE received this operation at 2026-12-29 .* but is not connected")
        self.user.click("Execute anyway")
        self.user.read("Execute despite the warning")
        self.user.click("Execute anyway")


@pytest.fixture
def journey(qtbot, tmp_path) -> Iterator[PausedJourney]:
    with closing(PausedJourney(qtbot, tmp_path, clock=clock_after_0_4())) as journey:
        journey.load()
        yield journey


@pytest.mark.long
def test_paused_change_of_people_continues_to_its_end(journey):
    before = journey.events()
    journey.coordinator.open_window()
    journey.user.read("Unfinished change: Replace robin with dana")
    journey.user.click("Show people")
    journey.user.click("Continue the change")
    journey.run_until(CHANGE_COMPLETE)
    journey.user.click("Finish$")

    assert "registration_done" not in journey.events() - before
    assert "Unfinished change" not in journey.user.text
    journey.user.read("Policy number 2")
    with Cluster.open(journey.stored_plan().target.connection.state_file) as cluster:
        status = cluster.status()
    (key,) = (key for key in status.keys if key.key_class == "private-key")
    assert sorted(key.shared_with) == ["alex", "dana"]
    assert "robin" not in {account.username for account in status.accounts}
