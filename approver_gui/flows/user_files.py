# SPDX-License-Identifier: Apache-2.0
"""File access for user-chosen paths, CSV export and removable drives.

Files are read back after writing, and operating system errors are converted to messages with a
remedy. On Linux, udisks(8) mounts removable drives per user under /run/media or /media. On
Windows, they have drive letters.
"""

__lazy_modules__ = ["csv", "select", "tempfile"]

import csv
import errno
import json
import os
import re
import select
import shlex
import stat
import sys
import tempfile
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import lru_cache, partial
from hashlib import sha256
from io import StringIO
from itertools import count, islice
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.errors import FileAccessError, JournalError, file_advice
from approver_gui.filesystem import (
    HANDED_ON,
    MAX_PIPE_BYTES,
    PRIVATE,
    TEMPORARY_PREFIX,
    TEMPORARY_SUFFIX,
    is_allowed_pipe,
    locked,
    make_private_folder,
    read_limited,
    write_atomically,
)
from approver_gui.flows.folder_timeout import require_response, silent_folder_of, time_limited
from approver_gui.hashing import Hasher
from approver_gui.signing.files import NO_WAIT, open_regular, refuse
from approver_gui.system import IS_WINDOWS, LONGEST_PATH, removable_drives
from approver_gui.text import Sentence, say

if TYPE_CHECKING:
    from approver_gui.journal import Fact, Journal, JournalEvent

_REASONS = {
    errno.ENOENT: say("The file or its folder does not exist."),
    errno.EACCES: say("This account does not have permission to access it."),
    errno.EPERM: say("This account does not have permission to access it."),
    errno.EEXIST: say("A file with this name already exists and will not be overwritten."),
    errno.EISDIR: say("This is a folder, not a file."),
    errno.EINVAL: say("This is not a regular file."),
    errno.ENOSPC: say("The drive is full."),
    errno.EROFS: say("The drive is write-protected."),
    errno.EIO: say("The drive reported an error or was removed."),
    errno.ENODEV: say("The drive was removed."),
    errno.ENAMETOOLONG: say("The name is too long for this drive."),
}
_BAD_NAME = say("This file name is not allowed on this drive.")
_OTHER = say("The operating system reported: {answer}.")
_PROTECTED_FOLDER = say(
    "Windows does not allow Approver GUI to write there. The folder may have ransomware"
    " protection turned on."
)
_TOO_LONG = say("The full path is too long. This system allows at most {most} characters.")
_FLUSH_S, _SLOWEST_BYTES_PER_S = 20.0, 100_000  # A drive shows no progress while it flushes.
_NOT_ON_MEDIA = re.compile(r'[\x00-\x1f<>:"/\\|?*]')
_OF_DEVICES = re.compile(
    r"(con|prn|aux|nul|(com|lpt)[1-9\xb9\xb2\xb3]) *(\..*)?", re.IGNORECASE
)
_ENDING = re.compile(
    r"(?<=.)(\.\w+\.(sig|signed|rejected)(-\d+)?)?"
    r"(\.(sig|signed|unsigned|rejected|approved|token|request|receipt|pub|public|\w+-backup))?"
    r"\.\w+$"
)


def portable_file_name(name: str) -> str:
    """Return a file name that is valid on a restrictive file system or USB drive."""
    plain = _NOT_ON_MEDIA.sub("_", name).strip(" .") or "payload"
    return f"_{plain}" if names_a_device(plain) else plain


def numbered(name: str, ending: str = "", by: str = "-") -> Iterator[str]:
    """Yield a name, then numbered alternatives starting at 2."""
    yield f"{name}{ending}"
    for number in count(2):
        yield f"{name}{by}{number}{ending}"


MAX_NAMES = 5_000  # enough for a file of the same name every day for over ten years


def names_in(folder: Path, stem: str, ending: str) -> Iterator[Path]:
    """Yield candidate paths for a new file. Raises FileAccessError if they run out."""
    yield from (folder / name for name in islice(numbered(stem, ending), MAX_NAMES))
    message = say("{folder} already contains {count} files named like {file}.")
    raise FileAccessError(
        say("Cannot find an unused file name"),
        message.format(folder=str(folder), count=MAX_NAMES, file=f"{stem}{ending}"),
        say("Choose another folder or drive."),
    )


def free_name(folder: Path, stem: str, ending: str) -> Path:
    return unused_path(folder / f"{stem}{ending}", ending)


def unused_path(
    path: Path, ending: str | None = None, companions: Sequence[Callable[[Path], Path]] = ()
) -> Path:
    """Return ``path``, with a number before its ``ending`` if the name is in use.

    The default ending includes the signer and the kind of file: ``token-2.ben.sig.b64``.
    ``companions`` give the paths of the files that are saved with it, which must be unused too.
    """
    if ending is None:
        match = _ENDING.search(path.name)
        ending = match[0] if match else ""
    stem = path.name.removesuffix(ending)
    # A public key is named after its user, and ann-2 would be read as another name than ann.
    mark = " ({})" if ending == ".public.pem" else "-{}"

    def first_unused() -> Path:
        candidate = path
        numbers = count(2)
        while any(map(os.path.lexists, (candidate, *(it(candidate) for it in companions)))):
            candidate = path.parent / f"{stem}{mark.format(next(numbers))}{ending}"
        return candidate

    return time_limited(path.parent, first_unused)


def names_a_device(name: str) -> bool:
    """Return whether Windows treats a file name as a device, with any extension.

    Source: Microsoft, "Naming Files, Paths, and Namespaces".
    """
    return _OF_DEVICES.fullmatch(name) is not None


def read_file(path: Path, limit: int) -> bytes:
    """Read a file or an allowed pipe of at most ``limit`` bytes. Raises FileAccessError."""
    try:
        return time_limited(path.parent, partial(read_limited, path, limit))
    except OSError as error:
        if error.errno != errno.EFBIG:
            raise unreadable(path, error) from error
        message = say("{path} is larger than {limit} bytes, the limit for this kind of file.")
        raise FileAccessError(
            say("The file is too large"),
            message.format(path=str(path), limit=limit),
            say("The file was not read. Check that you chose the correct file."),
        ) from error


def read_in_pieces(path: Path, size: int) -> Iterator[bytes]:
    """Yield a file or an allowed pipe in chunks of ``size`` bytes. Raises FileAccessError."""
    require_response(path.parent)
    if is_allowed_pipe(path):
        data = read_file(path, MAX_PIPE_BYTES)
        yield from (data[at : at + size] for at in range(0, len(data), size))
        return
    try:
        with os.fdopen(open_regular(path, os.O_RDONLY), "rb") as file:
            while piece := file.read(size):
                yield piece
    except OSError as error:
        raise unreadable(path, error) from error


def file_sha256(path: Path) -> str:
    """Return a file's SHA-256 in hex. Raises FileAccessError."""
    digest = Hasher()
    for piece in read_in_pieces(path, 1024 * 1024):
        digest.update(piece)
    return digest.hexdigest()


def unreadable(path: Path, error: OSError) -> FileAccessError:
    detail = say("{where}: {why}").format(where=str(path), why=_reason(error))
    hint = say("Check the drive and open the file again.")
    if error.errno in (errno.EACCES, errno.EPERM):
        detail, hint = _forbidden(path)
    elif error.errno == errno.EINVAL:
        hint = say("If it is a pipe or a device, save its content to a file first.")
    return FileAccessError(say("Cannot read the file"), detail, hint)


def unreadable_home_folder(path: Path, error: OSError) -> FileAccessError:
    """Return the error for one of the program's own folders, which must stay private."""
    problem = unreadable(path, error)
    detail = problem.detail
    hint = problem.hint
    if error.errno == errno.ENOENT and path.is_symlink():
        detail = say("{path} is a link to {target}, which is missing.")
        detail = detail.format(path=str(path), target=str(path.readlink()))
        hint = say(
            "Connect and mount the drive that has this folder. If it is lost, remove the link,"
            " and follow 'Lost or stolen laptop' in the help."
        )
    elif error.errno in (errno.EACCES, errno.EPERM) and not IS_WINDOWS:
        hint = say(
            "Your account must own this folder and be able to open it. If it was created with"
            " sudo, change its owner: {command}"
        ).format(command=f'sudo chown -R "$USER" {shlex.quote(os.path.realpath(path))}')
    return FileAccessError(say("Cannot read the folder"), detail, hint)


def _forbidden(path: Path) -> tuple[Sentence, Sentence]:
    """Return the error detail and hint for a file to which read access was denied."""
    # Windows also denies access to a file that another program has open
    if sys.platform == "win32":
        detail = say(
            "{path} is open in another program, or this account does not have permission to"
            " read it."
        )
        hint = say(
            "Close the other program or ask the file's owner for access, then try again."
        )
        return detail.format(path=str(path)), hint
    try:
        owner = path.owner()
    except KeyError:  # no local account has this user ID
        owner = str(path.stat().st_uid)
    except OSError:
        detail = say(
            "{path} is in a folder that this account does not have permission to open."
        )
        hint = say("Ask the folder's owner to let others open it, then try again.")
        return detail.format(path=str(path)), hint
    detail = say(
        "{path} belongs to {owner}, and this account does not have permission to read it."
    )
    hint = say("Ask {owner} to let others read the file (chmod a+r), or to save it again.")
    return detail.format(path=str(path), owner=owner), hint.format(owner=owner)


def write_file(path: Path, data: bytes, *, mode: int = HANDED_ON) -> None:
    """Write a new file atomically and verify it by reading it back.

    By default every account can read the file, regardless of the umask, because approvers and
    coordinators often share a folder but not an account. Raises FileAccessError.
    """
    require_response(path.parent)
    flush_s = (2 * PATIENCE_S if is_live() else _FLUSH_S) + len(data) / _SLOWEST_BYTES_PER_S
    time_limited(path.parent, partial(_write_and_compare, path, data, mode), flush_s)


def _write_and_compare(path: Path, data: bytes, mode: int) -> None:
    with writing(path):
        write_atomically(path, data, replace=False, mode=mode)
    if read_file(path, len(data) + 1) != data:
        raise FileAccessError(
            say("The file was not saved correctly"),
            say("The content of {path} differs from what was written.").format(path=str(path)),
            say("Save the file to another drive. Do not give this drive to anyone."),
        )


def write_private_file(path: Path, data: bytes) -> None:
    """Write a new file like :func:`write_file`, readable only by this account."""
    write_file(path, data, mode=PRIVATE)


def write_and_record(
    path: Path, data: bytes, journal: Journal, event: JournalEvent, **facts: Fact
) -> None:
    """Write a new file and record its SHA-256 in the journal.

    The file is kept even if the journal cannot be written.
    """
    write_file(path, data)
    record_saved(path, data, journal, event, **facts)


def write_or_reuse(
    path: Path, data: bytes, journal: Journal, event: JournalEvent, **facts: Fact
) -> None:
    """Like :func:`write_and_record`, but accept an identical file from an earlier try."""
    save = record_saved if contains(path, data) else write_and_record
    save(path, data, journal, event, **facts)


def contains(path: Path, data: bytes) -> bool:
    with suppress(FileAccessError):  # a missing, larger or unreadable file
        return read_file(path, len(data)) == data
    return False


def name_for(folder: Path, stem: str, ending: str, data: bytes) -> Path:
    """Return the first numbered name that is free or already contains ``data``."""
    return next(
        path
        for path in names_in(folder, stem, ending)
        if not time_limited(folder, partial(os.path.lexists, path)) or contains(path, data)
    )


def record_saved(
    path: Path, data: bytes, journal: Journal, event: JournalEvent, **facts: Fact
) -> None:
    """Record a file that has been written. A JournalError says that the file exists anyway."""
    try:
        journal.record(event, file=str(path), sha256=sha256(data).hexdigest(), **facts)
    except JournalError as error:
        detail = say("{file} was saved and can be used, but that was not recorded. {why}")
        detail = detail.format(file=str(path), why=error.detail)
        raise JournalError(error.title, detail, error.hint) from error


@contextmanager
def companion_file(path: Path, data: bytes) -> Iterator[None]:
    """Write a file that accompanies the one written in the ``with`` block.

    If the block raises FileAccessError, the newly written companion file is removed.
    """
    is_new = True
    with suppress(OSError):  # any real problem is reported by the write below
        is_new = time_limited(path.parent, partial(read_limited, path, len(data))) != data
    if is_new:
        write_file(path, data)
    try:
        yield
    except FileAccessError:
        if is_new and not silent_folder_of(path):
            with suppress(OSError):
                path.unlink()
        raise


def require_free(path: Path) -> None:
    """Check early that a path is available for a new file.

    Only the write itself can guarantee this.
    """
    require_response(path.parent)
    with writing(path):
        if os.path.lexists(path):
            raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST))
        if not path.parent.is_dir():
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT))


def require_writable(path: Path) -> Path:
    """Return ``path`` if a new file can be created there; raise FileAccessError otherwise.

    Writes and removes a trial file, because permissions do not reveal a full or locked drive.
    """
    require_free(path)
    with writing(path):
        descriptor, trial = tempfile.mkstemp(TEMPORARY_SUFFIX, TEMPORARY_PREFIX, path.parent)
        try:
            with os.fdopen(descriptor, "wb") as file:
                file.write(b"\0")
        finally:
            Path(trial).unlink()
    return path


@contextmanager
def writing(path: Path, *, is_windows: bool = IS_WINDOWS) -> Iterator[None]:
    """Convert errors that occur while writing a new file to FileAccessError.

    On Windows, a name such as ``a:b`` is refused, because it would write to an alternate data
    stream of the file ``a``.
    """
    try:
        if is_windows and (":" in path.name or names_a_device(path.name)):
            refuse(errno.EINVAL)
        open_for_writing(path.parent)
        yield
    except OSError as error:
        reason = _BAD_NAME if error.errno == errno.EINVAL else _reason(error)
        if is_windows and reason is _REASONS[errno.ENOENT] and path.parent.is_dir():
            reason = _PROTECTED_FOLDER
        advice = file_advice(error)
        if reason in (_BAD_NAME, _PROTECTED_FOLDER) or reason.template == _TOO_LONG.template:
            advice = say("Choose another name, folder or drive.")
        raise FileAccessError(
            say("Cannot write the file"),
            say("{where}: {why}").format(where=str(path), why=reason),
            advice,
        ) from error


@contextmanager
def changing(path: Path) -> Iterator[None]:
    """Lock one of Approver GUI's own files while it is changed. Creates its private folder."""
    with writing(path):
        make_private_folder(path.parent)
        with locked(path.with_name(f"{path.name}.lock")):
            yield


def _reason(error: OSError) -> Sentence:
    if error.errno == errno.ENOENT and len(str(error.filename or "")) > LONGEST_PATH:
        return _TOO_LONG.format(most=LONGEST_PATH)
    known = _REASONS.get(error.errno or 0)
    return known or _OTHER.format(answer=error.strerror or type(error).__name__)


# --- Tests for a path that do not mistake an unreadable one for a missing one ---
# ``Path.exists``, ``is_file`` and ``is_dir`` return False for every error.
# Use these functions if a missing file changes a result. Each raises FileAccessError if the
# path cannot be examined, for example because the account cannot enter its folder.

_MISSING = (errno.ENOENT, errno.ENOTDIR, errno.ELOOP)


def path_exists(path: Path) -> bool:
    return _mode(path) is not None


def is_regular_file(path: Path) -> bool:
    return stat.S_ISREG(_mode(path) or 0)


def is_directory(path: Path) -> bool:
    return stat.S_ISDIR(_mode(path) or 0)


def _mode(path: Path) -> int | None:
    try:
        return path.stat().st_mode
    except OSError as error:
        if error.errno in _MISSING:
            return None
        raise unreadable(path, error) from error


# --- Removable drives ---

ROOTS = (Path("/run/media"), Path("/media"), Path("/mnt"), Path("/Volumes"))
MAX_MEDIA = 32
_MAX_DEPTH = 2  # as in /media/USER/DRIVE
# root, name and serial number of each drive
Drives = Callable[[], Iterable[tuple[Path, str, str]]]
MOUNTS = Path("/proc/self/mountinfo")
_REMOVABLE_ROOTS = (Path("/media"), Path("/run/media"))
_DISK = re.compile(r"/dev/(?!fuse$|shm|z?ram\d)")


@dataclass(frozen=True, slots=True)
class Drive:
    """A removable drive."""

    place: Path  # mount point
    device: str  # device number; differs for another drive at the same mount point
    label: str = ""  # set if the mount point does not contain the drive's name

    @property
    def name(self) -> str:
        """The name that the file manager shows for the drive."""
        return self.label or self.place.name


@dataclass(frozen=True, slots=True)
class MountEntry:
    """A line of the kernel's mount table. Source: proc_pid_mountinfo(5)."""

    drive: Drive
    file_system: str
    source: str

    @property
    def is_disk(self) -> bool:
        """Whether the data is on a block device, and not on the network or in memory."""
        return self.file_system in ("fuseblk", "zfs") or bool(_DISK.match(self.source))


def drive_of(
    path: Path, mounts: Path = MOUNTS, drives: Drives = removable_drives
) -> Drive | None:
    """Return the removable drive that contains a file, or None."""
    whole = path.absolute()
    for drive in _lettered(drives):
        if whole.is_relative_to(drive.place):
            return drive
    around = [mount for mount in _mounted(mounts) if whole.is_relative_to(mount.place)]
    around.sort(key=lambda mount: len(mount.place.parts))
    if not around or not any(
        around[-1].place.is_relative_to(root) for root in _REMOVABLE_ROOTS
    ):
        return None
    # A folder of the drive may be mounted a second time to make it writable.
    return next(mount for mount in around if mount.device == around[-1].device)


def is_mounted(stick: Drive, mounts: Path = MOUNTS, drives: Drives = removable_drives) -> bool:
    """Return whether a drive is still mounted and may therefore have pending writes."""
    return stick in (*_lettered(drives), *_mounted(mounts))


def _lettered(drives: Drives) -> tuple[Drive, ...]:
    return tuple(Drive(root, number, name) for root, name, number in drives())


def _mounted(mounts: Path) -> tuple[Drive, ...]:
    return tuple(entry.drive for entry in mount_table(mounts).values() if entry.is_disk)


def mount_table(mounts: Path = MOUNTS) -> Mapping[Path, MountEntry]:
    """Return the topmost mount at each mount point, without accessing any of them."""
    try:
        return _parse_mounts(mounts.read_text("utf-8", "surrogateescape"))
    except OSError:
        return {}


@lru_cache(maxsize=1)
def _parse_mounts(text: str) -> Mapping[Path, MountEntry]:
    table = {}
    for line in text.split("\n"):
        _number, _parent, device, _root, place, *_more = (*line.split(" "), "", "", "", "")
        if place:  # the kernel escapes spaces in octal
            place = re.sub(r"\\([0-7]{3})", lambda match: chr(int(match[1], 8)), place)
            file_system, source, *_more = (*line.partition(" - ")[2].split(" "), "")
            table[Path(place)] = MountEntry(Drive(Path(place), device), file_system, source)
    return table


def media(
    roots: Sequence[Path] = ROOTS,
    is_mount: Callable[[Path], bool] = os.path.ismount,
    drives: Drives = removable_drives,
    *,
    mounts: Path = MOUNTS,
) -> tuple[Path, ...]:
    """Return the root folders of all mounted removable drives, sorted by name.

    A drive or share that is in the mount table is not accessed, because it may not respond.
    """
    folders = [drive.place for drive in _lettered(drives)]
    table = mount_table(mounts)

    def search(folder: Path, real: Path, depth: int) -> None:
        entry = table.get(real)
        is_local_root = entry and not depth and (entry.is_disk or entry.file_system == "tmpfs")
        if depth and (entry.is_disk if entry else is_mount(folder)):
            folders.append(folder)
        elif depth < _MAX_DEPTH and (not entry or is_local_root):
            for inner in _folders(folder):
                search(inner, real / inner.name, depth + 1)

    for root in roots:
        search(root, root if root in table else Path(os.path.realpath(root)), 0)
    return tuple(sorted(folders, key=lambda path: path.name)[:MAX_MEDIA])


def drive_name(root: Path, drives: Drives = removable_drives) -> str:
    """Return the name that the file manager shows for a drive listed by :func:`media`."""
    names = (drive.name for drive in _lettered(drives) if drive.place == root)
    return next(names, root.name) or str(root)


def _folders(root: Path) -> list[Path]:
    folders: list[Path] = []
    with suppress(OSError), os.scandir(root) as entries:
        for entry in entries:
            with suppress(OSError):  # skip a failing drive
                if entry.is_dir(follow_symlinks=False):
                    folders.append(Path(entry.path))
    return folders


# --- CSV files for spreadsheets ---

MARK = "'"
LONGEST_VALUE = 64  # in characters; no number, time or date is longer
_FORMULA = r"[=+\-@\uff1d\uff0b\uff0d\uff20|%]"
_COMPUTED = re.compile(rf"""[\s"]*('|{_FORMULA})|[\t\r\n]""")
"""The prefixes that a spreadsheet treats as a formula, including full-width forms.

A leading tab or line break is included, because it moves the following text to another cell.
"""
_AFTER_SEPARATOR = re.compile(rf'[,;\t\r\n](?:"|[^\S\t\r\n])*(?={_FORMULA})')
_NUMBER = r"[(.,$\u20ac\u00a3\u00a5]?\d[\d .,:/()%$\u20ac\u00a3\u00a5e+-]*([ap]m)?"
_MONTH = (  # English and German
    r"jan(uary?)?|feb(ruary?)?|mar(ch)?|m\u00e4rz?|apr(il)?|ma[iy]|jun[ei]?|jul[iy]?|aug(ust)?"
    r"|sept?(ember)?|o[ck]t(ober)?|nov(ember)?|de[cz](ember)?"
)
_DATE = rf"(?=.*\d)[\d .,/-]*({_MONTH})[\d .,:/-]*"
_VALUE = re.compile(f"{_NUMBER}|{_DATE}|true|false|wahr|falsch", re.IGNORECASE)


def escape_formulas(text: str) -> str:
    """Escape text so that a spreadsheet does not interpret any part of it as a formula.

    A spreadsheet that expects another separator splits the text, even inside quotation marks.
    """
    escaped = _AFTER_SEPARATOR.sub(rf"\g<0>{MARK}", text)
    return MARK + escaped if _COMPUTED.match(text) else escaped


def escape_cell(text: str) -> str:
    """Escape text so that a spreadsheet does not interpret it as a formula or value."""
    is_value = len(text) <= LONGEST_VALUE and _VALUE.fullmatch(text.strip())
    escaped = escape_formulas(text)
    return MARK + escaped if is_value and not escaped.startswith(MARK) else escaped


def spreadsheet(
    titles: Sequence[str],
    rows: Iterable[Sequence[str]],
    separator: str = ",",
    *,
    escape: Callable[[str], str] = escape_cell,
) -> bytes:
    """Return rows of untrusted text as the content of a CSV file."""
    out = StringIO()
    writer = csv.writer(out, delimiter=separator, lineterminator="\r\n")
    writer.writerow(map(escape_formulas, titles))
    writer.writerows([escape(text) for text in row] for row in rows)
    return out.getvalue().encode("utf-8-sig", errors="backslashreplace")


# --- USB drives on the live system, which runs only Approver GUI ---
# On the live system, only the init process may mount drives. A drive is readable immediately,
# becomes writable on request, and can be removed once all data is flushed. Requests and
# responses are single lines of JSON, sent through two pipes in the folder named by
# APPROVER_LIVE.

KEYS_ON_STICK = "approver"  # the folder on a USB drive for keys, settings and the journal
PATIENCE_S = 60.0  # a slow USB drive can take this long to flush its data
_LONGEST_ANSWER = 4096
_REQUEST_LOCK = threading.Lock()
_ERRORS = {"absent": errno.ENODEV, "locked": errno.EROFS}
_RELEASE_ERRORS = {
    "absent": (
        say("The USB drive was removed"),
        say("The drive was removed before all data was written."),
        say("Insert the drive and save the file again."),
    ),
    "home": (
        say("Your keys are on this USB drive"),
        say("Approver GUI needs the keys until it exits."),
        say("Switch off the computer, then remove the drive."),
    ),
}
_BUSY = (
    say("The USB drive is still in use"),
    say("Data is still being read from or written to the drive."),
    say("Wait a moment and try again."),
)


def is_live() -> bool:
    """Return whether this is the live system, which boots from a USB drive."""
    return "APPROVER_LIVE" in os.environ


def open_for_writing(folder: Path) -> None:
    """On the live system, make a folder on a USB drive writable.

    Raises OSError if the drive refuses, and FileAccessError if the folder is not on a drive.
    """
    if not is_live():
        return
    whole = folder.absolute()
    existing = next(path for path in (whole, *whole.parents) if path.exists())
    if not os.access(existing, os.W_OK) and (problem := _ask("write", existing)):
        # the folder exists, so the drive was not removed
        if problem == "absent" and existing == whole:
            raise FileAccessError(
                say("Cannot save in this folder"),
                say("{folder} is not on a USB drive.").format(folder=str(folder)),
                say("Insert a USB drive and choose a folder on it."),
            )
        number = _ERRORS.get(problem, errno.EIO)
        raise OSError(number, os.strerror(number), str(folder))


def eject_drive(path: Path) -> None:
    """Flush and release the USB drive that contains a path."""
    if problem := _ask("release", path):
        raise FileAccessError(*_RELEASE_ERRORS.get(problem, _BUSY))


def _ask(action: str, path: Path) -> str:
    """Send a request to the live system's init process and return its error code.

    The error code is one word, or empty if the request succeeded.
    """
    folder = Path(os.environ["APPROVER_LIVE"])
    question = json.dumps({"act": action, "path": str(path.absolute())})
    with _REQUEST_LOCK:
        asked = os.open(folder / "questions", os.O_RDWR)
        answered = os.open(folder / "answers", os.O_RDWR | NO_WAIT)
        try:
            with suppress(BlockingIOError):  # discard a late response to an earlier request
                os.read(answered, _LONGEST_ANSWER)
            os.write(asked, question.encode() + b"\n")
            if not select.select([answered], [], [], PATIENCE_S)[0]:
                return "silent"
            return str(json.loads(os.read(answered, _LONGEST_ANSWER))["trouble"])
        finally:
            os.close(asked)
            os.close(answered)
