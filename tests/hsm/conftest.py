# SPDX-License-Identifier: Apache-2.0
"""Fixtures for clusters, sessions and a local OpenSSH server."""

import tempfile
from contextlib import closing
from pathlib import Path

import pytest

from tests.hsm.embedded.in_file import FileCluster, with_quorum_key
from tests.hsm.embedded.stage import Stage
from tests.hsm.harness import activated
from tests.hsm.hostile import a_stub_session
from tests.hsm.ssh_server import SshServer, why_no_ssh


@pytest.fixture
def stage():
    return Stage()


@pytest.fixture
def active_cluster(tmp_path):
    """An activated, file-backed cluster."""
    with closing(FileCluster(tmp_path / "cluster.db")) as place:
        activated(place)
        yield place


@pytest.fixture
def quorum_cluster(active_cluster):
    return with_quorum_key(active_cluster)


@pytest.fixture
def start_stub(tmp_path):
    """Yield a factory for sessions with the misbehaving cloudhsm-cli stub.

    All of their processes are stopped when the test ends.
    """
    rigs = []

    def make(**how):
        folder = tmp_path / f"tool-{len(rigs)}"
        folder.mkdir()
        rigs.append(a_stub_session(folder, **how))
        return rigs[-1]

    yield make
    for started in rigs:
        started.hsm.abort()
        started.wait_until_ended()


@pytest.fixture
def own_temporary_folder(monkeypatch):
    """Give a test its own temporary folder, with a path short enough for sockets."""
    with tempfile.TemporaryDirectory() as folder:
        monkeypatch.setattr(tempfile, "tempdir", folder)
        monkeypatch.setenv("TMPDIR", folder)
        yield Path(folder)


@pytest.fixture(scope="session")
def ssh_server(tmp_path_factory):
    """An SSH server for the current user only, with its own keys."""
    if why := why_no_ssh():
        pytest.skip(why)
    return SshServer(tmp_path_factory.mktemp("ssh"))


@pytest.fixture(scope="session")
def terminal_server(ssh_server):
    """The SSH server, for tests that run cloudhsm-cli in a remote terminal."""
    if why := ssh_server.why_no_terminal():
        pytest.skip(why)
    return ssh_server
