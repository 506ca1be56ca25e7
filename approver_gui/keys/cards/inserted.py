# SPDX-License-Identifier: Apache-2.0
"""Inserted smart cards, their keys, and the PKCS#11 modules that find them."""

from dataclasses import dataclass
from pathlib import Path
from typing import Final

from approver_gui.errors import KeyStoreError
from approver_gui.signing import rsa_key
from approver_gui.text import Sentence, say

MODULES: Final = (
    "/usr/lib/x86_64-linux-gnu/opensc-pkcs11.so",
    "/usr/lib/aarch64-linux-gnu/opensc-pkcs11.so",
    "/usr/lib/x86_64-linux-gnu/libykcs11.so",
    "/usr/lib/aarch64-linux-gnu/libykcs11.so",
    "/usr/lib/softhsm/libsofthsm2.so",
    "/usr/lib/libeToken.so",
    "C:/Program Files/OpenSC Project/OpenSC/pkcs11/opensc-pkcs11.dll",
    "C:/Program Files/Yubico/Yubico PIV Tool/bin/libykcs11.dll",
    "C:/Windows/System32/eTPKCS11.dll",
)
"""The usual paths of PKCS#11 modules.

These cover Debian's opensc, ykcs11 and softhsm2 packages and SafeNet's client, and on Windows
OpenSC, Yubico PIV Tool and SafeNet's client.
"""


@dataclass(frozen=True, slots=True)
class CardKey:
    """A key on a smart card."""

    key_id: str  # the key's ID on the smart card, in hex
    label: str  # as stored on the smart card; untrusted text
    public: rsa_key.PublicKey


@dataclass(frozen=True, slots=True)
class Card:
    """An inserted smart card. Its text fields are untrusted.

    A smart card with two PINs is represented by two instances.
    """

    module: str  # path of the PKCS#11 module
    serial: str  # serial number, which may not be unique
    label: str
    model: str
    maker: str
    keys: tuple[CardKey, ...]  # RSA-2048 keys that can be used for approvals
    tries: Sentence | None = None  # warning about remaining PIN attempts, or None
    slot: int = 0  # the module's slot number
    has_twin: bool = False  # whether another card has the same serial number and label


def modules() -> tuple[str, ...]:
    return tuple(module for module in MODULES if Path(module).exists())


def tool_for_new_keys(card: Card) -> Sentence | None:
    """Return the external command that generates a key on this smart card.

    Returns None if the user's PIN is sufficient to generate one.

    Sources: NIST SP 800-73-4, 3.3.2, and OpenPGP card 3.4, 7.2.14 (both require the card
    administrator); ``ykman piv keys generate``; OpenSC's ``piv-tool``.
    """
    description = f"{card.maker} {card.model} {card.label}".lower()
    if "yubi" in description:
        return say("ykman piv keys generate --algorithm RSA2048 9c public.pem")
    if "openpgp" in description:
        return say("gpg --edit-card, then admin, key-attr and generate")
    return say("piv-tool --admin M:9B:03 --genkey 9C:07") if "piv" in description else None


def cannot_generate_error(tool: Sentence) -> KeyStoreError:
    return KeyStoreError(
        say("Cannot generate a key with this PIN"),
        say("The smart card requires the administrator's key or PIN. No key was generated."),
        say("Generate the key with the smart card's own software, then refresh: {tool}").format(
            tool=tool
        ),
    )
