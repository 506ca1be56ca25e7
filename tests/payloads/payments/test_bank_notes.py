# SPDX-License-Identifier: Apache-2.0
"""Tests for the exact text and scope of each bank rule, without a file format around it.

``test_bank_rules`` gives the sources of the numbers.
"""

from decimal import Decimal

import pytest

from approver_gui.payloads.payments.bank_rules import (
    check_decimals,
    check_elements,
    check_table,
)
from approver_gui.payloads.payments.headings import classify
from approver_gui.payloads.payments.payment_columns import Columns
from approver_gui.payloads.preview import Payee, Payment
from tests.cases import cases
from tests.payloads.payments.accounts import CHASE_ROUTING, QR_IBAN, QR_REFERENCE, SWISS_IBAN
from tests.payloads.payments.preview_text import check_text, marks_of
from tests.payloads.real_life import OTHER_IBAN

MISTYPED, DOMESTIC = "021000022", "77001234"
LIECHTENSTEIN = "LI21088100002324013AA"
TOO_SHORT = (
    "The US routing number {} is too short. A spreadsheet has probably dropped its leading"
    " zero."
).format
CHECK_DIGIT = "The US routing number {} has a wrong check digit.".format
NOT_NINE = "The US routing number {} does not have nine digits.".format
BAD_REFERENCE = "The QR reference {} has a wrong length or check digit.".format
NO_REFERENCE = "The account is a QR-IBAN, but no QR reference (QRR) is given."
NOT_QR_IBAN = "A QR reference is given, but the account is not a QR-IBAN."
NO_TOWN = (
    "An address lacks a separate town (TwnNm) or country (Ctry). SEPA and Swift payments need"
    " both from November 2026."
)


def paid(account=DOMESTIC, currency="", *, number=1, name="", amount="1", **more):
    return Payment(number, Payee(name, account), amount and Decimal(amount), currency, **more)


def place(at):
    return f"row {at}"


def faults(checks):
    """Return the fault of each marked payment, by its number."""
    return {mark.number: str(mark.message) for it in checks for mark in it.message.marks}


def table(heading, cells, payments=None, **roles):
    """Check a table of accounts, amounts and one more column."""
    payments = payments or [paid(number=number) for number in range(1, len(cells) + 1)]
    roles = {"accounts": [0], "amounts": [1], **roles}
    columns = Columns([*map(classify, ("Account", "Amount", heading))], **roles)
    rows = [(it.payee.account, "1", cell) for it, cell in zip(payments, cells, strict=True)]
    return [*check_table(columns, rows, payments, place)]


def test_each_kind_of_fault_is_one_note_that_names_its_first_row():
    payments = [paid(number=at + 11, name=name) for at, name in enumerate("ABCDEFG")]
    cells = [CHASE_ROUTING, "21000021", MISTYPED, "26009593", "126", "124", "125"]
    checks = table("ABA", cells, payments)
    assert check_text(checks) == [
        ("bank rules", "FAILED NOTE", f"A bank may reject {text}")
        for text in (
            f"row 1 (B) and 1 more. {TOO_SHORT('21000021')}",
            f"row 2 (C). {CHECK_DIGIT(MISTYPED)}",
            f"row 4 (E) and 2 more. {NOT_NINE('126')}",
        )
    ]
    assert marks_of(checks[0].message) == [(12, "Bank may reject"), (14, "Bank may reject")]
    assert faults(checks)[14] == TOO_SHORT("26009593")


def test_note_about_a_payee_list_marks_no_payment():
    (check,) = table("ABA", ["126"], [paid(name="Acme")], amounts=[])
    assert str(check.message) == f"A bank may reject row 0. {NOT_NINE('126')}"
    assert marks_of(check.message) == []


@cases(
    ("heading", "cells", "expected"),
    {
        "punctuation": ("ABA", ['="0210-0002 1"', "'021000021", "", "n/a"], {}),
        "quoted as written": ("ABA", ["0210-0002-2"], {1: CHECK_DIGIT("0210-0002-2")}),
        "letter": (
            "ABA",
            ["02100002X", f"X{CHASE_ROUTING}"],
            {1: NOT_NINE("02100002X"), 2: NOT_NINE(f"X{CHASE_ROUTING}")},
        ),
        "six digits as ABA": ("Fedwire routing", ["601614"], {1: NOT_NINE("601614")}),
        "intermediary": ("Intermediary ABA", ["126"], {1: NOT_NINE("126")}),
        "not a bank column": ("ABA currency", ["126"], {}),
        "other bank code": ("Bank code", [MISTYPED], {}),
        "nine digits": ("Routing", [MISTYPED], {1: CHECK_DIGIT(MISTYPED)}),
        "only short": ("Routing", ["21000021"], {1: TOO_SHORT("21000021")}),
        "half are whole": ("Routing", [CHASE_ROUTING, "126"], {2: NOT_NINE("126")}),
        "half are short": ("Routing", ["21000021", "126"], {}),
        "a third are whole": ("Routing", [CHASE_ROUTING, "126", "124"], {}),
        "foreign codes": (
            "Routing",
            [MISTYPED, "601613", "000112345", "NWBKGB2L"],
            {1: CHECK_DIGIT(MISTYPED)},
        ),
    },
)
def test_routing_numbers_are_checked_if_labelled_or_mostly_american(heading, cells, expected):
    assert faults(table(heading, cells)) == expected


@pytest.mark.parametrize(
    ("payment", "is_american"),
    [
        *((paid(currency=currency), True) for currency in ("", "$", "USD")),
        (paid(currency="CAD"), False),
        (paid(OTHER_IBAN, "USD"), False),
    ],
)
def test_unlabelled_routing_number_is_checked_for_domestic_dollars(payment, is_american):
    assert bool(table("Routing", [MISTYPED], [payment])) is is_american
    assert table("ABA", [MISTYPED], [payment])
    assert bool(elements({"CdtrAgt/ClrSysMmbId/MmbId": MISTYPED}, payment)) is is_american


@cases(
    ("account", "heading", "cell", "roles", "fault"),
    {
        "valid": (QR_IBAN, "ESR", "21 00000 00003 13947 14300 09017", {}, None),
        "missing": (QR_IBAN, "Referenz", "1" * 19, {}, NO_REFERENCE),
        "too short": (QR_IBAN, "Ref", "1" * 20, {}, BAD_REFERENCE("1" * 20)),
        "ordinary IBAN": (SWISS_IBAN, "QR", QR_REFERENCE, {}, NOT_QR_IBAN),
        "Liechtenstein": (LIECHTENSTEIN, "QR", QR_REFERENCE, {}, NOT_QR_IBAN),
        "other country": (OTHER_IBAN, "QR", QR_REFERENCE, {}, None),
        "ordinary IBAN and number": (SWISS_IBAN, "QR", "1" * 20, {}, None),
        "in the text": (
            QR_IBAN,
            "Text",
            f"No. 2 {QR_REFERENCE[1:]}",
            {"references": [2]},
            None,
        ),
        "not in the text": (QR_IBAN, "Text", "Rent", {"references": [2]}, NO_REFERENCE),
        "both columns": (QR_IBAN, "QR", "1" * 20, {"references": [1]}, BAD_REFERENCE("1" * 20)),
        "no such column": (QR_IBAN, "Text", "", {}, None),
        "account column": (QR_IBAN, "QR-IBAN", "", {}, None),
        "direct debit": (QR_IBAN, "QR", "", {"is_debit": True}, None),
        "payee list": (QR_IBAN, "QR", "", {"amounts": []}, None),
    },
)
def test_qr_reference_of_a_table_must_suit_the_account(account, heading, cell, roles, fault):
    checks = table(heading, ["", cell], [paid(), paid(account, number=2)], **roles)
    expected = [f"A bank may reject row 1. {fault}"] if fault else []
    assert [str(check.message) for check in checks] == expected


def recursive_modulo_10(digits):
    """Compute the check digit with the table in annex B of the Swiss guidelines."""
    carry = 0
    for digit in digits:
        carry = int(("0946827135" * 2)[carry:][int(digit)])
    return -carry % 10


@pytest.mark.parametrize("digits", [QR_REFERENCE[:-1], "31415926535897932384626433", "0" * 26])
def test_qr_reference_has_exactly_one_valid_check_digit(digits):
    payments = [paid(QR_IBAN, number=number) for number in range(10)]
    rejected = faults(table("QR", [f"{digits}{last}" for last in range(10)], payments))
    assert {*range(10)} - {*rejected} == {recursive_modulo_10(digits)}


@cases(
    ("heading", "account", "roles", "is_noted"),
    {
        "placeholder": ("Payee IBAN", "none", {}, True),
        "empty": ("IBAN", "", {}, False),
        "digits": ("IBAN", "7", {}, False),
        "email address": ("IBAN", "a@example.org", {}, False),
        "other heading": ("IBAN or name", "none", {}, False),
        "second account column": ("IBAN", "none", {"accounts": [0, 2]}, False),
        "payee list": ("IBAN", "none", {"amounts": []}, False),
    },
)
def test_first_iban_column_of_payments_needs_account_numbers(heading, account, roles, is_noted):
    checks = table(heading, [account], [paid(account.upper())], **{"accounts": [2], **roles})
    note = "A bank may reject row 0. The IBAN column contains no account number: none."
    assert [str(check.message) for check in checks] == [note] * is_noted


def test_faults_of_several_columns_are_all_reported():
    columns = Columns(
        [*map(classify, ("IBAN", "ABA", "Intermediary ABA"))], accounts=[0], amounts=[3]
    )
    checks = check_table(columns, [("none", "126", MISTYPED, "1")], [paid("NONE")], place)
    assert [str(check.message.marks[0].message) for check in checks] == [
        NOT_NINE("126"),
        CHECK_DIGIT(MISTYPED),
        "The IBAN column contains no account number: none.",
    ]


def test_amounts_must_be_whole_minor_units():
    rows = [
        *(("0.01", "EUR"), ("1234.5", "JPY"), ("0.001", "EUR"), ("0.001", "KWD")),
        *(("0.0001", "KWD"), ("0.001", "BTC"), ("0.001", ""), (None, "EUR")),
    ]
    (check,) = check_decimals(
        [paid(currency=it, number=at, amount=value) for at, (value, it) in enumerate(rows, 1)]
    )
    fault = "The amount {} has more decimal places than {} allows.".format
    assert faults([check]) == {
        2: fault("1,234.5", "JPY"),
        3: fault("0.001", "EUR"),
        5: fault("0.0001", "KWD"),
    }
    assert str(check.message).startswith("A bank may reject payment 2 and 2 more. ")


def test_amount_in_whole_units_is_no_note():
    assert [*check_decimals([paid(currency="JPY", amount="5.00")])] == []


# --- ISO 20022 ---

MEMBER = "CdtrAgt/FinInstnId/ClrSysMmbId/"
QRR = {"RmtInf/Strd/CdtrRefInf/Tp/CdOrPrtry/Prtry": "QRR"}
REFERENCE = "RmtInf/Strd/CdtrRefInf/Ref"
FREE_LINES = {"Cdtr/PstlAdr/AdrLine": "7 Mill Lane"}
STRUCTURED = {"Cdtr/PstlAdr/TwnNm": "Leeds", "Cdtr/PstlAdr/Ctry": "GB"}


def elements(fields, payment, **options):
    return [str(it.message) for it in check_elements([(fields, payment)], place, **options)]


def member(number, **system):
    return {f"{MEMBER}MmbId": number, **{f"{MEMBER}ClrSysId/{k}": v for k, v in system.items()}}


@cases(
    ("fields", "payment", "fault"),
    {
        "code": (member("126", Cd="USABA"), paid(OTHER_IBAN, "EUR"), NOT_NINE("126")),
        "proprietary code": (member("126", Prtry="USABA"), paid(), NOT_NINE("126")),
        "prefix": ({f"{MEMBER}Id": "USABA126"}, paid(currency="EUR"), NOT_NINE("126")),
        "other system": (member(MISTYPED, Cd="CACPA"), paid(), None),
        "no system": (member("126"), paid(), None),
        "free lines": (FREE_LINES, paid(OTHER_IBAN), NO_TOWN),
        "structured": (FREE_LINES | STRUCTURED, paid(OTHER_IBAN), None),
        "ultimate party": (
            STRUCTURED | {"UltmtDbtr/PstlAdr/Ctry": "GB"},
            paid(OTHER_IBAN),
            NO_TOWN,
        ),
        "bank's address": ({"CdtrAgt/PstlAdr/Ctry": "GB"}, paid(OTHER_IBAN), None),
        "Swift": (
            FREE_LINES,
            paid(routing=(("CdtrAgt/FinInstnId/BICFI", "NWBKGB2L"),)),
            NO_TOWN,
        ),
        "domestic": (FREE_LINES, paid(routing=((f"{MEMBER}MmbId", "601613"),)), None),
        "cheque": (FREE_LINES, paid(OTHER_IBAN, routing=(("PmtMtd", "CHK"),)), None),
        "QR reference": (QRR | {REFERENCE: QR_REFERENCE}, paid(QR_IBAN), None),
        "short reference": (QRR | {REFERENCE: "0"}, paid(QR_IBAN), BAD_REFERENCE("0")),
        "only the type": (QRR, paid(QR_IBAN), NO_REFERENCE),
        "no type": ({REFERENCE: QR_REFERENCE}, paid(QR_IBAN), NO_REFERENCE),
        "type for an ordinary IBAN": (QRR, paid(SWISS_IBAN), NOT_QR_IBAN),
        "direct debit": ({}, paid(QR_IBAN, is_debit=True), None),
    },
)
def test_transaction_fields_are_checked(fields, payment, fault):
    assert elements(fields, payment) == ([f"A bank may reject row 0. {fault}"] if fault else [])


def test_block_is_checked_without_the_name_or_reference_of_its_first_payment():
    fields, payment = FREE_LINES | member("126", Cd="USABA"), paid(QR_IBAN, name="Arve")
    assert elements(fields, payment, are_blocks=True) == [
        f"A bank may reject row 0. {fault}" for fault in (NO_TOWN, NOT_NINE("126"))
    ]
    assert elements(fields, payment) == [
        f"A bank may reject row 0 (Arve). {fault}"
        for fault in (NO_TOWN, NO_REFERENCE, NOT_NINE("126"))
    ]
