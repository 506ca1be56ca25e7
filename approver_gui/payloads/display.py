# SPDX-License-Identifier: Apache-2.0
"""Formats a preview's values and raw content for both the window and the command line."""

import re
from collections.abc import Callable, Iterator
from datetime import datetime

from approver_gui.payloads.preview import Coverage, PayloadPreview, Value
from approver_gui.text import (
    Sentence,
    grouped,
    has_iban_length,
    render_value,
    safe_text,
    say,
    utc,
)

CONTENT_NOT_SHOWN = say("Content not shown")
COVERAGE_LABELS = {
    Coverage.COMPLETE: say("Complete: every field of the file is in the preview."),
    Coverage.PARTIAL: say("Partial: the file has content that is not in the preview."),
    Coverage.NONE: say("The content is not shown."),
}
BYTES_PER_LINE = 16
TAB_WIDTH = 4
_PRINTABLE = bytes(byte if byte in range(0x20, 0x7F) else ord(".") for byte in range(256))
# The match includes the preceding character, which determines whether a combining accent may be
# shown.
_UNUSUAL_RUN = re.compile(r"[ -~]?[^ -~\t\n]+")
_IBAN = re.compile(r"[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}")
_COIN_ADDRESS = re.compile(
    "0x[0-9A-Fa-f]{40}|(?:bc|tb|bcrt)1[0-9a-z]{39,59}|(?=.*[a-z])[123mn][0-9A-Za-z]{25,34}"
)


def unescaped_text(
    value: Value,
    translate: Callable[[str], str] = str,
    when: Callable[[datetime], str] = utc,
) -> str:
    """Return a cell's complete text without escaping it, so it is still untrusted.

    Escaping is slow, so a view that shows part of a long value escapes only that part.
    """
    return value if type(value) is str else render_value(value, translate, when, str)


def grouped_account(account: str) -> str:
    """Insert spaces into an IBAN or a cryptocurrency address. Other accounts are unchanged."""
    is_iban = has_iban_length(account) and _IBAN.fullmatch(account)
    is_known = is_iban or _COIN_ADDRESS.fullmatch(account)
    return grouped_address(account) if is_known else account


def grouped_address(address: str) -> str:
    """Split an address into groups of four characters, not counting a leading ``0x``."""
    prefix = "0x" if address.startswith("0x") else ""
    starts = range(len(prefix), len(address), 4)
    return prefix + " ".join(address[at : at + 4] for at in starts)


def escape_lines(untrusted: str) -> str:
    """Escape text like ``safe_text``, but keep line feeds and tabs and never truncate."""
    return _UNUSUAL_RUN.sub(lambda run: safe_text(run[0], len(run[0])), untrusted)


def hex_lines(data: bytes, start: int = 0, end: int | None = None) -> Iterator[str]:
    """Yield a hex dump of ``data[start:end]`` with offsets and ASCII characters."""
    stop = len(data) if end is None else min(end, len(data))
    for offset in range(start, stop, BYTES_PER_LINE):
        chunk = data[offset : min(offset + BYTES_PER_LINE, stop)]
        yield f"{offset:08x}  {chunk.hex(' '):<47}  {chunk.translate(_PRINTABLE).decode()}"


def raw_extent(preview: PayloadPreview) -> Sentence:
    """Describe how much of the file is available as raw content."""
    message = say("The whole file ({size} bytes).")
    if len(preview.raw) < preview.size:
        message = say("Only the first {count} of the file's {size} bytes are available here.")
    return message.format(count=grouped(len(preview.raw)), size=grouped(preview.size))
