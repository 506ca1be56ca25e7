# SPDX-License-Identifier: Apache-2.0
"""Recognises fixed-width bank files by their shape, without reading their payments.

Such a file has one record per line, or no line endings at all. Its fields have no separators:
numbers are padded with zeros and names with spaces. Checksum lists, logs and hex dumps also
contain long numbers, but separate them from the text.
"""

import re
from collections import Counter
from collections.abc import Sequence

NACHA_HEADER = re.compile(r"\s{0,200}1[0-9 ]{2}[ 0-9][0-9]{9}.{10}[0-9]{6}.{5}094")
"""The start of a NACHA file, up to its record size."""

_EXAMINED = 256 * 1024  # characters
_SHORTEST_RECORD = 30
_FEWEST_RECORDS = 3  # a header, a payment and a trailer
_LINES_PER_PACKED_RECORD = 5  # Labels, names and addresses have records without numbers.
_CHARACTERS_PER_MARKUP = 40  # Some character sets encode umlauts as brackets.
_UNBROKEN_WIDTH = 240
_LINE = re.compile(r"[^\r\n\x1a\x85]+")
_KNOWN_RECORD = re.compile(
    r"(?:UHL1 [0-9]{5}"  # Bacs Standard 18
    r"|1[0-9]{3}-[0-9]{3}.{10}[0-9]{12}"  # ABA
    r"|0128A[GL][KB][0-9]{8})"  # DTAUS
)
_NACHA_ENTRY = re.compile(r"6[2-5][0-9]{10}.{17}[0-9]{10}.{37}  [01][0-9]{15}")
_NOT_A_RECORD = re.compile(
    r"(?:19|20)[0-9]{2}[-/.]?[01][0-9][-/.]?[0-3][0-9][-T _]?[0-2][0-9][0-5:.]"  # a log entry
    r"|.{0,40}?[0-9]{2}:[0-9]{2}:[0-9]{2}"
    r"|(?:[0-9A-Fa-f]{32}|[0-9A-Fa-f]{40}|[0-9A-Fa-f]{64}) [ *]\S+$"  # a checksum
    r"|(?:S[0-9])?[0-9A-Fa-f]+$"  # hex, or a Motorola S-record
)
_MARKUP = re.compile(r'[][\t{}<>|"=;,_]')
_RECORD_TYPE = re.compile(r"[A-Z]{0,4} {0,20}[0-9]")
_NUMBER = re.compile(r"([0-9]{10,})([A-Fa-f]{0,9}[^\W\d_A-Fa-f])?")
_LONGEST_SINGLE_NUMBER = 19  # digits of a 64-bit integer
_LOWER_CASE_HEX = re.compile(r"\b(?=[0-9]{0,200}[a-f])[0-9a-f]{16,200}\b")
_ZERO_PADDED = re.compile("000[0-9]{5,}")
_NAME = re.compile(r"(?![A-Fa-f]{3})[^\W\d_]{3}")


def is_bank_file(text: str) -> bool:
    """Return whether a text seems to be a bank file with fixed-width records."""
    text = text[:_EXAMINED].replace("\u00a0", " ")
    if NACHA_HEADER.match(text) or _NACHA_ENTRY.search(text):
        return True
    lines = [line for line in _LINE.findall(text) if line.strip()]
    records = [line for line in lines if _may_be_record(line)]
    if not records:
        return False
    if any(map(_KNOWN_RECORD.match, records)) and any("  " in line for line in records):
        return True
    has_names = any("  " in line for line in records) and any(map(_NAME.search, records))
    typed = [line for line in records if _RECORD_TYPE.match(line)]
    packed = sum(map(_has_packed_number, typed))
    # A payment has an amount, and so does the trailer or the next payment.
    has_amounts = sum(len(_ZERO_PADDED.findall(line)) for line in records) > 1
    if len(lines) == 1:
        return has_names and has_amounts and bool(packed) and len(lines[0]) >= _UNBROKEN_WIDTH
    is_packed = has_amounts and packed * _LINES_PER_PACKED_RECORD >= len(lines)
    if not _has_one_width(records, len(lines)):
        return has_names and is_packed and len(typed) >= max(2, len(lines) // 2)
    types = {line[:2] for line in records[1:-1]}
    has_header_and_trailer = len(types) * 2 <= len(records) and types.isdisjoint(
        (records[0][:2], records[-1][:2])
    )
    return is_packed or (has_names and has_amounts and has_header_and_trailer)


def is_ebcdic_bank_file(data: bytes) -> bool:
    """Return whether data is a fixed-width bank file in a mainframe's character set."""
    head = data[:_EXAMINED]
    return "0000".encode("cp037") in head and is_bank_file(head.decode("cp037"))


def _may_be_record(line: str) -> bool:
    return (
        len(line) >= _SHORTEST_RECORD
        and line[0].isalnum()
        and not _NOT_A_RECORD.match(line)
        and len(_MARKUP.findall(line)) * _CHARACTERS_PER_MARKUP <= len(line)
    )


def _has_packed_number(line: str) -> bool:
    """Return whether a zero-padded number runs into a name or into another number."""
    return any(
        "000" in digits and (bool(name) or len(digits) > _LONGEST_SINGLE_NUMBER)
        for digits, name in _NUMBER.findall(_LOWER_CASE_HEX.sub("", line))
    )


def _has_one_width(records: Sequence[str], line_count: int) -> bool:
    """Return whether all lines, except possibly a shortened last one, are equally wide."""
    ((_width, count),) = Counter(map(len, records)).most_common(1)
    return count >= max(_FEWEST_RECORDS, line_count - 1)
