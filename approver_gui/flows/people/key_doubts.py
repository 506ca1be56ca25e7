# SPDX-License-Identifier: Apache-2.0
"""Doubts about whether a registered approval key belongs to its user.

Anyone who can read a registration token can sign it. A registered key is in doubt if a second
key answered its token, or if it also answered another user's token. The doubt is kept in the
journal until the user confirms the key's words or the key is replaced.

A restore puts each key in doubt that replaced another, because the backup may have the former
one. That doubt ends when the user registers again, or the backup is confirmed to be newer.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime

from approver_gui.errors import ApproverError, RefusedError, TokenFileError
from approver_gui.flows.cluster.history import cluster_history, user_in
from approver_gui.flows.cluster.restores import Restore, latest_restore, linked_history
from approver_gui.flows.exchange.watched_folder import Files
from approver_gui.journal import (
    Entry,
    Fact,
    Journal,
    JournalEvent,
    Task,
    TaskOutcome,
    task_event,
)
from approver_gui.keys.pem import parse_pem, parse_public_pem, private_block
from approver_gui.keys.team.loose_signatures import name_in, read_signatures
from approver_gui.keys.team.roster import Roster
from approver_gui.parsing.file_types import EXPOSED_KEY_ADVICE, contains_private_key
from approver_gui.parsing.pem import is_key_like
from approver_gui.signing.rsa_key import PublicKey
from approver_gui.signing.token_file import RegistrationToken
from approver_gui.text import Sentence, first_words, say
from approver_gui.tokens.approval_count import CountedApproval
from approver_gui.tokens.codec import parse

_SENT = task_event(Task.REGISTRATION, TaskOutcome.BEGUN)
_REGISTERED = task_event(Task.REGISTRATION, TaskOutcome.DONE)


@dataclass(frozen=True, slots=True)
class KeyDoubt:
    """A registered key that may be another person's."""

    user: str  # role/username
    fingerprint: bytes
    also_for: str = ""  # the other user whose registration the key answered, if any
    is_disowned: bool = False  # True if the user is to register again
    replaced_at: datetime | None = None  # set if a restore may have undone the replacement
    is_requested: bool = False  # True if the user is to register the same key again

    @property
    def username(self) -> str:
        return self.user.partition("/")[2]

    @property
    def restore_warning(self) -> Sentence:
        return say(
            "The approval key of {user} was replaced on {at}. If the backup is older, the"
            " former key can approve again, and the present one cannot."
        ).format(user=self.username, at=self.replaced_at or "")

    @property
    def message(self) -> Sentence:
        if self.replaced_at:
            return say(
                "{cause} Have {user} register the present key again, unless the backup is newer"
                " or nothing was restored."
            ).format(cause=self.restore_warning, user=self.username)
        cause = say("Two different keys answered the registration of {user}.")
        if self.is_disowned:
            cause = say("{user} has yet to register again.")
        elif self.also_for:
            cause = say("The key of {user} also answered the registration of {other}.")
        return say(
            "{cause} Someone else may be able to approve as {user}. Have {user} compare their"
            " own key with the words of the registered one: {words}."
        ).format(
            cause=cause.format(user=self.username, other=self.also_for),
            user=self.username,
            words=first_words(self.fingerprint),
        )

    def is_open(self, roster: Roster) -> bool:
        """Return whether the user is still in the roster, without a proven other key."""
        return any(
            not (
                member.key and member.proven_at and member.key.fingerprint() != self.fingerprint
            )
            for member in roster.members
            if member.user_id == self.user
        )


def recorded_doubts(entries: Iterable[Entry]) -> tuple[KeyDoubt, ...]:
    """Return each user's latest unconfirmed doubt, even if the key has been replaced."""
    doubts: dict[str, KeyDoubt] = {}
    for entry in (it for it in entries if "restored" not in it.facts):
        if entry.event == JournalEvent.REGISTRATION_CONFIRMED:
            doubts.pop(entry.text("user"), None)
        elif entry.event in (
            JournalEvent.REGISTRATION_DOUBTED,
            JournalEvent.REGISTRATION_DISOWNED,
        ):
            user = entry.text("user")
            key = bytes.fromhex(entry.text("fingerprint"))
            disowned = KeyDoubt(user, key, is_disowned=True)
            if entry.event == JournalEvent.REGISTRATION_DISOWNED:
                doubts[user] = disowned
            elif doubts.get(user) != disowned:
                doubts[user] = KeyDoubt(user, key, entry.text("also_for"))
    return tuple(doubts.values())


def restore_doubts(
    journal: Journal, cluster_id: str, restore: Restore | None
) -> tuple[KeyDoubt, ...]:
    """Return the doubts about the keys that replaced others before a restore."""
    if restore is None:
        return ()
    first_keys: dict[str, str] = {}
    doubts: dict[str, KeyDoubt] = {}
    events = (
        JournalEvent.KEY_CHANGED,
        _REGISTERED,
        JournalEvent.REGISTRATION_DOUBTED,
        JournalEvent.REGISTRATION_CONFIRMED,
    )
    for entry in linked_history(journal, cluster_id, *events):
        user = user_in(entry)
        if entry.position < restore.position:
            if entry.event == JournalEvent.KEY_CHANGED:
                key = entry.text("new_fingerprint")
                first = first_keys.setdefault(user, entry.text("old_fingerprint") or key)
                doubts.pop(user, None)
                if key not in ("", first):
                    doubts[user] = KeyDoubt(user, bytes.fromhex(key), replaced_at=entry.at)
        elif user in doubts and (entry.event == _REGISTERED or "restored" in entry.facts):
            doubt = doubts.pop(user)
            if entry.event == JournalEvent.REGISTRATION_DOUBTED:
                doubts[user] = replace(doubt, is_requested=True)
    return tuple(doubts.values())


def open_doubts(journal: Journal, cluster_id: str, roster: Roster) -> tuple[KeyDoubt, ...]:
    """Return a cluster's open doubts, without reading its other journal entries."""
    return tuple(doubt for doubt in _doubts_of(journal, cluster_id) if doubt.is_open(roster))


def counted_doubts(
    journal: Journal, cluster_id: str, roster: Roster, votes: Iterable[CountedApproval]
) -> tuple[KeyDoubt, ...]:
    """Return a cluster's doubts about the keys of these approvals."""
    names = {vote.voter.name for vote in votes}
    users = (it for it in roster.members if it.username.lower() in names)
    counted = {(it.username.lower(), it.key.fingerprint()) for it in users if it.key}
    doubts = _doubts_of(journal, cluster_id) if counted else ()
    return tuple(it for it in doubts if (it.username.lower(), it.fingerprint) in counted)


def _doubts_of(journal: Journal, cluster_id: str) -> tuple[KeyDoubt, ...]:
    events = (
        JournalEvent.REGISTRATION_DOUBTED,
        JournalEvent.REGISTRATION_DISOWNED,
        JournalEvent.REGISTRATION_CONFIRMED,
    )
    recorded = recorded_doubts(cluster_history(journal, cluster_id, *events))
    return recorded + restore_doubts(journal, cluster_id, latest_restore(journal, cluster_id))


def confirm_key(journal: Journal, doubt: KeyDoubt) -> None:
    """Record that the registered key is the user's present one."""
    journal.record(JournalEvent.REGISTRATION_CONFIRMED, **_facts_of(doubt))


def request_registration(journal: Journal, doubt: KeyDoubt) -> None:
    """Record that the plan is to register a key again, because a restore may have lost it."""
    if not doubt.is_requested:
        journal.record(JournalEvent.REGISTRATION_DOUBTED, **_facts_of(doubt))


def other_key_error(roster: Roster, user_id: str, fingerprint: bytes) -> RefusedError | None:
    """Return the error if a user who must register the roster's key has used another."""
    member = roster.member(user_id)
    if member is None or member.key is None or member.key.fingerprint() == fingerprint:
        return None
    detail = say("The roster's key of {user} has these comparison words: {words}.")
    hint = say(
        "Request a new token, and have {user} sign it with that key. If that key is lost too,"
        " replace it as a lost key."
    )
    return RefusedError(
        say("The token was signed with another key"),
        detail.format(user=member.username, words=first_words(member.key.fingerprint())),
        hint.format(user=member.username),
    )


def _facts_of(doubt: KeyDoubt) -> dict[str, Fact]:
    facts: dict[str, Fact] = {"user": doubt.user, "fingerprint": doubt.fingerprint.hex()}
    return facts | ({"restored": True} if doubt.replaced_at else {})


def disown_key(
    journal: Journal, roster: Roster, doubt: KeyDoubt, visitors: Iterable[str]
) -> None:
    """Record that a key is not its user's, so that the user registers again.

    Raises RefusedError if the user is not one of the ``visitors`` who register in this run, or
    if an approval policy lists the key and must therefore be renewed.
    """
    listed = (
        person.fingerprint for step in roster.steps for person in step.change.after.people
    )
    if doubt.replaced_at or doubt.user not in visitors or doubt.fingerprint in listed:
        raise RefusedError(
            say("Cannot register again here"),
            say("Replacing the key of {user} is a separate change of people.").format(
                user=doubt.username
            ),
            say("Choose Replace lost key on the Team tab, or set lost_key in the plan."),
        )
    journal.record(JournalEvent.REGISTRATION_DISOWNED, **_facts_of(doubt))


class ReplyPool:
    """The public keys and registration signatures in returned files, whatever their names."""

    def __init__(self) -> None:
        self._keys: dict[bytes, PublicKey] = {}
        self._signatures: set[bytes] = set()

    def add(self, files: Files) -> None:
        for _name, untrusted in files:
            self._signatures.update(_signatures_in(untrusted))
            if is_key_like(untrusted):
                with suppress(ApproverError):
                    key = parse_public_pem(untrusted)
                    self._keys[key.fingerprint()] = key

    def signers(self, digest: bytes) -> dict[bytes, PublicKey]:
        """Return the keys that have signed a digest, by fingerprint."""
        return {
            fingerprint: key
            for fingerprint, key in self._keys.items()
            if any(key.verify(digest, signature) for signature in self._signatures)
        }


def private_key_error(files: Files, username: str, digest: bytes) -> TokenFileError | None:
    """Return an error if a private key seems to be part of a user's reply, otherwise None.

    The key must be named after the user, or have signed ``digest``. Other keys on the drive,
    such as a CA's, are ignored.
    """
    signatures = [signature for _name, data in files for signature in _signatures_in(data)]
    if not signatures:
        return None
    user = username.lower()
    suspects = [
        name
        for name, data in files
        if contains_private_key(data)
        and (name_in(name, {user}) == user or _has_signed(data, digest, signatures))
    ]
    if not suspects:
        return None
    return TokenFileError(
        say("The reply may include a private key"),
        say("{file} contains a private key, which was not used.").format(file=suspects[-1]),
        EXPOSED_KEY_ADVICE.format(
            otherwise=say("Register only the public half of a key that has stayed private.")
        ),
    )


def _has_signed(private_pem: bytes, digest: bytes, signatures: Iterable[bytes]) -> bool:
    """Return whether a key file without a passphrase made one of the signatures."""
    with suppress(ApproverError):
        if not private_block(private_pem).is_encrypted:
            public = parse_pem(private_pem, None).public
            return any(public.verify(digest, signature) for signature in signatures)
    return False


def _signatures_in(untrusted: bytes) -> Iterator[bytes]:
    try:
        token = parse(untrusted)
    except ApproverError:
        yield from (loose.signature for loose in read_signatures(untrusted))
        return
    if isinstance(token, RegistrationToken):
        yield from (entry.signature for entry in token.entries[:1] if entry.signature)


def record_second_keys(journal: Journal, roster: Roster, files: Files) -> bool:
    """Record other keys that answered a registered key's token. Return whether any is new."""
    pool = ReplyPool()
    pool.add(files)
    current = {it.user_id: it.key.fingerprint().hex() for it in roster.members if it.key}
    is_new = False
    for entry in journal.find(_SENT):
        user = f"{entry.text('role')}/{entry.text('username')}"
        key = entry.text("fingerprint")
        if current.get(user) != key or not entry.text("token"):
            continue
        for other in pool.signers(bytes.fromhex(entry.text("token"))):
            facts = {"user": user, "fingerprint": key, "second_key": other.hex()}
            if other.hex() != key and not journal.find(
                JournalEvent.REGISTRATION_DOUBTED, **facts
            ):
                journal.record(JournalEvent.REGISTRATION_DOUBTED, **facts)
                is_new = True
    return is_new
