# SPDX-License-Identifier: Apache-2.0
"""Tests for a backup's encryption, size limits, file names and errors."""

import io
import json
import zipfile
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest

from approver_gui.errors import FileAccessError, WrongPassphraseError
from approver_gui.flows.backup import archive, contents
from approver_gui.flows.backup.archive import RecordsBackup, open_backup, packed
from approver_gui.flows.backup.contents import JOURNAL, invalid_name, local_files, path_of
from approver_gui.keys import records_cipher
from approver_gui.settings import AppFolders
from tests.flows.backup.homes import (
    CODE,
    OTHER_CODE,
    error_of,
    read_independently,
    write_independently,
)

KIB, MIB, GIB = 2**10, 2**20, 2**30
MADE_AT = datetime(2026, 1, 2, 3, 4, 5, tzinfo=UTC)
BACKUP = RecordsBackup(Path("file"), MADE_AT, "0a" * 32, False, 0)
MANIFEST = {"made_at": "2026-01-02T03:04:05Z", "last_seal": "0a" * 32, "holds": False}
KEY = records_cipher.key_of(CODE)
TOO_LARGE = "The records exceed the size limits of a backup."


@pytest.fixture
def file(tmp_path):
    return tmp_path / "file"


def unusable(file, why="The backup is damaged or incomplete."):
    hint = "Use another backup or another drive. Nothing was changed."
    return f"Cannot use this backup: {file}: {why} {hint}"


def encrypted(file, chunks):
    file.write_bytes(b"".join(records_cipher.encrypt(KEY, chunks)))
    return file


# --- Encryption and packing ---


@pytest.mark.parametrize("size", [1, 15, 16, 17, 200])
def test_content_is_decrypted_from_chunks_of_any_size(size):
    content = bytes(range(100))
    data = b"".join(records_cipher.encrypt(KEY, [content[:7], content[7:]]))
    chunks = [data[:63], *(data[at : at + size] for at in range(63, len(data), size))]
    assert len(data) == 63 + 100 + 16
    assert b"".join(records_cipher.decrypt(KEY, iter(chunks))) == content


def test_each_file_has_its_own_salt_and_an_empty_one_is_damaged():
    first, second = (next(records_cipher.encrypt(KEY, [])) for _ in range(2))
    assert (first[:31] == second[:31], first[31:] == second[31:]) == (True, False)
    with pytest.raises(ValueError):  # noqa: PT011
        list(records_cipher.decrypt(KEY, iter([])))


def test_packed_backup_is_compressed_and_is_opened_with_its_description(file):
    encrypted(file, packed(BACKUP, [(JOURNAL, [b"a" * 500, b"b"]), ("data/a", [])]))
    members = read_independently(file)
    assert json.loads(members.read("manifest.json")) == MANIFEST
    assert {member.compress_type for member in members.infolist()} == {zipfile.ZIP_DEFLATED}
    # The size is not known in advance, so the local header has a ZIP64 field (APPNOTE 4.5.3).
    members.fp.seek(members.getinfo(JOURNAL).header_offset + 30 + len(JOURNAL))
    assert members.fp.read(4) == bytes.fromhex("0100 1000")
    opened = open_backup(file, CODE)
    assert opened.backup == RecordsBackup(file, MADE_AT, "0a" * 32, False, 2, ())
    assert (opened.names, opened.key, opened.backup.not_included) == (
        (JOURNAL, "data/a"),
        KEY,
        (),
    )
    assert list(opened.chunks(JOURNAL)) == [b"a" * 500 + b"b"]
    assert repr(opened) == f"OpenedBackup(backup={opened.backup!r})"


def test_large_file_is_packed_and_read_in_chunks_of_256_kib(file, dice):
    data = dice.randbytes(330 * KIB)
    source = iter([data, b"end"])
    chunks = packed(BACKUP, [(JOURNAL, source)])
    first = next(chunks)
    assert (len(first), list(source)) == (256 * KIB, [b"end"])
    opened = open_backup(encrypted(file, [first, *chunks]), CODE)
    assert list(opened.chunks(JOURNAL)) == [data[: 256 * KIB], data[256 * KIB :]]


def test_pipe_hands_over_its_last_byte():
    pipe = archive._Pipe()
    assert (pipe.write(b"a"), list(pipe.take(2)), list(pipe.take(1))) == (1, [], [b"a"])
    assert (pipe.write(b"bc"), pipe.size) == (2, 3)


def test_records_that_could_not_be_restored_are_not_packed():
    assert error_of(FileAccessError, list, packed(BACKUP, [("data/keys/a", [])])) == (
        "Cannot back up the records: A backup cannot contain a file named data/keys/a. Move"
        " files that are not records out of the data and state folders."
    )


@pytest.mark.parametrize(
    ("size", "unpacked", "count", "is_allowed"),
    [
        (2 * GIB, 4 * GIB, 1_000_000, True),
        (2 * GIB + 1, 0, 2, False),
        (2 * GIB, 4 * GIB + 1, 2, False),
        (1, 0, 1_000_001, False),
        (1, 256 * MIB, 2, True),
        (1, 256 * MIB + 1, 2, False),
        (10 * MIB, 500 * MIB, 2, True),
        (10 * MIB, 500 * MIB + 1, 2, False),
    ],
)
def test_size_limits(size, unpacked, count, is_allowed):
    class Members(list):
        def __len__(self):
            return count

    sizes = {"manifest.json": 1, JOURNAL: unpacked - 1}
    members = Members(SimpleNamespace(orig_filename=n, file_size=s) for n, s in sizes.items())
    fault = archive._fault(SimpleNamespace(infolist=lambda: members), size)
    assert str(fault) == ("None" if is_allowed else TOO_LARGE)


# --- Files that cannot be used ---


def test_missing_empty_or_foreign_file_is_not_a_backup(file):
    assert archive.is_records_backup(file) is False
    file.touch()
    assert (archive.header_of(file), archive.is_records_backup(file)) == (b"", False)
    assert error_of(FileAccessError, open_backup, file, CODE) == (
        f"This is not a backup of records: {file} has another format. Choose a file named like"
        " records-TIME-SEAL.backup. Keys have other backups."
    )


def test_wrong_code_and_damage_are_reported_with_the_path(file):
    data = write_independently(file, [(JOURNAL, b"")]).read_bytes()
    assert archive.header_of(file) == data[:63]
    assert error_of(WrongPassphraseError, open_backup, file, OTHER_CODE) == (
        f"The recovery code belongs to another backup: {file} was encrypted with a different"
        " code. Enter the code that these records were backed up with."
    )
    for size, code in ((62, OTHER_CODE), (63, CODE), (-1, CODE)):
        file.write_bytes(data[:size])
        assert error_of(FileAccessError, open_backup, file, code) == unusable(file)


@pytest.mark.parametrize(
    ("manifest", "method"),
    [
        (json.dumps(MANIFEST), zipfile.ZIP_BZIP2),
        (" " * 256 * KIB + json.dumps(MANIFEST), zipfile.ZIP_STORED),
        (json.dumps({**MANIFEST, "last_seal": "../a"}), zipfile.ZIP_STORED),
        (json.dumps({**MANIFEST, "made_at": "2026-01-02T03:04:05"}), zipfile.ZIP_STORED),
        ("[]", zipfile.ZIP_STORED),
    ],
    ids=["method", "size", "seal", "time", "type"],
)
def test_invalid_manifest_or_compression_method_is_damage(file, manifest, method):
    with zipfile.ZipFile(content := io.BytesIO(), "w", method) as members:
        members.writestr("manifest.json", manifest)
        members.writestr(JOURNAL, b"")
    encrypted(file, [content.getvalue()])
    assert error_of(FileAccessError, open_backup, file, CODE) == unusable(file)


def test_invalid_name_is_reported_with_the_path(file):
    write_independently(file, [(JOURNAL, b""), ("../a", b"")])
    why = "A backup cannot contain a file named ../a."
    assert error_of(FileAccessError, open_backup, file, CODE) == unusable(file, why)


# --- Names ---

ESCAPED = {
    "a:b?": "a\uf03ab\uf03f",
    '<>"\\|*': "\uf03c\uf03e\uf022\uf05c\uf07c\uf02a",
    "\x01\x1f": "\uf001\uf01f",
    "\udc80\udcff": "\uf080\uf0ff",
    "A~1~b": "A\uf07e1~b",
    "con.json": "\uf000con.json",
    "dot.": "dot.\uf000",
    "space ": "space \uf000",
    "caf\xe9 X": "caf\xe9 X",
}


@pytest.mark.parametrize(("original", "escaped"), ESCAPED.items(), ids=ascii)
def test_name_is_escaped_as_in_cygwin(original, escaped):
    assert (contents._portable(original), contents._original(escaped)) == (escaped, original)
    assert invalid_name([f"data/{escaped}"]) is None


def test_escapes_never_become_separators_or_dots():
    assert contents._original("\uf02e\uf02f\uf100\uf058") == "\uf02e\uf02f\uf100X"


@pytest.mark.long
@pytest.mark.parametrize(
    "name",
    [
        *("state/journal.jsonl.new", "state/journal.jsonl.decisions", "data/setups/a.db-shm"),
        *("data/\uf000/a", "data/.\uf000/a", "data/..\uf000", "config/a", "state"),
        *("data/" + "\xe4" * 128, "data/" + "\uf0ff" * 256, "data" + "/a" * 510 + "a"),
    ],
    ids=lambda name: ascii(name)[:40],
)
def test_invalid_name_is_found_after_valid_ones(name):
    valid = ["data/" + "a" * 255, "data/" + "\uf0ff" * 255, "state" + "/a" * 509 + "a"]
    valid += ["data/b/a", "data/b/c", "data/B\uf000/a"]
    assert (invalid_name(valid), invalid_name([*valid, name])) == (None, name)


@pytest.mark.parametrize("other", ["data/a/b", "data/a/b/c", "data/A/c", "data/a/keys/../b"])
def test_conflict_inside_a_known_folder_is_found(other):
    assert invalid_name(["data/a/b", other]) == other


def test_each_name_belongs_to_its_own_folder():
    places = AppFolders(Path("c"), Path("d"), Path("s"))
    paths = [path_of(f"{root}/a/b", places) for root in ("config", "data", "state")]
    assert paths == [Path("c/a/b"), Path("d/a/b"), Path("s/a/b")]


@pytest.mark.linux_only("Windows ignores case, and links need a privilege")
def test_lower_case_keeps_its_name_and_links_are_not_followed(new):
    new.write("data/ab", "data/aB", "data/AB", "data/keys/a", "data/a/b")
    (new.places.data / "link").symlink_to("a")
    assert {name: entry.name for name, entry in local_files(new.places)} == {
        "data/ab": "ab",
        "data/aB\uf000": "aB",
        "data/AB\uf000\uf000": "AB",
        "data/a/b": "b",
        "data/link": "link",
    }
