# SPDX-License-Identifier: Apache-2.0
"""Removing a registered crypto user on a computer that has listed no keys."""

from dataclasses import replace

import pytest

from approver_gui.features.setup.people.change import Newcomer, PeopleChange
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.state import RunOptions
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.gate.objections import Kind
from approver_gui.journal import JournalEvent
from tests.features.setup.change_harness import USER3_LEAVES, ChangeHarness, user_config

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]


@pytest.fixture
def team(tmp_path):
    team = ChangeHarness(tmp_path)
    team.flow.services.recognition.known_keys.update(lambda _known: KnownKeys())
    return team


def is_finished(stop):
    return isinstance(stop, stops.FinishedStop)


def recorded_reasons(team):
    entries = team.flow.services.journal.find(JournalEvent.EXECUTION_BEGUN)
    return [reason for entry in entries if (reason := entry.text("unchecked_reason"))]


def test_window_asks_for_a_reason_before_the_first_change(team):
    before = team.setup.changes()
    runner = team.open(USER3_LEAVES)
    for reason in " ", "The owner agreed":
        stop = runner.run().stop
        assert stop.needs_reason
        assert "has not seen the keys of user3" in str(stop.warnings[0])
        assert team.setup.changes() == before
        runner.confirm(reason)
    team.until(is_finished)
    assert ("user3" in team.users(), recorded_reasons(team)) == (False, ["The owner agreed"])


def test_script_is_refused_until_it_gives_a_reason(team):
    team.open(USER3_LEAVES, options=RunOptions(is_scripted=True))
    error = team.runner.run().stop.error
    assert (error.kind, "--override-reason" in str(error.hint)) == (Kind.UNCHECKED_KEYS, True)
    assert "user3" in team.users()
    team.runner.close()
    team.open(USER3_LEAVES, options=RunOptions(is_scripted=True, override_reason="Stolen"))
    team.until(is_finished)
    assert ("user3" in team.users(), recorded_reasons(team)) == (False, ["Stolen"])


def test_no_reason_is_needed_if_the_owner_logs_in(team):
    team.finish(replace(USER3_LEAVES, owners=("user1",)))
    assert ("user3" in team.users(), recorded_reasons(team)) == (False, [])


def test_no_reason_is_needed_for_a_user_without_keys_who_registered_here(team):
    user = user_config("user4")
    team.finish(PeopleChange((Newcomer(user, ()),)))
    assert not team.flow.known_keys().keys
    team.finish(PeopleChange(leaving=(user,)))
    assert ("user4" in team.users(), recorded_reasons(team)) == (False, [])
