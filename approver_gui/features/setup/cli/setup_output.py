# SPDX-License-Identifier: Apache-2.0
"""The output of ``cluster setup``: its progress, advice, warnings and JSON result."""

from collections.abc import Sequence
from dataclasses import replace

from approver_gui.cli.coordinator.missed_hsms import warn_of_missed_hsms
from approver_gui.cli.exit_codes import ExitCode, error_fields, exit_code
from approver_gui.cli.terminal import Terminal
from approver_gui.cluster.port import AwsClusterState
from approver_gui.errors import (
    ApproverError,
    RefusedError,
)
from approver_gui.features.setup.cli.setup_input import (
    warn_of_key_doubts,
)
from approver_gui.features.setup.facts import ControlPlaneKind, SetupFacts
from approver_gui.features.setup.flow import SetupFlow
from approver_gui.features.setup.people.change import PeopleChange
from approver_gui.features.setup.people.from_plan import remaining_accounts
from approver_gui.features.setup.people.runner import PeopleRunner
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.running.state import (
    hsm_count,
    planned_facts,
    planned_views,
    single_hsm_warning,
    unfinished_step,
    wanted_hsms,
)
from approver_gui.features.setup.running.stops import (
    ChangeRow,
    ChangeStep,
    PartState,
)
from approver_gui.features.setup.steps import SetupStep, StepStatus, StepView
from approver_gui.text import Sentence, safe_text, say

SETUP_FORMAT = "approver-gui/setup/1"
_INDENT = " " * 12
_CONTROL_PLANE_STEPS = (SetupStep.CLUSTER, SetupStep.INITIALISE)
_AFTER_HOST = tuple(SetupStep)[tuple(SetupStep).index(SetupStep.ACTIVATE) :]
_UNKNOWN = say("The state of this step is unknown, because a query failed.")
_ROW_WORDS = {
    PartState.DONE: "done",
    PartState.SKIPPED: "STOP",
    PartState.CURRENT: "next",
    PartState.LATER: "later",
}
_LABELS = {
    StepStatus.DONE: "ok",
    StepStatus.PASSED: "passed",
    StepStatus.NEXT: "next",
    StepStatus.LATER: "later",
    StepStatus.STOPPED: "STOP",
}


def _is_unknown(view: StepView, facts: SetupFacts) -> bool:
    """Return whether a step may only seem open because the cluster could not be queried."""
    if facts.answers or view.status not in (StepStatus.NEXT, StepStatus.LATER):
        return False
    if view.step is SetupStep.HOST:  # Its message describes the host, and any error there.
        return False
    if facts.aws_error:
        return True
    if facts.cli_error is None:
        return False
    if facts.described is None:
        return view.step in (SetupStep.INITIALISE, *_AFTER_HOST)
    return view.step in _AFTER_HOST and facts.described.state != AwsClusterState.INITIALIZED


class SetupOutput:
    """The progress output of ``cluster setup``, which shows each step once."""

    def __init__(
        self,
        terminal: Terminal,
        plan: SetupPlan,
        flow: SetupFlow,
        *,
        as_json: bool,
        is_dry_run: bool,
    ) -> None:
        self._flow = flow
        self._is_dry_run = is_dry_run
        self._terminal = terminal
        self._plan = plan
        self._as_json = as_json
        self._reported: set[SetupStep] = set()
        self.begun: set[SetupStep] = set()
        self.change: PeopleChange | None = None
        self.has_changed_id = False
        self._rows: Sequence[ChangeRow] = ()
        self._shown_rows: set[ChangeRow] = set()

    @property
    def unchanged(self) -> str:
        """The words for a run that carried out no step."""
        return "Nothing else was changed" if self.has_changed_id else "Nothing was changed"

    def print_change(
        self, change: PeopleChange, rows: Sequence[ChangeRow], *, is_whole: bool = False
    ) -> None:
        """Print the steps of a change of people whose state is new, up to the current one."""
        if self.change is None:
            self.line(str(change.title()))
        self.change = change
        self._rows = rows
        for row in rows:
            if row not in self._shown_rows:
                self._shown_rows.add(row)
                self.line(f"     {_ROW_WORDS[row.state]:<7}{row.title}")
                if row.note:
                    self.line(f"{_INDENT}{row.note}")
            if row.state is PartState.CURRENT and not is_whole:
                return

    def preview_change(self, runner: PeopleRunner) -> None:
        """Print all steps of a change of people and its problems, without running it."""
        review = runner.steps.preview()
        self.print_change(runner.change, review.rows, is_whole=True)
        for problem in review.stops:
            self.line(f"{_INDENT}STOP: {problem}")
        for warning in review.warnings:
            self.line(f"{_INDENT}WARNING: {warning}")

    def left_undone(self) -> RefusedError | None:
        """Return an error if a step of the change of people was skipped."""
        for row in self._rows:
            if row.state is PartState.SKIPPED:
                hint = say(
                    "Resolve this problem, then continue. Completed steps are not repeated."
                )
                if row.kind is ChangeStep.DELETE:
                    hint = say("Remove the name from leaving.")
                return RefusedError(say("Cannot make this change"), row.note or row.title, hint)
        return None

    def wanted(self, facts: SetupFacts) -> Sequence[StepView]:
        """Return the plan's steps, as if the plan's configuration were already saved."""
        cluster, *later = planned_views(self._plan, facts)
        if self._is_dry_run:
            warning = cluster.warning or single_hsm_warning(self._plan, facts)
            cluster = replace(cluster, warning=None if facts.aws_error else warning)
            later = [
                replace(view, missing=_UNKNOWN) if _is_unknown(view, facts) else view
                for view in later
            ]
        return (cluster, *later)

    def next(self, facts: SetupFacts) -> StepView | None:
        return next((view for view in self.wanted(facts) if not view.is_finished), None)

    def print_finished(self, facts: SetupFacts) -> None:
        """Print the finished steps not yet shown, stopping at the first unfinished one."""
        for view in self.wanted(facts):
            if not view.is_finished:
                return
            if view.step not in self._reported:
                word = "done" if view.step in self.begun else _LABELS[view.status]
                self.step(view, word, str(view.proven or ""))
                self._warn(view)

    def print_id_question(self, facts: SetupFacts) -> None:
        """Report a different cluster ID, with the option for each answer."""
        question = facts.id_question
        if question is None:
            return
        answers = [(question.if_separate, "--other-cluster")]
        if question.can_be_same:
            option = f"--same-cluster {safe_text(question.former_id)}"
            answers.insert(0, (question.if_same, option))
        run = "run the plan without --dry-run and" if self._is_dry_run else "run the plan"
        lines = (f"  {meaning} To confirm this, {run} with {it}" for meaning, it in answers)
        warning = "\n".join((str(question.message), *lines))
        if (
            warning in self._terminal.output_state.warnings
        ):  # The JSON result lists it only once.
            self._terminal.remark(f"WARNING: {warning}")
        else:
            self._terminal.warn(warning)

    def print_key_doubts(self, facts: SetupFacts) -> None:
        warn_of_key_doubts(self._terminal, facts)

    def print_warnings(self, facts: SetupFacts) -> None:
        steps = (view for view in self.wanted(facts) if view.step is not SetupStep.REGISTER)
        for warning in dict.fromkeys(view.warning for view in steps if view.warning):
            self.line(f"WARNING: {warning}")

    def print_planned(self, facts: SetupFacts) -> None:
        creates_cluster = not (facts.cluster_id or facts.aws_error)
        for view in self.wanted(facts):
            self.step(view, _LABELS[view.status], str(view.proven or ""))
            if not view.is_finished:
                self.line(f"{_INDENT}{view.missing}")
                if view.step is not SetupStep.CLUSTER or creates_cluster:
                    self.line(f"{_INDENT}{view.undo}")
            self._warn(view)
            if view.step is SetupStep.CLUSTER and (paid := self._paid_hsms(facts)):
                self.line(f"{_INDENT}HSMs to add, each charged by the hour: {paid}")

    def _paid_hsms(self, facts: SetupFacts) -> int:
        if facts.way is not ControlPlaneKind.AWS or self.next(facts) is None:
            return 0
        if facts.aws_error:  # The number of existing HSMs is unknown.
            return 0
        return max(wanted_hsms(self._plan, is_scripted=True) - (hsm_count(facts) or 0), 0)

    def waits(self, facts: SetupFacts, view: StepView | None, message: str) -> ExitCode:
        if view is not None:
            self.step(view, "wait", message)
            self._advise(facts, view)
        elif self.change:
            self.line(f"{_INDENT}{message}")
        message = (
            "Some steps of the plan are not done yet. Run the same command again to continue."
        )
        return self.end(facts, ExitCode.TOO_FEW, message)

    def _advise(self, facts: SetupFacts, view: StepView) -> None:
        """Explain how to give an answer for which the window has a field or a button."""
        match view.step:
            case SetupStep.PAPERS if not facts.folder_error:
                advice = "Name each missing root's file in a [[roots]] table of the plan."
                if self._plan.certificate_files:
                    folder = safe_text(str(self._plan.certificate_files))
                    advice += f" Save the other files in {folder}."
            case SetupStep.VERIFY if {it.check_id for it in facts.stops} == {"C4"}:
                advice = (
                    "If the root's publisher confirms its fingerprint, add root and fingerprint"
                    " to a [[roots]] table of the plan. Otherwise replace the root's file in"
                    f" {safe_text(str(self._flow.folder))}."
                )
            case SetupStep.AUTHORITY if facts.is_initialised:
                path = self._plan.authority.certificate or self._flow.files.issuer_place
                advice = f"Save the cluster's issuing certificate as {safe_text(str(path))}."
            case SetupStep.SIGN if self._plan.authority.name and not facts.signed:
                path = self._flow.files.signed_place
                advice = f"Use cluster sign-csr, and save the result as {safe_text(str(path))}."
            case SetupStep.HOST if not (
                facts.described or facts.answers or self._plan.host.skip
            ):
                advice = "Check that host.address in the plan is the IP address of an HSM."
            case SetupStep.USERS if any(
                (user := facts.user(it)) and user.is_repaired_by_repeating
                for it in self._plan.cluster_config.users
            ):
                advice = (
                    "Use execute --create-user, with the user's existing role and password."
                )
            case _:
                return
        self._terminal.remark(f"  {advice}")

    def stopped(self, facts: SetupFacts, view: StepView) -> ExitCode:
        self.step(view, "STOP", str(view.missing or ""))
        self._advise(facts, view)
        error = facts.aws_error if view.step in _CONTROL_PLANE_STEPS else facts.folder_error
        code = ExitCode.REFUSED
        if error is not None and view.step in (*_CONTROL_PLANE_STEPS, SetupStep.PAPERS):
            code = exit_code(error)
        else:
            error = unfinished_step(view)
        message = "Resolve this problem, then run the same command again to continue."
        return self.end(facts, code, message, error)

    def final_message(self, facts: SetupFacts, message: str) -> str:
        """Return the last line for a finished plan, which depends on the state of a restore."""
        if planned_facts(self._plan, facts).has_restore_warnings:
            return "The backup may lack later changes. Follow the warnings above."
        return message

    def end(
        self,
        facts: SetupFacts,
        code: ExitCode,
        message: str,
        error: ApproverError | None = None,
    ) -> ExitCode:
        if code is not ExitCode.TOO_FEW and not (self._is_dry_run and self.change):
            records = code is ExitCode.DONE and not self._is_dry_run
            for warning in remaining_accounts(
                self._plan, self._flow, facts, bool(self.change), records=records
            ):
                self._terminal.warn(warning)
        if not self._is_dry_run:
            self._flow.missed_hsms.confirm(facts.cluster_state)
        if self._warn_of_missed_hsms(facts) and code is ExitCode.DONE:
            message += " A change of users may have missed an HSM; see the warnings."
        self.print_key_doubts(facts)
        self.line(message)
        self.answer(facts, code, message, error)
        return code

    def _warn_of_missed_hsms(self, facts: SetupFacts, shown: Sentence | None = None) -> bool:
        return warn_of_missed_hsms(
            self._terminal, self._flow.missed_hsms, facts.cluster_state, shown
        )

    def answer(
        self,
        facts: SetupFacts,
        code: ExitCode,
        message: str,
        error: ApproverError | None = None,
    ) -> None:
        """Print the JSON result if ``--json`` was given."""
        self._warn_of_missed_hsms(facts, error.detail if error else None)
        self.print_id_question(facts)
        if self._as_json:
            failure = {"error": error_fields(error)} if error else {}
            self._terminal.show_json({**self._fields(facts, code, message), **failure})
        self._terminal.flush()

    def _fields(self, facts: SetupFacts, code: ExitCode, message: str) -> dict[str, object]:
        people = [
            {
                "step": row.kind.value,
                "title": str(row.title),
                "state": row.state.value,
                "note": None if row.note is None else str(row.note),
            }
            for row in self._rows
        ]
        return {
            "format": SETUP_FORMAT,
            "cluster": facts.cluster_id,
            "exit_code": int(code),
            "words": message,
            "requires_sheet": facts.roster.policy.requires_sheet,
            "steps": [
                {
                    "step": view.step.value,
                    "standing": view.status.value,
                    "begun": view.step in self.begun,
                    "proven": None if view.proven is None else str(view.proven),
                    "missing": None if view.missing is None else str(view.missing),
                    "warning": None if view.warning is None else str(view.warning),
                }
                for view in self.wanted(facts)
            ],
            **({"people": people} if people else {}),
            **(
                {"warnings": warnings}
                if (warnings := self._terminal.output_state.warnings)
                else {}
            ),
        }

    def step(self, view: StepView, word: str, message: str) -> None:
        self._reported.add(view.step)
        number = list(SetupStep).index(view.step) + 1
        self.line(f"{number:>3}  {word:<7}{view.title}")
        if message:
            self.line(f"{_INDENT}{message}")

    def _warn(self, view: StepView) -> None:
        if view.warning and view.step is not SetupStep.REGISTER:  # see print_key_doubts
            self.line(f"{_INDENT}WARNING: {view.warning}")

    def line(self, text: str) -> None:
        if self._as_json:
            self._terminal.remark(text)
        else:
            self._terminal.show(text)
            self._terminal.flush()
