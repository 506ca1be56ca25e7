# SPDX-License-Identifier: Apache-2.0
"""Tests for the check that every test closes its descriptors."""

import os

import pytest

from tests.descriptors import MAX_OPEN, leaked_since, open_descriptors

pytestmark = pytest.mark.linux_only("needs /proc")


@pytest.mark.parametrize(
    "leak", [os.pipe, lambda: [os.open(__file__, os.O_RDONLY) for _ in range(MAX_OPEN)]]
)
def test_one_pipe_or_many_files_are_reported_until_they_are_closed(leak):
    before, descriptors = open_descriptors(), leak()
    leaked = leaked_since(before)
    for descriptor in descriptors:
        os.close(descriptor)
    assert leaked
    assert leaked_since(before) == []
