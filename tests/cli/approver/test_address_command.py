# SPDX-License-Identifier: Apache-2.0
"""Tests for ``address``. The expected values were computed with embit and eth-account."""

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.cli.codes import DONE, FILE, REFUSED

POINT = "0281742f005555954e17e5e8990d2cfd8c57f6f7c75a38e183de8789342405545d"


def public_pem(curve):
    public = ec.derive_private_key(4711, curve).public_key()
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
        "p2wpkh": "bc1qe5k8nyv4a3l4evgufa4tza2y04mfgrhdmpqlaq",
        "p2sh-p2wpkh": "3EkbJvqnDi3mimAvwzg1ubUCnxptiMNKiy",
        "p2pkh": "1KhroVeXUs8QjVUVpi4JGKbCvXwSBARmVX",
    }


def test_ethereum_address_is_shown_on_windows_too(console, key_file):
    console.is_windows = True
    ended = console.run("address", key_file, "--network", "eip155:1")
    assert (ended.code, "Before you fund this key" in ended.err) == (DONE, True)
    assert {"0xc5e58a7ce7FaE112685bf1D1989579e0d4a5b74F", POINT} <= set(ended.out.split())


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
