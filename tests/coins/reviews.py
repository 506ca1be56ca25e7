# SPDX-License-Identifier: Apache-2.0
"""Reads transactions with the test key, and reduces the reviews to values for assertions."""

import pytest

from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.transactions import read_transaction
from approver_gui.text import full_text
from tests.coins.wallet import KEY

BITCOIN, ETHEREUM = "bitcoin", "eip155:1"


def read(data, network):
    return read_transaction(data, KEY.point, network)


def alarms(review):
    """Return the warnings and stops of a review, such as ``["X7 doubt"]``."""
    marked = (item for item in review.findings if item.mark in ("doubt", "stop"))
    return sorted(f"{item.check_id} {item.mark}" for item in marked)


def messages_of(review, check_id):
    return " ".join(str(item.words) for item in review.findings if item.check_id == check_id)


def headline(review):
    return str(review.preview.summary)


def in_groups(address):
    """Return an address as a headline shows it."""
    prefix, rest = ("0x", address[2:]) if address.startswith("0x") else ("", address)
    return prefix + " ".join(rest[at : at + 4] for at in range(0, len(rest), 4))


def refusal(data, network):
    """Return the check ID and the message with which a file is refused."""
    with pytest.raises(TransactionError) as caught:
        read(data, network)
    assert caught.value.finding.mark == "stop"
    return f"{caught.value.finding.check_id} {caught.value.finding.words}"


def shown(preview):
    """Return the text of all sections except the digests, which nobody can interpret."""
    lines = []
    for part in preview.parts:
        if str(part.title) == "Digests":
            continue
        rows = [(part.title,), *part.rows, part.columns, (part.text,)]
        for number, cells in enumerate(part.lines):
            rows += (cells, *(part.other_fields[number] if part.other_fields else ()))
        lines += (" | ".join(map(full_text, row)) for row in rows)
    return "\n".join(lines)
