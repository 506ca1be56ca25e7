# SPDX-License-Identifier: Apache-2.0
# ruff: noqa: N802  # the names of Windows functions
"""Tests for drives and locks on Windows, with stand-ins for kernel32 and msvcrt."""

import errno
import os
import struct
from pathlib import Path

import pytest

from approver_gui.system import _windows_drives, _windows_lock

REMOVABLE, FIXED, NETWORK, OPTICAL = 2, 3, 4, 5
USB, SATA, EMMC, VIRTUAL_DISK, NVME = 7, 11, 13, 15, 17
CANNOT_OPEN, NO_ANSWER = -1, -2


class Kernel:
    """The drive functions of kernel32. Each letter has a drive type and a bus type."""

    def __init__(self, **drives: tuple[int, int]) -> None:
        self.drives, self.handles = drives, set()

    def GetSystemWindowsDirectoryW(self, buffer, _length):
        buffer.value = "c:\\Windows"

    def GetLogicalDrives(self):
        return sum(1 << ord(letter) - ord("A") for letter in self.drives)

    def GetDriveTypeW(self, root):
        return self.drives[root.removesuffix(":\\")][0]

    def GetVolumeInformationW(self, _root, name, _length, number, *_rest):
        name.value, number.contents.value = "APPROVALS", 0xBEEF
        return 1

    def CreateFileW(self, path, access, *_rest):
        assert access == 0  # Any right would need an administrator.
        letter = path.removeprefix("\\\\.\\").removesuffix(":")
        if self.drives[letter][1] == CANNOT_OPEN:
            return -1
        self.handles.add(ord(letter))
        return ord(letter)

    def DeviceIoControl(self, handle, code, query, length, answer, *_rest):
        assert (code, query, length) == (0x2D << 16 | 0x500 << 2, bytes(12), 12)
        if (bus := self.drives[chr(handle.value)][1]) == NO_ANSWER:
            return 0
        answer.raw = struct.pack("<2I4B4I2I", 40, 40, *[0] * 8, bus, 0)
        return 1

    def CloseHandle(self, handle):
        self.handles.remove(handle.value)


@pytest.mark.parametrize(
    ("kind", "bus", "is_listed"),
    [
        (REMOVABLE, USB, True),
        (REMOVABLE, CANNOT_OPEN, True),
        (FIXED, USB, True),
        *((FIXED, bus, False) for bus in (SATA, EMMC, VIRTUAL_DISK, NVME)),
        (FIXED, CANNOT_OPEN, False),
        (FIXED, NO_ANSWER, False),
        (NETWORK, USB, False),
        (OPTICAL, USB, False),
    ],
)
def test_drive_is_listed_if_it_is_removable_or_a_fixed_usb_drive(kind, bus, is_listed):
    kernel = Kernel(C=(FIXED, NVME), E=(kind, bus))
    expected = ((Path("E:\\"), "APPROVALS (E:)", "0000beef"),) if is_listed else ()
    assert (_windows_drives(kernel), kernel.handles) == (expected, set())


@pytest.mark.parametrize("kind", [FIXED, REMOVABLE])
def test_system_drive_is_not_listed_even_if_it_is_a_usb_drive(kind):
    assert _windows_drives(Kernel(C=(kind, USB))) == ()


@pytest.mark.parametrize(("has_locks", "code"), [(True, errno.EAGAIN), (False, errno.ENOLCK)])
def test_windows_lock_distinguishes_a_held_lock_from_a_drive_without_locks(
    tmp_path, has_locks, code
):
    held = {0}

    def locking(descriptor, mode, _length):
        position = os.lseek(descriptor, 0, os.SEEK_CUR)
        if not has_locks or (mode and position in held):
            raise PermissionError
        held.symmetric_difference_update({position})

    with (tmp_path / "lock").open("wb") as file, pytest.raises(OSError, match=f"Errno {code}"):
        _windows_lock(file.fileno(), locking)
    assert held == {0}
