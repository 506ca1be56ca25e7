# SPDX-License-Identifier: Apache-2.0
"""Reads the guides' pages, and finds in the source what they describe."""

import re
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[1]
HELP_FOLDER = ROOT / "resources" / "help"
HEADING = re.compile(r"^(#+) (.+)$", re.MULTILINE)
SIGNING_PAGES, PYTHON_PAGES = ("signing.md", "signing.de.md"), ("python.md", "python.de.md")


def find_in_source(pattern: str) -> set[Any]:
    """Return a pattern's matches in the source, as tuples if it has several groups."""
    sources = (path.read_text("utf-8") for path in (ROOT / "approver_gui").rglob("*.py"))
    return {match for source in sources for match in re.findall(pattern, source)}


def heading_slugs(text: str) -> list[str]:
    """Return the anchor that GitHub gives to each heading of a page."""
    titles = (title.lower() for _level, title in HEADING.findall(text))
    return [re.sub(r"[^\w -]", "", title).replace(" ", "-") for title in titles]


def page_text(page: str) -> str:
    return (ROOT / "resources" / "help" / page).read_text("utf-8")


def quoted_names(part: str) -> list[str]:
    return re.findall(r"`([^`]+)`", part)


def page_sections(page: str) -> list[str]:
    return re.split(r"^## .+\n", page_text(page), flags=re.M)


def code_in(markdown: str) -> str:
    return "\n".join(re.findall(r"^    (.*)$", markdown.replace("\n\n", "\n    \n"), re.M))
