# SPDX-License-Identifier: Apache-2.0
"""Tests for a signature in hex on the Combine signatures page."""

import pytest
from PySide6.QtWidgets import QApplication

from tests.tokens.bare_tokens import raw_signature
from tests.ui.approver.combine_driver import CombineDriver


@pytest.mark.long
def test_combine_names_hex_in_a_file_and_in_pasted_text(keyless_stage):
    custodian = CombineDriver(keyless_stage.open_window())
    keyless_stage.write_file(raw_signature("ben").hex("\n", -30).encode("utf-16"), "ben.txt")
    custodian.add("token.json", "ben.txt")
    QApplication.clipboard().setText(raw_signature("ann").hex(":"))
    custodian.page.paste()
    keyless_stage.settle()
    statuses = [custodian.status(name)[1] for name in ("ben.txt", "Pasted text 1")]
    keyless_stage.click(
        custodian.row("Pasted text 1").remove
    )  # Otherwise closing asks a question.
    assert all("It is in hex" in status for status in statuses)
