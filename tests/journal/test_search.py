# SPDX-License-Identifier: Apache-2.0
"""Tests for searching the values of journal entries.

The prefilter, which skips lines without parsing them, must never hide a match.
"""

from datetime import timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.errors import JournalError
from approver_gui.journal import (
    EntryIndex,
    EntryMatcher,
    JournalCheck,
    LogTail,
    Search,
    StoredEntries,
    Word,
    examine,
    latest_first,
)
from approver_gui.journal.entry import MAX_LINE_BYTES, line_of, truncate_facts, with_hash
from approver_gui.text import utc
from tests.journal.builders import NOW, a_journal, a_long_journal

FACTS = {
    "file": '/media/Stick 1/M\u00fcller "new".json',
    "digests": ("ab" * 32, "cd" * 32),
    "verdict": "good",
    "needed": 2,
    "again": False,
}
ENTRY = with_hash(7, NOW, "token_signed", FACTS, "00" * 32)
LINE = line_of(ENTRY).removesuffix(b"\n")
SECOND = timedelta(seconds=1)


def words(*texts: str) -> Search:
    return Search(tuple(map(Word, texts)))


MATCHING = (
    *("token_signed", "SIGNED", "stick 1", "m\u00fcller", "M\u00dcLLER", '"new"', "cdcd"),
    *("good", "2", "false", "2026-03", "12:00:00z", "T12", ""),
)
NOT_MATCHING = ("verdict", "digests", "sha256", "abcd", '","', "{", "2026-04", "11:59", "zebra")


@pytest.mark.parametrize(
    ("search", "is_found"),
    [
        *((words(text), True) for text in MATCHING),
        *((words(text), False) for text in NOT_MATCHING),
        (words("signed", "good"), True),
        (words("signed", "bad"), False),
        # translated labels match too
        (Search((Word("gezeichnet", frozenset({"token_signed"})),)), True),
        (Search((Word("gezeichnet", frozenset({"token_opened"})),)), False),
        (Search((Word("gut", facts=frozenset({("verdict", "good")})),)), True),
        (Search((Word("gut", facts=frozenset({("verdict", "stop")})),)), False),
        # a time range includes its start and excludes its end
        (Search(since=NOW, before=NOW + SECOND), True),
        (Search(since=NOW + SECOND), False),
        (Search(before=NOW), False),
    ],
)
def test_search_matches_entry_values_but_not_json_syntax(search, is_found):
    matcher = EntryMatcher(search, utc)
    assert matcher.finds(ENTRY) == matcher.finds_line(LINE) == is_found


def test_search_matches_line_with_non_canonical_spacing():
    for matcher in (EntryMatcher(words("good"), utc), EntryMatcher(Search(), utc)):
        assert matcher.finds_line(LINE.replace(b',"facts"', b', "facts"'))
        assert not matcher.finds_line(b"good")


TEXTS = st.text(max_size=3) | st.text('aB\u00e4\u00c4\u0130\u017f\u212a \\"1:-', max_size=3)


@given(st.text(max_size=8) | TEXTS, TEXTS, TEXTS)
@settings(max_examples=30)
def test_line_prefilter_never_hides_matching_entry(value, other, wanted):
    facts = truncate_facts({"why": value, "files": (other, "x"), "count": 12})
    entry = with_hash(7, NOW, "key_made", facts, "00" * 32)
    matcher = EntryMatcher(words(wanted), utc)
    assert matcher.finds_line(line_of(entry)[:-1]) == matcher.finds(entry)


# --- Reading entries by offset, newest first ---


def found(path, *texts: str) -> tuple[EntryIndex, int]:
    """Search the journal for entries that contain all the texts.

    Returns the index of the matches and the number of blocks that the search yielded.
    """
    blocks = list(latest_first(path, EntryMatcher(words(*texts), utc)))
    places = EntryIndex()
    for block in blocks:
        places.extend(block)
    return places, len(blocks)


def numbers(path, *texts: str) -> list[int]:
    places, _steps = found(path, *texts)
    return [entry.number for entry in places.read_some(path, range(len(places)))]


@pytest.fixture
def long_journal(tmp_path):
    """Return a journal that spans several blocks and has lines of varied length."""
    path = tmp_path / "journal.jsonl"
    a_long_journal(path, lambda number: "x" * (number * 7 % 4000))
    return path


def test_search_returns_all_entries_newest_first_in_blocks(long_journal):
    assert numbers(long_journal) == list(range(300, 0, -1))
    assert numbers(long_journal, "17th") == [267, 217, 167, 117, 67, 17]
    assert found(long_journal, "17th")[1] >= long_journal.stat().st_size // (64 * 1024)
    data = long_journal.read_bytes()
    middle = data.index(b"\n", len(data) // 2) + 1
    strange = b"x" * (2 * MAX_LINE_BYTES) + b"\n\n{}\n"
    long_journal.write_bytes(data[:middle] + strange + data[middle:] + b'{"act":"key_m')
    assert numbers(long_journal) == list(range(300, 0, -1))
    long_journal.write_bytes(data[:-1])  # the final newline may be missing, and so may the file
    assert numbers(long_journal) == list(range(300, 0, -1))
    assert numbers(long_journal.with_name("none")) == []


def test_index_returns_none_for_line_modified_after_search(tmp_path):
    path = a_journal(tmp_path).path
    index, _steps = found(path)
    assert index.read(path, 0) == examine(path).entries[-1]
    path.write_bytes(path.read_bytes().replace(b"2.json", b"9.json"))
    assert index.read(path, 0) is None
    assert index.read(path, 1) is not None
    path.unlink()
    assert index.read(path, 1) is None
    path.mkdir()
    with pytest.raises(JournalError):
        index.read(path, 1)


def test_stored_entries_match_journal_and_detect_later_changes(long_journal):
    long_journal.write_bytes(long_journal.read_bytes() + b'{"act":"tok\n')
    index = EntryIndex()
    list(JournalCheck(long_journal, place=index.note).steps())
    stored, whole = StoredEntries({long_journal: index}), examine(long_journal).entries
    assert (len(stored), tuple(stored), stored[7]) == (len(whole), whole, whole[7])
    matcher = EntryMatcher(words("17th"), utc)
    assert list(stored.found(matcher)) == [matcher.finds(entry) for entry in whole]
    long_journal.write_bytes(long_journal.read_bytes().replace(b'"4th"', b'"5th"', 1))
    assert stored[1] == whole[1]
    for read in (lambda: stored[3], lambda: tuple(stored)):
        with pytest.raises(JournalError, match="changed"):
            read()


# --- Following a journal ---


class Reader:
    """Follow a journal and collect the entries that LogTail reports."""

    def __init__(self, path):
        self.entries, self.forgot = [], 0
        self.following = LogTail(path, self.entries.append, self._forget)

    def _forget(self):
        self.forgot += 1
        self.entries.clear()

    def read(self) -> list[int]:
        before = len(self.entries)
        list(self.following.steps())
        return [entry.number for entry in self.entries[before:]]


def test_tail_reads_only_new_entries_and_restarts_for_new_journal(tmp_path):
    reader = Reader(tmp_path / "journal.jsonl")
    assert (reader.read(), reader.following.last_seal) == ([], "")
    journal = a_journal(tmp_path)
    assert reader.read() == [1, 2, 3, 4]
    assert reader.read() == []
    last = journal.record("key_made")
    assert reader.read() == [5]
    assert (reader.following.last_seal, reader.forgot) == (last.seal, 2)  # at each start
    assert tuple(reader.entries) == examine(journal.path).entries
    journal.set_aside()
    list(reader.following.steps())
    assert reader.forgot == 3
    assert [(entry.age, entry.number) for entry in reader.entries] == [
        *((1, number) for number in range(1, 6)),
        (0, 1),
    ]


def test_tail_waits_for_partially_written_line(tmp_path):
    path = a_journal(tmp_path).path
    data, reader = path.read_bytes(), Reader(path)
    for end in (len(data) - 5, len(data) - 1, len(data)):
        path.write_bytes(data[:end])
        reader.read()
    assert [entry.number for entry in reader.entries] == [1, 2, 3, 4]
    path.write_bytes(data + b'{"act":"tok\n' + b"x" * 200_000 + b"\n" + data.splitlines()[-1])
    assert reader.read() == [4]
