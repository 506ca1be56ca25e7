# SPDX-License-Identifier: Apache-2.0
"""Fails a test that leaks raw descriptors. Python warns only about leaked file objects."""

import os
import sys
from collections import Counter
from contextlib import suppress

import pytest

MAX_OPEN = 100  # between tests; macOS allows a process 256 by default


def open_descriptors():
    """Count this process's descriptors by their target. The result is empty except on Linux."""
    targets = Counter()
    if sys.platform != "linux":  # Under Wine, /proc/self is its server.
        return targets
    with os.scandir("/proc/self/fd") as entries:
        for entry in entries:
            with suppress(OSError):
                targets[os.readlink(entry)] += 1  # noqa: PTH115 - Path is several times slower
    return targets


def leaked_since(before):
    """Return the new pipes with both ends open, or every new target if too many are open.

    A few other descriptors belong to Qt's threads and to fixtures that outlive a test.
    """
    now = open_descriptors()
    return [
        target
        for target, count in (now - before).items()
        if now.total() > MAX_OPEN or (target.startswith("pipe:") and count > 1)
    ]


@pytest.fixture(autouse=True)
def _no_leaked_descriptors():
    before = open_descriptors()
    yield
    assert leaked_since(before) == []
