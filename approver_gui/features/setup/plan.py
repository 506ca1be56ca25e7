# SPDX-License-Identifier: Apache-2.0
"""The set-up plan file: the cluster, its configuration and prior confirmations.

The file is TOML and is parsed strictly. Paths are relative to its folder. It never contains
secrets, which are supplied separately; see :func:`parse_secrets`. Keys for automatic signing
are accepted only for an embedded cluster, because they put every approver's key on one
computer. The guide "Setting up a cluster" has an example with all settings.
"""

import re
import tomllib
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from approver_gui.cluster.port import NewCluster, RootOwner
from approver_gui.errors import RefusedError
from approver_gui.features.setup.config import (
    MAX_PLAN_REASON_CHARACTERS,
    ClusterConfig,
    UserConfig,
)
from approver_gui.flows.ceremony.operations.admin import LEAST_M, MOST_M
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import (
    Connection,
    Embedded,
    OverSsh,
    ViaExecutor,
)
from approver_gui.flows.cluster.coordinators import COORDINATORS, are_linked
from approver_gui.flows.cluster.embedded_cluster import HSM_TYPE
from approver_gui.flows.cluster.setup_target import (
    AwsChoice,
    ByHandChoice,
    EmbeddedChoice,
    PlaneChoice,
    SetupTarget,
    aws,
    cluster_id_of,
)
from approver_gui.hsm.types import MAX_LABEL_CHARACTERS, Role
from approver_gui.keys.algorithms import ClusterMode, HsmType
from approver_gui.keys.team.quorum import Quorum, Team, planned_quorum
from approver_gui.keys.team.roster import Roster
from approver_gui.parsing.text import ParseError
from approver_gui.parsing.toml import toml_problem, toml_text
from approver_gui.payloads.formats import Purpose
from approver_gui.signing.checks import is_hsm_name
from approver_gui.signing.messages import Secret
from approver_gui.system import typed_path
from approver_gui.text import Sentence, say
from approver_gui.tokens.voters import Policy

# --- Strict TOML parsing ---

MAX_BYTES = 64 * 1024
MAX_TEXT = 500
MOST_ENTRIES = 250
"""The largest number of users that every cluster type supports."""
MAX_PATH_CHARACTERS = 4096
_TITLE = say("The plan contains an error")
_HINT = say("Correct the plan and start again. Nothing was changed.")


def fault(source: str, key: str, message: Sentence, hint: Sentence = _HINT) -> RefusedError:
    """Return an error that describes a problem with a key, such as ``cluster.region``."""
    place = f"{source}: {key}" if key else source
    return RefusedError(_TITLE, say("{where}: {what}.").format(where=place, what=message), hint)


def read(untrusted: bytes, source: str) -> TomlTable:
    """Parse a TOML document and return its top-level table.

    The error for a duplicate key names that key.
    """
    if len(untrusted) > MAX_BYTES:
        raise fault(source, "", say("the file is larger than 64 KiB"))
    try:
        text = toml_text(untrusted)
    except ParseError as error:
        raise fault(source, "", error.what, error.next_step(_HINT)) from None
    try:
        value = tomllib.loads(text)
    except RecursionError:
        raise fault(source, "", say("the file is nested too deeply")) from None
    except ValueError as error:
        # Do not chain the original error, which quotes the input.
        raise fault(source, *toml_problem(text, str(error))) from None
    return TomlTable(value, source)


class TomlTable:
    """A TOML table whose keys are each read once; :meth:`done` rejects unread keys."""

    def __init__(self, values: Mapping[str, object], source: str, path: str = "") -> None:
        self._left = dict(values)
        self._source = source
        self.path = path

    def fault(self, key: str, message: Sentence) -> RefusedError:
        """Return an error for a key of this table, or for the table if ``key`` is empty."""
        return fault(self._source, self._named(key), message)

    def text(self, key: str, default: str | None = None, limit: int = MAX_TEXT) -> str:
        value = self._take(key, default)
        if not isinstance(value, str):
            raise self.fault(key, say("it must be a quoted string"))
        if len(value) > limit:
            message = say("it is longer than {limit} characters").format(limit=limit)
            raise self.fault(key, message)
        if any(ord(char) < 32 or ord(char) == 127 for char in value):  # noqa: PLR2004
            raise self.fault(key, say("it contains a line break or another control character"))
        if not value.strip() and default is None:
            raise self.fault(key, say("it is empty"))
        return value

    def number(self, key: str, least: int, most: int, default: int | None = None) -> int:
        value = self._take(key, default)
        if type(value) is not int or not least <= value <= most:
            message = say("it must be a whole number from {least} to {most}")
            raise self.fault(key, message.format(least=least, most=most))
        return value

    def flag(self, key: str, *, default: bool) -> bool:
        value = self._take(key, default)
        if not isinstance(value, bool):
            raise self.fault(key, say("it must be true or false"))
        return value

    def texts(self, key: str, default: tuple[str, ...] | None = None) -> tuple[str, ...]:
        value = self._take(key, None if default is None else list(default))
        if not isinstance(value, list) or not all(isinstance(item, str) for item in value):
            raise self.fault(key, say("it must be a list of quoted strings"))
        if len(value) > MOST_ENTRIES:
            raise self.fault(key, _TOO_MANY.format(most=MOST_ENTRIES))
        numbered = {str(at): item for at, item in enumerate(value, 1)}
        items = TomlTable(numbered, self._source, self._named(key))
        return tuple(items.text(at) for at in numbered)

    def chosen(self, key: str, choices: tuple[str, ...], default: str | None = None) -> str:
        value = self.text(key, default)
        if value not in choices:
            message = say("it must be one of these: {choices}")
            raise self.fault(key, message.format(choices=", ".join(choices)))
        return value

    def of[T](self, key: str, make: Callable[[str], T], limit: int = MAX_TEXT) -> T:
        """Convert a string value with ``make``, reporting ``ValueError`` as a plan error."""
        value = self.text(key, limit=limit)
        try:
            return make(value)
        except ValueError as error:
            raise self.fault(key, say("{why}").format(why=error)) from error

    def table(self, key: str) -> TomlTable | None:
        """Return the nested table with this key, or None if it is missing."""
        exists = key in self._left
        return self._table(key, self._left.pop(key), self._named(key)) if exists else None

    def tables(self, key: str) -> tuple[TomlTable, ...]:
        value = self._left.pop(key, [])
        if not isinstance(value, list):
            raise self.fault(key, say("it must be written as [[{key}]]").format(key=key))
        if len(value) > MOST_ENTRIES:
            raise self.fault(key, _TOO_MANY.format(most=MOST_ENTRIES))
        named = (f"{self._named(key)}[{at}]" for at in range(1, len(value) + 1))
        return tuple(self._table(key, *pair) for pair in zip(value, named, strict=True))

    def rest(self) -> tuple[str, ...]:
        return tuple(self._left)

    def has(self, key: str) -> bool:
        return key in self._left

    def done(self) -> None:
        """Raise an error for the first key that has not been read."""
        for key in self._left:
            message = say("this key is unknown")
            if key.lower().startswith(("pass", "secret", "pin")):
                message = say(
                    "a plan must not contain secrets; enter them at the prompt or use"
                    " --secrets-fd"
                )
            raise self.fault(key, message)

    def _take(self, key: str, default: object) -> object:
        if key in self._left:
            return self._left.pop(key)
        if default is None:
            raise self.fault(key, say("it is missing"))
        return default

    def _table(self, key: str, value: object, path: str) -> TomlTable:
        if not isinstance(value, dict):
            raise self.fault(key, say("it must be a table"))
        return TomlTable(value, self._source, path)

    def _named(self, key: str) -> str:
        return ".".join(part for part in (self.path, key) if part)


_TOO_MANY = say("it has more than {most} entries")


# --- The plan ----------------------------------------------------------------------------

VERSION = 1
MOST_YEARS = 50
DEFAULT_YEARS = 10
DEFAULT_HSMS = 2
"""The fewest HSMs on which cloudhsm-cli runs key commands with its default settings."""
MOST_HSMS = 28
"""The largest cluster. Source: AWS CloudHSM User Guide, "Quotas"."""
MOST_SUBNETS = 10
"""Source: AWS CloudHSM API Reference, "CreateCluster"."""
SUBNET_ID = re.compile(r"subnet-[0-9A-Za-z]{1,32}")
PURPOSES = (Purpose.PAYMENTS, Purpose.CERTIFICATES, Purpose.TRANSACTIONS, Purpose.RELEASES)
DEFAULT_COMMON_NAME = "CloudHSM issuing CA"
DEFAULT_REGISTRATIONS = "registrations"
_ROLES = tuple(role.value for role in Role)
_KINDS = tuple(kind.value for kind in KeyKind)
_PLANES = ("embedded", "aws", "by-hand")
_CHECK_ID = re.compile(r"C[1-9][0-9]{0,2}")
_COUNTRY = re.compile(r"[A-Z]{2}")
_NO_HEX = re.compile(r"[\s:]")
_FINGERPRINT_BYTES = 32
_MAX_ADDRESS = 253


@dataclass(frozen=True, slots=True)
class AuthorityConfig:
    """The issuing CA. An existing CA with this name is used, or else one is created."""

    name: str  # empty if the CA's key is on another computer
    common_name: str
    organisation: str = ""
    country: str = ""
    years: int = DEFAULT_YEARS
    # whether a new CA's key is also protected by the desktop keyring
    needs_keyring: bool = False
    certificate: Path | None = None  # an external CA's certificate and chain
    signed: Path | None = None  # the path of the cluster certificate that it issues


@dataclass(frozen=True, slots=True)
class TrustedRootConfig:
    """A root certificate that is either known or confirmed by its fingerprint."""

    root: RootOwner
    file: Path | None = None  # None if it is supplied with the cluster's certificates
    fingerprint: bytes | None = None  # SHA-256 of the DER; None for a known root


@dataclass(frozen=True, slots=True)
class HostConfig:
    """Settings for installing the issuing certificate on the cloudhsm-cli host."""

    skip: bool = False  # True if it is installed by other means
    prefix: tuple[str, ...] = ()  # command prefix on the host, such as ``("sudo", "-n")``
    # an HSM's address for ``configure-cli -a``; empty to keep the configuration
    address: str = ""


@dataclass(frozen=True, slots=True)
class SetupPlan:
    """The contents of a set-up plan file."""

    target: SetupTarget
    cluster_config: ClusterConfig
    authority: AuthorityConfig
    registrations: Path  # the folder for exchanging tokens and signed files
    certificate_files: Path | None = None  # the folder of manually transferred certificates
    # local key by user name, for rehearsals
    signers: Mapping[str, str] = field(default_factory=dict)
    # reason for acceptance, by check ID
    accepted: Mapping[str, str] = field(default_factory=dict)
    roots: tuple[TrustedRootConfig, ...] = ()
    host: HostConfig = field(default_factory=HostConfig)
    rehearse: bool = False  # whether to create a first signature at the end
    # whether to create an approval policy that requires signed sheets
    requires_sheet: bool = False
    # The set-up adds HSMs until the cluster has this many. None if the plan does not say,
    # which means DEFAULT_HSMS but is no consent to pay for another HSM.
    hsms: int | None = None
    subnets: tuple[str, ...] = ()  # for a new AWS cluster, one in each Availability Zone
    mode: ClusterMode = ClusterMode.FIPS  # for a new cluster
    purpose: Purpose | None = None  # the signing key's purpose; None records no purpose
    # for the new approval policy; only coordinators with version 0.11.4 or earlier need it
    rejection_blocks: bool = False
    excludes_requester: bool = False  # for the new policy: the key's owner then only requests
    leaving: tuple[str, ...] = ()  # the users to remove, as a name or as ``role/name``
    # the comparison words or fingerprint of each approval key to replace, by user name
    lost_keys: Mapping[str, str] = field(default_factory=dict)
    acting_admin: str = ""  # for a change of people
    has_executor: bool | None = None  # None if the plan does not say
    successors: Mapping[str, str] = field(default_factory=dict)  # persons, by user name
    staying: tuple[str, ...] = ()  # the accounts that a leaver keeps, written like ``leaving``
    deputy: str = ""  # a user of the key who coordinates instead of its owner

    @property
    def coordinators(self) -> tuple[str, ...]:
        """The users whom the policy records as one person. Empty unless that has an effect."""
        key = self.cluster_config.key
        return (
            (key.owner, self.deputy) if key and self.deputy and self.excludes_requester else ()
        )

    @property
    def planned_approvers(self) -> Quorum | None:
        if (key := self.cluster_config.key) is None:
            return None
        persons = dict.fromkeys(self.coordinators, COORDINATORS)
        return planned_quorum(key.cluster_quorum, Team((), self.policy), persons=persons)

    @property
    def policy(self) -> Policy:
        """The approval policy to create. An empty policy means that none is created."""
        return Policy(
            requires_sheet=self.requires_sheet,
            rejection_blocks=self.rejection_blocks,
            excludes_requester=self.excludes_requester,
            one_vote_a_person=bool(self.coordinators),
        )

    def tilde_notice(self) -> Sentence | None:
        """Return a notice if the plan has a path in a folder called ``~``."""
        connection = self.target.connection
        paths = (
            connection.state_file if isinstance(connection, Embedded) else None,
            self.registrations,
            self.certificate_files,
            self.authority.certificate,
            self.authority.signed,
            *(root.file for root in self.roots),
        )
        for path in filter(None, paths):
            if "~" in path.parts:
                folder = Path(*path.parts[: path.parts.index("~") + 1])
                return say(
                    "The plan uses {folder}, which is not your home folder. Keep that folder,"
                    " because it may contain keys."
                ).format(folder=str(folder))
        return None

    def with_cluster(self, cluster_id: str) -> SetupPlan:
        """Return the plan with the ID that AWS assigned to the new cluster."""
        return replace(self, target=self.target.with_cluster(cluster_id))

    def new_cluster(self) -> NewCluster:
        """Return the settings with which to create the cluster if it does not exist."""
        key = self.cluster_config.key
        kind = key.kind if key else KeyKind.RSA_2048
        if self.target.is_rehearsal and (HsmType.HSM1, self.mode) in kind.places:
            return NewCluster(HSM_TYPE, ())
        return NewCluster(HsmType.HSM2M.value, self.subnets, self.mode.value)


def parse_plan(untrusted: bytes, file: Path, *, is_own: bool = False) -> SetupPlan:
    """Parse a plan file. Raises RefusedError if it is invalid.

    ``is_own`` marks a plan from the data folder. It may continue a set-up from an earlier
    version, which allowed ssh options and the same user name in both roles.
    """
    whole = read(untrusted, file.name)
    whole.number("version", VERSION, VERSION)
    folder = file.absolute().parent
    cluster = _required(whole, "cluster")
    target, cert_folder = _cluster(cluster, folder, is_own=is_own)
    hsms = cluster.number("hsms", 1, MOST_HSMS) if cluster.has("hsms") else None
    subnets = _subnets(cluster, target)
    modes = tuple(mode.value for mode in ClusterMode)
    mode = ClusterMode(cluster.chosen("mode", modes, ClusterMode.FIPS.value))
    cluster.done()
    users, signers, lost_keys, successors = _users(
        whole.tables("users"), is_rehearsal=target.is_rehearsal, is_own=is_own
    )
    leaving = _accounts(whole, "leaving")
    config, purpose = _cluster_config(whole, users, file.name, leaving)
    rules = whole.table("rules") or TomlTable({}, file.name)
    plan = SetupPlan(
        target,
        config,
        _authority(_required(whole, "authority"), folder),
        typed_path(_registrations(whole.table("registrations")), folder),
        cert_folder,
        signers,
        _accepted(whole.tables("accept")),
        _roots(whole.tables("roots"), folder),
        _host(whole.table("host"), target.connection),
        whole.flag("rehearse", default=False),
        _rule(rules, "requires_sheet", config),
        hsms,
        subnets,
        mode,
        purpose,
        rules.flag("rejection_blocks", default=False) and bool(config.key and config.key.use),
        _rule(rules, "excludes_requester", config),
        leaving,
        lost_keys,
        _name(whole, "acting_admin") if whole.has("acting_admin") else "",
        whole.flag("executor", default=False) if whole.has("executor") else None,
        successors,
        staying=_accounts(whole, "staying"),
        deputy=_deputy(rules, config),
    )
    _require_other_approvers(rules, plan)
    rules.done()
    whole.done()
    return plan


def fingerprint_of(text: str) -> bytes:
    """Parse a hex SHA-256 fingerprint, ignoring whitespace and colons."""
    try:
        digest = bytes.fromhex(_NO_HEX.sub("", text))
    except ValueError:
        digest = b""
    if len(digest) != _FINGERPRINT_BYTES:
        raise ValueError("this is not a SHA-256 fingerprint of 64 hex digits")
    return digest


def _required(whole: TomlTable, key: str) -> TomlTable:
    table = whole.table(key)
    if table is None:
        raise whole.fault(key, say("this table is missing"))
    return table


def _path(table: TomlTable, key: str, folder: Path) -> Path:
    return typed_path(table.text(key, limit=MAX_PATH_CHARACTERS), folder)


def _cluster(
    table: TomlTable, folder: Path, *, is_own: bool
) -> tuple[SetupTarget, Path | None]:
    kind = table.chosen("plane", _PLANES)
    connection = table.of(
        "connect",
        lambda text: _parse_connection(text, folder, is_own=is_own),
        MAX_PATH_CHARACTERS,
    )
    choice: PlaneChoice = EmbeddedChoice()
    cert_folder = None
    if kind == "aws":
        region = _region(table)
        known = ""
        profile = ""
        if table.has("id") or not table.has("subnets"):
            known = table.of("id", cluster_id_of)
        if table.has("profile"):
            profile = table.of("profile", lambda text: aws(region, "", text).profile)
        choice = AwsChoice(region, known, profile)
    elif kind == "by-hand":
        known = table.of("id", cluster_id_of)
        region = _region(table) if table.has("region") else ""
        choice = ByHandChoice(known, region)
        cert_folder = _path(table, "papers", folder)
    try:
        target = SetupTarget(choice, connection)
    except ValueError as error:
        raise table.fault("connect", say("{why}").format(why=error)) from error
    return target, cert_folder


def _subnets(table: TomlTable, target: SetupTarget) -> tuple[str, ...]:
    if not table.has("subnets"):
        return ()
    if not isinstance(target.plane, AwsChoice):
        raise table.fault("subnets", say('it can be used only with plane = "aws"'))
    subnets = table.texts("subnets")
    is_valid = all(map(SUBNET_ID.fullmatch, subnets)) and len(set(subnets)) == len(subnets)
    if not is_valid or not 0 < len(subnets) <= MOST_SUBNETS:
        message = say("it must list 1 to {most} different subnet IDs, such as subnet-0a1b2c3d")
        raise table.fault("subnets", message.format(most=MOST_SUBNETS))
    return subnets


def _region(table: TomlTable) -> str:
    return table.of("region", lambda text: aws(text).region)


def _parse_connection(text: str, folder: Path, *, is_own: bool) -> Connection:
    parse = cluster_connection.parse if is_own else cluster_connection.parse_connection
    connection = parse(text)
    if isinstance(connection, ViaExecutor):
        raise ValueError("an executor cannot set up a cluster; use embedded:, local: or ssh:")  # noqa: TRY004
    if isinstance(connection, Embedded):  # relative to the plan, not the current directory
        return Embedded(typed_path(text.partition(":")[2].strip(), folder))
    return connection


def _users(
    tables: tuple[TomlTable, ...], *, is_rehearsal: bool, is_own: bool
) -> tuple[tuple[UserConfig, ...], dict[str, str], dict[str, str], dict[str, str]]:
    users: list[UserConfig] = []
    lost_keys: dict[str, str] = {}
    successors: dict[str, str] = {}
    signers: dict[str, str] = {}
    for table in tables:
        user = UserConfig(_name(table, "name"), Role(table.chosen("role", _ROLES)))
        if not is_own and user.username in {other.username for other in users}:
            raise table.fault("name", say("this user is listed twice"))
        if table.has("key"):
            if not is_rehearsal:
                raise table.fault(
                    "key", say("keys for automatic signing are only allowed in a rehearsal")
                )
            signers[user.username] = table.text("key")
        if table.has("lost_key"):
            lost_keys[user.username] = table.text("lost_key")
            if table.has("successor"):
                successors[user.username] = table.text("successor")
        table.done()
        users.append(user)
    return tuple(users), signers, lost_keys, successors


def _accounts(whole: TomlTable, key: str) -> tuple[str, ...]:
    accounts = tuple(dict.fromkeys(map(str.lower, whole.texts(key, ()))))
    for role, _, name in (item.rpartition("/") for item in accounts):
        if role not in ("", *_ROLES) or not is_hsm_name(name):
            message = say("a user name must be 1 to 31 letters, digits or underscores")
            raise whole.fault(key, message)
    return accounts


def _name(table: TomlTable, key: str) -> str:
    name = table.text(key)
    if not is_hsm_name(name):
        raise table.fault(
            key, say("a user name must be 1 to 31 letters, digits or underscores")
        )
    return name.lower()


def _cluster_config(
    whole: TomlTable, users: tuple[UserConfig, ...], source: str, leaving: tuple[str, ...]
) -> tuple[ClusterConfig, Purpose | None]:
    needed, declined = _quorum(_required(whole, "quorum"))
    key = _required(whole, "key")
    purpose = None
    if key.has("purpose"):
        purpose = Purpose(key.chosen("purpose", tuple(item.value for item in PURPOSES)))
    wanted = _key(key)

    def stays(user: UserConfig) -> bool:  # an owner cannot be deleted
        is_owner = user == UserConfig(wanted.owner, Role.CRYPTO_USER)
        return is_owner or not {user.username, user.user_id} & {*leaving}

    shares = (name for name in wanted.share_with if stays(UserConfig(name, Role.CRYPTO_USER)))
    wanted = replace(wanted, share_with=tuple(shares))
    config = ClusterConfig(tuple(filter(stays, users)), needed, declined, wanted)
    if problems := config.problems():
        message = say("{where}: {why}").format(where=source, why=problems[0])
        raise RefusedError(say("Cannot set up this configuration"), message, _HINT)
    return config, purpose


def _quorum(table: TomlTable) -> tuple[int | None, str]:
    needed = None
    reason = ""
    if table.has("declined"):
        reason = table.text("declined", limit=MAX_PLAN_REASON_CHARACTERS)
        if table.has("admins"):
            raise table.fault("declined", say("it cannot be combined with admins"))
    else:
        needed = table.number("admins", LEAST_M, MOST_M)
    table.done()
    return needed, reason


def _key(table: TomlTable) -> NewKeyConfig:
    key = NewKeyConfig(
        _name(table, "owner"),
        table.text("label", limit=MAX_LABEL_CHARACTERS),
        KeyKind(table.chosen("kind", _KINDS, KeyKind.RSA_2048.value)),
        table.texts("share_with", ()),
        table.number("manage", 0, MOST_M),
        table.number("use", 0, MOST_M),
        table.flag("destroyable", default=False) if table.has("destroyable") else None,
    )
    table.done()
    return key


def _rule(table: TomlTable, key: str, config: ClusterConfig) -> bool:
    is_on = table.flag(key, default=False)
    if is_on and not (config.key and config.key.use):
        raise table.fault(key, say("it can be used only with a key that requires approvals"))
    return is_on


def adds_rule(planned: Policy, coordinators: Collection[str], roster: Roster) -> bool:
    """Return whether a planned policy has a rule, or a deputy, that the roster's lacks."""
    return (
        (planned.requires_sheet and not roster.policy.requires_sheet)
        or (planned.excludes_requester and not roster.policy.excludes_requester)
        or not are_linked(roster, coordinators)
    )


def _deputy(table: TomlTable, config: ClusterConfig) -> str:
    name = _name(table, "deputy").lower() if table.has("deputy") else ""
    if name and not (config.key and name in config.key.share_with):
        raise table.fault("deputy", say("it must be one of the key's share_with"))
    return name


def _require_other_approvers(table: TomlTable, plan: SetupPlan) -> None:
    if not plan.excludes_requester:
        return
    if (quorum := plan.planned_approvers) and not quorum.is_met:
        reason = say("too few crypto users would remain to approve besides the key's owner")
        if plan.deputy:
            reason = say(
                "too few crypto users would remain to approve besides the coordinators"
            )
        raise table.fault("excludes_requester", reason)
    if not plan.cluster_config.planned_admins(plan.policy).is_met:
        reason = say("too few admins would remain to approve besides the one who requests")
        raise table.fault("excludes_requester", reason)


def _authority(table: TomlTable, folder: Path) -> AuthorityConfig:
    if table.has("certificate"):
        certificate = _path(table, "certificate", folder)
        signed = _path(table, "signed", folder)
        table.done()
        return AuthorityConfig("", "", certificate=certificate, signed=signed)
    config = AuthorityConfig(
        table.text("name"),
        table.text("common_name", limit=64),
        table.text("organisation", "", limit=64),
        table.text("country", ""),
        table.number("years", 1, MOST_YEARS, DEFAULT_YEARS),
        table.flag("keyring", default=False),
    )
    if config.country and not _COUNTRY.fullmatch(config.country):
        raise table.fault("country", say("it must be two capital letters, such as DE"))
    table.done()
    return config


def _registrations(table: TomlTable | None) -> str:
    if table is None:
        return DEFAULT_REGISTRATIONS
    folder = table.text("folder", limit=MAX_PATH_CHARACTERS)
    table.done()
    return folder


def _accepted(tables: tuple[TomlTable, ...]) -> dict[str, str]:
    accepted: dict[str, str] = {}
    for table in tables:
        check = table.text("check")
        if not _CHECK_ID.fullmatch(check):
            raise table.fault("check", say("it must be a check ID, such as C7"))
        if check in accepted:
            raise table.fault("check", say("this check is listed twice"))
        accepted[check] = table.text("reason", limit=MAX_PLAN_REASON_CHARACTERS)
        table.done()
    return accepted


def _roots(tables: tuple[TomlTable, ...], folder: Path) -> tuple[TrustedRootConfig, ...]:
    known = {"aws": RootOwner.AWS, "manufacturer": RootOwner.MANUFACTURER}
    roots: list[TrustedRootConfig] = []
    for table in tables:
        root = known[table.chosen("root", tuple(known))]
        if root in {other.root for other in roots}:
            raise table.fault("root", say("this root is listed twice"))
        file = None
        compared = None
        if table.has("file"):
            file = _path(table, "file", folder)
        if table.has("fingerprint") or file is None:
            compared = table.of("fingerprint", fingerprint_of)
        roots.append(TrustedRootConfig(root, file, compared))
        table.done()
    return tuple(roots)


def _host(table: TomlTable | None, connection: Connection) -> HostConfig:
    if table is None:
        return HostConfig()
    skip = table.flag("skip", default=False)
    prefix = table.texts("prefix", ())
    address = table.text("address", "", limit=_MAX_ADDRESS)
    if skip and (prefix or address):
        raise table.fault("skip", say("it cannot be combined with prefix or address"))
    if isinstance(connection, Embedded) and (prefix or address):
        raise table.fault("", say("an embedded cluster has no host"))
    if isinstance(connection, OverSsh) and prefix[:1] == ("ssh",):
        raise table.fault("prefix", say("the ssh connection belongs in cluster.connect"))
    table.done()
    return HostConfig(skip, prefix, address)


# --- Secrets for a plan ---


@dataclass(frozen=True, slots=True)
class PlanSecrets:
    """The secrets for a plan: user passwords, and key and CA passphrases, by name."""

    passwords: Mapping[str, Secret] = field(default_factory=dict)
    passphrases: Mapping[str, Secret] = field(default_factory=dict)


def parse_secrets(untrusted: bytes) -> PlanSecrets:
    """Parse secrets from a TOML document. Error messages never contain a secret."""
    whole = read(untrusted, "--secrets-fd")
    sections = (_secrets(whole.table(key)) for key in ("passwords", "passphrases"))
    parsed = PlanSecrets(*sections)
    whole.done()
    return parsed


def _secrets(table: TomlTable | None) -> dict[str, Secret]:
    if table is None:
        return {}
    return {key: Secret(table.text(key)) for key in table.rest()}
