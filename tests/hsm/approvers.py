# SPDX-License-Identifier: Apache-2.0
"""Approver keys, and helpers that sign token files with them."""

from dataclasses import replace
from functools import cache

from cryptography.hazmat.primitives import serialization

from approver_gui.keys.team.signers import signature_of
from approver_gui.signing import rsa_key
from approver_gui.signing.token_file import Approval, ServiceToken, with_signatures
from approver_gui.tokens.codec import digests, dump, parse
from approver_gui.tokens.operation_file import dump as dump_sheet
from approver_gui.tokens.sheet import SheetFile


@cache
def key_of(name: str) -> rsa_key.PrivateKey:
    """Return a user's key, generated once per test run."""
    return rsa_key.generate()


def public_pem(name: str) -> bytes:
    return key_of(name).public.pem()


def approved(file: bytes, *names: str, role: str | None = "crypto-user") -> bytes:
    """Return a service token with an approval from each of these users."""
    token = parse(file)
    assert isinstance(token, ServiceToken)
    for name in names:
        pair = Approval(name, role, key_of(name).sign(token.digest))
        token = replace(token, approvals=(*token.approvals, pair))
    return dump(token)


def approved_sheet(sheet: SheetFile, *names: str) -> bytes:
    """Return a sheet file signed by each of these users."""
    return dump_sheet(sheet.signed(*(signature_of(key_of(name), sheet) for name in names)))


def signed(file: bytes, name: str) -> bytes:
    """Return a registration or login token with every entry signed by a user."""
    token = parse(file)
    assert not isinstance(token, ServiceToken)
    return dump(with_signatures(token, [key_of(name).sign(d) for d in digests(token)]))


def private_pem(user: str, passphrase: bytes = b"") -> bytes:
    key = serialization.load_der_private_key(
        key_of(user).der(), None, unsafe_skip_rsa_key_validation=True
    )
    encryption = serialization.NoEncryption()
    if passphrase:
        encryption = serialization.BestAvailableEncryption(passphrase)
    return key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, encryption
    )
