# SPDX-License-Identifier: Apache-2.0
"""The points at which a set-up needs a person, and the progress that leads up to them.

Each stop contains everything that a screen or a prompt needs. Its docstring names the methods
of ``SetupRunner`` that answer it.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum
from pathlib import Path

from approver_gui.cluster.port import ClusterDescription, RootOwner
from approver_gui.errors import ApproverError, HsmOutcomeUnknownError
from approver_gui.features.setup.cluster.certificates import download_names
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.facts import CertificateFile, SetupFacts
from approver_gui.features.setup.host import HostPlan
from approver_gui.features.setup.steps import SetupStep, StepView
from approver_gui.flows.ceremony.execution.final_check import FinalCheck
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig
from approver_gui.flows.ceremony.sheets import CopiedToken
from approver_gui.flows.cluster.aws_cli import Instruction
from approver_gui.signing.checks import Finding
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence
from approver_gui.tokens.approval_count import ApprovalCount, FileFinding
from approver_gui.tokens.rejection import RejectionFile

# --- Stops in any stage ---


@dataclass(frozen=True, slots=True)
class FailureStop:
    """An error, which remains the stop until ``retry`` is called.

    ``retry`` queries the cluster first, so a change that took effect is not repeated.
    """

    step: SetupStep
    error: ApproverError

    @property
    def is_outcome_unknown(self) -> bool:
        return isinstance(self.error, HsmOutcomeUnknownError)


class PasswordUse(Enum):
    """The reason why a password is needed."""

    ACTIVATION = "activation"  # the first admin chooses a new password
    USERS = "users"
    QUORUM = "quorum"
    KEY = "key"
    TEST_SIGNATURE = "test signature"
    SHARING = "sharing"  # a key's owner lists, shares and unshares keys
    LISTING = "listing"  # before a user is deleted; ``skip_listing`` also answers it


@dataclass(frozen=True, slots=True)
class PasswordStop:
    """An admin or a key's owner must enter a password: ``give_password``."""

    user: UserConfig
    use: PasswordUse

    @property
    def is_new(self) -> bool:
        return self.use is PasswordUse.ACTIVATION


# --- The cluster ---


class AwsWork(Enum):
    """The change that AWS is making."""

    CLUSTER = "cluster"
    FIRST_HSM = "first HSM"
    INITIALISATION = "initialisation"
    ACTIVATION = "cluster state ACTIVE"
    FURTHER_HSM = "further HSM"


@dataclass(frozen=True, slots=True)
class WaitingStop:
    """AWS is changing the cluster. Keep calling ``poll``; no person is needed."""

    work: AwsWork
    described: ClusterDescription
    since: datetime  # the start of this runner's wait


@dataclass(frozen=True, slots=True)
class EarlierClusterStop:
    """The plan has no cluster ID, but this computer already requested a cluster in its subnets.

    Answer with ``use_cluster`` or ``create_another_cluster``. ``candidates`` is empty if the
    request had no response and AWS lists no matching cluster yet; ``run`` then checks again.
    """

    requested_at: datetime
    candidates: tuple[ClusterDescription, ...]


@dataclass(frozen=True, slots=True)
class FilesStop:
    """Certificate files are missing: ``take_files``, ``take_root`` or ``flow.take_pasted``."""

    missing: tuple[str, ...]  # the AWS names of the files
    missing_roots: tuple[RootOwner, ...]
    instruction: Instruction | None  # the commands that fetch them, if there is no AWS access

    @property
    def download_names(self) -> list[str]:
        return download_names(self.missing)


@dataclass(frozen=True, slots=True)
class UnknownRootStop:
    """A root certificate is not known: ``confirm_root``, or ``take_root`` to replace it."""

    root: RootOwner
    certificate: CertificateFile


@dataclass(frozen=True, slots=True)
class WarningsStop:
    """The certificate checks found warnings: ``accept_warnings``."""

    warnings: tuple[Finding, ...]


@dataclass(frozen=True, slots=True)
class PassphraseStop:
    """The issuing CA's passphrase or PIN is needed: ``give_passphrase``."""

    name: str
    subject: str  # untrusted text
    is_new: bool  # True if the CA is about to be created
    warning: Sentence | None = None  # set if the CA's certificate expires soon
    # Set if a rehearsal's CA would sign for a real cluster: ``use_new_authority`` avoids that.
    rehearsal_warning: Sentence | None = None


@dataclass(frozen=True, slots=True)
class BackupStop:
    """The issuing CA has no backup: ``back_up`` or ``skip_backup``."""

    name: str
    subject: str  # untrusted text
    needs_passphrase: bool  # False if the passphrase is still in memory


@dataclass(frozen=True, slots=True)
class RecoveryCodeStop:
    """The recovery code must be written down: ``confirm_backup`` or ``discard_backup``.

    The runner wipes ``code`` when the stop ends.
    """

    name: str
    path: Path
    code: Secret


@dataclass(frozen=True, slots=True)
class SignElsewhereStop:
    """The CA's key is on another computer: ``save_csr``, then ``take_signed``.

    After ``save_csr``, ``poll`` looks for ``signed_name`` and ``issuer_name`` in that folder.
    """

    request: CertificateFile  # the verified CSR
    signed_name: str
    issuer_name: str
    saved: Path | None = None  # the path to which ``save_csr`` wrote the CSR
    problem: ApproverError | None = None  # why the files in the folder were not accepted


@dataclass(frozen=True, slots=True)
class IssuerStop:
    """The issuing certificate of an initialised cluster is missing: ``take_issuer``."""

    problem: Sentence | None = None  # why the plan's CA was not used


@dataclass(frozen=True, slots=True)
class InitialiseStop:
    """The permanent initialisation must be confirmed: ``initialise``."""

    cluster_id: str
    signed: CertificateFile
    issuer: CertificateFile
    is_manual: bool  # True if the answer only leads to a ``ManualStop``
    remark: Sentence | None = None  # an earlier attempt's result, or a doubt about the CA


@dataclass(frozen=True, slots=True)
class ManualStop:
    """The user must run commands, then call ``run`` to check the result.

    For ``SetupStep.INITIALISE``, ``take_files`` accepts the cluster's certificate. For
    ``SetupStep.USERS``, the commands add an HSM.
    """

    step: SetupStep
    message: Sentence
    instructions: tuple[Instruction, ...] = ()
    is_advice: bool = False  # True if the result cannot be checked: ``acknowledge_advice``


@dataclass(frozen=True, slots=True)
class HostStop:
    """The commands for the cloudhsm-cli host must be confirmed: ``prepare_host``."""

    commands: HostPlan
    note: Sentence  # the security group that the host needs
    address: str  # the proposed HSM address; may be empty
    status: Sentence | None = None  # what is missing, or why cloudhsm-cli cannot connect


# --- People, quorum values and the key ---


@dataclass(frozen=True, slots=True)
class VisitStop:
    """The next person is needed: ``begin_visit``, or ``choose_person`` for another one."""

    user: UserConfig
    number: int  # counted from 1
    count: int
    is_new: bool  # True if the user is about to be created and chooses a password
    needs_password: bool  # False if the password is still in memory
    registers: bool  # False if the user is only created, without an approval key
    quorum: int  # the number of passwords with this role that are a quorum; 0 if there is none
    others: tuple[UserConfig, ...] = ()
    is_password_reset: bool = False  # True if the user exists, and only the password is new


@dataclass(frozen=True, slots=True)
class OpenToken:
    """A token that is waiting for signatures.

    ``use_folder`` saves it to another folder, ``poll`` and ``add_files`` collect the signed
    files, and ``replace_token`` requests a new one.
    """

    folder: Path
    saved: CopiedToken | None  # None if it could not be written; see ``problem``
    digest: bytes  # the digest whose words the approvers compare
    expires_at: datetime
    is_expired: bool = False
    problem: ApproverError | None = None  # why it was not saved, or a returned file is invalid
    start: str = ""  # of a service token's ``token`` field, for approvers without a sheet


@dataclass(frozen=True, slots=True)
class RegistrationStop:
    """A person must sign their registration token, then compare words: ``register_key``.

    ``choose_person`` cancels the token.
    """

    user: UserConfig
    number: int
    count: int
    token: OpenToken
    key_fingerprint: bytes | None = None  # None until a valid signed file has been returned
    warning: Sentence | None = None  # set if the key cannot be registered
    others: tuple[UserConfig, ...] = ()
    has_conflict: bool = False  # True if different keys have signed the token
    is_other_key: bool = False  # True if the roster's key is required, but another has signed


@dataclass(frozen=True, slots=True)
class RaiseQuorumStop:
    """Raising the admin quorum, which cannot be undone, must be confirmed: ``raise_quorum``."""

    value: int
    admins: tuple[UserConfig, ...]  # the admins whose key is known to work
    cautions: tuple[Sentence, ...]


class ChangeStep(Enum):
    """The kinds of step in a change of people, in order."""

    FORMER_KEY = "former key"  # of a leaver whose approval a restored cluster needs
    RESET = "reset password"  # of a user whom an executor has locked
    CREATE = "create"
    REGISTER = "register"
    SHARE = "share"
    POLICY = "policy"
    UNSHARE = "unshare"
    HOST = "executor"
    DELETE = "delete"
    FORGET = "roster"
    PIN = "pin"


@dataclass(frozen=True, slots=True)
class SimpleTally:
    """The count of a policy change, which the cluster does not execute."""

    needed: int
    missing: int
    findings: tuple[FileFinding, ...] = ()


@dataclass(frozen=True, slots=True)
class ReviewStop:
    """Warnings about a change of people must be confirmed: ``PeopleRunner.confirm``."""

    warnings: tuple[Sentence, ...]
    needs_reason: bool = False  # True to override a rejection, or to delete a user unchecked


@dataclass(frozen=True, slots=True)
class ApprovalsStop:
    """A token needs approvals. Its operation then runs, unless the final check objects."""

    step: SetupStep  # QUORUM or REHEARSE; USERS in a change of people
    approvers: tuple[UserConfig, ...]
    approved: tuple[str, ...]  # user names
    tally: ApprovalCount | SimpleTally
    token: OpenToken
    rejections: tuple[RejectionFile, ...] = ()
    # Set if there are enough approvals, but the final check objects. ``execute_anyway`` or
    # ``replace_token`` continues.
    findings: FinalCheck | None = None
    operation: Sentence | None = None  # set only in a change of people, like ``kind``
    kind: ChangeStep | None = None
    # how to sign a policy change, by the name of each approver who may be using OpenSSL
    instructions: Mapping[str, Sentence | None] = field(default_factory=dict)
    uncounted: tuple[str, ...] = ()  # those whose approval of a policy change does not count

    @property
    def counted(self) -> int:
        return self.tally.needed - self.tally.missing

    @property
    def is_login(self) -> bool:
        """Whether the token is an MFA challenge, which only its user signs."""
        return self.operation is not None and self.kind is None


@dataclass(frozen=True, slots=True)
class KeyStop:
    """The new key's permanent quorum values must be confirmed: ``generate_key``."""

    key: NewKeyConfig
    able: int  # the number of users who will be able to approve
    cautions: tuple[Sentence, ...]


@dataclass(frozen=True, slots=True)
class FinishedStop:
    """Every step of the plan is done."""

    warnings: tuple[Sentence, ...] = ()
    password_advice: Sentence | None = None  # only in the run that finishes the set-up
    baseline_advice: Sentence | None = None  # for the newcomers of a change of people


Stop = (
    FailureStop
    | PasswordStop
    | WaitingStop
    | EarlierClusterStop
    | FilesStop
    | UnknownRootStop
    | WarningsStop
    | PassphraseStop
    | BackupStop
    | RecoveryCodeStop
    | SignElsewhereStop
    | IssuerStop
    | InitialiseStop
    | ManualStop
    | HostStop
    | VisitStop
    | RegistrationStop
    | RaiseQuorumStop
    | ReviewStop
    | ApprovalsStop
    | KeyStop
    | FinishedStop
)


# --- Progress ---


class Stage(Enum):
    """The four stages of a set-up, in order."""

    CLUSTER = "cluster"
    PEOPLE = "people"
    KEY = "key"
    TEST_SIGNATURE = "test signature"


class Milestone(Enum):
    """The parts of the cluster stage, in order."""

    CREATED = "cluster and first HSM"
    VERIFIED = "verification"
    SIGNED = "issuing CA and CSR"
    BACKED_UP = "CA backup"
    INITIALISED = "initialisation"
    CONNECTED = "cloudhsm-cli"
    ACTIVATED = "activation"
    HSMS_ADDED = "further HSMs"


class PartState(Enum):
    """The state of a stage, a milestone or a person's visit."""

    DONE = "done"
    SKIPPED = "skipped"  # the CA backup, or an impossible step in a change of people
    CURRENT = "current"
    LATER = "later"


@dataclass(frozen=True, slots=True)
class MilestoneProgress:
    """The state of one part of the cluster stage."""

    milestone: Milestone
    state: PartState
    done_at: datetime | None = None  # None unless this computer's journal records it


@dataclass(frozen=True, slots=True)
class PersonProgress:
    """The state of one person's visit."""

    user: UserConfig
    state: PartState
    is_owner: bool
    registers: bool  # False if the user needs no approval key


@dataclass(frozen=True, slots=True)
class ChangeRow:
    """The state of one step in a change of people."""

    kind: ChangeStep
    title: Sentence
    state: PartState
    note: Sentence | None = None


@dataclass(frozen=True, slots=True)
class Progress:
    """The state of a set-up, derived from the facts. It is never stored."""

    facts: SetupFacts
    steps: tuple[StepView, ...]  # the steps of the plan, with their evidence
    stage: Stage | None  # None if every step is done
    stages: Mapping[Stage, PartState]  # without the test signature if the plan has none
    milestones: tuple[MilestoneProgress, ...]  # only those that apply to the plan
    people: tuple[PersonProgress, ...]  # in the order of their visits
    stop: Stop | None = None  # None while the set-up is paused
    passwords_held: tuple[str, ...] = ()  # the users whose passwords are in memory
    is_passphrase_held: bool = False
    notes: tuple[Sentence, ...] = ()  # results and cautions of the last change
    changes: tuple[ChangeRow, ...] = ()  # only in a change of people
