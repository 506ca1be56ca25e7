# SPDX-License-Identifier: Apache-2.0
"""Tests for roster changes, their warnings and the recounting of open ceremonies."""

import json
from dataclasses import replace

import pytest

from approver_gui.errors import KeyStoreError, RefusedError
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy, policy_request
from approver_gui.flows.people.roster import (
    MAX_PERSON_CHARACTERS,
    shown,
    user_status,
    warnings,
)
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import ChangeKind, Roster, RosterUser, dump, terms_of
from approver_gui.signing.checks import Verdict
from approver_gui.tokens.voters import Policy
from tests.flows.cluster_harness import a_roster
from tests.flows.people.harness import USER3_ID, RosterEnv, refusal
from tests.flows.people.rosters import EMPTY_POLICY, with_policy_step
from tests.hsm.approvers import key_of
from tests.tokens.policies import PAYMENTS


@pytest.fixture
def coordinator(tmp_path):
    return RosterEnv(tmp_path)


def test_key_is_not_added_if_it_is_invalid_a_duplicate_or_its_fingerprint_is_unconfirmed(
    coordinator,
):
    coordinator.keep(a_roster())
    review = coordinator.people.review_key(
        coordinator.member(USER3_ID), coordinator.pem_of("user9")
    )
    (change,) = review.proposed.items
    assert change.kind is ChangeKind.KEY_CHANGED
    with pytest.raises(RefusedError, match="not been confirmed"):
        coordinator.people.accept(review, (), coordinator.flow)
    assert coordinator.roster_store.load() == a_roster()
    with pytest.raises(RefusedError, match="already in the roster"):
        coordinator.people.review_key(coordinator.member(USER3_ID), coordinator.pem_of("user3"))
    with pytest.raises(KeyStoreError):
        coordinator.people.review_key(
            coordinator.member(USER3_ID), coordinator.write_file(b"nothing", "a.pem")
        )


def test_roster_change_keeps_members_absent_from_cluster(coordinator):
    absent_user = RosterUser("user77", "crypto-user", "Person 77", key_of("user77").public)
    coordinator.keep(replace(a_roster(), members=(*a_roster().members, absent_user)))
    coordinator.desk.log_in()
    assert "user77" not in [member.username for member in coordinator.desk.state.roster.members]
    coordinator.people.name_person(coordinator.member(USER3_ID), " Ann ", coordinator.flow)
    assert absent_user in coordinator.roster_store.load().members
    assert coordinator.member(USER3_ID).person == "Ann"


def test_approvals_are_recounted_after_a_policy_change_or_key_removal(coordinator):
    coordinator.keep(a_roster())
    coordinator.desk.log_in()
    ceremony = coordinator.desk.approve(coordinator.desk.request(), "user2", "user3")
    for change, missing in (
        (lambda: coordinator.people.set_policy(Policy(needed=3), coordinator.flow), 1),
        (
            lambda: coordinator.people.remove_key(
                coordinator.member(USER3_ID), coordinator.flow
            ),
            2,
        ),
    ):
        change()
        assert coordinator.desk.state.ceremony(ceremony.id).tally.missing == missing


def test_imported_key_list_takes_roles_from_cluster(coordinator):
    coordinator.desk.log_in()
    coordinator.pem_of("user2")
    coordinator.pem_of("user88")
    path = coordinator.write_file(
        json.dumps({"user2": "user2.pem", "user88": "user88.pem"}).encode(), "p"
    )
    review = coordinator.people.review_file(coordinator.flow.session.state, path)
    assert review.proposed.to_be_named == {"crypto-user/user2", "/user88"}
    coordinator.people.accept(review, review.proposed.to_be_named, coordinator.flow)
    assert coordinator.member("crypto-user/user2").key == key_of("user2").public


@pytest.mark.parametrize(
    ("is_registered", "has_key", "verdict", "label"),
    [
        (True, True, Verdict.GOOD, "can approve"),
        (True, False, Verdict.DOUBT, "key not in roster"),
        (False, True, Verdict.DOUBT, "not registered"),
        (False, False, None, "no key"),
        (None, True, Verdict.GOOD, "key in roster"),
        (None, False, None, "no key in roster"),
    ],
)
def test_user_status_depends_on_registration_and_roster_key(
    is_registered, has_key, verdict, label
):
    key = key_of("user1").public if has_key else None
    status = user_status(
        RosterUser("user1", "crypto-user", "", key, is_registered=is_registered)
    )
    assert (status[0], str(status[1])) == (verdict, label)


def test_cluster_user_missing_from_the_roster_is_listed_with_a_warning(coordinator):
    members = tuple(member for member in a_roster().members if member.user_id != USER3_ID)
    coordinator.keep(replace(a_roster(), members=members))
    assert shown(SignedOut(), coordinator.roster_store.load()).members == members
    coordinator.desk.log_in()
    assert coordinator.member(USER3_ID).is_registered
    (warning,) = warnings(coordinator.flow.session.state, coordinator.desk.state.roster)
    assert "registered key for user3 that is not in the roster" in str(warning)
    coordinator.people.name_person(coordinator.member(USER3_ID), "Ann", coordinator.flow)
    named = RosterUser("user3", "crypto-user", "Ann")
    assert coordinator.roster_store.load().members == (*members, named)


KEY = key_of("user1").public
ANN = RosterUser("user1", "crypto-user", "Ann", KEY)


@pytest.mark.parametrize(
    ("roster", "message"),
    [
        (
            Roster((RosterUser("user4", "crypto-user", "", KEY, None, False),)),
            "for user4, but none is registered on the cluster",
        ),
        (
            Roster((ANN, RosterUser("user2", "crypto-user", "Bob", KEY))),
            "user1, user2 have the same key",
        ),
        (Roster((ANN, RosterUser("user1", "admin", "Ann", KEY))), ""),
        (a_roster(), ""),
        (
            replace(a_roster(), policy=Policy(required_persons=frozenset({"Nobody"}))),
            "from Nobody, for whom the roster has no key",
        ),
    ],
)
def test_roster_problems_produce_warnings(roster, message):
    messages = warnings(SignedOut(), roster)
    assert len(messages) == bool(message)
    assert message in "".join(map(str, messages))


def test_duplicate_key_error_names_the_file_and_the_user(coordinator):
    coordinator.keep(a_roster())
    path = coordinator.pem_of("user3")
    assert refusal(coordinator.people.review_key, coordinator.member(USER3_ID), path) == (
        "This key is already in the roster",
        f"{path} contains the key that the roster already has for user3.",
        "No action is needed.",
    )


def test_import_is_recorded_and_refused_if_the_roster_changed_after_the_review(coordinator):
    people, path = coordinator.people, coordinator.write_file(a_roster())
    review = people.review_file(SignedOut(), path)
    assert (review.old, review.source) == (Roster(), path)
    named = review.proposed.to_be_named
    assert people.accept(review, named, coordinator.flow) == people.load() == a_roster()
    assert len(coordinator.journal.find(JournalEvent.ROSTER_IMPORTED)) == 1
    assert refusal(people.accept, review, named, coordinator.flow)[0] == str(
        coordinator.roster_store.changed_meanwhile().title
    )


@pytest.mark.parametrize(
    ("signers", "count"), [(("user1", "user2"), 1), (("user2", "user3"), 0)]
)
def test_import_warns_of_a_change_that_relied_on_the_keys_owner(coordinator, signers, count):
    before, after = (
        terms_of(it, a_roster()) for it in (Policy(excludes_requester=True), Policy(2))
    )
    first = with_policy_step(a_roster(), EMPTY_POLICY, before)
    path = coordinator.write_file(
        with_policy_step(first, before, after, signers, requester="boss")
    )
    warnings = map(str, coordinator.people.review_file(SignedOut(), path).warnings)
    assert sum("only with that of user1" in it for it in warnings) == count


def test_review_warns_if_a_required_approver_would_lose_their_key(coordinator):
    roster = replace(a_roster(), policy=Policy(required_persons=frozenset({"Person user3"})))
    coordinator.path.parent.mkdir(exist_ok=True)
    coordinator.path.write_bytes(dump(roster))
    coordinator.desk.log_in()
    path = coordinator.write_file(roster.with_key(USER3_ID, None))
    for state in (coordinator.flow.session.state, SignedOut()):
        assert "Person user3" in str(coordinator.people.review_file(state, path).warnings[0])


def test_required_name_is_assignable_and_shortened_only_without_a_cluster(coordinator):
    policy = Policy(required_persons=frozenset({"Person user3"}))
    coordinator.path.parent.mkdir(exist_ok=True)
    coordinator.path.write_bytes(dump(replace(a_roster(), policy=policy)))
    arguments = coordinator.member(USER3_ID), "x" * 200, coordinator.flow
    coordinator.roster_store.cluster = PAYMENTS
    assert "required approver's name" in refusal(coordinator.people.name_person, *arguments)[0]
    coordinator.roster_store.cluster = None
    coordinator.people.name_person(*arguments)
    assert coordinator.member(USER3_ID).person == "x" * MAX_PERSON_CHARACTERS


def test_policy_request_has_the_user_and_quorum_of_the_session(coordinator):
    coordinator.keep(a_roster())
    policy = Policy(requires_sheet=True)
    assert policy_request(policy, SignedOut(), "Why") == WantedPolicy(policy, "", "Why", 0)
    coordinator.desk.log_in()
    state = coordinator.flow.session.state
    assert policy_request(policy, state, "Why") == WantedPolicy(policy, "user1", "Why", 2)
    state = replace(
        state, cluster_state=replace(state.cluster_state, quorum_values=(("user", 3),))
    )
    assert policy_request(policy, state) == WantedPolicy(policy, "user1", "", 3)


def test_policy_change_lists_the_clusters_users_first(coordinator):
    absent = RosterUser("user77", "crypto-user", "", key_of("user77").public)
    coordinator.keep(replace(a_roster(), members=(*a_roster().members, absent)))
    coordinator.desk.log_in()
    coordinator.roster_store.cluster = PAYMENTS
    roster = coordinator.people.set_policy(Policy(requires_sheet=True), coordinator.flow)
    names = {it.username for it in roster.steps[-1].change.after.people}
    assert names == {it.username for it in a_roster().members}


def test_adoption_lists_the_clusters_users_and_its_roster_can_be_exported(coordinator):
    absent = RosterUser("user77", "crypto-user", "", key_of("user77").public)
    coordinator.keep(replace(a_roster(), members=(*a_roster().members, absent)))
    coordinator.desk.log_in()
    coordinator.roster_store.cluster = PAYMENTS
    people, wanted = coordinator.people, WantedPolicy(Policy(requires_sheet=True), "user1")
    changing = PolicyEditor(coordinator.roster_store, coordinator.journal, coordinator.clock)
    with pytest.raises(RefusedError, match="names user77"):
        people.put_into_force(
            changing, changing.draft(wanted), coordinator.flow, decide((), "", None)
        )
    roster = people.put_into_force(
        changing,
        changing.draft(wanted, [absent.user_id]),
        coordinator.flow,
        decide((), "", None),
    )
    assert roster.policy == coordinator.flow.session.state.roster.policy == wanted.policy
    people.export(path := coordinator.folder / "exported.json")
    assert path.read_bytes() == dump(roster)
