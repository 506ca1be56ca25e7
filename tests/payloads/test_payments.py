# SPDX-License-Identifier: Apache-2.0
"""Who gets the money in the end, exact sums, and what a file says wrongly of itself."""

import json
from base64 import urlsafe_b64encode
from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.payloads import amounts
from approver_gui.payloads.drawing import draw
from approver_gui.payloads.picture import Payee, PayloadPreview, PreviewSection
from tests.cases import cases
from tests.payloads.real_life import OTHER_IBAN, OWN_IBAN, order, payer, payment, totals


def table(part: PreviewSection) -> list[dict[str, str]]:
    """Return each line, by the headings of its cells, without empty ones."""
    headings = [str(one) for one in part.columns]
    lines = [dict(zip(headings, map(str, line), strict=True)) for line in part.lines]
    return [{name: text for name, text in line.items() if text} for line in lines]


def doubts(picture: PayloadPreview) -> list[str]:
    return [str(one) for one in picture.doubts]


PLAIN = {"To": "Firm", "Account": OTHER_IBAN, "Amount": "100.00 EUR"}
BANK = "<CdtrAgt><FinInstnId><BICFI>CHASUS33</BICFI></FinInstnId></CdtrAgt>"
EQUIVALENT = '<EqvtAmt><Amt Ccy="EUR">100.00</Amt><CcyOfTrf>USD</CcyOfTrf></EqvtAmt>'


@cases(
    ("one", "cells"),
    {
        "plain": (payment(), {}),
        "an IBAN says the bank": (payment(more=BANK), {}),
        "no IBAN": (
            payment(account="<Othr><Id>000123</Id></Othr>", more=BANK),
            {"Account": "000123 at CHASUS33"},
        ),
        "alias": (
            payment(alias="<Prxy><Tp><Cd>TELE</Cd></Tp><Id>+31612345678</Id></Prxy>"),
            {"Account": f"{OTHER_IBAN} (alias +31612345678)"},
        ),
        "ultimate creditor": (
            payment(more="<UltmtCdtr><Nm>Somebody else</Nm></UltmtCdtr>"),
            {"Passed on to": "Somebody else"},
        ),
        "instructions": (
            payment(more="<InstrForCdtrAgt><Cd>CHQB</Cd></InstrForCdtrAgt>"),
            {"What banks shall do": "CHQB"},
        ),
        "equivalent": (payment(amount=EQUIVALENT), {"Amount": "100.00 EUR, paid out in USD"}),
    },
)
def test_a_payment_says_where_the_money_goes(one, cells):
    picture = draw(order(payer() + one))
    assert table(picture.parts[0]) == [{**PLAIN, **cells}]
    assert [str(name) for name in picture.parts[0].columns[:2]] == ["To", "Account"]
    assert doubts(picture) == []


def test_each_block_says_who_pays_when_and_who_bears_the_charges():
    shared, own = payment(more="<ChrgBr>SHAR</ChrgBr>"), payment(more="<ChrgBr>DEBT</ChrgBr>")
    first = payer() + "<ChrgBr>SHAR</ChrgBr>" + payment() + own
    picture = draw(order(first, payer(OTHER_IBAN, "2026-04-01") + shared))
    shown = ("From the account", "Who pays", "To be paid on", "Payments", "Sum")
    assert table(picture.parts[1]) == [
        dict(zip((*shown, "Charges paid by"), line, strict=False))
        for line in (
            (OWN_IBAN, "Own firm", "2026-03-16", "2", "200.00 EUR", "each their own"),
            (OTHER_IBAN, "Own firm", "2026-04-01", "1", "100.00 EUR"),
        )
    ]
    charges = [line.get("Charges paid by") for line in table(picture.parts[0])]
    assert charges == [None, "the payer", "each their own"]


@cases(
    "row",
    {
        "right": (totals("2", "200"), totals("2", "200.00")),
        "number": (totals("3", "200"), "", "The order names 3 payments; there are 2."),
        "block": (
            "",
            totals("1", "100"),
            f"Payments from {OWN_IBAN}: The order names 1 payments; there are 2.",
            f"Payments from {OWN_IBAN}: The order names 100 as their sum; it is 200.00.",
        ),
        "words": (
            totals("2", "two hundred"),
            "",
            "The order names two hundred as their sum; it is 200.00.",
        ),
    },
)
def test_announced_totals_that_are_wrong_speak_against_an_order(row):
    head, block, *wanted = row
    picture = draw(order(payer(more=block) + payment() + payment("Other"), head=head))
    assert doubts(picture) == wanted


@pytest.mark.parametrize("strange", ["-900.00", "1e9"])
def test_an_amount_that_is_no_number_is_said_and_hides_no_payment(strange):
    other = payment(amount=f'<InstdAmt Ccy="EUR">{strange}</InstdAmt>')
    picture = draw(order(payer() + payment() + other))
    assert str(picture.summary) == "2 payments of unknown amounts"
    assert f"payment 2 is not valid ({strange} EUR)" in doubts(picture)[0]
    assert len(picture.parts[0].lines) == 2


def test_amounts_of_many_digits_and_currencies_are_summed_apart():
    each = (("EUR", "999999999999999999.99"), ("EUR", "0.02"), ("KWD", "1.234"))
    every = (payment(amount=f'<InstdAmt Ccy="{ccy}">{one}</InstdAmt>') for ccy, one in each)
    assert str(draw(order(payer() + "".join(every))).summary) == (
        "3 payments, 1,000,000,000,000,000,000.01 EUR + 1.234 KWD in all"
    )


def test_an_order_in_an_envelope_is_read_and_a_missing_name_is_nobody_elses():
    inside = order(payer() + payment() + payment("B"), head=totals("2", "200")).decode()
    inside = inside.replace("<Cdtr><Nm>Firm</Nm></Cdtr>", "")
    picture = draw(f"<Envelope><AppHdr><Fr>A</Fr></AppHdr>{inside}</Envelope>".encode())
    assert [line.get("To") for line in table(picture.parts[0])] == [None, "B"]
    assert doubts(picture) == []


@pytest.mark.parametrize(
    "change",
    [
        lambda text: text.replace("</Document>", ""),
        lambda text: f"<!DOCTYPE a [<!ENTITY b 'c'>]>{text}",
        lambda text: text.replace("CstmrCdtTrfInitn", "Other"),
    ],
    ids=["cut off", "entities", "another place"],
)
def test_payments_that_cannot_be_read_are_a_doubt(change):
    warnings = doubts(draw(change(order(payer() + payment()).decode()).encode()))
    assert warnings[-1].startswith("Payees and totals were not checked")


# --- amounts ---


@cases(
    ("cells", "wanted"),
    {
        "German": (["1.204,50", "1.000"], "2,204.50"),
        "English": (["1,204.50", "1,000"], "2,204.50"),
        "plain": (["1204.5", "0.25"], "1,204.75"),
        "blanks and a minus": (["1 204,50", "-4,50"], "1,200.00"),
        "a thousand or one and a bit": (["1.204"], None),
        "both": (["1.204,50", "1,204.50"], None),
        "numbers of something": (["7", "12"], None),
        "one is missing": (["1.5", ""], None),
        "digits of another script": (["\u0661.5"], None),
        "an exponent": (["1e999999"], None),
    },
)
def test_a_column_has_a_sum_where_it_can_be_read_in_one_way(cells, wanted):
    numbers = amounts.column(cells)
    assert (amounts.shown(amounts.total(numbers)) if numbers else None) == wanted


@settings(max_examples=20)
@given(st.lists(st.integers(-(10**38), 10**38), max_size=20))
def test_no_digit_of_a_sum_is_rounded(cents):
    total = amounts.total(Decimal(one).scaleb(-2) for one in cents)
    shown = amounts.shown(total).replace(",", "").replace(".", "")
    assert int(shown) == sum(cents)


# --- tables, JSON and web tokens ---

TWO, THREE = "2 lines, Sum 2.50", "3 lines, Sum 4.50"


@cases(
    ("text", "summary", "doubts"),
    {
        "right": ("Nr;Betrag\n1;10,50\n2;20,00\nSumme;30,50\n", "2 lines, Betrag 30.50", []),
        "wrong": (
            'Who,Sum\nA,1000.50\nB,1.00\nTotal,"9,001.50"\n',
            "2 lines, Sum 1,001.50",
            ["The table says that Sum comes to 9,001.50; it comes to 1,001.50."],
        ),
        "currency": ("Who,Sum\nA,1.50\nB,1.00\nTOTAL (EUR),2.50 EUR\n", TWO, []),
        "short": ("Who,Sum,Paid\nA,1.50,x\nB,1.00,y\nTotal,2.50\n", TWO, []),
        "number of lines": ("Who,Sum\nA,1.50\nB,1.00\nTotal lines,2\n", TWO, []),
        "a firm of that name": ("Who,Sum\nA,1.50\nB,2.00\nTotal Energies,1.00\n", THREE, []),
        "a payee of that name": (
            f"Who,Sum,To\nA,1.50,{OWN_IBAN}\nB,2.00,{OTHER_IBAN}\nTotal,1.00,{OTHER_IBAN}\n",
            THREE,
            [],
        ),
    },
)
def test_totals_that_a_table_announces_are_compared(text, summary, doubts):
    picture = draw(text.encode())
    assert str(picture.summary) == summary
    assert [str(one) for one in picture.doubts] == doubts


def test_names_and_accounts_come_first():
    text = (
        "Nr;Von IBAN;Betrag;Vorname;Name;IBAN\n"
        f"1;{OWN_IBAN};10,00;Anna;Kern;DE02 1203 0000 0000 2020 51\n"
        f"2;{OWN_IBAN};11,00;Bela;Kern;{OTHER_IBAN}\n"
    )
    picture = draw(text.encode())
    assert picture.parts[0].columns[:4] == ("Vorname", "Name", "IBAN", "Nr")
    assert picture.parts[0].lines[1][:3] == ("Bela", "Kern", OTHER_IBAN)
    assert picture.traits.payees == (
        Payee("Anna Kern", "DE02120300000000202051"),
        Payee("Bela Kern", OTHER_IBAN),
    )


@cases(
    ("text", "payees"),
    {
        "an account of another kind": (
            f"who,iban\nanna,{OWN_IBAN}\ncem,0001234567\n",
            [("anna", OWN_IBAN), ("cem", "0001234567")],
        ),
        "no accounts": ("name;sum\nanna;1\n", []),
        "bookkeeping": ("Konto;Gegenkonto;Betrag\n4400;1200;10,50\n", []),
        "the bank of no IBAN": (
            f"name;account no;bic\nanna;000123;CHASUS33\nbela;{OWN_IBAN};COBADEFF\n",
            [("anna", "000123", "CHASUS33"), ("bela", OWN_IBAN)],
        ),
    },
)
def test_whom_a_table_pays(text, payees):
    assert draw(text.encode()).traits.payees == tuple(Payee(*one) for one in payees)


def test_payments_in_json_come_first_in_a_web_token_too():
    people = [
        {"name": "Anna", "to": {"iban": OWN_IBAN}},
        {"name": "Bela", "to": {"iban": OTHER_IBAN}},
    ]
    text = json.dumps({"from": {"iban": OWN_IBAN}, "sub": "run 7", "run": {"payments": people}})
    parts = (urlsafe_b64encode(one.encode()).rstrip(b"=") for one in ('{"alg": "ES256"}', text))
    plain, token = draw(text.encode()), draw(b".".join(parts))
    for picture in (plain, token):
        assert picture.parts[0].columns == ("name", "to.iban")
        assert picture.parts[0].lines == (("Anna", OWN_IBAN), ("Bela", OTHER_IBAN))
        assert picture.traits.payees == (Payee("Anna", OWN_IBAN), Payee("Bela", OTHER_IBAN))
        assert "run 7" in dict(picture.parts[1].rows).values()
    assert token.parts[2].rows == (("alg", "ES256"),)
