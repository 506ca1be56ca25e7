# SPDX-License-Identifier: Apache-2.0
"""Installs mutmut in ``build/mutmut`` and starts the mutation test.

mutmut has its own virtual environment, so that ``test`` does not need its requirements.
"""

import hashlib
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path

from tooling.environment import LOCKED_ONLY, base_interpreter, create_empty, run_pip
from tooling.machine import print_line
from tooling.pip_source import obtain
from tooling.processes import ROOT, offscreen

LOCK = ROOT / "packaging/locks/requirements-mutate.lock"


def check(python: str, rest: Sequence[str]) -> int:
    """Run ``mutation_run.py`` with the given options and return its exit status."""
    generator = install(ROOT / "build/mutmut")
    command = [python, "-m", "tooling.mutation_run", str(generator), *rest]
    return offscreen(command, {"PYTHONHASHSEED": "0", "PYTHONPATH": str(ROOT / "packaging")})


def install(folder: Path) -> Path:
    """Install the locked mutmut in a folder unless it is up to date; return its interpreter.

    Raises:
        SetUpError: If a package cannot be downloaded or does not match its pinned hash.
    """
    base = base_interpreter()
    python = folder / "bin/python"
    stamp = folder / "stamp"
    inputs = (str(folder.resolve()), str(base), sys.version, LOCK.read_text("utf-8"))
    digest = hashlib.sha256("\n".join(inputs).encode()).hexdigest()
    if stamp.exists() and stamp.read_text("utf-8") == digest:
        return python
    print_line(f"installing mutmut into {folder}")
    create_empty(base, folder)
    scratch = folder / "scratch"
    (scratch / "tmp").mkdir(parents=True)
    arguments = ["install", *LOCKED_ONLY, "--no-warn-script-location", "-r", str(LOCK)]
    run_pip(obtain(base, ROOT / "build"), python, arguments, scratch)
    shutil.rmtree(scratch)
    stamp.write_text(digest, "utf-8")
    return python
