# SPDX-License-Identifier: Apache-2.0
"""Tests that an approval stays pending until a receipt matches its journal entry."""

from dataclasses import replace

import pytest

from approver_gui.flows.approving.record import OperationRecords
from approver_gui.flows.receipts.receipt_file import ReceiptFile
from approver_gui.journal import summarise
from tests.builders import NOW, a_login_token, a_registration_token
from tests.flows.approving.operation import CREATE_USER, DESPITE_FINDINGS, PAYLOAD, key_token
from tests.flows.approving.receipts import (
    a_receipt,
    approve_for_receipt,
    record_receipt,
    with_other_sheet,
    write_request,
)
from tests.flows.harness import ApproverHarness

P256_ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551


@pytest.fixture
def approver(tmp_path):
    return ApproverHarness(tmp_path)


def problems(match):
    return {item.check_id: item.mark for item in match.findings if item.mark != "good"}


def pending(approver):
    collector = OperationRecords()
    summarise(approver.journal.path, collector.add)
    return collector.pending()


def test_matching_receipt_clears_only_its_own_pending_approval(approver):
    other, receipt = (
        approve_for_receipt(approver, "other", hsms=2),
        approve_for_receipt(approver),
    )
    for _ in range(2):
        match = record_receipt(approver, receipt)
        assert (problems(match), bool(match.recorded_at)) == ({}, True)
    assert len(approver.journal.find("receipt_matched")) == 1
    (left,) = pending(approver)
    assert (left.digest, left.requester) == (other.token.digest.hex(), "user9")
    assert "salaries.csv" in left.operation


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (with_other_sheet, {"J2": "stop"}),
        (lambda r: a_receipt(r.token, r.sheet, b"900000 EUR"), {"Q4": "stop"}),
        (lambda r: replace(r, signature=b"", public_pem=b"", digest=b""), {"Q4": "stop"}),
        (lambda r: replace(r, token=key_token(hsms=1)), {"J1": "stop"}),
        (lambda r: replace(r, token=replace(r.token, approvals=())), {"J3": "doubt"}),
        (lambda r: replace(r, sheet=replace(r.sheet, signatures=())), {"J3": "doubt"}),
        (lambda r: replace(r, done_at=NOW.replace(year=2030)), {"Q6": "doubt"}),
    ],
)
def test_changed_receipt_does_not_clear_the_approval(approver, change, expected):
    match = record_receipt(approver, change(approve_for_receipt(approver)))
    is_noted = "stop" not in expected.values()
    assert (problems(match), bool(match.recorded_at)) == (expected, True)
    assert len(approver.journal.find("receipt_mismatched")) != is_noted
    assert len(approver.journal.find("receipt_noted")) == is_noted
    assert len(pending(approver)) == 1


def test_one_ecdsa_signature_cannot_clear_two_approvals_even_if_its_s_is_negated(approver):
    first, second = (
        approve_for_receipt(approver),
        approve_for_receipt(approver, "again", hsms=2),
    )
    record_receipt(approver, first)
    negated = (P256_ORDER - int.from_bytes(first.signature[32:])).to_bytes(32)
    for signature in (first.signature, first.signature[:32] + negated):
        match = record_receipt(approver, replace(second, signature=signature))
        assert problems(match) == {"J4": "doubt"}
    assert record_receipt(approver, second).is_match


def test_sha384_receipt_is_matched_only_if_the_payload_is_supplied(approver):
    receipt = approve_for_receipt(approver, hash_name="sha384")
    assert problems(record_receipt(approver, receipt)) == {"Q4": "doubt"}
    (payload := approver.drive / "copy").write_bytes(PAYLOAD)
    assert record_receipt(approver, receipt, payload).recorded_at


def test_receipt_without_hsm_signature_is_recorded_as_unproven(approver):
    signed = approver.approve(CREATE_USER.opened(approver), DESPITE_FINDINGS)
    match = record_receipt(approver, ReceiptFile(signed.sheet, signed.token, NOW, "Created."))
    assert "cannot prove the result" in str(match.headline)
    (entry,) = approver.journal.find("receipt_matched")
    assert entry.facts["result_proven"] is False


def test_approval_without_a_sheet_stays_pending_after_its_receipt_is_received(approver):
    attached = approver.flow.open(write_request(approver.folder / "elsewhere")).attached_sheet
    receipt = a_receipt(key_token(hsms=3), attached.file)
    assert problems(record_receipt(approver, receipt)) == {"J1": "doubt"}
    for token in (receipt.token, a_registration_token(), a_login_token()):
        approver.sign(token, DESPITE_FINDINGS)
    assert problems(record_receipt(approver, receipt)) == {"J2": "doubt"}
    assert [item.operation for item in pending(approver)] == [None]
