# SPDX-License-Identifier: Apache-2.0
"""No change to a transaction goes unnoticed, and no file crashes a reader."""

import base64
from dataclasses import replace

import pytest

from approver_gui.coins.psbt import MAGIC, parse_psbt
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.transactions import finish_transaction, preview_transaction
from approver_gui.payloads.preview import full_text
from tests.coins.mutations import PSBTS, SAMPLES, TRANSACTIONS, mutate_bytes
from tests.coins.reviews import BITCOIN, ETHEREUM, read, shown
from tests.coins.wallet import KEY


def attempt(data, network):
    """Return a file's review, or None if it is refused. Every message is rendered."""
    try:
        review = read(data, network)
    except TransactionError as error:
        review, findings, message = None, (error.finding,), str(error)
    else:
        findings, message = review.findings, str(review.preview.summary)
    assert message
    assert all(str(finding.words) for finding in findings)
    return review


def meaning(data, review):
    """Return everything that is signed, judged or returned to the wallet."""
    kept = parse_psbt(data) if data.startswith(MAGIC) else None
    if kept:  # Version 2 may omit the final sequence, which is the default (BIP 370).
        inputs = [{b"\x10": b"\xff" * 4, **fields} for fields in kept.input_fields]
        kept = replace(kept, input_fields=inputs)
    return review.digests, review.transfers, review.fee, review.change, kept


class Observer:
    """Asserts that all the files that are shown alike have the same digests and meaning."""

    def __init__(self, original, network):
        self.network, self.seen = network, {}
        assert self.accepts(original)

    def accepts(self, data):
        if (review := attempt(data, self.network)) is None:
            return False
        current = meaning(data, review)
        earlier, other = self.seen.setdefault(shown(review.preview), (current, data))
        assert current == earlier, (data, other)
        return True


@pytest.mark.long
@pytest.mark.parametrize("name", SAMPLES)
def test_change_to_any_byte_is_refused_or_shown_unless_it_has_no_effect(name, dice, cases):
    data, network, _mutate = SAMPLES[name]
    observer, is_hex = Observer(data, network), name in TRANSACTIONS
    raw = bytes.fromhex(data[2:].decode()) if is_hex else data
    for position, byte in enumerate(raw):
        for bit in dice.sample(range(8), cases(2, 1)):
            changed = raw[:position] + bytes([byte ^ 1 << bit]) + raw[position + 1 :]
            observer.accepts(changed.hex().encode() if is_hex else changed)
    assert len(observer.seen) > 1


@pytest.mark.long
@pytest.mark.parametrize("name", SAMPLES)
def test_change_to_any_fields_is_refused_or_shown_unless_it_has_no_effect(name, dice, cases):
    original, network, mutate = SAMPLES[name]
    observer, accepted = Observer(original, network), [original]
    for _ in range(cases(1000, 200)):
        data = mutate(dice.choice((original, dice.choice(accepted))), dice)
        if observer.accepts(data):
            accepted.append(data)
    assert len(observer.seen) > 1


@pytest.mark.parametrize("name", PSBTS)
def test_unknown_field_added_to_any_map_of_a_psbt_is_shown(name):
    parsed, marker = parse_psbt(PSBTS[name]), {b"\xe0\xab\xcd": b"\x12\x34\xef"}
    variants = [replace(parsed, global_fields={**parsed.global_fields, **marker})]
    for attribute in ("input_fields", "output_fields"):
        maps = getattr(parsed, attribute)
        for index, fields in enumerate(maps):
            marked = (*maps[:index], {**fields, **marker}, *maps[index + 1 :])
            variants.append(replace(parsed, **{attribute: marked}))
    for variant in variants:
        assert "0xe0 abcd | 1234ef" in shown(read(variant.encode(), BITCOIN).preview)


def assert_handled(data, network):
    """Assert that a file is previewed, and is either refused or can be signed."""
    review = attempt(data, network)
    preview = preview_transaction(data, KEY.point.hex(), network)
    assert shown(preview) or not preview.parts
    assert all(map(full_text, (preview.kind, preview.summary, *preview.doubts, *preview.notes)))
    assert (preview.transaction is None, preview.raw) == (review is None, data)
    if review:
        assert full_text(preview.transaction.detail)
        signatures = [KEY.sign(digest) for digest in review.digests]
        signed = finish_transaction(data, KEY.point, network, signatures).data
        if network == BITCOIN:
            assert read(signed, network).digests == review.digests


@pytest.mark.long
@pytest.mark.parametrize("name", SAMPLES)
def test_damaged_file_does_not_crash_preview_review_or_signing(name, dice, cases):
    original, network, mutate = SAMPLES[name]
    for _ in range(cases(100, 25)):
        data = mutate(original, dice) if dice.randrange(3) else original
        if name in PSBTS and not dice.randrange(3):
            data = dice.choice((base64.b64encode(data), data.hex().encode()))
        if data.isascii() and not dice.randrange(4):
            data = data.decode().encode(dice.choice(("utf-16", "utf-16-be", "utf-8-sig")))
        for _ in range(dice.choice((0, 0, 1, 2, 6))):
            data = mutate_bytes(data, dice)
        assert_handled(data, network)


@pytest.mark.parametrize("network", [BITCOIN, ETHEREUM])
def test_random_bytes_do_not_crash_preview_review_or_signing(network, dice, cases):
    starts = (b"", MAGIC, b"cHNidP8", b"70736274ff", b"0x02", b"0xc9", b"{", b'"', b"\xff\xfe")
    for _ in range(cases(1000, 100)):
        noise = dice.randbytes(dice.choice((0, 1, 3, 9, 200)))
        body = dice.choice((noise, noise.hex().encode(), base64.b64encode(noise)))
        assert_handled(dice.choice(starts) + body, network)
