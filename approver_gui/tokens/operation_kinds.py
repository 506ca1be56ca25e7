# SPDX-License-Identifier: Apache-2.0
"""One row for each kind of operation that can require approvals, as approvers see it.

The keys, the services and the argument names are part of every signed sheet.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from approver_gui.text import Sentence, say

SIGN_TRANSACTION = "sign-transaction"


@dataclass(frozen=True, slots=True)
class Summary:
    """The lines at the top of the review page. They can use the arguments and ``{key}``."""

    kicker: Sentence
    headline: Sentence
    detail: Sentence | None = None


@dataclass(frozen=True, slots=True)
class OperationKind:
    """What a sheet for this kind of operation contains, and how it is described."""

    service: str  # of the token that it requires
    arguments: tuple[str, ...]
    question: Sentence
    summary: Summary | None  # None if it has a payload, which is summarised instead
    effect: Sentence | None = None  # shown on the review page, unless there is a surprise
    # The consequences that the question does not show, which are stated wherever it is asked.
    # The key is the enforcement level or "attribute=value", and otherwise "".
    surprises: Mapping[str, Sentence] = field(default_factory=dict)


EXTRACTION_ENDS = say(
    "The key can never be exported again. Copies that were exported earlier can still sign"
    " without approval."
)
_USER = Sentence("{username}")
_ROLE = say("Role: {role}")
KINDS: Mapping[str, OperationKind] = {
    "sign": OperationKind(
        "key-usage",
        ("mechanism", "hash", "sent_as", "salt_bytes"),
        say("Sign {payload} with {key}?"),
        None,
    ),
    SIGN_TRANSACTION: OperationKind(
        "key-usage",
        ("network", "public_key", "part", "parts", "digest"),
        say("Sign the transaction {payload} with {key}?"),
        None,
    ),
    "share-key": OperationKind(
        "key-management",
        ("username",),
        say("Let user {username} use {key}?"),
        Summary(say("Share a key"), _USER, say("will be able to use key {key}")),
        surprises={
            "": say(
                "The user can use this key and becomes one of its approvers, but not its owner."
            )
        },
    ),
    "unshare-key": OperationKind(
        "key-management",
        ("username",),
        say("Stop sharing {key} with user {username}?"),
        Summary(say("Stop sharing a key"), _USER, say("will lose access to key {key}")),
        effect=say("The user can no longer use this key or approve its operations."),
    ),
    "change-key-attribute": OperationKind(
        "key-management",
        ("attribute", "value"),
        say("Set {attribute} of {key} to {value}?"),
        Summary(
            say("Change a key attribute"),
            Sentence("{attribute} = {value}"),
            say("key {key}"),
        ),
        effect=say("The attribute changes for everyone who uses this key."),
        surprises={"extractable=false": EXTRACTION_ENDS},
    ),
    "create-user": OperationKind(
        "user",
        ("username", "role"),
        say("Create the user {username} ({role})?"),
        Summary(say("Create a user"), _USER, _ROLE),
        effect=say("Anyone who knows the new password can log in with this role."),
    ),
    "delete-user": OperationKind(
        "user",
        ("username", "role"),
        say("Delete the user {username} ({role})?"),
        Summary(say("Delete a user"), _USER, _ROLE),
        effect=say("The user can no longer log in or approve. This cannot be undone."),
    ),
    "change-password": OperationKind(
        "user",
        ("username", "role"),
        say("Give the user {username} ({role}) a new password?"),
        Summary(say("Change a user's password"), _USER, _ROLE),
        effect=say("Anyone who knows the new password can log in as this user."),
    ),
    "remove-mfa": OperationKind(
        "user",
        ("username", "role"),
        say("Remove MFA from the user {username} ({role}) and set a new password?"),
        Summary(say("Remove MFA and set a new password"), _USER, _ROLE),
        surprises={
            "": say(
                "The user can log in with only the new password, and may lose the quorum"
                " registration."
            )
        },
    ),
    "set-quorum-value": OperationKind(
        "quorum",
        ("target", "value"),
        say("Require {value} approvals for {target} from now on?"),
        Summary(
            say("Change a quorum value"),
            say("{value} approvals"),
            say("will be required for {target}"),
        ),
        effect=say("All later operations of this service need this many approvals."),
    ),
    "register-trust-anchor": OperationKind(
        "cluster",
        ("subject", "sha256", "expires", "issuers"),
        say("Register {subject} as an mTLS trust anchor?"),
        Summary(
            say("Register an mTLS trust anchor"),
            Sentence("{subject}"),
            say("Expires: {expires}"),
        ),
        surprises={
            "": say(
                "Clients with a certificate from this CA can connect. Compare the SHA-256"
                " fingerprint with the owner of the CA."
            )
        },
    ),
    "deregister-trust-anchor": OperationKind(
        "cluster",
        ("reference", "subject", "sha256"),
        say("Deregister the mTLS trust anchor {reference} ({subject})?"),
        Summary(
            say("Deregister an mTLS trust anchor"),
            Sentence("{subject}"),
            say("Reference: {reference}"),
        ),
        surprises={"": say("Clients that use a certificate from this CA are disconnected.")},
    ),
    "set-mtls-enforcement": OperationKind(
        "cluster",
        ("level",),
        say("Set the mTLS enforcement level to {level}?"),
        Summary(say("Set the mTLS enforcement level"), Sentence("{level}")),
        surprises={
            "cluster": say(
                "Clients without a certificate from a trust anchor are disconnected and"
                " locked out."
            ),
            "none": say("Clients can connect without a certificate."),
        },
    ),
}
WITH_PAYLOAD = tuple(name for name, kind in KINDS.items() if kind.summary is None)
