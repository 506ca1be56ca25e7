# SPDX-License-Identifier: Apache-2.0
"""Whether an operation's results can be saved, and under which names."""

import os
from collections.abc import Iterable
from contextlib import suppress
from functools import partial
from pathlib import Path
from tempfile import mkstemp

from approver_gui.errors import ApproverError, FileAccessError
from approver_gui.filesystem import TEMPORARY_PREFIX, TEMPORARY_SUFFIX
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.operations.artefacts import finish_receipt
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import (
    OutputForm,
    payload_name,
    propose_name,
)
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.ceremony.sheets import require_as_approved
from approver_gui.flows.ceremony.transactions import transaction_of
from approver_gui.flows.folder_timeout import in_folder, require_response, time_limited
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.user_files import read_file, writing
from approver_gui.text import say
from approver_gui.tokens.file_matching import MAX_NAMED

RESULT_BYTES = 32 * 1024
"""The space for one signature and its receipt, with a margin for the drive's block size."""
_REJECTION_BYTES = 16 * 1024  # with the file that was rejected


def result_name(operation: SignPayload) -> str:
    """Return the name of an operation's result in a folder, before it is signed."""
    header = b""
    if operation.output is OutputForm.PEM:
        from approver_gui.pki.drafts import DraftKind, read_draft

        headers = {
            DraftKind.CSR: b"-----BEGIN CERTIFICATE REQUEST-----",
            DraftKind.CRL: b"-----BEGIN X509 CRL-----",
        }
        draft = read_draft(operation.payload.given_bytes or b"")
        header = headers.get(draft.kind, b"") if draft else b""
    return propose_name(operation.payload.name, operation.output, artefact=header)


def receipt_name(name: str) -> str:
    """Return the name of the receipt that is saved next to a file."""
    return f"{payload_name(name) or name}{ENDING}"


def require_unused(folder: Path, names: Iterable[str]) -> None:
    """Refuse a folder in which an older file could be mistaken for a new result."""
    paths = [folder / name for name in dict.fromkeys(names)]
    if older := time_limited(folder, lambda: [it.name for it in paths if os.path.lexists(it)]):
        named = (*older[:MAX_NAMED], "...") if len(older) > MAX_NAMED else tuple(older)
        raise FileAccessError(
            say("The folder has earlier results"),
            say("{folder} already contains {names}.").format(folder=str(folder), names=named),
            say("Move them away, or choose another folder or name. No file is ever replaced."),
        )


def is_result_of(path: Path, operation: SignPayload, file: Path, public_pem: bytes) -> bool:
    """Return whether a result and its receipt verify for this operation, file and key."""
    try:
        receipt_path = path.with_name(receipt_name(path.name))
        receipt = receipt_file.parse(read_file(receipt_path, receipt_file.MAX_FILE_BYTES))
        require_as_approved(operation, receipt.sheet)
        expected = finish_receipt(receipt, file, operation.output, operation.certificate)
        return receipt.public_pem == public_pem and read_file(path, len(expected)) == expected
    except ApproverError:
        return False


def result_bytes(ceremonies: Iterable[Ceremony]) -> int:
    """Estimate the space for the results of one ceremony, or of a transaction's ceremonies."""
    receipts = embedded = 0
    for ceremony in ceremonies:
        receipts += RESULT_BYTES + _REJECTION_BYTES * len(ceremony.verified_rejections)
        operation = ceremony.operation
        if isinstance(operation, SignPayload):
            has_payload = operation.output is OutputForm.PEM or transaction_of(operation)
            embedded = len(operation.certificate) + (
                operation.payload.size if has_payload else 0
            )
    return receipts + 2 * embedded  # The result may be encoded as base64 or hex.


def require_room(path: Path, size: int = RESULT_BYTES) -> None:
    """Check that ``size`` bytes can be written in a folder, or next to a file.

    Writes and removes a trial file, because permissions do not reveal a full or locked drive.
    For a file, its name and that of its receipt are checked too. Raises FileAccessError.
    """
    is_folder = in_folder(path, partial(os.path.isdir, path))  # Path.is_dir can raise.
    folder = path if is_folder else path.parent
    require_response(folder)
    for file in () if is_folder else (path, folder / receipt_name(path.name)):
        with writing(file), suppress(FileNotFoundError):
            file.lstat()  # fails if the name is too long
    with writing(path):
        descriptor, trial = mkstemp(TEMPORARY_SUFFIX, TEMPORARY_PREFIX, folder)
        try:
            with os.fdopen(descriptor, "wb") as stream:
                stream.write(os.urandom(size))  # A drive may compress zeros.
                stream.flush()
                os.fsync(stream.fileno())
        finally:
            Path(trial).unlink()
