# SPDX-License-Identifier: Apache-2.0
"""Reads the past operations from a list of journal entries."""

from collections.abc import Iterable, Sequence

from approver_gui.features.evidence.history import (
    CeremonyIndex,
    History,
    JournalledCeremony,
    PastOperation,
)
from approver_gui.flows.ceremony.model import CoordinatorState
from approver_gui.journal import Entry


def ceremonies_in_journal(entries: Iterable[Entry]) -> tuple[JournalledCeremony, ...]:
    """Return the ceremonies in journal entries from earlier runs, oldest first."""
    memory = CeremonyIndex()
    for entry in entries:
        memory.take(entry)
    return memory.ceremonies


def history(
    state: CoordinatorState, entries: Sequence[Entry], begun_at: int
) -> tuple[PastOperation, ...]:
    """Return all past operations, newest first.

    ``begun_at`` is the number of entries that the journal had when this run started.
    """
    past = History()
    for part in (entries[:begun_at], entries[begun_at:]):
        for entry in part:
            past.memory.take(entry)
        past.past_operations(state)
    return past.past_operations(state)
