# SPDX-License-Identifier: Apache-2.0
"""Tests for an export's whole results: every cell, gap, note, fingerprint and error."""

import json
import platform
import re
import shutil
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from pathlib import Path

import pytest

from approver_gui import __version__
from approver_gui.errors import ApproverError, FileAccessError, RefusedError, UsageError
from approver_gui.features.evidence.audit_export import export_period, verify_export
from approver_gui.features.evidence.coverage import ExportCoverage, Gap
from approver_gui.features.evidence.period import ExportPeriod, PeriodJournals, usual_periods
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.past_rosters import RosterHistory
from approver_gui.flows.receipts import receipt_file
from approver_gui.journal import JournalEvent, summarise
from approver_gui.text import say, utc
from approver_gui.tokens.voters import Policy
from tests.cli.console import Console
from tests.features.evidence.exports import (
    StoringCoordinator,
    index_rows,
    operation_rows,
    payment_csv,
    update_checksums,
)
from tests.flows.backup.homes import RecordsHome
from tests.hsm.approvers import key_of

pytestmark = pytest.mark.long


WHOLE_YEAR = ExportPeriod(date(2026, 1, 1), date(2026, 12, 31))
NO_OPERATIONS = "The journal has no operations in this period."
DIFFERS = "index.csv and the journal do not agree."


@pytest.fixture
def coordinator(year_home, tmp_path) -> Console:
    """Return a copy of the home at another path."""
    return Console(Path(shutil.copytree(year_home[0], tmp_path / "restored")))


def at(day, hour=12):
    return datetime(2026, 3, day, hour, tzinfo=UTC)


def end_of(day):
    return at(day + 1, 0) - timedelta(seconds=1)


def days(first, last):
    return ExportPeriod(at(first).date(), at(last).date())


def texts(messages):
    return [*map(str, messages)]


def rendered(template, **values):
    return str(say(template).format(**values))


def gap(reason, since, until, template, **values):
    span = {"from": since and utc(since), "until": until and utc(until)}
    return {"reason": reason, **span, "words": rendered(template, **values)}


class DatedHome(RecordsHome):
    """A home whose journal entries are dated by their day in March 2026."""

    def __init__(self, folder, start):
        super().__init__(folder / "home")
        self.out, self.now = folder / "export", start
        self.journal.record(JournalEvent.TOKEN_OPENED)
        self.journal_id = json.loads(self.journal.path.read_bytes().splitlines()[0])["seal"][
            :12
        ]

    def add(self, day, event=JournalEvent.TOKEN_OPENED, **facts):
        self.now = at(day)
        return self.journal.record(event, **facts)

    def archive(self, day):
        self.now = at(day)
        return self.journal.set_aside()

    def read(self, first, last, **options):
        return PeriodJournals(self.journal.path, days(first, last), **options)

    def gaps(self, first, last):
        return self.read(first, last).coverage("", at(28))[0].fields()["gaps"]

    def export(self, first, last, now=None):
        return export_period(self.places, days(first, last), self.out, lambda: now or at(28))


@pytest.fixture
def home(tmp_path):
    return DatedHome(tmp_path, at(1))


def damage(path, *lines):
    """Change lines of a journal, and return the expected message."""
    content = path.read_bytes().split(b"\n")
    for line in lines:
        content[line - 1] = content[line - 1].replace(b'"at":"2', b'"at":"1')
    path.write_bytes(b"\n".join(content))
    why = summarise(path, lambda _entry: None).breaks[0].message
    return f"The journal {path.name} fails verification at line {lines[0]}. {why}"


def without_operation_ids(messages):
    return [re.sub(r"^[0-9a-f]{8} ", "", it) for it in texts(messages)]


def test_coverage_file_and_notes_state_both_uncovered_ends(home):
    result = home.export(1, 2, at(2).replace(microsecond=5))
    begins = (
        "The journal begins at {time}, so it does not cover the whole period. Any earlier"
        " operations are missing."
    )
    ends = (
        "The period had not ended when this export was made at {time}. Any later operations"
        " are missing."
    )
    gaps = [
        gap("before_journal", at(1, 0), at(1), begins, time=at(1)),
        gap("not_ended", at(2), end_of(2), ends, time=at(2)),
    ]
    expected = {"computer": platform.node(), "journal": home.journal_id}
    expected |= {"exported_at": utc(at(2)), "from": utc(at(1)), "until": utc(at(2))}
    expected |= {"gaps": gaps}
    assert (home.out / "coverage.json").read_text() == json.dumps(expected, indent=2) + "\n"
    notes = [it["words"] for it in gaps]
    assert (result.operations, result.holds) == (0, True)
    assert texts(result.notes) == [*notes, NO_OPERATIONS]
    verified = verify_export(home.out)
    assert (verified.period, verified.coverage) == (days(1, 2), result.coverage)
    assert (verified.damage, verified.unproven, texts(verified.warnings)) == ((), (), notes)
    readme = (home.out / "README.txt").read_text()
    paragraphs = [" ".join(it.split()) for it in readme.split("\n\n")]
    assert paragraphs[:6] == [
        "Approver GUI: operations from 2026-03-01 to 2026-03-02 (UTC)",
        str(result.coverage.message()),
        "Missing or damaged at the time of the export:",
        *texts(result.notes),
    ]
    assert [" ".join(it.split()[:3]) for it in paragraphs[6:]] == [
        *("A ceremony belongs", "index.csv has one", "The column operation"),
        *("1. Install Approver", "approver-gui report --verify", "In PowerShell on"),
        *(r"& 'C:\Program Files\Approver", "It works offline.", "2. Anyone can"),
        *("3. The signed", "approver-gui receipt verify", "Use it if", "A receipt proves"),
    ]
    assert f"Approver GUI {__version__} or later" in paragraphs[9]
    assert readme.endswith("signatures.\n")
    assert max(len(it) for it in readme.partition("A receipt proves")[2].splitlines()) <= 78


@pytest.mark.parametrize(
    ("exported_at", "span", "reasons"),
    [
        (end_of(2), (at(2, 0), end_of(2)), []),
        (at(2, 0), (at(2, 0), at(2, 0)), ["not_ended"]),
        (end_of(1), None, ["not_ended"]),
    ],
)
def test_covered_span_includes_both_ends(tmp_path, exported_at, span, reasons):
    home = DatedHome(tmp_path, at(2, 0))
    coverage, _warnings = home.read(2, 2).coverage("pc", exported_at)
    assert (coverage.span, [it.reason for it in coverage.gaps]) == (span, reasons)


def test_coverage_without_an_export_time_ends_with_the_journal(home):
    home.add(3)
    message = (
        "The journal ends at {time}, and the export does not record when it was made. Any later"
        " operations are missing."
    )
    assert home.read(2, 4).coverage("", None)[0].fields() == {
        "computer": None,
        "journal": home.journal_id,
        "exported_at": None,
        "from": utc(at(2, 0)),
        "until": utc(at(3)),
        "gaps": [gap("not_ended", at(3), end_of(4), message, time=at(3))],
    }


def test_coverage_names_its_computer_journal_and_span():
    assert str(ExportCoverage("pc", "abc", None, (at(1), at(2))).message()) == rendered(
        "This export covers only one computer (pc, journal abc), from {since} to {until}."
        " Of the operations on other computers, it has only the signatures whose receipts this"
        " one has read.",
        since=at(1),
        until=at(2),
    )
    assert str(ExportCoverage(journal="abc").message()) == (
        "This export is from one computer (name not recorded, journal abc), whose journal"
        " covers no part of the period."
    )
    empty = dict.fromkeys(("computer", "exported_at", "from", "until"))
    assert ExportCoverage().fields() == empty | {"journal": "", "gaps": []}


@pytest.mark.parametrize(
    ("since", "until", "overlaps"),
    [(1, 2, False), (1, 3, True), (5, 6, True), (6, 7, False), (0, 2, False), (6, 0, False)],
)
def test_gap_overlaps_a_span_that_it_touches(since, until, overlaps):
    span = (at(day) if day else None for day in (since, until))
    assert Gap("clock", *span, say("none")).overlaps(at(3), at(5)) is overlaps


def test_executor_is_a_gap_once_and_only_in_the_period_of_its_requests(home):
    home.add(3, JournalEvent.TOKEN_ASKED)
    home.add(3, coordinator="ada")
    home.add(4, JournalEvent.TOKEN_ASKED, coordinator="ada")
    home.add(4, JournalEvent.TOKEN_ASKED, coordinator="ada")
    message = (
        "This computer ran an executor. Its signatures are only in the journal; the export of"
        " the coordinator ada lists them."
    )
    assert [home.gaps(day, day) for day in (3, 4)] == [
        [],
        [gap("executor", None, None, message)],
    ]


def test_gap_of_a_clock_spans_its_two_times(home):
    home.add(5)
    home.add(3)
    message = (
        "The clock went back from {before} to {after}, so operations may be listed in the wrong"
        " period. Export all periods between these times again."
    )
    assert home.gaps(4, 4) == [gap("clock", at(3), at(5), message, before=at(5), after=at(3))]


@pytest.mark.parametrize(
    ("facts", "since", "more"),
    [
        ({}, 4, ""),
        (
            {"set_aside": 2, "set_aside_from": at(3).isoformat(), "folder": "old"},
            3,
            " Decisions that it set aside in the folder old, and that this export lacks: 2.",
        ),
    ],
)
def test_gap_of_a_restore_spans_its_backup_and_the_decisions_set_aside(
    home, facts, since, more
):
    created_at = at(4).isoformat()
    home.add(6, JournalEvent.RECORDS_RESTORED, made_at=created_at, **facts)
    message = (
        "At {time}, journal.jsonl was restored from a backup of {made}. Any operations between"
        " these times are missing."
    )
    expected = gap("restore", at(since), at(6), message + more, time=at(6), made=created_at)
    assert [home.gaps(day, day) for day in (since - 1, 5, 7)] == [[], [expected], []]


def test_missing_archive_is_a_gap_until_the_next_journal(home):
    archive = home.archive(3)
    archive.unlink()
    message = f"The archived journal {archive.name} is missing, with its operations."
    assert home.gaps(2, 4)[0] == gap("missing_journal", None, at(3), message)
    assert home.gaps(4, 4) == []


@pytest.mark.parametrize(("lines", "since"), [((2, 4), 3), ((1,), 2)])
def test_damaged_archive_is_one_gap_between_its_neighbours(home, lines, since):
    home.add(2)
    home.archive(3)
    for day in (4, 5, 6):
        home.add(day)
    message = damage(home.journal.path, *lines)
    message = message.replace("journal.jsonl", home.archive(7).name)
    home.add(9)
    assert home.gaps(5, 5) == [gap("damaged_journal", at(since), at(7), message)]
    assert texts(home.read(5, 5).damage) == [message]
    result = home.export(8, 8)
    remark = f"{message} That journal is from outside this period."
    assert (result.holds, texts(result.notes)) == (True, [remark, NO_OPERATIONS])


def test_damaged_current_journal_fails_even_an_earlier_period(home):
    home.archive(5)
    home.add(6)
    home.add(7)
    message = damage(home.journal.path, 2)
    assert home.gaps(2, 2) == [gap("damaged_journal", at(5), None, message)]
    result = home.export(2, 2)
    assert (result.holds, texts(result.notes)) == (False, [message, NO_OPERATIONS])
    assert texts(verify_export(home.out).damage) == [message]


def test_shortened_archive_is_damage(home):
    home.add(2)
    archive = home.archive(3)
    archive.write_bytes(b"".join(archive.read_bytes().splitlines(keepends=True)[:-1]))
    assert texts(home.read(2, 2).damage) == [
        f"The journal {archive.name} was changed after it was archived."
    ]


def test_ceremony_has_its_row_in_the_period_of_its_last_attempt(home):
    facts = ("count=2", "sum:EUR=1.50", "sum:-=7", "sum:a=b=3", "sum:Amount=2 USD")
    cells = {"cluster": "c", "key": "k", "file": "f", "sha256": "ab", "requester": "ada"}
    ceremony = home.add(2, JournalEvent.OPERATION_FIXED, payload_facts=facts, **cells).seal[:12]
    for day in (4, 5):
        home.add(day, JournalEvent.EXECUTION_BEGUN, ceremony=ceremony)
    home.add(6, JournalEvent.CEREMONY_PUT_AWAY, ceremony=ceremony)
    (row,) = home.read(5, 5).rows
    outcome = row.subject.exported_outcome
    assert row.cells() == cells | {
        "time": utc(at(2)),
        "id": ceremony,
        "total": "1.50 EUR; 7; 3 a=b; 2 USD",
        "approvers": "",
        "rejections": "",
        "outcome": outcome,
        "reason": "",
    }
    remark = (
        f"{ceremony}: This operation has events in this period, but its row is in the period"
        f" that includes 2026-03-05. Outcome: {outcome}. Rejections: none"
    )
    for by_start, row_day, remark_days in ((False, 5, (2, 4)), (True, 2, ())):
        for day in range(2, 7):
            journals = home.read(day, day, _by_start=by_start)
            assert len(journals.rows) == (day == row_day)
            assert texts(journals.coverage("", at(28))[1]) == [remark] * (day in remark_days)


def test_usual_periods_differ_in_the_middle_of_a_year():
    periods = usual_periods(date(2026, 8, 15)).values()
    assert [f"{it.first} {it.last}" for it in periods] == [
        *("2026-04-01 2026-06-30", "2026-07-01 2026-07-31", "2025-01-01 2025-12-31"),
        *("2026-07-01 2026-08-15", "2026-08-01 2026-08-15", "2026-01-01 2026-08-15"),
    ]


def parts_of(kind, action, *arguments):
    with pytest.raises(kind) as caught:
        action(*arguments)
    return texts((caught.value.title, caught.value.detail, caught.value.hint))


def test_refusals_state_the_problem_and_the_fix(home):
    assert parts_of(UsageError, days, 2, 1) == [
        "Invalid period",
        "The first day is after the last day.",
        "Enter the earlier date first.",
    ]
    for folder in (home.places.config, home.places.data, home.places.state):
        home.out = folder / "export"
        assert parts_of(RefusedError, home.export, 1, 1) == [
            "Cannot save in this folder",
            f"{home.out} is inside a folder of Approver GUI.",
            "Choose another name, folder or drive. Nothing was changed.",
        ]
    home.journal.path.unlink()
    assert parts_of(RefusedError, home.export, 1, 1) == [
        "There is nothing to export",
        "This computer has no journal.",
        "Export on the coordinator's computer, or restore its records first.",
    ]


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("README.txt", b"no dates \xff"),
        ("README.txt", b"2026-03-02 2026-03-01"),
        ("coverage.json", b"{}"),
        ("coverage.json", b"[]"),
        ("coverage.json", b'{"exported_at": "0001-01-01T00:00+01:00"}'),
        pytest.param("index.csv", b"x" * 200_000, id="long cell"),
    ],
)
def test_unreadable_export_names_the_possible_files(home, name, content):
    home.export(2, 2)
    (home.out / name).write_bytes(content)
    assert parts_of(FileAccessError, verify_export, home.out) == [
        "Cannot read the export",
        "README.txt, index.csv or coverage.json is damaged.",
        "Ask for a new copy of the export.",
    ]


def test_verification_names_each_changed_and_added_file(home):
    home.export(1, 1)
    path = home.out / "coverage.json"
    stated = json.loads(path.read_text())
    stated["gaps"][0]["words"] = "Reworded by a later version."
    path.write_text(json.dumps(stated))
    (home.out / "reports/added.html").touch()
    verified = verify_export(home.out)
    assert texts(verified.damage) == [
        "coverage.json: This file is missing or does not match SHA256SUMS."
    ]
    assert texts(verified.warnings[1:]) == [
        "reports/added.html: This file is not part of the export."
    ]
    path.write_text(json.dumps(stated | {"journal": "other"}))
    update_checksums(home.out)
    assert texts(verify_export(home.out).damage) == [
        "coverage.json and the journal do not agree."
    ]
    path.write_text(json.dumps(stated))
    with (home.out / "index.csv").open("ab") as index:
        index.write(b"added\r\n")
    update_checksums(home.out)
    assert texts(verify_export(home.out).damage) == [DIFFERS]


def test_short_line_of_the_index_counts_as_empty_cells(home):
    ceremony = home.add(2, JournalEvent.OPERATION_FIXED).seal[:12]
    home.export(2, 2)
    index = home.out / "index.csv"
    index.write_bytes(index.read_bytes().rstrip(b",\r\n"))
    update_checksums(home.out)
    assert verify_export(home.out).damage == ()
    index.write_bytes(index.read_bytes().replace(b"2026-03-02", b"2026-03-03"))
    update_checksums(home.out)
    assert texts(verify_export(home.out).damage) == [f"{ceremony}: {DIFFERS}"]


def test_year_has_the_files_and_fingerprints_of_each_operation(
    year_home, coordinator, export_folder
):
    now = datetime(2027, 1, 1, tzinfo=UTC)
    result = export_period(
        coordinator.places, WHOLE_YEAR, export_folder, lambda: now, language="de"
    )
    assert (result.operations, result.holds, len(result.notes)) == (6, True, 1)
    rows, rosters = operation_rows(export_folder), set()
    for row, name, amount in zip(rows, year_home[1], (100, 9000, 200, 300), strict=True):
        assert row["sha256"].removeprefix("'") == sha256(payment_csv(amount)).hexdigest()
        assert row["report"] == f"reports/{name}.html"
        report = (export_folder / row["report"]).read_text("utf-8")
        assert 'lang="de"' in report
        labels = ("Files in this export", ">Journal<", ">Receipt<", ">Roster<", "(--need)<")
        assert [it in report for it in labels] == [True, True, *[amount != 9000] * 3]
        if amount != 9000:
            digest = sha256((export_folder / row["roster"]).read_bytes()).hexdigest()
            assert row["roster"] == f"rosters/{digest}.json"
            assert row["receipt"].startswith(f"receipts/{name}.")
            assert row["receipt"] in report
            rosters.add(("Roster", digest))
    (current,) = coordinator.places.rosters_folder.glob("*.json")
    assert (export_folder / "rosters" / current.name).read_bytes() == current.read_bytes()
    verified = verify_export(export_folder)
    assert (verified.operations, verified.receipts, verified.unproven) == (6, 3, ())
    seals = {
        (f"Last seal of {it.name}", summarise(it, lambda _entry: None).last_seal)
        for it in export_folder.glob("*.jsonl")
    }
    approver = "Approver crypto-user/user3", key_of("user3").public.fingerprint().hex()
    assert {*rosters, *seals, approver} <= {*verified.fingerprints}

    (export_folder / rows[0]["receipt"]).write_bytes(
        (export_folder / rows[2]["receipt"]).read_bytes()
    )
    (export_folder / rows[3]["receipt"]).unlink()
    update_checksums(export_folder)
    verified = verify_export(export_folder)
    assert (verified.receipts, without_operation_ids(verified.unproven)) == (
        1,
        [
            f"({year_home[1][0]}): The receipt belongs to another ceremony.",
            f"({year_home[1][3]}): No receipt is stored,"
            " so only the journal shows who approved.",
        ],
    )


def test_copy_from_an_interrupted_archiving_adds_no_row(home):
    ceremony = home.add(2, JournalEvent.OPERATION_FIXED).seal[:12]
    home.add(3, JournalEvent.EXECUTION_BEGUN, ceremony=ceremony)
    copy = home.journal.path.with_name("journal.set-aside-20260303T120000Z.jsonl")
    copy.write_bytes(home.journal.path.read_bytes())
    journals = home.read(2, 3)
    (row,) = journals.rows
    assert (len(row.entries), row.journal_file, journals.gaps) == (2, copy, [])


def test_notes_explain_an_unknown_file_and_total_of_a_request(tmp_path, export_folder):
    home = StoringCoordinator(tmp_path / "home")
    stored = home.create(home.payment(1))
    home.reviews.withdraw([stored])
    entries = []
    summarise(home.journal.path, entries.append)
    other = RecordsHome(tmp_path / "other")
    for entry in (it for it in entries if it.text("review_request")):
        facts = {name: it for name, it in entry.facts.items() if name != "payload_facts"}
        other.journal.record(JournalEvent(entry.event), **facts)
    notes = export_period(other.places, WHOLE_YEAR, export_folder, home.clock).notes
    assert texts(notes[2:]) == [
        f"{stored.id}: The request is no longer stored, so its file is unknown.",
        f"{stored.id}: An earlier version created this request and did not record its total.",
    ]
    assert (index_rows(export_folder)[0]["total"], verify_export(export_folder).damage) == (
        "",
        (),
    )


def test_current_roster_replaces_a_lost_one_and_each_doubt_is_a_note(tmp_path, export_folder):
    home = StoringCoordinator(tmp_path / "home")
    ceremony = home.approve(home.request(home.payment(1)), "user1", "user2")
    home.execute(ceremony)
    home.change_policy(Policy(needed=2))
    shutil.rmtree(home.places.rosters_folder / "earlier")
    notes = export_period(home.places, WHOLE_YEAR, export_folder, home.clock).notes
    token_only = (
        f"({ceremony.id}): user1, user2 approved the token. The policy did not require signed"
        " sheets, so the receipt does not prove that enough of them saw the whole operation."
    )
    (lost,) = texts(notes[2:])
    message = RosterHistory(home.places).of_ceremony(ceremony.id).message()
    assert lost == f"{ceremony.operation_id} ({ceremony.id}): {message}"
    (row,) = operation_rows(export_folder)
    assert (export_folder / row["roster"]).read_bytes() == home.roster_store.path.read_bytes()
    assert (export_folder / row["report"]).read_text("utf-8").count(">Warning<") >= 2
    (doubt,) = texts(verify_export(export_folder).warnings[2:])
    assert doubt.startswith(f"{ceremony.operation_id} {token_only}")


def test_unreadable_receipt_is_exported_and_unproven(year_home, coordinator, export_folder):
    store = SignatureStore(coordinator.places.signatures_folder)
    store.receipt_path(year_home[1][3]).write_bytes(b"damaged")
    with pytest.raises(ApproverError) as caught:
        receipt_file.parse(b"damaged")
    expected = f"({year_home[1][3]}): {caught.value.detail}"
    result = export_period(coordinator.places, WHOLE_YEAR, export_folder, lambda: at(28))
    assert without_operation_ids(result.notes)[-1] == expected
    verified = verify_export(export_folder)
    assert (verified.receipts, without_operation_ids(verified.unproven)) == (2, [expected])
