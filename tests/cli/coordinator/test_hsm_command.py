# SPDX-License-Identifier: Apache-2.0
"""Tests that ``hsm check`` reports on each step and changes nothing."""

import re
import shlex
import sys
from collections.abc import Mapping
from functools import partial
from typing import cast

import pytest

from approver_gui import dependencies
from approver_gui.cli.coordinator import hsm_command
from approver_gui.cli.coordinator.hsm_command import CheckStep, check
from approver_gui.cli.signals import SignalHandler
from approver_gui.errors import (
    ApproverError,
    HsmRefusedError,
    HsmSessionLostError,
    HsmUnreachableError,
    UnexpectedAnswerError,
)
from approver_gui.hsm.answers import HsmInfo, User
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.hsm.requests import DescribeHsms, ListQuorumValues, ListUsers
from approver_gui.hsm.tool_host import TimeLimits
from approver_gui.text import say
from tests.cli.codes import CLUSTER, DONE, FILE, USAGE
from tests.cli.console import ROOT, run_directly
from tests.hsm.embedded.owned import owned_cluster
from tests.keys.stand_ins import Clock

ONE_HSM = HsmInfo("Marvell", "LS2", "5.0", "2 [FIPS mode]")
ANSWERS: dict[type[object], object] = {
    DescribeHsms: (ONE_HSM, ONE_HSM),
    ListUsers: (
        User("admin", "admin", False, False, ("token-sign",), "full"),
        User("user1", "crypto-user", False, False, (), "full"),
    ),
    ListQuorumValues: (("user", 1), ("quorum", 2)),
}
STEPS = ["start", "hsm-info", "user-list", "quorum-values", "timeouts", "quit"]
GOOD = dict.fromkeys(STEPS, "good")


class ScriptedHsm:
    """A fake session that returns or raises the configured responses."""

    def __init__(self, changed: Mapping[type[object], object] | None = None) -> None:
        self._answers = {**ANSWERS, **(changed or {})}
        self.asked: list[object] = []
        self.is_closed = False

    def ask(self, request):
        self.asked.append(request)
        answer = self._answers[type(request)]
        if isinstance(answer, ApproverError):
            raise answer
        return answer

    def abort(self) -> None:
        raise AssertionError("nobody aborts a check")

    def close(self) -> None:
        self.is_closed = True


def failing(kind: type[ApproverError], **more: str) -> ApproverError:
    return kind(say("It went wrong"), say("These are the facts."), say("Do this."), **more)


def verdicts(steps: tuple[CheckStep, ...]) -> dict[str, str]:
    return {step.step_id: step.verdict for step in steps}


def test_check_passes_all_steps_with_read_only_requests():
    hsm, reported = ScriptedHsm(), list[CheckStep]()
    steps = check(hsm, reported.append)
    assert tuple(reported) == steps
    assert verdicts(steps) == GOOD
    assert [step.message for step in steps[1:5]] == [
        "hsm-info: 2 HSMs (Marvell LS2, 2 [FIPS mode])",
        "user-list: 2 users, 1 with a quorum key",
        "quorum-values: user 1, quorum 2",
        "timeouts: 600 s, timed by this computer (assumed, not queried)",
    ]
    assert hsm.is_closed
    assert hsm.asked == [DescribeHsms(), ListUsers(), ListQuorumValues()]
    assert not any(cast("DescribeHsms", request).changes for request in hsm.asked)


LOGIN = failing(HsmRefusedError, sentence="Login \x1b[1mis required")
REST = dict.fromkeys(("quorum-values", "timeouts"), "left out")


@pytest.mark.parametrize(
    ("changed", "verdict_changes"),
    [
        (
            {DescribeHsms: failing(HsmUnreachableError)},
            {"start": "wrong", "hsm-info": "left out", "user-list": "left out", **REST},
        ),
        *(
            ({ListUsers: failing(kind)}, {"user-list": "wrong", **REST})
            for kind in (UnexpectedAnswerError, HsmSessionLostError, HsmUnreachableError)
        ),
        (
            {DescribeHsms: LOGIN},
            {"hsm-info": "refused"},
        ),
        (
            {ListUsers: LOGIN, ListQuorumValues: LOGIN},
            {"user-list": "wrong", "quorum-values": "wrong"},
        ),
    ],
)
def test_remaining_steps_are_skipped_after_a_broken_session_but_not_after_a_refusal(
    changed, verdict_changes
):
    hsm = ScriptedHsm(changed)
    is_broken = "left out" in verdict_changes.values()
    expected = {**GOOD, **verdict_changes}
    if is_broken:
        del expected["quit"]
    assert verdicts(check(hsm, lambda _: None)) == expected
    assert len(hsm.asked) == (1 if "start" in verdict_changes else 2 if is_broken else 3)
    assert hsm.is_closed


def test_cluster_responses_are_escaped_and_truncated():
    kinds = tuple(HsmInfo("v\x07", f"m{number}", "s", "f") for number in range(20))
    torn = User("a", "admin", None, False, (), "inconsistent")
    answers = {DescribeHsms: kinds, ListUsers: (torn,), ListQuorumValues: ()}
    hsm = ScriptedHsm(answers)
    lines = [step.message for step in check(hsm, lambda _: None)]
    assert lines[1].startswith("hsm-info: 20 HSMs (v\\u{7} m0, f, ")
    assert lines[1].endswith(" and 12 more)")
    assert lines[2] == "user-list: 1 user, 0 with a quorum key, 1 inconsistent across HSMs"
    assert lines[3] == "quorum-values: none"
    assert lines[4].startswith("timeouts: 600 s, timed by this computer")
    refused = check(ScriptedHsm({DescribeHsms: LOGIN}), lambda _: None)[1]
    assert refused.message == "hsm-info: requires a login: Login \\u{1b}[1mis required"


@pytest.fixture
def state(tmp_path):
    path = tmp_path / "a 'rehearsal'.cluster"
    owned_cluster(path)
    return path


@pytest.mark.long
def test_embedded_cluster_passes_check_and_is_unchanged(console, state, tmp_path):
    before, out = console.run("cluster", "log", "--state", state).out, tmp_path / "transcript"
    ended = console.run("hsm", "check", "--state", state, "--out", out)
    assert (ended.code, ended.err) == (DONE, "")
    assert ended.out.startswith(f"{WHAT_IT_IS}\n")
    assert ended.out.count("  good  ") == len(STEPS)
    assert all(text in ended.out for text in ("All responses were recognised.", str(out)))
    transcript = out.read_text()
    assert all(text in transcript for text in ("> cluster hsm-info\n", '"serial-number"'))
    assert out.stat().st_mode & 0o077 == 0
    assert console.run("cluster", "log", "--state", state).out == before


@pytest.mark.long
def test_json_lists_every_step_and_progress_goes_to_stderr(state):
    patience = TimeLimits(sign_s=0.001)
    ended = checked("--state", state, "--json", "--cluster-id", "c", limits=patience)
    assert (ended.json["what"], ended.json["understood"]) == (WHAT_IT_IS, True)
    assert [(result["id"], result["error"]) for result in ended.json["steps"]] == [
        (step, None) for step in STEPS
    ]
    assert re.match(
        r"Waiting for the cluster, \d+ s so far: starting cloudhsm-cli\n", ended.err
    )


def test_missing_cloudhsm_cli_is_reported_with_hint(console, tmp_path):
    absent = ("hsm", "check", "--tool", tmp_path / "absent")
    ended, as_json = console.run(*absent), console.run(*absent, "--json")
    assert (ended.code, as_json.code) == (CLUSTER, CLUSTER)
    assert f"The program {tmp_path / 'absent'} was not found." in ended.out
    assert all(
        text in ended.out for text in ("  left out", "run the command again with --out FILE")
    )
    assert (as_json.json["understood"], as_json.json["what"]) == (False, "cloudhsm-cli")
    assert "absent" in as_json.json["steps"][0]["error"]["detail"]


@pytest.mark.long
def test_command_timeout_option_limits_wait(console, state):
    console.run("cluster", "fault", "hang", "--state", state)
    ended = console.run("hsm", "check", "--state", state, "--command-timeout", 1)
    assert (ended.code, "within the time limit of 1 s" in ended.out) == (CLUSTER, True)


def a_tool(folder, script: str) -> str:
    path = folder / "tool"
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o700)
    return str(path)


SHORT_LIMITS = TimeLimits(5.0, command_s=0.5, prompt_s=0.5, echo_s=0.5, goodbye_s=0.5)


def checked(*args, limits=SHORT_LIMITS):
    run = partial(
        hsm_command.run,
        limits=limits,
        clock=Clock(),
        stops=SignalHandler(),
        parse_connection=dependencies.connection,
        open_hsm=dependencies.open_hsm,
    )
    return run_directly(run, "hsm", "check", *args)


def test_unexpected_response_fails_only_its_own_step(tmp_path):
    out, answer = tmp_path / "transcript", '{"error_code": 0, "data": 5}'
    script = f"printf 'aws-cloudhsm > '; read line; printf '{answer}\\naws-cloudhsm > '; cat"
    ended = checked("--tool", a_tool(tmp_path, script), "--out", out)
    assert (ended.code, out.exists()) == (CLUSTER, True)
    assert "  wrong           hsm-info: " in ended.out
    assert ended.out.count("  wrong  ") == 1
    assert "Not all responses were recognised." in ended.out


@pytest.mark.long
@pytest.mark.parametrize("version", ["5.16.1", "5.16.10", ""])
def test_cloudhsm_cli_version_is_reported_with_a_caution_only_for_5_16_1(
    console, state, tmp_path, version
):
    embedded = shlex.join(
        [sys.executable, "-m", "approver_gui.hsm.embedded", "--state", str(state)]
    )
    script = f"""[ "$1" = --version ] && echo 'cloudhsm-cli {version}' && exit
PYTHONPATH={shlex.quote(str(ROOT))} exec {embedded} "$@"
"""
    ended = console.run("hsm", "check", "--tool", a_tool(tmp_path, script))
    assert ended.code == DONE
    assert (f"version: cloudhsm-cli {version}" in ended.out) is bool(version)
    assert ("Caution" in ended.out) is (version == "5.16.1")


def test_prefix_is_prepended_to_cloudhsm_cli_command(tmp_path):
    seen = tmp_path / "seen"
    prefix = a_tool(tmp_path, f"""printf '%s ' "$@" > '{seen}'; exit 1""")
    checked("--prefix", f"{prefix} 'a b' -n", "--tool", "/far/cloudhsm-cli")
    assert seen.read_text() == "a b -n /far/cloudhsm-cli interactive "


def test_invalid_options_are_refused_before_check_starts(console, token_file, state, tmp_path):
    before, absent = token_file.read_bytes(), tmp_path / "absent"
    for code, *options in (
        (USAGE, "--state", absent),
        (USAGE, "--state", state, "--prefix", "x"),
        (FILE, "--tool", absent, "--out", token_file),
    ):
        ended = console.run("hsm", "check", *options)
        assert (ended.code, ended.out) == (code, "")
    assert not absent.exists()
    assert token_file.read_bytes() == before
