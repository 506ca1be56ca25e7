# SPDX-License-Identifier: Apache-2.0
"""Builds unsigned transactions as a wallet would, for any public key."""

import hashlib
import json

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils

from approver_gui.coins.bitcoin_scripts import key_scripts, p2wsh
from approver_gui.coins.ethereum import SAFE_TRANSACTION
from approver_gui.coins.ethereum_transaction import encode_rlp
from approver_gui.coins.psbt import MAGIC, compact_size, little_endian, sized

COIN, ETHER = 10**8, 10**18
USDC = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"
PAYEE = "0x" + hashlib.sha256(b"payee").hexdigest()[:40]
SAFE = "0x" + hashlib.sha256(b"safe").hexdigest()[:40]
PAYEE_SCRIPT = b"\0\x14" + hashlib.sha256(b"payee").digest()[:20]
NOBODY = "0x" + "00" * 20


class WalletKey:
    """A secp256k1 key that is derived from a name and signs as the cluster does."""

    def __init__(self, name):
        secret = int.from_bytes(hashlib.sha256(name.encode()).digest())
        self.private = ec.derive_private_key(secret, ec.SECP256K1())
        public, forms = self.private.public_key(), serialization
        self.point = public.public_bytes(
            forms.Encoding.X962, forms.PublicFormat.CompressedPoint
        )
        info = forms.PublicFormat.SubjectPublicKeyInfo
        self.pem = public.public_bytes(forms.Encoding.PEM, info)
        self.fingerprint = hashlib.sha256(
            public.public_bytes(forms.Encoding.DER, info)
        ).digest()

    def sign(self, digest):
        """Return r and s with 32 bytes each. The signature is the same every time."""
        algorithm = ec.ECDSA(utils.Prehashed(hashes.SHA256()), deterministic_signing=True)
        r, s = utils.decode_dss_signature(self.private.sign(digest, algorithm))
        return r.to_bytes(32) + s.to_bytes(32)


KEY, COSIGNER = WalletKey("cluster"), WalletKey("cosigner")


# --- Bitcoin ---


def multisig(needed, *points):
    pushes = b"".join(b"\x21" + point for point in points)
    return bytes([80 + needed]) + pushes + bytes([80 + len(points), 0xAE])


def raw_transaction(outpoints, outputs, lock_time=0):
    """Encode a transaction without scripts. Each output is (satoshis, script)."""
    inputs = b"".join(point + b"\0" + little_endian(0xFFFFFFFD) for point in outpoints)
    paid = b"".join(little_endian(satoshis, 8) + sized(script) for satoshis, script in outputs)
    body = compact_size(len(outpoints)) + inputs + compact_size(len(outputs)) + paid
    return little_endian(2) + body + little_endian(lock_time)


def psbt(inputs, outputs, *, version=0):
    """Encode a PSBT.

    Each input is (satoshis, script) or (satoshis, script, fields), and gets a previous
    transaction. In ``fields``, a value of None removes a field.
    """
    outpoints, maps = [], []
    for number, (satoshis, script, *more) in enumerate(inputs):
        previous = raw_transaction(
            [little_endian(number + 1, 32) + little_endian(0)], [(satoshis, script)]
        )
        txid = hashlib.sha256(hashlib.sha256(previous).digest()).digest()
        outpoints.append(txid + little_endian(0))
        own = (
            {b"\x0e": txid, b"\x0f": little_endian(0), b"\x10": little_endian(0xFFFFFFFD)}
            if version
            else {}
        )
        maps.append({b"\0": previous, **own, **(more[0] if more else {})})
    top = {b"\0": raw_transaction(outpoints, outputs)}
    if version:
        counts = {b"\4": compact_size(len(inputs)), b"\5": compact_size(len(outputs))}
        top = {b"\2": little_endian(2), **counts, b"\xfb": little_endian(version)}
    maps += (
        {b"\3": little_endian(n, 8), b"\4": script} if version else {} for n, script in outputs
    )
    return MAGIC + b"".join(
        b"".join(
            sized(key) + sized(value) for key, value in fields.items() if value is not None
        )
        + b"\0"
        for fields in (top, *maps)
    )


def bitcoin_payment(point=KEY.point, inputs=1, *, to=PAYEE_SCRIPT, cosigner=None, version=0):
    """Return a PSBT that spends 1 BTC per input, pays half of it and has a fee of 3,000."""
    own, fields = key_scripts(point).p2wpkh, {}
    if cosigner:
        fields = {b"\5": multisig(2, point, cosigner)}
        own = p2wsh(fields[b"\5"])
    half = inputs * COIN // 2
    return psbt(
        [(COIN, own, fields)] * inputs, [(half, to), (half - 3000, own)], version=version
    )


# --- Ethereum ---


def call_data(selector, *arguments):
    """Encode a call whose arguments are addresses and numbers."""
    numbers = (int(value, 16) if isinstance(value, str) else value for value in arguments)
    return bytes.fromhex(selector) + b"".join(number.to_bytes(32) for number in numbers)


def rlp(item):
    """Encode lists of bytes, numbers and hex strings."""

    def plain(value):
        match value:
            case list():
                return [plain(inner) for inner in value]
            case int():
                return value.to_bytes((value.bit_length() + 7) // 8)
            case str():
                return bytes.fromhex(value[2:])
        return value

    return encode_rlp(plain(item))


def ethereum_payment(to=PAYEE, value=ETHER, data=b"", *, chain=1, nonce=7, price=30 * 10**9):
    """Return an unsigned transaction of type 2 in hex."""
    gas = 90_000 if data else 21_000
    fields = [chain, nonce, 10**9, price, gas, to, value, data, []]
    return f"0x02{rlp(fields).hex()}\n".encode()


def unsigned_transaction(kind, **changes):
    """Return a payment of 1 ETH of any type in hex. ``gasPrice`` is the maximum price."""
    call = "gasPrice gasLimit to value data"
    names = {
        0: f"nonce {call} chainId r s",
        1: f"chainId nonce {call} accessList",
        2: f"chainId nonce tip {call} accessList",
        4: f"chainId nonce tip {call} accessList authorizationList",
    }
    fields = {"chainId": 1, "nonce": 7, "tip": 10**9, "gasPrice": 30 * 10**9, "r": 0, "s": 0}
    fields |= {"gasLimit": 21_000, "to": PAYEE, "value": ETHER, "data": b"", "accessList": []}
    fields |= {"authorizationList": [[1, SAFE, 0, 1, 2**255, 2**254]], **changes}
    prefix = f"{kind:02x}" if kind else ""
    return f"0x{prefix}{rlp([fields[name] for name in names[kind].split()]).hex()}\n".encode()


def typed_data(signature, message, **domain):
    """Return typed data with one struct, such as ``Mail(address to,string text)``."""
    name, _, members = signature.removesuffix(")").partition("(")
    pairs = (member.split() for member in members.split(","))
    kinds = {"name": "string", "chainId": "uint256", "verifyingContract": "address"}
    types = {
        "EIP712Domain": [{"name": field, "type": kinds[field]} for field in domain],
        name: [{"name": field, "type": kind} for kind, field in pairs],
    }
    document = {"types": types, "primaryType": name, "domain": domain, "message": message}
    return json.dumps(document, indent=1).encode()


def safe_transaction(to=PAYEE, value=ETHER, data=b"", *, chain=1, safe=SAFE, **changes):
    message = {"to": to, "value": str(value), "data": f"0x{data.hex()}", "operation": 0}
    message |= {"safeTxGas": 0, "baseGas": 0, "gasPrice": 0, "gasToken": NOBODY}
    message |= {"refundReceiver": NOBODY, "nonce": 12, **changes}
    return typed_data(SAFE_TRANSACTION, message, chainId=chain, verifyingContract=safe)
