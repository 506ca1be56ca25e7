# SPDX-License-Identifier: Apache-2.0
"""Tests that stored payloads are found by digest, and deleted when their operation ends."""

from dataclasses import replace

import pytest

from approver_gui.flows.approving.code_exchange import CodeContent, keep_received
from approver_gui.flows.approving.files.stored_payloads import delete_scanned, unrecorded_files
from approver_gui.flows.approving.flow import ApproverFlow
from tests.flows.approving.history import INVOICE
from tests.flows.approving.operation import ECDSA_ARGUMENTS
from tests.flows.approving.receipts import (
    SHEET_KEY,
    close_pending,
    receipt_for,
    record_with_payloads,
)
from tests.flows.approving.reviews import (
    PAYMENTS_NAME,
    VALID_PAYMENTS,
    accept_request,
    flagged_checks,
    open_token,
    reject_file,
    send_request,
    withdraw_review,
)


@pytest.fixture
def received(approver):
    """Give the approver's flow a folder for scans, and return it."""
    folder = approver.folder / "received"
    approver.flow = ApproverFlow(
        approver.store, approver.journal, approver.clock, received=folder
    )
    return folder


def scan_request(approver, received, **changes):
    folder = send_request(approver, key=SHEET_KEY, **changes).parent
    files = {it.name: it.read_bytes() for it in folder.iterdir()}
    (path,) = keep_received(CodeContent(files), received, approver.clock())
    return path


def copies(approver):
    paths = (*approver.folder.glob("reviewed/*"), *approver.folder.glob("received/*/*"))
    return [path for path in paths if path.read_bytes() == VALID_PAYMENTS]


def test_reviewed_payload_is_used_instead_of_another_file_with_its_name(approver):
    accept_request(approver)
    path = open_token(approver).path
    path.with_name(PAYMENTS_NAME).write_bytes(INVOICE)
    opened = approver.flow.open(path)
    assert (opened.attached_sheet.preview.raw, opened.is_confirmation) == (VALID_PAYMENTS, True)


def test_scanned_payload_is_used_instead_of_another_file_with_its_name(approver, received):
    scan_request(approver, received)
    path = open_token(approver, key=SHEET_KEY).path
    path.with_name(PAYMENTS_NAME).write_bytes(INVOICE)
    opened = approver.flow.open(path)
    assert (opened.attached_sheet.preview.raw, flagged_checks(opened)) == (
        VALID_PAYMENTS,
        set(),
    )


@pytest.mark.parametrize("ending", ["rejection", "withdrawal", "receipt", "expiry"])
def test_every_copy_is_deleted_when_its_operation_ends(approver, received, ending):
    path = scan_request(approver, received)
    approver.approve(approver.flow.open(path))
    approver.clock.move(days=6)
    approver.flow.sweep()
    assert len(copies(approver)) == 2
    if ending == "rejection":
        reject_file(approver, path)
    elif ending == "withdrawal":
        withdraw_review(approver)
    elif ending == "receipt":
        signed = approver.approve(open_token(approver, key=SHEET_KEY))
        approver.flow.sweep()
        assert len(copies(approver)) == 2  # The token may expire and be replaced.
        assert record_with_payloads(approver, received, receipt_for(approver, signed)).is_match
    else:
        approver.clock.move(days=1)
        approver.flow.sweep()
    assert (copies(approver), path.exists()) == ([], True)


def approve_with_sha384(approver, received, *, is_scanned):
    """Approve a token whose receipt needs the payload, of which one copy is stored."""
    arguments = tuple({**dict(ECDSA_ARGUMENTS), "hash": "sha384"}.items())
    if is_scanned:
        scan_request(approver, received, arguments=arguments)
    else:
        accept_request(approver, key=SHEET_KEY, arguments=arguments)
    flow = approver.flow
    return approver.approve(
        flow.open(open_token(approver, key=SHEET_KEY, arguments=arguments).path)
    )


@pytest.mark.parametrize("is_scanned", [False, True])
def test_stored_payload_verifies_a_receipt_and_is_deleted_only_after_the_match(
    approver, received, is_scanned
):
    flow = approver.flow
    signed = approve_with_sha384(approver, received, is_scanned=is_scanned)
    honest = receipt_for(approver, signed)
    for other, mark in (
        (replace(honest, token=replace(honest.token, approvals=())), "doubt"),
        (receipt_for(approver, signed, INVOICE), "stop"),
    ):
        assert record_with_payloads(approver, received, other).verdict.value == mark
        flow.sweep()
        assert len(copies(approver)) == 1
    assert (record_with_payloads(approver, received, honest).is_match, copies(approver)) == (
        True,
        [],
    )


@pytest.mark.parametrize("is_scanned", [False, True])
@pytest.mark.parametrize("ending", ["receipt", "closing", "limit"])
def test_payload_is_kept_after_expiry_while_an_approval_waits_for_its_receipt(
    approver, received, is_scanned, ending
):
    signed = approve_with_sha384(approver, received, is_scanned=is_scanned)
    receipt = receipt_for(approver, signed)
    approver.clock.move(days=29)
    approver.flow.sweep()
    assert len(copies(approver)) == 1
    if ending == "receipt":
        assert record_with_payloads(approver, received, receipt).is_match
    elif ending == "closing":
        close_pending(approver)
    else:
        approver.clock.move(days=1)
    approver.flow.sweep()
    assert copies(approver) == []


def test_only_the_same_receipt_still_matches_after_its_payload_is_deleted(approver, received):
    signed = approve_with_sha384(approver, received, is_scanned=False)
    honest, other = receipt_for(approver, signed), receipt_for(approver, signed, INVOICE)
    results = [
        record_with_payloads(approver, received, it).is_match for it in (honest, honest, other)
    ]
    assert results == [True, True, False]


def test_payload_is_kept_while_another_accepted_operation_needs_it(approver):
    accept_request(approver, b"Notes\n")
    accept_request(approver, b"Notes\n", requester="user8")
    approver.flow.withdraw(approver.flow.awaiting_token()[0])
    assert (
        open_token(approver, b"Notes\n", requester="user8").attached_sheet.preview.raw
        == b"Notes\n"
    )


def test_scans_of_older_versions_are_listed_and_deleted_only_on_request(approver, received):
    recorded = scan_request(approver, received)
    (old := received / "old" / PAYMENTS_NAME).parent.mkdir()
    old.write_bytes(VALID_PAYMENTS)
    approver.clock.move(days=100)
    approver.flow.sweep()
    assert unrecorded_files(received) == (old,) == tuple(copies(approver))
    delete_scanned(unrecorded_files(received))
    assert (old.parent.exists(), recorded.exists()) == (False, True)
