# SPDX-License-Identifier: Apache-2.0
"""Tests for the verdicts on falsified and genuine requests.

A falsified request must cause a warning or a stop, and a genuine one at most a note.
"""

from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checks.record_checks import asked_facts
from approver_gui.flows.approving.files.related_files import question
from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.signing.checks import Verdict
from approver_gui.tokens.sheet import SheetCluster, SheetKey
from tests.builders import (
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    an_entry,
    approval_data,
)
from tests.flows.approving.operation import (
    DESPITE_FINDINGS,
    FAULTY_REQUESTS,
    FEBRUARY,
    NO_FILE,
    RSA_ARGUMENTS,
    SALARIES,
    VALID_REQUESTS,
    Request,
    february,
    march,
    open_next,
    without_sheet,
    write_token,
)
from tests.flows.harness import USER1
from tests.payloads.real_life import EVERY


@pytest.mark.parametrize("lie", FAULTY_REQUESTS)
def test_falsified_request_fails_only_the_expected_check(approver, lie):
    opened = FAULTY_REQUESTS[lie].opened(approver)
    # After payment files, a missing payload is also unreadable content.
    expected = ["S10", "S13"] if lie == "S13 no payload any more" else [lie.split()[0]]
    assert [*against(opened)] == expected
    assert opened.verdict is (Verdict.STOP if " stop: " in lie else Verdict.DOUBT)


@pytest.mark.parametrize("request_", VALID_REQUESTS.values(), ids=VALID_REQUESTS)
def test_honest_request_has_no_warnings_or_stops(approver, request_: Request):
    assert against(request_.opened(approver, USER1)) == {}


@pytest.mark.parametrize("name", EVERY)
def test_honest_request_that_is_repeated_warns_only_of_the_earlier_approval(approver, name):
    request = Request(EVERY[name], name)
    assert [*against(replace(request, earlier=(request,)).opened(approver, USER1))] == ["V3"]


def against(opened: TokenOpened) -> dict[str, str]:
    return {
        finding.check_id: str(finding.words)
        for finding in opened.findings
        if finding.verdict is not Verdict.GOOD
    }


def test_approval_question_shows_the_key_label_only_after_an_earlier_approval(approver):
    first = open_next(approver)
    assert str(first.question).endswith("with key 0x220d?")
    approver.approve(first, DESPITE_FINDINGS)
    assert str(open_next(approver).question).endswith("with key 0x220d (release-key)?")


def test_changed_key_label_is_a_warning_until_approved(approver):
    approver.approve(open_next(approver), DESPITE_FINDINGS)
    renamed = february(key=SheetKey("0x220d", "test-key"))
    opened = open_next(approver, renamed)
    assert "test-key instead of release-key" in against(opened)["S12"]
    assert str(opened.question).endswith("with key 0x220d?")
    with pytest.raises(RefusedError):
        approver.approve(opened)
    approver.approve(opened, DESPITE_FINDINGS)
    assert [*against(open_next(approver, renamed))] == ["V3"]


@pytest.mark.parametrize("has_id", [True, False])
def test_cluster_is_matched_by_name_until_its_id_is_known(approver, has_id):
    by_name, by_id = march(cluster=SheetCluster("Payments")), march()
    first, then = (by_id, by_name) if has_id else (by_name, by_id)
    approver.approve(open_next(approver, february(**first.sheet)), DESPITE_FINDINGS)
    assert list(against(open_next(approver, then))) == ["S12"] * has_id


def test_key_history_is_kept_when_the_journal_is_archived(approver):
    approver.approve(open_next(approver, FEBRUARY), DESPITE_FINDINGS)
    approver.journal.set_aside()
    assert str(open_next(approver).question).endswith("with key 0x220d (release-key)?")
    assert list(against(open_next(approver, march(key=SheetKey("0x220d", "test-key"))))) == [
        "S12"
    ]
    for missing in (replace(march(arguments=RSA_ARGUMENTS), tampered=NO_FILE), without_sheet()):
        opened = open_next(approver, missing)
        assert list(against(opened)) == (["S10", "S13"] if missing.has_sheet else ["S13"])
        assert "S3" not in [
            finding.check_id for finding in opened.findings
        ]  # reported only once


def test_unrelated_files_in_request_folder_are_listed(approver):
    path = write_token(approver.drive)
    (approver.drive / "salaries (new).csv").write_bytes(b"name;amount\nMallory;9999.00\n")
    (approver.drive / ".hidden").write_bytes(b"x")
    (approver.drive / "user1.public.pem").write_bytes(b"x")
    (note,) = (
        finding for finding in approver.flow.open(path).findings if finding.check_id == "S14"
    )
    assert str(note.words) == "Unrelated files in the same folder: salaries (new).csv."
    assert note.mark == "note"
    (approver.drive / SALARIES).unlink()
    assert "salaries (new).csv" in against(approver.flow.open(path))["S14"]


def test_refresh_reuses_the_loaded_sheet_and_payload(approver):
    opened = open_next(approver)
    assert approver.flow.refresh(opened).attached_sheet is opened.attached_sheet


def test_journal_records_same_operation_text_for_repeated_request(approver):
    for _ in range(2):
        approver.approve(open_next(approver), DESPITE_FINDINGS)
    operations = {entry.facts["operation"] for entry in approver.journal.find("token_signed")}
    assert operations == {
        str(question(open_next(approver).attached_sheet)).replace(" (release-key)", "")
    }


ASKED = {
    "service": "key-usage",
    "hsm_key": "0x220d",
    "requester": "alice",
    "issued_at": "2026-03-14T11:59:00Z",
}
TOKEN = a_service_token(service="key-usage", requester="alice")


def test_journal_facts_exclude_unverified_metadata():
    assert asked_facts(replace(TOKEN, service="user", key_reference="0x9")) == ASKED
    unread = a_service_token(data=b"of the future")
    altered = replace(TOKEN, digest=bytes(32))
    for token in (altered, unread, a_registration_token(), a_login_token()):
        assert asked_facts(token) == {}


def test_journal_facts_list_every_value_if_the_records_in_a_token_differ():
    data = a_record(requester="alice") + a_record(requester="mallory", service_code=7)
    facts = asked_facts(a_service_token(data=data))
    assert facts["requester"] == ("alice", "mallory")
    assert facts["service"] == ("user", "code 7")


def test_journal_facts_include_a_key_request_hidden_in_a_registration_token():
    hidden = an_entry(approval_data(hsms=3, service_code=5, key_handle=0x220D))
    token = replace(a_registration_token(), entries=(hidden,))
    assert asked_facts(token)["hsm_key"] == "0x220d"


def test_window_omits_the_reference_of_a_key_whose_label_is_confirmed(approver):
    first = open_next(approver)
    assert str(first.window_question).endswith("with key 0x220d?")
    approver.approve(first, DESPITE_FINDINGS)
    assert str(open_next(approver).window_question).endswith("with key release-key?")


def test_window_keeps_the_reference_if_the_label_looks_like_one(approver):
    request = february(key=SheetKey("0x220d", "0x2210"))
    approver.approve(open_next(approver, request), DESPITE_FINDINGS)
    assert str(open_next(approver, request).window_question).endswith("0x220d (0x2210)?")
