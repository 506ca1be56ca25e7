# SPDX-License-Identifier: Apache-2.0
"""Kill a process before each of its file operations, and during each write.

A *victim* is a function in a test module, ``victim(folder, acknowledge)``. It runs in a child
forked from a server process, so a run takes milliseconds. Whatever it acknowledges is received
even if it is killed at the next instruction::

    for run in killed_at_every_step(write_entries, folder, prepare):
        ...  # inspect the folder; it is prepared again before every run

A step is a call that changes files, such as open, write, fsync, link or rename.
"""

import importlib
import json
import os
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import count
from pathlib import Path

from tests.kill_server import die, kill_on_command, serve

Victim = Callable[[Path, Callable[[object], None]], None]

STEPS = ("open", "write", "fsync", "replace", "rename", "link", "unlink", "mkdir", "truncate")
_MOST_STEPS = 500
_SHARES = (0.0, 0.5, 1.0)
"""The fraction of a write completed before the kill: none, half, all but one byte."""


@dataclass(frozen=True, slots=True)
class Run:
    """The result of one run of the function that is to be killed.

    It records the kill point, whether the process was killed, and the acknowledgements that the
    process sent.
    """

    where: str
    killed: bool
    acknowledged: tuple[str, ...]


@dataclass(frozen=True)
class _Order:
    """The point at which a process is killed.

    ``step`` is the number of the file operation. ``share`` is the fraction of that operation's
    data that is written before the kill.
    """

    folder: Path
    step: int
    share: float


def killed_at_every_step(
    victim: Victim, folder: Path, prepare: Callable[[], object] = lambda: None
) -> Iterator[Run]:
    """Run ``victim`` once for each kill point, and yield the result of each run.

    The process is killed before each file operation in turn, and then during each write. In the
    last run it is not killed.
    """
    heard: list[str] = []
    whom = (victim.__module__, victim.__name__)
    with kill_on_command(__name__, folder, *whom, heard=heard) as is_killed:
        for share in _SHARES:
            for step in count(1):
                assert step < _MOST_STEPS, "the victim does not end"
                prepare()
                heard.clear()
                order = _Order(folder, step, share)
                run = Run(str(order), is_killed(order), tuple(heard))
                yield run
                if not run.killed:
                    break


def _live(victim: Victim, order: _Order) -> None:
    write = os.write  # the real function, before it is wrapped as a step

    def acknowledge(what: object) -> None:
        write(sys.stdout.fileno(), f"{json.dumps(str(what))}\n".encode())

    _die_at(order.step, order.share)
    victim(order.folder, acknowledge)


def _die_at(number: int, share: float) -> None:
    """Make the process kill itself before a step, or partway through a write."""
    steps = count(1)
    write = os.write

    def wrap(name: str) -> None:
        real = getattr(os, name)

        def step(*arguments, **named):
            if next(steps) == number:
                die()
            return real(*arguments, **named)

        setattr(os, name, step)

    def torn_write(descriptor, data):
        if next(steps) == number:
            write(descriptor, data[: min(int(len(data) * share), len(data) - 1)])
            die()
        return write(descriptor, data)

    if share:
        setattr(os, "write", torn_write)  # noqa: B010
    else:
        for name in STEPS:
            wrap(name)


if __name__ == "__main__":
    _folder, _module, _name = sys.argv[1:]
    _victim = getattr(importlib.import_module(_module), _name)
    serve(Path(_folder), lambda _: None, lambda fields: _live(_victim, _Order(**fields)))
