# SPDX-License-Identifier: Apache-2.0
"""Tests for the warnings about mistyped IBANs and rounded account numbers."""

import pytest

from approver_gui.payloads.preview import RowFinding
from approver_gui.payloads.readers import build_preview
from tests.payloads.payments.accounts import (
    VALID_IBAN,
    account_warnings,
    csv_with_account,
    json_with_account,
    xml_with_account,
)
from tests.payloads.real_life import OTHER_IBAN, OWN_IBAN, iban, order, payer, payment


def as_debits(account: str, own: str = OWN_IBAN) -> bytes:
    text = xml_with_account(account, own).decode().replace("<Amt>", "").replace("</Amt>", "")
    text = text.replace("Cdtr", "Party").replace("Dbtr", "Cdtr").replace("Party", "Dbtr")
    return text.replace("CdtTrf", "DrctDbt").encode()


PLACES = {
    xml_with_account: "payment 2",
    as_debits: "direct debit 2",
    csv_with_account: "row 3",
    json_with_account: "payments[",
}
FAULTS = {
    "DE89370400440532013001": "has wrong check digits",
    "de89 3704 0044 0532 0310 00": "has wrong check digits",
    "DEO2120300000000202051": "has wrong check digits",
    "DE99120300000000202051": "has wrong check digits",  # 99 and 02 are equal modulo 97
    "NL91ABNA041716430": "has 17 characters instead of 18",
    "DE8937040044": "has 12 characters instead of 22",
    iban(10**10): "has 23 characters instead of 22",  # with matching check digits
    "4.00112E+11": "scientific notation",
    "4,00112E+11": "scientific notation",
    "4E+11": "scientific notation",
}


@pytest.mark.parametrize("build", PLACES)
@pytest.mark.parametrize("account", FAULTS)
def test_invalid_account_is_a_warning_that_names_and_marks_its_row(build, account):
    (warning,) = build_preview(build(account)).doubts
    assert all(
        part in str(warning) for part in (FAULTS[account], PLACES[build], "Bolt", account)
    )
    assert isinstance(warning, RowFinding)
    assert [mark.number for mark in warning.marks] == [2]


@pytest.mark.parametrize("build", PLACES)
def test_invalid_own_account_is_reported_once(build):
    (warning,) = account_warnings(build(VALID_IBAN, own="AT611904300234573210"))
    assert "wrong check digits: AT611904300234573210" in warning


@pytest.mark.parametrize("build", PLACES)
@pytest.mark.parametrize(
    "account",
    [
        *(
            VALID_IBAN,
            "NO9386011117947",
            "gb29 nwbk 6016 1331 9268 19",
            "CH93-0076-2011-6238-5295-7",
        ),
        *("IBAN BE68 5390 0754 7034", "DZ580002100001113000000570"),
    ],
)
def test_valid_iban_is_no_warning(build, account):
    assert account_warnings(build(account)) == []


@pytest.mark.parametrize("account", ["US12345678901234567", "400112345678", "12E45678", "IBAN"])
def test_account_of_another_kind_is_a_warning_only_in_an_iban_element(account):
    assert (
        account_warnings(csv_with_account(account))
        == account_warnings(json_with_account(account))
        == []
    )
    for data in (
        xml_with_account(account),
        as_debits(account),
        xml_with_account(VALID_IBAN, own=account),
    ):
        (warning,) = account_warnings(data)
        assert f"does not contain an IBAN: {account}" in warning


@pytest.mark.parametrize(
    "account", ["DE123456789", "SE12345678", "LC12aXk9PqW3mZt7Yb4Nc8Rd2Vf6Hg5Js1"]
)
def test_unlabelled_account_that_only_starts_like_an_iban_is_no_warning(account):
    assert account_warnings(csv_with_account(account, heading="Account number")) == []
    assert (
        account_warnings(order(payer() + payment(account=f"<Othr><Id>{account}</Id></Othr>")))
        == []
    )


def test_unlabelled_iban_is_checked():
    (warning,) = account_warnings(csv_with_account(VALID_IBAN[:-1], heading="Account number"))
    assert "21 characters" in warning


@pytest.mark.parametrize("account", ["4E+11", "4,00112E+11", "1.2346E+17"])
@pytest.mark.parametrize("heading", ["Account number", "Konto"])
def test_column_with_only_rounded_accounts_is_reported(heading, account):
    (warning,) = account_warnings(f"Name;{heading};Amount\nAcme;{account};10,00\n".encode())
    assert f"row 2 (Acme) is in scientific notation: {account}" in warning


def test_rounded_account_in_a_json_number_is_reported():
    (warning,) = account_warnings(
        b'[{"name": "Acme", "account_number": 4.00112e+11, "amount": 5.25}]'
    )
    assert "scientific notation" in warning


@pytest.mark.parametrize(("last", "count"), [("3201", 0), ("3210", 1)])
def test_word_after_an_iban_is_not_part_of_it(last, count):
    account = f"AT61 1904 3002 3457 {last}"
    table = f"Name;IBAN;Amount\nAcme;{VALID_IBAN};10.00\nBolt;{OTHER_IBAN};20.00\n"
    for data in (
        f"Account: {account} BIC BKAUATWW\n\n{table}".encode(),
        csv_with_account(f"{account} (BKAUATWW)"),
    ):
        assert ["wrong check digits" in text for text in account_warnings(data)] == [
            True
        ] * count
