# SPDX-License-Identifier: Apache-2.0
"""Disk space for a signature's receipt and journal entry, which is set aside before signing."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from approver_gui.errors import FileAccessError
from approver_gui.files import sync_folder, write_atomically
from approver_gui.flows.executor.folder import ExecutorRefusalError
from approver_gui.flows.files import writing
from approver_gui.text import say

_SPARE_BYTES = 64 * 1024  # for the signature, the public key and the journal entry


@contextmanager
def reserved(receipt: Path, size: int) -> Iterator[Callable[[bytes], None]]:
    """Reserve space for a receipt, and yield the function that writes it.

    The receipt overwrites the reserved file in place, so it needs no new space. The rest is
    then free for the journal. Raises ExecutorRefusalError (E2) if there is no space.
    """
    path = receipt.with_name(f"{receipt.name.partition('.')[0]}.reserve")

    def write(data: bytes) -> None:
        with writing(receipt):
            with path.open("r+b") as file:
                file.write(data)
                file.truncate()
                file.flush()
                os.fsync(file.fileno())
            path.replace(receipt)
            sync_folder(receipt.parent)

    try:
        with writing(path):  # A file system that compresses would not store zeros.
            write_atomically(path, os.urandom(size + _SPARE_BYTES), replace=True)
    except FileAccessError as error:
        why = say("The executor could not store a receipt, so it did not sign. {why}")
        raise ExecutorRefusalError("E2", why.put(why=error.detail)) from error
    try:
        yield write
    finally:
        with suppress(OSError):
            path.unlink()
