# SPDX-License-Identifier: Apache-2.0
"""Installs and tests the release on fresh Debian 12 and 13, without a network.

Each system is created with debootstrap and receives the usual desktop packages while the
network is available. The tests then run in separate namespaces that have no network.
"""

import os
import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from tooling.machine import (
    SetUpError,
    apt_mirrors,
    is_root_with_apt,
    packages_of_missing_programs,
    print_line,
    require,
)
from tooling.processes import ROOT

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
    """Test the release files on each Debian release and return the exit status.

    Raises:
        SetUpError: If this computer cannot create the test systems.
    """
    if not is_root_with_apt():
        raise SetUpError("Only root can create a system for testing the package.", "Use sudo.")
    require(
        packages_of_missing_programs(_PROGRAMS),
        "These programs are needed to create fresh systems.",
    )
    failed = [name for release, name in RELEASES.items() if not _passes(release, name, dist)]
    if failed:
        print_line(f"the package fails on {' and '.join(failed)}")
    return 1 if failed else 0


def _passes(release: str, name: str, dist: Path) -> bool:
    print_line(f"creating a fresh {name} system")
    # Use a folder outside the checkout, because debootstrap rejects paths that contain spaces.
    with TemporaryDirectory(prefix="approver-", dir="/var/tmp") as scratch:
        system = Path(scratch, release)
        _bootstrap(release, system)
        shutil.copytree(dist, system / "root/handed")
        shutil.copy(ROOT / "packaging/deb/installed_check.py", system / "root")
        for script in ("deb/page_check.py", "tooling/sample_transaction.py"):
            # An unprivileged user runs these.
            Path(shutil.copy(ROOT / "packaging" / script, system / "opt")).chmod(0o644)
        _fetch(system)
        print_line(f"testing the package on {name} without a network")
        isolated = ("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child")
        inside = [*isolated, "sh", "-ec", _INSIDE, "sh", str(system)]
        return subprocess.run(inside, check=False, env=_environment()).returncode == 0


def _bootstrap(release: str, system: Path) -> None:
    """Create a minimal system from the mirror that this computer's apt uses."""
    mirrors = [url for url in apt_mirrors() if "security" not in url]
    if not mirrors:
        raise SetUpError("apt has no Debian mirror configured.", "As root: apt-get update")
    _run("debootstrap", "--variant=minbase", release, str(system), mirrors[0])


def _fetch(system: Path) -> None:
    """Install the desktop packages and download the package's dependencies.

    Installing the package itself then needs no network.
    """
    resolver = Path("/etc/resolv.conf")
    if resolver.exists():
        shutil.copy(resolver, system / "etc/resolv.conf")
    packages = f"/root/handed/*.deb {' '.join(_DESKTOP)}"
    _run("chroot", str(system), "sh", "-ec", f"{_FETCH} -o {_KEEP} {packages}")
    installed = f"apt-get -q -y --no-install-recommends install {' '.join(_DESKTOP)}"
    _run("chroot", str(system), "sh", "-ec", installed)


def _run(*command: str) -> None:
    done = subprocess.run(
        command,
        env=_environment(),
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )
    if done.returncode:
        output = "\n".join(f"{done.stdout}\n{done.stderr}".splitlines()[-8:])
        raise SetUpError(
            f"{command[0]} failed:\n{output}", "Fix the problem and run the command again."
        )


def _environment() -> dict[str, str]:
    return {**os.environ, "DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C.UTF-8"}
