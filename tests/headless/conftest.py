# SPDX-License-Identifier: Apache-2.0
"""Shared fixtures for the command-line tests."""

import pytest

from tests.builders import a_file
from tests.flows.approving.operation import write_token
from tests.headless.console import Console


@pytest.fixture
def console(tmp_path):
    """Return a console whose folders do not exist yet."""
    return Console(tmp_path / "home")


@pytest.fixture
def keyed_console(console):
    console.make_key()
    return console


@pytest.fixture
def token_file(tmp_path):
    path = tmp_path / "token.json"
    path.write_bytes(a_file())
    return path


@pytest.fixture
def token_with_sheet(tmp_path):
    """Return the path of a token that has its sheet and payload in the same folder."""
    (folder := tmp_path / "stick").mkdir()
    return write_token(folder)
