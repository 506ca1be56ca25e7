# SPDX-License-Identifier: Apache-2.0
"""The ways in which a widget asks for help: F1, and the link from a finding to its check.

The help window itself is imported only when it is first opened.
"""

from collections.abc import Iterable

from PySide6.QtCore import QObject, Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QDialog, QPushButton, QSizePolicy, QWidget

from approver_gui.ui.controls.layouts import clear, vbox
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button


def ask_for_help(source: QWidget, topic: str = "") -> None:
    """Ask the main window to open a topic, by default the one for the source's window."""
    owner: QObject | None = source
    while owner is not None and not hasattr(owner, "help_asked"):
        owner = owner.parent()
    if owner is not None:
        owner.help_asked.emit(topic, source.window())


def add_help_key(dialog: QDialog) -> None:
    """Make F1 work in a dialog, which does not receive the main window's shortcuts."""
    QShortcut(QKeySequence("F1"), dialog).activated.connect(lambda: ask_for_help(dialog))


def check_link(check_id: str) -> QPushButton:
    """Create a link that shows a check's ID and opens its explanation."""
    link = button(check_id, role="check")
    link.clicked.connect(lambda: ask_for_help(link, check_id))
    name = tr("Explain check {check}").format(check=check_id)
    link.setAccessibleName(name)
    link.setToolTip(name)
    link.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
    link.setCursor(Qt.CursorShape.PointingHandCursor)
    return link


class CheckLinks(QWidget):
    """A column of links to checks; hidden if there are none."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self._check_ids: tuple[str, ...] = ()
        self._layout = vbox(self, spacing=0)
        self.hide()

    def show_checks(self, check_ids: Iterable[str]) -> None:
        unique = tuple(dict.fromkeys(filter(None, check_ids)))
        if unique == self._check_ids:
            return
        self._check_ids = unique
        clear(self._layout)
        previous = self.parentWidget() or self
        for check_id in unique:
            link = check_link(check_id)
            self._layout.addWidget(link)
            QWidget.setTabOrder(previous, link)
            previous = link
        self.setVisible(bool(unique))
