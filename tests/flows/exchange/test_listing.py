# SPDX-License-Identifier: Apache-2.0
"""Tests for the one listing of the folders through which files are exchanged."""

import errno
import os

import pytest

from approver_gui.flows.exchange.listing import list_folder


def names(entries):
    return sorted(entry.name for entry in entries)


def test_hidden_and_temporary_files_are_separated_and_macos_metadata_is_omitted(tmp_path):
    ignored = [".a.json.icloud", "a.json.PART", "a.json.crdownload", "~$a.json"]
    for name in ("a.json", "b.csv", "._a.json", *ignored):
        (tmp_path / name).touch()
    (tmp_path / "inner").mkdir()
    listing = list_folder(tmp_path)
    assert listing.paths() == [tmp_path / "a.json", tmp_path / "b.csv"]
    assert (names(listing.ignored), names(listing.folders)) == (ignored, ["inner"])


@pytest.mark.linux_only("creating links and pipes needs privileges on Windows")
@pytest.mark.usefixtures("fifo_timeout")
def test_links_are_followed_only_on_request_and_pipes_are_omitted(tmp_path):
    (tmp_path / "a.json").touch()
    (tmp_path / "b.json").symlink_to("a.json")
    (tmp_path / "broken.json").symlink_to("missing")
    (tmp_path / "key-usage-pay-0123abcd").symlink_to(".")
    os.mkfifo(tmp_path / "pipe.json")
    listing = list_folder(tmp_path)
    assert (names(listing.paths()), listing.operation_folders()) == (["a.json"], [])
    assert names(listing.links) == ["b.json", "broken.json", "key-usage-pay-0123abcd"]
    assert names(listing.paths(with_links=True)) == ["a.json", "b.json"]


def test_operation_folders_are_listed_newest_first(tmp_path):
    for seconds, name in enumerate(("user-b-0000000b", "other", "key-usage-a-0000000a"), 1):
        (tmp_path / name).mkdir()
        os.utime(tmp_path / name, (seconds * 10, seconds * 10))
    folders = [folder.name for folder, _time in list_folder(tmp_path).operation_folders()]
    assert folders == ["key-usage-a-0000000a", "user-b-0000000b"]


@pytest.mark.parametrize(("most", "is_crowded"), [(2, True), (3, False)])
def test_listing_reports_that_it_reached_its_limit(tmp_path, most, is_crowded):
    for name in "abc":
        (tmp_path / name).touch()
    listing = list_folder(tmp_path, most)
    assert (len(listing.files), listing.is_crowded) == (most, is_crowded)


def test_missing_folder_is_reported_without_an_exception(tmp_path):
    missing, invalid = list_folder(tmp_path / "missing"), list_folder(tmp_path / "null\0")
    assert (missing.folder, missing.error.errno) == (tmp_path / "missing", errno.ENOENT)
    assert (invalid.folder, "null" in str(invalid.error)) == (tmp_path / "null\0", True)
    assert (missing.is_empty, missing.is_crowded, missing.paths()) == (True, False, [])
    assert missing.folders == missing.ignored == []


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        *((f"a.{it}", "ignored") for it in ("tmp", "temp", "partial", "swp", "json~")),
        *((".a", "ignored"), ("X", "files"), ("template", "files"), ("a.tmp/", "folders")),
    ],
)
def test_entry_is_listed_under_one_kind(tmp_path, name, kind):
    path = tmp_path / name
    path.mkdir() if name.endswith("/") else path.touch()
    listing = list_folder(tmp_path)
    for other in ("files", "folders", "links", "ignored"):
        assert names(getattr(listing, other)) == [path.name] * (other == kind)
    assert (listing.is_empty, listing.error) == (False, None)


def test_crowded_listing_has_the_entries_that_were_examined(tmp_path):
    for name in "ab":
        (tmp_path / name).mkdir()
        (tmp_path / f".{name}").touch()
    listing = list_folder(tmp_path, 3)
    assert (listing.folder, listing.files, listing.links) == (tmp_path, [], [])
    assert sorted((len(listing.folders), len(listing.ignored))) == [1, 2]


def test_operation_folder_that_was_removed_after_listing_raises_no_error(tmp_path):
    retained, removed = tmp_path / "user-a-0000000a", tmp_path / "user-b-0000000b"
    for folder in (retained, removed):
        folder.mkdir()
    os.utime(retained, (10, 20))
    listing = list_folder(tmp_path)
    removed.rmdir()
    # Windows reads the times while it lists the folder.
    assert listing.operation_folders()[-1] == (retained, 20 * 10**9)
