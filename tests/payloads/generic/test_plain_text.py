# SPDX-License-Identifier: Apache-2.0
"""Tests for previews of plain text and of content that no reader recognises."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from approver_gui.payloads.preview import MAX_DRAWN_BYTES, Coverage
from approver_gui.payloads.readers import build_large_preview, build_preview
from tests.cases import cases
from tests.payloads.real_life import OTHER_IBAN, OWN_IBAN, SUPPLIERS, payments

SCRIPT = "#!/bin/sh\nset -e\n\necho hello # greet\n"


@pytest.mark.long
@given(st.integers(0, len(SCRIPT) - 2), st.integers(0, 1), st.text(max_size=1))
def test_changing_any_character_changes_the_preview_or_causes_a_warning(at, removed, added):
    changed = SCRIPT[:at] + added + SCRIPT[at + removed :]
    before, after = build_preview(SCRIPT.encode()), build_preview(changed.encode())
    is_same_text = changed.replace("\r\n", "\n").removeprefix("\ufeff") == SCRIPT
    assert is_same_text or after.parts != before.parts or after.doubts


def test_long_text_is_shown_in_full_and_its_raw_text_is_kept():
    text = "".join(f"line {number}\r\n" for number in range(5000))
    preview = build_preview(text.encode("utf-16"))
    assert preview.parts[0].text.split("\n") == text.splitlines()
    assert (preview.coverage, preview.raw_text) == (Coverage.COMPLETE, text)


@cases(
    ("text", "warning"),
    {
        "lone CR": ("#!/bin/sh\necho hello\r# ; echo hidden\n", "Line 2 contains a carriage"),
        "only CRs": ("echo hello\r# ; echo hidden", "Line 1 contains a carriage"),
        "blanks": (f"echo hello{' ' * 300}&& reboot\n", "spaces or empty lines: && reboot"),
        "tabs": ("echo hello" + "\t" * 30 + "&& reboot\n", "spaces or empty lines: && reboot"),
        "empty lines": (
            "echo hello" + "\n \n" * 50 + "reboot\n",
            "spaces or empty lines: reboot",
        ),
        "payments as prose": (
            f"Please pay\nFirm {OWN_IBAN} 120.00\nand Other, Ltd {OTHER_IBAN} 900\n",
            "Payees and totals were not checked",
        ),
        "payments with a NUL": (
            f"Name,IBAN,Amount,Date,Reference,Cost centre,Approved by,Department\n"
            f"Firm\0,{OWN_IBAN},120.00\nOther,{OTHER_IBAN},900.00\n",
            "Payees and totals were not checked",
        ),
        "SWIFT": (":20:REF\n:32B:EUR900000,\n:59:/123\nMule\n", "Payees and totals were not"),
        "payments in unknown XML": (
            f"<Payments><To>{OWN_IBAN}</To><Sum>9</Sum></Payments>",
            "Payees and totals were not checked",
        ),
    },
)
def test_misleading_or_unchecked_text_raises_warning(text, warning):
    assert warning in "\n".join(map(str, build_preview(text.encode()).doubts))


@cases(
    "text",
    {
        "CRLF": "first\r\nsecond\r\n",
        "aligned columns": f"name{' ' * 60}value\n",
        "trailing blanks and empty lines": f"first{' ' * 300}\nsecond" + "\n" * 100,
        "starts like a Windows program": "MZ Holding agrees.\n",
        "starts like XML": "<3 to all\n",
    },
)
def test_ordinary_text_is_shown_completely_without_warnings(text):
    preview = build_preview(text.encode())
    assert (preview.doubts, preview.unchecked, preview.coverage) == ((), (), Coverage.COMPLETE)


def test_letter_with_an_iban_is_marked_as_not_checked_for_payments():
    preview = build_preview(f"Dear customer\nPlease pay 120.00 to {OWN_IBAN}.\n".encode())
    assert preview.doubts == ()
    assert [check.name for check in preview.unchecked] == ["payments"]


def test_malformed_xml_is_shown_as_text_with_the_reason():
    preview = build_preview(b"<a>\n<b></a>")
    (check,) = preview.unchecked
    assert (
        str(check.message) == "The content was not checked as XML: line 2 is not well-formed."
    )
    assert preview.parts[0].text == "<a>\n<b></a>"


def test_oversized_file_raises_warning_only_if_it_contains_payments():
    order = build_large_preview(payments(SUPPLIERS), MAX_DRAWN_BYTES + 1)
    assert order.coverage is Coverage.NONE
    assert "too large to be shown or checked in full (limit: 16 MiB)" in str(order.doubts[0])
    archive = build_large_preview(b"PK\3\4" + payments(SUPPLIERS), MAX_DRAWN_BYTES + 1)
    assert archive.doubts == ()
    assert [check.name for check in archive.unchecked] == ["size"]
