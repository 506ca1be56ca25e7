# SPDX-License-Identifier: Apache-2.0
"""Tests for colour contrast, the style sheet, icons and languages."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QColor, QFontInfo, QGuiApplication, QPalette
from PySide6.QtWidgets import QDialog, QWidget

from approver_gui.text import say
from approver_gui.ui.controls import theme
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.theme import DARK, LIGHT, Colours, scheme_of
from approver_gui.ui.controls.widgets import Label

READABLE = 4.5
VISIBLE = 3.0
"""Minimum contrast for text, and for icons and focus lines (WCAG 2.2, 1.4.3, 1.4.11)."""
SURFACES = ("window", "surface", "hover", "signed", "claimed")
TEXT = (
    *(("text", back) for back in (*SURFACES, "line", "good_back", "doubt_back", "stop_back")),
    *(("muted", back) for back in (*SURFACES, "doubt_back", "stop_back")),
    *(("good", back) for back in ("window", "surface", "good_back")),
    *(("doubt", back) for back in ("window", "surface", "doubt_back")),
    *(("stop", back) for back in ("window", "surface", "hover", "stop_back")),
    ("on_accent", "accent"),
    ("on_accent", "accent_hover"),
    ("accent", "surface"),
    ("accent", "window"),
)
MARKS = (
    *(("focus", back) for back in (*SURFACES, "doubt_back", "stop_back", "good_back")),
    ("muted", "signed"),
    ("on_accent", "accent"),  # the ring in the primary button
)


def _luminance(colour: str) -> float:
    """Return the relative luminance. Source: WCAG 2.2, definition of relative luminance."""
    shown = QColor(colour)
    red, green, blue = map(_linear, (shown.redF(), shown.greenF(), shown.blueF()))
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def _linear(part: float) -> float:
    curved: float = ((part + 0.055) / 1.055) ** 2.4
    return part / 12.92 if part <= 0.04045 else curved


def contrast(colour: str, other: str) -> float:
    lights = sorted((_luminance(colour), _luminance(other)))
    return (lights[1] + 0.05) / (lights[0] + 0.05)


@pytest.mark.parametrize("scheme", [LIGHT, DARK], ids=lambda scheme: scheme.scheme)
def test_colour_scheme_meets_wcag_contrast_requirements(scheme: Colours):
    assert contrast("#000000", "#ffffff") == pytest.approx(21)
    seen = {(*pair, READABLE) for pair in TEXT} | {(*pair, VISIBLE) for pair in MARKS}
    assert [
        (front, back)
        for front, back, least in seen
        if contrast(getattr(scheme, front), getattr(scheme, back)) < least
    ] == []
    assert len({scheme.signed, scheme.surface, scheme.claimed}) == 3
    assert len({scheme.good, scheme.doubt, scheme.stop}) == 3


def test_scheme_follows_system_unless_one_is_chosen(qapp):
    dark, light = Qt.ColorScheme.Dark, Qt.ColorScheme.Light
    assert (scheme_of("light", dark), scheme_of("dark", light)) == (LIGHT, DARK)
    followed = [
        scheme_of("system", system_scheme)
        for system_scheme in (dark, light, Qt.ColorScheme.Unknown)
    ]
    assert followed == [DARK, LIGHT, LIGHT]
    hints = QGuiApplication.styleHints()
    qapp.setProperty("approver_appearance", "dark")
    try:
        hints.colorSchemeChanged.emit(Qt.ColorScheme.Dark)
        assert theme.colours() is DARK
    finally:
        theme.set_appearance(qapp, "light")
    assert theme.colours() is LIGHT


def test_scheme_is_applied_to_palette_and_style_sheet(qapp, show):
    window = show(QWidget())
    theme.apply_style_sheet(window)
    warning = Label("Careful", role="stop")
    vbox(dialog := QDialog(window), warning)
    dialog.show()
    assert warning.palette().color(QPalette.ColorRole.WindowText).name() == LIGHT.stop
    lines = window.styleSheet().splitlines()
    rules = "\n".join(line for line in lines if not line.startswith("/*"))
    assert "@" not in rules  # every placeholder is replaced
    assert "icons:arrow-light.svg" in rules
    theme.set_appearance(qapp, "dark")
    try:
        palette = qapp.palette()
        assert palette.color(QPalette.ColorRole.Window).name() == DARK.window
        assert palette.color(QPalette.ColorRole.Highlight).name() == DARK.accent
        dimmed = palette.color(QPalette.ColorGroup.Disabled, QPalette.ColorRole.Text)
        assert dimmed.name() == DARK.disabled
        assert DARK.surface in window.styleSheet()
        assert LIGHT.accent not in window.styleSheet()
    finally:
        theme.set_appearance(qapp, "light")


def test_fixed_font_is_monospaced():
    assert QFontInfo(theme.fixed_font()).fixedPitch()


def test_icon_is_tinted_and_rendered_at_device_pixel_ratio():
    pixmap = theme.icon_pixmap("waiting", "#123456", 16, 2.0)
    assert pixmap.width() == 32
    assert pixmap.deviceIndependentSize().width() == 16
    assert pixmap.toImage().pixelColor(16, 4).name() == "#123456"  # on the ring


def test_messages_are_translated_to_current_language(qapp, german):
    assert theme.tr("Technical details") != "Technical details"
    assert theme.translate(say("{seconds} s").format(seconds=5)).startswith("5")
    theme.install_translations(qapp, "en")
    assert theme.tr("Technical details") == "Technical details"


def test_system_language_is_read_from_environment(monkeypatch):
    for chosen, environment, language in (
        ("de", {"LANG": "en_GB.UTF-8"}, "de"),
        ("en", {"LANG": "de_DE.UTF-8"}, "en"),
        ("system", {"LANG": "de_AT.UTF-8"}, "de"),
        ("system", {"LANGUAGE": "de:en", "LANG": "en_GB"}, "de"),
        ("system", {"LC_ALL": "C", "LANG": "de_DE"}, "C"),
        ("system", {}, "en"),
    ):
        for name in ("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG"):
            monkeypatch.setenv(name, environment.get(name, ""))
        assert theme.language_of(chosen) == language
