# SPDX-License-Identifier: Apache-2.0
"""Tests for the count of approvers, and for the rule for adopting a policy change."""

from dataclasses import replace
from itertools import combinations

import pytest

from approver_gui.keys.team.policy import PolicyStep, votes
from approver_gui.keys.team.quorum import (
    ClusterQuorum,
    Exclusion,
    Team,
    adoption_of,
    adoption_warnings,
    barred_users,
    change_quorum,
    next_terms,
    planned_quorum,
    quorum_of,
)
from approver_gui.keys.team.roster import Roster, RosterUser, terms_of
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import Approval
from approver_gui.text import Sentence
from approver_gui.tokens import approval_count
from approver_gui.tokens.operation_file import encoding
from approver_gui.tokens.policy import NO_POLICY, PolicyChange, change_of, new
from approver_gui.tokens.sheet import SheetCluster, SheetSignature
from approver_gui.tokens.voters import Approver, Policy
from tests.builders import NOW, a_service_token
from tests.hsm.approvers import key_of

USAGE, ADMIN, CRYPTO_USER = "key-usage", "admin", "crypto-user"
REQUESTER, NO_KEY, SAME_PERSON = Exclusion
SEPARATED = {"excludes_requester": True}
ONCE = {"one_vote_a_person": True}
GOOD, DOUBT, STOP = Verdict.GOOD, Verdict.DOUBT, Verdict.STOP


def user(name, person=None, role=CRYPTO_USER, key=None, **fields):
    person = name.title() if person is None else person
    return RosterUser(name, role, person, key_of(key or name).public, **fields)


def keyless(name, person="", role=CRYPTO_USER):
    return RosterUser(name, role, person, is_registered=True)


def roster_of(*changed, names="cus ann ben", **rules):
    members = {it.user_id: it for it in (*map(user, names.split()), *changed)}
    return Roster(tuple(members.values()), policy=Policy(**rules))


def team_of(*changed, **options):
    return Team.of(roster_of(*changed, **options))


def key(value=2, users=None):
    return ClusterQuorum(USAGE, value, users and users.split(), ["cus"])


def marks(names):
    return {key_of(name).public.fingerprint() for name in names.split()}


def summary(quorum):
    """Return the approvers, the exclusions, and the spares of the policy and the cluster."""
    excluded = {it.name: why for it, why in quorum.excluded.items()}
    return " ".join(quorum.names), excluded, quorum.spare, quorum.cluster_spare


COUNTS = {
    "no policy": (team_of(), ("ann ben cus", {}, 1, 1)),
    "higher minimum": (team_of(needed=3), ("ann ben cus", {}, 0, 1)),
    "lower minimum": (team_of(needed=1), ("ann ben cus", {}, 1, 1)),
    "owner only requests": (team_of(**SEPARATED), ("ann ben", {"cus": REQUESTER}, 0, 1)),
    "owner's second user": (
        team_of(user("ben", "Cus"), **SEPARATED),
        ("ann", {"ben": REQUESTER, "cus": REQUESTER}, -1, 1),
    ),
    "second user of an unregistered owner": (
        team_of(user("ben", "Cus"), user("cus", is_registered=False), **SEPARATED),
        ("ann", {"ben": REQUESTER}, -1, 0),
    ),
    "unnamed users are different people": (
        team_of(user("cus", ""), user("ann", ""), user("ben", ""), **SEPARATED, **ONCE),
        ("ann ben", {"cus": REQUESTER}, 0, 1),
    ),
    "unknown key": (team_of(keyless("ben")), ("ann cus", {"ben": NO_KEY}, 0, 1)),
    "owner with an unknown key": (
        team_of(keyless("cus"), **SEPARATED),
        ("ann ben", {"cus": REQUESTER}, 0, 1),
    ),
    "keys are not needed": (
        replace(team_of(keyless("ben"), keyless("ann")), needs_keys=False),
        ("ann ben cus", {}, 1, 1),
    ),
    "unregistered": (team_of(user("ben", is_registered=False)), ("ann cus", {}, 0, 0)),
    "no key anywhere": (team_of(RosterUser("ben", CRYPTO_USER)), ("ann cus", {}, 0, 0)),
    "admin": (team_of(user("dan", role=ADMIN)), ("ann ben cus", {}, 1, 1)),
    "unknown role": (team_of(user("dan", role="")), ("ann ben cus dan", {}, 2, 2)),
    "known role comes first": (
        team_of(user("ben", role=""), keyless("ben")),
        ("ann cus", {"ben": NO_KEY}, 0, 1),
    ),
    "same person counts twice": (team_of(user("ben", "Ann")), ("ann ben cus", {}, 1, 1)),
    "same person counts once": (
        team_of(user("ben", "Ann"), **ONCE),
        ("ann cus", {"ben": SAME_PERSON}, 0, 1),
    ),
    "same key": (team_of(user("ben", key="ann")), ("ann cus", {"ben": SAME_PERSON}, 0, 1)),
    "same key, but not as the previous user": (
        team_of(user("cus", key="ann")),
        ("ann ben", {"cus": SAME_PERSON}, 0, 1),
    ),
    "shared key counts for the required person": (
        team_of(user("ben", key="ann"), required_persons=frozenset({"Ben"})),
        ("ben cus", {"ann": SAME_PERSON}, 0, 1),
    ),
    "person counts in the required role": (
        team_of(user("al", "Ben", ""), required_roles=frozenset({CRYPTO_USER}), **ONCE),
        ("ann ben cus", {"al": SAME_PERSON}, 1, 2),
    ),
}


@pytest.mark.parametrize(("team", "expected"), COUNTS.values(), ids=COUNTS)
def test_key_quorum_applies_each_rule(team, expected):
    assert summary(quorum_of(key(), team)) == expected


def test_changed_team_is_counted_again():
    team = team_of()
    assert quorum_of(key(), team).votes == 3
    assert team == team_of()
    assert quorum_of(key(), replace(team, members=team.members[:1])).names == ("ann",)


def test_single_admin_meets_a_policy_if_no_approvals_are_needed():
    team = team_of(user("boss", role=ADMIN), **SEPARATED)
    assert planned_quorum(ClusterQuorum("user", 0), team).is_met


def test_only_the_users_of_a_key_count():
    assert quorum_of(key(users="ben cus zoe"), team_of()).names == ("ben", "cus")
    roster = roster_of().with_shares([("0x1", ["cus"], ["ann"])])
    team = Team(roster.voters(USAGE, "0x1"), roster.policy)
    assert quorum_of(key(), team).names == ("ann", "cus")


def test_service_without_a_documented_role_counts_every_user():
    quorum = quorum_of(ClusterQuorum("other", 2), team_of(user("dan", role=ADMIN)))
    assert quorum.names == ("ann", "ben", "cus", "dan")


@pytest.mark.parametrize(
    ("requesters", "names"),
    [(["ann"], "ben cus"), (["ann", "cus"], "ben"), ((), "ann ben cus")],
)
def test_named_requesters_replace_the_owner(requesters, names):
    quorum = quorum_of(key(), team_of(**SEPARATED), requesters)
    assert (" ".join(quorum.names), quorum.votes) == (names, len(names.split()))


@pytest.mark.parametrize(
    ("admins", "rules", "expected"),
    [("a b c", {}, 3), ("a b c", SEPARATED, 2), ("", SEPARATED, 0)],
)
def test_any_one_admin_is_the_default_requester(admins, rules, expected):
    subject = ClusterQuorum("user", 2, admins.split())
    quorum = planned_quorum(subject, team_of(**rules))
    assert (quorum.names, quorum.votes) == (tuple(admins.split()), expected)
    assert quorum.cluster_spare == len(admins.split()) - 2


def test_candidates_include_unknown_keys_and_second_users_but_no_requester():
    team = team_of(keyless("al"), user("ben", "Ann"), **SEPARATED, **ONCE)
    quorum = quorum_of(key(3), team)
    assert [it.name for it in quorum.candidates] == ["al", "ann", "ben"]
    assert summary(quorum.without_policy) == ("al ann ben cus", {}, 1, 1)
    assert (quorum.is_met, quorum.without_policy.is_met) == (False, True)
    assert quorum.is_met_on_cluster_by({"al", "ann", "cus"})
    assert not quorum.is_met_on_cluster_by({"al", "ann", "zoe"})


def test_required_persons_and_roles_must_be_among_the_approvers():
    required = {"required_persons": frozenset({"Zoe", "Cus", "Ann", "Dan"})}
    team = team_of(
        keyless("dan", "Dan"),
        required_roles=frozenset({ADMIN, CRYPTO_USER}),
        **required,
        **SEPARATED,
    )
    quorum = quorum_of(key(), team)
    assert (quorum.spare, quorum.is_met, quorum.verdict) == (0, False, STOP)
    assert quorum.unmet == ("Cus", "Dan", "Zoe", ADMIN)
    assert team.absent == ("Dan", "Zoe", ADMIN)
    assert "an approval from Cus, Dan, Zoe, admin, who" in str(quorum.forecast())


def test_name_that_awaits_approval_excludes_but_meets_no_requirement():
    policy = Policy(required_persons=frozenset({"Dan"}), **ONCE)
    terms = terms_of(policy, roster_of(user("ben", "")))
    team = team_of(user("al", "Cus"), user("ben", "Dan"), user("ann", "Other")).under(terms)
    quorum = quorum_of(key(), team)
    assert summary(quorum) == ("ann ben cus", {"al": SAME_PERSON}, 1, 2)
    assert [it.person for it in quorum.approvers] == ["Ann", None, "Cus"]
    assert quorum.unmet == ("Dan",)
    assert planned_quorum(key(users="ann ben"), team).is_met


def test_policy_names_a_key_by_its_user_and_then_by_the_key_alone():
    terms = terms_of(Policy(2), roster_of(user("ben", key="ann"), user("zoe", "", key="cus")))
    team = team_of(user("ben", key="ann"), user("dan", "", key="cus")).under(terms)
    assert [it.person for it in team.members] == ["Ann", "Ben", "Cus", "Cus"]


def test_free_policy_keeps_the_rosters_names():
    team = team_of(needed=3).under(terms_of(Policy(), Roster()))
    assert (team.policy, team.members) == (Policy(), team_of().members)


def test_plan_counts_users_who_have_no_account_or_key_yet():
    team = team_of(
        RosterUser("ann", CRYPTO_USER), user("ben", key="dan"), user("dan"), **SEPARATED
    )
    subject = key(users="cus ann ben dan new twin")
    quorum = planned_quorum(subject, team, persons={"twin": "Cus"})
    excluded = {"cus": REQUESTER, "twin": REQUESTER, "dan": SAME_PERSON}
    assert summary(quorum) == ("ann ben new", excluded, 1, 4)
    assert planned_quorum(subject, team, ["new"]).names == ("ann", "ben", "cus", "twin")
    with_role = team_of(required_roles=frozenset({CRYPTO_USER}))
    assert planned_quorum(key(users="new other"), with_role).is_met


def test_plan_counts_an_admin_who_has_the_name_of_a_crypto_user():
    quorum = planned_quorum(ClusterQuorum("user", 2, ["ann", "boss"]), team_of())
    assert [(it.name, it.role) for it in quorum.approvers] == [("ann", ADMIN), ("boss", ADMIN)]


def test_requesters_are_barred_only_if_the_policy_says_so():
    users = [Approver("a", person="A"), Approver("b", unapproved_person="A"), Approver("c")]
    assert barred_users(Policy(), ["a"], users) == set()
    assert barred_users(Policy(**SEPARATED), ["a", "x"], users) == {"a", "b", "x"}


@pytest.mark.parametrize(
    ("users", "verdict", "lacking", "message"),
    [
        (2, STOP, 3, "Locked out: 3 approvals are required, but only 2 can approve"),
        (3, DOUBT, 2, "Losing one approver would lock you out permanently: 3 approvals"),
        (4, DOUBT, 1, "Losing two approvers would lock you out permanently"),
        (5, GOOD, 0, "Losing 3 approvers would lock you out permanently"),
        (6, GOOD, 0, "3 approvals are required and 6 can approve"),
    ],
)
def test_fewer_than_two_spare_approvers_are_a_risk(users, verdict, lacking, message):
    quorum = planned_quorum(key(3, " ".join("abcdef"[:users])), Team((), Policy()))
    assert (quorum.verdict, quorum.lacking) == (verdict, lacking)
    assert message in str(quorum.forecast())
    warning = quorum.low_reserve_warning(Sentence("Key"))
    if lacking:
        assert str(warning).startswith(
            f"Key: {users} can approve, and 3 approvals are required"
        )
        assert "fewer than 5 approvers is risky" in str(warning)
    else:
        assert warning is None


@pytest.mark.parametrize(("value", "lacking"), [(1, 0), (2, 3)])
def test_reserve_is_needed_only_for_a_quorum(value, lacking):
    assert quorum_of(key(value, "ann"), team_of()).lacking == lacking


@pytest.mark.parametrize("value", [2, 3])
def test_shortfall_under_the_policy_is_not_called_a_lockout(value):
    quorum = quorum_of(key(value), team_of(**SEPARATED))
    assert str(quorum.forecast()) == (
        f"Under the roster and its policy, {value} approvals are required and 2 can approve."
    )
    assert str(quorum.low_reserve_warning(Sentence("Key"))) == (
        f"Key: under the roster and its policy, 2 can approve, and {value} approvals are"
        f" required. Keep at least {value + 2} approvers."
    )


@pytest.mark.parametrize("case", [it for it in COUNTS if it != "keys are not needed"])
def test_quorum_is_met_exactly_if_some_approvals_complete_the_signature_count(case):
    team = COUNTS[case][0]
    token = a_service_token(service=USAGE, requester="cus")
    private = map(key_of, ("cus", "ann", "ben", "dan", "al"))
    keys = {it.public.fingerprint(): it for it in private}
    voters = list(team.in_role(CRYPTO_USER).values())
    approvals = [
        Approval(it.name, CRYPTO_USER, keys[it.fingerprint].sign(token.digest))
        for it in voters
        if it.verify and it.is_registered
    ]
    for value in (2, 3, 4):
        policy = replace(team.policy, needed=max(value, team.policy.needed or 0))
        signed = (replace(token, approvals=it) for it in combinations(approvals, policy.needed))
        tallies = (
            approval_count.count(it, (), voters, policy, Roster().diagnose) for it in signed
        )
        assert quorum_of(key(value), team).is_met == any(it.is_complete for it in tallies)


# --- Policy changes ---

TWIN = user("boss", "Cus", ADMIN)  # the owner's second account
OFFICER = user("officer", role=ADMIN)


def terms(*changed, **options):
    roster = roster_of(*changed, **options)
    return terms_of(roster.policy, roster)


@pytest.mark.parametrize(
    ("before", "keys", "requesters", "expected"),
    [
        (terms(), None, None, ("ann ben cus", 1)),
        (terms(needed=3), None, ["ann"], ("ann ben cus", 0)),
        (terms(**SEPARATED), None, None, ("ann ben cus", 0)),
        (terms(**SEPARATED), None, (), ("ann ben cus", 1)),
        (terms(**SEPARATED), "ann cus dan", (), ("ann cus", 0)),
        (terms(**SEPARATED), "", None, ("", -2)),
        (terms(TWIN, **SEPARATED), None, ["cus"], ("ann ben", 0)),
        (terms(user("ben", key="cus"), **SEPARATED), None, ["cus"], ("ann", -1)),
        (terms(user("cus", ""), user("ann", ""), **SEPARATED), None, ["cus"], ("ann ben", 0)),
        (terms(TWIN, **ONCE), None, (), ("ann ben boss", 1)),
        (terms(user("ann", role=ADMIN, key="dan")), None, (), ("ann ann ben cus", 2)),
    ],
)
def test_change_quorum_counts_the_people_of_the_policy(before, keys, requesters, expected):
    quorum = change_quorum(before, None if keys is None else marks(keys), requesters)
    assert (" ".join(quorum.names), quorum.spare) == expected


def test_change_quorum_has_no_person_or_role_for_an_unnamed_user():
    quorum = change_quorum(terms(user("al", "", "")))
    assert (quorum.approvers[0].person, quorum.approvers[0].role) == (None, None)
    assert (quorum.cluster_spare, quorum.without_policy.unmet) == (2, ())


def test_change_quorum_needs_the_keys_of_required_persons_and_roles():
    required = {"required_persons": frozenset({"Ann"}), "required_roles": frozenset({ADMIN})}
    assert change_quorum(terms(OFFICER, **required)).is_met
    assert change_quorum(terms(OFFICER, **required), marks("cus ben")).unmet == ("Ann", ADMIN)


@pytest.mark.parametrize(
    ("present", "wanted", "highest", "least", "expected"),
    [
        ({}, {}, 0, 0, 2),
        ({}, {}, 3, 0, 3),
        ({}, {}, 8, 0, 4),
        ({}, SEPARATED, 8, 0, 3),
        ({}, {}, 0, 5, 5),
        ({"needed": 3}, {"needed": 2}, 0, 0, 2),
    ],
)
def test_next_terms_require_the_highest_quorum_that_can_be_met(
    present, wanted, highest, least, expected
):
    roster = roster_of(user("dan"), **present)
    assert next_terms(Policy(**wanted), roster, highest, least).to_change == expected


@pytest.mark.parametrize(("highest", "expected"), [(0, 4), (3, 4), (4, 3)])
def test_next_terms_keep_a_number_from_a_key_that_this_computer_has_not_seen(highest, expected):
    roster = roster_of(requires_sheet=True)
    step = PolicyStep(new(replace(a_change(roster), after=terms_of(roster.policy, roster, 4))))
    assert (
        next_terms(roster.policy, replace(roster, steps=(step,)), highest).to_change == expected
    )


def a_change(roster, requester="admin", without=""):
    staying = tuple(it for it in roster.members if it.username not in without.split())
    after = terms_of(Policy(requires_sheet=True), Roster(staying))
    before = terms_of(roster.policy, roster)
    cluster = SheetCluster("test", "cluster-abc234", ())
    return PolicyChange(cluster, 2, NO_POLICY, before, after, requester, "Test", NOW, NOW)


def a_step(roster, signers, **options):
    token = new(a_change(roster, **options))
    keys = [key_of(name) for name in signers.split()]
    signatures = (SheetSignature("", it.sign_sheet(encoding(token.body))) for it in keys)
    return PolicyStep(token.signed(*signatures), tuple(it.public for it in keys))


def adopt(roster, signers, owners="cus", deleted="", **options):
    step = a_step(roster, signers, **options)
    counted = votes(step.token, step.keys)
    return adoption_of(change_of(step.token), counted, roster, owners.split(), marks(deleted))


def outcome(adoption):
    if adoption.votes.missing:
        assert adoption.objection is None
        return "ask as admin" if adoption.hint else "missing"
    assert adoption.hint is None
    if adoption.objection is None:
        return "adopted"
    return "unknown" if "has not seen" in str(adoption.objection) else "reason"


THREE = roster_of(**SEPARATED)
FOUR = roster_of(user("dan"), **SEPARATED)
WITH_TWIN = roster_of(TWIN, **SEPARATED)
ADOPTIONS = {
    "requester may approve": (roster_of(needed=2), "cus ann", {}, "adopted"),
    "approvers": (THREE, "ann ben", {}, "adopted"),
    "one approver": (THREE, "ann", {}, "missing"),
    "one approver for the owner": (THREE, "ann", {"requester": "cus"}, "missing"),
    "owner and one approver": (THREE, "cus ann", {}, "missing"),
    "owner and two approvers": (THREE, "cus ann ben", {}, "adopted"),
    "owner names an approver": (THREE, "cus ann", {"requester": "ben"}, "missing"),
    "that approver signs too": (THREE, "cus ann ben", {"requester": "ben"}, "adopted"),
    "requester's signature is no approval": (THREE, "cus ben", {"requester": "ben"}, "missing"),
    "owner requests": (THREE, "ann ben", {"requester": "cus"}, "adopted"),
    "owner requests and signs": (THREE, "cus ann", {"requester": "cus"}, "missing"),
    "owner's admin account": (WITH_TWIN, "boss ann", {}, "missing"),
    "both of the owner's accounts": (WITH_TWIN, "boss cus ann", {}, "missing"),
    "both accounts and two approvers": (WITH_TWIN, "boss cus ann ben", {}, "adopted"),
    "admin account of an owner without a key": (
        roster_of(TWIN, keyless("cus", "CUS"), **SEPARATED),
        "boss ann",
        {},
        "missing",
    ),
    "owner's own key is no further person": (
        roster_of(user("boss", "", ADMIN, "cus"), user("dan", "Cus"), **SEPARATED),
        "cus dan ann",
        {"requester": "boss"},
        "missing",
    ),
    "two owners": (FOUR, "cus ann", {"owners": "ann cus"}, "missing"),
    "two owners and one more": (FOUR, "cus ann ben", {"owners": "ann cus"}, "adopted"),
    "second owner": (FOUR, "cus ann", {"owners": "ben cus"}, "missing"),
    "leaver": (THREE, "cus ann", {"without": "ben"}, "reason"),
    "leaver signs": (THREE, "cus ann ben", {"without": "ben"}, "adopted"),
    "leaver signs, and another could": (THREE, "cus ben", {"without": "ben"}, "missing"),
    "deleted user": (THREE, "cus ann", {"deleted": "ben"}, "reason"),
    "only the owner's accounts stay": (WITH_TWIN, "cus ann", {"without": "ben"}, "reason"),
    "owner has no key": (
        THREE,
        "ann",
        {"without": "ben", "requester": "cus", "owners": "zoe"},
        "ask as admin",
    ),
    "enough stay": (FOUR, "cus ann", {"without": "ben"}, "missing"),
    "owner alone": (THREE, "cus", {"without": "ann ben"}, "missing"),
    "owner waits for the other": (THREE, "cus", {"without": "ben"}, "missing"),
    "owner requests the way out": (
        THREE,
        "cus ann",
        {"without": "ben", "requester": "cus"},
        "ask as admin",
    ),
    "approver requests the way out": (
        THREE,
        "",
        {"without": "ben", "requester": "ann"},
        "ask as admin",
    ),
    "no requester would help": (
        THREE,
        "",
        {"without": "ann ben", "requester": "cus"},
        "missing",
    ),
    "unknown owner": (THREE, "ann ben", {"owners": ""}, "unknown"),
    "unknown owner and too few": (THREE, "ann", {"owners": ""}, "missing"),
    "unknown owner and one more": (THREE, "cus ann ben", {"owners": ""}, "adopted"),
    "unknown owner and the requester": (
        THREE,
        "cus ann ben",
        {"owners": "", "requester": "ben"},
        "adopted",
    ),
    "unknown owner and a second account": (
        WITH_TWIN,
        "boss cus ann",
        {"owners": ""},
        "unknown",
    ),
}


@pytest.mark.parametrize(
    ("roster", "signers", "options", "expected"), ADOPTIONS.values(), ids=ADOPTIONS
)
def test_owner_who_signs_a_change_needs_one_more_person(roster, signers, options, expected):
    adoption = adopt(roster, signers, **options)
    assert (outcome(adoption), adoption.signers) == (expected, marks(signers))


def test_owners_approval_is_explained_and_kept_until_one_more_person_signs():
    adoption = adopt(THREE, "cus ann ben", requester="cus")
    assert adoption.signers == marks("cus ann ben")
    adoption = adopt(WITH_TWIN, "cus ann")
    ((owner, why),) = adoption.votes.refused
    assert ([it.username for it in adoption.votes.approvers], owner.username) == (
        ["ann"],
        "cus",
    )
    assert str(why).startswith("cus may have requested this change")
    assert (adoption.signers, adoption.votes.missing) == (marks("cus ann"), 1)


def test_only_the_requesters_signature_is_stored_although_it_does_not_count():
    roster = roster_of(user("dan", "Ann"), user("eve"), **SEPARATED, **ONCE)
    assert adopt(roster, "cus ann dan ben", requester="ben").signers == marks("cus ann ben")
    assert adopt(roster, "ann eve", requester="ben").signers == marks("ann eve")
    assert adopt(
        roster_of(user("ben", "Ann"), **ONCE), "ann ben", requester="ben"
    ).signers == marks("ann")


def test_required_owner_meets_the_requirement_and_still_needs_one_more_person():
    roster = roster_of(required_persons=frozenset({"Cus"}), **SEPARATED)
    assert outcome(adopt(roster, "cus ann")) == "missing"
    assert outcome(adopt(roster, "cus ann ben")) == "adopted"


def test_way_out_and_hint_name_the_user():
    assert str(adopt(THREE, "cus ann", without="ben").objection).startswith("cus owns a key")
    assert "that ann requests" in str(adopt(THREE, "", without="ben", requester="ann").hint)


@pytest.mark.parametrize(
    ("roster", "signers", "owners", "count"),
    [
        (THREE, "cus ann", ["cus"], 1),
        (THREE, "cus ann", [], 0),
        (THREE, "ann ben", ["cus"], 0),
        (THREE, "cus ann ben", ["cus"], 0),
        (roster_of(needed=2), "cus ann", ["cus"], 0),
    ],
)
def test_new_roster_warns_once_of_a_change_that_relied_on_the_owner(
    roster, signers, owners, count
):
    changed = replace(roster, steps=(a_step(roster, signers),))
    warnings = [str(it) for it in adoption_warnings(roster, changed, owners)]
    assert len(warnings) == count
    assert all("number 2 has enough approvals only with that of cus" in it for it in warnings)
    assert not list(adoption_warnings(changed, changed, owners))


# --- Random teams ---

NAMES = ("cus", "ann", "ben", "dan", "eve")


def a_random_roster(dice):
    """Return a team in which some people have two accounts, with one key or with two."""
    members = [user("cus")]
    for name in NAMES[1 : dice.randint(2, len(NAMES))]:
        role = dice.choice((CRYPTO_USER, CRYPTO_USER, CRYPTO_USER, ADMIN))
        other = dice.choice(members)
        unusual = (
            user(name, "", role),
            user(name, other.person, role),
            replace(other, username=name, role=role),
            keyless(name, name.title(), role),
        )
        members.append(dice.choice(unusual) if dice.random() < 0.4 else user(name, role=role))
    policy = Policy(
        needed=dice.choice((2, 2, 3)),
        required_roles=frozenset(dice.choice(((), (), (), (ADMIN,), (CRYPTO_USER,)))),
        required_persons=frozenset(dice.choice(((), (), (), ("Ann",), ("Cus",)))),
        excludes_requester=dice.random() < 0.7,
        one_vote_a_person=dice.random() < 0.5,
    )
    return Roster(tuple(members), policy=policy)


def test_random_team_has_the_votes_that_the_token_counter_accepts(dice):
    token = a_service_token(service=USAGE, requester="cus")
    signatures = {key_of(name).public: key_of(name).sign(token.digest) for name in NAMES}
    for _ in range(200):
        roster = a_random_roster(dice)
        members = (it for it in roster.members if it.key)
        approvals = tuple(Approval(it.username, it.role, signatures[it.key]) for it in members)
        signed = replace(token, approvals=approvals)
        voters = roster.voters(USAGE, None)
        tally = approval_count.count(signed, (), voters, roster.policy, roster.diagnose)
        quorum = quorum_of(key(), Team.of(roster))
        assert (quorum.votes, quorum.is_met) == (len(tally.votes), tally.is_complete), roster


@pytest.mark.long
def test_random_team_that_could_store_a_change_can_adopt_it_with_a_reason_at_most(dice):
    for _ in range(100):
        roster = a_random_roster(dice)
        requester = dice.choice(("admin", "admin", "cus", "ann"))
        leaver = dice.choice(("", "ann", "ben"))
        staying = {it.key for it in roster.members if it.username != leaver}
        signers = " ".join(name for name in NAMES if key_of(name).public in staying)
        options = {"requester": requester, "without": leaver}
        stored = a_step(roster, signers, **options).votes
        quorum = change_quorum(terms_of(roster.policy, roster), marks(signers), [requester])
        assert (quorum.votes, quorum.is_met) == (len(stored.approvers), not stored.missing)
        owners = dice.choice(("", "cus", "cus ann"))
        adoption = adopt(roster, signers, owners, **options)
        assert bool(adoption.votes.missing) == bool(stored.missing), (roster, options, owners)
