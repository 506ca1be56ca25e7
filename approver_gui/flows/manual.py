# SPDX-License-Identifier: Apache-2.0
"""The built-in guides: their sections, links and pictures, and the search across them.

The program names a topic by a check ID (``S10``), a guide (``setup``) or a guide and the slug
of an English heading (``setup#plan-files``). A translation has the same headings in the same
order, so its section is found by position.
"""

import re
import unicodedata
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property
from pathlib import Path

from approver_gui.text import Sentence, say
from approver_gui.translations import resources

GUIDE_GROUPS: Sequence[tuple[Sentence, Sequence[str]]] = (
    (say("Approvers"), ("approver", "install", "cards", "journal", "live")),
    (
        say("Coordinators"),
        ("coordinator", "setup", "root-ca", "transactions", "executor", "cluster"),
    ),
    (
        say("Reference"),
        (
            *("approver-reference", "coordinator-reference", "checks", "merging"),
            *("certificates", "sheets", "files", "commands", "python", "threats", "signing"),
        ),
    ),
)
GUIDES_WITH_CHECKLIST = ("approver", "coordinator")
"""The guides whose first section after the introduction is a checklist."""
EXCERPT_BEFORE, EXCERPT_LENGTH = 24, 90
"""The characters that an excerpt shows before the first match, and in total."""
MIN_INFIX = 4
"""The length from which a search term also matches inside a word, such as a German compound."""

_CHECK_ID = r"[A-Z][0-9]{1,2}"
_HEADING = re.compile(r"(#{1,6}) +(.+)")
_CHECK_DEFINITION = re.compile(rf"(?:#+ |\| *\**)({_CHECK_ID})\**(?::| *\|)")
_LINK = re.compile(r"(?:(?P<guide>[a-z-]+)(?P<german>\.de)?\.md)?(?:#(?P<slug>.+))?")
_PICTURE = re.compile(r"pictures/(?:en|de)/[a-z0-9-]+\.png")


@dataclass(frozen=True, slots=True)
class HelpLocation:
    """A section of a guide, and optionally a subheading or a check's table row in it."""

    guide: str
    section: int = 0
    anchor: str = ""  # the text of the subheading, or the check ID


@dataclass(frozen=True)
class HelpSection:
    """The text under a second-level heading, or the introduction of a guide."""

    location: HelpLocation
    guide_title: str
    title: str
    markdown: str  # without the heading

    @cached_property
    def text(self) -> str:
        """The section as one line without markup."""
        return _plain(self.markdown)

    @cached_property
    def folded_text(self) -> str:
        return _fold(self.text)


@dataclass(frozen=True, slots=True)
class HelpGuide:
    """One page of the manual."""

    sections: tuple[HelpSection, ...]
    headings: tuple[tuple[str, HelpLocation], ...]  # the slug and location of every heading
    checks: tuple[tuple[str, HelpLocation], ...]  # the checks that the guide defines


@dataclass(frozen=True, slots=True)
class HelpResult:
    """A section that matches a search."""

    section: HelpSection
    location: HelpLocation
    excerpt: str


def heading_slug(heading: str) -> str:
    """Return the anchor that GitHub gives a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def parse_guide(name: str, markdown: str) -> HelpGuide:
    """Split a guide at its second-level headings."""
    titles, bodies = [name], [list[str]()]
    headings, checks = [], []
    slugs: Counter[str] = Counter()
    is_code = False
    for line in markdown.splitlines():
        is_code ^= line.lstrip().startswith("```")
        heading = None if is_code else _HEADING.fullmatch(line)
        level, title = (heading[1], heading[2].replace("`", "")) if heading else ("", "")
        if level == "#":
            titles[0] = title
        elif level == "##":
            titles.append(title)
            bodies.append([])
        else:
            bodies[-1].append(line)
        location = HelpLocation(name, len(titles) - 1, "" if level in ("#", "##") else title)
        if heading:
            slug = heading_slug(title)
            headings.append((f"{slug}-{slugs[slug]}" if slugs[slug] else slug, location))
            slugs[slug] += 1
        if not is_code and (check := _CHECK_DEFINITION.match(line)):
            checks.append(
                (check[1], location if heading else replace(location, anchor=check[1]))
            )
    sections = (
        HelpSection(HelpLocation(name, at), titles[0], title, "\n".join(body).strip("\n"))
        for at, (title, body) in enumerate(zip(titles, bodies, strict=True))
    )
    return HelpGuide(tuple(sections), tuple(headings), tuple(checks))


@cache
def _read_guide(name: str, language: str) -> HelpGuide:
    path = resources() / "help" / f"{name}.{language}.md"
    path = path if path.is_file() else path.with_name(f"{name}.md")
    return parse_guide(name, path.read_text("utf-8"))


def picture_path(source: str) -> Path | None:
    """Return the file of a picture in a guide, or None if the program does not include it."""
    path = resources() / "help" / source
    return path if _PICTURE.fullmatch(source) and path.is_file() else None


class Manual:
    """All guides in one language."""

    def __init__(self, language: str) -> None:
        self._language = "de" if language == "de" else "en"
        self.guides = {
            name: _read_guide(name, self._language)
            for _title, names in GUIDE_GROUPS
            for name in names
            if (resources() / "help" / f"{name}.md").is_file()
        }
        self.sections = [s for guide in self.guides.values() for s in guide.sections]

    def section(self, location: HelpLocation) -> HelpSection:
        return self.guides[location.guide].sections[location.section]

    def neighbour(self, location: HelpLocation, step: int) -> HelpSection | None:
        """Return the previous (-1) or next (1) section, or None at the end of the manual."""
        at = self.sections.index(self.section(location)) + step
        return self.sections[at] if 0 <= at < len(self.sections) else None

    def outline(self, section: HelpSection) -> str:
        """Return a Markdown list of links to a guide's sections if this is its introduction."""
        if section.location.section:
            return ""
        return "\n".join(
            f"- [{self.section(location).title}](#{slug})"
            for slug, location in self.guides[section.location.guide].headings
            if location.section and not location.anchor
        )

    def locate(self, topic: str) -> HelpLocation | None:
        """Return the location of a topic, or None if the manual does not have it."""
        if re.fullmatch(_CHECK_ID, topic):
            # If two guides list a check, the one with more checks of its series defines it.
            series = (
                {name: location for name, location in guide.checks if name[0] == topic[0]}
                for guide in self.guides.values()
            )
            return max((s for s in series if topic in s), key=len, default={}).get(topic)
        name, _hash, slug = topic.partition("#")
        return self._heading(name, slug, "en")

    def follow(self, link: str, origin: HelpLocation) -> HelpLocation | None:
        """Return the target of a link in a guide, or None if it is not part of the manual."""
        if not (link and (match := _LINK.fullmatch(link))):
            return None
        if not match["guide"]:
            return self._heading(origin.guide, match["slug"], self._language)
        language = "de" if match["german"] else "en"
        return self._heading(match["guide"], match["slug"] or "", language)

    def _heading(self, name: str, slug: str, slug_language: str) -> HelpLocation | None:
        if name not in self.guides:
            return None
        if not slug:
            return HelpLocation(name)
        named = _read_guide(name, slug_language).headings
        pairs = zip(named, self.guides[name].headings, strict=False)
        return next((own[1] for other, own in pairs if other[0] == slug), None)

    def search(self, query: str) -> list[HelpResult]:
        """Return the sections that contain every word of the query, best first."""
        terms = _terms(query)
        check = self.locate(query.strip().upper())
        scored = []
        for section in self.sections if terms else ():
            if check and section is self.section(check):
                scored.append((float("inf"), section, check))
            elif score := _score(section, terms):
                scored.append((score, section, section.location))
        scored.sort(key=lambda entry: -entry[0])
        return [
            HelpResult(section, location, _excerpt(section, terms))
            for _score, section, location in scored
        ]


# --- Searching ---


def match_spans(text: str, query: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each match of the query's words in a text, in order."""
    if terms := _terms(query):
        pattern = "|".join(term.pattern for term in terms)
        yield from (match.span() for match in re.finditer(pattern, _fold(text)))


def _fold(text: str) -> str:
    """Remove case and accents without changing the position of any character."""
    plain = re.sub(r"[^\0-\x7f]", lambda match: unicodedata.normalize("NFD", match[0])[0], text)
    return plain.lower()


def _terms(query: str) -> list[re.Pattern[str]]:
    """Return a pattern for each word. A check ID matches only a whole word: S1 is not S10."""
    terms = []
    for word in dict.fromkeys(re.findall(r"\w+", _fold(unicodedata.normalize("NFC", query)))):
        pattern = re.sub("ss|\u00df", "(?:ss|\u00df)", word)
        if re.fullmatch(_CHECK_ID, word.upper()):
            pattern = rf"\b{pattern}\b"
        elif len(word) < MIN_INFIX:
            pattern = rf"\b{pattern}"
        terms.append(re.compile(pattern))
    return terms


def _score(section: HelpSection, terms: Sequence[re.Pattern[str]]) -> float:
    """Rate a section, or return 0 if it lacks a term.

    A match in the title counts most, then one in a subheading, then the density of matches.
    """
    title = _fold(section.title)
    subheadings = _fold(" ".join(re.findall(r"(?m)^###+ (.+)", section.markdown)))
    score = 0.0
    for term in terms:
        count, in_title = len(term.findall(section.folded_text)), bool(term.search(title))
        if not (count or in_title):
            return 0
        score += 4 * in_title + bool(term.search(subheadings))
        score += 2 * count / (count + 1 + len(section.text) / 1000)
    return score


def _excerpt(section: HelpSection, terms: Sequence[re.Pattern[str]]) -> str:
    text = section.text
    matches = (term.search(section.folded_text) for term in terms)
    first = min((match.start() for match in matches if match), default=0)
    start = text.rfind(" ", 0, max(first - EXCERPT_BEFORE, 0)) + 1
    end = text.find(" ", max(start + EXCERPT_LENGTH, first))
    before = "\u2026 " if start else ""
    return before + (text[start:] if end < 0 else f"{text[start:end]} \u2026")


def _plain(markdown: str) -> str:
    text = re.sub(r"!\[[^]]*\]\([^)]*\)|```\w*|[*`]", "", markdown)
    text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", text)
    text = re.sub(r"(?m)^ *(?:#+ |> ?|- |\|[-:| ]+$)|\|", " ", text)
    return " ".join(text.split())
