# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's flow with a transaction, whose tokens are one decision."""

from base64 import b64encode
from itertools import count

import pytest

from approver_gui.coins.secp256k1 import ORDER, public_key_of
from approver_gui.errors import HsmRefusedError, HsmSessionLostError, RefusedError
from approver_gui.flows.ceremony.batch import Batch, BatchFile, save_transaction
from approver_gui.flows.ceremony.execution.final_check import final_check
from approver_gui.flows.ceremony.model import TokenUnusable, VoidReason
from approver_gui.flows.ceremony.operations.payload import of_bytes, read_source
from approver_gui.flows.ceremony.rejections.objections import rejected_by
from approver_gui.flows.ceremony.reply_delivery import ReturnedFile, add_returned
from approver_gui.flows.ceremony.transactions import (
    finished_transaction,
    padded_signature,
    transaction_operations,
)
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.journal import JournalEvent
from approver_gui.keys.algorithms import KeyKind, kind_of
from tests.coins import wallet
from tests.flows import cluster_harness
from tests.flows.ceremony.batch_harness import BatchHarness
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.ceremony.replies import token_rejection
from tests.flows.cluster_harness import (
    CoordinatorHarness,
    fail_before,
    fault_on_request,
    hsm_refusal,
    lost_session,
    zeroed_signature,
)

pytestmark = pytest.mark.long


class TransactionHarness(BatchHarness):
    """A logged-in coordinator with the batch of one PSBT."""

    def __init__(self, folder, inputs=3) -> None:
        self.coordinator = coordinator = CoordinatorHarness(folder)
        coordinator.make_key("coin-key", KeyKind.K256)
        coordinator.log_in()
        pem = cluster_harness.public_key_of(coordinator.cluster.state, "coin-key")
        self.path = folder / "payment.unsigned.psbt"
        self.path.write_bytes(wallet.bitcoin_payment(public_key_of(pem), inputs))
        key, source = coordinator.key("coin-key"), read_source(self.path)
        parts = transaction_operations(key, source, "bitcoin", pem)
        self.batch = Batch("", tuple(BatchFile(self.path, part) for part in parts))
        self.out = folder / "out"
        self.out.mkdir()

    def save(self):
        ceremonies, journal = self.flow.session.state.ceremonies, self.coordinator.journal
        self.batch = save_transaction(
            self.batch, ceremonies, self.out, journal=journal, signature_store=None
        )
        return sorted(path.name for path in self.out.iterdir())

    def void_reasons(self):
        stages = (ceremony.stage for ceremony in self.flow.session.state.ceremonies)
        return [stage.reason if isinstance(stage, TokenUnusable) else None for stage in stages]


@pytest.fixture
def harness(tmp_path):
    return TransactionHarness(tmp_path)


def test_execute_is_refused_until_every_token_has_its_quorum(harness):
    harness.ask()
    first, second, third = harness.summary.live
    for ceremony in (first, second):
        harness.coordinator.approve(ceremony, "user2", "user3")
    harness.coordinator.approve(third, "user2")
    assert harness.summary.ready == ()
    with pytest.raises(RefusedError, match="do not have enough approvals yet: 1"):
        execute_ceremony(harness.flow, first.id)
    assert harness.coordinator.asked_for(Sign) == 0
    harness.coordinator.approve(third, "user3")
    assert harness.execute() is None
    receipts = [f"payment.signed.psbt.{part}.receipt.json" for part in (1, 2, 3)]
    assert harness.save() == harness.save() == ["payment.signed.psbt", *receipts]


def test_execute_is_refused_if_a_token_was_never_requested(harness):
    ceremony = harness.coordinator.ready(harness.batch.items[0].operation)
    with pytest.raises(RefusedError, match="do not have enough approvals yet: 2"):
        execute_ceremony(harness.flow, ceremony.id)


def test_reason_must_cover_the_missing_sheets_of_every_token_in_the_transaction(harness):
    harness.ask()
    journal = harness.coordinator.journal
    journal.record(JournalEvent.FILES_ADDED, ceremony="earlier", sheet_signers=("user2",))
    harness.approve("user2", "user3")  # without the sheets
    first, *_others = live = harness.summary.live
    objections = final_check(harness.flow, [first], ReplyCollector()).objections
    assert len(objections) == len(live) > 1
    with pytest.raises(RefusedError, match="covers only the token"):
        execute_ceremony(harness.flow, first.id, "I asked", shown=objections[:1])
    execute_ceremony(harness.flow, first.id, "I asked", shown=objections)
    assert harness.summary.signed == 1


def test_expiry_of_the_first_token_voids_the_later_tokens(harness):
    def slowly(hsm, request):
        harness.coordinator.pass_time(100)
        return hsm.ask(request)

    harness.coordinator.faults[GenerateToken] = slowly
    harness.ask()
    harness.coordinator.pass_time(301)
    assert harness.summary.live[2].deadline.at > harness.coordinator.clock()
    harness.flow.tick()
    assert harness.void_reasons() == [VoidReason.EXPIRED] * 3


def test_no_more_tokens_are_requested_once_the_first_token_has_expired(harness):
    def too_slowly(hsm, request):
        harness.coordinator.pass_time(601)
        return hsm.ask(request)

    harness.coordinator.faults[GenerateToken] = fault_on_request(2, too_slowly)
    assert "became invalid before all of them had been requested" in str(harness.ask())
    assert (harness.summary.live, harness.coordinator.asked_for(GenerateToken)) == ((), 2)


def test_cancelled_transaction_is_requested_again_as_a_whole(harness):
    harness.ask()
    harness.approve("user2", "user3")
    harness.flow.forget(harness.summary.live[1].id)
    assert harness.void_reasons() == [VoidReason.GIVEN_UP] * 3
    harness.batch = harness.batch.again([1])
    assert harness.ask() is None
    assert (len(harness.summary.live), harness.summary.ready) == (3, ())
    harness.approve("user2", "user3")
    assert (harness.execute(), len(harness.save())) == (None, 4)


def test_first_token_is_voided_if_the_cluster_refuses_a_second(harness):
    harness.coordinator.allow_one_key_token()
    assert "The cluster refused another token" in str(harness.ask())
    assert harness.void_reasons() == [VoidReason.GIVEN_UP]


@pytest.mark.parametrize(
    ("fault", "error", "live"),
    [
        (fail_before(hsm_refusal()), HsmRefusedError, 2),
        (fail_before(lost_session()), HsmSessionLostError, 0),
        (zeroed_signature, RefusedError, 0),
    ],
)
def test_transaction_halts_and_saves_nothing_if_the_second_signature_fails(
    harness, fault, error, live
):
    harness.coordinator.faults[Sign] = fault_on_request(2, fault)
    harness.ask()
    harness.approve("user2", "user3")
    assert isinstance(harness.execute(), error)
    assert (harness.summary.signed, len(harness.summary.live), harness.save()) == (1, live, [])
    if live:  # The refusal did not use the token, so it can be sent again.
        assert (harness.execute(), len(harness.save())) == (None, 4)


def test_changed_file_is_refused_before_the_first_token(harness):
    harness.path.write_bytes(wallet.bitcoin_payment())
    assert "The file has changed" in str(harness.ask())
    assert harness.coordinator.asked_for(GenerateToken) == 0


def test_file_that_changes_after_the_request_does_not_change_the_result(harness):
    harness.ask()
    harness.path.write_bytes(b"something else")
    harness.approve("user2", "user3")
    harness.execute()
    signed = finished_transaction(
        harness.batch.items[0].operation, harness.flow.session.state.ceremonies
    )
    assert signed is not None
    assert wallet.PAYEE_SCRIPT in signed.data


def test_embedded_cluster_returns_both_low_and_high_s(tmp_path):
    harness = TransactionHarness(tmp_path, inputs=32)
    harness.ask()
    harness.approve("user2", "user3")
    harness.execute()
    signatures = (part.receipt.forms.raw for part in harness.summary.file_statuses)
    assert {int.from_bytes(raw[32:]) > ORDER // 2 for raw in signatures} == {False, True}


def test_signature_is_padded_if_its_leading_zero_byte_was_dropped(harness):
    key = harness.coordinator.key("coin-key")
    sources = (of_bytes("a.txt", wallet.ethereum_payment(nonce=nonce)) for nonce in count())
    parts = (
        transaction_operations(key, file, "eip155:1", wallet.KEY.pem)[0] for file in sources
    )
    signed = ((part, wallet.KEY.sign(part.payload.content)) for part in parts)
    part, raw = next(pair for pair in signed if pair[1][0] == 0)
    s = int.from_bytes(raw[32:])
    assert padded_signature(part, raw[1:]) == raw[:32] + min(s, ORDER - s).to_bytes(32)
    assert padded_signature(part, raw[2:]) == raw[2:]


@pytest.mark.parametrize(("label", "kind"), [("coin-key", KeyKind.K256), ("release-key", None)])
def test_secp256k1_is_recognised_by_its_public_point_if_the_curve_name_is_unknown(
    harness, label, kind
):
    key = harness.coordinator.state.cluster_state.key(harness.coordinator.key(label))
    assert kind_of("ec", {**dict(key.attributes), "curve": '"K-256"'}) is kind


@pytest.mark.parametrize(("inputs", "names"), [(3, "user3"), (2, "")])
def test_rejection_applies_to_a_transaction_that_was_saved_again(harness, inputs, names):
    harness.ask()
    last = harness.summary.live[-1]
    add_returned(harness.flow, [ReturnedFile(*token_rejection(last.token, "user3"))])
    harness.flow.forget(last.id)
    pem, key = last.public_pem, last.operation.key
    saved_again = b64encode(wallet.bitcoin_payment(public_key_of(pem), inputs))
    first, *_others = transaction_operations(key, of_bytes("b", saved_again), "bitcoin", pem)
    assert rejected_by([harness.coordinator.request(first)]) == names
