# SPDX-License-Identifier: Apache-2.0
"""Tests for parsing connections and building their cloudhsm-cli commands."""

from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError, HsmRefusedError, HsmSessionLostError
from approver_gui.features.setup.host import host_of
from approver_gui.flows.cluster.cluster_connection import (
    TOOL,
    Connection,
    Embedded,
    Local,
    OverSsh,
    ViaExecutor,
    embedded,
    is_mfa_wanted,
    local,
    over_ssh,
    parse,
    parse_connection,
    require_existing,
    to_text,
    tool,
)
from approver_gui.text import say

CONNECTIONS: dict[str, Connection] = {
    "embedded:/var/lib/a b.cluster": Embedded(Path("/var/lib/a b.cluster")),
    "executor:signer@vault": ViaExecutor("signer@vault"),
    "executor:home=/srv/an executor": ViaExecutor(home=Path("/srv/an executor")),
    "local:": Local(),
    "local:cluster=cluster-abc234": Local(cluster_id="cluster-abc234"),
    "local:'tool=/opt/my tool'": Local(tool="/opt/my tool"),
    "ssh:custodian@bastion": OverSsh(("ssh", "custodian@bastion")),
    "ssh:-p 2222 bastion tool=/opt/cli cluster=c1": OverSsh(
        ("ssh", "-p", "2222", "bastion"), "/opt/cli", "c1"
    ),
}


@pytest.mark.parametrize(("text", "connection"), CONNECTIONS.items())
def test_connection_survives_parse_and_to_text(text, connection):
    assert parse(text) == connection
    assert parse(to_text(connection)) == connection


@pytest.mark.parametrize(
    "text",
    [
        *("", "embedded", "embedded:", "embedded: ", "embedded:a\0b", "telnet:host"),
        *("ssh:", "ssh:-v", "ssh:'host", "local:host", "local:tool=", "local:cluster=-x"),
        *("ssh:host cluster=a_b", "executor:", "executor:home=", "executor:-oProxyCommand=x"),
        "executor:host true",
    ],
)
def test_invalid_connection_text_is_refused(text):
    with pytest.raises(
        ValueError,
        match=r"must start with|no f|required|is missing|a cluster ID|closing|a single ssh",
    ):
        parse(text)


def test_user_supplied_ssh_connection_takes_one_destination_and_no_options():
    for after in (
        *("-p 2222 bastion", "-oProxyCommand=touch bastion", "bastion other", "'a host'"),
        *("\\-v", "a\tb", "'a\x1bb'", "bastion -v tool=/opt/cli"),
    ):
        with pytest.raises(
            ValueError, match=r"single ssh destination|destination .* is required"
        ):
            parse_connection(f"ssh:{after}")
    for text in ("ssh:ssh://me@bastion:2222", "ssh:bastion tool=/opt/cli"):
        assert parse_connection(text) == parse(text)
    assert over_ssh("ssh bastion", TOOL, "") == over_ssh(" bastion ", TOOL, " ")


def test_command_is_built_for_local_ssh_and_embedded_connections():
    assert tool(local("/opt/cli", "c1")).command == ("/opt/cli",)
    assert tool(local("/opt/cli", "c1")).cluster_id == "c1"
    far = tool(over_ssh("-v bastion", "/opt/cli", ""))
    assert (far.prefix, far.command) == (("ssh", "-v", "bastion"), ("/opt/cli",))
    command = tool(embedded("a.cluster")).command
    assert command[-2:] == ("--state", str(Path.cwd() / "a.cluster"))
    assert "approver_gui.hsm.embedded" in " ".join(command)


def test_each_connection_type_has_its_own_host():
    assert host_of(Embedded(Path("/a.hsm"))).certificate_path == "/a.hsm.customerCA.crt"
    here = host_of(Local("/srv/hsm/bin/cloudhsm-cli"), ("sudo", "-n"))
    assert here.certificate_path == "/srv/hsm/etc/customerCA.crt"
    remote = host_of(OverSsh(("ssh", "custodian@bastion")))
    assert "custodian@bastion" in str(remote.plan(b"x", "").where)


def test_embedded_connection_requires_existing_cluster_file(tmp_path):
    path = tmp_path / "a.cluster"
    with pytest.raises(FileAccessError) as caught:
        require_existing(Embedded(path))
    assert str(path) in str(caught.value.detail)
    path.touch()
    require_existing(Embedded(path))
    require_existing(Local())


def test_mfa_required_error_is_distinguished_from_other_login_errors():
    messages = say("No."), say("No."), say("No.")
    assert is_mfa_wanted(HsmRefusedError(*messages, code="mfa-needed"))
    assert not is_mfa_wanted(HsmRefusedError(*messages, code="wrong-password"))
    assert not is_mfa_wanted(HsmSessionLostError(*messages))
