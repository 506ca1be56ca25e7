# SPDX-License-Identifier: Apache-2.0
"""Who approved what: an operation's row in the Evidence list, ``report`` and ``index.csv``."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from approver_gui.flows.ceremony.record import CoordinatorRecord
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.evidence.rejections import PastRequest, ceremony_rejections
from approver_gui.journal import Entry
from approver_gui.text import utc

if TYPE_CHECKING:
    from approver_gui.flows.evidence.history import JournalledCeremony


def index_cells(
    subject: "JournalledCeremony | PastRequest", first: Entry, record: CoordinatorRecord
) -> dict[str, str]:
    """Return the cells that the journal determines, as untrusted text.

    ``first`` is the entry that started the ceremony or created the request.
    """
    if isinstance(subject, PastRequest):
        outcome = subject.state
        approvers = ""
        recorded, summaries = subject.rejections, subject.request.rejections
    else:
        outcome = subject.exported_outcome
        approvers = "; ".join(subject.approvers)
        recorded = ceremony_rejections(record, subject.id)
        summaries = subject.rejections
    rejections = dict.fromkeys((*summaries, *(it.summary for it in recorded)))
    cells = {name: first.text(name) for name in (CLUSTER, "key", "file", "sha256")}
    return cells | {
        "time": utc(first.at),
        "id": subject.id,
        "total": "; ".join(_totals(first)),
        "requester": first.text("requester"),
        "approvers": approvers,
        "rejections": "; ".join(rejections),
        "outcome": outcome,
        "reason": first.text("reason"),
    }


def _totals(entry: Entry) -> Iterator[str]:
    for fact in entry.texts("payload_facts"):
        if fact.startswith("sum:"):
            unit, _, amount = fact.removeprefix("sum:").rpartition("=")
            # In a CSV file, ``unit`` is a column's heading, and the amount may name a currency.
            is_complete = unit == "-" or any(map(str.isalpha, amount))
            yield amount if is_complete else f"{amount} {unit}"
