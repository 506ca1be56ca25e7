# SPDX-License-Identifier: Apache-2.0
"""The hash functions of Bitcoin and Ethereum.

``hashlib`` has no Keccak-256, and has RIPEMD-160 only with some builds of OpenSSL. Both are
taken from PyCryptodome, which is imported on first use.
"""

import hashlib
from collections.abc import Callable
from functools import cache

from approver_gui.coins.refusals import TransactionError
from approver_gui.signing.checks import stop
from approver_gui.text import say

type _HashFunction = Callable[[bytes], bytes]


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def double_sha256(data: bytes) -> bytes:
    return sha256(sha256(data))


def keccak256(data: bytes) -> bytes:
    return _library()[0](data)


def hash160(data: bytes) -> bytes:
    """Return the RIPEMD-160 of the SHA-256, by which Bitcoin identifies keys and scripts."""
    return _library()[1](sha256(data))


@cache
def _library() -> tuple[_HashFunction, _HashFunction]:
    try:
        from Crypto.Hash import RIPEMD160, keccak
    except ImportError as error:
        message = say(
            "Transactions cannot be read because the package pycryptodome is not installed."
            " It is part of the optional dependency group named coins."
        )
        hint = say('Run pip install ".[coins]" in the source folder.')
        raise TransactionError(stop("X1", message), hint) from error
    return (
        lambda data: keccak.new(data=data, digest_bits=256).digest(),
        lambda data: RIPEMD160.new(data).digest(),
    )
