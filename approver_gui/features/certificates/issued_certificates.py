# SPDX-License-Identifier: Apache-2.0
"""Export a certificate from a CA's folder, and find and verify its receipt."""

from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from approver_gui.errors import FileAccessError, TokenFileError
from approver_gui.features.certificates.pki.ca_folder import CertificateDetails, RootFile
from approver_gui.flows.ceremony.past_rosters import RosterHistory, recorded_quorum
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.receipts import receipt as receipts
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.user_files import read_file, write_file
from approver_gui.journal import Journal
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say


class ExportFormat(Enum):
    """The formats in which a certificate is exported. Each value is its display name."""

    PEM = say("Certificate (PEM)...")
    CHAIN = say("Certificate and root (PEM)...")
    DER = say("Certificate (DER)...")

    @property
    def ending(self) -> str:
        return {"PEM": ".pem", "CHAIN": "-chain.pem", "DER": ".cer"}[self.name]


def export_certificate(
    details: CertificateDetails, root: RootFile, export_format: ExportFormat, path: Path
) -> None:
    """Write a certificate to a new file. Raises FileAccessError."""
    if export_format is ExportFormat.DER:
        write_file(path, details.der)
    else:
        write_file(
            path, details.pem + (root.pem if export_format is ExportFormat.CHAIN else b"")
        )


@dataclass(frozen=True, slots=True)
class CertificateReceipt:
    """A certificate's receipt, verified against the roster and the certificate."""

    path: Path
    receipt: receipt_file.ReceiptFile
    result: receipts.CheckedReceipt
    roster: Roster
    operation_id: str  # empty if the operation is not in this computer's journal
    payload: receipts.SeenPayload | None = None  # the certificate
    quorum: int | None = None  # from this computer's journal
    roster_note: Sentence | None = None  # which roster was used, unless it is the given one

    @property
    def approvers(self) -> tuple[str, ...]:
        """The users who approved the certificate; empty unless the receipt proves it."""
        is_proof = self.result.is_approved and self.result.verdict is not Verdict.STOP
        return self.result.sheet_approvers if is_proof else ()


def find_receipt(
    path: Path,
    details: CertificateDetails,
    roster: Roster,
    journal: Journal,
    history: RosterHistory | None = None,
) -> CertificateReceipt | None:
    """Return the receipt for the certificate in ``path``, or None if its folder has none.

    Receipts are matched by digest, so either file can be renamed. If the receipt with the
    certificate's own name cannot be read and no other matches, its error is raised.
    """
    own = path.with_name(path.name + ENDING)
    error = None
    for candidate in sorted(path.parent.glob(f"*{ENDING}"), key=lambda other: other != own):
        try:
            receipt = receipt_file.parse(read_file(candidate, receipt_file.MAX_FILE_BYTES))
        except (FileAccessError, TokenFileError) as problem:
            error = problem if candidate == own else error
            continue
        payload = receipt.sheet.sheet.payload
        if payload and payload.sha256 == details.draft_sha256:
            seen = receipts.hash_payload([details.pem], receipt)
            past = history.of_receipt(receipt) if history else None
            roster, note = (past.roster or roster, past.message()) if past else (roster, None)
            quorum = recorded_quorum(receipt, roster, journal)
            result = receipts.check_receipt(receipt, roster, need=quorum, payload=seen)
            digest = receipt.sheet.sheet.token.hex()
            tokens = index_of(journal).record_of(digest).tokens
            op_id = next((token.operation_id for token in tokens if token.digest == digest), "")
            return CertificateReceipt(
                candidate, receipt, result, roster, op_id, seen, quorum, note
            )
    if error:
        raise error
    return None
