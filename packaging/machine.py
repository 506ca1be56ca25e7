# SPDX-License-Identifier: Apache-2.0
"""What the machine itself must bring: the libraries Qt loads, a font, programs tests use.

Nothing here trusts the package database: a library is there when it loads, a program when it
is found. Root gets what is missing; anybody else gets the exact line to give to root.
"""

import ctypes
import os
import shutil
import subprocess
import sys
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from approver_gui import system
from approver_gui.headless.missing_packages import (
    ALL_LIBRARIES,
    QT_LIBRARIES,
    WAYLAND_LIBRARIES,
    X11_LIBRARIES,
    library_package,
)

# Tests that need one of these are skipped without it. None of the packages starts a service.
TEST_PROGRAMS: Mapping[str, str] = {
    "cpio": "cpio",
    "dbus-run-session": "dbus-daemon",
    "openssl": "openssl",
    "pkcs11-tool": "opensc",
    "softhsm2-util": "softhsm2",
    "ssh": "openssh-client",
    "strace": "strace",
}
WINDOW_LIBRARIES: Mapping[str, str] = {**X11_LIBRARIES, **WAYLAND_LIBRARIES}
# Where Debian keeps daemons; the path of somebody who is not root may lack them.
DAEMON_FOLDERS = ("/usr/sbin", "/usr/local/sbin", "/sbin")
FONT_PACKAGE = "fonts-dejavu-core"
_OTHER_NAMES: Mapping[str, Mapping[str, str]] = {
    FONT_PACKAGE: {
        "dnf": "dejavu-sans-fonts",
        "pacman": "ttf-dejavu",
        "zypper": "dejavu-fonts",
    },
    "cpio": dict.fromkeys(("brew", "dnf", "pacman", "zypper"), "cpio"),
    "dbus-daemon": {"brew": "dbus", "dnf": "dbus-daemon", "pacman": "dbus", "zypper": "dbus-1"},
    "opensc": dict.fromkeys(("brew", "dnf", "pacman", "zypper"), "opensc"),
    "openssh-client": {
        "dnf": "openssh-clients",
        "pacman": "openssh",
        "zypper": "openssh-clients",
    },
    "openssl": dict.fromkeys(("brew", "dnf", "pacman", "zypper"), "openssl"),
    "python3-pip-whl": {"dnf": "python3-pip", "pacman": "python-pip", "zypper": "python3-pip"},
    "softhsm2": dict.fromkeys(("brew", "dnf", "pacman", "zypper"), "softhsm"),
    "strace": dict.fromkeys(("dnf", "pacman", "zypper"), "strace"),
}
"""The names of Debian packages in other package managers. See also ``library_package``."""
# Without the option apt-get calls it a success when it reached no list at all.
APT_UPDATE = ("-o", "APT::Update::Error-Mode=any", "update")
_FONT_FOLDERS = (
    "/usr/share/fonts",
    "/usr/local/share/fonts",
    "~/.local/share/fonts",
    "~/.fonts",
    "/System/Library/Fonts",
)
_OFFLINE_SIGNS = (
    "Temporary failure resolving",
    "Could not resolve",
    "unreachable",
    "timed out",
)
_FONT_ENDINGS = {".ttf", ".otf", ".ttc", ".pfb"}


class SetUpError(Exception):
    """Set-up cannot go on.

    Attributes:
        happened: what happened, for a person.
        remedy: what to do next.
    """

    def __init__(self, happened: str, remedy: str) -> None:
        super().__init__(happened, remedy)
        self.happened = happened
        self.remedy = remedy


def loads(soname: str) -> bool:
    """Return whether the loader finds a library and all that it needs itself."""
    try:
        ctypes.CDLL(soname)
    except OSError:
        return False
    return True


def packages_of_missing(libraries: Mapping[str, str]) -> tuple[str, ...]:
    """Return the Debian packages of those libraries (soname to package) that do not load."""
    if not system.IS_LINUX:  # Qt for macOS uses only the system's frameworks.
        return ()
    return tuple(sorted({debian for name, debian in libraries.items() if not loads(name)}))


def find_program(name: str, folders: Iterable[str] = DAEMON_FOLDERS) -> str | None:
    """Return the path of a program on the search path or in one of the folders."""
    path = os.pathsep.join((os.environ.get("PATH", os.defpath), *folders))
    return shutil.which(name, path=path)


def packages_of_missing_programs(
    programs: Mapping[str, str], folders: Sequence[str] = DAEMON_FOLDERS
) -> tuple[str, ...]:
    """Return the Debian packages of those programs (name to package) that are not found."""
    missing = {debian for name, debian in programs.items() if not find_program(name, folders)}
    return tuple(sorted(missing))


def has_font(folders: Iterable[str] = _FONT_FOLDERS) -> bool:
    """Return whether there is one font to draw with; Qt brings none."""
    return any(
        Path(name).suffix.lower() in _FONT_ENDINGS
        for folder in folders
        for _, _, names in os.walk(Path(folder).expanduser())
        for name in names
    )


def missing_for_qt(*, window: bool, environ: Mapping[str, str]) -> tuple[str, ...]:
    """Return the Debian packages without which Qt cannot start here.

    Args:
        window: whether a real window is wanted, or only an offscreen one.
        environ: tells whether a window would be X11's or Wayland's.
    """
    libraries = dict(QT_LIBRARIES)
    if window:
        libraries |= X11_LIBRARIES if environ.get("DISPLAY") else WAYLAND_LIBRARIES
    fonts = () if has_font() else (FONT_PACKAGE,)
    return tuple(sorted({*packages_of_missing(libraries), *fonts}))


def package_manager() -> str:
    """Return the name of this system's package manager, or "" if there is none to use."""
    manager = system.package_manager()
    return "" if manager == "apt-get" and not shutil.which(manager) else manager


def local_name(package: str, manager: str) -> str:
    """Return a package manager's name for a Debian package, or "" if it has none."""
    if manager == "apt-get":
        return package
    for library, debian in ALL_LIBRARIES.items():
        if debian == package:
            return library_package(library, manager)
    return _OTHER_NAMES.get(package, {}).get(manager, "")


def install_advice(packages: Iterable[str], manager: str) -> str:
    """Explain how to install the equivalents of Debian packages with a package manager."""
    names = {package: local_name(package, manager) for package in packages}
    lines = []
    if known := [*dict.fromkeys(filter(None, names.values()))]:
        update = "sudo apt-get update && " if manager == "apt-get" else ""
        command = system.install_command(manager, known)
        lines.append(f"Install the missing packages:\n\n    {update}{command}\n")
    if unknown := [package for package, name in names.items() if not name]:
        lines.append(
            f"Install your system's equivalents of these Debian packages: {' '.join(unknown)}\n"
        )
    return "\n".join(lines)


def require_debian(command: str) -> None:
    """Raise SetUpError unless this system has Debian's packaging tools."""
    if package_manager() != "apt-get":
        raise SetUpError(
            f"`dev.py {command}` needs Debian or Ubuntu.",
            "Run it in a Debian container or virtual machine. To install the program on this "
            "system instead, run: pipx install '.[coordinator,codes,card]'",
        )


def require(packages: tuple[str, ...], why: str, also: tuple[str, ...] = ()) -> None:
    """Install packages as root; stop with the line to type as anybody else.

    Args:
        packages: Debian packages without which nothing works.
        why: what does not work, for a person.
        also: packages that can be done without, named in the line to save a second one.

    Raises:
        SetUpError: the packages are not installed now.
    """
    if not packages:
        return
    remedy = as_root((*packages, *also))
    if not is_root_with_apt():
        raise SetUpError(f"{why} Some system packages are missing.", remedy)
    trouble = _install(packages)
    if trouble:
        reason = "There is no network for apt-get" if is_offline(trouble) else "apt-get failed"
        raise SetUpError(f"{why} {reason}:\n{trouble}", remedy)


def welcome(packages: tuple[str, ...], why: str) -> None:
    """Install packages as root if that goes well; otherwise say what is left out."""
    if not packages:
        return
    trouble = _install(packages) if is_root_with_apt() else ""
    if trouble or not is_root_with_apt():
        tell(f"{why} {install_advice(packages, package_manager())}")


def as_root(packages: Iterable[str]) -> str:
    """Return what to do about missing packages."""
    return f"{install_advice(packages, package_manager())}\nThen run the command again."


def is_offline(apt_words: str) -> bool:
    """Return whether apt-get failed for want of a network."""
    return any(sign in apt_words for sign in _OFFLINE_SIGNS)


def is_root_with_apt() -> bool:
    """Return whether this process may install Debian packages."""
    return os.geteuid() == 0 and package_manager() == "apt-get"


def tell(line: str) -> None:
    """Print a line about the set-up, apart from what the program itself prints."""
    print(f"dev.py: {line}", file=sys.stderr, flush=True)


def _install(packages: tuple[str, ...]) -> str:
    """Install packages; return "" or what apt-get said at its end."""
    tell(f"installing Debian packages: {' '.join(packages)}")
    install = ("install", "--yes", "--no-install-recommends", *packages)
    trouble = apt_get(*install)
    if trouble and not is_offline(trouble):  # no package lists yet, or old ones
        stale = apt_get(*APT_UPDATE)  # one unreachable source of many need not matter
        trouble = apt_get(*install)
        trouble = trouble and (stale or trouble)
    return trouble


def apt_mirrors() -> list[str]:
    """Return where this machine's apt has its packages from."""
    asked = ("indextargets", "--format", "$(REPO_URI)", "Created-By: Packages")
    told = subprocess.run(["apt-get", *asked], check=False, capture_output=True, text=True)
    return told.stdout.splitlines()


def apt_get(*arguments: str, folder: Path | None = None) -> str:
    """Run apt-get without questions in a folder; return "" or the end of what it said."""
    done = subprocess.run(
        ["apt-get", "-q", "-o", "DPkg::Lock::Timeout=300", *arguments],
        cwd=folder,
        env={**os.environ, "DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        check=False,
    )
    return "" if done.returncode == 0 else "\n".join(done.stdout.splitlines()[-8:]) or "?"
