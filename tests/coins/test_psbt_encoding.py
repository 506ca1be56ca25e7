# SPDX-License-Identifier: Apache-2.0
"""The bytes of a PSBT. The expected values are from BIP 144, BIP 174 and BIP 370."""

import hashlib
import struct
from dataclasses import replace

import pytest

from approver_gui.coins.psbt import (
    BitcoinTransaction,
    ByteReader,
    GlobalField,
    InputField,
    OutputField,
    Psbt,
    TxInput,
    TxOutput,
    compact_size,
    field_name,
    parse_psbt,
    read_number,
    sized,
)
from approver_gui.coins.refusals import TransactionError
from tests.cases import cases

u32, u64 = struct.Struct("<I").pack, struct.Struct("<Q").pack
TXID = bytes(range(32))
INPUT, OUTPUT = TXID + u32(3) + b"\0" + u32(7), u64(2**40) + b"\2\x51\x52"
UNSIGNED = u32(2) + b"\1" + INPUT + b"\1" + OUTPUT + u32(9)
TRANSACTION = BitcoinTransaction(
    2, (TxInput(TXID, 3, 7),), (TxOutput(2**40, b"\x51\x52"),), 9, b"", has_scripts=False
)
VERSION_0 = ({b"\0": UNSIGNED}, {}, {})
VERSION_2 = (
    {b"\2": u32(2), b"\3": u32(9), b"\4": b"\1", b"\5": b"\1", b"\xfb": u32(2)},
    {b"\x0e": TXID, b"\x0f": u32(3), b"\x10": u32(7)},
    {b"\3": u64(2**40), b"\4": b"\x51\x52"},
)
TYPES = (GlobalField, InputField, OutputField)
NAMES = (
    {0: "UNSIGNED_TX", 1: "XPUB", 2: "TX_VERSION", 3: "FALLBACK_LOCKTIME", 4: "INPUT_COUNT"}
    | {5: "OUTPUT_COUNT", 6: "TX_MODIFIABLE", 0xFB: "VERSION", 0xFC: "PROPRIETARY"},
    {0: "NON_WITNESS_UTXO", 1: "WITNESS_UTXO", 2: "PARTIAL_SIG", 3: "SIGHASH_TYPE"}
    | {4: "REDEEM_SCRIPT", 5: "WITNESS_SCRIPT", 6: "BIP32_DERIVATION", 7: "FINAL_SCRIPTSIG"}
    | {8: "FINAL_SCRIPTWITNESS", 0x0E: "PREVIOUS_TXID", 0x0F: "OUTPUT_INDEX", 0x10: "SEQUENCE"}
    | {0x11: "REQUIRED_TIME_LOCKTIME", 0x12: "REQUIRED_HEIGHT_LOCKTIME", 0x13: "TAP_KEY_SIG"}
    | {0x17: "TAP_INTERNAL_KEY", 0x18: "TAP_MERKLE_ROOT", 0xFC: "PROPRIETARY"},
    {0: "REDEEM_SCRIPT", 1: "WITNESS_SCRIPT", 2: "BIP32_DERIVATION", 3: "AMOUNT", 4: "SCRIPT"}
    | {5: "TAP_INTERNAL_KEY", 6: "TAP_TREE", 0xFC: "PROPRIETARY"},
)
INCOMPLETE = "X2 The PSBT or one of its fields is incomplete."
EXTRA_BYTES = "X2 The PSBT or one of its fields has extra bytes at the end."


def encoded(*maps):
    pairs = ([sized(k) + sized(v) for k, v in it.items() if v is not None] for it in maps)
    return b"psbt\xff" + b"".join(b"".join(fields) + b"\0" for fields in pairs)


def changed(maps, index, fields):
    """Encode a PSBT with other fields in one of its maps. A value of None removes a field."""
    return encoded(*(it | fields if at == index else it for at, it in enumerate(maps)))


def txid_of(data):
    return hashlib.sha256(hashlib.sha256(data).digest()).digest()


def problem(data, read=parse_psbt):
    """Return the check ID and the message with which bytes are refused, or None."""
    try:
        read(data)
    except TransactionError as error:
        return f"{error.finding.check_id} {error.finding.words}"
    return None


@cases(
    ("maps", "version", "txid"),
    {"version 0": (VERSION_0, 0, txid_of(UNSIGNED)), "version 2": (VERSION_2, 2, b"")},
)
def test_psbt_is_parsed_and_encoded_again_unchanged(maps, version, txid):
    data, transaction = encoded(*maps), replace(TRANSACTION, txid=txid)
    parsed = parse_psbt(data + b"\r\n")
    assert parsed == Psbt(version, transaction, maps[0], maps[1:2], maps[2:], (None,))
    assert parsed.encode() == data
    assert repr(parsed) == f"Psbt(version={version}, transaction={transaction!r})"


def test_outpoint_and_output_are_encoded_as_in_a_transaction():
    assert TRANSACTION.inputs[0].outpoint == INPUT[:36]
    assert TRANSACTION.outputs[0].encode() == OUTPUT


@pytest.mark.parametrize(
    ("number", "data"),
    [
        (0, "00"),
        (252, "fc"),
        (253, "fd fd00"),
        (0xFFFF, "fd ffff"),
        (0x10000, "fe 00000100"),
        (0xFFFFFFFF, "fe ffffffff"),
        (0x100000000, "ff 0000000001000000"),
    ],
)
def test_count_is_written_and_read_in_its_shortest_form(number, data):
    assert compact_size(number) == bytes.fromhex(data)
    assert ByteReader(bytes.fromhex(data)).count() == number


@pytest.mark.parametrize("index", range(3))
def test_field_is_named_as_in_the_bips_or_by_its_type(index):
    for number in range(256):
        name = NAMES[index].get(number, f"0x{number:02x}")
        assert field_name(bytes([number]), TYPES[index]) == name
        assert field_name(bytes([number, 0xAB, 1]), TYPES[index]) == f"{name} ab01"


@pytest.mark.parametrize(
    ("index", "number", "sizes"),
    [(0, 1, {78}), (1, 2, {33, 65}), (1, 6, {33, 65}), (2, 2, {33, 65}), (1, 3, {0})],
)
def test_key_data_must_have_the_size_that_its_type_requires(index, number, sizes):
    invalid = f"X2 The PSBT field {NAMES[index][number]} has an invalid key."
    for size in (0, 1, 32, 33, 34, 64, 65, 66, 77, 78, 79):
        data = changed(VERSION_0, index, {bytes([number]) + b"\xf0" * size: b""})
        assert problem(data) == (None if size in sizes else invalid)


@pytest.mark.parametrize("key", [b"\xfc\3abc\0", b"\xf0\0"])
def test_proprietary_and_unknown_keys_may_have_any_data(key):
    assert problem(changed(VERSION_0, 1, {key: b""})) is None


@pytest.mark.parametrize(
    ("index", "numbers", "allowed"),
    [
        (0, (2, 3, 4, 5, 6), b"\1" + bytes(78)),
        (1, (0x0E, 0x0F, 0x10, 0x11, 0x12), b"\x13"),
        (2, (3, 4), b"\5"),
    ],
)
def test_version_0_refuses_only_the_fields_of_version_2(index, numbers, allowed):
    for number in numbers:
        assert problem(changed(VERSION_0, index, {bytes([number]): b"\1"})) == (
            f"X2 The field {NAMES[index][number]} is not allowed in a PSBT of version 0."
        )
    assert problem(changed(VERSION_0, index, {allowed: b""})) is None


@cases(
    ("data", "expected"),
    {
        "other file": (b"psbu\xff", "X2 The file is not a PSBT."),
        "letter at the end": (encoded(*VERSION_0) + b"X", EXTRA_BYTES),
        "space at the end": (encoded(*VERSION_0) + b" ", EXTRA_BYTES),
        "truncated": (encoded(*VERSION_0)[:-1], INCOMPLETE),
        "long key twice": (
            b"psbt\xff" + (b"\x29" + b"\xf0" * 41 + b"\0") * 2,
            f"X2 The PSBT contains the field {'f0' * 40} twice.",
        ),
        "long form of a count": (
            b"psbt\xff\xfd\xfc\0",
            "X2 A length in the PSBT is not written in its shortest form.",
        ),
        "version 3": (
            changed(VERSION_2, 0, {b"\xfb": u32(3)}),
            "X2 PSBT version 3 is not supported.",
        ),
        "explicit version 0": (changed(VERSION_0, 0, {b"\xfb": u32(0)}), None),
        "transaction in version 2": (
            changed(VERSION_2, 0, {b"\0": UNSIGNED}),
            "X2 The field UNSIGNED_TX is not allowed in a PSBT of version 2.",
        ),
        "redeem script in version 2": (changed(VERSION_2, 2, {b"\0": b"\x51"}), None),
        "no script": (
            changed(VERSION_2, 2, {b"\4": None}),
            "X2 The PSBT lacks the field SCRIPT.",
        ),
        "no index": (
            changed(VERSION_2, 1, {b"\x0f": None}),
            "X2 The PSBT lacks the field OUTPUT_INDEX.",
        ),
        "one byte of flags": (changed(VERSION_2, 0, {b"\6": b"\3"}), None),
        "no byte of flags": (changed(VERSION_2, 0, {b"\6": b""}), INCOMPLETE),
        "two bytes of flags": (changed(VERSION_2, 0, {b"\6": b"\3\0"}), EXTRA_BYTES),
        "long previous transaction": (
            changed(VERSION_0, 1, {b"\0": UNSIGNED + b"\0"}),
            EXTRA_BYTES,
        ),
        "script in the first input": (
            encoded({b"\0": u32(2) + b"\2" + INPUT[:36] + b"\1\x51" + u32(7) + UNSIGNED[5:]}),
            "X2 The unsigned transaction in the PSBT contains signatures.",
        ),
    },
)
def test_psbt_is_refused_only_if_it_breaks_a_rule(data, expected):
    assert problem(data) == expected


def test_missing_number_has_its_default():
    assert read_number({}, InputField.SIGHASH_TYPE, 1) == 1
    assert read_number({b"\3": u32(0x81)}, InputField.SIGHASH_TYPE, 1) == 0x81


def test_version_2_has_a_final_sequence_and_no_lock_time_by_default():
    top, spent, paid = VERSION_2
    parsed = parse_psbt(encoded(top | {b"\3": None}, spent | {b"\x10": None}, paid))
    assert (parsed.transaction.inputs[0].sequence, parsed.transaction.lock_time) == (
        2**32 - 1,
        0,
    )


@pytest.mark.parametrize(
    ("locks", "expected"),
    [
        ([(None, 1), (None, None)], 1),
        ([(None, 5), (None, 499_999_999)], 499_999_999),
        ([(500_000_000, None)], 500_000_000),
        ([(10**9, 7), (10**9 + 1, 6)], 7),
        ([(10**9, 7), (10**9 + 1, None)], 10**9 + 1),
        ([(499_999_999, None)], None),
        ([(None, 0)], None),
        ([(None, 500_000_000)], None),
        ([(10**9, None), (None, 7)], None),
    ],
)
def test_lock_time_is_the_highest_of_the_kind_that_every_input_supports(locks, expected):
    top, spent, paid = VERSION_2
    inputs = (
        spent
        | {key: u32(n) for key, n in ((b"\x11", time), (b"\x12", height)) if n is not None}
        for time, height in locks
    )
    data = encoded(top | {b"\4": bytes([len(locks)])}, *inputs, paid)
    if expected:
        assert parse_psbt(data).transaction.lock_time == expected
    else:
        assert problem(data) == "X2 The lock times of the inputs are invalid or incompatible."


def test_witnesses_of_a_previous_transaction_are_not_part_of_its_txid():
    body = b"\2" + INPUT * 2 + UNSIGNED[46:-4]
    previous = u32(2) + b"\0\1" + body + b"\2\1a\2bc" + b"\0" + u32(9)
    expected = replace(
        TRANSACTION, inputs=TRANSACTION.inputs * 2, txid=txid_of(u32(2) + body + u32(9))
    )
    for maps in (VERSION_0, VERSION_2):
        assert parse_psbt(changed(maps, 1, {b"\0": previous})).previous == (expected,)


def test_unsigned_transaction_without_inputs_is_not_read_as_having_witnesses():
    parsed = parse_psbt(encoded({b"\0": u32(2) + b"\0\1" + OUTPUT + u32(9)}, {}))
    assert (parsed.transaction.inputs, parsed.transaction.outputs) == ((), TRANSACTION.outputs)


# --- Limits. A count within its limit fails later, because the items are missing. ---


@pytest.mark.parametrize(
    ("inputs", "outputs", "expected"),
    [
        (100, 1, INCOMPLETE),
        (101, 1, "X5 The transaction has 101 inputs, but the limit is 100."),
        (1000, 1, "X5 The transaction has 1,000 inputs, but the limit is 100."),
        (0, 5000, INCOMPLETE),
        (0, 5001, "X2 The transaction has 5,001 outputs, but the limit is 5,000."),
    ],
)
def test_numbers_of_inputs_and_outputs_are_limited_only_in_the_new_transaction(
    inputs, outputs, expected
):
    counts = compact_size(inputs), compact_size(outputs)
    start = u32(2) + b"".join(counts)
    assert problem(encoded({b"\0": start})) == expected
    assert problem(encoded(VERSION_2[0] | {b"\4": counts[0], b"\5": counts[1]})) == expected
    assert problem(changed(VERSION_0, 1, {b"\0": start})) == INCOMPLETE


def test_psbt_may_have_50000_fields():
    def read(data):
        return ByteReader(data, 49_999).fields()

    assert read(b"\1a\1b\0") == {b"a": b"b"}
    assert problem(b"\1a\0\1b\0\0", read) == (
        "X2 The PSBT is damaged or has too many entries (limit: 50,000)."
    )


def test_reader_counts_inputs_outputs_and_witness_items():
    reader = ByteReader(u32(2) + b"\0\1" + UNSIGNED[4:-4] + b"\3\0\0\0" + u32(9))
    reader.transaction()
    assert reader.items == 5


@pytest.mark.parametrize(
    ("count", "expected"),
    [
        (499_998, INCOMPLETE),
        (499_999, "X2 The PSBT is damaged or has too many entries (limit: 500,000)."),
    ],
)
def test_distinct_previous_transactions_may_have_500000_items_together(count, expected):
    top, spent, paid = VERSION_2
    previous = (UNSIGNED, UNSIGNED, u32(2) + compact_size(count))
    inputs = (spent | {b"\0": transaction} for transaction in previous)
    assert problem(encoded(top | {b"\4": b"\3"}, *inputs, paid)) == expected
