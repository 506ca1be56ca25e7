# SPDX-License-Identifier: Apache-2.0
"""Tests which rejections are found on a drive, and the journal entries for the own ones."""

import os
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.errors import KeyStoreError
from approver_gui.flows.approving.files.related_files import RelatedFiles
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.record import OpenedTokens, OperationRecords, records_of
from approver_gui.flows.approving.recorded_claims import (
    ReadOnlyJournal,
    recognise_rejections,
    rejections_near,
    unrecorded_rejections,
)
from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.journal import Entry, Journal, JournalEvent
from approver_gui.text import say
from approver_gui.tokens import request_file
from approver_gui.tokens.content import content_digest
from approver_gui.tokens.rejection import parse_rejection
from tests.builders import NOW
from tests.flows.approving.operation import (
    CREATE_USER,
    DESPITE_FINDINGS,
    MARCH,
    a_sheet,
    key_token,
    write_token,
)
from tests.keys.stand_ins import Clock, a_key, another_key

TOKEN = key_token()
SHEET, DIGEST = a_sheet(TOKEN), TOKEN.digest.hex()
NAME = "key-usage-pay-0123abcd"
REASON = {"reason": "Fraud", "rejected_at": "2026-03-14T12:00:00Z"}


@pytest.fixture
def journal(tmp_path):
    return Journal(tmp_path / "state" / "journal.jsonl", Clock())


def own_keys():
    return [a_key()]  # Only ``public`` is read.


def rejection_of(token=TOKEN, seconds=0, key=a_key):
    at = NOW + timedelta(seconds=seconds)
    return parse_rejection(signed_rejection(key(), token, "user1", "Fraud", at))


def recognised(journal):
    return [dict(entry.facts) for entry in journal.find(JournalEvent.REJECTION_RECOGNISED)]


def write(path, data):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)
    return path


# --- Finding ---


@pytest.mark.parametrize("has_rejection", [False, True])
def test_rejections_are_found_by_name_and_next_to_the_file_also_by_content(
    tmp_path, has_rejection
):
    file, inner = rejection_of(), tmp_path / NAME / NAME
    folders = tmp_path, inner, tmp_path / "user-a-0000000a"
    named = {write(folder / "a.REJECTED.json", file.data) for folder in folders}
    renamed = write(inner / "answer.json", file.data)
    write(tmp_path / "answer.json", file.data)
    write(tmp_path / "photos" / "a.rejected.json", file.data)
    write(tmp_path / "damaged.rejected.json", file.data[:-20])
    write(tmp_path / "other.rejected.json", b"{}")
    known = (file.rejection,) * has_rejection
    found = dict(rejections_near(RelatedFiles(inner / "token.json", TOKEN, rejections=known)))
    assert found == dict.fromkeys(named | {renamed} if has_rejection else named, file)


def test_only_the_200_newest_operation_folders_are_searched(tmp_path):
    folders = [tmp_path / f"user-a-{number:08}" for number in range(201)]
    for folder in folders:
        folder.mkdir()
    file = rejection_of()
    paths = [write(at / "rejected.json", file.data) for at in (*folders[:2], tmp_path)]
    for seconds, folder in enumerate(folders[:2], 1):
        os.utime(folder, (seconds * 10, seconds * 10))
    found = rejections_near(RelatedFiles(tmp_path / "token.json", TOKEN))
    assert sorted(path for path, _file in found) == sorted(paths[1:])


def test_rejections_by_anyone_are_returned_oldest_first():
    late, early = (Path("a"), rejection_of(seconds=2)), (Path("b"), rejection_of(seconds=1))
    other = Path("c"), rejection_of(key=another_key)
    found = unrecorded_rejections([late, other, early], OperationRecords(), own_keys)
    assert found == [other, early, late]


@pytest.mark.parametrize(
    ("seconds", "facts", "is_new"),
    [
        (0, {}, False),
        (-1, {}, True),
        (0, {"rejected_at": "then"}, True),
        (0, {"rejected_at": "then", "content": "c0"}, False),
    ],
)
def test_rejection_is_new_unless_it_or_a_later_one_is_recorded_with_its_scope(
    seconds, facts, is_new
):
    records, found = OperationRecords(), [(Path("a"), rejection_of())]
    at, facts = NOW + timedelta(seconds=seconds), {"digests": (DIGEST,), **facts}
    records.add(Entry(1, at, JournalEvent.TOKEN_REJECTED, facts, "", ""))
    keys = own_keys if is_new else pytest.fail  # Reading the keys is slow.
    assert unrecorded_rejections(found, records, keys) == found * is_new


@pytest.mark.parametrize("error", [OSError(), KeyStoreError(say("A"), say("B"), say("C"))])
def test_nothing_is_recognised_if_the_keys_cannot_be_read(error):
    def keys():
        raise error

    assert unrecorded_rejections([(Path("a"), rejection_of())], OperationRecords(), keys) == []


# --- Recording ---


def scope_facts(digest):
    payload = SHEET.payload.sha256.hex()
    return {
        "digests": (digest,),
        "content": content_digest(SHEET),
        "payload_digest": payload,
        "signing_digests": (payload,),
        "requester": "user9",
        "payload_name": "salaries.csv",
    }


@pytest.mark.parametrize("is_request", [False, True])
@pytest.mark.parametrize("is_opened", [False, True])
def test_entry_has_the_scope_of_the_file_next_to_the_rejection_or_the_opened_file(
    tmp_path, journal, is_request, is_opened
):
    (folder := tmp_path / NAME).mkdir()
    request = request_file.new(SHEET)
    token, digest = (request, request.digest.hex()) if is_request else (TOKEN, DIGEST)
    file = (
        write(folder / "a.json", request_file.dump(request))
        if is_request
        else write_token(folder)
    )
    path, opened = folder / "rejected.json", tmp_path / "other.json"
    if is_opened:
        path, opened = tmp_path / "0123abcd.rejected.json", file
    recognise_rejections([(path, rejection_of(token))] * 2, journal, own_keys, opened)
    (facts,) = recognised(journal)
    assert facts.pop("operation").startswith("Sign salaries.csv")
    assert facts == {
        "file": str(path),
        "operation_id": "0123abcd",
        **scope_facts(digest),
        **REASON,
        **({"review_request": digest} if is_request else {}),
    }


def test_entry_has_no_payload_name_if_the_operation_has_no_payload(tmp_path, journal):
    write_token(tmp_path, TOKEN, replace(SHEET, **CREATE_USER.sheet, payload=None))
    recognise_rejections([(tmp_path / "a.json", rejection_of())], journal, own_keys)
    assert [facts["payload_name"] for facts in recognised(journal)] == [""]


def test_rejection_is_recorded_again_when_its_scope_becomes_known(tmp_path, journal):
    found = [(tmp_path / "rejected.json", rejection_of())]
    recognise_rejections(found, journal, own_keys)
    write_token(tmp_path)
    recognise_rejections(found, journal, own_keys)
    assert [it.get("content") for it in recognised(journal)] == [None, content_digest(SHEET)]


def test_scope_is_not_taken_from_the_opened_file_if_only_its_id_matches(tmp_path, journal):
    (folder := tmp_path / NAME).mkdir()
    other, opened = key_token(hsms=1), write_token(folder, key_token(hsms=2))
    path = tmp_path / "rejected.json"
    found = [(path, rejection_of()), (path, rejection_of()), (path, rejection_of(other))]
    recognise_rejections(found, journal, own_keys, opened)
    assert recognised(journal) == [
        {"file": str(path), "digests": (token.digest.hex(),), **REASON}
        for token in (TOKEN, other)
    ]


@pytest.mark.parametrize(("kind", "is_trusted"), [(Journal, False), (ReadOnlyJournal, True)])
def test_recognised_rejection_ends_the_trust_in_an_approved_payload(approver, kind, is_trusted):
    approver.approve(opened := MARCH.opened(approver), DESPITE_FINDINGS)
    history = EarlierPayloads.beside(approver.journal.path)
    (payload,) = history.approved_for(SHEET.key.reference)
    trusted = history.approved_histories(payload.key, NOW)
    found = [(opened.path, rejection_of(opened.token))]
    recognise_rejections(found, kind(approver.journal.path, approver.clock), own_keys)
    assert (history.approved_histories(payload.key, NOW) == trusted) is is_trusted


def test_read_only_journal_numbers_its_entries_after_the_files_and_writes_nothing(journal):
    empty = ReadOnlyJournal(journal.path, Clock())
    assert [empty.record(JournalEvent.TOKEN_REJECTED).number for _time in range(2)] == [1, 2]
    assert len(records_of(empty).history()) == 2
    journal.record(JournalEvent.TOKEN_OPENED, kind="service", digests=(DIGEST,))
    *_earlier, last = (journal.record(JournalEvent.TOKEN_REJECTED) for _time in range(3))
    before, view = journal.path.read_bytes(), ReadOnlyJournal(journal.path, Clock())
    entry = view.record(JournalEvent.TOKEN_REJECTED, reason="Fraud")
    assert entry == Entry(
        last.number + 1, NOW, JournalEvent.TOKEN_REJECTED, {"reason": "Fraud"}, "", ""
    )
    assert records_of(view).history()[-2:] == [last, entry]
    assert view.summary(OpenedTokens).times == {DIGEST: NOW}
    assert journal.path.read_bytes() == before
