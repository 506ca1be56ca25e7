# SPDX-License-Identifier: Apache-2.0
"""Tests for reading payments from the rows of a list, and for comparing stated totals."""

from decimal import Decimal

import pytest

from approver_gui.payloads.payments.payment_columns import find_columns
from approver_gui.payloads.payments.payment_lists import (
    Context,
    EntryTable,
    ListReading,
    TotalsCheck,
    currency_name,
    distinct_payees,
    first_of_each_kind,
    payees_checked,
)
from approver_gui.payloads.preview import Payee, Payment, not_checked
from approver_gui.text import Sentence
from tests.cases import cases
from tests.payloads.payments.findings import described

A, B, OWN = "DE02120300000000202051", "NL91ABNA0417164300", "DE89370400440532013000"
MISTYPED, SHORT = "DE03120300000000202051", "DE0212030000"


def table_of(*lines, **context):
    titles, *rows = (line.split(";") for line in lines)
    columns, contexts = find_columns(titles, rows), [Context(**context)] * len(rows)
    return EntryTable(titles, columns, rows, lambda at: f"row {at + 2}", contexts)


def read(*lines, **context):
    """Read a table whose first payment is in row 2 and has the number 11."""
    return ListReading(table_of(*lines, **context), 11)


def findings(reading):
    found = (*reading.ambiguities, *reading.notes, *reading.unchecked)
    return described((*found, *reading.invalid_accounts))


def amounts_of(reading):
    return [f"{payment.amount} {payment.currency}".strip() for payment in reading.payments]


def test_payment_has_the_cells_of_its_row_and_otherwise_the_defaults_of_the_file():
    table = table_of(
        "Name;IBAN;BIC;BLZ;Intermediary;Amount;Currency;Invoice;Memo;Own IBAN;Due",
        f"Anna;{A.lower()};byla dem1;12030000;CHASUS33;12.50;CHF;R7;rent;{B.lower()};4.1.2027",
        f"Bela;{B};;;;34.00;;;wages;;",
        currency="EUR",
        own_account=OWN,
        due="2027-02-01",
    )
    reading = ListReading(table)
    routing = (("bank", "BYLADEM1 12030000"), ("intermediary", "CHASUS33"))
    anna, bela = Payee("Anna", A), Payee("Bela", B)
    assert reading.payments == [
        Payment(1, anna, Decimal("12.5"), "CHF", "R7 rent", B, routing, due="4.1.2027"),
        Payment(2, bela, Decimal(34), "EUR", "wages", OWN, due="2027-02-01"),
    ]
    assert reading.sums(5) == {"CHF": Decimal("12.5"), "EUR": 34}
    assert findings(reading) == []


def test_bank_codes_belong_to_the_payee_if_the_account_is_not_an_iban():
    reading = read("Account;BSB;BIC;Amount", "123456;062-000;CTBAAU2S;5", "654321;;CTBAAU2S;6")
    assert reading.payments == [
        Payment(11, Payee("", "123456", "062-000"), Decimal(5), routing=(("bic", "CTBAAU2S"),)),
        Payment(12, Payee("", "654321", "CTBAAU2S"), Decimal(6)),
    ]


def test_list_of_debtors_gives_direct_debits_without_amounts():
    assert read("Debtor IBAN", A, B).payments == [
        Payment(11, Payee("", A), None, is_debit=True),
        Payment(12, Payee("", B), None, is_debit=True),
    ]


def test_table_without_accounts_or_amounts_has_no_payments():
    reading = read("Name;Own IBAN", f"Anna;{MISTYPED}")
    assert (reading.payments, findings(reading)) == ([], [])


@pytest.mark.parametrize(("title", "expected"), [("Due", False), ("X", True), ("Memo", False)])
def test_date_is_guessed_if_its_heading_is_unknown(title, expected):
    (payment,) = read(f"Amount;{title}", "5;2027-01-04").payments
    assert payment.is_due_guessed is expected


@pytest.mark.parametrize(
    ("cell", "currency"),
    [
        (" eur ", "EUR"),
        ("Fr.", "CHF"),
        ("Euro.", "EUR"),
        ("taler.", "TALER."),
        ("USDX", "USDX"),
    ],
)
def test_currency_name_is_the_code_or_the_text_in_capitals(cell, currency):
    assert currency_name(cell) == currency


@cases(
    ("lines", "inherited", "expected"),
    {
        "heading": (("Amount EUR", "5"), "", ["5 EUR"]),
        "symbol in the first row": (("Amount", "$5", "6"), "", ["5 $", "6 $"]),
        "two symbols": (("Amount", "$5", "6 EUR", "7"), "", ["5 $", "6 EUR", "7"]),
        "column explains the symbol": (("Amount;Ccy", "$5;CAD", "6;"), "", ["5 CAD", "6"]),
        "file explains the symbol": (("Amount", "$5"), "USD", ["5 USD"]),
        "cell overrides the file": (("Amount", "5 CHF"), "EUR", ["5 CHF"]),
        "cents": (("Cents;Ccy", "1250;EUR", "1250;JPY"), "", ["12.50 EUR", "1250 JPY"]),
        "shared word": (
            ("Ccy;Payment currency;Payment amount", "EUR;CHF;5", "EUR;;6"),
            "",
            ["5 CHF", "6 EUR"],
        ),
        "fewest other words": (("Fee currency;Currency;Amount", "EUR;CHF;5"), "", ["5 CHF"]),
        "zero scale": (("Amount;Scale", "5;00", "6;"), "", ["5", "6"]),
        "equal amounts": (("Amount;Total", "5 EUR;5.00"), "", ["5 EUR"]),
        "unused column": (
            ("Amount;Total", "0;5", "6;0", "0;0", ";7"),
            "",
            ["5", "6", "0", "7"],
        ),
        "unreadable fee": (("Amount;Fee", "5;1", "6;x"), "", ["5", "6"]),
        "fee in another currency": (("Amount;Fee;Ccy", "5;1 USD;EUR"), "", ["5 EUR"]),
        "fee with three digits": (("Amount;Fee;Ccy", "5;1.250;EUR"), "", ["5 EUR"]),
        "no amount to conflict": (("Amount EUR;Ccy", "5;EUR", ";CHF"), "", ["5 EUR", "None"]),
    },
)
def test_amount_and_currency_are_read_without_findings(lines, inherited, expected):
    reading = read(*lines, currency=inherited)
    assert (amounts_of(reading), findings(reading)) == (expected, [])


def test_converted_amount_ignores_the_currency_column():
    reading = read("Amount;Ccy;Amount in EUR;Fee", "5;CHF;6;1")
    assert [*map(reading.sums, (0, 2, 3))] == [{"CHF": 5}, {"EUR": 6}, {"CHF": 1}]


@cases(
    ("lines", "inherited", "amount"),
    {
        "column": (("Amount;Ccy", "5;EUR", "1.250;EUR"), "", "1,250.00 EUR"),
        "heading": (("Amount EUR", "1.250"), "KWD", "1,250.00 EUR"),
        "file": (("Amount", "1.250"), "KWD", "1.250 KWD"),
    },
)
def test_amount_that_depends_on_its_currency_gets_a_note(lines, inherited, amount):
    reading = read(*lines, currency=inherited)
    note = f"Because of its currency, the amount 1.250 was read as {amount}."
    assert findings(reading) == described(reading.notes) == [note]


@cases(
    ("lines", "amount", "warning"),
    {
        "cell and column": (
            ("Amount;Ccy", "5 CHF;EUR"),
            "5 CHF",
            "Two currencies are given in row 2: CHF and EUR. [11 Two currencies]",
        ),
        "column and heading": (
            ("Amount EUR;Ccy", "5;CHF"),
            "5 CHF",
            "Two currencies are given in row 2: CHF and EUR. [11 Two currencies]",
        ),
        "two values": (
            ("Total;Amount", "5;5", "1;6"),
            "6",
            "Two amounts are given in row 3: 6 (Amount) and 1 (Total). [12 Two amounts]",
        ),
        "same value in two currencies": (
            ("Amount;Total", "5 EUR;5 CHF"),
            "5 EUR",
            "Two amounts are given in row 2: 5 EUR (Amount) and 5 CHF (Total)."
            " [11 Two amounts]",
        ),
    },
)
def test_conflicting_amounts_are_an_ambiguity(lines, amount, warning):
    reading = read(*lines)
    assert amounts_of(reading)[-1] == amount
    assert findings(reading) == described(reading.ambiguities) == [warning]


@cases(
    ("lines", "reason", "numbers"),
    {
        "text": (
            ("Amount", "5", "6", "x", "", "y", "7", "8"),
            "4 is not a number (x).",
            (13, 15),
        ),
        "X": (("Amount", "5", "X"), "3 is not a number (X).", (12,)),
        "missing in a payment list": (
            ("Amount;IBAN", f"5;{A}", f";{A}", f";{A}", f"x;{A}"),
            "3 is not a number (-).",
            (12, 14),
        ),
        "dash in a payment list": (("Amount;IBAN", f"-;{A}"), "2 is not a number (-).", (11,)),
        "X in a payment list": (("Amount;IBAN", f"X;{A}"), "2 is not a number (X).", (11,)),
        "ambiguous": (
            ("Amount", "1.250"),
            "2 can be read in two ways (1.250). Its separator could mark thousands or decimal"
            " places.",
            (11,),
        ),
        "other separator": (
            ("Amount", "1.25", "2.25", "3,25"),
            "4 has a different decimal separator from the others (3,25).",
            (13,),
        ),
        "scale": (
            ("Amount;Scale", "5;0", "1250;2"),
            "3 has its scale or fraction in a separate field (1250).",
            (12,),
        ),
        "no amount paid": (("Fee", "5", "x"), "3 is not a number (x).", ()),
    },
)
def test_unreadable_amount_prevents_the_sum_and_marks_its_rows(lines, reason, numbers):
    reading = read(*lines)
    marks = ", ".join(f"{number} Amount unreadable" for number in numbers)
    text = f"totals NOT_CHECKED: Totals were not checked: the amount in row {reason}"
    assert findings(reading) == [f"{text} [{marks}; whole file]" if marks else text]
    assert reading.sums(0) == {}
    assert all(reading.payments[number - 11].amount is None for number in numbers)


def test_dash_or_empty_cell_is_skipped_outside_a_payment_list():
    reading = read("Amount", "5", "-", "", "6")
    assert (reading.sums(0), findings(reading)) == ({"": 11}, [])


def test_empty_cell_is_skipped_if_another_column_has_the_amount():
    reading = read("IBAN;Amount;Total", f"{A};5;", f"{B};;6")
    assert (reading.sums(1), reading.sums(2), findings(reading)) == ({"": 5}, {"": 6}, [])


def test_scale_does_not_apply_to_a_fee():
    assert read("Amount;Scale;Fee", "1250;2;3").sums(2) == {"": 3}


@pytest.mark.parametrize("count", [200, 201])
def test_more_than_200_currencies_are_not_summed(count):
    names = [f"Q{chr(65 + number // 26)}{chr(65 + number % 26)}Q" for number in range(count)]
    reading = read("Amount;Currency", *(f"5;{name}" for name in names))
    refusal = "totals NOT_CHECKED: Totals were not checked: there are more than 200 currencies."
    expected = (dict.fromkeys(names, 5), []) if count == 200 else ({}, [refusal])
    assert (reading.sums(0), findings(reading)) == expected


@cases(
    ("titles", "cells", "routing", "is_ambiguous"),
    {
        "same account": ("IBAN;Account no", f"{A};{A.lower()}", (), False),
        "domestic number": ("IBAN;Account no", f"{B};000417-164300", (), False),
        "dashes in the first": ("Payee account;Account no", "12-3456;123456", (), False),
        "trailing zeros": ("IBAN;Account no", f"{A};20205100", ("account no",), True),
        "leading letter": ("IBAN;Account no", f"{A};X202051", ("account no",), True),
        "second IBAN": ("IBAN;IBAN 2", f"{A};{B}", ("iban 2",), True),
        "supplier number": ("IBAN;Account", f"{A};700001", ("account",), False),
        "German supplier number": ("IBAN;Konto", f"{A};700001", ("konto",), False),
        "IBAN under Account": ("IBAN;Account", f"{A};{B}", ("account",), True),
        "two numbers": ("Payee account;Account", "123456;700001", ("account",), True),
        "no heading": ("IBAN;", f"{A};{B}", ("account",), True),
    },
)
def test_second_account_is_an_ambiguity_unless_it_is_explained(
    titles, cells, routing, is_ambiguous
):
    reading = read(f"{titles};Name;Amount", f"{cells};Anna;5", "999999;888888;Bela;6")
    (first, second), (account, other) = titles.split(";"), cells.split(";")
    warning = (
        f"Two accounts are given in row 2: {account} ({first}) and {other} ({second})."
        " [11 Two accounts]"
    )
    payment = reading.payments[0]
    assert payment.payee.account == account
    assert payment.routing == tuple((message, other) for message in routing)
    in_first_row = [text for text in described(reading.ambiguities) if "row 2" in text]
    assert in_first_row == [warning] * is_ambiguous


WRONG = f"has wrong check digits: {MISTYPED}."
TOO_SHORT = f"has 12 characters instead of 22: {SHORT}."


@cases(
    ("lines", "inherited", "faults"),
    {
        "payment": (
            ("Name;IBAN;Amount", f"Anna;{A};5", f"Bela;{MISTYPED};6"),
            "",
            [f"row 3 (Bela) {WRONG} [12 Invalid account]"],
        ),
        "labelled": (("IBAN", SHORT), "", [f"row 2 {TOO_SHORT}"]),
        "not labelled": (("Account no", SHORT), "", []),
        "own account once": (
            ("IBAN;Own IBAN", f"{A};{OWN}", f"{A};{SHORT}", f"{B};{SHORT}"),
            "",
            [f"the own account for row 3 {TOO_SHORT}"],
        ),
        "own account not labelled": (("IBAN;Own account no", f"{A};{SHORT}"), "", []),
        "inherited": (("IBAN", A, B), MISTYPED, [f"the own account for row 2 {WRONG}"]),
    },
)
def test_invalid_account_fails_the_accounts_check(lines, inherited, faults):
    reading = read(*lines, own_account=inherited)
    assert findings(reading) == [f"accounts FAILED: The IBAN in {fault}" for fault in faults]


def test_bank_rules_add_to_the_invalid_accounts():
    assert findings(read("Name;IBAN;Amount", f"Anna;{MISTYPED};5", "Bela;cash;6")) == [
        f"accounts FAILED: The IBAN in row 2 (Anna) {WRONG} [11 Invalid account]",
        "bank rules FAILED: A bank may reject row 3 (Bela). The IBAN column contains no account"
        " number: cash. [12 Bank may reject]",
    ]


NO_ACCOUNTS = "payees NOT_CHECKED: Payees were not checked: no account numbers were recognised."


@cases(
    ("lines", "expected"),
    {
        "names and amounts": (("Name;Amount", "Anna;5"), [NO_ACCOUNTS]),
        "payees and totals": (("Payee;Total", "Anna;5"), [NO_ACCOUNTS]),
        "statistic": (("Name;Total", "Anna;5"), []),
        "payee list with a gap": (("Name;IBAN", f"Anna;{A}", "Bela;"), []),
        "payments with gaps": (
            ("IBAN;Amount", f"{A};5", ";0", ";1", ";7"),
            [
                "payees NOT_CHECKED: Not all payees were checked: there is no account in row 4."
                " [13 No account, 14 No account; whole file]"
            ],
        ),
    },
)
def test_payees_without_accounts_are_reported_as_not_checked(lines, expected):
    assert findings(read(*lines)) == expected


def test_payment_without_an_account_is_not_a_distinct_payee():
    payments = read("Name;IBAN", f"Bela;{B}", "Carl;", f"Anna;{A}", f"Bela;{B}").payments
    assert payments[1] == Payment(12, Payee("Carl", ""), None)
    assert distinct_payees(payments) == (Payee("Bela", B), Payee("Anna", A))


def test_unreadable_amount_and_missing_account_are_both_reported():
    reading = read("IBAN;Amount", f"{A};x", ";5")
    assert [check.name for check in reading.unchecked] == ["totals", "payees"]


@cases(
    ("title", "first", "second", "reference"),
    {
        "same comment": ("Comment", "Rent", "RENT", "R7"),
        "other comment": ("Comment", "Rent", "Garage", "R7 garage"),
        "no comment": ("Comment", "Rent", "", "R7 -"),
        "row ID": ("ID", "1", "2", "R7"),
        "currency": ("Currency", "EUR", "CHF", "R7"),
        "bank": ("BIC", "BYLADEM1", "BYLADEM1001", "R7"),
        "date": ("Due", "2027-01-04", "2027-02-04", "R7"),
    },
)
def test_similar_row_gets_its_distinguishing_text_as_reference(title, first, second, reference):
    rows = (f"Anna;{A};5;R7;{first}", f"Anna;{A};5.00;R7;{second}")
    reading = read(f"Name;IBAN;Amount;Memo;{title}", *rows)
    assert [payment.reference for payment in reading.distinguished()] == ["R7", reference]


def test_rows_with_another_account_amount_or_reference_keep_their_references():
    rows = (f"{A};5;R7;a", f"{B};5;R7;b", f"{A};6;R7;c", f"{A};5;R8;d")
    reading = read("Name;IBAN;Amount;Memo;Comment", *(f"Anna;{row}" for row in rows))
    assert reading.distinguished() == reading.payments


def test_values_outside_the_columns_distinguish_rows():
    reading = read("Name;IBAN;Amount", f"Anna;{A};5", f"Bela;{A};5")
    payments = reading.distinguished([["flat", "May"], ["flat", "June", "2027"]])
    assert payments[1] == Payment(12, Payee("Bela", A), Decimal(5), reference="june 2027")


def test_first_finding_of_each_kind_marks_the_rows_of_all():
    reading = read("Amount;Total;Ccy", "5;6;EUR", "7 CHF;;EUR", "8;9;EUR")
    assert described(first_of_each_kind(reading.ambiguities)) == [
        "Two currencies are given in row 3: CHF and EUR. [12 Two currencies]",
        "Two amounts are given in row 2: 5 (Amount) and 6 (Total)."
        " [11 Two amounts, 13 Two amounts]",
    ]


MATCHES = "totals PASSED: Any totals stated in the file match the computed sum."
EUROS, MIXED = {"EUR": Decimal(1250)}, {"EUR": Decimal(1250), "JPY": Decimal(50)}


@cases(
    ("text", "scopes", "options", "computed"),
    {
        "point": ("1,250.00", [EUROS], {}, None),
        "comma": ("1.250,00", [EUROS], {}, None),
        "either separator": ("1.250", [EUROS], {}, None),
        "currency in the text": ("50 JPY", [MIXED], {"currency": "EUR"}, None),
        "currency next to it": ("50", [MIXED], {"currency": "JPY"}, None),
        "second scope": ("1250", [MIXED, EUROS], {}, None),
        "cents": ("125000", [EUROS], {"is_minor_unit": True}, None),
        "yen by the sum": ("50", [{"JPY": Decimal(50)}], {"is_minor_unit": True}, None),
        "yen by the text": ("50 JPY", [{"": Decimal(50)}], {"is_minor_unit": True}, None),
        "nothing to pay": ("0", [{}], {}, None),
        "not in cents": ("125000", [EUROS], {}, "1,250.00 EUR"),
        "first scope quoted": ("7", [MIXED, EUROS], {}, "1,250.00 EUR + 50.00 JPY"),
        "its currency quoted": ("7 JPY", [MIXED], {}, "50.00 JPY"),
        "other currency": ("1250 CHF", [EUROS], {}, "1,250.00 EUR"),
        "no amounts": ("7", [{}], {}, "0"),
    },
)
def test_stated_total_must_equal_one_of_the_sums(text, scopes, options, computed):
    check = TotalsCheck()
    check.compare("Amount", text, scopes, **options)
    failure = (
        f"totals FAILED: The file states that the total of Amount is {text}, but the computed"
        f" sum is {computed}."
    )
    assert described(check.results(())) == [failure if computed else MATCHES]
    assert check.notes == []


def test_total_of_several_currencies_passes_with_a_note():
    check = TotalsCheck()
    check.compare("Amount", "1300", [MIXED])
    assert described((*check.results(()), *check.notes)) == [
        MATCHES,
        "A total stated in the file combines amounts in different currencies: 1300.",
    ]


def test_totals_that_are_not_numbers_are_not_checked():
    check = TotalsCheck()
    for text in ("1x", "2x"):
        check.compare("Amount", text, [EUROS])
    assert described(check.results(())) == [
        f"totals NOT_CHECKED: A stated total was not checked: it is not a number ({text})."
        for text in ("1x", "2x")
    ]


WRONG_COUNT = (
    "totals FAILED: The file states that the number of entries is 4, but it contains 2."
)


@cases(
    ("stated", "skipped", "expected"),
    {
        "first count": ("2", "payees", [MATCHES]),
        "second count": ("3", "payees", [MATCHES]),
        "no pass if totals were skipped": ("2", "totals", []),
        "failure although totals were skipped": ("4", "totals", [WRONG_COUNT]),
    },
)
def test_stated_count_is_reported_before_the_skipped_checks(stated, skipped, expected):
    check = TotalsCheck()
    check.compare_count(stated, [2, 3])
    results = check.results(not_checked(skipped, Sentence("Skipped.")))
    assert described(results) == [*expected, f"{skipped} NOT_CHECKED: Skipped."]


@cases(
    ("payees", "skipped", "added"),
    {
        "payees": (1, "totals", ["payees PASSED: Every payee's account was identified."]),
        "no payees": (0, "totals", []),
        "already has a result": (1, "payees", []),
    },
)
def test_payees_check_passes_if_it_has_payees_and_no_other_result(payees, skipped, added):
    checks = not_checked(skipped, Sentence("Skipped."))
    results = payees_checked([Payee("Anna", A)] * payees, checks)
    assert described(results) == [f"{skipped} NOT_CHECKED: Skipped.", *added]
