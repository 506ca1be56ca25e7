# SPDX-License-Identifier: Apache-2.0
"""Tests that a person's other accounts are named until they are dealt with."""

from dataclasses import replace

import pytest

from approver_gui.features.setup.people.change import LostKey, PeopleChange
from approver_gui.features.setup.people.from_plan import remaining_accounts
from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.flows.ceremony.operations.checks import cautions
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import RosterUser
from tests.features.setup.change_harness import (
    USER3_LEAVES,
    ChangeHarness,
    lost_key_of,
    preview_change,
    user_config,
)
from tests.hsm.approvers import key_of

pytestmark = [pytest.mark.linux_only("coordinators need Linux"), pytest.mark.long]
KEY = key_of("user3").public


def team_with(folder, admin: RosterUser) -> ChangeHarness:
    team = ChangeHarness(folder)
    roster = team.roster.with_key("crypto-user/user3", KEY, "Bob")
    team.flow.services.roster_file.save(
        replace(roster, members=(*roster.members, admin)), [admin.user_id]
    )
    return team


def plan_warnings(team: ChangeHarness, *, records: bool = False, **settings):
    plan = replace(team.setup.plan, **settings)
    return remaining_accounts(
        plan, team.flow, team.flow.read_facts(), is_result=False, records=records
    )


def test_lost_key_on_an_admin_account_is_named_until_it_is_replaced(tmp_path):
    team = team_with(tmp_path, RosterUser("admin", "admin", key=KEY))
    team.keys.update(user3="user4", admin="user4")
    change = PeopleChange(lost=lost_key_of("user3"))
    warning = preview_change(team, change).warnings[0]
    assert "admin/admin still has the lost key of user3" in str(warning)
    assert team.finish(change, restarts=True).stop.warnings == plan_warnings(team) == (warning,)
    team.flow.services.journal.record(JournalEvent.PEOPLE_CHANGE_ENDED, outcome="abandoned")
    assert plan_warnings(team) == (warning,)
    assert plan_warnings(team, staying=("admin",), records=True) == (warning,)
    change = PeopleChange(lost=(LostKey(user_config("admin"), KEY.fingerprint().hex()),))
    assert team.finish(change).stop.warnings == plan_warnings(team) == ()


def test_removal_names_an_account_with_the_same_person_until_they_stay(tmp_path):
    team = team_with(tmp_path, RosterUser("admin", "admin", "bob"))
    warning = preview_change(team, USER3_LEAVES).warnings[0]
    assert "also has the account admin/admin" in str(warning)
    deletion = DeleteUserOperation("user3", Role.CRYPTO_USER)
    assert warning in cautions(
        deletion, team.flow.read_facts().cluster_state, None, team.roster
    )
    assert team.finish(USER3_LEAVES).stop.warnings == (warning,)
    (reminder,) = plan_warnings(team)
    assert str(reminder).startswith(f'{warning} If they stay, put staying = ["admin"]')
    journal = team.flow.services.journal
    (removal,) = journal.find(JournalEvent.PEOPLE_CHANGE_STARTED)
    journal.record(JournalEvent.PEOPLE_CHANGE_STARTED)
    assert plan_warnings(team, staying=("crypto-user/admin",), records=True) == (reminder,)
    assert plan_warnings(team, staying=("admin/admin",)) == ()
    assert plan_warnings(team) == (reminder,)

    for _run in range(2):
        assert plan_warnings(team, staying=("admin",), records=True) == ()
    assert len(journal.find(JournalEvent.PERSON_STAYS)) == 1
    assert plan_warnings(team, leaving=("user3",)) == ()
    journal.record(JournalEvent.PEOPLE_CHANGE_STARTED, accounts=removal.texts("accounts"))
    assert plan_warnings(team) == (reminder,)
