# SPDX-License-Identifier: Apache-2.0
"""Capture greyscale images from a Linux camera using only the standard library.

A camera is a device file in /dev, and ten ioctl requests make it write frames to shared memory.
No socket is needed, so this works even if the process has blocked its own network access.
Frames are requested as YUYV, which USB cameras support; every second byte is a brightness
value.

Source: Linux, Documentation/userspace-api/media/v4l (videodev2.h).
"""

import errno
import mmap
import os
import select
import struct
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from approver_gui.signing.files import NO_WAIT

if sys.platform != "win32":
    from fcntl import ioctl
else:

    def ioctl(_descriptor: int, _request: int, _about: bytearray | bytes) -> int:
        """Raise ENOSYS, because Windows has no V4L2 devices."""
        raise OSError(errno.ENOSYS, os.strerror(errno.ENOSYS))


SILENCE_S = 5.0
DEVICES = Path("/dev")
_CAPABILITY = "16s32s32sIII12x"
_REQUEST = "IIIIB3x"
_BUFFER = "IIIII4xqq16xIIQIIII"
_CAPTURE = 1
_MAPPED = 1
_BUFFERS = 3
_CAN_CAPTURE = 0x1
_CAN_STREAM = 0x04000000
_IS_BAD = 0x40
_NEEDS_MEDIA_CONTROLLER = 0x20000000
"""V4L2_CAP_IO_MC: the node delivers nothing until a media pipeline is configured for it.
Laptops with an Intel IPU have dozens of these."""
_YUYV = int.from_bytes(b"YUYV", "little")


def _request(direction: int, number: int, size: int) -> int:
    return direction << 30 | size << 16 | ord("V") << 8 | number


_QUERY = _request(2, 0, 104)
_SET_FORMAT = _request(3, 5, 208)
_REQUEST_BUFFERS = _request(3, 8, 20)
_QUERY_BUFFER, _QUEUE, _DEQUEUE = (_request(3, number, 88) for number in (9, 15, 17))
_START = _request(1, 18, 4)
_STOP = _request(1, 19, 4)


@dataclass(frozen=True, slots=True)
class CameraPicture:
    """A greyscale image with one byte per pixel, row by row."""

    width: int
    height: int
    grey: bytes = field(repr=False)


def names(devices: Path = DEVICES) -> dict[str, str]:
    """Return the names of the cameras that this user can open, by device path."""
    cameras = {}
    for path in sorted(devices.glob("video*")):
        buffer = bytearray(104)
        try:
            descriptor = os.open(path, os.O_RDWR | NO_WAIT)
        except OSError:
            continue
        try:
            ioctl(descriptor, _QUERY, buffer)
        except OSError:
            continue
        finally:
            os.close(descriptor)
        _, name, _, _, _, capabilities = struct.unpack(_CAPABILITY, buffer)
        if (
            capabilities & _CAN_CAPTURE
            and capabilities & _CAN_STREAM
            and not capabilities & _NEEDS_MEDIA_CONTROLLER
        ):
            cameras[str(path)] = name.split(b"\0")[0].decode("utf-8", "replace")
    return cameras


@contextmanager
def pictures(
    path: Path, width: int = 1280, height: int = 720
) -> Iterator[Iterator[CameraPicture]]:
    """Open a camera and provide an iterator of frames. Turn the camera off on exit."""
    descriptor = os.open(path, os.O_RDWR | NO_WAIT)
    memory: list[mmap.mmap] = []
    try:
        wide, high, row = _set_format(descriptor, width, height)
        for at in range(_request_buffers(descriptor)):
            about = _asked(descriptor, _QUERY_BUFFER, at)
            offset, length = about[9] & 0xFFFFFFFF, about[10]
            memory.append(mmap.mmap(descriptor, length, offset=offset))
            _asked(descriptor, _QUEUE, at)
        ioctl(descriptor, _START, struct.pack("I", _CAPTURE))
        yield _stream(descriptor, memory, wide, high, row)
        ioctl(descriptor, _STOP, struct.pack("I", _CAPTURE))
    finally:
        for mapping in memory:
            mapping.close()
        os.close(descriptor)


def _stream(
    descriptor: int, memory: Sequence[mmap.mmap], width: int, height: int, row: int
) -> Iterator[CameraPicture]:
    while True:
        if not select.select([descriptor], [], [], SILENCE_S)[0]:
            raise TimeoutError("the camera is not sending images")
        index, _, used, flags, *_ = _asked(descriptor, _DEQUEUE, 0)
        data = memory[index][:used]
        _asked(descriptor, _QUEUE, index)
        if not flags & _IS_BAD and len(data) >= row * height:
            lines = (data[at * row : at * row + 2 * width : 2] for at in range(height))
            yield CameraPicture(width, height, b"".join(lines))


def _set_format(descriptor: int, width: int, height: int) -> tuple[int, int, int]:
    request = bytearray(208)
    struct.pack_into("I4xIII", request, 0, _CAPTURE, width, height, _YUYV)
    ioctl(descriptor, _SET_FORMAT, request)
    wide, high, kind, _, row = struct.unpack_from("IIIII", request, 8)
    if kind != _YUYV:
        raise OSError("the camera does not support uncompressed (YUYV) images")
    return wide, high, row


def _request_buffers(descriptor: int) -> int:
    request = bytearray(struct.pack(_REQUEST, _BUFFERS, _CAPTURE, _MAPPED, 0, 0))
    ioctl(descriptor, _REQUEST_BUFFERS, request)
    return int(struct.unpack_from("I", request)[0])


def _asked(descriptor: int, request: int, index: int) -> tuple[int, ...]:
    buffer = bytearray(88)
    struct.pack_into("II", buffer, 0, index, _CAPTURE)
    struct.pack_into("I", buffer, 60, _MAPPED)
    ioctl(descriptor, request, buffer)
    return struct.unpack(_BUFFER, buffer)
