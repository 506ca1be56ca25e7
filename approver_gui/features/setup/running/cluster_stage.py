# SPDX-License-Identifier: Apache-2.0
"""The first stage of a running set-up: from creating the cluster to adding its last HSM.

Each step returns the stop that it has reached, or None if it has made progress.
"""

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from itertools import count
from pathlib import Path

from approver_gui.cluster import reading
from approver_gui.cluster.port import (
    AwsClusterState,
    CertificateRole,
    ClusterDescription,
    RootOwner,
)
from approver_gui.errors import (
    ApproverError,
    HsmRefusedError,
    HsmUnreachableError,
    RefusedError,
)
from approver_gui.features.setup import aws_commands
from approver_gui.features.setup.action_base import cluster_lock
from approver_gui.features.setup.authority_management import free_backup_path
from approver_gui.features.setup.cluster.authority import Subject
from approver_gui.features.setup.cluster.certificates import KNOWN_ROOTS, ROOT_FILE_NAMES
from approver_gui.features.setup.cluster_actions import (
    DEFAULT_LIMITS,
    LISTED_BY,
    awaits_activation,
    timeout_error,
)
from approver_gui.features.setup.config import MAX_PLAN_REASON_CHARACTERS
from approver_gui.features.setup.config_actions import security_group_note
from approver_gui.features.setup.facts import (
    CertificateFile,
    ControlPlaneKind,
    InitialisationAttempt,
)
from approver_gui.features.setup.host import REMOVE_CLUSTER_FIRST
from approver_gui.features.setup.plan import DEFAULT_COMMON_NAME, SetupPlan
from approver_gui.features.setup.running.passwords import ISSUING_CA
from approver_gui.features.setup.running.state import (
    ADMIN,
    RunState,
    is_changing,
    unfinished_step,
)
from approver_gui.features.setup.running.stops import (
    AwsWork,
    BackupStop,
    EarlierClusterStop,
    FilesStop,
    HostStop,
    InitialiseStop,
    IssuerStop,
    ManualStop,
    PartState,
    PassphraseStop,
    PasswordStop,
    PasswordUse,
    RecoveryCodeStop,
    SignElsewhereStop,
    Stop,
    UnknownRootStop,
    WaitingStop,
    WarningsStop,
)
from approver_gui.features.setup.steps import SetupStep, StepStatus, StepView
from approver_gui.filesystem import make_private_folder
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.cluster.aws_cli import AwsLocation
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.user_files import names_in, read_file, writing
from approver_gui.journal import Entry, JournalEvent, Task, TaskOutcome, task_event
from approver_gui.keys.passphrase import require_usable
from approver_gui.keys.sealed import require_written_down
from approver_gui.keys.store import Protection
from approver_gui.parsing.file_types import fitting
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, joined, say

_UNKNOWN_ROOT = "C4"
_REQUESTED = task_event(Task.CLUSTER_CREATION, TaskOutcome.BEGUN)
_REFUSED = task_event(Task.CLUSTER_CREATION, TaskOutcome.REFUSED)
_HSM_REQUESTED = task_event(Task.HSM_CREATION, TaskOutcome.BEGUN)
_HOST_BEGUN = task_event(Task.HOST_PREPARATION, TaskOutcome.BEGUN)
_CLOCK_SKEW = timedelta(minutes=5)
"""The largest difference between this computer's clock and AWS's that AWS accepts."""
_USUAL_LAG = timedelta(minutes=2)  # of AWS's reported state after a change
_CREATION_LOCK = ".creation"


class ClusterStage:
    """The steps and answers of the cluster stage."""

    def __init__(self, state: RunState, save_plan: Callable[[SetupPlan], None]) -> None:
        self._state = state
        self._flow = state.flow
        self._save_plan = save_plan
        self._dismissed_request = 0  # the journal entry of the last request to disregard
        self._requested_hsms: set[str] = set()
        self._advised_addresses: tuple[str, ...] = ()  # those of the acknowledged advice
        self.recovery_stop: RecoveryCodeStop | None = None
        self._saved_csr: Path | None = None
        self._signed_problem: ApproverError | None = None
        self._signed_seen: tuple[bytes, ...] = ()

    def prepare(self) -> None:
        """Save a new cluster ID and the plan's configuration, and trust the plan's roots."""
        if self._flow.target != self._state.plan.target:
            plan = replace(self._state.plan, target=self._flow.target)
            self._save_plan(plan)
            self._state.plan = plan
        if not self._state.facts.cluster_id:
            return
        if self._state.facts.cluster_config != self._state.plan.cluster_config:
            self._flow.save_config(self._state.plan.cluster_config)
        if self._state.facts.is_initialised and not self._state.facts.stops:
            return
        stated = {own.root: own.fingerprint for own in self._state.plan.roots}
        is_created_here = any(
            event == JournalEvent.CLUSTER_CREATED
            for *_, event in self._state.facts.noted.events
        )
        trusts_own = self._state.plan.target.is_rehearsal and (
            is_created_here or not self._state.options.is_scripted
        )
        for root, certificate in self._root_files().items():
            trusted = stated.get(root) or (certificate.fingerprint if trusts_own else None)
            if (
                trusted
                and (root.value, trusted.hex()) not in self._state.facts.noted.confirmed_roots
            ):
                self._flow.confirm_root(root, trusted.hex())

    # --- The cluster and its HSMs ---

    def create(self, view: StepView) -> Stop | None:
        facts = self._state.facts
        if view.status is StepStatus.STOPPED:
            raise facts.aws_error or unfinished_step(view)
        if facts.described is None:
            return self._create_cluster()
        if facts.described.hsms or is_changing(facts.described):
            work = AwsWork.FIRST_HSM if facts.described.hsms else AwsWork.CLUSTER
            return self.wait_for_aws(work, facts.described)
        if not self._state.wanted_hsms:
            return ManualStop(view.step, view.missing or view.title)
        return self._add_hsm(1, AwsWork.FIRST_HSM)

    def _create_cluster(self) -> Stop | None:
        flow = self._flow
        connection = self._state.plan.target.connection
        with cluster_lock(flow, _CREATION_LOCK):
            if isinstance(connection, Embedded):
                if flow.read_facts().cluster_id:
                    return None
                with writing(connection.state_file):
                    if not connection.state_file.parent.exists():
                        make_private_folder(connection.state_file.parent)
            elif earlier := self._earlier_cluster():
                return earlier
            self._announce(say("Creating the cluster."))
            flow.create_cluster(self._state.plan.new_cluster())
        return None

    def _creation_events(self) -> list[Entry]:
        events = self._flow.services.journal.find(
            _REQUESTED, _REFUSED, JournalEvent.CLUSTER_CREATED
        )
        return [
            entry for entry in events if {*entry.texts("subnets")} & {*self._state.plan.subnets}
        ]

    def _earlier_cluster(self) -> EarlierClusterStop | None:
        """Return a stop if an earlier request may already have created the plan's cluster."""
        events = self._creation_events()
        if not events or events[-1].position <= self._dismissed_request:
            return None
        created = {
            entry.text(CLUSTER)
            for entry in events
            if entry.event == JournalEvent.CLUSTER_CREATED
        }
        unanswered = [
            entry.at
            for entry, following in zip(events, (*events[1:], None), strict=True)
            if entry.event == _REQUESTED
            and (following is None or following.event == _REQUESTED)
        ]

        def may_be_ours(described: ClusterDescription) -> bool:
            at = described.created_at
            return described.cluster_id in created or (
                not described.is_initialised
                and any(at is None or at >= asked - _CLOCK_SKEW for asked in unanswered)
            )

        candidates = tuple(
            described
            for described in self._flow.clusters()
            if may_be_ours(described) and not described.state.startswith("DELETE")
        )
        if candidates or any(self._state.clock() < asked + LISTED_BY for asked in unanswered):
            return EarlierClusterStop(events[-1].at, candidates)
        return None

    def use_cluster(self, cluster_id: str) -> None:
        """Continue with a cluster that an earlier request created."""
        with self._state.answering(EarlierClusterStop):
            self._flow.choose_cluster(cluster_id)

    def create_another_cluster(self) -> None:
        """Disregard the earlier requests, so that the next run creates a cluster."""
        with self._state.answering(EarlierClusterStop) as stop:
            shown = [
                entry for entry in self._creation_events() if entry.at <= stop.requested_at
            ]
            self._dismissed_request = shown[-1].position if shown else 0

    def add_further_hsms(self) -> Stop | None:
        """Add the next HSM or wait for it. Call this only if HSMs are missing or changing."""
        facts = self._state.facts
        if facts.described:
            return self._add_hsm(self._state.wanted_hsms, AwsWork.FURTHER_HSM)
        if facts.aws_error:
            raise facts.aws_error
        where = self._location()
        cluster_id = facts.cluster_id
        message = say(
            "The plan needs {count} HSMs. Add the missing ones and wait until they are active"
            " before any user is created. Replace ZONE with one of the cluster's zones."
        )
        line = self._reconfiguration("ADDRESSES")
        instructions = (
            aws_commands.zones(where, cluster_id),
            aws_commands.create_hsm(where, cluster_id, "ZONE"),
            aws_commands.describe_cluster(where, cluster_id),
            *([aws_commands.configure_tool(line)] if line else []),
        )
        return ManualStop(
            SetupStep.USERS, message.format(count=self._state.wanted_hsms), instructions
        )

    def _reconfiguration(self, addresses: str) -> str:
        """Return the command for a connected host, which may use another certificate file."""
        is_installed = bool(self._state.facts.at_host and self._state.facts.at_host.is_ours)
        return self._flow.machine.manual_configuration(addresses, is_installed=is_installed)

    def configure_all_hsms(self) -> Stop | None:
        """Configure cloudhsm-cli again if the set-up's last change was to add an HSM.

        The command is run only if the set-up has configured the host with AWS's addresses
        before. Otherwise, or if it fails, the user is advised to run it.
        """
        flow = self._flow
        noted = self._state.facts.noted
        addresses = self._flow.hsm_addresses()
        last = {event: number for number, _at, event in noted.events}
        configured = last.get(JournalEvent.TOOL_CONFIGURED, 0)
        is_due = last.get(_HSM_REQUESTED, 0) > max(configured, noted.last_change)
        line = self._reconfiguration(" ".join(addresses))
        if not (is_due and line and addresses[1:]) or addresses == self._advised_addresses:
            return None
        used = [entry.text("address") for entry in flow.entries() if entry.event == _HOST_BEGUN]
        is_ours = configured and used and {*used[-1].split()} <= {*addresses}
        message = say("cloudhsm-cli is not configured with the new HSM yet. Run this command.")
        if is_ours and not self._state.plan.host.skip:
            self._announce(say("Configuring cloudhsm-cli with all HSMs."))
            try:
                flow.configure_all_hsms()
            except (HsmRefusedError, HsmUnreachableError) as error:
                if not flow.read_facts().answers:
                    raise
                message = joined(error.detail, message)
            else:
                return None
        if not flow.machine.has_address:
            message = REMOVE_CLUSTER_FIRST.format(advice=message)
        instructions = (aws_commands.configure_tool(line),)
        return ManualStop(SetupStep.HOST, message, instructions, is_advice=True)

    def note_advice(self) -> None:
        """Remember for which addresses the user has seen the advice to configure the host."""
        self._advised_addresses = self._flow.hsm_addresses()

    def _add_hsm(self, wanted: int, work: AwsWork) -> Stop | None:
        """Add one HSM, unless the cluster has enough or AWS is still creating one."""
        if (known := self._state.facts.described) and is_changing(known):
            return self.wait_for_aws(work, known)
        if known and awaits_activation(known):
            return self.wait_for_aws(AwsWork.ACTIVATION, known)
        with cluster_lock(self._flow, _CREATION_LOCK):
            facts = self._flow.read_facts()  # another window may have added it
            if facts.aws_error:
                raise facts.aws_error
            described = facts.described
            if described is None or len(described.remaining_hsms) >= wanted:
                return None
            if is_changing(described) or self._has_unlisted_hsm(described):
                return self.wait_for_aws(work, described)
            taken = [hsm.zone for hsm in described.remaining_hsms]
            zone = min(described.zones or taken, key=taken.count, default="")
            if not zone:
                raise wrong_state_error(
                    say("AWS reports no zone for this cluster."),
                    say("Add the HSM in the AWS console, then continue."),
                )
            self._announce(say("Adding an HSM in {zone}. Charges start now.").format(zone=zone))
            self._flow.create_hsm(zone)
            self._requested_hsms.add(self._hsm_events()[-1].text("hsm"))
        return None

    def _hsm_events(self) -> list[Entry]:
        return [
            e
            for e in self._flow.entries()
            if e.event in (JournalEvent.HSM_CREATED, JournalEvent.HSM_DELETED)
        ]

    def _has_unlisted_hsm(self, described: ClusterDescription) -> bool:
        """Return whether AWS has accepted a request for an HSM that it does not list yet.

        Raises RefusedError once if an HSM that this runner requested has disappeared, so that a
        failing creation is not paid for again and again.
        """
        events = self._hsm_events()
        if (
            self._state.plan.target.is_rehearsal
            or not events
            or events[-1].event != JournalEvent.HSM_CREATED
        ):
            return False
        hsm_id = events[-1].text("hsm")
        if any(hsm.hsm_id == hsm_id for hsm in described.remaining_hsms):
            return False
        if self._state.clock() < events[-1].at + LISTED_BY:
            return True
        if hsm_id in self._requested_hsms:
            self._requested_hsms.remove(hsm_id)
            raise RefusedError(
                say("The new HSM is missing"),
                say("AWS accepted the request for {hsm}, but does not list it.").format(
                    hsm=hsm_id
                ),
                say("Check the cluster in the AWS console. Continuing requests another HSM."),
            )
        return False

    def wait_for_aws(self, work: AwsWork, described: ClusterDescription) -> WaitingStop:
        now = self._state.clock()
        stop = self._state.stop
        since = now
        if isinstance(stop, WaitingStop) and (stop.work, len(stop.described.hsms)) == (
            work,
            len(described.hsms),
        ):
            since = stop.since
        if (now - since).total_seconds() >= DEFAULT_LIMITS.total_s:
            raise timeout_error(described, DEFAULT_LIMITS)
        return WaitingStop(work, described, since)

    def _announce(self, message: Sentence) -> None:
        if self._state.options.announce and not self._state.plan.target.is_rehearsal:
            self._state.options.announce(message)

    def _location(self, folder: Path | None = None) -> AwsLocation:
        return AwsLocation(self._state.plan.target.region, folder=folder)

    # --- Certificates ---

    def fetch_certificates(self, view: StepView) -> Stop | None:
        if view.status is StepStatus.STOPPED:
            raise self._state.facts.folder_error or unfinished_step(view)
        is_manual = self._state.facts.way is ControlPlaneKind.BY_HAND
        if is_manual:
            self._take_folder()
        else:
            self._flow.fetch_certificates()
        for own in self._state.plan.roots:
            if own.file is not None and ROOT_FILE_NAMES[own.root] in self._state.facts.missing:
                self._flow.take_root(own.root, own.file)
        missing = self._state.facts.missing
        if not missing or self._state.facts.is_initialised:
            return None
        roots = tuple(root for root in RootOwner if ROOT_FILE_NAMES[root] in missing)
        instruction = None
        if is_manual and len(missing) > len(roots):
            instruction = aws_commands.fetch_certificates(
                self._location(), self._state.facts.cluster_id
            )
        return FilesStop(missing, roots, instruction)

    def _take_folder(self) -> None:
        if self._state.plan.certificate_files and self._state.plan.certificate_files.is_dir():
            self._flow.take_files([self._state.plan.certificate_files])

    def take_files(self, paths: Iterable[Path]) -> None:
        """Import certificate files or folders that have the names used by AWS."""
        with self._state.answering(object):
            self._flow.take_files(paths)

    def take_root(self, root: RootOwner, path: Path) -> None:
        with self._state.answering(object):
            self._flow.take_root(root, path)

    def _root_files(self) -> dict[RootOwner, CertificateFile]:
        files = {
            certificate.file: certificate for certificate in self._state.facts.certificate_files
        }
        return {root: files[name] for root, name in ROOT_FILE_NAMES.items() if name in files}

    def verify(self, view: StepView) -> Stop | None:
        facts = self._state.facts
        if any(finding.check_id != _UNKNOWN_ROOT for finding in facts.stops):
            for own in self._state.plan.roots:  # the plan may now name the correct file
                if own.file is not None:
                    self._flow.take_root(own.root, own.file)
            if self._state.facts.certificates_digest != facts.certificates_digest:
                return None
            raise unfinished_step(view)
        trusted = {known.key_sha256 for known in KNOWN_ROOTS}
        for root, certificate in self._root_files().items() if facts.stops else ():
            digits = certificate.fingerprint.hex()
            if (
                certificate.key_fingerprint not in trusted
                and (root.value, digits) not in facts.noted.confirmed_roots
            ):
                return UnknownRootStop(root, certificate)
        if facts.stops or not facts.open_doubts:
            raise unfinished_step(view)
        checks = dict.fromkeys(finding.check_id for finding in facts.open_doubts)
        unaccepted = [
            f for f in facts.open_doubts if f.check_id not in self._state.plan.accepted
        ]
        if unaccepted:
            return WarningsStop(tuple(unaccepted))
        for check in checks:  # each warning is accepted with its own reason
            self._flow.accept_doubts(self._state.plan.accepted[check], {check})
        return None

    def confirm_root(self, typed: str) -> None:
        """Trust the unknown root if ``typed`` is its SHA-256 fingerprint."""
        with self._state.answering(UnknownRootStop) as stop:
            self._flow.confirm_root(stop.root, typed)

    def accept_warnings(self, reason: str) -> None:
        with self._state.answering(WarningsStop) as stop:
            self._flow.accept_doubts(reason, {finding.check_id for finding in stop.warnings})

    # --- The issuing CA ---

    def has_other_issuer(self) -> bool:
        """Return whether the plan names another local CA, and the CA can still be changed."""
        facts = self._state.facts
        name = self._state.plan.authority.name
        is_open = not facts.is_initialised and facts.noted.attempt in (
            InitialisationAttempt.NONE,
            InitialisationAttempt.REFUSED,
        )
        chosen = facts.issuer.name if facts.issuer else ""
        if not (is_open and name) or (self._state.options.is_scripted and facts.signed):
            return False
        if not chosen:  # a rehearsal's CA may have been deleted since it was chosen
            return facts.signed is None and self.rehearsal_warning() is not None
        return chosen != name

    def rehearsal_warning(self) -> Sentence | None:
        """Return a warning if a rehearsal's CA is chosen for a real cluster, otherwise None."""
        issuer = self._state.facts.issuer
        if issuer is None or self._state.plan.target.is_rehearsal:
            return None
        return self._state.authorities.rehearsal_warnings().get(issuer.paper.fingerprint)

    def new_authority_advice(self) -> Sentence:
        """Return the change to a plan file that replaces the chosen CA with a new one."""
        if not self._state.plan.authority.name:
            return say("Have another CA sign the CSR, and name its files in the plan.")
        advice = say('For a new CA, set authority.name to "{name}" in the plan.')
        if self._state.facts.signed:
            advice = say(
                'For a new CA, set authority.name to "{name}" in the plan, and delete {signed}.'
            ).format(signed=str(self._flow.files.signed_place))
        return advice.format(name=self._unused_authority_name())

    def require_intended_authority(self) -> None:
        """Refuse a rehearsal's CA with an unplanned common name, if no one can be asked."""
        if (warning := self.rehearsal_warning()) and (difference := self._other_common_name()):
            detail = joined(warning, difference)
            raise wrong_state_error(detail, self.new_authority_advice())

    def use_new_authority(self) -> None:
        """Change and save the plan, so that a new CA is created instead of the chosen one."""
        with self._state.answering(PassphraseStop):
            wanted = self._state.plan.authority
            if wanted.common_name == wanted.name or not self._other_common_name():
                wanted = replace(wanted, common_name=DEFAULT_COMMON_NAME)
            wanted = replace(wanted, name=self._unused_authority_name())
            plan = replace(self._state.plan, authority=wanted)
            self._save_plan(plan)
            self._state.plan = plan

    def _unused_authority_name(self) -> str:
        taken = {ca_info.name for ca_info in self._flow.authorities()}
        names = (f"issuing-{number}" for number in count(2))
        return next(it for it in names if it not in taken and not self._flow.is_begun(it))

    def _require_planned_issuer(self) -> None:
        """Refuse the initialisation with a CA that the plan does not name."""
        issuer = self._state.facts.issuer
        wanted = self._state.plan.authority
        files = self._flow.files
        if issuer is None:
            return
        choices = (JournalEvent.AUTHORITY_CHOSEN, JournalEvent.ISSUING_CERTIFICATE_TAKEN)
        events = [entry.event for entry in self._flow.entries() if entry.event in choices]
        is_imported = events[-1:] == [JournalEvent.ISSUING_CERTIFICATE_TAKEN]
        if (path := wanted.certificate) and path.exists():
            data = read_file(path, reading.MAX_FILE_BYTES)
            chain = reading.clean_chain(data, path.name, files.read(files.signed_place))
            differs = reading.fingerprint_of_issuer(chain) != issuer.paper.fingerprint
        elif not wanted.name:
            differs = bool(issuer.name) and not is_imported
        elif issuer.name:
            differs = issuer.name != wanted.name
        else:  # an imported certificate, or the plan's CA with its key on another computer
            differs = is_imported
        if differs:
            hint = say(
                "Name that CA in the plan. To use another, delete {issuer} and {signed}."
            )
            raise wrong_state_error(
                say("The CSR was signed by {subject}, which is not the plan's CA.").format(
                    subject=issuer.paper.subject
                ),
                hint.format(issuer=str(files.issuer_place), signed=str(files.signed_place)),
            )

    def _other_common_name(self) -> Sentence | None:
        """Return a message if the chosen CA lacks the plan's common name, otherwise None."""
        wanted = self._state.plan.authority
        pem = self._flow.held.issuer
        actual = reading.read_chain(pem, wanted.name)[0].common_name.strip() if pem else ""
        if not wanted.name or wanted.common_name.strip() == actual:
            return None
        message = say(
            'The CA {name} has the common name "{actual}", not "{planned}" as planned.'
        )
        return message.format(name=wanted.name, actual=actual, planned=wanted.common_name)

    def _check_common_name(self) -> Sentence | None:
        """Return a warning if the plan's CA exists with another common name.

        Raises RefusedError if this set-up created the CA and no person confirms the next step.
        """
        wanted = self._state.plan.authority
        message = self._other_common_name()
        # The window writes one of these names if it only selects an existing CA.
        if not message or wanted.common_name.strip() in (wanted.name, DEFAULT_COMMON_NAME):
            return None
        if self._state.options.is_scripted and any(
            it.event == JournalEvent.AUTHORITY_ASKED and it.text("authority") == wanted.name
            for it in self._flow.entries()
        ):
            hint = say("Correct authority.common_name, or change authority.name for a new CA.")
            raise wrong_state_error(message, hint)
        return message

    def _take_planned_issuer(self) -> IssuerStop | None:
        """Use the plan's CA for a cluster that was initialised elsewhere, if it matches."""
        wanted = self._state.plan.authority
        names = [it.name for it in self._flow.authorities()]
        try:
            if wanted.certificate and wanted.certificate.exists():
                self._flow.take_issuer(wanted.certificate)
            elif wanted.name in names and self._state.facts.cluster_certificate:
                self._flow.choose_authority(wanted.name)
        except ApproverError as error:
            return IssuerStop(say("Cannot use the plan's CA. {why}").format(why=error.detail))
        return None if self._state.facts.issuer else IssuerStop()

    def choose_authority(self, _view: StepView) -> Stop | None:
        wanted = self._state.plan.authority
        if self._state.facts.is_initialised:
            return self._take_planned_issuer()
        if not wanted.name:
            if wanted.certificate is None or not wanted.certificate.exists():
                return self._sign_elsewhere()
            self._flow.take_issuer(wanted.certificate)
        elif any(ca_info.name == wanted.name for ca_info in self._flow.authorities()):
            self._flow.choose_authority(wanted.name)
        else:
            is_new = not self._flow.is_begun(wanted.name)
            return PassphraseStop(wanted.name, wanted.common_name, is_new)
        return None

    def sign(self, _view: StepView) -> Stop | None:
        wanted = self._state.plan.authority
        issuer = self._state.facts.issuer
        if wanted.certificate and wanted.signed and wanted.signed.exists():
            self._flow.take_signed(wanted.signed, wanted.certificate)
        elif not (wanted.name and issuer and issuer.name):
            return self._sign_elsewhere()
        elif ISSUING_CA not in self._state.secrets:
            return PassphraseStop(
                issuer.name,
                issuer.paper.subject,
                is_new=False,
                warning=issuer.warning,
                rehearsal_warning=self.rehearsal_warning(),
            )
        else:
            with self._state.secrets.borrowed(ISSUING_CA) as passphrase:
                self._flow.sign_csr(passphrase)
        return None

    def give_passphrase(self, passphrase: Secret, protection: Protection | None = None) -> None:
        """Create the issuing CA or sign the CSR, and keep the passphrase until the backup.

        ``protection`` applies to a new CA. The default is the plan's choice.
        """
        wanted = self._state.plan.authority
        if protection is None:
            protection = (
                Protection.KEYRING if wanted.needs_keyring else Protection.PASSPHRASE_ONLY
            )
        with (
            self._state.answering(PassphraseStop) as stop,
            self._state.secrets.trying(ISSUING_CA, passphrase),
            self._state.secrets.borrowed(ISSUING_CA) as copy,
        ):
            if any(ca_info.name == stop.name for ca_info in self._flow.authorities()):
                self._flow.choose_authority(stop.name)
                self._flow.sign_csr(copy)
                return
            if stop.is_new:
                require_usable(copy)
            subject = Subject(
                wanted.common_name, organisation=wanted.organisation, country=wanted.country
            )
            self._flow.make_authority(stop.name, copy, protection, subject, wanted.years)

    def take_issuer(self, path: Path) -> None:
        with self._state.answering(IssuerStop):
            self._flow.take_issuer(path)

    def _sign_elsewhere(self) -> SignElsewhereStop:
        files = self._flow.files
        request = self._state.facts.request
        if request is None:
            raise wrong_state_error(
                say("The cluster CSR is missing."), say("Import the certificate files first.")
            )
        names = files.signed_place.name, files.issuer_place.name
        return SignElsewhereStop(request, *names, self._saved_csr, self._signed_problem)

    def save_csr(self, folder: Path) -> None:
        """Write the CSR and the certificates that prove its origin to a folder."""
        with self._state.answering(SignElsewhereStop):
            own = self._flow.files.place(CertificateRole.CSR)
            csr = self._flow.files.read(own) or b""
            for path in names_in(folder, own.stem, own.suffix):
                if not path.exists():
                    self._flow.save_request(path, with_certificates=True)
                elif path.stat().st_size != len(csr) or read_file(path, len(csr)) != csr:
                    continue
                self._saved_csr = path
                return

    def take_signed(self, signed: Path, issuer: Path, chain: Path | None = None) -> None:
        """Import the signed certificate and the issuing certificate with its chain."""
        with self._state.answering(SignElsewhereStop):
            self._flow.take_signed(signed, issuer, chain)

    def look_for_signed(self, stop: SignElsewhereStop, token_folder: Path) -> bool:
        """Import a returned certificate, and return whether there was a new one."""
        for folder in (*([stop.saved.parent] if stop.saved else []), token_folder):
            with suppress(OSError, ApproverError):
                names = [path.name for path in folder.iterdir()]
                matches = [
                    fitting(name, names) for name in (stop.signed_name, stop.issuer_name)
                ]
                if not all(matches):
                    continue
                signed, issuer = (folder / match[0] for match in matches)
                seen = tuple(self._flow.files.read(path) or b"" for path in (signed, issuer))
                if seen == self._signed_seen:
                    return False
                self._signed_seen = seen
                self._signed_problem = None
                try:
                    self._flow.take_signed(signed, issuer)
                except ApproverError as error:
                    self._signed_problem = error
                return True
        return False

    # --- The CA's backup ---

    def offer_backup(self) -> Stop | None:
        """Return the stop for the CA's backup, or None if no backup is due."""
        issuer = self._state.facts.issuer
        if (
            self.recovery_stop
            or issuer is None
            or self._state.backup_state() is not PartState.LATER
        ):
            return self.recovery_stop
        return BackupStop(
            issuer.name, issuer.paper.subject, ISSUING_CA not in self._state.secrets
        )

    def back_up(self, folder: Path, passphrase: Secret | None = None) -> None:
        """Write a backup of the issuing CA. It counts once its recovery code is confirmed."""
        with (
            self._state.answering(BackupStop) as stop,
            self._state.secrets.trying(ISSUING_CA, passphrase),
            self._state.secrets.borrowed(ISSUING_CA) as copy,
        ):
            self.discard_backup()
            path = free_backup_path(folder, stop.name)
            code = self._state.authorities.begin_backup(stop.name, copy, path)
            self.recovery_stop = RecoveryCodeStop(stop.name, path, code)

    def confirm_backup(self, typed: str) -> None:
        """Record the backup if ``typed`` is its recovery code."""
        with self._state.answering(RecoveryCodeStop) as stop:
            require_written_down(typed, stop.code)
            self._state.authorities.confirm_backup(stop.name, stop.path)
            self.recovery_stop = None
            stop.code.wipe()
            self._flow.read_local_facts()

    def discard_backup(self) -> None:
        """Delete a backup whose recovery code has not been confirmed, if there is one."""
        recovery, self.recovery_stop = self.recovery_stop, None
        if recovery:
            self._state.is_answered = True
            recovery.code.wipe()
            with suppress(ApproverError):  # without its code, the file is of no use to anyone
                self._state.authorities.discard_backup(recovery.name, recovery.path)

    def skip_backup(self, reason: str = "") -> None:
        """Continue without a backup. The journal and the report record the decision."""
        with self._state.answering(BackupStop) as stop:
            reason = reason.strip()[:MAX_PLAN_REASON_CHARACTERS]
            self._flow.record(
                JournalEvent.AUTHORITY_BACKUP_SKIPPED, authority=stop.name, reason=reason
            )
            self._flow.read_local_facts()

    # --- Initialisation, the host and activation ---

    def offer_initialisation(self, view: StepView) -> Stop | None:
        facts = self._state.facts
        if view.status is StepStatus.STOPPED or not (facts.signed and facts.issuer):
            raise facts.aws_error or unfinished_step(view)
        if facts.described and facts.described.state != AwsClusterState.UNINITIALIZED:
            return self.wait_for_aws(AwsWork.INITIALISATION, facts.described)
        if (at := facts.noted.initialised_at) and at <= self._state.clock() < at + LISTED_BY:
            if facts.described and self._state.clock() < at + _USUAL_LAG:
                return self.wait_for_aws(AwsWork.INITIALISATION, facts.described)
            raise wrong_state_error(
                say("AWS accepted the initialisation, but still reports UNINITIALIZED."),
                say("Continue in a few minutes. After 15 minutes, it can be requested again."),
            )
        is_manual = facts.way is ControlPlaneKind.BY_HAND
        is_first = facts.noted.attempt is InitialisationAttempt.NONE
        if is_manual and not is_first:
            return self._initialise_manually()
        self._require_planned_issuer()
        if self._state.confirms:
            remark = None if is_first else view.missing
            # The command reports a rehearsal's CA itself, once in each run.
            rehearsal = None if self._state.options.is_scripted else self.rehearsal_warning()
            for warning in filter(None, (rehearsal, self._check_common_name())):
                remark = joined(remark, warning) if remark else warning
            issuer = facts.issuer.paper
            return InitialiseStop(facts.cluster_id, facts.signed, issuer, is_manual, remark)
        self._flow.initialise(facts.cluster_id)
        return None

    def _initialise_manually(self) -> Stop | None:
        self._take_folder()  # the cluster certificate may have been added to it
        if self._state.facts.is_initialised:
            return None
        self._require_planned_issuer()
        cluster_id = self._state.facts.cluster_id
        instructions = (
            aws_commands.initialise(self._location(self._flow.folder), cluster_id),
            aws_commands.fetch_cluster_certificate(self._location(), cluster_id),
        )
        message = say("Initialise the cluster with this command, then import its certificate.")
        message = joined(message, self._check_common_name())
        return ManualStop(SetupStep.INITIALISE, message, instructions)

    def initialise(self, typed: str) -> None:
        """Initialise the cluster permanently if ``typed`` is its ID."""
        with self._state.answering(InitialiseStop) as stop:
            self._require_planned_issuer()
            if stop.is_manual:
                self._flow.begin_by_hand(typed)
            else:
                self._flow.initialise(typed)

    def configure_host(self, view: StepView) -> Stop | None:
        facts = self._state.facts
        host = self._state.plan.host
        if facts.described and facts.described.state == AwsClusterState.INITIALIZING:
            return self.wait_for_aws(AwsWork.INITIALISATION, facts.described)
        if host.skip:
            message = say(
                "The plan skips this step. Install {file} on the host, and pass its path"
                " there to configure-cli with --hsm-ca-cert."
            ).format(file=str(self._flow.files.issuer_place))
            return ManualStop(view.step, message)
        if not self._state.confirms:
            self._flow.place_at_host(host.address)
            return None
        self._flow.planned_hsms = self._state.wanted_hsms
        addresses = self._flow.hsm_addresses()
        note = security_group_note(facts, is_rehearsal=self._state.plan.target.is_rehearsal)
        address = host.address or next(iter(addresses), "")
        return HostStop(self._flow.host_plan(address), note, address, view.missing)

    def prepare_host(self, address: str = "") -> None:
        """Install the issuing certificate on the host and configure cloudhsm-cli."""
        with self._state.answering(HostStop) as stop:
            self._flow.place_at_host(address.strip() or stop.address)

    def activate(self, _view: StepView) -> Stop | None:
        return PasswordStop(ADMIN, PasswordUse.ACTIVATION)
