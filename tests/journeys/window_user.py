# SPDX-License-Identifier: Apache-2.0
"""A simulated user who finds controls by their labels, and counts clicks and passwords.

Choosing from a list or a menu is two clicks, and so is choosing a file: the button and the
dialog. Typing and moving between fields are not counted. Every entry of a password or
passphrase counts, including its repetition.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QApplication,
    QComboBox,
    QDialog,
    QFileDialog,
    QLabel,
    QLineEdit,
    QWidget,
)
from pytestqt.exceptions import TimeoutError as WaitTimeoutError

from approver_gui.ui.controls.blocks import MoreMenu
from approver_gui.ui.controls.worker import Timer, workers_of
from tests.ui.base_driver import BaseDriver

PATIENCE_MS = 30_000
MOST_TABS = 60


@dataclass
class Effort:
    """The clicks and the typed passwords on all computers."""

    clicks: list[str] = field(default_factory=list)
    passwords: list[str] = field(default_factory=list)  # the fields' labels

    @property
    def counts(self) -> tuple[int, int]:
        return len(self.clicks), len(self.passwords)


def plain(text: str) -> str:
    """Return text as it is displayed, without mnemonics and invisible break points."""
    return " ".join(text.replace("&", "").replace("\u200b", "").split())


def labels_of(widget: QWidget) -> list[str]:
    """Return a control's own text, and the name that a screen reader announces."""
    text = widget.text() if isinstance(widget, QAbstractButton) else ""
    return [plain(label) for label in (text, widget.accessibleName()) if label]


class WindowUser:
    """The user of a driver's window. Labels are regular expressions that match the start.

    If ``by_keyboard`` is true, the user reaches every control with Tab and never clicks.
    """

    def __init__(self, driver: BaseDriver, effort: Effort, *, by_keyboard: bool) -> None:
        self._driver, self._effort, self._by_keyboard = driver, effort, by_keyboard

    # --- Reading ---

    @property
    def front(self) -> QWidget:
        """The topmost dialog, or the window if no dialog is open."""
        dialogs = self._driver.window.findChildren(QDialog)
        return [self._driver.window, *filter(QDialog.isVisible, dialogs)][-1]

    @property
    def text(self) -> str:
        """The visible text, with one label on each line."""
        labels = filter(QLabel.isVisible, self.front.findChildren(QLabel))
        return "\n".join(filter(None, (plain(label.text()) for label in labels)))

    def controls[W: QWidget](self, kind: type[W], label: str = "") -> list[W]:
        """Return the visible and enabled controls that have a label."""
        return [
            control
            for control in self.front.findChildren(kind)
            if control.isVisible()
            and control.isEnabled()
            and any(re.match(label, text) for text in (*labels_of(control), ""))
        ]

    def find[W: QWidget](self, kind: type[W], label: str, index: int = 0) -> W:
        return self.wait(lambda: self.controls(kind, label)[index:], label)[0]

    def read(self, pattern: str) -> re.Match[str]:
        """Wait until the visible text contains a pattern, and return the match."""
        return self.wait(lambda: re.search(pattern, self.text, re.MULTILINE), pattern)

    def wait[T](self, scan: Callable[[], T], what: str) -> T:
        """Wait until ``scan`` returns a true value while the window is idle, and return it.

        Polling timers are triggered early, so that the test does not wait for them.
        """
        results: list[T] = []

        def is_found() -> bool:
            if not self._is_idle():
                return False
            results[:] = [scan()]
            if not results[0]:
                self._poll()
            return bool(results[0])

        try:
            self._driver.bot.waitUntil(is_found, timeout=PATIENCE_MS)
        except WaitTimeoutError:
            controls = [
                labels_of(control)
                for kind in (QAbstractButton, QLineEdit, QComboBox)
                for control in self.controls(kind)
            ]
            message = f"The window does not show {what!r}:\n{self.text}\n{controls}"
            raise pytest.fail.Exception(message) from None
        return results[0]

    def settle(self) -> None:
        self.wait(lambda: True, "that it is idle")

    def rescan(self) -> None:
        """Let the window's polling timers fire once, and wait for what they start."""
        self.wait(iter((False, True)).__next__, "another scan")

    def _is_idle(self) -> bool:
        QCoreApplication.sendPostedEvents()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
        workers = workers_of(self._driver.context, self._driver.window)
        return not any(worker.is_busy for worker in workers)

    def _poll(self) -> None:
        tops = (self._driver.context, self._driver.window)
        for timer in (timer for top in tops for timer in top.findChildren(Timer)):
            if timer.isActive() and not timer.isSingleShot():
                timer.timeout.emit()

    # --- Acting ---

    def click(self, label: str, index: int = 0) -> None:
        control = self.find(QAbstractButton, label, index)
        self._effort.clicks.append(labels_of(control)[0])
        if self._by_keyboard:
            self._tab_to(control)
            QTest.keyClick(control, Qt.Key.Key_Space)
        else:
            control.click()
        self.settle()

    def click_and_choose(self, label: str, *paths: Path, index: int = 0) -> None:
        """Click a button that opens a file dialog, and choose files or a folder in it."""
        self.find(QAbstractButton, label, index)
        dialogs = self._driver.choose(*paths)
        self.click(label, index)
        assert dialogs
        self._effort.clicks.append(paths[0].name)

    def choose_from_more(self, label: str, *paths: Path) -> None:
        """Choose an item in a *More* menu, and then any ``paths`` in its file dialog."""

        def items() -> list[QAction]:
            actions = (it for more in self.controls(MoreMenu) for it in more.menu.actions())
            usable = (it for it in actions if it.isVisible() and it.isEnabled())
            return [it for it in usable if re.match(label, it.text())]

        (item,) = self.wait(items, label)
        if paths:
            self._driver.choose(*paths)
        self._effort.clicks += ["More", item.text()]
        item.trigger()
        self.settle()

    def click_and_accept(self, label: str) -> None:
        """Click a button that opens a file dialog, and accept the proposed file name."""
        self.find(QAbstractButton, label)
        dialogs = self._driver.when_modal(QFileDialog, QFileDialog.accept)
        self.click(label)
        assert dialogs
        self._effort.clicks.append("Save")

    def select(self, label: str, item: str) -> None:
        """Choose an item from a list, unless it is already selected."""
        combo = self.find(QComboBox, label)
        items = [plain(combo.itemText(row)) for row in range(combo.count())]
        rows = [row for row, text in enumerate(items) if re.match(item, text)]
        assert rows, items
        if rows[0] == combo.currentIndex():
            return
        self._effort.clicks += [labels_of(combo)[0], items[rows[0]]]
        if self._by_keyboard:
            self._tab_to(combo)
            steps = rows[0] - combo.currentIndex()
            for _ in range(abs(steps)):
                QTest.keyClick(combo, Qt.Key.Key_Down if steps > 0 else Qt.Key.Key_Up)
        else:
            combo.setCurrentIndex(rows[0])
            combo.activated.emit(rows[0])
        self.settle()

    def choose_from_menu(self, label: str) -> None:
        actions = (action for menu in self._driver.window.menus for action in menu.actions())
        (action,) = (action for action in actions if re.match(label, plain(action.text())))
        self._effort.clicks += ["menu", plain(action.text())]
        action.trigger()
        self.settle()

    def type(self, label: str, text: str, *, enter: bool = False) -> None:
        """Replace the text of a field, and then press Enter if ``enter`` is true."""

        def fields() -> list[QWidget]:
            combos = filter(QComboBox.isEditable, self.controls(QComboBox, label))
            return [*self.controls(QLineEdit, label), *combos]

        control = self.wait(fields, label)[0]
        line = control.lineEdit() if isinstance(control, QComboBox) else control
        if line.echoMode() is QLineEdit.EchoMode.Password:
            self._effort.passwords.append(labels_of(control)[0])
        if self._by_keyboard:
            self._tab_to(control)
        line.selectAll()
        if self._by_keyboard:
            QTest.keyClicks(line, text)
        else:
            line.insert(text)
        if enter:
            QTest.keyClick(line, Qt.Key.Key_Return)
        self.settle()

    def _tab_to(self, control: QWidget) -> None:
        window = control.window()
        window.activateWindow()
        self._driver.bot.waitUntil(window.isActiveWindow)
        for _ in range(MOST_TABS):
            focused = QApplication.focusWidget() or window
            if focused is control or control.isAncestorOf(focused):
                return
            QTest.keyClick(focused, Qt.Key.Key_Tab)
        pytest.fail(f"Tab does not reach {labels_of(control)}")
