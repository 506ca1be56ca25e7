# SPDX-License-Identifier: Apache-2.0
"""Decodes a payload's text, finds ambiguities in it, and previews plain text."""

import codecs
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from approver_gui.parsing.text import decode_leniently, encoding_of
from approver_gui.payloads.preview import (
    ComparableFacts,
    Item,
    PayloadPreview,
    PreviewSection,
    compared,
)
from approver_gui.payloads.tree import FieldRecord, complete
from approver_gui.text import Sentence, say

MOST_BLANKS_IN_TEXT, MOST_BLANKS_IN_FIELD, MOST_EMPTY_LINES = 120, 40, 40
"""Whitespace limits. Longer runs can push the following content out of sight."""
_BINARY = re.compile(b"[\\0-\\x08\\x0b\\x0e-\\x19\\x1b-\\x1f\\x7f\\x81\\x8d\\x8f\\x90\\x9d]")
"""Bytes that do not occur in Windows-1252 text."""
_DECLARED = re.compile(r"""\s*<\?xml\s[^>]*?encoding\s*=\s*["']([^"']*)["']""")
_TEXT_ENCODING = re.compile(
    r"utf-?(?:8|16|32)(?:-?[lb]e)?|(?:us-?)?ascii|latin-?[0-9]|iso[-_]?8859[-_][0-9]{1,2}"
    r"|(?:windows-?|cp)125[0-8]|shift[-_]jis|euc-(?:jp|kr)|gbk|gb2312|gb18030|big5|koi8-[ru]",
    re.IGNORECASE,
)
"""The accepted encodings. Unlike UTF-7 and ISO 2022, they cannot disguise markup."""
_LONE_CR = re.compile(r"\r(?!\r*\n|\Z)")
_BLANK = "[ \t\u00a0\u2000-\u200a\u202f\u205f\u3000]"
_BLANK_RUN = re.compile(f"{_BLANK}{_BLANK}{{4,}}")  # {5,} is twice as slow to search for
_LINE_BREAKS = re.compile(r"\n\s+")
_TAB_WIDTH = 8


@dataclass(frozen=True, slots=True)
class DecodedText:
    """A payload's characters with their original line endings, and findings about them."""

    text: str
    notes: tuple[Sentence, ...] = ()
    doubts: tuple[Sentence, ...] = ()


def decode(data: bytes, *, is_whole: bool = True) -> DecodedText | None:
    """Decode a payload, or return None if it is not text.

    If ``is_whole`` is false, the data may end in the middle of a character.
    """
    encoding = encoding_of(data)
    notes: tuple[Sentence, ...] = ()
    try:
        text = codecs.getincrementaldecoder(encoding)().decode(data, final=is_whole)
    except UnicodeError:
        if encoding != "utf-8":
            return None
        declared = _DECLARED.match(data[:1024].decode("latin-1"))
        if declared and (text := _decode_as(data, declared[1])):
            return None if "\0" in text else DecodedText(text)
        if _BINARY.search(data):
            return None
        text = decode_leniently(data)
        notes = (say("The text was decoded as Windows-1252 (Western European)."),)
    if not text or "\0" in text:
        return None
    declared = _DECLARED.match(text)
    if declared is None or _decode_as(data, declared[1], encoding) == text:
        return DecodedText(text, notes)
    message = say(
        "The file declares the encoding {declared} but was read as {used}. Another program may"
        " read different content."
    )
    used = "Windows-1252" if notes else encoding.removesuffix("-sig").upper()
    return DecodedText(text, doubts=(message.format(declared=declared[1], used=used),))


def _decode_as(data: bytes, declared: str, detected: str = "") -> str:
    """Decode data with the encoding in its XML declaration.

    Returns "" if that encoding is unsafe or decoding fails.
    """
    if _TEXT_ENCODING.fullmatch(declared):
        with suppress(LookupError, UnicodeError):
            name = codecs.lookup(declared).name
            # "utf-16" includes both byte orders, and "utf-8" includes a byte order mark.
            is_detected = detected.startswith(name) or name.startswith(detected or "?")
            return data.decode(detected if is_detected else name)
    return ""


def lone_carriage_return(text: str) -> tuple[Sentence, ...]:
    """Return a warning if a carriage return does not belong to a line ending."""
    match = _LONE_CR.search(text)
    if match is None:
        return ()
    message = say(
        "Line {line} contains a carriage return without a line feed. Some programs start a new"
        " line there and others do not."
    )
    return (message.format(line=text.count("\n", 0, match.start()) + 1),)


def hidden_by_whitespace(text: str, most_blanks: int) -> Iterator[Sentence]:
    """Yield a warning for content that follows a long run of blanks or empty lines."""
    message = say("Content is hidden after a long run of spaces or empty lines: {content}")
    for run in _BLANK_RUN.finditer(text):
        is_indent = (
            most_blanks < MOST_BLANKS_IN_TEXT and text[run.start() - 1 : run.start()] == "\n"
        )
        width = len(run[0].expandtabs(_TAB_WIDTH))
        if width > (MOST_BLANKS_IN_TEXT if is_indent else most_blanks):
            content = re.split("[\r\n\0]", text[run.end() : run.end() + 60])[0]
            if content:
                yield message.format(content=content)
    for run in _LINE_BREAKS.finditer(text):
        if run[0].count("\n") > MOST_EMPTY_LINES:
            content = re.split("[\r\n\0]", text[run.end() : run.end() + 60])[0]
            if content:
                yield message.format(content=content)


TEXT_SUMMARY = say("text starting with: {words}")


def read_plain_text(text: str) -> PayloadPreview:
    """Preview text line by line. Only a line feed starts a new line, as in a shell."""
    content = text.removesuffix("\n")
    lines = content.split("\n")
    first = next((line.strip() for line in lines if line.strip()), "")
    summary = TEXT_SUMMARY.format(words=first[:80]) if first else None
    place = say("line {number}")
    items = (
        Item("", line, place.format(number=at)) for at, line in enumerate(lines, 1) if line
    )
    comparable_facts = ComparableFacts("text", (("lines", str(len(lines))),), compared(items))
    section = PreviewSection(say("Text"), text=content)
    return complete(
        PayloadPreview(say("text"), summary, (section,), comparable_facts=comparable_facts),
        FieldRecord(),
    )
