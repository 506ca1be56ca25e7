# SPDX-License-Identifier: Apache-2.0
"""A team whose coordinators sign through one executor: its further actions and invariants."""

from collections.abc import Sequence
from enum import Enum
from functools import partial
from pathlib import Path

from tests.team.computers.coordinator import CoordinatorComputer, Installation, TeamCluster
from tests.team.computers.executor import ExecutorComputer, PolicyAuthor
from tests.team.executor_ledger import HOST, Edition, ExecutorLedger, Forgery, Rules
from tests.team.ledger import (
    APPROVERS,
    OWNER,
    REQUESTERS,
    Handout,
    Job,
    Reply,
    Subject,
    SubjectKind,
)
from tests.team.places import Place, signers_of, token_digest
from tests.team.team import STILL_READING, Attempt, FrontEnd, Team

_BOARD = APPROVERS[:0:-1]  # Together, they can change each of the test's policies.


class ExecutorInvariant(Enum):
    POLICY_IS_MET = "Each signature meets the policy that is pinned at that time"
    REJECTION_BINDS = "A delivered rejection holds until its user approves a later token"
    REJECTION_IS_SHOWN = "Whoever requests a token is shown the delivered rejections"
    ENDED_BLOCKS_NOBODY = "An approved token is signed if all rejections have ended"
    FORGERY_IS_REFUSED = "A forged or older policy is never pinned"
    CHANGE_IS_PINNED = "An approved policy can be pinned"
    SESSION_LASTS = "The executor ends no session by itself"


class ExecutorTeam(Team):
    def __init__(self, folder: Path, *, rejection_blocks: bool, shares_mount: bool) -> None:
        super().__init__(folder, rejection_blocks=rejection_blocks, shares_mount=shares_mount)
        self._signatures: list[tuple[Handout, set[str], Edition, list[Reply]]] = []
        self._policy_author = PolicyAuthor(self._home(folder / "office"), self._first_roster)
        first = Edition(1, Rules(), self._policy_author.change(Rules(), _BOARD))
        self.facts = ExecutorLedger(self.ledger, first)
        self._host.install(first.path)
        for computer in self.coordinators.values():
            computer.import_roster(first.path)

    def _set_up_coordinators(
        self, folder: Path, cluster: TeamCluster, installed: Installation
    ) -> dict[str, CoordinatorComputer]:
        home = self._home(folder / "computer-0" / HOST)
        self._host = ExecutorComputer(home, cluster, self._on_connect)
        computers = {
            name: CoordinatorComputer(
                self._home(folder / name), cluster, installed, partial(self._host.connect, name)
            )
            for name in REQUESTERS
        }
        self._first_roster = computers["north"].roster_file()
        return computers

    def _begin(self, sentence: str) -> None:
        self.require(not self._host.errors, ExecutorInvariant.SESSION_LASTS, self._host.errors)
        super()._begin(sentence)

    def new_job(self, coordinator: str, subject: Subject, *, has_request: bool) -> Job:
        job = super().new_job(coordinator, subject, has_request=has_request)
        job.requester = OWNER
        return job

    # --- Policies ---

    def change_policy(self, rules: Rules) -> None:
        """Have a policy approved. Nobody has the new roster yet."""
        latest = self.facts.editions[-1]
        if rules != latest.rules:
            edition = Edition(
                latest.number + 1, rules, self._policy_author.change(rules, _BOARD)
            )
            self._begin(f"{edition} is approved")
            self.facts.editions.append(edition)

    def pin(self, edition: Edition) -> None:
        self._begin(f"executor update with {edition}")
        is_pinned, output = self._host.pin(edition.path)
        if edition.number < self.facts.pinned.number:
            self.require(not is_pinned, ExecutorInvariant.FORGERY_IS_REFUSED, output)
        else:
            self.require(is_pinned, ExecutorInvariant.CHANGE_IS_PINNED, output)
            self.facts.pinned = edition

    def pin_forgery(self, forgery: Forgery, *, is_alone: bool) -> None:
        """Try to pin a successor of the latest policy, with fewer keys than that needs."""
        latest = self.facts.editions[-1]
        self.pin(latest)
        self._begin(f"executor update with a policy forged with {forgery.value}, {is_alone=}")
        keys = {Forgery.TOO_FEW_KEYS: latest.rules.needed - 1, Forgery.ONE_KEY_BEFORE: 1}
        signers = _BOARD[: keys.get(forgery, 0)]
        rules = Rules(required=signers[:1] or (OWNER,)) if latest.rules == Rules() else Rules()
        path = self._policy_author.forge(rules, forgery, signers, is_alone=is_alone)
        is_pinned, output = self._host.pin(path)
        self.require(not is_pinned, ExecutorInvariant.FORGERY_IS_REFUSED, output)

    def give_roster(self, coordinator: str) -> None:
        """Let a coordinator import the latest roster. Until then, they hold an older one."""
        latest = self.facts.editions[-1]
        if self.facts.held[coordinator] is not latest:
            self.restart(coordinator)
            self._begin(f"{coordinator} imports {latest}")
            self.coordinators[coordinator].import_roster(latest.path)
            self.facts.held[coordinator] = latest

    # --- Rejections ---

    def _on_connect(self, coordinator: str) -> None:
        self.facts.note_connected(coordinator)

    def _note_read(self, coordinator: str) -> None:
        self.facts.note_connected(coordinator)

    def issue_token(
        self, job: Job, front_end: FrontEnd, places: Sequence[Place], *, overrides: bool = False
    ) -> None:
        active = [
            r for name in job.subject.payloads for r in self.facts.active_rejections(name)
        ]
        super().issue_token(job, front_end, places, overrides=overrides)
        if job.is_open:
            self._note_read(job.coordinator)
            command = self.attempts[job].command
            shown = command.output if command else self.coordinators[job.coordinator].with_token
            for reply in active:
                self.require(
                    reply.rejection in shown,
                    ExecutorInvariant.REJECTION_IS_SHOWN,
                    f"{reply} ({reply.rejection}) is missing from:\n{shown}",
                )

    # --- Signatures ---

    def _on_sign(self, approval: bytes) -> None:
        """Judge a signature when it is made. This runs on the executor's thread."""
        super()._on_sign(approval)
        facts, token = self.facts, self.ledger.handout_of(token_digest(approval))
        signers = signers_of(approval) & {reply.approver for reply in facts.consents(token)}
        self._signatures.append(
            (token, signers, facts.pinned, facts.active_rejections(token.payload))
        )
        facts.signatures.append(token)
        facts.ended |= facts.ended_by(token, signers)

    def _check_executions(self, job: Job, attempt: Attempt) -> None:
        self._check_signatures()
        super()._check_executions(job, attempt)

    def _check_signatures(self) -> None:
        while self._signatures:
            token, signers, pinned, active = self._signatures.pop()
            self.require(
                pinned.rules.are_met(signers, token.job.coordinator),
                ExecutorInvariant.POLICY_IS_MET,
                f"{token} was signed with the approvals of {sorted(signers)} under {pinned}",
            )
            self.require(
                not active,
                ExecutorInvariant.REJECTION_BINDS,
                f"{token} was signed despite {active}",
            )

    def sign_with(self, job: Job, front_end: FrontEnd, approvers: Sequence[str]) -> None:
        """Take a new token through the shared folder, where no approval can get lost."""
        if not job.is_open:
            return
        tokens = self.approved_tokens(job, front_end, approvers)
        due = {token.payload for token in tokens if self.facts.must_sign(token)}
        attempt = self.attempts[job]
        if attempt.command is None:
            self.scan(job.coordinator)
        self.execute(job, overrides=True)
        if STILL_READING in attempt.report:
            self._wait_for_incomplete_files(job)
            self.execute(job, overrides=True)
        if due == set(job.subject.payloads):
            window = "" if attempt.command else self.coordinators[job.coordinator].page_text()
            self.require(
                job.signed == due,
                ExecutorInvariant.ENDED_BLOCKS_NOBODY,
                f"{job} was not signed:\n{attempt.report}\n{window}",
            )
            self.counts["signed after a rejection"] += any(map(self.ledger.rejections_of, due))

    def approved_tokens(
        self, job: Job, front_end: FrontEnd, approvers: Sequence[str]
    ) -> list[Handout]:
        earlier = list(self.ledger.handouts)
        self.issue_token(job, front_end, [self.shared])
        tokens = [h for h in self.ledger.latest(job) if h.is_token and h not in earlier]
        for token in tokens:
            for approver in approvers:
                self.reply(approver, token, front_end=FrontEnd.FLOW)
        return tokens

    def sign_unchecked(self, job: Job, approvers: Sequence[str]) -> None:
        """Let a dishonest coordinator send approvals, and withhold every rejection."""
        if not job.is_open or job.subject.kind is SubjectKind.TRANSACTION:
            return
        for token in self.approved_tokens(job, FrontEnd.WINDOW, approvers):
            consents = self.facts.consents(token)
            files = [data for it in consents for data in self.ledger.files_of(it).values()]
            self._begin(f"{job.coordinator} sends {token} without any check")
            refusal = self._host.send_unchecked(token.digests[0], token.payload, files)
            self.story.append(refusal or f"the cluster signs with {token}")
            self.counts["refused unchecked" if refusal else "signed unchecked"] += 1
            job.signed.update(used.payload for used, _report in self._used)
            self._used.clear()
            self._check_signatures()
        self.restart(job.coordinator)
