# SPDX-License-Identifier: Apache-2.0
"""Tests for the comparison of a cluster's keys and users with the remembered ones."""

from dataclasses import astuple, replace

import pytest

from approver_gui.flows.cluster.cluster_comparison import (
    ClusterComparison,
    compare,
    earlier_hsms,
)
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.keys.team.policy import PolicyStep
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.tokens.sheet import SheetCluster
from tests.builders import NOW
from tests.flows.ceremony.cluster_states import a_user
from tests.hsm.approvers import key_of
from tests.tokens.policies import a_policy_token


@pytest.mark.parametrize(
    ("keys", "has_key", "other_keys"),
    [
        ({}, False, ()),
        ({"0x1": "aa"}, True, ()),
        ({"0x9": "aa"}, True, ()),  # A restore can change the reference.
        ({"0x9": "cc"}, False, ()),
        ({"0x2": "cc", "0x1": "dd"}, False, ("0x1", "0x2")),
        ({"0x1": "aa", "0x2": "cc"}, True, ("0x2",)),
    ],
)
def test_keys_are_compared_by_fingerprint_and_reference(keys, has_key, other_keys):
    comparison = compare({"0x1": "aa", "0x2": "bb"}, keys, (), (), ())
    assert astuple(comparison) == (has_key, other_keys, (), ())


@pytest.mark.parametrize(
    ("remembered", "roster", "users", "missing", "added"),
    [
        ("ab", "", "ab", "", ""),
        ("cba", "", "aed", "bc", "de"),
        ("ab", "cz", "abc", "", ""),  # The roster expects c, and z has not been created yet.
        ("", "ab", "ac", "b", ""),  # An earlier version remembered only the roster.
        ("ab", "ab", "", "", ""),  # The cluster did not list its users.
    ],
)
def test_users_are_compared_with_memory_and_roster(remembered, roster, users, missing, added):
    comparison = compare({}, {}, [*remembered], [*roster], [*users])
    assert astuple(comparison) == (False, (), tuple(missing), tuple(added))


USERS_DIFFER = (
    "Its users differ (missing: {}; new: {}), and no remembered key could be compared."
)


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({}, None),
        ({"has_key": True, "other_keys": ("0x1",), "missing_users": ("a",)}, None),
        (
            {"other_keys": ("0x1", "0x2"), "added_users": ("a",)},
            "It has another public key for 0x1, 0x2.",
        ),
        ({"missing_users": ("a", "b")}, USERS_DIFFER.format("a, b", "none")),
        ({"added_users": ("c",)}, USERS_DIFFER.format("none", "c")),
    ],
)
def test_difference_is_the_strongest_evidence(fields, message):
    difference = ClusterComparison(**fields).difference
    assert (difference and str(difference)) == message


@pytest.mark.parametrize(
    ("approvers", "users", "has_history", "hsms"),
    [
        ("user1 user2", "User1 user2", True, ("latest",)),
        ("user1", "user1 user2", True, ("latest",)),
        ("user1 user2", "user1 keyless", True, ()),
        ("", "user1 keyless", True, ()),
        ("user1", "user1", False, ()),
    ],
)
def test_hsms_of_the_policy_count_if_all_approvers_exist(approvers, users, has_history, hsms):
    clusters = (SheetCluster("Payments", "", (it,)) for it in ("first", "second", "latest"))
    steps = tuple(PolicyStep(a_policy_token(cluster=cluster)) for cluster in clusters)
    members = (RosterUser(name, key=key_of(name).public) for name in approvers.split())
    roster = Roster((*members, RosterUser("keyless")))
    state = ClusterState(NOW, users=tuple(map(a_user, users.split())))
    assert earlier_hsms(replace(roster, steps=steps) if has_history else roster, state) == hsms
