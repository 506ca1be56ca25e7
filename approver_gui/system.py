# SPDX-License-Identifier: Apache-2.0
"""What Linux, macOS and Windows do in different ways, but for cameras and the network's filter.

macOS has what Linux has here; nobody tried it there. What writing a file needs of it stands in
``signing.files``, for whoever reads that room alone.

Sources: the Python library reference, ``os``, ``fcntl``, ``msvcrt``, ``resource``, ``signal``;
Microsoft's Win32 API reference for what ``ctypes`` calls.
"""

import errno
import os
import re
import shlex
import shutil
import signal
import stat
import struct
import sys
from collections.abc import Iterable, Mapping
from contextlib import ExitStack
from pathlib import Path
from string import ascii_uppercase

IS_WINDOWS = sys.platform == "win32"
IS_LINUX = sys.platform == "linux"
TERMINAL = ("CONIN$", "CONOUT$") if IS_WINDOWS else ("/dev/tty", "/dev/tty")
"""Where the person types who started a command, and where questions show."""
LONGEST_PATH = 259 if IS_WINDOWS else 4095
"""Characters; Windows can be told to take more, and then does."""
ENDING_SIGNALS = tuple(
    getattr(signal, name) for name in ("SIGHUP", "SIGINT", "SIGTERM") if hasattr(signal, name)
)

if sys.platform == "win32":
    import ctypes
    import msvcrt

    _KERNEL = ctypes.WinDLL("kernel32")
    _REMOVABLE, _PRIMARY_LANGUAGE, _GERMAN = 2, 0x3FF, 0x07
    _LOOPBACK, _UP, _NO_ADDRESSES, _NO_ADAPTERS, _LIST_BYTES = 24, 1, 0x0F, 232, 256 * 1024

    def try_lock(descriptor: int) -> None:
        """Take the exclusive lock on an open file; BlockingIOError where it is held."""
        os.lseek(descriptor, 0, os.SEEK_SET)
        try:
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
        except OSError as error:  # the C library knows one reason only, not always by number
            raise BlockingIOError(errno.EAGAIN, os.strerror(errno.EAGAIN)) from error

    def disable_core_dumps() -> None:
        """Show no error reporter, which would offer to send the memory of this process."""
        msvcrt.SetErrorMode(msvcrt.SEM_FAILCRITICALERRORS | msvcrt.SEM_NOGPFAULTERRORBOX)

    def limit_process(*, cpu_s: int | None = None, file_bytes: int | None = None) -> None:
        """Do nothing: who started this process ends it when it takes too long."""

    def read_at(descriptor: int, size: int, start: int) -> bytes:
        """Return bytes from a place in a regular file; where it is read next stays."""
        if not stat.S_ISREG(os.fstat(descriptor).st_mode):
            raise OSError(errno.ESPIPE, os.strerror(errno.ESPIPE))
        before = os.lseek(descriptor, 0, os.SEEK_CUR)
        try:
            os.lseek(descriptor, start, os.SEEK_SET)
            return os.read(descriptor, size)
        finally:
            os.lseek(descriptor, before, os.SEEK_SET)

    def removable_drives() -> tuple[tuple[Path, str, str], ...]:
        """Return root, name and serial number of each medium that can be taken out."""
        found, letters = [], _KERNEL.GetLogicalDrives()
        for at, letter in enumerate(ascii_uppercase):
            drive = f"{letter}:"
            root = f"{drive}\\"
            if letters >> at & 1 and _KERNEL.GetDriveTypeW(root) == _REMOVABLE:
                name, number = ctypes.create_unicode_buffer(261), ctypes.c_ulong()
                rest = (None, None, None, 0)
                if _KERNEL.GetVolumeInformationW(root, name, 261, ctypes.byref(number), *rest):
                    shown = f"{name.value} ({drive})" if name.value else drive
                    found.append((Path(root), shown, f"{number.value:08x}"))
        return tuple(found)

    def user_language() -> str:
        """Return the language in which Windows speaks with this user, ``en`` for most."""
        is_german = _KERNEL.GetUserDefaultUILanguage() & _PRIMARY_LANGUAGE == _GERMAN
        return "de" if is_german else "en"

    class _Adapter(ctypes.Structure):
        """The beginning of what Windows calls IP_ADAPTER_ADDRESSES."""

        _fields_ = (
            ("length_and_index", ctypes.c_ulonglong),
            ("next", ctypes.c_void_p),
            ("code_name_and_addresses", ctypes.c_void_p * 5),
            ("suffix_and_description", ctypes.c_wchar_p * 2),
            ("name", ctypes.c_wchar_p),
            ("hardware_address", ctypes.c_ubyte * 8),
            ("its_length_flags_and_mtu", ctypes.c_ulong * 3),
            ("kind", ctypes.c_ulong),
            ("state", ctypes.c_ulong),
        )

    def adapters_up() -> tuple[str, ...] | None:
        """Return the network adapters that are up by name; None where Windows does not tell."""
        room, size = ctypes.create_string_buffer(_LIST_BYTES), ctypes.c_ulong(_LIST_BYTES)
        ask = ctypes.WinDLL("iphlpapi").GetAdaptersAddresses
        answer = ask(0, _NO_ADDRESSES, None, room, ctypes.byref(size))
        if answer != 0:
            return () if answer == _NO_ADAPTERS else None
        found, place = [], ctypes.addressof(room)
        while place:
            adapter = _Adapter.from_address(place)
            if adapter.kind != _LOOPBACK and adapter.state == _UP:
                found.append(str(adapter.name))
            place = adapter.next
        return tuple(sorted(found))

else:
    import fcntl
    import resource

    read_at = os.pread

    def removable_drives() -> tuple[tuple[Path, str, str], ...]:
        """Return none: here media are folders of the one tree, as ``flows.files`` reads it."""
        return ()

    def user_language() -> str:
        """Return English, for where the environment names no language."""
        return "en"

    def adapters_up() -> tuple[str, ...] | None:
        """Return nothing: ``airgap`` reads Linux' own files."""
        return None

    def try_lock(descriptor: int) -> None:
        """Take the exclusive lock on an open file; BlockingIOError where it is held."""
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)

    def disable_core_dumps() -> None:
        """Keep the memory of this process, and of those that it starts, out of core dumps.

        At one byte Linux writes no file, and hands the dump to no program either, as it does
        at zero (``do_coredump`` in its ``fs/coredump.c``).
        """
        _soft, hard = resource.getrlimit(resource.RLIMIT_CORE)
        if hard != 0:  # then it can neither be raised nor is a file written
            resource.setrlimit(resource.RLIMIT_CORE, (1, hard))

    def limit_process(*, cpu_s: int | None = None, file_bytes: int | None = None) -> None:
        """Bound what this process may use of the processor, and write into files."""
        for kind, most in ((resource.RLIMIT_CPU, cpu_s), (resource.RLIMIT_FSIZE, file_bytes)):
            if most is not None:
                resource.setrlimit(kind, (most, most))


# Landlock. Source: Linux, Documentation/userspace-api/landlock.rst.
_CREATE_RULESET, _ADD_RULE, _RESTRICT_SELF = 444, 445, 446  # system calls
_ASK_VERSION, _PATH_RULE, _NO_NEW_PRIVILEGES = 1, 1, 38
_READ_AND_WRITE_FILE, _LIST_FOLDER = 0b0110, 0b1000
_RIGHTS_BY_VERSION = {1: 13, 2: 14}  # how many file access rights there are
_RIGHTS = 15  # from version 3 on, without ioctl on devices, which cameras need
_SCOPES_VERSION, _SOCKETS_AND_SIGNALS = 6, 0b11


def give_up_files(allowed: Iterable[Path] = ()) -> bool:
    """Permanently stop this thread, and those it starts, from opening or changing files.

    Files in ``allowed`` can still be read and written, and folders in it can be listed.
    Returns False if the kernel does not offer Landlock. Raises OSError if it does, but the
    restriction cannot be applied.
    """
    if sys.platform != "linux":
        return False
    import ctypes  # noqa: PLC0415  # most commands start without it

    libc = ctypes.CDLL(None, use_errno=True)

    def call(*arguments: int | bytes | None) -> int:
        words = (ctypes.c_long(item) if isinstance(item, int) else item for item in arguments)
        result = int(libc.syscall(*words))
        if result < 0:
            raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
        return result

    try:
        version = call(_CREATE_RULESET, None, 0, _ASK_VERSION)
    except OSError:
        return False
    denied = (1 << _RIGHTS_BY_VERSION.get(version, _RIGHTS)) - 1
    scopes = _SOCKETS_AND_SIGNALS if version >= _SCOPES_VERSION else 0
    attributes = struct.pack("=QQQ", denied, 0, scopes)
    with ExitStack() as descriptors:
        ruleset = call(_CREATE_RULESET, attributes, len(attributes), 0)
        descriptors.callback(os.close, ruleset)
        for path in filter(Path.exists, allowed):
            descriptor = os.open(path, os.O_PATH)
            descriptors.callback(os.close, descriptor)
            rights = _LIST_FOLDER if path.is_dir() else _READ_AND_WRITE_FILE
            call(_ADD_RULE, ruleset, _PATH_RULE, struct.pack("=Qi", rights, descriptor), 0)
        libc.prctl(_NO_NEW_PRIVILEGES, 1, 0, 0, 0)
        call(_RESTRICT_SELF, ruleset, 0)
    return True


_PACKAGE_MANAGERS = {
    "apt-get": ("sudo apt-get install --no-install-recommends", ("debian", "ubuntu")),
    "dnf": ("sudo dnf install", ("fedora", "rhel")),
    "pacman": ("sudo pacman -S --needed", ("arch",)),
    "zypper": ("sudo zypper install", ("suse",)),
    "brew": ("brew install", ()),
}
"""Each package manager's install command, and the os-release IDs of systems that use it."""
OS_RELEASE = Path("/etc/os-release")


def package_manager(release: Path = OS_RELEASE) -> str:
    """Return the name of this system's package manager, or "" if it is unknown."""
    if sys.platform == "darwin":
        return "brew"
    try:
        text = release.read_text("utf-8", "replace")
    except OSError:
        return next((name for name in _PACKAGE_MANAGERS if shutil.which(name)), "")
    ids = " ".join(re.findall(r"^ID(?:_LIKE)?=[\"']?([^\"'\n]*)", text, re.MULTILINE)).split()
    return next(
        (name for name, (_, systems) in _PACKAGE_MANAGERS.items() if {*ids} & {*systems}), ""
    )


def install_command(manager: str, packages: Iterable[str]) -> str:
    """Return the shell command that installs system packages with a package manager."""
    return f"{_PACKAGE_MANAGERS[manager][0]} {shlex.join(packages)}"


def pip_command(requirement: str, prefix: str = sys.prefix) -> str:
    """Return the command that adds a Python package to the environment at ``prefix``.

    Environments created by pipx or uv contain no pip, so they get their own tool's command.
    """
    environment = Path(prefix)
    try:
        config = (environment / "pyvenv.cfg").read_text("utf-8", "replace")
    except OSError:
        config = ""
    is_pipx = environment.parts[-3:-1] == ("pipx", "venvs")
    if is_pipx or (environment / "pipx_metadata.json").exists():
        words = ["pipx", "inject", environment.name, requirement]
    elif re.search(r"^uv *=", config, re.MULTILINE):
        words = ["uv", "pip", "install", "--python", prefix, requirement]
    else:
        words = [sys.executable, "-m", "pip", "install", requirement]
    if IS_WINDOWS:
        return " ".join(f'"{word}"' if {*word} & {*" <>!,"} else word for word in words)
    return shlex.join(words)


def user_folders(environ: Mapping[str, str]) -> tuple[Path, Path, Path]:
    """Return this user's folders for settings, for data and for what a program remembers.

    They are those of XDG Base Directory 0.8, where relative paths are unset; on Windows in the
    half of the profile that no domain copies to its servers.
    """

    def folder(name: str, otherwise: Path) -> Path:
        path = Path(environ.get(name, ""))
        return path if path.is_absolute() else otherwise

    if IS_WINDOWS:
        ours = folder("LOCALAPPDATA", Path.home() / "AppData/Local") / "approver-gui"
        return ours / "config", ours / "data", ours / "state"
    home = folder("HOME", Path.home())
    return (
        folder("XDG_CONFIG_HOME", home / ".config") / "approver-gui",
        folder("XDG_DATA_HOME", home / ".local/share") / "approver-gui",
        folder("XDG_STATE_HOME", home / ".local/state") / "approver-gui",
    )
