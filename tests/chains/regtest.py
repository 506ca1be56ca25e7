# SPDX-License-Identifier: Apache-2.0
"""A private chain that Bitcoin Core validates. The library contains no network code."""

from itertools import count
from pathlib import Path

import pbk
from embit import compact
from embit.hashes import double_sha256
from embit.script import Script, Witness
from embit.transaction import Transaction, TransactionInput, TransactionOutput

_MATURITY = 100  # the number of blocks before a coinbase can be spent
_VERSION, _FIRST_TIME = 0x20000000, 1_700_000_000
_BITS, _TARGET = 0x207FFFFF, 0x7FFFFF << 232
_COMMITMENT_START = bytes.fromhex("6a24aa21a9ed")  # BIP 141


class Regtest:
    def __init__(self, folder: Path) -> None:
        self._node = pbk.load_chainman(folder, pbk.ChainType.REGTEST)

    def fund(self, outputs: list[TransactionOutput]) -> list[Transaction]:
        """Pay each output from its own coinbase, and mine until all of them can be spent."""
        coinbases = [self._mine([output], []) for output in outputs]
        assert all([*coinbases, *(self._mine([], []) for _ in range(_MATURITY))])
        return coinbases

    def accepts(self, transaction: Transaction) -> bool:
        """Mine a block with a transaction, and return whether it extends the chain."""
        return self._mine([], [transaction]) is not None

    def _mine(self, outputs, transactions) -> Transaction | None:
        """Submit a block, and return its coinbase. Returns None if the block is refused."""
        chain = self._node.get_active_chain()
        height, previous = chain.height + 1, bytes(chain.block_tree_entries[-1].block_hash)
        coinbase = _coinbase(height, outputs, transactions)
        transactions = [coinbase, *transactions]
        root = _merkle_root([transaction.txid()[::-1] for transaction in transactions])
        start = _little(_VERSION) + previous + root + _little(_FIRST_TIME + height)
        headers = (start + _little(_BITS) + _little(nonce) for nonce in count())
        header = next(
            header
            for header in headers
            if int.from_bytes(double_sha256(header), "little") <= _TARGET
        )
        body = b"".join(transaction.serialize() for transaction in transactions)
        self._node.process_block(pbk.Block(header + compact.to_bytes(len(transactions)) + body))
        return coinbase if self._node.get_active_chain().height == height else None


def _coinbase(height: int, outputs, transactions) -> Transaction:
    # BIP 34 requires the height in its shortest form. A script needs at least two bytes.
    number = height.to_bytes(height.bit_length() // 8 + 1, "little")
    push = bytes([0x50 + height]) if height <= 16 else bytes([len(number)]) + number
    reserved = bytes(32)
    source = TransactionInput(
        bytes(32), 0xFFFFFFFF, Script(push + b"\0"), witness=Witness([reserved])
    )
    witness_ids = [bytes(32), *(double_sha256(item.serialize()) for item in transactions)]
    commitment = _COMMITMENT_START + double_sha256(_merkle_root(witness_ids) + reserved)
    return Transaction(vin=[source], vout=[*outputs, TransactionOutput(0, Script(commitment))])


def _merkle_root(leaves: list[bytes]) -> bytes:
    """Return the root for a block of one or two transactions."""
    assert len(leaves) <= 2
    return leaves[0] if len(leaves) == 1 else double_sha256(b"".join(leaves))


def _little(number: int) -> bytes:
    return number.to_bytes(4, "little")
