# SPDX-License-Identifier: Apache-2.0
"""Tests for the checks of single accounts. The IBANs are examples in SWIFT's IBAN Registry."""

import pytest

from approver_gui.payloads.payments.account_checks import (
    account_fault,
    failed_account,
    has_check_digits,
    iban_element_fault,
    is_rounded,
    is_routing_number,
)
from tests.payloads.payments.accounts import ALGERIAN_IBAN, GERMAN_IBAN, MISTYPED_IBAN
from tests.payloads.payments.preview_text import check_text, marks_of

WRONG = "has wrong check digits"


def fault_text(fault):
    return fault and str(fault.format(place="row 2"))


@pytest.mark.parametrize(
    "iban",
    [
        *("AD1200012030200359100100", GERMAN_IBAN, "GB29NWBK60161331926819", "NO9386011117947"),
        *("HN88CABF00000000000250005469", "LY83002048000020100120361", "XK051212012345678906"),
        *("QA58DOHB00001234567890ABCDEFG", "UA213223130000026007233566001"),
        "YE15CBYE0001018861234567891234",
    ],
)
def test_iban_must_have_the_length_and_check_digits_of_its_country(iban):
    assert has_check_digits(iban)
    assert not has_check_digits(f"{iban[:2]}00{iban[4:]}")
    assert account_fault(iban, is_labelled_iban=True) is None
    assert fault_text(account_fault(iban[:-1], is_labelled_iban=True)) == (
        f"The IBAN in row 2 has {len(iban) - 1} characters instead of {len(iban)}: {iban[:-1]}."
    )


@pytest.mark.parametrize(
    "text", ["", GERMAN_IBAN.lower(), f"{GERMAN_IBAN} ", "DEXX370400440532013000"]
)
def test_text_without_the_form_of_an_iban_has_no_check_digits(text):
    assert not has_check_digits(text)


@pytest.mark.parametrize(
    ("account", "problem", "needs_label"),
    [
        (MISTYPED_IBAN, WRONG, False),
        (MISTYPED_IBAN.lower(), WRONG, False),
        (MISTYPED_IBAN.capitalize(), WRONG, False),
        (f'="IBAN: {MISTYPED_IBAN}"', WRONG, False),
        (f"{MISTYPED_IBAN} EUR", WRONG, False),
        (f"iban {MISTYPED_IBAN.lower()}, eur", WRONG, False),
        (f"{MISTYPED_IBAN:56} EUR", WRONG, False),
        (f"{MISTYPED_IBAN:57} EUR", "has 25 characters instead of 22", False),
        (f"{GERMAN_IBAN[:-1]} EUR", "has 24 characters instead of 22", False),
        (GERMAN_IBAN[:-4], "has 18 characters instead of 22", False),
        (f"{GERMAN_IBAN}1234", "has 26 characters instead of 22", False),
        (GERMAN_IBAN[:-5], "has 17 characters instead of 22", True),
        (f"{GERMAN_IBAN}12345", "has 27 characters instead of 22", True),
        (f"{GERMAN_IBAN}*", "has 23 characters instead of 22", True),
        ("dE89370400440532013001", WRONG, True),
        ("GB29nwbk60161331926810", WRONG, True),
        ("DEB9370400440532013000", WRONG, True),
        ("DE8G370400440532013000", WRONG, True),
        (f"{GERMAN_IBAN} (EUR)", None, False),
        ("DEB937040044", None, False),
        ("DEUTSCHE BANK FRANKFURT", None, False),
        (ALGERIAN_IBAN[:-1], None, False),
    ],
)
def test_doubtful_account_is_checked_only_if_labelled_as_an_iban(account, problem, needs_label):
    expected = problem and f"The IBAN in row 2 {problem}: {account}."
    assert fault_text(account_fault(account, is_labelled_iban=True)) == expected
    unlabelled = fault_text(account_fault(account, is_labelled_iban=False))
    assert unlabelled == (None if needs_label else expected)


@pytest.mark.parametrize("account", ["4.00112E+11", "4,1e11", ' ="4E+11"', "'4E+11"])
def test_scientific_notation_is_reported(account):
    assert fault_text(account_fault(account, is_labelled_iban=False)) == (
        f"The account number in row 2 is in scientific notation: {account}. A spreadsheet has"
        " probably dropped some of its digits."
    )


@pytest.mark.parametrize("account", ["4E11", "41.5E+11", "X4E+11", "400112"])
def test_other_account_with_an_e_is_not_rounded(account):
    assert not is_rounded(account)


@pytest.mark.parametrize(
    "account",
    [GERMAN_IBAN, GERMAN_IBAN.lower(), ALGERIAN_IBAN, "dz58 0002 1000 0111 3000 0005 70"],
)
def test_iban_element_accepts_any_iban_with_correct_check_digits(account):
    assert iban_element_fault(account) is None


@pytest.mark.parametrize(
    ("account", "message"),
    [
        ("", "The IBAN element in row 2 does not contain an IBAN: -."),
        ("DZ59", "The IBAN element in row 2 does not contain an IBAN: DZ59."),
        (
            "NORDIC BANK ASA",
            "The IBAN element in row 2 does not contain an IBAN: NORDIC BANK ASA.",
        ),
        ("DE8937", "The IBAN in row 2 has 6 characters instead of 22: DE8937."),
        (MISTYPED_IBAN, f"The IBAN in row 2 has wrong check digits: {MISTYPED_IBAN}."),
    ],
)
def test_iban_element_reports_any_other_content(account, message):
    assert fault_text(iban_element_fault(account)) == message


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        *(("021000021", True), ("121000358", True), ("322271627", True), ("026009593", True)),
        *(("021000022", False), ("21000021", False), ("0210000210", False), ("", False)),
    ],
)
def test_routing_number_has_nine_digits_and_a_check_digit(text, expected):
    assert is_routing_number(text) is expected


@pytest.mark.parametrize(("name", "place"), [("Acme", "row 2 (Acme)"), ("", "row 2")])
def test_failed_check_names_the_owner_and_marks_the_rows(name, place):
    fault = account_fault(MISTYPED_IBAN, is_labelled_iban=True)
    check = failed_account(fault, "row 2", name, [1, 3])
    assert check_text([check]) == [
        ("accounts", "FAILED", f"The IBAN in {place} has wrong check digits: {MISTYPED_IBAN}.")
    ]
    assert marks_of(check.message) == [(1, "Invalid account"), (3, "Invalid account")]
