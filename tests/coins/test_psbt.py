# SPDX-License-Identifier: Apache-2.0
"""The format of a PSBT: check X2, the limits and lock times."""

from dataclasses import replace

import pytest

from approver_gui.coins.bitcoin_scripts import key_scripts
from approver_gui.coins.psbt import MAGIC, compact_size, little_endian, parse_psbt, sized
from approver_gui.coins.transactions import MAX_PSBT_FILE_BYTES
from tests.coins.reviews import BITCOIN, alarms, read, refusal, shown
from tests.coins.wallet import COIN, KEY, PAYEE_SCRIPT, bitcoin_payment, psbt, raw_transaction

OWN = key_scripts(KEY.point).p2wpkh
PAYMENT = [(COIN - 1000, PAYEE_SCRIPT)]
TIME, HEIGHT, FALLBACK, SEQUENCE = b"\x11", b"\x12", b"\3", b"\x10"


def with_global(data, changes):
    """Change global fields. A value of None removes a field."""
    parsed = parse_psbt(data)
    fields = {**parsed.global_fields, **changes}.items()
    return replace(parsed, global_fields={k: v for k, v in fields if v is not None}).encode()


def with_inputs(*fields, version=0):
    inputs = [(COIN // len(fields), OWN, more) for more in fields]
    return psbt(inputs, PAYMENT, version=version)


@pytest.mark.parametrize("version", [0, 2])
def test_every_truncated_psbt_is_refused(version):
    data = bitcoin_payment(version=version)
    assert {refusal(data[:size], BITCOIN)[:2] for size in range(len(data))} == {"X2"}


V0, V2 = bitcoin_payment(), bitcoin_payment(version=2)
UNSIGNED = parse_psbt(V0).global_fields[b"\0"]
OUTPOINT = UNSIGNED[5:41]
MALFORMED = {
    "extra bytes at the end": V0 + b"\0",
    "contains the field f0 twice": MAGIC + b"\1\xf0\0" * 2 + V0[5:],
    "not written in its shortest form": MAGIC + b"\xfd\1\0" + V0[6:],
    "is incomplete": MAGIC + b"\xff" * 9,
    "version 1 is not supported": with_global(V0, {b"\xfb": little_endian(1)}),
    "lacks the field UNSIGNED_TX": with_global(V0, {b"\0": None}),
    "lacks the field TX_VERSION": with_global(V2, {b"\2": None}),
    "lacks the field PREVIOUS_TXID": with_inputs({b"\x0e": None}, version=2),
    "UNSIGNED_TX is not allowed in a PSBT of version 2": with_global(V2, {b"\0": UNSIGNED}),
    "FALLBACK_LOCKTIME is not allowed": with_global(V0, {FALLBACK: little_endian(5)}),
    "SEQUENCE is not allowed": with_inputs({SEQUENCE: little_endian(5)}),
    "AMOUNT is not allowed": V0[:-1] + sized(b"\3") + sized(little_endian(1, 8)) + b"\0",
    "SIGHASH_TYPE has an invalid key": with_inputs({b"\3\0": little_endian(2)}),
    "PARTIAL_SIG has an invalid key": with_inputs({b"\2" + bytes(32): b"x"}),
    "fields has extra bytes": with_inputs({b"\3": little_endian(1, 5)}),
    "fields is incomplete": with_global(V2, {b"\6": b""}),
    "contains signatures": with_global(V0, {b"\0": UNSIGNED[:41] + b"\1\x51" + UNSIGNED[42:]}),
    "has no outputs": psbt([(COIN, OWN)], []),
    "spends the same output twice": with_global(
        with_inputs({}, {}), {b"\0": raw_transaction([OUTPOINT] * 2, PAYMENT)}
    ),
    "already signed": with_inputs({b"\x08": b"\0"}, {b"\7": b"\0"}),
}


@pytest.mark.parametrize("problem", MALFORMED)
def test_malformed_psbt_is_refused_with_the_cause(problem):
    message = refusal(MALFORMED[problem], BITCOIN)
    assert message.startswith("X2")
    assert problem in message


def test_finalised_input_of_another_key_is_accepted():
    finalised = (1000, PAYEE_SCRIPT, {b"\x08": b"\0"})
    assert alarms(read(psbt([finalised, (COIN, OWN)], PAYMENT), BITCOIN)) == ["X6 doubt"]


def test_unknown_and_proprietary_fields_are_shown_and_cause_no_warning():
    data = with_inputs({b"\xf0\xaa": b"\1\2", b"\xfc\3abc\0": b"\3"})
    result = read(with_global(data[:-1] + b"\1\xf1\1\4\0", {b"\xf2": b"\5"}), BITCOIN)
    lines = set(shown(result.preview).splitlines())
    assert {"0xf0 aa | 0102", "PROPRIETARY 0361626300 | 03", "0xf1 | 04", "0xf2 | 05"} <= lines
    assert (alarms(result), result.digests) == ([], read(with_inputs({}), BITCOIN).digests)


# --- Limits ---


def test_psbt_size_is_limited_to_8_mib():
    spare = MAX_PSBT_FILE_BYTES - len(with_inputs({b"\xf0": bytes(2**16)})) + 2**16
    assert read(with_inputs({b"\xf0": bytes(spare)}), BITCOIN).preview.size == 8 * 2**20
    assert refusal(with_inputs({b"\xf0": bytes(spare + 1)}), BITCOIN) == (
        "X2 The transaction is larger than the limit of 8,192 KiB."
    )


@pytest.mark.parametrize("version", [0, 2])
def test_more_than_5000_outputs_are_refused(version):
    data = psbt([(COIN, OWN)], [(1, PAYEE_SCRIPT)] * 5001, version=version)
    assert refusal(data, BITCOIN).startswith("X2 The transaction has 5,001 outputs")


def test_outputs_larger_than_a_block_are_refused():
    data = psbt([(COIN, OWN)], [(0, b"\x6a" * 1_000_000)])
    assert refusal(data, BITCOIN) == (
        "X2 The outputs have more than 1,000,000 bytes and do not fit in a block."
    )


def test_huge_counts_are_refused_before_anything_is_allocated():
    huge = compact_size(2**64 - 1)
    assert refusal(with_global(V2, {b"\4": huge}), BITCOIN).startswith("X5")
    assert refusal(with_global(V2, {b"\5": huge}), BITCOIN).startswith("X2")
    assert "too many entries" in refusal(with_inputs({b"\0": little_endian(2) + huge}), BITCOIN)


def test_more_than_50000_fields_are_refused():
    data = with_inputs({b"\xf0" + little_endian(number): b"" for number in range(50_000)})
    assert refusal(data, BITCOIN).endswith("too many entries (limit: 50,000).")


# --- Lock times ---


def locked(fallback, *inputs):
    fields = ({key: little_endian(value) for key, value in locks.items()} for locks in inputs)
    data = with_inputs(*fields, version=2)
    return data if fallback is None else with_global(data, {FALLBACK: little_endian(fallback)})


@pytest.mark.parametrize(
    ("fallback", "inputs", "lock_time", "text"),
    [
        (None, [{}], 0, "none"),
        (499_999_999, [{}], 499_999_999, "block 499,999,999"),
        (500_000_000, [{}], 500_000_000, "1985-11-05T00:53:20Z"),
        (2**32 - 1, [{}], 2**32 - 1, "2106-02-07T06:28:15Z"),
        (900, [{HEIGHT: 7}, {}], 7, "block 7"),
        (None, [{HEIGHT: 9}, {HEIGHT: 7}], 9, "block 9"),
        (None, [{HEIGHT: 7, TIME: 10**9}, {HEIGHT: 8, TIME: 10**9}], 8, "block 8"),
        (None, [{HEIGHT: 7, TIME: 10**9}, {TIME: 10**9 - 1}], 10**9, "2001-09-09T01:46:40Z"),
    ],
)
def test_lock_time_is_shown_and_signed(fallback, inputs, lock_time, text):
    result = read(locked(fallback, *inputs), BITCOIN)
    assert f"Lock time | {text}\n" in shown(result.preview)
    old = with_inputs(*[{}] * len(inputs))
    unsigned = parse_psbt(old).global_fields[b"\0"][:-4] + little_endian(lock_time)
    assert result.digests == read(with_global(old, {b"\0": unsigned}), BITCOIN).digests


@pytest.mark.parametrize(
    "inputs",
    [[{HEIGHT: 7}, {TIME: 10**9}], [{HEIGHT: 0}], [{HEIGHT: 5 * 10**8}], [{TIME: 499_999_999}]],
)
def test_invalid_or_incompatible_lock_times_are_refused(inputs):
    assert refusal(locked(None, *inputs), BITCOIN).startswith("X2 The lock times")


def test_lock_time_is_shown_as_not_enforced_if_every_sequence_is_final():
    final = {SEQUENCE: 2**32 - 1}
    assert "| block 7 (not enforced" in shown(read(locked(7, final, final), BITCOIN).preview)
    assert "| block 7\n" in shown(read(locked(7, final, {}), BITCOIN).preview)
