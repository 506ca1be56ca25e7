# SPDX-License-Identifier: Apache-2.0
"""Garbage is collected in the windows' thread only."""

import subprocess
import sys

import pytest

PROGRAM = """
import threading, weakref
from PySide6.QtCore import QObject, QTimer
from approver_gui.ui.controls.theme import new_app

app = new_app("collector", "-platform", "offscreen")
kept = []

def report():
    print(threading.current_thread().name)
    QTimer.singleShot(0, app.quit)

class Cycle:
    pass

cycle = Cycle()
cycle.own, cycle.part = cycle, QObject()
weakref.finalize(cycle, report).atexit = False
del cycle
job = threading.Thread(target=lambda: kept.extend([] for _ in range(300_000)), name="job")
job.start()
job.join()
app.exec()
"""


@pytest.mark.long
def test_garbage_is_not_collected_by_a_job_but_by_the_event_loop():
    command = [sys.executable, "-c", PROGRAM]
    result = subprocess.run(command, capture_output=True, text=True, check=True, timeout=120)
    assert result.stdout.split() == ["MainThread"]
