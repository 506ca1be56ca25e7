# SPDX-License-Identifier: Apache-2.0
"""Tests for the variants of ISO 20022 payment orders."""

import re
from decimal import Decimal

import pytest

from approver_gui.payloads.readers import build_preview
from tests.payloads.real_life import payer, payment, totals


def content(*transfers: str, total: str = "200.00") -> str:
    transfers = transfers or (payment("Acme"), payment("Bolt"))
    head = totals(len(transfers), total)
    return f"<GrpHdr>{head}</GrpHdr><PmtInf>{payer()}{''.join(transfers)}</PmtInf>"


def version_2(inside: str) -> str:
    return f"<Document><pain.001.001.02>{inside}</pain.001.001.02></Document>"


def cbi(inside: str) -> str:
    namespace = "urn:CBI:xsd:CBIPaymentRequest.00.04.00"
    return f'<CBIPaymentRequest xmlns="{namespace}">{inside}</CBIPaymentRequest>'


def cbi_body(*orders: str, more: str = "") -> str:
    envelopes = "".join(
        "<CBIEnvelPaymentRequest><CBIPaymentRequest>"
        + re.sub("<(/?)", r"<\1P:", inside)
        + "</CBIPaymentRequest></CBIEnvelPaymentRequest>"
        for inside in orders
    )
    return (
        '<CBIBdyPaymentRequest xmlns="urn:CBI:xsd:CBIBdyPaymentRequest.00.04.01"'
        ' xmlns:P="urn:CBI:xsd:CBIPaymentRequest.00.04.01">'
        f"<PhyMsgInf><NbOfLogMsg>{len(orders)}</NbOfLogMsg></PhyMsgInf>"
        f"{envelopes}{more}</CBIBdyPaymentRequest>"
    )


@pytest.mark.parametrize("wrap", [version_2, cbi, cbi_body])
def test_order_variant_is_read_and_its_totals_are_checked(wrap):
    preview = build_preview(wrap(content()).encode())
    assert (str(preview.summary), preview.doubts) == ("2 payments, 200.00 EUR in total", ())
    (warning,) = build_preview(wrap(content(total="20.00")).encode()).doubts
    assert "Control sum mismatch" in str(warning)


def test_cbi_body_may_have_several_orders_but_no_other_content():
    orders = content(), content(payment("Cole"), total="100")
    preview = build_preview(cbi_body(*orders).encode())
    assert (len(preview.comparable_facts.payments), preview.doubts) == (3, ())
    (warning,) = build_preview(cbi_body(*orders, more="<Pay>5</Pay>").encode()).doubts
    assert "embedded in another document" in str(warning)


@pytest.mark.parametrize("path", ["<BBAN>{}</BBAN>", "<PrtryAcct><Id>{}</Id></PrtryAcct>"])
def test_domestic_account_of_version_2_is_read_with_its_bank(path):
    bank = "<ClrSysMmbId><Id>GBDSC200000</Id></ClrSysMmbId>"
    agent = f"<CdtrAgt><FinInstnId>{bank}</FinInstnId></CdtrAgt>"
    transfer = payment(account=path.format("55779911"), more=agent)
    preview = build_preview(version_2(content(transfer, total="100")).encode())
    assert [payee.whole for payee in preview.comparable_facts.payees] == [
        "55779911 GBDSC200000"
    ]
    both = payment(account=path.format("55779911") + "<UPIC>12345678</UPIC>")
    (warning,) = build_preview(version_2(content(both, total="100")).encode()).doubts
    assert "Duplicate fields" in str(warning)


@pytest.mark.parametrize("text", [".50", "+.5", "12.", "+0012.500", " 7 "])
def test_every_form_of_a_decimal_is_an_amount(text):
    transfer = payment(amount=f'<InstdAmt Ccy="EUR">{text}</InstdAmt>')
    preview = build_preview(cbi(content(transfer, total=text)).encode())
    assert (preview.comparable_facts.payments[0].amount, preview.doubts) == (Decimal(text), ())
