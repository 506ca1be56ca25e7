# SPDX-License-Identifier: Apache-2.0
"""Tests for the cluster's state and details on the Team tab."""

from dataclasses import replace

import pytest

from approver_gui.flows.ceremony.model import VoidReason
from approver_gui.hsm.answers import KeyPage, LiveToken
from approver_gui.hsm.requests import (
    DeleteTokens,
    ListKeys,
    ListTokens,
    ListUsers,
)
from approver_gui.hsm.types import TokenScope
from approver_gui.ui.coordinator.cluster.cluster_details import DeleteTokensDialog
from approver_gui.ui.coordinator.people.team_page import MAX_WARNINGS, TeamPage
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.cluster_harness import alter_response, fail_before, hsm_refusal
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import rows, visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def page(coordinator_ui: CoordinatorStage) -> TeamPage:
    return coordinator_ui.show(TeamPage(coordinator_ui.context))


def details(table) -> dict[str, dict[str, str]]:
    """Return each row's cells by their column's title, with the rows by their name."""
    titles = [column.title for column in table.rows.columns]
    return {row[1]: dict(zip(titles, row, strict=True)) for row in rows(table.rows)}


def test_users_and_details_need_a_connection_and_keys_a_login(coordinator_ui, page):
    assert "Not connected" in visible_text(page)
    assert not page.details.isVisible()
    with coordinator_ui.bot.waitSignal(page.connect_asked):
        page.connect_button.click()
    coordinator_ui.connect()
    assert list(details(page.quorums)) == ["Admin operations"]
    assert page.unlisted.isVisible()
    assert "HSMs" not in visible_text(page)
    page.details.link.click()
    assert "Log in to see the valid tokens" in visible_text(page)
    assert not page.cluster.delete.isVisible()
    assert [row[0] for row in rows(page.cluster.hsms.model)] == ["HSM-0001", "HSM-0002"]
    assert rows(page.cluster.values.model) == [["user", "1"], ["quorum", "1"]]


def test_page_lists_users_keys_and_lockout_risk(coordinator_ui, page):
    coordinator_ui.log_in()
    users = details(page.table)
    assert list(users["user2"].values())[-4:] == ["registered", "no", "no", "consistent"]
    assert "app_user" not in users
    keys = details(page.quorums)
    assert list(keys["release-key"].values())[:3] == ["1", "release-key", "2 of 3"]
    assert keys["free-key"]["Spare approvers"] == "no quorum"
    assert page.quorums.isColumnHidden(3)  # Every key was listed now.
    assert not page.problems.isVisible()
    page.quorums.selectRow(0)
    assert not page.table.selectionModel().hasSelection()
    shown = visible_text(page)
    consequence = "lock you out permanently: 2 approvals are required and 3 can approve."
    assert f"Losing two approvers would {consequence}" in shown
    assert "0x22" not in shown
    page.key_panel.details.link.click()
    coordinator_ui.press(page.refresh)  # The key stays selected.
    assert "Key reference: 0x22" in visible_text(page.key_panel)
    assert "Shared with: user2, user3" in visible_text(page.key_panel)
    page.details.link.click()
    assert not page.cluster.delete.isVisible()
    assert "Only admins can delete tokens." in visible_text(page)
    with coordinator_ui.bot.assertNotEmitted(page.rows.modelReset):
        coordinator_ui.do(lambda flow: flow.tick())  # an unchanged cluster state is not redrawn


def test_admin_sees_the_reserve_of_the_admins(coordinator_ui, page):
    coordinator_ui.harness.raise_m()
    coordinator_ui.log_in("admin")
    page.quorums.selectRow(list(details(page.quorums)).index("Admin operations"))
    assert "Losing two approvers would lock you out" in visible_text(page.key_panel)
    assert not page.key_panel.save_key.isVisible()


@pytest.mark.parametrize(("bar", "column"), [("bar", "MFA"), ("quorum_bar", "Non-extractable")])
def test_saved_lists_include_the_details(coordinator_ui, page, bar, column):
    coordinator_ui.log_in()
    coordinator_ui.choose(path := coordinator_ui.drive / "list.csv")
    getattr(page, bar).export_button.click()
    coordinator_ui.settle()
    assert column in path.read_text("utf-8").splitlines()[0]


def test_inconsistent_users_are_reported_with_repair_advice(coordinator_ui, page):
    torn = {
        "user2": {"coverage": "inconsistent", "is_locked": None, "has_mfa": None},
        "officer1": {"role": "inconsistent", "quorum": ("inconsistent",)},
        "user3": {"is_locked": True, "quorum": ()},
    }
    coordinator_ui.harness.faults[ListUsers] = alter_response(
        lambda users: tuple(
            replace(user, **torn.get(user.username, {"is_locked": False, "quorum": ()}))
            for user in users
        )
    )
    coordinator_ui.log_in()
    assert "User user2 (crypto-user) is inconsistent across HSMs." in visible_text(page)
    assert "Repeat the last change to this user" in visible_text(page)
    assert "Inconsistent attributes: locked, mfa." in visible_text(page)
    users = details(page.table)
    assert list(users["user2"].values())[-3:] == ["inconsistent"] * 3
    assert users["officer1"]["Status"] == users["officer1"]["Approval key"] == "inconsistent"
    assert users["user3"]["Status"] == "locked"
    assert users["user1"]["Approval key"] == "none"


def test_page_lists_active_tokens_or_explains_why_it_cannot(coordinator_ui, page):
    tokens = (
        LiveToken("user1", "key-usage", 2, 0, 425, "full"),
        LiveToken("admin", "quorum", None, None, None, "inconsistent"),
        LiveToken("user2", "key-usage", None, None, None, "unknown", "0x000000000000f00d"),
    )
    coordinator_ui.harness.faults[ListTokens] = alter_response(lambda _none: tokens)
    coordinator_ui.log_in()
    page.details.link.click()
    assert rows(page.cluster.tokens.model) == [
        ["key-usage", "", "user1", "1", "2", "7:05", "consistent"],
        ["quorum", "", "admin", "1", "1", "not reported", "inconsistent"],
        ["key-usage", "0xf00d", "user2", "1", "not reported", "not reported", "not reported"],
    ]
    coordinator_ui.harness.faults[ListTokens] = fail_before(hsm_refusal())
    coordinator_ui.press(page.refresh)
    assert "The cluster did not list its tokens: There is no room" in visible_text(page)


def test_missing_details_of_key_usage_tokens_are_taken_from_the_key_list(coordinator_ui, page):
    coordinator_ui.log_in()
    page.details.link.click()
    for _ in range(2):
        coordinator_ui.request()
    assert "Valid tokens requested since that refresh: 2" in visible_text(page)
    coordinator_ui.press(page.refresh)
    key = details(page.quorums)["release-key"]["Key reference"]
    known = ["key-usage", key, "user1", "2", "2", "not reported", "not reported"]
    assert rows(page.cluster.tokens.model) == [known]


def test_refresh_shows_changes_or_lost_session(coordinator_ui, page):
    coordinator_ui.log_in()
    coordinator_ui.harness.raise_m()
    page.details.link.click()
    page.refresh.click()
    assert not page.refresh.isEnabled()
    page.ask_again()  # via the shortcut, while a refresh is running
    coordinator_ui.settle()
    assert rows(page.cluster.values.model) == [["user", "2"], ["quorum", "2"]]
    assert page.refresh.isEnabled()
    assert coordinator_ui.harness.asked_for(ListUsers) == 3
    coordinator_ui.lose_at(ListUsers)
    coordinator_ui.press(page.refresh)
    assert page.message_bar.isVisible()
    assert not page.connect_button.isVisible()  # The window's notice has the only button.


def test_extractable_keys_are_reported_with_advice(coordinator_ui, page):
    def leaky(key_page: KeyPage) -> KeyPage:
        keys = (replace(key, is_extractable=key.label == "seal-key") for key in key_page.keys)
        return replace(key_page, keys=tuple(keys))

    coordinator_ui.log_in()
    assert "are extractable" not in visible_text(page)
    coordinator_ui.harness.faults[ListKeys] = alter_response(leaky)
    coordinator_ui.press(page.refresh)
    assert "are extractable: seal-key." in visible_text(page)
    assert "Generate new keys" in visible_text(page)
    stays = {name: key["Non-extractable"] for name, key in details(page.quorums).items()}
    assert (stays["seal-key"], stays["release-key"]) == ("no", "yes")


def test_key_that_was_extractable_is_not_shown_as_simply_non_extractable(coordinator_ui, page):
    def changed(key_page: KeyPage) -> KeyPage:
        attributes = (("never-extractable", "false"),)
        keys = (replace(key, attributes=attributes) for key in key_page.keys)
        return replace(key_page, keys=tuple(keys))

    coordinator_ui.log_in()
    coordinator_ui.harness.faults[ListKeys] = alter_response(changed)
    coordinator_ui.press(page.refresh)
    assert "were extractable earlier" in visible_text(page)
    assert details(page.quorums)["seal-key"]["Non-extractable"] == "now, but not always"


def test_deleting_tokens_requires_typed_confirmation(coordinator_ui, page):
    coordinator_ui.harness.raise_m()
    coordinator_ui.log_in("admin")
    ceremony = coordinator_ui.request(an_unchecked_deletion())
    page.details.link.click()
    for scope, message in (
        (TokenScope.USER, "Operations that will end: 1"),
        (TokenScope.ALL, "No operation in this window needs a token."),
    ):
        page.cluster.delete.click()
        dialog = coordinator_ui.dialog(DeleteTokensDialog)
        assert message in visible_text(dialog)
        assert dialog.whose.currentText() == "My tokens"
        dialog.whose.setCurrentIndex(list(TokenScope).index(scope))
        assert not dialog.primary.isEnabled()
        dialog.typed.setText("delete")
        with coordinator_ui.bot.waitSignal(coordinator_ui.context.status_changed):
            dialog.primary.click()
        asked = [
            request
            for request in coordinator_ui.harness.asked
            if isinstance(request, DeleteTokens)
        ]
        assert asked[-1].scope is scope
        stage = coordinator_ui.state.ceremony(ceremony.id).stage
        assert stage.name == "void"
        assert stage.reason is VoidReason.DELETED


def test_key_pair_has_one_row_and_unmatched_halves_keep_theirs(coordinator_ui, page):
    def listed(answer):
        def key(number, label, half, modulus="", coverage="full"):
            return replace(
                answer.keys[0],
                reference=f"0x{number:x}",
                label=label,
                key_class=f"{half}-key",
                key_type="rsa",
                coverage=coverage,
                attributes=(("modulus", modulus),),
            )

        keys = (
            *(key(1, "a", "private", "0x11"), key(2, "a-pub", "public", "0x11")),
            *(key(3, "b", "private", "0x22"), key(4, "b", "public", "0x33")),
            *(key(5, "c", "private"), key(6, "c", "public")),
            *(key(7, "d", "private"), key(8, "d", "private"), key(9, "d", "public")),
            *(key(10, "e", "private"), key(11, "e", "public", coverage="inconsistent")),
        )
        return KeyPage(keys, len(keys))

    coordinator_ui.harness.faults[ListKeys] = alter_response(listed)
    coordinator_ui.log_in()
    shown = details(page.quorums)
    pairs = {name: key["Public key"] for name, key in shown.items() if "pair" in key["Kind"]}
    assert pairs == {"a": "a-pub", "c": "c"}
    assert len(shown) == 9 + 1  # and the admins
    assert shown["e (0xb)"]["Replication"] == "inconsistent"


def test_number_of_problems_and_height_of_the_key_list_are_limited_with_many_keys(
    coordinator_ui, page
):
    def many(answer: object) -> object:
        key = next(candidate for candidate in answer.keys if candidate.use_quorum)
        key = replace(key, use_quorum=3)
        keys = [replace(key, reference=f"0x{at:x}", label=f"key {at}") for at in range(1, 41)]
        return KeyPage(tuple(keys), len(keys))

    coordinator_ui.harness.faults[ListKeys] = alter_response(many)
    coordinator_ui.log_in()
    assert visible_text(page.problems).count("Losing one approver") == MAX_WARNINGS
    assert f"And {40 - MAX_WARNINGS} more." in visible_text(page)
    assert len(rows(page.quorums.rows)) == 40 + 1
    assert page.quorums.height() < 10 * page.quorums.rowHeight(0)


@pytest.mark.parametrize(
    ("value", "expected"),
    [("true", "yes"), ("false", "no"), ('"inconsistent"', "inconsistent")],
)
def test_key_list_shows_whether_a_key_can_be_deleted(coordinator_ui, page, value, expected):
    def with_attribute(key_page):
        keys = (replace(key, attributes=(("destroyable", value),)) for key in key_page.keys)
        return replace(key_page, keys=tuple(keys))

    coordinator_ui.harness.faults[ListKeys] = alter_response(with_attribute)
    coordinator_ui.log_in()
    assert details(page.quorums)["release-key"]["Destroyable"] == expected
