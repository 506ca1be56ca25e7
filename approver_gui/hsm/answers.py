# SPDX-License-Identifier: Apache-2.0
"""Cluster responses as immutable values. Their content is unverified.

Source: AWS CloudHSM User Guide, CloudHSM CLI command reference.
"""

from dataclasses import dataclass, field
from typing import ClassVar

FULL = "full"
INCONSISTENT = "inconsistent"
"""Replaces the value of any user or key attribute about which the HSMs disagree."""
OWNERS, SHARED_USERS = HOLDER_FIELDS = ("key-owners", "shared-users")
MANAGE_QUORUM, USE_QUORUM = QUORUM_FIELDS = ("manage-key-quorum-value", "use-key-quorum-value")


@dataclass(frozen=True, slots=True)
class UserRef:
    """The user that a command applied to. The name is in lower case."""

    is_executor: ClassVar[bool] = False
    username: str
    role: str


@dataclass(frozen=True, slots=True)
class ExecutorUser(UserRef):
    """The user as whom an executor has logged in, on the coordinator's behalf."""

    is_executor: ClassVar[bool] = True
    is_current: ClassVar[bool] = True  # An outdated executor is refused before the login.
    cluster_name: str = ""  # in its pinned roster; empty if unknown


@dataclass(frozen=True, slots=True)
class Challenge:
    """A token file that must be signed before a command can continue, as at login."""

    file: bytes


@dataclass(frozen=True, slots=True)
class HsmInfo:
    """One HSM as the cluster describes it. cloudhsm-cli does not report its ID."""

    vendor: str
    model: str
    serial_number: str
    fips_state: str


@dataclass(frozen=True, slots=True)
class User:
    """One user as ``user list`` shows it."""

    username: str  # in lower case
    role: str  # ``admin``, ``crypto-user``, ``unactivated-admin``, ``internal(APPLIANCE_USER)``
    is_locked: bool | None  # locked after too many wrong passwords; None if the HSMs disagree
    has_mfa: bool | None  # None if the HSMs disagree
    # strategies of the registered quorum keys; Approver GUI uses ``token-sign``
    quorum: tuple[str, ...]
    coverage: str

    @property
    def is_consistent(self) -> bool:
        """Whether the user exists on every HSM with identical attributes."""
        return self.coverage == FULL and not self.inconsistent_fields

    @property
    def is_repaired_by_repeating(self) -> bool:
        """Whether the user is missing from some HSMs, so that creating it again repairs it."""
        return self.coverage != FULL and self.role != INCONSISTENT

    @property
    def inconsistent_fields(self) -> tuple[str, ...]:
        """The attributes on which the HSMs disagree, named as the cluster names them."""
        disagreements = {
            "role": self.role == INCONSISTENT,
            "locked": self.is_locked is None,
            "mfa": self.has_mfa is None,
            "quorum": INCONSISTENT in self.quorum,
        }
        return tuple(name for name, disagrees in disagreements.items() if disagrees)


@dataclass(frozen=True, slots=True)
class LiveToken:
    """One entry in the output of ``quorum token-sign list``.

    An entry describes either a single token or all of a user's tokens for one key. For key
    tokens, current versions of cloudhsm-cli report only the user, the key and the number of
    tokens. Older versions list each token with its quorum value and remaining time. Fields that
    are not reported are None.
    """

    username: str
    service: str
    approvals_required: int | None  # the quorum value (M)
    approvals: int | None  # the number of approvals that the cluster has
    seconds_left: int | None  # until the token expires
    coverage: str  # ``full``, ``inconsistent`` if the HSMs disagree, or ``unknown``
    key_reference: str | None = None
    count: int = 1  # the number of tokens in this entry, on the HSM that has the fewest


@dataclass(frozen=True, slots=True)
class Timeouts:
    """The lifetimes of a token in seconds: one before approval and one after it."""

    generated_s: int
    approved_s: int


@dataclass(frozen=True, slots=True)
class Key:
    """A key as the cluster lists it for users who have access to it."""

    reference: str  # such as ``0x000000000000220d``
    label: str  # chosen by the key's owner; untrusted
    key_class: str  # ``public-key``, ``private-key`` or another value from the cluster
    key_type: str  # ``rsa``, ``ec`` or another value from the cluster
    owners: tuple[str, ...]
    shared_with: tuple[str, ...]
    manage_quorum: int  # approvals needed to manage the key; 0 if none are needed
    use_quorum: int  # approvals needed to use the key
    coverage: str
    # the cluster's attribute names, with values as JSON text
    attributes: tuple[tuple[str, str], ...] = ()
    # whether a private or secret key can be exported from the HSMs;
    # None if unreported, if the HSMs disagree, and for public keys
    is_extractable: bool | None = None
    # the cluster's names of the fields about which the HSMs disagree; their values above are
    # placeholders, and the coverage is ``inconsistent``
    inconsistent_fields: tuple[str, ...] = field(default=(), kw_only=True)

    @property
    def is_destroyable(self) -> bool | None:
        """Whether the owner can delete the key.

        This is None if the cluster does not report it or the HSMs disagree.
        """
        return self._switch("destroyable")

    @property
    def is_never_extractable(self) -> bool | None:
        """Whether the key has never been extractable, so that no copy can have been exported.

        This is None if the cluster does not report it or the HSMs disagree.
        """
        return self._switch("never-extractable")

    @property
    def can_sign(self) -> bool | None:
        """The attribute ``sign``, or None if it is not reported or the HSMs disagree."""
        return self._switch("sign")

    @property
    def is_modifiable(self) -> bool | None:
        """The attribute ``modifiable``, or None if it is not reported or the HSMs disagree."""
        return self._switch("modifiable")

    def _switch(self, name: str) -> bool | None:
        value = dict(self.attributes).get(name, "").strip('"')
        return {"true": True, "false": False}.get(value)

    def is_inconsistent(self, *names: str) -> bool:
        """Return whether the HSMs disagree about any of the named fields."""
        return any(name in self.inconsistent_fields for name in names)


@dataclass(frozen=True, slots=True)
class KeyPage:
    """One page of the keys that match a filter."""

    keys: tuple[Key, ...]
    total: int  # the total number of matching keys
    # the pagination token for the next request, or None on the last page
    next_token: str | None = None


@dataclass(frozen=True, slots=True)
class KeyPair:
    """The public and private keys of a newly generated key pair."""

    public: Key
    private: Key


@dataclass(frozen=True, slots=True)
class Signature:
    """A signature returned by the cluster, not yet verified."""

    key_reference: str
    signature: bytes  # for ECDSA: r and s, each padded to the length of the curve order


@dataclass(frozen=True, slots=True)
class TrustAnchor:
    """A CA certificate that the cluster trusts for mutual TLS (mTLS)."""

    reference: str  # hexadecimal, such as ``0x01``
    certificate: str  # PEM, untrusted
    coverage: str
