# SPDX-License-Identifier: Apache-2.0
"""Listing a folder through which people exchange files.

Every part of the program that looks for requests, tokens, replies or receipts uses
:func:`list_folder`, so they all agree about hidden files, unfinished transfers and links.
"""

import os
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from approver_gui.filesystem import DESCRIPTOR_FOLDERS, TEMPORARY_SUFFIX
from approver_gui.flows.exchange.operation_names import folder_id

MAX_NAMES = 20_000  # maximum number of folder entries examined
_TEMPORARY = (TEMPORARY_SUFFIX, ".tmp", ".temp", ".partial", ".crdownload", ".swp", "~")
_WINDOWS_LINK = 0x20000000  # the "name surrogate" bit of a reparse tag, set for junctions

_Entry = os.DirEntry[str]


@dataclass(frozen=True, slots=True)
class FolderListing:
    """The entries of a folder by kind, in no particular order.

    Devices, pipes and the ``._`` files in which macOS stores metadata are omitted.
    """

    folder: Path
    files: list[_Entry] = field(default_factory=list)  # regular files
    folders: list[_Entry] = field(default_factory=list)
    links: list[_Entry] = field(default_factory=list)
    # hidden entries, and files that have the temporary name of an unfinished transfer
    ignored: list[_Entry] = field(default_factory=list)
    is_crowded: bool = False  # whether the folder has more entries than were examined
    error: OSError | None = None  # set if the folder cannot be read

    @property
    def is_empty(self) -> bool:
        return not (self.files or self.folders or self.links or self.ignored)

    def paths(self, *, with_links: bool = False) -> list[Path]:
        """Return the sorted paths of the files, and optionally of the links to files."""
        links = [link for link in self.links if with_links and Path(link).is_file()]
        return [self.folder / name for name in sorted(it.name for it in self.files + links)]

    def operation_folders(self) -> list[tuple[Path, int]]:
        """Return the operations' folders and their modification times, newest first."""
        folders = []
        for entry in self.folders:
            with suppress(OSError):  # It was removed after it was listed.
                if folder_id(entry.name):
                    folders.append((entry.stat(follow_symlinks=False).st_mtime_ns, entry.name))
        return [(self.folder / name, ns) for ns, name in sorted(folders, reverse=True)]


def list_folder(folder: Path, most: int = MAX_NAMES) -> FolderListing:
    """List up to ``most`` entries of a folder without following links. Never raises."""
    if str(folder) in DESCRIPTOR_FOLDERS:
        return FolderListing(folder)
    files, folders, links, ignored = (list[_Entry]() for _kind in range(4))
    try:
        with os.scandir(folder) as entries:
            for number, entry in enumerate(entries):
                if number == most:
                    return FolderListing(folder, files, folders, links, ignored, True)
                name = entry.name
                try:
                    if name[0] in ".~":
                        ignored += () if name.startswith("._") else (entry,)
                    elif entry.is_file(follow_symlinks=False):
                        (ignored if name.lower().endswith(_TEMPORARY) else files).append(entry)
                    elif entry.is_symlink() or _is_junction(entry):
                        links.append(entry)
                    elif entry.is_dir(follow_symlinks=False):
                        folders.append(entry)
                except OSError:
                    continue  # It was removed after it was listed.
    except OSError as error:
        return FolderListing(folder, error=error)
    except ValueError as error:  # The path contains a null character.
        return FolderListing(folder, error=FileNotFoundError(str(error)))
    return FolderListing(folder, files, folders, links, ignored)


def _is_junction(entry: _Entry) -> bool:
    if os.name != "nt":
        return False
    return bool(getattr(entry.stat(follow_symlinks=False), "st_reparse_tag", 0) & _WINDOWS_LINK)
