# SPDX-License-Identifier: Apache-2.0
"""The cluster state known to the set-up, its working folder, and action guards.

The status of a step is never stored. It is derived from the control plane, the host,
cloudhsm-cli, the working folder and the journal. A stored status could be wrong after the
process is killed, on another computer, or after the cluster was changed outside Approver GUI.
"""

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.cluster.port import (
    BEFORE,
    AwsClusterState,
    CertificateRole,
    ClusterDescription,
    ControlPlane,
    ControlPlaneRefusal,
    RootOwner,
)
from approver_gui.cluster.reading import each_of, fingerprint_of_issuer, is_same_chain
from approver_gui.errors import (
    ApproverError,
    CertificateError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    JournalError,
    OtherClusterError,
    RefusedError,
)
from approver_gui.features.setup import config as config_file
from approver_gui.features.setup import facts
from approver_gui.features.setup.cluster.authority import CaStore
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    ISSUER_FILE_NAME,
    MAX_FILE_BYTES,
    ROOT_FILE_NAMES,
    ClusterCertificates,
    read_folder,
)
from approver_gui.features.setup.cluster.chains import (
    check_certificates,
    check_signed_certificate,
)
from approver_gui.features.setup.config import ClusterConfig
from approver_gui.features.setup.facts import (
    UNACTIVATED,
    ControlPlaneKind,
    FirstSignatureState,
    HostState,
    IssuingCertificate,
    KnownKey,
    SetupFacts,
    known_key,
)
from approver_gui.features.setup.host import Host
from approver_gui.features.setup.signed_steps import Registration, UserQuorumChange
from approver_gui.filesystem import (
    HANDED_ON,
    PRIVATE,
    locked,
    make_backup_copy,
    make_private_folder,
    read_limited,
    write_atomically,
)
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.ceremony.operations.kinds import KeyName, NewKeyConfig
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.cluster.changed_id import (
    CHECK_HOST,
    IdChange,
    IdQuestion,
    former_cluster,
    id_question,
    id_refusal,
)
from approver_gui.flows.cluster.cluster_connection import AWS_ID, to_text
from approver_gui.flows.cluster.cluster_identity import identity_of
from approver_gui.flows.cluster.cluster_selection import (
    CLUSTER,
    ONLY_USERS_COMPARED,
    ClusterJournal,
    ClusterRecognition,
)
from approver_gui.flows.cluster.cluster_state import ClusterState, number_in
from approver_gui.flows.cluster.known_keys import KEY_EVENTS, KeyRecord, KnownKeys
from approver_gui.flows.cluster.missed_hsms import MissedHsms
from approver_gui.flows.cluster.restores import Restore, latest_restore
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.cluster.setup_target import (
    AwsChoice,
    ByHandChoice,
    EmbeddedChoice,
    SetupTarget,
)
from approver_gui.flows.people.key_doubts import restore_doubts
from approver_gui.flows.people.leftover_accounts import (
    NO_FINDINGS,
    RestoreFindings,
    restore_findings,
)
from approver_gui.flows.user_files import is_directory, read_file, unreadable, writing
from approver_gui.hsm.types import Role
from approver_gui.journal import (
    Entry,
    Fact,
    JournalEvent,
    Task,
    TaskEvent,
    TaskOutcome,
    log_task,
    task_event,
)
from approver_gui.keys.team.roster import Roster
from approver_gui.text import Sentence, say

if TYPE_CHECKING:
    from approver_gui.features.setup.hsm_commands import HsmCommands, ToolInfo

# --- The working folder ------------------------------------------------------------------

SIGNED = "CustomerHsmCertificate.crt"
CONFIG_FILE = "wishes.json"


class ClusterFolder:
    """The working folder of one cluster, which is created on the first write.

    I/O errors raise ``FileAccessError``. A file whose content does not match its name raises
    ``CertificateError``.
    """

    def __init__(self, path: Path, cluster_id: str, clock: Callable[[], datetime]) -> None:
        self.path = path
        self.cluster_id = cluster_id
        self.signed_place = path / f"{cluster_id}_{SIGNED}"
        self.issuer_place = path / ISSUER_FILE_NAME
        self._clock = clock

    def place(self, what: CertificateRole | RootOwner) -> Path:
        if isinstance(what, RootOwner):
            return self.path / ROOT_FILE_NAMES[what]
        return self.path / f"{self.cluster_id}_{FILE_NAMES[what]}"

    def read_certificates(self) -> ClusterCertificates:
        try:
            return read_folder(self.path) if is_directory(self.path) else ClusterCertificates()
        except OSError as error:
            raise unreadable(self.path, error) from error

    def places(
        self, certificates: ClusterCertificates, parts: Iterable[CertificateRole]
    ) -> Iterator[tuple[Path, bytes | None]]:
        """Yield the path and content of each certificate in ``parts`` and of both roots.

        The content is None for a missing certificate.
        """
        yield from ((self.place(part), certificates.part(part)) for part in parts)
        yield from ((self.place(root), certificates.root(root)) for root in RootOwner)

    def missing(self, certificates: ClusterCertificates) -> tuple[str, ...]:
        """Return the names of the missing certificate files that verification needs."""
        return tuple(
            place.name for place, pem in self.places(certificates, BEFORE) if pem is None
        )

    def read(self, path: Path) -> bytes | None:
        return read_file(path, MAX_FILE_BYTES) if os.path.lexists(path) else None

    def put(self, path: Path, data: bytes, mode: int = HANDED_ON) -> bool:
        """Write a file to the folder and return whether its content changed.

        An existing file is kept as a backup in the same folder. If the write fails, nothing is
        changed.
        """
        with writing(path):
            make_private_folder(self.path)
            if os.path.lexists(path):
                with suppress(OSError):  # an unreadable file is still backed up
                    if read_limited(path, len(data)) == data:
                        return False
                make_backup_copy(path, "replaced", self._clock())
            write_atomically(path, data, replace=True, mode=mode)
            return True

    def cluster_config(self) -> ClusterConfig:
        data = self.read(self.path / CONFIG_FILE)
        return ClusterConfig() if data is None else config_file.parse(data)

    def save_config(self, cluster_config: ClusterConfig) -> bool:
        return self.put(self.path / CONFIG_FILE, config_file.dump(cluster_config), PRIVATE)


# --- Known cluster state ---

_PLANE_KINDS = {
    EmbeddedChoice: ControlPlaneKind.EMBEDDED,
    AwsChoice: ControlPlaneKind.AWS,
    ByHandChoice: ControlPlaneKind.BY_HAND,
}
_CONTENT_TASKS = (Task.USER_CREATION, Task.REGISTRATION, Task.QUORUM_SETTING, Task.KEY_MAKING)
_CONTENT_EVENTS = {
    *(task_event(task, outcome) for task in _CONTENT_TASKS for outcome in TaskOutcome),
    *(
        JournalEvent.REGISTRATION_DOUBTED,
        JournalEvent.REGISTRATION_CONFIRMED,
        JournalEvent.REGISTRATION_DISOWNED,
    ),
    *(
        JournalEvent.PEOPLE_CHANGE_STARTED,
        JournalEvent.PEOPLE_CHANGE_NOTED,
        JournalEvent.PEOPLE_CHANGE_ENDED,
    ),
    *(JournalEvent.CLUSTER_KEY_NOTED, JournalEvent.REHEARSAL_WRITTEN),
}
"""The events about users and keys, which a restore preserves, unlike the HSMs."""


@dataclass(frozen=True, slots=True)
class SetupServices:
    """The services that a set-up uses, created by ``flow.open_setup``."""

    folders: Path  # the parent of all clusters' working folders
    plane: ControlPlane | None  # None if the user queries and changes the cluster manually
    authorities: CaStore
    founding: HsmCommands
    host: Callable[[], Host]  # connects to the host that runs cloudhsm-cli
    journal: ClusterJournal
    roster_file: RosterFile
    clock: Callable[[], datetime]
    recognition: ClusterRecognition | None = (
        None  # None if the cluster's identity is not checked
    )
    planned_key: NewKeyConfig | None = None  # used instead of the saved choices
    has_executor: bool = False  # if so, the owner cannot log in to have the key checked


@dataclass(frozen=True, slots=True)
class FolderContents:
    """A snapshot of the files in the working folder."""

    certificates: ClusterCertificates = field(default_factory=ClusterCertificates)
    signed: bytes | None = None
    issuer: bytes | None = None
    cluster_config: ClusterConfig = field(default_factory=ClusterConfig)


class ClusterInfo:
    """The known state of a cluster, shared by all set-up actions."""

    # messages from the last cloudhsm-cli action, for other programs
    notes: tuple[Sentence, ...] = ()

    def __init__(self, target: SetupTarget, services: SetupServices) -> None:
        self.target = target
        self.services = services
        self.facts: SetupFacts | None = None  # the latest known state, also after an error
        self.described: ClusterDescription | None = None  # the control plane's last response
        self.aws_error: ApproverError | None = None  # why the last query failed
        self.held = FolderContents()  # the files last checked; actions send these bytes
        self.machine = services.host()  # replaced after each abort
        self.commands = services.founding
        # Quorum-protected keys that a session reported as extractable, in addition to those in
        # the journal.
        self.extractable: tuple[str, ...] = ()
        # whether the user has confirmed that the connection reached another cluster before
        self.may_switch_cluster = False
        self.id_change: IdChange | None = None  # the latest one that this flow has made
        self._asked_at = services.clock()
        self._at_host: bytes | ApproverError | None = None
        self._was_at_host = False
        self._tool_info: ToolInfo | None = None
        self._tool_error: ApproverError | None = None
        self._id_question: IdQuestion | None = None
        self._registration: Registration | None = None
        self._user_value: UserQuorumChange | None = None
        self.cluster_id = ""  # empty until a cluster is chosen
        self.adopt(target.cluster_id)

    @property
    def folder(self) -> Path:
        """The working folder, which may not exist yet."""
        return self.files.path

    @property
    def registration(self) -> Registration | None:
        pending = self._registration
        return None if pending is None or pending.is_over else pending

    @property
    def user_value(self) -> UserQuorumChange | None:
        """The pending approval of a change to the ``user`` quorum value, or None."""
        pending = self._user_value
        return None if pending is None or pending.is_over else pending

    def read_facts(self) -> SetupFacts:
        """Query the control plane, host and cloudhsm-cli; read the folder and journal.

        A failed query is stored as an error in the returned facts. Only journal errors are
        raised.
        """
        self._asked_at = self.services.clock()
        self._ask_plane()
        described = self.described
        is_uninitialised = described is not None and not described.is_initialised
        should_query = bool(self.cluster_id) and not is_uninitialised
        self._at_host = None
        self._was_at_host = False
        if should_query:
            self._ask_host()
        # a pending approval occupies the session
        if not (self.registration or self.user_value):
            self._tool_info = None
            self._tool_error = None
            self._id_question = None
            if should_query:
                self._ask_tool()
        return self.read_local_facts()

    def read_local_facts(self) -> SetupFacts:
        """Read only the folder and journal, reusing the last remote responses."""
        entries = self.entries()
        folder = self.files
        files = FolderContents()
        failure = None
        try:
            files = FolderContents(
                folder.read_certificates(),
                folder.read(folder.signed_place),
                folder.read(folder.issuer_place),
                folder.cluster_config(),
            )
        except ApproverError as error:
            failure = error
        self.held = files
        planned = self.services.planned_key
        config = planned or files.cluster_config.key
        key = checked = checked_key(entries, config)
        noted = facts.summarise_entries(entries)
        state = self._tool_info.cluster_state if self._tool_info else None
        owner = state.user(planned.owner, Role.CRYPTO_USER.value) if state and planned else None
        # A plan cannot log in to check the key if its owner uses MFA or an executor.
        if key or self.services.has_executor or (owner and owner.has_mfa):
            key = signing_key(key, config, self.known_keys())
        roster = self._roster()
        after_restore = NO_FINDINGS
        if restore := latest_restore(self.services.journal, self.cluster_id):
            after_restore = self._after_restore(restore, roster, state, checked, key)
            doubts = restore_doubts(self.services.journal, self.cluster_id, restore)
            noted = replace(noted, key_doubts=noted.key_doubts + doubts)
        if checked and state:  # another computer may have removed people
            deleted = facts.deleted_users(entries, state) - after_restore.absent
            noted = replace(noted, left=noted.left | deleted)
        leaving = dict.fromkeys((*(key.extractable if key else ()), *self.extractable))
        known = SetupFacts(
            asked_at=self._asked_at,
            way=_PLANE_KINDS[type(self.target.plane)],
            cluster_id=self.cluster_id,
            described=self.described,
            aws_error=self.aws_error,
            folder_error=failure,
            noted=noted,
            at_host=self._host_facts(files.issuer),
            cluster_state=state,
            cli_error=self._tool_error,
            roster=roster,
            cluster_config=files.cluster_config,
            key=key,
            rehearsed=self._rehearsed(entries, key) if key else None,
            extractable=tuple(leaving),
            missed_hsms=self.missed_hsms.warnings(state),
            id_question=self._id_question,
            after_restore=after_restore,
        )
        try:
            self.facts = known if failure else self._with_files(known, files)
        except CertificateError as error:
            self.facts = replace(known, folder_error=error)
        return self.facts

    def _after_restore(
        self,
        restore: Restore,
        roster: Roster,
        state: ClusterState | None,
        checked: KnownKey | None,
        key: KnownKey | None,
    ) -> RestoreFindings:
        """Return the findings about the users and the plan's key, but not about other keys."""
        known = self.known_keys()
        found = restore_findings(self.services.journal, restore, roster, state, known)
        is_earlier = bool(checked and checked.at and checked.at <= restore.at)
        if key is None:
            label = checked.label if checked and is_earlier else ""
            return replace(found, unchecked_keys=(), missing_key=label)
        reference = KeyName(key.reference).short
        record = next((it for it in known.keys if it.reference == reference), None)
        if record is None and is_earlier:  # The backup lacked the key's owner.
            owners = frozenset({key.owner})
            record = KeyRecord(reference, key.label, owners, frozenset(), 0, 0, restore.at)
        elif not (record and record.is_unchecked):
            return replace(found, unchecked_keys=())
        return replace(found, unchecked_keys=(record,))

    @property
    def missed_hsms(self) -> MissedHsms:
        recognition = self.services.recognition
        cluster = recognition.known_cluster if recognition and self.cluster_id else None
        return MissedHsms(
            self.services.journal, cluster, self.services.clock, self._listed_hsms()
        )

    def _listed_hsms(self) -> int:
        """Return the number of HSMs that AWS last listed, or 0 if it is unknown."""
        return len(self.described.remaining_hsms) if self.described else 0

    def known_keys(self) -> KnownKeys:
        recognition = self.services.recognition
        state = self._tool_info and self._tool_info.cluster_state
        known = (
            recognition.known_keys.load() if recognition and self.cluster_id else KnownKeys()
        )
        return known.with_users(state.users if state else ())

    def abort(self) -> None:
        """Abort all calls waiting on cloudhsm-cli or its host. Safe from any thread."""
        # an aborted host cannot be reused
        machine, self.machine = self.machine, self.services.host()
        self.commands.abort()
        machine.abort()
        for pending in (self._registration, self._user_value):
            if pending is not None:
                pending.abort()

    def adopt(self, cluster_id: str) -> None:
        """Switch to this cluster, its working folder and its journal entries."""
        if cluster_id != self.cluster_id:
            self.extractable = ()
        self.cluster_id = self.services.journal.cluster_id = cluster_id
        path = self.services.folders / (cluster_id or "unknown")
        self.files = ClusterFolder(path, cluster_id, self.services.clock)

    def _ask_plane(self) -> None:
        plane = self.services.plane
        self.described = None
        self.aws_error = None
        if plane is None:
            return
        try:
            if isinstance(self.target.plane, EmbeddedChoice):
                self.described = next(iter(plane.clusters()), None)
                if self.described is None:
                    self.adopt("")  # the cluster file does not exist
            elif self.cluster_id:
                self.described = plane.describe(self.cluster_id)
        except ApproverError as error:
            self.aws_error = error
        if self.described and not AWS_ID.fullmatch(self.described.cluster_id):
            message = say("The control plane returned the ID {cluster}.")
            self.aws_error = RefusedError(
                say("Invalid cluster ID"),
                message.format(cluster=self.described.cluster_id),
                say(
                    "A cluster ID consists of letters, digits and hyphens. Check the request"
                    " that returned this ID."
                ),
            )
            self.described = None
        if self.described:
            self.adopt(self.described.cluster_id)

    def _ask_host(self) -> None:
        try:
            self._at_host = self.machine.read_back()
            self._was_at_host = True
        except ApproverError as error:
            self._at_host = error

    def _ask_tool(self) -> None:
        """Query cloudhsm-cli, storing an error if a different cluster responds."""
        try:
            self._tool_info = self.commands.query()
        except JournalError:
            raise
        except ApproverError as error:
            self._tool_error = error
            return
        self._tool_error = self._tool_info.error
        if self.services.recognition is None or self._tool_info.cluster_state is None:
            return
        state = self._tool_info.cluster_state
        roles = {user.role for user in state.users}
        try:
            self._require_plausible(roles)
            self.services.recognition.meet_planned(
                state,
                self.cluster_id,
                is_activated=UNACTIVATED not in roles,
                may_switch=self.may_switch_cluster,
                may_correct_id=not self._is_unknown_id,
            )
        except ApproverError as error:
            self._tool_info = None
            self._tool_error = error
            if isinstance(error, OtherClusterError):
                self._ask_about_id(self.services.recognition, state, error)
        finally:
            self.services.journal.cluster_id = self.cluster_id
        self._note_id_change()

    def _note_id_change(self) -> None:
        if self.services.recognition and (change := self.services.recognition.take_id_change()):
            self.id_change = change
            self.notes = (
                change.message,
                *change.warnings(has_executor=self.services.has_executor),
            )

    @property
    def _is_unknown_id(self) -> bool:
        error = self.aws_error
        return (
            isinstance(error, HsmRefusedError) and error.code == ControlPlaneRefusal.NOT_FOUND
        )

    def _ask_about_id(
        self, recognition: ClusterRecognition, state: ClusterState, error: OtherClusterError
    ) -> None:
        connection = self.target.connection
        identity = identity_of(connection, state.hsms)
        if identity.cluster_id:  # The connection's ID was refused, not the plan's.
            return
        self._id_question = question = id_question(
            recognition.known_clusters.all(),
            to_text(connection),
            replace(identity, cluster_id=self.cluster_id),
            exists=not self._is_unknown_id,
        )
        if question and question.can_be_same and not question.has_known_hsm:
            # The usual advice would leave a restored cluster without its roster.
            hint = say("{hint} If both are right, confirm whether it is the same cluster.")
            error.hint = hint.format(hint=CHECK_HOST)

    def confirm_same_cluster(self, former_id: str) -> tuple[Sentence, ...]:
        """Give the cluster with ``former_id`` the plan's ID, and return any warnings.

        This applies only to the cluster that the host reaches now. Raises the errors of
        ``ClusterRecognition.change_id``. Call :meth:`read_facts` afterwards.
        """
        recognition = self.services.recognition
        if recognition is None or not self.target.cluster_id:
            raise id_refusal(say("The plan has no cluster ID."))
        former_cluster(recognition.known_clusters.all(), former_id, self.cluster_id)
        state = self._reached_state()
        try:
            has_new_hsms = recognition.change_id(state, former_id, self.cluster_id)
        finally:
            self.services.journal.cluster_id = self.cluster_id
        self._note_id_change()
        return (ONLY_USERS_COMPARED,) if has_new_hsms else ()

    def confirm_restore(self, former_id: str) -> bool:
        """Apply ``ClusterRecognition.confirm_restore``. Call :meth:`read_facts` afterwards."""
        recognition = self.services.recognition
        is_restore = bool(
            recognition and recognition.confirm_restore(former_id, self.cluster_id)
        )
        self._note_id_change()
        return is_restore

    def reached_hsms(self) -> frozenset[str]:
        """Return the serial numbers of the host's cluster, without recording anything.

        Raises RefusedError if it cannot be the plan's cluster.
        """
        return identity_of(self.target.connection, self._reached_state().hsms).hsms

    def _reached_state(self) -> ClusterState:
        """Query the host's cluster. Raises RefusedError if it cannot be the plan's."""
        self._ask_plane()
        if self._is_unknown_id or (self.described and not self.described.is_initialised):
            detail = say("AWS does not list {cluster} as an initialised cluster.")
            raise id_refusal(detail.format(cluster=self.cluster_id))
        state = None
        with suppress(HsmUnreachableError):
            state = self.commands.query().cluster_state
        if state is None or not state.users:
            raise id_refusal(say("cloudhsm-cli does not reach a cluster yet."))
        self._require_plausible({user.role for user in state.users})
        return state

    def _require_plausible(self, roles: set[str]) -> None:
        """Raise RefusedError if cloudhsm-cli reaches an activated cluster too early."""
        is_new = self.described and self.described.state == AwsClusterState.INITIALIZED
        begun = task_event(Task.ACTIVATION, TaskOutcome.BEGUN)
        is_activated = roles and UNACTIVATED not in roles
        if is_new and is_activated and all(entry.event != begun for entry in self.entries()):
            raise RefusedError(
                say("This may be another cluster"),
                say("It is activated, but AWS does not report {cluster} as ACTIVE.").format(
                    cluster=self.cluster_id
                ),
                say("If you have just activated it elsewhere, wait up to 15 minutes."),
            )

    def entries(self) -> tuple[Entry, ...]:
        """Return the cluster's entries. Those under a former ID are only about its contents."""
        entries = self.services.journal.about() if self.cluster_id else ()
        return tuple(
            entry
            for entry in entries
            if entry.event in _CONTENT_EVENTS or entry.text(CLUSTER) == self.cluster_id
        )

    def record(self, event: JournalEvent | TaskEvent, **facts: Fact) -> None:
        """Record an action in the journal.

        The first action for a cluster is preceded by an entry that marks the start of its
        set-up.
        """
        known = self.facts
        if (
            self.cluster_id
            and not (known and known.noted.begun_at)
            and not any(entry.event == JournalEvent.SETUP_BEGUN for entry in self.entries())
        ):
            self.services.journal.record(
                JournalEvent.SETUP_BEGUN,
                target=str(self.target.label()),
                folder=str(self.files.path),
            )
        self.services.journal.record(event, **facts)

    def cluster_pem(self, certificates: ClusterCertificates) -> bytes | None:
        described = self.described
        if described is None:
            return certificates.cluster
        if not described.is_initialised:
            return None  # ignore any certificate file
        return described.certificates.get(CertificateRole.CLUSTER) or certificates.cluster

    def _with_files(self, known: SetupFacts, files: FolderContents) -> SetupFacts:
        certs = files.certificates
        signed = files.signed
        issuer = files.issuer
        folder = self.files
        now = self.services.clock()
        missing = folder.missing(certs)
        cluster = self.cluster_pem(certs)
        csr = certs.csr
        stored = folder.places(certs, CertificateRole)
        fits = (
            check_signed_certificate(csr, signed, issuer, now)
            if csr and signed and issuer
            else ()
        )
        return replace(
            known,
            certificate_files=tuple(
                facts.describe_certificate(place.name, pem) for place, pem in stored if pem
            ),
            missing=missing,
            findings=()
            if missing
            else check_certificates(certs, facts.trust(certs, known.noted), now),
            issuer=self._issuer(issuer) if issuer is not None else None,
            signed=facts.shown_at(folder.signed_place, signed),
            signed_findings=fits,
            cluster_certificate=facts.shown_at(folder.place(CertificateRole.CLUSTER), cluster),
            is_ours=facts.is_its_own(cluster, issuer, csr),
        )

    def _issuer(self, pem: bytes) -> IssuingCertificate:
        name = self.files.issuer_place.name
        leaf, *above = (
            facts.describe_certificate(f"{name} #{at}" if at > 1 else name, part)
            for at, part in enumerate(each_of(pem), 1)
        )
        try:
            ca_infos = self.services.authorities.ca_infos()
        except ApproverError:
            ca_infos = ()  # the error is reported when a CA is used
        ca_info = next((ca for ca in ca_infos if ca.fingerprint == leaf.fingerprint), None)
        known = (ca_info.name, ca_info.warning) if ca_info else ("", None)
        return IssuingCertificate(leaf, *known, tuple(above))

    def _host_facts(self, issuer: bytes | None) -> HostState | None:
        on_host = self._at_host
        path = self.machine.certificate_path
        if isinstance(on_host, ApproverError):
            return HostState(error=on_host, path=path)
        if not self._was_at_host:
            return None
        if on_host is None:
            return HostState(path=path)
        try:
            digest = fingerprint_of_issuer(on_host)
            is_ours = is_same_chain(on_host, issuer) if issuer else None
        except CertificateError:
            return HostState(hashlib.sha256(on_host).digest(), is_ours=False, path=path)
        return HostState(digest, is_ours, path=path)

    def _roster(self) -> Roster:
        try:
            return self.services.roster_file.load()
        except ApproverError:
            return Roster()  # the Team page reports the error

    def _rehearsed(
        self, entries: tuple[Entry, ...], key: KnownKey
    ) -> FirstSignatureState | None:
        journal = self.services.journal
        short = KeyName(key.reference).short
        cluster = self.services.recognition.known_cluster if self.services.recognition else None
        names = {self.cluster_id, *(cluster.journal_ids if cluster else ())}
        for digest in facts.rehearsal_digests(entries):
            about = facts.of_cluster(journal.find(sha256=digest), names)
            for fixed in facts.signing_ceremonies(about, short):
                ceremony_id = facts.ceremony_of(fixed)
                if state := facts.rehearsed(
                    fixed, ceremony_id, journal.find(ceremony=ceremony_id)
                ):
                    operation_id = index_of(journal).operation_id_of(ceremony_id)
                    return replace(state, operation_id=operation_id)
        return None


# --- The plan's signing key ---
# It is read from the record of keys that the windows also use. The set-up's journal entries add
# only the attributes that this record does not store.


def checked_key(entries: Iterable[Entry], config: NewKeyConfig | None) -> KnownKey | None:
    """Return the key with the configured label that the set-up last generated or found."""
    own = list[Entry]()
    requested = ""  # the cluster may have given the key another label
    for entry in entries:
        if entry.event == task_event(Task.KEY_MAKING, TaskOutcome.BEGUN):
            requested = entry.text("label")
        if entry.event not in KEY_EVENTS:
            continue
        is_generated = entry.event == task_event(Task.KEY_MAKING, TaskOutcome.DONE)
        labels = entry.text("label"), requested if is_generated else ""
        is_same = bool(own) and entry.text("key") == own[-1].text("key")
        if not config or config.label in labels or is_same:
            own.append(entry)
    return known_key(own)


def signing_key(
    checked: KnownKey | None, config: NewKeyConfig | None, known: KnownKeys
) -> KnownKey | None:
    """Return the key as this computer last saw it, or None if it is unknown or was deleted."""
    wanted = checked or config
    if wanted is None:
        return None
    number = number_in(checked.reference) if checked else None
    owned = [it for it in known.keys if wanted.owner in it.owners]
    matches = [it for it in owned if number_in(it.reference) == number]
    # A restore can give the same key a new reference.
    matches = matches or [it for it in owned if it.label == wanted.label]
    if len(matches) != 1:
        listed_at = known.covered_at(wanted.owner, None)
        is_gone = checked and checked.at and listed_at and listed_at > checked.at
        return None if is_gone else checked
    (record,) = matches
    reference = f"{int(record.reference, 16):#018x}"
    key = checked or KnownKey(record.label, reference, wanted.owner)
    changed = record.shared_with ^ {name.lower() for name in key.share_with}
    if not key.at or record.listed_at > key.at:
        key = replace(key, label=record.label, manage=record.manage, use=record.use)
    if number_in(record.reference) != number:
        key = replace(key, reference=reference, kind="")
    if checked and not changed:
        return key
    return replace(
        key,
        share_with=tuple(sorted(record.shared_with)),
        at=record.listed_at,
        is_listed=True,
        changed_shares=changed if checked else frozenset(),
    )


# --- Action guards: correct step, correct cluster, and no concurrent change ---

_LOCK_PATIENCE_S = 1.0


def control_plane_of(known: ClusterInfo) -> ControlPlane:
    """Return the control plane, or raise ``RefusedError`` for a manual set-up."""
    if known.services.plane is None:
        raise wrong_state_error(
            say("This cluster is set up manually, so Approver GUI does not contact AWS."),
            say("Run the displayed commands yourself."),
        )
    return known.services.plane


def require_cluster(known: ClusterInfo) -> None:
    if not known.cluster_id:
        raise wrong_state_error(
            say("No cluster has been chosen yet."), say("Choose or create a cluster first.")
        )


def require_typed(known: ClusterInfo, typed: str) -> None:
    require_id(known.cluster_id, typed, say("This action applies to {cluster}."))


def require_id(cluster_id: str, typed: str, message: Sentence) -> None:
    if not cluster_id or typed.strip() != cluster_id:
        raise RefusedError(
            say("The ID does not match"),
            message.format(cluster=cluster_id),
            say("Type the cluster ID exactly, or leave the cluster unchanged."),
        )


@contextmanager
def cluster_lock(known: ClusterInfo, suffix: str = "") -> Iterator[None]:
    """Lock the cluster against other windows and commands on this computer.

    A ``suffix`` selects a separate lock, to hold around an action that takes the usual one.
    """
    path = known.files.path.with_name(f"{known.files.path.name}{suffix}.lock")
    with ExitStack() as stack:
        with writing(path):
            make_private_folder(path.parent)
            try:
                stack.enter_context(locked(path, _LOCK_PATIENCE_S))
            except TimeoutError as error:
                raise wrong_state_error(
                    say("Another window or command is changing this cluster."),
                    say("Wait until it has finished, then check the cluster again."),
                ) from error
        yield


@contextmanager
def journalled_change(known: ClusterInfo, task: Task, **facts: Fact) -> Iterator[None]:
    """Record the start of a change in the journal, and record its failure if it fails.

    If the change is refused or its outcome is unknown, the cluster state is refreshed.
    """
    try:
        with log_task(known.record, task, **facts):
            yield
    except HsmOutcomeUnknownError, HsmRefusedError:
        known.read_facts()
        raise
    except HsmUnreachableError:
        known.read_local_facts()
        raise
