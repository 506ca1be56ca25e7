# SPDX-License-Identifier: Apache-2.0
"""Tests for the receipts and reports of a transaction that the embedded cluster signed."""

import json
from base64 import b64encode
from pathlib import Path

import pytest

from approver_gui.coins import secp256k1
from approver_gui.features.evidence.history import JournalledOutcome
from approver_gui.features.evidence.hsm_log_matching import traces
from approver_gui.features.evidence.past_reports import report_of_journalled_ceremony
from approver_gui.features.evidence.report import ReportContext
from approver_gui.flows.ceremony.operations.payload import read_source
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.transactions import transaction_operations
from approver_gui.keys.algorithms import KeyKind
from approver_gui.verify import verify_receipt
from tests.cli.console import Console
from tests.cli.transaction_terminal import TransactionTerminal
from tests.coins import wallet
from tests.features.evidence.exports import YEAR_OPTIONS, StoringCoordinator, row_warnings
from tests.features.evidence.histories import ceremonies_in_journal
from tests.features.evidence.report_text import journal_limits, report_rows
from tests.flows.cluster_harness import USERS, public_key_of
from tests.hsm.approvers import approved_sheet

pytestmark = pytest.mark.long


@pytest.fixture
def terminal(tmp_path):
    terminal = TransactionTerminal(tmp_path)
    terminal.sign(meanwhile=[terminal.approve()])
    return terminal


def test_every_receipt_of_an_executed_transaction_verifies_with_the_unsigned_file(terminal):
    for part in (1, 2, 3):
        receipt = Path(f"{terminal.out}.{part}.receipt.json").read_bytes()
        result = verify_receipt(
            receipt, terminal.desk.roster_store.roster, need=2, payload=terminal.file
        )
        assert (bool(result), result.approvers) == (True, ("user2", "user3"))
        assert f"signature {part} of 3" in result.summary


def test_report_lists_each_signature_and_marks_it_as_lost_only_if_it_has_no_receipt(terminal):
    entries = terminal.desk.entries()
    ceremonies = ceremonies_in_journal(entries)
    assert [ceremony.known for ceremony in ceremonies] == [JournalledOutcome.DONE] * 3
    unsaved = tuple(entry for entry in entries if not entry.event.endswith("_saved"))
    for part, ceremony in enumerate(ceremonies, 1):
        for known in (entries, unsaved):
            context = ReportContext(
                cluster="",
                is_embedded=True,
                roster=terminal.desk.roster_store.roster,
                entries=known,
                last_seal="",
                made_at=terminal.desk.clock(),
            )
            report = report_of_journalled_ceremony(ceremony, context)
            fields = report_rows(report)
            assert (fields["Network"], str(fields["Signature"])) == ("bitcoin", f"{part} of 3")
            assert ("It may be lost" in journal_limits(report)) is (known is unsaved)


@pytest.mark.parametrize("is_forged", [False, True])
def test_export_has_no_warning_for_a_transaction_but_checks_its_signature(tmp_path, is_forged):
    home, file = StoringCoordinator(tmp_path / "home"), tmp_path / "payment.psbt"
    home.make_key("coin-key", KeyKind.K256)
    home.flow.session.close()
    home.log_in()
    pem = public_key_of(home.cluster.state, "coin-key")
    file.write_bytes(wallet.bitcoin_payment(secp256k1.public_key_of(pem), 1))
    (part,) = transaction_operations(home.key("coin-key"), read_source(file), "bitcoin", pem)
    ceremony = home.ready(part)
    home.flow.add(ceremony.id, [("sheet.json", approved_sheet(ceremony.sheet, *USERS[:2]))])
    home.execute(ceremony)
    if is_forged:
        path = SignatureStore(home.places.signatures_folder).receipt_path(ceremony.id)
        fields = json.loads(path.read_bytes()) | {"signature": b64encode(b"\1" * 64).decode()}
        path.write_text(json.dumps(fields))
    Console(home.folder).run("report", *YEAR_OPTIONS, "--out", tmp_path / "export")
    ended = Console(tmp_path / "auditor").run(
        "report", "--verify", tmp_path / "export", "--json"
    )
    assert (ended.json["receipts"], len(ended.json["problems"])) == (not is_forged, is_forged)
    assert row_warnings(ended) == []
    limit = "belongs to its unsigned file"
    assert [limit in it for it in ended.json["not_checked"]] == [True] * (not is_forged)
    shown = Console(tmp_path / "auditor").run("report", "--verify", tmp_path / "export")
    assert (limit in shown.out) is not is_forged


def test_audit_log_is_expected_to_have_one_token_for_each_signature(terminal):
    topics = [trace.family.name for trace in traces(terminal.desk.entries()) if trace.is_sure]
    assert topics.count("TOKEN") == 3
