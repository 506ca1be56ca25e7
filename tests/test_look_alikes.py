# SPDX-License-Identifier: Apache-2.0
"""Tests for detecting Unicode confusables without reporting ordinary text."""

import pytest

from approver_gui.text import (
    hidden_characters,
    in_latin,
    look_alikes,
    misleading,
    mixed_words,
    skeleton,
)

ORDINARY_TEXTS = {
    "Turkish": "I\u015f\u0131k Y\u0131lmaz \u0131l\u0131k",
    "Polish": "\u0141\u00f3d\u017a Wa\u0142\u0119sa",
    "Vietnamese": "Nguy\u1ec5n \u0110\u1ee9c Th\u1ecd",
    "Azerbaijani": "\u018fliyev Qaz\u0131b\u0259yli",
    "Icelandic": "\u00de\u00f3r\u00f0ur Al\u00feingi",
    "Maltese": "\u0126amrun G\u0127arg\u0127ur",
    "Ewe": "E\u028begb\u025b",
    "Greek": "\u039f\u03b4\u03cc\u03c2 \u0391\u03b8\u03b7\u03bd\u03ac\u03c2 5, Acme",
    "Russian": (
        "\u041e\u041e\u041e \u0420\u043e\u043c\u0430\u0448\u043a\u0430,"
        "IT-\u043e\u0442\u0434\u0435\u043b, 10\u044520"
    ),
    "Hebrew": "\u05e9\u05dc\u05d5\u05dd \u05d5Google",
    "Arabic": "\u0634\u0631\u0643\u0629 \u0627\u0644WiFi \u0661\u0665",
    "Japanese": (
        "\u682a\u5f0f\u4f1a\u793e\uff21\uff22\uff23 T\u30b7\u30e3\u30c4 \u65b0\uff38peria"
    ),
    "full width": "\uff21\uff22\uff23 Co.",
    "Chinese": "\u4e8c\u3007\u4e8c\u516d\u5e74A\u80a1",
    "Hindi": "\u092d\u093e\u0930\u0924 \u0967\u0966kg",
    "units": "5 \u00b5m, 3 \u03bcs, 10 k\u03a9, 2 m\u2113, \u03c3x, 500g\u212e",
    "products": "3\u00d74, 2\u00d7Pizza, L\u00d7B\u00d7H, width\u00d7height, cm\u00d7cm",
    "ligatures": "o\ufb03ce \ufb01nance \u0152uvre \u0132ssel",
    "signs": "\u2116 5, N\u00ba 3, 1\u00aa, M\u00aa, m\u00b2, Acme\u2122",
}


@pytest.mark.parametrize("text", ORDINARY_TEXTS.values(), ids=ORDINARY_TEXTS)
def test_ordinary_text_in_many_scripts_is_not_reported(text):
    assert misleading(f"Pay {text} today") == ()


@pytest.mark.parametrize(
    ("template", "exceptions"),
    [("Nord{}nd", ""), ("{}ordwind", "\u00d7"), ("Nordwin{}", "\u00d7")],
)
def test_every_look_alike_is_noticed_in_a_latin_word(template, exceptions):
    assert len(look_alikes()) > 1260
    missed = {sign for sign in look_alikes() if not mixed_words(f"Pay {template.format(sign)}")}
    assert missed == {"\u0131", "\u00fe", *exceptions}


def test_look_alike_name_is_normalised_to_the_name_that_it_imitates():
    assert in_latin("N\u1d0frdwind") == "Nordwind"
    assert skeleton("N\u1d0frd\U0001d5d0ind") == skeleton("Nordwind")


def test_skeleton_returns_stable_values_for_ordinary_names():
    assert skeleton("Nordwind Papier") == "nordwlndpapler"
    assert skeleton("\u0411\u043e\u0433\u0434\u0430\u043d") == "\u0431o\u0433\u0434a\u043d"


def test_look_alike_and_hidden_characters_are_found_at_the_end_of_a_long_text():
    text = "An ordinary line.\n" * 100_000
    assert mixed_words(f"{text}N\u1d0frdwind") == ("N\u1d0frdwind",)
    assert (hidden_characters(f"{text}\x1b"), hidden_characters(f"{text}\ufeff")) == (1, 1)
