# SPDX-License-Identifier: Apache-2.0
"""Tests that each German guide has the same structure, links and checks as the English one."""

import re
from pathlib import Path

import pytest

from tests.guides import HEADING, heading_slugs

PAGES = Path(__file__).parents[1] / "resources" / "help"
GUIDES = sorted(page.stem for page in PAGES.glob("*.md") if not page.stem.endswith(".de"))
FEATURES = {
    "list items": r"^ *(-|\d+\.) ",
    "table rows": r"^(\|)",
    "code blocks": r"\n\n( {4})",
    "warning boxes": r"\n\n(>) ",
    "pictures": r"!\[[^\]]*\]\(pictures/LANGUAGE/([^)]+)\)",
}
CHECK_ID = re.compile(r"(?<![\w-])[CEKMPQRSTVX]\d\d?(?![\w-])")
LINK = re.compile(r"(?<!!)\[[^\]]*\]\(([^)]+)\)")


def destination(target: str, text: str, language: str) -> str:
    """Return a link's target in a form that is the same in both languages.

    An anchor becomes the number of its heading. A link to a missing heading, or to a guide
    in the other language, is marked with the language, so that it never matches.
    """
    name, _, anchor = target.partition("#")
    if name and not name.endswith(".md"):
        return target
    anchors = heading_slugs((PAGES / name).read_text("utf-8") if name else text)
    if (anchor and anchor not in anchors) or (
        name and name.endswith(".de.md") != (language == "de")
    ):
        return f"{target} (broken in {language})"
    return f"{name.replace('.de.', '.')}#{anchors.index(anchor) if anchor else ''}"


def outline(text: str, language: str) -> list[dict[str, object]]:
    """Return the properties of each section that a translation must preserve."""
    parts = HEADING.split(text)
    return [
        {
            "level": len(level),
            "links": sorted(destination(link, text, language) for link in LINK.findall(body)),
            "check IDs": set(CHECK_ID.findall(title + body)),
        }
        | {
            name: re.findall(pattern.replace("LANGUAGE", language), body, re.MULTILINE)
            for name, pattern in FEATURES.items()
        }
        for level, title, body in zip(parts[1::3], parts[2::3], parts[3::3], strict=True)
    ]


def differences(english: str, german: str) -> list[str]:
    """Return a description of each difference, with the English heading of its section."""
    titles = [title for _level, title in HEADING.findall(english)]
    originals, translations = outline(english, "en"), outline(german, "de")
    if len(originals) != len(translations):
        return [f"{len(originals)} headings in English, {len(translations)} in German"]
    return [
        f"{title}: {name}: {original[name]} in English, {translation[name]} in German"
        for title, original, translation in zip(titles, originals, translations, strict=True)
        for name in original
        if original[name] != translation[name]
    ]


@pytest.mark.parametrize("guide", GUIDES)
def test_german_guide_matches_english_guide(guide):
    english, german = (
        (PAGES / f"{guide}{end}").read_text("utf-8") for end in (".md", ".de.md")
    )
    found = differences(english, german)
    assert not found, "\n".join(found)


ENGLISH = """# Guide

## First step

1. See S9, [checks](checks.md) and [below](#second-step).

![Inbox](pictures/en/inbox.png)

## Second step

| a |

> **Title**

    command
"""
GERMAN = (
    ENGLISH.replace("econd step", "chritt 2")
    .replace("#second-step", "#schritt-2")
    .replace("checks.md", "checks.de.md")
    .replace("/en/", "/de/")
)


@pytest.mark.parametrize(
    ("correct", "wrong"),
    [
        ("## First step\n", ""),
        ("## First", "### First"),
        ("1. See", "See"),
        ("S9", "S8"),
        ("checks.de.md", "checks.md"),
        ("checks.de.md", "setup.de.md"),
        ("#schritt-2", "#second-step"),
        ("#schritt-2", "#first-step"),
        ("/de/", "/en/"),
        ("| a |", "| a |\n| b |"),
        ("> **", "**"),
        ("    command", "command"),
    ],
)
def test_comparison_reports_each_kind_of_difference(correct, wrong):
    assert not differences(ENGLISH, GERMAN)
    assert differences(ENGLISH, GERMAN.replace(correct, wrong))
