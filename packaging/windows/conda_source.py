# SPDX-License-Identifier: Apache-2.0
"""Downloads and unpacks conda-forge packages, pinned by name and hash.

Conda is not needed: the client is a pip package, pinned in ``requirements-conda.lock``. When
run as a script, this module updates three lock files: ``windows/python.lock`` (Python for
Windows and the libraries that it loads), ``windows/tests.lock`` (packages that only the Windows
tests need) and ``locks/openssl.lock`` (OpenSSL for ``dev.py test --pki``).
"""

import hashlib
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from release.tree import fetch as fetch_wheels
from release.tree import lay, pinned
from tooling.environment import base_interpreter
from tooling.machine import SetUpError, tell
from tooling.pip_source import Pip, obtain
from tooling.processes import ROOT
from tooling.python_version import OLDEST

LOCK = ROOT / "packaging/windows/python.lock"
TESTS_LOCK = ROOT / "packaging/windows/tests.lock"
OPENSSL_LOCK = ROOT / "packaging/locks/openssl.lock"
WINDOWS = "win-64"
LINUX = "linux-64"
_CLIENT_LOCK = ROOT / "packaging/locks/requirements-conda.lock"
_WANTED: Mapping[Path, Sequence[str]] = {
    LOCK: ("bzip2", "libexpat", "libffi", "liblzma", "libzlib", "python=3.11", "vc14_runtime"),
    TESTS_LOCK: ("icu", "libsqlite", "openssl=3"),
    OPENSSL_LOCK: ("openssl",),
}
_HEAD = "# {title}. To update, run: python3 packaging/windows/conda_source.py\n"

_CHANNEL = """
import os
from rattler import Channel, ChannelConfig
mirror = os.environ.get("CONDA_CHANNEL_ALIAS")
config = ChannelConfig(channel_alias=mirror.rstrip("/") + "/") if mirror else None
channel = Channel("conda-forge", config)
"""
# The scripts call os._exit(), because the client's threads can outlive the interpreter and
# crash it.
_FETCH = """
import asyncio, os, sys
from rattler import Client, package_streaming
async def fetch(platform, folder, *names):
    client, address = Client.default_client(), channel.base_url + platform + "/"
    for name in names:
        await package_streaming.download_to_path(client, address + name, folder + "/" + name)
try:
    asyncio.run(fetch(*sys.argv[1:]))
except (OSError, RuntimeError) as error:
    print(error, file=sys.stderr, flush=True)
    os._exit(1)
os._exit(0)
"""
_UNPACK = """
import sys
from rattler import package_streaming
package_streaming.extract(*sys.argv[1:])
"""
_INSTALL = """
import asyncio, os, sys
from rattler import VirtualPackage, install, solve
async def create(prefix, cache, version):
    system = VirtualPackage.detect()
    found = await solve([channel], [f"python={version}"], virtual_packages=system)
    await install(found, prefix, cache_dir=cache, show_progress=False)
asyncio.run(create(*sys.argv[1:]))
os._exit(0)
"""
_SOLVE = """
import asyncio, os, sys
from rattler import BuildString, GenericVirtualPackage, PackageName, Version, solve
async def find(platform, *wanted):
    versions = {"__win": "10"} if platform == "win-64" else {"__unix": "0", "__glibc": "2.36"}
    system = [
        GenericVirtualPackage(PackageName(name), Version(version), BuildString("0"))
        for name, version in versions.items()
    ]
    platforms = [platform, "noarch"]
    found = await solve([channel], wanted, platforms=platforms, virtual_packages=system)
    names = {one.partition("=")[0] for one in wanted}
    for one in sorted(found, key=lambda one: one.file_name):
        if one.name.normalized in names:
            print(one.file_name, "sha256:" + one.sha256.hex(), flush=True)
asyncio.run(find(*sys.argv[1:]))
os._exit(0)
"""


@dataclass(frozen=True)
class CondaPackage:
    """A conda package that is pinned in a lock file.

    Attributes:
        file: The file name in the channel, which contains the name, version and build.
        sha256: The file's SHA-256.
    """

    file: str
    sha256: str

    @property
    def name(self) -> str:
        """The package's name."""
        return self.file.rsplit("-", 2)[0]

    @property
    def purl(self) -> str:
        """The package URL (purl) that identifies the package in a bill of materials."""
        name, version, build = self.file.removesuffix(".conda").rsplit("-", 2)
        return f"pkg:conda/{name}@{version}?build={build}&channel=conda-forge&subdir=win-64"


def locked(lock: str) -> tuple[CondaPackage, ...]:
    """Parse the text of a lock file and return its packages."""
    matches = re.findall(r"^(\S+\.conda) sha256:([0-9a-f]{64})$", lock, re.M)
    return tuple(CondaPackage(file, sha256) for file, sha256 in matches)


def fetch(
    pip: Pip, wanted: Sequence[CondaPackage], kept: Path, folder: Path, platform: str = WINDOWS
) -> None:
    """Download packages and unpack each into a folder named after it.

    Args:
        pip: Used to download the conda client.
        wanted: The packages from the lock file.
        kept: The download cache. On a computer without a network, copy the files there.
        folder: The parent folder for the unpacked packages.
        platform: The platform that the packages were built for.

    Raises:
        SetUpError: If a package cannot be downloaded or does not match its pinned hash.
    """
    kept.mkdir(parents=True, exist_ok=True)
    client = _client(pip, folder / "client")
    missing = [
        package.file for package in wanted if not _matches_hash(kept / package.file, package)
    ]
    if missing:
        _run_client(client, _CHANNEL + _FETCH, platform, str(kept), *missing)
    for package in wanted:
        if not _matches_hash(kept / package.file, package):
            (kept / package.file).unlink()
            raise SetUpError(
                f"{package.file} does not match the hash in the lock file.",
                "Do not continue. Contact the administrator of the conda-forge server that you"
                " use.",
            )
        _run_client(client, _UNPACK, str(kept / package.file), str(folder / package.name))


def is_python_version(text: str) -> bool:
    """Return whether the text is a version number such as 3.15 or 3.13.5."""
    return re.fullmatch(r"3(\.[0-9]{1,3}){1,2}", text) is not None


def require_python_version(text: str) -> None:
    """Raise SetUpError unless the text is a version number that is not too old."""
    if not is_python_version(text):
        raise SetUpError(
            f"{text!r} is not a Python version number.", "Give one such as 3.15 or 3.13.5."
        )
    if int(text.split(".")[1]) < OLDEST[1]:
        raise SetUpError(f"Python {text} is not supported.", f"Use 3.{OLDEST[1]} or newer.")


def install_python(pip: Pip, version: str) -> str:
    """Install a Python version under ``build`` and return its interpreter's path.

    Raises:
        SetUpError: If ``version`` is not a version number, or if conda-forge cannot be reached
            or does not have it.
    """
    require_python_version(version)  # It names a folder that is deleted below.
    prefix = ROOT / "build/pythons" / version
    complete = prefix / "complete"
    if not complete.exists():
        tell(f"downloading Python {version} from conda-forge")
        shutil.rmtree(prefix, ignore_errors=True)
        with TemporaryDirectory(dir=ROOT / "build") as scratch:
            client = _client(pip, Path(scratch, "client"))
            arguments = (str(prefix), f"{scratch}/cache", version)
            try:
                _run_client(client, _CHANNEL + _INSTALL, *arguments)
            except SetUpError as error:
                remedy = (
                    f"Check that conda-forge has Python {version}. If it cannot be reached, set"
                    " CONDA_CHANNEL_ALIAS to a mirror."
                )
                raise SetUpError(error.happened, remedy) from error
        complete.touch()
    return str(prefix / "bin/python3")


def _matches_hash(path: Path, wanted: CondaPackage) -> bool:
    return path.exists() and hashlib.sha256(path.read_bytes()).hexdigest() == wanted.sha256


def _client(pip: Pip, folder: Path) -> Path:
    """Unpack the pinned conda client into a folder and return that folder."""
    wheels = folder.with_name("client-wheels")
    lay(fetch_wheels(pip, pinned(_CLIENT_LOCK.read_text("utf-8")), wheels), folder)
    return folder


def _run_client(client: Path, script: str, *arguments: str) -> str:
    done = subprocess.run(
        [base_interpreter(), "-Bc", script, *arguments],
        env={**os.environ, "PYTHONPATH": str(client)},
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )
    if done.returncode:
        error_output = "\n".join(done.stderr.splitlines()[-4:])
        raise SetUpError(
            f"Cannot download from conda-forge:\n{error_output}",
            "Connect to the network or set CONDA_CHANNEL_ALIAS to a mirror. For Windows, you "
            "can also copy the files listed in packaging/windows/python.lock into build/conda.",
        )
    return done.stdout


def main() -> int:
    """Update the lock files with the current packages from conda-forge."""
    with TemporaryDirectory() as scratch:
        client = _client(obtain(base_interpreter(), ROOT / "build"), Path(scratch, "client"))
        for lock, names in _WANTED.items():
            is_linux = lock == OPENSSL_LOCK
            title = "OpenSSL for Linux on x86_64" if is_linux else "Python for Windows"
            platform = LINUX if is_linux else WINDOWS
            entries = _run_client(client, _CHANNEL + _SOLVE, platform, *names)
            lock.write_text(_HEAD.format(title=title) + entries, "utf-8")
            tell(f"updated {lock.relative_to(ROOT)}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
