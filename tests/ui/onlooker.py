# SPDX-License-Identifier: Apache-2.0
"""Somebody who looks at the dialogs that open, and answers those that block."""

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TypeVar

from PySide6.QtCore import (
    QCoreApplication,
    QEvent,
    QMimeData,
    QObject,
    QPointF,
    Qt,
    QTimer,
    QUrl,
)
from PySide6.QtGui import QAction, QDragEnterEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QApplication,
    QFileDialog,
    QMessageBox,
    QTabBar,
    QWidget,
)
from pytestqt.qtbot import QtBot

from approver_gui.settings import AppFolders, Settings, load
from approver_gui.ui.password_fields import NewPassphraseField
from approver_gui.ui.theme import top_windows
from approver_gui.ui.window import BaseWindow
from tests.keys.stand_ins import PASSPHRASE

W = TypeVar("W", bound=QWidget)


class Onlooker:
    """What every stage can do with buttons and dialogs."""

    bot: QtBot
    context: QObject  # lives as long as the stage
    window: BaseWindow
    places: AppFolders
    _bugs: list[object]

    def activate(self) -> None:
        """Bring the window to the front: only there its shortcuts work."""
        self.window.activateWindow()
        self.bot.waitUntil(self.window.isActiveWindow)

    def note_bugs(self) -> None:
        """Note what crashes in the context's worker; ``clear_away`` lets nothing pass."""
        self._bugs = []
        self.context.worker.crashed.connect(self._bugs.append)

    def clear_away(self, *shown: QWidget | None) -> None:
        """Close windows and end the context's worker; nothing may have crashed."""
        for window in filter(None, shown):
            window.close()
            window.deleteLater()
        self.context.worker.finish()
        self.context.deleteLater()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
        assert self._bugs == []

    def forget_bugs(self) -> None:
        self._bugs.clear()

    def settle(self) -> object:
        """Wait until nothing is being worked on."""

    def saved_settings(self) -> Settings:
        loaded = load(self.places.settings_file)
        assert loaded.trouble is None
        return loaded.settings

    def click(self, button: QAbstractButton) -> None:
        """Press a button, and wait for all that it does."""
        button.click()
        self.settle()

    def dialog(self, kind: type[W]) -> W:
        """Return the open dialog of a kind, waiting for it."""
        self.bot.waitUntil(lambda: bool(self.dialogs(kind)))
        (found,) = self.dialogs(kind)
        return found

    def dialogs(self, kind: type[W]) -> list[W]:
        return [one for one in top_windows() if isinstance(one, kind) and one.isVisible()]

    # --- dialogs that block ---

    def when_modal(self, kind: type[W], act: Callable[[W], object]) -> list[W]:
        """Act on the next modal widget of a kind, which is in the list from then on."""
        met: list[W] = []
        timer = QTimer(self.context)

        def look() -> None:
            found = QApplication.activeModalWidget()
            if not isinstance(found, kind) or met:
                return
            met.append(found)
            timer.stop()
            try:
                act(found)
            finally:
                with suppress(RuntimeError):  # it may be gone already
                    if found.isVisible():
                        found.close()

        timer.timeout.connect(look)
        timer.start(2)
        return met

    def choose(self, *paths: Path) -> list[QFileDialog]:
        """Choose files in the file dialog that opens next; none means to cancel."""

        def pick(dialog: QFileDialog) -> None:
            if not paths:
                dialog.reject()
                return
            dialog.setDirectory(str(paths[0].parent))
            dialog.selectFile(str(paths[0]) if len(paths) == 1 else "")
            if len(paths) > 1:
                quoted = " ".join(f'"{path.name}"' for path in paths)
                dialog.findChild(QWidget, "fileNameEdit").setProperty("text", quoted)
            dialog.done(QFileDialog.DialogCode.Accepted)

        return self.when_modal(QFileDialog, pick)

    def answer(self, button: QMessageBox.StandardButton) -> list[QMessageBox]:
        return self.when_modal(QMessageBox, lambda box: box.button(button).click())


def drop_on(page: QWidget, path: Path) -> bool:
    """Drag a file over a page and drop it where it may be; return whether it may."""
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(path))])
    both = Qt.DropAction.MoveAction | Qt.DropAction.CopyAction
    how = (both, data, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)
    entering = QDragEnterEvent(QPointF(5, 5), *how)
    entering.ignore()
    page.dragEnterEvent(entering)
    if entering.isAccepted():
        dropping = QDropEvent(QPointF(5, 5), *how)
        dropping.setDropAction(Qt.DropAction.MoveAction)  # as a file manager may ask for
        page.dropEvent(dropping)
        assert dropping.dropAction() is Qt.DropAction.CopyAction  # the file stays where it is
    return entering.isAccepted()


def type_twice(field: NewPassphraseField, words: str = PASSPHRASE) -> None:
    field.first.setText(words)
    field.again.setText(words)


def press_tab(tabs: QTabBar, at: int) -> None:
    QTest.mouseClick(tabs, Qt.MouseButton.LeftButton, pos=tabs.tabRect(at).center())


def acts_of(window: BaseWindow) -> list[QAction]:
    """Return everything that the menus offer."""
    return [act for menu in window.menus for act in menu.actions() if act.text()]
