# SPDX-License-Identifier: Apache-2.0
"""Tests for the exact tables, offsets and findings of a NACHA preview."""

from decimal import Decimal

import pytest

from approver_gui.payloads.payments.nacha import read_nacha
from approver_gui.payloads.preview import Payee, Payment, UnreadablePayloadError
from tests.cases import cases
from tests.payloads.payments.ach_files import (
    BANK,
    OTHER_BANK,
    OWN_BANK,
    batch,
    entry,
    records_of,
)
from tests.payloads.payments.preview_text import (
    check_text,
    marks_of,
    row_text,
    table_text,
    texts,
)

ANN = entry("ANN", 150_000, account="4001", number="E17")
BOB = entry("BOB", 1_040, 32, account="4002", bank=OTHER_BANK, addenda=["Invoice", "4711"])
MEMBER = entry("MEMBER", 4_800, 27, account="4003")
COMPANY = "Company ID 1234567890"
TOTALS = "The totals, counts and entry hashes of all control records are correct."
PASSED = [
    ("totals", "PASSED", TOTALS),
    ("routing numbers", "PASSED", "Every routing number has the correct check digit."),
]
ENTRY_COLUMNS = "Name|Account|Amount|Method"


def read(*batches):
    return read_nacha("\n".join(records_of(*batches)))


def overwritten(records, index, position, text):
    """Return a copy of the records with a text at a position, which counts from 1."""
    line = records[index]
    line = line[: position - 1] + text + line[position - 1 + len(text) :]
    return [*records[:index], line, *records[index + 1 :]]


def debit(name, cents, account="77", **more):
    return entry(name, cents, 27, account=account, **more)


def credit(name, cents, account="88", **more):
    return entry(name, cents, 22, account=account, **more)


def test_preview_lists_payments_offsets_prenotes_and_batches():
    preview = read(
        batch(ANN, BOB, entry("NEW", 0, 23, account="9"), debit("OFFSET", 151_040)),
        batch(MEMBER, kind="WEB", service=225, day="360501", text="DUES"),
    )
    assert texts([preview.kind, preview.summary]) == [
        "payments (NACHA)",
        "2 payments, 1,510.40 USD in total, and one direct debit, 48.00 USD",
    ]
    *tables, details = preview.parts
    assert {str(part.title): table_text(part) for part in tables} == {
        "Payments": [
            ENTRY_COLUMNS,
            f"ANN|4001 at {BANK}|1,500.00 USD|transfer",
            f"BOB|4002 at {OTHER_BANK}|10.40 USD|transfer",
            f"MEMBER|4003 at {BANK}|48.00 USD|direct debit",
        ],
        "Offset entries": [ENTRY_COLUMNS, f"OFFSET|77 at {BANK}|1,510.40 USD|direct debit"],
        "Prenotes and zero-dollar entries": [
            ENTRY_COLUMNS,
            f"NEW|9 at {BANK}|0.00 USD|transfer",
        ],
        "Batches": [
            "Company|Company ID|Entry class|Entry description|Execution date|Total credits"
            "|Total debits",
            "ROWAN WORKS|1234567890|PPD|PAYROLL|2036-04-15|1,510.40 USD|1,510.40 USD",
            "ROWAN WORKS|1234567890|WEB|DUES|2036-05-01|0.00 USD|48.00 USD",
        ],
    }
    assert [part.whole_columns for part in tables] == [2] * 4
    assert dict(tables[0].other_fields[0]) == {
        "Transaction Code": "22",
        "Identification Number": "E17",
        "Addenda Record Indicator": "0",
        "Trace Number": "091000010000001",
    }
    others = dict(tables[3].other_fields[1])
    assert (others["Record 10/Service Class Code"], others["Record 12/Entry Hash"]) == (
        "225",
        "0002100002",
    )
    rows = row_text(details)
    assert str(details.title) == "Order details"
    assert [
        rows[it] for it in ("Immediate Destination Name", "Batch Count", "Filler records")
    ] == ["FIRST BANK", "000002", "7"]
    assert texts(preview.notes) == [
        "The file contains both transfers and direct debits.",
        f"An offset entry takes 1,510.40 USD from 77 {BANK}. It is not included in the total."
        " Check that this account is yours.",
        "Prenotes and zero-dollar entries, which move no money and are not compared with your"
        " history: 1.",
    ]
    assert (check_text(preview.checks), preview.doubts) == (PASSED, ())
    assert (preview.looks_like_payments, preview.has_unread_payments) == (True, False)


def test_facts_for_the_history_describe_every_payment():
    preview = read(batch(ANN, BOB, debit("OFFSET", 151_040)), batch(entry("", 5, account="6")))
    ann, bob, unnamed = (
        Payee("ANN", "4001", BANK),
        Payee("BOB", "4002", OTHER_BANK),
        Payee("", "6", BANK),
    )
    own, due, comparable_facts = f"77 {BANK}", "2036-04-15", preview.comparable_facts
    assert (
        comparable_facts.payments
        == preview.parts[0].payments
        == (
            Payment(1, ann, Decimal(1500), "USD", "E17 PAYROLL", own, due=due),
            Payment(2, bob, Decimal("10.40"), "USD", "Invoice 4711 PAYROLL", own, due=due),
            Payment(3, unnamed, Decimal("0.05"), "USD", "PAYROLL", COMPANY, due=due),
        )
    )
    assert (comparable_facts.kind, comparable_facts.payees) == ("nacha", (ann, bob, unnamed))
    assert comparable_facts.facts == (
        ("payments", "3"),
        ("sum:USD", "1,510.45"),
        ("who pays", "ROWAN WORKS"),
        ("from account", f"{own}, {COMPANY}"),
    )
    assert [(it.name, it.value, str(it.place)) for it in comparable_facts.items] == [
        ("ANN", f"4001 {BANK}", "account of ANN"),
        ("BOB", f"4002 {OTHER_BANK}", "account of BOB"),
        ("", f"6 {BANK}", "account of -"),
    ]


@cases(
    ("entries", "kind", "summary", "title", "total"),
    {
        "credit": ([ANN], "payments", "one payment, 1,500.00 USD", "Payments", "1,500.00"),
        "debit": (
            [MEMBER],
            "direct debits",
            "one direct debit, 48.00 USD",
            "Direct debits",
            "48.00",
        ),
        "live without an amount": (
            [credit("A", 0)],
            "payments",
            "one payment, 0.00 USD",
            "Payments",
            "0.00",
        ),
        "empty": ([], "payments", "a bank file that moves no money", "Batches", None),
    },
)
def test_file_with_one_direction_has_one_total(entries, kind, summary, title, total):
    preview = read(batch(*entries))
    assert texts([preview.kind, preview.summary, preview.parts[0].title]) == [
        f"{kind} (NACHA)",
        summary,
        title,
    ]
    assert (dict(preview.comparable_facts.facts).get("sum:USD"), preview.notes) == (total, ())


def test_file_with_both_directions_has_no_total():
    preview = read(batch(ANN, MEMBER))
    assert "sum:USD" not in dict(preview.comparable_facts.facts)
    assert [payment.is_debit for payment in preview.comparable_facts.payments] == [False, True]
    assert texts(preview.notes) == ["The file contains both transfers and direct debits."]


def test_blank_company_name_is_not_a_fact():
    text = "\n".join(records_of(batch(ANN), overwritten(batch(BOB), 0, 5, " " * 16)))
    assert dict(read_nacha(text).comparable_facts.facts)["who pays"] == "ROWAN WORKS"


PAY = credit("A", 500)
LONG_NAME = "ROWAN WORKS LIMITED"


@cases(
    ("batches", "accounts"),
    {
        "label in the name": ([batch(PAY, debit("Off-set", 500))], "A:77"),
        "label in the number": ([batch(PAY, debit("B", 500, number="OFFSET"))], "A:77"),
        "label in the description": (
            [batch(PAY), batch(debit("B", 500), text="OFFSET")],
            "A:77",
        ),
        "part of a word": ([batch(PAY, debit("OFFSETS", 500))], "A OFFSETS"),
        "company's name": ([batch(PAY, debit("Rowan  Works", 500))], "A:77"),
        "company's name cut off": (
            [overwritten(batch(PAY, debit(LONG_NAME, 500)), 0, 5, LONG_NAME[:16])],
            "A:77",
        ),
        "company's bank": ([batch(PAY, debit("B", 500, bank=OWN_BANK))], "A:77"),
        "two at the company's bank": (
            [batch(PAY, debit("B", 200, bank=OWN_BANK), debit("C", 300, bank=OWN_BANK))],
            "A B C",
        ),
        "a cent too much": ([batch(PAY, debit("OFFSET", 501))], "A OFFSET"),
        "a cent too little": ([batch(PAY, debit("OFFSET", 499))], "A OFFSET"),
        "two accounts": (
            [batch(PAY, debit("OFFSET", 200), debit("OFFSET", 300, "78"))],
            "A OFFSET OFFSET",
        ),
        "next to a real debit": ([batch(PAY, debit("B", 9), debit("OFFSET", 500))], "A:77 B"),
        "both labelled": ([batch(credit("OFFSET", 5), debit("OFFSET", 5))], "OFFSET OFFSET"),
        "either could be": (
            [batch(credit("A", 5, bank=OWN_BANK), debit("B", 5, bank=OWN_BANK))],
            "A:77",
        ),
        "credit": ([batch(debit("B", 500), credit("OFFSET", 500))], "B:88"),
        "credit that the company funds": (
            [batch(debit("ROWAN WORKS", 200), debit("B", 300), credit("OFFSET", 500))],
            "ROWAN WORKS B OFFSET",
        ),
        "credit to the company": (
            [batch(credit("ROWAN WORKS", 5), debit("OFFSET", 5))],
            "ROWAN WORKS:77",
        ),
        "prenote with an amount": ([batch(PAY, entry("OFFSET", 500, 28))], "A OFFSET"),
        "no amount": ([batch(PAY, debit("B", 0), debit("ROWAN WORKS", 500))], "A:77 B"),
        "unreadable entry": ([batch(PAY, entry("B", 9, 21), debit("OFFSET", 500))], "A:77"),
        "each batch and the rest": (
            [
                batch(PAY, debit("OFFSET", 500)),
                batch(credit("B", 7), debit("OFFSET", 7, "78")),
                batch(credit("C", 9)),
                batch(debit("OFFSET", 9, "79")),
            ],
            "A:77 B:78 C:79",
        ),
    },
)
def test_offset_must_balance_and_be_recognisable(batches, accounts):
    """``accounts`` names the payments, each followed by the account of any offset."""
    assert accounts == " ".join(
        it.payee.name + ("" if it.own_account == COMPANY else f":{it.own_account.split()[0]}")
        for it in read(*batches).comparable_facts.payments
    )


def test_offsets_are_added_up_for_each_account_and_direction():
    debits = batch(MEMBER, credit("OFFSET", 4_000, "77"), credit("OFFSET", 800, "77"))
    ending = "It is not included in the total. Check that this account is yours."
    assert texts(read(debits, batch(PAY, debit("OFFSET", 500))).notes)[1:] == [
        f"An offset entry pays 48.00 USD into 77 {BANK}. {ending}",
        f"An offset entry takes 5.00 USD from 77 {BANK}. {ending}",
    ]


def test_invalid_dates_are_shown_as_stated_and_noted_together():
    preview = read(batch(ANN, day="360231"), batch(BOB), batch(PAY, day=""))
    assert [payment.due for payment in preview.comparable_facts.payments] == [
        "",
        "2036-04-15",
        "",
    ]
    assert [line[4] for line in preview.parts[1].lines] == ["360231", "2036-04-15", ""]
    assert texts(preview.notes) == [
        "Batch 1, 3: The effective date is not valid, so the bank may pay immediately."
    ]


def test_unreadable_entries_are_totalled_and_listed_as_other_fields():
    preview = read(
        batch(ANN), batch(credit("FAR", 900), credit("AWAY", 99), kind="IAT"), batch(BOB)
    )
    assert str(preview.summary) == "a document in which some payments cannot be read"
    assert check_text(preview.checks) == [
        (
            "payments",
            "NOT_CHECKED",
            "Some payments were not checked and are not included in the total: batch 2 (IAT)"
            " has entries of a type that cannot be read. They amount to 9.99 USD.",
        ),
        *PASSED,
    ]
    assert (preview.has_unread_payments, preview.doubts) == (True, ())
    assert row_text(preview.parts[-1])["Record 7/Position 55"] == "AWAY"


def test_transmission_line_is_noted_and_shown():
    preview = read_nacha("\n".join(records_of(batch(ANN))), "$1 ADD")
    note = (
        "The first line is not a NACHA record: $1 ADD. Some banks require such a transmission"
        " line, and others reject it."
    )
    assert check_text(preview.checks) == [("bank rules", "FAILED NOTE", note), *PASSED]
    assert preview.parts[-1].rows == (("Line 1", "$1 ADD"),)


@pytest.mark.parametrize("preamble", ["6A", "$$A\n$$B"])
def test_record_or_second_line_before_the_header_is_refused(preamble):
    with pytest.raises(UnreadablePayloadError) as raised:
        read_nacha("\n".join(records_of(batch(ANN))), preamble)
    assert str(raised.value) == "NACHA: other lines precede the file header"


# The batch control record has index 6, and the file control record has index 7.
PAYROLL = records_of(batch(ANN, BOB))
STATED = "{} is stated as {}, but the computed value is {}.".format
DIFFERS = "{} is {} in the header, but {} in the control record.".format


@pytest.mark.parametrize(
    ("index", "position", "text", "finding"),
    [
        (6, 2, "220", DIFFERS("Service Class Code", 200, 220)),
        (6, 10, "5", STATED("Entry/Addenda Count", 5, 4)),
        (6, 20, "7", STATED("Entry Hash", 14200027, 14200026)),
        (6, 32, "1", STATED("Total Debit Amount", "0.01 USD", "0.00 USD")),
        (6, 44, "1", STATED("Total Credit Amount", "1,510.41 USD", "1,510.40 USD")),
        (6, 45, " " * 10, DIFFERS("Company Identification", 1234567890, "-")),
        (6, 87, "2", DIFFERS("Originating DFI Identification", "09100001", "09100002")),
        (6, 94, "2", DIFFERS("Batch Number", "0000001", "0000002")),
        (7, 7, "2", STATED("Batch Count", 2, 1)),
        (7, 13, "2", STATED("Block Count", 2, 1)),
        (7, 21, "3", STATED("Entry/Addenda Count", 3, 4)),
        (7, 55, "1", STATED("Total Credit Amount", "1,510.41 USD", "1,510.40 USD")),
    ],
)
def test_wrong_control_value_is_reported_with_both_values(index, position, text, finding):
    preview = read_nacha("\n".join(overwritten(PAYROLL, index, position, text)))
    place = "Batch 1" if index == 6 else "File control record"
    assert check_text(preview.checks) == [
        ("totals", "FAILED", f"{place}: {finding}"),
        PASSED[1],
    ]


@pytest.mark.parametrize(
    ("entries", "filler", "stated", "computed"),
    [
        (6, 0, 1, None),
        (7, 0, 2, None),
        (7, 9, 1, 2),
        (6, 10, 1, None),
        (6, 10, 2, None),
        (6, 10, 3, 1),
    ],
)
def test_block_count_may_include_a_block_of_filler(entries, filler, stated, computed):
    records = records_of(batch(*[ANN] * entries))[: entries + 4]
    records = overwritten(records, entries + 3, 13, str(stated)) + ["9" * 94] * filler
    failure = f"File control record: {STATED('Block Count', stated, computed)}"
    assert str(read_nacha("\n".join(records)).checks[0].message) == (
        failure if computed else TOTALS
    )


def test_entry_hash_keeps_its_last_ten_digits():
    preview = read(batch(*[credit("A", 1, bank="999999992")] * 101))
    assert check_text(preview.checks) == PASSED


def test_wrong_routing_number_names_its_entry_and_marks_only_payments():
    wrong = "021000022"
    preview = read(
        batch(ANN, credit("B", 5, bank=wrong), entry("", 0, 23, account="9", bank=wrong)),
        batch(credit("C", 5, bank=wrong), kind="IAT"),
    )
    checks = preview.checks[2:]
    assert check_text(checks) == [
        (
            "routing numbers",
            "FAILED",
            f"The routing number {wrong} of {name} has a wrong check digit.",
        )
        for name in ("B", "9", "Record 8")
    ]
    assert [marks_of(it.message) for it in checks] == [[(2, "Invalid routing number")], [], []]


def corporate(stated, addenda):
    return batch(entry("A", 5, addenda=addenda, raw=f"{'':15}{stated}A"), kind="CTX")


DIRECTION = "moves money in a direction that its batch's service class does not allow."
MISCOUNTED = "does not have the addenda records that it states."
WITH_ADDENDA = batch(credit("A", 5, addenda=["Rent"]))


@cases(
    ("records", "problem"),
    {
        "no account": (batch(credit("A", 5, " ")), "has no account number."),
        "prenote": (
            batch(entry("A", 5, 23)),
            "is a prenote or a zero-dollar entry, but has an amount. It is counted as a"
            " payment.",
        ),
        "debit among credits": (batch(debit("A", 5), service=220), DIRECTION),
        "credit among debits": (batch(PAY, service=225), DIRECTION),
        "credit among credits": (batch(PAY, service=220), None),
        "addenda missing": (overwritten(batch(PAY), 1, 79, "1"), MISCOUNTED),
        "addenda not stated": (overwritten(WITH_ADDENDA, 1, 79, "0"), MISCOUNTED),
        "addenda miscounted": (corporate("0002", ["Rent"]), MISCOUNTED),
        "addenda counted": (corporate("0002", ["Rent", "May"]), None),
        "addenda type": (
            overwritten(WITH_ADDENDA, 2, 2, "99"),
            "has an addenda record of an unexpected type.",
        ),
    },
)
def test_contradictory_entry_is_a_warning_that_marks_its_row(records, problem):
    expected = [(f"The entry for A {problem}", [(1, "Invalid entry")])] if problem else []
    assert [(str(it), marks_of(it)) for it in read(records).doubts] == expected


def test_first_character_outside_ascii_is_named():
    assert texts(read(batch(credit("J\u00d6RG \u00c5", 5))).doubts) == [
        "The file contains \u00d6, but NACHA allows only ASCII. A bank may read the following"
        " fields at other positions."
    ]
