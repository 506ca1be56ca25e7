# SPDX-License-Identifier: Apache-2.0
"""Checks of a cluster's certificates and of the certificate signed by its owner.

The check IDs are stable: C1 to C3 check that each file has the right content, C4 and C5 the
roots, C6 and C7 the chain links, C8 and C9 the dates, C10 and C11 the algorithm strength, and
C12 to C16 the hardware, partition and keys. C21 to C32 check the signed certificate; C23 to
C32, except C29, are in ``issuing``. If the certificates contradict each other, the verdict is
Stop. An expired certificate is only a warning, because it was valid evidence when it was
issued. A certificate that does not fit its expected role (root, hardware or HSM certificate) is
reported and excluded from all other checks. Otherwise, checking each link separately would
accept an HSM certificate issued directly by a root, or one hardware certificate presented as
two.

RFC 5280 path building is not used, because ``openssl verify`` 3 rejects genuine hsm1 hardware:
its root and one hardware certificate are X.509 v1, its HSM certificate has no extensions, and
one hardware certificate is not a CA. Instead there are exactly two chains, and each link is
checked separately under a pinned root. A hardware certificate's file may also contain
intermediate certificates, which must be proper CAs.

Sources: AWS CloudHSM User Guide, "Verify the identity and authenticity of your cluster's HSM"
and "Initialize the cluster"; AWS CloudHSM API Reference, "InitializeCluster".
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum
from itertools import chain as joined
from itertools import pairwise, permutations, product, takewhile

from approver_gui.cluster import der, reading
from approver_gui.cluster.port import BEFORE, CertificateRole, RootOwner
from approver_gui.cluster.x509 import Certificate, CertificateRequest, Signed, name_text
from approver_gui.errors import RefusedError
from approver_gui.features.setup.cluster import issuing
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    KNOWN_ROOTS,
    ROOT_FILE_NAMES,
    ClusterCertificates,
    TrustedRoots,
)
from approver_gui.features.setup.cluster.issuing import (
    MOST_CHARACTERS,
    faulty,
    findings_or_passed,
)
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
from approver_gui.text import Sentence, grouped_hex, say, to_pgp_words
from approver_gui.tokens.findings import with_verdict

# --- Each file has the right content: C1 to C3 ---

Place = CertificateRole | RootOwner
HARDWARE = {
    RootOwner.AWS: CertificateRole.AWS_HARDWARE,
    RootOwner.MANUFACTURER: CertificateRole.MANUFACTURER_HARDWARE,
}
"""The hardware certificate issued under each root."""
NAMES: dict[Place, Sentence] = {
    CertificateRole.CSR: say("The cluster CSR"),
    CertificateRole.HSM: say("The HSM's certificate"),
    CertificateRole.AWS_HARDWARE: say("AWS's hardware certificate"),
    CertificateRole.MANUFACTURER_HARDWARE: say("The manufacturer's hardware certificate"),
    CertificateRole.CLUSTER: say("The cluster's certificate"),
    RootOwner.AWS: say("AWS's root certificate"),
    RootOwner.MANUFACTURER: say("The manufacturer's root certificate"),
}
"""The display name of each certificate, capitalised to start a sentence."""
_NEEDED: tuple[Place, ...] = (*BEFORE, *RootOwner)
_GONE_LATER = (
    CertificateRole.CSR,
    CertificateRole.MANUFACTURER_HARDWARE,
    RootOwner.MANUFACTURER,
)
"""The files that AWS may omit after initialisation, and the corresponding root."""


_HSM_NAME = re.compile(r"HSM:(?P<serial>[^:,]{1,64})(?::PARTN:(?P<number>[0-9]{1,6}))?(?:,.*)?")


@dataclass(frozen=True, slots=True)
class CertificateSet:
    """The certificates of a cluster that are present and fit their expected roles."""

    request: CertificateRequest | None
    certificates: dict[Place, Certificate]
    # between each root and its hardware certificate, lowest first
    intermediates: Mapping[RootOwner, tuple[Certificate, ...]] = field(default_factory=dict)

    def named_intermediates(self, root: RootOwner) -> list[tuple[Sentence, Certificate]]:
        """Return a chain's intermediates with their display names, nearest the leaf first."""
        template = say("The intermediate certificate {name}")
        return [
            (template.format(name=issuer.common_name or name_text(issuer.subject)), issuer)
            for issuer in self.intermediates.get(root, ())
        ]


def hardware_serial(one: Signed) -> str | None:
    """Return the serial number in a name such as ``HSM:5.3G2041:PARTN:1, for FIPS mode``."""
    match = _HSM_NAME.fullmatch(one.common_name)
    return match["serial"] if match else None


def partition(one: Signed) -> str | None:
    """Return the partition number in the Common Name, or None if it has none."""
    match = _HSM_NAME.fullmatch(one.common_name)
    return match["number"] if match else None


def sort(
    cluster_certificates: ClusterCertificates,
) -> tuple[CertificateSet, tuple[Finding, ...]]:
    """Return the usable certificates, and findings about the others.

    A certificate is unusable if it is missing or does not fit its expected role.
    """
    names: list[tuple[Place, str]] = [*FILE_NAMES.items(), *ROOT_FILE_NAMES.items()]
    texts = [(place, cluster_certificates.part(place), name) for place, name in names]
    read = {place: reading.read(pem, name) for place, pem, name in texts if pem is not None}
    certificates = {
        place: parsed for place, parsed in read.items() if isinstance(parsed, Certificate)
    }
    request = read.get(CertificateRole.CSR)
    wrong: dict[Place, Sentence] = {
        place: say("{paper}: the file contains a CSR.")
        for place in read
        if place not in {CertificateRole.CSR, *certificates}
    }
    if certificates.pop(CertificateRole.CSR, None):
        message = say("{paper}: the file contains a certificate, not a CSR.")
        wrong[CertificateRole.CSR] = message
    for step in (_roots, _hardware, _hsm):
        rejected = dict(step(certificates))
        wrong |= rejected
        certificates = {
            place: cert for place, cert in certificates.items() if place not in rejected
        }
    misplaced = [stop("C2", reason, paper=NAMES[place]) for place, reason in wrong.items()]
    intermediates = {
        root: _intermediates(cluster_certificates, certificates, root) for root in RootOwner
    }
    findings = (
        *_missing(read, cluster_certificates.near),
        *findings_or_passed(
            "C2", say("Each file contains the expected kind of certificate."), misplaced
        ),
        *_check_independent(read, intermediates),
    )
    own = request if isinstance(request, CertificateRequest) else None
    return CertificateSet(own, certificates, intermediates), findings


def _intermediates(
    files: ClusterCertificates, certificates: Mapping[Place, Certificate], root: RootOwner
) -> tuple[Certificate, ...]:
    """Return the certificates in a hardware certificate's file that lead up to the root."""
    role = HARDWARE[root]
    top = certificates.get(root)
    pem = files.part(role)
    if pem is None or role not in certificates:
        return ()
    above = reading.read_intermediates(pem, FILE_NAMES[role])
    return tuple(takewhile(lambda issuer: not top or issuer.subject != top.subject, above))


def _missing(
    read: dict[Place, Certificate | CertificateRequest], near: Mapping[Place, str]
) -> tuple[Finding, ...]:
    missing = []
    for place in (place for place in _NEEDED if place not in read):
        if CertificateRole.CLUSTER in read and place in _GONE_LATER:
            message = say("{paper} is missing, which can happen after initialisation.")
            missing.append(doubt("C1", message, paper=NAMES[place]))
        elif place in near:
            message = say(
                "{paper} is missing. The expected file name is {wanted}. If {file} is the"
                " right file, rename it."
            )
            names = {"wanted": _name(place), "file": near[place]}
            missing.append(stop("C1", message, paper=NAMES[place], **names))
        else:
            missing.append(stop("C1", say("{paper} is missing."), paper=NAMES[place]))
    return findings_or_passed(
        "C1", say("Both certificate chains and the CSR are complete."), missing
    )


def _name(place: Place) -> str:
    return ROOT_FILE_NAMES[place] if isinstance(place, RootOwner) else f"ID_{FILE_NAMES[place]}"


def _roots(certificates: dict[Place, Certificate]) -> Iterator[tuple[Place, Sentence]]:
    for root in RootOwner:
        if not (cert := certificates.get(root)):
            continue
        known = {pin.root for pin in KNOWN_ROOTS if pin.key_sha256 == cert.key.fingerprint}
        if known and root not in known:
            message = say("{paper}: the file contains the other root certificate, {name}.")
            yield root, message.format(name=name_text(cert.subject))
        elif not cert.names_itself:
            message = say(
                "{paper}: the file contains a certificate issued by {issuer}, not a root"
                " certificate."
            )
            yield root, message.format(issuer=name_text(cert.issuer))


def _hardware(certificates: dict[Place, Certificate]) -> Iterator[tuple[Place, Sentence]]:
    roots = {root: certificates[root].subject for root in RootOwner if root in certificates}
    hardware = {
        certificates[part].subject for part in HARDWARE.values() if part in certificates
    }
    for root, part in HARDWARE.items():
        if not (cert := certificates.get(part)):
            continue
        others = {name for other, name in roots.items() if other is not root}
        if cert.names_itself:
            yield part, say("{paper}: the file contains a root certificate.")
        elif cert.issuer in others and cert.issuer != roots.get(root):
            message = say(
                "{paper}: the file contains the other hardware certificate, issued by {issuer}."
            )
            yield part, message.format(issuer=name_text(cert.issuer))
        elif partition(cert) or (cert.issuer in hardware and cert.issuer not in roots.values()):
            message = say("{paper}: the file contains an HSM's certificate, {name}.")
            yield part, message.format(name=cert.common_name)


def _hsm(certificates: dict[Place, Certificate]) -> Iterator[tuple[Place, Sentence]]:
    if not (cert := certificates.get(CertificateRole.HSM)):
        return
    roots = [certificates[root].subject for root in RootOwner if root in certificates]
    hardware = [certificates[part] for part in HARDWARE.values() if part in certificates]
    if cert.names_itself:
        yield CertificateRole.HSM, say("{paper}: the file contains a root certificate.")
    elif any(cert.subject == above.subject for above in hardware):
        yield CertificateRole.HSM, say("{paper}: the file contains a hardware certificate.")
    elif cert.issuer in roots:
        message = say(
            "{paper} was issued directly by a root certificate, {issuer}, instead of by a"
            " hardware certificate."
        )
        yield CertificateRole.HSM, message.format(issuer=name_text(cert.issuer))
    elif any(cert.key.is_held_with(above.key) for above in hardware):
        yield (
            CertificateRole.HSM,
            say("{paper} contains the same key as a hardware certificate."),
        )


def _check_independent(
    read: dict[Place, Certificate | CertificateRequest],
    intermediates: Mapping[RootOwner, tuple[Certificate, ...]],
) -> tuple[Finding, ...]:
    pairs: tuple[tuple[Iterable[Place], Sentence], ...] = (
        (RootOwner, say("Both root certificates have the same key")),
        (HARDWARE.values(), say("The two hardware certificates are identical")),
    )
    duplicates = []
    shown = False
    for places, what in pairs:
        left, other = (read.get(place) for place in places)
        if left and other:
            shown = True
            if left.der == other.der or (
                places is RootOwner and left.key.is_held_with(other.key)
            ):
                message = say("{what}, so the two chains are not independent proofs.")
                duplicates.append(stop("C3", message, what=what))
    for root, other_root in permutations(RootOwner):
        other_issuers = (*intermediates[other_root], read.get(other_root))
        pairs_of_issuers = product(intermediates[root], filter(None, other_issuers))
        if any(first.key.is_held_with(second.key) for first, second in pairs_of_issuers):
            message = say("Both chains depend on the same CA key, so they are not independent.")
            return (*duplicates, stop("C3", message))
    fine = say(
        "The two chains are independent: they have no root or other certificate in common."
    )
    return findings_or_passed("C3", fine, duplicates) if shown else ()


# --- All certificates belong to one HSM: C12, C13, C15, C16 ---


def check_hardware(read: CertificateSet) -> Iterator[Finding]:
    """Check that the AWS and manufacturer certificates are for the same hardware (C12)."""
    aws, manufacturer = (read.certificates.get(HARDWARE[root]) for root in RootOwner)
    if aws is None or manufacturer is None:
        return
    if aws.subject != manufacturer.subject:
        yield stop("C12", say("The two hardware certificates are for different hardware."))
    elif aws.key != manufacturer.key:
        yield stop("C12", say("The two hardware certificates contain different hardware keys."))
    else:
        message = say("AWS and the manufacturer certify the same hardware with the same key.")
        yield good("C12", message)


def check_partition(read: CertificateSet) -> Iterator[Finding]:
    """Check that the hardware, HSM and CSR subjects name the same HSM (C13)."""
    if not (hsm := read.certificates.get(CertificateRole.HSM)):
        return
    if partition(hsm) is None:
        message = say("{paper} does not contain a recognisable partition name: {name}.")
        yield doubt("C13", message, paper=NAMES[CertificateRole.HSM], name=hsm.common_name)
        return
    certs: dict[Place, Signed] = {
        place: cert for place, cert in read.certificates.items() if place in HARDWARE.values()
    }
    if read.request:
        certs[CertificateRole.CSR] = read.request
    faults = [
        finding
        for place, item in certs.items()
        if (finding := _name_mismatch(place, item, hsm))
    ]
    message = say("The certificates all name the same HSM and partition: {name}.")
    yield from findings_or_passed("C13", message.format(name=hsm.common_name), faults)


def _name_mismatch(place: Place, cert: Signed, hsm: Signed) -> Finding | None:
    """Return a finding if a certificate names a different HSM, otherwise None.

    For the CSR, the partition must also match.
    """
    serial = hardware_serial(cert)
    number = partition(cert)
    is_request = place is CertificateRole.CSR
    if serial is None or (is_request and number is None):
        message = say("{paper} does not contain a recognisable HSM name: {name}.")
        return doubt("C13", message, paper=NAMES[place], name=cert.common_name)
    if serial != hardware_serial(hsm):
        message = say(
            "{paper} is for a different HSM, {name}. The HSM's certificate is for {hsm}."
        )
    elif is_request and number != partition(hsm):
        message = say(
            "{paper} is for a different partition, {name}. The HSM's certificate is for {hsm}."
        )
    else:
        return None
    names = {"name": cert.common_name, "hsm": hsm.common_name}
    return stop("C13", message, paper=NAMES[place], **names)


def check_keys(read: CertificateSet) -> Iterator[Finding]:
    """Check that the CSR and cluster certificate contain the HSM's key (C15, C16)."""
    hsm = read.certificates.get(CertificateRole.HSM)
    cluster = read.certificates.get(CertificateRole.CLUSTER)
    if hsm and read.request:
        yield _same_key("C15", NAMES[CertificateRole.CSR], read.request, hsm)
    if hsm and cluster:
        yield _same_key("C16", NAMES[CertificateRole.CLUSTER], cluster, hsm)


def _same_key(check_id: str, label: Sentence, cert: Signed, hsm: Signed) -> Finding:
    if cert.key != hsm.key:
        message = say("{paper} contains a different key from the HSM's certificate.")
        return stop(check_id, message, paper=label)
    message = say("{paper} contains the same key as the HSM's certificate.")
    return good(check_id, message, paper=label)


# --- One chain and its root: C4 to C7 ---

_CHAINS = {
    RootOwner.AWS: say("AWS's chain"),
    RootOwner.MANUFACTURER: say("The manufacturer's chain"),
}
type _Link = tuple[Sentence, Certificate, Certificate]
"""A certificate's display name, the certificate and its issuer."""


def chain(
    certificates: CertificateSet, trust: TrustedRoots, root: RootOwner
) -> Iterator[Finding]:
    signed: list[_Link] = []
    if top := certificates.certificates.get(root):
        yield check_root(root, top, trust)
        signed.append((NAMES[root], top, top))
    intermediates = certificates.named_intermediates(root)
    lowest = (HARDWARE[root], CertificateRole.HSM)
    order = [
        (NAMES[root], top),
        *reversed(intermediates),
        *((NAMES[role], certificates.certificates.get(role)) for role in lowest),
    ]
    for (_, above), (name, below) in pairwise(order):
        if above and below and below.issuer == above.subject:
            signed.append((name, below, above))
        elif above and below:
            message = say(
                "{paper} was issued by {issuer}, but the certificate above it in the chain is"
                " {above}."
            )
            names = {"issuer": name_text(below.issuer), "above": name_text(above.subject)}
            yield stop("C6", message, paper=name, **names)
    unfit = list(_unfit_intermediates(intermediates))
    yield from unfit
    if len(signed) == len(order) and not unfit:
        message = say("{chain}: each certificate names the one above it as its issuer.")
        yield good("C6", message, chain=_CHAINS[root])
    yield from _signatures(root, signed, len(order))


def _unfit_intermediates(
    intermediates: Sequence[tuple[Sentence, Certificate]],
) -> Iterator[Finding]:
    """Yield a Stop finding for each intermediate that may not certify hardware."""
    for depth, (name, issuer) in enumerate(intermediates):
        # An hsm2m's hardware certificate is a CA too, but one HSM must not certify another.
        if hardware_serial(issuer):
            message = say(
                "{paper} belongs to an HSM, and an HSM is not allowed to certify other"
                " hardware."
            )
        elif not issuer.is_ca or issuer.may_sign is False:
            message = say("{paper} is not a CA certificate, so it may not certify hardware.")
        elif issuer.unknown_critical:
            message = say(
                "{paper} has a critical extension that Approver GUI does not support: {oid}."
            ).format(oid=issuer.unknown_critical[0])
        elif issuer.path_length is not None and depth > issuer.path_length:
            message = say(
                "{paper} allows {most} subordinate CAs (its path length limit), but there are"
                " {count}."
            ).format(most=issuer.path_length, count=depth)
        else:
            continue
        yield stop("C6", message, paper=name)


def check_root(root: RootOwner, top: Certificate, trust: TrustedRoots) -> Finding:
    """Check that a root is built in, reissued with a built-in key, or confirmed (C4, C5)."""
    name = top.common_name or name_text(top.subject)
    values: dict[str, object] = {"paper": NAMES[root], "name": name}
    for known in trust.built_in:
        if known.sha256 == top.fingerprint:
            message = say("{paper} matches a built-in fingerprint ({source}).")
            return good("C4", message, source=known.source, **values)
    pinned_keys = {known.key_sha256 for known in trust.built_in if known.root is root}
    if top.key.fingerprint in pinned_keys and top.key.verifies(top):
        message = say("{paper}, {name}, is a reissue of a built-in root with the same key.")
        return good("C4", message, **values)
    named = {_plain(text) for rdn in der.name_pairs(top.subject) for key, text in rdn}
    if named & {_plain(known_root.common_name) for known_root in trust.built_in}:
        message = say(
            "{paper} is forged or has been replaced: it has the name of a known root, {name},"
            " but was not signed with that root's key. Ask AWS Support. If the root has been"
            " replaced, install a newer version of Approver GUI. Otherwise, do not initialise"
            " the cluster, and keep the file as evidence."
        )
        return stop("C5", message, **values)
    if trust.own.get(root) == top.fingerprint:
        message = say(
            "{paper}, {name}, is trusted because you specified it or confirmed its fingerprint."
        )
        return good("C4", message, **values)
    message = say(
        "{paper}, {name}, is unknown to Approver GUI. The file's SHA-256 fingerprint is"
        " {fingerprint}. Compare it with the fingerprint that the certificate's owner"
        " publishes. Do not get that fingerprint through the same channel as the file."
    )
    shown = grouped_hex(top.fingerprint, groups_per_line=16)
    return stop("C4", message, fingerprint=shown, **values)


def _plain(name: str) -> str:
    # Compare names as a reader would: ignore width, case, spaces and invisible characters.
    folded = unicodedata.normalize("NFKD", name).casefold()
    return "".join(character for character in folded if character.isalnum())


def _signatures(root: RootOwner, signed: list[_Link], expected: int) -> Iterator[Finding]:
    verified = 0
    for name, below, above in signed:
        if not below.algorithm.is_strong:
            continue  # reported by C11; a weak signature proves nothing
        if above.key.verifies(below):
            verified += 1
            continue
        if below is above:
            message = say("{paper}: its self-signature is forged or damaged.")
        else:
            message = say(
                "{paper}: its signature is forged or damaged. It does not verify with the key"
                " of the certificate above it, {above}."
            )
        yield stop("C7", message, paper=name, above=name_text(above.subject))
    if verified == expected:
        message = say(
            "{chain}: each signature was verified with the key of the certificate above it."
        )
        yield good("C7", message, chain=_CHAINS[root])


# --- All checks ---


def check_certificates(
    certificates: ClusterCertificates, trust: TrustedRoots, now: datetime
) -> tuple[Finding, ...]:
    """Run checks C1 to C16 on a cluster's certificates and return the findings."""
    read, placed = sort(certificates)
    named = [(NAMES[place], cert) for place, cert in read.certificates.items()]
    named += (pair for root in RootOwner for pair in read.named_intermediates(root))
    signed: list[tuple[Sentence, Signed]] = [*named]
    if read.request:
        signed.insert(0, (NAMES[CertificateRole.CSR], read.request))
    return (
        *placed,
        *joined.from_iterable(chain(read, trust, root) for root in RootOwner),
        *_dates(named, now),
        *_strength(signed),
        *check_hardware(read),
        *check_partition(read),
        *_request(read.request, "C14"),
        *check_keys(read),
    )


def check_signed_certificate(
    csr: bytes, signed: bytes, issuer: bytes, now: datetime
) -> tuple[Finding, ...]:
    """Check that a signed certificate is suitable for a cluster's CSR (C21 to C32).

    All three inputs are PEM. ``issuer`` is the future trust anchor: the issuing certificate,
    followed by its chain in order (root last) unless it is a root.
    """
    request = reading.read_request(csr, "ClusterCsr.csr")
    cert = reading.read_certificate(signed, "CustomerHsmCertificate.crt")
    chain = reading.read_chain(issuer, "customerCA.crt")
    return (
        *_matches_csr(request, cert),
        *issuing.check_issuer(cert, chain, now),
        *_fits(signed, issuer, len(chain)),
        *_request(request, "C29"),
    )


def check_cluster_certificate(
    certificates: ClusterCertificates, issuer: bytes, now: datetime
) -> tuple[Finding, ...]:
    """Check that the cluster's certificate was issued by the owner's CA."""
    if certificates.cluster is None:
        return ()
    if certificates.csr is not None:
        findings = check_signed_certificate(certificates.csr, certificates.cluster, issuer, now)
        # C28 warns that AWS may reject it, but AWS accepted it
        is_settled = {"C28": Verdict.DOUBT}
        return tuple(
            finding
            for finding in findings
            if is_settled.get(finding.check_id) != finding.verdict
        )
    # AWS does not return the CSR after initialisation, but the HSM's certificate has the same
    # key.
    cert = reading.read_certificate(certificates.cluster, "ClusterCertificate.crt")
    chain = reading.read_chain(issuer, "customerCA.crt")
    findings = tuple(issuing.check_issuer(cert, chain, now))
    if certificates.hsm is None:
        return findings
    hsm = reading.read_certificate(certificates.hsm, "HsmCertificate.crt")
    return (_same_key("C21", issuing.SIGNED, cert, hsm), *findings)


def _dates(named: list[tuple[Sentence, Certificate]], now: datetime) -> Iterator[Finding]:
    if not named:
        return
    message = say("{paper} expired on {ends}.")
    ended = faulty("C8", message, named, lambda cert: cert.ends < now, doubt)
    yield from findings_or_passed("C8", say("No certificate has expired."), ended)
    message = say("{paper} is not valid until {begins}. This computer's clock may be wrong.")
    early = faulty("C9", message, named, lambda paper: paper.begins - now >= SLOW_CLOCK_LIMIT)
    message = issuing.BEGINS_SHORTLY
    shortly = faulty(
        "C9", message, named, lambda paper: is_slightly_ahead(paper.begins, now), note
    )
    message = say("{paper} was never valid: its validity period ends before it starts.")
    never = faulty("C9", message, named, lambda cert: cert.ends < cert.begins)
    yield from findings_or_passed(
        "C9",
        say("The validity period of every certificate has started."),
        [*early, *never, *shortly],
    )


def _strength(signed: Sequence[tuple[Sentence, Signed]]) -> Iterator[Finding]:
    if not signed:
        return
    message = say("{paper} has a weak or unknown key: {key}. The minimum is RSA-2048.")
    weak = faulty("C10", message, signed, lambda cert: not cert.key.is_strong)
    yield from findings_or_passed("C10", say("Every key is strong enough."), weak)
    message = say(
        "{paper} is signed with a weak or unknown algorithm: {digest}. The minimum is SHA-256."
    )
    weak = faulty("C11", message, signed, lambda cert: not cert.algorithm.is_strong)
    yield from findings_or_passed("C11", say("Every hash is strong enough."), weak)


def _request(request: CertificateRequest | None, check_id: str) -> Iterator[Finding]:
    if request is None or not request.algorithm.is_strong:
        return  # C11 reports a weak hash
    if request.key.verifies(request):
        yield good(check_id, say("The cluster CSR is signed with its own key."))
    else:
        message = say("The cluster CSR was modified: its self-signature does not verify.")
        yield stop(check_id, message)


# --- The signed certificate ---


def _matches_csr(request: CertificateRequest, cert: Certificate) -> Iterator[Finding]:
    if cert.key == request.key:
        message = say("The signed certificate contains the same key as the cluster CSR.")
        yield good("C21", message)
    else:
        message = say("The signed certificate contains a different key from the cluster CSR.")
        yield stop("C21", message)
    if cert.subject == request.subject:
        message = say("The signed certificate has the same subject as the cluster CSR.")
        yield good("C22", message)
    else:
        message = say("The signed certificate has a different subject from the cluster CSR.")
        yield doubt("C22", message)


def _fits(signed: bytes, issuer: bytes, certificates: int) -> Iterator[Finding]:
    size = len(signed)
    most = MOST_CHARACTERS
    faults = list[Finding]()
    if size > most:
        message = say("{paper} has {count} characters, but a cluster accepts at most {most}.")
        faults.append(stop("C28", message, paper=issuing.SIGNED, count=size, most=most))
    faults += issuing.check_size(issuer, certificates)
    yield from findings_or_passed(
        "C28",
        say("The signed and issuing certificates are within the cluster's size limit."),
        faults,
    )


# --- The origin of a CSR's key ---


class Proof(Enum):
    """The evidence that a CSR's key belongs to the HSM.

    The CSR's self-signature cannot prove this. An attacker can substitute a CSR with the HSM's
    name and their own key, and it passes every check of the CSR itself. A manual key comparison
    only makes up for missing certificates; it never overrides certificates that contradict the
    CSR. The dialog that asks for the key's fingerprint does not display it, because users would
    copy it instead of comparing it.
    """

    PAPERS = "papers"
    COMPARED = "compared"
    REHEARSAL = "rehearsal"
    """The CSR came directly from an embedded cluster on this computer."""


LEAST_WORDS = 12
"""The minimum number of comparison words, each of which encodes one byte.

It is infeasible to generate another key that matches this much of a SHA-256.
"""
_LACKING = ("C1", "C4")
"""The checks whose stop only means a missing certificate or an unconfirmed root."""
_DIGITS_A_BYTE = 2


def check_csr_origin(
    csr: bytes, certificates: ClusterCertificates, trust: TrustedRoots, now: datetime
) -> tuple[Finding, ...]:
    """Check the certificates, using ``csr`` instead of the CSR in ``certificates``.

    The cluster certificate is ignored, because anyone can create one and its presence would
    make the checks tolerate missing certificates.
    """
    return check_certificates(replace(certificates, csr=csr, cluster=None), trust, now)


def contradictions(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return the Stop findings that a manual key comparison cannot override."""
    return tuple(
        finding
        for finding in with_verdict(findings, Verdict.STOP)
        if finding.check_id not in _LACKING
    )


def require_compared(typed: str, key_fingerprint: bytes) -> None:
    """Raise RefusedError unless the typed text matches the CSR's key fingerprint.

    The text is the start of the fingerprint, as comparison words or hex digits. Case, spaces
    and separators are ignored. The fingerprint is the SHA-256 of the key's
    SubjectPublicKeyInfo.
    """
    parts = [part.lower() for part in re.findall(r"\w+", typed)]
    digits = "".join(parts)
    if re.fullmatch(r"[0-9a-f]+", digits):  # no comparison word consists only of hex digits
        given, key = list(digits), list(key_fingerprint.hex())
        least = LEAST_WORDS * _DIGITS_A_BYTE
        place = say("digit {number}")
    else:
        given, key = parts, [word.lower() for word in to_pgp_words(key_fingerprint)]
        least = LEAST_WORDS
        place = say("word {number}")
    matched = next(
        (at for at, item in enumerate(given) if key[at : at + 1] != [item]), len(given)
    )
    if matched < len(given):
        message = say(
            "The text you typed does not match the fingerprint of this CSR's key. The first"
            " difference is at {place}."
        )
        raise RefusedError(
            say("The CSR has a different key"),
            message.format(place=place.format(number=matched + 1)),
            say(
                "Check the key's fingerprint again on the computer that verified the"
                " cluster. If it still differs, the CSR was replaced in transit. Do not sign"
                " it."
            ),
        )
    if len(given) < least:
        message = say("At least {words} words or {digits} hex digits are required.")
        raise RefusedError(
            say("Too little of the key's fingerprint was entered"),
            message.format(words=LEAST_WORDS, digits=LEAST_WORDS * _DIGITS_A_BYTE),
            say(
                "Type more of the key's fingerprint, as shown on the computer that verified"
                " the cluster."
            ),
        )
