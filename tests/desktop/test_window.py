# SPDX-License-Identifier: Apache-2.0
"""The unmodified program, operated through the X server and the accessibility bus."""

import sys
from contextlib import suppress
from datetime import UTC, datetime

import pytest
from jeepney import DBusErrorResponse

from approver_gui import signing
from approver_gui.ui.controls.theme import DARK, LIGHT
from tests.builders import a_file, a_service_token
from tests.desktop.screen_reader import BUTTON, CHECK_BOX, LABEL, PASSWORD, TEXT, ScreenReader


@pytest.fixture
def token():
    return a_service_token(service="key-usage", issued_at=datetime.now(UTC))


@pytest.fixture
def token_file(token, tmp_path):
    path = tmp_path / "token.json"
    path.write_bytes(a_file(token))
    return path


@pytest.fixture
def passphrase_field(desktop, reader, token_file):
    """The focused field of the approval dialog, for a key from the command line."""
    desktop.create_key("violet^tractor moon caf\u00e9^^")
    desktop.open_window(token_file)
    reader.press_button("^ *Approve")
    field = reader.find(PASSWORD)
    reader.focus(field)
    return field


def messages_with(characters, desktop, reader, qtbot, field="(?i)user"):
    """Return the recorded messages that contain any of the characters.

    This first types into an ordinary field, to show that the recording works and is complete.
    """
    reader.focus(reader.find(TEXT, field))
    desktop.type("\u00df")
    qtbot.waitUntil(lambda: "\u00df" in str(reader.recorded("TextChanged")))
    qtbot.waitUntil(lambda: "\u00df" in str(reader.recorded("NotifyListenersSync")))
    return [body for body in reader.recorded() if set(str(body)) & set(characters)]


@pytest.mark.usefixtures("passphrase_field")
def test_passphrase_with_dead_keys_signs_under_ibus(desktop, qtbot, tmp_path):
    desktop.type("violet")
    desktop.press("dead_circumflex")
    desktop.type("tractor moon caf")
    desktop.press("dead_acute", "e", "dead_circumflex", "space", "dead_circumflex")
    desktop.press("Return", "space")

    qtbot.waitUntil(lambda: any(tmp_path.glob("token*.signed.json")))
    (signed,) = tmp_path.glob("token*.signed.json")
    (approval,) = signing.parse(signed.read_bytes()).approvals
    assert approval.username == "user1"


def test_no_character_of_a_passphrase_reaches_the_bus(desktop, reader, passphrase_field, qtbot):
    secret = "\u00e4\u00f6\u00fc"
    reader.start_recording()
    desktop.type(secret)
    desktop.press("dead_acute", "e", "Left", "BackSpace", "ctrl+a", "shift+Tab")
    reader.wait_until_left(passphrase_field)
    with suppress(DBusErrorResponse):  # The field need not have a text interface.
        reader.call(passphrase_field, "Text.GetText", "ii", 0, -1)

    assert messages_with(secret + "\u00e9", desktop, reader, qtbot) == []


@pytest.mark.parametrize("change", [ScreenReader.subscribe, ScreenReader.unsubscribe])
def test_key_release_stays_off_the_bus_if_listeners_change_while_the_key_is_held(
    desktop, reader, passphrase_field, qtbot, change
):
    reader.start_recording()
    with desktop.holding("adiaeresis"):
        desktop.press("shift+Tab")
        reader.wait_until_left(passphrase_field)
        change(reader, "window:")
        reader.name(passphrase_field)  # The program answers after it has handled the change.

    assert messages_with("\u00e4", desktop, reader, qtbot) == []


def test_reader_command_ends_if_listeners_change_while_its_modifier_is_held(
    desktop, reader, passphrase_field, qtbot
):
    reader.start_recording()
    with desktop.holding("Insert"):
        desktop.type("\u00f6")
        qtbot.waitUntil(lambda: "\u00f6" in str(reader.recorded("NotifyListenersSync")))
        reader.unsubscribe("window:")
        reader.name(passphrase_field)
    desktop.press("adiaeresis", "shift+Tab")
    reader.wait_until_left(passphrase_field)

    assert messages_with("\u00e4", desktop, reader, qtbot) == []


def test_reader_command_ends_if_its_modifier_is_released_as_another_key(
    desktop, reader, passphrase_field, qtbot
):
    keypad_0 = "90"  # X11 key code; the key is Insert without Num Lock
    reader.start_recording()
    with desktop.holding(keypad_0):
        desktop.press("Num_Lock")
    desktop.press("adiaeresis", "shift+Tab")
    reader.wait_until_left(passphrase_field)

    assert messages_with("\u00e4", desktop, reader, qtbot) == []


def test_shown_passphrase_reaches_neither_the_selection_nor_the_bus(desktop, reader, qtbot):
    secret = "\u00e4\u00f6\u00fc"
    desktop.open_window()
    reader.focus(reader.find(BUTTON))
    desktop.press("ctrl+n")
    show = reader.find(CHECK_BOX, "Show the passphrase")
    reader.focus(show)
    desktop.press("space")
    qtbot.waitUntil(lambda: reader.is_checked(show))
    reader.start_recording()
    for name in ("New passphrase", "Repeat"):
        field = reader.find(PASSWORD, name)
        reader.focus(field)
        desktop.type(secret)
        desktop.press("shift+Home", "ctrl+c", "End", "Tab")
        reader.wait_until_left(field)
    assert desktop.copied_text().strip() == ""
    reader.read_everything()
    assert messages_with(secret, desktop, reader, qtbot, field="(?i)name") == []

    desktop.press("shift+Home")  # This shows that an ordinary field's selection can be read.
    qtbot.waitUntil(lambda: "\u00df" in desktop.copied_text())


def test_expiry_is_in_the_name_of_a_tab_stop(desktop, reader, token_file):
    """Debian 12's Orca speaks a label's name, but not its description."""
    token_file.write_bytes(a_file(a_service_token(service="key-usage")))
    desktop.open_window(token_file)

    headline = reader.find(LABEL, "^Allow one use")
    assert "this token has expired" in reader.name(headline)


def test_arrow_key_moves_the_caret_in_the_help(desktop, reader, qtbot):
    desktop.open_window()
    reader.focus(reader.find(BUTTON))
    desktop.press("F1")
    reader.focus(reader.find(LABEL, "^Review an operation"))
    reader.start_recording()
    desktop.press("Down", "Down")

    qtbot.waitUntil(lambda: len({body[1] for body in reader.recorded("TextCaretMoved")}) > 1)


@pytest.mark.parametrize(("style", "colours"), [("prefer-dark", DARK), ("default", LIGHT)])
def test_window_starts_in_gnomes_style(desktop, qtbot, style, colours):
    desktop.run("gsettings", "set", "org.gnome.desktop.interface", "color-scheme", style)
    desktop.open_window()

    qtbot.waitUntil(lambda: desktop.shows_background(colours.window))


def test_large_text_is_read_and_an_unknown_setting_is_empty(desktop):
    desktop.run(
        "gsettings", "set", "org.gnome.desktop.interface", "text-scaling-factor", "1.25"
    )
    script = (
        "from approver_gui.system import gnome_interface_setting as read\n"
        "print([read('text-scaling-factor'), read('unknown')])"
    )
    assert desktop.run(sys.executable, "-c", script) == "['1.25', '']\n"


_GROW_WHILE_OPENING = """from PySide6.QtCore import QEventLoop
from PySide6.QtWidgets import QApplication, QLineEdit
from approver_gui.ui.controls.dialogs import TaskDialog
application = QApplication([])
dialog = TaskDialog("Question", "Go", None)
dialog.open()
first = dialog.height()
for _ in range(8):
    dialog.field("Name", QLineEdit())
for _ in range(8):
    application.sendPostedEvents()
print(dialog.height() - first)
while dialog.height() == first:
    application.processEvents(QEventLoop.ProcessEventsFlag.WaitForMoreEvents)"""


def test_dialog_grows_only_after_it_is_on_the_screen(desktop):
    """An earlier resize races with a window manager, and can hide the title bar."""
    assert desktop.run(sys.executable, "-c", _GROW_WHILE_OPENING) == "0\n"
