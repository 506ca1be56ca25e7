# SPDX-License-Identifier: Apache-2.0
"""The parts of the coordinator's flow that differ if the session goes through an executor."""

import re
from collections.abc import Iterable
from dataclasses import replace

from approver_gui.errors import HsmOutcomeUnknownError, HsmRefusedError, HsmSessionLostError
from approver_gui.flows.ceremony.model import Ceremony, DirectOperation, LoggedIn, VoidReason
from approver_gui.flows.ceremony.operations.kinds import Operation, SignPayload
from approver_gui.flows.ceremony.operations.payload import MAX_CONTENT_BYTES
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.ceremony.rejections.objections import (
    is_in_roster,
    rejected_by,
)
from approver_gui.flows.ceremony.rejections.store import rejection_id
from approver_gui.flows.cluster.cluster_state import SendRequest
from approver_gui.hsm import requests
from approver_gui.hsm.answers import ExecutorUser, UserRef
from approver_gui.hsm.executor_protocol import (
    NO_OVERRIDE,
    ONLY_SIGNS,
    executor_refusal,
)
from approver_gui.hsm.refusals import NEW_SESSION, SESSION_OVER
from approver_gui.hsm.types import Hash, Mechanism
from approver_gui.journal import Journal
from approver_gui.text import Sentence, nested_sentences, say
from approver_gui.tokens.operation_file import dump
from approver_gui.tokens.rejection import RejectionFile
from approver_gui.tokens.sheet import SheetCluster

ENDS_TOKEN = ("E3", "E4")
"""The checks after which an executor no longer accepts the token."""


def can_omit_payload(arguments: Iterable[tuple[str, str]]) -> bool:
    """Return whether an operation signs its payload's SHA-256, which is in the sheet."""
    values = dict(arguments)
    return values.get("hash") == Hash.SHA256 and values.get("mechanism") != Mechanism.ML_DSA


def require_offered(who: UserRef, operation: Operation) -> None:
    """Raise HsmRefusedError (E1) if the session's executor could not run an operation."""
    if not who.is_executor:
        return
    if not isinstance(operation, SignPayload):
        raise executor_refusal("E1", ONLY_SIGNS)
    payload = operation.payload
    if payload.size > MAX_CONTENT_BYTES and not can_omit_payload(payload.arguments()):
        why = say(
            "{name} is larger than 16 MiB. An executor signs such a file only with SHA-256, and"
            " not with ML-DSA."
        )
        hint = say("Choose SHA-256 with an RSA or ECDSA key, or sign a smaller file.")
        raise executor_refusal("E1", why.format(name=payload.name), hint)


def is_other_name(cluster: SheetCluster, name: str) -> bool:
    """Return whether a sheet gives its cluster another name than an executor's roster does.

    An unnamed cluster is called by its ID, a serial number or the executor's ``user@host``.
    """
    given = cluster.name.casefold()
    defaults = {it.casefold() for it in ("", cluster.ident, *cluster.hsms)}
    is_unnamed = given in defaults or re.fullmatch(r"[\w.-]+@[\w.-]+", given)
    return bool(name) and given != name.casefold() and not is_unnamed


def other_name_message(cluster: SheetCluster, name: str) -> Sentence:
    message = say("The sheet calls the cluster {given}, but the executor's roster has {name}.")
    return message.format(given=cluster.name, name=name)


def require_executors_name(who: UserRef, cluster: SheetCluster) -> None:
    """Raise HsmRefusedError (E6) before approvals are collected for a request's other name."""
    if isinstance(who, ExecutorUser) and is_other_name(cluster, who.cluster_name):
        hint = say("No token was requested. Withdraw the request and create a new one.")
        raise executor_refusal("E6", other_name_message(cluster, who.cluster_name), hint)


def binding_rejections(
    rejections: tuple[RejectionFile, ...], state: LoggedIn, journal: Journal
) -> tuple[RejectionFile, ...]:
    """Return the rejections that apply in a session.

    An executor has no override, so a rejection ends if its user and key leave the roster.
    For those that the executor has recorded, its own roster decides.
    """
    if not (state.user.is_executor and rejections):
        return rejections
    delivered = _delivered(journal)
    return tuple(
        file
        for file in rejections
        if is_in_roster(file, state.roster.members) or rejection_id(file) in delivered
    )


def request_for(
    execution: Ceremony | DirectOperation, operation: Operation, approval: bytes | None
) -> requests.AnyRequest:
    """Return an operation's request, with the evidence that an executor needs."""
    request = operation.request(approval)
    if not (execution.requester.is_executor and isinstance(execution, Ceremony)):
        return request
    if not (isinstance(request, requests.Sign) and isinstance(operation, SignPayload)):
        return request
    files = (*execution.verified_rejections, *execution.unverified_rejections)
    rejections = tuple(file.data for file in files)
    payload = operation.payload.given_bytes
    evidence = requests.SignEvidence(dump(execution.sheet), payload, rejections)
    return replace(request, evidence=evidence)


def deliver_rejections(
    ask: SendRequest, ceremony: Ceremony, operation: SignPayload, journal: Journal
) -> Sentence:
    """Let an executor record a ceremony's rejections, and return why the token ends.

    The token is sent without approvals, so nothing can be signed.
    """
    message = say("The executor did not record the rejection: {why} {hint}")
    why = say("It does not verify with a key in the executor's roster.")
    try:
        ask(request_for(ceremony, operation, ceremony.original))
    except HsmRefusedError as error:
        if error.code in ENDS_TOKEN:
            return token_end(error)[1]
        why = why if error.code == "E5" else error.detail
    except HsmOutcomeUnknownError as error:
        why = say("The connection ended before the executor had confirmed the rejection.")
        raise HsmSessionLostError(SESSION_OVER, why, NEW_SESSION) from error
    # A rejection that the executor has recorded no longer verifies once its key is replaced.
    if _delivered(journal) >= {*map(rejection_id, ceremony.verified_rejections)}:
        why = say("The operation was rejected by {names}.").format(
            names=rejected_by([ceremony])
        )
        message = say("{why} {hint} If their key has been replaced, use a direct connection.")
    return message.format(why=why, hint=NO_OVERRIDE)


def _delivered(journal: Journal) -> set[str]:
    return {it.id for it in index_of(journal).active_rejections if it.is_delivered}


_REFUSED = say("The executor refused the token: {why} {hint}")


def without_known_rejections(why: Sentence, ceremony: Ceremony) -> Sentence:
    """Reduce an executor's refusal to its advice if the ceremony has all its rejections."""
    values = {name: value for part in nested_sentences(why) for name, value in part.values}
    if values.get("check") != "E4":
        return why
    names = values.get("names")
    if not isinstance(names, tuple):
        return why
    known = {file.rejection.username.lower() for file in ceremony.verified_rejections}
    is_known = bool(names) and known.issuperset(str(name).lower() for name in names)
    return NO_OVERRIDE if is_known else why


def token_end(error: HsmRefusedError) -> tuple[VoidReason, Sentence]:
    """Return why a token cannot be used after a refusal by the cluster or the executor."""
    message = say(
        "The cluster permanently refused the token: {sentence}. Request a new token. All"
        " approvals must be given again."
    ).format(sentence=error.sentence)
    if error.code in ENDS_TOKEN:
        message = _REFUSED.format(why=error.detail, hint=error.hint)
    return VoidReason.REJECTED if error.code == "E4" else VoidReason.REFUSED, message
