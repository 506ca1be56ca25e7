# SPDX-License-Identifier: Apache-2.0
"""Reads a transaction from the Safe Transaction Service, and identifies other Safe exports.

The service's JSON does not name the chain. Its ``safeTxHash`` depends on the chain ID, so a
matching hash confirms both the fields and the chain.

Source: the service's ``multisig-transactions`` API, and EIP-712.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from approver_gui.coins.ethereum import SAFE_TRANSACTION
from approver_gui.coins.ethereum_transaction import ZERO_ADDRESS
from approver_gui.coins.networks import BUILT_IN_CHAIN_IDS, EthereumNetwork
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.typed_data import TypedData, hash_typed_data
from approver_gui.signing.checks import Finding, good, note, stop
from approver_gui.text import Sentence, say

_MEMBERS = {
    name: kind
    for kind, name in map(str.split, SAFE_TRANSACTION.partition("(")[2][:-1].split(","))
}
_HASH = "safeTxHash"
_REQUIRED = ("safe", *_MEMBERS, _HASH)
_IF_NULL = {"data": "0x", "gasToken": ZERO_ADDRESS, "refundReceiver": ZERO_ADDRESS}
_SAFE_ONLY_FIELDS = {_HASH, "safeTxGas", "baseGas", "refundReceiver", "contractTransactionHash"}
_CSV_HEADER = re.compile(r"token_address|safe address|safe_?txhash", re.IGNORECASE)
_SAVE_ONE = say(
    "Propose the transaction in the Safe. Then save the Safe Transaction Service's response"
    " for /api/v2/multisig-transactions/SAFE_TX_HASH/, or export typed data (EIP-712)."
)
_ONLY_CALLS = say(
    "The file is a list of calls, such as a batch from the Safe Transaction Builder. It lacks"
    " the Safe's nonce, the gas fields and the safeTxHash, so there is nothing to sign yet."
)


@dataclass(frozen=True, slots=True)
class SafeExport:
    """The typed data of a Safe transaction, and the findings about the file that it is from."""

    typed_data: TypedData
    findings: tuple[Finding, ...]


def read_safe_export(document: object, network: EthereumNetwork) -> SafeExport | None:
    """Read one transaction of the service, or a page with one pending transaction.

    Returns None if the JSON is typed data or is not from a Safe.
    Raises TransactionError if the export is incomplete or ambiguous, or its hash is wrong.
    """
    if isinstance(document, list):
        return _read_page(document, network)
    if not isinstance(document, dict) or "primaryType" in document:
        return None
    if isinstance(results := document.get("results"), list):
        if not results:
            raise _refusal(say("The page from the Safe Transaction Service is empty."))
        return _read_page(results, network)
    if _is_transaction(document):
        return _read_transaction(document, network)
    if problem := _describe_other_export(document):
        raise _refusal(problem)
    return None


def refuse_safe_table(text: str) -> None:
    """Raise TransactionError if the text is a CSV export of a Safe or of its CSV Airdrop."""
    if _CSV_HEADER.search(text.lstrip().partition("\n")[0]):
        message = say(
            "The file is a table of transfers. It lacks the signed fields of a Safe"
            " transaction, such as data and safeTxGas."
        )
        raise _refusal(message)


def _is_transaction(item: object) -> bool:
    return isinstance(item, dict) and not _SAFE_ONLY_FIELDS.isdisjoint(item)


def _is_call(item: object) -> bool:
    return isinstance(item, dict) and "to" in item


def _read_page(items: list[object], network: EthereumNetwork) -> SafeExport | None:
    transactions = [it for it in items if isinstance(it, dict) and _is_transaction(it)]
    if not transactions:
        if any(isinstance(it, dict) and {"transaction", "txType"} & it.keys() for it in items):
            message = say("The list lacks the signed fields of a Safe transaction.")
            raise _refusal(message)
        if items and all(map(_is_call, items)):
            raise _refusal(_ONLY_CALLS)
        return None
    pending = [item for item in transactions if item.get("isExecuted") is not True]
    if len(transactions) > 1 and len(pending) != 1:
        message = say(
            "The file lists {count} Safe transactions, of which {pending} are pending. It must"
            " contain exactly one pending transaction."
        )
        raise _refusal(message.format(count=len(transactions), pending=len(pending)))
    export = _read_transaction((pending or transactions)[0], network)
    if len(items) == 1:
        return export
    message = say(
        "Only one Safe transaction in the file is shown and signed. Other entries: {count}."
    )
    finding = note("X2", message, count=len(items) - 1)
    return SafeExport(export.typed_data, (*export.findings, finding))


def _read_transaction(untrusted: Mapping[str, object], network: EthereumNetwork) -> SafeExport:
    # A proposal to the service has another name for the hash.
    fields = {_HASH: untrusted.get("contractTransactionHash"), **untrusted}
    fields |= {name: value for name, value in _IF_NULL.items() if fields.get(name) is None}
    if missing := [name for name in _REQUIRED if fields.get(name) is None]:
        message = say("The Safe transaction lacks these fields: {names}.")
        raise _refusal(message.format(names=", ".join(missing)))
    stated = str(fields[_HASH]).lower()
    # If the hash is for another chain, or for none (Safes before 1.3.0), X9 reports that.
    for chain_id in dict.fromkeys((network.chain_id, *BUILT_IN_CHAIN_IDS, None)):
        typed_data = _typed_data(fields, chain_id)
        if stated == f"0x{typed_data.digest.hex()}":
            return SafeExport(typed_data, tuple(_findings(fields)))
    message = say(
        "The safeTxHash in the file does not match the Safe transaction's fields on {chain}."
        " The file was changed, or it is for another chain."
    )
    hint = say("Check the network, and save the transaction from the Safe's service again.")
    raise TransactionError(stop("X2", message, chain=network.label), hint)


def _typed_data(fields: Mapping[str, object], chain_id: int | None) -> TypedData:
    chain = {} if chain_id is None else {"chainId": chain_id}
    return hash_typed_data(
        {
            "primaryType": "SafeTx",
            "types": {"SafeTx": [{"name": n, "type": kind} for n, kind in _MEMBERS.items()]},
            "domain": {**chain, "verifyingContract": fields["safe"]},
            "message": {name: fields[name] for name in _MEMBERS},
        }
    )


def _findings(fields: Mapping[str, object]) -> Iterator[Finding]:
    yield good("X2", say("The safeTxHash in the file matches the transaction's fields."))
    if fields.keys() - set(_REQUIRED):
        message = say(
            "The file's other fields, such as dataDecoded, origin and confirmations, are not"
            " signed. They are not shown or checked."
        )
        yield note("X2", message)
    if fields.get("isExecuted") is True:
        yield note("X2", say("The file states that the transaction was already executed."))


def _describe_other_export(document: Mapping[str, object]) -> Sentence | None:
    """Return the reason why a Safe export cannot be signed, or None for other JSON."""
    calls = document.get("transactions")
    inner = document.get("data")
    if isinstance(calls, list) and ("meta" in document or any(map(_is_call, calls))):
        return _ONLY_CALLS
    if _is_transaction(inner):
        return say(
            "The file is a transaction from the Safe's Protocol Kit. It lacks the Safe's"
            " address and the safeTxHash."
        )
    if {"txInfo", "txData", "detailedExecutionInfo"} & document.keys():
        return say(
            "The file is the Safe web app's description of a transaction. It lacks the signed"
            " fields in the form that the Safe Transaction Service uses."
        )
    names = {*document, *(inner if isinstance(inner, dict) else ())}
    if names & {"safe", "safeAddress", "addedSafes", "addressBook", "masterCopy"}:
        return say(
            "The file is about a Safe, but it lacks the fields of a transaction, such as"
            " safeTxGas and safeTxHash."
        )
    return None


def _refusal(problem: Sentence) -> TransactionError:
    return TransactionError(stop("X2", problem), _SAVE_ONE)
