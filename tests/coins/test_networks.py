# SPDX-License-Identifier: Apache-2.0
"""The built-in chains and tokens, and EIP-7702 authorisations that clear a delegation."""

import pytest

from approver_gui.coins.ethereum_transaction import ZERO_ADDRESS, checksum_address
from approver_gui.coins.networks import BUILT_IN_CHAIN_IDS, AssetNames, EthereumNetwork
from tests.coins.reviews import ETHEREUM, alarms, headline, messages_of, read, refusal
from tests.coins.wallet import (
    ETHER,
    PAYEE,
    call_data,
    ethereum_payment,
    rlp,
    unsigned_transaction,
)

TRANSFER = "a9059cbb"
WETH = "0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2"
POLYGON_WETH = "0x7ceB23fD6bC0adD59E62ac25578270cFf1b9f619"
CHAINS = {
    1: ("Ethereum", "ETH", "USDC USDT DAI WETH"),
    10: ("Optimism", "ETH", "USDC USDC.e* USDT* DAI* WETH"),
    100: ("Gnosis", "xDAI", "USDC* USDC.e* USDT* WXDAI WETH*"),
    137: ("Polygon", "POL", "USDC USDC.e* USDT* DAI* WETH*"),
    8453: ("Base", "ETH", "USDC USDbC* DAI* WETH"),
    42161: ("Arbitrum One", "ETH", "USDC USDC.e* USDT* DAI* WETH"),
    43114: ("Avalanche C-Chain", "AVAX", "USDC USDT USDC.e* USDT.e* DAI.e* WETH.e*"),
}
"""The name, coin and tokens of each chain. An asterisk marks a bridged token."""


def review(chain, *arguments, **options):
    return read(ethereum_payment(*arguments, chain=chain, **options), f"eip155:{chain}")


@pytest.mark.parametrize("chain", BUILT_IN_CHAIN_IDS)
def test_token_addresses_have_valid_checksums(chain):
    for contract in EthereumNetwork(chain).token_contracts:
        assert checksum_address(bytes.fromhex(contract[2:])) == contract


@pytest.mark.parametrize("chain", CHAINS)
def test_payment_names_the_chain_and_its_coin(chain):
    name, coin, _ = CHAINS[chain]
    result = review(chain)
    assert (alarms(result), messages_of(result, "X9")) == (
        [],
        f"The signature works only on {name}.",
    )
    assert headline(result).startswith(f"Pay 1 {coin} to")


@pytest.mark.parametrize("chain", CHAINS)
def test_token_payment_has_the_symbol_and_decimals_and_marks_bridged_tokens(chain):
    contracts = EthereumNetwork(chain).token_contracts
    for contract, symbol in zip(contracts, CHAINS[chain][2].split(), strict=True):
        units = 25 * 10 ** (5 if symbol.startswith("USD") else 17)
        result = review(chain, contract, 0, call_data(TRANSFER, PAYEE, units))
        assert alarms(result) == []
        assert headline(result).startswith(f"Pay 2.5 {symbol.replace('*', ' (bridged)')} to")


def test_built_in_chain_and_token_take_precedence_over_a_profile():
    chain = EthereumNetwork(
        137, AssetNames(((137, "My", "M"),), ((137, POLYGON_WETH, "X", 0),))
    )
    assert (str(chain.label), chain.coin.symbol) == ("Polygon", "POL")
    assert str(chain.token(POLYGON_WETH).format(ETHER)) == "1 WETH (bridged)"


@pytest.mark.parametrize(
    ("chain", "coins", "expected"),
    [(137, 2, []), (137, 11, ["X7 doubt"]), (137, 101, ["X7 stop"]), (8453, 2, ["X7 stop"])],
)
def test_fee_limits_depend_on_the_coin(chain, coins, expected):
    assert alarms(review(chain, price=coins * ETHER // 21_000)) == expected


def test_data_fee_is_mentioned_only_on_chains_that_charge_it():
    assert [it for it in CHAINS if "data fee" in messages_of(review(it), "X7")] == [10, 8453]


def test_wrapping_ether_is_not_a_lost_payment():
    for data in (b"", bytes.fromhex("d0e30db0")):  # deposit()
        assert "X8 stop" not in alarms(review(1, WETH, ETHER, data))
    assert "X8 stop" in alarms(review(137, POLYGON_WETH, ETHER))
    usdc = EthereumNetwork(1).token_contracts[0]
    assert "X8 stop" in alarms(review(1, usdc, 0, call_data(TRANSFER, WETH, 1)))


def test_authorisation_for_the_zero_address_clears_a_delegation():
    clearing = [1, ZERO_ADDRESS, 3, 1, 10, 11]
    result = read(unsigned_transaction(4, authorizationList=[clearing]), ETHEREUM)
    assert (alarms(result), "clears" in messages_of(result, "X12")) == ([], True)
    assert [use.address for use in result.preview.transaction.addresses] == [
        checksum_address(bytes.fromhex(PAYEE[2:]))
    ]
    both = unsigned_transaction(4, authorizationList=[clearing, [1, PAYEE, 4, 1, 10, 11]])
    assert alarms(read(both, ETHEREUM)) == ["X12 doubt"]


def test_separate_authorisation_for_the_zero_address_is_not_called_a_takeover():
    message = refusal(f"0x05{rlp([1, ZERO_ADDRESS, 0]).hex()}".encode(), ETHEREUM)
    assert ("clears" in message, "full control" in message) == (True, False)
