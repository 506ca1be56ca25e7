# SPDX-License-Identifier: Apache-2.0
"""The file that describes a failed connection to someone who helps. It is in English."""

import platform
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

from approver_gui import __version__
from approver_gui.errors import ApproverError
from approver_gui.flows.cluster.cluster_connection import (
    Connection,
    Embedded,
    ViaExecutor,
    tool,
)
from approver_gui.flows.user_files import write_private_file
from approver_gui.hsm.tool_host import ToolCommandLine
from approver_gui.text import utc


def _connection_lines(connection: Connection | ToolCommandLine) -> list[str]:
    """Return the kind of connection and the tool's path, without a prefix's arguments."""
    if isinstance(connection, Embedded):
        return ["Connection: embedded cluster"]
    if isinstance(connection, ViaExecutor):
        return [f"Connection: executor {'on this computer' if connection.home else 'over ssh'}"]
    line = connection if isinstance(connection, ToolCommandLine) else tool(connection)
    kind = f"cloudhsm-cli through {line.prefix[0]}" if line.prefix else "local cloudhsm-cli"
    return [f"Connection: {kind}", f"Path to cloudhsm-cli: {line.command[0]}"]


def save_support_file(
    path: Path,
    now: datetime,
    connection: Connection | ToolCommandLine | None,
    errors: Iterable[ApproverError],
    transcript: str,
) -> None:
    """Write a new file. Neither an error nor a transcript ever contains a secret."""
    lines = [
        f"Approver GUI {__version__}",
        f"Python {platform.python_version()} on {platform.platform()}",
        f"Saved at {utc(now)}",
        *(_connection_lines(connection) if connection else ()),
    ]
    for error in errors:
        lines += ("", f"Error: {error.title}", str(error.detail), str(error.hint))
    lines += ("", "Transcript:", transcript or "cloudhsm-cli printed nothing.\n")
    write_private_file(path, "\n".join(lines).encode())
