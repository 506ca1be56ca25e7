# SPDX-License-Identifier: Apache-2.0
"""Tests for the digest behind a batch's comparison words."""

import hashlib

import pytest

from approver_gui.text import first_words
from approver_gui.tokens.codec import batch_digest


def words(file_digests):
    return first_words(batch_digest(file_digests))


def test_batch_digest_is_the_hash_of_a_label_and_the_sorted_digests():
    low, high = bytes(32), b"\xff" * 32
    expected = hashlib.sha256(b"approver-gui batch v1\n" + low + high).digest()
    assert batch_digest([high, low]) == expected


def test_one_file_keeps_its_own_words(dice):
    digest = dice.randbytes(32)
    assert batch_digest([digest]) == batch_digest([digest, digest]) == digest


@pytest.mark.parametrize("count", [2, 3, 100])
def test_words_ignore_the_order_and_copies(dice, count):
    files = [dice.randbytes(32) for _ in range(count)]
    for _ in range(20):
        assert words([*dice.sample(files, count), dice.choice(files)]) == words(files)


@pytest.mark.parametrize("count", [2, 3, 100])
def test_words_change_if_any_file_is_changed_added_or_removed(dice, count):
    files = [dice.randbytes(32) for _ in range(count)]
    for at, digest in enumerate(files):
        others = files[:at] + files[at + 1 :]
        same_own_words = digest[:-1] + bytes([digest[-1] ^ 1])
        for batch in (others, [*others, same_own_words], [*files, dice.randbytes(32)]):
            assert words(batch) != words(files)
