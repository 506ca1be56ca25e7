# SPDX-License-Identifier: Apache-2.0
"""Drives the approver's window through key generation and the approval of a sample token.

The benchmarks and the network test use it. It imports none of the coordinator's modules.
"""

import secrets
import sys
from collections.abc import Callable
from datetime import datetime
from pathlib import Path

from PySide6.QtWidgets import QApplication

from approver_gui.airgap import Airgap
from approver_gui.features.rehearsal.ui.window_driver import WindowDriver
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.states import TokenSaved
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore, no_keyring
from approver_gui.settings import AppFolders, load
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.keys.dialogs import NewKeyDialog, NewKeyStepsDialog
from approver_gui.ui.approver.review.dialogs import ApproveDialog
from approver_gui.ui.approver.window import ApproverController, MainWindow
from approver_gui.ui.shell.app import open_window
from approver_gui.ui.shell.window import HEIGHT, WIDTH

SAMPLE = "user-service.unsigned.json"
USER = "officer2"


class Rehearsal:
    """An approver window that is driven as a user would use it.

    Args:
        app: The application.
        home: An empty folder for the keys, journal and files.
        clock: Returns the current timezone-aware time.
    """

    def __init__(self, app: QApplication, home: Path, clock: Callable[[], datetime]) -> None:
        self.app = app
        self.home = home
        self.hand = WindowDriver(app)
        self.clock = clock
        self.places = AppFolders.under(home)
        self.journal = Journal(self.places.journal_file, clock)
        self.store = KeyStore(self.places.keys_folder, no_keyring, clock)
        self.passphrase = "-".join(secrets.token_hex(3) for _ in range(4))
        loaded = load(self.places.settings_file)
        self.window = open_window(app, loaded, MainWindow)
        self.window.resize(WIDTH, HEIGHT)  # the offscreen platform's screen is smaller
        context = ApproverContext(
            places=self.places,
            settings=loaded.settings,
            store=self.store,
            journal=self.journal,
            clock=clock,
        )
        context.has_backups = True
        self.controller = ApproverController(self.window, context, lambda: Airgap(()))

    def make_key(self) -> None:
        """Generate the rehearsal key using the dialog."""
        self.hand.wait(lambda: self.controller.context.keys_known, "the list of keys")
        self.hand.wait_for_painting()
        self.controller.at_keys().make_key()
        dialog = self.hand.dialog(self.window, NewKeyDialog)
        dialog.name.setText("rehearsal")
        dialog.passphrase.first.setText(self.passphrase)
        dialog.passphrase.again.setText(self.passphrase)
        dialog.alone.setChecked(True)
        self.hand.wait_for_painting()
        dialog.primary.click()
        steps_dialog = self.hand.dialog(self.window, NewKeyStepsDialog)
        self.hand.wait_for_painting()
        steps_dialog.close()
        self.hand.wait_for_painting()

    def approve(self, token: Path) -> TokenSaved:
        """Open, review and sign a token, and save the signed file."""
        page = self.controller.approve
        self.controller.open_files([token])
        self.hand.wait(lambda: isinstance(page.state, TokenOpened), "the token to open")
        self.hand.wait_for_painting()
        page.review.approve.click()
        dialog = self.hand.dialog(self.window, ApproveDialog)
        dialog.username.setText(USER)
        dialog.role.setCurrentText("admin")
        dialog.reason.setText("Rehearsal with a published sample")
        dialog.passphrase.setText(self.passphrase)
        self.hand.wait_for_painting()
        dialog.primary.click()
        self.hand.wait(lambda: isinstance(page.state, TokenSaved), "the signed file")
        self.hand.wait_for_painting()
        if not isinstance(page.state, TokenSaved):
            sys.exit("Nothing was saved")
        return page.state

    def review_evidence(self) -> None:
        """Show the journal."""
        self.controller.select_page(2)
        page = self.controller.journal
        self.hand.wait(lambda: not page.worker.is_busy, "the journal")
        self.hand.wait_for_painting()
