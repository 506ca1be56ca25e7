# SPDX-License-Identifier: Apache-2.0
"""Downloads packages from the npm registry, pinned by version and hash.

npm only downloads the archives, using the computer's own configuration. It installs no
dependencies and runs no scripts of the packages.
"""

import base64
import hashlib
import re
import subprocess
import tarfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from tooling.machine import SetUpError, packages_of_missing_programs, require
from tooling.processes import ROOT

LOCK = ROOT / "packaging/locks/npm.lock"


@dataclass(frozen=True)
class NpmPackage:
    """An npm package that is pinned in the lock file.

    Attributes:
        name: The name, including its scope.
        version: The exact version.
        integrity: ``sha512-``, followed by the archive's SHA-512 in base64.
    """

    name: str
    version: str
    integrity: str

    @property
    def file(self) -> str:
        """The name that ``npm pack`` gives the archive."""
        return f"{self.name.removeprefix('@').replace('/', '-')}-{self.version}.tgz"

    def is_in(self, folder: Path) -> bool:
        """Return whether a folder contains the archive with the pinned hash."""
        archive = folder / self.file
        digest = hashlib.sha512(archive.read_bytes()).digest() if archive.exists() else b""
        return f"sha512-{base64.b64encode(digest).decode()}" == self.integrity


def locked(lock: str) -> tuple[NpmPackage, ...]:
    """Parse the text of the lock file and return its packages."""
    matches = re.findall(r"^(\S+)@(\S+) (sha512-\S+)$", lock, re.M)
    return tuple(NpmPackage(*match) for match in matches)


def download(packages: Sequence[NpmPackage], cache: Path) -> None:
    """Download the archives that are missing from a folder.

    npm is needed only if an archive is missing.

    Raises:
        SetUpError: If an archive cannot be downloaded or does not match its pinned hash.
    """
    missing = [package for package in packages if not package.is_in(cache)]
    if not missing:
        return
    names = [f"{package.name}@{package.version}" for package in missing]
    why = f"npm is needed to download {' and '.join(names)}."
    require(packages_of_missing_programs({"npm": "npm"}, folders=()), why)
    cache.mkdir(parents=True, exist_ok=True)
    options = ("--ignore-scripts", "--no-update-notifier", "--loglevel=error")
    done = subprocess.run(
        ["npm", "pack", *options, f"--pack-destination={cache}", *names],
        cwd=cache,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )
    if done.returncode:
        error_output = "\n".join(done.stderr.splitlines()[:6])
        raise SetUpError(
            f"Cannot download from the npm registry:\n{error_output}",
            "Connect to the network or set NPM_CONFIG_REGISTRY to a mirror. You can also copy"
            f" {' and '.join(package.file for package in missing)} into {cache}.",
        )
    for package in missing:
        if not package.is_in(cache):
            (cache / package.file).unlink(missing_ok=True)
            raise SetUpError(
                f"{package.file} does not match the hash in the lock file.",
                "Do not continue. Contact the operator of the npm registry that you use.",
            )


def extract(archive: Path, names: Sequence[str], folder: Path) -> None:
    """Copy the files with the given base names from an archive directly into a folder."""
    with tarfile.open(archive) as members:
        for member in members:
            name = PurePosixPath(member.name).name
            if name in names and (content := members.extractfile(member)):
                (folder / name).write_bytes(content.read())
