# SPDX-License-Identifier: Apache-2.0
"""Reviews a PSBT: finds its payments, change and fee, and runs checks X3 to X9.

A change output is recognised only by its script. Derivation paths and other labels in the file
are not signed, so they are never used to classify an output as change.
"""

import json
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from approver_gui.coins.bitcoin_rpc import RpcFields
from approver_gui.coins.bitcoin_scripts import OP_RETURN, key_scripts, script_address
from approver_gui.coins.bitcoin_signing import Spend, input_digests, verify_inputs
from approver_gui.coins.bitcoin_size import FeeRate, estimate_fee_rate
from approver_gui.coins.hashes import sha256
from approver_gui.coins.networks import BITCOIN, BTC, BitcoinNetwork
from approver_gui.coins.psbt import (
    FINAL_SEQUENCE,
    FIRST_TIME,
    Fields,
    FieldType,
    GlobalField,
    InputField,
    OutputField,
    Psbt,
    field_name,
)
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.review import ReviewBuilder, TransactionReview, Transfer
from approver_gui.payloads.display import grouped_address
from approver_gui.payloads.preview import Field, PreviewSection, Value, moment
from approver_gui.signing.checks import Finding, doubt, good, stop
from approver_gui.text import Figures, Sentence, grouped, say

COIN = 10**8
_ALL_COINS = 21_000_000 * COIN
_HIGH_FEE = COIN // 100
_EXCESSIVE_FEE = COIN // 10
_HIGH_FEE_PERCENT = 5
_SHOWN_ELSEWHERE: dict[type[FieldType], Collection[FieldType]] = {
    GlobalField: (GlobalField.UNSIGNED_TX, GlobalField.TX_VERSION),
    InputField: (InputField.PREVIOUS_TXID, InputField.OUTPUT_INDEX, InputField.SEQUENCE),
    OutputField: (OutputField.AMOUNT, OutputField.SCRIPT),
}


def review_psbt(
    psbt: Psbt, public_key: bytes, network: BitcoinNetwork, rpc_fields: RpcFields = ()
) -> TransactionReview:
    """Review a PSBT for one key. Raises TransactionError if the key cannot sign it safely."""
    spends = verify_inputs(psbt, public_key)
    ours = [spend for spend in spends if spend.is_ours]
    if not ours:
        message = say(
            "No input belongs to this key. For a multisig, the PSBT must contain the witness"
            " script."
        )
        hint = say("Choose the key that the wallet was set up with.")
        raise TransactionError(stop("X5", message), hint)
    total = sum(spend.spent.satoshis for spend in spends)
    fee = total - sum(output.satoshis for output in psbt.transaction.outputs)
    if fee < 0 or total > _ALL_COINS:
        message = say(
            "The outputs total more than the inputs, or the inputs total more bitcoin than"
            " can exist."
        )
        raise TransactionError(stop("X3", message))
    builder = ReviewBuilder(network)
    own = key_scripts(public_key)
    scripts = (*own, *(spend.spent.script for spend in ours))
    builder.familiar += filter(None, (script_address(script, network) for script in scripts))
    change = _read_outputs(builder, psbt, _change_scripts(builder, ours, own), network)
    if others := [spend.spent.satoshis for spend in spends if not spend.is_ours]:
        message = say("Inputs worth {amount} belong to other keys, which must also sign.")
        builder.findings.append(doubt("X6", message, amount=BTC.format(sum(others))))
    paid = sum(transfer.units for transfer in builder.transfers)
    builder.findings += (_check_fee(fee, paid or change), *_check_network(network))
    message = say("The amounts of all inputs are verified.")
    builder.findings.append(good("X3", message))
    rate = estimate_fee_rate(psbt, spends, fee)
    builder.facts += (
        (say("Fee"), BTC.format(fee)),
        (say("Estimated fee rate"), _format_rate(rate)),
        (say("Back to the same wallet"), BTC.format(change)),
        *_sources(ours, network),
    )
    builder.sections += (_input_table(psbt, spends, network), *_other_sections(psbt))
    _read_rpc_fields(builder, rpc_fields, fee)
    detail = say("Fee {fee}. Back to the same wallet {change}. Estimated fee rate {rate}.")
    review = builder.build(
        say("Bitcoin transaction (PSBT)"),
        input_digests(psbt.transaction, ours),
        detail.format(fee=BTC.format(fee), change=BTC.format(change), rate=_format_rate(rate)),
        fee=fee,
        change=change,
    )
    return review if rate.is_upper_bound else replace(review, fee_rate=rate.sat_per_vbyte)


def _format_rate(rate: FeeRate) -> Sentence:
    message = say("at most {rate} sat/vB") if rate.is_upper_bound else Sentence("{rate} sat/vB")
    return message.format(rate=Figures(f"{rate.sat_per_vbyte:,f}"))


def _read_rpc_fields(builder: ReviewBuilder, fields: RpcFields, fee: int) -> None:
    """Show the JSON fields around a PSBT, and warn if they state a different fee."""
    if not fields:
        return
    rows = tuple((json.dumps(name), json.dumps(value)) for name, value in fields)
    builder.sections.append(PreviewSection(say("Other JSON fields (not signed)"), rows))
    stated = [value for name, value in fields if name == "fee"]
    if any(isinstance(value, int | float) and value != fee / COIN for value in stated):
        message = say("The JSON states a different fee. The transaction pays a fee of {fee}.")
        builder.findings.append(doubt("X7", message, fee=BTC.format(fee)))


def _change_scripts(
    builder: ReviewBuilder, ours: Sequence[Spend], own: Collection[bytes]
) -> Collection[bytes]:
    """Return the output scripts that count as change.

    If the key's inputs come from different wallets, no script counts as change. An attacker can
    create and fund a multisig address that combines this key with their own. If an input from
    that address were treated as part of the wallet, a payment to it would look like change.
    """
    wallets = {spend.spent.script if spend.multisig else b"" for spend in ours}
    if len(wallets) == 1:
        return wallets if ours[0].multisig else own
    message = say("The inputs are from different wallets, so no output counts as change.")
    builder.findings.append(doubt("X6", message))
    return ()


def _read_outputs(
    builder: ReviewBuilder,
    psbt: Psbt,
    change_scripts: Collection[bytes],
    network: BitcoinNetwork,
) -> int:
    """Add a PSBT's outputs to the review, and return the total change in satoshis.

    Payments are added as transfers. Change and outputs without an address are added as tables.
    """
    change_rows: list[_Row] = []
    other_rows: list[_Row] = []
    change = lost = 0
    outputs = zip(psbt.transaction.outputs, psbt.output_fields, strict=True)
    for number, ((satoshis, script), fields) in enumerate(outputs, 1):
        address = script_address(script, network)
        amount = BTC.format(satoshis)
        others = _fields(fields, OutputField)
        if address is None:
            lost += satoshis
            other_rows.append(((str(number), script.hex(), amount), others))
            builder.findings.append(_check_unusual_output(number, satoshis, script))
        elif script in change_scripts:
            change += satoshis
            change_rows.append(((str(number), address, amount), others))
        else:
            builder.transfers.append(Transfer(address, satoshis, BTC, others))
    if lost:
        builder.headline = say("Send {amount} to outputs without an address").format(
            amount=BTC.format(lost)
        )
    elif not builder.transfers:
        message = say("Move {amount} within the same wallet")
        builder.headline = message.format(amount=BTC.format(change))
    for title, heading, rows in (
        (say("Outputs without an address"), say("Script"), other_rows),
        (say("Back to the same wallet"), say("Address"), change_rows),
    ):
        if rows:
            builder.sections.append(
                _table(title, (say("Output"), heading, say("Amount")), rows)
            )
    return change


def _check_unusual_output(number: int, satoshis: int, script: bytes) -> Finding:
    if satoshis:
        message = say(
            "Output {number} sends {amount} to a script that has no address. The coins may be"
            " lost, or anyone may be able to take them."
        )
        return stop("X8", message, number=number, amount=BTC.format(satoshis))
    message = say("Output {number} has no address and pays nothing.")
    if script.startswith(OP_RETURN):
        message = say(
            "Output {number} carries only data, which is not decoded. Other systems may treat"
            " it as an instruction."
        )
    return doubt("X8", message, number=number)


def _check_fee(fee: int, moved: int) -> Finding:
    values = {"fee": BTC.format(fee)}
    message = say("The fee of {fee} is more than {limit}.")
    if fee > _EXCESSIVE_FEE:
        return stop("X7", message, limit=BTC.format(_EXCESSIVE_FEE), **values)
    if fee > _HIGH_FEE:
        return doubt("X7", message, limit=BTC.format(_HIGH_FEE), **values)
    if 100 * fee > _HIGH_FEE_PERCENT * moved:
        message = say("The fee of {fee} is more than {percent} % of the {amount} that is sent.")
        return doubt(
            "X7", message, percent=_HIGH_FEE_PERCENT, amount=BTC.format(moved), **values
        )
    return good("X7", say("The fee of {fee} is within the limits."), **values)


def _check_network(network: BitcoinNetwork) -> Iterator[Finding]:
    if network != BITCOIN:
        message = say(
            "A PSBT does not name its network, so only the requester says that this is a test."
            " The signatures could move real bitcoin."
        )
        yield doubt("X9", message)


def _signers(spend: Spend) -> Sentence:
    if spend.multisig:
        needed, keys = spend.multisig
        return say("{needed} of {count} keys").format(needed=needed, count=len(keys))
    return say("only this key") if spend.is_ours else say("other keys")


def _sources(
    ours: Sequence[Spend], network: BitcoinNetwork
) -> Iterator[tuple[Sentence, Value]]:
    for spend in {spend.spent.script: spend for spend in ours}.values():
        address = grouped_address(script_address(spend.spent.script, network) or "")
        source = Sentence("{address} ({signers})")
        yield say("From"), source.format(address=address, signers=_signers(spend))


# --- Tables ---

_Row = tuple[tuple[Value, ...], tuple[Field, ...]]


def _table(title: Sentence, columns: tuple[Value, ...], rows: Sequence[_Row]) -> PreviewSection:
    others = tuple(fields for _cells, fields in rows)
    return PreviewSection(
        title,
        columns=columns,
        lines=tuple(cells for cells, _fields in rows),
        whole_columns=3,
        other_fields=others if any(others) else (),
    )


def _input_table(
    psbt: Psbt, spends: Sequence[Spend], network: BitcoinNetwork
) -> PreviewSection:
    rows: list[_Row] = []
    for spend, item in zip(spends, psbt.transaction.inputs, strict=True):
        satoshis, script = spend.spent
        cells = (
            str(spend.index + 1),
            script_address(script, network) or script.hex(),
            BTC.format(satoshis),
            _signers(spend),
            f"{item.txid[::-1].hex()}:{item.output}",
            f"0x{item.sequence:08x}",
        )
        fields = dict(psbt.input_fields[spend.index])
        previous = fields.pop(InputField.NON_WITNESS_UTXO.key, None)
        others = _fields(fields, InputField)
        if previous is not None:  # It can be large, and the transaction ID has verified it.
            others = (("NON_WITNESS_UTXO SHA-256", sha256(previous).hex()), *others)
        rows.append((cells, others))
    columns = (say("Input"), say("Address"), say("Amount"), say("Signed by"))
    return _table(say("Inputs"), (*columns, say("Previous output"), say("Sequence")), rows)


def _other_sections(psbt: Psbt) -> Iterator[PreviewSection]:
    transaction = psbt.transaction
    lock_time: Value = say("none")
    if transaction.lock_time >= FIRST_TIME:
        lock_time = moment(transaction.lock_time)
    elif transaction.lock_time:
        lock_time = say("block {number}").format(number=grouped(transaction.lock_time))
    if transaction.lock_time and all(
        item.sequence == FINAL_SEQUENCE for item in transaction.inputs
    ):
        message = say("{lock_time} (not enforced, because every input's sequence is final)")
        lock_time = message.format(lock_time=lock_time)
    rows: tuple[tuple[Value, Value], ...] = (
        (say("Lock time"), lock_time),
        (say("Transaction version"), str(transaction.version)),
        (say("PSBT version"), str(psbt.version)),
    )
    note = (
        say("Other fields"),
        say(
            "Fields such as derivation paths are not signed, so they are never used to"
            " identify change outputs."
        ),
    )
    yield PreviewSection(say("Transaction"), (*rows, note))
    if fields := _fields(psbt.global_fields, GlobalField):
        yield PreviewSection(say("Other PSBT fields"), fields)


def _fields(fields: Fields, types: type[FieldType]) -> tuple[Field, ...]:
    """Return the fields of a PSBT map that are not shown elsewhere, with values in hex."""
    return tuple(
        (field_name(key, types), value.hex())
        for key, value in fields.items()
        if key[0] not in _SHOWN_ELSEWHERE[types]
    )
