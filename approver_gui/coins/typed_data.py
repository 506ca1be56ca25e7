# SPDX-License-Identifier: Apache-2.0
"""Reads typed structured data in the JSON format of ``eth_signTypedData_v4``.

Each value is recorded at the moment it is hashed, so the values that are shown are exactly
those that are signed. Source: EIP-712.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial

from approver_gui.coins.ethereum_transaction import ADDRESS_BYTES, WORD_BYTES, checksum_address
from approver_gui.coins.hashes import keccak256
from approver_gui.coins.refusals import TransactionError, malformed
from approver_gui.parsing.json_text import strict_json
from approver_gui.parsing.text import ParseError
from approver_gui.text import grouped, say

DOMAIN = "EIP712Domain"
MAX_TYPES = 100
MAX_DEPTH = 32  # JSON objects and arrays, including the outermost object
MAX_VALUES = 2_000  # more than the addresses that fit in a file
_TOP_LEVEL = ("types", "primaryType", "domain", "message")
_DOMAIN_FIELDS = {
    "name": "string",
    "version": "string",
    "chainId": "uint256",
    "verifyingContract": "address",
    "salt": "bytes32",
}
_NAME = re.compile(r"[A-Za-z_$][A-Za-z0-9_$]{0,99}")
_TYPE = re.compile(rf"{_NAME.pattern}(?:\[(?:[1-9][0-9]{{0,5}})?\]){{0,8}}")
_ELEMENTARY = re.compile(r"address|bool|string|(?:bytes|u?int)[0-9]*")
_ARRAY = re.compile(r"(.+)\[([0-9]*)\]")
_INTEGER_TYPES = {
    f"{sign}int{bits}": range(2**bits) if sign else range(-(2 ** (bits - 1)), 2 ** (bits - 1))
    for sign in ("", "u")
    for bits in range(8, 257, 8)
}
_VALUE_TYPES = {"address", "bool", "string", "bytes", *_INTEGER_TYPES} | {
    f"bytes{size}" for size in range(1, WORD_BYTES + 1)
}
type _Types = Mapping[str, Mapping[str, str]]
"""The type of each field of each struct, in the declared order."""


@dataclass(frozen=True, slots=True)
class TypedValue:
    """One value that the signature covers.

    An address is stored as a checksummed string, and an empty array as None.
    """

    type: str
    value: str | int | bytes | None

    def __str__(self) -> str:
        match self.value:
            case None:
                return "[]"
            case bytes():
                return f"0x{self.value.hex()}"
            case _:
                return str(self.value).lower() if self.type == "bool" else str(self.value)


@dataclass(frozen=True, slots=True)
class TypedData:
    """The signed content of typed data."""

    primary_type: str
    signature: str  # the primary type as it is hashed, followed by the types that it uses
    domain_signature: str
    values: Mapping[str, TypedValue]  # by path, such as ``message.to``
    unused_types: tuple[str, ...]  # definitions that do not affect the digest
    wrong_checksums: tuple[str, ...]  # the paths of addresses whose EIP-55 checksum is wrong
    digest: bytes

    def number(self, path: str) -> int:
        """Return the unsigned integer at a path, or 0 if there is no such value."""
        item = self.values.get(path)
        is_number = item is not None and item.type.startswith("uint")
        return item.value if item and is_number and isinstance(item.value, int) else 0

    def address(self, path: str) -> str:
        """Return the address at a path. Raises TransactionError if there is none."""
        item = self.values.get(path)
        if item is None or item.type != "address":
            raise malformed(say("The typed data lacks the address {path}."), path=path)
        return str(item)


def parse_document(untrusted: bytes) -> object:
    """Parse JSON, which may be wrapped in a JSON string. Raises TransactionError."""
    parse = partial(strict_json, may_be_mail=False, max_depth=MAX_DEPTH)
    try:
        document = parse(untrusted)
        if isinstance(document, str):  # as it is passed to eth_signTypedData_v4
            document = parse(document.encode(errors="surrogatepass"))
    except ParseError as error:
        raise malformed(say("The typed data cannot be read: {why}."), why=error.what) from error
    return document


def hash_typed_data(document: object) -> TypedData:
    """Validate parsed JSON as typed data and compute its digest. Raises TransactionError."""
    if not isinstance(document, dict) or "primaryType" not in document:
        message = say(
            "The JSON is not typed data (EIP-712), because it has no primaryType, and not a"
            " transaction from the Safe Transaction Service. Any other transaction must be"
            " exported in hex."
        )
        raise malformed(message)
    top = _fields(document, _TOP_LEVEL, "")
    types = _read_types(top["types"], top["domain"])
    primary = top["primaryType"]
    if not isinstance(primary, str) or primary == DOMAIN or primary not in types:
        raise _invalid("primaryType", "struct")
    hasher = _StructHasher(types)
    domain = hasher.encode(DOMAIN, top["domain"], "domain")
    message_hash = hasher.encode(primary, top["message"], "message")
    used = {*_dependencies(types, DOMAIN), *_dependencies(types, primary)}
    return TypedData(
        primary,
        _encode_type(types, primary),
        _encode_type(types, DOMAIN),
        hasher.values,
        tuple(_definition(types, name) for name in types if name not in used),
        tuple(hasher.wrong_checksums),
        keccak256(b"\x19\x01" + domain + message_hash),
    )


def _fields(value: object, names: tuple[str, ...], path: str) -> Mapping[str, object]:
    """Return ``value`` if it is a JSON object with exactly the fields in ``names``.

    Raises TransactionError otherwise.
    """
    if not isinstance(value, dict):
        raise _invalid(path, "struct")
    prefix = f"{path}." if path else ""
    if unsigned := sorted(value.keys() - set(names)):
        message = say("The field {path} is in the file, but the signature would not cover it.")
        raise malformed(message, path=prefix + unsigned[0])
    if missing := [name for name in names if name not in value]:
        raise malformed(say("The typed data lacks the field {path}."), path=prefix + missing[0])
    return value


def _read_types(untrusted: object, domain: object) -> _Types:
    if not isinstance(untrusted, dict):
        raise _invalid("types", "struct")
    if len(untrusted) > MAX_TYPES:
        raise malformed(say("The typed data has more than {limit} types."), limit=MAX_TYPES)
    types: dict[str, dict[str, str]] = {}
    for name, members in untrusted.items():
        error = malformed(say("The definition of the type {name} is invalid."), name=name)
        if not _NAME.fullmatch(name) or _ELEMENTARY.fullmatch(name):
            raise error
        if not isinstance(members, list) or not members:
            raise error
        types[name] = {}
        for member in members:
            fields = _fields(member, ("name", "type"), f"types.{name}")
            field = fields["name"]
            kind = fields["type"]
            if not (isinstance(field, str) and isinstance(kind, str)) or field in types[name]:
                raise error
            if not (_NAME.fullmatch(field) and _TYPE.fullmatch(kind)):
                raise error
            if (base := kind.partition("[")[0]) not in _VALUE_TYPES and base not in untrusted:
                raise malformed(say("The type {name} is not defined."), name=base)
            types[name][field] = kind
    # Libraries such as ethers omit the domain's type, which follows from its fields.
    given = domain if isinstance(domain, dict) else {}
    types.setdefault(DOMAIN, {n: kind for n, kind in _DOMAIN_FIELDS.items() if n in given})
    return types


def _dependencies(types: _Types, name: str) -> list[str]:
    """Return a struct's name, followed by the sorted names of the structs that it uses."""
    used = [name]
    for current in used:
        inner = {kind.partition("[")[0] for kind in types[current].values()}
        used += (inner & types.keys()) - set(used)
    return [name, *sorted(used[1:])]


def _definition(types: _Types, name: str) -> str:
    return f"{name}({','.join(f'{kind} {field}' for field, kind in types[name].items())})"


def _encode_type(types: _Types, name: str) -> str:
    return "".join(_definition(types, used) for used in _dependencies(types, name))


class _StructHasher:
    """Encodes values as 32-byte words, and records each value under its path."""

    def __init__(self, types: _Types) -> None:
        self._types = types
        self._type_hashes: dict[str, bytes] = {}
        self.values: dict[str, TypedValue] = {}
        self.wrong_checksums: list[str] = []

    def encode(self, kind: str, value: object, path: str) -> bytes:
        if array := _ARRAY.fullmatch(kind):
            if not isinstance(value, list) or array[2] not in ("", str(len(value))):
                raise _invalid(path, kind)
            if not value:
                self._record(path, TypedValue(kind, None))
            words = (self.encode(array[1], v, f"{path}[{n}]") for n, v in enumerate(value))
            return keccak256(b"".join(words))
        if kind in self._types:
            return self._struct(kind, value, path)
        shown, word = self._elementary(kind, value, path)
        self._record(path, TypedValue(kind, shown))
        return word

    def _record(self, path: str, value: TypedValue) -> None:
        if len(self.values) == MAX_VALUES:
            message = say("The typed data has more than {limit} values.")
            raise malformed(message, limit=grouped(MAX_VALUES))
        self.values[path] = value

    def _struct(self, name: str, value: object, path: str) -> bytes:
        members = self._types[name]
        fields = _fields(value, tuple(members), path)
        if name not in self._type_hashes:
            self._type_hashes[name] = keccak256(_encode_type(self._types, name).encode())
        words = (self.encode(kind, fields[n], f"{path}.{n}") for n, kind in members.items())
        return keccak256(self._type_hashes[name] + b"".join(words))

    def _elementary(
        self, kind: str, value: object, path: str
    ) -> tuple[str | int | bytes, bytes]:
        if kind == "bool" and isinstance(value, bool):
            return value, int(value).to_bytes(WORD_BYTES)
        if kind in _INTEGER_TYPES:
            number = _integer(value)
            if number is not None and number in _INTEGER_TYPES[kind]:
                return number, (number % 2**256).to_bytes(WORD_BYTES)
        elif kind == "string" and isinstance(value, str):
            if not re.search("[\ud800-\udfff]", value):
                return value, keccak256(value.encode())
        elif isinstance(value, str) and re.fullmatch("0x(?:[0-9a-fA-F]{2})*", value):
            raw = bytes.fromhex(value[2:])
            if kind == "bytes":
                return raw, keccak256(raw)
            if kind == f"bytes{len(raw)}":
                return raw, raw.ljust(WORD_BYTES, b"\0")
            if kind == "address" and len(raw) == ADDRESS_BYTES:
                address = checksum_address(raw)
                if value[2:] not in (address[2:], raw.hex(), raw.hex().upper()):
                    self.wrong_checksums.append(path)
                return address, raw.rjust(WORD_BYTES, b"\0")
        raise _invalid(path, kind)


def _integer(value: object) -> int | None:
    """Parse a JSON integer, or a string in decimal or hex. Returns None for anything else."""
    if type(value) is int:
        return value
    if isinstance(value, str) and re.fullmatch("-?[0-9]{1,78}", value):
        return int(value)
    if isinstance(value, str) and re.fullmatch("0x[0-9a-fA-F]{1,64}", value):
        return int(value, 16)
    return None


def _invalid(path: str, kind: str) -> TransactionError:
    return malformed(say("The value of {path} is not a valid {type}."), path=path, type=kind)
