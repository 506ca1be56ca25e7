# SPDX-License-Identifier: Apache-2.0
"""Tests for the roster: who can approve an operation, and the risk of a lockout."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta, timezone

import pytest

from approver_gui.errors import RefusedError
from approver_gui.keys.team.quorum import ClusterQuorum, Team, quorum_of
from approver_gui.keys.team.roster import ChangeKind, Roster, RosterUser, accept, changes
from approver_gui.text import to_pgp_words
from approver_gui.tokens.voters import Approver, MistakeKind, Policy
from tests.keys.stand_ins import DIGEST, a_key, another_key

KEY = "0x000000000000220d"
USERS = [
    ("admin", "admin", False),
    ("officer1", "admin", True),
    ("user1", "crypto-user", True),
    ("User2", "crypto-user", True),
    ("user3", "crypto-user", False),
    ("app_user", "internal(APPLIANCE_USER)", False),
]


def fed():
    """Return a roster as read from a cluster: user1 owns the key, user2 shares it."""
    return Roster().with_users(USERS).with_shares([(KEY, ["User1"], ["USER2", "user3"])])


def able_users(roster, service, reference):
    """Return the users whose approval the cluster would count."""
    team = Team(roster.voters(service, reference), roster.policy)
    return list(quorum_of(ClusterQuorum(service, 2), team).without_policy.names)


def test_registration_status_from_cluster_takes_precedence_over_roster():
    users = (RosterUser("user1", "crypto-user", key=a_key().public), RosterUser("user2"))
    assert able_users(Roster(users), "key-usage", None) == ["user1"]
    assert [(member.user_id, member.can_sign) for member in fed().members] == [
        ("admin/admin", False),
        ("admin/officer1", True),
        ("crypto-user/user1", True),
        ("crypto-user/user2", True),
        ("crypto-user/user3", False),
    ]


def test_with_users_keeps_known_details_and_drops_deleted_users():
    known = fed().with_key("crypto-user/user1", a_key().public, "Ann")
    again = known.with_users([("USER1", "crypto-user", False), ("user9", "crypto-user", True)])
    assert [member.username for member in again.members] == ["user1", "user9"]
    assert again.members[0] == replace(known.members[2], is_registered=False)
    assert (again.members[0].key, again.members[0].person) == (a_key().public, "Ann")


@pytest.mark.parametrize(
    ("service", "key", "able"),
    [
        ("key-usage", KEY, ["user1", "user2"]),  # with a registered key and a share
        ("user", None, ["officer1"]),
        ("unpublished", None, ["officer1", "user1", "user2"]),
    ],
)
def test_approver_eligibility_depends_on_role_key_registration_and_key_sharing(
    service, key, able
):
    assert able_users(fed(), service, key) == able


def test_key_reference_ignores_case_and_leading_zeros():
    for reference in ("0x220d", "0x220D", KEY):
        facts = {
            voter.username: voter.has_key for voter in fed().voters("key-usage", reference)
        }
        assert facts["user1"] is facts["user2"] is facts["user3"] is True
        assert facts["admin"] is False
    for reference in (None, "0x1", "no number"):
        assert {voter.has_key for voter in fed().voters("key-usage", reference)} == {None}


def test_name_used_in_two_roles_is_two_roster_members_and_each_service_counts_only_one():
    both = Roster().with_users([("sam", "admin", True), ("sam", "crypto-user", True)])
    assert [member.user_id for member in both.members] == ["admin/sam", "crypto-user/sam"]
    assert [voter.role for voter in both.voters("key-usage", None)] == ["crypto-user"]
    assert [voter.role for voter in both.voters("user", None)] == ["admin"]
    with pytest.raises(ValueError, match="twice"):
        Roster((RosterUser("user1", "admin"), RosterUser("USER1", "admin")))


def test_roster_key_is_used_to_verify_signatures_and_diagnose_bad_ones():
    roster = fed().with_key("crypto-user/user1", a_key().public, "Ann")
    voters = {voter.username: voter for voter in roster.voters("key-usage", KEY)}
    verify = voters["user1"].verify
    assert verify(DIGEST, a_key().sign(DIGEST))
    assert not verify(DIGEST, another_key().sign(DIGEST))
    assert (voters["user1"].person, voters["user2"].person) == ("Ann", None)
    assert voters["user2"].verify is None
    bad = a_key().sign(DIGEST)[::-1]
    mistake = roster.diagnose(Approver("user1", "crypto-user"), DIGEST, bad)
    assert mistake.kind is MistakeKind.REVERSED
    for voter in (("user2", "crypto-user"), ("user1", "admin"), ("nobody",)):
        assert roster.diagnose(Approver(*voter), DIGEST, bad) is None


def test_time_of_key_possession_proof_is_recorded_and_is_cleared_if_the_key_changes():
    at = datetime(2026, 3, 14, 14, 0, 0, 999, timezone(timedelta(hours=2)))
    proved = fed().with_key(USER_ID, a_key().public, "Ann").proved([USER_ID], at)
    proven = {member.user_id: member.proven_at for member in proved.members}
    assert proven.pop(USER_ID) == datetime(2026, 3, 14, 12, 0, tzinfo=UTC)
    assert set(proven.values()) == {None}
    other = proved.with_key(USER_ID, None)
    assert proved.with_key(USER_ID, a_key().public) == proved
    assert (other.members[2].proven_at, other.members[2].person) == (None, "Ann")


def test_with_shares_replaces_the_previous_key_sharing_data():
    again = fed().with_shares([("0x220d", ["user1"], []), ("0x99", [], ["user3"])])
    assert able_users(again, "key-usage", KEY) == ["user1"]
    assert sorted(again.shares) == [0x99, 0x220D]
    with pytest.raises(ValueError, match="invalid literal"):
        fed().with_shares([("label", [], [])])


USER_ID = "crypto-user/user1"
OLD = Roster((RosterUser("user1", "crypto-user", "Ann", a_key().public),))
WITH_KEY = OLD.with_key(USER_ID, another_key().public)


def kinds(old, new):
    return [change.kind for change in changes(old, new).items]


def words_of(key):
    return " ".join(to_pgp_words(key.public.fingerprint())[:8])


def test_changed_key_is_shown_with_old_key_and_needs_confirmation():
    assert changes(OLD, OLD).items == ()
    assert accept(changes(OLD, OLD), ()) == OLD
    proposed = changes(OLD, WITH_KEY)
    (change,) = proposed.items
    assert (change.kind, change.user_id) == (ChangeKind.KEY_CHANGED, USER_ID)
    assert f"from {words_of(a_key())} to {words_of(another_key())}" in str(change.message)
    for named in ((), ("crypto-user/user2",), ("user1",)):
        with pytest.raises(RefusedError) as refused:
            accept(proposed, named)
        assert USER_ID in str(refused.value.detail)
    assert accept(proposed, [USER_ID]) == WITH_KEY


def test_first_key_of_user_also_needs_confirmation():
    # Otherwise a key could be replaced in two steps: remove it, then add another.
    without = OLD.with_key(USER_ID, None)
    assert kinds(OLD, without) == [ChangeKind.KEY_REMOVED]
    assert accept(changes(OLD, without), ()) == without
    proposed = changes(without, WITH_KEY)
    assert [change.kind for change in proposed.items] == [ChangeKind.KEY_ADDED]
    with pytest.raises(RefusedError):
        accept(proposed, ())


def test_adding_a_user_with_a_key_needs_confirmation():
    proposed, added = changes(Roster(), OLD), [ChangeKind.USER_ADDED, ChangeKind.KEY_ADDED]
    assert [change.kind for change in proposed.items] == added
    assert "user1 is added (Ann)" in str(proposed.items[0].message)
    assert proposed.to_be_named == {USER_ID}
    admin = Roster((replace(OLD.members[0], role="admin"),))
    assert kinds(OLD, admin) == [*added, ChangeKind.USER_REMOVED]


def test_roster_diff_lists_users_and_key_registrations_read_from_the_cluster():
    fed = OLD.with_users([("user1", "crypto-user", True), ("user2", "crypto-user", False)])
    later = fed.with_users([("user1", "crypto-user", False)])
    registration, added = ChangeKind.REGISTRATION, ChangeKind.USER_ADDED
    assert kinds(OLD, fed) == [registration, added, registration]
    assert "no person specified" in str(changes(OLD, fed).items[1].message)
    assert kinds(fed, later) == [registration, ChangeKind.USER_REMOVED]
    assert changes(OLD, fed).to_be_named == set()
    assert kinds(OLD.with_users([("user1", "crypto-user", True)]), OLD) == []  # status unknown


def test_changed_person_is_shown_with_old_and_new_name():
    for person, shown in {"Bea": "Bea", "": "no one"}.items():
        (change,) = changes(OLD, OLD.with_key(USER_ID, a_key().public, person)).items
        assert change.kind is ChangeKind.PERSON
        assert (
            str(change.message)
            == f"The person assigned to {USER_ID} changes from Ann to {shown}."
        )


def test_roster_diff_lists_changes_to_key_sharing_and_to_the_policy():
    shared = OLD.with_shares([("0x1", ["user1"], [])])
    assert kinds(OLD, shared) == [ChangeKind.SHARES]
    (change,) = changes(OLD, replace(OLD, policy=Policy(3, excludes_requester=True))).items
    assert change.kind is ChangeKind.POLICY
    assert "needed: 3 instead of the cluster's quorum value, the requester" in str(
        change.message
    )
