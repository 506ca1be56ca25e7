# SPDX-License-Identifier: Apache-2.0
"""Tests that every journal event has a description and is written by a flow.

Type checking ensures that no other events are written, because ``Journal.record`` does not
accept a plain string.
"""

import ast
import re
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

import approver_gui
from approver_gui.flows.journal_terms import event_sentence, search_words
from approver_gui.journal import (
    EntryMatcher,
    JournalEvent,
    Search,
    Task,
    TaskOutcome,
    task_event,
    task_of,
)
from approver_gui.journal.entry import line_of, with_hash
from approver_gui.text import to_pgp_words, utc
from approver_gui.ui.journal.texts import LABELS, entry_text, event_text, facts_text

if TYPE_CHECKING:
    from approver_gui.journal import Fact

FLOWS = [
    path
    for name in ("flows", "features")
    for path in ((Path(approver_gui.__file__).parent / "flows").parent / name).rglob("*.py")
]


def test_every_journal_event_has_a_description():
    ends = {task_event(task, end): (task, end) for task in Task for end in TaskOutcome}
    assert [event for event in (*JournalEvent, *ends) if event_sentence(event) is None] == []
    assert {event: task_of(event) for event in ends} == ends


def test_every_journal_event_is_written_by_a_flow():
    writing = (path for path in FLOWS if path.name != "journal_terms.py")
    source = "\n".join(path.read_text("utf-8") for path in writing)
    named = set(re.findall(r"\b(?:JournalEvent|Task)\.([A-Z_]+)\b", source))
    of_its_own = {JournalEvent.JOURNAL_BEGUN, JournalEvent.TORN_LINE_FOUND}
    unwritten = {
        *of_its_own,
        JournalEvent.SIGNED_CERTIFICATE_SAVED,
    }  # It is only read, from old journals.
    assert {
        member.name for member in (*JournalEvent, *Task) if member not in unwritten
    } == named


def test_stored_event_values_match_their_enum_names():
    assert all(
        member.value == member.name.lower() for member in (*JournalEvent, *Task, *TaskOutcome)
    )


@pytest.mark.parametrize(
    ("event", "message"),
    [
        ("activation_begun", "activating a cluster"),
        ("activation_done", "activating a cluster: done"),
        ("activation_refused", "activating a cluster: refused"),
        ("activation_unknown", "activating a cluster: outcome unknown"),
        ("something_new", "something new"),
        ("something_begun", "something begun"),
    ],
)
def test_known_event_is_described_and_unknown_one_shows_its_name(event, message):
    assert event_text(event) == message


FACTS: dict[str, Fact] = {
    "digests": ("ab" * 32, "cd" * 32),
    "file": "a.json",
    "key": "user1",
    "number": 3,
    "was_there": True,
    "verdict": "doubt",
    "findings": ("T6 doubt",),
    "issued_at": "2026-03-14T12:00:00Z",
    "service": "key-usage",
    "overrule": "",
    "why": "Wrong passphrase",
}


def test_facts_are_formatted_inline_or_per_line_with_important_ones_first():
    assert facts_text(FACTS) == (
        "why Wrong passphrase, service key-usage, issued 2026-03-14 12:00:00 UTC, key user1,"
        " file a.json, number 3, already existed yes, verdict Warning,"
        " digests abab abab... cdcd cdcd..., findings T6 Warning"
    )
    entry = with_hash(7, datetime(2026, 3, 14, tzinfo=UTC), "token_signed", FACTS, "00" * 32)
    lines = entry_text(entry).split("\n")
    assert lines[0] == "2026-03-14 00:00:00 UTC \u00b7 token signed"
    at = lines.index(f"digests: {'ab' * 32}")
    assert lines[at + 1].strip().split(" \u00b7 ")[:2] == list(to_pgp_words(b"\xab" * 2))
    assert f"digests: {'cd' * 32}" in lines


@pytest.mark.usefixtures("german", "berlin")
def test_fact_details_are_translated_to_german():
    text = facts_text(FACTS)
    assert text.startswith(
        "warum Falsche Passphrase, Dienst key-usage, ausgestellt 2026-03-14 13:00:00 CET"
        " (12:00 UTC),"
        " Schl\u00fcssel user1, Datei a.json, number 3, war schon da ja, Ergebnis Warnung,"
    )
    assert text.endswith("T6 Warnung")


def test_search_matches_facts_by_their_displayed_text():
    matches = [word.facts for word in search_words("warning WARNUNG")]
    assert matches == [{("verdict", "doubt")}] * 2


@pytest.mark.parametrize("typed", ["approved", "genehmigt", "Token signiert", "token_signed"])
def test_search_finds_approvals_by_common_terms(typed):
    entries = [
        with_hash(1, datetime(2026, 3, 14, tzinfo=UTC), event, facts, "00" * 32)
        for event, facts in (
            ("token_signed", {"key": "user1"}),
            ("token_opened", {"key": "user1"}),
            ("execution_done", {"approvers": ("user2",)}),
            ("execution_begun", {"approvers": ()}),
        )
    ]
    finder = EntryMatcher(Search(search_words(typed)), utc)
    matches = [entry.event for entry in entries if finder.finds(entry)]
    of_others = ["execution_done"] if typed in ("approved", "genehmigt") else []
    assert matches == ["token_signed", *of_others]
    assert matches == [
        entry.event for entry in entries if finder.finds_line(line_of(entry)[:-1])
    ]


def names_of_facts(tree: ast.Module) -> Iterator[str]:
    """Yield the names of the facts that a flow module writes to the journal."""
    for node in ast.walk(tree):
        match node:
            case ast.Call(args=args, keywords=named):
                if any(
                    re.match(r"(Act|Task)\.|task_event\(", ast.unparse(argument))
                    for argument in args
                ):
                    yield from (keyword.arg for keyword in named if keyword.arg)
            case ast.AnnAssign(annotation=kind) | ast.FunctionDef(returns=kind) if kind:
                if "Fact]" in ast.unparse(kind):
                    keys = (
                        key for child in ast.walk(node) for key in getattr(child, "keys", ())
                    )
                    yield from (key.value for key in keys if isinstance(key, ast.Constant))
            case ast.Assign(targets=[ast.Subscript(ast.Name("facts"), ast.Constant(name))]):
                yield name
            case _:
                pass


@pytest.mark.long
def test_every_fact_that_a_flow_writes_to_the_journal_has_a_label():
    trees = (ast.parse(path.read_text("utf-8")) for path in FLOWS)
    names = {name for tree in trees for name in names_of_facts(tree)}
    assert len(names) > 60
    assert names - LABELS.keys() == set()
