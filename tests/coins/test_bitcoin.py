# SPDX-License-Identifier: Apache-2.0
"""The review of a PSBT: amounts, change, digests and checks X3 to X13."""

import hashlib

import pytest

from approver_gui.coins.bitcoin_scripts import key_scripts, p2sh, p2wsh, script_address
from approver_gui.coins.bitcoin_signing import add_signatures, verify_inputs
from approver_gui.coins.networks import parse_network
from approver_gui.coins.psbt import compact_size, little_endian, parse_psbt, sized
from approver_gui.coins.secp256k1 import LowSignature
from approver_gui.payloads.preview import Coverage
from tests.coins.reviews import (
    BITCOIN,
    alarms,
    headline,
    in_groups,
    messages_of,
    read,
    refusal,
    shown,
)
from tests.coins.wallet import (
    COIN,
    COSIGNER,
    KEY,
    PAYEE_SCRIPT,
    WalletKey,
    bitcoin_payment,
    multisig,
    psbt,
    raw_transaction,
)

OWN, OTHER = key_scripts(KEY.point), key_scripts(COSIGNER.point)
SHARED = multisig(2, KEY.point, COSIGNER.point)
THIEFS = multisig(1, KEY.point, WalletKey("thief").point)
FORMS = {
    "p2wpkh": (OWN.p2wpkh, {}),
    "p2sh-p2wpkh": (OWN.p2sh_p2wpkh, {b"\4": OWN.p2wpkh}),
    "p2sh-p2wpkh without its script": (OWN.p2sh_p2wpkh, {}),
    "p2pkh": (OWN.p2pkh, {}),
    "p2wsh": (p2wsh(SHARED), {b"\5": SHARED}),
    "p2sh-p2wsh": (p2sh(p2wsh(SHARED)), {b"\4": p2wsh(SHARED), b"\5": SHARED}),
}
OURS, FROM_SHARED = (COIN, OWN.p2wpkh), (COIN, *FORMS["p2wsh"])
PAYMENT = [(COIN - 1000, PAYEE_SCRIPT)]
TAPROOT = b"\x51\x20" + KEY.point[1:]
PAYEE_ADDRESS = "bc1qsy0kj864stxjgkx774n4wk3suep6cf0tw70qjy"


def review(inputs, outputs, **options):
    return read(psbt(inputs, outputs, **options), BITCOIN)


def refused(inputs, outputs=PAYMENT):
    return refusal(psbt(inputs, outputs), BITCOIN)


def address(script):
    return script_address(script, parse_network(BITCOIN))


def witness_utxo(satoshis, script):
    return {b"\1": little_endian(satoshis, 8) + sized(script)}


def double_hash(data):
    return hashlib.sha256(hashlib.sha256(data).digest()).digest()


# --- The fee rate ---


@pytest.mark.parametrize(
    ("form", "vbytes"),
    [
        ("p2wpkh", 110),
        ("p2sh-p2wpkh", 133),
        ("p2sh-p2wpkh without its script", 133),
        ("p2pkh", 189),
        ("p2wsh", 138),
        ("p2sh-p2wsh", 173),
    ],
)
def test_fee_rate_is_estimated_from_the_signed_size(form, vbytes):
    result = review([(COIN, *FORMS[form])], [(COIN - 25 * vbytes, PAYEE_SCRIPT)])
    assert str(result.preview.transaction.detail).endswith("Estimated fee rate 25.00 sat/vB.")
    assert result.fee_rate == 25


def test_fee_rate_is_an_upper_bound_if_another_input_has_an_unknown_script():
    result = review([OURS, (2000, p2wsh(b"unknown"))], [(COIN, PAYEE_SCRIPT)])
    assert "Estimated fee rate | at most 13.25 sat/vB" in shown(result.preview)
    assert result.fee_rate is None


def test_padded_signature_of_another_input_does_not_lower_the_fee_rate():
    plain, padded = (
        review([OURS, (2000, OTHER.p2wpkh, fields)], [(COIN, PAYEE_SCRIPT)]).fee_rate
        for fields in ({}, {b"\x08": b"\1" + sized(bytes(9000))})
    )
    assert str(plain) == str(padded) == "11.24"


# --- Honest files ---


@pytest.mark.parametrize("version", [0, 2])
@pytest.mark.parametrize("form", FORMS)
def test_payment_from_each_input_type_causes_no_warning(form, version):
    script, fields = FORMS[form]
    outputs = [(150_000_000, PAYEE_SCRIPT), (49_997_000, script)]
    result = review([(COIN, script, fields)] * 2, outputs, version=version)
    assert (alarms(result), result.preview.doubts) == ([], ())
    assert (result.fee, result.change, len(set(result.digests))) == (3000, 49_997_000, 2)
    assert headline(result) == f"Pay 1.5 BTC to {in_groups(PAYEE_ADDRESS)}"
    facts = {str(name): str(value) for name, value in result.preview.transaction.key_facts}
    signers = "2 of 2 keys" if "p2wsh" in form else "only this key"
    assert facts.pop("Estimated fee rate") == f"{result.fee_rate} sat/vB"
    assert facts == {
        "Fee": "0.00003 BTC",
        "Back to the same wallet": "0.49997 BTC",
        "From": f"{in_groups(address(script))} ({signers})",
        "Network": "Bitcoin",
        "Your approval allows": "2 signatures",
    }
    assert result.preview.coverage is Coverage.COMPLETE


@pytest.mark.parametrize("form", FORMS)
def test_digest_covers_the_data_that_the_input_type_requires(form):
    script, fields = FORMS[form]
    data = psbt([(5000, OTHER.p2wpkh), (COIN, script, fields)], PAYMENT)
    first, second = (item.outpoint for item in parse_psbt(data).transaction.inputs)
    sequence, outputs = b"\xfd\xff\xff\xff", little_endian(COIN - 1000, 8) + sized(PAYEE_SCRIPT)
    code = sized(fields.get(b"\5", OWN.p2pkh))
    if form == "p2pkh":
        body = b"\2" + first + b"\0" + sequence + second + code + sequence + b"\1" + outputs
    else:
        body = double_hash(first + second) + double_hash(sequence * 2)
        body += second + code + little_endian(COIN, 8) + sequence + double_hash(outputs)
    assert read(data, BITCOIN).digests == (
        double_hash(b"\2\0\0\0" + body + b"\0\0\0\0\1\0\0\0"),
    )


@pytest.mark.parametrize("cosigner", [None, COSIGNER.point])
def test_psbt_versions_0_and_2_have_the_same_digests(cosigner):
    old, new = (bitcoin_payment(inputs=3, cosigner=cosigner, version=n) for n in (0, 2))
    assert read(old, BITCOIN).digests == read(new, BITCOIN).digests


@pytest.mark.parametrize(
    ("satoshis", "text"),
    [
        (0, "0"),
        (1, "0.00000001"),
        (10, "0.0000001"),
        (100 * COIN, "100"),
        (21_000_000 * COIN - 1, "20,999,999.99999999"),
        (21_000_000 * COIN, "21,000,000"),
    ],
)
def test_amount_is_exact(satoshis, text):
    result = review([(satoshis, OWN.p2wpkh)], [(satoshis, PAYEE_SCRIPT)])
    assert headline(result).startswith(f"Pay {text} BTC to bc1q")
    assert f"{PAYEE_ADDRESS} | {text} BTC" in shown(result.preview)
    assert result.preview.parts[0].payments[0].amount * COIN == satoshis


def test_several_payments_are_summed_and_listed_in_order():
    scripts = (OTHER.p2pkh, OTHER.p2sh_p2wpkh, p2wsh(SHARED), TAPROOT, OTHER.p2pkh)
    result = review([OURS], [(19_999_000 + n, script) for n, script in enumerate(scripts)])
    assert (headline(result), alarms(result)) == ("Pay 0.9999501 BTC in 5 payments", [])
    starts = [cells[0][:4] for cells in result.preview.parts[0].lines]
    assert [starts[0][0], starts[1][0], *starts[2:4]] == ["1", "3", "bc1q", "bc1p"]
    uses = result.preview.transaction.addresses
    assert [use.payments for use in uses] == [(1, 5), (2,), (3,), (4,)]


@pytest.mark.long
def test_5000_outputs_are_all_listed():
    scripts = [p2wsh(little_endian(number)) for number in range(5000)]
    result = review([OURS], [(19_990, script) for script in scripts])
    assert (headline(result), alarms(result)) == ("Pay 0.9995 BTC in 5,000 payments", [])
    assert result.preview.parts[0].lines[-1][0] == address(scripts[-1])


# --- Change ---


@pytest.mark.parametrize("script", OWN)
def test_output_to_any_script_of_the_key_counts_as_change(script):
    result = review([OURS], [(COIN - 1000, script)])
    assert (result.change, result.transfers, alarms(result)) == (COIN - 1000, (), [])
    assert headline(result) == "Move 0.99999 BTC within the same wallet"


def test_output_never_counts_as_change_because_of_its_derivation_path_or_labels():
    path = bytes.fromhex("d90c6a4f" + "01000000" + "05000000")
    labels = sized(b"\2" + KEY.point) + sized(path) + sized(b"\1") + sized(SHARED)
    data = psbt([FROM_SHARED], [(COIN - 1000, p2wsh(THIEFS))])[:-1] + labels + b"\0"
    result = read(data, BITCOIN)
    assert (result.change, result.transfers[0].address) == (0, address(p2wsh(THIEFS)))
    assert f"BIP32_DERIVATION {KEY.point.hex()} | {path.hex()}" in shown(result.preview)


@pytest.mark.parametrize(
    ("source", "script"),
    [
        (FROM_SHARED, OWN.p2wpkh),
        (FROM_SHARED, p2wsh(multisig(1, KEY.point, COSIGNER.point))),
        (FROM_SHARED, p2sh(p2wsh(SHARED))),
        (OURS, p2wsh(SHARED)),
        (OURS, TAPROOT),
    ],
)
def test_output_to_another_wallet_with_the_same_key_counts_as_a_payment(source, script):
    result = review([source], [(COIN - 1000, script)])
    assert (result.change, result.transfers[0].address) == (0, address(script))


@pytest.mark.parametrize("source", [OURS, FROM_SHARED])
def test_no_output_counts_as_change_if_inputs_are_from_different_wallets(source):
    planted = (1000, p2wsh(THIEFS), {b"\5": THIEFS})
    result = review([source, planted], [(COIN // 2, p2wsh(THIEFS)), (COIN // 2, source[1])])
    assert (alarms(result), result.change) == (["X6 doubt"], 0)
    assert headline(result) == "Pay 1 BTC in 2 payments"


def test_three_script_types_of_one_key_count_as_one_wallet():
    result = review([(COIN, script) for script in OWN], [(3 * COIN - 1000, OWN.p2wpkh)])
    assert (alarms(result), result.change, len(result.digests)) == ([], 3 * COIN - 1000, 3)


def test_input_of_another_key_is_a_warning_and_its_script_is_not_change():
    result = review([(COIN // 4, OTHER.p2wpkh), OURS], [(COIN + 24_999_000, OTHER.p2wpkh)])
    assert (alarms(result), result.change, len(result.digests)) == (["X6 doubt"], 0, 1)
    assert "Inputs worth 0.25 BTC belong to other keys" in messages_of(result, "X6")


# --- X3: amounts ---


@pytest.mark.parametrize("form", FORMS)
def test_previous_transaction_is_required_except_for_a_single_segwit_input(form):
    script, fields = FORMS[form]
    bare = (COIN, script, {**fields, b"\0": None, **witness_utxo(COIN, script)})
    assert refused([OURS, bare]).startswith(
        "X3 The PSBT lacks the previous transaction of input 2"
    )
    if form == "p2pkh":
        assert refused([bare]).startswith("X3 The PSBT lacks the previous transaction")
    else:
        full = review([(COIN, script, fields)], PAYMENT)
        assert review([bare], PAYMENT).digests == full.digests


def test_false_amount_of_a_single_segwit_input_changes_the_digest():
    false = (2 * COIN, OWN.p2wpkh, {b"\0": None, **witness_utxo(COIN, OWN.p2wpkh)})
    true = review([(2 * COIN, OWN.p2wpkh)], PAYMENT)
    assert review([false], PAYMENT).digests != true.digests


@pytest.mark.parametrize("script", [OWN.p2wpkh, OTHER.p2wpkh])
@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({b"\0": None}, "does not state the amount of input 2"),
        ({b"\0": raw_transaction([bytes(36)], [(1, OWN.p2wpkh)])}, "is not the one"),
        (witness_utxo(COIN - 1, OWN.p2wpkh), "contradicts its previous transaction"),
        (witness_utxo(COIN, OWN.p2pkh), "contradicts its previous transaction"),
    ],
)
def test_unproven_amount_is_refused(script, fields, problem):
    message = refused([OURS, (COIN, script, fields)])
    assert message.startswith("X3")
    assert problem in message


def test_input_that_spends_a_nonexistent_output_is_refused():
    data = psbt([(*OURS, {b"\x0f": little_endian(1)})], PAYMENT, version=2)
    assert refusal(data, BITCOIN).startswith("X3 The previous transaction given for input 1")


@pytest.mark.parametrize(
    ("spent", "paid"), [(COIN, COIN + 1), (COIN, 2**64 - 1), (21_000_000 * COIN + 1, COIN)]
)
def test_impossible_amounts_are_refused(spent, paid):
    assert refused([(spent, OWN.p2wpkh)], [(paid, PAYEE_SCRIPT)]).startswith("X3 The outputs")


def test_previous_transaction_may_have_witnesses():
    plain = raw_transaction([little_endian(1, 32) + little_endian(0)], [OURS])
    witnesses = compact_size(2) + sized(bytes(71)) + sized(KEY.point)
    full = plain[:4] + b"\0\1" + plain[4:-4] + witnesses + plain[-4:]
    assert review([(*OURS, {b"\0": full})], PAYMENT).digests == review([OURS], PAYMENT).digests


# --- X4 and X5: what the key can sign ---


@pytest.mark.parametrize("sighash", [0, 2, 3, 0x41, 0x81, 0x82, 0x83, 0x101])
def test_sighash_other_than_all_is_refused(sighash):
    assert refused([OURS, (*OURS, {b"\3": little_endian(sighash)})]).startswith(
        "X4 Input 2 requests"
    )


def test_explicit_sighash_all_is_accepted():
    stated = review([(*OURS, {b"\3": little_endian(1)})], PAYMENT)
    assert (stated.digests, alarms(stated)) == (review([OURS], PAYMENT).digests, [])


def test_taproot_input_is_refused():
    assert refused([OURS, (COIN, TAPROOT)]).startswith("X5 Input 2 is a Taproot input")


@pytest.mark.parametrize(
    "script",
    [
        sized(KEY.point) + b"\xac",
        OWN.p2pkh,
        SHARED + b"\x75\x51",
        b"\x63" + SHARED + b"\x67\x51\x68",
        multisig(0, KEY.point, COSIGNER.point),
        multisig(3, KEY.point, COSIGNER.point),
        multisig(2, KEY.point, KEY.point),
        multisig(1, bytes([KEY.point[0] ^ 1]) + KEY.point[1:]),
    ],
    ids=lambda script: str(len(script)),
)
def test_witness_script_other_than_a_plain_multisig_is_refused(script):
    source = (COIN, p2wsh(script), {b"\5": script})
    assert refused([OURS, source]).startswith("X5 Input 2 uses this key in a script")


@pytest.mark.parametrize("source", [(COIN, SHARED), (COIN, p2sh(SHARED), {b"\4": SHARED})])
def test_multisig_without_segwit_is_refused(source):
    assert refused([source]).startswith("X5 Input 1 uses this key in a script")


def test_multisig_of_16_keys_is_accepted():
    script = multisig(16, *(WalletKey(str(n)).point for n in range(15)), KEY.point)
    result = review([(COIN, p2wsh(script), {b"\5": script})], PAYMENT)
    assert (alarms(result), "(16 of 16 keys)" in shown(result.preview)) == ([], True)


@pytest.mark.parametrize("inputs", [[], [(COIN, OTHER.p2wpkh)], [(COIN, p2wsh(SHARED))]])
def test_psbt_without_an_input_of_the_key_is_refused(inputs):
    assert refused(inputs).startswith("X5 No input belongs to this key")


@pytest.mark.parametrize(
    "source",
    [
        (COIN, p2wsh(SHARED), {b"\5": THIEFS}),
        (COIN, p2wsh(SHARED), {b"\5": b""}),
        (COIN, p2sh(p2wsh(SHARED)), {b"\4": p2wsh(SHARED), b"\5": THIEFS}),
        (COIN, p2sh(p2wsh(SHARED)), {b"\5": SHARED}),
        (COIN, p2sh(SHARED), {b"\4": SHARED, b"\5": SHARED}),
        (COIN, OTHER.p2pkh, {b"\5": SHARED}),
        (COIN, OTHER.p2sh_p2wpkh, {b"\4": OWN.p2wpkh}),
        (COIN, OWN.p2wpkh, {b"\5": SHARED}),
        (COIN, OWN.p2pkh, {b"\4": OWN.p2wpkh}),
    ],
)
def test_script_that_does_not_match_the_spent_output_is_refused(source):
    assert refused([source]).startswith("X2 The script given for input 1 does not match")


@pytest.mark.parametrize("version", [0, 2])
def test_psbt_may_have_at_most_100_inputs(version):
    result = read(bitcoin_payment(inputs=100, version=version), BITCOIN)
    assert (len(set(result.digests)), alarms(result)) == (100, [])
    assert refusal(bitcoin_payment(inputs=101, version=version), BITCOIN) == (
        "X5 The transaction has 101 inputs, but the limit is 100."
    )


# --- X7 to X13 ---


@pytest.mark.parametrize(
    ("paid", "fee", "expected"),
    [
        (20_000, 0, []),
        (20_000, 1000, []),
        (20_000, 1001, ["X7 doubt"]),
        (19_999, 1000, ["X7 doubt"]),
        (50 * COIN, COIN // 100, []),
        (50 * COIN, COIN // 100 + 1, ["X7 doubt"]),
        (50 * COIN, COIN // 10, ["X7 doubt"]),
        (50 * COIN, COIN // 10 + 1, ["X7 stop"]),
    ],
)
def test_fee_is_reported_if_it_is_high_relative_to_the_payment_or_exceeds_the_limits(
    paid, fee, expected
):
    outputs = [(paid, PAYEE_SCRIPT), (9 * COIN, OWN.p2wpkh)]
    result = review([(paid + fee + 9 * COIN, OWN.p2wpkh)], outputs)
    assert (alarms(result), result.fee) == (expected, fee)


@pytest.mark.parametrize(("fee", "expected"), [(1000, []), (1001, ["X7 doubt"])])
def test_fee_of_a_consolidation_is_reported_if_high_relative_to_the_change(fee, expected):
    assert alarms(review([(20_000 + fee, OWN.p2wpkh)], [(20_000, OWN.p2pkh)])) == expected


def test_data_output_is_a_warning_and_is_shown_in_full():
    script = b"\x6a" + sized(b"x" * 75)
    result = review([OURS], [*PAYMENT, (0, script)])
    assert alarms(result) == ["X8 doubt"]
    assert messages_of(result, "X8").startswith("Output 2 carries only data")
    assert f"2 | {script.hex()} | 0 BTC" in shown(result.preview)


@pytest.mark.parametrize(
    "script",
    [
        b"",
        b"\x6a",
        b"\x51",
        b"\x52\x20" + bytes(32),
        b"\x51\x14" + bytes(20),
        OWN.p2wpkh + b"\x51",
        OWN.p2pkh + b"\x75\x51",
        OWN.p2sh_p2wpkh[:-1],
        SHARED,
    ],
    ids=lambda script: script[:3].hex(),
)
def test_paying_even_one_satoshi_to_a_script_without_an_address_is_a_stop(script):
    result = review([OURS], [*PAYMENT, (1, script)])
    assert (alarms(result), result.change) == (["X8 stop"], 0)
    assert headline(result) == "Send 0.00000001 BTC to outputs without an address"


def test_repeated_findings_are_summarised_after_the_first_few():
    result = review([OURS], [*PAYMENT, *[(1, b"\x51")] * 8])
    assert alarms(result) == ["X8 stop"] * 6
    assert messages_of(result, "X8").endswith("More findings like these: 3.")


@pytest.mark.parametrize(("network", "start"), [("test", "tb1q"), ("regtest", "bcrt1q")])
def test_testnet_is_a_warning_because_its_digests_equal_those_of_mainnet(network, start):
    result = read(bitcoin_payment(), f"bitcoin-{network}")
    assert (alarms(result), result.transfers[0].address[: len(start)]) == (["X9 doubt"], start)
    assert result.digests == read(bitcoin_payment(), BITCOIN).digests


def look_alike(script, number=1):
    """Return a P2WPKH script whose address has the same ends as that of ``script``.

    The Bech32 checksum is linear, so a multiple of its generator polynomial can be added.
    """
    generator = 0
    for coefficient in (1, 29, 22, 20, 21, 29, 18):
        generator = generator << 5 | coefficient
    return script[:2] + (int.from_bytes(script[2:]) ^ generator << 5 * number).to_bytes(20)


@pytest.mark.parametrize("source", [OURS, FROM_SHARED])
def test_look_alike_of_the_keys_own_address_is_a_stop(source):
    fake, real = address(look_alike(OWN.p2wpkh)), address(OWN.p2wpkh)
    assert (fake[:8], fake[-6:], fake == real) == (real[:8], real[-6:], False)
    result = review([source], [(COIN - 1000, look_alike(OWN.p2wpkh))])
    assert alarms(result) == ["X13 stop"]
    assert messages_of(result, "X13").startswith(
        f"The address {fake} begins and ends like {real},"
    )


def test_every_address_that_resembles_another_payee_is_marked_in_its_row():
    scripts = [PAYEE_SCRIPT, *(look_alike(PAYEE_SCRIPT, number) for number in range(8))]
    result = review([OURS], [(11_111_000, script) for script in scripts])
    findings = [item for item in result.findings if item.check_id == "X13"]
    assert [mark.number for item in findings for mark in item.words.marks] == [*range(2, 10)]


# --- Limits of signing ---


def test_outputs_may_have_exactly_the_maximum_size():
    script = b"\x6a" * (1_000_000 - 13)  # The amount has 8 bytes, and the script's length 5.
    (spend,) = verify_inputs(parse_psbt(psbt([OURS], [(0, script)])), KEY.point)
    assert (spend.is_ours, spend.multisig) == (True, None)


@pytest.mark.parametrize(("count", "problem"), [(0, "shorter"), (2, "longer")])
def test_each_input_needs_exactly_one_signature(count, problem):
    unsigned = parse_psbt(psbt([OURS], PAYMENT))
    with pytest.raises(ValueError, match=problem):
        add_signatures(unsigned, KEY.point, [LowSignature(1, 1, 0)] * count)
