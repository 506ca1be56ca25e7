# SPDX-License-Identifier: Apache-2.0
"""Compares the Bitcoin reader with embit on seeded random PSBTs."""

from decimal import Decimal

import pytest
from embit import ec
from embit.psbt import PSBT
from embit.script import Script
from embit.transaction import Transaction, TransactionInput, TransactionOutput

from approver_gui.coins.transactions import finish_transaction, key_addresses, read_transaction
from tests.chains.bitcoin_wallet import (
    EMBIT_NETWORKS,
    MULTISIG,
    SINGLE_KEY_FORMS,
    BitcoinWallet,
    cluster_signature,
    foreign_script,
    funding_transaction,
)

PSBTS, KEYS = 250, 200  # for each test
ENCODINGS = {
    "binary": (PSBT.serialize, PSBT.parse),
    "base64": (
        lambda psbt: psbt.to_string().encode(),
        lambda data: PSBT.from_base64(data.decode()),
    ),
    "hex": (
        lambda psbt: psbt.to_string("hex").encode(),
        lambda data: PSBT.parse(bytes.fromhex(data.decode())),
    ),
}


def random_psbt(dice, wallet: BitcoinWallet, forms, version: int) -> tuple[PSBT, list[int]]:
    """Return a PSBT with change and foreign inputs, and the indices of the wallet's inputs."""
    own = [wallet.scripts[form] for form in forms]
    scripts = dice.choices(own, k=dice.randint(1, 6))
    scripts += [Script(b"\0\x14" + dice.randbytes(20))] * dice.choice((0, 0, 1, 2))
    dice.shuffle(scripts)
    fundings = [funding_transaction(dice, script) for script in scripts]
    # embit replaces a sequence number of 0 with the maximum.
    sequences = (1, 2**32 - 3, 2**32 - 2, 2**32 - 1, dice.randrange(1, 2**32))
    inputs = [
        TransactionInput(funding.txid(), index, sequence=dice.choice(sequences))
        for funding, index in fundings
    ]
    left, outputs = sum(funding.vout[index].value for funding, index in fundings), []
    for _ in range(dice.randint(1, 6)):
        is_own = dice.random() < 0.3
        script = dice.choice([*wallet.scripts.values()]) if is_own else foreign_script(dice)
        outputs.append(TransactionOutput(dice.randint(0, left), script))
        left -= outputs[-1].value
    lock_time = dice.choice((0, dice.randrange(10**6), dice.randrange(2**32)))
    transaction = Transaction(dice.randint(1, 3), inputs, outputs, lock_time)
    psbt = wallet.psbt(transaction, [funding for funding, _index in fundings], version)
    return psbt, [index for index, script in enumerate(scripts) if script in own]


@pytest.mark.parametrize("version", [0, 2])
@pytest.mark.parametrize("forms", [SINGLE_KEY_FORMS, (MULTISIG,)], ids=["single", "multisig"])
def test_review_and_signed_psbt_agree_with_embit(dice, forms, version):
    for _ in range(PSBTS):
        key, keys = ec.PrivateKey(dice.randbytes(32)), dice.randint(1, 15)
        wallet = BitcoinWallet(key.sec(), dice, dice.randint(1, keys), keys)
        psbt, ours = random_psbt(dice, wallet, forms, version)
        if wallet.cosigners and dice.random() < 0.5:
            psbt.sign_with(wallet.cosigners[0])
        network = dice.choice([*EMBIT_NETWORKS])
        encode, decode = ENCODINGS[dice.choice([*ENCODINGS])]
        file = encode(psbt)

        review = read_transaction(file, key.sec(), network)
        own, outputs = [wallet.scripts[form] for form in forms], psbt.tx.vout
        payments = [
            (output.script_pubkey.address(EMBIT_NETWORKS[network]), output.value)
            for output in outputs
            if output.script_pubkey not in own
        ]
        assert review.digests == tuple(psbt.sighash(index) for index in ours)
        assert [(item.address, item.units) for item in review.transfers] == payments
        assert review.fee == psbt.fee()
        assert review.change == sum(item.value for item in outputs if item.script_pubkey in own)
        shown = [payment for section in review.preview.parts for payment in section.payments]
        assert [item.amount for item in shown] == [Decimal(n).scaleb(-8) for _, n in payments]

        signatures = [
            cluster_signature(key, digest, is_high=dice.random() < 0.5)
            for digest in review.digests
        ]
        signed = finish_transaction(file, key.sec(), network, signatures)
        for index in ours:
            signature = key.sign(psbt.sighash(index)).serialize() + b"\1"
            psbt.inputs[index].partial_sigs[wallet.key] = signature
        assert in_order(decode(signed.data)) == in_order(psbt)


def in_order(psbt: PSBT) -> bytes:
    """Serialise a PSBT with its signatures sorted, because their order has no meaning."""
    for scope in psbt.inputs:
        scope.partial_sigs = dict(sorted(scope.partial_sigs.items(), key=lambda item: item[1]))
    return psbt.serialize()


@pytest.mark.parametrize("network", EMBIT_NETWORKS)
def test_key_addresses_agree_with_embit(dice, network):
    for _ in range(KEYS):
        point = ec.PrivateKey(dice.randbytes(32)).sec()
        scripts = BitcoinWallet(point, dice).scripts
        assert key_addresses(point, network) == {
            form: scripts[form].address(EMBIT_NETWORKS[network]) for form in SINGLE_KEY_FORMS
        }
