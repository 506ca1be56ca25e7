# SPDX-License-Identifier: Apache-2.0
"""Tests for the titles of a CA's operations."""

from approver_gui.flows.approving.draft_titles import (
    draft_file_name,
    payload_title,
    title_in_name,
    without_unverified_mark,
)
from tests.pki.authority import CRL, ROOT, SoftwareCa


def test_title_is_read_from_the_draft_and_not_from_its_name(tmp_path):
    ca = SoftwareCa(tmp_path)
    crl = ca.draft(CRL | {"first": True}).data
    assert str(payload_title("Certificate for bank.example.der", crl)) == "CRL 1"
    assert payload_title("CRL 3.der", b"0,1,2\n") == "CRL 3.der"


def test_title_without_the_draft_is_marked_as_unverified():
    assert str(payload_title("CRL 3.der")) == "CRL 3 (unverified)"
    assert payload_title("salaries.xml") == "salaries.xml"


def test_unverified_mark_is_removed_from_a_title_but_not_from_a_file_name():
    assert str(without_unverified_mark(payload_title("CRL 3.der"))) == "CRL 3"
    assert without_unverified_mark(payload_title("a (unverified)")) == "a (unverified)"


def test_file_name_is_portable_and_contains_the_title(tmp_path):
    draft = SoftwareCa(tmp_path).draft(ROOT | {"subject": "CN=A/B: Root"}).data
    name = draft_file_name(draft, "root")
    assert name == "Certificate for A_B_ Root.der"
    assert str(title_in_name(name)) == "Certificate for A_B_ Root"
