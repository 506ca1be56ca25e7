# SPDX-License-Identifier: Apache-2.0
"""The ``close_folder`` fixture, which refuses a folder like one of another account."""

import errno
import os
from pathlib import Path

import pytest


@pytest.fixture
def close_folder(monkeypatch):
    """Return a function that creates a folder which even root cannot list."""
    closed, scandir = set(), os.scandir

    def refusing(path):
        if not isinstance(path, int) and Path(path).resolve() in closed:
            raise PermissionError(errno.EACCES, "Permission denied", str(path))
        return scandir(path)

    def close(folder: Path) -> None:
        folder.mkdir(parents=True)
        closed.add(folder.resolve())

    monkeypatch.setattr(os, "scandir", refusing)
    return close
