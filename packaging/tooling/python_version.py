# SPDX-License-Identifier: Apache-2.0
"""Stops ``dev.py`` with instructions if this Python or operating system cannot run it.

This module is imported before all others, so it must run on Python 3.8.
"""

from __future__ import annotations

import shutil
import sys

OLDEST = (3, 11)
NEWEST = (3, 15)
_INSTALL = {
    "brew": "brew install python@3.13",
    "dnf": "sudo dnf install python3.12",
    "pacman": "sudo pacman -Syu python",
    "zypper": "sudo zypper install python311",
    "apt-get": "sudo apt-get install python3.11",
}


def problem(version: tuple[int, ...], platform: str, path: str | None = None) -> str:
    """Explain why ``dev.py`` cannot run, or return "" if it can.

    Args:
        version: The running Python's version.
        platform: The value of ``sys.platform``.
        path: The search path for programs; defaults to ``PATH``.
    """
    if platform == "win32":
        return (
            "dev.py needs Linux or macOS (untested). On Windows, use the installer or run: "
            'py -m pip install ".[codes,card,coins]"'
        )
    if version >= OLDEST:
        return ""
    number = ".".join(map(str, version))
    needed = f"Python {OLDEST[0]}.{OLDEST[1]} or newer is required, but this is {number}."
    for minor in range(NEWEST[1], OLDEST[1] - 1, -1):
        if shutil.which(f"python3.{minor}", path=path):
            return f"{needed} Run the command again with python3.{minor}."
    for manager, command in _INSTALL.items():
        if shutil.which(manager, path=path) or (manager, platform) == ("brew", "darwin"):
            return (
                f"{needed} Install it, then run the command again with that Python:\n\n"
                f"    {command}\n\n"
                "If your system has no such package, use uv, pyenv or conda to get one."
            )
    return f"{needed} Install it with your package manager, uv, pyenv or conda."


def require() -> None:
    """Exit with status 1 and an explanation if ``dev.py`` cannot run."""
    explanation = problem(tuple(sys.version_info[:3]), sys.platform)
    if explanation:
        sys.exit(f"dev.py: {explanation}")
