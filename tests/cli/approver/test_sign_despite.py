# SPDX-License-Identifier: Apache-2.0
"""``sign`` passes a rejection or withdrawal only if ``--despite`` names it."""

from datetime import timedelta

import pytest

from approver_gui.flows.exchange.withdrawals import dump_notice
from approver_gui.tokens.codec import parse
from tests.builders import ISSUED_AT
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import AS_USER1, Console, printed_despite
from tests.flows.approving.operation import key_token, write_token
from tests.keys.stand_ins import PASSPHRASE

REASON = "--acknowledge", "The weekly file"


@pytest.fixture
def sign(keyed_console, tmp_path):
    out = tmp_path / "replies"
    out.mkdir()
    return lambda token, *options: keyed_console.run(
        "sign", token, *AS_USER1, "--out", out, *options, typed=[PASSPHRASE]
    )


def reject(console, token, user):
    out = token.with_name(f"{token.stem}.{user}.rejected.json")
    options = "--key", "mine", "--as", user, "--reason", "Wrong account", "--out", out
    assert console.run("reject", token, *options, typed=[PASSPHRASE]).code == DONE


def next_token(folder):
    folder.mkdir()
    return write_token(folder, key_token(issued_at=ISSUED_AT + timedelta(seconds=1)))


def test_own_rejection_has_the_same_name_for_its_token_and_the_next(
    keyed_console, sign, token_with_sheet, tmp_path
):
    reject(keyed_console, token_with_sheet, "user1")
    later = next_token(tmp_path / "later")
    same, renewed = sign(token_with_sheet, *REASON), sign(later, *REASON)
    assert (same.code, renewed.code) == (REFUSED, REFUSED)
    names = printed_despite(same)
    assert (names, names[1][:6]) == (printed_despite(renewed), "user1-")
    assert [sign(later, *it).code for it in (names, (*REASON, *names))] == [REFUSED, DONE]


@pytest.mark.long
def test_each_colleague_and_withdrawal_needs_its_own_name(sign, token_with_sheet, tmp_path):
    for user in ("user2", "user3"):
        (colleague := Console(tmp_path / user)).make_key()
        reject(colleague, token_with_sheet, user)
    digest = parse(token_with_sheet.read_bytes()).digest.hex()
    token_with_sheet.with_name("a.withdrawn.txt").write_bytes(dump_notice("0a1b2c3d", [digest]))
    names = printed_despite(sign(token_with_sheet, *REASON))
    assert sorted(it[:-7] for it in names[1::2]) == ["user2", "user3", "withdrawn"]
    assert f"withdrawn-{digest[:6]}" in names
    assert printed_despite(sign(token_with_sheet, *REASON, *names[2:])) == names[:2]
    assert sign(token_with_sheet, *REASON, *names).code == DONE
