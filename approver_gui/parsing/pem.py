# SPDX-License-Identifier: Apache-2.0
"""Find the PEM blocks in any surrounding text, and parse their content strictly.

This tolerates indentation from email, changed line endings and line widths, and line breaks
that JSON or an environment variable wrote as a backslash followed by "n".

Sources: RFC 7468 (PEM), RFC 1421 (headers of an encrypted PKCS#1 key).
"""

import re
from dataclasses import dataclass, field

from approver_gui.parsing.file_types import bare_public_key
from approver_gui.parsing.mail import out_of_mail
from approver_gui.parsing.text import ParseError, base64_bytes, decode_text, plain_spaces
from approver_gui.text import say

_EDGE = re.compile(r"-----(BEGIN|END) ([^\n-]{1,60})-----")
_BEGINNING = re.compile("^[ \t>]*-----BEGIN ", re.MULTILINE)
_CHANGED_DASHES = re.compile(
    "[\u2010-\u2015\u2212-]{1,5}\\s*BEGIN [A-Z0-9 ]+[\u2010-\u2015\u2212-]"
)
_AT_LINE_START = re.compile("^[ \t>]+|[ \t]+$", re.MULTILINE)
_SPELT_LINE_ENDS = re.compile(r"(?:\\{1,4}r)?\\{1,4}n")
_HEADERS = re.compile(r"Proc-Type: 4,ENCRYPTED\n+DEK-Info: ([A-Z0-9-]+),([0-9A-Fa-f]+)\n+")
_WIDTH = 64


@dataclass(frozen=True, slots=True)
class PemBlock:
    """A PEM block. Its repr omits the content, which may be secret."""

    label: str
    text: bytes = field(repr=False)  # in OpenSSL's format, without a final newline
    der: bytes = field(repr=False)
    has_headers: bool = False  # whether it has legacy encryption headers


def is_pem(untrusted: bytes) -> bool:
    try:
        return _BEGINNING.search(plain_spaces(decode_text(out_of_mail(untrusted)))) is not None
    except ParseError:
        return False


def is_key_like(untrusted: bytes) -> bool:
    """Return whether a file is PEM of any kind, or a public key without PEM lines."""
    return is_pem(untrusted) or bare_public_key(untrusted) is not None


def blocks(text: str) -> tuple[PemBlock, ...]:
    plain = _AT_LINE_START.sub("", plain_spaces(text))
    if re.search(r"-----BEGIN [^\n-]{1,60}-----\\", plain):
        plain = _SPELT_LINE_ENDS.sub("\n", plain)
    result: list[PemBlock] = []
    begun: re.Match[str] | None = None
    for edge in _EDGE.finditer(plain):
        if edge[1] == "BEGIN" and begun is None:
            begun = edge
        elif edge[1] == "END" and begun is not None and begun[2] == edge[2]:
            result.append(_block(edge[2], plain[begun.end() : edge.start()]))
            begun = None
        else:
            raise ParseError(
                say("a PEM block is incomplete: its BEGIN and END lines do not match")
            )
    if begun is not None:
        raise ParseError(say("the PEM block is truncated: the END line is missing"))
    if not result and _CHANGED_DASHES.search(plain):
        raise ParseError(
            say("a word processor changed the dashes around BEGIN"),
            say("get the original file instead of a copy of its text"),
        )
    return tuple(result)


def _block(label: str, inside: str) -> PemBlock:
    headers = _HEADERS.match(inside.lstrip("\n"))
    body = inside.lstrip("\n")[headers.end() :] if headers else inside
    try:
        der = base64_bytes(body)
    except ValueError as error:
        raise ParseError(say("the base64 in the PEM block is damaged or truncated")) from error
    if not der:
        raise ParseError(say("the PEM block is empty"))
    lines = [f"-----BEGIN {label}-----"]
    if headers:
        lines += ["Proc-Type: 4,ENCRYPTED", f"DEK-Info: {headers[1]},{headers[2]}", ""]
    joined = "".join(body.split())
    lines += (joined[at : at + _WIDTH] for at in range(0, len(joined), _WIDTH))
    lines.append(f"-----END {label}-----")
    return PemBlock(
        label, "\n".join(lines).encode("ascii", "replace"), der, headers is not None
    )
