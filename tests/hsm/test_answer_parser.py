# SPDX-License-Identifier: Apache-2.0
"""Tests for parsing cloudhsm-cli responses and reporting invalid fields."""

import base64
import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.errors import UnexpectedAnswerError
from approver_gui.hsm import answer_parser
from approver_gui.hsm.answer_parser import MAX_DEPTH, AnswerText, starts_response
from approver_gui.hsm.answers import Key, KeyPage, LiveToken, User
from approver_gui.text import safe_text
from tests.hsm.requests_of_all_kinds import KEY_DATA, KEY_TOKENS, TOKEN, USER


def with_changes(fields, changed):
    """Return ``fields`` with changes applied. An ellipsis removes a field."""
    new = {**fields, **{name.replace("_", "-"): value for name, value in changed.items()}}
    return {name: value for name, value in new.items() if value is not ...}


def user(**changed) -> User:
    return answer_parser.users({"users": [with_changes(USER, changed)]})[0]


def token(fields=TOKEN, **changed) -> LiveToken:
    return answer_parser.tokens({"tokens": [with_changes(fields, changed)]})[0]


def key(**changed) -> Key:
    return answer_parser.key_page({"matched_keys": [with_changes(KEY_DATA, changed)]}).keys[0]


# --- Accepted formats ---


@pytest.mark.parametrize(
    ("read", "data", "value"),
    [
        (answer_parser.path, {"path": "/t/token.json", "more": 1}, "/t/token.json"),
        (answer_parser.path, {"filepath": "/t/token.json"}, "/t/token.json"),
        (answer_parser.message, "done", "done"),
        (answer_parser.message, {"message": "done", "more": []}, "done"),
        (
            answer_parser.quorum_values,
            {"user": 2, "quorum": {"value": 3, "more": 0}, "cluster": 1},
            (("user", 2), ("quorum", 3), ("cluster", 1)),
        ),
        *(
            (lambda spelled: user(locked=spelled).is_locked, *spelling)
            for spelling in (
                *(("false", False), ("true", True), (False, False), (True, True)),
                *(("inconsistent", None), (..., None)),
            )
        ),
        *(
            (lambda spelled: token(number_of_approvals=spelled).approvals, nothing, None)
            for nothing in (..., None, "inconsistent", {})
        ),
        *(
            (lambda spelled: token(KEY_TOKENS, minimum_token_count=spelled).count, *spelling)
            for spelling in (({"value": 2}, 2), (0, 0), (..., 1), ("inconsistent", 1))
        ),
    ],
)
def test_every_known_field_format_is_parsed(read, data, value):
    assert read(data) == value


@pytest.mark.parametrize(
    ("spelling", "quorum"),
    [
        ([], ()),
        (..., ()),
        ([{"strategy": "token-sign", "status": "disabled"}], ()),
        ([{"strategy": "token-sign", "status": "inconsistent"}], ("inconsistent",)),
        ("inconsistent", ("inconsistent",)),
        ([{"strategy": "a", "more": 1}, {"strategy": "b", "status": "enabled"}], ("a", "b")),
    ],
)
def test_only_enabled_mfa_and_quorum_strategies_of_a_user_are_reported(spelling, quorum):
    assert user(quorum=spelling).quorum == quorum
    assert user(mfa=spelling).has_mfa is (None if "inconsistent" in quorum else bool(quorum))


def test_missing_fields_are_unknown_and_extra_fields_are_ignored():
    assert user(more="unknown", cluster_coverage=...).coverage == "unknown"
    assert token(key_reference=None).key_reference is None
    label = '\u202e"aws-cloudhsm > \x1b[2J\ud800\n'
    short = key(key_info=..., attributes={"label": label})
    assert (short.label, short.key_class, short.coverage) == (label, "", "unknown")


@pytest.mark.parametrize(
    ("spelling", "is_extractable"),
    [(True, True), ("true", True), (False, False), ("false", False), ("x", None), ([], None)],
)
def test_extractable_is_parsed_only_for_private_keys(spelling, is_extractable):
    attributes = {**KEY_DATA["attributes"], "extractable": spelling}
    assert key(attributes=attributes).is_extractable is is_extractable
    assert key(attributes={**attributes, "class": "public-key"}).is_extractable is None


def test_inconsistent_quorum_values_make_key_inconsistent():
    read = key(key_info={"key-quorum-values": {"use-key-quorum-value": "inconsistent"}})
    assert (read.use_quorum, read.manage_quorum, read.coverage) == (0, 0, "inconsistent")


@pytest.mark.parametrize("name", ["next-token", "next_token"])
def test_key_page_parses_next_token_and_total(name):
    page = {"matched_keys": [], "total_key_count": 240, "returned_key_count": 0}
    assert answer_parser.key_page({**page, name: "100"}).next_token == "100"
    assert answer_parser.key_page({**page, name: None}) == KeyPage((), 240, None)
    assert answer_parser.key_page({"matched_keys": [KEY_DATA]}).total == 1


@given(st.binary(min_size=1))
def test_any_base64_signature_is_decoded(signature):
    data = {"key-reference": "0x1", "signature": base64.b64encode(signature).decode()}
    assert answer_parser.signature(data).signature == signature


# --- Invalid responses ---

OBJECT, LIST = "a JSON object was expected", "a list was expected"
TEXT, NUMBER = "text was expected", "a number was expected"
MANY, LONG = "there are too many entries", "the text is too long"
BOUNDS = "the number is out of range"
SIGNED = {"key-reference": "0x1"}


def keys(**changed):
    return {"matched_keys": [with_changes(KEY_DATA, changed)]}


@pytest.mark.parametrize(
    ("reader", "data", "field", "what"),
    [
        ("who", [], "", OBJECT),
        ("who", {"username": "a"}, ".role", TEXT),
        ("who", {"username": "a", "role": None}, ".role", TEXT),
        ("users", {}, ".users", LIST),
        ("users", {"users": [USER, "b"]}, ".users[1]", OBJECT),
        ("users", {"users": [USER] * 2049}, ".users", MANY),
        ("users", {"users": [{**USER, "quorum": "on"}]}, ".users[0].quorum", LIST),
        *(
            (
                "users",
                {"users": [{**USER, "locked": odd}]},
                ".users[0].locked",
                "true or false was expected",
            )
            for odd in ("maybe", 1, [])
        ),
        ("tokens", {"tokens": [TOKEN] * 4097}, ".tokens", MANY),
        (
            "tokens",
            {"tokens": [{**TOKEN, "key-reference": 8}]},
            ".tokens[0].key-reference",
            TEXT,
        ),
        ("tokens", {"tokens": [{**TOKEN, "minimum-token-count": "1"}]}, "token-count", NUMBER),
        ("quorum_values", {"user": True}, ".user", NUMBER),
        ("quorum_values", {"user": 1.0}, ".user", NUMBER),
        ("quorum_values", {"user": -1}, ".user", BOUNDS),
        ("quorum_values", {f"s{at}": 1 for at in range(65)}, "", MANY),
        ("quorum_values", {"a" * 4097: 1}, "", LONG),
        ("quorum_values", {"\x1b[2J": "x"}, ".\\u{1b}[2J", NUMBER),
        ("timeouts", {"generated": 2**63, "approved": 1}, ".generated", BOUNDS),
        ("timeouts", {"generated": 600}, ".approved", NUMBER),
        ("message", "a" * 4097, "", LONG),
        ("key_pair", {"public_key": KEY_DATA}, ".private_key", OBJECT),
        ("key_page", keys(key_reference=1), ".matched_keys[0].key-reference", TEXT),
        ("key_page", keys(attributes=[]), ".matched_keys[0].attributes", OBJECT),
        ("key_page", keys(attributes=dict.fromkeys(map(str, range(257)))), "attributes", MANY),
        (
            "key_page",
            keys(key_info={"key-owners": [{}]}),
            "key-info.key-owners[0].username",
            TEXT,
        ),
        ("key_page", {"matched_keys": [], "next-token": 100}, ".next-token", TEXT),
        (
            "signature",
            {**SIGNED, "signature": "a b"},
            ".signature",
            "the value is not valid base64",
        ),
        (
            "signature",
            {**SIGNED, "signature": "\u20ac"},
            ".signature",
            "the value is not valid base64",
        ),
        ("signature", {**SIGNED, "signature": ""}, ".signature", "the signature is empty"),
    ],
)
def test_error_for_an_invalid_response_names_the_field(reader, data, field, what):
    with pytest.raises(UnexpectedAnswerError) as caught:
        getattr(answer_parser, reader)(data)
    assert f"{field} of the cloudhsm-cli response: {what}" in str(caught.value.detail)
    assert str(caught.value.detail).startswith("Field data")
    assert str(caught.value.hint) == "Save the transcript and send it to support."


READERS = (
    "who message path hsms users tokens quorum_values timeouts key_pair key_page signature"
)
JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False) | st.text(),
    lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner),
    max_leaves=10,
)
NAMES = sorted(
    {
        *USER,
        *TOKEN,
        *KEY_TOKENS,
        *KEY_DATA,
        *KEY_DATA["key-info"],
        *KEY_DATA["attributes"],
        "value",
    }
)
NAMES += ["users", "tokens", "matched_keys", "hsms", "public_key", "private_key", "signature"]
LIKELY = st.recursive(
    JSON,
    lambda inner: (
        st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(NAMES), inner, max_size=6)
    ),
    max_leaves=20,
)


@pytest.mark.long
@given(LIKELY)
@settings(max_examples=40)
def test_arbitrary_json_is_parsed_or_raises_safe_error(data):
    for reader in READERS.split():
        message = ""
        try:
            getattr(answer_parser, reader)(data)
        except UnexpectedAnswerError as error:
            message = str(error)
        assert safe_text(message, 1000) == message


# --- Response boundaries ---


def test_response_start_is_detected_once_first_field_name_is_complete():
    for text in ('{"error_code":', '{  "error_code"  :', '{\t"data" :', '{\n  "data":'):
        assert starts_response(f"{text} 0") is True
        assert {starts_response(text[:at]) for at in range(1, len(text))} == {None}
    others = "{}", "{x", "{{", '{"level"', '{"error_codes"', '{"data" 1', "{" + " " * 300, "{1:"
    assert {starts_response(text) for text in others} == {False}


@pytest.mark.long
@given(
    st.dictionaries(st.text(), st.text() | st.lists(st.text() | st.integers())),
    st.text(),
    st.integers(1, 9),
)
def test_response_ends_at_its_closing_brace(fields, behind, size):
    whole = json.dumps({"error_code": 0, "data": fields})
    text, at = AnswerText(), 0
    while (used := text.add((whole + behind)[at : at + size])) is None:
        at += size
    assert at + used == len(whole)
    assert text.read() == (0, fields)


def test_response_nesting_depth_is_limited():
    text = AnswerText()
    whole = f'{{"error_code": 1, "data": {"[" * (MAX_DEPTH - 1)}{"]" * (MAX_DEPTH - 1)}}}'
    assert text.add(whole) == len(whole)
    assert text.read()[0] == 1
    with pytest.raises(UnexpectedAnswerError, match="nested too deeply"):
        AnswerText().add("{" + "[" * MAX_DEPTH)
