# SPDX-License-Identifier: Apache-2.0
"""Installs pkilint and a current OpenSSL in ``build/pki``, and runs the tests that use them.

pkilint has its own virtual environment, so its requirements cannot constrain the version of
``cryptography`` that Approver GUI uses.
"""

import hashlib
import platform
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path

from tooling import checks
from tooling.environment import LOCKED_ONLY, base_interpreter, create_empty, run_pip
from tooling.machine import SetUpError, print_line
from tooling.pip_source import obtain
from tooling.processes import ROOT, offscreen
from windows import conda_source

PKILINT_LOCK = ROOT / "packaging/locks/requirements-pki.lock"
TOOLS_VARIABLE = "APPROVER_PKI_TOOLS"
"""The environment variable that gives the tests the folder of the installed tools."""
_TESTS = "tests/journeys/test_root_ca_conformance.py"


def check(python: str, rest: Sequence[str]) -> list[str]:
    """Run the conformance tests with pytest arguments; return the names of failed checks."""
    variables = {TOOLS_VARIABLE: str(install(ROOT / "build/pki"))} | checks.order_of_sets(rest)
    return ["pytest"] if offscreen(checks.pytest(python, [_TESTS, *rest]), variables) else []


def install(folder: Path) -> Path:
    """Install the locked tools in a folder unless they are up to date, and return the folder.

    Raises:
        SetUpError: If a tool cannot be downloaded or does not match its pinned hash.
    """
    if (sys.platform, platform.machine()) != ("linux", "x86_64"):
        raise SetUpError(
            "test --pki needs Linux on x86_64, the platform that its OpenSSL is locked for.",
            "Run it on such a computer.",
        )
    base = base_interpreter()
    openssl_lock = conda_source.OPENSSL_LOCK.read_text("utf-8")
    inputs = (
        str(folder),
        str(base),
        sys.version,
        openssl_lock,
        PKILINT_LOCK.read_text("utf-8"),
    )
    digest = hashlib.sha256("\n".join(inputs).encode()).hexdigest()
    stamp = folder / "stamp"
    if stamp.exists() and stamp.read_text("utf-8") == digest:
        return folder
    print_line(f"installing pkilint and OpenSSL into {folder}")
    shutil.rmtree(folder, ignore_errors=True)
    pip = obtain(base, ROOT / "build")
    scratch = folder / "scratch"
    (scratch / "tmp").mkdir(parents=True)
    create_empty(base, folder / "pkilint")
    arguments = ["install", *LOCKED_ONLY, "--no-warn-script-location", "-r", str(PKILINT_LOCK)]
    run_pip(pip, folder / "pkilint/bin/python", arguments, scratch)
    packages = conda_source.locked(openssl_lock)
    conda_source.fetch(pip, packages, scratch, conda_source.LINUX)
    (scratch / "openssl").rename(folder / "openssl")
    shutil.rmtree(scratch)
    stamp.write_text(digest, "utf-8")
    return folder
