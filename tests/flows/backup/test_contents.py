# SPDX-License-Identifier: Apache-2.0
"""Tests for what a backup contains, for its format, and for the files that are refused."""

import json
import zipfile

import pytest

from approver_gui.errors import FileAccessError, WrongPassphraseError
from approver_gui.flows.backup.archive import CHUNK_BYTES, is_records_backup, open_backup
from approver_gui.flows.backup.contents import JOURNAL
from approver_gui.flows.backup.status import DECISIONS
from approver_gui.journal import JournalEvent
from approver_gui.settings import Settings, save
from tests.flows.backup.homes import (
    CODE,
    ODD_NAMES,
    OTHER_CODE,
    read_independently,
    records_in,
    write_independently,
)

NOT_DECISIONS = """
    JOURNAL_BEGUN TORN_LINE_FOUND RECORDS_BACKED_UP RECORDS_RESTORED TOKEN_OPENED
    SIGNED_FILE_SAVED UNLOCKING_FAILED KEY_CREATED KEY_IMPORTED KEY_RESTORED CARD_TAKEN
    KEY_DELETED KEY_BACKED_UP PASSPHRASE_CHANGED PUBLIC_KEY_EXPORTED RECEIPT_NOTED
    RECEIPT_MISMATCHED REPLY_SHOWN REMINDER_CLOSED REJECTION_RECOGNISED SESSION_ASKED
    SESSION_OPENED SESSION_LOST SESSION_CLOSED CLUSTER_MET CLUSTER_NAMED OTHER_CLUSTER_MEANT
    OTHER_CLUSTER_ANSWERED PUBLIC_KEY_SEEN PUBLIC_KEY_CHANGED LOGIN_TRIED LOGIN_REFUSED
    LOGGED_IN LOGOUT_ASKED LOGOUT_REFUSED LOGGED_OUT REVIEW_HANDED_OUT REVIEW_REPLY_ADDED
    ROSTER_WAIVED OPERATION_FIXED TOKEN_ASKED TOKEN_ISSUED TOKEN_REFUSED TOKEN_HANDED_OUT
    DEAD_FILE_REMOVED TOKEN_VOID FILES_ADDED DRILL_ENDED DELETION_ASKED DELETION_REFUSED
    TOKENS_DELETED CEREMONY_PUT_AWAY ROSTER_LOADED ROSTER_EXPORTED JOURNAL_ARCHIVED REPORT_SAVED
    SIGNATURE_SAVED RECEIPT_SAVED RECEIPT_MATCHED DESTINATION_DISMISSED SETUP_BEGUN
    CODE_SHOWN WITHDRAWAL_SAVED USERS_MISSING
    SETUP_REPORT_SAVED SETUP_TOKEN_SAVED WISHES_CHANGED CLUSTER_CREATED CLUSTER_DELETED
    HSM_CREATED HSM_DELETED PAPERS_TAKEN REQUEST_SAVED REHEARSAL_REQUEST_WRITTEN ROOT_CONFIRMED
    DOUBTS_ACCEPTED AUTHORITY_ASKED AUTHORITY_CHOSEN ISSUING_CERTIFICATE_TAKEN SIGNATURE_ASKED
    CSR_SIGNED SIGNED_CERTIFICATE_TAKEN SIGNED_CERTIFICATE_SAVED INITIALISED CERTIFICATE_PLACED
    TOOL_CONFIGURED REGISTRATION_ASKED REGISTRATION_CANCELLED CLUSTER_KEY_NOTED
    FIRST_LOGIN_ANSWERED
    REHEARSAL_WRITTEN AUTHORITY_MADE AUTHORITY_COMPLETED AUTHORITY_REQUESTED AUTHORITY_CERTIFIED
    AUTHORITY_IMPORTED AUTHORITY_EXPORTED AUTHORITY_BACKED_UP AUTHORITY_RESTORED
    AUTHORITY_DELETED AUTHORITY_BACKUP_SKIPPED
"""
INCLUDED = (
    *("data/clusters.json", "data/roster.json", "data/rosters/earlier/0a.json"),
    *("data/signatures/receipts/0a.json", "data/setups/current.toml", "data/clusters/c/a.crt"),
    *("data/executor/roster.json", "data/executor/0a.receipt.json", "state/replies/0a.json"),
    *("state/operations/0a.rejected.json", "state/profiles/0a.json", "state/payloads/0a.json"),
    *("state/journal.set-aside-20260101T000000Z.jsonl", "data/setups/1/a.cluster-wal"),
)
EXCLUDED = (
    *("data/keys/a.key.json", "data/authorities/a.key.json", "data/received/a.xml"),
    *("state/reviewed/0a", "data/open-requests/c/0a.payload", "state/transcripts/1.txt"),
    *("data/executor/password", "data/executor/password.pending", "data/executor/locking.json"),
    *("data/executor/executor.json", "state/probe/0a.json", "data/rosters/c.json.lock"),
    *("data/.approver-gui-0a.part", "data/setups/1/a.cluster.sessions/1", "config/other.json"),
)


def test_every_event_is_classified_as_a_decision_or_not():
    """Add a new event to DECISIONS if a restore must not undo it, otherwise to this file."""
    assert sorted([*NOT_DECISIONS.lower().split(), *DECISIONS]) == sorted(JournalEvent)


def test_backup_has_the_documented_format_and_only_the_records(old):
    old.write(*INCLUDED, *EXCLUDED)
    journal, seal = old.journal.path.read_bytes(), old.journal.find()[-1].seal

    backup = old.back_up()

    archive = read_independently(backup.file)
    others = (JOURNAL, "state/history/key.jsonl", "data/known-keys/cluster.json")
    assert sorted(archive.namelist()) == sorted(("manifest.json", *others, *INCLUDED))
    assert (archive.read(JOURNAL), backup.files) == (journal, len(others) + len(INCLUDED))
    manifest = {"made_at": f"{old.now:%Y-%m-%dT%H:%M:%SZ}", "last_seal": seal, "holds": True}
    assert json.loads(archive.read("manifest.json")) == manifest
    assert backup.file.name == f"records-{old.now:%Y%m%dT%H%M%SZ}-{seal[:16]}.backup"
    assert (is_records_backup(backup.file), is_records_backup(old.journal.path)) == (
        True,
        False,
    )


def test_records_larger_than_a_chunk_are_restored(old, new, dice):
    (old.places.data / "large").write_bytes(dice.randbytes(3 * CHUNK_BYTES + 1))
    new.restore(old.back_up().file)
    assert records_in(new.folder) == records_in(old.folder)


@pytest.mark.linux_only("it creates a link")
def test_root_ca_folders_and_links_are_listed_as_not_included(old, tmp_path):
    save(old.places.settings_file, Settings(ca_folders=(str(tmp_path / "root"),)))
    (link := old.places.data / "link").symlink_to(old.places.settings_file)
    backup = old.back_up()
    assert backup.not_included == (tmp_path / "root", link)
    assert "data/link" not in read_independently(backup.file).namelist()


@pytest.mark.linux_only("Windows does not allow these names")
def test_names_that_windows_forbids_are_replaced_and_restored(old, new):
    old.write(*(f"data/{name}/{name}" for name in (*ODD_NAMES, "\udcff", "\xc4", "\xe4")))
    backup = old.back_up()
    names = read_independently(backup.file).namelist()
    assert len({name.upper() for name in names}) == len(names)
    assert not set(":?\\") & set("".join(names))
    new.restore(backup.file)
    assert records_in(new.folder) == records_in(old.folder)


def test_wrong_code_is_told_apart_from_damage(old):
    with pytest.raises(WrongPassphraseError):
        open_backup(old.back_up().file, OTHER_CODE)


def test_truncated_extended_or_changed_backup_is_refused(old):
    file = old.back_up().file
    data = file.read_bytes()
    cut = [data[:size] for size in (0, 10, 30, 63, 70, 79, len(data) // 2, len(data) - 1)]
    changed = [data[:at] + bytes([data[at] ^ 1]) + data[at + 1 :] for at in (0, 40, 99, -2)]
    for damaged in (*cut, *changed, data + b"\0"):
        file.write_bytes(damaged)
        with pytest.raises(FileAccessError):
            open_backup(file, CODE)


@pytest.mark.long
@pytest.mark.parametrize(
    "names",
    [
        *([name] for name in ("../a", "data/../a", "/data/a", "C:/data/a", "data/C:a", "data")),
        *([name] for name in ("data\\..\\a", "data/..\\a", "data//a", "data/./a", "data/a/")),
        *([name] for name in ("data/nul.txt", "data/a.", "data/a ", "data/AUTHOR~1/a")),
        *(
            [name]
            for name in ("data/KEYS/a", "data/keys\uf000/a", "data/..\uf000/a", "data/keys")
        ),
        *([name] for name in ("state/restoring", "data/a\0b", "data/" + "a" * 256, JOURNAL)),
        *([name] for name in (*EXCLUDED, "manifest.json", "data" + "/a" * 600)),
        *(["data/a", other] for other in ("data/a", "data/A", "data/a/b", "data/a\uf000")),
        *(["data/a/b", other] for other in ("data/a", "data/A/c")),
    ],
    ids=lambda names: ascii(names)[:40],
)
def test_unsafe_excluded_or_conflicting_name_is_refused(tmp_path, names):
    members = [(name, b"") for name in (JOURNAL, *names)]
    with pytest.raises(FileAccessError):
        open_backup(write_independently(tmp_path / "file", members), CODE)


@pytest.mark.parametrize(
    ("field", "value", "reason"),
    [
        ("file_size", 257 * 2**20, "size limits"),
        ("file_size", 1, "damaged"),
        ("CRC", 1, "damaged"),
        ("flag_bits", 1, "damaged"),
        ("compress_type", zipfile.ZIP_BZIP2, "damaged"),
    ],
)
def test_member_that_is_too_large_or_misdescribed_is_refused(tmp_path, field, value, reason):
    def edit(archive):
        setattr(archive.getinfo("data/a"), field, value)

    members = [(JOURNAL, b""), ("data/a", b"content")]
    assert open_backup(write_independently(tmp_path / "file", members), CODE).backup.files == 2
    with pytest.raises(FileAccessError) as refusal:
        open_backup(write_independently(tmp_path / "file", members, edit), CODE)
    assert reason in str(refusal.value.detail)


def test_backup_without_a_journal_is_refused(tmp_path):
    with pytest.raises(FileAccessError):
        open_backup(write_independently(tmp_path / "file", [("data/a", b"")]), CODE)
