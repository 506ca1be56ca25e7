# SPDX-License-Identifier: Apache-2.0
"""Sample transactions of every kind, and random changes to their bytes and structure."""

import json
from dataclasses import replace

from approver_gui.coins.bitcoin_scripts import key_scripts, p2sh, p2wsh
from approver_gui.coins.ethereum import PERMIT
from approver_gui.coins.ethereum_transaction import decode_rlp, key_address
from approver_gui.coins.psbt import compact_size, little_endian, parse_psbt, sized
from tests.coins.wallet import (
    COIN,
    COSIGNER,
    KEY,
    NOBODY,
    PAYEE,
    PAYEE_SCRIPT,
    SAFE,
    USDC,
    call_data,
    multisig,
    psbt,
    rlp,
    safe_transaction,
    typed_data,
    unsigned_transaction,
)

OWN, SHARED = key_scripts(KEY.point), multisig(2, KEY.point, COSIGNER.point)
ACCOUNT = key_address(KEY.point)
_LABELS = {b"\6" + KEY.point: bytes(8), b"\3": little_endian(1), b"\xf0": b"note"}
_OUTPUTS = [(COIN // 2, PAYEE_SCRIPT), (COIN // 2 - 900, OWN.p2wpkh), (0, b"\x6a\2hi")]
_INPUTS = {
    "witness utxo": [
        (COIN, OWN.p2wpkh, {b"\0": None, b"\1": little_endian(COIN, 8) + sized(OWN.p2wpkh)})
    ],
    "single key": [(COIN // 2, OWN.p2pkh, _LABELS), (COIN // 2, OWN.p2sh_p2wpkh)],
    "multisig": [(COIN, p2wsh(SHARED), {b"\5": SHARED}), (100, PAYEE_SCRIPT)],
}
PSBTS = {
    f"{name}, version {version}": psbt(inputs, _OUTPUTS, version=version)
    for name, inputs in _INPUTS.items()
    for version in (0, 2)
}
_TRANSFER = call_data("a9059cbb", PAYEE, 5)
TRANSACTIONS = {
    "type 0": unsigned_transaction(0),
    "type 1": unsigned_transaction(
        1, accessList=[[USDC, [b"\1" * 32, b"\2" * 32]], [SAFE, []]]
    ),
    "type 4": unsigned_transaction(4),
    "transfer": unsigned_transaction(2, to=USDC, value=0, data=_TRANSFER),
    "approve": unsigned_transaction(2, to=USDC, value=0, data=call_data("095ea7b3", SAFE, 5)),
    "new contract": unsigned_transaction(2, to=b"", data=b"\x60\x80"),
}
_ORDER = {
    "types": {
        "EIP712Domain": [{"name": "chainId", "type": "uint256"}],
        "Order": [{"name": "items", "type": "Item[]"}, {"name": "grid", "type": "int8[][2]"}],
        "Item": [
            {"name": "text", "type": "string"},
            {"name": "tag", "type": "bytes2"},
            {"name": "paid", "type": "bool"},
        ],
    },
    "primaryType": "Order",
    "domain": {"chainId": 1},
    "message": {"items": [{"text": "Tea", "tag": "0x0102", "paid": True}], "grid": [[-1], []]},
}
_PERMIT = {"owner": ACCOUNT, "spender": PAYEE, "value": "5", "nonce": 0, "deadline": 9}
TYPED_DATA = {
    "safe transfer": safe_transaction(USDC, 0, _TRANSFER),
    "safe owner": safe_transaction(SAFE, 0, call_data("0d582f13", PAYEE, 2)),
    "permit": typed_data(PERMIT, _PERMIT, name="USD Coin", chainId=1, verifyingContract=USDC),
    "order": json.dumps(_ORDER).encode(),
}
_NUMBERS = (0, 1, 2, 127, 128, 253, 256, 500_000_000, COIN, 2**32 - 1, 2**63, 2**64 - 1)
_SCRIPTS = (*OWN, SHARED, p2wsh(SHARED), p2sh(p2wsh(SHARED)), b"", b"\x51\x20" + bytes(32))
_SELECTORS = (
    "a9059cbb",
    "095ea7b3",
    "0d582f13",
    "e318b52b",
    "694e80c3",
    "f2fde38b",
    "12345678",
)


def mutate_bytes(data, dice):
    """Replace, insert, remove or repeat a few bytes."""
    start = dice.randrange(len(data) + 1)
    end = start + dice.choice((0, 1, 1, 1, 2, 8))
    copied = data[dice.randrange(len(data) + 1) :][: end - start or 4]
    new = dice.choice((b"", b"\0", b"\xff", dice.randbytes(end - start), copied, copied))
    return data[:start] + new + data[end:]


def mutate_psbt(data, dice):
    """Change, add or remove a field or an output, and keep the file well formed."""
    parsed = parse_psbt(data)
    top, inputs = dict(parsed.global_fields), [dict(item) for item in parsed.input_fields]
    outputs = [dict(item) for item in parsed.output_fields]
    fields, number = dice.choice((top, *inputs, *outputs)), dice.choice(_NUMBERS)
    script = dice.choice(_SCRIPTS)
    key = bytes([dice.choice((*range(25), 0xFB, 0xFC, dice.randrange(256)))])
    key += dice.choice((b"", b"", b"", b"\1", KEY.point))
    values = [
        little_endian(number % 2**32),
        little_endian(number, 8),
        compact_size(number),
        script,
    ]
    values.append(little_endian(number, 8) + sized(script))
    match dice.randrange(6):
        case 0 if fields:
            del fields[dice.choice(list(fields))]
        case 1 if fields:
            fields[dice.choice(list(fields))] = dice.choice(values)
        case 2 | 3 if fields:
            key = dice.choice(list(fields))
            fields[key] = mutate_bytes(fields[key], dice)
        case 4:
            dice.shuffle(dice.choice((inputs, outputs)))
        case _:
            fields[key] = dice.choice(values)
    return replace(
        parsed, global_fields=top, input_fields=inputs, output_fields=outputs
    ).encode()


def _address(dice):
    look_alike = ACCOUNT[:6] + "5" * 32 + ACCOUNT[-4:]
    return dice.choice((PAYEE, SAFE, USDC, NOBODY, ACCOUNT, look_alike))


def _number(dice):
    return dice.choice((*_NUMBERS, 2**96 - 2, 2**96 - 1, 2**256 - 1))


def _call(dice):
    arguments = [_address(dice), _number(dice), _address(dice)][: dice.choice((1, 2, 2, 2, 3))]
    return call_data(dice.choice(_SELECTORS), *arguments)


def _places(node):
    """Yield each list or object in a tree, with each of its indexes or keys."""
    if isinstance(node, list | dict):
        for key in node if isinstance(node, dict) else range(len(node)):
            yield node, key
            yield from _places(node[key])


def _mutate_tree(tree, values, dice):
    places = list(_places(tree))
    if not places:
        return
    (node, key), (other, other_key) = dice.choice(places), dice.choice(places)
    old, copied = node[key], other[other_key]
    copied = [] if isinstance(copied, list | dict) else copied
    match dice.randrange(8):
        case 0:
            del node[key]
        case 1 if isinstance(node, list):
            node.insert(key, dice.choice((copied, *values)))
        case 1:
            node[dice.choice(("name", "salt", "Spare", "a.b", "\ud800"))] = dice.choice(values)
        case 2:
            node[key] = copied
        case 3 | 4 if isinstance(old, bytes):
            node[key] = mutate_bytes(old, dice)
        case 3 | 4 if isinstance(old, str):
            node[key] = mutate_bytes(old.encode(errors="replace"), dice).decode("latin-1")
        case _:
            node[key] = dice.choice(values)


def mutate_rlp(data, dice):
    """Change, add or remove an item of a transaction, and keep its RLP well formed."""
    prefix = data[:4] if data.startswith(b"0x0") else b"0x"
    tree = decode_rlp(bytes.fromhex(data[len(prefix) :].decode()))
    values = (_number(dice), _number(dice), 2**256, _address(dice), _call(dice), [], [[]])
    _mutate_tree(tree, values, dice)
    return prefix + rlp(tree).hex().encode()


def mutate_json(data, dice):
    """Change, add or remove a value of typed data, and keep its JSON well formed."""
    tree = json.loads(data)
    kind = dice.choice(("uint256", "string", "bytes", "address", "Item", "Order", "int7"))
    odd = dice.choice(
        (None, True, -1, 1.5, float("nan"), "", "{a}", "\ud800", "\u202e", [], {})
    )
    values = (_number(dice), hex(_number(dice)), _address(dice), f"0x{_call(dice).hex()}")
    values += (kind + dice.choice(("", "[]", "[2]")), odd)
    branch = tree.get("message") if dice.randrange(2) else tree
    _mutate_tree(branch, values, dice)
    return json.dumps(tree).encode()


SAMPLES = {
    name: (data, network, mutate)
    for samples, network, mutate in (
        (PSBTS, "bitcoin", mutate_psbt),
        (TRANSACTIONS, "eip155:1", mutate_rlp),
        (TYPED_DATA, "eip155:1", mutate_json),
    )
    for name, data in samples.items()
}
"""Each sample with its network and the function that changes its structure."""
