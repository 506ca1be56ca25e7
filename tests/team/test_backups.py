# SPDX-License-Identifier: Apache-2.0
"""The random runs of ``test_team``, in which computers are also backed up and replaced.

``backup_team`` has the actions and the invariants. All other invariants still apply afterwards.
"""

from contextlib import closing
from dataclasses import replace
from functools import partial
from itertools import compress

import pytest
from hypothesis import strategies as st
from hypothesis.stateful import initialize, rule

from tests.team.backup_team import BackupInvariant, BackupTeam, ExecutorBackupTeam
from tests.team.executor_ledger import HOST, Rules
from tests.team.ledger import APPROVERS
from tests.team.machines import (
    BATCH,
    PAYOUT,
    RENT,
    SET_UP,
    STEPS,
    ExecutorMachine,
    TeamMachine,
    beginnings,
    decisions,
    destinations,
    front_ends,
    rounds,
    subjects,
)
from tests.team.random_runs import choices, pick, run_machine, usually
from tests.team.team import Fate, FrontEnd, Invariant

pytestmark = [
    pytest.mark.linux_only("the coordinator requires Linux"),
    pytest.mark.usefixtures("qapp"),
    pytest.mark.long,
]

RUNS = 6  # Each takes twice as long as a run without backups.


class BackupMachine(TeamMachine):
    """A run that replaces the computers of its first operation, before or after a second."""

    team_type = BackupTeam

    @initialize(**beginnings, are_late=st.tuples(*[st.booleans()] * 4), is_key_first=usually)
    def start(self, are_late, is_key_first, **beginning):
        super().start(**beginning)
        approvers = beginning["decision"].approver, beginning["plan"].quorum[0]
        names = [*self.others(), *dict.fromkeys(approvers)]
        late = [*compress(names, are_late)]
        for name in names:
            self.team.back_up(name) if name in late else self.move(name, is_key_first)
        self.repeat_operation(0, beginning["plan"])
        for name in late:
            self.team.restore_over(name)
            self.team.replace_computer(name, is_key_first=is_key_first)
        if late:
            self.repeat_operation(0, beginning["plan"])

    def others(self) -> list[str]:
        """Return the computers of the latest job, apart from the approvers."""
        return [self.ledger.jobs[-1].coordinator]

    def involved(self, choice: int) -> str:
        names = [*dict.fromkeys(reply.approver for reply in self.ledger.replies[-3:])]
        return pick([*names, *self.others() * 2], choice)

    def move(self, name: str, is_key_first: bool) -> None:
        self.team.back_up(name)
        self.team.replace_computer(name, is_key_first=is_key_first)

    @rule(name=choices)
    def back_up(self, name):
        self.team.back_up(self.involved(name))

    @rule(name=choices, is_key_first=st.booleans())
    def move_to_a_new_computer(self, name, is_key_first):
        self.move(self.involved(name), is_key_first)

    @rule(name=choices, is_key_first=st.booleans(), job=choices, plan=st.none() | rounds)
    def lose_computer(self, name, is_key_first, job, plan):
        """Restore whichever backup a computer has, and perhaps repeat an operation."""
        self.team.restore_over(name := pick(self.team.backups, name))
        self.team.replace_computer(name, is_key_first=is_key_first)
        if plan:
            self.repeat_operation(job, plan)

    @rule(
        subject=subjects,
        front_end=front_ends,
        places=destinations,
        decision=decisions,
        plan=rounds,
        name=choices,
        has_token=st.booleans(),
    )
    def move_during_an_operation(
        self, subject, front_end, places, decision, plan, name, has_token
    ):
        job = self.new_job("north", subject, front_end, places, decision)
        for handout in self.ledger.latest(job):
            self.team.reply(plan.quorum[0], handout, front_end=plan.first_approver)
        if has_token:
            self.issue(job, plan)
        self.move(
            pick([*self.others(), decision.approver, plan.quorum[0]], name), plan.compares
        )
        if job in self.team.attempts:
            self.complete(job, plan)
        else:
            self.repeat_operation(len(self.ledger.jobs) - 1 - self.ledger.jobs.index(job), plan)


class ExecutorBackupMachine(BackupMachine, ExecutorMachine):
    team_type = ExecutorBackupTeam

    def others(self) -> list[str]:
        return [*super().others(), HOST]


@pytest.mark.parametrize(
    ("machine", "subjects", "roles"),
    [
        (BackupMachine, [RENT, BATCH, PAYOUT, SET_UP], ["approver", "coordinator"]),
        (ExecutorBackupMachine, [RENT, PAYOUT], ["approver", "coordinator", "executor"]),
    ],
    ids=["direct", "executor"],
)
def test_restored_computers_keep_the_invariants(machine, subjects, roles, cases, dice):
    first = cases(dice.choice(subjects), RENT)
    counts = run_machine(partial(machine, first), cases(RUNS, 1), cases(STEPS, 1), dice)

    for role in roles:
        assert counts[f"restored current {role}"], counts


def test_older_backup_is_refused_on_its_computer_and_forgets_on_a_new_one(tmp_path):
    names = "user4", "north", HOST
    team = ExecutorBackupTeam(tmp_path, rejection_blocks=True, shares_mount=False)

    def reject(subject):
        job = team.new_job("north", subject, has_request=True)
        team.send_request(job, FrontEnd.WINDOW, [team.shared])
        team.reply("user4", *team.ledger.latest(job), rejects=True, fate=Fate.DELETED)

    with closing(team):
        reject(RENT)
        for name in names:
            team.back_up(name)
        reject(PAYOUT)
        team.change_policy(Rules(3))
        team.pin(team.facts.editions[-1])
        team.give_roster("north")
        for name in names:
            team.restore_over(name)
            team.replace_computer(name)
        team.sign_unchecked(
            rent := team.new_job("south", RENT, has_request=False), APPROVERS[:3]
        )
        payout = team.new_job("north", PAYOUT, has_request=False)
        team.approved_tokens(payout, FrontEnd.COMMAND, APPROVERS[:2])
        team.execute(payout, overrides=False)

    assert team.counts[BackupInvariant.DECISIONS_ARE_KEPT.name] == len(names)
    assert (rent.signed, payout.signed) == (set(), {"payout.psbt"})


def test_rejection_that_a_backup_lacks_is_recognised_on_the_drive(tmp_path):
    with closing(BackupTeam(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        job, (red, _blue) = team.new_job("north", RENT, has_request=True), team.drives
        team.send_request(job, FrontEnd.WINDOW, [red])
        team.back_up("user4")
        team.reply("user4", *team.ledger.latest(job), rejects=True)
        team.replace_computer("user4")
        team.issue_token(job, FrontEnd.WINDOW, [red])
        team.review("user4", *team.ledger.latest(job))

    assert team.counts[Invariant.REPEAT_IS_WARNED.name] == 1


def test_restored_approver_compares_a_new_file_with_her_history(tmp_path):
    with closing(BackupTeam(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        fees = team.new_job("north", replace(RENT, payloads=("fees.csv",)), has_request=False)
        team.issue_token(fees, FrontEnd.COMMAND, [team.shared])
        team.reply("user2", *team.ledger.latest(fees), front_end=FrontEnd.FLOW)
        rent = team.new_job("north", RENT, has_request=True)
        team.send_request(rent, FrontEnd.COMMAND, [team.shared])
        team.back_up("user2")
        team.replace_computer("user2")

    assert team.counts["restored current approver"] == 1


def test_restored_approver_saves_her_unsaved_reply_and_misses_a_stored_payload(tmp_path):
    with closing(BackupTeam(tmp_path, rejection_blocks=False, shares_mount=False)) as team:
        job, (red, _blue) = team.new_job("north", RENT, has_request=True), team.drives
        team.send_request(job, FrontEnd.WINDOW, [red])
        team.reply("user2", *team.ledger.latest(job), fate=Fate.UNSAVED)
        team.issue_token(job, FrontEnd.WINDOW, [team.shared])
        for path in team.shared.path.rglob("rent.csv"):
            path.unlink()
        team.back_up("user2")
        team.replace_computer("user2", is_key_first=True)
        team.scan_places("user2", [red])

    assert team.ledger.replies[0].has_left
    assert team.counts[BackupInvariant.PAYLOAD_IS_MISSED.name]
