# SPDX-License-Identifier: Apache-2.0
"""Logs in on a computer that has no roster."""

from approver_gui.ui.coordinator.people.missing_roster import NoRosterDialog


def is_asked_for_roster(stage):
    return bool(stage.dialogs(NoRosterDialog))


def login_asks_for_roster(stage):
    """Restart and log in. Returns whether a dialog asks about the missing roster."""
    stage.restart().open_window().log_in()
    return is_asked_for_roster(stage)
