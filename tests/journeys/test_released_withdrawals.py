# SPDX-License-Identifier: Apache-2.0
"""The homes of a coordinator and of user2, an export and a paused set-up from version 0.13.0.

The policy excludes the requester. The key signed invoices.csv and its replacement
corrected.csv, then salaries.csv, and bonus.csv as different payments. user2 approved all four,
and has no receipts. The request for withdrawn.csv was shown as a QR code and withdrawn. user2
accepted grants.csv, and was interrupted before the history had it. The plan omits
``destroyable``.
"""

import csv
import re
from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui.features.setup import config
from approver_gui.ui.coordinator.controller import SETUP
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import CommandResult, Console
from tests.cli.setup_site import PASSWORD
from tests.journeys.released_homes import extract_and_relocate
from tests.journeys.setup_computers import CoordinatorComputer
from tests.keys.stand_ins import PASSPHRASE, Clock

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.13.0.tar.xz"
NEXT_DAY = datetime(2027, 1, 10, 9, tzinfo=UTC)
CA_RECOVERY_CODE = "5V3V2-SV3EX-PGQVE-X58JF-GZWA4-H35PN"


@pytest.fixture
def team(tmp_path) -> Path:
    return extract_and_relocate("team", tmp_path / "team", ARCHIVE)


def run(home: Path, *argv, typed=()) -> CommandResult:
    console = Console(home)
    console.clock.now = NEXT_DAY
    return console.run(*argv, typed=typed)


def run_as_owner(team: Path, *argv) -> CommandResult:
    login = ("--connect", f"embedded:{team / 'bare.cluster'}", "--as", "user1")
    options = ("--role", "crypto-user", "--key", "payment-key")
    return run(team / "home", *argv, *login, *options, typed=[PASSWORD])


def request_for(team: Path, name: str) -> Path:
    (request,) = team.glob(f"drive/{name}/*.request.json")
    return request


def edited_copy(team: Path, name: str, old: str, new: str) -> Path:
    text = (team / f"drive/{name}/{name}.csv").read_text()
    assert old in text
    (path := team / "new.csv").write_text(text.replace(old, new))
    return path


def send(team: Path, file: Path) -> Path:
    (folder := team / "drive/new").mkdir()
    ended = run_as_owner(team, "request", "create", "--sign", file, "--out", folder)
    assert ended.code == DONE, ended.err
    return request_for(team, "new")


def inspect(team: Path, request: Path):
    return run(team / "user2", "inspect", request, "--json").json


def warnings_in(inspected) -> dict[str, str]:
    return {it["id"]: it["words"] for it in inspected["checks"] if it["verdict"] != "good"}


@pytest.mark.parametrize("home", ["home", "user2"])
def test_journal_loads_completely(team, home):
    assert run(team / home, "journal", "verify").code == DONE
    entries = run(team / home, "journal", "show", "--json").json["entries"]
    assert len(entries) == len((team / home / "state/journal.jsonl").read_bytes().splitlines())


# --- The withdrawal ---


def test_notice_warns_the_approver(team):
    assert "withdrew this" in warnings_in(inspect(team, request_for(team, "withdrawn")))["V7"]


def test_coordinator_knows_that_only_the_qr_code_lacks_a_notice(team):
    """The drive's recorded path is gone, so a notice that was still due would be reported."""
    ended = run(team / "home", "request", "withdraw", request_for(team, "withdrawn"))
    assert "scanned the QR code" in ended.err
    assert "could not be saved" not in ended.err


# --- The approver's history ---


@pytest.mark.long
def test_amount_in_another_notation_is_not_a_change(team):
    request = send(team, edited_copy(team, "corrected", ".00,", ".0,"))
    correction = inspect(team, request)["correction"]
    assert (correction["name"], correction["same"]) == ("corrected.csv", 6)


@pytest.mark.parametrize(("name", "is_correction"), [("corrected", True), ("bonus", False)])
def test_different_payments_are_not_a_correction(team, name, is_correction):
    assert bool(inspect(team, request_for(team, name))["correction"]) == is_correction


@pytest.mark.long
def test_interrupted_acceptance_is_completed_before_the_next_signature(team):
    request = send(team, edited_copy(team, "grants", "3970.00", "3790.00"))
    signer = ("--key", "user2", "--as", "user2", "--role", "crypto-user")
    options = ("--out", team / "reply.json", "--acknowledge", "Confirmed")
    ended = run(team / "user2", "sign", request, *signer, *options, typed=[PASSPHRASE])
    assert "grants.csv" in ended.out + ended.err
    assert list(team.glob("user2/state/replies/*.unfinished")) == []


# --- The coordinator's records ---


@pytest.mark.parametrize(
    ("name", "old", "new", "expected"),
    [
        (
            "corrected",
            "payee,",
            "Payee,",
            [
                ("has the same payments and date as", "corrected"),
                ("repeats payments in", "invoices"),
            ],
        ),
        (
            "bonus",
            "3977.00",
            "3797.00",
            [("repeats payments in", "bonus"), ("repeats payments in", "salaries")],
        ),
    ],
    ids=["replaced", "different"],
)
def test_repeat_is_refused_for_each_file_that_has_its_payments(team, name, old, new, expected):
    file = edited_copy(team, name, old, new)
    places = ("--out-token", team / "token.json", "--watch", team / "drive")
    ended = run_as_owner(
        team, "execute", "--sign", file, *places, "--out", team / "new.sig", "--wait", 1
    )
    assert ended.code == REFUSED
    assert re.findall(r"new\.csv (.+?) the earlier file (\w+)", ended.err) == expected


def test_export_verifies_and_is_written_again_with_the_same_rows(team):
    assert run(team / "auditor", "report", "--verify", team / "export").code == DONE
    period = ("--from", "2027-01-09", "--to", "2027-01-09")
    assert run(team / "home", "report", *period, "--out", team / "again").code == DONE
    for export in ("export", "again"):
        rows = csv.DictReader((team / export / "index.csv").read_text("utf-8-sig").splitlines())
        assert [(it["file"], it["outcome"]) for it in rows] == [
            ("", "policy changed"),
            ("invoices.csv", "done"),
            ("corrected.csv", "done"),
            ("salaries.csv", "done"),
            ("bonus.csv", "done"),
            ("withdrawn.csv", "request withdrawn"),
        ]


@pytest.mark.long
def test_backup_of_the_ca_is_known_and_can_be_restored(team):
    listed = run(team / "home", "cluster", "authority", "list", "--json").json
    assert listed["authorities"][0]["backed_up_at"] == "2027-01-09T02:29:19Z"
    command = ("cluster", "authority", "restore", team / "BACKUP/issuing.backup")
    typed = [CA_RECOVERY_CODE, PASSPHRASE]
    ended = run(team / "new", *command, "--passphrase-only", typed=typed)
    assert ended.code == DONE, ended.err


# --- The set-ups ---


def test_omitted_destroyable_stays_undecided(team):
    (path,) = team.glob("home/data/clusters/*/wishes.json")
    assert config.parse(path.read_bytes()).key.destroyable is None


def test_open_setup_keeps_its_tab_despite_a_saved_connection(qtbot, tmp_path):
    folder = extract_and_relocate("setup/coordinator", tmp_path / "coordinator", ARCHIVE)
    computer = CoordinatorComputer(qtbot, folder, Clock())
    computer.clock.now = NEXT_DAY
    computer.open_window()
    try:
        assert computer.context.settings.connection
        assert computer.window.tabs.currentIndex() != SETUP
        assert computer.window.tabs.isTabVisible(SETUP)
    finally:
        computer.close()
