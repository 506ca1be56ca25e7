# SPDX-License-Identifier: Apache-2.0
"""Tests for the checks and warnings about a roster and its policy's people."""

from dataclasses import replace

import pytest

from approver_gui.flows.people.persons import person_label, person_warnings, require_assignable
from approver_gui.flows.people.policy import (
    WantedPolicy,
    has_rules,
    policy_warnings,
    renewed_policy,
    require_changeable,
)
from approver_gui.flows.people.roster_check import OutdatedRosterError, check_roster
from approver_gui.hsm.answers import User
from approver_gui.keys.team.roster import Roster, RosterUser, terms_of
from approver_gui.tokens.voters import Approver, Policy, same_person_name
from tests.flows.people.harness import PolicyEnv, refusal, texts_of
from tests.flows.people.rosters import (
    EMPTY_POLICY,
    REQUIRES_BOB,
    SHEET_POLICY,
    STRICTER_POLICY,
    with_persons,
    with_policy_step,
)
from tests.hsm.approvers import key_of
from tests.tokens.policies import NAMES

PLAIN = Roster(tuple(RosterUser(it, "crypto-user", "", key_of(it).public) for it in NAMES))
USER2, USER3, TWO = "crypto-user/user2", "crypto-user/user3", ["user1", "user2"]


def adopted(roster, policy=SHEET_POLICY):
    return with_policy_step(roster, EMPTY_POLICY, terms_of(policy, roster))


def user(name, role="crypto-user", quorum=("token-sign",)):
    return User(name, role, False, False, quorum, "full")


RULED = adopted(PLAIN)
ROLELESS = Roster(tuple(replace(it, role="") for it in PLAIN.members))
NAMED = "The cluster no longer has user3, but the policy on this computer does"
KEYED = "The roster has a key for user3, whom the cluster no longer has"
UNKNOWN = "The cluster has a registered key for ann that is not in the roster"
STOP = "The approval policy names user3, whom the cluster no longer has (P13)"


@pytest.mark.parametrize(
    ("roster", "users", "options", "stop", "warning", "deleted"),
    [
        (RULED, [], {}, "", "", ""),
        (RULED, NAMES, {}, "", "", ""),
        (RULED, TWO, {}, STOP, "", USER3),
        (RULED, [*TWO, user("user3", "admin", ())], {}, STOP, "", USER3),
        (RULED, [*TWO, user("user3", "inconsistent")], {}, "", "", ""),
        (RULED, TWO, {"leaving": [USER3]}, "", NAMED, USER3),
        (RULED.with_key(USER3, None), TWO, {}, "", NAMED, USER3),
        (PLAIN, TWO, {}, "", KEYED, USER3),
        (PLAIN, TWO, {"leaving": [USER3]}, "", "", USER3),
        (ROLELESS, [*map(user, NAMES)], {}, "", "", ""),
        (PLAIN, [*map(user, NAMES), user("ann", "admin")], {}, "", UNKNOWN, ""),
        (PLAIN, [*NAMES, user("ann", quorum=()), user("bob", "other")], {}, "", "", ""),
        (PLAIN, [*NAMES, user("ann")], {"leaving": ["crypto-user/ann"]}, "", "", ""),
        (PLAIN, [*NAMES, user("ann")], {"registering": ["crypto-user/ann"]}, "", "", ""),
        (Roster(), [user("ann")], {}, "", "", ""),
    ],
)
def test_roster_is_compared_with_the_clusters_users(
    roster, users, options, stop, warning, deleted
):
    check = check_roster(roster, users, **options)
    sentences = [
        [str(it).partition(".")[0] for it in its] for its in (check.stops, check.warnings)
    ]
    assert sentences == [[stop] * bool(stop), [warning] * bool(warning)]
    assert check.deleted == {deleted} - {""}


def test_outdated_roster_error_names_the_deleted_users():
    check = check_roster(RULED, ["user1"])
    with pytest.raises(OutdatedRosterError, match="remove user2, user3 as part") as caught:
        check.require()
    assert texts_of(caught.value)[:2] == ("The roster is outdated", str(*check.stops))
    assert "--without USER" in str(caught.value.hint)
    assert caught.value.deleted == {USER2, USER3}


@pytest.mark.parametrize(
    ("person", "unapproved", "expected"),
    [("Ann", None, "Ann"), (None, "Bob", "Bob"), (None,) * 3],
)
def test_same_person_name_falls_back_to_the_unapproved_name(person, unapproved, expected):
    voter = Approver("user1", person=person, unapproved_person=unapproved)
    assert same_person_name(voter) == expected


def test_names_that_await_approval_are_shown():
    roster = with_persons(
        adopted(with_persons(PLAIN, user1="Ann", user3="Bob"), REQUIRES_BOB), user1="Ann"
    )
    message = [str(person_label(roster, it)) for it in roster.members]
    assert message == ["Ann", "", "Bob (awaiting approval: no one)"]
    assert [*map(str, person_warnings(roster))] == [
        f"The next policy change includes new names. user3: {message[2]}. The new names apply"
        " once they are approved. Choose Change policy... or run roster policy change."
    ]


@pytest.mark.parametrize(("person", "count"), [("Bob", 1), ("Cy", 0)])
def test_unlisted_key_has_a_name_warning_only_if_the_name_is_required(person, count):
    roster = adopted(with_persons(PLAIN, user3="Bob"), REQUIRES_BOB).with_key(
        USER2, key_of("new").public, person
    )
    assert len([*person_warnings(roster)]) == count


def test_required_approver_is_renamed_only_under_a_numbered_policy():
    roster = replace(with_persons(PLAIN, user3="Bob"), policy=REQUIRES_BOB)
    assert refusal(require_assignable, roster, roster.members[2], "Cy") == (
        "Cannot change a required approver's name",
        "The approval policy does not record its approvers' keys yet.",
        "Choose Change policy... and save the policy unchanged. Then assign the person again.",
    )
    require_assignable(adopted(roster, REQUIRES_BOB), roster.members[2], "Cy")
    require_assignable(roster.with_key(USER3, None), roster.members[2], "Cy")


TOO_FEW = "3 approvals, but only 2 could be given."


@pytest.mark.parametrize(
    ("policy", "persons", "problem"),
    [
        (Policy(3), {"user1": "Ann", "user2": "Ann"}, ""),
        (Policy(3, one_vote_a_person=True), {}, ""),
        (Policy(3, one_vote_a_person=True), {"user1": "Ann", "user2": "Ann"}, TOO_FEW),
        (Policy(2, excludes_requester=True), {}, ""),
        (Policy(3, excludes_requester=True), {}, TOO_FEW),
        (Policy(required_roles=frozenset({"crypto-user"})), {}, ""),
        (
            replace(REQUIRES_BOB, required_roles=frozenset({"admin"})),
            {},
            "approval from Bob, admin, for whom the roster has no key.",
        ),
    ],
)
def test_policy_must_be_changeable_by_its_own_people(policy, persons, problem):
    terms = terms_of(policy, with_persons(PLAIN, **persons))
    if problem:
        assert refusal(require_changeable, terms) == (
            "This policy could never be changed",
            f"Changing this policy would require {problem}",
            "First add the approvers' public keys, or loosen the rules.",
        )
    else:
        require_changeable(terms)


@pytest.mark.parametrize(
    ("persons", "leaving", "is_required"),
    [
        ({"user3": "Bob"}, [USER3], False),
        ({"user3": "Bob"}, [USER2], True),
        ({"user2": "Bob", "user3": "Bob"}, [USER3], True),
        ({"user2": "Bob", "user3": "Bob"}, [USER2, USER3], False),
    ],
)
def test_required_person_leaves_with_their_last_user(persons, leaving, is_required):
    roster = adopted(with_persons(PLAIN, **persons), REQUIRES_BOB)
    expected = REQUIRES_BOB if is_required else Policy(2)
    assert renewed_policy(roster, leaving) == expected
    assert renewed_policy(roster.with_key(USER3, None), leaving) == expected


@pytest.mark.parametrize(
    ("roster", "endings"),
    [
        (RULED, []),
        (replace(PLAIN, policy=SHEET_POLICY), []),
        (adopted(PLAIN, Policy()).with_key(USER3, None), []),
        (RULED.with_key(USER3, None), ["needs 2 approvals, and only 2 can be given."]),
        (
            adopted(PLAIN, STRICTER_POLICY).with_key(USER3, None),
            ["it needs 3 approvals, but only 2 can be given."],
        ),
        (
            with_policy_step(
                RULED,
                terms_of(SHEET_POLICY, PLAIN),
                terms_of(SHEET_POLICY, PLAIN.with_key(USER3, None)),
            ),
            [
                "and only 2 can be given.",
                "user3 left the approval policy, but the roster still has",
            ],
        ),
    ],
)
def test_policy_warnings_count_the_remaining_approvers(roster, endings):
    assert has_rules(roster)
    for warning, ending in zip(
        policy_warnings(roster, has_cluster=False), endings, strict=True
    ):
        assert ending in str(warning)


def test_sheets_are_required_only_by_a_first_policy(tmp_path):
    env = PolicyEnv(tmp_path)
    assert refusal(env.changing.draft, WantedPolicy(Policy())) == (
        "The approval policy is unchanged",
        "The policy, the people and their keys are the same as the current ones.",
        "No action is needed.",
    )
    wanted = WantedPolicy(SHEET_POLICY, "user1", "", 3)
    for _ in range(2):
        env.changing.create_first(wanted)
    (step,) = env.roster_store.load().steps
    assert (step.change.after.policy, step.change.after.to_change) == (SHEET_POLICY, 3)
    assert (step.change.requester, step.change.reason) == ("user1", "")
    env.change(Policy(), *NAMES)
    assert refusal(env.changing.create_first, wanted) == (
        "This cluster already has an approval policy",
        "The policy lacks a rule of the plan, and the set-up does not change it.",
        "Change the policy on the Team tab, or with roster policy change.",
    )
