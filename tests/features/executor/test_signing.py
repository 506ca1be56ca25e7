# SPDX-License-Identifier: Apache-2.0
"""Tests for the executor's checks E2, E3, E5 and E6, and for its journal and receipts."""

import hashlib
import json
from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.features.executor.folder import ExecutorConfig
from approver_gui.features.executor.readiness import key_fault
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.flows.receipts import receipt_file
from approver_gui.hsm import requests
from approver_gui.hsm.answers import Signature
from approver_gui.hsm.executor_protocol import FailureKind
from approver_gui.hsm.types import Service
from approver_gui.journal import JournalEvent
from approver_gui.tokens import codec
from approver_gui.tokens.sheet import SheetCluster, SheetPayload
from approver_gui.tokens.voters import Policy
from tests.features.executor.served import (
    CLUSTER,
    DOCUMENT,
    LABEL,
    MEMBERS,
    OTHER_PAYLOAD,
    OWNER,
    QUORUM,
    SHARING_FIELDS,
    USERS,
    ServedExecutor,
)
from tests.flows.cluster_harness import (
    a_key,
    alter_response,
    fail_after,
    fail_before,
    hsm_refusal,
    lost_session,
    unknown_outcome,
)
from tests.hsm.approvers import approved, approved_sheet, key_of

pytestmark = pytest.mark.linux_only("the executor requires Linux")


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


@pytest.fixture
def session(host):
    return host.connect()


def forwarded(host) -> list[str]:
    """Return the users whose approvals were sent with the last signing request."""
    token = json.loads(host.sent(requests.Sign)[-1].approval)
    return [entry["username"] for entry in token["signatures"]]


def test_signature_is_recorded_with_its_token_approvers_payload_and_receipt(host, session):
    proposal = session.propose()
    signature = session.sign(proposal.approved())

    asked, *entries = host.entries()[-5:]
    assert [entry.event for entry in (asked, *entries)] == [
        *(JournalEvent.TOKEN_ASKED, JournalEvent.TOKEN_ISSUED),
        *(JournalEvent.FILES_ADDED, JournalEvent.EXECUTION_BEGUN, JournalEvent.EXECUTION_DONE),
    ]
    digest, key = proposal.sheet.sheet.token.hex(), host.key().facts()
    common = {"coordinator": "carol", "ceremony": asked.seal[:12], "token": digest, **key}
    assert {name: asked.text(name) for name in key} == key
    for entry in entries:
        assert {name: entry.text(name) for name in common} == common
    begun, done = entries[-2:]
    assert begun.texts("approvers") == QUORUM
    payload = ("payment.json", hashlib.sha256(DOCUMENT).hexdigest())
    assert {(e.text("file"), e.text("sha256")) for e in (begun, done)} == {payload}
    assert done.text("made_sha256") == hashlib.sha256(signature).hexdigest()
    assert [path.name for path in host.receipts()] == [done.text("receipt")]
    assert done.text("receipt") == f"{digest[:16]}.receipt.json"
    stored_receipt = receipt_file.parse(host.receipts()[0].read_bytes())
    assert (stored_receipt.done_at, stored_receipt.signature) == (host.clock(), signature)
    assert f"payment.json was signed with key {LABEL}" in stored_receipt.result
    token = index_of(host.journal).record_of(digest).token(asked.seal[:12])
    assert token is not None
    assert token.is_executed


# --- E2 ---


def share_with_unlocked_user(host):
    host.change_key(shared_with=(*USERS[1:], "outsider"))


def make_extractable(host):
    attributes = dict(host.cluster.state.keys[host.key().number].attributes)
    host.change_key(attributes=tuple((attributes | {"extractable": "true"}).items()))


def remove_key_quorum(host):
    host.change_key(use_quorum=0, manage_quorum=0)


def remove_admin_quorum(host):
    values = {**host.cluster.state.quorum_values, Service.USER: 1}
    host.cluster.state = replace(host.cluster.state, quorum_values=values)


def give_key_away(host):
    host.change_key(owner="outsider")


UNPROTECTED = [
    (share_with_unlocked_user, "are not locked, so they can request tokens: outsider."),
    (make_extractable, f"may allow key {LABEL} "),
    (remove_key_quorum, f"No approvals are needed to use key {LABEL} "),
    (remove_admin_quorum, "the user service has no quorum"),
    (give_key_away, "has no access to key "),
]


@pytest.mark.long
@pytest.mark.parametrize(("change", "reason"), UNPROTECTED)
def test_e2_refuses_token_and_signature_while_key_is_unprotected(host, session, change, reason):
    proposal, protected = session.propose(), host.cluster.state
    change(host)
    assert reason in session.refusal("E2", "token", host.key())
    assert host.entries()[-1].text("token") == ""
    assert reason in session.refusal("E2", proposal.approved())
    assert host.entries()[-1].text("token") == proposal.sheet.sheet.token.hex()
    host.cluster.state = protected
    session.sign(proposal.approved())


def test_e2_accepts_new_user_who_was_locked_during_the_session(host, session):
    proposal = session.propose()
    share_with_unlocked_user(host)
    host.folder.save_config(ExecutorConfig("local:", OWNER, frozenset({*USERS, "outsider"})))
    session.sign(proposal.approved())


def test_e2_treats_nobody_as_locked_if_configuration_was_removed(host, session):
    proposal = session.propose()
    (host.folder.path / "executor.json").unlink()
    assert "not locked" in session.refusal("E2", proposal.approved())


def test_e2_refuses_token_for_public_or_missing_key(host, session):
    assert "No approvals" in session.refusal("E2", "token", host.key(key_class="public-key"))
    assert "no access to key 0x1." in session.refusal("E2", "token", KeyName("0x01"))


@pytest.mark.parametrize(
    ("changed", "reason"),
    [
        ({}, "None"),
        ({"is_extractable": None}, "to be exported"),
        ({"use_quorum": 1}, "No approvals"),
        ({"key_class": "secret-key"}, "No approvals"),
        ({"inconsistent_fields": ("label",)}, "different attributes for key release-key"),
        ({"owners": ("User4",)}, "of key release-key (0x220d) are not locked"),
    ],
)
def test_key_fault_accepts_only_key_that_is_known_to_be_protected(changed, reason):
    key = a_key(**{"is_extractable": False, **changed})
    assert reason in str(key_fault(key, frozenset({"user1", "user2", "user3"})))


def test_e2_refuses_rolled_back_roster_until_it_is_restored(host, session):
    path = host.folder.roster_file.path
    older = path.read_bytes()
    host.change_policy(one_vote_a_person=True)
    newer, proposal = path.read_bytes(), session.propose()
    path.write_bytes(older)
    assert "(P7)" in session.refusal("E2", proposal.approved())
    assert "(P7)" in host.connect().refusal("E2", "token", host.key())
    path.write_bytes(newer)
    session.sign(proposal.approved())


def test_e2_refuses_unnumbered_policy_only_after_a_numbered_one(host, session):
    numbered = host.roster
    host.write_roster(replace(numbered, steps=()))
    session.sign(session.propose().approved())
    host.write_roster(numbered)
    proposal = session.propose()
    host.write_roster(replace(numbered, steps=()))
    assert "(P7)" in session.refusal("E2", proposal.approved())


def test_e2_refuses_missing_roster(host, session):
    host.folder.roster_file.path.unlink()
    assert session.refusal("E2", "token", host.key()) == "The executor's roster is missing."


def test_e2_accepts_policy_from_before_all_hsms_were_replaced(host):
    host.faults[requests.DescribeHsms] = alter_response(
        lambda hsms: (replace(hsms[0], serial_number="HSM-9"),)
    )
    session = host.connect()
    proposal = session.propose().with_sheet(cluster=replace(CLUSTER, hsms=("HSM-9",)))
    session.sign(proposal.approved())


# --- E3 ---


def test_e3_refuses_replay_in_same_and_new_session(host, session):
    request = session.propose().approved()
    session.sign(request)
    assert "is used" in session.refusal("E3", request)
    host.connect().refusal("E3", request)
    assert len(host.receipts()) == 1


def test_e3_refuses_token_of_another_session_which_can_still_use_it(host, session):
    request, other = session.propose().approved(), host.connect("dave")
    other.propose()
    other.refusal("E3", request)
    assert host.entries()[-1].text("coordinator") == "dave"
    session.sign(request)


@pytest.mark.parametrize("token", [b"", b"{}", b"\xff" * 100])
def test_e3_refuses_unreadable_token(session, token):
    proposal = session.propose()
    session.refusal("E3", proposal.approved(token=token))
    session.sign(proposal.approved())


def test_e3_refuses_registration_token_from_cluster_or_coordinator(host, session):
    proposal, hsm = session.propose(), host.cluster.session().log_in("outsider")
    registration = hsm.ask(requests.GenerateToken(Service.REGISTRATION))
    session.refusal("E3", proposal.approved(token=registration))
    host.faults[requests.GenerateToken] = alter_response(lambda _token: registration)
    failure = session.ask("token", host.key())
    assert (failure.code, "requested service" in failure.text) == ("E3", True)


def test_tokens_of_one_session_can_be_used_in_any_order(host, session):
    first, second = session.propose(), session.propose(OTHER_PAYLOAD)
    session.sign(second.approved())
    session.sign(first.approved())
    assert len(host.receipts()) == 2


# --- E5 ---


@pytest.mark.parametrize(
    ("on_token", "on_sheet", "counted", "cause"),
    [
        ((), (), 0, "not signed"),
        (["user1"], ["user1"], 1, ""),
        (["user1", "user1"], ["user1"], 1, ""),
        (QUORUM, (), 0, "not signed"),
        ((), QUORUM, 0, "contains no approval"),
        (QUORUM, ["user1"], 1, "user2 approved the token, but their signed sheet is missing"),
        (["user1"], QUORUM, 1, ""),
        (QUORUM, ["user3", "carol"], 0, "signed sheet is missing"),
        (["user1", "outsider"], ["user1", "outsider"], 1, ""),
    ],
)
def test_e5_refuses_unless_quorum_covers_token_and_sheet(
    session, on_token, on_sheet, counted, cause
):
    proposal = session.propose()
    token, sheet = (
        approved(proposal.token, *on_token),
        approved_sheet(proposal.sheet, *on_sheet),
    )
    why = session.refusal("E5", proposal.approved(token=token, sheet=sheet))
    assert f"the sheet: {counted}. Needed: 2." in why
    assert cause in why
    assert "counts." not in why
    session.sign(proposal.approved())


@pytest.mark.parametrize("sheet", [None, b"", b"{}"])
def test_e5_refuses_missing_or_unreadable_sheet(session, sheet):
    proposal = session.propose()
    assert (
        session.refusal("E5", proposal.approved(sheet=sheet)) == "There is no readable sheet."
    )
    session.sign(proposal.approved())


def test_e5_requires_sheet_even_if_pinned_policy_does_not(host, session):
    host.write_roster(replace(host.roster, policy=Policy(), steps=()))
    proposal = session.propose()
    session.refusal("E5", proposal.approved(sheet=approved_sheet(proposal.sheet)))
    session.sign(proposal.approved())


def test_e5_refuses_signatures_that_were_moved_to_another_sheet(session):
    honest = session.propose()
    swapped = SheetPayload("payment.json", OTHER_PAYLOAD.size, OTHER_PAYLOAD.sha256)
    envelope = json.loads(approved_sheet(honest.with_sheet(payload=swapped).sheet))
    envelope["signatures"] = json.loads(honest.approved().sheet)["signatures"]
    sheet = json.dumps(envelope).encode()
    session.refusal("E5", honest.approved(sheet=sheet, payload=OTHER_PAYLOAD.content))


@pytest.mark.long
@pytest.mark.parametrize("source", ["key", "policy", "sheet"])
def test_e5_needs_the_highest_number_of_key_policy_and_sheet(host, session, source):
    host.change_key(use_quorum=3 if source == "key" else 2)
    host.pin(needed=3 if source == "policy" else None)
    proposal = session.propose().with_sheet(needed=3 if source == "sheet" else 0)
    assert session.refusal("E5", proposal.approved()).endswith("2. Needed: 3.")
    session.sign(proposal.approved(*QUORUM, "user3"))


def test_e5_refuses_until_required_person_approves(host, session):
    host.pin(required_persons=frozenset({"Person user3"}))
    proposal = session.propose()
    assert "Person user3 is still missing" in session.refusal("E5", proposal.approved())
    session.sign(proposal.approved("user1", "user3"))


def test_e5_counts_person_once_if_policy_requires_it(host, session):
    host.pin(one_vote_a_person=True)
    proposal = session.propose()
    assert "same person" in session.refusal("E5", proposal.approved("carol", "carol2"))
    host.change_policy()
    session.sign(proposal.approved("carol", "carol2"))


def test_e5_does_not_count_pinned_user_without_access_to_the_key(host, session):
    host.pin([*MEMBERS, replace(MEMBERS[0], username="outsider", person="")])
    why = session.refusal("E5", session.propose().approved("user1", "outsider"))
    assert "the key is not shared with them" in why


@pytest.mark.long
@pytest.mark.parametrize("coordinator", ["carol", "Carol", "carol2"])
@pytest.mark.parametrize("approver", ["carol", "carol2"])
def test_e5_excludes_coordinator_under_any_of_their_names(host, coordinator, approver):
    host.pin(excludes_requester=True)
    session = host.connect(coordinator)
    proposal = session.propose()
    why = session.refusal("E5", proposal.approved("user1", approver))
    assert f"does not allow the coordinator {coordinator.lower()} to approve" in why
    assert "coordinator" not in session.refusal("E5", proposal.approved("user1"))
    session.sign(proposal.approved(*QUORUM, approver))
    assert forwarded(host) == list(QUORUM)


def test_e5_excludes_person_whose_coordinator_user_was_deleted(host, session):
    host.pin(excludes_requester=True)
    host.delete_user("carol")
    session.refusal("E5", session.propose().approved("user1", "carol2"))


def test_e5_excludes_only_the_name_if_roster_names_no_persons(host, session):
    host.pin([replace(user, person="") for user in MEMBERS], excludes_requester=True)
    proposal = session.propose()
    session.refusal("E5", proposal.approved("user1", "carol"))
    session.sign(proposal.approved("user1", "carol2"))


def test_e5_excludes_owner_but_no_approver_if_coordinator_is_not_in_roster(host):
    host.pin(excludes_requester=True)
    session = host.connect("dave")
    proposal = session.propose()
    assert "requested this token" in session.refusal("E5", proposal.approved("user1", OWNER))
    session.sign(proposal.approved("user1", "carol"))


def test_only_counted_approvals_reach_the_cluster(host, session):
    proposal = session.propose()
    token = approved(proposal.token, *QUORUM, "user3", "carol")
    session.sign(proposal.approved(*QUORUM, "user3", token=token))
    assert forwarded(host) == [*QUORUM, "user3"]


def test_false_keys_in_pinned_roster_cannot_sign(host, session):
    false = dict(zip(QUORUM, ("outsider", "admin"), strict=True))
    host.pin(
        [replace(u, key=key_of(false.get(u.username, u.username)).public) for u in MEMBERS]
    )
    proposal = session.propose()
    forged = proposal.approved(*false.values())
    assert "does not count" in session.refusal("E5", proposal.approved(sheet=forged.sheet))

    token = codec.parse(forged.token)
    renamed = [replace(a, username=n) for a, n in zip(token.approvals, QUORUM, strict=True)]
    real = codec.parse(proposal.approved().token).approvals
    both = codec.dump(replace(token, approvals=(*real, *renamed)))
    failure = session.ask(replace(forged, token=both))

    assert failure.kind is FailureKind.REFUSED
    assert len(host.sent(requests.Sign)) == 1
    assert host.receipts() == []


# --- E6 ---


def with_key(**fields):
    return lambda proposal: proposal.with_sheet(key=replace(proposal.sheet.sheet.key, **fields))


def with_arguments(**values):
    return lambda proposal: proposal.with_sheet(
        arguments=tuple((dict(proposal.sheet.sheet.arguments) | values).items())
    )


def with_sheet(**fields):
    return lambda proposal: proposal.with_sheet(**fields)


def with_cluster(**fields):
    return with_sheet(cluster=replace(CLUSTER, **fields))


LOCAL_ID = "cluster-here-0123456789ab"
WRONG_SIZE = SheetPayload("payment.json", 1, hashlib.sha256(DOCUMENT).digest())
MISMATCHES = {
    "token": (with_sheet(token=bytes(32)), "another token"),
    "requester": (with_sheet(requester="user1"), "another token"),
    "reference": (with_key(reference="0x1"), "another key"),
    "label": (with_key(label="test-key"), "another key"),
    "fingerprint": (with_key(fingerprint=bytes(32)), "another key"),
    "no fingerprint": (with_key(fingerprint=None), "another key"),
    "no key": (with_sheet(key=None), "another key"),
    "cluster": (with_sheet(cluster=replace(CLUSTER, hsms=("HSM-9",))), "another cluster"),
    "no HSMs": (with_sheet(cluster=replace(CLUSTER, hsms=())), "another cluster"),
    "cluster ID": (with_cluster(ident="cluster-xyz567"), "another cluster"),
    "false local ID": (with_cluster(ident="cluster-here-test"), "another cluster"),
    "cluster name": (
        with_cluster(name="Test"),
        "Test, but the executor's roster has Production",
    ),
    "name as an HSM": (with_cluster(name="Test", hsms=("Test", *CLUSTER.hsms)), "cluster Test"),
    "operation": (with_sheet(**SHARING_FIELDS), "does not describe a signature"),
    "service": (with_sheet(service="key-management"), "not possible"),
    "size": (with_sheet(payload=WRONG_SIZE), "not possible"),
    "mechanism": (with_arguments(mechanism="none"), "unknown mechanism"),
    "salt": (with_arguments(mechanism="rsa-pkcs-pss", salt_bytes="9" * 30), "salt"),
    "sent as": (with_arguments(sent_as="data sent as digest"), "not possible"),
    "digest": (with_arguments(sent_as="digest"), "digest has 32 bytes"),
    "payload": (lambda p: replace(p, payload=OTHER_PAYLOAD.content), "not the approved one"),
    "empty payload": (lambda p: replace(p, payload=b""), "not the approved one"),
    "no payload": (lambda p: replace(p, payload=None), "payload is missing"),
}


@pytest.mark.parametrize("name", MISMATCHES)
def test_e6_refuses_approved_sheet_that_does_not_match(session, name):
    proposal, (change, reason) = session.propose(), MISMATCHES[name]
    assert reason in session.refusal("E6", change(proposal).approved())
    session.sign(proposal.approved())


def test_e6_refuses_approved_sheet_of_an_earlier_token(session):
    earlier, proposal = session.propose().approved(), session.propose()
    session.sign(earlier)
    assert "another token" in session.refusal("E6", proposal.approved(sheet=earlier.sheet))
    session.sign(proposal.approved())


def test_e6_refuses_sheet_for_key_that_was_renamed_after_the_token(host, session):
    proposal = session.propose()
    host.change_key(label="renamed")
    assert "another key" in session.refusal("E6", proposal.approved())


@pytest.mark.long
@pytest.mark.parametrize(
    "fields",
    [
        {"hsms": ("HSM-0000", CLUSTER.hsms[1])},
        *({"ident": cluster_id} for cluster_id in ("", LOCAL_ID, CLUSTER.ident.upper())),
        *({"name": name} for name in ("", "PRODUCTION", CLUSTER.ident, CLUSTER.hsms[0])),
        {"name": "executor@hsm.example.org", "ident": LOCAL_ID},
    ],
    ids=str,
)
def test_e6_accepts_an_unnamed_cluster_an_unknown_id_and_a_replaced_hsm(session, fields):
    proposal = with_cluster(**fields)(session.propose())
    session.sign(proposal.with_sheet(requester="Owner").approved())


def test_e6_prefers_the_cluster_id_of_its_connection_to_the_pinned_one(host):
    connect = "local:cluster=cluster-xyz567xyz56"
    host.folder.save_config(replace(host.folder.config(), connect=connect))
    session = host.connect()
    proposal = session.propose()
    assert "another cluster" in session.refusal("E6", proposal.approved())
    session.sign(with_cluster(ident="cluster-xyz567xyz56")(proposal).approved())


@pytest.mark.long
@pytest.mark.parametrize("name", [None, CLUSTER.hsms[0], LOCAL_ID, "executor@host"])
def test_e6_accepts_any_name_and_id_if_the_executor_knows_neither(host, name):
    host.identity = SheetCluster(name or "Test", LOCAL_ID, CLUSTER.hsms)
    host.pin()
    if name is None:
        host.write_roster(replace(host.roster, steps=()))
    session = host.connect()
    assert session.ask("features").cluster_name == ""
    session.sign(session.propose().approved())


def test_e6_accepts_only_sheet_without_hsms_if_cluster_reports_no_serial_numbers(host):
    host.faults[requests.DescribeHsms] = alter_response(
        lambda hsms: tuple(replace(hsm, serial_number=" ") for hsm in hsms)
    )
    session = host.connect()
    proposal = session.propose()
    session.refusal("E6", proposal.approved())
    session.sign(proposal.with_sheet(cluster=replace(CLUSTER, hsms=())).approved())


# --- Failures of the cluster, the journal and the folder ---


def test_token_stays_usable_after_the_cluster_refuses_to_sign(host, session):
    request = session.propose().approved()
    host.faults[requests.Sign] = fail_before(hsm_refusal())
    failure = session.ask(request)
    assert (failure.kind, failure.code, failure.text) == (
        "refused",
        "full",
        "There is no room.",
    )
    begun, entry = host.entries()[-2:]
    assert (entry.event, entry.text("check")) == (JournalEvent.EXECUTION_REFUSED, "")
    assert entry.text("ceremony") == begun.text("ceremony") != ""
    host.faults.clear()
    session.sign(request)


def test_expired_token_is_refused_by_the_cluster(host, session):
    request = session.propose().approved()
    host.cluster.pass_time(3600)
    assert session.ask(request).kind is FailureKind.REFUSED
    assert host.receipts() == []


def test_session_that_was_lost_before_signing_is_reported_as_lost(host, session):
    request = session.propose().approved()
    host.faults[requests.Sign] = fail_before(lost_session())
    assert session.ask(request).kind is FailureKind.LOST
    assert host.event_names()[-2:] == [JournalEvent.EXECUTION_BEGUN, JournalEvent.SESSION_LOST]


@pytest.mark.parametrize(
    "fails_at", [(), (JournalEvent.EXECUTION_UNKNOWN, JournalEvent.SESSION_LOST)]
)
def test_unknown_outcome_is_reported_even_if_it_cannot_be_recorded(host, session, fails_at):
    request = session.propose().approved()
    host.faults[requests.Sign], session.journal.fails_at = (
        fail_after(unknown_outcome()),
        fails_at,
    )
    assert session.ask(request).kind is FailureKind.UNKNOWN
    assert session.has_ended()
    if not fails_at:
        entry = host.last(JournalEvent.EXECUTION_UNKNOWN)
        assert (entry.text("file"), "No answer" in entry.text("why")) == ("payment.json", True)


def test_signature_that_does_not_verify_is_recorded_as_unproven(host, session):
    request = session.propose().approved()
    host.faults[requests.Sign] = alter_response(
        lambda a: Signature(a.key_reference, b"\1" * 64)
    )
    assert session.sign(request) == b"\1" * 64
    assert host.event_names()[-1] == JournalEvent.EXECUTION_UNPROVEN
    assert "does not verify" in receipt_file.parse(host.receipts()[0].read_bytes()).result
    session.refusal("E3", request)


def test_no_token_is_requested_if_journal_cannot_be_written(host, session):
    session.journal.fails_at = (JournalEvent.TOKEN_ASKED,)
    assert session.ask("token", host.key()).kind is FailureKind.LOST
    assert host.sent(requests.GenerateToken) == []


@pytest.mark.parametrize("event", [JournalEvent.FILES_ADDED, JournalEvent.EXECUTION_BEGUN])
def test_nothing_is_signed_if_journal_cannot_be_written(host, session, event):
    request = session.propose().approved()
    session.journal.fails_at = (event,)
    assert session.ask(request).kind is FailureKind.LOST
    assert host.sent(requests.Sign) == []


def test_nothing_is_signed_if_journal_was_altered_during_the_session(host, session):
    request, path = session.propose().approved(), host.journal.path
    path.write_bytes(path.read_bytes().replace(b"carol", b"mallory", 1))
    assert session.ask(request).kind is FailureKind.LOST
    assert host.sent(requests.Sign) == []
