# SPDX-License-Identifier: Apache-2.0
"""Bitcoin Core's validation must accept the PSBTs that whole ceremonies sign.

embit builds and finalises them. Blocks may contain a high s, although nodes do not relay it, so
the tests check s themselves.
"""

import pytest
from embit.finalizer import finalize_psbt
from embit.psbt import PSBT
from embit.script import address_to_scriptpubkey
from embit.transaction import Transaction, TransactionInput, TransactionOutput

from tests.chains.bitcoin_wallet import (
    FORMS,
    MULTISIG,
    SINGLE_KEY_FORMS,
    BitcoinWallet,
    foreign_script,
)
from tests.chains.ceremony import Custodian, SignedFile
from tests.chains.regtest import Regtest

FEE = 2_000


class Spender:
    """A wallet whose key is in the cluster, on a new chain."""

    def __init__(self, folder, dice) -> None:
        self.dice, self.chain = dice, Regtest(folder / "regtest")
        self.custodian = Custodian(folder, "bitcoin-regtest")
        self.wallet = BitcoinWallet(self.custodian.point, dice)

    def payment(self, forms, version: int) -> PSBT:
        """Fund one input of each form, and return a PSBT that spends them with change."""
        addresses = self.custodian.addresses  # as printed by the address command
        scripts = {form: address_to_scriptpubkey(text) for form, text in addresses.items()}
        scripts[MULTISIG] = self.wallet.scripts[MULTISIG]
        coins = [
            TransactionOutput(self.dice.randrange(10**6, 10**7), scripts[form])
            for form in forms
        ]
        previous, total = self.chain.fund(coins), sum(coin.value for coin in coins)
        outputs = [
            TransactionOutput(total // 3, foreign_script(self.dice)),
            TransactionOutput(total - total // 3 - FEE, scripts[forms[0]]),
        ]
        inputs = [
            TransactionInput(funding.txid(), 0, sequence=2**32 - 3) for funding in previous
        ]
        return self.wallet.psbt(Transaction(2, inputs, outputs, 100), previous, version)

    def sign(self, unsigned: PSBT) -> tuple[PSBT, SignedFile]:
        signed = self.custodian.sign_transaction(unsigned.to_string().encode())
        psbt = PSBT.from_string(signed.data.decode())
        assert psbt.version == unsigned.version
        assert psbt.tx.serialize() == unsigned.tx.serialize()
        signatures = [self.wallet.signature(psbt, index) for index in range(len(psbt.inputs))]
        assert signatures == signed.low_signatures
        return psbt, signed

    def broadcast(self, psbt: PSBT) -> None:
        """Require that the chain accepts a PSBT, but not with one satoshi changed."""
        transaction = finalize_psbt(psbt)
        changed = Transaction.parse(transaction.serialize())
        changed.vout[0].value -= 1
        assert not self.chain.accepts(changed)
        assert self.chain.accepts(transaction)


@pytest.fixture
def spender(tmp_path, monkeypatch, dice):
    monkeypatch.chdir(tmp_path)
    yield (spender := Spender(tmp_path, dice))
    del spender.chain  # Bitcoin Core keeps a pipe open until its node is freed.


@pytest.mark.parametrize("version", [0, 2])
@pytest.mark.parametrize("form", FORMS)
def test_bitcoin_core_accepts_three_inputs_and_refuses_a_changed_amount(spender, form, version):
    psbt, _signed = spender.sign(spender.payment([form] * 3, version))
    if form == MULTISIG:
        assert finalize_psbt(psbt) is None
        psbt.sign_with(spender.wallet.cosigners[0])
    spender.broadcast(psbt)


@pytest.mark.parametrize("version", [0, 2])
def test_cosigner_signatures_are_kept_if_the_cluster_signs_last(spender, version):
    unsigned = spender.payment([MULTISIG] * 2, version)
    unsigned.sign_with(spender.wallet.cosigners[1])
    spender.broadcast(spender.sign(unsigned)[0])


def test_single_segwit_input_is_accepted_without_its_previous_transaction(spender):
    unsigned = spender.payment(["p2wpkh"], 0)
    unsigned.inputs[0].non_witness_utxo = None
    spender.broadcast(spender.sign(unsigned)[0])


def test_signatures_of_mixed_inputs_are_low_s_even_if_the_cluster_returns_high_s(spender):
    seen = set()
    while seen != {"high", "low"}:  # The cluster's signatures are random.
        assert spender.custodian.ceremonies < 10, f"60 signatures all had a {seen} s"
        psbt, signed = spender.sign(spender.payment(SINGLE_KEY_FORMS * 2, 0))
        spender.broadcast(psbt)
        seen |= signed.high_or_low
