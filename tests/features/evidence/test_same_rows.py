# SPDX-License-Identifier: Apache-2.0
"""Tests that the Evidence list, ``report`` and the export have the same rows."""

import csv
import shutil
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.features.evidence.history import History
from approver_gui.features.evidence.period import ExportPeriod
from approver_gui.features.evidence.rehearsals import Rehearsals
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.ceremony.past_rosters import evidence_journal
from approver_gui.journal import Journal, JournalEvent, LogTail
from approver_gui.tokens import EMBEDDED_SERIAL_PREFIX
from tests.cli.codes import DONE, FILE
from tests.cli.console import Console
from tests.features.evidence.exports import (
    YEAR_OPTIONS,
    StoringCoordinator,
    index_rows,
    operation_rows,
    update_checksums,
)
from tests.flows.ceremony.replies import rejection_of


@pytest.fixture
def coordinator(year_home, tmp_path) -> Console:
    return Console(Path(shutil.copytree(year_home[0], tmp_path / "restored")))


def evidence_list(journal_file: Path):
    """Return the operations of the Evidence list, oldest first."""
    history = History()
    list(LogTail(journal_file, history.memory.take, history.memory.forget).steps())
    return history.past_operations(
        SignedOut(), Rehearsals(evidence_journal(journal_file), None)
    )[::-1]


def rewrite_index(folder: Path, rows) -> None:
    with (folder / "index.csv").open("w", encoding="utf-8-sig", newline="") as file:
        writer = csv.DictWriter(file, rows[0])
        writer.writeheader()
        writer.writerows(rows)
    update_checksums(folder)


def as_in_0_12_0(rows):
    return [{name: cell for name, cell in row.items() if name != "rehearsal"} for row in rows]


@pytest.mark.long
@pytest.mark.parametrize("is_reset", [False, True])
def test_list_report_and_export_agree_across_archives(coordinator, export_folder, is_reset):
    journal = coordinator.places.journal_file
    if is_reset:
        journal.rename(journal.with_name("journal.set-aside-20990101T000000Z.jsonl"))
    reported = coordinator.run("report", *YEAR_OPTIONS, "--json").json["rows"]
    assert [(row["outcome"], row["approvers"]) for row in reported] == [
        ("policy changed", ""),
        ("done", "user1; user3"),
        ("request rejected and withdrawn", ""),
        ("done", "user2; user3"),
        ("policy changed", "user1; user2"),
        ("done", "user1; user2"),
    ]
    coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder)
    columns = ("id", "outcome", "approvers", "rejections", "operation_id", "rehearsal")
    expected = [[row[name] for name in columns] for row in reported]
    exported = index_rows(export_folder)
    assert [[row[name].removeprefix("'") for name in columns] for row in exported] == expected
    listed = [
        {**it.cells, "operation_id": it.operation_id, "rehearsal": "yes" * it.is_rehearsal}
        for it in evidence_list(journal)
    ]
    assert [[row[name] for name in columns] for row in listed] == expected
    for row in reported:
        ended = coordinator.run("report", row["id"], "--json")
        assert (ended.code, ended.json["stands"]) == (DONE, row["outcome"])


def test_report_fails_if_its_row_is_in_a_broken_archive(coordinator):
    journal = Journal(coordinator.places.journal_file, coordinator.clock)
    last = coordinator.run("report", *YEAR_OPTIONS, "--json").json["rows"][-1]
    journal.path.write_bytes(journal.path.read_bytes().replace(b'"user1"', b'"user7"'))
    archive = journal.set_aside()
    ended = coordinator.run("report", last["id"], "--json")
    assert ended.json["approvers"] == ["user7", "user2"]
    assert (ended.code, ended.json["holds"]) == (FILE, False)
    assert archive.name in ended.err
    later = journal.record(JournalEvent.RULES_CHANGED, operation="Loosen the policy?")
    ended = coordinator.run("report", later.seal[:12])
    assert (ended.code, ended.err) == (DONE, "")


def test_report_on_a_policy_change_names_the_change_and_its_approvers(coordinator):
    first, *_, second, _ = coordinator.run("report", *YEAR_OPTIONS, "--json").json["rows"]
    out = coordinator.run("report", second["id"]).out
    assert "the operation sheet must be approved" in out
    assert "Approved by user1, user2." in out
    assert "archived" not in out
    out = coordinator.run("report", first["id"]).out
    assert "No approvals were needed." in out
    assert "archived, so its hash chain may be broken" in out


def test_execution_after_midnight_decides_the_day_in_the_list_and_the_report(tmp_path):
    console = Console(tmp_path / "home")
    now = console.clock().replace(hour=23, minute=59)
    journal = Journal(console.places.journal_file, lambda: now)
    ceremony = journal.record(JournalEvent.OPERATION_FIXED, cluster="cluster-a").seal[:12]
    days = now.date(), now.date() + timedelta(days=1)
    now += timedelta(minutes=2)
    journal.record(JournalEvent.EXECUTION_BEGUN, ceremony=ceremony)
    (operation,) = evidence_list(journal.path)
    for day, count in zip(days, (0, 1), strict=True):
        assert ExportPeriod(day, day).includes(operation.decided_at) == count
        ended = console.run("report", "--from", day, "--to", day)
        assert f"Period: {day} to {day} (UTC)\nOperations: {count}" in ended.out


def test_json_of_a_list_and_of_an_export_names_the_period(coordinator, export_folder):
    period = {"from": "2026-01-01", "to": "2026-12-31", "time_zone": "UTC"}
    for options in ((), ("--out", export_folder)):
        assert (
            coordinator.run("report", *YEAR_OPTIONS, *options, "--json").json["period"]
            == period
        )


def test_export_without_a_policy_change_or_a_rehearsal_mark_fails(tmp_path, export_folder):
    console = Console(tmp_path / "home")
    journal = Journal(console.places.journal_file, console.clock)
    journal.record(
        JournalEvent.CLUSTER_MET, cluster="cluster-a", hsms=(f"{EMBEDDED_SERIAL_PREFIX}1",)
    )
    for cluster in ("cluster-a", "cluster-b"):
        journal.record(JournalEvent.RULES_CHANGED, cluster=cluster)
    console.run("report", *YEAR_OPTIONS, "--out", export_folder)
    rehearsed, real = index_rows(export_folder)
    assert (rehearsed["rehearsal"], real["rehearsal"]) == ("yes", "")
    assert [it.is_rehearsal for it in evidence_list(journal.path)] == [True, False]
    assert console.run("report", "--verify", export_folder).code == DONE
    for rows in ([rehearsed], [{**rehearsed, "rehearsal": ""}, real]):
        rewrite_index(export_folder, rows)
        assert console.run("report", "--verify", export_folder).code == FILE


def test_earlier_export_verifies_and_names_its_omitted_policy_changes(
    coordinator, export_folder
):
    coordinator.run("report", *YEAR_OPTIONS, "--out", export_folder)
    rewrite_index(export_folder, as_in_0_12_0(operation_rows(export_folder)))
    ended = coordinator.run("report", "--verify", export_folder, "--json")
    assert (ended.code, ended.json["operations"]) == (DONE, 4)
    (note,) = ended.json["not_checked"]
    assert note.endswith("omits the changes of policy. Number in this period: 2.")


def test_rejection_in_an_archive_is_in_the_row_of_a_later_request(tmp_path, export_folder):
    home = StoringCoordinator(tmp_path / "home")
    rejected = home.create(home.payment(1))
    replies = [rejection_of(rejected.request, "user2")]
    home.reviews.add_replies([rejected], replies, home.roster_store.load())
    home.journal.set_aside()
    home.clock.move(seconds=1)
    home.reviews.withdraw([home.create(home.payment(1))])
    console = Console(home.folder)
    console.run("report", *YEAR_OPTIONS, "--out", export_folder)
    first, second = index_rows(export_folder)
    assert first["rejections"] == second["rejections"] == "user2: wrong account"
    rows = [first, {**second, "rejections": ""}]
    rewrite_index(export_folder, rows)
    assert console.run("report", "--verify", export_folder).code == FILE
    rewrite_index(export_folder, as_in_0_12_0(rows))  # It read each journal separately.
    ended = console.run("report", "--verify", export_folder, "--json")
    assert ended.code == DONE
    assert ended.json["warnings"][-1].endswith("in all journals: user2: wrong account")
