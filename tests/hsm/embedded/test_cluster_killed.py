# SPDX-License-Identifier: Apache-2.0
"""Tests that a cluster killed at any moment reopens in a consistent state."""

import json
import os
import signal
import sys
from collections import Counter
from contextlib import closing
from dataclasses import dataclass
from itertools import count
from pathlib import Path

import pytest

from approver_gui.hsm import requests as r
from approver_gui.hsm.embedded.store import Store
from approver_gui.hsm.types import Role, Service, TokenScope
from tests.hsm.embedded.in_file import FIRST, SECOND, FileCluster
from tests.hsm.harness import activated, password
from tests.kill_server import kill_on_command, serve

KILLS = 200
USUALLY = 20
"""The number of kills when the random seed is fixed."""
LONGEST_S = 0.1
REMAINING_USERS = 2
"""The number of users that each process keeps. Without a limit, the cluster could fill up."""


@dataclass
class KillPoint:
    """The delay after which the process is killed."""

    folder: Path
    after_s: float


def prepare(folder):
    with closing(FileCluster(folder / "cluster.db")) as place:
        activated(place)


def work(point):
    """Create users in a loop and delete all but the first few.

    Progress is reported before and after each creation or deletion.
    """
    signal.setitimer(signal.ITIMER_REAL, point.after_s)  # as abrupt as SIGKILL
    place = FileCluster(point.folder / "cluster.db")
    place.cluster._store._connection.execute("PRAGMA wal_autocheckpoint = 8")
    admin = place.session().log_in("admin", Role.ADMIN)
    for number in count():
        admin.ask(r.GenerateToken(Service.USER))
        name = f"u{os.getpid()}_{number}"
        requests = [r.CreateUser(name, Role.CRYPTO_USER, password(name))]
        if number >= REMAINING_USERS:
            requests.append(r.DeleteUser(name, Role.CRYPTO_USER))
        for request in requests:
            report(f"will {name}")
            admin.ask(request)
            report(f"did {name}")
        admin.ask(r.DeleteTokens(TokenScope.USER))


def report(what):
    sys.stdout.write(f"{json.dumps(what)}\n")
    sys.stdout.flush()


@pytest.mark.long
def test_random_kills_lose_no_confirmed_change_and_repeat_none(tmp_path, dice, cases):
    users, done, interrupted = {"admin", "app_user"}, 0, 0
    heard, most_s = [], LONGEST_S
    with kill_on_command(__name__, tmp_path, heard=heard) as is_killed:
        for _ in range(cases(KILLS, USUALLY)):
            heard.clear()
            assert is_killed(KillPoint(tmp_path, dice.uniform(1e-6, most_s)))
            most_s = LONGEST_S if heard else 2 * most_s  # allow more time on a busy computer
            with closing(Store(tmp_path / "cluster.db")) as store:
                with store.turn() as turn:
                    stored = {account.username for account in turn.state.accounts.values()}
                streams = [
                    [(line.sequence, line.event) for line in store.read_log(serial)]
                    for serial in (FIRST, SECOND)
                ]
            for word, name in map(str.split, heard):
                if word == "did":
                    users, done = users ^ {name}, done + 1
            if heard and word == "will":
                interrupted += 1
                if stored != users:  # the change was made but not reported
                    users, done = users ^ {name}, done + 1

            assert stored == users, heard
            assert streams[0] == streams[1]
            opcodes = Counter(event.opcode for _, event in streams[0])
            assert opcodes["CN_CREATE_USER"] + opcodes["CN_DELETE_USER"] == done
            with closing(FileCluster(tmp_path / "cluster.db")) as again:
                assert again.cluster.status().tokens == ()
    assert done
    assert interrupted, "no kill struck while something happened"


if __name__ == "__main__":
    serve(Path(sys.argv[1]), prepare, lambda fields: work(KillPoint(**fields)))
