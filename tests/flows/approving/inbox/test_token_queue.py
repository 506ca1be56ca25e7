# SPDX-License-Identifier: Apache-2.0
"""Tests for the queue of token files that an approver decides one by one."""

from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.inbox.token_queue import (
    MAX_FILES,
    FileOutcome,
    QueuedFile,
    TokenQueue,
    with_folders,
)
from approver_gui.tokens.codec import dump
from tests.builders import a_file, a_registration_token, a_service_token, an_approval
from tests.hsm.approvers import signed as signed_by

ONE, TWO, THREE = (Path(name) for name in ("one.json", "two.json", "three.json"))
QUEUE = TokenQueue().add([ONE, TWO, THREE])


def test_queue_keeps_files_in_order_without_duplicates():
    assert QUEUE.items == (QueuedFile(ONE), QueuedFile(TWO), QueuedFile(THREE))
    assert (QUEUE.waiting, QUEUE.current, QUEUE.next_waiting) == (3, None, 0)
    assert (TokenQueue().waiting, TokenQueue().next_waiting) == (0, None)
    assert QUEUE.add([TWO, TWO, ONE]) == QUEUE
    assert len({str(outcome.value) for outcome in FileOutcome}) == len(FileOutcome)


def test_adding_a_decided_file_again_resets_it_to_waiting():
    decided = QUEUE.select(1).decide(FileOutcome.REJECTED, TWO)
    waits = FileOutcome.WAITING
    assert [item.outcome for item in decided.items] == [waits, FileOutcome.REJECTED, waits]
    again = decided.add([TWO])
    assert (again.items, again.current) == (QUEUE.items, 1)


def test_next_waiting_file_is_searched_from_current_and_wraps_around():
    assert QUEUE.select(1).decide(FileOutcome.APPROVED, TWO).next_waiting == 2
    last = QUEUE.select(2).decide(FileOutcome.APPROVED, THREE)
    assert last.next_waiting == 0
    middle = last.select(0).decide(FileOutcome.UNREADABLE, ONE)
    assert middle.next_waiting == 1
    done = middle.select(1).decide(FileOutcome.REJECTED, TWO)
    assert (done.next_waiting, done.waiting) == (None, 0)


def test_full_queue_accepts_only_files_that_it_already_contains():
    many = [Path(f"{number}.json") for number in range(MAX_FILES)]
    full = TokenQueue().add(many).decide(FileOutcome.APPROVED, many[0])
    with pytest.raises(RefusedError, match=f"{MAX_FILES + 1} files"):
        full.add([ONE])
    again = full.add([many[0]])
    assert [item.path for item in again.items] == many
    assert again.waiting == MAX_FILES


def test_folder_expands_to_each_service_token_once(tmp_path):
    folder = tmp_path / "tokens"
    folder.mkdir()
    with pytest.raises(RefusedError, match="contains no request to approve"):
        with_folders([folder])
    for name in ("02-b", "01-a"):
        token = a_service_token(requester=name)
        (folder / f"{name}.json").write_bytes(a_file(token))
        signed = token.with_approval(an_approval())
        (folder / f"00-{name}.user2.signed.json").write_bytes(dump(signed))
    (folder / "registration.json").write_bytes(a_file(a_registration_token()))
    (folder / "holiday.jpg").write_bytes(b"\xff\xd8")
    paths = with_folders([tmp_path / "alone.json", folder])
    assert [path.name for path in paths] == ["alone.json", "01-a.json", "02-b.json"]


def test_folder_includes_unsigned_registration_tokens_on_request(tmp_path):
    unsigned = a_file(a_registration_token())
    (tmp_path / "registration.json").write_bytes(unsigned)
    (tmp_path / "a-signed-copy.json").write_bytes(signed_by(unsigned, "user1"))
    assert with_folders([tmp_path], registrations=True) == (tmp_path / "registration.json",)
    (tmp_path / "registration.json").unlink()
    with pytest.raises(RefusedError):
        with_folders([tmp_path], registrations=True)
