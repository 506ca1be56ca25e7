# SPDX-License-Identifier: Apache-2.0
"""Tests for the cluster file: atomic transactions and rejection of invalid files."""

import os
import resource
import sqlite3
import stat
from contextlib import closing, contextmanager, suppress
from dataclasses import replace

import pytest

from approver_gui.errors import FileAccessError, HsmOutcomeUnknownError, HsmUnreachableError
from approver_gui.hsm.embedded.audit import LogEvent, LogLine
from approver_gui.hsm.embedded.state import (
    Account,
    ClusterData,
    Fault,
    FaultKind,
    SimulatedHsm,
    StoredKey,
    StoredToken,
)
from approver_gui.hsm.embedded.store import (
    ClusterSettings,
    Store,
    check_sum,
    create,
    dump,
    load,
)
from approver_gui.hsm.types import Service

EVENT = LogEvent("CN_LOGIN", 0xD)
SERIALS = frozenset({"A", "B"})
EMPTY = ClusterData(units=(SimulatedHsm("A"), SimulatedHsm("B")), accounts={})


def an_account(name="user1", tries=0):
    return Account(name, "crypto-user", b"seal", SERIALS, tries)


def a_key(handle=0x220D, size=40):
    attributes = (("extractable", "false"), ("never-extractable", "true"))
    return StoredKey(
        handle, "label", "private-key", "rsa", "user1", b"k" * size, attributes, SERIALS
    )


def put(turn, *accounts):
    merged = {**turn.state.accounts, **{a.username: a for a in accounts}}
    turn.state = replace(turn.state, accounts=merged)


def state_in(path):
    with closing(Store(path)) as store, store.turn() as turn:
        return turn.state


@pytest.fixture
def path(tmp_path):
    path = tmp_path / "cluster.db"
    create(path, EMPTY)
    return path


@pytest.fixture
def store(path):
    with closing(Store(path)) as store:
        yield store


# --- Persistence ---


def test_committed_state_survives_reopening(path, store):
    with store.turn() as turn:
        put(turn, an_account("user2"), an_account("user1"))
        news = {"next_handle": 8, "quorum_values": {"quorum": 2}}
        turn.state = replace(turn.state, keys={7: a_key(7)}, **news)
    with store.turn() as turn:
        put(turn, an_account("user2", tries=3))
        turn.state = replace(turn.state, keys={})
        wanted = turn.state
    store.close()

    reloaded = state_in(path)
    assert reloaded == wanted
    assert list(reloaded.accounts) == ["user2", "user1"], "in the order of their making"


def test_failed_transaction_changes_nothing(store):
    with suppress(KeyError), store.turn() as turn:
        put(turn, an_account("user2"))
        turn.events.append((1, "", EVENT))
        raise KeyError
    with store.turn() as turn:
        assert turn.state == EMPTY
    assert list(store.read_log("A")) == []


def test_commit_writes_only_changed_rows_to_durable_private_files(path, store):
    with store.turn() as turn:
        put(turn, *(an_account(f"user{number}") for number in range(50)))
    written = store._connection.total_changes
    with store.turn() as turn:
        put(turn, an_account("user7", tries=1))
    assert store._connection.total_changes - written == 1
    ask = store._connection.execute
    assert ask("PRAGMA synchronous").fetchone() == (2,)
    assert ask("PRAGMA journal_mode").fetchone() == ("wal",)
    modes = {file.name: stat.S_IMODE(file.stat().st_mode) for file in path.parent.iterdir()}
    assert modes == dict.fromkeys(("cluster.db", "cluster.db-wal", "cluster.db-shm"), 0o600)


# --- The log ---


def test_log_sequence_numbers_restart_only_when_a_missing_hsm_reconnects(path, store):
    def log(store, *, is_present=True):
        with store.turn() as turn:
            units = (SimulatedHsm("A"), SimulatedHsm("B", is_present=is_present))
            turn.state = replace(turn.state, units=units)
            turn.events += [(10, "id", EVENT), (11, "id", EVENT)]

    log(store)
    log(store, is_present=False)
    log(store)
    store.close()
    with closing(Store(path)) as again:
        log(again)
        a, b = (list(again.read_log(serial)) for serial in ("A", "B"))
    assert [(line.reboot, line.sequence) for line in a] == [(1, at) for at in range(8)]
    starts = [(1, 0), (1, 1), (2, 0), (2, 1), (2, 2), (2, 3)]
    assert [(line.reboot, line.sequence) for line in b] == starts
    assert [line.at_us for line in a] == [10, 11] * 4
    assert {line.event for line in a} == {EVENT}


def test_reading_long_log_includes_concurrent_writes(store):
    with store.turn() as turn:
        turn.events += [(number, "", EVENT) for number in range(1_200)]
    reading = store.read_log("A")
    assert next(reading).sequence == 0
    with store.turn() as turn:
        turn.events.append((1_200, "", EVENT))
    assert [line.sequence for line in reading] == list(range(1, 1_201))


# --- Concurrency ---


def test_locked_file_is_reported_as_busy(path, store):
    store._connection.execute("PRAGMA busy_timeout = 1")
    with (
        closing(Store(path)) as other,
        other.turn(),
        pytest.raises(HsmUnreachableError, match="busy"),
        store.turn(),
    ):
        pytest.fail("two at once")
    with store.turn() as turn:
        put(turn, an_account())


# --- Invalid files are refused and left unchanged ---


def refused(path):
    """Assert that opening fails and changes no file. Return the error message."""

    def snapshot():
        return {
            file.name: file.read_bytes() for file in path.parent.iterdir() if file.is_file()
        }

    before = snapshot()
    with pytest.raises(HsmUnreachableError) as caught:
        Store(path)
    assert snapshot() == before
    return str(caught.value)


def run_sql(path, *statements):
    with closing(sqlite3.connect(path)) as connection:
        for statement in statements:
            connection.execute(statement)
        connection.commit()


NO_DATABASES = (b"", b"x", b"SQLite format 3\0" + bytes(4096), bytes(8192))


@pytest.mark.parametrize("content", [*NO_DATABASES, "DELETE", "WAL"], ids=range(6))
def test_missing_file_or_foreign_database_is_refused(tmp_path, content):
    path = tmp_path / "cluster.db"
    assert "does not exist" in refused(path)
    if isinstance(content, str):
        create_it = "CREATE TABLE bookmarks (url TEXT)"
        run_sql(path, f"PRAGMA journal_mode = {content}", create_it)
    else:
        path.write_bytes(content)
    assert "Invalid embedded cluster file" in refused(path)


@pytest.mark.usefixtures("fifo_timeout")
def test_folders_and_pipes_are_refused_without_blocking(tmp_path):
    os.mkfifo(tmp_path / "pipe")
    for path in (tmp_path, tmp_path / "pipe"):
        with pytest.raises(HsmUnreachableError):
            Store(path)


WITHOUT_SENSE = check_sum("settings", "", "{}").hex()


@pytest.mark.parametrize(
    "statement",
    [
        "PRAGMA user_version = 0",
        "CREATE TRIGGER t AFTER INSERT ON facts BEGIN DELETE FROM log; END",
        "CREATE TABLE more (x)",
        "ALTER TABLE log ADD COLUMN more",
        "DROP TABLE log",
        "UPDATE facts SET body = '{}'",
        "UPDATE facts SET body = replace(body, '8717', '8718')",
        "UPDATE facts SET body = 7",
        "UPDATE facts SET sum = 'text'",
        "UPDATE facts SET kind = 'settlings'",
        "UPDATE facts SET name = 'other'",
        "DELETE FROM facts",
        "UPDATE facts SET body = cast(x'ff' AS TEXT)",
        "INSERT INTO facts SELECT 9, 'account', 'a', body, sum FROM facts",
        "UPDATE facts SET body = cast(zeroblob(2000000) AS TEXT)",
        f"UPDATE facts SET body = '{{}}', sum = x'{WITHOUT_SENSE}'",
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 200000)"
        " INSERT INTO facts (kind, name, body, sum) SELECT 'account', i, '', '' FROM n",
    ],
)
def test_manually_edited_file_is_refused(path, statement):
    run_sql(path, statement)
    assert "Invalid embedded cluster file" in refused(path)


def test_file_from_newer_version_has_specific_error(path):
    run_sql(path, "PRAGMA user_version = 3")
    assert "newer version" in refused(path)


def test_damaged_file_is_refused_unless_its_data_is_intact(path):
    with closing(Store(path)) as store, store.turn() as turn:
        put(turn, *(an_account(f"user{number}") for number in range(40)))
        turn.events += [(number, "", EVENT) for number in range(30)]
        wanted = turn.state
    whole = path.read_bytes()
    damaged = path.with_name("hurt.db")

    def judge(content):
        """Return whether a cluster file with this content is refused.

        If the file is accepted, assert that its data is intact.
        """
        damaged.write_bytes(content)
        try:
            with closing(Store(damaged)) as store:
                with store.turn() as turn:
                    assert turn.state == wanted
                assert [line.sequence for line in store.read_log("A")] == list(range(30))
        except HsmUnreachableError:
            return True
        return False

    places = range(0, len(whole), 2_017)
    flips = [judge(whole[:at] + bytes([whole[at] ^ 0x10]) + whole[at + 1 :]) for at in places]
    assert all(judge(whole[:end]) for end in range(0, len(whole), 10_240))
    assert sum(flips) > len(flips) / 4  # the other flips hit unused bytes


def test_crash_during_wal_checkpoint_loses_nothing(path, store):
    """The crash occurs after the first page, with the new file size, was written."""
    with store.turn() as turn:
        put(turn, *(an_account(f"user{number}") for number in range(100)))
        wanted = turn.state
    before = path.read_bytes()
    log = path.with_name("cluster.db-wal").read_bytes()
    store._connection.execute("PRAGMA wal_checkpoint(FULL)")
    after = path.read_bytes()
    assert len(after) > len(before)
    left = path.with_name("left.db")
    left.write_bytes(after[:4096] + before[4096:])
    left.with_name("left.db-wal").write_bytes(log)
    assert state_in(left) == wanted


@pytest.mark.parametrize(
    "statement",
    [
        "UPDATE log SET body = replace(body, 'LOGIN', 'LOGON')",
        "DELETE FROM log WHERE sequence = 1",
    ],
)
def test_reading_damaged_log_raises(path, store, statement):
    with store.turn() as turn:
        turn.events += [(at_us, "", EVENT) for at_us in range(3)]
    store.close()
    run_sql(path, statement)
    with closing(Store(path)) as again, pytest.raises(HsmUnreachableError):
        list(again.read_log("A"))


def test_create_refuses_existing_file_or_leftover_wal(path):
    before = path.read_bytes()
    with pytest.raises(FileAccessError, match="File exists"):
        create(path, EMPTY)
    assert path.read_bytes() == before
    path.with_name("cluster.db-wal").write_bytes(b"left")
    path.unlink()
    with pytest.raises(FileAccessError, match="File exists"):
        create(path, EMPTY)
    assert not path.exists()


# --- Disk errors ---


def test_full_disk_changes_nothing_and_next_transaction_succeeds(store):
    (pages,) = store._connection.execute("PRAGMA page_count").fetchone()
    store._connection.execute(f"PRAGMA max_page_count = {pages}")
    with pytest.raises(FileAccessError, match="No space left"), store.turn() as turn:
        turn.state = replace(turn.state, keys={7: a_key(7, size=100_000)})
    store._connection.execute("PRAGMA max_page_count = 1000000")
    with store.turn() as turn:
        assert turn.state == EMPTY
        put(turn, an_account())
    store._connection.execute("PRAGMA query_only = ON")
    with pytest.raises(FileAccessError, match="readonly"), store.turn() as turn:
        put(turn, an_account("user2"))


@contextmanager
def no_file_longer_than(size):
    """Limit the size of any file that this process writes."""
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, before[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, before)


def test_partly_failed_commit_raises_outcome_unknown(path, store):
    with store.turn() as turn:
        put(turn, an_account("user1"))
    size = path.with_name("cluster.db-wal").stat().st_size
    with (
        pytest.raises(HsmOutcomeUnknownError, match="unknown"),
        no_file_longer_than(size + 100),
        store.turn() as turn,
    ):
        put(turn, an_account("user2"))
    with store.turn() as turn:
        assert set(turn.state.accounts) == {"user1"}
    assert set(state_in(path).accounts) == {"user1"}


def test_path_may_contain_uri_special_characters(tmp_path):
    folder = tmp_path / "a ?b#c%20d"
    folder.mkdir()
    path = folder / "cluster?mode=memory&x.db"
    create(path, EMPTY)
    assert state_in(path) == EMPTY
    assert path.exists()


# --- Serialisation (test_records.py covers type parsing) ---

ACCOUNT = Account("user1", "crypto-user", b"\0seal", frozenset({"B", "A"}), 2, None, b"PEM")
KEY = StoredKey(
    handle=0x220D,
    label='a "label"\n\ud800\u202e',
    key_class="private-key",
    key_type="rsa",
    owner="user1",
    material=b"\xff" * 40,
    attributes=(("sign", "true"), ("id", '"0x"')),
    on=frozenset({"A"}),
    shared_with=("user2",),
    manage_quorum=2,
    use_quorum=2,
)
TOKEN = StoredToken(b"\1" * 32, b"\2" * 160, Service.USER, 0, "admin", "admin", "id", 1_700_000)
SETTINGS = ClusterSettings(
    units=(SimulatedHsm("A"), SimulatedHsm("B", is_present=False)),
    quorum_values={"user": 1, "quorum": 3},
    next_handle=7,
    needs_two_units=False,
    faults=(Fault(FaultKind.SLOW, 0.5, "user list"), Fault(FaultKind.HSM_MISSING, 1)),
    reboots={"A": 1, "B": 2},
)
LINE = LogLine(1, 2, 3, 4, LogEvent("CN_LOGIN", 0xD, username="admin"))


@pytest.mark.parametrize(
    "value", [ACCOUNT, KEY, TOKEN, SETTINGS, LINE], ids=lambda value: type(value).__name__
)
def test_value_round_trips_through_dump_and_load(value):
    untrusted = dump(value)
    assert untrusted.isascii()
    again = load(type(value), untrusted)
    assert again == value
    assert dump(again) == untrusted


def test_load_preserves_number_and_enum_types():
    settings = load(ClusterSettings, dump(SETTINGS))
    assert [type(fault.amount) for fault in settings.faults] == [float, int]
    assert settings.faults[0].kind is FaultKind.SLOW
    assert load(StoredToken, dump(TOKEN)).service is Service.USER


def changed(value, old, new):
    assert old in dump(value)
    return dump(value).replace(old, new)


@pytest.mark.parametrize(
    ("kind", "untrusted"),
    [
        *((Account, odd) for odd in ("", "{}", "null", "[" * 100_000, f"{dump(ACCOUNT)} ")),
        (Account, changed(ACCOUNT, '"mfa_key":"UEVN"', '"mfa_key":"UEVN","extra":1')),
        (Account, changed(ACCOUNT, '["A","B"]', '["B","A"]')),
        (Account, changed(ACCOUNT, '["A","B"]', '["A","A"]')),
        (Account, changed(ACCOUNT, '"wrong_tries":2', '"wrong_tries":NaN')),
        (Account, changed(ACCOUNT, '"wrong_tries":2', '"wrong_tries":1,"wrong_tries":2')),
        *((ClusterSettings, changed(SETTINGS, "0.5", odd)) for odd in ("1e999", "0.50")),
        (ClusterSettings, changed(SETTINGS, ":7", ":" + "7" * 10_000)),
    ],
)
def test_load_rejects_non_canonical_text(kind, untrusted):
    with pytest.raises(ValueError):  # noqa: PT011  any words will do
        load(kind, untrusted)
