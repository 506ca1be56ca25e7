# SPDX-License-Identifier: Apache-2.0
"""Replies that arrive after their registration is complete."""

from pathlib import Path

from approver_gui.flows.exchange.watched_folder import Files, WatchedFolder
from approver_gui.flows.setup._key_doubts import record_second_keys
from approver_gui.flows.setup.cluster_info import ClusterInfo
from approver_gui.incoming.pem import is_key_like


def note_late_replies(cluster: ClusterInfo, files: Files) -> bool:
    """Check files for second answers to completed registrations. Return whether one is new."""
    if not (cluster.facts and any(is_key_like(data) for _name, data in files)):
        return False
    is_new = record_second_keys(cluster.means.journal, cluster.facts.roster, files)
    if is_new:
        cluster.look_here()
    return is_new


def find_late_replies(cluster: ClusterInfo, folder: Path) -> bool:
    """Apply :func:`note_late_replies` to every file in a folder."""
    return note_late_replies(cluster, WatchedFolder(folder).look(read_all=True))
