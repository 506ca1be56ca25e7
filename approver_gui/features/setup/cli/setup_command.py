# SPDX-License-Identifier: Apache-2.0
"""The ``cluster setup`` command, which sets up a cluster according to a plan.

1. The command answers the stops of the same ``SetupRunner`` as the window. The status of each
   step is looked up, so no step is done twice.
2. Completed steps are shown with their evidence. The next step is then run, and the cluster is
   inspected again.
3. If a step needs another person, the command waits or exits with instructions. Running it
   again continues from that step.
4. ``--dry-run`` only inspects. It changes no file, journal or cluster.
5. Once the cluster has a key, a change of people in the plan runs before any other step.
"""

import shlex
import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode, exit_code
from approver_gui.cli.signals import SignalHandler
from approver_gui.cli.terminal import OutputClosedError, Terminal
from approver_gui.cluster.port import (
    AwsClusterState,
    CertificateRole,
    ClusterDescription,
    ControlPlane,
)
from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    OtherClusterError,
    RefusedError,
    UsageError,
)
from approver_gui.features.setup.cli.authority_command import confirm_rehearsal_ca
from approver_gui.features.setup.cli.setup_identity import inspect_cluster
from approver_gui.features.setup.cli.setup_input import (
    SecretCache,
    SetupOptions,
    SignerCoordinator,
    SigningMeans,
    answer_key_doubts,
)
from approver_gui.features.setup.cli.setup_output import SetupOutput
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.config_actions import security_group_note
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import SetupFlow, open_setup
from approver_gui.features.setup.hsm_commands import NEVER_ONE_AGAIN
from approver_gui.features.setup.people.change import (
    PeopleChange,
    pending_change,
    risks_lockout,
)
from approver_gui.features.setup.people.from_plan import planned_change
from approver_gui.features.setup.people.runner import PeopleRunner
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.planning.writer import add_cluster_id, open_plan
from approver_gui.features.setup.running.passwords import is_wrong_secret
from approver_gui.features.setup.running.runner import SetupRunner
from approver_gui.features.setup.running.state import (
    RunOptions,
    owner_of,
    planned_views,
    single_hsm_warning,
    wanted_hsms,
)
from approver_gui.features.setup.running.stops import (
    ApprovalsStop,
    AwsWork,
    EarlierClusterStop,
    FilesStop,
    FinishedStop,
    HostStop,
    InitialiseStop,
    IssuerStop,
    KeyStop,
    ManualStop,
    OpenToken,
    PassphraseStop,
    PasswordStop,
    PasswordUse,
    RaiseQuorumStop,
    RegistrationStop,
    ReviewStop,
    SignElsewhereStop,
    Stop,
    VisitStop,
    WaitingStop,
    WarningsStop,
)
from approver_gui.features.setup.steps import SetupStep, StepStatus, StepView
from approver_gui.flows.ceremony.sheets import CopiedToken
from approver_gui.flows.cluster.cluster_connection import require_existing
from approver_gui.flows.cluster.cluster_state import PASSWORD_REPLACES_KEY
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import AwsChoice
from approver_gui.flows.exchange.watched_folder import Files
from approver_gui.flows.people.held_keys import shared_key_notes
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.journal import Journal, Task, TaskOutcome, task_event
from approver_gui.keys.store import KeyStore
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, full_text, safe_text, say

_AWS_POLL_S = 10.0
_PROMPT_ATTEMPTS = 3  # an account is locked after five wrong passwords
_IN_PROGRESS_STATES = (
    AwsClusterState.CREATING,
    AwsClusterState.INITIALIZING,
    AwsClusterState.UPDATING,
    AwsClusterState.MODIFYING,
)


@dataclass(frozen=True, slots=True)
class SetupContext:
    """The external dependencies of the ``cluster setup`` command."""

    dependencies: SetupDependencies
    store: KeyStore  # local keys that sign automatically if a rehearsal's plan names them
    pause: Callable[[float], None] = time.sleep
    stops: SignalHandler = field(default_factory=SignalHandler)


class NotYetError(Exception):
    """A step cannot run until another person or an external action completes.

    ``message`` says what is missing and what to do.
    """

    def __init__(self, message: Sentence) -> None:
        super().__init__(str(message))
        self.message = message


class _SavedToken:
    """The runner's open token, as a ``WaitingToken``."""

    def __init__(self, runner: SetupRunner, token: OpenToken) -> None:
        if token.saved is None:
            raise token.problem or NotYetError(_EARLIER_STEP_MISSING)
        self._saved = token.saved
        self.cancel = runner.cancel_token

    def hand_out(self, folder: Path) -> CopiedToken:
        del folder  # the runner has already saved the token there
        return self._saved


class SetupSteps:
    """The command's answers to the stops of a ``SetupRunner``.

    The plan counts as the confirmation of every permanent change. ``wait_s`` is the maximum
    wait in seconds for each signed file, or None to wait until the token expires. ``file`` is
    the plan file, to which the ID of a new cluster is added. ``host_done`` confirms the
    commands for an executor's host that were printed with this code.
    """

    def __init__(
        self,
        terminal: Terminal,
        flow: SetupFlow,
        plan: SetupPlan,
        context: SetupContext,
        *,
        secrets: SecretCache,
        wait_s: int | None,
        file: Path | None = None,
        override_reason: str = "",
        despite: Sequence[str] | None = None,
        host_done: str = "",
    ) -> None:
        self._host_done = host_done
        self._terminal = terminal
        self._flow = flow
        self._plan = plan
        self._file = file
        self._setup_context = context
        self._secret_cache = secrets
        dependencies = context.dependencies
        journal = Journal(dependencies.places.journal_file, dependencies.clock)
        services = SigningMeans(context.store, journal, dependencies.clock, context.pause)
        self._signers = SignerCoordinator(terminal, plan, services, secrets, wait_s)
        options = RunOptions(
            is_scripted=True,
            creates_users_first=secrets.is_given or wait_s == 0,
            announce=self._announce,
            override_reason=override_reason.strip(),
            despite=despite,
        )
        self._runner = SetupRunner(plan, dependencies, self._save_id, options, flow)
        self.has_registered = False  # whether this run has registered a key
        self._has_warned = self._has_searched = False
        self._accepts_rehearsal_ca = False

    def close(self) -> None:
        self._runner.close()

    def password_advice(self) -> Sentence | None:
        return self._runner.password_advice()

    def known(self, facts: SetupFacts) -> SetupFacts:
        return self._flow.facts or facts

    def ready(self, facts: SetupFacts) -> SetupFacts:
        """Save the plan's configuration and trust the root certificates that it confirms."""
        self._runner.cluster.prepare()
        return self.known(facts)

    def warn_of_single_hsm(self, facts: SetupFacts) -> None:
        """Warn once, as soon as it is known that the cluster will have only one HSM."""
        if not self._has_warned and (warning := single_hsm_warning(self._plan, facts)):
            self._has_warned = True
            self._terminal.remark(f"WARNING: {warning}")

    def do(self, view: StepView, facts: SetupFacts) -> SetupFacts:
        """Run a step until its status changes, and return the updated set-up state."""
        signals = self._setup_context.stops
        self.warn_of_single_hsm(facts)
        if view.step in (SetupStep.ACTIVATE, SetupStep.USERS):
            self._secret_cache.require_new(user.username for user in facts.lacking())
        while True:
            signals.raise_if_stopped()
            self._require_approvers(view.step)
            with signals.uninterrupted(
                self._runner.abort
            ):  # an AWS call must return or fail first
                stop = self._runner.advance()
            if stop is not None:
                self._answer(stop)
            facts = self._runner.facts
            is_changed = view not in planned_views(self._plan, facts)
            if is_changed or isinstance(stop, HostStop | FinishedStop):
                return facts

    def change_people(self, facts: SetupFacts, output: SetupOutput) -> SetupFacts:
        """Carry out the plan's change of people, if there is one."""
        if not self._has_searched and _needs_listing(self._plan, self._flow, facts):
            if self._flow.services.has_executor:
                self._terminal.remark(f"  {_LIST_THROUGH_EXECUTOR}")
            owner = owner_of(self._plan.cluster_config)
            self._give_password(owner, self._runner.find_planned_key, is_new=False)
            facts = self._flow.read_facts()
        self._has_searched = True
        change = None if output.change else planned_change(self._plan, self._flow, facts)
        if change is None:
            return facts
        if change != pending_change(self._flow.services.journal):
            self._host_done = ""  # the code confirms the commands of an earlier change
            self._ask_for_successors(change)
        self._secret_cache.require_new(
            new.user.username for new in change.joining if not facts.user(new.user)
        )
        own = self._runner
        runner = _people_runner(change, self._plan, self._setup_context, own.state.options)
        self._runner = runner
        stop = None
        try:
            runner.flow.read_facts()
            # After a restore, the change was derived from a listing that no longer counts.
            if facts.after_restore.unchecked_keys:
                while runner.is_listing:
                    self._answer_for_people(runner, self._advance(runner))
                change = (
                    planned_change(self._plan, self._flow, self._flow.read_facts()) or change
                )
                runner.use_change(change)
            while not isinstance(stop, FinishedStop):
                stop = self._advance(runner)
                if not (isinstance(stop, PasswordStop) and stop.use is PasswordUse.LISTING):
                    output.print_change(change, runner.steps.rows())
                self._answer_for_people(runner, stop)
        finally:
            self._runner = own
            runner.close()
        output.print_change(change, runner.steps.rows(), is_whole=True)
        if stop.baseline_advice:
            self._terminal.remark(f"  {full_text(stop.baseline_advice)}")
        return self._flow.read_facts()

    def _advance(self, runner: PeopleRunner) -> Stop | None:
        signals = self._setup_context.stops
        signals.raise_if_stopped()
        with signals.uninterrupted(runner.abort):
            return runner.advance()

    def _ask_for_successors(self, change: PeopleChange) -> None:
        """Ask without a prompt, which could receive and record a script's first password."""
        for it in change.lost:
            if it.user in change.leaving and not it.successor:
                self._terminal.remark(
                    f'  Who takes over {it.user.username}? Add successor = "NAME" to this user'
                    " in the plan, so that their other accounts can be checked."
                )

    def _answer_for_people(self, runner: PeopleRunner, stop: Stop | None) -> None:
        match stop:
            case None:
                pass
            case PasswordStop(user, PasswordUse.LISTING):
                self._list_keys(runner, user)
            case ReviewStop(warnings):
                for warning in warnings:
                    self._terminal.remark(f"  WARNING: {warning}")
                runner.confirm()
            case VisitStop(user):
                self._give_password(user, runner.begin_visit, is_new=stop.is_new)
            case RegistrationStop():
                self._register(stop)
            case ManualStop() if self._host_done == runner.host_code:
                runner.acknowledge_advice()
            case ManualStop():
                self._terminal.remark(f"  {stop.message}")
                self._show_instructions(stop)
                message = say(
                    "When every command has succeeded on the executor's host, confirm it by"
                    " adding --host-done {code}"
                )
                raise NotYetError(message.format(code=runner.host_code))
            case _:
                self._answer(stop)

    def _list_keys(self, runner: PeopleRunner, user: UserConfig) -> None:
        """Log in to list a user's keys if that is possible, and otherwise continue without."""

        def give(password: Secret) -> None:
            if not password.reveal():
                runner.skip_listing()
            elif risks_lockout(self._flow.services.journal, user):
                raise _untried_password_error(user)  # A wrong password is never a skip.
            else:
                runner.give_password(password)

        def ask() -> Secret:
            if risks_lockout(self._flow.services.journal, user):
                self._terminal.remark(
                    f"  Two logins of {name} failed, so only Enter works here."
                )
            return cache.password(user.username, is_new=False)

        cache = self._secret_cache
        name = safe_text(user.username)
        if not cache.is_given:
            self._terminal.remark(
                f"  The keys are listed before a user is deleted. If {name} cannot log in,"
                " press Enter."
            )
            self._give_secret(ask, partial(cache.forget, user.username), give)
        elif not cache.has_password(user.username) or runner.steps.has_mfa(user):
            runner.skip_listing()
        elif risks_lockout(self._flow.services.journal, user):
            self._terminal.warn(
                f"The keys of {name} were not listed, because two logins failed."
            )
            runner.skip_listing()
        else:
            try:
                self._give_password(user, give, is_new=False)
            except HsmRefusedError as error:
                self._terminal.warn(f"The keys of {name} were not listed. {error.detail}")
                runner.skip_listing()

    def _announce(self, message: Sentence) -> None:
        self._setup_context.stops.raise_if_stopped()  # nothing is ordered after a signal
        self._terminal.remark(f"  {message}")

    def _save_id(self, plan: SetupPlan) -> None:
        cluster_id = plan.target.cluster_id
        self._terminal.remark(f"  The cluster's ID is {cluster_id}.")
        PlanStore(self._setup_context.dependencies.places).remember_aws(plan)
        if self._file:
            add_cluster_id(self._file, cluster_id, self._setup_context.dependencies.clock())
            self._terminal.remark(f"  It was added to {safe_text(str(self._file))}.")

    def _answer(self, stop: Stop) -> None:  # noqa: PLR0912 -- one for each stop
        runner = self._runner
        match stop:
            case WaitingStop():
                self._wait_for_aws(stop)
            case PassphraseStop():
                self._give_passphrase(stop)
            case InitialiseStop(cluster_id):
                self._check_rehearsal_ca(runner.cluster.rehearsal_warning())
                if stop.remark:
                    self._terminal.remark(f"  WARNING: {stop.remark}")
                with (
                    self._setup_context.stops.uninterrupted()
                ):  # wait for the AWS call's result
                    runner.cluster.initialise(cluster_id)
            case HostStop():
                self._prepare_host(stop)
            case PasswordStop(user):
                self._give_password(user, runner.give_password, is_new=stop.is_new)
            case VisitStop():
                self._visit(stop)
            case RaiseQuorumStop():
                self._show_cautions(stop.cautions)
                runner.raise_quorum()
            case ApprovalsStop():
                self._collect_approvals(stop)
            case KeyStop():
                self._show_cautions(stop.cautions)
                runner.generate_key()
            case ManualStop(is_advice=True):
                self._terminal.remark(f"  WARNING: {stop.message}")
                self._show_instructions(stop)
                runner.acknowledge_advice()
            case FinishedStop():
                pass
            case _:
                raise NotYetError(self._explain(stop))

    def _show_cautions(self, cautions: Iterable[Sentence]) -> None:
        for caution in cautions:
            if caution != NEVER_ONE_AGAIN:  # It is true of every plan, so it is no warning.
                self._terminal.remark(f"  Caution: {caution}")

    def _explain(self, stop: Stop) -> Sentence:
        """Return what must be done about a stop that the command cannot answer."""
        certificates = self._plan.certificate_files
        match stop:
            case WarningsStop((finding, *_)):
                raise RefusedError(
                    say("A warning has not been accepted"),
                    say("{check}: {words}").format(check=finding.check_id, words=finding.words),
                    say(
                        "Investigate the warning. To accept it, add an [[accept]] table with a"
                        " reason to the plan."
                    ),
                )
            case FilesStop() if certificates and not certificates.is_dir():
                self._flow.take_files([certificates])  # raises an error that names the path
            case FilesStop(instruction=fetch) if fetch:
                self._show_instructions(ManualStop(SetupStep.PAPERS, fetch.title, (fetch,)))
            case IssuerStop(problem) if problem:
                self._terminal.remark(f"  {problem}")
            case EarlierClusterStop():
                return _earlier_cluster_message(stop)
            case SignElsewhereStop():
                return self._sign_elsewhere_message()
            case ManualStop():
                return self._show_manual_step(stop)
            case _:
                pass
        views_ahead = (
            v for v in planned_views(self._plan, self._runner.facts) if not v.is_finished
        )
        return next((view.missing for view in views_ahead), None) or _EARLIER_STEP_MISSING

    # --- The cluster ---

    def _wait_for_aws(self, stop: WaitingStop) -> None:
        """Wait until AWS has finished changing the cluster.

        Interrupting the wait does not stop the change.
        """

        def pause(seconds: float) -> bool:
            self._setup_context.pause(seconds)
            return False

        def report(described: ClusterDescription, waited_s: float) -> None:
            self._terminal.remark(f"Waiting: {described.state}, {waited_s:.0f} s")

        if stop.described.state in _IN_PROGRESS_STATES:
            self._flow.wait(pause, report)
        elif stop.work is AwsWork.FURTHER_HSM or wanted_hsms(self._plan, is_scripted=True):
            waited = self._setup_context.dependencies.clock() - stop.since
            self._terminal.remark(f"Waiting: {stop.work.value}, {waited.total_seconds():.0f} s")
            pause(_AWS_POLL_S)
            self._flow.read_facts()
        else:
            raise NotYetError(self._explain(stop))

    def _check_rehearsal_ca(self, warning: Sentence | None) -> None:
        """Ask once before a rehearsal's CA is used. For a script, the plan decides."""
        if warning is None or self._accepts_rehearsal_ca:
            return
        is_script = self._secret_cache.is_given
        if is_script:
            self._runner.cluster.require_intended_authority()
        advice = self._runner.cluster.new_authority_advice()
        self._terminal.warn(warning)
        if not is_script:
            self._terminal.remark(f"  {advice}")
            try:
                confirm_rehearsal_ca(self._terminal, advice)
            except UsageError as error:
                if not isinstance(error.__cause__, OSError):  # the user ended the input
                    raise
                self._runner.cluster.require_intended_authority()
        self._accepts_rehearsal_ca = True

    def _give_passphrase(self, stop: PassphraseStop) -> None:
        self._check_rehearsal_ca(stop.rehearsal_warning)
        ask = partial(self._secret_cache.passphrase, stop.name, is_new=stop.is_new)
        forget = partial(self._secret_cache.forget_passphrase, stop.name)
        self._give_secret(ask, forget, self._runner.cluster.give_passphrase)
        if stop.is_new:
            self._terminal.remark(
                "  The issuing CA's key exists only on this computer. Back it up with:"
                f" approver-gui cluster authority backup {shlex.quote(stop.name)} --out FILE"
            )

    def _sign_elsewhere_message(self) -> Sentence:
        wanted = self._plan.authority
        if wanted.certificate is None:
            return say(
                "The issuing CA's key is not on this computer. Sign the CSR on the"
                " computer that has the key."
            )
        message = say(
            "Have your CA sign the CSR {request}. Save the signed certificate as {signed}, and"
            " the issuing certificate with its chain as {certificate}."
        )
        return message.format(
            request=str(self._flow.files.place(CertificateRole.CSR)),
            signed=str(wanted.signed),
            certificate=str(wanted.certificate),
        )

    def _show_manual_step(self, stop: ManualStop) -> Sentence:
        if stop.step is SetupStep.HOST:
            if isinstance(error := self._runner.facts.cli_error, OtherClusterError):
                return Sentence("{first} {second}").format(
                    first=error.detail, second=error.hint
                )
            is_rehearsal = self._flow.target.is_rehearsal
            note = security_group_note(self._runner.facts, is_rehearsal=is_rehearsal)
            self._terminal.remark(f"  {note}")
        self._show_instructions(stop)
        if stop.step is not SetupStep.INITIALISE:
            return stop.message
        return say(
            "Initialise the cluster manually as shown, then save its certificate in the"
            " certificate folder that the plan specifies."
        )

    def _show_instructions(self, stop: ManualStop) -> None:
        for instruction in stop.instructions:
            for line in (instruction.title, *instruction.lines, instruction.remark):
                self._terminal.remark(f"  {line}")

    def _prepare_host(self, stop: HostStop) -> None:
        self._terminal.remark(f"  {stop.note}")
        for step in stop.commands.steps:
            self._terminal.remark(f"  {step.message}")
            if step.line:
                self._terminal.remark(f"    {step.line}")
        if stop.commands.by_hand:
            self._terminal.remark(
                "  If this account does not have permission, run these commands manually:"
            )
        for line in stop.commands.by_hand:
            self._terminal.remark(f"    {line}")
        with self._setup_context.stops.uninterrupted(self._flow.abort):
            self._runner.cluster.prepare_host()

    # --- Passwords and signatures ---

    def _give_secret(
        self,
        ask: Callable[[], Secret],
        forget: Callable[[], None],
        give: Callable[[Secret], None],
    ) -> None:
        """Pass a secret to the runner. A typed secret is asked for again if it is wrong."""
        is_typed = not self._secret_cache.is_given
        for attempts_left in reversed(range(_PROMPT_ATTEMPTS if is_typed else 1)):
            secret = ask()
            try:
                return give(secret)
            except ApproverError as error:
                is_near_lockout = isinstance(error, HsmRefusedError) and error.is_near_lockout
                if is_near_lockout or not (attempts_left and is_wrong_secret(error)):
                    raise
                self._terminal.remark(f"  {error.title}. Try again.")
            finally:
                secret.wipe()
                if is_typed:  # only the runner keeps it, and only while it is needed
                    forget()
        return None

    def _give_password(
        self, user: UserConfig, give: Callable[[Secret], None], *, is_new: bool
    ) -> None:
        cache = self._secret_cache
        name = user.username
        if is_new and not cache.is_given:
            self._terminal.remark(f"  {PASSWORD_REPLACES_KEY}")
        ask = partial(cache.password, name, is_new=is_new)
        self._give_secret(ask, partial(cache.forget, name), give)

    def _visit(self, stop: VisitStop) -> None:
        runner = self._runner
        user = stop.user
        if stop.registers:
            self._signers.require_keys(runner.facts.unregistered())
            if not self._signers.can_sign([user]):
                raise NotYetError(_missing_signatures_message([user]))
        if stop.needs_password:
            self._give_password(user, runner.begin_visit, is_new=stop.is_new)
        else:
            runner.begin_visit()
        if self._flow.registration and isinstance(opened := runner.advance(), RegistrationStop):
            self._register(opened)
            self.has_registered = True

    def _register(self, stop: RegistrationStop) -> None:
        runner = self._runner
        user = stop.user
        registration = self._runner.flow.registration
        with self._signers.handed_out(_SavedToken(runner, stop.token), stop.token) as token:
            self._signers.sign_at_once(token, [user], 1)
            pair = self._signers.registered(registration) if registration else None
            if pair is None:
                raise NotYetError(_missing_signatures_message([user]))
            runner.offer(tuple(zip(("signed file", "public key"), pair, strict=True)))
            runner.register_key()
        for note in shared_key_notes(runner.facts.roster, {user.user_id}):
            self._terminal.remark(f"  {note}")

    def _require_approvers(self, step: SetupStep) -> None:
        """Check that the step's token could be signed, before it is requested."""
        key = self._plan.cluster_config.key
        users = self._runner.approvers(step)
        if step is SetupStep.QUORUM:
            needed = (
                self._plan.cluster_config.admin_quorum if self._flow.needs_user_value else 0
            )
        elif step is SetupStep.REHEARSE and key:
            needed = key.use
        else:
            return
        if not self._signers.can_sign(users, needed or 0):
            raise NotYetError(_missing_signatures_message(users))
        self._signers.require_keys(users)

    def _collect_approvals(self, stop: ApprovalsStop) -> None:
        """Collect the approvals and run the operation. Raises NotYetError on a timeout."""
        runner = self._runner
        users = stop.approvers
        needed = stop.tally.needed
        reported: set[Sentence] = set()

        def take(files: Files) -> bool:
            can_run, messages = runner.findings_for_script(files)
            for message in messages:
                if message not in reported:
                    reported.add(message)
                    self._terminal.remark(f"  WARNING: {message}")
            return can_run

        with self._signers.handed_out(_SavedToken(runner, stop.token), stop.token) as token:
            # In a change of people, the policy may require particular approvers.
            self._signers.sign_at_once(token, users, len(users) if stop.operation else needed)
            for name, instruction in stop.instructions.items():
                if instruction and name not in self._plan.signers:
                    self._terminal.remark(f"  {safe_text(name)}: {full_text(instruction)}")
            whom = f"{needed} of {', '.join(user.username for user in users)}"
            is_approved = self._signers.wait_for(whom, stop.token.expires_at, take)
            while isinstance(after := runner.advance() if is_approved else stop, WaitingStop):
                self._wait_for_aws(after)
            if after is not None:
                raise runner.refusal or NotYetError(_missing_signatures_message(users))


def _needs_listing(plan: SetupPlan, flow: SetupFlow, facts: SetupFacts) -> bool:
    """Return whether the plan's key may exist although this computer has not checked it."""
    owner = owner_of(plan.cluster_config)
    created = task_event(Task.USER_CREATION, TaskOutcome.DONE)
    is_known = facts.key or facts.after_restore.missing_key
    if is_known or not (facts.is_activated and facts.user(owner)):
        return False
    return bool(plan.leaving or plan.lost_keys) or not any(
        it.event == created and it.text("username") == owner.username for it in flow.entries()
    )


def _people_runner(
    change: PeopleChange,
    plan: SetupPlan,
    context: SetupContext,
    options: RunOptions | None = None,
) -> PeopleRunner:
    connection = plan.target.connection
    cluster_id = plan.target.cluster_id
    folder = plan.registrations
    return PeopleRunner(
        change,
        connection,
        context.dependencies,
        folder,
        options,
        cluster_id=cluster_id,
        access=plan.target.plane,
    )


def _earlier_cluster_message(stop: EarlierClusterStop) -> Sentence:
    if not stop.candidates:
        message = say(
            "A cluster was requested on {at}, but no response was received and AWS does not"
            " list it yet. Run the command again 15 minutes after that time."
        )
        return message.format(at=stop.requested_at)
    message = say(
        "This computer has already requested a cluster in these subnets: {clusters}. To"
        " continue with it, add its ID to the plan as cluster.id. For another cluster, create"
        " it at AWS and add that ID."
    )
    return message.format(clusters=", ".join(own.cluster_id for own in stop.candidates))


def _missing_signatures_message(users: Sequence[UserConfig]) -> Sentence:
    message = say(
        "Signed files from {users} are missing. When these users are ready to sign a new"
        " token, run the command again."
    )
    return message.format(users=", ".join(user.username for user in users))


_EARLIER_STEP_MISSING = say("An earlier step is not complete yet.")
_LIST_THROUGH_EXECUTOR = (
    "The key's owner must list the keys first. If only the executor has that password, connect"
    " through the executor once on this computer, then run the plan again."
)


# --- The command -------------------------------------------------------------------------


def _open_plan(terminal: Terminal, file: Path) -> SetupPlan:
    plan = open_plan(file)
    if notice := plan.tilde_notice():
        terminal.remark(str(notice))
    if not (plan.target.is_rehearsal and plan.hsms):  # otherwise a missing file is created
        require_existing(plan.target.connection)
    return plan


def run(terminal: Terminal, command_line: CommandLine, context: SetupContext) -> ExitCode:
    """Run the remaining steps of a plan, or report that none remain."""
    options = command_line.options(SetupOptions)
    file = options.plan.absolute()
    plan = _open_plan(terminal, file)
    # Each new AWS session could ask for another MFA code.
    context = _with_one_aws_session(context)
    dependencies = replace(context.dependencies, elevate=plan.host.prefix)
    key = plan.cluster_config.key
    flow = open_setup(
        plan.target, dependencies, planned_key=key, has_executor=plan.has_executor
    )
    output = SetupOutput(terminal, plan, flow, as_json=options.json, is_dry_run=options.dry_run)
    output.line(WHAT_IT_IS if plan.target.is_rehearsal else str(plan.target.label()))
    facts, has_new_id = inspect_cluster(terminal, plan, flow, output, options)
    output.print_id_question(facts)
    if not options.dry_run:
        facts = answer_key_doubts(plan, flow, options)
    change = planned_change(plan, flow, facts)
    is_complete = change is None and output.next(facts) is None
    if options.dry_run:
        if change:
            output.preview_change(_people_runner(change, plan, context))
        else:
            output.print_planned(facts)
            if _needs_listing(plan, flow, facts):
                output.line("Changes of people are shown once the owner has listed the keys.")
        if not is_complete:
            message = f"{output.unchanged} because --dry-run was given."
            return output.end(facts, ExitCode.DONE, message)
    else:
        PlanStore(context.dependencies.places).remember_aws(plan)
    if (
        is_complete
        and not has_new_id
        and (options.dry_run or facts.cluster_config.fulfils(plan.cluster_config))
    ):
        count = len(output.wanted(facts))
        if not options.dry_run:
            output.print_warnings(facts)
        message = output.final_message(
            facts, f"Nothing to do: all {count} steps of the plan are already done."
        )
        return output.end(facts, ExitCode.DONE, f"{message} {output.unchanged}.")
    secrets = SecretCache(terminal, options.secrets_fd)
    setup_steps = SetupSteps(
        terminal,
        flow,
        plan,
        context,
        secrets=secrets,
        wait_s=options.wait,
        file=file,
        override_reason=options.override_reason,
        despite=options.despite,
        host_done=options.host_done,
    )
    try:
        if not is_complete:
            setup_steps.warn_of_single_hsm(facts)
        return _carry_out(setup_steps, output, facts)
    finally:
        secrets.wipe()
        setup_steps.close()


def _untried_password_error(user: UserConfig) -> RefusedError:
    detail = say("The last two logins of {user} failed, and five lock the account.")
    hint = say(
        "Have {user} log in with approver-gui hsm public-key or in the window, then run the"
        " plan again. If they cannot log in, press Enter at this prompt. A script must use"
        " --secrets-fd."
    )
    return RefusedError(
        say("The password was not tried"),
        detail.format(user=user.username),
        hint.format(user=user.username),
    )


def _with_one_aws_session(context: SetupContext) -> SetupContext:
    @cache
    def connect(plane: AwsChoice) -> ControlPlane:
        return context.dependencies.aws(plane)

    return replace(context, dependencies=replace(context.dependencies, aws=connect))


def _carry_out(setup_steps: SetupSteps, output: SetupOutput, facts: SetupFacts) -> ExitCode:
    previous: StepView | None = None
    try:
        while True:
            facts = setup_steps.ready(setup_steps.change_people(facts, output))
            output.print_finished(facts)
            view = output.next(facts)
            if view is None and (error := output.left_undone()):
                message = "Every possible step of the plan is done."
                return output.end(facts, ExitCode.REFUSED, message, error)
            if view is None:
                if advice := setup_steps.password_advice():
                    output.line(str(advice))
                message = output.final_message(facts, "Every step of the plan is done.")
                return output.end(facts, ExitCode.DONE, message)
            if view.status is StepStatus.STOPPED:
                return output.stopped(facts, view)
            if view == previous:  # the step was attempted but made no progress
                return output.waits(facts, view, str(view.missing or ""))
            output.begun.add(view.step)
            previous = view
            facts = setup_steps.do(view, facts)
            if setup_steps.has_registered:  # during the same visit as the user's creation
                output.begun.add(SetupStep.REGISTER)
    except NotYetError as not_yet:
        return output.waits(setup_steps.known(facts), previous, str(not_yet.message))
    except ApproverError as error:  # the latest facts may show that the step succeeded anyway
        try:
            if previous is not None:
                output.step(previous, "FAILED", "")
            output.print_key_doubts(setup_steps.known(facts))
            output.answer(setup_steps.known(facts), exit_code(error), str(error), error)
        except OutputClosedError, FileAccessError:
            if not isinstance(error, HsmOutcomeUnknownError):
                raise
        raise  # an unknown outcome must be reported even if the output is closed
