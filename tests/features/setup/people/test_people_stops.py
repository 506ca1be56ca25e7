# SPDX-License-Identifier: Apache-2.0
"""Tests for the complete contents of ``PeopleRunner``'s stops, refusals and journal events."""

import json
from base64 import b64decode
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import NewPasswordError
from approver_gui.features.setup.people.change import Newcomer, PeopleChange, pending_change
from approver_gui.features.setup.people.runner import PeopleRunner
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.stops import (
    ApprovalsStop,
    ChangeStep,
    PartState,
    PasswordStop,
    PasswordUse,
    SimpleTally,
    Stage,
    VisitStop,
)
from approver_gui.features.setup.steps import SetupStep
from approver_gui.flows.approving.code_exchange import content_of
from approver_gui.flows.cluster.cluster_connection import Local, parse_connection
from approver_gui.flows.cluster.setup_target import ByHandChoice
from approver_gui.hsm import requests
from approver_gui.journal import JournalEvent
from approver_gui.signing.messages import Secret
from approver_gui.tokens.policy import CHANGE_LIFE
from approver_gui.tokens.voters import Policy
from tests.cli.setup_site import InProcessSite
from tests.features.setup.change_harness import (
    USER3_LEAVES,
    ChangeHarness,
    is_stop_of_kind,
    user_config,
)
from tests.features.setup.runs import CLUSTER, NOT_NOW, refusing, texts
from tests.flows.cluster_harness import fail_before, hsm_refusal

pytestmark = pytest.mark.linux_only("coordinators need Linux")
CRYPTO_USERS = tuple(map(user_config, ("user1", "user2", "user3")))


def until(team: ChangeHarness, kind: type):
    return team.until(lambda stop: isinstance(stop, kind)).stop


def body_of(envelope: bytes) -> bytes:
    return b64decode(json.loads(envelope)["payload"])


def outcomes(team: ChangeHarness) -> list[str]:
    entries = team.flow.services.journal.find(JournalEvent.PEOPLE_CHANGE_ENDED)
    return [entry.text("outcome") for entry in entries]


def test_runner_refuses_an_executor_and_keeps_the_id_of_a_direct_connection(tmp_path):
    dependencies = InProcessSite(tmp_path).context().dependencies
    with refusing(
        NOT_NOW,
        "An executor only signs, so it cannot change users.",
        "Connect to the cluster directly.",
    ):
        PeopleRunner(
            USER3_LEAVES, parse_connection(f"executor:home={tmp_path}"), dependencies, tmp_path
        )
    connection = Local(str(tmp_path / "cloudhsm-cli"))
    runner = PeopleRunner(USER3_LEAVES, connection, dependencies, tmp_path, cluster_id=CLUSTER)
    assert runner.plan.target.plane == ByHandChoice(CLUSTER)
    assert (runner.host_code, runner.approvers(SetupStep.USERS)) == ("", ())
    runner = PeopleRunner(USER3_LEAVES, connection, dependencies, tmp_path)
    assert runner.plan.target.plane == ByHandChoice("")


@pytest.mark.long
def test_stops_of_an_addition_name_each_person_their_position_and_the_operation(tmp_path):
    team = ChangeHarness(tmp_path)
    joining = (
        Newcomer(user_config("user4"), (team.key,), "Four"),
        Newcomer(user_config("user5"), registers=False),
    )
    runner = team.open(PeopleChange(joining))
    progress = runner.run()
    assert progress.stop == PasswordStop(user_config("user1"), PasswordUse.SHARING)
    assert (progress.stage, progress.stages) == (
        Stage.PEOPLE,
        {Stage.PEOPLE: PartState.CURRENT},
    )
    assert (progress.steps, progress.milestones, progress.people) == ((), (), ())
    assert until(team, VisitStop) == VisitStop(user_config("user4"), 1, 2, True, True, True, 0)
    assert team.seen[-1] == PasswordStop(user_config("admin"), PasswordUse.USERS)
    with pytest.raises(NewPasswordError, match="Password for user4: "):
        runner.begin_visit(Secret("short"))
    stop = until(team, stops.RegistrationStop)
    assert stop == stops.RegistrationStop(user_config("user4"), 1, 2, stop.token)
    assert ["user4" in str(note) for note in runner.progress.notes] == [True]
    assert runner.pause().stop is None
    assert runner.run().stop == VisitStop(user_config("user4"), 1, 2, False, True, True, 0)

    stop = until(team, ApprovalsStop)
    assert (stop.step, stop.kind, stop.approvers, str(stop.operation)) == (
        SetupStep.USERS,
        ChangeStep.SHARE,
        CRYPTO_USERS,
        "Share release-key with user4",
    )
    files = content_of(runner.token_parcel()).files.values()
    assert stop.token.saved.path.read_bytes() in files
    assert b"Add user4, user5" in body_of(stop.token.saved.beside[0][1])
    assert runner.findings_for_script(()) == (False, ())
    progress = team.until(lambda stop: isinstance(stop, stops.FinishedStop))
    assert VisitStop(user_config("user5"), 2, 2, True, True, False, 0) in team.seen
    assert (progress.stop, progress.stage) == (stops.FinishedStop(), None)
    assert progress.stages == {Stage.PEOPLE: PartState.DONE}
    assert {it.username: it.person for it in team.roster.members if it.person} == {
        "user4": "Four"
    }
    assert runner.pause().stop == team.open(runner.change).run().stop == progress.stop
    assert outcomes(team) == ["finished"]


@pytest.mark.long
def test_change_stops_after_three_attempts_without_a_result_and_can_be_abandoned(tmp_path):
    team = ChangeHarness(tmp_path)
    site, error = team.setup.site, hsm_refusal()
    site.faults[requests.ListUsers] = fail_before(error)
    progress = team.open(USER3_LEAVES).run()
    assert (progress.stop, progress.changes) == (stops.FailureStop(SetupStep.USERS, error), ())
    site.faults.clear()
    team.open(PeopleChange(leaving=CRYPTO_USERS[1:]))
    stop = until(team, stops.FailureStop)
    title, _detail, hint = texts(stop.error)
    assert (stop.step, title, hint) == (
        SetupStep.USERS,
        "Cannot make this change",
        "Resolve this problem, then continue. Completed steps are not repeated.",
    )
    team.open(replace(team.runner.change, has_executor=True))
    assert str(until(team, stops.FailureStop).error.hint) == (
        "To list the keys as they are now, connect through the executor once on this computer."
        f" {hint}"
    )

    attempts = []

    def create_another_user(hsm, request):
        attempts.append(request.username)
        return hsm.ask(replace(request, username=f"other{len(attempts)}"))

    site.faults[requests.CreateUser] = create_another_user
    runner = team.open(PeopleChange((Newcomer(user_config("user4")),)))
    assert texts(until(team, stops.FailureStop).error) == (
        NOT_NOW,
        "The cluster does not show the result of this step: Create the user user4.",
        "Try again.",
    )
    assert attempts == ["user4"] * 3

    def abort_first(hsm, request):
        runner.abort()
        return hsm.ask(request)

    site.faults[requests.CreateUser] = abort_first
    runner.retry()
    until(team, stops.FailureStop)
    assert "user4" not in team.users()
    runner.abandon()
    assert (outcomes(team), pending_change(team.flow.services.journal)) == (["abandoned"], None)


@pytest.mark.long
def test_policy_request_is_reused_until_it_expires_and_counts_only_its_approvals(tmp_path):
    team = ChangeHarness(tmp_path)
    team.set_policy(Policy(one_vote_a_person=True))
    runner = team.open(USER3_LEAVES)
    stop = team.until(is_stop_of_kind(ChangeStep.POLICY)).stop
    assert replace(stop, operation=None, instructions={}) == ApprovalsStop(
        SetupStep.USERS, CRYPTO_USERS, (), SimpleTally(2, 2), stop.token, kind=ChangeStep.POLICY
    )
    assert str(stop.operation) == "Renew the approval policy"
    token = stop.token.saved.path.read_bytes()
    assert b"Remove user3" in body_of(token)
    assert list(content_of(runner.token_parcel()).files.values()) == [token]
    assert runner.findings_for_script(()) == (False, ())
    team.approve(stop, user_config("user2"))
    shown = runner.poll().stop
    assert (shown.approved, shown.tally.needed, shown.tally.missing) == (("user2",), 2, 1)
    runner.pause()
    assert stop.token.saved.path.exists()

    site, expires_at = team.setup.site, stop.token.expires_at
    site.clock = lambda: expires_at - timedelta(seconds=1)
    team.open(USER3_LEAVES)
    assert team.until(is_stop_of_kind(ChangeStep.POLICY)).stop.token.digest == stop.token.digest
    site.clock = lambda: expires_at
    runner = team.open(USER3_LEAVES)
    renewed = team.until(is_stop_of_kind(ChangeStep.POLICY)).stop
    assert (renewed.token.expires_at, renewed.approved) == (expires_at + CHANGE_LIFE, ())
    other, team.runner = team.open(USER3_LEAVES), runner
    assert other.run().stop.kind is ChangeStep.POLICY
    team.approve(renewed, user_config("user1"), user_config("user2"))
    assert list(map(str, runner.progress.notes)) == [
        "Approval policy number 2 is now in effect."
    ]
    assert not renewed.token.saved.path.exists()
    assert [other.poll() for _ in range(5)][-1].stop == PasswordStop(
        user_config("user1"), PasswordUse.SHARING
    )
    assert team.roster.policy_number == 2

    team.flow.services.roster_file.path.write_text("damaged")
    stop = runner.poll().stop
    assert (type(stop), stop.step) == (stops.FailureStop, SetupStep.USERS)
    runner.close()
