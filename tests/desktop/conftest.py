# SPDX-License-Identifier: Apache-2.0
"""Fixtures for a private desktop and its screen reader."""

import tempfile
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.desktop.screen_reader import ScreenReader
from tests.desktop.session import DesktopSession


@pytest.fixture
def desktop(qtbot):
    # tmp_path may be too long for a socket's path.
    folder = tempfile.TemporaryDirectory(prefix="approver-", ignore_cleanup_errors=True)
    with folder as home, ExitStack() as stack:
        yield DesktopSession(Path(home), stack, qtbot)


@pytest.fixture
def reader(desktop, qtbot):
    with ExitStack() as stack:
        yield ScreenReader(desktop, stack, qtbot)
