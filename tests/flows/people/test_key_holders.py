# SPDX-License-Identifier: Apache-2.0
"""Tests for how the journal and the roster identify a key's earlier holders."""

from dataclasses import replace

import pytest

from approver_gui.flows.ceremony.record import ID_DIGITS
from approver_gui.flows.people.held_keys import held_key_error
from approver_gui.journal import JournalEvent, Task, TaskOutcome, task_event
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.text import first_words
from approver_gui.tokens.policy import QuorumPolicy
from approver_gui.tokens.voters import Policy
from tests.builders import ISSUED_AT
from tests.flows.people.harness import CoordinatorEnv, texts_of
from tests.flows.people.rosters import EMPTY_POLICY, with_policy_step
from tests.hsm.approvers import key_of
from tests.tokens.policies import terms

KEY = key_of("user1").public
OWN, OTHER = KEY.fingerprint().hex(), "ab" * 32
ANN, BOB = "crypto-user/ann", "crypto-user/bob"
ADMIN, USER = (
    RosterUser("ann", "admin", "Ann", KEY),
    RosterUser("ann", "crypto-user", "Ann", KEY),
)


def registration(outcome, fingerprint):
    return task_event(Task.REGISTRATION, outcome), {"user": ANN, "fingerprint": fingerprint}


def operation(kind, username="Ann"):
    return JournalEvent.OPERATION_FIXED, {
        "operation": kind,
        "role": "crypto-user",
        "username": username,
    }


EVENTS = {
    "add": (JournalEvent.KEY_CHANGED, {"user": ANN, "new_fingerprint": OWN}),
    "add-plain": (JournalEvent.KEY_CHANGED, {"user": "/ann", "new_fingerprint": OWN}),
    "remove": (JournalEvent.KEY_CHANGED, {"user": ANN, "old_fingerprint": OWN}),
    "replace": (
        JournalEvent.KEY_CHANGED,
        {"user": ANN, "old_fingerprint": OWN, "new_fingerprint": OTHER},
    ),
    "prove": (JournalEvent.ROSTER_CHANGED, {"proved": (ANN, BOB)}),
    "leave": (
        JournalEvent.ROSTER_IMPORTED,
        {"changes": (f"user removed {ANN}", "user removed /ann")},
    ),
    "begin": registration(TaskOutcome.BEGUN, OWN),
    "register": registration(TaskOutcome.DONE, OWN),
    "refuse": registration(TaskOutcome.REFUSED, OWN),
    "begin-other": registration(TaskOutcome.BEGUN, OTHER),
    "refuse-other": registration(TaskOutcome.REFUSED, OTHER),
    "created": (task_event(Task.USER_CREATION, TaskOutcome.DONE), {"user": ANN}),
    "create": operation("create-user"),
    "delete": operation("delete-user"),
    "delete-bob": operation("delete-user", "bob"),
    "leaving": (JournalEvent.PEOPLE_CHANGE_STARTED, {"leaving": (ANN,)}),
    "lost": (JournalEvent.PEOPLE_CHANGE_STARTED, {"lost_keys": (OWN,)}),
    "abandon": (JournalEvent.PEOPLE_CHANGE_ENDED, {"outcome": "abandoned"}),
    "done": (JournalEvent.EXECUTION_DONE, {}),
    "was-done": (JournalEvent.EXECUTION_BEGUN, {"was_done": True}),
    "not-done": (JournalEvent.EXECUTION_BEGUN, {"was_done": False}),
}


@pytest.fixture
def journal(tmp_path):
    return CoordinatorEnv(tmp_path).journal


def record(journal, history):
    ceremony = {}
    for name in history.split():
        event, facts = EVENTS[name]
        entry = journal.record(event, **facts, **ceremony)
        ceremony = (
            {"ceremony": entry.seal[:ID_DIGITS]}
            if event == JournalEvent.OPERATION_FIXED
            else {}
        )


def holders(journal, old, user):
    """Return the holders that the error names if ``user`` is added to the roster ``old``."""
    others = (it for it in old.members if it.user_id != user.user_id)
    error = held_key_error(old, replace(old, members=(*others, user)), user.user_id, journal)
    return str(error.detail).partition("belongs to ")[2].partition(", or")[0] if error else ""


@pytest.mark.long
@pytest.mark.parametrize(
    ("history", "expected"),  # whether Ann may keep the key, add it again, or Bob may have it
    [
        ("", "keep add give"),
        ("add remove", "keep add give"),
        ("add replace", "keep add give"),
        ("add replace prove", "keep add give"),
        ("prove add", "keep add give"),
        ("add prove", "keep add"),
        ("add prove remove", "keep add"),
        ("add prove replace", "keep"),
        ("replace", "keep add give"),
        ("prove replace", "keep"),
        ("add prove replace add", "keep add"),
        ("add leave", "keep"),
        ("add-plain leave", "keep add give"),
        ("begin", "keep add give"),
        ("begin register", "keep add"),
        ("begin register begin refuse", "keep add"),
        ("add begin-other", "keep add"),
        ("add begin-other replace", "keep"),
        ("add begin-other replace refuse-other", "keep add give"),
        ("add prove begin-other replace refuse-other", "keep add"),
        ("add delete", "keep add give"),
        ("add delete not-done", "keep add give"),
        ("add delete-bob done", "keep add give"),
        ("add delete done", ""),
        ("add delete was-done", ""),
        ("add delete done add", ""),
        ("add delete done begin", "keep add give"),
        ("add delete done begin refuse", ""),
        ("add delete done prove created", ""),
        ("add created", "keep add give"),
        ("add create done", "keep add give"),
        ("add prove created", ""),
        ("add prove create done", ""),
        ("add prove create", "keep add"),
    ],
)
def test_history_decides_who_may_have_a_key(journal, history, expected):
    record(journal, history)
    results = {
        "keep": holders(journal, Roster((USER,)), USER),
        "add": holders(journal, Roster(), USER),
        "give": holders(journal, Roster(), RosterUser("bob", "crypto-user", key=KEY)),
    }
    assert results == {name: "" if name in expected else ANN for name in results}


@pytest.mark.parametrize(
    ("member", "user", "expected"),
    [
        (ADMIN, USER, ""),
        (USER, ADMIN, ""),
        (replace(ADMIN, proven_at=ISSUED_AT), USER, ""),
        (replace(ADMIN, person="Bob"), USER, "admin/ann"),
        (replace(ADMIN, person=""), replace(USER, person=""), ""),
        (ADMIN, replace(USER, person=""), ""),
        (replace(USER, username="bob"), USER, BOB),
        (replace(USER, username="bob", role=""), USER, "bob"),
        (replace(USER, role=""), USER, ""),
        (replace(ADMIN, person="Bob"), replace(USER, key=None), ""),
    ],
)
def test_key_is_shared_only_by_one_persons_two_roles(journal, member, user, expected):
    assert holders(journal, Roster((member,)), user) == expected


@pytest.mark.parametrize(("history", "is_held"), [("", True), ("add", False)])
def test_proof_in_the_roster_counts_if_the_journal_lacks_the_key(journal, history, is_held):
    record(journal, history)
    bob, old = replace(USER, username="bob"), Roster((replace(USER, proven_at=ISSUED_AT),))
    error = held_key_error(old, Roster((bob,)), BOB, journal)
    assert bool(error) is is_held


@pytest.mark.parametrize(
    ("history", "expected"),
    [("add leaving", ANN), ("add lost", ANN), ("add leaving abandon", ""), ("leaving add", "")],
)
def test_other_role_cannot_have_a_key_that_is_being_removed(journal, history, expected):
    record(journal, history)
    assert holders(journal, Roster((USER,)), replace(ADMIN, person="")) == expected


def test_key_that_left_the_policy_cannot_be_added_again(journal):
    user, listed = (
        replace(USER, username="user1"),
        with_policy_step(Roster(), EMPTY_POLICY, terms()),
    )
    assert holders(journal, listed, user) == ""
    left = with_policy_step(listed, terms(), QuorumPolicy(Policy(2), 2, terms().people[1:]))
    assert holders(journal, left, user) == "crypto-user/user1"


def test_deleted_user_without_a_role_is_a_holder(journal):
    record(journal, "add-plain")
    entry = journal.record(
        JournalEvent.OPERATION_FIXED, operation="delete-user", username="ann"
    )
    journal.record(JournalEvent.EXECUTION_DONE, ceremony=entry.seal[:ID_DIGITS])
    assert holders(journal, Roster((USER,)), USER) == "ann"


def test_error_names_every_holder(journal):
    record(journal, "add prove")
    bob = RosterUser("bob", "crypto-user", key=KEY)
    assert texts_of(
        held_key_error(
            Roster((ADMIN,)), Roster((ADMIN, replace(bob, person="Bob"))), BOB, journal
        )
    ) == (
        "This key has been used before",
        "The key for bob belongs to admin/ann, crypto-user/ann, or did so earlier.",
        "Have bob and ann both compare this key's words with those on their own computers:"
        f" {first_words(KEY.fingerprint())}. If it is the key of bob, ann must register again."
        " Otherwise, bob must use their own key.",
    )
