# SPDX-License-Identifier: Apache-2.0
"""Tests for file access: error messages, overwrite protection and CSV escaping."""

import csv
import errno
import os
import random
from io import StringIO
from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError
from approver_gui.flows.user_files import (
    MAX_MEDIA,
    companion_file,
    drive_of,
    escape_cell,
    is_mounted,
    media,
    portable_file_name,
    read_file,
    require_free,
    spreadsheet,
    unreadable,
    write_file,
    write_private_file,
    writing,
)
from tests.flows.mounts import MOUNTINFO, USB_DRIVE
from tests.systems import has_mode

TOO_LONG = "name is too long|full path is too long"
MESSAGES = {
    errno.EACCES: "does not have permission",
    errno.EPERM: "does not have permission",
    errno.EROFS: "write-protected",
    errno.EIO: "reported an error or was removed",
    errno.ENODEV: "was removed",
    errno.ENOTDIR: "The operating system reported: Not a directory.",
}


@pytest.fixture
def path(tmp_path):
    return tmp_path / "file.json"


def refused(message: str):
    return pytest.raises(FileAccessError, match=message)


def fail(monkeypatch, name: str, number: int) -> None:
    def refuse(*_arguments, **_named):
        raise OSError(number, os.strerror(number))

    monkeypatch.setattr(os, name, refuse)


def test_read_file_returns_content_up_to_size_limit(path):
    path.write_bytes(b"content")
    assert read_file(path, 7) == b"content"
    with refused("the limit for this kind of file"):
        read_file(path, 6)


@pytest.mark.parametrize(
    ("number", "message"), [*MESSAGES.items(), (errno.EINVAL, "This is not a regular file.")]
)
def test_os_errors_on_read_are_explained(path, monkeypatch, number, message):
    path.write_bytes(b"content")
    fail(monkeypatch, "open", number)
    with refused(f"^Cannot read the file: .*({message})") as caught:
        read_file(path, 100)
    assert str(path) in str(caught.value.detail)
    assert isinstance(caught.value.__cause__, OSError)


@pytest.mark.linux_only("Windows has lists of who may do what, and no modes")
def test_permission_error_names_file_owner_and_fix(path, monkeypatch):
    path.write_bytes(b"content")
    owner = path.owner()
    fail(monkeypatch, "open", errno.EACCES)
    with refused(f"belongs to {owner}.* Ask {owner} to let others"):
        read_file(path, 100)
    if os.geteuid() == 0:  # only root can change a file's owner
        os.chown(path, 54_321, -1)
        with refused("belongs to 54321"):
            read_file(path, 100)
    fail(monkeypatch, "stat", errno.EACCES)
    with refused("in a folder that this account does not have perm"):
        read_file(path, 100)


@pytest.mark.parametrize(
    ("function", "number", "message"),
    [
        *(("open", *case) for case in MESSAGES.items()),
        *((name, errno.ENOSPC, "The drive is full.") for name in ("write", "fsync", "link")),
        ("open", errno.EINVAL, "This file name is not allowed"),
    ],
)
def test_os_errors_on_write_are_explained_and_leave_no_file(
    path, monkeypatch, function, number, message
):
    fail(monkeypatch, function, number)
    for write in (write_file, write_private_file):
        with refused(f"^Cannot write the file: .*({message})(?!.*Nothing was changed)"):
            write(path, b"content")
    assert list(path.parent.iterdir()) == []


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("f" * 256, TOO_LONG),
        ("no\0name", "This file name is not allowed"),
        ("missing/file.json", "folder does not exist"),
    ],
)
def test_invalid_file_names_are_explained(tmp_path, name, message):
    with refused(message):
        write_file(tmp_path / name, b"content")
    with refused("reported: OSError"), writing(tmp_path):
        raise OSError


@pytest.mark.parametrize(("write", "mode"), [(write_file, 0o644), (write_private_file, 0o600)])
@pytest.mark.not_under_wine("Wine 8 makes no symbolic links")
def test_new_file_has_requested_mode_and_never_overwrites(path, write, mode):
    before = os.umask(0o077)
    try:
        write(path, b"content")
    finally:
        os.umask(before)
    assert has_mode(path, mode)
    link = path.with_name("link.json")
    link.symlink_to(path.with_name("nowhere"))
    for taken in (path, link):
        with refused("will not be overwritten"):
            write(taken, b"new")
    assert path.read_bytes() == b"content"
    assert sorted(path.parent.iterdir()) == [path, link]


@pytest.mark.parametrize("changed", [b"conten!", b"contet"], ids=["another byte", "shorter"])
def test_write_detects_drive_that_corrupts_data(path, monkeypatch, changed):
    real = os.write
    monkeypatch.setattr(os, "write", lambda to, data: real(to, changed) and len(data))
    with refused(r"differs from what was written.*Do not give this drive to anyone"):
        write_file(path, b"content")


@pytest.mark.not_under_wine("Wine 8 makes no symbolic links")
def test_output_path_is_refused_if_it_already_exists_or_its_folder_is_missing(path):
    require_free(path)
    assert not path.exists()
    path.symlink_to(path.with_name("nowhere"))
    with refused("will not be overwritten"):
        require_free(path)
    with refused("folder does not exist"):
        require_free(path.with_name("missing") / "file.json")


@pytest.mark.parametrize("was_there", [True, False])
def test_companion_file_is_written_first_and_removed_on_failure(path, was_there):
    companion = path.with_name("beside.pem")
    if was_there:
        companion.write_bytes(b"key")
    with companion_file(companion, b"key"):
        assert companion.read_bytes() == b"key"
        write_file(path, b"content")
    if not was_there:
        companion.unlink()
    with refused(r"file\.json"), companion_file(companion, b"key"):
        write_file(path, b"content")
    assert companion.exists() == was_there


@pytest.mark.parametrize("existing", [b"kez", b"ke", b"key\n"])
def test_companion_file_with_different_content_blocks_both_writes(path, existing):
    companion = path.with_name("beside.pem")
    companion.write_bytes(existing)
    with refused(r"beside\.pem"), companion_file(companion, b"key"):
        write_file(path, b"content")
    assert companion.read_bytes() == existing
    assert not path.exists()


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("a:b?.pdf", "a_b_.pdf"),
        ("order. ", "order"),
        ("...", "payload"),
        ("CON", "_CON"),
        ("nul.txt", "_nul.txt"),
        ("com\xb9.tar.gz", "_com\xb9.tar.gz"),
        ("console.txt", "console.txt"),
        ("com10", "com10"),
    ],
)
def test_file_name_for_a_usb_drive_is_valid_on_every_operating_system(name, expected):
    assert portable_file_name(name) == expected


@pytest.mark.parametrize("name", ["token 12:30.json", "NUL.json"])
def test_names_that_are_invalid_on_windows_are_refused_there(tmp_path, name):
    with refused("file name is not allowed"), writing(tmp_path / name, is_windows=True):
        pytest.fail("the block must not run")
    with writing(tmp_path / name, is_windows=False):
        pass


def test_windows_protected_folder_is_not_reported_as_missing(tmp_path):
    for folder, message in (
        (tmp_path, "ransomware protection"),
        (tmp_path / "a", "does not exist"),
    ):
        with refused(message), writing(folder / "signed.json", is_windows=True):
            raise FileNotFoundError(errno.ENOENT, "", str(folder / "signed.json"))


def test_overlong_path_is_not_reported_as_missing_file():
    path = "folder/" * 1000
    error = unreadable(Path(path), FileNotFoundError(errno.ENOENT, "", path))
    assert "This system allows at most " in str(error)


@pytest.mark.linux_only("Linux lists what is mounted in a file")
def test_usb_drive_of_file_is_identified_from_mount_table(tmp_path):
    mounts = tmp_path / "mountinfo"
    assert drive_of(USB_DRIVE.place / "x", mounts) is None  # there is no mount table
    mounts.write_text(MOUNTINFO)
    assert drive_of(USB_DRIVE.place / "today/token.signed.json", mounts) == USB_DRIVE
    for other in ("/media/ann/other/x", "/srv/data/x", "/home/ann/x"):
        assert drive_of(Path(other), mounts) is None
    assert is_mounted(USB_DRIVE, mounts)
    mounts.write_text(MOUNTINFO.replace("8:17", "8:49"))
    assert not is_mounted(USB_DRIVE, mounts)


def test_windows_removable_drive_counts_as_mounted_until_it_is_removed_or_replaced(tmp_path):
    drives = [(tmp_path / "E", "KINGSTON (E:)", "1234abcd")]
    nothing, file = tmp_path / "none", tmp_path / "E" / "token.signed.json"
    drive = drive_of(file, nothing, lambda: drives)
    assert drive
    assert drive.name == "KINGSTON (E:)"
    assert drive_of(tmp_path / "C" / "token.json", nothing, lambda: drives) is None
    assert is_mounted(drive, nothing, lambda: drives)
    drives[0] = (*drives[0][:2], "5678abcd")
    assert not is_mounted(drive, nothing, lambda: drives)
    assert media((), drives=lambda: drives) == (tmp_path / "E",)


def test_drives_are_found_directly_under_root_or_in_user_folder(tmp_path):
    direct, inner = tmp_path / "mnt" / "CARD", tmp_path / "media" / "user1" / "STICK1"
    for path in (direct, inner, tmp_path / "media" / "user1" / "no medium"):
        path.mkdir(parents=True)
    (tmp_path / "mnt" / "file").write_bytes(b"")
    (tmp_path / "mnt" / "link").symlink_to(inner, target_is_directory=True)
    (closed := tmp_path / "media" / "user2").mkdir(mode=0)
    roots = (tmp_path / "media", tmp_path / "mnt", tmp_path / "not there")
    assert media(roots, (direct, inner).__contains__, tuple) == (direct, inner)
    closed.chmod(0o700)
    for number in range(MAX_MEDIA + 5):
        (closed / f"{number:02}").mkdir()
    assert len(media((closed,), lambda _path: True, tuple)) == MAX_MEDIA


FORMULAS = (
    '=HYPERLINK("http://x","y")',
    "+1+1",
    "-2+3",
    "@SUM(1)",
    "\t1",
    "\r1",
    "\n1",
    '"=1"',
)
MORE_FORMULAS = (" =1", "\uff1d1", "'=1", "|calc", "%0A")
VALUES = ("007", "1234567890123456789", "1e5", "3-4", "12:30", "1/2", ".5", "5 %", "$3", "(3)")
DATES = ("MAR1", "sep-2", "1 May 2026", "12. M\u00e4rz", "2026-12-18", "Dezember 3", "TRUE")
TEXTS = (
    *("payments-0001", "0x220d", "user1", "2 of 3 to use", "Marcus", "marketing 3 a", ""),
    *("marketing 3", "March", "Jana", "Dec\u00e1n 7b", "\u00e4 \u20ac \u6f22"),
)


def test_escape_cell_marks_formulas_numbers_and_dates_as_text():
    for text in (*FORMULAS, *MORE_FORMULAS, *VALUES, *DATES, "falsch"):
        assert escape_cell(text) == f"'{text}"
    for text in TEXTS:
        assert escape_cell(text) == text
    assert escape_cell("\n=1") == "'\n'=1"
    assert escape_cell("a;=1+1\t@b, -c; d") == "a;'=1+1\t'@b, '-c; d"


@pytest.mark.parametrize("separator", [",", ";", "\t"], ids=["comma", "semicolon", "tab"])
def test_spreadsheet_cells_survive_round_trip(separator):
    chance = random.Random(14)
    letters = "=+-@'\"\t\r\n,; ab19.:\u00e4\u202e\u0000\\"
    rows = [["".join(chance.choices(letters, k=at % 8)) for at in range(9)] for _ in range(20)]
    data = spreadsheet(("a", "b", "c"), rows, separator)
    assert data.startswith(b"\xef\xbb\xbfa" + separator.encode())
    reader = csv.reader(StringIO(data.decode("utf-8-sig"), newline=""), delimiter=separator)
    again = [[cell.replace("'", "") for cell in row] for row in reader]
    assert again[1:] == [[cell.replace("'", "") for cell in row] for row in rows]
    for other in ",;\t":
        for row in csv.reader(StringIO(data.decode("utf-8-sig"), newline=""), delimiter=other):
            assert not any(cell.lstrip().startswith(tuple("=+-@")) for cell in row)
    assert b"\\udc80" in spreadsheet(("a",), [["\udc80"]])  # a lone surrogate


@pytest.mark.parametrize("separator", [",", ";", "\t"], ids=["comma", "semicolon", "tab"])
def test_spreadsheet_escapes_formulas_after_any_separator_in_titles_and_cells(separator):
    texts = ("a;=1+1", "a,=1+1", "a\t=1+1", 'a;"=1+1"', "=1+1")
    data = spreadsheet(texts, [texts], separator)
    assert data.count(b"'=1+1") == data.count(b"=") == 10
