# SPDX-License-Identifier: Apache-2.0
"""Runs the OpenSSL commands that the program offers to a signature's recipients."""

import subprocess
from pathlib import Path


def openssl_succeeds(command: str, folder: Path) -> bool:
    assert command.startswith("openssl ")
    result = subprocess.run(
        ["bash", "-c", command], cwd=folder, capture_output=True, check=False
    )
    return result.returncode == 0


def saved_command_succeeds(path: Path) -> bool:
    assert "openssl " in path.read_text()
    result = subprocess.run(
        ["bash", path.name], cwd=path.parent, capture_output=True, check=False
    )
    return result.returncode == 0
