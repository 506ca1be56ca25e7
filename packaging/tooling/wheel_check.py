# SPDX-License-Identifier: Apache-2.0
"""``dev.py test --pythons``: tests the installed wheel on several Python versions.

For each Python, this installs the wheel into a new environment and runs ``approver-gui
rehearse``. It then adds the extras and imports every module. Each Python runs this file as a
script, so that it uses a pip that supports it.
"""

import os
import subprocess
import sys
import tempfile
import time
import tomllib
from collections.abc import Sequence
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from release.package import pack_python
from tooling import environment
from tooling.machine import SetUpError, tell
from tooling.pip_source import obtain
from tooling.processes import ROOT, clean, offscreen
from windows import conda_source

VERSIONS = ("3.11.2", "3.12", "3.13", "3.14", "3.15")
"""Every supported minor version. Debian 12 has 3.11.2, which has its own bugs."""
_BUILD = ROOT / "build"
_NEWEST = "--newest"
_IMPORT_ALL = """
import importlib, os, pathlib, approver_gui
package = pathlib.Path(approver_gui.__file__).parent
assert os.access(package / "hsm/askpass.sh", os.X_OK), "askpass.sh is not executable"
paths = sorted(path.relative_to(package.parent) for path in package.rglob("*.py"))
for path in paths:
    importlib.import_module(".".join(path.with_suffix("").parts).removesuffix(".__init__"))
print(f"Imported {len(paths)} modules from {package}.")
"""


def check(pythons: Sequence[str], *, newest: bool = False) -> list[str]:
    """Test the wheel on each Python and return those on which it failed.

    Args:
        pythons: Paths of interpreters, or version numbers to download from conda-forge.
        newest: Install the newest dependencies instead of the locked versions.

    Raises:
        SetUpError: The wheel cannot be built, or a Python cannot be downloaded.
    """
    pip = obtain(environment.base_interpreter(), _BUILD)
    failed = []
    with tempfile.TemporaryDirectory(prefix="wheel-", dir=_BUILD) as name:
        scratch = Path(name)
        wheel, _source = pack_python(pip, scratch, scratch, int(time.time()))
        for python in pythons or VERSIONS:
            is_version = conda_source.is_python_version(python)
            interpreter = conda_source.install_python(pip, python) if is_version else python
            command = [interpreter, "-B", __file__, str(wheel), *([_NEWEST] if newest else [])]
            try:
                status = subprocess.call(command, env=clean(os.environ))
            except OSError as error:
                remedy = "Give the path of a Python interpreter or a version such as 3.14."
                raise SetUpError(f"Cannot run {python}: {error.strerror}.", remedy) from error
            tell(f"Python {python}: {'FAILED' if status else 'passed'}")
            if status:
                failed.append(f"Python {python}")
    return failed


def _install_and_rehearse(wheel: Path, *, newest: bool) -> int:
    base = environment.base_interpreter()
    tell(f"installing the wheel for Python {sys.version.split()[0]} ({base})")
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    extras = ",".join(project["optional-dependencies"])
    with tempfile.TemporaryDirectory(dir=wheel.parent) as name:
        scratch = Path(name)
        (scratch / "tmp").mkdir()
        constraints = scratch / "constraints.txt"
        pins = {} if newest else environment.pins(environment.locks_text(ROOT))
        constraints.write_text("".join(f"{key}=={pins[key]}\n" for key in pins), "utf-8")
        environment.create_empty(base, scratch / "venv")
        python = scratch / "venv/bin/python"
        options = [
            "--only-binary",
            ":all:",
            "--no-input",
            "--no-compile",
            "-c",
            str(constraints),
        ]
        install = ["install", *options, "--no-warn-script-location"]
        pip = obtain(base, _BUILD)
        environment.run_pip(pip, python, [*install, str(wheel)], scratch)
        if status := offscreen([str(python.with_name("approver-gui")), "rehearse"]):
            return status
        environment.run_pip(pip, python, [*install, f"{wheel}[{extras}]"], scratch)
        return offscreen([str(python), "-I", "-c", _IMPORT_ALL])


if __name__ == "__main__":
    try:
        sys.exit(_install_and_rehearse(Path(sys.argv[1]), newest=_NEWEST in sys.argv))
    except SetUpError as failure:
        sys.exit(f"dev.py: {failure.happened}\n\n{failure.remedy}")
