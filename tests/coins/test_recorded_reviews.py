# SPDX-License-Identifier: Apache-2.0
"""Tests every field of the review, or the whole refusal, for each kind of transaction."""

import base64
import json
from dataclasses import replace
from functools import partial

from approver_gui.coins.bitcoin_scripts import key_scripts, p2sh, p2wsh
from approver_gui.coins.ethereum import PERMIT
from approver_gui.coins.ethereum_calls import UNLIMITED, function_name
from approver_gui.coins.ethereum_transaction import decode_rlp, encode_rlp
from approver_gui.coins.psbt import little_endian, sized
from approver_gui.coins.secp256k1 import normalise, parse_public_key, public_key_of
from approver_gui.coins.transactions import (
    finish_transaction,
    key_addresses,
    preview_transaction,
    require_size,
)
from approver_gui.coins.typed_data import hash_typed_data
from tests.coins.batches import CALL_ONLY, batch, multi_send, packed, transfer
from tests.coins.reviews import BITCOIN, ETHEREUM, read
from tests.coins.wallet import (
    COIN,
    COSIGNER,
    ETHER,
    KEY,
    NOBODY,
    PAYEE,
    PAYEE_SCRIPT,
    SAFE,
    USDC,
    bitcoin_payment,
    call_data,
    ethereum_payment,
    multisig,
    psbt,
    raw_transaction,
    rlp,
    safe_transaction,
    typed_data,
    unsigned_transaction,
)
from tests.flows.approving.receipts import HSM_PEM
from tests.recorded import RecordedResults

SCRIPTS = key_scripts(KEY.point)
OWN, OTHER = SCRIPTS.p2wpkh, key_scripts(COSIGNER.point).p2wpkh
SHARED = multisig(2, KEY.point, COSIGNER.point)
SHARED_INPUT, OWN_INPUT = (COIN, p2wsh(SHARED), {b"\5": SHARED}), (COIN, OWN)
OWN_ADDRESS = key_addresses(KEY.point, ETHEREUM)["account"]
CONTRACT = "0x" + "c3" * 20
UTXO = little_endian(COIN, 8) + sized(OWN)


def whole(data, network=ETHEREUM):
    """Return a review, after checking and removing the copies of the file."""
    review = read(data, network)
    assert (review.preview.raw, review.preview.size) == (data, len(data))
    return replace(review, preview=replace(review.preview, raw=b"", size=0))


def effects(data, network=ETHEREUM):
    """Return the parts of a review that depend on the calls or outputs."""
    review = read(data, network)
    common = ("Digests", "Transaction", "Message", "Domain", "Types", "Inputs", "Payments")
    parts = [part for part in review.preview.parts if str(part.title) not in common]
    addresses = review.preview.transaction.addresses
    return review.preview.summary, review.findings, review.transfers, addresses, parts


def findings(data, network=ETHEREUM):
    return read(data, network).findings


def spend(*inputs, outputs=((COIN - 1000, PAYEE_SCRIPT),), show=findings):
    return lambda: show(psbt(inputs, outputs), BITCOIN)


def fee_of(fee, paid=COIN):
    return spend((paid + fee, OWN), outputs=[(paid, PAYEE_SCRIPT)])


def locked(lock_time, sequence):
    data = psbt([OWN_INPUT], [(COIN - 1000, PAYEE_SCRIPT)])
    data = data.replace(little_endian(0xFFFFFFFD), little_endian(sequence), 1)
    data = data.replace(
        PAYEE_SCRIPT + little_endian(0), PAYEE_SCRIPT + little_endian(lock_time)
    )
    parts = read(data, BITCOIN).preview.parts
    return [part.rows[0] for part in parts if str(part.title) == "Transaction"]


def rpc(**fields):
    encoded = base64.b64encode(bitcoin_payment()).decode()
    return effects(json.dumps({"psbt": encoded, **fields}).encode(), BITCOIN)


def call(to, selector, *arguments, value=0):
    return lambda: effects(ethereum_payment(to, value, call_data(selector, *arguments)))


def safe_call(selector, *arguments):
    return lambda: effects(safe_transaction(SAFE, 0, call_data(selector, *arguments)))


def raw_batch(data):
    return lambda: effects(safe_transaction(CALL_ONLY, 0, data, operation=1))[:2]


def fields(kind=2, **changes):
    return lambda: findings(unsigned_transaction(kind, **changes))


def message(name, **domain):
    data = typed_data(f"{name}(address to)", {"to": PAYEE}, chainId=1, **domain)
    return lambda: findings(data)


def value_of(kind, value):
    def case():
        data = hash_typed_data(json.loads(typed_data(f"M({kind} v)", {"v": value}, chainId=1)))
        texts = {path: str(item) for path, item in data.values.items()}
        return texts, data.number("message.v"), data.wrong_checksums, data.digest

    return case


def document(**changes):
    original = json.loads(typed_data("M(bool v)", {"v": True}, chainId=1))
    return lambda: hash_typed_data(original | changes)


def types(*members, **more):
    return document(
        types={"M": [{"name": name, "type": kind} for name, kind in members], **more}
    )


def finished(data, network):
    signatures = [KEY.sign(digest) for digest in read(data, network).digests]
    return finish_transaction(data, KEY.point, network, signatures)


def nested(depth):
    return [nested(depth - 1)] if depth else b""


ONE_CALL, MEMBER = packed(PAYEE, 1, b""), [{"name": "v", "type": "bool"}]
PERMIT_FIELDS = {"owner": SAFE, "spender": PAYEE, "value": 5, "nonce": 1, "deadline": 9}
BITCOIN_CASES = {
    "payment": lambda: whole(bitcoin_payment(inputs=2), BITCOIN),
    "multisig, version 2": lambda: whole(
        bitcoin_payment(cosigner=COSIGNER.point, version=2), BITCOIN
    ),
    "foreign inputs and other fields": spend(
        (COIN, SCRIPTS.p2pkh, {b"\xf0": b"x"}),
        (500, OTHER),
        (7, b"\x51"),
        show=whole,
    ),
    "test network": lambda: effects(bitcoin_payment(), "bitcoin-test"),
    "two wallets": spend(OWN_INPUT, SHARED_INPUT, outputs=[(2 * COIN, OWN)], show=effects),
    "only change": spend(OWN_INPUT, outputs=[(9, OWN), (COIN - 99, OWN)], show=effects),
    "outputs without an address": spend(
        OWN_INPUT,
        outputs=[(COIN - 9, b"\x51"), (5, b"\x52"), (0, b"\x53"), (0, b"\x6a\1a")],
        show=effects,
    ),
    **{f"fee {n}": fee_of(n) for n in (0, 10**6, 10**6 + 1, 10**7, 10**7 + 1, -1)},
    **{f"fee {n} of 10,000": fee_of(n, 10_000) for n in (500, 501)},
    **{f"all coins and {n}": fee_of(n, 21_000_000 * COIN) for n in (0, 1)},
    **{
        f"lock time {time}, sequence {sequence:x}": partial(locked, time, sequence)
        for time in (0, 499_999_999, 500_000_000)
        for sequence in (0, 0xFFFFFFFF)
    },
    "JSON with the same fee": lambda: rpc(fee=0.00003, changepos=1),
    "JSON with another fee": lambda: rpc(fee=1),
    "no own input": spend((COIN, OTHER)),
    "no outputs": spend(OWN_INPUT, outputs=()),
    "Taproot input": spend(OWN_INPUT, (1, b"\x51\x20" + bytes(32))),
    "wrong redeem script": spend((COIN, p2sh(b"a"), {b"\4": b"b"})),
    "wrong witness script": spend((COIN, p2wsh(b"a"), {b"\5": SHARED})),
    "P2SH multisig": spend((COIN, p2sh(SHARED), {b"\4": SHARED})),
    "only a witness UTXO": spend((COIN, OWN, {b"\0": None, b"\1": UTXO})),
    "witness UTXO and a second input": spend(OWN_INPUT, (1, OWN, {b"\0": None, b"\1": UTXO})),
    "contradicting witness UTXO": spend((COIN + 1, OWN, {b"\1": UTXO})),
    "no amount": spend((COIN, OWN, {b"\0": None})),
    "wrong previous transaction": spend(
        (COIN, OWN, {b"\0": raw_transaction([bytes(36)], [OWN_INPUT])})
    ),
    "SIGHASH_NONE": spend((COIN, OWN, {b"\3": little_endian(2)})),
    "finalised": spend((COIN, OWN, {b"\x08": b"\0"})),
    **{
        f"text {text!r}": partial(findings, text, BITCOIN)
        for text in (b"cHNidP!", b"00", b'"', b"\xff\xfe\0")
    },
}
ETHEREUM_CASES = {
    "type 0": lambda: whole(unsigned_transaction(0)),
    "type 4": lambda: whole(
        unsigned_transaction(
            4,
            accessList=[[SAFE, [bytes(32), b"\1" * 32]]],
            authorizationList=[[1, NOBODY, 2, 0, 3, 4], [5, SAFE, 6, 1, 7, 8]],
        )
    ),
    "contract creation": lambda: whole(unsigned_transaction(1, to=b"", data=b"\x60")),
    "data fee": lambda: findings(ethereum_payment(chain=10), "eip155:10"),
    "unknown chain": lambda: findings(ethereum_payment(chain=987), "eip155:987"),
    **{f"chain {n}": fields(chainId=n) for n in (0, 10)},
    **{
        f"fee {n}": fields(gasLimit=1, gasPrice=n, tip=0)
        for n in (ETHER // 10, ETHER // 10 + 1, ETHER, ETHER + 1)
    },
    **{
        f"{value} wei to {to}": lambda to=to, value=value: effects(ethereum_payment(to, value))
        for to in (OWN_ADDRESS, NOBODY, USDC)
        for value in (0, 1)
    },
    "token transfer": lambda: whole(ethereum_payment(*transfer(PAYEE, 5))),
    "tokens to their contract": call(USDC, "a9059cbb", USDC, 5),
    "unknown token": call(CONTRACT, "a9059cbb", PAYEE, 5),
    "token transfer with coins": call(USDC, "a9059cbb", PAYEE, 5, value=1),
    "token transfer with a long address": call(USDC, "a9059cbb", 2**160, 5),
    **{f"approve {n}": call(USDC, "095ea7b3", PAYEE, n) for n in (0, 2**96 - 2, UNLIMITED)},
    **{f"approve {n} of unknown": call(CONTRACT, "095ea7b3", PAYEE, n) for n in (0, 1)},
    "approveHash": call(CONTRACT, "d4d9bdcd", 7),
    "transferOwnership": call(CONTRACT, "f2fde38b", PAYEE),
    "enableModule of a contract": call(CONTRACT, "610b5925", PAYEE),
    "unknown function": call(CONTRACT, "12345678", value=3),
    "function names": lambda: [
        function_name(bytes.fromhex(selector))
        for selector in (
            *("a9059cbb", "095ea7b3", "a22cb465", "39509351", "d73dd623", "cae9ca51"),
            *("3177029f", "959b8c3f", "87517c45", "d4d9bdcd", "6a761202", "468721a7"),
            *("f2fde38b", "13af4035", "2f2ff15d", "8f283970", "99a88ec4", "9623609d"),
            *("3659cfe6", "4f1ef286", "23b872dd", "42842e0e", "8d80ff0a", "ac9650d8"),
            *("610b5925", "e009cfde", "e19a9dd9", "e068df37", "7de7edef", "f08a0323"),
        )
    ],
    **{
        f"{name} is a list": fields(4, **{name: [b""]})
        for name in ("chainId", "nonce", "tip", "gasPrice", "gasLimit", "to", "value", "data")
    },
    **{
        f"{name} {value}": fields(4, **{name: value})
        for name, value in (
            *(("accessList", it) for it in (1, [1], [[1, []]], [[SAFE, 1]], [[SAFE, [1]]])),
            *(("authorizationList", it) for it in (1, [[1]], [[[], SAFE, 0, 0, 0, 0]])),
            *(("authorizationList", [[1, it, [], 0, 0, 0]]) for it in (1, SAFE)),
            *(("nonce", it) for it in (2**256 - 1, 2**256, b"\0")),
        )
    },
    "signed type 0": fields(0, s=1),
    **{
        f"text {text}": partial(findings, text.encode())
        for text in (
            *("0280", "02c0", "02c1", "03c0", "00c0", "06c0", "c0", "nothing", "{", "[]"),
            *(rlp([1] * 6).hex(), f"02{rlp([1] * 12).hex()}"),
            *(f"05{rlp([1, address, 0]).hex()}" for address in (NOBODY, SAFE)),
        )
    },
    **{f"RLP depth {n}": partial(decode_rlp, encode_rlp(nested(n))) for n in (6, 7)},
    **{f"RLP of {n} bytes": partial(encode_rlp, bytes(n)) for n in (55, 56)},
    "RLP of one byte": lambda: [encode_rlp(b"\x7f"), encode_rlp(b"\x80")],
}
SAFE_CASES = {
    "payment": lambda: whole(safe_transaction()),
    "gas refund": lambda: findings(safe_transaction(gasPrice=1)),
    "payment to the Safe": lambda: effects(safe_transaction(SAFE)),
    **{
        f"setting {selector}": safe_call(selector, PAYEE)
        for selector in ("610b5925", "e19a9dd9", "e068df37", "f08a0323", "7de7edef", "d4d9bdcd")
    },
    "disableModule": safe_call("e009cfde", CONTRACT, PAYEE),
    "addOwnerWithThreshold": safe_call("0d582f13", PAYEE, 2),
    "removeOwner": safe_call("f8dc5dd9", CONTRACT, PAYEE, 2),
    "swapOwner": safe_call("e318b52b", CONTRACT, USDC, PAYEE),
    "changeThreshold": safe_call("694e80c3", 2),
    "unknown setting": safe_call("12345678"),
    "batch of payments": lambda: effects(batch(transfer(PAYEE, 5), (PAYEE, 1, b""), value=4)),
    "mixed batch": lambda: effects(
        batch(transfer(PAYEE, 5), (USDC, 0, call_data("095ea7b3", CONTRACT, 9)))
    ),
    "batch without payments": lambda: effects(batch((NOBODY, 0, b"a"), (CONTRACT, 0, b"b"))),
    "batch with one call": lambda: effects(batch((CONTRACT, 0, b"b")))[:2],
    "batch with a delegatecall": lambda: effects(batch((PAYEE, 1, b""), (CONTRACT, 0, b"", 1))),
    "batch at an unknown contract": lambda: effects(batch((PAYEE, 1, b""), to=CONTRACT)),
    "not multiSend": raw_batch(b"abcd"),
    "short batch": raw_batch(multi_send(ONE_CALL)[:-1]),
    "long batch": raw_batch(multi_send(ONE_CALL) + b"\0"),
    "incomplete call": raw_batch(multi_send(ONE_CALL + ONE_CALL[:-1])),
    "empty batch": raw_batch(multi_send(b"")),
}
TYPED_CASES = {
    "permit": lambda: whole(
        typed_data(PERMIT, PERMIT_FIELDS, chainId=1, verifyingContract=USDC)
    ),
    "permit without a contract": lambda: findings(typed_data(PERMIT, PERMIT_FIELDS, chainId=1)),
    "unknown message": lambda: whole(
        typed_data("Mail(address to)", {"to": USDC.replace("A", "a")}, chainId=1).replace(
            b'"types": {', b'"types": {"Spare": %s,' % json.dumps(MEMBER).encode()
        )
    ),
    **{name: message(name) for name in ("PermitSingle", "SafeMessage", "SafeTx", "SafeOp")},
    **{
        f"{kind} {value!a:.50}": value_of(kind, value)
        for kind, values in {
            "int8": (-128, -129, 127, 128, "-1"),
            "uint8": (0, -1, 255, 256, "0xfF", "0x", True, "1 "),
            "uint256": (str(2**256 - 1), hex(2**256 - 1), hex(2**256)),
            "bool": (False, 0),
            "string": ("True", "\ud800", 1),
            "bytes": ("0x", "0xaB", "0xa"),
            "bytes1": ("0x01", "0x0102"),
            "bytes32": ("0x" + "01" * 32,),
            "address": (USDC, USDC.lower(), "0x" + USDC[2:].upper(), "0x01"),
            "bool[]": ([], [True, False], True),
            "bool[2]": ([True],),
            "uint264": (1,),
            "bytes0": ("0x",),
            "bytes33": ("0x",),
        }.items()
        for value in values
    },
    "implied domain": document(
        types={"M": MEMBER},
        domain={
            "salt": "0x" + "01" * 32,
            "verifyingContract": SAFE,
            "chainId": 1,
            "version": "1",
            "name": "n",
        },
    ),
    **{f"{name} is a number": document(**{name: 1}) for name in ("types", "domain", "message")},
    **{f"primary type {it}": document(primaryType=it) for it in (1, "N", "EIP712Domain")},
    "extra field": document(b=1, a=1),
    "extra message field": document(message={"v": True, "w": 1}),
    "missing message field": document(message={}),
    "no members": types(),
    "repeated member": types(("v", "bool"), ("v", "bool")),
    **{f"member {it}": types(it) for it in (("1", "bool"), (1, "bool"), ("v", "bool[0]"))},
    "member without a type": types(("v", "bool"), N=[{"name": "v"}]),
    "elementary name": types(("v", "bool"), uint7=MEMBER),
    **{
        f"{count} types": lambda count=count: (
            types(("v", "bool"), **{f"T{n}": MEMBER for n in range(count - 1)})().digest
        )
        for count in (100, 101)
    },
    **{
        f"{count} values": lambda count=count: value_of("bool[]", [True] * (count - 1))()[-1]
        for count in (2000, 2001)
    },
}
FILE_CASES = {
    "signed PSBT": lambda: finished(bitcoin_payment(), BITCOIN),
    "signed PSBT in hex": lambda: finished(bitcoin_payment().hex().encode(), BITCOIN),
    "signed PSBT in base64": lambda: finished(base64.b64encode(bitcoin_payment()), BITCOIN),
    **{
        f"signed type {n}": partial(finished, unsigned_transaction(n), ETHEREUM) for n in (0, 2)
    },
    "signed typed data": lambda: finished(safe_transaction(), ETHEREUM),
    "no signature": lambda: finish_transaction(bitcoin_payment(), KEY.point, BITCOIN, []),
    "wrong signature": lambda: normalise(KEY.point, b"1" * 32, KEY.sign(b"2" * 32)),
    "addresses": lambda: [key_addresses(KEY.point, name) for name in (BITCOIN, ETHEREUM)],
    "unreadable preview": lambda: preview_transaction(b"x", KEY.point.hex(), BITCOIN).summary,
    "key on another curve": lambda: public_key_of(HSM_PEM),
    "key in upper case": lambda: parse_public_key(KEY.point.hex().upper()),
    **{
        f"{size + more} bytes on {network}": partial(require_size, size + more, network)
        for network, size in ((BITCOIN, 8 << 20), (ETHEREUM, 512 << 10))
        for more in (0, 1)
    },
    **{f"{n} bytes in hex": partial(findings, b"06" * n) for n in (65_536, 65_537)},
}
GROUPS = {
    "Bitcoin": BITCOIN_CASES,
    "Ethereum": ETHEREUM_CASES,
    "Safe": SAFE_CASES,
    "typed data": TYPED_CASES,
    "file": FILE_CASES,
}
RESULTS = RecordedResults(
    "transactions",
    {f"{group}: {name}": it for group, cases in GROUPS.items() for name, it in cases.items()},
)


@RESULTS.each_case
def test_review_equals_the_recorded_result(case):
    assert RESULTS.actual(case) == RESULTS.expected[case]
