# SPDX-License-Identifier: Apache-2.0
"""Restarts ``dev.py`` with the required Python, and downloads that if the computer lacks it.

This module is imported before all others, so it must run on Python 3.8.
"""

import os
import platform
import shutil
import subprocess
import sys
from pathlib import Path

from tooling.python_version import PYTHON, REQUIRED

_CAN_DOWNLOAD = (3, 11)
_BUILD = Path(__file__).resolve().parents[2] / "build"
_IS_NEW_ENOUGH = f"import sys; sys.exit(sys.version_info < {REQUIRED})"
_NEEDED = f"dev.py: Python {PYTHON} is required, but this is {platform.python_version()}."
_ADVICE = (
    f"install Python {PYTHON} with your package manager, uv, pyenv or conda, so that"
    f" python{PYTHON} is on the PATH. Then run the command again."
)


def require_python() -> None:
    """Return if this Python is new enough. Otherwise, run the command again with another."""
    if sys.platform == "win32":
        sys.exit(
            "dev.py: dev.py needs Linux or macOS (untested). On Windows, use the installer or"
            ' run: py -m pip install ".[codes,card,coins]"'
        )
    if sys.version_info < REQUIRED:
        python = _find_installed() or _download()
        os.execv(python, [python, *sys.argv])  # noqa: S606


def _find_installed() -> str:
    """Return the path of the required Python on the PATH, or "" if there is none that works."""
    python = shutil.which(f"python{PYTHON}")
    if python is None:
        return ""
    # A version manager's shim may have the right name, but fail or start another Python.
    probe = subprocess.run(
        [python, "-c", _IS_NEW_ENOUGH],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=False,
    )
    return "" if probe.returncode else python


def _download() -> str:
    """Return the path of the pinned Python, or exit with instructions."""
    is_pinned = (sys.platform, platform.machine()) == ("linux", "x86_64")
    if sys.version_info < _CAN_DOWNLOAD or not is_pinned:
        sys.exit(f"{_NEEDED}\n\nTo continue, {_ADVICE}")
    from tooling.machine import SetUpError
    from tooling.pip_source import obtain
    from tooling.processes import exclusive
    from windows.conda_source import LINUX_LOCK, install_python

    try:
        with exclusive(_BUILD, "python"):
            return str(install_python(obtain(Path(sys.executable), _BUILD), LINUX_LOCK))
    except SetUpError as error:
        sys.exit(f"{_NEEDED} {error.happened}\n\n{error.remedy}\n\nAlternatively, {_ADVICE}")
    except OSError as error:
        sys.exit(f"{_NEEDED} Cannot download it: {error}\n\nTo continue, {_ADVICE}")
