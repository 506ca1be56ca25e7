# SPDX-License-Identifier: Apache-2.0
"""Builds requests for an ECDSA key, and the receipts that a coordinator returns for them."""

import hashlib
from dataclasses import replace
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature
from cryptography.hazmat.primitives.hashes import SHA256, SHA384
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from approver_gui.flows.approving.inbox.receipt_matching import match_receipt, record_match
from approver_gui.flows.approving.inbox.rows import close_without_receipt
from approver_gui.flows.approving.record import records_of
from approver_gui.flows.receipts.receipt import key_fingerprint
from approver_gui.flows.receipts.receipt_file import ReceiptFile, dump
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetFile, SheetKey
from tests.builders import NOW
from tests.flows.approving.operation import (
    DESPITE_FINDINGS,
    ECDSA_ARGUMENTS,
    PAYLOAD,
    a_sheet,
    key_token,
    write_token,
)
from tests.flows.approving.reviews import VALID_PAYMENTS

HSM_KEY = ec.derive_private_key(41, ec.SECP256R1())
HSM_PEM = HSM_KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
SHEET_KEY = SheetKey("0x220d", "release", key_fingerprint(HSM_PEM))


def write_request(folder: Path, *, hsms: int = 3, hash_name: str = "sha256") -> Path:
    """Write a token, sheet and payload to a new folder and return the token's path.

    Vary ``hsms`` to get a different token.
    """
    folder.mkdir()
    token, key = key_token(hsms=hsms), SheetKey("0x220d", "release", key_fingerprint(HSM_PEM))
    arguments = tuple({**dict(ECDSA_ARGUMENTS), "hash": hash_name}.items())
    return write_token(folder, token, a_sheet(token, key=key, arguments=arguments))


def a_receipt(token: ServiceToken, sheet: SheetFile, payload: bytes = PAYLOAD) -> ReceiptFile:
    algorithm = SHA256() if sheet.sheet.argument("hash") == "sha256" else SHA384()
    halves = decode_dss_signature(HSM_KEY.sign(payload, ec.ECDSA(algorithm)))
    signature = b"".join(half.to_bytes(32) for half in halves)
    digest = hashlib.new(algorithm.name, payload).digest()
    return ReceiptFile(sheet, token, NOW, "Signed.", signature, HSM_PEM, digest)


def approve_for_receipt(approver, name="request", **options):
    """Approve a new token, and return the receipt that a coordinator would send."""
    opened = approver.flow.open(write_request(approver.drive / name, **options))
    signed = approver.approve(opened, DESPITE_FINDINGS)
    return a_receipt(signed.token, signed.sheet)


def record_receipt(approver, receipt, payload=None):
    """Match a receipt against the journal, and record the result."""
    path = approver.drive / "receipt.json"
    path.write_bytes(dump(receipt))
    match = match_receipt(path, approver.journal, approver.store.key_infos(), payload)
    return record_match(match, approver.journal)


def with_other_sheet(receipt):
    return replace(receipt, sheet=new(replace(receipt.sheet.sheet, reason="Something else")))


def receipt_for(approver, signed, payload=VALID_PAYMENTS):
    return replace(a_receipt(signed.token, signed.sheet, payload), done_at=approver.clock())


def record_with_payloads(approver, received, receipt):
    """Like ``record_receipt``, but with the payloads stored in ``received``."""
    path = approver.drive / "receipt.json"
    path.write_bytes(dump(receipt))
    match = match_receipt(path, approver.journal, approver.store.key_infos(), received=received)
    return record_match(match, approver.journal, received)


def close_pending(approver):
    """Close every approval that still awaits a receipt."""
    pending = records_of(approver.journal).pending()
    close_without_receipt([it.digest for it in pending], approver.journal)
