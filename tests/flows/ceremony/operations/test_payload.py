# SPDX-License-Identifier: Apache-2.0
"""Tests for payloads: hashing, size limits and the bytes sent to the cluster."""

import hashlib
from dataclasses import replace

import pytest

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.ceremony.operations.payload import (
    MAX_CONTENT_BYTES,
    PayloadSource,
    of_data,
    payload_of,
    read_source,
)
from approver_gui.hsm.types import MAX_PAYLOAD_BYTES, Hash, Mechanism
from approver_gui.keys.signatures import digest_info
from tests.flows.ceremony.digests import of_digest

ECDSA, RSA, PSS = Mechanism.ECDSA, Mechanism.RSA_PKCS, Mechanism.RSA_PKCS_PSS
ED25519 = Mechanism.ED25519


@pytest.mark.parametrize("extra", [0, 1])
def test_payload_is_sent_as_digest_only_above_size_limit(extra):
    data = bytes(MAX_PAYLOAD_BYTES + extra)
    payload = of_data("a.img", data, ECDSA, Hash.SHA256)
    assert payload.is_digest == bool(extra)
    assert payload.given is (PayloadSource.TOO_LARGE if extra else PayloadSource.DATA)
    assert len(payload.content) == (32 if extra else MAX_PAYLOAD_BYTES)
    assert ("its digest is sent" in str(payload.description())) == bool(extra)


def test_rsa_pkcs_digest_is_sent_and_described_as_digest_info():
    large = of_data("a.img", bytes(MAX_PAYLOAD_BYTES + 1), RSA, Hash.SHA512)
    given = of_digest("a.sha512", large.digest, RSA, Hash.SHA512)
    assert large.content == given.content == digest_info("sha512", large.digest)
    assert "as DER DigestInfo" in str(large.description())
    assert "as DER DigestInfo" in str(given.description())
    assert "the digest in" in str(given.description())


def test_pss_digest_is_sent_unchanged():
    digest = hashlib.sha256(b"abc").digest()
    payload = of_digest("abc.sha256", digest, PSS, Hash.SHA256, salt_bytes=20)
    assert (payload.content, payload.digest, payload.salt_bytes) == (digest, digest, 20)
    assert str(payload.description()) == "the digest in abc.sha256 (rsa-pkcs-pss, sha256)"
    assert payload.is_whole()
    assert not replace(payload, digest=bytes(32), content=bytes(32)).is_whole()


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (lambda: of_digest("d", bytes(31), ECDSA, Hash.SHA256), "has 32 bytes, but d has 31"),
        (lambda: of_digest("d", bytes(33), ECDSA, Hash.SHA256), "has 32 bytes, but d has 33"),
        (lambda: of_data("a", b"", ECDSA, Hash.SHA256), "is empty"),
        (lambda: of_digest("a", b"", ECDSA, Hash.SHA256), "is empty"),
        (lambda: of_data("a", b"a", RSA, Hash.SHA256, salt_bytes=32), "Only rsa-pkcs-pss"),
        (lambda: of_data("a", b"a", PSS, Hash.SHA256, salt_bytes=-1), "cannot be negative"),
        (lambda: of_data("a", bytes(16_001), ED25519, Hash.SHA512), "can sign at most 16000"),
        (lambda: of_digest("a", bytes(64), ED25519, Hash.SHA512), "not a digest"),
        (lambda: of_data("a", b"a", ED25519, Hash.SHA256), "cannot be used with SHA-256"),
    ],
)
def test_invalid_payload_or_signing_parameters_are_refused(make, message):
    with pytest.raises(RefusedError, match=message):
        make()


HEX_SHA256 = hashlib.sha256(b"abc").hexdigest()
HEX_FILES = {
    "lower case": HEX_SHA256.encode(),
    "upper case": HEX_SHA256.upper().encode(),
    "sha256sum": f"{HEX_SHA256}  abc.txt\n".encode(),
    "openssl dgst": f"SHA2-256(abc.txt)= {HEX_SHA256}\n".encode(),
    "openssl dgst -c": bytes.fromhex(HEX_SHA256).hex(":").encode(),
    "PowerShell": f"{HEX_SHA256.upper()}\r\n".encode("utf-16"),
}


@pytest.mark.parametrize("hash_function", [Hash.SHA256, Hash.SHA512])
@pytest.mark.parametrize("name", HEX_FILES)
def test_hex_digest_is_refused_with_the_command_for_a_binary_one(name, hash_function):
    with pytest.raises(RefusedError) as refused:
        of_data("d", HEX_FILES[name], RSA, hash_function, is_digest=True)
    assert "must be binary" in str(refused.value.hint)
    assert f"openssl dgst -binary -{hash_function.value} " in str(refused.value.hint)


@pytest.mark.parametrize("name", HEX_FILES)
def test_hex_digest_for_ml_dsa_is_refused_without_an_openssl_command(name):
    with pytest.raises(RefusedError) as refused:
        of_data("d", HEX_FILES[name], Mechanism.ML_DSA, Hash.SHAKE256, is_digest=True)
    assert "must be binary" in str(refused.value.hint)
    assert "openssl" not in str(refused.value.hint)


def test_binary_digest_of_the_wrong_size_is_not_called_hex():
    with pytest.raises(RefusedError) as refused:
        of_data("d", bytes.fromhex(HEX_SHA256), RSA, Hash.SHA512, is_digest=True)
    assert str(refused.value.hint) == "Choose another file or different signing options."


@pytest.mark.parametrize(
    ("text", "hash_function"),
    [
        (b"9e107d9d372bb6826bd81d3542a419d6", Hash.SHA256),  # an MD5 in hex
        (b"Pay the supplier.\r\n".ljust(48), Hash.SHA384),
        (b"a" * 63 + b"\n", Hash.SHA512),
    ],
)
def test_digest_is_refused_only_if_it_is_wholly_text(text, hash_function):
    with pytest.raises(RefusedError, match=r"d contains only text.*openssl dgst -binary"):
        of_data("d", text, ECDSA, hash_function, is_digest=True)
    digest = text[:-1] + b"\x80"
    assert of_data("d", digest, ECDSA, hash_function, is_digest=True).content == digest


def test_hex_digest_can_be_signed_as_an_ordinary_file():
    assert of_data("d", HEX_SHA256.encode(), RSA, Hash.SHA512).content == HEX_SHA256.encode()


@pytest.mark.long
@pytest.mark.parametrize("hash_function", [Hash.SHA256, Hash.SHA512])
def test_large_file_is_not_kept_in_memory_and_is_sent_as_digest(tmp_path, hash_function):
    path, data = tmp_path / "large.img", bytes(MAX_CONTENT_BYTES + 1)
    path.write_bytes(data)
    source = read_source(path)
    payload = payload_of(source, ECDSA, hash_function)
    assert (source.data, payload.given_bytes, payload.size) == (None, None, len(data))
    assert payload.sha256 == hashlib.sha256(data).digest()
    assert payload.content == hashlib.new(hash_function, data).digest()
    assert payload.is_whole()


def test_large_file_changed_before_second_read_is_refused(tmp_path):
    path = tmp_path / "large.img"
    path.write_bytes(bytes(MAX_CONTENT_BYTES + 1))
    source = read_source(path)
    with path.open("r+b") as file:
        file.write(b"!")
    with pytest.raises(RefusedError, match="has changed since"):
        payload_of(source, ECDSA, Hash.SHA512)
    path.unlink()
    with pytest.raises(FileAccessError):
        payload_of(source, ECDSA, Hash.SHA512)
