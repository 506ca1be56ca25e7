# SPDX-License-Identifier: Apache-2.0
"""Tests for the findings and headlines that approvers get for drafts."""

import json
from dataclasses import replace

import pytest
from cryptography import x509
from cryptography.x509.oid import ExtendedKeyUsageOID

from approver_gui.flows.approving.draft_summary import preview_with_names
from approver_gui.flows.approving.overview import overview
from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.flows.ceremony.page.drafts import OperationDraft, preview_draft
from approver_gui.keys.algorithms import Hash, Mechanism
from approver_gui.parsing.der import SEQUENCE, element
from approver_gui.payloads.main_list import MainList
from approver_gui.payloads.preview import MAX_DRAWN_BYTES, Coverage
from approver_gui.payloads.readers import build_preview
from approver_gui.payloads.tree import MAX_ELEMENTS
from approver_gui.pki.drafts import children
from approver_gui.signing.checks import Verdict
from approver_gui.text import full_text
from approver_gui.tokens.sheet import SheetCluster
from tests.flows.approving.drafts import ROOT_SHEET_KEY, approve_draft, open_draft
from tests.flows.approving.history import DATA_FOLDER, install_old_history
from tests.flows.approving.operation import (
    a_sheet,
    key_token,
)
from tests.flows.approving.reviews import send_request
from tests.pki.draft_builders import (
    CA_CONSTRAINTS,
    LEAF_CONSTRAINTS,
    ROOT_FINGERPRINT,
    STRANGER_KEY,
    tbs_certificate,
    tbs_crl,
    tbs_csr,
)

pytestmark = pytest.mark.long

LAST_CA = x509.BasicConstraints(ca=True, path_length=0)
SERVER = x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH])


def concerns(opened) -> dict[str, str]:
    findings = (f for f in opened.findings if f.check_id[0] == "K" and f.mark != "good")
    return {f"{finding.check_id} {finding.mark}": str(finding.words) for finding in findings}


def under(*domains):
    return x509.NameConstraints([*map(x509.DNSName, domains)], None)


def hosts(*names):
    return x509.SubjectAlternativeName([*map(x509.DNSName, names)])


def test_root_certificate_for_another_key_is_a_stop_in_both_tokens_and_requests(approver):
    data = tbs_certificate(CA_CONSTRAINTS, key=STRANGER_KEY)
    request = approver.flow.open(send_request(approver, data, key=ROOT_SHEET_KEY))
    for opened in (request, open_draft(approver, data)):
        assert (opened.verdict, [*concerns(opened)]) == (Verdict.STOP, ["K2 stop"])
        assert "own root" not in str(overview(opened.attached_sheet).detail)


def test_root_certificate_for_the_signing_key_passes_and_is_identified_in_the_overview(
    approver,
):
    opened = open_draft(approver, tbs_certificate(CA_CONSTRAINTS))
    assert opened.verdict is Verdict.GOOD
    detail = str(overview(opened.attached_sheet).detail)
    assert detail.startswith("the key's own root certificate \u00b7 validity: 2026-01-01")


def test_draft_that_cannot_be_checked_is_a_warning(approver):
    opened = open_draft(approver, tbs_certificate(CA_CONSTRAINTS, key=STRANGER_KEY) + b"\0")
    assert "K1 to K6 did not run" in concerns(opened)["K1 doubt"]


@pytest.mark.parametrize(
    ("fingerprint", "expected"),
    [(ROOT_FINGERPRINT, []), (bytes(32), ["K2 stop"]), (None, ["K2 note"])],
    ids=["own key", "another key", "key not read yet"],
)
def test_coordinator_preview_checks_the_drafts_key_if_the_key_fingerprint_is_known(
    fingerprint, expected
):
    data = tbs_certificate(CA_CONSTRAINTS)
    sheet = a_sheet(key_token(), data, key=replace(ROOT_SHEET_KEY, fingerprint=fingerprint))
    payload = of_data("root.tbs", data, Mechanism.ECDSA, Hash.SHA256)
    assert [*concerns(preview_draft(OperationDraft(sheet, payload)))] == expected


HEADLINES = {
    "Sub can issue certificates for any name, including CA certificates": (CA_CONSTRAINTS,),
    "Sub can issue certificates under a.test, including CA certificates": (
        CA_CONSTRAINTS,
        under("a.test"),
    ),
    "Sub can issue only end-entity certificates, for any name": (LAST_CA, under("a.test", "")),
    "Sub can issue only end-entity certificates under a.test": (LAST_CA, under("a.test")),
    "TLS server for a, b, c, and 1 more": (LEAF_CONSTRAINTS, SERVER, hosts(*"abcd")),
    "End-entity certificate for Sub, for any purpose": (LEAF_CONSTRAINTS,),
}


@pytest.mark.parametrize("headline", HEADLINES)
def test_headline_says_what_a_certificate_can_do(approver, headline):
    data = tbs_certificate(*HEADLINES[headline], subject="Sub", key=STRANGER_KEY)
    assert str(overview(open_draft(approver, data).attached_sheet).headline) == headline


def test_headline_of_a_csr_names_its_subject(approver):
    assert str(overview(open_draft(approver, tbs_csr()).attached_sheet).headline) == "CSR: Sub"


def test_every_name_and_constraint_has_its_own_row():
    names = [f"host-{number}.example.com" for number in range(60)]
    preview = build_preview(tbs_certificate(CA_CONSTRAINTS, hosts(*names), under(*names)))
    cells = {full_text(value) for part in preview.parts for _label, value in part.rows}
    assert cells >= {f"{kind}DNS:{name}" for name in names for kind in ("", "permitted: ")}


CRLS = {
    "next": (tbs_crl(3, [10, 11, 12]), []),
    "the same operation again": (tbs_crl(2, [10, 11]), ["K4 note"]),
    "dropped": (tbs_crl(3, [10, 12]), ["K4 doubt"]),
    "dropped, issuer in upper case": (tbs_crl(3, [10], "ROOT"), ["K4 doubt"]),
    "removed": (tbs_crl(3, [10, 11], reason=x509.ReasonFlags.remove_from_crl), ["K4 doubt"]),
    "same number": (tbs_crl(2, [10, 11, 12]), ["K5 doubt"]),
    "no number": (tbs_crl(None, [10, 11]), ["K5 doubt"]),
    "older": (tbs_crl(1, [10]), ["K4 doubt", "K5 doubt"]),
    "another issuer": (tbs_crl(1, [], "Other"), ["K4 note"]),
}


@pytest.mark.parametrize(("data", "expected"), CRLS.values(), ids=CRLS)
def test_crl_is_compared_with_the_last_approved_one(approver, data, expected):
    approve_draft(approver, tbs_crl(2, [10, 11]))
    approve_draft(approver, tbs_certificate(CA_CONSTRAINTS))
    assert [*concerns(open_draft(approver, data))] == expected


def test_crl_of_another_key_is_not_compared(approver):
    approve_draft(approver, tbs_crl(2, [10]))
    other = {
        "key": replace(ROOT_SHEET_KEY, fingerprint=bytes(32)),
        "cluster": SheetCluster("B", "b"),
    }
    assert [*concerns(open_draft(approver, tbs_crl(1, []), **other))] == ["K4 note"]


def test_refresh_compares_an_opened_crl_with_a_crl_approved_after_it_was_opened(approver):
    opened = open_draft(approver, tbs_crl(2, [11]))
    approve_draft(approver, tbs_crl(2, [10]))
    assert [*concerns(approver.flow.refresh(opened))] == ["K4 doubt", "K5 doubt"]


def test_crl_with_10000_entries_is_shown_and_compared_completely(approver):
    serials = range(2**150, 2**150 + 10_000)
    approve_draft(approver, tbs_crl(1, serials))
    opened = open_draft(approver, tbs_crl(2, [*serials[:-1], 5]))
    assert "lacks 1 of" in concerns(opened)["K4 doubt"]
    assert f"{serials[-1]:x}" in concerns(opened)["K4 doubt"]
    preview, summary = opened.attached_sheet.preview, overview(opened.attached_sheet)
    assert (preview.coverage, len(preview.parts[0].lines)) == (Coverage.COMPLETE, 10_000)
    assert str(summary.headline) == "CRL of Root: 10,000 revoked, 1 new"
    assert str(summary.detail).startswith("CRL number 2 \u00b7 next update 2026-01-31")


@pytest.mark.parametrize("limit", ["elements", "bytes"])
def test_crl_that_is_too_large_to_be_compared_is_a_warning(approver, limit):
    approve_draft(approver, tbs_crl(1, [10]))
    *start, entries, extensions = children(tbs_crl(2, [11]))
    (entry,) = children(entries)
    count = MAX_ELEMENTS // 7 + 1 if limit == "elements" else MAX_DRAWN_BYTES // len(entry) + 1
    data = element(SEQUENCE, b"".join([*start, element(SEQUENCE, entry * count), extensions]))
    opened = open_draft(approver, data)
    assert "K4 and K5 did not run" in concerns(opened)["K4 doubt"]
    assert opened.verdict is Verdict.DOUBT


def test_large_der_file_that_is_not_a_crl_gets_no_crl_warning(approver):
    data = element(SEQUENCE, b"".join(children(tbs_csr())) + element(4, bytes(MAX_DRAWN_BYTES)))
    assert concerns(open_draft(approver, data)) == {}


def test_same_crl_from_another_requester_raises_no_concern(approver):
    approve_draft(approver, tbs_crl(2, [10, 11]))
    assert concerns(open_draft(approver, tbs_crl(2, [10, 11]), requester_role="admin")) == {}


def test_coordinator_preview_warns_of_a_reason_with_look_alike_letters():
    sheet = a_sheet(key_token(), b"Notes\n", reason="S\u0430laries for March")
    payload = of_data("notes.txt", b"Notes\n", Mechanism.ECDSA, Hash.SHA256)
    findings = preview_draft(OperationDraft(sheet, payload)).findings
    assert [f.check_id for f in findings if f.verdict is not Verdict.GOOD] == ["S11"]


def test_coordinator_preview_says_when_an_unread_public_key_is_checked():
    sheet = replace(
        a_sheet(key_token(), tbs_csr()), key=replace(ROOT_SHEET_KEY, fingerprint=None)
    )
    payload = of_data("root.der", tbs_csr(), Mechanism.ECDSA, Hash.SHA256)
    findings = preview_draft(OperationDraft(sheet, payload)).findings
    assert [(f.mark, str(f.words)) for f in findings if f.check_id == "K2"] == [
        ("note", "The public key is checked when you send the operation.")
    ]


def test_revocations_are_compared_if_an_older_version_wrote_the_history(approver):
    path = install_old_history(
        approver, (DATA_FOLDER / "released-crl-history-0.2.0.json").read_bytes()
    )
    assert [*concerns(open_draft(approver, tbs_crl(2, [10])))] == ["K4 doubt", "K5 doubt"]
    stored = json.loads(path.read_text())
    del stored["crls"]  # as in the versions before 0.2.0
    path.write_text(json.dumps(stored))
    assert [*concerns(open_draft(approver, tbs_crl(3, [10])))] == ["K4 doubt", "K5 note"]
    assert [*concerns(open_draft(approver, tbs_crl(3, [10, 11])))] == ["K5 note"]


def test_crl_names_the_approved_certificates_that_it_newly_revokes(approver):
    def headline(data):
        return str(overview(open_draft(approver, data).attached_sheet).headline)

    approve_draft(
        approver, tbs_certificate(LEAF_CONSTRAINTS, subject="pay.example.com", key=STRANGER_KEY)
    )
    assert headline(tbs_crl(1, [1])) == "Revoke pay.example.com"
    assert headline(tbs_crl(1, [1, 6])) == "Revoke pay.example.com and 1 more"
    assert headline(tbs_crl(1, [1], issuer="Other")) == "CRL of Other: 1 revoked"
    attached = open_draft(approver, tbs_crl(1, [1, 6])).attached_sheet
    rows = MainList(preview_with_names(attached))
    assert [rows.cells(row)[1] for row in (0, 1)] == ["pay.example.com", "-"]
    approve_draft(approver, tbs_crl(1, [1]))
    assert headline(tbs_crl(2, [1, 6])) == "CRL of Root: 2 revoked, 1 new"
