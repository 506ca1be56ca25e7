# SPDX-License-Identifier: Apache-2.0
"""Tests that honest tokens get no needless warning, while similar dishonest ones do."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.batch.batch_review import BatchReview
from approver_gui.flows.approving.checks.correction_checks import QUESTION, finding_about
from approver_gui.flows.approving.overview import operation_facts
from approver_gui.flows.approving.states import PendingSignature, TokenSigned
from approver_gui.journal import JournalEvent
from approver_gui.signing import approval
from approver_gui.signing.checks import good, note
from approver_gui.text import first_words, say
from approver_gui.tokens import policy
from approver_gui.tokens.sheet import SheetKey
from approver_gui.tokens.statements import sheet_statements
from tests.builders import ISSUED_AT, a_file, a_service_token, approval_data
from tests.flows.approving.inbox_harness import InboxHarness
from tests.flows.approving.operation import DESPITE_FINDINGS, a_sheet, key_token, write_token
from tests.flows.approving.receipts import (
    SHEET_KEY,
    close_pending,
    receipt_for,
    record_with_payloads,
)
from tests.flows.approving.reviews import (
    accept_request,
    flagged_checks,
    marks_of,
    new_drive_folder,
    open_token,
)
from tests.flows.harness import USER1
from tests.keys.stand_ins import a_key, secret
from tests.tokens.policies import STRICT, a_change, a_policy_token, people, terms

SHARING = {
    "service": "key-management",
    "operation": "share-key",
    "arguments": (("username", "user5"),),
    "payload": None,
}


def management_token(code=6, key=0x220D, service="key-management"):
    data = approval_data(service_code=code, key_handle=key, requester="user9")
    return a_service_token(service=service, key_reference=hex(key) if key else None, data=data)


def open_sharing(approver, token=None, **changes):
    token = token or management_token()
    sheet = a_sheet(token, **changes)
    return approver.flow.open(
        write_token(new_drive_folder(approver), token, replace(sheet, **SHARING))
    )


def open_bare(approver, token):
    (path := new_drive_folder(approver) / "token.json").write_bytes(a_file(token))
    return approver.flow.open(path)


def text(opened, check_id):
    return " ".join(str(it.words) for it in opened.findings if it.check_id == check_id)


@pytest.mark.parametrize("is_reviewed", [False, True])
def test_sharing_is_signed_and_recorded_without_a_reason(approver, is_reviewed):
    if is_reviewed:
        accept_request(approver, **SHARING)
    opened = open_sharing(approver)
    assert (marks_of(opened, "T4"), flagged_checks(opened)) == (["note"], set())
    assert "export the key" in text(opened, "T4")
    assert all(it.is_featured for it in opened.findings if it.check_id == "T4")
    assert opened.is_confirmation is is_reviewed
    batch = [PendingSignature(opened, USER1)]
    (signed,) = approver.flow.approve_all(batch, secret(), keep_unlocked=False)
    assert isinstance(signed, TokenSigned)
    assert not any(
        it.text("acknowledgement")
        for it in approver.journal.find(JournalEvent.APPROVAL_DECIDED)
    )


@pytest.mark.parametrize(
    ("token", "changes", "mark"),
    [
        (management_token(code=5), {}, "stop"),
        (management_token(code=3), {}, "stop"),
        (management_token(key=0), {}, "doubt"),
        (management_token(key=0x7777), {}, "doubt"),
        (management_token(service="cluster"), {}, "doubt"),
        (management_token(service="sharing"), {}, "doubt"),
        (management_token(), {"requester": "user8"}, "doubt"),
    ],
)
def test_token_that_does_not_fit_a_sharing_sheet_is_reported(approver, token, changes, mark):
    assert marks_of(open_sharing(approver, token, **changes), "T4") == [mark]


def test_altered_token_is_not_said_to_manage_a_key(approver):
    opened = open_sharing(approver, replace(management_token(), digest=bytes(32)))
    assert (marks_of(opened, "T1"), marks_of(opened, "T4")) == (["stop"], [])


def test_key_management_token_without_a_sheet_needs_a_reason(approver):
    assert flagged_checks(open_bare(approver, management_token())) == {"T4"}


@pytest.mark.parametrize(
    ("token", "sheet"),
    [
        (management_token(), None),
        (management_token(key=0), b"sheet"),
        (management_token(code=5), b"sheet"),
    ],
)
def test_signing_core_omits_t4_only_for_key_management_with_a_sheet(token, sheet):
    findings = [good("T0", say("found"))]
    with pytest.raises(RefusedError, match="advises against"):
        approval.approve(token, sheet, findings=findings, decision=USER1, key=a_key(), log=id)


def test_window_and_commands_say_that_a_sharing_adds_an_approver(approver):
    attached = open_sharing(approver).attached_sheet
    for facts in (operation_facts(attached), sheet_statements(attached.file.sheet)):
        assert any("one of its approvers" in str(it.values[0]) for it in facts)


def test_approval_without_a_sheet_is_compared_only_with_tokens_without_one(approver):
    approver.approve(open_bare(approver, key_token()))
    assert marks_of(open_token(approver), "T13") == []
    assert marks_of(open_bare(approver, key_token(hsms=2)), "T13") == ["note"]


@pytest.mark.parametrize("ending", ["receipt", "closing", "expiry"])
def test_another_payload_is_compared_until_the_request_is_finished(approver, ending):
    def check(payload=b"Release 1.1\n", **changes):
        return marks_of(open_token(approver, payload, key=SHEET_KEY, **changes), "V2")

    accept_request(approver, key=SHEET_KEY)
    assert check() == ["doubt"]
    for _attempt in range(2):  # The first token never gets a receipt.
        signed = approver.approve(open_token(approver, key=SHEET_KEY), DESPITE_FINDINGS)
        receipt = receipt_for(approver, signed)
        approver.clock.move(minutes=12)
        assert check() == ["doubt"]
    if ending == "receipt":
        assert record_with_payloads(approver, None, receipt).is_match
    elif ending == "closing":
        close_pending(approver)
    else:
        approver.clock.move(days=7)
    assert check() == []
    opened = open_token(approver, key=SHEET_KEY, requester="user8")
    assert marks_of(opened, "V2") == (["doubt"] if ending == "receipt" else [])
    # Until a receipt deletes the payload, the question about a correction replaces V2.
    assert bool(finding_about(opened.findings, QUESTION)) is (ending != "receipt")


def test_token_that_a_colleague_rejected_is_only_confirmed_alone(approver):
    payloads = [f"Release {number}\n".encode() for number in range(3)]
    for payload in payloads:
        accept_request(approver, payload)
    first, second, third = (open_token(approver, payload) for payload in payloads)
    rejected = replace(second, findings=(*second.findings, note("V6", say("rejected"))))
    assert BatchReview.of([first, rejected, third]).ready == (first, third)
    assert BatchReview.of([rejected, first, third]).ready == (first, third)


def test_public_key_is_compared_with_the_last_fingerprint_after_a_sharing(approver):
    old, new = (SheetKey("0x220d", "release-key", bytes([it]) * 32) for it in (1, 2))
    signed = approver.approve(open_token(approver, key=old), DESPITE_FINDINGS)
    approver.clock.move(seconds=30)
    approver.approve(open_sharing(approver))
    assert marks_of(open_token(approver, key=old), "S12") == ["good"]
    assert "has changed since your approval at" in text(open_token(approver, key=new), "S12")
    assert f"{signed.opened.judged_at:%H:%M:%S}" in text(open_token(approver, key=new), "S12")


@pytest.mark.parametrize(("name", "stored"), [("user9", 3), ("user3", 2), ("user3", 3)])
def test_p1_shows_the_words_of_a_new_changed_or_second_key(name, stored):
    person = replace(people()[0], username=name, fingerprint=b"\xab" * 32)
    change = a_change(after=replace(terms(STRICT), people=(person, *people()[:stored])))
    finding = next(policy.check_change(change, ISSUED_AT))
    assert (finding.check_id, finding.mark) == ("P1", "doubt")
    assert str(finding.words).endswith(f"phone. {name}: {first_words(person.fingerprint)}.")


def test_policy_change_has_no_countdown_and_expires_in_the_inbox(tmp_path):
    approver = InboxHarness(tmp_path)
    (approver.drive / "policy.json").write_bytes(policy.dump(a_policy_token()))
    (row,) = approver.inbox(approver.drive).rows
    assert (row.state.name, row.deadline) == ("REVIEW", None)
    approver.clock.now = ISSUED_AT + timedelta(days=7)
    assert approver.notes(approver.drive) == [("DONE", "EXPIRED")]
