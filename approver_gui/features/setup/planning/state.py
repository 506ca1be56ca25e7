# SPDX-License-Identifier: Apache-2.0
"""The state of the Plan page: its draft, the checks that apply to it, and whether it can start.

Check results count only while the values that they were run with are unchanged.
"""

import shlex
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property

from approver_gui.errors import ApproverError
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import CaInfo
from approver_gui.features.setup.planning import review
from approver_gui.features.setup.planning.checks import (
    PlanCheck,
    check_inputs,
    check_plan,
    inspect_cluster,
)
from approver_gui.features.setup.planning.draft import ClusterLocation, PlanDraft
from approver_gui.features.setup.planning.review import PlanRemark, Topic
from approver_gui.flows.cluster.cluster_connection import TOOL
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.hsm.answers import Key
from approver_gui.hsm.types import Role
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say


@dataclass(frozen=True, slots=True)
class PlanCheckResults:
    """The results of the read-only checks, and the inputs that they were run with."""

    inputs: object
    checks: tuple[PlanCheck, ...]
    inspected: PlanDraft | None = None  # has the cluster's facts, if it was queried


@dataclass(frozen=True)
class PlanState:
    """A draft, with its check results and the set-up that it belongs to."""

    draft: PlanDraft
    running: PlanDraft | None = None  # the unchanged plan of the set-up in progress
    done: SetupFacts | None = None  # the facts of that set-up
    is_from_file: bool = False  # opened from a file, and not yet checked or started by the user
    outcome: PlanCheckResults | None = None
    pending: object = None  # the inputs of the latest unfinished checks

    def with_draft(self, draft: PlanDraft) -> PlanState:
        if self.done and self.done.cluster_id:
            with suppress(ValueError):  # the connection is being edited
                draft = draft.with_facts(self.done)
        return replace(self, draft=draft)

    def with_authorities(
        self, authorities: Sequence[CaInfo], *, chooses_new: bool
    ) -> PlanState:
        """Update the list of CAs, and optionally choose one that was not listed before."""
        known = {ca_info.name for ca_info in self.draft.authorities}
        added = [ca_info.name for ca_info in authorities if ca_info.name not in known]
        draft = self.draft.with_authorities(authorities)
        if chooses_new and added and Topic.AUTHORITY not in self.locked:
            draft = draft.with_existing_authority(added[0])
        return self.with_draft(draft)

    @property
    def locked(self) -> frozenset[Topic]:
        return review.locked_topics(self.done)

    # --- Read-only checks ---

    @cached_property
    def _inspects(self) -> bool:
        """Whether the checks query the cluster for its users and key.

        A plan file chooses which program runs as cloudhsm-cli, so opening one is not enough.
        """
        file = self.draft.embedded_file
        exists = file.is_file() if file else self.draft.where is ClusterLocation.EXISTING
        return exists and self.running is None and not self.is_from_file

    @cached_property
    def inputs(self) -> object:
        """The values that the checks depend on, or None if there is nothing to check yet."""
        inputs = check_inputs(self.draft)
        applies = self._inspects or not self.draft.is_rehearsal
        return (inputs, self._inspects) if inputs and applies else None

    @property
    def is_checked(self) -> bool:
        return self.outcome is not None and self.outcome.inputs == self.inputs

    @property
    def needs_checks(self) -> bool:
        return self.inputs is not None and not self.is_checked

    def run_checks(
        self, dependencies: SetupDependencies, keys: Sequence[Key] = ()
    ) -> PlanCheckResults:
        """Run the checks, which can wait for the network. An error becomes a failed check."""
        try:
            inspected = (
                inspect_cluster(self.draft, dependencies, keys) if self._inspects else None
            )
            checks = check_plan(inspected or self.draft, dependencies)
        except ApproverError as error:
            failure = PlanCheck(error.title, Verdict.STOP, error.detail)
            return PlanCheckResults(self.inputs, (failure,))
        return PlanCheckResults(self.inputs, checks, inspected)

    def with_outcome(self, outcome: PlanCheckResults) -> PlanState:
        """Take the results of the checks, unless their inputs have changed in the meantime.

        The cluster's users and key are filled in only if no crypto user was entered yet.
        """
        state = replace(self, pending=None) if outcome.inputs == self.pending else self
        if outcome.inputs != self.inputs:
            return state
        draft = self.draft
        inspected = outcome.inspected
        if inspected and inspected.facts:
            attach = draft.with_facts if draft.crypto_users else draft.prefilled
            draft = attach(inspected.facts, inspected.keys)
        return replace(state, draft=draft, outcome=outcome)

    def check_status(self) -> Sentence:
        if self.is_checked:
            return say("Checked without changing anything")
        if self.inputs is not None and self.inputs == self.pending:
            return say("Checking...")
        return say("AWS, host and root files not checked yet")

    # --- Problems and warnings ---

    @cached_property
    def _remarks(self) -> dict[Verdict, tuple[PlanRemark, ...]]:
        advice = review.advice(self.draft)
        problems = review.problems(self.draft)
        advice = (*self._removed_users(), *advice)
        return {Verdict.STOP: problems, Verdict.DOUBT: advice, Verdict.GOOD: ()}

    def _removed_users(self) -> Iterator[PlanRemark]:
        """Yield a warning for each user who was created and then removed from the plan."""
        for user in self.running.people if self.running else ():
            if user not in self.draft.people and self.done and self.done.user(user):
                topic = Topic.ADMINS if user.role is Role.ADMIN else Topic.USERS
                title = say("{name} stays on the cluster").format(name=user.username)
                text = say("Removing a user from the plan does not delete them.")
                yield PlanRemark(topic, title, text)

    def findings(self, *verdicts: Verdict) -> tuple[PlanCheck, ...]:
        """Return the draft's remarks and current check results that have these verdicts."""
        checks = self.outcome.checks if self.outcome and self.is_checked else ()
        findings: list[PlanCheck] = []
        for verdict in verdicts:
            findings += (PlanCheck(r.title, verdict, r.text) for r in self._remarks[verdict])
            findings += (check for check in checks if check.verdict is verdict)
        return tuple(findings)

    def verdict(self, topic: Topic) -> Verdict:
        """Return the worst verdict of the remarks about one part of the plan."""
        for verdict, remarks in self._remarks.items():
            if any(remark.topic is topic for remark in remarks):
                return verdict
        return Verdict.GOOD

    def custom_commands(self) -> str:
        """Return the programs that the plan would run other than the default cloudhsm-cli."""
        draft = self.draft
        commands = (draft.tool if draft.tool != TOOL else "", shlex.join(draft.host.prefix))
        return "" if draft.is_rehearsal else ", ".join(filter(None, commands))

    # --- Starting ---

    @property
    def can_start(self) -> bool:
        """Whether the draft has no problems and, for a running set-up, has been changed."""
        running = self.running
        is_unchanged = running is not None and running == replace(
            self.draft, facts=None, inspected=None, authorities=running.authorities
        )
        return not (is_unchanged or self.findings(Verdict.STOP))

    def start_label(self) -> Sentence:
        warnings = len(self.findings(Verdict.DOUBT)) if self.can_start else 0
        if self.running:
            return say("Apply changes...")
        if warnings:
            return say("Start with {count} warnings...").format(count=warnings)
        return say("Start...")

    def status(self) -> tuple[Sentence, Sentence]:
        """Return a title that says what has happened so far, and a note on what comes next."""
        draft = self.draft
        title = say("Nothing has been created yet.")
        note = say("A rehearsal costs nothing.")
        if self.running:
            title = say("The set-up has started.")
            note = say("Settings for completed steps can no longer be changed.")
        elif (
            draft.where in (ClusterLocation.EXISTING, ClusterLocation.WITHOUT_AWS)
            or draft.known
        ):
            title = say("Nothing has been changed yet.")
            note = say("Completed steps are skipped.")
        elif not draft.is_rehearsal:
            note = say("Charges begin when the set-up creates the first HSM.")
        return title, say("Correct the problems first.") if self.findings(
            Verdict.STOP
        ) else note
