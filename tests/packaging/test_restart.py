# SPDX-License-Identifier: Apache-2.0
"""Tests for how ``dev.py`` finds the required Python if an older one starts it."""

import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from tooling.python_version import PYTHON
from windows import conda_source

ROOT = Path(__file__).parents[2]
PRETEND_OLDER = """
import runpy, sys
sys.version_info = (3, int(sys.argv.pop(1)), 0)
sys.argv[0] = "packaging/dev.py"
sys.path.insert(0, "packaging")
runpy.run_path(sys.argv[0], run_name="__main__")
"""
pytestmark = pytest.mark.linux_only("dev.py needs Linux")


def run_help(minor, programs, root=ROOT, **variables):
    """Run ``dev.py help`` as an older Python, with only the folder ``programs`` on the PATH."""
    command = [sys.executable, "-c", PRETEND_OLDER, str(minor), "help"]
    environment = {**os.environ, "PATH": str(programs), **variables}
    return subprocess.run(
        command, cwd=root, env=environment, capture_output=True, text=True, check=False
    )


def add_python(folder, script):
    path = folder / f"python{PYTHON}"
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)


def test_older_python_restarts_with_the_required_one_on_the_path(tmp_path):
    add_python(tmp_path, f'exec {shlex.quote(sys.executable)} "$@"')

    result = run_help(9, tmp_path)

    assert (result.returncode, result.stderr) == (0, "")
    assert result.stdout.startswith("python3 packaging/dev.py COMMAND")


@pytest.mark.parametrize("has_broken_shim", [False, True])
def test_python_that_cannot_download_explains_how_to_install(tmp_path, has_broken_shim):
    if has_broken_shim:
        add_python(tmp_path, "exit 127")

    result = run_help(9, tmp_path)

    assert result.returncode == 1
    assert f"install Python {PYTHON} with your package manager" in result.stderr


@pytest.mark.skipif(os.uname().machine != "x86_64", reason="Python is pinned only for x86_64")
def test_failed_download_explains_how_to_install(tmp_path):
    ignored = shutil.ignore_patterns("__pycache__")
    shutil.copytree(ROOT / "packaging", tmp_path / "packaging", ignore=ignored)
    (tmp_path / "approver_gui").symlink_to(ROOT / "approver_gui")

    result = run_help(12, tmp_path, tmp_path, PIP_NO_INDEX="1", PIP_FIND_LINKS=str(tmp_path))

    assert result.returncode == 1
    assert f"downloading Python {PYTHON}." in result.stderr
    assert f"install Python {PYTHON} with your package manager" in result.stderr


@pytest.mark.parametrize("lock", [conda_source.LINUX_LOCK, conda_source.COMPILER_LOCK])
def test_every_package_of_a_downloaded_python_is_pinned_by_hash(lock):
    _title, *lines = lock.read_text("utf-8").splitlines()
    assert len(conda_source.locked("\n".join(lines))) == len(lines) > 1
