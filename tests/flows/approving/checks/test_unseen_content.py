# SPDX-License-Identifier: Apache-2.0
"""Tests for approving a request whose payload is missing or cannot be shown."""

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checks.preconditions import UnseenConsent, is_content_unseen
from approver_gui.journal import JournalEvent
from tests.flows.approving.operation import PAYLOAD, write_payload, write_token
from tests.flows.harness import ACKNOWLEDGED
from tests.keys.stand_ins import secret


def approve(approver, opened, unseen: UnseenConsent) -> dict[str, object]:
    """Approve a token and return the journal's facts about the decision."""
    approver.flow.approve(opened, ACKNOWLEDGED, secret(), keep_unlocked=False, unseen=unseen)
    return [
        entry for entry in approver.entries() if entry.event == JournalEvent.APPROVAL_DECIDED
    ][-1].facts


def test_unseen_content_is_not_signed_if_consent_is_withheld(approver):
    opened = approver.flow.open(
        write_payload(approver.drive / "1", "firmware.bin", bytes(range(256)))
    )
    with pytest.raises(RefusedError, match="content was not shown"):
        approve(approver, opened, UnseenConsent.WITHHELD)
    assert approver.store.signed == []


@pytest.mark.parametrize("unseen", [UnseenConsent.GIVEN, UnseenConsent.NOT_ASKED])
def test_journal_records_that_content_was_unseen(approver, unseen):
    facts = approve(
        approver, approver.flow.open(write_token(approver.drive, payload=None)), unseen
    )
    assert facts["content_shown"] is False
    assert facts["unseen_confirmed"] is (unseen is UnseenConsent.GIVEN)


def test_local_payload_copy_is_still_compared_with_the_history_after_a_refresh(approver):
    approver.approve(
        approver.flow.open(
            write_payload(approver.drive / "1", "a.csv", PAYLOAD + b"Firm 3;1.00\n", hsms=2)
        )
    )
    (folder := approver.drive / "2").mkdir()
    (copy := approver.folder / "copy.csv").write_bytes(PAYLOAD)
    missing = approver.flow.open(write_token(folder, payload=None))
    assert is_content_unseen(missing)
    opened = approver.flow.refresh(approver.flow.locate_payload(missing, copy))
    assert not is_content_unseen(opened)
    assert opened.attached_sheet.compared.last.name == "a.csv"
    assert "S13" in {finding.check_id for finding in missing.findings}
    assert "S13" not in {finding.check_id for finding in opened.findings}
