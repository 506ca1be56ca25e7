# SPDX-License-Identifier: Apache-2.0
"""Tests that an account is recognised in another notation, and that no other account is."""

from dataclasses import replace

import pytest

from approver_gui.payloads.history.payment_runs import payments_of
from approver_gui.payloads.preview import Payee
from approver_gui.payloads.readers import build_preview
from tests.flows.approving.baselines import alerts, baseline_changes, load_baseline, open_csv
from tests.payloads.history.payment_cases import Run, compare, history_of, pay, reported

DE, GB = "DE89370400440532013000", "GB29NWBK60161331926819"
COIN = "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2"
SPLIT = "Sort code;Account number"


def table(account, amount=True):
    titles, cells = account
    return f"Payee;{titles}{';Amount' * amount}\nAcme;{cells}{';90.00' * amount}\n"


def payments(account):
    return [*payments_of(build_preview(table(account).encode()).comparable_facts)]


def labels(now, *histories):
    return [it.label for it in reported(compare(now, *histories, kind="csv"))]


def history(*accounts):
    return history_of(*(Run(payments(it), kind="csv") for it in accounts))


def one(account):
    return "Payee account", account


SAME = {
    "German, unpadded": (("BLZ;Kontonummer", "370 400 44;532013000"), one(DE)),
    "German, joined": (one("37040044 / 532013000"), one(DE)),
    "British IBAN": ((SPLIT, "60-16-13;31926819"), one(GB)),
    "British, joined": (one("60161331926819"), (SPLIT, "601613;31926819")),
    "British, joined and IBAN": (one("60-16-13 31926819"), one(GB)),
    "BSB without zero": (
        ("BSB;Account", "062-000;10123456"),
        ("BSB;Account", "62000;10123456"),
    ),
    "Czech": (one("19-2000145399/0800"), one("CZ6508000000192000145399")),
    "bank and branch": (
        ("Code banque;Code guichet;Compte", "20041;01005;0500013M02606"),
        one("FR1420041010050500013M02606"),
    ),
    "BIC": (("SWIFT;Account", "HSBCHKHH;12345678"), ("SWIFT;Account", "HSBCHKHHXXX;12345678")),
    "phone": (one("+44 7700 900123"), one("00447700900123")),
    "e-mail": (one("A.B@example.com"), one("a.b@example.com")),
}
DIFFERENT = {
    "bank": (("BLZ;Kontonummer", "37040045;532013000"), one(DE)),
    "no bank": (one("31926819"), (SPLIT, "601613;31926819")),
    "boundary": ((SPLIT, "60161;331926819"), (SPLIT, "601613;31926819")),
    "country": (one("IE29AIBK93115212345678"), one("GB56AIBK93115212345678")),
    "branch": (
        ("Bank code;Branch code;Account", "004;123;1234567"),
        ("Bank code;Branch code;Account", "004;124;1234567"),
    ),
    "US zeros": (("ABA;Account", "021000021;01234567"), ("ABA;Account", "021000021;1234567")),
    "Czech prefix": (one("19-123457/0800"), one("19123457/0800")),
    "e-mail": (one("a.b@example.com"), one("ab@example.com")),
    "coin": (one(COIN), one(COIN.replace("Bv", "bV"))),
}


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize("case", [*SAME, *(f"other {it}" for it in DIFFERENT)])
def test_account_is_known_only_in_another_notation_of_itself(case, step):
    before, now = (SAME.get(case) or DIFFERENT[case.removeprefix("other ")])[::step]
    expected = [] if case in SAME else ["Account changed"]
    assert labels(payments(now), history(before)) == expected


def test_national_number_does_not_link_two_ibans():
    known = history(one("IE29AIBK93115212345678"), (SPLIT, "931152;12345678"))
    assert labels(payments(one("GB56AIBK93115212345678")), known) == ["Account changed"]


@pytest.mark.parametrize("step", [1, -1])
def test_invoice_is_remembered_in_another_notation(step):
    payees = (Payee("Acme", DE), Payee("Acme", "532013000", "37040044"))[::step]
    before, now = ([pay(payee=it, reference="Invoice 2026-114")] for it in payees)
    assert labels(now, history_of(before)) == ["Invoice approved before"]


@pytest.mark.parametrize(
    ("listed", "paid"),
    [
        (("BankAccountNumber", "60161331926819"), (SPLIT, "601613;31926819")),
        *(
            ((f"{it};Bank Account", "062000;10123456"), ("BSB;Account", "062000;10123456"))
            for it in ("Bank Key", "Bank Number", "Branch No")
        ),
        (("BLZ;Kontonummer", "37040044;532013000"), ("IBAN", DE)),
        ((f"BIC;{SPLIT}", "NWBKGB2L;601613;31926819"),) * 2,
    ],
)
def test_payee_list_applies_to_runs_in_another_notation(approver, listed, paid):
    load_baseline(approver, table(listed, amount=False))
    assert alerts(open_csv(approver, table(paid))) == []
    other = table((SPLIT, "083004;10123456"))
    assert alerts(open_csv(approver, other)) == ["Account changed: Acme"]
    assert baseline_changes(load_baseline(approver, table(paid), "run.csv")) == []


def test_bic_next_to_a_listed_account_is_not_a_warning():
    account = (f"BIC;{SPLIT}", "NWBKGB2L;601613;31926819")
    listed = Run([pay(None, Payee("Acme", "31926819", "601613"))], None, True, kind="csv")
    assert not compare(payments(account), history_of(listed), kind="csv").warnings


def test_clearing_code_of_a_transfer_precedes_its_bic():
    transfer = (
        "<Document><CstmrCdtTrfInitn><PmtInf><CdtTrfTxInf><Amt><InstdAmt Ccy='USD'>90"
        "</InstdAmt></Amt>"
        "<CdtrAgt><FinInstnId><BICFI>CHASUS33</BICFI><ClrSysMmbId><MmbId>USABA021000021"
        "</MmbId></ClrSysMmbId></FinInstnId></CdtrAgt><Cdtr><Nm>Acme</Nm></Cdtr><CdtrAcct><Id>"
        "<Othr><Id>7700123</Id></Othr></Id></CdtrAcct></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn>"
        "</Document>"
    )
    now = build_preview(transfer.encode()).comparable_facts.payments
    for routing, count in (("021000021", 0), ("026009593", 1)):
        known = history(("Routing number;Account", f"{routing};7700123"))
        assert len(compare(now, known).warnings) == count


@pytest.mark.parametrize(
    ("titles", "cells"),
    [
        (
            "Paying Bank Routing Number;Payee Routing Number;Payee Account",
            "{};026009593;7700123",
        ),
        ("Routing;From account;Notes;Routing;Payee Account", "{};9001002;x;026009593;7700123"),
        ("Paying bank BLZ;IBAN", "{};" + DE),
    ],
)
def test_own_bank_is_not_part_of_a_payees_account(titles, cells):
    before, now = ((titles, cells.format(it)) for it in ("021000021", "111000025"))
    assert labels(payments(now), history(before)) == []


def test_number_without_a_bank_warns_until_its_column_is_chosen(approver):
    text = table(("Agency;Account number", "601613;31926819"), amount=False)
    (warning,) = load_baseline(approver, text).warnings
    assert str(warning).startswith("Account numbers without a bank code: 1, such as 31926819.")
    assert load_baseline(approver, text, columns={"bank": (1,)}).warnings == ()
    assert alerts(open_csv(approver, table(one(GB)))) == []


@pytest.mark.parametrize(
    ("stored", "account"),
    [
        (("ABEXAMPLECOM",), one("a.b@example.com")),
        ((COIN.upper(),), one(COIN)),
        (("1920001453990800",), one("19-2000145399/0800")),
        (("10123456",), ("Bank Key;Account", "062000;10123456")),
        (("7700123", "021 026"), ("Paying ABA;Payee ABA;Payee account", "021;026;7700123")),
    ],
)
def test_account_is_known_as_an_earlier_version_stored_it(stored, account):
    salt, known = history_of(Run([pay(90, Payee("Acme", *stored), "")], kind="csv"))
    former = replace(known, runs=tuple(replace(it, forms=None) for it in known.runs))
    assert labels(payments(account), (salt, former)) == []
    if len(stored) == 1 and "/" not in account[1]:
        assert labels(payments(account), (salt, known)) == ["Account changed"]


@pytest.mark.parametrize("has_amount", [False, True])
@pytest.mark.parametrize(("bic", "count"), [("NWBKGB2LXXX", 0), ("SCBLHKHH", 1)])
def test_changed_bic_next_to_a_national_number_warns(approver, has_amount, bic, count):
    titles = f"BIC;{SPLIT}"
    load_baseline(approver, table((titles, "NWBKGB2L;601613;31926819"), amount=has_amount))
    text = table((titles, f"{bic};601613;31926819")).replace("90.00", "91.00")
    assert len(open_csv(approver, text).attached_sheet.compared.doubts) == count


def test_numbered_holder_has_only_the_account_with_that_number(approver):
    load_baseline(approver, f"Name;IBAN 1;IBAN 2;Account holder 2\nAcme;{DE};{GB};Coface\n")
    for account, expected in ((GB, []), (DE, ["Account changed: Coface"])):
        text = table(one(account)).replace("Acme", "Coface")
        assert alerts(open_csv(approver, text)) == expected
