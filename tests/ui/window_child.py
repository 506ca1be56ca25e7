# SPDX-License-Identifier: Apache-2.0
"""Run the application's window in this process until it has opened a file.

Usage: ``python -m tests.ui.window_child HOME HOW FILE``. HOW is ``open``, or ``fail`` to
make creating the window fail. The exit code is the application's.
"""

import sys
from pathlib import Path

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication

from approver_gui.airgap import Airgap
from approver_gui.features.rehearsal.ui.window_driver import WindowDriver
from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore
from approver_gui.settings import AppFolders, LoadResult, Settings
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.window import ApproverController, MainWindow
from approver_gui.ui.shell.app import run
from tests.keys.stand_ins import FAST_ARGON2, Clock, raise_no_keyring

PLACES = AppFolders.under(Path(sys.argv[1]))
SETTINGS = Settings(appearance="light", language="en")


def make() -> MainWindow:
    if sys.argv[2] == "fail":
        raise RuntimeError("the window cannot be made")
    window, clock = MainWindow(), Clock()
    store = KeyStore(PLACES.keys_folder, raise_no_keyring, clock, FAST_ARGON2)
    journal = Journal(PLACES.journal_file, clock)
    context = ApproverContext(
        places=PLACES, settings=SETTINGS, store=store, journal=journal, clock=clock
    )
    ApproverController(window, context, lambda: Airgap(()))
    return window


def leave(window: MainWindow) -> None:
    page = window.controller.approve
    driver = WindowDriver(QApplication.instance())
    driver.wait(lambda: isinstance(page.state, TokenOpened), "the token to open")
    window.close()


sys.exit(
    run(
        loaded=LoadResult(SETTINGS, None),
        make=make,
        files=[Path(sys.argv[3])],
        shown=lambda window: QTimer.singleShot(0, window, lambda: leave(window)),
    )
)
