# SPDX-License-Identifier: Apache-2.0
"""Parse JSON that people have saved or edited, and explain any syntax error.

Non-standard spaces (no-break, zero-width) between values are treated as white space. Strings
are left unchanged. An error gives the line number and the likely cause, and never quotes the
file's content.

A JSON object in a saved email is extracted, whether it is attached or quoted in the text.
"""

import json
import re
from collections.abc import Container
from typing import NamedTuple

from approver_gui.parsing.mail import is_mail, out_of_mail
from approver_gui.parsing.text import (
    CURLY_QUOTES,
    ODD_BLANKS,
    ParseError,
    decode_text,
    is_web_page,
)
from approver_gui.text import Sentence, say

# These patterns are compiled on first use, because most files need none of them.
_STRING = r'(?s:"(?:[^"\\]+|\\.)*"?)'
_PARTS = rf"{_STRING}|[{ODD_BLANKS}]"
"""Matches each string as a whole, so that spaces are only replaced outside strings."""
_CONTROL = "[\0-\x1f]"
_QUOTE_MARKS = r"(?m)^[ \t]*(?:>[ \t]?)+"
_AFTER_A_VALUE = r'["\]}0-9el]\s*$'
_ASKED_FOR = say("choose the kind of file that is expected here")
_TYPED = say("replace them with straight double quotes, or get the original file again")


class LenientFields(NamedTuple):
    """The JSON fields that may contain line breaks or tabs, and a decoder for them."""

    fields: Container[str]
    decoder: json.JSONDecoder


def parse_json(
    untrusted: bytes, decoder: json.JSONDecoder, wrapped: LenientFields | None = None
) -> object:
    """Parse a file's single JSON value. The caller must limit its size and depth."""
    return _text_and_value(untrusted, decoder, wrapped, may_be_mail=True)[1]


def _text_and_value(
    untrusted: bytes,
    decoder: json.JSONDecoder,
    wrapped: LenientFields | None,
    *,
    may_be_mail: bool,
) -> tuple[str, object]:
    is_email = may_be_mail and is_mail(untrusted)
    text = decode_text(out_of_mail(untrusted) if is_email else untrusted)
    if not text.isascii():
        text = re.sub(_PARTS, lambda part: part[0] if part[0][0] == '"' else " ", text)
    try:
        return text, _decoded(text, decoder, wrapped)
    except ParseError:
        quoted = _quoted_object(text, is_letter=is_email) if may_be_mail else None
        if quoted is None:
            raise
    return quoted, _decoded(quoted, decoder, wrapped)


def _reject_duplicates(pairs: list[tuple[str, object]]) -> dict[str, object]:
    fields = dict(pairs)
    if len(fields) < len(pairs):
        raise ParseError(say("a field appears twice"))
    return fields


_STRICT = json.JSONDecoder(object_pairs_hook=_reject_duplicates)
_LENIENT = json.JSONDecoder(object_pairs_hook=_reject_duplicates, strict=False)
_TOO_DEEP = say("the JSON is nested too deeply")
_MAX_DEPTH = 8
"""The maximum nesting depth of a sheet, rejection or roster."""


def strict_json(
    untrusted: bytes,
    wrapped: Container[str] = (),
    *,
    may_be_mail: bool = True,
    max_depth: int = _MAX_DEPTH,
) -> object:
    """Parse a file's JSON value, rejecting duplicate fields and deep nesting."""
    lines = LenientFields(wrapped, _LENIENT) if wrapped else None
    try:
        _, value = _text_and_value(untrusted, _STRICT, lines, may_be_mail=may_be_mail)
    except RecursionError as error:
        raise ParseError(_TOO_DEEP) from error
    if not is_shallow(value, max_depth):  # even formatting an error about it could fail
        raise ParseError(_TOO_DEEP)
    return value


def plain_json(untrusted: bytes, wrapped: Container[str]) -> bytes:
    """Normalise a saved or emailed JSON file to plain UTF-8 for a strict parser."""
    lines = LenientFields(wrapped, json.JSONDecoder(strict=False))
    try:
        text, _ = _text_and_value(untrusted, json.JSONDecoder(), lines, may_be_mail=True)
    except RecursionError:
        raise ParseError(say("the file is nested too deeply")) from None
    return re.sub(_STRING, lambda match: re.sub(_CONTROL, "", match[0]), text).encode()


def _decoded(text: str, decoder: json.JSONDecoder, wrapped: LenientFields | None) -> object:
    try:
        return decoder.decode(text)
    except json.JSONDecodeError as error:
        if wrapped is None:
            raise _fault(error) from None
    except ParseError:
        raise
    except ValueError as error:  # Python's limit on integer digits
        raise ParseError(say("a number in the file is too large")) from error
    _require_lines(text, wrapped.fields)
    return _decoded(text, wrapped.decoder, None)


def _quoted_object(text: str, *, is_letter: bool) -> str | None:
    """Extract the JSON object from an email, removing any ``>`` quote marks.

    Returns None unless there is exactly one object.
    """
    plain, marks = re.subn(_QUOTE_MARKS, "", text)
    begins = re.search(r"(?m)^[ \t]*\{", plain)
    if not begins or not (marks or is_letter):
        return None
    depth = 0
    start = begins.end() - 1
    for part in re.finditer(rf"{_STRING}|[{{}}]", plain[start:]):
        depth += {"{": 1, "}": -1}.get(part[0], 0)
        if not depth:
            end = start + part.end()
            return None if re.search(r"(?m)^[ \t]*\{", plain[end:]) else plain[start:end]
    return plain[start:]


def is_shallow(value: object, levels: int) -> bool:
    if not isinstance(value, dict | list):
        return True
    inside = value.values() if isinstance(value, dict) else value
    return levels > 0 and all(is_shallow(item, levels - 1) for item in inside)


def _require_lines(text: str, wrapped: Container[str]) -> None:
    """Raise ParseError if a JSON string contains a control character.

    The values of the fields named in ``wrapped`` are exempt.
    """
    name = ""
    end = 0
    for match in re.finditer(_STRING, text):
        if re.search(_CONTROL, match[0]) and not (
            name in wrapped and text[end : match.start()].strip() == ":"
        ):
            problem = say("line {line}: a quote is missing, or a string contains a line break")
            raise ParseError(problem.format(line=text.count("\n", 0, match.start()) + 1))
        name = match[0][1:-1]
        end = match.end()


def _at(
    error: json.JSONDecodeError, what: Sentence, advice: Sentence | None = None
) -> ParseError:
    return ParseError(what.format(line=error.lineno, column=error.colno), advice)


def _fault(error: json.JSONDecodeError) -> ParseError:  # noqa: PLR0911 -- one return for each cause
    message = error.msg
    before = error.doc[: error.pos]
    here = error.doc[error.pos : error.pos + 1]
    if here and here in CURLY_QUOTES:
        problem = say("line {line}, column {column}: a word processor changed the quotes")
        return _at(error, problem, _TYPED)
    if not before.strip() and here not in "{[":
        return _explain_start(error)
    if message.startswith("Unterminated string") or not here:
        return _at(
            error, say("the file is truncated, or a closing quote or bracket is missing")
        )
    if message.startswith("Extra data") and here == "{":
        problem = say("line {line}: a second JSON object starts here")
        return _at(error, problem, say("save each object as a separate file"))
    if message.startswith("Extra data"):
        problem = say("line {line}: there is more text after the closing brace")
        return _at(error, problem, say("remove the text outside the braces"))
    if message.startswith(("Expecting ',' delimiter", "Expecting property")) and here in "/#":
        return _at(error, say("line {line}: comments are not allowed in JSON"))
    if message.startswith("Expecting ',' delimiter") and re.search(_AFTER_A_VALUE, before):
        return _at(error, say("a comma is missing before line {line}, column {column}"))
    if here == "'":
        problem = say(
            "line {line}, column {column}: single quotes are used instead of double quotes"
        )
        return _at(error, problem, _TYPED)
    if here in "]}" or message.startswith("Illegal trailing comma"):
        return _at(error, say("there is an extra comma before line {line}, column {column}"))
    return _at(error, _NO_JSON)


_NO_JSON = say("the file is not valid JSON (line {line}, column {column})")


def _explain_start(error: json.JSONDecodeError) -> ParseError:
    text = error.doc.strip()
    if is_web_page(text):
        problem = say("the file is a saved web page, not the download that the page links to")
        return ParseError(problem, say("download the file itself"))
    if text.startswith("-----BEGIN "):
        return ParseError(say("the file is a PEM key or certificate"), _ASKED_FOR)
    if "{" in text:
        problem = say("there is other text before the opening brace")
        return ParseError(problem, say("remove the text outside the braces"))
    if "\t" in text.split("\n", 1)[0]:
        problem = say("the file is a table, perhaps pasted from a web page or a spreadsheet")
        return ParseError(problem, say("get the original file"))
    return _at(error, _NO_JSON)
