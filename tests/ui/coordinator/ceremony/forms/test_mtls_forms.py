# SPDX-License-Identifier: Apache-2.0
"""Tests for the forms that change mTLS settings and remove MFA."""

from dataclasses import replace

import pytest

from approver_gui.flows.ceremony.operations.admin import RemoveMfaOperation
from tests.features.setup.cluster.certificate_builders import Ca, certificates
from tests.ui.base_driver import type_twice
from tests.ui.coordinator.shown_pages import OperationPageDriver
from tests.ui.findings import texts

pytestmark = pytest.mark.long

(CA_PEM,) = certificates([Ca("Client CA", "P-256")])


@pytest.fixture
def admin(coordinator_ui) -> OperationPageDriver:
    """Provide the page for an admin on hsm2m.medium, with MFA enabled for user2."""
    cluster = coordinator_ui.harness.cluster
    accounts = dict(cluster.state.accounts)
    user = accounts["crypto-user/user2"]
    accounts["crypto-user/user2"] = replace(user, mfa_key=user.quorum_key)
    values = {"user": 2, "quorum": 2, "cluster": 1}
    cluster.state = replace(cluster.state, accounts=accounts, quorum_values=values)
    return OperationPageDriver(coordinator_ui, "admin")


def test_mtls_is_not_offered_on_hsm1(coordinator_ui):
    assert not any(
        "mTLS" in title
        for title in texts(OperationPageDriver(coordinator_ui, "admin").page.kind)
    )


def test_mtls_can_be_enforced_only_after_a_trust_anchor_is_registered(admin, coordinator_ui):
    page = admin.page
    page.choose(page.enforcement)
    assert "The cluster has no trust anchor." in admin.panel
    page.choose(page.register_anchor)
    page.register_anchor.take(coordinator_ui.write_file(CA_PEM, "ca.pem"))
    assert "Register CN=Client CA as an mTLS trust anchor." in admin.panel
    admin.ask()
    page.choose(page.enforcement)
    assert "locked out" in admin.panel
    assert page.ask.isEnabled()
    page.choose(page.deregister_anchor)
    assert texts(page.deregister_anchor.anchor) == ["0x01 CN=Client CA"]
    admin.ask()
    assert page.missing.text() == "The cluster has no trust anchor."


def test_choosing_an_unreadable_file_clears_the_previous_certificate(admin, coordinator_ui):
    page = admin.page
    page.choose(page.register_anchor)
    for content in (CA_PEM, b"text"):
        page.register_anchor.take(coordinator_ui.write_file(content, f"{len(content)}.pem"))
        coordinator_ui.settle()
    assert page.message_bar.isVisible()
    assert not page.ask.isEnabled()


def test_mfa_removal_lists_users_with_mfa_and_warns_about_the_quorum_key(admin):
    page = admin.page
    page.choose(page.remove_mfa)
    assert texts(page.remove_mfa.user) == ["user2 (crypto-user)"]
    type_twice(page.remove_mfa.typed)
    assert "one key for MFA and for approvals" in admin.panel
    admin.ask()
    assert isinstance(admin.asked_for, RemoveMfaOperation)
