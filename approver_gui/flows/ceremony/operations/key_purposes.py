# SPDX-License-Identifier: Apache-2.0
"""The purposes that the coordinator has used each HSM key for, computed from the journal.

They select the default key for a file, and warn if a key is chosen for another purpose.
"""

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from typing import ClassVar

from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import FileSource, Payload, PayloadSource
from approver_gui.flows.ceremony.record import ID_DIGITS
from approver_gui.flows.cluster.cluster_identity import KnownCluster
from approver_gui.flows.cluster.cluster_selection import CLUSTER, ClusterJournal
from approver_gui.flows.cluster.cluster_state import KeyName, number_in
from approver_gui.journal import Entry, Fact, Journal, JournalEvent
from approver_gui.payloads.formats import Purpose, format_of, purpose_of
from approver_gui.payloads.preview import PayloadPreview
from approver_gui.text import Sentence, say

_SET_UP_TEST = re.compile(r"rehearsal-[A-Za-z0-9-]+\.txt")
_FILES = {
    Purpose.PAYMENTS: say("payment files"),
    Purpose.CERTIFICATES: say("certificates and CRLs"),
    Purpose.TRANSACTIONS: say("transactions"),
    Purpose.RELEASES: say("releases and other files"),
    Purpose.ANY: say("JWTs and DNSKEY sets"),
}


def _purpose(name: str, preview: PayloadPreview | None) -> Purpose | None:
    if preview is None:  # too large for any reader
        return Purpose.RELEASES
    purpose = purpose_of(preview)
    is_own_csr = preview.draft is not None and format_of(preview).kind == "csr"
    is_test = purpose is Purpose.RELEASES and _SET_UP_TEST.fullmatch(name)
    return None if is_own_csr or is_test else purpose


def file_purpose(source: FileSource) -> Purpose | None:
    """Return the purpose of a key that signs a file. This can take seconds for a large file.

    Returns None for a key's own CSR and for the set-up test, which every key may sign.
    """
    return _purpose(source.name, source.preview())


def payload_purpose(payload: Payload) -> Purpose | None:
    """Return the same as :func:`file_purpose`, or None for a pre-computed hash."""
    is_hash = payload.given is PayloadSource.DIGEST and payload.source is not None
    preview = payload.preview()
    if is_hash and not (preview and preview.transaction):
        return None
    return _purpose(payload.name, preview)


def purpose_facts(operation: object) -> dict[str, Fact]:
    """Return the journal facts that record the use of a key for a purpose."""
    if isinstance(operation, SignPayload) and (purpose := payload_purpose(operation.payload)):
        return {"key": operation.key.short, "purpose": purpose.value}
    return {}


def record_purpose(journal: ClusterJournal, reference: str, purpose: Purpose | None) -> None:
    """Record the purpose that a set-up plan gives a key, unless it is already recorded."""
    key = KeyName(reference).short
    entries = [
        entry for entry in journal.about(key=key) if entry.event == JournalEvent.KEY_PURPOSE_SET
    ]
    if purpose and not (entries and entries[-1].text("purpose") == purpose):
        journal.record(JournalEvent.KEY_PURPOSE_SET, key=key, purpose=purpose.value)


@dataclass(frozen=True, slots=True)
class SigningUse:
    """A request to sign with a key, or the purpose that a set-up plan gave it."""

    cluster: str  # "" if the entry does not name its cluster
    key: int
    purpose: Purpose
    is_executed: bool = False


class _KeyUseIndex:
    """The uses of all keys, oldest first."""

    EVENTS: ClassVar[Collection[str]] = (
        JournalEvent.REVIEW_REQUESTED,
        JournalEvent.OPERATION_FIXED,
        JournalEvent.EXECUTION_DONE,
        JournalEvent.KEY_PURPOSE_SET,
    )

    def __init__(self) -> None:
        self.uses: dict[
            str, SigningUse
        ] = {}  # by the start of the seal, which is a ceremony's ID

    def add(self, entry: Entry) -> None:
        if entry.event == JournalEvent.EXECUTION_DONE:
            if use := self.uses.get(entry.text("ceremony")):
                self.uses[entry.text("ceremony")] = replace(use, is_executed=True)
            return
        key = number_in(entry.text("key"))
        if key is None or entry.text("purpose") not in Purpose:
            return
        use = SigningUse(entry.text(CLUSTER), key, Purpose(entry.text("purpose")))
        if (
            entry.event == JournalEvent.KEY_PURPOSE_SET
        ):  # replaces the purpose from an earlier plan
            self.uses[f"{use.cluster}/{key}"] = replace(use, is_executed=True)
        else:
            self.uses[entry.seal[:ID_DIGITS]] = use


@dataclass(frozen=True, slots=True)
class KeyPurposes:
    """The keys of one cluster and their purposes, in the order of their last use."""

    uses: tuple[tuple[int, Purpose], ...] = ()

    def of(self, key: KeyName) -> frozenset[Purpose]:
        return frozenset(purpose for number, purpose in self.uses if number == key.number)

    def default_key(
        self,
        purposes: Iterable[Purpose | None],
        keys: Sequence[KeyName],
        suggested: KeyName | None = None,
    ) -> KeyName | None:
        """Return the key that was last used for all these purposes, or None if there is none.

        ``suggested``, or the only key, is returned instead if it is not known to have another
        purpose.
        """
        wanted = {purpose for purpose in purposes if purpose}

        def fits(key: KeyName) -> bool:
            return not any(purpose_warning(self.of(key), purpose) for purpose in wanted)

        if len(keys) == 1:
            suggested = keys[0]
        if suggested and suggested in keys and fits(suggested):
            return suggested
        listed = {key.number: key for key in keys}
        used = (listed.get(number) for number, purpose in self.uses[::-1] if purpose in wanted)
        return next((key for key in used if key and fits(key)), None)


def read_key_purposes(
    journal: Journal, cluster: KnownCluster | None, ca_keys: Iterable[str] = ()
) -> KeyPurposes:
    """Return the purposes of a cluster's keys. Raises JournalError.

    A key has the purpose from its set-up plan or its first use, and that of every signature it
    has made. A mistaken request that was never executed therefore adds no purpose. ``ca_keys``
    are the key references in CA folders. Those name no cluster, so they count only for keys
    with no uses.
    """
    names = {"", *(cluster.journal_ids if cluster else ())}
    everywhere = tuple(journal.summary(_KeyUseIndex).uses.values())
    uses = [use for use in everywhere if use.cluster in names]
    first = {use.key: use.purpose for use in reversed(uses)}
    known = {*first.items(), *((use.key, use.purpose) for use in uses if use.is_executed)}
    pairs = [
        (number, Purpose.CERTIFICATES)
        for number in map(number_in, ca_keys)
        if number is not None and number not in first
    ]
    pairs += (pair for use in uses if (pair := (use.key, use.purpose)) in known)
    return KeyPurposes(tuple(dict.fromkeys(reversed(pairs)))[::-1])


def purpose_warning(known: Collection[Purpose], purpose: Purpose | None) -> Sentence | None:
    """Return a warning if a key with the ``known`` purposes is not meant for a payload."""
    change = say("If it is, use it: signing adds this purpose.")
    if purpose is Purpose.PAYMENTS and Purpose.CERTIFICATES in known:
        known = (Purpose.CERTIFICATES,)  # even if it has signed a payment file before
        change = say("A CA's key always gets this warning, so use another key for payments.")
    if not known or purpose is None or purpose in known:
        return None
    message = say(
        "So far, this key was for {known}, but this request is for {purpose}. A key gets its"
        " purpose from its set-up or its first request, even a cancelled one. Check that it is"
        " the right key. {change}"
    ).format(change=change)
    used = tuple(label for item, label in _FILES.items() if item in known)
    return message.format(known=used, purpose=_FILES[purpose])
