# SPDX-License-Identifier: Apache-2.0
"""Data classes for approvers and approval policies.

An approver's key is represented by a callback that verifies signatures.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from enum import Enum
from typing import Annotated

from approver_gui.parsing.records import Between, Form, MaxItems, Omitted, Text
from approver_gui.signing.checks import ADMIN_SERVICES, KEY_SERVICES, known_service
from approver_gui.signing.token_file import MAX_USERS
from approver_gui.text import Sentence

ADMIN = "admin"
CRYPTO_USER = "crypto-user"
MAX_TEXT_CHARACTERS = 255


def _read_role(untrusted: str) -> str:
    known = untrusted.strip().lower()
    return known if known in (ADMIN, CRYPTO_USER) else untrusted


Person = Annotated[str, Text(MAX_TEXT_CHARACTERS)]
Role = Annotated[str, Text(MAX_TEXT_CHARACTERS), Form(_read_role)]
"""A role name. Cluster roles are normalised to lower case; other names are kept as given."""
Verify = Callable[[bytes, bytes], bool]
"""A function that returns whether a digest and signature verify with one particular key."""


def role_for(service: str) -> str | None:
    """Return the role of the users who can approve a service's tokens.

    Returns None if AWS does not document the role.

    Source: AWS CloudHSM User Guide, "Quorum authentication": admins manage users and the
    cluster, and crypto users use and manage keys.
    """
    known = known_service(service)
    if known in ADMIN_SERVICES:
        return ADMIN
    return CRYPTO_USER if known in KEY_SERVICES else None


@dataclass(frozen=True, slots=True)
class Approver:
    """An HSM user who may be able to approve a particular token."""

    username: str  # HSM user name; case-insensitive
    role: str | None = None
    person: str | None = None
    verify: Verify | None = None  # uses the registered key; None if there is no such key
    # whether the user may use the token's key; None if unknown
    has_key: bool | None = None
    # a name that the approval policy does not record for the key; set only without ``person``
    unapproved_person: str | None = field(default=None, kw_only=True, repr=False)
    fingerprint: bytes = field(default=b"", kw_only=True, repr=False)  # of the key, if known
    is_registered: bool = field(default=True, kw_only=True, repr=False)  # on the cluster
    name: str = field(init=False, repr=False, compare=False)  # lower case, for comparisons

    def __post_init__(self) -> None:
        object.__setattr__(self, "name", self.username.lower())


def same_person_name(voter: Approver) -> str | None:
    """Return an approver's person or, failing that, the name that awaits approval.

    Use it only for rules that exclude an approval. A name that awaits approval must never
    satisfy a requirement.
    """
    return voter.person or voter.unapproved_person


@dataclass(frozen=True, slots=True)
class Policy:
    """An approval policy: the requirements that a quorum must meet.

    It can add to the cluster's own requirements but cannot relax them.
    """

    needed: Annotated[int, Between(1, MAX_USERS)] | None = None  # the quorum value M, if known
    required_roles: Annotated[frozenset[Role], MaxItems(MAX_USERS)] = frozenset()
    required_persons: Annotated[frozenset[Person], MaxItems(MAX_USERS)] = frozenset()
    # the person who requested the token cannot approve it
    excludes_requester: bool = False
    one_vote_a_person: bool = False  # a person with several HSM users counts once
    # an approval counts only if its user also approved the operation sheet
    requires_sheet: bool = False
    # A rejection always needs a reason, but versions up to 0.11.4 let scripts omit it without
    # this rule, and so does Q7. Written only if set, so that policies keep their digests.
    rejection_blocks: Annotated[bool, Omitted(False)] = False

    def __post_init__(self) -> None:
        if self.needed is not None and not 1 <= self.needed <= MAX_USERS:
            raise ValueError(
                f"the number of approvals needed must be 1 to {MAX_USERS}, not {self.needed}"
            )


class MistakeKind(Enum):
    """The likely mistake behind a signature that does not verify."""

    HASHED_TWICE = "hashed twice"
    HEX_TEXT = "hex text"
    BASE64_TEXT = "base64 text"
    PSS = "pss"
    NO_DIGEST_INFO = "no digest info"
    OTHER_HASH = "other hash"
    REVERSED = "reversed"
    OTHER_DIGEST = "other digest"
    OTHER_CONTENT = "other content"
    OTHER_KEY = "other key"


@dataclass(frozen=True, slots=True)
class SigningMistake:
    """The likely reason why a signature does not verify."""

    kind: MistakeKind
    message: Sentence  # the cause and the fix, in one or two sentences
    signed_digest: bytes | None = None  # set if a different digest was signed


type Diagnose = Callable[[Approver, bytes, bytes], SigningMistake | None]
"""A function from the expected signer, digest and signature to the likely mistake, or None."""
