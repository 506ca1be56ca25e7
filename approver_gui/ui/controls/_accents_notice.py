# SPDX-License-Identifier: Apache-2.0
"""The notice that a key's passphrase lost its accents, with the offer to change it."""

from collections.abc import Callable
from contextlib import suppress

from PySide6.QtCore import QObject, Qt, Signal, Slot
from PySide6.QtWidgets import QBoxLayout, QWidget

from approver_gui.ui.controls._speech import announce
from approver_gui.ui.controls.layouts import vbox, widget_of
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button


class LostAccentsNotice(QObject):
    """A window's notices, one for each key. ``change`` receives the key's name."""

    _reported = Signal(str)

    def __init__(
        self, window: QWidget, place: QBoxLayout, change: Callable[[str], None]
    ) -> None:
        super().__init__(window)
        self._place = place
        self._change = change
        self._rows: dict[str, QWidget] = {}
        self._reported.connect(self._show, Qt.ConnectionType.QueuedConnection)

    def report(self, name: str) -> None:
        """Show the notice for a key. This method may be called from any thread."""
        with suppress(RuntimeError):  # Qt has deleted the window
            self._reported.emit(name)

    def withdraw(self, name: str) -> None:
        if row := self._rows.pop(name, None):
            row.hide()
            row.deleteLater()

    @Slot(str)
    def _show(self, name: str) -> None:
        if name in self._rows:
            return
        message = tr(
            "The passphrase of {name} was set without the accents that you typed. Version 0.7.0"
            " and earlier could ignore accent keys. Change it, so that it also works in a"
            " terminal."
        ).format(name=name)
        change = button(tr("Change passphrase..."), lambda: self._change(name))
        dismiss = button(tr("Dismiss"), lambda: self.withdraw(name))
        panel = MessagePanel("doubt", words=message, acts=(change, dismiss))
        panel.setObjectName("lost_accents")
        self._rows[name] = widget_of(vbox(None, panel, margin=(24, 8, 24, 0)))
        self._place.addWidget(self._rows[name])
        self._rows[name].show()
        announce(panel, message)


def notice_of(widget: QWidget) -> LostAccentsNotice | None:
    """Return the notice of the main window that a widget or its dialog belongs to."""
    while parent := widget.parentWidget():
        widget = parent
    return next((it for it in widget.children() if isinstance(it, LostAccentsNotice)), None)


def withdraw_notice(widget: QWidget, name: str) -> None:
    if notice := notice_of(widget):
        notice.withdraw(name)
