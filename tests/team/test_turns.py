# SPDX-License-Identifier: Apache-2.0
"""Random runs in which two coordinators take turns in one folder."""

from collections import Counter
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import note
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule

from tests.flows.approving.payment_attempts import as_csv, invoices
from tests.team.computers.desks import OTHERS, Office
from tests.team.random_runs import run_machine, seldom, usually
from tests.ui.conftest import _apply_theme  # noqa: F401

pytestmark = [pytest.mark.linux_only("the coordinator requires Linux"), pytest.mark.long]

RUNS, STEPS = 3, 10
desks = st.integers(0, 1)


class Turns(RuleBasedStateMachine):
    """The ledger has the files that were signed, and those that each desk has read about."""

    def __init__(self, qtbot, counts: Counter[str]) -> None:
        super().__init__()
        self._temporary, self.counts = TemporaryDirectory(), counts
        self.office = Office(qtbot, Path(self._temporary.name))
        self.signed: set[int] = set()
        self.sent: set[int] = set()  # also without a signature

    @initialize(desk=desks, in_window=seldom)
    def begin_with_the_same_file(self, desk, in_window):
        for sender in desk, 1 - desk:
            self.send(sender, 1, in_window, answers=False, approved=True)

    @rule(
        desk=desks, file=st.integers(1, 3), in_window=seldom, answers=seldom, approved=usually
    )
    def send(self, desk, file, in_window, answers, approved):
        sent = self.office.desks[desk].send(
            {f"run-{file}.csv": as_csv(invoices(4000 * file), "")},
            in_window=in_window,
            reason="The bank refused it" * answers,
            approvers=OTHERS * approved,
        )
        note(f"{desk=} {file=} {in_window=} {answers=} {approved=}: {sent}")
        if file in self.signed and not answers:
            self.counts["stopped"] += 1
            assert sent.tokens == 0, "No payment file is signed twice without an answer"
        if answers or file not in self.sent:
            assert sent.signatures == approved, "Nothing else is stopped"
        self.sent.add(file)
        self.signed |= {file} if sent.signatures else set()

    @rule(desk=desks, archives=st.booleans())
    def restart(self, desk, archives):
        self.office.desks[desk].close_window()
        if archives:
            self.office.desks[desk].computer.archive_journal()

    @rule()
    def empty_the_folder_after_both_have_read_it(self):
        self.compare_exports()
        self.office.empty_folder()

    def compare_exports(self) -> None:
        columns = "id", "operation_id", "sha256", "total", "requester", "approvers"
        north, south = (
            sorted([row[name] for name in columns] for row in desk.export()[0])
            for desk in self.office.desks
        )
        assert north == south, "Both exports list the same operations"
        assert len(north) == len(self.office.signed)
        self.counts["rows"] += len(north)

    def teardown(self) -> None:
        with self._temporary, closing(self.office):
            self.compare_exports()


def test_two_coordinators_take_turns(qtbot, dice):
    counts = run_machine(lambda counts: Turns(qtbot, counts), RUNS, STEPS, dice)
    assert counts["rows"]
    assert counts["stopped"]
