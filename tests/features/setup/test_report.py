# SPDX-License-Identifier: Apache-2.0
"""Tests that the set-up report states accurately what is proven."""

from dataclasses import replace

import pytest

from approver_gui.errors import FileAccessError
from approver_gui.features.evidence.report_html import report_html
from approver_gui.features.setup.facts import AcceptedDoubts, JournalFacts, SetupFacts
from approver_gui.features.setup.report import of_setup
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.setup_target import SetupTarget, choice_by_hand
from approver_gui.journal import FullJournalCheck
from approver_gui.signing.checks import Verdict
from approver_gui.text import to_pgp_words
from tests.features.setup.harness import USERS, SetupHarness
from tests.features.setup.stage import (
    CERTIFICATE_FILES,
    FINISHED,
    INITIALISED,
    NEW,
    NOW,
    REGISTERED,
    STOP,
)
from tests.hsm.approvers import key_of

TARGET = SetupTarget(choice_by_hand("cluster-abc234"), Local())
JOURNAL = FullJournalCheck((), (), (), "ab" * 32)


def report(facts: SetupFacts, examination: FullJournalCheck = JOURNAL):
    return of_setup(facts, TARGET, examination, NOW)


def text_of(*facts) -> str:
    return report_html(report(*facts))


UNPROVEN = replace(FINISHED, certificate_files=(), missing=("a.csr",), findings=())
EXTRACTABLE = replace(FINISHED, extractable=("release-key (0x220d)",))


@pytest.mark.parametrize(
    ("facts", "verdict", "fragments"),
    [
        (FINISHED, Verdict.GOOD, ["Every step is proven"]),
        (REGISTERED, Verdict.DOUBT, ["Next step: The key"]),
        (replace(INITIALISED, findings=(STOP,)), Verdict.STOP, ["Stopped at"]),
        (
            UNPROVEN,
            Verdict.DOUBT,
            [
                "done earlier, not proven here",
                "Not proven: the cluster was initialised without the certificate files",
            ],
        ),
        (
            EXTRACTABLE,
            Verdict.DOUBT,
            ["Extractable keys", "release-key (0x220d)", "delete the"],
        ),
    ],
)
def test_report_passes_only_if_setup_is_finished_and_verified(facts, verdict, fragments):
    assert report(facts).verdict is verdict
    assert [fragment for fragment in fragments if fragment not in text_of(facts)] == []


def test_report_shows_a_broken_hash_chain_and_each_fingerprint_in_hex_and_words():
    html = text_of(FINISHED, replace(JOURNAL, breaks=(None,)))
    assert "NO: the hash chain is broken" in html
    assert "3131 3131" in html
    assert " ".join(to_pgp_words(CERTIFICATE_FILES[0].fingerprint)[:8]) in html


def test_report_lists_accepted_warnings_and_confirmed_roots():
    accepted = AcceptedDoubts(
        ("C8",), NEW.certificates_digest, "The renewed root is known.", NOW
    )
    noted = JournalFacts(acceptances=(accepted,), confirmed_roots=(("aws", "cd" * 32),))
    html = text_of(replace(NEW, noted=noted))
    assert "The renewed root is known." in html
    assert "cdcd cdcd" in html
    assert "cannot prove who was using this computer" in html


def test_report_of_a_complete_setup_contains_no_secrets(tmp_path):
    env = SetupHarness(tmp_path)
    env.with_key()
    env.rehearse()
    flow = env.refreshed_flow()
    setup_report = flow.report()
    assert setup_report.verdict is Verdict.GOOD
    assert "for rehearsals, not an HSM" in str(setup_report.banner)
    html = report_html(setup_report)
    for name in USERS:
        words = to_pgp_words(key_of(name).public.fingerprint())[:8]
        assert " ".join(words) in html
    for secret in ("word of", "PRIVATE KEY", "lamp orbit"):
        assert secret not in html
    last = env.entries()[-1].seal
    assert f"{last[:4]} {last[4:8]}" in html
    out = tmp_path / "report.html"
    flow.save_report(out, html)
    assert out.read_text() == html
    assert env.event_names()[-1] == "setup_report_saved"
    with pytest.raises(FileAccessError):
        flow.save_report(out, html)
