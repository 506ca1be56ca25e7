# SPDX-License-Identifier: Apache-2.0
"""Tests for ``roster policy`` with known quorums and persons who have several accounts."""

import pytest

from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.cluster.known_keys import KeyRecord, KnownKeys
from approver_gui.flows.people.overview import people_overview
from tests.cli.console import output_of
from tests.cli.roster_console import RosterConsole
from tests.flows.cluster_harness import USERS
from tests.hsm.approvers import key_of

SIGNS, CHANGES = "to sign alone with k", "to change the approval policy alone"


@pytest.fixture
def env(console, tmp_path):
    return RosterConsole(console, tmp_path)


def note_key(env, quorum):
    users = frozenset(USERS[:1]), frozenset(USERS[1:])
    key = KeyRecord("0x1", "k", *users, quorum, quorum, env.console.clock())
    return env.recognition.known_keys.update(lambda _known: KnownKeys((key,)))


@pytest.mark.parametrize(
    ("other", "key", "quorum", "options", "expected"),
    [
        ("admin/admin", "admin", 2, (), [CHANGES]),
        ("admin/admin", "user2", 2, (), []),
        ("admin/admin", "admin", 2, ("--count", "persons"), []),
        ("admin/admin", "admin", 2, ("--person", "Person user1"), []),
        ("crypto-user/user3", "user3", 2, (), [SIGNS, CHANGES]),
        ("crypto-user/user3", "user2", 2, (), [SIGNS]),
        ("crypto-user/user3", "user3", 3, (), []),
    ],
)
def test_command_and_tab_warn_if_one_person_has_enough_keys(
    env, other, key, quorum, options, expected
):
    known = note_key(env, quorum)
    env.keep(env.stored_roster.with_key(other, key_of(key).public, "Person user2"))
    env.policy("change", "--sheet", "required", *options)
    shown = env.policy("show")
    assert "user2 (Person user2)" in shown.out
    warnings = people_overview(SignedOut(), env.stored_roster, known).warnings
    for text in output_of(shown), " ".join(map(str, warnings)):
        assert [it for it in (SIGNS, CHANGES) if it in text] == expected


def test_unapproved_name_is_not_shown_as_approved_and_hides_no_warning(env):
    env.keep(env.stored_roster.with_key("admin/admin", key_of("admin").public, "Person user2"))
    env.policy("change", "--sheet", "required")
    env.keep(env.stored_roster.with_key("admin/admin", key_of("admin").public, "Bob"))
    shown = env.policy("show")
    assert "admin (Person user2)" in shown.out
    assert CHANGES in output_of(shown)


@pytest.mark.parametrize(("quorum", "needed"), [(2, 2), (3, 3), (8, 6)])
def test_next_change_needs_the_known_quorum_as_far_as_it_can_be_met(env, quorum, needed):
    note_key(env, quorum)
    assert env.policy("change", "--need", "2", "--json").json["needed"] == needed


def test_known_quorum_does_not_prevent_a_later_change_with_fewer_users(env, tmp_path):
    note_key(env, 6)
    env.policy("change", "--sheet", "required")
    ended = env.policy("change", "--without", "user3", "--as", "user1", "--out", tmp_path / "c")
    assert ended.code == 0, ended.err
