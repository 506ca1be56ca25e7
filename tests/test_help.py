# SPDX-License-Identifier: Apache-2.0
"""Tests that the guides, in both languages, match the program.

They cover every check, every fault of the embedded cluster, links and quoted labels.
"""

import re
from itertools import takewhile

import pytest

from approver_gui.cli.command_table import FAULTS
from approver_gui.features.setup.plan import parse_plan
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.keys.algorithms import KeyKind, Mechanism
from approver_gui.translations import german
from tests.guides import HELP_FOLDER, ROOT, find_in_source, heading_slugs

VERDICTS = ("GOOD", "DOUBT", "STOP", "NOTE")
_ENGLISH = ("**Passed:**", "**Warning:**", "**Stop:**")
_GERMAN = ("**Bestanden:**", "**Warnung:**", "**Stopp:**")
_ADVICE, _GERMAN_ADVICE = "**What to do:**", "**Was tun:**"
# For each page: its check prefixes, the label required once per section, and its verdicts.
LABELS = {
    "checks.md": ("TSXVK", _ADVICE, (*_ENGLISH, "**Note:**")),
    "checks.de.md": ("TSXVK", _GERMAN_ADVICE, (*_GERMAN, "**Hinweis:**")),
    "certificates.md": ("C", _ADVICE, _ENGLISH),
    "certificates.de.md": ("C", _GERMAN_ADVICE, _GERMAN),
    "merging.md": ("M", _ADVICE, _ENGLISH),
    "merging.de.md": ("M", _GERMAN_ADVICE, _GERMAN),
}


def sections(page: str) -> dict[str, str]:
    """Return the text of each check's section by check ID, in page order."""
    text = (HELP_FOLDER / page).read_text("utf-8")
    parts = re.split(r"^## ([A-Z]\d+): .+\n", text, flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2], strict=True))


@pytest.mark.parametrize("page", LABELS)
def test_every_check_has_a_guide_section(page):
    assert set(sections(page)) == find_in_source(rf'"([{LABELS[page][0]}]\d\d?)"')


def explained(page: str) -> set[tuple[str, str]]:
    """Return every pair of check ID and verdict that the page documents."""
    labels = LABELS[page][2]
    return {
        (check_id, verdict)
        for check_id, text in sections(page).items()
        for label, verdict in zip(labels, VERDICTS, strict=False)
        if label in text
    }


@pytest.mark.long
def test_guide_documents_exactly_the_verdicts_of_each_check():
    explicit = find_in_source(r'Finding\(\s*"([TSXVK]\d+)",\s*Verdict\.([A-Z]+)')
    short = {
        (check, word.upper())
        for call in find_in_source(r'\b((?:good|note|doubt|stop)\b[\w ]*\)?\(\s*"[TSXVK]\d+)"')
        for *verdicts, check in [re.findall(r"[TSXVK]\d+|good|note|doubt|stop", call)]
        for word in verdicts  # Both verdicts of "(good if ... else doubt)(".
    }
    # The introduction explains a pass, so an entry may leave it out.
    assert explained("checks.md") <= explicit | short
    assert {verdict for _check, verdict in (explicit | short) - explained("checks.md")} == {
        "GOOD"
    }
    explicit = find_in_source(r'"(M\d+)", (?:Verdict\.|_)(GOOD|DOUBT|STOP)')
    # Chosen at run time.
    one_sentence = {(check, "DOUBT") for check in ("M12", "M13", "M14", "M28")}
    # M27 is an error ID.
    assert explicit | one_sentence | {("M27", "STOP")} == explained("merging.md")


@pytest.mark.parametrize("page", LABELS)
def test_check_sections_are_sorted_by_id_and_complete(page):
    check_sections = sections(page)
    assert list(check_sections) == sorted(
        check_sections, key=lambda key: ("TSXVKCM".index(key[0]), int(key[1:]))
    )
    assert explained(page) == explained(page.replace(".de.", "."))
    for check_id, text in check_sections.items():
        # A check that can only pass needs no advice.
        can_fail = any(label in text for label in LABELS[page][2][1:])
        assert any(label in text for label in LABELS[page][2]), check_id
        assert text.count(LABELS[page][1]) in ({1} if can_fail else {0, 1}), check_id


@pytest.mark.parametrize("page", LABELS)
def test_check_guide_defines_verdicts_in_introduction(page):
    opening = (HELP_FOLDER / page).read_text("utf-8").split("\n---\n")[0]
    assert all(label.replace(":", "") in opening for label in LABELS[page][2])


@pytest.mark.parametrize("page", ["cluster.md", "cluster.de.md"])
def test_every_embedded_cluster_fault_is_documented(page):
    text = (HELP_FOLDER / page).read_text("utf-8")
    assert re.findall(r"^\| `([a-z0-9-]+)` \|", text, re.MULTILINE) == list(
        takewhile(lambda name: name != "partial-password-hidden", FAULTS)  # the rest: --help
    )
    assert WHAT_IT_IS in text


def test_every_guide_exists_in_english_and_german():
    pages = {path.stem.removesuffix(".de") for path in HELP_FOLDER.glob("*.md")}
    assert {path.stem for path in HELP_FOLDER.glob("*.de.md")} == {
        f"{page}.de" for page in pages
    }


def test_every_link_points_to_existing_file_and_heading():
    folders = ("approver_gui", "packaging", "resources", "tests")
    folders += ("approver_gui/hsm", "tests/signing")
    guides = (page for folder in folders for page in (ROOT / folder).glob("*.md"))
    for page in (*ROOT.glob("*.md"), *guides, *HELP_FOLDER.glob("*.md")):
        for link in re.findall(r"\]\(([^)]+)\)", page.read_text("utf-8")):
            name, _, anchor = link.partition("#")
            target = page.parent / name if name else page
            assert target.is_file(), (page, link)
            assert not anchor or anchor in heading_slugs(target.read_text("utf-8")), (
                page,
                link,
            )


def test_readme_is_short():
    assert len((ROOT / "README.md").read_text("utf-8").split()) <= 1_100


def test_security_policy_is_short():
    assert len((ROOT / "SECURITY.md").read_text("utf-8").split()) < 400


def test_guides_are_in_the_index_and_do_not_mention_the_source_tree():
    index = (ROOT / "resources/README.md").read_text("utf-8")
    linked = re.findall(r"\]\(help/([^)]+\.md)\)", index)
    assert {*linked} == {f"{page}.md" for page in ENGLISH}
    for page in HELP_FOLDER.glob("*.md"):
        text = page.read_text("utf-8")  # An export has a README.txt.
        assert not re.search(r"packaging/|dev\.py|README(?!\.txt)|CONTRIBUTING", text)


@pytest.mark.parametrize("page", ["coordinator-reference.md", "coordinator-reference.de.md"])
def test_guide_lists_mechanisms_and_hashes_of_every_key_type(page):
    documented = {}
    for row in re.findall(
        r"^\| (`.*) \|$", (HELP_FOLDER / page).read_text("utf-8"), re.MULTILINE
    ):
        names, mechanisms, hashes, _places = (
            re.findall(r"`([^`]+)`", cell) for cell in row.split("|")
        )
        documented |= dict.fromkeys(names, (mechanisms, hashes))
    for kind in KeyKind:
        hashes = kind.mechanisms[0].hashes
        if Mechanism.ECDSA in kind.mechanisms:  # In FIPS mode.
            hashes = hashes[hashes.index(kind.fitting) :]
        assert documented.pop(kind.value) == (list(kind.mechanisms), list(hashes))
    assert documented == {}


@pytest.mark.parametrize("page", ["setup.md", "setup.de.md"])
def test_example_plan_in_setup_guide_is_valid(page, tmp_path):
    example = re.search(
        r"    version = 1\n(?:    .*\n|\n)*", (HELP_FOLDER / page).read_text("utf-8")
    )
    plan = parse_plan(example[0].encode(), tmp_path / "setup.toml")
    assert (len(plan.cluster_config.users), plan.cluster_config.admin_quorum, plan.hsms) == (
        8,
        2,
        2,
    )


# --- Labels quoted in *italics* must match the program exactly ---
# Text from files, commands and clusters is formatted as ``code`` instead.

ENGLISH = sorted(
    page.stem for page in HELP_FOLDER.glob("*.md") if not page.stem.endswith(".de")
)


SHOWN: dict[str, set[str]] = {}
"""The German translations of each English message, without mnemonic markers."""
for _english, _german in german().items():
    _plain = (text.replace("&", "").strip() for text in (_english, _german))
    SHOWN.setdefault(next(_plain), set()).add(next(_plain))


def quoted(page: str) -> set[str]:
    text = (HELP_FOLDER / page).read_text("utf-8")
    text = re.sub(r"^    .*$|`[^`]*`", "", text, flags=re.MULTILINE)
    labels = re.findall(r"(?<![*\w])\*([^*\s][^*]*?)\*(?![*\w])", text)
    # test_named_controls.py checks that the item of a path is in that menu.
    return {part for label in labels for part in " ".join(label.split()).split(" > ")}


@pytest.mark.parametrize("page", ENGLISH)
def test_every_quoted_label_exists_in_program(page):
    assert quoted(f"{page}.md") <= set(SHOWN)


@pytest.mark.parametrize("page", ENGLISH)
def test_german_guide_quotes_translations_of_same_labels(page):
    german_labels = quoted(f"{page}.de.md")
    for label in quoted(f"{page}.md"):
        assert SHOWN[label] & german_labels, label
    assert german_labels <= {
        translation for label in quoted(f"{page}.md") for translation in SHOWN[label]
    }


def test_label_scanner_finds_known_labels_in_the_approver_guide():
    assert {"New key...", "Close without receipt..."} <= quoted("approver.md")
