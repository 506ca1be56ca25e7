# SPDX-License-Identifier: Apache-2.0
"""Tests that every tab, menu item and button that a message or guide names exists.

Tabs and menus are read from the real windows. Most buttons exist only in one state of one
page, so their labels are read from the code that creates them.
"""

import ast
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import pytest
from PySide6.QtWidgets import QMainWindow, QTabBar

from approver_gui.translations import german
from approver_gui.ui.controls.theme import install_translations
from tests.source_messages import message_of
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.stage import Stage

ROOT = Path(__file__).parents[1]
LANGUAGES = ("en", "de")
LIVE_MENU_ITEMS = {"&File": ("Ejec&t drive", "S&witch off")}
"""The menu items that exist only on the live system."""
FOREIGN = (
    *("Start menu", "Credential Manager", "Safely Remove Hardware", "More info"),
    *("Installed apps", "Open in Approver GUI", "Enter", "F1", "Ctrl", "Tab", "Esc", "Space"),
    *("Approver GUI", "AWS", "CMS", "Ed25519", "Ethereum", "OpenSSL", "QR", "RSA"),
    *("SHA-", "SSH", "UTC", "UTF-8", "Windows"),
)
"""Keys, technical terms, and the controls of other software."""


def plain(label: str) -> str:
    return label.replace("&", "").strip().removesuffix("...")


def shown(label: str, language: str) -> str:
    return plain(german().get(label, label) if language == "de" else label)


# --- The controls that exist ---


@dataclass(frozen=True)
class Controls:
    """The labels of both windows' controls in one language, without ellipses or mnemonics."""

    tabs: set[str]
    menus: dict[str, set[str]]
    buttons: set[str]

    @property
    def commands(self) -> set[str]:
        return self.buttons.union(*self.menus.values())


@cache
def modules() -> tuple[tuple[Path, ast.Module], ...]:
    """Return the syntax tree of each file that has a message or can name a control."""
    paths = (*sorted(ROOT.glob("approver_gui/**/*.py")), ROOT / "packaging/live/first_page.py")
    sources = ((path, path.read_text("utf-8")) for path in paths)
    relevant = re.compile(
        r"\btr\(|\b(tab|page|menu|[Cc]lick)\b| > [A-Z]|(hoose|[Uu]se) .?[A-Z]"
    )
    return tuple((path, ast.parse(text)) for path, text in sources if relevant.search(text))


CREATES_BUTTON = re.compile(
    r"button|link|Card|_card|setText|CheckBox|Disclosure|QAction|Dialog$"
)
RETURNS_LABEL = re.compile(r"(act|approving|button)_(words|text|label)")


@cache
def button_labels() -> frozenset[str]:
    """Return the English messages that are passed to a function that labels a button."""
    labels: set[str] = set()
    for path, module in modules():
        if {"ui", "live"} & set(path.relative_to(ROOT).parts):
            for node in module.body:
                is_dialog = isinstance(node, ast.ClassDef) and node.name.endswith("Dialog")
                for function in node.body if isinstance(node, ast.ClassDef) else [node]:
                    if isinstance(function, ast.FunctionDef):
                        labels.update(_button_labels_in(function, is_dialog=is_dialog))
    return frozenset(labels - {""})


def _button_labels_in(function: ast.FunctionDef, *, is_dialog: bool) -> Iterator[str]:
    nodes = [*ast.walk(function)]
    if not any(map(message_of, nodes)):
        return
    if RETURNS_LABEL.search(function.name):
        yield from map(message_of, nodes)
    arguments = []
    for call in (node for node in nodes if isinstance(node, ast.Call)):
        name = getattr(call.func, "id", getattr(call.func, "attr", ""))
        is_menu_item = name == "add" and ast.unparse(call.func).endswith("more.add")
        # A dialog passes the label of its main button to its base class.
        if CREATES_BUTTON.search(name) or is_menu_item or (is_dialog and name == "__init__"):
            arguments += ast.walk(call)
    yield from map(message_of, arguments)
    variables = {node.id for node in arguments if isinstance(node, ast.Name)} - {"self"}
    for node in nodes:
        if isinstance(node, ast.Assign | ast.For):
            target = node.targets[0] if isinstance(node, ast.Assign) else node.target
            value = node.value if isinstance(node, ast.Assign) else node.iter
            if variables & {getattr(name, "id", "") for name in ast.walk(target)}:
                yield from map(message_of, ast.walk(value))


def _add_window(controls: Controls, window: QMainWindow) -> None:
    for bar in window.findChildren(QTabBar):
        controls.tabs.update(plain(bar.tabText(at)) for at in range(bar.count()))
    for menu in window.menus:
        menu.aboutToShow.emit()
        items = (plain(action.text()) for action in menu.actions() if action.text())
        controls.menus.setdefault(plain(menu.title()), set()).update(items)


@pytest.fixture(params=LANGUAGES)
def language(request) -> str:
    return request.param


_CONTROLS: dict[str, Controls] = {}


@pytest.fixture
def controls(language, qtbot, qapp, tmp_path) -> Controls:
    """Open both windows, once for each language, and return their controls."""
    if language not in _CONTROLS:
        existing = Controls(set(), {}, {shown(text, language) for text in button_labels()})
        for name, stage_type in (("approver", Stage), ("coordinator", CoordinatorStage)):
            (tmp_path / name).mkdir()
            stage = stage_type(qtbot, tmp_path / name)
            stage.context.has_backups = True
            install_translations(qapp, language)
            try:
                _add_window(existing, stage.open_window().window)
            finally:
                stage.close()
                install_translations(qapp, "en")
        for menu, items in LIVE_MENU_ITEMS.items():
            assert set(items) <= german().keys()
            existing.menus[shown(menu, language)] |= {shown(item, language) for item in items}
        _CONTROLS[language] = existing
    return _CONTROLS[language]


# --- The controls that a text names ---

_CAPITAL = "[A-Z\u00c4\u00d6\u00dc]"
_OPENING, _CLOSING = "*\"'\u201e", "*\"'\u201c"
_NAME = rf"[{_OPENING}]?(?P<name>{_CAPITAL}[\w-]+)[{_CLOSING}]?"
_LABEL = rf"(?P<quote>[{_OPENING}])?(?P<label>(?={_CAPITAL})(?(quote)[^{_CLOSING}]+|\w+))"
_NOT_NAMES = {"The", "This", "Each", "Every", "A", "Previous", "Next", "Ihres", "Ihrer"}
PATTERNS = {
    "en": {
        "tab": rf"{_NAME} (?:tab|page)\b",
        "menu": rf"(?:\*(?P<item>[^*]+)\* (?:in|from) the )?{_NAME} menu\b",
        "button": rf"\b[Cc]lick(?:s|ing)? (?:on )?{_LABEL}",
        "named button": r"(?P<quote>\*)(?P<label>[^*]+)\* (?:button|link)\b",
        "command": rf"\b(?:[Cc]hoose|[Uu]se|[Pp]ress) (?!\*){_LABEL}",
    },
    "de": {
        "tab": rf"\b(?:Reiter|Registerkarte|Seite) {_NAME}",
        "menu": rf"(?:\*(?P<item>[^*]+)\* (?:im|aus dem) )?\bMen\u00fc {_NAME}",
        "button": rf"\b[Kk]licken (?:\w+ ){{0,3}}auf {_LABEL}",
        "named button": r"Schaltfl\u00e4che (?P<quote>\*)(?P<label>[^*]+)\*",
        "command": "(?P<quote>\u201e)(?P<label>[^\u201c{]+\\.\\.\\.)\u201c",
    },
}
PATH = re.compile(rf"{_NAME} > \*?(?=[A-Z][\w-]*[a-z])")
NEXT_LABEL = re.compile(r"[^.*]*\*(?P<item>[^*]+)\*")


def _label_at(text: str, labels: set[str]) -> str | None:
    """Return the longest label with which a text starts."""
    starts = (label for label in labels if re.match(rf"{re.escape(label)}(?![\w-])", text))
    return max(starts, key=len, default=None)


def named_controls(
    text: str, language: str, controls: Controls
) -> Iterator[tuple[str, str | None]]:
    """Yield each phrase that names a control, and the control's label or None if missing."""
    text, patterns = " ".join(text.split()), PATTERNS[language]
    for match in re.finditer(patterns["tab"], text):
        if match["name"] not in (*_NOT_NAMES, "AWS"):
            yield match[0], match["name"] if match["name"] in controls.tabs else None
    for match in re.finditer(patterns["menu"], text):
        if match["name"] in _NOT_NAMES or match[0].startswith(FOREIGN):
            continue
        items = controls.menus.get(match["name"])
        yield match[0], match["name"] if items else None
        following = NEXT_LABEL.match(text, match.end())
        if items and (item := match["item"] or (following and following["item"])):
            yield f"{match['name']} > {item}", plain(item) if plain(item) in items else None
    for match in PATH.finditer(text):
        rest = text[match.end() :]
        yield match[0] + rest[:30], _label_at(rest, controls.menus.get(match["name"], set()))
    for kind in ("button", "named button", "command"):
        labels = controls.commands if kind == "command" else controls.buttons
        for match in re.finditer(patterns[kind], text):
            rest = text[match.start("label") :]
            if rest.startswith(FOREIGN) or PATH.match(rest):
                continue
            label = _label_at(rest, labels)
            if match["quote"]:
                label = plain(match["label"]) if plain(match["label"]) in labels else None
            yield match[0], label


def missing_controls(text: str, language: str, controls: Controls) -> list[str]:
    return [phrase for phrase, label in named_controls(text, language, controls) if not label]


def messages(language: str) -> Iterator[tuple[str, str]]:
    """Yield every text of the windows and commands, with its source."""
    if language == "de":
        yield from german().items()
        return
    for path, module in modules():
        nodes = [*ast.walk(module)]
        docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
        for node in nodes:
            is_text = isinstance(node, ast.Constant) and isinstance(node.value, str)
            if (
                is_text
                and " " in node.value
                and node not in docstrings
                and path.stem != "wordlist"
            ):
                yield path.name, node.value


def guides(language: str) -> Iterator[tuple[str, str]]:
    """Yield every guide's prose, without code."""
    for path in (ROOT / "README.md", *sorted(ROOT.glob("resources/help/**/*.md"))):
        if path.name.endswith(".de.md") == (language == "de"):
            text = re.sub(r"^    .*$|`[^`]*`", "`", path.read_text("utf-8"), flags=re.MULTILINE)
            yield path.name, text.replace("**", "").replace("\n> ", "\n")


@pytest.mark.long
@pytest.mark.parametrize("texts", [messages, guides])
def test_every_named_control_exists(texts, language, controls):
    missing = [
        f"{phrase} (in {source[:40]})"
        for source, text in texts(language)
        for phrase in missing_controls(text, language, controls)
    ]
    assert not missing, "\n".join(missing)


@pytest.mark.long
@pytest.mark.parametrize("language", ["en"])
def test_german_message_names_the_same_controls(language, controls):
    translations: dict[str, set[str]] = {}
    for english, translated in german().items():
        translations.setdefault(plain(english), set()).add(plain(translated))
    assert [
        (label, translated)
        for english, translated in german().items()
        for _phrase, label in named_controls(english, language, controls)
        if label and not any(name in translated for name in translations[label])
    ] == []


@pytest.mark.parametrize(
    ("language", "correct", "wrong"),
    [
        ("en", "Log in on the Requests tab.", "Log in on the Ceremony tab."),
        ("en", "Open the *Team* page.", "Open the *Settings* page."),
        ("en", "Use Session > Issuing CAs.", "Use File > Issuing CAs."),
        ("en", "Use Session > Issuing CAs.", "Use Session > Import a CA."),
        ("en", "*Settings...* in the File menu", "*Settings...* in the Help menu"),
        (
            "en",
            "Open the Help menu and choose *About*.",
            "Open the Key menu and choose *About*.",
        ),
        ("en", "Open the View menu.", "Open the Tools menu."),
        ("en", "Then click Check again.", "Then click Check once more."),
        ("en", "Click *Review again*.", "Click *Comparison words*."),
        ("en", "Choose 'Back up...' first.", "Choose 'Back up all...' first."),
        ("de", "im Reiter \u201eAnfragen\u201c", "im Reiter \u201eZeremonie\u201c"),
        ("de", "auf der Seite Nachweise", "auf der Seite Evidence"),
        ("de", "unter Sitzung > Ausstellende CAs", "unter Datei > Ausstellende CAs"),
        (
            "de",
            "im Men\u00fc Datei *Einstellungen...*",
            "im Men\u00fc Hilfe *Einstellungen...*",
        ),
        ("de", "Klicken Sie auf Plan ansehen.", "Klicken Sie auf Planung ansehen."),
    ],
)
def test_scanner_accepts_real_control_and_reports_wrong_one(language, correct, wrong, controls):
    assert [*named_controls(correct, language, controls)]
    assert not missing_controls(correct, language, controls)
    assert missing_controls(wrong, language, controls)
