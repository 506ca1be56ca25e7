# SPDX-License-Identifier: Apache-2.0
"""Tests for selecting and running the tests that run on Windows."""

import sys
from pathlib import Path

import pytest
from windows import tests as windows_tests

from tests.systems import reason_to_leave_out

ROOT = Path(__file__).parents[2]
LINUX_ONLY_MARK = "pytestmark = pytest.mark.linux_only("


def test_every_listed_windows_test_path_exists():
    assert [name for name in windows_tests.CORE if not (ROOT / name).exists()] == []


def test_every_linux_only_module_gives_a_reason():
    texts = [path.read_text("utf-8") for path in (ROOT / "tests").rglob("test_*.py")]
    reasons = [reason_to_leave_out(text) for text in texts if f"\n{LINUX_ONLY_MARK}" in text]
    assert reasons
    assert all(reasons)


@pytest.mark.parametrize(
    ("module", "reason"),
    [
        ("import pytest\n", ""),
        (f'import fcntl\n\n{LINUX_ONLY_MARK}"it has locks")\n', "it has locks"),
        (f'{LINUX_ONLY_MARK}\n    "a long reason"\n)\n', "a long reason"),
        ('pytestmark = [\n    pytest.mark.long,\n    pytest.mark.linux_only("a"),\n]\n', "a"),
        ('pytestmark = [pytest.mark.long]\n@pytest.mark.linux_only("one test")\n', ""),
        ('@pytest.mark.linux_only("one test")\n', ""),
    ],
)
def test_linux_only_reason_is_read_without_importing_module(module, reason):
    assert reason_to_leave_out(module) == reason


@pytest.mark.parametrize(
    ("code", "failed"),
    [("", []), ("sys.exit(1)", ["Windows"]), ("os.abort()", ["Windows"])],
)
def test_windows_check_fails_on_test_failures_and_crashes(code, failed):
    command = [sys.executable, "-c", f"import os, sys; {code}"]
    assert windows_tests.check_in_time(command) == failed


def test_windows_check_fails_after_timeout(capfd):
    endless = [sys.executable, "-c", "import signal; signal.pause()"]
    assert windows_tests.check_in_time(endless, 0.1) == ["Windows"]
    assert "did not finish within" in capfd.readouterr().err
