# SPDX-License-Identifier: Apache-2.0
"""Tests for the Team page's dialogs."""

import pytest

from approver_gui.text import first_words, grouped_hex
from approver_gui.ui.coordinator.controller import TEAM
from approver_gui.ui.coordinator.people.keys_dialog import PublicKeysDialog
from approver_gui.ui.coordinator.people.people_dialogs import (
    PersonDialog,
    RemoveKeyDialog,
)
from tests.hsm.approvers import key_of, public_pem
from tests.ui.coordinator.stage import ShownWindows
from tests.ui.findings import visible_text


@pytest.fixture
def stage(recognising_ui):
    recognising_ui.open_window().log_in()
    recognising_ui.select_page(TEAM)
    return recognising_ui


@pytest.mark.long
def test_each_people_dialog_explains_which_input_is_missing(stage):
    page, shown = stage.controller.team, ShownWindows()
    member = next(
        candidate for candidate in page.roster.members if candidate.username == "user2"
    )
    missing = {
        PersonDialog: (page.name_person, "Enter a name that differs from the current one."),
        RemoveKeyDialog: (page.remove_key, "Type the user name: user2"),
    }
    stage.application().installEventFilter(shown)
    try:
        for kind, (open_dialog, message) in missing.items():
            open_dialog(member)
            dialog = stage.dialog(kind)
            assert dialog.primary.toolTip() == message
            assert shown.seen == [dialog]
            shown.seen.clear()
            dialog.cancel.click()
            assert not dialog.isVisible()
    finally:
        stage.application().removeEventFilter(shown)


@pytest.mark.long
def test_keys_dialog_shows_each_fingerprint_as_words_and_hex(stage):
    names = ("user2", "user3")
    files = [(f"{name}.pub", public_pem(name)) for name in names]
    PublicKeysDialog(stage.context, stage.window, files).open()
    stage.settle()
    text = visible_text(stage.dialog(PublicKeysDialog))
    for name in names:
        fingerprint = key_of(name).public.fingerprint()
        assert f"{first_words(fingerprint)}\n{grouped_hex(fingerprint)}" in text
