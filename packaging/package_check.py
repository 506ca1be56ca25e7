# SPDX-License-Identifier: Apache-2.0
"""Installs and tries what is handed out in fresh systems, Debian 12 and 13, without a network.

Each is laid by debootstrap and given the packages that a desktop has, while there is a network.
Then everything runs in name spaces of its own, which have none.
"""

import os
import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from machine import (
    SetUpError,
    apt_mirrors,
    is_root_with_apt,
    packages_of_missing_programs,
    require,
    tell,
)
from processes import ROOT

RELEASES = {"bookworm": "Debian 12", "trixie": "Debian 13"}
_PROGRAMS = {"debootstrap": "debootstrap", "unshare": "util-linux"}
_DESKTOP = (
    *(
        "python3",
        "xvfb",
        "dbus",
        "gnome-keyring",
        "openssl",
        "shared-mime-info",
        "desktop-file-utils",
    ),
    *("libglib2.0-bin", "procps", "apparmor"),
)
_FETCH = "apt-get -q update && apt-get -q -y --no-install-recommends --download-only install"
_KEEP = "APT::Keep-Downloaded-Packages=true"
_INSIDE = """
mount -t proc proc "$1/proc"
mount -t tmpfs tmpfs "$1/dev/shm"
mount -t devpts -o newinstance,ptmxmode=0666 devpts "$1/dev/pts"
exec chroot "$1" /usr/bin/python3 /root/installed_check.py
"""


def check(dist: Path) -> int:
    """Try everything in each release; return the exit status.

    Raises:
        SetUpError: this machine cannot make such systems.
    """
    if not is_root_with_apt():
        raise SetUpError("Only root can make a system to try the package in.", "Use sudo.")
    require(packages_of_missing_programs(_PROGRAMS), "Fresh systems are made with these.")
    failed = [name for release, name in RELEASES.items() if not _holds(release, name, dist)]
    if failed:
        tell(f"the package fails on {' and '.join(failed)}")
    return 1 if failed else 0


def _holds(release: str, name: str, dist: Path) -> bool:
    tell(f"making a fresh {name}")
    # Not in the checkout, whose path may hold a blank, which debootstrap does not take.
    with TemporaryDirectory(prefix="approver-", dir="/var/tmp") as scratch:
        system = Path(scratch, release)
        _lay(release, system)
        shutil.copytree(dist, system / "root/handed")
        shutil.copy(ROOT / "packaging/installed_check.py", system / "root")
        # An unprivileged user runs this one.
        Path(shutil.copy(ROOT / "packaging/page_check.py", system / "opt")).chmod(0o644)
        _fetch(system)
        tell(f"trying the package on {name}, without a network")
        apart = ("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child")
        inside = [*apart, "sh", "-ec", _INSIDE, "sh", str(system)]
        return subprocess.run(inside, check=False, env=_environment()).returncode == 0


def _lay(release: str, system: Path) -> None:
    """Make a small system from the mirror that this machine's apt uses."""
    mirrors = [one for one in apt_mirrors() if "security" not in one]
    if not mirrors:
        raise SetUpError("apt knows no mirror of Debian.", "As root: apt-get update")
    _said("debootstrap", "--variant=minbase", release, str(system), mirrors[0])


def _fetch(system: Path) -> None:
    """Fetch what a desktop has; the package itself brings nothing from a network."""
    resolver = Path("/etc/resolv.conf")
    if resolver.exists():
        shutil.copy(resolver, system / "etc/resolv.conf")
    packages = f"/root/handed/*.deb {' '.join(_DESKTOP)}"
    _said("chroot", str(system), "sh", "-ec", f"{_FETCH} -o {_KEEP} {packages}")
    installed = f"apt-get -q -y --no-install-recommends install {' '.join(_DESKTOP)}"
    _said("chroot", str(system), "sh", "-ec", installed)


def _said(*words: str) -> None:
    done = subprocess.run(
        words, env=_environment(), capture_output=True, text=True, errors="replace", check=False
    )
    if done.returncode:
        told = "\n".join(f"{done.stdout}\n{done.stderr}".splitlines()[-8:])
        raise SetUpError(f"{words[0]} failed:\n{told}", "Put that right, then the same again.")


def _environment() -> dict[str, str]:
    return {**os.environ, "DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C.UTF-8"}
