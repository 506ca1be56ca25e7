# SPDX-License-Identifier: Apache-2.0
"""Tests for the messages that are worded differently on Windows."""

from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.text import say
from approver_gui.ui.controls.theme import install_translations, tr
from approver_gui.windows_messages import ON_WINDOWS
from tests.randomness import OURS, constants_in
from tests.source_messages import placeholders

USUAL = "Your passphrase and this desktop's keyring"


@pytest.fixture
def restore_english(qapp: QApplication) -> Iterator[None]:
    """Switch back to English after the test."""
    yield
    install_translations(qapp, "en")


@pytest.mark.long
def test_every_replaced_message_still_exists_in_source():
    messages = {*constants_in(path for path in OURS if path.name != "windows_messages.py")}
    assert [usual for usual in ON_WINDOWS if usual not in messages] == []


def test_windows_messages_have_same_placeholders():
    pairs = ((usual, own.template) for usual, own in ON_WINDOWS.items())
    assert [usual for usual, own in pairs if placeholders(usual) != placeholders(own)] == []


def test_windows_wording_replaces_default_message(qapp: QApplication, restore_english: None):
    install_translations(qapp, "en", {})
    assert tr(USUAL) == USUAL
    install_translations(qapp, "en", ON_WINDOWS)
    assert tr(USUAL) == "Your passphrase and Windows Credential Manager"


def test_windows_wording_is_translated_to_german(qapp: QApplication, restore_english: None):
    install_translations(qapp, "de", {USUAL: say("&Help")})
    assert tr(USUAL) == "&Hilfe"
