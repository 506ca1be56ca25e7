# SPDX-License-Identifier: Apache-2.0
"""Runs the linters, type checks and tests of a checkout, and fuzzes the tests."""

import os
import secrets
import subprocess
import sys
import tempfile
import time
from argparse import ArgumentParser
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

from tooling.machine import print_line
from tooling.processes import ROOT, empty_home, offscreen, patience
from tooling.python_version import WINDOWS_PYTHON

FUZZ_MINUTES = 10.0
# the option that seeds all randomness in the tests; see tests/randomness.py
_SEED = "--hypothesis-seed"
_SEEDS = 2**32  # the number of values that PYTHONHASHSEED accepts
_MOST_WORKERS = 8
_MEMORY = Path("/dev/shm")  # noqa: S108 - only a private folder is created there
_NEEDED_BYTES = 3 * 2**30  # for the files of all tests, with a margin
_QUICK = {
    "ruff check": ("ruff", "check", "."),
    "ruff format --check": ("ruff", "format", "--check", "."),
}
_FOR_WINDOWS = (
    *("--platform", "win32", "--python-version", WINDOWS_PYTHON),
    *("--cache-dir", ".mypy_cache/win32"),
    *("--exclude", "approver_gui/hsm/", "--exclude", "approver_gui/features/setup/host.py"),
    *("--follow-imports", "silent", "approver_gui"),
)
"""The mypy options for checking the approver's code for Windows.

``hsm`` and the set-up's ``host`` are excluded, because clusters are operated from Linux.
"""


def pytest(python: str, rest: Sequence[str]) -> list[str]:
    """Return the command that runs the tests in parallel on all processors.

    Arguments in ``rest``, such as ``-n 0``, override the parallel settings. The number of
    workers is the number of processors plus one, because tests sometimes wait for other
    processes.
    """
    workers = min(_MOST_WORKERS, 1 + (os.cpu_count() or 1))
    spread = ("-n", str(workers), "--dist", "worksteal")
    # -rfEs also reports why tests were skipped.
    return [python, "-m", "pytest", "-rfEs", *spread, *rest]


def selection(rest: Sequence[str]) -> list[str]:
    """Return pytest's arguments. The long tests are omitted only if ``rest`` is empty."""
    return ["--long", *rest] if rest else []


def type_checks(rest: Sequence[str]) -> list[Sequence[str]]:
    """Return the options of each mypy run. The one for Windows counts as a long test."""
    return [(), _FOR_WINDOWS] if rest else [()]


@contextmanager
def files_in_memory(memory: Path = _MEMORY, needed: int = _NEEDED_BYTES) -> Iterator[list[str]]:
    """Yield the pytest arguments that put ``tmp_path`` where ``fsync`` takes no time.

    The files are removed afterwards. There are no arguments unless ``memory`` is writable, has
    ``needed`` free bytes and allows the tests to run their scripts.
    """
    status = os.statvfs(memory) if os.access(memory, os.W_OK) else None
    if not status or status.f_flag & os.ST_NOEXEC or status.f_bavail * status.f_frsize < needed:
        yield []
        return
    # The names are short because socket paths are limited to 107 characters.
    with tempfile.TemporaryDirectory(prefix="approver-", dir=memory) as folder:
        yield [f"--basetemp={folder}/t"]


def order_of_sets(rest: Sequence[str]) -> dict[str, str]:
    """Return the ``PYTHONHASHSEED`` setting for the seed in pytest's arguments.

    This makes the iteration order of sets reproducible.
    """
    parser = ArgumentParser("dev.py test", add_help=False, allow_abbrev=False)
    parser.add_argument(_SEED, type=int, default=0)
    seed: int = parser.parse_known_args(rest)[0].hypothesis_seed
    return {"PYTHONHASHSEED": str(seed % _SEEDS)}


def check(python: str, rest: Sequence[str]) -> list[str]:
    """Run ruff, then pytest and mypy in parallel; return the names of failed checks.

    ``rest`` is passed to pytest. If all checks pass, the output ends with its summary line.
    """
    failed = []
    for name, arguments in _QUICK.items():
        print_line(name)
        if offscreen([python, "-m", *arguments]):
            failed.append(name)
    print_line("pytest and mypy, in parallel")
    with (
        empty_home(os.environ) as home,
        files_in_memory() as in_memory,
        tempfile.TemporaryFile("w+") as mypy_output,
        ExitStack() as stack,
    ):
        variables = home | order_of_sets(rest)
        variables.pop("PYTHONDONTWRITEBYTECODE", None)  # Each process would compile everything.
        types = [
            stack.enter_context(
                subprocess.Popen(
                    [python, "-m", "mypy", *options],
                    cwd=ROOT,
                    env=variables,
                    stdout=mypy_output,
                )
            )
            for options in type_checks(rest)
        ]
        command = pytest(python, [*in_memory, *selection(rest)])
        tests = stack.enter_context(subprocess.Popen(command, cwd=ROOT, env=variables))
        with patience((*types, tests)):
            if not any(process.wait() for process in types) and tests.poll() is None:
                print_line("mypy passed")
            if tests.wait():
                failed.append("pytest")
        if any(process.returncode for process in types):
            failed.append("mypy")
            mypy_output.seek(0)
            sys.stdout.write(mypy_output.read())
    return failed


def fuzz(python: str, arguments: Sequence[str]) -> int:
    """Run the randomised tests repeatedly with new seeds, and return the exit status.

    Stops at the first failing round or when the time limit is reached.
    """
    parser = ArgumentParser("dev.py fuzz", add_help=False, allow_abbrev=False)
    parser.add_argument("--minutes", type=float, default=FUZZ_MINUTES)
    wanted, rest = parser.parse_known_args(arguments)
    end = time.time() + 60 * wanted.minutes
    rounds = 0
    while not rounds or time.time() < end:
        rounds += 1
        seed = secrets.randbelow(_SEEDS)
        print_line(f"round {rounds}, seed {seed}")
        round_arguments = [
            "-m",
            "hypothesis or dice",
            f"{_SEED}={seed}",
            f"--until={end:.0f}",
            *rest,
        ]
        if status := offscreen(pytest(python, round_arguments), order_of_sets(round_arguments)):
            return status
    print_line(f"nothing found in {rounds} {'round' if rounds == 1 else 'rounds'}")
    return 0
