# SPDX-License-Identifier: Apache-2.0
"""How everything looks: colours, fonts, icons, style sheet; and the translated words."""

import gc
import os
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, fields
from functools import cache

from PySide6.QtCore import (
    QByteArray,
    QCoreApplication,
    QDir,
    QLibraryInfo,
    QRectF,
    QSize,
    Qt,
    QTranslator,
)
from PySide6.QtGui import (
    QColor,
    QFont,
    QFontDatabase,
    QFontInfo,
    QGuiApplication,
    QIcon,
    QPainter,
    QPalette,
    QPixmap,
    QPixmapCache,
)
from PySide6.QtSvg import QSvgRenderer
from PySide6.QtWidgets import QApplication, QWidget

from approver_gui.signing.checks import Verdict
from approver_gui.system import IS_WINDOWS, user_language
from approver_gui.text import SYSTEM_WORDS, Sentence, local_time
from approver_gui.translations import german, resources
from approver_gui.ui.page_stack import scaled

SIZES = {"headline": 1.7, "finding": 1.4, "question": 1.2, "small": 0.9}
"""Text roles and their size, as a multiple of the system's font."""
LEAST_POINTS = 10.5
"""Of letters on Windows, which names a smaller font than its own programs have."""
SCALED_PIXELS = (5, 6, 12, 14)
"""Pixels of the style sheet that grow with the letters."""
_FUSION, _IS_FUSION = "Fusion", "approver_fusion"
_SCHEME, _ASKED, _STYLE = "approver_scheme", "approver_appearance", "approver_style"
_WEARS = "approver_wears"
_TRANSLATED: dict[str, str] = {}
"""Every sentence in the language in force; none for English."""


def _in(light: str, dark: str) -> str:
    """Return a field with its value in both schemes."""
    made: str = field(default=light, metadata={"dark": dark})
    return made


@dataclass(frozen=True, slots=True)
class Colours:
    """The colours of one scheme; text on its surface has a contrast of at least 4.5 to 1."""

    scheme: str = _in("light", "dark")
    window: str = _in("#f6f6f4", "#1e1f22")
    surface: str = _in("#ffffff", "#282a2e")
    hover: str = _in("#eef1f6", "#32353a")
    text: str = _in("#1c1c1e", "#f0f0f0")
    muted: str = _in("#5c5c60", "#b0b2b7")
    disabled: str = _in("#76767a", "#8b8d92")
    line: str = _in("#dcdcd7", "#3c3f44")
    line_strong: str = _in("#b9b9b4", "#5a5d63")
    accent: str = _in("#1f5fc4", "#82b1ff")
    accent_hover: str = _in("#184da1", "#a5c7ff")
    on_accent: str = _in("#ffffff", "#10131a")
    focus: str = _in("#1f5fc4", "#82b1ff")
    good: str = _in("#1a7f37", "#57c873")
    good_back: str = _in("#e9f6ec", "#1f3226")
    doubt: str = _in("#8a5a00", "#e5b045")
    doubt_back: str = _in("#fdf3d7", "#3a3118")
    stop: str = _in("#b3261e", "#ff8a80")
    stop_back: str = _in("#fdecea", "#3f2422")
    signed: str = _in("#edf1fb", "#222b3d")
    signed_line: str = _in("#8fabdd", "#5776ad")
    claimed: str = _in("#fcf8ec", "#2d2a20")
    claimed_line: str = _in("#b5a266", "#857848")


LIGHT = Colours()
DARK = Colours(**{one.name: one.metadata["dark"] for one in fields(Colours)})


def colours() -> Colours:
    app = QCoreApplication.instance()
    return DARK if app and app.property(_SCHEME) == DARK.scheme else LIGHT


def new_app(entry: str, *options: str) -> QApplication:
    """Return the process's application, in the style that every machine has.

    Asked for the style by Python, not by arguments, Qt would first make hundreds of names.
    """
    app = QApplication([entry, "-style", _FUSION, *options])
    app.setProperty(_IS_FUSION, True)
    return app


def apply_theme(app: QApplication, appearance: str) -> None:
    """Look ``light``, ``dark`` or like the ``system``, now and whenever its scheme changes."""
    QDir.setSearchPaths("icons", [str(resources() / "icons")])
    if not app.property(_IS_FUSION):
        app.setStyle(_FUSION)
    font = app.font()
    for feature in ("liga", "calt"):
        # Ligatures would turn the x of 0x220d into a multiplication sign.
        font.setFeature(QFont.Tag(feature), 0)
    if IS_WINDOWS:
        font.setPointSizeF(max(font.pointSizeF(), LEAST_POINTS))
    app.setFont(font)
    set_appearance(app, appearance)
    hints = QGuiApplication.styleHints()
    hints.colorSchemeChanged.connect(lambda _scheme: _colour(app))


def set_appearance(app: QApplication, appearance: str) -> None:
    app.setProperty(_ASKED, appearance)
    _colour(app)


def scheme_of(appearance: str, system: Qt.ColorScheme) -> Colours:
    if appearance == "system":
        return DARK if system is Qt.ColorScheme.Dark else LIGHT
    return DARK if appearance == "dark" else LIGHT


def _colour(app: QApplication) -> None:
    scheme = scheme_of(app.property(_ASKED), QGuiApplication.styleHints().colorScheme())
    if app.property(_SCHEME) == scheme.scheme:
        return
    app.setProperty(_SCHEME, scheme.scheme)
    app.setPalette(_palette(scheme))
    app.setProperty(_STYLE, _style_sheet(scheme, app.font().pointSizeF()))
    for window in top_windows():
        if window.property(_WEARS):
            apply_style_sheet(window)


def top_windows() -> list[QWidget]:
    """Return every window, without the collector: it may free one while the list is made."""
    is_on = gc.isenabled()
    gc.disable()
    try:
        return QApplication.topLevelWidgets()
    finally:
        if is_on:
            gc.enable()


def apply_style_sheet(window: QWidget) -> None:
    """Give a window and its dialogs the style sheet, now and whenever the colours change.

    With one for the application Qt would restyle each part whenever it is put into another.
    """
    app = QCoreApplication.instance()
    window.setProperty(_WEARS, True)
    window.setStyleSheet((app and app.property(_STYLE)) or "")


def _style_sheet(scheme: Colours, body: float) -> str:
    values = {
        **asdict(scheme),
        **{f"{role}_pt": f"{body * size:.1f}pt" for role, size in SIZES.items()},
        # Windows has no font of that name, and Qt would take any.
        "fixed_family": _fixed_family() if IS_WINDOWS else "monospace",
        **{f"pixels_{size}": f"{scaled(size)}px" for size in SCALED_PIXELS},
        # Qt draws corners that are rounder than half the box as none at all.
        "round": f"{scaled(14) // 2 + 1}px",
    }
    style = (resources() / "style.qss").read_text("utf-8")
    # Longest names first, so that @line does not eat the beginning of @line_strong.
    for name, value in sorted(values.items(), key=lambda pair: -len(pair[0])):
        style = style.replace(f"@{name}", value)
    return style


def _palette(palette: Colours) -> QPalette:
    role = QPalette.ColorRole
    made = QPalette()
    for colour, groups in (
        (palette.window, (role.Window, role.AlternateBase)),
        (palette.surface, (role.Base, role.Button, role.ToolTipBase)),
        (palette.text, (role.Text, role.WindowText, role.ButtonText, role.ToolTipText)),
        (palette.muted, (role.PlaceholderText,)),
        (palette.accent, (role.Highlight, role.Link, role.LinkVisited)),
        (palette.on_accent, (role.HighlightedText,)),
    ):
        for group in groups:
            made.setColor(group, QColor(colour))
    for dimmed in (role.Text, role.WindowText, role.ButtonText):
        made.setColor(QPalette.ColorGroup.Disabled, dimmed, QColor(palette.disabled))
    return made


def fixed_font() -> QFont:
    font = QFont(_fixed_family())
    font.setPointSizeF(QApplication.font().pointSizeF())
    return font


@cache
def _fixed_family() -> str:
    """Return the family that the system names, or another whose letters have one width.

    Where fonts were installed by hand, what is called monospaced may be any font.
    """
    system = QFontDatabase.systemFont(QFontDatabase.SystemFont.FixedFont)
    if IS_WINDOWS:  # which names Courier New, too thin to be read in a hurry
        system = QFont("Consolas")
    families = (QFontInfo(system).family(), *QFontDatabase.families())
    fixed = (one for one in families if QFontInfo(QFont(one)).fixedPitch())
    return next(fixed, families[0])


def icon_pixmap(name: str, colour: str, size: int, ratio: float) -> QPixmap:
    """Return an icon in one colour, sharp at any device pixel ratio."""
    drawn_before, pixmap = f"{name} {colour} {size} {ratio}", QPixmap()
    if QPixmapCache.find(drawn_before, pixmap):
        return pixmap
    source = (resources() / "icons" / f"{name}.svg").read_bytes()
    drawing = QSvgRenderer(QByteArray(source.replace(b"currentColor", colour.encode())))
    pixmap = QPixmap(QSize(size, size) * ratio)
    pixmap.setDevicePixelRatio(ratio)
    pixmap.fill(QColor(0, 0, 0, 0))
    with QPainter(pixmap) as painter:
        drawing.render(painter, QRectF(0, 0, size, size))
    QPixmapCache.insert(drawn_before, pixmap)
    return pixmap


# --- words ---


def tr(template: str) -> str:
    """Return a text in the language in force; the translation tools collect the literal."""
    return _TRANSLATED.get(template, template)


def translate(words: Sentence | str | None) -> str:
    """Return a sentence in the language in force, made safe, its times by the clock here.

    What is no sentence stays as it is, and nothing is an empty text.
    """
    return words.render(tr, local_time) if isinstance(words, Sentence) else words or ""


def language_of(chosen: str) -> str:
    """Return the language to speak, as two letters; ``system`` asks the environment.

    Source: GNU gettext manual, "Locale environment variables". Qt's QLocale takes long to load.
    """
    if chosen != "system":
        return chosen
    names = ("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
    told = (os.environ[name][:2] for name in names if os.environ.get(name))
    return next(told, "") or user_language()


def install_translations(
    app: QApplication, language: str, words: Mapping[str, Sentence] = SYSTEM_WORDS
) -> None:
    """Speak ``en``, ``de`` or the language of the ``system`` from now on, in its words."""
    _TRANSLATED.clear()
    for earlier in app.findChildren(QTranslator):
        app.removeTranslator(earlier)
        earlier.deleteLater()
    if language_of(language) == "de":
        _TRANSLATED.update(german())
        qts, place = QTranslator(app), QLibraryInfo.LibraryPath.TranslationsPath
        if qts.load("qtbase_de", QLibraryInfo.path(place)):
            app.installTranslator(qts)
    _TRANSLATED.update({usual: tr(own.template) for usual, own in words.items()})


def help_page(name: str, language: str) -> str:
    folder = resources() / "help"
    german = folder / f"{name}.de.md"
    page = german if language_of(language) == "de" and german.is_file() else None
    return (page or folder / f"{name}.md").read_text("utf-8")


# --- marks: icons of ``resources/icons``, each in the colour that goes with it ---


MARK_PX = 14
_COLOURS = {"next": "accent"} | dict.fromkeys(
    ("waiting", "key", "read", "note", "signed", "claimed", "undo"), "muted"
)


def colour_of(mark: str) -> str:
    return str(getattr(colours(), _COLOURS.get(mark, mark)))


def mark_name(verdict: Verdict | None) -> str:
    """Return the icon's name: an empty circle where there is no verdict."""
    return verdict.value if verdict else "waiting"


def mark_colour(verdict: Verdict | None) -> str:
    return colour_of(mark_name(verdict))


def mark(verdict: Verdict | None) -> QIcon:
    return drawn(mark_name(verdict), mark_colour(verdict))


def drawn(name: str, colour: str, size: int = MARK_PX) -> QIcon:
    app = QGuiApplication.instance()
    ratio = app.devicePixelRatio() if isinstance(app, QGuiApplication) else 1.0
    icon, pixmap = QIcon(), icon_pixmap(name, colour, size, ratio)
    for mode in (QIcon.Mode.Normal, QIcon.Mode.Selected):
        icon.addPixmap(pixmap, mode)
    return icon
