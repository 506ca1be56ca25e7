# SPDX-License-Identifier: Apache-2.0
"""Tests that a summary reads each entry once, and starts again if the journal is changed."""

import pytest

from approver_gui.errors import JournalError
from approver_gui.journal import Journal
from tests.journal.builders import a_journal, clock

FIRST = ["0.json", "1.json", "2.json"]


class SignedFiles:
    EVENTS = ("token_signed",)

    def __init__(self):
        self.names = []

    def add(self, entry):
        self.names.append(entry.text("file"))


@pytest.fixture
def journal(tmp_path):
    journal = a_journal(tmp_path)
    assert journal.summary(SignedFiles).names == FIRST
    return journal


@pytest.mark.parametrize("is_other_writer", [False, True])
def test_only_new_entries_of_the_wanted_events_are_added(journal, is_other_writer):
    summary = journal.summary(SignedFiles)
    writer = Journal(journal.path, clock) if is_other_writer else journal
    writer.record("token_opened", file="opened.json", text='{"act":"token_signed"')
    writer.record("token_signed", file="new.json")
    assert journal.summary(SignedFiles) is summary
    assert summary.names == [*FIRST, "new.json"]


@pytest.mark.parametrize(("missing", "expected"), [(30, FIRST), (1, [*FIRST, "new.json"])])
def test_line_that_is_still_being_written_is_added_exactly_once(journal, missing, expected):
    journal.record("token_signed", file="new.json")
    whole = journal.path.read_bytes()
    journal.path.write_bytes(whole[:-missing])
    assert journal.summary(SignedFiles).names == expected
    journal.path.write_bytes(whole)
    assert journal.summary(SignedFiles).names == [*FIRST, "new.json"]


@pytest.mark.parametrize("is_other_writer", [False, True])
def test_summary_starts_again_after_the_journal_is_archived(journal, is_other_writer):
    writer = Journal(journal.path, clock) if is_other_writer else journal
    writer.set_aside()
    writer.record("token_signed", file="long name" * 100)
    assert journal.summary(SignedFiles).names == [*FIRST, "long name" * 100]


def test_edit_of_the_same_size_is_noticed_even_after_a_further_entry(journal):
    journal.require_intact()
    with journal.path.open("r+b") as file:
        file.seek(file.read().index(b"1.json"))
        file.write(b"7")
    journal.record("token_signed", file="new.json")
    assert journal.summary(SignedFiles).names == ["0.json", "2.json", "new.json"]
    with pytest.raises(JournalError):
        journal.require_intact()
