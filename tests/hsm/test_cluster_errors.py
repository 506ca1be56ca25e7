# SPDX-License-Identifier: Apache-2.0
"""Tests for ambiguous errors and connection failures.

They run the driver against the embedded cluster.
"""

from contextlib import closing

import pytest

from approver_gui.errors import HsmOutcomeUnknownError, HsmRefusedError, HsmUnreachableError
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import Activate, CreateUser, GenerateToken, ListUsers
from approver_gui.hsm.tool_host import ToolCommandLine
from approver_gui.hsm.types import Role, Service
from tests.hsm.embedded_child import ChildCluster
from tests.hsm.harness import activated, as_admin, password
from tests.hsm.hostile import LONG_TIMEOUTS, a_program

pytestmark = pytest.mark.long


@pytest.fixture
def cluster(tmp_path):
    with closing(ChildCluster(tmp_path / "cluster.db")) as cluster:
        yield cluster


def test_change_that_took_effect_despite_an_error_has_an_unknown_outcome(cluster):
    activated(cluster)
    cluster.set_fault(Fault(FaultKind.ERROR_AFTER, command="user create"))
    with pytest.raises(HsmOutcomeUnknownError) as caught:
        as_admin(cluster).ask(CreateUser("dora", Role.CRYPTO_USER, password("dora")))
    assert "Internal error on one HSM" in str(caught.value.detail)
    assert "list of users" in str(caught.value.hint)
    assert "dora" in [user.username for user in cluster.session().ask(ListUsers())]


@pytest.mark.parametrize("command", [ListUsers(), GenerateToken(Service.REGISTRATION)])
def test_unknown_error_is_a_refusal_if_the_command_has_no_lasting_effect(cluster, command):
    activated(cluster)
    session = as_admin(cluster)
    cluster.set_fault(Fault(FaultKind.ERROR_AFTER))
    with pytest.raises(HsmRefusedError):
        session.ask(command)
    assert session.ask(ListUsers())


def test_change_fails_as_unreachable_if_the_security_group_is_missing(cluster):
    cluster.set_fault(Fault(FaultKind.NO_SECURITY_GROUP))
    with pytest.raises(HsmUnreachableError, match="security group"):
        cluster.session().ask(Activate(password("admin")))


PROMPT = "printf 'aws-cloudhsm > '; read -r line"
JSON = """printf '{\\n  "error_code": 1,\\n  "data": "%s"\\n}\\n' "$text\""""


@pytest.mark.parametrize(
    ("text", "cause"),
    [("Failed to initialize hsm1 context", "security group"), ("HSM is disconnected", "mTLS")],
)
@pytest.mark.parametrize(
    "script",
    [
        'echo "Error: $text"',
        JSON,
        f"{JSON}; {PROMPT}",
        f"{PROMPT}; {JSON}; {PROMPT}",
        f'{PROMPT}; echo "Connecting..."; echo "Error: $text"; {PROMPT}',
        f'{PROMPT}; echo "Error: $text"',
    ],
    ids=["text", "json", "json-prompt", "json-response", "text-response", "text-exit"],
)
def test_connection_failure_is_recognised_in_any_form(tmp_path, script, text, cause):
    program = a_program(tmp_path, f"text='{text}'; {script}", "cloudhsm-cli")
    with pytest.raises(HsmUnreachableError) as caught:
        CloudhsmCli(ToolCommandLine((program,)), LONG_TIMEOUTS).ask(ListUsers())
    assert text in str(caught.value.detail)
    assert cause in str(caught.value.detail)
    assert "configure-cli" in str(caught.value.hint)
