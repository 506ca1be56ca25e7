# SPDX-License-Identifier: Apache-2.0
"""Runs the application in a child process, and checks the modules that it loads."""

import json
import subprocess
import sys

from approver_gui.cli.allowed_modules import is_allowed
from approver_gui.cli.exit_codes import ExitCode
from tests.cli.console import ROOT, bare_environment

# Runs the application, polls a file and closes the windows once it contains a given text.
# A timer polls, because a Qt call in another thread can crash PySide (see CONTRIBUTING.md).
_CLOSED_AT = """
import faulthandler, json, pathlib, sys
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication
file, wanted, missing, *argv = sys.argv[1:]
file = pathlib.Path(file)
if missing:
    sys.modules[missing] = None
from approver_gui.app import main
faulthandler.enable()
def poll():
    if file.exists() and wanted.encode() in file.read_bytes():
        QApplication.closeAllWindows()
    else:
        QTimer.singleShot(20, poll)
def run(_app, run_event_loop=QApplication.exec):
    QTimer.singleShot(20, poll)
    return run_event_loop()
QApplication.exec = run
code = main(argv)
print(json.dumps(sorted(sys.modules)))
sys.exit(code)
"""


def run_python(source, *argv, home, **environ):
    return subprocess.run(
        [sys.executable, "-c", source, *map(str, argv)],
        capture_output=True,
        check=False,
        cwd=ROOT,
        timeout=60,
        env={**bare_environment(home), **environ},
    )


def run_window_until(home, file, wanted, *arguments, missing=""):
    """Run the application until ``file`` contains ``wanted``, then close its window."""
    argv = (file, wanted, missing, "--home", home, *arguments)
    done = run_python(_CLOSED_AT, *argv, home=home, QT_QPA_PLATFORM="offscreen")
    assert (done.returncode, b"Traceback" in done.stderr) == (ExitCode.DONE, False), done.stderr
    return {*json.loads(done.stdout.splitlines()[-1])}


def unlisted_modules(modules):
    """Return the project's modules that are not on the allow-list, sorted."""
    names = (name.partition(".") for name in modules)
    return sorted({it for top, _, it in names if top == "approver_gui" and not is_allowed(it)})
