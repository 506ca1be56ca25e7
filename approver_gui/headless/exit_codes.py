# SPDX-License-Identifier: Apache-2.0
"""How a command ends: an exit code for each kind of remedy, with ``--json`` one object, too."""

import traceback
from collections.abc import Mapping, Sequence
from enum import IntEnum
from typing import TYPE_CHECKING

from approver_gui import errors
from approver_gui.errors import ApproverError, KeyStoreError, exception_chain

if TYPE_CHECKING:
    from approver_gui.headless.terminal import Terminal


class ExitCode(IntEnum):
    """What the exit code of the process means."""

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
    """By Ctrl-C; these three as a shell shows the end by a signal."""
    TERMINATED = 143
    NOBODY_READS = 141
    """The reader of the output went away; as a shell shows the end by SIGPIPE."""


class UsageError(ApproverError):
    """The command cannot be carried out as it was given: give it differently."""


_CODES: tuple[tuple[type[ApproverError], ExitCode], ...] = (
    (UsageError, ExitCode.USAGE),
    (errors.NotInstalledError, ExitCode.USAGE),
    (errors.NewPasswordError, ExitCode.LOCKED),  # before what it is a kind of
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
    ("receipt",): "receipt-verify",
    ("roster",): "policy",
    ("hsm",): "hsm-check",
    ("cluster", "verify"): "cluster-verify",
    ("cluster", "authority"): "authorities",
    ("cluster", "setup"): "setup",
    ("cluster", "log"): "cluster-log",
    ("cluster",): "cluster",
}
"""What the answer of each command with ``--json`` is called, by the words of the command."""

_ENDS: Mapping[int, tuple[str, str]] = {
    ExitCode.BUG: ("This is a bug in the program", ""),
    ExitCode.USAGE: ("The command is not understood", "The option --help shows what it takes."),
    ExitCode.INTERRUPTED: ("The command was stopped", ""),
    ExitCode.TERMINATED: ("The command was stopped", ""),
    ExitCode.HUNG_UP: ("The command was stopped", ""),
}
"""Title and hint of an end that no error tells about."""


def spoken(error: ApproverError) -> dict[str, str]:
    return {"title": str(error.title), "detail": str(error.detail), "hint": str(error.hint)}


def fail(
    terminal: "Terminal",
    error: ApproverError,
    answer: Mapping[str, object] | None,
    *,
    is_locked: bool = True,
) -> ExitCode:
    """Tell a failure, also in the answer for programs; keys that only verify are mere files."""
    if answer is not None:
        terminal.show_json({**answer, "error": spoken(error)})
    terminal.flush()
    terminal.explain(error)
    if isinstance(error, KeyStoreError) and not is_locked:
        return ExitCode.FILE
    return exit_code(error)


def complete(terminal: "Terminal", argv: Sequence[str], code: int) -> None:
    """Print the object of a failure, unless the command printed its own."""
    said = terminal.said
    if said.has_answered:
        return
    title, hint = _ENDS.get(code, ("The command failed", ""))
    told = {"title": title, "detail": said.remark.strip(), "hint": hint}
    error = spoken(said.error) if said.error else told
    terminal.show_json({"format": format_of(argv), "error": error, "exit_code": code})
    terminal.flush()


def format_of(argv: Sequence[str]) -> str:
    words = [word for word in argv if not word.startswith("-")]
    places = ((at, at + count) for at in range(len(words)) for count in (2, 1))
    named = (FORMATS.get(tuple(words[begin:end])) for begin, end in places)
    return f"approver-gui/{next(filter(None, named), 'error')}/1"


def crash_report(bug: BaseException) -> str:
    """Return where a bug struck; without its message, because that may quote a secret."""
    where = "".join(traceback.format_tb(bug.__traceback__))
    return (
        f"approver-gui: this is a bug in the program: {exception_chain(bug)}.\n{where}"
        "  Report it with these lines; they hold neither secrets nor what you typed."
    )
