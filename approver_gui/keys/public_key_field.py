# SPDX-License-Identifier: Apache-2.0
"""The record field for a public key. The PEM parser is loaded when a record has one."""

from functools import lru_cache
from typing import Annotated

from approver_gui.errors import KeyStoreError
from approver_gui.parsing.records import Form, RecordError, Text
from approver_gui.signing.rsa_key import PublicKey


@lru_cache(maxsize=1024)  # Every version of a roster repeats most of its keys.
def _read_public(untrusted: str) -> PublicKey:
    from approver_gui.keys.pem import parse_public_pem

    try:
        return parse_public_pem(untrusted.encode("utf-8", "replace"))
    except KeyStoreError as error:
        raise RecordError(error.detail) from error


PublicKeyText = Annotated[
    PublicKey, Text(4096), Form(_read_public, lambda key: key.pem().decode("ascii"))
]
"""A public key that is stored in a record as PEM text."""
