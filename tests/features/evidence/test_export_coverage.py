# SPDX-License-Identifier: Apache-2.0
"""Tests for what an export covers: its computer, time span, gaps and unknown outcomes."""

import json
import platform
import re
from datetime import date, timedelta

import pytest

from approver_gui.features.evidence.audit_export import export_period
from approver_gui.features.evidence.history import settle
from approver_gui.features.evidence.period import ExportPeriod
from approver_gui.flows.user_files import spreadsheet
from approver_gui.journal import JournalEvent
from approver_gui.settings import AppFolders
from tests.cli.codes import DONE, FILE, REFUSED
from tests.cli.console import Console
from tests.features.evidence.exports import (
    StoringCoordinator,
    index_rows,
    row_warnings,
    update_checksums,
)
from tests.flows.backup.homes import RecordsHome
from tests.flows.ceremony.replies import rejection_of

pytestmark = pytest.mark.long

DAY = 24 * 60 * 60


class ExportingCoordinator(StoringCoordinator):
    """A coordinator that exports periods, which are counted in days from its first one."""

    def __init__(self, folder) -> None:
        super().__init__(folder / "home")
        self.first_day: date = self.clock().date()
        self.auditor, self.out = Console(folder / "auditor"), folder / "export"

    def export(self, first: int, last: int):
        """Export a period to a new ``out``, and return the result of its verification."""
        self.out = self.out.with_name(f"{self.out.name}x")
        period = ExportPeriod(*(self.first_day + timedelta(it) for it in (first, last)))
        export_period(self.places, period, self.out, self.clock)
        return self.verify("--json")

    def verify(self, *options: str):
        return self.auditor.run("report", "--verify", self.out, *options)

    def outcomes(self) -> list[str]:
        return [row["outcome"] for row in index_rows(self.out)]


@pytest.fixture
def home(tmp_path) -> ExportingCoordinator:
    return ExportingCoordinator(tmp_path)


def reasons(ended) -> list[str]:
    return [gap["reason"] for gap in ended.json["coverage"]["gaps"]]


@pytest.mark.parametrize(
    ("days", "expected", "headline"),
    [
        ((-300, 1), ["before_journal"], "does not cover the whole period"),
        ((1, 2), ["not_ended"], "does not cover the whole period"),
        ((1, 1), [], "Export verified for one computer."),
    ],
)
def test_export_states_its_computer_and_the_uncovered_time(home, days, expected, headline):
    home.clock.move(seconds=2 * DAY)
    ended = home.export(*days)
    assert (ended.code, reasons(ended), len(ended.json["warnings"])) == (
        (DONE, expected, len(expected))
    )
    coverage = json.loads((home.out / "coverage.json").read_text())
    assert (coverage, coverage["computer"]) == (ended.json["coverage"], platform.node())
    readme = " ".join((home.out / "README.txt").read_text().split())
    assert all(text in readme for text in ("only one computer", *ended.json["warnings"]))
    assert headline in home.verify().out.splitlines()[0]


@pytest.mark.parametrize(("day", "code"), [(-1, DONE), (0, FILE), (1, FILE), (2, DONE)])
def test_damaged_archive_fails_only_exports_of_its_own_time(home, day, code):
    lines = home.journal.path.read_bytes().split(b"\n")
    lines[1] = lines[1].replace(b'"at":"2', b'"at":"1')
    home.journal.path.write_bytes(b"\n".join(lines))
    home.clock.move(seconds=DAY)
    home.journal.set_aside()
    ended = home.export(day, day)
    assert (ended.code, "clock" in reasons(ended)) == (code, False)
    assert "fails verification" in str(ended.json["problems" if code else "warnings"])


def test_ceremony_that_waited_during_a_restored_backup_is_unknown(home, tmp_path):
    ceremony = home.request(home.payment(1))
    old, new = RecordsHome(home.folder), RecordsHome(tmp_path / "new")
    old.now = new.now = home.clock()
    new.restore(old.back_up().file)
    home.places = AppFolders.under(new.folder)
    ended = home.export(0, 0)
    assert (ended.code, home.outcomes()) == (DONE, ["token issued, outcome unknown"])
    assert "restore" in reasons(ended)
    assert "outcome is unknown" in row_warnings(ended)[0]
    console = Console(new.folder)
    console.clock = home.clock  # The token has not expired.
    report = console.run("report", ceremony.id, "--json").json
    assert (report["stands"], bool(report["checks"])) == (home.outcomes()[0], True)
    assert (
        "Nothing was executed" not in (home.out / index_rows(home.out)[0]["report"]).read_text()
    )


def test_token_is_reported_as_waiting_until_it_expires_and_its_export_verifies(home):
    ceremony = home.request(home.payment(1))
    console = Console(home.folder)
    console.clock = home.clock
    day = f"{home.clock():%F}"
    for arguments in ((ceremony.id,), ("--from", day, "--to", day)):
        printed = console.run("report", *arguments)
        assert printed.code == DONE
        assert " yet" in printed.out
        assert not re.search("outcome (is )?unknown|Nothing was executed", printed.out)
    report = console.run("report", ceremony.id, "--json").json
    assert (report["stands"], report["checks"]) == ("token issued, not executed yet", [])
    home.export(0, 0)
    home.clock.move(minutes=11)
    assert home.verify().code == DONE
    assert "the outcome is unknown" in console.run("report", ceremony.id).out


def test_unfinished_ceremony_in_an_export_of_version_0_4_0_verifies(home):
    home.request(home.payment(1))
    home.export(0, 0)
    (home.out / "coverage.json").unlink()
    index = home.out / "index.csv"
    (row,) = index_rows(home.out)
    del row["operation"], row["operation_id"]
    row |= {"id": row["id"].removeprefix("'"), "outcome": "token issued, never executed"}
    index.write_bytes(spreadsheet([*row], [[*row.values()]], escape=str))
    update_checksums(home.out)
    ended = home.verify("--json")
    assert (ended.code, ended.json["coverage"]["computer"]) == (DONE, None)
    assert "outcome is unknown" in row_warnings(ended)[0]


@pytest.mark.parametrize("change", [None, {"gaps": []}, {"exported_at": "2999-01-01T00:00Z"}])
def test_changed_or_deleted_coverage_fails_despite_new_checksums(home, change):
    home.export(0, 0)
    path = home.out / "coverage.json"
    if change:
        path.write_text(json.dumps(json.loads(path.read_text()) | change))
    else:
        path.unlink()
    update_checksums(home.out)
    ended = home.verify()
    assert (ended.code, "coverage.json" in ended.out + ended.err) == (FILE, True)


def test_direct_operation_without_a_result_is_unproven(home):
    fixed = home.journal.record(JournalEvent.OPERATION_FIXED, needed=0, words="Create a user.")
    home.journal.record(JournalEvent.EXECUTION_BEGUN, ceremony=fixed.seal[:12])
    assert home.export(0, 0).code == REFUSED


def test_execution_without_a_result_is_unproven_and_its_settlement_is_mentioned_later(home):
    ceremony = home.request(home.payment(1))
    home.journal.record(JournalEvent.EXECUTION_BEGUN, ceremony=ceremony.id)
    assert home.export(0, 0).code == REFUSED
    home.clock.move(seconds=DAY)
    settle(home.journal, ceremony.id, "Asked the bank", was_done=False)
    (warning,) = row_warnings(home.export(1, 1))
    assert (home.outcomes(), "found not done" in warning) == ([], True)


def test_operations_that_cross_midnight_are_in_the_period_of_their_decision(home):
    home.clock.move(seconds=DAY // 2 - 10)
    stored = home.create(home.payment(2))
    home.sign(1, "user1", "user3", meanwhile=lambda: home.clock.move(seconds=20))
    rejection = rejection_of(stored.request, "user2")
    home.reviews.add_replies([stored], [rejection], home.roster_store.load())
    home.clock.move(seconds=DAY)
    home.reviews.withdraw([stored])
    for day, rows, mentions in ((0, 0, 2), (1, 2, 0), (2, 0, 1)):
        ended = home.export(day, day)
        assert (ended.code, len(home.outcomes())) == (DONE, rows)
        assert sum("has events in this period" in it for it in row_warnings(ended)) == mentions


def test_clock_that_went_back_is_stated_in_the_periods_that_it_affects(home):
    for days in (2, -1):
        home.clock.move(seconds=days * DAY)
        settle(home.journal, "other", "Any entry", was_done=False)
    stated = ["clock" in reasons(home.export(day, day)) for day in range(4)]
    assert stated == [False, True, True, False]
