# SPDX-License-Identifier: Apache-2.0
"""An Ethereum wallet made of eth-account, which shares no code with Approver GUI's reader."""

import json

import eth_abi
import rlp
from eth_abi.packed import encode_packed
from eth_account._utils.legacy_transactions import serializable_unsigned_transaction_from_dict
from eth_utils import function_signature_to_4byte_selector, to_checksum_address

TYPES = (0, 1, 2, 4)
ZERO_ADDRESS = "0x" + "00" * 20
SAFE_FIELDS = {
    "to": "address",
    "value": "uint256",
    "data": "bytes",
    "operation": "uint8",
    "safeTxGas": "uint256",
    "baseGas": "uint256",
    "gasPrice": "uint256",
    "gasToken": "address",
    "refundReceiver": "address",
    "nonce": "uint256",
}


def random_address(dice) -> str:
    return to_checksum_address(dice.randbytes(20))


def call_data(signature: str, *arguments) -> bytes:
    """Encode a call such as ``transfer(address,uint256)``."""
    types = [name for name in signature.partition("(")[2].removesuffix(")").split(",") if name]
    return function_signature_to_4byte_selector(signature) + eth_abi.encode(types, arguments)


def type_fields(kind: int, price: int, tip: int, accesses=(), delegations=()) -> dict:
    """Return the fields that depend on a transaction's type, as eth-account names them."""
    if kind == 0:
        return {"gasPrice": price}
    fields = {"type": kind, "accessList": list(accesses)}
    if kind == 1:
        return fields | {"gasPrice": price}
    fields |= {"maxFeePerGas": price, "maxPriorityFeePerGas": tip}
    return fields | ({"authorizationList": list(delegations)} if kind == 4 else {})


def unsigned_file(fields: dict) -> bytes:
    """Return a transaction without its signature, in hex."""
    transaction = serializable_unsigned_transaction_from_dict(fields)
    if "type" not in fields:
        return f"0x{rlp.encode(transaction).hex()}\n".encode()
    # eth-account serialises only signed transactions of the newer types.
    signed = type(transaction).from_dict({**transaction.as_dict(), "v": 0, "r": 1, "s": 1})
    encoded = signed.encode()
    return f"0x{encoded[:1].hex()}{rlp.encode(rlp.decode(encoded[1:])[:-3]).hex()}\n".encode()


def signature_of(raw: bytes) -> tuple[int, int]:
    """Return r and s of a signed transaction."""
    *_, r, s = rlp.decode(raw[1:] if raw[0] in TYPES else raw)
    return int.from_bytes(r), int.from_bytes(s)


def members(fields: dict[str, str]) -> list[dict[str, str]]:
    """Return the EIP-712 definition of a struct, given the type of each field."""
    return [{"name": name, "type": kind} for name, kind in fields.items()]


def multi_send(calls) -> bytes:
    """Encode a batch. Each call has an operation, a recipient, a value and data."""
    types = ("uint8", "address", "uint256", "uint256", "bytes")
    packed = (encode_packed(types, (*head, len(data), data)) for *head, data in calls)
    return call_data("multiSend(bytes)", b"".join(packed))


def safe_transaction(
    chain: int, safe: str, to: str, value: int, data: bytes, nonce: int, operation: int = 0
):
    values = (to, value, data, operation, 0, 0, 0, ZERO_ADDRESS, ZERO_ADDRESS, nonce)
    return {
        "types": {
            "EIP712Domain": members({"chainId": "uint256", "verifyingContract": "address"}),
            "SafeTx": members(SAFE_FIELDS),
        },
        "primaryType": "SafeTx",
        "domain": {"chainId": chain, "verifyingContract": safe},
        "message": dict(zip(SAFE_FIELDS, values, strict=True)),
    }


def typed_data_file(document: dict) -> bytes:
    return json.dumps(document, default=lambda data: f"0x{data.hex()}").encode()


def random_number(dice, bits: int) -> int:
    """Return a number of up to ``bits`` bits, often one at which its encoding changes."""
    edges = (0, 1, 127, 128, 255, 256, 2**bits - 1)
    if dice.random() < 0.3:
        return min(dice.choice(edges), 2**bits - 1)
    return dice.getrandbits(dice.randint(1, bits))


def random_call(dice) -> tuple[str, int, bytes, list[tuple[str, int]]]:
    """Return a call's recipient, value and data, and the payments that it makes."""
    to, payee, units = random_address(dice), random_address(dice), random_number(dice, 256)
    unknown = b"\xfe" + dice.randbytes(dice.choice((0, 3, 54, 55, 255, 1000)))
    return dice.choice(
        [
            (to, units, b"", [(to, units)]),
            (to, 0, call_data("transfer(address,uint256)", payee, units), [(payee, units)]),
            (to, 0, call_data("approve(address,uint256)", payee, units), []),
            (to, units, unknown, [(to, units)] if units else []),
        ]
    )
