# SPDX-License-Identifier: Apache-2.0
"""Builders and helpers for test journals."""

from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path

from approver_gui.journal import Entry, Journal, examine
from approver_gui.journal.entry import line_of, with_hash

NOW = datetime(2026, 3, 14, 12, 0, tzinfo=UTC)
ROOT = Path(__file__).parent.parent.parent
DIGEST = "ab" * 32


def clock() -> datetime:
    return NOW


def a_journal(folder: Path, entries: int = 3) -> Journal:
    journal = Journal(folder / "journal.jsonl", clock)
    for number in range(entries):
        journal.record("token_signed", file=f"{number}.json", digests=(DIGEST,), again=False)
    return journal


def a_long_journal(path: Path, name: Callable[[int], str]) -> list[Entry]:
    """Write a journal of 300 entries and return the entries.

    Each entry after the first records its number and ``name(number)`` as facts.
    """
    entries = [with_hash(1, NOW, "journal_begun", {}, "00" * 32)]
    for number in range(2, 301):
        facts = {"name": name(number), "n": number, "every": f"{number % 50}th"}
        entries.append(with_hash(number, NOW, "key_made", facts, entries[-1].seal))
    path.write_bytes(b"".join(map(line_of, entries)))
    return entries


def event_names(path: Path) -> list[str]:
    return [entry.event for entry in examine(path).entries]


def break_messages(path: Path) -> list[str]:
    return [str(flaw.message) for flaw in examine(path).breaks]


A_LINE = line_of(
    with_hash(
        2**40,
        NOW,
        "token_signed",
        {"a": 'q"\\\u00e9', "b": -12, "c": True, "d": False, "e": ("x", "\n"), "f": ()},
        DIGEST,
    )
).rstrip(b"\n")
