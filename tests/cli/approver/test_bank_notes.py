# SPDX-License-Identifier: Apache-2.0
"""Tests that the commands show the notes about details that a bank may reject."""

import pytest

from tests.payloads.payments.accounts import CHASE_ROUTING, TRANSMISSION_LINE, routed_payees
from tests.payloads.payments.ach_files import ach_file, batch, entry


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (routed_payees(CHASE_ROUTING, "26009593"), "dropped its leading zero"),
        (
            f"{TRANSMISSION_LINE}\n".encode() + ach_file(batch(entry("ACME", 1000))),
            TRANSMISSION_LINE,
        ),
    ],
)
def test_learn_shows_the_notes_of_a_file(console, tmp_path, data, message):
    (path := tmp_path / "payees.txt").write_bytes(data)
    ended = console.run("profile", "learn", "0x220e", "--yes", path)
    assert (ended.code, message in " ".join(ended.out.split())) == (0, True)
