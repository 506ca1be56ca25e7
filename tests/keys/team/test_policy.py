# SPDX-License-Identifier: Apache-2.0
"""Tests for counting the approvals of a policy change.

The current policy determines which approvals count, and approvers are identified by their keys.
"""

from dataclasses import replace

import pytest

from approver_gui.keys.team.policy import PolicyStep, fault_of, votes
from approver_gui.keys.team.signers import signature_of
from approver_gui.tokens.policy import PolicyApprover, QuorumPolicy
from approver_gui.tokens.sheet import SheetSignature
from approver_gui.tokens.voters import Policy
from tests.hsm.approvers import key_of
from tests.tokens.policies import STRICT, a_policy_token, people, terms

NAMES = ("user1", "user2", "user3", "user9")
KEYS = tuple(key_of(name).public for name in NAMES)


def count_votes(before: QuorumPolicy, *signers: str, **changes: object):
    """Return the vote count for a change to this policy, signed by the named users."""
    token = a_policy_token(**{"requester": "user9", **changes, "before": before})
    return votes(token.signed(*(signature_of(key_of(name), token) for name in signers)), KEYS)


def usernames(result) -> list[str]:
    return [approver.username for approver in result.approvers]


@pytest.mark.parametrize(("count", "missing"), [(0, 2), (1, 1), (2, 0), (3, 0)])
def test_current_policy_sets_number_of_required_approvals(count, missing):
    result = count_votes(terms(STRICT, 2), *NAMES[:count])
    assert (usernames(result), result.missing) == ([*NAMES[:count]], missing)


def test_signature_from_key_outside_policy_is_not_counted():
    result = count_votes(terms(STRICT, 2), "user1", "user9")
    assert (usernames(result), result.strangers, result.missing) == (["user1"], 1, 1)


def test_duplicate_signature_counts_once_and_invalid_signature_is_not_counted():
    token = a_policy_token()
    once = signature_of(key_of("user2"), token)
    again = SheetSignature("another hint", once.signature)
    result = votes(token.signed(once, again, SheetSignature("", bytes(256))), KEYS)
    assert (usernames(result), result.strangers) == (["user2"], 1)


def test_key_shared_by_two_users_counts_as_the_approval_of_only_one_person():
    first, second = people("user1", "user2")
    twin = replace(second, fingerprint=first.fingerprint)
    policy = Policy(required_persons=frozenset({"Person user1", "Person user2"}))
    result = count_votes(QuorumPolicy(policy, 2, (first, twin)), "user1")
    assert (usernames(result), result.missing, result.unmet) == (
        ["user1"],
        1,
        ("Person user2",),
    )
    assert "the same key as user1" in str(result.refused[0][1])


@pytest.mark.parametrize("requester", ["user1", "user3"])
def test_requester_approval_is_ignored_if_policy_excludes_requester(requester):
    first, second, third = people()
    same = replace(third, person=first.person)  # one person with two HSM users
    policy = Policy(excludes_requester=True)
    result = count_votes(
        QuorumPolicy(policy, 2, (first, second, same)), "user1", "user2", requester=requester
    )
    assert (usernames(result), result.missing) == (["user2"], 1)
    assert "requested this change" in str(result.refused[0][1])


def test_person_counts_once_if_policy_allows_one_vote_per_person():
    first, second, third = people()
    same = replace(second, person=first.person)
    for policy, missing in ((Policy(one_vote_a_person=True), 1), (STRICT, 0)):
        result = count_votes(QuorumPolicy(policy, 2, (first, same, third)), "user1", "user2")
        assert result.missing == missing


def test_each_required_role_must_have_an_approver():
    admin = PolicyApprover("boss", "admin", "", key_of("user9").public.fingerprint())
    policy = Policy(required_roles=frozenset({"admin"}))
    before = QuorumPolicy(policy, 2, (*people(), admin))
    assert count_votes(before, "user1", "user2").missing == 1
    assert count_votes(before, "user1", "user9").missing == 0


def test_empty_policy_needs_no_approvals_to_change():
    assert count_votes(terms(Policy(), 2)).missing == 0


def test_change_without_a_required_person_names_that_person():
    before = terms(replace(STRICT, required_persons=frozenset({people()[2].person})), 2)
    token = a_policy_token(requester="user9", before=before)
    signed = token.signed(*(signature_of(key_of(name), token) for name in NAMES[:2]))
    fault = fault_of((PolicyStep(signed, KEYS),), before.policy)
    assert str(fault).endswith(f"lacks the approval of {people()[2].person}")
