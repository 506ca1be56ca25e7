# SPDX-License-Identifier: Apache-2.0
"""One session of an executor: log in, then answer a coordinator's requests in order.

Each connection has its own process and HSM session, so coordinators cannot use each other's
tokens. Nothing in a request is used in a command line, except a validated key reference.
"""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, closing, nullcontext, suppress
from dataclasses import dataclass, replace
from datetime import datetime

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    JournalError,
    RefusedError,
    TokenFileError,
    UnexpectedAnswerError,
)
from approver_gui.features.executor import readiness
from approver_gui.features.executor.archiving import recover_rejections
from approver_gui.features.executor.folder import ExecutorFolder, ExecutorRefusalError
from approver_gui.features.executor.signing import ExecutorSigner
from approver_gui.flows.ceremony.collecting import export_public_key
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import Connection, Embedded
from approver_gui.flows.cluster.cluster_identity import identity_of
from approver_gui.flows.cluster.cluster_state import (
    KeyName,
    SendRequest,
    all_keys,
    ask_cluster_state,
)
from approver_gui.hsm import executor_protocol as protocol
from approver_gui.hsm import requests
from approver_gui.hsm.answers import KeyPage, UserRef
from approver_gui.hsm.executor_protocol import ExecutorFailure, ExecutorRequest, FailureKind
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.types import Role
from approver_gui.journal import Fact, JournalEvent, error_facts
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import RejectionScope


@dataclass(frozen=True, slots=True)
class ServingDependencies:
    """The external dependencies of a session."""

    open_hsm: Callable[[Connection], HsmSession]
    clock: Callable[[], datetime]
    read_line: Callable[[int], bytes]  # reads at most this many bytes; b"" at the end
    send: Callable[[bytes], None]
    warn: Callable[[ApproverError], None]  # reports that a signature could not be recorded
    environ: Mapping[str, str]
    # defers signals while a request is answered, so that a signature is always stored
    uninterrupted: Callable[[], AbstractContextManager[None]] = nullcontext


class _OutdatedCoordinatorError(ExecutorRefusalError):
    """The coordinator runs version 0.3.0, which does not ask for the ``features``."""


def serve(folder: ExecutorFolder, coordinator: str, dependencies: ServingDependencies) -> None:
    """Run a session until the coordinator disconnects.

    An error that ends the session is sent to the coordinator, and then raised.
    """
    coordinator = coordinator.lower()  # as the names in a roster are
    try:
        _serve(folder, coordinator, dependencies)
    except ApproverError as error:
        facts = _facts_of(error)
        event = (
            JournalEvent.EXECUTION_REFUSED if "check" in facts else JournalEvent.SESSION_LOST
        )
        with suppress(JournalError):  # The error may be that the journal cannot be written.
            folder.journal.record(event, coordinator=coordinator, **facts)
        is_unknown = isinstance(error, HsmOutcomeUnknownError | UnexpectedAnswerError)
        kind = FailureKind.UNKNOWN if is_unknown else FailureKind.LOST
        why = Sentence("{detail} {hint}").format(detail=error.detail, hint=error.hint)
        failure = ExecutorFailure.of(kind, _code_of(error), why)
        if isinstance(error, _OutdatedCoordinatorError):
            failure = replace(failure, message=None)  # It could not show the text otherwise.
        dependencies.send(protocol.encode(failure))
        raise


def _serve(folder: ExecutorFolder, coordinator: str, dependencies: ServingDependencies) -> None:
    if "SSH_ORIGINAL_COMMAND" in dependencies.environ:
        raise ExecutorRefusalError("E1", say("The executor runs no commands."))
    config = folder.config()
    if config is None or config.username not in config.locked:
        why = say("The executor's installation is not complete.")
        hint = say("Run executor init on its host.")
        if config and config.username in (config.registered or ()):
            hint = say(
                "On its host, finish executor init, or lock {user} with executor update."
            )
            hint = hint.format(user=config.username)
        raise ExecutorRefusalError("E2", why, hint)
    folder.require_intact_journal()
    connection = cluster_connection.parse(config.connect)
    cluster_connection.require_existing(connection)
    with closing(dependencies.open_hsm(connection)) as hsm:
        user = _log_in(hsm.ask, config.username, folder)
        facts = readiness.start_session(folder, coordinator, dependencies.warn)
        if recovered := tuple(map(str, recover_rejections(folder.journal))):
            facts["findings"] = recovered  # The journal was replaced.
        folder.journal.record(JournalEvent.SESSION_OPENED, coordinator=coordinator, **facts)
        is_embedded = isinstance(connection, Embedded)
        dependencies.send(
            protocol.encode(protocol.Greeting(protocol.FORMAT, user.username, is_embedded))
        )
        has_asked_features = False
        signer = None  # A slow cluster must not delay the greeting.
        while untrusted := dependencies.read_line(protocol.MAX_LINE_BYTES + 1):
            request = _parse(untrusted)
            has_asked_features |= request.ask == "features"
            if request.ask in ("timeouts", "token", "sign") and not has_asked_features:
                why = say("The coordinator's version is too old for this executor.")
                hint = say("Update Approver GUI on the coordinator's computer.")
                raise _OutdatedCoordinatorError("E1", why, hint)
            signer = signer or ExecutorSigner(
                folder,
                hsm.ask,
                ask_cluster_state(hsm.ask, None, dependencies.clock()),  # without the keys
                dependencies.clock,
                username=config.username,
                coordinator=coordinator,
                warn=dependencies.warn,
                cluster_id=identity_of(connection, ()).cluster_id,
            )
            with dependencies.uninterrupted():
                response = _respond(request, signer, hsm.ask)
            dependencies.send(response)
    folder.journal.record(JournalEvent.SESSION_CLOSED, coordinator=coordinator)


def _log_in(ask: SendRequest, username: str, folder: ExecutorFolder) -> UserRef:
    try:
        return ask(requests.LogIn(username, Role.CRYPTO_USER, folder.password()))
    except FileAccessError as error:
        hint = say(
            "If the password is lost, have the admins reset it, then run executor update --lock"
            " on the executor's host."
        )
        raise FileAccessError(error.title, error.detail, hint) from error
    except HsmRefusedError as error:
        raise HsmRefusedError(
            say("The executor cannot log in"),
            say("The cluster refused the stored password of {user}: {sentence}.").format(
                user=username, sentence=error.sentence.rstrip(".")
            ),
            say(
                "If the admins reset it, someone else may be able to use the keys. Find out"
                " who, then run executor update --lock on the executor's host. A restored"
                " cluster can also have an older password. Do not connect again until the"
                " executor is updated: five failed logins lock the account."
            ),
            code=error.code,
            sentence=error.sentence,
        ) from error


def _parse(untrusted: bytes) -> ExecutorRequest:
    try:
        return protocol.read_request(untrusted)
    except ValueError as error:
        why = say("The message is invalid: {problem}.").format(problem=error)
        raise ExecutorRefusalError("E1", why) from error


def _respond(request: ExecutorRequest, signer: ExecutorSigner, ask: SendRequest) -> bytes:
    """Return the line with a request's answer, or record and return its refusal."""
    signer.subject = {}
    try:
        answer = _answer(request, signer, ask)
    except (RefusedError, HsmRefusedError, TokenFileError) as error:
        if request.ask not in protocol.QUERIES:  # Clusters may lack some lists.
            signer.record(JournalEvent.EXECUTION_REFUSED, **_facts_of(error))
        why = error.why if isinstance(error, ExecutorRefusalError) else error.detail
        return protocol.encode(ExecutorFailure.of(FailureKind.REFUSED, _code_of(error), why))
    return protocol.encode_answer(request.ask, answer)


def _answer(request: ExecutorRequest, signer: ExecutorSigner, ask: SendRequest) -> object:  # noqa: PLR0911
    needs_keys = request.ask in ("public-key", "token") and not signer.state.keys
    if needs_keys or (request.ask == "keys" and not request.key):
        signer.state = replace(signer.state, keys=tuple(all_keys(ask)))
    match request.ask, request.key and KeyName(request.key):
        case "keys", KeyName() as key:
            return ask(requests.ListKeys(key.filter()))
        case "keys", _:
            return KeyPage(signer.state.keys, len(signer.state.keys))
        case "public-key", KeyName() as key:
            return export_public_key(ask, key, signer.state)
        case "token", KeyName() as key:
            return signer.issue(key)
        case "sign", _ if request.token is not None:
            return signer.sign(request)
        case "features", _:
            return protocol.ExecutorFeatures(signer.cluster_name())
        case "reject", _:
            return signer.rejections().receive(request)
        case "rejections", _ if request.scope:
            return signer.rejections().files(RejectionScope.from_text(request.scope))
        case name, _ if name in protocol.QUERIES:
            return ask(protocol.QUERIES[name])
        case _:
            raise ExecutorRefusalError("E1", say("The executor does not offer this request."))


def _code_of(error: ApproverError) -> str:
    if isinstance(error, ExecutorRefusalError):
        return error.check_id
    return str(error.code) if isinstance(error, HsmRefusedError) else ""


def _facts_of(error: ApproverError) -> dict[str, Fact]:
    facts = error_facts(error)
    if isinstance(error, ExecutorRefusalError):
        facts["check"] = error.check_id
    return facts
