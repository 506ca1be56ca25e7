# SPDX-License-Identifier: Apache-2.0
"""Tests for the names of an operation's folder and files."""

import re
from fnmatch import fnmatchcase
from pathlib import Path

import pytest

from approver_gui.flows.exchange import operation_names as names

ID = "b055a37e"


@pytest.mark.parametrize(
    ("subject", "expected"),
    [
        ("Salaries 2026-12", "salaries-2026-12"),
        ("Geh\u00e4lter Stra\u00dfe", "gehalter-strasse"),
        ("../..\\a:b*?. ", "a-b"),
        ("\u7d66\u4e0e", "operation"),
        ("a\u202e\x00\udc80b", "a-b"),
        ("x" * 39 + " tail", "x" * 39),
    ],
)
def test_folder_name_is_portable_and_is_found_by_the_released_pattern(subject, expected):
    name = names.folder_name("key-usage", subject, ID)
    assert name == f"key-usage-{expected}-{ID}"
    assert re.fullmatch("[a-z0-9_-]+", name)
    assert fnmatchcase(name, "key-usage-*-" + 8 * "[0-9a-f]")
    assert names.folder_id(name) == names.folder_id(name.upper()) == ID


def test_only_an_operation_folder_is_replaced_by_its_parent():
    assert names.drive_folder(Path(f"drive/user-create-{ID}")) == Path("drive")
    assert names.drive_folder(Path("drive/payments-20261226")).name == "payments-20261226"


def test_id_is_read_from_the_file_name_before_the_folder_name():
    folder = Path("key-usage-3-files-a-00000000")
    for name in (names.request_name(ID), names.token_name(ID, 2, 3), names.receipt_name(ID, 1)):
        assert names.labelled_id(folder / name) == ID
    assert names.labelled_id(folder / "renamed.json") == "00000000"
    assert names.labelled_id(Path("key-usage-0x22-b055a37e.json")) == ""
