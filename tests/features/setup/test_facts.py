# SPDX-License-Identifier: Apache-2.0
"""Tests for the facts derived from a cluster's journal and working folder."""

import pytest

from approver_gui.cluster.port import RootOwner
from approver_gui.errors import CertificateError
from approver_gui.features.setup.cluster.certificates import ClusterCertificates, fingerprint
from approver_gui.features.setup.facts import (
    InitialisationAttempt,
    JournalFacts,
    ceremony_of,
    describe_certificate,
    is_signed_by,
    known_key,
    rehearsal_digests,
    rehearsed,
    shown_at,
    signing_ceremonies,
    summarise_entries,
    trust,
)
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from tests.features.setup.cluster.authority_harness import a_request
from tests.hsm.embedded.owned import issuer, signed
from tests.keys.stand_ins import Clock

ID = "cluster-abc234"


@pytest.fixture
def journal(tmp_path):
    journal = ClusterJournal(tmp_path / "journal.jsonl", Clock())
    journal.cluster_id = ID
    return journal


def of(journal):
    return journal.find(cluster=ID)


def test_last_journal_entry_determines_initialisation_state(journal):
    facts = summarise_entries(of(journal))
    assert (facts.begun_at, facts.attempt) == (None, InitialisationAttempt.NONE)
    for event, attempt in (
        ("initialisation_unknown", InitialisationAttempt.UNKNOWN),
        ("initialisation_refused", InitialisationAttempt.REFUSED),
        ("initialised", InitialisationAttempt.DONE),
    ):
        journal.record("initialisation_begun", signed="aa", issuer="bb", verified=("C1 good",))
        facts = summarise_entries(of(journal))
        assert (facts.attempt, facts.why) == (InitialisationAttempt.UNKNOWN, "")
        assert facts.signed_fingerprint == "aa"
        assert (facts.verified, facts.initialised_at) == (("C1 good",), None)
        journal.record(event, why="No.")
        facts = summarise_entries(of(journal))
        assert facts.attempt is attempt
        assert (facts.initialised_at is not None) == (attempt is InitialisationAttempt.DONE)


def test_confirmed_roots_and_accepted_warnings_are_read_from_journal(journal):
    journal.record("setup_begun")
    journal.record("root_confirmed", root="aws", fingerprint="ab")
    last = journal.record("doubts_accepted", checks=("C8",), papers="dd", reason="It is known.")
    facts = summarise_entries(of(journal))
    assert facts.confirmed_roots == (("aws", "ab"),)
    (acceptance,) = facts.acceptances
    assert (acceptance.check_ids, acceptance.certificates_digest, acceptance.reason) == (
        ("C8",),
        "dd",
        "It is known.",
    )
    assert facts.last_seal == last.seal
    events = [event for _, _, event in facts.events]
    assert events == ["setup_begun", "root_confirmed", "doubts_accepted"]


def test_known_key_returns_the_key_most_recently_recorded_in_the_journal(journal):
    facts = {"label": "k", "owner": "user1", "share_with": ("user2",), "manage": 2, "use": 3}
    journal.record("key_making_begun", **facts)
    assert known_key(of(journal)) is None
    journal.record("key_making_done", **facts, key="0x1")
    generated = known_key(of(journal))
    assert (generated.reference, generated.manage, generated.use, generated.is_listed) == (
        "0x1",
        2,
        3,
        False,
    )
    journal.record("cluster_key_noted", **facts, key="0x2")
    listed = known_key(of(journal))
    assert (listed.reference, listed.is_listed) == ("0x2", True)


def test_rehearsal_is_done_only_when_signature_is_verified(journal):
    journal.record("rehearsal_written", file="r.txt", sha256="ff")
    assert rehearsal_digests(of(journal)) == ("ff",)
    fixed = journal.record("operation_fixed", key="0x1", sha256="ff")
    journal.record("operation_fixed", key="0x2", sha256="ff")
    assert signing_ceremonies(journal.find(sha256="ff"), "0x1") == (fixed,)
    ceremony_id = ceremony_of(fixed)
    for event, facts, is_done in (
        ("execution_begun", {"approvers": ("user1", "user2")}, False),
        ("execution_done", {"result": "no signature"}, False),
        ("execution_done", {"made_sha256": "ee", "verified": True}, True),
    ):
        journal.record(event, ceremony=ceremony_id, **facts)
        done = rehearsed(fixed, ceremony_id, journal.find(ceremony=ceremony_id))
        assert (done is not None) == is_done
    assert (done.payload_sha256, done.made_sha256) == ("ff", "ee")
    assert done.approvers == ("user1", "user2")


# --- Certificate details, trusted roots and issuers ---


def test_certificate_has_issuer_and_expiry_but_csr_does_not(tmp_path):
    info = describe_certificate("a.csr", a_request())
    assert "PARTN:5" in info.subject
    assert (info.issuer, info.valid_until) == ("", None)
    assert info.key_bits == 2048
    info = describe_certificate("ca.crt", issuer("Ours"))
    assert info.subject == info.issuer == "CN=Ours"
    assert info.valid_until is not None
    assert info.fingerprint == fingerprint(issuer("Ours"))
    assert shown_at(tmp_path / "ca.crt", None) is None
    with pytest.raises(CertificateError):
        shown_at(tmp_path / "ca.crt", b"nothing")


def test_root_is_trusted_only_if_its_fingerprint_was_confirmed():
    mark = fingerprint(issuer("Root"))
    noted = JournalFacts(confirmed_roots=(("aws", mark.hex()),))
    for certificates, own in (
        (ClusterCertificates(aws_root=issuer("Root")), {RootOwner.AWS: mark}),
        (ClusterCertificates(manufacturer_root=issuer("Root")), {}),
        (ClusterCertificates(aws_root=issuer("Root", key="another")), {}),
    ):
        assert trust(certificates, noted).own == own


def test_is_signed_by_requires_matching_issuer_name_and_key():
    leaf = signed(a_request())
    assert is_signed_by(leaf, issuer())
    assert is_signed_by(leaf, issuer("Owner", key="another")) is False
    assert is_signed_by(leaf, issuer("Other")) is False
    assert is_signed_by(leaf, None) is None
    assert is_signed_by(None, issuer()) is None
