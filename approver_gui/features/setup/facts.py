# SPDX-License-Identifier: Apache-2.0
"""Facts about a cluster from its control plane, cloudhsm-cli, files and journal.

These facts are never stored. They are collected again whenever the set-up page is opened.
"""

import hashlib
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum
from functools import reduce
from itertools import chain
from pathlib import Path

from approver_gui.cluster import reading
from approver_gui.cluster.port import CertificateRole, ClusterDescription, RootOwner
from approver_gui.errors import ApproverError
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    ClusterCertificates,
    TrustedRoots,
    describe,
    fingerprint,
)
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.flows.ceremony.collecting import ID_DIGITS
from approver_gui.flows.cluster.changed_id import IdQuestion
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.cluster.cluster_state import REGISTERED, ClusterState, team_of
from approver_gui.flows.cluster.known_keys import KEY_EVENTS
from approver_gui.flows.people.key_doubts import KeyDoubt, recorded_doubts
from approver_gui.flows.people.leftover_accounts import NO_FINDINGS, RestoreFindings
from approver_gui.hsm.answers import User
from approver_gui.hsm.types import Role, Service
from approver_gui.journal import Entry, JournalEvent, Task, TaskOutcome, task_event, task_of
from approver_gui.keys.team.quorum import ClusterQuorum, Quorum, Team, quorum_of
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.text import Sentence
from approver_gui.tokens.findings import with_verdict

UNACTIVATED = "unactivated-admin"
"""The first admin's role before activation. Source: AWS CloudHSM User Guide."""
_SENT = task_event(Task.REGISTRATION, TaskOutcome.BEGUN)
Sent = Collection[tuple[str, str]]
"""The keys sent to a cluster, as pairs of admin name and hex fingerprint."""


def keys_sent(entries: Iterable[Entry]) -> frozenset[tuple[str, str]]:
    return frozenset(
        (entry.text("username").lower(), entry.text("fingerprint"))
        for entry in entries
        if entry.event == _SENT and entry.text("role") == Role.ADMIN.value
    )


def proved_admins(cluster_state: ClusterState, roster: Roster, sent: Sent) -> frozenset[str]:
    """Return the admins whose registered key is in the roster and has been proven.

    A key is proven once a signature from it has been verified. A proof is valid for one cluster
    only, so a key counts only if the journal shows that it was sent to this cluster. Other keys
    may also be registered, but no signature from them has been verified.
    """
    able = cluster_state.able_admins()
    return frozenset(
        member.username
        for member in roster.members
        if member.role == Role.ADMIN
        and member.username in able
        and member.key
        and member.proven_at
        and (member.username, member.key.fingerprint().hex()) in sent
    )


def proved_quorum(
    cluster_state: ClusterState, roster: Roster, sent: Sent, value: int
) -> Quorum:
    """Return the admin quorum with a new value, counting only the proven keys."""
    subject = ClusterQuorum(Service.USER, value, proved_admins(cluster_state, roster, sent))
    return quorum_of(subject, team_of(roster, cluster_state))


class ControlPlaneKind(Enum):
    """The way in which a cluster is queried and initialised."""

    EMBEDDED = "embedded"
    AWS = "aws"
    BY_HAND = "by hand"


@dataclass(frozen=True, slots=True)
class CertificateFile:
    """A certificate or CSR in the working folder. A CSR has no issuer or dates."""

    file: str
    subject: str  # untrusted text, like ``issuer``
    issuer: str
    fingerprint: bytes  # SHA-256 of the DER
    valid_until: datetime | None = None
    key_bits: int = 0  # 0 if the key size is unknown
    key_fingerprint: bytes = b""


_WORDING_IN_0_1 = {
    "The cluster CSR": "The cluster's request",
    "AWS's root certificate": "AWS's root",
    "The manufacturer's root certificate": "The manufacturer's root",
    "{paper} is missing, which can happen after initialisation.": (
        "{paper} is missing, as it may after the initialisation."
    ),
    "{paper} does not contain a recognisable partition name: {name}.": (
        "{paper} names no partition that this program can read: {name}."
    ),
    "{paper} does not contain a recognisable HSM name: {name}.": (
        "{paper} names no HSM that this program can read: {name}."
    ),
}
"""The earlier text of certificate warnings, by which the journal identifies accepted ones."""


def _is_accepted(finding: Finding, accepted: set[tuple[str, str]]) -> bool:
    earlier = finding.words.render(lambda template: _WORDING_IN_0_1.get(template, template))
    return any((finding.check_id, text) in accepted for text in (str(finding.words), earlier))


@dataclass(frozen=True, slots=True)
class AcceptedDoubts:
    """A record of the certificate warnings that a user accepted."""

    check_ids: tuple[str, ...]
    certificates_digest: (
        str  # hex digest of the certificates; the acceptance applies only to these
    )
    reason: str
    at: datetime
    # the warning texts, because different warnings can share a check ID
    messages: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class SkippedBackup:
    """A record of the decision to continue without a backup of an issuing CA."""

    authority: str
    at: datetime
    reason: str = ""


@dataclass(frozen=True, slots=True)
class IssuingCertificate:
    """The issuing certificate in the working folder, with its chain."""

    paper: CertificateFile
    name: str = ""  # the local CA that has the private key; empty if the key is elsewhere
    warning: Sentence | None = None  # set if the certificate expires soon
    # the rest of the chain, root last; empty for a root
    above: tuple[CertificateFile, ...] = ()


class InitialisationAttempt(Enum):
    """The status of the cluster's initialisation according to the journal."""

    NONE = "never begun here"
    UNKNOWN = "begun, outcome unknown"
    REFUSED = "refused"
    DONE = "done"


@dataclass(frozen=True, slots=True)
class JournalFacts:
    """Facts about one cluster from the journal. Fingerprints and seals are in hex."""

    begun_at: datetime | None = None
    acceptances: tuple[AcceptedDoubts, ...] = ()
    confirmed_roots: tuple[tuple[str, str], ...] = ()  # ("aws" or "manufacturer", fingerprint)
    attempt: InitialisationAttempt = InitialisationAttempt.NONE
    attempted_at: datetime | None = None  # when initialisation was last started
    initialised_at: datetime | None = None  # set only if this journal records it
    signed_fingerprint: str = ""  # of the certificate sent in that attempt
    verified: tuple[str, ...] = ()  # the ID and verdict of each check in that attempt
    why: str = ""  # reason for the last refusal or unknown outcome; untrusted text
    last_seal: str = ""  # of the cluster's last journal entry
    events: tuple[tuple[int, datetime, str], ...] = ()  # all entries: number, time, action
    keys_sent: frozenset[tuple[str, str]] = frozenset()  # see the function keys_sent()
    skipped_backups: tuple[SkippedBackup, ...] = ()
    # The users, as ``role/username``, whom a change of people last added or removed.
    joined: frozenset[str] = frozenset()
    left: frozenset[str] = frozenset()
    key_doubts: tuple[KeyDoubt, ...] = ()  # including those about replaced keys

    @property
    def last_change(self) -> int:
        """The number of the last journal entry that may have changed the cluster.

        Only changes to users, keys and quorum values count. The number is 0 if there is no such
        entry.
        """
        changes = (number for number, _at, action in self.events if task_of(action) in _CHANGES)
        return max(changes, default=0)


@dataclass(frozen=True, slots=True)
class KnownKey:
    """The cluster's signing key, as this computer last saw it."""

    label: str
    reference: str
    owner: str
    share_with: tuple[str, ...] = ()
    manage: int = 0  # approvals needed to manage the key
    use: int = 0
    at: datetime | None = None
    # True if read from a key list, not the generation response
    is_listed: bool = False
    extractable: tuple[str, ...] = ()  # the owner's keys that are extractable
    destroyable: bool | None = None  # None if the journal does not record it
    was_extractable: bool = False  # True if it is no longer extractable, but once was
    # The users who gained or lost the key after the set-up generated or found it.
    changed_shares: frozenset[str] = frozenset()
    kind: str = ""  # empty if the journal does not record it


@dataclass(frozen=True, slots=True)
class FirstSignatureState:
    """The journal's record of the rehearsal signature. Digests are in hex."""

    ceremony: str
    at: datetime
    payload_sha256: str
    made_sha256: str
    approvers: tuple[str, ...] = ()
    operation_id: str = ""  # the ID in the history; empty if no approvals were needed


@dataclass(frozen=True, slots=True)
class HostState:
    """The state of the issuing certificate file on the cloudhsm-cli host."""

    fingerprint: bytes | None = None  # None if the file is missing or unreadable
    is_ours: bool | None = None  # None if there is no local issuing certificate to compare
    error: ApproverError | None = None  # why the file cannot be read
    path: str = ""


@dataclass(frozen=True, slots=True)
class SetupFacts:
    """Everything that is known about one cluster.

    A field is None or empty if the information is missing or was not reported.
    """

    asked_at: datetime  # last query of the control plane, host and cloudhsm-cli; timezone-aware
    way: ControlPlaneKind
    cluster_id: str = ""  # empty until a cluster exists
    described: ClusterDescription | None = None
    aws_error: ApproverError | None = None  # why the control plane query failed
    certificate_files: tuple[
        CertificateFile, ...
    ] = ()  # in the working folder, including the roots
    missing: tuple[str, ...] = ()  # the AWS names of the missing files
    folder_error: ApproverError | None = None  # why the working folder cannot be read
    findings: tuple[Finding, ...] = ()  # verification results; empty while files are missing
    issuer: IssuingCertificate | None = None
    signed: CertificateFile | None = None
    signed_findings: tuple[Finding, ...] = ()  # whether ``signed`` matches the CSR and issuer
    cluster_certificate: CertificateFile | None = None  # the one installed in the cluster
    # whether the local issuer signed that certificate for the local CSR
    is_ours: bool | None = None
    noted: JournalFacts = field(default_factory=JournalFacts)
    at_host: HostState | None = None
    cluster_state: ClusterState | None = None  # reported by cloudhsm-cli without a login
    cli_error: ApproverError | None = None  # why the cloudhsm-cli query failed
    roster: Roster = field(default_factory=Roster)
    cluster_config: ClusterConfig = field(default_factory=ClusterConfig)
    key: KnownKey | None = None
    rehearsed: FirstSignatureState | None = None
    # Quorum-protected keys that are extractable, according to the owners' key lists seen so
    # far.
    extractable: tuple[str, ...] = ()
    missed_hsms: tuple[Sentence, ...] = ()  # the changes of users that are still in doubt
    id_question: IdQuestion | None = None  # set if the cluster was recorded with another ID
    after_restore: RestoreFindings = NO_FINDINGS

    @property
    def needs_new_key(self) -> bool:
        """Whether the signing key is or was extractable, so that a plan may replace it."""
        key = self.key
        return key is not None and (
            key.was_extractable or f"{key.label} ({key.reference})" in self.extractable
        )

    @property
    def answers(self) -> bool:
        """Whether cloudhsm-cli reaches an initialised cluster and can list its users."""
        return self.cluster_state is not None and bool(self.cluster_state.users)

    @property
    def is_initialised(self) -> bool:
        """Whether any available source shows that the cluster is initialised."""
        is_described = self.described is not None and self.described.is_initialised
        return is_described or self.answers or self.cluster_certificate is not None

    @property
    def is_activated(self) -> bool:
        """Whether the cluster has users and none of them is an unactivated admin."""
        users = self.cluster_state.users if self.cluster_state else ()
        return bool(users) and all(user.role != UNACTIVATED for user in users)

    @property
    def stops(self) -> tuple[Finding, ...]:
        return with_verdict(self.findings, Verdict.STOP)

    @property
    def doubts(self) -> tuple[Finding, ...]:
        return with_verdict(self.findings, Verdict.DOUBT)

    @property
    def is_verified(self) -> bool:
        """Whether the certificates were verified and every warning is accepted."""
        is_judged = bool(self.findings) and not self.missing
        return is_judged and not (self.stops or self.open_doubts)

    @property
    def request(self) -> CertificateFile | None:
        name = FILE_NAMES[CertificateRole.CSR]
        return next((cert for cert in self.certificate_files if cert.file.endswith(name)), None)

    @property
    def is_request_alone(self) -> bool:
        """Whether a manual set-up has the CSR but lacks some of the cluster's certificates.

        This may happen on an issuing CA's computer.
        """
        is_by_hand = self.way is ControlPlaneKind.BY_HAND and not self.is_initialised
        return is_by_hand and self.request is not None and bool(self.missing)

    @property
    def certificates_digest(self) -> str:
        """A hex SHA-256 that identifies the set of certificates.

        It is computed from their names and fingerprints.
        """
        lines = (f"{cert.file} {cert.fingerprint.hex()}" for cert in self.certificate_files)
        return hashlib.sha256("\n".join(sorted(lines)).encode()).hexdigest()

    @property
    def accepted(self) -> tuple[AcceptedDoubts, ...]:
        digest = self.certificates_digest
        return tuple(
            acceptance
            for acceptance in self.noted.acceptances
            if acceptance.certificates_digest == digest
        )

    @property
    def open_doubts(self) -> tuple[Finding, ...]:
        accepted = [
            zip(acceptance.check_ids, acceptance.messages, strict=False)
            for acceptance in self.accepted
        ]
        settled = set(chain.from_iterable(accepted))
        return tuple(finding for finding in self.doubts if not _is_accepted(finding, settled))

    def user(self, user_config: UserConfig) -> User | None:
        return (
            self.cluster_state.user(user_config.username, user_config.role.value)
            if self.cluster_state
            else None
        )

    def lacking(self) -> tuple[UserConfig, ...]:
        wanted = (
            user for user in self.cluster_config.users if user.user_id not in self.noted.left
        )
        return tuple(user for user in wanted if self.user(user) is None)

    @property
    def key_doubts(self) -> tuple[KeyDoubt, ...]:
        """The registered keys that their users must confirm or replace."""
        return tuple(doubt for doubt in self.noted.key_doubts if doubt.is_open(self.roster))

    @property
    def has_restore_warnings(self) -> bool:
        """Whether a restore may have undone something that nobody has checked yet."""
        is_in_doubt = any(doubt.replaced_at for doubt in self.key_doubts)
        return is_in_doubt or self.after_restore != NO_FINDINGS

    def unregistered(self) -> tuple[UserConfig, ...]:
        again = {doubt.user for doubt in self.key_doubts if doubt.is_disowned}
        return tuple(
            wanted
            for wanted in self.cluster_config.to_register
            if wanted.user_id not in self.noted.left
            and (
                (user := self.user(wanted)) is None
                or REGISTERED not in user.quorum
                or wanted.user_id in again
            )
        )

    def differing(self) -> tuple[Sentence, ...]:
        return tuple(self.cluster_state.differing()) if self.cluster_state else ()

    @property
    def team(self) -> Team:
        """The cluster's users, or the roster's if the cluster has not been read."""
        if self.cluster_state:
            return team_of(self.roster, self.cluster_state)
        return Team.of(self.roster)

    def proved(self) -> tuple[UserConfig, ...]:
        """Return the admins whose registered key is in the roster and has been proven."""
        if self.cluster_state is None:
            return ()
        proven = proved_admins(self.cluster_state, self.roster, self.noted.keys_sent)
        return tuple(admin for admin in self.cluster_config.admins if admin.username in proven)


# --- Facts from the journal ---

_CHANGES = {
    (task, end)
    for task in (
        Task.ACTIVATION,
        Task.USER_CREATION,
        Task.REGISTRATION,
        Task.QUORUM_SETTING,
        Task.KEY_MAKING,
    )
    for end in (TaskOutcome.DONE, TaskOutcome.UNKNOWN)
}


def summarise_entries(entries: Iterable[Entry]) -> JournalFacts:
    """Summarise a cluster's journal entries, which must be given oldest first."""
    entries = tuple(entries)
    summary = reduce(_after, entries, JournalFacts(keys_sent=keys_sent(entries)))
    return replace(
        summary,
        key_doubts=recorded_doubts(entries),
        last_seal=entries[-1].seal if entries else "",
        events=tuple((entry.number, entry.at, entry.event) for entry in entries),
    )


def _after(summary: JournalFacts, entry: Entry) -> JournalFacts:  # noqa: PLR0911 -- one for each act
    match task_of(entry.event) or entry.event:
        case JournalEvent.SETUP_BEGUN:
            return replace(summary, begun_at=summary.begun_at or entry.at)
        case JournalEvent.ROOT_CONFIRMED:
            root = (entry.text("root"), entry.text("fingerprint"))
            return replace(summary, confirmed_roots=(*summary.confirmed_roots, root))
        case JournalEvent.DOUBTS_ACCEPTED:
            values = entry.texts("checks"), entry.text("papers"), entry.text("reason"), entry.at
            accepted = AcceptedDoubts(*values, entry.texts("words"))
            return replace(summary, acceptances=(*summary.acceptances, accepted))
        case JournalEvent.AUTHORITY_BACKUP_SKIPPED:
            skip = SkippedBackup(entry.text("authority"), entry.at, entry.text("reason"))
            return replace(summary, skipped_backups=(*summary.skipped_backups, skip))
        case JournalEvent.PEOPLE_CHANGE_STARTED:
            joining = set(entry.texts("joining"))
            leaving = set(entry.texts("leaving"))
            joined = summary.joined - leaving | joining
            left = summary.left - joining | leaving
            return replace(summary, joined=joined, left=left)
        case Task.INITIALISATION, TaskOutcome.BEGUN:
            return replace(
                summary,
                attempt=InitialisationAttempt.UNKNOWN,
                attempted_at=entry.at,
                signed_fingerprint=entry.text("signed"),
                verified=entry.texts("verified"),
                why="",
            )
        case Task.INITIALISATION, TaskOutcome.UNKNOWN:
            why = entry.text("why")
            return replace(summary, attempt=InitialisationAttempt.UNKNOWN, why=why)
        case Task.INITIALISATION, TaskOutcome.REFUSED:
            why = entry.text("why")
            return replace(summary, attempt=InitialisationAttempt.REFUSED, why=why)
        case JournalEvent.INITIALISED:
            return replace(summary, attempt=InitialisationAttempt.DONE, initialised_at=entry.at)
        case _:
            return summary


def deleted_users(entries: Iterable[Entry], state: ClusterState) -> set[str]:
    """Return the users, as ``role/username``, who once existed but are no longer listed."""
    existed = set[str]()
    joining = set[str]()
    for entry in entries:
        if entry.event in KEY_EVENTS:
            existed |= {f"{Role.CRYPTO_USER.value}/{it}" for it in entry.texts("share_with")}
        elif entry.event == task_event(Task.USER_CREATION, TaskOutcome.DONE):
            existed.add(f"{entry.text('role')}/{entry.text('username')}")
        elif entry.event == JournalEvent.PEOPLE_CHANGE_STARTED:
            joining = set(entry.texts("joining"))
            existed -= joining
        elif (
            entry.event == JournalEvent.PEOPLE_CHANGE_ENDED
            and entry.text("outcome") != "abandoned"
        ):
            existed |= joining
    names = {user.username.lower() for user in state.users}
    return {it for it in existed if names and it.partition("/")[2].lower() not in names}


def known_key(entries: Iterable[Entry]) -> KnownKey | None:
    noted_keys = [entry for entry in entries if entry.event in KEY_EVENTS]
    if not noted_keys:
        return None
    last = noted_keys[-1]
    destroyable = last.facts.get("destroyable")
    kinds = (
        it.text("kind") for it in reversed(noted_keys) if it.text("key") == last.text("key")
    )
    return KnownKey(
        label=last.text("label"),
        reference=last.text("key"),
        owner=last.text("owner"),
        share_with=last.texts("share_with"),
        manage=last.amount("manage"),
        use=last.amount("use"),
        at=last.at,
        is_listed=last.event == JournalEvent.CLUSTER_KEY_NOTED,
        extractable=last.texts("extractable"),
        destroyable=destroyable if isinstance(destroyable, bool) else None,
        was_extractable=last.facts.get("was_extractable") is True,
        kind=next(filter(None, kinds), ""),
    )


def rehearsal_digests(entries: Iterable[Entry]) -> tuple[str, ...]:
    """Return the hex SHA-256 of each file written for a rehearsal signature."""
    return tuple(
        entry.text("sha256")
        for entry in entries
        if entry.event == JournalEvent.REHEARSAL_WRITTEN
    )


def of_cluster(entries: Iterable[Entry], names: Collection[str]) -> Iterator[Entry]:
    """Yield the ceremony entries that belong to a cluster with one of these names.

    Older entries, which do not name a cluster, are included.
    """
    return (entry for entry in entries if entry.text(CLUSTER) in {"", *names})


def signing_ceremonies(entries: Iterable[Entry], key: str) -> tuple[Entry, ...]:
    """Return the first entry of each ceremony for signing with the given key.

    ``key`` is a key reference such as ``0x220d``.
    """
    wanted = (JournalEvent.OPERATION_FIXED, key)
    return tuple(entry for entry in entries if (entry.event, entry.text("key")) == wanted)


def ceremony_of(fixed: Entry) -> str:
    return fixed.seal[:ID_DIGITS]


def rehearsed(
    fixed: Entry, ceremony: str, entries: Iterable[Entry]
) -> FirstSignatureState | None:
    """Return the rehearsal signature, or None if the ceremony has no verified one."""
    approvers: tuple[str, ...] = ()
    for entry in entries:
        approvers = entry.texts("approvers") or approvers
        if entry.event == JournalEvent.EXECUTION_DONE and entry.facts.get("verified") is True:
            digests = fixed.text("sha256"), entry.text("made_sha256")
            return FirstSignatureState(ceremony, entry.at, *digests, approvers)
    return None


# --- Facts from the certificate files ---


def describe_certificate(name: str, pem: bytes) -> CertificateFile:
    """Describe a certificate or CSR. Raises ``CertificateError`` if it is invalid."""
    info = describe(pem)
    return CertificateFile(
        file=name,
        subject=info.subject,
        issuer=info.issuer or "",
        fingerprint=info.fingerprint,
        valid_until=info.ends,
        key_bits=info.key_bits or 0,
        key_fingerprint=info.key_fingerprint,
    )


def trust(certificates: ClusterCertificates, noted: JournalFacts) -> TrustedRoots:
    """Return the roots that a user confirmed, in addition to the known roots."""
    fingerprints = {
        root: fingerprint(pem) for root in RootOwner if (pem := certificates.root(root))
    }
    known = noted.confirmed_roots
    return TrustedRoots(
        {root: own for root, own in fingerprints.items() if (root.value, own.hex()) in known}
    )


def is_signed_by(certificate: bytes | None, issuer: bytes | None) -> bool | None:
    """Return whether the issuer signed the certificate, or None if either is missing."""
    if certificate is None or issuer is None:
        return None
    cert = reading.read_certificate(certificate, "PEM")
    key = reading.read_chain(issuer, "PEM")[0]
    return cert.issuer == key.subject and key.key.verifies(cert)


def is_its_own(
    certificate: bytes | None, issuer: bytes | None, csr: bytes | None
) -> bool | None:
    """Return whether the certificate was signed by ``issuer`` and matches the CSR.

    The CSR is only compared if it is given. Returns None if either certificate is missing.
    """
    if not certificate or not is_signed_by(certificate, issuer):
        return is_signed_by(certificate, issuer)
    cert = reading.read_certificate(certificate, "PEM")
    return csr is None or reading.read_request(csr, "PEM").key == cert.key


def shown_at(place: Path, pem: bytes | None) -> CertificateFile | None:
    return None if pem is None else describe_certificate(place.name, pem)
