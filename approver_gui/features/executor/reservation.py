# SPDX-License-Identifier: Apache-2.0
"""Disk space for a signature's receipt and journal entry, which is set aside before signing."""

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress

from approver_gui.errors import FileAccessError
from approver_gui.features.executor.folder import ExecutorFolder, ExecutorRefusalError
from approver_gui.filesystem import locked, sync_folder, write_atomically
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.user_files import changing, writing
from approver_gui.text import say

_SPARE_BYTES = 64 * 1024  # for the signature, the public key and the journal entry


@contextmanager
def reserved(folder: ExecutorFolder, name: str, size: int) -> Iterator[Callable[[bytes], None]]:
    """Reserve space for a receipt, and yield the function that writes it.

    The receipt overwrites the reserved file in place, so it needs no new space. The rest is
    then free for the journal. Raises ExecutorRefusalError (E2) if there is no space.
    """
    receipt = folder.path / name
    path = folder.path / f"{name.partition('.')[0]}.reserve"

    def write(data: bytes) -> None:
        with writing(receipt):
            with path.open("r+b") as file:
                file.write(data)
                file.truncate()
                file.flush()
                os.fsync(file.fileno())
            path.replace(receipt)
            sync_folder(receipt.parent)

    with ExitStack() as stack:
        try:
            with changing(folder.roster_file.path), writing(path):
                _remove_abandoned(folder)
                # A file system that compresses would not store zeros.
                write_atomically(path, os.urandom(size + _SPARE_BYTES), replace=True)
                stack.enter_context(locked(path))
        except FileAccessError as error:
            why = say("The executor could not store a receipt, so it did not sign. {why}")
            raise ExecutorRefusalError("E2", why.format(why=error.detail)) from error
        try:
            yield write
        finally:
            with suppress(OSError):
                path.unlink()


def _remove_abandoned(folder: ExecutorFolder) -> None:
    """Free the space of killed sessions, unless it holds a receipt. Live ones hold a lock."""
    for path in folder.path.glob("*.reserve"):
        with suppress(OSError), locked(path, 0):
            if receipt_file.FORMAT.encode() not in path.read_bytes():
                path.unlink()
