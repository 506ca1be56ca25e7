# SPDX-License-Identifier: Apache-2.0
"""Finds base64 and hex in a preview's values, and decodes and inflates it.

Many identifiers and hashes are valid base64 too. A value is therefore reported only if it
decodes to something readable, or is too long to be a hash and is not a key or a signature.
"""

import re
import zlib
from binascii import a2b_base64
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import zip_longest

from approver_gui.payloads.preview import PreviewSection, Value, untrusted_texts
from approver_gui.text import say

SHORTEST = 24
"""The number of characters from which a value is decoded."""
MOST_UNREAD_BYTES = 128
"""The largest value that may remain unread. Hashes and identifiers are smaller."""

_BREAK = r"[ \t]{0,9}(?:[\r\n]{1,2}|(?:\\r)?\\n)[ \t]{0,80}| "
_BLOCK = re.compile(
    rf"(?<![\w+/-])[\w+/-]{{16,}}+(?>(?:{_BREAK})[\w+/-]{{16,}}+)*+"
    rf"(?:(?:{_BREAK})(?:[\w+/-]++(?=[=\r\n\\\"'<]|[ \t]*+$)|(?==)))?={{0,2}}",
    re.ASCII | re.MULTILINE,
)
"""A run of base64 or hex characters, which may be wrapped."""
_BREAKS = re.compile(r"\s+|\\[rn]")
_HEX = re.compile(r"(?>0[xX])?+([0-9a-fA-F]++)")
_HEX_GROUPS = re.compile(
    r"\b(?>[0-9a-fA-F]{2,15}+[ :\r\n]{1,3}+){8,}+(?:[0-9a-fA-F]{1,15}+\b)?"
)
_PEM_BOUNDARY = re.compile(r"-----(BEGIN|END) ([^\n-]{1,60})-----")
_URL_SAFE = str.maketrans("-_", "+/")
_PRINTABLE = bytes(range(0x20, 0x7F)) + b"\t\r\n"
_UPPER = bytes(range(ord("A"), ord("Z") + 1))
_LOWER = bytes(range(ord("a"), ord("z") + 1))
_CONTROL = re.compile(rb"[\0-\x08\x0e-\x1f]")
_SHORT_BYTES = 40
_NARROWEST_LINE = 40
_CONTEXT = 80
_COMPRESSED = re.compile(rb"\x1f\x8b\x08|\x78[\x01\x5e\x9c\xda]|[\x08\x18\x28\x38\x48\x58\x68]")
_GZIP_OR_ZLIB = 32 + zlib.MAX_WBITS
_STEP_BYTES = 4096

_KEY_NAME = re.compile(
    r"sig|key|modulus|x5c|x509|seal|verif|\brsa|\b(?:n|[bdpq]|d[pq]|qi)\W*$|\beyJ",
    re.IGNORECASE,
)
_KEY_SIZES = frozenset(
    (
        *range(132, 140),  # P-521 points and signatures
        # RSA, also with a leading zero or an exponent
        *(size + more for size in (128, 192, 256, 384, 512, 768, 1024) for more in (0, 1, 4)),
        *(1312, 1952, 2592, 2420, 3309, 4627),  # ML-DSA (FIPS 204)
    )
)
_LENGTH = rb"(?:[\0-\x80]|\x81.|\x82..)"
_KEY_START = re.compile(
    rb"0%b(?:0.\x06.(?:\x2a\x86\x48|\x2b\x65|\x60\x86\x48)" % _LENGTH  # SubjectPublicKeyInfo
    + rb"|\x02(?:[\x41\x42]|\x81.|\x82..)"  # an RSA public key or an ECDSA signature
    + rb"|\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02)"  # CMS SignedData
    + rb"|\0\0\0.(?:ssh-|ecdsa-|sk-|rsa-)|SSHSIG",
    re.DOTALL,
)
_SSH_CERTIFICATE = re.compile(rb"\0\0\0.[a-z0-9-]{1,60}-cert-v[0-9]{2}@openssh\.com", re.DOTALL)
_OPENPGP = re.compile(rb"[\x88-\x8a\x98-\x9a\xc2\xc6]")  # a signature or public key packet
_MOST_KEY_BYTES = 16 * 1024

_HEX_RECORDS = (
    # The name, a record, the bytes that its first byte does not count, and its sum modulo 256
    ("Intel HEX", re.compile(":([0-9A-Fa-f]{6}0[0-5][0-9A-Fa-f]{2,512}+)"), 5, 0x00),
    ("Motorola S-record", re.compile("S[0-9]([0-9A-Fa-f]{8,512}+)"), 1, 0xFF),
)
_LONG_RECORD_BYTES = 20
_MOST_RECORD_GAP = 40


@dataclass(frozen=True, slots=True)
class EncodedValue:
    """A value of a payload, after decoding but before inflating."""

    place: Value
    data: bytes
    context: str  # the field's name and the text before the value
    pem_label: str = ""

    @property
    def is_in_key_field(self) -> bool:
        """Whether the value's name or label suggests a key or a signature."""
        return bool(_KEY_NAME.search(f"{self.pem_label} {self.context}"))

    @property
    def is_key_or_signature(self) -> bool:
        """Whether the value has the structure, or the name and size, of a key or signature."""
        data = self.data
        if _SSH_CERTIFICATE.match(data):  # It starts like a key, but grants rights to names.
            return False
        if len(data) <= _MOST_KEY_BYTES and _KEY_START.match(data):
            return True
        is_openpgp = self.pem_label.startswith("PGP") or len(data) <= _MOST_KEY_BYTES // 16
        has_form = len(data) in _KEY_SIZES or bool(is_openpgp and _OPENPGP.match(data))
        return has_form and self.is_in_key_field


def find_encoded(sections: Sequence[PreviewSection]) -> Iterator[EncodedValue]:
    """Yield each value that is text, is compressed or is larger than ``MOST_UNREAD_BYTES``."""
    for section in sections:
        for label, value in section.rows:
            yield from _in_cell(value, label)
        for number, line in enumerate(section.lines, 1):
            others = section.other_fields[number - 1] if section.other_fields else ()
            for label, cell in (*zip_longest(section.columns, line, fillvalue=""), *others):
                if not isinstance(cell, str) or len(cell) >= SHORTEST:
                    yield from _in_cell(cell, label, number)
        yield from find_in_text(section.text, section.title)


def _in_cell(cell: Value, label: Value, row: int = 0) -> Iterator[EncodedValue]:
    for text in untrusted_texts(cell):
        if _may_be_encoded(text):
            yield from find_in_text(text, label, row)


def _may_be_encoded(text: str) -> bool:
    """Rule out most cells of a long table quickly."""
    if len(text) < SHORTEST or len(text) > _CONTEXT:
        return len(text) >= SHORTEST
    if text.isascii() and text.isalnum():
        return _is_readable(_decode(text))
    return bool(_BLOCK.search(text))


def find_in_text(text: str, label: Value, row: int = 0) -> Iterator[EncodedValue]:
    """Yield the encoded values in one text, which has this label and is in this table row."""
    for pem_label, part in _pem_parts(text) if "-----" in text else (("", text),):
        for start, data in _decoded_runs(part):
            place = say("{name}, row {number}").format(name=label, number=row) if row else label
            before = part[max(0, start - _CONTEXT) : start].rpartition("\n")[2]
            if (
                before.endswith(".")
                and part.rfind("eyJ", max(0, start - _MOST_KEY_BYTES), start) >= 0
            ):
                before = "signature"  # of a JWT
            yield EncodedValue(place, data, f"{label} {before}", pem_label)


def hex_record_format(text: str) -> str:
    """Return the name of the firmware format whose records appear in a text, or "".

    An identifier can be a valid short record by chance, so a second one must follow it.
    """
    for name, pattern, uncounted, total in _HEX_RECORDS:
        reach = -1
        for match in pattern.finditer(text):
            record = b"" if len(match[1]) % 2 else bytes.fromhex(match[1])
            if record and len(record) == record[0] + uncounted and sum(record) % 256 == total:
                if len(record) >= _LONG_RECORD_BYTES or match.start() <= reach:
                    return name
                reach = match.end() + _MOST_RECORD_GAP
    return ""


def _pem_parts(text: str) -> Iterator[tuple[str, str]]:
    """Split a text at its PEM boundaries, and yield each part with its label, if any."""
    label = ""
    start = 0
    for boundary in _PEM_BOUNDARY.finditer(text):
        yield label, text[start : boundary.start()]
        label = boundary[2] if boundary[1] == "BEGIN" else ""
        start = boundary.end()
    yield label, text[start:]


def _decoded_runs(text: str) -> Iterator[tuple[int, bytes]]:
    for block in _BLOCK.finditer(text):
        if len(run := block[0]) >= SHORTEST:
            lines = [*filter(None, _BREAKS.split(run))]
            for data in _decode_lines(lines) if len(lines) > 1 else _decode_line(run):
                yield block.start(), data
    for groups in _HEX_GROUPS.finditer(text) if len(text) > _CONTEXT else ():
        digits = "".join(groups[0].replace(":", " ").split())
        if len(digits) >= SHORTEST and not digits.isdigit():
            data = _decode(digits) if len(digits) % 2 == 0 else b""
            if _is_readable(data) or len(data) > MOST_UNREAD_BYTES:
                yield groups.start(), data


def _decode_line(line: str) -> tuple[bytes, ...]:
    data = _decode(line) if len(line) >= SHORTEST else b""
    is_large = len(data) > MOST_UNREAD_BYTES and _looks_encoded(line)
    return (data,) if is_large or _is_readable(data) else ()


def _decode_lines(lines: Sequence[str]) -> Sequence[bytes]:
    """Decode lines as one wrapped value if possible, and otherwise one by one."""
    whole = "".join(lines)
    data = _decode(whole)
    if len(lines[-1]) < SHORTEST and not whole.endswith("="):
        # The last line may be a word that follows the value, such as "EOF".
        rest = "".join(lines[:-1])
        without = _decode(rest)
        is_other_alphabet = _HEX.fullmatch(rest) and not _HEX.fullmatch(whole)
        if is_other_alphabet or not data or (_is_utf8(without) and not _is_utf8(data)):
            lines = lines[:-1]
            whole = rest
            data = without
    if _is_readable(data):
        return (data,)
    if len(data) > MOST_UNREAD_BYTES and _looks_encoded(whole):
        widths = {len(line) for line in lines[1:-1] or lines[:1]}
        is_wrapped = len(widths) == 1 and min(widths) >= _NARROWEST_LINE
        if is_wrapped or _HEX.fullmatch(whole):
            return (data,)
    return [data for line in lines for data in _decode_line(line)]


def _decode(text: str) -> bytes:
    """Decode hex, base64 or base64url. Return empty bytes for anything else."""
    if digits := _HEX.fullmatch(text):
        is_number = len(text) <= 2 * _SHORT_BYTES and text.isdigit()
        return b"" if is_number else bytes.fromhex(digits[1][: len(digits[1]) // 2 * 2])
    try:
        return a2b_base64(text.translate(_URL_SAFE).rstrip("=") + "==")
    except ValueError:
        return b""


def _looks_encoded(text: str) -> bool:
    """Return whether a long run is unlike a path, a number or a line of dashes."""
    if _HEX.fullmatch(text):
        return not text.isdigit()
    letters = text.encode()
    capitals = len(letters) - len(letters.translate(None, _UPPER))
    return capitals * 5 > len(letters) and letters.translate(None, _LOWER) != letters


def _is_readable(data: bytes) -> bool:
    return is_text(data) or (is_compressed(data) and _starts_to_inflate(data))


def _is_utf8(data: bytes) -> bool:
    try:
        data.decode()
    except UnicodeError:
        return False
    return bool(data) and not _CONTROL.search(data)


def is_text(data: bytes) -> bool:
    """Return whether data is text in any usual encoding, by a test that random bytes fail."""
    others = data.translate(None, _PRINTABLE)
    if len(data) < _SHORT_BYTES:
        return bool(data) and not others
    zeros = others.count(0)  # up to three of four bytes in UTF-16 and UTF-32
    is_mostly_ascii = (len(others) - zeros) * 10 <= len(data) - zeros
    return (is_mostly_ascii and zeros * 5 <= len(data) * 4) or _is_utf8(data)


def is_compressed(data: bytes) -> bool:
    """Return whether data starts with a gzip or zlib header."""
    return bool(_COMPRESSED.match(data)) and (
        data.startswith(b"\x1f") or int.from_bytes(data[:2]) % 31 == 0  # RFC 1950, section 2.2
    )


def _starts_to_inflate(data: bytes) -> bool:
    if len(data) > MOST_UNREAD_BYTES:
        return True
    inflater = zlib.decompressobj(_GZIP_OR_ZLIB)
    try:
        inflater.decompress(data)  # at most about 1,000 times its size
    except zlib.error:
        return False
    return inflater.eof


def inflate(data: bytes, limit: int) -> tuple[bytes, bool]:
    """Inflate gzip or zlib data, but stop after ``limit`` bytes.

    Returns the output, and whether it is all that the data contains.
    """
    output = bytearray()
    position = 0
    inflater = zlib.decompressobj(_GZIP_OR_ZLIB)
    while position < len(data) and len(output) <= limit:
        if inflater.eof:  # A gzip file can have several members.
            inflater = zlib.decompressobj(_GZIP_OR_ZLIB)
        step = data[position : position + _STEP_BYTES]
        try:
            output += inflater.decompress(step, limit + 1 - len(output))
        except zlib.error:
            return bytes(output), False
        position += len(step) - len(inflater.unused_data)
    return bytes(output), inflater.eof and len(output) <= limit
