# SPDX-License-Identifier: Apache-2.0
"""The state machines of the team tests, and the strategies that choose their steps."""

from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from hypothesis import note
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule

from tests.team.executor_ledger import Forgery, Rules
from tests.team.executor_team import ExecutorTeam
from tests.team.ledger import APPROVERS, REQUESTERS, Handout, Job, Subject, SubjectKind
from tests.team.random_runs import choices, pick, seldom, usually, weighted
from tests.team.team import Fate, FrontEnd, Route, Team

RUNS, USUAL_RUNS, STEPS = 10, 2, 6
"""After ten runs, Hypothesis mostly varies earlier ones. A new seed finds more in that time."""
RENT = Subject(SubjectKind.FILE, ("rent.csv",))
BATCH = Subject(SubjectKind.BATCH, ("fees.csv", "rent.csv"))
PAYOUT = Subject(SubjectKind.TRANSACTION, ("payout.psbt",))
SET_UP = Subject(SubjectKind.SET_UP, ("the test signature",))
VARIANTS = [Subject(it.kind, it.payloads, is_variant=True) for it in (RENT, PAYOUT)]
SHARED, RED, BLUE = range(3)
approvers = st.sampled_from(APPROVERS[::-1])
coordinators = weighted(("north", 5), ("south", 1))
subjects = weighted(
    (RENT, 4), (PAYOUT, 2), (SET_UP, 1), (BATCH, 1), *((v, 1) for v in VARIANTS)
)
front_ends = weighted((FrontEnd.WINDOW, 3), (FrontEnd.COMMAND, 1))
fates = weighted(
    (Fate.SAVED, 4),
    (Fate.UNSAVED, 2),
    (Fate.BY_HAND, 2),
    (Fate.DELETED, 1),
    (Fate.LATE, 2),
    (Fate.MISNAMED, 1),
    *((f, 1) for f in Fate),
)
DESTINATIONS = [(SHARED, BLUE), (RED, BLUE), (RED, SHARED), (BLUE, RED), (SHARED,), (RED,)]
destinations = st.sampled_from(DESTINATIONS)
token_destinations = st.sampled_from(DESTINATIONS[::-1])  # By default, not the request's.
connected = st.sampled_from([(RED, BLUE), (BLUE, RED), (BLUE,), (RED,), ()])
quorums = st.sampled_from([APPROVERS[:2], APPROVERS[1:3]])
POLICIES = Rules(3), Rules(excludes_requester=True), Rules(required=("user4",)), Rules()
either_coordinator = st.sampled_from(["south", "north"])
groups = st.sampled_from(
    [APPROVERS[:2], APPROVERS, APPROVERS[1:3], APPROVERS[2:], APPROVERS[:3], APPROVERS[1:]]
)


@dataclass(frozen=True)
class Decision:
    approver: str
    rejects: bool
    copy: int
    front_end: FrontEnd
    fate: Fate


decisions = st.builds(Decision, approvers, usually, st.integers(0, 1), front_ends, fates)


@dataclass(frozen=True)
class Round:
    """The plan for one token, from its request to its execution."""

    front_end: FrontEnd
    places: tuple[int, ...]
    quorum: tuple[str, ...]
    first_approver: FrontEnd  # the second always uses the flow, which is fastest
    decision: Decision | None  # by one more approver, after the coordinator's last scan
    connected: tuple[int, ...]  # when the coordinator signs
    overrides: bool
    compares: bool
    is_retry: bool  # whether an earlier token has ended with its session
    receipt: tuple[Route, bool] | None  # a further copy for one approver, and if it is false


rounds = st.builds(
    Round,
    front_ends,
    token_destinations,
    quorums,
    weighted((FrontEnd.FLOW, 2), (FrontEnd.WINDOW, 1)),
    decisions | st.none(),
    connected,
    usually,
    st.booleans(),
    seldom,
    st.tuples(st.sampled_from(Route), usually) | st.none(),
)
beginnings = {
    "rejection_blocks": st.booleans(),
    "shares_mount": st.booleans(),
    "front_end": front_ends,
    "places": destinations,
    "decision": decisions,
    "plan": rounds,
}


class TeamMachine(RuleBasedStateMachine):
    """A run that starts with one whole operation. It adds what it checked to ``counts``."""

    team_type = Team

    def __init__(self, first: Subject, counts: Counter[str]) -> None:
        super().__init__()
        self._first, self.counts = first, counts
        self._temporary, self.team = TemporaryDirectory(), None

    @initialize(**beginnings)
    def start(self, rejection_blocks, shares_mount, front_end, places, decision, plan):
        folder = Path(self._temporary.name)
        self.team = self.team_type(
            folder, rejection_blocks=rejection_blocks, shares_mount=shares_mount
        )
        self.ledger = self.team.ledger
        self.begin(self._first, front_end, places, decision, plan)

    def begin(self, subject, front_end, places, decision, plan) -> None:
        self.run_operation("north", subject, front_end, places, decision, plan)

    def teardown(self) -> None:
        if self.team:
            note("\n".join(self.team.story))
            self.team.close()
            self.counts.update(self.team.counts)
        self._temporary.cleanup()

    def places(self, numbers):
        return [self.ledger.places[number] for number in numbers]

    def open_jobs(self) -> list[Job]:
        return [job for job in self.ledger.jobs if job.is_open]

    def new_job(self, coordinator, subject, front_end, places, decision) -> Job:
        """Start a job. It has a request unless ``front_end`` is None."""
        if subject is SET_UP:
            earlier = [job for job in self.ledger.jobs if job.subject is SET_UP]
            if not earlier:
                return self.team.new_job("north", subject, has_request=False)
            if earlier[0].is_open:
                return earlier[0]
            subject = RENT
        job = self.team.new_job(coordinator, subject, has_request=front_end is not None)
        if job.has_request:
            self.team.send_request(job, front_end, self.places(places))
            self.apply(job, decision)
        return job

    def apply(self, job: Job, decision: Decision | None) -> None:
        for handout in self.ledger.latest(job)[-1:] if decision else ():
            self.team.reply(
                decision.approver,
                handout,
                decision.copy,
                rejects=decision.rejects,
                front_end=decision.front_end,
                fate=decision.fate,
            )

    def complete(self, job: Job, plan: Round) -> None:
        """Have a job's token approved and executed, and return the receipt."""
        team = self.team
        tokens = [handout for handout in self.ledger.latest(job) if handout.is_token]
        is_early = bool(plan.decision and plan.decision.fate is Fate.DELETED)
        self.apply(job, plan.decision if is_early else None)
        for token in tokens:
            team.reply(plan.quorum[0], token, -1, front_end=plan.first_approver)
            team.reply(plan.quorum[1], token, -1, front_end=FrontEnd.FLOW)
        places = [at.place for token in tokens for at in self.ledger.locations_of(token)[-1:]]
        if (attempt := team.attempts.get(job)) is None:
            return
        if attempt.command is None:
            team.connect_only(places, job.coordinator)
            team.scan(job.coordinator)
        self.apply(job, None if is_early else plan.decision)
        needed = places if attempt.command else []
        team.connect_only([*needed, *self.places(plan.connected)], job.coordinator)
        team.execute(job, overrides=plan.overrides, compares=plan.compares)
        if job.signed and attempt.command is None:
            team.connect_only(team.drives, job.coordinator)
            team.scan(job.coordinator)
        for delayed in [it for it in team.delayed if self.ledger.is_late(it.reply)]:
            team.deliver(delayed, by_hand=False)
        for reply in self.ledger.replies if job.signed else ():
            if reply.handout.job is job and reply.approver not in plan.quorum:
                team.scan_places(reply.approver, [reply.folder.place])
        if (
            plan.receipt
            and tokens
            and (digest := tokens[-1].digests[0]) in self.ledger.receipts
        ):
            route, is_false = plan.receipt
            team.give_receipt(plan.quorum[0], digest, route, is_false=is_false)

    # --- Whole stages ---

    @rule(
        coordinator=coordinators,
        subject=subjects,
        front_end=front_ends | st.none(),
        places=destinations,
        decision=st.none() | decisions,
        plan=rounds,
    )
    def run_operation(self, coordinator, subject, front_end, places, decision, plan):
        job = self.new_job(coordinator, subject, front_end, places, decision)
        self.issue(job, plan)
        if not job.has_request:
            self.apply(job, decision)
        self.complete(job, plan)

    def issue(self, job: Job, plan: Round) -> None:
        places = self.places(plan.places)
        if plan.is_retry:
            self.team.issue_token(job, plan.front_end, places)
            self.apply(job, plan.decision)
        self.team.issue_token(job, plan.front_end, places, overrides=plan.overrides)

    @rule(job=choices, plan=rounds)
    def repeat_operation(self, job, plan):
        """Issue another token for a job, or start the same operation again."""
        job = pick(self.ledger.jobs, job)
        if not job.is_open:
            job = self.new_job(job.coordinator, job.subject, None, (), None)
        self.issue(job, plan)
        if replies := [
            r for r in self.ledger.replies if r.handout.payload in job.subject.payloads
        ]:
            for token in self.ledger.latest(job):
                self.team.review(replies[-1].approver, token)
                self.team.review(replies[0].approver, token)
        self.complete(job, plan)

    @rule(job=choices, plan=rounds, is_damaged=st.booleans())
    def repeat_after_archiving(self, job, plan, is_damaged):
        """Archive the journals of everyone who knows a job, and then repeat it."""
        earlier = pick(self.ledger.jobs, job)
        names = [
            reply.approver for reply in self.ledger.replies if reply.handout.job is earlier
        ]
        for name in dict.fromkeys((earlier.coordinator, *names)):
            self.team.archive_journal_of(name, is_damaged=is_damaged)
        self.repeat_operation(job, plan)

    @rule(coordinator=coordinators, front_end=front_ends)
    def reject_with_an_older_roster(self, coordinator, front_end):
        job = self.team.new_job(coordinator, RENT, has_request=False)
        self.team.reject_unknown_to(job, front_end)

    # --- Single actions ---

    @rule(
        coordinator=coordinators,
        subject=subjects,
        front_end=front_ends,
        places=destinations,
        decision=decisions,
        watched=choices,
    )
    def send_request(self, coordinator, subject, front_end, places, decision, watched):
        job = self.new_job(coordinator, subject, front_end, places, decision)
        self.team.ask_status(job, pick(self.places(places), watched))

    @precondition(lambda self: self.open_jobs())
    @rule(job=choices, plan=rounds)
    def issue_token(self, job, plan):
        self.issue(job := pick(self.open_jobs(), job), plan)
        self.apply(job, plan.decision)

    @precondition(lambda self: self.team.attempts)
    @rule(job=choices, plan=rounds)
    def execute(self, job, plan):
        self.complete(pick(self.team.attempts, job), plan)

    @rule(job=choices, decision=decisions)
    def decide(self, job, decision):
        self.apply(pick(self.ledger.jobs, job), decision)

    @rule(
        job=choices,
        subject=subjects,
        front_end=front_ends,
        places=destinations,
        decision=decisions,
        connected=connected,
    )
    def withdraw_request(self, job, subject, front_end, places, decision, connected):
        """Withdraw an open or new request, let its drives return, and look at it."""
        team, jobs = self.team, [job for job in self.open_jobs() if job.has_request]
        if jobs:
            job = pick(jobs, job)
        else:
            job = self.new_job("north", subject, front_end, places, decision)
        team.connect_only(self.places(connected), job.coordinator)
        team.withdraw(job, front_end)
        team.connect_only(team.drives, job.coordinator)
        team.scan(job.coordinator)
        for handout in self.ledger.latest(job):
            team.review(decision.approver, handout)

    @precondition(lambda self: self.team.delayed)
    @rule(delayed=choices, by_hand=seldom)
    def deliver_reply(self, delayed, by_hand):
        self.team.deliver(pick(self.team.delayed, delayed), by_hand=by_hand)

    @rule(name=approvers | coordinators, places=connected)
    def move_drives(self, name, places):
        self.team.connect_only(self.places(places), name)
        self.team.scan(name) if name in REQUESTERS else self.team.scan_places(name)

    @precondition(lambda self: self.ledger.receipts)
    @rule(receipt=choices, reply=choices, route=st.sampled_from(Route), is_false=st.booleans())
    def give_receipt(self, receipt, reply, route, is_false):
        tokens = sorted(self.ledger.handouts, key=Handout.position)
        digests = (digest for token in tokens for digest in token.digests)
        digest = pick(filter(self.ledger.receipts.__contains__, digests), receipt)
        payload = self.ledger.handout_of(digest).payload
        replies = [r for r in self.ledger.replies if r.handout.payload == payload]
        self.team.give_receipt(pick(replies, reply).approver, digest, route, is_false=is_false)

    @precondition(lambda self: self.ledger.replies)
    @rule(reply=choices)
    def attend_to_rows(self, reply):
        reply = pick(self.ledger.replies, reply)
        self.team.attend_to(reply.approver, reply.handout.operation)

    def unsaved_replies(self):
        return [reply for reply in self.ledger.replies if not reply.has_left]

    @precondition(lambda self: self.unsaved_replies())
    @rule(reply=choices, restarts=st.booleans(), by_code=seldom)
    def return_unsaved_reply(self, reply, restarts, by_code):
        reply = pick(self.unsaved_replies(), reply)
        if restarts:
            self.team.restart(reply.approver)
        if by_code:
            self.team.show_reply_code(reply)
        self.team.scan_places(reply.approver, [reply.folder.place])

    @rule(name=approvers | coordinators)
    def restart(self, name):
        self.team.restart(name)

    @rule(name=approvers | coordinators, is_damaged=st.booleans())
    def archive_journal(self, name, is_damaged):
        self.team.archive_journal_of(name, is_damaged=is_damaged)

    @precondition(lambda self: self.team.attempts)
    @rule()
    def let_tokens_expire(self):
        self.team.let_tokens_expire()

    @rule(coordinator=coordinators)
    def rename_cluster(self, coordinator):
        self.team.rename_cluster(coordinator)

    @rule(are_all=st.booleans())
    def replace_hsms(self, are_all):
        self.team.replace_hsms(are_all=are_all)


class ExecutorMachine(TeamMachine):
    """A run in which both coordinators sign through an executor, and the policy changes."""

    team_type = ExecutorTeam

    def new_job(self, coordinator, subject, front_end, places, decision) -> Job:
        subject = RENT if subject is SET_UP else subject  # An executor offers no set-up.
        return super().new_job(coordinator, subject, front_end, places, decision)

    def job_for(self, coordinator: str, subject: Subject) -> Job:
        return self.new_job(coordinator, subject, None, (), None)

    def begin(self, subject, front_end, places, decision, plan) -> None:
        """Let north receive a rejection, which binds south until its user approves."""
        team, others = self.team, [name for name in APPROVERS if name != decision.approver]
        job = self.new_job("north", subject, front_end, places, decision)
        team.connect_only(team.drives, "north")
        team.scan("north")
        team.sign_unchecked(self.job_for("south", subject), others)
        team.sign_with(self.job_for("south", subject), plan.front_end, APPROVERS)
        team.sign_with(job, front_end, others)

    @rule(rules=st.sampled_from(POLICIES), pins=usually, told=st.sets(either_coordinator))
    def change_policy(self, rules, pins, told):
        self.team.change_policy(rules)
        if pins:
            self.team.pin(self.team.facts.editions[-1])
        for coordinator in sorted(told):
            self.team.give_roster(coordinator)

    @rule(edition=choices)
    def pin(self, edition):
        self.team.pin(pick(self.team.facts.editions, edition))

    @rule(forgery=st.sampled_from(Forgery), is_alone=usually)
    def pin_forgery(self, forgery, is_alone):
        self.team.pin_forgery(forgery, is_alone=is_alone)

    @rule(
        rules=st.none() | st.sampled_from(POLICIES),
        coordinator=either_coordinator,
        job=choices,
        front_end=st.none() | front_ends,
        group=groups,
    )
    def sign_again(self, rules, coordinator, job, front_end, group):
        """Sign an earlier subject, perhaps with an outdated roster or without any check."""
        if rules:
            self.change_policy(rules, pins=True, told=())
        job = self.job_for(coordinator, pick(self.ledger.jobs, job).subject)
        if front_end:
            self.team.sign_with(job, front_end, group)
        else:
            self.team.sign_unchecked(job, group)

    @rule(
        coordinator=either_coordinator,
        subject=subjects,
        front_end=front_ends | st.none(),
        decision=decisions,
        plan=rounds,
        then=st.none() | front_ends,
        group=groups,
    )
    def try_the_other_coordinator(
        self, coordinator, subject, front_end, decision, plan, then, group
    ):
        self.run_operation(coordinator, subject, front_end, plan.places, decision, plan)
        (other,) = set(REQUESTERS) - {coordinator}
        self.sign_again(None, other, 0, then, group)
