# SPDX-License-Identifier: Apache-2.0
"""A Bitcoin wallet made of embit, which shares no code with Approver GUI's reader."""

from embit import ec, script
from embit.networks import NETWORKS
from embit.psbt import PSBT
from embit.script import Script, Witness
from embit.transaction import Transaction, TransactionInput, TransactionOutput

ORDER = 0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141  # of secp256k1
SINGLE_KEY_FORMS = ("p2wpkh", "p2sh-p2wpkh", "p2pkh")
MULTISIG = "p2wsh"
FORMS = (*SINGLE_KEY_FORMS, MULTISIG)
EMBIT_NETWORKS = {
    "bitcoin": NETWORKS["main"],
    "bitcoin-test": NETWORKS["test"],
    "bitcoin-regtest": NETWORKS["regtest"],
}


class BitcoinWallet:
    """Knows one public key, its scripts, and the private keys of its multisig's cosigners."""

    def __init__(self, point: bytes, dice, needed: int = 2, keys: int = 3) -> None:
        self.key = ec.PublicKey.parse(point)
        self.cosigners = [ec.PrivateKey(dice.randbytes(32)) for _ in range(keys - 1)]
        members = [self.key, *(cosigner.get_public_key() for cosigner in self.cosigners)]
        dice.shuffle(members)
        self.witness_script = script.multisig(needed, members)
        self.scripts = {
            "p2wpkh": script.p2wpkh(self.key),
            "p2sh-p2wpkh": script.p2sh(script.p2wpkh(self.key)),
            "p2pkh": script.p2pkh(self.key),
            MULTISIG: script.p2wsh(self.witness_script),
        }

    def psbt(self, transaction: Transaction, previous: list[Transaction], version: int) -> PSBT:
        """Return the PSBT of a transaction, given the previous transaction of each input."""
        psbt = PSBT(transaction, {}, version or None)
        for scope, funding in zip(psbt.inputs, previous, strict=True):
            spent = funding.vout[scope.vout]
            scope.non_witness_utxo = funding
            if spent.script_pubkey != self.scripts["p2pkh"]:
                scope.witness_utxo = spent
            if spent.script_pubkey == self.scripts["p2sh-p2wpkh"]:
                scope.redeem_script = self.scripts["p2wpkh"]
            if spent.script_pubkey == self.scripts[MULTISIG]:
                scope.witness_script = self.witness_script
        return psbt

    def signature(self, psbt: PSBT, index: int) -> tuple[int, int]:
        """Return r and s of the key's signature on an input, after verifying it."""
        encoded = psbt.inputs[index].partial_sigs[self.key]
        der, sighash = encoded[:-1], encoded[-1]
        assert sighash == 1
        assert self.key.verify(ec.Signature.parse(der), psbt.sighash(index))
        end_of_r = 4 + der[3]
        return int.from_bytes(der[4:end_of_r]), int.from_bytes(der[end_of_r + 2 :])


def foreign_script(dice) -> script.Script:
    """Return a random P2PKH, P2SH, P2WPKH, P2WSH or Taproot script."""
    start, size, end = dice.choice(
        [
            ("76a914", 20, "88ac"),
            ("a914", 20, "87"),
            ("0014", 20, ""),
            ("0020", 32, ""),
            ("5120", 32, ""),
        ]
    )
    zeros = dice.choice((0, 0, 0, 1, 3))  # Base58 encodes leading zeros separately.
    content = bytes(zeros) + dice.randbytes(size - zeros)
    return script.Script(bytes.fromhex(start) + content + bytes.fromhex(end))


def random_satoshis(dice) -> int:
    return dice.randrange(1, 10 ** dice.randint(1, 13))


def funding_transaction(dice, script: Script) -> tuple[Transaction, int]:
    """Return a transaction that pays to a script, and the index of that output."""
    count = dice.choice((0, 1, 2, 3)) if dice.random() < 0.98 else 260  # needs a longer count
    outputs = [
        TransactionOutput(random_satoshis(dice), foreign_script(dice)) for _ in range(count)
    ]
    index = dice.randint(0, count)
    outputs.insert(index, TransactionOutput(1000 + random_satoshis(dice), script))
    witness = Witness([dice.randbytes(71), dice.randbytes(33)] if dice.random() < 0.5 else [])
    script_sig = Script(dice.randbytes(dice.choice((0, 23, 107, 253))))
    source = TransactionInput(dice.randbytes(32), 0, script_sig, witness=witness)
    return Transaction(vin=[source], vout=outputs), index


def cluster_signature(key: ec.PrivateKey, digest: bytes, *, is_high: bool) -> bytes:
    """Return embit's signature as r and s, optionally with the other valid s."""
    der = key.sign(digest).serialize()
    r, s = int.from_bytes(der[4 : 4 + der[3]]), int.from_bytes(der[6 + der[3] :])
    return r.to_bytes(32) + (ORDER - s if is_high else s).to_bytes(32)
