# SPDX-License-Identifier: Apache-2.0
"""Tests that a folder of the home that cannot be read does not count as empty."""

from pathlib import Path

import pytest

from tests.app_process import run_python
from tests.cli.codes import DONE, FILE

pytestmark = pytest.mark.linux_only("creating a link needs a privilege on Windows")

# Runs the application as if it had a screen, and prints and closes its first dialog.
_WITH_SCREEN = """
import sys
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QLabel
from approver_gui.app import main
def answer():
    dialog = QApplication.activeModalWidget()
    print(*(label.text() for label in dialog.findChildren(QLabel)))
    dialog.close()
def platform_name():
    QTimer.singleShot(0, answer)
    return "xcb"
QApplication.platformName = platform_name
sys.exit(main(sys.argv[1:]))
"""


@pytest.mark.parametrize("name", ["data/signatures", "data/keys", "state/history"])
@pytest.mark.parametrize("is_linked", [False, True])
def test_closed_folder_is_a_file_error(console, token_file, close_folder, name, is_linked):
    folder = console.home / name
    close_folder(target := token_file.with_name("volume") if is_linked else folder)
    if is_linked:
        folder.parent.mkdir(parents=True)
        folder.symlink_to(target)
    ended = console.run("inspect", token_file)
    assert (ended.code, ended.out, str(folder) in ended.err) == (FILE, "", True)
    assert ("chown -R" in ended.err, "chmod" in ended.err) == (True, False)


def test_folders_that_the_program_does_not_name_are_not_listed(keyed_console, close_folder):
    close_folder(keyed_console.places.keys_folder / "lost+found")
    close_folder(keyed_console.places.data / "lost+found")
    ended = keyed_console.run("keys", "list")
    assert (ended.code, "mine" in ended.out) == (DONE, True)


def link_history_to_a_missing_drive(console) -> Path:
    console.places.state.mkdir(parents=True)
    (link := console.places.state / "history").symlink_to(console.home / "not mounted")
    return link


def test_broken_link_is_a_file_error(console, token_file):
    link = link_history_to_a_missing_drive(console)
    ended = console.run("inspect", token_file)
    assert (ended.code, str(link) in ended.err) == (FILE, True)


def test_broken_link_to_the_data_names_its_target_and_the_remedy(console, tmp_path):
    console.home.mkdir(exist_ok=True)
    console.places.data.symlink_to(target := tmp_path / "volume" / "data")
    ended = console.run("keys", "list")
    message = " ".join(ended.err.split())
    assert ended.code == FILE
    assert f"{console.places.data} is a link to {target}, which is missing." in message
    assert "Connect and mount the drive" in message


@pytest.mark.long
@pytest.mark.parametrize("options", [(), ("--coordinator",)])
def test_window_shows_the_error_in_a_dialog(console, options):
    link, home = link_history_to_a_missing_drive(console), console.home
    done = run_python(
        _WITH_SCREEN, "--home", home, *options, home=home, QT_QPA_PLATFORM="offscreen"
    )
    shown = done.stdout.decode().replace("\u200b", "")
    assert (done.returncode, str(link) in shown) == (FILE, True), done.stderr
