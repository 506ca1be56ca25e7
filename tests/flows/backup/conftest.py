# SPDX-License-Identifier: Apache-2.0
"""A home with a decision, and an empty one."""

import pytest

from tests.flows.backup.homes import RecordsHome


@pytest.fixture(autouse=True)
def _empty_working_directory(tmp_path, monkeypatch):
    """Protect the checkout: a faulty restore that lists the wrong folder deletes its files."""
    (folder := tmp_path / "working").mkdir()
    monkeypatch.chdir(folder)


@pytest.fixture
def old(tmp_path) -> RecordsHome:
    home = RecordsHome(tmp_path / "old")
    home.decide()
    home.write("state/history/key.jsonl", "data/known-keys/cluster.json")
    return home


@pytest.fixture
def new(tmp_path) -> RecordsHome:
    return RecordsHome(tmp_path / "new")
