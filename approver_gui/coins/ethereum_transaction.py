# SPDX-License-Identifier: Apache-2.0
"""Reads unsigned Ethereum transactions of types 0, 1, 2 and 4, and encodes signed ones.

Source: EIP-55 (addresses), EIP-155, EIP-2930, EIP-1559, EIP-7702 and, for RLP, appendix B of
the Ethereum Yellow Paper.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import NamedTuple, Union

from approver_gui.coins.hashes import keccak256
from approver_gui.coins.refusals import TransactionError, malformed
from approver_gui.coins.secp256k1 import LowSignature, coordinates
from approver_gui.signing.checks import stop
from approver_gui.text import say

ADDRESS_BYTES = 20
WORD_BYTES = 32
ZERO_ADDRESS = "0x" + "00" * ADDRESS_BYTES
RlpItem = Union[bytes, list["RlpItem"]]  # noqa: UP007 - the alias is recursive
_STRING = 0x80
_LIST = 0xC0
_LONGEST_SHORT = 55
_MAX_DEPTH = 6
_BLOB_TYPE = 3
_DELEGATION_MAGIC = 5
_CALL = ("gasLimit", "to", "value", "data")
_FEE_MARKET = ("chainId", "nonce", "maxPriorityFeePerGas", "maxFeePerGas", *_CALL, "accessList")
_FIELDS = {
    0: ("nonce", "gasPrice", *_CALL, "chainId", "r", "s"),
    1: ("chainId", "nonce", "gasPrice", *_CALL, "accessList"),
    2: _FEE_MARKET,
    4: (*_FEE_MARKET, "authorizationList"),
}
_SIGNATURE_FIELDS = 3
_DELEGATION_FIELDS = ("chainId", "address", "nonce", "yParity", "r", "s")


class Delegation(NamedTuple):
    """An account's signed authorisation to run a contract's code as its own (EIP-7702)."""

    chain_id: int
    address: str
    nonce: int
    y_parity: int
    r: int
    s: int

    @property
    def clears(self) -> bool:
        """Whether it removes the account's delegation instead of setting one."""
        return self.address == ZERO_ADDRESS


@dataclass(frozen=True, slots=True)
class EthereumTransaction:
    """An unsigned transaction. Amounts are in wei."""

    type: int
    chain_id: int
    nonce: int
    gas_limit: int
    gas_price: int  # the maximum, for types 2 and 4
    priority_fee: int | None  # None for types 0 and 1
    to: str | None  # None if the transaction creates a contract
    value: int
    data: bytes
    access_list: tuple[tuple[str, tuple[bytes, ...]], ...]  # addresses and their storage keys
    delegations: tuple[Delegation, ...]
    digest: bytes
    items: list[RlpItem] = field(repr=False, compare=False)

    def signed(self, signature: LowSignature) -> bytes:
        """Return the signed raw transaction, ready to be sent to a node."""
        items = self.items
        prefix = bytes([self.type])
        v = signature.recovery_id
        if self.type == 0:
            items = items[:-_SIGNATURE_FIELDS]
            prefix = b""
            v = 35 + 2 * self.chain_id + v
        return prefix + encode_rlp([*items, *map(_big_endian, (v, signature.r, signature.s))])


def checksum_address(raw: bytes) -> str:
    """Format 20 bytes as an address with the mixed-case checksum of EIP-55."""
    digits = raw.hex()
    marks = keccak256(digits.encode()).hex()
    pairs = zip(digits, marks, strict=False)
    return "0x" + "".join(digit.upper() if mark > "7" else digit for digit, mark in pairs)


def key_address(public_key: bytes) -> str:
    return checksum_address(keccak256(coordinates(public_key))[-ADDRESS_BYTES:])


# --- RLP ---


def encode_rlp(item: RlpItem) -> bytes:
    if isinstance(item, list):
        base = _LIST
        body = b"".join(map(encode_rlp, item))
    elif len(item) == 1 and item[0] < _STRING:
        return item
    else:
        base = _STRING
        body = item
    if len(body) <= _LONGEST_SHORT:
        return bytes([base + len(body)]) + body
    size = _big_endian(len(body))
    return bytes([base + _LONGEST_SHORT + len(size)]) + size + body


def decode_rlp(untrusted: bytes) -> RlpItem:
    """Decode an RLP item.

    Raises TransactionError unless the data is exactly one item in its canonical encoding.
    """
    items = list(_decode_items(untrusted, 0))
    # Encoding the item again detects truncated data and every non-canonical length.
    if len(items) != 1 or encode_rlp(items[0]) != untrusted:
        raise malformed(say("The transaction is incomplete or is not valid RLP."))
    return items[0]


def _decode_items(data: bytes, depth: int) -> Iterator[RlpItem]:
    if depth > _MAX_DEPTH:
        raise malformed(say("The lists in the transaction are nested too deeply."))
    at = 0
    while at < len(data):
        first = data[at]
        start, size = (at, 1) if first < _STRING else (at + 1, first & 0x3F)
        if size > _LONGEST_SHORT:
            end = start + size - _LONGEST_SHORT
            start, size = end, int.from_bytes(data[start:end])
        at = start + size
        body = data[start:at]
        yield list(_decode_items(body, depth + 1)) if first >= _LIST else body


def _big_endian(number: int) -> bytes:
    return number.to_bytes((number.bit_length() + 7) // 8)


# --- Transactions ---


def parse_transaction(untrusted: bytes) -> EthereumTransaction:
    """Parse an unsigned transaction, given as the bytes that are hashed for signing.

    Raises TransactionError if the transaction is malformed or not supported.
    """
    kind = _type_of(untrusted)
    items = decode_rlp(untrusted[1:] if kind else untrusted)
    names = _FIELDS[kind]
    wrong_fields = say("The data does not have the fields of a transaction of type {type}.")
    if not isinstance(items, list):
        raise malformed(wrong_fields, type=kind)
    if kind == 0 and len(items) == len(names) - _SIGNATURE_FIELDS:
        message = say("The transaction has no chain ID, so it would work on every chain.")
        raise TransactionError(stop("X9", message))
    is_signed = len(items) == len(names) + _SIGNATURE_FIELDS
    if kind == 0:  # Its r and s are empty until it is signed.
        is_signed = len(items) == len(names) and items[-2:] != [b"", b""]
    if is_signed:
        raise malformed(say("The transaction is already signed."))
    if len(items) != len(names):
        raise malformed(wrong_fields, type=kind)
    fields = dict(zip(names, items, strict=True))

    def number(name: str) -> int:
        return _number(fields[name], name)

    has_tip = "maxPriorityFeePerGas" in fields
    return EthereumTransaction(
        type=kind,
        chain_id=number("chainId"),
        nonce=number("nonce"),
        gas_limit=number("gasLimit"),
        gas_price=number("maxFeePerGas" if has_tip else "gasPrice"),
        priority_fee=number("maxPriorityFeePerGas") if has_tip else None,
        to=_address(fields["to"], "to") if fields["to"] != b"" else None,
        value=number("value"),
        data=_bytes(fields["data"], "data"),
        access_list=tuple(map(_access, _list(fields.get("accessList", []), "accessList"))),
        delegations=tuple(
            map(_delegation, _list(fields.get("authorizationList", []), "authorizationList"))
        ),
        digest=keccak256(untrusted),
        items=items,
    )


def _type_of(untrusted: bytes) -> int:
    first = untrusted[0]
    if first >= _LIST:
        return 0
    if first == _DELEGATION_MAGIC:
        raise _refuse_authorisation(untrusted[1:])
    if first == _BLOB_TYPE:
        raise malformed(say("Blob transactions (type 3) are not supported."))
    if first == 0 or first not in _FIELDS:
        raise malformed(say("The data is not an Ethereum transaction of type 0, 1, 2 or 4."))
    return first


def _refuse_authorisation(untrusted: bytes) -> TransactionError:
    with suppress(TransactionError):
        if _list(decode_rlp(untrusted), "authorization", 3)[1] == bytes(ADDRESS_BYTES):
            message = say(
                "This authorisation (EIP-7702) is for the zero address, so it clears the"
                " account's delegation. Signing an authorisation is not supported."
            )
            return malformed(message)
    message = say(
        "This is a delegation (EIP-7702). It gives a contract full control of the account."
    )
    return TransactionError(stop("X12", message))


def _access(item: RlpItem) -> tuple[str, tuple[bytes, ...]]:
    name = "accessList"
    address, keys = _list(item, name, 2)
    storage_keys = tuple(_bytes(key, name, WORD_BYTES) for key in _list(keys, name))
    return _address(address, name), storage_keys


def _delegation(item: RlpItem) -> Delegation:
    name = "authorizationList"
    chain_id, address, *rest = _list(item, name, len(_DELEGATION_FIELDS))
    numbers = (_number(value, name) for value in rest)
    return Delegation(_number(chain_id, name), _address(address, name), *numbers)


def _list(item: RlpItem, name: str, size: int | None = None) -> list[RlpItem]:
    if not isinstance(item, list) or not _has_size(item, size):
        raise _invalid(name)
    return item


def _bytes(item: RlpItem, name: str, size: int | None = None) -> bytes:
    if not isinstance(item, bytes) or not _has_size(item, size):
        raise _invalid(name)
    return item


def _has_size(item: Sequence[object], size: int | None) -> bool:
    return size is None or len(item) == size


def _number(item: RlpItem, name: str) -> int:
    data = _bytes(item, name)
    if len(data) > WORD_BYTES or data.startswith(b"\0"):
        raise _invalid(name)
    return int.from_bytes(data)


def _address(item: RlpItem, name: str) -> str:
    return checksum_address(_bytes(item, name, ADDRESS_BYTES))


def _invalid(name: str) -> TransactionError:
    return malformed(say("The field {name} has the wrong type or length."), name=name)
