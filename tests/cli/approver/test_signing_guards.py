# SPDX-License-Identifier: Apache-2.0
"""Tests for the safeguards around signing and keys.

They cover ``sign --expect``, broken journals, recovery codes that cannot be printed, and
leftover key files.
"""

import io
import re

import pytest

from approver_gui.errors import JournalError
from approver_gui.journal import JournalEvent
from tests.cli.codes import DONE, FILE, REFUSED, USAGE
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.flows.harness import ApproverHarness
from tests.keys.stand_ins import PASSPHRASE, secret


def sign(console, token, *options):
    signer = (
        "--key",
        "mine",
        "--as",
        "user1",
        "--role",
        "crypto-user",
        "--acknowledge",
        "test",
    )
    out = token.with_name("out.json")
    return console.run("sign", token, *signer, "--out", out, *options, typed=[PASSPHRASE])


def test_expect_option_refuses_a_swapped_sheet_or_token(keyed_console, tmp_path):
    token = write_token(tmp_path)
    shown = re.search(r"Sheet SHA-256(.+\n.+)", keyed_console.run("inspect", token).out)[1]
    write_token(tmp_path, sheet=a_sheet(key_token(), reason="swapped"))
    keyed_console.asked.clear()
    refused = sign(keyed_console, token, "--expect", shown)
    assert refused.code == REFUSED
    assert key_token().digest[:16].hex(" ", 2) in refused.out
    assert sign(keyed_console, token, "--expect", "00" * 32).code == REFUSED
    assert sign(keyed_console, token, "--expect", "").code == USAGE
    assert keyed_console.asked == []
    assert sign(keyed_console, write_token(tmp_path), "--expect", shown).code == DONE


def test_expect_option_warns_if_given_the_digest_of_the_token_instead_of_the_sheet(
    keyed_console, tmp_path
):
    ended = sign(keyed_console, write_token(tmp_path), "--expect", key_token().digest.hex())
    assert ended.code == DONE
    assert "--expect covers only the token" in ended.err


@pytest.mark.parametrize("entries", [1, 400])
def test_nothing_is_signed_if_an_early_journal_line_changed(tmp_path, entries):
    approver = ApproverHarness(tmp_path)
    for _ in range(entries):
        approver.journal.record(JournalEvent.TOKEN_OPENED, file="x" * 600)
    opened = approver.open()
    assert (tmp_path / "journal.jsonl.checked").exists() == (entries > 1)
    approver.journal.record(JournalEvent.TOKEN_OPENED)
    approver.journal.require_intact()
    approver.journal.path.write_bytes(
        approver.journal.path.read_bytes().replace(b"xx", b"xy", 1)
    )
    assert approver.open().journal_error
    with pytest.raises(JournalError, match="Line 2 was changed"):
        approver.approve(opened)
    with pytest.raises(JournalError, match="Line 2 was changed"):
        approver.flow.record_rejection(
            opened, "wrong sum", "user1", username="user1", passphrase=secret()
        )
    assert approver.on_stick() == {"request.json"}


class ClosedPipe(io.StringIO):
    def flush(self):
        if self.getvalue():
            self.truncate(0)
            raise BrokenPipeError


def test_backup_is_discarded_if_its_recovery_code_cannot_be_printed(keyed_console, tmp_path):
    out = tmp_path / "backup.json"
    ended = keyed_console.run(
        "keys", "backup", "mine", "--out", out, typed=[PASSPHRASE], out=ClosedPipe()
    )
    assert (ended.code, out.exists()) == (FILE, False)
    assert keyed_console.run("keys", "list", "--json").json["keys"][0]["backed_up_at"] is None


def test_delete_removes_temporary_copies_of_the_key(keyed_console):
    key = next(keyed_console.home.rglob("mine.key.json"))
    copy = key.with_name(".approver-gui-0123.part")
    copy.write_bytes(key.read_bytes()[:-30])
    assert keyed_console.run("keys", "delete", "mine", "--confirm", "mine").code == DONE
    assert not copy.exists()
