# SPDX-License-Identifier: Apache-2.0
"""Checks that an operation's results can be saved, made before its approvals are used."""

import os
from collections.abc import Iterable
from contextlib import suppress
from functools import partial
from pathlib import Path
from tempfile import mkstemp

from approver_gui.files import TEMPORARY_PREFIX, TEMPORARY_SUFFIX
from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.ceremony.operations import SignPayload
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.ceremony.signatures import OutputForm, payload_name
from approver_gui.flows.ceremony.transactions import transaction_of
from approver_gui.flows.files import writing
from approver_gui.flows.folder_timeout import in_folder, require_response

RESULT_BYTES = 32 * 1024
"""The space for one signature and its receipt, with a margin for the drive's block size."""
_REJECTION_BYTES = 16 * 1024  # with the file that was rejected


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
    receipt = f"{payload_name(path.name) or path.name}{ENDING}"
    for file in () if is_folder else (path, folder / receipt):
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
