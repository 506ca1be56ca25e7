# SPDX-License-Identifier: Apache-2.0
"""Unpacks Debian packages under ``build/`` instead of installing them.

This needs no root privileges and runs no maintainer scripts, so no service is started.
"""

import os
import pwd
import re
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from tooling.machine import (
    APT_UPDATE,
    SetUpError,
    apt_get,
    find_program,
    is_offline,
    print_line,
)

SERVICE_PROGRAMS: Mapping[str, Sequence[str]] = {
    # Installing gnome-keyring also installs and starts the system's D-Bus service.
    "gnome-keyring-daemon": ("gnome-keyring",),
    "sshd": ("openssh-server", "libnss-wrapper"),
}
"""Programs that tests use, and the packages that contain them."""
_SSHD_HELPERS = {"sshd-session": "SshdSessionPath", "sshd-auth": "SshdAuthPath"}
"""OpenSSH 9.8 and newer start these programs from a fixed path unless an option is set."""


def can_unpack() -> bool:
    return bool(shutil.which("apt-get") and shutil.which("dpkg-deb"))


def unpack(packages: Sequence[str], folder: Path, *, with_libraries: bool = False) -> None:
    """Download Debian packages and extract them into a new folder.

    Args:
        packages: The packages' names.
        folder: Created or replaced only after every package has been extracted.
        with_libraries: Also extract the required libraries that are not installed.

    Raises:
        SetUpError: A package could not be downloaded.
    """
    folder.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder.parent) as name:
        scratch = Path(name)

        def download(*options: str) -> str:
            libraries = _missing_libraries(packages, options) if with_libraries else []
            return apt_get(*options, "download", *{*packages, *libraries}, folder=scratch)

        error = download()
        if error and not is_offline(error):  # The system's package lists are missing or old.
            error = _with_own_lists(download, scratch)
        if error:
            reason = (
                "apt-get cannot reach the network" if is_offline(error) else "apt-get failed"
            )
            raise SetUpError(f"{reason}:\n{error}", "Fix this, then run the command again.")
        for package in sorted(scratch.glob("*.deb")):
            subprocess.run(["dpkg-deb", "-x", package, scratch / "files"], check=True)
        shutil.rmtree(folder, ignore_errors=True)
        (scratch / "files").rename(folder)


def _with_own_lists(download: Callable[..., str], scratch: Path) -> str:
    lists = scratch / "lists"
    cache = scratch / "cache"
    for folder in (lists, cache / "archives"):
        (folder / "partial").mkdir(parents=True)
    options = ("-o", f"Dir::State::Lists={lists}", "-o", f"Dir::Cache={cache}")
    update_error = apt_get(*options, *APT_UPDATE, folder=scratch)
    error = download(*options)
    return error and (update_error or error)


def _missing_libraries(packages: Sequence[str], options: Sequence[str]) -> list[str]:
    """Return the library packages that installing these packages would add."""
    simulation = subprocess.run(
        ["apt-get", *options, "--simulate", "--no-install-recommends", "install", *packages],
        env={**os.environ, "LC_ALL": "C.UTF-8"},
        capture_output=True,
        text=True,
        check=False,
    )
    return re.findall(r"^Inst (lib\S+) \(", simulation.stdout, re.MULTILINE)


def provide(launchers: Path) -> None:
    """Write a launcher for each of ``SERVICE_PROGRAMS`` that the system lacks.

    If a program cannot be provided, print why. The tests that need it are then skipped.
    """
    for program, packages in SERVICE_PROGRAMS.items():
        if find_program(program):
            continue
        if not can_unpack():
            print_line(f"{program} is not installed, so the tests that use it will be skipped.")
            continue
        root = launchers.with_name(program)
        try:
            if not root.is_dir():
                print_line(f"unpacking {packages[0]} into {root}")
                unpack(packages, root, with_libraries=True)
        except SetUpError as error:
            print_line(f"The tests that use {program} will be skipped. {error.happened}")
            continue
        launchers.mkdir(exist_ok=True)
        draft = launchers / f"{program}.new"  # Another run may be using the launcher.
        draft.write_text(launcher(program, root), "utf-8")
        draft.chmod(0o755)
        draft.replace(launchers / program)


def launcher(program: str, root: Path) -> str:
    """Return a shell script that runs an unpacked program with its unpacked libraries."""
    libraries = [path for lib in ("lib", "usr/lib") for path in root.glob(f"{lib}/*-linux-*")]
    variables = {"LD_LIBRARY_PATH": os.pathsep.join(map(str, libraries))}
    command = [str(next(root.glob(f"usr/*bin/{program}")))]
    if program == "sshd":
        variables |= _sshd_account(root)
        for helper, option in _SSHD_HELPERS.items():
            command += [f'-o{option}="{path}"' for path in root.glob(f"usr/lib/*/{helper}")]
    settings = [f"{name}={value}" for name, value in variables.items()]
    return f'#!/bin/sh\nexec env {shlex.join([*settings, *command])} "$@"\n'


def _sshd_account(root: Path) -> dict[str, str]:
    """Return environment variables that simulate the ``sshd`` user account.

    sshd requires that account when it runs as root.
    """
    if os.geteuid() != 0:
        return {}
    accounts = (pwd.getpwuid(0), ("sshd", "x", 65534, 65534, "", "/run/sshd", "/bin/false"))
    lines = (":".join(map(str, account)) for account in accounts)
    (root / "passwd").write_text("".join(f"{line}\n" for line in lines), "utf-8")
    return {
        "LD_PRELOAD": "libnss_wrapper.so",
        "NSS_WRAPPER_PASSWD": str(root / "passwd"),
        "NSS_WRAPPER_GROUP": "/etc/group",
    }
