# SPDX-License-Identifier: Apache-2.0
"""List the approvals in a journal for which no matching receipt is recorded."""

from dataclasses import dataclass
from datetime import datetime

from approver_gui.flows.approving.judging import POLICY
from approver_gui.journal import Act, Entry
from approver_gui.text import say

PENDING_LIMIT = say(
    "A missing receipt does not prove misuse, because a token that expired unused has no"
    " receipt. Ask the coordinator for the receipt or the HSM's audit log."
)
NO_SHEET = say("You approved a token without a sheet, so no receipt can be matched to it")


@dataclass(frozen=True, slots=True)
class PendingApproval:
    """An approval for which no matching receipt is recorded."""

    number: int  # the journal entry's number
    approved_at: datetime
    digest: str  # the token's digest, in hex
    requester: str
    operation: str | None  # None if the token had no sheet


class PendingApprovals:
    """Collects the approvals without a receipt from journal entries, given oldest first."""

    def __init__(self) -> None:
        self._pending: dict[str, PendingApproval] = {}
        self._matched: set[str] = set()

    def add(self, entry: Entry) -> None:
        if entry.act == Act.RECEIPT_MATCHED:
            self._matched.update(entry.texts("digests"))
        elif entry.act == Act.TOKEN_SIGNED and _approves_operation(entry):
            operation = str(entry.facts.get("operation", "")) or None
            requester = ", ".join(
                entry.texts("requester", (str(entry.facts.get("requester", "")),))
            )
            for digest in entry.texts("digests"):
                if operation or digest not in self._pending:
                    self._pending[digest] = PendingApproval(
                        entry.number, entry.at, digest, requester, operation
                    )

    def result(self) -> tuple[PendingApproval, ...]:
        return tuple(
            item for item in self._pending.values() if item.digest not in self._matched
        )


def _approves_operation(entry: Entry) -> bool:
    """Return False for registrations, logins and policy changes, which have no receipt."""
    return "sheet" in entry.facts or entry.facts.get("service", POLICY) != POLICY
