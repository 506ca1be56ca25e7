# SPDX-License-Identifier: Apache-2.0
"""Builds a transaction's tokens, sheets, request and receipts, as a coordinator does."""

import hashlib
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from pathlib import Path

from approver_gui.coins.transactions import read_transaction
from approver_gui.flows.receipts.receipt_file import ReceiptFile
from approver_gui.tokens import operation_file, request_file
from approver_gui.tokens.sheet import SheetKey, SheetPayload
from tests.builders import ISSUED_AT, KEY_HANDLE, NOW, a_file, a_record
from tests.coins.wallet import KEY, PAYEE, WalletKey, bitcoin_payment, ethereum_payment
from tests.flows.approving.operation import DESPITE_FINDINGS, a_sheet, key_token

LOOK_ALIKE_PAYEE = f"{PAYEE[:6]}{'0' * 32}{PAYEE[-4:]}"


@dataclass(frozen=True)
class Transaction:
    """A transaction file with one token and sheet for each digest. Parts count from 1.

    ``Transaction(bitcoin_payment(inputs=3)).write(folder)`` returns the three tokens' paths.
    Vary ``attempt`` to get different tokens for the same file.
    """

    payload: bytes = field(default_factory=bitcoin_payment, repr=False)
    network: str = "bitcoin"
    name: str = "payment.psbt"
    key: WalletKey = KEY
    issued_at: datetime = ISSUED_AT
    attempt: int = 0
    changes: dict = field(default_factory=dict)  # overrides for the fields of every sheet

    @property
    def digests(self):
        return read_transaction(self.payload, self.key.point, self.network).digests

    def token(self, part=1):
        fields = {"service_code": 5, "key_handle": KEY_HANDLE, "requester": "user9"}
        nonces = (hashlib.sha256(f"{self.attempt} {part} {n}".encode()) for n in range(3))
        records = (
            a_record(**fields, issued_at=self.issued_at, hsm_number=n, random=nonce.digest())
            for n, nonce in enumerate(nonces, 20)
        )
        return key_token(data=b"".join(records))

    def sheet(self, part=1, /, **arguments):
        """Return the sheet of one part. ``arguments`` replace the correct ones."""
        correct = {
            "network": self.network,
            "public_key": self.key.point.hex(),
            "part": str(part),
            "parts": str(len(self.digests)),
            "digest": self.digests[part - 1].hex(),
        }
        digest = hashlib.sha256(self.payload).digest()
        sheet = replace(
            a_sheet(self.token(part)),
            work=f"{self.attempt:016x}{part:016x}",
            operation="sign-transaction",
            arguments=tuple({**correct, **arguments}.items()),
            key=SheetKey("0x220d", "treasury", self.key.fingerprint),
            payload=SheetPayload(self.name, len(self.payload), digest),
            reason="Supplier invoice",
            made_at=self.issued_at,
            valid_until=self.issued_at + timedelta(minutes=10),
        )
        return replace(sheet, **self.changes)

    def write(self, folder: Path, *, with_payload=True):
        """Write all files to a folder, which is created, and return the tokens' paths."""
        folder.mkdir(exist_ok=True)
        if with_payload:
            (folder / self.name).write_bytes(self.payload)
        return [self.write_part(folder, part) for part in range(1, len(self.digests) + 1)]

    def write_part(self, folder: Path, part, sheet=None, token=None):
        """Write or replace the token and sheet of one part, and return the token's path."""
        path = folder / f"{part:03}-payment-{self.attempt}.json"
        path.write_bytes(a_file(token or self.token(part)))
        file = operation_file.new(sheet or self.sheet(part))
        path.with_suffix(".sheet.json").write_bytes(operation_file.dump(file))
        return path

    def write_request(self, folder: Path):
        """Write the request for review and the payload, and return the request's path."""
        folder.mkdir(exist_ok=True)
        (folder / self.name).write_bytes(self.payload)
        sheet = replace(self.sheet(), token=b"", valid_until=self.issued_at + timedelta(days=2))
        path = folder / "payment.request.json"
        path.write_bytes(request_file.dump(request_file.new(sheet)))
        return path

    def receipt(self, token, sheet):
        """Return the receipt for a signed token and its signed sheet."""
        digest = bytes.fromhex(sheet.sheet.argument("digest"))
        signature = self.key.sign(digest)
        return ReceiptFile(sheet, token, NOW, "Signed.", signature, self.key.pem, digest)


def problems(checked):
    """Return the worst mark of each check that gave a warning or a stop."""
    marks = sorted((finding.mark, finding.check_id) for finding in checked.findings)
    return {check_id: mark for mark, check_id in marks if mark in ("doubt", "stop")}


def open_with_new_tokens(approver, transaction):
    """Write a transaction with new tokens to a new folder, and open it."""
    attempt = len(list(approver.drive.iterdir())) + 1
    paths = replace(transaction, attempt=attempt).write(approver.drive / str(attempt))
    return approver.restart().open(paths[0])


def ether_transaction(to=PAYEE, chain=1, **options):
    return Transaction(
        ethereum_payment(to, chain=chain, **options), f"eip155:{chain}", "tx.txt"
    )


THREE_INPUTS = Transaction(bitcoin_payment(inputs=3))


def approve_for_receipts(approver, transaction=THREE_INPUTS, sheet=None):
    """Approve a transaction, optionally with a false first sheet, and return its receipts."""
    paths = transaction.write(approver.drive)
    transaction.write_part(approver.drive, 1, sheet)
    signed = approver.approve(approver.flow.open(paths[0]), DESPITE_FINDINGS)
    return [transaction.receipt(part.token, part.sheet) for part in signed.parts]
