# SPDX-License-Identifier: Apache-2.0
"""Dead keys and the Compose key in secret fields, where Qt's IBus plug-in ignores them.

This uses libxkbcommon (``xkbcommon-compose.h``), which Qt has already loaded, and the same
tables as Qt's own compose plug-in. No keystroke is passed to an input method.
"""

import ctypes
import locale
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit

from approver_gui.keys.lost_accents import likely_old_readings

_COMPOSING = 1
_COMPOSED = 2
_NO_DEFAULT_INCLUDES = 1
_RESULT_BYTES = 256
_DEAD_KEYSYMS = range(0xFE50, 0xFE94)
_MODIFIER_KEYSYMS = (*range(0xFFE1, 0xFFEF), *range(0xFE01, 0xFE14), 0xFF7E, 0xFF7F)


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


def _lone_accents(keysyms: Sequence[int]) -> str:
    """Return the accents of an unfinished sequence, if it consists of dead keys."""
    if not all(keysym in _DEAD_KEYSYMS for keysym in keysyms):
        return ""
    return "".join(_compose([keysym, keysym]) or "" for keysym in keysyms)


@dataclass(frozen=True)
class _OldText:
    """The text that earlier versions made of some keystrokes."""

    composed: str = ""  # 0.7.0, and earlier versions without IBus
    uncomposed: str = ""  # 0.6.0 and earlier under IBus


class DeadKeyComposer:
    """Composes the keystrokes of one field as GTK does, and keeps their old readings.

    A dead key's accent enters the field at once, and is replaced if the next key combines with
    it. The text is therefore complete however the user leaves the field.
    """

    def __init__(self) -> None:
        self._keysyms: list[int] = []
        self._old_keysyms: list[int] = []
        self._unplaced = _OldText()  # of the keystrokes that have no character yet
        self._cursor = 0  # the position at which the sequence continues
        self._is_editing = False
        self._key_text = ""
        self._has_unseen_keystrokes = False  # text was pasted, or composed by the desktop
        self._text = ""
        self._old: list[_OldText] = []  # one item for each character of the text

    def cancel(self) -> None:
        """End an unfinished sequence. Its accents stay in the field."""
        self._keysyms.clear()
        self._old_keysyms.clear()
        self._unplaced = _OldText()

    def press(self, field: QLineEdit, event: QKeyEvent) -> bool:
        """Handle a key if it belongs to a sequence, and return whether it does."""
        keysym = event.nativeVirtualKey()
        if keysym in _MODIFIER_KEYSYMS or not can_compose():
            return False
        self._key_text = event.text()
        if field.hasSelectedText() or field.cursorPosition() != self._cursor:
            self.cancel()
        if self._keysyms and event.key() in (Qt.Key.Key_Backspace, Qt.Key.Key_Escape):
            self._replace(field, _lone_accents(self._keysyms), "")
            self.cancel()
            return True
        is_character = bool(event.text()) and event.text().isprintable()
        continues = is_character and bool(self._keysyms or self._old_keysyms)
        is_command = event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if is_command or not (continues or self._is_in_sequence(keysym)):
            self.cancel()
            return False
        self._feed_old(keysym, event.text())
        self._feed(field, keysym, event.text())
        self._cursor = field.cursorPosition()
        return True

    def _is_in_sequence(self, keysym: int) -> bool:
        return any(_compose([*start, keysym]) is not None for start in ([], self._keysyms))

    def _feed_old(self, keysym: int, text: str) -> None:
        """Follow earlier versions, which dropped all dead keys of an invalid sequence."""
        self._old_keysyms.append(keysym)
        composed = _compose(self._old_keysyms)
        if composed != "":
            self._old_keysyms.clear()
        self._unplaced = _OldText(
            self._unplaced.composed + (text if composed is None else composed),
            self._unplaced.uncomposed + text,
        )

    def _feed(self, field: QLineEdit, keysym: int, text: str) -> None:
        shown = _lone_accents(self._keysyms)
        self._keysyms.append(keysym)
        composed = _compose(self._keysyms)
        if composed == "":
            self._replace(field, shown, _lone_accents(self._keysyms))
            return
        self._keysyms.clear()
        if composed:
            self._replace(field, shown, composed)
        elif _compose([keysym]) == "":  # the key starts the next sequence
            self._feed(field, keysym, text)
        elif shown and text == " ":
            self._replace(field, shown, shown)
        else:
            self._replace(field, "", text)

    def _replace(self, field: QLineEdit, shown: str, text: str) -> None:
        """Replace the accents before the cursor, and record the new text's old readings."""
        if not (shown or text):
            return
        end = _cursor_index(field)
        parts = [self._unplaced]
        if shown and field.text().endswith(shown, 0, end):
            parts[:0] = self._old[end - len(shown) : end]
            field.setSelection(field.cursorPosition() - len(shown), len(shown))
        self._unplaced = _joined(parts)
        self._is_editing = True
        field.insert(text)
        self._is_editing = False
        end = _cursor_index(field)
        if text and field.text().endswith(text, 0, end):  # the field may be full
            self._old[end - len(text) : end] = [_OldText()] * len(text)
            self._old[end - len(text)] = self._unplaced
            self._unplaced = _OldText()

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
        self._old[start:old_end] = [_OldText(it, it) for it in text[start:end]]
        self._text = text
        if not self._is_editing:
            is_unseen = text[start:end] not in ("", self._key_text)
            self._has_unseen_keystrokes = bool(text) and (
                self._has_unseen_keystrokes or is_unseen
            )
            self.cancel()
        self._key_text = ""

    def old_readings(self) -> list[str]:
        """Return the exact old readings if anything was composed here, or else likely ones."""
        old = _joined([*self._old, self._unplaced])
        exact = [it for it in dict.fromkeys((old.composed, old.uncomposed)) if it != self._text]
        return exact or likely_old_readings(self._text, mixed=self._has_unseen_keystrokes)


def _joined(parts: Sequence[_OldText]) -> _OldText:
    return _OldText(
        "".join(it.composed for it in parts), "".join(it.uncomposed for it in parts)
    )


def _cursor_index(field: QLineEdit) -> int:
    """Return the cursor's position in characters. Qt counts UTF-16 units."""
    before = field.text().encode("utf-16-le", "surrogatepass")[: 2 * field.cursorPosition()]
    return len(before.decode("utf-16-le", "surrogatepass"))
