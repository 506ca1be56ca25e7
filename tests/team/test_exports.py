# SPDX-License-Identifier: Apache-2.0
"""Random runs in which consecutive periods are exported while records are archived or lost.

``export_team`` has the actions and the invariants, and ``export_ledger`` is the oracle.
"""

from collections import Counter
from collections.abc import Sequence
from contextlib import closing
from enum import Enum, auto
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import note
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule

from tests.team.export_team import NORTH, ExportInvariant, ExportTeam
from tests.team.ledger import APPROVERS, Subject, SubjectKind
from tests.team.random_runs import choices, pick, run_machine, seldom, weighted
from tests.team.team import FrontEnd

pytestmark = [
    pytest.mark.linux_only("the coordinator requires Linux"),
    pytest.mark.usefixtures("qapp"),
]

RUNS, STEPS = 8, 5


class Event(Enum):
    BACKUP = auto()
    MIDNIGHT = auto()
    EXPORT = auto()  # after midnight
    ARCHIVE = auto()
    DAMAGE = auto()  # and an archive
    POWER_CUT = auto()  # at the last signature
    RESTORE = auto()
    NEW_COMPUTER = auto()
    NO_BACKUP = auto()  # on a new computer


HARMLESS = (Event.BACKUP, 4), (Event.EXPORT, 2), (Event.MIDNIGHT, 1), (Event.ARCHIVE, 2)
LOSSES = (Event.NEW_COMPUTER, 3), (Event.RESTORE, 3), (Event.NO_BACKUP, 1), (Event.DAMAGE, 1)
events = weighted(*HARMLESS, *LOSSES)
interruptions = st.lists(weighted(*HARMLESS * 3, (Event.POWER_CUT, 3), *LOSSES), max_size=2)
operations = {
    "kind": weighted(
        (SubjectKind.FILE, 4), (SubjectKind.TRANSACTION, 1), (SubjectKind.BATCH, 1)
    ),
    "front_end": st.sampled_from([FrontEnd.COMMAND, FrontEnd.WINDOW]),
    "with_request": st.none() | interruptions,
    "with_token": interruptions,
    "afterwards": st.lists(events, max_size=2),
    "choice": choices,
}


def happen(team: ExportTeam, happenings: Sequence[Event], choice: int = 0) -> None:
    for event in happenings:
        backup = pick(team.backups, choice) if team.backups else None
        if event in (Event.MIDNIGHT, Event.EXPORT):
            if not (team.ledger.jobs and team.ledger.jobs[-1].is_open):
                team.wait_until_evening()
            if team.clock().hour:  # An operation passes only one midnight.
                team.pass_midnight()
            if event is Event.EXPORT:
                team.export_ended_days()
        elif event in (Event.ARCHIVE, Event.DAMAGE):
            team.archive_journal(1 - choice if event is Event.DAMAGE else None)
        elif event is Event.POWER_CUT:
            team.loses_power = True
        elif event is Event.NO_BACKUP:
            team.replace_computer(None)
        elif event is Event.BACKUP or backup is None:
            team.back_up()
        elif event is Event.RESTORE:
            team.restore_here(backup)
        else:
            team.replace_computer(backup)


def operate(
    team: ExportTeam,
    kind: SubjectKind = SubjectKind.FILE,
    front_end: FrontEnd = FrontEnd.COMMAND,
    *,
    with_request: Sequence[Event] | None = None,
    with_token: Sequence[Event] = (),
    afterwards: Sequence[Event] = (),
    choice: int = 0,
) -> None:
    """Sign new payloads, with events at each stage. ``with_request=None`` skips the request."""
    if {Event.MIDNIGHT, Event.EXPORT} & {*(with_request or ()), *with_token}:
        team.wait_until_evening()
    endings = {SubjectKind.BATCH: ("a.csv", "b.csv"), SubjectKind.TRANSACTION: ("a.psbt",)}
    names = (f"pay-{len(team.ledger.jobs) + 1}{it}" for it in endings.get(kind, ["a.csv"]))
    job = team.new_job(NORTH, Subject(kind, (*names,)), has_request=with_request is not None)
    if job.has_request:
        team.send_request(job, front_end, [team.shared])
        happen(team, with_request, choice)
    team.issue_token(job, front_end, [team.shared], overrides=True)
    happen(team, with_token, choice)
    for token in team.ledger.latest(job) if job.is_open else ():
        for approver in APPROVERS[1:3]:
            team.reply(approver, token, front_end=FrontEnd.FLOW)
    team.sign(job)
    assert not job.is_open, f"{job} was not signed"
    happen(team, afterwards, choice)


class ExportMachine(RuleBasedStateMachine):
    """A run that starts with an operation, and ends with an audit."""

    def __init__(self, counts: Counter[str]) -> None:
        super().__init__()
        self.counts, self._temporary = counts, TemporaryDirectory()
        self.team, self._has_failed = ExportTeam(Path(self._temporary.name)), False

    @initialize(**operations, is_set_up=seldom)
    def start(self, is_set_up, **operation):
        if is_set_up:  # After an archive, it would ask for the root certificates again.
            stored = [
                e for e in operation["with_token"] if e not in (Event.ARCHIVE, Event.DAMAGE)
            ]
            operation |= {
                "kind": SubjectKind.SET_UP,
                "with_request": None,
                "with_token": stored,
            }
        self.run_operation(**operation)

    @rule(**operations)
    def run_operation(self, **operation):
        self._has_failed = True
        operate(self.team, **operation)
        self._has_failed = False

    @rule(happenings=st.lists(events, min_size=1, max_size=2), choice=choices, audits=seldom)
    def let_time_pass(self, happenings, choice, audits):
        self._has_failed = True
        happen(self.team, happenings, choice)
        if audits:
            self.team.audit()
        self._has_failed = False

    def teardown(self) -> None:
        with self._temporary, closing(self.team):
            try:
                if not self._has_failed:
                    self.team.audit()
            finally:
                note("\n".join(self.team.story))
                self.counts.update(self.team.counts)


@pytest.mark.long
def test_exports_account_for_every_signature(cases, dice):
    counts = run_machine(ExportMachine, cases(RUNS, 1), cases(STEPS, 2), dice)

    assert counts["exports"], counts


@pytest.mark.long
@pytest.mark.parametrize(
    ("with_token", "afterwards", "expected"),
    [
        ([Event.EXPORT], [], "signatures in an unknown row"),
        ([Event.BACKUP], [Event.NEW_COMPUTER], "signatures in an unknown row"),
        ([Event.BACKUP], [Event.ARCHIVE, Event.RESTORE], "signatures in an unknown row"),
        ([Event.POWER_CUT], [], "signatures in an unknown row"),
        ([], [Event.NO_BACKUP], ExportInvariant.GAP_IS_STATED.name),
        ([Event.ARCHIVE], [Event.DAMAGE, Event.EXPORT, Event.EXPORT], "HONEST_VERIFIES"),
    ],
    ids=["border", "new computer", "same computer", "power cut", "no backup", "archives"],
)
def test_exports_account_for_an_interrupted_payment(tmp_path, with_token, afterwards, expected):
    with closing(ExportTeam(tmp_path)) as team:
        operate(team, with_token=with_token, afterwards=afterwards)
        team.audit()

    assert len(team.signatures) == 1
    assert team.counts[expected], team.counts
