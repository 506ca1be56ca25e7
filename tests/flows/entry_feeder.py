# SPDX-License-Identifier: Apache-2.0
"""Adds journal entries to the summaries that the flows keep."""

from datetime import timedelta

from approver_gui.journal import Entry
from tests.builders import NOW


class EntryFeeder:
    """Adds numbered entries, one second apart, to a summary of a journal."""

    def __init__(self, summary):
        self.summary, self.count = summary, 0

    def add(self, event, **facts):
        self.count += 1
        time, seal = NOW + timedelta(seconds=self.count), f"{self.count:012x}".ljust(64, "f")
        entry = Entry(self.count, time, event, facts, "", seal)
        if event in self.summary.EVENTS:
            self.summary.add(entry)
        return entry
