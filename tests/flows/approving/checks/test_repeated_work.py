# SPDX-License-Identifier: Apache-2.0
"""Tests that an approval avoids repeated work, but still notices changes and syncs entries."""

import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from tests.flows.approving.operation import DESPITE_FINDINGS, Request, open_next
from tests.flows.harness import ApproverHarness
from tests.keys.stand_ins import secret
from tests.payloads.real_life import SUPPLIERS, payments

REFERENCE = "0x220d"


def open_payments(approver: ApproverHarness, count: int):
    return open_next(approver, Request(payments(SUPPLIERS[:count]), f"{count}.xml"))


@pytest.fixture
def history_file(approver) -> Path:
    """Approve one payment file, and return the path of the history."""
    approver.approve(open_payments(approver, 1), DESPITE_FINDINGS)
    (path,) = (approver.folder / "history").glob("*.jsonl")
    return path


def test_history_is_opened_once_for_each_judgement(approver, history_file, monkeypatch):
    opened, paths, real = open_payments(approver, 2), [], os.open
    monkeypatch.setattr(os, "open", lambda path, *rest: paths.append(path) or real(path, *rest))
    approver.flow.refresh(opened)
    approver.flow.refresh(opened)
    assert paths.count(history_file) == 2


def test_signing_is_refused_if_history_changed_after_opening(approver, history_file):
    opened, signatures = open_payments(approver, 2), len(approver.store.signed)
    with history_file.open("ab") as file:
        file.write(b"damaged\n")
    with pytest.raises(RefusedError, match="new warning") as refusal:
        approver.approve(opened, DESPITE_FINDINGS)
    assert str(history_file) in str(refusal.value.detail)
    assert len(approver.store.signed) == signatures


def test_single_read_applies_only_to_its_thread_and_ends_with_an_error(approver, history_file):
    history, content = EarlierPayloads.beside(approver.journal.path), history_file.read_bytes()

    def change_history_and_fail() -> None:
        with history.cached_reads(), ThreadPoolExecutor() as pool:
            assert history.approved_for(REFERENCE)
            history_file.unlink()
            assert not pool.submit(history.approved_for, REFERENCE).result()
            raise InterruptedError

    with pytest.raises(InterruptedError):
        change_history_and_fail()
    history_file.write_bytes(content)
    assert history.approved_for(REFERENCE)


def test_remember_reads_the_history_again_under_its_lock(approver, history_file):
    history, opened = EarlierPayloads.beside(approver.journal.path), open_payments(approver, 2)
    fingerprint = approver.store.key_info("user1").fingerprint
    with history.cached_reads():
        assert history.approved_for(REFERENCE)
        with history_file.open("ab") as file:
            file.write(b"unfinished")
        assert history.remember(opened.attached_sheet, fingerprint, approver.clock()) is None
    assert b"unfinished" not in history_file.read_bytes()
    assert len(history_file.read_bytes().splitlines()) == 3  # the heading and both entries


def test_each_entry_is_synced_before_the_next_step_of_an_approval(approver, monkeypatch):
    flow = approver.flow
    flow.unlock("user1", secret())
    synced, real = [], os.fsync

    def fsync(descriptor):
        real(descriptor)
        path = approver.journal.path
        if path.exists() and os.path.samestat(os.fstat(descriptor), path.stat()):
            synced.append((approver.event_names()[-1], len(approver.store.signed)))

    monkeypatch.setattr(os, "fsync", fsync)
    opened = flow.open(Request(payments(SUPPLIERS)).write_to(approver.drive / "1", 1))
    assert synced == [("token_opened", 0)]
    signed = flow.sign(opened, DESPITE_FINDINGS)
    assert synced[1:] == [("approval_decided", 0), ("token_signed", 1)]
    flow.save(signed, approver.drive / "signed.json")
    assert synced[3:] == [("signed_file_saved", 1)]
