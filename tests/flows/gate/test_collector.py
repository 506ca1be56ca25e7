# SPDX-License-Identifier: Apache-2.0
"""Tests for polling folders. ``tests/flows/ceremony`` tests the search for rejections."""

import pytest

from approver_gui.flows.exchange.listing import MAX_NAMES
from approver_gui.flows.exchange.watched_folder import PATIENCE_LOOKS, FileKinds, FolderContent
from approver_gui.flows.gate.collector import ReplyCollector, read_replies
from approver_gui.flows.gate.objections import Kind
from tests.builders import a_file, a_service_token

TOKEN = a_file(a_service_token())
HALF = TOKEN[:60]


def unread(collector: ReplyCollector) -> list[str]:
    objections = collector.unread()
    assert all(objection.kind is Kind.UNREAD_FILE for objection in objections)
    return [str(objection.message) for objection in objections]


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
    counts = [len(unread(collector)) for _ in range(PATIENCE_LOOKS + 1)]
    assert counts == [1] * PATIENCE_LOOKS + [0]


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
    assert "has more than 20000 files" in message
