# SPDX-License-Identifier: Apache-2.0
"""Which files and journal events a backup protects, and the files' names in it.

A name starts with ``data/`` or ``state/`` and is valid on Linux and on Windows. As in Cygwin, a
character that Windows forbids is moved to U+F000 and above. U+F000 itself stands for nothing,
and sets apart a name that is reserved or differs from another only in case.
"""

import fnmatch
import os
import re
from collections.abc import Collection, Iterator
from pathlib import Path

from approver_gui.filesystem import TEMPORARY_PREFIX, TEMPORARY_SUFFIX
from approver_gui.flows.user_files import names_a_device
from approver_gui.settings import AppFolders
from approver_gui.system import IS_WINDOWS

JOURNAL = "state/journal.jsonl"
_EXCLUDED = (
    *("data/keys", "data/authorities"),  # They can depend on this computer's keyring.
    # Payloads must not outlive their operation.
    *("data/received", "state/reviewed", "state/replies/*.unfinished"),
    "data/open-requests",  # An old backup would reopen executed requests.
    # Without these, ``executor init`` locks every user again.
    *("data/executor/password*", "data/executor/locking.json", "data/executor/executor.json"),
    "state/probe",  # unencrypted credentials for a disposable cluster
    *("state/transcripts", "state/restoring", f"{JOURNAL}.new", "*.lock", "*.decisions"),
    *(
        f"*/{TEMPORARY_PREFIX}*{TEMPORARY_SUFFIX}",
        "data/setups/*.sessions",
        "data/setups/*-shm",
    ),
)
_is_excluded = re.compile("|".join(map(fnmatch.translate, _EXCLUDED)), re.IGNORECASE).match
_MAX_NAME_BYTES = 1024
_MAX_PART_BYTES = 255
_NOTHING = "\uf000"
_FORBIDDEN = re.compile(r'[\x00-\x1f<>:"\\|?*\udc80-\udcff]|~(?=[0-9])')  # ~1: a short name
_ORIGINALS = {0xF000: ""} | {
    0xF000 + code: bytes([code]).decode("ascii", "surrogateescape")
    for code in range(1, 0x100)
    if chr(code) not in "./"
}


def local_files(places: AppFolders) -> Iterator[tuple[str, os.DirEntry[str]]]:
    """Yield the name and entry of everything but folders and exclusions. Raises OSError."""
    for name, folder in (("data", places.data), ("state", places.state)):
        yield from _files_in(name, str(folder))


def _files_in(parent: str, folder: str) -> Iterator[tuple[str, os.DirEntry[str]]]:
    try:
        with os.scandir(folder) as listing:
            entries = {entry.name: entry for entry in listing}
    except FileNotFoundError:
        return
    taken = set()
    for original in sorted(entries, reverse=True):  # Lower case keeps its name.
        entry = entries.pop(original)
        part = _portable(original)
        if _is_excluded(f"{parent}/{original}"):
            continue
        while part.upper() in taken:
            part += _NOTHING
        taken.add(part.upper())
        if entry.is_dir(follow_symlinks=False):
            yield from _files_in(f"{parent}/{part}", entry.path)
        else:
            yield f"{parent}/{part}", entry


def _portable(part: str) -> str:
    part = _FORBIDDEN.sub(lambda match: chr(0xF000 + ord(match[0]) % 0x100), part)
    return _NOTHING * names_a_device(part) + part + _NOTHING * part.endswith((".", " "))


def local_name(name: str) -> str:
    """Return the name that a file from a backup has on this system."""
    return name if IS_WINDOWS else _original(name)


def _original(name: str) -> str:
    return name if name.isascii() else name.translate(_ORIGINALS)


def path_of(name: str, places: AppFolders) -> Path:
    root, _, rest = local_name(name).partition("/")
    return {"config": places.config, "data": places.data, "state": places.state}[root] / rest


def invalid_name(untrusted: Collection[str]) -> str | None:
    """Return a name that is unsafe, excluded or in conflict with another, or None."""
    seen: dict[str, tuple[str, bool]] = {}
    for name in untrusted:
        path, *parts = name.split("/")
        if path not in ("data", "state") or not parts or len(name) > _MAX_NAME_BYTES:
            return name
        for depth, part in enumerate(parts, 1):
            path = f"{path}/{part}"
            is_folder = depth < len(parts)
            if is_folder and seen.get(path.upper()) == (path, True):
                continue
            plain = _original(part)
            spellings = {path.upper(), _original(path)}
            if (
                plain in ("", ".", "..")
                or part != _portable(part)
                or len(plain.encode(errors="surrogateescape")) > _MAX_PART_BYTES
                or _is_excluded(_original(path))
                or not seen.keys().isdisjoint(spellings)
            ):
                return name
            seen.update(dict.fromkeys(spellings, (path, is_folder)))
    return None
