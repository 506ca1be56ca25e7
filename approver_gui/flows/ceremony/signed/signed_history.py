# SPDX-License-Identifier: Apache-2.0
"""The payment files and CRLs that this computer or a colleague has sent to one HSM key.

They are stored like an approver's history, with a ceremony's ID in place of the content digest.
An entry is written before the execution, and the journal decides whether it counts.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date, datetime
from itertools import groupby
from pathlib import Path

from approver_gui.flows.approving.history_types import (
    CORRECTION_PERIOD,
    ApprovedCrl,
    ClusterKey,
)
from approver_gui.flows.approving.profiles.history_log import (
    EntryHeading,
    HistoryEntry,
    HistoryLog,
)
from approver_gui.flows.ceremony.operations.payload import FileSource, Payload
from approver_gui.flows.user_files import unreadable
from approver_gui.payloads.history.key_history import KeyHistory, record_payload
from approver_gui.payloads.history.payment_history import Salted, combine_payments
from approver_gui.payloads.history.payment_runs import PaymentRun, RunDetails, likely_day
from approver_gui.payloads.history.repeated_runs import LATEST_APPROVAL, RepeatFinder
from approver_gui.payloads.preview import PayloadPreview, Payment


class SignedHistory:
    """One key's file. Its name is the fingerprint of the public key."""

    def __init__(self, path: Path) -> None:
        self._log = HistoryLog(path)
        self._last: list[
            tuple[object, list[HistoryEntry]]
        ] = []  # two comparisons and their results

    def entries(self) -> tuple[list[HistoryEntry], bool]:
        """Return the intact entries, oldest first, and whether others are lost.

        Raises FileAccessError.
        """
        try:
            self._log.refresh()
        except OSError as error:
            raise unreadable(self._log.path, error) from error
        entries = [*self._log.entries()]
        intact = [entry for entry in entries if entry.is_intact]
        return intact, self._log.is_damaged or intact != entries

    def matching(
        self,
        payload: Payload,
        preview: PayloadPreview,
        entries: Sequence[HistoryEntry],
        now: datetime,
    ) -> list[HistoryEntry]:
        """Return the recent entries that a file matches, and all that have its invoices."""
        recent = [entry for entry in entries if now - entry.heading.at <= CORRECTION_PERIOD]
        comparison = payload.sha256, entries, recent, now.date()
        for earlier, matches in self._last:
            if earlier == comparison:
                return matches
        matches = [*_matching(payload, preview, entries, recent, now.date())]
        self._last = [*self._last[-1:], (comparison, matches)]
        return matches

    def add(
        self,
        ceremony_id: str,
        payload: Payload | FileSource,
        preview: PayloadPreview,
        now: datetime,
    ) -> None:
        """Store a file, and drop damaged entries. The caller holds the lock. Raises OSError."""
        log = self._log
        log.refresh()
        if damaged := [it.heading.content for it in log.entries() if not it.is_intact]:
            log.remove(damaged)
            log.refresh()
        log.put(self.entry_for(ceremony_id, payload, preview, now))

    def entry_for(
        self,
        ceremony_id: str,
        payload: Payload | FileSource,
        preview: PayloadPreview,
        now: datetime,
    ) -> HistoryEntry:
        """Return a file's entry without storing it."""
        log = self._log
        facts = preview.comparable_facts
        key = ClusterKey("", "", "", fingerprint=log.path.stem)
        heading = EntryHeading(
            ceremony_id,
            key,
            now,
            payload.name,
            facts.kind,
            series=ceremony_id,
            items=0,
            payments=len(facts.payments),
            is_first=False,
            until=None,
        )
        history = KeyHistory(log.salt)
        crl = None
        if draft := preview.draft and preview.draft.crl:
            crl = ApprovedCrl(now, key, draft.issuer, payload.sha256, draft.number, serials="")
        else:
            today = now.date()
            details = _run_details(facts.payments, today)
            history = record_payload(history, preview, payload.sha256, today, details)
        return HistoryEntry.of(heading, history, crl, None)


def has_same_run(entry: HistoryEntry, payments: Sequence[Payment], today: date) -> bool:
    """Return whether an entry has the same date, accounts, totals and references.

    A file that is exported again has other bytes, because of its IDs and creation time.
    """
    history = entry.history
    new = PaymentRun.of(payments, history.salt, _run_details(payments, today))
    return any(
        (run.day, run.accounts, run.totals, run.references)
        == (new.day, new.accounts, new.totals, new.references)
        for run in history.payments.runs or ()
    )


def _run_details(payments: Sequence[Payment], today: date) -> RunDetails:
    return RunDetails(_day_if_outdated(payments, today) or likely_day(payments, today))


def _day_if_outdated(payments: Sequence[Payment], today: date) -> int | None:
    """Return today if a file's date is too old to mean anything, as in a reused template."""
    now = today.toordinal()
    return now if now - likely_day(payments, today) > LATEST_APPROVAL else None


def _matching(
    payload: Payload,
    preview: PayloadPreview,
    entries: Sequence[HistoryEntry],
    recent: Sequence[HistoryEntry],
    today: date,
) -> Iterator[HistoryEntry]:
    if not entries:
        return
    histories: list[Salted] = [  # The salt changes if the file's first line was damaged.
        (salt, combine_payments(entry.history.payments for entry in salted))
        for salt, salted in groupby(entries, lambda entry: entry.history.salt)
    ]
    payments = preview.comparable_facts.payments
    finder = RepeatFinder(payments, histories, today, _day_if_outdated(payments, today))
    recent_ids = {entry.heading.content for entry in recent}
    shared = [(entry, finder.shared_invoices(entry.own_payments)) for entry in entries]
    # An invoice that has been answered with "different payments" is paid in instalments.
    paid = Counter(it for entry, own in shared if not entry.heading.is_rejected for it in own)
    for entry, invoices in shared:
        # The rule misses a file that has neither references nor positive amounts.
        is_copy = entry.heading.at.date() == today and entry.history.has_approved(
            payload.sha256
        )
        earlier = entry.own_payments
        is_recent = entry.heading.content in recent_ids
        is_match = is_recent and earlier and finder.shared_payments(earlier)
        if is_copy or is_match or any(paid[it] <= 1 for it in invoices):
            yield entry
