# SPDX-License-Identifier: Apache-2.0
"""A payment from its request to its matched receipt, with two approvers and one folder.

The journeys count the clicks on all three computers; see ``window_user``.
"""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from PySide6.QtWidgets import QAbstractButton, QFileDialog, QMessageBox

from approver_gui.tokens.request_file import parse_request
from tests.flows.ceremony.replies import rejection_of
from tests.flows.cluster_harness import USERS, password_of
from tests.journeys.setup_driver import words_in
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.real_life import SUPPLIERS, payments
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.stage import Stage

REQUESTER, *APPROVERS = USERS


class PaymentJourney:
    """A coordinator and two approvers who have never used their windows.

    ``place`` is a folder that all three can reach, until :meth:`use_drive` is called.
    """

    def __init__(self, stage: CoordinatorStage, computers: dict[str, Stage]) -> None:
        self.stage, self.computers, self.effort = stage, computers, Effort()
        self.place, self._is_drive = stage.folder / "APPROVALS", False
        self.place.mkdir()
        self._drives = []  # connected to the coordinator's computer
        stage.context.drives = lambda: tuple(self._drives)
        self.user = WindowUser(stage, self.effort, by_keyboard=False)

    def use_drive(self) -> None:
        """Make ``place`` a USB drive, which is connected to one computer at a time."""
        self._is_drive, self._drives = True, [self.place]

    def log_in(self) -> None:
        self.stage.open_window(self.stage.a_connection())
        self.user.select("User", REQUESTER)
        self.user.type("Password", password_of(REQUESTER).reveal().decode(), enter=True)

    def send_request(self, name: str, payload: bytes) -> None:
        (path := self.stage.folder / name).write_bytes(payload)
        self.user.select("Key", "release-key")
        self.user.click_and_choose("Choose files", path)
        self.user.click("Send for review")
        self.user.read("Send the operation to the approvers")

    def read_operation_id(self) -> None:
        self.operation_id = self.user.read(r"The operation is saved in \S*-([0-9a-f]{8})\b")[1]

    def choose_folder(self) -> None:
        self.user.click_and_choose("Copy to USB drive", self.place)
        self.read_operation_id()
        for name in APPROVERS:
            with self.visit(name) as person:
                person.click_and_choose("Choose drive or folder", self.place)

    @contextmanager
    def without_file_dialogs(self) -> Iterator[None]:
        """Cancel any file dialog on any computer, and then fail."""
        dialogs = self.stage.when_modal(QFileDialog, QFileDialog.reject)
        try:
            yield
        finally:
            assert not dialogs, "A file dialog opened"

    @contextmanager
    def visit(self, name: str) -> Iterator[WindowUser]:
        """Go to an approver's computer, with the drive if there is one."""
        computer = self.computers[name]
        person = WindowUser(computer, self.effort, by_keyboard=False)
        computer.drives, self._drives = self._drives, []
        yield person
        computer.drives, self._drives = [], computer.drives
        if self._is_drive:
            person.read("No drive or folder yet")

    def accept(self, name: str) -> None:
        words = words_in(self.user)
        with self.visit(name) as person:
            person.read(rf"^{self.operation_id} .*\n(.*\n)?To review$")
            person.click("Review")
            person.find(QAbstractButton, "Accept")
            assert words_in(person) == words != ()
            person.click("Accept")
            person.type("HSM user name", name)
            person.type("Passphrase for key", PASSPHRASE)
            person.click("Accept")
            self._finish(person, "Operation accepted", "To confirm")

    def confirm(self, name: str) -> None:
        words = words_in(self.user)
        with self.visit(name) as person:
            person.rescan()  # The row may still be that of a token that was replaced.
            person.click("Confirm")
            person.type("Passphrase", PASSPHRASE)
            assert words_in(person) == words != ()
            person.click("Approve")
            self._finish(person, "Approval saved", "Waiting for receipt")

    def _finish(self, person: WindowUser, headline: str, state: str) -> None:
        person.read(headline)
        person.read(f"^Operation {self.operation_id}$")
        person.read(f"saved (on the USB drive|in the folder).*{self.place.name}")
        person.click("Done")
        hint = "^Needs you\n(.*\n)*.*return it to the coordinator\n" if self._is_drive else ""
        person.read(f"{hint}(.* left\n)?{state}$")

    def complete(self) -> None:
        """Collect the reviews and approvals, sign, and wait for each approver's match."""
        for name in APPROVERS:
            self.accept(name)
        self.user.read("2 of 2")
        self.user.click("Request token")
        self.user.read(f"The token is saved in .*{self.operation_id}")
        for name in APPROVERS:
            self.confirm(name)
        self.user.click("Sign with release-key")
        self.user.read("Signed and verified")
        self.user.read(f"The receipt is saved in .*{self.operation_id}")
        for name in APPROVERS:
            with self.visit(name) as person:
                person.read(f"^{self.operation_id} .*the receipt matches.*\nDone$")
            assert self.computers[name].event_names().count("receipt_matched") == 1

    def discard(self, label: str) -> None:
        """Choose an item under *More*, and confirm it."""
        discard = QMessageBox.StandardButton.Discard
        self.stage.when_modal(QMessageBox, lambda box: box.button(discard).click())
        self.user.choose_from_more(label)

    def files(self) -> set[str]:
        """Return the names in the only folder, with the operation's ID replaced."""
        (folder,) = self.place.iterdir()
        names = (path.name for path in (folder, *folder.iterdir()))
        return {name.replace(self.operation_id, "ID") for name in names}


@pytest.fixture
def payment(qtbot, tmp_path, open_approver) -> Iterator[PaymentJourney]:
    stage = CoordinatorStage(qtbot, tmp_path)
    yield PaymentJourney(stage, {name: open_approver(name, stage.clock) for name in APPROVERS})
    stage.close()


FILES = {
    *("key-usage-suppliers-ID", "suppliers.xml", "ID.request.json", "ID.receipt.json"),
    *("ID-token-1.json", "ID-token-1.sheet.json", ".destination"),
    *(f"ID.{name}.signed.request.json" for name in APPROVERS),
    *(f"ID-token-1.{name}.signed{kind}.json" for name in APPROVERS for kind in ("", ".sheet")),
}


@pytest.mark.long
def test_payment_needs_no_file_dialog_after_the_folder_is_chosen(payment):
    payment.log_in()
    payment.send_request("suppliers.xml", payments(SUPPLIERS))
    payment.choose_folder()
    with payment.without_file_dialogs():
        payment.complete()

    assert payment.files() == FILES
    assert len(payment.effort.clicks) == 29, payment.effort.clicks


@pytest.mark.long
def test_payment_on_a_usb_drive_needs_a_file_dialog_only_for_its_payload(payment):
    payment.use_drive()
    payment.log_in()
    payment.send_request("suppliers.xml", payments(SUPPLIERS))
    with payment.without_file_dialogs():
        payment.user.click("Copy to APPROVALS")
        payment.read_operation_id()
        payment.complete()

    assert payment.files() == FILES
    assert len(payment.effort.clicks) == 24, payment.effort.clicks


def send_to_folder(payment):
    payment.log_in()
    payment.send_request("suppliers.xml", payments(SUPPLIERS))
    payment.choose_folder()


@pytest.mark.long
def test_withdrawal_reaches_an_open_review_and_the_inboxes(payment):
    send_to_folder(payment)
    payment.accept(APPROVERS[0])
    with payment.visit(APPROVERS[1]) as person:
        person.click("Review")
        payment.discard("Withdraw operation")
        person.read("a file says that the coordinator withdrew this")
        person.click("Back to the list|Requests")
    assert "tell the approvers" not in payment.user.text.lower()
    for name in APPROVERS:
        with payment.visit(name) as person:
            person.read("the coordinator withdrew it\n(.*\n)?Withdrawn$")
            assert "Needs you" not in person.text


@pytest.mark.long
def test_cancelled_token_is_withdrawn_and_its_renewal_is_confirmed(payment):
    send_to_folder(payment)
    for name in APPROVERS:
        payment.accept(name)
    payment.user.read("2 of 2")
    payment.user.click("Request token")
    payment.user.read("The token is saved in")
    payment.discard("Cancel operation")
    with payment.visit(APPROVERS[0]) as person:
        person.read("waiting for the token")
    assert "ID.withdrawn.txt" in payment.files()

    payment.user.click("Request new token")
    payment.user.read("The token is saved in")
    for name in APPROVERS:
        payment.confirm(name)
    payment.user.click("Sign with release-key")
    payment.user.read("Signed and verified")
    assert "withdrawn.txt" not in payment.user.text


@pytest.mark.long
@pytest.mark.parametrize("restarts", [False, True])
def test_returning_drive_gets_its_withdrawal_notice(payment, restarts):
    payment.use_drive()
    payment.log_in()
    payment.send_request("suppliers.xml", payments(SUPPLIERS))
    payment.user.click("Copy to APPROVALS")
    payment.read_operation_id()
    with payment.visit(APPROVERS[0]):
        away = payment.place.rename(payment.place.with_name("away"))
        payment.discard("Withdraw operation")
        payment.user.read("notice could not be saved in .*APPROVALS")
    if restarts:
        drives = payment.stage.context.drives
        payment.stage.restart().context.drives = drives
        payment.stage.open_window().log_in()
    away.rename(payment.place)
    payment.user.wait(lambda: "ID.withdrawn.txt" in payment.files(), "the notice")
    payment.user.wait(lambda: "could not be saved" not in payment.user.text, "no advice")


@pytest.mark.long
def test_coordinator_is_asked_to_tell_those_who_scanned_a_qr_code(payment):
    send_to_folder(payment)
    payment.user.choose_from_more("Show QR code")
    payment.user.click("Close")
    payment.discard("Withdraw operation")
    payment.user.read("Approvers who scanned the QR code get no withdrawal notice")
    payment.user.click("Dismiss")
    assert "withdrawal notice" not in payment.user.text


@pytest.mark.long
def test_rejection_that_arrives_during_the_passphrase_needs_a_reason(payment):
    send_to_folder(payment)
    (path,) = payment.place.glob("*/*.request.json")
    name, rejection = rejection_of(parse_request(path.read_bytes()), APPROVERS[1])
    with payment.visit(APPROVERS[0]) as person:
        person.click("Review")
        person.click("Accept")
        person.type("HSM user name", APPROVERS[0])
        person.type("Passphrase for key", PASSPHRASE)
        path.with_name(name).write_bytes(rejection)
        person.click("Accept")
        person.read(f"{APPROVERS[1]} rejected this: wrong account")
        assert "request_accepted" not in payment.computers[APPROVERS[0]].event_names()
        person.type("Reason for accepting anyway", "The bank confirmed the account")
        person.type("Passphrase for key", PASSPHRASE)
        person.click("Accept with warning")
        person.read("Operation accepted")
