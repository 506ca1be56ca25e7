# SPDX-License-Identifier: Apache-2.0
"""The coordinator's check of a session that runs through an executor."""

import shlex
import sys
from contextlib import closing

import pytest

from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.hsm.executor_protocol import read_request
from approver_gui.hsm.executor_session import ExecutorSession
from approver_gui.hsm.types import Role
from approver_gui.journal import Journal
from approver_gui.keys.team.roster import Roster
from tests.features.executor.harness import COORDINATOR, now
from tests.flows.cluster_harness import MemoryRosterStore

pytestmark = [pytest.mark.linux_only("the executor requires Linux"), pytest.mark.long]


def test_check_session_asks_for_one_key(make_executor, tmp_path):
    program = (sys.executable, "-m", "approver_gui", "--home", str(make_executor().home))
    serve = shlex.join((*program, "executor", "serve", "--coordinator", COORDINATOR))
    sent, journal = tmp_path / "sent", Journal(tmp_path / "journal.jsonl", now)
    command = ("sh", "-c", f'tee "$0" | {serve}', str(sent))
    flow = CoordinatorFlow(
        CeremonySession(
            lambda: ExecutorSession(command), journal, now, MemoryRosterStore(Roster())
        )
    )
    with closing(flow.session):
        flow.session.open_session()
        keys = flow.session.log_in("", Role.CRYPTO_USER, None).cluster_state.keys
        flow.check_session()
    request = read_request(sent.read_bytes().splitlines(keepends=True)[-1])
    assert (request.ask, request.key) == ("keys", keys[0].reference)
