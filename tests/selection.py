# SPDX-License-Identifier: Apache-2.0
"""Leaves out the long tests, unless ``--long`` is given or tests are selected."""

import re
from pathlib import Path

import pytest

_QUICK = "not long"
_LONG_MODULE = re.compile(rb"^pytestmark = (?:\[[^]]*?)?pytest\.mark\.long\b", re.M)
_SELECTING_OPTIONS = ("--long", "-k", "-m", "--last-failed")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--long", action="store_true", help="Also run the tests marked as long")


def pytest_configure(config: pytest.Config) -> None:
    has_paths = config.args_source is not pytest.Config.ArgsSource.TESTPATHS
    has_options = any(config.getoption(name, None) for name in _SELECTING_OPTIONS)
    if not has_paths and not has_options:
        config.option.markexpr = _QUICK


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import a module in the quick run if all its tests are long."""
    if config.option.markexpr == _QUICK and collection_path.match("test_*.py"):
        return True if _LONG_MODULE.search(collection_path.read_bytes()) else None
    return None


def pytest_terminal_summary(terminalreporter, config: pytest.Config) -> None:
    if config.option.markexpr == _QUICK:
        terminalreporter.line("The long tests were left out. Use --long to run all tests.")
