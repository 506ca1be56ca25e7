# SPDX-License-Identifier: Apache-2.0
"""Tests for deriving, finding and closing rejections that arrive after an execution."""

from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony._late_rejections import (
    RECENT_PERIOD,
    RecentFolders,
    close_late_rejections,
    late_rejections,
)
from approver_gui.journal import Act, Journal
from approver_gui.keys.roster import Roster
from tests.flows.ceremony.test_review_requests import ReviewHarness, rejection_of
from tests.flows.cluster_harness import a_roster
from tests.flows.evidence.test_rejections import execute, rejected_request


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
    return [(it.recorded.username, it.fields()["closed_reason"]) for it in late]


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


def test_lifted_rejection_is_not_late(coordinator, executed):
    coordinator.add_replies(executed, rejection_of(executed.request, "user3"))
    (late,) = late_rejections(coordinator.journal)
    coordinator.journal.record(Act.REJECTION_SYNCED, rejection=late.recorded.id, stands=False)
    assert states(coordinator) == []


@pytest.fixture
def drive(tmp_path, executed):
    (drive := tmp_path / "drive").mkdir()
    (drive / "renamed.json").write_bytes(rejection_of(executed.request, "user3")[1])
    return drive


def test_unverified_rejection_is_named_and_checked_again_without_its_file(coordinator, drive):
    folders, now = RecentFolders(coordinator.journal), coordinator.clock()
    assert [folders.scan([drive], [], now) for _ in range(2)] == [False, True]
    (error,) = folders.record(Roster).values()
    assert ("user3" in str(error.detail), states(coordinator)) == (True, [])
    (drive / "renamed.json").unlink()
    assert RecentFolders(coordinator.journal).scan([], [], now)
    assert folders.scan([drive], [], now)
    assert (folders.record(a_roster), states(coordinator)) == ({}, [("user3", None)])
    assert not folders.scan([drive], [], now)


@pytest.mark.parametrize(("hours", "is_read"), [(-1, True), (1, False)])
def test_folders_are_read_only_for_recent_executions(coordinator, drive, hours, is_read):
    folders = RecentFolders(coordinator.journal)
    now = coordinator.clock() + RECENT_PERIOD + timedelta(hours=hours)
    assert [folders.scan([drive], [], now) for _ in range(2)] == [False, is_read]
