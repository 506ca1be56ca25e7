# SPDX-License-Identifier: Apache-2.0
"""Checks of the issuing chain, from the issuing certificate to its root.

As its trust anchor, a cluster accepts either a self-signed root that signed its CSR, or a
subordinate CA's certificate followed by its chain in order, with the root last. Each link is
checked separately, so that a broken link can be named. If only the order is wrong, the other
checks run on the corrected order.

The check IDs are stable. C23 checks the signed certificate's link to its issuer, C24 the dates,
C25 the permission to issue certificates, C26 the keys, C27 the hash functions, C28 the file
size, C30 the order, C31 the signatures in the chain, and C32 the path length.

Sources: AWS CloudHSM User Guide, "Initialize the cluster"; AWS CloudHSM API Reference,
"InitializeCluster"; RFC 5280 4.2.1.1, 4.2.1.9 and 6.1.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import pairwise

from approver_gui.cluster.reading import read_chain, read_request
from approver_gui.cluster.x509 import (
    LEAST_RSA_BITS,
    Certificate,
    CertificateKey,
    Signed,
    in_chain_order,
    name_text,
)
from approver_gui.errors import RefusedError
from approver_gui.signing.checks import (
    SLOW_CLOCK_LIMIT,
    Finding,
    Verdict,
    doubt,
    good,
    is_slightly_ahead,
    note,
    stop,
)
from approver_gui.text import Sentence, say
from approver_gui.tokens.findings import with_verdict

MOST_CHARACTERS = 5_000
"""The size limit for each certificate. Source: API Reference, "InitializeCluster"."""
MOST_ROOT_BYTES, MOST_CHAIN_BYTES, MOST_CERTIFICATES = 8_192, 16_384, 4
"""The limits for a single root and for a chain.

Source: User Guide, "Initialize the cluster".
"""
SOON = timedelta(days=365)
"""The remaining validity below which a warning is given.

A cluster's certificate can never be replaced.
"""
SIGNED = say("The signed certificate")
ISSUING = say("The issuing certificate")

Named = tuple[Sentence, Certificate]


def named(chain: Sequence[Certificate]) -> list[Named]:
    above = say("Certificate {number} of the chain ({name})")
    return [
        (above.format(number=at, name=name_text(cert.subject)) if at > 1 else ISSUING, cert)
        for at, cert in enumerate(chain, 1)
    ]


def check_issuer(
    certificate: Certificate, chain: Sequence[Certificate], now: datetime
) -> Iterator[Finding]:
    """Check a signed certificate against its issuing chain (C23 to C27, C30 to C32)."""
    certs = named(in_chain_order(chain))
    together = [(SIGNED, certificate), *certs]
    yield from _issued(certificate, certs[0][1])
    yield from _validity(together, now)
    yield from _may_issue(certs)
    yield from _limits(together)
    yield from _keys(together)
    yield from _hashes(together)
    yield from check_links(chain)


def check_chain(chain: Sequence[Certificate]) -> Iterator[Finding]:
    """Check that a chain can issue certificates, ignoring dates (C25-C27, C30-C32)."""
    certs = named(in_chain_order(chain))
    yield from _may_issue(certs)
    yield from _critical(certs)
    yield from _keys(certs)
    yield from _hashes(certs)
    yield from check_links(chain)


def check_links(chain: Sequence[Certificate]) -> Iterator[Finding]:
    """Check a chain's order, signatures and path lengths (C30 to C32).

    Yields nothing for a single certificate.
    """
    if len(chain) == 1:
        return
    links = in_chain_order(chain)
    faults = [*_order(chain, links)]
    fine = say("The chain leads to its root without gaps.")
    yield from findings_or_passed("C30", fine, faults)
    if faults and links == tuple(chain):
        return
    forged = [*_signatures(links)]
    if forged or all(above.key.verifies(below) for below, above in pairwise(links)):
        fine = say("Each certificate in the chain was signed by the one above it.")
        yield from findings_or_passed("C31", fine, forged)
    fine = say("The chain is within the path length limits of its certificates.")
    yield from findings_or_passed("C32", fine, _depth(links))


def check_size(issuer: bytes, certificates: int) -> Iterator[Finding]:
    """Yield a finding if the issuing certificate's file is too large (C28).

    The AWS User Guide gives higher limits than the older API Reference, so a size between the
    two limits is only a warning.
    """
    size = len(issuer)
    what = ISSUING
    most = MOST_ROOT_BYTES
    if certificates > 1:
        what = say("The issuing certificate with its chain")
        most = MOST_CHAIN_BYTES
    if size > most:
        message = say("{paper} has {count} bytes, but a cluster accepts at most {most}.")
        yield stop("C28", message, paper=what, count=size, most=most)
    elif size > MOST_CHARACTERS:
        message = say(
            "{paper} has {count} bytes. The AWS User Guide allows {most}, but the API"
            " Reference allows only {least}. If AWS rejects it, use shorter keys or names."
        )
        least = MOST_CHARACTERS
        yield doubt("C28", message, paper=what, count=size, most=most, least=least)


def is_meant(certificate: Certificate, above: Certificate) -> bool:
    """Return whether the certificate's Authority Key Identifier matches the issuer ``above``.

    Both the key identifier and the serial number are compared. Clients reject an issuer that
    does not match, such as a renewed certificate. Source: RFC 5280 4.2.1.1; OpenSSL's
    X509_check_issued.
    """
    ids = (certificate.issuer_key_id, above.key_id)
    serial = certificate.issuer_serial
    is_other_key = None not in ids and ids[0] != ids[1]
    return not is_other_key and serial in (None, above.serial)


# --- Chain order ---


def _order(chain: Sequence[Certificate], links: Sequence[Certificate]) -> Iterator[Finding]:
    if len(chain) > MOST_CERTIFICATES:
        message = say(
            "The chain is too long: it has {count} certificates, but a cluster accepts at most"
            " {most}."
        )
        yield stop("C30", message, count=len(chain), most=MOST_CERTIFICATES)
    if tuple(chain) != tuple(links):
        places = ", ".join(str(tuple(chain).index(link) + 1) for link in links)
        message = say(
            "The chain is in the wrong order. It must start with the issuing certificate,"
            " continue with the issuer of each certificate, and end with the root. Put the"
            " certificates in this order, by their current positions: {places}."
        )
        yield stop("C30", message, places=places)
        return
    certs = named(links)
    for label, cert in certs[:-1]:
        if cert.names_itself:
            message = say(
                "{paper} is self-issued like a root, but is not the last certificate. A chain"
                " must have exactly one root, at the end."
            )
            yield stop("C30", message, paper=label)
            return
    for (label, below), (_, above) in pairwise(certs):
        if below.issuer != above.subject:
            message = say(
                "{paper} was issued by {issuer}, but the next certificate is {above}. A"
                " certificate between them is missing."
            )
            names = {"issuer": name_text(below.issuer), "above": name_text(above.subject)}
            yield stop("C30", message, paper=label, **names)
    label, last = certs[-1]
    if not last.names_itself:
        message = say(
            "The chain has no root: {paper} was issued by {issuer}, which is missing."
        )
        yield stop("C30", message, paper=label, issuer=name_text(last.issuer))


def _signatures(links: Sequence[Certificate]) -> Iterator[Finding]:
    for (label, below), (_, above) in pairwise(named(links)):
        if _is_forged(below, above):
            message = say(
                "{paper} was not signed with the key of the next certificate, {above}. It is"
                " forged or damaged, or was issued by another certificate with the same name."
            )
        elif not is_meant(below, above):
            message = say(
                "{paper} specifies an issuer key or serial number that does not match the next"
                " certificate, {above}."
            )
        else:
            continue
        yield stop("C31", message, paper=label, above=name_text(above.subject))


def _is_forged(below: Certificate, above: Certificate) -> bool:
    # C27 reports a weak hash, and C26 reports a key that cannot verify signatures.
    is_judged = below.algorithm.is_taken and above.key.is_strong
    return is_judged and not above.key.verifies(below)


def _depth(links: Sequence[Certificate]) -> Iterator[Finding]:
    for below, (label, cert) in enumerate(named(links)):
        if cert.path_length is not None and below > cert.path_length:
            message = say(
                "{paper} allows {most} subordinate CAs (its path length limit), but there are"
                " {count}."
            )
            yield stop("C32", message, paper=label, most=cert.path_length, count=below)


# --- Individual certificates ---


def _issued(cert: Certificate, anchor: Certificate) -> Iterator[Finding]:
    verdict = stop
    if cert.issuer != anchor.subject:
        message = say("The signed certificate's issuer does not match the issuing certificate.")
    elif _is_forged(cert, anchor):
        message = say(
            "The signed certificate was not signed with the key of the issuing certificate."
        )
    elif not is_meant(cert, anchor):
        message = say(
            "The signed certificate specifies an issuer key or serial number that does not"
            " match the issuing certificate."
        )
    elif anchor.key.verifies(cert):
        message = say(
            "The signed certificate was signed with the key of the issuing certificate."
        )
        verdict = good
    else:
        return
    yield verdict("C23", message)


BEGINS_SHORTLY = say(
    "{paper} becomes valid in a few minutes, on {begins}. This computer's clock is probably"
    " slow."
)


def _validity(certs: Sequence[Named], now: datetime) -> Iterator[Finding]:
    faults = []
    for label, cert in certs:
        if is_slightly_ahead(cert.begins, now):
            faults.append(note("C24", BEGINS_SHORTLY, paper=label, begins=cert.begins))
        if cert.begins - now >= SLOW_CLOCK_LIMIT:
            message = say("{paper} is not valid until {begins}.")
            faults.append(stop("C24", message, paper=label, begins=cert.begins))
        elif cert.ends < now:
            message = say("{paper} expired on {ends}.")
            faults.append(stop("C24", message, paper=label, ends=cert.ends))
        elif cert.ends - now < SOON:
            message = say(
                "{paper} expires soon, on {ends}, and cannot be replaced in a cluster."
            )
            faults.append(doubt("C24", message, paper=label, ends=cert.ends))
    yield from findings_or_passed(
        "C24", say("All certificates remain valid for at least a year."), faults
    )


def _may_issue(certs: Sequence[Named]) -> Iterator[Finding]:
    label, last = certs[-1]
    if len(certs) == 1 and not last.names_itself:
        message = say(
            "The issuing certificate is not self-signed, and its chain up to the root is"
            " missing. It was issued by {issuer}."
        )
        yield stop("C25", message, issuer=name_text(last.issuer))
        return
    if last.names_itself and _is_forged(last, last):
        message = say("{paper}: its self-signature is forged or damaged.")
        yield stop("C25", message, paper=label)
        return
    faults = [fault for pair in certs for fault in _is_ca(*pair)]
    fine = say("The issuing certificate is a self-signed CA.")
    if len(certs) > 1:
        fine = say("Every certificate in the chain is a CA certificate.")
    if faults or last.algorithm.is_taken:
        yield from findings_or_passed("C25", fine, faults)


def _is_ca(label: Sentence, cert: Certificate) -> Iterator[Finding]:
    if cert.is_ca is False or cert.may_sign is False:
        message = say("{paper} is marked as not being a CA, so it may not sign certificates.")
        yield stop("C25", message, paper=label)
    elif cert.is_ca is None and cert.has_extensions:
        message = say(
            "{paper} is not a CA certificate: it has extensions, but no Basic Constraints."
        )
        yield stop("C25", message, paper=label)
    elif cert.is_ca is None:
        yield doubt("C25", say("{paper} is not marked as a CA certificate."), paper=label)


def _limits(certs: Sequence[Named]) -> Iterator[Finding]:
    if certs[0][1].is_ca:
        message = say(
            "The signed certificate is marked as a CA, which would allow the cluster's key to"
            " issue certificates."
        )
        yield stop("C25", message)
    yield from _critical(certs)


def _critical(certs: Sequence[Named]) -> Iterator[Finding]:
    for label, cert in certs:
        for number in cert.unknown_critical[:1]:
            message = say(
                "{paper} has a critical extension that Approver GUI does not support: {oid}."
            )
            yield stop("C25", message, paper=label, oid=number)


def _keys(certs: Sequence[Named]) -> Iterator[Finding]:
    faults = []
    for label, cert in certs:
        if not cert.key.is_strong:
            message = say("{paper} has a weak or unknown key: {key}. The minimum is RSA-2048.")
            faults.append(stop("C26", message, paper=label, key=cert.key.label))
        elif not cert.key.is_taken:
            message = say(
                "{paper} has a key that clusters do not accept: {key}. They accept RSA with"
                " 2048, 3072 or 4096 bits and the curves P-256, P-384 and P-521."
            )
            faults.append(stop("C26", message, paper=label, key=cert.key.label))
    yield from findings_or_passed("C26", say("Every key is strong enough."), faults)


def _hashes(certs: Sequence[Named]) -> Iterator[Finding]:
    message = say(
        "{paper} is signed with a weak or unknown algorithm: {digest}. A cluster accepts"
        " SHA-224 to SHA-512."
    )
    weak = faulty("C27", message, certs, lambda cert: not cert.algorithm.is_taken)
    yield from findings_or_passed("C27", say("Every hash is strong enough."), weak)


def faulty[S: Signed](
    check_id: str,
    message: Sentence,
    certificates: Iterable[tuple[Sentence, S]],
    has_fault: Callable[[S], bool],
    verdict: Callable[..., Finding] = stop,
) -> Iterator[Finding]:
    """Yield a finding for each certificate for which ``has_fault`` returns True.

    ``message`` is the message of each finding.
    """
    for label, cert in certificates:
        if has_fault(cert):
            values = {"key": cert.key.label, "digest": cert.algorithm.digest}
            dates = (
                {"begins": cert.begins, "ends": cert.ends}
                if isinstance(cert, Certificate)
                else {}
            )
            yield verdict(check_id, message, paper=label, **values, **dates)


def findings_or_passed(
    check_id: str, fine: Sentence, faults: Iterable[Finding]
) -> tuple[Finding, ...]:
    """Return the given findings, or a single Passed finding if none are given."""
    return tuple(faults) or (good(check_id, fine),)


# --- Checks of the issuing certificate and the CSR before signing ---


def faults_of_issuer(certificate: Certificate, pem: bytes, key: bytes) -> Iterator[Sentence]:
    """Yield each reason why a certificate cannot be a cluster's trust anchor.

    Dates are not checked. ``pem`` contains the certificate and its chain. ``key`` is the
    SubjectPublicKeyInfo of the CA's key.
    """
    if certificate.key.spki != key:
        yield say("The key does not match the certificate.")
    if certificate.is_ca is not True:
        yield say("According to its Basic Constraints, this is not a CA certificate.")
    if certificate.may_sign is False:
        yield say("The certificate's Key Usage does not allow it to sign certificates.")
    chain = read_chain(pem, "PEM")
    is_root = certificate.names_itself and certificate.key.verifies(certificate)
    if not certificate.algorithm.is_taken:
        yield _WEAK_HASH.format(name=certificate.algorithm.digest)
    elif len(chain) == 1 and not is_root:
        yield say(
            "The certificate is not self-signed, so a cluster needs its whole chain. Append"
            " the other certificates to the same file, with the root last."
        )
    if certificate.serial <= 0:
        yield say("The certificate's serial number is not positive.")
    above = check_chain(chain) if len(chain) > 1 else ()
    for fault in (*above, *check_size(pem, len(chain))):
        if fault.verdict is Verdict.STOP:
            yield fault.words


_WEAK_HASH = say("It was signed with a weak or unknown hash function ({name}).")


def subordinate_ca_fault(chain: Sequence[Certificate]) -> Sentence | None:
    """Return why this CA cannot have a subordinate CA, or None if it can."""
    if len(chain) >= MOST_CERTIFICATES:
        message = say(
            "The CA's chain already has {count} certificates, and a cluster accepts at most"
            " {most}."
        )
        return message.format(count=len(chain), most=MOST_CERTIFICATES)
    for below, (label, cert) in enumerate(named(chain), 1):
        if cert.path_length is not None and cert.path_length < below:
            message = say(
                "{paper} does not allow another subordinate CA: its path length limit is"
                " {most}."
            )
            return message.format(paper=label, most=cert.path_length)
    return None


def fault_of_dates(certificate: Certificate, now: datetime) -> Sentence | None:
    if now > certificate.ends:
        message = say("The CA's certificate expired on {end}, so the CA can no longer sign.")
        return message.format(end=certificate.ends)
    if certificate.begins - now >= SLOW_CLOCK_LIMIT:
        message = say("The CA's certificate is not valid until {begin}. A clock may be wrong.")
        return message.format(begin=certificate.begins)
    return None


def warning_of(certificate: Certificate, now: datetime) -> Sentence | None:
    if fault := fault_of_dates(certificate, now):
        return fault
    if now > certificate.ends - SOON:
        message = say("The CA's certificate expires on {end}. Days left: {days}.")
        return message.format(end=certificate.ends, days=(certificate.ends - now).days)
    return None


def warning_of_chain(chain: Sequence[Certificate], now: datetime) -> Sentence | None:
    for label, cert in named(chain):
        if warning := warning_of(cert, now):
            labelled = say("{where}: {why}").format(where=label, why=warning)
            return warning if cert is chain[0] else labelled
    return None


def require_issuer(certificate: Certificate, pem: bytes, key: bytes) -> None:
    for fault in faults_of_issuer(certificate, pem, key):
        raise _refused_issuer(fault)


def require_chain(pem: bytes) -> None:
    """Raise RefusedError if a cluster would reject this issuing chain.

    The CA's private key is not needed.
    """
    hint = say(
        "Provide the issuing certificate and its whole chain in one file, with the root last."
    )
    for finding in with_verdict(check_chain(read_chain(pem, "PEM")), Verdict.STOP):
        raise _refused_issuer(_FOUND.format(check=finding.check_id, words=finding.words), hint)


@dataclass(frozen=True, slots=True)
class ParentCertificate:
    """A certificate in a CA's chain. Its subject is untrusted."""

    subject: str
    fingerprint: bytes
    valid_until: datetime


def parent_certificates(pem: bytes) -> Iterator[ParentCertificate]:
    for cert in read_chain(pem, "PEM"):
        yield ParentCertificate(name_text(cert.subject), cert.fingerprint, cert.ends)


def require_dates(certificate: Certificate, now: datetime) -> None:
    if fault := fault_of_dates(certificate, now):
        raise _refused_issuer(fault)


@dataclass(frozen=True, slots=True)
class CaRequest:
    """A CSR and the results of the checks that can be run on the CSR by itself."""

    subject: str  # untrusted
    fingerprint: bytes  # SHA-256 of the CSR's DER
    key_fingerprint: bytes  # SHA-256 of its SubjectPublicKeyInfo
    findings: tuple[Finding, ...]  # R1 its signature, R2 its key, R3 its hash function


def inspect_csr(csr_pem: bytes, place: str = "CSR") -> CaRequest:
    """Parse a CSR and run the checks that can be run on the CSR by itself."""
    request = read_request(csr_pem, place)
    return CaRequest(
        subject=name_text(request.subject),
        fingerprint=request.fingerprint,
        key_fingerprint=key_fingerprint(request.key),
        findings=tuple(_judge_request(request)),
    )


def require_sound(request: CaRequest) -> None:
    hint = say("Fetch the CSR from the cluster again.")
    for finding in with_verdict(request.findings, Verdict.STOP):
        raise not_signed(_FOUND.format(check=finding.check_id, words=finding.words), hint)


def not_signed(why: Sentence, hint: Sentence) -> RefusedError:
    return RefusedError(say("The CSR was not signed"), why, hint)


def key_fingerprint(key: CertificateKey) -> bytes:
    return key.fingerprint


def _judge_request(request: Signed) -> Iterator[Finding]:
    bits = request.key.rsa_bits
    digest = request.algorithm.digest
    if not request.algorithm.is_strong:
        message = say(
            "The CSR's self-signature proves nothing, because its hash function is weak."
        )
        yield stop("R1", message)
    elif request.key.verifies(request):
        message = say(
            "The CSR's self-signature shows that its creator has the private key and that"
            " the CSR has not been modified. Only the HSM's certificate can show who owns"
            " that key."
        )
        yield good("R1", message)
    else:
        message = say(
            "The CSR's self-signature does not verify. The CSR was modified in transit or is"
            " forged."
        )
        yield stop("R1", message)
    if bits is None:
        message = say("The CSR's key is not an RSA key ({kind}). A cluster CSR uses RSA.")
        yield stop("R2", message, kind=request.key.label)
    elif bits < LEAST_RSA_BITS:
        yield stop("R2", say("The CSR's key is too weak: RSA with {bits} bits."), bits=bits)
    else:
        message = say("The CSR's key is RSA with {bits} bits.")
        yield good("R2", message, bits=bits)
    if request.algorithm.is_strong:
        yield good("R3", say("The CSR was signed with {name}."), name=digest)
    else:
        yield stop("R3", _WEAK_HASH, name=digest)


_FOUND = say("{check}: {words}")
_OTHER_CA = say("Choose another CA, or create one on this computer.")


def _refused_issuer(fault: Sentence, hint: Sentence = _OTHER_CA) -> RefusedError:
    return RefusedError(say("The issuing certificate cannot be used"), fault, hint)
