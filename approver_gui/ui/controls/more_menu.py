# SPDX-License-Identifier: Apache-2.0
"""A link that opens a menu of rarely needed actions."""

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from approver_gui.ui.controls._input_watch import DialogGuard
from approver_gui.ui.controls.blocks import icon_button
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button


class MoreMenu(QWidget):
    """The *More* link and its menu. The link is hidden while no action is visible."""

    def __init__(self) -> None:
        super().__init__()
        self.menu = QMenu(self)
        self.link = icon_button("less", tr("More"), self._open, role="link")
        self.link.setLayoutDirection(Qt.LayoutDirection.RightToLeft)  # the arrow comes last
        vbox(self, self.link)
        self._update_link()

    def add(self, text: str, act: Callable[[], object]) -> QAction:
        """Append an action, which the caller can hide, disable or rename."""
        action = self.menu.addAction(text)
        guard = DialogGuard()
        action.triggered.connect(lambda _checked=False: guard.run(text, act))
        action.visibleChanged.connect(self._update_link)
        self._update_link()
        return action

    def add_button(self, control: QPushButton) -> QAction:
        """Hide a button, and append an action that clicks it and has its text and state."""
        control.hide()
        action = self.add(control.text(), control.click)
        self.menu.aboutToShow.connect(lambda: action.setEnabled(control.isEnabled()))
        return action

    def add_group(self, *actions: QAction) -> None:
        """Append related actions below a dividing line."""
        self.menu.addSeparator()
        for action in actions:
            self.menu.addAction(action)
            action.visibleChanged.connect(self._update_link)
        self._update_link()

    def _update_link(self) -> None:
        self.link.setVisible(not self.menu.isEmpty())

    def _open(self) -> None:
        self.menu.popup(self.link.mapToGlobal(self.link.rect().bottomLeft()))


def action_button(action: QAction) -> QPushButton:
    """Create a button that triggers an action, and shares its text and enabled state."""
    control = button(action.text(), action.trigger)

    def follow() -> None:
        control.setText(action.text())
        control.setEnabled(action.isEnabled())

    action.changed.connect(follow)
    return control
