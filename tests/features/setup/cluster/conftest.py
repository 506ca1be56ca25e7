# SPDX-License-Identifier: Apache-2.0
"""Cluster test fixtures, isolated from the user's credentials, region and proxy."""

import os
from datetime import UTC, datetime, timedelta

import pytest
from moto.server import ThreadedMotoServer

from tests.features.setup.cluster.authority_harness import AuthorityHarness
from tests.features.setup.cluster.aws_stand_in import plane_at, stand_in

_USER_VARIABLES = ("AWS_", "BOTO_", "HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY")


@pytest.fixture(autouse=True)
def isolate_aws_environment(monkeypatch, tmp_path):
    for name in tuple(os.environ):
        if name.upper().startswith(_USER_VARIABLES):
            monkeypatch.delenv(name)
    for name in ("AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"):
        monkeypatch.setenv(name, str(tmp_path / "no such file"))
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")


@pytest.fixture(scope="module")
def moto_url():
    server = ThreadedMotoServer(ip_address="127.0.0.1", port=0, verbose=False)
    server.start()
    host, port = server.get_host_and_port()
    yield f"http://{host}:{port}"
    server.stop()


@pytest.fixture
def aws():
    with stand_in() as server:
        yield server


@pytest.fixture
def plane(aws):
    return plane_at(aws.url)


@pytest.fixture
def ca_env(tmp_path):
    return AuthorityHarness(tmp_path)


@pytest.fixture
def present(ca_env):
    """Return a CA harness whose clock is one minute ahead of the real time.

    Certificates that openssl has just created are therefore already valid.
    """
    ca_env.clock.now = datetime.now(UTC) + timedelta(minutes=1)
    return ca_env
