# SPDX-License-Identifier: Apache-2.0
"""Regenerates resources/confusables.txt from the Unicode confusables data in ICU.

micromamba create -p /tmp/icu -c conda-forge icu
python3 packaging/tooling/confusables.py /tmp/icu/lib/libicui18n.so.78
"""

import ctypes
import string
import sys
import textwrap
import unicodedata
from collections.abc import Callable
from pathlib import Path

TARGET = Path(__file__).resolve().parents[2] / "resources" / "confusables.txt"
HEADER = """\
# Characters that look like an ASCII letter or digit. Each line has that character, then the
# code points in hex. "l" includes look-alikes of "I" and "1", and "O" those of "0".
# Extracted from the confusables data of Unicode {unicode} (UTS #39) in ICU {icu}, and modified:
# all full-width and mathematical letters and digits were added.
# Copyright Unicode, Inc.; see LICENSES.md. Regenerate with packaging/tooling/confusables.py.
"""


def open_icu(library: str) -> tuple[Callable[[str], str], str]:
    """Return ICU's UTS #39 skeleton function and the header for the data file."""
    icu = ctypes.CDLL(library)
    major = library.rpartition(".so.")[2].partition(".")[0]
    status = ctypes.c_int(0)
    version = (ctypes.c_uint8 * 4)()
    icu[f"u_getUnicodeVersion_{major}"](version)
    open_checker = icu[f"uspoof_open_{major}"]
    open_checker.restype = ctypes.c_void_p
    checker = ctypes.c_void_p(open_checker(ctypes.byref(status)))
    get_skeleton = icu[f"uspoof_getSkeletonUTF8_{major}"]
    buffer = ctypes.create_string_buffer(256)

    def skeleton(text: str) -> str:
        data = text.encode()
        size = get_skeleton(checker, 0, data, len(data), buffer, 256, ctypes.byref(status))
        if status.value > 0:
            raise RuntimeError(f"ICU error {status.value}")
        return buffer.raw[:size].decode()

    return skeleton, HEADER.format(unicode=f"{version[0]}.{version[1]}", icu=major)


def main(library: str) -> None:
    skeleton, header = open_icu(library)
    targets = {skeleton(c): c for c in string.digits + string.ascii_letters if c != "I"}
    look_alikes: dict[str, list[str]] = {}
    for code in (*range(0x80, 0xD800), *range(0xE000, sys.maxunicode + 1)):
        target = targets.get(skeleton(chr(code)))
        if not target and unicodedata.decomposition(chr(code)).startswith(("<wide>", "<font>")):
            plain = unicodedata.normalize("NFKC", chr(code))
            target = (
                targets.get(skeleton(plain)) if plain.isascii() and plain.isalnum() else None
            )
        if target:
            look_alikes.setdefault(target, []).append(f"{code:X}")
    lines = (
        f"{target} {line}\n"
        for target, codes in sorted(look_alikes.items())
        for line in textwrap.wrap(" ".join(codes), 94)
    )
    TARGET.write_text(header + "".join(lines), "ascii")


if __name__ == "__main__":
    main(sys.argv[1])
