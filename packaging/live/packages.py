# SPDX-License-Identifier: Apache-2.0
"""The live system's Debian packages, pinned by version and SHA-256.

``packages.lock`` has one line per package: its purpose, its SHA-256 and its path in the Debian
archive. ``renew`` regenerates the file, and a build accepts only the listed packages. apt
downloads them, regardless of the build computer's own Debian release. Versions that the mirrors
no longer have are downloaded from a Debian snapshot archive.
"""

import hashlib
import os
import re
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from urllib.error import URLError
from urllib.parse import unquote
from urllib.request import urlopen

from deb.package import TEMPLATES
from tooling.machine import APT_UPDATE, SetUpError, apt_get, apt_mirrors, as_root, print_line

LOCK = Path(__file__).with_name("packages.lock")
KEYRING = Path("/usr/share/keyrings/debian-archive-keyring.gpg")
RELEASE = "bookworm"
SYSTEM = "system"
FIRMWARE = "firmware"
TOOLS = "tools"
_WANTED: Mapping[str, Sequence[str]] = {
    SYSTEM: (
        # Debian maintains this kernel in its security archive. Unlike the release's default
        # kernel, it supports current laptops and NTFS.
        "linux-image-6.12-amd64",
        *("kmod", "udev", "dash", "libc-bin", "tzdata"),
        *("xserver-xorg-core", "xserver-xorg-video-fbdev", "xserver-xorg-input-libinput"),
        *("x11-xkb-utils", "xkb-data", "matchbox-window-manager"),
        *("pcscd", "libccid", "opensc-pkcs11"),
    ),
    FIRMWARE: ("shim-signed", "grub-efi-amd64-signed"),
    TOOLS: ("zstd", "xorriso", "grub-common", "grub-pc-bin", "dosfstools", "mtools"),
}
"""The packages to install, by purpose.

The boot loaders for Secure Boot are signed by Microsoft and by Debian.
"""
_ONLY_TO_INSTALL = {
    # Dependencies that are only needed during installation, or for features that the live
    # system never uses.
    *("adduser", "debconf", "dpkg", "perl-base", "liblocale-gettext-perl", "passwd", "tar"),
    *("keyboard-configuration", "lsb-base", "sysvinit-utils", "x11-common", "linux-base"),
    *("initramfs-tools", "initramfs-tools-core", "klibc-utils", "libklibc", "busybox", "cpio"),
    *("coreutils", "util-linux", "util-linux-extra", "mount", "logsave", "zstd", "debianutils"),
    *("libpam0g", "libpam-modules", "libpam-modules-bin", "libpam-runtime", "fontconfig"),
    *("libsemanage2", "libsemanage-common", "libsepol2", "gettext-base"),
    *("perl", "libperl5.36", "perl-modules-5.36", "libfile-find-rule-perl", "usrmerge"),
    *("libnumber-compare-perl", "libtext-glob-perl", "init-system-helpers", "media-types"),
    # 3D rendering, and the compiler that its drivers depend on.
    *("libgl1-mesa-dri", "libllvm15", "libz3-4", "libdrm-amdgpu1", "libdrm-intel1"),
    *("libdrm-nouveau2", "libdrm-radeon1", "libsensors5", "libsensors-config"),
    *("libicu72", "libxml2"),
}


@dataclass(frozen=True, slots=True)
class DebianPackage:
    """One package in the lock file."""

    purpose: str  # SYSTEM, FIRMWARE or TOOLS
    sha256: str
    place: str  # path in the Debian archive, starting at ``pool``

    @property
    def file_name(self) -> str:
        return self.place.rpartition("/")[2]

    @property
    def name(self) -> str:
        return self.file_name.partition("_")[0]

    @property
    def archive(self) -> str:
        """The name of the Debian archive that contains the package.

        Security updates are in a separate archive.
        """
        return "debian-security" if self.place.startswith("pool/updates/") else "debian"


@dataclass(frozen=True, slots=True)
class PackageList:
    """The locked packages, and a time at which all of them were in the Debian archive."""

    noted_at: datetime
    packages: tuple[DebianPackage, ...]

    def text(self) -> str:
        lines = (
            f"{package.purpose:<8} {package.sha256} {package.place}\n"
            for package in self.packages
        )
        return f"{self.noted_at:%Y%m%dT%H%M%SZ}\n{''.join(lines)}"

    def of(self, *purposes: str) -> tuple[DebianPackage, ...]:
        return tuple(package for package in self.packages if package.purpose in purposes)


def read_list(text: str) -> PackageList:
    """Parse the text of the lock file. Raises ValueError for an invalid line."""
    moment, *lines = text.splitlines()
    noted_at = datetime.strptime(moment, "%Y%m%dT%H%M%SZ").replace(tzinfo=UTC)
    line = re.compile(r"(system|firmware|tools) +([0-9a-f]{64}) (pool/[\w.+~/-]+_\w+\.deb)")
    matches = [line.fullmatch(row) for row in lines]
    if not matches or None in matches:
        raise ValueError(lines[matches.index(None)] if matches else "no package")
    return PackageList(
        noted_at, tuple(DebianPackage(*match.groups()) for match in matches if match)
    )


def mirrors() -> tuple[str, str]:
    """Return the URLs of the Debian mirror and of its security archive.

    They come from ``DEBIAN_MIRROR`` if it is set, otherwise from apt.

    Raises:
        SetUpError: If neither provides them.
    """
    if given := os.environ.get("DEBIAN_MIRROR", "").rstrip("/"):
        return f"{given}/debian", f"{given}/debian-security"
    known = [url.rstrip("/") for url in apt_mirrors()]
    ends = ("/debian", "/debian-security")
    urls = [next((url for url in known if url.endswith(end)), "") for end in ends]
    if not all(urls):
        raise SetUpError(
            "apt on this computer has no Debian mirror with security updates.",
            "Set DEBIAN_MIRROR to the URL that contains /debian.",
        )
    return urls[0], urls[1]


class Apt:
    """An apt wrapper with its own Debian package lists, independent of the system's.

    Args:
        folder: The folder for the package lists.
        mirrors: The URLs of the Debian archive and of its security archive.
    """

    def __init__(self, folder: Path, mirrors: tuple[str, str]) -> None:
        self._folder = folder
        for name in ("lists/partial", "archives/partial"):
            (folder / name).mkdir(parents=True, exist_ok=True)
        (folder / "status").write_text("")  # as if no packages were installed
        suites = (RELEASE, f"{RELEASE}-updates")
        archive, security = mirrors
        places = [f"{archive} {suite}" for suite in suites]
        places.append(f"{security} {RELEASE}-security")
        lines = (f"deb [signed-by={KEYRING}] {place} main\n" for place in places)
        (folder / "sources.list").write_text("".join(lines), "utf-8")

    def update(self) -> None:
        """Download the package lists. Raises SetUpError on failure."""
        if not KEYRING.exists():
            raise SetUpError(
                "The Debian archive keyring is not installed.",
                as_root(["debian-archive-keyring"]),
            )
        if failure := apt_get(*self._options(), *APT_UPDATE):
            raise SetUpError(
                f"Cannot download the Debian package lists:\n{failure}", "Try again later."
            )

    def chosen(self, names: Sequence[str]) -> list[str]:
        """Return these packages and all their dependencies, each as NAME=VERSION."""
        args = ("install", "--yes", "--print-uris", "--no-install-recommends")
        output = self._run("apt-get", "-qq", *args, *names)
        files = re.findall(r"^'\S+' (\S+)_(\S+)_\w+\.deb ", output, re.M)
        return [f"{name}={unquote(version)}" for name, version in files]

    def records(self, packages: Sequence[str]) -> list[dict[str, str]]:
        """Return the apt records of the given packages, omitting unknown packages."""
        output = self._run("apt-cache", "show", *packages, may_fail=True)
        parsed = [
            dict(re.findall(r"^(\w+): (.+)", stanza, re.M)) for stanza in output.split("\n\n")
        ]
        return [record for record in parsed if record]

    def download(self, packages: Sequence[str], folder: Path) -> None:
        """Download packages, given as NAME=VERSION, to a folder, skipping failures."""
        if failure := apt_get(*self._options(), "download", *packages, folder=folder):
            print_line(f"some packages could not be downloaded from the mirror: {failure}")

    def _options(self) -> list[str]:
        settings = {
            "Dir::Etc::sourcelist": self._folder / "sources.list",
            "Dir::Etc::sourceparts": "/dev/null",
            "Dir::State::lists": self._folder / "lists",
            "Dir::State::status": self._folder / "status",
            "Dir::Cache": self._folder,
            "Dir::Cache::archives": self._folder / "archives",
            "APT::Sandbox::User": "",
            "APT::Architecture": "amd64",
        }
        return [word for name, value in settings.items() for word in ("-o", f"{name}={value}")]

    def _run(self, program: str, *args: str, may_fail: bool = False) -> str:
        line = [program, *self._options(), *args]
        done = subprocess.run(line, capture_output=True, text=True, check=False)
        if done.returncode and not may_fail:
            raise SetUpError(
                f"Debian does not have these packages:\n{done.stderr.strip()[-1000:]}",
                "Correct their names in packaging/live/packages.py.",
            )
        return done.stdout


# --- Checking completeness ---


def lacking(wanted: PackageList, apt: Apt) -> list[str]:
    """Return the dependencies of the locked packages that are missing from the list.

    Raises:
        SetUpError: If the mirror is unreachable or no longer has a locked version.
    """
    apt.update()
    missing: list[str] = []
    for purpose in (SYSTEM, TOOLS):
        listed = {package.sha256: package.name for package in wanted.of(purpose)}
        records = apt.records([*listed.values()])
        available = {
            record["SHA256"]: f"{record['Package']}={record['Version']}" for record in records
        }
        if dropped := [name for sha256, name in listed.items() if sha256 not in available]:
            raise SetUpError(
                "The Debian mirrors no longer have the locked versions of:"
                f" {', '.join(dropped)}.",
                "Renew the list: python3 packaging/dev.py package --live --renew",
            )
        needed = apt.chosen([available[sha256] for sha256 in listed])
        names = {spec.partition("=")[0] for spec in needed}
        missing += sorted(names - {*listed.values()} - _ONLY_TO_INSTALL)
    return missing


# --- Renewing ---


def renew(apt: Apt) -> PackageList:
    """Regenerate the lock file with the newest version of every required package.

    Raises:
        SetUpError: If the mirror is unreachable or a package is unknown.
    """
    apt.update()
    depends = re.findall(r"^Depends: (.+)", (TEMPLATES / "control").read_text("utf-8"), re.M)
    ours = [re.sub(r".*\| *| *\(.*", "", dependency) for dependency in depends[0].split(", ")]
    packages: list[DebianPackage] = []
    for purpose, wanted in _WANTED.items():
        versions = apt.chosen([*wanted, *(ours if purpose == SYSTEM else ())])
        records = apt.records(versions)
        described = {
            DebianPackage(purpose, record["SHA256"], record["Filename"]) for record in records
        }
        packages += (
            package
            for package in sorted(described, key=lambda item: item.file_name)
            if package.name in wanted
            or (purpose != FIRMWARE and package.name not in _ONLY_TO_INSTALL)
        )
    package_list = PackageList(datetime.now(UTC), tuple(packages))
    LOCK.write_text(package_list.text(), "utf-8")
    return package_list


# --- Downloading ---


def fetch(
    wanted: PackageList, folder: Path, apt: Apt | None = None, snapshot: str = ""
) -> dict[str, Path]:
    """Download the packages and return their files, keyed by archive path.

    Files that are already present are reused.

    Args:
        wanted: The packages to download.
        folder: The download folder.
        apt: The apt instance to try first.
        snapshot: The URL of a Debian snapshot archive, if available.

    Raises:
        SetUpError: If a package cannot be downloaded or has the wrong SHA-256.
    """
    folder.mkdir(parents=True, exist_ok=True)
    missing = [package for package in {*wanted.packages} if not _is_downloaded(package, folder)]
    if missing and apt:
        print_line(f"downloading {len(missing)} Debian packages")
        _download_from_mirror(missing, folder, apt)
    for package in missing:
        if not _is_downloaded(package, folder):
            _download_from_snapshot(package, wanted.noted_at, folder, snapshot)
    return {package.place: folder / package.file_name for package in wanted.packages}


def _is_downloaded(package: DebianPackage, folder: Path) -> bool:
    path = folder / package.file_name
    if not path.exists():
        return False
    if hashlib.sha256(path.read_bytes()).hexdigest() == package.sha256:
        return True
    path.unlink()
    return False


def _download_from_mirror(wanted: Sequence[DebianPackage], folder: Path, apt: Apt) -> None:
    """Download with apt the packages that the Debian mirrors still have."""
    apt.update()
    names = {package.name: package for package in wanted}
    versions = [
        f"{record['Package']}={record['Version']}"
        for record in apt.records([*names])
        if names[record["Package"]].sha256 == record["SHA256"]
    ]
    with tempfile.TemporaryDirectory(dir=folder) as scratch:
        if versions:
            apt.download(versions, Path(scratch))
        for path in Path(scratch).glob("*.deb"):
            package = names[path.name.partition("_")[0]]
            path.rename(folder / package.file_name)  # apt writes the version's colon as %3a


def _download_from_snapshot(
    package: DebianPackage, noted_at: datetime, folder: Path, snapshot: str
) -> None:
    """Download a package from the Debian snapshot archive."""
    where = f"{snapshot}/{package.archive}/{noted_at:%Y%m%dT%H%M%SZ}/{package.place}"
    reason = "its SHA-256 does not match the lock file"
    try:
        with urlopen(where, timeout=60) as response:  # noqa: S310  its hash is what counts
            (folder / package.file_name).write_bytes(response.read())
    except ValueError:  # no snapshot URL was given
        reason = (
            "the mirror no longer has this version, and DEBIAN_SNAPSHOT does not specify an"
            " archive"
        )
    except (URLError, OSError) as error:
        reason = str(error)
    if not _is_downloaded(package, folder):
        raise SetUpError(
            f"Cannot download {package.file_name}: {reason}.",
            "To build with the current packages, run:\n\n"
            "    python3 packaging/dev.py package --live --renew\n\n"
            "To keep the locked ones, set DEBIAN_SNAPSHOT as packaging/README.md describes, or"
            f" put the file with this SHA-256 into {folder}:\n\n    {package.sha256}",
        )


def unpack(packages: Sequence[Path], tree: Path) -> None:
    """Unpack packages into one tree with Debian's layout, without running scripts."""
    for name in ("bin", "sbin", "lib", "lib64"):
        (tree / "usr" / name).mkdir(parents=True, exist_ok=True)
        with suppress(FileExistsError):
            (tree / name).symlink_to(f"usr/{name}")
    for package in packages:
        with subprocess.Popen(
            ["dpkg-deb", "--fsys-tarfile", package], stdout=subprocess.PIPE
        ) as archive:
            command = ("tar", "-x", "--no-same-owner", "--keep-directory-symlink")
            subprocess.run([*command, "-C", tree], stdin=archive.stdout, check=True)
        if archive.returncode:
            raise SetUpError(f"Cannot unpack {package}.", f"Delete it: {os.fspath(package)}")
