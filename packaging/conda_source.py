# SPDX-License-Identifier: Apache-2.0
"""Packages of conda-forge for Windows: locked by file name and hash, fetched, unpacked.

They are Python itself and the libraries that it loads. No conda is needed: the client is a
package for pip, in ``requirements-conda.lock``. Run as a script, this renews the other locks,
``windows/python.lock`` and, with what only tests need, ``windows/tests.lock``.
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

from environment import base_interpreter
from machine import SetUpError, tell
from package_tree import fetch as fetch_wheels
from package_tree import lay, pinned
from pip_source import Pip, obtain
from processes import ROOT

LOCK = ROOT / "packaging/windows/python.lock"
TESTS_LOCK = ROOT / "packaging/windows/tests.lock"
_CLIENT_LOCK = ROOT / "packaging/requirements-conda.lock"
_WANTED: Mapping[Path, Sequence[str]] = {
    LOCK: ("bzip2", "libexpat", "libffi", "liblzma", "libzlib", "python=3.11", "vc14_runtime"),
    TESTS_LOCK: ("icu", "libsqlite", "openssl=3"),
}
_HEAD = "# Windows' Python, from conda-forge. Renewed by: python3 packaging/conda_source.py\n"

_CHANNEL = """
import os
from rattler import Channel, ChannelConfig
mirror = os.environ.get("CONDA_CHANNEL_ALIAS")
config = ChannelConfig(channel_alias=mirror.rstrip("/") + "/") if mirror else None
channel = Channel("conda-forge", config)
"""
# The client's threads may outlive the interpreter, which then crashes: so it ends at once.
_FETCH = """
import asyncio, os, sys
from rattler import Client, package_streaming
async def fetch(folder, *names):
    client, address = Client.default_client(), channel.base_url + "win-64/"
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
async def find(*wanted):
    windows = GenericVirtualPackage(PackageName("__win"), Version("10"), BuildString("0"))
    platforms = ["win-64", "noarch"]
    found = await solve([channel], wanted, platforms=platforms, virtual_packages=[windows])
    names = {one.partition("=")[0] for one in wanted}
    for one in sorted(found, key=lambda one: one.file_name):
        if one.name.normalized in names:
            print(one.file_name, "sha256:" + one.sha256.hex(), flush=True)
asyncio.run(find(*sys.argv[1:]))
os._exit(0)
"""


@dataclass(frozen=True)
class CondaPackage:
    """A package as the lock names it.

    Attributes:
        file: its name in the channel: name, version and build.
        sha256: of that file.
    """

    file: str
    sha256: str

    @property
    def name(self) -> str:
        """The package's name."""
        return self.file.rsplit("-", 2)[0]

    @property
    def purl(self) -> str:
        """The package as a bill of materials names it."""
        name, version, build = self.file.removesuffix(".conda").rsplit("-", 2)
        return f"pkg:conda/{name}@{version}?build={build}&channel=conda-forge&subdir=win-64"


def locked(lock: str) -> tuple[CondaPackage, ...]:
    """Return what the lock's text names."""
    found = re.findall(r"^(\S+\.conda) sha256:([0-9a-f]{64})$", lock, re.M)
    return tuple(CondaPackage(file, sha256) for file, sha256 in found)


def fetch(pip: Pip, wanted: Sequence[CondaPackage], kept: Path, folder: Path) -> None:
    """Unpack packages, each into a folder of its name.

    Args:
        pip: fetches the client.
        wanted: what the lock names.
        kept: where their files stay for the next time; whoever has no network puts them there.
        folder: for the unpacked ones.

    Raises:
        SetUpError: one cannot be had, or is not the one that was locked.
    """
    kept.mkdir(parents=True, exist_ok=True)
    client = _client(pip, folder / "client")
    missing = [one.file for one in wanted if not _is_whole(kept / one.file, one)]
    if missing:
        _said(client, _CHANNEL + _FETCH, str(kept), *missing)
    for one in wanted:
        if not _is_whole(kept / one.file, one):
            (kept / one.file).unlink()
            raise SetUpError(
                f"{one.file} is not the package that was locked.",
                "Do not go on: ask who serves conda-forge here.",
            )
        _said(client, _UNPACK, str(kept / one.file), str(folder / one.name))


def install_python(pip: Pip, version: str) -> str:
    """Install a Python version for this machine under ``build`` and return its interpreter.

    Raises:
        SetUpError: conda-forge cannot be reached or does not have the version.
    """
    prefix = ROOT / "build/pythons" / version
    complete = prefix / "complete"
    if not complete.exists():
        tell(f"downloading Python {version} from conda-forge")
        shutil.rmtree(prefix, ignore_errors=True)
        with TemporaryDirectory(dir=ROOT / "build") as scratch:
            client = _client(pip, Path(scratch, "client"))
            _said(client, _CHANNEL + _INSTALL, str(prefix), f"{scratch}/cache", version)
        complete.touch()
    return str(prefix / "bin/python3")


def _is_whole(path: Path, wanted: CondaPackage) -> bool:
    return path.exists() and hashlib.sha256(path.read_bytes()).hexdigest() == wanted.sha256


def _client(pip: Pip, folder: Path) -> Path:
    """Lay the locked client into a folder; return it."""
    wheels = folder.with_name("client-wheels")
    lay(fetch_wheels(pip, pinned(_CLIENT_LOCK.read_text("utf-8")), wheels), folder)
    return folder


def _said(client: Path, script: str, *words: str) -> str:
    done = subprocess.run(
        [base_interpreter(), "-Bc", script, *words],
        env={**os.environ, "PYTHONPATH": str(client)},
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )
    if done.returncode:
        told = "\n".join(done.stderr.splitlines()[-4:])
        raise SetUpError(
            f"Cannot download Python from conda-forge:\n{told}",
            "Connect to the network or set CONDA_CHANNEL_ALIAS to a mirror. For Windows, you "
            "can also copy the files listed in packaging/windows/python.lock into build/conda.",
        )
    return done.stdout


def main() -> int:
    """Renew the locks."""
    with TemporaryDirectory() as scratch:
        client = _client(obtain(base_interpreter(), ROOT / "build"), Path(scratch, "client"))
        for lock, names in _WANTED.items():
            found = _said(client, _CHANNEL + _SOLVE, *names)
            lock.write_text(_HEAD + found, "utf-8")
            tell(f"{lock.relative_to(ROOT)} is renewed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
