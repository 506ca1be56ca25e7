# SPDX-License-Identifier: Apache-2.0
"""Tests for the hash of large files."""

import hashlib

import pytest

from approver_gui.hashing import Hasher


@pytest.mark.parametrize("name", ["sha256", "sha384", "sha512"])
def test_hasher_matches_hashlib_and_continues_after_a_digest(name):
    hasher = Hasher(name)
    hasher.update(b"first")
    assert hasher.digest() == hashlib.new(name, b"first").digest()
    hasher.update(b" second")
    assert hasher.hexdigest() == hashlib.new(name, b"first second").hexdigest()
