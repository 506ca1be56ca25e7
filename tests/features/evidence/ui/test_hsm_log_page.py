# SPDX-License-Identifier: Apache-2.0
"""Tests for the audit log page, which compares the HSM's log with the journal."""

import threading
from dataclasses import replace
from datetime import timedelta

import pytest
from PySide6.QtTest import QTest

from approver_gui.features.evidence.hsm_log import ReadingProgress
from approver_gui.features.evidence.hsm_log_matching import MatchKind
from approver_gui.features.evidence.ui.hsm_log_page import TimelinePage
from approver_gui.flows.cluster.cluster_connection import Embedded, Local
from approver_gui.journal import Journal, JournalEvent
from tests.hsm.embedded.owned import owned_cluster
from tests.hsm.log_text import an_event
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import column, visible_text

LOGIN, DELETION = "CN_LOGIN (0xd)", "CN_DELETE_USER (0xa1)"
AGREE = "The audit log and the journal agree"


def event(coordinator_ui, number: int, opcode: str, user: str, after_s: float = 0) -> str:
    """Return the text of an audit log event at the current test time."""
    at = coordinator_ui.clock() + timedelta(seconds=after_s)
    return an_event(number, at=at, opcode=opcode, user=user)


@pytest.fixture
def page(coordinator_ui: CoordinatorStage) -> TimelinePage:
    coordinator_ui.log_in()
    return coordinator_ui.show(TimelinePage(coordinator_ui.context))


@pytest.fixture
def filled(coordinator_ui: CoordinatorStage, page: TimelinePage) -> TimelinePage:
    """Provide the page with a log of user1's login and two unrelated events."""
    logins = event(coordinator_ui, 0, LOGIN, "user2", -1) + event(
        coordinator_ui, 1, LOGIN, "user1"
    )
    return open_log(
        coordinator_ui, page, logins + event(coordinator_ui, 2, DELETION, "user9", 60)
    )


def open_log(
    coordinator_ui, page: TimelinePage, *texts: str, name: str = "hsm"
) -> TimelinePage:
    logs = [
        coordinator_ui.write_file(text.encode(), f"{name}-{at}.log")
        for at, text in enumerate(texts, 1)
    ]
    page.read_files(logs)
    settle(coordinator_ui, page)
    return page


def settle(coordinator_ui, page: TimelinePage) -> None:
    coordinator_ui.bot.waitUntil(
        lambda: not page.worker.is_busy and page._filtering is None, timeout=20_000
    )


def test_empty_page_explains_how_to_get_audit_log(coordinator_ui, page):
    shown = visible_text(page)
    for expected in (
        "CloudHSM does not log signing operations",
        "No log is open",
        "CloudWatch Logs",
    ):
        assert expected in shown
    assert not page.table.isVisible()
    assert page.open.property("role") == "primary"
    open_log(coordinator_ui, page, "nothing\n")
    assert "The file is not an HSM audit log" in visible_text(page.message_bar)
    assert page.empty.isVisible()
    assert page.open.isEnabled()


def test_matching_audit_log_and_journal_events_share_a_row(filled):
    status = column(filled.rows, 0)
    assert "in both" in status
    assert "only in the audit log" in status
    assert "logging not expected" not in status
    matched = status.index("in both")
    assert column(filled.rows, 2)[matched] == "CN_LOGIN user1"
    assert column(filled.rows, 4)[matched].startswith("logged in: ")
    alone = column(filled.rows, 2).index("CN_DELETE_USER user9")
    assert column(filled.rows, 4)[alone] == ""
    assert status[alone] == "only in the audit log"
    assert filled.table.isColumnHidden(3)  # a single log needs no name column
    first = visible_text(filled.notes).splitlines()[0]
    assert first.startswith("CloudHSM does not log signing operations, so a missing entry")
    assert AGREE not in visible_text(filled)
    assert "only in the HSM's audit log: 2." in visible_text(filled.findings)


def test_journal_column_leaves_the_ceremony_id_to_the_details(coordinator_ui, page):
    ceremony = coordinator_ui.request()
    open_log(coordinator_ui, page, event(coordinator_ui, 0, LOGIN, "user1"))
    entries = " ".join(column(page.rows, 4))
    assert "token issued" in entries
    assert ceremony.id not in entries


def test_clean_log_gives_its_result_first_and_clock_figures_on_request(coordinator_ui, page):
    with coordinator_ui.bot.waitSignal(page.status_changed) as announced:
        open_log(coordinator_ui, page, event(coordinator_ui, 0, LOGIN, "user1"))
    result, limit = visible_text(page.notes).splitlines()
    assert announced.args == [result]
    assert result.startswith(AGREE)
    assert limit.startswith("CloudHSM does not log signing operations")
    assert "5.0 s" not in visible_text(page)
    page.details.link.click()
    assert "5.0 s" in visible_text(page)
    assert column(page.rows, 0) == ["in both"]
    page.filter.setText("2026")
    settle(coordinator_ui, page)
    assert "logging not expected" in column(page.rows, 0)


def test_log_with_a_missing_action_or_no_common_period_is_not_clean(coordinator_ui, page):
    around = (event(coordinator_ui, n, DELETION, "user9", s) for n, s in enumerate((-60, 60)))
    open_log(coordinator_ui, page, "".join(around))
    assert "Actions that are only in the journal: 1." in visible_text(page.findings)
    open_log(coordinator_ui, page, event(coordinator_ui, 0, LOGIN, "user9", -9999), name="old")
    assert not page.findings.isVisible()
    assert AGREE not in visible_text(page)


def test_one_log_file_per_hsm_can_be_opened(coordinator_ui, page):
    first = coordinator_ui.write_file(
        event(coordinator_ui, 0, LOGIN, "user1").encode(), "one.log"
    )
    two = coordinator_ui.write_file(
        event(coordinator_ui, 0, LOGIN, "user2").encode(), "two.log"
    )
    coordinator_ui.choose(first, two)
    with coordinator_ui.bot.waitSignal(page.status_changed):
        page.open.click()
    settle(coordinator_ui, page)
    assert {"one.log", "two.log"} <= set(column(page.rows, 3))
    assert not page.table.isColumnHidden(3)
    coordinator_ui.choose()
    page.open.click()
    assert page.beside is not None


def test_embedded_audit_log_is_read_from_cluster_file(coordinator_ui, page):
    path = coordinator_ui.folder / "rehearsal"
    owned_cluster(path, clock=coordinator_ui.clock)
    coordinator_ui.context.connection = Embedded(path)
    assert page.embedded.isVisible()
    page.embedded.click()
    settle(coordinator_ui, page)
    assert "CN_INIT_DONE" in " ".join(column(page.rows, 2))
    assert set(column(page.rows, 3)) >= {"EMBEDDED-0001", "EMBEDDED-0002"}
    coordinator_ui.context.connection = Local()
    coordinator_ui.context.state_changed.emit(coordinator_ui.context.state)
    assert not page.embedded.isVisible()  # a real cluster's log is not available locally
    page.read_embedded()
    assert not page.worker.is_busy


def test_log_download_command_includes_cluster_id_if_known(coordinator_ui, page):
    def line(connection, set_up=""):
        coordinator_ui.context.connection = connection
        coordinator_ui.context.change_settings(
            replace(coordinator_ui.context.settings, setup_target=set_up)
        )
        coordinator_ui.context.state_changed.emit(coordinator_ui.context.state)
        (command,) = page.fetching.lines
        assert command.startswith("aws logs filter-log-events --log-group-name /aws/cloudhsm/")
        return command

    assert "/CLUSTER-ID --output json > CLUSTER-ID_log.json" in line(Local())
    assert "/cluster-one --" in line(Local(cluster_id="cluster-one"))
    set_up = "aws:eu-central-1/cluster-abc234\nlocal:"
    assert "/cluster-abc234 --output json --region eu-central-1 >" in line(Local(), set_up)
    assert "/cluster-one --" in line(Local(cluster_id="cluster-one"), set_up)
    assert "Signing operations are not logged" in visible_text(page.empty)


def test_log_gaps_and_broken_journal_are_reported(coordinator_ui, page):
    path = coordinator_ui.places.journal_file
    path.write_bytes(path.read_bytes().replace(b'"user1"', b'"user2"', 1))
    open_log(coordinator_ui, page, *("".join(an_event(n) for n in (0, 5, 9)) for _ in range(3)))
    shown = visible_text(page.findings)
    assert "The journal's hash chain is broken, so its entries are unreliable" in shown
    assert "hsm-1.log, at 11: Missing events: 4 (sequence numbers 1 to 4)." in shown
    assert "And 3 more gaps, repeats or restarts." in shown
    open_log(coordinator_ui, page, *(an_event() for _ in range(8)), name="many")
    page.details.set_open(True)
    assert "And 4 more notes." in visible_text(page.details)
    open_log(coordinator_ui, page, event(coordinator_ui, 0, LOGIN, "user1"), name="ours")
    assert "was an action performed from this computer" in visible_text(page.notes)
    assert AGREE not in visible_text(page)


def test_reading_shows_progress_and_can_be_stopped(coordinator_ui, page):
    gate = threading.Event()
    page.worker.run(gate.wait, lambda _value: None, lambda _error: None)
    page.read_files(
        [coordinator_ui.write_file("".join(an_event(n) for n in range(3000)).encode(), "a.log")]
    )
    assert page.stop.isVisible()
    assert not page.open.isEnabled()
    page._note(ReadingProgress(25, 100, 1234))
    page._render_progress()
    assert visible_text(page._progress) == "25 %, 1234 events"
    assert page.bar.value() == 250
    page._note(ReadingProgress(0, 0, 77))  # the page polls the progress
    coordinator_ui.bot.waitUntil(lambda: visible_text(page._progress) == "77 events read")
    page.read_files([coordinator_ui.drive / "another.log"])  # only one read at a time
    page.stop.click()
    with coordinator_ui.bot.waitSignal(page.status_changed) as blocker:
        gate.set()
    assert blocker.args == ["Reading was stopped, so no rows are shown"]
    assert page.empty.isVisible()
    assert not page.stop.isVisible()


def test_filter_shows_rows_that_contain_every_word_of_the_latest_search(coordinator_ui, filled):
    QTest.keyClicks(filled.filter, "USER9 cn_delete")
    settle(coordinator_ui, filled)
    assert column(filled.rows, 2) == ["CN_DELETE_USER user9"]
    assert "1 of " in visible_text(filled)
    filled.filter.clear()
    settle(coordinator_ui, filled)
    timeline = filled.beside.timeline
    assert filled.rows.rowCount() == len(timeline) - timeline.counts[MatchKind.NOT_LOGGED]
    gate = threading.Event()
    filled.worker.run(gate.wait, lambda _value: None, lambda _error: None)
    for typed in ("u", "us", "user9"):  # while filtering is in progress
        filled.filter.setText(typed)
    gate.set()
    settle(coordinator_ui, filled)
    assert column(filled.rows, 2) == ["CN_DELETE_USER user9"]
    open_log(coordinator_ui, filled, event(coordinator_ui, 0, LOGIN, "user9", 1), name="new")
    assert column(filled.rows, 2) == ["CN_LOGIN user9"]


def test_filter_recovers_once_journal_is_readable(coordinator_ui, filled):
    path = coordinator_ui.places.journal_file
    moved = path.rename(coordinator_ui.folder / "kept")
    path.mkdir()
    filled.filter.setText("user9")
    settle(coordinator_ui, filled)
    assert "The journal cannot be read" in visible_text(filled.message_bar)
    path.rmdir()
    moved.rename(path)
    filled.filter.setText("user9 cn_delete")
    settle(coordinator_ui, filled)
    assert not filled.message_bar.isVisible()
    assert column(filled.rows, 2) == ["CN_DELETE_USER user9"]


def test_rows_are_filtered_by_the_selected_match_kinds(coordinator_ui, filled):
    filled.kinds[MatchKind.MATCHED].click()
    settle(coordinator_ui, filled)
    assert set(column(filled.rows, 0)) == {"in both"}
    filled.kinds[MatchKind.ONLY_THERE].click()
    settle(coordinator_ui, filled)
    assert set(column(filled.rows, 0)) == {"in both", "only in the audit log"}
    filled.kinds[MatchKind.MATCHED].click()
    filled.kinds[MatchKind.ONLY_THERE].click()
    settle(coordinator_ui, filled)
    assert set(column(filled.rows, 0)) == {"in both", "only in the audit log"}
    filled.kinds[MatchKind.NOT_LOGGED].click()
    settle(coordinator_ui, filled)
    assert set(column(filled.rows, 0)) == {"logging not expected"}
    nothing = filled.kinds[MatchKind.ONLY_HERE]
    assert not nothing.isVisible()
    assert nothing.text() == " only in the journal: 0"
    tip = filled.kinds[MatchKind.NOT_COVERED].toolTip()
    assert tip == "outside the period that the other log covers"
    filled.filter.setText("nothing like it")
    filled.show_unexplained.click()
    settle(coordinator_ui, filled)
    assert set(column(filled.rows, 0)) == {"only in the audit log"}
    assert filled.filter.text() == ""


def test_selected_row_shows_log_and_journal_details(coordinator_ui, filled):
    filled.table.selectRow(column(filled.rows, 0).index("in both"))
    text = filled.both.detail.toPlainText()
    assert "Audit log (hsm-1.log):" in text
    assert "  Opcode : CN_LOGIN (0xd)" in text
    assert "Journal entry " in text
    assert "UTC \u00b7 logged in" in text
    assert "(0.0 s apart)" in text
    filled.filter.setText("no such thing")
    assert filled.both.detail.toPlainText() == text
    settle(coordinator_ui, filled)
    assert (filled.both.detail.toPlainText(), filled.rows.rowCount()) == ("", 0)


def test_incomplete_and_ambiguous_events_get_their_own_rows(coordinator_ui, page):
    strange = "Sequence No : 0x0\nTime: never\nOpcode : 0x999\nMore : <b>\u202ex</b>\n"
    open_log(coordinator_ui, page, strange)
    at = column(page.rows, 2).index("unknown")
    assert column(page.rows, 1)[at] == "no time"
    page.table.selectRow(at)
    assert "More : <b>\\u{202e}x</b>" in page.both.detail.toPlainText()
    assert "HSM time" not in page.both.detail.toPlainText()
    twice = (event(coordinator_ui, n, LOGIN, "user1", n / 10) for n in range(2))
    deletion = event(coordinator_ui, 2, DELETION, "head", 9)
    text = "".join((*twice, f"{deletion}Target User Name : lena\n"))
    open_log(coordinator_ui, page, text, name="more")
    assert "in both (ambiguous)" in column(page.rows, 0)
    assert "CN_DELETE_USER lena by head" in column(page.rows, 2)


@pytest.mark.long
def test_long_log_renders_rows_lazily_and_keeps_selection_visible(coordinator_ui, page):
    page.resize(1000, page.minimumSizeHint().height())
    open_log(coordinator_ui, page, "".join(an_event(n) for n in range(5_000)))
    last = page.rows.rowCount() - 1
    assert last >= 5_000
    page.table.selectRow(last)
    coordinator_ui.bot.waitUntil(lambda: page.both.detail.height() > 0)
    seen = page.table.visualRect(page.rows.index(last, 0))
    assert page.table.viewport().rect().contains(seen.center())
    assert len(page.rows._texts) < 2_000


@pytest.mark.parametrize("cluster", ["cluster-ours", "cluster-other"])
def test_only_actions_on_the_logs_cluster_can_be_missing(coordinator_ui, cluster):
    journal = Journal(coordinator_ui.context.places.journal_file, coordinator_ui.clock)
    journal.record(JournalEvent.LOGGED_IN, username="user1", cluster="cluster-ours")
    journal.record(JournalEvent.LOGGED_IN, username="user2", cluster=cluster)
    page = coordinator_ui.show(TimelinePage(coordinator_ui.context))
    open_log(coordinator_ui, page, event(coordinator_ui, 0, LOGIN, "user1"))
    assert ("only in the journal: 1." in visible_text(page)) == (cluster == "cluster-ours")
    assert (AGREE in visible_text(page)) == (cluster == "cluster-other")
