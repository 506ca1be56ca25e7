# SPDX-License-Identifier: Apache-2.0
"""Bitcoin's standard scripts and their addresses.

Source: BIP 13 (Base58Check), BIP 141 (SegWit), BIP 173 (Bech32) and BIP 350 (Bech32m).
"""

from typing import NamedTuple

from approver_gui.coins.hashes import double_sha256, hash160, sha256
from approver_gui.coins.networks import BitcoinNetwork

TAPROOT_START = b"\x51\x20"
OP_RETURN = b"\x6a"
_SEGWIT_FORMS = {(b"\0\x14", 22): 0, (b"\0\x20", 34): 0, (TAPROOT_START, 34): 1}
"""The witness version for each script prefix and size. Anyone can spend from other versions."""
_OP_0 = 80
_OP_CHECKMULTISIG = 0xAE
_PUSH_KEY = b"\x21"
_MAX_KEYS = 16
_BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"
_BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
_GENERATOR = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)
_BECH32M = 0x2BC830A3


class KeyScripts(NamedTuple):
    """The single-signature output scripts of one key."""

    p2wpkh: bytes
    p2sh_p2wpkh: bytes
    p2pkh: bytes


class Multisig(NamedTuple):
    """A multisig script. ``needed`` is the number of its keys that must sign."""

    needed: int
    keys: tuple[bytes, ...]


def key_scripts(public_key: bytes) -> KeyScripts:
    key_hash = hash160(public_key)
    p2wpkh = b"\0\x14" + key_hash
    return KeyScripts(p2wpkh, p2sh(p2wpkh), b"\x76\xa9\x14" + key_hash + b"\x88\xac")


def p2sh(script: bytes) -> bytes:
    return b"\xa9\x14" + hash160(script) + b"\x87"


def p2wsh(script: bytes) -> bytes:
    return b"\0\x20" + sha256(script)


def parse_multisig(script: bytes) -> Multisig | None:
    """Parse a plain multisig of distinct compressed keys. Returns None for any other script."""
    keys = tuple(script[at + 1 : at + 34] for at in range(1, len(script) - 2, 34))
    if not 0 < len(set(keys)) == len(keys) <= _MAX_KEYS:
        return None
    needed = script[0] - _OP_0
    pushes = b"".join(_PUSH_KEY + key for key in keys)
    is_plain = script[1:] == pushes + bytes([_OP_0 + len(keys), _OP_CHECKMULTISIG])
    return Multisig(needed, keys) if is_plain and 0 < needed <= len(keys) else None


def script_address(script: bytes, network: BitcoinNetwork) -> str | None:
    """Return a script's address, or None if it is not one of the standard forms."""
    version = _SEGWIT_FORMS.get((script[:2], len(script)))
    if version is not None:
        return _bech32(network.prefix, version, script[2:])
    if script[:3] + script[23:] == b"\x76\xa9\x14\x88\xac":
        return _base58check(bytes([network.key_version]) + script[3:23])
    if script[:2] + script[22:] == b"\xa9\x14\x87":
        return _base58check(bytes([network.script_version]) + script[2:22])
    return None


def _base58check(data: bytes) -> str:
    data += double_sha256(data)[:4]
    number = int.from_bytes(data)
    digits = ""
    while number:
        number, digit = divmod(number, len(_BASE58))
        digits = _BASE58[digit] + digits
    return _BASE58[0] * (len(data) - len(data.lstrip(b"\0"))) + digits


def _bech32(prefix: str, version: int, program: bytes) -> str:
    padding = -8 * len(program) % 5
    count = (8 * len(program) + padding) // 5
    data = [version, *_five_bit_groups(int.from_bytes(program) << padding, count)]
    expanded = [*(ord(c) >> 5 for c in prefix), 0, *(ord(c) & 31 for c in prefix)]
    checksum = 1
    for value in (*expanded, *data, *[0] * 6):
        top, checksum = checksum >> 25, (checksum & 0x1FFFFFF) << 5 ^ value
        for bit, term in enumerate(_GENERATOR):
            if top >> bit & 1:
                checksum ^= term
    data += _five_bit_groups(checksum ^ (_BECH32M if version else 1), 6)
    return f"{prefix}1{''.join(_BECH32[value] for value in data)}"


def _five_bit_groups(number: int, count: int) -> list[int]:
    return [number >> 5 * position & 31 for position in reversed(range(count))]
