# SPDX-License-Identifier: Apache-2.0
"""Dead keys and the Compose key in secret fields, where Qt's IBus plug-in ignores them.

This uses libxkbcommon (``xkbcommon-compose.h``), which Qt has already loaded, and the same
tables as Qt's own compose plug-in. No keystroke is passed to an input method.
"""

import ctypes
import locale
import sys
from collections.abc import Sequence
from functools import cache

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit

from approver_gui.keys._lost_accents import likely_old_readings

_COMPOSING = 1
_COMPOSED = 2
_NO_DEFAULT_INCLUDES = 1
_RESULT_BYTES = 256


@cache
def _compose_state() -> tuple[ctypes.CDLL, ctypes.c_void_p] | None:
    """Return the library and a state that lasts as long as the process, if there is a table."""
    if not sys.platform.startswith("linux"):
        return None
    try:
        xkb = ctypes.CDLL("libxkbcommon.so.0")
    except OSError:
        return None
    xkb.xkb_context_new.restype = ctypes.c_void_p
    xkb.xkb_compose_table_new_from_locale.restype = ctypes.c_void_p
    xkb.xkb_compose_state_new.restype = ctypes.c_void_p
    context = ctypes.c_void_p(xkb.xkb_context_new(_NO_DEFAULT_INCLUDES))
    for name in (locale.setlocale(locale.LC_CTYPE), "en_US.UTF-8"):
        if table := xkb.xkb_compose_table_new_from_locale(context, name.encode(), 0):
            return xkb, ctypes.c_void_p(xkb.xkb_compose_state_new(ctypes.c_void_p(table), 0))
    return None


def can_compose() -> bool:
    return _compose_state() is not None


def _compose(keysyms: Sequence[int]) -> str | None:
    """Return a sequence's text, "" if it is unfinished, or None if it is not a sequence."""
    loaded = _compose_state()
    if loaded is None:
        return None
    xkb, state = loaded
    for keysym in keysyms:
        xkb.xkb_compose_state_feed(state, keysym)
    status = xkb.xkb_compose_state_get_status(state)
    result = ctypes.create_string_buffer(_RESULT_BYTES)
    xkb.xkb_compose_state_get_utf8(state, result, ctypes.c_size_t(_RESULT_BYTES))
    xkb.xkb_compose_state_reset(state)
    return result.value.decode() if status in (_COMPOSING, _COMPOSED) else None


class DeadKeyComposer:
    """Composes the keystrokes of one field, and keeps each character's old reading."""

    def __init__(self) -> None:
        self._keysyms: list[int] = []
        self._uncomposed = ""
        self._text = ""
        self._old: list[str] = []  # one item for each character of the text

    def cancel(self) -> None:
        """Forget an unfinished sequence."""
        self._keysyms.clear()
        self._uncomposed = ""

    def press(self, field: QLineEdit, event: QKeyEvent) -> bool:
        """Handle a key if it belongs to a sequence, and return whether it does."""
        if self._keysyms and event.key() in (Qt.Key.Key_Backspace, Qt.Key.Key_Escape):
            self.cancel()
            return True
        keysym = event.nativeVirtualKey()
        is_command = event.modifiers() & Qt.KeyboardModifier.ControlModifier
        composed = _compose([*self._keysyms, keysym]) if keysym and not is_command else None
        if composed is None:
            self.cancel()
            return False
        self._keysyms.append(keysym)
        self._uncomposed += event.text()
        if composed:
            old = [self._uncomposed, *[""] * (len(composed) - 1)]
            self.cancel()
            field.insert(composed)
            end = _cursor_index(field)
            if field.text().endswith(composed, 0, end):  # the field may be full
                self._old[end - len(composed) : end] = old
        return True

    def follow(self, field: QLineEdit) -> None:
        """Take note of a change to the text. Every edit ends at the cursor."""
        text = field.text()
        end = _cursor_index(field)
        if not self._text.endswith(text[end:]):
            end = len(text)
        old_end = len(self._text) - len(text[end:])
        start = 0
        while start < min(end, old_end) and text[start] == self._text[start]:
            start += 1
        self._old[start:old_end] = text[start:end]
        self._text = text
        self.cancel()

    def old_readings(self) -> list[str]:
        """Return the exact old reading if anything was composed here, or else likely ones."""
        old = "".join(self._old)
        return likely_old_readings(self._text) if old == self._text else [old]


def _cursor_index(field: QLineEdit) -> int:
    """Return the cursor's position in characters. Qt counts UTF-16 units."""
    before = field.text().encode("utf-16-le", "surrogatepass")[: 2 * field.cursorPosition()]
    return len(before.decode("utf-16-le", "surrogatepass"))
