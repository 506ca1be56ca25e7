# SPDX-License-Identifier: Apache-2.0
"""Tests for the names, announcements and caret that a screen reader receives."""

from datetime import UTC, datetime, timedelta

import pytest
from PySide6.QtCore import Qt

from approver_gui.ui.approver.token_facts import TokenCountdown
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import translate
from approver_gui.ui.controls.widgets import Label, set_accessible, text_view
from approver_gui.ui.help.window import HelpBrowser
from tests.ui.approver.checksum_steps import (
    BINARY_DIGEST,
    OTHER_CHECKSUM,
    open_payload,
    paste_checksum,
)
from tests.ui.fake_screen_reader import Listener, spoken_name

ISSUED = datetime(2026, 1, 1, tzinfo=UTC)


@pytest.fixture
def listener(qtbot, monkeypatch):
    return Listener(qtbot, monkeypatch)


def test_description_of_a_label_is_part_of_its_name(show):
    label = show(Label("ben"))
    label.setAccessibleDescription("Waiting")
    label.show_text("anna")
    assert spoken_name(label) == "anna. Waiting"
    set_accessible(label, "ben ben.sig.bin", "Matches ben.pub")
    assert spoken_name(label) == "ben ben.sig.bin. Matches ben.pub"
    set_accessible(label, "", "")
    assert spoken_name(label) == "anna"


@pytest.mark.parametrize("make", [HelpBrowser, lambda: text_view("Text")], ids=["help", "text"])
def test_down_moves_the_caret_only_with_a_screen_reader(qtbot, monkeypatch, show, make):
    view = show(make())
    view.setPlainText("Pay 100 EUR\nto Ben")
    qtbot.keyClick(view, Qt.Key.Key_Down)
    assert view.textCursor().blockNumber() == 0
    Listener(qtbot, monkeypatch)
    qtbot.keyClick(view, Qt.Key.Key_Down)
    assert view.textCursor().blockNumber() == 1


def test_duplicate_and_hidden_messages_are_not_spoken(listener, show):
    label = show(Label())
    announce(label, "Saved")
    announce(label, "Saved")
    assert listener.heard() == ["Saved"]
    announce(label, "Saved")
    label.hide()
    assert listener.heard() == []


def test_focused_countdown_is_silent_until_it_expires(listener, qtbot, show):
    countdown = TokenCountdown()
    countdown.show_age(ISSUED, ISSUED)
    show(countdown).activateWindow()
    countdown.time_label.setFocus()
    qtbot.waitUntil(countdown.time_label.hasFocus)
    for seconds in (1, 2, 599):
        countdown.show_age(ISSUED, ISSUED + timedelta(seconds=seconds))
        assert spoken_name(countdown.time_label).startswith("10:00 left")
    assert listener.heard() == []
    countdown.show_age(ISSUED, ISSUED + timedelta(seconds=600))
    assert listener.heard() == ["The token has expired, by this computer's clock."]
    countdown.time_label.clearFocus()
    countdown.show_age(ISSUED, ISSUED + timedelta(seconds=601))
    assert listener.heard() == []
    assert spoken_name(countdown.time_label).startswith("0:00 expired")


@pytest.mark.long
def test_each_checksum_result_is_announced_once(approver, listener):
    open_payload(approver).checksum.field.setFocus()
    listener.heard()
    for checksum in (OTHER_CHECKSUM, BINARY_DIGEST.hex()):
        paste_checksum(approver, checksum)
        assert listener.heard() == [translate(approver.page.state.checksum.message)]


@pytest.mark.parametrize("name", ["Saved.", "Approve?", "Status:"])
def test_description_follows_punctuation_without_another_full_stop(show, name):
    label = show(Label(name))
    label.setAccessibleDescription("Waiting")
    assert spoken_name(label) == f"{name} Waiting"
