# SPDX-License-Identifier: Apache-2.0
"""The ``executor serve`` command, which OpenSSH runs as a forced command."""

import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.signals import SignalHandler
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import FileAccessError
from approver_gui.features.executor.folder import ExecutorFolder
from approver_gui.features.executor.serving import ServingDependencies, serve
from approver_gui.flows.ceremony.operations.base import require_name
from approver_gui.flows.cluster.cluster_connection import Connection
from approver_gui.hsm.port import HsmSession


@dataclass(frozen=True, slots=True)
class _ServeOptions:
    coordinator: str


def run(
    terminal: Terminal,
    command_line: CommandLine,
    folder: ExecutorFolder,
    *,
    open_hsm: Callable[[Connection], HsmSession],
    clock: Callable[[], datetime],
    environ: Mapping[str, str],
    stops: SignalHandler,
) -> ExitCode:
    """Answer the requests on standard input until it ends."""
    coordinator = command_line.options(_ServeOptions).coordinator
    require_name(coordinator)

    def read_line(max_bytes: int) -> bytes:
        stops.raise_if_stopped()
        return sys.stdin.buffer.readline(max_bytes)

    def send(line: bytes) -> None:
        terminal.show(line.decode("ascii").removesuffix("\n"))
        terminal.flush()

    try:
        folder.remove_leftovers()
    except FileAccessError as error:
        terminal.explain(error)
    dependencies = ServingDependencies(
        open_hsm, clock, read_line, send, terminal.explain, environ, stops.uninterrupted
    )
    serve(folder, coordinator.lower(), dependencies)
    return ExitCode.DONE
