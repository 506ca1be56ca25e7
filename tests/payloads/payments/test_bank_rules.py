# SPDX-License-Identifier: Apache-2.0
"""Tests for the notes about details that a bank may reject.

The routing numbers are published by their banks, and the Swiss numbers are the examples in the
Swiss Implementation Guidelines for the QR-bill.
"""

import json

import pytest

from approver_gui.payloads.preview import RowFinding
from approver_gui.payloads.readers import build_preview
from tests.payloads.payments.accounts import (
    BOFA_ROUTING,
    CHASE_ROUTING,
    QR_IBAN,
    QR_REFERENCE,
    SWISS_IBAN,
    TRANSMISSION_LINE,
    routed_csv,
    routed_payees,
)
from tests.payloads.payments.ach_files import ach_file, batch, entry
from tests.payloads.real_life import OTHER_IBAN, order, payer, payment

FREE_LINES = "<AdrLine>7 Mill Lane</AdrLine><AdrLine>Leeds</AdrLine>"
TOWN, COUNTRY = "<TwnNm>Leeds</TwnNm>", "<Ctry>GB</Ctry>"


def notes(data: bytes) -> list[str]:
    preview = build_preview(data)
    assert preview.comparable_facts.payees
    assert not preview.doubts
    return [*map(str, preview.bank_notes)]


def has_only(data: bytes, message: str | None) -> bool:
    return [bool(message and message in note) for note in notes(data)] == [True] * bool(message)


def routed_json(*numbers: str) -> bytes:
    rows = [
        {"name": f"Firm {at}", "routingNumber": it, "accountNumber": "77001234", "amount": 1.5}
        for at, it in enumerate(numbers)
    ]
    return json.dumps(rows).encode()


def agent(number: str, system: str = "USABA", name: str = "CdtrAgt") -> str:
    code = system and f"<ClrSysId><Cd>{system}</Cd></ClrSysId>"
    member = f"<ClrSysMmbId>{code}<MmbId>{number}</MmbId></ClrSysMmbId>"
    return f"<{name}><FinInstnId>{member}</FinInstnId></{name}>"


def routed_xml(*numbers: str, system: str = "USABA") -> bytes:
    account, amount = "<Othr><Id>77001234</Id></Othr>", '<InstdAmt Ccy="USD">10</InstdAmt>'
    lines = (
        payment(f"Firm {at}", account, amount, agent(it, system))
        for at, it in enumerate(numbers)
    )
    return order(payer() + "".join(lines))


def routed_xml_without_system(*numbers: str) -> bytes:
    return routed_xml(*numbers, system="")


@pytest.mark.parametrize(
    "build", [routed_csv, routed_payees, routed_json, routed_xml, routed_xml_without_system]
)
@pytest.mark.parametrize(
    ("number", "message"),
    [
        (CHASE_ROUTING, None),
        ("21000021", "21000021 is too short"),
        ("021000012", "021000012 has a wrong check digit"),
        ("1210003", "1210003 does not have nine digits"),
    ],
)
def test_invalid_routing_number_is_a_note(build, number, message):
    assert has_only(build(BOFA_ROUTING, number), message)


@pytest.mark.parametrize(
    "data",
    [
        routed_csv("60-16-13", "200000"),
        routed_csv("37040044", "12030000"),
        routed_csv("000112345", "000410202"),
        routed_csv("12345-003"),
        routed_csv("081530001", currency="CAD"),
        routed_csv("21000021", heading="BLZ"),
        routed_csv(CHASE_ROUTING, "NWBKGB2L", "601613", heading="ABA / Sort code / BIC"),
        routed_xml("044525593", system="RUCBC"),
        routed_xml("09000", system=""),
    ],
)
def test_bank_code_of_another_country_is_no_note(data):
    assert notes(data) == []


def test_routing_number_of_the_payer_is_checked():
    data = order(payer(more=agent("021000012", name="DbtrAgt")) + payment())
    assert has_only(data, "payment block 1. The US routing number 021000012")


def test_many_rows_give_one_note_that_marks_each_with_its_own_number():
    (note,) = build_preview(routed_csv(BOFA_ROUTING, *["21000021"] * 20, "26009593")).bank_notes
    assert "row 3 (Firm 1) and 20 more" in str(note)
    assert isinstance(note, RowFinding)
    assert [mark.number for mark in note.marks] == [*range(2, 23)]
    assert "26009593" in str(note.marks[-1].message)


def swiss_xml(account: str, reference: str) -> bytes:
    kind = "<Cd>SCOR</Cd>" if reference.startswith("RF") else "<Prtry>QRR</Prtry>"
    inner = f"<Tp><CdOrPrtry>{kind}</CdOrPrtry></Tp><Ref>{reference}</Ref>"
    more = reference and f"<RmtInf><Strd><CdtrRefInf>{inner}</CdtrRefInf></Strd></RmtInf>"
    return order(payer() + payment(account=f"<IBAN>{account}</IBAN>", more=more))


def swiss_csv(account: str, reference: str) -> bytes:
    grouped = f"{reference[:2]} {reference[2:7]} {reference[7:]}"
    return f"Name;IBAN;Betrag;QR-Referenz\nArve;{account};10.00;{grouped}\n".encode()


@pytest.mark.parametrize("build", [swiss_xml, swiss_csv])
@pytest.mark.parametrize(
    ("account", "reference", "message"),
    [
        (QR_IBAN, QR_REFERENCE, None),
        (SWISS_IBAN, "", None),
        (SWISS_IBAN, "RF18539007547034", None),
        (QR_IBAN, f"{QR_REFERENCE[:-1]}8", "wrong length or check digit"),
        (QR_IBAN, QR_REFERENCE[1:], "wrong length or check digit"),
        (QR_IBAN, "", "no QR reference"),
        (QR_IBAN, "RF18539007547034", "no QR reference"),
        (SWISS_IBAN, QR_REFERENCE, "not a QR-IBAN"),
    ],
)
def test_qr_iban_and_qr_reference_must_occur_together(build, account, reference, message):
    assert has_only(build(account, reference), message)


def test_list_without_references_may_contain_a_qr_iban():
    assert notes(f"Name;IBAN;Betrag\nArve;{QR_IBAN};10.00\n".encode()) == []


@pytest.mark.parametrize("party", ["Cdtr", "Dbtr"])
@pytest.mark.parametrize(
    ("address", "is_noted"),
    [(TOWN + COUNTRY + FREE_LINES, False), (FREE_LINES, True), (COUNTRY, True), (TOWN, True)],
)
def test_address_needs_town_and_country(party, address, is_noted):
    text = order(payer() + payment()).decode()
    data = text.replace(f"</{party}>", f"<PstlAdr>{address}</PstlAdr></{party}>").encode()
    assert has_only(data, "TwnNm" if is_noted else None)


def test_domestic_payment_may_have_an_address_in_free_lines():
    address = f"<PstlAdr>{FREE_LINES}</PstlAdr></Cdtr>".encode()
    assert notes(routed_xml(CHASE_ROUTING).replace(b"</Cdtr>", address)) == []


@pytest.mark.parametrize(
    ("amount", "currency", "is_noted"),
    [
        *(("10.1234", "EUR", True), ("10.5", "JPY", True), ("10.1234", "KWD", True)),
        *(("10.1200", "EUR", False), ("10.00", "JPY", False), ("1000.125", "KWD", False)),
        ("0.12345678", "BTC", False),
    ],
)
def test_amount_with_too_many_decimals_is_a_note(amount, currency, is_noted):
    for data in (
        order(payer() + payment(amount=f'<InstdAmt Ccy="{currency}">{amount}</InstdAmt>')),
        f"Name;IBAN;Amount;Currency\nAcme;{OTHER_IBAN};{amount};{currency}\n".encode(),
    ):
        assert has_only(data, f"more decimal places than {currency}" if is_noted else None)


@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_transmission_line_is_named_and_the_payments_are_read(end):
    plain = ach_file(batch(entry("ACME", 1000)))
    data = (TRANSMISSION_LINE.encode() + b"\n" + plain).replace(b"\n", end.encode())
    assert has_only(data, f"not a NACHA record: {TRANSMISSION_LINE}")
    assert (
        build_preview(data).comparable_facts.payments
        == build_preview(plain).comparable_facts.payments
    )


@pytest.mark.parametrize("lines", ["$$A\n$$B\n", f"{entry('MULE', 5)[0]}\n"])
def test_record_or_several_lines_before_a_nacha_file_are_a_warning(lines):
    preview = build_preview(lines.encode() + ach_file(batch(entry("ACME", 1000))))
    assert any("other lines precede the file header" in str(it) for it in preview.doubts)


def test_routing_numbers_are_noted_even_if_none_is_valid():
    assert len(notes(routed_csv("21000021", "021000022", "12345"))) == 3


@pytest.mark.parametrize("text", ["IBAN", "n/a"])
def test_placeholder_in_an_iban_column_is_a_note(text):
    data = f"Name;IBAN;Amount\nArve;{text};10.00\nBise;{SWISS_IBAN};5.00\n".encode()
    assert has_only(data, f"contains no account number: {text}")
