# SPDX-License-Identifier: Apache-2.0
"""The lock that keeps a restore and other processes from using a home at the same time.

Each process locks one random byte of ``state/in-use.lock``, and a restore locks all other
bytes. This works like a shared lock, which ``msvcrt`` lacks. The operating system releases a
process's bytes when it ends, even after a crash.
"""

import errno
import os
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from approver_gui import filesystem
from approver_gui.errors import JournalError, RefusedError
from approver_gui.text import say

_NAME = "in-use.lock"
_BYTES = 2**30
_POLL_S = 0.05
_OWN_BYTE = 1 + int.from_bytes(os.urandom(4)) % (_BYTES - 2)
_descriptors: dict[Path, int | None] = {}
"""One for each state folder in use. On Linux, closing a second one would release the lock."""

if sys.platform == "win32":
    import msvcrt

    def _try_lock(descriptor: int, start: int, length: int, *, release: bool = False) -> bool:
        os.lseek(descriptor, start, os.SEEK_SET)
        try:
            msvcrt.locking(descriptor, msvcrt.LK_UNLCK if release else msvcrt.LK_NBLCK, length)
        except OSError:
            return False
        return True

else:
    import fcntl

    def _try_lock(descriptor: int, start: int, length: int, *, release: bool = False) -> bool:
        mode = fcntl.LOCK_UN if release else fcntl.LOCK_EX | fcntl.LOCK_NB
        try:
            fcntl.lockf(descriptor, mode, length, start)
        except OSError as error:
            if error.errno not in (errno.EACCES, errno.EAGAIN):
                raise
            return False
        return True


def _try_to_take(descriptor: int, start: int, length: int) -> bool:
    """Lock bytes, or return False if they are taken. Raises OSError on a drive without locks.

    Windows does not distinguish the two, so a byte that no other process locks is tried too.
    """
    if _try_lock(descriptor, start, length):
        return True
    if not _try_lock(descriptor, _BYTES + _OWN_BYTE, 1):
        raise OSError(errno.ENOLCK, os.strerror(errno.ENOLCK))
    _try_lock(descriptor, _BYTES + _OWN_BYTE, 1, release=True)
    return False


@contextmanager
def using_home(state: Path) -> Iterator[None]:
    """Mark a home as used by this process. Raises JournalError if a restore keeps running.

    A missing folder is marked once a window opens or the journal is written.
    """
    if state in _descriptors:
        yield
        return
    _descriptors[state] = None
    try:
        mark_if_used(state)
        yield
    finally:
        if (descriptor := _descriptors.pop(state, None)) is not None:
            os.close(descriptor)


def mark_if_used(state: Path, *, create: bool = False) -> None:
    """Take the lock that :func:`using_home` could not take yet, if there is one."""
    if _descriptors.get(state, 0) is None:
        with suppress(OSError):  # A home that cannot be locked cannot be restored either.
            if create:
                filesystem.make_private_folder(state)
            _mark(state)


def _mark(state: Path) -> int:
    flags = os.O_RDWR | os.O_CREAT | filesystem.NO_LINK | filesystem.BINARY
    opened = os.open(state / _NAME, flags, filesystem.PRIVATE)
    _descriptors[state], deadline = opened, time.monotonic() + filesystem.LOCK_PATIENCE_S
    while not _try_to_take(opened, _OWN_BYTE, 1):
        if time.monotonic() >= deadline:
            raise JournalError(
                say("A restore is running"),
                say("Another window or command is restoring the records in {folder}.").format(
                    folder=str(state.parent)
                ),
                say("Wait for it to finish, then try again."),
            )
        time.sleep(_POLL_S)
    return opened


@contextmanager
def only_user_of_home(state: Path) -> Iterator[None]:
    """Lock out other processes. Raises RefusedError if one uses the home, or OSError."""
    filesystem.make_private_folder(state)
    with using_home(state), ExitStack() as locks:
        descriptor = _descriptors[state] or _mark(state)
        for start, end in ((0, _OWN_BYTE), (_OWN_BYTE + 1, _BYTES)):
            if not _try_to_take(descriptor, start, end - start):
                raise RefusedError(
                    say("The records are in use"),
                    say(
                        "Another Approver GUI window or command is using these records. Nothing"
                        " was changed."
                    ),
                    say("Close the other windows, let commands finish, and restore again."),
                )
            locks.callback(_try_lock, descriptor, start, end - start, release=True)
        yield
