# SPDX-License-Identifier: Apache-2.0
"""The runner that carries out a set-up plan, for the window and the command line.

1. It never waits for a person. ``run`` does whatever it can and returns the next stop. Each
   stop is answered by a method, after which ``run`` continues.
2. The next step is derived from the facts, so a new runner continues where another one ended
   and repeats no change. An error remains the stop until ``retry``, which queries the cluster
   first.
3. An answer copies the secrets that it is given. The copies are wiped after their last use,
   after 15 minutes without input, and by ``pause`` and ``forget_secrets``.

An answer raises ``ApproverError`` if it fails, for example because a password is wrong. It can
then be given again. Only ``abort`` and ``note_input`` may be called while another thread uses
the runner.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from typing import cast

from approver_gui.errors import (
    ApproverError,
    HsmOutcomeUnknownError,
    RefusedError,
    UnknownHsmsError,
)
from approver_gui.features.setup import steps
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import SetupFlow, open_setup
from approver_gui.features.setup.hsm_commands import (
    quorum_cautions,
    require_enough_proved,
    require_same,
)
from approver_gui.features.setup.login import Login
from approver_gui.features.setup.plan import SetupPlan, adds_rule
from approver_gui.features.setup.running.cluster_stage import ClusterStage
from approver_gui.features.setup.running.open_token import (
    TokenExchange,
    find_late_replies,
    note_late_replies,
    remove_stale_files,
)
from approver_gui.features.setup.running.passwords import ISSUING_CA, Holder, password_advice
from approver_gui.features.setup.running.people_tokens import MfaLogin, PolicyRenewal
from approver_gui.features.setup.running.state import (
    ADMIN,
    RunOptions,
    RunState,
    hsm_count,
    owner_of,
    planned_facts,
    planned_views,
    unfinished_step,
    visitors,
)
from approver_gui.features.setup.running.stops import (
    ApprovalsStop,
    EarlierClusterStop,
    FinishedStop,
    HostStop,
    KeyStop,
    ManualStop,
    PartState,
    PasswordStop,
    PasswordUse,
    Progress,
    RaiseQuorumStop,
    RegistrationStop,
    SignElsewhereStop,
    Stop,
    VisitStop,
    WaitingStop,
)
from approver_gui.features.setup.signed_steps import (
    OpenCeremony,
    Registration,
    UserQuorumChange,
    pick_registration_files,
    signed_files_of,
    token_digests,
)
from approver_gui.features.setup.steps import SetupStep, StepStatus, StepView
from approver_gui.filesystem import make_public_folder
from approver_gui.flows.approving.code_exchange import CodeContent
from approver_gui.flows.ceremony.execution.final_check import FinalCheck
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.ceremony.operations.admin import require_new_password
from approver_gui.flows.ceremony.operations.key_purposes import record_purpose
from approver_gui.flows.ceremony.operations.kinds import key_cautions
from approver_gui.flows.ceremony.sheets import answer_files, answered, pack_tokens
from approver_gui.flows.cluster.missed_hsms import IF_GONE, without_advice
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.exchange.watched_folder import FileKinds, Files
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import Clearance, decide, messages_of, rejection_message
from approver_gui.flows.people.key_doubts import KeyDoubt, confirm_key, disown_key
from approver_gui.flows.people.policy import has_rules
from approver_gui.flows.people.roster_check import check_roster
from approver_gui.flows.user_files import read_file, writing
from approver_gui.hsm.types import Role
from approver_gui.keys.team.loose_signatures import read_signatures
from approver_gui.keys.team.quorum import quorum_of
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import Sentence, say
from approver_gui.tokens.documents import may_be_rejection

POLLS_PER_QUERY = 5
"""The number of calls to ``poll`` between two checks of AWS or of other windows' changes."""
_MOST_ATTEMPTS = 3
"""The number of actions in a row that may leave a step unchanged."""
_BEFORE_BACKUP = (SetupStep.CLUSTER, SetupStep.PAPERS, SetupStep.VERIFY, SetupStep.AUTHORITY)
_AFTER_BACKUP = (SetupStep.INITIALISE, SetupStep.HOST, SetupStep.ACTIVATE)
_AFTER_HSMS = tuple(SetupStep)[tuple(SetupStep).index(SetupStep.USERS) :]


class SetupRunner:
    """The set-up of one cluster according to a plan. Creating it changes nothing.

    ``save_plan`` is called when AWS has assigned the cluster's ID, before any HSM is added.
    """

    def __init__(
        self,
        plan: SetupPlan,
        dependencies: SetupDependencies,
        save_plan: Callable[[SetupPlan], None],
        options: RunOptions | None = None,
        flow: SetupFlow | None = None,
    ) -> None:
        self._dependencies = dependencies
        self.flow = flow or open_setup(
            plan.target, replace(dependencies, elevate=plan.host.prefix)
        )
        self.state = RunState(plan, self.flow, options or RunOptions())
        self.cluster = ClusterStage(self.state, save_plan)  # Its methods answer its stops.
        self.progress: Progress | None = None  # the last value that was returned
        self.folder = plan.registrations  # the folder to which tokens are saved
        self._token: TokenExchange | None = None
        self.refusal: RefusedError | None = None  # why a token with its quorum is waiting
        self._chosen: UserConfig | None = None
        self._attempts: Counter[object] = Counter()
        self._polls = 0
        self._has_reached_people = False  # by beginning a step for users or keys
        self._late_replies = ReplyCollector()
        self._steps: Mapping[SetupStep, Callable[[StepView], Stop | None]] = {
            SetupStep.CLUSTER: self.cluster.create,
            SetupStep.PAPERS: self.cluster.fetch_certificates,
            SetupStep.VERIFY: self.cluster.verify,
            SetupStep.AUTHORITY: self.cluster.choose_authority,
            SetupStep.SIGN: self.cluster.sign,
            SetupStep.INITIALISE: self.cluster.offer_initialisation,
            SetupStep.HOST: self.cluster.configure_host,
            SetupStep.ACTIVATE: self.cluster.activate,
            SetupStep.USERS: self._visit,
            SetupStep.REGISTER: self._visit,
            SetupStep.QUORUM: self._quorum,
            SetupStep.KEY: self._key,
            SetupStep.REHEARSE: self._test_signature,
        }

    @property
    def plan(self) -> SetupPlan:
        return self.state.plan

    @property
    def facts(self) -> SetupFacts:
        return self.state.facts

    # --- Running and pausing ---

    def refresh(self) -> Progress:
        """Query the cluster without changing anything, and return the progress."""
        self.flow.read_facts()
        self._find_late_replies()
        if self.state.stop is None or isinstance(self.state.stop, FinishedStop):
            self.state.stop = self._finished() if self._is_finished() else None
        return self._report()

    def run(self) -> Progress:
        """Do everything that needs no person, and return the progress with the next stop."""
        stop: Stop | None = self.state.failure
        try:
            if stop is None:
                self._refresh()
            while stop is None:
                stop = self.advance()
            if self._token is None:
                self._remove_stale_files()
        except ApproverError as error:
            self.cancel_token()
            stop = self.state.fail(error)
            if not isinstance(error, HsmOutcomeUnknownError):
                self._remove_stale_files()
        self.state.stop = stop
        self.state.is_answered = False
        return self._report()

    def _refresh(self) -> None:
        """Query the cluster if the set-up was paused or is waiting for an external change."""
        if self.state.stop is None:
            self.state.secrets.note_input()
            self.flow.read_facts()
        elif isinstance(self.state.stop, WaitingStop | ManualStop | EarlierClusterStop) or (
            isinstance(self.state.stop, HostStop) and not self.state.is_answered
        ):
            self.flow.read_facts()

    def advance(self) -> Stop | None:
        """Take one action and return None, or return the next stop.

        Unlike :meth:`run`, this raises errors and relies on the latest known facts.
        """
        if self.state.secrets.is_idle:
            self._wipe()
        try:
            self._find_late_replies()
            stop = self._advance()
        finally:
            self.state.secrets.keep_only(tuple(self._needed_secrets()))
        if stop is not None:
            self.state.stop = stop
            self._attempts.clear()
        return stop

    def _find_late_replies(self) -> bool:
        """Return whether a new file in the tokens' folder has put a registered key in doubt."""
        self._late_replies.follow(self.folder, FileKinds.REPLIES)
        has_new = bool(self._late_replies.poll().files)
        return has_new and find_late_replies(self.flow, self.folder)

    def _advance(self) -> Stop | None:
        if self._token:
            return self._exchange(self._token)
        if isinstance(error := self.facts.cli_error, UnknownHsmsError):
            raise error
        self.cluster.prepare()
        view = self.state.next_view()
        if self.facts.is_activated and (state := self.facts.cluster_state):
            roster = (
                self.flow.services.roster_file.load()
            )  # the facts do not report a missing roster
            if view:
                check_roster(roster, state.users).require()
        if self.facts.key and (view is None or view.step is SetupStep.REHEARSE):
            record_purpose(
                self.flow.services.journal, self.facts.key.reference, self.plan.purpose
            )
        if view is None:
            return self._finished()
        attempt = (view, hsm_count(self.facts))
        self._attempts[attempt] += 1
        if self._attempts[attempt] > _MOST_ATTEMPTS:
            self._attempts.clear()
            raise unfinished_step(view)
        if view.step not in _BEFORE_BACKUP and self.cluster.has_other_issuer():
            return self.cluster.choose_authority(view)
        if view.step in _AFTER_BACKUP and (backup := self.cluster.offer_backup()):
            return backup
        if view.step in _AFTER_HSMS and not self.state.has_its_hsms():
            return self.cluster.add_further_hsms()
        self._has_reached_people |= view.step in _AFTER_HSMS
        advice = self.cluster.configure_all_hsms() if view.step in _AFTER_HSMS else None
        return advice or self._steps[view.step](view)

    def poll(self) -> Progress:
        """Check for returned files, expired tokens and secrets, and the end of a wait.

        Call this about once a second. It does nothing while the set-up is paused.
        """
        stop = self.state.stop
        token = self._token
        if stop is None:
            return self.progress or self.refresh()
        is_due = self.state.is_answered or (self.state.secrets.is_idle and self._wipe())
        is_due = self._find_late_replies() or is_due
        self._polls += 1
        if isinstance(stop, WaitingStop):
            is_due = is_due or self._polls % POLLS_PER_QUERY == 0
        elif isinstance(stop, SignElsewhereStop):
            is_due = self.cluster.look_for_signed(stop, self.folder) or is_due
        elif token:
            try:
                if self._polls % POLLS_PER_QUERY == 0 and token.is_superseded:
                    self._discard_token()
                else:
                    token.scan()
            except ApproverError as error:
                self.cancel_token()
                self.state.fail(error)
            is_changed = self.state.clock() >= token.expires_at and not token.is_expired
            is_due = is_due or is_changed or not self._token or self._token_stop(token) != stop
        return self.run() if is_due or self.progress is None else self.progress

    def retry(self) -> None:
        """Dismiss an error. The next run queries the cluster before it changes anything."""
        self.state.failure = self.state.stop = None

    def acknowledge_advice(self) -> None:
        """Continue after the user has seen a command whose result cannot be checked."""
        with self.state.answering(ManualStop):
            self.cluster.note_advice()

    def confirm_same_cluster(self, former_id: str) -> None:
        """Answer ``SetupFacts.id_question``: the recorded cluster now has the plan's ID."""
        self.flow.notes = (*self.flow.confirm_same_cluster(former_id), *self._restore_advice())
        self.retry()

    def confirm_separate_cluster(self) -> None:
        """Answer ``SetupFacts.id_question``. Fails if the host reaches the old cluster."""
        self.flow.may_switch_cluster = True
        try:
            error = self.flow.read_facts().cli_error
        finally:
            self.flow.may_switch_cluster = False
        if error:
            raise error
        self.retry()

    def pause(self) -> Progress:
        """Cancel the open token, remove its files and wipe all secrets."""
        had_token = self._token is not None
        self.close()
        if had_token:
            self.flow.read_facts()
        if self._is_finished():
            self.state.stop = self._finished()
        return self._report()

    def close(self) -> None:
        """Pause without querying the cluster."""
        self._wipe()
        if self._token:
            self.cancel_token()
            self._remove_stale_files()
        self.state.stop = self.state.failure = self._chosen = None

    def forget_secrets(self) -> Progress:
        """Wipe all secrets. They are asked for again when they are needed."""
        self._wipe()
        return self._report() if self.state.stop is None else self.run()

    def note_input(self) -> None:
        """Restart the time after which secrets are wiped, unless it has already run out."""
        if not self.state.secrets.is_idle:
            self.state.secrets.note_input()

    def prepare_answer(self) -> None:
        """Wipe the passwords whose time ran out since the last poll, and restart the time."""
        if self.state.secrets.is_idle:
            self.state.secrets.keep_only()
        self.state.secrets.note_input()

    def abort(self) -> None:
        """Abort the call that is waiting for the cluster or its host."""
        self.flow.abort()
        if token := self._token:
            token.pending.abort()

    def _report(self) -> Progress:
        self.progress = self._progress()
        return self.progress

    def _progress(self) -> Progress:
        return self.state.progress()

    def _is_finished(self) -> bool:
        return self.state.next_view() is None

    def _finished(self) -> FinishedStop:
        warnings = [view.warning for view in planned_views(self.plan, self.facts)]
        if planned_facts(self.plan, self.facts).has_restore_warnings:
            warnings += (advice := self._restore_advice())
            self.flow.notes = tuple(it for it in self.flow.notes if it not in advice)
        unique = dict.fromkeys(filter(None, warnings))
        return FinishedStop((*unique, *self._missed_hsms()), self.password_advice())

    def password_advice(self) -> Sentence | None:
        """Return whose passwords to change, unless an earlier run finished the set-up."""
        if not self._has_reached_people:
            return None
        return password_advice(self.plan, self.flow.entries())

    def _restore_advice(self) -> tuple[Sentence, ...]:
        change = self.flow.id_change
        return (
            tuple(change.warnings(has_executor=bool(self.plan.has_executor))) if change else ()
        )

    def _missed_hsms(self) -> tuple[Sentence, ...]:
        self.flow.missed_hsms.confirm(self.facts.cluster_state)
        warnings = self.flow.missed_hsms.warnings()
        self.flow.notes = tuple(
            it for it in self.flow.notes if without_advice(it) not in warnings
        )
        return (*warnings, IF_GONE) if warnings else ()

    # --- Secrets ---

    def _wipe(self) -> bool:
        """Wipe all secrets, including a recovery code. Return whether there were any."""
        had_code = self.cluster.recovery_stop is not None
        had_secrets = self.state.secrets.keep_only()
        self.cluster.discard_backup()
        return had_secrets or had_code

    def _needed_secrets(self) -> Iterator[Holder]:
        if self.flow.facts is None:
            return
        facts = replace(self.facts, cluster_config=self.plan.cluster_config)
        ahead = {view.step for view in planned_views(self.plan, facts) if not view.is_finished}
        if ISSUING_CA in self.state.secrets and (
            SetupStep.SIGN in ahead or self.state.backup_state() is PartState.LATER
        ):
            yield ISSUING_CA
        if ahead & {SetupStep.USERS, SetupStep.QUORUM}:
            yield ADMIN
        if ahead & {SetupStep.KEY, SetupStep.REHEARSE}:
            yield owner_of(self.plan.cluster_config)
        yield from facts.unregistered()

    @contextmanager
    def _login(self, user: UserConfig) -> Iterator[Login]:
        with self.state.secrets.borrowed(user) as password:
            yield Login(user.username, user.role, password)

    def give_password(self, password: Secret) -> None:
        """Activate the cluster with a new password, or check an existing one by logging in."""
        with (
            self.state.answering(PasswordStop) as stop,
            self.state.secrets.trying(stop.user, password),
            self._login(stop.user) as login,
        ):
            if stop.is_new and not self.flow.read_facts().is_activated:
                require_new_password(login.password, login.username)
                self.flow.activate(login.password)
            else:
                self.flow.commands.check_login(login)

    # --- Visits ---

    def _visit(self, view: StepView) -> Stop | None:
        facts = self.facts
        waiting = self.state.waiting_people()
        if view.status is StepStatus.STOPPED:
            waiting = tuple(
                user for user in waiting if facts.user(user) and self._is_missing(user)
            )
        if not waiting:
            raise unfinished_step(view)
        if self.state.options.creates_users_first:
            waiting = facts.lacking() or facts.unregistered()
        user = self._chosen if self._chosen and self._chosen in waiting else waiting[0]
        is_new = self._is_missing(user)
        if is_new and ADMIN not in self.state.secrets:
            return PasswordStop(ADMIN, PasswordUse.USERS)
        config = self.plan.cluster_config
        key = self.plan.cluster_config.key
        quorum = config.admin_quorum if user.role is Role.ADMIN else key and key.use
        return VisitStop(
            user,
            *self._position(),
            is_new=is_new,
            needs_password=is_new or user not in self.state.secrets,
            registers=user in config.to_register
            and not (is_new and self.state.options.creates_users_first),
            quorum=quorum or 0,
            others=self._others(user),
        )

    def _is_missing(self, user: UserConfig) -> bool:
        """Return whether a user must be created, because at least one HSM lacks it."""
        listed = self.facts.user(user)
        return listed is None or listed.is_repaired_by_repeating

    def _position(self) -> tuple[int, int]:
        """Return the number of the current visit and the number of all visits."""
        count = len(visitors(self.plan.cluster_config))
        return min(count - len(self.state.waiting_people()) + 1, count), count

    def _others(self, user: UserConfig) -> tuple[UserConfig, ...]:
        return tuple(other for other in self.state.waiting_people() if other != user)

    def choose_person(self, user: UserConfig) -> None:
        """Continue with another person, discarding the current token and password."""
        with self.state.answering(object) as stop:
            if isinstance(stop, VisitStop | RegistrationStop) and stop.user not in (
                user,
                ADMIN,
            ):
                self.state.secrets.forget(stop.user)
            if isinstance(stop, RegistrationStop):
                self._discard_token()
            self._chosen = user

    def begin_visit(self, password: Secret | None = None) -> None:
        """Create the user if necessary, then log in and save their registration token."""
        with (
            self.state.answering(VisitStop) as stop,
            self.state.secrets.trying(stop.user, password),
        ):
            user = self._chosen = stop.user
            if self._token:
                return
            self.flow.read_facts()  # another window may have created the user
            if self._is_missing(user):
                with self.state.secrets.borrowed(user) as new, self._login(ADMIN) as admin:
                    require_new_password(new, user.username)
                    self.flow.create_user(admin, user, new)
            if stop.registers and user in self.facts.unregistered():
                self._begin_registration(user)
            else:
                self._chosen = None

    def _begin_registration(self, user: UserConfig) -> None:
        with self._login(user) as login:
            self._hand_out(self.flow.begin_registration(login))

    def register_key(self) -> None:
        """Register the returned key, once the person has compared its words."""
        with self.state.answering(RegistrationStop):
            token = self._token
            if token is None or token.check_expiry() or token.is_expired:
                raise wrong_state_error(
                    say("Its session has ended, so its token is no longer valid."),
                    say("Start the registration again, and have the new token signed."),
                )
            if token.reply is None:
                raise wrong_state_error(
                    say("The signed file and the public key are missing."),
                    say("Have the token signed, and provide both files."),
                )
            if token.is_superseded:
                self._discard_token()
                return
            token.scan(read_all=True)  # a second key may have answered since the last poll
            if isinstance(token.pending, Registration) and (conflict := token.pending.conflict):
                raise conflict
            try:
                self.flow.finish_registration(token.reply.signed_file, token.reply.key.pem())
            finally:
                self.cancel_token()
            self._chosen = None

    def confirm_key(self, doubt: KeyDoubt) -> None:
        """End a doubt, once the user has found the key's words on their own computer."""
        confirm_key(self.flow.services.journal, doubt)
        if doubt.is_disowned:
            self._discard_token()
        self.flow.read_local_facts()

    def register_again(self, doubt: KeyDoubt) -> None:
        """Cancel the open token, and continue with a new registration for a key's user."""
        users = {user.user_id: user for user in self._registering_users()}
        disown_key(
            self.flow.services.journal, self.flow.services.roster_file.load(), doubt, users
        )
        self._discard_token()
        self._chosen = users[doubt.user]
        self.flow.notes = ()
        self.retry()

    def _registering_users(self) -> Iterable[UserConfig]:
        return self.plan.cluster_config.to_register

    # --- Tokens ---

    def _hand_out(
        self, pending: Registration | OpenCeremony | PolicyRenewal | MfaLogin
    ) -> None:
        try:
            self._token = TokenExchange(
                pending,
                self.flow,
                self.folder,
                self._dependencies.drives,
                removes_replies=not self.state.options.is_scripted,
            )
            self._make_default_folder()
            self._token.save(self.folder)
        except BaseException:
            self._token = None
            with suppress(ApproverError):  # an error here would hide the original error
                pending.cancel()
            raise

    def _make_default_folder(self) -> None:
        """Create the tokens' folder only if it is the plan's, so never a missing drive."""
        if self.folder == self.plan.registrations:
            with writing(self.folder):
                make_public_folder(self.folder)

    def _exchange(self, token: TokenExchange) -> Stop | None:
        pending = token.pending
        if token.check_expiry():
            self._remove_stale_files()
        if not isinstance(pending, OpenCeremony) or token.is_expired:
            return self._token_stop(token)
        stop = self._token_stop(token)
        if pending.missing or (isinstance(stop, ApprovalsStop) and stop.findings):
            return stop
        try:
            if token.is_superseded:
                token.cancel()
            elif isinstance(pending, UserQuorumChange):
                self.flow.finish_user_value()
                self.flow.notes += token.save_receipt()
                return None
            else:
                self.flow.notes = (pending.finish(), *token.save_receipt())
        finally:
            self.cancel_token()
        self.flow.read_facts()
        return None

    def _token_stop(self, token: TokenExchange) -> Stop:
        pending = token.pending
        if isinstance(pending, Registration):
            user = UserConfig(pending.username, pending.role)
            key = token.reply and token.reply.key
            return RegistrationStop(
                user,
                *self._position(),
                token.view(),
                key.fingerprint() if key else None,
                pending.doubts(key) if key else None,
                self._others(user),
                has_conflict=pending.conflict is not None,
            )
        step = SetupStep.QUORUM if isinstance(pending, UserQuorumChange) else SetupStep.REHEARSE
        return self._approvals_stop(token, cast("OpenCeremony", pending), step)

    def _approvals_stop(
        self, token: TokenExchange, pending: OpenCeremony, step: SetupStep
    ) -> ApprovalsStop:
        tally = pending.ceremony.tally
        approved = tuple(vote.voter.username for vote in tally.votes)
        findings = self._unless_cleared(token.final_check(), pending)
        users = self.approvers(step)
        rejections = pending.ceremony.verified_rejections
        tally = replace(tally, findings=(*tally.findings, *pending.unusable_files.values()))
        return ApprovalsStop(step, users, approved, tally, token.view(), rejections, findings)

    def _unless_cleared(
        self, check: FinalCheck | None, pending: OpenCeremony
    ) -> FinalCheck | None:
        """Return a final check if its objections keep the token waiting, otherwise None."""
        self.refusal = None
        if self.state.options.is_scripted:
            options = self.state.options
            pending.clearance = decide(
                (), options.override_reason, None, despite=options.despite
            )
        try:
            pending.clearance.renew(check.objections if check else ())
        except RefusedError as error:
            self.refusal = error
            return check
        return None

    def execute_anyway(self, clearance: Clearance) -> None:
        """Let the operation run despite the objections that a person has confirmed."""
        with self.state.answering(ApprovalsStop):
            self._open_ceremony().clearance = clearance

    def approvers(self, step: SetupStep) -> tuple[UserConfig, ...]:
        """Return the people who can approve the admin quorum or the test signature."""
        if step is SetupStep.QUORUM:
            return self.facts.proved()
        key = self.plan.cluster_config.key
        named = {it.name for it in key.quorum(self.facts.team).candidates} if key else ()
        return tuple(
            user for user in self.plan.cluster_config.crypto_users if user.username in named
        )

    def use_folder(self, folder: Path) -> None:
        """Save tokens to this folder from now on, including the open one."""
        self.folder = folder
        if self._token:
            self._token.save(folder)

    def add_files(self, paths: Sequence[Path]) -> None:
        """Accept signed files that were not returned to the token's folder.

        Raises an error that explains why, if the files do not answer the open token.
        """
        if self._token:
            self._token.read_also({path.parent for path in paths})
        self._add(tuple((path.name, read_file(path, MAX_FILE_BYTES)) for path in paths))

    def token_parcel(self) -> bytes:
        """Return the open token and the files that accompany it, packed for QR codes."""
        return pack_tokens([self._open_ceremony().ceremony]).parcel

    def add_scanned(self, content: CodeContent) -> None:
        """Accept the signatures or files from an approver's QR code; see :meth:`add_files`."""
        files = tuple(content.files.items())
        for part in content.answer.parts if content.answer else ():
            files += answer_files(part, answered(part, [self._open_ceremony().ceremony]))
        self._add(files)

    def _open_ceremony(self) -> OpenCeremony:
        token = self._token
        if token is None or token.is_expired or not isinstance(token.pending, OpenCeremony):
            raise wrong_state_error(
                say("No approvals are being collected."), say("Start it again.")
            )
        return token.pending

    def _add(self, files: Files) -> None:
        with self.state.answering(object):
            is_late = note_late_replies(self.flow, files)
            if self.offer(files) or is_late or self._token is None:
                return
            pending = self._token.pending
            if isinstance(pending, MfaLogin) and not self._token.is_expired:
                for _name, data in files:
                    pending.check(data)
            elif not isinstance(pending, Registration):
                is_reply = any(may_be_rejection(data) for _name, data in files)
                if isinstance(pending, PolicyRenewal | MfaLogin):
                    is_reply |= any(
                        token_digests(data) == pending.digest for _name, data in files
                    )
                else:
                    loose = {name for name, data in files if read_signatures(data)}
                    is_reply |= bool(signed_files_of(pending.ceremony.original, files))
                    is_reply |= any(name in loose for name, _file in pending.ceremony.files)
                    is_reply |= any(name in pending.unusable_files for name, _data in files)
                if not is_reply:
                    raise wrong_state_error(
                        say("These files do not approve the open token."),
                        say("Choose the files that were saved after signing this token."),
                    )
            elif len(files) > 1:  # otherwise the second file may still follow
                pending.check(*pick_registration_files(files))

    def offer(self, files: Files) -> bool:
        """Accept the files that answer the open token, and return whether it has enough."""
        token = self._token
        if token is None:
            return False
        token.add(files)
        if isinstance(token.pending, Registration):
            return token.reply is not None
        return not token.pending.missing

    def findings_for_script(self, files: Files) -> tuple[bool, tuple[Sentence, ...]]:
        """Accept files, and return whether the operation can run and what must be reported.

        Raises RefusedError if a rejection blocks the operation.
        """
        has_quorum = self.offer(files)
        token = self._token
        self.refusal = None
        if token is None or token.is_expired or not isinstance(token.pending, OpenCeremony):
            return has_quorum, ()
        pending = token.pending
        check = token.final_check()
        self._unless_cleared(check, pending)
        pending.require_unblocked()
        rejections = map(rejection_message, pending.ceremony.verified_rejections)
        unusable = (finding.words for finding in pending.unusable_files.values())
        messages = [*rejections, *unusable, *messages_of(check.objections if check else ())]
        if self.refusal:
            messages.append(self.refusal.hint)
        return has_quorum and not self.refusal, tuple(dict.fromkeys(messages))

    def replace_token(self) -> None:
        """Cancel the open or expired token. A new one is requested if the password is known."""
        with self.state.answering(object) as stop:
            self._discard_token()
            if isinstance(stop, RegistrationStop):
                self._chosen = stop.user
                if stop.user in self.state.secrets and stop.user in self.facts.unregistered():
                    self._begin_registration(stop.user)

    def cancel_token(self) -> None:
        """End the open token's session, if there is one. Its files are not removed."""
        token, self._token = self._token, None
        if token:
            token.cancel()

    def _discard_token(self) -> None:
        self.cancel_token()
        self._remove_stale_files()
        self.flow.read_facts()

    def _remove_stale_files(self) -> None:
        with suppress(ApproverError):  # the next token's request tries again
            remove_stale_files(self.flow, with_replies=not self.state.options.is_scripted)

    # --- The admin quorum, the key and the test signature ---

    def _quorum(self, view: StepView) -> Stop | None:
        facts = self.facts
        value = self.plan.cluster_config.admin_quorum
        if view.status is StepStatus.STOPPED or value is None or facts.cluster_state is None:
            raise unfinished_step(view)
        evidence = facts.cluster_state, facts.roster, facts.noted.keys_sent, value
        require_enough_proved(*evidence)
        if ADMIN not in self.state.secrets:
            return PasswordStop(ADMIN, PasswordUse.QUORUM)
        if self.state.confirms and not self.flow.needs_user_value:
            return RaiseQuorumStop(value, facts.proved(), quorum_cautions(*evidence))
        with self._login(ADMIN) as admin:
            if self.flow.needs_user_value:
                self._hand_out(self.flow.begin_user_value(admin))
            else:
                self.flow.set_quorum_values(admin)
        return None

    def raise_quorum(self) -> None:
        """Raise the ``quorum`` service's value. The admins then approve the ``user`` value."""
        with self.state.answering(RaiseQuorumStop), self._login(ADMIN) as admin:
            self.flow.set_quorum_values(admin)

    def _key(self, view: StepView) -> Stop | None:
        key = self.plan.cluster_config.key
        owner = owner_of(self.plan.cluster_config)
        if key is None or self.facts.after_restore.missing_key:
            raise unfinished_step(view)
        # The policy comes first, so that an interruption cannot leave a key without it.
        is_first = self.facts.key is None and not has_rules(self.facts.roster)
        is_missing = adds_rule(self.plan.policy, self.plan.coordinators, self.facts.roster)
        if is_missing or (is_first and self.plan.rejection_blocks):
            self.flow.create_policy(self.plan.policy, self.plan.coordinators)
        if steps.view(self.facts, SetupStep.KEY).is_finished:
            return None
        if owner not in self.state.secrets:
            return PasswordStop(owner, PasswordUse.KEY)
        with self._login(owner) as login:
            if self.state.confirms and (
                self.state.options.is_scripted
                or isinstance(self.state.stop, KeyStop)
                or self.flow.commands.find_key(login, key.label) is None
            ):
                team = self.facts.team
                return KeyStop(key, key.quorum(team).votes, key_cautions(key, team))
            self.flow.make_key(login)  # an existing key is compared with the plan
        return None

    def find_planned_key(self, password: Secret) -> None:
        """List the owner's keys, and accept the plan's key if only its people must change."""
        plan = self.plan
        config = self.plan.cluster_config.key
        owner = owner_of(plan.cluster_config)
        self.state.secrets.note_input()
        with self.state.secrets.trying(owner, password), self._login(owner) as login:
            found = config and self.flow.commands.find_key(login, config.label)
        if config and found:
            shares = found.private.shared_with
            require_same(replace(config, share_with=shares), found.private)
            if plan.leaving or plan.lost_keys or {*shares} != {*config.share_with}:
                self.flow.record_key(config, found)

    def generate_key(self) -> None:
        with (
            self.state.answering(KeyStop),
            self._login(owner_of(self.plan.cluster_config)) as owner,
        ):
            self.flow.make_key(owner)

    def _test_signature(self, view: StepView) -> Stop | None:
        key = self.plan.cluster_config.key
        owner = owner_of(self.plan.cluster_config)
        if key is None:
            raise unfinished_step(view)
        if self.flow.read_local_facts().rehearsed:  # by another window
            return None
        team = replace(self.facts.team, needs_keys=True)
        if (
            key.use > 1
            and quorum_of(replace(key.cluster_quorum, value=key.use), team).spare < 0
        ):
            raise wrong_state_error(
                say("This computer knows too few of the approvers' keys to count approvals."),
                say("Import the roster or their public keys on the Team tab, then continue."),
            )
        if owner not in self.state.secrets:
            return PasswordStop(owner, PasswordUse.TEST_SIGNATURE)
        with self._login(owner) as login:
            begun = self.flow.begin_first_signature(login, key.kind)
        if isinstance(begun, OpenCeremony):
            self._hand_out(begun)
        else:
            self.flow.read_facts()
        return None
