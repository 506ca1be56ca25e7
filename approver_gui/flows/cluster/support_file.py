# SPDX-License-Identifier: Apache-2.0
"""The file that describes a failed connection to someone who helps. It is in English."""

import platform
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

from approver_gui import __version__
from approver_gui.errors import ApproverError
from approver_gui.flows.files import write_private_file
from approver_gui.text import utc


def save_support_file(
    path: Path, now: datetime, errors: Iterable[ApproverError], transcript: str
) -> None:
    """Write a new file. Neither an error nor a transcript ever contains a secret."""
    lines = [
        f"Approver GUI {__version__}",
        f"Python {platform.python_version()} on {platform.platform()}",
        f"Saved at {utc(now)}",
    ]
    for error in errors:
        lines += ("", f"Error: {error.title}", str(error.detail), str(error.hint))
    lines += ("", "Transcript:", transcript or "cloudhsm-cli printed nothing.\n")
    write_private_file(path, "\n".join(lines).encode())
