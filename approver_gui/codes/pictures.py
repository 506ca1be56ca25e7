# SPDX-License-Identifier: Apache-2.0
"""QR codes as squares to be drawn, as PNG files and as text; and read from pictures.

Pictures and cameras are opened by a process of their own (``reader_process``): foreign code on
foreign bytes, far from any key. It is waited for with bounds and ended when it takes too long.
"""

import json
import os
import struct
import subprocess
import sys
import zlib
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from importlib.util import find_spec
from math import isqrt
from pathlib import Path
from threading import Timer
from typing import cast

from approver_gui.errors import FileAccessError, NotInstalledError
from approver_gui.system import IS_WINDOWS, pip_command
from approver_gui.text import say, verbatim

MARGIN = 4  # light squares around a code, without which readers do not find it
MAX_PICTURE_BYTES = 32 * 1024 * 1024
PATIENCE_S = 40.0
"""How long the process may take to start and to read a picture, on a machine that is busy."""
MESSAGE = struct.Struct(">cI")  # a message of the process: its kind, and how many bytes follow
_MIDDLE = 128  # between black and white
TEXT, CAMERA, SEEN = b"T", b"C", b"S"  # what a code says; a camera; what the camera sees
_LOADER_VARIABLES = ("SYSTEMROOT", "PATH") if IS_WINDOWS else ("LD_LIBRARY_PATH",)
"""Needed, if set, to load Python and Qt. The reader clears them before it reads anything."""
_START_READER = (
    "import json, runpy, sys; sys.path[:] = json.loads(sys.argv.pop(1));"
    " runpy.run_module('approver_gui.codes.reader_process', run_name='__main__')"
)


def is_installed() -> bool:
    return find_spec("zxingcpp") is not None


def require_reader() -> None:
    if not is_installed():
        raise NotInstalledError(
            say("Codes need one more package"),
            say("It is called zxing-cpp, and is not installed here."),
            say("Install it: {command}").put(command=verbatim(pip_command("zxing-cpp"))),
        )


# --- drawing -----------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class CodeSquares:
    """A code as it is drawn: ``side`` rows of so many squares, with its margin."""

    side: int
    rows: tuple[bytes, ...] = field(repr=False)  # a byte a square, 1 where it is dark


def squares(text: str, version: int) -> CodeSquares:
    """Return the squares of a code, with the best error correction that has room."""
    require_reader()
    import zxingcpp

    kind = zxingcpp.BarcodeFormat.QRCode
    for level in "HQML":
        with suppress(ValueError, RuntimeError):
            made = zxingcpp.create_barcode(text, kind, ec_level=level, version=version)
            break
    else:
        raise ValueError("no room in this version")
    image = made.to_image(scale=1, add_quiet_zones=False)
    data = memoryview(cast("bytes", image)).tobytes()  # the stubs omit its buffer protocol
    dark = bytes(one < _MIDDLE for one in data)
    width, edge = isqrt(len(data)), bytes(MARGIN)
    inner = (edge + dark[at : at + width] + edge for at in range(0, len(dark), width))
    around = (bytes(width + 2 * MARGIN),) * MARGIN
    return CodeSquares(width + 2 * MARGIN, (*around, *inner, *around))


def png(code: CodeSquares, scale: int = 8) -> bytes:
    """Return a picture in black and white, each square so many pixels wide."""
    size = code.side * scale
    lines = []
    for row in code.rows:
        bits = "".join("0" * scale if one else "1" * scale for one in row)
        bits += "0" * (-size % 8)
        lines.append((b"\0" + int(bits, 2).to_bytes(len(bits) // 8, "big")) * scale)
    head = struct.pack(">IIBBBBB", size, size, 1, 0, 0, 0, 0)
    chunks = ((b"IHDR", head), (b"IDAT", zlib.compress(b"".join(lines), 9)), (b"IEND", b""))
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(data)) + name + data + struct.pack(">I", zlib.crc32(name + data))
        for name, data in chunks
    )


def terminal_lines(code: CodeSquares) -> Iterator[str]:
    """Yield lines of text that show it, two rows of squares in each, dark on light or not."""
    rows = [*code.rows, bytes(code.side)] if code.side % 2 else code.rows
    for upper, lower in zip(rows[::2], rows[1::2], strict=True):
        halves = zip(upper, lower, strict=True)
        yield "".join("\u2588\u2580\u2584 "[2 * high + low] for high, low in halves)


# --- reading -----------------------------------------------------------------------------


def read_picture(untrusted: bytes) -> tuple[str, ...]:
    """Return the texts of the QR codes in a picture; one that costs too much is refused."""
    require_reader()
    with CodeReader(("picture",), untrusted) as reader:
        limit = Timer(PATIENCE_S, reader.end)
        limit.start()
        told = [
            data.decode("ascii", "replace") for kind, data in reader.messages() if kind == TEXT
        ]
        limit.cancel()
        if reader.status():
            raise FileAccessError(
                say("This picture cannot be read"),
                say("It is no PNG, JPEG, BMP or WebP picture, or it is too large."),
                say("Take a screenshot of the code, or photograph it as JPEG."),
            )
    return tuple(told)


class CodeReader:
    """The process that opens a picture or a camera.

    It does not inherit the environment, so the module search path is passed as an argument.
    ``environment`` adds variables for the system's loader, such as a simulated camera.
    """

    def __init__(
        self,
        what: Sequence[str],
        given: bytes = b"",
        environment: Mapping[str, str] | None = None,
    ) -> None:
        self._given = given
        root = Path(__file__).parents[2]
        search_path = [*(entry for entry in sys.path if Path(entry).is_absolute()), str(root)]
        loader = {name: os.environ[name] for name in _LOADER_VARIABLES if name in os.environ}
        self._process = subprocess.Popen(  # noqa: S603  our own module, a path as argument
            [sys.executable, "-ISBc", _START_READER, json.dumps(search_path), *what],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            cwd=root,
            env={**loader, **(environment or {})},
        )

    def __enter__(self) -> "CodeReader":
        return self

    def __exit__(self, *_error: object) -> None:
        self.end()

    def messages(self) -> Iterator[tuple[bytes, bytes]]:
        """Yield what it tells, kind and bytes, until it ends."""
        given, told = self._process.stdin, self._process.stdout
        if given is None or told is None:
            return
        with suppress(OSError), given:  # it may end before it has read everything
            given.write(self._given)
        with told:
            while len(head := told.read(MESSAGE.size)) == MESSAGE.size:
                kind, size = MESSAGE.unpack(head)
                yield kind, told.read(min(size, MAX_PICTURE_BYTES))
        self._process.wait()

    def status(self) -> int:
        return self._process.wait()

    def end(self) -> None:
        """End it at once, from any thread; its camera is free then."""
        self._process.kill()
        self._process.wait()


def cameras() -> dict[str, str]:
    """Return what the cameras that this account may use call themselves, by their paths."""
    with CodeReader(("cameras",)) as reader:
        return dict(json.loads(data) for kind, data in reader.messages() if kind == CAMERA)
