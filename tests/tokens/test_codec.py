# SPDX-License-Identifier: Apache-2.0
"""Tests for reading edited token files and explaining JSON syntax errors."""

import json

import pytest

from approver_gui.errors import TokenFileError
from approver_gui.tokens.codec import parse
from tests.builders import a_file, a_service_token
from tests.signing.malformed_files import MALFORMED_FILES

BOM = b"\xef\xbb\xbf"
NEXT_STEPS = (
    "Ask the coordinator to send the file again",
    "Specify the token",
    "To fix this, ",
)


def refusal(data: bytes) -> str:
    with pytest.raises(TokenFileError) as caught:
        parse(data)
    assert str(caught.value.title) == "Invalid token file"
    assert str(caught.value.hint).startswith(NEXT_STEPS)
    return str(caught.value.detail)


EXPLAINED = {
    "only a byte order mark": "the file is empty.",
    "not UTF-8": "line 3 contains a character that is not valid UTF-8.",
    "two tokens in a row": "line 8: a second JSON object",
    "a trailing NUL": "line 8: there is more text after",
    "single quotes": "line 2, column 3: single",
    "a line end inside text": "line 3: a quote is missing, or a string contains a line break.",
}


@pytest.mark.parametrize("name", EXPLAINED)
def test_json_syntax_error_is_explained(name):
    data, _message = MALFORMED_FILES[name]
    assert refusal(data).startswith(f"Cannot read the file: {EXPLAINED[name]}")


def test_unterminated_string_of_escaped_quotes_is_rejected():
    assert refusal(b'"' + b'\\"' * 50_000).endswith("(line 1, column 1).")


@pytest.mark.parametrize(
    "data",
    [
        BOM + a_file().replace(b"\n", b"\r\n") + b" " * 1000,
        json.dumps(json.loads(a_file())).replace("user", "\\u0075ser").encode(),
    ],
    ids=["mark, line ends and blanks", "one line with an escape"],
)
def test_bom_line_endings_and_escapes_do_not_change_parsed_token(data):
    assert parse(data) == a_service_token()
