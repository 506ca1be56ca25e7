# SPDX-License-Identifier: Apache-2.0
"""The coordinator corrects a rejected file, by visible controls."""

from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QComboBox, QLineEdit, QMessageBox

from approver_gui.flows.ceremony.reviews.store import RequestState
from approver_gui.tokens.request_file import parse_request
from tests.coins.wallet import bitcoin_payment
from tests.flows.ceremony.replies import rejection_of, token_rejection
from tests.hsm.approvers import approved
from tests.journeys.window_user import Effort, WindowUser
from tests.ui.coordinator.chosen_files import NEW, OLD
from tests.ui.coordinator.transaction_window import TransactionWindow

pytestmark = pytest.mark.long

CORRECT = "Send a corrected file..."


class Coordinator(WindowUser):
    """A coordinator who is logged in, and sends files to one drive."""

    def __init__(self, stage) -> None:
        self.stage = stage
        self.effort = Effort()
        super().__init__(stage, self.effort, by_keyboard=False)

    def write(self, data: bytes, name: str) -> Path:
        (path := self.stage.folder / name).write_bytes(data)
        return path

    def send(self, button: str, *names: str) -> None:
        paths = [self.write(OLD + b"\n" * at, it) for at, it in enumerate(names)]
        self.select("Key", "release-key")
        self.click_and_choose("Choose files", *paths)
        self.type("Reason", "March suppliers")
        self.click(button)
        self.click_and_choose("Copy to USB drive", self.stage.drive)
        self.read("saved in")

    def reject(self, name: str) -> None:
        """Save user2's rejection of a file's token, or else of its request, on the drive."""
        (folder,) = self.stage.drive.iterdir()
        tokens = [it for it in self.stage.state.live() if it.operation.payload.name == name]
        if tokens:
            file_name, data = token_rejection(tokens[0].token, "user2")
        else:
            requests = (parse_request(it.read_bytes()) for it in folder.glob("*.request.json"))
            (request,) = (it for it in requests if it.sheet.payload.name == name)
            file_name, data = rejection_of(request, "user2")
        (folder / file_name).write_bytes(data)
        self.read("^Rejected by user2")

    def correct(self, button: str) -> None:
        self.click(CORRECT)
        self.click_and_choose("Choose files", self.write(NEW, "pay.csv"))
        self.find(QAbstractButton, button)
        assert "Read the warnings" not in self.text
        self.click(button)
        self.read("is saved in")

    def main_buttons(self) -> list[str]:
        buttons = self.controls(QAbstractButton)
        return [it.text() for it in buttons if it.property("role") == "primary"]

    def open_files(self) -> list[tuple[str, bytes]]:
        """Return the name and content of each file with an open request or a live token."""
        reviews = self.stage.context.reviews
        listing = reviews.open_requests(self.stage.state.known_cluster)
        sources = [reviews.store.payload(it) for it in listing.requests]
        sources += [it.operation.payload.source for it in self.stage.state.live()]
        return sorted({(it.name, it.data) for it in sources})


@pytest.fixture
def user(logged_in_ui):
    return Coordinator(logged_in_ui)


@pytest.mark.parametrize("names", [["pay.csv"], ["pay.csv", "rent.csv"]], ids=["file", "batch"])
@pytest.mark.parametrize("button", ["Send for review", "Request"])
def test_correction_takes_three_clicks_and_withdraws_only_its_file(user, button, names):
    user.send(button, *names)
    user.reject("pay.csv")
    assert user.main_buttons() == [CORRECT]
    user.effort.clicks.clear()

    user.correct(button)

    *clicks, sending = user.effort.clicks
    assert clicks == [CORRECT, "Choose files...", "pay.csv"]
    assert sending.startswith(button)
    assert user.open_files() == [("pay.csv", NEW), ("rent.csv", OLD + b"\n")][: len(names)]
    assert NEW in [path.read_bytes() for path in user.stage.drive.glob("*/pay.csv")]
    user.wait(lambda: [*user.stage.drive.glob("*/*.withdrawn.txt")], "the notice")
    assert "reject" not in user.text.lower()
    assert "has changed" not in user.text
    page = user.stage.controller.ceremony
    rows = [*page.page_state.rows()]
    assert len(rows) == len(names)
    page.show_ceremony(rows[-1])
    user.settle()
    assert "reject" not in user.text.lower()
    assert not user.controls(QAbstractButton, "Retry")


def test_leaving_the_form_withdraws_nothing_even_if_another_file_is_sent(user):
    user.send("Send for review", "pay.csv")
    user.reject("pay.csv")
    user.click(CORRECT)
    user.read('user2 rejected the earlier content: "wrong account"')
    assert user.find(QLineEdit, "Reason").text() == "March suppliers"
    assert user.find(QComboBox, "Key").currentText().startswith("release-key")
    user.click("Back to")
    user.choose_from_more("New operation")
    user.select("Key", "release-key")
    user.click_and_choose("Choose files", user.write(b"rent", "rent.csv"))
    user.click("Send for review")
    user.read("is saved in")
    assert user.open_files() == [("pay.csv", OLD), ("rent.csv", b"rent")]


@pytest.mark.parametrize("button", ["Send for review", "Request"])
def test_correction_cannot_include_another_file_of_the_batch(user, button):
    user.send(button, "pay.csv", "rent.csv")
    user.reject("pay.csv")
    user.click(CORRECT)
    pay = user.write(NEW, "pay.csv")
    user.click_and_choose("Choose files", pay, pay.with_name("rent.csv"))
    user.read("^rent.csv is another file of the batch")
    assert not user.controls(QAbstractButton, "Send for review|Request")
    user.click_and_choose("Choose files", pay)
    user.find(QAbstractButton, button)


@pytest.mark.parametrize("button", ["Send for review", "Request"])
def test_correction_is_copied_to_a_drive_that_returns_later(user, button):
    user.send(button, "pay.csv")
    user.reject("pay.csv")
    drive = user.stage.drive
    absent = drive.rename(drive.with_name("absent"))
    user.click(CORRECT)
    user.click_and_choose("Choose files", user.write(NEW, "pay.csv"))
    user.click(button)
    user.read("withdrawal notice could not be saved")
    absent.rename(drive)
    user.read("is saved in")
    assert {path.read_bytes() for path in drive.glob("*/pay.csv")} == {OLD, NEW}


def test_correction_is_copied_to_its_drive_after_a_restart(user):
    user.send("Send for review", "pay.csv")
    user.reject("pay.csv")
    drive = user.stage.drive
    absent = drive.rename(drive.with_name("absent"))
    user.click(CORRECT)
    user.click_and_choose("Choose files", user.write(NEW, "pay.csv"))
    user.click("Send for review")
    user.read("withdrawal notice could not be saved")
    user.stage.restart().open_window().log_in()
    absent.rename(drive)
    Coordinator(user.stage).wait(lambda: len([*drive.glob("*/pay.csv")]) == 2, "the copy")
    assert {path.read_bytes() for path in drive.glob("*/pay.csv")} == {OLD, NEW}


def test_correction_is_not_copied_to_another_drive_at_the_same_path(user):
    user.send("Send for review", "pay.csv")
    user.reject("pay.csv")
    user.click(CORRECT)
    user.click_and_choose("Choose files", user.write(NEW, "pay.csv"))
    send = user.find(QAbstractButton, "Send for review")
    drive = user.stage.drive
    absent = drive.rename(drive.with_name("absent"))
    drive.mkdir()
    send.click()  # before the next scan
    user.read("withdrawal notice could not be saved")
    assert list(drive.iterdir()) == []
    drive.rmdir()
    absent.rename(drive)
    user.read("is saved in")
    assert {path.read_bytes() for path in drive.glob("*/pay.csv")} == {OLD, NEW}


@pytest.mark.parametrize("is_reviewed", [False, True])
def test_transaction_is_corrected_with_its_key_and_network(user, is_reviewed):
    window = TransactionWindow(user.stage)
    window.prepare()
    button = "Send for review" if is_reviewed else "Request"
    user.click(button)
    (user.stage.drive / "payment.psbt").unlink()
    user.click_and_choose("Copy to USB drive", user.stage.drive)
    user.read("saved in")
    user.reject("payment.psbt")
    user.click(CORRECT)
    corrected = bitcoin_payment(window.point, 2)
    user.click_and_choose("Choose file", user.write(corrected, "payment.psbt"))
    user.click(button)
    user.read("saved in")
    assert user.open_files() == [("payment.psbt", corrected)]
    assert corrected in [path.read_bytes() for path in user.stage.drive.glob("*/*.psbt")]


def test_failed_withdrawal_names_the_rejected_operation(user):
    user.send("Send for review", "pay.csv")
    user.reject("pay.csv")
    reviews = user.stage.context.reviews
    (stored,) = reviews.open_requests(user.stage.state.known_cluster).requests
    user.click(CORRECT)
    user.click_and_choose("Choose files", user.write(NEW, "pay.csv"))
    user.find(QAbstractButton, "Send for review")
    for lock in reviews.store.payload_path(stored).parent.glob("*.lock"):
        lock.unlink()
        lock.mkdir()
    user.click("Send for review")
    user.read(f"Cannot withdraw the rejected operation {stored.operation_id}")
    assert user.open_files() == [("pay.csv", NEW), ("pay.csv", OLD)]


def test_correction_reports_that_a_command_has_executed_the_rejected_file(user):
    user.send("Send for review", "pay.csv")
    user.reject("pay.csv")
    store = user.stage.context.reviews.store
    (stored,) = store.open_requests(user.stage.state.known_cluster).requests
    user.click(CORRECT)
    user.click_and_choose("Choose files", user.write(NEW, "pay.csv"))
    user.find(QAbstractButton, "Send for review")
    store.change(stored, lambda it: replace(it, state=RequestState.EXECUTED, ceremony="ab12"))
    user.click("Send for review")
    user.read(f"Cannot withdraw the rejected operation {stored.operation_id}")
    user.read("ab12 has already sent this operation")


def test_form_warns_if_the_rejected_content_is_chosen_again(user):
    user.send("Send for review", "pay.csv")
    user.reject("pay.csv")
    user.click(CORRECT)
    user.click_and_choose("Choose files", user.write(OLD, "pay.csv"))
    user.read("The rejection still applies")


@pytest.mark.parametrize("is_reviewed", [False, True])
def test_file_is_corrected_after_its_rejected_token_has_expired(user, is_reviewed):
    user.send("Send for review" if is_reviewed else "Request", "pay.csv")
    if is_reviewed:
        user.click("Request token")
        user.click("Request token")
        user.read("The token is saved in")
    user.reject("pay.csv")
    user.stage.pass_time(660)
    user.read("Token expired")
    assert user.main_buttons() == [CORRECT]
    user.correct("Request")
    assert user.open_files() == [("pay.csv", NEW)]


def test_rejection_can_be_overridden_with_a_reason(user):
    user.send("Request", "pay.csv")
    user.reject("pay.csv")
    (ceremony,) = user.stage.state.live()
    (folder,) = user.stage.drive.iterdir()
    (folder / "signed.json").write_bytes(approved(ceremony.original, "user1", "user3"))
    user.click("Sign with")
    user.type("Reason for executing anyway", "The bank confirmed the account")
    user.click("Execute anyway")
    user.read("Signed and verified")
    assert not user.controls(QAbstractButton, CORRECT)


def test_other_operation_offers_only_withdrawal(coordinator_ui):
    coordinator_ui.harness.raise_m()
    coordinator_ui.open_window().log_in("admin")
    user = Coordinator(coordinator_ui)
    user.type("User name", "carol")
    user.click("Send for review")
    user.click_and_choose("Copy to USB drive", coordinator_ui.drive)
    user.read("saved in")
    (path,) = coordinator_ui.drive.glob("*/*.request.json")
    name, data = rejection_of(parse_request(path.read_bytes()), "admin")
    path.with_name(name).write_bytes(data)
    user.read("^Rejected by admin")
    assert user.main_buttons() == ["Withdraw..."]
    discard = QMessageBox.StandardButton.Discard
    coordinator_ui.when_modal(QMessageBox, lambda box: box.button(discard).click())
    user.click("Withdraw")
    user.read("^New operation$")
    assert user.open_files() == []
