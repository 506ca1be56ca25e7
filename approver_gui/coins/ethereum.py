# SPDX-License-Identifier: Apache-2.0
"""Reviews an Ethereum transaction or EIP-712 typed data, including Safe transactions.

Source: EIP-2612 (permits) and the Safe contracts, versions 1.0 to 1.5.
"""

from collections.abc import Iterator
from dataclasses import replace

from approver_gui.coins.ethereum_calls import CallReader
from approver_gui.coins.ethereum_transaction import EthereumTransaction, key_address
from approver_gui.coins.networks import Asset, EthereumNetwork
from approver_gui.coins.review import ReviewBuilder, TransactionReview
from approver_gui.coins.safe_batches import SafeCall, SafeCallReader
from approver_gui.coins.typed_data import TypedData
from approver_gui.payloads.display import grouped_address
from approver_gui.payloads.preview import PreviewSection, Value, filled, listed
from approver_gui.signing.checks import Finding, doubt, good, note, stop
from approver_gui.text import grouped, say

ETHER = 10**18
_HIGH_FEE = ETHER // 10
_EXCESSIVE_FEE = ETHER
_GWEI = Asset("gwei", 9)
SAFE_TRANSACTION = (
    "SafeTx(address to,uint256 value,bytes data,uint8 operation,uint256 safeTxGas,"
    "uint256 baseGas,uint256 gasPrice,address gasToken,address refundReceiver,uint256 nonce)"
)
PERMIT = "Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)"


def review_transaction(
    transaction: EthereumTransaction, public_key: bytes, network: EthereumNetwork
) -> TransactionReview:
    chain = replace(network, chain_id=transaction.chain_id)
    sender = key_address(public_key)
    builder = _builder(chain, sender)
    # The digest does not prove the sender, so a payment to it is checked like any other.
    if not transaction.value and not transaction.data:
        builder.exempt.add(sender)
    if transaction.to:
        CallReader(builder, chain).call(transaction.to, transaction.value, transaction.data)
    else:
        amount = chain.coin.format(transaction.value)
        builder.headline = say("Create a contract and pay it {amount}").format(amount=amount)
        message = say("The transaction creates a contract. Its code is not decoded.")
        builder.findings.append(doubt("X10", message))
    for delegation in transaction.delegations:
        if delegation.clears:
            message = say(
                "The transaction carries an authorisation (EIP-7702) for the zero address,"
                " which clears an account's delegation."
            )
            builder.findings.append(note("X12", message))
            continue
        message = say(
            "The transaction carries a delegation (EIP-7702), which puts an account under the"
            " control of the code at {contract}."
        )
        builder.findings.append(doubt("X12", message, contract=delegation.address))
        builder.named.append(delegation.address)
    fee = transaction.gas_limit * transaction.gas_price
    builder.findings += (_check_fee(fee, chain), _check_chain(chain, network))
    if chain.has_data_fee:
        message = say(
            "{chain} also charges a data fee, which the maximum fee does not include."
        )
        builder.findings.append(note("X7", message, chain=chain.label))
    builder.facts += (
        (say("Maximum fee"), chain.coin.format(fee)),
        (say("From"), grouped_address(sender)),
        (say("Nonce"), str(transaction.nonce)),
    )
    builder.sections += _transaction_sections(transaction, chain)
    detail = say("Fee at most {fee}. Nonce {nonce} on {chain}.")
    detail = detail.format(
        fee=chain.coin.format(fee), nonce=transaction.nonce, chain=chain.label
    )
    return builder.build(say("Ethereum transaction"), [transaction.digest], detail, fee=fee)


def review_typed_data(
    data: TypedData, public_key: bytes, network: EthereumNetwork
) -> TransactionReview:
    chain = replace(network, chain_id=data.number("domain.chainId"))
    signer = key_address(public_key)
    builder = _builder(chain, signer)
    kind = say("typed data (EIP-712)")
    detail = say("Typed data for {chain}.")
    if data.signature == SAFE_TRANSACTION:
        _read_safe_transaction(builder, data, chain)
        kind = say("Safe transaction")
        detail = say("Safe nonce {nonce} on {chain}.")
    elif data.signature == PERMIT:
        contract = data.address("domain.verifyingContract")
        spender = data.address("message.spender")
        units = data.number("message.value")
        CallReader(builder, chain).allow(contract, spender, units)
        builder.facts.append((say("From"), grouped_address(data.address("message.owner"))))
        kind = say("token permit (EIP-2612)")
    else:
        builder.findings.append(_check_unknown_message(data))
        headline = say("Sign a message of the unknown type {name}")
        builder.headline = headline.format(name=data.primary_type)
        addresses = (item for item in data.values.values() if item.type == "address")
        builder.named += map(str, addresses)
    builder.findings += (_check_chain(chain, network), *_check_spelling(data))
    builder.facts.append((say("Signing key"), grouped_address(signer)))
    builder.sections += _typed_sections(data)
    detail = detail.format(chain=chain.label, nonce=data.number("message.nonce"))
    return builder.build(kind, [data.digest], detail)


def _builder(chain: EthereumNetwork, own_address: str) -> ReviewBuilder:
    builder = ReviewBuilder(chain)
    builder.familiar += (own_address, *chain.token_contracts)
    return builder


def _read_safe_transaction(
    builder: ReviewBuilder, data: TypedData, chain: EthereumNetwork
) -> None:
    safe = data.address("domain.verifyingContract")
    to = data.address("message.to")
    call_data = bytes.fromhex(str(data.values["message.data"]).removeprefix("0x"))
    builder.familiar.append(safe)
    builder.exempt.add(safe)
    call = SafeCall(
        data.number("message.operation"), to, data.number("message.value"), call_data
    )
    SafeCallReader(builder, chain, safe).read(call)
    if data.number("message.gasPrice"):
        message = say("The Safe pays a gas refund, which can be of any size.")
        builder.findings.append(stop("X12", message))
    builder.facts += (
        (say("From the Safe"), grouped_address(safe)),
        (say("Nonce"), str(data.number("message.nonce"))),
    )


def _check_unknown_message(data: TypedData) -> Finding:
    name = data.primary_type
    if "Permit" in data.signature:  # such as those of DAI and Permit2
        message = say(
            "The message {name} is a permit in a form that is not decoded. It may allow all"
            " tokens to be taken."
        )
        return stop("X11", message, name=name)
    if name in ("SafeMessage", "SafeTx", "SafeOp"):
        message = say(
            "The message {name} acts in the name of a Safe and can authorise anything. Its"
            " effect cannot be shown."
        )
        return stop("X12", message, name=name)
    message = say(
        "The meaning of the message {name} is unknown. Its fields are shown, but the signature"
        " may authorise a payment or an order."
    )
    return doubt("X10", message, name=name)


def _check_spelling(data: TypedData) -> Iterator[Finding]:
    for path in data.wrong_checksums:
        message = say("The address in {path} has a wrong checksum, so it may be mistyped.")
        yield doubt("X2", message, path=path)
    if data.unused_types:
        yield note("X2", say("The file defines types that are not used and not signed."))


def _check_fee(fee: int, chain: EthereumNetwork) -> Finding:
    coin = chain.coin
    high = _HIGH_FEE * chain.fee_scale
    excessive = _EXCESSIVE_FEE * chain.fee_scale
    message = say("The fee can be up to {fee}, which is more than {limit}.")
    if fee > excessive:
        return stop("X7", message, fee=coin.format(fee), limit=coin.format(excessive))
    if fee > high:
        return doubt("X7", message, fee=coin.format(fee), limit=coin.format(high))
    message = say("The maximum fee of {fee} is within the limits.")
    return good("X7", message, fee=coin.format(fee))


def _check_chain(chain: EthereumNetwork, requested: EthereumNetwork) -> Finding:
    if not chain.chain_id:
        message = say(
            "The file does not specify a chain, so the signature would work on every chain."
        )
        return stop("X9", message)
    if chain != requested:
        message = say("The file is for {chain}, but the request is for {requested}.")
        return stop("X9", message, chain=chain.label, requested=requested.label)
    if not chain.is_known:
        message = say("Chain {number} is unknown, so the value of its coin cannot be shown.")
        return doubt("X9", message, number=chain.chain_id)
    return good("X9", say("The signature works only on {chain}."), chain=chain.label)


# --- All fields ---


def _transaction_sections(
    transaction: EthereumTransaction, chain: EthereumNetwork
) -> Iterator[PreviewSection]:
    tip = transaction.priority_fee
    yield PreviewSection(
        say("Transaction"),
        filled(
            (say("Type"), str(transaction.type)),
            (say("Chain ID"), str(transaction.chain_id)),
            (say("To"), transaction.to or say("a new contract")),
            (say("Value"), chain.coin.format(transaction.value)),
            (say("Gas limit"), grouped(transaction.gas_limit)),
            (say("Maximum price per gas"), _GWEI.format(transaction.gas_price)),
            (say("Priority fee per gas"), "" if tip is None else _GWEI.format(tip)),
            (say("Data"), f"0x{transaction.data.hex()}" if transaction.data else say("none")),
        ),
    )
    accesses: list[tuple[Value, ...]] = [
        (address, " ".join(f"0x{key.hex()}" for key in keys))
        for address, keys in transaction.access_list
    ]
    yield from _whole(
        listed(say("Access list"), (say("Address"), say("Storage keys")), accesses)
    )
    delegations: list[tuple[Value, ...]] = [
        (
            item.address,
            *map(str, (item.chain_id, item.nonce, item.y_parity)),
            hex(item.r),
            hex(item.s),
        )
        for item in transaction.delegations
    ]
    columns = (say("Address"), say("Chain ID"), say("Nonce"), "yParity", "r", "s")
    yield from _whole(listed(say("Delegations"), columns, delegations))


def _whole(sections: tuple[PreviewSection, ...]) -> Iterator[PreviewSection]:
    """Yield copies of these tables that always show the first (address) column in full."""
    return (replace(section, whole_columns=1) for section in sections)


def _typed_sections(data: TypedData) -> Iterator[PreviewSection]:
    for title, prefix in ((say("Message"), "message."), (say("Domain"), "domain.")):
        values = data.values.items()
        rows = [(p.removeprefix(prefix), str(v)) for p, v in values if p.startswith(prefix)]
        if rows:
            yield PreviewSection(title, tuple(rows))
    yield PreviewSection(
        say("Types"),
        filled(
            (say("Message"), data.signature),
            (say("Domain"), data.domain_signature),
            (say("Not used and not signed"), "".join(data.unused_types)),
        ),
    )
