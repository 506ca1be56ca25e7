# SPDX-License-Identifier: Apache-2.0
"""Estimates the size that a transaction will have when it is signed, and its fee rate.

The estimate uses only scripts that the spent outputs commit to. Signatures in the PSBT are not
verified, so their sizes are ignored. Source: BIP 141 (weight) and BIP 144 (serialisation).
"""

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from approver_gui.coins.bitcoin_scripts import key_scripts, parse_multisig
from approver_gui.coins.bitcoin_signing import Spend
from approver_gui.coins.psbt import Fields, InputField, Psbt, compact_size, sized

_SIGNATURE = bytes(72)  # DER with a low s, and the signature type; half are a byte shorter
_PUBLIC_KEY = bytes(33)
_SCALE = 4  # the weight of a byte outside the witnesses
_VERSION_AND_LOCK_TIME = 8
_OUTPOINT_AND_SEQUENCE = 40
_SEGWIT_MARKER = 2


class FeeRate(NamedTuple):
    """An estimated fee rate."""

    sat_per_vbyte: Decimal
    is_upper_bound: bool  # whether an input has a script whose signatures have an unknown size


def estimate_fee_rate(psbt: Psbt, spends: Sequence[Spend], fee: int) -> FeeRate:
    """Estimate the rate for a fee in satoshis, to two decimal places."""
    outputs = psbt.transaction.outputs
    base = _VERSION_AND_LOCK_TIME + len(compact_size(len(spends)) + compact_size(len(outputs)))
    base += sum(len(output.encode()) for output in outputs)
    witnesses = _SEGWIT_MARKER
    is_upper_bound = False
    for spend, fields in zip(spends, psbt.input_fields, strict=True):
        redeem_script = _redeem_script(spend, fields)
        items = _unlocking_items(spend)
        is_upper_bound |= not items
        witness, pushes = (items, ()) if spend.is_segwit else ((), items)
        script = b"".join(map(sized, (*pushes, *filter(None, [redeem_script]))))
        base += _OUTPOINT_AND_SEQUENCE + len(sized(script))
        witnesses += len(compact_size(len(witness))) + sum(len(sized(item)) for item in witness)
    weight = _SCALE * base + (witnesses if any(spend.is_segwit for spend in spends) else 0)
    vbytes = -(-weight // _SCALE)
    return FeeRate(round(Decimal(fee) / vbytes, 2), is_upper_bound)


def _redeem_script(spend: Spend, fields: Fields) -> bytes:
    """Return a script of the size of an input's redeem script, which is empty without P2SH."""
    is_nested = spend.is_segwit and not spend.spent.script.startswith(b"\0")
    # A PSBT can omit the redeem script of the key's own P2SH-P2WPKH input.
    default = key_scripts(_PUBLIC_KEY).p2wpkh if is_nested else b""
    return fields.get(InputField.REDEEM_SCRIPT.key, default)


def _unlocking_items(spend: Spend) -> tuple[bytes, ...]:
    """Return placeholders for the items that unlock an input, or none if they are unknown."""
    script = spend.script_code
    is_p2pkh = script[:3] + script[23:] == b"\x76\xa9\x14\x88\xac"
    if is_p2pkh or (script[:2], len(script)) == (b"\0\x14", 22):
        return _SIGNATURE, _PUBLIC_KEY
    if multisig := parse_multisig(script):
        signatures = (b"", *[_SIGNATURE] * multisig.needed)
        return (*signatures, script) if spend.is_segwit else signatures
    return ()
