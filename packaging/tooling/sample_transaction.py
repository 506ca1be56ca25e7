# SPDX-License-Identifier: Apache-2.0
"""Writes a Bitcoin and an Ethereum transaction with their tokens and sheets, without a cluster.

Usage: ``sample_transaction.py FOLDER``

The benchmarks and the tests of the installed packages use it, so it imports only the approver's
modules. Each transaction is written to its own subfolder, where ``1.json`` is the first token.
"""

import base64
import hashlib
import json
import struct
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from approver_gui.coins.transactions import read_transaction
from approver_gui.tokens.operation_file import dump, new
from approver_gui.tokens.sheet import OperationRequest, SheetCluster, SheetKey, SheetPayload

_KEY = ec.derive_private_key(4711, ec.SECP256K1()).public_key()
_OWN_SCRIPT = bytes.fromhex("0014cd2c799195ec7f5cb11c4f6ab175447d76940eed")
_ETHEREUM_PAYMENT = (  # 0.25 ETH in a transaction of type 2
    b"02f00103843b9aca008504a817c80082520894" + b"42" * 20 + b"8803782dace9d9000080c0"
)
_COIN = 10**8
_FEE = 10_000


def write_bitcoin(folder: Path, inputs: int) -> Path:
    """Write a PSBT with its tokens and sheets, and return the first token's path.

    Each input is worth 1 BTC. Half of the total is paid out, and the rest is change and fee.
    """
    previous = [
        _transaction([hashlib.sha256(bytes([number])).digest()], [(_COIN, _OWN_SCRIPT)])
        for number in range(inputs)
    ]
    txids = [hashlib.sha256(hashlib.sha256(raw).digest()).digest() for raw in previous]
    half = inputs * _COIN // 2
    payee = b"\0\x14" + b"\x35" * 20
    unsigned = _transaction(txids, [(half, payee), (half - _FEE, _OWN_SCRIPT)])
    maps = (b"\1\0" + _sized(raw) + b"\0" for raw in (unsigned, *previous))
    return _write(folder, "payment.psbt", b"psbt\xff" + b"".join(maps) + b"\0\0", "bitcoin")


def _transaction(txids: list[bytes], outputs: list[tuple[int, bytes]]) -> bytes:
    """Encode an unsigned transaction that spends output 0 of each transaction in ``txids``."""
    spent = b"".join(txid + struct.pack("<IBI", 0, 0, 0xFFFFFFFD) for txid in txids)
    paid = b"".join(struct.pack("<Q", amount) + _sized(script) for amount, script in outputs)
    return struct.pack("<IB", 2, len(txids)) + spent + bytes([len(outputs)]) + paid + bytes(4)


def _sized(data: bytes) -> bytes:
    marker = 0xFD  # followed by a length of two bytes
    size = bytes([len(data)]) if len(data) < marker else struct.pack("<BH", marker, len(data))
    return size + data


def _write(folder: Path, name: str, payload: bytes, network: str) -> Path:
    now = datetime.now(UTC).replace(microsecond=0)
    point = _KEY.public_bytes(Encoding.X962, PublicFormat.CompressedPoint)
    key_info = _KEY.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    digests = read_transaction(payload, point, network).digests
    folder.mkdir(parents=True)
    (folder / name).write_bytes(payload)
    for part, digest in enumerate(digests, 1):
        sheet = OperationRequest(
            work=f"{part:032x}",
            cluster=SheetCluster("Sample"),
            service="key-usage",
            operation="sign-transaction",
            arguments=(
                ("network", network),
                ("public_key", point.hex()),
                ("part", str(part)),
                ("parts", str(len(digests))),
                ("digest", digest.hex()),
            ),
            key=SheetKey("0x1", "wallet", hashlib.sha256(key_info).digest()),
            payload=SheetPayload(name, len(payload), hashlib.sha256(payload).digest()),
            token=write_token(folder / f"{part}.json", digest[:16], now),
            requester="user1",
            requester_role="crypto-user",
            reason="Supplier payment",
            needed=2,
            made_at=now,
            valid_until=now + timedelta(minutes=10),
        )
        (folder / f"{part}.sheet.json").write_bytes(dump(new(sheet)))
    return folder / "1.json"


def write_token(path: Path, nonce: bytes, now: datetime, requester: str = "user1") -> bytes:
    """Write a token for using the key 0x1, and return its digest."""
    # One HSM record: version, service (key usage), HSM, key, nonce, requester, time, reserved.
    name, issued = requester.encode(), int(now.timestamp())
    record = struct.pack(">HHIQ16s32sQQ", 1, 5, 1, 1, nonce, name, issued, 0)
    digest = hashlib.sha256(record).digest()
    token = {
        "version": "2.0",
        "service": "key-usage",
        "key_reference": "0x0000000000000001",
        "approval_data": base64.b64encode(record).decode(),
        "token": base64.b64encode(digest).decode(),
        "signatures": [],
    }
    path.write_text(json.dumps(token), "ascii")
    return digest


if __name__ == "__main__":
    write_bitcoin(Path(sys.argv[1], "bitcoin"), 2)
    _write(Path(sys.argv[1], "ethereum"), "payment.txt", _ETHEREUM_PAYMENT, "eip155:1")
