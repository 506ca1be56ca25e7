# SPDX-License-Identifier: Apache-2.0
"""Tests that the commands act on everything that is known about an operation."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.journal import JournalEvent
from approver_gui.tokens import request_file
from approver_gui.tokens.codec import parse
from approver_gui.tokens.operation_file import parse_operation
from tests.builders import a_file
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import AS_USER1, output_of
from tests.flows.approving.operation import PAYLOAD, SALARIES, a_sheet, key_token, write_payload
from tests.flows.approving.receipts import a_receipt, write_request
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.real_life import iban, payments


@pytest.fixture
def sign(keyed_console):
    def signing(path, *options, typed=(PASSPHRASE,)):
        out = path.with_name("signed.json")
        return keyed_console.run("sign", path, *AS_USER1, "--out", out, *options, typed=typed)

    return signing


def write_review_request(folder, data):
    folder.mkdir()
    sheet = a_sheet(key_token(), data)
    sheet = replace(sheet, valid_until=sheet.made_at + timedelta(days=7))
    (folder / SALARIES).write_bytes(data)
    (path := folder / "a.request.json").write_bytes(request_file.dump(request_file.new(sheet)))
    return path


@pytest.mark.long
def test_replace_withdraws_the_waiting_acceptance_or_says_that_there_is_none(
    sign, keyed_console, tmp_path
):
    first = sign(write_review_request(tmp_path / "1", b"First\n"), "--replace")
    assert (first.code, "no waiting acceptance" in first.err) == (DONE, True)
    second = sign(write_review_request(tmp_path / "2", b"Second\n"), "--replace")
    assert (second.code, "Withdrew your acceptance" in second.out) == (DONE, True)
    assert sign(write_review_request(tmp_path / "3", b"Third\n")).code == DONE
    assert keyed_console.event_names().count(JournalEvent.ACCEPTANCE_WITHDRAWN) == 1


def test_acknowledgement_does_not_cover_a_warning_that_appears_at_the_prompt(
    sign, keyed_console, tmp_path
):
    first, second = (write_request(tmp_path / str(hsms), hsms=hsms) for hsms in (1, 2))

    def passphrase():
        assert sign(first).code == DONE
        yield PASSPHRASE

    ended = sign(second, "--acknowledge", "Checked by telephone", typed=passphrase())
    assert (ended.code, "new warning" in ended.err) == (REFUSED, True)
    assert not second.with_name("signed.json").exists()
    assert keyed_console.event_names().count(JournalEvent.TOKEN_SIGNED) == 1


def test_receipt_for_another_token_is_noted_but_leaves_the_approval_pending(
    sign, keyed_console, tmp_path
):
    own, other, later = (write_request(tmp_path / str(hsms), hsms=hsms) for hsms in (1, 2, 3))
    assert sign(own).code == DONE
    pending = keyed_console.run("journal", "pending", "--json").json["pending"]
    sheet = parse_operation(other.with_name("request.sheet.json").read_bytes())
    path = tmp_path / "receipt.json"
    path.write_bytes(dump(a_receipt(parse(other.read_bytes()), sheet)))
    for _ in range(2):
        assert keyed_console.run("inspect", path, "--record").code == REFUSED
    assert keyed_console.event_names().count(JournalEvent.RECEIPT_NOTED) == len(pending) == 1
    assert keyed_console.run("journal", "pending", "--json").json["pending"] == pending
    ended = sign(later, typed=())
    assert (ended.code, "V5" in ended.out) == (REFUSED, True)


def test_changed_account_is_noticed_after_the_key_that_approved_it_is_deleted(
    sign, keyed_console, tmp_path
):
    def run_to(account, number):
        payload = payments([("Acme", iban(account), "830.00", "EUR", f"Invoice {number}")])
        return write_payload(tmp_path / str(number), "payments.xml", payload, hsms=number)

    assert sign(run_to(1, 1), "--acknowledge", "The first run").code == DONE
    assert keyed_console.run("keys", "delete", "mine", "--confirm", "mine").code == DONE
    keyed_console.make_key()
    ended = sign(run_to(2, 2))
    assert ended.code == REFUSED
    assert re.search(r"S10 .*Acme.* account", output_of(ended))


@pytest.mark.parametrize(("payload", "code"), [(PAYLOAD, REFUSED), (b"Other\n", DONE)])
def test_rejection_of_an_altered_token_applies_to_the_operations_next_token(
    sign, keyed_console, tmp_path, payload, code
):
    altered = write_payload(tmp_path / "1", SALARIES, PAYLOAD, hsms=1)
    altered.write_bytes(a_file(replace(parse(altered.read_bytes()), digest=bytes(32))))
    options = ("--key", "mine", "--as", "user1", "--reason", "Forged")
    assert keyed_console.run("reject", altered, *options, typed=[PASSPHRASE]).code == DONE
    ended = sign(write_payload(tmp_path / "2", SALARIES, payload, hsms=2))
    assert (ended.code, "Forged" in ended.out) == (code, code == REFUSED)
