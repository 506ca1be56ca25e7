# SPDX-License-Identifier: Apache-2.0
"""Tests for deriving, finding and closing rejections that arrive after an execution."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony._late_rejections import (
    RECENT_PERIOD,
    RecentFolders,
    close_late_rejections,
    late_rejections,
    late_status,
)
from approver_gui.flows.ceremony._unverified_rejections import check_again
from approver_gui.flows.ceremony.objections import acknowledge
from approver_gui.hsm.requests import Sign
from approver_gui.journal import Act, Journal
from approver_gui.keys.roster import Roster
from tests.flows.ceremony.test_review_requests import ReviewHarness, rejection_of
from tests.flows.cluster_harness import a_roster, after, unknown
from tests.flows.evidence.test_rejections import execute, rejected_request
from tests.hsm.approvers import approved_sheet


@pytest.fixture
def coordinator(tmp_path):
    coordinator = ReviewHarness(tmp_path)
    coordinator.log_in()
    return coordinator


@pytest.fixture
def executed(coordinator):
    """A stored request whose operation has been executed."""
    stored = coordinator.create()
    coordinator.execute(coordinator.approve(coordinator.issue(stored), "user1", "user2"))
    return stored


def states(coordinator):
    """Return each late rejection's user and closing reason, also as read after a restart."""
    late = late_rejections(coordinator.journal)
    assert late == late_rejections(Journal(coordinator.journal.path, coordinator.clock))
    return [(it.recorded.username, it.closed and it.closed.text("reason")) for it in late]


def test_closing_needs_a_reason_and_does_not_cover_a_further_rejection(coordinator, executed):
    journal = coordinator.journal
    assert states(coordinator) == []
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    shown = late_rejections(journal)
    with pytest.raises(RefusedError, match="A reason is required"):
        close_late_rejections(journal, shown, " \n")
    assert states(coordinator) == [("user3", None)]
    coordinator.add_replies(executed, rejection_of(executed.request, "user2"))
    close_late_rejections(journal, shown, " Payment  recalled ")
    assert states(coordinator) == [("user3", "Payment recalled"), ("user2", None)]


def test_overridden_rejection_is_not_late(coordinator):
    rejected_request(coordinator)
    execute(coordinator, "Agreed by phone")
    assert states(coordinator) == []


def test_rejection_of_a_later_request_is_not_late(coordinator, executed):
    coordinator.clock.move(seconds=1)
    rejected_request(coordinator)
    assert states(coordinator) == []


def test_rejection_stays_late_if_only_a_repetition_overrides_it(coordinator, executed):
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    execute(coordinator, "Agreed by phone")
    assert states(coordinator) == [("user3", None)]


def test_warning_stays_open_if_the_approver_approves_a_later_token(coordinator, executed):
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    later = coordinator.request()
    coordinator.approve(later, "user3")
    coordinator.flow.add(later.id, [("sheet.json", approved_sheet(later.sheet, "user3"))])
    assert coordinator.reviews.rejections.standing(executed.sheet) == ()
    assert states(coordinator) == [("user3", None)]


def log_in_again(coordinator, name="user1"):
    coordinator.flow.close()
    coordinator.flow = coordinator.new_flow()
    coordinator.log_in(name)


def test_rejection_of_another_requesters_request_for_the_payload_is_late(coordinator):
    first = coordinator.create()
    log_in_again(coordinator, "user2")
    execute(coordinator, "")
    coordinator.add_replies(first, rejection_of(first.request, "user3"))
    assert states(coordinator) == [("user3", None)]


@pytest.mark.parametrize(
    ("was_done", "statuses"),
    [
        (None, ["Possibly executed, then rejected"]),
        (True, ["Executed, then rejected"]),
        (False, []),
    ],
)
def test_rejection_after_an_unknown_outcome_is_late(coordinator, tmp_path, was_done, statuses):
    stored, journal = coordinator.create(), coordinator.journal
    ceremony = coordinator.approve(coordinator.issue(stored), "user1", "user2")
    coordinator.troubles[Sign] = after(unknown())
    coordinator.execute(ceremony)
    if was_done is not None:
        journal.record(Act.OUTCOME_SETTLED, ceremony=ceremony.id, was_done=was_done, reason="x")
    (tmp_path / "a.rejected.json").write_bytes(rejection_of(stored.request, "user3")[1])
    folders = RecentFolders(journal)
    folders.scan([tmp_path], [], coordinator.clock())
    folders.record(a_roster)
    assert [str(late_status([it])) for it in late_rejections(journal)] == statuses


@pytest.mark.parametrize("typed", ["user3", "carol"])
def test_overridden_unverified_rejection_does_not_return_with_a_newer_roster(
    coordinator, typed
):
    members = tuple(user for user in a_roster().members if user.username != "user3")
    coordinator.keeper.roster = replace(a_roster(), members=members)
    log_in_again(coordinator)
    stored, store = coordinator.create(), coordinator.reviews.rejections
    coordinator.add_replies(stored, rejection_of(stored.request, typed, "user3"))
    ceremony = coordinator.approve(coordinator.issue(stored), "user1", "user2")
    coordinator.flow.execute(ceremony.id, acknowledged=acknowledge([ceremony], "I asked"))
    check_again(store, a_roster())
    assert len(coordinator.journal.find(Act.REJECTION_ADDED)) == 1
    assert (states(coordinator), store.standing(stored.sheet)) == ([], ())


def test_two_honest_operations_raise_no_alarm(coordinator, executed, tmp_path):
    execute(coordinator, "")
    folders = RecentFolders(coordinator.journal)
    assert [folders.scan([tmp_path], [], coordinator.clock()) for _ in range(2)] == [False] * 2
    assert (states(coordinator), folders.errors()) == ([], {})


@pytest.fixture
def drive(tmp_path, executed):
    (drive := tmp_path / "drive").mkdir()
    (drive / "renamed.json").write_bytes(rejection_of(executed.request, "user3")[1])
    return drive


def test_unverified_rejection_is_late_and_checked_again_without_its_file(coordinator, drive):
    journal, now = coordinator.journal, coordinator.clock()
    folders = RecentFolders(journal)
    assert folders.scan([drive], [], now)
    for _ in range(2):
        folders.record(Roster)
    assert len(journal.find(Act.REJECTION_UNVERIFIED)) == 1
    assert [it.is_verified for it in late_rejections(journal)] == [False]
    (drive / "renamed.json").unlink()
    folders = RecentFolders(journal)
    assert folders.scan([], [], now)
    folders.record(a_roster)
    assert [it.is_verified for it in late_rejections(journal)] == [True]
    assert not folders.scan([drive], [], now)


def test_closed_unverified_rejection_stays_closed_when_it_is_verified(coordinator, drive):
    journal, folders = coordinator.journal, RecentFolders(coordinator.journal)
    folders.scan([drive], [], coordinator.clock())
    folders.record(Roster)
    close_late_rejections(journal, late_rejections(journal), "Recalled")
    assert not folders.scan([drive], [], coordinator.clock())
    check_again(coordinator.reviews.rejections, a_roster())
    assert states(coordinator) == [("user3", "Recalled")]


def test_rejection_in_a_subfolder_is_found(coordinator, drive):
    (drive / "replies").mkdir()
    (drive / "renamed.json").rename(drive / "replies" / "user3.rejected.json")
    assert RecentFolders(coordinator.journal).scan([drive], [], coordinator.clock())


def test_damaged_rejection_is_reported_from_its_second_scan_until_removed(coordinator, drive):
    (path := drive / "user3.rejected.json").write_bytes(b"{")
    folders, reported = RecentFolders(coordinator.journal), []
    for step in range(3):
        if step == 2:
            path.unlink()
        folders.scan([drive], [], coordinator.clock())
        reported.append([*folders.errors()])
    assert reported == [[], [str(path)], []]


@pytest.mark.parametrize(("hours", "is_read"), [(-1, True), (1, False)])
def test_folders_are_read_only_for_recent_executions(coordinator, drive, hours, is_read):
    folders = RecentFolders(coordinator.journal)
    now = coordinator.clock() + RECENT_PERIOD + timedelta(hours=hours)
    assert folders.scan([drive], [], now) is is_read
