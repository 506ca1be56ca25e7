# SPDX-License-Identifier: Apache-2.0
"""Tests for the exact tables, payments and findings of an ISO 20022 preview."""

from decimal import Decimal

import pytest

from approver_gui.payloads.generic.xml_documents import read_xml
from approver_gui.payloads.payments.iso20022 import content_namespace
from approver_gui.payloads.preview import Payee, Payment
from tests.cases import cases
from tests.payloads.payments.preview_text import (
    check_text,
    marks_of,
    row_text,
    table_text,
    texts,
)
from tests.payloads.real_life import OTHER_IBAN, OWN_IBAN

MISTYPED = "DE89370400440532013001"
MATCHING = ("totals", "PASSED", "Any totals stated in the file match the payments.")
EMBEDDED = (
    "The payment order is embedded in another document. A bank may read the outer document"
    " instead."
)
DUPLICATE = "Duplicate fields, which programs may read in different ways: {}.".format


def xml(path, *content):
    """Return nested elements around some content. A step can include attributes."""
    text = "".join(content)
    for step in reversed(path.split("/")):
        text = f"<{step}>{text}</{step.split()[0]}>"
    return text


def money(text="5", currency="EUR", path="Amt/InstdAmt"):
    return xml(f'{path} Ccy="{currency}"', text)


def transfer(*content, amount=None):
    return xml("CdtTrfTxInf", money() if amount is None else amount, *content)


def debit(*content):
    return xml("DrctDbtTxInf", money(path="InstdAmt"), *content)


def block(*content):
    return xml("PmtInf", *content)


def transfers(*content):
    return read_xml(xml("Document/CstmrCdtTrfInitn", *content))


def debits(*content):
    return read_xml(xml("Document/CstmrDrctDbtInitn", *content))


def party(role, name, iban):
    return xml(f"{role}/Nm", name) + xml(f"{role}Acct/Id/IBAN", iban)


def stated(count, total):
    return xml("NbOfTxs", count) + xml("CtrlSum", total)


def two_blocks():
    header = (
        xml("MsgId", "M1"),
        xml("CreDtTm", "2026-03-13T09:00:00"),
        xml("InitgPty/Nm", "Treasury"),
    )
    acme = party("Cdtr", "Acme", OTHER_IBAN)
    return transfers(
        xml("GrpHdr", *header, stated("3", "1246.5"), xml("Authstn/Cd", "AUTH")),
        block(
            xml("PmtMtd", "TRF") + xml("ReqdExctnDt/Dt", "2026-03-16") + xml("ChrgBr", "SLEV"),
            party("Dbtr", "Rowan", OWN_IBAN) + stated("2", "1239.50"),
            transfer(
                acme + xml("UltmtCdtr/Nm", "Acme Group") + xml("RmtInf/Ustrd", "Invoice 7"),
                xml("InstrForCdtrAgt/InstrInf", "Call first") + xml("ChrgBr", "DEBT"),
                xml("PmtId/EndToEndId", "E1"),
                amount=money("1234.5"),
            ),
            transfer(acme),
        ),
        block(
            xml("PmtMtd", "CHK") + xml("ReqdExctnDt", "2026-03-17"),
            xml("Dbtr/Nm", "Larch") + xml("DbtrAcct/Id/Othr/Id", "4001") + stated("1", "7"),
            transfer(
                xml("CdtrAcct/Id/Othr/Id", "77"),
                xml("CdtrAgt/FinInstnId/BIC", "NWBKGB2L"),
                amount=money("7", "GBP"),
            ),
        ),
    )


def test_preview_of_transfers_lists_payments_blocks_and_the_header():
    preview = two_blocks()
    assert texts([preview.kind, preview.summary]) == [
        "payments (ISO 20022 pain.001)",
        "3 payments, 1,239.50 EUR + 7.00 GBP in total",
    ]
    assert [(str(part.title), part.whole_columns) for part in preview.parts] == [
        *(("Payments", 3), ("Payer", 2), ("Order details", 0), ("Other fields", 0))
    ]
    payments, blocks, header, others = preview.parts
    assert table_text(payments) == [
        "To|Account|Ultimate creditor|Amount|Remittance information|Instructions for the bank"
        "|Charges paid by",
        f"Acme|{OTHER_IBAN}|Acme Group|1,234.50 EUR|Invoice 7|Call first|the payer",
        f"Acme|{OTHER_IBAN}||5.00 EUR|||",
        "|77 at NWBKGB2L||7.00 GBP|||",
    ]
    assert payments.other_fields == ((("PmtId/EndToEndId", "E1"),), (), ())
    assert table_text(blocks) == [
        "Payer's account|Payer|Execution date|Payments|Sum|Method|Charges paid by",
        f"{OWN_IBAN}|Rowan|2026-03-16|2|1,239.50 EUR|transfer|as agreed between the banks",
        "4001|Larch|2026-03-17|1|7.00 GBP|cheque|",
    ]
    assert row_text(header) == {
        "Order created": "2026-03-13T09:00:00",
        "Initiating party": "Treasury",
        "Message ID": "M1",
        "Stated number of payments": "3",
        "Control sum": "1246.5",
    }
    assert row_text(others) == {"Document/CstmrCdtTrfInitn/GrpHdr/Authstn/Cd": "AUTH"}
    assert (check_text(preview.checks), preview.doubts) == ([MATCHING], ())
    assert (preview.looks_like_payments, preview.has_unread_payments) == (True, False)


def test_facts_for_the_history_describe_every_transfer():
    preview = two_blocks()
    comparable_facts, acme, unnamed = (
        preview.comparable_facts,
        Payee("Acme", OTHER_IBAN),
        Payee("", "77", "NWBKGB2L"),
    )
    ultimate = (("UltmtCdtr/Nm", "Acme Group"),)
    cheque = (("CdtrAgt/FinInstnId/BIC", "NWBKGB2L"), ("PmtMtd", "CHK"))
    assert (
        comparable_facts.payments
        == preview.parts[0].payments
        == (
            Payment(
                1,
                acme,
                Decimal("1234.5"),
                "EUR",
                "Invoice 7",
                OWN_IBAN,
                ultimate,
                due="2026-03-16",
            ),
            Payment(2, acme, Decimal(5), "EUR", "", OWN_IBAN, due="2026-03-16"),
            Payment(3, unnamed, Decimal(7), "GBP", "", "4001", cheque, due="2026-03-17"),
        )
    )
    assert (comparable_facts.kind, comparable_facts.payees) == ("pain.001", (acme, unnamed))
    assert comparable_facts.facts == (
        *(("payments", "3"), ("sum:EUR", "1,239.50"), ("sum:GBP", "7.00")),
        *(("who pays", "Rowan, Larch"), ("from account", f"{OWN_IBAN}, 4001")),
    )
    assert [(it.name, it.value, str(it.place)) for it in comparable_facts.items] == [
        ("Acme", OTHER_IBAN, "account of Acme"),
        ("", "77 NWBKGB2L", "account of -"),
    ]


def test_direct_debit_exchanges_the_roles_of_the_parties():
    preview = debits(
        block(
            xml("PmtMtd", "DD")
            + xml("ReqdColltnDt", "2026-03-16")
            + party("Cdtr", "Club", OWN_IBAN),
            debit(party("Dbtr", "Ann", OTHER_IBAN), xml("UltmtDbtr/Nm", "Bob")),
        )
    )
    assert str(preview.kind) == "direct debits (ISO 20022 pain.008)"
    assert {str(part.title): table_text(part) for part in preview.parts[:2]} == {
        "Direct debits": [
            "From|Account|Ultimate debtor|Amount",
            f"Ann|{OTHER_IBAN}|Bob|5.00 EUR",
        ],
        "Creditor": [
            "Creditor's account|Creditor|Execution date|Payments|Sum|Method",
            f"{OWN_IBAN}|Club|2026-03-16|1|5.00 EUR|direct debit",
        ],
    }
    (payment,) = preview.comparable_facts.payments
    assert (preview.comparable_facts.kind, payment.is_debit, preview.doubts) == (
        "pain.008",
        True,
        (),
    )


def test_essential_columns_are_shown_even_if_empty():
    preview = transfers(block(transfer(amount="<Amt/>")), block(xml("Dbtr/Nm", "")))
    assert table_text(preview.parts[0]) == ["To|Account|Amount", "||"]
    assert preview.parts[0].whole_columns == 2
    assert table_text(preview.parts[1]) == [
        *("Payer's account|Payer|Execution date|Payments|Sum", "|||1|-", "|||0|-")
    ]
    assert preview.comparable_facts.facts == (("payments", "1"),)


def test_block_without_an_owner_adds_nothing_to_the_facts():
    preview = transfers(block(transfer()), block(xml("Dbtr/Nm", "Rowan"), transfer()))
    assert dict(preview.comparable_facts.facts)["who pays"] == "Rowan"


@pytest.mark.parametrize(
    ("path", "is_debit"),
    [
        ("Document/pain.001.001.02", False),
        ("CBIPaymentRequest", False),
        ("CBICrossBorderPaymentRequestLogMsg", False),
        ("Document/pain.008.001.01", True),
        ("CBISDDReqLogMsg", True),
    ],
)
def test_name_of_the_order_decides_between_transfers_and_debits(path, is_debit):
    preview = read_xml(xml(path, block(debit() if is_debit else transfer())))
    assert ([it.is_debit for it in preview.comparable_facts.payments], preview.doubts) == (
        [is_debit],
        (),
    )


def test_order_without_payments_is_an_ordinary_document():
    assert str(transfers(block(xml("PmtMtd", "TRF"))).kind) == "XML: Document"


# --- The fields of a payment ---


def one_transfer(*content, amount=None):
    """Return a transfer's payment and its cells by heading."""
    table = transfers(block(transfer(*content, amount=amount))).parts[0]
    return table.payments[0], dict(
        zip(texts(table.columns), texts(table.lines[0]), strict=True)
    )


@pytest.mark.parametrize("path", ["IBAN", "Othr/Id", "BBAN", "UPIC", "PrtryAcct/Id"])
def test_every_kind_of_account_is_read(path):
    preview = transfers(
        block(xml(f"DbtrAcct/Id/{path}", "4001"), transfer(xml(f"CdtrAcct/Id/{path}", "77")))
    )
    (payment,) = preview.comparable_facts.payments
    assert (payment.own_account, payment.payee.account) == ("4001", "77")


@pytest.mark.parametrize(
    "path",
    [
        *("BICFI", "BIC", "ClrSysMmbId/MmbId", "Nm", "ClrSysMmbId/Id", "ClrSysMmbId/Prtry"),
        *("PrtryId/Id", "NmAndAdr/Nm", "CmbndId/BIC", "CmbndId/ClrSysMmbId/Id"),
        *("CmbndId/ClrSysMmbId/Prtry", "CmbndId/PrtryId/Id", "CmbndId/Nm"),
    ],
)
def test_bank_is_part_of_an_account_unless_that_is_an_iban(path):
    bank = xml(f"CdtrAgt/FinInstnId/{path}", "B1")
    assert one_transfer(xml("CdtrAcct/Id/BBAN", "77"), bank)[0].payee.whole == "77 B1"
    assert one_transfer(xml("CdtrAcct/Id/IBAN", OTHER_IBAN), bank)[0].payee.whole == OTHER_IBAN


@pytest.mark.parametrize(
    ("account", "bank", "cell", "route"),
    [
        ("", "", "alias a@b.example", "a@b.example"),
        ("77", "", "77 (alias a@b.example)", "a@b.example"),
        ("77", "B1", "77 at B1 (alias a@b.example)", "B1 a@b.example"),
    ],
)
def test_alias_is_shown_with_the_account(account, bank, cell, route):
    payment, cells = one_transfer(
        xml("CdtrAcct", xml("Id/BBAN", account), xml("Prxy/Id", "a@b.example")),
        xml("CdtrAgt/FinInstnId/Nm", bank),
    )
    assert (payment.payee, cells["Account"]) == (Payee("", account, route), cell)


@cases(
    ("element", "amount", "currency", "cell"),
    {
        "zero": (money("0"), 0, "EUR", "0.00 EUR"),
        "negative": (money("-0.01"), None, "EUR", "-0.01 EUR"),
        "not a number": (money("1,50"), None, "EUR", "1,50 EUR"),
        "no currency": (xml("Amt/InstdAmt", "5"), 5, "?", "5.00"),
        "equivalent": (
            xml("Amt/EqvtAmt", money(path="Amt"), xml("CcyOfTrf", "USD")),
            *(5, "EUR", "5.00 EUR, paid out in USD"),
        ),
    },
)
def test_amount_is_read_unless_negative_or_malformed(element, amount, currency, cell):
    payment, cells = one_transfer(amount=element)
    assert (payment.amount, payment.currency, cells["Amount"]) == (amount, currency, cell)


@pytest.mark.parametrize(
    ("path", "value", "heading", "cell"),
    [
        ("UltmtCdtr/Id/OrgId/Othr/Id", "G1", "Ultimate creditor", "G1"),
        ("RmtInf/Strd/CdtrRefInf/Ref", "RF18", "Remittance information", "RF18"),
        ("InstrForCdtrAgt/Cd", "HOLD", "Instructions for the bank", "HOLD"),
        ("ChrgBr", "CRED", "Charges paid by", "the payee"),
        ("ChrgBr", "SHAR", "Charges paid by", "shared by both parties"),
        ("ChrgBr", "OUR", "Charges paid by", "OUR"),
    ],
)
def test_optional_field_adds_its_column(path, value, heading, cell):
    _, cells = one_transfer(xml(path, value))
    assert cells == {"To": "", "Account": "", "Amount": "5.00 EUR", heading: cell}


def test_unknown_codes_of_a_block_are_shown_as_stated():
    fields = (
        xml("PmtMtd", "TRA"),
        xml("ChrgBr", "OUR"),
        xml("ReqdExctnDt/DtTm", "2026-03-16T09"),
    )
    assert table_text(transfers(block(*fields, transfer())).parts[1])[1] == (
        "||2026-03-16T09|1|5.00 EUR|TRA|OUR"
    )


@pytest.mark.parametrize(
    "path",
    [
        *("CdtrAgt/BrnchId/Id", "CdtrAcct/Prxy/Tp/Cd", "UltmtCdtr/Nm", "UltmtCdtr/Id/PrvtId"),
        *("IntrmyAgt1/FinInstnId/BIC", "ChqInstr/DlvrTo/Nm", "InstrForCdtrAgt/Cd"),
        "Amt/EqvtAmt/CcyOfTrf",
    ],
)
def test_field_that_directs_the_money_is_kept_for_the_history(path):
    payment, _ = one_transfer(xml(path, "A"), xml("Purp/Cd", "SALA"), amount="")
    assert payment.routing == ((path, "A"),)


def test_reference_joins_the_remittance_texts_and_document_numbers():
    document = xml("RfrdDocInf", xml("Nb", "N3"), xml("RltdDt", "2026-03-01"))
    structured = xml("Strd", document, xml("CdtrRefInf/Ref", "R4"))
    remittance = xml("RmtInf", xml("Ustrd", "U1"), xml("Ustrd", "U2"), structured)
    assert one_transfer(remittance, xml("Tax/Ref", "T5"))[0].reference == "U1 U2 N3 R4"


# --- Checks ---


def test_wrong_totals_are_reported_for_each_block_and_the_order():
    preview = transfers(
        xml("GrpHdr", stated("4", "15.01")),
        block(stated("2", "5"), transfer()),
        block(stated("2", "ten"), transfer(), transfer(amount=money(currency="USD"))),
    )
    count = "Payment count mismatch: the file states {}, but contains {}.".format
    total = "Control sum mismatch: the file states {}, but the payments total {}.".format
    assert check_text(preview.checks) == [
        ("totals", "FAILED", f"Payment block 1: {count(2, 1)}"),
        ("totals", "FAILED", f"Payment block 2: {total('ten', '10.00')}"),
        ("totals", "FAILED", count(4, 3)),
        ("totals", "FAILED", total("15.01", "15.00")),
    ]


@pytest.mark.parametrize(("amount", "text"), [(money("-1"), "-1 EUR"), ("<Amt/>", "-")])
@pytest.mark.parametrize(("count", "outcomes"), [("3", []), ("4", ["FAILED"])])
def test_unreadable_amounts_prevent_the_check_of_the_sum(amount, text, count, outcomes):
    unreadable = transfer(amount=amount), transfer(amount=money("x"))
    *others, check = transfers(block(stated(count, "9"), transfer(), *unreadable)).checks
    message = (
        f"Totals were not checked: the amount of payment 2 is not a number or is"
        f" negative ({text})."
    )
    assert check_text([check]) == [("totals", "NOT_CHECKED", message)]
    assert marks_of(check.message) == [(2, "Amount unreadable"), (3, "Amount unreadable")]
    assert check.message.is_only_about_rows is False
    assert [other.outcome.name for other in others] == outcomes


SCHEMES = pytest.mark.parametrize(
    ("order", "transaction", "owner", "other", "noun"),
    [
        (transfers, transfer, "Dbtr", "Cdtr", "payment"),
        (debits, debit, "Cdtr", "Dbtr", "direct debit"),
    ],
)


@SCHEMES
def test_invalid_accounts_are_reported_with_their_place(order, transaction, owner, other, noun):
    checks = order(
        block(transaction(xml(f"{other}Acct/Id/Othr/Id", "DE123456789"))),
        block(
            party(owner, "Rowan", "4001"),
            transaction(xml(f"{other}/Nm", "Acme"), xml(f"{other}Acct/Id/Othr/Id", MISTYPED)),
            transaction(),
        ),
    ).checks[1:]
    assert check_text(checks) == [
        (
            "accounts",
            "FAILED",
            "The IBAN element in payment block 2 (Rowan) does not contain an IBAN: 4001.",
        ),
        (
            "accounts",
            "FAILED",
            f"The IBAN in {noun} 2 (Acme) has wrong check digits: {MISTYPED}.",
        ),
    ]
    assert [marks_of(check.message) for check in checks] == [[], [(2, "Invalid account")]]


@SCHEMES
def test_bank_notes_name_their_block_or_payment(order, transaction, owner, other, noun):
    def agent(role):
        return xml(f"{role}Agt/FinInstnId/ClrSysMmbId/Id", "USABA126")

    named = transaction(xml(f"{other}/Nm", "Acme"), agent(other))
    notes = order(
        block(agent(owner)), block(agent(owner), transaction(), named, transaction())
    ).bank_notes
    assert texts(notes) == [
        f"A bank may reject {place}. The US routing number 126 does not have nine digits."
        for place in ("payment block 2", f"{noun} 2 (Acme)")
    ]
    assert [*map(marks_of, notes)] == [[], [(2, "Bank may reject")]]


def repeated(path):
    """Return nested elements in which the last step occurs twice."""
    parent, _, name = path.rpartition("/")
    twice = xml(name, "1") * 2
    return xml(parent, twice) if parent else twice


@pytest.mark.parametrize(
    "path",
    [
        *("Amt", "Amt/InstdAmt", "Cdtr", "Cdtr/Nm", "CdtrAcct/Id", "CdtrAcct/Id/Othr/Id"),
        *("CdtrAcct/Prxy/Id", "CdtrAgt/FinInstnId/BIC", "UltmtCdtr/Nm"),
    ],
)
def test_repeated_field_of_a_payment_is_a_warning(path):
    assert texts(transfers(block(transfer(repeated(path), amount=""))).doubts) == [
        DUPLICATE(path)
    ]


def test_repeated_fields_of_headers_and_blocks_are_one_warning():
    paths = ("PmtMtd", "NbOfTxs", "CtrlSum", "Dbtr/Nm", "DbtrAcct/Id/IBAN", "ReqdExctnDt/Dt")
    preview = transfers(
        xml("GrpHdr", repeated("NbOfTxs"), repeated("CtrlSum")),
        block(*map(repeated, paths), transfer(repeated("RmtInf/Ustrd"))),
        block(transfer(repeated("UltmtCdtr/Id/OrgId/Othr"))),
    )
    assert texts(preview.doubts) == [
        DUPLICATE(", ".join(("GrpHdr/NbOfTxs", "GrpHdr/CtrlSum", *paths)))
    ]


def test_alternative_fields_that_occur_together_are_a_warning():
    both = xml("IBAN", OTHER_IBAN) + xml("BBAN", "77")
    amount = xml("Amt", money(path="InstdAmt"), money("9", path="EqvtAmt/Amt"))
    preview = transfers(
        block(xml("DbtrAcct/Id", both), transfer(xml("CdtrAcct/Id", both), amount=amount))
    )
    assert texts(preview.doubts) == [
        DUPLICATE(
            "DbtrAcct/Id/IBAN, DbtrAcct/Id/BBAN, CdtrAcct/Id/IBAN, CdtrAcct/Id/BBAN,"
            " Amt/InstdAmt, Amt/EqvtAmt/Amt"
        )
    ]
    assert preview.comparable_facts.payments[0].amount == 5


@pytest.mark.parametrize(
    ("content", "field"),
    [
        (xml('Cdtr xmlns="urn:other"/Nm', "Acme"), "Cdtr"),
        ("stray", "CdtTrfTxInf"),
        (xml('SplmtryData/Envlp/Note xmlns="urn:other"', "A"), None),
    ],
)
def test_other_namespace_or_stray_text_is_a_warning(content, field):
    message = (
        f"{field} is in a different namespace or contains stray text, so a bank may ignore it."
    )
    assert texts(transfers(block(transfer(content))).doubts) == ([message] if field else [])


@cases(
    ("content", "count"),
    {
        "outside a block": (transfer() * 2, 2),
        "debit among transfers": (block(debit()), 1),
        "wrapped": (block(xml("Extra", transfer())), 1),
        "inside a payment": (block(transfer(transfer())), 1),
    },
)
def test_misplaced_payments_are_counted_in_a_warning(content, count):
    preview = transfers(block(transfer()), content)
    assert texts(preview.doubts) == [
        "Payments that are in an unexpected part of the file and are not included in the"
        f" totals: {count}."
    ]
    assert str(preview.summary) == "a document in which some payments cannot be read"
    assert preview.has_unread_payments is True


ORDER = xml("CstmrCdtTrfInitn", block(transfer()))
DOCUMENT, APPLICATION_HEADER = xml("Document", ORDER), xml("AppHdr/Fr", "Rowan")
CBI_ORDER = xml(
    "CBIEnvelPaymentRequest/CBIPaymentRequest",
    xml("GrpHdr", stated("1", "5")),
    block(transfer()),
)


@cases(
    ("text", "is_embedded"),
    {
        "application header": (xml("Envelope", APPLICATION_HEADER, DOCUMENT), False),
        "no header": (xml('Envelope id="1"', DOCUMENT), True),
        "other content": (xml("Envelope", APPLICATION_HEADER, xml("Pay", "5"), DOCUMENT), True),
        "deeper": (xml("Envelope", APPLICATION_HEADER, xml("Body", DOCUMENT)), True),
        "no Document element": (ORDER, True),
        "two orders": (xml("Document", ORDER, ORDER), True),
        "CBI body": (
            xml("CBIBdyPaymentRequest", xml("PhyMsgInf/Nb", "2"), CBI_ORDER * 2),
            False,
        ),
        "CBI body with more": (xml("CBIBdyPaymentRequest", xml("Pay", "5"), CBI_ORDER), True),
    },
)
def test_order_must_be_the_only_content_of_its_document(text, is_embedded):
    preview = read_xml(text)
    assert texts(preview.doubts) == [EMBEDDED] * is_embedded
    assert check_text(preview.checks) == [MATCHING]


def test_transfers_and_debits_in_one_file_are_a_warning():
    preview = read_xml(xml("Document", ORDER, xml("CstmrDrctDbtInitn", block(debit()))))
    assert texts(preview.doubts) == [
        "The file contains both transfers and direct debits.",
        EMBEDDED,
    ]
    assert preview.comparable_facts.kind == "pain.001"


@pytest.mark.parametrize(
    ("name", "namespace", "expected"),
    [
        (
            "CBISDDReqLogMsg",
            "urn:CBI:xsd:CBIBdySDDReq.00.01.00",
            "urn:CBI:xsd:CBISDDReqLogMsg.00.01.00",
        ),
        ("PmtInf", "urn:CBI:xsd:CBIBdySDDReq.00.01.00", "urn:CBI:xsd:CBIBdySDDReq.00.01.00"),
        ("CBISDDReqLogMsg", "urn:other", "urn:other"),
    ],
)
def test_only_an_order_in_a_cbi_body_changes_the_namespace(name, namespace, expected):
    assert content_namespace(name, namespace) == expected
