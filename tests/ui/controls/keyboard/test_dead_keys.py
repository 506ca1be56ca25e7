# SPDX-License-Identifier: Apache-2.0
"""Tests for dead keys in secret fields, and for passphrases that lost their accents."""

import shutil
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QAccessible, QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton

from approver_gui.errors import HsmRefusedError, RefusedError, WrongPassphraseError
from approver_gui.features.setup.running.passwords import SecretHolder
from approver_gui.hsm.refusals import Refusal
from approver_gui.keys.lost_accents import TypedSecret
from approver_gui.keys.passphrase import REASON, refuse_secret_in
from approver_gui.keys.store import Protection
from approver_gui.text import say
from approver_gui.ui.controls.dialogs import SecretField
from approver_gui.ui.controls.keyboard.dead_keys import can_compose
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.passwords.passphrase_dialog import PassphraseDialog
from tests.keys.stand_ins import PASSPHRASE, Clock, a_store, secret, wait_left
from tests.ui.base_driver import type_twice

GRAVE = 0xFE50
ACUTE = 0xFE51
CIRCUMFLEX = 0xFE52
COMPOSE = 0xFF20
SHIFT = 0xFFE1
BACKSPACE = Qt.Key.Key_Backspace
OLD_KEY = Path(__file__).parents[3] / "data" / "released-lost-accents-0.6.0.key.json"
"""Created in the window of 0.6.0 under IBus, with a German layout and ``OLD_KEYSTROKES``."""
OLD_KEYSTROKES = ("violet tractor moon caf", ACUTE, "e", CIRCUMFLEX, " ")
ACCENTED = PASSPHRASE.replace("a", "\xe1")
composing = pytest.mark.skipif(not can_compose(), reason="this system composes by itself")


@pytest.fixture
def field(show):
    return show(SecretField("Passphrase"))


def press(field, *keystrokes):
    """Send text, X11 keysyms and editing keys as they arrive under IBus."""
    plain = Qt.KeyboardModifier.NoModifier
    for part in keystrokes:
        if isinstance(part, Qt.Key):
            QTest.keyClick(field, part)
            continue
        keys = [(part, "")] if isinstance(part, int) else [(ord(it), it) for it in part]
        for keysym, text in keys:
            event = QKeyEvent(
                QEvent.Type.KeyPress, Qt.Key.Key_unknown, plain, 0, keysym, 0, text
            )
            QApplication.sendEvent(field, event)


def old_readings(field):
    return [reading.reveal().decode() for reading in field.secret().old_readings]


@composing
@pytest.mark.parametrize(
    ("keystrokes", "text", "old"),
    [
        (("caf", ACUTE, "e", CIRCUMFLEX, " "), "caf\xe9^", ["cafe "]),
        (("\xfc\xe9", ACUTE, SHIFT, "E"), "\xfc\xe9\xc9", ["\xfc\xe9E"]),
        (("a", CIRCUMFLEX, CIRCUMFLEX, CIRCUMFLEX, " "), "a^^", ["a "]),
        ((COMPOSE, "ss", CIRCUMFLEX, "2"), "\xdf\xb2", ["ss2"]),
        ((ACUTE, "e", Qt.Key.Key_Home, "\xe9"), "\xe9\xe9", ["\xe9e"]),
        ((ACUTE, "e", ACUTE, "a", BACKSPACE, "b"), "\xe9b", ["eb"]),
        (("a", ACUTE, BACKSPACE, "e"), "ae", []),
        ((ACUTE, "qe"), "\xb4qe", ["qe"]),
        ((CIRCUMFLEX, SHIFT, "T"), "^T", ["T"]),
        ((ACUTE, "e", CIRCUMFLEX, "t", CIRCUMFLEX, " "), "\xe9^t^", ["\xe9t^", "et "]),
        (("a", CIRCUMFLEX), "a^", ["a"]),
        (("a", CIRCUMFLEX, Qt.Key.Key_Return), "a^", ["a"]),
        (("a", CIRCUMFLEX, Qt.Key.Key_Escape), "a", []),
        (("a", CIRCUMFLEX, Qt.Key.Key_Home, "e"), "ea^", ["ea"]),
        ((CIRCUMFLEX, CIRCUMFLEX, CIRCUMFLEX, "t"), "^^t", ["^t", "t"]),
        ((CIRCUMFLEX, ACUTE, "t"), "^\xb4t", ["t"]),
        ((ACUTE, GRAVE, "a"), "\xb4\xe0", ["a"]),
        ((ACUTE, GRAVE, GRAVE, "a"), "\xb4`a", ["\xe0", "a"]),
    ],
)
def test_field_composes_and_knows_the_old_reading(field, keystrokes, text, old):
    press(field, *keystrokes)
    assert field.text() == text
    assert old_readings(field) == old
    field.clear()
    assert old_readings(field) == []


@pytest.mark.parametrize(
    ("text", "stored"),
    [
        ("\xfc\xe9\xea^", {"\xfcee ", "u\xe9e ", "uee ", "\xfc\xe9\xea", "\xfcee"}),
        ("\xe9^t^a", {"\xe9t^a", "et a", "eta"}),
        ("it's \xe9^t", {"it's \xe9t", "it's et"}),
        ("x\xb2^t", {"x\xb2t", "x2t"}),
    ],
)
def test_old_readings_are_inferred_if_the_system_composed_the_text(field, text, stored):
    field.setText(text)
    assert stored <= set(old_readings(field))


def test_number_of_inferred_readings_is_limited(field):
    field.setText("^t" * 500)
    assert len(old_readings(field)) == 24


@composing
def test_quotes_from_ordinary_keys_add_few_readings(field):
    press(field, "a'b'c'd")
    assert old_readings(field) == ["abcd", "a b c d"]


def test_field_gives_screen_readers_no_text(field):
    field.setText(PASSPHRASE)
    accessible = QAccessible.queryAccessibleInterface(field)
    assert accessible.state().passwordEdit
    assert accessible.text(QAccessible.Text.Name) == "Passphrase"
    assert not accessible.text(QAccessible.Text.Value)
    assert accessible.textInterface() is None


@composing
@pytest.mark.long
def test_key_from_the_old_window_opens_with_the_same_keystrokes(field, tmp_path):
    folder = tmp_path / "keys"
    folder.mkdir(mode=0o700)
    Path(shutil.copy(OLD_KEY, folder / "ann.key.json")).chmod(0o600)
    press(field, *OLD_KEYSTROKES)
    with pytest.raises(WrongPassphraseError):
        a_store(tmp_path).unlock("ann", secret(field.text()))
    a_store(tmp_path).unlock("ann", field.secret()).close()


def test_old_readings_are_not_further_attempts(tmp_path):
    clock = Clock()
    store = a_store(tmp_path / "keys", clock=clock)
    wrong = {"ann": secret("\xe9"), "bob": TypedSecret("\xe9", ["e", "f"], pytest.fail)}
    for name in wrong:
        store.create(name, secret(), Protection.KEYRING)
    for _ in range(5):
        clock.move(hours=1)
        for name, passphrase in wrong.items():
            with pytest.raises(WrongPassphraseError):
                store.unlock(name, passphrase)
        delay = wait_left(tmp_path / "keys", "bob", clock)
        assert delay == wait_left(tmp_path / "keys", "ann", clock)
    assert delay


def test_backup_and_restore_keep_the_reading_that_opened_the_key(tmp_path):
    store = a_store(tmp_path / "keys")
    store.create("ann", secret(), Protection.KEYRING)
    reported = []
    typed = TypedSecret(ACCENTED, [PASSPHRASE], reported.append)
    backup = store.backup("ann", typed)
    other = a_store(tmp_path / "other")
    other.restore(backup.data, typed, backup.code, "anna", Protection.KEYRING)
    other.unlock("anna", secret()).close()
    assert reported == ["ann", "anna"]
    typed.wipe()
    assert not any(typed.old_readings)


@pytest.mark.parametrize(
    ("text", "has_accents"),
    [
        (PASSPHRASE, False),
        ('say "lamp orbit"', False),
        ("it's a lamp", False),
        (ACCENTED, True),
        ("lamp^orbit", True),
    ],
)
def test_refused_hsm_password_gets_a_hint_only_if_it_has_accents(field, text, has_accents):
    field.setText(text)
    holder = SecretHolder(Clock())
    error = HsmRefusedError(say("a"), say("b"), say("c"), code=Refusal.LOGIN_FAILED)
    with (
        pytest.raises(HsmRefusedError),
        holder.trying(None, field.secret()),
        holder.borrowed(None),
    ):
        raise error
    assert ("accent keys" in str(error.hint)) == has_accents


@pytest.mark.long
def test_window_signs_with_the_old_reading_and_offers_a_change(approver):
    approver.open()
    dialog = approver.ask_to_approve()
    dialog.passphrase.setText(ACCENTED)
    approver.click(dialog.primary)
    notice = approver.window.findChild(MessagePanel, "lost_accents")
    assert "user1 was set without the accents" in notice.message_label.text()
    approver.click(notice.findChild(QPushButton))
    change = approver.dialog(PassphraseDialog)
    change.old.setText(ACCENTED)
    type_twice(change.passphrase, ACCENTED)
    approver.click(change.primary)
    approver.store.unlock("user1", secret(ACCENTED)).close()
    notices = approver.window.findChildren(MessagePanel, "lost_accents")
    assert not any(it.isVisible() for it in notices)


def test_same_keystrokes_in_an_ordinary_field_are_recognised_as_the_passphrase(tmp_path):
    store = a_store(tmp_path / "keys")
    store.create("ann", secret(), Protection.KEYRING)
    assert store.is_passphrase("ann", ACCENTED)
    assert not store.is_passphrase("ann", ACCENTED + "s")


def test_reading_that_opened_a_key_may_not_be_stored(tmp_path):
    store = a_store(tmp_path / "keys")
    store.create("ann", secret(), Protection.KEYRING)
    typed = TypedSecret(ACCENTED, ["only a guess", PASSPHRASE], lambda _name: None)
    store.unlock("ann", typed).close()
    refuse_secret_in(typed, (REASON, "only a guess"))
    for text in (ACCENTED, PASSPHRASE):
        with pytest.raises(RefusedError):
            refuse_secret_in(typed, (REASON, f"see {text} there"))


@composing
def test_shortcut_cancels_a_dead_key_instead_of_taking_its_accent(field):
    press(field, "x", ACUTE)
    control = Qt.KeyboardModifier.ControlModifier
    select_all = QKeyEvent(QEvent.Type.KeyPress, Qt.Key.Key_A, control, 0, ord("a"), 0)
    QApplication.sendEvent(field, select_all)
    press(field, "e")
    assert field.text() == "e"
