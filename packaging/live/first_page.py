# SPDX-License-Identifier: Apache-2.0
"""What the stick asks before the approver's window opens; its answer is a line of JSON.

Each question once, and the keyboard is enough. Letters of another size, or another language,
are seen at once.
"""

import subprocess
import sys
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from live.first_process import Choices, read_choices
from live.sticks import MEDIA
from PySide6.QtCore import QDateTime, QTimer
from PySide6.QtWidgets import QApplication, QDateTimeEdit, QGridLayout, QLineEdit, QWidget

from approver_gui.ui.fields import CheckBox, SearchableComboBox
from approver_gui.ui.layouts import hbox, set_tab_order, vbox
from approver_gui.ui.page_stack import ScrollArea
from approver_gui.ui.theme import (
    apply_style_sheet,
    apply_theme,
    install_translations,
    new_app,
    tr,
)
from approver_gui.ui.widgets import Label, button

ZONES = Path("/usr/share/zoneinfo/zone1970.tab")
LANGUAGES = (("en", "English"), ("de", "Deutsch"))
LETTERS = (100, 125, 150, 200)
KEYBOARDS = (
    ("us", "English (US)"),
    ("gb", "English (UK)"),
    ("de", "Deutsch"),
    ("at", "Deutsch (\xd6sterreich)"),
    ("ch", "Deutsch (Schweiz)"),
    ("ch fr", "Fran\xe7ais (Suisse)"),
    ("fr", "Fran\xe7ais"),
    ("be", "Belgi\xeb / Belgique"),
    ("ca", "Fran\xe7ais (Canada)"),
    ("es", "Espa\xf1ol"),
    ("it", "Italiano"),
    ("pt", "Portugu\xeas"),
    ("br", "Portugu\xeas (Brasil)"),
    ("nl", "Nederlands"),
    ("dk", "Dansk"),
    ("no", "Norsk"),
    ("se", "Svenska"),
    ("fi", "Suomi"),
    ("pl", "Polski"),
    ("cz", "\u010ce\u0161tina"),
    ("hu", "Magyar"),
    ("tr", "T\xfcrk\xe7e"),
    ("jp", "\u65e5\u672c\u8a9e"),
    ("us dvorak", "Dvorak"),
)
_LIKELY = {"de": ("de", "Europe/Berlin"), "en": ("us", "UTC")}
"""Keyboard and zone of a language, until somebody chooses others."""
_TICK_MS, _WIDTH = 1000, 80


def zones(table: Path = ZONES) -> list[tuple[str, str]]:
    """Return the zones by city, each with its name in the IANA's database."""
    try:
        lines = table.read_text("utf-8").splitlines()
    except OSError:
        lines = []
    names = [line.split("\t")[2] for line in lines if not line.startswith("#")]
    shown = ((one, one.rpartition("/")[2].replace("_", " ")) for one in names)
    cities = ((one, f"{city} ({one.partition('/')[0]})") for one, city in shown)
    return [("UTC", "UTC"), *sorted(cities, key=lambda pair: pair[1])]


class FirstPage(QWidget):
    """The questions; ``answer`` gets what was chosen.

    Args:
        begun: how the page begins.
        answer: is called once.
        choose_keyboard: has the screen take another keyboard.
        media: where sticks are mounted.
        clock: the time.
    """

    def __init__(
        self,
        begun: Choices,
        answer: Callable[[Choices], object],
        choose_keyboard: Callable[[str], object] = lambda _layout: None,
        media: Path = MEDIA,
        clock: Callable[[], datetime] = lambda: datetime.now(UTC),
    ) -> None:
        super().__init__()
        self.setObjectName("page")
        self._answer, self._choose_keyboard = answer, choose_keyboard
        self._media, self._now, self._refused = media, clock, begun.refused
        self.title, self.intro = Label(role="headline"), Label(role="muted", wrap=True)
        self.language, self.keyboard = SearchableComboBox(), SearchableComboBox()
        self.letters, self.zone = SearchableComboBox(), SearchableComboBox()
        self.trial, self.clock, self.keys = QLineEdit(), QDateTimeEdit(), SearchableComboBox()
        self.journal, self.note = CheckBox(""), Label(role="muted", wrap=True)
        self.off, self.start = (
            button("", self._switch_off),
            button("", self._start, role="primary"),
        )
        self.fields = (
            *(self.language, self.letters, self.keyboard, self.trial, self.zone, self.clock),
            self.keys,
        )
        self.captions = [Label() for _field in self.fields]
        self._lay_out()
        self.clock.setDisplayFormat("yyyy-MM-dd  HH:mm")
        self.language.offer(LANGUAGES)
        self.letters.offer([(one, f"{one} %") for one in LETTERS])
        self.keyboard.offer(KEYBOARDS)
        self.zone.offer(zones())
        self.language.choose(begun.language)
        self.letters.choose(begun.letters)
        self.keyboard.choose(begun.keyboard)
        self.zone.choose(begun.zone or _LIKELY[begun.language][1])
        self.journal.setChecked(begun.keeps_journal)
        self._speak()
        if begun.act:  # otherwise the stick with keys is chosen
            self.keys.choose(begun.stick)
        self._show_time()
        self.language.currentTextChanged.connect(self._on_language)
        self.letters.currentTextChanged.connect(lambda _words: self._end("again"))
        self.keyboard.currentTextChanged.connect(self._on_keyboard)
        self.zone.currentTextChanged.connect(lambda _words: self._show_time())
        self.keys.currentTextChanged.connect(lambda _words: self._render_journal())
        self._clock = QTimer(self, interval=_TICK_MS)
        self._clock.timeout.connect(self._on_tick)
        self._clock.start()
        self.start.setFocus()

    def _lay_out(self) -> None:
        form = QGridLayout()
        form.setHorizontalSpacing(16)
        form.setVerticalSpacing(10)
        for row, (caption, entry) in enumerate(zip(self.captions, self.fields, strict=True)):
            caption.setBuddy(entry)
            form.addWidget(caption, row, 0)
            form.addWidget(entry, row, 1)
        form.addWidget(self.journal, len(self.fields), 1)
        content, column = QWidget(), QWidget()
        column.setFixedWidth(_WIDTH * self.fontMetrics().averageCharWidth())
        buttons = hbox(self.off, None, self.start)
        vbox(column, None, self.title, self.intro, form, self.note, buttons, None, spacing=16)
        content.setLayout(hbox(None, column, None, margin=24, grows=1))
        vbox(self, ScrollArea(content))
        set_tab_order((*self.fields, self.journal, self.start, self.off))

    # --- words ---

    def _speak(self) -> None:
        app = QApplication.instance()
        if isinstance(app, QApplication):
            install_translations(app, str(self.language.thing()))
        self.title.show_text(tr("Before you approve"))
        self.intro.show_text(
            tr("This machine forgets everything when it is switched off, and has no network.")
        )
        captions = (
            tr("&Language"),
            tr("Si&ze of letters"),
            tr("&Keyboard"),
            tr("T&ry it here"),
            tr("&Time zone"),
            tr("&Date and time"),
            tr("K&eys"),
        )
        for caption, words in zip(self.captions, captions, strict=True):
            caption.setText(words)
        self.journal.setText(tr("Keep the &journal there, too"))
        note = tr("Compare the time with a watch: a token is valid for ten minutes only.")
        if self._refused:
            words = tr("{name} is write-protected: choose another place for your keys.")
            note = words.format(name=self._refused)
        self.note.show_text(note)
        self.off.setText(tr("Switch &off"))
        self.start.setText(tr("&Start"))
        self._offer_sticks()

    def _on_language(self) -> None:
        keyboard, zone = _LIKELY[str(self.language.thing())]
        before = {"de": "en", "en": "de"}[str(self.language.thing())]
        if (self.keyboard.thing(), self.zone.thing()) == _LIKELY[before]:
            self.keyboard.choose(keyboard)
            self.zone.choose(zone)
        self._speak()

    def _on_keyboard(self) -> None:
        if chosen := self.keyboard.thing():
            self._choose_keyboard(str(chosen))

    # --- sticks ---

    def _offer_sticks(self) -> None:
        there = (
            sorted(one.name for one in self._media.iterdir()) if self._media.is_dir() else []
        )
        memory = tr("in memory: forgotten when the machine is off")
        on_stick = tr("on the stick {name}")
        names = [(one, on_stick.format(name=one)) for one in there]
        before = self.keys.thing()
        self.keys.offer([])  # another language has other words for the same sticks
        self.keys.offer([("", memory), *names])
        with_keys = next(
            (one for one in there if (self._media / one / "approver").is_dir()), ""
        )
        self.keys.choose(before if before in there else with_keys)
        self._there = there
        self._render_journal()

    def _render_journal(self) -> None:
        self.journal.setVisible(bool(self.keys.thing()))

    # --- the clock ---

    def _on_tick(self) -> None:
        if not self._is_set():
            self._show_time()
        there = (
            sorted(one.name for one in self._media.iterdir()) if self._media.is_dir() else []
        )
        if there != self._there:
            self._offer_sticks()

    def _zone(self) -> ZoneInfo:
        return ZoneInfo(str(self.zone.thing() or "UTC"))

    def _show_time(self) -> None:
        wall = self._now().astimezone(self._zone())
        self._shown = QDateTime.fromString(f"{wall:%Y-%m-%dT%H:%M}", "yyyy-MM-ddTHH:mm")
        self.clock.setDateTime(self._shown)

    def _is_set(self) -> bool:
        """Tell whether somebody has changed the time, or is about to."""
        return self.clock.hasFocus() or self.clock.dateTime() != self._shown

    def _time_to_set(self) -> str:
        """Return the time in UTC, empty where nobody has changed it."""
        if self.clock.dateTime() == self._shown:
            return ""
        text = self.clock.dateTime().toString("yyyy-MM-ddTHH:mm")
        wall = datetime.fromisoformat(text).replace(tzinfo=self._zone())
        return f"{wall.astimezone(UTC):%Y-%m-%dT%H:%M:%S}"

    # --- the end ---

    def _start(self) -> None:
        self._end("start")

    def _switch_off(self) -> None:
        self._end("off")

    def _end(self, act: str) -> None:
        made = Choices(
            act=act,
            language=str(self.language.thing()),
            keyboard=str(self.keyboard.thing() or "us"),
            zone=str(self.zone.thing() or "UTC"),
            letters=int(str(self.letters.thing())),
            clock=self._time_to_set(),
            stick=str(self.keys.thing() or ""),
            keeps_journal=self.journal.isChecked(),
        )
        self._clock.stop()
        self._answer(made)


def choose_keyboard(layout: str) -> None:
    """Have the screen take another keyboard; a variant stands after a blank."""
    name, _blank, variant = layout.partition(" ")
    words = ["/usr/bin/setxkbmap", "-layout", name, "-variant", variant]
    subprocess.run(words, check=False)


def main() -> None:
    """Show the page, beginning as the one before ended; print what was chosen."""
    begun = read_choices(sys.argv[1])
    app = new_app("approver-live")
    install_translations(app, begun.language)
    apply_theme(app, "light")

    def answer(choices: Choices) -> None:
        print(choices.text(), flush=True)
        app.quit()

    page = FirstPage(replace(begun, clock=""), answer, choose_keyboard)
    apply_style_sheet(page)
    page.showFullScreen()
    app.exec()
