# SPDX-License-Identifier: Apache-2.0
"""A set-up plan that is being edited, and may therefore be incomplete or invalid.

A draft is immutable. Change plain fields with ``dataclasses.replace``. Use a ``with_`` method
if there is one, because it also updates the proposed values that the user has not changed. The
module ``review`` finds a draft's problems.
"""

import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum
from itertools import count
from pathlib import Path

from approver_gui.cluster.port import AwsClusterState, RootOwner
from approver_gui.errors import RefusedError
from approver_gui.features.setup.action_base import SIGNED
from approver_gui.features.setup.cluster.authority import CaInfo
from approver_gui.features.setup.cluster.certificates import ISSUER_FILE_NAME
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.plan import (
    DEFAULT_COMMON_NAME,
    DEFAULT_HSMS,
    DEFAULT_REGISTRATIONS,
    DEFAULT_YEARS,
    AuthorityConfig,
    HostConfig,
    SetupPlan,
    TrustedRootConfig,
    fault,
)
from approver_gui.features.setup.planning.writer import write_plan
from approver_gui.flows.ceremony.operations.admin import LEAST_M, MOST_M
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig, possible_kinds
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import (
    TOOL,
    Connection,
    Embedded,
    OverSsh,
    ViaExecutor,
)
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.flows.cluster.coordinators import COORDINATORS, deputy_of
from approver_gui.flows.cluster.setup_target import (
    AwsChoice,
    ByHandChoice,
    EmbeddedChoice,
    SetupTarget,
    aws,
    choice_by_hand,
    cluster_id_of,
)
from approver_gui.flows.people.policy import has_rules
from approver_gui.hsm.answers import Key
from approver_gui.hsm.types import KeyClass, Role, Service
from approver_gui.keys.algorithms import ClusterMode, HsmType, kind_of
from approver_gui.keys.team.quorum import ClusterQuorum, Quorum, Team, planned_quorum
from approver_gui.payloads.formats import Purpose
from approver_gui.settings import AppFolders
from approver_gui.system import typed_path
from approver_gui.text import Sentence, say
from approver_gui.tokens.voters import Policy

PLAN_FILE = "plan.toml"
ONE_ADMIN_REASON = "The cluster has only one admin"
MAX_PREFILLED_USERS = 30
"""With more users on a cluster, a draft lists only the admins and the key's users."""
_FIRST = UserConfig(FIRST_ADMIN, Role.ADMIN)


class ClusterLocation(Enum):
    """The kind of cluster that a plan sets up."""

    REHEARSAL = "rehearsal"
    NEW_AWS = "new"
    EXISTING = "existing"  # an AWS cluster, or an embedded one if ``existing_file`` is set
    WITHOUT_AWS = "without AWS access"


class AuthoritySource(Enum):
    """The origin of the issuing CA. A CA is imported first and then chosen as EXISTING."""

    CREATE = "create"
    EXISTING = "existing"
    ELSEWHERE = "elsewhere"  # its private key is on another computer


@dataclass(frozen=True, slots=True)
class KeyProposal:
    """The name of a key purpose, and the label and key type proposed for it."""

    title: Sentence
    label: str
    kind: KeyKind


PROPOSALS: Mapping[Purpose | None, KeyProposal] = {
    None: KeyProposal(say("Not specified"), "signing-key", KeyKind.RSA_2048),
    Purpose.PAYMENTS: KeyProposal(say("Payment files"), "payments-key", KeyKind.RSA_2048),
    Purpose.CERTIFICATES: KeyProposal(say("Certificates and CRLs"), "ca-key", KeyKind.P384),
    Purpose.TRANSACTIONS: KeyProposal(say("Transactions"), "transactions-key", KeyKind.K256),
    Purpose.RELEASES: KeyProposal(say("Software releases"), "release-key", KeyKind.RSA_3072),
}


@dataclass(frozen=True, slots=True)
class PlanDraft:
    """The values of the Plan page. Create one with :func:`new_draft`.

    Fields that do not apply to the current choices keep their values but are not used.
    """

    folder: Path  # for the files whose paths are left empty
    now: datetime
    authorities: tuple[CaInfo, ...] = ()  # the issuing CAs on this computer
    facts: SetupFacts | None = (
        None  # the state of an existing cluster; use ``known`` to read it
    )
    inspected: SetupTarget | None = None  # the cluster that ``facts`` describes
    keys: tuple[Key, ...] = ()  # the cluster's keys, if a crypto user has listed them

    where: ClusterLocation = ClusterLocation.REHEARSAL
    cluster_file: str = ""  # for REHEARSAL; created if it does not exist
    existing_file: str = ""  # for EXISTING
    region: str = ""
    profile: str = ""
    cluster_id: str = ""
    hsms: int = DEFAULT_HSMS
    saved_hsms: int | None = None  # the number in the opened plan, if it has one
    subnets: str = ""  # separated by commas or spaces
    mode: ClusterMode = ClusterMode.FIPS
    uses_ssh: bool = False
    destination: str = ""
    saved_destination: str = ""  # from saved data, and therefore allowed to have ssh options
    tool: str = TOOL
    tool_cluster: str = ""  # needed if cloudhsm-cli is configured for several clusters
    host: HostConfig = field(default_factory=HostConfig)
    roots: tuple[TrustedRootConfig, ...] = ()
    certificate_folder: str = ""  # for WITHOUT_AWS

    authority: AuthoritySource = AuthoritySource.CREATE
    existing_authority: str = ""  # the name of the CA, for EXISTING
    saved_authority: str = ""  # the name in the opened plan, which uses that CA if it exists
    authority_name: str = "issuing"
    common_name: str = DEFAULT_COMMON_NAME
    organisation: str = ""
    country: str = ""
    years: int = DEFAULT_YEARS
    needs_keyring: bool = False
    issuer_file: str = ""  # for ELSEWHERE, like ``signed_file``
    signed_file: str = ""

    people: tuple[UserConfig, ...] = (_FIRST,)
    admin_quorum: int = 0  # 0 for no quorum, which needs a reason
    reason: str = ONE_ADMIN_REASON

    purpose: Purpose | None = None
    label: str = PROPOSALS[None].label
    kind: KeyKind = PROPOSALS[None].kind
    owner: str = ""
    key_users: tuple[str, ...] = ()  # the crypto users with access to the key
    use: int = LEAST_M  # approvals needed to sign; 0 for none
    manage: int = LEAST_M
    destroyable: bool | None = False  # None if a loaded plan omits it
    requires_sheet: bool = True
    rejection_blocks: bool = True
    excludes_requester: bool = False
    chosen_deputy: str = ""  # use ``deputy`` to read it
    rehearse: bool = True  # whether to end with a test signature

    registrations: str = ""
    signers: Mapping[str, str] = field(default_factory=dict)
    accepted: Mapping[str, str] = field(default_factory=dict)

    # --- Derived values ---

    @property
    def admins(self) -> tuple[str, ...]:
        return tuple(user.username for user in ClusterConfig(self.people).admins)

    @property
    def crypto_users(self) -> tuple[str, ...]:
        return tuple(user.username for user in ClusterConfig(self.people).crypto_users)

    @property
    def share_with(self) -> tuple[str, ...]:
        return tuple(name for name in self.key_users if name != self.owner)

    @property
    def deputy(self) -> str:
        return self.chosen_deputy if self.use and self.chosen_deputy in self.share_with else ""

    @property
    def coordinators(self) -> tuple[str, ...]:
        """See :attr:`SetupPlan.coordinators`."""
        return (self.owner, self.deputy) if self.deputy and self.excludes_requester else ()

    @property
    def policy(self) -> Policy:
        """The rules to create. A key without a quorum gets none."""
        policy = Policy(
            requires_sheet=self.requires_sheet,
            rejection_blocks=self.rejection_blocks,
            excludes_requester=self.excludes_requester,
            one_vote_a_person=bool(self.coordinators),
        )
        return policy if self.use else Policy()

    @property
    def planned_admins(self) -> Quorum:
        config = ClusterConfig(self.people, admin_quorum=self.admin_quorum or None)
        return config.planned_admins(self.policy)

    @property
    def planned_approvers(self) -> Quorum:
        """The stricter of the key's two quorums."""
        users = {self.owner, *self.key_users} - {""}
        value = max(self.use, self.manage)
        subject = ClusterQuorum(Service.KEY_USAGE, value, users, [self.owner])
        persons = dict.fromkeys(self.coordinators, COORDINATORS)
        return planned_quorum(subject, Team((), self.policy), persons=persons)

    @property
    def subnet_ids(self) -> tuple[str, ...]:
        return tuple(self.subnets.replace(",", " ").split())

    @property
    def embedded_file(self) -> Path | None:
        """The file of the embedded cluster, or None for a real cluster."""
        if self.where is ClusterLocation.REHEARSAL:
            return self._path(self.cluster_file, "rehearsal.cluster")
        if self.where is ClusterLocation.EXISTING and self.existing_file.strip():
            return self._path(self.existing_file, "")
        return None

    @property
    def is_rehearsal(self) -> bool:
        return self.embedded_file is not None

    @property
    def known(self) -> SetupFacts | None:
        """The cluster's state, or None if the chosen cluster has not been inspected."""
        try:
            return self.facts if self.inspected == self.target() else None
        except ValueError:
            return None

    @property
    def existing_hsms(self) -> int:
        """The number of HSMs that the cluster is known to have."""
        facts = self.known
        if facts and facts.described:
            return sum(hsm.state != AwsClusterState.DELETED for hsm in facts.described.hsms)
        return len(facts.cluster_state.hsms) if facts and facts.cluster_state else 0

    def kinds(self) -> tuple[KeyKind, ...]:
        """Return the key types that the cluster supports, or all if its mode is unknown."""
        facts = self.known
        if facts and facts.cluster_state and facts.cluster_state.hsms:
            return possible_kinds(facts.cluster_state)
        file = self.embedded_file
        is_new = self.where is ClusterLocation.REHEARSAL and not (file and file.exists())
        if is_new or self.where is ClusterLocation.NEW_AWS:
            return tuple(kind for kind in KeyKind if (HsmType.HSM2M, self.mode) in kind.places)
        return tuple(KeyKind)

    # --- Editing ---

    def with_person(self, name: str, role: Role) -> PlanDraft:
        """Add a user. The first crypto user becomes the key's owner."""
        user = UserConfig(name.strip(), role)
        draft = self._with_people((*self.people, user))
        if role is Role.ADMIN:
            return draft
        key_users = tuple(dict.fromkeys((*self.key_users, user.username)))
        return replace(draft, key_users=key_users, owner=self.owner or user.username)

    def without_person(self, name: str, role: Role) -> PlanDraft:
        """Remove a user, or one entry of a user who is listed twice."""
        people = list(self.people[::-1])
        if (user := UserConfig(name, role)) in people:
            people.remove(user)
        draft = self._with_people(tuple(people[::-1]))
        key_users = tuple(name for name in self.key_users if name in draft.crypto_users)
        owner = self.owner if self.owner in draft.crypto_users else next(iter(key_users), "")
        return replace(draft, key_users=key_users, owner=owner)

    def _with_people(self, people: tuple[UserConfig, ...]) -> PlanDraft:
        draft = replace(self, people=people)
        has_own_reason = not self.admin_quorum and self.reason not in ("", ONE_ADMIN_REASON)
        if len(draft.admins) == len(self.admins) or has_own_reason:
            return draft
        is_proposed = self.admin_quorum == _proposed_quorum(self.admins)
        if is_proposed or len(draft.admins) == 1:
            return draft.with_admin_quorum(_proposed_quorum(draft.admins))
        return draft

    def with_admin_quorum(self, needed: int) -> PlanDraft:
        """Set the admin quorum. The reason for 0 is filled in only if there is one admin."""
        reason = self.reason
        if reason in ("", ONE_ADMIN_REASON):
            reason = ONE_ADMIN_REASON if len(self.admins) == 1 else ""
        return replace(self, admin_quorum=needed, reason=reason)

    def with_approvals(self, needed: int) -> PlanDraft:
        """Set the approvals to sign, and those to manage the key unless they differed."""
        follows = self.manage == self.use or not needed
        return replace(self, use=needed, manage=needed if follows else self.manage)

    def with_purpose(self, purpose: Purpose | None) -> PlanDraft:
        """Set the key's purpose, and its label and type unless the user chose them."""
        before = PROPOSALS[self.purpose]
        after = PROPOSALS[purpose]
        if self.has_key():
            return replace(self, purpose=purpose)
        label = after.label if self.label in ("", before.label) else self.label
        kind = after.kind if self.kind is before.kind else self.kind
        return replace(self, purpose=purpose, label=label, kind=kind)

    def has_key(self) -> bool:
        """Return whether the cluster is known to have a key with the planned label."""
        facts = self.known
        if facts is None:
            return False
        labels = {key.label for key in self.keys}
        return self.label in labels or (facts.key is not None and facts.key.label == self.label)

    def root_file(self, root: RootOwner) -> Path | None:
        return next((config.file for config in self.roots if config.root is root), None)

    def with_root_file(self, root: RootOwner, file: Path | None) -> PlanDraft:
        """Set or remove a root certificate file. A fingerprint for that root is kept."""
        configs = {config.root: config for config in self.roots}
        file = file.absolute() if file else None
        configs[root] = replace(configs.get(root, TrustedRootConfig(root)), file=file)
        roots = tuple(item for item in configs.values() if item.file or item.fingerprint)
        return replace(self, roots=roots)

    def with_authorities(self, authorities: Iterable[CaInfo]) -> PlanDraft:
        """Update the list of this computer's CAs, and keep a new CA's name unique."""
        draft = replace(self, authorities=tuple(authorities))
        taken = {ca_info.name for ca_info in draft.authorities}
        if self.authority_name not in taken:
            return draft
        if (
            self.authority is AuthoritySource.CREATE
            and self.authority_name == self.saved_authority
        ):
            draft = draft.with_existing_authority(self.authority_name)
        names = (f"issuing-{number}" for number in count(2))
        return replace(draft, authority_name=next(name for name in names if name not in taken))

    def with_existing_authority(self, name: str) -> PlanDraft:
        return replace(self, authority=AuthoritySource.EXISTING, existing_authority=name)

    def with_connection(self, connection: Connection) -> PlanDraft:
        """Choose the existing cluster that a saved or open connection leads to."""
        if isinstance(connection, ViaExecutor):  # It cannot set up a cluster.
            return self
        if isinstance(connection, Embedded):
            file = str(connection.state_file)
            return replace(self, where=ClusterLocation.EXISTING, existing_file=file)
        destination = shlex.join(connection.prefix[1:])
        return replace(
            self,
            where=ClusterLocation.EXISTING,
            existing_file="",
            uses_ssh=isinstance(connection, OverSsh),
            destination=destination,
            saved_destination=destination,
            tool=connection.tool,
            tool_cluster=connection.cluster_id or "",
            cluster_id=connection.cluster_id or "",
        )

    def with_target(self, target: SetupTarget) -> PlanDraft:
        plane = target.plane
        connection = target.connection
        if isinstance(connection, Embedded):
            return replace(
                self, where=ClusterLocation.REHEARSAL, cluster_file=str(connection.state_file)
            )
        where = ClusterLocation.EXISTING if target.cluster_id else ClusterLocation.NEW_AWS
        return replace(
            self.with_connection(connection),
            where=ClusterLocation.WITHOUT_AWS if isinstance(plane, ByHandChoice) else where,
            region=target.region,
            profile=plane.profile if isinstance(plane, AwsChoice) else "",
            cluster_id=target.cluster_id,
        )

    def with_facts(self, facts: SetupFacts, keys: Sequence[Key] = ()) -> PlanDraft:
        """Attach the state of the chosen cluster, without changing any choice."""
        return replace(self, facts=facts, inspected=self.target(), keys=tuple(keys))

    def with_config(self, config: ClusterConfig) -> PlanDraft:
        """Take the users, admin quorum and key from a configuration, as far as it has them."""
        draft = self._with_people(config.users) if config.users else self
        if config.admin_quorum or config.declined:
            draft = replace(
                draft, admin_quorum=config.admin_quorum or 0, reason=config.declined
            )
        if config.key:
            return draft.with_key(config.key)
        users = draft.crypto_users
        owner = self.owner if self.owner in users else next(iter(users), "")
        return replace(draft, key_users=users, owner=owner)

    def with_key(self, key: NewKeyConfig) -> PlanDraft:
        return replace(
            self,
            label=key.label,
            kind=key.kind,
            owner=key.owner,
            key_users=(key.owner, *key.share_with),
            use=key.use,
            manage=key.manage,
            destroyable=key.destroyable,
        )

    def prefilled(self, facts: SetupFacts, keys: Sequence[Key] = ()) -> PlanDraft:
        """Attach the state of the chosen cluster, and take every choice it has already made.

        The choices come from its saved configuration, its users and quorum values, its issuing
        certificate and its signing key. ``keys`` are the keys that a crypto user has listed.
        """
        is_other_cluster = self.facts is not None and self.known is None
        draft = (self._without_cluster_choices() if is_other_cluster else self).with_facts(
            facts, keys
        )
        saved = facts.cluster_config
        state = facts.cluster_state
        listed = cluster_users(facts)
        key = _existing_key(facts, keys) or saved.key
        if len(listed) > MAX_PREFILLED_USERS:
            named = {key.owner, *key.share_with} if key else set()
            listed = [u for u in listed if u.role is Role.ADMIN or u.username in named]
        added = (user for user in draft.people if user != _FIRST)
        people = tuple(dict.fromkeys((*(saved.users or (_FIRST, *listed)), *added)))
        config = replace(saved, users=people, key=key)
        current = (state.quorum_value(Service.USER) or 0) if state else 0
        if current >= max(LEAST_M, saved.admin_quorum or 0):
            config = replace(config, admin_quorum=current, declined="")
        draft = draft.with_config(config)
        if facts.issuer and facts.issuer.name:
            draft = draft.with_existing_authority(facts.issuer.name)
        elif facts.issuer or facts.is_initialised:
            draft = replace(draft, authority=AuthoritySource.ELSEWHERE)
        if draft.has_key() or has_rules(facts.roster):
            policy = facts.roster.policy
            draft = replace(
                draft,
                requires_sheet=policy.requires_sheet,
                rejection_blocks=policy.rejection_blocks,
                excludes_requester=policy.excludes_requester,
                chosen_deputy=deputy_of(facts.roster, [draft.owner]),
            )
        fewest = 1 if draft.has_key() and draft.existing_hsms else DEFAULT_HSMS
        return replace(draft, hsms=max(fewest, draft.existing_hsms))

    def _without_cluster_choices(self) -> PlanDraft:
        """Reset the choices that may have been taken from another cluster."""
        blank = PlanDraft(self.folder, self.now).with_purpose(self.purpose)
        names = (
            *("authority", "people", "admin_quorum", "reason", "label", "kind", "owner"),
            *(
                "key_users",
                "use",
                "manage",
                "destroyable",
                "requires_sheet",
                "rejection_blocks",
                "excludes_requester",
                "chosen_deputy",
            ),
        )
        return replace(self, **{name: getattr(blank, name) for name in names})

    # --- Conversion to a plan ---

    def connection(self) -> Connection:
        """Return the connection to cloudhsm-cli. Raises ValueError if it is invalid."""
        if file := self.embedded_file:
            return Embedded(file)
        if not self.uses_ssh:
            return cluster_connection.local(self.tool, self.tool_cluster)
        destination = self.destination.strip()
        error = cluster_connection.destination_error(destination)
        if error and destination != self.saved_destination:
            raise ValueError(str(error))
        return cluster_connection.over_ssh(destination, self.tool, self.tool_cluster)

    def target(self) -> SetupTarget:
        """Return the cluster to set up. Raises ValueError if a field is invalid."""
        connection = self.connection()
        if self.is_rehearsal:
            return SetupTarget(EmbeddedChoice(), connection)
        if self.where is ClusterLocation.WITHOUT_AWS:
            return SetupTarget(choice_by_hand(self.cluster_id, self.region), connection)
        cluster_id = (
            cluster_id_of(self.cluster_id) if self.where is ClusterLocation.EXISTING else ""
        )
        return SetupTarget(aws(self.region, cluster_id, self.profile), connection)

    def config(self) -> ClusterConfig:
        key = NewKeyConfig(
            self.owner,
            self.label,
            self.kind,
            self.share_with,
            self.manage,
            self.use,
            self.destroyable,
        )
        reason = "" if self.admin_quorum else self.reason
        return ClusterConfig(self.people, self.admin_quorum or None, reason, key)

    def plan(self) -> SetupPlan:
        """Return the plan. Raises RefusedError if a plan file cannot contain these values.

        This always succeeds for a draft that has no problems.
        """
        try:
            target = self.target()
        except ValueError as error:
            raise fault(PLAN_FILE, "cluster", say("{why}").format(why=error)) from error
        is_manual = self.where is ClusterLocation.WITHOUT_AWS
        names = {user.username for user in self.people} if target.is_rehearsal else set()
        plan = SetupPlan(
            target,
            self.config(),
            self._authority_config(),
            self._path(self.registrations, DEFAULT_REGISTRATIONS),
            self._path(self.certificate_folder, "certificates") if is_manual else None,
            {name: key for name, key in self.signers.items() if name in names},
            self.accepted,
            self.roots,
            HostConfig(self.host.skip) if target.is_rehearsal or self.host.skip else self.host,
            self.rehearse,
            requires_sheet=self.policy.requires_sheet,
            hsms=self.hsms if self._must_state_hsms(target) else None,
            subnets=self.subnet_ids if isinstance(target.plane, AwsChoice) else (),
            mode=self.mode,
            purpose=self.purpose,
            rejection_blocks=self.policy.rejection_blocks,
            excludes_requester=self.policy.excludes_requester,
            deputy=self.deputy,
        )
        write_plan(plan, self.folder / PLAN_FILE, is_own=True)
        return plan

    def _must_state_hsms(self, target: SetupTarget) -> bool:
        """Return whether the number of HSMs is not the default, or needs consent."""
        if self.hsms != DEFAULT_HSMS or self.saved_hsms == DEFAULT_HSMS:
            return True
        if (
            isinstance(target.connection, Embedded)
            and not target.connection.state_file.exists()
        ):
            return True  # otherwise the command takes the missing file for a mistake
        has_too_few = self.known is not None and self.existing_hsms < self.hsms
        return isinstance(target.plane, AwsChoice) and (has_too_few or not target.cluster_id)

    def _authority_config(self) -> AuthorityConfig:
        if self.authority is AuthoritySource.ELSEWHERE:
            issuer = self._path(self.issuer_file, ISSUER_FILE_NAME)
            signed = self._path(self.signed_file, SIGNED)
            return AuthorityConfig("", "", certificate=issuer, signed=signed)
        is_new = self.authority is AuthoritySource.CREATE
        name = self.authority_name if is_new else self.existing_authority
        return AuthorityConfig(
            name,
            self.common_name or name,
            self.organisation,
            self.country,
            self.years,
            self.needs_keyring,
        )

    def _path(self, text: str, default_name: str) -> Path:
        return typed_path(text if text.strip() else default_name, self.folder)


def cluster_users(facts: SetupFacts) -> list[UserConfig]:
    """Return a cluster's admins and crypto users."""
    roles = {role.value for role in Role}
    users = facts.cluster_state.users if facts.cluster_state else ()
    return [UserConfig(user.username, Role(user.role)) for user in users if user.role in roles]


def quorum_choices(people: int) -> tuple[int, ...]:
    """Return the quorum values that this many people can reach. 0 means no quorum."""
    return (0, *range(LEAST_M, min(people, MOST_M) + 1))


def _proposed_quorum(admins: Sequence[str]) -> int:
    return LEAST_M if len(admins) >= LEAST_M else 0


def _existing_key(facts: SetupFacts, keys: Sequence[Key]) -> NewKeyConfig | None:
    """Return the settings of the cluster's signing key, or None if it has none yet.

    This is the key from the journal or with the saved label. Without either, it is the first
    listed key that requires approvals and is not extractable.
    """
    known = facts.key
    saved = facts.cluster_config.key
    if facts.needs_new_key and not (known and known.was_extractable):
        return None
    label = known.label if known else saved.label if saved else None
    for key in keys:
        kind = kind_of(key.key_type, dict(key.attributes))
        is_suitable = bool(key.use_quorum) and not key.is_extractable
        is_wanted = is_suitable if label is None else key.label == label
        if key.key_class == KeyClass.PRIVATE and kind and key.owners and is_wanted:
            quorums = key.manage_quorum, key.use_quorum
            destroyable = key.is_destroyable is not False
            return NewKeyConfig(
                key.owners[0], key.label, kind, key.shared_with, *quorums, destroyable
            )
    if known is None:
        return None
    base = saved or NewKeyConfig(known.owner, known.label)
    is_same = sorted(base.share_with) == sorted(known.share_with)
    return replace(
        base,
        owner=known.owner,
        label=known.label,
        share_with=base.share_with if is_same else known.share_with,
        manage=known.manage,
        use=known.use,
        destroyable=known.destroyable or base.destroyable,
    )


def plans_folder(places: AppFolders) -> Path:
    """Return the folder for stored plans and for the files that their set-ups create."""
    return (places.data / "setups").absolute()


def new_draft(
    places: AppFolders, now: datetime, authorities: Iterable[CaInfo] = ()
) -> PlanDraft:
    """Return the default plan, with a folder that no other set-up uses. Nothing is created."""
    folders = (plans_folder(places) / f"{now:%Y%m%d-%H%M%S}-{number}" for number in count(1))
    folder = next(folder for folder in folders if not folder.exists())
    return PlanDraft(folder, now).with_authorities(authorities)


def draft_of(plan: SetupPlan, blank: PlanDraft) -> PlanDraft:
    """Return a draft with every setting of a plan. ``blank`` is from :func:`new_draft`.

    Raises RefusedError if the plan removes people or keys, which a draft cannot express.
    """
    if plan.leaving or plan.lost_keys:
        raise RefusedError(
            say("This plan changes people"),
            say("It has the setting leaving or lost_key, which cannot be edited here."),
            say("Make the change on the Team tab, or run the plan with cluster setup."),
        )
    draft = replace(
        blank.with_target(plan.target).with_config(plan.cluster_config),
        people=plan.cluster_config.users,
        hsms=plan.hsms or DEFAULT_HSMS,
        saved_hsms=plan.hsms,
        subnets=", ".join(plan.subnets),
        mode=plan.mode,
        host=plan.host,
        roots=plan.roots,
        certificate_folder=str(plan.certificate_files or ""),
        purpose=plan.purpose,
        requires_sheet=plan.requires_sheet,
        rejection_blocks=plan.rejection_blocks,
        excludes_requester=plan.excludes_requester,
        chosen_deputy=plan.deputy,
        rehearse=plan.rehearse,
        registrations=str(plan.registrations),
        signers=plan.signers,
        accepted=plan.accepted,
    )
    config = plan.authority
    if config.certificate is not None:
        return replace(
            draft,
            authority=AuthoritySource.ELSEWHERE,
            issuer_file=str(config.certificate),
            signed_file=str(config.signed or ""),
        )
    return replace(
        draft,
        authority=AuthoritySource.CREATE,
        authority_name=config.name,
        saved_authority=config.name,
        common_name=config.common_name,
        organisation=config.organisation,
        country=config.country,
        years=config.years,
        needs_keyring=config.needs_keyring,
    ).with_authorities(blank.authorities)
