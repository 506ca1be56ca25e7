# SPDX-License-Identifier: Apache-2.0
"""Tests for connecting and logging in on the connect page."""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from approver_gui.errors import HsmRefusedError
from approver_gui.flows.ceremony.model import Challenged, Connected, SignedOut
from approver_gui.flows.cluster.cluster_connection import Embedded, Local, OverSsh
from approver_gui.hsm.answers import Challenge, User, UserRef
from approver_gui.hsm.requests import AnswerLogIn, ListUsers, LogIn, LogInWithMfa
from approver_gui.signing.token_file import with_signatures
from approver_gui.text import say, to_pgp_words
from approver_gui.tokens.codec import comparison_digest, dump, parse
from approver_gui.ui.coordinator.cluster.connect_page import (
    EMBEDDED,
    LOCAL,
    SSH,
    ConnectPage,
    LoginForm,
)
from tests.builders import sample
from tests.flows.cluster_harness import alter_response, fail_before
from tests.hsm.approvers import signed
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import texts, visible_text


@pytest.fixture
def page(coordinator_ui: CoordinatorStage) -> ConnectPage:
    return coordinator_ui.show(ConnectPage(coordinator_ui.context))


def connected(coordinator_ui: CoordinatorStage, page: ConnectPage) -> ConnectPage:
    """Connect to an existing embedded cluster."""
    page.way.show_connection(Embedded(coordinator_ui.write_file(b"a cluster", "a.cluster")))
    coordinator_ui.press(page.connect_button)
    return page


def log_in(coordinator_ui: CoordinatorStage, page: ConnectPage, password: str) -> None:
    if page.login.user.currentIndex() < 0:
        page.login.choose("user1")
    page.login.password.setText(password)
    coordinator_ui.press(page.log_in)


def test_missing_input_is_explained_next_to_button(coordinator_ui, page):
    assert page.headline.text() == "Connect to a cluster"
    assert (page.way.isVisible(), page.login.isVisible()) == (True, False)
    assert page.way.connection() == Local()
    assert "Executor" not in visible_text(page)
    page.way.ways.button(EMBEDDED).click()
    assert not page.connect_button.isEnabled()
    assert page.missing.text() == "Choose a cluster file or create a new one."
    page.way.ways.button(LOCAL).setChecked(True)
    assert not page.missing.isVisible()
    page.way.cluster.setText("not an id!")
    assert "cluster-abc234" in page.missing.text()
    page.way.tool.clear()
    assert page.missing.text() == "Enter the path to cloudhsm-cli."
    page.way.ways.button(SSH).setChecked(True)
    assert page.missing.text().startswith("Enter the SSH destination, such as ")
    page.way.show_connection(Embedded(coordinator_ui.folder))
    connected(coordinator_ui, page)
    assert page.missing.text() == "Choose the user."
    page.login.choose("user1")
    assert page.missing.text() == "Enter the password."
    page.login.user.setCurrentIndex(page.login.user.count() - 1)
    assert page.missing.text() == "Enter the user name."


def test_connect_page_opens_an_embedded_cluster_only_if_it_exists(coordinator_ui, page):
    page.way.show_connection(Embedded(coordinator_ui.folder / "typo.cluster"))
    coordinator_ui.press(page.connect_button)
    assert "Embedded cluster not found" in visible_text(page.message_bar)
    assert coordinator_ui.connections == []
    coordinator_ui.lose_at(ListUsers)  # a cluster that exists but is unreachable
    connected(coordinator_ui, page)
    assert page.message_bar.isVisible()
    assert page.way.isVisible()
    assert isinstance(coordinator_ui.context.state, SignedOut)
    coordinator_ui.harness.faults.clear()

    path = coordinator_ui.write_file(b"a cluster", "b.cluster")
    for chosen, shown in (((), "a.cluster"), ((path,), "b.cluster")):
        coordinator_ui.choose(*chosen)
        page.way.choose.click()
        assert page.way.state_file.text().endswith(shown)
    coordinator_ui.press(page.connect_button)
    assert coordinator_ui.connections[-1] == Embedded(path)
    assert isinstance(coordinator_ui.context.state, Connected)
    assert coordinator_ui.saved_settings().connection == f"embedded:{path}"


def test_new_cluster_is_created_on_request(coordinator_ui, page):
    path = coordinator_ui.folder / "new.cluster"
    page.way.ways.button(EMBEDDED).click()
    coordinator_ui.choose(path)
    page.way.new.click()
    assert page.way.is_new
    # an edited name refers to an existing cluster again
    QTest.keyClicks(page.way.state_file, "x")
    assert not page.way.is_new
    coordinator_ui.choose(path)
    page.way.new.click()
    coordinator_ui.press(page.connect_button)
    assert coordinator_ui.connections == [Embedded(path)]


def test_connection_form_builds_local_and_ssh_connections_from_valid_input(
    coordinator_ui, page
):
    form = page.way
    form.ways.button(LOCAL).setChecked(True)
    form.cluster.setText("cluster-abc234")
    assert form.connection() == Local(cluster_id="cluster-abc234")
    form.ways.button(SSH).setChecked(True)
    assert (form.destination.isVisible(), form.cluster.isVisible()) == (True, False)
    for typed, message in (
        ("-oProxyCommand=x bastion", "single ssh destination"),
        ("a@bastion", ""),
    ):
        form.destination.setText(typed)
        assert (
            page.connect_button.isEnabled() is form.no_destination.isHidden() is (not message)
        )
        assert message in form.no_destination.text()
    QTest.keyClick(form.destination, Qt.Key.Key_Return)
    coordinator_ui.settle()
    assert coordinator_ui.connections == [OverSsh(("ssh", "a@bastion"))]


@pytest.mark.parametrize(
    "remembered",
    [
        "embedded:/x/a.cluster",
        "local:tool=/opt/cli cluster=c1",
        "ssh:-p 22 bastion tool=/opt/cli",
        "carrier pigeon",
    ],
)
def test_last_connection_is_prefilled(coordinator_ui, remembered):
    coordinator_ui.context.change_settings(
        coordinator_ui.context.settings.with_connection(remembered)
    )
    page = coordinator_ui.show(ConnectPage(coordinator_ui.context))
    connection = page.way.connection()
    assert not page.message_bar.isVisible()
    if remembered == "carrier pigeon":  # cannot be parsed
        assert connection == Local()
        return
    page.way.show_connection(connection)
    assert page.way.connection() == connection
    assert page.connect_button.isEnabled()


def test_form_is_disabled_while_connecting(coordinator_ui, page):
    coordinator_ui.hold(ListUsers)
    path = coordinator_ui.write_file(b"a cluster", "a.cluster")
    page.connect_to(Embedded(path))
    assert coordinator_ui.reached.wait(60)
    assert not page.way.isEnabled()
    assert not page.connect_button.isEnabled()
    page.connect_now()
    assert len(coordinator_ui.sessions) == 1


def test_password_field_is_cleared_after_each_login_attempt(coordinator_ui, page):
    connected(coordinator_ui, page)
    offered = texts(page.login.user)  # crypto users first
    assert offered[0] == "user1, crypto-user"
    assert offered[-2:] == ["officer2, admin", "Another user..."]
    assert "2, users: 7" in page.message_label.text()
    assert not page.log_in.isEnabled()
    page.login.user.setCurrentIndex(1)
    log_in(coordinator_ui, page, "no")
    assert isinstance(coordinator_ui.context.state, Connected)
    assert (
        visible_text(page.message_bar)
        == "Wrong user or password; five wrong passwords lock the account."
    )
    assert page.login.password.text() == ""
    assert page.login.user.currentText() == "user2, crypto-user"
    page.login.password.setText("word of user2")
    QTest.keyClick(page.login.password, Qt.Key.Key_Return)
    coordinator_ui.settle()
    assert coordinator_ui.state.user == UserRef("user2", "crypto-user")
    assert page.login.password.text() == ""
    assert "user2" in page.headline.text()


def test_last_user_who_logged_in_is_selected_after_restart(coordinator_ui, page):
    connected(coordinator_ui, page)
    page.login.password.setText("word of user2")
    assert (page.login.who(), page.log_in.isEnabled()) == (None, False)
    assert not page.login.username.isVisible()
    page.login.choose("user3")
    log_in(coordinator_ui, page, "word of user3")
    for _ in range(2):  # A failed login by another user does not count.
        page = coordinator_ui.show(ConnectPage(coordinator_ui.restart().context))
        connected(coordinator_ui, page)
        assert page.login.who() == ("user3", "crypto-user")
        page.login.choose("user2")
        log_in(coordinator_ui, page, "no")


def test_selection_follows_the_user_and_never_moves_to_another(show):
    form = show(LoginForm())
    ann, sam, admin = (
        User(name, role, False, False, (), "full")
        for name, role in (("ann", "crypto-user"), ("sam", "crypto-user"), ("sam", "admin"))
    )
    form.show_users((ann, sam, admin))
    form.choose("Sam", "admin")
    form.show_users((ann, sam, replace(admin, is_locked=True)))
    assert form.user.currentText() == "sam, admin (locked)"
    form.show_users((ann, sam))
    assert form.who() is None


def test_unlisted_user_name_can_be_typed(coordinator_ui, page):
    connected(coordinator_ui, page)
    coordinator_ui.press(page.disconnect_button)  # back to the connection form
    assert isinstance(coordinator_ui.context.state, SignedOut)
    assert page.way.isVisible()
    assert coordinator_ui.sessions[0].is_closed
    coordinator_ui.press(page.connect_button)
    page.login.user.setCurrentIndex(page.login.user.count() - 1)
    assert page.login.username.isVisible()
    assert page.login.who() is None
    page.login.username.setText(" admin ")
    page.login.role.setCurrentIndex(1)
    log_in(coordinator_ui, page, "word of admin")
    assert coordinator_ui.state.user == UserRef("admin", "admin")


def test_locked_and_mfa_users_are_marked(coordinator_ui, page):
    user = User("user1", "crypto-user", True, True, (), "full")
    coordinator_ui.harness.faults[ListUsers] = alter_response(lambda _users: (user,))
    connected(coordinator_ui, page)
    page.login.choose("user1")
    assert page.login.user.currentText() == "user1, crypto-user (locked)"
    assert page.login.second_factor.isChecked()


def test_cluster_without_users_shows_activation_advice(coordinator_ui, page):
    coordinator_ui.harness.faults[ListUsers] = alter_response(lambda _users: ())
    connected(coordinator_ui, page)
    assert "not activated" in page.headline.text()
    assert "cluster console --state" in page.message_label.text().replace("\u200b", "")
    coordinator_ui.do(lambda flow: flow.session.close())
    page.connect_to(Local())
    coordinator_ui.settle()
    assert "Continue the set-up" in page.message_label.text().replace("\u200b", "")


def test_mfa_is_selected_if_login_requires_it(coordinator_ui, page):
    messages = say("No"), say("It needs one."), say("Use it.")
    wanted = HsmRefusedError(*messages, code="mfa-needed")
    coordinator_ui.harness.faults[LogIn] = fail_before(wanted)
    connected(coordinator_ui, page)
    log_in(coordinator_ui, page, "word of user1")
    assert page.login.second_factor.isChecked()
    assert page.message_bar.isVisible()


def test_mfa_login_shows_words_and_sends_only_the_signed_challenge(coordinator_ui, page):
    token = parse(sample("mfa-login.json"))
    entries = [
        replace(token.entries[0], digest=bytes([n]) * 32, signature=None) for n in (1, 2)
    ]
    challenge = replace(token, entries=tuple(entries))
    faults = coordinator_ui.harness.faults
    faults[LogInWithMfa] = lambda _hsm, _request: Challenge(dump(challenge))
    faults[AnswerLogIn] = lambda _hsm, _request: UserRef("user1", "crypto-user")
    connected(coordinator_ui, page)
    page.login.choose("user1")
    page.login.second_factor.setChecked(True)
    log_in(coordinator_ui, page, "word of user1")
    assert page.phrase.isVisible()
    assert page.phrase.words == to_pgp_words(comparison_digest(challenge))[:8]
    for name, data in {
        "unsigned.json": dump(challenge),
        "partial.json": dump(with_signatures(challenge, [bytes(256), None])),
        "earlier.json": signed(dump(token), "user1"),
    }.items():
        page.answer(coordinator_ui.write_file(data, name))
        coordinator_ui.settle()
        assert page.message_bar.isVisible()
        assert isinstance(coordinator_ui.context.state, Challenged)
    page.answer(coordinator_ui.write_file(signed(dump(challenge), "user1"), "signed.json"))
    coordinator_ui.settle()
    assert coordinator_ui.state.user.username == "user1"
    assert not page.phrase.isVisible()
    assert not page.message_bar.isVisible()


def test_mfa_challenge_remains_until_cancelled_or_answered(coordinator_ui, page):
    coordinator_ui.harness.faults[LogInWithMfa] = lambda _hsm, _request: Challenge(
        b"a challenge"
    )
    connected(coordinator_ui, page)
    page.login.choose("user1")
    page.login.second_factor.setChecked(True)
    log_in(coordinator_ui, page, "word of user1")
    assert "user1" in page.headline.text()
    assert not page.phrase.isVisible()
    coordinator_ui.choose(coordinator_ui.write_file(b"taken", "taken.json"))
    coordinator_ui.press(page.save)
    assert page.message_bar.isVisible()
    page.answer(coordinator_ui.folder / "none.json")
    coordinator_ui.settle()
    assert page.message_bar.isVisible()
    for button in (page.save, page.open):
        coordinator_ui.choose()
        button.click()
        assert isinstance(coordinator_ui.context.state, Challenged)
    coordinator_ui.press(page.disconnect_button)
    assert isinstance(coordinator_ui.context.state, SignedOut)

    coordinator_ui.press(page.connect_button)
    page.login.choose("user1")
    page.login.second_factor.setChecked(True)
    log_in(coordinator_ui, page, "word of user1")
    path = coordinator_ui.drive / "login.json"
    coordinator_ui.choose(path)
    with coordinator_ui.bot.waitSignal(page.status_changed):
        page.save.click()
    assert path.read_bytes() == b"a challenge"
    who = UserRef("user1", "crypto-user")
    coordinator_ui.harness.faults[AnswerLogIn] = lambda _hsm, _request: who
    coordinator_ui.choose(coordinator_ui.write_file(sample("mfa-login.json"), "signed.json"))
    coordinator_ui.press(page.open)
    assert coordinator_ui.state.user == who
