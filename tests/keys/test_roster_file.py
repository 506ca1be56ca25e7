# SPDX-License-Identifier: Apache-2.0
"""Tests that roster files round-trip and that invalid files raise RosterError."""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.errors import KeyStoreError
from approver_gui.keys.team.roster import (
    MAX_FILE_BYTES,
    MAX_USERS,
    KeyUsers,
    Roster,
    RosterError,
    RosterUser,
    dump,
    parse,
    plain_roster,
)
from approver_gui.tokens.voters import Policy
from tests.keys.stand_ins import a_key, another_key

names = st.from_regex(r"[a-z0-9_]{1,31}", fullmatch=True)
groups = st.frozensets(names, max_size=3)
times = st.integers(0, 2**35).map(
    lambda seconds: datetime(1970, 1, 1, tzinfo=UTC) + timedelta(seconds=seconds)
)
members = st.builds(
    RosterUser,
    names,
    st.sampled_from(("admin", "crypto-user", "inconsistent", "")),
    st.text(max_size=255),
    st.sampled_from((None, a_key().public, another_key().public)),
    st.none() | times,
    st.none() | st.booleans(),
)
shares = st.builds(KeyUsers, st.integers(0, 2**64 - 1).map(hex), groups, groups)
persons = st.frozensets(st.text(max_size=9), max_size=3)
policies = st.builds(
    Policy, st.none() | st.integers(1, 1024), persons, persons, st.booleans(), st.booleans()
)
rosters = st.builds(
    Roster,
    st.lists(members, max_size=5, unique_by=lambda member: member.user_id).map(tuple),
    st.lists(shares, max_size=3).map(
        lambda some: {int(share.key_reference, 16): share for share in some}
    ),
    policies,
)
AT = datetime(2026, 3, 14, 12, 0, tzinfo=UTC)
FULL = Roster(
    (RosterUser("user1", "crypto-user", "Ann", a_key().public, AT, is_registered=True),),
    {0x220D: KeyUsers("0x220d", frozenset({"user1"}), frozenset({"user2"}))},
    Policy(2),
)


def fields():
    return json.loads(dump(FULL))


def changed(*path, to):
    """Return the full roster file with the field at ``path`` set to ``to``.

    If ``to`` is ``...``, the field is removed.
    """
    whole = fields()
    inner = whole
    for step in path[:-1]:
        inner = inner[step]
    if to is ...:
        del inner[path[-1]]
    else:
        inner[path[-1]] = to
    return json.dumps(whole).encode()


def refused(data):
    with pytest.raises(RosterError) as error:
        parse(data)
    return str(error.value.detail)


@pytest.mark.long
@given(rosters)
@settings(max_examples=60)
def test_roster_round_trips_through_dump_and_parse(roster):
    assert parse(dump(roster)) == roster
    assert dump(parse(dump(roster))) == dump(roster)


def test_roster_file_uses_format_2_only_if_the_policy_requires_sheets():
    whole = fields()
    assert whole["format"] == "approver-gui/roster/1"
    assert whole["users"][0]["key"].startswith("-----BEGIN PUBLIC KEY-----\n")
    assert whole["users"][0]["proven_at"] == "2026-03-14T12:00:00Z"
    assert whole["policy"]["needed"] == 2
    strict = replace(FULL, policy=replace(FULL.policy, requires_sheet=True))
    whole = json.loads(dump(strict))
    assert whole["format"] == "approver-gui/roster/2"
    assert whole["policy"]["requires_sheet"] is True
    assert parse(dump(strict)) == strict
    older = {**whole, "format": "approver-gui/roster/1"}
    with pytest.raises(RosterError, match="requires_sheet is unknown"):
        parse(json.dumps(older).encode())


def test_user_names_and_known_roles_ignore_case_and_surrounding_spaces():
    assert parse(changed("users", 0, "username", to=" USER1 ")) == FULL
    role = fields()["users"][0]["role"]
    assert parse(changed("users", 0, "role", to=f" {role.upper()} ")) == FULL
    assert parse(changed("users", 0, "role", to="Lead")).members[0].role == "Lead"


CHANGES = {
    "another format": (
        ("format",),
        "approver-gui/roster/4",
        "roster/1 to approver-gui/roster/3",
    ),
    "nothing but a format": (("users",), ..., "roster: the field users is missing"),
    "no format": (("format",), ..., "roster: the field format is missing"),
    "an unknown field": (("note",), "x", "roster: the field note is unknown"),
    "a user without a role": (("users", 0, "role"), ..., "the field role is missing"),
    "no list": (("users",), {}, "users: expected a JSON array"),
    "no user name": (
        ("users", 0, "username"),
        "user 1",
        "users[0]: this is not a valid HSM user name",
    ),
    "a number for a name": (
        ("users", 0, "username"),
        1,
        "users[0]: this is not a valid HSM user name",
    ),
    "a long person": (("users", 0, "person"), "x" * 256, "at most 255 characters"),
    "a number for a role": (("users", 0, "role"), 1, "users[0]: expected a string of at most"),
    "no key": (("users", 0, "key"), "PEM", "users[0]: This is not a PEM file"),
    "half a surrogate for a key": (
        ("users", 0, "key"),
        "\ud800",
        "users[0]: This is not a PEM",
    ),
    "a local time": (("users", 0, "proven_at"), "2026-03-14T12:00:00", "a time such as"),
    "a day that is none": (("users", 0, "proven_at"), "2026-02-30T12:00:00Z", "a time such as"),
    "a flag that is none": (("users", 0, "is_registered"), 1, "true or false"),
    "a label for a key": (
        ("shares", 0, "key_reference"),
        "label",
        "0x followed by hex digits",
    ),
    "owners that are no users": (("shares", 0, "owners"), ["a b"], "not a valid HSM user name"),
    "nobody needed": (("policy", "needed"), 0, "a number from 1 to 1024"),
    "too many needed": (("policy", "needed"), 1025, "a number from 1 to 1024"),
    "one role instead of a list": (("policy", "required_roles"), "admin", "a JSON array"),
    "no policy": (("policy",), None, "policy: expected a JSON object"),
}


@pytest.mark.parametrize("name", CHANGES)
def test_invalid_roster_field_is_rejected_with_its_location(name):
    path, to, message = CHANGES[name]
    assert message in refused(changed(*path, to=to))


def test_duplicate_user_or_key_is_rejected():
    user, share = fields()["users"][0], fields()["shares"][0]
    assert "a user is listed twice" in refused(changed("users", to=[user, user]))
    padded = {**share, "key_reference": "0x0220d"}
    assert "a key is listed twice" in refused(changed("shares", to=[share, padded]))


@pytest.mark.long
def test_roster_size_limit_allows_the_largest_cluster_but_nothing_larger():
    user = RosterUser("u", "crypto-user", "x" * 64, a_key().public, AT)
    one_more, *others = (replace(user, username=f"u{at}") for at in range(MAX_USERS + 1))
    users = tuple(others)
    assert parse(dump(Roster(users))) == Roster(users)
    assert "at most 1024" in refused(dump(Roster((one_more, *users))))
    everybody = frozenset(member.username for member in users)
    many = {at: KeyUsers(hex(at), everybody, everybody) for at in range(100)}
    with pytest.raises(RosterError):
        dump(Roster(users, many))


def test_non_roster_data_is_rejected():
    for data in (
        *(b"", b"[]", b"{", b"\xff", b"[" * 200_000, b" " * (MAX_FILE_BYTES + 1)),
        b'{"a": ' + b"1" * 5000 + b"}",
        b'{"format": "approver-gui/roster/1"}',
        b'{"user1": "a", "user1": "b"}',
    ):
        assert refused(data).startswith("Invalid roster: "), data[:40]


@given(
    st.binary(max_size=60)
    | st.recursive(st.none() | st.text(), st.lists).map(json.dumps).map(str.encode)
)
def test_parsing_arbitrary_input_returns_a_roster_or_raises_roster_error(data):
    try:
        result: object = parse(data)
    except KeyStoreError as error:
        result = error
    assert isinstance(result, Roster | dict | RosterError)


# --- Plain rosters ---


def test_plain_roster_maps_user_names_to_key_paths_and_enforces_size_limits():
    parsed = parse(b'\xef\xbb\xbf{"user1": "a.pem", "USER2": "/b/c.pem"}')
    assert parsed == {"user1": "a.pem", "user2": "/b/c.pem"}
    for paths, message in (
        ({"user1": "a", "USER1": "b"}, "a user is listed twice"),
        ({"user 1": "a"}, "not a valid HSM user name"),
        ({"user1": "x" * 4097}, "at most 4096"),
        ({f"u{at}": "x" for at in range(1025)}, "more than 1024"),
    ):
        assert message in refused(json.dumps(paths).encode())


def test_plain_roster_has_only_user_names_and_keys():
    roster = plain_roster({"user1": a_key().public})
    assert roster.members == (RosterUser("user1", key=a_key().public),)
    (voter,) = roster.voters("key-usage", "0x1")
    assert (voter.role, voter.person, voter.has_key) == (None, None, None)
    assert roster.policy.needed is None
