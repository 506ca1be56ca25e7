# SPDX-License-Identifier: Apache-2.0
"""Information about the program and the system for bug reports."""

import platform
from collections.abc import Iterator, Mapping
from contextlib import suppress

from PySide6.QtCore import qVersion
from PySide6.QtGui import QGuiApplication

from approver_gui import __version__

_PACKAGES = ("PySide6_Essentials", "cryptography", "keyring", "pexpect", "boto3")


def diagnostics(environ: Mapping[str, str]) -> str:
    """Return a report on Approver GUI and the system, always in English."""
    return "".join(f"{name:<10}{value}\n" for name, value in _facts(environ))


def _facts(environ: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    yield "program", f"Approver GUI {__version__}"
    system = f"{platform.system()} {platform.release()}, {platform.machine()}"
    with suppress(OSError):  # Windows has no os-release file
        system = f"{platform.freedesktop_os_release()['PRETTY_NAME']}, {system}"
    yield "system", system
    yield "python", platform.python_version()
    yield "qt", f"{qVersion()}, plugin {QGuiApplication.platformName()}"
    yield "packages", ", ".join(filter(None, map(_installed, _PACKAGES)))
    desktop = (environ.get(name, "") for name in ("XDG_CURRENT_DESKTOP", "XDG_SESSION_TYPE"))
    yield "desktop", " ".join(filter(None, desktop)) or "not set"
    for screen in QGuiApplication.screens():
        size = screen.size()
        scale = f"{screen.devicePixelRatio():g}"
        yield "screen", f"{size.width()} x {size.height()}, scaled by {scale}"
    language = next((environ[name] for name in ("LC_ALL", "LANG") if environ.get(name)), "")
    yield "language", language or "not set"


def _installed(package: str) -> str:
    # Imported late because it loads the email and socket modules, which the windows do not
    # need.
    from importlib.metadata import PackageNotFoundError, version

    try:
        return f"{package} {version(package)}"
    except PackageNotFoundError:
        return ""
