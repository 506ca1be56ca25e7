# SPDX-License-Identifier: Apache-2.0
"""Tests for an executor's session: its start and end, check E1, and the driver's faults."""

import json
from contextlib import closing, contextmanager

import pytest

from approver_gui import dependencies
from approver_gui.errors import FileAccessError, HsmRefusedError, JournalError
from approver_gui.features.executor.folder import (
    CONFIG,
    PASSWORD,
    ExecutorConfig,
    ExecutorRefusalError,
    require_admin_quorum,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.cluster.cluster_state import ClusterState, KeyName
from approver_gui.hsm import executor_protocol as protocol
from approver_gui.hsm import requests
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.executor_protocol import FailureKind, Greeting
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent, examine
from tests.features.executor.harness import now
from tests.features.executor.served import (
    LABEL,
    OWNER,
    PAYLOAD,
    USERS,
    ServedExecutor,
    ServedSession,
)
from tests.flows.cluster_harness import fail_before, hsm_refusal
from tests.hsm.embedded.memory import SERIALS
from tests.hsm.harness import password

pytestmark = pytest.mark.linux_only("the executor requires Linux")


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


@pytest.fixture
def session(host):
    return host.connect()


def failure_at_start(host, code, **arguments) -> str:
    """Assert that a new session ends instead of greeting, and return the reason."""
    session = host.connect(**arguments)
    assert (session.greeting.kind, session.greeting.code) == (FailureKind.LOST, code)
    assert session.has_ended()
    assert session.greeting.text == f"{session.error.detail} {session.error.hint}"
    assert all(connection.is_closed for connection in host.connections)
    return session.greeting.text


def test_session_greets_and_ends_its_tokens_when_the_input_ends(host, session):
    assert session.greeting == Greeting("approver-gui/executor/1", OWNER, is_embedded=False)
    session.propose()
    assert len(host.cluster.state.tokens) == 1
    session.close()
    assert (session.error, session.has_ended(), host.cluster.state.tokens) == (None, True, {})
    for event in (JournalEvent.SESSION_OPENED, JournalEvent.SESSION_CLOSED):
        assert host.last(event).text("coordinator") == "carol"
    assert password(OWNER).reveal() not in host.journal.path.read_bytes()


def test_greeting_waits_only_for_the_login_and_keys_are_listed_once(host, session):
    assert [type(request) for request in host.asked] == [requests.LogIn]
    session.ask("features")
    assert not host.sent(requests.ListKeys)
    session.ask("keys")
    assert session.ask("public-key", host.key()) == host.public_pem()
    assert len(host.sent(requests.ListKeys)) == 1


def test_queries_are_answered_without_journal_entries(host, session):
    key = host.key()
    session.propose()
    count = len(host.entries())
    assert tuple(hsm.serial_number for hsm in session.ask("hsms")) == SERIALS
    assert {user.username for user in session.ask("users")} > set(USERS)
    assert dict(session.ask("quorum-values"))["user"] == 2
    assert [token.username for token in session.ask("tokens")] == [OWNER]
    assert [listed.reference for listed in session.ask("keys", key).keys] == [key.reference]
    assert session.ask("public-key", key) == host.public_pem()
    assert len(host.entries()) == count


def test_key_created_during_session_can_be_used_after_listing_all_keys(host, session):
    host.generate("new-key")
    page = session.ask("keys")
    assert (page.total, len(page.keys), page.next_token) == (4, 4, None)
    session.sign(session.propose(label="new-key").approved())


def test_list_that_the_cluster_lacks_is_refused_without_journal_entry(host):
    host.faults = {requests.ListTokens: fail_before(hsm_refusal())}
    tokens = host.connect().ask("tokens")
    assert (tokens.kind, tokens.code) == (FailureKind.REFUSED, "full")
    assert host.event_names()[-1] == JournalEvent.SESSION_OPENED


def test_missing_public_key_is_refused_without_check_id(host, session):
    failure = session.ask("public-key", KeyName("0x1"))
    assert (failure.kind, failure.code) == (FailureKind.REFUSED, "")
    assert host.event_names()[-1] == JournalEvent.EXECUTION_REFUSED


def test_signals_are_deferred_from_signing_until_the_receipt_is_stored(host):
    seen = []

    @contextmanager
    def uninterrupted():
        signed = len(host.sent(requests.Sign))
        yield
        seen.append((signed, len(host.receipts())))

    session = host.connect(uninterrupted=uninterrupted)
    session.sign(session.propose().approved())
    assert seen[-1] == (0, 1)


# --- Features and translatable failures ---


def test_features_name_the_pinned_cluster_without_a_journal_entry(host, session):
    assert session.ask("features") == protocol.ExecutorFeatures("Production")
    assert JournalEvent.EXECUTION_REFUSED not in host.event_names()


def test_features_are_answered_even_if_the_roster_is_damaged(host, session):
    host.folder.write("roster.json", b"{")
    assert session.ask("features") == protocol.ExecutorFeatures("")


def test_refusal_is_translatable(session):
    request = session.propose().approved("user1")
    message = session.ask(request).sentence()
    assert message.template == (
        "Approvals that cover both the token and the sheet: {counted}. Needed: {needed}."
    )
    assert message.render(lambda _: "{counted} von {needed}") == "1 von 2"


def test_failure_at_the_start_is_one_translatable_line(host):
    session = host.connect(environ={"SSH_ORIGINAL_COMMAND": "ls"})
    assert session.has_ended()
    german = {"The executor runs no commands.": "Nein.", "Nothing was executed.": "Nichts."}
    message = session.greeting.sentence()
    assert message.render(lambda text: german.get(text, text)) == "Nein. (E1) Nichts."


# --- E1 ---


@pytest.mark.parametrize("ask", ["timeouts", "token", "sign"])
def test_e1_ends_session_of_version_0_3_0_with_advice_to_update_the_coordinator(host, ask):
    session = host.connect(asks_features=False)
    assert session.ask("users")
    failure = session.ask(ask, host.key() if ask == "token" else None)
    assert (failure.kind, failure.code) == (FailureKind.LOST, "E1")
    assert failure.text.endswith("Update Approver GUI on the coordinator's computer.")
    # Version 0.3.0 refuses a line with any other field, such as ``message``.
    assert json.loads(session.last_line)["error"].keys() == {"kind", "code", "text"}
    assert session.has_ended()
    assert host.sent(requests.GenerateToken) == host.sent(requests.Sign) == []
    assert host.last(JournalEvent.EXECUTION_REFUSED).text("check") == "E1"


@pytest.mark.long
@pytest.mark.parametrize(
    "ask", ["share", "Sign", "", "timeouts", "sign", "token", "public-key"]
)
def test_e1_refuses_request_that_is_not_offered_and_keeps_the_session(session, ask):
    proposal = session.propose()
    assert session.refusal("E1", ask) == "The executor does not offer this request."
    session.sign(proposal.approved())


@pytest.mark.long
@pytest.mark.parametrize(
    ("line", "problem"),
    [
        (b"\n", "Expecting value"),
        (b'{"ask": "hsms"}', "the line is incomplete"),
        (b'{"ask": "sign", "key": "0x220e"}\n', "this request has no field key."),
        (b'{"ask": "sign", "mechanism": "ecdsa"}\n', "the field mechanism is unknown."),
        (b'{"ask": "token", "key": "0x220e --filter x"}\n', "key: "),
        pytest.param(None, "longer than 32 MiB", id="too long"),
    ],
)
def test_e1_ends_session_after_invalid_message(host, session, line, problem):
    asked = len(host.asked)
    failure = session.send("hsms", line or b" " * protocol.MAX_LINE_BYTES + b"{}\n")
    assert (failure.kind, failure.code) == (FailureKind.LOST, "E1")
    assert failure.text.startswith(f"The message is invalid: {problem}")
    assert session.has_ended()
    assert isinstance(session.error, ExecutorRefusalError)
    assert session.read_limits == {protocol.MAX_LINE_BYTES + 1}
    assert (len(host.asked), host.connections[0].is_closed) == (asked, True)
    assert host.last(JournalEvent.EXECUTION_REFUSED).text("check") == "E1"


@pytest.mark.parametrize("command", ["ls", ""])
def test_e1_refuses_any_command_before_connecting(host, command):
    why = failure_at_start(host, "E1", environ={"SSH_ORIGINAL_COMMAND": command})
    assert why == "The executor runs no commands. (E1) Nothing was executed."
    entry = host.entries()[-1]
    assert (entry.event, entry.text("check")) == (JournalEvent.EXECUTION_REFUSED, "E1")
    assert (entry.text("coordinator"), host.connections) == ("carol", [])


# --- Faults at the start ---


@pytest.mark.parametrize("has_config", [False, True])
def test_e2_refuses_incomplete_installation(host, has_config):
    host.folder.save_config(ExecutorConfig("local:", OWNER, frozenset(USERS[1:])))
    if not has_config:
        (host.folder.path / CONFIG).unlink()
    assert "not complete. (E2) Run executor init" in failure_at_start(host, "E2")
    assert host.connections == []


@pytest.mark.parametrize("mode", [0o640, 0o604, 0o620, 0o700], ids=oct)
def test_e2_refuses_password_file_with_wide_mode(host, mode):
    path = host.folder.path / PASSWORD
    path.chmod(mode)
    assert f"0600. (E2) Run chmod 600 on {path}." in failure_at_start(host, "E2")
    assert (host.entries()[-1].text("check"), host.sent(requests.LogIn)) == ("E2", [])
    path.chmod(0o400)
    assert host.connect().greeting.username == OWNER


def test_password_file_may_end_with_a_line_break(host):
    host.folder.write(PASSWORD, password(OWNER).reveal() + b"\r\n")
    assert host.connect().greeting.username == OWNER


def test_password_loses_no_character_other_than_line_breaks(host):
    host.folder.write(PASSWORD, b" XX \n")
    assert host.folder.password().reveal() == b" XX "
    host.folder.write(PASSWORD, b"wordX\n")
    assert host.folder.password().reveal() == b"wordX"


def test_configuration_has_the_released_form(host):
    assert json.loads((host.folder.path / CONFIG).read_bytes()) == {
        "format": "approver-gui/executor-config/1",
        "connect": "local:",
        "username": OWNER,
        "locked": sorted(USERS),
    }


@pytest.mark.parametrize("values", [(), (("user", 1),)])
def test_admin_quorum_must_be_known_and_at_least_two(values):
    with pytest.raises(ExecutorRefusalError) as caught:
        require_admin_quorum(ClusterState(now(), quorum_values=values))
    assert str(caught.value.title) == "The executor refused the request"
    assert str(caught.value.hint).endswith("to at least 2.")


@pytest.mark.parametrize("name", [CONFIG, PASSWORD])
def test_unreadable_file_ends_the_session(host, name):
    path = host.folder.path / name
    if name == CONFIG:
        path.write_bytes(path.read_bytes().replace(b"config/1", b"config/2"))
    else:
        path.unlink()
    assert str(path) in (why := failure_at_start(host, ""))
    assert ("executor update --lock" in why) == (name == PASSWORD)
    assert isinstance(host.sessions[0].error, FileAccessError)
    assert host.event_names()[-1] == JournalEvent.SESSION_LOST


def test_missing_embedded_cluster_is_not_created(host, tmp_path):
    path = tmp_path / "gone.cluster"
    host.folder.save_config(ExecutorConfig(f"embedded:{path}", OWNER, frozenset(USERS)))
    assert str(path) in failure_at_start(host, "")
    assert host.connections == []


def test_altered_journal_ends_the_session_before_connecting(host):
    host.connect().close()
    host.journal.path.write_bytes(host.journal.path.read_bytes().replace(b"carol", b"dave", 1))
    failure_at_start(host, "")
    assert isinstance(host.sessions[-1].error, JournalError)
    assert len(host.connections) == 1


def test_unwritable_journal_ends_the_session_before_greeting(host):
    host.journal.fails_at = tuple(JournalEvent)
    failure_at_start(host, "")
    assert isinstance(host.sessions[0].error, JournalError)


# --- After executor init ---


def test_reset_password_ends_the_session_with_a_warning(executor):
    def connect():
        return closing(ServedSession(executor.folder, lambda _: executor.session(), now))

    with connect() as session:
        assert session.greeting == Greeting(protocol.FORMAT, OWNER, is_embedded=True)
    executor.reset_password(OWNER)
    with connect() as session:
        assert session.has_ended()

    error, entry = session.error, examine(executor.journal.path).entries[-1]
    assert isinstance(error, HsmRefusedError)
    assert (session.greeting.kind, session.greeting.code) == (FailureKind.LOST, error.code)
    assert f"password of {OWNER}: {error.__cause__.sentence}" in session.greeting.text
    assert "someone else may be able to use the keys" in session.greeting.text
    assert (entry.event, entry.text("refusal")) == (
        JournalEvent.SESSION_LOST,
        error.__cause__.code,
    )
    assert entry.text("sentence") == error.__cause__.sentence
    assert entry.text("why").startswith("The executor cannot log in")


@pytest.mark.long
@pytest.mark.parametrize(
    "kind", [FaultKind.DROP_BEFORE, FaultKind.DROP_AFTER, FaultKind.ERROR_AFTER]
)
def test_fault_while_signing_has_unknown_outcome_and_ends_the_token(executor, kind):
    """The driver has sent the command before each fault, so it cannot distinguish them."""

    def connect(open_hsm):
        return closing(ServedSession(executor.folder, open_hsm, now))

    with connect(dependencies.open_hsm) as session:
        key = KeyName(executor.reference, LABEL)
        pem, cluster = session.ask("public-key", key), executor.identity
        proposal = session.propose_operation(SignPayload(key, PAYLOAD), pem, cluster, now())
        executor.cluster.set_fault(Fault(kind, command="crypto sign"))
        assert session.ask(proposal.approved()).kind is FailureKind.UNKNOWN
        assert session.has_ended()
    begun, *rest = examine(executor.journal.path).entries[-3:]
    assert [entry.event for entry in rest] == [
        JournalEvent.EXECUTION_UNKNOWN,
        JournalEvent.SESSION_LOST,
    ]
    assert (begun.event, begun.text("token")) == (
        JournalEvent.EXECUTION_BEGUN,
        rest[0].text("token"),
    )

    with connect(lambda _: executor.session()) as session:
        assert session.ask(proposal.approved()).code == "E3"
        assert list(executor.folder.path.glob("*.receipt.json")) == []
        proposal = session.propose_operation(SignPayload(key, PAYLOAD), pem, cluster, now())
        session.sign(proposal.approved())


@pytest.mark.long
def test_session_starts_although_the_cluster_is_slow_to_list_keys(executor):
    executor.cluster.set_fault(slow := Fault(FaultKind.SLOW, 90, "key list"))
    with closing(dependencies.open_hsm(dependencies.connection(executor.via))) as hsm:
        assert hsm.ask(requests.LogIn(OWNER, Role.CRYPTO_USER, password(OWNER))).is_current
    assert slow in executor.cluster.status().faults
