# SPDX-License-Identifier: Apache-2.0
"""Size-limited reads, atomic writes, file locks and private folders.

Every function raises a plain ``OSError`` with ``errno`` and ``filename`` set, and the caller
turns it into a message. A process killed while writing leaves at most a temporary file in the
target's folder, which is never read.
"""

import errno
import os
import re
import stat
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from itertools import chain
from pathlib import Path
from threading import Timer
from typing import BinaryIO

from approver_gui.signing.files import (
    BINARY,
    FOLDER,
    HANDED_ON,
    NO_LINK,
    NO_WAIT,
    PRIVATE,
    TEMPORARY_PREFIX,
    TEMPORARY_SUFFIX,
    give_name,
    open_regular,
    refuse,
    sync_folder,
    with_file_name,
    write_atomically,
)
from approver_gui.signing.files import read_limited as read_regular
from approver_gui.system import try_lock

__all__ = [
    "BINARY",
    "HANDED_ON",
    "NO_LINK",
    "PRIVATE",
    "TEMPORARY_PREFIX",
    "TEMPORARY_SUFFIX",
    "open_regular",
    "read_limited",
    "sync_folder",
    "with_file_name",
    "write_atomically",
]

DESCRIPTOR_FOLDERS = ("/dev", "/dev/fd", "/proc/self/fd")
"""The folders of ``/dev/stdin`` and ``<(...)``, in which names and neighbours mean nothing."""
MAX_PIPE_BYTES = 64 * 1024 * 1024  # for files that have no limit; a pipe is kept in memory
LOCK_PATIENCE_S = 10.0
_IDLE_PIPE_S = 5.0
_LOCK_POLL_S = 0.005
_MOST_NAMES = 1_000
_ABANDONED_AFTER_S = 60 * 60
_TEMPORARY_NAME = re.compile(  # from write_atomically or tempfile.mkstemp
    f"{re.escape(TEMPORARY_PREFIX)}([0-9a-f]{{16}}|[a-z0-9_]{{8}}){re.escape(TEMPORARY_SUFFIX)}"
)


class _BufferedPipe:
    """A pipe and the bytes read from it, which are kept because it delivers them only once."""

    def __init__(self, on_idle: Callable[[Path], None], idle_s: float) -> None:
        self._on_idle = on_idle
        self._idle_s = idle_s
        self._file: BinaryIO | None = None
        self._data = b""

    def read(self, path: Path, limit: int) -> bytes:
        timer = Timer(self._idle_s, self._on_idle, (path,))
        try:
            timer.start()
            self._file = self._file or path.open("rb")
            if not self._file.closed and len(self._data) <= limit:
                self._data += self._file.read(limit + 1 - len(self._data))
        finally:
            timer.cancel()
        if len(self._data) > limit:
            refuse(errno.EFBIG)
        self.close()
        return self._data

    def close(self) -> None:
        if self._file:
            self._file.close()


_allowed_pipes: dict[tuple[int, int] | None, _BufferedPipe] = {}


def _pipe_id(path: str | Path) -> tuple[int, int] | None:
    with suppress(OSError, ValueError):
        status = Path(path).stat()
        return (status.st_dev, status.st_ino) if stat.S_ISFIFO(status.st_mode) else None
    return None


@contextmanager
def allowing_pipes(
    argv: Iterable[str],
    on_idle: Callable[[Path], None] = lambda _path: None,
    idle_s: float = _IDLE_PIPE_S,
) -> Iterator[None]:
    """Let ``read_limited`` read the pipes that are named as ``FILE`` or ``NAME=FILE``.

    Any other pipe is still refused, because it could block for ever. If a read has not ended
    after ``idle_s`` seconds, ``on_idle`` is called from another thread, and the read continues.
    """
    paths = (path for word in argv for path in (word, word.partition("=")[2]))
    pipe_ids = {*map(_pipe_id, paths)} - {None} if os.name == "posix" else set()
    _allowed_pipes.update({pipe_id: _BufferedPipe(on_idle, idle_s) for pipe_id in pipe_ids})
    try:
        yield
    finally:
        for pipe_id in pipe_ids:
            _allowed_pipes.pop(pipe_id).close()


def is_allowed_pipe(path: Path) -> bool:
    return bool(_allowed_pipes) and _pipe_id(path) in _allowed_pipes


def read_limited(path: Path, limit: int) -> bytes:
    """Read a regular file or an allowed pipe of at most ``limit`` bytes.

    Raises:
        OSError: EFBIG if it is larger; EISDIR or EINVAL for any other kind of file.
    """
    if _allowed_pipes and (pipe := _allowed_pipes.get(_pipe_id(path))):
        with with_file_name(path):
            return pipe.read(path, limit)
    return read_regular(path, limit)


def make_backup_copy(path: Path, label: str, moment: datetime) -> Path:
    """Keep a timestamped backup of a file, and return the backup's path.

    The backup of ``name.suffix`` is named like ``name.label-20240101T120000Z.suffix``. Nothing
    is overwritten. If the file system supports hard links, ``path`` remains until it is
    replaced, so it still exists if the process is killed.
    """
    stem = f"{path.stem}.{label}-{moment.astimezone(UTC):%Y%m%dT%H%M%SZ}"
    names = chain([stem], (f"{stem}-{count}" for count in range(2, _MOST_NAMES)))
    with with_file_name(path):
        for name in names:
            backup = path.with_name(name + path.suffix)
            try:
                give_name(path, backup, keep=True)
            except FileExistsError:
                continue
            sync_folder(path.parent)
            return backup
    raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST), str(path))


@contextmanager
def locked(path: Path, patience_s: float = LOCK_PATIENCE_S) -> Iterator[None]:
    """Hold an exclusive lock on ``path``, a dedicated lock file (mode 0600).

    The lock excludes both processes and threads, and is not reentrant. The file is never
    removed, because two callers could then hold the lock at once. Raises TimeoutError after
    ``patience_s`` seconds.
    """
    flags = os.O_RDWR | os.O_CREAT | NO_LINK | NO_WAIT | BINARY
    with with_file_name(path):
        descriptor = os.open(path, flags, 0o600)
    try:
        with with_file_name(path):
            _wait_for_lock(descriptor, patience_s)
        yield
    finally:
        os.close(descriptor)


def lock_folder(path: Path) -> int:
    """Lock a folder for this process, and return the descriptor that holds the lock.

    Raises BlockingIOError if another process holds the lock.
    """
    with with_file_name(path):
        descriptor = os.open(path, os.O_RDONLY | FOLDER | NO_LINK)
    try:
        try_lock(descriptor)
    except OSError:
        os.close(descriptor)
        raise
    return descriptor


def make_private_folder(path: Path) -> None:
    """Create a folder and any missing parents, accessible only to this user (0700)."""
    _make_folder(path, 0o700)


def make_public_folder(path: Path) -> None:
    """Create a folder and any missing parents with mode 0755, regardless of the umask."""
    _make_folder(path, 0o755)


def make_folder_like_parent(path: Path) -> None:
    """Create a folder with the same permissions as its existing parent."""
    if path.is_dir():
        return
    path.mkdir()
    with suppress(OSError):  # some file systems do not store permissions
        path.chmod(stat.S_IMODE(path.parent.stat().st_mode))


def _make_folder(path: Path, mode: int) -> None:
    if path.is_dir():
        return
    missing = [folder for folder in (path, *path.parents) if not folder.exists()]
    for folder in reversed(missing):
        with suppress(FileExistsError):  # another process created it first
            folder.mkdir(mode=0o700)
            if mode != 0o700:  # noqa: PLR2004
                folder.chmod(mode)
        sync_folder(folder.parent)
    if not path.is_dir():
        raise NotADirectoryError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), str(path))


def remove_abandoned_files(folder: Path) -> None:
    """Delete the temporary files that killed writers left in a folder and its subfolders.

    A recent file may still have a writer, and is kept. Links are not followed, and errors are
    ignored.
    """
    for parent, folders, names in os.walk(folder):
        # An unfinished restore keeps its files in such a folder.
        folders[:] = (it for it in folders if not it.startswith(TEMPORARY_PREFIX))
        for name in filter(_TEMPORARY_NAME.fullmatch, names):
            path = Path(parent, name)
            with suppress(OSError):
                status = path.lstat()
                is_old = time.time() - status.st_mtime > _ABANDONED_AFTER_S
                if is_old and stat.S_ISREG(status.st_mode):
                    path.unlink()


def write_all(descriptor: int, data: bytes) -> None:
    """Write all of ``data`` to a file descriptor, continuing after partial writes."""
    view = memoryview(data)
    while view:
        view = view[os.write(descriptor, view) :]


def _wait_for_lock(descriptor: int, patience_s: float) -> None:
    deadline = time.monotonic() + patience_s
    while True:
        try:
            try_lock(descriptor)
        except BlockingIOError:
            if time.monotonic() >= deadline:
                refuse(errno.ETIMEDOUT)
            time.sleep(_LOCK_POLL_S)
        else:
            return
