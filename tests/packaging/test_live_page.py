# SPDX-License-Identifier: Apache-2.0
"""Tests for the start page of the live USB image."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest
from live.first_page import FirstPage, zones
from live.first_process import Choices
from live.preferences import FILE_NAME, Preferences, save_preferences
from PySide6.QtCore import QDateTime, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from approver_gui.ui.controls.theme import install_translations

NOW = datetime(2026, 12, 24, 14, 30, tzinfo=UTC)
UNASKED = Choices()
Open = Callable[..., tuple[FirstPage, list[Choices]]]


@pytest.fixture
def open_page(qtbot: QtBot, qapp: QApplication, tmp_path: Path) -> Open:
    """Yield a function that opens the start page.

    The function returns the page and a list that collects the choices that the page submits.
    """

    def opened(begun: Choices = UNASKED, **more: object) -> tuple[FirstPage, list[Choices]]:
        answers: list[Choices] = []
        page = FirstPage(begun, answers.append, media=tmp_path, clock=lambda: NOW, **more)
        qtbot.addWidget(page)
        page.show()
        qtbot.waitExposed(page)
        return page, answers

    yield opened
    install_translations(qapp, "en")


def test_enter_key_starts_the_application_with_the_default_choices(open_page: Open):
    page, answers = open_page()
    QTest.keyClick(page.focusWidget(), Qt.Key.Key_Return)
    assert answers == [Choices(act="start", zone="UTC")]


def test_tab_key_reaches_every_field(open_page: Open):
    page, _answers = open_page()
    page.language.setFocus()
    reached = []
    for _key in range(16):  # The clock field has five sections.
        reached.append(page.focusWidget())
        QTest.keyClick(page.focusWidget(), Qt.Key.Key_Tab)
    fields = {*page.fields, page.start, page.off}
    assert fields <= {*reached, page.focusWidget()}


def test_keyboard_and_time_zone_follow_the_language_until_the_user_chooses_them(
    open_page: Open,
):
    taken: list[str] = []
    page, _answers = open_page(choose_keyboard=taken.append)
    page.language.choose("de")
    assert (page.keyboard.current_value(), page.zone.current_value()) == ("de", "Europe/Berlin")
    assert taken == ["de"]
    page.keyboard.choose("ch")
    page.language.choose("en")
    assert page.keyboard.current_value() == "ch"


def test_clock_is_shown_in_local_time_and_set_in_utc(open_page: Open):
    page, answers = open_page(Choices(zone="Europe/Berlin"))
    assert page.clock.dateTime().toString("HH:mm") == "15:30"
    page.clock.setDateTime(QDateTime.fromString("2026-12-24T16:05", Qt.DateFormat.ISODate))
    page.start.click()
    assert answers[0].clock == "2026-12-24T15:05:00"


def test_clock_is_not_set_if_user_did_not_edit_it(open_page: Open):
    page, answers = open_page()
    page.zone.choose("Europe/Berlin")
    page.start.click()
    assert (answers[0].clock, answers[0].zone) == ("", "Europe/Berlin")


def test_changing_text_size_reopens_page_and_keeps_choices(open_page: Open):
    page, answers = open_page()
    page.keyboard.choose("fr")
    page.letters.choose(150)
    (chosen,) = answers
    assert (chosen.act, chosen.letters) == ("again", 150)
    again, _answers = open_page(chosen)
    assert (again.letters.current_value(), again.keyboard.current_value()) == (150, "fr")


def test_key_drive_is_selected_when_inserted(open_page: Open, qtbot: QtBot, tmp_path):
    page, answers = open_page()
    assert page.journal.isHidden()
    (tmp_path / "TOKENS").mkdir()
    (tmp_path / "KEYS" / "approver").mkdir(parents=True)
    qtbot.waitUntil(lambda: page.keys.current_value() == "KEYS")
    page.journal.setChecked(False)
    page.start.click()
    assert (answers[0].stick, answers[0].keeps_journal) == ("KEYS", False)


@pytest.mark.parametrize("choice", ["NEW", ""])
def test_start_asks_where_to_keep_keys_if_a_new_drive_is_inserted(
    open_page: Open, tmp_path: Path, choice: str
):
    page, answers = open_page()
    (tmp_path / "NEW").mkdir()
    page.start.click()
    assert answers == []
    assert page.keys.view().isVisible()
    page.keys.hidePopup()
    page.keys.choose(choice)
    page.start.click()
    assert [(answer.act, answer.stick) for answer in answers] == [("start", choice)]


@pytest.mark.parametrize("choice", ["NEW", "", None])
def test_changing_the_language_keeps_the_choice_of_drive(
    open_page: Open, tmp_path: Path, choice: str | None
):
    (tmp_path / "NEW").mkdir()
    page, _answers = open_page()
    page.keys.choose(choice)
    page.language.choose("de")
    assert page.keys.current_value() == choice


def test_key_drive_stays_unselected_after_the_text_size_changes(
    open_page: Open, tmp_path: Path
):
    (tmp_path / "NEW").mkdir()
    page, answers = open_page()
    page.letters.choose(150)
    reopened, _answers = open_page(answers[0])
    assert reopened.keys.current_value() is None


def test_preferences_on_the_key_drive_are_applied_but_do_not_override_later_choices(
    open_page: Open, tmp_path: Path
):
    layouts: list[str] = []
    page, answers = open_page(choose_keyboard=layouts.append)
    home = tmp_path / "KEYS/approver"
    home.mkdir(parents=True)
    save_preferences(home, Preferences("de", "ch", "Europe/Zurich"))
    page.start.click()
    (answer,) = answers
    assert (answer.language, answer.keyboard, answer.zone) == ("de", "ch", "Europe/Zurich")
    assert layouts[-1] == "ch"
    reopened, _answers = open_page(replace(answer, act="again", keyboard="fr"))
    assert reopened.keyboard.current_value() == "fr"


@pytest.mark.parametrize(
    "content", ["", "[]", "{}", "[" * 500, '{"language": 1, "keyboard": "-x", "zone": "../a"}']
)
def test_damaged_preferences_are_ignored(open_page: Open, tmp_path: Path, content: str):
    (tmp_path / "KEYS/approver").mkdir(parents=True)
    (tmp_path / "KEYS/approver" / FILE_NAME).write_text(content)
    page, answers = open_page()
    page.start.click()
    assert answers == [Choices(act="start", zone="UTC", stick="KEYS")]


def test_write_protected_drive_is_reported(open_page: Open):
    page, _answers = open_page(Choices(act="start", refused="KEYS"))
    assert "KEYS is write-protected" in page.note.text()


def test_time_zones_are_labelled_by_city(tmp_path: Path):
    table = tmp_path / "zone1970.tab"
    table.write_text(
        "# countries\nDE,NO\t+5230+01322\tEurope/Berlin\tmost\nUS\t+4\tAmerica/New_York\n"
    )
    assert zones(table) == [
        ("UTC", "UTC"),
        ("Europe/Berlin", "Berlin (Europe)"),
        ("America/New_York", "New York (America)"),
    ]
