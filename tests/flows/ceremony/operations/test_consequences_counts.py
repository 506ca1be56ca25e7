# SPDX-License-Identifier: Apache-2.0
"""Tests for the exact counts, verdicts and messages of each change, without a cluster."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from approver_gui.errors import KeyLossError, RefusedError
from approver_gui.flows.ceremony.operations.admin import SetQuorum
from approver_gui.flows.ceremony.operations.consequences import (
    Consequence,
    KeyRegistration,
    PolicyEdit,
    QuorumSubject,
    RosterEdit,
    consequences,
    current_quorums,
    has_one_key,
    override_facts,
    require_no_loss,
    unchecked_objections,
    warnings_of,
    with_override,
    worst_of,
)
from approver_gui.flows.ceremony.operations.kinds import (
    ChangeKeyAttribute,
    KeyName,
    ShareKeyWith,
    UnshareKeyFrom,
)
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.known_keys import KeyListing, KeyRecord, KnownKeys
from approver_gui.hsm.types import Role, Service
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence
from approver_gui.tokens.policy import PolicyApprover, QuorumPolicy
from approver_gui.tokens.voters import Policy
from tests.builders import NOW
from tests.flows.ceremony.cluster_states import (
    a_password_change,
    a_user,
    a_user_creation,
    a_user_deletion,
)
from tests.flows.cluster_harness import a_key
from tests.hsm.approvers import key_of

ADMIN, CRYPTO_USER = Role.ADMIN, Role.CRYPTO_USER
GOOD, DOUBT, STOP = Verdict.GOOD, Verdict.DOUBT, Verdict.STOP
USE, MANAGE = QuorumSubject.KEY_USE, QuorumSubject.KEY_MANAGEMENT
SERVICE, POLICY = QuorumSubject.ADMIN_SERVICE, QuorumSubject.POLICY
POLICY_CHANGE = QuorumSubject.POLICY_CHANGE
LISTED_AT = datetime(2026, 3, 1, tzinfo=UTC)
PAY, NO_ROSTER = KeyName("0x01", "pay"), Roster()
CRYPTO_USERS = (
    *map(a_user, ("ann", "bob", "cy", "dan", "eve")),
    a_user("ida", quorum=()),  # has no registered key
    a_user("max", has_mfa=True),  # has one key for MFA and approvals
    a_user("odd", "inconsistent"),
)


def cluster(admins="al bo cat", *more, **values) -> ClusterState:
    users = (*(a_user(name, "admin") for name in admins.split()), *CRYPTO_USERS, *more)
    return ClusterState(NOW, users=users, quorum_values=tuple(values.items()))


def record(shared="bob cy", use=2, manage=0, owners="ann", **changed) -> KeyRecord:
    users = frozenset(owners.split()), frozenset(shared.split())
    return replace(
        KeyRecord("0x1", "pay", *users, use, manage, LISTED_AT, True, True), **changed
    )


def found_for(changes, *keys, state=None, roster=NO_ROSTER, listings=()):
    return consequences(changes, state or cluster(), KnownKeys(keys, listings), roster)


def row(item: Consequence) -> tuple:
    names = " ".join(item.remaining)
    return item.subject, item.verdict, names, item.needed, str(item.message)


def source(item: Consequence) -> tuple:
    key = item.key
    return item.name, key and key.reference, key and key.listed_at, item.is_unknown


def leave(name):
    return a_user_deletion(name, CRYPTO_USER)


def enough(able, needed, what="Key pay"):
    return f"{what}: {able} users could still approve, and {needed} approvals are required."


def risky(able, needed, what="Key pay"):
    return (
        f"{what}: {able} can approve, and {needed} approvals are required. Having fewer than"
        f" {needed + 2} approvers is risky: if fewer than {needed} remain, you are locked out"
        " permanently."
    )


def lost(able, needed, what="Use of key pay"):
    users = "1 user" if able == 1 else f"{able} users"
    return (
        f"{what}: {needed} approvals would be required, but only {users} could approve. The"
        " lockout would be permanent."
    )


def fewer(verdict, names, needed, message, idle="", *, subject=USE, owner="ann"):
    """Return the row for a quorum that a change reduces. ``owner`` can refresh the listing."""
    message += f" Remaining: {names.replace(' ', ', ')}." if names else ""
    message += f" Without a registered key: {idle}." if idle else ""
    if owner:
        message += (
            " This is based on the key listing of 2026-03-01. To refresh it, have"
            f" {owner} log in here."
        )
    return subject, verdict, names, needed, message


# --- The approvers of a key ---

TWO_LEFT = fewer(DOUBT, "ann bob", 2, risky(2, 2))
KEY_COUNTS = {
    "none to spare": ([leave("CY")], record(), [TWO_LEFT]),
    "one to spare": (
        [leave("dan")],
        record("bob cy dan"),
        [fewer(DOUBT, "ann bob cy", 2, risky(3, 2))],
    ),
    "two to spare": (
        [leave("eve")],
        record("bob cy dan eve"),
        [fewer(GOOD, "ann bob cy dan", 2, enough(4, 2))],
    ),
    "second deletion": (
        [leave("cy"), leave("bob")],
        record(),
        [TWO_LEFT, fewer(STOP, "ann", 2, lost(1, 2))],
    ),
    "only management is lost": (
        [leave("cy")],
        record(manage=3),
        [
            TWO_LEFT,
            fewer(STOP, "ann bob", 3, lost(2, 3, "Management of key pay"), subject=MANAGE),
        ],
    ),
    "another user can still register": (
        [leave("bob")],
        record("bob ida"),
        [fewer(DOUBT, "ann", 2, risky(1, 2), "ida")],
    ),
    "user with an inconsistent role still exists": (
        [leave("bob")],
        record("bob odd"),
        [fewer(DOUBT, "ann", 2, risky(1, 2), "odd")],
    ),
    "unsharing counts only registered keys": (
        [UnshareKeyFrom(PAY, "bob")],
        record("bob ida"),
        [fewer(STOP, "ann", 2, lost(1, 2), "ida")],
    ),
    "unsharing down to the quorum": ([UnshareKeyFrom(PAY, "cy")], record(), [TWO_LEFT]),
    "unsharing from a user without access": (
        [UnshareKeyFrom(PAY, "dan")],
        record("bob"),
        [TWO_LEFT],
    ),
    "unsharing another key": ([UnshareKeyFrom(KeyName("0x2"), "bob")], record(), []),
    "unregistered user leaves": ([leave("ida")], record("bob ida"), [TWO_LEFT]),
    "unregistered user is not needed": ([leave("cy")], record("bob cy ida"), [TWO_LEFT]),
    "no approver remains": (
        [leave("bob")],
        record("bob", owners="odd ida"),
        [fewer(DOUBT, "", 2, risky(0, 2), "ida, odd", owner="ida, odd")],
    ),
    "lost earlier": ([leave("cy")], record(use=4), [fewer(DOUBT, "ann bob", 4, risky(2, 4))]),
    "frozen earlier": (
        [leave("bob")],
        record("bob", can_sign=False, is_modifiable=False),
        [fewer(DOUBT, "ann", 2, risky(1, 2))],
    ),
    "no quorum": ([leave("bob")], record("bob", use=1), []),
    "user without access": ([leave("dan")], record(), []),
    "password of an MFA user": ([a_password_change("Max")], record("bob max"), [TWO_LEFT]),
    "password of a needed MFA user": (
        [a_password_change("max")],
        record("max"),
        [fewer(DOUBT, "ann", 2, risky(1, 2), "max")],
    ),
    "MFA user still exists after a new password": (
        [a_password_change("max"), leave("bob")],
        record("bob max"),
        [TWO_LEFT, fewer(DOUBT, "ann", 2, risky(1, 2), "max")],
    ),
    "password of another user": ([a_password_change("bob")], record(), []),
    "password of an unknown user": ([a_password_change("zoe")], record(), []),
    "existing user is created": ([a_user_creation("cy"), leave("dan")], record(), []),
    "registration": (
        [KeyRegistration("IDA", CRYPTO_USER)],
        record("bob ida"),
        [(USE, GOOD, "ann bob ida", 2, risky(3, 2))],
    ),
    "repeated registration": ([KeyRegistration("bob", CRYPTO_USER)], record(), []),
    "sharing is not counted on its own": ([ShareKeyWith(PAY, "dan")], record(), []),
    "sharing before a deletion": (
        [ShareKeyWith(PAY, "dan"), leave("cy")],
        record(),
        [
            (USE, GOOD, "ann bob cy dan", 2, enough(4, 2)),
            fewer(DOUBT, "ann bob dan", 2, risky(3, 2)),
        ],
    ),
    "new user has no key yet": (
        [a_user_creation("Zoe"), ShareKeyWith(PAY, "zoe"), leave("bob")],
        record("bob"),
        [fewer(DOUBT, "ann", 2, risky(1, 2), "zoe")],
    ),
    "re-created user has no shares": (
        [leave("cy"), a_user_creation("cy"), KeyRegistration("cy", CRYPTO_USER)],
        record(),
        [TWO_LEFT],
    ),
}


@pytest.mark.parametrize(("changes", "key", "rows"), KEY_COUNTS.values(), ids=KEY_COUNTS)
def test_change_is_counted_for_each_quorum_of_a_key(changes, key, rows):
    counts = [it for it in found_for(changes, key) if it.needed and it.subject is not POLICY]
    assert [*map(row, counts)] == rows
    assert [*map(source, counts)] == [("pay", "0x1", LISTED_AT, False)] * len(rows)


def test_key_that_the_session_lists_is_counted_as_it_is_now():
    listed = a_key("pay", reference="0x01", owners=("ann",), shared_with=("bob", "cy"))
    state = replace(cluster(), keys=(replace(listed, manage_quorum=0),))
    (count,) = found_for([UnshareKeyFrom(PAY, "cy")], record("cy"), state=state)
    assert row(count) == fewer(DOUBT, "ann bob", 2, risky(2, 2), owner="")
    assert source(count) == ("pay", "0x1", NOW, False)


def test_unaffected_quorum_does_not_hide_the_later_ones():
    other = record("cy dan", reference="0x2", label="")
    found = found_for([UnshareKeyFrom(KeyName("0x2"), "cy")], record(), other, state=WITH_M)
    assert [*map(row, found)] == [fewer(DOUBT, "ann dan", 2, risky(2, 2, "Key 0x2"))]


# --- The admins ---

WITH_M, FOR_USER = cluster(user=2), "Approvals for user"
ONE_ADMIN = (
    "There would be only one admin. If that password is lost, users can never be managed again."
)
NEW_ADMIN = a_user("new", "admin", quorum=())


def admins(verdict, names, needed, message):
    return fewer(verdict, names, needed, message, subject=SERVICE, owner="")


ADMIN_COUNTS = {
    "two deletions": (
        [a_user_deletion("cat"), a_user_deletion("bo")],
        WITH_M,
        [
            admins(DOUBT, "al bo", 2, risky(2, 2, FOR_USER)),
            admins(STOP, "al", 2, lost(1, 2, FOR_USER)),
        ],
    ),
    "unregistered admin cannot approve": (
        [a_user_deletion("bo")],
        cluster("al bo", NEW_ADMIN, user=2),
        [admins(STOP, "al", 2, lost(1, 2, FOR_USER))],
    ),
    "unregistered admin can act without a quorum": (
        [a_user_deletion("bo")],
        cluster("al bo", NEW_ADMIN, user=1),
        [admins(GOOD, "al new odd", 1, enough(3, 1, FOR_USER))],
    ),
    "last admins": (
        [a_user_deletion("odd"), a_user_deletion("bo"), a_user_deletion("al")],
        cluster("al bo", user=0),
        [
            admins(GOOD, "al bo", 1, enough(2, 1, FOR_USER)),
            admins(DOUBT, "al", 1, ONE_ADMIN),
            admins(STOP, "", 1, lost(0, 1, FOR_USER)),
        ],
    ),
    "higher value": (
        [SetQuorum(Service.USER, 4)],
        cluster(user=2, quorum=2),
        [admins(STOP, "al bo cat", 4, lost(3, 4, FOR_USER))],
    ),
    "lower value": (
        [SetQuorum(Service.USER, 2)],
        cluster(user=3, quorum=2),
        [admins(DOUBT, "al bo cat", 2, risky(3, 2, FOR_USER))],
    ),
    "first value": (
        [SetQuorum(Service.USER, 3)],
        cluster(),
        [admins(DOUBT, "al bo cat", 3, risky(3, 3, FOR_USER))],
    ),
    "other values are kept": (
        [SetQuorum(Service.USER, 2), KeyRegistration("New", ADMIN)],
        cluster("al bo", NEW_ADMIN, user=2),
        [
            admins(DOUBT, "al bo", 2, risky(2, 2, FOR_USER)),
            (SERVICE, GOOD, "al bo new", 2, risky(3, 2, FOR_USER)),
        ],
    ),
    "password of an MFA admin": (
        [a_password_change("max", ADMIN)],
        cluster("al", a_user("max", "admin", has_mfa=True), user=2),
        [admins(STOP, "al", 2, lost(1, 2, FOR_USER))],
    ),
    "registered key is not an MFA key": (
        [KeyRegistration("al", ADMIN), a_password_change("al", ADMIN)],
        WITH_M,
        [],
    ),
    "crypto user with the name of an admin": ([leave("bob")], cluster("al bob", user=2), []),
}


@pytest.mark.parametrize(("changes", "state", "rows"), ADMIN_COUNTS.values(), ids=ADMIN_COUNTS)
def test_change_is_counted_for_each_admin_service(changes, state, rows):
    counts = [it for it in found_for(changes, state=state) if it.subject is SERVICE]
    assert [*map(row, counts)] == rows
    assert [*map(source, counts)] == [("user", None, None, False)] * len(rows)


def test_admin_with_the_name_of_an_owner_does_not_affect_the_key():
    assert found_for([a_user_deletion("ann")], record(), state=cluster("al ann")) == ()


@pytest.mark.parametrize(
    ("user", "expected"),
    [
        (None, False),
        (a_user("a"), False),
        (a_user("a", has_mfa=True), True),
        (a_user("a", has_mfa=None), True),
        (a_user("a", has_mfa=True, quorum=()), False),
    ],
)
def test_user_has_one_key_if_registered_and_mfa_is_possible(user, expected):
    assert has_one_key(user) is expected


# --- Attributes, owners and the limits of the record ---

FROZEN = "Key pay could never sign again, because sign and modifiable would both be false."
FIXED = "No attribute of key pay can ever be changed again."
UNCERTAIN = (
    "The effect on key pay cannot be checked, because the HSMs did not all report the same"
    " users and attributes."
)
OWNER = (
    "ann owns the key pay, and the cluster cannot delete a user who owns a key. Generate a"
    " replacement key that another user owns, and delete this key first."
)


def switch(name, value="false"):
    return ChangeKeyAttribute(PAY, name, value)


@pytest.mark.parametrize("change", [switch("sign"), UnshareKeyFrom(PAY, "bob"), leave("dan")])
def test_uncertain_change_has_an_objection_and_keeps_its_reason_for_the_journal(change):
    known = KnownKeys((record(use=0, is_modifiable=None, is_consistent=False),))
    objections = unchecked_objections(change, cluster(), known, NO_ROSTER)
    assert UNCERTAIN in [str(objection.message) for objection in objections]
    assert override_facts(with_override(change, " Urgent ")) == {"unchecked_reason": "Urgent"}


@pytest.mark.parametrize(
    ("change", "fields", "messages"),
    [
        (switch("sign"), {}, []),
        (switch("Sign", "FALSE"), {"is_modifiable": False}, [FROZEN]),
        (switch("modifiable"), {"can_sign": False}, [FROZEN]),
        (switch("sign"), {"can_sign": False, "is_modifiable": False}, []),
        (switch("Modifiable", "False"), {}, [FIXED]),
        (switch("modifiable"), {"can_sign": None}, [FIXED, UNCERTAIN]),
        (switch("sign"), {"is_modifiable": None}, [UNCERTAIN]),
        (switch("sign", "true"), {"is_modifiable": None}, []),
        (switch("label"), {"is_modifiable": None, "is_consistent": False}, []),
        (UnshareKeyFrom(PAY, "bob"), {"is_consistent": False}, [UNCERTAIN]),
        (UnshareKeyFrom(PAY, "bob"), {"can_sign": None}, []),
        (leave("ANN"), {"is_consistent": False}, [OWNER]),
        (leave("dan"), {"is_consistent": False}, [UNCERTAIN]),
        (leave("bob"), {}, []),
        (a_user_deletion("al"), {"is_consistent": False}, []),
    ],
)
def test_change_of_a_key_is_reported_if_it_is_final_or_uncertain(change, fields, messages):
    other = record("", 0, owners="eve", reference="0x2", label="other", can_sign=None)
    notes = [item for item in found_for([change], other, record(use=0, **fields)) if item.key]
    assert [(row(item), source(item)) for item in notes] == [
        (
            (USE, STOP if it == FROZEN else DOUBT, "", 0, it),
            ("pay", "0x1", LISTED_AT, it == UNCERTAIN),
        )
        for it in messages
    ]


@pytest.mark.parametrize(
    ("keys", "listers", "message"),
    [
        (
            (),
            "",
            "This computer has not seen the keys of dan. Have dan or each key's owner log in"
            " first.",
        ),
        (
            (record(),),
            "bob",
            "This computer has not seen the keys of dan in full, so other keys may be lost. To"
            " check them all, have dan log in first.",
        ),
        *(
            (
                (),
                listers,
                "The keys of dan were last listed on 2026-03-01. Later changes on other"
                " computers cannot be checked.",
            )
            for listers in ("dan", "ann bob cy eve ida max odd")
        ),
    ],
)
def test_deletion_says_how_well_the_keys_of_the_user_are_known(keys, listers, message):
    listings = tuple(KeyListing(name, LISTED_AT) for name in listers.split())
    (note,) = found_for([leave("Dan")], *keys, listings=listings)
    is_seen = message.startswith("The keys")
    assert row(note) == (USE, DOUBT, "", 0, message)
    assert source(note) == ("", None, None, not is_seen)


# --- Without a session ---


def member(name, role="crypto-user", person=None, key=None, **fields) -> RosterUser:
    person = name.title() if person is None else person
    return RosterUser(name, role, person, key_of(key or name).public, **fields)


def team(*changed: RosterUser, **rules) -> Roster:
    """Return a roster of Ann, Bob, Cy and Dan, with some users replaced or added."""
    members = {name: member(name) for name in ("ann", "bob", "cy", "dan")}
    members |= {it.user_id if it.role == "admin" else it.username: it for it in changed}
    return Roster(tuple(members.values()), policy=Policy(**rules))


def test_current_quorums_count_every_service_and_key():
    counts = current_quorums(
        WITH_M, KnownKeys((record("bob cy dan ida", manage=3),)), NO_ROSTER
    )
    assert [(it.subject, " ".join(it.quorum.names), it.quorum.spare) for it in counts] == [
        (SERVICE, "al bo cat", 1),
        (USE, "ann bob cy dan", 2),
        (MANAGE, "ann bob cy dan", 1),
    ]


def test_without_a_session_users_can_approve_unless_the_roster_says_otherwise():
    roster = team(
        RosterUser("bob", "crypto-user"),
        RosterUser("cy"),
        member("dan", is_registered=False),
        RosterUser("eve", "admin"),
    )
    (count,) = current_quorums(None, KnownKeys((record("bob cy dan eve zoe"),)), roster)
    assert count.quorum.without_policy.names == ("ann", "eve", "zoe")


def test_roster_edit_changes_the_approvers_only_without_a_session():
    edit = RosterEdit(team(RosterUser("cy", "crypto-user")))
    for state, rows in ((ClusterState(NOW), [TWO_LEFT]), (cluster(), [])):
        found = found_for([edit], record(), state=state, roster=team())
        assert [*map(row, found)] == rows


def test_roster_edit_without_a_session_keeps_the_users_of_known_keys():
    edit = RosterEdit(team(member("eve")))
    found = found_for([edit], record("bob zoe"), state=ClusterState(NOW), roster=team())
    assert [item for item in found if item.subject is USE] == []


# --- The policy ---


def needs(people):
    message = (
        f"The policy requires an approval from {people}, who could not give one. Change the"
        " policy first."
    )
    return POLICY, DOUBT, "", 0, message


def needs_for(people, names, needed):
    message = (
        f"Key pay: the policy could not be met, because it requires an approval from {people}."
    )
    return POLICY, DOUBT, names, needed, message


def short(names, needed, what="Key pay"):
    message = (
        f"{what}: the roster and its policy need {needed} approvers, but only these would"
        f" count: {names.replace(' ', ', ') or '-'}."
    )
    return POLICY, DOUBT, names, needed, message


def at_risk(names, needed):
    message = (
        f"Changing the policy needs {needed} users, and there would be none to spare:"
        f" {names.replace(' ', ', ') or '-'}."
    )
    return POLICY_CHANGE, DOUBT, names, needed, message


def blocked(people, names, needed):
    message = f"Changing the policy needs an approval from {people}, who could not give one."
    return POLICY_CHANGE, DOUBT, names, needed, message


def stuck(users, names, needed):
    message = (
        f"The policy could be changed only with the present or an earlier key of {users}."
        " Change the policy first, while that key can still sign."
    )
    return POLICY_CHANGE, DOUBT, names, needed, message


def policy_rows(changes, *keys, **options):
    found = found_for(changes, *keys, **options)
    return [row(item) for item in found if item.subject in (POLICY, POLICY_CHANGE)]


ALL, THREE = "ann bob cy dan", "ann bob cy"
CY, DAN = frozenset({"Cy"}), frozenset({"Dan"})
NOT_OWN = Policy(needed=3, excludes_requester=True)


@pytest.mark.parametrize(
    ("policy", "key", "rows"),
    [
        (Policy(), record(), []),
        (Policy(needed=3), record(), []),
        (Policy(needed=4), record(), [short(THREE, 4), at_risk(ALL, 4)]),
        (Policy(needed=3), record("bob"), [short("ann bob", 3)]),
        (Policy(needed=3), record("bob", use=3), []),  # The cluster's quorum is not met either.
        (Policy(needed=3), record("bob eve"), [short("ann bob", 3)]),  # not in the roster
        (Policy(needed=2), record("max", owners="eve"), [short("", 2)]),
        (Policy(needed=2), record("bob eve", use=3), [short("ann bob", 3)]),
        (Policy(needed=3), record("bob eve max"), [short("ann bob", 3)]),
        (NOT_OWN, record(), [short("bob cy", 3), at_risk(ALL, 4)]),
        (NOT_OWN, record("bob cy ida"), [short("bob cy", 3), at_risk(ALL, 4)]),
        (NOT_OWN, record("bob cy ida", 0, 2), [short("bob cy", 3), at_risk(ALL, 4)]),
        (NOT_OWN, record("ann bob cy", 0, 2, "ida"), [at_risk(ALL, 4)]),
        (Policy(required_persons=CY), record(), []),
        (Policy(required_persons=DAN), record(), [needs_for("Dan", THREE, 2)]),
        (Policy(required_roles=frozenset({"crypto-user"})), record(), []),
        (
            Policy(required_persons=frozenset({"Zoe"}), required_roles=frozenset({"admin"})),
            record(),
            [needs("Zoe, admin"), blocked("Zoe, admin", ALL, 2)],
        ),
    ],
)
def test_new_policy_is_compared_with_the_approvers_of_each_key(policy, key, rows):
    assert policy_rows([PolicyEdit(policy)], key, roster=team()) == rows


def test_policy_problems_name_their_key():
    found = found_for([PolicyEdit(Policy(needed=4))], record(), roster=team())
    assert [*map(source, found)] == [("pay", "0x1", LISTED_AT, False), ("", None, None, False)]


@pytest.mark.parametrize(
    ("persons", "is_once", "rows"),
    [
        (("Bob", "Bob"), True, [short("ann bob", 3), at_risk("ann bob dan", 3)]),
        (("Bob", "Bob"), False, []),
        (("", ""), True, []),
    ],
)
def test_person_with_two_users_counts_once_if_the_policy_says_so(persons, is_once, rows):
    roster = team(member("bob", person=persons[0]), member("cy", person=persons[1]))
    edit = PolicyEdit(Policy(needed=3, one_vote_a_person=is_once))
    assert policy_rows([edit], record(), roster=roster) == rows


@pytest.mark.parametrize(
    ("state", "rows"),
    [
        (cluster("ann bo", user=2), [short("ann bo", 3, FOR_USER)]),
        (cluster("ann bo", NEW_ADMIN, user=2), [short("ann bo", 3, FOR_USER)]),
        (cluster("ann bo", user=1), []),
        (cluster("ann bo", quorum=1, user=2), [short("ann bo", 3, FOR_USER)]),
    ],
)
def test_policy_applies_to_admin_services_that_have_a_quorum(state, rows):
    state = replace(state, users=tuple(it for it in state.users if it.username != "odd"))
    roster = team(member("ann", "admin", key="eve"), member("bo", "", key="max"))
    edit = PolicyEdit(Policy(excludes_requester=True))
    assert policy_rows([edit], state=state, roster=roster) == rows


def test_policy_does_not_apply_to_a_service_without_a_quorum():
    assert policy_rows([PolicyEdit(Policy(3))], state=cluster(user=1), roster=team()) == []


def test_user_in_another_role_does_not_stand_in_for_a_deleted_one():
    rows = policy_rows([leave("cy")], state=cluster("cy"), roster=team(needed=3))
    assert rows == [at_risk("ann bob dan", 3)]


def test_deletion_names_the_keys_in_a_note_if_every_known_owner_listed_them():
    (note,) = found_for([leave("Dan")], record(), listings=(KeyListing("ann", LISTED_AT),))
    assert (note.verdict, note.is_unknown) == (Verdict.GOOD, False)
    assert f"keys of ann, as listed on 2026-03-01: {record().name}." in str(note.message)


def test_key_that_meets_the_policy_does_not_hide_the_later_ones():
    keys = record(reference="0x2", label="other"), record("bob")
    assert policy_rows([PolicyEdit(Policy(3))], *keys, roster=team()) == [short("ann bob", 3)]


def terms_for(policy, to_change=2, **persons) -> PolicyEdit:
    people = (
        PolicyApprover(name, "crypto-user", person, key_of(name).public.fingerprint())
        for name, person in persons.items()
    )
    return PolicyEdit(QuorumPolicy(policy, to_change, tuple(people)))


def new_key(name, key=None):
    return KeyRegistration(name, CRYPTO_USER, key and key_of(key).public)


TWO, NEEDS_CY = {"needed": 2}, {"required_persons": CY}
POLICY_CASES = {
    "spare people": ([leave("dan")], TWO, []),
    "people leave one by one": (
        [leave("dan"), leave("cy"), leave("bob")],
        TWO,
        [at_risk("ann bob", 2), stuck("bob, cy, dan", "ann", 2)],
    ),
    "free policy": ([leave("dan"), leave("cy"), leave("bob")], {}, []),
    "required person leaves": (
        [leave("cy")],
        NEEDS_CY,
        [needs("Cy"), stuck("Cy", "ann bob dan", 2)],
    ),
    "known problem is not repeated": (
        [leave("cy"), leave("eve")],
        NEEDS_CY,
        [needs("Cy"), stuck("Cy", "ann bob dan", 2)],
    ),
    "second required person leaves": (
        [leave("cy"), leave("dan")],
        {"required_persons": CY | DAN},
        [
            *(needs("Cy"), stuck("Cy", "ann bob dan", 2)),
            *(needs("Cy, Dan"), stuck("Cy, Dan", "ann bob", 2)),
        ],
    ),
    "unknown new key": ([new_key("cy")], NEEDS_CY, [stuck("Cy", "ann bob dan", 2)]),
    "known new key": (
        [new_key("cy", "eve")],
        NEEDS_CY,
        [needs("Cy"), stuck("Cy", "ann bob dan", 2)],
    ),
    "same key": ([new_key("cy", "cy")], NEEDS_CY, []),
    "first key": ([new_key("ida")], NEEDS_CY, []),
    "two new keys": ([new_key("cy"), new_key("dan")], TWO, [at_risk("ann bob", 2)]),
    "renewal accepts the new key": (
        [new_key("cy"), PolicyEdit(Policy(**NEEDS_CY)), new_key("dan")],
        NEEDS_CY,
        [stuck("Cy", "ann bob dan", 2)],
    ),
    "renewal names a new user": (
        [new_key("eve", "eve"), PolicyEdit(Policy(needed=5))],
        TWO,
        [at_risk(f"{ALL} eve", 5)],
    ),
    "renewal omits a deleted user": (
        [leave("dan"), PolicyEdit(Policy(needed=4))],
        TWO,
        [at_risk(THREE, 4)],
    ),
    "renewal repeats a problem": ([PolicyEdit(Policy(4))], {"needed": 4}, [at_risk(ALL, 4)]),
    "renewal keeps the quorum": ([PolicyEdit(Policy(4))], {"needed": 4}, [at_risk(ALL, 4)]),
    "lower minimum lowers the quorum": ([PolicyEdit(Policy(2))], {"needed": 4}, []),
    "improvement": (
        [leave("dan"), leave("cy"), new_key("cy", "cy")],
        {"needed": 3},
        [at_risk(THREE, 3), stuck("cy, dan", "ann bob", 3)],
    ),
    "terms without people": ([terms_for(Policy(2), 3)], {}, [at_risk("", 3)]),
    "terms name the owner of a key": (
        [terms_for(Policy(**NEEDS_CY), ann="Ann", bob="Bob", cy="Other")],
        {},
        [needs("Cy"), blocked("Cy", THREE, 2)],
    ),
    "name that only the roster has meets no requirement": (
        [terms_for(Policy(**NEEDS_CY), ann="Ann", bob="Bob", cy="")],
        {},
        [needs("Cy"), blocked("Cy", THREE, 2)],
    ),
    "roster loses a key": (
        [RosterEdit(team(RosterUser("cy", "crypto-user", "Cy"), **NEEDS_CY))],
        NEEDS_CY,
        [needs("Cy"), stuck("Cy", "ann bob dan", 2)],
    ),
    "roster has another policy": ([RosterEdit(team(needed=4))], {}, [at_risk(ALL, 4)]),
}


@pytest.mark.parametrize(("changes", "rules", "rows"), POLICY_CASES.values(), ids=POLICY_CASES)
def test_change_is_reported_if_it_makes_the_policy_harder_to_change(changes, rules, rows):
    assert policy_rows(changes, roster=team(**rules)) == rows


def test_shared_key_has_one_vote_that_counts_for_either_owner():
    roster = team(member("dan", key="cy"))
    edit = PolicyEdit(Policy(needed=3, required_persons=DAN))
    assert policy_rows([edit], roster=roster) == [at_risk("ann bob dan", 3)]


def test_free_policy_does_not_repeat_a_problem_of_the_roster():
    assert policy_rows([PolicyEdit(Policy())], record("eve"), roster=team()) == []


def test_change_reports_the_policy_only_for_the_keys_that_it_affects():
    keys = record(), record("bob eve", reference="0x2", label="other")
    changes = [UnshareKeyFrom(PAY, "cy")]
    ((*_, message),) = policy_rows(changes, *keys, roster=team(needed=3))
    assert message.startswith(short("ann bob", 3)[-1])


SEPARATED = {"excludes_requester": True}
UNSHARE_CY = UnshareKeyFrom(PAY, "cy")
REPAIRS = "A policy change repairs this"
CHANGE_FIRST = "Change the policy first"
ADD_KEYS = "First have the other users register"
REMOVALS = {
    "deletion": (leave("cy"), record(), team(**SEPARATED), REPAIRS),
    "unsharing": (UNSHARE_CY, record(), team(**SEPARATED), REPAIRS),
    "only management": (UNSHARE_CY, record(use=0, manage=2), team(**SEPARATED), REPAIRS),
    "minimum": (leave("cy"), record(), team(needed=3), REPAIRS),
    # In the next two cases, the policy could no longer be changed either.
    "minimum of everyone": (leave("cy"), record("bob cy dan"), team(needed=4), CHANGE_FIRST),
    "required person": (leave("cy"), record(), team(**NEEDS_CY), CHANGE_FIRST),
    "unregistered owner": (leave("cy"), record(owners="ida"), team(**SEPARATED), ADD_KEYS),
    "unknown key": (leave("cy"), record("cy eve"), team(**TWO), ADD_KEYS),
    "spare approver": (leave("cy"), record("bob cy dan"), team(**SEPARATED), None),
    "no policy": (leave("cy"), record("cy eve"), team(), None),
    "existing shortfall": (leave("cy"), record(), team(needed=3, **SEPARATED), None),
    "frozen key": (
        leave("cy"),
        record(can_sign=False, is_modifiable=False),
        team(**SEPARATED),
        None,
    ),
    "new password": (
        a_password_change("max"),
        record("max"),
        team(member("max"), **TWO),
        None,
    ),
}


@pytest.mark.parametrize(("change", "key", "roster", "advice"), REMOVALS.values(), ids=REMOVALS)
def test_removal_below_the_policys_quorum_is_refused(change, key, roster, advice):
    found = found_for([change], key, roster=roster)
    assert require_no_loss(found, ["pay"]) == (("pay",) if advice else ())
    if advice:
        with pytest.raises(KeyLossError, match=advice) as refusal:
            require_no_loss(found)
        assert "although this blocks pay" in str(refusal.value.hint)
        assert [it.verdict for it in found if it.key] == [STOP]


def test_admin_below_the_policys_quorum_is_only_a_warning():
    admins = (
        member(name, "admin", key=key)
        for name, key in (("al", "eve"), ("bo", "max"), ("cat", "ida"))
    )
    found = found_for([a_user_deletion("cat")], state=WITH_M, roster=team(*admins, **SEPARATED))
    assert short("al bo", 3, FOR_USER) in map(row, found)
    assert require_no_loss(found) == ()


def test_remaining_approvers_are_those_of_the_policy():
    found = found_for([leave("dan")], record("bob cy dan"), roster=team(**SEPARATED))
    message = (
        "Key pay: under the roster and its policy, 2 can approve, and 2 approvals are required."
        " Keep at least 4 approvers."
    )
    assert row(found[0]) == fewer(DOUBT, "bob cy", 2, message)


def test_policy_that_the_owner_can_still_change_is_not_called_unchangeable():
    rows = policy_rows([leave("dan"), leave("cy")], roster=team(**SEPARATED))
    assert rows == [at_risk(THREE, 3), at_risk("ann bob", 2)]


# --- The summary ---


def item(message, verdict=DOUBT, spare=0, key="", subject=USE, needed=2) -> Consequence:
    about = record(reference=f"0x{key.encode().hex()}", label=key) if key else None
    names = ("user",) * (needed + spare)
    return Consequence(subject, verdict, Sentence(message), key, names, needed, about)


def test_summary_has_the_worst_count_of_each_key_and_every_other_message_once():
    found = [
        item("good", GOOD, key="c"),
        item("a is close", spare=1, key="a"),
        item("a is closer", key="a", subject=MANAGE),
        item("b is short", spare=-2, key="b"),
        item("b is lost", STOP, -1, "b"),
        item("service 1", spare=2, subject=SERVICE),
        item("service 2", spare=1, subject=SERVICE),
        item("policy of a", spare=3, key="a", subject=POLICY),
        item("policy change", spare=4, subject=POLICY_CHANGE),
        *(item(message, key="a", needed=0) for message in ("note 1", "note 2", "note 1")),
        item("service 2", spare=5, key="d"),
    ]
    expected = ["b is lost", "a is closer", "note 1", "note 2", "service 2"]
    expected += ["policy of a", "policy change"]
    assert [*map(str, warnings_of(found))] == expected
    assert [str(it.message) for it in worst_of(found)] == [*expected, "service 2"]


def test_lockout_of_the_admins_is_refused_even_if_keys_are_abandoned():
    found = [item("Key.", STOP, -2, "a"), item("Admins.", STOP, -1, subject=SERVICE)]
    with pytest.raises(RefusedError) as error:
        require_no_loss(found, ["a", ""])
    assert type(error.value) is RefusedError
    assert str(error.value) == (
        "This would lock out all admins: Admins. Have more users register their keys first."
    )


def test_loss_names_every_key_that_is_not_abandoned_and_explains_five():
    found = [item("Warning.", key="w"), *(item(f"{it}.", STOP, key=it) for it in "abcdefg")]
    found.append(item("Frozen.", STOP, key="g", needed=0))
    with pytest.raises(KeyLossError) as error:
        require_no_loss(found, ["b"])
    assert error.value.labels == tuple("acdefg")
    assert str(error.value) == (
        "This would block key use or management: a. c. d. e. f. Keep enough approvers and a"
        " usable key. To abandon a, c, d, e, f, g deliberately, type the label when you start"
        " the operation, or add --abandon-key LABEL to the command."
    )
    assert require_no_loss(found, "zwgfedcba") == tuple("abcdefg")
    assert require_no_loss(found[:1]) == ()
