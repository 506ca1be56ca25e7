# SPDX-License-Identifier: Apache-2.0
"""The admins' operations on users, quorum values and mutual TLS (mTLS), and password rules."""

import re
from dataclasses import dataclass, field
from typing import ClassVar

from approver_gui.errors import NewPasswordError, RefusedError
from approver_gui.flows.ceremony.operations.base import BaseOperation, require_name
from approver_gui.flows.ceremony.operations.trust_anchors import AnchorChain, RegisteredAnchor
from approver_gui.flows.cluster.cluster_state import Facts
from approver_gui.hsm import requests
from approver_gui.hsm.requests import Request
from approver_gui.hsm.types import MtlsLevel, Role, Service
from approver_gui.keys.passphrase import (
    USER_NAME,
    invisible_character_problem,
    refuse_secret_in,
)
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say, utc

# --- Passwords ---

SHORTEST_PASSWORD, LONGEST_PASSWORD = 8, 32
"""Length limits for a new password, in characters.

Source: AWS CloudHSM User Guide, "user create", quotas.
"""
PASSWORD_RULE = say(
    "A new password must have {least} to {most} characters and must not contain a colon."
).format(least=SHORTEST_PASSWORD, most=LONGEST_PASSWORD)
_UNTYPABLE = say("The password is empty or contains control characters.")
_CONTROL = re.compile(rb"[\x00-\x1f\x7f]")


def require_password(password: Secret) -> None:
    """Refuse a login password that cannot be typed at a prompt.

    There is no minimum length.
    """
    if not _is_secret_typable(password):
        raise RefusedError(
            say("Invalid password"),
            _UNTYPABLE,
            say("Choose a password that consists of letters, digits and symbols."),
        )


def password_fault(password: Secret) -> Sentence | None:
    if not _is_secret_typable(password):
        return _UNTYPABLE
    typed = password.reveal()
    length = len(typed.decode(errors="replace"))
    if b":" in typed or not SHORTEST_PASSWORD <= length <= LONGEST_PASSWORD:
        return PASSWORD_RULE
    return invisible_character_problem(typed.decode(errors="replace"))


def require_new_password(password: Secret, username: str = "") -> None:
    """Refuse a new password that a cluster would not accept.

    Existing passwords may be shorter than the minimum that is checked here.
    """
    require_password(password)
    fault = password_fault(password)
    if fault:
        if username:
            fault = say("Password for {user}: {why}").format(user=username, why=fault)
        raise NewPasswordError(
            say("The cluster does not accept this password"),
            fault,
            say("Choose another password."),
        )


def _is_secret_typable(password: Secret) -> bool:
    typed = password.reveal()
    return bool(typed) and not _CONTROL.search(typed)


# --- Users ---


@dataclass(frozen=True, slots=True)
class _UserOperation(BaseOperation):
    """An operation on one user. Raises RefusedError if the user name is invalid."""

    service = Service.USER
    key: ClassVar[None] = None
    username: str
    role: Role

    def __post_init__(self) -> None:
        require_name(self.username)

    def values(self, *, short: bool = False) -> dict[str, object]:
        return {"user": self.username, "role": self.role.value}

    def details(self) -> Facts:
        return {"username": self.username, "role": self.role.value}


@dataclass(frozen=True, slots=True)
class _WithPassword(_UserOperation):
    """An operation that sets a user's password. Raises RefusedError if that is not allowed."""

    password: Secret

    def __post_init__(self) -> None:
        _UserOperation.__post_init__(self)
        require_new_password(self.password)


@dataclass(frozen=True, slots=True)
class CreateUserOperation(_WithPassword):
    """An operation that creates a user. The name must not contain the password."""

    kind = "create-user"
    called = say("create {user}")
    does = say("create user {user}")
    will = say("Create the user {user} with the role {role}.")
    does_now = say("Create user {user} ({role}) now")
    checks = (
        say("Check whether the user is in the list of users."),
        say("Look for CN_CREATE_USER or CN_CREATE_CO in the HSM's audit log."),
    )

    def __post_init__(self) -> None:
        _WithPassword.__post_init__(self)
        refuse_secret_in(self.password, (USER_NAME, self.username))

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.CreateUser(self.username, self.role, self.password, approval)


@dataclass(frozen=True, slots=True)
class DeleteUserOperation(_UserOperation):
    """An operation that deletes a user."""

    kind = "delete-user"
    called = say("delete {user}")
    does = say("delete user {user}")
    will = say("Permanently delete the user {user} with the role {role}.")
    does_now = say("Delete user {user} ({role}) now")
    checks = (
        say("Check whether the user has been removed from the list of users."),
        say("Look for CN_DELETE_USER in the HSM's audit log."),
    )
    # the reason for deleting a user although the effect on the keys cannot be checked
    override_reason: str = field(default="", compare=False, repr=False, kw_only=True)

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.DeleteUser(self.username, self.role, approval)


@dataclass(frozen=True, slots=True)
class ChangePasswordOperation(_WithPassword):
    """An operation that changes a user's password, which also unlocks the account."""

    kind = "change-password"
    called = say("password of {user}")
    does = say("change the password of {user}")
    will = say("Change the password of {user} ({role}) and unlock the account.")
    does_now = say("Change the password of {user} ({role}) now")
    checks = (
        say("Have the user try the new password once. Five failed attempts lock an account."),
        say("Look for CN_CHANGE_PSWD in the HSM's audit log."),
    )

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.ChangePassword(self.username, self.role, self.password, approval)


@dataclass(frozen=True, slots=True)
class RemoveMfaOperation(_WithPassword):
    """Remove a user's MFA. cloudhsm-cli sets the user's password in the same command."""

    kind = "remove-mfa"
    called = say("MFA of {user}")
    does = say("remove MFA from {user}")
    will = say("Remove MFA from {user} ({role}) and set a new password.")
    does_now = say("Remove MFA from {user} ({role}) now")
    checks = (
        say("Check in the list of users whether the user still has MFA and a quorum key."),
    )

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.RemoveMfa(
            self.username, self.role, approval, self.password, change_quorum=True
        )


CredentialChange = ChangePasswordOperation | RemoveMfaOperation
PasswordOperation = CreateUserOperation | CredentialChange
UserOperation = PasswordOperation | DeleteUserOperation


# --- Quorum values ---

# range of a quorum value. Source: AWS CloudHSM User Guide, quorum authentication
LEAST_M, MOST_M = 2, 8


@dataclass(frozen=True, slots=True)
class SetQuorum(BaseOperation):
    """An operation that sets the number of admin approvals that a service requires."""

    kind = "set-quorum-value"
    service = Service.QUORUM
    key: ClassVar[None] = None
    called = say("quorum value of {service}")
    does = say("set the quorum value of {service} to {value}")
    will = say(
        "Require {value} admin approvals for the {service} service from now on. The value can"
        " be changed later, but never back to 1."
    )
    does_now = say("Set the quorum value of {service} to {value} now")
    checks = (
        say("Check the quorum values. They are visible without logging in."),
        say("Look for CN_SET_M_VALUE in the HSM's audit log."),
    )
    target: Service  # user, quorum or cluster
    value: int  # the new quorum value

    def __post_init__(self) -> None:
        has_value = self.target in (Service.USER, Service.QUORUM, Service.CLUSTER)
        if not has_value or not LEAST_M <= self.value <= MOST_M:
            raise RefusedError(
                say("Cannot set this quorum value"),
                say("{service}: {value}. The value must be between {least} and {most}.").format(
                    service=self.target.value, value=self.value, least=LEAST_M, most=MOST_M
                ),
                say("Choose the user, quorum or cluster service and a value in this range."),
            )

    def values(self, *, short: bool = False) -> dict[str, object]:
        return {"service": self.target.value, "value": self.value}

    def details(self) -> Facts:
        return {"target": self.target.value, "value": self.value}

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.SetQuorumValue(self.target, self.value, approval)


# --- Mutual TLS ---


class _MtlsOperation(BaseOperation):
    """A change to the cluster's mutual TLS (mTLS) settings."""

    __slots__ = ()
    service = Service.CLUSTER
    key: ClassVar[None] = None
    checks = (
        say("Run cluster mtls list-trust-anchors and cluster mtls get-enforcement."),
        say("If you cannot connect, use a client certificate from a registered trust anchor."),
    )

    def values(self, *, short: bool = False) -> dict[str, object]:
        return dict(self.details())


@dataclass(frozen=True, slots=True)
class RegisterAnchorOperation(_MtlsOperation):
    """Register a CA certificate as a trust anchor."""

    kind = "register-trust-anchor"
    called = say("register trust anchor")
    does = say("register the trust anchor")
    will = say("Register {subject} as an mTLS trust anchor. Its SHA-256 is {fingerprint}.")
    does_now = say("Register the trust anchor now")
    chain: AnchorChain

    def values(self, *, short: bool = False) -> dict[str, object]:
        fingerprint = self.chain.certificates[0].fingerprint.hex(" ", 2)
        return {"subject": self.chain.subject, "fingerprint": fingerprint}

    def details(self) -> Facts:
        certificate, *issuers = self.chain.certificates
        return {
            "subject": self.chain.subject,
            "sha256": self.chain.sha256,
            "expires": utc(certificate.ends),
            "issuers": " ".join(issuer.fingerprint.hex() for issuer in issuers),
        }

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.RegisterTrustAnchor(self.chain.pem, approval)


@dataclass(frozen=True, slots=True)
class DeregisterAnchorOperation(_MtlsOperation):
    """Remove a trust anchor."""

    kind = "deregister-trust-anchor"
    called = say("deregister trust anchor {reference}")
    does = called
    will = say("Deregister the mTLS trust anchor {reference} ({subject}).")
    does_now = say("Deregister trust anchor {reference} now")
    anchor: RegisteredAnchor

    def details(self) -> Facts:
        anchor = self.anchor
        subject = anchor.subject or "?"
        return {"reference": anchor.reference, "subject": subject, "sha256": anchor.sha256}

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.DeregisterTrustAnchor(self.anchor.number, approval)


@dataclass(frozen=True, slots=True)
class SetEnforcementOperation(_MtlsOperation):
    """Set whether every client must use mTLS."""

    kind = "set-mtls-enforcement"
    called = say("mTLS enforcement")
    does = say("set mTLS enforcement to {level}")
    will = say("Set the mTLS enforcement level to {level}.")
    does_now = say("Set mTLS enforcement to {level} now")
    level: MtlsLevel

    def details(self) -> Facts:
        return {"level": self.level.value}

    def request(self, approval: bytes | None) -> Request[object]:
        return requests.SetMtlsEnforcement(self.level, approval)


MtlsOperation = RegisterAnchorOperation | DeregisterAnchorOperation | SetEnforcementOperation
