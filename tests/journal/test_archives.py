# SPDX-License-Identifier: Apache-2.0
"""Tests that the journal's queries include the archives that it continues."""

import shutil
from datetime import timedelta

import pytest

from approver_gui.filesystem import make_backup_copy
from approver_gui.journal import Journal, archives_of, history_gap
from tests.journal.builders import NOW, clock


class SignedFiles:
    EVENTS = ("token_signed",)

    def __init__(self):
        self.entries = []

    def add(self, entry):
        self.entries.append(entry)


def sign(journal, names):
    for name in names:
        journal.record("token_signed", file=name)


def signed(journal):
    """Return the signed files in one string, and assert that all queries agree."""
    entries = [*journal.find("token_signed")]
    assert [*journal.find_latest_first("token_signed")] == entries[::-1]
    assert Journal(journal.path, clock).summary(SignedFiles).entries == entries
    positions = [entry.position for entry in entries]
    assert positions == sorted(set(positions))
    assert all(position > 0 for position in positions)
    return "".join(entry.text("file") for entry in entries)


def damage_first_line(path):
    path.write_bytes(path.read_bytes().replace(b"journal_begun", b"journal_BEGUN", 1))


@pytest.fixture
def journal(tmp_path):
    """A journal with the file f, which continues archives with a to c, and with d and e."""
    journal = Journal(tmp_path / "journal.jsonl", clock)
    for names in ("abc", "de"):
        sign(journal, names)
        journal.set_aside()
    sign(journal, "f")
    return journal


def test_queries_include_the_archives_in_order(journal):
    assert signed(journal) == "abcdef"
    entries = journal.find("token_signed")
    assert [entry.number for entry in entries] == [2, 3, 4, 2, 3, 2]
    assert [entry.age for entry in entries] == [2, 2, 2, 1, 1, 0]
    assert journal.record("token_signed").position > entries[-1].position
    assert history_gap(journal.path) is None


@pytest.mark.parametrize("is_other_writer", [False, True])
def test_summary_has_each_entry_once_after_another_archiving(journal, is_other_writer):
    journal.summary(SignedFiles)
    writer = Journal(journal.path, clock) if is_other_writer else journal
    writer.set_aside()
    sign(writer, "g")
    assert signed(journal) == "abcdefg"
    assert journal.summary(SignedFiles).entries == [*journal.find("token_signed")]


def test_archives_follow_the_first_lines_if_the_clock_went_back(journal):
    Journal(journal.path, lambda: NOW - timedelta(days=1)).set_aside()
    assert signed(journal) == "abcdef"


def test_changed_entry_of_an_archive_is_left_out(journal):
    latest = archives_of(journal.path)[0]
    latest.write_bytes(latest.read_bytes().replace(b'"file":"d"', b'"file":"x"'))
    assert signed(journal) == "abcef"


@pytest.mark.parametrize("age", [0, 1, 2])
def test_damaged_first_line_leads_to_the_next_older_archive(journal, age):
    damage_first_line([journal.path, *archives_of(journal.path)][age])
    assert signed(journal) == "abcdef"


@pytest.mark.parametrize("ruin", ["missing", "empty", "noise", "folder", "copy"])
def test_ruined_archive_is_skipped_and_reported(journal, ruin, dice):
    latest = archives_of(journal.path)[0]
    latest.unlink()
    if ruin == "folder":
        latest.mkdir()
    elif ruin == "copy":
        shutil.copy(journal.path, latest)
    elif ruin != "missing":
        latest.write_bytes(dice.randbytes(200_000 if ruin == "noise" else 0))
    assert signed(journal) == "abcf"
    assert latest.name in str(history_gap(journal.path))


def test_copy_from_an_interrupted_archiving_is_not_read(journal):
    damage_first_line(journal.path)
    make_backup_copy(journal.path, "set-aside", NOW + timedelta(hours=1))
    assert signed(journal) == "abcdef"
    Journal(journal.path, lambda: NOW + timedelta(hours=2)).set_aside()
    assert signed(journal) == "abcdef"


def test_renamed_journal_resets_the_history(journal):
    journal.path.rename(journal.path.with_name("journal.set-aside-20990101T000000Z.jsonl"))
    assert signed(journal) == ""
    journal = Journal(journal.path, clock)
    sign(journal, "g")
    journal.set_aside()
    assert signed(journal) == "g"
    assert history_gap(journal.path) is None


def test_executors_journal_continues_nothing_even_if_its_first_line_is_damaged(journal):
    journal.path.unlink()
    journal = Journal(journal.path, clock)
    sign(journal, "f")
    journal.record("journal_archived", reason="a full disk")
    damage_first_line(journal.path)
    assert signed(journal) == "f"
