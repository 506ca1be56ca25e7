# SPDX-License-Identifier: Apache-2.0
"""A home with a decision, and an empty one."""

import pytest

from tests.flows.backup.homes import RecordsHome


@pytest.fixture
def old(tmp_path) -> RecordsHome:
    home = RecordsHome(tmp_path / "old")
    home.decide()
    home.write("state/history/key.jsonl", "data/known-keys/cluster.json")
    return home


@pytest.fixture
def new(tmp_path) -> RecordsHome:
    return RecordsHome(tmp_path / "new")
