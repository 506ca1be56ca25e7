# SPDX-License-Identifier: Apache-2.0
"""The ``hsm check`` command, which tests compatibility with cloudhsm-cli.

It starts a session and checks that the responses can be parsed. It sends only requests that
need no login, and changes nothing. A refusal counts as a correctly parsed response unless AWS
documents that the request works without a login.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode, error_fields, exit_code
from approver_gui.cli.rows import show_rows
from approver_gui.cli.signals import SignalHandler
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError, HsmRefusedError, HsmUnreachableError, UsageError
from approver_gui.flows.cluster.cluster_connection import (
    Connection,
    Embedded,
    ViaExecutor,
    require_existing,
    tool,
)
from approver_gui.flows.cluster.cluster_state import REGISTERED
from approver_gui.flows.cluster.support_file import save_support_file
from approver_gui.flows.user_files import require_free
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.requests import DescribeHsms, ListQuorumValues, ListUsers
from approver_gui.hsm.tool_host import TimeLimits, ToolCommandLine
from approver_gui.hsm.transcript import Transcript
from approver_gui.signing.checks import TOKEN_LIFE
from approver_gui.system import child_python, typed_path
from approver_gui.text import safe_text, say

FORMAT = "approver-gui/hsm-check/1"
GOOD = "good"
REFUSED = "refused"
WRONG = "wrong"
LEFT_OUT = "left out"
_MOST_SHOWN = 8


@dataclass(frozen=True, slots=True)
class HsmCheckOptions:
    """The options of ``hsm check``, with or without ``--probe``."""

    connect: str | None
    tool: str | None
    state: Path | None
    prefix: tuple[str, ...] | None
    cluster_id: str | None
    out: Path | None
    command_timeout: int | None
    json: bool
    probe: bool
    password_fd: int | None
    serial: str | None


@dataclass(frozen=True, slots=True)
class CheckStep:
    """The result of one step of the check."""

    step_id: str
    verdict: str  # GOOD, REFUSED (but parsed correctly), WRONG or LEFT_OUT
    message: str
    error: ApproverError | None = None


def run(
    terminal: Terminal,
    command_line: CommandLine,
    limits: TimeLimits,
    clock: Callable[[], datetime],
    stops: SignalHandler,
    *,
    parse_connection: Callable[[str], Connection],
    open_hsm: Callable[..., HsmSession],
) -> ExitCode:
    """Check the connection to a cluster.

    Returns DONE, or the exit code of the first step that failed.
    """
    options = command_line.options(HsmCheckOptions)
    if options.out:
        require_free(options.out)
    way = parse_connection(options.connect) if options.connect else None
    transcripts = [Transcript()]
    session: HsmSession
    if way:
        require_existing(way)
        session = open_hsm(way, transcripts, limits=limits, remark=terminal.remark)
    else:
        remark = lambda message: terminal.remark(str(message))  # noqa: E731
        session = CloudhsmCli(_tool(options), limits, transcripts[0], remark)
    hsm = stops.guard(session)
    is_embedded = bool(options.state) or isinstance(way, Embedded)

    def print_step(step: CheckStep) -> None:
        message = step.message
        if step.error and step.verdict != REFUSED:
            message = f"{message}\n{step.error.detail}\n{step.error.hint}"
        show_rows(terminal, [(step.verdict, message)])
        terminal.flush()

    if is_embedded and not options.json:
        terminal.show(WHAT_IT_IS)
    try:
        steps = check(hsm, (lambda _: None) if options.json else print_step)
    finally:
        hsm.close()
    is_understood = all(step.verdict != WRONG for step in steps)
    if is_understood and not (is_embedded or isinstance(way, ViaExecutor)):
        command = tool(way) if way else _tool(options)
        for step in _version_steps(CloudhsmCli(command, limits).read_version()):
            steps += (step,)
            if not options.json:
                print_step(step)
    errors = [step.error for step in steps if step.error and step.verdict == WRONG]
    if options.out:
        connection = way or (Embedded(options.state) if options.state else _tool(options))
        save_support_file(options.out, clock(), connection, errors, transcripts[0].text())
    if options.json:
        terminal.show_json(_to_json(options, steps, is_embedded=is_embedded))
    else:
        _show_end(terminal, options, is_understood=not errors)
    return exit_code(errors[0]) if errors else ExitCode.DONE


def check(hsm: HsmSession, on_step: Callable[[CheckStep], None]) -> tuple[CheckStep, ...]:
    """Run every step in a new session, close the session and return the results."""
    steps: list[CheckStep] = []

    def note(
        step_id: str, verdict: str, message: str, error: ApproverError | None = None
    ) -> None:
        steps.append(CheckStep(step_id, verdict, f"{step_id}: {message}", error))
        on_step(steps[-1])

    broken = False
    for step_id, run_step, may_be_refused in _STEPS:
        if broken:
            note(step_id, LEFT_OUT, "skipped because the session had already ended")
            continue
        try:
            message = run_step(hsm)
            error = None
        except ApproverError as caught:
            message = str(caught.title)
            error = caught
        broken = error is not None and not isinstance(error, HsmRefusedError)
        if not steps and isinstance(error, HsmUnreachableError):
            note("start", WRONG, message, error)
            note(step_id, LEFT_OUT, "skipped because no session was started")
            continue
        if not steps:
            note("start", GOOD, "cloudhsm-cli started and showed its prompt")
        if isinstance(error, HsmRefusedError) and may_be_refused:
            message = f"requires a login: {safe_text(error.sentence)}"
            note(step_id, REFUSED, message, error)
        else:
            note(step_id, WRONG if error else GOOD, message, error)
    hsm.close()
    if not broken:
        note("quit", GOOD, "the session was closed")
    return tuple(steps)


def _version_steps(version: str | None) -> tuple[CheckStep, ...]:
    """Return the step that reports the version of cloudhsm-cli, or none if it is unknown."""
    message = f"version: cloudhsm-cli {version}"
    if version == "5.16.1":  # Source: AWS CloudHSM User Guide, "Known issues"
        message += (
            "\nCaution: this version does not clear tokens after it signs a digest, as it does"
            "\nfor transactions and files over 64 KB. Install 5.16.2 or later."
        )
    return (CheckStep("version", GOOD, message),) if version else ()


def _describe_hsms(hsm: HsmSession) -> str:
    hsms = hsm.ask(DescribeHsms())
    kinds = dict.fromkeys(f"{info.vendor} {info.model}, {info.fips_state}" for info in hsms)
    return f"{len(hsms)} HSMs ({_listed(tuple(kinds))})"


def _list_users(hsm: HsmSession) -> str:
    users = hsm.ask(ListUsers())
    registered = sum(REGISTERED in user.quorum for user in users)
    inconsistent = sum(not user.is_consistent for user in users)
    counted = "1 user" if len(users) == 1 else f"{len(users)} users"
    message = f"{counted}, {registered} with a quorum key"
    return f"{message}, {inconsistent} inconsistent across HSMs" if inconsistent else message


def _list_quorum_values(hsm: HsmSession) -> str:
    return _listed(tuple(f"{name} {value}" for name, value in hsm.ask(ListQuorumValues())))


def _list_timeouts(_hsm: HsmSession) -> str:
    """Return the assumed token lifetime. Asking for it can end cloudhsm-cli."""
    return f"{int(TOKEN_LIFE.total_seconds())} s, timed by this computer (assumed, not queried)"


_STEPS: tuple[tuple[str, Callable[[HsmSession], str], bool], ...] = (
    ("hsm-info", _describe_hsms, True),
    ("user-list", _list_users, False),
    ("quorum-values", _list_quorum_values, False),
    ("timeouts", _list_timeouts, True),
)
"""Each step's ID, its function, and whether it may be refused without a login."""


def _listed(parts: tuple[str, ...]) -> str:
    more = f" and {len(parts) - _MOST_SHOWN} more" if len(parts) > _MOST_SHOWN else ""
    return (", ".join(map(safe_text, parts[:_MOST_SHOWN])) or "none") + more


# --- Starting cloudhsm-cli ---


def _tool(options: HsmCheckOptions) -> ToolCommandLine:
    if options.state is None:
        tool = options.tool
        if tool and tool.startswith("~") and not options.prefix:  # not another host's home
            tool = str(typed_path(tool))
        named = {"command": (tool,)} if tool else {}
        return ToolCommandLine(
            prefix=options.prefix or (), cluster_id=options.cluster_id, **named
        )
    if options.prefix:
        raise UsageError(
            say("Invalid combination of options"),
            say(
                "--state uses an embedded cluster on this computer, but --prefix connects to"
                " another host."
            ),
            say("Omit one of the two options."),
        )
    state = options.state.absolute()
    if not state.exists():
        raise UsageError(
            say("Embedded cluster not found"),
            say("{path} does not exist, and 'hsm check' does not create it.").format(
                path=str(state)
            ),
            say("Create the cluster first: approver-gui cluster new --state FILE"),
        )
    command = (*child_python("approver_gui.hsm.embedded"), "--state", str(state))
    return ToolCommandLine(command=command, cluster_id=options.cluster_id)


# --- Output ---


def _show_end(terminal: Terminal, options: HsmCheckOptions, *, is_understood: bool) -> None:
    subject = "All responses were" if is_understood else "Not all responses were"
    terminal.show(f"{subject} recognised. No user logged in and nothing was changed.")
    if options.out:
        path = safe_text(str(options.out))
        terminal.show(
            f"Saved the transcript to {path}. It contains user and HSM names, but no secrets."
        )
    elif not is_understood:
        terminal.show(
            "To save a transcript for support, run the command again with --out FILE."
        )


def _to_json(
    options: HsmCheckOptions, steps: tuple[CheckStep, ...], *, is_embedded: bool
) -> dict[str, object]:
    return {
        "format": FORMAT,
        "what": WHAT_IT_IS if is_embedded else "cloudhsm-cli",
        "understood": all(step.verdict != WRONG for step in steps),
        "transcript": str(options.out) if options.out else None,
        "steps": [
            {
                "id": step.step_id,
                "verdict": step.verdict,
                "words": step.message,
                "error": step.error and error_fields(step.error),
            }
            for step in steps
        ],
    }
