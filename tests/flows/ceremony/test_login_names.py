# SPDX-License-Identifier: Apache-2.0
"""Text in the user name's field is not recorded until it is known to be a name."""

from dataclasses import replace

import pytest

from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.hsm.types import Role
from approver_gui.signing.key_file import Secret
from tests.flows.cluster_harness import password_of


@pytest.fixture
def session(coordinator):
    coordinator.flow.session.open_session()
    return coordinator.flow.session


def recorded_names(coordinator):
    logins = (it for it in coordinator.entries() if it.event.startswith("log"))
    return [(it.event, it.text("username")) for it in logins]


@pytest.mark.parametrize("method", ["log_in", "log_in_with_mfa"])
@pytest.mark.parametrize(("typed", "recorded"), [("user1Osprey7", ""), ("User1", "User1")])
def test_refused_login_records_only_a_listed_name(
    coordinator, session, method, typed, recorded
):
    with pytest.raises(HsmRefusedError):
        getattr(session, method)(typed, Role.CRYPTO_USER, Secret("Ospery7_lantern"))
    assert recorded_names(coordinator) == [
        ("login_tried", recorded),
        ("login_refused", recorded),
    ]
    assert "osprey" not in coordinator.journal.path.read_text().lower()


def test_user_who_was_created_after_the_listing_can_log_in(coordinator, session):
    cluster_state = replace(session.state.cluster_state, users=())
    session.state = replace(session.state, cluster_state=cluster_state)
    session.log_in("user1", Role.CRYPTO_USER, password_of("user1"))
    assert recorded_names(coordinator) == [("login_tried", ""), ("logged_in", "user1")]


def test_invalid_name_is_not_repeated_in_the_error(session):
    with pytest.raises(RefusedError, match="Invalid HSM user name") as caught:
        session.log_in("user1Osprey!7", Role.CRYPTO_USER, Secret("Ospery!7"))
    assert "Osprey" not in f"{caught.value.detail} {caught.value.hint}"
