# SPDX-License-Identifier: Apache-2.0
"""Tests that the window does not sign an altered token, and presents none of it as signed."""

import re
from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.inbox.rows import InboxNote
from approver_gui.journal import JournalEvent
from approver_gui.text import first_words
from approver_gui.tokens.codec import parse
from approver_gui.tokens.rejection import parse_rejection
from approver_gui.ui.approver.review.dialogs import ApproveDialog
from tests.builders import a_file, a_registration_token, approval_data
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import Console
from tests.coins import wallet
from tests.flows.approving.operation import SALARIES, a_sheet, key_token, write_token
from tests.flows.approving.transactions import Transaction
from tests.flows.harness import OVERRULED
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.approver.requests import poll, send_request, send_token
from tests.ui.findings import visible_text

REFUSAL = "An altered token cannot be approved, only rejected."
THREE_INPUTS = Transaction(wallet.bitcoin_payment(inputs=3))


def with_other_digest(token):
    return replace(token, digest=bytes(range(32)))


def with_other_requester(token):
    return replace(token, approval_data=token.approval_data.replace(b"user9", b"user1"))


each_alteration = pytest.mark.parametrize("alter", [with_other_digest, with_other_requester])


def alter_file(path, alter):
    path.write_bytes(a_file(alter(parse(path.read_bytes()))))


def assert_only_rejectable(stage):
    review = stage.page.review
    assert review.isVisible()
    assert REFUSAL in visible_text(review)
    assert (review.approve.isEnabled(), review.reject.isEnabled()) == (False, True)
    stage.page.decisions.ask_to_approve()
    assert not stage.dialogs(ApproveDialog)
    with pytest.raises(RefusedError, match="altered token"):
        stage.context.approving.approve(
            stage.page.state, OVERRULED, secret(), keep_unlocked=False
        )


def inbox_rows(stage):
    stage.drives.append(stage.drive)
    poll(stage)
    return stage.page.finder.inbox.rows


@pytest.mark.long
@each_alteration
def test_altered_token_can_only_be_rejected_and_shows_no_data_or_sheet(approver, alter):
    token = key_token()
    approver.open_files(write_token(approver.drive, alter(token), a_sheet(token)))
    assert_only_rejectable(approver)
    review = approver.page.review
    assert "Decoded from the signed data" not in visible_text(review)
    approver.click(review.card.details)
    text = visible_text(review) + review.signed_data.toPlainText()
    assert "a signature would not cover them" in text
    assert not re.search(r"user\d|March salaries", text)
    assert [it.check_id for it in approver.page.state.findings if it.mark == "good"] == []

    approver.reject()

    facts = approver.entries()[-1].facts
    assert approver.entries()[-1].event == JournalEvent.TOKEN_REJECTED
    assert not {"requester", "hsm_key", "operation", "payload_name", "content"} & facts.keys()


@each_alteration
def test_rejection_names_the_token_of_the_sheet_and_does_not_blame_it(approver, alter):
    path = write_token(approver.drive, alter(key_token()), a_sheet(key_token()))
    flow = approver.context.approving
    opened = flow.open(path)
    assert [(it.check_id, it.mark) for it in opened.findings] == [
        ("T1", "stop"),
        ("S14", "note"),
    ]
    saved = flow.record_rejection(
        opened, "It was altered", "user1", username="user1", passphrase=secret()
    )
    assert parse_rejection(saved.path.read_bytes()).rejection.token == key_token().digest


@each_alteration
def test_sheet_opens_an_altered_token_only_if_there_is_no_intact_one(approver, alter):
    intact = write_token(approver.drive, key_token())
    altered = approver.write_file(alter(key_token()), "request.json")
    sheet = approver.drive / "request.sheet.json"
    assert approver.context.approving.open(sheet).path == intact
    intact.unlink()
    assert approver.context.approving.open(sheet).path == altered


def test_sheet_that_names_the_forged_digest_is_not_shown(approver):
    token = with_other_digest(key_token())
    sheet = replace(a_sheet(token), token=token.digest)
    path = write_token(approver.drive, token, sheet)
    (row,) = inbox_rows(approver)
    assert (row.note, row.sender) == (InboxNote.ALTERED, "")
    assert SALARIES not in str(row.name)
    approver.open_files(path)
    assert approver.page.state.attached_sheet is None


@pytest.mark.long
@each_alteration
def test_altered_token_for_an_accepted_request_is_not_a_confirmation(approver, alter):
    approver.open_files(send_request(approver, "notes"))
    approver.approve("Confirmed by telephone")
    alter_file(path := send_token(approver, "notes"), alter)
    (row,) = (it for it in inbox_rows(approver) if it.file and it.file.path == path)
    assert row.note is InboxNote.ALTERED
    approver.open_files(path)
    assert_only_rejectable(approver)
    assert "identical" not in visible_text(approver.page)


@pytest.mark.long
def test_altered_token_is_left_out_of_a_batch_of_confirmations(approver):
    for name in ("first", "second"):
        approver.open_files(send_request(approver, name))
        approver.approve("Confirmed by telephone")
    intact, altered = send_token(approver, "first"), send_token(approver, "second")
    alter_file(altered, with_other_digest)
    approver.open_files(intact, altered)
    assert [it.path for it in approver.page.batch.ready] == [intact]
    assert approver.page.batch.entries[1].opened.is_altered


@pytest.mark.long
def test_altered_registration_is_not_decoded_and_asks_for_no_key(keyless_stage):
    token = a_registration_token(data=approval_data(requester="mallory"))
    keyless_stage.open_window().open(
        replace(token, entries=(with_other_digest(token.entries[0]),))
    )
    assert_only_rejectable(keyless_stage)
    assert not keyless_stage.page.review.bar.make_key.isVisible()
    assert "mallory" not in str([str(it.words) for it in keyless_stage.page.state.findings])


@pytest.mark.long
@each_alteration
@pytest.mark.parametrize("part", [0, 2])
def test_transaction_with_an_altered_part_is_one_marked_row(approver, alter, part):
    paths = THREE_INPUTS.write(approver.drive)
    alter_file(paths[part], alter)
    (row,) = inbox_rows(approver)
    assert (row.note, approver.page.finder.inbox.problems) == (InboxNote.ALTERED, ())
    for path in (paths[part], row.file.path):
        approver.open_files(path)
        assert_only_rejectable(approver)
    approver.page.show_list()
    assert [it.note for it in inbox_rows(approver)] == [InboxNote.ALTERED]
    approver.open_files(row.file.path)
    approver.reject()
    assert InboxNote.ALTERED not in [it.note for it in inbox_rows(approver)]


@pytest.mark.long
@each_alteration
def test_altered_copy_does_not_block_the_intact_transaction(approver, alter):
    paths = THREE_INPUTS.write(approver.drive)
    (approver.drive / "000-copy.json").write_bytes(a_file(alter(THREE_INPUTS.token(2))))
    assert InboxNote.NEW in [row.note for row in inbox_rows(approver)]
    approver.open_files(paths[0])
    assert len(approver.approve("Confirmed by telephone").parts) == 3


# --- The command line ---


def sign(console, path, *options):
    signer = ("--key", "mine", "--as", "user9", "--role", "crypto-user")
    out = path.with_name("signed.json")
    return console.run("sign", path, *signer, "--out", out, *options, typed=[PASSPHRASE])


def signatures_in_journal(console):
    entries = console.run("journal", "show", "--json").json["entries"]
    return [entry["facts"] for entry in entries if entry["act"] == JournalEvent.TOKEN_SIGNED]


@pytest.fixture
def console(tmp_path):
    console = Console(tmp_path / "home")
    console.make_key()
    return console


def test_commands_claim_nothing_about_an_altered_token_and_can_overrule(console, tmp_path):
    intact = write_token(tmp_path, key_token())
    words = console.run("inspect", intact, "--json").json["comparison_words"]
    bare_words = first_words(key_token().digest)
    alter_file(intact, with_other_digest)
    shown = console.run("inspect", intact, "--json").json
    assert (shown["records"], shown["sheet"]) == ([], None)
    assert shown["comparison_words"] not in (words, bare_words)
    assert sign(console, intact).code == REFUSED

    ended = sign(console, intact, "--overrule", "Agreed by telephone")

    assert ended.code == DONE
    assert not re.search(
        r"yourself|March salaries|match(es)? the signed", ended.out + ended.err
    )
    (facts,) = signatures_in_journal(console)
    assert not {"requester", "operation", "payload_name", "sheet"} & facts.keys()


def test_journal_has_no_sheet_for_the_altered_part_of_a_transaction(console, tmp_path):
    paths = THREE_INPUTS.write(tmp_path / "drive")
    alter_file(paths[1], with_other_digest)
    assert sign(console, paths[0], "--overrule", "Agreed by telephone").code == DONE
    described = [
        {"requester", "operation", "payload_name"} & facts.keys()
        for facts in signatures_in_journal(console)
    ]
    assert [len(names) for names in described] == [3, 0, 3]
