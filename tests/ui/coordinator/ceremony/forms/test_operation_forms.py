# SPDX-License-Identifier: Apache-2.0
"""Tests for the key, user and quorum value forms, including their warnings."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QLabel

from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    DeleteUserOperation,
    SetQuorum,
)
from approver_gui.flows.ceremony.operations.kinds import (
    ChangeKeyAttribute,
    GenerateKeyOperation,
    ShareKeyWith,
    UnshareKeyFrom,
)
from approver_gui.hsm.requests import ListKeys
from approver_gui.hsm.types import Role, Service
from approver_gui.keys.algorithms import KeyKind
from approver_gui.tokens.voters import Policy
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.cluster_harness import a_roster, fail_before, hsm_refusal, password_of
from tests.ui.base_driver import type_twice
from tests.ui.coordinator.shown_pages import OperationPageDriver
from tests.ui.findings import texts

pytestmark = pytest.mark.long


@pytest.fixture
def admin_ui(coordinator_ui) -> OperationPageDriver:
    """Provide the page for ``admin``, with quorum values of 2."""
    coordinator_ui.harness.raise_m()
    return OperationPageDriver(coordinator_ui, "admin")


def mentions_review(form) -> bool:
    return any(it.isVisible() and "review" in it.text() for it in form.findChildren(QLabel))


def test_share_and_unshare_forms_list_only_the_applicable_users(operation_ui, coordinator_ui):
    page, cluster_state = operation_ui.page, coordinator_ui.state.cluster_state

    def show(form, *names):
        keys = tuple(replace(key, shared_with=names) for key in cluster_state.keys)
        page.choose(form)
        form.show_state(
            replace(coordinator_ui.state, cluster_state=replace(cluster_state, keys=keys))
        )

    page.choose(page.share)
    assert page.missing.text() == "All crypto users already have access to this key."
    show(page.share, "user2")
    assert texts(page.share.user) == ["user3"]
    operation = page.share.build_operation(password_of("user1"))
    assert operation == ShareKeyWith(operation.key, "user3")
    show(page.unshare)
    assert page.unshare.missing() == "This key is not shared with any user."
    page.unshare.show_state(coordinator_ui.state)
    page.unshare.user.setCurrentText("user3")
    assert "2 can approve, and 2 approvals are required." in operation_ui.panel
    operation_ui.ask()
    assert operation_ui.asked_for == UnshareKeyFrom(operation_ui.asked_for.key, "user3")


def test_key_attribute_can_be_set(operation_ui):
    page, form = operation_ui.page, operation_ui.page.attribute
    page.choose(form)
    assert page.missing.text() == "Enter the attribute name and its new value."
    form.name.setCurrentText("no such; name")
    form.value.setText("x")
    assert "cannot be passed to cloudhsm-cli" in page.missing.text()
    assert not page.ask.isEnabled()
    form.name.setCurrentText("label")
    form.value.setText("release-key-2")
    operation_ui.ask()
    operation = operation_ui.asked_for
    assert operation == ChangeKeyAttribute(operation.key, "label", "release-key-2")
    assert form.value.text() == ""


def kinds_in(form):
    return [text.split()[0] for text in texts(form.kind)]


def test_key_is_generated_immediately_and_offered_for_signing(operation_ui, coordinator_ui):
    page, form = operation_ui.page, operation_ui.page.new_key
    page.choose(form)
    assert kinds_in(form) == [kind for kind in KeyKind if len(kind.places) == 3]
    assert page.missing.text() == "Enter a label for the new key."
    form.label.setText("release-key")
    # two approvals required, one user with access
    assert "would have access to the key" in page.missing.text()
    form.shares.tick("user2")
    assert "Another key has this label" in operation_ui.panel
    form.label.setText("archive-key")
    form.kind.setCurrentText("ec-secp256r1")
    assert "Having fewer than 4 approvers is risky" in operation_ui.panel
    operation_ui.ask()
    assert isinstance(operation_ui.asked_for, GenerateKeyOperation)
    assert "archive-key" in {key.label for key in coordinator_ui.state.cluster_state.keys}
    page.choose(page.sign)
    assert any(text.startswith("archive-key") for text in texts(page.sign.key))


def test_all_key_types_are_offered_if_cluster_supports_them(coordinator_ui):
    coordinator_ui.harness.make_key("other-key", KeyKind.ML_DSA_44)
    page = OperationPageDriver(coordinator_ui).page
    page.choose(page.new_key)
    assert kinds_in(page.new_key) == list(KeyKind)


def test_create_user_form_validates_name_and_password(admin_ui):
    page, form = admin_ui.page, admin_ui.page.create_user
    assert texts(page.kind) == [
        "Create a user",
        "Delete a user",
        "Set a quorum value",
        "Change a password",
        "Remove a user's MFA",
    ]
    assert page.missing.text() == "Enter the user name."
    form.username.setText("user-9")
    assert (
        page.missing.text()
        == "A user name must be 1 to 31 letters, digits or underscores. Found: user-9."
    )
    form.username.setText(" user9 ")
    assert "Enter the new password" in page.missing.text()
    type_twice(form.typed, "with a\tstop")
    assert page.missing.text().endswith("The password is empty or contains control characters.")
    for typed in ("a" * 7, "a" * 33, "a colon: here"):
        type_twice(form.typed, typed)
        assert page.missing.text().endswith(
            "A new password must have 8 to 32 characters and must not contain a colon."
        )
        assert not page.ask.isEnabled()
    form.typed.first.setText("secret words")
    assert page.missing.text() == "To request the token now: Enter the same password again."
    type_twice(form.typed, "secret words")
    form.username.setText("user1")
    assert "The user already exists" in admin_ui.panel
    assert page.missing.text() == "Choose another name, or change the existing user."
    form.username.setText("user9")
    assert "Create the user user9 with the role crypto-user." in admin_ui.panel
    admin_ui.ask()
    operation = admin_ui.asked_for
    assert (operation.username, operation.role) == ("user9", Role.CRYPTO_USER)
    assert operation.password.reveal() == b"secret words"
    assert form.username.text() == form.typed.again.text() == ""


def test_deleting_user_requires_typing_the_name(admin_ui):
    page, form = admin_ui.page, admin_ui.page.delete_user
    page.choose(form)
    assert "admin (admin)" not in texts(form.user)  # the logged-in user is not offered
    form.user.setCurrentText("user3 (crypto-user)")
    form.typed.setText("user2")
    assert not page.ask.isEnabled()
    form.typed.setText("user3")
    assert "This computer has not seen the keys of user3." in admin_ui.panel
    assert not page.ask.isEnabled()
    assert not page.review.isEnabled()
    page.panel.consent.reason.setText("The owner agreed")
    admin_ui.ask()
    assert admin_ui.asked_for == DeleteUserOperation(
        "user3", Role.CRYPTO_USER, override_reason="The owner agreed"
    )
    assert form.typed.text() == ""


def test_quorum_value_that_locks_out_admins_cannot_be_requested(admin_ui):
    page = admin_ui.page
    page.choose(page.quorum)
    page.quorum.target.setCurrentText("quorum (currently 2)")
    page.quorum.value.setCurrentText("4")
    assert "This would lock out all admins" in admin_ui.panel
    assert not page.ask.isEnabled()
    page.quorum.value.setCurrentText("3")
    assert "3 can approve, and 3 approvals are required." in admin_ui.panel
    admin_ui.ask()
    assert admin_ui.asked_for == SetQuorum(Service.QUORUM, 3)
    page.choose(page.password)  # any user's password
    assert (
        page.password.user.current_value() is None
    )  # No one's password is replaced by default.
    page.password.user.setCurrentText("user2 (crypto-user)")
    assert mentions_review(page.password)
    type_twice(page.password.typed)
    admin_ui.ask()
    assert isinstance(admin_ui.asked_for, ChangePasswordOperation)
    assert admin_ui.asked_for.username == "user2"


def test_crypto_user_changes_own_password_without_approvals(operation_ui, coordinator_ui):
    page = operation_ui.page
    page.choose(page.password)
    assert texts(page.password.user) == ["user1 (crypto-user)"]
    assert not mentions_review(page.password)
    type_twice(page.password.typed)
    assert page.ask.text() == "Change the password of user1 (crypto-user) now"
    operation_ui.ask()
    assert not page.message_bar.isVisible()
    assert coordinator_ui.state.runs[-1].stage.name == "executed"


def test_forms_show_why_the_cluster_did_not_list_the_keys(operation_ui, coordinator_ui):
    page = operation_ui.page
    coordinator_ui.harness.faults[ListKeys] = fail_before(hsm_refusal())
    coordinator_ui.context.do(lambda flow: flow.session.read_cluster_state())
    coordinator_ui.settle()
    assert page.missing.text() == "The cluster did not list its keys: There is no room"
    coordinator_ui.harness.faults.clear()
    coordinator_ui.context.do(lambda flow: flow.session.read_cluster_state())
    coordinator_ui.settle()
    assert page.missing.text() == "Choose the file to sign."


def test_forms_explain_an_empty_list_of_keys_users_or_quorum_values(
    operation_ui, coordinator_ui
):
    page = operation_ui.page
    nothing = replace(coordinator_ui.state.cluster_state, keys=(), users=(), quorum_values=())
    no_key = "The cluster reports no private keys for this user."
    for form, message in (
        *(
            (key_form, no_key)
            for key_form in (page.sign, page.share, page.unshare, page.attribute)
        ),
        (page.delete_user, "There is no other user."),
        (page.password, "Choose the user."),
        (page.quorum, "The cluster reports no quorum values."),
    ):
        form.show_state(replace(coordinator_ui.state, cluster_state=nothing))
        assert form.missing() == message


def test_new_key_is_protected_from_deletion_by_default(operation_ui, coordinator_ui):
    form = operation_ui.page.new_key
    operation_ui.page.choose(form)
    form.label.setText("archive-key")
    form.kind.setCurrentText("ec-secp256r1")
    form.shares.tick("user2")
    form.protected.click()
    assert "Its owner can delete it without approvals" in operation_ui.panel
    form.protected.click()
    assert "destroyable is set to false" in operation_ui.panel
    operation_ui.ask()
    keys = [
        key for key in coordinator_ui.state.cluster_state.keys if key.label == "archive-key"
    ]
    assert {key.key_class: key.is_destroyable for key in keys} == {
        "private-key": False,
        "public-key": True,
    }


def test_deletion_below_the_policys_quorum_is_not_called_a_permanent_loss(recognising_ui):
    recognising_ui.log_in("user3")
    roster_file = recognising_ui.context.roster_file
    roster_file.load()
    roster = replace(a_roster(), policy=Policy(excludes_requester=True))
    roster_file.save(roster, [member.user_id for member in roster.members])
    recognising_ui.do(lambda flow: flow.session.close())
    driver = OperationPageDriver(recognising_ui, "admin")
    page, form = driver.page, driver.page.delete_user
    page.choose(form)
    form.user.setCurrentText("user3 (crypto-user)")
    form.typed.setText("user3")
    assert "To continue although this blocks key release-key" in driver.panel
    assert "permanent" not in driver.panel
    assert page.missing.text() == "Key release-key would be blocked. See the summary."
    for label, field in page.panel.consent.labels.items():
        field.setText(label)
    driver.ask()
    assert driver.asked_for == DeleteUserOperation("user3", Role.CRYPTO_USER)


def test_admin_must_type_the_label_of_each_key_that_a_deletion_loses(recognising_ui):
    recognising_ui.log_in("user2")
    recognising_ui.context.do(lambda flow: flow.session.close())
    recognising_ui.settle()
    driver = OperationPageDriver(recognising_ui, "admin")
    page, form = driver.page, driver.page.delete_user
    recognising_ui.context.do(lambda flow: flow.run(an_unchecked_deletion()))
    recognising_ui.settle()
    page.choose(form)
    form.user.setCurrentText("user2 (crypto-user)")
    form.typed.setText("user2")
    assert "Use of key release-key: 2 approvals would be required" in driver.panel
    assert "To abandon key release-key permanently" in driver.panel
    assert [*page.panel.consent.labels] == ["release-key", "seal-key"]
    for label, field in page.panel.consent.labels.items():
        field.setText(label[:-1])
        assert not page.ask.isEnabled()
        field.setText(label)
    driver.ask()
    assert driver.asked_for == DeleteUserOperation("user2", Role.CRYPTO_USER)
