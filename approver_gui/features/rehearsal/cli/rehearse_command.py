# SPDX-License-Identifier: Apache-2.0
"""The ``rehearse`` command, which runs a whole ceremony unattended.

The rehearsal uses its own temporary folder.
"""

import shutil
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import UsageError
from approver_gui.filesystem import make_private_folder
from approver_gui.flows.rehearsal.rehearsal_cluster import PASSWORDS, RehearsalStep
from approver_gui.flows.user_files import writing
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.text import safe_text, say

_MAX_SHOWN = 400


type Perform = Callable[
    [Path, Path | None, Callable[[RehearsalStep], None]], Sequence[RehearsalStep]
]
"""A function that runs the rehearsal.

It takes a private working folder, an output folder or None, and a callback that is called after
each step.
"""


@dataclass(frozen=True, slots=True)
class RehearseOptions:
    """The options of ``rehearse``."""

    out: Path | None
    keep: bool
    algorithm: str
    card: bool
    executor: bool


def run(terminal: Terminal, command_line: CommandLine, perform: Perform) -> ExitCode:
    """Run the rehearsal and print each step as it finishes.

    Returns DONE only if every step passed.
    """
    options = command_line.options(RehearseOptions)
    out = None if options.out is None else _empty_folder(options.out)
    terminal.show(WHAT_IT_IS)
    work = Path(tempfile.mkdtemp(prefix="approver-rehearsal-"))
    try:
        steps = perform(work, out, lambda step: _show(terminal, step))
    except KeyboardInterrupt:
        if options.keep:
            terminal.remark(f"Kept the unfinished rehearsal's folder: {_safe_path(work)}")
        raise
    finally:
        if not options.keep:
            shutil.rmtree(work, ignore_errors=True)
    if out:
        terminal.show(f"Screenshots, token files, report and transcript: {_safe_path(out)}")
    if options.keep:
        terminal.show(f"Kept the cluster and all participants' folders: {_safe_path(work)}")
        if (work / PASSWORDS).exists():
            terminal.show(f"The participants' passwords: {_safe_path(work / PASSWORDS)}")
    failed = next((step for step in steps if not step.holds), None)
    if failed is None:
        terminal.show(f"All {len(steps)} steps passed.")
        return ExitCode.DONE
    terminal.flush()
    terminal.remark(
        f"approver-gui: the rehearsal failed at step {failed.number}, {failed.title}:"
        f" {safe_text(failed.message, _MAX_SHOWN)}"
    )
    return ExitCode.BUG


def _show(terminal: Terminal, step: RehearsalStep) -> None:
    verdict = "passed" if step.holds else "FAILED"
    terminal.show(f"{step.number:>3}  {verdict:<7}{step.title}")
    terminal.show(f"            {safe_text(step.message, _MAX_SHOWN)}")
    terminal.flush()


def _empty_folder(path: Path) -> Path:
    folder = path.absolute()
    with writing(folder):
        make_private_folder(folder)
        if any(folder.iterdir()):
            raise UsageError(
                say("The folder is not empty"),
                say("{path} is not empty, and existing files are never overwritten.").format(
                    path=str(folder)
                ),
                say("Specify another folder, or empty this one."),
            )
    return folder


def _safe_path(path: Path) -> str:
    return safe_text(str(path), _MAX_SHOWN)
