# SPDX-License-Identifier: Apache-2.0
"""Tests that any one member of a team can adopt the program while the others change nothing.

The limits on clicks and words count a file choice as two clicks besides its button.
"""

import base64
import json
import shutil

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel

from tests.journeys.manual_team import APPROVERS, PASSWORD, ManualTeam, start_cli
from tests.journeys.setup_computers import CoordinatorComputer
from tests.journeys.team_member import OPENSSL_VERIFIED, import_key_and_sign, system_time
from tests.journeys.window_user import Effort, WindowUser, plain
from tests.ui.stage import Stage

pytestmark = [
    pytest.mark.linux_only("the embedded console needs a terminal"),
    pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl"),
]


class CountingUser(WindowUser):
    """A user who also counts the words on every screen, and each unchanged text only once."""

    def __init__(self, driver):
        self.effort, self._texts, self._file_choices = Effort(), set(), 0
        super().__init__(driver, self.effort, by_keyboard=False)

    @property
    def clicks(self):
        return len(self.effort.clicks) + self._file_choices

    @property
    def words(self):
        self._read_screen()
        return sum(any(map(str.isalnum, word)) for text in self._texts for word in text.split())

    def _read_screen(self):
        widgets = (*self.front.findChildren(QLabel), *self.front.findChildren(QAbstractButton))
        self._texts.update(plain(widget.text()) for widget in widgets if widget.isVisible())

    def click(self, label, index=0):
        self.find(QAbstractButton, label, index)
        self._read_screen()
        super().click(label, index)

    def click_and_choose(self, label, *paths, index=0):
        self._file_choices += 1
        super().click_and_choose(label, *paths, index=index)


@pytest.fixture
def team(tmp_path):
    team = ManualTeam(tmp_path)
    yield team
    team.close()


@pytest.fixture
def new_computer(qtbot, tmp_path):
    """Return a function that opens the approver's window on a computer without keys."""
    computers = []

    def open_window(name):
        (tmp_path / name).mkdir()
        computers.append(Stage(qtbot, tmp_path / name, clock=system_time).open_window())
        return CountingUser(computers[-1])

    yield open_window
    for computer in computers:
        computer.close()


def combine(user, files, out, save="Save"):
    user.click("Combine signatures")
    user.click_and_choose("Add files", *files)
    user.click_and_choose(save, out)
    user.read(f"^--approval .*{out.name}\\s+The file works only in the cloudhsm-cli session")


def test_only_one_approver_uses_the_program(team, new_computer):
    token, ann = team.request_token(), new_computer("ann")

    import_key_and_sign(ann, team.private / "ann.key", token)

    ann.read("Send this file to cus")
    assert ann.clicks <= 10
    assert ann.words <= 500
    ann.click("If the token file is edited")
    ann.click("Copy this entry")
    from_ben = team.sign_with_openssl("ben", token, as_base64=True).read_text()
    edited = json.loads(token.read_text())
    edited["signatures"] = [
        json.loads(QApplication.clipboard().text()),
        {"username": "ben", "role": "crypto-user", "signature": from_ben.replace("\n", "")},
    ]
    token.write_text(json.dumps(edited))
    assert team.verify(team.execute(token)) == OPENSSL_VERIFIED


def test_only_the_custodian_uses_the_program_with_public_keys(team, new_computer):
    token, cus, out = team.request_token(), new_computer("cus"), team.folder / "approved.json"
    signatures = (
        team.sign_with_openssl("ann", token),
        team.sign_with_openssl("ben", token, as_base64=True),
    )
    keys = (team.folder / f"{name}.pub" for name in APPROVERS)

    combine(cus, (token, *signatures, *keys), out, "Save combined file")

    assert {"Matches ann.pub", "Matches ben.pub"} <= set(cus.text.splitlines())
    assert cus.clicks <= 7
    assert team.verify(team.execute(out)) == OPENSSL_VERIFIED


def test_only_the_custodian_uses_the_program_without_public_keys(team, new_computer):
    token, cus, out = team.request_token(), new_computer("cus"), team.folder / "approved.json"
    signatures = (team.sign_with_openssl(name, token) for name in APPROVERS)

    combine(cus, (token, *signatures), out, "Save with 2 not verified")

    assert cus.text.count("Not verified: no public key") == 2
    assert cus.clicks <= 7
    assert cus.words <= 200
    assert team.verify(team.execute(out)) == OPENSSL_VERIFIED


def test_everybody_uses_the_program(qtbot, tmp_path, team, new_computer):
    team.close()
    (drive := tmp_path / "drive").mkdir()
    computer = CoordinatorComputer(qtbot, tmp_path / "cus", system_time)
    computer.open_hsm = start_cli
    computer.open_window()
    try:
        cus = CountingUser(computer)
        cus.click("Connect to a cluster")
        cus.click("Embedded cluster")
        cus.click_and_choose("Choose", team.cluster)
        cus.click("Connect$")
        cus.select("User", "cus")
        cus.type("Password", PASSWORD, enter=True)
        before = cus.clicks
        cus.click("First use")
        cus.click_and_choose("Add files", *(team.folder / f"{name}.pub" for name in APPROVERS))
        cus.click("I compared")
        cus.click("Add 2 keys")
        assert cus.clicks - before <= 6
        cus.select("Key", "release")
        cus.click_and_choose("Choose files", team.payload)
        cus.click("Request token")
        cus.click_and_choose("Copy to USB drive", drive)
        (token,) = (it for it in drive.rglob("*.json") if not it.match("*.sheet.json"))
        for name in APPROVERS:
            import_key_and_sign(new_computer(name), team.private / f"{name}.key", token)
        cus.click("Sign with release")
        cus.read("Signed and verified")
        cus.click("Save to drive")
        (signature,) = drive.rglob("*.sig.b64")
    finally:
        computer.close()
    assert team.verify(base64.b64decode(signature.read_bytes())) == OPENSSL_VERIFIED
