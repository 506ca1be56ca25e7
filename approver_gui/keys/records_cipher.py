# SPDX-License-Identifier: Apache-2.0
"""The encryption of a backup of records, in chunks.

A file is ``MAGIC``, an 8-byte key ID, a 32-byte salt, and the content and tag of AES-256-GCM,
which also authenticates the header. Each file has its own key, so the nonce is zero.
"""

import hashlib
import secrets
from collections.abc import Iterable, Iterator

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from approver_gui.keys.sealed import parse_code
from approver_gui.signing.messages import Secret

MAGIC = b"approver-gui/records/1\n"
_ID_BYTES = 8
_SALT_BYTES = 32
_TAG_BYTES = 16
HEADER_BYTES = len(MAGIC) + _ID_BYTES + _SALT_BYTES


def key_of(code: Secret) -> bytes:
    """Derive the key from a recovery code. Raises WrongPassphraseError if it is mistyped."""
    return _derive(parse_code(code), b"key")


def signature_of(key: bytes) -> bytes:
    """Return the bytes that every file encrypted with a key starts with."""
    return MAGIC + _derive(key, b"id")[:_ID_BYTES]


def code_id(key: bytes) -> str:
    """Identify a key's code in the journal. It reveals no more than a backup's plain header."""
    return hashlib.sha256(signature_of(key)).hexdigest()


def encrypt(key: bytes, chunks: Iterable[bytes]) -> Iterator[bytes]:
    header = signature_of(key) + secrets.token_bytes(_SALT_BYTES)
    encryptor = _cipher(key, header).encryptor()
    encryptor.authenticate_additional_data(header)
    yield header
    yield from map(encryptor.update, chunks)
    yield encryptor.finalize() + encryptor.tag


def decrypt(key: bytes, chunks: Iterator[bytes]) -> Iterator[bytes]:
    """Yield a file's content, which is untrusted until the iteration has ended.

    The first chunk must include the header. Raises ValueError if the file is damaged.
    """
    first = next(chunks, b"")
    header = first[:HEADER_BYTES]
    rest = first[HEADER_BYTES:]
    decryptor = _cipher(key, header).decryptor()
    decryptor.authenticate_additional_data(header)
    for chunk in chunks:
        rest += chunk
        yield decryptor.update(rest[:-_TAG_BYTES])
        rest = rest[-_TAG_BYTES:]
    yield decryptor.update(rest[:-_TAG_BYTES])
    try:
        decryptor.finalize_with_tag(rest[-_TAG_BYTES:])
    except InvalidTag as error:
        raise ValueError from error


def _cipher(key: bytes, header: bytes) -> Cipher[modes.GCM]:
    file_key = _derive(key, b"file", header[-_SALT_BYTES:])
    return Cipher(algorithms.AES(file_key), modes.GCM(bytes(12)))


def _derive(secret: bytes, purpose: bytes, salt: bytes | None = None) -> bytes:
    return HKDF(SHA256(), 32, salt, MAGIC + purpose).derive(secret)
