# SPDX-License-Identifier: Apache-2.0
"""Tests for exporting a period, verifying the export, and the rosters of old receipts."""

import re
import shutil
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

import pytest

from approver_gui.cli.coordinator.roster_command import GivenRoster
from approver_gui.errors import RefusedError
from approver_gui.features.evidence.period import usual_periods
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.past_rosters import RosterHistory
from approver_gui.flows.ceremony.rejections.late_rejections import (
    close_late_rejections,
    late_rejections,
)
from approver_gui.flows.ceremony.reviews.store import RequestStore
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.receipts.receipt_file import parse as parse_receipt
from approver_gui.keys.team.roster import dump
from approver_gui.settings import AppFolders
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE, FILE, REFUSED, USAGE
from tests.cli.console import Console, everything_below
from tests.features.evidence.exports import (
    YEAR_OPTIONS,
    StoringCoordinator,
    index_rows,
    operation_rows,
    payment_csv,
    row_warnings,
    update_checksums,
)
from tests.flows.backup.homes import RecordsHome
from tests.flows.ceremony.replies import rejection_of
from tests.flows.cluster_harness import a_roster
from tests.hsm.approvers import approved_sheet

pytestmark = pytest.mark.long


@pytest.fixture
def coordinator(year_home, tmp_path) -> Console:
    """Return a copy of the home at another path."""
    return Console(Path(shutil.copytree(year_home[0], tmp_path / "restored")))


@pytest.fixture
def auditor(tmp_path) -> Console:
    return Console(tmp_path / "auditor")


def needed_in(report: Path) -> str:
    return re.search(r"--need\)(?:<[^>]*>|\s)*(\d+)", report.read_text("utf-8"))[1]


def test_export_of_a_year_verifies_in_an_empty_home_by_its_instructions(
    year_home, coordinator, auditor, export_folder, monkeypatch
):
    before = everything_below(coordinator.home)
    ended = coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder, "--json")
    assert (ended.code, ended.json["operations"], row_warnings(ended)) == (DONE, 6, [])
    assert everything_below(coordinator.home) == before | {"state/in-use.lock": b""}
    shutil.rmtree(coordinator.home)
    rows = operation_rows(export_folder)
    assert " ".join(rows[0]) == (
        "time id cluster key file sha256 total requester approvers rejections outcome receipt"
        " roster report operation operation_id reason rehearsal"
    )
    assert [row["id"].removeprefix("'") for row in rows] == year_home[1]
    assert [(row["total"], row["approvers"], row["outcome"]) for row in rows] == [
        ("100.50 EUR", "user1; user3", "done"),
        ("9,000.50 EUR", "", "request rejected and withdrawn"),
        ("200.50 EUR", "user2; user3", "done"),
        ("300.50 EUR", "user1; user2", "done"),
    ]
    assert (rows[1]["file"], rows[1]["rejections"]) == ("a;'=1+1.csv", "user2: wrong account")
    assert rows[1]["key"] == rows[0]["key"]
    monkeypatch.chdir(export_folder)
    lines = Path("README.txt").read_text("utf-8").splitlines()
    whole, single = (line.split()[1:] for line in lines if line.startswith("    approver-gui"))
    verified = auditor.run(*whole)
    assert (verified.code, verified.out.count("Warning")) == (DONE, 2), verified.out
    assert "Not checked" not in verified.out
    for text in (
        "Valid receipts  3",
        "Approver crypto-user/user3",
        "Key release-key",
        "Last seal",
    ):
        assert text in verified.out
    for row, amount in zip((rows[3], rows[0], rows[2]), (300, 100, 200), strict=True):
        (payload := export_folder.parent / "pay.csv").write_bytes(payment_csv(amount))
        values = {"RECEIPT": row["receipt"], "ROSTER": row["roster"], "FILE": payload}
        values["NUMBER"] = needed_in(Path(row["report"]))
        ended = auditor.run(*(values.get(word, word) for word in single), "--strict")
        assert ended.code == DONE, ended.out + ended.err
        assert row["roster"] in Path(row["report"]).read_text("utf-8")


@pytest.mark.parametrize(
    "change", ["report", "row", "total", "journal", "archive", "receipt", "roster"]
)
def test_changed_export_fails_verification(coordinator, auditor, export_folder, change):
    coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder)
    rows, index = operation_rows(export_folder), export_folder / "index.csv"
    (archive,) = export_folder.glob("journal.set-aside-*")
    path, data = {
        "report": (export_folder / rows[0]["report"], b"changed"),
        "row": (index, b"".join(index.read_bytes().splitlines(keepends=True)[:-1])),
        "total": (index, index.read_bytes().replace(b"300.50", b"3.50")),
        "journal": (archive, archive.read_bytes().replace(b"logged_in", b"logged_on")),
        "archive": (archive, b"".join(archive.read_bytes().splitlines(keepends=True)[:-1])),
        "receipt": (
            export_folder / rows[0]["receipt"],
            (export_folder / rows[2]["receipt"]).read_bytes(),
        ),
        "roster": (
            export_folder / rows[0]["roster"],
            (export_folder / rows[3]["roster"]).read_bytes(),
        ),
    }[change]
    path.write_bytes(data)
    if change != "report":
        update_checksums(export_folder)
    ended = auditor.run("report", "--verify", export_folder, "--json")
    assert ended.code == (REFUSED if change in ("receipt", "roster") else FILE)
    assert ended.json["problems"]


def test_missing_roster_and_receipt_are_reported(
    year_home, coordinator, auditor, export_folder
):
    shutil.rmtree(coordinator.places.rosters_folder / "earlier")
    SignatureStore(coordinator.places.signatures_folder).receipt_path(year_home[1][2]).unlink()
    ended = coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder, "--json")
    gone, missing = row_warnings(ended)
    assert f" ({year_home[1][0]}): The roster that was in effect" in gone
    assert f" ({year_home[1][2]}): No receipt is stored" in missing
    rows = operation_rows(export_folder)
    assert [bool(row["roster"]) for row in rows] == [False, False, False, True]
    assert "no longer stored" in (export_folder / rows[0]["report"]).read_text("utf-8")
    assert missing in " ".join((export_folder / "README.txt").read_text("utf-8").split())
    verified = auditor.run("report", "--verify", export_folder, "--json")
    assert (verified.code, verified.json["problems"]) == (REFUSED, [gone, missing])


def test_broken_journal_is_exported_and_reported(coordinator, export_folder):
    journal = coordinator.places.journal_file
    journal.write_bytes(journal.read_bytes().replace(b"300.50", b"3.50"))
    ended = coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder)
    assert (ended.code, "fails verification" in ended.err) == (FILE, True)
    assert (export_folder / "journal.jsonl").read_bytes() == journal.read_bytes()


def test_missing_archive_is_reported(coordinator, export_folder):
    next(coordinator.places.state.glob("journal.set-aside-*")).unlink()
    assert (
        "is missing, with its operations"
        in coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder).err
    )


@pytest.mark.parametrize(("days", "count"), [((0, 0), 6), ((-9, -1), 0), ((1, 9), 0)])
def test_period_includes_both_days_and_an_empty_one_is_reported(
    coordinator, export_folder, days, count
):
    coordinator.run("report", *YEAR_OPTIONS, "--out", whole := export_folder.with_name("whole"))
    day = date.fromisoformat(index_rows(whole)[0]["time"][:10]).toordinal()
    first, last = (date.fromordinal(day + offset) for offset in days)
    ended = coordinator.run("report", "--from", first, "--to", last, "--out", export_folder)
    assert (ended.code, len(index_rows(export_folder))) == (DONE, count)
    assert ("no operations in this period" in ended.err) is (count == 0)


def test_failed_export_leaves_nothing(coordinator, auditor, export_folder, tmp_path):
    for options in (
        ("--from", "2026-02-01", "--to", "2026-01-31", "--out", export_folder),
        ("--from", "2026-02-30", "--to", "2026-03-31", "--out", export_folder),
        ("--from", "2026-02-01", "--out", export_folder),
        ("abc", *YEAR_OPTIONS, "--out", export_folder),
        ("--verify", export_folder, "--out", export_folder),
        (),
    ):
        assert coordinator.run("report", *options).code == USAGE, options
    assert auditor.run("report", *YEAR_OPTIONS, "--out", export_folder).code == REFUSED
    assert (
        coordinator.run("report", *YEAR_OPTIONS, "--out", coordinator.places.data / "x").code
        == REFUSED
    )
    assert coordinator.run("report", *YEAR_OPTIONS, "--out", tmp_path).code == FILE
    coordinator.places.clusters_file.write_text("damaged")  # read after the journals are copied
    assert coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder).code == FILE
    assert [*tmp_path.iterdir()] == [coordinator.home]


def test_receipt_verify_with_the_stored_roster_uses_that_of_the_execution(
    year_home, coordinator, auditor
):
    receipt = SignatureStore(coordinator.places.signatures_folder).receipt_path(year_home[1][0])
    (stored,) = coordinator.places.rosters_folder.glob("*.json")
    ended = coordinator.run("receipt", "verify", receipt, "--roster", stored)
    assert (ended.code, "in effect at the execution (SHA-256" in ended.err) == (DONE, True)
    assert auditor.run("receipt", "verify", receipt, "--roster", stored).code == REFUSED
    ended = coordinator.run(
        "receipt", "verify", receipt, "--roster", shutil.copy(stored, coordinator.home.parent)
    )
    stored_path = ended.err.partition("Try --roster ")[2].strip()
    assert ended.code == REFUSED
    assert coordinator.run("receipt", "verify", receipt, "--roster", stored_path).code == DONE
    shutil.rmtree(stored.with_name("earlier"))
    ended = coordinator.run("receipt", "verify", receipt, "--roster", stored)
    assert (ended.code, "no longer stored" in ended.err) == (REFUSED, True)


def test_earlier_roster_is_not_used_for_another_sheet_with_the_same_token(
    year_home, coordinator
):
    data = SignatureStore(coordinator.places.signatures_folder).receipt(year_home[1][0])
    receipt, history = parse_receipt(data), RosterHistory(coordinator.places)
    assert history.of_receipt(receipt).roster
    other = replace(receipt.sheet, body=receipt.sheet.body + b" ")
    assert history.of_receipt(replace(receipt, sheet=other)) is None


def test_roster_from_an_earlier_release_is_kept_when_it_is_replaced(tmp_path):
    home = StoringCoordinator(tmp_path / "home")
    ceremony_id, before = home.sign(1, "user1", "user3"), home.roster_store.path.read_bytes()
    shutil.rmtree(home.places.rosters_folder / "earlier")
    home.change_policy(Policy(needed=2))
    assert RosterHistory(home.places).of_ceremony(ceremony_id).data == before


def test_roster_from_the_command_line_is_kept_for_its_execution(tmp_path):
    home, roster = StoringCoordinator(tmp_path / "home"), a_roster()
    (given := tmp_path / "given.json").write_bytes(
        dump(replace(roster, members=roster.members[-3:]))
    )
    archive = home.places.rosters_folder / "earlier"
    home.flow.session.roster_store = GivenRoster(given, "crypto-user", archive=archive)
    home.flow.reload_roster()
    ceremony_id = home.sign(1, "user2", "user3")
    assert RosterHistory(home.places).of_ceremony(ceremony_id).data == given.read_bytes()


def test_unrecorded_roster_is_found_among_the_kept_ones(tmp_path, auditor, export_folder):
    home = StoringCoordinator(tmp_path / "home", has_roster=False)
    (given := tmp_path / "given.json").write_bytes(dump(a_roster()))
    home.flow.session.roster_store = GivenRoster(
        given, "crypto-user"
    )  # Like 0.3.0, it records no digest.
    home.flow.reload_roster()
    home.sign(1, "user1", "user3")
    home.flow.session.roster_store = GivenRoster(
        given, "crypto-user", archive=home.places.rosters_folder / "earlier"
    )
    home.flow.reload_roster()
    home.sign(2, "user1", "user3")
    (warning,) = row_warnings(
        Console(home.folder).run("report", *YEAR_OPTIONS, "--out", export_folder, "--json")
    )
    assert "was not recorded" in warning
    assert auditor.run("report", "--verify", export_folder).code == DONE
    row = index_rows(export_folder)[0]
    (payload := tmp_path / "pay.csv").write_bytes(payment_csv(1))
    files = (
        export_folder / row["receipt"],
        "--roster",
        export_folder / row["roster"],
        "--payload",
        payload,
    )
    need = needed_in(export_folder / row["report"])
    assert auditor.run("receipt", "verify", *files, "--need", need, "--strict").code == DONE


@pytest.mark.parametrize("seconds", [0, 1])
def test_restore_explains_its_open_requests_and_its_gap(tmp_path, export_folder, seconds):
    home = StoringCoordinator(tmp_path / "home")
    pending, withdrawn = (home.create(home.payment(amount)) for amount in (1, 2))
    home.reviews.withdraw([withdrawn])
    old, new = RecordsHome(home.folder), RecordsHome(tmp_path / "new")
    old.now = home.clock()
    new.now = old.now + timedelta(seconds=seconds)
    assert "send again: 1." in " ".join(map(str, new.restore(old.back_up().file).notes))
    with pytest.raises(RefusedError, match="before the records were restored"):
        RequestStore.of(new.places).find(pending.request)
    ended = Console(new.folder).run("report", *YEAR_OPTIONS, "--out", export_folder)
    assert [row["id"].removeprefix("'") for row in index_rows(export_folder)] == [withdrawn.id]
    assert (ended.code, "between these times" in ended.err) == (DONE, True)


def test_first_meeting_with_a_given_roster_mentions_the_missing_rejections_once(tmp_path):
    home, notices = StoringCoordinator(tmp_path / "home"), []
    home.flow.session.close()
    for _ in range(2):
        recognition = ClusterRecognition(AppFolders.under(tmp_path / "new"), home.clock)
        recognition.approach(Local())
        given = GivenRoster(home.places.roster_file, "crypto-user")
        services = home._connect, recognition.journal, home.clock, given, recognition
        home.flow = CoordinatorFlow(CeremonySession(*services, on_notice=notices.append))
        home.log_in()
        home.flow.session.close()
    assert ["no earlier rejections" in str(notice) for notice in notices] == [True]


def test_usual_periods_cross_the_start_of_a_year():
    periods = usual_periods(date(2028, 3, 1)).items()
    assert {str(n): f"{it.first} {it.last}" for n, it in periods} == (
        {
            "Last quarter": "2027-10-01 2027-12-31",
            "Last month": "2028-02-01 2028-02-29",
            "Last year": "2027-01-01 2027-12-31",
            "This quarter": "2028-01-01 2028-03-01",
            "This month": "2028-03-01 2028-03-01",
            "This year": "2028-01-01 2028-03-01",
        }
    )


def test_late_rejection_is_in_the_export_and_the_report_command(tmp_path, export_folder):
    home = StoringCoordinator(tmp_path / "home")
    stored = home.create(home.payment(100))
    ceremony = home.approve(home.issue(stored), "user1", "user2")
    home.flow.add(ceremony.id, [("s.json", approved_sheet(ceremony.sheet, "user1", "user2"))])
    home.execute(ceremony)
    home.reviews.add_replies(
        [stored], [rejection_of(stored.request, "user3")], home.roster_store.load()
    )
    close_late_rejections(home.journal, late_rejections(home.journal), "Payment recalled")
    console = Console(home.folder)
    assert console.run("report", *YEAR_OPTIONS, "--out", export_folder).code == DONE
    (late,) = console.run("report", ceremony.id, "--json").json["late_rejections"]
    assert (late["username"], late["closed_reason"]) == ("user3", "Payment recalled")
    (row,) = (row for row in index_rows(export_folder) if row["id"].endswith(ceremony.id))
    assert row["outcome"] == "done"
    assert row["rejections"].endswith("(executed, then rejected)")
    for name in ("README.txt", row["report"]):
        text = " ".join((export_folder / name).read_text("utf-8").split())
        assert ("Executed, then rejected" in text, "Payment recalled" in text) == (True, True)
    ended = console.run("report", "--verify", export_folder, "--json")
    assert (ended.code, ended.json["problems"]) == (DONE, [])
    assert "Executed, then rejected" in " ".join(row_warnings(ended))


def test_export_names_only_the_rehearsals_and_still_verifies_them(
    tmp_path, auditor, export_folder
):
    home = StoringCoordinator(tmp_path / "home")
    real = home.sign(100, "user1", "user2")
    embedded_id = "cluster-embedded-abcdefgh"
    clusters = KnownClusters(home.places.clusters_file)
    clusters.update(home.journal.cluster_id, lambda it: replace(it, cluster_id=embedded_id))
    home.journal.cluster_id = embedded_id
    rehearsed = home.sign(200, "user1", "user2")
    home.flow.session.close()

    exported = Console(home.folder).run(
        "report", *YEAR_OPTIONS, "--out", export_folder, "--json"
    )
    verified = auditor.run("report", "--verify", export_folder, "--json")

    assert exported.json["rehearsals"] == verified.json["rehearsals"] == [rehearsed]
    assert (verified.code, verified.json["receipts"], row_warnings(verified)) == (DONE, 2, [])
    for text in (
        (export_folder / "README.txt").read_text(),
        auditor.run("report", "--verify", export_folder).out,
    ):
        assert (rehearsed in text, real in text) == (True, False)
    (export_folder / index_rows(export_folder)[1]["receipt"]).write_text("{}")
    update_checksums(export_folder)
    assert auditor.run("report", "--verify", export_folder).code == REFUSED
