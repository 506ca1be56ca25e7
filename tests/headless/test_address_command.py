# SPDX-License-Identifier: Apache-2.0
"""Tests for ``address``, with the well-known addresses of the private key 1."""

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.headless.codes import DONE, FILE, REFUSED

POINT = "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"


def public_pem(curve):
    public = ec.derive_private_key(1, curve).public_key()
    form = serialization.PublicFormat.SubjectPublicKeyInfo
    return public.public_bytes(serialization.Encoding.PEM, form)


@pytest.fixture
def key_file(tmp_path):
    (path := tmp_path / "public.pem").write_bytes(public_pem(ec.SECP256K1()))
    return path


def test_json_has_the_bitcoin_addresses_and_the_compressed_key(console, key_file):
    output = console.run("address", key_file, "--network", "bitcoin", "--json").json
    assert (output["format"], output["public_key"]) == ("approver-gui/address/1", POINT)
    assert output["addresses"] == {
        "p2wpkh": "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4",
        "p2sh-p2wpkh": "3JvL6Ymt8MVWiCNHC7oWU6nLeHNJKLZGLN",
        "p2pkh": "1BgGZ9tcN4rm9KBzDn7KprQz87SZ26SAMH",
    }


def test_ethereum_address_is_shown_on_windows_too(console, key_file):
    console.is_windows = True
    ended = console.run("address", key_file, "--network", "eip155:1")
    assert ended.code == DONE
    assert {"0x7E5F4552091A69125d5DfCb7b8C2659029395Bdf", POINT} <= set(ended.out.split())


@pytest.mark.parametrize(
    ("data", "network", "code"),
    [
        (public_pem(ec.SECP256R1()), "bitcoin", REFUSED),
        (public_pem(ec.SECP256K1()), "ethereum", REFUSED),
        (b"not a key", "bitcoin", FILE),
    ],
)
def test_unsupported_curve_network_or_file_is_refused(console, key_file, data, network, code):
    key_file.write_bytes(data)
    output = console.run("address", key_file, "--network", network, "--json").json
    assert (output["format"], output["exit_code"]) == ("approver-gui/address/1", code)
