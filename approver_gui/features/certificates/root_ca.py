# SPDX-License-Identifier: Apache-2.0
"""Manage a root CA from the coordinator's window: read its folder and save what it issues.

The folder contains the CA's records. For each certificate or CRL to be issued, this module
writes an order: a TOML file that describes it. The subfolder ``orders`` stores each order with
its input file and draft, so that ``approver-gui prepare`` can use the order again.
"""

import hashlib
import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from enum import Enum
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from approver_gui.errors import ApproverError, FileAccessError, RefusedError
from approver_gui.features.certificates.pki.alternative_names import (
    DNS,
    IP,
    NAME_TYPES,
    split_names,
)
from approver_gui.features.certificates.pki.ca_folder import (
    CertificateDetails,
    CsrSummary,
    RootFile,
    details_of,
    find_root,
)
from approver_gui.features.certificates.pki.order_file import (
    OrderError,
    is_whole_subject,
    read_order,
    split_urls,
)
from approver_gui.features.certificates.pki.order_warnings import csr_warnings, order_warnings
from approver_gui.features.certificates.pki.orders import prepare_order
from approver_gui.flows.approving.draft_titles import draft_file_name, title_in_name
from approver_gui.flows.ceremony import receipts
from approver_gui.flows.ceremony.batch import Execution
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import CoordinatorState, Executed, SignedOut
from approver_gui.flows.ceremony.operations import signatures
from approver_gui.flows.ceremony.operations.artefacts import PreparedDraft, read_certificate
from approver_gui.flows.ceremony.operations.changed_files import (
    ChosenSource,
    FileOrigin,
    Origins,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import FileSource, of_bytes
from approver_gui.flows.ceremony.operations.signatures import OutputForm, SignatureStore
from approver_gui.flows.ceremony.reviews.store import RequestStore
from approver_gui.flows.cluster.cluster_state import ClusterState, KeyName
from approver_gui.flows.folder_timeout import SilentFolderError, in_folder, watching
from approver_gui.flows.user_files import (
    free_name,
    portable_file_name,
    read_file,
    write_file,
    writing,
)
from approver_gui.journal import Journal
from approver_gui.keys.pem import public_der
from approver_gui.parsing.toml import toml_lines
from approver_gui.pki.drafts import DraftKind
from approver_gui.pki.record import MAX_FILE_BYTES, IssuedCertificate, NewestCrl, read_record
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say

ORDERS = "orders"
SOON = timedelta(days=30)
"""The time before an expiry from which it is shown as a warning."""
REASONS = {
    "unspecified": say("Unspecified"),
    "keyCompromise": say("Key compromised"),
    "cACompromise": say("CA key compromised"),
    "superseded": say("Superseded"),
    "cessationOfOperation": say("No longer in use"),
    "affiliationChanged": say("Affiliation changed"),
    "privilegeWithdrawn": say("Privilege withdrawn"),
}
Status = tuple[Verdict, Sentence]
_KEY_COMMENT = re.compile(rb"# Cluster key: (0x[0-9a-f]{1,16})\r?\n")
_MAX_STEM = 48
_CLOCK_TOLERANCE = timedelta(minutes=5)


class CertificateProfile(Enum):
    """The kinds of certificate that the form offers. Each value is its display name."""

    ISSUING_CA = say("Issuing CA")
    TLS_SERVER = say("TLS server")
    TLS_CLIENT = say("TLS client")
    CODE_SIGNING = say("Code signing")

    @property
    def usual_days(self) -> int:
        return 1825 if self is CertificateProfile.ISSUING_CA else 365


_PURPOSES = {
    CertificateProfile.TLS_SERVER: "server_auth",
    CertificateProfile.TLS_CLIENT: "client_auth",
    CertificateProfile.CODE_SIGNING: "code_signing",
}


# --- The CA's folder ---


@dataclass(frozen=True, slots=True)
class IssuedRow:
    """An issued certificate and its status. The subject is untrusted."""

    path: Path
    subject: str
    serial: str  # in hex
    kind: Sentence
    expiry: datetime
    is_revoked: bool
    verdict: Verdict
    status: Sentence
    reason: str = ""  # of its revocation, as RFC 5280 spells it
    details: CertificateDetails | None = None

    @property
    def name(self) -> str:
        """The common name, or else the first alternative name or the whole subject."""
        if self.details is None:
            return self.subject
        first = next((name.partition(":")[2] for name in self.details.names), "")
        return self.details.common_name or first or self.subject

    @property
    def full_status(self) -> Sentence:
        """The status with the expiry date or the reason for the revocation."""
        if self.verdict is Verdict.GOOD:
            return say("Valid until {day}").format(day=day_of(self.expiry))
        if self.is_permanently_revoked:
            reason = REASONS.get(self.reason, self.reason)
            return say("{what} ({detail})").format(what=self.status, detail=reason)
        return self.status

    @property
    def is_permanently_revoked(self) -> bool:
        return self.is_revoked and self.reason not in ("certificateHold", "removeFromCRL")


@dataclass(frozen=True, slots=True)
class CaFolder:
    """The content of a CA's folder, and the CA's drafts that are under review."""

    path: Path
    root: RootFile | None = None
    subject: str = ""
    expiry: datetime | None = None
    issued: tuple[IssuedRow, ...] = ()
    crl: NewestCrl | None = None
    under_review: tuple[str, ...] = ()  # the names of the drafts
    has_crl_under_review: bool = False
    key_reference: str = ""  # of the key that the latest order was written for
    crl_url: str = ""  # from the latest order that has any; several are separated by spaces
    warnings: tuple[Sentence, ...] = ()  # about revocations that the newest CRL lacks

    def days_left(self, now: datetime) -> int:
        """Return the number of full days until the root expires, with a one-hour margin."""
        return (self.expiry - now - timedelta(hours=1)).days if self.expiry else 0

    def root_status(self, now: datetime) -> Status:
        expiry = self.expiry or now
        verdict = Verdict.GOOD
        text = say("Valid until {day}")
        if expiry <= now:
            verdict = Verdict.STOP
            text = say("Expired on {day}")
        elif expiry - now < SOON:
            verdict = Verdict.DOUBT
            text = say("Expires soon, on {day}")
        return verdict, text.format(day=day_of(expiry))

    def crl_status(self, now: datetime) -> Status:
        if self.crl is None:
            return Verdict.DOUBT, say(
                "Publish the first CRL. Revocation checks fail without one."
            )
        if self.crl.this_update > now + _CLOCK_TOLERANCE:
            message = say("Clients reject this CRL until {time}. Check the computer's clock.")
            return Verdict.DOUBT, message.format(time=self.crl.this_update)
        due = self.crl.next_update
        if due is None:
            return Verdict.DOUBT, say(
                "This CRL has no date for the next update. Publish a new CRL."
            )
        verdict = Verdict.GOOD
        text = say("Next update by {day}")
        if due <= now:
            verdict = Verdict.STOP
            text = say("Expired on {day}. Publish the next CRL now.")
        elif due - now < min(SOON, (due - self.crl.this_update) / 3):
            verdict = Verdict.DOUBT
            text = say("Due on {day}. Publish the next CRL.")
        return verdict, text.format(day=day_of(due))


def day_of(moment: datetime) -> str:
    """Format the date of a time in UTC, as certificates and CRLs store it."""
    return moment.date().isoformat()


def open_drafts(
    store: RequestStore, state: CoordinatorState, now: datetime
) -> list[FileSource]:
    """Return the payloads of the unexpired requests and the ceremonies in progress."""
    if isinstance(state, SignedOut):
        return []
    sources = [
        ceremony.operation.payload.source
        for ceremony in state.ceremonies
        if ceremony.is_live and isinstance(ceremony.operation, SignPayload)
    ]
    for stored in store.open_requests(state.known_cluster).requests:
        if stored.output is OutputForm.PEM and now < stored.sheet.valid_until:
            with suppress(RefusedError):  # a request without its payload cannot be executed
                sources.append(store.payload(stored))
    return list({source.sha256: source for source in sources if source}.values())


def read_folder(folder: Path, drafts: Sequence[FileSource], now: datetime) -> CaFolder:
    """Read a CA's folder. Raises RefusedError or FileAccessError."""
    return in_folder(folder, partial(_read_folder, folder, drafts, now))


def _read_folder(folder: Path, drafts: Sequence[FileSource], now: datetime) -> CaFolder:
    root = find_root(folder)
    (key, crl_url) = _defaults(folder)
    if root is None:
        names = tuple(draft.name for draft in drafts if _has_draft(folder, draft.data))
        return CaFolder(folder, under_review=names, key_reference=key)
    record = read_record(folder, root.path)
    kinds = [(draft.name, root.draft_kind(draft.data or b"")) for draft in drafts]
    rows = (
        _row(certificate, now)
        for certificate in record.certificates
        if not certificate.is_issuer
    )
    return CaFolder(
        folder,
        root,
        record.subject,
        record.expires_at,
        tuple(sorted(rows, key=lambda row: (row.verdict is Verdict.STOP, row.expiry))),
        record.crl,
        tuple(name for name, kind in kinds if kind),
        any(kind is DraftKind.CRL for _name, kind in kinds),
        key,
        crl_url,
        record.warnings,
    )


def _row(certificate: IssuedCertificate, now: datetime) -> IssuedRow:
    details = details_of(certificate.certificate) if certificate.certificate else None
    purposes = details.purposes if details else ()
    profiles = (profile for profile, name in _PURPOSES.items() if (name,) == purposes)
    profile = CertificateProfile.ISSUING_CA if certificate.is_ca else next(profiles, None)
    verdict = Verdict.GOOD
    status = say("Valid")
    expiry = certificate.expires_at
    if certificate.revoked_at:
        status = say("Revoked on {day}").format(day=day_of(certificate.revoked_at))
        if certificate.reason == "certificateHold":
            status = say("On hold since {day}").format(day=day_of(certificate.revoked_at))
        verdict = Verdict.STOP
    elif expiry <= now:
        verdict = Verdict.STOP
        status = say("Expired")
    elif details and details.valid_from > now + _CLOCK_TOLERANCE:
        message = say("Not valid until {time}")
        verdict = Verdict.STOP
        status = message.format(time=details.valid_from)
    elif expiry - now < SOON:
        days = (expiry.date() - now.astimezone(UTC).date()).days
        near = {0: say("Expires today"), 1: say("Expires tomorrow")}
        status = near.get(days, say("Expires in {count} days").format(count=days))
        verdict = Verdict.DOUBT
    return IssuedRow(
        certificate.path,
        certificate.subject,
        f"{certificate.serial:x}",
        profile.value if profile else say("End entity"),
        expiry,
        certificate.revoked_at is not None,
        verdict,
        status,
        certificate.reason,
        details,
    )


def _defaults(folder: Path) -> tuple[str, str]:
    """Return the key reference and CRL URL most recently used in an order, or "" for each."""
    key = url = ""
    for path in sorted((folder / ORDERS).glob("*.toml"), reverse=True):
        with suppress(ApproverError):  # these are only suggestions
            comment = _KEY_COMMENT.match(read_file(path, MAX_FILE_BYTES))
            key = key or (comment[1].decode() if comment else "")
            urls = url or read_order(path).get("crl_url", "")
            url = " ".join(map(str, urls)) if isinstance(urls, list) else str(urls)
        if key and url:
            break
    return key, url


def key_reference_in(folder: Path) -> str:
    """Return the key reference of a CA's latest order, or "" if there is none."""
    with watching(), suppress(SilentFolderError):  # The Certificates tab reports it.
        return in_folder(folder, partial(_defaults, folder))[0]
    return ""


def remembered_key(ca: CaFolder, cluster_state: ClusterState) -> KeyName | None:
    """Return the key of the CA's latest order, or None if the cluster does not list it."""
    key = cluster_state.key(KeyName(ca.key_reference)) if ca.key_reference else None
    return KeyName(key.reference, key.label) if key else None


def _has_draft(folder: Path, draft: bytes | None) -> bool:
    paths = (folder / ORDERS).glob("*.der")
    return any(read_file(path, MAX_FILE_BYTES) == draft for path in paths)


# --- Orders ---


@dataclass(frozen=True, slots=True)
class DraftOrder:
    """An order for a certificate or CRL. Its paths are relative to the ``orders`` folder."""

    name: str  # the artefact's file name, without an extension
    values: Mapping[str, object]
    csr: bytes = field(default=b"", repr=False)
    captions: Mapping[str, Sentence] = field(default_factory=dict)  # the field of each key


def subject_fault(common_name: str, country: str, organisation: str = "") -> Sentence | None:
    """Return an error message if a root certificate's subject is invalid, otherwise None."""
    if not common_name.strip():
        return say("Enter the common name.")
    if is_whole_subject(common_name) or is_whole_subject(organisation):
        return say("Enter each part of the name in its own field, without CN=, O= or C=.")
    if not re.fullmatch("([A-Za-z]{2})?", country.strip()):
        return say("Enter the country as two letters, such as DE, or leave it empty.")
    return None


def root_order(common_name: str, organisation: str, country: str, years: int) -> DraftOrder:
    parts = {"CN": common_name, "O": organisation, "C": country.upper()}
    subject = ",".join(
        f"{name}=" + re.sub(r'[\\",+;<>=#]', r"\\\g<0>", value.strip())
        for name, value in parts.items()
        if value.strip()
    )
    values = {"kind": "root", "subject": subject, "days": years * 365 + years // 4}
    captions = {"subject": say("Common name or organisation"), "days": say("Validity in years")}
    return DraftOrder("root", values, captions=captions)


def certificate_order(
    ca: CaFolder,
    csr: CsrSummary,
    profile: CertificateProfile,
    *,
    days: int,
    names: str,
    url: str,
) -> DraftOrder:
    """Return the order for a CSR.

    ``names`` lists the Subject Alternative Names, or the domains that a CA may use.
    """
    values: dict[str, object] = {"kind": "certificate", "issuer": _issuer(ca), "days": days}
    if profile is CertificateProfile.ISSUING_CA:
        values |= {"ca": True, "path_length": 0}
        if domains := names.replace(",", " ").split():
            values["permitted_dns"] = domains
    else:
        values["purposes"] = [_PURPOSES[profile]]
        listed: dict[str, list[str]] = {}
        for name_type, value in split_names(names):
            listed.setdefault(name_type.order_key, []).append(value)
        values |= listed
    if urls := split_urls(url):
        values["crl_url"] = urls if len(urls) > 1 else urls[0]
    captions = {
        **dict.fromkeys(("for", "subject"), say("CSR")),
        **dict.fromkeys(("ca", "path_length"), say("Kind")),
        "days": say("Validity in days"),
        **{name_type.order_key: say("Alternative names") for name_type in NAME_TYPES},
        "permitted_dns": say("Permitted domains"),
        "crl_url": say("CRL URL"),
    }
    return DraftOrder(certificate_stem(csr.common_name), values, csr.pem, captions)


def certificate_stem(name: str) -> str:
    """Return the file name, without an extension, for a certificate other than the root."""
    stem = re.sub(r"[\W_]+", "-", name.lower())[:_MAX_STEM].strip("-")
    return portable_file_name(stem) if stem not in ("", "root") else "certificate"


def suggested_names(csr: CsrSummary, profile: CertificateProfile | None) -> tuple[str, ...]:
    """Return the names that a CSR requests. A server without any gets its common name."""
    is_server = profile is CertificateProfile.TLS_SERVER
    if is_server and csr.host_name and not has_server_name("\n".join(csr.names)):
        return (f"{DNS.label}:{csr.host_name}", *csr.names)
    return csr.names


def has_server_name(names: str) -> bool:
    return any(name_type in (DNS, IP) for name_type, _value in split_names(names))


def name_warnings(
    csr: CsrSummary, profile: CertificateProfile | None, names: str
) -> tuple[Sentence, ...]:
    """Return warnings about the names that a CSR requests and the form leaves out."""
    return csr_warnings(csr.pem, "" if profile is CertificateProfile.ISSUING_CA else names)


def rows_to_revoke(selected: Sequence[IssuedRow]) -> tuple[IssuedRow, ...]:
    """Return the selected certificates whose CRL entries are added or changed.

    An earlier revocation keeps its reason, unless only revoked certificates are selected.
    """
    return tuple(row for row in selected if not row.is_permanently_revoked) or tuple(selected)


def crl_order(
    ca: CaFolder, days: int, revoked: IssuedRow | Sequence[IssuedRow] | None, reason: str
) -> DraftOrder:
    """Return the order for the next CRL, which revokes any number of certificates."""
    values: dict[str, object] = {
        "kind": "crl",
        "issuer": _issuer(ca),
        "record": "..",
        "days": days,
    }
    if ca.crl is None:
        values["first"] = True
    if rows := (revoked,) if isinstance(revoked, IssuedRow) else revoked:
        values["revoke"] = [
            {"certificate": f"../{row.path.name}", "reason": reason} for row in rows
        ]
    name = f"crl-{ca.crl.number + 1 if ca.crl else 1}"
    return DraftOrder(name, values, captions={"days": say("Days until next update")})


def _issuer(ca: CaFolder) -> str:
    if ca.root is None:
        raise AssertionError("only a CA with a root issues certificates and CRLs")
    return f"../{ca.root.path.name}"


def prepare_draft(
    flow: CoordinatorFlow, ca: CaFolder, order: DraftOrder, key: KeyName, now: datetime
) -> PreparedDraft:
    """Prepare a draft, and save it with its order. A refused order writes no files."""
    public_pem = _public_key(flow, ca, key)
    input_key = "for"
    ending = ".csr"
    data = order.csr
    if ca.root is None:
        input_key = "public_key"
        ending = ".pub"
        data = public_pem
    folder = ca.path / ORDERS
    values = dict(order.values)
    with writing(folder), TemporaryDirectory() as scratch:
        folder.mkdir(exist_ok=True)
        if data:
            values[input_key] = trial = Path(scratch, order.name + ending)
            trial.write_bytes(data)
        draft = _with_captions(lambda: prepare_order(values, folder, now), order.captions)
        warnings = order_warnings(values, folder, draft)
    path = free_name(folder, f"{now:%Y%m%d-%H%M%S}-{order.name}", ".toml")
    if data:
        values[input_key] = path.with_suffix(ending).name
        write_file(path.with_suffix(ending), data)
    write_file(path, f"# Cluster key: {key.short}\n{toml_lines(values)}".encode())
    write_file(path.with_suffix(".der"), draft)
    issuer = (ca.root.pem, ca.root.path.name) if ca.root else (b"", "")
    source = of_bytes(draft_file_name(draft, order.name), draft)
    return PreparedDraft(path, source, key, *issuer, warnings)


def _public_key(flow: CoordinatorFlow, ca: CaFolder, key: KeyName) -> bytes:
    """Export the public key of a key on the cluster.

    Raises RefusedError if the CA has a root certificate for a different key.
    """
    pem = flow.export_public_key(key)
    if ca.root and public_der(pem) != ca.root.spki:
        message = say("Cluster key: {key} is not the key of {file}.")
        raise RefusedError(
            say("Cannot prepare the draft"),
            message.format(key=key.display_name(), file=ca.root.path.name),
            say("Choose the key for which the root was created."),
        )
    return pem


def _with_captions(prepare: Callable[[], bytes], captions: Mapping[str, Sentence]) -> bytes:
    """Call ``prepare``, and reword its errors for the user of the form.

    An OrderError names a TOML key of the order. If ``captions`` has a form field for that key,
    a RefusedError that names the field is raised instead.
    """
    try:
        return prepare()
    except OrderError as error:
        if error.key not in captions:
            raise
        detail = error.detail
        if words := dict(detail.values).get("words"):
            detail = say("{where}: {what}.").format(where=captions[error.key], what=words)
        hint = say("Correct this field and try again: {field}").format(
            field=captions[error.key]
        )
        raise RefusedError(error.title, detail, hint) from error


def prepare_file(path: Path, now: datetime) -> PreparedDraft:
    """Prepare the draft for an order file, and read the issuer's certificate that it names."""
    origins = _origins_of(path)  # first, so that a change during the reading is noticed
    values = read_order(path)
    for key in ("for", "public_key"):
        if isinstance(name := values.get(key), str):
            origins += _origins_of(path.parent / name)
    draft = prepare_order(values, path.parent, now)
    digest = hashlib.sha256(draft).digest()
    name = f"{path.stem}.der"
    source = ChosenSource(name, len(draft), digest, draft, origins=origins, is_order=True)
    warnings = order_warnings(values, path.parent, draft)
    if "issuer" not in values:
        return PreparedDraft(path, source, warnings=warnings)
    issuer = path.parent / str(values["issuer"])
    return PreparedDraft(path, source, None, read_certificate(issuer), issuer.name, warnings)


def _origins_of(path: Path) -> Origins:
    """Read an order's file for later comparisons. Preparing the order reports any error."""
    with suppress(FileAccessError, ValueError):
        data = read_file(path, MAX_FILE_BYTES)
        return (FileOrigin(path, len(data), hashlib.sha256(data).digest()),)
    return ()


# --- Finished artefacts ---


def file_artefact(
    execution: Execution,
    folders: Sequence[Path],
    journal: Journal,
    store: SignatureStore | None,
) -> Path | None:
    """Save a finished certificate or CRL, and its receipt, in the folder of its CA.

    Returns the path, or None if the artefact belongs in none of the folders that can be read.
    """
    stage = execution.stage
    operation = execution.operation
    forms = stage.receipt.forms if isinstance(stage, Executed) else None
    if forms is None or not isinstance(operation, SignPayload):
        return None
    folder = _folder_for(forms.artefact, operation.payload.given_bytes, folders)
    if folder is None:
        return None
    name = _artefact_name(operation.payload.name, folder)
    path = signatures.free_path(folder, name, OutputForm.PEM, artefact=forms.artefact)
    signatures.save(forms, OutputForm.PEM, path, journal, execution.id)
    if store is not None:
        store.saved(execution.id)
    receipts.save_next_to(execution, path, journal)
    return path


def _artefact_name(draft_name: str, folder: Path) -> str:
    """Return a short name to save a draft's result under, such as ``root`` or ``crl-3``."""
    title = title_in_name(draft_name)
    if title is None:
        return draft_name
    values = dict(title.values)
    if "number" in values:
        return f"crl-{values['number']}"
    return certificate_stem(str(values["name"])) if find_root(folder) else "root"


def _folder_for(artefact: bytes, draft: bytes | None, folders: Sequence[Path]) -> Path | None:
    """Return the CA folder in which to save a certificate or CRL, or None if there is none.

    The folder that contains the draft is preferred. Otherwise, the result is the first folder
    whose root certificate signed the artefact.
    """
    signers = []
    for folder in folders:
        with suppress(FileAccessError, RefusedError):  # the outcome then shows it as unsaved
            root = in_folder(folder, partial(find_root, folder))
            is_signer = root is not None and root.has_signed(artefact)
            if (root is None or is_signer) and _has_draft(folder, draft):
                return folder
            if is_signer:
                signers.append(folder)
    return next(iter(signers), None)
