# SPDX-License-Identifier: Apache-2.0
"""Tests that the approver's process can disable networking but keep Unix sockets."""

import subprocess
import sys
from pathlib import Path

import pytest

from approver_gui.airgap import Airgap
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.journal import JournalEvent
from tests.flows.harness import ApproverHarness

ROOT = Path(__file__).parents[1]
CHILD = """
import os, socket, subprocess, sys, threading
from approver_gui import no_network
assert not no_network.is_given_up()
early = threading.Event()
refused = []

def other_thread():
    early.wait()
    try:
        socket.socket().close()
    except PermissionError:
        refused.append(True)

thread = threading.Thread(target=other_thread)
thread.start()
if not no_network.block_network():
    early.set()
    sys.exit(77)
early.set()
thread.join()
assert refused == [True]
assert no_network.is_given_up()
for family in (socket.AF_INET, socket.AF_INET6, socket.AF_NETLINK, socket.AF_PACKET):
    for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM, socket.SOCK_RAW):
        try:
            socket.socket(family, kind).close()
        except PermissionError:
            continue
        raise AssertionError((family, kind))
socket.socket(socket.AF_UNIX).close()
for one in socket.socketpair():
    one.close()
child = "import socket; socket.socket()"
ended = subprocess.run([sys.executable, "-c", child], capture_output=True, text=True)
assert "PermissionError" in ended.stderr
assert open("/proc/self/status").read().split("Seccomp:")[1].split()[0] == "2"
"""


@pytest.mark.linux_only("needs seccomp")
def test_only_unix_sockets_can_be_opened_after_network_is_disabled():
    ended = subprocess.run(
        [sys.executable, "-c", CHILD], cwd=ROOT, capture_output=True, text=True, check=False
    )
    if ended.returncode == 77:
        pytest.skip("the kernel does not support seccomp filters")
    assert ended.returncode == 0, ended.stderr


@pytest.mark.parametrize(
    ("airgap", "noted"),
    [
        (Airgap((), is_given_up=True), "impossible, proven"),
        (Airgap(("wlan0",), is_given_up=True), "impossible, proven"),
        (Airgap(()), "no connection seen"),
        (Airgap(("eth0", "wlan0")), "reachable: eth0, wlan0"),
        (Airgap(None), "not known"),
        (Airgap((), is_windows=True), "not enforced by Windows; no connection seen"),
        (
            Airgap(("Wi-Fi",), is_windows=True, rule="Block it"),
            "not enforced by Windows; reachable: Wi-Fi; firewall rule, as the custodian says: "
            "Block it",
        ),
    ],
)
def test_journal_records_network_state_with_signature(tmp_path, airgap, noted):
    approver = ApproverHarness(tmp_path)
    approver.flow = ApproverFlow(
        approver.store, approver.journal, approver.clock, lambda: airgap.journal_facts
    )
    approver.sign()
    (entry,) = (
        record for record in approver.entries() if record.event == JournalEvent.TOKEN_SIGNED
    )
    assert entry.facts["network"] == noted
    interfaces = {(): "none detected", None: "not known"}.get(airgap.up)
    assert entry.facts["connected_interfaces"] == (interfaces or ", ".join(airgap.up))
