# SPDX-License-Identifier: Apache-2.0
"""Tests that a key's person is the one that the approved policy records."""

from dataclasses import replace
from hashlib import sha256

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checks.record_checks import (
    asked_facts,
    check_policy_is_current,
)
from approver_gui.flows.people.persons import person_label, person_warnings, require_assignable
from approver_gui.flows.people.policy import WantedPolicy
from approver_gui.journal import JournalEvent
from approver_gui.tokens import codec
from approver_gui.tokens.approval_count import count
from approver_gui.tokens.policy import change_of, differences, new, question
from approver_gui.tokens.voters import Policy
from tests.flows.approving.operation import key_token
from tests.flows.cluster_harness import a_roster
from tests.flows.people.harness import PolicyEnv
from tests.flows.people.rosters import ONE_VOTE_EACH, OTHER_CLUSTER, REQUIRES_BOB, with_persons
from tests.hsm.approvers import approved, key_of
from tests.tokens.policies import PAYMENTS, a_change, terms


@pytest.fixture
def env(tmp_path):
    return PolicyEnv(tmp_path)


def adopt(env, policy, *signers, **persons):
    env.keep(with_persons(env.roster_store.load(), **persons))
    return env.change(policy, *signers)


def is_enough(roster, *names):
    token = key_token()
    files = [("", codec.parse(approved(codec.dump(token), *names)))]
    voters = roster.voters("key-usage", None)
    return count(token, files, voters, roster.policy, roster.diagnose).is_complete


@pytest.mark.parametrize("is_once", [False, True])
@pytest.mark.parametrize("is_listed", [False, True])
def test_assigned_name_does_not_replace_a_required_approver(env, is_once, is_listed):
    if not is_listed:
        env.keep(env.without("user2"))
    roster = adopt(env, replace(REQUIRES_BOB, one_vote_a_person=is_once), user3="Bob")
    roster = with_persons(replace(roster, members=a_roster().members), user2="Bob")
    assert not is_enough(roster, "user1", "user2")
    assert is_enough(roster, "user1", "user2", "user3")


def test_new_key_under_a_required_approvers_user_name_has_no_person(env):
    roster = adopt(env, REQUIRES_BOB, user3="Bob").with_key(
        "crypto-user/user3", key_of("new").public
    )
    assert {voter.person for voter in roster.voters("key-usage", None)} == {None}


def test_renaming_does_not_split_a_person_even_if_a_key_leaves_the_policy(env):
    roster = adopt(env, ONE_VOTE_EACH, user2="Ann", user3="Ann")
    assert not is_enough(with_persons(roster, user2="Ann", user3="Cy"), "user2", "user3")
    env.keep(env.without("user3"))
    roster = replace(env.change(ONE_VOTE_EACH, "user1", "user2"), members=a_roster().members)
    assert not is_enough(with_persons(roster, user2="Ann", user3="Cy"), "user2", "user3")


def test_policy_of_unnamed_users_stays_usable_and_names_can_be_approved(env):
    roster = with_persons(adopt(env, ONE_VOTE_EACH), user2="Ann", user3="Bob")
    assert is_enough(roster, "user2", "user3")
    assert not is_enough(with_persons(roster, user2="Ann", user3="Ann"), "user2", "user3")
    assert "user3: no one (awaiting approval: Bob)" in str(*person_warnings(roster))
    roster = adopt(env, REQUIRES_BOB, "user1", "user2", user2="Ann", user3="Bob")
    assert (is_enough(roster, "user2", "user3"), [*person_warnings(roster)]) == (True, [])


def test_user_is_shown_with_the_approved_person(env):
    roster = with_persons(adopt(env, REQUIRES_BOB, user3="Bob"), user2="Bob")
    shown = {it.username: str(person_label(roster, it)) for it in roster.members}
    assert [name for name, person in shown.items() if person.startswith("Bob")] == ["user3"]


def test_naming_is_free_after_the_policy_is_removed(env):
    adopt(env, ONE_VOTE_EACH, user2="Ann")
    roster = with_persons(env.change(Policy(), "user1", "user2"), user2="Cy")
    assert {voter.person for voter in roster.voters("key-usage", None)} == {None, "Cy"}


@pytest.mark.parametrize(
    ("persons", "message", "is_looser"),
    [
        ({"user2": "Bob", "user3": "Robert"}, "user2 belongs to Bob instead of Ann", True),
        ({"user1": "Bob"}, "user1, which had no person, belongs to Bob", True),
        ({"user2": "Cy"}, "user2 belongs to Cy instead of Ann", True),
        ({"user1": "Cy"}, "user1, which had no person, belongs to Cy", False),
        ({"user1": "Ann"}, "user1, which had no person, belongs to Ann", False),
        ({"user2": "Anne", "admin": "Anne"}, "user2 belongs to Anne instead of Ann", False),
    ],
)
def test_renewal_shows_each_changed_name(env, persons, message, is_looser):
    before = {"admin": "Ann", "user2": "Ann", "user3": "Bob"}
    env.keep(with_persons(adopt(env, REQUIRES_BOB, **before), **before | persons))
    change = change_of(env.changing.draft(WantedPolicy(REQUIRES_BOB, "user1")))
    assert message in str(question(change))
    assert differences(change.before, change.after)[0].is_looser is is_looser


def test_required_name_is_not_assignable_under_an_unnumbered_policy():
    roster = replace(with_persons(a_roster(), user3="Bob"), policy=REQUIRES_BOB)
    with pytest.raises(RefusedError, match="required approver's name"):
        require_assignable(roster, roster.members[0], "Bob")
    require_assignable(roster, roster.members[0], "Ann")
    require_assignable(with_persons(roster), roster.members[0], "Bob")


def check_ids(env, change):
    return [finding.check_id for finding in check_policy_is_current(env.journal, new(change))]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"reason": "Requested again"}, []),
        ({"after": terms(ONE_VOTE_EACH)}, ["P14"]),
        (
            {
                "after": terms(ONE_VOTE_EACH),
                "cluster": replace(PAYMENTS, name="", ident="other"),
            },
            ["P14"],
        ),
        ({"after": terms(ONE_VOTE_EACH), "cluster": OTHER_CLUSTER}, []),
        ({"after": terms(ONE_VOTE_EACH), "number": 5}, []),
        ({"number": 3}, ["P3"]),
    ],
)
def test_approver_is_warned_of_a_different_policy_with_the_same_number(env, fields, expected):
    token = new(a_change())
    digests = tuple(digest.hex() for digest in codec.digests(token))
    env.journal.record(JournalEvent.TOKEN_SIGNED, digests=digests, **asked_facts(token))
    assert check_ids(env, a_change(**fields)) == expected


def test_approver_is_warned_if_this_computer_adopted_another_policy_with_the_number(env):
    adopted = env.change(ONE_VOTE_EACH).steps[-1].change
    assert check_ids(env, adopted) == []
    assert check_ids(env, a_change(number=1)) == ["P14"]


@pytest.mark.parametrize(
    ("is_named", "is_same", "expected"),
    [(True, True, "P14"), (True, False, "P3"), (False, True, "P3")],
)
def test_lower_number_is_a_stop_unless_it_joins_the_latest_policy(
    env, is_named, is_same, expected
):
    token = new(a_change())
    digests = tuple(digest.hex() for digest in codec.digests(token))
    env.journal.record(JournalEvent.TOKEN_SIGNED, digests=digests, **asked_facts(token))
    reason = f"Joins policy {sha256(token.body if is_named else b'').hexdigest()}"
    after = change_of(token).after if is_same else terms(ONE_VOTE_EACH)
    assert check_ids(env, a_change(number=2, reason=reason, after=after)) == [expected]


def test_required_approvers_old_key_can_approve_its_successor(env):
    env.keep(
        adopt(env, REQUIRES_BOB, user3="Bob").with_key(
            "crypto-user/user3", key_of("new").public
        )
    )
    with pytest.raises(RefusedError, match="required from: Bob"):
        env.change(REQUIRES_BOB, "user1", "user2", "new")
    roster = env.change(REQUIRES_BOB, "user2", "user3")
    persons = {it.name: it.person for it in roster.voters("key-usage", None)}
    assert (persons["user3"], env.roster_store.load()) == ("Bob", roster)
