# SPDX-License-Identifier: Apache-2.0
"""No change to a transaction goes unnoticed, and no file crashes a reader."""

import base64
from dataclasses import replace

import pytest

from approver_gui.coins.psbt import MAGIC, parse_psbt
from tests.coins.mutations import PSBTS, SAMPLES, TRANSACTIONS, mutate_bytes
from tests.coins.review_checks import (
    ReviewObserver,
    assert_handled,
)
from tests.coins.reviews import BITCOIN, ETHEREUM, read, shown


@pytest.mark.long
@pytest.mark.parametrize("name", SAMPLES)
def test_change_to_any_byte_is_refused_or_shown_unless_it_has_no_effect(name, dice, cases):
    data, network, _mutate = SAMPLES[name]
    observer, is_hex = ReviewObserver(data, network), name in TRANSACTIONS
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
    observer, accepted = ReviewObserver(original, network), [original]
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
