# SPDX-License-Identifier: Apache-2.0
"""Decodes what an Ethereum call does: payments, ERC-20 calls and changes to a Safe.

A call that is not decoded always produces a warning or a stop that names it.
"""

from approver_gui.coins.ethereum_transaction import ADDRESS_BYTES, WORD_BYTES, checksum_address
from approver_gui.coins.networks import Asset, EthereumNetwork
from approver_gui.coins.review import ReviewBuilder, Transfer
from approver_gui.payloads.display import grouped_address
from approver_gui.payloads.preview import PreviewSection, Value
from approver_gui.signing.checks import doubt, good, note, stop
from approver_gui.text import Sentence, grouped, say

UNLIMITED = 2**96 - 1  # Some tokens store allowances in 96 bits.
_SELECTOR_BYTES = 4
_TRANSFER = "a9059cbb"
_APPROVE = "095ea7b3"
_TOKEN_CALLS = {_TRANSFER: "transfer", _APPROVE: "approve"}
_RIGHTS = {
    "a22cb465": "setApprovalForAll",
    "39509351": "increaseAllowance",
    "d73dd623": "increaseApproval",
    "cae9ca51": "approveAndCall",
    "3177029f": "approveAndCall",
    "959b8c3f": "authorizeOperator",
    "87517c45": "approve (Permit2)",
    "d4d9bdcd": "approveHash",
    "6a761202": "execTransaction",
    "468721a7": "execTransactionFromModule",
    "f2fde38b": "transferOwnership",
    "13af4035": "setOwner",
    "2f2ff15d": "grantRole",
    "8f283970": "changeAdmin",
    "99a88ec4": "upgrade",
    "9623609d": "upgradeAndCall",
    "3659cfe6": "upgradeTo",
    "4f1ef286": "upgradeToAndCall",
}
"""Functions that hand over rights whose use cannot be shown, by selector."""
_OTHER_FUNCTIONS = {
    "23b872dd": "transferFrom",
    "42842e0e": "safeTransferFrom",
    "8d80ff0a": "multiSend",
    "ac9650d8": "multicall",
    "610b5925": "enableModule",
    "e009cfde": "disableModule",
    "e19a9dd9": "setGuard",
    "e068df37": "setModuleGuard",
    "7de7edef": "changeMasterCopy",
    "f08a0323": "setFallbackHandler",
}
_THRESHOLD, _HASH = "threshold", "hash"  # the only parameters below that are not addresses
_APPROVE_HASH = "d4d9bdcd"
_SAFE_SETTINGS = {
    "610b5925": (
        ("module",),
        say(
            "The Safe enables the module {module}. A module can take all funds without the"
            " owners' signatures."
        ),
    ),
    "e009cfde": (
        ("prevModule", "module"),
        say(
            "The Safe disables the module {module}. Anything that depends on it, such as"
            " recovery, stops working."
        ),
    ),
    "e19a9dd9": (
        ("guard",),
        say("The Safe's guard changes to {guard}. A guard can block every transaction."),
    ),
    "e068df37": (
        ("guard",),
        say("The Safe's module guard changes to {guard}. It can block or allow every module."),
    ),
    "f08a0323": (
        ("handler",),
        say(
            "The Safe's fallback handler changes to {handler}. A handler can accept signatures"
            " in the Safe's name."
        ),
    ),
    "7de7edef": (
        ("masterCopy",),
        say("The Safe's code is replaced by the code at {masterCopy}."),
    ),
}
_OWNER_CHANGES = {
    "0d582f13": (
        ("owner", _THRESHOLD),
        say(
            "{owner} becomes an owner of the Safe. Signatures required after this change:"
            " {threshold}."
        ),
    ),
    "f8dc5dd9": (
        ("prevOwner", "oldOwner", _THRESHOLD),
        say(
            "{oldOwner} is removed from the Safe's owners. Signatures required after this"
            " change: {threshold}."
        ),
    ),
    "e318b52b": (
        ("prevOwner", "oldOwner", "owner"),
        say("{owner} replaces {oldOwner} as an owner of the Safe."),
    ),
    "694e80c3": (
        (_THRESHOLD,),
        say("The number of signatures that the Safe needs changes to {threshold}."),
    ),
}


def function_name(data: bytes) -> str:
    """Return a call's selector in hex, preceded by the usual function name if it is known."""
    selector = data[:_SELECTOR_BYTES].hex()
    name = (_TOKEN_CALLS | _RIGHTS | _OTHER_FUNCTIONS).get(selector)
    return f"{name} (0x{selector})" if name else f"0x{selector}"


def _arguments(data: bytes, names: tuple[str, ...]) -> dict[str, str | int] | None:
    """Decode a call's arguments, which are addresses and integers, and return them by name.

    Returns None unless the call data has exactly one valid argument for each of ``names``.
    """
    if len(data) != _SELECTOR_BYTES + WORD_BYTES * len(names):
        return None
    values: dict[str, str | int] = {}
    for name, start in zip(names, range(_SELECTOR_BYTES, len(data), WORD_BYTES), strict=True):
        word = data[start : start + WORD_BYTES]
        if name in ("amount", _THRESHOLD):
            values[name] = int.from_bytes(word)
        elif name == _HASH:
            values[name] = f"0x{word.hex()}"
        elif any(word[:-ADDRESS_BYTES]):
            return None
        else:
            values[name] = checksum_address(word[-ADDRESS_BYTES:])
    return values


class CallReader:
    """Decodes contract calls for one chain, and adds their effects to a review."""

    def __init__(self, builder: ReviewBuilder, chain: EthereumNetwork) -> None:
        self._builder = builder
        self._chain = chain
        self._add = builder.findings.append

    def call(self, to: str, value: int, data: bytes) -> None:
        if value or not data:
            self._pay(to, value, self._chain.coin)
        if not data:
            return
        self._builder.named.append(to)
        selector = data[:_SELECTOR_BYTES].hex()
        values = {"function": function_name(data)}
        arguments = None if value else _arguments(data, ("address", "amount"))
        if selector in _TOKEN_CALLS and arguments:
            address = str(arguments["address"])
            units = int(arguments["amount"])
            if selector == _TRANSFER:
                self._pay(address, units, self._token(to), to)
            elif to in self._chain.token_contracts:
                self.allow(to, address, units)
            else:
                self._approve_unknown(to, address, units)
            return
        if selector in _TOKEN_CALLS:  # Contracts ignore the irregularity and act anyway.
            message = say(
                "The call of {function} at {contract} has non-standard call data or also"
                " sends coins, so its effect cannot be shown."
            )
            self._add(stop("X2", message, contract=to, **values))
        elif selector == _APPROVE_HASH and (arguments := _arguments(data, (_HASH,))):
            message = say(
                "The call of approveHash signs the transaction {hash} of the Safe {safe}. What"
                " that transaction does cannot be shown."
            )
            self._add(stop("X12", message, safe=to, **arguments))
            self._show(say("Arguments"), arguments)
        elif selector in _RIGHTS:
            message = say(
                "The call of {function} at {contract} grants rights to someone else. These"
                " rights can be used later without approval, and how they will be used"
                " cannot be shown."
            )
            self._add(stop("X12", message, contract=to, **values))
        else:
            message = say(
                "The call of {function} at {contract} is not decoded ({size} bytes). It can do"
                " anything that this contract allows."
            )
            self._add(doubt("X10", message, contract=to, size=grouped(len(data)), **values))
            if selector in _SAFE_SETTINGS:  # Other contracts have modules too.
                self._show(say("Arguments"), _arguments(data, _SAFE_SETTINGS[selector][0]))
        headline = say("Call {function} at {contract}")
        if value:
            headline = say("Call {function} at {contract} and pay it {amount}")
        amount = self._chain.coin.format(value)
        contract = grouped_address(to)
        self._builder.headline = headline.format(contract=contract, amount=amount, **values)

    def allow(self, contract: str, spender: str, units: int) -> None:
        """Add an allowance to the review. It lets ``spender`` take tokens at any later time."""
        token = self._token(contract)
        self._builder.named += (contract, spender)
        if not units:
            headline = say("Revoke the allowance of {spender} for {token}")
            self._add(good("X11", say("The allowance is set to zero.")))
        elif units < UNLIMITED:
            headline = say("Allow {spender} to take {amount}")
            message = say("{spender} can take {amount} later, without any approval.")
            self._add(doubt("X11", message, spender=spender, amount=token.format(units)))
        else:
            headline = say("Allow {spender} to take all {token}")
            message = say(
                "The allowance is unlimited. {spender} can take all {token} at any time,"
                " without any approval."
            )
            self._add(stop("X11", message, spender=spender, token=token.symbol))
        self._builder.headline = headline.format(
            spender=grouped_address(spender), amount=token.format(units), token=token.symbol
        )
        rows = ((say("Spender"), spender), (say("Amount"), token.format(units)))
        self._builder.sections.append(PreviewSection(say("Allowance"), rows))

    def _approve_unknown(self, contract: str, spender: str, number: int) -> None:
        """Review ``approve``, whose number is an amount in ERC-20 but a token ID in ERC-721."""
        if number:
            self.allow(contract, spender, number)
            message = say(
                "If {contract} is an NFT contract, {spender} can take NFT number {number}."
            )
            self._add(
                note("X11", message, contract=contract, spender=spender, number=str(number))
            )
            return
        self._token(contract)
        self._builder.named += (contract, spender)
        message = say(
            "If {contract} is an NFT contract, {spender} can take NFT number 0 later, without"
            " any approval. If it is an ERC-20 token, the allowance is set to zero."
        )
        self._add(doubt("X11", message, contract=contract, spender=spender))
        headline = say("Approve {spender} at an unknown contract")
        self._builder.headline = headline.format(spender=grouped_address(spender))
        self._show(say("Arguments"), {"contract": contract, "spender": spender, "number": 0})

    def call_safe_itself(self, data: bytes) -> None:
        """Review a call from a Safe to itself. Such calls change the Safe's configuration."""
        selector = data[:_SELECTOR_BYTES].hex()
        changes = _OWNER_CHANGES | _SAFE_SETTINGS
        names, message = changes.get(selector, ((), Sentence("")))
        arguments = _arguments(data, names) if names else None
        self._builder.headline = say("Change how the Safe works")
        if arguments is None:
            message = say(
                "The Safe calls {function} on itself. This can change who controls it, and the"
                " change cannot be shown."
            )
            self._add(stop("X12", message, function=function_name(data)))
            if selector == _APPROVE_HASH:
                self._show(say("Arguments"), _arguments(data, (_HASH,)))
        elif selector in _SAFE_SETTINGS:
            self._add(stop("X12", message, **arguments))
            self._builder.named.append(str(arguments[names[-1]]))
            self._show(say("Arguments"), {"function": function_name(data), **arguments})
        else:
            self._add(doubt("X12", message, **arguments))
            self._builder.headline = say("Change who controls the Safe")
            self._builder.named += [str(arguments["owner"])] if "owner" in arguments else []
            self._show(say("Change of owners"), arguments)

    def _show(self, title: Sentence, arguments: dict[str, str | int] | None) -> None:
        if arguments:
            rows: list[tuple[Value, Value]] = [(n, str(v)) for n, v in arguments.items()]
            self._builder.sections.append(PreviewSection(title, tuple(rows)))

    def _token(self, contract: str) -> Asset:
        if contract not in self._chain.token_contracts:
            message = say(
                "The token {contract} is unknown, so its name, decimals and value cannot be"
                " shown. Amounts are in its base units."
            )
            self._add(doubt("X10", message, contract=contract))
        return self._chain.token(contract)

    def _pay(self, to: str, units: int, asset: Asset, contract: str = "") -> None:
        self._builder.transfers.append(Transfer(to, units, asset))
        if not units:  # Nothing is lost. Wallets cancel a transaction with such a payment.
            return
        if not contract and self._chain.wraps_coin(to):  # The payer receives WETH in return.
            return
        if to == contract:
            message = say("The tokens are sent to the token's own contract and will be lost.")
            self._add(stop("X8", message))
        elif to in self._chain.token_contracts:
            message = say("The payment goes to the contract of {token}, not to a wallet.")
            self._add(stop("X8", message, token=self._chain.token(to).symbol))
        elif not int(to, 16):
            self._add(stop("X8", say("The payment goes to the zero address and will be lost.")))
