# SPDX-License-Identifier: Apache-2.0
"""The probe's preconditions and steps. Each assumption is named after its simulated fault.

An assumption is judged by the cluster's state, never by the wording of an error. A refusal
counts only if a control, such as the same request with a new token, succeeds. A broken
connection leaves the assumption unknown, and the next step opens a new session.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from hashlib import sha256
from typing import Any

from approver_gui.errors import (
    ApproverError,
    HsmRefusedError,
    HsmSessionLostError,
    HsmUnreachableError,
    RefusedError,
    UnexpectedAnswerError,
)
from approver_gui.features.probe.users import ProbeUsers
from approver_gui.features.setup.facts import UNACTIVATED
from approver_gui.features.setup.login import Login, SessionFactory, log_in
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig
from approver_gui.flows.cluster.cluster_state import REGISTERED
from approver_gui.flows.rehearsal import rehearsal_cluster
from approver_gui.flows.rehearsal.rehearsal_cluster import (
    ADMIN,
    NEEDED,
    Connect,
    easy_secret,
    signed_by,
)
from approver_gui.hsm import requests
from approver_gui.hsm.answers import HsmInfo, Key, User
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.types import Hash, KeyFilter, Mechanism, Role, Service
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.pem import public_der
from approver_gui.keys.signature_algorithms import verifies
from approver_gui.keys.simulated_keys import public_key
from approver_gui.signing.checks import read_records
from approver_gui.signing.messages import Secret, TokenFileError
from approver_gui.signing.token_file import ServiceToken, parse
from approver_gui.text import Sentence, say

_ASSUMPTIONS = (
    *("needs-terminal", "other-quoting", "slow", "public-key-owner-only", "one-key-token"),
    *("refusal-uses-token", "no-secp256k1-digest", "other-token-layout", "other-service-codes"),
    *("password-ends-session", "password-drops-key", "same-password-refused"),
    *("mfa-needs-change-quorum", "other-wording", "destroyable-ignored"),
    # no step tests these
    *("partial-password-hidden", "shared-serials", "references-change", "add-cluster-once"),
    *("unknown-command-exits", "unshare-below-quorum", "other-audit-events"),
)
_LABEL = 'probe\'s "quoted" key'
_PAYLOAD = b"Approver GUI probe"
_SERVICE_CODES = {Service.USER: 3, Service.QUORUM: 4, Service.KEY_USAGE: 5}
_LEAST_HSMS = 2
_SLOW_S = 60
_FOURTH = 3


def require_unused(users: Sequence[User], quorum_values: Sequence[tuple[str, int]]) -> None:
    """Raise RefusedError unless the cluster is activated and otherwise untouched."""
    if any(user.role == UNACTIVATED for user in users):
        raise _unsuitable(say("The cluster is not activated."))
    others = [
        user.username
        for user in users
        if user.role == Role.CRYPTO_USER
        or user.username != (ADMIN if user.role == Role.ADMIN else "app_user")
    ]
    if others:
        message = say("The cluster is in use: it has other users, such as {user}.")
        raise _unsuitable(message.format(user=others[0]))
    for service, value in quorum_values:
        if value != 1:
            message = say("The cluster is in use: the quorum value of {service} is {value}.")
            raise _unsuitable(message.format(service=service, value=value))


def require_two_hsms(hsms: Sequence[HsmInfo]) -> None:
    if len(hsms) < _LEAST_HSMS:
        raise _unsuitable(say("The cluster has fewer than two HSMs."))


def _unsuitable(why: Sentence) -> RefusedError:
    return RefusedError(
        say("Cannot probe this cluster"),
        why,
        say("Use a disposable, newly activated cluster with at least two HSMs."),
    )


class Probe:
    """One run of the steps, and its findings.

    The sessions must raise HsmRefusedError for every error response. ``raise_if_stopped``
    raises an exception if the run was interrupted, so that an aborted request is never judged.
    """

    def __init__(
        self,
        connect: Connect,
        admin: Login,
        users: ProbeUsers,
        clock: Callable[[], datetime],
        raise_if_stopped: Callable[[], None],
    ) -> None:
        self._connect = connect
        self._admin = admin
        self._users = users
        self._clock = clock
        self._raise_if_stopped = raise_if_stopped
        self._session = partial(users.session, connect)
        self._keys: list[Key] = []  # the private key, then the public key
        self._public_pem = b""
        self._fourth = Login(users.names[_FOURTH], Role.CRYPTO_USER, users.password)
        self.verdicts = dict.fromkeys(_ASSUMPTIONS, "unknown")
        self.observations: dict[str, object] = {}
        self.tokens: list[bytes] = []
        self.is_interrupted = False

    def run(
        self, progress: Callable[[str], None], on_error: Callable[[ApproverError], None]
    ) -> None:
        """Run every step whose users and key exist. A refused admin login is raised."""
        steps = (
            ("Logging in", self._log_in),
            ("Creating four users", self._create_users),
            ("Generating a key", self._generate_key),
            ("Exporting the public key", self._export),
            ("Signing with approvals", self._sign),
            ("Decoding tokens", self._decode_tokens),
            ("Changing a password", self._change_password),
            ("Adding and removing MFA", self._add_and_remove_mfa),
            ("Trying to delete the key", self._delete_key),
        )
        need_key = (self._export, self._sign, self._decode_tokens, self._delete_key)
        for number, (title, step) in enumerate(steps, 1):
            self._raise_if_stopped()
            if step in need_key and not self._keys:
                continue
            progress(f"Step {number} of {len(steps)}: {title}")
            try:
                step()
            except ApproverError as error:
                self._raise_if_stopped()
                if step == self._log_in and isinstance(error, HsmRefusedError | RefusedError):
                    raise
                on_error(error)
                if step in (self._log_in, self._create_users):
                    return

    def _judge(self, assumption: str, *, holds: bool) -> None:
        """Record a result. One counterexample outweighs any number of confirmations."""
        self._raise_if_stopped()
        if self.verdicts[assumption] != "other":
            self.verdicts[assumption] = "assumed" if holds else "other"

    def _log_in(self) -> None:
        sessions = SessionFactory(self._connect)
        for is_repeated in (False, True):
            with sessions.opened() as hsm:
                hsm.ask(requests.ListUsers())  # the control: this needs no password
                try:
                    log_in(hsm, self._admin)
                except HsmUnreachableError, HsmSessionLostError, UnexpectedAnswerError:
                    if not is_repeated:
                        continue
                    self._judge("needs-terminal", holds=False)
                    raise
            self._judge("needs-terminal", holds=True)
            return

    def _create_users(self) -> None:
        passwords = dict.fromkeys(self._users.names, self._users.password)
        rehearsal_cluster.create_users(self._connect, self._admin.password, passwords)
        for index, name in enumerate(self._users.names):
            self._register(name, self._users.password, index)

    def _register(self, name: str, password: Secret, index: int) -> None:
        key = self._users.keys[index]
        rehearsal_cluster.register(
            self._connect,
            name,
            password,
            lambda file: (key.public.pem(), signed_by(key.sign, file)),
        )

    def _generate_key(self) -> None:
        owner, *others = self._users.names[:_FOURTH]
        config = NewKeyConfig(owner, _LABEL, KeyKind.K256, tuple(others), destroyable=False)
        failure: ApproverError = _unexpected(say("The generated key is not listed."))
        for label in (_LABEL, "probe"):  # the plain label is the control
            try:
                config = replace(config, label=label)
                rehearsal_cluster.make_key(self._connect, self._users.password, config)
            except (HsmRefusedError, RefusedError) as error:
                failure = error
            with self._session() as hsm:
                started_at = self._clock()
                keys = self._users.owned_keys(hsm)
                seconds = (self._clock() - started_at).total_seconds()
            if keys:
                self._keys = keys
                self.observations["key_list_seconds"] = round(seconds, 1)
                self._judge("slow", holds=seconds <= _SLOW_S)
                self._judge("other-quoting", holds=keys[0].label == _LABEL)
                return
        raise failure

    def _export(self) -> None:
        request = requests.ExportPublicKey(KeyFilter(self._keys[-1].reference))
        with self._session() as hsm:
            self._public_pem = hsm.ask(request)
        with self._session(1) as hsm:
            self._judge("public-key-owner-only", holds=_try(hsm, request) == self._public_pem)

    def _sign(self) -> None:
        key_filter = KeyFilter(self._keys[0].reference)
        approve = self._users.approve
        new_token = requests.GenerateToken(Service.KEY_USAGE, key_filter)
        sign = requests.Sign(Mechanism.ECDSA, Hash.SHA256, key_filter, _PAYLOAD)

        def signs(token: bytes | None, request: requests.Sign = sign) -> bool:
            answer = token and _try(hsm, replace(request, approval=approve(token)))
            return bool(answer and self._verifies(answer.signature))

        with self._session() as hsm:
            control = hsm.ask(replace(sign, approval=approve(hsm.ask(new_token))))
            if not self._verifies(control.signature):
                raise _unexpected(say("The signature does not match the public key."))
            first = hsm.ask(new_token)
            second = _try(hsm, new_token)
            self._judge("one-key-token", holds=signs(first) and signs(second))
        with self._session() as hsm:
            token = hsm.ask(new_token)
            too_few = replace(sign, approval=approve(token, NEEDED - 1))
            self._expect_refusal(hsm, too_few, Refusal.TOO_FEW)
            self._judge("refusal-uses-token", holds=signs(token))
        with self._session() as hsm:
            digest = replace(sign, payload=sha256(_PAYLOAD).digest(), is_digest=True)
            self._judge("no-secp256k1-digest", holds=signs(hsm.ask(new_token), digest))

    def _verifies(self, signature: bytes) -> bool:
        try:
            key = public_key(public_der(self._public_pem))
        except (ValueError, TypeError, ApproverError) as error:
            raise _unexpected(say("No usable public key was exported.")) from error
        how = Mechanism.ECDSA, Hash.SHA256
        return verifies(key, *how, _PAYLOAD, signature, is_ready=False, salt_bytes=None)

    def _expect_refusal(
        self, hsm: HsmSession, request: requests.AnyRequest, code: Refusal
    ) -> None:
        try:
            hsm.ask(request)
        except HsmRefusedError as error:
            self.observations[f"error_{code.name.lower()}"] = error.sentence
            self._judge("other-wording", holds=error.code == code)
        else:
            message = say("The cluster accepted a request that it must refuse ({code}).")
            raise _unexpected(message.format(code=code.value))

    def _decode_tokens(self) -> None:
        key_filter = KeyFilter(self._keys[0].reference)
        for index in (0, 1):  # an executor relies on each token naming its requester
            with self._session(index) as hsm:
                for service in (Service.KEY_USAGE, Service.KEY_MANAGEMENT)[: 2 - index]:
                    token = hsm.ask(requests.GenerateToken(service, key_filter))
                    self._decode(token, service, self._users.names[index])
        with SessionFactory(self._connect).logged_in(self._admin) as hsm:
            for service in (Service.USER, Service.QUORUM, Service.CLUSTER):
                # hsm1.medium has no cluster service, and a value of 1 may rule out tokens
                if admin_token := _try(hsm, requests.GenerateToken(service)):
                    self._decode(admin_token, service, ADMIN)

    def _decode(self, untrusted: bytes, service: Service, requester: str) -> None:
        self.tokens.append(untrusted)
        token = None
        with suppress(TokenFileError):
            token = parse(untrusted)
        records = read_records(token.approval_data) if isinstance(token, ServiceToken) else ()
        requesters = {record.requester for record in records}
        self._judge("other-token-layout", holds=requesters == {requester})
        for code in {record.service_code for record in records}:
            expected = _SERVICE_CODES.get(service)
            holds = code == expected if expected else code not in _SERVICE_CODES.values()
            if not holds or service is Service.QUORUM:  # only that code is unpublished
                self._judge("other-service-codes", holds=holds)

    def _change_password(self) -> None:
        name = self._fourth.username
        new = easy_secret()
        # AWS's pages disagree on whether listing tokens needs a login.
        controls: list[requests.Request[Any]] = []
        for request in (requests.ListTokens(), requests.ListKeys()):
            with SessionFactory(self._connect).opened() as hsm:
                if not _is_answered(hsm, request):
                    controls.append(request)
        for is_repeated in (False, True):
            with SessionFactory(self._connect).logged_in(self._fourth) as hsm:
                control = next((it for it in controls if _try(hsm, it) is not None), None)
                change = requests.ChangePassword(name, Role.CRYPTO_USER, Secret(new.reveal()))
                is_changed = _try(hsm, change) if is_repeated else hsm.ask(change)
                self._fourth = replace(self._fourth, password=new)
                if is_repeated:
                    self._judge("same-password-refused", holds=bool(is_changed))
                if control:
                    self._judge("password-ends-session", holds=_is_answered(hsm, control))
            self._judge("password-drops-key", holds=REGISTERED in self._fourth_user().quorum)

    def _fourth_user(self) -> User:
        with SessionFactory(self._connect).opened() as hsm:
            for user in hsm.ask(requests.ListUsers()):
                if user.username == self._fourth.username:
                    return user
        raise _unexpected(say("A user that the probe created is not listed."))

    def _add_and_remove_mfa(self) -> None:
        name = self._fourth.username
        key = self._users.keys[_FOURTH]
        role = Role.CRYPTO_USER
        sessions = SessionFactory(self._connect)
        password = easy_secret()
        if REGISTERED not in self._fourth_user().quorum:
            self._register(name, self._fourth.password, _FOURTH)
        with sessions.logged_in(self._fourth) as hsm:
            challenge = hsm.ask(requests.StartMfa(name, role, None, Secret(password.reveal())))
            hsm.ask(requests.FinishMfa(signed_by(key.sign, challenge.file), key.public.pem()))
        logins = (easy_secret(), Refusal.LOGIN_FAILED), (password, Refusal.MFA_NEEDED)
        for attempt, code in logins:
            with sessions.opened() as hsm:
                self._expect_refusal(hsm, requests.LogIn(name, role, attempt), code)
        for change_quorum in (False, True):  # the option is the control
            with sessions.logged_in(self._admin) as hsm:
                _try(hsm, requests.RemoveMfa(name, role, None, easy_secret(), change_quorum))
            user = self._fourth_user()
            if user.has_mfa is False:
                self._judge("mfa-needs-change-quorum", holds=not change_quorum)
                self.observations["mfa_removal_keeps_quorum_key"] = REGISTERED in user.quorum
                return
        raise _unexpected(say("MFA could not be removed."))

    def _delete_key(self) -> None:
        with self._session() as hsm:
            is_deleted = self._users.try_to_delete(hsm, self._keys[0])
            if not is_deleted:  # the control: only the attribute prevented the deletion
                self._users.make_destroyable(hsm, self._keys[0])
                if not self._users.try_to_delete(hsm, self._keys[0]):
                    raise _unexpected(say("The key could not be deleted."))
            self._judge("destroyable-ignored", holds=not is_deleted)


def _try[A](hsm: HsmSession, request: requests.Request[A]) -> A | None:
    """Return the response to a request, or None if the cluster refuses it."""
    try:
        return hsm.ask(request)
    except HsmRefusedError:
        return None


def _is_answered(hsm: HsmSession, request: requests.Request[Any]) -> bool:
    with suppress(HsmSessionLostError):
        return _try(hsm, request) is not None
    return False


def _unexpected(what: Sentence) -> RefusedError:
    return RefusedError(
        say("The cluster behaved unexpectedly"),
        what,
        say("Attach the result file to a bug report."),
    )
