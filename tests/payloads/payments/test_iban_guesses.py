# SPDX-License-Identifier: Apache-2.0
"""Tests that identifiers are not taken for IBANs, and that truncated IBANs still warn."""

import json

import pytest

from approver_gui.payloads.display import grouped_account
from approver_gui.payloads.payments.payment_checks import has_account_numbers
from approver_gui.payloads.payments.payment_columns import is_iban
from tests.payloads.payments.accounts import (
    ALGERIAN_IBAN,
    GERMAN_IBAN,
    VALID_IBAN,
    account_warnings,
    csv_with_account,
    json_with_account,
    xml_with_account,
)


def with_check_digits(prefix: str, rest: str) -> str:
    number = "".join(str(int(it, 36)) for it in f"{rest}{prefix}00".replace(" ", ""))
    return f"{prefix}{98 - int(number) % 97:02}{rest}"


IDENTIFIERS = [
    "RE2026123000045",
    "SE2026123000045",
    *(with_check_digits(prefix, "26123000045") for prefix in ("RE", "RF", "DE", "NL")),
]
FINGERPRINTS = [
    "1E95 9D13 AB70 B13E 55AD 34B1 A1DD AA8F 8CDB B1D4",
    f"1E95 9D13 {with_check_digits('BE', ' B13E 55AD 34B1')} A1DD AA8F 8CDB B1D4",
]


@pytest.mark.parametrize("identifier", IDENTIFIERS + FINGERPRINTS)
def test_identifier_in_a_text_is_not_an_account(identifier):
    assert not has_account_numbers(f"See {identifier}.")
    assert grouped_account(identifier) == identifier


@pytest.mark.parametrize("identifier", IDENTIFIERS)
def test_identifier_in_a_payment_file_causes_no_warning(identifier):
    rows = [{"name": "Bolt", "iban": VALID_IBAN, "amount": "20.00", "reference": identifier}]
    for text in (
        json.dumps({"payments": rows}),
        f"Name;IBAN;Amount;Lot\nBolt;{VALID_IBAN};20.00;{identifier}\n",
        f"Name;IBAN;Amount;Reference\nBolt;{VALID_IBAN};20.00;{identifier}\n",
        f"Run {identifier}\nName;IBAN;Amount\n"
        f"Bolt;{VALID_IBAN};20.00\nAcme;{GERMAN_IBAN};5.00\n",
    ):
        assert account_warnings(text.encode()) == [], text


def test_quoted_identifier_is_not_an_iban():
    assert not is_iban('="RE2026123000045"')


def test_iban_of_a_country_outside_the_registry_is_recognised():
    assert has_account_numbers(f"Pay to {ALGERIAN_IBAN}.")
    assert is_iban(ALGERIAN_IBAN)


@pytest.mark.parametrize("length", [15, 18, 21])
@pytest.mark.parametrize("write", [csv_with_account, json_with_account, xml_with_account])
def test_truncated_iban_in_an_account_field_warns(write, length):
    assert f"has {length} characters instead of 22" in str(
        account_warnings(write(GERMAN_IBAN[:length]))
    )


@pytest.mark.parametrize(
    "text",
    [
        "Account: {}\nName;IBAN;Amount\nBolt;{good};20.00\nBolt;{good};5.00\n",
        "Name;Tili;Amount\nBolt;{};20.00\n",
        "Bolt;{};20.00\nAcme;{good};5.00\n",
    ],
)
def test_truncated_iban_warns_without_an_iban_heading(text):
    assert "has 19 characters" in str(
        account_warnings(text.format(GERMAN_IBAN[:19], good=VALID_IBAN).encode())
    )
