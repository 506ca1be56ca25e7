# SPDX-License-Identifier: Apache-2.0
"""The networks for which a transaction can be signed, and their assets."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal

from approver_gui.coins.refusals import TransactionError
from approver_gui.signing.checks import stop
from approver_gui.text import Figures, Sentence, say


@dataclass(frozen=True, slots=True)
class Asset:
    """A coin or token. Amounts are counted in its smallest unit."""

    symbol: str  # for an unknown token, the address of its contract
    decimals: int
    template: Sentence = Sentence("{amount} {symbol}")  # noqa: RUF009 - it is immutable

    def value(self, units: int) -> Decimal:
        """Return an exact amount, without trailing zeros after the decimal point."""
        whole, fraction = divmod(units, 10**self.decimals)
        return Decimal(f"{whole}.{fraction:0{self.decimals}}".rstrip("0").rstrip("."))

    def format(self, units: int) -> Sentence:
        return self.template.format(
            amount=Figures(f"{self.value(units):,f}"), symbol=self.symbol
        )


BTC = Asset("BTC", 8)
ETH = Asset("ETH", 18)
_NATIVE_COIN = Asset("coins", 18, say("{amount} of the chain's native coin"))
_UNKNOWN_TOKEN = say("{amount} base units of the token {symbol}")
_BRIDGED = say("{amount} {symbol} (bridged)")


@dataclass(frozen=True, slots=True)
class _ChainFacts:
    """The name, assets and fee rules of a chain."""

    label: Sentence
    coin: Asset
    tokens: Mapping[str, Asset]  # by contract address
    fee_scale: int = 1  # multiplies the fee limits if the coin is worth far less than ether
    has_data_fee: bool = False  # charged in addition to the gas, as on OP Stack chains


def _bridged(symbol: str, decimals: int) -> Asset:
    """Return a token that a bridge issues against a deposit on another chain."""
    return Asset(symbol, decimals, _BRIDGED)


_USDC = Asset("USDC", 6)
_USDT = Asset("USDT", 6)
_WETH = Asset("WETH", 18)

# The sources of the addresses and decimals, as GitHub repositories:
#   Circle      circlefin/skills, use-usdc/SKILL.md
#   Tether      tetherto/wdk-cli, wdk.tokens.json
#   Superchain  ethereum-optimism/ethereum-optimism.github.io, data/
#   Arbitrum    OffchainLabs/arbitrum-token-lists, src/ArbTokenLists/
#   Avalanche   ava-labs/avalanche-bridge-resources, avalanche_contract_address.json and
#               token_list.json
#   Gnosis      gnosischain/dbt-cerebro, seeds/tokens_whitelist.csv
#   Polygon     maticnetwork/polygon-token-list, src/tokens/defaultTokens.json
_CHAINS = {
    1: _ChainFacts(
        Sentence("Ethereum"),
        ETH,
        {
            "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48": _USDC,  # Circle
            "0xdAC17F958D2ee523a2206206994597C13D831ec7": _USDT,  # Tether
            "0x6B175474E89094C44Da98b954EedeAC495271d0F": Asset("DAI", 18),  # Superchain
            "0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2": _WETH,  # Superchain
        },
    ),
    42161: _ChainFacts(
        Sentence("Arbitrum One"),
        ETH,
        {
            "0xaf88d065e77c8cC2239327C5EDb3A432268e5831": _USDC,  # Circle
            "0xFF970A61A04b1cA14834A43f5dE4533eBDDB5CC8": _bridged("USDC.e", 6),  # Arbitrum
            "0xFd086bC7CD5C481DCC9C85ebE478A1C0b69FCbb9": _bridged("USDT", 6),  # Arbitrum
            "0xDA10009cBd5D07dd0CeCc66161FC93D7c9000da1": _bridged("DAI", 18),  # Arbitrum
            "0x82aF49447D8a07e3bd95BD0d56f35241523fBab1": _WETH,  # Arbitrum
        },
    ),
    43114: _ChainFacts(
        Sentence("Avalanche C-Chain"),
        Asset("AVAX", 18),
        {
            "0xB97EF9Ef8734C71904D8002F8b6Bc66Dd9c48a6E": _USDC,  # Circle
            "0x9702230A8Ea53601f5cD2dc00fDBc13d4dF4A8c7": _USDT,  # Tether
            "0xA7D7079b0FEaD91F3e65f86E8915Cb59c1a4C664": _bridged("USDC.e", 6),  # Avalanche
            "0xc7198437980c041c805A1EDcbA50c1Ce5db95118": _bridged("USDT.e", 6),  # Avalanche
            "0xd586E7F844cEa2F87f50152665BCbc2C279D8d70": _bridged("DAI.e", 18),  # Avalanche
            "0x49D5c2BdFfac6CE2BFdB6640F4F80f226bc10bAB": _bridged("WETH.e", 18),  # Avalanche
        },
    ),
    8453: _ChainFacts(
        Sentence("Base"),
        ETH,
        {
            "0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913": _USDC,  # Circle
            "0xd9aAEc86B65D86f6A7B5B1b0c42FFA531710b6CA": _bridged("USDbC", 6),  # Superchain
            "0x50c5725949A6F0c72E6C4a641F24049A917DB0Cb": _bridged("DAI", 18),  # Superchain
            "0x4200000000000000000000000000000000000006": _WETH,  # Superchain
        },
        has_data_fee=True,
    ),
    100: _ChainFacts(
        Sentence("Gnosis"),
        Asset("xDAI", 18),
        {
            "0xDDAfbb505ad214D7b80b1f830fcCc89B60fb7A83": _bridged("USDC", 6),  # Gnosis
            "0x2a22f9c3b484c3629090FeED35F17Ff8F88f76F0": _bridged("USDC.e", 6),  # Gnosis
            "0x4ECaBa5870353805a9F068101A40E0f32ed605C6": _bridged("USDT", 6),  # Gnosis
            "0xe91D153E0b41518A2Ce8Dd3D7944Fa863463a97d": Asset("WXDAI", 18),  # Gnosis
            "0x6A023CCd1ff6F2045C3309768eAd9E68F978f6e1": _bridged("WETH", 18),  # Gnosis
        },
        fee_scale=100,
    ),
    10: _ChainFacts(
        Sentence("Optimism"),
        ETH,
        {
            "0x0b2C639c533813f4Aa9D7837CAf62653d097Ff85": _USDC,  # Circle
            "0x7F5c764cBc14f9669B88837ca1490cCa17c31607": _bridged("USDC.e", 6),  # Superchain
            "0x94b008aA00579c1307B0EF2c499aD98a8ce58e58": _bridged("USDT", 6),  # Superchain
            "0xDA10009cBd5D07dd0CeCc66161FC93D7c9000da1": _bridged("DAI", 18),  # Superchain
            "0x4200000000000000000000000000000000000006": _WETH,  # Superchain
        },
        has_data_fee=True,
    ),
    137: _ChainFacts(
        Sentence("Polygon"),
        Asset("POL", 18),
        {
            "0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359": _USDC,  # Circle
            "0x2791Bca1f2de4661ED88A30C99A7a9449Aa84174": _bridged("USDC.e", 6),  # Polygon
            "0xc2132D05D31c914a87C6611C10748AEb04B58e8F": _bridged("USDT", 6),  # Polygon
            "0x8f3Cf7ad23Cd3CaDbD9735AFf958023239c6A063": _bridged("DAI", 18),  # Polygon
            "0x7ceB23fD6bC0adD59E62ac25578270cFf1b9f619": _bridged("WETH", 18),  # Polygon
        },
        fee_scale=100,
    ),
    11155111: _ChainFacts(say("Sepolia (test network)"), ETH, {}),
}
BUILT_IN_CHAIN_IDS = tuple(_CHAINS)
_NAMED_AMOUNT = say("{amount} {symbol} (named by you)")


@dataclass(frozen=True, slots=True)
class AssetNames:
    """The chains and tokens that an approver has named. Built-in ones take precedence."""

    chains: tuple[tuple[int, str, str], ...] = ()  # the ID, name and coin symbol
    tokens: tuple[tuple[int, str, str, int], ...] = ()  # chain ID, contract, symbol, decimals


@dataclass(frozen=True, slots=True)
class BitcoinNetwork:
    """A Bitcoin network. The networks differ only in how addresses are written."""

    name: str
    label: Sentence
    prefix: str  # of SegWit addresses
    key_version: int  # the first byte of a P2PKH address
    script_version: int  # the first byte of a P2SH address


@dataclass(frozen=True, slots=True)
class EthereumNetwork:
    """Ethereum, or another chain with the same transaction formats."""

    chain_id: int  # 0 if a transaction names no chain
    names: AssetNames = field(default=AssetNames(), compare=False)

    @property
    def name(self) -> str:
        return f"eip155:{self.chain_id}"

    @property
    def is_known(self) -> bool:
        return self.chain_id in _CHAINS or self._named is not None

    @property
    def _named(self) -> tuple[int, str, str] | None:
        chains = () if self.chain_id in _CHAINS else self.names.chains
        return next((chain for chain in chains if chain[0] == self.chain_id), None)

    @property
    def _chain(self) -> _ChainFacts:
        if self.chain_id in _CHAINS:
            return _CHAINS[self.chain_id]
        if named := self._named:
            label = say("{name} (chain {number}, named by you)")
            label = label.format(name=named[1], number=self.chain_id)
            return _ChainFacts(label, Asset(named[2], ETH.decimals, _NAMED_AMOUNT), {})
        return _ChainFacts(say("chain {number}").format(number=self.chain_id), _NATIVE_COIN, {})

    @property
    def _tokens(self) -> dict[str, Asset]:
        named = {
            contract: Asset(symbol, decimals, _NAMED_AMOUNT)
            for chain_id, contract, symbol, decimals in self.names.tokens
            if chain_id == self.chain_id
        }
        return {**named, **self._chain.tokens}

    @property
    def label(self) -> Sentence:
        return self._chain.label if self.chain_id else say("every chain")

    @property
    def coin(self) -> Asset:
        return self._chain.coin

    @property
    def fee_scale(self) -> int:
        """The factor by which the fee limits, in coins, exceed those of Ethereum."""
        return self._chain.fee_scale

    @property
    def has_data_fee(self) -> bool:
        """Whether the chain charges a fee that the transaction's gas price does not limit."""
        return self._chain.has_data_fee

    @property
    def token_contracts(self) -> tuple[str, ...]:
        return tuple(self._tokens)

    def wraps_coin(self, contract: str) -> bool:
        """Return whether a built-in token, such as WETH, wraps the coins sent to it."""
        token = self._chain.tokens.get(contract)
        return token is not None and token.symbol == f"W{self.coin.symbol.upper()}"

    def token(self, contract: str) -> Asset:
        """Return the ERC-20 token at a contract address.

        If the token is unknown, its amounts are shown in base units.
        """
        return self._tokens.get(contract, Asset(contract, 0, _UNKNOWN_TOKEN))


type Network = BitcoinNetwork | EthereumNetwork
BITCOIN = BitcoinNetwork("bitcoin", Sentence("Bitcoin"), "bc", 0, 5)
NAMED_NETWORKS: tuple[Network, ...] = (
    BITCOIN,
    BitcoinNetwork("bitcoin-test", say("Bitcoin test network"), "tb", 111, 196),
    BitcoinNetwork("bitcoin-regtest", say("Bitcoin regtest"), "bcrt", 111, 196),
    *map(EthereumNetwork, _CHAINS),
)


def parse_network(untrusted: str) -> Network:
    """Return the network with a name such as ``bitcoin`` or ``eip155:1``.

    Raises TransactionError for any other name.
    """
    if chain := re.fullmatch(r"eip155:([1-9][0-9]{0,31})", untrusted):
        return EthereumNetwork(int(chain[1]))
    for network in NAMED_NETWORKS:
        if network.name == untrusted:
            return network
    message = say("{name} is not the name of a network.")
    raise TransactionError(
        stop("X9", message, name=untrusted),
        say(
            "Use bitcoin, bitcoin-test, bitcoin-regtest, or eip155: followed by a chain ID,"
            " such as eip155:1 for Ethereum."
        ),
    )
