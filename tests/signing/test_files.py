# SPDX-License-Identifier: Apache-2.0
"""Tests for size-limited reads and atomic writes."""

import errno
import os
import stat
from itertools import count
from pathlib import Path
from unicodedata import normalize

import pytest

from approver_gui.signing.files import HANDED_ON, give_name, read_limited, write_atomically
from tests.kill_points import STEPS

OLD, NEW = b"old" * 1000, b"new" * 5000
NO_HARD_LINKS = [errno.EPERM, errno.ENOTSUP, errno.EMLINK, errno.ENOSYS]


def names_in(folder: Path) -> list[str]:
    return sorted(path.name for path in folder.iterdir())


def without_hard_links(monkeypatch: pytest.MonkeyPatch, number: int) -> None:
    def link(*_arguments, **_named):
        raise OSError(number, os.strerror(number))

    monkeypatch.setattr(os, "link", link)


def test_read_limited_reads_file_up_to_the_limit(tmp_path):
    for size in (0, 1, 9, 10):
        (tmp_path / "token").write_bytes(b"x" * size)
        assert read_limited(tmp_path / "token", 10) == b"x" * size


def test_read_limited_rejects_oversized_or_invalid_path_and_names_it(tmp_path):
    (tmp_path / "token").write_bytes(b"x" * 11)
    for path, number in (
        (tmp_path / "token", errno.EFBIG),
        (tmp_path, errno.EISDIR),
        (tmp_path / "none", errno.ENOENT),
        (tmp_path / "a\0b", errno.EINVAL),
    ):
        with pytest.raises(OSError, match=r".") as caught:
            read_limited(path, 10)
        assert (caught.value.errno, caught.value.filename) == (number, str(path))
        assert caught.value.strerror == os.strerror(number)


@pytest.mark.linux_only("needs /proc, /dev and POSIX file names")
@pytest.mark.parametrize(
    ("path", "number"),
    [
        ("/proc/self/status", errno.EFBIG),  # It reports a size of zero.
        ("/dev/zero", errno.EINVAL),
        ("half \ud800", errno.EINVAL),
    ],
)
def test_read_limited_rejects_special_files_and_unencodable_names(path, number):
    with pytest.raises(OSError, match=r".") as caught:
        read_limited(Path(path), 10)
    assert (caught.value.errno, caught.value.filename) == (number, path)


def test_read_limited_finds_file_name_in_either_unicode_normal_form(tmp_path):
    for form, other in (("NFD", "NFC"), ("NFC", "NFD")):
        name = "Pr\u00fcfung f\u00fcr J\u00f6rg.json" + form
        (tmp_path / normalize(form, name)).write_text(form)
        assert read_limited(tmp_path / normalize(other, name), 9) == form.encode()


@pytest.mark.usefixtures("fifo_timeout")
@pytest.mark.linux_only("needs mkfifo")
def test_read_limited_does_not_block_on_named_pipe(tmp_path):
    os.mkfifo(tmp_path / "pipe")
    with pytest.raises(OSError, match="pipe") as caught:
        read_limited(tmp_path / "pipe", 10)
    assert caught.value.errno == errno.EINVAL


@pytest.mark.linux_only("needs /proc")
def test_read_limited_does_not_leak_file_descriptors(tmp_path):
    before = len(os.listdir("/proc/self/fd"))  # noqa: PTH208
    for path in (tmp_path, tmp_path / "none", Path("/dev/zero"), Path("/proc/self/status")):
        with pytest.raises(OSError, match=r"."):
            read_limited(path, 1)
    assert len(os.listdir("/proc/self/fd")) == before  # noqa: PTH208


@pytest.mark.linux_only("Windows uses ACLs instead of file modes")
def test_atomic_write_creates_private_file_and_leaves_no_temporary_file(tmp_path):
    path = tmp_path / "signed.json"
    write_atomically(path, NEW, replace=False)
    assert path.read_bytes() == NEW
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert names_in(tmp_path) == ["signed.json"]


@pytest.fixture
def strict_umask():
    """Set the same restrictive umask as the application."""
    before = os.umask(0o077)
    yield
    os.umask(before)


@pytest.mark.usefixtures("strict_umask")
@pytest.mark.linux_only("Windows uses ACLs instead of file modes")
def test_shared_file_is_world_readable_regardless_of_umask(tmp_path):
    write_atomically(tmp_path / "public.pem", NEW, replace=False, mode=HANDED_ON)
    assert stat.S_IMODE((tmp_path / "public.pem").stat().st_mode) == 0o644


@pytest.mark.linux_only("Windows uses ACLs instead of file modes")
def test_atomic_write_succeeds_on_file_system_without_permissions(tmp_path, monkeypatch):
    def refuse(_descriptor, _mode):
        raise PermissionError(errno.EPERM, "Operation not permitted")

    monkeypatch.setattr(os, "fchmod", refuse)
    write_atomically(tmp_path / "public.pem", NEW, replace=False, mode=HANDED_ON)
    assert names_in(tmp_path) == ["public.pem"]


def test_existing_file_is_overwritten_only_if_replace_is_set(tmp_path):
    path = tmp_path / "signed.json"
    path.write_bytes(OLD)
    with pytest.raises(FileExistsError) as caught:
        write_atomically(path, NEW, replace=False)
    assert caught.value.filename == str(path)
    assert path.read_bytes() == OLD
    write_atomically(path, NEW, replace=True)
    assert path.read_bytes() == NEW
    assert names_in(tmp_path) == ["signed.json"]


@pytest.mark.parametrize("step", ["fsync", "link"])
def test_file_created_during_atomic_write_is_not_overwritten(tmp_path, monkeypatch, step):
    path = tmp_path / "signed.json"

    def appears(*_arguments, **_named):
        path.write_bytes(OLD)
        if step == "link":
            raise PermissionError(errno.EPERM, "no hard links here")

    monkeypatch.setattr(os, step, appears)
    with pytest.raises(FileExistsError):
        write_atomically(path, NEW, replace=False)
    assert path.read_bytes() == OLD
    assert names_in(tmp_path) == ["signed.json"]


def test_atomic_write_succeeds_on_file_system_without_hard_links(tmp_path, monkeypatch):
    for number in NO_HARD_LINKS:
        without_hard_links(monkeypatch, number)
        write_atomically(tmp_path / str(number), NEW, replace=False)
        assert (tmp_path / str(number)).read_bytes() == NEW
    assert len(names_in(tmp_path)) == len(NO_HARD_LINKS)


@pytest.mark.not_under_wine("Wine 8 cannot create symbolic links")
def test_atomic_write_never_follows_symbolic_link(tmp_path):
    victim, link = tmp_path / "victim", tmp_path / "signed.json"
    victim.write_bytes(OLD)
    link.symlink_to(victim)
    with pytest.raises(FileExistsError):
        write_atomically(link, NEW, replace=False)
    write_atomically(link, NEW, replace=True)
    assert not link.is_symlink()
    assert victim.read_bytes() == OLD


def test_atomic_write_continues_after_a_partial_write(tmp_path, monkeypatch):
    real = os.write
    monkeypatch.setattr(os, "write", lambda descriptor, data: real(descriptor, data[:7]))
    write_atomically(tmp_path / "signed.json", NEW, replace=False)
    assert (tmp_path / "signed.json").read_bytes() == NEW


def test_atomic_write_never_reuses_existing_temporary_file(tmp_path, monkeypatch):
    monkeypatch.setattr(os, "urandom", bytes)
    (tmp_path / f".approver-gui-{bytes(8).hex()}.part").write_bytes(OLD)
    with pytest.raises(FileExistsError):
        write_atomically(tmp_path / "signed.json", NEW, replace=False)
    assert not (tmp_path / "signed.json").exists()


def test_atomic_write_handles_a_long_file_name_and_a_missing_folder(tmp_path):
    write_atomically(tmp_path / ("n" * 255), NEW, replace=False)
    assert (tmp_path / ("n" * 255)).read_bytes() == NEW
    path = tmp_path / "gone" / "signed.json"
    with pytest.raises(FileNotFoundError) as caught:
        write_atomically(path, NEW, replace=True)
    assert caught.value.filename == str(path)


@pytest.mark.parametrize("links", [True, False])
@pytest.mark.parametrize("replace", [True, False])
@pytest.mark.parametrize("number", [errno.ENOSPC, errno.EIO, errno.EROFS])
def test_write_failure_at_any_step_leaves_target_unchanged(tmp_path, number, replace, links):
    path = tmp_path / "signed.json"
    for failing in count(1):
        steps = count(1)
        path.unlink(missing_ok=True)
        if replace:
            path.write_bytes(OLD)
        with pytest.MonkeyPatch.context() as patch:
            if not links:
                without_hard_links(patch, errno.EPERM)
            for name in set(STEPS) - {"unlink", *(() if links else ("link",))}:
                patch.setattr(os, name, _failing_at(getattr(os, name), failing, steps, number))
            failure = _failure_of_writing(path, replace=replace)
        if not failure:
            break
        assert (failure.errno, failure.filename) == (number, str(path))
        folder_synced_last = replace and path.read_bytes() == NEW
        if not folder_synced_last:
            assert (path.read_bytes() if path.exists() else None) == (OLD if replace else None)
        assert names_in(tmp_path) == (["signed.json"] if replace else [])
    assert failing > 5
    assert path.read_bytes() == NEW


def _failure_of_writing(path, *, replace):
    try:
        write_atomically(path, NEW, replace=replace)
    except OSError as error:
        return error
    return None


def _failing_at(real, failing, steps, number):
    def step(*arguments, **named):
        if next(steps) == failing:
            raise OSError(number, os.strerror(number))
        return real(*arguments, **named)

    return step


def test_atomic_write_succeeds_if_folder_cannot_be_synced(tmp_path, monkeypatch):
    real = os.fsync

    def fsync(descriptor):
        if stat.S_ISDIR(os.fstat(descriptor).st_mode):
            raise OSError(errno.EINVAL, "not here")
        real(descriptor)

    monkeypatch.setattr(os, "fsync", fsync)
    write_atomically(tmp_path / "signed.json", NEW, replace=False)
    assert (tmp_path / "signed.json").read_bytes() == NEW


@pytest.mark.linux_only("Windows cannot sync folders")
def test_atomic_write_succeeds_in_write_only_folder(tmp_path, monkeypatch):
    real = os.open

    def open_(path, flags, *arguments, **named):
        if flags & os.O_DIRECTORY:
            raise PermissionError(errno.EACCES, "not to be listed")
        return real(path, flags, *arguments, **named)

    monkeypatch.setattr(os, "open", open_)
    write_atomically(tmp_path / "signed.json", NEW, replace=False)
    assert (tmp_path / "signed.json").read_bytes() == NEW


def test_atomic_write_joins_the_pieces_of_an_iterable(tmp_path):
    write_atomically(tmp_path / "file", iter([OLD, b"", NEW]), replace=False)
    assert (tmp_path / "file").read_bytes() == OLD + NEW


@pytest.mark.parametrize(("keep", "names"), [(True, ["new", "old"]), (False, ["new"])])
def test_give_name_keeps_the_old_name_only_on_request(tmp_path, keep, names):
    (tmp_path / "old").write_bytes(OLD)
    give_name(tmp_path / "old", tmp_path / "new", keep=keep)
    assert (names_in(tmp_path), (tmp_path / "new").read_bytes()) == (names, OLD)
