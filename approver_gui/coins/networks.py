# SPDX-License-Identifier: Apache-2.0
"""The networks for which a transaction can be signed, and their assets."""

import re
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
        return self.template.put(amount=Figures(f"{self.value(units):,f}"), symbol=self.symbol)


BTC, ETH = Asset("BTC", 8), Asset("ETH", 18)
_NATIVE_COIN = Asset("coins", 18, say("{amount} of the chain's native coin"))
_UNKNOWN_TOKEN = say("{amount} base units of the token {symbol}")
_CHAINS = {1: Sentence("Ethereum"), 11155111: say("Sepolia (test network)")}
_TOKENS = {
    (1, "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"): Asset("USDC", 6),
    (1, "0xdAC17F958D2ee523a2206206994597C13D831ec7"): Asset("USDT", 6),
}
"""The known tokens, by chain ID and contract. Source: the issuers, Circle and Tether."""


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
    def _tokens(self) -> dict[str, Asset]:
        named = {
            (chain_id, contract): Asset(symbol, decimals, _NAMED_AMOUNT)
            for chain_id, contract, symbol, decimals in self.names.tokens
        }
        tokens = (named | _TOKENS).items()
        return {
            contract: it for (chain_id, contract), it in tokens if chain_id == self.chain_id
        }

    @property
    def label(self) -> Sentence:
        if not self.chain_id:
            return say("every chain")
        if named := self._named:
            label = say("{name} (chain {number}, named by you)")
            return label.put(name=named[1], number=self.chain_id)
        return _CHAINS.get(self.chain_id, say("chain {number}").put(number=self.chain_id))

    @property
    def coin(self) -> Asset:
        if named := self._named:
            return Asset(named[2], ETH.decimals, _NAMED_AMOUNT)
        return ETH if self.is_known else _NATIVE_COIN

    @property
    def token_contracts(self) -> tuple[str, ...]:
        return tuple(self._tokens)

    def token(self, contract: str) -> Asset:
        """Return the ERC-20 token at a contract address.

        If the token is unknown, its amounts are shown in base units.
        """
        return self._tokens.get(contract, Asset(contract, 0, _UNKNOWN_TOKEN))


Network = BitcoinNetwork | EthereumNetwork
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
