# SPDX-License-Identifier: Apache-2.0
"""Changes of people in a team that has a deputy, or an approver who uses OpenSSL."""

from dataclasses import replace

import pytest

from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.stops import ChangeStep
from approver_gui.features.setup.running.token_status import token_status
from approver_gui.flows.ceremony.operations.key_purposes import record_purpose
from approver_gui.flows.cluster.coordinators import COORDINATORS, are_linked
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.payloads.formats import Purpose
from approver_gui.tokens.voters import Policy
from tests.features.setup.change_harness import ChangeHarness, is_stop_of_kind, replacing_user3
from tests.hsm.approvers import key_of

pytestmark = pytest.mark.linux_only("the coordinator requires Linux")


@pytest.fixture
def team(tmp_path):
    return ChangeHarness(tmp_path)


@pytest.mark.long
def test_newcomer_who_replaces_the_deputy_is_linked_and_told_to_load_a_baseline(team):
    services = team.flow.services
    editor = PolicyEditor(services.roster_file, services.journal, services.clock)
    editor.create_first(WantedPolicy(Policy(one_vote_a_person=True)), ("user1", "user3"))
    record_purpose(services.journal, team.key, Purpose.PAYMENTS)
    change = replacing_user3(team)

    stop = team.finish(
        replace(change, joining=(replace(change.joining[0], person=COORDINATORS),))
    ).stop

    assert are_linked(team.roster, ("user1", "user4"))
    assert stop.warnings == ()
    assert "Have user4 load earlier payment files" in str(stop.baseline_advice)


@pytest.mark.long
def test_policy_step_shows_the_command_and_reads_the_bare_signatures(team):
    team.set_policy(Policy(needed=2))
    (team.drive / "earlier.sig").write_bytes(key_of("user1").sign_sheet(b"an earlier step"))
    team.open(replacing_user3(team))
    stop = team.until(is_stop_of_kind(ChangeStep.POLICY)).stop
    (text,) = team.drive.glob("*.to-sign.txt")
    (row,) = (it for it in token_status(stop).people if str(it.name) == "user2")
    assert f"-sign user2.key -out user2.sig {text.name}" in str(row.detail)

    def sign(name, path):
        (team.drive / f"{name}.sig").write_bytes(key_of(name).sign_sheet(path.read_bytes()))
        team.runner.poll()
        return team.runner.poll().stop

    (problem,) = token_status(sign("user2", stop.token.saved.path)).problems
    assert "This signature is for another file" in str(problem.message)
    corrected = sign("user2", text)
    assert (corrected.approved, token_status(corrected).problems) == (("user2",), ())
    sign("user1", text)

    finished = team.until(lambda it: isinstance(it, stops.FinishedStop)).stop
    assert (team.roster.policy_number, finished.baseline_advice) == (2, None)
    assert "user3" not in team.users()
    assert (team.drive / "policy-2.roster.json").exists()


@pytest.mark.long
def test_policy_step_shows_an_owners_approval_that_needs_one_more(team):
    team.set_policy(Policy(needed=2, excludes_requester=True))
    team.open(replace(replacing_user3(team), leaving=()))
    team.until(is_stop_of_kind(ChangeStep.POLICY))
    (text,) = team.drive.glob("*.to-sign.txt")
    for name in ("user1", "user2"):
        (team.drive / f"{name}.sig").write_bytes(key_of(name).sign_sheet(text.read_bytes()))
    team.runner.poll()

    rows = {str(it.name): str(it.status) for it in token_status(team.runner.poll().stop).people}
    assert rows == {"user1": "Does not count", "user2": "Approved", "user3": "No reply"}
