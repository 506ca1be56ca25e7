# SPDX-License-Identifier: Apache-2.0
"""Tests for the verdicts on differences between clocks.

A small difference causes a note, and a large one causes a warning or a stop.
"""

from datetime import timedelta

import pytest

from approver_gui.flows.approving.checks.record_checks import asked_facts
from approver_gui.signing.checks import check, check_without_clock
from approver_gui.signing.messages import utc
from approver_gui.tokens.sheet import PayloadFacts, check_sheet
from approver_gui.tokens.statements import meaning, read_statements
from tests.builders import ISSUED_AT, a_record, a_service_token
from tests.flows.approving.operation import a_sheet

SECOND, MINUTE = timedelta(seconds=1), timedelta(minutes=1)


def token_with_offsets(*offsets_s):
    records = (a_record(issued_at=ISSUED_AT + offset * SECOND) for offset in offsets_s)
    return a_service_token(data=b"".join(records))


def remarks(findings):
    return {finding.check_id: finding.mark for finding in findings if finding.mark != "good"}


def remarks_at(token, now):
    return remarks(check(token, now, lambda _digest, _signature: None))


@pytest.mark.parametrize("offsets_s", [(0, 0, 1), (5, 0, 3), (60, 0)])
def test_earliest_time_is_used_if_records_were_issued_seconds_apart(offsets_s):
    token = token_with_offsets(*offsets_s)

    assert remarks_at(token, ISSUED_AT) == remarks(check_without_clock(token)) == {}
    assert remarks_at(token, ISSUED_AT + 10 * MINUTE) == {"T6": "doubt"}
    assert meaning(token) == meaning(token_with_offsets(0))
    assert read_statements(token) == read_statements(token_with_offsets(0))
    assert asked_facts(token)["issued_at"] == utc(ISSUED_AT)


def test_difference_in_issue_times_is_measured_from_the_earliest_to_the_latest_record():
    assert remarks_at(token_with_offsets(0, 40, 80), ISSUED_AT) == {"T3": "stop"}


@pytest.mark.parametrize(
    ("slow_s", "mark"), [(0.5, "note"), (34, "note"), (599, "note"), (600, "doubt")]
)
def test_approver_clock_that_is_slow_by_less_than_ten_minutes_causes_only_a_note(slow_s, mark):
    assert remarks_at(a_service_token(), ISSUED_AT - slow_s * SECOND) == {"T6": mark}


@pytest.mark.parametrize(
    ("slow_min", "age_min", "expected"),
    [
        (0, -5, {}),
        (5, 4, {}),
        (5, 9, {"S4": "note"}),
        (5, 10, {"S4": "doubt"}),
        (30, 1, {"S2": "doubt", "S4": "doubt"}),
    ],
)
def test_sheet_expires_with_its_token_if_coordinator_clock_is_slow(slow_min, age_min, expected):
    token = a_service_token(service="key-usage", key_reference="0x220d", requester="user9")
    made_at = ISSUED_AT - slow_min * MINUTE
    sheet = a_sheet(token, made_at=made_at, valid_until=made_at + 10 * MINUTE)

    findings = check_sheet(sheet, token, ISSUED_AT + age_min * MINUTE, PayloadFacts.SAME)

    assert remarks(findings) == expected


def test_service_code_4_is_a_quorum_change():
    token = a_service_token(service="quorum", data=a_record(service_code=4))

    assert remarks_at(token, ISSUED_AT) == {}
    assert str(meaning(token).question) == "Allow one change to a quorum value?"
