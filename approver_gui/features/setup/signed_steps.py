# SPDX-License-Identifier: Apache-2.0
"""Set-up tokens that people sign: key registration and the ``user`` quorum value.

1. Before anything is sent, the returned signatures are verified with the public key that was
   returned with them. The file sent is the cluster's own token file with only those signatures
   added.
2. The key is first saved in the roster as reviewed and proven, and then registered in the
   cluster. A key that cannot be saved is therefore never registered, and a lost response does
   no harm, because the user list shows the outcome. If the cluster refuses, the roster is
   restored. If the key replaces an earlier one, the user list cannot show the outcome, so the
   key is marked as proven only afterwards.
3. A key counts as registered only if the user list shows it, whatever the response says.

Source: AWS CloudHSM User Guide, "user change-quorum token-sign register".
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256
from itertools import product
from pathlib import Path

from approver_gui.errors import (
    ApproverError,
    BadSignatureError,
    HsmOutcomeUnknownError,
    RefusedError,
    TokenFileError,
)
from approver_gui.features.setup.facts import KnownKey
from approver_gui.features.setup.login import Login, journalled, log_out, password_only
from approver_gui.flows.ceremony import sheets
from approver_gui.flows.ceremony.collecting import deadline_of, require_registration_asked_for
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.execution.final_check import FinalCheck, final_check
from approver_gui.flows.ceremony.model import (
    Ceremony,
    Deadline,
    LoggedIn,
    TokenUnusable,
    require_done,
)
from approver_gui.flows.ceremony.operations.admin import SetQuorum
from approver_gui.flows.ceremony.operations.checks import approvals_needed
from approver_gui.flows.ceremony.operations.kinds import KeyKind, KeyName, SignPayload
from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.flows.ceremony.reply_delivery import ReturnedFile, add_returned
from approver_gui.flows.ceremony.sheets import AttachedFiles, CopiedToken, attached_files
from approver_gui.flows.cluster.cluster_state import REGISTERED, ClusterState
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.exchange.reply_checks import signature_damage
from approver_gui.flows.exchange.watched_folder import Files
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import decide, rejection_message
from approver_gui.flows.people.held_keys import (
    active_holders,
    held_key_error,
    require_new_keys,
    shared_key_notes,
)
from approver_gui.flows.people.key_doubts import ReplyPool
from approver_gui.flows.user_files import read_file
from approver_gui.hsm.answers import FULL, User, UserRef
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.requests import GenerateToken, ListUsers, RegisterQuorumKey
from approver_gui.hsm.types import Service
from approver_gui.journal import Journal, JournalEvent, Task
from approver_gui.keys.pem import parse_public_pem
from approver_gui.keys.signatures import diagnose
from approver_gui.keys.team.loose_signatures import read_signatures
from approver_gui.keys.team.roster import Roster
from approver_gui.parsing.file_types import is_certificate
from approver_gui.parsing.pem import is_key_like
from approver_gui.signing import rsa_key
from approver_gui.signing.checks import hidden_approval
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import SIGNATURE_BYTES, RegistrationToken, with_signatures
from approver_gui.text import Sentence, first_words, joined, say
from approver_gui.tokens.approval_count import FileFinding
from approver_gui.tokens.codec import comparison_digest, digests, dump, parse
from approver_gui.tokens.documents import read_document, subject_of
from approver_gui.tokens.rejection import RejectionFile
from approver_gui.tokens.sheet import SheetFile
from approver_gui.tokens.voters import MistakeKind

# --- Verifying returned files ---

type Known = Sequence[tuple[str, rsa_key.PublicKey]]
"""Pairs of user name and the public key known for that user."""


@dataclass(frozen=True, slots=True)
class VerifiedReply:
    """A verified registration reply: a public key and the token file that it signed.

    Every entry of the token has a signature that verifies with the key.
    """

    key: rsa_key.PublicKey
    signed_file: bytes

    @property
    def words(self) -> str:
        """The comparison words of the key's fingerprint, to read aloud to the key's owner."""
        return first_words(self.key.fingerprint())


def pick_registration_files(files: Sequence[tuple[str, bytes]]) -> tuple[bytes, bytes]:
    """Return the one signed file and the one public key among the given files.

    The files may be in any order. An unsigned token file, which is often on the same drive, is
    ignored.
    """
    keys = [data for _, data in files if is_key_like(data) or is_certificate(data)]
    others = [data for _, data in files if data not in keys]
    signed = [data for data in others if not _is_unsigned(data)] or others
    if len(signed) == 1 and len(keys) == 1:
        return signed[0], keys[0]
    names = ", ".join(name for name, _ in files)
    raise TokenFileError(
        say("Exactly two files are required"),
        say("{names}: {signed} signed token files and {keys} public keys.").format(
            names=names or say("Nothing"), signed=len(signed), keys=len(keys)
        ),
        say("Provide only the signed file and its public key."),
    )


def read(
    original: RegistrationToken, signed_file: bytes, public_pem: bytes, known: Known = ()
) -> VerifiedReply:
    """Verify a signed registration file against its public key and return both.

    A raw signature is accepted for a token with one entry. If verification fails, ``known`` is
    used to identify who signed.
    """
    key = parse_public_pem(public_pem)
    signatures = _signatures(original, signed_file)
    for entry, signature in zip(original.entries, signatures, strict=True):
        if not key.verify(entry.digest, signature):
            raise _signature_error(key, entry.digest, signature, known)
    return VerifiedReply(key, dump(with_signatures(original, signatures)))


def _signatures(original: RegistrationToken, signed_file: bytes) -> tuple[bytes, ...]:
    wanted = [entry.digest for entry in original.entries]
    if bare := _raw_signature(signed_file):
        if len(wanted) > 1:
            raise _not_signed(1, len(wanted))
        return (bare,)
    token = parse(signed_file)
    if not isinstance(token, RegistrationToken):
        raise _wrong_file_error(say("It is not a registration token."))
    if [entry.digest for entry in token.entries] != wanted:
        if hidden := hidden_approval(token):
            raise RefusedError(
                say("This file approves something else"),
                hidden,
                say(
                    "First delete the tokens on the cluster. Then find out who created the"
                    " file and who has signed it, because each signature on it counts as an"
                    " approval."
                ),
            )
        message = say("Its comparison words are {words}.")
        raise _wrong_file_error(message.format(words=first_words(comparison_digest(token))))
    signatures = tuple(entry.signature for entry in token.entries if entry.signature)
    if len(signatures) < len(wanted):
        raise _not_signed(len(signatures), len(wanted))
    return signatures


def _not_signed(count: int, wanted: int) -> RefusedError:
    return RefusedError(
        say("The file is not signed"),
        say("{count} of {all} entries contain a signature.").format(count=count, all=wanted),
        say("Provide the file that was saved after signing, not the original token file."),
    )


def _raw_signature(data: bytes) -> bytes | None:
    if len(data) == SIGNATURE_BYTES:
        return data
    signatures = read_signatures(data)
    return signatures[0].signature if len(signatures) == 1 else None


def _is_unsigned(data: bytes) -> bool:
    try:
        token = parse(data)
    except TokenFileError:
        return False
    return isinstance(token, RegistrationToken) and not any(
        entry.signature for entry in token.entries
    )


def _wrong_file_error(why: Sentence) -> RefusedError:
    return RefusedError(
        say("A different file was signed"),
        say("This is not the token that was sent for signing. {why}").format(why=why),
        say(
            "Send the token of this registration, have it signed, and provide the signed file."
        ),
    )


def _signature_error(
    key: rsa_key.PublicKey, digest: bytes, signature: bytes, known: Known
) -> BadSignatureError:
    mistake = diagnose(key, digest, signature)
    message = mistake.message if mistake else say("The cause is unknown.")
    hint = say("Nothing was sent. Have the token signed again, and provide both files.")
    if mistake and mistake.kind is MistakeKind.OTHER_KEY:
        owner = next((name for name, candidate in known if candidate == key), None)
        signer = next(
            (name for name, candidate in known if candidate.verify(digest, signature)), None
        )
        message = say(
            "The supplied public key has the comparison words {words}{owner}. The signature"
            " was not created with this key, but with {signer}."
        ).format(
            words=first_words(key.fingerprint()),
            owner=say(", and belongs to {user}").format(user=owner) if owner else "",
            signer=say("the key of {user}").format(user=signer)
            if signer
            else say("an unknown key"),
        )
        hint = say(
            "Nothing was sent. Provide the public key that matches the signature, or have"
            " the token signed with the private key that matches the public key you"
            " supplied."
        )
    return BadSignatureError(say("The signature does not match the key"), message, hint)


# --- Registration ---


@dataclass(frozen=True, slots=True)
class RegisteredKey:
    """A key that is registered in the cluster and marked as proven in the roster."""

    message: Sentence
    cautions: tuple[Sentence, ...] = ()


class Registration:
    """A key registration that is waiting for its signed file.

    It is created by :func:`begin_registration`. Its session stays open, and the token is valid
    only during that session. Only ``abort`` may be called from another thread.
    """

    def __init__(
        self,
        hsm: HsmSession,
        who: Login,
        token_file: bytes,
        token: RegistrationToken,
        deadline: Deadline,
        *,
        journal: Journal,
        clock: Callable[[], datetime],
        keep: RosterFile,
    ) -> None:
        self.username = who.username.lower()
        self.role = who.role
        self.user_id = f"{self.role.value}/{self.username}"  # the user's ID in the roster
        self.user_facts = {"username": self.username, "role": self.role.value}
        self.token_file = token_file
        self.token = token
        self.deadline = deadline
        self.is_over = False
        self._replies = ReplyPool()
        self._signers: dict[bytes, rsa_key.PublicKey] = {}
        self._hsm = hsm
        self._journal = journal
        self._clock = clock
        self._roster_file = keep

    @property
    def digests(self) -> tuple[bytes, ...]:
        """The digests to be signed, 32 bytes for each entry. There is usually one."""
        return digests(self.token)

    def hand_out(self, folder: Path) -> CopiedToken:
        name = f"registration of {self.user_id}"
        return sheets.write_token_files(
            self.token_file, folder, self._journal, name, self.username
        )

    def check(self, signed_file: bytes, public_pem: bytes) -> VerifiedReply:
        """Verify the returned files with :func:`read`, without sending or saving them."""
        known = [
            (member.username, member.key)
            for member in self._roster_file.load().members
            if member.key
        ]
        return read(self.token, signed_file, public_pem, known)

    def note_replies(self, files: Files) -> bool:
        """Note the keys that have signed the token, and return whether one of them is new.

        A key that is refused as another user's puts that user's registration in doubt.
        """
        self._replies.add(files)
        signers = self._replies.signers(self.digests[0])
        new = [key for fingerprint, key in signers.items() if fingerprint not in self._signers]
        for key in new:
            self._doubt_holders(key)
        self._signers = signers
        return bool(new)

    def _doubt_holders(self, key: rsa_key.PublicKey) -> None:
        roster = self._roster_file.load()
        if not held_key_error(roster, self._with_key(roster, key), self.user_id, self._journal):
            return
        for holder in active_holders(roster, key, self._journal):
            if holder.user_id != self.user_id:
                self._journal.record(
                    JournalEvent.REGISTRATION_DOUBTED,
                    user=holder.user_id,
                    fingerprint=key.fingerprint().hex(),
                    also_for=self.username,
                )

    @property
    def conflict(self) -> RefusedError | None:
        """The error if different keys have signed the token. Only a new token ends it."""
        if len(self._signers) <= 1:
            return None
        return RefusedError(
            say("Different keys signed this registration"),
            say(
                "The token for {user} was signed by the keys with these words: {words}."
            ).format(
                user=self.username, words="; ".join(sorted(map(first_words, self._signers)))
            ),
            say("Request a new token, and have only {user} sign it.").format(
                user=self.username
            ),
        )

    def doubts(self, key: rsa_key.PublicKey) -> Sentence | None:
        """Return the reason why the key cannot be registered, or None if it can."""
        roster = self._roster_file.load()
        error = self.conflict or held_key_error(
            roster, self._with_key(roster, key), self.user_id, self._journal
        )
        return joined(error.detail, error.hint) if error else None

    def finish(self, signed_file: bytes, public_pem: bytes) -> RegisteredKey:
        """Verify the returned files, register the key, and confirm it in the user list.

        If verification fails or the key was held before, nothing is sent and the registration
        stays open. Any other outcome ends the registration.
        """
        self._require_open()
        if conflict := self.conflict:
            raise conflict
        reply = self.check(signed_file, public_pem)
        roster = self._roster_file.load()
        require_new_keys(
            roster, self._with_key(roster, reply.key), {self.user_id}, self._journal
        )
        facts = {**self.user_facts, "fingerprint": reply.key.fingerprint().hex()}
        facts["token"] = self.digests[0].hex()
        try:
            with journalled(self._journal, Task.REGISTRATION, **facts):
                self._register(reply)
            self._require_seen()
            self._prove(reply.key)
            log_out(self._hsm, self.username, self._journal)
        finally:
            self._end()
        message = say(
            "The key of {user} ({role}) is registered, as confirmed by the user list."
        )
        message = message.format(user=self.username, role=self.role.value)
        notes = shared_key_notes(self._with_key(roster, reply.key), {self.user_id})
        return RegisteredKey(message, tuple(notes))

    def cancel(self) -> None:
        """End the session, which invalidates the token. Does nothing if already ended."""
        if self.is_over:
            return
        log_out(self._hsm, self.username, self._journal)
        self._end()
        self._journal.record(JournalEvent.REGISTRATION_CANCELLED, **self.user_facts)

    def abort(self) -> None:
        """Abort the session from any thread. A call waiting for the cluster then raises."""
        self._hsm.abort()

    def _register(self, reply: VerifiedReply) -> None:
        listed = user_of(self._hsm.ask(ListUsers()), self.username, self.role.value)
        before = self._roster_file.load()
        updated = self._with_key(before, reply.key)
        # otherwise the old key could be mistaken for this one
        if listed is None or not listed.quorum:
            updated = updated.proved({self.user_id}, self._clock())
        self._roster_file.save(updated, {self.user_id})
        try:
            self._hsm.ask(RegisterQuorumKey(reply.key.pem(), reply.signed_file))
        except HsmOutcomeUnknownError:
            raise
        except ApproverError:
            self._roster_file.load()  # reload, so that the roster just saved can be replaced
            self._roster_file.save(before, {self.user_id})
            raise

    def _prove(self, key: rsa_key.PublicKey) -> None:
        roster = self._roster_file.load()
        own = roster.member(self.user_id)
        if own and own.key == key and not own.proven_at:
            self._roster_file.save(roster.proved({self.user_id}, self._clock()), {self.user_id})

    def _with_key(self, roster: Roster, key: rsa_key.PublicKey) -> Roster:
        return roster.including(self.username, self.role.value).with_key(self.user_id, key)

    def _require_seen(self) -> None:
        seen = user_of(self._hsm.ask(ListUsers()), self.username, self.role.value)
        if seen is None or REGISTERED not in seen.quorum or seen.coverage != FULL:
            raise RefusedError(
                say("Cannot confirm the registration"),
                say("The user list does not show a key for {user} on every HSM.").format(
                    user=self.username
                ),
                say("Refresh the user list. If the key is still missing, register it again."),
            )

    def _require_open(self) -> None:
        if not self.is_over and self._clock() >= self.deadline.at:
            self.cancel()
        if self.is_over:
            raise RefusedError(
                say("This registration has ended"),
                say("Its session has ended, so its token is no longer valid."),
                say("Start the registration again, and have the new token signed."),
            )

    def _end(self) -> None:
        self.is_over = True
        self._hsm.close()


def begin_registration(
    hsm: HsmSession,
    login: Login,
    journal: Journal,
    clock: Callable[[], datetime],
    keep: RosterFile,
) -> Registration:
    asked_at = clock()
    original = hsm.ask(GenerateToken(Service.REGISTRATION))
    token = require_registration_asked_for(login.username, original, asked_at)
    user = UserRef(login.username, login.role.value)
    deadline = deadline_of(hsm.ask, Service.REGISTRATION, user, asked_at)
    return Registration(
        hsm, login, original, token, deadline, journal=journal, clock=clock, keep=keep
    )


def user_of(users: tuple[User, ...], username: str, role: str) -> User | None:
    wanted = (username.lower(), role)
    return next((user for user in users if (user.username.lower(), user.role) == wanted), None)


# --- The ``user`` quorum value ---


class OpenCeremony:
    """A set-up ceremony with an open session.

    Only ``abort`` may be called from another thread.
    """

    def __init__(self, flow: CoordinatorFlow, ceremony_id: str) -> None:
        self.flow = flow
        self._ceremony_id = ceremony_id
        self.executed: Ceremony | None = None  # set by ``finish``
        self.collector = ReplyCollector()
        self.clearance = decide((), "", ())  # It covers no objection until one is confirmed.
        self.unusable_files: dict[str, FileFinding] = {}  # signatures that the count omits

    @property
    def ceremony(self) -> Ceremony:
        return next(
            ceremony
            for ceremony in self.flow.session.state.ceremonies
            if ceremony.id == self._ceremony_id
        )

    @property
    def ends_at(self) -> datetime:
        return self.ceremony.deadline.at

    @property
    def missing(self) -> int:
        """The minimum number of approvals that are still needed."""
        return self.ceremony.tally.missing

    def hand_out(self, folder: Path) -> CopiedToken:
        original = self.ceremony.original
        together = self.attached()
        return sheets.write_token_files(
            original, folder, self.flow.session.journal, self._ceremony_id, together=together
        )

    def attached(self) -> AttachedFiles:
        """Return the files to send with the token: its sheet and any payload."""
        return attached_files(self.ceremony)

    def tick(self, now: datetime) -> bool:
        """Return whether the token is still valid, and close the session if it is not."""
        if self.ceremony.is_live and self.ceremony.left(now):
            return True
        self.flow.session.close()
        return False

    def take(self, files: Iterable[tuple[str, bytes]]) -> bool:
        """Add returned files, and return whether the quorum is met."""
        own = (self.ceremony.original, self.attached().sheet)
        fresh = [ReturnedFile(name, data) for name, data in files if data not in own]
        if fresh and self.tick(self.flow.session.clock()):
            notices = add_returned(self.flow, fresh).notices
            for file in fresh:
                self.unusable_files.pop(file.name, None)
            for file, verdict, sentence in notices:
                damage = signature_damage(file.data)
                if damage or read_signatures(file.data):
                    message = say("{file}: {words}").format(file=file.name, words=sentence)
                    check_id = "M4" if damage else "M14"
                    self.unusable_files[file.name] = FileFinding(
                        check_id, verdict, message, file.name
                    )
        return not self.missing

    def final_check(self) -> FinalCheck:
        """Run the final check that ``finish`` repeats."""
        return final_check(self.flow, [self.ceremony], self.collector)

    def require_unblocked(self) -> None:
        """Raise RefusedError if a rejection ends this token, as it would in ``execute``."""
        self.flow.cancel_blocked(self.clearance, self.collector)
        stage = self.ceremony.stage
        rejections = self.ceremony.verified_rejections
        if rejections and isinstance(stage, TokenUnusable):
            why = rejection_message(rejections[0])
            raise RefusedError(say("An approver rejected this operation"), why, stage.message)

    def _execute(self) -> Ceremony:
        self.flow.execute(self._ceremony_id, self.clearance, self.collector)
        self.executed = self.ceremony
        return self.executed

    def finish(self) -> Sentence:
        """Execute the operation and end the session."""
        try:
            return require_done(self._execute().stage)
        finally:
            self.flow.session.close()

    def cancel(self) -> None:
        """End the session, which invalidates the token. Does nothing if already ended."""
        self.flow.session.close()

    def abort(self) -> None:
        """Abort the session from any thread. A call waiting for the cluster then raises."""
        self.flow.session.abort()


class UserQuorumChange(OpenCeremony):
    """The ceremony that sets the quorum value of the ``user`` service."""

    def __init__(
        self,
        flow: CoordinatorFlow,
        ceremony_id: str,
        value: int,
        require_enough: Callable[[ClusterState], None],
    ) -> None:
        super().__init__(flow, ceremony_id)
        self.value = value
        self._require_enough = require_enough

    @property
    def is_over(self) -> bool:
        return not self.ceremony.is_live

    def finish(self) -> Sentence:
        """Set the quorum value using the collected approvals, and end the session.

        The admins who can approve are counted again first. Since the token was requested, an
        admin may have been locked or deleted, or lost their registered key through a password
        change.
        """
        if not self.is_over and not self.missing:
            state = self.flow.session.read_cluster_state()
            if isinstance(state, LoggedIn):
                self._require_enough(state.cluster_state)
        executed = self._execute()
        self.flow.session.close()
        require_done(executed.stage)
        return say("The quorum value of the user service is now {value}.").format(
            value=self.value
        )


def begin_quorum_change(
    flow: CoordinatorFlow,
    admin: Login,
    value: int,
    require_enough: Callable[[ClusterState], None],
) -> UserQuorumChange:
    """Log in with a new flow and request the token to set the ``user`` quorum value.

    ``require_enough`` is called just before the value is set. It must raise an error if fewer
    admins can approve than the new value requires.
    """
    try:
        flow.session.open_session()
        with password_only():
            flow.session.log_in(admin.username, admin.role, Secret(admin.password.reveal()))
        state = flow.request(SetQuorum(Service.USER, value))
    except BaseException:
        flow.session.close()
        raise
    return UserQuorumChange(flow, state.ceremonies[-1].id, value, require_enough)


# --- The rehearsal signature: an ordinary ceremony that signs the set-up's test file ---

_MAX_FILE_BYTES = 64 * 1024


def begin_first_signature(
    flow: CoordinatorFlow,
    owner: Login,
    key: KnownKey,
    *,
    kind: KeyKind,
    file: Path,
    journal: Journal,
) -> OpenCeremony | Sentence:
    """Request the token for the rehearsal signature, using a new flow.

    Signs immediately if no approvals are needed. ``file`` must be the file written by
    ``SetupFlow.rehearsal_file``.
    """
    data = read_file(file, _MAX_FILE_BYTES)
    written = journal.find(sha256=sha256(data).hexdigest())
    if not any(entry.event == JournalEvent.REHEARSAL_WRITTEN for entry in written):
        raise RefusedError(
            say("This is not the rehearsal file"),
            say("{file} does not contain the data that was written for the rehearsal.").format(
                file=file.name
            ),
            say("Find out who changed the file, then start the rehearsal again."),
        )
    payload = of_data(file.name, data, kind.mechanisms[0], kind.fitting)
    if kind is KeyKind.K256:  # transactions are signed as digests, which a cluster may refuse
        payload = payload.sent_as_digest()
    operation = SignPayload(KeyName(key.reference, key.label), payload)
    with ExitStack() as stack:
        stack.callback(flow.session.close)
        flow.session.open_session()
        password = Secret(owner.password.reveal())
        with password_only():
            state = flow.session.log_in(owner.username, owner.role, password)
        if not approvals_needed(operation, state.cluster_state, state.user):
            return require_done(flow.run(operation).runs[-1].stage)
        ceremony_id = flow.request(operation).ceremonies[-1].id
        stack.pop_all()  # keep the session open, or the token becomes invalid
    return OpenCeremony(flow, ceremony_id)


# --- Matching files to a token ---


def verified_pair(
    files: Iterable[tuple[str, bytes]], check: Callable[[bytes, bytes], object]
) -> Files | None:
    """Return a signed file and public key that pass ``check`` together, or None."""
    known = tuple(files)
    keys = [file for file in known if is_key_like(file[1])]
    for signed, key in product((file for file in known if file not in keys), keys):
        with suppress(ApproverError):
            check(signed[1], key[1])
            return signed, key
    return None


def signed_files_of(original: bytes, files: Iterable[tuple[str, bytes]]) -> Files:
    """Return the signed copies of a token, and the signed sheets that refer to it."""
    digest = token_digests(original)
    return tuple(
        file for file in files if file[1] != original and token_digests(file[1]) == digest
    )


def token_digests(untrusted: bytes) -> bytes:
    """Return the digests of a token file or of a signed sheet's token, joined, or b""."""
    match read_document(untrusted):
        case None | RejectionFile() | SheetFile(signatures=()):
            return b""
        case document:
            return subject_of(document)
