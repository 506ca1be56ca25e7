# SPDX-License-Identifier: Apache-2.0
"""Tests for polling folders, and for finding what could hide a rejection."""

import os
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui.flows.exchange.listing import MAX_NAMES
from approver_gui.flows.exchange.places import Destination, ReplyPlaces
from approver_gui.flows.exchange.rejection_reader import FolderReading, UnreadEntry, UnreadKind
from approver_gui.flows.exchange.unread import content_id
from approver_gui.flows.exchange.watched_folder import (
    MAX_FILES_PER_SCAN,
    PATIENCE_SCANS,
    FileKinds,
    FolderContent,
)
from approver_gui.flows.gate.collector import ReplyCollector, read_replies
from approver_gui.flows.gate.objections import Kind, closed_message, decide
from approver_gui.tokens import operation_file, rejection
from approver_gui.tokens.content import rejection_scope
from approver_gui.tokens.sheet import (
    OperationRequest,
    SheetCluster,
    SheetKey,
    SheetSignature,
)
from tests.builders import a_file, a_service_token

NOW = datetime(2026, 1, 1, tzinfo=UTC)
SHEET = OperationRequest(
    work="0f" * 16,
    cluster=SheetCluster("Payments", "cluster-abc234", ("3.0A0101",)),
    service="key-management",
    operation="share-key",
    arguments=(("username", "ann"),),
    key=SheetKey("0x220d", "release-key"),
    payload=None,
    token=bytes(32),
    requester="user9",
    requester_role="crypto-user",
    reason="Ann has joined",
    needed=2,
    made_at=NOW,
    valid_until=NOW.replace(minute=10),
)
OTHER_SHEET = replace(SHEET, arguments=(("username", "ben"),))
REJECTION = rejection.dump(
    rejection.body_of(rejection.Rejection(bytes(32), "ann", "No", NOW)),
    SheetSignature("", bytes(256)),
)
DAMAGED = "token.ann.rejected.json"
TOKEN = a_file(a_service_token())
HALF = TOKEN[:60]


def unread(collector: ReplyCollector) -> list[str]:
    objections = collector.unread()
    assert all(objection.kind is Kind.UNREAD_FILE for objection in objections)
    return [str(objection.message) for objection in objections]


def put(path: Path, data: bytes = b"{") -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)
    return path


def put_sheet(folder: Path, sheet: OperationRequest) -> None:
    put(folder / "token.sheet.json", operation_file.dump(operation_file.new(sheet)))


def read_everything(collector: ReplyCollector, *more: Path) -> FolderReading:
    return collector.read(collector.find_places({}), more)


def following(folder, wanted=FileKinds.TOKENS, own=()) -> ReplyCollector:
    collector = ReplyCollector()
    collector.follow(folder, wanted, own)
    return collector


def test_each_file_is_returned_once_except_the_programs_own(tmp_path):
    for name in ("own.json", "reply.json"):
        (tmp_path / name).write_bytes(TOKEN)
    collector = following(tmp_path, own=[(tmp_path / "own.json", TOKEN)])
    assert collector.poll().files == ()  # It may still be growing.
    assert collector.poll() == ((("reply.json", TOKEN),), ())
    collector.follow(tmp_path, FileKinds.TOKENS)
    assert collector.poll(read_all=True).files == ()
    assert collector.names == {str(tmp_path): {"reply.json"}}
    assert dict(read_replies(tmp_path)).keys() == {"own.json", "reply.json"}


def test_files_of_all_followed_folders_are_returned(tmp_path):
    collector = ReplyCollector()
    for name in ("a", "b"):
        collector.follow(put(tmp_path / name / f"{name}.json", TOKEN).parent, FileKinds.TOKENS)
    assert [name for name, _data in collector.poll(read_all=True).files] == ["a.json", "b.json"]


def test_all_replies_of_a_full_folder_are_read_at_once(tmp_path):
    for number in range(MAX_FILES_PER_SCAN + 1):
        put(tmp_path / f"{number}.json", TOKEN)
    assert len(read_replies(tmp_path)) == MAX_FILES_PER_SCAN + 1


def test_missing_folder_is_reported_once(tmp_path):
    collector = following(tmp_path / "usb")
    (notice,) = collector.poll().notices
    assert str(notice).startswith("usb is not available")
    assert collector.poll().notices == ()


@pytest.mark.parametrize("wanted", FileKinds)
def test_incomplete_file_is_unread_until_it_is_complete(tmp_path, wanted):
    (tmp_path / "reply.json").write_bytes(HALF)
    collector = following(tmp_path, wanted)
    collector.poll(read_all=True)
    assert unread(collector) == [
        f"These files in {tmp_path.name} have not been read yet: reply.json"
    ]
    (tmp_path / "reply.json").write_bytes(TOKEN)
    assert collector.poll(read_all=True).files == (("reply.json", TOKEN),)
    assert unread(collector) == []


def test_damaged_file_in_another_threads_folder_does_not_block_for_ever(tmp_path):
    (tmp_path / "reply.json").write_bytes(HALF)
    collector = ReplyCollector(snapshots=[FolderContent(tmp_path)])
    counts = [len(unread(collector)) for _ in range(PATIENCE_SCANS + 1)]
    assert counts == [1] * PATIENCE_SCANS + [0]


@pytest.mark.parametrize(("names", "end"), [("abc", ""), ("abcd", ", ...")])
def test_up_to_three_unread_files_are_named(tmp_path, names, end):
    for name in names:
        (tmp_path / f"{name}.json").write_bytes(HALF)
    (message,) = unread(ReplyCollector(snapshots=[FolderContent(tmp_path)]))
    assert message.endswith(f"yet: a.json, b.json, c.json{end}")


@pytest.mark.long
def test_crowded_folder_is_unread(tmp_path):
    for number in range(MAX_NAMES + 1):
        (tmp_path / f".{number}").touch()
    (message,) = unread(ReplyCollector(snapshots=[FolderContent(tmp_path)]))
    assert message.startswith(f"{tmp_path.name} has more than 20000 files")


def test_crowded_folder_needs_a_reason_only_if_the_operation_uses_it(tmp_path):
    used, other = tmp_path / "replies", tmp_path / "replies" / "photos"
    objections = ReplyCollector(nearby=[used]).objections(FolderReading(crowded={used, other}))
    assert [it.kind for it in objections] == [Kind.SILENT_FOLDER, Kind.UNRELATED_SILENT_FOLDER]


@pytest.mark.parametrize("state", ["silent", "crowded"])
def test_answer_for_an_unread_folder_passes_no_other(state):
    folders = [Path("a"), Path("b")]
    reading = FolderReading(**{state: folders})
    first, second = both = [*ReplyCollector(folders).objections(reading)]
    assert decide([first], "Checked", None, despite=["a/"]).unanswered(both) == [second]
    assert decide([first], "Checked", [first]).unanswered(both) == [second]


def test_receipts_are_listed_where_rejections_are_read(tmp_path):
    watched, nearby = tmp_path / "w", tmp_path / "n"
    receipts = {put(it / "a.receipt.json") for it in (watched / "a/b", nearby)}
    put(nearby / "a/b/a.receipt.json")
    collector = ReplyCollector([watched], [nearby])
    assert [*collector.shared] == []
    assert {it.path for it in collector.list_shared(collector.find_places({}))} == receipts
    read_everything(collector)
    assert {it.path for it in collector.shared} == receipts


def test_files_that_are_still_being_added_are_unread():
    assert unread(ReplyCollector()) == []
    assert unread(ReplyCollector(is_importing=True)) == ["Files are still being added."]


def test_final_check_scans_a_followed_folder_for_incomplete_replies_once(tmp_path):
    collector = following(tmp_path, FileKinds.REPLIES)
    collector.follow(tmp_path, FileKinds.REPLIES)
    put(tmp_path / "reply.json", HALF)
    assert len(unread(collector)) == 1


def test_partial_file_is_noticed_between_two_polls(tmp_path):
    collector = following(tmp_path)
    assert not collector.has_partial_file()
    put(tmp_path / "reply.json", HALF)
    collector.poll()
    assert collector.has_partial_file()


def test_rejection_is_passed_on_once_but_other_files_are_not_remembered():
    collector = ReplyCollector()
    files = ("a.json", REJECTION), ("b.json", TOKEN)
    assert collector.new(files * 2) == files
    assert collector.new(files) == files[1:]


def test_snapshots_are_continued_and_a_new_folder_gets_one(tmp_path):
    path = put(tmp_path / "reply.json", TOKEN)
    (first,) = ReplyCollector.poll_snapshots([tmp_path], ())
    (second,) = ReplyCollector.poll_snapshots([tmp_path], [first.watch])
    assert (first.fresh, second.fresh) == ((), ((path, TOKEN),))


def test_collector_remembers_what_has_been_read():
    collector = ReplyCollector(names={"drive": ["a.json"]})
    collector.add_scanned([content_id(b"image")])
    assert collector.scanned == {content_id(b"image")[1].hex()}
    assert collector.names == {"drive": {"a.json"}}
    assert (collector.recorded, collector.new_ceremonies) == (set(), set())
    assert collector.places == ReplyPlaces()


def test_rejections_are_read_in_every_place_and_deep_only_in_a_watched_folder(tmp_path):
    watched, nearby, drive, more = (tmp_path / name for name in "wndm")
    quick = {put(it / DAMAGED, REJECTION) for it in (watched, nearby, drive, more)}
    deep = put(watched / "a/b" / DAMAGED, REJECTION)
    put(nearby / "a/b" / DAMAGED, REJECTION)
    collector = ReplyCollector([watched], [nearby], lambda: [drive])
    assert read_everything(collector, more).rejections.keys() == {*quick, deep}
    assert collector.read_quickly(collector.places, [more]).rejections.keys() == quick


def test_operation_folder_is_found_on_its_destination(tmp_path):
    path = put(tmp_path / "token-pay-0123abcd/renamed.json", REJECTION)
    collector = ReplyCollector()
    places = collector.find_places({"0123abcd": [Destination("", (path.parent,), NOW)]})
    assert [*collector.read(places).rejections] == [path]


def test_damaged_file_warns_unless_it_is_probably_about_another_operation(tmp_path):
    watched, nearby = tmp_path / "w", tmp_path / "n"
    same, other = watched / "token-pay-0123abcd", watched / "token-pay-4567abcd"
    near = {put(it / DAMAGED) for it in (watched, watched / "mail", nearby, same)}
    reported = put(nearby / "reported.rejected.json")
    for folder in (other, nearby / "mail"):
        put(folder / DAMAGED)
    put_sheet(same, SHEET)
    put_sheet(other, OTHER_SHEET)
    collector = ReplyCollector([watched], [nearby])
    reading = read_everything(collector)

    found = [*collector.objections(reading, [rejection_scope(SHEET)], possible=[reported])]

    assert {it.kind for it in found} == {Kind.UNRELATED_FILE}
    assert {Path(dict(it.message.values)["files"]) for it in found} == near
    assert same / DAMAGED not in collector.damaged(reading)


@pytest.mark.parametrize(
    ("silent", "kind"),
    [
        *((name, Kind.SILENT_FOLDER) for name in ("watched", "nearby", "drive")),
        *((name, Kind.UNRELATED_SILENT_FOLDER) for name in ("other", "watched/inner")),
    ],
)
def test_silent_folder_needs_a_reason_only_if_it_is_used(silent, kind):
    collector = ReplyCollector([Path("watched")], [Path("nearby")])
    reading = FolderReading(silent=[Path(silent)])
    (objection,) = collector.objections(reading, copies=[Path("drive/copy")])
    assert objection.kind is kind
    assert str(objection.message).startswith(f"{Path(silent)} is not responding")


def test_destination_is_absent_unless_it_is_connected_or_silent(tmp_path):
    folders = here, silent, gone = [tmp_path / name for name in ("here", "silent", "gone")]
    collector = ReplyCollector()
    collector.places = ReplyPlaces(ids={here: str(here)}, silent=(silent,))
    (objection,) = collector.absent(Destination(str(it), (it,), NOW) for it in folders)
    assert objection.kind is Kind.ABSENT_DRIVE
    assert str(objection.message).startswith(f"{gone} is not connected")


def test_closed_subfolder_warns_and_image_counts_only_if_it_is_new_or_changed(
    tmp_path, close_folder
):
    for name in ("old", "old-inner/a/closed", "changed"):
        close_folder(tmp_path / name)
    put(tmp_path / "rejection-old.png")
    collector = ReplyCollector()
    collector.begin(tmp_path)
    for name in ("new", "inner/a/closed"):
        close_folder(tmp_path / name)
    os.utime(tmp_path / "changed", (1, 1))
    for name in ("rejection.png", "inner/rejection.png", "a.rejected.png", DAMAGED):
        put(tmp_path / name)
    collector.begin(tmp_path)

    entries = read_everything(collector).unread

    def names(is_selected) -> set[str]:
        return {it.path.relative_to(tmp_path).as_posix() for it in filter(is_selected, entries)}

    assert names(collector.is_new_reply) == {"rejection.png"}
    warned = [str(it.message) for it in collector.objections(read_everything(collector))]
    assert sorted(it for it in warned if "cannot open" in it) == [
        str(closed_message(tmp_path / name)) for name in ("changed", "inner/a/closed", "new")
    ]
    assert names(collector.is_old) == {"old", "old-inner/a/closed", "rejection-old.png"}


def test_system_folders_and_folders_outside_the_watched_folder_raise_no_warning(
    tmp_path, close_folder
):
    collector = ReplyCollector([tmp_path / "other"])
    for name in ("watched", "other"):
        (tmp_path / name).mkdir()
    collector.begin(tmp_path / "watched")
    for name in ("watched/ann", "watched/Lost+Found", "other/ann"):
        close_folder(tmp_path / name)
    (warning,) = collector.objections(read_everything(collector))
    assert (warning.kind, warning.message) == (
        Kind.UNRELATED_FILE,
        closed_message(tmp_path / "watched/ann"),
    )


def test_entry_without_a_digest_is_never_old():
    unknown = UnreadEntry(Path("watched", DAMAGED), UnreadKind.DAMAGED)
    assert not ReplyCollector(baselines={Path("watched"): frozenset([unknown])}).is_old(unknown)


def test_folder_that_cannot_be_listed_has_no_baseline_so_all_its_entries_are_new(tmp_path):
    collector = ReplyCollector()
    assert collector.baseline_of(tmp_path / "usb") == {}
    collector.begin(tmp_path / "usb")
    assert collector.is_new_reply(UnreadEntry(tmp_path / "usb/rejection.png", UnreadKind.IMAGE))
