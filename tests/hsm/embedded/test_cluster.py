# SPDX-License-Identifier: Apache-2.0
"""Tests for the file-backed cluster: persistence, sessions, logs and faults."""

import gc
import json
import re
import stat
import sys
import tracemalloc
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import timedelta

import pytest

from approver_gui.errors import (
    FileAccessError,
    HsmRefusedError,
    HsmUnreachableError,
    RefusedError,
)
from approver_gui.hsm import requests as r
from approver_gui.hsm.answers import UserRef
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded import error_messages as messages
from approver_gui.hsm.embedded.cluster import MAX_FAULT_S, MOST_FAULTS, Cluster, SessionRegistry
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import Hash, KeyFilter, Mechanism, Role, Service
from approver_gui.signing.key_file import Secret
from tests.hsm.approvers import approved
from tests.hsm.embedded.in_file import (
    FIRST,
    SECOND,
    USAGE,
    FileCluster,
    FileHsm,
    events_of,
    opened_old_file,
)
from tests.hsm.embedded.memory import START
from tests.hsm.embedded.owned import owned_cluster
from tests.hsm.embedded_child import console_of
from tests.hsm.harness import activated, an_ec_key, an_ecdsa, password, with_user
from tests.hsm.hostile import LONG_TIMEOUTS

ADMIN, CU = Role.ADMIN, Role.CRYPTO_USER


@pytest.fixture
def path(tmp_path):
    return tmp_path / "cluster.db"


@pytest.fixture
def console(active_cluster, path):
    """A console session in another process, using the same file."""
    hsm = CloudhsmCli(console_of(path), LONG_TIMEOUTS)
    yield hsm
    hsm.abort()


def names_in(users):
    return {user.username for user in users}


# --- The cluster file ---


def test_invalid_hsm_count_or_missing_file_raises_without_creating_a_file(path):
    for hsms in (-1, 29):
        with pytest.raises(ValueError, match=str(hsms)):
            Cluster.create(path, hsms)
    with pytest.raises(HsmUnreachableError, match="does not exist"):
        Cluster.open(path)
    assert not path.exists()


def test_single_hsm_cluster_signs_if_two_hsm_check_is_disabled(path, request):
    owned_cluster(path, 1, needs_two_units=False)
    place = FileCluster(path)
    request.addfinalizer(place.close)
    activated(place)
    with_user(place, "user1")
    hsm = place.session().log_in("user1")
    hsm.ask(an_ec_key("key"))
    assert hsm.ask(an_ecdsa("key")).signature


def test_status_reflects_cluster_and_survives_reopening(quorum_cluster, path):
    hsm = quorum_cluster.session().log_in("user1")
    hsm.ask(USAGE)
    quorum_cluster.pass_time(300)
    hsm.ask(USAGE)
    quorum_cluster.set_fault(Fault(FaultKind.CROWDED))
    quorum_cluster.pass_time(301)
    status = quorum_cluster.cluster.status()
    assert status.is_activated
    assert {a.username for a in status.accounts if a.quorum_key} == {"user1", "user2"}
    keys = {(key.key_class, key.use_quorum) for key in status.keys}
    assert keys == {("private-key", 2), ("public-key", 0)}
    assert status.quorum_values == (("user", 1), ("quorum", 1))
    assert [token.issued_s for token in status.tokens] == [int(START.timestamp()) + 300]
    assert status.faults == (Fault(FaultKind.CROWDED),)
    hsm.close()
    users, log, after = (
        quorum_cluster.session().ask(r.ListUsers()),
        events_of(quorum_cluster),
        quorum_cluster.cluster.status(),
    )
    quorum_cluster.close()
    with closing(FileCluster(path)) as again:
        assert (again.cluster.status(), events_of(again)) == (after, log)
        assert again.session().ask(r.ListUsers()) == users
        assert again.session().log_in("user1").ask(r.ListKeys()).total == 2


@pytest.mark.long
def test_two_consoles_see_each_others_changes(active_cluster, console):
    def create(hsm, start):
        for number in range(5):
            hsm.ask(r.CreateUser(f"{start}{number}", CU, password("x")))

    admin, gone = active_cluster.session().log_in("admin", ADMIN), r.DeleteUser("user2", CU)
    for name in ("user1", "user2"):
        with_user(active_cluster, name)
    console.ask(r.LogIn("user1", CU, password("user1")))
    console.ask(an_ec_key("theirs"))
    assert admin.refusal(r.DeleteUser("user1", CU)) == messages.OWNS_KEYS
    console.ask(r.LogOut())
    console.ask(r.LogIn("user2", CU, password("user2")))
    admin.ask(gone)
    with pytest.raises(HsmRefusedError, match=messages.NOT_LOGGED_IN):
        console.ask(r.ListKeys())
    console.ask(r.LogIn("admin", ADMIN, password("admin")))
    with ThreadPoolExecutor(1) as thread:
        theirs = thread.submit(create, console, "a")
        create(admin, "b")
        theirs.result()
    both = {f"{start}{number}" for start in "ab" for number in range(5)}
    assert names_in(admin.ask(r.ListUsers())) == {"admin", "app_user", "user1"} | both
    numbers = [number for *_, number in events_of(active_cluster)]
    assert numbers == list(range(len(numbers)))


# --- Resource use ---


def test_read_only_commands_do_not_write_to_disk(quorum_cluster, path):
    hsm = quorum_cluster.session().log_in("user1")
    hsm.ask(USAGE)
    files = [
        file for file in path.parent.iterdir() if file.is_file() and "shm" not in file.name
    ]

    def seen():
        return [(file.stat().st_size, file.stat().st_mtime_ns) for file in files]

    before = seen()
    for request in (r.ListUsers(), r.ListTokens(), r.ListKeys()):
        hsm.ask(request)
    hsm.refusal(r.SetQuorumValue(Service.USER, 2))
    quorum_cluster.cluster.status()
    quorum_cluster.cluster.take_fault("user list")
    assert seen() == before


@pytest.mark.long
@pytest.mark.usefixtures("small_heap")
def test_long_session_does_not_leak_memory(quorum_cluster):
    hsm = quorum_cluster.session().log_in("user1")
    hsm.ask(an_ec_key("key"))
    # Python's type cache keeps the attribute names that extension modules look up.
    clear_caches = getattr(sys, "_clear_internal_caches", None) or sys._clear_type_cache

    def least_used():
        """Return the minimum memory use over 140 commands.

        The minimum is needed because sqlite3 only frees cursors periodically.
        """
        used = []
        for _ in range(70):
            hsm.ask(r.ListUsers())
            hsm.ask(an_ecdsa("key"))
            gc.collect()
            clear_caches()
            used.append(tracemalloc.get_traced_memory()[0])
        return min(used)

    tracemalloc.start()
    _, before, _, after = (least_used() for _ in range(4))
    tracemalloc.stop()
    assert after - before < 5_000  # a few bytes per command would be a leak


# --- Sessions ---


@pytest.mark.long
def test_killed_process_loses_its_token_and_its_lock_is_removed(quorum_cluster, path, console):
    locks = path.with_name("cluster.db.sessions")
    hsm = quorum_cluster.session().log_in("user2")
    console.ask(r.LogIn("user1", CU, password("user1")))
    console.ask(USAGE)
    assert len(hsm.ask(r.ListTokens())) == 1
    console.abort()
    assert hsm.ask(r.ListTokens()) == ()
    assert events_of(quorum_cluster)[-1][:2] == ("CN_APP_FINALIZE", "user1")
    assert events_of(quorum_cluster)[-1:] == events_of(quorum_cluster, SECOND)[-1:]
    hsm.close()
    assert len(list(locks.iterdir())) == 1
    FileCluster(path).close()
    assert list(locks.iterdir()) == []


def test_admin_cannot_change_password_of_logged_in_user(quorum_cluster):
    admin, hsm = (
        quorum_cluster.session().log_in("admin", ADMIN),
        quorum_cluster.session().log_in("user1"),
    )
    change = r.ChangePassword("User1", CU, password("user1"))
    assert admin.refusal(change) == messages.LOGGED_IN
    hsm.ask(change)  # users can change their own password
    hsm.ask(r.LogOut())
    admin.ask(change)


@pytest.mark.parametrize("end", ["logout", "close", "file"])
def test_ending_a_session_deletes_only_the_tokens_of_that_session(
    quorum_cluster, path, end, request
):
    other = FileCluster(path)
    request.addfinalizer(other.close)
    mine, hsm = (
        place.session()
        for place in (quorum_cluster, other if end == "file" else quorum_cluster)
    )
    live = approved(mine.log_in("user2").ask(USAGE), "user1", "user2")
    late = an_ecdsa("quorum", approved(hsm.log_in("user1").ask(USAGE), "user1", "user2"))
    assert mine.ask(r.ListTokens())[-1].username == "user1"
    {"logout": lambda: hsm.ask(r.LogOut()), "close": hsm.close, "file": other.close}[end]()
    assert len(mine.ask(r.ListTokens())) == 1
    assert quorum_cluster.session().log_in("user1").refusal(late) == messages.BAD_APPROVAL
    is_logged = ("CN_CLOSE_SESSION", "user1") in [
        event[:2] for event in events_of(quorum_cluster)[-4:]
    ]
    assert is_logged == (end == "close")
    assert mine.ask(an_ecdsa("quorum", live)).signature


def test_login_fails_without_log_entry_if_session_lock_cannot_be_created(active_cluster, path):
    folder = path.with_name("cluster.db.sessions")
    folder.write_text("in the way")
    log = events_of(active_cluster)
    with pytest.raises(FileAccessError, match="Not a directory"):
        active_cluster.session().log_in("admin", ADMIN)
    active_cluster.session().close()
    assert events_of(active_cluster) == log
    folder.unlink()
    assert active_cluster.session().log_in("admin", ADMIN).ask(r.ListTokens()) == ()


# --- The audit log ---


def test_log_formats_agree_and_contain_no_secrets(quorum_cluster, path):
    hsm = quorum_cluster.session().log_in("user1")
    result = hsm.ask(an_ecdsa("quorum", approved(hsm.ask(USAGE), "user1", "user2")))
    hsm.close()
    quorum_cluster.session().refusal(r.LogIn("user1", CU, Secret("a wrong pass word")))
    log = "".join(quorum_cluster.cluster.log_text(FIRST))
    answer = json.loads("".join(quorum_cluster.cluster.log_events(FIRST)))
    assert [event["message"] for event in answer["events"]] == log.split("\n\n")[:-1]
    assert {event["timestamp"] for event in answer["events"]} == {int(START.timestamp() * 1000)}
    opcodes = [opcode for opcode, *_ in events_of(quorum_cluster)]
    wanted = {"CN_CREATE_USER": 2, "CN_GENERATE_KEY_PAIR": 1, "CN_GET_TOKEN": 3}
    wanted["CN_APPROVE_TOKEN"] = 2
    assert {name: opcodes.count(name) for name in wanted} == wanted
    files = [file for file in path.parent.iterdir() if file.is_file()]
    everything = [log.encode(), *(file.read_bytes() for file in files)]
    for secret in (b"pass word", result.signature, result.signature.hex().encode(), b"1.4.2"):
        assert all(secret not in content for content in everything)
    assert {stat.S_IMODE(file.stat().st_mode) for file in files} == {0o600}


# --- Faults ---


def test_injected_command_fault_fires_once_but_injected_state_fault_persists(active_cluster):
    slow, hang = Fault(FaultKind.SLOW, 0.5, "user list"), Fault(FaultKind.HANG)
    for fault in (slow, slow, hang, Fault(FaultKind.CROWDED)):
        active_cluster.set_fault(fault)
    lines = ("user  list", "user listing", "user", "user list --verbose", "user list")
    assert [active_cluster.cluster.take_fault(line) for line in lines] == [
        slow,
        hang,
        None,
        slow,
        None,
    ]
    assert active_cluster.cluster.status().faults == (Fault(FaultKind.CROWDED),)
    admin = active_cluster.session().log_in("admin", ADMIN)
    assert admin.refusal(r.GenerateToken(Service.QUORUM)) == messages.TABLE_FULL


def test_clock_skew_fault_expires_tokens(quorum_cluster):
    hsm = quorum_cluster.session().log_in("user1")
    hsm.ask(r.GenerateToken(Service.REGISTRATION))
    quorum_cluster.set_fault(Fault(FaultKind.CLOCK_SKEW, 599))
    assert hsm.ask(r.ListTokens())[0].seconds_left == 1
    quorum_cluster.set_fault(Fault(FaultKind.CLOCK_SKEW, 600))
    assert hsm.ask(r.ListTokens()) == ()
    with_user(quorum_cluster, "user3")
    times = re.findall(r"Time: (.+),", "".join(quorum_cluster.cluster.log_text(FIRST)))
    wanted = {f"{START + timedelta(seconds=s):%m/%d/%y %H:%M:%S.%f}" for s in (0, 600)}
    assert set(times) == wanted


def test_missing_hsm_logs_nothing_and_has_a_new_reboot_counter_when_it_reconnects(
    active_cluster,
):
    active_cluster.set_fault(Fault(FaultKind.HSM_MISSING, 1))
    assert [unit.is_present for unit in active_cluster.cluster.status().units] == [True, False]
    with_user(active_cluster, "user1")
    active_cluster.clear_faults()
    with_user(active_cluster, "user2")
    assert active_cluster.cluster.status().faults == ()
    assert "user1" in "".join(active_cluster.cluster.log_text(FIRST))
    text = "".join(active_cluster.cluster.log_text(SECOND))
    assert "user1" not in text
    assert "Sequence No : 0x0\nReboot counter : 0x2" in text


def test_invalid_or_excess_faults_are_refused(active_cluster):
    for amount in (float("nan"), float("inf"), MAX_FAULT_S + 1, -MAX_FAULT_S - 1):
        with pytest.raises(ValueError, match=re.escape(str(amount))):
            active_cluster.set_fault(Fault(FaultKind.CLOCK_SKEW, amount))
    for _ in range(MOST_FAULTS):
        active_cluster.set_fault(Fault(FaultKind.HANG))
    with pytest.raises(RefusedError, match="Too many faults"):
        active_cluster.set_fault(Fault(FaultKind.HANG))
    assert len(active_cluster.cluster.status().faults) == MOST_FAULTS
    active_cluster.clear_faults()
    with pytest.raises(RefusedError, match="too long"):
        active_cluster.set_fault(Fault(FaultKind.HANG, command="x" * 201))


# --- A cluster file from an earlier release ---

PASSWORDS = {"admin": "a:b", "user1": "short 7", "user2": "word of user2"}


@pytest.fixture
def old(tmp_path):
    with opened_old_file(tmp_path) as cluster:
        yield cluster


def logged_in(cluster, name="user1"):
    hsm, role = FileHsm(cluster), ADMIN if name == "admin" else CU
    assert hsm.ask(r.LogIn(name, role, Secret(PASSWORDS[name]))) == UserRef(name, role)
    return hsm


def test_old_cluster_file_keeps_its_state_and_passwords(old):
    status = old.status()
    assert (status.is_initialised, status.is_activated) == (True, True)
    assert [unit.serial for unit in status.units] == [FIRST, SECOND]
    assert {account.username for account in status.accounts if account.seal} == set(PASSWORDS)
    assert status.quorum_values == (("user", 1), ("quorum", 2))
    assert (status.hsm_type, status.mode) == ("hsm1.medium", "FIPS")
    for name in PASSWORDS:
        hsm = logged_in(old, name)
        again = r.ChangePassword(name, Role(hsm.session.who.role), Secret("short 7"))
        assert hsm.refusal(again) == messages.BAD_PASSWORD


def test_keys_in_old_cluster_file_sign_and_default_to_extractable(old):
    hsm, curve_key = logged_in(old), KeyFilter(label="curve-key")
    keys = hsm.ask(r.ListKeys()).keys
    assert [(key.label, key.use_quorum, key.is_extractable) for key in keys] == [
        ("curve-key_pub", 0, None),
        ("curve-key", 0, True),
        ("release-key_pub", 0, None),
        ("release-key", 2, True),
    ]
    result = hsm.ask(r.Sign(Mechanism.ECDSA, Hash.SHA384, curve_key, b"data"))
    assert len(result.signature) == 96
    hsm.ask(r.SetKeyAttribute(curve_key, "id", "0x01"))
    with Cluster.open(old.path) as again:  # the rewritten file agrees
        assert logged_in(again).ask(r.ListKeys(curve_key)).keys[0].is_extractable


# --- Session locks ---


def test_session_registry_tracks_sessions_from_begin_to_end(tmp_path):
    folder = tmp_path / "sessions"
    mine, yours = SessionRegistry(folder), SessionRegistry(folder)  # like two processes
    yours.sweep()  # the folder does not exist yet
    assert yours.dead(["a", "b", "a"]) == ("a", "b")
    mine.begin("a", "admin/anna")
    mine.begin("../id")
    assert mine.dead(["a"]) == yours.dead(["a"]) == ()
    assert mine.is_logged_in("admin/anna")
    assert yours.is_logged_in("admin/anna")
    assert not yours.is_logged_in("crypto-user/anna")
    with pytest.raises(TimeoutError):
        yours.begin("a")
    assert stat.S_IMODE(folder.stat().st_mode) == 0o700
    for path in folder.iterdir():
        assert "id" not in path.name
        assert stat.S_IMODE(path.stat().st_mode) == 0o600
    for ended in ("a", "a", "never begun"):
        mine.end(ended)
    assert not yours.is_logged_in("admin/anna")
    assert yours.dead(["a", "../id"]) == ("a",)
    mine.close()
    assert yours.dead(["a", "../id"]) == ("../id", "a")
    assert list(folder.iterdir()) == []
