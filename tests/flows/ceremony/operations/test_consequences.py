# SPDX-License-Identifier: Apache-2.0
"""Tests for the cost of changes, and for the record of keys on which it is based."""

from dataclasses import replace

import pytest

from approver_gui.errors import KeyLossError, RefusedError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.operations.admin import SetQuorum
from approver_gui.flows.ceremony.operations.consequences import (
    KeyRegistration,
    PolicyEdit,
    QuorumSubject,
    RosterEdit,
    consequences,
    current_quorums,
    warnings_of,
)
from approver_gui.flows.ceremony.operations.kinds import (
    ChangeKeyAttribute,
    ShareKeyWith,
    UnshareKeyFrom,
)
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.hsm import requests
from approver_gui.hsm.types import Role, Service
from approver_gui.journal import JournalEvent, Task, TaskOutcome
from approver_gui.journal.events import task_event
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import Verdict
from approver_gui.tokens.voters import Policy
from tests.flows.ceremony.cluster_states import (
    RELEASE_KEY,
    a_cluster_state,
    a_password_change,
    a_user,
    a_user_creation,
    a_user_deletion,
    an_unchecked_deletion,
    with_same_mfa_key,
)
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import (
    ADMINS,
    a_key,
    a_roster,
    fail_after,
    password_of,
    unknown_outcome,
)
from tests.hsm.approvers import approved

CRYPTO_USER = Role.CRYPTO_USER
USER1, USER2, USER3 = (a_user_deletion(f"user{at}", CRYPTO_USER) for at in (1, 2, 3))
NO_SIGN, FIXED = (
    ChangeKeyAttribute(RELEASE_KEY, name, "false") for name in ("sign", "modifiable")
)
SWITCHES = (("sign", "true"), ("modifiable", "true"))
ADMIN_VIEW = a_cluster_state(3, keys=(), more=(a_user("user4"),))
LABELS = ("release-key", "seal-key")


def listed(by: str = "user1", **changed) -> KnownKeys:
    keys = (a_key(attributes=SWITCHES, **changed),)
    return KnownKeys().seen(replace(ADMIN_VIEW, keys=keys, keys_listed_by=by))


def text_of(*changes, state=ADMIN_VIEW, known=None, roster=None) -> str:
    found = consequences(changes, state, known or listed(), roster or a_roster())
    return " ".join(map(str, warnings_of(found)))


@pytest.mark.parametrize(
    ("changes", "key", "stopped"),
    [
        ([USER3], {}, set()),
        ([USER3, USER2], {}, {1}),
        ([UnshareKeyFrom(RELEASE_KEY, "user3"), USER2], {}, {1}),
        ([USER3, UnshareKeyFrom(RELEASE_KEY, "user2")], {}, {1}),
        ([USER3, a_user_creation("user3"), USER2], {}, {2}),
        ([ShareKeyWith(RELEASE_KEY, "user4"), USER3, USER2], {}, set()),
        (
            [a_user_creation("new"), ShareKeyWith(RELEASE_KEY, "new"), USER3, USER2],
            {},
            set(),
        ),  # can register
        ([USER3], {"manage_quorum": 3}, {0}),
        ([USER3], {"use_quorum": 3}, {0}),
        ([USER3], {"use_quorum": 4, "manage_quorum": 4}, set()),  # lost earlier
        ([USER3, USER2], {"use_quorum": 0, "manage_quorum": 0}, set()),
        ([USER1], {"manage_quorum": 3}, set()),  # The cluster refuses to delete an owner.
        ([NO_SIGN, FIXED], {}, {1}),
        ([FIXED, NO_SIGN], {}, {1}),
        ([NO_SIGN, ChangeKeyAttribute(RELEASE_KEY, "sign", "true"), FIXED], {}, set()),
        ([a_user_deletion("admin1"), SetQuorum(Service.QUORUM, 3)], {}, {1}),
        (
            [
                SetQuorum(Service.QUORUM, 2),
                a_user_deletion("admin1"),
                a_user_deletion("admin2"),
            ],
            {},
            {2},
        ),
        ([a_user_deletion(f"admin{at}") for at in range(3)], {}, {2}),
    ],
)
def test_only_the_change_that_causes_a_loss_is_a_stop(changes, key, stopped):
    def stops(count):
        found = consequences(changes[:count], ADMIN_VIEW, listed(**key), a_roster())
        return sum(item.verdict is Verdict.STOP for item in found)

    assert {step for step in range(len(changes)) if stops(step + 1) > stops(step)} == stopped


def test_admin_without_a_key_cannot_be_deleted_if_the_quorum_needs_one_more():
    users = [
        replace(it, quorum=()) if it.username == "admin1" else it for it in ADMIN_VIEW.users
    ]
    state = replace(ADMIN_VIEW, users=tuple(users), quorum_values=((Service.QUORUM, 3),))
    found = consequences([a_user_deletion("admin1")], state, listed(), a_roster())
    assert [item.name for item in found if item.verdict is Verdict.STOP] == ["quorum"]


def test_warnings_name_owners_lost_registrations_and_the_last_admin():
    assert "user1 owns the key release-key" in text_of(USER1)
    assert "can ever be changed again" in text_of(FIXED)
    assert "only one admin" in text_of(a_user_deletion("admin1"), a_user_deletion("admin2"))
    state = with_same_mfa_key(ADMIN_VIEW, "user2")
    assert "Remaining: user1, user3." in text_of(a_password_change("user2"), state=state)
    assert not text_of(a_password_change("user2"))


@pytest.mark.parametrize(
    ("known", "is_unknown"),
    [(KnownKeys(), True), (listed("user2"), True), (listed("user3"), False)],
)
def test_deletion_is_unknown_unless_all_keys_of_the_user_were_listed(known, is_unknown):
    found = consequences([USER3], ADMIN_VIEW, known, a_roster())
    assert any(item.is_unknown for item in found) is is_unknown
    assert ("has not seen" if is_unknown else "cannot be checked") in text_of(
        USER3, known=known
    )


def test_policy_that_needs_a_leaver_or_a_replaced_key_is_a_warning():
    roster = replace(a_roster(), policy=Policy(required_persons=frozenset({"Person user3"})))
    assert "policy requires an approval from Person user3" in text_of(USER3, roster=roster)
    for change in (
        USER3,
        KeyRegistration("user3", CRYPTO_USER),
        RosterEdit(roster.with_key("crypto-user/user3", None)),
    ):
        assert "an earlier key of Person user3" in text_of(change, roster=roster)
    assert "Person user3" not in text_of(PolicyEdit(Policy()), USER3, roster=roster)
    assert "need 4 approvers" in text_of(PolicyEdit(Policy(needed=4)))
    assert "earlier key" not in text_of(KeyRegistration("user2", CRYPTO_USER), roster=roster)


def test_current_quorums_count_spare_approvers_with_and_without_a_session():
    for state in (ADMIN_VIEW, None):
        counts = [
            it for it in current_quorums(state, listed(manage_quorum=3), a_roster()) if it.key
        ]
        spare = {count.subject: count.quorum.spare for count in counts}
        assert spare == {QuorumSubject.KEY_USE: 1, QuorumSubject.KEY_MANAGEMENT: 0}


def test_listing_removes_only_what_its_user_would_see():
    def after_empty_listing(by: str) -> list[set[str]]:
        known = listed().seen(replace(ADMIN_VIEW, keys_listed_by=by))
        return [{*key.users} for key in known.keys]

    assert after_empty_listing("user1") == []
    assert after_empty_listing("user2") == [{"user1", "user3"}]
    assert (
        after_empty_listing("user4") == after_empty_listing("") == [{"user1", "user2", "user3"}]
    )


# --- In the flow ---


@pytest.fixture
def log_in(coordinator, tmp_path):
    """Provide a function that logs in with a new flow, as another process of one computer."""

    def new_flow(name: str) -> CoordinatorFlow:
        recognition = ClusterRecognition(AppFolders(*[tmp_path] * 3), coordinator.clock)
        recognition.approach(Embedded(tmp_path / "c.cluster"))
        services = recognition.journal, coordinator.clock, coordinator.roster_store, recognition
        flow = coordinator.flow = CoordinatorFlow(
            CeremonySession(coordinator._connect, *services)
        )
        flow.session.open_session()
        flow.session.log_in(
            name, Role.ADMIN if name in ADMINS else CRYPTO_USER, password_of(name)
        )
        return flow

    return new_flow


def test_admin_cannot_delete_the_last_approver_unless_the_keys_are_abandoned(log_in):
    log_in("user1").session.close()
    flow = log_in("admin")
    flow.run(USER3)
    flow.run(a_user_creation("user3"))  # The new user has no shares.
    with pytest.raises(KeyLossError, match="have user1 log in") as stop:
        flow.run(USER2, abandon=["seal-key"])
    assert stop.value.labels == ("release-key",)
    assert not flow.run(USER2, abandon=LABELS).cluster_state.user("user2", CRYPTO_USER)
    assert {
        *flow.session.journal.find(JournalEvent.EXECUTION_BEGUN)[-1].texts("abandoned_keys")
    } == {*LABELS}


def test_deletion_needs_a_reason_on_a_computer_that_has_listed_no_keys(coordinator, log_in):
    flow = log_in("admin")
    with pytest.raises(RefusedError, match="has not seen the keys of user3"):
        flow.run(USER3)
    coordinator.raise_m()
    with pytest.raises(RefusedError, match="has not seen the keys of user3"):
        flow.request(USER3)
    execute_ceremony(flow, coordinator.ready(an_unchecked_deletion()).id)
    (begun,) = flow.session.journal.find(JournalEvent.EXECUTION_BEGUN)
    assert begun.text("unchecked_reason") == "The owner agreed"


def test_waiting_deletion_is_refused_after_another_admin_was_deleted(coordinator, log_in):
    coordinator.raise_m()
    first = log_in("admin")
    waiting = coordinator.ready(a_user_deletion("officer1"))
    second = log_in("officer1")
    execute_ceremony(second, coordinator.ready(a_user_deletion("officer2")).id)
    second.session.close()
    with pytest.raises(RefusedError, match="lock out all admins"):
        execute_ceremony(first, waiting.id)
    assert coordinator.asked_for(requests.DeleteUser) == 1


def test_waiting_unshare_is_refused_after_a_user_was_deleted(coordinator, log_in):
    owner = log_in("user1")
    waiting = coordinator.ready(UnshareKeyFrom(coordinator.key("seal-key"), "user2"))
    log_in("admin").run(USER3)
    with pytest.raises(KeyLossError):
        execute_ceremony(owner, waiting.id)


@pytest.mark.parametrize("is_answered", [True, False])
def test_waiting_deletion_is_refused_after_an_unshare(coordinator, log_in, is_answered):
    coordinator.raise_m()
    admin = log_in("admin")
    waiting = coordinator.ready(an_unchecked_deletion("user2"))
    log_in("user1")
    if not is_answered:
        coordinator.faults[requests.UnshareKey] = fail_after(unknown_outcome())
    coordinator.execute(coordinator.ready(UnshareKeyFrom(coordinator.key("seal-key"), "user3")))
    with pytest.raises(KeyLossError, match="seal-key"):
        execute_ceremony(admin, waiting.id)


def test_abandoned_key_stays_abandoned_until_execution(coordinator, log_in):
    log_in("user1").session.close()
    log_in("admin").run(USER3)
    coordinator.raise_m()
    flow = log_in("admin")
    ceremony = flow.request(USER2, abandon=LABELS).ceremonies[-1]
    flow.add(ceremony.id, [(n, approved(ceremony.original, n, role="admin")) for n in ADMINS])
    assert not execute_ceremony(flow, ceremony.id).cluster_state.user("user2", CRYPTO_USER)


def test_missing_or_damaged_record_is_rebuilt_from_the_journal(log_in):
    flow = log_in("admin")
    facts = {"key": "0x0a", "label": "k", "owner": "user1", "use": 2, "manage": 2}
    done = task_event(Task.KEY_MAKING, TaskOutcome.DONE)
    flow.session.journal.record(done, share_with=("user2", "user3"), **facts)
    flow.session.journal.record(done, **{**facts, "key": "0xb", "cluster": "another"})
    flow.run(an_unchecked_deletion())
    flow.run(a_user_creation("user3"))
    store = flow.session.recognition.known_keys
    store.path.write_text("{")
    assert [(key.name, key.users) for key in store.load().keys] == [("k", {"user1", "user2"})]
