# SPDX-License-Identifier: Apache-2.0
"""Tests for parcels, the compact format that packs files for QR codes.

Files must be unpacked unchanged, and parcels from older versions must remain readable.
"""

import base64
import hashlib
from pathlib import Path

import pytest

from approver_gui.qr import parcel
from approver_gui.qr.parcel import SignedAnswer
from approver_gui.qr.series import CodeError, split

WORDS = "f40d32377c7d7770e91f19046b68ea15548fe6ecc7f29c835b138fbd16fac5fb"
FIRST = "QUcxfsUCVzBHGhJT4AKrAQcao3A1urNruQA="


def test_compression_dictionary_is_unchanged():
    dictionary = Path(parcel.__file__).with_name("words.bin").read_bytes()
    assert hashlib.sha256(dictionary).hexdigest() == WORDS


def test_version_1_parcel_can_still_be_unpacked():
    assert parcel.unpack(base64.b64decode(FIRST)) == {"token.json": b'{"version": "2.0"}\n'}


def test_arbitrary_files_round_trip_exactly(dice):
    for _ in range(60):
        pieces = [
            dice.choice(
                (
                    dice.randbytes(dice.randrange(60)),
                    base64.b64encode(dice.randbytes(dice.randrange(90))),
                    base64.b64encode(b'{"a": "' + dice.randbytes(16).hex().encode() + b'"}'),
                    dice.randbytes(20).hex().encode(),
                    b"=" * dice.randrange(4),
                    b"QUJD" * dice.randrange(12),
                )
            )
            for _ in range(dice.randrange(1, 8))
        ]
        files = {"a.json": b"".join(pieces), "\u00fcber uns.pdf": dice.randbytes(300)}
        assert parcel.unpack(parcel.pack(files)) == files


@pytest.mark.parametrize(
    "files",
    [
        {},
        {"../token.json": b""},
        {".hidden": b""},
        {"a\nb": b""},
        {str(at): b"" for at in range(parcel.MAX_FILES + 1)},
        {"large": bytes(200_000)},
    ],
)
def test_pack_rejects_unsafe_names_and_bad_file_count_or_size(files):
    with pytest.raises(CodeError):
        parcel.pack(files)


def test_missing_byte_is_detected_at_any_position(dice):
    answer = SignedAnswer(bytes(8), "user2", "crypto-user", (dice.randbytes(256),))
    for data, unpack in (
        (parcel.pack({"a": dice.randbytes(50)}), parcel.unpack),
        (parcel.pack_answer(answer), parcel.unpack_answer),
    ):
        assert parcel.is_whole(data)
        for at in range(0, len(data), 5):
            lost = data[:at] + data[at + 1 :]
            assert not parcel.is_whole(lost)
            with pytest.raises(CodeError):
                unpack(lost)


def test_approvers_signed_answer_fits_in_one_qr_code(dice):
    answer = SignedAnswer(
        dice.randbytes(8), "u" * 31, "admin", (dice.randbytes(256), dice.randbytes(256))
    )
    data = parcel.pack_answer(answer)
    assert parcel.unpack_answer(data) == answer
    series = split(data, 17)
    assert (len(series.texts), series.version) == (1, 17)
