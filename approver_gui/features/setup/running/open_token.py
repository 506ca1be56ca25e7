# SPDX-License-Identifier: Apache-2.0
"""A set-up token from its request to its end: its files, its replies and its expiry."""

import os
from base64 import b64encode
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from pathlib import Path

from approver_gui.cluster import x509
from approver_gui.errors import ApproverError, FileAccessError, TokenFileError
from approver_gui.features.setup.action_base import ClusterInfo
from approver_gui.features.setup.running.people_tokens import MfaLogin, PolicyRenewal
from approver_gui.features.setup.running.stops import OpenToken
from approver_gui.features.setup.signed_steps import (
    OpenCeremony,
    Registration,
    VerifiedReply,
    token_digests,
    verified_pair,
)
from approver_gui.flows.ceremony.execution.final_check import FinalCheck, new_rejections
from approver_gui.flows.ceremony.operation_folders import WaitingReceipt, write_receipts
from approver_gui.flows.ceremony.receipts import receipt_of
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.ceremony.sheets import CopiedToken, remove_token_file
from approver_gui.flows.ceremony.void_tokens import TokenLock, locked_tokens
from approver_gui.flows.exchange.places import is_available
from approver_gui.flows.exchange.watched_folder import FileKinds, Files
from approver_gui.flows.folder_timeout import (
    SilentFolderError,
    in_folder,
    require_response,
    watching,
)
from approver_gui.flows.gate.collector import ReplyCollector, read_replies
from approver_gui.flows.people.key_doubts import private_key_error, record_second_keys
from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.journal import Entry, Journal, JournalEvent, Task, TaskOutcome, task_event
from approver_gui.parsing.file_types import EXTRACT_KEY_ADVICE, is_certificate, kind_of
from approver_gui.parsing.pem import blocks, is_key_like
from approver_gui.parsing.text import decode_text
from approver_gui.signing.token_file import RegistrationToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import comparison_digest, digests, parse, token_start

_REGISTERING = task_event(Task.REGISTRATION, TaskOutcome.BEGUN)


class TokenExchange:
    """A token whose session is open, and the folders through which it is exchanged."""

    def __init__(
        self,
        pending: Registration | OpenCeremony | PolicyRenewal | MfaLogin,
        cluster: ClusterInfo,
        folder: Path,
        drives: Callable[[], Sequence[Path]],
        *,
        removes_replies: bool,
    ) -> None:
        self._removes_replies = removes_replies
        self.pending = pending
        self._cluster = cluster
        self._folder = folder
        self.is_expired = False
        self.lock = TokenLock(cluster.services.journal)
        self.reply: VerifiedReply | None = None  # only for a registration
        self._saved: CopiedToken | None = None
        self._problem: ApproverError | None = None
        self._silence: SilentFolderError | None = None
        self._collector = ReplyCollector(drives=drives)
        if isinstance(pending, OpenCeremony):
            pending.collector = self._collector
        elif isinstance(pending, PolicyRenewal):
            pending.watch_with(self._collector)
        self._returned: dict[str, bytes] = {}
        self._changes = self._competing_changes()

    @property
    def expires_at(self) -> datetime:
        pending = self.pending
        return pending.deadline.at if isinstance(pending, Registration) else pending.ends_at

    @property
    def is_superseded(self) -> bool:
        """Whether another window or command may have made this token's change."""
        return self._competing_changes() != self._changes

    def view(self) -> OpenToken:
        pending = self.pending
        if not isinstance(pending, OpenCeremony):
            digest = comparison_digest(pending.token)
            start = ""
        else:
            digest = comparison_digest(pending.ceremony.token, pending.ceremony.sheet)
            start = token_start(pending.ceremony.token)
        return OpenToken(
            self._folder,
            self._saved,
            digest,
            self.expires_at,
            self.is_expired,
            self._problem or self._silence,
            start,
        )

    def save(self, folder: Path) -> None:
        """Write the token to a folder. If that fails, :meth:`scan` tries again."""
        if self.is_expired or (folder == self._folder and self._saved):
            return
        self._folder = folder
        if token := self._write():
            remove_stale_files(self._cluster, with_replies=self._removes_replies, keep=token)

    def _write(self) -> bytes:
        """Write the token's files. Return its digests, joined, or b"" if that failed."""
        folder = self._folder
        self._saved = None
        try:
            require_response(folder)
            if isinstance(self.pending, OpenCeremony | PolicyRenewal):
                self._collector.begin(folder.absolute())
            saved = self.pending.hand_out(folder)
        except FileAccessError as error:
            if self._problem is None or str(self._problem) != str(error):
                self._problem = error
            return b""
        self._saved = saved
        self._problem = None
        self._collector.follow(folder, FileKinds.REPLIES)
        files = {path: sha256(data).digest() for path, data in saved.beside}
        files[saved.path] = saved.file_digest
        own = b"".join((saved.digest, *saved.others))
        self.lock.add(own)
        self._cluster.record(
            JournalEvent.SETUP_TOKEN_SAVED,
            token=own.hex(),
            files=tuple(map(str, files)),
            digests=tuple(digest.hex() for digest in files.values()),
        )
        return own

    def scan(self, *, read_all: bool = False) -> None:
        """Accept the new files in every folder to which the token was saved.

        The token is written again if a person or another window has removed its file. With
        ``read_all``, files that have only just appeared are read too, even from a slow drive.
        """
        with watching():
            self.save(self._folder)
        with watching(), suppress(SilentFolderError):  # It is reported below.
            if not (self.is_expired or self.reply) and in_folder(
                self._folder, self._is_removed
            ):
                self._write()
        if isinstance(self.pending, OpenCeremony) and not self.is_expired:
            store = self.pending.flow.rejections
            sheets = [self.pending.ceremony.sheet.sheet]
            with watching():
                if rejections := new_rejections(self._collector, store, sheets):
                    self.add(rejections)
        if files := self._collector.poll(read_all=read_all).files:
            self.add(files)
        silent = next((it.folder for it in self._collector.followed if it.is_silent), None)
        if silent != (self._silence and self._silence.folder):  # Views compare it by identity.
            self._silence = SilentFolderError(silent) if silent else None

    def _is_removed(self) -> bool:
        saved, is_connected = self._saved, os.path.isdir(self._folder)  # noqa: PTH112 -- never raises
        return bool(saved and is_connected and not os.path.lexists(saved.path))

    def read_also(self, folders: Iterable[Path]) -> None:
        """Let the final check search these folders for rejections too."""
        self._collector.nearby += (folder.absolute() for folder in folders)

    def add(self, files: Files) -> None:
        """Accept the files that answer this token, and ignore all others."""
        if self.is_expired:
            return
        if not isinstance(self.pending, Registration):
            self.pending.take(files)
            return
        if self.pending.note_replies(files):
            self._cluster.read_local_facts()
        if self.reply:  # a key is never replaced while it is compared
            return
        self._returned.update(files)
        returned = tuple(self._returned.items())
        pair = verified_pair(returned, self.pending.check)
        exposed = private_key_error(returned, self.pending.username, self.pending.digests[0])
        if pair:
            (_name, signed), (_key_name, public_pem) = pair
            self.reply = self.pending.check(signed, public_pem)
            self._problem = exposed
        elif self._saved:
            self._problem = exposed or invalid_reply_error(returned, self.pending)

    def final_check(self) -> FinalCheck | None:
        """Run the final check. Returns None unless the token has its quorum."""
        pending = self.pending
        if not isinstance(pending, OpenCeremony) or self.is_expired or pending.missing:
            return None
        return pending.final_check()

    def save_receipt(self) -> tuple[Sentence, ...]:
        """Write the executed operation's receipt to every folder that received the token.

        Returns a message for each folder that could not be written.
        """
        ceremony = self.pending.executed if isinstance(self.pending, OpenCeremony) else None
        receipt = receipt_of(ceremony) if ceremony else None
        if ceremony is None or receipt is None:
            return ()
        waiting = WaitingReceipt(ceremony.id, ceremony.operation_id, 0, dump(receipt))
        problems = []
        for folder in (watch.folder for watch in self._collector.followed):
            try:
                write_receipts([waiting], folder, self._cluster.services.journal)
            except FileAccessError:
                message = say("The receipt could not be saved to {folder}.")
                problems.append(message.format(folder=str(folder)))
        return tuple(problems)

    def check_expiry(self) -> bool:
        """End the session if the token has expired. Returns True the first time only."""
        pending = self.pending
        now = self._cluster.services.clock()
        if self.is_expired:
            return False
        if isinstance(pending, Registration):
            self.is_expired = pending.is_over or now >= self.expires_at
        else:
            self.is_expired = not pending.tick(now)
        if self.is_expired:
            self.reply = None
            self._problem = None
            self.cancel()
        return self.is_expired

    def cancel(self) -> None:
        self.lock.release()
        with suppress(ApproverError):  # the session has ended in any case
            self.pending.cancel()

    def _competing_changes(self) -> int:
        journal = self._cluster.services.journal
        if isinstance(self.pending, Registration):
            entries = journal.about(**self.pending.user_facts)
            return sum(entry.event == _REGISTERING for entry in entries)
        is_policy = isinstance(self.pending, PolicyRenewal)
        event = JournalEvent.RULES_CHANGED if is_policy else JournalEvent.EXECUTION_BEGUN
        return sum(entry.event == event for entry in journal.about())


def remove_stale_files(
    cluster: ClusterInfo, *, with_replies: bool, keep: bytes = b"", ended: bytes = b""
) -> None:
    """Delete the files of the set-up's tokens, except open ones and the token ``keep``.

    ``with_replies`` includes their signed copies, which approvers would otherwise be offered
    for review. A changed file is kept. A file on a drive that is not connected is deleted by a
    later call. The token ``ended`` is deleted even if another run still waits for it. A signed
    test text is kept, because most kinds of key need it to verify the receipt.
    """
    entries = [
        entry for entry in cluster.entries() if entry.event == JournalEvent.SETUP_TOKEN_SAVED
    ]
    in_use = {keep.hex(), *locked_tokens(cluster.services.journal)} - {"", ended.hex()}
    current_entries = [entry for entry in entries if entry.text("token") in in_use]
    files = set(_recorded_files(entries)) - set(_recorded_files(current_entries))
    files -= _signed_test_texts(entries, cluster.services.journal)
    tokens = {entry.text("token") for entry in entries} - {*in_use, ""}
    for folder in {path.parent for path, _digest in files} if with_replies else ():
        replies = read_replies(folder)
        note_late_replies(cluster, replies)
        files.update(
            (folder / name, sha256(data).digest())
            for name, data in replies
            if token_digests(data).hex() in tokens
        )
    for path, digest in sorted(files):
        # The working folder has the test file's original.
        if path.parent != cluster.folder and is_available(path.parent):
            remove_token_file(path, digest, cluster.services.journal)


def _signed_test_texts(saved: Iterable[Entry], journal: Journal) -> set[tuple[Path, bytes]]:
    """Return the path and SHA-256 of each copy of a test text whose token has a receipt."""
    texts = {entry.text("sha256") for entry in journal.find(JournalEvent.REHEARSAL_WRITTEN)}
    return {
        (path, digest)
        for entry in saved
        for path, digest in _recorded_files([entry])
        if digest.hex() in texts and _has_receipt(entry.text("token"), journal)
    }


def _has_receipt(digest: str, journal: Journal) -> bool:
    return any(
        token.digest == digest
        and journal.find(JournalEvent.RECEIPT_SAVED, ceremony=token.ceremony)
        for token in index_of(journal).record_of(digest).tokens
    )


def files_in_use(journal: Journal) -> set[tuple[Path, bytes]]:
    """Return the path and SHA-256 of each file that a running set-up has handed out."""
    in_use = locked_tokens(journal)
    entries = journal.find(JournalEvent.SETUP_TOKEN_SAVED)
    return set(_recorded_files(it for it in entries if it.text("token") in in_use))


def _recorded_files(entries: Iterable[Entry]) -> Iterator[tuple[Path, bytes]]:
    for entry in entries:
        for name, digest in zip(entry.texts("files"), entry.texts("digests"), strict=False):
            with suppress(ValueError):
                yield Path(name), bytes.fromhex(digest)


# --- Explaining why the replies to a registration do not count ---

_TITLE = say("Cannot verify the signed file")


def invalid_reply_error(files: Files, registration: Registration) -> TokenFileError | None:
    """Return why a signed reply does not count, or None if there is none."""
    if error := certificate_error(files, registration):
        return error
    name = next((name for name, data in files if _is_signed(data, registration)), None)
    if name is None:
        return None
    message = say("{file} is signed, but its public key is missing.")
    if any(is_key_like(data) and not is_certificate(data) for _name, data in files):
        message = say("None of the public keys verifies the signature in {file}.")
    # A folder is not searched for certificates in binary form, so there may still be one.
    hint = Sentence("{hint} {fix}").format(
        hint=say("Add the signer's public key, or have the token signed again."),
        fix=EXTRACT_KEY_ADVICE,
    )
    return TokenFileError(_TITLE, message.format(file=name), hint)


def certificate_error(files: Files, registration: Registration) -> TokenFileError | None:
    """Return an error if the signer's public key was returned only inside a certificate."""
    keys = tuple(_certified_keys(files))
    others = (file for file in files if not is_key_like(file[1]))
    pair = verified_pair((*others, *keys), registration.check) if keys else None
    if pair is None:
        return None
    _signed, (name, _key) = pair
    message = say("{file} is a certificate, not a public key.").format(file=name)
    return TokenFileError(_TITLE, message, EXTRACT_KEY_ADVICE)


def _certified_keys(files: Files) -> Iterator[tuple[str, bytes]]:
    """Yield the name of each certificate's file, and its public key in base64."""
    for name, data in files:
        with suppress(ValueError, IndexError):
            if is_certificate(data):
                der = data if kind_of(data) else blocks(decode_text(data))[0].der
                yield name, b64encode(x509.certificate(der).key.spki)


def _is_signed(untrusted: bytes, registration: Registration) -> bool:
    try:
        token = parse(untrusted)
    except TokenFileError:
        return False
    return (
        isinstance(token, RegistrationToken)
        and digests(token) == registration.digests
        and any(entry.signature for entry in token.entries)
    )


# --- Replies that arrive after their registration is complete ---


def note_late_replies(cluster: ClusterInfo, files: Files) -> bool:
    """Check files for second answers to completed registrations. Return whether one is new."""
    if not (cluster.facts and any(is_key_like(data) for _name, data in files)):
        return False
    is_new = record_second_keys(cluster.services.journal, cluster.facts.roster, files)
    if is_new:
        cluster.read_local_facts()
    return is_new


def find_late_replies(cluster: ClusterInfo, folder: Path) -> bool:
    """Apply :func:`note_late_replies` to every file in a folder."""
    return note_late_replies(cluster, read_replies(folder))
