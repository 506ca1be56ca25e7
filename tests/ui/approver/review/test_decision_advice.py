# SPDX-License-Identifier: Apache-2.0
"""Tests for the advice after an approval or a login token has been signed."""

import pytest

from tests.builders import a_login_token
from tests.ui.findings import visible_text


@pytest.mark.long
def test_rejection_after_an_approval_says_that_it_stays_valid(approver):
    path = approver.write_file()
    approver.open_files(path)
    approver.approve()
    approver.open_files(path)
    dialog = approver.ask_to_reject()
    assert "stays valid for the cluster" in visible_text(dialog)
    approver.click(dialog.cancel)
    approver.reject()
    assert "does not cancel the earlier approval" in visible_text(approver.page.message_bar)


@pytest.mark.long
def test_signed_login_token_is_not_called_an_approval_or_sent_to_the_coordinator(approver):
    approver.open(a_login_token())
    approver.approve("I am logging in myself")
    text = visible_text(approver.page)
    assert "only for a login that you started yourself" in text
    assert "Approval saved" not in text
    assert "coordinator" not in text
