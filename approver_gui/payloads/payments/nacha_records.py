# SPDX-License-Identifier: Apache-2.0
"""Splits a NACHA (ACH) file into its batches, entries and fields.

Source: Nacha Operating Rules, Appendix Three, ACH Record Format Specifications. Fields have the
names that they have there, which are also the names that banks use.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from approver_gui.payloads.preview import UnreadablePayloadError
from approver_gui.payloads.tree import FieldRecord
from approver_gui.text import Sentence, say

WIDTH = 94
ROUTING = "Routing Number"
ACCOUNT = "Account Number"
AMOUNT = "Amount"
CODE = "Transaction Code"
NAME = "Name"
IDENTIFICATION = "Identification Number"
DISCRETIONARY = "Discretionary Data"
HAS_ADDENDA = "Addenda Record Indicator"
ADDENDA_COUNT = "Number of Addenda Records"
REMITTANCE = "Payment Related Information"
SERVICE_CLASS = "Service Class Code"
ENTRY_CLASS = "Standard Entry Class Code"
COMPANY = "Company Name"
COMPANY_ID = "Company Identification"
DESCRIPTION = "Company Entry Description"
EFFECTIVE_DATE = "Effective Entry Date"
ORIGINATING_BANK = "Originating DFI Identification"
BATCH_NUMBER = "Batch Number"
BATCH_COUNT = "Batch Count"
BLOCK_COUNT = "Block Count"
ENTRY_COUNT = "Entry/Addenda Count"
ENTRY_HASH = "Entry Hash"
DEBITS = "Total Debit Amount"
CREDITS = "Total Credit Amount"
DESTINATION = "Immediate Destination"

_Layout = Sequence[tuple[str, int]]
"""The name and width of each field that follows the record type."""

_FILE_HEADER: _Layout = (
    *(("Priority Code", 2), (DESTINATION, 10), ("Immediate Origin", 10)),
    *(("File Creation Date", 6), ("File Creation Time", 4), ("File ID Modifier", 1)),
    *(("Record Size", 3), ("Blocking Factor", 2), ("Format Code", 1)),
    *(("Immediate Destination Name", 23), ("Immediate Origin Name", 23), ("Reference Code", 8)),
)
_BATCH_HEADER: _Layout = (
    *((SERVICE_CLASS, 3), (COMPANY, 16), ("Company Discretionary Data", 20), (COMPANY_ID, 10)),
    *((ENTRY_CLASS, 3), (DESCRIPTION, 10), ("Company Descriptive Date", 6)),
    *((EFFECTIVE_DATE, 6), ("Settlement Date", 3), ("Originator Status Code", 1)),
    *((ORIGINATING_BANK, 8), (BATCH_NUMBER, 7)),
)
_BATCH_CONTROL: _Layout = (
    *((SERVICE_CLASS, 3), (ENTRY_COUNT, 6), (ENTRY_HASH, 10), (DEBITS, 12), (CREDITS, 12)),
    *((COMPANY_ID, 10), ("Message Authentication Code", 19), ("Reserved", 6)),
    *((ORIGINATING_BANK, 8), (BATCH_NUMBER, 7)),
)
_FILE_CONTROL: _Layout = (
    *((BATCH_COUNT, 6), (BLOCK_COUNT, 6), (ENTRY_COUNT, 8), (ENTRY_HASH, 10)),
    *((DEBITS, 12), (CREDITS, 12), ("Reserved", 39)),
)
_ADDENDA: _Layout = (
    *(("Addenda Type Code", 2), (REMITTANCE, 80), ("Addenda Sequence Number", 4)),
    ("Entry Detail Sequence Number", 7),
)


def _entry_layout(*receiver: tuple[str, int]) -> _Layout:
    start = ((CODE, 2), (ROUTING, 9), (ACCOUNT, 17), (AMOUNT, 10))
    return (*start, *receiver, (DISCRETIONARY, 2), (HAS_ADDENDA, 1), ("Trace Number", 15))


_ENTRY_LAYOUTS = {
    **dict.fromkeys(
        ("PPD", "CCD", "WEB", "TEL", "ARC", "BOC", "RCK"),
        _entry_layout((IDENTIFICATION, 15), (NAME, 22)),
    ),
    "CTX": _entry_layout((IDENTIFICATION, 15), (ADDENDA_COUNT, 4), (NAME, 16), ("Reserved", 2)),
    "CIE": _entry_layout((NAME, 15), (IDENTIFICATION, 22)),
    "POP": _entry_layout(
        (IDENTIFICATION, 9), ("Terminal City", 4), ("Terminal State", 2), (NAME, 22)
    ),
}
"""The entry classes that can be read. Others, such as IAT, name their payees elsewhere."""
_ORDER_CODE = re.compile("[234][234789]|5[2345]")
"""Payments, prenotes and zero-dollar entries, but not returns or notifications of change."""
_SYNTAX = {
    "1": re.compile(".{34}094101.{54}"),
    "5": re.compile("5[0-9]{3}.{75}[0-9]{15}"),
    "6": re.compile("6[0-9]{11}.{17}[0-9]{10}.{39}[01](?:[0-9]{15}| {15})"),
    "7": re.compile("7[0-9]{2}.{84}(?:[0-9]{7}| {7})"),
    "8": re.compile("8[0-9]{43}.{35}[0-9]{15}"),
    "9": re.compile("9[0-9]{54}.{39}"),
}
"""The numeric fields of each record type. They also reveal a field that has shifted."""
_MAY_FOLLOW = {"": "1", "1": "59", "5": "68", "6": "678", "7": "678", "8": "59", "9": ""}
_FILLER = "9" * WIDTH
_LINE = re.compile(r"[^\r\n]+")
_WORDS = re.compile("[^ ]+(?: {1,4}[^ ]+)*")


@dataclass(slots=True, eq=False)
class AchEntry:
    """An entry detail record and its addenda records.

    Attributes:
        line: The entry detail record.
        record: Its fields, with a child for each addenda record.
        is_readable: If false, the fields are only named after their positions.
    """

    line: str
    record: FieldRecord
    is_readable: bool

    @property
    def is_debit(self) -> bool:
        return self.line[2] >= "5"

    @property
    def is_live(self) -> bool:
        """Whether the transaction code is one that moves money."""
        return self.line[2] not in "3489"

    @property
    def routing(self) -> str:
        return self.line[3:12]

    @property
    def cents(self) -> int:
        return int(self.line[29:39])


@dataclass(slots=True, eq=False)
class AchBatch:
    """The entries that one company sends for one day."""

    header: FieldRecord
    control: FieldRecord = field(default_factory=FieldRecord)
    entries: list[AchEntry] = field(default_factory=list)


@dataclass(slots=True)
class AchFile:
    """A NACHA file whose records are complete and in a valid order."""

    header: FieldRecord = field(default_factory=FieldRecord)
    control: FieldRecord = field(default_factory=FieldRecord)
    batches: list[AchBatch] = field(default_factory=list)
    record_count: int = 0  # without the filler
    filler_count: int = 0


def parse(untrusted: str) -> AchFile:
    """Parse a NACHA file.

    Raises:
        UnreadablePayloadError: A record is malformed, missing or out of order.
    """
    file = AchFile()
    previous = ""
    for number, line in enumerate(_records(untrusted), 1):
        kind = line[0]
        if previous == "9" and line == _FILLER:
            file.filler_count += 1
            continue
        if kind not in _MAY_FOLLOW[previous] or line == _FILLER:
            raise _unreadable(say("record {number} is out of order").format(number=number))
        if not _SYNTAX[kind].fullmatch(line):
            reason = say("record {number} has the wrong length or an invalid field")
            raise _unreadable(reason.format(number=number))
        _add_record(file, line, f"Record {number}")
        file.record_count = number
        previous = kind
    if previous != "9":
        raise _unreadable(say("the file control record is missing"))
    return file


def _unreadable(reason: Sentence) -> UnreadablePayloadError:
    return UnreadablePayloadError("NACHA", reason)


def _records(text: str) -> Iterator[str]:
    """Yield the records, with any trimmed spaces restored. A line can contain several."""
    for match in _LINE.finditer(text.rstrip("\x1a\r\n ")):  # DOS ends a file with Ctrl+Z.
        line = match[0].rstrip(" ")
        for start in range(0, len(line), WIDTH):
            yield line[start : start + WIDTH].ljust(WIDTH)


def _add_record(file: AchFile, line: str, path: str) -> None:
    match line[0]:
        case "1":
            file.header = _fields(path, line, _FILE_HEADER)
        case "5":
            file.batches.append(AchBatch(_fields(path, line, _BATCH_HEADER)))
        case "6":
            batch = file.batches[-1]
            layout = _ENTRY_LAYOUTS.get(batch.header.get(ENTRY_CLASS))
            layout = layout if _ORDER_CODE.match(line, 1) else None
            batch.entries.append(AchEntry(line, _fields(path, line, layout), bool(layout)))
        case "7":
            entry = file.batches[-1].entries[-1]
            layout = _ADDENDA if entry.is_readable and line.startswith("705") else None
            path = f"Addenda {len(entry.record.children) + 1}"
            entry.record.children.append(_fields(path, line, layout))
        case "8":
            file.batches[-1].control = _fields(path, line, _BATCH_CONTROL)
        case _:
            file.control = _fields(path, line, _FILE_CONTROL)


def _fields(path: str, line: str, layout: _Layout | None) -> FieldRecord:
    """Return a record's non-blank fields. Without a layout, they are named by position."""
    if layout is None:
        words = _WORDS.finditer(line)
        return FieldRecord(path, ((f"Position {word.start() + 1}", word[0]) for word in words))
    record = FieldRecord(path)
    start = 1
    for name, width in layout:
        if value := line[start : start + width].strip(" "):
            record.fields[name] = value
        start += width
    return record
