# SPDX-License-Identifier: Apache-2.0
"""The journal facts from which the evidence shows another computer's operation."""

from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from approver_gui.flows.ceremony.operations.payload import FileSource, preview_facts
from approver_gui.flows.ceremony.transactions import transaction_operations
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.flows.exchange.operation_names import labelled_id, operation_id
from approver_gui.flows.receipts.receipt import CheckedReceipt
from approver_gui.flows.receipts.receipt_file import ReceiptFile
from approver_gui.journal import Fact
from approver_gui.payloads.preview import PayloadPreview
from approver_gui.signing.messages import RefusedError
from approver_gui.text import utc
from approver_gui.tokens.statements import headline


def row_facts(
    path: Path, receipt: ReceiptFile, checked: CheckedReceipt, source: FileSource | None
) -> dict[str, Fact]:
    """Describe a verified receipt. Without the signed file, its total is unknown."""
    sheet = receipt.sheet.sheet
    facts: dict[str, Fact] = {
        # Only the file's name has the ID of a reviewed operation.
        "operation_id": labelled_id(Path(path.name)) or operation_id(sheet.token),
        "token": sheet.token.hex(),
        "sheet": sha256(receipt.sheet.body).hexdigest(),
        "issued_at": utc(sheet.made_at),
        "operation": sheet.operation,
        "words": str(headline(sheet)),
        "requester": sheet.requester,
        "requester_role": sheet.requester_role,
        "reason": sheet.reason,
        "needed": checked.needed,
        "approvers": checked.token_approvers,
        "rejections": tuple(map(": ".join, checked.rejections)),
        "override_reason": receipt.override_reason,
        "mechanism": sheet.argument("mechanism"),
        "hash": sheet.argument("hash"),
        "sent_as": sheet.argument("sent_as"),
        "transaction_network": sheet.argument("network"),
        "part": sheet.part,
        "parts": sheet.parts,
    }
    if sheet.key and sheet.key.fingerprint and sheet.payload:
        facts |= {
            "key": sheet.key.reference,
            "key_label": sheet.key.label,
            "fingerprint": sheet.key.fingerprint.hex(),
            "file": sheet.payload.name,
            "sha256": sheet.payload.sha256.hex(),
        }
    facts |= preview_facts(_preview(receipt, source) if source else None)
    return {name: value for name, value in facts.items() if value}


def _preview(receipt: ReceiptFile, source: FileSource) -> PayloadPreview | None:
    sheet = receipt.sheet.sheet
    if not (sheet.is_transaction and sheet.key):
        return source.preview()
    network = sheet.argument("network")
    with suppress(RefusedError):
        parts = transaction_operations(
            KeyName(sheet.key.reference), source, network, receipt.public_pem
        )
        return parts[0].payload.preview()
    return None
