# SPDX-License-Identifier: Apache-2.0
"""Tests for the executor's client, against shell scripts that play the executor."""

import json
import shlex
from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmSessionLostError,
    HsmUnreachableError,
)
from approver_gui.hsm import requests
from approver_gui.hsm.answers import ExecutorUser, Signature
from approver_gui.hsm.executor_protocol import FORMAT, MAX_PAYLOAD_BYTES, read_request
from approver_gui.hsm.executor_session import ExecutorSession, ssh_command
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.tool_host import TimeLimits
from approver_gui.hsm.transcript import Transcript
from approver_gui.hsm.types import Hash, KeyFilter, Mechanism, Role, Service, TokenScope
from approver_gui.signing.messages import Secret

KEY = KeyFilter(reference="0x220e")
EVIDENCE = requests.SignEvidence(b"sheet", b"payload")
SIGN = requests.Sign(
    Mechanism.ECDSA, Hash.SHA256, KEY, b"data", approval=b"token", evidence=EVIDENCE
)
SIGNED = {"answer": {"key_reference": "0x220e", "signature": "c2ln"}}
QUICK = TimeLimits(start_s=0.3, command_s=0.3, goodbye_s=0.3)
SILENT = "cat > /dev/null"


def prints(value) -> str:
    return f"printf '%s\\n' {shlex.quote(json.dumps(value))}"


GREET = prints({"format": FORMAT, "username": "owner", "is_embedded": False})
READ = "read -r line"
FEATURES = f"{READ}; " + prints({"answer": {"cluster_name": "Production"}})


def failure(kind, code="", text="Because.") -> str:
    return prints({"error": {"kind": kind, "code": code, "text": text}})


def translatable(kind) -> str:
    message = {"template": "No {count}.", "values": {"count": 2}}
    return prints({"error": {"kind": kind, "code": "E2", "text": "No 2.", "message": message}})


def session(*script, limits=None, **more):
    return closing(ExecutorSession(("sh", "-c", "; ".join(script)), limits, **more))


def log_in(hsm, name="owner", role=Role.CRYPTO_USER):
    return hsm.ask(requests.LogIn(name, role, Secret("not to be sent")))


@pytest.mark.parametrize("name", ["owner", "OWNER", ""])
def test_login_sends_only_the_request_for_features(tmp_path, name):
    with session(GREET, FEATURES, f'(echo "$line"; cat) > {tmp_path}/sent') as hsm:
        assert log_in(hsm, name) == ExecutorUser("owner", "crypto-user", "Production")
    assert (tmp_path / "sent").read_bytes() == b'{"ask": "features"}\n'


@pytest.mark.parametrize("asked", [requests.LogIn("", Role.CRYPTO_USER, Secret("")), SIGN])
def test_executor_of_version_0_3_0_is_refused_with_advice_to_update_it(tmp_path, asked):
    script = (GREET, READ, failure("refused", "E1"), f'(echo "$line"; cat) > {tmp_path}/sent')
    with session(*script) as hsm:
        with pytest.raises(HsmUnreachableError, match=r"version 0\.3\.0") as caught:
            hsm.ask(asked)
        with pytest.raises(HsmSessionLostError):
            hsm.ask(SIGN)
    assert "update Approver GUI on the executor's host" in str(caught.value.hint)
    assert (tmp_path / "sent").read_bytes() == b'{"ask": "features"}\n'


@pytest.mark.parametrize(
    ("asked", "sent", "answer", "expected"),
    [
        (
            requests.SendRejection(b"no", b"sheet", "0x1 ab cd"),
            {"ask": "reject", "sheet": "c2hlZXQ=", "rejections": ["bm8="]},
            False,
            False,
        ),
        (requests.ListRejections("0x1 ab cd"), {"ask": "rejections"}, ["bm8="], (b"no",)),
    ],
)
def test_requests_about_rejections_are_forwarded(tmp_path, asked, sent, answer, expected):
    with session(
        GREET, FEATURES, f"head -n 1 > {tmp_path}/sent", prints({"answer": answer})
    ) as hsm:
        assert hsm.ask(asked) == expected
    assert json.loads((tmp_path / "sent").read_bytes()) == sent | {"scope": "0x1 ab cd"}


def test_signature_that_was_not_recorded_has_the_executors_warning():
    warning = {"kind": "unknown", "code": "", "text": "The disk is full."}
    with session(GREET, FEATURES, READ, prints(SIGNED | {"warning": warning})) as hsm:
        answer = hsm.ask(SIGN)
    assert (answer.signature, str(answer.warning)) == (b"sig", "The disk is full.")


@pytest.mark.parametrize(
    ("script", "error"),
    [
        ([translatable("lost")], HsmUnreachableError),
        ([GREET, FEATURES, READ, translatable("lost")], HsmSessionLostError),
        ([GREET, FEATURES, READ, translatable("refused")], HsmRefusedError),
    ],
)
def test_failure_can_be_translated(script, error):
    with session(*script) as hsm, pytest.raises(error) as caught:
        hsm.ask(SIGN)
    assert "Nein 2." in caught.value.detail.render(lambda text: text.replace("No {", "Nein {"))


@pytest.mark.parametrize(("name", "role"), [("other", Role.CRYPTO_USER), ("owner", Role.ADMIN)])
def test_login_as_another_user_names_the_executors_user(name, role):
    with session(GREET, FEATURES, SILENT) as hsm, pytest.raises(HsmRefusedError) as caught:
        log_in(hsm, name, role)
    assert caught.value.code == "E1"
    assert "only as the crypto user owner" in str(caught.value)


@pytest.mark.parametrize(
    ("asked", "code"),
    [
        (requests.GenerateToken(Service.KEY_MANAGEMENT, KEY), "E1"),
        (requests.GenerateToken(Service.USER), "E1"),
        (requests.ShareKey(KEY, "user1", b"token"), "E1"),
        (requests.ChangePassword("owner", Role.CRYPTO_USER, Secret("new password")), "E1"),
        (requests.DeleteTokens(TokenScope.ALL), "E1"),
        (requests.DeleteKey(KEY), "E1"),
        (requests.ListKeys(KeyFilter(label="release-key")), "E1"),
        (replace(SIGN, evidence=None), "E1"),
        (replace(SIGN, approval=None), "E2"),
    ],
)
def test_request_without_a_message_is_refused_locally(tmp_path, asked, code):
    with session(GREET, FEATURES, f"cat > {tmp_path}/sent") as hsm:
        with pytest.raises(HsmRefusedError) as caught:
            hsm.ask(asked)
        assert log_in(hsm).username == "owner"
    assert caught.value.code == code
    assert (tmp_path / "sent").read_bytes() == b""


@pytest.mark.long
def test_sign_sends_the_evidence_but_no_key_mechanism_or_data(tmp_path):
    payload = bytes(MAX_PAYLOAD_BYTES)
    evidence = requests.SignEvidence(b"sheet", payload, (b"no",) * 17)
    with session(GREET, FEATURES, f"head -n 1 > {tmp_path}/sent", prints(SIGNED)) as hsm:
        assert hsm.ask(replace(SIGN, evidence=evidence)) == Signature("0x220e", b"sig")
    line = (tmp_path / "sent").read_bytes()
    assert json.loads(line).keys() == {"ask", "token", "sheet", "payload", "rejections"}
    sent = read_request(line)
    assert (sent.token, sent.sheet, sent.payload) == (b"token", b"sheet", payload)
    assert sent.rejections == (b"no",) * 16


def test_output_of_login_scripts_before_the_greeting_is_skipped():
    with session("echo Welcome", "printf 'no line ending'", GREET, FEATURES) as hsm:
        assert log_in(hsm).username == "owner"


def test_login_shell_receives_nothing_and_error_names_authorized_keys(tmp_path):
    (tmp_path / "sent").touch()  # On a busy computer, the shell may be stopped before it runs.
    with (
        session(f"cat > {tmp_path}/sent", limits=QUICK) as hsm,
        pytest.raises(
            HsmUnreachableError, match=r"within the time limit.*slow.*authorized_keys"
        ),
    ):
        hsm.ask(requests.ListUsers())
    assert (tmp_path / "sent").read_bytes() == b""


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("echo 'Permission denied (publickey).' >&2; exit 255", "The server refused the login"),
        (
            "echo 'approver-gui: not found' >&2; exit 127",
            "No executor.*approver-gui: not found",
        ),
        (failure("lost", "E2", "Not installed."), "The executor cannot start: Not installed."),
        ("yes", "too much output"),
        (GREET.replace("executor/1", "executor/2"), "executor/2"),
    ],
)
def test_missing_greeting_is_explained(script, expected):
    with session(script) as hsm:
        with pytest.raises(HsmUnreachableError, match=expected):
            hsm.ask(requests.ListUsers())
        with pytest.raises(HsmSessionLostError):
            hsm.ask(requests.ListUsers())


def test_missing_ssh_is_explained(tmp_path):
    with (
        closing(ExecutorSession([str(tmp_path / "ssh")])) as hsm,
        pytest.raises(HsmUnreachableError, match="OpenSSH is missing"),
    ):
        hsm.ask(requests.ListUsers())


@pytest.mark.parametrize(
    ("code", "hint"),
    [
        ("E5", "valid until its session ends"),
        (Refusal.TOO_FEW, str(Refusal.TOO_FEW.advice)),
        ("new", "journal"),
    ],
)
def test_refusal_keeps_the_session_open(code, hint):
    script = (
        GREET,
        FEATURES,
        READ,
        failure("refused", code, "No\x1b[2J {way}."),
        READ,
        prints(SIGNED),
    )
    with session(*script) as hsm:
        with pytest.raises(HsmRefusedError) as caught:
            hsm.ask(SIGN)
        assert hsm.ask(SIGN).signature == b"sig"
    assert caught.value.code == code
    assert hint in str(caught.value.hint)
    assert "{way}" in str(caught.value)
    assert "\x1b" not in str(caught.value)


BREAKS = ["true", SILENT, "echo nonsense", prints({"answer": 1}), failure("unknown"), "yes"]


@pytest.mark.parametrize("script", [*BREAKS, "printf '{\"answer\": '", "cat /dev/zero"])
def test_outcome_is_unknown_if_sign_gets_no_usable_response(script):
    with session(GREET, FEATURES, READ, script, limits=replace(QUICK, start_s=60)) as hsm:
        with pytest.raises(HsmOutcomeUnknownError, match="stores a receipt"):
            hsm.ask(SIGN)
        with pytest.raises(HsmSessionLostError):
            hsm.ask(SIGN)


@pytest.mark.parametrize("script", BREAKS)
def test_session_is_lost_if_a_query_gets_no_usable_response(script):
    with (
        session(GREET, FEATURES, READ, script, limits=replace(QUICK, start_s=60)) as hsm,
        pytest.raises(HsmSessionLostError),
    ):
        hsm.ask(requests.GenerateToken(Service.KEY_USAGE, KEY))


def test_outcome_is_known_if_the_executor_reports_that_it_did_not_sign():
    with (
        session(GREET, FEATURES, READ, failure("lost", text="The journal is full.")) as hsm,
        pytest.raises(HsmSessionLostError, match="The journal is full"),
    ):
        hsm.ask(SIGN)


def test_outcome_is_known_if_sign_was_not_sent_completely():
    large = replace(SIGN, evidence=requests.SignEvidence(b"sheet", bytes(MAX_PAYLOAD_BYTES)))
    with (
        session(GREET, FEATURES, "head -c 10 > /dev/null") as hsm,
        pytest.raises(HsmSessionLostError),
    ):
        hsm.ask(large)


def test_abort_during_a_slow_response_ends_the_wait():
    remarks = []

    def abort(message):
        remarks.append(str(message))
        hsm.abort()

    with session(GREET, FEATURES, SILENT) as hsm:
        log_in(hsm)
        hsm.abort()
        with pytest.raises(HsmSessionLostError, match="aborted"):
            hsm.ask(SIGN)
    with (
        session(SILENT, limits=TimeLimits(sign_s=0.05), remark=abort) as hsm,
        pytest.raises(HsmSessionLostError, match="aborted"),
    ):
        hsm.ask(SIGN)
    assert remarks == ["Waiting for the executor, 0 s so far."]


def test_transcript_has_the_signature_but_not_the_payload_or_a_password():
    transcript = Transcript()
    with session(GREET, FEATURES, READ, prints(SIGNED), transcript=transcript) as hsm:
        log_in(hsm)
        hsm.ask(SIGN)
    assert "c2ln" in transcript.text()
    assert "cGF5bG9hZA" not in transcript.text()
    assert "not to be sent" not in transcript.text()


def test_ssh_command_requests_no_terminal_command_or_shared_connection():
    command = ssh_command("executor@host")
    assert command[-3:] == ("-T", "--", "executor@host")
    assert {"BatchMode=yes", "ControlPath=none", "ForwardAgent=no"} <= set(command)
