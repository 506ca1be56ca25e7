# SPDX-License-Identifier: Apache-2.0
"""Tests that a key list gets a recorded policy's rule that the requester cannot approve."""

import json
from dataclasses import replace

import pytest

from approver_gui.flows.cluster.roster_file import policy_facts
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import dump
from approver_gui.tokens import codec
from approver_gui.tokens.voters import Policy
from tests.builders import a_file, a_service_token, an_approval
from tests.cli.codes import DONE, TOO_FEW
from tests.cli.console import AS_USER1
from tests.flows.people.harness import PolicyEnv
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import PASSPHRASE, a_key
from tests.tokens.policies import a_change, a_policy_token

SEPARATED = Policy(excludes_requester=True)


@pytest.fixture
def team(tmp_path):
    team = PolicyEnv(tmp_path / "coordinator")
    team.change(SEPARATED)
    return team


def tally(console, folder, *, requester="user1", keys=("user1", "user2"), roster=None):
    """Count the approvals of user1 and user2, by default against a list of their key files."""
    token = a_service_token(service="key-usage", requester=requester)
    listed = {}
    for name, key in zip(("user1", "user2"), map(key_of, keys), strict=True):
        token = token.with_approval(an_approval(name, signature=key.sign(token.digest)))
        (folder / f"{name}.pub").write_bytes(key.public.pem())
        listed[name] = f"{name}.pub"
    (folder / "keys.json").write_text(json.dumps(listed), "utf-8")
    (path := folder / "token.json").write_bytes(a_file(token))
    roster = roster or folder / "keys.json"
    return console.run("tally", path, path, "--roster", roster, "--need", 2).code


def test_key_list_has_the_rule_of_the_latest_policy_that_was_used(console, team, tmp_path):
    assert tally(console, tmp_path) == DONE
    assert tally(console, tmp_path, roster=team.path) == TOO_FEW

    assert tally(console, tmp_path) == TOO_FEW
    assert tally(console, tmp_path, requester="user3") == DONE
    assert tally(console, tmp_path, keys=("other1", "other2")) == DONE

    team.change(Policy(needed=2), "user2", "user3")
    assert tally(console, tmp_path, roster=team.path) == DONE
    assert tally(console, tmp_path) == DONE


def test_key_list_has_the_rule_of_a_stored_roster(console, team, tmp_path):
    console.places.rosters_folder.mkdir(parents=True)
    (console.places.rosters_folder / "cluster.json").write_bytes(dump(team.roster_store.load()))
    assert tally(console, tmp_path) == TOO_FEW


def test_entry_of_an_earlier_version_gets_its_keys_once(console, team, tmp_path):
    journal = Journal(console.places.journal_file, console.clock)
    terms = team.journal.find(JournalEvent.RULES_SEEN)[-1].text("terms_sha256")
    facts = policy_facts(team.roster_store.load().steps[-1])
    journal.record(JournalEvent.RULES_SEEN, **facts, terms_sha256=terms)

    for _ in range(2):
        tally(console, tmp_path, roster=team.path)

    assert len(journal.find(JournalEvent.RULES_SEEN)) == 2
    assert tally(console, tmp_path) == TOO_FEW


def test_key_list_has_the_rule_of_an_approved_change_until_a_reset(
    keyed_console, team, tmp_path
):
    after = team.roster_store.load().steps[-1].change.after
    before = a_change().before
    people = (
        replace(before.people[0], fingerprint=a_key().public.fingerprint()),
        *before.people[1:],
    )
    token = a_policy_token(
        before=replace(before, people=people), after=after, requester="user2"
    )
    (change := tmp_path / "change.json").write_bytes(codec.dump(token))
    options = *AS_USER1, "--out", tmp_path / "signed.json", "--acknowledge", "Agreed"
    signed = keyed_console.run("sign", change, *options, typed=[PASSPHRASE])
    assert signed.code == DONE, signed.err

    assert tally(keyed_console, tmp_path) == TOO_FEW

    journal = Journal(keyed_console.places.journal_file, keyed_console.clock)
    journal.record(
        JournalEvent.POLICY_RESET, cluster=a_change().cluster.known_as, reason="Lost"
    )
    assert tally(keyed_console, tmp_path) == DONE
