# SPDX-License-Identifier: Apache-2.0
"""The review of Safe batches, of module changes, and of approvals that are not allowances."""

import pytest

from approver_gui.coins.networks import AssetNames
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.safe_batches import parse_batch
from approver_gui.coins.transactions import read_transaction
from tests.coins.batches import CALL_ONLY, batch, multi_send, packed, transfer
from tests.coins.mutations import mutate_bytes
from tests.coins.review_checks import ReviewObserver, assert_handled
from tests.coins.reviews import ETHEREUM, alarms, headline, messages_of, read, shown
from tests.coins.wallet import (
    ETHER,
    KEY,
    NOBODY,
    SAFE,
    USDC,
    call_data,
    ethereum_payment,
    safe_transaction,
)

FIRST, SECOND, UNKNOWN = ("0x" + digits * 20 for digits in ("12", "34", "56"))
NEWEST = "0xA83c336B20401Af773B6219BA5027174338D1836"  # MultiSendCallOnly 1.5.0
PAYMENTS = (transfer(FIRST, 1_500_000), transfer(SECOND, 250_000))
ADD_OWNER = call_data("0d582f13", FIRST, 1)
CALLS = {
    "ether": (FIRST, ETHER, b""),
    "token": PAYMENTS[1],
    "unknown token": transfer(FIRST, 5, UNKNOWN),
    "lost tokens": transfer(USDC, 5),
    "lost ether": (NOBODY, 1, b""),
    "allowance": (USDC, 0, call_data("095ea7b3", FIRST, 5)),
    "unlimited allowance": (USDC, 0, call_data("095ea7b3", FIRST, 2**256 - 1)),
    "revocation": (USDC, 0, call_data("095ea7b3", FIRST, 0)),
    "irregular transfer": (USDC, 0, PAYMENTS[0][2] + b"\0"),
    "unknown call": (UNKNOWN, 3, b"\1\2\3\4\5"),
    "owner": (SAFE, 0, ADD_OWNER),
    "module": (SAFE, 0, call_data("610b5925", FIRST)),
    "hash": (UNKNOWN, 0, call_data("d4d9bdcd", 7)),
    "imitation of the Safe": (f"{SAFE[:6]}{'5' * 32}{SAFE[-4:]}", 1, b""),
}


def review(data):
    return read(data, ETHEREUM)


def delegating(data):
    return safe_transaction(CALL_ONLY, 0, data, operation=1)


def test_batch_of_payments_is_shown_as_its_payments():
    result = review(batch(*PAYMENTS))
    assert (alarms(result), headline(result)) == ([], "Pay 1.75 USDC in 2 payments")
    assert [(it.address, it.units) for it in result.transfers] == [
        *((FIRST, 1_500_000), (SECOND, 250_000))
    ]
    uses = result.preview.transaction.addresses
    assert [(use.address, use.payments) for use in uses if use.is_paid] == [
        *((FIRST, (1,)), (SECOND, (2,)))
    ]
    assert "Calls in the batch | 2 (MultiSendCallOnly 1.3.0)" in shown(result.preview)


@pytest.mark.parametrize("name", CALLS)
def test_call_in_a_batch_is_checked_as_if_it_stood_alone(name):
    alone = review(safe_transaction(*CALLS[name]))
    result = review(batch(PAYMENTS[0], CALLS[name], PAYMENTS[0]))
    assert (alarms(result), result.transfers[1:-1]) == (alarms(alone), alone.transfers)
    assert {str(it.words) for it in alone.findings} < {str(it.words) for it in result.findings}
    assert f"\nCall 2 | {headline(alone)}\n" in shown(result.preview)
    assert headline(review(batch(CALLS[name]))) == headline(alone)


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (("ether", "token"), "Pay 1 ETH, 0.25 USDC in 2 payments"),
        (("token", "revocation"), "Run a batch of 2 calls, with payments of 0.25 USDC"),
        (("owner", "allowance"), "Run a batch of 2 calls"),
    ],
)
def test_headline_mentions_calls_that_are_not_payments(names, expected):
    assert headline(review(batch(*map(CALLS.get, names)))) == expected


def test_call_that_is_not_a_payment_is_a_key_fact():
    facts = review(batch(*PAYMENTS, CALLS["revocation"])).preview.transaction.key_facts
    (other,) = (str(value) for label, value in facts if str(label) == "Other calls")
    assert other.startswith("Revoke the allowance")


def test_headline_counts_many_assets():
    calls = [transfer(FIRST, 1, "0x" + str(digit) * 40) for digit in range(1, 5)]
    assert headline(review(batch(*calls))) == "Pay 4 different assets in 4 payments"


def test_payees_of_a_batch_are_compared_with_each_other():
    imitation = transfer(f"{FIRST[:6]}{'5' * 32}{FIRST[-4:]}", 1)
    assert alarms(review(batch(PAYMENTS[0], imitation))) == ["X13 stop"]


def test_unknown_token_is_one_warning_unless_the_profile_names_it():
    data = batch(*[transfer(FIRST, 150, UNKNOWN)] * 30)
    assert alarms(review(data)) == ["X10 doubt"]
    names = AssetNames(tokens=((1, UNKNOWN, "EURX", 2),))
    result = read_transaction(data, KEY.point, ETHEREUM, names)
    assert alarms(result) == []
    assert headline(result) == "Pay 45 EURX (named by you) in 30 payments"


@pytest.mark.parametrize(
    "call", [PAYMENTS[1], (CALL_ONLY, 0, multi_send(packed(*PAYMENTS[1])))]
)
def test_inner_delegatecall_is_a_stop_and_the_headline(call):
    result = review(batch(PAYMENTS[0], (*call, 1)))
    assert (alarms(result), len(result.transfers)) == (["X12 stop"], 1)
    assert headline(result).startswith("Delegatecall: give")


ONE = packed(*PAYMENTS[0])
MALFORMED = [
    (multi_send(ONE) + b"\0", "extra bytes"),
    (multi_send(ONE) + bytes(32), "extra bytes"),
    (multi_send(ONE)[:-1] + b"\1", "extra bytes"),
    (multi_send(ONE)[:-1], "shorter"),
    (call_data("8d80ff0a", 32), "shorter"),
    (call_data("8d80ff0a", 32, 2**256 - 1), "shorter"),
    (multi_send(ONE + b"\0"), "Call 2 is incomplete"),
    (multi_send(ONE + bytes(84)), "Call 2 is incomplete"),
    (multi_send(ONE[:-1]), "Call 1 is incomplete"),
    (multi_send(b"\2" + ONE[1:]), "Call 1 is incomplete or invalid"),
    (multi_send(b""), "no calls"),
    (call_data("8d80ff0a", 64, 0) + multi_send(ONE)[36:], "not a standard call"),
    (PAYMENTS[0][2], "not a standard call"),
    (b"", "not a standard call"),
]


@pytest.mark.parametrize(("data", "cause"), MALFORMED, ids=range(len(MALFORMED)))
def test_malformed_batch_is_a_stop_that_names_the_cause(data, cause):
    result = review(delegating(data))
    assert (alarms(result), result.transfers) == (["X12 stop"], ())
    assert cause in messages_of(result, "X12")


@pytest.mark.parametrize(
    "changes",
    [
        {"to": UNKNOWN},
        {"to": "0xf220D3b4DFb23C4ade8C88E526C1353AbAcbC38F"},  # official on ZKsync chains only
        {"chain": 987_654_321_987},
        {"operation": 2},
    ],
    ids=str,
)
def test_batch_is_a_stop_unless_safe_lists_its_contract_for_the_chain(changes):
    result = read(batch(*PAYMENTS, **changes), f"eip155:{changes.get('chain', 1)}")
    assert ("X12 stop" in alarms(result), result.transfers) == (True, ())


@pytest.mark.parametrize("chain", [1, 10, 100, 137, 8453, 42161, 43114])
def test_batch_of_safe_1_5_is_shown_as_payments_on_the_built_in_chains(chain):
    data = batch((FIRST, 1, b""), (SECOND, 2, b""), to=NEWEST, chain=chain)
    result = read(data, f"eip155:{chain}")
    assert (alarms(result), [it.units for it in result.transfers]) == ([], [1, 2])


def test_plain_call_of_multi_send_is_not_shown_as_payments_from_the_safe():
    result = review(batch(*PAYMENTS, operation=0))
    assert (alarms(result), result.transfers) == (["X10 doubt"], ())


def test_gas_refund_of_a_batch_is_a_stop():
    assert alarms(review(batch(*PAYMENTS, gasPrice=1))) == ["X12 stop"]


def test_value_of_the_delegatecall_is_not_a_payment():
    result = review(batch(*PAYMENTS, value=ETHER))
    assert (alarms(result), len(result.transfers)) == ([], 2)
    assert "value of 1 ETH is not paid" in messages_of(result, "X12")


def test_zero_address_means_the_safe_from_version_1_5():
    call = (NOBODY, 0, call_data("610b5925", FIRST))
    assert f"enables the module {FIRST}" in messages_of(review(batch(call, to=NEWEST)), "X12")
    assert alarms(review(batch(call))) == ["X10 doubt"]


# --- Mutations ---


def assert_exact(data):
    """Assert that a batch is refused or is the only encoding of its calls."""
    try:
        calls = parse_batch(data)
    except TransactionError:
        result = review(delegating(data))
        assert (alarms(result), result.transfers) == (["X12 stop"], ())
        return None
    encoded = (packed(it.to, it.value, it.data, it.operation) for it in calls)
    assert multi_send(b"".join(encoded)) == data
    return calls


@pytest.mark.long
def test_change_to_any_byte_of_a_batch_is_a_stop_or_changes_the_calls_shown(dice):
    calls = dice.sample(list(CALLS.values()), 3)
    data = multi_send(b"".join(packed(*call) for call in calls))

    def decoded(data):  # without the raw message, which always differs
        return shown(review(delegating(data)).preview).partition("\nMessage\n")[0]

    original = decoded(data)
    assert data.hex() not in original
    for position, byte in enumerate(data):
        changed = (
            data[:position] + bytes([byte ^ 1 << dice.randrange(8)]) + data[position + 1 :]
        )
        assert assert_exact(changed) is None or decoded(changed) != original


@pytest.mark.long
def test_damaged_batch_is_a_stop_or_is_decoded_exactly(dice, cases):
    observer = ReviewObserver(batch(*PAYMENTS), ETHEREUM)
    for _ in range(cases(500, 100)):
        calls = dice.choices(list(CALLS.values()), k=dice.randint(1, 5))
        body = b"".join(packed(*call) for call in calls)
        data = dice.choice(
            (multi_send(mutate_bytes(body, dice)), mutate_bytes(multi_send(body), dice))
        )
        assert_exact(data)
        assert observer.accepts(delegating(data))
        assert_handled(delegating(data), ETHEREUM)


# --- Arguments ---


@pytest.mark.parametrize(
    ("data", "row"),
    [
        (call_data("610b5925", FIRST), "module"),
        (call_data("e009cfde", SECOND, FIRST), "module"),
        (call_data("e19a9dd9", FIRST), "guard"),
        (call_data("e068df37", FIRST), "guard"),
        (call_data("f08a0323", FIRST), "handler"),
        (call_data("7de7edef", FIRST), "masterCopy"),
    ],
    ids=lambda value: value[:4].hex() if isinstance(value, bytes) else "",
)
def test_change_of_a_module_or_setting_shows_its_address(data, row):
    result = review(safe_transaction(SAFE, 0, data))
    assert (alarms(result), FIRST in messages_of(result, "X12")) == (["X12 stop"], True)
    elsewhere = review(safe_transaction(UNKNOWN, 0, data))
    assert all(f"\n{row} | {FIRST}\n" in shown(it.preview) for it in (result, elsewhere))
    assert "cannot be shown" in messages_of(
        review(safe_transaction(SAFE, 0, data + b"\0")), "X12"
    )


@pytest.mark.parametrize("wrap", [ethereum_payment, safe_transaction])
@pytest.mark.parametrize("to", [SAFE, UNKNOWN])
def test_approve_hash_is_a_stop_that_shows_the_hash(wrap, to):
    digest = "0x" + "00ab" * 16
    result = review(wrap(to, 0, call_data("d4d9bdcd", digest)))
    assert alarms(result) == ["X12 stop"]
    assert f"\nhash | {digest}\n" in shown(result.preview)


@pytest.mark.parametrize("number", [0, 42])
def test_approve_at_an_unknown_contract_may_hand_over_an_nft(number):
    result = review(ethereum_payment(UNKNOWN, 0, call_data("095ea7b3", FIRST, number)))
    assert alarms(result) == ["X10 doubt", "X11 doubt"]
    assert f"{FIRST} can take NFT number {number}" in messages_of(result, "X11")
    assert "Revoke" not in headline(result)


def test_approve_of_zero_is_a_revocation_if_the_profile_names_the_token():
    data = ethereum_payment(UNKNOWN, 0, call_data("095ea7b3", FIRST, 0))
    names = AssetNames(tokens=((1, UNKNOWN, "EURX", 2),))
    result = read_transaction(data, KEY.point, ETHEREUM, names)
    assert (alarms(result), headline(result)[:6]) == ([], "Revoke")
