# SPDX-License-Identifier: Apache-2.0
"""A coordinator process that is killed (SIGKILL) at a chosen journal line.

The cluster runs either in the coordinator's process, which is fast, or behind the real driver
and command line. The template has user1, user2 and user3 with registered keys, and two users
without. user1's ``release-key`` is shared with user2 and user3 and needs two approvals.
"""

import sys
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path

from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.operations.kinds import (
    KeyName,
    Operation,
    ShareKeyWith,
    SignPayload,
)
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.cluster.cluster_connection import Embedded, tool
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.requests import Activate, CreateUser, GenerateToken, Request
from approver_gui.hsm.types import KeyClass, Role
from approver_gui.journal import Entry, Fact, Journal
from approver_gui.keys.simulated_keys import ClusterKeys
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import USERS, MemoryRosterStore, a_roster, ecdsa
from tests.hsm.approvers import approved
from tests.hsm.embedded.in_file import FileCluster, FileHsm
from tests.hsm.harness import an_ec_key, password, register
from tests.hsm.hostile import LONG_TIMEOUTS
from tests.keys.stand_ins import FAST_ARGON2
from tests.kill_server import NEVER, die, serve

KEY = "release-key"
SHARED_LATER, OTHER = "user4", "user5"


@dataclass(frozen=True)
class Order:
    """The point at which a coordinator process is killed."""

    folder: Path  # a copy of the template; receives the journal and the approved token
    operation: str = "share"  # or "sign"
    at: int = NEVER  # the journal line, counted from 1 after the initial entry
    is_written: bool = True  # whether that line is written before the kill
    has_tool: bool = False


def cluster_file(folder: Path) -> Path:
    return folder / "cluster.db"


def journal_file(folder: Path) -> Path:
    return folder / "journal.jsonl"


def merged_file(folder: Path) -> Path:
    """Return the path of the token file that contains all approvals.

    The file is written as soon as the token is issued.
    """
    return folder / "merged.json"


def now() -> datetime:
    return datetime.now(UTC)


class FatalJournal(Journal):
    """A journal that kills the process at a given line."""

    def __init__(self, order: Order) -> None:
        super().__init__(journal_file(order.folder), now)
        self._order, self._lines = order, 0

    def record(self, event: str, **facts: Fact) -> Entry:
        self._lines += 1
        if self._lines == self._order.at and not self._order.is_written:
            die()
        entry = super().record(event, **facts)
        if self._lines == self._order.at:
            die()
        return entry


class ApprovedHsm:
    """An ``Hsm`` whose tokens are approved as soon as they are issued."""

    def __init__(self, order: Order) -> None:
        file, self._folder = cluster_file(order.folder), order.folder
        self._hsm = (
            CloudhsmCli(tool(Embedded(file)), LONG_TIMEOUTS)
            if order.has_tool
            else FileHsm(Cluster.open(file, safe=ClusterKeys(FAST_ARGON2)))
        )

    def ask[A](self, request: Request[A]) -> A:
        answer = self._hsm.ask(request)
        if isinstance(request, GenerateToken):
            merged_file(self._folder).write_bytes(approved(answer, *USERS[:2]))
        return answer

    def abort(self) -> None:
        self._hsm.abort()

    def close(self) -> None:
        self._hsm.close()


def coordinate(order: Order) -> None:
    """Run a complete ceremony, from opening the session to logging out."""
    roster_store = MemoryRosterStore(a_roster())
    flow = CoordinatorFlow(
        CeremonySession(lambda: ApprovedHsm(order), FatalJournal(order), now, roster_store)
    )
    flow.session.open_session()
    state = flow.session.log_in("user1", Role.CRYPTO_USER, password("user1"))
    (key,) = (
        KeyName(key_info.reference, key_info.label)
        for key_info in state.cluster_state.keys
        if (key_info.label, key_info.key_class) == (KEY, KeyClass.PRIVATE)
    )
    operation: Operation = ShareKeyWith(key, SHARED_LATER)
    if order.operation == "sign":
        operation = SignPayload(key, ecdsa())
    (ceremony,) = flow.request(operation).ceremonies
    for name in USERS[:2]:
        file = (f"{name}.signed.json", approved(ceremony.original, name))
        flow.add(ceremony.id, [file])
    execute_ceremony(flow, ceremony.id)
    flow.session.log_out()


def prepare(folder: Path) -> None:
    place = FileCluster(cluster_file(folder))
    admin = place.session()
    admin.ask(Activate(password("admin")))
    admin.log_in("admin", Role.ADMIN)
    for name in (*USERS, SHARED_LATER, OTHER):
        admin.ask(CreateUser(name, Role.CRYPTO_USER, password(name)))
    for name in USERS:
        hsm = place.session().log_in(name)
        register(hsm, name)
        hsm.close()
    hsm = place.session().log_in("user1")
    pair = an_ec_key(KEY, *USERS[1:], quorum=2)
    hsm.ask(replace(pair, public_label=KEY))  # the public key is looked up by its label
    hsm.close()
    place.close()


if __name__ == "__main__":
    serve(Path(sys.argv[1]), prepare, lambda fields: coordinate(Order(**fields)))
