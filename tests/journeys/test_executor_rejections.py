# SPDX-License-Identifier: Apache-2.0
"""Rejections that travel between two coordinators' commands and a real executor process."""

from contextlib import contextmanager

import pytest

from approver_gui.flows.cluster.roster_file import read_roster
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import dump
from tests.cli.codes import CLUSTER, DONE
from tests.cli.request_steps import save_replies
from tests.features.executor.harness import LABEL, secrets_of
from tests.flows.ceremony.replies import rejection_of
from tests.hsm.approvers import key_of
from tests.journeys.executor_client import ExecutorClient, execution_count, initialised_host

REASON, UNDELIVERED = (
    "wrong account",
    "The executor has not recorded user3's rejection of payment",
)


@pytest.fixture
def coordinator(tmp_path):
    with initialised_host(tmp_path) as host:
        yield ExecutorClient(host)


@pytest.fixture
def other(coordinator):
    return ExecutorClient(coordinator.executor_host, "other")


def create(coordinator, name="review"):
    """Create a request. Returns the command's result and the request file."""
    folder = coordinator.folder / name
    created = coordinator.run(
        *("request", "create", *coordinator.login, "--sign", coordinator.payload),
        *("--key", LABEL, "--out", folder, "--roster", coordinator.executor_host.roster),
    )
    assert created.code == DONE, created.err
    (request,) = folder.glob("*.request.json")
    return created, request


def status(coordinator, request):
    options = "--watch", request.parent, "--roster", coordinator.executor_host.roster
    return coordinator.run("request", "status", request, *options)


def reject_in_review(coordinator):
    _, request = create(coordinator)
    save_replies(request, "user3", make=rejection_of)
    return request, status(coordinator, request)


def recorded(host):
    return [entry.text("username") for entry in host.journal.find(JournalEvent.REJECTION_ADDED)]


@contextmanager
def unreachable(host):
    """Move the cluster's file away, so that the executor cannot start."""
    moved = host.state_file.rename(host.base / "moved")
    yield
    moved.rename(host.state_file)


@pytest.mark.long
def test_rejection_in_review_is_delivered_once_and_without_a_token(coordinator):
    request, first = reject_in_review(coordinator)
    assert "The executor has recorded user3's rejection." in first.err
    sessions = len(coordinator.executor_host.journal.find(JournalEvent.SESSION_OPENED))
    assert "executor" not in status(coordinator, request).err
    assert len(coordinator.executor_host.journal.find(JournalEvent.SESSION_OPENED)) == sessions
    assert recorded(coordinator.executor_host) == ["user3"]
    assert not coordinator.executor_host.journal.find(JournalEvent.TOKEN_ASKED)


@pytest.mark.long
@pytest.mark.parametrize("options", [(), ("--hash", "sha384")])
def test_other_coordinator_sees_the_rejection_before_approvals_and_cannot_sign(
    coordinator, other, options
):
    reject_in_review(coordinator)
    other.payload = other.payload.rename(other.folder / "renamed.json")
    ended = other.sign(*options)
    assert REASON in ended.err.partition("Waiting for")[0]
    assert (ended.code, execution_count(other.executor_host)) == (CLUSTER, 0)


@pytest.mark.long
def test_other_coordinators_new_request_shows_the_rejection(coordinator, other):
    reject_in_review(coordinator)
    created, request = create(other)
    assert REASON in created.err
    shown = status(other, request)
    assert REASON in shown.out + shown.err


@pytest.mark.long
def test_rejection_that_has_ended_at_the_executor_has_ended_for_everyone(coordinator, other):
    reject_in_review(coordinator)
    assert other.sign(by=("user1", "user3")).code == DONE
    ended = coordinator.sign()
    assert (ended.code, REASON in ended.err) == (DONE, False), ended.err


@pytest.mark.long
def test_rejection_is_not_reported_as_unrecorded_after_its_key_is_replaced(coordinator):
    reject_in_review(coordinator)
    host, key = coordinator.executor_host, key_of("replacement").public
    host.roster.write_bytes(dump(read_roster(host.roster).with_key("crypto-user/user3", key)))
    host.reset_password("user3")
    options = "--roster", host.roster, "--confirm", "user3", "--lock", "user3"
    updated = host.run("update", *options, secrets=secrets_of("user3"))
    assert updated.code == DONE, updated.err
    ended = coordinator.sign()
    assert (ended.code, execution_count(host)) == (CLUSTER, 0)
    assert "not record" not in ended.out + ended.err
    assert "use a direct connection" in ended.out + ended.err


@pytest.mark.long
def test_unrelated_payment_is_not_affected(coordinator, other):
    reject_in_review(coordinator)
    other.payload.write_bytes(b'{"pay": "11.00", "to": "supplier"}')
    ended = other.sign()
    assert (ended.code, "WARNING" in ended.err) == (DONE, False), ended.err


@pytest.mark.long
@pytest.mark.parametrize("by_status", [False, True])
def test_rejection_is_reported_while_the_executor_is_unreachable_and_sent_later(
    coordinator, by_status
):
    _, request = create(coordinator)
    save_replies(request, "user3", make=rejection_of)
    with unreachable(coordinator.executor_host):
        assert UNDELIVERED in status(coordinator, request).err
        assert UNDELIVERED in coordinator.run("request", "withdraw", request).err
    assert recorded(coordinator.executor_host) == []
    if by_status:
        assert "has recorded user3's rejection" in status(coordinator, request).err
    else:
        coordinator.payload.write_bytes(b"another operation")
        assert coordinator.sign().code == DONE
    assert recorded(coordinator.executor_host) == ["user3"]


@pytest.mark.long
def test_rejection_that_the_executors_roster_cannot_verify_is_reported(coordinator):
    host, pinned = coordinator.executor_host, coordinator.folder / "pinned.json"
    pinned.write_bytes(dump(read_roster(host.roster).with_key("crypto-user/user3", None)))
    assert host.run("update", "--roster", pinned).code == DONE
    _, ended = reject_in_review(coordinator)
    assert UNDELIVERED in ended.err
    assert "the same roster" in ended.err
    assert recorded(host) == []


@pytest.mark.long
def test_old_rejection_in_the_watched_folder_can_be_ended_by_another_coordinator(
    coordinator, other
):
    request, _ = reject_in_review(coordinator)
    other.drive = request.parent
    ended = other.run(
        *("execute", *other.login, "--sign", other.payload, "--key", LABEL, "--wait", 60),
        *("--out-token", other.drive / "token.json", "--watch", other.drive),
        *("--out", other.folder / "signed", "--roster", other.executor_host.roster),
        meanwhile=lambda: other.answer(("user1", "user3"), ()),
    )
    assert (ended.code, execution_count(other.executor_host)) == (DONE, 1), ended.err


@pytest.mark.long
def test_ended_rejection_of_a_token_in_the_watched_folder_stops_nobody(coordinator, other):
    assert coordinator.sign(by=(), rejected_by=["user3"]).code == CLUSTER
    other.drive = coordinator.drive
    assert coordinator.sign(by=("user1", "user3")).code == DONE
    ended = other.run(
        *("execute", *other.login, "--sign", other.payload, "--key", LABEL, "--wait", 60),
        *("--out-token", other.drive / "later.json", "--watch", other.drive),
        *("--out", other.folder / "signed", "--roster", other.executor_host.roster),
        meanwhile=lambda: other.answer(("user1", "user2"), ()),
    )
    assert (ended.code, "REJECTED" in ended.err) == (DONE, False), ended.err


@pytest.mark.long
def test_rejection_still_applies_after_the_hosts_journal_was_renamed(coordinator, other):
    reject_in_review(coordinator)
    coordinator.executor_host.journal.path.rename(coordinator.executor_host.base / "old.jsonl")
    ended = other.sign()
    assert (ended.code, REASON in ended.err) == (CLUSTER, True)
