# SPDX-License-Identifier: Apache-2.0
"""Shared fixtures for the command-line tests."""

import errno
import os

import pytest

from tests.builders import a_file
from tests.cli.console import Console
from tests.flows.approving.operation import write_token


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


@pytest.fixture
def fill_home(monkeypatch):
    """Return a function that makes a journal's drive full once another file exists."""
    write = os.write

    def fill(journal, *, once):
        def write_unless_full(descriptor, data):
            if once.exists() and os.path.samestat(os.fstat(descriptor), journal.stat()):
                raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
            return write(descriptor, data)

        monkeypatch.setattr(os, "write", write_unless_full)

    return fill
