# SPDX-License-Identifier: Apache-2.0
"""Tests that a payload is a bare digest until the approver's computer has hashed it."""

from datetime import timedelta

import pytest

from approver_gui.flows.approving.overview import overview
from approver_gui.flows.ceremony.operations.payload import payload_of, read_source
from approver_gui.flows.ceremony.page.drafts import OperationDraft, preview_draft
from approver_gui.payloads.formats import Purpose
from approver_gui.payloads.preview import MAX_DRAWN_BYTES
from approver_gui.tokens.mechanisms import AS_DATA, LARGE_AS_DIGEST, Hash, Mechanism
from approver_gui.tokens.sheet import SheetPayload
from tests.flows.approving.operation import ECDSA_ARGUMENTS, a_sheet, key_token, open_next
from tests.flows.approving.profile_steps import set_profile
from tests.flows.approving.reviews import (
    accept_request,
    flagged_checks,
    marks_of,
    open_token,
    open_without_payload,
    send_request,
)
from tests.flows.approving.transactions import Transaction
from tests.flows.harness import ACKNOWLEDGED
from tests.keys.stand_ins import secret

# The signing hash of the example in EIP-155.
PAYMENT = bytes.fromhex("daf5a779ae972f972197303d7b574746c7ef83eadac0f2791ad23db92e4c8e53")
LARGE = bytes(MAX_DRAWN_BYTES + 1)


def claims(size=20_480_000, sent_as=LARGE_AS_DIGEST, mechanism="ecdsa"):
    arguments = {**dict(ECDSA_ARGUMENTS), "mechanism": mechanism, "sent_as": sent_as}
    payload = SheetPayload("audit.pdf", size, PAYMENT)
    return {"payload": payload, "arguments": tuple(arguments.items())}


@pytest.mark.parametrize("opening", [open_token, open_without_payload])
@pytest.mark.parametrize("sent_as", [AS_DATA, LARGE_AS_DIGEST])
@pytest.mark.parametrize("size", [0, 32, 500, 20_480_000])
def test_no_claim_makes_a_digest_look_like_a_file(approver, opening, sent_as, size):
    set_profile(approver, purpose=Purpose.TRANSACTIONS)
    opened = opening(approver, **claims(size, sent_as))
    assert flagged_checks(opened) == {"S10", "X14"}
    assert marks_of(opened, "S5") == ["note"]


@pytest.mark.parametrize("purpose", Purpose)
def test_bare_digest_fits_only_a_key_for_releases_or_any_purpose(approver, purpose):
    set_profile(approver, purpose=purpose)
    opened = open_token(approver, **claims(mechanism="rsa-pkcs"))
    assert flagged_checks(opened) == (
        set() if purpose in (Purpose.RELEASES, Purpose.ANY) else {"S10"}
    )


def test_name_and_size_are_shown_as_claims(approver):
    opened = open_token(approver, **claims(500))
    summary = overview(opened.attached_sheet)
    assert str(summary.kicker).endswith("unverified name: audit.pdf")
    assert str(summary.detail).endswith("unverified size: 500 bytes")
    assert "(unverified name: audit.pdf)" in str(opened.window_question)


def test_large_file_raises_no_warning_once_it_is_located(approver):
    set_profile(approver, purpose=Purpose.RELEASES)
    (copy := approver.folder / "copy").write_bytes(LARGE)
    missing = open_token(approver, LARGE)
    located = approver.flow.locate_payload(missing, copy)
    assert (flagged_checks(missing), flagged_checks(located)) == ({"X14"}, set())
    assert marks_of(located, "S5") == ["good"]


def test_large_file_counts_as_hashed_only_while_its_review_applies(approver):
    accept_request(approver, LARGE, life=timedelta(minutes=2))
    opened = open_token(approver, LARGE)
    assert (flagged_checks(opened), marks_of(opened, "X14"), marks_of(opened, "S5")) == (
        set(),
        [],
        ["good"],
    )
    assert opened.is_confirmation
    approver.clock.move(minutes=3)
    assert "X14" in flagged_checks(approver.flow.refresh(opened))


def test_review_without_the_file_does_not_verify_it(approver):
    request = open_without_payload(approver, **claims())
    approver.flow.approve(request, ACKNOWLEDGED, secret(), keep_unlocked=False)
    opened = open_token(approver, **claims())
    assert (marks_of(opened, "X14"), marks_of(opened, "S5")) == (["note"], ["note"])


def test_coordinators_preview_of_a_large_file_has_no_warning(tmp_path):
    (path := tmp_path / "image.bin").write_bytes(LARGE)
    payload = payload_of(read_source(path), Mechanism.ECDSA, Hash.SHA256)
    preview = preview_draft(OperationDraft(a_sheet(key_token(), LARGE), payload, frozenset()))
    assert {finding.mark for finding in preview.findings} <= {"good", "note"}
    assert "unverified" not in str(preview.overview.kicker)


def test_missing_transaction_is_not_compared_as_a_bare_digest(approver):
    approver.approve(open_next(approver), ACKNOWLEDGED)
    paths = Transaction().write(approver.drive / "transaction", with_payload=False)
    assert approver.flow.open(paths[0]).attached_sheet.compared is None


def test_altered_file_is_not_compared_as_a_bare_digest(approver):
    path = send_request(approver, b"original")
    approver.approve(open_next(approver), ACKNOWLEDGED)
    payload = next(file for file in path.parent.iterdir() if file != path)
    payload.write_bytes(b"altered")
    assert approver.flow.open(path).attached_sheet.compared is None
    payload.unlink()
    assert approver.flow.open(path).attached_sheet.compared.doubts
