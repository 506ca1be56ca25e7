# SPDX-License-Identifier: Apache-2.0
"""The live system's start page, which prints the user's choices as a line of JSON.

It appears before the approver's window, asks each question once and can be used with the
keyboard only. Changes to the text size or language take effect immediately.
"""

import os
import subprocess
import sys
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from live.first_process import Choices, read_choices
from live.preferences import load_preferences
from live.sticks import MEDIA
from PySide6.QtCore import QDateTime, QSignalBlocker, QTimer
from PySide6.QtGui import QWheelEvent
from PySide6.QtWidgets import QApplication, QDateTimeEdit, QGridLayout, QLineEdit, QWidget

from approver_gui.flows.user_files import KEYS_ON_STICK
from approver_gui.ui.controls.fields import SearchableComboBox
from approver_gui.ui.controls.layouts import hbox, set_tab_order, vbox
from approver_gui.ui.controls.page_stack import ScrollArea
from approver_gui.ui.controls.theme import (
    apply_style_sheet,
    apply_theme,
    install_translations,
    new_app,
    tr,
)
from approver_gui.ui.controls.widgets import CheckBox, Label, button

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
_LANGUAGE_DEFAULTS = {"de": ("de", "Europe/Berlin"), "en": ("us", "UTC")}
"""The default keyboard layout and time zone for each language."""
_TICK_MS = 1000
_WIDTH = 80


def zones(table: Path = ZONES) -> list[tuple[str, str]]:
    """Return the IANA name and display label of each time zone, sorted by city."""
    try:
        lines = table.read_text("utf-8").splitlines()
    except OSError:
        lines = []
    names = [line.split("\t")[2] for line in lines if not line.startswith("#")]
    shown = ((name, name.rpartition("/")[2].replace("_", " ")) for name in names)
    cities = ((name, f"{city} ({name.partition('/')[0]})") for name, city in shown)
    return [("UTC", "UTC"), *sorted(cities, key=lambda pair: pair[1])]


class _ClockField(QDateTimeEdit):
    def wheelEvent(self, event: QWheelEvent) -> None:  # noqa: N802 - overrides Qt
        event.ignore()  # The page scrolls instead.


class FirstPage(QWidget):
    """The start page's form.

    Args:
        begun: The initial choices.
        answer: Called once with the user's choices.
        choose_keyboard: Switches the keyboard layout.
        media: The folder in which drives are mounted.
        clock: Returns the current time.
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
        self._answer = answer
        self._choose_keyboard = choose_keyboard
        self._media = media
        self._now = clock
        self._refused = begun.refused
        self._drives: list[str] = []
        # this drive's preferences have already been applied
        self._preferences_drive = begun.stick
        self.keys_note = Label(role="doubt", wrap=True)
        self.title = Label(role="headline")
        self.intro = Label(role="muted", wrap=True)
        self.language = SearchableComboBox()
        self.keyboard = SearchableComboBox()
        self.letters = SearchableComboBox()
        self.zone = SearchableComboBox()
        self.trial = QLineEdit()
        self.clock = _ClockField()
        self.keys = SearchableComboBox()
        self.journal = CheckBox("")
        self.note = Label(role="muted", wrap=True)
        self.off = button("", self._switch_off)
        self.start = button("", self._start, role="primary")
        self.fields = (
            *(self.language, self.letters, self.keyboard, self.trial, self.zone, self.clock),
            self.keys,
        )
        self.captions = [Label() for _field in self.fields]
        self._lay_out()
        self.clock.setDisplayFormat("yyyy-MM-dd  HH:mm")
        self._offer_choices(begun)
        self._retranslate()
        if begun.stick in self._drives:
            self.keys.choose(begun.stick)
        elif begun.refused:
            self.keys.setCurrentIndex(-1)
        self._show_time()
        self.language.currentTextChanged.connect(self._on_language)
        self.letters.currentTextChanged.connect(lambda _text: self._end("again"))
        self.keyboard.currentTextChanged.connect(self._on_keyboard)
        self.zone.currentTextChanged.connect(lambda _text: self._show_time())
        self.keys.currentTextChanged.connect(lambda _text: self._on_keys_changed())
        self._on_keys_changed()
        self._clock = QTimer(self, interval=_TICK_MS)
        self._clock.timeout.connect(self._on_tick)
        self._clock.start()
        self.start.setFocus()

    def _offer_choices(self, begun: Choices) -> None:
        self.language.offer(LANGUAGES)
        self.letters.offer([(percent, f"{percent} %") for percent in LETTERS])
        self.keyboard.offer(KEYBOARDS)
        self.zone.offer(zones())
        self.language.choose(begun.language)
        self.letters.choose(begun.letters)
        self.keyboard.choose(begun.keyboard)
        self.zone.choose(begun.zone or _LANGUAGE_DEFAULTS[begun.language][1])
        self.journal.setChecked(begun.keeps_journal)

    def _lay_out(self) -> None:
        form = QGridLayout()
        form.setHorizontalSpacing(16)
        form.setVerticalSpacing(10)
        for row, (caption, entry) in enumerate(zip(self.captions, self.fields, strict=True)):
            caption.setBuddy(entry)
            form.addWidget(caption, row, 0)
            form.addWidget(entry, row, 1)
        form.addWidget(self.keys_note, len(self.fields), 1)
        form.addWidget(self.journal, len(self.fields) + 1, 1)
        content = QWidget()
        column = QWidget()
        column.setFixedWidth(_WIDTH * self.fontMetrics().averageCharWidth())
        buttons = hbox(self.off, None, self.start)
        vbox(column, None, self.title, self.intro, form, self.note, buttons, None, spacing=16)
        content.setLayout(hbox(None, column, None, margin=24, grows=1))
        vbox(self, ScrollArea(content))
        set_tab_order((*self.fields, self.journal, self.start, self.off))

    # --- Labels ---

    def _retranslate(self) -> None:
        app = QApplication.instance()
        if isinstance(app, QApplication):
            install_translations(app, str(self.language.current_value()))
        self.title.show_text(tr("Before you approve"))
        self.intro.show_text(
            tr(
                "This computer has no network connection and keeps no data after it is"
                " switched off."
            )
        )
        captions = (
            tr("&Language"),
            tr("Text si&ze"),
            tr("&Keyboard"),
            tr("T&ry the keyboard"),
            tr("&Time zone"),
            tr("&Date and time"),
            tr("K&eys"),
        )
        for caption, text in zip(self.captions, captions, strict=True):
            caption.setText(text)
        self.journal.setText(tr("Also keep the &journal on this drive"))
        note = tr("Check the time against a watch: a token is valid for only ten minutes.")
        if self._refused:
            text = tr("{name} is write-protected. Choose another location for your keys.")
            note = text.format(name=self._refused)
        self.note.show_text(note)
        self.off.setText(tr("Switch &off"))
        self.start.setText(tr("&Start"))
        self._refresh_drive_list()

    def _on_language(self) -> None:
        keyboard, zone = _LANGUAGE_DEFAULTS[str(self.language.current_value())]
        before = {"de": "en", "en": "de"}[str(self.language.current_value())]
        if (self.keyboard.current_value(), self.zone.current_value()) == _LANGUAGE_DEFAULTS[
            before
        ]:
            self.keyboard.choose(keyboard)
            self.zone.choose(zone)
        self._retranslate()

    def _on_keyboard(self) -> None:
        if chosen := self.keyboard.current_value():
            self._choose_keyboard(str(chosen))

    # --- Drives ---

    def _list_drives(self) -> list[str]:
        return sorted(path.name for path in self._media.glob("*"))

    def _refresh_drive_list(self) -> None:
        """List the drives, and select one that contains keys.

        By default, keys are kept in memory. If a drive without keys is inserted, it could be
        intended for either keys or tokens. The default selection is then cleared, so that the
        user has to choose.
        """
        drives = self._list_drives()
        selected = self.keys.current_value()
        inserted = [name for name in drives if name not in self._drives]
        if selected not in drives and (drives != self._drives or not drives):
            with_keys = (name for name in inserted if self._has_keys(name))
            is_undecided = inserted or (drives and selected != "")
            selected = next(with_keys, None if is_undecided else "")
        self._drives = drives
        offered = [(name, tr("on the drive {name}").format(name=name)) for name in drives]
        with QSignalBlocker(self.keys):
            self.keys.offer([])  # the labels change with the language
            self.keys.setPlaceholderText(tr("Choose where to keep your keys"))
            self.keys.offer(
                [*offered, ("", tr("in memory (lost when the computer is switched off)"))]
            )
            self.keys.setCurrentIndex(-1)
            self.keys.choose(selected)
        self._render_keys()

    def _has_keys(self, drive: str) -> bool:
        return os.path.isdir(self._media / drive / KEYS_ON_STICK)  # noqa: PTH112  # never raises

    def _on_keys_changed(self) -> None:
        self._render_keys()
        drive = str(self.keys.current_value() or "")
        if drive == self._preferences_drive:
            return
        self._preferences_drive = drive
        if drive and (preferences := load_preferences(self._media / drive / KEYS_ON_STICK)):
            self.language.choose(preferences.language)  # first, as it resets the other two
            self.keyboard.choose(preferences.keyboard)
            self.zone.choose(preferences.zone)

    def _render_keys(self) -> None:
        selected = self.keys.current_value()
        note = ""
        if selected is None:
            note = tr("A USB drive is inserted. If it is for your keys, choose it above.")
        elif not selected:
            note = tr("To keep a key after switching off, insert a USB drive for it now.")
        self.keys_note.show_or_hide(note)
        self.keys.setAccessibleDescription(note)
        self.journal.setVisible(bool(selected))

    # --- The clock ---

    def _on_tick(self) -> None:
        if not self._is_set():
            self._show_time()
        self._update_drives()

    def _update_drives(self) -> None:
        if self._list_drives() != self._drives:
            self._refresh_drive_list()
            self._on_keys_changed()

    def _zone(self) -> ZoneInfo:
        return ZoneInfo(str(self.zone.current_value() or "UTC"))

    def _show_time(self) -> None:
        wall = self._now().astimezone(self._zone())
        self._shown = QDateTime.fromString(f"{wall:%Y-%m-%dT%H:%M}", "yyyy-MM-ddTHH:mm")
        self.clock.setDateTime(self._shown)

    def _is_set(self) -> bool:
        """Return whether the user has changed the time or is editing it."""
        return self.clock.hasFocus() or self.clock.dateTime() != self._shown

    def _time_to_set(self) -> str:
        """Return the entered time in UTC, or "" if the user has not changed it."""
        if self.clock.dateTime() == self._shown:
            return ""
        text = self.clock.dateTime().toString("yyyy-MM-ddTHH:mm")
        wall = datetime.fromisoformat(text).replace(tzinfo=self._zone())
        return f"{wall.astimezone(UTC):%Y-%m-%dT%H:%M:%S}"

    # --- Finishing ---

    def _start(self) -> None:
        self._update_drives()  # a drive may have been inserted since the last tick
        if self.keys.current_value() is None:
            self.keys.setFocus()
            self.keys.showPopup()
        else:
            self._end("start")

    def _switch_off(self) -> None:
        self._end("off")

    def _end(self, action: str) -> None:
        choices = Choices(
            act=action,
            language=str(self.language.current_value()),
            keyboard=str(self.keyboard.current_value() or "us"),
            zone=str(self.zone.current_value() or "UTC"),
            letters=int(str(self.letters.current_value())),
            clock=self._time_to_set(),
            stick=str(self.keys.current_value() or ""),
            keeps_journal=self.journal.isChecked(),
        )
        self._clock.stop()
        self._answer(choices)


def choose_keyboard(layout: str) -> None:
    """Switch the X keyboard layout. A variant may follow the name after a space."""
    name, _blank, variant = layout.partition(" ")
    argv = ["/usr/bin/setxkbmap", "-layout", name, "-variant", variant]
    subprocess.run(argv, check=False)


def main() -> None:
    """Show the start page with the previous choices, and print the new ones."""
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
