# SPDX-License-Identifier: Apache-2.0
"""Looking after issuing authorities: every act is in the journal before and after it is done.

The methods are those of ``cluster.authority.CaStore``, with files instead of bytes.
"""

from dataclasses import replace
from pathlib import Path

from approver_gui.cluster import chains, issuing, reading
from approver_gui.cluster.authority import YEARS, AuthorityInventory, CaInfo, CaStore, Subject
from approver_gui.cluster.certificates import ClusterCertificates, TrustedRoots, fingerprint
from approver_gui.errors import RefusedError
from approver_gui.flows.files import (
    read_file,
    require_free,
    write_file,
    write_private_file,
    written_beside,
)
from approver_gui.flows.key_management import (
    ShowCode,
    noted,
    record_backup,
    require_typed,
    show_or_discard,
)
from approver_gui.journal import Act, Entry, Journal, Task
from approver_gui.keys.passphrase import FILE_NAME, KEY_NAME, SUBJECT, refuse_secret_in
from approver_gui.keys.smart_cards import Card, SmartCardKey
from approver_gui.keys.store import Protection
from approver_gui.signing.checks import Finding
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say


class SubordinateCaManager:
    """Acts on authorities that stand below others. Errors are those of ``AuthorityManager``."""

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
        """Make a key and write its request, for a higher authority, to a new file."""
        refuse_secret_in(
            passphrase, (KEY_NAME, name), (FILE_NAME, path.name), *texts_of(subject)
        )
        require_free(path)
        with noted(self._journal, Task.AUTHORITY_REQUEST, authority=name):
            self._authorities.requests.make(name, passphrase, protection, subject, bits)
        return self.save_request(name, path)

    def ask_again(
        self, name: str, passphrase: Secret, subject: Subject, path: Path
    ) -> issuing.CaRequest:
        """Write the request of a key that was made and has not asked yet."""
        refuse_secret_in(passphrase, (FILE_NAME, path.name), *texts_of(subject))
        require_free(path)
        with noted(self._journal, Task.AUTHORITY_REQUEST, authority=name):
            self._authorities.requests.ask(name, passphrase, subject)
        return self.save_request(name, path)

    def ask_with_card(
        self, kept: SmartCardKey, pin: Secret, subject: Subject, path: Path
    ) -> issuing.CaRequest:
        """Write the request of a key on a smart card, which must have no other work."""
        refuse_secret_in(pin, (KEY_NAME, kept.name), (FILE_NAME, path.name), *texts_of(subject))
        require_free(path)
        facts = {"authority": kept.name, "card": kept.serial}
        with noted(self._journal, Task.AUTHORITY_REQUEST, **facts):
            self._authorities.use_card_below(kept, pin, subject)
        return self.save_request(kept.name, path)

    def save_request(self, name: str, path: Path) -> issuing.CaRequest:
        """Write the request that waits for its certificate to a new file."""
        pem = self._authorities.requests.find(name)
        if pem is None:
            raise RefusedError(
                say("The CA has no request"),
                say("'{name}' does not wait for a certificate.").put(name=name),
                say("Look at the list of the CAs."),
            )
        write_file(path, pem)
        request = issuing.look_at_request(pem)
        told = {"authority": name, "file": str(path), **_marks(request)}
        self._journal.record(Act.AUTHORITY_REQUESTED, **told)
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
        """Sign another authority's request; write and return its certificate and all above.

        ``key_words`` are the key of the request, as a person read it where it was made.
        """
        refuse_secret_in(passphrase, (FILE_NAME, path.name))
        csr_pem = read_file(request_path, reading.MAX_FILE_BYTES)
        request = issuing.look_at_request(csr_pem, request_path.name)
        issuing.require_sound(request)
        chains.require_compared(key_words, request.key_fingerprint)
        require_free(path)
        facts = {**_marks(request), "key_proven_by": chains.Proof.COMPARED.value}
        with noted(self._journal, Task.AUTHORITY_CERTIFYING, authority=name, **facts):
            pem = self._authorities.certify(name, passphrase, csr_pem, years)
            write_file(path, pem)
        made = tuple(issuing.above_of(pem))
        self._journal.record(
            Act.AUTHORITY_CERTIFIED,
            authority=name,
            **facts,
            signed=made[0].fingerprint.hex(),
            file=str(path),
        )
        return made


def _marks(request: issuing.CaRequest) -> dict[str, str]:
    key = request.key_fingerprint.hex()
    return {"request": request.fingerprint.hex(), "key_fingerprint": key}


def texts_of(subject: Subject) -> tuple[tuple[Sentence, str], ...]:
    """Return what a certificate would say, to be told apart from a passphrase."""
    return tuple((SUBJECT, text) for _kind, text in subject.attributes())


MAX_KEY_FILE_BYTES = 64 * 1024


class AuthorityManager:
    """Acts on the authorities. Used by one thread at a time.

    Every act raises JournalError when the journal cannot be written, and then nothing happens.
    """

    def __init__(self, authorities: CaStore, journal: Journal) -> None:
        self._authorities = authorities
        self._journal = journal
        self.below = SubordinateCaManager(authorities, journal)

    def inventory(self) -> AuthorityInventory:
        """Return the authorities, those to be completed, and what cannot be used."""
        return self._authorities.inventory()

    def cards(self) -> tuple[CaInfo, ...]:
        return self._authorities.cards()

    def card(self, name: str) -> CaInfo:
        return self._authorities.card(name)

    def keyring_name(self) -> str:
        return self._authorities.keyring_name()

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
        """Make an authority: its key and its self-signed certificate."""
        refuse_secret_in(passphrase, (KEY_NAME, name), *texts_of(subject))
        with noted(self._journal, Task.AUTHORITY_MAKING, authority=name):
            card = self._authorities.make(
                name, passphrase, protection, subject, years=years, bits=bits
            )
        return self._done(Act.AUTHORITY_MADE, card)

    def complete(
        self, name: str, passphrase: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Make the certificate of a key that has none yet."""
        refuse_secret_in(passphrase, *texts_of(subject))
        with noted(self._journal, Task.AUTHORITY_COMPLETION, authority=name):
            card = self._authorities.complete(name, passphrase, subject, years)
        return self._done(Act.AUTHORITY_COMPLETED, card)

    def cards_put_in(self, module: str) -> tuple[Card, ...]:
        return self._authorities.cards_put_in(module)

    def use_card(
        self, kept: SmartCardKey, pin: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Make an authority of a key on a smart card, which must have no other work."""
        refuse_secret_in(pin, (KEY_NAME, kept.name), *texts_of(subject))
        with noted(self._journal, Task.AUTHORITY_MAKING, authority=kept.name, card=kept.serial):
            card = self._authorities.use_card(kept, pin, subject, years)
        return self._done(Act.AUTHORITY_MADE, card)

    def attach(
        self, name: str, certificate_path: Path, chain_path: Path | None = None
    ) -> CaInfo:
        """Put a certificate beside its key; those above it may be in another file."""
        pem = read_file(certificate_path, reading.MAX_FILE_BYTES)
        if chain_path is not None:
            above = read_file(chain_path, reading.MAX_FILE_BYTES)
            pem = reading.with_above(pem, certificate_path.name, above, chain_path.name)
        with noted(self._journal, Task.AUTHORITY_COMPLETION, authority=name):
            card = self._authorities.attach(name, pem)
        return self._done(Act.AUTHORITY_COMPLETED, card)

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
        """Take over an authority's private key and certificate. The files are left as is."""
        for secret in (key_passphrase, passphrase):
            refuse_secret_in(secret, (KEY_NAME, name))
        key_pem = read_file(key_path, MAX_KEY_FILE_BYTES)
        certificate_pem = read_file(certificate_path, reading.MAX_FILE_BYTES)
        with noted(self._journal, Task.AUTHORITY_IMPORT, authority=name):
            card = self._authorities.import_pair(
                name,
                key_pem,
                key_passphrase,
                certificate_pem,
                passphrase=passphrase,
                protection=protection,
            )
        return self._done(Act.AUTHORITY_IMPORTED, card)

    def judge_origin(
        self, csr_pem: bytes, papers: ClusterCertificates, trust: TrustedRoots
    ) -> tuple[Finding, ...]:
        """Return what papers prove of a request's key; raises as ``CaStore.judge_origin``."""
        return self._authorities.judge_origin(csr_pem, papers, trust)

    def was_handed_out(self, request: issuing.CaRequest) -> bool:
        """Tell whether an embedded cluster on this machine handed out this very request."""
        return is_from_here(self._journal, request.fingerprint)

    def proven_before(self, request: issuing.CaRequest) -> Entry | None:
        """Return the journal entry that proves the origin of this request's key.

        The entry always has a ``key_proven_by`` fact, even if an earlier version omitted it.
        Returns None if the key was never proven on this machine.
        """
        acts, mark = (Act.SIGNATURE_ASKED, Act.CSR_SIGNED), request.fingerprint.hex()
        proofs = {chains.Proof.PAPERS.value, chains.Proof.COMPARED.value}
        found = map(_with_implied_proof, self._journal.find(*acts, request=mark))
        return next((one for one in found if one.facts.get("key_proven_by") in proofs), None)

    def sign_csr(
        self,
        name: str,
        passphrase: Secret,
        csr_pem: bytes,
        years: int | None = None,
        *,
        proof: chains.Proof | None = None,
    ) -> bytes:
        """Sign a request and return the certificate (PEM), checked.

        ``proof`` is what proved that the request's key is the HSM's, for the journal.
        """
        request = issuing.look_at_request(csr_pem)
        facts = {**_marks(request), **({"key_proven_by": proof.value} if proof else {})}
        with noted(self._journal, Task.CSR_SIGNING, authority=name, **facts):
            pem = self._authorities.sign_csr(name, passphrase, csr_pem, years)
        self._journal.record(
            Act.CSR_SIGNED,
            authority=name,
            **facts,
            issuer=self._authorities.card(name).fingerprint.hex(),
            signed=fingerprint(pem).hex(),
        )
        return pem

    def export(self, name: str, path: Path) -> CaInfo:
        card = self._authorities.card(name)
        with noted(self._journal, Task.AUTHORITY_EXPORT, authority=name):
            write_file(path, card.certificate)
        self._journal.record(Act.AUTHORITY_EXPORTED, authority=name, file=str(path))
        return card

    def back_up(
        self, name: str, passphrase: Secret, path: Path, show_code: ShowCode | None = None
    ) -> Secret:
        """Write a backup and the certificate next to it, and return the recovery code.

        The backup is kept and recorded only if ``show_code`` succeeds.
        """
        card = self._authorities.card(name)
        refuse_secret_in(passphrase, (FILE_NAME, path.name))
        require_free(path)
        with noted(self._journal, Task.AUTHORITY_BACKUP, authority=name):
            backup = self._authorities.backup(name, passphrase)
            with written_beside(certificate_beside(path), card.certificate):
                write_private_file(path, backup.data)
                show_or_discard(show_code, backup.code, path)
        record_backup(self._journal, Act.AUTHORITY_BACKED_UP, path, authority=name)
        return backup.code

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
        """Take an authority from a backup file and its certificate."""
        for secret in (passphrase, recovery_code):
            refuse_secret_in(secret, (KEY_NAME, name or ""))
        untrusted = read_file(path, MAX_KEY_FILE_BYTES)
        certificate_pem = read_file(certificate_path, reading.MAX_FILE_BYTES)
        with noted(self._journal, Task.AUTHORITY_RESTORE, authority=name or path.name):
            card = self._authorities.restore(
                untrusted,
                certificate_pem,
                passphrase,
                recovery_code,
                name=name,
                protection=protection,
            )
        return self._done(Act.AUTHORITY_RESTORED, card)

    def delete(self, name: str, typed_name: str) -> Sentence | None:
        """Delete an authority for good, after its name was typed."""
        require_typed(
            name,
            typed_name,
            say("The CA was not deleted"),
            say("Type the name exactly to delete the CA for good."),
        )
        with noted(self._journal, Task.AUTHORITY_DELETION, authority=name):
            remark = self._authorities.delete(name)
        self._journal.record(Act.AUTHORITY_DELETED, authority=name)
        return remark

    def _done(self, act: Act, card: CaInfo) -> CaInfo:
        self._journal.record(
            act,
            authority=card.name,
            fingerprint=card.fingerprint.hex(),
            key_fingerprint=card.key_fingerprint.hex(),
            protection=card.protection.value,
        )
        return card


def _with_implied_proof(entry: Entry) -> Entry:
    """Add ``key_proven_by`` to a ``csr_signed`` entry from the first release's set-up.

    That set-up signed a request only after verifying its certificates. Only its entries name a
    cluster: those of ``cluster sign-csr``, which verified nothing, do not.
    """
    if entry.act != Act.CSR_SIGNED or not entry.text("cluster"):
        return entry
    return replace(entry, facts={"key_proven_by": chains.Proof.PAPERS.value, **entry.facts})


def certificate_beside(backup: Path) -> Path:
    """Return where the certificate of a backed-up authority lies: ``<backup>.crt``."""
    return backup.with_name(backup.name + ".crt")


# --- requests that an embedded cluster on this machine handed out ---
# Their roots are known to nobody, so papers do not prove them; that they come from here does.


def note_request(journal: Journal, cluster_id: str, csr: bytes) -> None:
    request = fingerprint(csr).hex()
    journal.record(Act.REHEARSAL_REQUEST_WRITTEN, cluster=cluster_id, request=request)


def is_from_here(journal: Journal, request: bytes) -> bool:
    """Tell whether an embedded cluster here handed out the request of this fingerprint."""
    return bool(journal.find(Act.REHEARSAL_REQUEST_WRITTEN, request=request.hex()))
