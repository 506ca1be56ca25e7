# SPDX-License-Identifier: Apache-2.0
"""Tests that locking can be resumed after any interruption, and reveals no password."""

import errno
import itertools
import os
import shutil
import stat
from contextlib import closing, contextmanager
from dataclasses import replace
from functools import partial

import pytest

from approver_gui.hsm import requests
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import Role
from approver_gui.signing.messages import Secret
from approver_gui.tokens.sheet import SheetCluster
from tests.cli.codes import DONE, REFUSED, UNKNOWN
from tests.cli.console import Console, everything_below, piped
from tests.features.executor.harness import APPROVERS, CLUSTER_NAME, OWNER, USERS, secrets_of
from tests.features.executor.init_findings import assert_init_refused
from tests.flows.cluster_harness import fail_after, fail_before, hsm_refusal, unknown_outcome
from tests.hsm.harness import as_user, password, register

pytestmark = pytest.mark.long


def failed_logins(host) -> int:
    return len(host.journal.find("login_refused"))


def assert_finished(host, users=USERS) -> None:
    assert host.can_log_in(OWNER, host.folder.password())
    assert not any(map(host.can_log_in, users))
    assert set(host.folder.config().locked) == set(users)
    assert not any(
        (host.folder.path / n).exists() for n in ("password.pending", "locking.json")
    )


def set_faults(host, *kinds) -> None:
    """Replace the cluster's faults. ``HSM_MISSING`` affects one of the two HSMs."""
    host.cluster.clear_faults()
    for kind in kinds:
        host.cluster.set_fault(Fault(kind, 1 if kind is FaultKind.HSM_MISSING else 0))


def hide_one_hsm(host) -> None:
    set_faults(host, FaultKind.PARTIAL_PASSWORD_HIDDEN, FaultKind.HSM_MISSING)


def init_with_driver(host):
    with piped(secrets_of(*USERS)) as descriptor:
        arguments = (*host.init_arguments(), "--secrets-fd", descriptor)
        return Console(host.home).run("executor", *arguments)


def on_change_of(host, name, fault) -> None:
    """Inject a fault into one user's next password change."""

    def once(hsm, request):
        if request.username != name:
            return hsm.ask(request)
        del host.faults[requests.ChangePassword]
        return fault(hsm, request)

    host.faults[requests.ChangePassword] = once


@contextmanager
def failing_sync(monkeypatch, number, error):
    """Make one ``fsync`` fail. Each durable write has one before and one after its rename."""
    calls, real = itertools.count(), os.fsync
    failures = []

    def fsync(descriptor):
        if next(calls) == number:
            failures.append(error)
            raise error
        real(descriptor)

    with monkeypatch.context() as patch:
        patch.setattr(os, "fsync", fsync)
        try:
            yield failures
        except KeyboardInterrupt:
            assert failures


@pytest.mark.parametrize("error", [KeyboardInterrupt(), OSError(errno.ENOSPC, "Disk full")])
def test_init_is_resumed_after_a_failure_of_any_write(host, monkeypatch, error):
    def two_users(hsm, request):  # halves the number of writes
        page = hsm.ask(request)
        return replace(page, keys=tuple(replace(k, shared_with=("user1",)) for k in page.keys))

    host.faults[requests.ListKeys] = two_users
    for number in itertools.count():
        with failing_sync(monkeypatch, number, error) as failures:
            ended = host.init()
            assert bool(ended.out) == (ended.code == DONE)
        ended = host.init()
        assert (ended.code, bool(ended.out)) == (DONE, True), (number, ended.err)
        assert failed_logins(host) <= 1
        assert_finished(host, USERS[:2])
        if not failures:
            break
        shutil.rmtree(host.home)
        for name in USERS[:2]:
            host.reset_password(name)
    assert number > 20


def test_update_is_resumed_after_an_interruption_of_any_write(executor, monkeypatch):
    arguments = ("update", "--lock", OWNER, "--lock", "user1")
    for number in itertools.count():
        for name in USERS[:2]:
            executor.reset_password(name)
        with failing_sync(monkeypatch, number, KeyboardInterrupt()) as failures:
            executor.run(*arguments, secrets=secrets_of(*USERS[:2]))
        if (executor.folder.path / "locking.json").exists() or executor.can_log_in("user1"):
            ended = executor.run(*arguments, secrets=secrets_of(*USERS[:2]))
            assert ended.code == DONE, (number, ended.err)
        assert_finished(executor)
        if not failures:
            break
    assert number > 20


@pytest.mark.parametrize("name", [OWNER, "user2"])
@pytest.mark.parametrize(
    ("fault", "failures"),
    [
        (fail_before(unknown_outcome()), 1),
        (fail_after(unknown_outcome()), 0),
        (fail_before(hsm_refusal()), 0),
    ],
)
def test_resumed_run_sends_a_new_password_and_needs_none_for_locked_users(
    host, name, fault, failures
):
    set_faults(host, FaultKind.SAME_PASSWORD_REFUSED)
    on_change_of(host, name, fault)
    ended = host.init()
    assert (ended.code != DONE, ended.out) == (True, "")
    pending = host.folder.path / "password.pending"
    saved = Secret(pending.read_bytes())
    assert stat.S_IMODE(pending.stat().st_mode) == 0o600
    assert host.run("update", "--lock", "user3").code == REFUSED
    assert host.init(secrets=secrets_of(*USERS[USERS.index(name) :])).code == DONE
    assert failed_logins(host) == failures
    assert not host.can_log_in(name, saved)
    assert_finished(host)


def test_repeated_runs_without_the_old_password_do_not_lock_the_account(host):
    on_change_of(host, "user1", fail_before(unknown_outcome()))
    host.init()
    files = everything_below(host.home)
    for _ in range(6):
        host.init("--dry-run", secrets=secrets_of("user2", "user3"))
    assert everything_below(host.home) == files
    for _ in range(6):
        assert host.init(secrets=secrets_of("user2", "user3")).code == REFUSED
    assert failed_logins(host) == 1
    assert host.init().code == DONE


def test_old_password_is_tried_after_a_refusal_with_unknown_wording(host):
    def reworded(hsm, request):
        if not host.can_log_in(request.username, request.password):
            raise hsm_refusal()
        return hsm.ask(request)

    on_change_of(host, OWNER, fail_before(unknown_outcome()))
    host.init()
    host.faults[requests.LogIn] = reworded
    assert host.init().code == DONE


def test_change_that_takes_effect_late_is_still_recovered(host):
    on_change_of(host, OWNER, fail_before(unknown_outcome()))
    host.init()
    assert host.init(secrets=secrets_of("user1")).code == REFUSED  # the pending one is refused
    sent = next(r for r in host.asked if isinstance(r, requests.ChangePassword))
    with closing(as_user(host, OWNER)) as hsm:
        hsm.ask(sent)
    assert host.init().code == DONE
    assert_finished(host)


def test_owners_password_survives_an_interruption_of_any_write_of_a_resumed_run(
    executor, monkeypatch
):
    set_faults(executor, FaultKind.SAME_PASSWORD_REFUSED)
    rotate = partial(executor.run, "update", "--lock", OWNER, secrets=secrets_of())
    for number in itertools.count():
        on_change_of(executor, OWNER, fail_after(unknown_outcome()))
        assert rotate().code == UNKNOWN
        with failing_sync(monkeypatch, number, KeyboardInterrupt()) as failures:
            rotate()
        ended = rotate()
        assert ended.code == DONE, (number, ended.err)
        assert executor.can_log_in(OWNER, executor.folder.password())
        if not failures:
            break
    assert number > 10


def test_password_that_works_is_tried_after_several_changes_that_were_not_sent(host):
    for fault in (
        fail_after(unknown_outcome()),
        fail_before(unknown_outcome()),
        fail_before(hsm_refusal()),
        fail_before(unknown_outcome()),
    ):
        on_change_of(host, OWNER, fault)
        assert host.init().code != DONE
    assert host.init(secrets=secrets_of(*APPROVERS)).code == DONE
    assert_finished(host)


# --- Unreachable HSMs ---

LIVE = ("--connect", "local:")  # no file with the number of HSMs; the harness still answers


@pytest.mark.parametrize("options", [(), LIVE, (*LIVE, "--hsms", 2)])
def test_init_changes_nothing_while_an_hsm_is_unreachable(host, options):
    hide_one_hsm(host)
    ended = host.init(*options)
    assert (ended.code, ended.out, "--hsms" in ended.err) == (REFUSED, "", True)
    assert not any(isinstance(request, requests.ChangePassword) for request in host.asked)


def test_init_locks_no_user_without_the_number_of_hsms(host):
    hide_one_hsm(host)
    first_hsm = SheetCluster(CLUSTER_NAME, "", host.identity.hsms[:1])
    roster = ("--roster", host.write_roster("one.json", cluster=first_hsm))
    assert host.init(*roster).code == REFUSED  # The embedded cluster's file has both.
    assert_init_refused(host, host.init(*roster, *LIVE), "that AWS lists with --hsms")


def test_update_needs_the_number_of_hsms_each_time_that_it_locks_a_user(host):
    assert "The executor is ready." in host.init(*LIVE, "--hsms", 2).err
    rotate = partial(host.run, "update", "--lock", OWNER, secrets=secrets_of())
    ended = rotate()
    assert (ended.code, "that AWS lists with --hsms" in ended.err) == (REFUSED, True)
    assert "specifies only 1" in rotate("--hsms", 1).err
    host.cluster.set_fault(Fault(FaultKind.HSM_REPLACED, 1))
    assert rotate("--hsms", 2).code == DONE
    hide_one_hsm(host)
    assert rotate("--hsms", 2).code == REFUSED
    assert host.run("update", "--not-an-approver", "dave", secrets=secrets_of()).code == DONE
    assert "Executor updated." in rotate("--hsms", 1).err


@pytest.mark.parametrize("name", [OWNER, "user2"])
def test_change_that_misses_an_hsm_is_repeated_when_all_respond(host, name):
    def lose_hsm(hsm, request):
        hide_one_hsm(host)
        return hsm.ask(request)

    on_change_of(host, name, lose_hsm)
    assert host.init().code == UNKNOWN
    assert name not in host.folder.config().locked
    assert host.init().code == REFUSED
    set_faults(host, FaultKind.PARTIAL_PASSWORD_HIDDEN, FaultKind.SAME_PASSWORD_REFUSED)
    assert host.can_log_in(name)
    assert host.init().code == DONE
    assert_finished(host)


def test_no_change_is_sent_after_an_hsm_is_lost_between_two_users(host):
    def lose_hsm(hsm, request):
        if host.folder.config():  # The checks are over.
            hide_one_hsm(host)
        return hsm.ask(request)

    host.faults[requests.LogOut] = lose_hsm
    assert host.init().code == REFUSED
    assert host.folder.config().locked == {OWNER}
    assert all(map(host.can_log_in, APPROVERS))


# --- Other behaviour of a password change ---


@pytest.mark.parametrize("first", [OWNER, "user1"])
def test_password_is_restored_if_its_change_removes_the_quorum_key(host, first):
    if first != OWNER:
        with closing(as_user(host, OWNER)) as hsm:
            change = requests.ChangePassword(OWNER, Role.CRYPTO_USER, password(OWNER))
            hsm.ask(replace(change, deregister_quorum=True))
    set_faults(host, FaultKind.PASSWORD_DROPS_KEY, FaultKind.PASSWORD_ENDS_SESSION)
    for advice in (f"{first} has the earlier password again", "cannot be used with this"):
        ended = host.init()
        assert (ended.code, ended.out, advice in ended.err) == (REFUSED, "", True), ended.err
        assert "same command" not in ended.err
        assert all(map(host.can_log_in, USERS))
    assert not list(host.folder.path.glob("password*"))
    assert len(host.journal.find("password_restoring_done")) == 1


def test_new_password_is_kept_if_the_earlier_one_cannot_be_restored(host):
    def change_once(hsm, request):
        host.faults[requests.ChangePassword] = fail_before(hsm_refusal())
        return hsm.ask(request)

    set_faults(host, FaultKind.PASSWORD_DROPS_KEY)
    host.faults[requests.ChangePassword] = change_once
    ended = host.init()
    assert (ended.code, "earlier password again" in ended.err) == (REFUSED, False)
    assert host.can_log_in(OWNER, host.folder.password("password.pending"))


@pytest.mark.parametrize("name", [OWNER, "user1"])
@pytest.mark.parametrize("is_response_lost", [False, True])
def test_lost_quorum_key_stops_every_run_until_it_is_registered(host, name, is_response_lost):
    def deregister(hsm, request):
        answer = hsm.ask(replace(request, deregister_quorum=True))
        if is_response_lost:
            raise unknown_outcome()
        return answer

    on_change_of(host, name, deregister)
    assert host.init().code == (UNKNOWN if is_response_lost else REFUSED)
    ended = host.init()
    assert (ended.code, ended.out) == (REFUSED, "")
    assert f"quorum key of {name} is no longer registered" in ended.err
    assert host.can_log_in("user2")
    host.reset_password(name)
    with closing(as_user(host, name)) as hsm:
        register(hsm, name)
    assert host.init().code == DONE
    assert_finished(host)


def test_driver_resumes_if_errors_are_unknown_and_changes_end_the_session(host):
    set_faults(host, FaultKind.OTHER_WORDING, FaultKind.PASSWORD_ENDS_SESSION)
    host.cluster.set_fault(Fault(FaultKind.DROP_BEFORE, command="user change-password"))
    assert init_with_driver(host).code == UNKNOWN
    ended = init_with_driver(host)
    assert (ended.code, failed_logins(host)) == (DONE, 1), ended.err
    assert_finished(host)


def test_update_for_another_user_first_completes_the_interrupted_change(executor):
    executor.add_user("user4")
    executor.reset_password(OWNER)
    on_change_of(executor, OWNER, fail_after(unknown_outcome()))
    assert executor.run("update", "--lock", OWNER, secrets=secrets_of(OWNER)).code == UNKNOWN
    ended = executor.run("update", "--roster", executor.roster, secrets=secrets_of())
    assert (ended.code, "unfinished for owner" in ended.err) == (DONE, True)
    assert executor.run("update", "--lock", "user4", secrets=secrets_of("user4")).code == DONE
    assert_finished(executor, (*USERS, "user4"))


@pytest.mark.parametrize("name", ["locking.json", "executor.json"])
def test_pending_password_is_kept_if_another_file_is_missing(host, name):
    on_change_of(host, OWNER, fail_after(unknown_outcome()))
    host.init()
    (host.folder.path / name).unlink()
    files = everything_below(host.folder.path)
    assert host.init().code == REFUSED
    assert everything_below(host.folder.path) == files


def test_driver_faults_are_resumed_and_no_password_is_written_elsewhere(host):
    output, new_passwords = "", set()
    kinds = (FaultKind.DROP_BEFORE, FaultKind.DROP_AFTER, FaultKind.ERROR_AFTER)
    for kind in (*kinds, None):
        if kind:
            host.cluster.set_fault(Fault(kind, command="user change-password"))
        ended = init_with_driver(host)
        assert (ended.code, bool(ended.out)) == (UNKNOWN if kind else DONE, not kind), ended.err
        output += ended.out + ended.err
        for path in host.folder.path.glob("password*"):
            new_passwords.update(path.read_bytes().split())
    assert len(new_passwords) == len(kinds) + 1
    assert_finished(host)
    files = everything_below(host.base)
    assert any("transcripts/" in name for name in files)
    del files["host/data/executor/password"]
    written = b"".join(filter(None, files.values())) + output.encode()
    old_passwords = (password(name).reveal() for name in (OWNER, *APPROVERS))
    assert not any(secret in written for secret in (*new_passwords, *old_passwords))
