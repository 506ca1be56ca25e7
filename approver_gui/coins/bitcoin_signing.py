# SPDX-License-Identifier: Apache-2.0
"""Verifies what each input of a PSBT spends, computes the digests and adds the signatures.

Only SIGHASH_ALL is ever computed. Source: BIP 143 and the signer's checks in BIP 174.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from approver_gui.coins.bitcoin_scripts import (
    TAPROOT_START,
    Multisig,
    key_scripts,
    p2sh,
    p2wsh,
    parse_multisig,
)
from approver_gui.coins.hashes import double_sha256, hash160
from approver_gui.coins.psbt import (
    BitcoinTransaction,
    ByteReader,
    GlobalField,
    InputField,
    Psbt,
    TxOutput,
    compact_size,
    little_endian,
    read_field,
    read_number,
    sized,
)
from approver_gui.coins.refusals import TransactionError, malformed
from approver_gui.coins.secp256k1 import LowSignature
from approver_gui.signing.checks import stop
from approver_gui.text import grouped, say

SIGHASH_ALL = 1
_MAX_OUTPUT_BYTES = 1_000_000  # A block has no room for more (BIP 141).
_FINAL_KEYS = {InputField.FINAL_SCRIPTSIG.key, InputField.FINAL_SCRIPTWITNESS.key}
_MODIFIABLE = 0b11  # the flags that allow inputs and outputs to be added


@dataclass(frozen=True, slots=True)
class Spend:
    """A transaction input, together with the verified output that it spends."""

    index: int
    spent: TxOutput
    script_code: bytes  # the script that the digest covers
    is_segwit: bool
    is_ours: bool  # whether the key signs this input
    multisig: Multisig | None = None  # set only if the key is one of its cosigners


def verify_inputs(psbt: Psbt, public_key: bytes) -> tuple[Spend, ...]:
    """Verify a PSBT's inputs, and return each one with the output that it spends.

    Raises TransactionError if an input cannot be trusted.
    """
    transaction = psbt.transaction
    if not transaction.outputs:
        raise malformed(say("The transaction has no outputs."))
    if len({item.outpoint for item in transaction.inputs}) < len(transaction.inputs):
        raise malformed(say("The transaction spends the same output twice."))
    if sum(len(output.encode()) for output in transaction.outputs) > _MAX_OUTPUT_BYTES:
        message = say("The outputs have more than {limit} bytes and do not fit in a block.")
        raise malformed(message, limit=grouped(_MAX_OUTPUT_BYTES))
    if psbt.input_fields and all(_FINAL_KEYS & fields.keys() for fields in psbt.input_fields):
        raise malformed(say("The transaction is already signed."))
    return tuple(verify_input(psbt, index, public_key) for index in range(len(psbt.previous)))


def verify_input(psbt: Psbt, index: int, public_key: bytes) -> Spend:
    fields = psbt.input_fields[index]
    number = index + 1
    own = key_scripts(public_key)
    spent = _spent_output(psbt, index)
    if spent.script.startswith(TAPROOT_START):
        message = say(
            "Input {number} is a Taproot input. The cluster cannot create Schnorr signatures."
        )
        raise TransactionError(stop("X5", message, number=number))
    script = own.p2wpkh if spent.script == own.p2sh_p2wpkh else spent.script
    wrong_script = say(
        "The script given for input {number} does not match the output that this input spends."
    )
    if InputField.REDEEM_SCRIPT.key in fields:
        script = fields[InputField.REDEEM_SCRIPT.key]
        if p2sh(script) != spent.script:
            raise malformed(wrong_script, number=number)
    is_segwit = script.startswith(b"\0")
    witness_script = fields.get(InputField.WITNESS_SCRIPT.key)
    if witness_script is not None:
        if p2wsh(witness_script) != script:
            raise malformed(wrong_script, number=number)
        script = witness_script
    # A SegWit signature covers the amount of its own input, but not those of the others.
    if psbt.previous[index] is None and not (is_segwit and len(psbt.previous) == 1):
        message = say(
            "The PSBT lacks the previous transaction of input {number}, so its amount and the"
            " fee cannot be verified."
        )
        hint = say("Export the PSBT with full previous transactions (non-witness UTXOs).")
        raise TransactionError(stop("X3", message, number=number), hint)
    if read_number(fields, InputField.SIGHASH_TYPE, SIGHASH_ALL) != SIGHASH_ALL:
        message = say(
            "Input {number} requests a signature type other than SIGHASH_ALL. The transaction"
            " could be changed after it is signed."
        )
        raise TransactionError(stop("X4", message, number=number))
    if spent.script in own:
        return Spend(index, spent, own.p2pkh, is_segwit, is_ours=True)
    if public_key[1:] not in script and hash160(public_key) not in script:
        return Spend(index, spent, script, is_segwit, is_ours=False)
    multisig = parse_multisig(script) if witness_script else None
    if multisig is None or public_key not in multisig.keys:
        message = say("Input {number} uses this key in a script that is not a P2WSH multisig.")
        raise TransactionError(stop("X5", message, number=number))
    return Spend(index, spent, script, is_segwit, is_ours=True, multisig=multisig)


def _spent_output(psbt: Psbt, index: int) -> TxOutput:
    fields = psbt.input_fields[index]
    previous = psbt.previous[index]
    claimed = None
    if InputField.WITNESS_UTXO.key in fields:
        claimed = read_field(fields, InputField.WITNESS_UTXO, ByteReader.output)
    if previous is None:
        if claimed is None:
            message = say("The PSBT does not state the amount of input {number}.")
            raise TransactionError(stop("X3", message, number=index + 1))
        return claimed
    txid, output, _sequence = psbt.transaction.inputs[index]
    if previous.txid != txid or output >= len(previous.outputs):
        message = say(
            "The previous transaction given for input {number} is not the one that this"
            " input refers to. The input's amount may be false."
        )
        raise TransactionError(stop("X3", message, number=index + 1))
    if claimed not in (None, previous.outputs[output]):
        message = say(
            "The amount or script stated for input {number} contradicts its previous"
            " transaction."
        )
        raise TransactionError(stop("X3", message, number=index + 1))
    return previous.outputs[output]


def input_digests(
    transaction: BitcoinTransaction, spends: Sequence[Spend]
) -> tuple[bytes, ...]:
    """Return the SIGHASH_ALL digest of each of these inputs."""
    inputs = transaction.inputs
    version = little_endian(transaction.version)
    outputs = b"".join(output.encode() for output in transaction.outputs)
    end = little_endian(transaction.lock_time) + little_endian(SIGHASH_ALL)
    segwit_start = (
        version
        + double_sha256(b"".join(item.outpoint for item in inputs))
        + double_sha256(b"".join(little_endian(item.sequence) for item in inputs))
    )
    segwit_end = double_sha256(outputs) + end
    legacy_end = compact_size(len(transaction.outputs)) + outputs + end

    def signed_data(spend: Spend) -> bytes:
        if spend.is_segwit:
            item = inputs[spend.index]
            amount = little_endian(spend.spent.satoshis, 8)
            sequence = little_endian(item.sequence)
            own = item.outpoint + sized(spend.script_code) + amount + sequence
            return segwit_start + own + segwit_end
        encoded = (
            item.outpoint
            + sized(spend.script_code if index == spend.index else b"")
            + little_endian(item.sequence)
            for index, item in enumerate(inputs)
        )
        return version + compact_size(len(inputs)) + b"".join(encoded) + legacy_end

    return tuple(double_sha256(signed_data(spend)) for spend in spends)


def add_signatures(psbt: Psbt, public_key: bytes, signatures: Sequence[LowSignature]) -> Psbt:
    """Return the PSBT with a partial signature for each of the key's inputs."""
    own = key_scripts(public_key)
    inputs = [dict(fields) for fields in psbt.input_fields]
    ours = [spend for spend in verify_inputs(psbt, public_key) if spend.is_ours]
    for spend, signature in zip(ours, signatures, strict=True):
        fields = inputs[spend.index]
        fields[InputField.PARTIAL_SIG.key + public_key] = signature.der + bytes([SIGHASH_ALL])
        if spend.spent.script == own.p2sh_p2wpkh:
            fields[InputField.REDEEM_SCRIPT.key] = own.p2wpkh  # the wallet needs it to finalise
    top = dict(psbt.global_fields)
    if flags := top.get(GlobalField.TX_MODIFIABLE.key):
        top[GlobalField.TX_MODIFIABLE.key] = bytes([flags[0] & ~_MODIFIABLE])
    return replace(psbt, global_fields=top, input_fields=tuple(inputs))
