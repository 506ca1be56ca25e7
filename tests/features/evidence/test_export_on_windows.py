# SPDX-License-Identifier: Apache-2.0
"""Tests for the commands that verify an export of version 0.4.0. They also run on Wine."""

import pytest

from tests.cli.codes import DONE, FILE, REFUSED, USAGE
from tests.cli.console import Console
from tests.features.evidence.released_exports import REPLACED_KEY_ARCHIVE, extract_team_files


@pytest.fixture
def auditor(tmp_path) -> Console:
    console = Console(tmp_path / "auditor")
    console.is_windows = True
    return console


@pytest.mark.parametrize(
    ("archive", "count"), [("released-0.4.0.tar.xz", 2), (REPLACED_KEY_ARCHIVE, 1)]
)
def test_released_export_verifies_until_it_is_changed(auditor, tmp_path, archive, count):
    export = extract_team_files(archive, "export", tmp_path)
    ended = auditor.run("report", "--verify", export, "--json")
    assert (ended.code, ended.json["receipts"]) == (DONE, count), ended.out
    assert "Last seal" in auditor.run("report", "--verify", export).out
    min(export.glob("reports/*")).write_bytes(b"changed")
    assert auditor.run("report", "--verify", export).code == FILE


def test_replaced_key_counts_only_if_the_journal_shows_an_earlier_execution(auditor, tmp_path):
    export = extract_team_files(REPLACED_KEY_ARCHIVE, "export", tmp_path)
    (receipt,), (roster,) = export.glob("receipts/*"), export.glob(f"rosters/{'?' * 64}.json")
    ended = auditor.run("receipt", "verify", receipt, "--roster", roster)
    assert ended.code == DONE, ended.out + ended.err
    (export / "journal.jsonl").unlink()
    assert auditor.run("receipt", "verify", receipt, "--roster", roster).code == REFUSED


@pytest.mark.parametrize("arguments", [["1234"], ["--from", "2026-01-01"]])
def test_other_reports_are_refused(auditor, arguments):
    ended = auditor.run("report", *arguments)
    assert (ended.code, "not available on Windows" in ended.err) == (USAGE, True)
