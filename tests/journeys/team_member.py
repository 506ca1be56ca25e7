# SPDX-License-Identifier: Apache-2.0
"""Approvers who sign and combine bare tokens in their own windows."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import mkdtemp

from PySide6.QtWidgets import QAbstractButton, QSpinBox

from approver_gui.settings import AppFolders, load
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from tests.journeys.window_user import WindowUser
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.base_driver import drop_on
from tests.ui.stage import Stage

OPENSSL_VERIFIED = b"Verified OK\n"


def system_time():
    """Return the system time, which the embedded console also uses."""
    return datetime.now(UTC)


def import_key_and_sign(user, key, token):
    user.click_and_choose("Open a file", token)
    user.click("Use a key I already have")
    user.click_and_choose("PEM file or backup", key)
    user.type("New passphrase", PASSPHRASE)
    user.type("Repeat to confirm", PASSPHRASE)
    user.click("Import key")
    user.click("Approve")
    user.type("Passphrase", PASSPHRASE)
    user.click("Approve$")
    user.read("^(Signed|Approval saved)")


class TeamMember:
    """An approver with a home of their own."""

    def __init__(self, qtbot, folder, team, effort):
        folder.mkdir()
        self._qtbot = qtbot
        self._folder = folder
        self._team = team
        self._effort = effort
        self.days_passed = timedelta()
        self._start()

    def _start(self, keyring=None):
        home = AppFolders.under(self._folder / "home")
        self.stage = Stage(
            self._qtbot,
            Path(mkdtemp(dir=self._folder)),
            clock=lambda: system_time() + self.days_passed,
            home=home,
        )
        if keyring is not None:
            self.stage.keyring = keyring
            self.stage.context.settings = load(home.settings_file).settings
        self.user = WindowUser(self.stage.open_window(), self._effort, by_keyboard=False)

    def restart(self):
        self.close()
        self._start(self.stage.keyring)

    def close(self):
        self.stage.close()

    def check_screen(self, name):
        """Save a screenshot in the test's folder, and check that there is no warning."""
        self.user.settle()
        window = self.stage.window
        window.grab().save(str(self._folder.with_name(f"{name}-{self._folder.name}.png")))
        panels = (*window.findChildren(MessagePanel), *window.findChildren(MessageBar))
        kinds = {panel.property("panel") for panel in panels if panel.isVisible()}
        assert kinds <= {"good", "note"}, self.user.text

    def sign(self, token, day):
        if self.stage.context.inventory.key_infos:
            self.stage.choose(token)
            self.user.choose_from_menu("Open token files")
            self.user.find(QAbstractButton, "Approve")
            assert {it.mark for it in self.stage.page.state.findings} <= {"good", "note"}
            self.check_screen(f"day{day}-review")
            self.user.click("Approve")
            self.user.type("Passphrase", PASSPHRASE)
            self.user.click("Approve$")
            self.user.read("^(Signed|Approval saved)")
        else:
            import_key_and_sign(
                self.user, self._team.private / f"{self._folder.name}.key", token
            )
        self.check_screen(f"day{day}-signed")

    def combine(self, day):
        folder = self._team.folder
        before = set(folder.iterdir())
        self.user.choose_from_menu("Combine signatures")
        page = self.stage.controller.combine
        assert drop_on(page, folder)
        if day == 1:
            self.user.find(QSpinBox, "Approvals needed").stepUp()
        self.user.read("^3 of 3 approvals$")
        self.user.read(r"^Matches ann \(this computer\)")
        assert {row.line.mark for row in page.rows} == {"good", "key", "file"}, self.user.text
        self.user.click_and_accept("Save combined file")
        self.user.read("^--approval")
        self.check_screen(f"day{day}-combined")
        self.user.click("Requests")
        (saved,) = set(folder.iterdir()) - before
        return saved
