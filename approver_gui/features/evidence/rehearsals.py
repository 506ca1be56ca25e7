# SPDX-License-Identifier: Apache-2.0
"""Recognising past operations that ran on an embedded cluster.

A cluster's purpose is ignored, because the user can give any cluster any purpose.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import cached_property

from approver_gui.errors import FileAccessError
from approver_gui.flows.cluster.cluster_identity import KnownClusters, is_embedded_id
from approver_gui.flows.cluster.cluster_selection import CLUSTER
from approver_gui.flows.cluster.cluster_state import number_in
from approver_gui.journal import Entry, Journal, JournalEvent, Task, TaskOutcome
from approver_gui.text import Sentence, say
from approver_gui.tokens import EMBEDDED_SERIAL_PREFIX


def rehearsals_message(names: Mapping[str, str]) -> Sentence:
    """Return the note about the rehearsals in an export, given their names by ID."""
    return say(
        "According to the journal, these operations were rehearsals on an embedded cluster,"
        " which is not an HSM: {ids}. They are counted and verified like the others. No"
        " recipient should accept their signing keys."
    ).format(ids=tuple(names.values()))


class Rehearsals:
    """Recognises the rehearsals in a journal, which it searches once for each cluster."""

    def __init__(self, journal: Journal, clusters: KnownClusters | None) -> None:
        self._journal = journal
        self._clusters = clusters
        self._answers: dict[str, bool] = {}  # by cluster ID or, if there is none, by seal

    def includes(self, first: Entry) -> bool:
        """Return whether an operation is known to have run on an embedded cluster.

        ``first`` is the operation's first journal entry. Raises JournalError.
        """
        cluster_id = first.text(CLUSTER)
        key = cluster_id or first.seal
        if key not in self._answers:
            self._answers[key] = (
                _is_embedded(cluster_id, self._journal, self._clusters)
                if cluster_id
                else _signed_rehearsal_file(first, self._test_files, self._journal)
            )
        return self._answers[key]

    @cached_property
    def _test_files(self) -> tuple[Entry, ...]:
        return self._journal.find(JournalEvent.REHEARSAL_WRITTEN)


def _is_embedded(cluster_id: str, journal: Journal, clusters: KnownClusters | None) -> bool:
    if is_embedded_id(cluster_id):
        return True
    for first_seen in journal.find(JournalEvent.CLUSTER_MET, cluster=cluster_id):
        if serials := first_seen.texts("hsms"):
            return all(serial.startswith(EMBEDDED_SERIAL_PREFIX) for serial in serials)
    # The oldest embedded clusters have neither an ID nor serial numbers of their own.
    with suppress(FileAccessError):
        known = clusters.all() if clusters else ()
        return any(
            cluster.is_embedded for cluster in known if cluster_id in cluster.journal_ids
        )
    return False


def _signed_rehearsal_file(fixed: Entry, files: Iterable[Entry], journal: Journal) -> bool:
    """Return whether a ceremony signed an embedded cluster's set-up file with its key.

    The first version recorded the cluster for the set-up, but not for ceremonies.
    """
    written = (entry for entry in files if entry.holds({"sha256": fixed.text("sha256")}))
    return any(
        number_in(key.text("key")) == number_in(fixed.text("key"))
        for cluster_id in filter(is_embedded_id, (entry.text(CLUSTER) for entry in written))
        for key in journal.find(
            f"{Task.KEY_MAKING}_{TaskOutcome.DONE}",
            cluster=cluster_id,
            label=fixed.text("key_label"),
        )
    )
