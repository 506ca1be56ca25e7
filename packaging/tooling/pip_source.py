# SPDX-License-Identifier: Apache-2.0
"""Finds, installs or downloads pip on a computer that may not have it.

The sources are tried in this order: ensurepip's wheel, the wheel in Debian's python3-pip-whl,
and the interpreter's pip module. If none exists, python3-pip-whl is installed when running as
root, or otherwise downloaded and extracted under build/. Wheels are run without being
installed.
"""

import shutil
import sys
import sysconfig
from collections.abc import Mapping
from dataclasses import dataclass
from importlib import util
from pathlib import Path

from tooling.machine import SetUpError, as_root, is_root_with_apt, require
from tooling.unpacked_programs import can_unpack, unpack

PIP_PACKAGE = "python3-pip-whl"
SYSTEM_CERTIFICATES = Path("/etc/ssl/certs/ca-certificates.crt")
_DEBIAN_WHEELS = Path("/usr/share/python-wheels")
_CERTIFICATE_FOLDERS = ("usr/share/ca-certificates", "usr/local/share/ca-certificates")
# Debian's pip loads the system certificates at start-up, before it reads any option.
_WITH_CERTIFICATES = """
import runpy, sys
wheel, certificates = sys.argv[1:3]
del sys.argv[1:3]
sys.path.insert(0, wheel)
from pip._vendor import certifi
certifi.where = lambda: certificates
runpy.run_module("pip", run_name="__main__", alter_sys=True)
"""
_DROPPED = ("PIP_TARGET", "PIP_PREFIX", "PIP_ROOT", "PIP_DRY_RUN", "PIP_REQUIREMENT")


@dataclass(frozen=True)
class Pip:
    """The settings for running pip.

    Attributes:
        wheel: The wheel to run, or None for the base interpreter's pip module.
        base: The interpreter from which virtual environments are created.
        certificates: A CA bundle for pip if the system has none, or None.
    """

    wheel: Path | None
    base: Path
    certificates: Path | None = None

    def command(self, python: Path) -> list[str]:
        """Return the command that runs pip for the interpreter ``python``.

        This can be the base interpreter or that of a virtual environment.
        """
        if self.wheel is not None and self.certificates is not None:
            arguments = ["-c", _WITH_CERTIFICATES, str(self.wheel), str(self.certificates)]
            return [str(python), *arguments]
        if self.wheel is not None:
            return [str(python), str(self.wheel / "pip")]
        target = [] if python == self.base else ["--python", str(python)]
        return [str(self.base), "-m", "pip", *target]

    def environment(self, environ: Mapping[str, str]) -> dict[str, str]:
        """Return the environment variables for running pip.

        Settings for the package index are kept, and those for the installation location are
        removed.
        """
        inherited = {
            name: value
            for name, value in environ.items()
            if not name.startswith("PYTHON") and name not in _DROPPED
        }
        inherited |= {
            "PIP_DISABLE_PIP_VERSION_CHECK": "1",
            "PIP_REQUIRE_VIRTUALENV": "0",
            "PIP_ROOT_USER_ACTION": "ignore",
            "PIP_USER": "0",
        }
        if self.certificates is not None:
            inherited.setdefault("PIP_CERT", str(self.certificates))
        return inherited


def obtain(base: Path, build: Path) -> Pip:
    """Return an installed pip, or download one into the build folder.

    Raises:
        SetUpError: If pip is missing and cannot be downloaded.
    """
    fetched = build / "pip"
    pip = _find(base, fetched)
    if pip is None and is_root_with_apt():
        require((PIP_PACKAGE,), "pip is not installed.")
        pip = _find(base, fetched)
    if pip is None:
        _fetch(fetched)
        pip = _find(base, fetched)
    if pip is None:
        raise _no_pip("The package does not contain a pip wheel.")
    return pip


def newest_wheel(folder: Path) -> Path | None:
    """Return the pip wheel in a folder, the newest if there are several."""
    wheels = [path for path in folder.glob("pip-*.whl") if path.is_file()]
    return max(wheels, key=_version, default=None)


def _version(wheel: Path) -> tuple[int, ...]:
    return tuple(int(part) for part in wheel.name.split("-")[1].split(".") if part.isdigit())


def _find(base: Path, fetched: Path) -> Pip | None:
    unpacked = fetched / _DEBIAN_WHEELS.relative_to("/")
    bundle = fetched / "certificates.pem"
    certificates = bundle if bundle.is_file() and not SYSTEM_CERTIFICATES.is_file() else None
    for folder in (*_ensurepip_folders(), _DEBIAN_WHEELS, unpacked):
        wheel = newest_wheel(folder)
        if wheel is not None:
            return Pip(wheel, base, certificates)
    return Pip(None, base, certificates) if util.find_spec("pip") else None


def _ensurepip_folders() -> tuple[Path, ...]:
    """Return the folders that contain this interpreter's ensurepip wheels."""
    spec = util.find_spec("ensurepip")
    if spec is None or spec.origin is None:
        return ()
    chosen = sysconfig.get_config_var("WHEEL_PKG_DIR")
    return (Path(spec.origin).parent / "_bundled", *([Path(chosen)] if chosen else []))


def _fetch(fetched: Path) -> None:
    """Download and extract Debian's pip package, without needing root privileges.

    The CA certificates package is also downloaded if the system has no CA certificates.
    """
    if not can_unpack():
        raise _no_pip("")
    wanted = [PIP_PACKAGE]
    if not SYSTEM_CERTIFICATES.is_file():
        wanted.append("ca-certificates")
    draft = fetched.with_name(f"{fetched.name}.new")
    try:
        unpack(wanted, draft)
    except SetUpError as error:
        raise _no_pip(error.happened) from error
    _bundle_certificates(draft)
    shutil.rmtree(fetched, ignore_errors=True)
    draft.rename(fetched)


def _bundle_certificates(unpacked: Path) -> None:
    """Combine Debian's and the local CA certificates, like update-ca-certificates."""
    if not (unpacked / _CERTIFICATE_FOLDERS[0]).is_dir():
        return
    folders = (unpacked / _CERTIFICATE_FOLDERS[0], Path("/", _CERTIFICATE_FOLDERS[1]))
    parts = [
        path.read_text("utf-8") for folder in folders for path in sorted(folder.rglob("*.crt"))
    ]
    (unpacked / "certificates.pem").write_text("\n".join(parts), "utf-8")


def _no_pip(happened: str) -> SetUpError:
    return SetUpError(
        f"pip is not available for {sys.executable}. {happened}", as_root([PIP_PACKAGE])
    )
