# SPDX-License-Identifier: Apache-2.0
"""Tests for the names of rejections."""

import re
from dataclasses import replace

import pytest

from approver_gui.flows.gate.names import rejection_name, scope_digest
from tests.flows.approving.operation import a_sheet, key_token

SHEET = a_sheet(key_token())
ADMIN_SHEET = replace(SHEET, key=None, payload=None, operation="delete-user")


def name_of(sheet) -> str:
    return rejection_name("User3", scope_digest(sheet))


def test_name_has_the_user_and_six_digits():
    assert re.fullmatch("user3-[0-9a-f]{6}", name_of(SHEET))


@pytest.mark.parametrize("sheet", [SHEET, ADMIN_SHEET])
def test_name_survives_a_new_token(sheet):
    assert name_of(replace(sheet, token=bytes(32), reason="Again")) == name_of(sheet)


def test_name_of_a_payload_ignores_its_requester_and_file_name():
    renamed = replace(SHEET, requester="deputy", payload=replace(SHEET.payload, name="other"))
    assert name_of(renamed) == name_of(SHEET)


def test_name_differs_for_another_payload_key_or_operation():
    sheets = (
        SHEET,
        replace(SHEET, payload=replace(SHEET.payload, sha256=bytes(32))),
        replace(SHEET, key=replace(SHEET.key, fingerprint=b"x" * 32)),
        replace(SHEET, key=replace(SHEET.key, fingerprint=None, reference="0x1")),
        replace(SHEET, key=replace(SHEET.key, fingerprint=None, reference="0x2")),
        replace(SHEET, payload=None, operation="share-key"),
        ADMIN_SHEET,
        replace(ADMIN_SHEET, operation="create-user"),
    )
    assert len({*map(name_of, sheets)}) == len(sheets)
