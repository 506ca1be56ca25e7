# SPDX-License-Identifier: Apache-2.0
"""The line that a dialog shows while it would put an approval key on a connected computer."""

from PySide6.QtCore import QObject, Signal

from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import set_property


class NetworkStatus(QObject):
    """Whether a network adapter is known to be connected, shared between dialogs."""

    changed = Signal()

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self.is_connected = False

    def update(self, *, is_connected: bool) -> None:
        if is_connected != self.is_connected:
            self.is_connected = is_connected
            self.changed.emit()


class NetworkNote(QObject):
    """A dialog's note that follows the network status. ``has_key`` enables it."""

    def __init__(
        self, dialog: TaskDialog, status: NetworkStatus, *, has_key: bool = True
    ) -> None:
        super().__init__(dialog)
        self._dialog = dialog
        self._status = status
        self._has_key = has_key
        self._label = dialog.note("")
        set_property(self._label, "role", "doubt")
        status.changed.connect(self._render)
        self._render()

    def set_has_key(self, has_key: bool) -> None:
        self._has_key = has_key
        self._render()

    def _render(self) -> None:
        text = tr("This computer is on a network. Your key is safer offline.")
        is_shown = self._has_key and self._status.is_connected
        self._dialog.change_note(self._label, text if is_shown else "")
