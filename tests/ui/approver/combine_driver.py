# SPDX-License-Identifier: Apache-2.0
"""Test driver for the page that combines signatures."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from approver_gui.tokens.codec import parse
from tests.hsm.approvers import key_of
from tests.journeys.window_user import plain
from tests.tokens.bare_tokens import BARE_TOKEN, raw_signature


class CombineDriver:
    """A user of the page, with the token and each user's key and signature in a folder."""

    def __init__(self, stage):
        self.stage, self.out = stage, stage.drive / "all approvals.json"
        self.page = stage.controller.at_combine()
        stage.write_file(BARE_TOKEN, "token.json")
        for name in ("ann", "ben", "cat"):
            stage.write_file(key_of(name).public.pem(), f"{name}.pub")
            stage.write_file(raw_signature(name), f"{name}.sig")

    def add(self, *names):
        self.stage.choose(*(self.stage.drive / name for name in names))
        self.stage.click(self.page.add)

    def row(self, name):
        return next(row for row in self.page.rows if row.line.file.name.endswith(name))

    def status(self, name):
        return self.row(name).line.username, plain(self.row(name).status.message_label.text())

    def rename(self, name, username):
        field = self.row(name).username
        field.setText(username)
        QTest.keyClick(field, Qt.Key.Key_Return)
        self.stage.settle()

    def save(self):
        self.stage.choose(self.out)
        self.stage.click(self.page.save)
        return [(it.username, it.signature) for it in parse(self.out.read_bytes()).approvals]

    @property
    def note(self):
        return plain(self.page.note.message_label.text())
