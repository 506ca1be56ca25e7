# SPDX-License-Identifier: Apache-2.0
"""Tests that the windows use German number formats if the language is German.

Numbers in files, JSON and the journal do not depend on the language.
"""

from decimal import Decimal

from approver_gui.payloads.display import unescaped_text
from approver_gui.payloads.history.comparing import SALT_BYTES, differences, keep
from approver_gui.payloads.payments.payment_checks import format_sums
from approver_gui.payloads.readers import build_preview
from approver_gui.text import full_text, grouped, say
from approver_gui.translations import german


def in_german(template):
    return german().get(template, template)


def payment_file(amount):
    return f"Name;IBAN;Amount;Currency\nGruber;DE89370400440532013000;{amount};EUR\n".encode()


def test_totals_use_the_separators_of_the_language():
    totals = format_sums({"PLN": Decimal("1234567.5"), "EUR": Decimal("980.125")})
    assert totals == unescaped_text(totals) == "1,234,567.50 PLN + 980.125 EUR"
    for render in (unescaped_text, full_text):
        assert render(totals, in_german) == "1.234.567,50 PLN + 980,125 EUR"


def test_counts_in_messages_use_the_separators_of_the_language():
    message = say("{size} bytes").format(size=grouped(16_777_216))
    assert str(message) == "16,777,216 bytes"
    assert message.render(in_german) == "16.777.216 Bytes"


def test_text_quoted_from_a_file_keeps_its_separators():
    assert say("{size} bytes").format(size="1,500").render(in_german) == "1,500 Bytes"
    assert unescaped_text("1,500.00", in_german) == "1,500.00"


def test_payment_summary_shows_a_german_total():
    summary = build_preview(payment_file("5427.70")).summary
    assert "5,427.70 EUR" in str(summary)
    assert "5.427,70 EUR" in summary.render(in_german)


def test_current_and_earlier_totals_have_the_same_format():
    earlier = keep(
        build_preview(payment_file("1500.00")).comparable_facts, 1, b"a" * 32, bytes(SALT_BYTES)
    )
    changes = differences(
        build_preview(payment_file("2500.00")).comparable_facts, 1, b"b" * 32, earlier
    )
    shown = [[unescaped_text(x, in_german) for x in (c.now, c.before)] for c in changes]
    assert ["2.500,00 EUR", "1.500,00 EUR"] in shown
