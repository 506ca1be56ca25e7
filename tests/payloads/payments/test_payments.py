# SPDX-License-Identifier: Apache-2.0
"""Tests for previews of payment orders: payees, exact sums and stated totals."""

import pytest

from approver_gui.payloads.preview import PayloadPreview, PreviewSection
from approver_gui.payloads.readers import build_preview
from tests.cases import cases
from tests.payloads.real_life import OTHER_IBAN, OWN_IBAN, order, payer, payment, totals


def table(part: PreviewSection) -> list[dict[str, str]]:
    """Return each row as a mapping from heading to cell, without empty cells."""
    headings = [str(column) for column in part.columns]
    lines = [dict(zip(headings, map(str, line), strict=True)) for line in part.lines]
    return [{name: text for name, text in line.items() if text} for line in lines]


def warnings_of(preview: PayloadPreview) -> list[str]:
    return [str(warning) for warning in preview.doubts]


PLAIN = {"To": "Firm", "Account": OTHER_IBAN, "Amount": "100.00 EUR"}
BANK = "<CdtrAgt><FinInstnId><BICFI>CHASUS33</BICFI></FinInstnId></CdtrAgt>"
EQUIVALENT = '<EqvtAmt><Amt Ccy="EUR">100.00</Amt><CcyOfTrf>USD</CcyOfTrf></EqvtAmt>'


@cases(
    ("transaction", "cells"),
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
            {"Ultimate creditor": "Somebody else"},
        ),
        "instructions": (
            payment(more="<InstrForCdtrAgt><Cd>CHQB</Cd></InstrForCdtrAgt>"),
            {"Instructions for the bank": "CHQB"},
        ),
        "equivalent": (payment(amount=EQUIVALENT), {"Amount": "100.00 EUR, paid out in USD"}),
    },
)
def test_payment_row_shows_payee_account_and_routing_details(transaction, cells):
    preview = build_preview(order(payer() + transaction))
    assert table(preview.parts[0]) == [{**PLAIN, **cells}]
    assert [str(name) for name in preview.parts[0].columns[:2]] == ["To", "Account"]
    assert warnings_of(preview) == []


def test_payment_block_shows_payer_date_and_charge_bearer():
    shared, own = payment(more="<ChrgBr>SHAR</ChrgBr>"), payment(more="<ChrgBr>DEBT</ChrgBr>")
    first = payer() + "<ChrgBr>SHAR</ChrgBr>" + payment() + own
    preview = build_preview(order(first, payer(OTHER_IBAN, "2026-04-01") + shared))
    shown = ("Payer's account", "Payer", "Execution date", "Payments", "Sum")
    assert table(preview.parts[1]) == [
        dict(zip((*shown, "Charges paid by"), line, strict=False))
        for line in (
            (OWN_IBAN, "Own firm", "2026-03-16", "2", "200.00 EUR", "shared by both parties"),
            (OTHER_IBAN, "Own firm", "2026-04-01", "1", "100.00 EUR"),
        )
    ]
    charges = [line.get("Charges paid by") for line in table(preview.parts[0])]
    assert charges == [None, "the payer", "shared by both parties"]


@cases(
    "row",
    {
        "right": (totals("2", "200"), totals("2", "200.00")),
        "number": (
            totals("3", "200"),
            "",
            "Payment count mismatch: the file states 3, but contains 2.",
        ),
        "block": (
            "",
            totals("1", "100"),
            "Payment block 1: Payment count mismatch: the file states 1, but contains 2.",
            "Payment block 1: Control sum mismatch: the file states 100, but the payments"
            " total 200.00.",
        ),
        "words": (
            totals("2", "two hundred"),
            "",
            "Control sum mismatch: the file states two hundred, but the payments total 200.00.",
        ),
    },
)
def test_wrong_stated_count_or_control_sum_raises_warning(row):
    head, block, *wanted = row
    preview = build_preview(order(payer(more=block) + payment() + payment("Other"), head=head))
    assert warnings_of(preview) == wanted


@pytest.mark.parametrize("amount_text", ["-900.00", "1e9"])
def test_invalid_amount_raises_warning_and_payment_is_still_listed(amount_text):
    other = payment(amount=f'<InstdAmt Ccy="EUR">{amount_text}</InstdAmt>')
    preview = build_preview(order(payer() + payment() + other))
    assert str(preview.summary) == "2 payments of unknown amounts"
    assert (
        f"payment 2 is not a number or is negative ({amount_text} EUR)"
        in warnings_of(preview)[0]
    )
    assert len(preview.parts[0].lines) == 2


def test_large_amounts_are_summed_exactly_per_currency():
    amounts = (("EUR", "999999999999999999.99"), ("EUR", "0.02"), ("KWD", "1.234"))
    every = (
        payment(amount=f'<InstdAmt Ccy="{ccy}">{value}</InstdAmt>') for ccy, value in amounts
    )
    assert str(build_preview(order(payer() + "".join(every))).summary) == (
        "3 payments, 1,000,000,000,000,000,000.01 EUR + 1.234 KWD in total"
    )


def test_payment_order_is_read_from_inside_an_xml_envelope():
    inside = order(payer() + payment() + payment("B"), head=totals("2", "200")).decode()
    inside = inside.replace("<Cdtr><Nm>Firm</Nm></Cdtr>", "")
    preview = build_preview(
        f"<Envelope><AppHdr><Fr>A</Fr></AppHdr>{inside}</Envelope>".encode()
    )
    assert [line.get("To") for line in table(preview.parts[0])] == [None, "B"]
    assert warnings_of(preview) == []


@pytest.mark.parametrize(
    "change",
    [
        lambda text: text.replace("</Document>", ""),
        lambda text: f"<!DOCTYPE a [<!ENTITY b 'c'>]>{text}",
        lambda text: text.replace("CstmrCdtTrfInitn", "Other"),
    ],
    ids=["cut off", "entities", "another place"],
)
def test_unreadable_payment_order_raises_warning(change):
    warnings = warnings_of(build_preview(change(order(payer() + payment()).decode()).encode()))
    assert warnings[-1].startswith("Payees and totals were not checked")
