# SPDX-License-Identifier: Apache-2.0
"""Tests that ``reject`` saves a signed rejection, or fails with an explanation."""

import base64
import json

import pytest

from approver_gui.journal import Journal, JournalEvent, examine
from approver_gui.settings import AppFolders
from approver_gui.tokens.rejection import parse_rejection
from tests.builders import NOW, a_file, a_registration_token
from tests.cli.codes import DONE, FILE, LOCKED, REFUSED, USAGE
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE

REASON = "The account is forged"


@pytest.fixture
def reject(keyed_console, token_with_sheet):
    def rejecting(*options, user="user1", reason=REASON, typed=PASSPHRASE):
        whom = ("--key", "mine", "--as", user)
        return keyed_console.run(
            "reject", token_with_sheet, "--reason", reason, *whom, *options, typed=[typed]
        )

    return rejecting


def recorded(console) -> list[str]:
    entries = examine(AppFolders.under(console.home).journal_file).entries
    return [
        entry.facts["reason"] for entry in entries if entry.event == JournalEvent.TOKEN_REJECTED
    ]


def test_rejection_is_saved_next_to_the_token_and_recorded(
    reject, keyed_console, token_with_sheet
):
    ended = reject()
    (path,) = token_with_sheet.parent.glob("*.user1.rejected.json")
    rejection = parse_rejection(path.read_bytes()).rejection
    assert ended.code == DONE
    assert path.name in ended.out
    assert rejection.token == base64.b64decode(
        json.loads(token_with_sheet.read_bytes())["token"]
    )
    assert (rejection.username, rejection.reason) == ("user1", REASON)
    assert recorded(keyed_console) == [REASON]


def test_rejection_is_saved_in_a_folder_whose_path_ends_with_a_slash(reject, tmp_path):
    assert reject("--out", f"{tmp_path / 'outbox'}/").code == DONE
    (path,) = (tmp_path / "outbox").glob("*.user1.rejected.json")
    assert parse_rejection(path.read_bytes()).rejection.reason == REASON


def test_rejection_is_saved_only_as_out_if_it_is_given(reject, token_with_sheet, tmp_path):
    out = tmp_path / "no.json"
    ended = reject("--out", out, "--role", "crypto-user", "--json")
    assert (ended.code, json.loads(ended.out)["out"]) == (DONE, str(out))
    assert parse_rejection(out.read_bytes()).rejection.reason == REASON
    assert not list(token_with_sheet.parent.glob("*.rejected*"))


@pytest.mark.parametrize(
    ("changes", "code"),
    [
        ({"user": "not a name"}, USAGE),
        ({"reason": "x"}, REFUSED),
        ({"reason": PASSPHRASE}, REFUSED),
        ({"typed": OTHER_PASSPHRASE}, LOCKED),
    ],
)
def test_invalid_input_records_and_saves_no_rejection(
    reject, keyed_console, token_with_sheet, changes, code
):
    assert reject(**changes).code == code
    assert (recorded(keyed_console), list(token_with_sheet.parent.glob("*.rejected*"))) == (
        [],
        [],
    )


def test_unusable_out_is_refused_before_anything_is_recorded(
    reject, keyed_console, token_with_sheet, tmp_path
):
    assert [reject("--out", out).code for out in (token_with_sheet, tmp_path / "no" / "x")] == [
        FILE
    ] * 2
    assert recorded(keyed_console) == []


def test_registration_token_has_no_signed_rejection(reject, token_with_sheet):
    token_with_sheet.write_bytes(a_file(a_registration_token()))
    ended = reject()
    assert ended.code == REFUSED
    assert "no signed rejection" in ended.err


def test_journal_pending_lists_a_rejection_without_a_signature(reject, keyed_console):
    reject()
    before = keyed_console.run("journal", "pending")
    assert "need you" not in before.err
    journal = Journal(AppFolders.under(keyed_console.home).journal_file, lambda: NOW)
    journal.record(JournalEvent.TOKEN_REJECTED, digests=("a" * 64,), has_reply=False)
    after = keyed_console.run("journal", "pending")
    assert "tell the coordinator yourself" in after.err
    assert after.out == before.out
    (reminder,) = json.loads(keyed_console.run("journal", "pending", "--json").out)["reminders"]
    assert (reminder["kind"], reminder["digest"]) == ("unsigned", "a" * 64)
