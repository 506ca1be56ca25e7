# SPDX-License-Identifier: Apache-2.0
"""Verify receipts from other programs, such as a deployment pipeline.

This is a public interface, documented in ``resources/help/python.md``. It needs only public
keys, writes nothing, and loads neither Qt nor the HSM driver.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from approver_gui.errors import FileAccessError
from approver_gui.flows.cluster.roster_file import keys_at
from approver_gui.flows.receipts import receipt as receipts
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.user_files import read_file
from approver_gui.keys.pem import parse_public_pem
from approver_gui.keys.team import roster as rosters
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.signing.messages import ApproverError
from approver_gui.signing.rsa_key import PublicKey
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.sheet import OperationRequest

__all__ = [
    "ApproverError",
    "Finding",
    "OperationRequest",
    "PublicKey",
    "ReceiptVerification",
    "Roster",
    "Verdict",
    "key_fingerprint",
    "load_public_key",
    "load_roster",
    "read_sheet",
    "verify_receipt",
]


@dataclass(frozen=True, slots=True)
class ReceiptVerification:
    """The result of :func:`verify_receipt`. It is true only if the verdict is ``GOOD``."""

    verdict: Verdict
    summary: str  # the verdict and its main reason, in English
    findings: tuple[Finding, ...]
    approvers: tuple[str, ...]  # users whose approvals of both the sheet and the token count
    sheet: OperationRequest  # rely on it only if the verdict is GOOD

    def __bool__(self) -> bool:
        """Return whether the verdict is ``GOOD``."""
        return self.verdict is Verdict.GOOD


def load_public_key(pem: bytes) -> PublicKey:
    """Load an approver's RSA-2048 public key from PEM. Raises ApproverError."""
    return parse_public_pem(pem)


def load_roster(path: Path) -> Roster:
    """Load an exported roster, or a JSON list of PEM files. Raises ApproverError."""
    roster = rosters.parse(read_file(path, rosters.MAX_FILE_BYTES))
    if isinstance(roster, Roster):
        return roster
    return rosters.plain_roster(keys_at(path.parent, roster, FileAccessError))


def key_fingerprint(pem: bytes) -> str:
    """Return the hex fingerprint of a PEM public key of any type. Raises ApproverError."""
    return receipts.key_fingerprint(pem).hex()


def read_sheet(data: bytes) -> OperationRequest:
    """Parse a sheet file without verifying its signatures. Raises ApproverError."""
    return parse_operation(data).sheet


def verify_receipt(
    data: bytes,
    approvers: Mapping[str, PublicKey] | Roster,
    *,
    need: int | None = None,
    payload: bytes | Path | None = None,
    hsm_key: str | None = None,
) -> ReceiptVerification:
    """Verify a receipt with the same checks as ``approver-gui receipt verify``.

    Args:
        data: The content of the receipt file.
        approvers: The trusted public keys by HSM user name, or a roster with its rules.
        need: The number of approvals required. If neither this nor the roster specifies it,
            the verdict is ``DOUBT`` at best.
        payload: The content or path of the file that should have been signed, or of the
            certificate, CSR or CRL that was assembled from that file and its signature. Without
            it, the result does not show that the receipt is for your file. For a transaction,
            pass the unsigned file.
        hsm_key: The fingerprint that the HSM key must have; see :func:`key_fingerprint`.

    Raises:
        ApproverError: The receipt, the payload or the fingerprint cannot be read.
        ValueError: ``need`` is out of range, or a user name occurs twice.
    """
    if need is not None and need < 1:
        raise ValueError(f"need must be at least 1, not {need}")
    receipt = receipt_file.parse(data)
    seen = None
    if isinstance(payload, bytes):
        seen = receipts.hash_payload([payload], receipt)
    elif payload is not None:
        seen = receipts.read_signed_file(payload, receipt)
    checked = receipts.check_receipt(
        receipt,
        approvers if isinstance(approvers, Roster) else rosters.plain_roster(approvers),
        need=need,
        payload=seen,
        hsm_key=None if hsm_key is None else receipts.parse_fingerprint(hsm_key),
    )
    return ReceiptVerification(
        checked.verdict,
        str(checked.message()),
        checked.findings,
        checked.sheet_approvers,
        receipt.sheet.sheet,
    )
