# SPDX-License-Identifier: Apache-2.0
"""Tests for the decisions of the Ceremony page, without a window."""

from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.flows.ceremony.batch import overview
from approver_gui.flows.ceremony.operation_folders import FoundFolders
from approver_gui.flows.ceremony.page.drive_copies import DriveCopies
from approver_gui.flows.ceremony.page.execution_steps import BatchRun, check_before_executing
from approver_gui.flows.ceremony.page.state import (
    CeremonyPageState,
    collecting_id,
    idle_batch,
    ids_to_cancel,
    receiving_id,
)
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import decide
from tests.builders import NOW
from tests.flows.ceremony.batch_harness import BatchHarness

FOLDER = Path("drive/operation")
NO_FOLDERS = FoundFolders(None, {}, {})


def run_to_end(harness: BatchHarness, run: BatchRun) -> int:
    """Take the steps of a run, and return their number."""
    steps = 0
    while remaining := run.remaining(harness.summary):
        harness.batch = harness.batch.after(remaining.take_step(harness.flow, harness.batch))
        run, steps = remaining.after_step(), steps + 1
    return steps


@pytest.fixture
def harness(tmp_path) -> BatchHarness:
    """Provide a batch of four files, each with a live token."""
    harness = BatchHarness(tmp_path)
    assert run_to_end(harness, BatchRun(ReplyCollector(), decide((), "", ()))) == 4
    return harness


def state_of(harness: BatchHarness) -> CeremonyPageState:
    return CeremonyPageState().with_batch(harness.batch).after(harness.flow.session.state, NOW)


def approve(harness: BatchHarness, count: int) -> None:
    for ceremony in harness.summary.live[:count]:
        harness.coordinator.approve(ceremony, "user2", "user3")


def sign(harness: BatchHarness, count: int) -> CeremonyPageState:
    approve(harness, count)
    status = harness.summary
    run = BatchRun(ReplyCollector(), decide((), "", ()), status.ready)
    assert run_to_end(harness, run) == count
    return state_of(harness)


def test_replies_go_to_the_selection_then_to_a_live_batch_then_to_a_request(harness):
    state = sign(harness, 1)
    signed = replace(state, chosen=harness.summary.file_statuses[0].execution.id)
    assert collecting_id(state, ["request"]) == "files"
    assert receiving_id(replace(state, chosen="request"), ["request"]) == "request"
    assert (collecting_id(signed, ["request"]), receiving_id(signed, ["request"])) == (
        "",
        "files",
    )
    assert receiving_id(CeremonyPageState(), ["request"]) == "request"
    assert receiving_id(CeremonyPageState(), []) == ""


def test_only_live_tokens_are_cancelled(harness):
    state = sign(harness, 1)
    assert {*ids_to_cancel(state)} == {
        file.execution.id for file in harness.summary.file_statuses[1:]
    }


def test_batch_is_not_idle_during_a_step(harness):
    state = state_of(harness)
    assert idle_batch(state) == overview(harness.batch, state.all_executions)
    assert idle_batch(replace(state, stepping=frozenset({"files"}))) is None


def test_only_the_ready_tokens_are_checked_before_executing(harness):
    def checked():
        check = check_before_executing(harness.flow, harness.summary.live, ReplyCollector())
        return [ceremony.id for ceremony in check.ceremonies]

    assert checked() == []
    approve(harness, 2)
    assert checked() == [ceremony.id for ceremony in harness.summary.live[:2]]


def test_saved_result_is_recorded_for_its_file_only(harness):
    state = sign(harness, 2)
    first, second = (file.execution.id for file in harness.summary.file_statuses[:2])
    state = state.with_saved_result(first, FOLDER)
    assert (state.is_unsaved(first), state.is_unsaved(second)) == (False, True)
    assert [item.saved for item in state.batch.items] == [FOLDER, None, None, None]


@pytest.mark.parametrize(
    ("count", "unsaved", "saved"),
    [
        (1, "receipt has not", "receipt is saved"),
        (4, "receipts have not", "receipts are saved"),
    ],
)
def test_receipt_messages_agree_with_the_number_of_receipts(harness, count, unsaved, saved):
    state, copies = sign(harness, count), DriveCopies(str)
    before = copies.describe(state, NO_FOLDERS, None)
    assert unsaved in str(before.message)
    assert (before.needs_receipt, before.has_several_receipts) == (True, count > 1)
    copies.receipts = {
        file.execution.id: FOLDER for file in harness.summary.file_statuses[:count]
    }
    after = copies.describe(state, NO_FOLDERS, None)
    assert saved in str(after.message)
    assert (after.needs_receipt, after.receipt_drive) == (False, "drive")


def test_receipt_is_due_once_whenever_its_folder_appears(harness):
    state, copies = sign(harness, 1), DriveCopies(str)
    signed = harness.summary.file_statuses[0].execution
    found = FoundFolders(FOLDER.parent, {signed.operation_id: (FOLDER,)}, {})

    def due(folders: FoundFolders) -> list:
        return [
            (folder, kinds) for folder, _id, _group, kinds in copies.take_due(state, folders)
        ]

    expected = [(FOLDER, {(signed.id, True)})]
    assert [*map(due, (found, found, NO_FOLDERS, found))] == [expected, [], [], expected]
