# SPDX-License-Identifier: Apache-2.0
"""Tests for CA management, including journal and drive failures."""

import shutil

import pytest

from approver_gui.errors import FileAccessError, JournalError, RefusedError
from approver_gui.features.setup.authority_management import (
    AuthorityManager,
    backup_certificate_path,
    free_backup_path,
)
from approver_gui.journal import Fact, Journal
from approver_gui.keys.store import Protection
from tests.features.setup.cluster.authority_harness import (
    OURS,
    AuthorityHarness,
    a_certificate,
    a_request,
)
from tests.flows.harness import FailingJournal
from tests.keys.stand_ins import secret

pytestmark = pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl")
KEYRING = Protection.KEYRING


@pytest.fixture
def ca_env(tmp_path):
    return AuthorityHarness(tmp_path)


@pytest.fixture
def journal(tmp_path, ca_env):
    return FailingJournal(tmp_path / "journal.jsonl", ca_env.clock)


@pytest.fixture
def ca_manager(ca_env, journal):
    return AuthorityManager(ca_env.authorities, journal)


@pytest.fixture
def ours(ca_manager):
    return ca_manager.make("ours", secret(), KEYRING, OURS, bits=2048)


def event_names(journal: Journal, **facts: Fact) -> list[str]:
    return [entry.event for entry in journal.find(**facts)]


def test_ca_is_created_only_if_its_creation_can_be_journalled(ca_env, ca_manager, journal):
    journal.fails_at = ("authority_making_begun",)
    with pytest.raises(JournalError):
        ca_manager.make("ours", secret(), KEYRING, OURS, bits=2048)
    assert not ca_env.folder.exists()
    journal.fails_at = ()
    ours = ca_manager.make("ours", secret(), KEYRING, OURS, bits=2048)
    (begun, created) = journal.find(authority="ours")
    assert (begun.event, created.event) == ("authority_making_begun", "authority_made")
    assert created.facts["fingerprint"] == ours.fingerprint.hex()
    assert created.facts["key_fingerprint"] == ours.key_fingerprint.hex()
    assert created.facts["protection"] == "keyring+passphrase"


@pytest.mark.usefixtures("ours")
def test_csr_is_signed_only_if_the_signing_can_be_journalled(ca_manager, journal):
    ca_manager.sign_csr("ours", secret(), a_request())
    (entry,) = [
        entry for entry in journal.find(authority="ours") if entry.event == "csr_signed"
    ]
    events = event_names(journal, key_fingerprint=entry.facts["key_fingerprint"])
    assert events == ["csr_signing_begun", "csr_signed"]
    assert len(str(entry.facts["request"])) == 64
    for event in ("csr_signing_begun", "csr_signed"):
        journal.fails_at = (event,)
        with pytest.raises(JournalError):
            ca_manager.sign_csr("ours", secret(), a_request())


@pytest.mark.usefixtures("ours")
def test_backup_is_written_with_its_certificate_or_not_at_all(
    ca_manager, journal, tmp_path, ours
):
    path = tmp_path / "ours.backup"

    ca_manager.back_up("ours", secret(), path)
    assert backup_certificate_path(path).read_bytes() == ours.certificate

    other = tmp_path / "other.backup"
    backup_certificate_path(other).write_bytes(b"somebody's")
    with pytest.raises(FileAccessError):
        ca_manager.back_up("ours", secret(), other)
    assert not other.exists()
    assert backup_certificate_path(other).read_bytes() == b"somebody's"

    third = tmp_path / "third.backup"
    journal.fails_at = ("authority_backed_up",)
    with pytest.raises(JournalError):
        ca_manager.back_up("ours", secret(), third)
    assert not third.exists()


@pytest.mark.usefixtures("ours")
def test_backup_counts_only_after_confirmation_and_only_for_the_same_ca(ca_manager, tmp_path):
    (drive := tmp_path / "drive").mkdir()
    abandoned = free_backup_path(drive, "ours")
    ca_manager.begin_backup("ours", secret(), abandoned)
    path = free_backup_path(drive, "ours")
    assert (path != abandoned, ca_manager.needs_backup("ours")) == (True, True)
    ca_manager.discard_backup("ours", abandoned)
    assert (list(drive.iterdir()), ca_manager.needs_backup("ours")) == ([], True)

    code = ca_manager.begin_backup("ours", secret(), path)
    ca_manager.confirm_backup("ours", path)
    assert not ca_manager.needs_backup("ours")

    ca_manager.delete("ours", "ours")
    ca_manager.make("ours", secret(), KEYRING, OURS, bits=2048)
    assert ca_manager.needs_backup("ours")
    certificate = backup_certificate_path(path)
    ca_manager.restore(path, certificate, secret(), code, name="old", protection=KEYRING)
    assert {name: last.was_used for name, last in ca_manager.last_backups().items()} == {
        "old": True
    }


def test_incomplete_ca_rejects_a_certificate_for_another_key(
    ca_env, ca_manager, journal, tmp_path
):
    ca_env.store.create("ours", secret(), KEYRING, 2048)
    path = tmp_path / "other.crt"
    path.write_bytes(a_certificate())

    with pytest.raises(RefusedError, match="key does not match the certificate"):
        ca_manager.attach("ours", path)
    ca_info = ca_manager.complete("ours", secret(), OURS)

    assert ca_manager.inventory().ca_infos == (ca_info,)
    assert event_names(journal, authority="ours") == [
        "authority_completion_begun",
        "authority_completion_failed",
        "authority_completion_begun",
        "authority_completed",
    ]


@pytest.mark.usefixtures("ours")
def test_backup_of_another_ca_with_the_same_name_does_not_count(ca_manager, journal, tmp_path):
    ca_manager.back_up("ours", secret(), tmp_path / "ours.json", lambda _code: None)
    assert not ca_manager.needs_backup("ours")
    (folder := tmp_path / "other").mkdir()
    other = AuthorityHarness(folder)
    own = AuthorityManager(other.authorities, Journal(folder / "journal.jsonl", other.clock))
    own.make("ours", secret(), KEYRING, OURS, bits=2048)
    assert AuthorityManager(other.authorities, journal).needs_backup("ours")
