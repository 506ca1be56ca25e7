# SPDX-License-Identifier: Apache-2.0
"""Tests that a range of check IDs in the documentation, such as "S1 to S14", is current."""

import re

import pytest

from tests.guides import HELP_FOLDER, ROOT, find_in_source

DOCUMENTS = (
    *(ROOT / name for name in ("README.md", "CONTRIBUTING.md", "packaging/README.md")),
    *sorted(HELP_FOLDER.glob("*.md")),
)
RANGE = re.compile(r"\b([A-Z])(\d+)\s+(?:to|bis)\s+\1(\d+)\b")


@pytest.fixture(scope="module")
def check_ids() -> set[str]:
    """Return the IDs of findings, and those that an error message gives in brackets."""
    return find_in_source(r'["(]([A-Z]\d\d?)[")]')


def outdated_ranges(text: str, check_ids: set[str]) -> list[str]:
    """Return the ranges whose ends do not exist, or that are followed by an unmentioned ID."""
    mentioned = set(re.findall(r"\b[A-Z]\d+\b", text))
    return [
        f"{letter}{first} to {letter}{last}"
        for letter, first, last in RANGE.findall(text)
        if not {letter + first, letter + last} <= check_ids
        or f"{letter}{int(last) + 1}" in check_ids - mentioned
    ]


@pytest.mark.parametrize("path", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_ranges_match_the_check_ids_in_the_program(path, check_ids):
    # A guide has a heading for each check, which must not hide a range that is too short.
    text = re.sub(
        r"^(#+|\|) [A-Z]\d+(:| \|(?!.*\.py))", "", path.read_text("utf-8"), flags=re.M
    )
    assert not outdated_ranges(text, check_ids)


@pytest.mark.parametrize(
    ("text", "is_current"),
    [
        ("S1 to S3", True),
        ("S1 to S2, and S3", True),
        ("S1 to S2", False),
        ("S1 bis\nS2", False),
        ("S1 to S4", False),
    ],
)
def test_range_is_outdated_if_too_short_or_too_long(text, is_current):
    assert (not outdated_ranges(text, {"S1", "S2", "S3"})) == is_current
