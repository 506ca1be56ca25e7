# SPDX-License-Identifier: Apache-2.0
"""``dev.py test --wheel``: tests the installed wheel.

This installs the wheel into a new environment and runs ``approver-gui rehearse``. It then adds
the extras and imports every module.
"""

import sys
import tempfile
import time
import tomllib
from pathlib import Path

from release.package import pack_python
from tooling import environment
from tooling.machine import print_line
from tooling.pip_source import obtain
from tooling.processes import ROOT, offscreen

_BUILD = ROOT / "build"
_IMPORT_ALL = """
import importlib, os, pathlib, approver_gui
package = pathlib.Path(approver_gui.__file__).parent
assert os.access(package / "hsm/askpass.sh", os.X_OK), "askpass.sh is not executable"
paths = sorted(path.relative_to(package.parent) for path in package.rglob("*.py"))
for path in paths:
    importlib.import_module(".".join(path.with_suffix("").parts).removesuffix(".__init__"))
print(f"Imported {len(paths)} modules from {package}.")
"""


def check(*, newest: bool = False) -> list[str]:
    """Test the wheel, and return the names of failed checks.

    Args:
        newest: Install the newest dependencies instead of the locked versions.

    Raises:
        SetUpError: The wheel cannot be built or installed.
    """
    pip = obtain(environment.base_interpreter(), _BUILD)
    with tempfile.TemporaryDirectory(prefix="wheel-", dir=_BUILD) as name:
        scratch = Path(name)
        wheel, _source = pack_python(pip, scratch, scratch, int(time.time()))
        return ["the wheel"] if _install_and_rehearse(wheel, newest=newest) else []


def _install_and_rehearse(wheel: Path, *, newest: bool) -> int:
    base = environment.base_interpreter()
    print_line(f"installing the wheel for Python {sys.version.split()[0]} ({base})")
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
