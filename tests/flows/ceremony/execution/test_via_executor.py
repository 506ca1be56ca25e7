# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's requests to an executor, and for its handling of refusals."""

from dataclasses import replace

import pytest

from approver_gui.errors import HsmRefusedError, HsmSessionLostError
from approver_gui.flows.ceremony.execution import via_executor
from approver_gui.flows.ceremony.model import VoidReason
from approver_gui.flows.ceremony.operations.kinds import ShareKeyWith, SignPayload
from approver_gui.flows.ceremony.operations.payload import MAX_CONTENT_BYTES, of_data
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.hsm import requests
from approver_gui.hsm.answers import ExecutorUser
from approver_gui.hsm.executor_protocol import NO_OVERRIDE, ONLY_SIGNS, executor_refusal
from approver_gui.hsm.refusals import NEW_SESSION, SESSION_OVER
from approver_gui.hsm.types import Hash, Mechanism
from approver_gui.text import say
from approver_gui.tokens.operation_file import dump
from approver_gui.tokens.rejection import parse_rejection
from tests.features.executor.served import Proposal
from tests.flows.cluster_harness import (
    DOCUMENT,
    CoordinatorHarness,
    a_user_ref,
    hsm_refusal,
    unknown_outcome,
)

EXECUTOR, KEY = ExecutorUser("user1", "crypto-user"), KeyName("0x220d")


@pytest.fixture
def coordinator(tmp_path):
    return CoordinatorHarness(tmp_path)


@pytest.fixture
def ceremony(coordinator):
    """An approved ceremony of an executor's session, with one rejection."""
    coordinator.log_in()
    ready = coordinator.ready()
    rejection = parse_rejection(Proposal(b"", ready.sheet, None).rejection("user3"))
    return replace(ready, requester=EXECUTOR, verified_rejections=(rejection,))


@pytest.mark.parametrize(
    ("mechanism", "hash_function", "size", "is_offered"),
    [
        (Mechanism.ECDSA, Hash.SHA256, MAX_CONTENT_BYTES + 1, True),
        (Mechanism.ECDSA, Hash.SHA384, MAX_CONTENT_BYTES, True),
        (Mechanism.ECDSA, Hash.SHA384, MAX_CONTENT_BYTES + 1, False),
        (Mechanism.ML_DSA, Hash.SHAKE256, MAX_CONTENT_BYTES + 1, False),
    ],
)
def test_payload_over_16_mib_is_offered_only_with_sha256(
    mechanism, hash_function, size, is_offered
):
    payload = replace(of_data("image.iso", DOCUMENT, mechanism, hash_function), size=size)
    operation = SignPayload(KEY, payload)
    via_executor.require_offered(a_user_ref(), operation)
    if is_offered:
        via_executor.require_offered(EXECUTOR, operation)
        return
    with pytest.raises(HsmRefusedError, match=r"image\.iso is larger than 16 MiB") as caught:
        via_executor.require_offered(EXECUTOR, operation)
    assert (caught.value.code, str(caught.value.hint)[:14]) == ("E1", "Choose SHA-256")


def test_payload_cannot_be_omitted_for_ml_dsa_whatever_hash_is_claimed():
    assert not via_executor.can_omit_payload([("mechanism", "ml-dsa"), ("hash", "sha256")])


def test_other_operation_is_offered_only_by_direct_connection():
    operation = ShareKeyWith(KEY, "user2")
    via_executor.require_offered(a_user_ref(), operation)
    with pytest.raises(HsmRefusedError) as caught:
        via_executor.require_offered(EXECUTOR, operation)
    assert (caught.value.code, caught.value.sentence) == ("E1", f"{ONLY_SIGNS} (E1)")


def test_evidence_is_added_only_to_signing_request_for_an_executor(ceremony):
    signing, sharing = ceremony.operation, ShareKeyWith(KEY, "user2")
    rejections = (ceremony.verified_rejections[0].data,)
    evidence = requests.SignEvidence(dump(ceremony.sheet), DOCUMENT, rejections)
    plain, direct = signing.request(b"token"), replace(ceremony, requester=a_user_ref())
    assert via_executor.request_for(ceremony, signing, b"token") == replace(
        plain, evidence=evidence
    )
    assert via_executor.request_for(direct, signing, b"token") == plain
    assert via_executor.request_for(ceremony, sharing, b"token") == sharing.request(b"token")


def deliver(coordinator, ceremony, error):
    """Return the requests that deliver a ceremony's rejections, and the resulting message."""
    asked = []

    def ask(request):
        asked.append(request)
        raise error

    about = ceremony, ceremony.operation, coordinator.journal
    return asked, str(via_executor.deliver_rejections(ask, *about))


@pytest.mark.parametrize(
    ("code", "start"),
    [
        ("E4", "The executor refused the token: Why. (E4) "),
        ("E5", "The executor did not record the rejection: It does not verify with a key"),
        ("E2", "The executor did not record the rejection: Why. (E2) "),
    ],
)
def test_rejections_are_delivered_without_approvals(coordinator, ceremony, code, start):
    (request,), message = deliver(coordinator, ceremony, executor_refusal(code, say("Why.")))
    assert (request.approval, len(request.evidence.rejections)) == (ceremony.original, 1)
    assert message.startswith(start)
    assert message.endswith(str(NO_OVERRIDE))


@pytest.mark.parametrize("others", [(), ("zoe",)])
def test_refusal_is_reduced_to_its_advice_if_all_rejections_are_known(ceremony, others):
    names = (ceremony.verified_rejections[0].rejection.username, *others)
    why = say("Any other wording, from {names}").format(names=names)
    _reason, message = via_executor.token_end(executor_refusal("E4", why))

    shown = via_executor.without_known_rejections(message, ceremony)

    assert shown == (message if others else NO_OVERRIDE)


def test_unconfirmed_delivery_is_a_lost_session_and_not_a_possible_signature(
    coordinator, ceremony
):
    with pytest.raises(HsmSessionLostError, match="confirmed the rejection") as caught:
        deliver(coordinator, ceremony, unknown_outcome())
    assert (caught.value.title, caught.value.hint) == (SESSION_OVER, NEW_SESSION)


@pytest.mark.parametrize(
    ("error", "reason", "text"),
    [
        (executor_refusal("E3", say("Why.")), VoidReason.REFUSED, "Why. (E3) Request a new"),
        (executor_refusal("E4", say("Why.")), VoidReason.REJECTED, "(E4) An executor has no"),
        (hsm_refusal(), VoidReason.REFUSED, "permanently refused the token: There is no room."),
    ],
)
def test_token_end_names_the_refusal(error, reason, text):
    given, message = via_executor.token_end(error)
    assert (given, text in str(message)) == (reason, True)
