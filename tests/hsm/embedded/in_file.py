# SPDX-License-Identifier: Apache-2.0
"""A file-backed test cluster that can be reopened, with a manual clock."""

import re
import shutil
from datetime import datetime, timedelta
from pathlib import Path

from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Session
from approver_gui.hsm.requests import GenerateToken
from approver_gui.hsm.types import KeyFilter, Service
from approver_gui.keys.simulated_keys import ClusterKeys
from tests.builders import DATA
from tests.hsm.embedded.memory import START, EmbeddedHsm
from tests.hsm.embedded.owned import owned_cluster
from tests.hsm.harness import an_ec_key, with_approvers
from tests.keys.stand_ins import FAST_ARGON2

FIRST, SECOND = "EMBEDDED-0001", "EMBEDDED-0002"
USAGE = GenerateToken(Service.KEY_USAGE, KeyFilter(label="quorum"))


class FileHsm(EmbeddedHsm):
    """One session with an open cluster."""

    def answer(self, request):
        self.session, answer = self.cluster.ask(self.session, request)
        return answer

    def close(self) -> None:
        self.cluster.end(self.session)
        self.session = Session()


class FileCluster:
    """A cluster of two HSMs. The file is created if it does not exist."""

    def __init__(self, path: Path) -> None:
        self._now = START
        if not path.exists():
            owned_cluster(path, clock=self.now)
        self.cluster = Cluster.open(path, clock=self.now, safe=ClusterKeys(FAST_ARGON2))
        self.set_fault, self.clear_faults = self.cluster.set_fault, self.cluster.clear_faults
        self.close = self.cluster.close

    def now(self) -> datetime:
        return self._now

    def session(self) -> FileHsm:
        return FileHsm(self.cluster)

    def pass_time(self, seconds: float) -> None:
        self._now += timedelta(seconds=seconds)


def with_quorum_key(place: FileCluster) -> FileCluster:
    """Add user1 and user2, register their keys and generate the key ``quorum``.

    Using that key requires approvals from both users.
    """
    with_approvers(place, "user1", "user2")
    hsm = place.session().log_in("user1")
    hsm.ask(an_ec_key("quorum", "user2", quorum=2))
    hsm.close()
    return place


def events_of(place: FileCluster, serial: str = FIRST) -> list[tuple[str, str, int]]:
    """Return opcode, user and sequence number of each event in a stream."""
    text = "".join(place.cluster.log_text(serial))
    pattern = (
        r"Sequence No : (\w+)(?s:.*?)Opcode : (\w+)(?s:.*?)Log type.*(?:\nUser Name : (\w+))?"
    )
    return [(opcode, user, int(at, 16)) for at, opcode, user in re.findall(pattern, text)]


def opened_old_file(folder: Path) -> Cluster:
    """Open a copy of a cluster file written by an earlier release."""
    for name in ("format-2.cluster", "format-2.cluster.customerCA.crt"):
        shutil.copyfile(DATA / "cluster" / name, folder / name)
    return Cluster.open(folder / "format-2.cluster")
