# SPDX-License-Identifier: Apache-2.0
"""Tests that a key that was held before cannot be added to the roster."""

import json

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations.admin import (
    CreateUserOperation,
)
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.people.held_keys import held_key_error
from approver_gui.flows.people.public_keys import KeyFile, review_keys
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from approver_gui.tokens.sheet import SheetCluster
from approver_gui.tokens.voters import Policy
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.cluster_harness import a_roster, password_of
from tests.flows.people.harness import USER3_ID, RosterEnv
from tests.hsm.approvers import key_of

USER2, KEY = "crypto-user/user2", key_of("user3").public


@pytest.fixture
def env(tmp_path):
    env = RosterEnv(tmp_path)
    env.keep(a_roster())
    return env


def error_for(env, user_id, journal=None):
    old = env.roster_store.load()
    return held_key_error(old, old.with_key(user_id, KEY), user_id, journal or env.journal)


def test_every_way_of_adding_a_key_by_hand_refuses_another_users_key(env):
    pem = env.pem_of("user3")
    with pytest.raises(RefusedError, match=f"belongs to {USER3_ID}"):
        env.people.review_key(env.member(USER2), pem)
    plain_list = env.write_file(json.dumps({"user2": pem.name}).encode())
    with pytest.raises(RefusedError, match=f"belongs to {USER3_ID}"):
        env.people.review_file(env.flow.session.state, plain_list)
    keys = review_keys(
        [KeyFile("a.pem", KEY, USER2)], env.flow.session.state, a_roster(), env.journal
    )
    assert f"belongs to {USER3_ID}" in str(keys.held[0])
    assert keys.obstacle
    with pytest.raises(RefusedError, match=f"belongs to {USER3_ID}"):
        env.people.accept(keys.review, {USER2}, env.flow)


def test_importing_a_roster_warns_only_about_a_key_that_was_held_before(env):
    def warnings(roster):
        review = env.people.review_file(env.flow.session.state, env.write_file(dump(roster)))
        return [str(it) for it in review.warnings if "belongs to" in str(it)]

    env.keep(a_roster().proved({USER3_ID}, env.clock()))
    without = env.people.remove_key(env.member(USER3_ID), env.flow)
    assert warnings(a_roster()) == []
    assert warnings(without.with_key(USER2, key_of("user4").public)) == []
    (warning,) = warnings(without.with_key(USER2, KEY))
    assert f"The key for user2 belongs to {USER3_ID}" in warning


@pytest.mark.parametrize("has_signed", [False, True])
def test_wrong_assignment_can_be_corrected_until_the_key_has_signed(env, has_signed):
    if has_signed:
        env.keep(a_roster().proved({USER3_ID}, env.clock()))
    env.people.remove_key(env.member(USER3_ID), env.flow)
    assert error_for(env, USER3_ID) is None
    assert bool(error_for(env, USER2)) == has_signed


def test_key_in_a_policy_is_refused_without_the_journal(env, tmp_path):
    env.desk.log_in()
    env.roster_store.cluster = SheetCluster("", "cluster-1")
    env.people.set_policy(Policy(requires_sheet=True), env.flow)
    env.people.remove_key(env.member(USER3_ID), env.flow)
    empty = ClusterJournal(tmp_path / "empty.jsonl", env.clock)
    assert error_for(env, USER3_ID, empty) is None
    assert USER3_ID in str(error_for(env, USER2, empty))


def test_deleted_users_key_is_refused_for_a_new_user_of_the_same_name(env):
    env.desk.log_in("admin")
    assert error_for(env, USER3_ID) is None
    env.flow.run(an_unchecked_deletion(), abandon=("release-key",))
    env.flow.run(CreateUserOperation("user3", Role.CRYPTO_USER, password_of("user3")))
    assert env.roster_store.load().members == a_roster().members
    assert USER3_ID in str(error_for(env, USER3_ID))


def test_key_that_was_held_on_another_cluster_is_accepted(env, tmp_path):
    journal = ClusterJournal(tmp_path / "shared.jsonl", env.clock)
    journal.cluster_id = "test"
    roster_file = RosterFile(tmp_path / "test.json", journal)
    roster_file.save(Roster((RosterUser("ann", "admin", key=KEY),)), {"admin/ann"})
    roster_file.save(Roster())
    env.keep(a_roster().with_key(USER3_ID, None))
    assert "admin/ann" in str(error_for(env, USER3_ID, journal))
    journal.cluster_id = "production"
    assert error_for(env, USER3_ID, journal) is None


def test_disowned_key_is_refused_for_that_user_until_they_confirm_it(env):
    fingerprint = KEY.fingerprint().hex()
    env.journal.record(
        JournalEvent.REGISTRATION_DISOWNED, user=USER3_ID, fingerprint=fingerprint
    )
    env.journal.record(JournalEvent.REGISTRATION_CONFIRMED, user=USER2, fingerprint=fingerprint)
    assert "not theirs" in str(error_for(env, USER3_ID))
    env.journal.record(
        JournalEvent.REGISTRATION_CONFIRMED, user=USER3_ID, fingerprint=fingerprint
    )
    assert error_for(env, USER3_ID) is None
