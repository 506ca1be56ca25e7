# SPDX-License-Identifier: Apache-2.0
"""Previews RPM packages and their headers, starting with the scripts that would run.

Sources: the RPM documentation, "RPM V4 Package format", "RPM Tags" and "Triggers".
"""

import hashlib
import struct
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import zip_longest

from approver_gui.payloads.certificates.asn1 import bytes_text
from approver_gui.payloads.preview import (
    ComparableFacts,
    Coverage,
    Item,
    PayloadCheck,
    PayloadPreview,
    PreviewSection,
    UnreadablePayloadError,
    Value,
    check_results,
    compared,
    duplicate_fields_warning,
    filled,
    listed,
    moment,
    not_checked,
    shortened_value,
)
from approver_gui.payloads.tree import MAX_ELEMENTS, FieldRecord, complete, record_table
from approver_gui.text import Sentence, grouped, say

PACKAGE = b"\xed\xab\xee\xdb"
HEADER = b"\x8e\xad\xe8\x01"
_LEAD = struct.Struct(">4x2B2H66s2H16s")
_LEAD_FIELDS = (
    "major",
    "minor",
    "type",
    "archnum",
    "name",
    "osnum",
    "signature type",
    "reserved",
)
_INTRO = struct.Struct(">4s4s2I")
_ENTRY = struct.Struct(">4I")
_MAX_PATH_CHARACTERS = 64_000_000
"""The limit for the total length of all file paths.

Any number of files can share one long folder name.
"""
_TYPES = (
    *("NULL", "CHAR", "INT8", "INT16", "INT32", "INT64"),
    *("STRING", "BIN", "STRING_ARRAY", "I18NSTRING"),
)
_NUMBERS = {1: "B", 2: "B", 3: "H", 4: "I", 5: "Q"}
_TEXTS = (6, 8, 9)
_BINARY = 7

_NAME = 1000
_VERSION = 1001
_RELEASE = 1002
_EPOCH = 1003
_SUMMARY = 1004
_BUILD_TIME = 1006
_SIZE = 1009
_VENDOR = 1011
_MACHINE = 1022
_DIGEST = 5092
_MODES = 1030
_OWNERS = 1039
_CAPABILITIES = 5010
_FILES = 1117
_FOLDERS = 1118
_SCRIPTS = (
    (1151, 1153, say("Script before everything")),
    (1023, 1085, say("Script before it is installed")),
    (1024, 1086, say("Script after it is installed")),
    (1025, 1087, say("Script before it is removed")),
    (1026, 1088, say("Script after it is removed")),
    (1152, 1154, say("Script after everything")),
    (5103, 5105, say("Script before everything when it is removed")),
    (5104, 5106, say("Script after everything when it is removed")),
    (1079, 1091, say("Script when it is verified")),
)
"""The RPM tags of each script's text and interpreter, and its title.

The scripts are listed in the order in which they run. The history stores the titles, so they
must never change.
"""
_TRIGGERS = (
    ((1065, 1092), (1066, 1067, 1068, 1069), say("Script that other packages start")),
    ((5066, 5067), (5069, 5071, 5072, 5070), say("Script that files of other packages start")),
    ((5076, 5077), (5079, 5081, 5082, 5080), say("Script that files of other packages start")),
)
"""The RPM tags of each trigger's text, interpreter and conditions, and its title.

The history stores the titles, so they must never change.
"""
_SENSES = {
    1 << 25: say("Before installation of"),
    1 << 16: say("On installation of"),
    1 << 17: say("Before removal of"),
    1 << 18: say("After removal of"),
}
_COMPARED_WITH = ((2, "<"), (4, ">"), (8, "="))
_AS_OWNER = 0o4000
_AS_GROUP = 0o2000
_KIND = 0o170000
_FILE = 0o100000
_DIGEST_ALGORITHM = 5093
_HEADER_SHA1 = 269
_HEADER_SHA256 = 273
_HASHES = {"1": "md5", "2": "sha1", "8": "sha256", "9": "sha384", "10": "sha512"}


def _by_tag(names: str) -> dict[int, str]:
    return {int(tag): name for tag, name in (entry.split("=") for entry in names.split())}


_FILE_TAGS = _by_tag(
    "1028=FILESIZES 1030=FILEMODES 1033=FILERDEVS 1034=FILEMTIMES 1035=FILEDIGESTS"
    " 1036=FILELINKTOS 1037=FILEFLAGS 1039=FILEUSERNAME 1040=FILEGROUPNAME"
    " 1045=FILEVERIFYFLAGS 1095=FILEDEVICES 1096=FILEINODES 1097=FILELANGS 1116=DIRINDEXES"
    " 1117=BASENAMES 1140=FILECOLORS 1141=FILECLASS 1143=FILEDEPENDSX 1144=FILEDEPENDSN"
    " 5008=LONGFILESIZES 5010=FILECAPS"
)
"""The tags that have one value for each file."""
_TAGS = _FILE_TAGS | _by_tag(
    "63=HEADERIMMUTABLE 100=HEADERI18NTABLE 1000=NAME 1001=VERSION 1002=RELEASE 1003=EPOCH"
    " 1004=SUMMARY 1005=DESCRIPTION 1006=BUILDTIME 1007=BUILDHOST 1009=SIZE 1010=DISTRIBUTION"
    " 1011=VENDOR 1014=LICENSE 1015=PACKAGER 1016=GROUP 1018=SOURCE 1019=PATCH 1020=URL"
    " 1021=OS 1022=ARCH 1027=OLDFILENAMES 1044=SOURCERPM 1047=PROVIDENAME 1048=REQUIREFLAGS"
    " 1049=REQUIRENAME 1050=REQUIREVERSION 1053=CONFLICTFLAGS 1054=CONFLICTNAME"
    " 1055=CONFLICTVERSION 1064=RPMVERSION 1066=TRIGGERNAME 1067=TRIGGERVERSION"
    " 1068=TRIGGERFLAGS 1069=TRIGGERINDEX 1080=CHANGELOGTIME 1081=CHANGELOGNAME"
    " 1082=CHANGELOGTEXT 1090=OBSOLETENAME 1094=COOKIE 1098=PREFIXES 1112=PROVIDEFLAGS"
    " 1113=PROVIDEVERSION 1114=OBSOLETEFLAGS 1115=OBSOLETEVERSION 1118=DIRNAMES 1122=OPTFLAGS"
    " 1124=PAYLOADFORMAT 1125=PAYLOADCOMPRESSOR 1126=PAYLOADFLAGS 1132=PLATFORM"
    " 1142=CLASSDICT 1145=DEPENDSDICT 1146=SOURCEPKGID 5011=FILEDIGESTALGO 5012=BUGURL"
    " 5046=RECOMMENDNAME 5049=SUGGESTNAME 5052=SUPPLEMENTNAME 5055=ENHANCENAME 5062=ENCODING"
    " 5092=PAYLOADDIGEST 5093=PAYLOADDIGESTALGO 5097=PAYLOADDIGESTALT"
)
_SIGNATURE_TAGS = _by_tag(
    "62=HEADERSIGNATURES 267=DSA 268=RSA 269=SHA1 273=SHA256 1000=SIZE 1002=PGP 1004=MD5"
    " 1005=GPG 1007=PAYLOADSIZE 1008=RESERVEDSPACE"
)


class _Header:
    """An RPM header.

    Attributes:
        tags: The values of each tag as text. A repeated tag has the values of all its entries.
        repeated: The tags that have several entries.
        record: All fields, with a child for each file.
    """

    def __init__(self, data: bytes, start: int, *, is_signature: bool = False) -> None:
        magic, reserved, count, length = _INTRO.unpack_from(data, start)
        entries = start + _INTRO.size
        store_start = entries + count * _ENTRY.size
        self.start = start
        self.end = store_start + length
        if magic != HEADER:
            raise ValueError("not a header")
        if self.end > len(data):
            raise EOFError
        self.tags: dict[int, list[str]] = {}
        self.repeated: list[int] = []
        self._names = _SIGNATURE_TAGS if is_signature else _TAGS
        store = data[store_start : self.end]
        unused = bytearray(store)
        index = []
        used_bytes = value_count = 0
        for tag, kind, offset, many in _ENTRY.iter_unpack(data[entries:store_start]):
            value_count += 1 if kind == _BINARY else max(1, many)
            if value_count > MAX_ELEMENTS:
                reason = say("it has more than {limit} entries").format(
                    limit=grouped(MAX_ELEMENTS)
                )
                raise UnreadablePayloadError("RPM", reason)
            values, size = _values(store, kind, offset, many)
            used_bytes += size
            if used_bytes > length:  # Reading the same bytes repeatedly could take hours.
                raise ValueError("overlapping entries")
            unused[offset : offset + size] = bytes(size)
            if tag in self.tags:
                self.repeated.append(tag)
            self.tags.setdefault(tag, []).extend(values)
            index.append(f"{tag} {_TYPES[kind]}[{many}]")
        self.record = self._build_record("signature" if is_signature else "")
        self.record.add("index", ", ".join(index))
        for name, content in (("reserved bytes", reserved), ("unused bytes", bytes(unused))):
            if content := content.strip(b"\0"):
                self.record.add(name, bytes_text(content))

    def _build_record(self, path: str) -> FieldRecord:
        record = FieldRecord(path)
        files = record.children = [FieldRecord() for _name in self.tags.get(_FILES, ())]
        for tag, values in self.tags.items():
            for position, value in enumerate(values):
                if tag in _FILE_TAGS and position < len(files):
                    is_mode = tag == _MODES and value.isdecimal()
                    files[position].add(
                        _FILE_TAGS[tag], f"0{int(value):o}" if is_mode else value
                    )
                else:
                    record.add(self._path(tag, position), value)
        return record

    def _path(self, tag: int, position: int) -> str:
        name = self._names.get(tag) or f"tag {tag}"
        return f"{name}[{position + 1}]" if len(self.tags.get(tag, ())) > 1 else name

    def at(self, tag: int, position: int = 0) -> str:
        """Return a tag's value at the given position, or "" if there is none."""
        values = self.tags.get(tag, ())
        return values[position] if 0 <= position < len(values) else ""

    def claim(self, tag: int, position: int = 0) -> str:
        """Return a tag's value at the given position, and mark it as displayed.

        Returns "" if there is none. The caller must show the value.
        """
        return self.record.claim(self._path(tag, position))

    def claim_all(self, tag: int) -> list[str]:
        return [self.claim(tag, position) for position in range(len(self.tags.get(tag, ())))]


def _values(store: bytes, kind: int, offset: int, count: int) -> tuple[Sequence[str], int]:
    """Return an entry's values as text, and their size in bytes."""
    if letter := _NUMBERS.get(kind):
        numbers = struct.Struct(f">{count}{letter}")
        return [*map(str, numbers.unpack_from(store, offset))], numbers.size
    if kind == _BINARY:
        (content,) = struct.unpack_from(f"{count}s", store, offset)
        return [bytes_text(content) if any(content) else f"{count} zero bytes"], count
    if kind not in _TEXTS:
        raise ValueError("unknown type")
    position = offset
    texts = []
    for _ in range(count):
        end = store.index(b"\0", position)
        texts.append(store[position:end].decode("utf-8", "backslashreplace"))
        position = end + 1
    return texts, position - offset


def package(head: bytes, size: int | None = None) -> PayloadPreview | None:
    """Preview a package, or the header that ``rpmsign`` signs; return None for other data.

    Args:
        head: The file's first bytes.
        size: The file's size, if ``head`` is not the whole file.

    Raises:
        UnreadablePayloadError: The header is damaged or exceeds a limit.
    """
    if not head.startswith((HEADER, PACKAGE)):
        return None
    size = size or len(head)
    try:
        return _read_package(head, size)
    except UnreadablePayloadError:
        raise
    except (struct.error, ValueError, OverflowError, OSError, EOFError) as error:
        reason = say("its header is damaged or incomplete")
        if isinstance(error, EOFError) and len(head) < size:
            reason = say(
                "the file is too large to be read in full, and its header extends beyond the"
                " part that was read"
            )
        raise UnreadablePayloadError("RPM", reason) from error


def _read_package(head: bytes, size: int) -> PayloadPreview:
    signature = _Header(head, _LEAD.size, is_signature=True) if head[:4] == PACKAGE else None
    header = _Header(head, signature.end + -signature.end % 8 if signature else 0)
    preview = _preview(
        header, say("RPM package") if signature else say("header of an RPM package")
    )
    root = header.record
    if signature:
        lead = FieldRecord("lead")
        for name, value in zip(_LEAD_FIELDS, _LEAD.unpack_from(head), strict=True):
            lead.add(
                name,
                bytes_text(value.rstrip(b"\0")) if isinstance(value, bytes) else str(value),
            )
        root.children += [lead, signature.record]
    if not signature and header.end == size:
        return complete(preview, root)
    root.add("archive", f"{size - header.end} bytes")
    checks = _check_digests(head, size, header, signature)
    return replace(complete(preview, root), coverage=Coverage.PARTIAL, checks=checks)


def _check_digests(
    head: bytes, size: int, header: _Header, signature: _Header | None
) -> tuple[PayloadCheck, ...]:
    """Compare the header and the archive with the digests that the package states."""
    digests = [
        (algorithm, signature.at(tag), head[header.start : header.end])
        for algorithm, tag in (("sha1", _HEADER_SHA1), ("sha256", _HEADER_SHA256))
        if signature and signature.at(tag)
    ]
    algorithm = _HASHES.get(header.at(_DIGEST_ALGORITHM) or "8")
    skipped = None
    if len(head) < size:
        skipped = say("The checksum of the content was not checked: the file is too large.")
    elif algorithm and header.at(_DIGEST):
        digests.append((algorithm, header.at(_DIGEST), head[header.end :]))
    else:
        skipped = say("The archive's checksum was not checked: no supported digest is given.")
    failures = [
        say(
            "The checksum in the file does not match its content. The file is damaged or was"
            " modified."
        )
        for name, digest, data in digests
        if hashlib.new(name, data, usedforsecurity=False).hexdigest() != digest.lower()
    ]
    if skipped and not failures:
        return not_checked("checksum", skipped)
    return check_results(
        "checksum", failures, say("The checksums in the file match its content.")
    )


def _preview(header: _Header, kind: Sentence) -> PayloadPreview:
    name, version, machine = map(header.claim, (_NAME, _VERSION, _MACHINE))
    if not name:
        raise ValueError("no name")
    # The release and the epoch are also listed separately, because any part of the version may
    # contain the separators.
    if release := header.at(_RELEASE):
        version = f"{version}-{release}"
    if epoch := header.at(_EPOCH):
        version = f"{epoch}:{version}"
    scripts = (*_scripts(header), *_triggers(header))
    files = tuple(_files(header))
    privileged = tuple(_privileged_files(header, files))
    facts = {"name": name, "version": version, "machine": machine, "scripts": str(len(scripts))}
    summary = say("{name} {version} for {machine}") if machine else say("{name} {version}")
    items = []
    for script in scripts:
        content = "; ".join(
            (*(shortened_value(str(value)) for _label, value in script.rows), script.text)
        )
        items.append(Item(str(script.title), content, script.title))
    items += [Item(path, digest, path) for path, digest in files]
    lines = ((path, digest or "-") for path, digest in files)
    file_table = record_table(
        say("Files"),
        (say("File"), say("Digest")),
        zip(header.record.children, lines, strict=True),
    )
    return PayloadPreview(
        kind,
        summary.format(name=name, version=version, machine=machine),
        (
            *scripts,
            *listed(say("Privileged files"), (say("File"), say("Privileges")), privileged),
            PreviewSection(say("Package details"), _about(header, version)),
            *([file_table] if files else []),
        ),
        notes=tuple(_notes(scripts, privileged)),
        comparable_facts=ComparableFacts(
            "rpm",
            tuple((fact, shortened_value(value)) for fact, value in facts.items()),
            compared(items),
            has_field_names=True,
        ),
        doubts=duplicate_fields_warning(map(str, header.repeated)),
    )


def _scripts(header: _Header) -> Iterator[PreviewSection]:
    """Yield a section for each script, including scripts that only name an interpreter.

    An example of such a script is ``%post -p /sbin/ldconfig``.
    """
    for tag, program_tag, title in _SCRIPTS:
        text = "\n".join(header.claim_all(tag))
        program = header.claim_all(program_tag)
        if text or program:
            yield PreviewSection(title, (_run_by(" ".join(program)),), text=text)


def _run_by(program: str) -> tuple[Value, Value]:
    return say("Interpreter (runs as root)"), program or "/bin/sh"


def _triggers(header: _Header) -> Iterator[PreviewSection]:
    for (text_tag, program_tag), condition_tags, title in _TRIGGERS:
        causes: dict[str, list[tuple[str, int]]] = {}
        conditions = (header.tags.get(tag, ()) for tag in condition_tags)
        for name, version, flags, script in zip_longest(*conditions, fillvalue="0"):
            cause = _cause(name, version, int(flags)), int(flags)
            causes.setdefault(script, []).append(cause)
        for at in range(max(len(header.tags.get(tag, ())) for tag in (text_tag, program_tag))):
            rows = [_run_by(header.claim(program_tag, at))]
            for sense, label in _SENSES.items():
                names = [name for name, flags in causes.get(str(at), ()) if flags & sense]
                if names:
                    rows.append((label, ", ".join(names)))
            yield PreviewSection(title, tuple(rows), text=header.claim(text_tag, at))


def _cause(name: str, version: str, flags: int) -> str:
    sign = "".join(sign for flag, sign in _COMPARED_WITH if flags & flag)
    return f"{name} {sign} {version}" if sign else name


def _privileged_files(
    header: _Header, files: Sequence[tuple[str, str]]
) -> Iterator[tuple[str, Value]]:
    """Yield each file that has the setuid or setgid bit, or capabilities."""
    for at, (path, _digest) in enumerate(files):
        mode = int(header.at(_MODES, at) or 0)
        if mode & _KIND not in (0, _FILE):  # On a folder, setgid only sets new files' group.
            continue
        if mode & _AS_OWNER:
            yield (
                path,
                say("runs as its owner, {name}").format(name=header.at(_OWNERS, at) or "-"),
            )
        if mode & _AS_GROUP:
            yield path, say("runs with its group's privileges")
        if (capabilities := header.at(_CAPABILITIES, at)).strip("= "):
            yield path, capabilities


def _about(header: _Header, version: str) -> tuple[tuple[Value, Value], ...]:
    built = header.claim(_BUILD_TIME)
    size = header.claim(_SIZE)
    return (
        (say("Name"), header.claim(_NAME)),
        (say("Version"), version),
        *filled(
            (say("Architecture"), header.claim(_MACHINE)),
            (say("Content type"), header.claim(_SUMMARY)),
            (say("Vendor"), header.claim(_VENDOR)),
            (say("Created"), built and moment(int(built))),
            (say("Installed size"), size and say("{count} bytes").format(count=size)),
            (say("Archive digest"), header.claim(_DIGEST)),
        ),
    )


def _files(header: _Header) -> Iterator[tuple[str, str]]:
    """Yield the path and digest of each file. Folders and links have no digest."""
    characters = 0
    for record in header.record.children:
        index = record.get("DIRINDEXES")
        folder = header.at(_FOLDERS, int(index)) if index else ""
        characters += len(folder)
        if characters > _MAX_PATH_CHARACTERS:
            raise UnreadablePayloadError("RPM", say("its file paths are too long"))
        yield f"{folder or '?/'}{record.claim('BASENAMES')}", record.claim("FILEDIGESTS")


def _notes(
    scripts: Sequence[PreviewSection], privileged: Sequence[tuple[str, Value]]
) -> Iterator[Sentence]:
    if scripts:
        yield say("The package runs scripts as root. They are shown below.")
    if privileged:
        message = say(
            "These programs run with more privileges than the user who starts them: {files}."
        )
        yield message.format(
            files=", ".join(dict.fromkeys(path for path, _rights in privileged))
        )
    yield say(
        "The content of the package's files cannot be shown. Confirm the package's SHA-256"
        " with its author."
    )
