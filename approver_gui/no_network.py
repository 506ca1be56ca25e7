# SPDX-License-Identifier: Apache-2.0
"""Permanently block this process's network access, and verify the block.

A kernel filter (seccomp) refuses all sockets except Unix sockets, which the windows and the
keyring need. Child processes inherit the filter, and it cannot be removed. It does not stop a
desktop service from using the network on the process's behalf. A second filter, for the image
reader, refuses the changes to files that Landlock does not restrict.

Source: Linux, Documentation/userspace-api/seccomp_filter.rst; seccomp(2), socket(2).
"""

import ctypes
import errno
import os
import struct
import sys
from typing import Final

AF_UNIX = 1
AF_INET = 2
AF_INET6 = 10
SOCK_DGRAM = 2
_NO_NEW_PRIVILEGES = 38
_SET_FILTER = 1
_ALL_THREADS = 1
_LOAD = 0x20
_EQUAL = 0x15
_AT_LEAST = 0x35
_RETURN = 0x06
_ALLOW = 0x7FFF0000
_REFUSE = 0x00050000
_NUMBER, _ARCHITECTURE, _FIRST_ARGUMENT = 0, 4, 16
"""The offsets of these fields in the filter's input (``struct seccomp_data``)."""
_IO_URING_SETUP: Final = 425
_OTHER_CALLS: Final = 0x40000000
"""On x86-64, system call numbers from this value upwards belong to the x32 ABI."""
_MACHINES: Final = {
    # the audit architecture ID, and the system call numbers of socket(2) and seccomp(2)
    "x86_64": (0xC000003E, 41, 317),
    "aarch64": (0xC00000B7, 198, 277),
}
_FILE_CHANGES: Final = {
    "x86_64": (
        *(76, 77),  # truncate
        *(90, 91, 268, 452),  # chmod
        *(92, 93, 94, 260),  # chown
        *(132, 235, 261, 280),  # utime
        *(188, 189, 190, 197, 198, 199, 463, 466, 469),  # setxattr, removexattr, file_setattr
    ),
    "aarch64": (
        *(45, 46),
        *(52, 53, 452),
        *(54, 55),
        88,
        *(5, 6, 7, 14, 15, 16, 463, 466, 469),
    ),
}
"""The numbers of the system calls that change a file's size or attributes."""


class _Program(ctypes.Structure):
    _fields_ = (("length", ctypes.c_ushort), ("code", ctypes.c_void_p))


def block_network(*, keep_local: bool = True) -> bool:
    """Block network access for this process and its children.

    Returns whether the block was verified to work. Blocking is only possible on Linux. If
    ``keep_local`` is false, Unix sockets are also refused, so the process cannot ask desktop
    services to act for it.
    """
    if (machine := _machine()) not in _MACHINES:
        return False
    architecture, socket_call, _seccomp_call = _MACHINES[machine]
    _install(_filter(architecture, socket_call, keep_local=keep_local))
    return is_given_up()


def block_file_changes() -> bool:
    """Permanently stop this process from truncating files or changing their attributes.

    Landlock does not restrict a file's mode, owner, times or extended attributes, and restricts
    truncation only from Linux 6.2. Returns whether the filter was installed.
    """
    if (machine := _machine()) not in _MACHINES:
        return False
    calls = _FILE_CHANGES[machine]
    steps = (
        (_LOAD, 0, 0, _NUMBER),  # ``block_network`` refuses the calls of other architectures.
        *((_EQUAL, len(calls) - index, 0, call) for index, call in enumerate(calls)),
        (_RETURN, 0, 0, _ALLOW),
        (_RETURN, 0, 0, _REFUSE | errno.EACCES),
    )
    return _install(b"".join(struct.pack("=HBBI", *step) for step in steps))


def _machine() -> str:
    if sys.platform != "linux":
        return ""
    return os.uname().machine


def _install(code: bytes) -> bool:
    """Install a BPF program for all threads, and return whether the kernel accepted it."""
    libc = ctypes.CDLL(None, use_errno=True)
    seccomp_call = _MACHINES[_machine()][2]
    buffer = ctypes.create_string_buffer(code, len(code))
    program = _Program(len(code) // 8, ctypes.addressof(buffer))
    return not (
        libc.prctl(_NO_NEW_PRIVILEGES, 1, 0, 0, 0)
        or libc.syscall(seccomp_call, _SET_FILTER, _ALL_THREADS, ctypes.byref(program))
    )


def is_given_up() -> bool:
    """Return whether the kernel refuses to create IP sockets. Nothing is sent."""
    libc = ctypes.CDLL(None, use_errno=True)
    for family in (AF_INET, AF_INET6):
        ctypes.set_errno(0)
        descriptor = libc.socket(family, SOCK_DGRAM, 0)
        if descriptor >= 0:
            os.close(descriptor)
            return False
        if ctypes.get_errno() != errno.EACCES:
            return False
    return True


def _filter(architecture: int, socket_call: int, *, keep_local: bool = True) -> bytes:
    """Build the BPF program. Each step is (opcode, jump if true, jump if false, value)."""
    refuse = _REFUSE | errno.EACCES
    steps = (
        (_LOAD, 0, 0, _ARCHITECTURE),
        (_EQUAL, 0, 7, architecture),  # refuse other architectures: their numbers differ
        (_LOAD, 0, 0, _NUMBER),
        (_AT_LEAST, 5, 0, _OTHER_CALLS),
        (_EQUAL, 4, 0, _IO_URING_SETUP),  # io_uring could open sockets despite this filter
        (_EQUAL, 0, 2, socket_call),
        (_LOAD, 0, 0, _FIRST_ARGUMENT),
        (_EQUAL, 0 if keep_local else 1, 1, AF_UNIX),
        (_RETURN, 0, 0, _ALLOW),
        (_RETURN, 0, 0, refuse),
    )
    return b"".join(struct.pack("=HBBI", *step) for step in steps)
