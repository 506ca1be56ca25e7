# SPDX-License-Identifier: Apache-2.0
"""Tests for the readiness check in ``executor init`` and ``executor update``."""

import json
import threading
from dataclasses import replace

import pytest

from approver_gui.features.executor.folder import FORMAT, ExecutorConfig
from approver_gui.features.executor.readiness import users_of
from approver_gui.flows.user_files import changing
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from tests.cli.codes import DONE, REFUSED, USAGE
from tests.features.executor.harness import OWNER, SHEETS, USERS, secrets_of
from tests.features.executor.init_findings import assert_init_refused, stop_lines, warning_lines
from tests.hsm.approvers import key_of

pytestmark = pytest.mark.long

EXCLUDING = replace(SHEETS, excludes_requester=True)
PART = ".approver-gui-0123456789abcdef.part"


def update(host, roster, *argv, **more):
    path = host.base / "new.json"
    path.write_bytes(dump(roster))
    return host.run("update", "--roster", path, *argv, **more)


def without(roster, name):
    return replace(roster, members=tuple(m for m in roster.members if m.username != name))


@pytest.mark.parametrize(
    ("name", "is_declared", "users"),
    [
        ("carol_smith", False, {"boss", "u1", "u2", "twin"}),
        ("carol", False, {"boss", "u1", "u2", "twin"}),
        ("boss", False, {"boss", "u1", "u2", "twin"}),
        ("carol", True, set()),
        ("bob", False, {"u3"}),
        ("bob", True, {"u3"}),
        ("u5", False, {"u5"}),
        ("car", False, set()),
        ("_", False, set()),
    ],
)
def test_coordinator_name_denotes_all_users_of_one_person(name, is_declared, users):
    persons = {"u1": "Carol Smith", "u2": "carol smith", "u3": "Bob", "u4": "Bob Jones"}
    members = (
        *(RosterUser(n, "crypto-user", p, key_of(n).public) for n, p in persons.items()),
        RosterUser("boss", "admin", "Carol Smith"),
        RosterUser("twin", "crypto-user", "", key_of("u1").public),
        RosterUser("u5", "crypto-user"),
    )
    config = ExecutorConfig("", OWNER, non_approvers=frozenset([name] if is_declared else []))
    assert users_of(name, config, Roster(members)) == users


def test_unknown_coordinator_is_refused_if_the_policy_excludes_the_requester(make_executor):
    host = make_executor(policy=EXCLUDING, is_initialised=False)
    assert_init_refused(
        host, host.init("--coordinator", "dave"), "dave is neither a person nor"
    )
    assert host.init("--coordinator", "person_user1").code == DONE
    ended = host.init("--coordinator", "dave")
    assert (ended.code, ended.out) == (REFUSED, "")
    ended = host.init("--coordinator", "dave", "--not-an-approver", "Dave")
    assert (ended.code, warning_lines(ended)) == (DONE, [])
    assert host.folder.config().coordinators == {"person_user1", "dave"}
    ended = host.init("--coordinator", "user2", "--not-an-approver", "user2")
    assert (ended.code, "user2 is an approver" in stop_lines(ended)[0]) == (REFUSED, True)


def test_update_reports_coordinator_of_an_earlier_version_until_declared(executor):
    old = {"format": FORMAT, "connect": executor.connect, "username": OWNER, "locked": USERS}
    executor.folder.write("executor.json", json.dumps(old).encode())
    executor.journal.record(JournalEvent.SESSION_OPENED, coordinator="dave")
    ended = executor.run("update", "--roster", executor.roster)
    assert (ended.code, "dave is neither" in warning_lines(ended)[0]) == (DONE, True)
    assert executor.run("update", "--not-an-approver", "dave").code == DONE
    assert warning_lines(executor.run("update", "--roster", executor.roster)) == []
    changed = executor.folder.roster_file.load().with_key(
        "crypto-user/user1", key_of("new").public
    )
    assert update(executor, changed, "--confirm", "user1").code == DONE
    assert executor.folder.config().locked == set(USERS) - {"user1"}


def test_init_refuses_coordinator_who_is_a_required_approver(make_executor):
    policy = replace(EXCLUDING, required_persons=frozenset({"Person user1"}))
    host = make_executor(policy=policy, is_initialised=False)
    ended = host.init("--coordinator", "user1")
    assert_init_refused(host, ended, "does not allow the coordinator user1")


def test_required_approver_who_leaves_is_reported_and_the_policy_can_be_reset(make_executor):
    host = make_executor(policy=replace(SHEETS, required_persons=frozenset({"Person user3"})))
    ended = update(host, without(host.folder.roster_file.load(), "user3"))
    assert (ended.code, "approval from Person user3" in warning_lines(ended)[0]) == (DONE, True)
    fresh = ("update", "--roster", host.write_roster("fresh.json", USERS[:3]))
    ended = host.run(*fresh)
    assert (ended.code, "add --reset-policy REASON" in ended.err) == (REFUSED, True)
    assert host.run(*fresh, "--reset-policy", " ").code == USAGE
    assert host.run("update", "--lock", "user1", "--reset-policy", "Left").code == USAGE
    ended = host.run(*fresh, "--reset-policy", "user3 has left")
    assert (ended.code, warning_lines(ended)) == (DONE, [])
    assert host.folder.roster_file.load().policy == SHEETS
    assert host.journal.find(JournalEvent.POLICY_RESET, reason="user3 has left")


@pytest.mark.parametrize("leaves_first", [False, True])
def test_user_with_a_changed_key_is_not_locked_until_locked_again(executor, leaves_first):
    old = executor.folder.roster_file.load()
    if leaves_first:
        assert warning_lines(update(executor, without(old, "user1"))) == []
    executor.reset_password("user1")
    new = old.with_key("crypto-user/user1", key_of("new").public)
    ended = update(executor, new, "--confirm", "user1")
    assert (ended.code, "user1 has changed" in warning_lines(ended)[-1]) == (DONE, True)
    assert executor.folder.config().locked == set(USERS) - {"user1"}
    ended = executor.run("update", "--lock", "user1", secrets=secrets_of("user1"))
    assert (ended.code, warning_lines(ended), warning_lines(update(executor, new))) == (
        DONE,
        [],
        [],
    )
    assert executor.folder.config().locked == set(USERS)


def test_changed_key_that_is_pinned_and_locked_together_raises_no_warning(executor):
    executor.reset_password("user1")
    new = executor.folder.roster_file.load().with_key("crypto-user/user1", key_of("new").public)
    options = ("--confirm", "user1", "--lock", "user1")
    ended = update(executor, new, *options, secrets=secrets_of("user1"))
    assert (ended.code, warning_lines(ended), warning_lines(update(executor, new))) == (
        DONE,
        [],
        [],
    )


def test_temporary_files_of_a_killed_run_are_removed_except_in_a_dry_run(host):
    files = (host.folder.path / PART, host.journal.path.with_name(PART))
    for path in files:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text('{"act":')
    assert host.init("--dry-run").code == DONE
    assert all(path.exists() for path in files)
    assert host.init().code == DONE
    assert not any(path.exists() for path in files)


def test_temporary_file_of_a_live_writer_is_kept(executor):
    folder, cleaner = executor.folder, threading.Thread(target=executor.folder.remove_leftovers)
    with changing(folder.roster_file.path):
        (folder.path / PART).write_text("receipt")
        cleaner.start()
        cleaner.join(0.1)
        (folder.path / PART).rename(folder.path / "finished")
    cleaner.join()
    assert (folder.path / "finished").read_text() == "receipt"


def test_archive_command_needs_a_reason_and_makes_a_broken_journal_usable(host):
    assert host.run("archive-journal", "--reason", "Disk fault").code == REFUSED
    assert host.init().code == DONE
    host.journal.path.write_bytes(b"damaged\n" + host.journal.path.read_bytes())
    assert host.run("update", "--roster", host.roster).code != DONE
    assert host.run("archive-journal", "--reason", " ").code == USAGE
    ended = host.run("archive-journal", "--reason", "Disk fault")
    assert (ended.code, ended.out, warning_lines(ended)) == (DONE, "", [])
    assert host.run("update", "--roster", host.roster).code == DONE


@pytest.mark.parametrize(
    ("admitted", "is_told"), [("", True), ("dave", True), ("user2", False)]
)
def test_update_asks_to_delete_an_ssh_key_unless_it_is_seen_to_be_gone(
    executor, admitted, is_told
):
    assert executor.init("--coordinator", "dave").code == DONE
    (executor.base / ".ssh").mkdir()
    line = f'restrict,command="approver-gui executor serve --coordinator {admitted}" key\n'
    (executor.base / ".ssh/authorized_keys").write_text(line if admitted else "")
    ended = executor.run(
        "update", "--not-an-approver", "erin", environ={"HOME": str(executor.base)}
    )
    assert (ended.code, "If dave has left, delete their SSH" in ended.err) == (DONE, is_told)
