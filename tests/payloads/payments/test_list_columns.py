# SPDX-License-Identifier: Apache-2.0
"""Tests for the columns that give an account's bank and its last valid day."""

from datetime import date

import pytest

from approver_gui.payloads.payments import payment_columns as banks
from approver_gui.payloads.payments.headings import BLOCKED, Validity, classify, validity_kind

TODAY, OPEN = date(2026, 6, 30), date.max


@pytest.mark.parametrize(
    ("kind", "headings"),
    [
        ("until", "valid to,end date,expiry date,gueltig bis,kobis,bank details valid until 2"),
        ("blocked_until", "blocked until,gesperrt bis"),
        ("blocked", "is blocked,on hold,zahls,zahlungssperre,loevm,geloescht,inaktiv"),
        ("active", "active,kreditor aktiv,gueltig"),
        ("status", "vendor status"),
        (None, "contract valid until,name,account,valid from"),
    ],
)
def test_heading_has_a_kind_only_if_it_is_about_payments(kind, headings):
    assert {it: validity_kind(it) for it in headings.split(",")} == dict.fromkeys(
        headings.split(","), kind
    )


@pytest.mark.parametrize(
    ("heading", "cells", "day"),
    [
        ("blocked", "x,A,Payment,1", BLOCKED),
        ("blocked", ",-,No,0,not blocked,none,frei,OK,active,G\u00fcltig", OPEN),
        ("active", "no,0,FALSE,inactive", BLOCKED),
        ("active", ",yes,1", OPEN),
        ("status", "Closed,not active,Gel\u00f6scht,Ung\u00fcltig", BLOCKED),
        ("status", ",0,no,active,blocker", OPEN),
        ("valid until", "2026-05-01,01052026,1052026", date(2026, 5, 1)),
        ("valid until", "04/05/2026,05/04/2026", date(2026, 5, 4)),
        ("valid until", "1971-01-01", date(1971, 1, 1)),
        ("valid until", ",never,1970-12-31,00.00.0000", OPEN),
        ("blocked until", "2026-06-30,2026-07-01", BLOCKED),
        ("blocked until", ",2026-06-29", OPEN),
    ],
)
def test_cell_gives_the_last_valid_day(heading, cells, day):
    for cell in cells.split(","):
        validity = Validity(["iban", heading], [row := ["", cell]], TODAY)
        assert (validity.last_day(row, 0), validity.unreadable) == (day, []), cell


def test_status_0_is_blocked_only_in_a_datev_list():
    rows = [["", "0", ""], ["", "1", ""]]
    validity = Validity(["iban", "status", "name adressattyp unternehmen"], rows, TODAY)
    assert [validity.last_day(row, 0) for row in rows] == [BLOCKED, OPEN]


def test_unreadable_dates_of_every_column_are_listed():
    validity = Validity(["valid until", "blocked until"], [["week 1", "week 8"]], TODAY)
    assert validity.unreadable == ["week 1", "week 8"]


@pytest.mark.parametrize(
    ("headings", "cells", "days"),
    [
        (["blocked"], ["x"], [BLOCKED, BLOCKED]),
        (["blocked 1"], ["x"], [BLOCKED, OPEN]),
        (["blocked 2"], ["x"], [OPEN, BLOCKED]),
        (["blocked", "blocked 2"], ["x", ""], [BLOCKED, OPEN]),
        (["valid to", "blocked 2"], ["2026-06-30", "x"], [TODAY, BLOCKED]),
        ([], [], [OPEN, OPEN]),
    ],
)
def test_numbered_column_applies_only_to_its_account(headings, cells, days):
    validity = Validity(["iban", "iban 2", *headings], [row := ["", "", *cells]], TODAY)
    assert [validity.last_day(row, column) for column in (0, 1)] == days


@pytest.mark.parametrize(
    ("headings", "expected"),
    [
        ("Account,BIC,Bank code", [(2,), (1,)]),
        ("Account,Sort code,Payee bank code", [(2,), (1,)]),
        ("Account,Bank code,Sort code", [(2,), (1,)]),
        ("Bank code,Bank id,Account", [(1,), (0,)]),
        ("Account,Bank code,Branch,Transit", [(1, 2), (2,), (3,)]),
        ("Account,Sort code,Branch", [(1,), (2,)]),
        ("Account,Bank code 2,Branch,Branch 2", [(1, 3), (2,), (3,)]),
        ("Account,Bank code,Routing transit", [(2,), (1,)]),
    ],
)
def test_bank_columns_are_ranked_and_completed_by_their_branch(headings, expected):
    titles = headings.split(",")
    codes = [index for index, title in enumerate(titles) if title != "Account"]
    ranked = banks.ranked_banks([*map(classify, titles)], codes, titles.index("Account"))
    assert ranked == expected


def test_paying_side_is_not_the_payee():
    titles = ("Payer bank", "House bank", "Payee house bank", "Bank")
    assert [banks.is_paying_side(classify(it)) for it in titles] == [True, True, False, False]


@pytest.mark.parametrize(
    ("pattern", "matching", "others"),
    [
        (banks.POSSIBLE_BANK, "bank key,rtn,bankl,branch,kod banky,reg nr", "bank,branch name"),
        (banks.POSSIBLE_CODE, "123,12-34-56,COBADEFF,COBADEFFXXX", "12,COBADEF,cobadeff"),
        (banks.BIC, "bic,swift", "iban"),
        (banks.CASED_ADDRESS, "1" * 23 + "aB", f"{'1' * 22}aB,{'a' * 25},{'A' * 25}"),
        (banks.CASED_ADDRESS, "a" * 109 + "B", f"{'a' * 110}B,de89{'A' * 21},{'0' * 23}aB"),
    ],
)
def test_pattern_recognises_only_its_own_texts(pattern, matching, others):
    assert [*filter(pattern.fullmatch, f"{matching},{others}".split(","))] == matching.split(
        ","
    )
