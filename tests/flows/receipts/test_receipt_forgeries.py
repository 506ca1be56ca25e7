# SPDX-License-Identifier: Apache-2.0
"""Tests that a modified receipt fails verification.

It may pass only if the modified field is shown as unverified.
"""

import base64
import json
from dataclasses import replace
from datetime import timedelta
from random import Random

import pytest

from approver_gui.errors import ApproverError
from approver_gui.flows.receipts.receipt import check_receipt, claims_of
from approver_gui.flows.receipts.receipt_file import ReceiptFile, dump, parse
from approver_gui.keys.team.signers import signature_over
from approver_gui.signing.checks import Verdict, worst_verdict
from approver_gui.text import utc
from approver_gui.tokens import rejection
from approver_gui.tokens.sheet import SheetKey
from tests.builders import a_record, a_service_token, an_approval
from tests.flows.receipts.receipt_builders import (
    PERSONS,
    SIGNED_AT,
    SIGNERS,
    a_receipt,
    a_signed_sheet,
    a_user_receipt,
    private_key_of,
    receipt_roster,
)
from tests.flows.receipts.sample_receipt import marks_by_check


def a_rejection(token_digest, signer="user1"):
    body = rejection.body_of(
        rejection.Rejection(token_digest, "user1", "Wrong account", SIGNED_AT)
    )
    return rejection.dump(
        body, signature_over(private_key_of(signer), rejection.signed_bytes(body))
    )


@pytest.mark.parametrize(
    "fields", [{"requester": "user4"}, {"key": SheetKey("0x999")}, {"service": "user"}]
)
def test_token_for_another_requester_key_or_service_is_a_stop(fields):
    assert marks_by_check(check_receipt(a_receipt(**fields), receipt_roster()))["Q2"] == "stop"


def test_approvals_of_another_token_are_a_stop():
    receipt, other = a_receipt(), a_receipt(at=SIGNED_AT + timedelta(seconds=1)).token
    token = replace(receipt.token, digest=other.digest, approvals=other.approvals)
    assert (
        marks_by_check(check_receipt(replace(receipt, token=token), receipt_roster()))["Q2"]
        == "stop"
    )


@pytest.mark.parametrize("requires_sheet", [False, True])
@pytest.mark.parametrize(
    ("on_sheet", "on_token", "rules"),
    [
        (("user1", "user4"), SIGNERS, {}),
        (("user1", "user2"), PERSONS, {"excludes_requester": True}),
        (("user2", "user4"), PERSONS, {"one_vote_a_person": True}),
        (("user1", "user2"), PERSONS, {"required_persons": frozenset({"Carol"})}),
    ],
)
def test_people_who_signed_both_token_and_sheet_must_satisfy_the_policy(
    on_sheet, on_token, rules, requires_sheet
):
    receipt = a_receipt(on_sheet=on_sheet, on_token=on_token)
    checked = check_receipt(receipt, receipt_roster(requires_sheet=requires_sheet, **rules))
    assert not checked.is_approved
    assert marks_by_check(checked)["Q1"] == ("stop" if requires_sheet else "doubt")


def test_person_with_two_accounts_counts_if_one_account_signed_token_and_sheet():
    receipt = a_receipt(on_sheet=("user3", "user4"), on_token=PERSONS)
    assert (
        check_receipt(receipt, receipt_roster(one_vote_a_person=True)).verdict is Verdict.GOOD
    )


def test_quorum_stated_only_by_the_receipt_is_a_warning():
    forged = a_receipt(on_sheet=["user2"], on_token=["user2"], needed=1)
    checked = check_receipt(forged, receipt_roster(needed=None))
    assert (checked.verdict, checked.is_approved) == (Verdict.DOUBT, True)
    assert "--need" in str(checked.message())


@pytest.mark.parametrize(
    ("hsm_skew", "minutes", "is_good"),
    [(0, -3, False), (0, -1, True), (0, 11, True), (0, 13, False), (9, 0, True), (-9, 9, True)],
)
def test_receipt_is_a_warning_if_its_execution_time_is_outside_the_tokens_lifetime(
    hsm_skew, minutes, is_good
):
    receipt = a_receipt(at=SIGNED_AT + timedelta(minutes=hsm_skew))
    checked = check_receipt(
        replace(receipt, done_at=SIGNED_AT + timedelta(minutes=minutes)), receipt_roster()
    )
    assert checked.verdict is (Verdict.GOOD if is_good else Verdict.DOUBT)


def test_rejections_are_verified_and_always_cause_a_warning():
    receipt = a_receipt()
    genuine = a_rejection(receipt.token.digest)
    for data in (
        genuine,
        a_rejection(bytes(32)),
        a_rejection(receipt.token.digest, "stranger"),
        b"?",
    ):
        rejected = replace(receipt, rejections=(data,), override_reason="Agreed by phone")
        assert parse(dump(rejected)) == rejected
        checked = check_receipt(rejected, receipt_roster())
        assert checked.verdict is Verdict.DOUBT
        assert checked.rejections == ((("user1", "Wrong account"),) if data == genuine else ())


# --- Change any one field ---

CLAIMS = {"done_at", "result", "override_reason"}
UNUSED = {"keyid", "version"}  # never shown or relied on
ENCODED = {("token",), ("sheet", "payload")}  # JSON inside base64


def decoded(path, value):
    return json.loads(base64.b64decode(value)) if path in ENCODED else value


def parts(value, path=()):
    """Yield the path and value of every part of a receipt, at every depth."""
    yield path, value
    value = decoded(path, value)
    if isinstance(value, dict | list):
        for name in value if isinstance(value, dict) else range(len(value)):
            yield from parts(value[name], (*path, name))


def replaced(value, target, new_value, path=()):
    if path == target:
        return new_value
    value, name = decoded(path, value).copy(), target[len(path)]
    value[name] = replaced(value[name], target, new_value, (*path, name))
    return base64.b64encode(json.dumps(value).encode()).decode() if path in ENCODED else value


def variants(value, generator):
    yield from (None, 7, "x", ["AAAA"], {})
    if isinstance(value, str) and value:
        for _ in range(8):
            at = generator.randrange(len(value))
            yield value[:at] + generator.choice("0123456789abcdef") + value[at + 1 :]


@pytest.mark.long
@pytest.mark.parametrize("signs", [True, False])
def test_changed_receipt_field_fails_the_check_unless_it_is_shown_as_unverified(signs):
    receipt = a_receipt() if signs else a_user_receipt()
    other = a_receipt(b"pay 900000", hsm="other hsm", at=SIGNED_AT + timedelta(seconds=1))
    other = replace(
        other, rejections=(a_rejection(other.token.digest),), override_reason="Urgent"
    )
    trusted, generator, tried = receipt_roster(), Random(41), 0
    if not signs:
        admins = tuple(replace(user, role="admin") for user in trusted.members)
        trusted = replace(trusted, members=admins)
    expected = check_receipt(receipt, trusted)
    assert expected.verdict is Verdict.GOOD
    original = {"rejections": [], "override_reason": "", **json.loads(dump(receipt))}
    foreign = dict(parts(json.loads(dump(other))))
    for path, value in list(parts(original))[1:]:
        for new_value in (foreign.get(path), *variants(value, generator)):
            tried += 1
            try:
                changed = parse(json.dumps(replaced(original, path, new_value)).encode())
                checked = check_receipt(changed, trusted)
            except ApproverError:
                continue
            if new_value == value or changed == receipt or checked.verdict is not Verdict.GOOD:
                continue
            assert checked == expected, (path, new_value)
            if path[0] in CLAIMS:
                shown = [str(claim.values[0]) for claim in claims_of(changed)]
                assert (utc(changed.done_at) if path[0] == "done_at" else new_value) in shown
            elif path == ("token",):  # an unsigned label of the token file was dropped
                for name in ("approval_data", "digest"):
                    assert getattr(changed.token, name) == getattr(receipt.token, name)
            else:
                assert path[-1] in UNUSED, (path, new_value)
    assert tried > 500


@pytest.mark.parametrize(("spread_s", "verdict"), [(3, Verdict.GOOD), (61, Verdict.STOP)])
def test_receipt_check_accepts_the_quorum_service_code_and_small_clock_differences(
    spread_s, verdict
):
    issued_at = SIGNED_AT + timedelta(minutes=5)
    times = (issued_at + timedelta(seconds=spread_s), issued_at)
    records = (a_record(service_code=4, requester="user1", issued_at=time) for time in times)
    token = a_service_token(service="quorum", data=b"".join(records))
    approvals = tuple(
        an_approval(name, "admin", private_key_of(name).sign(token.digest)) for name in SIGNERS
    )
    sheet = a_signed_sheet(
        SIGNERS,
        service="quorum",
        operation="set-quorum-value",
        arguments=(("target", "user"), ("value", "2")),
        key=None,
        payload=None,
        token=token.digest,
        made_at=SIGNED_AT,
        valid_until=SIGNED_AT + timedelta(minutes=10),
    )
    receipt = ReceiptFile(sheet, replace(token, approvals=approvals), SIGNED_AT, "Set")
    admins = tuple(replace(user, role="admin") for user in receipt_roster().members)

    findings = check_receipt(receipt, replace(receipt_roster(), members=admins)).findings

    assert worst_verdict(findings) is verdict, findings
