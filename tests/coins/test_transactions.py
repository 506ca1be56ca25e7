# SPDX-License-Identifier: Apache-2.0
"""The entry point: encodings, keys, networks and the signed result."""

import base64
import json
import subprocess
import sys
import textwrap
from dataclasses import replace
from itertools import count
from pathlib import Path

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils

from approver_gui.coins.bitcoin_scripts import key_scripts
from approver_gui.coins.ethereum_transaction import decode_rlp
from approver_gui.coins.psbt import parse_psbt
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.secp256k1 import (
    ORDER,
    PRIME,
    has_fingerprint,
    normalise,
    public_key_of,
)
from approver_gui.coins.transactions import (
    finish_transaction,
    key_addresses,
    preview_transaction,
)
from approver_gui.errors import RefusedError
from tests.coins.reviews import BITCOIN, ETHEREUM, read, refusal, shown
from tests.coins.wallet import (
    COIN,
    COSIGNER,
    KEY,
    PAYEE_SCRIPT,
    bitcoin_payment,
    ethereum_payment,
    psbt,
    safe_transaction,
    unsigned_transaction,
)

PSBT = bitcoin_payment(inputs=2)


# --- Encodings ---

TEXTS = {
    "psbt in base64": (base64.b64encode(PSBT).decode(), PSBT, BITCOIN),
    "psbt in hex": (PSBT.hex(), PSBT, BITCOIN),
    "transaction": (ethereum_payment().decode().strip(), ethereum_payment(), ETHEREUM),
    "typed data": (safe_transaction().decode(), safe_transaction(), ETHEREUM),
}
SAVED = {
    "bom": lambda text: text.encode("utf-8-sig"),
    "powershell": lambda text: f"{text}\r\n".encode("utf-16"),
    "utf-16-le": lambda text: text.encode("utf-16-le"),
    "utf-16-be": lambda text: text.encode("utf-16-be"),
    "utf-32": lambda text: text.encode("utf-32"),
    "crlf": lambda text: f"{text}\n".replace("\n", "\r\n").encode(),
    "padded": lambda text: f"\n\n \t{text} \n\n".encode(),
    "web page": lambda text: f"\u200b{text}\u00a0".encode(),
    "json string": lambda text: f"{json.dumps(text)}\n".encode(),
}
PASTED = {
    "wrapped": lambda text: "\r\n".join(textwrap.wrap(text, 64)).encode(),
    "indented": lambda text: textwrap.fill(text, 30, subsequent_indent="   ").encode(),
    "single quotes": lambda text: f"'{text}'".encode(),
    "curly quotes": lambda text: f"\u201c{text}\u201d".encode(),
    "unpadded": lambda text: text.rstrip("=").encode(),
}


@pytest.mark.parametrize("kind", TEXTS)
def test_review_is_the_same_for_every_file_encoding(kind):
    text, original, network = TEXTS[kind]
    expected = read(original, network)
    for name, save in (SAVED if kind == "typed data" else SAVED | PASTED).items():
        result = read(save(text), network)
        assert (result.digests, result.findings) == (expected.digests, expected.findings), name
        assert (result.preview.parts, result.preview.doubts) == (expected.preview.parts, ())
        assert result.preview.raw == save(text)


@pytest.mark.parametrize("kind", ["psbt in hex", "transaction"])
@pytest.mark.parametrize("prefix", ["", "0x", "0X"])
def test_hex_may_have_a_prefix_and_capitals(kind, prefix):
    text, original, network = TEXTS[kind]
    data = (prefix + text.removeprefix("0x").upper()).encode()
    assert read(data, network).digests == read(original, network).digests


@pytest.mark.parametrize("kind", TEXTS)
def test_two_transactions_in_one_file_are_refused(kind):
    text, _original, network = TEXTS[kind]
    assert refusal(f"{text}\n{text}\n".encode(), network).startswith("X2")


@pytest.mark.parametrize(
    ("data", "network", "problem"),
    [
        (b"", BITCOIN, "the file is empty"),
        (b"\xef\xbb\xbf\r\n", ETHEREUM, "the file is empty"),
        (b"0x", ETHEREUM, "neither an Ethereum transaction in hex nor typed data"),
        (PSBT, ETHEREUM, "neither an Ethereum transaction"),
        (PSBT.hex().encode(), ETHEREUM, "neither an Ethereum transaction"),
        (base64.b64encode(PSBT), ETHEREUM, "neither an Ethereum transaction"),
        (ethereum_payment(), BITCOIN, "not a PSBT in binary, base64 or hex"),
        (safe_transaction(), BITCOIN, 'does not have exactly one "psbt" string'),
        (b"cHNidP8\xc3\xa4", BITCOIN, "base64 text of the PSBT is damaged"),
        (b"PK\3\4", BITCOIN, "zip archive"),
    ],
    ids=lambda value: value[:12] if isinstance(value, str) else "",
)
def test_file_that_is_not_a_transaction_is_refused_but_still_previewed(data, network, problem):
    message = refusal(data, network)
    assert message.startswith("X2")
    assert problem in message
    preview = preview_transaction(data, KEY.point.hex(), network)
    assert str(preview.summary) == "Sign a transaction that cannot be verified"
    assert (preview.raw, preview.transaction) == (data, None)


# --- Keys and networks ---


@pytest.mark.parametrize(
    "name", ["", "Bitcoin", "ethereum", "eip155:", "eip155:0", "eip155:01", "eip155:1\n"]
)
def test_unknown_network_is_refused(name):
    assert refusal(PSBT, name).startswith("X9")


@pytest.mark.parametrize("key", ["", "02" + "00" * 32, KEY.point.hex().upper(), "04" * 65])
def test_preview_with_an_invalid_public_key_shows_no_transaction(key):
    assert preview_transaction(ethereum_payment(), key, ETHEREUM).transaction is None


def test_preview_shows_the_fee_and_the_same_digests_as_the_review():
    preview = preview_transaction(PSBT, KEY.point.hex(), BITCOIN)
    assert "Fee | 0.00003 BTC" in shown(preview)
    digests = [value for _label, value in preview.parts[-1].rows]
    assert digests == [digest.hex() for digest in read(PSBT, BITCOIN).digests]


def test_addresses_equal_those_computed_with_embit_and_eth_account():
    point = bytes.fromhex("0281742f005555954e17e5e8990d2cfd8c57f6f7c75a38e183de8789342405545d")
    assert key_addresses(point, BITCOIN) == {
        "p2wpkh": "bc1qe5k8nyv4a3l4evgufa4tza2y04mfgrhdmpqlaq",
        "p2sh-p2wpkh": "3EkbJvqnDi3mimAvwzg1ubUCnxptiMNKiy",
        "p2pkh": "1KhroVeXUs8QjVUVpi4JGKbCvXwSBARmVX",
    }
    assert key_addresses(point, "bitcoin-test")["p2pkh"] == "mzDp6YjWHtZfWbx7YH2g6EoXnXY96jCUvv"
    account = "0xc5e58a7ce7FaE112685bf1D1989579e0d4a5b74F"
    assert key_addresses(point, ETHEREUM) == {"account": account}


def test_public_key_matches_only_its_own_fingerprint():
    assert has_fingerprint(public_key_of(KEY.pem), KEY.fingerprint)
    negated = bytes([KEY.point[0] ^ 1]) + KEY.point[1:]
    assert not has_fingerprint(negated, KEY.fingerprint)
    assert not has_fingerprint(KEY.point, COSIGNER.fingerprint)
    assert not has_fingerprint(KEY.point, None)


def test_key_on_another_curve_is_refused():
    key = ec.derive_private_key(4711, ec.SECP256R1()).public_key()
    pem = key.public_bytes(
        serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    )
    with pytest.raises(RefusedError, match="not a secp256k1 key"):
        public_key_of(pem)


WITHOUT_LIBRARY = """
import sys
sys.modules["Crypto"] = None
from approver_gui.coins import refusals, transactions
key, network, data = sys.argv[1:]
print(transactions.preview_transaction(data.encode(), key, network).summary)
try:
    transactions.read_transaction(data.encode(), bytes.fromhex(key), network)
except refusals.TransactionError as error:
    print(error.finding.mark, error)
"""


@pytest.mark.long
@pytest.mark.parametrize("kind", ["psbt in hex", "transaction"])
def test_missing_pycryptodome_is_a_stop_that_names_the_extra(kind):
    text, _original, network = TEXTS[kind]
    command = [sys.executable, "-c", WITHOUT_LIBRARY, KEY.point.hex(), network, text]
    result = subprocess.run(
        command, cwd=Path(__file__).parents[2], capture_output=True, text=True, check=True
    )
    summary, error = result.stdout.splitlines()
    assert summary == "Sign a transaction that cannot be verified"
    assert error.startswith("stop")
    assert "pycryptodome is not installed" in error
    assert "(X1)" in error
    assert 'pip install ".[coins]"' in error


# --- Signatures ---


def sign(digest, nonce):
    """Return r, the lower s and the recovery ID that a chosen nonce gives."""
    point = ec.derive_private_key(nonce, ec.SECP256K1()).public_key().public_numbers()
    secret = KEY.private.private_numbers().private_value
    s = (int.from_bytes(digest) + point.x * secret) * pow(nonce, -1, ORDER) % ORDER
    y = point.y if s <= ORDER // 2 else PRIME - point.y
    return point.x, min(s, ORDER - s), y & 1


def both_halves(r, s):
    return [r.to_bytes(32) + half.to_bytes(32) for half in (s, ORDER - s)]


def finish(data, network, signatures=None):
    if signatures is None:
        signatures = [KEY.sign(digest) for digest in read(data, network).digests]
    return finish_transaction(data, KEY.point, network, signatures)


@pytest.mark.long
def test_high_s_and_low_s_signatures_normalise_to_the_same_s_and_recovery_id(dice):
    for _ in range(20):
        digest = dice.randbytes(32)
        r, s, recovery_id = sign(digest, dice.randrange(1, ORDER))
        for raw in both_halves(r, s):
            result = normalise(KEY.point, digest, raw)
            assert (result.r, result.s, result.recovery_id) == (r, s, recovery_id)


@pytest.mark.long
@pytest.mark.parametrize("short", [0, 1], ids=["r", "s"])
def test_signature_with_a_short_r_or_s_is_accepted_and_encoded_correctly_in_each_format(short):
    for data in (ethereum_payment(), safe_transaction()):
        (digest,) = read(data, ETHEREUM).digests
        signatures = (sign(digest, nonce) for nonce in count(1))
        r, s, _ = next(item for item in signatures if item[short] < 2**248)
        unpadded = [number.to_bytes(32).lstrip(b"\0") for number in (r, s)]
        result = finish(data, ETHEREUM, [b"".join(unpadded)])
        assert result == finish(data, ETHEREUM, both_halves(r, s)[1:])
        raw = bytes.fromhex(result.data[2:].decode())
        if data.startswith(b"{"):
            assert raw[:64] == both_halves(r, s)[0]
        else:
            assert decode_rlp(raw[1:])[-2:] == unpadded


@pytest.mark.long
@pytest.mark.parametrize(("kind", "chain"), [(0, 1), (0, 11155111), (1, 1), (2, 1), (4, 1)])
def test_signed_transaction_keeps_its_fields_and_has_the_correct_v_value_for_its_type(
    kind, chain
):
    data, network = unsigned_transaction(kind, chainId=chain), f"eip155:{chain}"
    start, (digest,) = 4 if kind else 2, read(data, network).digests
    fields = decode_rlp(bytes.fromhex(data[start:].decode()))
    signatures = [sign(digest, nonce) for nonce in range(1, 17)]
    assert {recovery_id for _r, _s, recovery_id in signatures} == {0, 1}
    for r, s, recovery_id in signatures:
        low, high = (finish(data, network, [raw]) for raw in both_halves(r, s))
        assert (low, low.data[: start if kind else 2]) == (high, data[:start])
        *signed, v, signed_r, signed_s = decode_rlp(bytes.fromhex(low.data[start:].decode()))
        assert signed == (fields if kind else fields[:6])
        expected = (recovery_id if kind else 35 + 2 * chain + recovery_id, r, s)
        assert tuple(map(int.from_bytes, (v, signed_r, signed_s))) == expected
        assert not v.startswith(b"\0")


def test_signature_of_typed_data_has_65_bytes():
    (digest,) = read(safe_transaction(), ETHEREUM).digests
    for r, s, recovery_id in (sign(digest, nonce) for nonce in range(1, 17)):
        result = finish(safe_transaction(), ETHEREUM, both_halves(r, s)[1:])
        assert result.data == f"0x{r:064x}{s:064x}{27 + recovery_id:02x}\n".encode()


@pytest.mark.parametrize("version", [0, 2])
@pytest.mark.parametrize("half", [0, 1])
def test_signed_psbt_differs_only_by_the_added_low_s_signatures(version, half):
    own, other = key_scripts(KEY.point), key_scripts(COSIGNER.point)
    extra = {b"\xf0\1": b"unknown", b"\xfc\1a\0": b"private", b"\2" + COSIGNER.point: b"theirs"}
    scripts = (own.p2wpkh, other.p2wpkh, own.p2pkh, own.p2sh_p2wpkh)
    inputs = [(COIN, script, extra) for script in scripts]
    data = psbt(inputs, [(4 * COIN - 500, PAYEE_SCRIPT)], version=version)
    data = data[:5] + b"\1\xf1\1g" + data[5:-1] + b"\1\xf2\1o\0"
    pairs = [sign(digest, 5)[:2] for digest in read(data, BITCOIN).digests]
    expected = [dict(fields) for fields in parse_psbt(data).input_fields]
    for index, pair in zip((0, 2, 3), pairs, strict=True):
        expected[index][b"\2" + KEY.point] = utils.encode_dss_signature(*pair) + b"\1"
    expected[3][b"\4"] = own.p2wpkh
    result = finish(data, BITCOIN, [both_halves(*pair)[half] for pair in pairs])
    assert result.data == replace(parse_psbt(data), input_fields=expected).encode()
    assert b"\1\xf1\1g" in result.data
    assert result.data.endswith(b"\1\xf2\1o\0")


def test_signing_clears_the_flags_that_allow_more_inputs_and_outputs():
    data = bitcoin_payment(version=2)
    signed = finish(data[:5] + b"\1\6\1\x87" + data[5:], BITCOIN).data
    assert parse_psbt(signed).global_fields[b"\6"] == b"\x84"


def test_signed_psbt_keeps_its_encoding():
    binary = finish(PSBT, BITCOIN).data
    assert binary.startswith(b"psbt\xff")
    for encode in (base64.b64encode, lambda data: data.hex().encode()):
        saved = encode(PSBT).decode().encode("utf-16")
        assert finish(saved, BITCOIN).data == encode(binary) + b"\n"


def test_wrong_signature_is_refused():
    first, second = read(PSBT, BITCOIN).digests
    right = KEY.sign(second)
    r, s = int.from_bytes(right[:32]), int.from_bytes(right[32:])
    for wrong in (
        KEY.sign(first),
        COSIGNER.sign(second),
        right[32:] + right[:32],
        right[:-1],
        right + b"\x1b",
        right[:32] + ORDER.to_bytes(32),
        utils.encode_dss_signature(r, s),
        bytes(64),
        b"",
    ):
        with pytest.raises(TransactionError, match=r"does not verify .*\(X1\)"):
            finish(PSBT, BITCOIN, [KEY.sign(first), wrong])


@pytest.mark.parametrize("number", [0, 1, 3])
def test_wrong_number_of_signatures_is_refused(number):
    signature = KEY.sign(read(PSBT, BITCOIN).digests[0])
    with pytest.raises(
        TransactionError, match=f"needs 2 signatures, but the number provided is {number}"
    ):
        finish(PSBT, BITCOIN, [signature] * number)
