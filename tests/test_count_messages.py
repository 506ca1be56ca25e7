# SPDX-License-Identifier: Apache-2.0
"""Tests that no message can read "1 files" or "3 of 2"."""

import re
from collections.abc import Iterator
from functools import cache

import pytest

from approver_gui.count_messages import SINGULAR, SURPLUS
from approver_gui.flows.approving.checks.warning_identity import KnownWarnings
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.text import Sentence, grouped, say
from approver_gui.ui.controls.theme import install_translations, tr, translate
from tests.source_messages import calls_in, message_of, placeholders, source_files

COUNTED = re.compile(
    r"\{(?P<name>\w+)\} (?:(?:more|other|further|new|different|earlier"
    r"|required|subordinate|signed|direct) )?(?P<noun>[A-Za-z]+s|people)\b"
)
NOUNS = re.compile(
    "accounts|actions|addresses|admins|approvals|approvers|assets|attachments|bytes|CAs|calls"
    "|ceremonies|certificates|changes|characters|checks|CRLs|days|debits|drives|entries|events"
    "|files|folders|gaps|groups|hours|HSMs|inputs|items|keys|lines|matches|minutes|names|notes"
    "|operations|outputs|parts|payees|payments|people|receipts|replies|requests|rows|seconds"
    "|sheets|signatures|steps|subnets|tokens|users|values|warnings|words|years"
)
NOT_COUNTS = {"number", "name", "paper", "serial", "user", "kind", "mechanism"}
ABOVE_ONE = {
    *("most", "limit", "least", "wanted", "words", "value", "needed", "enough", "minutes"),
    "parts",
}
"""Placeholders for limits, quorums and other numbers that are at least 2."""
BOUND = re.compile(
    r"(more than|at most|at least|first|last|limit of|to|within) $", re.IGNORECASE
)
EXCEEDS_LIMIT = re.compile(r"(at most|only|newest|limit is) \{(most|limit|least)\}|too large")
CHOOSES_NUMBER = re.compile(r"(==|!=|>|<=) 1\b|(<|>=) 2\b|is_alone|is_batch|\bsingular\b")
NEVER_ONE = (
    *("Expires in {count} days", "{count} certificates selected"),
    *("{count} different assets", "Changed lines and fields"),
    *("Some files in the folder", "{folder} already contains"),
    *("Losing {losses}", "The IBAN in", "{count} files: {names}"),
    *("Only the first {count} of", "The header states"),
    *("For each key, the history", "The validity period for"),
    *("There are {count} different sheets", "It contains {size} bytes, but an"),
    *("Approve {count} requests disguised", "Your approval allows"),
    *("{count} signed tokens", "Batch of"),
    *("Signed: {signed} of", "Enough approvals: ready to sign"),
    *("The first {count} of", "Sign {count} files with"),
    *("{approvers} Each", "Reviewed {done} of"),
    *("Anyone who knows {count}", "Approved {done} of"),
)
"""The starts of messages whose count cannot be 1, for example because it exceeds a limit."""
ONLY_WHEN_SHORT = (
    *("Still needed:", "Only {count} of the", "policy number {number} has"),
    "Approvers who are ready:",
)
"""The starts of messages that are shown only if a count is below the number needed."""


@cache
def messages() -> dict[str, bool]:
    """Return every message, and whether the code around each use chooses singular or plural."""
    is_chosen: dict[str, bool] = {}
    for place, source in source_files():
        # The signing path cannot import the variants. It counts only the parts of bad input.
        if place == "count_messages.py" or place.startswith("signing/"):
            continue
        if not re.search(r"\b(say|tr)\(", source):
            continue
        lines = source.splitlines()
        for node in calls_in(source):
            if text := message_of(node):
                nearby = "\n".join(lines[max(node.lineno - 6, 0) : node.end_lineno + 5])
                is_chosen[text] = is_chosen.get(text, True) and bool(
                    CHOOSES_NUMBER.search(nearby) or re.search(r'\("(1|[Oo]ne) ', nearby)
                )
    return is_chosen


def counts_without_singular(text: str) -> Iterator[str]:
    """Yield each placeholder that would put a 1 before a plural noun."""
    covered = {
        name
        for singular in SINGULAR.get(text, ())
        for name in set(placeholders(text)) - set(placeholders(singular.template))
    }
    for match in COUNTED.finditer(text):
        is_count = NOUNS.fullmatch(match["noun"]) and match["name"] not in NOT_COUNTS
        is_above_one = match["name"] in ABOVE_ONE or BOUND.search(text[: match.start()])
        if is_count and not is_above_one and match["name"] not in covered:
            yield match["name"]


def test_every_message_with_a_count_has_a_singular():
    assert [
        text
        for text, is_chosen in messages().items()
        if any(counts_without_singular(text))
        and not is_chosen
        and not EXCEEDS_LIMIT.search(text)
        and not text.startswith(NEVER_ONE)
    ] == [], "add the singular to count_messages.py"


def test_every_count_of_needed_has_a_variant_for_a_surplus():
    assert [
        text
        for text in messages()
        if re.search(r"\} of (the )?\{needed\}", text)
        and text not in SURPLUS
        and not text.startswith(ONLY_WHEN_SHORT)
    ] == [], "add the variant to count_messages.py"


def test_scanner_reports_plural_after_count_but_not_after_limit():
    assert [*counts_without_singular("{count} CRLs and {done} more files")] == ["count", "done"]
    assert [*counts_without_singular("{name} has more than {count} files")] == []


def test_every_variant_belongs_to_a_message_and_has_its_placeholders():
    singulars = {singular.template for group in SINGULAR.values() for singular in group}
    assert {*SINGULAR, *SURPLUS} - singulars - set(messages()) == set()
    for text, group in SINGULAR.items():
        for singular in group:
            assert set(placeholders(singular.template)) < set(placeholders(text))
            assert len(placeholders(singular.template)) == len(placeholders(text)) - 1
    for text, variant in SURPLUS.items():
        assert placeholders(variant.template) == placeholders(text)


@pytest.mark.parametrize(
    ("count", "shown"),
    [(0, "0 bytes"), (1, "1 byte"), (grouped(1), "1 byte"), (11, "11 bytes")],
)
def test_only_a_count_of_one_selects_the_singular(count, shown):
    assert str(say("{count} bytes").format(count=count)) == shown


def test_each_of_two_counts_selects_its_own_singular():
    message = say("{name} has {size} bytes, but the sheet names a payload of {count} bytes.")
    for size, count in ((1, 1), (1, 2), (2, 1), (2, 2)):
        shown = str(message.format(name="1").format(size=size, count=count))
        assert re.findall(r"\d bytes?", shown) == [
            "1 byte" if number == 1 else "2 bytes" for number in (size, count)
        ]


@pytest.mark.parametrize(
    ("ready", "shown"),
    [(1, "1 of 2 ready"), (2, "2 of 2 ready"), (3, "3 ready (2 needed)")],
)
def test_count_above_the_number_needed_is_not_a_fraction(ready, shown):
    assert tr("{ready} of {needed} ready").format(ready=ready, needed=2) == shown


def test_variants_are_translated(qapp):
    install_translations(qapp, "de")
    try:
        assert tr("{count} rows").format(count=1) == "1 Zeile"
        assert tr("{count} rows").format(count=2) == "2 Zeilen"
        assert translate(say("{count} files").format(count=1)) == "1 Datei"
    finally:
        install_translations(qapp, "en")


def test_warning_accepted_in_the_plural_is_still_recognised():
    template = "{name} has {size} bytes, but the sheet names a payload of {count} bytes."
    earlier, now = (
        Finding("S4", Verdict.DOUBT, message.format(name="a", size=1, count=2))
        for message in (Sentence(template), say(template))
    )
    assert str(earlier.words) != str(now.words)
    assert KnownWarnings.of((), KnownWarnings.of([earlier]).facts()).includes(now)
