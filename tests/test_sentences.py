# SPDX-License-Identifier: Apache-2.0
"""Tests that messages can be extracted for translation and follow the style rules."""

import ast
import re
from string import Formatter

from tests.source_messages import calls_in, source_files

MESSAGE_FUNCTIONS = ("say", "tr")
VALID = re.compile(r"\bvalid(ly|ated?)?\b", re.IGNORECASE)
NOT_VALID = re.compile(r"\bnot (form )?(a )?valid\b")
ABOUT_CERTIFICATES = {
    "features/certificates/root_ca.py",
    "features/setup/cluster/certificates.py",
    "features/setup/cluster/chains.py",
    "features/setup/cluster/issuing.py",
    "features/setup/ui/cluster_stops.py",
}


def message_texts(source: str) -> list[str | None]:
    """Return the text of each say() or tr() call, or None if it is not a literal."""
    return [
        node.args[0].value
        if isinstance(node.args[0], ast.Constant) and isinstance(node.args[0].value, str)
        else None
        for node in calls_in(source)
        if isinstance(node.func, ast.Name) and node.func.id in MESSAGE_FUNCTIONS and node.args
    ]


def titles(source: str) -> list[str]:
    """Return the titles that the source passes to error constructors."""
    return [
        title
        for node in calls_in(source)
        if isinstance(node.func, ast.Name) and node.func.id.endswith("Error") and node.args
        if node.func.id not in ("ParseError", "NotYetError", "RecordError")
        for title in message_texts(ast.unparse(node.args[0]))[:1]
        if title is not None
    ]


def test_messages_use_the_word_valid_only_for_tokens_and_certificates():
    # Readers assume that anything called valid has been checked. Signatures are "verified".
    messages = [
        (place, text) for place, source in source_files() for text in message_texts(source)
    ]
    date_labels = {"Valid from", "Valid until"}
    assert [
        (place, text)
        for place, text in messages
        if VALID.search(NOT_VALID.sub("", text or ""))
        and not re.search("token|certificate", text, re.IGNORECASE)
        and place not in ABOUT_CERTIFICATES
        and text not in date_labels
    ] == []
    assert len(messages) > 100


def test_every_say_call_has_one_string_literal():
    broken = [
        (place, ast.unparse(node))
        for place, source in source_files()
        for node in calls_in(source)
        if isinstance(node.func, ast.Name)
        and node.func.id == "say"
        and not (len(node.args) == 1 and isinstance(node.args[0], ast.Constant))
    ]
    assert broken == []


def test_every_message_placeholder_is_a_plain_identifier():
    for place, source in source_files():
        for text in message_texts(source):
            fields = [field for _, field, _, _ in Formatter().parse(text or "") if field != ""]
            assert all(field is None or field.isidentifier() for field in fields), (place, text)


def test_error_titles_have_at_most_eight_words():
    all_titles = [
        (place, title) for place, source in source_files() for title in titles(source)
    ]
    assert [pair for pair in all_titles if len(pair[1].split()) > 8] == []
    assert len(all_titles) > 20


def test_message_scanners_detect_known_examples():
    assert message_texts('say("a" "b")') == ["ab"]
    assert message_texts('say(f"a{b}")') == [None]
    assert titles('raise AError(say("One two").put(x=1), say("three"))') == ["One two"]
    assert VALID.search("The signature is valid.")
    assert VALID.search("not validated")
    assert not VALID.search("valiant")
