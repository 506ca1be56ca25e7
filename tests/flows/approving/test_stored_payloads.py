# SPDX-License-Identifier: Apache-2.0
"""Tests that stored payloads are found by digest, and deleted when their operation ends."""

import pytest

from approver_gui.flows.approving.code_exchange import CodeContent, keep_received
from approver_gui.flows.approving.flow import ApproveFlow
from approver_gui.flows.approving.receipt_matching import match_receipt, record_match
from approver_gui.flows.approving.stored_payloads import delete_scanned, unrecorded_files
from approver_gui.flows.receipts.receipt_file import dump
from tests.flows.approving.receipts import a_receipt
from tests.flows.approving.test_record import INVOICE, KEY, withdraw
from tests.flows.approving.test_reviews import (
    HONEST,
    NAME,
    accept,
    open_token,
    reject,
    send_request,
    warnings,
)


@pytest.fixture
def received(approver):
    """Give the approver's flow a folder for scans, and return it."""
    folder = approver.folder / "received"
    approver.flow = ApproveFlow(
        approver.store, approver.journal, approver.clock, received=folder
    )
    return folder


def scan_request(approver, received):
    files = {
        it.name: it.read_bytes() for it in send_request(approver, key=KEY).parent.iterdir()
    }
    (path,) = keep_received(CodeContent(files), received, approver.clock())
    return path


def copies(approver):
    paths = (*approver.folder.glob("reviewed/*"), *approver.folder.glob("received/*/*"))
    return [path for path in paths if path.read_bytes() == HONEST]


def test_reviewed_payload_is_used_instead_of_another_file_with_its_name(approver):
    accept(approver)
    path = open_token(approver).path
    path.with_name(NAME).write_bytes(INVOICE)
    opened = approver.flow.open(path)
    assert (opened.enclosed.picture.raw, opened.is_confirmation) == (HONEST, True)


def test_scanned_payload_is_used_instead_of_another_file_with_its_name(approver, received):
    scan_request(approver, received)
    path = open_token(approver, key=KEY).path
    path.with_name(NAME).write_bytes(INVOICE)
    opened = approver.flow.open(path)
    assert (opened.enclosed.picture.raw, warnings(opened)) == (HONEST, set())


@pytest.mark.parametrize("ending", ["rejection", "withdrawal", "receipt", "expiry"])
def test_every_copy_is_deleted_when_its_operation_ends(approver, received, ending):
    path = scan_request(approver, received)
    approver.approve(approver.flow.open(path))
    approver.clock.move(days=6)
    approver.flow.sweep()
    assert len(copies(approver)) == 2
    if ending == "rejection":
        reject(approver, path)
    elif ending == "withdrawal":
        withdraw(approver)
    elif ending == "receipt":
        signed = approver.approve(open_token(approver, key=KEY))
        approver.flow.sweep()
        assert len(copies(approver)) == 2  # The token may expire and be replaced.
        file = approver.stick / "receipt.json"
        file.write_bytes(dump(a_receipt(signed.token, signed.sheet, HONEST)))
        match = match_receipt(file, approver.journal, approver.store.cards())
        record_match(match, approver.journal, received)
    else:
        approver.clock.move(days=1)
        approver.flow.sweep()
    assert (copies(approver), path.exists()) == ([], True)


def test_payload_is_kept_while_another_accepted_operation_needs_it(approver):
    accept(approver, b"Notes\n")
    accept(approver, b"Notes\n", requester="user8")
    approver.flow.withdraw(approver.flow.awaiting_token()[0])
    assert (
        open_token(approver, b"Notes\n", requester="user8").enclosed.picture.raw == b"Notes\n"
    )


def test_scans_of_older_versions_are_listed_and_deleted_only_on_request(approver, received):
    recorded = scan_request(approver, received)
    (old := received / "old" / NAME).parent.mkdir()
    old.write_bytes(HONEST)
    approver.clock.move(days=100)
    approver.flow.sweep()
    assert unrecorded_files(received) == (old,) == tuple(copies(approver))
    delete_scanned(unrecorded_files(received))
    assert (old.parent.exists(), recorded.exists()) == (False, True)
