# SPDX-License-Identifier: Apache-2.0
"""Tests for the receipts and reports of a transaction that the embedded cluster signed."""

from pathlib import Path

import pytest

from approver_gui.flows.evidence.history import JournalledOutcome
from approver_gui.flows.evidence.hsm_log_matching import traces
from approver_gui.flows.evidence.report import ReportContext, report_of_journalled_ceremony
from approver_gui.retired import ceremonies_in_journal
from approver_gui.verify import verify_receipt
from tests.flows.evidence.test_report import journal_limits, rows
from tests.headless.test_execute_transaction import TransactionTerminal


@pytest.fixture
def terminal(tmp_path):
    terminal = TransactionTerminal(tmp_path)
    terminal.sign(meanwhile=[terminal.approve()])
    return terminal


def test_every_receipt_of_an_executed_transaction_verifies_with_the_unsigned_file(terminal):
    for part in (1, 2, 3):
        receipt = Path(f"{terminal.out}.{part}.receipt.json").read_bytes()
        result = verify_receipt(
            receipt, terminal.desk.keeper.roster, need=2, payload=terminal.file
        )
        assert (bool(result), result.approvers) == (True, ("user2", "user3"))
        assert f"signature {part} of 3" in result.summary


def test_report_lists_each_signature_and_marks_it_as_lost_only_if_it_has_no_receipt(terminal):
    entries = terminal.desk.entries()
    ceremonies = ceremonies_in_journal(entries)
    assert [ceremony.known for ceremony in ceremonies] == [JournalledOutcome.DONE] * 3
    unsaved = tuple(entry for entry in entries if not entry.act.endswith("_saved"))
    for part, ceremony in enumerate(ceremonies, 1):
        for known in (entries, unsaved):
            context = ReportContext(
                cluster="",
                is_embedded=True,
                roster=terminal.desk.keeper.roster,
                entries=known,
                last_seal="",
                made_at=terminal.desk.clock(),
            )
            report = report_of_journalled_ceremony(ceremony, context)
            fields = rows(report)
            assert (fields["Network"], str(fields["Signature"])) == ("bitcoin", f"{part} of 3")
            assert ("It may be lost" in journal_limits(report)) is (known is unsaved)


def test_audit_log_is_expected_to_have_one_token_for_each_signature(terminal):
    topics = [trace.family.name for trace in traces(terminal.desk.entries()) if trace.is_sure]
    assert topics.count("TOKEN") == 3
