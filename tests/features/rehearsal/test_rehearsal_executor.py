# SPDX-License-Identifier: Apache-2.0
"""Tests that a rehearsal's executor steps fail if a protection is missing."""

from contextlib import closing
from datetime import UTC, datetime

import pytest

from approver_gui import dependencies
from approver_gui.errors import RefusedError
from approver_gui.features.rehearsal.rehearsal_executor import RehearsalExecutor
from approver_gui.flows.rehearsal.rehearsal_cluster import USERS, RehearsalCluster
from tests.flows.rehearsal.signers import registration_signer
from tests.keys.stand_ins import FAST_ARGON2


@pytest.mark.long
def test_executor_steps_fail_without_an_admin_quorum_and_locked_users(tmp_path):
    with closing(RehearsalCluster(tmp_path, cost=FAST_ARGON2)) as cluster:
        for step in (cluster.own, cluster.activate, cluster.create_users):
            step()
        for name in USERS:
            cluster.register(name, registration_signer(name))
        cluster.make_key()
        executor = RehearsalExecutor(
            cluster, tmp_path / "executor", dependencies.open_hsm, lambda: datetime.now(UTC)
        )
        with pytest.raises(RefusedError, match="One admin can reset passwords"):
            executor.install()
        with pytest.raises(RefusedError, match="was accepted"):
            executor.old_login(USERS[0])
