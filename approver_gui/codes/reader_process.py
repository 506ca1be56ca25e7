# SPDX-License-Identifier: Apache-2.0
"""The process that opens a picture or a camera and says which codes are in it.

Started by ``pictures``, with an empty environment. On Linux it has no sockets and limited
memory and time. If the kernel offers Landlock, it can open no file except the camera. It looks
for QR codes only.
"""

import json
import os
import sys
from collections.abc import Callable, Iterable
from itertools import cycle
from pathlib import Path
from typing import BinaryIO

import zxingcpp
from PySide6.QtCore import QBuffer, QByteArray, QSize, Qt
from PySide6.QtGui import QImage, QImageReader

from approver_gui import no_network
from approver_gui.codes import camera
from approver_gui.codes.pictures import CAMERA, MAX_PICTURE_BYTES, MESSAGE, SEEN, TEXT
from approver_gui.system import give_up_files, limit_process

MAX_PIXELS, MAX_SIDE, MAX_DECODED_MIB, MAX_CPU_S = 40_000_000, 4096, 170, 4
_KINDS = (b"png", b"jpeg", b"bmp", b"webp")
_SMALLER = 4  # what a window shows of the camera has a quarter of its width and height
_BINARIZERS = (zxingcpp.Binarizer.LocalAverage, zxingcpp.Binarizer.GlobalHistogram)
Tell = Callable[[bytes, bytes], None]


def texts(image: object, binarizer: zxingcpp.Binarizer) -> Iterable[str]:
    """Return what the codes of a series say that are in a picture."""
    kind = zxingcpp.BarcodeFormat.QRCode
    found = zxingcpp.read_barcodes(image, formats=kind, binarizer=binarizer)  # type: ignore[arg-type]
    return [one.text for one in found if one.text.isascii() and one.text.startswith("B$")]


def read_picture(untrusted: bytes, tell: Tell) -> int:
    """Tell what the codes in a picture say; return 0 if it is one."""
    QImageReader.setAllocationLimit(MAX_DECODED_MIB)
    buffer = QBuffer()
    buffer.setData(QByteArray(untrusted))
    reader = QImageReader(buffer)
    size = reader.size()
    if (
        len(untrusted) > MAX_PICTURE_BYTES
        or reader.format().data() not in _KINDS
        or not 0 < size.width() * size.height() <= MAX_PIXELS
    ):
        return 1
    if max(size.width(), size.height()) > MAX_SIDE:
        most = QSize(MAX_SIDE, MAX_SIDE)
        reader.setScaledSize(size.scaled(most, Qt.AspectRatioMode.KeepAspectRatio))
    image = reader.read().convertToFormat(QImage.Format.Format_Grayscale8)
    if image.isNull():
        return 1
    for binarizer in _BINARIZERS:
        if found := texts(image, binarizer):
            for text in found:
                tell(TEXT, text.encode())
            break
    return 0


def watch(coming: Iterable[camera.CameraPicture], tell: Tell) -> int:
    """Tell what a camera sees, and what the codes in it say, until somebody ends this."""
    binarizers = cycle(_BINARIZERS)  # what one does not find, the next may
    for picture in coming:
        wide, grey = picture.width, picture.grey
        image = memoryview(grey).cast("B", (picture.height, wide))
        for text in texts(image, next(binarizers)):
            tell(TEXT, text.encode())
        rows = range(0, picture.height, _SMALLER)
        small = b"".join(grey[at * wide : (at + 1) * wide : _SMALLER] for at in rows)
        tell(SEEN, len(rows).to_bytes(2, "big") + small)
    return 0


def confine(what: str, path: str) -> None:
    """Give up everything that the task does not need, before any untrusted byte is read."""
    os.environ.clear()
    limit_process(file_bytes=0)
    no_network.give_up(keep_local=False)
    if what == "picture":
        empty = QBuffer()
        empty.open(QBuffer.OpenModeFlag.ReadOnly)
        for kind in _KINDS:  # Qt loads a decoder from its file on first use
            QImageReader(empty, QByteArray(kind)).canRead()
        give_up_files()
    elif what == "cameras":
        give_up_files([camera.DEVICES, *camera.DEVICES.glob("video*")])
    else:
        give_up_files([Path(path)])


def main(what: str, path: str, given: BinaryIO, out: BinaryIO) -> int:
    confine(what, path)

    def tell(kind: bytes, data: bytes) -> None:
        out.write(MESSAGE.pack(kind, len(data)) + data)
        out.flush()

    if what == "picture":
        limit_process(cpu_s=MAX_CPU_S)
        return read_picture(given.read(MAX_PICTURE_BYTES + 1), tell)
    if what == "cameras":
        for one in camera.names().items():
            tell(CAMERA, json.dumps(one).encode())
        return 0
    with camera.pictures(Path(path)) as coming:
        return watch(coming, tell)


if __name__ == "__main__":
    try:
        _, _what, *_path = sys.argv
        sys.exit(main(_what, "".join(_path), sys.stdin.buffer, sys.stdout.buffer))
    except OSError:  # the camera is gone or in use, or nobody listens any more
        os._exit(2)
