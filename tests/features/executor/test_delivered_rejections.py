# SPDX-License-Identifier: Apache-2.0
"""Tests for the executor's requests ``reject`` and ``rejections``."""

import hashlib
from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.hsm.executor_protocol import ExecutorRequest, FailureKind
from approver_gui.hsm.types import Hash, Mechanism
from approver_gui.journal import JournalEvent
from approver_gui.tokens import request_file
from tests.features.executor.served import (
    DOCUMENT,
    LABEL,
    MEMBERS,
    OTHER_PAYLOAD,
    OWNER,
    PAYLOAD,
    QUORUM,
    SHARING_FIELDS,
    ServedExecutor,
    damage_and_archive,
)
from tests.hsm.approvers import approved_sheet, key_of

pytestmark = [pytest.mark.linux_only("the executor requires Linux"), pytest.mark.long]


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


@pytest.fixture
def session(host):
    return host.connect()


def scope(proposal, *more: bytes) -> str:
    key = proposal.sheet.sheet.key
    digests = (hashlib.sha256(proposal.payload).digest(), *more)
    return " ".join((key.reference, key.fingerprint.hex(), *(it.hex() for it in digests)))


def of_sheet(proposal, name="user3", signer="") -> ExecutorRequest:
    """Return the message that delivers a user's rejection of a token."""
    files = (proposal.rejection(name, signer),)
    sheet = approved_sheet(proposal.sheet)
    return ExecutorRequest("reject", sheet=sheet, rejections=files, scope=scope(proposal))


def of_request(proposal, name="user3") -> ExecutorRequest:
    """Return the message that delivers the rejection of a request for the same operation."""
    request = request_file.new(replace(proposal.sheet.sheet, token=b""))
    named = proposal.with_sheet(token=hashlib.sha256(request.body).digest())
    return replace(of_sheet(named, name), sheet=request_file.dump(request))


def active_rejections(session, proposal) -> tuple[bytes, ...]:
    return session.ask(ExecutorRequest("rejections", scope=scope(proposal)))


both_kinds = pytest.mark.parametrize("delivery", [of_sheet, of_request])


@both_kinds
def test_rejection_is_listed_and_applies_for_another_coordinator(host, session, delivery):
    message = delivery(session.propose())
    assert session.ask(message) is True
    session.close()
    other = host.connect("dave")
    proposal = other.propose()
    assert active_rejections(other, proposal) == message.rejections
    assert other.refusal("E4", proposal.approved()) == "The operation was rejected by user3."
    other.sign(other.propose().approved("user1", "user3"))
    assert active_rejections(other, proposal) == ()


def test_rejected_token_cannot_be_used_even_if_its_user_also_approved_it(session):
    proposal = session.propose()
    session.ask(of_sheet(proposal))
    session.refusal("E4", proposal.approved("user1", "user3"))


@both_kinds
def test_repeated_delivery_is_recorded_once(host, session, delivery):
    message = delivery(session.propose())
    unscoped = replace(message, scope=None)
    assert [session.ask(message), host.connect("dave").ask(message), session.ask(unscoped)] == [
        True
    ] * 3
    assert host.event_names().count(JournalEvent.REJECTION_ADDED) == 1


@both_kinds
def test_replay_does_not_restart_a_rejection_that_has_ended(host, session, delivery):
    proposal = session.propose()
    message = delivery(proposal)
    session.ask(message)
    session.sign(session.propose().approved("user1", "user3"))
    wider = replace(message, scope=scope(proposal, bytes(32)))
    assert (session.ask(message), host.connect("dave").ask(wider)) == (False, False)
    session.sign(session.propose().approved(rejections=message.rejections))
    assert host.event_names().count(JournalEvent.REJECTION_ADDED) == 1


def test_user_can_reject_again_after_their_rejection_has_ended(session):
    session.ask(of_sheet(session.propose()))
    session.sign(session.propose().approved("user1", "user3"))
    assert session.ask(of_sheet(session.propose())) is True
    session.refusal("E4", session.propose().approved())


def test_more_than_16_rejections_are_all_listed_and_each_must_end(session):
    proposal = session.propose()
    requests = [proposal.with_sheet(reason=f"Attempt {number}") for number in range(18)]
    messages = [*map(of_request, requests[:17]), of_request(requests[17], "carol")]
    assert [session.ask(message) for message in messages] == [True] * 18
    assert active_rejections(session, proposal) == tuple(it.rejections[0] for it in messages)
    assert "by carol." in session.refusal("E4", session.propose().approved("user1", "user3"))
    assert active_rejections(session, proposal) == messages[17].rejections


# --- Invalid deliveries ---


@both_kinds
def test_rejection_of_another_request_or_token_is_refused(host, session, delivery):
    rejected, other = delivery(session.propose()), session.propose(OTHER_PAYLOAD)
    why = session.refusal("E6", replace(delivery(other), rejections=rejected.rejections))
    assert why == "The rejection is for another request or token."
    session.sign(other.approved())


@pytest.mark.parametrize(("name", "signer"), [("user3", "outsider"), ("outsider", "outsider")])
def test_rejection_with_an_unknown_key_is_refused(session, name, signer):
    proposal = session.propose()
    assert "does not verify" in session.refusal("E1", of_sheet(proposal, name, signer))
    session.sign(proposal.approved())


def test_incomplete_delivery_is_refused_and_keeps_the_session(host, session):
    proposal = session.propose()
    message, sharing = of_sheet(proposal), proposal.with_sheet(**SHARING_FIELDS)
    for reason, fields in (
        *(("no readable sheet", {"sheet": sheet}) for sheet in (None, b"{}", b"\xff")),
        ("one rejection", {"rejections": None}),
        ("one rejection", {"rejections": message.rejections * 2}),
        ("one rejection of a signature", {"sheet": approved_sheet(sharing.sheet)}),
        ("cannot be read", {"rejections": (b"{}",)}),
    ):
        assert reason in session.refusal("E1", replace(message, **fields))
    session.refusal("E1", "rejections")
    assert JournalEvent.REJECTION_ADDED not in host.event_names()
    session.sign(proposal.approved())


def test_delivery_that_cannot_be_recorded_is_not_confirmed(session):
    message = of_sheet(session.propose())
    session.journal.fails_at = (JournalEvent.REJECTION_ADDED,)
    assert session.ask(message).kind is FailureKind.LOST


def test_largest_scope_is_recorded_completely_and_a_larger_one_is_refused(host, session):
    proposal = session.propose()
    digests = [number.to_bytes(128) for number in range(199)]
    assert session.ask(replace(of_sheet(proposal), scope=scope(proposal, *digests))) is True
    assert len(host.last(JournalEvent.REJECTION_ADDED).texts("scope")) == 202
    larger = replace(of_sheet(proposal), scope=scope(proposal, *digests, b"1"))
    assert session.ask(larger).code == "E1"
    later = host.connect()
    later.refusal("E4", later.propose().approved())


# --- Scope ---


@pytest.mark.parametrize(
    "payload",
    [
        of_data("renamed.json", DOCUMENT, Mechanism.ECDSA, Hash.SHA256),
        of_data("payment.json", DOCUMENT, Mechanism.ECDSA, Hash.SHA512),
        of_data("digest", PAYLOAD.sha256, Mechanism.ECDSA, Hash.SHA256, is_digest=True),
    ],
    ids=["renamed", "other hash", "its digest"],
)
def test_rejection_applies_to_what_the_key_would_sign(session, payload):
    session.ask(of_request(session.propose()))
    session.refusal("E4", session.propose(payload).approved())
    session.sign(session.propose(payload).approved("user1", "user3"))
    session.sign(session.propose().approved())


def test_rejection_applies_to_a_further_digest_in_its_scope(session):
    proposal, digest = session.propose(), hashlib.sha384(DOCUMENT).digest()
    session.ask(replace(of_request(proposal), scope=scope(proposal, digest)))
    bare = of_data("digest", digest, Mechanism.ECDSA, Hash.SHA384, is_digest=True)
    session.refusal("E4", session.propose(bare).approved())


def test_rejection_is_not_listed_or_applied_for_another_payload_or_key(host):
    host.generate("other-key")
    session = host.connect()
    session.ask(of_request(session.propose(label=LABEL)))
    for other in (session.propose(OTHER_PAYLOAD), session.propose(label="other-key")):
        assert active_rejections(session, other) == ()
        session.sign(other.approved())


def test_scope_cannot_be_narrower_than_the_rejected_file(session):
    session.ask(replace(of_request(session.propose()), scope="0x1 00 00"))
    session.refusal("E4", session.propose().approved())


def false_claims(proposal) -> dict[str, ExecutorRequest]:
    """Return deliveries that tie the rejection of a proposal to ``OTHER_PAYLOAD``."""
    payload = replace(proposal.sheet.sheet.payload, sha256=OTHER_PAYLOAD.sha256)
    swapped = of_sheet(proposal.with_sheet(payload=payload))
    return {
        "wider scope": replace(of_sheet(proposal), scope=scope(proposal, OTHER_PAYLOAD.sha256)),
        "other sheet": replace(swapped, scope=None),
        "both": swapped,
    }


@pytest.mark.parametrize("claim", ["wider scope", "other sheet", "both"])
@pytest.mark.parametrize("order", ["hfa", "fha", "fah"])
def test_false_claim_cannot_end_an_honest_one(host, session, claim, order):
    proposal, dishonest = session.propose(), host.connect("dave")
    steps = {
        "h": lambda: session.ask(of_sheet(proposal)),
        "f": lambda: dishonest.ask(false_claims(proposal)[claim]),
        "a": lambda: dishonest.sign(
            dishonest.propose(OTHER_PAYLOAD).approved("user1", "user3")
        ),
    }
    for step in order:
        assert steps[step]()
    assert active_rejections(session, proposal) == of_sheet(proposal).rejections
    dishonest.refusal("E4", dishonest.propose().approved())
    assert damage_and_archive(host).active_count == 1
    later = host.connect()
    later.refusal("E4", later.propose().approved())
    later.sign(later.propose().approved("user1", "user3"))


def test_false_sheet_does_not_replace_the_one_from_which_a_rejection_is_recovered(
    host, session
):
    proposal = session.propose()
    session.ask(of_sheet(proposal))
    session.ask(false_claims(proposal)["other sheet"])
    damage_and_archive(host, JournalEvent.REJECTION_ADDED)
    later = host.connect()
    later.refusal("E4", later.propose().approved())


# --- Whoever can start a rejection can end it ---


@pytest.mark.parametrize("name", [OWNER, "carol", "carol2", "outsider", "user3"])
def test_user_whose_approval_does_not_count_can_end_their_rejection(host, name):
    """These are the requester, the coordinator, a user without the key, and a deleted one."""
    outsider = replace(MEMBERS[0], username="outsider", person="")
    host.pin([*MEMBERS, outsider], excludes_requester=True)
    host.delete_user("user3")
    session = host.connect("carol")
    assert session.ask(of_request(session.propose(), name)) is True
    session.refusal("E4", session.propose().approved())
    proposal = session.propose()
    session.refusal("E5", proposal.approved("user1", name))
    session.sign(proposal.approved(*QUORUM, name))
    assert host.last(JournalEvent.EXECUTION_BEGUN).texts("approvers") == QUORUM


def test_rejection_outlasts_its_users_key_and_an_approval_with_the_new_one(host, session):
    outsider = replace(MEMBERS[0], username="outsider", person="")
    host.pin([*MEMBERS, outsider])
    message = of_request(session.propose(), "outsider")
    session.ask(message)
    renewed = replace(outsider, key=key_of("admin").public)
    others = (user for user in host.roster.members if user.username != "outsider")
    host.write_roster(replace(host.roster, members=(*others, renewed)))
    assert session.ask(message) is True
    session.refusal("E4", session.propose().approved(*QUORUM, "outsider"))
    proposal = session.propose()
    sheet = approved_sheet(proposal.sheet, *QUORUM, "admin")
    session.refusal("E4", proposal.approved(sheet=sheet))
    assert session.ask(message) is True


# --- Archiving ---


@both_kinds
def test_archive_keeps_active_and_ended_rejections(host, session, delivery):
    proposal, other = session.propose(), session.propose(OTHER_PAYLOAD)
    active, ended = delivery(proposal), delivery(other, OWNER)
    assert (session.ask(active), session.ask(ended)) == (True, True)
    session.sign(session.propose(OTHER_PAYLOAD).approved(*QUORUM, OWNER))
    for _ in range(2):
        result = damage_and_archive(host)
        assert (result.active_count, result.warnings) == (1, ())
    later = host.connect()
    assert (active_rejections(later, proposal), active_rejections(later, other)) == (
        active.rejections,
        (),
    )
    assert (later.ask(active), later.ask(ended)) == (True, False)
    later.sign(later.propose(OTHER_PAYLOAD).approved())
    later.refusal("E4", later.propose().approved())
    later.sign(later.propose().approved("user1", "user3"))


@both_kinds
def test_archive_recovers_a_rejection_whose_entry_is_damaged(host, session, delivery):
    message = delivery(proposal := session.propose())
    session.ask(message)
    assert damage_and_archive(host, JournalEvent.REJECTION_ADDED).active_count == 1
    later = host.connect()
    assert active_rejections(later, proposal) == message.rejections
    later.sign(later.propose().approved("user1", "user3"))
    assert later.ask(message) is False


def test_rejection_is_not_recorded_against_a_payload_that_its_token_does_not_have(session):
    rejected = session.propose(OTHER_PAYLOAD)
    files = (rejected.rejection("user3"),)
    session.refusal("E4", rejected.approved(rejections=files))
    session.refusal("E6", session.propose().approved(rejections=files))
    session.sign(session.propose().approved())


def test_rejection_under_another_name_ends_only_with_its_signers_approval(session):
    assert session.ask(of_sheet(session.propose(), "user2", "user3")) is True
    refusal = session.refusal("E4", session.propose().approved("user1", "user2"))
    assert refusal == "The operation was rejected by user3."
    session.sign(session.propose().approved("user1", "user3"))
