# SPDX-License-Identifier: Apache-2.0
"""Tests for the readiness check in ``executor serve``."""

from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.hsm import requests
from approver_gui.journal import JournalEvent
from tests.features.executor.served import MEMBERS, QUORUM, USERS, ServedExecutor
from tests.flows.cluster_harness import alter_response
from tests.hsm.approvers import key_of

pytestmark = [pytest.mark.linux_only("the executor requires Linux"), pytest.mark.long]


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


def configure(host, **fields):
    host.folder.save_config(replace(host.folder.config(), **fields))


def test_coordinator_named_as_a_person_cannot_approve_their_own_request(host):
    members = [replace(m, person="Erin") if m.username == "user3" else m for m in MEMBERS]
    host.pin(members, excludes_requester=True)
    session = host.connect("erin")
    proposal = session.propose()
    assert "coordinator erin" in session.refusal("E5", proposal.approved("user1", "user3"))
    session.sign(proposal.approved(*QUORUM))


def test_unknown_coordinator_is_reported_and_only_an_earlier_versions_may_continue(host):
    host.pin(excludes_requester=True)
    session = host.connect("dave")
    assert "dave is neither" in host.last(JournalEvent.SESSION_OPENED).text("warning")
    assert len(session.warnings) == 1
    session.propose()
    configure(host, coordinators=frozenset({"dave"}))
    assert "--not-an-approver dave" in session.refusal("E2", "token", host.key())
    configure(host, non_approvers=frozenset({"dave"}))
    session.propose()
    assert host.connect("dave").warnings == []


def test_mistyped_coordinator_is_refused_unless_an_earlier_version_served_that_name(host):
    host.pin(excludes_requester=True)
    configure(host, coordinators=frozenset({"carol"}))
    for _ in range(2):
        assert "karol is neither" in host.connect("karol").refusal("E2", "token", host.key())
    host.journal.record(JournalEvent.SESSION_OPENED, coordinator="desk")
    host.connect("desk").propose()


def test_no_token_is_issued_after_a_required_approver_has_left(host):
    host.pin(required_persons=frozenset({"Person user3"}))
    session = host.connect()
    session.propose()
    host.delete_user("user3")
    assert "approval from Person user3" in session.refusal("E2", "token", host.key())


@pytest.mark.parametrize(("coordinator", "able"), [("user1", 2), ("dave", 3)])
def test_count_has_one_vote_a_person_without_the_owner_and_coordinator(host, coordinator, able):
    host.pin(needed=4, one_vote_a_person=True, excludes_requester=True)
    host.delete_user("user2")
    why = host.connect(coordinator).refusal("E2", "token", host.key())
    assert f"would count: {able}." in why


@pytest.mark.parametrize("change", [{"quorum": ()}, {"has_mfa": True}])
def test_user_whose_login_shows_in_the_user_list_stays_unlocked(host, change):
    configure(host, registered=dict.fromkeys(USERS, True))
    session = host.connect()
    request = session.propose().approved()
    host.faults[requests.ListUsers] = alter_response(
        lambda users: tuple(replace(u, **change) if u.username == "user3" else u for u in users)
    )
    assert "user3 has changed" in session.refusal("E2", request)
    host.faults.clear()
    assert "not locked" in session.refusal("E2", "token", host.key())


def test_key_that_was_replaced_in_the_pinned_file_unlocks_its_user(host):
    configure(host, fingerprints={"user3": key_of("new").public.fingerprint().hex()})
    assert "user3 has changed" in host.connect().refusal("E2", "token", host.key())
