# SPDX-License-Identifier: Apache-2.0
"""Tests for the People page's dialogs."""

import pytest

from approver_gui.ui.coordinator.people.people_dialogs import (
    PersonDialog,
    RemoveKeyDialog,
)
from tests.ui.coordinator.stage import ShownWindows


@pytest.fixture
def stage(known):
    known.open_window().log_in()
    known.turn_to(2)
    return known


def test_each_people_dialog_explains_which_input_is_missing(stage):
    page, shown = stage.controller.people, ShownWindows()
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
