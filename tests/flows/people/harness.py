# SPDX-License-Identifier: Apache-2.0
"""Test harness with a roster file, its journal and files to import."""

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.roster_keeper import FileRosterKeeper
from approver_gui.keys.roster import Roster, dump
from tests.flows.harness import FailingJournal
from tests.keys.stand_ins import Clock


class CoordinatorEnv:
    def __init__(self, folder, clock=None, journal=None) -> None:
        self.folder, self.clock = folder, clock or Clock()
        self.journal = journal or FailingJournal(folder / "journal.jsonl", self.clock)
        self.path = folder / "data" / "roster.json"
        self.keeper = self.another_keeper()

    def another_keeper(self) -> FileRosterKeeper:
        return FileRosterKeeper(self.path, self.journal)

    def keep(self, roster: Roster) -> None:
        self.keeper.load()
        self.keeper.save(roster, [member.ident for member in roster.members])

    def write_file(self, content: Roster | bytes, name: str = "other.json"):
        path = self.folder / name
        path.write_bytes(dump(content) if isinstance(content, Roster) else content)
        return path


def texts_of(error) -> tuple[str, str, str]:
    return str(error.title), str(error.detail), str(error.hint)


def refusal(function, *arguments) -> tuple[str, str, str]:
    """Return the title, detail and hint of the RefusedError that a call must raise."""
    with pytest.raises(RefusedError) as caught:
        function(*arguments)
    return texts_of(caught.value)
