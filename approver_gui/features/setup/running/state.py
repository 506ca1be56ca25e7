# SPDX-License-Identifier: Apache-2.0
"""The state that the stages of a running set-up share, and the progress derived from it."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace

from approver_gui.cluster.port import ClusterDescription
from approver_gui.errors import ApproverError, HsmOutcomeUnknownError, RefusedError
from approver_gui.features.setup.authority_management import AuthorityManager
from approver_gui.features.setup.cluster_actions import AT_WORK, is_at_work
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.facts import InitialisationAttempt, SetupFacts
from approver_gui.features.setup.flow import SetupFlow
from approver_gui.features.setup.plan import DEFAULT_HSMS, SetupPlan, adds_rule
from approver_gui.features.setup.running.passwords import ISSUING_CA, SecretHolder
from approver_gui.features.setup.running.stops import (
    FailureStop,
    Milestone,
    MilestoneProgress,
    PartState,
    PersonProgress,
    Progress,
    RegistrationStop,
    Stage,
    Stop,
    VisitStop,
)
from approver_gui.features.setup.steps import SetupStep, StepStatus, StepView, views
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent, Task, TaskOutcome, task_event
from approver_gui.text import Sentence, joined, say

ADMIN = UserConfig(FIRST_ADMIN, Role.ADMIN)


@dataclass(frozen=True, slots=True)
class RunOptions:
    """The differences between a set-up in the window and one on the command line.

    If ``is_scripted`` is true, the plan file is the only confirmation. The runner then pays
    only for HSMs that the file states, trusts only the roots that it states, keeps a CA that
    has already signed and does not stop for the CA's backup. It deletes no signed files, and
    reports the confirmations of a real cluster for an embedded cluster too.
    """

    is_scripted: bool = False
    # whether all users are created before the first key is registered, in the plan's order
    creates_users_first: bool = False
    announce: Callable[[Sentence], None] | None = None  # called before AWS creates something
    override_reason: str = ""  # a script's reason for executing despite a rejection
    despite: Sequence[str] | None = None  # the names of the rejections that it covers


# --- What a plan asks for ---


def planned_facts(plan: SetupPlan, facts: SetupFacts) -> SetupFacts:
    """Return the facts as if the plan's configuration and ``staying`` were already saved."""
    findings = facts.after_restore.without_staying(plan.staying)
    return replace(facts, cluster_config=plan.cluster_config, after_restore=findings)


def planned_views(plan: SetupPlan, facts: SetupFacts) -> tuple[StepView, ...]:
    """Return the plan's steps, as if the plan's configuration were already saved."""
    chosen = facts.issuer.name if facts.issuer else ""
    is_open = not (facts.signed or facts.is_initialised) and facts.noted.attempt in (
        InitialisationAttempt.NONE,
        InitialisationAttempt.REFUSED,
    )
    if is_open and chosen and plan.authority.name not in ("", chosen):
        facts = replace(facts, issuer=None)  # the plan's CA will replace it
    planned = {view.step: view for view in views(planned_facts(plan, facts))}
    if not plan.rehearse:
        del planned[SetupStep.REHEARSE]
    key = planned[SetupStep.KEY]
    if adds_rule(plan.policy, plan.coordinators, facts.roster):
        missing = say("The plan specifies an approval policy that requires signed sheets.")
        if plan.excludes_requester:
            missing = say("The plan specifies an approval policy that excludes the requester.")
        if key.missing:
            missing = joined(key.missing, missing)
        status = StepStatus.NEXT if key.is_finished else key.status
        planned[SetupStep.KEY] = replace(key, status=status, missing=missing)
    count = hsm_count(facts)
    wanted = plan.hsms or (DEFAULT_HSMS if plan.subnets else 0)
    if count and count < wanted and all(view.is_finished for view in planned.values()):
        warning = say(
            "The cluster has only {count} of the plan's {wanted} HSMs. Key commands need two"
            " HSMs. You can add more in the AWS console."
        ).format(count=count, wanted=wanted)
        planned[SetupStep.CLUSTER] = replace(planned[SetupStep.CLUSTER], warning=warning)
    return tuple(planned.values())


def wanted_hsms(plan: SetupPlan, *, is_scripted: bool) -> int:
    """Return the number of HSMs that the runner may create, or 0 if it must not create any."""
    if plan.hsms is not None:
        return plan.hsms
    is_confirmed = not is_scripted or bool(plan.subnets) or plan.target.is_rehearsal
    return DEFAULT_HSMS if is_confirmed else 0


def hsm_count(facts: SetupFacts) -> int | None:
    """Return the number of the cluster's HSMs, or None if it is not reported."""
    if facts.described:
        return len(facts.described.remaining_hsms)
    return (
        len(facts.cluster_state.hsms)
        if facts.cluster_state and facts.cluster_state.hsms
        else None
    )


def single_hsm_warning(plan: SetupPlan, facts: SetupFacts) -> Sentence | None:
    """Return a warning if the command would leave the cluster with one HSM, otherwise None."""
    if max(hsm_count(facts) or 0, wanted_hsms(plan, is_scripted=True)) != 1:
        return None
    return say(
        "The cluster will have only one HSM. Key commands then fail unless the key"
        " availability check is turned off, and keys are lost if the HSM fails before its next"
        " backup. To add a second HSM, set cluster.hsms = 2 in the plan."
    )


def is_changing(described: ClusterDescription) -> bool:
    """Return whether AWS is changing the cluster or one of its HSMs."""
    return is_at_work(described) or any(hsm.state.endswith(AT_WORK) for hsm in described.hsms)


def owner_of(config: ClusterConfig) -> UserConfig:
    return UserConfig(config.key.owner if config.key else "", Role.CRYPTO_USER)


def visitors(config: ClusterConfig) -> tuple[UserConfig, ...]:
    """Return the people who must visit: the admins first, and the key's owner last."""
    admins = [user for user in config.admins if user != ADMIN or user in config.to_register]
    admins.sort(key=lambda user: user != ADMIN)
    return (*admins, *sorted(config.crypto_users, key=lambda user: user == owner_of(config)))


def unfinished_step(view: StepView) -> RefusedError:
    """Return an error that reports what is wrong with a step."""
    return RefusedError(
        say("The set-up cannot continue"),
        say("{title}: {detail}").format(title=view.title, detail=view.missing or ""),
        say("Resolve this problem, then continue. Completed steps are not repeated."),
    )


# --- The shared state ---

_STAGES = {
    **dict.fromkeys(SetupStep, Stage.CLUSTER),
    **dict.fromkeys((SetupStep.USERS, SetupStep.REGISTER, SetupStep.QUORUM), Stage.PEOPLE),
    SetupStep.KEY: Stage.KEY,
    SetupStep.REHEARSE: Stage.TEST_SIGNATURE,
}
_MILESTONE_STEPS = {
    Milestone.CREATED: (SetupStep.CLUSTER,),
    Milestone.VERIFIED: (SetupStep.PAPERS, SetupStep.VERIFY),
    Milestone.SIGNED: (SetupStep.AUTHORITY, SetupStep.SIGN),
    Milestone.INITIALISED: (SetupStep.INITIALISE,),
    Milestone.CONNECTED: (SetupStep.HOST,),
    Milestone.ACTIVATED: (SetupStep.ACTIVATE,),
}
_MILESTONE_EVENTS = {
    Milestone.CREATED: (JournalEvent.HSM_CREATED,),
    Milestone.VERIFIED: (
        JournalEvent.PAPERS_TAKEN,
        JournalEvent.ROOT_CONFIRMED,
        JournalEvent.DOUBTS_ACCEPTED,
    ),
    Milestone.SIGNED: (JournalEvent.CSR_SIGNED, JournalEvent.SIGNED_CERTIFICATE_TAKEN),
    Milestone.BACKED_UP: (
        JournalEvent.AUTHORITY_BACKED_UP,
        JournalEvent.AUTHORITY_BACKUP_SKIPPED,
    ),
    Milestone.INITIALISED: (JournalEvent.INITIALISED,),
    Milestone.CONNECTED: (JournalEvent.CERTIFICATE_PLACED,),
    Milestone.ACTIVATED: (task_event(Task.ACTIVATION, TaskOutcome.DONE),),
    Milestone.HSMS_ADDED: (JournalEvent.HSM_CREATED,),
}


class RunState:
    """The plan, the flow, the secrets and the current stop of a set-up."""

    def __init__(self, plan: SetupPlan, flow: SetupFlow, options: RunOptions) -> None:
        self.plan = plan
        self.flow = flow
        self.options = options
        self.clock = flow.services.clock
        self.secrets = SecretHolder(self.clock)
        self.stop: Stop | None = None
        self.failure: FailureStop | None = None
        self.only_step: SetupStep | None = None  # set if the plan's steps do not apply
        self.is_answered = False  # whether the current stop may be out of date

    @property
    def facts(self) -> SetupFacts:
        """The latest known facts. The cluster is queried only if there are none yet."""
        return self.flow.facts or self.flow.read_facts()

    @property
    def confirms(self) -> bool:
        """Whether permanent changes need a confirmation."""
        return self.options.is_scripted or not self.plan.target.is_rehearsal

    @property
    def wanted_hsms(self) -> int:
        return wanted_hsms(self.plan, is_scripted=self.options.is_scripted)

    @property
    def authorities(self) -> AuthorityManager:
        return AuthorityManager(self.flow.services.authorities, self.flow.services.journal)

    def next_view(self) -> StepView | None:
        steps = planned_views(self.plan, self.facts)
        return next((view for view in steps if not view.is_finished), None)

    def fail(self, error: ApproverError) -> FailureStop:
        view = self.next_view() if self.flow.facts and not self.only_step else None
        step = self.only_step or (view.step if view else SetupStep.CLUSTER)
        self.failure = FailureStop(step, error)
        return self.failure

    @contextmanager
    def answering[S](self, kind: type[S]) -> Iterator[S]:
        """Yield the current stop, or raise RefusedError if it is of another kind.

        An unknown outcome becomes the next stop, so that the answer cannot simply be repeated.
        """
        stop = self.stop
        if self.failure or not isinstance(stop, kind):
            raise wrong_state_error(
                say("The set-up is no longer waiting for this."),
                say("Continue with the step that it shows now."),
            )
        self.secrets.note_input()
        self.is_answered = True
        try:
            yield stop
        except HsmOutcomeUnknownError as error:
            self.fail(error)
            raise

    def backup_state(self) -> PartState | None:
        """Return the state of the issuing CA's backup, or None if this set-up makes none."""
        facts = self.facts
        name = self.plan.authority.name
        if facts.issuer:
            name = facts.issuer.name
        if not name or (facts.issuer is None and facts.is_initialised):
            return None
        if facts.issuer is None:
            return PartState.LATER
        with suppress(ApproverError):  # the backup itself reports a damaged CA
            if not self.authorities.needs_backup(name):
                return PartState.DONE if name in self.authorities.last_backups() else None
        if any(skip.authority == name for skip in facts.noted.skipped_backups):
            return PartState.SKIPPED
        return None if facts.is_activated or self.options.is_scripted else PartState.LATER

    def waiting_people(self) -> tuple[UserConfig, ...]:
        facts = replace(self.facts, cluster_config=self.plan.cluster_config)
        unfinished = {*facts.lacking(), *facts.unregistered()}
        return tuple(user for user in visitors(self.plan.cluster_config) if user in unfinished)

    def has_its_hsms(self) -> bool:
        facts = self.facts
        count = hsm_count(facts)
        if facts.described and is_changing(facts.described):
            return False
        return count is None or count >= self.wanted_hsms

    # --- Progress ---

    def progress(self) -> Progress:
        facts = self.facts
        steps = planned_views(self.plan, self.facts)
        milestones = tuple(self._milestones(steps))
        unfinished = {_STAGES[view.step] for view in steps if not view.is_finished}
        if unfinished and any(part.state is PartState.CURRENT for part in milestones):
            unfinished.add(Stage.CLUSTER)
        planned = dict.fromkeys(_STAGES[view.step] for view in steps)
        stage = next((stage for stage in planned if stage in unfinished), None)
        stages = {
            own: PartState.LATER if own in unfinished else PartState.DONE for own in planned
        }
        if stage:
            stages[stage] = PartState.CURRENT
        return Progress(
            facts,
            steps,
            stage,
            stages,
            milestones,
            tuple(self._people()),
            self.stop,
            self.secrets.usernames,
            ISSUING_CA in self.secrets,
            self.flow.notes,
        )

    def _milestones(self, steps: tuple[StepView, ...]) -> Iterator[MilestoneProgress]:
        behind = {view.step for view in steps if view.is_finished}
        states: dict[Milestone, PartState | None] = {
            milestone: PartState.DONE if behind.issuperset(own) else PartState.LATER
            for milestone, own in _MILESTONE_STEPS.items()
        }
        states[Milestone.BACKED_UP] = self.backup_state()
        is_added = self.facts.is_activated and self.has_its_hsms()
        if self.wanted_hsms > 1 and (is_added or len(behind) < len(steps)):
            states[Milestone.HSMS_ADDED] = PartState.DONE if is_added else PartState.LATER
        has_current = False
        for milestone in Milestone:
            state = states.get(milestone)
            if state is PartState.LATER:
                yield MilestoneProgress(milestone, state if has_current else PartState.CURRENT)
                has_current = True
            elif state:
                events = _MILESTONE_EVENTS[milestone]
                times = [
                    at for _number, at, event in self.facts.noted.events if event in events
                ]
                times = times[:1] if milestone is Milestone.CREATED else times[-1:]
                yield MilestoneProgress(milestone, state, next(iter(times), None))

    def _people(self) -> Iterator[PersonProgress]:
        config = self.plan.cluster_config
        stop = self.stop
        waiting = self.waiting_people()
        current = stop.user if isinstance(stop, VisitStop | RegistrationStop) else None
        for user in visitors(config):
            state = PartState.LATER if user in waiting else PartState.DONE
            yield PersonProgress(
                user,
                PartState.CURRENT if user == current else state,
                is_owner=user == owner_of(config),
                registers=user in config.to_register,
            )
