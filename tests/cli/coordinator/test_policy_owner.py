# SPDX-License-Identifier: Apache-2.0
"""Tests for adopting a policy change that a key's owner, user1, has signed."""

import pytest

from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import Roster
from tests.builders import NOW
from tests.cli.codes import DONE, REFUSED, TOO_FEW
from tests.cli.roster_console import RosterConsole
from tests.flows.cluster_harness import a_key, a_roster

LOOSER = ("--requester", "approves")


@pytest.fixture
def stranger(console, tmp_path):
    """Return a computer that has not listed the keys. Its policy excludes the requester."""
    coordinator = RosterConsole(console, tmp_path)
    users = (it for it in a_roster().members if it.role == "crypto-user")
    coordinator.keep(Roster(tuple(users)))
    assert coordinator.policy("change", "--requester", "excluded").code == DONE
    return coordinator


@pytest.fixture
def coordinator(stranger):
    stranger.recognition.known_keys.update(lambda known: known.with_keys([a_key()], NOW))
    return stranger


def signed_change(coordinator, requester, signers, *options):
    path = coordinator.folder / "change.json"
    asked = coordinator.policy("change", *LOOSER, *options, "--as", requester, "--out", path)
    assert asked.code == DONE, asked.err
    return [coordinator.signed(path, name) for name in signers.split()]


def last_change(coordinator):
    return coordinator.recognition.journal.find(JournalEvent.RULES_CHANGED)[-1]


@pytest.mark.long
@pytest.mark.parametrize("requester", ["admin", "user3"])
def test_owner_needs_one_more_person_whose_signature_is_stored(coordinator, requester):
    files = signed_change(coordinator, requester, "user1 user2 user3")
    short = coordinator.policy("adopt", *files[:2], "--override-reason", "Urgent")
    assert (short.code, coordinator.stored_roster.policy_number) == (TOO_FEW, 1)
    assert "user1 may have requested this change" in " ".join(short.out.split())

    assert coordinator.policy("adopt", *files).code == DONE
    step = coordinator.stored_roster.steps[-1]
    assert (len(step.token.signatures), len(step.keys)) == (3, 3)
    assert "override_reason" not in last_change(coordinator).facts


@pytest.mark.long
def test_owner_counts_with_a_recorded_reason_if_too_few_stay(coordinator):
    files = signed_change(coordinator, "admin", "user1 user2", "--without", "user3")
    assert coordinator.policy("adopt", *files).code == REFUSED
    assert coordinator.policy("adopt", *files, "--override-reason", "Has left").code == DONE
    assert last_change(coordinator).text("override_reason") == "Has left"


def test_owner_who_requests_the_way_out_is_told_to_request_it_as_an_admin(coordinator):
    files = signed_change(coordinator, "user1", "user1 user2", "--without", "user3")
    result = coordinator.policy("adopt", *files)
    assert result.code == TOO_FEW
    assert "Request it as an admin." in " ".join(result.out.split())


@pytest.mark.parametrize(
    ("count", "options", "code"),
    [(2, (), REFUSED), (2, ("--override-reason", "Checked"), DONE), (3, (), DONE)],
)
def test_unknown_owner_needs_one_more_signature_or_a_reason(stranger, count, options, code):
    files = signed_change(stranger, "admin", "user1 user2 user3")
    assert stranger.policy("adopt", *files[:count], *options).code == code
