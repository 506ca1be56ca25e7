# SPDX-License-Identifier: Apache-2.0
"""Exit codes and error output of the commands.

Errors with the same remedy share an exit code. With ``--json``, a failed command also prints
one JSON object.
"""

import traceback
from collections.abc import Mapping, Sequence
from enum import IntEnum

from approver_gui import errors
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError, KeyStoreError, UsageError, exception_chain


class ExitCode(IntEnum):
    """The exit codes of the process."""

    DONE = 0
    BUG = 1
    USAGE = 2
    REFUSED = 3
    LOCKED = 4
    FILE = 5
    TOO_FEW = 6
    """Approvals are still missing; nothing was written."""
    CLUSTER = 7
    OUTCOME_UNKNOWN = 8
    HUNG_UP = 129
    INTERRUPTED = 130
    """Stopped by Ctrl-C. Like 129 and 143, this follows the shell convention for signals."""
    TERMINATED = 143
    NOBODY_READS = 141
    """The output pipe was closed by its reader. Shells use this code for SIGPIPE."""


_CODES: tuple[tuple[type[ApproverError], ExitCode], ...] = (
    (UsageError, ExitCode.USAGE),
    (errors.NotInstalledError, ExitCode.USAGE),
    (errors.NewPasswordError, ExitCode.LOCKED),  # must be listed before its base class
    (errors.RefusedError, ExitCode.REFUSED),
    (errors.KeyStoreError, ExitCode.LOCKED),
    (errors.BadSignatureError, ExitCode.LOCKED),
    (errors.TokenFileError, ExitCode.FILE),
    (errors.FileAccessError, ExitCode.FILE),
    (errors.CertificateError, ExitCode.FILE),
    (errors.JournalError, ExitCode.FILE),
    (errors.HsmUnreachableError, ExitCode.CLUSTER),
    (errors.HsmRefusedError, ExitCode.CLUSTER),
    (errors.HsmSessionLostError, ExitCode.CLUSTER),
    (errors.UnexpectedAnswerError, ExitCode.CLUSTER),
    (errors.HsmOutcomeUnknownError, ExitCode.OUTCOME_UNKNOWN),
)


def exit_code(error: ApproverError) -> ExitCode:
    return next((code for kind, code in _CODES if isinstance(error, kind)), ExitCode.BUG)


_OWN_NAME = ("inspect", "merge", "tally", "execute", "report", "logs", "keys", "journal")
FORMATS: Mapping[tuple[str, ...], str] = {
    **{(name,): name for name in _OWN_NAME},
    ("backup",): "backup",
    ("reject",): "reject",
    ("profile", "learn"): "baseline",
    ("profile",): "profile",
    ("request",): "request",
    ("issued",): "issued",
    ("address",): "address",
    ("receipt",): "receipt-verify",
    ("roster",): "policy",
    ("hsm",): "hsm-check",
    ("cluster", "verify"): "cluster-verify",
    ("cluster", "authority"): "authorities",
    ("cluster", "setup"): "setup",
    ("cluster", "log"): "cluster-log",
    ("cluster",): "cluster",
}
"""The name of each command's ``--json`` format, keyed by command and subcommand."""

_ENDS: Mapping[int, tuple[str, str]] = {
    ExitCode.BUG: ("Internal error in Approver GUI", ""),
    ExitCode.USAGE: ("Invalid command line", "Run the command with --help to see its options."),
    ExitCode.INTERRUPTED: ("The command was stopped", ""),
    ExitCode.TERMINATED: ("The command was stopped", ""),
    ExitCode.HUNG_UP: ("The command was stopped", ""),
}
"""The title and hint for each exit code that can occur without an ApproverError."""


def error_fields(error: ApproverError) -> dict[str, str]:
    return {"title": str(error.title), "detail": str(error.detail), "hint": str(error.hint)}


def fail(
    terminal: Terminal,
    error: ApproverError,
    answer: Mapping[str, object] | None,
    *,
    is_locked: bool = True,
) -> ExitCode:
    """Report an error and return its exit code.

    If ``answer`` is given, it is printed as JSON with the error added. Pass ``is_locked=False``
    if the command uses only public keys; a key error is then treated as a file error.
    """
    if answer is not None:
        terminal.show_json({**answer, "error": error_fields(error)})
    terminal.flush()
    terminal.explain(error)
    if isinstance(error, KeyStoreError) and not is_locked:
        return ExitCode.FILE
    return exit_code(error)


def complete(terminal: Terminal, argv: Sequence[str], code: int) -> None:
    """Print a JSON object for a failed command, unless it has already printed one."""
    printed = terminal.output_state
    if printed.has_answered:
        return
    title, hint = _ENDS.get(code, ("The command failed", ""))
    fallback = {"title": title, "detail": printed.remark.strip(), "hint": hint}
    error = error_fields(printed.error) if printed.error else fallback
    terminal.show_json({"format": format_of(argv), "error": error, "exit_code": code})
    terminal.flush()


def format_of(argv: Sequence[str]) -> str:
    words = [word for word in argv if not word.startswith("-")]
    places = ((at, at + count) for at in range(len(words)) for count in (2, 1))
    named = (FORMATS.get(tuple(words[begin:end])) for begin, end in places)
    return f"approver-gui/{next(filter(None, named), 'error')}/1"


def crash_report(bug: BaseException) -> str:
    """Return a crash report with the traceback and the exception types.

    The exception message is omitted because it may contain a secret.
    """
    where = "".join(traceback.format_tb(bug.__traceback__))
    return (
        f"approver-gui: internal error: {exception_chain(bug)}.\n{where}  Please report this"
        " bug with the lines above. They contain no secrets or typed input."
    )
