# SPDX-License-Identifier: Apache-2.0
"""Builds the guide's multisig with embit, and compares fee rates with real sizes."""

import re
from pathlib import Path

import pytest
from embit import bip32, ec
from embit.descriptor import Descriptor
from embit.finalizer import finalize_psbt
from embit.psbt import PSBT, DerivationPath
from embit.script import Witness
from embit.transaction import Transaction, TransactionInput, TransactionOutput

from approver_gui.coins.transactions import finish_transaction, read_transaction
from tests.chains.bitcoin_wallet import (
    FORMS,
    BitcoinWallet,
    cluster_signature,
    foreign_script,
    funding_transaction,
)
from tests.chains.regtest import Regtest
from tests.coins.reviews import in_groups, shown

GUIDES = Path(__file__).parents[2] / "resources/help"


class GuideWallet:
    """The multisig that a guide describes, with two cosigners who have only their seeds."""

    def __init__(self, guide: str, dice) -> None:
        (text,) = re.findall(r"wsh\(sortedmulti\(.*?\)\)", (GUIDES / guide).read_text("utf-8"))
        self.hsm_key = ec.PrivateKey(dice.randbytes(32))
        self.seeds = [bip32.HDKey.from_seed(dice.randbytes(64)) for _ in range(2)]
        text = text.replace("HSM_KEY", self.hsm_key.sec().hex())
        for number, seed in enumerate(self.seeds, 2):
            text = text.replace(f"FINGERPRINT_{number}", seed.my_fingerprint.hex())
            account = seed.derive("m/48h/0h/0h/2h").to_public()
            text = text.replace(f"XPUB_{number}", account.to_base58())
        assert "*" not in text  # Change must return to the same address.
        self.descriptor = Descriptor.from_string(text).derive(0)  # applies the paths

    def payment(self, chain: Regtest, dice) -> PSBT:
        """Fund the wallet, and return a PSBT with the key origins of the descriptor."""
        script = self.descriptor.script_pubkey()
        (funding,) = chain.fund([TransactionOutput(10**7, script)])
        outputs = [
            TransactionOutput(4 * 10**6, foreign_script(dice)),
            TransactionOutput(6 * 10**6 - 2000, script),
        ]
        psbt = PSBT(Transaction(2, [TransactionInput(funding.txid(), 0)], outputs))
        (scope,) = psbt.inputs
        scope.non_witness_utxo, scope.witness_utxo = funding, funding.vout[0]
        scope.witness_script = self.descriptor.witness_script()
        for key in self.descriptor.keys:
            if key.origin:
                path = DerivationPath(key.origin.fingerprint, key.origin.derivation)
                scope.bip32_derivations[key.get_public_key()] = path
        return psbt


def sign_as_cluster(psbt: PSBT, key: ec.PrivateKey) -> PSBT:
    file = psbt.serialize()
    digests = read_transaction(file, key.sec(), "bitcoin").digests
    signatures = [cluster_signature(key, digest, is_high=False) for digest in digests]
    return PSBT.parse(finish_transaction(file, key.sec(), "bitcoin", signatures).data)


@pytest.mark.parametrize("guide", ["transactions.md", "transactions.de.md"])
@pytest.mark.parametrize("cosigners", [(0,), (1,), (0, 1)], ids=str)
def test_any_two_keys_of_the_guides_descriptor_can_spend(guide, cosigners, dice, tmp_path):
    wallet, chain = GuideWallet(guide, dice), Regtest(tmp_path / "regtest")
    psbt = wallet.payment(chain, dice)
    review = read_transaction(psbt.serialize(), wallet.hsm_key.sec(), "bitcoin")
    assert f"{in_groups(wallet.descriptor.address())} (2 of 3 keys)" in shown(review.preview)
    if len(cosigners) == 1:
        psbt = sign_as_cluster(psbt, wallet.hsm_key)
    for index in cosigners:
        assert psbt.sign_with(wallet.seeds[index]) == 1
    assert chain.accepts(finalize_psbt(psbt))


def test_seed_signs_nothing_without_a_key_origin(dice, tmp_path):
    wallet = GuideWallet("transactions.md", dice)
    psbt = wallet.payment(Regtest(tmp_path / "regtest"), dice)
    psbt.inputs[0].bip32_derivations.clear()
    assert psbt.sign_with(wallet.seeds[0]) == 0


def virtual_size(transaction: Transaction) -> int:
    total = len(transaction.serialize())
    for item in transaction.vin:
        item.witness = Witness([])
    return -(-(3 * len(transaction.serialize()) + total) // 4)


@pytest.mark.parametrize("forms", [*([form] for form in FORMS), FORMS], ids="+".join)
def test_estimated_fee_rate_is_within_2_percent_of_the_finalised_transaction(forms, dice):
    for _ in range(20):
        key, other = (ec.PrivateKey(dice.randbytes(32)) for _ in range(2))
        keys = dice.randint(1, 9)
        needed = dice.randint(1, keys)
        wallet = BitcoinWallet(key.sec(), dice, needed, keys)
        scripts = [wallet.scripts[form] for form in dice.choices(forms, k=dice.randint(1, 4))]
        if dice.random() < 0.3:
            scripts.append(BitcoinWallet(other.sec(), dice).scripts["p2wpkh"])
        fundings = [funding_transaction(dice, script) for script in scripts]
        inputs = [TransactionInput(funding.txid(), index) for funding, index in fundings]
        outputs = [
            TransactionOutput(1, foreign_script(dice)) for _ in range(dice.randint(1, 5))
        ]
        psbt = wallet.psbt(Transaction(2, inputs, outputs), [item[0] for item in fundings], 0)
        estimate = read_transaction(psbt.serialize(), key.sec(), "bitcoin").fee_rate
        psbt = sign_as_cluster(psbt, key)
        for signer in (other, *wallet.cosigners[: needed - 1]):
            psbt.sign_with(signer)
        real = psbt.fee() / virtual_size(finalize_psbt(psbt))
        assert 0.98 * real - 0.005 <= float(estimate) <= real * 1.000001 + 0.005
