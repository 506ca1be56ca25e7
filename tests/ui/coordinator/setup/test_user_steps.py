# SPDX-License-Identifier: Apache-2.0
"""Tests for the set-up steps that use cloudhsm-cli.

These are activation, user creation, key registration, quorum values and key generation.
"""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from approver_gui.flows.ceremony.operations import CreateUserOperation
from approver_gui.flows.setup.config import ClusterConfig, UserConfig, suggestion
from approver_gui.flows.setup.steps import SetupStep
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import ListKeys, LogIn, RegisterQuorumKey
from approver_gui.hsm.types import KeyClass, KeyFilter, Role
from approver_gui.signing.key_file import Secret
from approver_gui.ui.blocks import ComparisonPhrase
from approver_gui.ui.coordinator.setup.user_steps import NewUserDialog, with_users
from tests.flows.cluster_harness import word
from tests.flows.setup.harness import USERS, WISHES
from tests.flows.setup.stage import REGISTERED, guarded
from tests.hsm.approvers import approved, public_pem
from tests.ui.coordinator.setup.stage import PASSWORD
from tests.ui.findings import told
from tests.ui.onlooker import type_twice


@pytest.fixture
def unactivated(stage):
    """Provide the page for a reachable cluster that is not yet activated."""
    stage.backstage.placed()
    stage.remember()
    stage.show()
    return stage


@pytest.fixture
def unregistered(stage):
    """Provide the page for a cluster whose users have no registered keys."""
    stage.begin_with(suggestion())
    return stage


@pytest.fixture
def registered(stage):
    """Provide the page for a cluster whose crypto users have registered keys."""
    stage.begin_with(suggestion(), *(user.username for user in suggestion().crypto_users))
    return stage


# --- Activation and users ---


def test_admin_password_is_typed_twice_and_cleared_on_leaving_step(unactivated):
    panel = unactivated.panel(SetupStep.ACTIVATE)
    assert panel.isVisible()
    panel.password.first.setText("short")
    assert "8 to 32 characters" in panel.wanting.text()
    panel.password.first.setText(PASSWORD)
    panel.password.again.setText("another")
    assert not panel.primary.isEnabled()
    unactivated.page.show_step(SetupStep.USERS)
    assert panel.password.first.text() == panel.password.again.text() == ""
    unactivated.page.show_step(SetupStep.ACTIVATE)
    unactivated.activate()
    assert unactivated.page.shown is SetupStep.USERS
    assert panel.password.first.text() == ""
    assert "Permissions by role" in told(unactivated.panel(SetupStep.USERS))


def test_users_are_created_from_the_edited_user_list(stage):
    stage.begin_with(ClusterConfig())
    panel = stage.panel(SetupStep.USERS)
    panel.name.setText("not-a-name!")
    panel.add_user.click()
    stage.press(SetupStep.USERS)
    assert "not-a-name!" in told(panel.trouble)
    assert panel.users[-1].username == "not-a-name!"
    panel.list.view.selectRow(5)
    panel.remove.click()
    panel.name.setText("Officer1")
    panel.role.setCurrentText("admin")
    panel.add_user.click()
    panel.list.view.selectRow(4)
    panel.remove.click()
    stage.press(SetupStep.USERS)
    kept = [(user.username, user.role.value) for user in stage.facts.wishes.users]
    assert kept[-1] == ("officer1", "admin")
    assert ("user4", "crypto-user") not in kept
    assert stage.facts.wishes.key.share_with == ("user2", "user3")

    panel.admin.password.setText("not this one")
    panel.primary.click()
    dialog = stage.dialog(NewUserDialog)
    type_twice(dialog.password, PASSWORD)
    stage.confirm(dialog)
    assert dialog.trouble.isVisible()
    dialog.close()
    stage.create_users()
    assert stage.page.shown is SetupStep.REGISTER


def test_key_config_is_reset_if_its_owner_or_all_its_shared_users_are_removed():
    config = suggestion()
    assert with_users(config, config.users[:2]).key is None
    assert with_users(config, config.users[2:]).key is None
    kept = with_users(config, config.users[:3]).key
    assert kept.share_with == ("user2",)


# --- Registration ---


def test_key_is_registered_only_with_valid_signed_token(unregistered):
    panel = unregistered.panel(SetupStep.REGISTER)
    assert panel.who.text() == "user1 logs in to register their key"
    unregistered.ask_for_registration()
    assert panel.token.countdown.text() == "10:00"
    assert panel.token.note.text().endswith(" UTC (reported by the cluster)")
    panel.token.hand_out_to(unregistered.stick)
    unregistered.settle()
    assert "checked by reading it back" in told(panel.token)
    assert not panel.primary.isEnabled()
    panel.token.take([unregistered.stick / "gone"])
    unregistered.settle()
    assert "gone" in told(panel.trouble)
    unsigned = panel.token.asked.token_file
    panel.token.bring([("a.json", unsigned), ("a.pem", public_pem("user1"))])
    unregistered.settle()
    assert panel.trouble.isVisible()
    assert not panel.token.files
    assert unregistered.backstage.asked_for(RegisterQuorumKey) == 0
    unregistered.bring("user1")
    assert panel.primary.text() == "Register key for user1"
    unregistered.press(SetupStep.REGISTER)
    assert panel.list.view.current().username == "user2"
    assert panel.password.text() == ""


def test_expired_registration_token_can_be_cancelled_and_requested_again(unregistered):
    with Cluster.open(unregistered.backstage.state_file) as cluster:
        cluster.set_fault(Fault(FaultKind.SEVERAL_ENTRIES))
    unregistered.ask_for_registration()
    panel = unregistered.panel(SetupStep.REGISTER)
    words = panel.token.asked.digest_words.split()
    assert len(panel.token.asked.digests) == 2
    assert list(panel.token.findChild(ComparisonPhrase).words) == words
    unregistered.bring("user1")
    unregistered.press(SetupStep.REGISTER)
    assert panel.list.view.current().username == "user2"
    unregistered.ask_for_registration()
    shown = [item for item in panel.token.findChildren(ComparisonPhrase) if item.isVisible()]
    assert [" ".join(item.words) for item in shown] == [panel.token.asked.digest_words]
    assert list(shown[0].words) != words

    unregistered.clock.move(minutes=11)
    panel.token.tick()
    assert panel.token.countdown.text() == "expired"
    assert panel.wanting.text().endswith("Cancel it, then request a new one.")
    panel.cancel.click()
    unregistered.settle()
    assert panel.token.asked is None
    assert panel.login.isVisible()
    assert unregistered.acts()[-1] == "registration_cancelled"
    unregistered.ask_for_registration()
    assert panel.token.countdown.text() == "10:00"


def test_signed_token_and_public_key_are_read_from_the_watched_folder(unregistered):
    unregistered.ask_for_registration()
    panel = unregistered.panel(SetupStep.REGISTER)
    (unregistered.stick / "other.pem").write_bytes(public_pem("user2"))
    (unregistered.stick / "token.json").write_bytes(panel.token.asked.token_file)
    unregistered.choose(unregistered.stick)
    panel.token.watch.click()
    unregistered.settle()
    assert not panel.primary.isEnabled()
    assert str(unregistered.stick) in told(panel.token)
    unregistered.write_reply("user1")
    panel.token.folder.look()
    unregistered.settle()
    unregistered.settle()
    assert list(panel.token.files) == ["user1.json", "user1.pem"]
    unregistered.press(SetupStep.REGISTER)
    assert panel.list.view.current().username == "user2"

    unregistered.ask_for_registration()
    unregistered.bring("user2", "user1")
    assert "This key already belongs to crypto-user/user1" in told(panel.came)
    unregistered.bring("user2")
    assert "Compare them with user2" in told(panel.came)
    assert "already" not in told(panel.came)


def test_registration_step_asks_for_key_config_if_there_is_none(unregistered):
    config = ClusterConfig(unregistered.facts.wishes.users)
    unregistered.page.acts.do(lambda flow: flow.save_wishes(config))
    unregistered.settle()
    panel = unregistered.panel(SetupStep.REGISTER)
    assert panel.key.isVisible()
    unregistered.press(SetupStep.REGISTER)
    assert unregistered.facts.wishes.key.owner == "user1"
    unregistered.page.show_step(SetupStep.KEY)
    form = unregistered.panel(SetupStep.KEY).key
    form.use.setCurrentText("4")
    assert "Having fewer than 6 approvers is risky" in told(form.advice)


# --- Quorum ---


def test_continuing_without_a_quorum_requires_a_reason(registered):
    panel = registered.panel(SetupStep.QUORUM)
    assert "the list has only 1" in told(panel)
    assert not panel.primary.isEnabled()
    panel.ways.button(1).setChecked(True)
    assert panel.primary.isVisible()
    assert not panel.primary.isEnabled()
    assert panel.wanting.text() == "Enter a reason. It appears in the journal and the report."
    registered.decline()
    assert registered.facts.wishes.declined.startswith("four people")
    assert registered.page.shown is SetupStep.KEY
    panel = registered.panel(SetupStep.KEY)
    shares = {"user2": ("user3", "user4"), "user1": ("user2", "user3", "user4")}
    for owner, shared in shares.items():
        panel.key.owner.setCurrentText(owner)
        assert panel.key.key().share_with == shared
        assert panel.wanting.text() == "Ask the owner to enter their password."


def test_tab_key_cycles_through_a_step(registered):
    registered.decline()
    panel, reached = registered.panel(SetupStep.KEY), []
    panel.start()
    while (here := panel.window().focusWidget()) not in reached:
        reached.append(here)
        QTest.keyClick(here, Qt.Key.Key_Tab)
    assert here is reached[0]


def test_quorum_step_lets_admin_raise_values(begun):
    begun.page.show_step(SetupStep.QUORUM)
    begun.look_at(guarded((("user", 1), ("quorum", 1))))
    panel = begun.panel(SetupStep.QUORUM)
    assert panel.value.currentText() == "2"
    assert panel.primary.text() == "Raise quorum values to 2..."
    assert panel.admin.name() == "admin"
    panel.admin.password.setText(PASSWORD)
    assert panel.primary.isEnabled()
    panel.value.setCurrentText("3")
    assert panel.primary.text() == "Save decision"
    assert "is risky" in told(panel.advice)
    begun.page.show_step(SetupStep.REHEARSE)
    begun.look_at(REGISTERED)
    assert not begun.panel(SetupStep.REHEARSE).primary.isVisible()  # there is no key yet


def test_raising_last_quorum_value_requires_approvals(stage):
    admins = tuple(UserConfig(name, Role.ADMIN) for name in ("admin", "officer1"))
    users = (*admins, *WISHES.users)
    config = replace(WISHES, users=users, admin_quorum=2, declined="")
    stage.begin_with(config, "admin", "officer1", *USERS)
    panel = stage.panel(SetupStep.QUORUM)

    def raise_it() -> None:
        panel.admin.password.setText(stage.word("admin"))
        stage.press(SetupStep.QUORUM)

    raise_it()
    assert panel.primary.text() == "Request token for user service quorum"
    raise_it()
    assert panel.counted.text() == "Approvals: 0 of 2"
    panel.cancel.click()
    stage.settle()
    assert panel._open is None
    raise_it()
    assert not panel.primary.isEnabled()
    panel.token.hand_out_to(stage.stick)
    stage.settle()
    opened = panel._open
    files = [(n, approved(opened.token_file, n, role="admin")) for n in ("admin", "officer1")]
    panel._bring(files[:1])
    stage.settle()
    assert panel.counted.text() == "Approvals: 1 of 2"
    panel._bring(files[1:])
    stage.settle()
    stage.press(SetupStep.QUORUM)
    assert dict(stage.facts.survey.quorum_values)["user"] == 2
    assert stage.page.shown is SetupStep.KEY


# --- Key and first signature ---


def test_key_step_generates_the_key_and_rejects_unsafe_configurations(registered):
    registered.decline()
    panel = registered.panel(SetupStep.KEY)
    assert panel.primary.text() == "Generate key release-key"
    panel.key.use.setCurrentText("5")
    panel.password.setText(PASSWORD)
    assert "The key requires 5 approvals" in panel.wanting.text()
    panel.key.use.setCurrentText("2")
    panel.key.label.setText(PASSWORD)
    panel.primary.click()
    registered.settle()
    assert "The label contains your passphrase or password" in told(panel)
    assert PASSWORD not in str(registered.facts.wishes)
    panel.key.label.setText("release-key")
    registered.make_key()
    assert registered.facts.key.label == "release-key"
    hsm = registered.backstage.connect()
    hsm.ask(LogIn("user1", Role.CRYPTO_USER, word("user1")))
    page = hsm.ask(ListKeys(KeyFilter(key_class=KeyClass.PRIVATE)))
    hsm.close()
    assert [(key.label, key.is_extractable) for key in page.keys] == [("release-key", False)]
    assert [key.is_destroyable for key in page.keys] == [False]
    assert registered.page.shown is SetupStep.REHEARSE

    config = registered.facts.wishes
    other = replace(config, key=replace(config.key, use=3, manage=3))
    registered.page.acts.do(lambda flow: flow.save_wishes(other))
    registered.settle()
    assert registered.page.shown is SetupStep.KEY
    assert "The key differs from your set-up choices" in told(panel.missing)
    panel.key.use.setCurrentText("2")
    panel.key.manage.setCurrentText("2")
    panel.password.setText(registered.word("user1"))
    panel.look_for.click()  # and accept the existing key
    registered.settle()
    assert registered.page.shown is SetupStep.REHEARSE

    facts = registered.facts
    own = f"release-key ({facts.key.reference})"
    registered.page.show_step(SetupStep.KEY)
    assert not panel.primary.isVisible()
    registered.look_at(replace(facts, extractable=(own,)))
    assert own in told(panel.warning)
    assert panel.primary.text() == "Generate key release-key-2"
    panel.password.setText(registered.word("user1"))
    panel.primary.click()
    registered.settle()
    assert registered.facts.key.label == "release-key-2"


def names(cluster_state) -> set[str]:
    return {user.username for user in cluster_state.users}


def test_user_lists_of_setup_and_session_stay_in_sync(unactivated):
    unactivated.activate()
    env = unactivated.context
    env.connection = unactivated.page.acts.target.connection
    env.do(lambda flow: flow.open_session())
    env.do(lambda flow: flow.log_in("admin", Role.ADMIN, Secret(PASSWORD)))
    unactivated.press(SetupStep.USERS)
    unactivated.create_next_user()
    assert "user1" in names(env.state.survey)
    wanted = CreateUserOperation("officer7", Role.ADMIN, Secret(PASSWORD))
    env.do(lambda flow: flow.run(wanted))
    unactivated.settle()
    assert "officer7" in names(unactivated.facts.survey)
    with unactivated.bot.assertNotEmitted(
        env.waiting_changed
    ):  # in sync, so no request is sent
        env.do(lambda flow: flow.tick())
        unactivated.settle()
