# SPDX-License-Identifier: Apache-2.0
"""The certificates that prove a cluster's HSM is genuine, and the known roots.

Certificates are read from a folder and kept as unmodified PEM. Files are recognised by the
names in the AWS guide, ``<cluster ID>_<kind>``, even if a browser or Windows has altered the
name. The ``chains`` module verifies them.

Source: AWS CloudHSM User Guide, "Verify the identity and authenticity of your cluster's HSM".
"""

import errno
import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import islice
from pathlib import Path
from typing import Any

from approver_gui.cluster import reading
from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.cluster.x509 import Certificate, CertificateRequest, name_text
from approver_gui.errors import CertificateError, FileAccessError
from approver_gui.filesystem import read_limited
from approver_gui.parsing.file_types import fitting, is_hidden, nearest, plain_name
from approver_gui.text import Sentence, say

# --- File names ---

_BEFORE_IT = r"(?:(?:copy of|kopie von)[ _]+)?"
_NEVER_MEANT = re.compile(r"customerhsmcertificate|customerca|\.replaced-", re.IGNORECASE)
"""File names that are never suggested: the owner's certificates and backups."""


def certificates_in[Place](
    names: Collection[str], endings: Mapping[Place, str]
) -> dict[tuple[str, Place], tuple[str, ...]]:
    """Group the names of certificate files by cluster ID and kind of certificate.

    Empty groups are omitted. ``endings`` maps each kind to the part of the file name that
    follows the cluster ID and the underscore.
    """
    ids = _ids(names, endings.values())
    matches = {
        (cluster_id, place): fitting(f"{cluster_id}_{ending}", names)
        for cluster_id in ids
        for place, ending in endings.items()
    }
    return {what: fits for what, fits in matches.items() if fits}


def cluster_of(name: str, endings: Iterable[str]) -> str | None:
    """Return the cluster ID in a certificate file name, or None for other names."""
    return next(iter(_ids((name,), endings)), None)


def similar_names[Place](
    names: Iterable[str], wanted: Mapping[Place, Collection[str]]
) -> dict[Place, str]:
    """For each missing certificate, suggest an unmatched file with a similar name."""
    left = [name for name in names if not _NEVER_MEANT.search(name)]
    suggestions = {
        place: next(filter(None, (nearest(form, left) for form in forms)), None)
        for place, forms in wanted.items()
    }
    return {place: name for place, name in suggestions.items() if name}


def _ids(names: Iterable[str], endings: Iterable[str]) -> tuple[str, ...]:
    """Return the distinct cluster IDs in certificate file names, ignoring case.

    An ID keeps its letter case if it appears in a file name with the exact AWS ending.
    Otherwise it is converted to lower case.
    """
    exact = tuple(endings)
    kinds = "|".join(re.escape(plain_name(ending)) for ending in exact)
    form = re.compile(rf"{_BEFORE_IT}(?P<id>.{{1,100}})_(?:{kinds})(?![a-z])", re.IGNORECASE)
    ids: dict[str, str] = {}
    for name in sorted(names, key=lambda name: (not name.endswith(exact), name)):
        if match := form.match(name):
            spelled = match["id"] if name.endswith(exact) else match["id"].casefold()
            ids.setdefault(match["id"].casefold(), spelled)
    return tuple(ids.values())


# --- Certificates and roots ---

MAX_FILE_BYTES = reading.MAX_FILE_BYTES
_MOST_NAMES = 1_000


FILE_NAMES = {
    CertificateRole.CSR: "ClusterCsr.csr",
    CertificateRole.HSM: "HsmCertificate.crt",
    CertificateRole.AWS_HARDWARE: "AwsHardwareCertificate.crt",
    CertificateRole.MANUFACTURER_HARDWARE: "ManufacturerHardwareCertificate.crt",
    CertificateRole.CLUSTER: "ClusterCertificate.crt",
}
"""The part of each file name that follows the cluster ID and an underscore."""
ISSUER_FILE_NAME = "customerCA.crt"
"""The file name of the issuing certificate, as cloudhsm-cli expects it."""
ROOT_FILE_NAMES = {
    RootOwner.AWS: "AWS_CloudHSM_Root-G1.crt",
    RootOwner.MANUFACTURER: "liquid_security_certificate.crt",
}
HSM2M_ROOT_FILE_NAME = "mrvl-rsa-LS2-AR-v1.crt"
"""The manufacturer's root for hsm2m.medium, as named in Marvell's liquidsecurity2_ar_v1.zip."""


def download_names(missing: Iterable[str]) -> list[str]:
    """Return the names to look for if files are missing. Every new cluster is hsm2m.medium."""
    stored = ROOT_FILE_NAMES[RootOwner.MANUFACTURER]
    return [HSM2M_ROOT_FILE_NAME if name == stored else name for name in missing]


@dataclass(frozen=True, slots=True)
class ClusterCertificates:
    """The certificates of one cluster as unmodified PEM, or None for a missing one."""

    csr: bytes | None = None
    hsm: bytes | None = None  # the partition's certificate, issued by the hardware
    aws_hardware: bytes | None = None
    manufacturer_hardware: bytes | None = None  # for the same hardware
    cluster: bytes | None = None  # issued by the owner; present after initialisation
    aws_root: bytes | None = None
    manufacturer_root: bytes | None = None
    # For each missing certificate, a similarly named file that may be the intended one.
    near: Mapping[CertificateRole | RootOwner, str] = field(
        default_factory=dict, compare=False, repr=False
    )

    def part(self, part: CertificateRole | RootOwner) -> bytes | None:
        pem: bytes | None = getattr(self, field_name(part))
        return pem

    def root(self, root: RootOwner) -> bytes | None:
        return self.part(root)

    def with_root(self, root: RootOwner, pem: bytes | None) -> ClusterCertificates:
        changed: dict[str, Any] = {field_name(root): pem}
        return replace(self, **changed)


def field_name(part: CertificateRole | RootOwner) -> str:
    return f"{part.value}_root" if isinstance(part, RootOwner) else part.name.lower()


@dataclass(frozen=True, slots=True)
class KnownRoot:
    """A built-in trusted root, with the SHA-256 of its DER and of its SubjectPublicKeyInfo."""

    root: RootOwner
    common_name: str
    sha256: bytes
    source: Sentence
    key_sha256: bytes = b""


_CAVIUM_KEY = bytes.fromhex("78adcba1f38bee304bc44d6a086503f2940037d4b3d58a1bf66a3282ef58cd41")
KNOWN_ROOTS = (
    KnownRoot(
        RootOwner.AWS,
        "AWS CloudHSM Root G1",
        bytes.fromhex("9c6958fcacbb6f0e36546be1f2ce59ad84ee206835e6977f697d30dce9a7b570"),
        say("the root named in the AWS CloudHSM User Guide, valid until 2027-04-26"),
        bytes.fromhex("fd3bd37c565b11e435f965b9112a73bdbf4f19c82eb16864f2a0a6710b30aaed"),
    ),
    KnownRoot(
        RootOwner.MANUFACTURER,
        "localca.liquidsecurity.cavium.com",
        bytes.fromhex("975757f0d76640e03d14760f8fc9e3a55826fa7807b2c392f7801a95bd69cc28"),
        say("Cavium's root for hsm1.medium, valid until 2025-11-16"),
        _CAVIUM_KEY,
    ),
    KnownRoot(
        RootOwner.MANUFACTURER,
        "localca.liquidsecurity.cavium.com",
        bytes.fromhex("230143df00e0b452743e068a5b3fc08df8f06cefc4854ea627aeb7ebd70ee2f4"),
        say("Cavium's root, reissued with the same key, valid until 2034-07-23"),
        _CAVIUM_KEY,
    ),
)
"""The built-in roots. Others need a confirmed fingerprint; see `TrustedRoots`."""


@dataclass(frozen=True, slots=True)
class TrustedRoots:
    """SHA-256 fingerprints of extra roots that the user confirmed or gave as options."""

    own: Mapping[RootOwner, bytes] = field(default_factory=dict)
    built_in: tuple[KnownRoot, ...] = field(default=KNOWN_ROOTS, repr=False)


@dataclass(frozen=True, slots=True)
class CertificateInfo:
    """The fields of a certificate or CSR. All of the text is untrusted."""

    is_request: bool  # a CSR has no issuer, serial number or dates
    subject: str
    issuer: str | None
    serial: int | None
    begins: datetime | None
    ends: datetime | None
    key: str  # type and size, such as RSA-2048
    key_bits: int | None  # None unless the key is RSA
    digest: str  # such as SHA-256
    fingerprint: bytes  # SHA-256 of the DER
    key_fingerprint: bytes = b""  # SHA-256 of its SubjectPublicKeyInfo


def read_folder(folder: Path, request: Path | None = None) -> ClusterCertificates:
    """Read the certificates with AWS file names from a folder, ignoring other files.

    If the folder contains files of several clusters, the cluster ID in the file name of
    ``request`` (the CSR) determines which files are read.
    """
    paths = certificate_files(folder)
    meant = cluster_of(request.name, FILE_NAMES.values()) if request else None
    own = {place: path for place, path in paths.items() if place[0] == meant}
    paths = own or paths
    clusters = sorted({cluster for cluster, _part in paths})
    if len(clusters) > 1:
        message = say("{folder} contains files of both {first} and {second}.")
        raise CertificateError(
            say("The folder contains files of several clusters"),
            message.format(folder=str(folder), first=clusters[0], second=clusters[1]),
            say("Use a separate folder for each cluster."),
        )
    files: dict[CertificateRole | RootOwner, Path] = {
        part: path for (_, part), path in paths.items()
    }
    files.update(root_files(folder).items())
    read: dict[str, Any] = {
        field_name(place): read_paper(path) for place, path in files.items()
    }
    return ClusterCertificates(near=_near(folder, clusters, files), **read)


def certificate_files(folder: Path) -> Mapping[tuple[str, CertificateRole], Path]:
    """Return the files with AWS names in a folder, keyed by cluster ID and role.

    Letter case, added extensions and copy numbers in the names are ignored.
    """
    matches = certificates_in(_names(folder), FILE_NAMES)
    return {place: _only(folder, names) for place, names in matches.items()}


def root_files(folder: Path) -> Mapping[RootOwner, Path]:
    names = _names(folder)
    matches = {root: fitting(name, names) for root, name in ROOT_FILE_NAMES.items()}
    paths = {root: _only(folder, fits) for root, fits in matches.items() if fits}
    hsm2m = fitting(HSM2M_ROOT_FILE_NAME, names)
    other = paths.get(RootOwner.MANUFACTURER)
    if hsm2m and (other is None or _is_unused_hsm1_root(other)):
        paths[RootOwner.MANUFACTURER] = _only(folder, hsm2m)
    return paths


def _is_unused_hsm1_root(path: Path) -> bool:
    """Return whether a file is Cavium's root, and issued no certificate in its folder."""
    root = describe(read_paper(path))
    issuers = (describe(read_paper(p)).issuer for p in certificate_files(path.parent).values())
    return root.key_fingerprint == _CAVIUM_KEY and root.subject not in issuers


def _names(folder: Path) -> tuple[str, ...]:
    try:
        paths = list(islice(folder.iterdir(), _MOST_NAMES + 1))
    except OSError as error:
        raise _unreadable(folder, error) from error
    if len(paths) > _MOST_NAMES:
        message = say("{folder} contains more than {most} files.")
        raise CertificateError(
            say("Too many files in the folder"),
            message.format(folder=str(folder), most=_MOST_NAMES),
            say("Choose the folder that contains the cluster's certificate files."),
        )
    return tuple(sorted(path.name for path in paths if not is_hidden(path.name)))


def _only(folder: Path, names: tuple[str, ...]) -> Path:
    """Check that the named files have the same contents, and return the first path."""
    first, *others = (folder / name for name in names)
    for other in others:
        require_same(first, read_paper(first), other, read_paper(other))
    return first


def require_same(first: Path, one: bytes, second: Path, other: bytes) -> None:
    """Raise an error if two files for the same certificate have different contents."""
    if fingerprint(one) != fingerprint(other):
        message = say(
            "{first} and {second} should be the same certificate according to their names,"
            " but their contents differ."
        )
        raise CertificateError(
            say("Two files for one certificate"),
            message.format(first=first.name, second=second.name),
            say("Find out which file is correct, and remove the other one."),
        )


def _near(
    folder: Path, clusters: list[str], paths: Mapping[CertificateRole | RootOwner, Path]
) -> Mapping[CertificateRole | RootOwner, str]:
    """Suggest a similarly named file in the folder for each missing certificate."""
    taken = {path.name for path in paths.values()}
    others = (name for name in _names(folder) if name not in taken)
    left = [name for name in others if not cluster_of(name, FILE_NAMES.values())]
    wanted: dict[CertificateRole | RootOwner, tuple[str, ...]] = {
        part: (name, *(f"{cluster}_{name}" for cluster in clusters))
        for part, name in FILE_NAMES.items()
    }
    wanted |= {root: (name,) for root, name in ROOT_FILE_NAMES.items()}
    return similar_names(
        left, {place: names for place, names in wanted.items() if place not in paths}
    )


def own_issuer(folder: Path) -> bytes | None:
    """Return the issuing certificate and its chain from a folder, or None if absent."""
    fits = fitting(ISSUER_FILE_NAME, _names(folder))
    read = [_bounded(folder / name) for name in fits]
    for name, pem in zip(fits, read, strict=True):
        reading.read_chain(pem, name)
    if len({*read}) > 1:
        raise CertificateError(
            say("Conflicting issuing certificates"),
            say("{first} and {second} differ.").format(first=fits[0], second=fits[1]),
            say("Keep only the one that the cluster was initialised with."),
        )
    return next(iter(read), None)


def read_paper(path: Path) -> bytes:
    """Read a PEM file and check that it contains one certificate or CSR."""
    untrusted = _bounded(path)
    reading.read(untrusted, path.name)
    return untrusted


def _bounded(path: Path) -> bytes:
    try:
        return read_limited(path, MAX_FILE_BYTES)
    except OSError as error:
        if error.errno == errno.EFBIG:
            raise reading.too_large(path.name) from error
        raise _unreadable(path, error) from error


def _unreadable(path: Path, error: OSError) -> FileAccessError:
    return FileAccessError(
        say("The certificate files could not be read"),
        say("{where}: {what}.").format(where=str(path), what=error.strerror or "?"),
        say("Check the folder and the drive, and try again."),
    )


def fingerprint(pem: bytes) -> bytes:
    return reading.read(pem, "PEM").fingerprint


def describe(pem: bytes) -> CertificateInfo:
    parsed = reading.read(pem, "PEM")
    issued: tuple[str | None, int | None, datetime | None, datetime | None] = (None,) * 4
    if isinstance(parsed, Certificate):
        issued = name_text(parsed.issuer), parsed.serial, parsed.begins, parsed.ends
    return CertificateInfo(
        isinstance(parsed, CertificateRequest),
        name_text(parsed.subject),
        *issued,
        key=parsed.key.label,
        key_bits=parsed.key.rsa_bits,
        digest=parsed.algorithm.digest,
        fingerprint=parsed.fingerprint,
        key_fingerprint=parsed.key.fingerprint,
    )
