# SPDX-License-Identifier: Apache-2.0
"""Tests for recognising the operations that ran on an embedded cluster."""

from approver_gui.flows.evidence.rehearsals import Rehearsals
from approver_gui.journal import Journal, JournalEvent
from tests.keys.stand_ins import Clock


class CountingJournal(Journal):
    searches = 0

    def find(self, *events, **facts):
        self.searches += 1
        return super().find(*events, **facts)


def test_operations_without_a_cluster_share_one_search_of_the_journal(tmp_path):
    journal = CountingJournal(tmp_path / "journal.jsonl", Clock())
    entries = [journal.record(JournalEvent.OPERATION_FIXED, sha256=name) for name in "abc"]
    rehearsals = Rehearsals(journal, None)
    assert not any(rehearsals.includes(entry) for entry in entries)
    assert journal.searches == 1
