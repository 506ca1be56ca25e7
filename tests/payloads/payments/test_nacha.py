# SPDX-License-Identifier: Apache-2.0
"""Tests for previews of NACHA files."""

from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.payloads.formats import Purpose, purpose_of
from approver_gui.payloads.preview import CheckOutcome, Coverage, Payee
from approver_gui.payloads.readers import build_preview
from approver_gui.text import full_text
from tests.cases import cases
from tests.payloads.payments.ach_files import (
    BANK,
    OTHER_BANK,
    OWN_BANK,
    ach_file,
    batch,
    entry,
    joined,
    records_of,
)
from tests.payloads.payments.preview_text import preview_warnings, section_text

ANN = entry("ANN LEE", 150_000, account="4001", number="E17")
BOB = entry("BOB RAY", 1_040, 32, bank=OTHER_BANK, addenda=["Invoice 4711"])
PAYROLL = records_of(batch(ANN, BOB, service=220))
MIXED = records_of(
    batch(ANN, BOB, entry("NEW HIRE", 0, 23), entry("OFFSET", 151_040, 27)),
    batch(entry("MEMBER", 4_800, 27), kind="WEB", service=225),
    batch(entry("X", 9, addenda=["ISA*00"], raw=f"{'V1':15}0001LARCH PRINT"), kind="CTX"),
)


def changed(records, index, start, text):
    line = records[index]
    line = line[:start] + text + line[start + len(text) :]
    return joined([*records[:index], line, *records[index + 1 :]])


@cases(
    "data",
    {
        "LF": joined(PAYROLL),
        "CRLF": joined(PAYROLL, "\r\n"),
        "CR": joined(PAYROLL, "\r"),
        "no line endings": joined(PAYROLL, ""),
        "one line": joined(PAYROLL, "") + b"\r\n",
        "trimmed": joined(map(str.rstrip, PAYROLL)),
        "trimmed without line endings or filler": joined(PAYROLL[:7], "").rstrip(),
        "padded": joined(PAYROLL, "  \n"),
        "byte order mark": b"\xef\xbb\xbf" + joined(PAYROLL),
        "no filler": joined(PAYROLL[:7]),
        "empty lines and Ctrl+Z": b"\n" + joined(PAYROLL, "\n\n") + b"\x1a",
    },
)
def test_payments_are_read_however_the_file_was_saved(data):
    preview = build_preview(data)
    assert str(preview.summary) == "2 payments, 1,510.40 USD in total"
    assert (preview.doubts, preview.notes, preview.coverage) == ((), (), Coverage.COMPLETE)
    first, second = preview.comparable_facts.payments
    assert (first.payee, first.due) == (Payee("ANN LEE", "4001", BANK), "2036-04-15")
    assert (second.amount, second.reference) == (Decimal("10.40"), "Invoice 4711 PAYROLL")
    assert purpose_of(preview) is Purpose.PAYMENTS


def test_credits_and_debits_have_separate_totals():
    preview = build_preview(joined(MIXED))
    assert str(preview.summary) == (
        "3 payments, 1,510.49 USD in total, and one direct debit, 48.00 USD"
    )
    names = [payee.name for payee in preview.comparable_facts.payees]
    assert names == ["ANN LEE", "BOB RAY", "MEMBER", "LARCH PRINT"]
    assert preview.doubts == ()


def test_prenote_is_shown_but_does_not_make_its_account_known():
    preview = build_preview(ach_file(batch(entry("NEW HIRE", 0, 23))))
    assert (preview.comparable_facts.payees, preview.doubts) == ((), ())
    assert "NEW HIRE" in section_text(preview)


def offset(name, cents=151_040, code=27, bank=BANK):
    return entry(name, cents, code, account="77", bank=bank)


@cases(
    "batches",
    {
        "labelled": [batch(ANN, BOB, offset("OFFSET"))],
        "company's name": [batch(offset("Rowan Works"), ANN, BOB)],
        "company's bank": [batch(ANN, BOB, offset("OPERATING", bank=OWN_BANK))],
        "own batch": [batch(ANN), batch(BOB), batch(offset("OFFSET"), kind="CCD")],
        "for each entry": [batch(ANN, offset("OFFSET", 150_000), BOB, offset("OFFSET", 1_040))],
    },
)
def test_offset_is_the_payers_account_and_is_not_added_to_the_total(batches):
    preview = build_preview(ach_file(*batches))
    assert (str(preview.summary), preview.doubts) == ("2 payments, 1,510.40 USD in total", ())
    assert {
        payment.own_account.split()[0] for payment in preview.comparable_facts.payments
    } == {"77"}
    assert "takes 1,510.40 USD from 77" in str(preview.notes[0])


def test_offset_of_direct_debits_is_the_collecting_account():
    preview = build_preview(
        ach_file(batch(entry("MEMBER", 500, 27), offset("OFFSET", 500, 22)))
    )
    (debit,) = preview.comparable_facts.payments
    assert (debit.is_debit, debit.own_account) == (True, f"77 {BANK}")


def test_credit_from_the_companys_account_is_a_payment_even_if_labelled_as_an_offset():
    data = ach_file(batch(entry("ROWAN WORKS", 500, 27), offset("OFFSET", 500, 22)))
    assert "one payment, 5.00 USD" in str(build_preview(data).summary)


@cases(
    "extra",
    {
        "credit among credits": offset("OFFSET", code=22),
        "does not balance": offset("OFFSET", 151_041),
        "debit of a stranger": offset("CUSTOMER"),
    },
)
def test_entry_that_only_resembles_an_offset_is_a_payment(extra):
    assert len(build_preview(ach_file(batch(ANN, BOB, extra))).comparable_facts.payments) == 3


@cases(
    ("data", "warning"),
    {
        "amount": (
            changed(PAYROLL, 2, 29, "0002324550"),
            "Credit Amount is stated as 1,510.40 USD, but the computed value is 23,255.90",
        ),
        "batch count of entries": (changed(PAYROLL, 5, 9, "2"), "Batch 1: Entry/Addenda Count"),
        "batch hash": (changed(PAYROLL, 5, 10, "1"), "Batch 1: Entry Hash"),
        "batch debits": (changed(PAYROLL, 5, 31, "1"), "Batch 1: Total Debit Amount"),
        "batch company": (changed(PAYROLL, 5, 44, "9"), "Company Identification is 1234567890"),
        "file batches": (changed(PAYROLL, 6, 6, "2"), "record: Batch Count"),
        "file blocks": (changed(PAYROLL, 6, 12, "2"), "record: Block Count"),
        "file hash": (changed(PAYROLL, 6, 21, "1"), "record: Entry Hash"),
        "check digit": (changed(PAYROLL, 2, 11, "2"), "021000022 of ANN LEE has a wrong check"),
        "no account": (changed(PAYROLL, 2, 12, "    "), "has no account number"),
        "addenda indicator": (changed(PAYROLL, 2, 78, "1"), "does not have the addenda"),
        "addenda type": (changed(PAYROLL, 4, 1, "99"), "of an unexpected type"),
        "prenote with amount": (changed(PAYROLL, 2, 1, "23"), "is counted as a payment"),
        "service class": (ach_file(batch(ANN, service=225)), "does not allow"),
        "not ASCII": (changed(PAYROLL, 2, 54, "\u00c4"), "allows only ASCII"),
        "duplicate": (ach_file(batch(ANN, ANN)), "Payments 1 and 2 are the same"),
    },
)
def test_inconsistent_file_raises_warning(data, warning):
    assert warning in "\n".join(map(full_text, build_preview(data).doubts))


@cases(
    "data",
    {
        "cut off": joined(PAYROLL[:4]),
        "only filler as control": joined(PAYROLL[:6] + PAYROLL[7:]),
        "second file": joined(PAYROLL * 2, ""),
        "entry after the filler": joined(PAYROLL + ANN),
        "shifted fields": joined(PAYROLL).replace(b"4001 ", b"4001"),
        "signed amount": changed(PAYROLL, 2, 29, "-"),
        "no header": joined(PAYROLL[1:], ""),
        "no-break spaces": joined(PAYROLL, "").replace(b" ", "\u00a0".encode()),
        "EBCDIC": joined(PAYROLL, "").decode().encode("cp037"),
    },
)
def test_damaged_file_warns_that_payments_were_not_checked(data):
    assert build_preview(data).comparable_facts.payments == ()
    assert "Payees and totals were not checked" in "\n".join(preview_warnings(data))


@cases(
    "unread",
    {"IAT": batch(entry("ABROAD", 999), kind="IAT"), "return": batch(entry("ABROAD", 999, 21))},
)
def test_unreadable_entries_are_shown_with_a_warning(unread):
    preview = build_preview(ach_file(batch(ANN), unread))
    (warning,) = map(str, preview.doubts)
    assert "were not checked" in warning
    assert "9.99 USD" in warning
    assert preview.has_unread_payments
    assert "ABROAD" in section_text(preview)


@pytest.mark.parametrize("day", ["", "000000", "360231"])
def test_invalid_effective_date_is_a_note(day):
    preview = build_preview(ach_file(batch(ANN, day=day)))
    assert preview.comparable_facts.payments[0].due == ""
    assert "may pay immediately" in str(preview.notes[0])


@pytest.mark.long
@pytest.mark.parametrize("end", ["\n", ""])
@settings(max_examples=200)
@given(st.data())
def test_any_change_alters_the_preview_or_causes_a_warning(end, data):
    records = [*MIXED]
    before = build_preview(joined(records, end))
    index, at = data.draw(st.integers(0, len(records) - 1)), data.draw(st.integers(0, 93))
    line, new = records[index], data.draw(st.sampled_from("0123456789 AZ-,<\t\u00e9"))
    records[index : index + 1] = data.draw(
        st.sampled_from(
            (
                [line[:at] + new + line[at + 1 :]],
                [line[:at] + new + line[at:]],
                [line[:at] + line[at + 1 :]],
                [line, line],
                [],
            )
        )
    )
    after = build_preview(joined(records, end))
    # Moving a value within its padding changes nothing.
    if joined(records, end).replace(b" ", b"") != joined(MIXED, end).replace(b" ", b""):
        assert section_text(after) != section_text(before) or after.doubts
    assert after.comparable_facts.kind == "nacha" or (
        after.looks_like_payments and after.doubts
    )


@pytest.mark.long
def test_every_character_is_shown_or_causes_a_warning():
    before = section_text(build_preview(joined(MIXED)))
    for index, line in enumerate(MIXED[:15]):
        for at, old in enumerate(line):
            after = build_preview(changed(MIXED, index, at, "2" if old == "1" else "1"))
            assert after.doubts or section_text(after) != before, (index, at)


ROWS = st.tuples(
    st.text("ABC ,;", min_size=1, max_size=22).map(str.strip),
    st.integers(1, 10**10 - 1),
    st.sampled_from((22, 27, 32, 37, 42, 47, 52, 55)),
)


@pytest.mark.long
@given(st.lists(st.lists(ROWS, max_size=4), max_size=3), st.sampled_from(("", "\n", "\r\n")))
def test_payments_equal_those_that_were_written(batches, end):
    records = records_of(*(batch(*(entry(*row) for row in rows)) for rows in batches))
    preview = build_preview(joined(records, end))
    read = [
        (it.payee.name, it.amount * 100, it.is_debit)
        for it in preview.comparable_facts.payments
    ]
    assert read == [
        (name, cents, code in (27, 37, 47, 55))
        for rows in batches
        for name, cents, code in rows
    ]
    failed = {
        check.name for check in preview.checks if check.outcome is not CheckOutcome.PASSED
    }
    assert failed <= {"duplicates"}
