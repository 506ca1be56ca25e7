# SPDX-License-Identifier: Apache-2.0
"""Tests for ``roster policy`` with a roster that is missing, outdated or has forked."""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.people.roster_check import check_roster
from approver_gui.hsm.answers import User
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import RosterUser, dump, present_terms, terms_of
from approver_gui.tokens.policy import QuorumPolicy
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE, REFUSED, TOO_FEW, USAGE
from tests.cli.console import output_of
from tests.cli.roster_console import RosterConsole
from tests.flows.cluster_harness import ADMINS, USERS
from tests.flows.people.rosters import with_policy_step
from tests.hsm.approvers import key_of

pytestmark = pytest.mark.long

NAMES = ("user1", "user2", "user3")
EVERYONE = (*ADMINS, *USERS)
STAYING = tuple(name for name in EVERYONE if name != "user3")


@pytest.fixture
def south(console, tmp_path):
    env = RosterConsole(console, tmp_path)
    assert env.policy("change", "--sheet", "required").code == DONE
    return env


def listed(*names, quorum=("token-sign",)):
    return [User(name, "crypto-user", False, False, quorum, "full") for name in names]


def connect(env, *names):
    env.recognition.note_users(listed(*names))
    env.recognition.journal.record(JournalEvent.SESSION_OPENED)


def changed(roster, after, signers=NAMES, **fields):
    cluster = roster.steps[-1].change.cluster
    return with_policy_step(
        roster, present_terms(roster), after, signers, cluster=cluster, **fields
    )


def needing(roster, count, **rules):
    terms = present_terms(roster)
    return changed(roster, replace(terms, policy=Policy(needed=count, **rules)))


def computer(env, name, roster, **options):
    """Return the keeper of another computer that has accepted a roster."""
    journal = Journal(env.folder / f"{name}.jsonl", env.console.clock)
    roster_file = RosterFile(env.folder / f"{name}.json", journal, **options)
    roster_file.save(roster, [it.user_id for it in roster.members])
    return roster_file


def take(roster_file, path):
    proposed = roster_file.review(path)
    return roster_file.take(proposed, proposed.to_be_named, path)


# --- A missing roster ---


@pytest.mark.parametrize("argv", [("show",), ("show", "--json"), ("change", "--need", "2")])
def test_missing_roster_is_refused_and_its_last_copy_is_named(south, argv):
    data = south.roster_file.read_bytes()
    south.roster_file.unlink()
    ended = south.policy(*argv)
    assert (ended.code, "is missing (P7)" in output_of(ended)) == (REFUSED, True)
    copy = next(
        it for it in south.roster_file.parent.glob("earlier/*") if it.name in output_of(ended)
    )
    assert copy.read_bytes() == data
    take(south.recognition.roster_file, copy)
    assert south.policy("show").code == DONE


def test_policy_is_unknown_without_a_roster_if_the_loss_was_waived(south):
    south.roster_file.unlink()
    south.recognition.journal.record(JournalEvent.ROSTER_WAIVED)
    shown = output_of(south.policy("show"))
    assert "no roster" in shown
    assert "No requirements" not in shown


# --- The cluster's users ---


def test_change_stops_until_a_deleted_user_is_omitted(south):
    connect(south, *STAYING)
    ended = south.policy("change", "--need", "2", "--as", "user1", "--out", south.folder / "x")
    assert (ended.code, "names user3" in output_of(ended)) == (REFUSED, True)
    assert south.policy("change", "--without", "nobody").code == USAGE
    request = south.ask("--without", "user3")
    user1, user2, deleted = (south.signed(request, f"user{at}") for at in (1, 2, 3))
    assert south.policy("adopt", user2, deleted).code == TOO_FEW
    assert south.policy("adopt", user1, user2).code == DONE
    assert "user3" not in {it.username for it in present_terms(south.stored_roster).people}
    assert "user3" not in {it.username for it in south.stored_roster.members}


def test_next_change_does_not_bring_back_an_omitted_user_whom_the_cluster_lacks(south):
    connect(south, *STAYING)
    terms = present_terms(south.stored_roster)
    people = tuple(it for it in terms.people if it.username != "user3")
    south.recognition.roster_file.load()
    south.recognition.roster_file.save(
        changed(south.stored_roster, replace(terms, people=people)), ()
    )
    signed = south.asked_and_signed("--need", "2", people=("user1", "user2"))
    assert south.policy("adopt", *signed).code == DONE
    assert "user3" not in {it.username for it in present_terms(south.stored_roster).people}


def test_adoption_stops_if_a_user_was_deleted_after_the_request(south):
    signed = south.asked_and_signed("--need", "2", people=("user1", "user2"))
    connect(south, *STAYING)
    assert south.policy("adopt", *signed).code == REFUSED
    assert south.stored_roster.policy_number == 1


def test_users_that_are_older_than_the_roster_only_warn(south):
    connect(south, *EVERYONE)
    newcomer = RosterUser("user5", "crypto-user", key=key_of("new").public)
    south.keep(replace(south.stored_roster, members=(*south.stored_roster.members, newcomer)))
    ended = south.policy("change", "--need", "2", "--as", "user1", "--out", south.folder / "x")
    assert (ended.code, "did not have user5" in output_of(ended)) == (DONE, True)


def test_unknown_registered_key_warns_unless_the_change_registers_it(south):
    users = [*listed(*USERS, "user5"), *listed("user6", quorum=()), *ADMINS]
    (warning,) = check_roster(south.stored_roster, users).warnings
    assert "registered key for user5 that" in str(warning)
    assert not check_roster(south.stored_roster, users, (), ["crypto-user/user5"]).warnings


# --- A fork ---


@pytest.fixture
def forked(south):
    """Let south require user3, and return north's different policy with the same number."""
    common = south.stored_roster
    south.policy("adopt", *south.asked_and_signed("--person", "Person user3"))
    newcomer = RosterUser("user5", "crypto-user", key=key_of("new").public)
    members = replace(common, members=(*common.members, newcomer))
    people = present_terms(replace(members, steps=())).people
    return changed(members, QuorumPolicy(Policy(needed=2), 2, people))


@pytest.mark.parametrize("is_ahead", [False, True])
def test_fork_is_joined_with_the_approvals_of_the_current_policy(south, forked, is_ahead):
    for count in (3, 2) if is_ahead else ():
        forked = needing(forked, count)
    north = computer(south, "north", forked)
    executors = [
        computer(south, f"executor{at}", roster, is_only=True)
        for at, roster in enumerate((forked, south.stored_roster))
    ]
    with pytest.raises(RefusedError, match=r"has forked.*--join"):
        south.recognition.roster_file.review(north.path)
    request = south.ask("--join", north.path, name="join.json")
    signed = [south.signed(request, name) for name in NAMES]
    assert south.policy("adopt", *signed[:2]).code == TOO_FEW
    assert south.policy("adopt", *signed).code == DONE
    assert present_terms(south.stored_roster) == present_terms(forked)
    assert south.stored_roster.members == forked.members
    take(executors[1], south.roster_file)
    latest = north.path if is_ahead else south.roster_file
    for roster_file in (north, south.recognition.roster_file, *executors):
        take(roster_file, latest)
        assert roster_file.load().policy_number == (4 if is_ahead else 3)


@pytest.mark.parametrize("fault", ["other terms", "one signer", "not named"])
def test_join_needs_the_same_terms_their_approvers_and_the_digest(south, fault):
    own = needing(south.stored_roster, 2, excludes_requester=True)
    roster_file, terms = computer(south, "north", own), present_terms(own)
    theirs = changed(
        south.stored_roster, replace(terms, policy=Policy())
    )  # needs no further approvals
    reason = f"Joins policy {own.steps[-1].digest.hex()}"
    forged = changed(
        theirs,
        replace(terms, policy=Policy(needed=2)) if fault == "other terms" else terms,
        NAMES[1:2] if fault == "one signer" else NAMES,
        reason="" if fault == "not named" else reason,
    )
    (path := south.folder / "forged.json").write_bytes(dump(forged))
    with pytest.raises(RefusedError, match="has forked"):
        roster_file.review(path)


@pytest.mark.parametrize("counts", [(), (3, 2)])
def test_join_is_refused_if_it_would_bring_back_a_deleted_user(south, forked, counts):
    for count in counts:
        south.keep(needing(south.stored_roster, count))
    north = computer(south, "north", forked)
    connect(south, *EVERYONE)
    ended = south.policy("change", "--join", north.path, "--as", "user1")
    assert (ended.code, "on the other computer" in output_of(ended)) == (REFUSED, True)


@pytest.mark.parametrize("is_renewed", [False, True])
def test_join_does_not_bring_back_a_replaced_key(south, is_renewed):
    north = computer(south, "north", needing(south.stored_roster, 3))
    south.keep(
        needing(south.stored_roster, 2).with_key("crypto-user/user3", key_of("new").public)
    )
    if is_renewed:
        south.keep(
            changed(
                south.stored_roster, terms_of(south.stored_roster.policy, south.stored_roster)
            )
        )
        ended = south.policy("change", "--join", north.path, "--as", "user1")
        assert (ended.code, "the key of user3" in output_of(ended)) == (REFUSED, True)
    else:
        assert south.policy("adopt", *south.asked_and_signed("--join", north.path)).code == DONE
    assert key_of("user3").public not in [it.key for it in south.stored_roster.members]


def test_policies_that_both_name_a_deleted_user_can_be_joined(south):
    north = computer(south, "north", needing(south.stored_roster, 3))
    south.keep(needing(south.stored_roster, 2))
    connect(south, *STAYING)
    signed = south.asked_and_signed("--join", north.path, people=("user1", "user2"))
    assert south.policy("adopt", *signed).code == DONE
    assert "user3" not in {it.username for it in south.stored_roster.members}


def test_join_drops_the_key_of_a_user_who_left_the_other_roster(south):
    staying = tuple(it for it in south.stored_roster.members if it.username != "user3")
    theirs = replace(south.stored_roster, members=staying)
    north = computer(
        south, "north", changed(south.stored_roster, terms_of(theirs.policy, theirs))
    )
    north.save(replace(north.load(), members=staying))
    south.keep(needing(south.stored_roster, 2))
    assert south.policy("adopt", *south.asked_and_signed("--join", north.path)).code == DONE
    assert south.stored_roster.members == staying
