# SPDX-License-Identifier: Apache-2.0
"""A stand-in for a running screen reader."""

from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QApplication

from approver_gui.ui.controls.screen_reader import Announcement


def spoken_name(widget) -> str:
    return QAccessible.queryAccessibleInterface(widget).text(QAccessible.Text.Name)


class Listener:
    def __init__(self, qtbot, monkeypatch):
        self._qtbot = qtbot
        self._heard = []
        monkeypatch.setattr(QAccessible, "isActive", lambda: True)
        monkeypatch.setattr(QAccessible, "updateAccessibility", self._receive)

    def _receive(self, event):
        if event.type() == QAccessible.Event.Announcement:
            self._heard.append(event.message())
        else:
            assert event.accessibleInterface().role() == QAccessible.Role.Notification
            self._heard.append(spoken_name(event.object()))

    def heard(self) -> list[str]:
        """Return the announcements since the last call."""

        def is_quiet():
            widgets = QApplication.allWidgets()
            return all(it.is_spoken for it in widgets if isinstance(it, Announcement))

        self._qtbot.waitUntil(is_quiet)
        heard = self._heard
        self._heard = []
        return heard
