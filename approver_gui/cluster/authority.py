# SPDX-License-Identifier: Apache-2.0
"""The issuing authority: the one key that decides which cluster is one's own.

1. Its key is sealed like an approver's, in a store and a folder of its own.
2. Its certificate lies beside the key as ``<name>.crt``, or a request while a higher authority
   is to make it. The key is there first, so whenever the program is killed, what is found is
   whole, or can be completed or deleted.
3. The certificate is self-signed, or those above it follow it in its file, the root last:
   a cluster takes nothing else for a trust anchor.
4. A request is signed only after its own signature proved right. Whose key it has, that
   signature cannot tell: who asks for a signature proves it first (``chains.Proof``).
5. What was signed is judged before it is handed over.

Source: AWS CloudHSM User Guide, "Initialize the cluster"; AWS CloudHSM API Reference,
"InitializeCluster"; RFC 5280 4.1 and 4.2.1.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from approver_gui.cluster import issuing, reading
from approver_gui.cluster.certificates import ClusterCertificates, TrustedRoots
from approver_gui.cluster.chains import hardware_serial, judge_origin, judge_signed
from approver_gui.cluster.x509 import CertificateRequest, Signed, name_text
from approver_gui.errors import ApproverError, CertificateError, KeyStoreError, RefusedError
from approver_gui.files import read_limited, sync_folder, write_atomically
from approver_gui.keys.certifying import for_authority, for_request, request_for, self_signed
from approver_gui.keys.pem import parse_pem
from approver_gui.keys.sealed import AUTHORITY, check_name, parse
from approver_gui.keys.smart_cards import Card, SmartCardKey
from approver_gui.keys.store import (
    Backup,
    KeyInfo,
    KeyStore,
    Protection,
    UnlockedKey,
    UnusableKeyFile,
    folder_trouble,
    taken,
)
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, is_one_line, say
from approver_gui.tokens.findings import with_verdict

# --- whom it names, and what is told of it without its key --------------------------------

_COUNTRY = re.compile(r"[A-Z]{2}")


@dataclass(frozen=True, slots=True)
class Subject:
    """Whom an authority's certificate names; empty parts are left out.

    Source of the lengths: RFC 5280, A.1. The country is of ISO 3166.
    """

    common_name: str
    organisation: str = ""
    unit: str = ""
    locality: str = ""
    state: str = ""
    country: str = ""

    def __post_init__(self) -> None:
        if not self.common_name:
            raise _no_name(say("common name"), say("It is empty, and every CA has one."))
        for part, text, most in (
            (say("common name"), self.common_name, 64),
            (say("organisation"), self.organisation, 64),
            (say("unit"), self.unit, 64),
            (say("locality"), self.locality, 128),
            (say("state"), self.state, 128),
        ):
            if len(text) > most:
                words = say("It has {found} characters; {most} are allowed.")
                raise _no_name(part, words.put(found=len(text), most=most))
            # Some editors paste odd blanks.
            has_odd_blank = any(one.isspace() and one != " " for one in text)
            if text != text.strip() or has_odd_blank or not is_one_line(text):
                words = say("It begins or ends with a blank, or holds what cannot be seen.")
                raise _no_name(part, words)
        if self.country and not _COUNTRY.fullmatch(self.country):
            raise _no_name(say("country"), say("It is two capital letters, such as DE or US."))

    def attributes(self) -> tuple[tuple[str, str], ...]:
        """Return what is not empty by the short names of RFC 4514, the country first."""
        where = (("C", self.country), ("ST", self.state), ("L", self.locality))
        who = (("O", self.organisation), ("OU", self.unit), ("CN", self.common_name))
        return tuple((kind, text) for kind, text in (*where, *who) if text)


def _no_name(part: Sentence, why: Sentence) -> RefusedError:
    return RefusedError(
        say("The CA cannot have this name"),
        say("Its {part}: {why}").put(part=part, why=why),
        say("Type it differently."),
    )


@dataclass(frozen=True, slots=True)
class CaInfo:
    """What is known of an authority without unlocking its key."""

    name: str
    certificate: bytes  # PEM; where it is no root, those above it follow
    subject: str  # untrusted where it was imported
    fingerprint: bytes  # SHA-256 of the certificate's DER
    key_fingerprint: bytes  # SHA-256 of the key's SubjectPublicKeyInfo
    valid_from: datetime
    valid_until: datetime
    bits: int
    protection: Protection
    warning: Sentence | None  # of its dates: it ends within a year, or is not in force
    above: tuple[issuing.ParentCertificate, ...] = ()  # the root last
    may_certify: bool = True  # another authority, to stand below it


@dataclass(frozen=True, slots=True)
class AuthorityInventory:
    """What lies in the folder with the authorities."""

    cards: tuple[CaInfo, ...]
    unfinished: tuple[KeyInfo, ...]  # without a certificate, to be completed or deleted
    troubles: tuple[UnusableKeyFile, ...]
    waiting: tuple[str, ...] = ()  # those unfinished that another authority is to certify


# --- what lies beside a sealed key, all of it public: its certificate, or its request ----

CERTIFICATE_SUFFIX, REQUEST_SUFFIX = ".crt", ".csr"


class CertificateShelf:
    """One file ``<name>.crt`` or ``.csr`` for each authority; nothing is overwritten."""

    def __init__(self, folder: Path, suffix: str = CERTIFICATE_SUFFIX) -> None:
        self._folder, self._suffix = folder, suffix

    def read(self, name: str) -> bytes | None:
        with self._place(name) as path:
            try:
                return read_limited(path, reading.MAX_FILE_BYTES)
            except FileNotFoundError:
                return None

    def require_free(self, name: str) -> None:
        if self.read(name) is not None:
            raise _taken(name)

    def put_in(self, name: str, pem: bytes) -> None:
        with self._place(name) as path:
            write_atomically(path, pem, replace=False)

    def take_out(self, name: str) -> None:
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
            raise folder_trouble(error) from error


def _taken(name: str) -> KeyStoreError:
    words = say("A certificate named '{name}' is here already; it was left as it is.")
    return KeyStoreError(
        say("The name is taken"),
        words.put(name=name),
        say("Choose another name."),
    )


class AuthorityRequests:
    """The requests beside the keys of authorities, until their certificates come."""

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
        """Make a key and return its request (PEM); without one the key stays, to ask again."""
        self._certificates.require_free(name)
        with self._store.create_open(name, passphrase, protection, bits) as key:
            return self._asked(key, subject)

    def ask(self, name: str, passphrase: Secret, subject: Subject) -> bytes:
        """Return the request (PEM) of a key that has no certificate and has not asked yet."""
        self._store.card(name)
        self._certificates.require_free(name)
        self.require_none(name)
        with self._store.unlock(name, passphrase) as key:
            return self._asked(key, subject)

    def find(self, name: str) -> bytes | None:
        """Return the request (PEM) that waits for its certificate; None where none does."""
        return None if self._certificates.read(name) else self._shelf.read(name)

    def require_none(self, name: str) -> None:
        if self._shelf.read(name) is not None:
            raise KeyStoreError(
                say("The CA waits for its certificate"),
                say("'{name}' has asked another CA for it.").put(name=name),
                say("Take over the certificate that comes back, or delete the CA."),
            )

    def take_out(self, name: str) -> None:
        self._shelf.take_out(name)

    def _asked(self, key: UnlockedKey, subject: Subject) -> bytes:
        pem = request_for(key, subject.attributes())
        self._shelf.put_in(key.card.name, pem)
        return pem


def require_authoritys(request: CertificateRequest) -> None:
    if hardware_serial(request):
        words = say("It names {subject}, and would become a CA that can sign others.")
        raise RefusedError(
            say("This is the request of a cluster"),
            words.put(subject=name_text(request.subject)),
            say("Sign it as a cluster's request, or give the request of the other CA."),
        )


# --- dates and clocks --------------------------------------------------------------------

YEARS = 10
"""How long an authority lives by default: 3,652 days, as in the guide of AWS."""
MOST_YEARS = 50
_DAYS_A_YEAR = 365.25
CLOCKS_DIFFER = timedelta(hours=1)
"""Certificates begin this much earlier than they were made."""


def require_clock(now: datetime, earliest: datetime | None) -> None:
    """Refuse a clock that is before a time that is over for sure."""
    if earliest is not None and now < earliest:
        words = say("It says {now}; this program is from {earliest}. Nothing was made.")
        raise RefusedError(
            say("This machine's clock is wrong"),
            words.put(now=now, earliest=earliest),
            say('Set it, for example with sudo date -s "2027-01-31 14:05", and try again.'),
        )


def lifetime(years: int) -> timedelta:
    if 1 <= years <= MOST_YEARS:
        return timedelta(days=int(years * _DAYS_A_YEAR))
    words = say("It can last from 1 to {most} years; you asked for {years}.")
    raise RefusedError(
        say("A certificate cannot last so long"),
        words.put(most=MOST_YEARS, years=years),
        say("Choose another number of years; 10 is usual."),
    )


def whole(moment: datetime) -> datetime:
    """Return a moment in whole seconds, as certificates have them."""
    return moment.replace(microsecond=0)


# --- what an authority signs: the request of a cluster, or of an authority below it ------

Judge = Callable[[bytes, bytes, bytes, datetime], tuple[Finding, ...]]
"""Judges a signed certificate: request, certificate, issuing certificate (PEM), the time."""
Make = Callable[[UnlockedKey, bytes, bytes, datetime, datetime], bytes]


class AuthoritySigner:
    """Signs with the keys of authorities; nothing while the clock is before ``earliest``."""

    def __init__(
        self,
        store: KeyStore,
        clock: Callable[[], datetime],
        judge: Judge,
        earliest: datetime | None,
    ) -> None:
        self._store, self._clock = store, clock
        self._judge, self._earliest = judge, earliest

    def sign_csr(
        self, card: CaInfo, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        """Sign a request and return the certificate (PEM).

        It carries the request's name and key and nothing else that was asked for. It lives as
        long as the authority, unless ``years`` says less.
        """
        request = self._sound(csr_pem)
        pem = self._signed(card, passphrase, request, years, for_request)
        _require_no_stop(self._judge(csr_pem, pem, card.certificate, self._clock()))
        return pem

    def certify(
        self, card: CaInfo, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        """Sign the request of another authority; return its certificate and all above it (PEM).

        The other one may sign for clusters and have no authority below it.
        """
        request = self._sound(csr_pem)
        require_authoritys(request)
        chain = reading.read_chain(card.certificate, card.name)
        if fault := issuing.fault_of_room(chain):
            raise issuing.not_signed(fault, say("Sign it with a higher CA."))
        # A certificate that names itself as its issuer is taken for a root.
        if any(one.subject == request.subject for one in chain):
            words = say("It has the name of a CA above it: {subject}.")
            raise issuing.not_signed(
                words.put(subject=name_text(request.subject)),
                say("Make the other CA again, with a name of its own."),
            )
        pem = self._signed(card, passphrase, request, years, for_authority)
        made = pem + card.certificate
        _require_no_stop(issuing.judge_chain(reading.read_chain(made, "PEM")))
        _require_no_stop(issuing.judge_size(made, len(chain) + 1))
        return made

    def _sound(self, csr_pem: bytes) -> CertificateRequest:
        require_clock(self._clock(), self._earliest)
        issuing.require_sound(issuing.look_at_request(csr_pem))
        return reading.read_request(csr_pem, "CSR")

    def _signed(
        self, card: CaInfo, passphrase: Secret, request: Signed, years: int | None, make: Make
    ) -> bytes:
        chain = reading.read_chain(card.certificate, card.name)
        for one in chain:
            issuing.require_dates(one, self._clock())
        with self._store.unlock(card.name, passphrase) as key:
            now, ends = whole(self._clock()), min(one.ends for one in chain)
            begin = max(now - CLOCKS_DIFFER, *(one.begins for one in chain))
            end = ends if years is None else min(ends, now + lifetime(years))
            try:
                return make(key, request.der, chain[0].der, begin, end)
            except ValueError as error:
                raise CertificateError(
                    say("The request cannot be understood"),
                    say(
                        "Its name, or the issuing certificate, holds what cannot be"
                        " carried over."
                    ),
                    say("Fetch the request again from the cluster's description."),
                ) from error


def _require_no_stop(findings: Iterable[Finding]) -> None:
    for stop in with_verdict(findings, Verdict.STOP):
        raise RefusedError(
            say("The certificate was thrown away"),
            say("It was signed, but did not stand the checks: {why}").put(why=stop.words),
            say("Check the request and the issuing certificate; hand nothing over."),
        )


# --- all of them -------------------------------------------------------------------------


class CaStore:
    """The issuing authorities, in the folder of their store. Used by one thread at a time.

    Nothing that is dated is made while the clock is before ``earliest``.
    """

    def __init__(
        self,
        folder: Path,
        store: KeyStore,
        clock: Callable[[], datetime],
        judge: Judge = judge_signed,
        earliest: datetime | None = None,
    ) -> None:
        if store.purpose != AUTHORITY:
            raise ValueError("a store of approvers' keys holds no authorities")
        self._shelf = CertificateShelf(folder)
        self.requests = AuthorityRequests(folder, store)
        self._store = store
        self._clock = clock
        self._earliest = earliest
        self._signer = AuthoritySigner(store, clock, judge, earliest)

    def inventory(self) -> AuthorityInventory:
        """Return the usable authorities, and what lies there besides."""
        keys = self._store.inventory()
        cards, unfinished, troubles = list[CaInfo](), list[KeyInfo](), list(keys.troubles)
        for key in keys.cards:
            try:
                pem = self._shelf.read(key.name)
                if pem is None:
                    unfinished.append(key)
                else:
                    cards.append(self._card(key, pem))
            except ApproverError as error:
                troubles.append(UnusableKeyFile(key.name + CERTIFICATE_SUFFIX, error.detail))
        waiting = tuple(key.name for key in unfinished if self.requests.find(key.name))
        return AuthorityInventory(tuple(cards), tuple(unfinished), tuple(troubles), waiting)

    def cards(self) -> tuple[CaInfo, ...]:
        return self.inventory().cards

    def card(self, name: str) -> CaInfo:
        key = self._store.card(name)
        pem = self._shelf.read(name)
        if pem is None:
            raise KeyStoreError(
                say("The CA has no certificate yet"),
                say("The key '{name}' is here, but no certificate beside it.").put(name=name),
                say("Complete the CA, or delete it."),
            )
        return self._card(key, pem)

    def keyring_name(self) -> str:
        return self._store.keyring_name()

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
        """Make an authority: its key, of 3072 ``bits`` by default, and its certificate.

        If the certificate cannot be written, the key stays, to be completed or deleted.
        """
        life = lifetime(years)
        require_clock(self._clock(), self._earliest)
        self._shelf.require_free(name)
        with self._store.create_open(name, passphrase, protection, bits) as key:
            return self._certified(key, subject, life)

    def complete(
        self, name: str, passphrase: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Make the certificate of a key that has none yet and waits for none."""
        life = lifetime(years)
        require_clock(self._clock(), self._earliest)
        self._store.card(name)
        self._shelf.require_free(name)
        self.requests.require_none(name)
        with self._store.unlock(name, passphrase) as key:
            return self._certified(key, subject, life)

    def cards_put_in(self, module: str) -> tuple[Card, ...]:
        return self._store.on_cards.look_by(module)

    def use_card(
        self, kept: SmartCardKey, pin: Secret, subject: Subject, years: int = YEARS
    ) -> CaInfo:
        """Make an authority of a key that stays on a smart card."""
        with self._taking_in(kept):
            return self.complete(kept.name, pin, subject, years)

    def use_card_below(self, kept: SmartCardKey, pin: Secret, subject: Subject) -> bytes:
        """Return the request (PEM) of a card's key that a higher authority is to certify."""
        with self._taking_in(kept):
            return self.requests.ask(kept.name, pin, subject)

    @contextmanager
    def _taking_in(self, kept: SmartCardKey) -> Iterator[None]:
        """Remember a card's key, and forget it again where nothing came of it."""
        self._shelf.require_free(kept.name)
        if any(one.name == kept.name for one in self._store.cards()):
            raise taken(kept.name)
        self._store.on_cards.put_in(kept)
        try:
            yield
        except ApproverError:
            self._store.on_cards.take_out(kept.name)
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
        """Take over an authority that exists.

        ``key_passphrase`` opens the given key, ``passphrase`` and ``protection`` are for the
        key here.
        """
        self._shelf.require_free(name)
        certificate_pem = reading.clean_chain(certificate_pem, _ISSUER)
        key = parse_pem(key_pem, key_passphrase, AUTHORITY)
        _require_issuer(certificate_pem, key.public.spki)
        for one in reading.read_chain(certificate_pem, _ISSUER):
            issuing.require_dates(one, self._clock())
        self._store.import_pem(name, key_pem, key_passphrase, passphrase, protection)
        return self.attach(name, certificate_pem)

    def attach(self, name: str, certificate_pem: bytes) -> CaInfo:
        """Put a certificate beside the key that it belongs to and that has none yet."""
        pem = reading.clean_chain(certificate_pem, _ISSUER)
        _require_issuer(pem, self._store.card(name).public.spki)
        self._shelf.put_in(name, pem)
        self.requests.take_out(name)
        return self.card(name)

    def sign_csr(
        self, name: str, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        return self._signer.sign_csr(self.card(name), passphrase, csr_pem, years)

    def certify(
        self, name: str, passphrase: Secret, csr_pem: bytes, years: int | None = None
    ) -> bytes:
        return self._signer.certify(self.card(name), passphrase, csr_pem, years)

    def judge_origin(
        self, csr_pem: bytes, papers: ClusterCertificates, trust: TrustedRoots
    ) -> tuple[Finding, ...]:
        return judge_origin(csr_pem, papers, trust, self._clock())

    def backup(self, name: str, passphrase: Secret) -> Backup:
        self.card(name)
        return self._store.backup(name, passphrase)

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
        certificate_pem = reading.clean_chain(certificate_pem, _ISSUER)
        _require_issuer(certificate_pem, header.public.spki)
        card = self._store.restore(untrusted, passphrase, code, name, protection)
        return self.attach(card.name, certificate_pem)

    def delete(self, name: str) -> Sentence | None:
        """Delete an authority for good, its certificate first; as ``KeyStore.delete``."""
        self._store.card(name)
        self._shelf.take_out(name)
        self.requests.take_out(name)
        return self._store.delete(name)

    def _certified(self, key: UnlockedKey, subject: Subject, life: timedelta) -> CaInfo:
        begin = whole(self._clock()) - CLOCKS_DIFFER
        pem = self_signed(key, subject.attributes(), begin, begin + life)
        self._shelf.put_in(key.card.name, pem)
        return self.card(key.card.name)

    def _card(self, key: KeyInfo, pem: bytes) -> CaInfo:
        chain = reading.read_chain(pem, key.name + CERTIFICATE_SUFFIX)
        certificate = chain[0]
        for fault in issuing.faults_of_issuer(certificate, pem, key.public.spki):
            raise KeyStoreError(
                say("The CA's certificate cannot be used"),
                fault,
                say("Put the right certificate in its place, or delete the CA."),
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
            above=tuple(issuing.above_of(pem))[1:],
            may_certify=issuing.fault_of_room(chain) is None,
        )


def _require_issuer(pem: bytes, spki: bytes) -> None:
    issuing.require_issuer(reading.read_chain(pem, _ISSUER)[0], pem, spki)


_ISSUER = "issuing certificate"
