# SPDX-License-Identifier: Apache-2.0
"""The ``silence`` fixture, which blocks system calls like a share whose server is gone."""

import io
import os
import threading
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from approver_gui.flows.folder_timeout import watching


class Silence:
    """``silence(folder)`` blocks all access to a folder until ``silence.end()``.

    Access from the main thread fails the test, because it would freeze a window.
    """

    def __init__(self) -> None:
        self.blocked: list[threading.Thread] = []
        self.main_thread_paths: list[Path] = []
        self._folders: dict[Path, threading.Event] = {}

    def __call__(self, folder: Path) -> None:
        self._folders.setdefault(folder, threading.Event())

    def end(self) -> None:
        """Let all folders respond again, and wait for the abandoned jobs."""
        while self._folders:
            self._folders.popitem()[1].set()
        while self.blocked:
            if (thread := self.blocked.pop()).name == "folder":
                thread.join()

    def wrap(self, function: Callable) -> Callable:
        def call(*arguments, **options):
            if self._folders and arguments and isinstance(arguments[0], str | os.PathLike):
                self._block(Path(arguments[0]))
            return function(*arguments, **options)

        return call

    def _block(self, path: Path) -> None:
        for folder, responds in self._folders.copy().items():
            if path.is_relative_to(folder):
                if threading.current_thread() is threading.main_thread():
                    self.main_thread_paths.append(path)
                    pytest.fail(f"The main thread accessed {path}")
                self.blocked.append(threading.current_thread())
                responds.wait()


@pytest.fixture
def silence(monkeypatch: pytest.MonkeyPatch) -> Iterator[Silence]:
    silence = Silence()
    for name in ("stat", "lstat", "scandir", "listdir", "open", "access", "mkdir"):
        monkeypatch.setattr(os, name, silence.wrap(getattr(os, name)))
    monkeypatch.setattr(io, "open", silence.wrap(io.open))
    with watching():  # A test that needs the long limit sets it with ``time_limit``.
        yield silence
    silence.end()
    assert not silence.main_thread_paths
