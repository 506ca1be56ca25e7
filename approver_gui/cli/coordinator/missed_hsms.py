# SPDX-License-Identifier: Apache-2.0
"""The warnings about changes that may have missed an HSM, and the ``hsm gone`` command."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import JournalError
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.missed_hsms import IF_GONE, MissedHsms
from approver_gui.settings import AppFolders
from approver_gui.text import Sentence, nested_sentences


def warn_of_missed_hsms(
    terminal: Terminal, missed: MissedHsms, state: ClusterState | None, shown: Sentence | None
) -> bool:
    """Report each doubt once, and return whether there are any.

    A doubt that the result ``shown`` already contains is only added to the JSON output.
    """
    try:
        warnings = missed.warnings(state)
    except JournalError:  # The result must be shown anyway.
        return False
    parts = [*nested_sentences(shown)] if shown else []
    new = [
        warning for warning in warnings if str(warning) not in terminal.output_state.warnings
    ]
    for warning in new:
        if warning in parts:
            terminal.output_state.warnings.append(str(warning))
        else:
            terminal.warn(warning)
    if new and IF_GONE not in parts:
        terminal.remark(f"  {IF_GONE}")
    return bool(warnings)


@dataclass(frozen=True, slots=True)
class _HsmGoneOptions:
    reason: str
    cluster: str


def record_gone(
    terminal: Terminal,
    command_line: CommandLine,
    places: AppFolders,
    clock: Callable[[], datetime],
) -> ExitCode:
    options = command_line.options(_HsmGoneOptions)
    recognition = ClusterRecognition(places, clock)
    missed = MissedHsms(recognition.journal, recognition.select(options.cluster), clock)
    warnings = missed.warnings()
    missed.record_gone(options.reason)
    if warnings:
        terminal.show("Recorded that the missed HSMs are gone. These warnings have ended:")
    else:
        terminal.show("No change of users is in doubt. Nothing was recorded.")
    for warning in warnings:
        terminal.show(f"  {warning}")
    return ExitCode.DONE
