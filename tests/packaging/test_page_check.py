# SPDX-License-Identifier: Apache-2.0
"""Tests for the script that ``package --check`` uses to open every page."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from approver_gui.settings import AppFolders

ROOT = Path(__file__).parents[2]


def check_pages(home, *arguments):
    return subprocess.run(
        [sys.executable, ROOT / "packaging/deb/page_check.py", "--home", home, *arguments],
        env={**os.environ, "PYTHONPATH": str(ROOT), "QT_QPA_PLATFORM": "offscreen"},
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.long
def test_every_approver_page_is_opened(tmp_path):
    result = check_pages(tmp_path, "approver")
    assert result.returncode == 0, result.stderr
    assert result.stdout.split() == [
        "Requests",
        "Keys",
        "Journal",
        "Guide",
        "Settings",
        "About",
    ]


@pytest.mark.long
def test_page_check_opens_the_technical_details_of_a_given_token(tmp_path):
    token = ROOT / "resources/samples/user-service.unsigned.json"
    result = check_pages(tmp_path, "approver", "--token", token)
    assert result.returncode == 0, result.stderr
    assert "Review / technical details" in result.stdout.splitlines()


@pytest.mark.long
def test_coordinator_check_includes_nested_tabs_and_setup_pages(tmp_path):
    result = check_pages(tmp_path, "coordinator")
    assert result.returncode == 0, result.stderr
    tabs = {"Requests", "Team", "Evidence / Journal", "Evidence / Audit log"}
    setup = {"Set-up / Progress", "Set-up / Plan", "Set-up / Plan / NEW_AWS"}
    assert tabs | setup <= set(result.stdout.splitlines())


@pytest.mark.long
def test_unexpected_error_banner_fails_the_check(tmp_path):
    missing = tmp_path / "missing.cluster"
    result = check_pages(
        tmp_path, "coordinator", "--connect", f"embedded:{missing}", "--expect", "other"
    )
    assert result.returncode == 1
    assert "Error banner: " in result.stderr


@pytest.mark.long
def test_error_dialog_fails_the_check(tmp_path):
    settings_file = AppFolders.under(tmp_path).settings_file
    settings_file.parent.mkdir()
    settings_file.write_text("not JSON", "utf-8")
    result = check_pages(tmp_path, "approver")
    assert result.returncode == 1
    assert "Error dialog: " in result.stderr
