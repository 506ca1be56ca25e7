# SPDX-License-Identifier: Apache-2.0
"""Read the checksums in pasted text or in a checksum list.

The GNU format (``HASH  NAME``) and the BSD format (``SHA256 (NAME) = HASH``), which OpenSSL
also writes, state a file name exactly. In any other line, the text around a hash may name a
file, as in a table on a download page or in the output of PowerShell's ``Get-FileHash``.
"""

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass

MAX_LIST_BYTES = 4 * 1024 * 1024
_MAX_LINE_CHARACTERS = 2000
_ALGORITHMS = {
    32: "MD5",
    40: "SHA-1",
    56: "SHA-224",
    64: "SHA-256",
    96: "SHA-384",
    128: "SHA-512",
}
"""The usual algorithm for each number of hex digits."""
_OTHER_ALGORITHM = re.compile(
    r"(?<![a-z0-9])(sha-?3(?!84)(?:[-_]\d+)?|sha2?-?512[/t_-]256|blake[23][bs]?|b[23](?=sum|$)"
    r"|sm3|keccak)(?=sum|[^a-z0-9]|$)",
    re.IGNORECASE,
)
"""The algorithms whose hashes have the same length as those of SHA-2."""
_DIGITS = "|".join(f"[0-9a-fA-F]{{{count}}}" for count in _ALGORITHMS)
_HASH = re.compile(f"(?<![0-9a-fA-F])(?P<digits>{_DIGITS})(?![0-9a-fA-F])")
_GNU_LINE = re.compile(
    rf"\\?{_HASH.pattern}(?: \*|  |\t)(?!\s|\d+ |\([^()]*\)$)(?P<name>[^\t]+?)"
    r"(?: \([\d.,]+ ?(?:[kKMG]i?B|bytes)\))?"
)
_FILE_NAME = r"(?P<name>[\w./\\+~-]+\.(?:[A-Za-z][A-Za-z0-9]*|7z))"
# Web pages and chat programs change the two spaces of the GNU format.
_NAME_LAST = re.compile(rf"{_HASH.pattern}\s+{_FILE_NAME}")
_NAME_FIRST = re.compile(rf"{_FILE_NAME}:?\s+{_HASH.pattern}")
_BSD_LINE = re.compile(rf"\\?(?P<tag>[\w/-]+) ?\((?P<name>.+)\) ?= ?{_HASH.pattern}")
_SEPARATORS = re.compile(r"[\s:-]")
_INVISIBLE = re.compile("[\u200b\ufeff]")
_NAME_CHARACTER = r"[\w.+~-]"
_STANDARD_INPUT = ("-", "stdin")


@dataclass(frozen=True, slots=True)
class ListedChecksum:
    """One hash, with the untrusted text that describes it."""

    digest: bytes
    algorithm: str  # a display name, such as "SHA-256"
    name: str = ""  # without folders; set only if the line states it exactly
    line: str = ""  # set only otherwise

    def is_for(self, file_name: str) -> bool:
        """Return whether the checksum's line names a file, in any folder."""
        file_name = unicodedata.normalize("NFC", file_name)
        if self.name:
            return self.name == file_name
        pattern = f"(?<!{_NAME_CHARACTER}){re.escape(file_name)}(?!{_NAME_CHARACTER}|[/\\\\])"
        return bool(file_name and re.search(pattern, self.line))


def parse_checksums(untrusted: str, list_name: str = "") -> tuple[ListedChecksum, ...]:
    """Return every checksum in a text. A single hash may be written in groups of digits.

    ``list_name`` is the name of the text's file, which can state the algorithm (``B2SUMS``).
    """
    text = unicodedata.normalize("NFC", _INVISIBLE.sub("", untrusted))
    hint = list_name.removesuffix(".txt").rpartition(".")[2]
    if grouped := _HASH.fullmatch(_SEPARATORS.sub("", text)):
        return (_checksum(grouped["digits"], hint),)
    checksums: list[ListedChecksum] = []
    for line in text.splitlines():
        if len(line) <= _MAX_LINE_CHARACTERS:
            checksums.extend(_parse_line(line.strip(), hint))
    return tuple(dict.fromkeys(checksums))


def _parse_line(line: str, hint: str) -> Iterator[ListedChecksum]:
    if match := _BSD_LINE.fullmatch(line):
        yield _checksum(match["digits"], match["tag"], name=_file_name(match["name"]))
    elif match := (
        _GNU_LINE.fullmatch(line) or _NAME_LAST.fullmatch(line) or _NAME_FIRST.fullmatch(line)
    ):
        yield _checksum(match["digits"], hint, name=_file_name(match["name"]))
    else:
        for match in _HASH.finditer(line):
            # A file name, such as blake3-1.0.tar.gz, does not state the algorithm.
            words = [word for word in line[: match.start()].split() if "." not in word]
            yield _checksum(match["digits"], " ".join((*words, hint)), line=line)


def _checksum(digits: str, hint: str, *, name: str = "", line: str = "") -> ListedChecksum:
    other = _OTHER_ALGORITHM.search(hint)
    algorithm = other[0].upper() if other else _ALGORITHMS[len(digits)]
    return ListedChecksum(bytes.fromhex(digits), algorithm, name, line)


def _file_name(path: str) -> str:
    return "" if path in _STANDARD_INPUT else re.split(r"[/\\]", path)[-1]
