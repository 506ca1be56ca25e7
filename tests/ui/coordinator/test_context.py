# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's context and for watching folders.

The context runs flow steps in the worker thread.
"""

import pytest

from approver_gui.errors import HsmSessionLostError, JournalError
from approver_gui.flows.ceremony.model import Connected, SignedOut
from approver_gui.hsm.requests import ListUsers
from approver_gui.ui.coordinator.ceremony.stages.drive_watch import DriveWatch
from approver_gui.ui.coordinator.context import FolderWatch


def test_state_is_emitted_before_result_or_error_of_each_step(coordinator_ui):
    coordinator_ui.context.connection = coordinator_ui.a_connection()
    events: list[object] = []
    coordinator_ui.context.state_changed.connect(lambda state: events.append(type(state)))
    coordinator_ui.context.do(
        lambda flow: flow.session.open_session(), lambda _state: events.append("done")
    )
    coordinator_ui.settle()
    assert events == [Connected, "done"]
    coordinator_ui.lose_at(ListUsers)
    coordinator_ui.context.do(
        lambda flow: flow.session.read_cluster_state(),
        None,
        lambda error: events.append(type(error)),
    )
    coordinator_ui.settle()
    assert events[2:] == [SignedOut, HsmSessionLostError]
    coordinator_ui.journal.fails_at = ("session_asked",)
    with coordinator_ui.bot.waitSignal(
        coordinator_ui.context.error_occurred
    ) as blocker:  # no error callback was given
        coordinator_ui.context.do(lambda flow: flow.session.open_session())
    assert isinstance(blocker.args[0], JournalError)


def test_waiting_signal_is_emitted_even_if_request_fails(coordinator_ui):
    coordinator_ui.connect()
    coordinator_ui.lose_at(ListUsers)
    events: list[bool] = []
    coordinator_ui.context.waiting_changed.connect(events.append)
    coordinator_ui.do(lambda flow: flow.session.read_cluster_state(), None, lambda _error: None)
    coordinator_ui.bot.waitUntil(lambda: len(events) >= 4)
    assert events[:2] == [True, False]
    assert events[-1] is False


class WatchRecorder:
    """Wraps a DriveWatch and records the files that it reports."""

    def __init__(self, coordinator_ui) -> None:
        self.stage = coordinator_ui
        self.watch = DriveWatch(coordinator_ui.context, tuple, coordinator_ui.context)
        self.fresh: list[str] = []
        self.watch.fresh.connect(lambda files: self.fresh.extend(name for name, _ in files))

    def scan(self, times: int = 1) -> None:
        for _ in range(times):
            self.watch.scan()
            self.stage.settle()


@pytest.fixture
def recorder(coordinator_ui) -> WatchRecorder:
    return WatchRecorder(coordinator_ui)


def test_drive_watch_reports_each_file_once_unless_it_is_excluded(recorder, coordinator_ui):
    watch = recorder.watch
    assert watch.watch is None
    watch.leave_out(coordinator_ui.write_file(b"{}", "before.json"), b"{}")
    watch.choose(coordinator_ui.drive)
    watch.follow(["0123abcd"], ())
    coordinator_ui.settle()
    watch.leave_out(coordinator_ui.write_file(b"[]", "after.json"), b"[]")
    coordinator_ui.write_file(b"{}", "a.json")
    recorder.scan(3)
    assert recorder.fresh == ["a.json"]
    watch.choose(coordinator_ui.drive)  # already watched
    recorder.scan(2)
    assert recorder.fresh == ["a.json"]


def test_pending_scan_is_discarded_if_folder_is_no_longer_watched(recorder, coordinator_ui):
    recorder.watch.choose(coordinator_ui.drive)
    recorder.watch.follow(["0123abcd"], ())
    recorder.scan(1)
    coordinator_ui.write_file(b"{}", "a.json")
    recorder.scan(1)
    recorder.watch.scan()
    recorder.watch.choose(None)
    coordinator_ui.settle()
    assert recorder.fresh == []
    assert recorder.watch.watch is None


def test_folder_watch_polls_while_it_is_enabled(coordinator_ui):
    listings = []

    def media():
        listings.append((coordinator_ui.drive,))
        return listings[-1]

    watch = FolderWatch(coordinator_ui.context.worker, media, coordinator_ui.context)
    watch.turn(on=True)
    watch.turn(on=True)
    watch.scan()  # only one scan runs at a time
    coordinator_ui.settle()
    assert listings == [watch.media] == [(coordinator_ui.drive,)]
    assert watch._timer.isActive()
    watch.turn(on=False)
    assert not watch._timer.isActive()
