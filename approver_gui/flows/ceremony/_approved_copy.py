# SPDX-License-Identifier: Apache-2.0
"""The copy of the signed content that recipients get if the chosen file has changed."""

from dataclasses import replace
from pathlib import Path

from approver_gui.flows.ceremony.recipient_files import RecipientFiles
from approver_gui.flows.ceremony.sheets import place_for
from approver_gui.flows.files import portable_file_name, write_file
from approver_gui.flows.folder_timeout import require_response


def with_copy_name(files: RecipientFiles) -> RecipientFiles:
    """Return the files with the names that the copy and its signature have by default."""
    stem, ending = _copy_name(files)
    return _renamed(files, stem + ending)


def save_copy(files: RecipientFiles, data: bytes, folder: Path) -> RecipientFiles:
    """Save the signed content, and return the files with a command that verifies it.

    An identical file is reused, and no file is overwritten. Raises FileAccessError.
    """
    stem, ending = _copy_name(files)
    require_response(folder)
    path, exists = place_for(folder, stem + ending, data, ending)
    if not exists:
        write_file(path, data)
    return _renamed(files, path.name)


def _copy_name(files: RecipientFiles) -> tuple[str, str]:
    """Return the stem and the ending, such as ``pay-approved`` and ``.csv``."""
    name = Path(portable_file_name(files.payload.name))
    stem = name.stem.removesuffix(".tar")
    return f"{stem}-approved", name.name.removeprefix(stem)


def _renamed(files: RecipientFiles, name: str) -> RecipientFiles:
    ending = files.signature_name.removeprefix(portable_file_name(files.payload.name))
    payload = replace(files.payload, name=name)
    return replace(files, payload=payload, signature_name=name + ending)
