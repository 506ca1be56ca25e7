# SPDX-License-Identifier: Apache-2.0
"""The homes of a coordinator and of user2, their backups and an export, from version 0.5.0.

The plan found the existing key ``payroll``. Policy 3 joins the coordinator's policy 2 with the
one in ``forked.roster.json``. There were three payment files:

- ``january.csv`` was approved by user2 and user3, and signed.
- ``february.csv`` was also signed, with a reason for overriding a rejection in the name of
  user4, whose signature matches no key in the roster.
- ``march.csv`` was rejected by user2, and its request is still open.

In user2's payee list, Acme has account 1, Bolt's account 2 is blocked, and Cole's account 3 is
held by Nord Factoring and valid until 2027-01-31. The coordinator's automatic backup omits a
root CA's folder and a symbolic link. The manual backup before it is not stored.
"""

import hashlib
import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.flows.backup.status import BackupConfig
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.journal import Journal
from approver_gui.settings import load
from approver_gui.tokens import request_file
from approver_gui.tokens.content import RejectionScope
from tests.cli.codes import DONE, FILE, REFUSED
from tests.cli.console import Console, everything_below
from tests.flows.approving.operation import a_sheet, key_token
from tests.journeys.released_homes import (
    ORIGINAL_FOLDER,
    clock_after_0_4,
    console_after_0_4,
    extract_and_relocate,
)
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.real_life import iban

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")

ARCHIVE = Path(__file__).parents[1] / "data/released-0.5.0.tar.xz"
CODES = {
    "user2": "9HW8G-QM7TK-XNMR4-HY7YG-MFXCQ-YT92D",
    "coordinator": "66AB1-GABHP-DWNZY-9AYAV-D0QBX-1J7EY",
}
FEBRUARY = "1ae1731d4a63"  # its ceremony
OVERRIDE_REASON = "user4 found the invoice"


@pytest.fixture
def team(tmp_path) -> Path:
    return extract_and_relocate("team", tmp_path / "team", ARCHIVE)


@pytest.fixture
def coordinator(team) -> Console:
    return console_after_0_4(team / "homes/coordinator")


@pytest.fixture
def approver(team) -> Console:
    return console_after_0_4(team / "homes/user2")


@pytest.fixture
def new(tmp_path) -> Console:
    return console_after_0_4(tmp_path / "new")


@pytest.fixture
def march(team) -> Path:
    """Return the request, after deleting its rejection from the drive."""
    folder = team / "drive/operation-8"
    next(folder.glob("*.rejected.json")).unlink()
    return next(folder.glob("*.request.json"))


def warnings_about(request: Path, console: Console) -> str:
    checks = console.run("inspect", request, "--json").json["checks"]
    return "\n".join(it["words"] for it in checks if it["verdict"] != "good")


# --- The homes ---


@pytest.mark.parametrize("name", CODES)
def test_settings_and_journal_load_completely(team, name):
    console = console_after_0_4(team / "homes" / name)
    loaded = load(console.places.settings_file)
    assert (loaded.problem, loaded.settings.unknown) == (None, {})
    assert console.run("journal", "verify").code == DONE
    assert len(console.event_names()) == len(
        console.places.journal_file.read_bytes().splitlines()
    )


@pytest.mark.parametrize(
    ("payee", "account", "days", "warning"),
    [
        ("Acme", iban(1), 0, ""),
        ("Acme", "50010517/0000000001", 0, ""),
        ("Acme", iban(9), 0, "has changed"),
        ("Bolt", iban(2), 0, "expired or blocked"),
        ("Cole", iban(3), 0, ""),
        ("Cole", iban(3), 40, "expired or blocked"),
        ("Nord Factoring", iban(3), 0, ""),
    ],
)
def test_payment_is_compared_with_the_payee_list(
    approver, march, payee, account, days, warning
):
    bank, _, number = account.rpartition("/")
    row = f"{payee},{bank},{number},81.00,EUR"
    payload = f"Name,Bank code,Account,Amount,Currency\n{row}\n".encode()
    sheet = request_file.parse_request(march.read_bytes()).sheet
    approver.clock.now += (later := timedelta(days))
    sheet = replace(
        sheet,
        payload=replace(a_sheet(key_token(), payload).payload, name="april.csv"),
        made_at=sheet.made_at + later,
        valid_until=sheet.valid_until + later,
    )
    march.with_name("april.csv").write_bytes(payload)
    march.write_bytes(request_file.dump(request_file.new(sheet)))
    warnings = warnings_about(march, approver)
    assert warning in warnings if warning else not warnings


def test_open_request_keeps_its_rejection(coordinator, march):
    (shown,) = coordinator.run("request", "status", march, "--json").json["requests"]
    states = {it["username"]: it["state"] for it in shown["approvers"]}
    assert states["user2"] == "rejected"


@pytest.mark.parametrize(("key", "users"), [("0x2210", ["user2"]), ("0x2211", [])])
def test_rejection_applies_to_other_operations_in_its_scope(coordinator, march, key, users):
    digest = hashlib.sha256(march.with_name("march.csv").read_bytes()).hexdigest()
    index = index_of(Journal(coordinator.places.journal_file, clock_after_0_4()))
    record = index.record_for(RejectionScope("other content", key, digests=frozenset({digest})))
    assert [it.username for it in record.active_rejections()] == users


def test_joined_policy_is_accepted_on_the_other_side_of_the_fork(team, coordinator, tmp_path):
    assert coordinator.run("roster", "policy", "show", "--json").json["number"] == 3
    journal = Journal(tmp_path / "deputy.jsonl", clock_after_0_4())
    roster_file = RosterFile(tmp_path / "deputy.json", journal)
    (joined,) = coordinator.places.data.glob("rosters/*.json")
    for number, path in ((2, team / "forked.roster.json"), (3, joined)):
        proposed = roster_file.review(path)
        roster_file.take(proposed, proposed.to_be_named, path)
        assert roster_file.load().policy_number == number
    assert roster_file.load().policy.excludes_requester


@pytest.mark.long
@pytest.mark.parametrize(("kind", "code"), [("ec-secp256r1", DONE), ("rsa-2048", REFUSED)])
def test_plan_is_compared_with_the_type_of_the_noted_key(team, coordinator, kind, code):
    plan = team / "plan.toml"
    plan.write_text(plan.read_text().replace("ec-secp256r1", kind))
    ended = coordinator.run("cluster", "setup", "--plan", plan)
    assert ended.code == code, ended.out + ended.err
    assert code == DONE or "ec-secp256r1" in ended.out


# --- The backups ---


@pytest.mark.parametrize("name", CODES)
def test_backup_settings_keep_their_keys_and_values(team, name):
    places = console_after_0_4(team / "homes" / name).places
    stored = json.loads(places.backup_config_file.read_bytes())
    assert stored.items() <= json.loads(BackupConfig.load(places).dump()).items()


@pytest.mark.parametrize(
    ("name", "folders", "omitted"),
    [
        ("user2", ["state/history", "state/profiles"], []),
        (
            "coordinator",
            ["data/rosters", "data/known-keys", "data/signatures", "state/operations"],
            ["root-ca", "homes/coordinator/data/plan.toml"],
        ),
    ],
)
def test_backup_restores_the_records_and_lists_its_omissions(team, new, name, folders, omitted):
    (backup,) = team.glob(f"BACKUP/{name}/*.backup")
    for action in ("verify", "restore"):
        ended = new.run("backup", action, backup, "--json", typed=[CODES[name]])
        assert ended.code == DONE, ended.err
        assert ended.json["not_included"] == [f"{ORIGINAL_FOLDER}/team/{it}" for it in omitted]

    for folder in folders:
        expected = everything_below(team / "homes" / name / folder)
        assert expected
        assert expected.items() <= everything_below(new.home / folder).items()
    assert new.run("journal", "verify").code == DONE


def test_one_recovery_code_restores_the_key_and_its_rejection(team, approver, new, march):
    backup, key = sorted(team.glob("BACKUP/user2/*"))
    typed = [CODES["user2"], PASSPHRASE]
    assert new.run("backup", "restore", backup, typed=typed).code == DONE
    assert new.run("keys", "restore", key, "--passphrase-only", typed=typed).code == DONE

    original, copy = (it.run("keys", "export-public", "user2").out for it in (approver, new))
    assert "PUBLIC KEY" in original
    assert copy == original
    assert "Not ordered" in warnings_about(march, new)


# --- The export ---


@pytest.mark.parametrize("is_windows", [False, True])
def test_export_verifies_with_its_coverage_until_that_is_deleted(team, new, is_windows):
    export, new.is_windows = team / "export", is_windows
    ended = new.run("report", "--verify", export, "--json")
    assert (ended.code, ended.json["problems"]) == (DONE, [])
    assert (ended.json["operations"], ended.json["receipts"]) == (3, 2)
    coverage = ended.json["coverage"]
    assert coverage["computer"] == "coordinator.example"
    assert [gap["reason"] for gap in coverage["gaps"]] == ["before_journal", "not_ended"]

    (export / "coverage.json").unlink()
    assert new.run("report", "--verify", export).code == FILE


def test_new_export_reports_the_override_of_an_unverified_rejection(coordinator, new, tmp_path):
    period, export = ("--from", "2026-12-29", "--to", "2026-12-29"), tmp_path / "export"
    assert coordinator.run("report", *period, "--out", export).code == DONE
    assert new.run("report", "--verify", export).code == DONE
    assert OVERRIDE_REASON in (export / f"reports/{FEBRUARY}.html").read_text("utf-8")


def test_unverified_rejection_is_in_report_and_verification(team, coordinator, new):
    report = coordinator.run("report", FEBRUARY, "--json").json
    (rejection,) = report["unverified_rejections"]
    assert "user4 cannot be verified" in rejection
    assert report["outcome"].startswith("An approver may have rejected")
    assert rejection in " ".join(coordinator.run("report", FEBRUARY).out.split())
    warnings = new.run("report", "--verify", team / "export", "--json").json["warnings"]
    (warning,) = (it for it in warnings if rejection in it)
    assert f"({FEBRUARY})" in warning.partition(":")[0]
    assert OVERRIDE_REASON in warning
