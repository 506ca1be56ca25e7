# SPDX-License-Identifier: Apache-2.0
"""Tests for splitting NACHA files into records and fields.

Each sample value fills its field, whose width is that in Appendix Three of the Nacha rules.
"""

import pytest

from approver_gui.payloads.payments.nacha_records import parse
from approver_gui.payloads.preview import UnreadablePayloadError
from tests.cases import cases
from tests.payloads.payments.ach_files import batch, entry, records_of

FILE_HEADER = {
    "Priority Code": "01",
    "Immediate Destination": "0091000019",
    "Immediate Origin": "1234567890",
    "File Creation Date": "360413",
    "File Creation Time": "0930",
    "File ID Modifier": "X",
    "Record Size": "094",
    "Blocking Factor": "10",
    "Format Code": "1",
    "Immediate Destination Name": "D" * 23,
    "Immediate Origin Name": "O" * 23,
    "Reference Code": "R" * 8,
}
BATCH_HEADER = {
    "Service Class Code": "200",
    "Company Name": "N" * 16,
    "Company Discretionary Data": "D" * 20,
    "Company Identification": "1234567890",
    "Standard Entry Class Code": "PPD",
    "Company Entry Description": "E" * 10,
    "Company Descriptive Date": "APR 36",
    "Effective Entry Date": "360415",
    "Settlement Date": "106",
    "Originator Status Code": "1",
    "Originating DFI Identification": "09100001",
    "Batch Number": "0000007",
}
ENTRY_START = {
    "Transaction Code": "22",
    "Routing Number": "121000248",
    "Account Number": "A" * 17,
    "Amount": "1234567891",
}
ENTRY_END = {
    "Discretionary Data": "DD",
    "Addenda Record Indicator": "1",
    "Trace Number": "7" * 15,
}
RECEIVER = {"Identification Number": "I" * 15, "Name": "N" * 22}
RECEIVERS = {
    **dict.fromkeys(("PPD", "CCD", "WEB", "TEL", "ARC", "BOC", "RCK"), RECEIVER),
    "CTX": {
        "Identification Number": "I" * 15,
        "Number of Addenda Records": "0001",
        "Name": "N" * 16,
        "Reserved": "RR",
    },
    "CIE": {"Name": "N" * 15, "Identification Number": "I" * 22},
    "POP": {
        "Identification Number": "I" * 9,
        "Terminal City": "RENO",
        "Terminal State": "NV",
        "Name": "N" * 22,
    },
}
ADDENDA = {
    "Addenda Type Code": "05",
    "Payment Related Information": "P" * 80,
    "Addenda Sequence Number": "0001",
    "Entry Detail Sequence Number": "7777777",
}
BATCH_CONTROL = {
    "Service Class Code": "200",
    "Entry/Addenda Count": "000002",
    "Entry Hash": "0012100024",
    "Total Debit Amount": "3" * 12,
    "Total Credit Amount": "4" * 12,
    "Company Identification": "1234567890",
    "Message Authentication Code": "M" * 19,
    "Reserved": "R" * 6,
    "Originating DFI Identification": "09100001",
    "Batch Number": "0000007",
}
FILE_CONTROL = {
    "Batch Count": "000001",
    "Block Count": "000003",
    "Entry/Addenda Count": "00000002",
    "Entry Hash": "0012100024",
    "Total Debit Amount": "3" * 12,
    "Total Credit Amount": "4" * 12,
    "Reserved": "R" * 38 + "X",
}
HEADER, BATCH, DETAIL, EXTRA, BATCH_END, END, FILLER, *_ = records_of(
    batch(entry("ANN", 5, addenda=["Rent"]))
)


def parsed(*records):
    return parse("\n".join(records))


@pytest.mark.parametrize("kind", RECEIVERS)
def test_every_field_is_read_from_its_position(kind):
    expected = [
        FILE_HEADER,
        BATCH_HEADER | {"Standard Entry Class Code": kind},
        ENTRY_START | RECEIVERS[kind] | ENTRY_END,
        ADDENDA,
        BATCH_CONTROL,
        FILE_CONTROL,
    ]
    lines = [code + "".join(it.values()) for code, it in zip("156789", expected, strict=True)]
    assert {*map(len, lines)} == {94}
    file = parsed(*lines)
    (group,) = file.batches
    (detail,) = group.entries
    records = (
        file.header,
        group.header,
        detail.record,
        *detail.record.children,
        group.control,
        file.control,
    )
    assert [record.fields for record in records] == expected
    assert [record.path for record in records] == [
        *("Record 1", "Record 2", "Record 3", "Addenda 1", "Record 5", "Record 6")
    ]
    assert (detail.routing, detail.cents, detail.is_readable) == ("121000248", 1234567891, True)
    assert (file.record_count, file.filler_count) == (6, 0)


@pytest.mark.parametrize(
    ("codes", "is_debit", "is_live"),
    [
        ((22, 32, 42, 52), False, True),
        ((23, 24, 33, 34, 43, 44, 53, 54), False, False),
        ((27, 37, 47, 55), True, True),
        ((28, 29, 38, 39, 48, 49), True, False),
    ],
)
def test_transaction_code_gives_the_direction_and_whether_money_moves(codes, is_debit, is_live):
    (group,) = parsed(*records_of(batch(*(entry("ANN", 0, code) for code in codes)))).batches
    read = [(it.is_readable, it.is_debit, it.is_live) for it in group.entries]
    assert read == [(True, is_debit, is_live)] * len(codes)


@pytest.mark.parametrize(("kind", "code"), [("IAT", 22), ("PPD", 21), ("PPD", 26), ("PPD", 56)])
def test_fields_of_an_unknown_entry_are_named_by_position(kind, code):
    lines = entry("ANN    LEE     JR", 5, code, account="4001", addenda=["Rent"])
    (detail,) = parsed(*records_of(batch(lines, kind=kind))).batches[0].entries
    assert (detail.is_readable, detail.record.path) == (False, "Record 3")
    assert detail.record.fields == {
        "Position 1": f"6{code}0210000214001",
        "Position 30": "0000000005",
        "Position 55": "ANN    LEE",
        "Position 70": "JR",
        "Position 79": "1091000010000001",
    }
    assert detail.record.children[0].fields == {
        "Position 1": "705Rent",
        "Position 84": "00010000001",
    }


def test_addenda_belong_to_the_last_entry_and_only_type_05_has_named_fields():
    other = EXTRA.replace("705", "799")
    file = parsed(
        HEADER,
        BATCH,
        BATCH_END,
        BATCH,
        BATCH_END,
        BATCH,
        *[DETAIL] * 3,
        EXTRA,
        other,
        BATCH_END,
        END,
        FILLER,
        FILLER,
    )
    assert [[len(it.record.children) for it in group.entries] for group in file.batches] == [
        [],
        [],
        [0, 0, 2],
    ]
    first, second = file.batches[2].entries[2].record.children
    assert (first.path, first.get("Payment Related Information")) == ("Addenda 1", "Rent")
    assert (second.path, second.get("Position 1")) == ("Addenda 2", "799Rent")
    assert [group.control.path for group in file.batches] == [
        "Record 3",
        "Record 5",
        "Record 12",
    ]
    assert (file.record_count, file.filler_count) == (13, 2)


def test_only_spaces_are_padding():
    lines = entry("\tANN\t", 5)
    file = parsed(
        *records_of(batch(lines))[:4], f"{END.rstrip()}\t".ljust(99), FILLER, "\x1a \r\n"
    )
    assert file.batches[0].entries[0].record.get("Name") == "\tANN\t"
    assert file.control.get("Reserved") == "\t"
    assert "Identification Number" not in file.batches[0].entries[0].record.fields


OUT_OF_ORDER = "record {} is out of order".format
INVALID = "record {} has the wrong length or an invalid field".format
WHOLE = [HEADER, BATCH, DETAIL, EXTRA, BATCH_END, END]


@cases(
    ("records", "reason"),
    {
        "empty": ([], "the file control record is missing"),
        "cut off": (WHOLE[:5], "the file control record is missing"),
        "no header": (WHOLE[1:], OUT_OF_ORDER(1)),
        "entry outside a batch": ([HEADER, DETAIL], OUT_OF_ORDER(2)),
        "addenda without an entry": ([HEADER, BATCH, EXTRA], OUT_OF_ORDER(3)),
        "no batch control": ([*WHOLE[:4], END], OUT_OF_ORDER(5)),
        "filler as control": ([*WHOLE[:5], FILLER], OUT_OF_ORDER(6)),
        "second file": ([*WHOLE, FILLER, HEADER], OUT_OF_ORDER(8)),
        **{f"unknown type {at}": ([*WHOLE[:at], "X"], OUT_OF_ORDER(at + 1)) for at in range(7)},
        **{f"short {at}": ([*WHOLE[:at], WHOLE[at][:2]], INVALID(at + 1)) for at in range(6)},
    },
)
def test_damaged_file_is_refused_with_the_number_of_the_record(records, reason):
    with pytest.raises(UnreadablePayloadError) as raised:
        parsed(*records)
    assert str(raised.value) == f"NACHA: {reason}"
