# SPDX-License-Identifier: Apache-2.0
"""Benchmarks the coordinator's window with a large cluster.

``bench/main.py`` calls it. The embedded cluster has 1,000 users and 3,000 keys and is
accessed through the driver. The journal has 1,000,000 entries. For comparison, the same steps
are run with only a few users, keys and entries.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bench.figures import child, say

from approver_gui.flows.ceremony.collecting import ID_DIGITS
from approver_gui.flows.rehearsal import rehearsal_cluster
from approver_gui.hsm.embedded.access import place
from approver_gui.hsm.embedded.state import Account, ClusterData, StoredKey
from approver_gui.hsm.embedded.store import Store
from approver_gui.hsm.types import Role
from approver_gui.journal import Fact, JournalEvent
from approver_gui.journal.entry import NO_SEAL, line_of, with_hash
from approver_gui.settings import AppFolders

USERS = 1_000
KEYS = 3_000
ENTRIES = 1_000_000
APPROVERS = 8
"""The number of users that every third key is shared with."""
STEPS = (
    "opening the window",
    "connecting",
    "logging in",
    "opening the Team tab",
    "filtering keys",
    "filtering people",
    "listing ceremonies",
    "filtering ceremonies",
    "opening the journal",
    "filtering the journal",
    "opening the Set-up tab",
    "opening the Certificates tab",
    "starting a new operation",
    "choosing a key",
)
"""The steps for which the child process reports its longest stall, in order."""


def crowd(file: Path) -> None:
    """Visit every page with a few users and keys, and then with thousands.

    Args:
        file: The state file of the embedded benchmark cluster. The additional users
            and keys are written to it.
    """
    few_ms = max(_stalls(file.parent / "few").values())
    store = Store(file)
    with store.turn() as turn:
        turn.state = _crowded(turn.state)
    store.close()
    home = file.parent / "many"
    journal = AppFolders.under(home).journal_file
    journal.parent.mkdir(parents=True)
    long_journal(journal)
    stalls = _stalls(home)
    where, many_ms = max(stalls.items(), key=lambda item: item[1])
    say(
        f"longest stall, {USERS:,} users and {KEYS:,} keys / small cluster",
        f"{many_ms / few_ms:.2f}",
    )
    say(f"  slowest step: {where}", f"{many_ms:.0f} ms", "<= 100 ms")
    for step, stall_ms in stalls.items():
        say(f"  {step}", f"{stall_ms:.0f} ms")


def _stalls(home: Path) -> dict[str, float]:
    """Return the longest GUI thread stall of each step, in ms."""
    _, gaps = child("crowd", home)
    return dict(zip(STEPS, gaps, strict=True))


def _crowded(state: ClusterData) -> ClusterData:
    """Return the cluster state enlarged with many copies of its users and keys."""
    model = state.accounts[place(Role.CRYPTO_USER, rehearsal_cluster.USERS[1])]
    accounts = dict(state.accounts)
    for at in range(USERS - len(accounts)):
        role = Role.ADMIN if at % 10 == 0 else Role.CRYPTO_USER
        account: Account = replace(model, username=f"person{at:04}", role=role)
        if at % 7 == 0:
            account = replace(account, quorum_key=None)
        accounts[place(role, account.username)] = account
    shared = tuple(
        user.username
        for user in accounts.values()
        if user.role == Role.CRYPTO_USER and user.username != rehearsal_cluster.USERS[0]
    )[:APPROVERS]
    pair = [key for key in state.keys.values() if key.label == rehearsal_cluster.LABEL]
    keys: dict[int, StoredKey] = dict(state.keys)
    handle = state.next_handle
    for at in range((KEYS - len(keys)) // 2):
        for half in pair:
            some = shared if half.shared_with and at % 3 == 0 else half.shared_with
            label = f"payments-{at:04}"
            attributes = tuple(
                (name, f'"{label}"' if name == "label" else value)
                for name, value in half.attributes
            )
            keys[handle] = replace(
                half, handle=handle, label=label, attributes=attributes, shared_with=some
            )
            handle += 1
    return replace(state, accounts=accounts, keys=keys, next_handle=handle)


def long_journal(path: Path) -> None:
    """Write a journal with 1,000,000 entries that covers 40,000 ceremonies."""
    at = datetime(2020, 1, 1, tzinfo=UTC)
    ceremony_id = ""
    entry = with_hash(1, at, JournalEvent.JOURNAL_BEGUN, {}, NO_SEAL)
    with path.open("wb") as file:
        file.write(line_of(entry))
        while entry.number < ENTRIES:
            for event, facts in _DAY:
                at += timedelta(seconds=180)
                entry_facts = {"ceremony": ceremony_id} if facts is _CEREMONY_FACTS else facts
                entry = with_hash(entry.number + 1, at, event, entry_facts, entry.seal)
                if event == JournalEvent.OPERATION_FIXED:
                    ceremony_id = entry.seal[:ID_DIGITS]
                file.write(line_of(entry))


_CEREMONY_FACTS: Mapping[str, Fact] = {}
_OPERATION_FACTS: Mapping[str, Fact] = {
    "operation": "sign",
    "words": "Sign a.bin once.",
    "requester": "user1",
    "needed": 2,
}
_LOGIN_FACTS: Mapping[str, Fact] = {"username": "user1"}
_DAY = (
    (JournalEvent.OPERATION_FIXED, _OPERATION_FACTS),
    (JournalEvent.TOKEN_ASKED, _CEREMONY_FACTS),
    (JournalEvent.TOKEN_ISSUED, _CEREMONY_FACTS),
    (JournalEvent.EXECUTION_BEGUN, _CEREMONY_FACTS),
    (JournalEvent.EXECUTION_DONE, _CEREMONY_FACTS),
    *((JournalEvent.LOGIN_TRIED, _LOGIN_FACTS), (JournalEvent.LOGGED_IN, _LOGIN_FACTS)) * 10,
)
