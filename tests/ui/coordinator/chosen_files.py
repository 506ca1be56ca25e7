# SPDX-License-Identifier: Apache-2.0
"""Test driver for signing files that change after they were chosen."""

from PySide6.QtWidgets import QMessageBox

from tests.hsm.approvers import approved_sheet
from tests.ui.base_driver import activate
from tests.ui.coordinator.ceremony.reply_files import acceptance_file
from tests.ui.findings import visible_text

OLD = b"name,iban,amount\nAlba Ltd,DE89370400440532013000,9100.00\n"
NEW = OLD.replace(b"9100", b"1900")


class ChosenFileWindow:
    """Drives an open window with a login. The files are in ``work``, next to the drive."""

    def __init__(self, stage) -> None:
        self.stage = stage
        self.form, self.page = stage.controller.operation, stage.controller.ceremony
        self.work = stage.folder / "work"
        self.work.mkdir()
        self.pay = self.write(OLD)
        self.page.watch.choose(stage.drive)

    def write(self, data, name="pay.csv"):
        (self.work / name).write_bytes(data)
        return self.work / name

    def choose(self, *paths, key="release-key") -> None:
        self.stage.controller.new_operation()
        self.form.take_files(paths or [self.pay])
        self.settle()
        self.choose_key(key)

    def choose_key(self, label) -> None:
        keys = self.form.sign.key
        keys.choose(next(name for name in keys.names if name.label == label))
        self.settle()

    def request(self, *paths):
        """Request the tokens for files, and return the last ceremony."""
        self.choose(*paths)
        return self.send()

    def send(self):
        self.press(self.form.ask)
        return self.stage.state.ceremonies[-1]

    def review(self):
        """Send the file for review, and have two approvers accept it."""
        self.choose()
        self.press(self.form.review)
        (stored,) = self.page.requests.selected.requests
        self.add(acceptance_file(stored, "user2"), acceptance_file(stored, "user3"))
        return stored

    def copy(self, ceremony):
        """Copy the selected tokens to the drive, and return their folder."""
        self.poll()
        self.press(
            self.page.batch_view.hand_out
            if self.page.page_state.batch
            else self.page.view.hand_out
        )
        self.poll()
        (folder,) = self.stage.drive.glob(f"*-{ceremony.operation_id}")
        return folder

    def cancel(self) -> None:
        def confirm(box):
            buttons = box.buttons()
            role = QMessageBox.ButtonRole.RejectRole
            next(it for it in buttons if box.buttonRole(it) != role).click()

        self.stage.when_modal(QMessageBox, confirm)
        self.press(
            self.page.batch_view.give_up
            if self.page.page_state.batch
            else self.page.view.give_up
        )

    def expire(self) -> None:
        self.stage.pass_time(660)
        self.page.tick()
        self.settle()

    def sign(self, ceremony) -> None:
        self.add(
            ("a.json", self.stage.signed_by(ceremony, "user2", "user3")),
            ("a.sheet.json", approved_sheet(ceremony.sheet, "user2", "user3")),
        )
        self.press(self.page.view.main_button)

    def add(self, *files) -> None:
        self.page.take_files(files)
        self.settle()

    def press(self, control) -> None:
        assert control.isVisible()
        self.stage.bot.waitUntil(control.isEnabled)
        activate(control)
        self.settle()

    def poll(self) -> None:
        for _scan in range(3):
            self.page.watch.scan()
            self.settle()

    def settle(self) -> None:
        self.stage.settle()
        self.stage.bot.waitUntil(lambda: not self.page.replies.importer.is_adding)
        self.stage.settle()

    @property
    def text(self) -> str:
        return visible_text(self.stage.window)
