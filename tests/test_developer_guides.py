# SPDX-License-Identifier: Apache-2.0
"""Tests that the guides to the architecture, the tests and the HSM adapter match the code."""

import re
from pkgutil import resolve_name

import pytest

from tests.guides import ROOT, find_in_source, page_sections, quoted_names

pytestmark = pytest.mark.linux_only("imports the coordinator's modules")

PACKAGE, TESTS = ROOT / "approver_gui", ROOT / "tests"
ARCHITECTURE = (PACKAGE / "README.md").read_text("utf-8")
TEST_GUIDE = (TESTS / "README.md").read_text("utf-8")
ADAPTER = page_sections("python.md")[-2]


def test_qualified_names_in_the_adapter_section_exist():
    qualified = [name for name in quoted_names(ADAPTER) if "." in name]
    assert qualified
    for name in qualified:
        resolve_name("approver_gui." + name.removeprefix("approver_gui."))


def test_functions_in_the_architecture_are_defined_in_the_named_files():
    rows = re.findall(r"\| (`[^|]+`) \| `([\w/]+)\.py` \|$", ARCHITECTURE, re.M)
    in_prose = re.findall(r"(`[\w.]+`)\s\(`([\w/]+)\.py`\)", ARCHITECTURE)
    assert rows
    assert in_prose
    for functions, path in rows + in_prose:
        module = "approver_gui." + path.replace("/", ".")
        for name in quoted_names(functions):
            assert resolve_name(f"{module}:{name}").__module__ == module


@pytest.mark.parametrize(
    ("guide", "folders"),
    [
        (ARCHITECTURE, [path.parent for path in PACKAGE.rglob("__init__.py")]),
        (TEST_GUIDE, [TESTS]),
    ],
    ids=["architecture", "tests"],
)
def test_named_files_and_folders_exist(guide, folders):
    paths = re.findall(r"`([\w/]+(?:/|\.py))`", guide)
    assert paths
    for path in paths:
        assert any((it / path).exists() for it in (ROOT, ROOT / "packaging", *folders)), path


@pytest.mark.parametrize("parent", ["", "flows", "ui"])
def test_architecture_names_every_package(parent):
    packages = {f"{path.parent.name}/" for path in (PACKAGE / parent).glob("*/__init__.py")}
    assert packages <= set(quoted_names(ARCHITECTURE))


def test_fixtures_are_defined_in_the_named_files():
    rows = re.findall(r"^\| (`[^|]+`) \| `([\w/]+\.py)` \|", TEST_GUIDE, re.M)
    assert rows
    for fixtures, path in rows:
        source = (TESTS / path).read_text("utf-8")
        assert set(quoted_names(fixtures)) <= set(
            re.findall(r"@pytest.fixture.*\ndef (\w+)", source)
        )


def test_classes_in_the_glossary_and_the_adapter_section_exist():
    glossary = (ROOT / "CONTRIBUTING.md").read_text("utf-8").split("## Glossary")[1]
    classes = {name for name in quoted_names(glossary + ADAPTER) if name[0].isupper()}
    assert "HsmSession" in classes
    assert classes - {"ValueError"} <= find_in_source(r"\nclass (\w+)")
