# SPDX-License-Identifier: Apache-2.0
"""Token files that are not acceptable JSON, each with the expected reason."""

from approver_gui.signing.token_file import MAX_FILE_BYTES
from tests.builders import a_file, a_file_of, a_service_token, fields_of

SERVICE_FIELDS = fields_of(a_service_token(service="key-usage"))
BOM = b"\xef\xbb\xbf"
NOT_JSON = "the file is not JSON."
NO_OBJECT = "the file is JSON, but not a JSON object."
TOO_DEEP = "the JSON is nested deeper than the 8 levels allowed in a token file."
TOO_LONG = "a number in the file is too large."
TOO_PRECISE = "a number in the file is too large or too precise."
VALID_FILE = a_file()
SERVICE_FILE = a_file_of(SERVICE_FIELDS)


def nested_file(levels: int) -> bytes:
    """Return a token file in which an unknown field makes the JSON ``levels`` deep."""
    inside = b"[" * (levels - 1) + b"]" * (levels - 1)
    return a_file_of(SERVICE_FIELDS).replace(b"{", b'{"extra": ' + inside + b",", 1)


def file_with_number(digits: str) -> bytes:
    return a_file_of(SERVICE_FIELDS).replace(b"{", b'{"extra": ' + digits.encode() + b",", 1)


def padded_file(size: int) -> bytes:
    data = a_file_of(SERVICE_FIELDS)
    return data + b" " * (size - len(data))


MALFORMED_FILES = {
    "empty": (b"", NOT_JSON),
    "only blanks": (b" \r\n\t", NOT_JSON),
    "only a byte order mark": (BOM, NOT_JSON),
    "not UTF-8": (SERVICE_FILE.replace(b"key-usage", b"key\xffusage"), NOT_JSON),
    "overlong UTF-8": (SERVICE_FILE.replace(b"key-usage", b"key\xc0\xafusage"), NOT_JSON),
    "a surrogate in UTF-8": (
        SERVICE_FILE.replace(b"key-usage", b"key\xed\xa0\x80usage"),
        NOT_JSON,
    ),
    "half of UTF-16": (VALID_FILE.decode().encode("utf-16")[:-1], NOT_JSON),
    "trailing bytes": (VALID_FILE + b"}", NOT_JSON),
    "two tokens in a row": (VALID_FILE + VALID_FILE, NOT_JSON),
    "a trailing NUL": (VALID_FILE + b"\0", NOT_JSON),
    "a comment": (b"// mine\n" + VALID_FILE, NOT_JSON),
    "a comma too many": (VALID_FILE.replace(b"\n}", b",\n}"), NOT_JSON),
    "single quotes": (VALID_FILE.replace(b'"', b"'"), NOT_JSON),
    "a line end inside text": (VALID_FILE.replace(b'"user"', b'"us\ner"', 1), NOT_JSON),
    "a list": (b"[]", NO_OBJECT),
    "a text": (b'"token"', NO_OBJECT),
    "null": (b"null", NO_OBJECT),
    "a number": (b"2.0", NO_OBJECT),
    "NaN": (file_with_number("NaN"), "the file contains NaN, which is not valid JSON."),
    "Infinity": (
        file_with_number("-Infinity"),
        "the file contains -Infinity, which is not valid JSON.",
    ),
    "21 digits": (file_with_number("1" * 21), TOO_LONG),
    "100,000 digits": (file_with_number("1" * 100_000), TOO_LONG),
    "a float too large": (file_with_number("1e400"), TOO_PRECISE),
    "a float too small": (file_with_number("1e-400"), TOO_PRECISE),
    "a float too precise": (file_with_number("0.1234567890123456789"), TOO_PRECISE),
    "a float too long": (file_with_number("0." + "1" * 100_000), TOO_PRECISE),
    "an exponent beyond all": (file_with_number("0e99999999999999999999"), TOO_PRECISE),
    "9 levels": (nested_file(9), TOO_DEEP),
    "100,000 levels": (nested_file(100_000), TOO_DEEP),
    # Since Python 3.14, the parser reads about 6,500 levels for each MiB of the stack.
    "1,000,000 lists left open": (b"[" * 1_000_000, TOO_DEEP),
    "200,000 objects left open": (b'{"a":' * 200_000, TOO_DEEP),
    "one byte too large": (
        padded_file(MAX_FILE_BYTES + 1),
        "the file exceeds the 1 MiB limit for token files.",
    ),
    "unknown fields that grow": (
        file_with_number("[" + "1," * 300_000 + "1]"),
        "the file would exceed 1 MiB when Approver GUI saves it.",
    ),
}
