# SPDX-License-Identifier: Apache-2.0
"""The stage in which an execution ends, derived from the cluster's response."""

import hashlib
from dataclasses import replace
from datetime import datetime

from approver_gui.errors import KeyStoreError, RefusedError
from approver_gui.flows.ceremony.model import (
    Executed,
    OutcomeUnknown,
    Receipt,
    SignatureUnverified,
)
from approver_gui.flows.ceremony.operations import artefacts
from approver_gui.flows.ceremony.operations.admin import (
    CreateUserOperation,
    CredentialChange,
    DeleteUserOperation,
    RegisterAnchorOperation,
)
from approver_gui.flows.ceremony.operations.kinds import (
    GenerateKeyOperation,
    Operation,
    Payload,
    ShareKeyWith,
    SignPayload,
    checks_of,
    other_label_error,
)
from approver_gui.flows.ceremony.operations.signatures import OutputForm, StoredSignature
from approver_gui.flows.cluster.cluster_state import REGISTERED, ClusterState, largest_quorum
from approver_gui.flows.cluster.missed_hsms import SentUserChange, UserChangeKind
from approver_gui.hsm.answers import INCONSISTENT, KeyPair, Signature, TrustAnchor, UserRef
from approver_gui.hsm.types import Role
from approver_gui.journal import Fact
from approver_gui.keys.signatures import forms, verifies
from approver_gui.text import Sentence, joined, say

_PARTIAL = say(
    "{done} The cluster now lists {user} as inconsistent, so the change may have missed an HSM."
    " Repeat it when all HSMs are reachable."
)
_UNFINISHED = say(
    "{signed} Only the signature is available, not the requested format: {why} Keep the"
    " receipt and run approver-gui finish."
)
_UNPROVEN = say(
    "The cluster returned a signature that does not verify with the public key. Do not use it."
    " The approvals have been used up. Find out which key was used and what was signed before"
    " you request a new token."
)


def sent_change(operation: Operation) -> SentUserChange | None:
    """Return an operation as a change of a user, without HSM counts. None if it is not one."""
    if not isinstance(operation, CreateUserOperation | DeleteUserOperation | CredentialChange):
        return None
    kind = UserChangeKind(operation.kind)
    return SentUserChange(kind, operation.username.lower(), operation.role.value, 0, 0)


def in_doubt(change: SentUserChange, at: datetime) -> Executed:
    return Executed(Receipt(at, change.first_warning(), has_warning=True))


def outcome(
    operation: Operation,
    public_pem: bytes | None,
    answer: object,
    at: datetime,
    *,
    missed: bool = False,
) -> Executed | SignatureUnverified:
    """Return the stage that results from the cluster's response.

    A signature is accepted only if it verifies with the previously exported public key.
    """
    if missed and (change := sent_change(operation)):
        return in_doubt(change, at)
    if not isinstance(operation, SignPayload):
        return Executed(Receipt(at, done(operation, answer)))
    payload = operation.payload
    signature = answer.signature if isinstance(answer, Signature) else b""
    if public_pem is None or not _signature_verifies(payload, public_pem, signature):
        return SignatureUnverified(signature, _UNPROVEN)
    message = say("{name} was signed with {key}. The public key verifies the signature.")
    message = message.format(name=payload.name, key=operation.key.display_name())
    encodings = forms(signature, payload.mechanism.value)
    if operation.output.is_finished:
        inputs = (operation.output, operation.certificate, public_pem, signature)
        try:
            encodings = replace(encodings, artefact=artefacts.finish(payload, *inputs))
        except RefusedError as error:
            message = _UNFINISHED.format(signed=message, why=error.detail)
            return Executed(
                Receipt(at, message, encodings, OutputForm.BASE64, finish_error=error)
            )
    return Executed(Receipt(at, message, encodings, operation.output))


def with_lost_key(
    stage: Executed | SignatureUnverified,
    operation: Operation,
    before: ClusterState | None,
    after: ClusterState | None,
) -> Executed | SignatureUnverified:
    """Add a warning to the result if a user is now inconsistent or has lost their quorum key.

    Also add the next step if a user has yet to register a key. ``after`` is None if the cluster
    could not be queried.
    """
    if not isinstance(stage, Executed):
        return stage
    if latest := after or before:
        next_step = registration_note(operation, latest)
        stage = replace(stage, receipt=replace(stage.receipt, next_step=next_step))
    if after and not stage.receipt.has_warning and (change := sent_change(operation)):
        listed = after.user(change.username, change.role)
        if listed and listed.coverage == INCONSISTENT:
            sentence = _PARTIAL.format(done=stage.receipt.message, user=change.username)
            if change.kind is UserChangeKind.DELETION:
                sentence = change.warning()
            stage = replace(
                stage, receipt=replace(stage.receipt, message=sentence, has_warning=True)
            )
    if not isinstance(operation, CredentialChange):
        return stage

    def is_registered(cluster_state: ClusterState | None) -> bool:
        user = cluster_state.user(operation.username, operation.role) if cluster_state else None
        return user is not None and REGISTERED in user.quorum

    if (before and not is_registered(before)) or is_registered(after):
        return stage
    message = say(
        "{done} The cluster removed the quorum key of {user}, who cannot approve until they log"
        " in with the new password and register it again."
    )
    if before is None or after is None:
        message = say("{done} Check in the list of users that {user} still has a quorum key.")
    sentence = message.format(done=stage.receipt.message, user=operation.username)
    return replace(stage, receipt=replace(stage.receipt, message=sentence, has_warning=True))


def outcome_facts(stage: Executed | SignatureUnverified) -> dict[str, Fact]:
    if isinstance(stage, SignatureUnverified):
        digest = hashlib.sha256(stage.signature).hexdigest()
        return {"made_sha256": digest, "why": str(stage.message)}
    facts: dict[str, Fact] = {"result": str(stage.receipt.message)}
    if forms := stage.receipt.forms:
        facts |= {"made_sha256": hashlib.sha256(forms.raw).hexdigest(), "verified": True}
    return facts


def unknown(operation: Operation, why: Sentence) -> OutcomeUnknown:
    return OutcomeUnknown(why, checks_of(operation.kind))


def done(operation: Operation, answer: object) -> Sentence:
    """Return a message about the completed operation and the cluster's response."""
    if (
        isinstance(operation, GenerateKeyOperation)
        and isinstance(answer, KeyPair)
        and (error := other_label_error(operation.config, answer))
    ):
        return joined(error.detail, error.hint)
    response: object = say("no further details")
    if isinstance(answer, UserRef):
        response = f"{answer.username} ({answer.role})"
    elif isinstance(answer, KeyPair):
        response = f"{answer.private.label} ({answer.private.reference})"
    elif isinstance(answer, TrustAnchor):
        response = f"{answer.reference} ({answer.coverage})"
    elif answer is not None:
        response = str(answer)
    message = say("Completed: {sentence} Cluster response: {said}.")
    return message.format(sentence=operation.sentence(), said=response)


def result_detail(operation: Operation, receipt: Receipt) -> Sentence | None:
    """Return what :func:`done` says about a new key or trust anchor, such as its reference."""
    if not isinstance(operation, GenerateKeyOperation | RegisterAnchorOperation):
        return None
    response = dict(receipt.message.values).get("said")
    return (
        say("Cluster response: {said}.").format(said=response) if response else receipt.message
    )


def registration_note(operation: object, cluster_state: ClusterState) -> Sentence | None:
    """Return a note if an operation creates, or shares a key with, an unregistered user.

    Returns None if the shared key needs no approvals.
    """
    match operation:
        case CreateUserOperation():
            user = cluster_state.user(operation.username, operation.role)
        case ShareKeyWith():
            user = cluster_state.user(operation.username, Role.CRYPTO_USER)
            key = cluster_state.key(operation.key)
            if user is None or key is None or not largest_quorum(key):
                return None
        case _:
            return None
    if user and user.quorum:
        return None
    message = say("{user} still has to register a key, and cannot approve until then.")
    return message.format(user=operation.username)


def _signature_verifies(payload: Payload, public_pem: bytes, signature: bytes) -> bool:
    algorithm = (payload.mechanism.value, payload.hash_function.value)
    salt_bytes = payload.salt_bytes
    signed = (*algorithm, payload.content, signature)
    try:
        return verifies(public_pem, *signed, is_digest=payload.is_digest, salt_bytes=salt_bytes)
    except KeyStoreError:
        return False


def signature_to_keep(
    result_id: str,
    cluster: str,
    operation: SignPayload,
    *,
    public_pem: bytes,
    signature: bytes,
    at: datetime,
) -> StoredSignature:
    payload = operation.payload
    return StoredSignature(
        ceremony=result_id,
        cluster=cluster,
        at=at,
        file=payload.name,
        sha256=payload.sha256.hex(),
        key=operation.key.short,
        key_label=operation.key.label,
        mechanism=payload.mechanism.value,
        hash_function=payload.hash_function.value,
        digest=payload.covered,
        salt_bytes=payload.salt_bytes,
        public_pem=public_pem,
        signature=signature,
    )
