# SPDX-License-Identifier: Apache-2.0
"""Tests for the other names, closed accounts and turnover columns in payee lists."""

from datetime import date

import pytest

from approver_gui.payloads.history.baseline_tables import read_baseline
from tests.flows.approving.baselines import (
    ACME_CHANGED,
    alerts,
    baseline_changes,
    load_baseline,
    open_csv,
    payee_list_csv,
    payments_csv,
)
from tests.flows.approving.operation import Request
from tests.flows.approving.profile_steps import approve_request
from tests.payloads.payments.accounts import numbered_iban

HOLDERS = "Name;IBAN;Account holder\n"


def names(text):
    return {it.name for it in read_baseline(text.encode()).payee_list.entries}


@pytest.mark.parametrize(
    "headings",
    [
        "Name (Adressattyp Unternehmen);Abw. Kontoinhaber 1",
        "Lieferant;Abweichender Kontoinhaber",
        "*ContactName;LegalName",
        "*ContactName;BankAccountName",
        "NAME1;KOINH",
        "Company Name;Legal Name",
        "Vendor;Print on check as",
    ],
)
def test_every_name_of_a_payee_has_the_same_accounts(approver, headings):
    loaded = load_baseline(
        approver, f"{headings};IBAN\nAcme;Nord;{numbered_iban(1)}\nBolt;;{numbered_iban(2)}\n"
    )
    assert [it[0] for it in baseline_changes(loaded)] == ["NEW", "NEW", "ALIAS"]
    for name in ("Acme", "Nord"):
        assert alerts(open_csv(approver, payments_csv(**{name: 1}))) == []
        assert alerts(open_csv(approver, payments_csv(**{name: 9}))) == [
            f"Account changed: {name}"
        ]


@pytest.mark.parametrize(
    ("headings", "cells"),
    [
        ("Name;Contact", "Jo Lee"),
        ("Vendor Name;Contact Name", "Jo Lee"),
        ("Lieferant;Ansprechpartner", "Jo Lee"),
        ("*ContactName;FirstName;LastName", "Jo;Lee"),
        ("Firma;Vorname;Name", "Jo;Lee"),
        ("Vendor;Owner", "Jo Lee"),
        ("Vendor;Company", "Own Ltd"),
        ("Vendor;Bank name", "City Bank"),
        ("Vendor;Legal name", "n/a"),
    ],
)
def test_contact_person_and_own_company_are_not_aliases(headings, cells):
    text = (
        f"{headings};IBAN\nAcme;{cells};{numbered_iban(1)}\nBolt;{cells};{numbered_iban(2)}\n"
    )
    assert names(text) == {"Acme", "Bolt"}


def test_second_line_of_a_name_is_not_an_alias_by_itself():
    text = f"Name;Name 2;IBAN\nAcme;North;{numbered_iban(1)}\nBolt;;{numbered_iban(2)}\n"
    assert names(text) == {"Acme", "Acme North", "Bolt"}


def test_second_line_of_a_name_keeps_the_aliases_of_earlier_columns():
    text = f"Alias;Name;Name 2;IBAN\nZenith;Acme;North;{numbered_iban(1)}\n"
    assert names(text) == {"Zenith", "Acme", "Acme North"}


def test_factor_keeps_its_accounts_until_their_suppliers_change_them(approver):
    load_baseline(approver, payments_csv(Nord=7))
    load_baseline(
        approver,
        f"{HOLDERS}Acme;{numbered_iban(1)};Nord\nBolt;{numbered_iban(1)};Nord\nCole;{numbered_iban(3)};Nord\n",
    )
    assert not load_baseline(approver, f"{HOLDERS}Dorn;{numbered_iban(4)};Nord\n").warnings
    assert alerts(open_csv(approver, payments_csv(Acme=1, Bolt=1, Nord=3))) == []
    load_baseline(approver, payee_list_csv(Acme=5, Cole=6))
    for account in (1, 4, 7):
        assert alerts(open_csv(approver, payments_csv(Nord=account))) == []
    assert alerts(open_csv(approver, payments_csv(Nord=3))) == ["Account changed: Nord"]
    assert alerts(open_csv(approver, payments_csv(Bolt=4))) == ["Account changed: Bolt"]


@pytest.mark.parametrize(
    ("heading", "closed", "valid"),
    [
        ("Valid until", "2020-12-31", "9999-12-31"),
        ("IBAN valid to", "01/02/2020", ""),
        ("Bankverb 1 G\u00fcltig bis", "31122020", "31129999"),
        ("KOBIS", "20201231", "00000000"),
        ("Zahlungssperre bis", "31.12.2999", "31.12.2020"),
        ("Blocked", "Payment", "_x0020_"),
        ("Zahlsperre", "A", ""),
        ("Konto gesperrt", "ja", "nein"),
        ("isInactive", "T", "F"),
        ("Active", "false", "true"),
        ("Status", "Inaktiv", "Aktiv"),
    ],
)
def test_closed_account_is_skipped(heading, closed, valid):
    text = (
        f"Name;IBAN;{heading}\nAcme;{numbered_iban(1)};{closed}\n"
        f"Bolt;{numbered_iban(2)};{valid}\n"
    )
    reading = read_baseline(text.encode())
    assert [it.name for it in reading.preview.comparable_facts.payees] == ["Bolt"]
    assert [it.number for it in reading.skipped] == [2]
    assert [*map(str, reading.notes)] == [
        "Expired or blocked accounts, which are not trusted: 1."
    ]


@pytest.mark.parametrize("heading", ["Contract valid until", "Adresse G\u00fcltig bis"])
def test_other_expiry_dates_are_ignored(heading):
    assert not read_baseline(
        f"Name;IBAN;{heading}\nAcme;{numbered_iban(1)};2020-01-31".encode()
    ).skipped


def test_numbered_expiry_date_applies_only_to_its_account(approver):
    headings = "Name;IBAN-Nr. 1;Bankverb 1 Gueltig bis;IBAN-Nr. 2;Bankverb 2 Gueltig bis"
    loaded = load_baseline(
        approver, f"{headings}\nAcme;{numbered_iban(1)};;{numbered_iban(9)};31122020\n"
    )
    assert (
        baseline_changes(loaded)[0][2]
        == f"the account {numbered_iban(9)} expired on 2020-12-31"
    )
    assert alerts(open_csv(approver, payments_csv(Acme=1))) == []
    assert alerts(open_csv(approver, payments_csv(Acme=9))) == ACME_CHANGED


def test_blocked_account_is_distrusted_under_any_name_until_it_is_listed_again(approver):
    approve_request(approver, Request(payments_csv(Acme=1, Old=1).encode(), "first.csv"))
    loaded = load_baseline(approver, f"Name;IBAN;Blocked\nAcme;{numbered_iban(1)};yes\n")
    assert "This list replaces the accounts of: Acme." in map(str, loaded.warnings)
    assert alerts(open_csv(approver, payments_csv(Acme=1))) == ACME_CHANGED
    assert alerts(open_csv(approver, payments_csv(Old=1))) == ["Account changed: Old"]
    load_baseline(approver, payee_list_csv(Acme=1))
    assert alerts(open_csv(approver, payments_csv(Acme=1))) == []


def test_closed_account_is_recognised_in_another_notation(approver):
    load_baseline(approver, payments_csv(Old=1))
    bank, number = numbered_iban(1)[4:12], numbered_iban(1)[12:]
    loaded = load_baseline(
        approver,
        f"Name;BLZ;Kontonummer;IBAN 2;Gesperrt\nAcme;{bank};{number};{numbered_iban(2)};x",
    )
    assert "Skipped rows: 1." in str(loaded.notes[0])
    assert alerts(open_csv(approver, payments_csv(Old=1))) == ["Account changed: Old"]


def test_account_expires_after_the_list_was_loaded(approver):
    year = date.today().year + 1  # noqa: DTZ011
    load_baseline(approver, f"Name;IBAN;Valid until\nAcme;{numbered_iban(1)};{year}-06-30\n")
    assert alerts(open_csv(approver, payments_csv(f"{year}-06-30", Acme=1))) == []
    assert alerts(open_csv(approver, payments_csv(f"{year}-07-01", Acme=1))) == ACME_CHANGED


@pytest.mark.parametrize(
    ("headings", "cells", "is_list"),
    [
        ("Umsatz", "", True),
        ("Jahresumsatz", "", True),
        ("Turnover 2025", "", True),
        ("Purchases (LCY)", "", True),
        ("Payments (LCY);Blocked", ";no", True),
        ("MTD Turnover;YTD Turnover;Account Reference", ";41000.00;A1", True),
        ("Balance;Turnover YTD;BACS Ref", ";41000.00;A1", True),
        ("Credit Limit;Turnover YTD;Date Account Opened", ";41000.00;2020-01-30", True),
        ("Turnover;Last Invoice Date;Payment Due Days", ";2026-01-30;30", True),
        ("YTD Purchases;Vendor Ref", ";A1", True),
        ("Spend last year;Description", ";Timber", True),
        ("Umsatz Vorjahr;Referenz", ";A1", True),
        ("Omzet;Kenmerk", ";A1", True),
        ("Chiffre d'affaires;Reference", ";A1", True),
        ("Umsatz;Verwendungszweck", ";RE 17", False),
        ("Outstanding;Invoice", ";RE 17", False),
        ("Amount;YTD Turnover;Reference", ";41000.00;RE 17", False),
        ("Amount;Blocked", ";no", False),
        ("Umsatz;Buchungstag", ";2026-01-30", False),
    ],
)
def test_turnover_is_not_read_as_payments(headings, cells, is_list):
    text = (
        f"Name;IBAN;{headings}\nAcme;{numbered_iban(1)};900.00{cells}\n"
        f"Bolt;{numbered_iban(2)};70.00{cells}\n"
    )
    assert bool(read_baseline(text.encode()).preview.comparable_facts.payments) != is_list
