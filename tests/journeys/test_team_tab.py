# SPDX-License-Identifier: Apache-2.0
"""A coordinator finds who can approve, and sees only the tabs that the team needs."""

from contextlib import closing

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QTableView

from approver_gui.journal import JournalEvent
from approver_gui.ui.coordinator.controller import TEAM
from tests.journeys.setup_driver import SetupJourney
from tests.journeys.window_user import Effort, WindowUser
from tests.ui.base_driver import press_tab
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import rows

pytestmark = pytest.mark.long

THREE_TABS = ["Requests", "Team", "Evidence"]


def tabs_of(window) -> list[str]:
    tabs = window.tabs
    return [tabs.tabText(at) for at in range(tabs.count()) if tabs.isTabVisible(at)]


def shown(table: QTableView) -> dict[str, dict[str, str]]:
    """Return the visible cells by their column's title, with the rows by their name."""
    titles = [column.title for column in table.model().columns]
    visible = [at for at in range(len(titles)) if not table.isColumnHidden(at)]
    return {row[1]: {titles[at]: row[at] for at in visible} for row in rows(table.model())}


def click_row(table: QTableView, name: str) -> None:
    cell = table.model().index(list(shown(table)).index(name), 1)
    QTest.mouseClick(
        table.viewport(), Qt.MouseButton.LeftButton, pos=table.visualRect(cell).center()
    )


def test_coordinator_finds_who_can_approve_and_how_many_can_be_lost(setup_journey):
    journey, user = setup_journey, setup_journey.user
    journey.open()
    journey.plan()
    journey.start()
    journey.finish()
    window = journey.coordinator.window
    assert tabs_of(window) == THREE_TABS

    press_tab(window.tabs, TEAM)
    keys = user.find(QTableView, "Keys")
    people = user.find(QTableView, "Users")
    assert (
        shown(keys)["payments-key"].items()
        >= {
            "Spare approvers": "1",
            "Quorum": "2 of 3",
            "Approvers": "alex, casey, robin",
        }.items()
    )
    assert shown(people)["robin"]["Approves"] == "payments-key"

    click_row(keys, "payments-key")
    user.read("Losing two approvers would lock you out permanently")
    assert "0x" not in user.text
    click_row(people, "robin")
    user.read("Can approve: payments-key")
    assert "MFA" not in user.text
    user.click("Details")
    user.read("MFA: no")


def test_unfinished_setup_keeps_its_tab_after_a_restart(qtbot, tmp_path):
    with closing(SetupJourney(qtbot, tmp_path)) as journey:
        journey.open()
        journey.plan()
        journey.start()
        journey.user.settle()
        context = journey.coordinator.context
        context.change_settings(context.settings.with_connection("local"))
        journey.user.settle()
        journey.coordinator.kill(journey.tokens, journey.backup)
        journey.coordinator.open_window()
        assert journey.coordinator.context.settings.connection
        assert tabs_of(journey.coordinator.window) == [*THREE_TABS, "Set-up"]


def test_menu_reaches_the_tabs_that_the_team_does_not_need(qtbot, tmp_path):
    with closing(CoordinatorStage(qtbot, tmp_path)) as stage:
        window = stage.open_window().window
        user = WindowUser(stage, Effort(), by_keyboard=False)
        assert tabs_of(window) == [*THREE_TABS, "Set-up"]
        stage.log_in()
        assert tabs_of(window) == THREE_TABS
        for name in ("Set-up", "Certificates"):
            user.choose_from_menu(f"{name}$")
            assert tabs_of(window) == [*THREE_TABS, name]
        (folder := tmp_path / "ca").mkdir()
        user.click_and_choose("Choose folder", folder)
        press_tab(window.tabs, TEAM)
        assert tabs_of(window) == [*THREE_TABS, "Certificates"]


@pytest.mark.parametrize(
    ("purpose", "more"), [("certificates", ["Certificates"]), ("payments", [])]
)
def test_key_for_a_root_ca_brings_the_certificates_tab(qtbot, tmp_path, purpose, more):
    with closing(CoordinatorStage(qtbot, tmp_path)) as stage:
        stage.context.journal.record(JournalEvent.KEY_PURPOSE_SET, key="0x1", purpose=purpose)
        stage.open_window().log_in()
        assert tabs_of(stage.window) == [*THREE_TABS, *more]
