# SPDX-License-Identifier: Apache-2.0
"""Finds the download hosts, and the files with their hashes, in the manifest of a release."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from approver_gui.parsing.text import base64_bytes
from approver_gui.payloads.formats import format_of
from approver_gui.payloads.preview import Field, PayloadPreview, PreviewSection

_URL = re.compile(
    r"""["\s]*[a-z][a-z0-9+.-]{0,30}://(?:[^/?#\\]*@)?(\[[^\]]*\]|[^/?#:\\\s"]+)[^/?#]*([^?#]*)""",
    re.IGNORECASE,
)
_NAMESPACE = re.compile(r"@(?:xmlns(?::[^/]*)?|[^/]*[sS]chemaLocation|Algorithm)$")
_VERSION = re.compile(r"[0-9]\.[0-9]|(?<![a-z0-9])v[0-9]", re.IGNORECASE)
_PLATFORM = re.compile(
    r"""
    # At the start of a file name, the platform is the product, as in "ubuntu-22.04.iso".
    (?: (?<=[-_.+~ (]) | (?<![^/])(?=[^/]*+/) )
    (?: x?ubuntu [-_. ]? [0-9]{2}\.(?:04|10) (?:\.[0-9])?
      | (?:debian|rhel|el|centos|rocky|alma|oracle) (?:linux)? [-_. ]?
        (?:[6-9]|1[0-9])\.[0-9]{1,2}
      | (?:macosx?|osx|ios|freebsd|sles|opensuse|leap|cuda) [-_. ]? [12][0-9]\.[0-9]{1,2}
      | (?:openbsd|netbsd|rocm|dotnet|php) [-_. ]? (?:[5-9]|1[0-9])\.[0-9]
      | (?:alpine|c?python|pypy|py) [-_. ]? (?:2\.7|3\.(?:[6-9]|[12][0-9]))
      | (?:glibc|scala) [-_. ]? 2\.[1-4][0-9]
      | openssl [-_. ]? [13]\.[0-9]
      | win(?:dows)? [-_. ]? 8\.1
      | (?:net|qt|gcc|clang|llvm|msvc|ruby|lua|musl|darwin|armv) [0-9]{1,2}\.[0-9]{1,2}
      | (?:amd64|x86[-_]64) [-_]v[1-4]
      | arm(?:32|64|eabi)? [-_]v[5-9] (?:\.0)?
    ) (?!\.?[0-9])
    """,
    re.IGNORECASE | re.VERBOSE,
)
"""A platform with a number that it could have. In "tool-ubuntu-1.2", 1.2 is the tool's."""
_LIST_NAME = re.compile(r"(?:sha[0-9]*|md5|b2|check)sum|\.sha[0-9]+(?:\.txt)?$", re.IGNORECASE)
_CHANGING = re.compile(r"latest|nightly|snapshot|\.html?$", re.IGNORECASE)
_EXTENSION = re.compile(r"\.(?:[a-z][a-z0-9]{1,9}|7z)$", re.IGNORECASE)
_HEX = r"(?:[0-9a-fA-F]{8}){4,16}"
_HASH = re.compile(
    rf"(?:[\w-]{{2,12}}[:=])?({_HEX})|(?:sha[0-9]{{3}}-)?([\w+/]{{43,86}}={{0,2}})"
)
_HASH_FIELD = re.compile("sha|hash|digest|checksum|md5|blake|integrity", re.IGNORECASE)
_OTHER_ALGORITHM = re.compile("blake|sha3[-_]", re.IGNORECASE)
_FILE_FIELD = re.compile(
    r"(?:file|download|artifact|asset|package|image|binary)?[-_ ]?(?:name|path|url|uri|href)?"
    r"|location|src",
    re.IGNORECASE,
)
_STEP = re.compile(r'\["(?>[^"\\]|\\.)*+"\]|[^./@\[]++(?>\[[0-9]+\])*+|\[[0-9]+\]')
_CHECKSUM_LINE = re.compile(
    # sha256sum, APT
    rf"^[ \t]{{0,9}}(?P<hash>{_HEX})[ \t]++(?:[0-9]++[ \t]++)?\*?(?P<name>[^\r\n]++)"
    r"|^(?P<algorithm>[\w-]{2,12}) ?\((?P<tagged>[^\r\n]{1,1000})\) ?= "  # BSD, OpenSSL
    rf"(?P<digest>{_HEX})\b",
    re.MULTILINE,
)
_HASH_DEPTH = 3  # as in "hashes[1].content" or "digest.sha256"


class ReleaseFile(NamedTuple):
    """A file whose name has a version number, and one of its hashes."""

    name: str
    algorithm: str  # tells the hashes of one file apart
    digest: str  # in hex


def hosts(preview: PayloadPreview) -> Iterator[str]:
    """Yield the host of each JSON or XML value that is a URL."""
    for section in preview.parts if format_of(preview).has_free_text else ():
        for path, value in _fields(section):
            if (url := _URL.match(value)) and not _NAMESPACE.search(path):
                yield url[1].lower().rstrip(".")


def release_file(name: str, digest: str, label: str = "") -> tuple[ReleaseFile, ...]:
    """Return a file as a tuple of one element, or no element if its name has no version."""
    name = url[2] if (url := _URL.match(name)) else name.strip()
    name = name.removeprefix("./").lstrip("/")
    if not _has_version(name) or _CHANGING.search(name):
        return ()
    other = _OTHER_ALGORITHM.search(label)
    algorithm = f"{other[0].lower() if other else ''}{len(digest)}"
    return (ReleaseFile(name, algorithm, digest.lower()),)


def _has_version(name: str) -> bool:
    return _VERSION.search(_PLATFORM.sub("", name.removesuffix(".7z"))) is not None


def is_checksum_list(preview: PayloadPreview) -> bool:
    """Return whether a payload lists the hashes of files, with or without version numbers."""
    lines = _CHECKSUM_LINE.finditer(preview.raw_text or "")
    # An account or a record of a bank file can be as long as a hash.
    has_hash = any(not (line["hash"] or line["digest"]).isdecimal() for line in lines)
    return has_hash or any(not file.digest.isdecimal() for file in listed_files(preview))


def is_checksum_list_name(name: str) -> bool:
    return _LIST_NAME.search(name) is not None


def listed_files(preview: PayloadPreview) -> Iterator[ReleaseFile]:
    """Yield the files of a checksum list, or of a manifest in JSON, XML or CSV."""
    if not format_of(preview).has_free_text:
        return
    # A checksum list can also be read as a table, so the payload's own text is searched.
    for text in (preview.raw_text or "", *(section.text for section in preview.parts)):
        for line in _CHECKSUM_LINE.finditer(text):
            name = line["name"] or line["tagged"]
            digest = line["hash"] or line["digest"]
            yield from release_file(name, digest, line["algorithm"] or "")
    for section in preview.parts:
        yield from _files_in_fields(_fields(section))
        for cells in section.lines:
            row = zip(section.columns, cells, strict=False)
            yield from _files_in_fields(
                [(k, v) for k, v in row if isinstance(k, str) and isinstance(v, str)]
            )


def _fields(section: PreviewSection) -> list[Field]:
    return [(k, v) for k, v in section.rows if isinstance(k, str) and isinstance(v, str)]


def _files_in_fields(fields: Sequence[Field]) -> Iterator[ReleaseFile]:
    """Pair each hash with the file names in the same object or element."""
    hashes = [(path, digest) for path, value in fields if (digest := _digest(value))]
    names: dict[tuple[str, ...], list[str]] = {}
    for path, value in fields if hashes else ():
        if not (_VERSION.search(value) and (steps := tuple(_STEP.findall(path)))):
            continue
        key = steps[-1].partition("[")[0]
        if (
            key
            and _FILE_FIELD.fullmatch(key)
            and (key.lower() != "name" or _EXTENSION.search(value))
        ):
            is_link = steps[-2:] == ("location", "href")
            for owner in (steps, steps[: -2 if is_link else -1]):
                names.setdefault(owner, []).append(value)
    for path, digest in hashes:
        steps = tuple(_STEP.findall(path))
        last = range(max(0, len(steps) - _HASH_DEPTH), len(steps))
        ends = [
            at
            for at in last
            if not steps[at].startswith('["') and _HASH_FIELD.search(steps[at])
        ]
        for owner in (steps, *(steps[:end] for end in ends)):
            # A file name can also be the key of its hash or of its object.
            keys = [
                key[2:-2]
                for key in owner[-1:]
                if key.startswith('["') and _EXTENSION.search(key[2:-2])
            ]
            for name in (*keys, *names.get(owner, ())):
                yield from release_file(name, digest, " ".join(steps[len(owner) :]))


def _digest(value: str) -> str:
    """Return a hash in hex, or "" if the value is not a hash."""
    match = _HASH.fullmatch(value.strip('"'))
    with suppress(ValueError):
        if match:
            return match[1] or base64_bytes(match[2]).hex()
    return ""
