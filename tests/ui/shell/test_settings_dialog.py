# SPDX-License-Identifier: Apache-2.0
"""Tests for the settings dialog and the About dialog."""

from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QPushButton

from approver_gui import __version__
from approver_gui.settings import LONGEST_IDLE_LOCK_S, SHORTEST_IDLE_LOCK_S
from approver_gui.ui.controls.theme import DARK, LIGHT, colours, set_appearance
from approver_gui.ui.help.window import AboutDialog
from approver_gui.ui.shell.settings_dialog import SettingsDialog
from tests.ui.findings import visible_text


@pytest.fixture
def dialog(stage, show) -> SettingsDialog:
    stage.context.change_settings(replace(stage.context.settings, recent=("/a", "/b")))
    return show(SettingsDialog(stage.context, None))


def test_chosen_settings_are_applied_and_saved(dialog, stage):
    assert (dialog.idle.value(), dialog.appearance.currentData()) == (120, "light")
    for typed, taken in ((1, SHORTEST_IDLE_LOCK_S), (10**6, LONGEST_IDLE_LOCK_S), (300, 300)):
        dialog.idle.setValue(typed)
        assert dialog.idle.value() == taken
    dialog.language.setCurrentIndex(dialog.language.findData("de"))
    dialog.forget.click()
    assert (dialog.forget.isEnabled(), dialog.forget.toolTip()) == (False, "The list is empty.")
    assert stage.context.settings.recent == ("/a", "/b")
    stage.click(dialog.primary)
    assert not dialog.isVisible()
    saved = stage.saved_settings()
    assert saved == stage.context.settings
    assert (saved.idle_lock_s, saved.language, saved.recent) == (300, "de", ())


def test_coordinator_command_timeout_is_saved(stage, show):
    dialog = show(SettingsDialog(stage.context, None, has_keys=False))
    assert (dialog.patience.value(), dialog.patience.isVisible()) == (120, True)
    assert not dialog.idle.isVisible()
    dialog.patience.setValue(600)
    stage.click(dialog.primary)
    assert stage.saved_settings().command_timeout_s == 600


def test_appearance_and_idle_time_apply_immediately(approver, qapp):
    approver.controller.open_settings()
    dialog = approver.dialog(SettingsDialog)
    try:
        dialog.appearance.setCurrentIndex(dialog.appearance.findData("dark"))
        dialog.idle.setValue(30)
        dialog.primary.click()
        assert colours() is DARK
    finally:
        set_appearance(qapp, "light")
    assert colours() is LIGHT
    assert approver.controller.idle._limit().total_seconds() == 30


# --- About dialog ---


def _press(window, label: str) -> None:
    next(b for b in window.findChildren(QPushButton) if b.text() == label).click()


def test_about_dialog_copies_diagnostics_without_the_home_folder(show):
    dialog = show(AboutDialog(None))
    assert f"Version {__version__}" in visible_text(dialog)
    assert "no network code" in visible_text(dialog)
    dialog.copy.click()
    copied = QGuiApplication.clipboard().text()
    assert f"Approver GUI {__version__}\n" in copied
    assert "plugin offscreen" in copied
    assert str(Path.home()) not in copied
    assert dialog.copy.text() == "Copied"
    _press(dialog, "Close")
    assert not dialog.isVisible()
