# SPDX-License-Identifier: Apache-2.0
"""What a secret field does beyond hiding its text: Caps Lock, accents and accessibility."""

import re
from collections.abc import Callable
from contextlib import suppress
from functools import cache

from PySide6 import QtWidgets
from PySide6.QtCore import QCoreApplication, QEvent, QLoggingCategory, QObject, Qt, Signal, Slot
from PySide6.QtGui import QAccessible, QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QBoxLayout, QLineEdit, QWidget

from approver_gui.system import IS_LINUX, IS_WINDOWS
from approver_gui.ui.controls.layouts import vbox, widget_of
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import Label, button

# --- Caps Lock ---
# Qt reports the lock only in the native modifiers of a key event. The state is never guessed
# from the typed letters, which fails with Shift, dead keys and scripts without capitals.

_XKB_LOCK = 0x2  # LockMask in X.h; Wayland uses the same bit
_WINDOWS_LOCK = 0x100  # CapsLock in Qt's qwindowskeymapper.cpp
_GAP = 10


class CapsLockHint(Label):
    """A label at the right edge of a field. It takes its room from the field's text."""

    def __init__(self, field: QLineEdit) -> None:
        super().__init__(tr("Caps Lock"), role="doubt")
        self._field = field
        self._unlocking_key: int | None = None  # its scan code, until it is released
        self._is_announced = False
        self._was_on = False  # at the last keystroke
        self.setParent(field)
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.hide()

    def follow(self, event: QKeyEvent) -> None:
        """Update the hint from a key press or release."""
        if IS_WINDOWS:
            self._show(is_on=bool(event.nativeModifiers() & _WINDOWS_LOCK))
        elif IS_LINUX:
            self._show(is_on=self._is_locked_after(event))
        self._was_on = not self.isHidden()

    def recall(self) -> None:
        """Show the state of the last keystroke again, to explain a wrong passphrase."""
        self._show(is_on=self._was_on)

    def _is_locked_after(self, event: QKeyEvent) -> bool:
        # XKB reports the state before the event, and unlocks only on release. Pressing the key
        # need not lock: it may be remapped, or a screen reader's modifier.
        is_on = bool(event.nativeModifiers() & _XKB_LOCK)
        if event.type() == QEvent.Type.KeyPress:
            if is_on and event.key() == Qt.Key.Key_CapsLock:
                self._unlocking_key = event.nativeScanCode()
        elif event.nativeScanCode() == self._unlocking_key:
            self._unlocking_key = None
            return False
        return is_on

    def reset(self) -> None:
        """Hide the hint, because the field gets no key events while the focus is elsewhere."""
        self._unlocking_key = None
        self._is_announced = False
        self._show(is_on=False)

    def place(self) -> None:
        if not self.isHidden():
            self.adjustSize()
            free = self._field.size() - self.size()
            self.move(free.width() - _GAP, free.height() // 2)

    def _show(self, *, is_on: bool) -> None:
        if is_on != self.isHidden():
            return
        self.setVisible(is_on)
        self.place()
        self._field.setTextMargins(0, 0, self.width() + _GAP if is_on else 0, 0)
        if (
            is_on and not self._is_announced
        ):  # Repeating it would reveal where the capitals are.
            self._is_announced = True
            announce(self, tr("Caps Lock is on."))


# --- Keeping secrets off the accessibility bus ---
# Qt reports both edits and keystrokes to it.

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


# --- The notice that a key's passphrase lost its accents, with the offer to change it ---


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
        panel = MessagePanel("doubt", message=message, buttons=(change, dismiss))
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
