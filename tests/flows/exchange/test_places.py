# SPDX-License-Identifier: Apache-2.0
"""Tests for an operation's destinations and the places in which a reply can be."""

import re
from pathlib import Path

import pytest

from approver_gui.flows.exchange.places import (
    Destination,
    ReplyPlaces,
    destination_facts,
    destination_id,
    folders_named,
    is_available,
    mark_destination,
    reply_places,
)
from approver_gui.flows.exchange.watched_folder import FolderContent
from tests.builders import NOW

A, B, C = "0000000a", "0000000b", "0000000c"
PAY, RENT, TAX = f"key-usage-pay-{A}", f"key-usage-rent-{B}", f"key-usage-tax-{C}"


def make(*folders):
    for folder in folders:
        folder.mkdir(parents=True)
    return folders


def copied(*folders, key="", **fields):
    return Destination(key, folders, NOW, **fields)


@pytest.mark.parametrize(
    ("last", "is_operation_folder"), [(Path("drive", PAY), True), (Path("drive"), False)]
)
def test_destination_is_described_by_its_latest_path(last, is_operation_folder):
    earlier = Path("old") if is_operation_folder else Path("old", PAY)
    destination = copied(earlier, earlier, last)
    assert destination.tokens == destination.receipts == frozenset()
    assert destination.root == Path("drive")
    assert destination.is_operation_folder is is_operation_folder
    assert destination.needs_receipt("c1") is is_operation_folder


@pytest.mark.parametrize(
    ("fields", "is_due"),
    [
        ({"receipts": {"c2"}}, True),
        ({"receipts": {"c1"}}, False),
        ({"is_dismissed": True}, False),
    ],
)
def test_receipt_is_due_until_it_is_saved_or_its_destination_is_dismissed(fields, is_due):
    assert copied(Path(PAY), **fields).needs_receipt("c1") is is_due


def test_each_marked_folder_has_its_own_id(tmp_path):
    ids = set()
    for folder in make(tmp_path / PAY, tmp_path / RENT):
        assert (destination_id(folder), destination_facts(folder)) == ("", {})
        mark_destination(folder)
        assert [path.name for path in folder.iterdir()] == [".destination"]
        ids.add(marker := (folder / ".destination").read_text())
        assert re.fullmatch("[0-9a-f]{16}", marker)
        assert destination_id(folder) == marker
        assert destination_facts(folder) == {"destination": marker}
    assert len(ids) == 2


@pytest.mark.parametrize("marker", [b"", b"0" * 17, b"ABCD", b"abcd\n", b"\xff"])
def test_invalid_marker_is_ignored(tmp_path, marker):
    (folder,) = make(tmp_path / PAY)
    (folder / ".destination").write_bytes(marker)
    assert destination_id(folder) == ""


def test_flat_folder_is_identified_by_its_path(tmp_path):
    mark_destination(tmp_path)
    assert (destination_id(tmp_path), destination_facts(tmp_path)) == (str(tmp_path), {})


@pytest.mark.parametrize(
    ("names", "expected"),
    [([], False), (["a"], True), ([".hidden"], True), (["._a"], False), (["._a", "._b"], True)],
)
def test_empty_mount_point_is_not_available(tmp_path, names, expected):
    (drive,) = make(tmp_path / "drive")
    for name in names:
        (drive / name).touch()
    assert is_available(drive, [tmp_path]) is expected
    assert (is_available(drive), is_available(drive / "missing")) == (True, False)


def test_replies_are_looked_for_in_watched_folders_destinations_and_drives(tmp_path):
    watched, used, drive = (tmp_path / name for name in ("watched", "used", "drive"))
    pay, batch, _tax, inner = make(used / PAY, drive / RENT, watched / TAX, drive / RENT / RENT)
    (pay / ".destination").write_text("0a")
    destinations = {
        A: [copied(tmp_path / "removed" / PAY, pay), copied(Path(PAY))],
        "0000000d": [copied(used / RENT)],  # A batch's folder has the ID of its first file.
        "0000000e": [copied(used)],
    }
    places = reply_places(destinations, [watched], [drive])
    assert places == ReplyPlaces(
        (watched, used, drive),
        {A: (pay,), "0000000d": (batch, inner)},
        {watched: str(watched), used: str(used), drive: str(drive), pay: "0a", batch: ""},
    )
    assert places.folders == (watched, used, drive, pay, batch, inner)


def test_folder_is_found_on_a_drive_that_returns_at_another_mount_point(tmp_path):
    old, drive = tmp_path / "old" / "team" / "out", tmp_path / "new"
    whole = drive.joinpath(*old.parts[1:])
    short, longer, _whole = make(drive / "out" / PAY, drive / "team" / "out" / PAY, whole)
    places = reply_places({A: [copied(old / PAY)]}, [], [drive])
    assert places.roots == (drive, short.parent, longer.parent, whole)
    assert places.own == {A: (short, longer)}


@pytest.mark.linux_only("creating links needs privileges on Windows")
def test_link_is_not_followed_as_an_extracted_folder(tmp_path):
    (folder,) = make(tmp_path / PAY)
    (folder / PAY).symlink_to(tmp_path)
    assert reply_places({A: []}, [tmp_path], []).own == {A: (folder,)}


def test_folders_are_found_by_the_id_in_their_name(tmp_path):
    pay, rent, *_others = make(*(tmp_path / name for name in (PAY, RENT, TAX, A)))
    assert (folders_named(tmp_path, {A, B}), folders_named(tmp_path, ())) == ([pay, rent], [])


def test_other_folders_are_all_other_operations_and_200_further_subfolders(tmp_path):
    plain = make(*(tmp_path / f"{number:03}" for number in range(201)))
    pay, rent, tax = make(tmp_path / PAY, tmp_path / RENT, tmp_path / TAX)
    places = ReplyPlaces((tmp_path,), {B: (rent,)})
    assert list(places.other_folders()) == [pay, tax, *plain[:200]]


def test_file_names_are_collected_for_each_destinations_drive():
    first, second = Path("first"), Path("second")
    seen = {first: "a", first / PAY: "b", first / RENT / RENT: "c", Path("other"): "d"}
    watches = [FolderContent(folder, {name: None}) for folder, name in seen.items()]
    places = ReplyPlaces(ids={first / PAY: "0a", second / PAY: "0b"})
    assert places.file_names(watches) == {"0a": {"a", "b", "c"}, "0b": set()}


def test_destination_is_absent_unless_it_is_connected_dismissed_or_relative(tmp_path):
    absent, connected = copied(tmp_path / PAY, key="0a"), copied(tmp_path / PAY, key="0b")
    others = copied(tmp_path, is_dismissed=True), copied(Path(PAY))
    places = ReplyPlaces(ids={tmp_path / PAY: "0b"})
    assert places.absent([absent, connected, *others]) == (absent,)


def test_there_are_no_places_without_folders_or_drives():
    assert reply_places({}, [], []) == ReplyPlaces()
