# SPDX-License-Identifier: Apache-2.0
"""The issuing CA, whose key establishes the ownership of a cluster.

1. The CA's key is encrypted like an approver's key, in a separate store and folder.
2. Its certificate is stored next to the key as ``<name>.crt``. If a parent CA is to issue the
   certificate, a CSR is stored until it has done so. The key is written first, so if the
   process is killed, the CA is either complete or can be completed or deleted.
3. The certificate is either self-signed or followed in its file by its chain, with the root
   last. A cluster accepts no other form of trust anchor.
4. A CSR is signed only after its self-signature has been verified. That signature does not show
   who owns the key, so the caller must first prove that the key belongs to the HSM (see
   ``chains.Proof``).
5. Every issued certificate is checked before it is returned.

Source: AWS CloudHSM User Guide, "Initialize the cluster"; AWS CloudHSM API Reference,
"InitializeCluster"; RFC 5280 4.1 and 4.2.1.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from approver_gui.cluster import reading
from approver_gui.cluster.x509 import CertificateRequest, Signed, name_text
from approver_gui.errors import ApproverError, CertificateError, KeyStoreError, RefusedError
from approver_gui.features.setup.cluster import issuing
from approver_gui.features.setup.cluster.certificates import ClusterCertificates, TrustedRoots
from approver_gui.features.setup.cluster.chains import (
    check_csr_origin,
    check_signed_certificate,
    hardware_serial,
)
from approver_gui.filesystem import read_limited, sync_folder, write_atomically
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.certifying import for_authority, for_request, request_for, self_signed
from approver_gui.keys.pem import parse_pem
from approver_gui.keys.sealed import AUTHORITY, check_name, parse
from approver_gui.keys.store import (
    KeyInfo,
    KeyStore,
    Protection,
    UnlockedKey,
    UnusableKeyFile,
    folder_error,
    name_taken_error,
)
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, is_one_line, say
from approver_gui.tokens.findings import with_verdict

# --- Subject name and public CA information ---

_COUNTRY = re.compile(r"[A-Z]{2}")


@dataclass(frozen=True, slots=True)
class Subject:
    """The subject name of a CA certificate. Empty fields are omitted.

    The length limits are from RFC 5280, A.1. The country is an ISO 3166 code.
    """

    common_name: str
    organisation: str = ""
    unit: str = ""
    locality: str = ""
    state: str = ""
    country: str = ""

    def __post_init__(self) -> None:
        if not self.common_name:
            raise _invalid_subject(say("Common Name (CN)"), say("This field is required."))
        for part, text, most in (
            (say("Common Name (CN)"), self.common_name, 64),
            (say("organisation"), self.organisation, 64),
            (say("organisational unit"), self.unit, 64),
            (say("locality"), self.locality, 128),
            (say("state"), self.state, 128),
        ):
            if len(text) > most:
                message = say("It has {found} characters, but at most {most} are allowed.")
                raise _invalid_subject(part, message.format(found=len(text), most=most))
            # Some editors paste unusual whitespace characters.
            has_odd_blank = any(char.isspace() and char != " " for char in text)
            if text != text.strip() or has_odd_blank or not is_one_line(text):
                message = say(
                    "It starts or ends with a space, or contains invisible characters."
                )
                raise _invalid_subject(part, message)
        if self.country and not _COUNTRY.fullmatch(self.country):
            raise _invalid_subject(
                say("country"), say("It must be two capital letters, such as DE or US.")
            )

    def attributes(self) -> tuple[tuple[str, str], ...]:
        """Return the non-empty fields with their RFC 4514 short names, country first."""
        location = (("C", self.country), ("ST", self.state), ("L", self.locality))
        names = (("O", self.organisation), ("OU", self.unit), ("CN", self.common_name))
        return tuple((kind, text) for kind, text in (*location, *names) if text)


def _invalid_subject(part: Sentence, why: Sentence) -> RefusedError:
    return RefusedError(
        say("Invalid CA name"),
        say("Invalid {part}: {why}").format(part=part, why=why),
        say("Correct the field and try again."),
    )


@dataclass(frozen=True, slots=True)
class CaInfo:
    """The information about a CA that is available without unlocking its key."""

    name: str
    certificate: bytes  # PEM, followed by its chain unless it is a root
    subject: str  # untrusted if the CA was imported
    fingerprint: bytes  # SHA-256 of the certificate's DER
    key_fingerprint: bytes  # SHA-256 of the key's SubjectPublicKeyInfo
    valid_from: datetime
    valid_until: datetime
    bits: int
    protection: Protection
    # set if it expires within a year or is outside its validity period
    warning: Sentence | None
    above: tuple[issuing.ParentCertificate, ...] = ()  # the rest of the chain, root last
    may_certify: bool = True  # whether it may issue subordinate CA certificates


@dataclass(frozen=True, slots=True)
class AuthorityInventory:
    """The contents of the CA folder: usable CAs, unfinished CAs and unusable files."""

    ca_infos: tuple[CaInfo, ...]
    unfinished: tuple[KeyInfo, ...]  # keys without a certificate, to be completed or deleted
    unusable_files: tuple[UnusableKeyFile, ...]
    waiting: tuple[str, ...] = ()  # unfinished CAs waiting for a parent CA's certificate


# --- Public files stored next to an encrypted key: its certificate or CSR ---

CERTIFICATE_SUFFIX = ".crt"
REQUEST_SUFFIX = ".csr"


class CertificateShelf:
    """Stores one ``<name>.crt`` or ``.csr`` file per CA, and never overwrites a file."""

    def __init__(self, folder: Path, suffix: str = CERTIFICATE_SUFFIX) -> None:
        self._folder = folder
        self._suffix = suffix

    def read(self, name: str) -> bytes | None:
        with self._place(name) as path:
            try:
                return read_limited(path, reading.MAX_FILE_BYTES)
            except FileNotFoundError:
                return None

    def require_free(self, name: str) -> None:
        if self.read(name) is not None:
            raise _taken(name)

    def add(self, name: str, pem: bytes) -> None:
        with self._place(name) as path:
            write_atomically(path, pem, replace=False)

    def remove(self, name: str) -> None:
        with self._place(name) as path:
            path.unlink(missing_ok=True)
            sync_folder(self._folder)

    @contextmanager
    def _place(self, name: str) -> Iterator[Path]:
        try:
            yield self._folder / f"{check_name(name)}{self._suffix}"
        except FileExistsError as error:
            raise _taken(name) from error
        except OSError as error:
            raise folder_error(error) from error


def _taken(name: str) -> KeyStoreError:
    message = say("A certificate named '{name}' already exists. It was not changed.")
    return KeyStoreError(
        say("The name is already in use"),
        message.format(name=name),
        say("Choose another name."),
    )


class AuthorityRequests:
    """The CSRs of CAs that are waiting for a certificate from a parent CA."""

    def __init__(self, folder: Path, store: KeyStore) -> None:
        self._shelf = CertificateShelf(folder, REQUEST_SUFFIX)
        self._certificates = CertificateShelf(folder)
        self._store = store

    def make(
        self,
        name: str,
        passphrase: Secret,
        protection: Protection,
        subject: Subject,
        bits: int | None = None,
    ) -> bytes:
        """Generate a key and return its CSR as PEM.

        If the CSR cannot be created, the key is kept so that the caller can try again.
        """
        self._certificates.require_free(name)
        with self._store.create_open(name, passphrase, protection, bits) as key:
            return self._asked(key, subject)

    def ask(self, name: str, passphrase: Secret, subject: Subject) -> bytes:
        """Create a PEM CSR for an existing key that has neither a certificate nor a CSR."""
        self._store.key_info(name)
        self._certificates.require_free(name)
        self.require_none(name)
        with self._store.unlock(name, passphrase) as key:
            return self._asked(key, subject)

    def find(self, name: str) -> bytes | None:
        """Return the CA's pending CSR as PEM, or None if there is none."""
        return None if self._certificates.read(name) else self._shelf.read(name)

    def require_none(self, name: str) -> None:
        if self._shelf.read(name) is not None:
            raise KeyStoreError(
                say("The CA is waiting for its certificate"),
                say(
                    "'{name}' is still waiting for the certificate that it requested from"
                    " another CA."
                ).format(name=name),
                say("Import the certificate when you receive it, or delete the CA."),
            )

    def remove(self, name: str) -> None:
        self._shelf.remove(name)

    def _asked(self, key: UnlockedKey, subject: Subject) -> bytes:
        pem = request_for(key, subject.attributes())
        self._shelf.add(key.key_info.name, pem)
        return pem


def require_ca_request(request: CertificateRequest) -> None:
    if hardware_serial(request):
        message = say(
            "Its subject is {subject}. Signing it here would create a CA that can issue"
            " certificates."
        )
        raise RefusedError(
            say("This is a cluster CSR"),
            message.format(subject=name_text(request.subject)),
            say("Sign it as a cluster CSR, or provide the CSR of the subordinate CA."),
        )


# --- Dates and clocks ---

YEARS = 10
"""The default validity of a CA in years: 3,652 days, as in the AWS guide."""
MOST_YEARS = 50
_DAYS_A_YEAR = 365.25
CLOCKS_DIFFER = timedelta(hours=1)
"""The amount by which certificates are backdated, to allow for clock skew."""


def require_clock(now: datetime, earliest: datetime | None) -> None:
    """Raise RefusedError if ``now`` is before ``earliest``.

    ``earliest`` is a time known to be in the past, such as the date of this version of Approver
    GUI. If ``now`` is earlier than that, the computer's clock is wrong.
    """
    if earliest is not None and now < earliest:
        message = say(
            "The clock shows {now}, but this version of Approver GUI dates from {earliest}."
            " Nothing was created."
        )
        raise RefusedError(
            say("This computer's clock is wrong"),
            message.format(now=now, earliest=earliest),
            say(
                'Set the clock, for example with sudo date -s "2027-01-31 14:05", and try'
                " again."
            ),
        )


def lifetime(years: int) -> timedelta:
    if 1 <= years <= MOST_YEARS:
        return timedelta(days=int(years * _DAYS_A_YEAR))
    message = say("The validity must be from 1 to {most} years, but you entered {years}.")
    raise RefusedError(
        say("Invalid validity period"),
        message.format(most=MOST_YEARS, years=years),
        say("Choose a different number of years. The usual value is 10."),
    )


def truncate_to_seconds(moment: datetime) -> datetime:
    """Truncate a time to whole seconds, the precision used in certificates."""
    return moment.replace(microsecond=0)


# --- Signing the CSR of a cluster or a subordinate CA ---

type Judge = Callable[[bytes, bytes, bytes, datetime], tuple[Finding, ...]]
"""A function that checks a signed certificate.

Its arguments are the CSR, the certificate and the issuing certificate as PEM, and the time.
"""
type Make = Callable[[UnlockedKey, bytes, bytes, datetime, datetime], bytes]


class AuthoritySigner:
    """A signer that uses CA keys.

    It refuses to sign if the current time is before ``earliest``.
    """

    def __init__(
        self,
        store: KeyStore,
        clock: Callable[[], datetime],
        judge: Judge,
        earliest: datetime | None,
    ) -> None:
        self._store = store
        self._clock = clock
        self._judge = judge
        self._earliest = earliest

    def sign_csr(
        self, ca_info: CaInfo, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        """Sign a CSR and return the certificate as PEM.

        Only the CSR's subject and key are copied; everything else that it requests is ignored.
        The certificate expires with the CA, or after ``years`` if that is earlier.
        """
        request = self._parse_checked(csr_pem)
        pem = self._signed(ca_info, passphrase, request, years, for_request)
        _require_no_stop(self._judge(csr_pem, pem, ca_info.certificate, self._clock()))
        return pem

    def certify(
        self, ca_info: CaInfo, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        """Sign a subordinate CA's CSR and return its certificate and chain as PEM.

        The subordinate CA may sign cluster certificates, but not further CAs.
        """
        request = self._parse_checked(csr_pem)
        require_ca_request(request)
        chain = reading.read_chain(ca_info.certificate, ca_info.name)
        if fault := issuing.subordinate_ca_fault(chain):
            raise issuing.not_signed(
                fault, say("Sign it with a CA that is higher in the chain.")
            )
        # A certificate whose issuer equals its subject is treated as a root.
        if any(cert.subject == request.subject for cert in chain):
            message = say(
                "The CSR has the same subject as a CA in the issuing chain: {subject}."
            )
            raise issuing.not_signed(
                message.format(subject=name_text(request.subject)),
                say("Create the subordinate CA again with a different name."),
            )
        pem = self._signed(ca_info, passphrase, request, years, for_authority)
        full_chain = pem + ca_info.certificate
        _require_no_stop(issuing.check_chain(reading.read_chain(full_chain, "PEM")))
        _require_no_stop(issuing.check_size(full_chain, len(chain) + 1))
        return full_chain

    def _parse_checked(self, csr_pem: bytes) -> CertificateRequest:
        require_clock(self._clock(), self._earliest)
        issuing.require_sound(issuing.inspect_csr(csr_pem))
        return reading.read_request(csr_pem, "CSR")

    def _signed(
        self,
        ca_info: CaInfo,
        passphrase: Secret,
        request: Signed,
        years: int | None,
        make: Make,
    ) -> bytes:
        chain = reading.read_chain(ca_info.certificate, ca_info.name)
        for cert in chain:
            issuing.require_dates(cert, self._clock())
        with self._store.unlock(ca_info.name, passphrase) as key:
            now = truncate_to_seconds(self._clock())
            ends = min(cert.ends for cert in chain)
            begin = max(now - CLOCKS_DIFFER, *(cert.begins for cert in chain))
            end = ends if years is None else min(ends, now + lifetime(years))
            try:
                return make(key, request.der, chain[0].der, begin, end)
            except ValueError as error:
                raise CertificateError(
                    say("Cannot process the CSR"),
                    say(
                        "The CSR's subject or the issuing certificate contains data that"
                        " cannot be copied into the new certificate."
                    ),
                    say("Fetch the CSR from the cluster again."),
                ) from error


def _require_no_stop(findings: Iterable[Finding]) -> None:
    for stop in with_verdict(findings, Verdict.STOP):
        raise RefusedError(
            say("The certificate was discarded"),
            say("The certificate was signed, but it failed the checks: {why}").format(
                why=stop.words
            ),
            say("Check the CSR and the issuing certificate. Do not pass on any files."),
        )


# --- The CA store ---


class CaStore:
    """The issuing CAs in a key store's folder. Not thread-safe.

    No certificate is created if the clock is before ``earliest``.
    """

    def __init__(
        self,
        folder: Path,
        store: KeyStore,
        clock: Callable[[], datetime],
        judge: Judge = check_signed_certificate,
        earliest: datetime | None = None,
    ) -> None:
        if store.purpose != AUTHORITY:
            raise ValueError("a store for approver keys cannot contain CAs")
        self._shelf = CertificateShelf(folder)
        self.requests = AuthorityRequests(folder, store)
        self.keys = store
        self._clock = clock
        self._earliest = earliest
        self._signer = AuthoritySigner(store, clock, judge, earliest)

    def inventory(self) -> AuthorityInventory:
        """Return the usable CAs, the unfinished CAs and any unusable files."""
        keys = self.keys.inventory()
        ca_infos = list[CaInfo]()
        unfinished = list[KeyInfo]()
        unusable_files = list(keys.unusable_files)
        for key in keys.key_infos:
            try:
                pem = self._shelf.read(key.name)
                if pem is None:
                    unfinished.append(key)
                else:
                    ca_infos.append(self._ca_info(key, pem))
            except ApproverError as error:
                unusable_files.append(
                    UnusableKeyFile(key.name + CERTIFICATE_SUFFIX, error.detail)
                )
        waiting = tuple(key.name for key in unfinished if self.requests.find(key.name))
        return AuthorityInventory(
            tuple(ca_infos), tuple(unfinished), tuple(unusable_files), waiting
        )

    def ca_infos(self) -> tuple[CaInfo, ...]:
        return self.inventory().ca_infos

    def ca_info(self, name: str) -> CaInfo:
        key = self.keys.key_info(name)
        pem = self._shelf.read(name)
        if pem is None:
            raise KeyStoreError(
                say("The CA has no certificate yet"),
                say("The key '{name}' exists, but its certificate is missing.").format(
                    name=name
                ),
                say("Complete the CA, or delete it."),
            )
        return self._ca_info(key, pem)

    def keyring_name(self) -> str:
        return self.keys.keyring_name()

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
        """Create a CA: its key (3072 ``bits`` by default) and its certificate.

        If the certificate cannot be written, the key is kept, and the CA can be completed or
        deleted.
        """
        life = lifetime(years)
        require_clock(self._clock(), self._earliest)
        self._shelf.require_free(name)
        with self.keys.create_open(name, passphrase, protection, bits) as key:
            return self._self_sign(key, subject, life)

    def complete(
        self, name: str, passphrase: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Create a self-signed certificate for a key that has no certificate or CSR yet."""
        life = lifetime(years)
        require_clock(self._clock(), self._earliest)
        self.keys.key_info(name)
        self._shelf.require_free(name)
        self.requests.require_none(name)
        with self.keys.unlock(name, passphrase) as key:
            return self._self_sign(key, subject, life)

    def use_card(
        self, card_key: SmartCardKey, pin: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Create a CA whose key remains on a smart card."""
        with self._adding_card_key(card_key):
            return self.complete(card_key.name, pin, subject, years)

    def use_card_below(self, card_key: SmartCardKey, pin: Secret, subject: Subject) -> bytes:
        """Return a PEM CSR for a smart card's key, to be signed by a parent CA."""
        with self._adding_card_key(card_key):
            return self.requests.ask(card_key.name, pin, subject)

    @contextmanager
    def _adding_card_key(self, card_key: SmartCardKey) -> Iterator[None]:
        """Add a smart card's key to the store for use in a ``with`` block.

        The key is removed again if the block raises ApproverError.
        """
        self._shelf.require_free(card_key.name)
        if any(key.name == card_key.name for key in self.keys.key_infos()):
            raise name_taken_error(card_key.name)
        self.keys.on_cards.add(card_key)
        try:
            yield
        except ApproverError:
            self.keys.on_cards.remove(card_key.name)
            raise

    def import_pair(
        self,
        name: str,
        key_pem: bytes,
        key_passphrase: Secret | None,
        certificate_pem: bytes,
        *,
        passphrase: Secret,
        protection: Protection,
    ) -> CaInfo:
        """Import an existing CA.

        ``key_passphrase`` decrypts the imported key. ``passphrase`` and ``protection`` apply to
        the stored copy.
        """
        self._shelf.require_free(name)
        certificate_pem = reading.clean_chain(certificate_pem, _ISSUER)
        key = parse_pem(key_pem, key_passphrase, AUTHORITY)
        _require_issuer(certificate_pem, key.public.spki)
        for cert in reading.read_chain(certificate_pem, _ISSUER):
            issuing.require_dates(cert, self._clock())
        self.keys.import_pem(name, key_pem, key_passphrase, passphrase, protection)
        return self.attach(name, certificate_pem)

    def attach(self, name: str, certificate_pem: bytes) -> CaInfo:
        """Store the certificate for a matching key that does not have one yet."""
        pem = chain_for_key(certificate_pem, self.keys.key_info(name).public.spki)
        self._shelf.add(name, pem)
        self.requests.remove(name)
        return self.ca_info(name)

    def sign_csr(
        self, name: str, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        return self._signer.sign_csr(self.ca_info(name), passphrase, csr_pem, years)

    def certify(
        self, name: str, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        return self._signer.certify(self.ca_info(name), passphrase, csr_pem, years)

    def judge_origin(
        self, csr_pem: bytes, certificates: ClusterCertificates, trust: TrustedRoots
    ) -> tuple[Finding, ...]:
        return check_csr_origin(csr_pem, certificates, trust, self._clock())

    def restore(
        self,
        untrusted: bytes,
        certificate_pem: bytes,
        passphrase: Secret,
        code: Secret,
        *,
        name: str | None,
        protection: Protection,
    ) -> CaInfo:
        header = parse(untrusted, AUTHORITY).header
        self._shelf.require_free(name or header.name)
        certificate_pem = chain_for_key(certificate_pem, header.public.spki)
        key_info = self.keys.restore(untrusted, passphrase, code, name, protection)
        return self.attach(key_info.name, certificate_pem)

    def delete(self, name: str) -> Sentence | None:
        """Delete a CA permanently, certificate first. See ``KeyStore.delete``."""
        self.keys.key_info(name)
        self._shelf.remove(name)
        self.requests.remove(name)
        return self.keys.delete(name)

    def _self_sign(self, key: UnlockedKey, subject: Subject, life: timedelta) -> CaInfo:
        begin = truncate_to_seconds(self._clock()) - CLOCKS_DIFFER
        pem = self_signed(key, subject.attributes(), begin, begin + life)
        self._shelf.add(key.key_info.name, pem)
        return self.ca_info(key.key_info.name)

    def _ca_info(self, key: KeyInfo, pem: bytes) -> CaInfo:
        chain = reading.read_chain(pem, key.name + CERTIFICATE_SUFFIX)
        certificate = chain[0]
        for fault in issuing.faults_of_issuer(certificate, pem, key.public.spki):
            raise KeyStoreError(
                say("The CA's certificate cannot be used"),
                fault,
                say("Replace it with the correct certificate, or delete the CA."),
            )
        return CaInfo(
            name=key.name,
            certificate=pem,
            subject=name_text(certificate.subject),
            fingerprint=certificate.fingerprint,
            key_fingerprint=certificate.key.fingerprint,
            valid_from=certificate.begins,
            valid_until=certificate.ends,
            bits=key.public.bits,
            protection=key.protection,
            warning=issuing.warning_of_chain(chain, self._clock()),
            above=tuple(issuing.parent_certificates(pem))[1:],
            may_certify=issuing.subordinate_ca_fault(chain) is None,
        )


def chain_for_key(untrusted_pem: bytes, spki: bytes) -> bytes:
    """Return a chain as clean PEM. Raises unless it makes the key with this SPKI a CA."""
    pem = reading.clean_chain(untrusted_pem, _ISSUER)
    _require_issuer(pem, spki)
    return pem


def _require_issuer(pem: bytes, spki: bytes) -> None:
    issuing.require_issuer(reading.read_chain(pem, _ISSUER)[0], pem, spki)


_ISSUER = "issuing certificate"
