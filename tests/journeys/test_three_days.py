# SPDX-License-Identifier: Apache-2.0
"""A 3-of-4 team signs a token on three days, in one folder and with the same file names.

Two of ann, ben and cat sign in their windows, dan signs with OpenSSL, and ann combines.
"""

import shutil
from contextlib import ExitStack, closing
from datetime import timedelta
from pathlib import Path
from tempfile import mkdtemp

import pytest
from PySide6.QtWidgets import QAbstractButton, QSpinBox

from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.settings import AppFolders, load
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from tests.journeys.manual_team import ManualTeam
from tests.journeys.test_plain_job import VERIFIED, import_key_and_sign, now
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.base_driver import drop_on
from tests.ui.stage import Stage

pytestmark = [
    pytest.mark.linux_only("the embedded console needs a terminal"),
    pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl"),
    pytest.mark.long,
]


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
            clock=lambda: now() + self.days_passed,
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
        if self.stage.context.inventory.cards:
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


def set_clocks(team, members, days_passed):
    with closing(Cluster.open(team.cluster)) as cluster:
        cluster.set_fault(Fault(FaultKind.CLOCK_SKEW, days_passed.total_seconds()))
    for member in members:
        member.days_passed = days_passed


@pytest.mark.parametrize("restarts", [False, True], ids=["left open", "restarted"])
def test_third_day_is_as_easy_as_the_first(qtbot, tmp_path, restarts):
    effort = Effort()
    clicks = []
    with ExitStack() as stack:
        team = stack.enter_context(
            closing(ManualTeam(tmp_path, ("ann", "ben", "cat", "dan"), 3))
        )
        (team.folder / "ann.pub").unlink()
        ann, ben, cat = (
            stack.enter_context(closing(TeamMember(qtbot, tmp_path / name, team, effort)))
            for name in ("ann", "ben", "cat")
        )
        for day, colleague in enumerate((ben, cat, ben), 1):
            effort.clicks.clear()
            token = team.request_token()
            ann.sign(token, day)
            colleague.sign(token, day)
            team.sign_with_openssl("dan", token)
            assert team.verify(team.execute(ann.combine(day))) == VERIFIED
            clicks.append(len(effort.clicks))
            if restarts:
                ann.restart()
                colleague.restart()
            set_clocks(team, (ann, ben, cat), timedelta(days=day))
    assert clicks[2] <= min(clicks[0], 13)
