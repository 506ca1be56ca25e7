# SPDX-License-Identifier: Apache-2.0
"""Tests that hand-edited text, JSON and PEM is read, or rejected with a reason."""

import base64
import bz2
import codecs
import gzip
import json
import lzma
from datetime import UTC, datetime

import pytest

from approver_gui.parsing.json_text import LenientFields, parse_json
from approver_gui.parsing.pem import blocks
from approver_gui.parsing.text import ParseError, decode_text, moment
from approver_gui.text import say

TEXT = "gr\u00fcn = 1\nb = 2\n"
DECODER = json.JSONDecoder()
WRAPPED = LenientFields({"key"}, json.JSONDecoder(strict=False))
DATA = bytes(range(200))
BODY = base64.b64encode(DATA).decode()
LINES = "\n".join(BODY[at : at + 64] for at in range(0, len(BODY), 64))
PEM = f"-----BEGIN CERTIFICATE-----\n{LINES}\n-----END CERTIFICATE-----"


def value_of(text: str) -> object:
    return parse_json(text.encode(), DECODER)


@pytest.mark.parametrize(
    ("read", "saved", "cause"),
    [
        (decode_text, b"", "empty"),
        (decode_text, b" \r\n\0", "empty"),
        (decode_text, codecs.BOM_UTF8, "empty"),
        (decode_text, gzip.compress(b"x", mtime=0), "gzip"),
        (decode_text, bz2.compress(b"x"), "bzip2"),
        (decode_text, b"MZ\x90\0\3\0", "executable program"),
        (decode_text, lzma.compress(b"x"), "xz"),
        (decode_text, b"PK\x03\x04rest", "zip archive"),
        (decode_text, b"%PDF-1.7\n", "PDF"),
        (
            decode_text,
            b"a = 1\nb = '\xfc'\n",
            "line 2 contains a character that is not valid UTF-8",
        ),
        (decode_text, codecs.BOM_UTF16_LE + b"a\0b", "UTF-16 text in the file is damaged"),
        (decode_text, b"\x01\xff\0\0\xfe", "binary"),
        (value_of, '{"a": \u201cb\u201d}', "column 7: a word processor changed the quotes"),
        (value_of, "{\u201ea\u201c: 1}", "a word processor changed the quotes"),
        (value_of, "{'a': 1}", "single quotes"),
        (value_of, '{"a": 1\n"b": 2}', "a comma is missing before line 2"),
        (value_of, '{"a": 1,}', "an extra comma"),
        (value_of, '{"a": [1, 2,]}', "an extra comma"),
        (value_of, '{"a": 1', "truncated"),
        (value_of, '{"a": "x', "truncated"),
        (value_of, '{"a": 1} and', "more text after the closing brace"),
        (value_of, '{"a": 1}\n{"b": 2}', "line 2: a second JSON object"),
        (value_of, 'Hello,\n{"a": 1}', "other text before the opening brace"),
        (value_of, '{"a": 1 // no\n}', "comments are not allowed"),
        (value_of, "<!DOCTYPE html><p>", "a saved web page"),
        (value_of, "user\trole\na\tb", "a table"),
        (value_of, "-----BEGIN CERTIFICATE-----", "a PEM key or certificate"),
        (value_of, '{"a" 1}', r"not valid JSON \(line 1, column 6\)"),
        (blocks, PEM.rpartition("\n")[0], "END line is missing"),
        (blocks, PEM.partition("\n")[2], "block is incomplete"),
        (blocks, PEM.replace("END CERT", "END OTHER"), "do not match"),
        (blocks, PEM.replace(LINES, LINES[:-3]), "damaged or truncated"),
        (blocks, PEM.replace(LINES, ""), "empty"),
        (blocks, PEM.replace("-----", "\u2013\u2013\u2014"), "word processor"),
        # Restarting the search for line endings at each backslash would take minutes.
        (blocks, "-----BEGIN CERTIFICATE-----" + "\\" * 120_000, "truncated"),
    ],
)
def test_parse_error_names_its_cause(read, saved, cause):
    with pytest.raises(ParseError, match=cause):
        read(saved)


def test_next_step_returns_the_advice_of_the_parse_error_or_else_the_default():
    default = say("Ask again.")
    assert ParseError(say("gone")).next_step(default) == default
    assert str(ParseError(say("gone"), say("look there")).next_step(default)) == (
        "To fix this, look there."
    )


# --- Text ---


@pytest.mark.parametrize(
    "saved",
    [
        *(TEXT.encode(encoding) for encoding in ("utf-8", "utf-8-sig", "utf-16", "utf-32")),
        *(TEXT.encode(encoding) for encoding in ("utf-16-le", "utf-16-be")),
        codecs.BOM_UTF16_BE + TEXT.encode("utf-16-be"),
        TEXT.replace("\n", "\r\n").encode(),
        TEXT.replace("\n", "\r\n").encode("utf-16"),
        TEXT.replace("\n", "\r").encode(),
    ],
)
def test_decode_text_handles_all_encodings_and_line_endings(saved):
    assert decode_text(saved) == TEXT


def test_timestamp_accepts_any_utc_offset_and_requires_one():
    for text in (
        *("2026-03-01T14:05:00Z", "2026-03-01T14:05:00+00:00", "2026-03-01 16:05:00+02:00"),
        *("2026-03-01t09:35:00.000-0430", " 20260301T140500z\n"),
    ):
        assert moment(text) == datetime(2026, 3, 1, 14, 5, tzinfo=UTC)
    beyond = "9999-12-31T23:59:59-01:00"  # the last supported date
    for text in ("2026-03-01T14:05:00", "1.3.2026 14:05", "", "2026-03-01", beyond):
        with pytest.raises(ValueError, match=r"."):
            moment(text)


# --- JSON ---


def test_unicode_spaces_are_ignored_between_values_and_kept_in_strings():
    assert value_of('\u00a0{\u200b"a\u00a0b":\u202f"c\u00a0d"}\ufeff') == {
        "a\u00a0b": "c\u00a0d"
    }


def test_parse_error_does_not_quote_input():
    with pytest.raises(ParseError) as caught:
        value_of('{"password": "hunter2" "x": 1}')
    assert "hunter2" not in f"{caught.value.what}{caught.value.advice}"
    assert caught.value.__cause__ is None


def test_line_break_in_a_json_string_is_allowed_only_in_fields_that_may_be_wrapped():
    saved = b'{"name":\n"a", "key" : "b\n\tc"}'
    assert parse_json(saved, DECODER, WRAPPED) == {"name": "a", "key": "b\n\tc"}
    with pytest.raises(
        ParseError, match="line 2: a quote is missing, or a string contains a line break"
    ):
        parse_json(b'{"key": "a",\n"name": "b\nc"}', DECODER, WRAPPED)
    with pytest.raises(ParseError, match="line 1: a quote is missing"):
        parse_json(b'{"a": "key,\n"b": 1}', DECODER, WRAPPED)


# --- PEM ---


@pytest.mark.parametrize(
    "text",
    [
        PEM,
        f"Bag Attributes\n    friendlyName: me\n{PEM}\n\nBye",
        "\n".join(f"  {line}  " for line in PEM.split("\n")),
        "\n".join(f"> {line}" for line in PEM.split("\n")),
        PEM.replace("\n", "\n\n"),
        f"-----BEGIN CERTIFICATE-----\n{BODY}\n-----END CERTIFICATE-----",
        f"-----BEGIN CERTIFICATE-----{BODY}-----END CERTIFICATE-----",
        PEM.replace("\n", "\\n"),
        'KEY="' + PEM.replace("\n", "\\\\r\\\\n") + '\\\\n"',
    ],
)
def test_pem_block_is_normalised_to_openssl_format(text):
    (block,) = blocks(text)
    assert (block.label, block.der, block.text) == ("CERTIFICATE", DATA, PEM.encode())


def test_multiple_pem_blocks_are_split_and_encryption_headers_kept():
    headers = "-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00FF\n\n"
    text = PEM.replace("CERTIFICATE", "RSA PRIVATE KEY").replace("-----\n", headers, 1)
    key_block, other = blocks(f"{text}\n{PEM}")
    assert (key_block.has_headers, key_block.text) == (True, text.encode())
    assert not other.has_headers
    assert BODY[:20] not in repr(other)
    assert blocks("nothing here") == ()
