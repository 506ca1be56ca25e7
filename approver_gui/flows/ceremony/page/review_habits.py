# SPDX-License-Identifier: Apache-2.0
"""The keys whose last operation had a review, computed from the journal."""

from collections.abc import Collection
from typing import ClassVar

from approver_gui.flows.cluster.cluster_identity import KnownCluster
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.cluster.cluster_state import number_in
from approver_gui.journal import Entry, Journal, JournalEvent


class _LastReviewIndex:
    """Whether the last operation had a review, by cluster and key number, oldest first."""

    ACTS: ClassVar[Collection[str]] = (
        JournalEvent.REVIEW_REQUESTED,
        JournalEvent.OPERATION_FIXED,
    )

    def __init__(self) -> None:
        self.had_review: dict[tuple[str, int | None], bool] = {}

    def add(self, entry: Entry) -> None:
        if not entry.amount("needed") or entry.text("operation") == "drill":
            return  # No review was possible. Versions up to 0.4.0 had drills.
        if not entry.text("key") and not entry.text("service"):
            return  # Up to version 0.6.0, a request did not always name its key.
        subject = (entry.text(CLUSTER), number_in(entry.text("key")))
        self.had_review.pop(subject, None)
        self.had_review[subject] = bool(entry.text("review_request"))


def reviewed_keys(journal: Journal, cluster: KnownCluster | None) -> frozenset[int | None]:
    """Return the numbers of the keys whose last operation had a review. Raises JournalError.

    None represents the operations without a key, such as creating a user.
    """
    names = {"", *(cluster.idents if cluster else ())}
    everywhere = tuple(journal.summary(_LastReviewIndex).had_review.items())
    latest = {key: had_review for (name, key), had_review in everywhere if name in names}
    return frozenset(key for key, had_review in latest.items() if had_review)
