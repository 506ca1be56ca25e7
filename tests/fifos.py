# SPDX-License-Identifier: Apache-2.0
"""Time limits for tests that use a FIFO (a named pipe), which can block for ever."""

import os
import select
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest

_TIMEOUT_S = 60


def read_fifo(path: Path) -> str:
    """Return the text of the next process that writes to a FIFO, or fail after a minute."""
    content = b""
    with os.fdopen(os.open(path, os.O_RDONLY | os.O_NONBLOCK), "rb", buffering=0) as fifo:
        poll = select.poll()
        poll.register(fifo, select.POLLIN)
        while poll.poll(_TIMEOUT_S * 1000):
            chunk = fifo.read(4096)
            if chunk == b"":
                return content.decode()
            content += chunk or b""
    pytest.fail(f"No process finished writing to {path} within {_TIMEOUT_S} seconds")


@pytest.fixture
def fifo_timeout() -> Iterator[None]:
    """Fail the test after a minute, in case the program blocks on a FIFO that it must skip."""

    def give_up(_signal, _frame):
        # The program would handle a TimeoutError like any other unreadable file.
        pytest.fail(f"Still blocked after {_TIMEOUT_S} seconds")

    previous = signal.signal(signal.SIGALRM, give_up)
    signal.alarm(_TIMEOUT_S)
    yield
    signal.alarm(0)
    signal.signal(signal.SIGALRM, previous)
