# SPDX-License-Identifier: Apache-2.0
"""Random sequences of a whole team's work, with the real pages and commands in one process.

``team`` has the actions and the invariants, ``ledger`` is the oracle, and only ``computers``
calls the program. The rules below combine the actions, and prefer those that take an operation
further, so that a short run reaches receipts and second tokens. A failure lists every action.

``executor_team`` and ``executor_ledger`` add what applies if both coordinators use an executor.

To cover a new feature, add its calls to ``computers``, its facts to ``ledger``, an action that
checks them to ``team``, and a rule or an argument here.
"""

from contextlib import closing
from functools import partial

import pytest

from tests.team.executor_ledger import Forgery
from tests.team.executor_team import ExecutorInvariant, ExecutorTeam
from tests.team.ledger import APPROVERS
from tests.team.machines import (
    BATCH,
    PAYOUT,
    POLICIES,
    RENT,
    RUNS,
    SET_UP,
    STEPS,
    USUAL_RUNS,
    ExecutorMachine,
    TeamMachine,
)
from tests.team.random_runs import run_machine
from tests.team.team import Fate, FrontEnd, Invariant, Team

pytestmark = [
    pytest.mark.linux_only("the coordinator requires Linux"),
    pytest.mark.usefixtures("qapp"),
]


@pytest.mark.long
@pytest.mark.parametrize("subject", [RENT, BATCH, PAYOUT, SET_UP], ids=lambda it: it.kind.value)
def test_team_keeps_the_invariants(subject, cases, dice):
    counts = run_machine(partial(TeamMachine, subject), cases(RUNS, USUAL_RUNS), STEPS, dice)
    # The first run always signs despite a rejection, and delivers a false receipt.
    assert counts[f"signed {subject.kind.value}"], counts
    assert counts[Invariant.REJECTION_IS_REPORTED.name], counts
    assert counts[Invariant.STOP_REMAINS.name], counts


@pytest.mark.long
@pytest.mark.parametrize("subject", [RENT, PAYOUT], ids=lambda it: it.kind.value)
def test_team_with_an_executor_keeps_the_invariants(subject, cases, dice):
    counts = run_machine(
        partial(ExecutorMachine, subject), cases(RUNS, USUAL_RUNS), STEPS, dice
    )
    # The first run always shows south a rejection, and signs after it has ended.
    assert counts[ExecutorInvariant.REJECTION_IS_SHOWN.name], counts
    assert counts["signed after a rejection"], counts


@pytest.mark.long
def test_executor_signs_only_under_the_pinned_policy(tmp_path):
    with closing(ExecutorTeam(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        for rules in POLICIES[:3]:
            team.change_policy(rules)
            for forgery in Forgery:
                team.pin_forgery(forgery, is_alone=True)
            team.pin(team.facts.editions[-2])
            job = team.new_job("south", RENT, has_request=False)
            team.sign_unchecked(job, APPROVERS[1:3])
            assert job.is_open
        team.sign_with(job, FrontEnd.COMMAND, APPROVERS[2:])

    assert job.signed


@pytest.mark.long
@pytest.mark.parametrize(
    ("front_end", "fate"), [(FrontEnd.WINDOW, Fate.BY_HAND), (FrontEnd.COMMAND, Fate.DELETED)]
)
def test_set_up_reports_a_rejection_that_is_not_in_its_folder(tmp_path, front_end, fate):
    with closing(Team(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        job = team.new_job("north", SET_UP, has_request=False)
        team.issue_token(job, front_end, [team.shared], overrides=True)
        (token,) = team.ledger.latest(job)
        team.reply("user4", token, rejects=True, front_end=FrontEnd.COMMAND, fate=fate)
        if front_end is FrontEnd.COMMAND:  # It needs the name that its refusal prints.
            team.execute(job, overrides=True)
            team.issue_token(job, front_end, [team.shared], overrides=True)
            (token,) = team.ledger.latest(job)
        for approver in APPROVERS[:2]:
            team.reply(approver, token, front_end=FrontEnd.FLOW)
        team.execute(job, overrides=True)

    assert team.counts[Invariant.REJECTION_IS_REPORTED.name] == 1


@pytest.mark.long
@pytest.mark.parametrize("front_end", [FrontEnd.WINDOW, FrontEnd.COMMAND])
@pytest.mark.parametrize("team_type", [Team, ExecutorTeam])
def test_rejection_blocks_although_the_coordinators_roster_lacks_its_signer(
    tmp_path, team_type, front_end
):
    with closing(team_type(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        job = team.new_job("north", RENT, has_request=False)
        team.reject_unknown_to(job, front_end)

    assert not job.signed


@pytest.mark.long
@pytest.mark.parametrize("fate", [Fate.LATE, Fate.MISNAMED])
def test_late_rejection_is_shown_and_misnamed_one_blocks(tmp_path, fate):
    with closing(Team(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        job = team.new_job("north", RENT, has_request=True)
        team.send_request(job, FrontEnd.COMMAND, [team.shared])
        team.issue_token(job, FrontEnd.COMMAND, [team.shared])
        (token,) = team.ledger.latest(job)
        team.reply("user4", token, rejects=True, front_end=FrontEnd.COMMAND, fate=fate)
        for approver in APPROVERS[:2]:
            team.reply(approver, token, front_end=FrontEnd.FLOW)
        team.execute(job, overrides=False)
        for delayed in list(team.delayed):
            team.deliver(delayed, by_hand=False)

    assert bool(job.signed) == (fate is Fate.LATE)
    assert team.counts[Invariant.LATE_IS_SHOWN.name] == 2 * len(job.signed)


@pytest.mark.long
def test_late_rejection_reaches_the_other_coordinator_through_the_executor(tmp_path):
    with closing(ExecutorTeam(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        job, red = team.new_job("north", RENT, has_request=False), team.drives[0]
        team.issue_token(job, FrontEnd.COMMAND, [red])
        (token,) = team.ledger.latest(job)
        team.reply("user4", token, rejects=True, front_end=FrontEnd.COMMAND, fate=Fate.LATE)
        for approver in APPROVERS[:2]:
            team.reply(approver, token, front_end=FrontEnd.FLOW)
        team.connect(red, "north")
        team.execute(job, overrides=False)
        team.scan("north")
        team.deliver(team.delayed[0], by_hand=False)

        again = team.new_job("south", RENT, has_request=False)
        team.issue_token(again, FrontEnd.WINDOW, [team.shared])

    assert team.counts[ExecutorInvariant.REJECTION_IS_SHOWN.name] == 1


@pytest.mark.long
@pytest.mark.parametrize("front_end", [FrontEnd.WINDOW, FrontEnd.COMMAND])
def test_decisions_outlast_the_archiving_of_every_journal(tmp_path, front_end):
    def archive_all():
        for name in ("north", *APPROVERS):
            team.archive_journal_of(name, is_damaged=front_end is FrontEnd.WINDOW)

    with closing(Team(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        job = team.new_job("north", RENT, has_request=True)
        team.send_request(job, front_end, [team.shared])
        (request,) = team.ledger.latest(job)
        team.reply("user2", request)
        team.reply("user4", request, rejects=True, fate=Fate.DELETED)
        for approvers in (APPROVERS[:2], APPROVERS[::-1]):
            assert job.is_open  # The rejection applies until user4 approves.
            archive_all()
            team.issue_token(job, front_end, [team.shared])
            (token,) = team.ledger.latest(job)
            for approver in approvers:
                team.reply(approver, token, front_end=front_end)
            archive_all()
            if front_end is FrontEnd.WINDOW:
                team.scan("north")
            team.execute(job, overrides=False)

    assert job.signed
    assert team.counts[Invariant.ARCHIVE_IS_NO_REVIEW.name] == 3
    assert team.counts[Invariant.REPEAT_IS_WARNED.name] == 3


@pytest.mark.long
@pytest.mark.parametrize("subject", [RENT, BATCH, PAYOUT], ids=lambda it: it.kind.value)
@pytest.mark.parametrize("front_end", [FrontEnd.WINDOW, FrontEnd.COMMAND])
def test_withdrawal_reaches_both_drives_and_ends_no_rejection(tmp_path, subject, front_end):
    with closing(Team(tmp_path, rejection_blocks=False, shares_mount=True)) as team:
        job, (red, blue) = team.new_job("north", subject, has_request=True), team.drives
        team.send_request(job, front_end, [red, team.shared])
        request = team.ledger.latest(job)[-1]
        team.reply("user4", request, rejects=True)
        team.reply("user3", request)
        team.issue_token(job, front_end, [blue])
        team.withdraw(job, front_end)
        team.connect_only([red], "north")
        team.scan("north")
        assert team.ledger.without_notice("north") == []
        for handout in (request, *team.ledger.latest(job)):
            team.review("user2", handout)
        team.scan_places("user3", [red])

        again = team.new_job("north", subject, has_request=False)
        team.issue_token(again, FrontEnd.WINDOW, [team.shared])
        assert "Objection" in team.coordinators["north"].with_token

    assert team.counts[Invariant.COLLEAGUE_IS_HEARD.name]


@pytest.mark.long
def test_unsaved_rejection_is_saved_when_its_drive_returns(tmp_path):
    with closing(Team(tmp_path, rejection_blocks=False, shares_mount=True)) as team:
        job, (red, blue) = team.new_job("north", RENT, has_request=True), team.drives
        team.send_request(job, FrontEnd.COMMAND, [red])
        team.reply("user4", *team.ledger.latest(job), rejects=True, fate=Fate.UNSAVED)
        team.restart("user4")
        team.scan_places("user4", [blue])
        assert not team.ledger.replies[0].has_left
        team.scan_places("user4", [red])

        assert "Objection" in team.ask_status(job, red)


@pytest.mark.long
@pytest.mark.parametrize("team_type", [Team, ExecutorTeam])
def test_request_rejection_and_policy_outlast_one_new_hsm_and_all(tmp_path, team_type):
    with closing(team_type(tmp_path, rejection_blocks=True, shares_mount=False)) as team:
        job = team.new_job("north", RENT, has_request=True)
        team.send_request(job, FrontEnd.COMMAND, [team.shared])
        for approver in APPROVERS[1:]:
            team.reply(approver, *team.ledger.latest(job), rejects=approver == "user4")
        team.ask_status(job, team.shared)
        for are_all, approvers in (
            (False, APPROVERS[1:3]),
            (True, APPROVERS[1:3]),
            (True, APPROVERS[:0:-1]),
        ):
            assert job.is_open
            team.replace_hsms(are_all=are_all)
            team.issue_token(job, FrontEnd.COMMAND, [team.shared])
            for approver in approvers:
                team.reply(approver, team.ledger.latest(job)[-1], front_end=FrontEnd.FLOW)
            team.execute(job, overrides=False)

        assert job.signed


@pytest.mark.long
def test_window_names_every_damaged_rejection_once_it_has_stopped_waiting(tmp_path):
    with closing(Team(tmp_path, rejection_blocks=True, shares_mount=False)) as team:
        job = team.new_job("north", RENT, has_request=True)
        team.send_request(job, FrontEnd.WINDOW, [team.shared])
        team.reply("user3", *team.ledger.latest(job), rejects=True, fate=Fate.DAMAGED)
        for _ in range(4):  # The notice about this file appears before there is a token.
            team.scan("north")
        team.issue_token(job, FrontEnd.WINDOW, [team.shared])
        (token,) = team.ledger.latest(job)
        for approver in APPROVERS[:2]:
            team.reply(approver, token, front_end=FrontEnd.FLOW)
        team.scan("north")
        team.reply("user4", token, rejects=True, fate=Fate.DAMAGED)
        team.execute(job, overrides=False, compares=True)

    assert team.counts[Invariant.FRONT_ENDS_AGREE.name] == 3
    assert not job.signed
