# SPDX-License-Identifier: Apache-2.0
"""Signing a cluster CSR on the CA's computer, which has no plan or cluster."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from approver_gui.cluster import reading
from approver_gui.errors import CertificateError, FileAccessError
from approver_gui.features.setup.action_base import SIGNED
from approver_gui.features.setup.authority_management import AuthorityManager
from approver_gui.features.setup.cluster import chains, issuing
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    ISSUER_FILE_NAME,
    ClusterCertificates,
    TrustedRoots,
    cluster_of,
    read_folder,
)
from approver_gui.features.setup.steps import findings_text
from approver_gui.flows.user_files import (
    companion_file,
    read_file,
    require_writable,
    write_file,
)
from approver_gui.keys.passphrase import FILE_NAME, refuse_secret_in
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

_UNVERIFIED = say(
    "{why} Type the CSR's key fingerprint as shown on the computer that verified the cluster."
    " Get it in person, by phone or on paper."
)


@dataclass(frozen=True, slots=True)
class ReviewedCsr:
    """A cluster CSR and the evidence that its key belongs to the HSM."""

    pem: bytes
    signed_path: Path  # the proposed file for the signed certificate
    summary: Sentence
    proof: chains.Proof | None = None  # None if the key's comparison words must be typed
    findings: tuple[Finding, ...] = ()  # warnings and stops only
    # by CA fingerprint
    rehearsal_warnings: Mapping[bytes, Sentence] = field(default_factory=dict, hash=False)


def review_csr(manager: AuthorityManager, path: Path) -> ReviewedCsr:
    """Read a CSR and check it against the certificates in its folder.

    The certificates prove the key only if there is no warning, because warnings are accepted
    on the computer that verifies the cluster. Raises RefusedError if the CSR is unsound or the
    certificates contradict it.
    """
    csr = _review_origin(manager, path)
    return replace(csr, rehearsal_warnings=manager.rehearsal_warnings(csr.pem))


def _review_origin(manager: AuthorityManager, path: Path) -> ReviewedCsr:
    pem = read_file(path, reading.MAX_FILE_BYTES)
    request = issuing.inspect_csr(pem, path.name)
    issuing.require_sound(request)
    cluster_id = cluster_of(path.name, FILE_NAMES.values())
    signed_path = path.with_name(f"{cluster_id}_{SIGNED}" if cluster_id else SIGNED)
    if manager.was_handed_out(request):
        summary = say("This is a rehearsal CSR from an embedded cluster on this computer.")
        return ReviewedCsr(pem, signed_path, summary, chains.Proof.REHEARSAL)
    try:
        certificates = read_folder(path.parent, path)
    except (CertificateError, FileAccessError) as error:
        why = say("Cannot use the certificates in the CSR's folder: {why}").format(
            why=error.detail
        )
        return ReviewedCsr(pem, signed_path, _UNVERIFIED.format(why=why))
    if certificates == ClusterCertificates(csr=certificates.csr):
        why = say("{folder} contains no HSM certificates.").format(folder=str(path.parent))
        return ReviewedCsr(pem, signed_path, _UNVERIFIED.format(why=why))
    findings = manager.judge_origin(pem, certificates, TrustedRoots({}))
    if conflicts := chains.contradictions(findings):
        raise issuing.not_signed(findings_text(conflicts), say("Resolve this first."))
    concerns = (*request.findings, *findings)
    concerns = tuple(
        finding for finding in concerns if finding.verdict in {Verdict.DOUBT, Verdict.STOP}
    )
    if concerns:
        why = say("The certificates are not sufficient to verify the CSR's key.")
        return ReviewedCsr(pem, signed_path, _UNVERIFIED.format(why=why), findings=concerns)
    summary = say("The certificates prove that the CSR's key belongs to a genuine HSM.")
    return ReviewedCsr(pem, signed_path, summary, chains.Proof.PAPERS)


def sign_and_save(
    manager: AuthorityManager,
    csr: ReviewedCsr,
    authority: str,
    passphrase: Secret,
    *,
    key_words: str,
    path: Path,
) -> None:
    """Sign a CSR, and write the certificate to a new file next to ``customerCA.crt``.

    Raises RefusedError if the CSR has no proof and ``key_words`` do not match its key.
    """
    if csr.proof is None:
        chains.require_compared(key_words, issuing.inspect_csr(csr.pem).key_fingerprint)
    refuse_secret_in(passphrase, (FILE_NAME, path.name))
    require_writable(path)
    issuer = manager.ca_info(authority).certificate
    issuer_path = path.with_name(ISSUER_FILE_NAME)
    if not (issuer_path.is_file() and read_file(issuer_path, reading.MAX_FILE_BYTES) == issuer):
        require_writable(issuer_path)
    signed = manager.sign_csr(
        authority, passphrase, csr.pem, proof=csr.proof or chains.Proof.COMPARED
    )
    with companion_file(issuer_path, issuer):
        write_file(path, signed)
