# SPDX-License-Identifier: Apache-2.0
"""The connection over which a change of people runs, and finding an unfinished change."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.cluster_connection import Connection, ViaExecutor, parse
from approver_gui.flows.cluster.cluster_identity import KnownCluster
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.setup.people_change import PeopleChange, failed_change, pending_change
from approver_gui.settings import AppFolders
from approver_gui.text import say


@dataclass(frozen=True, slots=True)
class UnfinishedChange:
    """A change that was started on this computer, and the connection that continues it."""

    change: PeopleChange
    connection: Connection


def _connections(connection: Connection, cluster: KnownCluster | None) -> Iterator[Connection]:
    yield connection
    for text in cluster.ways if cluster else ():
        with suppress(ValueError):  # saved by a newer version
            yield parse(text)


def has_executor(connection: Connection, cluster: KnownCluster | None) -> bool:
    """Return whether this computer has reached a cluster through an executor."""
    return any(isinstance(it, ViaExecutor) for it in _connections(connection, cluster))


def direct_connection(connection: Connection, cluster: KnownCluster | None) -> Connection:
    """Return the connection, or the cluster's last direct one if it leads to an executor.

    Raises RefusedError if this computer has reached the cluster only through an executor.
    """
    for candidate in _connections(connection, cluster):
        if not isinstance(candidate, ViaExecutor):
            return candidate
    raise RefusedError(
        say("Cannot change people through an executor"),
        say("Admins and newcomers must log in, but the executor only signs."),
        say(
            "Start the change on a computer with a direct connection. Its steps include the"
            " commands for the executor's host."
        ),
    )


def unfinished_change(
    places: AppFolders, clock: Callable[[], datetime], connection: Connection | str
) -> UnfinishedChange | None:
    """Return the unfinished change on the cluster that a connection last reached, or None.

    The connection can be the text from the settings. The cluster is not queried.
    """
    try:
        last = parse(connection) if isinstance(connection, str) else connection
    except ValueError:
        return None
    recognition = ClusterRecognition(places, clock)
    cluster = recognition.approach(last)
    change = pending_change(recognition.journal) if cluster else None
    if cluster and not change:
        known = recognition.known_keys.load()
        change = failed_change(recognition.journal, known, cluster.users or ())
    return UnfinishedChange(change, direct_connection(last, cluster)) if change else None
