# SPDX-License-Identifier: Apache-2.0
"""Randomness in the tests, which is deterministic unless a seed is given.

Without a seed, Hypothesis derives its examples from each test's source, and the ``dice``
fixture is seeded with the test's name. ``--hypothesis-seed=N`` reseeds both, and the summary
then shows how to reproduce a failure. ``dev.py fuzz`` uses a new seed in every round.

The ``cases`` fixture lets slow tests run fewer cases when no seed is given.
"""

import random
import shlex
import time
from collections.abc import Iterable, Iterator
from functools import cache
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.internal import constants_ast
from hypothesis.internal.conjecture import providers

_SEED = "--hypothesis-seed"
OURS = sorted((Path(__file__).parents[1] / "approver_gui").rglob("*.py"))
_TIME_IS_OVER = "the time is over"
_FEW, _MANY = 30, 100
"""The number of examples per test, without and with a seed."""


def pytest_addoption(parser):
    parser.addoption(
        "--until",
        type=float,
        metavar="TIME",
        help="Skip tests that have not begun by then (seconds since 1970), "
        "and take the files in an order drawn by the seed",
    )


def pytest_configure(config):
    config.addinivalue_line("markers", "dice: Tests that draw from the fixture dice.")
    seed = config.getoption(_SEED)
    settings.register_profile(
        "suite",
        deadline=None,
        database=None,
        derandomize=seed is None,
        max_examples=_MANY if seed else _FEW,
        print_blob=True,
        suppress_health_check=[HealthCheck.too_slow],  # a busy machine must not fail a test
    )
    settings.load_profile("suite")
    constants = constants_of_ours if seed else constants_ast.Constants
    # Hypothesis also draws constants from whichever modules are already loaded, which would
    # make a test depend on the tests before it.
    providers._get_local_constants = cache(constants)


def constants_in(paths: Iterable[Path]) -> Iterator[object]:
    """Yield the constants in Python files, using cached bytecode if available."""
    left = [SourceFileLoader(path.stem, str(path)).get_code(path.stem) for path in paths]
    while left:
        constant = left.pop()
        if isinstance(constant, CodeType):
            left += constant.co_consts
        elif isinstance(constant, tuple | frozenset):
            left += constant
        else:
            yield constant


def constants_of_ours():
    """Return the numbers and strings in the source, as candidate test values."""
    visitor = constants_ast.ConstantVisitor(limit=False)
    for constant in constants_in(OURS):
        visitor._add_constant(constant)
    return visitor.constants


def pytest_collection_modifyitems(config, items):
    for item in items:
        if "dice" in getattr(item, "fixturenames", ()):
            item.add_marker("dice")
    if config.getoption("--until"):
        drawn = random.Random(config.getoption(_SEED))
        places = {path: drawn.random() for path in sorted({item.path for item in items})}
        items.sort(key=lambda item: places[item.path])


def pytest_runtest_setup(item):
    end = item.config.getoption("--until")
    if end and time.time() > end:
        pytest.skip(_TIME_IS_OVER)


@pytest.fixture
def dice(request):
    """A random generator for one test. Its seed is shown if the test fails."""
    seed = f"{request.config.getoption(_SEED) or 0} {request.node.nodeid}"
    print(f"dice: {seed}")  # noqa: T201
    return random.Random(seed)


@pytest.fixture
def cases(request):
    """Return a function that chooses how many cases a slow test runs.

    The function returns its first argument if ``--hypothesis-seed`` was given, and otherwise
    its second.
    """
    is_search = request.config.getoption(_SEED) is not None
    return lambda all_of_them, usually: all_of_them if is_search else usually


def pytest_terminal_summary(terminalreporter, config):
    seed = config.getoption(_SEED)
    failed = [report.nodeid for report in terminalreporter.stats.get("failed", ())]
    if seed and failed:
        terminalreporter.section("the same again")
        for name in failed:
            command = ("python3", "packaging/dev.py", "test", f"{_SEED}={seed}", name)
            terminalreporter.line(shlex.join(command))
