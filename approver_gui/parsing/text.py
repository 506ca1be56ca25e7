# SPDX-License-Identifier: Apache-2.0
"""Decode a text file in any common encoding, or explain why it is not text.

A byte order mark determines the encoding. Without one, UTF-16 is detected by its zero bytes,
and everything else is read as UTF-8. Line endings are normalised, but no other character is
changed, because it may be a significant part of a string value.

This module also has helpers for formats that many files use: base64 and times.
"""

import binascii
import json
import re
from datetime import UTC, datetime
from typing import NoReturn

from approver_gui.text import Sentence, say

ODD_BLANKS = "\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000\ufeff"
"""Unicode spaces that no file format accepts, as the body of a regex character class."""
CURLY_QUOTES = "\u201c\u201d\u201e\u201f\u2018\u2019\u201a\u201b\u00ab\u00bb\u2033"
"""The characters that word processors substitute for straight quotes."""

_MARK_SIZES = {"utf-8-sig": 3, "utf-16": 2, "utf-32": 4}
"""The bytes of a byte order mark, by the name that ``json.detect_encoding`` then returns."""
_LOOKED_AT_BYTES = 4096
_FIRST_BYTES = 64
_UNPACK = say("unpack it and use the file inside")
_AS_TEXT = say("save it as plain text (UTF-8), or get the original again")
_KINDS = (
    (b"\x1f\x8b", say("the file is compressed with gzip"), say("unpack it with gunzip first")),
    (b"BZh", say("the file is compressed with bzip2"), say("unpack it with bunzip2 first")),
    (b"\xfd7zXZ\0", say("the file is compressed with xz"), say("unpack it with unxz first")),
    (
        b"\x28\xb5\x2f\xfd",
        say("the file is compressed with zstd"),
        say("unpack it with unzstd first"),
    ),
    (b"PK\x03\x04", say("the file is a zip archive or an office document"), _UNPACK),
    (b"7z\xbc\xaf\x27\x1c", say("the file is a 7-Zip archive"), _UNPACK),
    (b"%PDF-", say("the file is a PDF document"), _AS_TEXT),
    (b"{\\rtf", say("the file is a rich text (RTF) document"), _AS_TEXT),
    (
        b"\xd0\xcf\x11\xe0",
        say("the file is an office document or a saved Outlook message"),
        say("open it and save the content you need as a separate file"),
    ),
    (
        b"\x78\x9f\x3e\x22",
        say("the file is winmail.dat, Outlook's container for attachments"),
        say("ask for the file to be sent again in a plain-text email"),
    ),
    (
        b"\0\5\x16\7",
        say("the file contains only macOS metadata about another file"),
        say("use the file with the same name but without the leading ._"),
    ),
    (b"\x89PNG", say("the file is an image"), _AS_TEXT),
    (b"\xff\xd8\xff", say("the file is an image"), _AS_TEXT),
    (b"\x7fELF", say("the file is an executable program"), _AS_TEXT),
    (b"MZ", say("the file is an executable program"), _AS_TEXT),
)
_WEB_PAGE = re.compile(r"\s*<(?:!doctype\s+html|html|head|body)\b", re.IGNORECASE)


class ParseError(ValueError):
    """A file cannot be parsed. ``what`` is the cause and ``advice`` an optional fix."""

    def __init__(self, what: Sentence, advice: Sentence | None = None) -> None:
        super().__init__(str(what))
        self.what = what
        self.advice = advice

    def next_step(self, otherwise: Sentence) -> Sentence:
        """Return the advice as a full sentence, or ``otherwise`` if there is none."""
        if self.advice is None:
            return otherwise
        return say("To fix this, {advice}.").format(advice=self.advice)


def decode_text(untrusted: bytes) -> str:
    """Decode a text file and normalise its line endings to LF, or raise ParseError."""
    if not untrusted.strip(b"\0 \t\r\n"):
        raise ParseError(say("the file is empty"))
    # Text can begin with "MZ" or "BZh" too, but those headers also contain control characters.
    is_binary = min(untrusted[:_FIRST_BYTES]) < ord("\t")
    for start, what, advice in _KINDS:
        if untrusted.startswith(start) and (is_binary or not start.isalpha()):
            raise ParseError(what, advice)
    encoding = encoding_of(untrusted)
    try:
        text = untrusted.decode(encoding)
    except UnicodeDecodeError as error:
        _refuse_bytes(untrusted, encoding, error)
    if not text.strip("\0 \t\r\n\ufeff"):
        raise ParseError(say("the file is empty"))
    return text.replace("\r\n", "\n").replace("\r", "\n") if "\r" in text else text


def plain_spaces(text: str) -> str:
    """Replace no-break and zero-width spaces, for a format in which they mean nothing."""
    return re.sub(f"[{ODD_BLANKS}]", " ", text)


def has_known_header(untrusted: bytes) -> bool:
    """Return whether a file starts like an archive, a document, an image or a program."""
    return untrusted.startswith(tuple(start for start, _what, _advice in _KINDS))


def plain_bytes(untrusted: bytes) -> bytes:
    """Remove the byte order mark and the zero bytes of UTF-16 or UTF-32 text.

    The result can be searched for ASCII markers, regardless of the file's encoding.
    """
    plain = untrusted[_MARK_SIZES.get(json.detect_encoding(untrusted), 0) :]
    return plain.replace(b"\0", b"") if b"\0" in plain[:_FIRST_BYTES] else plain


def is_web_page(text: str) -> bool:
    return _WEB_PAGE.match(text) is not None


def decode_leniently(untrusted: bytes) -> str:
    """Decode any bytes. If they are not Unicode, they are a spreadsheet's Windows-1252."""
    try:
        return untrusted.decode(encoding_of(untrusted))
    except UnicodeDecodeError:
        return untrusted.decode("cp1252", "replace")


def encoding_of(untrusted: bytes) -> str:
    if (encoding := json.detect_encoding(untrusted)) in _MARK_SIZES:
        return encoding
    # Without a mark, ``json`` decides by four bytes, and would take binary data for UTF-16.
    start = untrusted[:_LOOKED_AT_BYTES]
    if b"\0" not in start:
        return "utf-8"
    even = start[::2]
    odd = start[1::2]
    if len(start) > 1 and not even.count(0) and odd.count(0) * 2 > len(odd):
        return "utf-16-le"
    if len(start) > 1 and not odd.count(0) and even.count(0) * 2 > len(even):
        return "utf-16-be"
    return "utf-8"


def _refuse_bytes(untrusted: bytes, encoding: str, error: UnicodeDecodeError) -> NoReturn:
    if encoding.startswith(("utf-16", "utf-32")):
        raise ParseError(
            say("the {encoding} text in the file is damaged or truncated").format(
                encoding=encoding[:6].upper()
            )
        ) from error
    if b"\0" in untrusted:
        raise ParseError(say("the file contains binary data, not text"), _AS_TEXT) from error
    line = untrusted.count(b"\n", 0, error.start) + 1
    raise ParseError(
        say("line {line} contains a character that is not valid UTF-8").format(line=line),
        say("open it in a text editor and save it as UTF-8"),
    ) from error


# --- Base64 ---

_UNSEEN = re.compile("[\u200b\ufeff]+")


def base64_bytes(text: str) -> bytes:
    """Decode standard padded base64, ignoring white space. Raise ValueError if invalid."""
    plain = text
    try:
        data = binascii.a2b_base64(plain, strict_mode=True)
    except ValueError:
        plain = _UNSEEN.sub("", "".join(text.split()))
        data = binascii.a2b_base64(plain, strict_mode=True)
    if binascii.b2a_base64(data, newline=False).decode("ascii") != plain:
        raise ValueError("non-zero padding bits")
    return data


# These patterns are compiled on first use.
_LONG_BASE64 = r"[A-Za-z0-9+/]{64,}=*"
# An RSA-2048 public key has 392 characters and no padding to mark its end.
_PRINTED = r"(?ms)^(?:\{.*\}|MIIBIj(?:\s*[\w+/]){386}|[\w+/]{40}[\w+/\s]*=+)"
_PROMPT_SIGN = "[$#%>\u00bb\u03bb\u276f\u279c]"
_PROMPT_END = rf"(?:{_PROMPT_SIGN}|\u279c .*)\Z"  # Oh My Zsh puts its arrow first
_MAX_COPIED_CHARACTERS = 8192


def without_prompt(text: str) -> str:
    """Remove a shell's command and next prompt from around base64 or a JSON object.

    Text that is surrounded by anything else, such as a second value, is returned unchanged.
    """
    if len(text) > _MAX_COPIED_CHARACTERS or not (printed := re.search(_PRINTED, text)):
        return text
    before = text[: printed.start()].strip()
    after = text[printed.end() :].strip()
    is_shell = (not before or re.search(_PROMPT_SIGN, before)) and (
        not after or re.search(_PROMPT_END, after)
    )
    return printed[0] if is_shell and not re.search(_LONG_BASE64, f"{before} {after}") else text


def copied_base64(text: str) -> bytes:
    """Decode the one base64 value in a command's output. Raise ValueError if there is none.

    This includes the output of ``aws kms sign`` and ``aws kms get-public-key``, which names the
    key's ARN and a signing algorithm in every output format.
    """
    if ":kms:" in text and ("RSASSA_" in text or "ECDSA_" in text):
        (value,) = re.findall(_LONG_BASE64, text)
        return base64_bytes(value)
    return base64_bytes(without_prompt(text).strip().rstrip(",").strip('"'))


# --- Times ---


def moment(text: str) -> datetime:
    """Parse an ISO 8601 time as UTC. Raise ValueError if invalid or without an offset."""
    parsed = datetime.fromisoformat(text.strip().upper())
    if parsed.tzinfo is None:
        raise ValueError("the time has no UTC offset")
    try:
        return parsed.astimezone(UTC)
    except OverflowError as error:
        raise ValueError("the time is out of range") from error
