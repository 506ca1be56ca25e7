# SPDX-License-Identifier: Apache-2.0
"""Tests for QR code series: ordering, separation and hand scanner input."""

import zlib
from random import Random

import pytest

from approver_gui.qr import parcel
from approver_gui.qr.series import (
    CodeError,
    CodePart,
    ReadCodes,
    TypedCodes,
    joined,
    read,
    split,
)

CONTENT = parcel.pack({"token.json": Random(1).randbytes(500)})


def collected(texts) -> ReadCodes:
    codes = ReadCodes()
    for text in texts:
        codes = codes.with_text(text)
    return codes


def test_small_content_is_one_qr_code_matching_specification():
    series = split(b"Hello, world!")
    assert series.texts == ("B$2B0100JBSWY3DPFQQHO33SNRSCC",)
    assert series.version == 2
    assert joined({0: read("B$HB010048656C6C6F")}) == b"Hello"


@pytest.mark.parametrize("largest", [6, 15, 20, 40])
def test_content_round_trips_with_qr_codes_in_any_order(dice, largest):
    for size in (1, 99, 2_000):
        content = dice.randbytes(size)
        series = split(content, largest)
        assert series.version <= largest
        texts = [*series.texts, series.texts[0]]
        dice.shuffle(texts)
        codes = collected(texts)
        assert codes.missing == ()
        assert joined(codes.parts) == content


def test_missing_qr_codes_are_listed():
    texts = split(CONTENT, 6).texts
    assert len(texts) > 3
    codes = collected(text for at, text in enumerate(texts) if at != 2)
    assert (codes.count, codes.missing) == (len(texts), (2,))
    assert codes.content(parcel.is_whole) is None


def test_qr_codes_from_two_series_are_never_mixed(dice):
    contents = [parcel.pack({"t": dice.randbytes(900)}) for _ in range(2)]
    first, other = (split(content, 10).texts for content in contents)
    assert len(first) == len(other) > 1
    assert first[0][:6] == other[0][:6]
    for _ in range(30):
        codes = collected(dice.choice(dice.choice((first, other))) for _ in range(8))
        assert codes.content(parcel.is_whole) in (None, *contents)
        for text in dice.sample(other, len(other)):
            codes = codes.with_text(text)
        assert codes.content(parcel.is_whole) == contents[1]


@pytest.mark.parametrize(
    "text",
    [
        *("", "B$", "https://example.org", "B$2B01", "B$2B0000AA", "B$2B0101AA", "B$2BZZ00AA"),
        *("B$HB0100ABC", "B$2B0100A1", "B$2B0100AB", "b$2b0100aaaa", "B$XB0100AA"),
    ],
)
def test_invalid_qr_text_raises_code_error(text):
    with pytest.raises(CodeError):
        read(text)


@pytest.mark.long
def test_decompression_bomb_is_rejected():
    packer = zlib.compressobj(9, zlib.DEFLATED, -10)
    bomb = packer.compress(bytes(20_000_000)) + packer.flush()
    with pytest.raises(CodeError):
        joined({0: CodePart(("Z", "B", 1), 0, bomb)})


@pytest.mark.parametrize("size", [0, 64 * 1024 + 1])
def test_split_rejects_empty_or_oversized_content(size):
    with pytest.raises(CodeError):
        split(bytes(size))


# --- hand scanners with other keyboard layouts ---

AMERICAN = {letter: (letter.lower(), letter) for letter in "ABCDEFGHIJKLMNOPQRSTUVWXYZ"} | {
    key: (key, sign) for key, sign in zip("1234567890", "!@#$%^&*()", strict=True)
}
GERMAN = AMERICAN | {"Y": ("z", "Z"), "Z": ("y", "Y"), "4": ("4", "$")}
FRENCH = (
    AMERICAN
    | {"Q": ("a", "A"), "A": ("q", "Q"), "W": ("z", "Z"), "Z": ("w", "W"), "M": (",", "?")}
    | {
        digit: (sign, digit)
        for digit, sign in zip("1234567890", "&\u00e9\"'(-\u00e8_\u00e7\u00e0", strict=True)
    }
)


def scanned(text: str, keyboard, *, caps: bool) -> str:
    typed = ""
    for sign in text:
        key = next(key for key, both in AMERICAN.items() if sign in both or sign == key)
        plain, shifted = keyboard[key]
        shift = sign == AMERICAN[key][1]
        typed += (plain, shifted)[shift != (caps and plain.isalpha())]
    return typed + "\n"


@pytest.mark.parametrize("caps", [False, True])
@pytest.mark.parametrize("keyboard", [AMERICAN, GERMAN, FRENCH], ids=["us", "de", "fr"])
def test_scanner_input_is_decoded_with_any_keyboard_layout(keyboard, caps):
    codes = TypedCodes()
    texts = split(CONTENT, 10).texts
    for text in reversed(texts):
        assert codes.content(parcel.is_whole) is None
        codes = codes.with_line(scanned(text, keyboard, caps=caps))
    assert codes.content(parcel.is_whole) == CONTENT
    assert codes.best.missing == ()
    assert codes.with_line("no code") == codes


@pytest.mark.parametrize("suffix", ["", "\t", "\r\n"])
@pytest.mark.parametrize(
    ("keyboard", "prefix"),
    [(AMERICAN, ""), (AMERICAN, "]Q1"), (GERMAN, "+Q1"), (FRENCH, ""), (FRENCH, "$A&")],
)
def test_scanner_prefix_and_suffix_are_ignored(keyboard, prefix, suffix):
    codes = [scanned(text, keyboard, caps=False).strip() for text in split(CONTENT, 10).texts]
    typed = "".join(prefix + code + suffix for code in codes)
    assert TypedCodes().with_line(typed).content(parcel.is_whole) == CONTENT


def test_long_content_uses_denser_qr_codes_to_limit_their_number(dice):
    series = split(dice.randbytes(60_000), 7)
    assert len(series.texts) <= 64
    assert series.version > 20
