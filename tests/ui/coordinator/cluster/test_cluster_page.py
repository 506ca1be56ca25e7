# SPDX-License-Identifier: Apache-2.0
"""Tests for the Cluster page: cluster state and the risk of losing a quorum."""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt

from approver_gui.flows.ceremony.model import VoidReason
from approver_gui.hsm.answers import KeyPage, LiveToken
from approver_gui.hsm.requests import (
    DeleteTokens,
    ListKeys,
    ListTokens,
    ListUsers,
)
from approver_gui.hsm.types import TokenScope
from approver_gui.ui.coordinator.cluster.cluster_page import (
    MOST_PANELS,
    MOST_ROWS,
    ClusterPage,
    DeleteTokensDialog,
)
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.cluster_harness import alter_response, fail_before, hsm_refusal
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import rows, visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def page(coordinator_ui: CoordinatorStage) -> ClusterPage:
    return coordinator_ui.show(ClusterPage(coordinator_ui.context))


def test_cluster_page_shows_users_after_connecting_and_keys_only_after_login(
    coordinator_ui, page
):
    assert "Connect to see the cluster" in visible_text(page)
    page.delete_tokens()
    assert coordinator_ui.dialogs(DeleteTokensDialog) == []
    assert not page.users.isVisible()
    with coordinator_ui.bot.waitSignal(page.connect_asked):
        page.connect_button.click()
    coordinator_ui.connect()
    assert page.users.isVisible()
    assert not page.keys.isVisible()
    assert "Log in to see keys and tokens" in visible_text(page)
    assert [row[0] for row in rows(page.hsms.model)] == ["HSM-0001", "HSM-0002"]
    assert rows(page.values.model) == [["user", "1"], ["quorum", "1"]]
    assert page.refresh.isEnabled()


def test_page_lists_users_keys_and_lockout_risk(coordinator_ui, page):
    coordinator_ui.log_in()
    users = {row[0]: row[1:] for row in rows(page.users.model)}
    known = ["crypto-user", "Person user2", "registered", "no", "usable", "consistent"]
    assert users["user2"] == known
    assert "app_user" not in users
    first = rows(page.keys.model)[0]
    assert first[0] == "release-key"
    assert first[1].startswith("0x22")
    assert first[3] == "2 of 3 to use, 2 to manage"
    free = [row[3] for row in rows(page.keys.model) if row[0] == "free-key"]
    assert free == ["none needed"]
    shown = visible_text(page)
    assert "Use of key release-key" in shown
    consequence = "lock you out permanently: 2 approvals are required and 3 can approve."
    assert f"Losing two more approvers would {consequence}" in shown
    assert "Have at least one more user register a key." in shown
    assert not page.delete.isVisible()
    assert (
        "Only admins can delete tokens. Your tokens become invalid when you log out." in shown
    )
    page.delete_tokens()
    assert coordinator_ui.dialogs(DeleteTokensDialog) == []
    with coordinator_ui.bot.assertNotEmitted(page.users.model.modelReset):
        coordinator_ui.do(lambda flow: flow.tick())  # an unchanged cluster state is not redrawn
    keys = coordinator_ui.state.cluster_state.keys
    page.keys.show_rows([replace(key, coverage="inconsistent") for key in keys])
    assert rows(page.keys.model)[0][7] == "inconsistent"
    mark = page.keys.model.data(page.keys.model.index(0, 7), Qt.ItemDataRole.DecorationRole)
    assert not mark.isNull()


def test_cluster_page_shows_the_admin_lockout_risk_to_an_admin(coordinator_ui, page):
    coordinator_ui.harness.raise_m()
    coordinator_ui.log_in("admin")
    shown = visible_text(page)
    assert "Admins: user, quorum" in shown
    assert "Losing two more approvers would lock you out permanently" in shown
    assert "This user owns no keys" in shown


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
    users = {row[0]: row for row in rows(page.users.model)}
    assert users["user2"][4:] == ["inconsistent"] * 3
    assert "Inconsistent attributes: locked, mfa." in visible_text(page)
    assert users["officer1"][1] == users["officer1"][3] == "inconsistent"
    assert users["user3"][5] == "locked"
    assert users["user1"][3] == "none"


def test_cluster_page_lists_active_tokens_or_explains_why_it_cannot(coordinator_ui, page):
    tokens = (
        LiveToken("user1", "key-usage", 2, 0, 425, "full"),
        LiveToken("admin", "quorum", None, None, None, "inconsistent"),
        LiveToken("user2", "key-usage", None, None, None, "unknown", "0x000000000000f00d"),
    )
    coordinator_ui.harness.faults[ListTokens] = alter_response(lambda _none: tokens)
    coordinator_ui.log_in()
    assert rows(page.tokens.model) == [
        ["key-usage", "", "user1", "1", "2", "7:05", "consistent"],
        ["quorum", "", "admin", "1", "1", "not reported", "inconsistent"],
        ["key-usage", "0xf00d", "user2", "1", "not reported", "not reported", "not reported"],
    ]
    coordinator_ui.harness.faults[ListTokens] = fail_before(hsm_refusal())
    coordinator_ui.press(page.refresh)
    assert "The cluster did not list its tokens: There is no room" in visible_text(page)


def test_missing_details_of_key_usage_tokens_are_taken_from_the_key_list(coordinator_ui, page):
    coordinator_ui.log_in()
    for _ in range(2):
        coordinator_ui.request()
    assert "Valid tokens requested since that refresh: 2" in visible_text(page)
    coordinator_ui.press(page.refresh)
    key = next(row[1] for row in rows(page.keys.model) if row[0] == "release-key")
    known = ["key-usage", key, "user1", "2", "2", "not reported", "not reported"]
    assert rows(page.tokens.model) == [known]


def test_long_table_has_limited_height(coordinator_ui, page):
    coordinator_ui.log_in()
    heights, view = [], page.users.view
    for users in (
        coordinator_ui.state.cluster_state.users[:2],
        coordinator_ui.state.cluster_state.users * 10,
    ):
        page.users.show_rows(users)
        coordinator_ui.settle()
        coordinator_ui.bot.waitUntil(lambda: view.height() == view.sizeHint().height())
        heights.append(view.height())
    assert heights[0] < heights[1] < MOST_ROWS * 40


def test_refresh_shows_changes_or_lost_session(coordinator_ui, page):
    coordinator_ui.log_in()
    coordinator_ui.harness.raise_m()
    page.refresh.click()
    assert not page.refresh.isEnabled()
    page.ask_again()  # via the shortcut, while a refresh is running
    coordinator_ui.settle()
    assert rows(page.values.model) == [["user", "2"], ["quorum", "2"]]
    assert page.refresh.isEnabled()
    assert coordinator_ui.harness.asked_for(ListUsers) == 3
    coordinator_ui.lose_at(ListUsers)
    coordinator_ui.press(page.refresh)
    assert page.trouble.isVisible()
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
    stays = {row[0]: row[4] for row in rows(page.keys.model) if "pair" in row[2]}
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
    assert "now, but not always" in {row[4] for row in rows(page.keys.model)}


def test_deleting_tokens_requires_typed_confirmation(coordinator_ui, page):
    coordinator_ui.harness.raise_m()
    coordinator_ui.log_in("admin")
    ceremony = coordinator_ui.request(an_unchecked_deletion())
    for scope, message in (
        (TokenScope.USER, "Ceremonies that will end: 1"),
        (TokenScope.ALL, "No ceremony in this window needs a token."),
    ):
        page.delete.click()
        dialog = coordinator_ui.dialog(DeleteTokensDialog)
        assert message in visible_text(dialog)
        assert dialog.whose.currentText() == "My tokens"
        dialog.whose.setCurrentIndex(list(TokenScope).index(scope))
        assert not dialog.primary.isEnabled()
        dialog.typed.setText("delete")
        with coordinator_ui.bot.waitSignal(page.said):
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
    shown = rows(page.keys.model)
    assert [row[:3] for row in shown if "pair" in row[2]] == [
        ["a / a-pub", "0x1", "rsa key pair"],
        ["c", "0x5", "rsa key pair"],
    ]
    assert len(shown) == 9


def test_number_of_lockout_panels_is_limited_with_many_keys(coordinator_ui, page):
    def many(answer: object) -> object:
        key = next(candidate for candidate in answer.keys if candidate.use_quorum)
        keys = [replace(key, reference=f"0x{at:x}", label=f"key {at}") for at in range(1, 41)]
        return KeyPage(tuple(keys), len(keys))

    coordinator_ui.harness.faults[ListKeys] = alter_response(many)
    coordinator_ui.log_in()
    assert visible_text(page).count("Use of key") == MOST_PANELS
    assert f"And {40 - MOST_PANELS} more like these." in visible_text(page)
    assert len(rows(page.keys.model)) == 40


def test_hidden_page_is_rendered_only_when_shown(coordinator_ui):
    page = ClusterPage(coordinator_ui.context)
    coordinator_ui.log_in()
    assert rows(page.users.model) == []
    assert "As reported by the cluster" in coordinator_ui.show(page)._taken.text()
    assert len(rows(page.users.model)) == 6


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
    assert {row[-1] for row in rows(page.keys.model)} == {expected}
