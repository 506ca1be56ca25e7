# SPDX-License-Identifier: Apache-2.0
"""The notice that a request or token is no longer wanted.

A notice is unsigned, so it may only add caution. It names requests and tokens by digest, never
by content, so the same file can be requested again. It is plain text, because version 0.12.0
reports an unknown JSON file as damaged, and because an approver with OpenSSL can read it.
"""

import re
from collections.abc import Iterable
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

from approver_gui.filesystem import read_limited
from approver_gui.flows.exchange.listing import FolderListing
from approver_gui.parsing.text import ParseError, decode_text

NOTICE_ENDING = ".withdrawn.txt"
_MAX_BYTES = 256 * 1024
_MAX_NOTICES = 1_000  # Only the newest ones in a folder are read.
_NAME = re.compile(r".*\.withdrawn\b.*\.txt", re.IGNORECASE)  # also a numbered copy
_LINE = re.compile(r"^withdrawn: *([0-9a-f]{64}) *$", re.IGNORECASE | re.MULTILINE)


def dump_notice(operation_id: str, digests: Iterable[str], token_number: int = 0) -> bytes:
    """Return the notice for a whole operation or, if a number is given, for that token."""
    subject = f"operation {operation_id}"
    if token_number:
        subject = f"token {token_number} of {subject}"
    sentence = f"The coordinator has withdrawn {subject}, so do not approve it.\n"
    return "".join((sentence, *(f"withdrawn: {digest}\n" for digest in digests))).encode()


def is_notice_name(name: str) -> bool:
    return bool(_NAME.fullmatch(name))


def withdrawn_digests(listing: FolderListing) -> frozenset[str]:
    """Return the hex digests that a folder's notices name. Can block, but never raises."""
    notices = []
    for entry in listing.files:
        if is_notice_name(entry.name):
            with suppress(OSError):  # It was removed after it was listed.
                status = entry.stat()
                notices.append((status.st_mtime_ns, status.st_size, entry.path))
    digests = set[str]()
    for notice in sorted(notices)[-_MAX_NOTICES:]:
        with suppress(OSError, ParseError):
            digests.update(_read_notice(*notice))
    return frozenset(digests)


@lru_cache(maxsize=_MAX_NOTICES)  # Each file of a batch has its own notice.
def _read_notice(_modified_ns: int, _size: int, path: str) -> tuple[str, ...]:
    text = decode_text(read_limited(Path(path), _MAX_BYTES))
    return tuple(digest.lower() for digest in _LINE.findall(text))
