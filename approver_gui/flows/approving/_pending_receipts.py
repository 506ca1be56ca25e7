# SPDX-License-Identifier: Apache-2.0
"""The rules for operations whose approved tokens have no matching receipt yet."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta

from approver_gui.flows.approving.record import (
    AcceptedRequest,
    OperationRecord,
    OperationRecords,
)
from approver_gui.journal import Act, Entry

LONGEST_WAIT = timedelta(days=30)
"""How long after an approval its payload is kept for the receipt."""


def is_unfinished(records: OperationRecords, review: AcceptedRequest, now: datetime) -> bool:
    """Return whether an unexpired request is waiting for a token or for its first match."""
    record = records.of(review.content)
    return record.awaiting_token(now) is not None or (
        record.needs_payload(now) and any(_pending(records, record.approvals_for(review)))
    )


def awaits_receipt(records: OperationRecords, record: OperationRecord, now: datetime) -> bool:
    """Return whether an operation's payload must be kept for a receipt, even after expiry."""
    return any(
        now < approval.at + LONGEST_WAIT and not record.has_ended_since(approval.at)
        for approval in _pending(records, record.approvals)
    )


def _pending(records: OperationRecords, approvals: Iterable[Entry]) -> Iterator[Entry]:
    ends = Act.RECEIPT_MATCHED, Act.APPROVAL_CLOSED
    for approval in approvals:
        if not any(records.about_token(it, *ends) for it in approval.texts("digests")):
            yield approval
