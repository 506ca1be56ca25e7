# SPDX-License-Identifier: Apache-2.0
"""Builds requests for an ECDSA key, and the receipts that a coordinator returns for them."""

import hashlib
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature
from cryptography.hazmat.primitives.hashes import SHA256, SHA384
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from approver_gui.flows.receipts.receipt import key_fingerprint
from approver_gui.flows.receipts.receipt_file import ReceiptFile
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens.sheet import SheetKey, SignedOperationRequest
from tests.builders import NOW
from tests.flows.approving.operation import (
    ECDSA_ARGUMENTS,
    PAYLOAD,
    a_sheet,
    key_token,
    write_token,
)

HSM_KEY = ec.derive_private_key(41, ec.SECP256R1())
HSM_PEM = HSM_KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)


def write_request(folder: Path, *, hsms: int = 3, hash_name: str = "sha256") -> Path:
    """Write a token, sheet and payload to a new folder and return the token's path.

    Vary ``hsms`` to get a different token.
    """
    folder.mkdir()
    token, key = key_token(hsms=hsms), SheetKey("0x220d", "release", key_fingerprint(HSM_PEM))
    arguments = tuple({**dict(ECDSA_ARGUMENTS), "hash": hash_name}.items())
    return write_token(folder, token, a_sheet(token, key=key, arguments=arguments))


def a_receipt(
    token: ServiceToken, sheet: SignedOperationRequest, payload: bytes = PAYLOAD
) -> ReceiptFile:
    algorithm = SHA256() if sheet.sheet.argument("hash") == "sha256" else SHA384()
    halves = decode_dss_signature(HSM_KEY.sign(payload, ec.ECDSA(algorithm)))
    signature = b"".join(half.to_bytes(32) for half in halves)
    digest = hashlib.new(algorithm.name, payload).digest()
    return ReceiptFile(sheet, token, NOW, "Signed.", signature, HSM_PEM, digest)
