# SPDX-License-Identifier: Apache-2.0
"""Compares the Ethereum readers with eth-account on seeded random transactions and messages."""

import re

import pytest
from eth_account import Account
from eth_account._utils.legacy_transactions import serializable_unsigned_transaction_from_dict
from eth_account.messages import encode_typed_data
from eth_keys.datatypes import PrivateKey
from eth_utils import from_wei

from approver_gui.coins.transactions import finish_transaction, key_addresses, read_transaction
from approver_gui.parsing.json_text import is_shallow
from tests.chains import ethereum_wallet as wallet
from tests.chains.bitcoin_wallet import ORDER
from tests.chains.ethereum_wallet import (
    members,
    random_address,
    random_call,
    random_number,
)

TRANSACTIONS, MESSAGES, KEYS = 200, 200, 200  # for each test
DOMAIN_FIELDS = {
    "name": "string",
    "version": "string",
    "chainId": "uint256",
    "verifyingContract": "address",
    "salt": "bytes32",
}
STRUCT_NAMES = ("Order", "asset", "Item", "Item2", "_Leg", "Zone", "B", "a")


def random_chain(dice) -> int:
    return dice.choice((1, 11155111, 110, 111, 1 + random_number(dice, 48)))


def random_transaction(dice, kind: int) -> tuple[dict, list[tuple[str, int]]]:
    to, value, data, payments = random_call(dice)
    if kind != 4 and dice.random() < 0.1:  # Type 4 cannot create a contract.
        to, payments = b"", []
    accesses = [
        {
            "address": random_address(dice),
            "storageKeys": [
                f"0x{random_number(dice, 256):064x}" for _ in range(dice.randint(0, 3))
            ],
        }
        for _ in range(dice.randint(0, 3))
    ]
    delegations = [
        {"chainId": dice.choice((0, 1)), "address": random_address(dice)}
        | {"nonce": random_number(dice, 63), "yParity": dice.randint(0, 1)}
        | {"r": dice.randrange(1, ORDER), "s": dice.randrange(1, ORDER // 2)}
        for _ in range(dice.randint(1, 3))
    ]
    tip, price = sorted((random_number(dice, 64), random_number(dice, 64)))
    fields = {
        "chainId": random_chain(dice),
        "nonce": random_number(dice, 63),
        "gas": random_number(dice, 32),
    }
    fields |= {"to": to, "value": value, "data": data}
    return fields | wallet.type_fields(kind, price, tip, accesses, delegations), payments


def random_key(dice) -> tuple[PrivateKey, bytes]:
    key = PrivateKey(dice.randbytes(32))
    return key, key.public_key.to_compressed_bytes()


def finish(file: bytes, point: bytes, network: str, signed) -> bytes:
    """Finish a file with eth-account's r and both values of s, which must give one result."""
    (result,) = {
        finish_transaction(file, point, network, [signed.r.to_bytes(32) + s.to_bytes(32)]).data
        for s in (signed.s, ORDER - signed.s)
    }
    return bytes.fromhex(result.decode().removeprefix("0x"))


@pytest.mark.parametrize("kind", wallet.TYPES)
def test_review_and_signed_transaction_agree_with_eth_account(dice, kind):
    key, point = random_key(dice)
    for _ in range(TRANSACTIONS):
        fields, payments = random_transaction(dice, kind)
        file, network = wallet.unsigned_file(fields), f"eip155:{fields['chainId']}"
        review = read_transaction(file, point, network)
        assert review.digests == (serializable_unsigned_transaction_from_dict(fields).hash(),)
        assert [(item.address, item.units) for item in review.transfers] == payments
        assert review.fee == fields["gas"] * fields.get("gasPrice", fields.get("maxFeePerGas"))
        if payments and fields["value"]:
            (shown,) = (item for part in review.preview.parts for item in part.payments)
            assert shown.amount == from_wei(fields["value"], "ether")
        signed = Account.sign_transaction(fields, key)
        assert finish(file, point, network, signed) == signed.raw_transaction


def compare_typed_data(document: dict, key: PrivateKey, point: bytes):
    """Compare the digest and the signature with eth-account's, and return the review."""
    file = wallet.typed_data_file(document)
    network = f"eip155:{document['domain']['chainId']}"
    signed = Account.sign_message(encode_typed_data(full_message=document), key)
    review = read_transaction(file, point, network)
    assert review.digests == (signed.message_hash,)
    assert finish(file, point, network, signed) == signed.signature
    return review


def test_safe_transactions_agree_with_eth_account(dice):
    key, point = random_key(dice)
    for _ in range(MESSAGES):
        *call, payments = random_call(dice)
        chain, safe, nonce = random_chain(dice), random_address(dice), random_number(dice, 256)
        document = wallet.safe_transaction(chain, safe, *call, nonce)
        review = compare_typed_data(document, key, point)
        assert [(item.address, item.units) for item in review.transfers] == payments


def random_types(dice, depth: int) -> dict[str, dict[str, str]]:
    """Return ``depth`` structs, each of which contains the next and possibly later ones."""
    names, types = dice.sample(STRUCT_NAMES, depth), {}
    for level, name in enumerate(names, 1):
        size = dice.randint(1, 32)
        sized = (f"uint{8 * size}", f"int{8 * size}", f"bytes{size}")
        choices = ("address", "bool", "string", "bytes", *sized, *names[level:])
        kinds = [*dice.choices(choices, k=dice.randint(1, 4)), *names[level : level + 1]]
        dice.shuffle(kinds)
        suffixes = ("", "", "", "", "[]", "[1]", "[2]", "[][]", "[2][]", "[][2]")
        # A struct can contain itself only in an array that may be empty.
        own = {"more": f"{name}[]"} if dice.random() < 0.1 else {}
        types[name] = {f"f{n}": kind + dice.choice(suffixes) for n, kind in enumerate(kinds)}
        types[name] |= own
    return types


def random_value(dice, types, kind: str, depth: int = 0):
    if array := re.fullmatch(r"(.+)\[(\d*)\]", kind):
        length = int(array[2] or (dice.randint(0, 2) if depth < 4 else 0))
        return [random_value(dice, types, array[1], depth + 1) for _ in range(length)]
    if kind in types:
        fields = types[kind].items()
        return {name: random_value(dice, types, inner, depth + 1) for name, inner in fields}
    if integer := re.fullmatch(r"(u?)int(\d+)", kind):
        bits = int(integer[2])
        value = random_number(dice, bits) - (0 if integer[1] else 2 ** (bits - 1))
        return dice.choice((value, str(value), hex(value) if value >= 0 else value))
    if kind.startswith("bytes"):
        return dice.randbytes(int(kind.removeprefix("bytes") or dice.randint(0, 70)))
    text = "".join(dice.choices('ab 0"\\\n\u00e4\u20ac\U0001f600', k=dice.randint(0, 40)))
    address = dice.choice((str, str.lower))(random_address(dice))
    return {"address": address, "bool": dice.random() < 0.5, "string": text}[kind]


@pytest.mark.parametrize("depth", [1, 2, 3, 4])
def test_nested_typed_data_agrees_with_eth_account(dice, depth):
    (key, point), compared = random_key(dice), 0
    while compared < MESSAGES:
        types = random_types(dice, depth)
        primary = next(iter(types))
        domain = {
            name: kind
            for name, kind in DOMAIN_FIELDS.items()
            if name == "chainId" or dice.random() < 0.5
        }
        types["EIP712Domain"] = domain
        document = {
            "types": {name: members(fields) for name, fields in types.items()},
            "primaryType": primary,
            "domain": random_value(dice, types, "EIP712Domain")
            | {"chainId": random_chain(dice)},
            "message": random_value(dice, types, primary),
        }
        if is_shallow(document, 8):  # The reader refuses JSON that is nested more deeply.
            compare_typed_data(document, key, point)
            compared += 1


def test_key_address_agrees_with_eth_account(dice):
    for _ in range(KEYS):
        key, point = random_key(dice)
        assert key_addresses(point, "eip155:1") == {"account": Account.from_key(key).address}
