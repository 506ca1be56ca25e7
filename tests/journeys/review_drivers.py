# SPDX-License-Identifier: Apache-2.0
"""Test drivers for a coordinator and approvers who review before they approve."""

from collections.abc import Mapping
from itertools import count
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QWidget

from approver_gui.flows.approving.states import TokenSaved
from approver_gui.ui.approver.review.batch_view import BatchReviewView
from approver_gui.ui.approver.review.dialogs import ApproveDialog, RejectDialog, SignBatchDialog
from approver_gui.ui.approver.review.view import ReviewView
from approver_gui.ui.controls.qr_codes import CodePanel, ReadCodeDialog, as_png
from approver_gui.ui.coordinator.ceremony.dialogs import (
    CopyDialog,
    SendCodeDialog,
)
from approver_gui.ui.coordinator.ceremony.page import CeremonyPage
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.base_driver import drop_on
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text
from tests.ui.stage import Stage

DAY_S, TOKEN_LIFE_S = 24 * 60 * 60, 10 * 60
Words = tuple[str, ...]


def click_enabled(button: QAbstractButton | QAction) -> None:
    assert button.isVisible(), button.text()
    assert button.isEnabled(), button.text()
    if isinstance(button, QAction):
        button.trigger()
    else:
        QTest.mouseClick(button, Qt.MouseButton.LeftButton)


class CoordinatorDriver:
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
        click_enabled(button)
        self.settle()

    def restart(self) -> None:
        self.stage.restart().open_window().log_in()
        self.settle()

    def pass_time(self, seconds: float) -> None:
        self.stage.pass_time(seconds)
        self.page.tick()
        self.settle()

    def send_for_review(self, **payloads: bytes) -> None:
        self.choose_files({f"{name}.xml": data for name, data in payloads.items()})
        self.press(self.stage.controller.operation.review)

    def choose_files(self, payloads: Mapping[str, bytes]) -> None:
        paths = [self.stage.folder / name for name in payloads]
        for path, data in zip(paths, payloads.values(), strict=True):
            path.write_bytes(data)
        self.stage.controller.new_operation()
        form = self.stage.controller.operation
        form.sign.key.setCurrentIndex(0)
        form.take_files(paths)
        self.settle()

    def copy_to(self, drive: Path) -> None:
        self.press(self.view.copy_options)
        dialog = self.stage.dialog(CopyDialog)
        dialog.add_folder(drive)
        self.press(dialog.primary)
        click_enabled(dialog.cancel)
        self.page.watch.choose(None)  # the drive is taken to the approver

    def photograph(self, panel: CodePanel) -> Path:
        path = self.stage.folder / f"photograph {next(self._numbers)}.png"
        path.write_bytes(as_png(panel.view.picture()))
        return path

    def show_code(self) -> tuple[Path, int]:
        """Return an image of the screen's QR codes, and the number of QR codes in it."""
        self.press(self.view.show_code)
        dialog = self.stage.dialog(SendCodeDialog)
        result = self.photograph(dialog.code), len(dialog.code.view.codes)
        self.press(dialog.cancel)
        return result

    def scan(self, panel: CodePanel) -> None:
        assert len(panel.view.codes) == 1
        scan_image(self.stage, self.page, self.photograph(panel))
        self.settle()


def scan_image(stage: Stage | CoordinatorStage, page: QWidget, image: Path) -> None:
    """Drop an image of QR codes on a page, and wait until it has been scanned."""
    assert drop_on(page, image)
    stage.settle()
    stage.bot.waitUntil(lambda: not stage.dialogs(ReadCodeDialog), timeout=20_000)
    stage.settle()


class ApproverDriver(QObject):
    """An approver's window. ``reviews`` counts how often the review screen has appeared."""

    def __init__(self, name: str, stage: Stage) -> None:
        super().__init__()
        self.name, self.stage, self.page, self.reviews = name, stage, stage.page, 0
        self.page.review.installEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: N802  Qt's name
        self.reviews += isinstance(watched, ReviewView) and event.type() == QEvent.Type.Show
        return False

    def press(self, button: QAbstractButton) -> None:
        click_enabled(button)
        self.stage.settle()

    def tick_flagged_rows(self) -> None:
        content = self.page.review.content
        table = content.table
        assert content.flagged_count
        for row in range(content.flagged_count):
            tick = table.visualRect(table.rows.index(row, 0)).center()
            QTest.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=tick)
        assert content.is_accepted

    def sign_in(self, dialog: ApproveDialog | SignBatchDialog | RejectDialog) -> None:
        dialog.signer.username.setText(self.name)
        QTest.keyClicks(dialog.passphrase, PASSPHRASE)
        self.press(dialog.primary)

    def accept(self, words: Words) -> None:
        """Accept the open request without typing a reason."""
        assert self.page.review.card.words.words == words
        self.press(self.page.review.approve)
        dialog = self.stage.dialog(ApproveDialog)
        assert (dialog.words.words, dialog.reason.isVisible()) == (words, False)
        self.sign_in(dialog)
        assert self.page.done.words.words == words

    @property
    def batch_view(self) -> BatchReviewView:
        view = self.page.batch_steps.view
        assert view.isVisible(), visible_text(self.page)
        return view

    def sign_batch(self, words: Words, *, is_repeat: bool = False) -> None:
        """Sign the files that are ready, with a tick if ``is_repeat`` is set."""
        assert self.batch_view.words.words == words
        self.press(self.batch_view.approve)
        dialog = self.stage.dialog(SignBatchDialog)
        assert dialog.repeat.isVisible() == is_repeat
        if is_repeat:
            dialog.repeat.click()
        self.sign_in(dialog)
        assert isinstance(self.page.state, TokenSaved), visible_text(self.page)

    def reject(self, reason: str) -> None:
        self.press(self.page.review.reject)
        dialog = self.stage.dialog(RejectDialog)
        QTest.keyClicks(dialog.reason, reason)
        self.sign_in(dialog)

    def confirm(self, words: Words, *, is_repeat: bool = False) -> None:
        """Approve with the passphrase and one click, and a tick if ``is_repeat`` is set."""
        view = self.page.confirmation
        assert view.isVisible(), visible_text(self.page)
        assert view.entry.words.words == words
        assert view.repeat.isVisible() == is_repeat
        QTest.keyClicks(self.stage.window.focusWidget(), PASSPHRASE)
        if is_repeat:
            assert not view.approve.isEnabled()
            view.repeat.click()
        self.press(view.approve)
        assert isinstance(self.page.state, TokenSaved)
        assert self.page.done.words.words == words


class DriveTransfer:
    """Transfers files on the approver's own USB drive, which is never cleared."""

    def send(self, coordinator: CoordinatorDriver, person: ApproverDriver) -> None:
        coordinator.copy_to(person.stage.drive)
        assert drop_on(person.page, person.stage.drive)
        person.stage.settle()

    def reply(self, person: ApproverDriver, coordinator: CoordinatorDriver) -> None:
        person.press(person.page.done.next)
        assert drop_on(coordinator.page, person.stage.drive)
        coordinator.settle()


class ByCode:
    """Transfers only images of QR codes."""

    def send(self, coordinator: CoordinatorDriver, person: ApproverDriver) -> None:
        image, codes = coordinator.show_code()
        assert codes == 1 or coordinator.view is not coordinator.page.view
        scan_image(person.stage, person.page, image)

    def reply(self, person: ApproverDriver, coordinator: CoordinatorDriver) -> None:
        done = person.page.done
        for number in range(len(done.replies)):
            if number:
                person.press(done.next_reply)
            coordinator.scan(done.code)
        person.press(done.next)
        assert not any(person.stage.drive.iterdir())
