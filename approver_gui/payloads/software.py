# SPDX-License-Identifier: Apache-2.0
"""Packages and images of firmware: all that would run, before names and files.

Sources: the RPM documentation, "RPM V4 Package format", "RPM Tags" and "Triggers"; U-Boot's
``include/image.h`` and "Flat Image Tree (FIT)"; the Devicetree Specification, "Flattened
Devicetree (DTB) Format".
"""

import struct
import zlib
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import zip_longest

from approver_gui.payloads.picture import (
    MAX_LINES,
    NOT_SHOWN,
    ComparableFacts,
    Item,
    PayloadPreview,
    PreviewSection,
    Value,
    compared,
    cut,
    fields_twice,
    filled,
    listed,
    moment,
)
from approver_gui.text import Sentence, say

_DAMAGED = (struct.error, ValueError, OverflowError, OSError)

# --- RPM packages ---

PACKAGE, HEADER = b"\xed\xab\xee\xdb", b"\x8e\xad\xe8\x01"
_LEAD_BYTES = 96
_INTRO, _ENTRY = struct.Struct(">4s4x2I"), struct.Struct(">4I")
_MOST_ENTRIES, _MOST_FILES = 4096, 100_000
_NUMBERS, _TEXTS = {3: "H", 4: "I"}, (6, 8, 9)

_NAME, _VERSION, _RELEASE, _EPOCH, _SUMMARY = 1000, 1001, 1002, 1003, 1004
_MADE, _SIZE, _VENDOR, _MACHINE, _DIGEST = 1006, 1009, 1011, 1022, 5092
_FILE_DIGESTS, _MODES, _OWNERS, _CAPABILITIES = 1035, 1030, 1039, 5010
_PLACES, _FILES, _FOLDERS = 1116, 1117, 1118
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
"""The tags of each script's text and of the program that runs it, in the order of running."""
_TRIGGERS = (
    ((1065, 1092), (1066, 1067, 1068, 1069), say("Script that other packages start")),
    ((5066, 5067), (5069, 5071, 5072, 5070), say("Script that files of other packages start")),
    ((5076, 5077), (5079, 5081, 5082, 5080), say("Script that files of other packages start")),
)
"""The same of triggers, then names, versions, senses and scripts of what starts them."""
_SENSES = {
    1 << 25: say("before these are installed"),
    1 << 16: say("when these are installed"),
    1 << 17: say("before these are removed"),
    1 << 18: say("after these are removed"),
}
_COMPARED_WITH = ((2, "<"), (4, ">"), (8, "="))
_AS_OWNER, _AS_GROUP, _KIND, _FILE = 0o4000, 0o2000, 0o170000, 0o100000


class _Header:
    """The tags of one header, with text as it stands there."""

    def __init__(self, data: bytes, start: int) -> None:
        magic, count, length = _INTRO.unpack_from(data, start)
        entries = start + _INTRO.size
        store = entries + count * _ENTRY.size
        self.end = store + length
        if magic != HEADER or count > _MOST_ENTRIES or self.end > len(data):
            raise ValueError("no whole header")
        self.tags: dict[int, tuple[str, ...]] = {}
        self.twice: list[int] = []
        inside, spent = data[store : self.end], 0
        for tag, kind, place, many in _ENTRY.iter_unpack(data[entries:store]):
            values, size = _values(inside, kind, place, many)
            spent += size
            if spent > length:  # nobody writes such ones, and they could take hours
                raise ValueError("entries that share their bytes")
            if tag in self.tags:
                self.twice.append(tag)
            # Neither hides the other.
            self.tags[tag] = (*self.tags.get(tag, ()), *values)

    def at(self, tag: int, place: int = 0) -> str:
        """Return one of the values of a tag; nothing where it has fewer."""
        values = self.tags.get(tag, ())
        return values[place] if place < len(values) else ""


def package(head: bytes) -> PayloadPreview | None:
    """Return what a package says, or its header alone, which is what ``rpmsign`` has signed."""
    with suppress(*_DAMAGED):
        if head.startswith(HEADER):
            return _picture(_Header(head, 0), say("header of an RPM package"))
        if head.startswith(PACKAGE):
            end = _Header(head, _LEAD_BYTES).end  # of the signatures, which say nothing
            return _picture(_Header(head, end + -end % 8), say("RPM package"))
    return None


def _values(store: bytes, kind: int, place: int, count: int) -> tuple[Sequence[str], int]:
    """Return texts or numbers of an entry, and how many bytes they take."""
    if count > _MOST_FILES:
        raise ValueError("more than anybody could look at")
    if letter := _NUMBERS.get(kind):
        numbers = struct.Struct(f">{count}{letter}")
        return [*map(str, numbers.unpack_from(store, place))], numbers.size
    start, texts = place, []
    for _ in range(count if kind in _TEXTS else 0):
        end = store.index(b"\0", place)
        texts.append(store[place:end].decode("utf-8", "backslashreplace"))
        place = end + 1
    return texts, place - start


def _picture(header: _Header, kind: Sentence) -> PayloadPreview | None:
    name, version, machine = (header.at(tag) for tag in (_NAME, _VERSION, _MACHINE))
    if not name:
        return None
    if release := header.at(_RELEASE):
        version = f"{version}-{release}"
    if epoch := header.at(_EPOCH):
        version = f"{epoch}:{version}"
    scripts = (*_scripts(header), *_triggers(header))
    files = tuple(_files(header))
    strong = tuple(_strong(header, files))
    facts = {"name": name, "version": version, "machine": machine, "scripts": str(len(scripts))}
    summary = say("{name} {version} for {machine}") if machine else say("{name} {version}")
    digests = [(cut(path), digest[:16] or "-") for path, digest in files]
    items = []
    for one in scripts:
        told = "; ".join((*(str(value) for _, value in one.rows), one.text))
        items.append(Item(str(one.title), told, one.title))
    items += [Item(path, digest, path) for path, digest in files]
    return PayloadPreview(
        kind,
        summary.put(name=name, version=version, machine=machine),
        (
            *scripts,
            *listed(say("Files with more rights"), (say("File"), say("Rights")), strong),
            PreviewSection(say("About the package"), _about(header, version)),
            *listed(say("Files"), (say("File"), say("Digest")), digests),
        ),
        notes=tuple(_notes(scripts, strong)),
        traits=ComparableFacts(
            "rpm",
            tuple((fact, cut(value)) for fact, value in facts.items()),
            compared(items),
            has_field_names=True,
        ),
        doubts=fields_twice(map(str, header.twice)),
    )


def _scripts(header: _Header) -> Iterator[PreviewSection]:
    """Yield each script; a program alone is one, too (``%post -p /sbin/ldconfig``)."""
    for tag, program_tag, title in _SCRIPTS:
        text, program = "\n".join(header.tags.get(tag, ())), header.tags.get(program_tag, ())
        if text or program:
            yield PreviewSection(title, (_run_by(" ".join(program)),), text=text)


def _run_by(program: str) -> tuple[Value, Value]:
    return say("Runs as administrator"), cut(program or "/bin/sh")


def _triggers(header: _Header) -> Iterator[PreviewSection]:
    for (text_tag, program_tag), others, title in _TRIGGERS:
        causes: dict[str, list[tuple[str, int]]] = {}
        of_all = (header.tags.get(tag, ()) for tag in others)
        for name, version, flags, script in zip_longest(*of_all, fillvalue="0"):
            cause = _cause(name, version, int(flags)), int(flags)
            causes.setdefault(script, []).append(cause)
        count = max(len(header.tags.get(tag, ())) for tag in (text_tag, program_tag))
        for at in range(min(count, MAX_LINES)):
            rows = [_run_by(header.at(program_tag, at))]
            for sense, words in _SENSES.items():
                names = [name for name, flags in causes.get(str(at), ()) if flags & sense]
                if names:
                    rows.append((words, cut(", ".join(names))))
            yield PreviewSection(title, tuple(rows), text=header.at(text_tag, at))


def _cause(name: str, version: str, flags: int) -> str:
    sign = "".join(sign for flag, sign in _COMPARED_WITH if flags & flag)
    return f"{name} {sign} {version}" if sign else name


def _strong(
    header: _Header, files: Sequence[tuple[str, str]]
) -> Iterator[tuple[str, Sentence | str]]:
    """Yield each file that gives whoever runs it more rights than they have."""
    for at, (path, _digest) in enumerate(files):
        rights = int(header.at(_MODES, at) or 0)
        if rights & _KIND not in (0, _FILE):  # of folders it only says whose new files are
            continue
        if rights & _AS_OWNER:
            owner = header.at(_OWNERS, at) or "-"
            yield cut(path), say("runs as its owner, {name}").put(name=owner)
        if rights & _AS_GROUP:
            yield cut(path), say("runs with the rights of its group")
        if (more := header.at(_CAPABILITIES, at)).strip("= "):
            yield cut(path), cut(more)


def _about(header: _Header, version: str) -> tuple[tuple[Value, Value], ...]:
    made, size = header.at(_MADE), header.at(_SIZE)
    return (
        (say("Name"), cut(header.at(_NAME))),
        (say("Version"), cut(version)),
        *filled(
            (say("For machines"), cut(header.at(_MACHINE))),
            (say("What it is"), cut(header.at(_SUMMARY))),
            (say("Made by"), cut(header.at(_VENDOR))),
            (say("Made at"), made and moment(int(made))),
            (say("Size when installed"), size and say("{count} bytes").put(count=size)),
            (say("Digest of its files"), cut(header.at(_DIGEST))),
        ),
    )


def _files(header: _Header) -> Iterator[tuple[str, str]]:
    """Yield path and digest of each file; folders and links have no digest."""
    for at, name in enumerate(header.tags.get(_FILES, ())):
        place = header.at(_PLACES, at)
        folder = header.at(_FOLDERS, int(place)) if place else ""
        yield f"{folder or '?/'}{name}", header.at(_FILE_DIGESTS, at)


def _notes(
    scripts: Sequence[PreviewSection], strong: Sequence[tuple[str, Value]]
) -> Iterator[Sentence]:
    if scripts:
        yield say("It runs scripts as administrator; they stand below.")
    if strong:
        words = say(
            "Programs in it that run with more rights than whoever starts them: {files}."
        )
        yield words.put(files=tuple(dict.fromkeys(path for path, _ in strong))[:10])
    yield say(
        "What its files hold cannot be shown here: compare its SHA-256 with whoever made it."
    )


# --- Images for U-Boot ---

IMAGE, TREE = b"\x27\x05\x19\x56", b"\xd0\x0d\xfe\xed"
_OLD = struct.Struct(">7I4B32s")
_MACHINES = {
    2: "ARM",
    3: "x86",
    5: "MIPS",
    7: "PowerPC",
    22: "ARM64",
    24: "x86_64",
    26: "RISC-V",
}
_LEAST_DIGEST_BYTES = 16
"""What is shorter is a checksum (CRC32), which anybody can make come out the same."""
_BEGIN, _END, _PROPERTY, _NOTHING, _LAST = 1, 2, 3, 4, 9
_MOST_TOKENS = 20_000
Node = Mapping[str, bytes]


def firmware(head: bytes, size: int) -> PayloadPreview | None:
    """Return what an image says of itself by its first bytes; None for others."""
    with suppress(*_DAMAGED):
        if head.startswith(IMAGE):
            return _old(head, size)
        if head.startswith(TREE):
            nodes: dict[str, Node] = {}
            twice = []
            for path, node in _nodes(head):
                if path in nodes:
                    twice.append(path)  # the first is used
                nodes.setdefault(path, node)
            return _tree(nodes, twice)
    return None


def _old(head: bytes, size: int) -> PayloadPreview:
    numbers = _OLD.unpack_from(head)
    _magic, checksum, made, length, _load, _start, data_sum, _system, machine = numbers[:9]
    name = numbers[-1].rstrip(b"\0").decode("utf-8", "backslashreplace")
    kind = _MACHINES.get(machine, "")
    rows = (
        (say("Name"), name),
        (say("Made at"), moment(made)),
        *filled((say("For machines"), kind)),
        (say("Size of the program"), say("{count} bytes").put(count=length)),
    )
    summary = say("{name} for {machine}") if kind else say("{name}")
    facts = (("name", name), ("machine", kind), ("content", f"{data_sum:08x}"))
    return PayloadPreview(
        say("U-Boot image of firmware"),
        summary.put(name=name, machine=kind) if name else None,
        (PreviewSection(say("About the image"), rows),),
        notes=(NOT_SHOWN,),
        traits=ComparableFacts("u-boot", facts),
        doubts=tuple(_faults(head, size, (checksum, length, data_sum))),
    )


def _faults(head: bytes, size: int, told: tuple[int, int, int]) -> Iterator[Sentence]:
    checksum, length, data_sum = told
    is_whole = len(head) == size == _OLD.size + length
    is_right = zlib.crc32(head[:4] + bytes(4) + head[8 : _OLD.size]) == checksum
    if size != _OLD.size + length:
        words = say("Its header tells of {told} bytes of program; {count} are there.")
        yield words.put(told=length, count=size - _OLD.size)
    elif not is_right or (is_whole and zlib.crc32(head[_OLD.size :]) != data_sum):
        yield say("Its own checksum is wrong: it is damaged, or was changed.")


def _nodes(data: bytes) -> Iterator[tuple[str, Node]]:
    """Yield the path of each node with its properties, the root's path being empty."""
    _magic, _size, at, strings = struct.unpack_from(">4I", data)
    path: list[str] = []
    open_nodes: list[dict[str, bytes]] = []
    for _ in range(_MOST_TOKENS):
        (token,) = struct.unpack_from(">I", data, at)
        at += 4
        if token == _BEGIN:
            end = data.index(b"\0", at)
            path.append(data[at:end].decode("utf-8", "backslashreplace"))
            open_nodes.append({})
            at = end + 1
        elif token == _END and path:
            yield "/".join(path[1:]), open_nodes.pop()
            path.pop()
        elif token == _PROPERTY and open_nodes:
            length, name = struct.unpack_from(">2I", data, at)
            at += 8
            if at + length > len(data):
                raise ValueError("cut off")
            start = strings + name
            title = data[start : data.index(b"\0", start)].decode("ascii", "backslashreplace")
            open_nodes[-1][title] = data[at : at + length]
            at += length
        elif token == _LAST:
            return
        elif token != _NOTHING:
            raise ValueError("no tree")
        at += -at % 4
    raise ValueError("too many nodes")


def _tree(nodes: Mapping[str, Node], twice: Sequence[str]) -> PayloadPreview | None:
    root, images = nodes.get("", {}), _below(nodes, "images")
    if not images:
        return None  # the description of a board, which is none of firmware
    title, default = _text(root, "description"), _text(nodes.get(_CHOICES, {}), "default")
    rows: list[tuple[Value, Value]] = [(say("Name"), title or "-")]
    if len(made := root.get("timestamp", b"")) == 4:  # noqa: PLR2004  a number of 32 bits
        rows.append((say("Made at"), moment(int.from_bytes(made, "big"))))
    columns = (say("Part"), say("What it is"), say("Kind"), say("For machines"), say("Digest"))
    sums = {name: _sum(nodes, name) for name in images}
    lines = tuple(
        (
            cut(name),
            _text(node, "description"),
            _text(node, "type"),
            _text(node, "arch"),
            sums[name].hex()[:16] if len(sums[name]) >= _LEAST_DIGEST_BYTES else "-",
        )
        for name, node in images.items()
    )
    words = say("{name} in {count} parts").put(name=title or "-", count=len(images))
    items = (Item(name, value.hex(), name) for name, value in sums.items())
    facts = (("name", title), ("default", default))
    notes, doubts = [], []
    if unsure := [name for name, value in sums.items() if len(value) < _LEAST_DIGEST_BYTES]:
        told = say("Parts without a digest, whose content anybody could exchange: {names}.")
        notes.append(told.put(names=tuple(unsure[:10])))
    choices = _below(nodes, _CHOICES)
    if default and default not in choices:
        told = say("It says that {name} starts by default, but has no such configuration.")
        doubts.append(told.put(name=default))
    return PayloadPreview(
        say("FIT image of firmware"),
        words,
        (
            *_choices(choices, default),
            *listed(say("Parts"), columns, lines),
            PreviewSection(say("About the image"), tuple(rows)),
        ),
        notes=(*notes, NOT_SHOWN),
        traits=ComparableFacts("fit", facts, compared(items), has_field_names=True),
        doubts=(*doubts, *fields_twice(twice)),
    )


_CHOICES = "configurations"
"""The node that says which parts can start together, and which do by default."""


def _below(nodes: Mapping[str, Node], parent: str) -> Mapping[str, Node]:
    """Return the nodes right below one, by their names."""
    start = f"{parent}/"
    return {
        path.removeprefix(start): node
        for path, node in nodes.items()
        if path.startswith(start) and path.count("/") == 1
    }


def _choices(choices: Mapping[str, Node], default: str) -> tuple[PreviewSection, ...]:
    """Return which configurations can start, the default one first."""
    kinds = ("firmware", "kernel", "fdt", "ramdisk", "loadables", "fpga", "script")
    lines = []
    for name in sorted(choices, key=lambda name: name != default):
        images = b"\0".join(choices[name].get(kind, b"") for kind in kinds).split(b"\0")
        parts = ", ".join(one.decode("utf-8", "backslashreplace") for one in images if one)
        when = say("by default") if name == default else say("when the device chooses it")
        lines.append((cut(name), when, cut(parts)))
    columns = (say("Configuration"), say("When it starts"), say("Its parts"))
    return listed(say("What starts"), columns, lines)


def _sum(nodes: Mapping[str, Node], image: str) -> bytes:
    """Return the longest digest or checksum that the tree has of an image, uncompared."""
    start = f"images/{image}/hash"
    values = (node.get("value", b"") for path, node in nodes.items() if path.startswith(start))
    return max(values, key=len, default=b"")


def _text(node: Node, name: str) -> str:
    return cut(node.get(name, b"").rstrip(b"\0").decode("utf-8", "backslashreplace"))
