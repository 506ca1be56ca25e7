# SPDX-License-Identifier: Apache-2.0
"""Keeps secrets off the accessibility bus, to which Qt reports both edits and keystrokes."""

import re
from functools import cache

from PySide6 import QtWidgets
from PySide6.QtCore import QCoreApplication, QEvent, QLoggingCategory, QObject, Qt
from PySide6.QtGui import QAccessible, QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QLineEdit

_READER_MODIFIERS = (Qt.Key.Key_Insert, Qt.Key.Key_CapsLock)
_BUS_CLASSES = re.compile("AtSpi|QSpiAccessibleBridge|DBus")
"""Matches the names of the classes that connect Qt to the accessibility bus."""


def _is_secret(widget: QObject | None) -> bool:
    return widget is not None and widget.inherits("SecretField")


class _AccessibleSecret(QtWidgets.QAccessibleWidget):
    """A password field without a text interface, so that Qt reports no edits."""

    def state(self) -> QAccessible.State:
        state = super().state()
        state.passwordEdit = True
        state.editable = True
        return state


def _accessible_secret(class_name: str, widget: QObject) -> _AccessibleSecret | None:
    if class_name == "SecretField" and isinstance(widget, QLineEdit):
        return _AccessibleSecret(widget, QAccessible.Role.EditableText)
    return None


@cache
def hide_edits() -> None:
    """Call this before a secret field is created."""
    QAccessible.installFactory(_accessible_secret)
    # Qt warns about each unreported edit, which would put a secret's length in the system log.
    QLoggingCategory.setFilterRules("qt.accessibility.atspi.warning=false")


def _is_bus_message(receiver: QObject, event: QEvent) -> bool:
    if event.type() != QEvent.Type.MetaCall:
        return False
    return bool(_BUS_CLASSES.search(str(receiver.metaObject().className())))


class _KeystrokeFilter(QObject):
    """Resends a secret's keystrokes as the program's own events, which Qt does not report.

    Tab and Backspace are also resent, so that letters cannot overtake them. The screen reader
    still gets its own commands.

    This filter must run before Qt's, which moves to the front whenever a program subscribes to
    the bus or leaves it. A secret field restores the order before each key press. No event
    precedes a release, so while a key is held, the order is restored after each bus message.
    """

    def __init__(self) -> None:
        super().__init__()
        # Scan codes, because a key may be released in another widget or with another meaning.
        self._held_keys: set[int] = set()
        self._held_reader_modifiers: set[int] = set()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        awaits_release = self._held_keys or self._held_reader_modifiers
        if awaits_release and _is_bus_message(watched, event):
            watched.event(event)
            hide_next_keystroke()
            return True
        if event.type() == QEvent.Type.FocusOut:
            self._held_reader_modifiers.clear()
        is_key = event.type() in (QEvent.Type.KeyPress, QEvent.Type.KeyRelease)
        if not (is_key and isinstance(event, QKeyEvent) and event.spontaneous()):
            return False
        if not self._is_private(event):
            return False
        QCoreApplication.sendEvent(watched, event)
        return True

    def _is_private(self, event: QKeyEvent) -> bool:
        is_press = event.type() == QEvent.Type.KeyPress
        code = event.nativeScanCode()
        was_held = code in self._held_keys
        self._held_keys.discard(code)
        self._held_reader_modifiers.discard(code)
        if was_held and not is_press:
            return True
        if not _is_secret(QGuiApplication.focusObject()):
            if not self._held_keys and (app := QCoreApplication.instance()):
                app.removeEventFilter(self)
            return False
        if not is_press:
            return False
        if event.key() in _READER_MODIFIERS:
            self._held_reader_modifiers.add(code)
        is_keypad = event.modifiers() & Qt.KeyboardModifier.KeypadModifier
        is_review = is_keypad and not event.text().strip()
        if self._held_reader_modifiers or is_review or event.key() == Qt.Key.Key_Control:
            return False
        self._held_keys.add(code)
        return True


_keystroke_filter = cache(_KeystrokeFilter)


def hide_next_keystroke() -> None:
    """Put the keystroke filter ahead of Qt's."""
    app = QCoreApplication.instance()
    if app and QGuiApplication.platformName().startswith(("xcb", "wayland")):
        app.installEventFilter(_keystroke_filter())
