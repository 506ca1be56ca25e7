# SPDX-License-Identifier: Apache-2.0
"""Tests that queries upgrade the entries of earlier versions, but not the stored lines."""

import pytest

from approver_gui.features.setup.cluster.chains import Proof
from approver_gui.journal import Journal, examine
from approver_gui.payloads.formats import Purpose
from approver_gui.tokens.operation_kinds import (
    SIGN_TRANSACTION,
)
from tests.journal.builders import a_journal, clock

PAYMENT = {"payload_facts": ("sum:EUR=5", "who pays=ACME")}
CERTIFICATES = {"purpose": Purpose.CERTIFICATES}


class AllFacts:
    EVENTS = ("csr_signed", "operation_fixed", "review_requested", "token_signed")

    def __init__(self):
        self.facts = []

    def add(self, entry):
        self.facts.append(entry.facts)


@pytest.mark.parametrize(
    ("event", "stored", "added"),
    [
        ("csr_signed", {"cluster": "c"}, {"key_proven_by": Proof.PAPERS.value}),
        ("csr_signed", {"cluster": "c", "key_proven_by": Proof.COMPARED.value}, {}),
        ("csr_signed", {}, {}),
        ("operation_fixed", {"operation": SIGN_TRANSACTION}, {"purpose": Purpose.TRANSACTIONS}),
        ("operation_fixed", {"payload_kind": "certificate to be issued"}, CERTIFICATES),
        (
            "operation_fixed",
            {"payload_kind": "certificate revocation list (CRL)"},
            CERTIFICATES,
        ),
        ("operation_fixed", {"payload_kind": "text"}, {}),
        ("operation_fixed", {**PAYMENT, "purpose": "releases"}, {}),
        ("review_requested", PAYMENT, {"purpose": Purpose.PAYMENTS}),
        ("token_signed", PAYMENT, {}),
    ],
)
def test_queries_add_the_implied_fact_and_the_stored_entry_stays(
    tmp_path, event, stored, added
):
    journal = a_journal(tmp_path, entries=1)
    live = journal.summary(AllFacts)
    journal.record(event, **stored)
    expected = {**stored, **added}
    assert journal.find(event)[-1].facts == expected
    assert next(journal.find_latest_first(event)).facts == expected
    assert journal.summary(AllFacts) is live
    assert live.facts[-1] == expected
    assert Journal(journal.path, clock).summary(AllFacts).facts[-1] == expected
    check = examine(journal.path)
    assert check.holds
    assert check.entries[-1].facts == stored
    assert check.entries[-1].seal == journal.find(event)[-1].seal
