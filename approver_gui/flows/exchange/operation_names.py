# SPDX-License-Identifier: Apache-2.0
"""An operation's ID, and the names of its folder and files on a drive.

    key-usage-salaries-2026-12-b055a37e/
        b055a37e.request.json
        b055a37e-token-1.json
        b055a37e.receipt.json

IDs and names are unverified labels. Files are always matched by digest.

Version 0.2.0 lists only the folders that match ``key-usage-*-`` and eight hex digits, so a
subject is never empty. Each file of a batch has its own ID, and the folder has the first one.
"""

import re
import unicodedata
from pathlib import Path

ID_DIGITS = 8
MAX_SUBJECT = 40
_ID = f"([0-9a-f]{{{ID_DIGITS}}})"
_FOLDER = re.compile(
    rf"(?:key-usage|key-management|user|quorum|cluster|registration|token)-.+-{_ID}",
    re.IGNORECASE,
)
_FILE = re.compile(rf"{_ID}(?:-token-|-part-|\.).*\.json", re.IGNORECASE)
_NOT_PORTABLE = re.compile(r"[^a-z0-9_]+")


def operation_id(digest: bytes | str) -> str:
    """Return the ID for the digest of a request or, without a review, of the first token."""
    return (digest if isinstance(digest, str) else digest.hex())[:ID_DIGITS]


def portable_subject(text: str) -> str:
    """Reduce untrusted text to lower-case ASCII letters, digits, underscores and hyphens."""
    letters = unicodedata.normalize("NFKD", text.casefold())
    unaccented = "".join(c for c in letters if not unicodedata.combining(c))
    return _NOT_PORTABLE.sub("-", unaccented).strip("-")[:MAX_SUBJECT].strip("-")


def folder_name(service: str, subject: str, op_id: str) -> str:
    parts = portable_subject(service) or "token", portable_subject(subject) or "operation"
    return "-".join((*parts, op_id))


def folder_id(name: str) -> str:
    """Return the ID in the name of an operation's folder, or "" for any other name."""
    match = _FOLDER.fullmatch(name)
    return match[1].lower() if match else ""


def recorded_path(text: str) -> Path:
    """Parse a path from the journal, which may have been restored from Windows."""
    return Path(text if text.startswith("/") else text.replace("\\", "/"))


def labelled_id(path: Path) -> str:
    """Return the ID in a file's name, otherwise the one in its folder's name, or ""."""
    match = _FILE.fullmatch(path.name)
    return match[1].lower() if match else folder_id(path.parent.name)


def drive_folder(folder: Path) -> Path:
    """Return the parent of an operation's folder. Any other folder is returned unchanged."""
    return folder.parent if folder_id(folder.name) else folder


def request_name(op_id: str) -> str:
    return f"{op_id}.request.json"


def source_stem(path: Path) -> str:
    """Return the part of a request's or token's name with which its replies' names begin."""
    return path.stem.removesuffix(".request")


def token_name(op_id: str, number: int, part: int = 0) -> str:
    """Return a token's file name. ``part`` is 0 unless a transaction has several tokens."""
    return f"{op_id}-token-{number}{_part(part)}.json"


def receipt_name(op_id: str, part: int = 0) -> str:
    return f"{op_id}{_part(part)}.receipt.json"


def _part(part: int) -> str:
    return f"-part-{part:03}" if part else ""
