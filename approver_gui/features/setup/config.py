# SPDX-License-Identifier: Apache-2.0
"""The desired configuration of a cluster: users, quorum values and signing key.

It describes the target, not the current state. It is stored as a small JSON file in the working
folder and is parsed strictly.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Annotated

from approver_gui.errors import FileAccessError
from approver_gui.flows.ceremony.operations.admin import LEAST_M, MOST_M
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig, name_fault
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.hsm.types import MAX_LABEL_CHARACTERS, Role, Service
from approver_gui.keys.team.quorum import ClusterQuorum, Quorum, Team, planned_quorum
from approver_gui.parsing import records
from approver_gui.parsing.records import Between, MaxItems, Text
from approver_gui.text import Sentence, say
from approver_gui.tokens.voters import Policy

MAX_FILE_BYTES = 64 * 1024
MOST_USERS = 250
"""The largest number of users that every cluster type supports."""
MOST_SHARES = 64
"""The number of user names certain to fit in the key generation command."""
MAX_NAME_CHARACTERS = 31
MAX_PLAN_REASON_CHARACTERS = 500
_VERSION = 1


@dataclass(frozen=True, slots=True)
class UserConfig:
    """A user to be created. The name is in lower case, as the cluster reports it."""

    username: Annotated[str, Text(MAX_NAME_CHARACTERS)]
    role: Role

    def __post_init__(self) -> None:
        object.__setattr__(self, "username", self.username.lower())

    @property
    def user_id(self) -> str:
        """The user's ID in the roster, ``role/username``."""
        return f"{self.role.value}/{self.username}"


@dataclass(frozen=True, slots=True)
class ClusterConfig:
    """The desired users, admin quorum value and signing key of a cluster."""

    users: Annotated[tuple[UserConfig, ...], MaxItems(MOST_USERS)] = ()
    # The quorum value for the "user" and "quorum" services, or the reason for not setting one.
    admin_quorum: Annotated[int, Between(0, MOST_M)] | None = None
    declined: Annotated[str, Text(MAX_PLAN_REASON_CHARACTERS)] = ""
    key: NewKeyConfig | None = None

    @property
    def admins(self) -> tuple[UserConfig, ...]:
        """The configured admins, always including the cluster's initial admin."""
        admins = tuple(user for user in self.users if user.role is Role.ADMIN)
        first = UserConfig(FIRST_ADMIN, Role.ADMIN)
        return admins if first in admins else (first, *admins)

    def planned_admins(self, policy: Policy) -> Quorum:
        """Return the admin quorum as it will be once all admins have registered their keys."""
        names = {user.username for user in self.admins}
        subject = ClusterQuorum(Service.USER, self.admin_quorum or 0, names)
        return planned_quorum(subject, Team((), policy))

    @property
    def crypto_users(self) -> tuple[UserConfig, ...]:
        return tuple(user for user in self.users if user.role is Role.CRYPTO_USER)

    @property
    def to_register(self) -> tuple[UserConfig, ...]:
        """The users who must register a key.

        These are the crypto users who approve use of the signing key. The admins are included
        if an admin quorum is set.
        """
        admins = self.admins if self.admin_quorum else ()
        key = self.key
        named = {key.owner, *key.share_with} if key and key.use else set()
        approvers = tuple(user for user in self.crypto_users if user.username in named)
        return (*admins, *approvers)

    def fulfils(self, planned: ClusterConfig) -> bool:
        """Return whether this configuration equals a plan's in everything that it specifies."""
        if self.key and planned.key and planned.key.destroyable is None:
            return replace(self, key=replace(self.key, destroyable=None)) == planned
        return self == planned

    def problems(self) -> tuple[Sentence, ...]:
        return tuple(_problems(self))


def _problems(config: ClusterConfig) -> Iterator[Sentence]:
    for user in config.users:
        if fault := name_fault(user.username):
            yield fault
    if len(set(config.users)) < len(config.users):
        yield say("A user is listed twice.")
    if len(config.users) > MOST_USERS:
        yield say("The set-up supports at most {most} users.").format(most=MOST_USERS)
    needed = config.admin_quorum
    if needed is not None:
        if not LEAST_M <= needed <= MOST_M:
            yield _BOUNDS.format(what=say("the user and quorum services"))
        elif not config.planned_admins(Policy()).is_met:
            message = say(
                "{needed} admins must approve user management, but the list has only {there}."
                " User management would be locked permanently."
            )
            yield message.format(needed=needed, there=len(config.admins))
    if config.key:
        yield from _problems_of_key(config.key, config)


def _problems_of_key(key: NewKeyConfig, config: ClusterConfig) -> Iterator[Sentence]:
    known = {user.username for user in config.crypto_users}
    if unlisted := sorted({key.owner, *key.share_with} - known):
        message = say("{names} own or share the key, but are not on the list of crypto users.")
        yield message.format(names=", ".join(unlisted))
    if key.owner in key.share_with or len(set(key.share_with)) < len(key.share_with):
        yield say("The key's owner, or a user it is shared with, is listed twice.")
    if len(key.share_with) > MOST_SHARES:
        message = say(
            "A new key can be shared with at most {most} users. You can share it with more"
            " users later."
        )
        yield message.format(most=MOST_SHARES)
    if not 0 < len(key.label) <= MAX_LABEL_CHARACTERS or not key.label.isprintable():
        yield say("The key needs a label made of letters, digits and symbols.")
    if (key.manage, key.use) == (0, 0):
        return
    if not all(LEAST_M <= value <= MOST_M for value in (key.manage, key.use)):
        yield _BOUNDS.format(what=say("the key"))
    elif max(key.manage, key.use) > 1 + len(key.share_with):
        message = say(
            "The key requires {needed} approvals, but the number of users who own or share it"
            " is {there}."
        )
        yield message.format(needed=max(key.manage, key.use), there=1 + len(key.share_with))


_BOUNDS = say("The quorum value (M) for {what} must be from 2 to 8.")


# --- File format ---


def dump(cluster_config: ClusterConfig) -> bytes:
    return records.dump(cluster_config, version=_VERSION)


def parse(untrusted: bytes) -> ClusterConfig:
    try:
        config = records.load(ClusterConfig, untrusted[: MAX_FILE_BYTES + 1], version=_VERSION)
        if config.key:
            _require_bounds(config.key)
    except ValueError as error:
        raise FileAccessError(
            say("Cannot read the set-up choices"),
            say("The file wishes.json is not in the format that Approver GUI writes."),
            say(
                "Move the file elsewhere and enter the choices again. Completed steps are not"
                " lost."
            ),
        ) from error
    return config


def _require_bounds(key: NewKeyConfig) -> None:
    Text(MAX_LABEL_CHARACTERS).check(key.label)
    MaxItems(MOST_USERS).check(list(key.share_with))
    for name in (key.owner, *key.share_with):
        Text(MAX_NAME_CHARACTERS).check(name)
    for needed in (key.manage, key.use):
        Between(0, MOST_M).check(needed)
