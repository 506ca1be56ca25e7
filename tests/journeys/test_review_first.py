# SPDX-License-Identifier: Apache-2.0
"""Journeys from a request to its signature, through the coordinator's and approvers' windows.

Each approver has their own home folder. Files are transferred on USB drives or as images of
QR codes.
"""

from collections.abc import Callable, Iterator
from itertools import count
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, QObject, Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QPushButton, QWidget

from approver_gui.flows.approving.flow import TokenSaved
from approver_gui.ui.approver.approve_dialogs import ApproveDialog, RejectDialog, SignAllDialog
from approver_gui.ui.approver.review import ReviewView
from approver_gui.ui.controls.codes import (
    CodePanel,
    ReadCodeDialog,
    RejectionCodeDialog,
    as_png,
)
from approver_gui.ui.coordinator.ceremony.ceremony_dialogs import CopyDialog, ShowCodeDialog
from approver_gui.ui.coordinator.ceremony.ceremony_page import CeremonyPage
from approver_gui.ui.coordinator.ceremony.request_view import RequestCodeDialog
from tests.flows.cluster_harness import USERS
from tests.journeys.coordinator.conftest import open_approver
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.real_life import SUPPLIERS, payments
from tests.ui.base_driver import drop_on
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text
from tests.ui.stage import Stage

__all__ = ["open_approver"]

DAY_S, TOKEN_LIFE_S = 24 * 60 * 60, 10 * 60
FLAGGED = payments([*SUPPLIERS, SUPPLIERS[0]])  # the repeated payment needs a tick
Words = tuple[str, ...]


def click(button: QAbstractButton | QAction) -> None:
    assert button.isVisible(), button.text()
    assert button.isEnabled(), button.text()
    if isinstance(button, QAction):
        button.trigger()
    else:
        QTest.mouseClick(button, Qt.MouseButton.LeftButton)


def offered(bar: QWidget, label: str) -> QPushButton:
    buttons = filter(QPushButton.isVisible, bar.findChildren(QPushButton))
    (button,) = (button for button in buttons if button.text() == label)
    return button


class Coordinator:
    """The coordinator's window, with ``user1`` logged in."""

    def __init__(self, stage: CoordinatorStage) -> None:
        self.stage = stage
        self._numbers = count()
        stage.open_window().log_in()
        self.settle()

    @property
    def page(self) -> CeremonyPage:
        return self.stage.controller.ceremony

    @property
    def view(self):
        """The visible screen of a request, ceremony or batch."""
        views = (self.page.request_view, self.page.view, self.page.batch_view)
        (view,) = (view for view in views if view.isVisible())
        return view

    def settle(self) -> None:
        self.stage.settle()
        self.stage.bot.waitUntil(
            lambda: not self.page.replies.importer.is_adding, timeout=20_000
        )
        self.stage.settle()

    def press(self, button: QAbstractButton) -> None:
        click(button)
        self.settle()

    def restart(self) -> None:
        self.stage.restart().open_window().log_in()
        self.settle()

    def pass_time(self, seconds: float) -> None:
        self.stage.pass_time(seconds)
        self.page.tick()
        self.settle()

    def send_for_review(self, **payloads: bytes) -> None:
        paths = [self.stage.folder / f"{name}.xml" for name in payloads]
        for path, data in zip(paths, payloads.values(), strict=True):
            path.write_bytes(data)
        self.stage.controller.new_operation()
        form = self.stage.controller.operation
        form.sign.key.setCurrentIndex(0)
        form.take_files(paths)
        self.settle()
        self.press(form.review)

    def copy_to(self, drive: Path) -> None:
        self.press(self.view.copy_options)
        dialog = self.stage.dialog(CopyDialog)
        dialog.add_folder(drive)
        self.press(dialog.primary)
        click(dialog.cancel)
        self.page.watch.choose(None)  # the drive is taken to the approver

    def photograph(self, panel: CodePanel) -> Path:
        path = self.stage.folder / f"photograph {next(self._numbers)}.png"
        path.write_bytes(as_png(panel.view.picture()))
        return path

    def show_code(self) -> tuple[Path, int]:
        """Return an image of the screen's QR codes, and the number of QR codes in it."""
        is_request = self.view is self.page.request_view
        self.press(self.view.show_code)
        dialog = self.stage.dialog(RequestCodeDialog if is_request else ShowCodeDialog)
        result = self.photograph(dialog.code), len(dialog.code.view.codes)
        self.press(dialog.cancel)
        return result

    def scan(self, panel: CodePanel) -> None:
        assert len(panel.view.codes) == 1
        scan(self.stage, self.page, self.photograph(panel))
        self.settle()


def scan(stage: Stage | CoordinatorStage, page: QWidget, image: Path) -> None:
    """Drop an image of QR codes on a page, and wait until it has been scanned."""
    assert drop_on(page, image)
    stage.settle()
    stage.bot.waitUntil(lambda: not stage.dialogs(ReadCodeDialog), timeout=20_000)
    stage.settle()


class Approver(QObject):
    """An approver's window. ``reviews`` counts how often the review screen has appeared."""

    def __init__(self, name: str, stage: Stage) -> None:
        super().__init__()
        self.name, self.stage, self.page, self.reviews = name, stage, stage.page, 0
        self.page.review.installEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: N802  Qt's name
        self.reviews += isinstance(watched, ReviewView) and event.type() == QEvent.Type.Show
        return False

    def press(self, button: QAbstractButton) -> None:
        click(button)
        self.stage.settle()

    def tick_flagged_rows(self) -> None:
        content = self.page.review.content
        table = content.table
        assert content.flagged_count
        for row in range(content.flagged_count):
            tick = table.visualRect(table.rows.index(row, 0)).center()
            QTest.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=tick)
        assert content.is_accepted

    def sign_in(self, dialog: ApproveDialog | SignAllDialog | RejectDialog) -> None:
        dialog.signer.username.setText(self.name)
        QTest.keyClicks(dialog.passphrase, PASSPHRASE)
        self.press(dialog.primary)

    def accept(self, words: Words) -> None:
        """Accept the open request without typing a reason."""
        assert self.page.review.card.words.words == words
        self.press(self.page.review.approve)
        dialog = self.stage.dialog(ApproveDialog)
        assert (dialog.words.words, dialog.reason.isVisible()) == (words, False)
        if dialog.passphrase.isVisible():
            self.sign_in(dialog)
            assert self.page.done.words.words == words
        else:
            self.press(dialog.primary)

    def reject(self, reason: str) -> None:
        self.press(self.page.review.reject)
        dialog = self.stage.dialog(RejectDialog)
        QTest.keyClicks(dialog.reason, reason)
        self.sign_in(dialog)

    def confirm(self, *words: Words, is_repeat: bool = False) -> None:
        """Approve with the passphrase and one click, and a tick if ``is_repeat`` is set."""
        view = self.page.confirmation
        assert view.isVisible(), visible_text(self.page)
        assert sorted(entry.words.words for entry in view.entries) == sorted(words)
        assert view.repeat.isVisible() == is_repeat
        QTest.keyClicks(self.stage.window.focusWidget(), PASSPHRASE)
        if is_repeat:
            assert not view.approve.isEnabled()
            view.repeat.click()
        self.press(view.approve)
        assert isinstance(self.page.state, TokenSaved)
        assert self.page.done.words.words in words


@pytest.fixture
def coordinator(qtbot, tmp_path) -> Iterator[Coordinator]:
    stage = CoordinatorStage(qtbot, tmp_path)
    yield Coordinator(stage)
    stage.close()


@pytest.fixture
def invite(coordinator, open_approver) -> Callable[[str], Approver]:
    """Return a function that opens an approver's window on the coordinator's clock."""
    return lambda name: Approver(name, open_approver(name, coordinator.stage.clock))


class ByDrive:
    """Transfers files on the approver's own USB drive, which is never cleared."""

    def send(self, coordinator: Coordinator, person: Approver) -> None:
        coordinator.copy_to(person.stage.drive)
        assert drop_on(person.page, person.stage.drive)
        person.stage.settle()

    def reply(self, person: Approver, coordinator: Coordinator) -> None:
        person.press(person.page.done.next)
        assert drop_on(coordinator.page, person.stage.drive)
        coordinator.settle()


class ByCode:
    """Transfers only images of QR codes."""

    def send(self, coordinator: Coordinator, person: Approver) -> None:
        image, codes = coordinator.show_code()
        assert codes == 1 or coordinator.view is not coordinator.page.view
        scan(person.stage, person.page, image)

    def reply(self, person: Approver, coordinator: Coordinator) -> None:
        done = person.page.done
        for number in range(len(done.replies)):
            if number:
                person.press(done.next_reply)
            coordinator.scan(done.code)
        person.press(done.next)
        assert not any(person.stage.drive.iterdir())


@pytest.mark.long
@pytest.mark.parametrize("transfer", [ByDrive(), ByCode()], ids=["drive", "qr codes"])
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
    coordinator.press(coordinator.view.act)
    first_words = coordinator.view.phrase.words
    transfer.send(coordinator, early)
    early.confirm(first_words)
    transfer.reply(early, coordinator)
    assert "1 of 2" in visible_text(coordinator.view)
    assert not coordinator.view.act.isEnabled()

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
    coordinator.press(coordinator.view.act)

    assert coordinator.page.outcome.headline.text() == "Signed and verified"
    assert [person.reviews for person in people] == [1, 1, 1]
    assert coordinator.page.requests.groups == {}


@pytest.mark.long
@pytest.mark.parametrize("transfer", [ByDrive(), ByCode()], ids=["drive", "qr codes"])
def test_approver_enters_the_passphrase_once_to_accept_a_batch_and_once_to_confirm_it(
    coordinator, invite, transfer
):
    people = [invite(name) for name in USERS[1:]]
    # The same payee and another amount, so that the files cause no warning in either order.
    second = payments([(*SUPPLIERS[0][:2], "790.00", "EUR", "Invoice 2026-119")])
    coordinator.send_for_review(first=payments(SUPPLIERS[:1]), second=second)
    view, request_words = coordinator.view, {}
    for index, name in enumerate(("first.xml", "second.xml")):
        view.which.activated.emit(index)
        request_words[name] = view.phrase.words
    for person in people:
        transfer.send(coordinator, person)
        for _file in request_words:
            person.accept(request_words[person.page.state.token.sheet.payload.name])
        person.sign_in(person.stage.dialog(SignAllDialog))
        transfer.reply(person, coordinator)
    assert view.headline.text() == "2 of 2 ready"

    coordinator.pass_time(DAY_S)
    coordinator.press(view.act)
    view, words = coordinator.view, []
    for row in range(2):
        view.table.selectRow(row)
        words.append(view.phrase.words)
    for person in people:
        transfer.send(coordinator, person)
        person.confirm(*words)
        transfer.reply(person, coordinator)
    assert not view.problems.isVisible(), visible_text(view.problems)
    coordinator.press(view.bar.act)

    assert [row.deed.stage.receipt.forms is not None for row in view.rows.rows] == [True] * 2
    assert [person.reviews for person in people] == [1, 1]


def scan_rejection(person: Approver, coordinator: Coordinator) -> None:
    person.press(offered(person.page.trouble, "Show QR code..."))
    dialog = person.stage.dialog(RejectionCodeDialog)
    coordinator.scan(dialog.code)
    dialog.close()


def assert_rejected(coordinator: Coordinator) -> None:
    assert coordinator.view.seats.cards[0].accessibleName() == "user2: Rejected. Wrong account"
    assert not coordinator.view.problems.isVisible(), visible_text(coordinator.view.problems)


@pytest.mark.long
@pytest.mark.parametrize("transfer", [ByDrive(), ByCode()], ids=["drive", "qr codes"])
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
    ByDrive().send(coordinator, person)
    other = person.stage.drive.rename(person.stage.folder / "other drive")
    person.reject("Wrong account")
    bar = person.page.trouble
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
    ByDrive().send(coordinator, person)
    person.tick_flagged_rows()
    page, reviewed = person.page, person.page.state.path
    coordinator.send_for_review(other=payments(SUPPLIERS[:1]))
    image, _codes = coordinator.show_code()
    if way == "scan button":
        click(page.queue.read_code)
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
    person.press(offered(page.trouble, "Open it now"))
    assert page.state.token.sheet.payload.name == "other.xml"
