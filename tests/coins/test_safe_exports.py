# SPDX-License-Identifier: Apache-2.0
"""The JSON of the Safe Transaction Service, and other exports of a Safe."""

import json

import pytest

from approver_gui.coins.transactions import finish_transaction
from approver_gui.coins.typed_data import hash_typed_data
from tests.coins.reviews import ETHEREUM, alarms, headline, messages_of, read, refusal, shown
from tests.coins.safe_exports import a_pending_export, export_file
from tests.coins.wallet import KEY, PAYEE, SAFE, safe_transaction

BASE = "eip155:8453"


def page(*results):
    return {"count": len(results), "next": None, "previous": None, "results": results}


def without(document, *names):
    return {name: value for name, value in document.items() if name not in names}


EXECUTED = a_pending_export(nonce=11) | {"isExecuted": True}


@pytest.mark.parametrize("chain", [1, 8453, 59144])
@pytest.mark.parametrize("wrap", [dict, page, lambda it: [it], lambda it: page(EXECUTED, it)])
def test_service_transaction_is_reviewed_like_its_typed_data(chain, wrap):
    network = f"eip155:{chain}"
    result = read(export_file(wrap(a_pending_export(chain))), network)
    expected = read(safe_transaction(chain=chain), network)
    assert (result.digests, alarms(result)) == (expected.digests, alarms(expected))
    assert shown(result.preview) == shown(expected.preview)
    assert "safeTxHash in the file matches" in messages_of(result, "X2")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_null_addresses_and_windows_encodings_are_read(encoding):
    document = a_pending_export() | {"gasToken": None, "refundReceiver": None, "nonce": "12"}
    assert alarms(read(json.dumps(document).encode(encoding), ETHEREUM)) == []


def test_signature_equals_that_of_the_typed_data():
    data = export_file(a_pending_export(8453))
    signatures = [KEY.sign(read(data, BASE).digests[0])]
    results = (
        finish_transaction(it, KEY.point, BASE, signatures)
        for it in (data, safe_transaction(chain=8453))
    )
    assert len(set(results)) == 1


@pytest.mark.parametrize(
    "change",
    [
        *(
            {name: 1}
            for name in ("value", "operation", "safeTxGas", "baseGas", "gasPrice", "nonce")
        ),
        *(
            {name: "0x" + "12" * 20}
            for name in ("safe", "to", "data", "gasToken", "refundReceiver")
        ),
        {"safeTxHash": "0x" + "00" * 32},
    ],
    ids=str,
)
def test_changed_field_does_not_match_the_hash(change):
    assert refusal(export_file(a_pending_export() | change), ETHEREUM).startswith(
        "X2 The safeTxHash"
    )


def test_hash_for_another_chain_is_a_stop_that_names_the_chain():
    result = read(export_file(a_pending_export(8453)), ETHEREUM)
    assert (alarms(result), "is for Base" in messages_of(result, "X9")) == (["X9 stop"], True)


def test_hash_without_a_chain_is_a_stop():
    typed_data = json.loads(safe_transaction())
    del typed_data["domain"]["chainId"], typed_data["types"]["EIP712Domain"]
    (digest,) = read(export_file(typed_data), ETHEREUM).digests
    result = read(
        export_file(a_pending_export() | {"safeTxHash": f"0x{digest.hex()}"}), ETHEREUM
    )
    assert (alarms(result), "every chain" in messages_of(result, "X9")) == (["X9 stop"], True)


def test_unsigned_content_is_reported_and_not_shown():
    document = a_pending_export() | {"dataDecoded": {"method": "harmless" * 10_000}}
    result = read(export_file(page(EXECUTED, document)), ETHEREUM)
    assert "harmless" not in shown(result.preview) + headline(result)
    assert "not shown or checked" in messages_of(result, "X2")
    assert "Other entries: 1" in messages_of(result, "X2")
    assert "already executed" not in messages_of(result, "X2")
    assert "already executed" in messages_of(read(export_file(EXECUTED), ETHEREUM), "X2")


def test_call_data_above_the_limit_is_refused():
    typed_data = json.loads(safe_transaction())
    typed_data["message"]["data"] = "0x" + "00" * 40_000
    digest = hash_typed_data(typed_data).digest
    document = a_pending_export() | typed_data["message"] | {"safeTxHash": f"0x{digest.hex()}"}
    assert "limit of 64 KiB" in refusal(export_file(document), ETHEREUM)


CALLS = [{"to": PAYEE, "value": "1", "data": None}]
OTHER_EXPORTS = [
    ({"version": "1.0", "chainId": "1", "meta": {}, "transactions": CALLS}, "the Safe's nonce"),
    (CALLS, "the Safe's nonce"),
    (without(a_pending_export(), "safe", "safeTxHash"), "these fields: safe, safeTxHash."),
    (a_pending_export() | {"nonce": None}, "these fields: nonce."),
    (
        {"data": without(a_pending_export(), "safe"), "signatures": {}},
        "lacks the Safe's address",
    ),
    ({"safeAddress": SAFE, "txInfo": {}, "txData": {}}, "web app"),
    (page({"type": "TRANSACTION", "transaction": {}}), "lacks the signed fields"),
    ({"version": "2.0", "data": {"addedSafes": {}}}, "lacks the fields of a transaction"),
    (page(), "is empty"),
    (page(a_pending_export(), a_pending_export(nonce=13)), "2 are pending"),
    (page(EXECUTED, EXECUTED), "0 are pending"),
    (b"token_type,token_address,receiver,amount,id\nnative,,0x12,1,\n", "table of transfers"),
]


@pytest.mark.parametrize(("export", "reason"), OTHER_EXPORTS, ids=range(len(OTHER_EXPORTS)))
def test_other_export_is_refused_with_what_it_lacks(export, reason):
    message = refusal(export if isinstance(export, bytes) else export_file(export), ETHEREUM)
    assert (reason in message, "Safe" in message, "hex" in message) == (True, True, False)
