# SPDX-License-Identifier: Apache-2.0
"""Tests for escaping untrusted text and for translatable messages."""

import unicodedata
from datetime import UTC, datetime, timedelta, timezone

import pytest
from hypothesis import given
from hypothesis import strategies as st

from approver_gui.signing.messages import safe_text, say, utc

NOON = datetime(2026, 3, 14, 12, 0, 5, 999_999, tzinfo=UTC)


@pytest.mark.parametrize(
    ("untrusted", "shown"),
    [
        ("ASCII, \u00e4\u00f6, \u65e5\u672c", "ASCII, \u00e4\u00f6, \u65e5\u672c"),
        ("two\nlines\r\t", "two\\u{a}lines\\u{d}\\u{9}"),
        ("\x1b[31mred", "\\u{1b}[31mred"),
        ("gpj.\u202eexe", "gpj.\\u{202e}exe"),
        ("zero\u200bwidth\ufeff", "zero\\u{200b}width\\u{feff}"),
        ("a\u2028b\u2029c", "a\\u{2028}b\\u{2029}c"),
        ("half \ud800", "half \\u{d800}"),
        ("private \ue000, tag \U000e0041", "private \\u{e000}, tag \\u{e0041}"),
        ("nothing\0", "nothing\\u{0}"),
        ("ad\u3164min", "ad\\u{3164}min"),
        ("a\u2800\u00a0\u3000b c", "a\\u{2800}\\u{a0}\\u{3000}b c"),
        ("a\u034f\ufe0f\U000e0101", "a\\u{34f}\\u{fe0f}\\u{e0101}"),
        ("o\u0338 o\u20d2 o\u20dd", "o\\u{338} o\\u{20d2} o\\u{20dd}"),
        ("\u0301a 1\u0301", "\\u{301}a 1\\u{301}"),
        ("Zo\u0065\u0308 Nguye\u0302\u0303n", "Zo\u0065\u0308 Nguye\u0302\u0303n"),
        ("M\u00fcller, Lef\u00e8vre, Nguy\u1ec5n", "M\u00fcller, Lef\u00e8vre, Nguy\u1ec5n"),
        ("\u0939\u093f\u0928\u094d\u0926\u0940", "\u0939\u093f\u0928\u094d\u0926\u0940"),
        ("", ""),
    ],
)
def test_safe_text_escapes_deceptive_characters(untrusted, shown):
    assert safe_text(untrusted) == shown


@given(st.text(st.characters(), max_size=300))
def test_safe_text_is_one_line_of_plain_characters(untrusted):
    for character in safe_text(untrusted):
        assert unicodedata.category(character)[0] != "C"
        assert character == " " or unicodedata.category(character)[0] != "Z"
        assert unicodedata.combining(character) != 1
    assert safe_text(safe_text(untrusted, 5000), 5000) == safe_text(untrusted, 5000)


def test_safe_text_truncates_long_text_and_reports_omitted_length():
    assert safe_text("x" * 200) == "x" * 200
    assert safe_text("x" * 203) == "x" * 200 + "... (3 more characters)"
    assert safe_text("abcdef", limit=2) == "ab... (4 more characters)"


def test_nested_messages_are_translated_and_times_are_shown_in_utc():
    assert utc(NOON.astimezone(timezone(timedelta(hours=-9)))) == "2026-03-14T12:00:05Z"
    sentence = say("{reason}: {at}.").format(at=NOON, reason=say("not a file"))
    assert str(sentence) == "not a file: 2026-03-14T12:00:05Z."
    german = {"{reason}: {at}.": "{at}: {reason}.", "not a file": "keine Datei"}
    assert sentence.render(german.__getitem__) == "2026-03-14T12:00:05Z: keine Datei."


def test_message_values_are_escaped_and_not_expanded_as_placeholders():
    assert str(say("{a} and {b}.").format(a="{b}", b="\u202ex")) == "{b} and \\u{202e}x."
    assert say("{a}").format(a=1) == say("{a}").format(a=1)
    assert say("{a}").format(a=1) != say("{a}").format(a=2)
    assert say("{a}").format(a=1).format(a=2).render(str) == "2"
