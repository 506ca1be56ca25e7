# SPDX-License-Identifier: Apache-2.0
"""Tests that locking can be resumed after any interruption, and reveals no password."""

import errno
import itertools
import os
import shutil
import stat
from contextlib import closing, contextmanager
from dataclasses import replace

import pytest

from approver_gui.hsm import requests
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.signing.messages import Secret
from tests.flows.cluster_harness import after, before, refused, unknown
from tests.flows.executor.harness import APPROVERS, OWNER, USERS, secrets_of
from tests.headless.codes import DONE, REFUSED, UNKNOWN
from tests.headless.console import Console, everything_below, piped
from tests.hsm.harness import as_user, password, register


def failed_logins(host) -> int:
    return len(host.journal.find("login_refused"))


def assert_finished(host, users=USERS) -> None:
    assert host.can_log_in(OWNER, host.folder.password())
    assert not any(map(host.can_log_in, users))
    assert set(host.folder.config().locked) == set(users)
    assert not any(
        (host.folder.path / n).exists() for n in ("password.pending", "locking.json")
    )


def on_change_of(host, name, fault) -> None:
    """Inject a fault into one user's next password change."""

    def once(hsm, request):
        if request.username != name:
            return hsm.ask(request)
        del host.troubles[requests.ChangePassword]
        return fault(hsm, request)

    host.troubles[requests.ChangePassword] = once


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

    host.troubles[requests.ListKeys] = two_users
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
    [(before(unknown()), 1), (after(unknown()), 0), (before(refused()), 0)],
)
def test_resumed_run_sends_the_same_password_and_needs_none_for_locked_users(
    host, name, fault, failures
):
    on_change_of(host, name, fault)
    ended = host.init()
    assert (ended.code != DONE, ended.out) == (True, "")
    pending = host.folder.path / "password.pending"
    saved = Secret(pending.read_bytes())
    assert stat.S_IMODE(pending.stat().st_mode) == 0o600
    assert host.run("update", "--lock", "user3").code == REFUSED
    assert host.init(secrets=secrets_of(*USERS[USERS.index(name) :])).code == DONE
    assert failed_logins(host) == failures
    assert host.can_log_in(name, saved)
    assert_finished(host)


def test_repeated_runs_without_the_old_password_do_not_lock_the_account(host):
    on_change_of(host, "user1", before(unknown()))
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
            raise refused()
        return hsm.ask(request)

    on_change_of(host, OWNER, before(unknown()))
    host.init()
    host.troubles[requests.LogIn] = reworded
    assert host.init().code == DONE


def test_change_that_takes_effect_late_is_still_recovered(host):
    on_change_of(host, OWNER, before(unknown()))
    host.init()
    assert host.init(secrets=secrets_of("user1")).code == REFUSED  # the pending one is refused
    sent = next(r for r in host.asked if isinstance(r, requests.ChangePassword))
    with closing(as_user(host, OWNER)) as hsm:
        hsm.ask(sent)
    assert host.init().code == DONE
    assert_finished(host)


def test_change_that_misses_an_hsm_is_repeated_until_it_reaches_all(host):
    host.cluster.set_fault(Fault(FaultKind.HSM_MISSING, 1))
    for _ in range(2):
        assert host.init().code == UNKNOWN
        assert not host.folder.config().locked
    host.cluster.clear_faults()
    assert host.init().code == DONE
    assert {len(account.on) for account in host.cluster.status().accounts} == {2}
    assert_finished(host)


@pytest.mark.parametrize("name", [OWNER, "user1"])
@pytest.mark.parametrize("is_response_lost", [False, True])
def test_lost_quorum_key_stops_every_run_until_it_is_registered(host, name, is_response_lost):
    def deregister(hsm, request):
        answer = hsm.ask(replace(request, deregister_quorum=True))
        if is_response_lost:
            raise unknown()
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


def test_update_for_another_user_first_completes_the_interrupted_change(executor):
    executor.add_user("user4")
    executor.reset_password(OWNER)
    on_change_of(executor, OWNER, after(unknown()))
    assert executor.run("update", "--lock", OWNER, secrets=secrets_of(OWNER)).code == UNKNOWN
    ended = executor.run("update", "--roster", executor.roster, secrets=secrets_of())
    assert (ended.code, "unfinished for owner" in ended.err) == (DONE, True)
    assert executor.run("update", "--lock", "user4", secrets=secrets_of("user4")).code == DONE
    assert_finished(executor, (*USERS, "user4"))


@pytest.mark.parametrize("name", ["locking.json", "executor.json"])
def test_pending_password_is_kept_if_another_file_is_missing(host, name):
    on_change_of(host, OWNER, after(unknown()))
    host.init()
    (host.folder.path / name).unlink()
    files = everything_below(host.folder.path)
    assert host.init().code == REFUSED
    assert everything_below(host.folder.path) == files


def test_driver_faults_are_resumed_and_no_password_is_written_elsewhere(host):
    console, output, new_passwords = Console(host.home), "", set()
    kinds = (FaultKind.DROP_BEFORE, FaultKind.DROP_AFTER, FaultKind.ERROR_AFTER)
    for kind in (*kinds, None):
        if kind:
            host.cluster.set_fault(Fault(kind, command="user change-password"))
        with piped(secrets_of(*USERS)) as descriptor:
            ended = console.run("executor", *host.init_arguments(), "--secrets-fd", descriptor)
        assert (ended.code, bool(ended.out)) == (UNKNOWN if kind else DONE, not kind), ended.err
        output += ended.out + ended.err
        new_passwords |= {path.read_bytes() for path in host.folder.path.glob("password*")}
    assert new_passwords == {host.folder.password().reveal()}
    assert_finished(host)
    files = everything_below(host.base)
    assert any("transcripts/" in name for name in files)
    del files["host/data/executor/password"]
    written = b"".join(filter(None, files.values())) + output.encode()
    old_passwords = (password(name).reveal() for name in (OWNER, *APPROVERS))
    assert not any(secret in written for secret in (*new_passwords, *old_passwords))
