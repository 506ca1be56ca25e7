# SPDX-License-Identifier: Apache-2.0
"""Refuse deeply nested DER before ``cryptography`` loads it.

Version 50 parses algorithm parameters recursively and without a limit, so a crafted file of
50 KB overflows the stack and ends the process.
"""

import base64
from contextlib import suppress

from approver_gui.parsing.der import elements
from approver_gui.parsing.text import ParseError
from approver_gui.text import say

_MAX_DEPTH = 32
_HARMLESS_BYTES = 512  # Smaller elements cannot nest far enough. Skipping them keeps CRLs fast.
_CONSTRUCTED = 0x20


def require_shallow(untrusted: bytes) -> None:
    """Raise ParseError if DER is nested too deeply. Other damage is left to the loader."""
    containers = [untrusted]
    for _depth in range(_MAX_DEPTH):
        containers = [inner for outer in containers for inner in _large_containers(outer)]
    if containers:
        raise ParseError(say("the data is nested too deeply"))


def require_shallow_pem(untrusted: bytes) -> None:
    """Raise ParseError if any PEM block is nested too deeply."""
    for part in untrusted.split(b"-----"):
        body = b"".join(line for line in part.split(b"\n") if b":" not in line)  # no headers
        try:
            der = base64.b64decode(body)
        except ValueError:
            continue
        require_shallow(der)


def _large_containers(data: bytes) -> list[bytes]:
    """Return the contents of the large constructed elements that precede any damage."""
    contents = []
    with suppress(ValueError):
        for tag, content in elements(data):
            if tag & _CONSTRUCTED and len(content) > _HARMLESS_BYTES:
                contents.append(content)
    return contents
