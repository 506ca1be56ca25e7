# SPDX-License-Identifier: Apache-2.0
"""Tests for policy change sheets: format, signatures and descriptions."""

import json
import re
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.errors import TokenFileError
from approver_gui.keys.team.signers import signature_of
from approver_gui.tokens import codec, operation_file, policy
from approver_gui.tokens.approval_count import count
from approver_gui.tokens.codec import digests
from approver_gui.tokens.file_matching import matching_token
from approver_gui.tokens.policy import check_change, differences, loosened, question
from approver_gui.tokens.statements import check, meaning
from approver_gui.tokens.voters import Policy
from tests.builders import ISSUED_AT, a_service_token
from tests.flows.approving.operation import a_sheet, key_token
from tests.hsm.approvers import key_of
from tests.tokens.policies import STRICT, a_change, a_policy_token, terms

RULES = Policy(3, frozenset({"admin"}), frozenset({"Ann"}), True, True, True)


def statement(token=None):
    return json.loads((token or a_policy_token()).body)


def refused(data):
    with pytest.raises(TokenFileError) as error:
        policy.parse(data)
    return str(error.value.detail)


# --- File format ---


@pytest.mark.parametrize("before", [Policy(), STRICT, RULES])
@pytest.mark.parametrize("after", [Policy(), STRICT, RULES])
def test_policy_token_round_trips_through_token_codec(before, after):
    change = a_change(before=terms(before), after=terms(after, 3, "user1"))
    token = policy.new(change)
    token = token.signed(signature_of(key_of("user1"), token))
    assert codec.parse(codec.dump(token)) == token
    assert policy.change_of(token) == change


def test_in_toto_subject_of_a_policy_change_is_the_digest_of_the_current_policy():
    fields = statement(a_policy_token(present=b"\x0f" * 32))
    assert fields["subject"] == [{"name": "policy", "digest": {"sha256": "0f" * 32}}]
    assert fields["predicateType"] == "urn:approver-gui:policy:1"
    assert fields["predicate"]["operation"] == "change-policy"


def test_operation_and_policy_sheets_are_rejected_by_each_others_parser():
    operation = operation_file.dump(operation_file.new(a_sheet(key_token())))
    assert not policy.is_policy(operation)
    assert "only version 1 of the policy change format" in refused(operation)
    with pytest.raises(TokenFileError, match="only version 1 of the operation format"):
        operation_file.parse_operation(codec.dump(a_policy_token()))


CHANGES = {
    "a token": (("subject", 0, "name"), "token", "the policy being changed"),
    "no subject": (("subject",), [], "the policy being changed"),
    "another operation": (("predicate", "operation"), "sign", "unknown operation"),
    "number nought": (("predicate", "number"), "0", "numbered from 1"),
    "a number": (("predicate", "number"), 4, "must be written as strings"),
    "a word for a flag": (("predicate", "after", "requires_sheet"), "no", "true or false"),
    "nobody to change it": (("predicate", "after", "to_change"), "0", "0 is too small"),
    "an unknown rule": (("predicate", "after", "note"), "x", "the field note is unknown"),
    "a short fingerprint": (
        ("predicate", "before", "people", 0, "sha256"),
        "ab",
        "ab has an invalid format",
    ),
    "no user name": (("predicate", "requester"), "user 1", "not a valid HSM user name"),
}


@pytest.mark.parametrize("case", CHANGES)
def test_policy_change_with_invalid_field_is_rejected(case):
    path, to, message = CHANGES[case]
    whole = statement()
    inner = whole
    for step in path[:-1]:
        inner = inner[step]
    inner[path[-1]] = to
    assert message in refused(operation_file.in_envelope(json.dumps(whole).encode(), ()))


def test_oversized_policy_change_is_rejected():
    data = operation_file.in_envelope(b" " * (policy.MAX_BODY_BYTES + 1), ())
    assert "larger than 256 KiB" in refused(data)


# --- Separation from tokens and operations ---


def test_policy_signature_does_not_verify_for_token_or_operation_sheet():
    token = a_policy_token()
    signature = signature_of(key_of("user1"), token).signature
    public = key_of("user1").public
    (digest,) = digests(token)
    assert not public.verify(digest, signature)
    sheet = operation_file.new(a_sheet(key_token()))
    assert not public.verify_sheet(operation_file.encoding(sheet.body), signature)


def test_policy_token_does_not_count_as_approval_of_service_token():
    original = a_service_token()
    assert matching_token([original], "a.json", codec.dump(a_policy_token())) is None
    tally = count(original, [("a.json", a_policy_token())], (), Policy(1), lambda *_: None)
    assert [finding.check_id for finding in tally.findings] == ["M30"]
    assert not tally.votes


# --- Descriptions and checks ---


def test_loosened_rules_are_listed_first_in_the_approval_question():
    change = a_change(after=terms(Policy(3, excludes_requester=True)))
    changes = differences(change.before, change.after)
    assert [(str(difference.message), difference.is_looser) for difference in changes] == [
        ("the operation sheet does not have to be approved", True),
        ("approvals needed: 3 instead of 2", False),
        ("the requester cannot approve", False),
    ]
    assert str(question(change)).startswith(
        "LOOSEN the approval policy of Payments: the operation sheet does not have to be"
        " approved, "
    )
    assert meaning(policy.new(change)).question == question(change)


def test_every_policy_rule_is_described_even_if_a_role_or_person_name_is_empty():
    descriptions = [str(rule) for rule in policy.rules(RULES)]
    assert descriptions[0] == "At least 3 approvals are required."
    assert descriptions[4:] == [
        "Each of these people must approve: Ann.",
        "A user in each of these roles must approve: admin.",
    ]
    nameless = Policy(required_roles=frozenset({""}), required_persons=frozenset({""}))
    assert (len(policy.rules(nameless)), policy.rules(Policy())) == (2, ())


@pytest.mark.parametrize(
    "weaker",
    [
        replace(RULES, needed=2),
        replace(RULES, needed=None),
        replace(RULES, required_roles=frozenset()),
        replace(RULES, required_persons=frozenset({"Bob"})),
        replace(RULES, excludes_requester=False),
        replace(RULES, one_vote_a_person=False),
        replace(RULES, requires_sheet=False),
    ],
)
def test_weaker_policy_counts_as_loosened_and_stricter_one_does_not(weaker):
    assert loosened(a_change(before=terms(RULES), after=terms(weaker)))
    back = loosened(a_change(before=terms(weaker), after=terms(RULES)))
    assert len(back) == ("Bob" in weaker.required_persons)


def test_new_approver_counts_as_loosened_and_removed_approver_does_not():
    few, more = terms(STRICT, 2, "user1", "user2"), terms(STRICT, 2, "user1", "user2", "user9")
    assert [*map(str, loosened(a_change(before=few, after=more)))] == [
        "user9 can now approve policy changes"
    ]
    assert not loosened(a_change(before=more, after=few))


@pytest.mark.parametrize(
    ("after", "is_loosened"),
    [
        (terms(STRICT, 2, "user1", "user2", "user9"), False),
        (terms(STRICT, 2, "user1", "user2", "user3", "user9"), True),
        (terms(STRICT, 2, "user1", "user8", "user9"), True),
        (terms(STRICT, 1, "user1", "user2", "user9"), True),
        (terms(replace(STRICT, requires_sheet=False), 2, "user1", "user2", "user9"), True),
    ],
)
def test_only_replacing_one_key_is_not_called_loosening_but_still_warns(after, is_loosened):
    change = a_change(before=terms(STRICT, 2, "user1", "user2", "user3"), after=after)
    warning = next(check_change(change, ISSUED_AT))
    assert str(question(change)).startswith("LOOSEN") is is_loosened
    assert ("LOOSENS" in str(warning.words)) is is_loosened
    assert (warning.check_id, warning.mark) == ("P1", "doubt")
    assert "Compare the words of each new key" in str(warning.words)


def test_giving_a_leavers_place_to_a_person_who_has_a_key_is_loosening():
    first, second, newcomer = terms(STRICT, 2, "user1", "user2", "user9").people
    people = (first, second, replace(newcomer, person=first.person))
    change = a_change(after=replace(terms(), people=people))
    assert str(question(change)).startswith("LOOSEN")


def test_replacing_an_account_whose_key_stays_in_the_policy_is_loosening():
    first, second, third = terms().people
    before = replace(terms(), people=(first, second, replace(first, username=third.username)))
    change = a_change(before=before, after=terms(STRICT, 2, "user1", "user2", "user9"))
    assert str(question(change)).startswith("LOOSEN")


def test_policy_differences_include_who_can_change_the_policy_and_their_quorum():
    change = a_change(after=terms(STRICT, 1, "user1", "user9"))
    assert [
        str(difference.message) for difference in differences(change.before, change.after)
    ] == [
        "changing the policy needs 1 approval instead of 2",
        "user9 can now approve policy changes",
        "user2 can no longer approve policy changes",
        "user3 can no longer approve policy changes",
    ]


@pytest.mark.parametrize(
    ("changes", "days", "expected"),
    [
        ({}, 0, {"P1": "doubt", "P2": "good"}),
        ({"after": terms(RULES)}, 0, {"P1": "good", "P2": "good"}),
        ({"after": terms(RULES)}, 7, {"P1": "good", "P2": "doubt"}),
        ({"valid_until": ISSUED_AT + timedelta(days=8)}, 0, {"P1": "doubt", "P2": "doubt"}),
    ],
)
def test_loosened_policy_or_expired_change_causes_a_warning(changes, days, expected):
    token = a_policy_token(**changes)
    checked = check(token, ISSUED_AT + timedelta(days=days), lambda *_: None)
    assert {finding.check_id: finding.mark for finding in checked} == expected


# --- Guide ---


ROOT = Path(__file__).parents[2]
PAGES = ("sheets.md", "sheets.de.md")


def page(name):
    return (ROOT / "resources" / "help" / name).read_text("utf-8")


@pytest.mark.parametrize("name", PAGES)
def test_guide_lists_every_policy_check_in_order(name):
    sources = (path.read_text("utf-8") for path in (ROOT / "approver_gui").rglob("*.py"))
    check_ids = {match for text in sources for match in re.findall(r'["(](P\d+)[")]', text)}
    documented = re.findall(r"^\| (P\d+) \|", page(name), re.MULTILINE)
    assert documented == sorted(check_ids, key=lambda check_id: int(check_id[1:]))


@pytest.mark.parametrize("name", PAGES)
def test_guide_documents_every_policy_change_field(name):
    predicate = policy.predicate(a_policy_token())
    fields = {*predicate, *predicate["after"]}
    assert {field for field in fields if f"`{field}`" not in page(name)} == set()
    assert f"`{policy.PREDICATE_TYPE}`" in page(name)
