# SPDX-License-Identifier: Apache-2.0
"""Tests for the files that form a batch, and for the rule that nothing is signed unseen."""

from dataclasses import replace
from datetime import timedelta
from hashlib import sha256

import pytest

from approver_gui.flows.approving.batch.batch_review import BatchReview, opening_batch
from approver_gui.flows.approving.checks.checksums import ChecksumOrigin
from approver_gui.flows.exchange.hand_over import hand_over
from approver_gui.tokens.codec import batch_digest
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetPayload
from tests.flows.approving.operation import RSA_ARGUMENTS, a_sheet, key_token, write_token
from tests.flows.harness import USER1
from tests.keys.stand_ins import secret

BINARY = bytes(range(256))


def send(approver, name, data=b"", stem="", **changes):
    """Write a new token, sheet and payload. Returns the token's path and the sheet."""
    approver.clock.move(seconds=1)
    data, now = data or f"Notes for {name}\n".encode(), approver.clock()
    token = key_token(issued_at=now)
    sheet = a_sheet(
        token,
        payload=data,
        arguments=RSA_ARGUMENTS,
        made_at=now,
        valid_until=now + timedelta(minutes=10),
    )
    payload = SheetPayload(name, len(data), sha256(data).digest())
    sheet = replace(sheet, payload=payload, **changes)
    return write_token(approver.drive, token, sheet, data, stem or name), sheet


def open_batch(approver, path):
    *_progress, result = opening_batch(approver.flow, path, "")
    return result


def digest_of(batch):
    return batch_digest(file.digest for file in batch.words)


def states(batch):
    return [entry.state.name for entry in batch.entries]


def seen(batch):
    for entry in batch.entries:
        batch = batch.with_seen(entry.opened)
    return batch


def signed_names(approver, batch, **options):
    result = batch.sign(approver.flow, USER1, secret(), **options)
    assert approver.flow.unlocked is None
    return [it.opened.attached_sheet.file.sheet.payload.name for it in result.signed]


def compare(approver, batch, text):
    first, *others = batch.comparable
    origin = ChecksumOrigin(others=tuple(it.attached_sheet for it in others))
    list(approver.flow.comparing_checksum(first, text, origin))
    return batch.check_again(approver.flow)


def test_both_roles_get_the_same_words_for_any_order_and_first_file(approver, dice):
    stems = dice.sample(range(100), 6)
    paths, sheets = zip(
        *(send(approver, f"{n}.txt", stem=str(stems[n])) for n in range(6)), strict=True
    )
    own = hand_over(dice.sample(sheets, 6), lambda sheet: sheet)
    expected = batch_digest(sha256(new(sheet).body).digest() for sheet in own)
    assert {digest_of(open_batch(approver, path)) for path in paths} == {expected}


@pytest.mark.parametrize("change", ["changed", "added", "removed"])
def test_words_differ_if_a_file_is_changed_added_or_removed(approver, dice, change):
    paths = [send(approver, f"{number}.txt")[0] for number in range(4)]
    before = digest_of(open_batch(approver, paths[0]))
    number = dice.randrange(1, 4)
    if change == "removed":
        paths[number].unlink()
    else:
        send(approver, f"{number}.txt" if change == "changed" else "new.txt", b"Other\n")
    assert digest_of(open_batch(approver, paths[0])) != before


def test_batch_omits_expired_and_replaced_tokens_and_other_keys(approver):
    send(approver, "expired.txt")
    approver.clock.move(minutes=11)
    send(approver, "a.txt", stem="replaced")
    first, sheet = send(approver, "a.txt")
    other, _sheet = send(approver, "other.txt", key=replace(sheet.key, label="other"))
    second, _sheet = send(approver, "b.txt")
    assert [it.opened.path for it in open_batch(approver, first).entries] == [first, second]
    assert not isinstance(open_batch(approver, other), BatchReview)


def test_only_opened_or_matching_files_without_a_warning_are_signed(approver):
    first, _sheet = send(approver, "a-opened.txt")
    send(approver, "b-unopened.txt")
    for name in ("c-matches", "d-differs", "e-unlisted"):
        send(approver, name, BINARY + name.encode())
    batch = open_batch(approver, first)
    assert signed_names(approver, batch) == []
    for index in (0, 3, 4):
        batch = batch.with_seen(batch.entries[index].opened)
    digest = sha256(BINARY + b"c-matches").hexdigest()
    batch = compare(approver, batch, f"{digest}  c-matches\n{'0' * 64}  d-differs\n")
    assert states(batch) == ["OPENED", "UNSEEN", "MATCHES", "SEPARATE", "NOT_SHOWN"]
    assert signed_names(approver, batch) == ["c-matches", "a-opened.txt"]


def test_checksum_without_a_name_is_compared_with_no_file(approver):
    first, _sheet = send(approver, "a", BINARY)
    send(approver, "b", BINARY * 2)
    batch = compare(approver, open_batch(approver, first), sha256(BINARY * 2).hexdigest())
    assert states(batch) == ["NOT_SHOWN"] * 2


def test_files_that_change_or_arrive_later_affect_neither_words_nor_signatures(approver):
    (first, _sheet), (_second, shown) = send(approver, "a.txt"), send(approver, "b.txt")
    batch = seen(open_batch(approver, first))
    send(approver, "b.txt", b"Replaced\n")
    send(approver, "c.txt")
    checked = batch.check_again(approver.flow)
    assert checked.words == batch.words
    signed = checked.sign(approver.flow, USER1, secret()).signed
    assert (len(signed), signed[1].sheet.sheet) == (2, shown)


def test_file_with_a_new_warning_is_refused_at_signing(approver):
    first, _sheet = send(approver, "a.txt")
    approver.clock.move(minutes=6)
    send(approver, "b.txt")
    batch = seen(open_batch(approver, first))
    approver.clock.move(minutes=6)
    assert signed_names(approver, batch) == ["b.txt"]


def test_second_copy_of_a_payload_and_a_left_out_file_are_not_signed(approver):
    first, _sheet = send(approver, "a.txt", b"Same\n")
    send(approver, "b.txt", b"Same\n")
    third, _sheet = send(approver, "c.txt")
    batch = seen(open_batch(approver, first)).with_left_out(third, is_left_out=True)
    assert states(batch) == ["OPENED", "SEPARATE", "LEFT_OUT"]
    assert signed_names(approver, batch) == ["a.txt"]


def test_renewed_tokens_are_signed_only_if_the_repetition_is_accepted(approver):
    for _round in range(2):
        approver.clock.move(minutes=11)
        first, _sheet = send(approver, "a.txt")
        send(approver, "b.txt")
        batch = seen(open_batch(approver, first))
        names = signed_names(approver, batch)
    assert (states(batch), names) == (["REPEATED"] * 2, [])
    assert signed_names(approver, batch, accepts_repeats=True) == ["a.txt", "b.txt"]


def test_tick_for_renewed_tokens_approves_an_operation_only_once(approver):
    first, _sheet = send(approver, "a.txt", b"Same\n")
    approver.approve(approver.flow.open(first))
    approver.clock.move(minutes=11)
    first, _sheet = send(approver, "a.txt", b"Same\n")
    send(approver, "b.txt", b"Same\n")
    batch = open_batch(approver, first)
    assert signed_names(approver, batch, accepts_repeats=True) == ["a.txt"]


def test_files_with_different_reasons_in_a_downloads_folder_are_no_batch(approver):
    first, _sheet = send(approver, "a.txt", reason="Salaries")
    send(approver, "b.txt", reason="Suppliers")
    assert not isinstance(open_batch(approver, first), BatchReview)
