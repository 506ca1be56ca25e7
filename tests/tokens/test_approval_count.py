# SPDX-License-Identifier: Apache-2.0
"""Tests for counting the approvals in signed files and merging them into one token."""

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.errors import RefusedError, TokenFileError
from approver_gui.signing.checks import Verdict, worst_verdict
from approver_gui.text import say
from approver_gui.tokens.approval_count import MAX_EXAMINED, ApprovalState, add, count, merged
from approver_gui.tokens.codec import parse
from approver_gui.tokens.voters import (
    ADMIN,
    CRYPTO_USER,
    Approver,
    MistakeKind,
    Policy,
    SigningMistake,
    role_for,
)
from tests.builders import (
    a_login_token,
    a_registration_token,
    a_service_token,
    a_signature,
    an_approval,
    sample,
)
from tests.tokens.fake_approvers import (
    ORIGINAL,
    TWO,
    UNPUBLISHED,
    VOTERS,
    Key,
    a_copy,
    a_tally,
    a_voter,
    approval_of,
    hashed_twice,
    ids,
    no_idea,
    signed,
    the,
)

DOUBT = Verdict.DOUBT


def names(tally_or_token):
    return [approval.username for approval in tally_or_token.approvals]


def forged(name, text="forged"):
    return an_approval(name, signature=a_signature(text))


@pytest.mark.parametrize("signers", [(), ("user1",), ("user2", "user1")])
def test_tally_is_complete_only_if_the_quorum_is_reached(signers):
    tally, missing = a_tally(*map(signed, signers)), 2 - len(signers)
    assert (tally.needed, tally.missing, tally.is_complete) == (2, missing, not missing)
    assert names(tally) == sorted(signers)
    assert ids(tally) == ["M1"] * len(signers)
    assert tally.verdict is (DOUBT if missing else Verdict.GOOD)
    states = {
        approver_status.voter.name: approver_status.state.value
        for approver_status in tally.approver_statuses
    }
    everybody = dict.fromkeys(states, "waiting")
    assert states == everybody | dict.fromkeys(signers, "approved")


def test_approvals_repeated_in_sequentially_signed_files_count_once():
    people = ["user1", "user2", "user3"]
    tally = a_tally(*(signed(*people[:count]) for count in (1, 2, 3)))
    assert names(tally) == names(merged(tally, at_most_needed=False)) == people
    assert names(merged(tally, at_most_needed=True)) == people[:2]
    assert ids(tally) == ["M1", "M1", "M2", "M1", "M2", "M2"]
    assert tally.verdict is Verdict.GOOD


def test_minimal_merge_keeps_approvers_required_by_policy():
    ann, bea = frozenset({"Ann"}), frozenset({"Bea"})
    voters = (*VOTERS, a_voter("user9", person="Ann"))
    file = signed("user1", "user2", "user9")
    tally = a_tally(file, voters=voters, policy=Policy(2, required_persons=ann))
    assert names(merged(tally, at_most_needed=True)) == ["user1", "user9"]
    tally = a_tally(signed("user1", "user2"), policy=Policy(1, required_persons=ann))
    assert names(merged(tally, at_most_needed=True, is_partial=True)) == ["user1"]
    # One approver can satisfy two requirements.
    voters = (a_voter("user1"), a_voter("user2", person="Bea"))
    voters += (a_voter("user3", person="Bea", role="auditor"),)
    plain = [replace(approval_of(f"user{n}", UNPUBLISHED), role=None) for n in (1, 2, 3)]
    policy = Policy(1, frozenset({"auditor"}), bea)
    file = a_copy(UNPUBLISHED, plain)
    tally = a_tally(file, original=UNPUBLISHED, voters=voters, policy=policy)
    assert names(merged(tally, at_most_needed=True)) == ["user3"]


def test_approvals_in_the_original_token_count_unless_they_are_forged():
    original = a_copy(ORIGINAL, [approval_of("user1"), forged("user3")])
    tally = a_tally(signed("user2"), original=original)
    assert names(merged(tally, at_most_needed=False)) == ["user1", "user2"]
    findings = [(finding.check_id, finding.file) for finding in tally.findings]
    assert findings == [("M1", None), ("M14", None), ("M1", "1.json")]


def test_user_names_are_case_insensitive_and_merged_in_roster_spelling():
    tally = a_tally(signed("USER1"), signed("user1"))
    assert names(tally) == ["user1"]
    assert ids(tally) == ["M1", "M2"]


def test_approval_without_role_counts_and_stays_without_role():
    old = replace(an_approval(role=None), signature=approval_of("user1").signature)
    tally = a_tally(a_copy(ORIGINAL, [old]))
    assert (ids(tally), tally.approvals) == (["M1"], (old,))
    # The copy with the role is merged.
    both = a_tally(a_copy(ORIGINAL, [old]), signed("user1"))
    assert [approval.role for approval in both.approvals] == ["crypto-user"]
    around = '{"username":null,"role":null,"signature":null,"x":1}'
    tally = a_tally(a_copy(ORIGINAL, [replace(approval_of("user1"), frame=around)]))
    assert tally.approvals == (approval_of("user1"),)


def test_tally_is_incomplete_if_required_role_is_missing():
    voters = (*VOTERS, a_voter("officer1", role="admin"))
    policy = Policy(needed=2, required_roles=frozenset({"admin"}))
    file = signed("user1", "user2", token=UNPUBLISHED)
    tally = a_tally(file, original=UNPUBLISHED, voters=voters, policy=policy)
    assert (tally.missing, tally.is_complete) == (1, False)
    assert ids(tally) == ["M19", "M1", "M1"]
    assert "role admin" in str(tally.findings[0].words)
    officer = replace(approval_of("officer1", UNPUBLISHED), role="admin")
    complete = add(tally, [("officer.json", a_copy(UNPUBLISHED, [officer]))])
    assert complete.is_complete
    assert "M19" not in ids(complete)


@pytest.mark.parametrize(
    ("needed", "roles", "persons", "expected_text"),
    [
        (2, (), (), "Approvals counted: 1. Approvals needed: 2"),
        (1, ("admin",), ("Ann",), "Approvals from Ann and from a user with the role admin"),
        (1, (), ("Ann", "Bea"), "An approval from Ann, Bea"),
    ],
)
def test_merging_incomplete_tally_is_refused_unless_partial_is_requested(
    needed, roles, persons, expected_text
):
    policy = Policy(needed, frozenset(roles), frozenset(persons))
    tally = a_tally(signed("user1"), policy=policy)
    with pytest.raises(RefusedError, match=expected_text):
        merged(tally, at_most_needed=True)
    assert names(merged(tally, at_most_needed=True, is_partial=True)) == ["user1"]


def test_tally_rejects_invalid_quorum_and_duplicate_approvers():
    tally = a_tally(signed("user1"))
    assert add(tally, [("1.json", signed("user1"))]) is tally
    with pytest.raises(ValueError, match="is unknown"):
        a_tally(policy=Policy())
    for needed in (0, -1, 1025):
        with pytest.raises(ValueError, match="1 to 1024"):
            Policy(needed)
    with pytest.raises(ValueError, match="duplicate user name"):
        count(ORIGINAL, [], [Approver("user1"), Approver("USER1")], TWO, no_idea)


MAX_APPROVERS = 1024


def max_approvers():
    """Return as many approvers as a cluster can have, and their keys."""
    keys = [Key(f"user{number}") for number in range(MAX_APPROVERS)]
    return [a_voter(key.name, key) for key in keys], keys


def test_1024_approvals_are_counted_and_each_is_verified_only_once():
    voters, keys = max_approvers()
    everybody = replace(ORIGINAL, approvals=tuple(approval_of(key.name) for key in keys))
    tally = a_tally(everybody, voters=voters, policy=Policy(MAX_APPROVERS))
    assert tally.is_complete
    assert merged(tally, at_most_needed=True).approvals == everybody.approvals
    tally = add(tally, [(f"more {at}", signed(f"user{at % 2 + 1}")) for at in range(2000)])
    assert {key.asked for key in keys} == {1}
    assert ids(tally).count("M2") == 2000


@pytest.mark.long
def test_forged_signatures_cause_bounded_work_and_do_not_block_valid_ones():
    asked, (voters, keys) = [], max_approvers()
    file = replace(
        ORIGINAL, approvals=tuple(forged("user0", str(at)) for at in range(MAX_APPROVERS))
    )
    tally = a_tally(file, voters=voters, diagnose=lambda *about: asked.append(about))
    assert tally.votes == ()
    assert ids(tally) == ["M14"] * MAX_APPROVERS
    assert (len(asked), keys[0].asked) == (MAX_EXAMINED, MAX_APPROVERS)
    assert {key.asked for key in keys[1:]} == {MAX_EXAMINED}
    assert add(tally, [("good", signed("user1", "user2"))]).is_complete


def test_role_for_returns_approving_role_of_each_service():
    assert {role_for(service) for service in ("user", "quorum", "cluster")} == {ADMIN}
    assert {role_for(service) for service in ("key-usage", "key-management")} == {CRYPTO_USER}
    assert role_for("registration") is None


def approver_status(tally, username):
    (match,) = (
        candidate
        for candidate in tally.approver_statuses
        if candidate.voter.username == username
    )
    return match.state, match.why and str(match.why)


# --- Files that are not signed copies of this token ---


def test_unreadable_and_unsigned_files_are_reported_and_others_still_count():
    with pytest.raises(TokenFileError) as refused:
        parse(b"{")
    tally = a_tally(("torn.json", refused.value), ORIGINAL, signed("user1", "user2"))
    torn, unsigned = the(tally, "M4"), the(tally, "M3")
    assert (torn.file, "truncated" in str(torn.words)) == ("torn.json", True)
    assert (unsigned.file, unsigned.username, unsigned.verdict) == ("2.json", None, DOUBT)
    assert "not signed" in str(unsigned.words)
    assert (tally.is_complete, tally.verdict) == (True, DOUBT)


OTHER = a_service_token(service="user", requester="officer1")
STOPPING = {
    "M5 service code 3, key 0x0, requested by officer1 at 2026-03-14T11:59:00Z": OTHER,
    "M5 service code 5, key 0x220d, requested by user1": signed("user1", token=OTHER),
    "M5 content cannot be decoded": a_service_token(data=b"new layout"),
    "M5 at no time": a_service_token(issued_at=2**63),
    "M5 different approval data": replace(signed("user1"), approval_data=b"x"),
    "M5 a different digest": replace(signed("user1"), digest=bytes(32)),
    "M6 is a key registration": a_registration_token(),
    "M6 entry 1 approves service user for user1": a_registration_token(service_code=3),
    "M6 the signer's MFA": a_login_token(),
}


@pytest.mark.parametrize("case", STOPPING)
def test_file_for_another_token_causes_a_stop_and_is_not_counted(case):
    check_id, _, message = case.partition(" ")
    tally = a_tally(("other.json", STOPPING[case]))
    (finding,) = tally.findings
    assert (finding.check_id, finding.verdict, finding.file) == (
        check_id,
        Verdict.STOP,
        "other.json",
    )
    assert message in str(finding.words)
    assert (tally.votes, tally.missing) == ((), 2)


def test_approvals_count_with_a_warning_if_unverified_metadata_was_changed():
    tally = a_tally(
        replace(signed("user1"), key_reference="0x99", service="key-management"),
        replace(signed("user2"), key_reference=None),
    )
    messages = [str(finding.words) for finding in tally.findings if finding.check_id == "M7"]
    assert "claims key 0x99, but the original claims 0x000000000000220d" in messages[0]
    assert "claims service key-management, but the original is for key-usage" in messages[1]
    assert "claims key none" in messages[2]
    assert (tally.is_complete, tally.verdict) == (True, DOUBT)


PUBLISHED = [
    parse(sample(f"user-service.{name}.json"))
    for name in ("user-management", "unsigned", "no-service")
]


@pytest.mark.parametrize("original", PUBLISHED, ids=range(3))
def test_service_name_variants_are_treated_as_same_service(original):
    for copy in PUBLISHED:
        file = a_copy(copy, [replace(approval_of("officer1", copy), role="admin")])
        admin = a_voter("officer1", role="admin")
        tally = a_tally(file, original=original, voters=[admin], policy=Policy(needed=1))
        assert ids(tally) == ["M1"]
        merged_file = merged(tally, at_most_needed=True)
        assert merged_file == replace(original, approvals=tally.approvals)
    file = a_copy(replace(original, service="Key_Usage"), [approval_of("user1", original)])
    tally = a_tally(file, original=original)
    message = "claims service Key_Usage, but the original is for user"
    assert message in str(the(tally, "M7").words)
    assert "a user with the role admin" in str(the(tally, "M10").words)


def test_differing_unknown_fields_are_reported_but_field_order_is_not():
    version, service = '"version":null', '"service":null'
    reordered = ORIGINAL.frame.replace(f"{version},{service}", f"{service},{version}")
    assert reordered != ORIGINAL.frame
    frames = {"user1": reordered, "user2": ORIGINAL.frame.replace("{", '{"note":"hurry",', 1)}
    tally = a_tally(*(replace(signed(name), frame=frame) for name, frame in frames.items()))
    assert (the(tally, "M7").file, ids(tally)) == ("2.json", ["M1", "M1", "M7"])
    assert tally.is_complete


# --- Approvals that do not count ---


def as_admin(username):
    return a_copy(ORIGINAL, [replace(approval_of(username), role="admin")])


def mistaken(kind):
    """Return keyword arguments with a ``diagnose`` function that reports ``kind``."""
    return {"diagnose": lambda *_asked: SigningMistake(kind, say("So it was."))}


FORGED = a_copy(ORIGINAL, [forged("user1")])
ONE_KEY = [a_voter(name, Key("shared")) for name in ("user1", "user2")]
ANN = [a_voter("user1", person="Ann"), a_voter("user2", person="Ann"), VOTERS[2]]
ONCE = Policy(2, one_vote_a_person=True)
NOT_COUNTED = {
    "M8 user9: not in the roster": (signed("user9"), {}),
    "M9 user1: No public key is known for user1": (
        signed("user1"),
        {"voters": [Approver("user1")]},
    ),
    "M10 user1: the role admin and the roster gives crypto-user": (as_admin("user1"), {}),
    "M10 officer1: a user with the role crypto-user": (
        as_admin("officer1"),
        {"voters": [a_voter("officer1", role="admin")]},
    ),
    "M11 user3: made with the key of user2": (signed("user3", key="user2"), {}),
    "M11 user9: made with the key of user2": (signed("user9", key="user2"), {}),
    "M11 user9: the key of user2": (
        signed("user9", key="user2"),
        {"voters": [*VOTERS, Approver("user9")]},
    ),
    "M12 user1: does not count. So it was.": (FORGED, mistaken(MistakeKind.OTHER_DIGEST)),
    "M13 user1: does not count. So it was.": (FORGED, mistaken(MistakeKind.HASHED_TWICE)),
    "M13 user1: So it was.": (FORGED, mistaken(MistakeKind.PSS)),
    "M14 user1: does not count. So it was.": (FORGED, mistaken(MistakeKind.OTHER_KEY)),
    "M14 user1: does not verify with the roster's key": (FORGED, {}),
    "M15 user3: under both user3 and user2": (
        a_copy(signed("user2"), [approval_of("user3", key="user2")]),
        {},
    ),
    "M15 user2: the same key in the roster": (
        signed("user1", "user2", key="shared"),
        {"voters": ONE_KEY},
    ),
    "M16 user2: the same person as user1": (
        signed("user1", "user2"),
        {"voters": ANN, "policy": ONCE},
    ),
    "M18 user1: the key is not shared with them": (
        signed("user1"),
        {"voters": [a_voter("user1", has_key=False)]},
    ),
}


@pytest.mark.parametrize("case", NOT_COUNTED)
def test_approval_that_is_not_counted_has_a_finding_that_gives_the_reason(case):
    about, _, message = case.partition(": ")
    check_id, username = about.split()
    file, given = NOT_COUNTED[case]
    tally = a_tally(file, **given)
    finding = the(tally, check_id)
    assert (finding.verdict, finding.username) == (DOUBT, username)
    assert message in str(finding.words)
    assert username not in names(tally)
    if username in [approver_seat.voter.username for approver_seat in tally.approver_statuses]:
        state, why = approver_status(tally, username)
        assert state is ApprovalState.REFUSED
        assert why in [
            str(other.words) for other in tally.findings if other.username == username
        ]


def test_invalid_approval_does_not_block_valid_ones_from_the_same_or_other_users():
    tally = a_tally(FORGED, signed("user2"), signed("user3"), diagnose=hashed_twice)
    assert (ids(tally), tally.is_complete) == (["M13", "M1", "M1"], True)
    assert tally.verdict is DOUBT
    for bad, check_id in ((FORGED, "M14"), (as_admin("user1"), "M10")):
        tally = a_tally(bad, signed("user1"))
        assert ids(tally) == [check_id, "M1"]
        assert approver_status(tally, "user1") == (ApprovalState.APPROVED, None)
        assert approver_status(tally, "user2") == (ApprovalState.WAITING, None)


def test_approval_counts_even_if_the_approvers_role_or_key_access_or_name_is_unknown():
    for known in ({"role": None}, {"has_key": None}, {"has_key": True}):
        assert ids(a_tally(signed("user1"), voters=[a_voter("user1", **known)])) == ["M1"]
    file = signed("user1", "user2")
    # Users without a known person count separately.
    assert a_tally(file, policy=ONCE).is_complete
    assert a_tally(file, voters=ANN).is_complete


def test_person_with_two_accounts_is_counted_under_the_one_with_the_required_role():
    voters = [a_voter("user1", person="Ann"), a_voter("user2", person="Ann", role="auditor")]
    policy = Policy(1, frozenset({"auditor"}), one_vote_a_person=True)
    plain = [replace(approval_of(name, UNPUBLISHED), role=None) for name in ("user1", "user2")]
    tally = a_tally(
        a_copy(UNPUBLISHED, plain), original=UNPUBLISHED, voters=voters, policy=policy
    )
    assert names(tally) == ["user2"]
    assert tally.is_complete


def test_requester_approval_is_ignored_if_policy_excludes_requester():
    policy = Policy(2, excludes_requester=True)
    tally = a_tally(signed("user1", "user2", "user3"), voters=ANN, policy=policy)
    # Ann is the requester, whichever user she signs as.
    assert ids(tally) == ["M1", "M17", "M17"]
    assert names(tally) == ["user3"]
    unread = a_service_token(service="key-usage", data=b"new layout")
    tally = a_tally(signed("user3", token=unread), original=unread, policy=policy)
    assert ids(tally) == ["M20", "M1"]  # The requester cannot be decoded.
    assert tally.verdict is DOUBT


def test_control_characters_in_user_names_are_escaped():
    message = str(the(a_tally(a_copy(ORIGINAL, [forged("eve\x1b[2J\u202e")])), "M8").words)
    assert "\x1b" not in message
    assert r"eve\u{1b}" in message


ANNS = {"user1": "Ann", "user2": "Ann", "user3": "Bea"}
NAMES = ("user1", "USER1", "user2", "user3", "user4", "nobody")
EVERYBODY = (
    *(a_voter(name, person=person) for name, person in ANNS.items()),
    a_voter("user4", Key("user3")),  # Another user with the same key.
    a_voter("user5", has_key=False),
)
SIGNING = {key: Key(key).sign(ORIGINAL.digest) for key in ("user1", "user2", "user3", "wrong")}

approvals = st.builds(
    an_approval,
    st.sampled_from((*NAMES, "user5")),
    st.sampled_from(("crypto-user", "admin", None)),
    st.sampled_from(tuple(SIGNING.values())),
)
copies = st.lists(approvals, max_size=4).map(
    lambda given: replace(ORIGINAL, approvals=tuple(given))
)
claiming = st.builds(
    lambda token, key: replace(token, key_reference=key), copies, st.sampled_from(("0x1", None))
)
ERROR = TokenFileError(say("No"), say("It is torn."), say("Ask."))
OTHERS = (a_service_token(), a_registration_token(), a_login_token(), ERROR)
submitted_files = st.tuples(
    st.sampled_from(("a", "b", "c")), st.one_of(copies, claiming, st.sampled_from(OTHERS))
)
policies = st.builds(
    Policy,
    st.integers(1, 3),
    required_roles=st.sampled_from((frozenset(), frozenset({"crypto-user"}))),
    required_persons=st.sampled_from((frozenset(), frozenset({"Bea"}))),
    excludes_requester=st.booleans(),
    one_vote_a_person=st.booleans(),
)
file_lists = st.lists(submitted_files, max_size=6)


def counted(files, policy):
    return count(ORIGINAL, files, EVERYBODY, policy, hashed_twice)


@given(file_lists, policies, st.integers(0, 6), st.data())
@settings(max_examples=30)
def test_tally_does_not_depend_on_order_batching_or_repetition_of_files(
    files, policy, at, data
):
    shuffled = data.draw(st.permutations(files + files[:2]))
    tally = counted(shuffled[:at], policy)
    for file in shuffled[at:]:
        tally = add(tally, [file])
    assert tally == counted(files, policy)
    assert add(tally, files) == tally


@given(file_lists, policies)
@settings(max_examples=50)
def test_only_verified_signatures_are_merged_for_any_input(files, policy):
    tally = counted(files, policy)
    token = merged(tally, at_most_needed=False, is_partial=True)

    keys = {voter.name: voter.verify for voter in EVERYBODY}
    for approval in token.approvals:
        assert keys[approval.username](ORIGINAL.digest, approval.signature)
    users = [approval.username for approval in token.approvals]
    assert len(set(users)) == len(users)
    assert len({approval.signature for approval in token.approvals}) == len(users)
    assert "user5" not in users
    assert replace(token, approvals=()) == ORIGINAL
    if policy.one_vote_a_person:
        assert not {"user1", "user2"} <= set(users)
    if policy.excludes_requester:
        # user1 is the requester, and both users are Ann.
        assert not {"user1", "user2"} & set(users)


@given(file_lists, policies)
@settings(max_examples=50)
def test_minimal_merge_of_complete_tally_is_complete_when_recounted(files, policy):
    tally = counted(files, policy)
    if tally.is_complete:
        fewest = merged(tally, at_most_needed=True)
        demands = len(policy.required_roles) + len(policy.required_persons)
        assert tally.needed <= len(fewest.approvals) <= max(tally.needed, demands)
        again = counted([("merged", fewest)], policy)
        assert again.is_complete
        assert worst_verdict(again.findings) is Verdict.GOOD
        assert merged(again, at_most_needed=True) == fewest


@given(file_lists, policies)
def test_tally_findings_and_approver_states_match_the_submitted_approvals(files, policy):
    tally = counted(files, policy)

    submitted = {
        (file, approval.username)
        for file, token in files
        if not isinstance(token, TokenFileError)
        and getattr(token, "digest", b"") == ORIGINAL.digest
        for approval in token.approvals
    }
    reported = {
        (finding.file, finding.username) for finding in tally.findings if finding.username
    }
    assert reported == submitted
    approved = {
        s.voter.name for s in tally.approver_statuses if s.state is ApprovalState.APPROVED
    }
    assert approved == {vote.voter.name for vote in tally.votes}
    assert all(
        (approver_status.why is None) == (approver_status.state is not ApprovalState.REFUSED)
        for approver_status in tally.approver_statuses
    )
