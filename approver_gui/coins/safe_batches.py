# SPDX-License-Identifier: Apache-2.0
"""Reviews the call that a Safe makes, which may be a batch of calls.

A batch is a delegatecall to ``multiSend(bytes)``. Source: MultiSend.sol and
MultiSendCallOnly.sol of the Safe contracts, versions 1.1.1 to 1.5.0.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from approver_gui.coins.ethereum_calls import CallReader
from approver_gui.coins.ethereum_transaction import ADDRESS_BYTES, WORD_BYTES, checksum_address
from approver_gui.coins.networks import EthereumNetwork
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.review import ReviewBuilder
from approver_gui.coins.safe_deployments import BatchContract, batch_contracts
from approver_gui.payloads.display import grouped_address
from approver_gui.payloads.preview import PreviewSection
from approver_gui.signing.checks import good, note, stop
from approver_gui.text import Sentence, grouped, say

_CALL = 0
_DELEGATECALL = 1
_PREFIX = bytes.fromhex("8d80ff0a") + WORD_BYTES.to_bytes(WORD_BYTES)  # selector and offset
_TO_END = 1 + ADDRESS_BYTES  # Each call has an operation, an address, a value and a size.
_VALUE_END = _TO_END + WORD_BYTES
_SIZE_END = _VALUE_END + WORD_BYTES


@dataclass(frozen=True, slots=True)
class SafeCall:
    """A call that a Safe makes, alone or in a batch."""

    operation: int
    to: str
    value: int
    data: bytes


def parse_batch(untrusted: bytes) -> tuple[SafeCall, ...]:
    """Return the calls in the call data of ``multiSend``.

    The contracts check no lengths, so only the one standard encoding of a batch is accepted.

    Raises:
        TransactionError: If the data is anything else, or contains no calls.
    """
    start = len(_PREFIX) + WORD_BYTES
    if not untrusted.startswith(_PREFIX):
        raise _malformed(say("It is not a standard call of multiSend."))
    size = int.from_bytes(untrusted[len(_PREFIX) : start])
    end = start + size
    padding = bytes(-size % WORD_BYTES)
    if len(untrusted) < end + len(padding):
        raise _malformed(say("Its data is shorter than its stated length."))
    if untrusted[end:] != padding:
        raise _malformed(say("Its last call is followed by extra bytes."))
    calls: list[SafeCall] = []
    while start < end:
        head = untrusted[start : start + _SIZE_END]
        data_start = start + _SIZE_END
        start = data_start + int.from_bytes(head[_VALUE_END:])
        if start > end or head[0] not in (_CALL, _DELEGATECALL):
            message = say("Call {number} is incomplete or invalid.")
            raise _malformed(message.format(number=len(calls) + 1))
        to = checksum_address(head[1:_TO_END])
        value = int.from_bytes(head[_TO_END:_VALUE_END])
        calls.append(SafeCall(head[0], to, value, untrusted[data_start:start]))
    if not calls:
        raise _malformed(say("It contains no calls."))
    return tuple(calls)


def _malformed(cause: Sentence) -> TransactionError:
    message = say("The batch cannot be decoded. {cause}")
    return TransactionError(stop("X12", message, cause=cause))


class SafeCallReader:
    """Adds the effects of one Safe's call to a review."""

    def __init__(self, builder: ReviewBuilder, chain: EthereumNetwork, safe: str) -> None:
        self._builder = builder
        self._chain = chain
        self._safe = safe

    def read(self, call: SafeCall) -> None:
        contract = batch_contracts(self._chain.chain_id).get(call.to)
        add = self._builder.findings.append
        if call.operation != _DELEGATECALL or contract is None:
            self._read_single(self._builder, call)
            if call.operation == _DELEGATECALL and call.data.startswith(_PREFIX):
                message = say(
                    "The data looks like a batch, but {contract} is not a known MultiSend"
                    " contract on {chain}."
                )
                add(note("X12", message, contract=call.to, chain=self._chain.label))
            return
        try:
            calls = parse_batch(call.data)
        except TransactionError as error:
            add(error.finding)
            self._builder.headline = say("Run a batch whose calls cannot be shown")
            return
        self._read_batch(calls, contract)
        if call.value:
            message = say("The batch's own value of {amount} is not paid. Only its calls pay.")
            add(note("X12", message, amount=self._chain.coin.format(call.value)))

    def _read_single(self, builder: ReviewBuilder, call: SafeCall) -> None:
        if call.operation != _CALL:
            # The data is not decoded, because it can be made to look like a transfer.
            message = say(
                "This is a delegatecall. The code at {contract} can do anything with the Safe,"
                " including taking all its funds and replacing its owners."
            )
            builder.findings.append(stop("X12", message, contract=call.to))
            headline = say("Delegatecall: give {contract} full control of the Safe")
            builder.headline = headline.format(contract=grouped_address(call.to))
        elif call.to == self._safe and call.data:
            CallReader(builder, self._chain).call_safe_itself(call.data)
        else:
            CallReader(builder, self._chain).call(call.to, call.value, call.data)

    def _read_batch(self, calls: Sequence[SafeCall], contract: BatchContract) -> None:
        builder = self._builder
        parts = list[ReviewBuilder]()
        for call in calls:
            to_itself = contract.replaces_zero_address and not int(call.to, 16)
            parts.append(part := ReviewBuilder(self._chain))
            self._read_single(part, replace(call, to=self._safe) if to_itself else call)
        label = say("Call {number}")
        rows = tuple(
            (label.format(number=n), part.summary()) for n, part in enumerate(parts, 1)
        )
        builder.sections.append(PreviewSection(say("Calls in the batch"), rows))
        title = say("Call {number}: {title}")
        for number, part in enumerate(parts, 1):
            builder.transfers += part.transfers
            builder.named += part.named
            builder.sections += (
                replace(section, title=title.format(number=number, title=section.title))
                for section in part.sections
            )
        builder.sections.append(_raw_calls(calls))
        builder.findings += dict.fromkeys(item for part in parts for item in part.findings)
        name = f"{contract.name} {contract.version}"
        if all(call.operation == _CALL for call in calls):
            message = say("The batch uses Safe's official {contract}. Each call was checked.")
            builder.findings.append(good("X12", message, contract=name))
        builder.facts.append((say("Calls in the batch"), f"{len(calls)} ({name})"))
        if builder.transfers:  # The first screen then lists only the payments.
            others = (part.headline for part in parts if part.headline)
            builder.facts += ((say("Other calls"), headline) for headline in others)
        builder.headline = self._headline(calls, parts)

    def _headline(self, calls: Sequence[SafeCall], parts: Sequence[ReviewBuilder]) -> Sentence:
        for call, part in zip(calls, parts, strict=True):
            if call.operation != _CALL or len(calls) == 1:
                return part.summary()
        if not any(part.headline for part in parts):  # All calls are plain payments.
            return self._builder.summary()
        count = grouped(len(calls))
        if not self._builder.transfers:
            return say("Run a batch of {count} calls").format(count=count)
        headline = say("Run a batch of {count} calls, with payments of {amount}")
        return headline.format(count=count, amount=self._builder.total())


def _raw_calls(calls: Sequence[SafeCall]) -> PreviewSection:
    return PreviewSection(
        say("Fields of the calls"),
        columns=(say("Call"), "to", "operation", "value", "data"),
        lines=tuple(
            (str(number), call.to, str(call.operation), str(call.value), f"0x{call.data.hex()}")
            for number, call in enumerate(calls, 1)
        ),
        whole_columns=2,
    )
