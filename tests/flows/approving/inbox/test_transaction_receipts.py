# SPDX-License-Identifier: Apache-2.0
"""Tests for verifying the receipt of one of a transaction's signatures."""

import base64
from dataclasses import replace

import pytest

from approver_gui.coins.transactions import finish_transaction
from approver_gui.errors import TokenFileError
from approver_gui.flows.approving.inbox.receipt_matching import match_receipt, record_match
from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.tokens.sheet import SheetKey
from approver_gui.verify import verify_receipt
from tests.coins.wallet import (
    COSIGNER,
    KEY,
    bitcoin_payment,
    ethereum_payment,
    safe_transaction,
)
from tests.flows.approving.transactions import (
    THREE_INPUTS,
    Transaction,
    approve_for_receipts,
    problems,
)

FORMS = {
    "binary PSBT": Transaction(),
    "base64 PSBT": Transaction(base64.b64encode(bitcoin_payment())),
    "Ethereum": Transaction(ethereum_payment(), "eip155:1", "tx.txt"),
    "Safe": Transaction(safe_transaction(), "eip155:1", "safe.json"),
}


def verify(approver, receipt, payload=THREE_INPUTS.payload):
    approvers = {"user1": approver.store.key_info("user1").public}
    return verify_receipt(dump(receipt), approvers, need=1, payload=payload)


def match(approver, receipt, payload=None):
    (path := approver.folder / "receipt.json").write_bytes(dump(receipt))
    return match_receipt(path, approver.journal, approver.store.key_infos(), payload)


def test_each_receipt_verifies_with_the_unsigned_file_and_states_its_signature_number(approver):
    for part, receipt in enumerate(approve_for_receipts(approver), 1):
        result = verify(approver, receipt)
        assert result
        assert f"created signature {part} of 3" in result.summary


def test_receipt_verifies_only_with_the_transaction_file_that_was_approved(approver):
    receipt = approve_for_receipts(approver)[1]
    result = verify(approver, receipt, None)
    assert problems(result) == {"Q4": "doubt"}
    assert "provide the unsigned file" in result.summary
    assert problems(verify(approver, receipt, bitcoin_payment())) == {
        "Q3": "stop",
        "Q4": "doubt",
    }


@pytest.mark.parametrize("transaction", FORMS.values(), ids=FORMS)
def test_receipt_check_refuses_the_signed_transaction_and_names_the_unsigned_file(
    approver, transaction
):
    (receipt,) = approve_for_receipts(approver, transaction)
    assert verify(approver, receipt, transaction.payload)
    signed = finish_transaction(
        transaction.payload, KEY.point, transaction.network, [receipt.signature]
    )
    with pytest.raises(TokenFileError, match=f"approved as {transaction.name}"):
        verify(approver, receipt, signed.data)


@pytest.mark.long
@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"signature": b""}, "does not verify"),
        ({"public_pem": b""}, "does not verify"),
        ({"digest": b"short"}, "does not verify"),
        ({"signature": KEY.sign(THREE_INPUTS.digests[1])}, "does not verify"),
        (
            {"signature": KEY.sign(THREE_INPUTS.digests[1]), "digest": THREE_INPUTS.digests[1]},
            "something other",
        ),
        (
            {"signature": COSIGNER.sign(THREE_INPUTS.digests[0]), "public_pem": COSIGNER.pem},
            "different key",
        ),
    ],
)
def test_changed_receipt_is_a_stop_even_without_the_file(approver, changes, message):
    receipt = replace(approve_for_receipts(approver)[0], **changes)
    result = verify(approver, receipt, None)
    assert problems(result) == problems(match(approver, receipt)) == {"Q4": "stop"}
    assert message in result.summary


@pytest.mark.long
@pytest.mark.parametrize(
    "sheet",
    [
        THREE_INPUTS.sheet(1, digest="11" * 32),
        THREE_INPUTS.sheet(1, part="2"),
        THREE_INPUTS.sheet(1, parts="1"),
        THREE_INPUTS.sheet(1, network="eip155:1"),
        THREE_INPUTS.sheet(1, public_key=COSIGNER.point.hex()),
        replace(THREE_INPUTS.sheet(1), key=SheetKey("0x220d")),
    ],
)
def test_incorrect_sheet_is_a_stop_even_if_it_was_approved(approver, sheet):
    receipt = approve_for_receipts(approver, sheet=sheet)[0]
    assert problems(verify(approver, receipt)) == {"Q4": "stop"}
    assert "Q4" in problems(match(approver, receipt))
    assert problems(match(approver, receipt, approver.drive / THREE_INPUTS.name)) == {
        "Q4": "stop"
    }


def test_approver_can_match_receipts_without_the_file_if_its_digests_were_verified(approver):
    for part, receipt in enumerate(approve_for_receipts(approver), 1):
        matched = record_match(match(approver, receipt), approver.journal)
        assert matched.recorded_at
        assert str(matched.headline).endswith(f"(signature {part} of 3)")
