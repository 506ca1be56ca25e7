# SPDX-License-Identifier: Apache-2.0
"""Tests that pytest selects and isolates the tests without the help of dev.py."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = [pytest.mark.long, pytest.mark.linux_only("uses a Linux desktop's variables")]

ROOT = Path(__file__).parents[1]
QUICK_AND_LONG = """
import pytest

def test_quick(): pass

@pytest.mark.long
def test_long(): pass
"""
ISOLATED = """
import os
from PySide6.QtCore import QLocale

def test_isolated(qapp):
    assert qapp.platformName() == "offscreen"
    assert qapp.devicePixelRatio() == 1
    assert QLocale.system().name() == "C"
    assert not {"FORCE_COLOR", "XDG_CURRENT_DESKTOP", "AWS_PROFILE"} & set(os.environ)
"""


def run_pytest(folder, source, *arguments, **variables):
    """Run pytest in a project that has one test file, and return its output."""
    (folder / "pytest.ini").write_text("[pytest]\ntestpaths = test_one.py\nmarkers = long\n")
    (folder / "test_one.py").write_text(source)
    variables |= {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    return subprocess.run(
        [sys.executable, "-m", "pytest", *arguments],
        cwd=folder,
        env=os.environ | variables,
        stdout=subprocess.PIPE,
        text=True,
        check=False,
    ).stdout


@pytest.mark.parametrize("arguments", ["", "-x", "-p xdist.plugin -n 1"])
def test_long_tests_are_left_out_without_a_selection(tmp_path, arguments):
    output = run_pytest(tmp_path, QUICK_AND_LONG, "-p", "tests.selection", *arguments.split())
    assert "1 passed" in output
    assert "Use --long" in output


@pytest.mark.parametrize("arguments", ["--long", "test_one.py", "-k test_", "-m long", "--lf"])
def test_long_tests_run_if_requested_or_selected(tmp_path, arguments):
    options = ["-v", "-p", "tests.selection", *arguments.split()]
    output = run_pytest(tmp_path, QUICK_AND_LONG, *options)
    assert "test_long PASSED" in output
    assert "Use --long" not in output


def test_variables_of_a_desktop_do_not_reach_the_tests(tmp_path):
    output = run_pytest(
        tmp_path,
        ISOLATED,
        *("-p", "hypothesispytest", "-p", "pytest-qt", "-p", "tests.conftest"),
        QT_QPA_PLATFORM="wayland",
        QT_SCALE_FACTOR="2",
        LANGUAGE="de",
        LC_ALL="de_DE.UTF-8",
        FORCE_COLOR="1",
        XDG_CURRENT_DESKTOP="GNOME",
        AWS_PROFILE="work",
    )
    assert "1 passed" in output
