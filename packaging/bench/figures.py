# SPDX-License-Identifier: Apache-2.0
"""Helpers for benchmarks: run child processes, time functions and print results."""

import os
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

CHILDREN = Path(__file__).resolve().parent / "children.py"


def say(what: str, figure: str, goal: str = "") -> None:
    """Print one measurement and its target."""
    print(f"{what:<62}{figure:>12}   {goal}".rstrip(), flush=True)


def child(name: str, home: Path) -> tuple[float, list[float]]:
    """Run a benchmark from ``bench/children.py`` in a child process.

    Returns the elapsed time in seconds and the measurements that the child printed.
    """
    # Cache bytecode, so that runs after the first start as fast as an installed program does.
    inherited = {k: v for k, v in os.environ.items() if k != "PYTHONDONTWRITEBYTECODE"}
    compiled = str(home.parent / "compiled")
    environment = {**inherited, "QT_QPA_PLATFORM": "offscreen", "PYTHONPYCACHEPREFIX": compiled}
    begun = time.perf_counter()
    done = subprocess.run(
        [sys.executable, str(CHILDREN), name, str(home)],
        env=environment,
        stdout=subprocess.PIPE,
        check=True,
        text=True,
    )
    elapsed = time.perf_counter() - begun
    return elapsed, [float(figure) for figure in done.stdout.split()]


@contextmanager
def busy_cores() -> Iterator[None]:
    """Keep every CPU core busy for the duration of the ``with`` block."""
    endless = [sys.executable, "-c", "while True: pass"]
    others = [subprocess.Popen(endless) for _ in range(os.cpu_count() or 1)]
    try:
        yield
    finally:
        for process in others:
            process.kill()
            process.wait()


def best_times(
    actions: Mapping[str, Callable[[], object]], count: int, rounds: int
) -> list[float]:
    """Time several functions in turn and return each one's best seconds per call.

    Args:
        actions: The functions to time, by name.
        count: The number of consecutive calls in each round.
        rounds: The number of rounds.
    """
    best = [float("inf")] * len(actions)
    for _ in range(rounds):
        for at, action in enumerate(actions.values()):
            begun = time.perf_counter()
            for _ in range(count):
                action()
            best[at] = min(best[at], (time.perf_counter() - begun) / count)
    return best
