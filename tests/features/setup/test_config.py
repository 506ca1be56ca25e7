# SPDX-License-Identifier: Apache-2.0
"""Tests for storing, parsing and validating a cluster's configuration."""

import json
from dataclasses import replace

import pytest

from approver_gui.errors import FileAccessError
from approver_gui.features.setup.config import ClusterConfig, UserConfig, dump, parse
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.hsm.types import Role
from tests.features.setup.harness import suggestion

USERS = tuple(UserConfig(f"user{n}", Role.CRYPTO_USER) for n in range(1, 5))
ADMINS = tuple(UserConfig(name, Role.ADMIN) for name in ("admin", "officer1", "officer2"))
KEY = NewKeyConfig("user1", "release-key", KeyKind.P256, ("user2", "user3", "user4"))
FULL = ClusterConfig((*ADMINS, *USERS), admin_quorum=2, key=KEY)


@pytest.mark.parametrize(
    "config",
    [
        ClusterConfig(),
        suggestion(),
        FULL,
        ClusterConfig(declined='because "we" said so: \u00e4'),
    ],
)
def test_config_survives_dump_and_parse(config: ClusterConfig):
    assert parse(dump(config)) == config


def test_user_names_are_lower_cased_but_labels_are_not():
    assert UserConfig("User1", Role.ADMIN).username == "user1"
    key = NewKeyConfig("User1", "Label", share_with=("User2",))
    assert (key.owner, key.share_with, key.label) == ("user1", ("user2",), "Label")


NAMES = tuple(f"user_{number}" for number in range(251))
MANY = tuple(UserConfig(name, Role.CRYPTO_USER) for name in NAMES)


@pytest.mark.parametrize(
    ("config", "message"),
    [
        (
            replace(FULL, users=(*FULL.users, UserConfig("a b", Role.ADMIN))),
            "underscores. Found: a b",
        ),
        (replace(FULL, users=(*FULL.users, USERS[0])), "listed twice"),
        (replace(FULL, admin_quorum=9), "from 2 to 8"),
        (replace(FULL, admin_quorum=1), "from 2 to 8"),
        (replace(FULL, admin_quorum=4), "locked permanently"),
        (replace(FULL, key=replace(KEY, owner="user9")), "user9"),
        (replace(FULL, key=replace(KEY, share_with=("user1",))), "listed twice"),
        (replace(FULL, key=replace(KEY, label="")), "label"),
        (replace(FULL, key=replace(KEY, label="a\nb")), "label"),
        (replace(FULL, key=replace(KEY, use=0)), "from 2 to 8"),
        (replace(FULL, key=replace(KEY, use=5)), "users who own or share it is 4"),
        (replace(FULL, users=MANY), "at most 250 users"),
        (replace(FULL, key=replace(KEY, share_with=NAMES[:65])), "with at most 64 users"),
    ],
)
def test_invalid_config_reports_problem(config: ClusterConfig, message: str):
    problems = config.problems()
    assert message in " ".join(map(str, problems))


def test_config_requires_key_registration_only_from_users_who_approve():
    assert FULL.to_register == (*ADMINS, *USERS)
    assert replace(FULL, admin_quorum=None).to_register == USERS
    assert ClusterConfig((*ADMINS, *USERS)).to_register == ()
    assert ClusterConfig(USERS).admins == (UserConfig(FIRST_ADMIN, Role.ADMIN),)
    assert FULL.admins == ADMINS


GOOD = json.loads(dump(FULL))


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"[]",
        b"\xff\xfe",
        b"{" * 5000,
        {"version": 2},
        {"more": 1},
        {"users": GOOD["users"] * 80},
        {"users": [{"username": "a", "role": "appliance"}]},
        {"admin_quorum": True},
        {"admin_quorum": 99},
        {"declined": "x" * 501},
        {"key": {**GOOD["key"], "kind": "dsa"}},
        {"key": {**GOOD["key"], "use": -1}},
        {"key": {**GOOD["key"], "share_with": "user2"}},
        {"key": {**GOOD["key"], "share_with": ["x" * 32]}},
        {"key": {**GOOD["key"], "share_with": ["x"] * 251}},
        {"key": {**GOOD["key"], "owner": "x" * 32}},
        {"key": {**GOOD["key"], "label": "x" * 128}},
    ],
)
def test_malformed_config_file_is_rejected(data):
    changed = json.dumps({**GOOD, **data}).encode() if isinstance(data, dict) else data
    with pytest.raises(FileAccessError):
        parse(changed)
