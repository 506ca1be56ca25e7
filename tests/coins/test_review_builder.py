# SPDX-License-Identifier: Apache-2.0
"""The parts of a transaction's review that Bitcoin and Ethereum share."""

from dataclasses import replace
from decimal import Decimal

import pytest

from approver_gui.coins.networks import BTC, ETH, Asset, EthereumNetwork
from approver_gui.coins.review import ReviewBuilder, Transfer, address_ends
from approver_gui.payloads.preview import (
    AddressUse,
    ComparableFacts,
    Coverage,
    Payee,
    Payment,
    PreviewSection,
    TransactionFacts,
)
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.text import Sentence

ANNA, BELA, CEM = "0xAaaa00001111", "0xbbbb00002222", "0xcccc00003333"
KIND, DETAIL = Sentence("a kind"), Sentence("a detail")


def builder_with(*transfers):
    builder = ReviewBuilder(EthereumNetwork(1))
    builder.transfers += transfers
    return builder


def built(builder, digests=(b"\xab",), **amounts):
    return builder.build(KIND, digests, DETAIL, **amounts)


def texts(rows):
    return [tuple(map(str, row)) for row in rows]


def findings(review):
    return [(item.check_id, item.mark, str(item.words)) for item in review.findings]


@pytest.mark.parametrize(
    ("address", "ends"),
    [
        ("0xAbCd000x00EF12", "abcd ef12"),
        ("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", "w508 f3t4"),
        ("tb1pqqqqp399et2xygdj5xreqhjjvcmzhxw4aywxecjdzew6hylgvsesf3hn0c", "qqqq hn0c"),
        ("bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080", "w508 t080"),
        ("1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2", "bvbm nvn2"),
    ],
)
def test_address_ends_skip_the_prefix_of_its_form(address, ends):
    assert address_ends(address) == ends


def test_review_has_everything_that_the_reader_collected():
    transfers = (
        Transfer(ANNA, 150_000_000_000, BTC),
        Transfer(BELA, 0, ETH, (("memo", "rent"),)),
        Transfer(ANNA, 25_000_000, BTC),
        Transfer(CEM, 10**18, ETH),
    )
    builder, extra = builder_with(*transfers), PreviewSection(Sentence("Inputs"))
    builder.exempt.add(CEM)
    builder.named += ("0xdddd00004444", ANNA)
    builder.facts.append((Sentence("Nonce"), "7"))
    builder.sections.append(extra)
    review = built(builder, [b"\xab", b"\xcd"], fee=300, change=40)
    assert (review.digests, review.transfers) == ((b"\xab", b"\xcd"), transfers)
    assert (review.fee, review.change, review.findings) == (300, 40, ())

    preview = review.preview
    assert (preview.kind, preview.coverage) == (KIND, Coverage.COMPLETE)
    assert preview.looks_like_payments is True
    assert str(preview.summary) == "Pay 1,500.25 BTC, 1 ETH in 4 payments"
    assert preview.comparable_facts == ComparableFacts(
        "transaction", (("payments", "4"), ("sum:BTC", "1,500.25"), ("sum:ETH", "1"))
    )
    titles = [str(part.title) for part in preview.parts]
    assert titles == ["Payments", "Summary", "Inputs", "Digests"]
    table, summary, _extra, digests = preview.parts
    assert texts((table.columns, *table.lines)) == [
        ("Address", "Amount"),
        *((ANNA, "1,500 BTC"), (BELA, "0 ETH"), (ANNA, "0.25 BTC"), (CEM, "1 ETH")),
    ]
    assert (table.whole_columns, table.other_fields) == (2, ((), (("memo", "rent"),), (), ()))
    assert table.payments == (
        Payment(1, Payee("", ANNA), Decimal(1500), "BTC"),
        Payment(2, Payee("", BELA), Decimal(0), "ETH"),
        Payment(3, Payee("", ANNA), Decimal("0.25"), "BTC"),
        Payment(4, Payee("", CEM), Decimal(1), "ETH"),
    )
    assert texts(summary.rows) == [
        *(("Nonce", "7"), ("Network", "Ethereum")),
        ("Your approval allows", "2 signatures"),
    ]
    assert texts(digests.rows) == [("Signature 1", "ab"), ("Signature 2", "cd")]
    addresses = (
        AddressUse(ANNA, "aaaa 1111", (1, 3), is_paid=True),
        AddressUse(BELA, "bbbb 2222", (2,), is_paid=False),
        AddressUse("0xdddd00004444", "dddd 4444", (), is_paid=False),
    )
    assert preview.transaction == TransactionFacts("eip155:1", DETAIL, summary.rows, addresses)


def test_review_without_transfers_has_the_readers_headline_and_no_table():
    builder = builder_with()
    assert builder.headline is None
    builder.headline = Sentence("Add an owner")
    review = built(builder)
    assert str(review.preview.summary) == "Add an owner"
    assert [str(part.title) for part in review.preview.parts] == ["Summary", "Digests"]
    assert texts(review.preview.parts[0].rows)[-1] == ("Your approval allows", "one signature")
    assert (review.fee, review.fee_rate, review.change) == (None, None, 0)
    assert "preview" not in repr(review)


def test_single_transfer_is_named_in_the_headline():
    preview = built(builder_with(Transfer(ANNA, 1, BTC))).preview
    assert str(preview.summary) == "Pay 0.00000001 BTC to 0xAaaa 0000 1111"
    assert preview.parts[0].other_fields == ()


@pytest.mark.parametrize(("count", "total"), [(3, "5 A, 5 B, 5 C"), (4, "4 different assets")])
def test_headline_names_at_most_three_assets(count, total):
    builder = builder_with(*(Transfer(ANNA, 5, Asset(name, 0)) for name in "ABCD"[:count]))
    assert str(builder.summary()) == f"Pay {total} in {count} payments"


def test_other_fields_do_not_identify_a_transfer():
    plain, annotated = Transfer(ANNA, 1, BTC), Transfer(ANNA, 1, BTC, (("memo", "rent"),))
    assert (plain, repr(plain)) == (annotated, repr(annotated))


@pytest.mark.parametrize(
    ("familiar", "imitated"),
    [
        ([], {2: ANNA}),
        ([ANNA, "0xaaaa77771111"], {2: ANNA}),
        (["0xaaaa77771111"], {1: "0xaaaa77771111", 2: "0xaaaa77771111"}),
    ],
)
def test_look_alike_address_is_a_stop_that_marks_its_payment(familiar, imitated):
    paid = (ANNA, "0xaaaa99991111", BELA)
    builder = builder_with(*(Transfer(address, 1, ETH) for address in paid))
    builder.familiar += familiar
    review = built(builder)
    message = "The address {} begins and ends like {}, but it is a different address.".format
    assert findings(review) == [
        ("X13", "stop", message(paid[number - 1], other)) for number, other in imitated.items()
    ]
    marks = [
        (mark.number, str(mark.label)) for it in review.findings for mark in it.words.marks
    ]
    assert marks == [(number, "Look-alike address") for number in imitated]
    assert review.verdict is Verdict.STOP


def test_findings_after_the_fifth_of_a_kind_are_counted():
    many = [Finding("X7", Verdict.DOUBT, Sentence("Input {n}").format(n=n)) for n in range(7)]
    others = [
        replace(many[0], check_id="X8"),
        replace(many[0], verdict=Verdict.STOP),
        replace(many[0], words=Sentence("Fee")),
    ]
    builder = builder_with()
    builder.findings += (many[0], *others, replace(many[1], subject="second"), *many[2:])
    review = built(builder)
    assert findings(review) == [
        *(("X7", "doubt", f"Input {n}") for n in range(5)),
        ("X7", "doubt", "More findings like these: 2."),
        *(("X8", "doubt", "Input 0"), ("X7", "stop", "Input 0"), ("X7", "doubt", "Fee")),
    ]
    assert [*map(str, review.findings[5].words.members)] == ["Input 5", "Input 6"]
    assert review.findings[5].subject == ""
