# SPDX-License-Identifier: Apache-2.0
"""Tests for listing approvers and reviewing roster changes on the Team tab."""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from approver_gui.flows.people.overview import PeopleOverview
from approver_gui.flows.people.roster import RosterReview
from approver_gui.keys.team.roster import Roster, RosterUser, changes, dump, parse
from approver_gui.text import to_pgp_words
from approver_gui.tokens.voters import Policy
from approver_gui.ui.coordinator.people.people_dialogs import (
    PersonDialog,
    PolicyDialog,
    RemoveKeyDialog,
    ReviewDialog,
    policy_text,
)
from approver_gui.ui.coordinator.people.team_page import TeamPage
from approver_gui.ui.coordinator.people.team_panels import PersonPanel
from tests.flows.cluster_harness import a_roster
from tests.hsm.approvers import key_of
from tests.tokens.policies import PAYMENTS
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import HOSTILE_NAME, SHOWN_NAME, rows, visible_text

pytestmark = pytest.mark.long

USER3 = "crypto-user/user3"


@pytest.fixture
def page(coordinator_ui) -> TeamPage:
    """Provide the page with ``user1`` logged in and every key in the roster."""
    coordinator_ui.log_in()
    return coordinator_ui.show(TeamPage(coordinator_ui.context))


def keep(coordinator_ui: CoordinatorStage, roster: Roster) -> None:
    coordinator_ui.places.roster_file.write_bytes(dump(roster))


def forget(coordinator_ui: CoordinatorStage, *names: str) -> None:
    members = tuple(member for member in a_roster().members if member.username not in names)
    keep(coordinator_ui, replace(a_roster(), members=members))


def stored_roster(coordinator_ui: CoordinatorStage) -> Roster:
    return parse(coordinator_ui.places.roster_file.read_bytes())


def choose(page: TeamPage, user_id: str) -> None:
    at = [row.user_id for row in page.rows.rows].index(user_id)
    page.table.selectRow(at)


def add(
    coordinator_ui: CoordinatorStage, page: TeamPage, user_id: str, key: str
) -> ReviewDialog:
    """Add a key from a PEM file for a user, and return the review dialog."""
    choose(page, user_id)
    coordinator_ui.choose(coordinator_ui.write_file(key_of(key).public.pem(), f"{key}.pem"))
    coordinator_ui.press(page.panel.add)
    return coordinator_ui.dialog(ReviewDialog)


def test_all_users_are_listed_and_selected_user_shows_comparison_words(coordinator_ui, page):
    *others, last = rows(page.rows)
    assert last[:5] == [
        "can approve",
        "user3",
        "crypto-user",
        "Person user3",
        "release-key, seal-key",
    ]
    assert len(others) == 5
    assert page.table.isVisible()
    assert not page.warnings.isVisible()
    page.activateWindow()
    page.table.setFocus()
    coordinator_ui.bot.keyClick(page.table, Qt.Key.Key_End, Qt.KeyboardModifier.ControlModifier)
    words = to_pgp_words(key_of("user3").public.fingerprint())
    shown = visible_text(page.panel)
    assert (" ".join(words[:8]) in shown, words[-1] in shown) == (True, False)
    page.panel.details.set_open(True)
    assert all(word in visible_text(page.panel) for word in words)
    assert "Key registered or tested here: never" in visible_text(page.panel)
    assert page.panel.panel.accessibleName() == USER3
    assert " ".join(words[:8]) in page.panel.panel.accessibleDescription()


@pytest.mark.parametrize(
    ("is_registered", "advice", "next_step"),
    [
        (False, "Register a key to store it on the cluster", "Register a key..."),
        (True, "already has a key on the cluster", "Add public key..."),
    ],
)
def test_user_without_key_is_advised_whether_to_add_or_register(
    show, is_registered, advice, next_step
):
    panel = show(PersonPanel(can_change=True))
    panel.show_member(
        Roster().with_users([("ann", "admin", is_registered)]).members[0], PeopleOverview(), ""
    )
    assert advice in visible_text(panel)
    assert [
        push_button.text()
        for push_button in panel.buttons
        if push_button.property("role") == "primary"
    ] == [next_step]


def test_details_show_when_a_key_was_registered_or_tested(coordinator_ui):
    keep(coordinator_ui, a_roster().proved([USER3], coordinator_ui.clock()))
    page = coordinator_ui.show(TeamPage(coordinator_ui.context))
    assert rows(page.rows)[-1][0] == "keys unknown"
    choose(page, USER3)
    page.panel.details.link.click()
    assert "registered or tested here: 2026-03-14 12:00:00 UTC" in visible_text(page.panel)
    keep(
        coordinator_ui, Roster((RosterUser("user1", "crypto-user", f"{HOSTILE_NAME}<b>x</b>"),))
    )
    page.read()
    coordinator_ui.settle()
    assert rows(page.rows)[0][3] == f"{SHOWN_NAME}<b>x</b>"
    assert f"{SHOWN_NAME}<b>x</b>" in visible_text(page.panel)


def test_empty_page_explains_next_step(qtbot, tmp_path):
    stage = CoordinatorStage(qtbot, tmp_path, with_roster=False)
    page = stage.show(TeamPage(stage.context))
    assert "Log in to the cluster to list its users" in visible_text(page)
    assert not page.table.isVisible()
    assert "policy" not in visible_text(page)
    assert (page.export.isEnabled(), page.policy_panel.change.isVisible()) == (False, False)
    stage.log_in()
    assert (page.export.isEnabled(), page.policy_panel.change.isVisible()) == (True, True)
    assert len(rows(page.rows)) == 6
    last = rows(page.rows)[-1]
    assert last[:5] == ["key not in roster", "user3", "crypto-user", "", ""]
    assert [page.table.isColumnHidden(at) for at in range(5)] == [False] * 3 + [True] * 2
    stage.close()


def test_roster_warnings_are_shown_and_limited_in_number(coordinator_ui, page):
    forget(coordinator_ui, "user2", "user3")
    page.read()
    coordinator_ui.do(lambda flow: flow.reload_roster())
    assert "registered key for user2, user3 that is not in the roster" in visible_text(
        page.warnings
    )
    pairs = (
        RosterUser(f"{name}{at}", "crypto-user", f"{name}{at}", key_of(f"k{at}").public)
        for at in range(6)
        for name in ("a", "b")
    )
    keep(coordinator_ui, Roster(tuple(pairs)))
    coordinator_ui.do(lambda flow: flow.session.close())
    page.read()
    coordinator_ui.settle()
    assert visible_text(page.warnings).splitlines()[-1] == "And 2 more."


def test_unreadable_roster_is_reported(coordinator_ui):
    coordinator_ui.places.roster_file.write_bytes(b"broken")
    page = coordinator_ui.show(TeamPage(coordinator_ui.context))
    assert "Cannot use this roster" in visible_text(page.message_bar)
    assert not page.export.isEnabled()
    assert "No additional policy" not in visible_text(page)
    coordinator_ui.connect()
    assert len(rows(page.rows)) == 6
    assert not page.warnings.isVisible()


def test_external_roster_change_is_loaded_when_page_is_shown(coordinator_ui, page):
    page.hide()
    forget(coordinator_ui, "user3")
    page.show()
    coordinator_ui.settle()
    coordinator_ui.do(lambda flow: flow.session.read_cluster_state())
    assert rows(page.rows)[-1][0] == "key not in roster"


def test_new_key_is_trusted_after_comparison_and_counts_immediately(coordinator_ui, page):
    forget(coordinator_ui, "user3")
    coordinator_ui.do(lambda flow: flow.reload_roster())
    ceremony = coordinator_ui.request()
    assert coordinator_ui.add_approvals(ceremony, "user2", "user3").tally.missing == 1
    asked = add(coordinator_ui, page, USER3, "user3")
    assert "Trust this key?" in visible_text(asked)
    words = to_pgp_words(key_of("user3").public.fingerprint())
    assert all(word in visible_text(asked) for word in words[:8])
    assert not asked.primary.isEnabled()
    asked.keys[USER3].ticked.setChecked(True)
    with coordinator_ui.bot.waitSignal(page.status_changed):
        asked.primary.click()
    coordinator_ui.settle()
    assert stored_roster(coordinator_ui).members[-1].key == key_of("user3").public
    assert rows(page.rows)[-1][0] == "can approve"
    assert "roster_changed" in coordinator_ui.event_names()
    assert coordinator_ui.state.ceremony(ceremony.id).tally.missing == 0


def test_replacing_key_shows_both_keys_and_requires_typed_name(coordinator_ui, page):
    asked = add(coordinator_ui, page, USER3, "user9")
    panel = asked.keys[USER3]
    for name in ("user3", "user9"):
        words = to_pgp_words(key_of(name).public.fingerprint())
        assert " \u00b7 ".join(words[:8]) in visible_text(panel)
    assert "Current key" in visible_text(panel)
    assert "New key" in visible_text(panel)
    panel.typed.setText("user2")
    assert not asked.primary.isEnabled()
    panel.typed.setText("user3")
    coordinator_ui.press(asked.primary)
    assert stored_roster(coordinator_ui).members[-1].key == key_of("user9").public
    assert not coordinator_ui.dialogs(ReviewDialog)


def test_dialog_stays_open_if_roster_changes_during_review(coordinator_ui, page):
    asked = add(coordinator_ui, page, USER3, "user9")
    keep(coordinator_ui, a_roster().proved([USER3], coordinator_ui.clock()))
    asked.keys[USER3].typed.setText("user3")
    coordinator_ui.press(asked.primary)
    assert "The roster has changed in the meantime" in visible_text(asked.message_bar)
    asked.reject()
    assert stored_roster(coordinator_ui).members[-1].key == key_of("user3").public


def test_invalid_key_file_is_reported_without_review_dialog(coordinator_ui, page):
    for click in (page.panel.add.click, page.load.click, page.export.click):
        coordinator_ui.choose()  # the file dialog is cancelled
        click()
    assert not coordinator_ui.context.worker.is_busy
    choose(page, USER3)
    coordinator_ui.choose(coordinator_ui.write_file(b"no key", "a.pem"))
    coordinator_ui.press(page.panel.add)
    assert page.message_bar.isVisible()
    assert not coordinator_ui.dialogs(ReviewDialog)


def test_page_can_name_a_person_and_remove_their_key(coordinator_ui, page):
    choose(page, USER3)
    for button, kind, typed in (
        (page.panel.person, PersonDialog, "Ann"),
        (page.panel.remove, RemoveKeyDialog, "user3"),
    ):
        button.click()
        asked = coordinator_ui.dialog(kind)
        assert not asked.primary.isEnabled()
        asked.typed.setText(typed)
        coordinator_ui.press(asked.primary)
    assert stored_roster(coordinator_ui).members[-1].key is None
    assert rows(page.rows)[-1][:4:3] == ["key not in roster", "Ann"]
    assert page.panel.add.property("role") == "primary"
    assert not page.panel.remove.isVisible()


def test_naming_a_person_under_a_policy_leads_to_a_policy_change(coordinator_ui, page):
    coordinator_ui.context.roster_file.cluster = PAYMENTS
    page.policy_panel.change.click()
    asked = coordinator_ui.dialog(PolicyDialog)
    asked.votes.setChecked(True)
    coordinator_ui.press(asked.primary)
    choose(page, USER3)
    page.panel.person.click()
    asked = coordinator_ui.dialog(PersonDialog)
    assert "This is a policy change." in visible_text(asked)
    asked.typed.setText("Ann")
    coordinator_ui.press(asked.primary)
    asked = coordinator_ui.dialog(PolicyDialog)
    assert "user3: Person user3 (awaiting approval: Ann)" in visible_text(asked)
    asked.reject()
    assert rows(page.rows)[-1][3] == "Person user3 (awaiting approval: Ann)"


def test_policy_dialog_saves_additional_requirements(coordinator_ui, page):
    policy = Policy(12, frozenset({"admin"}), frozenset({"Person user3"}), False, True)
    filled = PolicyDialog(policy, a_roster(), page)
    assert (filled.entered_values(), filled.is_complete()) == (policy, False)
    assert "A user in each of these roles must approve: admin." in policy_text(policy)
    assert "No additional policy" in visible_text(page.policy_panel)
    page.policy_panel.change.click()
    asked = coordinator_ui.dialog(PolicyDialog)
    assert not asked.primary.isEnabled()
    asked.needed.setCurrentIndex(asked.needed.findData(3))
    asked.requester.setChecked(True)
    asked.votes.setChecked(True)
    asked.persons["Person user3"].setChecked(True)
    coordinator_ui.press(asked.primary)
    wanted = Policy(3, frozenset(), frozenset({"Person user3"}), True, True)
    assert stored_roster(coordinator_ui).policy == wanted
    assert visible_text(page.policy_panel).splitlines()[1] == (
        "At least 3 approvals are required. The requester cannot approve. A person with several"
        " HSM user accounts counts as one approver. Each of these people must approve:"
        " Person user3."
    )


def test_roster_is_imported_after_each_key_is_compared(coordinator_ui, page):
    forget(coordinator_ui, "user2", "user3")
    page.read()
    coordinator_ui.choose(coordinator_ui.write_file(dump(a_roster()), "their.json"))
    coordinator_ui.press(page.load)
    asked = coordinator_ui.dialog(ReviewDialog)
    assert "Import roster their.json?" in visible_text(asked)
    assert "crypto-user/user3 is added (Person user3)." in visible_text(asked)
    first, second = asked.keys.values()
    first.ticked.setChecked(True)
    assert not asked.primary.isEnabled()
    second.ticked.setChecked(True)
    coordinator_ui.press(asked.primary)
    assert stored_roster(coordinator_ui) == a_roster()
    assert "roster_imported" in coordinator_ui.event_names()
    coordinator_ui.choose(coordinator_ui.write_file(dump(a_roster()), "same.json"))
    with coordinator_ui.bot.waitSignal(page.status_changed) as blocker:
        page.load.click()
    assert blocker.args == ["The file contains no changes to the roster"]


def test_roster_change_needs_no_key_comparison_if_no_key_changes(page):
    crowd = Roster(tuple(RosterUser(f"u{at}", "crypto-user") for at in range(205)))
    for before, after, expected in (
        (a_roster(), replace(a_roster(), policy=Policy(4)), "The policy changes"),
        (Roster(), crowd, "And 5 more."),
    ):
        asked = ReviewDialog(RosterReview(before, changes(before, after)), page)
        assert "Change the roster?" in visible_text(asked)
        assert asked.is_complete()
        assert expected in visible_text(asked)


def test_roster_export_never_overwrites_a_file(coordinator_ui, page):
    target = coordinator_ui.drive / "roster.json"
    coordinator_ui.choose(target)
    with coordinator_ui.bot.waitSignal(page.status_changed) as blocker:
        page.export.click()
    assert blocker.args == [f"Saved to {target}"]
    assert target.read_bytes() == dump(a_roster())
    coordinator_ui.choose(target)
    coordinator_ui.press(page.export)
    assert "will not be overwritten" in visible_text(page.message_bar)


def test_removing_a_key_warns_if_the_policy_requires_its_person(coordinator_ui, page):
    policy = Policy(required_persons=frozenset({"Person user3"}))
    keep(coordinator_ui, replace(a_roster(), policy=policy))
    coordinator_ui.do(lambda flow: flow.reload_roster())
    choose(page, USER3)
    coordinator_ui.press(page.panel.remove)
    dialog = coordinator_ui.dialog(RemoveKeyDialog)
    assert "requires an approval from Person user3" in visible_text(dialog.cost)
    dialog.reject()


def test_rare_actions_are_under_more_and_reachable_by_keyboard(coordinator_ui, page):
    choose(page, USER3)
    buttons = (it for it in page.findChildren(QPushButton) if it.isVisible())
    shown = {it.text() for it in buttons}
    menus = [[it.text() for it in more.menu.actions()] for more in (page.more, page.panel.more)]
    assert menus == [
        [
            "Import roster...",
            "Export roster...",
            "Save people as CSV...",
            "Save keys as CSV...",
        ],
        [
            "Change key in the roster only...",
            page.panel.person.text(),
            page.panel.remove.text(),
        ],
    ]
    assert not shown & {*menus[0], *menus[1]}

    more = page.panel.more
    assert more.link.focusPolicy() & Qt.FocusPolicy.TabFocus
    QTest.keyClick(more.link, Qt.Key.Key_Space)
    for key in (Qt.Key.Key_Down, Qt.Key.Key_Down, Qt.Key.Key_Return):
        QTest.keyClick(more.menu, key)
    assert coordinator_ui.dialog(PersonDialog).isVisible()
