# SPDX-License-Identifier: Apache-2.0
"""Tests for a change of people after a user was deleted without this computer's roster."""

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.people.change import Newcomer, PeopleChange
from approver_gui.features.setup.running import stops
from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import present_terms
from approver_gui.tokens.voters import Policy
from tests.features.setup.change_harness import ChangeHarness, user_config

pytestmark = pytest.mark.linux_only("coordinators need Linux")


@pytest.mark.long
def test_addition_stops_until_the_deleted_user_is_also_removed(tmp_path):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(one_vote_a_person=True))
    flow = team.session("admin")
    flow.run(DeleteUserOperation("user3", Role.CRYPTO_USER))
    flow.session.close()
    services = team.flow.services
    services.journal.record(
        JournalEvent.ROSTER_IMPORTED
    )  # so that only the runner's listing is newer
    joining = (Newcomer(user_config("user4"), (team.key,)),)
    team.open(PeopleChange(joining))
    stop = team.until(lambda it: isinstance(it, stops.FailureStop | stops.FinishedStop)).stop
    assert "names user3, whom the cluster no longer has" in str(stop.error)
    assert (team.roster.policy_number, "user4" in team.users()) == (1, False)
    with pytest.raises(RefusedError, match="P13"):
        PolicyEditor(services.roster_file, services.journal, services.clock).draft(
            WantedPolicy(Policy())
        )
    team.finish(PeopleChange(joining, (user_config("user3"),)))
    people = {it.username for it in present_terms(team.roster).people}
    assert people == {"user1", "user2", "user4"}
