# SPDX-License-Identifier: Apache-2.0
"""Tests for finding the payments in a JSON document and checking its totals."""

import json
from decimal import Decimal

import pytest

from approver_gui.payloads.generic import json_payments
from approver_gui.payloads.generic.json_payments import JsonPayments, find_payments
from approver_gui.payloads.generic.json_values import parse
from approver_gui.payloads.preview import Payee, Payment, UnreadablePayloadError
from tests.cases import cases
from tests.payloads.payments.findings import described

A, B, C = "DE02120300000000202051", "NL91ABNA0417164300", "GB82WEST12345698765432"
OWN, MISTYPED, NUMBER = "DE89370400440532013000", "DE03120300000000202051", "12345678"
ANNA = {"name": "Anna", "iban": A, "amount": 1200}
BELA = {"name": "Bela", "iban": B, "amount": 34.5}
TRANSFER = {"iban": A, "amount": 5}
MATCHES = "totals PASSED: Any totals stated in the file match the computed sum."


@pytest.fixture(autouse=True)
def _empty_key_cache():
    """Classify the keys in each test, so that coverage does not depend on the tests' order."""
    json_payments._key_flags.cache_clear()


def extract(value):
    return find_payments(parse(json.dumps(value)))


def findings(result):
    return described((*result.ambiguities, *result.notes, *result.checks))


def entries(value):
    """Return the paths of the objects that are taken for payments or payees."""
    extractor = json_payments._Extractor(parse(json.dumps(value)))
    return sorted(entry.path or "root" for entry in extractor._entries)


@cases(
    ("value", "is_payment"),
    {
        "IBAN": (TRANSFER, True),
        "account number": ({"account": NUMBER, "amount": 5}, True),
        "IBAN under any key": ({"x": A, "amount": 5}, True),
        "mistyped under its key": ({"iban": MISTYPED, "amount": 5}, True),
        "mistyped under any key": ({"x": MISTYPED, "amount": 5}, False),
        "account's id": ({"account": {"id": NUMBER}, "amount": 5}, True),
        "account's number": ({"account": {"number": NUMBER}, "amount": 5}, True),
        "account's no": ({"account": {"no": NUMBER}, "amount": 5}, True),
        "identification": ({"account": {"identification": NUMBER}, "amount": 5}, True),
        "account's colour": ({"account": {"colour": "red"}, "amount": 5}, False),
        "wallet by currency": ({"wallet": {"BTC": "bc1q"}, "amount": 5}, True),
        "payer's number": ({"payer": {"account": NUMBER}, "amount": 5}, False),
        "payer's IBAN": ({"payer": A, "amount": 5}, False),
        "IBAN inside the payer": ({"payer": {"x": A}, "amount": 5}, False),
        "IBAN deep in the payer": ({"payer": {"bank": {"iban": A}}, "amount": 5}, False),
        "mistyped deep in it": ({"payer": {"bank": {"iban": MISTYPED}}, "amount": 5}, False),
        "payee's IBAN in the payer": ({"payee": {"from": {"iban": MISTYPED}}, "sum": 5}, True),
        "total": ({"iban": A, "total": 5}, True),
        "net": ({"iban": A, "net": 5}, True),
        "fee": ({"iban": A, "fee": 5}, False),
        "amount of a fee": ({"iban": A, "fee": {"amount": 5}}, False),
        "fee of a payment": ({"iban": A, "payment": {"fee": 5}}, False),
        "rate by currency": ({"iban": A, "rate": {"EUR": 5}}, False),
        "number under any key": ({"iban": A, "x": 5}, False),
        "array": ([A, 5], True),
        "array without a number": ([A, "x"], False),
        "one amount in an array": ({"iban": A, "x": [5]}, True),
        "two amounts in an array": ({"iban": A, "x": [5, 6]}, False),
        "one account in an array": ({"to": [{"iban": A}], "amount": 5}, True),
        "two accounts in an array": ({"to": [A, B], "amount": 5}, False),
        "key of 100 characters": ({"iban": A, "amount" + "_" * 94: 5}, True),
        "longer key": ({"iban": A, "amount" + "_" * 95: 5}, False),
        "outer key of 100 characters": ({"iban": A, "fee" + "_" * 97: {"amount": 5}}, False),
        "longer outer key": ({"iban": A, "fee" + "_" * 98: {"amount": 5}}, True),
    },
)
def test_payment_needs_the_account_of_a_payee_and_an_amount(value, is_payment):
    assert entries(value) == ["root"] * is_payment


@cases(
    ("value", "expected"),
    {
        "batch with a total": ({"iban": OWN, "total": 1200, "x": ANNA}, ["x"]),
        "batch with an amount": ({"amount": 1200, "x": ANNA}, ["x"]),
        "payment around a payment": ({**BELA, "x": ANNA}, ["root", "x"]),
        "payment around a list": ({**BELA, "x": [ANNA]}, ["root", "x[1]"]),
        "batch around payments": ({**BELA, "payments": [ANNA]}, ["payments[1]"]),
        "long key": (
            {**BELA, "the_following_Transfers": [ANNA]},
            ["the_following_Transfers[1]"],
        ),
        "object of payments": ({**BELA, "payments": {"x": ANNA}}, ["payments.x", "root"]),
        "payment around a batch": (
            {**BELA, "x": {"payments": [ANNA]}},
            ["root", "x.payments[1]"],
        ),
        "batch keeps its account": ({"amount": 5, "x": {"iban": OWN, "y": ANNA}}, ["x.y"]),
        "name outside": ([{"name": "Anna", "x": TRANSFER}], ["[1]"]),
        "last name outside": ([{"surname": "Berg", "x": TRANSFER}], ["[1]"]),
        "nothing outside": ([{"colour": "red", "x": TRANSFER}], ["[1].x"]),
        "payer's name outside": ([{"payer": {"name": "Us"}, "x": TRANSFER}], ["[1].x"]),
        "name inside too": ([{"name": "May", "x": ANNA}], ["[1].x"]),
        "batch outside": ([{"name": "May", "total": 5, "x": TRANSFER}], ["[1].x"]),
        "name outside a list": ({"name": "May", "x": TRANSFER}, ["x"]),
        "debit": ([{"debtor": A, "amount": 5}], ["[1]"]),
        "named list": ({"payouts": [{"amount": 5}]}, ["payouts[1]"]),
        "named list without amounts": ({"payouts": [{"name": "Anna"}]}, []),
        "amounts only": ([{"amount": 5}, {"amount": 6}], []),
        "names and amounts": ([{"name": "Anna", "amount": 5}], ["[1]"]),
        "accounts only": ([{"iban": A}, {"iban": B}], ["[1]", "[2]"]),
        "account outside a list": ({"x": {"iban": A}}, []),
        "arrays of accounts": ([[A], [B]], []),
        "amount next to a payment": ([{"amount": 5}, ANNA], ["[1]", "[2]"]),
        "name next to a payment": ([{"name": "Bela"}, ANNA], ["[2]"]),
        "elements are not combined": ([{"iban": A}, {"amount": 5}], ["[1]"]),
        "accounts of one payee": ([{"iban": A, "x": [{"iban": B}, {"iban": C}]}], ["[1]"]),
    },
)
def test_innermost_complete_object_is_the_payment(value, expected):
    assert entries(value) == expected


@cases(
    "value",
    {
        "no entries": {"colour": "red"},
        "statistics": [{"name": "Anna", "amount": 5}],
        "named list without names": {"payments": [{"amount": 5}]},
        "named list without amounts": {"payments": [{"name": "Anna", "amount": "high"}]},
    },
)
def test_document_without_payments_has_an_empty_result(value):
    result = extract(value)
    assert result == JsonPayments()
    assert result.is_payment_list is False


def test_each_list_becomes_a_table_and_payments_are_numbered_throughout():
    first = {"amount": "1200", "memo": " R7 ", "urgent": True, "iban": A, "name": "Anna"}
    second = {"amount": 34.5, "memo": None, "iban": B, "name": "Bela"}
    result = extract({"title": "May", "a": [first, second], "b": [["Carl", C, 7.25]]})
    payments = [
        Payment(1, Payee("Anna", A), Decimal(1200), reference="R7"),
        Payment(2, Payee("Bela", B), Decimal("34.5")),
        Payment(3, Payee("Carl", C), Decimal("7.25")),
    ]
    assert (result.payments, result.accounts, result.is_payment_list) == (payments, [], True)
    assert result.listed == {*range(1, 13)}
    assert [record.path for record in result.records] == ["a[1]", "a[2]", "b[1]"]
    assert [
        (str(it.title), " ".join(map(str, it.columns)), it.whole_columns, it.other_fields)
        for it in result.sections
    ] == [
        ("Payments", "name iban amount memo urgent Position", 2, ()),
        ("Payments", "[1] [2] [3] Position", 2, ()),
    ]
    assert [line for section in result.sections for line in section.lines] == [
        ("Anna", A, '"1200"', '" R7 "', "true", "a[1]"),
        ("Bela", B, "34.5", "null", "", "a[2]"),
        ("Carl", C, "7.25", "b[1]"),
    ]
    assert [it.payments for it in result.sections] == [(*payments[:2],), (payments[2],)]
    assert findings(result) == [MATCHES]


@cases(
    ("value", "tables"),
    {
        "batches": ([{"x": [ANNA]}, {"x": [BELA]}], [["[1].x[1]", "[2].x[1]"]]),
        "objects and arrays": ([ANNA, [B, 5.5], BELA], [["[1]", "[3]"], ["[2]"]]),
        "outer payment first": ({**ANNA, "x": BELA}, [[""], ["x"]]),
        "incomplete entry first": ([{"amount": 5}, ANNA], [["[1]", "[2]"]]),
    },
)
def test_payments_at_the_same_position_share_a_table(value, tables):
    sections = extract(value).sections
    assert [[line[-1] for line in section.lines] for section in sections] == tables


@pytest.mark.parametrize(
    ("memo", "reference"), [(True, "true"), (False, "false"), (7, "7"), (None, ""), ([], "")]
)
def test_null_and_empty_containers_are_empty_cells(memo, reference):
    payments = extract([{**ANNA, "memo": memo}, BELA]).payments
    assert [payment.reference for payment in payments] == [reference, ""]


def test_arrays_are_read_like_rows_without_headings():
    (payment,) = extract([["Anna", "rent", A, 1200]]).payments
    assert payment == Payment(1, Payee("Anna", A), Decimal(1200), reference="rent")


def test_json_number_always_has_a_decimal_point():
    assert extract({**ANNA, "amount": 1.125}).payments[0].amount == Decimal("1.125")


NO_ACCOUNTS = "payees NOT_CHECKED: Payees were not checked: no account numbers were recognised."


@cases(
    ("value", "is_payment_list"),
    {
        "named list": ({"payments": [{"name": "Anna", "amount": 5}]}, False),
        "explicit payee": ([{"payee": "Anna", "amount": 5}], True),
    },
)
def test_payments_without_accounts_are_listed_but_not_checked(value, is_payment_list):
    result = extract(value)
    assert result.payments == [Payment(1, Payee("Anna", ""), Decimal(5))]
    assert (result.is_payment_list, findings(result)) == (
        is_payment_list,
        [MATCHES, NO_ACCOUNTS],
    )


def test_one_payment_list_is_enough_for_the_document():
    assert extract({"a": [ANNA], "payments": [{"name": "Bela", "amount": 5}]}).is_payment_list


def test_lists_without_amounts_give_accounts_and_the_first_ambiguity_as_a_note():
    two = {"name": "Anna", "iban": A, "iban2": C}
    result = extract({"a": [two, two], "b": [{"iban": B}]})
    assert [entry.payee for entry in result.accounts] == [*[Payee("Anna", A)] * 2, Payee("", B)]
    assert (result.payments, [it.payments for it in result.sections]) == ([], [(), ()])
    assert findings(result) == [
        f"Two accounts are given in a[1]: {A} (iban) and {C} (iban2).",
        "Totals were not checked: no amounts were recognised.",
    ]


def test_findings_of_all_lists_are_collected():
    odd = {"iban": MISTYPED, "amount": "1.250", "total": 3, "currency": "EUR"}
    lists = {"a": [odd, {"amount": 5}], "b": [{"iban": C}], "c": [{**BELA, "amount": "x"}]}
    assert findings(extract(lists)) == [
        "Two amounts are given in a[1]: 1.250 (amount) and 3 (total). [1 Two amounts]",
        "Because of its currency, the amount 1.250 was read as 1,250.00 EUR.",
        f"accounts FAILED: The IBAN in a[1] has wrong check digits: {MISTYPED}."
        " [1 Invalid account]",
        "payees NOT_CHECKED: Not all payees were checked: there is no account in a[2]."
        " [2 No account; whole file]",
        "totals NOT_CHECKED: Totals were not checked: no amount was recognised in b[1].",
        "totals NOT_CHECKED: Totals were not checked: the amount in c[1] is not a number (x)."
        " [3 Amount unreadable; whole file]",
    ]


def test_finding_about_the_root_object_names_the_document():
    assert findings(extract({**TRANSFER, "total": 6}))[0] == (
        "Two amounts are given in JSON: 5 (amount) and 6 (total). [1 Two amounts]"
    )


@cases(
    ("batch", "expected"),
    {
        "nothing": ({}, ("EUR", OWN, "2027-01-04")),
        "everything": ({"ccy": "Fr.", "payer": C, "due": "May"}, ("CHF", C, "May")),
        "nested": ({"header": {"x": {"currency": "CHF"}}}, ("CHF", OWN, "2027-01-04")),
        "in an array": ({"iban": [C]}, ("EUR", C, "2027-01-04")),
        "null": ({"ccy": "CHF", "currency": None}, ("CHF", OWN, "2027-01-04")),
        "twice the same": ({"ccy": "CHF", "currency": "CHF"}, ("CHF", OWN, "2027-01-04")),
        "contradictory": ({"ccy": "CHF", "currency": "USD"}, ("EUR", OWN, "2027-01-04")),
        "account number": ({"account": {"no": NUMBER}}, ("EUR", NUMBER, "2027-01-04")),
        "IBAN before number": ({"account": NUMBER, "iban": C}, ("EUR", C, "2027-01-04")),
        "short number": ({"account": "4400", "ccy": "CHF"}, ("CHF", OWN, "2027-01-04")),
        "account of someone else": ({"refund_iban": C}, ("EUR", OWN, "2027-01-04")),
    },
)
def test_payment_inherits_from_the_nearest_object_that_is_unambiguous(batch, expected):
    outer = {"currency": "EUR", "iban": OWN, "date": "2027-01-04"}
    (payment,) = extract({**outer, "batch": {**batch, "payments": [ANNA]}}).payments
    assert (payment.currency, payment.own_account, payment.due) == expected


def numbered(prefix, count, value="x"):
    return {f"{prefix}{number}": value for number in range(count)}


@cases(
    ("first", "second", "shown"),
    {
        "twelve columns": (numbered("k", 10), {}, [*numbered("k", 9)]),
        "frequent keys first": (numbered("k", 10), {"k9": "x"}, [*numbered("k", 8), "k9"]),
        "known keys too": (
            {**numbered("k", 9), "city": "x", **numbered("memo ", 13)},
            {},
            [*numbered("k", 9), *numbered("memo ", 12)],
        ),
        "IBANs too": ({**numbered("k", 9), "x": C}, {}, [*numbered("k", 8), "x"]),
        "only decisive keys": (
            {"k": "x", **numbered("bic", 10)},
            {},
            [*numbered("bic", 10)],
        ),
        "array of one": ({"tags": ["x"]}, {}, ["tags[1]"]),
        "array of two": ({"tags": ["x"], "k": "x"}, {"tags": ["x", "y"]}, ["k"]),
        "nested arrays": ({"tags": [{"k": ["x"]}, {"k": ["x", "y"]}]}, {}, []),
        "value or array": ({"tags": "x"}, {"tags": ["x", "y"]}, ["tags"]),
    },
)
def test_table_shows_the_decisive_keys_and_the_most_frequent_others(first, second, shown):
    (section,) = extract([{**ANNA, **first}, {**BELA, **second}]).sections
    assert [*section.columns[:-1]] == ["name", "iban", "amount", *shown]


def test_keys_without_a_column_are_listed_and_distinguish_payments():
    result = extract([{**ANNA, "tags": ["flat", month]} for month in ("May", "June")])
    assert [payment.reference for payment in result.payments] == ["", "june"]
    assert result.sections[0].other_fields == tuple(
        (("tags[1]", "flat"), ("tags[2]", month)) for month in ("May", "June")
    )


def test_payment_may_have_100_decisive_keys():
    assert len(extract({**ANNA, **numbered("bic", 97, "")}).payments) == 1


@pytest.mark.long
def test_document_may_have_1000_lists():
    assert extract(numbered("k", 1000, [{"name": "", "sum": ""}])) == JsonPayments()


@cases(
    ("value", "reason"),
    {
        "keys": (
            {**ANNA, **numbered("bic", 98)},
            "its payments have more than 100 different keys",
        ),
        "lists": (
            numbered("k", 1001, [{"account": ""}]),
            "it has more than 1000 different lists of payments",
        ),
    },
)
def test_document_beyond_a_limit_is_unreadable(value, reason):
    with pytest.raises(UnreadablePayloadError) as raised:
        extract(value)
    assert (raised.value.format_name, str(raised.value.reason)) == ("JSON", reason)


DEBITS = [{"debtor_iban": account, "amount": 5} for account in (A, B)]


@cases(
    ("value", "places"),
    {
        "first in the text": ({"x": [ANNA], "note": f"Use {C} or {OWN}", "y": B}, ["note"]),
        "in a key": ({"x": [ANNA], C: 5}, [C]),
        "end of a long path": ({"x": [ANNA], C + "_" * 178: 5}, [C + "_" * 178]),
        "start of a longer path": ({"x": [ANNA], C + "_" * 179: 5}, []),
        "in a payment's array": ([{**ANNA, "x": ["y", C]}], ["[1].x[2]"]),
        "in the root's array": ({**ANNA, "x": [B, C]}, ["x[1]", "x[2]"]),
        "payee again": ({"x": [BELA], "note": "NL91 ABNA 0417 1643 00"}, []),
        "own account again": ({"x": [ANNA], "iban": OWN, "note": f"From {OWN}"}, []),
        "wrong check digits": ({"x": [ANNA], "note": MISTYPED}, []),
        "in a reference": ([{**ANNA, "memo": f"Was {C}"}], []),
        "payer's accounts": ({"x": [ANNA], "payer": [OWN, C]}, []),
        "creditor of a transfer": ({"x": [ANNA], "creditor": C}, ["creditor"]),
        "creditor of debits": ({"x": DEBITS, "creditor": C}, []),
        "note next to debits": ({"x": DEBITS, "note": C}, ["note"]),
    },
)
def test_iban_outside_the_payments_is_reported(value, places):
    assert findings(extract(value)) == [
        MATCHES,
        *(
            f"payees NOT_CHECKED: The account in {place} was not checked, because it does not"
            " belong to a recognised payment."
            for place in places
        ),
    ]


def mismatch(total, computed="1,234.50", label="the payments"):
    return (
        f"totals FAILED: The file states that the total of {label} is {total}, but the computed"
        f" sum is {computed}."
    )


@cases(
    ("stated", "expected"),
    {
        "correct": ({"count": 2, "total": 1234.5}, MATCHES),
        "cents": ({"total_cents": 123450}, MATCHES),
        "total is the count": ({"total": 2}, MATCHES),
        "words": ({"total": "see below", "count": "two"}, MATCHES),
        "fee": ({"total_fee": 9}, MATCHES),
        "other total": ({"yearly_total": 9}, MATCHES),
        "value": ({"value": 9}, MATCHES),
        "batch number": ({"batch": 9}, MATCHES),
        "wrong total": ({"total": 9}, mismatch(9)),
        "wrong amount": ({"amount": 9}, mismatch(9)),
        "nested": ({"header": {"control_sum": 9}}, mismatch(9)),
        "with a currency": ({"total_in_EUR": 9}, mismatch(9)),
        "German": ({"Kontrollsumme": 9}, mismatch(9)),
        "wrong count": (
            {"header": {"count": 3}},
            "totals FAILED: The file states that the number of entries is 3, but it contains"
            " 2.",
        ),
    },
)
def test_stated_total_and_count_are_compared_with_the_payments(stated, expected):
    assert findings(extract({**stated, "payments": [ANNA, BELA]})) == [expected]


MIXED = [{**ANNA, "currency": "EUR"}, {**BELA, "currency": "CHF"}]


@cases(
    ("value", "expected"),
    {
        "batches": (
            {"total": 1234.5, "x": [{"sum": 1200, "y": [ANNA]}, {"sum": 9, "y": [BELA]}]},
            [mismatch(9, "34.50", "x[2]")],
        ),
        "currency in the key": ({"total_CHF": 34.5, "x": MIXED}, [MATCHES]),
        "currency next to it": (
            {"total": {"value": 1200, "ccy": "euro"}, "x": MIXED},
            [MATCHES],
        ),
        "currency elsewhere": (
            {"total": 1200, "fee": {"ccy": "EUR"}, "x": MIXED},
            [mismatch(1200, "1,200.00 EUR + 34.50 CHF")],
        ),
        "currencies added twice": (
            {"total": 1234.5, "sum": 1234.5, "x": MIXED},
            [
                "A total stated in the file combines amounts in different currencies: 1234.5.",
                MATCHES,
            ],
        ),
        "array": ([[{"total": 9}, {"total": 8}], ANNA], [MATCHES]),
        "unknown amount": (
            {"total": 9, "x": {**ANNA, "amount": "?"}},
            [
                "totals NOT_CHECKED: Totals were not checked: the amount in x is not a number"
                " (?). [1 Amount unreadable; whole file]"
            ],
        ),
        "list that is not read": (
            {"x": [ANNA], "y": {"count": 9, "z": [{"name": "Bela", "sum": 5}]}},
            [MATCHES],
        ),
    },
)
def test_total_applies_to_the_payments_inside_its_object_in_its_currency(value, expected):
    assert findings(extract(value)) == expected
