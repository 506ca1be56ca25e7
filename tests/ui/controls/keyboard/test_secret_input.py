# SPDX-License-Identifier: Apache-2.0
"""Tests for the hint that Caps Lock is on."""

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QLineEdit, QWidget

from approver_gui.errors import WrongPassphraseError
from approver_gui.system import IS_WINDOWS
from approver_gui.text import say
from approver_gui.ui.controls.dialogs import SecretField
from approver_gui.ui.controls.layouts import hbox
from tests.ui.findings import visible_text

LOCK = 0x100 if IS_WINDOWS else 0x2
SHIFT = 0x1
PRESS, RELEASE = QEvent.Type.KeyPress, QEvent.Type.KeyRelease


@pytest.fixture
def field(show, qtbot):
    window, field = QWidget(), SecretField("Passphrase")
    window.setLayout(hbox(field, QLineEdit(), None))
    with qtbot.waitActive(window):
        show(window).activateWindow()
    field.setFocus()
    return field


def send(field, kind, key, native_modifiers, text=""):
    plain = Qt.KeyboardModifier.NoModifier
    QApplication.sendEvent(field, QKeyEvent(kind, key, plain, 66, 0, native_modifiers, text))
    QApplication.processEvents()


def test_hint_follows_the_modifier_and_moves_nothing(field):
    field.clearFocus()
    before = field.geometry(), field.sizeHint(), field.minimumSizeHint()
    field.setFocus()
    send(field, PRESS, Qt.Key.Key_7, LOCK, "7")
    assert visible_text(field) == "Caps Lock"
    assert (field.geometry(), field.sizeHint(), field.minimumSizeHint()) == before
    send(field, PRESS, Qt.Key.Key_A, SHIFT, "A")
    assert (visible_text(field), field.text()) == ("", "7A")


def test_capitals_without_a_reported_modifier_show_nothing(field, qtbot):
    qtbot.keyClicks(field, "CAPITALS")
    assert visible_text(field) == ""


def test_hint_goes_with_the_focus(field):
    send(field, PRESS, Qt.Key.Key_A, LOCK, "A")
    field.window().findChildren(QLineEdit)[1].setFocus()
    assert visible_text(field) == ""


@pytest.mark.linux_only("XKB reports the state before each event")
def test_caps_lock_key_switches_the_hint_only_if_it_locks(field):
    for pressed, released, hint in ((0, LOCK, "Caps Lock"), (LOCK, LOCK, ""), (0, 0, "")):
        send(field, PRESS, Qt.Key.Key_CapsLock, pressed)
        send(field, RELEASE, Qt.Key.Key_CapsLock, released)
        assert visible_text(field) == hint


@pytest.mark.parametrize(("modifiers", "hint"), [(LOCK, "Caps Lock"), (SHIFT, "")])
def test_hint_returns_with_a_wrong_passphrase(field, modifiers, hint):
    send(field, PRESS, Qt.Key.Key_A, modifiers, "A")
    field.clearFocus()
    field.ask_again(WrongPassphraseError(say("Wrong"), say("Wrong."), say("Try again.")))
    assert visible_text(field) == hint
