# SPDX-License-Identifier: Apache-2.0
"""Management of issuing CAs, with a journal entry before and after each action.

The methods mirror those of ``cluster.authority.CaStore``, but take files instead of bytes.
"""

import os
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from pathlib import Path

from approver_gui.cluster import reading
from approver_gui.errors import RefusedError
from approver_gui.features.setup.cluster import chains, issuing
from approver_gui.features.setup.cluster.authority import (
    YEARS,
    AuthorityInventory,
    CaInfo,
    CaStore,
    Subject,
    chain_for_key,
)
from approver_gui.features.setup.cluster.certificates import (
    ClusterCertificates,
    TrustedRoots,
    fingerprint,
)
from approver_gui.flows.approving.own_keys.custody import (
    CustodyTerms,
    KeyCustody,
    journalled_task,
)
from approver_gui.flows.approving.own_keys.key_management import (
    MAX_KEY_FILE_BYTES,
    KeyBackupFile,
    inspect_backup,
)
from approver_gui.flows.user_files import (
    companion_file,
    names_in,
    read_file,
    require_free,
    write_file,
)
from approver_gui.journal import Entry, Journal, JournalEvent, Task
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.passphrase import FILE_NAME, KEY_NAME, SUBJECT, refuse_secret_in
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import Protection
from approver_gui.signing.checks import Finding
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

BACKUP_SUFFIX = ".ca-backup.json"
_CA_KEYS = CustodyTerms(
    noun="CA",
    name_fact="authority",
    fingerprint_fact="key_fingerprint",
    backup=Task.AUTHORITY_BACKUP,
    deletion=Task.AUTHORITY_DELETION,
    backed_up=JournalEvent.AUTHORITY_BACKED_UP,
    restored=JournalEvent.AUTHORITY_RESTORED,
    deleted=JournalEvent.AUTHORITY_DELETED,
    added=(
        JournalEvent.AUTHORITY_MADE,
        JournalEvent.AUTHORITY_COMPLETED,
        JournalEvent.AUTHORITY_IMPORTED,
    ),
    of_records=(),
    no_backup=say(
        "This computer has no record of a backup of the CA {key}. Without its key, the CA can"
        " never sign again."
    ),
    not_deleted=(
        say("The CA was not deleted"),
        say("Type the exact name to delete the CA permanently."),
    ),
)
_EMBEDDED_TARGET = "embedded cluster"
"""The start of a rehearsal's ``target`` in the journals of all versions."""


class SubordinateCaManager:
    """Actions on subordinate CAs. Raises the same errors as ``AuthorityManager``."""

    def __init__(self, authorities: CaStore, journal: Journal) -> None:
        self._authorities = authorities
        self._journal = journal

    def ask(
        self,
        name: str,
        passphrase: Secret,
        protection: Protection,
        subject: Subject,
        path: Path,
        *,
        bits: int | None = None,
    ) -> issuing.CaRequest:
        """Generate a key and write its CSR, for a parent CA to sign, to a new file."""
        refuse_secret_in(
            passphrase, (KEY_NAME, name), (FILE_NAME, path.name), *texts_of(subject)
        )
        require_free(path)
        with journalled_task(self._journal, Task.AUTHORITY_REQUEST, authority=name):
            self._authorities.requests.make(name, passphrase, protection, subject, bits)
        return self.save_request(name, path)

    def ask_again(
        self, name: str, passphrase: Secret, subject: Subject, path: Path
    ) -> issuing.CaRequest:
        """Write a CSR for an existing key that does not have one yet."""
        refuse_secret_in(passphrase, (FILE_NAME, path.name), *texts_of(subject))
        require_free(path)
        with journalled_task(self._journal, Task.AUTHORITY_REQUEST, authority=name):
            self._authorities.requests.ask(name, passphrase, subject)
        return self.save_request(name, path)

    def ask_with_card(
        self, card_key: SmartCardKey, pin: Secret, subject: Subject, path: Path
    ) -> issuing.CaRequest:
        """Write a CSR for a smart card key, which must not be used for anything else."""
        refuse_secret_in(
            pin, (KEY_NAME, card_key.name), (FILE_NAME, path.name), *texts_of(subject)
        )
        require_free(path)
        facts = {"authority": card_key.name, "card": card_key.serial}
        with journalled_task(self._journal, Task.AUTHORITY_REQUEST, **facts):
            self._authorities.use_card_below(card_key, pin, subject)
        return self.save_request(card_key.name, path)

    def save_request(self, name: str, path: Path) -> issuing.CaRequest:
        """Write a CA's pending CSR to a new file."""
        pem = self._authorities.requests.find(name)
        if pem is None:
            raise RefusedError(
                say("The CA has no pending CSR"),
                say("'{name}' is not waiting for a certificate.").format(name=name),
                say("Check the list of CAs."),
            )
        write_file(path, pem)
        request = issuing.inspect_csr(pem)
        facts = {"authority": name, "file": str(path), **_request_facts(request)}
        self._journal.record(JournalEvent.AUTHORITY_REQUESTED, **facts)
        return request

    def certify(
        self,
        name: str,
        passphrase: Secret,
        request_path: Path,
        key_words: str,
        path: Path,
        *,
        years: int | None = None,
    ) -> tuple[issuing.ParentCertificate, ...]:
        """Sign another CA's CSR, then write and return the certificate chain.

        ``key_words`` identifies the CSR's public key, as read by a person on the computer that
        created the CSR.
        """
        refuse_secret_in(passphrase, (FILE_NAME, path.name))
        csr_pem = read_file(request_path, reading.MAX_FILE_BYTES)
        request = issuing.inspect_csr(csr_pem, request_path.name)
        issuing.require_sound(request)
        chains.require_compared(key_words, request.key_fingerprint)
        require_free(path)
        facts = {**_request_facts(request), "key_proven_by": chains.Proof.COMPARED.value}
        with journalled_task(self._journal, Task.AUTHORITY_CERTIFYING, authority=name, **facts):
            pem = self._authorities.certify(name, passphrase, csr_pem, years)
            write_file(path, pem)
        chain = tuple(issuing.parent_certificates(pem))
        self._journal.record(
            JournalEvent.AUTHORITY_CERTIFIED,
            authority=name,
            **facts,
            signed=chain[0].fingerprint.hex(),
            file=str(path),
        )
        return chain


class AuthorityManager(KeyCustody):
    """Actions on issuing CAs. They raise the same errors as ``KeyCustody``.

    A backup has a second file with the certificate and its chain, so that the two are enough
    to sign on another computer.
    """

    def __init__(self, authorities: CaStore, journal: Journal) -> None:
        super().__init__(_CA_KEYS, authorities.keys, journal)
        self._authorities = authorities
        self.below = SubordinateCaManager(authorities, journal)

    def inventory(self) -> AuthorityInventory:
        """Return the usable, incomplete and unusable CAs."""
        return self._authorities.inventory()

    def ca_infos(self) -> tuple[CaInfo, ...]:
        return self._authorities.ca_infos()

    def ca_info(self, name: str) -> CaInfo:
        return self._authorities.ca_info(name)

    def make(
        self,
        name: str,
        passphrase: Secret,
        protection: Protection,
        subject: Subject,
        *,
        years: int = YEARS,
        bits: int | None = None,
    ) -> CaInfo:
        """Create a CA with a new key and a self-signed certificate."""
        refuse_secret_in(passphrase, (KEY_NAME, name), *texts_of(subject))
        with self._task(Task.AUTHORITY_MAKING, name):
            ca_info = self._authorities.make(
                name, passphrase, protection, subject, years=years, bits=bits
            )
        return self._done(JournalEvent.AUTHORITY_MADE, ca_info)

    def complete(
        self, name: str, passphrase: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Create the certificate for a CA key that does not have one yet."""
        refuse_secret_in(passphrase, *texts_of(subject))
        with self._task(Task.AUTHORITY_COMPLETION, name):
            ca_info = self._authorities.complete(name, passphrase, subject, years)
        return self._done(JournalEvent.AUTHORITY_COMPLETED, ca_info)

    def use_card(
        self, card_key: SmartCardKey, pin: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Create a CA from a smart card key, which must not be used for anything else."""
        refuse_secret_in(pin, (KEY_NAME, card_key.name), *texts_of(subject))
        with journalled_task(
            self._journal, Task.AUTHORITY_MAKING, authority=card_key.name, card=card_key.serial
        ):
            ca_info = self._authorities.use_card(card_key, pin, subject, years)
        return self._done(JournalEvent.AUTHORITY_MADE, ca_info)

    def attach(
        self, name: str, certificate_path: Path, chain_path: Path | None = None
    ) -> CaInfo:
        """Store the certificate for an existing CA key.

        The certificate's chain may be in a separate file.
        """
        pem = read_file(certificate_path, reading.MAX_FILE_BYTES)
        if chain_path is not None:
            above = read_file(chain_path, reading.MAX_FILE_BYTES)
            pem = reading.with_chain(pem, certificate_path.name, above, chain_path.name)
        with self._task(Task.AUTHORITY_COMPLETION, name):
            ca_info = self._authorities.attach(name, pem)
        return self._done(JournalEvent.AUTHORITY_COMPLETED, ca_info)

    def import_pair(
        self,
        name: str,
        key_path: Path,
        key_passphrase: Secret | None,
        certificate_path: Path,
        *,
        passphrase: Secret,
        protection: Protection,
    ) -> CaInfo:
        """Import a CA's private key and certificate. The source files are not changed."""
        for secret in (key_passphrase, passphrase):
            refuse_secret_in(secret, (KEY_NAME, name))
        key_pem = read_file(key_path, MAX_KEY_FILE_BYTES)
        certificate_pem = read_file(certificate_path, reading.MAX_FILE_BYTES)
        with self._task(Task.AUTHORITY_IMPORT, name):
            ca_info = self._authorities.import_pair(
                name,
                key_pem,
                key_passphrase,
                certificate_pem,
                passphrase=passphrase,
                protection=protection,
            )
        return self._done(JournalEvent.AUTHORITY_IMPORTED, ca_info)

    def judge_origin(
        self, csr_pem: bytes, certificates: ClusterCertificates, trust: TrustedRoots
    ) -> tuple[Finding, ...]:
        """Return findings on whether the cluster certificates prove the CSR's origin.

        Raises the same errors as ``CaStore.judge_origin``.
        """
        return self._authorities.judge_origin(csr_pem, certificates, trust)

    def was_handed_out(self, request: issuing.CaRequest) -> bool:
        """Return whether an embedded cluster on this computer created this exact CSR."""
        return is_from_here(self._journal, request.fingerprint)

    def rehearsal_warnings(self, csr_pem: bytes | None = None) -> Mapping[bytes, Sentence]:
        """Return a warning for each CA that a rehearsal here created, by its fingerprint.

        There are no warnings if ``csr_pem`` is the CSR of an embedded cluster on this computer.
        """
        rehearsals = {
            entry.text("cluster")
            for entry in self._journal.find(JournalEvent.SETUP_BEGUN)
            if entry.text("target").startswith(_EMBEDDED_TARGET)
        }
        if not rehearsals or (csr_pem and self._is_embedded(fingerprint(csr_pem), rehearsals)):
            return {}
        message = say(
            "The CA {name} was created for a rehearsal. A cluster trusts its CA permanently, so"
            " a real cluster should have a new one."
        )
        return {ca: message.format(name=name) for ca, name in self._created_for(rehearsals)}

    def _is_embedded(self, request: bytes, rehearsals: set[str]) -> bool:
        return is_from_here(self._journal, request) or any(
            entry.text("cluster") in rehearsals and request.hex() in entry.texts("fingerprints")
            for entry in self._journal.find(JournalEvent.PAPERS_TAKEN)
        )

    def _created_for(self, clusters: set[str]) -> Iterator[tuple[bytes, str]]:
        """Yield the fingerprint and name of each CA that these clusters' set-ups created."""
        requested: set[str] = set()
        events = (
            *_CA_KEYS.added,
            _CA_KEYS.deleted,
            JournalEvent.AUTHORITY_RESTORED,
            JournalEvent.AUTHORITY_ASKED,
            JournalEvent.AUTHORITY_CHOSEN,
        )
        for entry in self._journal.find(*events):
            name = entry.text("authority")
            if entry.event == JournalEvent.AUTHORITY_CHOSEN and name in requested:
                yield bytes.fromhex(entry.text("issuer")), name
            requested.discard(name)
            is_creation = entry.event == JournalEvent.AUTHORITY_ASKED and not entry.text("file")
            if is_creation and entry.text("cluster") in clusters:
                requested.add(name)

    def proven_before(self, request: issuing.CaRequest) -> Entry | None:
        """Return the journal entry that proves the origin of this CSR's key.

        Returns None if the key's origin was never proven on this computer.
        """
        events = (JournalEvent.SIGNATURE_ASKED, JournalEvent.CSR_SIGNED)
        mark = request.fingerprint.hex()
        proofs = {chains.Proof.PAPERS.value, chains.Proof.COMPARED.value}
        entries = self._journal.find(*events, request=mark)
        return next(
            (entry for entry in entries if entry.facts.get("key_proven_by") in proofs), None
        )

    def sign_csr(
        self,
        name: str,
        passphrase: Secret,
        csr_pem: bytes,
        years: int | None = None,
        *,
        proof: chains.Proof | None = None,
    ) -> bytes:
        """Sign a CSR and return the verified certificate in PEM format.

        ``proof`` is recorded in the journal. It states how the CSR's key was shown to belong to
        the HSM.
        """
        request = issuing.inspect_csr(csr_pem)
        facts = {**_request_facts(request), **({"key_proven_by": proof.value} if proof else {})}
        with journalled_task(self._journal, Task.CSR_SIGNING, authority=name, **facts):
            pem = self._authorities.sign_csr(name, passphrase, csr_pem, years)
        self._journal.record(
            JournalEvent.CSR_SIGNED,
            authority=name,
            **facts,
            issuer=self._authorities.ca_info(name).fingerprint.hex(),
            signed=fingerprint(pem).hex(),
        )
        return pem

    def export(self, name: str, path: Path) -> CaInfo:
        ca_info = self._authorities.ca_info(name)
        with self._task(Task.AUTHORITY_EXPORT, name):
            write_file(path, ca_info.certificate)
        self._journal.record(JournalEvent.AUTHORITY_EXPORTED, authority=name, file=str(path))
        return ca_info

    def backup_files(self, path: Path) -> tuple[Path, ...]:
        return path, backup_certificate_path(path)

    def require_backup_possible(self, name: str, path: Path) -> None:
        super().require_backup_possible(name, path)
        self.ca_info(name)

    def _writing_other_files(self, name: str, path: Path, /) -> AbstractContextManager[None]:
        return companion_file(backup_certificate_path(path), self.ca_info(name).certificate)

    def restore(
        self,
        path: Path,
        certificate_path: Path,
        passphrase: Secret,
        recovery_code: Secret,
        *,
        name: str | None,
        protection: Protection,
    ) -> CaInfo:
        """Restore a CA from a backup file and its certificate."""
        for secret in (passphrase, recovery_code):
            refuse_secret_in(secret, (KEY_NAME, name or ""))
        untrusted = read_file(path, MAX_KEY_FILE_BYTES)
        certificate_pem = read_file(certificate_path, reading.MAX_FILE_BYTES)
        with self._task(Task.AUTHORITY_RESTORE, name or path.name):
            ca_info = self._authorities.restore(
                untrusted,
                certificate_pem,
                passphrase,
                recovery_code,
                name=name,
                protection=protection,
            )
        return self._done(JournalEvent.AUTHORITY_RESTORED, ca_info)

    def _delete_files(self, name: str) -> Sentence | None:
        return self._authorities.delete(name)

    def _done(self, event: JournalEvent, ca_info: CaInfo) -> CaInfo:
        self._journal.record(
            event,
            authority=ca_info.name,
            fingerprint=ca_info.fingerprint.hex(),
            key_fingerprint=ca_info.key_fingerprint.hex(),
            protection=ca_info.protection.value,
        )
        return ca_info


def _request_facts(request: issuing.CaRequest) -> dict[str, str]:
    key = request.key_fingerprint.hex()
    return {"request": request.fingerprint.hex(), "key_fingerprint": key}


def texts_of(subject: Subject) -> tuple[tuple[Sentence, str], ...]:
    """Return the subject's values, to check that none contains the passphrase."""
    return tuple((SUBJECT, text) for _kind, text in subject.attributes())


def inspect_ca_backup(path: Path) -> KeyBackupFile:
    """Read the metadata of a CA backup without decrypting it."""
    return inspect_backup(path, AUTHORITY)


def free_backup_path(folder: Path, name: str) -> Path:
    """Return an unused path for a CA's backup and its certificate. Raises FileAccessError."""
    return next(
        path
        for path in names_in(folder, name, BACKUP_SUFFIX)
        if not (os.path.lexists(path) or os.path.lexists(backup_certificate_path(path)))
    )


def backup_certificate_path(backup: Path) -> Path:
    """Return the path of the certificate that goes with a backup: ``<backup>.crt``."""
    return backup.with_name(backup.name + ".crt")


def check_backup_certificate(backup: Path, spki: bytes) -> None:
    """Raise unless a restore accepts the certificate next to the backup of this key."""
    chain_for_key(read_file(backup_certificate_path(backup), reading.MAX_FILE_BYTES), spki)


# --- CSRs created by an embedded cluster on this computer ---
# An embedded cluster's root certificates are not trusted, so its certificates cannot prove a
# CSR's origin. The local journal entry proves it instead.


def record_csr_written(journal: Journal, cluster_id: str, csr: bytes) -> None:
    request = fingerprint(csr).hex()
    journal.record(JournalEvent.REHEARSAL_REQUEST_WRITTEN, cluster=cluster_id, request=request)


def is_from_here(journal: Journal, request: bytes) -> bool:
    """Return whether a local embedded cluster created the CSR with this fingerprint."""
    return bool(journal.find(JournalEvent.REHEARSAL_REQUEST_WRITTEN, request=request.hex()))
