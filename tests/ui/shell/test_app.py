# SPDX-License-Identifier: Apache-2.0
"""Tests that the application opens its window and the files given as arguments."""

import subprocess
import sys
from pathlib import Path

import pytest

from approver_gui.settings import LoadResult, Settings
from approver_gui.ui.approver.window import MainWindow
from approver_gui.ui.controls.theme import LIGHT, colours
from approver_gui.ui.shell.app import catch_bugs, open_window, platform_error
from tests.builders import a_file

ROOT = Path(__file__).parents[3]


def test_loadable_platform_plugin_reports_no_error():
    for asked in ("offscreen:size=800x600", "nobodys;offscreen", ""):
        assert platform_error({"QT_QPA_PLATFORM": asked}) == ""


@pytest.mark.long
def test_windows_can_open_on_left_and_right_half_of_screen(qapp):
    loaded = LoadResult(Settings(appearance="light", language="en"), None)
    for half in ("left", "right"):
        window = open_window(qapp, loaded, MainWindow, half)
        assert (window.isVisible(), colours()) == (True, LIGHT)
        screen = window.screen().availableGeometry()
        assert window.width() == max(screen.width() // 2, window.minimumWidth())
        assert (window.x() > screen.center().x() - 2) == (half == "right")
        window.close()
        window.deleteLater()


def test_uncaught_exception_is_shown_and_application_continues(approver, capsys):
    previous_hook = sys.excepthook
    catch_bugs(approver.window)
    try:
        sys.excepthook(ValueError, ValueError("late"), None)
    finally:
        sys.excepthook = previous_hook
    (box,) = [
        child for child in approver.window.children() if "MessageBox" in type(child).__name__
    ]
    assert "ValueError" in box.detailedText()
    assert "late" not in box.detailedText()
    assert "ValueError: late" in capsys.readouterr().err
    box.close()


@pytest.mark.long
@pytest.mark.parametrize(
    ("how", "code", "message"), [("open", 0, ""), ("fail", 1, "the window cannot be made")]
)
def test_process_opens_file_and_exits_with_its_window(tmp_path, how, code, message):
    request = tmp_path / "request.json"
    request.write_bytes(a_file())
    command = [sys.executable, "-m", "tests.ui.window_child", tmp_path / "home", how, request]
    done = subprocess.run(
        command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=60
    )
    assert done.returncode == code, done.stderr
    assert message in done.stderr
    assert ("Traceback" in done.stderr) == (how == "fail")
