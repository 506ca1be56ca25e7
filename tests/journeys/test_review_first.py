# SPDX-License-Identifier: Apache-2.0
"""Journeys from a request to its signature, through the coordinator's and approvers' windows.

Each approver has their own home folder. Files are transferred on USB drives or as images of
QR codes.
"""

from collections.abc import Callable, Iterator

import pytest
from PySide6.QtCore import QCoreApplication
from PySide6.QtWidgets import QPushButton, QWidget

from approver_gui.ui.controls.qr_codes import (
    ReadCodeDialog,
    RejectionCodeDialog,
)
from tests.flows.cluster_harness import USERS
from tests.journeys.review_drivers import (
    DAY_S,
    TOKEN_LIFE_S,
    ApproverDriver,
    ByCode,
    CoordinatorDriver,
    DriveTransfer,
    click_enabled,
)
from tests.payloads.real_life import SUPPLIERS, payments
from tests.ui.approver.requests import open_each_file
from tests.ui.base_driver import drop_on
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text

FLAGGED = payments([*SUPPLIERS, SUPPLIERS[0]])  # the repeated payment needs a tick


def offered(bar: QWidget, label: str) -> QPushButton:
    buttons = filter(QPushButton.isVisible, bar.findChildren(QPushButton))
    (button,) = (button for button in buttons if button.text() == label)
    return button


@pytest.fixture
def coordinator(qtbot, tmp_path) -> Iterator[CoordinatorDriver]:
    stage = CoordinatorStage(qtbot, tmp_path)
    yield CoordinatorDriver(stage)
    stage.close()


@pytest.fixture
def invite(coordinator, open_approver) -> Callable[[str], ApproverDriver]:
    """Return a function that opens an approver's window on the coordinator's clock."""
    return lambda name: ApproverDriver(name, open_approver(name, coordinator.stage.clock))


@pytest.mark.long
@pytest.mark.parametrize("transfer", [DriveTransfer(), ByCode()], ids=["drive", "qr codes"])
def test_request_is_reviewed_once_despite_a_restart_and_an_expired_token(
    coordinator, invite, transfer
):
    _requester, early, late = people = [invite(name) for name in USERS]
    coordinator.send_for_review(suppliers=FLAGGED)
    request_words = coordinator.view.phrase.words
    assert len(request_words) == 8
    for person in people:
        transfer.send(coordinator, person)
        person.tick_flagged_rows()
        person.accept(request_words)
        transfer.reply(person, coordinator)
    assert coordinator.view.headline.text() == "3 ready (2 needed)"

    coordinator.restart()
    coordinator.pass_time(DAY_S)
    assert coordinator.view.phrase.words == request_words
    coordinator.press(coordinator.view.main_button)
    first_words = coordinator.view.phrase.words
    transfer.send(coordinator, early)
    early.confirm(first_words)
    transfer.reply(early, coordinator)
    assert "1 of 2" in visible_text(coordinator.view)
    assert not coordinator.view.main_button.isEnabled()

    coordinator.pass_time(TOKEN_LIFE_S + 60)
    assert "The reviews are kept" in visible_text(coordinator.page.outcome)
    coordinator.press(coordinator.page.outcome.again)
    words = coordinator.view.phrase.words
    assert len({request_words, first_words, words}) == 3
    for person in (early, late):
        transfer.send(coordinator, person)
        person.confirm(words, is_repeat=person is early)
        transfer.reply(person, coordinator)
    assert not coordinator.view.problems.isVisible(), visible_text(coordinator.view.problems)
    coordinator.press(coordinator.view.main_button)

    assert coordinator.page.outcome.headline.text() == "Signed and verified"
    assert [person.reviews for person in people] == [1, 1, 1]
    assert coordinator.page.requests.groups == {}


@pytest.mark.long
@pytest.mark.parametrize("transfer", [DriveTransfer(), ByCode()], ids=["drive", "qr codes"])
def test_approver_enters_the_passphrase_once_to_accept_a_batch_and_once_to_confirm_it(
    coordinator, invite, transfer
):
    people = [invite(name) for name in USERS[1:]]
    # The same payee and another amount, so that the files cause no warning in either order.
    second = payments([(*SUPPLIERS[0][:2], "790.00", "EUR", "Invoice 2026-119")])
    coordinator.send_for_review(first=payments(SUPPLIERS[:1]), second=second)
    view = coordinator.view
    for person in people:
        transfer.send(coordinator, person)
        open_each_file(person.stage)
        person.sign_batch(view.phrase.words)
        transfer.reply(person, coordinator)
    assert view.headline.text() == "2 of 2 ready"

    coordinator.pass_time(DAY_S)
    coordinator.press(view.main_button)
    view = coordinator.view
    for person in people:
        transfer.send(coordinator, person)
        person.sign_batch(view.phrase.words)
        transfer.reply(person, coordinator)
    assert not view.problems.isVisible(), visible_text(view.problems)
    coordinator.press(view.bar.main_button)

    assert [row.execution.stage.receipt.forms is not None for row in view.rows.rows] == [
        True
    ] * 2
    assert [person.reviews for person in people] == [1, 1]


def scan_rejection(person: ApproverDriver, coordinator: CoordinatorDriver) -> None:
    person.press(offered(person.page.message_bar, "Show QR code..."))
    dialog = person.stage.dialog(RejectionCodeDialog)
    coordinator.scan(dialog.code)
    dialog.close()


def assert_rejected(coordinator: CoordinatorDriver) -> None:
    assert (
        coordinator.view.approver_statuses.cards[0].accessibleName()
        == "user2: Rejected. Wrong account"
    )
    assert not coordinator.view.problems.isVisible(), visible_text(coordinator.view.problems)


@pytest.mark.long
@pytest.mark.parametrize("transfer", [DriveTransfer(), ByCode()], ids=["drive", "qr codes"])
def test_signed_rejection_of_a_request_reaches_the_coordinator(coordinator, invite, transfer):
    person = invite("user2")
    coordinator.send_for_review(suppliers=FLAGGED)
    transfer.send(coordinator, person)
    person.reject("Wrong account")
    if isinstance(transfer, ByCode):
        scan_rejection(person, coordinator)
    else:
        drop_on(coordinator.page, person.stage.drive)
        coordinator.settle()
    coordinator.restart()
    assert_rejected(coordinator)


@pytest.mark.long
@pytest.mark.parametrize("way", ["qr code", "other folder"])
def test_rejection_that_cannot_be_saved_still_reaches_the_coordinator(coordinator, invite, way):
    person = invite("user2")
    coordinator.send_for_review(suppliers=FLAGGED)
    DriveTransfer().send(coordinator, person)
    other = person.stage.drive.rename(person.stage.folder / "other drive")
    person.reject("Wrong account")
    bar = person.page.message_bar
    assert "Rejection signed, but not saved" in visible_text(bar)
    if way == "qr code":
        scan_rejection(person, coordinator)
    else:
        person.stage.choose(other / "rejected.json")
        person.press(offered(bar, "Save the signed file..."))
        assert "Return your signed reason to the coordinator" in visible_text(bar)
        drop_on(coordinator.page, other)
        coordinator.settle()
    assert_rejected(coordinator)


@pytest.mark.long
@pytest.mark.parametrize("way", ["scan button", "dropped image"])
def test_scanning_a_qr_code_keeps_the_current_review_open_with_its_rows_still_ticked(
    coordinator, invite, way
):
    person = invite("user2")
    coordinator.send_for_review(suppliers=FLAGGED)
    DriveTransfer().send(coordinator, person)
    person.tick_flagged_rows()
    page, reviewed = person.page, person.page.state.path
    coordinator.send_for_review(other=payments(SUPPLIERS[:1]))
    image, _codes = coordinator.show_code()
    if way == "scan button":
        click_enabled(page.queue.read_code)
        person.stage.dialog(ReadCodeDialog).open_pictures([image])
    else:
        drop_on(page, image)
    person.stage.bot.waitUntil(
        lambda: "Your current review stays open" in visible_text(page), timeout=20_000
    )
    person.stage.bot.waitUntil(lambda: not person.stage.context.worker.is_busy)
    QCoreApplication.sendPostedEvents()
    assert (page.state.path, page.review.content.is_accepted) == (reviewed, True)
    assert person.stage.outcomes() == ["waiting", "waiting"]
    person.press(offered(page.message_bar, "Open it now"))
    assert page.state.token.sheet.payload.name == "other.xml"
