# SPDX-License-Identifier: Apache-2.0
"""Runs ``hsm check --probe`` on an embedded cluster."""

from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from tests.cli.console import piped
from tests.hsm.embedded.in_file import FIRST
from tests.hsm.harness import password

ADMIN_PASSWORD = password("admin").reveal().decode()
INITIAL_CONTENTS = ({"admin", "app_user"}, 0)


def run_probe(console, state, *faults, way=None, secret=ADMIN_PASSWORD):
    """Probe a cluster, and check that it is left as it was. Returns the result and report."""
    with Cluster.open(state) as cluster:
        for fault in faults:
            cluster.set_fault(Fault(FaultKind(fault)))
    out = state.with_name("result.json")
    options = ("--connect", way or f"embedded:{state}", "--out", out, "--serial", FIRST)
    with piped(secret) as descriptor:
        ended = console.run("hsm", "check", "--probe", *options, "--password-fd", descriptor)
    with Cluster.open(state) as cluster:
        status = cluster.status()
    assert (
        {account.username for account in status.accounts},
        len(status.keys),
    ) == INITIAL_CONTENTS
    return ended, out.read_text() if out.exists() else ""
