# SPDX-License-Identifier: Apache-2.0
"""Tests for reading QR codes from images and cameras, including hostile input."""

import os
import shutil
import struct
import subprocess
import sys
import zlib
from contextlib import suppress
from pathlib import Path

import pytest
from PySide6.QtGui import QImage, QPainter

from approver_gui.errors import FileAccessError
from approver_gui.qr import parcel
from approver_gui.qr.camera import names
from approver_gui.qr.pictures import SEEN, TEXT, CodeReader, ImageScanner, encode_grid, png
from approver_gui.qr.series import ReadCodes, split
from approver_gui.tokens.sheet import SheetCluster
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.qr.photographs import HEIGHT, WIDTH, photograph, read_picture

pytestmark = pytest.mark.long

HERE = Path(__file__).parent
SERIES = split(parcel.pack({"payload": b"text"}))
CODE_PNG = png(encode_grid(SERIES.texts[0], SERIES.version))


def test_token_and_sheet_for_three_hsms_fit_in_one_version_15_qr_code(tmp_path):
    asked = key_token(hsms=3)
    cluster = SheetCluster("Payments", "cluster-abc234", ("3.0A0101", "3.0A0102", "3.0A0103"))
    token = write_token(tmp_path, asked, a_sheet(asked, cluster=cluster))
    sheet = tmp_path / "request.sheet.json"
    content = parcel.pack({path.name: path.read_bytes() for path in (token, sheet)})
    series = split(content, 15)
    assert len(series.texts) == 1
    assert read_picture(png(encode_grid(series.texts[0], series.version))) == series.texts


def _grey_png(width: int, height: int, rows: bytes) -> bytes:
    """Return a greyscale PNG without validating its rows."""
    head = struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0)
    parts = ((b"IHDR", head), (b"IDAT", zlib.compress(rows, 9)), (b"IEND", b""))
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(data)) + name + data + struct.pack(">I", zlib.crc32(name + data))
        for name, data in parts
    )


def _finder_patterns(count: int) -> bytes:
    """Return an image tiled with QR finder patterns, ``count`` per side."""
    # Concentric rings, of which the third and the outermost are white.
    rings = [[max(abs(x - 3), abs(y - 3)) for x in range(8)] for y in range(8)]
    line = [bytes(255 if ring in (2, 4) else 0 for ring in row) * count for row in rings]
    rows = b"".join(b"\0" + row for row in line) * count
    return _grey_png(8 * count, 8 * count, rows)


@pytest.mark.parametrize(
    "untrusted",
    [
        _finder_patterns(200),
        _grey_png(30_000, 30_000, bytes(30_000)),
        _grey_png(6_000, 6_000, bytes(6_001 * 6_000)),
        b"\x89PNG\r\n\x1a\n",
        b"",
    ],
    ids=["marks", "bomb", "blank", "cut", "empty"],
)
def test_hostile_image_either_yields_no_qr_codes_or_raises_file_access_error(untrusted):
    with suppress(FileAccessError):
        assert read_picture(untrusted) == ()


@pytest.mark.parametrize(
    ("untrusted", "title"),
    [
        (_grey_png(9_000, 8_000, b""), "The image is too large"),
        (b"\0\0\0\x18ftypheic" + bytes(100), "Unsupported image format"),
        (CODE_PNG[:100], "Cannot read the image"),
    ],
    ids=["72 megapixels", "HEIC", "truncated"],
)
def test_unreadable_image_is_reported_with_its_cause(untrusted, title):
    with pytest.raises(FileAccessError) as caught:
        read_picture(untrusted)
    assert str(caught.value.title) == title


def test_50_megapixel_photo_is_read(tmp_path):
    photo = QImage(8160, 6144, QImage.Format.Format_Grayscale8)
    photo.fill(128)
    with QPainter(photo) as painter:
        painter.drawImage(3000, 2000, QImage.fromData(CODE_PNG).scaledToWidth(1500))
    photo.save(str(tmp_path / "photo.jpg"))
    assert read_picture((tmp_path / "photo.jpg").read_bytes()) == SERIES.texts


@pytest.mark.parametrize(
    "colours",
    [(0xFF000000, 0x00000000), (0xFFFFFFFF, 0x00FFFFFF), (0x00FFFFFF, 0xFFFFFFFF)],
    ids=["black on transparent", "white on transparent", "transparent on white"],
)
def test_transparent_png_is_read(tmp_path, colours):
    image = QImage.fromData(CODE_PNG).convertToFormat(QImage.Format.Format_Indexed8)
    dark, light = colours
    image.setColorTable([light if rgb & 0xFF else dark for rgb in image.colorTable()])
    image.convertToFormat(QImage.Format.Format_ARGB32).save(str(tmp_path / "code.png"))
    assert read_picture((tmp_path / "code.png").read_bytes()) == SERIES.texts


def test_scanner_reuses_its_reader_process_and_replaces_it_if_it_dies():
    with ImageScanner() as scanner:
        assert scanner.scan(CODE_PNG) == SERIES.texts
        reader = scanner._reader
        with pytest.raises(FileAccessError):
            scanner.scan(CODE_PNG[:100])
        assert scanner.scan(CODE_PNG) == SERIES.texts
        assert scanner._reader is reader
        reader.end()
        with pytest.raises(FileAccessError):
            scanner.scan(CODE_PNG)
        assert scanner.scan(CODE_PNG) == SERIES.texts
    assert scanner.scan(CODE_PNG) == ()


@pytest.fixture
def camera_library(tmp_path):
    if shutil.which("cc") is None:
        pytest.skip("needs a C compiler")
    library = tmp_path / "camera.so"
    command = ["cc", "-shared", "-fPIC", "-o", library, HERE / "fake_camera.c", "-ldl"]
    subprocess.run(command, check=True)
    return library


@pytest.mark.parametrize(("variables", "count"), [({}, 1), ({"FAKE_IO_MC": "1"}, 0)])
def test_camera_list_skips_media_controller_nodes(tmp_path, camera_library, variables, count):
    (device := tmp_path / "video0").touch()
    script = (
        "import pathlib, sys; from approver_gui.qr.camera import names;"
        " print(len(names(pathlib.Path(sys.argv[1]))))"
    )
    preload = {"LD_PRELOAD": str(camera_library), "FAKE_CAMERA": str(device), **variables}
    command = [sys.executable, "-c", script, tmp_path]
    output = subprocess.check_output(command, cwd=HERE.parents[1], env=os.environ | preload)
    assert int(output) == count


def test_qr_series_is_read_from_camera_without_network(tmp_path, dice, camera_library):
    """A preloaded library emulates the kernel's camera API, with frames from a file."""
    library, device = camera_library, tmp_path / "video0"
    content = parcel.pack({"payload": dice.randbytes(900)})
    series = split(content)
    assert len(series.texts) > 1
    with device.open("wb") as film:
        for text in series.texts:
            screen = QImage.fromData(png(encode_grid(text, series.version)))
            seen = QImage.fromData(photograph(screen, dice))
            grey = seen.convertToFormat(QImage.Format.Format_Grayscale8)
            pixels = bytearray(b"\x80" * (2 * WIDTH * HEIGHT))
            pixels[::2] = bytes(grey.constBits())
            film.write(pixels)
    preload = {"LD_PRELOAD": str(library), "FAKE_CAMERA": str(device)}
    codes, views = ReadCodes(), 0
    with CodeReader(("camera", str(device)), environment=preload) as reader:
        for kind, data in reader.messages():
            codes = codes.with_text(data.decode()) if kind == TEXT else codes
            views += kind == SEEN
            if codes.content(parcel.is_whole) == content:
                break
    assert codes.content(parcel.is_whole) == content
    assert views


def test_non_camera_device_is_not_listed_and_cannot_be_read(tmp_path):
    (tmp_path / "video0").write_bytes(b"no camera")
    assert names(tmp_path) == {}
    with CodeReader(("camera", str(tmp_path / "video0"))) as reader:
        assert [*reader.messages()] == []
        assert reader.status() == 2


CONFINED = """
import os, sys
from approver_gui.qr.reader_process import confine, block_file_access
confine(sys.argv[1], "no camera")
try:
    open(sys.argv[2]).close()
    print("opened" if block_file_access() else "no Landlock")
except PermissionError:
    print("denied", len(os.environ))
"""


@pytest.mark.parametrize("task", ["images", "camera", "cameras"])
def test_confined_reader_cannot_open_the_users_files(tmp_path, task):
    (tmp_path / "key").write_text("secret")
    command = [sys.executable, "-c", CONFINED, task, tmp_path / "key"]
    output = subprocess.check_output(command, cwd=HERE.parents[1], text=True).strip()
    if output == "no Landlock":
        pytest.skip("the kernel does not offer Landlock")
    assert output == "denied 0"


CHANGES = """
import os, sys
from approver_gui.qr.reader_process import confine
path = sys.argv[1]
file = os.open(path, os.O_RDWR)
confine("images", "")
for target in (path, file):
    for change, *arguments in (
        (os.chmod, 0o666), (os.chown, -1, -1), (os.utime, (0, 0)), (os.truncate, 0),
        (os.setxattr, "user.note", b"x"), (os.removexattr, "user.note"),
    ):
        try:
            change(target, *arguments)
        except PermissionError:
            print("denied")
"""


@pytest.mark.linux_only("it needs seccomp")
def test_confined_reader_cannot_truncate_a_file_or_change_its_attributes(tmp_path):
    (path := tmp_path / "key").write_text("secret")
    before = path.stat()
    command = [sys.executable, "-c", CHANGES, path]
    output = subprocess.check_output(command, cwd=HERE.parents[1], text=True)
    assert (output.split(), path.stat()) == (["denied"] * 12, before)


@pytest.mark.linux_only("it reads /proc")
def test_reader_does_not_inherit_the_environment(monkeypatch):
    monkeypatch.setenv("CLOUDHSM_PIN", "secret")
    with CodeReader(("images",)) as reader:
        assert b"secret" not in Path(f"/proc/{reader._process.pid}/environ").read_bytes()
        assert [*reader.messages()] == []


@pytest.mark.parametrize("kind", ["JPEG", "BMP"])
def test_confined_reader_decodes_image_formats_other_than_png(tmp_path, kind):
    series = split(parcel.pack({"payload": b"text"}))
    QImage.fromData(png(encode_grid(series.texts[0], series.version))).save(
        str(tmp_path / "a"), kind
    )
    assert read_picture((tmp_path / "a").read_bytes()) == series.texts
