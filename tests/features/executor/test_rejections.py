# SPDX-License-Identifier: Apache-2.0
"""Tests for the executor's check E4 and its record of rejections."""

from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.flows.ceremony.rejections.store import RejectionStore
from approver_gui.hsm.executor_protocol import FailureKind
from approver_gui.hsm.types import Hash, Mechanism
from approver_gui.journal import JournalEvent
from approver_gui.tokens.content import json_digest
from approver_gui.tokens.rejection import parse_rejection
from approver_gui.tokens.sheet import SheetCluster
from tests.features.executor.served import (
    CLUSTER,
    OTHER_PAYLOAD,
    PAYLOAD,
    QUORUM,
    ServedExecutor,
    deliver_rejections,
)
from tests.hsm.approvers import approved, approved_sheet, key_of

pytestmark = [pytest.mark.linux_only("the executor requires Linux"), pytest.mark.long]


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


@pytest.fixture
def session(host):
    return host.connect()


def test_rejection_discards_approved_token_and_is_recorded(host, session):
    proposal = session.propose()
    request = proposal.approved(rejections=(proposal.rejection("user3"),) * 2)

    assert session.refusal("E4", request) == "The operation was rejected by user3."

    added, void, refusal = host.entries()[-3:]
    assert (added.event, added.text("username")) == (JournalEvent.REJECTION_ADDED, "user3")
    assert host.event_names().count(JournalEvent.REJECTION_ADDED) == 1
    assert (void.event, void.text("reason")) == (JournalEvent.TOKEN_VOID, "rejected")
    assert {e.text("token") for e in (added, void, refusal)} == {
        proposal.sheet.sheet.token.hex()
    }
    session.refusal("E3", proposal.approved())
    (stored,) = RejectionStore(host.journal).rejected_files(
        [parse_rejection(request.rejections[0])]
    )
    assert (stored.statement.body, stored.is_intact) == (proposal.sheet.body, True)
    assert stored.token.digest == proposal.sheet.sheet.token


def test_rejection_that_version_0_3_0_recorded_still_applies_and_can_end(host, session):
    proposal = session.propose()
    key = proposal.sheet.sheet.key
    content = [
        *(["", ""], [key.reference, "", key.fingerprint.hex()], ["sign", "key-usage"]),
        ["mechanism=ecdsa", "hash=sha256", "sent_as=data", "salt_bytes="],
        *(["", ""], [PAYLOAD.sha256.hex(), str(PAYLOAD.size)]),
    ]
    facts = {"rejection": "ab" * 32, "username": "user3", "token": "cd" * 32}
    host.journal.record(JournalEvent.REJECTION_ADDED, content=json_digest(content), **facts)
    session.refusal("E4", proposal.approved())
    session.sign(session.propose().approved("user1", "user3"))


def test_rejection_applies_to_new_token_which_is_discarded(session):
    deliver_rejections(session, "user3")
    proposal = session.propose()
    assert "rejected by user3." in session.refusal("E4", proposal.approved())
    session.refusal("E3", proposal.approved("user1", "user3"))


def test_rejection_applies_to_new_connection(host, session):
    deliver_rejections(session, "user3")
    session.close()
    later = host.connect()
    later.refusal("E4", later.propose().approved())


def test_rejection_applies_to_open_session_of_coordinator_with_other_names(host, session):
    other = host.connect("dave")
    proposal = other.propose()
    other.sign(other.propose().approved())
    deliver_rejections(session, "user3")
    renamed = proposal.with_sheet(
        cluster=SheetCluster("executor@host", "cluster-here-0123456789ab", CLUSTER.hsms[:1]),
        payload=replace(proposal.sheet.sheet.payload, name="other.json"),
        requester="OWNER",
        requester_role="operator",
        reason="Another reason",
    )
    other.refusal("E4", renamed.approved())


def test_rejection_applies_after_key_is_renamed(host, session):
    deliver_rejections(session, "user3")
    proposal = session.propose()
    host.change_key(label="renamed")
    key = replace(proposal.sheet.sheet.key, label="renamed")
    session.refusal("E4", proposal.with_sheet(key=key).approved())


def test_rejection_applies_to_the_same_file_with_another_hash_function(session):
    deliver_rejections(session, "user3")
    other = of_data("payment.json", PAYLOAD.given_bytes, Mechanism.ECDSA, Hash.SHA384)
    session.refusal("E4", session.propose(other).approved())
    session.sign(session.propose(other).approved("user1", "user3"))
    session.sign(session.propose().approved())


def test_rejection_does_not_affect_other_payload_or_key(host):
    host.generate("other-key")
    session = host.connect()
    deliver_rejections(session, "user3")
    session.sign(session.propose(OTHER_PAYLOAD).approved())
    session.sign(session.propose(label="other-key").approved())


def test_rejection_ends_when_its_user_approves_later_token_with_its_sheet(host, session):
    deliver_rejections(session, "user3")
    session.sign(session.propose().approved("user1", "user3"))
    later = host.connect()
    later.sign(later.propose().approved())


def test_each_rejection_must_end(session):
    deliver_rejections(session, "user3", "carol")
    assert "by user3, carol." in session.refusal("E4", session.propose().approved())
    assert "by carol." in session.refusal("E4", session.propose().approved("user1", "user3"))
    session.sign(session.propose().approved("user1", "carol"))


def test_rejection_does_not_end_with_approval_of_earlier_token(session):
    earlier = session.propose().approved("user1", "user3")
    deliver_rejections(session, "user3")
    session.refusal("E4", earlier)
    session.refusal("E4", session.propose().approved())


def test_rejection_ends_with_a_signature_over_the_sheet_but_not_only_the_token(session):
    deliver_rejections(session, "user3")
    first, second = session.propose(), session.propose()
    session.refusal("E4", first.approved(token=approved(first.token, *QUORUM, "user3")))
    session.sign(second.approved(sheet=approved_sheet(second.sheet, *QUORUM, "user3")))


def test_rejection_does_not_end_with_approval_of_another_payload(session):
    deliver_rejections(session, "user3")
    session.sign(session.propose(OTHER_PAYLOAD).approved("user1", "user3"))
    session.refusal("E4", session.propose().approved())


def test_rejection_does_not_end_with_approval_by_another_user_of_the_person(session):
    deliver_rejections(session, "carol")
    session.refusal("E4", session.propose().approved("user1", "carol2"))


def test_rejection_ends_when_its_user_leaves_the_pinned_roster(host, session):
    deliver_rejections(session, "user3")
    others = tuple(user for user in host.roster.members if user.username != "user3")
    host.write_roster(replace(host.roster, members=others))
    session.sign(session.propose().approved())


def test_rejection_does_not_end_with_approval_by_a_new_holder_of_the_user_name(host, session):
    deliver_rejections(session, "user3")
    host.write_roster(host.roster.with_key("crypto-user/user3", key_of("outsider").public))
    proposal = session.propose()
    sheet = approved_sheet(proposal.sheet, *QUORUM, "outsider")
    assert "rejected by user3" in session.refusal("E4", proposal.approved(sheet=sheet))


def test_rejection_applies_although_its_user_was_deleted_from_the_cluster(host, session):
    host.delete_user("user3")
    deliver_rejections(session, "user3")
    session.refusal("E4", session.propose().approved())


def test_rejection_applies_however_its_user_name_is_capitalised(session):
    proposal = session.propose()
    rejections = (proposal.rejection("User3", signer="user3"),)
    session.refusal("E4", proposal.approved(rejections=rejections))
    session.refusal("E4", session.propose().approved())


@pytest.mark.parametrize(("name", "signer"), [("user3", "outsider"), ("outsider", "outsider")])
def test_forged_rejection_has_no_effect(host, session, name, signer):
    proposal = session.propose()
    session.sign(proposal.approved(rejections=(proposal.rejection(name, signer),)))
    session.sign(session.propose().approved())
    assert JournalEvent.REJECTION_ADDED not in host.event_names()


def test_forged_rejections_do_not_hide_a_real_one(session):
    proposal = session.propose()
    rejections = (*[proposal.rejection("carol", "outsider")] * 15, proposal.rejection("user3"))
    assert session.refusal("E4", proposal.approved(rejections=rejections)).endswith("by user3.")


def test_unreadable_rejection_is_refused_and_token_stays_usable(session):
    proposal = session.propose()
    why = session.refusal("E1", proposal.approved(rejections=(b"{}",)))
    assert why.startswith("A rejection cannot be read. Cannot read")
    session.sign(proposal.approved())


@pytest.mark.parametrize("has_sheet", [False, True])
def test_rejection_without_its_tokens_sheet_discards_only_that_token(session, has_sheet):
    other, proposal = session.propose(OTHER_PAYLOAD), session.propose()
    sheet = other.approved().sheet if has_sheet else None
    rejections = (proposal.rejection("user3"),)
    session.refusal("E4", proposal.approved(sheet=sheet, rejections=rejections))
    session.refusal("E3", proposal.approved())
    session.sign(other.approved())


def test_rejection_of_expired_token_is_recorded(host, session):
    proposal = session.propose()
    host.cluster.pass_time(3600)
    session.refusal("E4", proposal.approved(rejections=(proposal.rejection("user3"),)))
    session.refusal("E4", session.propose().approved())


def test_rejection_that_cannot_be_recorded_ends_the_session(session):
    proposal = session.propose()
    session.journal.fails_at = (JournalEvent.REJECTION_ADDED,)
    failure = session.ask(proposal.approved(rejections=(proposal.rejection("user3"),)))
    assert failure.kind is FailureKind.LOST
    assert session.has_ended()
