# SPDX-License-Identifier: Apache-2.0
"""The runner that carries out a change of people, with the stops and tokens of the set-up.

Before the first change, the owners list their keys and all steps are checked together. The
remaining steps are checked again before each later one. A run that only finishes a change also
asks for a listing before it deletes a crypto user.
"""

from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from datetime import datetime
from hashlib import sha256
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.errors import (
    ApproverError,
    HsmRefusedError,
    JournalError,
    RefusedError,
)
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import SetupFlow, open_setup
from approver_gui.features.setup.people.change import (
    INCOMPLETE,
    ChangeRecord,
    LostKey,
    PeopleChange,
    Step,
    possible_listers,
)
from approver_gui.features.setup.people.steps import DOUBTFUL_APPROVER, PeopleSteps
from approver_gui.features.setup.plan import AuthorityConfig, SetupPlan
from approver_gui.features.setup.planning.store import describe_at_aws
from approver_gui.features.setup.running.open_token import TokenExchange, remove_stale_files
from approver_gui.features.setup.running.passwords import Holder
from approver_gui.features.setup.running.people_tokens import MfaLogin, PolicyRenewal
from approver_gui.features.setup.running.runner import SetupRunner
from approver_gui.features.setup.running.state import RunOptions
from approver_gui.features.setup.running.stops import (
    ApprovalsStop,
    AwsWork,
    ChangeStep,
    FinishedStop,
    ManualStop,
    PartState,
    PasswordStop,
    PasswordUse,
    Progress,
    RegistrationStop,
    ReviewStop,
    SimpleTally,
    Stage,
    Stop,
    VisitStop,
)
from approver_gui.features.setup.signed_steps import OpenCeremony, Registration
from approver_gui.features.setup.steps import SetupStep
from approver_gui.flows.approving.code_exchange import pack_with_payloads
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.execution.final_check import FinalCheck
from approver_gui.flows.ceremony.model import Executed, require_done, wrong_state_error
from approver_gui.flows.ceremony.operations.admin import require_new_password
from approver_gui.flows.ceremony.operations.checks import approvals_needed
from approver_gui.flows.ceremony.operations.consequences import (
    unchecked_objections,
    with_override,
)
from approver_gui.flows.ceremony.operations.key_purposes import read_key_purposes
from approver_gui.flows.ceremony.operations.kinds import Operation
from approver_gui.flows.cluster.cluster_connection import (
    Connection,
    Embedded,
    ViaExecutor,
    to_text,
)
from approver_gui.flows.cluster.cluster_state import ClusterState, KeyName
from approver_gui.flows.cluster.coordinators import is_coordinator
from approver_gui.flows.cluster.joining_hsms import HsmWatch, joining_error
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import (
    ByHandChoice,
    EmbeddedChoice,
    PlaneChoice,
    SetupTarget,
)
from approver_gui.flows.exchange.watched_folder import Files
from approver_gui.flows.gate.collector import read_replies
from approver_gui.flows.gate.objections import (
    Objection,
    ObjectionError,
    Remedy,
    decide,
    messages_of,
    remedy_of,
)
from approver_gui.flows.people.key_doubts import other_key_error
from approver_gui.flows.people.leftover_accounts import (
    account_warnings,
    add_former_key,
    recorded_accounts,
)
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy, renewed_policy
from approver_gui.flows.people.policy_rejections import PolicyRejections
from approver_gui.hsm.types import Role
from approver_gui.journal import Fact, JournalEvent, TaskEvent
from approver_gui.keys.team.roster import dump
from approver_gui.payloads.formats import Purpose
from approver_gui.signing.approval import is_reason
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, joined, say
from approver_gui.tokens.codec import digests
from approver_gui.tokens.policy import CHANGE_LIFE, change_of
from approver_gui.tokens.policy import new as new_policy_token
from approver_gui.tokens.policy_token import PolicyToken

if TYPE_CHECKING:
    from approver_gui.hsm.answers import Key

_MOST_ATTEMPTS = 3
_DIFFERS = "password differs"  # noted in the journal like a completed step
_SIGN_CHALLENGE = say("{user}, sign the login challenge with your MFA key")


class _PeopleFlow(SetupFlow):
    """A flow that needs only cloudhsm-cli, so that it works with any activated cluster."""

    watch: HsmWatch | None = None

    def _listed_hsms(self) -> int:
        return self.watch.count if self.watch else 0

    def read_facts(self) -> SetupFacts:
        if not self.registration:
            self._asked_at = self.services.clock()
            self._ask_tool()
            if cluster := self.services.recognition and self.services.recognition.known_cluster:
                self.adopt(cluster.cluster_id or cluster.id)
        return self.read_local_facts()

    def _ask_tool(self) -> None:
        self._tool_info = None
        self._tool_error = None
        try:
            info = self.commands.query()
            if info.cluster_state and self.services.recognition:
                self.services.recognition.identify(info.cluster_state, self.target.cluster_id)
            self._tool_info, self._tool_error = info, info.error
        except JournalError:
            raise
        except ApproverError as error:
            self._tool_error = error

    def record(self, event: JournalEvent | TaskEvent, **facts: Fact) -> None:
        self.services.journal.record(event, **facts)


class PeopleRunner(SetupRunner):
    """A change of people on one cluster. Creating it changes nothing.

    Tokens are first saved to ``folder``. ``shown`` has the warnings that a person has already
    confirmed. ``cluster_id`` is the AWS ID, if it is known. ``plan`` is only a placeholder
    and is never stored.
    """

    def __init__(  # noqa: PLR0917 -- the last two are optional
        self,
        change: PeopleChange,
        connection: Connection,
        dependencies: SetupDependencies,
        folder: Path,
        options: RunOptions | None = None,
        shown: Collection[Sentence] = (),
        *,
        cluster_id: str = "",
        access: PlaneChoice | None = None,  # by default, that of the stored plan
    ) -> None:
        if isinstance(connection, ViaExecutor):
            raise wrong_state_error(
                say("An executor only signs, so it cannot change users."),
                say("Connect to the cluster directly."),
            )
        plane = (
            EmbeddedChoice() if isinstance(connection, Embedded) else ByHandChoice(cluster_id)
        )
        target = SetupTarget(plane, connection)
        plan = SetupPlan(target, ClusterConfig(), AuthorityConfig("", ""), folder)
        flow = _PeopleFlow(target, open_setup(target, dependencies).services)
        super().__init__(plan, dependencies, lambda _plan: None, options, flow)
        self.state.only_step = SetupStep.USERS
        self.change = change
        self._shown = set(map(str, shown))
        self._watch = HsmWatch(
            lambda it: describe_at_aws(dependencies, it, access), dependencies.clock
        )
        flow.watch = self._watch
        self._result: object = None  # the stage in which the latest operation ended
        self._doubts: list[Sentence] = []
        self._listed: dict[str, tuple[Key, ...]] = {}  # by the user who listed them
        self._listers: set[str] = set()  # the users who have listed keys since the last pause
        self._skipped: set[UserConfig] = set()  # the users who cannot log in to list keys
        self._override_reason = self.state.options.override_reason
        self._step: Step | None = None  # the latest one that was begun
        self._coordinator: CoordinatorFlow | None = None
        self._record = ChangeRecord(flow.services.journal, change)
        self._roster_stamp: tuple[int, int] | None = None  # of the file that was last read
        self._known: tuple[SetupFacts, PeopleSteps] | None = None

    @property
    def steps(self) -> PeopleSteps:
        """The steps according to the latest known facts."""
        facts = self.facts
        if self._known is None or self._known[0] is not facts:
            state = facts.cluster_state or ClusterState(facts.asked_at)
            if not self._record.is_started:  # afterwards, the listings become outdated
                state = replace(state, keys=tuple(chain.from_iterable(self._listed.values())))
            again = {doubt.user for doubt in facts.key_doubts if doubt.is_disowned}
            again &= {user.user_id for user in self.change.visitors}
            users = (
                replace(it, quorum=()) if f"{it.role}/{it.username.lower()}" in again else it
                for it in state.users
            )
            state = replace(state, users=tuple(users))
            recognition = self.flow.services.recognition
            keys = (
                recognition.known_keys.load().with_users(state.users)
                if recognition
                else KnownKeys()
            )
            done = self._record.done()
            repeats = self.flow.missed_hsms.keys_to_repeat(facts.cluster_state)
            restored = {it.user.user_id for it in self.change.lost if it.is_restored}
            restored &= {doubt.user for doubt in facts.key_doubts if doubt.replaced_at}
            steps = PeopleSteps(
                self.change,
                state,
                keys,
                facts.roster,
                done,
                repeats={*repeats, *restored},
                after_restore=facts.after_restore,
            )
            self._known = facts, steps
        return self._known[1]

    # --- Running ---

    def use_change(self, change: PeopleChange) -> None:
        """Replace a change that has not started, because a key listing has shown more steps."""
        self.change = change
        self._record = ChangeRecord(self.flow.services.journal, change)
        self._known = None

    @property
    def is_listing(self) -> bool:
        """Whether the next action is a listing of keys, which changes nothing."""
        return not self.facts.cli_error and self._next_lister() is not None

    def _next_lister(self) -> PasswordStop | None:
        steps = self.steps
        is_started = self._record.is_started
        if any(steps.login_obstacles()):
            return None
        for owner in () if is_started else steps.listers:
            if owner.username not in self._listed and self.facts.user(owner):
                return PasswordStop(owner, PasswordUse.SHARING)
        state = self.facts.cluster_state
        # The executor has locked the key's users, and a failed login could lock the accounts.
        if state is None or self.change.has_executor or not self._checks_deletions:
            return None
        users = possible_listers(steps.remaining, state, self.flow.known_keys(), self._listers)
        user = next((it for it in users if it not in self._skipped), None)
        return PasswordStop(user, PasswordUse.LISTING) if user else None

    @property
    def _checks_deletions(self) -> bool:
        step = self.steps.next
        return bool(step and (step.kind is ChangeStep.DELETE or not self._record.is_started))

    def skip_listing(self) -> None:
        """Continue without the user whose password was requested only to list the keys."""
        with self.state.answering(PasswordStop) as stop:
            self._skipped.add(stop.user)

    def _unanswered_objections(self) -> Iterator[Objection]:
        """Yield the objections for which the coordinator would refuse a step without a reason.

        They are raised before the first change, so that it does not stop halfway.
        """
        cluster_state = self.facts.cluster_state
        if is_reason(self._override_reason) or cluster_state is None:
            return
        known = cluster_state, self.flow.known_keys(), self.facts.roster
        for step in self.steps.remaining:
            is_due = self._checks_deletions or step == self.steps.next
            if is_due and step.kind in (ChangeStep.UNSHARE, ChangeStep.DELETE):
                yield from unchecked_objections(step.operation(Secret("")), *known)

    def _advance(self) -> Stop | None:  # noqa: PLR0911, PLR0912 -- one for each stop
        if self._token:
            return self._exchange(self._token)
        if self.facts.cli_error:
            raise self.facts.cli_error
        self.flow.services.roster_file.load()  # the facts do not report a damaged roster
        steps = self.steps
        is_started = self._record.is_started
        if steps.next is None and self._record.has_ended:
            return self._finished()
        if listing := self._next_lister():
            self._step = None  # An MFA login then only lists the keys.
            if listing.user not in self.state.secrets:
                return listing
            self._list_keys(listing.user)
            return None
        review = steps.preview()
        if review.stops:
            self._listed.clear()
            self._forget_listers()
            hint = say("Resolve this problem, then continue. Completed steps are not repeated.")
            if self.change.has_executor:
                hint = say(
                    "To list the keys as they are now, connect through the executor once on"
                    " this computer. {hint}"
                ).format(hint=hint)
            why = say("{what}").format(what=review.stops)
            raise RefusedError(say("Cannot make this change"), why, hint)
        if (step := steps.next) is None:
            self._record.end(INCOMPLETE if steps.left_undone else "finished")
            return self._finished()
        warnings = (*review.warnings, *self._doubtful_approvers())
        if objections := tuple(self._unanswered_objections()):
            if self.state.options.is_scripted:
                raise ObjectionError(objections, is_command=True, reason=self._override_reason)
            warnings = tuple(dict.fromkeys((*messages_of(objections), *warnings)))
            return ReviewStop(warnings, needs_reason=True)
        if not is_started:
            if not all(map(self._was_shown, warnings)):
                return ReviewStop(warnings)
            self._record.start(steps.shares_of_leavers, steps.other_accounts())
            self._known = None
            return None  # an earlier record of the same change no longer applies
        is_local = step.kind in (ChangeStep.POLICY, ChangeStep.FORGET, ChangeStep.PIN)
        if not is_local and (waiting := self._wait_for_hsm()):
            return waiting
        self._attempts[step.user_id] += 1
        if self._attempts[step.user_id] > _MOST_ATTEMPTS:
            self._attempts.clear()
            message = say("The cluster does not show the result of this step: {step}.")
            raise wrong_state_error(message.format(step=step.title), say("Try again."))
        self._step = step
        return self._take(step)

    def _doubtful_approvers(self) -> Iterator[Sentence]:
        """Yield a warning for each approver whose present key a restored cluster may lack."""
        steps = self.steps
        asked = (it for it in steps.remaining if it.key or it.actor.role is Role.ADMIN)
        approvers = {user.user_id for step in asked for user in steps.approvers(step)}
        approvers -= {user.user_id for user in self.change.visitors}
        for doubt in self.facts.key_doubts:
            if doubt.replaced_at and doubt.user in approvers:
                yield DOUBTFUL_APPROVER.format(user=doubt.username)

    def close(self) -> None:
        self._forget_listers()
        super().close()

    def _forget_listers(self) -> None:
        self._listers.clear()
        self._skipped.clear()

    def _wait_for_hsm(self) -> Stop | None:
        warn = self.state.options.announce or self._doubts.append
        cluster = self._watch.joining(self.flow.cluster_id, warn)
        return self.cluster.wait_for_aws(AwsWork.FURTHER_HSM, cluster) if cluster else None

    def poll(self) -> Progress:
        """Also check for a roster that was changed elsewhere."""
        try:
            if self.state.stop is not None and self._reload_roster():
                self.state.is_answered = True
        except ApproverError as error:
            self.cancel_token()
            self.state.fail(error)
            self.state.is_answered = True
        return super().poll()

    def offer(self, files: Files) -> bool:
        self._reload_roster()
        return super().offer(files)

    def _reload_roster(self) -> bool:
        """Count the approvals again if the roster's file changed, and return whether it did."""
        known = self._roster_stamp
        token = self._token
        with suppress(OSError):
            status = self.flow.services.roster_file.path.stat()
            self._roster_stamp = status.st_ino, status.st_mtime_ns
        if self._roster_stamp == known:
            return False
        self.flow.read_local_facts()
        pending = token.pending if token and not token.is_expired else None
        if isinstance(pending, PolicyRenewal) and token and not token.is_superseded:
            pending.recount()
        elif isinstance(pending, OpenCeremony) and pending.ceremony.is_live:
            pending.flow.reload_roster()
            files = read_replies(self.folder)
            pending.take(file for file in files if file[0] in pending.unusable_files)
        return True

    def _was_shown(self, warning: Sentence) -> bool:
        """Return whether a warning was confirmed, perhaps with the date of a stored listing."""
        return any(f"{shown} ".startswith(f"{warning} ") for shown in self._shown)

    def _take(self, step: Step) -> Stop | None:
        match step.kind:
            case ChangeStep.REGISTER:
                if visit := self._ask_visit(step):
                    return visit
                self._register(step.user)
            case ChangeStep.FORMER_KEY:
                add_former_key(self.flow.services.roster_file, step.user.user_id)
                self.flow.read_local_facts()
            case ChangeStep.POLICY:
                self._renew_policy(step)
            case ChangeStep.HOST | ChangeStep.PIN:
                return self._host_commands(step)
            case ChangeStep.FORGET:
                roster_file = self.flow.services.roster_file
                roster_file.save(roster_file.load().without({step.user.user_id}))
                self.flow.read_local_facts()
            case _:
                is_new = step.kind in (ChangeStep.CREATE, ChangeStep.RESET)
                password = self._ask(step.actor)
                visit = self._ask_visit(step) if is_new else None
                if visit and (not password or self.steps.has_mfa(step.actor)):
                    return visit  # an MFA challenge must not wait for the visit
                if password:
                    return password
                self._operate(step)
        return None

    def confirm(self, reason: str = "") -> None:
        """Continue despite the warnings that were shown."""
        with self.state.answering(ReviewStop) as stop:
            if stop.needs_reason and self._token is None:
                self._override_reason = reason.strip()  # Without one, the stop is repeated.
            elif stop.needs_reason and not is_reason(reason):
                raise wrong_state_error(
                    say("An approver rejected this operation"),
                    say("Give a reason for overriding the rejection."),
                )
            if self._token and isinstance(pending := self._token.pending, PolicyRenewal):
                pending.confirm(reason, stop.warnings)
            self._shown.update(map(str, stop.warnings))

    def acknowledge_advice(self) -> None:
        """Continue after the commands were run on the executor's host.

        Raises RefusedError if keys were listed since then, and do not show the result.
        """
        with self.state.answering(ManualStop):
            self.flow.read_facts()
            earlier = self._record.listings()
            for listing, step in self.steps.open_shares().items():
                if earlier and listing not in earlier:
                    message = say("The cluster does not show the result of this step: {step}.")
                    raise wrong_state_error(
                        message.format(step=step.title),
                        say(
                            "Run its command on the executor's host, then list the keys on"
                            " this computer again."
                        ),
                    )
            self._note_done()

    def abandon(self) -> None:
        """Pause, and do not offer to resume this change. Nothing is undone."""
        self.close()
        self.flow.read_facts()
        self._record.end("abandoned")
        self._remove_stale_files()

    def abort(self) -> None:
        super().abort()
        if coordinator := self._coordinator:
            coordinator.session.abort()

    def _note_done(self) -> None:
        if self._step:
            self._record.note(done=self._step.user_id)
        self._known = None

    # --- Progress ---

    def _is_finished(self) -> bool:
        return self._record.has_ended and self.steps.next is None

    def _finished(self) -> FinishedStop:
        accounts = recorded_accounts(
            self.flow.services.journal, self.facts.roster, is_result=True
        )
        warnings = account_warnings(accounts, self.facts.roster, self.facts.cluster_state)
        warnings += self._missed_hsms()
        warnings = (*self.steps.left_undone, *warnings, *dict.fromkeys(self._doubts))
        return FinishedStop(warnings, baseline_advice=self._baseline_advice())

    def _baseline_advice(self) -> Sentence | None:
        """Tell those who can now approve payments to load earlier ones."""
        services = self.flow.services
        cluster = services.recognition.known_cluster if services.recognition else None
        purposes = read_key_purposes(services.journal, cluster)
        shared = {it.user.username: it.keys for it in self.change.joining}
        for lost in self.change.lost:
            if lost.user in self.change.leaving:  # A successor has the account's keys.
                name = lost.user.username
                shared[name] = tuple(
                    it.reference for it in self.flow.known_keys().keys if name in it.users
                )
        pairs = [
            (name, KeyName(reference).short)
            for name, references in shared.items()
            for reference in references
            if Purpose.PAYMENTS in purposes.of(KeyName(reference))
        ]
        if not pairs:
            return None
        names, keys = (tuple(dict.fromkeys(column)) for column in zip(*pairs, strict=True))
        return say(
            "Have {names} load earlier payment files, so that a changed account is noticed from"
            " the first day: in their own window, choose HSM key profiles in the Key menu,"
            " enter the key reference {keys}, and choose Load baseline."
        ).format(names=names, keys=keys)

    def _progress(self) -> Progress:
        is_finished = isinstance(self.state.stop, FinishedStop)
        return Progress(
            self.facts,
            (),
            None if is_finished else Stage.PEOPLE,
            {Stage.PEOPLE: PartState.DONE if is_finished else PartState.CURRENT},
            (),
            (),
            self.state.stop,
            self.state.secrets.usernames,
            notes=self.flow.notes,
            changes=self.steps.rows() if self.facts.cluster_state else (),
        )

    def _position(self) -> tuple[int, int]:
        users = self.change.visitors
        user = self._step.user if self._step else None
        return users.index(user) + 1 if user in users else 1, len(users)

    def _registering_users(self) -> tuple[UserConfig, ...]:
        return () if self._record.has_ended else self.change.visitors

    def _others(self, user: UserConfig) -> tuple[UserConfig, ...]:
        del user
        return ()

    # --- Passwords and sessions ---

    def _needed_secrets(self) -> Iterator[Holder]:
        if self.flow.facts is not None:
            for step in self.steps.remaining:
                yield step.actor
                if step.kind in (ChangeStep.CREATE, ChangeStep.RESET):
                    yield step.user

    def _ask(self, user: UserConfig) -> PasswordStop | None:
        use = PasswordUse.USERS if user.role is Role.ADMIN else PasswordUse.SHARING
        return None if user in self.state.secrets else PasswordStop(user, use)

    def _ask_visit(self, step: Step) -> VisitStop | None:
        if step.user in self.state.secrets:
            return None
        kinds = {other.kind for other in self.steps.remaining if other.user == step.user}
        return VisitStop(
            step.user,
            *self._position(),
            is_new=step.kind is not ChangeStep.REGISTER,
            needs_password=True,
            registers=ChangeStep.REGISTER in kinds,
            quorum=0,
            is_password_reset=step.kind is ChangeStep.RESET,
        )

    def give_password(self, password: Secret) -> None:
        """Check a password by logging in. This also lists a crypto user's keys."""
        with (
            self.state.answering(PasswordStop) as stop,
            self.state.secrets.trying(stop.user, password),
        ):
            self._list_keys(stop.user)

    def begin_visit(self, password: Secret | None = None) -> None:
        """Accept a person's new or existing password. The next run uses it."""
        with (
            self.state.answering(VisitStop) as stop,
            self.state.secrets.trying(stop.user, password),
        ):
            if not stop.is_new:
                self._list_keys(stop.user)
                return
            with self.state.secrets.borrowed(stop.user) as new:
                require_new_password(new, stop.user.username)
            if self.state.options.is_scripted and stop.user in self.change.leaving:
                self._refuse_leavers_password(stop.user)

    def _refuse_leavers_password(self, user: UserConfig) -> None:
        """Refuse the current password as the new one. At most one login fails per change."""
        is_protected = self.change.has_executor or self.steps.has_mfa(user)
        if is_protected or _DIFFERS in self._record.done():
            return
        try:
            self._list_keys(user)
        except HsmRefusedError:
            self._record.note(done=_DIFFERS)
            return
        message = say("The leaver knows this password of {user}.").format(user=user.username)
        hint = say("Give the successor's new password for this user.")
        raise RefusedError(say("Cannot make this change"), message, hint)

    @contextmanager
    def _new_session(self, mfa: MfaLogin | None = None) -> Iterator[CoordinatorFlow]:
        """Yield a session, which ends afterwards unless it has the open token."""
        coordinator = self._coordinator = (
            mfa.coordinator if mfa else self.flow.commands.ceremonies()
        )
        try:
            if mfa is None:
                coordinator.session.open_session()
            yield coordinator
        finally:
            self._coordinator = None
            if self._token is None:
                with suppress(ApproverError):  # an error here would hide the original error
                    coordinator.session.close()

    def _log_in(
        self, coordinator: CoordinatorFlow, user: UserConfig, mfa: MfaLogin | None
    ) -> bool:
        """Log in and return True, or hand out an MFA challenge and return False."""
        if mfa:
            state = coordinator.session.complete_mfa_login(mfa.signed)
        else:
            with self.state.secrets.borrowed(user) as password:
                login = user.username, user.role, Secret(password.reveal())
                if self.steps.has_mfa(user):
                    challenge = coordinator.session.log_in_with_mfa(*login).challenge.file
                    self._hand_out(MfaLogin(coordinator, user, challenge))
                    if self.state.options.announce:
                        self.state.options.announce(_SIGN_CHALLENGE.format(user=user.username))
                    return False
                state = coordinator.session.log_in(*login)
        if user.role is Role.CRYPTO_USER:
            self._listed[user.username] = state.cluster_state.keys
            self._listers.add(user.username)
            self.flow.take_keys(user.username, state.cluster_state.keys)
        return True

    def _list_keys(self, user: UserConfig, mfa: MfaLogin | None = None) -> None:
        with self._new_session(mfa) as coordinator:
            self._log_in(coordinator, user, mfa)
        self.flow.read_facts()

    # --- The steps ---

    def _operate(self, step: Step, mfa: MfaLogin | None = None) -> None:
        """Execute a step's operation, or request its token."""
        with self._new_session(mfa) as coordinator, ExitStack() as stack:
            if not self._log_in(coordinator, step.actor, mfa):
                return
            self.flow.read_facts()
            is_stopped = self.steps.preview().stops or any(self._unanswered_objections())
            if self.steps.next != step or is_stopped:
                return  # the login has shown a change that was made elsewhere
            password = Secret("")
            if step.kind in (ChangeStep.CREATE, ChangeStep.RESET):
                password = Secret(
                    stack.enter_context(self.state.secrets.borrowed(step.user)).reveal()
                )
            try:
                operation = with_override(step.operation(password), self._override_reason)
                self._request(coordinator, operation)
            finally:
                if self._token is None:  # otherwise its ceremony wipes the password
                    password.wipe()
        if self._token is None:
            self._executed(step)

    def _request(self, coordinator: CoordinatorFlow, operation: Operation) -> None:
        coordinator.session.hsm_watch = self._watch
        state = coordinator.session.require_login()
        reason = str(self.change.title())
        if not approvals_needed(operation, state.cluster_state, state.user):
            stage = self._result = coordinator.run(operation, reason).runs[-1].stage
            self.flow.notes = (require_done(stage),)
            return
        ceremony = coordinator.request(operation, reason).ceremonies[-1]
        self._hand_out(OpenCeremony(coordinator, ceremony.id))

    def _executed(self, step: Step) -> None:
        if step.kind is ChangeStep.RESET:
            self._note_done()  # the cluster does not show a reset
        self.flow.read_facts()
        stage = self._result
        if (
            step.kind is ChangeStep.DELETE
            and isinstance(stage, Executed)
            and stage.receipt.has_warning
        ):
            self.flow.notes = self.flow.notes[1:]  # the first message is repeated below
            cluster_state = self.facts.cluster_state
            is_sound = (
                cluster_state
                and cluster_state.hsms[1:]
                and all(u.is_consistent for u in cluster_state.users)
            )
            if is_sound and not self._watch.count:  # A spare HSM may have been deleted.
                return
            hint = say("Continue the change when all HSMs are reachable.")
            raise RefusedError(say("Cannot confirm the deletion"), stage.receipt.message, hint)

    def _register(self, user: UserConfig) -> None:
        roster_file = self.flow.services.roster_file
        for new in self.change.joining:
            if new.user == user and new.person:
                roster = roster_file.load().including(user.username, user.role.value)
                roster_file.save(roster.with_person(user.user_id, new.person))
        if user in self.change.leaving:  # the account no longer belongs to that person
            successor = next(it.successor for it in self.change.lost if it.user == user)
            roster = roster_file.load()
            if not ((member := roster.member(user.user_id)) and is_coordinator(roster, member)):
                roster_file.save(roster.with_person(user.user_id, successor))
        if user.role is Role.CRYPTO_USER and not self.flow.known_keys().keys:
            self._list_keys(user)  # No owner is known who could do so before their deletion.
        self._begin_registration(user)

    def register_key(self) -> None:
        """Register the returned key, unless it is the one that was lost."""
        reply = self._token and self._token.reply
        if reply and any(
            lost.key == reply.key.fingerprint().hex() for lost in self.change.lost
        ):
            raise wrong_state_error(
                say("The token was signed with the key that is being replaced."),
                say("Create a new key, request a new token, and sign it with that key."),
            )
        if reply and (error := self._other_key_error(reply.key.fingerprint())):
            raise error
        if self._wait_for_hsm():
            raise joining_error()
        super().register_key()

    def _other_key_error(self, fingerprint: bytes) -> RefusedError | None:
        """Return an error if a user who must register the roster's key has used another."""
        user = self._step.user if self._step else None
        if user is None or LostKey.restored(user.user_id) not in self.change.lost:
            return None
        return other_key_error(self.facts.roster, user.user_id, fingerprint)

    def _renew_policy(self, step: Step) -> None:
        services = self.flow.services
        steps = self.steps
        changing = PolicyEditor(services.roster_file, services.journal, services.clock)
        leaving = [user.user_id for user in self.change.leaving]
        wanted = WantedPolicy(
            renewed_policy(services.roster_file.load(), leaving),
            steps.requester,
            str(self.change.title()),
        )
        token = changing.draft(wanted, steps.omitted(step))
        rejections = PolicyRejections(services.journal, changing.watcher)
        rejections.add_released(token, self._record.rejections())
        pending = PolicyRenewal(
            changing, self._earlier_request(token) or token, services.journal
        )
        if pending.is_rejected:
            pending = PolicyRenewal(changing, token, services.journal)
        if pending.missing:
            made_at = change_of(pending.token).made_at.isoformat()
            self._record.note(policy=pending.digest.hex(), made_at=made_at)
            self._hand_out(pending)
        else:
            self.flow.notes = (pending.finish(),)
            self.flow.read_local_facts()

    def _earlier_request(self, draft: PolicyToken) -> PolicyToken | None:
        """Return the same change as it was sent before a pause, so that its approvals count.

        Returns None if none was sent, or if it differs or has expired.
        """
        if entry := self._record.last_policy_request():
            at = datetime.fromisoformat(entry.text("made_at"))
            token = new_policy_token(
                replace(change_of(draft), made_at=at, valid_until=at + CHANGE_LIFE)
            )
            is_same = digests(token)[0].hex() == entry.text("policy")
            return token if is_same and self.state.clock() < at + CHANGE_LIFE else None
        return None

    def _remove_stale_files(self) -> None:
        """Keep an open policy change and its approvals, which do not depend on a session."""
        with suppress(ApproverError):  # the next token's request tries again
            entry = self._record.last_policy_request()
            policy_digest = b""
            ended = b""
            if entry and self._record.is_started:
                steps = self.flow.services.roster_file.load().steps
                policy_digest = bytes.fromhex(entry.text("policy"))
                ended = (
                    policy_digest
                    if any(step.digest == policy_digest for step in steps)
                    else b""
                )
            with_replies = not self.state.options.is_scripted
            remove_stale_files(
                self.flow, with_replies=with_replies, keep=policy_digest, ended=ended
            )

    @property
    def host_code(self) -> str:
        """The name of the current commands for the executor's host, for confirming them."""
        return f"{self._step.kind.value}-{self._roster_digest()}" if self._step else ""

    def _roster_digest(self) -> str:
        return sha256(dump(self.flow.services.roster_file.load())).hexdigest()[:8]

    def _host_commands(self, step: Step) -> ManualStop:
        roster_file = self.flow.services.roster_file
        connection = self.plan.target.connection
        file = self.folder / f"roster-{self._roster_digest()}.json"
        if (listings := tuple(self.steps.open_shares())) and not self._record.listings():
            self._record.note(listings=listings)
        if not file.exists():
            self._make_default_folder()
            roster_file.export(file)
        message = say(
            "Copy {file} to the executor's host and run these commands there. Give every"
            " coordinator the same roster."
        )
        connect = to_text(connection) if isinstance(connection, Embedded) else "local:"
        commands = self.steps.host_commands(step, file.name, connect)
        return ManualStop(
            SetupStep.HOST, message.format(file=str(file)), commands, is_advice=True
        )

    # --- Tokens ---

    def _exchange(self, token: TokenExchange) -> Stop | None:
        pending = token.pending
        step = self._step
        if token.check_expiry():
            self._remove_stale_files()
        stop = self._token_stop(token)
        if (
            isinstance(pending, Registration)
            or token.is_expired
            or pending.missing
            or not isinstance(stop, ApprovalsStop)
            or stop.findings
        ):
            return stop
        if isinstance(pending, MfaLogin):
            self._token = None
            token.lock.release()
            if step:
                self._operate(step, pending)
            else:
                self._list_keys(pending.user, pending)
            return None
        if isinstance(pending, OpenCeremony) and (waiting := self._wait_for_hsm()):
            return waiting
        try:
            if isinstance(pending, PolicyRenewal):
                self.flow.read_facts()  # the change is compared with the cluster's users
            if token.is_superseded:
                step = None
            else:
                self.flow.notes = (pending.finish(), *token.save_receipt())
                executed = pending.executed if isinstance(pending, OpenCeremony) else None
                self._result = executed and executed.stage
        finally:
            self.cancel_token()
        if step:
            self._executed(step)
        else:
            self.flow.read_facts()
        return None

    def _token_stop(self, token: TokenExchange) -> Stop:
        pending = token.pending
        step = self._step
        if isinstance(pending, MfaLogin):
            user = pending.user
            tally = SimpleTally(1, pending.missing)
            stop = ApprovalsStop(SetupStep.USERS, (user,), (), tally, token.view())
            return replace(stop, operation=_SIGN_CHALLENGE.format(user=user.username))
        if isinstance(pending, Registration) or step is None:
            return self._with_key_check(super()._token_stop(token))
        if isinstance(pending, PolicyRenewal):
            objections = pending.check_objections()
            remedy = remedy_of(objections)
            if not (pending.missing or remedy is Remedy.WAIT or pending.is_cleared()):
                return ReviewStop(messages_of(objections), remedy is Remedy.REASON)
            votes = pending.approvals.votes
            people = change_of(pending.token).before.people
            keys = {user.key.fingerprint() for user in self.facts.roster.members if user.key}
            users = tuple(
                UserConfig(
                    it.username, Role.ADMIN if it.role == Role.ADMIN else Role.CRYPTO_USER
                )
                for it in people
                if it.fingerprint in keys
            )
            approved = tuple(person.username for person in votes.approvers)
            tally = SimpleTally(votes.needed, votes.missing, pending.findings)
            rejections = pending.approvals.rejections
            stop = ApprovalsStop(
                SetupStep.USERS, users, approved, tally, token.view(), rejections
            )
            uncounted = tuple(person.username for person, _why in votes.refused)
            stop = replace(stop, instructions=pending.instructions(), uncounted=uncounted)
            if remedy is Remedy.WAIT:
                stop = replace(stop, findings=FinalCheck(objections=objections))
        else:
            stop = self._approvals_stop(token, pending, SetupStep.USERS)
        return replace(stop, operation=step.title, kind=step.kind)

    def _with_key_check(self, stop: Stop) -> Stop:
        if not isinstance(stop, RegistrationStop) or stop.key_fingerprint is None:
            return stop
        if stop.warning or (error := self._other_key_error(stop.key_fingerprint)) is None:
            return stop
        problem = joined(error.detail, error.hint)
        return replace(stop, warning=problem, is_other_key=True)

    def approvers(self, step: SetupStep) -> tuple[UserConfig, ...]:
        """Return the people who can approve the current step's operation."""
        del step
        return self.steps.approvers(self._step) if self._step else ()

    def findings_for_script(self, files: Files) -> tuple[bool, tuple[Sentence, ...]]:
        pending = self._token and self._token.pending
        if not isinstance(pending, PolicyRenewal):
            return super().findings_for_script(files)
        has_quorum = self.offer(files)
        objections = pending.check_objections()
        self.refusal = None
        if remedy_of(objections) is Remedy.WAIT:
            self.refusal = ObjectionError(objections)
            return False, messages_of(objections)
        if has_quorum or pending.is_rejected:
            options = self.state.options
            pending.clearance = decide(
                objections, options.override_reason, None, despite=options.despite
            )
        return has_quorum, messages_of(objections)

    def token_parcel(self) -> bytes:
        pending = self._token and self._token.pending
        if isinstance(pending, PolicyRenewal):
            return pack_with_payloads({"policy.json": pending.file}, ()).parcel
        return super().token_parcel()
