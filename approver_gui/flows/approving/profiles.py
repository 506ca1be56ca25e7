# SPDX-License-Identifier: Apache-2.0
"""List and change key profiles, and learn their baselines.

A profile belongs to the approver: no sheet changes a setting in it. Every change is journalled
before it is written, so nothing changes if the journal cannot be written.
"""

import hashlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from pathlib import Path

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.approving.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.history_log import EntryHeading, HistoryEntry
from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profile_checks import purpose_of_operation
from approver_gui.flows.approving.profile_options import (
    ProfileChange,
    ProfileOptionError,
    chain_text,
    parse_reference,
    token_text,
)
from approver_gui.flows.approving.profile_store import KeyProfile, StoredProfile, oldest_first
from approver_gui.flows.approving.record import records_of
from approver_gui.flows.approving.sheet import AttachedSheet
from approver_gui.flows.files import read_file
from approver_gui.journal import Act, Fact, Journal
from approver_gui.payloads import key_history
from approver_gui.payloads.formats import Purpose
from approver_gui.payloads.payment_runs import RunDetails, due_day, payments_of
from approver_gui.payloads.payments import summarise
from approver_gui.payloads.preview import MAX_DRAWN_BYTES, CheckOutcome, PayloadPreview
from approver_gui.payloads.readers import build_preview
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import content_digest


@dataclass(frozen=True, slots=True)
class BaselineFile:
    """A payment file or payee list that has been read, but not yet learned."""

    path: Path
    sha256: str
    day: date | None  # the earliest execution date, if the file states one
    preview: PayloadPreview = field(repr=False)

    @property
    def summary(self) -> Sentence:
        """The file's content in one line, for the approver to confirm."""
        traits = self.preview.traits
        if not traits.payments:
            return say("payee list, accounts: {count}").put(count=len(traits.payees))
        due = self.day.isoformat() if self.day else say("no date")
        return Sentence("{payments} ({due})").put(payments=summarise(traits.payments), due=due)

    @property
    def warnings(self) -> tuple[Sentence, ...]:
        """The reader's warnings, which include mistyped IBANs."""
        return (*self.preview.doubts, *self.preview.bank_notes)


def read_baseline_files(paths: Iterable[Path]) -> tuple[BaselineFile, ...]:
    """Read payment files and payee lists, and return each distinct one, oldest first.

    Files without a date keep their positions.

    Raises:
        RefusedError: A file has no payees, or its payments cannot all be read.
        FileAccessError: A file cannot be read.
    """
    distinct: dict[str, BaselineFile] = {}
    for file in map(_read_baseline_file, paths):
        distinct.setdefault(file.sha256, file)
    return tuple(
        oldest_first([*distinct.values()], lambda it: it.day.toordinal() if it.day else None)
    )


def _read_baseline_file(path: Path) -> BaselineFile:
    data = read_file(path, MAX_DRAWN_BYTES)
    preview = build_preview(data)
    payments = preview.traits.payments
    skipped = [it for it in preview.checks if it.outcome is CheckOutcome.NOT_CHECKED]
    if not any(payee.account for payee in preview.traits.payees):
        problem = say("{file} is not a payment file or a list of names and accounts. {why}")
    elif (
        preview.has_unread_payments
        or any(payment.amount is None for payment in payments)
        or (not payments and any(check.name == "totals" for check in skipped))
    ):
        problem = say("Some payments or amounts in {file} cannot be read. {why}")
    else:
        day = due_day(payments)
        digest = hashlib.sha256(data).hexdigest()
        return BaselineFile(path, digest, date.fromordinal(day) if day else None, preview)
    raise RefusedError(
        say("Cannot use this file as a baseline"),
        problem.put(file=path.name, why=skipped[0].words if skipped else ""),
        say(
            "Nothing was changed. Export the payments or payees from your bank or accounting"
            " system as ISO 20022, CSV or JSON."
        ),
    )


class KeyProfiles:
    """The approver's profiles. Changes can raise FileAccessError and JournalError."""

    def __init__(self, journal: Journal, history: EarlierPayloads | None = None) -> None:
        self._journal = journal
        self._history = history or EarlierPayloads.beside(journal.path)
        self._store = self._history.profiles

    def all(self) -> tuple[tuple[KeyProfile, ...], tuple[Path, ...]]:
        """Return every profile, and the files that cannot be read."""
        profiles, damaged = self._store.read()
        baselines = (path for it in profiles.values() for path in self.find(it.key).damaged)
        return tuple(profiles.values()), tuple(dict.fromkeys((*damaged, *baselines)))

    def find(self, key: ClusterKey) -> StoredProfile:
        return self._store.find(key)

    def learned(self, key: ClusterKey) -> tuple[EntryHeading, ...]:
        """Return the files in a key's baseline. ``items`` is the number of payees."""
        baseline = self.find(key).baseline
        return tuple(entry.heading for entry in baseline.entries()) if baseline else ()

    def resolve(self, untrusted_reference: str, cluster: str = "") -> ClusterKey:
        """Identify a key among the profiles and the keys in the journal.

        A key that is in neither is identified only by the arguments. Raises
        ProfileOptionError if the reference is invalid or exists in several clusters.
        """
        reference = parse_reference(untrusted_reference)
        profiles = [it.key for it in self._store.read()[0].values()]
        used = [
            ClusterKey(
                it.cluster, reference, it.names[1] or "", it.fingerprint, it.names[0] or ""
            )
            for it in reversed(records_of(self._journal).uses(reference))
            if it.cluster not in ("", "?")
        ]
        keys: list[ClusterKey] = []
        for key in (*used, *(it for it in profiles if it.reference == reference)):
            is_wanted = cluster in (key.cluster, key.cluster_name) if cluster else key.cluster
            if is_wanted and not any(
                key.is_same(it) and key.is_in_cluster_of(it) for it in keys
            ):
                keys.append(key)
        if len(keys) > 1 and not cluster:
            message = say("The key {key} exists in several clusters: {names}. Add --cluster.")
            names = tuple(key.cluster_name or key.cluster for key in keys)
            raise ProfileOptionError(message.put(key=reference, names=names))
        return keys[0] if keys else ClusterKey(cluster, reference, "", "", cluster)

    def set(self, key: ClusterKey, change: ProfileChange | None = None) -> KeyProfile:
        """Create or change a key's profile. Raises ProfileOptionError."""
        change = change or ProfileChange()
        change.apply(self._own(key).profile or KeyProfile(key))  # before a folder is created
        with self._store.changing():
            return self._set(key, change)

    def learn(self, key: ClusterKey, files: Sequence[BaselineFile], now: datetime) -> int:
        """Add files to a key's baseline, creating its profile if necessary.

        Returns the number of files that were not already in the baseline.
        """
        with self._store.changing():
            _require_intact(self._own(key).damaged)
            key = self._set(key, ProfileChange()).key
            if (baseline := self.find(key).baseline) is None:
                return 0
            new = [file for file in files if baseline.entry(file.sha256) is None]
            entries = [_baseline_entry(file, key, baseline.salt, now) for file in new]
            if new:
                self._journal.record(
                    Act.BASELINE_LEARNED,
                    **_key_facts(key),
                    files=tuple(file.path.name for file in new),
                    sha256=tuple(file.sha256 for file in new),
                )
                baseline.put_all(entries)
            return len(new)

    def clear(self, key: ClusterKey) -> bool:
        """Delete a key's baseline, even if it is damaged. Returns whether there was one."""
        path = self._own(key).path
        if path is None or not (baseline := path.with_suffix(".jsonl")).exists():
            return False
        with self._store.changing():
            self._journal.record(Act.BASELINE_CLEARED, **_key_facts(key))
            baseline.unlink(missing_ok=True)
        return True

    def note_decision(
        self, attached: AttachedSheet, *, is_approved: bool, creates: bool
    ) -> None:
        """Create a key's profile if ``creates``, and let an approval set a missing purpose."""
        sheet = attached.file.sheet
        if sheet.key is None:
            return
        stored = self.find(key := ClusterKey.of(sheet, sheet.key))
        purpose = purpose_of_operation(attached) if is_approved else None
        is_needed = purpose and not stored.profile.purpose if stored.profile else creates
        if not is_needed or stored.damaged:
            return
        with self._store.changing():
            profile = self.find(key).profile
            if profile is None or profile.purpose is None:
                purposes = self._history.purposes(key, content_digest(sheet)) | (
                    {purpose} if purpose else set()
                )
                self._set(profile.key if profile else key, ProfileChange(_single(purposes)))

    def _own(self, key: ClusterKey) -> StoredProfile:
        """Look up a key, ignoring a profile that was made for another cluster's key."""
        stored = self.find(key)
        other = stored.profile.key if stored.profile else key
        is_own = not (other.cluster and key.cluster) or other.is_in_cluster_of(key)
        if is_own or (key.fingerprint and key.fingerprint == other.fingerprint):
            return stored
        return StoredProfile(damaged=self._store.read(key.reference)[1])

    def _set(self, key: ClusterKey, change: ProfileChange) -> KeyProfile:
        stored = self._own(key)
        if stored.profile is None:
            _require_intact(stored.damaged)
        profile = change.apply(
            stored.profile or KeyProfile(key, _single(self._history.purposes(key)))
        )
        if profile != stored.profile:
            self._journal.record(Act.PROFILE_CHANGED, **_profile_facts(profile))
            self._store.write(stored.path or self._store.new_path(key), profile)
        return profile


def _single(purposes: set[Purpose]) -> Purpose | None:
    return Purpose.ANY if len(purposes) > 1 else next(iter(purposes), None)


def _require_intact(damaged: Sequence[Path]) -> None:
    if damaged:
        raise FileAccessError(
            say("Cannot read the key profile"),
            say("{path} is damaged or cannot be read.").put(path=str(damaged[0])),
            say("Nothing was changed. Restore or delete the file, then try again."),
        )


def _baseline_entry(
    file: BaselineFile, key: ClusterKey, salt: bytes, now: datetime
) -> HistoryEntry:
    traits = file.preview.traits
    heading = EntryHeading(
        file.sha256,
        key,
        now,
        file.path.name,
        traits.kind,
        series=file.sha256,
        items=len(traits.payees),
        payments=len(payments_of(traits)),
        is_first=False,
        until=None,
        day=file.day.toordinal() if file.day else None,
    )
    details = RunDetails(day=heading.day, is_learned=True)
    history = key_history.history_of(file.preview, salt, now.date(), details)
    return HistoryEntry.of(heading, history, None, None)


def _key_facts(key: ClusterKey) -> dict[str, Fact]:
    return {"hsm_key": key.reference, "cluster": key.cluster}


def _profile_facts(profile: KeyProfile) -> dict[str, Fact]:
    limit = profile.new_payees
    return {
        **_key_facts(profile.key),
        "purpose": profile.purpose.value if profile.purpose else "",
        "payee_limit": f"{limit.limit:f} / {limit.cap:f} {limit.currency}" if limit else "",
        "requester": profile.requester,
        "named_assets": (*map(chain_text, profile.chains), *map(token_text, profile.tokens)),
    }
