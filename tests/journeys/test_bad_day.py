# SPDX-License-Identifier: Apache-2.0
"""Tests that the coordinator's page stays true and calm while one thing after another fails."""

import re
import shutil
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest
from PySide6.QtWidgets import QPushButton

from tests.journeys.manual_team import APPROVERS, PASSWORD, ManualTeam
from tests.journeys.setup_computers import CoordinatorComputer
from tests.journeys.window_user import Effort, WindowUser, plain
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.stage import Stage

pytestmark = [
    pytest.mark.linux_only("the embedded console needs a terminal"),
    pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl"),
]
REASON = "The release notes are missing"
FACTS = {
    "wrong password": r"password.*(incorrect|wrong|not correct)|(incorrect|wrong).*password",
    "unsent": r"not been copied",
    "sent": r"The token is saved in",
    "token only": r"only the token|not the sheet",
    "expired": r"expired",
    "late": r"(previous|earlier) token|does not count",
    "headline": r"^Rejected by ann$",
    "rejected": r"rejected(?! by ann$)",
    "reason": REASON,
    "lost": r"session.*(lost|ended)",
    "not executed": r"Nothing was executed",
    "signed": r"Signed and verified",
}
"""The patterns of the labels that state each fact."""


class BadDay:
    """The coordinator cus and the approver ann use the program. ben uses OpenSSL."""

    def __init__(self, qtbot, folder):
        self.team = ManualTeam(folder)
        self.team.close()
        self.drive = folder / "drive"
        self.drive.mkdir()
        self.shift = timedelta()
        self.computer = CoordinatorComputer(qtbot, folder / "cus", self.now)
        self.computer.open_window()
        self.computer.window.resize(1366, 768)
        self.cus = WindowUser(self.computer, Effort(), by_keyboard=False)
        (folder / "ann").mkdir()
        self.laptop = Stage(qtbot, folder / "ann", clock=self.now).open_window()
        self.ann = WindowUser(self.laptop, Effort(), by_keyboard=False)

    def now(self):
        return datetime.now(UTC) + self.shift

    def token(self, number):
        pattern = f"*/*-token-{number}.json"
        return self.cus.wait(lambda: next(self.drive.glob(pattern), None), pattern)

    def expect(self, *facts, blue):
        """Check that the window states exactly these facts, each once, and the blue button."""
        self.cus.settle()
        window = self.computer.window
        lines = self.cus.text.splitlines()
        stated = Counter(
            fact
            for fact, pattern in FACTS.items()
            for line in lines
            if re.search(pattern, line, re.IGNORECASE)
        )
        assert stated == Counter(facts), lines
        sentences = Counter(it for line in lines for it in re.split(r"\. |\.$", line))
        assert not [it for it, count in sentences.items() if count > 1 and it.count(" ") > 2]
        buttons = (it for it in window.findChildren(QPushButton) if it.isVisible())
        primary = [it for it in buttons if it.property("role") == "primary" and it.isEnabled()]
        assert len(primary) == (1 if blue else 0)
        assert all(plain(it.text()).startswith(blue) for it in primary)


@pytest.fixture
def day(qtbot, tmp_path):
    day = BadDay(qtbot, tmp_path)
    yield day
    day.laptop.close()
    day.computer.close()


def log_in_at_the_second_attempt(day):
    cus = day.cus
    cus.click("Connect to a cluster")
    cus.click("Embedded cluster")
    cus.click_and_choose("Choose", day.team.cluster)
    cus.click("Connect$")
    cus.select("User", "cus")
    cus.type("Password", "not-the-password", enter=True)
    cus.type("Password", PASSWORD)
    day.expect("wrong password", blue="Log in")
    cus.click("Log in$")
    cus.click("First use")
    cus.click_and_choose("Add files", *(day.team.folder / f"{name}.pub" for name in APPROVERS))
    cus.click("I compared")
    cus.click("Add 2 keys")


def send_the_first_token(day):
    day.cus.select("Key", "release")
    day.cus.click_and_choose("Choose files", day.team.payload)
    day.cus.click("Request token")
    day.expect("unsent", blue="Copy to")
    day.cus.click_and_choose("Copy to USB drive", day.drive)
    day.expect("sent", blue="Add replies")


def approve_as_ann(day):
    day.ann.click("Approve")
    day.ann.type("Passphrase", PASSPHRASE)
    day.ann.click("Approve$")
    day.ann.read("^(Signed|Approval saved)")


def expire_with_one_approval(day):
    """Return ben's signature, which he has not delivered in time."""
    ann = day.ann
    ann.click_and_choose("Open a file", day.token(1))
    ann.click("Use a key I already have")
    ann.click_and_choose("PEM file or backup", day.team.private / "ann.key")
    ann.type("New passphrase", PASSPHRASE)
    ann.type("Repeat to confirm", PASSPHRASE)
    ann.click("Import key")
    approve_as_ann(day)
    day.cus.read("1 of 2 approvals")
    day.expect("sent", blue="Add replies")
    copy = shutil.copy(day.token(1), day.team.private / "token.json")
    day.shift += timedelta(minutes=11)
    day.cus.read("Token expired")
    day.expect("expired", "not executed", blue="Request new token")
    return day.team.sign_with_openssl("ben", copy)


def receive_a_late_signature_and_a_rejection(day, late):
    day.cus.click("Request new token")
    shutil.copy(late, day.token(2).parent)
    day.cus.read("Signed the previous token")
    day.expect("sent", "late", blue="Add replies")
    day.laptop.window.open_files([day.token(2)])
    day.ann.click("Reject")
    day.ann.type("Reason", REASON)
    day.ann.type("Passphrase", PASSPHRASE)
    day.ann.click("(Reject|Sign)")
    day.cus.read(REASON)
    day.expect("headline", "late", "rejected", "reason", blue="Send a corrected file")
    day.team.sign_with_openssl("ben", day.token(2))
    day.cus.read("1 of 2 approvals")
    day.expect("headline", "token only", "rejected", "reason", blue="Send a corrected file")


def lose_the_session(day):
    day.computer.disconnect()
    day.shift += timedelta(seconds=10)
    day.cus.find(QPushButton, "Log in again")
    day.expect("lost", "not executed", "rejected", "reason", blue="Log in again")
    day.cus.click("Log in again")
    day.cus.type("Password", PASSWORD, enter=True)
    day.expect("not executed", "rejected", "reason", blue="Send a corrected file")


def test_each_fact_is_stated_once_and_only_while_it_is_true(day):
    log_in_at_the_second_attempt(day)
    send_the_first_token(day)
    late = expire_with_one_approval(day)
    receive_a_late_signature_and_a_rejection(day, late)
    lose_the_session(day)

    day.cus.click("Request new token")
    token = day.token(3)
    day.expect("sent", "headline", "rejected", "reason", blue="Send a corrected file")
    day.team.sign_with_openssl("ben", token)
    day.laptop.window.open_files([token])
    day.laptop.settle()
    day.laptop.signs_as = "ann"
    day.laptop.approve("The release notes have arrived")
    day.cus.read("2 of 2 approvals")
    day.expect("token only", blue="Sign with release")
    day.cus.click("Sign with release")
    day.cus.read("Signed and verified")
    day.expect("signed", "token only", blue="Save")
