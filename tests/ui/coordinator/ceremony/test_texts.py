# SPDX-License-Identifier: Apache-2.0
"""Tests that each stage of a ceremony has its own status text."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import BadSignatureError, HsmOutcomeUnknownError, RefusedError
from approver_gui.flows.ceremony.model import (
    Collecting,
    DirectOperation,
    Executed,
    OutcomeUnknown,
    ReadyToExecute,
    Receipt,
    SignatureUnverified,
    TokenUnusable,
    VoidReason,
    require_done,
    status_of,
)
from approver_gui.flows.ceremony.operations.admin import DeleteUserOperation
from approver_gui.flows.ceremony.operations.kinds import KeyName, SignPayload
from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.hsm.types import MAX_PAYLOAD_BYTES, Hash, Mechanism, Role
from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.ui.controls.blocks import format_countdown
from approver_gui.ui.coordinator.ceremony.outcome_view import outcome_detail
from approver_gui.ui.coordinator.ceremony.texts import (
    facts,
    headline,
    status_text,
)
from tests.builders import NOW
from tests.flows.ceremony.digests import of_digest
from tests.flows.cluster_harness import CoordinatorHarness, a_user_ref, ecdsa

KEY, WHY = KeyName("0x000000000000220d", "release-key"), say("So it was.")
SIGNING = SignPayload(KEY, ecdsa())
LIVE = "Nothing has been executed yet. The token has not expired."
NOTHING = "Nothing was executed. So it was."
NOBODY = f"The outcome is unknown, and the operation will not be retried. Cause: {WHY}"
AGAIN = (RefusedError, "Start a new ceremony. All approvals must be given again.")


@pytest.fixture(scope="module")
def ceremony(tmp_path_factory):
    """Provide a live ceremony for signing a document."""
    coordinator = CoordinatorHarness(tmp_path_factory.mktemp("desk"))
    coordinator.log_in()
    return coordinator.request()


@pytest.mark.parametrize(
    ("stage", "verdict", "short", "message", "largest", "error"),
    [
        (Collecting(), None, "collecting", LIVE, "2 more approvals needed to {act}", AGAIN),
        (ReadyToExecute(), None, "ready", LIVE, "Enough approvals: ready to {act}", AGAIN),
        (Executed(Receipt(NOW, WHY)), Verdict.GOOD, "done", str(WHY), "Done: {act}", None),
        (
            *(SignatureUnverified(b"", WHY), Verdict.STOP, "signature does not verify"),
            *(str(WHY), "The signature does not verify. Do not use it."),
            (BadSignatureError, "Do not use this key."),
        ),
        (
            *(OutcomeUnknown(WHY, (say("Look."),)), Verdict.STOP, "outcome unknown", NOBODY),
            *("Outcome unknown: {act}", (HsmOutcomeUnknownError, "Look.")),
        ),
        (
            *(TokenUnusable(VoidReason.EXPIRED, WHY), Verdict.DOUBT, "expired", NOTHING),
            *("Token expired. Nothing was executed.", AGAIN),
        ),
        (
            *(TokenUnusable(VoidReason.DELETED, WHY), Verdict.DOUBT, "token deleted", NOTHING),
            *("The token was deleted. Nothing was executed.", AGAIN),
        ),
    ],
)
def test_each_stage_has_its_own_verdict_and_status_text(
    ceremony, stage, verdict, short, message, largest, error
):
    status = status_of(stage)
    assert (status.verdict, str(status.short), str(status.message)) == (verdict, short, message)
    staged, now = replace(ceremony, stage=stage), ceremony.requested_at + timedelta(seconds=30)
    assert str(headline(staged)) == largest.format(act="sign payment-0042.json")
    left = {"collecting": "0 of 2 approved, 9:30 left", "ready": "ready, 9:30 left"}
    assert str(status_text(staged, now)) == left.get(short, short)
    if not staged.is_live:  # a direct operation is described like a ceremony
        run = DirectOperation("an id", SIGNING, a_user_ref(), NOW, stage)
        assert (headline(run), status_text(run, NOW)) == (headline(staged), status.short)
    if error is None:
        assert require_done(stage) == WHY
        return
    with pytest.raises(error[0]) as caught:
        require_done(stage)
    assert (type(caught.value), str(caught.value.hint)) == error


def test_result_with_a_warning_is_not_called_done(ceremony):
    stage = Executed(Receipt(NOW, WHY, has_warning=True))
    assert str(headline(replace(ceremony, stage=stage))).startswith("Check the result: ")
    assert status_of(stage).verdict is Verdict.DOUBT


def test_signing_facts_list_key_mechanism_size_and_digest():
    large = of_data("a", bytes(MAX_PAYLOAD_BYTES + 1), Mechanism.RSA_PKCS, Hash.SHA512)
    digest = of_digest("a", bytes.fromhex("ab" * 48), Mechanism.RSA_PKCS_PSS, Hash.SHA384)
    for payload, mechanism, size, begins in (
        (SIGNING.payload, "ECDSA, SHA-256", "12 bytes", "2c8d f331"),
        (large, "RSA PKCS#1 v1.5, SHA-512", "65,537 bytes, sent as a digest", ""),
        (digest, "RSA PSS, SHA-384", "pre-computed hash", "abab abab"),
    ):
        *lines, last = map(str, facts(SignPayload(KEY, payload)))
        assert lines == ["with key release-key (0x220d)", mechanism, size]
        assert last.startswith(begins)
    delete = DeleteUserOperation("user9", Role.ADMIN)
    assert facts(delete) == (delete.sentence(),)


@pytest.mark.parametrize("has_warning", [False, True])
def test_admin_result_adds_to_its_headline_only_if_it_has_a_warning(has_warning):
    stage = Executed(Receipt(NOW, WHY, has_warning=has_warning))
    delete = DeleteUserOperation("user9", Role.ADMIN)
    execution = DirectOperation("an id", delete, a_user_ref(), NOW, stage)
    assert outcome_detail(execution) == (str(WHY) if has_warning else "")


@pytest.mark.parametrize(
    ("seconds", "shown"), [(0, "0:00"), (59.9, "0:59"), (600, "10:00"), (7_325, "2:02:05")]
)
def test_format_countdown_formats_the_remaining_time(seconds, shown):
    assert format_countdown(timedelta(seconds=seconds)) == shown
