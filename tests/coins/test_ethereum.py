# SPDX-License-Identifier: Apache-2.0
"""The review of an Ethereum transaction: its format, its calls and checks X2 to X13."""

import pytest
from Crypto.Hash import keccak

from approver_gui.coins import ethereum_calls
from approver_gui.coins.ethereum_transaction import checksum_address, key_address
from approver_gui.coins.networks import EthereumNetwork
from tests.coins.reviews import (
    ETHEREUM,
    alarms,
    headline,
    in_groups,
    messages_of,
    read,
    refusal,
    shown,
)
from tests.coins.wallet import (
    ETHER,
    KEY,
    NOBODY,
    PAYEE,
    SAFE,
    USDC,
    call_data,
    ethereum_payment,
    rlp,
    safe_transaction,
    unsigned_transaction,
)

TO, OWN = "0x811f691f5582cd2458Def567575a30E643aC25eB", key_address(KEY.point)
USDT = "0xdAC17F958D2ee523a2206206994597C13D831ec7"
TRANSFER, APPROVE, GWEI = "a9059cbb", "095ea7b3", 10**9
RIGHTS = (
    "setApprovalForAll(address,bool)",
    "increaseAllowance(address,uint256)",
    "increaseApproval(address,uint256)",
    "approveAndCall(address,uint256,bytes)",
    "approveAndCall(address,uint256)",
    "authorizeOperator(address)",
    "approve(address,address,uint160,uint48)",
    "approveHash(bytes32)",
    "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)",
    "execTransactionFromModule(address,uint256,bytes,uint8)",
    "transferOwnership(address)",
    "setOwner(address)",
    "grantRole(bytes32,address)",
    "changeAdmin(address)",
    "upgrade(address,address)",
    "upgradeAndCall(address,address,bytes)",
    "upgradeTo(address)",
    "upgradeToAndCall(address,bytes)",
)
OTHER_FUNCTIONS = (
    "transferFrom(address,address,uint256)",
    "safeTransferFrom(address,address,uint256)",
    "multiSend(bytes)",
    "multicall(bytes[])",
    "enableModule(address)",
    "disableModule(address,address)",
    "setGuard(address)",
    "setModuleGuard(address)",
    "changeMasterCopy(address)",
    "setFallbackHandler(address)",
)
OWNER_CHANGES = (
    "addOwnerWithThreshold(address,uint256)",
    "removeOwner(address,address,uint256)",
    "swapOwner(address,address,address)",
    "changeThreshold(uint256)",
)


def keccak_of(data):
    return keccak.new(data=data, digest_bits=256).digest()


def selector(signature):
    return keccak_of(signature.encode())[:4].hex()


def look_alike(address):
    return f"{address[:6]}{'5' * 32}{address[-4:]}".lower()


@pytest.fixture(params=[ethereum_payment, safe_transaction], ids=["account", "safe"])
def call(request):
    """Return a function that reviews a call from the key's account or from a Safe."""
    return lambda *arguments: read(request.param(*arguments), ETHEREUM)


# --- The format ---


@pytest.mark.parametrize("kind", [0, 1, 2, 4])
def test_payment_is_read_from_each_transaction_type(kind):
    data = unsigned_transaction(kind)
    result = read(data, ETHEREUM)
    assert alarms(result) == (["X12 doubt"] if kind == 4 else [])
    assert result.digests == (keccak_of(bytes.fromhex(data[2:].decode())),)
    assert (headline(result), result.fee) == (
        f"Pay 1 ETH to {in_groups(TO)}",
        21_000 * 30 * GWEI,
    )
    detail = "Fee at most 0.00063 ETH. Nonce 7 on Ethereum."
    assert str(result.preview.transaction.detail) == detail
    assert f"From | {in_groups(OWN)}\n" in shown(result.preview)


def test_access_list_is_shown_and_causes_no_warning():
    result = read(unsigned_transaction(1, accessList=[[USDC, [b"\1" * 32]]]), ETHEREUM)
    assert (alarms(result), f"{USDC} | 0x{'01' * 32}" in shown(result.preview)) == ([], True)


def in_hex(data):
    return data.hex().encode()


PLAIN = bytes.fromhex(unsigned_transaction(2)[2:].decode())
FIELDS = [1, 7, GWEI, GWEI, 21_000, PAYEE, ETHER, b"", []]
MALFORMED = [
    (in_hex(PLAIN + b"\0"), "not valid RLP"),
    (in_hex(b"\2\xf8" + bytes([len(PLAIN) - 2]) + PLAIN[2:]), "not valid RLP"),
    (in_hex(b"\2\xc2\x81\x01"), "not valid RLP"),
    (in_hex(b"\2" + b"\xff" * 9), "not valid RLP"),
    (in_hex(b"\2" + rlp([[[[[[[[]]]]]]]])), "nested too deeply"),
    (in_hex(b"\2" + rlp(b"text")), "fields of a transaction of type 2"),
    (in_hex(b"\2" + rlp([*FIELDS, 1])), "fields of a transaction of type 2"),
    (in_hex(b"\1" + rlp(FIELDS)), "fields of a transaction of type 1"),
    (in_hex(b"\2" + rlp([*FIELDS, 0, 1, 1])), "already signed"),
    (unsigned_transaction(0, chainId=37, r=1, s=1), "already signed"),
    (unsigned_transaction(0, s=[]), "already signed"),
    (in_hex(b"\3" + PLAIN[1:]), "Blob transactions"),
    (in_hex(b"\0" + PLAIN[1:]), "type 0, 1, 2 or 4"),
    (in_hex(b"\x19Ethereum Signed Message:\n1a"), "type 0, 1, 2 or 4"),
    (unsigned_transaction(2, value=b"\0\1"), "field value"),
    (unsigned_transaction(2, value=2**256), "field value"),
    (unsigned_transaction(2, nonce=[]), "field nonce"),
    (unsigned_transaction(2, to=PAYEE[:-2]), "field to"),
    (unsigned_transaction(2, to=[]), "field to"),
    (unsigned_transaction(2, data=[]), "field data"),
    (unsigned_transaction(2, accessList=b""), "field accessList"),
    (unsigned_transaction(2, accessList=[[USDC, [1]]]), "field accessList"),
    (unsigned_transaction(4, authorizationList=[[1, USDC]]), "field authorizationList"),
]


@pytest.mark.parametrize(("data", "problem"), MALFORMED, ids=[case[1] for case in MALFORMED])
def test_malformed_transaction_is_refused_with_the_cause(data, problem):
    message = refusal(data, ETHEREUM)
    assert message.startswith("X2")
    assert problem in message


def test_every_truncated_transaction_is_refused():
    data = unsigned_transaction(4).strip()
    assert {refusal(data[:size], ETHEREUM)[:2] for size in range(len(data))} == {"X2"}


def test_transaction_size_is_limited_to_64_kib():
    spare = 2**16 - len(ethereum_payment(data=bytes(1000)).strip()[2:]) // 2 + 1000
    result = read(ethereum_payment(data=bytes(spare)), ETHEREUM)
    assert result.preview.size == len("0x\n") + 2 * 2**16
    assert f"Data | 0x{'00' * spare}\n" in shown(result.preview)
    for size in (spare + 1, 2**20):
        assert refusal(ethereum_payment(data=bytes(size)), ETHEREUM) == (
            "X2 The transaction is larger than the limit of 64 KiB."
        )


# --- Amounts, fees and chains ---

LARGEST = "115,792,089,237,316,195,423,570,985,008,687,907,853,269,984,665,640,564,039,457"


@pytest.mark.parametrize(
    ("units", "ether", "usdc"),
    [
        (0, "0", "0"),
        (1, "0.000000000000000001", "0.000001"),
        (100 * ETHER, "100", "100,000,000,000,000"),
        (ETHER - 1, "0.999999999999999999", "999,999,999,999.999999"),
        (2**256 - 1, f"{LARGEST}.584007913129639935", f"{LARGEST},584,007,913,129.639935"),
    ],
)
def test_amount_is_exact(call, units, ether, usdc):
    transfer = call_data(TRANSFER, PAYEE, units)
    for result, text in (
        (call(PAYEE, units), f"{ether} ETH"),
        (call(USDC, 0, transfer), f"{usdc} USDC"),
        (call(USDT, 0, transfer), f"{usdc} USDT"),
    ):
        assert (headline(result), alarms(result)) == (f"Pay {text} to {in_groups(TO)}", [])
        assert (f"{TO} | {text}" in shown(result.preview), result.preview.doubts) == (True, ())
        payment = result.preview.parts[0].payments[0]
        assert f"{payment.amount:,f} {payment.currency}" == text


@pytest.mark.parametrize("kind", [0, 1, 2])
@pytest.mark.parametrize(
    ("fee", "expected"),
    [
        (ETHER // 10, []),
        (ETHER // 10 + 1, ["X7 doubt"]),
        (ETHER, ["X7 doubt"]),
        (ETHER + 1, ["X7 stop"]),
    ],
)
def test_maximum_fee_is_reported_if_it_exceeds_the_limits(kind, fee, expected):
    result = read(unsigned_transaction(kind, gasLimit=1, gasPrice=fee), ETHEREUM)
    assert (alarms(result), result.fee) == (expected, fee)


def test_largest_possible_fee_is_shown_in_full():
    data = unsigned_transaction(2, gasLimit=2**256 - 1, gasPrice=2**256 - 1)
    whole, fraction = divmod((2**256 - 1) ** 2, ETHER)
    assert f"{whole:,}.{fraction:018} ETH" in shown(read(data, ETHEREUM).preview)


@pytest.mark.parametrize("build", [ethereum_payment, safe_transaction])
@pytest.mark.parametrize(
    ("chain", "network", "expected", "text"),
    [
        (11155111, "eip155:11155111", [], "only on Sepolia"),
        (56, "eip155:56", ["X9 doubt"], "Chain 56 is unknown"),
        (1, "eip155:11155111", ["X9 stop"], "is for Ethereum, but the request is for Sepolia"),
        (56, ETHEREUM, ["X9 stop"], "is for chain 56"),
        (0, ETHEREUM, ["X9 stop"], "would work on every chain"),
    ],
)
def test_chain_id_must_match_the_requested_network(build, chain, network, expected, text):
    result = read(build(chain=chain), network)
    assert (alarms(result), text in messages_of(result, "X9")) == (expected, True)
    assert ("ETH" in headline(result)) == (chain in (1, 11155111))


def test_legacy_transaction_without_a_chain_id_is_refused():
    data = in_hex(rlp([7, GWEI, 21_000, PAYEE, ETHER, b""]))
    assert refusal(data, ETHEREUM).startswith("X9 The transaction has no chain ID")


# --- X8: lost value ---


@pytest.mark.parametrize(
    ("to", "value", "data", "text"),
    [
        (NOBODY, 1, b"", "zero address"),
        (USDC, 0, call_data(TRANSFER, NOBODY, 1), "zero address"),
        (USDC, 0, call_data(TRANSFER, USDC, 1), "token's own contract"),
        (USDC, 0, call_data(TRANSFER, USDT, 1), "contract of USDT"),
        (USDC, 1, b"", "contract of USDC"),
    ],
)
def test_payment_that_would_lose_the_funds_is_a_stop(call, to, value, data, text):
    result = call(to, value, data)
    assert (alarms(result), text in messages_of(result, "X8")) == (["X8 stop"], True)


def test_zero_payment_to_the_zero_address_causes_no_warning(call):
    assert alarms(call(NOBODY, 0)) == []


@pytest.mark.parametrize("data", [ethereum_payment(OWN, 0), safe_transaction(SAFE, 0)])
def test_cancellation_transaction_has_no_payee(data):
    result = read(data, ETHEREUM)
    assert (alarms(result), result.preview.transaction.addresses) == ([], ())


# --- Calls ---


@pytest.mark.parametrize(
    ("table", "signatures"),
    [
        (
            ethereum_calls._TOKEN_CALLS,
            ("transfer(address,uint256)", "approve(address,uint256)"),
        ),
        (ethereum_calls._RIGHTS, RIGHTS),
        (ethereum_calls._OTHER_FUNCTIONS, OTHER_FUNCTIONS),
    ],
)
def test_each_selector_is_the_hash_of_the_named_function(table, signatures):
    names = {key: name.split()[0] for key, name in table.items()}
    assert names == {selector(item): item.partition("(")[0] for item in signatures}


def test_owner_change_selectors_and_parameter_types_match_their_function_signatures():
    parameters = {
        key: ",".join("uint256" if name == "threshold" else "address" for name in names)
        for key, (names, _message) in ethereum_calls._OWNER_CHANGES.items()
    }
    assert parameters == {selector(item): item[:-1].partition("(")[2] for item in OWNER_CHANGES}


def test_contracts_of_known_tokens_have_correct_checksums():
    contracts = EthereumNetwork(1).token_contracts
    assert contracts == tuple(checksum_address(bytes.fromhex(item[2:])) for item in contracts)


@pytest.mark.parametrize("function", [TRANSFER, APPROVE])
@pytest.mark.parametrize(
    ("value", "change"),
    [
        (0, lambda data: data[:-1]),
        (0, lambda data: data + b"\0"),
        (0, lambda data: data[:4]),
        (0, lambda data: data[:15] + b"\1" + data[16:]),
        (1, bytes),
    ],
    ids=["short", "long", "no arguments", "wide address", "with coins"],
)
def test_malformed_erc20_call_is_a_stop(call, function, value, change):
    assert alarms(call(PAYEE, value, change(call_data(function, OWN, 5)))) == ["X2 stop"]


def test_unknown_token_is_a_warning_and_is_counted_in_base_units(call):
    result = call(PAYEE, 0, call_data(TRANSFER, OWN, 1_000_000))
    assert (alarms(result), TO in messages_of(result, "X10")) == (["X10 doubt"], True)
    assert headline(result).startswith(f"Pay 1,000,000 base units of the token {TO} to")


def test_token_is_known_only_on_its_own_chain():
    data = ethereum_payment(USDC, 0, call_data(TRANSFER, PAYEE, 1), chain=11155111)
    result = read(data, "eip155:11155111")
    assert (alarms(result), "USDC" in headline(result)) == (["X10 doubt"], False)


@pytest.mark.parametrize("data", [b"\0", b"\xa9\x05\x9c", call_data("12345678", 1)])
def test_unknown_call_is_a_warning_and_shows_its_selector_and_amount(call, data):
    result, name = call(PAYEE, ETHER, data), f"0x{data[:4].hex()}"
    assert (alarms(result), f"{name} at {TO}" in messages_of(result, "X10")) == (
        ["X10 doubt"],
        True,
    )
    assert headline(result) == f"Call {name} at {in_groups(TO)} and pay it 1 ETH"
    assert f"0x{data.hex()}\n" in shown(result.preview)


@pytest.mark.parametrize("signature", [*RIGHTS, *OTHER_FUNCTIONS])
def test_known_function_is_a_stop_if_it_grants_rights(call, signature):
    result = call(USDC, 0, call_data(selector(signature), PAYEE))
    assert alarms(result) == (["X12 stop"] if signature in RIGHTS else ["X10 doubt"])
    assert headline(result).startswith(f"Call {signature.partition('(')[0]} (")


def test_contract_creation_is_a_warning():
    result = read(ethereum_payment(b"", ETHER, b"\x60\x80"), ETHEREUM)
    assert alarms(result) == ["X10 doubt"]
    assert headline(result) == "Create a contract and pay it 1 ETH"


@pytest.mark.parametrize(
    ("units", "expected", "text"),
    [
        (0, [], "Revoke the allowance of {} for USDC"),
        (1, ["X11 doubt"], "Allow {} to take 0.000001 USDC"),
        (
            2**96 - 2,
            ["X11 doubt"],
            "Allow {} to take 79,228,162,514,264,337,593,543.950334 USDC",
        ),
        (2**96 - 1, ["X11 stop"], "Allow {} to take all USDC"),
        (2**256 - 1, ["X11 stop"], "Allow {} to take all USDC"),
    ],
)
def test_verdict_of_an_allowance_depends_on_its_amount(call, units, expected, text):
    result = call(USDC, 0, call_data(APPROVE, PAYEE, units))
    assert (alarms(result), headline(result)) == (expected, text.format(in_groups(TO)))


def test_allowance_of_zero_is_a_warning_if_the_contract_is_unknown(call):
    # For an NFT contract, the same call gives away the token with the number 0.
    assert alarms(call(PAYEE, 0, call_data(APPROVE, OWN, 0))) == ["X10 doubt", "X11 doubt"]


# --- Delegations and look-alikes ---


def test_delegation_causes_a_warning_that_names_the_delegate_contract():
    data = unsigned_transaction(4, authorizationList=[[0, PAYEE, 3, 1, 10, 11]])
    result = read(data, ETHEREUM)
    assert (alarms(result), TO in messages_of(result, "X12")) == (["X12 doubt"], True)
    assert f"{TO} | 0 | 3 | 1 | 0xa | 0xb" in shown(result.preview)


def test_delegation_of_the_keys_own_account_is_refused():
    data = in_hex(b"\5" + rlp([1, PAYEE, 0]))
    assert refusal(data, ETHEREUM).startswith("X12 This is a delegation")


@pytest.mark.parametrize(
    ("to", "value", "data", "imitated"),
    [
        (look_alike(OWN), 1, b"", OWN),
        (USDC, 0, call_data(TRANSFER, look_alike(OWN), 0), OWN),
        (USDC, 0, call_data(APPROVE, look_alike(OWN), 5), OWN),
        (look_alike(USDC), 0, call_data(TRANSFER, PAYEE, 5), USDC),
    ],
)
def test_look_alike_of_a_familiar_address_is_a_stop(call, to, value, data, imitated):
    result = call(to, value, data)
    assert "X13 stop" in alarms(result)
    assert f"begins and ends like {imitated}," in messages_of(result, "X13")


def test_look_alike_of_the_safe_is_a_stop():
    assert alarms(read(safe_transaction(look_alike(SAFE)), ETHEREUM)) == ["X13 stop"]


@pytest.mark.parametrize("position", [5, 38])
def test_address_with_different_first_or_last_characters_is_not_a_look_alike(call, position):
    digit = "1" if OWN[position] == "0" else "0"
    assert alarms(call((OWN[:position] + digit + OWN[position + 1 :]).lower(), 1)) == []
