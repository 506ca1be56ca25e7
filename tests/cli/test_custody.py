# SPDX-License-Identifier: Apache-2.0
"""Tests for the custody that approval keys and CA keys share, through their commands."""

import re
from dataclasses import dataclass

import pytest

from approver_gui.flows.approving.own_keys.key_management import KeyManager
from approver_gui.journal import Journal
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import KeyStore, no_keyring
from tests.cli.codes import DONE
from tests.keys.stand_ins import FAST_ARGON2, OTHER_PASSPHRASE, PASSPHRASE, a_key, secret


@dataclass(frozen=True)
class Kind:
    command: tuple[str, ...]
    create: tuple[str, ...]
    fact: str
    backup_events: tuple[str, ...]  # begun, failed and done, as every release stores them
    deleted_event: str


KEY = Kind(
    ("keys",),
    ("create", "--passphrase-only"),
    "key",
    ("backup_begun", "backup_failed", "key_backed_up"),
    "key_deleted",
)
CA = Kind(
    ("cluster", "authority"),
    ("make", "--passphrase-only", "--bits", "2048"),
    "authority",
    ("authority_backup_begun", "authority_backup_failed", "authority_backed_up"),
    "authority_deleted",
)


def custody_of(console, kind):
    places, clock = console.places, console.clock
    journal = Journal(places.journal_file, clock)
    if kind is KEY:
        store = KeyStore(places.keys_folder, no_keyring, clock, FAST_ARGON2)
        return KeyManager(store, journal), store, journal
    # Windows runs the other case, and cannot load the coordinator.
    from approver_gui.features.setup.authority_management import AuthorityManager
    from approver_gui.features.setup.cluster.authority import CaStore

    store = KeyStore(places.authorities_folder, no_keyring, clock, FAST_ARGON2, AUTHORITY)
    authorities = CaStore(places.authorities_folder, store, clock)
    return AuthorityManager(authorities, journal), store, journal


@pytest.mark.parametrize(
    "kind",
    [KEY, pytest.param(CA, marks=pytest.mark.linux_only("coordinator"))],
    ids=["key", "CA"],
)
def test_both_kinds_of_key_have_the_same_custody(console, tmp_path, kind):
    def run(*arguments, typed=()):
        console.asked.clear()
        return console.run(*kind.command, *arguments, typed=typed)

    def deletion_warning():
        result = run("delete", "ours", "--confirm", "another")
        assert "was not deleted" in result.err
        return " ".join(result.err.split())

    (drive := tmp_path / "drive").mkdir()
    backup = drive / "ours.json"
    custody, store, journal = custody_of(console, kind)
    assert run(*kind.create, "ours", typed=[PASSPHRASE] * 2).code == DONE
    assert "no record of a backup" in deletion_warning()

    # A backup counts only with its code.
    custody.begin_backup("ours", secret(), backup)
    assert custody.needs_backup("ours")
    custody.discard_backup("ours", backup)
    assert list(drive.iterdir()) == []
    saved = run("backup", "ours", "--out", backup, typed=[PASSPHRASE])
    code = re.search(r"(\w{5}-){5}\w{5}", saved.out)[0]
    assert sorted(drive.iterdir()) == [*custody.backup_files(backup)]
    assert not custody.needs_backup("ours")
    assert "was once written" in deletion_warning()
    begun, failed, done = kind.backup_events
    entries = journal.find(*kind.backup_events, **{kind.fact: "ours"})
    assert [entry.event for entry in entries] == [begun, failed, begun, done]

    # A used name and a smart card are refused before any secret is requested.
    card = SmartCardKey("card", console.clock(), "card.so", "S1", "Card", "01", a_key().public)
    store.on_cards.add(card)
    for arguments, problem in (
        ((*kind.create, "OURS"), "already in use"),
        (("restore", backup, "--passphrase-only"), "already in use"),
        (("backup", "card", "--out", drive / "card.json"), "is on a smart card"),
    ):
        assert problem in run(*arguments).err
        assert console.asked == []
    assert custody.deletion_warning("card") is None

    # A change of passphrase outdates the backup, which still restores the deleted key.
    custody.change_passphrase("ours", secret(), secret(OTHER_PASSPHRASE))
    assert custody.needs_backup("ours")
    assert "current passphrase does not open" in deletion_warning()
    assert run("delete", "ours", typed=["ours"]).code == DONE
    assert journal.find(kind.deleted_event, **{kind.fact: "ours"})
    assert run("restore", backup, "--passphrase-only", typed=[code, PASSPHRASE]).code == DONE
    assert custody.last_backups()["ours"].was_used
    assert not custody.needs_backup("ours")
