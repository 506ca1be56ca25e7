# SPDX-License-Identifier: Apache-2.0
"""A draft plan's defaults, problems, warnings, cost and prerequisites."""

import re
from dataclasses import replace
from decimal import Decimal
from itertools import product

import pytest

from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.cost import Price
from approver_gui.features.setup.planning.draft import (
    ONE_ADMIN_REASON,
    PROPOSALS,
    AuthoritySource,
    ClusterLocation,
    quorum_choices,
)
from approver_gui.features.setup.planning.review import (
    advice,
    estimate,
    name_problem,
    needs,
    problems,
)
from approver_gui.flows.ceremony.operations.kinds import KeyKind, require_possible
from approver_gui.hsm.types import Role
from approver_gui.keys.algorithms import ClusterMode
from approver_gui.payloads.formats import Purpose
from tests.features.setup.plans import a_draft, an_aws_draft


def titles(remarks):
    return [str(remark.title) for remark in remarks]


def test_new_draft_has_only_admin_and_asks_for_crypto_users(tmp_path):
    draft = a_draft(tmp_path, users=0)
    assert (draft.admins, draft.crypto_users) == (("admin",), ())
    assert titles(problems(draft)) == ["No crypto users"]
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize("purpose", PROPOSALS)
def test_defaults_are_valid_for_every_purpose(tmp_path, purpose):
    for draft in (a_draft(tmp_path), an_aws_draft(tmp_path)):
        chosen = draft.with_purpose(purpose)
        plan = chosen.plan()
        assert problems(chosen) == plan.cluster_config.problems() == ()
        assert (plan.purpose, plan.cluster_config.key.label) == (
            purpose,
            PROPOSALS[purpose].label,
        )
        assert (plan.rehearse, plan.requires_sheet, plan.rejection_blocks) == (True,) * 3
        assert not plan.cluster_config.key.destroyable


def test_purpose_keeps_a_label_and_key_type_that_the_user_chose(tmp_path):
    draft = a_draft(tmp_path, label="ours", kind=KeyKind.P521).with_purpose(Purpose.RELEASES)
    assert (draft.label, draft.kind) == ("ours", KeyKind.P521)


def test_admin_quorum_follows_the_number_of_admins(tmp_path):
    one = a_draft(tmp_path)
    assert (one.config().admin_quorum, one.config().declined) == (None, ONE_ADMIN_REASON)
    assert "reset every password and then approve alone" in str(advice(one)[0].text)
    two = one.with_person("Sam", Role.ADMIN)
    assert (two.config().admin_quorum, two.config().declined) == (2, "")
    assert titles(advice(two)) == ["No spare admin", "Only 1 spare crypto user"]
    assert two.without_person("sam", Role.ADMIN) == one
    declined = two.with_admin_quorum(0)
    assert titles(problems(declined)) == ["No reason for omitting the admin quorum"]
    assert not replace(declined, reason="A test").with_person("kim", Role.ADMIN).admin_quorum


@pytest.mark.parametrize(("shares", "expected"), [(64, []), (65, ["Too many users"])])
def test_new_key_can_be_shared_with_at_most_64_users(tmp_path, shares, expected):
    assert titles(problems(a_draft(tmp_path, users=shares + 1))) == expected


def test_removing_the_owner_makes_the_next_user_the_owner(tmp_path):
    key = a_draft(tmp_path).without_person("user1", Role.CRYPTO_USER).config().key
    assert (key.owner, key.share_with) == ("user2", ("user3",))


@pytest.mark.parametrize(
    ("values", "title"),
    [
        ({"hsms": 1}, "A second HSM is required"),
        ({"hsms": 29}, "Invalid number of HSMs"),
        ({"region": "Frankfurt"}, "Region missing or invalid"),
        ({"profile": "a b"}, "Invalid AWS profile"),
        ({"subnets": ""}, "No subnets"),
        ({"subnets": "vpc-1"}, "Invalid subnet"),
        ({"subnets": "subnet-1 subnet-1"}, "Too many subnets"),
        ({"where": ClusterLocation.EXISTING}, "Cluster ID missing or invalid"),
        ({"where": ClusterLocation.WITHOUT_AWS, "region": ""}, "Cluster ID missing or invalid"),
        (
            {"where": ClusterLocation.EXISTING, "existing_file": "gone"},
            "Embedded cluster not found",
        ),
        ({"tool": " "}, "No path to cloudhsm-cli"),
        ({"uses_ssh": True}, "SSH destination missing or invalid"),
        ({"uses_ssh": True, "destination": "-p 22 host"}, "SSH destination missing or invalid"),
        ({"authority": AuthoritySource.EXISTING}, "Issuing CA not found"),
        ({"authority_name": "our CA"}, "Invalid CA name"),
        ({"common_name": ""}, "Invalid CA name"),
        ({"country": "Germany"}, "Invalid CA name"),
        ({"years": 51}, "Invalid validity period"),
        ({"admin_quorum": 2}, "Too few admins"),
        ({"admin_quorum": 1}, "Invalid number of approvals"),
        ({"use": 4}, "Too few crypto users"),
        ({"manage": 0}, "Invalid number of approvals"),
        ({"owner": ""}, "The key has no owner"),
        ({"label": ""}, "Invalid label"),
        ({"label": "--help"}, "Invalid label"),
        ({"kind": KeyKind.ED25519}, "Key type not available"),
        ({"registrations": "line\nbreak"}, "The plan contains an error"),
    ],
)
def test_problem_is_reported_before_the_start(tmp_path, values, title):
    assert titles(problems(an_aws_draft(tmp_path, **values))) == [title]


@pytest.mark.parametrize("role", Role)
@pytest.mark.parametrize("name", ["USER1", "admin", "app_user", "j\xfcrgen", "a" * 32, ""])
def test_unusable_name_is_a_problem_until_it_is_removed(tmp_path, name, role):
    draft = a_draft(tmp_path)
    assert name_problem(draft, name)
    added = draft.with_person(name, role)
    assert {"Invalid user name", "Duplicate user name"} & set(titles(problems(added)))
    assert added.without_person(name, role) == draft


def test_crypto_user_cannot_have_the_name_of_the_unlisted_first_admin(tmp_path):
    draft = a_draft(tmp_path)
    people = (*draft.people[1:], UserConfig("admin", Role.CRYPTO_USER))
    assert titles(problems(replace(draft, people=people))) == ["Duplicate user name"]


@pytest.mark.parametrize(
    ("kind", "mode", "hsm_type"),
    [
        (KeyKind.RSA_2048, ClusterMode.FIPS, "embedded"),
        (KeyKind.ML_DSA_44, ClusterMode.FIPS, "hsm2m.medium"),
        (KeyKind.ED25519, ClusterMode.NON_FIPS, "hsm2m.medium"),
    ],
)
def test_rehearsal_cluster_supports_the_planned_key(tmp_path, kind, mode, hsm_type):
    draft = a_draft(tmp_path, kind=kind, mode=mode)
    cluster = draft.plan().new_cluster()
    assert (problems(draft), cluster.hsm_type, cluster.mode) == ((), hsm_type, mode)


@pytest.mark.long
@pytest.mark.parametrize("role", Role)
def test_following_the_advice_always_leads_to_a_valid_plan(tmp_path, role):
    for people, needed in product(range(1, 11), range(2, 9)):
        draft = a_draft(tmp_path, users=people, admins=4).with_approvals(needed)
        if role is Role.ADMIN:
            draft = a_draft(tmp_path, users=4, admins=people).with_admin_quorum(needed)
        for review in (problems, advice):
            for remark in review(draft):
                if lower := re.search(r"require only (\d+)", str(remark.text)):
                    assert int(lower[1]) in quorum_choices(people)[1:]
                for _ in range(int(re.search(r"Add (\d+) more", str(remark.text))[1])):
                    draft = draft.with_person(f"new{len(draft.people)}", role)
            assert review(draft) == ()
        assert draft.config().problems() == ()
        require_possible(draft.config().key)


def test_key_without_approvals_has_a_warning_and_no_policy(tmp_path):
    draft = a_draft(tmp_path, users=1).with_approvals(0)
    assert (problems(draft), titles(advice(draft))[-1]) == ((), "No approvals to sign")
    assert not draft.plan().requires_sheet


def test_cost_and_prerequisites_follow_the_plan(tmp_path):
    draft, price = an_aws_draft(tmp_path, admins=2), Price(Decimal("1.50"), "EUR", "")
    assert (estimate(draft, price).per_month, estimate(draft, price).is_real) == (2190, True)
    assert [str(need.text) for need in needs(draft)] == [
        "5 people with approval keys",
        "A USB drive for tokens",
        "Another for the CA's backup",
        "AWS's and the manufacturer's root certificates",
        "The manufacturer's root fingerprint",
    ]
    assert not estimate(a_draft(tmp_path), price).is_real
    assert str(needs(a_draft(tmp_path))[0].text) == "3 people with approval keys"
