# SPDX-License-Identifier: Apache-2.0
"""Compare the installed signing code with the checksums of the release.

The wheel and the Debian package contain a checksum list in ``sha256sum`` format, next to the
``signing`` package. The build uses this module, so it must not depend on any installed package.
"""

import hashlib
from pathlib import Path
from typing import NamedTuple

from approver_gui import __version__
from approver_gui.cli.allowed_modules import is_allowed

PACKAGE = Path(__file__).parents[1]
LIST = "signing.sha256"


class ReleaseReport(NamedTuple):
    """The output of ``--version --verbose``, and whether any signing file was changed."""

    text: str
    is_changed: bool


def sums(package: Path = PACKAGE) -> str:
    """Return a sorted line with the SHA-256 and name of each file in ``signing``.

    All files are included, because a shared library with the same name as a module would be
    loaded instead of it.
    """
    folder = package / "signing"
    return _checksums(folder, _file_names(folder))


def _file_names(folder: Path) -> list[str]:
    return sorted(
        path.relative_to(folder).as_posix()
        for path in folder.rglob("*")
        if path.is_file() and path.parent.name != "__pycache__"
    )


def _checksums(folder: Path, names: list[str]) -> str:
    hashes = (hashlib.sha256((folder / name).read_bytes()).hexdigest() for name in names)
    return "".join(f"{digest}  {name}\n" for digest, name in zip(hashes, names, strict=True))


def _allowed_files(package: Path) -> list[str]:
    """Return the names of the files from which Python could load an allowed module."""
    return [
        name
        for name in _file_names(package)
        if name.endswith((".py", ".pyc", ".pyd", ".so"))
        and is_allowed(name.partition(".")[0].replace("/", ".").removesuffix(".__init__"))
    ]


def report(package: Path = PACKAGE) -> ReleaseReport:
    """Compare the signing code with the release, and hash all of the approver's modules."""
    text, is_changed = _signing_report(package)
    names = _allowed_files(package)
    overall = hashlib.sha256(_checksums(package, names).encode()).hexdigest()
    text += (
        f"\n{overall}  all {len(names)} modules that the approver's process may load\n"
        "Compare this hash with that of another copy; no list was shipped for it.\n"
    )
    return ReleaseReport(text, is_changed)


def _signing_report(package: Path) -> ReleaseReport:
    """Compare the signing code with the release's checksum list, if there is one."""
    checksums = sums(package)
    overall = hashlib.sha256(checksums.encode()).hexdigest()
    header = f"approver-gui {__version__}\n\n{overall}  all signing code:\n{checksums}\n"
    try:
        released = (package / LIST).read_text("utf-8", "replace")
    except FileNotFoundError:
        message = (
            "Nothing was compared: there is no release checksum list (normal in a checkout).\n"
        )
        return ReleaseReport(header + message, is_changed=False)
    differences = {*checksums.splitlines()} ^ {*released.splitlines()}
    if differences:
        names = ", ".join(
            sorted({ascii(line.partition("  ")[2])[1:-1] for line in differences})
        )
        message = (
            f"These files DIFFER from release {__version__}: {names}. Do not sign with this"
            " copy.\n"
        )
        return ReleaseReport(header + message, is_changed=True)
    message = (
        "These files match the checksum list that was shipped with release"
        f" {__version__}.\nAnyone who can change the files can also change the list, so"
        " compare the first hash with that of another copy.\n"
    )
    return ReleaseReport(header + message, is_changed=False)
