# SPDX-License-Identifier: Apache-2.0
"""Tests that the collecting and result pages stay short and highlight one next step."""

import gzip
import re
from dataclasses import replace

import pytest
from PySide6.QtWidgets import (
    QAbstractButton,
    QComboBox,
    QDialogButtonBox,
    QLabel,
    QMessageBox,
    QStyle,
    QWidget,
)

from approver_gui.keys.team.roster import dump
from approver_gui.ui.coordinator.ceremony.page import CeremonyPage
from tests.flows.cluster_harness import a_roster
from tests.hsm.approvers import approved_sheet
from tests.ui.coordinator.chosen_files import ChosenFileWindow
from tests.ui.findings import visible_text

MOST_WORDS = 60
MOST_BUTTONS = 6


@pytest.fixture
def stage(coordinator_ui):
    coordinator_ui.open_window(size=(1366, 768)).log_in()
    return coordinator_ui


def request_archive(stage) -> CeremonyPage:
    path = stage.folder / "app-1.0.tar.gz"
    path.write_bytes(gzip.compress(bytes(range(256)), mtime=0))
    stage.controller.new_operation()
    form = stage.controller.operation
    form.take_files([path])
    stage.settle()
    stage.choose_key(form.sign)
    stage.press(form.ask)
    stage.controller.ceremony.watch.choose(stage.drive)
    stage.settle()
    return stage.controller.ceremony


def approve(stage, page: CeremonyPage) -> None:
    ceremony = page.page_state.ceremony
    token = stage.signed_by(ceremony, "user2", "user3")
    sheet = approved_sheet(ceremony.sheet, "user2", "user3")
    stage.do(lambda flow: flow.add(ceremony.id, [("a.json", token), ("a.sheet.json", sheet)]))


def visible(page: QWidget, *kinds: type) -> list:
    return [it for kind in kinds for it in page.findChildren(kind) if it.isVisible()]


def assert_calm(page: CeremonyPage, next_step: str, most_words: int = MOST_WORDS) -> None:
    texts = [widget.text() for widget in visible(page, QLabel, QAbstractButton)]
    texts += [choice.currentText() for choice in visible(page, QComboBox)]
    words = [word for word in " ".join(texts).split() if re.search(r"\w", word)]
    buttons = visible(page, QAbstractButton, QComboBox)
    assert [it.text() for it in buttons if it.property("role") == "primary"] == [next_step]
    assert len(words) <= most_words
    assert len(buttons) <= MOST_BUTTONS


def menu_of(view) -> set[str]:
    actions = view.more.menu.actions()
    return {it.text().split(" (")[0] for it in actions if it.isVisible() and it.text()}


@pytest.mark.long
def test_each_step_of_an_honest_ceremony_is_short_and_has_one_main_button(stage):
    page = request_archive(stage)
    assert_calm(page, "Copy to stick", most_words=70)
    place = page.view.main_button.geometry()
    stage.press(page.view.send_button)
    assert_calm(page, "Add replies...", most_words=70)
    assert "Drop or paste replies here" in visible_text(page)
    assert page.view.box.watch.currentText() == "stick"
    approve(stage, page)
    assert_calm(page, "Sign with release-key")
    assert page.view.main_button.geometry().contains(place.center())
    stage.press(page.view.main_button)
    assert_calm(page, "Save to stick")
    stage.press(page.outcome.save_button)
    assert_calm(page, "New operation...", most_words=70)  # with the OpenSSL command
    assert page.outcome.verification.isVisible()


@pytest.mark.long
def test_form_explains_the_choice_between_a_review_and_a_token(logged_in_ui):
    window = ChosenFileWindow(logged_in_ui)
    window.choose()
    assert "A token lasts ten minutes" in window.text
    window.press(window.form.review)
    assert "approvers have ten minutes to confirm" in window.text
    window.choose(window.write(b"Notes", "notes.txt"), key="free-key")
    assert "ten minutes" not in window.text


@pytest.mark.long
def test_rare_actions_are_in_the_menu(stage):
    page = request_archive(stage)
    viewing = {"View content", "Activity log", "Technical details"}
    sending = {"Copy to stick", "Copy with options...", "Show QR code...", "Read aloud"}
    others = {"Add replies...", "Scan QR code...", "New operation...", "Cancel operation..."}
    assert menu_of(page.view) == viewing | sending | others
    approve(stage, page)
    stage.press(page.view.main_button)
    saving = {"Save the signature...", "Copy to clipboard", "Signature format"}
    evidence = {"Save receipt as...", "Receipt as QR code...", "Report..."}
    others = {"Sign another file like this...", "Remove from list"}
    assert menu_of(page.outcome) == viewing | saving | evidence | others


@pytest.mark.long
def test_start_of_token_is_not_offered_if_sheets_are_required(coordinator_ui):
    stage = coordinator_ui
    roster = a_roster()
    policy = replace(roster.policy, requires_sheet=True)
    stage.places.roster_file.write_bytes(dump(replace(roster, policy=policy)))
    stage.open_window().log_in()
    phrase = request_archive(stage).view.phrase
    assert phrase.isVisible()
    assert not phrase.other.isVisible()


@pytest.mark.long
def test_buttons_of_a_question_have_no_icons(stage):
    has_icons = []

    def inspect_dialog(question: QMessageBox) -> None:
        box = question.findChild(QDialogButtonBox)
        hint = QStyle.StyleHint.SH_DialogButtonBox_ButtonsHaveIcons
        has_icons.append(bool(box.style().styleHint(hint, None, box)))
        has_icons.extend(not button.icon().isNull() for button in question.buttons())
        question.reject()

    page = request_archive(stage)
    stage.when_modal(QMessageBox, inspect_dialog)
    stage.press(page.view.give_up)
    assert has_icons == [False, False, False]
