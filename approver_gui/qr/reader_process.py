# SPDX-License-Identifier: Apache-2.0
"""The child process that finds QR codes in images or camera frames.

``pictures`` starts it with an empty environment. On Linux it has no sockets and limited memory
and time. If the kernel supports Landlock, it can open no file except the camera. It looks only
for QR codes, not other barcodes.
"""

import json
import os
import signal
import sys
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import cycle
from pathlib import Path
from typing import BinaryIO

import zxingcpp
from PySide6.QtCore import QBuffer, QByteArray, QSize, Qt
from PySide6.QtGui import QImage, QImageReader, QPainter

from approver_gui import no_network
from approver_gui.qr import camera
from approver_gui.qr.pictures import (
    CAMERA,
    MAX_MEGAPIXELS,
    RESULT,
    SEEN,
    TEXT,
    ImageResult,
    read_messages,
    write_message,
)
from approver_gui.system import block_file_access, limit_process

MAX_PIXELS = MAX_MEGAPIXELS * 1_000_000
MAX_SIDE = 4096
MAX_DECODED_MIB = 256  # enough for MAX_PIXELS at four bytes each
MAX_CPU_S, PIXELS_PER_EXTRA_S = 4, 10_000_000  # the time limit for each image
_KINDS = (b"png", b"jpeg", b"bmp", b"webp")
_SMALLER = 4  # the camera preview has a quarter of the frame's width and height
_BINARIZERS = (zxingcpp.Binarizer.LocalAverage, zxingcpp.Binarizer.GlobalHistogram)
type Send = Callable[[bytes, bytes], None]


def texts(image: object, binarizer: zxingcpp.Binarizer) -> Iterable[str]:
    """Return the texts of the BBQr codes in an image."""
    kind = zxingcpp.BarcodeFormat.QRCode
    barcodes = zxingcpp.read_barcodes(image, formats=kind, binarizer=binarizer)  # type: ignore[arg-type]
    return [
        barcode.text
        for barcode in barcodes
        if barcode.text.isascii() and barcode.text.startswith("B$")
    ]


def read_picture(untrusted: bytes, send: Send) -> ImageResult:
    """Send the text of each QR code in an image."""
    _limit_cpu_time(MAX_CPU_S)
    QImageReader.setAllocationLimit(MAX_DECODED_MIB)
    buffer = QBuffer()
    buffer.setData(QByteArray(untrusted))
    reader = QImageReader(buffer)
    size = reader.size()
    if reader.format().data() not in _KINDS or size.isEmpty():
        return ImageResult.DAMAGED
    pixels = size.width() * size.height()
    decoded_bits = pixels * QImage.toPixelFormat(reader.imageFormat()).bitsPerPixel()
    if pixels > MAX_PIXELS or decoded_bits > MAX_DECODED_MIB * 2**23:
        return ImageResult.TOO_LARGE
    _limit_cpu_time(MAX_CPU_S + pixels / PIXELS_PER_EXTRA_S)
    if max(size.width(), size.height()) > MAX_SIDE:
        most = QSize(MAX_SIDE, MAX_SIDE)
        reader.setScaledSize(size.scaled(most, Qt.AspectRatioMode.KeepAspectRatio))
    image = reader.read()
    if image.isNull():
        return ImageResult.DAMAGED
    attempts = (texts(grey, method) for grey in _opaque_greys(image) for method in _BINARIZERS)
    for text in next(filter(None, attempts), ()):
        send(TEXT, text.encode())
    return ImageResult.READ


def _opaque_greys(image: QImage) -> Iterator[QImage]:
    """Yield greyscale versions of an image.

    An image with transparency is yielded twice: on a white background and then on a black one.
    """
    if not image.hasAlphaChannel():
        yield image.convertToFormat(QImage.Format.Format_Grayscale8)
        return
    for background in (Qt.GlobalColor.white, Qt.GlobalColor.black):
        canvas = QImage(image.size(), QImage.Format.Format_RGB32)
        canvas.fill(background)
        with QPainter(canvas) as painter:
            painter.drawImage(0, 0, image)
        yield canvas.convertToFormat(QImage.Format.Format_Grayscale8)


def _limit_cpu_time(seconds: float) -> None:
    """Have the kernel kill this process once it uses ``seconds`` more CPU time.

    Unlike RLIMIT_CPU, the timer can be restarted for each image. On Windows, only the parent's
    timeout applies.
    """
    if sys.platform != "win32":
        signal.signal(signal.SIGPROF, signal.SIG_DFL)
        signal.setitimer(signal.ITIMER_PROF, seconds)


def watch(coming: Iterable[camera.CameraPicture], send: Send) -> int:
    """Send a preview and the QR code texts of each camera frame until killed."""
    binarizers = cycle(_BINARIZERS)  # each method finds QR codes that the other may miss
    for frame in coming:
        width, grey = frame.width, frame.grey
        image = memoryview(grey).cast("B", (frame.height, width))
        for text in texts(image, next(binarizers)):
            send(TEXT, text.encode())
        rows = range(0, frame.height, _SMALLER)
        small = b"".join(grey[at * width : (at + 1) * width : _SMALLER] for at in rows)
        send(SEEN, len(rows).to_bytes(2, "big") + small)
    return 0


def confine(what: str, path: str) -> None:
    """Drop all access that the task does not need, before reading untrusted data."""
    os.environ.clear()
    limit_process(file_bytes=0)
    no_network.block_network(keep_local=False)
    no_network.block_file_changes()
    if what == "images":
        empty = QBuffer()
        empty.open(QBuffer.OpenModeFlag.ReadOnly)
        for kind in _KINDS:  # Qt loads a decoder from its file on first use
            QImageReader(empty, QByteArray(kind)).canRead()
        block_file_access()
    elif what == "cameras":
        block_file_access([camera.DEVICES, *camera.DEVICES.glob("video*")])
    else:
        block_file_access([Path(path)])


def main(what: str, path: str, given: BinaryIO, out: BinaryIO) -> int:
    confine(what, path)
    send = partial(write_message, out)
    if what == "images":
        for _kind, untrusted in read_messages(given):
            send(RESULT, bytes([read_picture(untrusted, send)]))
        return 0
    if what == "cameras":
        for item in camera.names().items():
            send(CAMERA, json.dumps(item).encode())
        return 0
    with camera.pictures(Path(path)) as frames:
        return watch(frames, send)


if __name__ == "__main__":
    try:
        _, _what, *_path = sys.argv
        sys.exit(main(_what, "".join(_path), sys.stdin.buffer, sys.stdout.buffer))
    except OSError:  # the camera is missing or busy, or the parent closed the pipe
        os._exit(2)
