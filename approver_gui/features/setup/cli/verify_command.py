# SPDX-License-Identifier: Apache-2.0
"""The ``cluster verify`` command, and the CSR key check for ``cluster sign-csr``."""

from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode, fail
from approver_gui.cli.rows import check_fields, digest_rows, show_findings, show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.cluster.port import RootOwner
from approver_gui.errors import CertificateError, FileAccessError, RefusedError, UsageError
from approver_gui.features.setup.authority_management import AuthorityManager
from approver_gui.features.setup.cluster import certificates, chains
from approver_gui.features.setup.cluster.issuing import CaRequest, inspect_csr, not_signed
from approver_gui.features.setup.steps import findings_text, listed
from approver_gui.signing.checks import Finding, Verdict, worst_verdict
from approver_gui.text import Sentence, safe_text, say, utc
from approver_gui.tokens.findings import VERDICT_NAMES, with_verdict

FORMAT = "approver-gui/cluster-verify/1"
_LABELS = {RootOwner.AWS: "AWS", RootOwner.MANUFACTURER: "Manufacturer"}


@dataclass(frozen=True, slots=True)
class _RootOptions:
    aws_root: Path | None
    manufacturer_root: Path | None


@dataclass(frozen=True, slots=True)
class _ClusterVerifyOptions(_RootOptions):
    folder: Path
    at: datetime | None
    json: bool


@dataclass(frozen=True, slots=True)
class SignCsrOptions(_RootOptions):
    """The options of ``cluster sign-csr``."""

    file: Path
    authority: str
    out: Path | None
    issuer_out: Path | None
    years: int | None
    papers: Path | None
    key_words: str | None
    passphrase_fd: int | None


def verify(terminal: Terminal, command_line: CommandLine, now: datetime) -> ExitCode:
    """Verify a folder of certificates, print the results and return the exit code."""
    options = command_line.options(_ClusterVerifyOptions)
    judged_at = options.at or now
    try:
        certs, trust = with_roots(certificates.read_folder(options.folder), options)
        findings = chains.check_certificates(certs, trust, judged_at)
        if issuer := certificates.own_issuer(options.folder):
            findings += chains.check_cluster_certificate(certs, issuer, judged_at)
    except (CertificateError, FileAccessError) as error:
        if not options.json:
            raise
        return fail(terminal, error, {"format": FORMAT, "folder": str(options.folder)})
    pems = {root: certs.root(root) for root in RootOwner}
    roots = {root: pem and certificates.fingerprint(pem) for root, pem in pems.items()}
    is_stopped = worst_verdict(findings) is Verdict.STOP
    # Show the key only for a verified CSR, so that an unverified key is never read out to the
    # CA operator.
    proven = None if is_stopped or certs.csr is None else inspect_csr(certs.csr)
    key = proven.key_fingerprint if proven else None
    if options.json:
        answer = {
            "format": FORMAT,
            "folder": str(options.folder),
            "roots": {root.value: digest and digest.hex() for root, digest in roots.items()},
            "request_key": key and key.hex(),
            "verdict": worst_verdict(findings).value,
            "checks": [*map(check_fields, findings)],
            "judged_at": utc(judged_at),
        }
        terminal.show_json(answer)
    else:
        _show_roots(terminal, options.folder, roots, key)
        terminal.show(f"\nCHECKS as of {utc(judged_at)}")
        show_findings(terminal, findings)
        terminal.show(f"\nVerdict: {VERDICT_NAMES[worst_verdict(findings)]}")
    return ExitCode.REFUSED if is_stopped else ExitCode.DONE


def with_roots(
    cluster_certificates: certificates.ClusterCertificates, options: _RootOptions
) -> tuple[certificates.ClusterCertificates, certificates.TrustedRoots]:
    """Load the root certificates given with --aws-root and --manufacturer-root.

    Returns the cluster's certificates with those roots added, and the roots to trust. These
    roots are trusted because the user specified them explicitly.
    """
    named = {RootOwner.AWS: options.aws_root, RootOwner.MANUFACTURER: options.manufacturer_root}
    own = {}
    for root, path in named.items():
        if path is not None:
            pem = certificates.read_paper(path)
            own[root] = certificates.fingerprint(pem)
            cluster_certificates = cluster_certificates.with_root(root, pem)
    return cluster_certificates, certificates.TrustedRoots(own)


def _show_roots(
    terminal: Terminal, folder: Path, roots: dict[RootOwner, bytes | None], key: bytes | None
) -> None:
    terminal.show(
        f"Certificate files in {safe_text(str(folder))}\n\nROOTS - compare these SHA-256"
        " fingerprints with the ones their owners publish"
    )
    for root, digest in roots.items():
        if digest is None:
            show_rows(terminal, [(_LABELS[root], "missing")])
        else:
            show_rows(terminal, digest_rows(_LABELS[root], digest))
    if key:
        heading = "CSR PUBLIC KEY - compare this if the CSR is signed without these files"
        terminal.show(f"\n{heading}")
        show_rows(terminal, digest_rows("SHA-256", key))


# --- Verifying that a CSR's key belongs to the HSM ---

_ALWAYS_SHOWN = ("C13", "C15")
"""The checks that identify the HSM and its key. They are shown even if they pass."""


def prove_key(
    terminal: Terminal,
    shown: Terminal,
    options: SignCsrOptions,
    manager: AuthorityManager,
    *,
    csr: bytes,
    request: CaRequest,
) -> chains.Proof:
    """Verify that the CSR's key belongs to the HSM, and return how this was proven.

    Raises an error if there is no proof. Prompts are written to the ``terminal`` argument, and
    findings to the second terminal, ``shown``.
    """
    if options.key_words is not None:
        chains.require_compared(options.key_words, request.key_fingerprint)
    if manager.was_handed_out(request):
        shown.show("This is a rehearsal CSR from an embedded cluster on this computer.")
        return chains.Proof.REHEARSAL
    certs, problem = _read_certificates(options)
    certs, trust = with_roots(certs, options)
    findings: tuple[Finding, ...] = ()
    if certs != certificates.ClusterCertificates(csr=certs.csr):
        findings = manager.judge_origin(csr, certs, trust)
        shown.show(
            f"Checking the CSR's key against the certificates in {safe_text(_folder(options))}"
        )
        for finding in findings:
            if finding.check_id in _ALWAYS_SHOWN or finding.verdict is not Verdict.GOOD:
                show_findings(shown, [finding])
    if conflicts := chains.contradictions(findings):
        raise not_signed(
            findings_text(conflicts),
            say(
                "Do not sign until this is resolved. If these certificates belong to another"
                " cluster, specify the correct folder with --papers DIR."
            ),
        )
    stops = with_verdict(findings, Verdict.STOP)
    if findings and not stops:
        return chains.Proof.PAPERS
    if options.key_words is not None:
        return chains.Proof.COMPARED
    if entry := manager.proven_before(request):
        shown.show(
            f"The CSR's key was already verified on this computer on {utc(entry.at)} (journal"
            f" entry {entry.number})."
        )
        return chains.Proof(entry.facts["key_proven_by"])
    typed = ask_key(
        terminal,
        problem or _unverified_reason(options, stops),
        "'cluster verify' or the Set-up tab shows the key on the computer that verified the"
        " cluster.",
        _CERTIFICATES_HINT,
    )
    chains.require_compared(typed, request.key_fingerprint)
    return chains.Proof.COMPARED


def _read_certificates(
    options: SignCsrOptions,
) -> tuple[certificates.ClusterCertificates, Sentence | None]:
    """Return the HSM's certificates, and an error message if they cannot be read.

    If the folder was given with --papers, the error is raised instead of returned.
    """
    if options.papers is not None:
        return certificates.read_folder(options.papers, options.file), None
    try:
        return certificates.read_folder(options.file.parent, options.file), None
    except (CertificateError, FileAccessError) as error:
        message = say("Cannot use the certificates in the CSR's folder: {why}")
        return certificates.ClusterCertificates(), message.format(why=error.detail)


def _folder(options: SignCsrOptions) -> str:
    return str((options.papers or options.file.parent).absolute())


def _unverified_reason(options: SignCsrOptions, stops: tuple[Finding, ...]) -> Sentence:
    folder = _folder(options)
    if not stops:
        message = say("{folder} contains no HSM certificates.")
        return message.format(folder=folder)
    message = say(
        "The certificates in {folder} are not sufficient to verify the key; see {checks}."
    )
    checks = dict.fromkeys(finding.check_id for finding in stops)
    return message.format(folder=folder, checks=listed(checks))


_CERTIFICATES_HINT = say(
    "Put the HSM's certificates and both roots in the CSR's folder, or specify their folder"
    " with --papers DIR. After comparing a root's fingerprint, specify it with --aws-root PEM"
    " or --manufacturer-root PEM. Alternatively, pass the key's comparison words, as shown by"
    " 'cluster verify' on the other computer, with --key-words \"WORDS\"."
)
_WORDS_HINT = say(
    "Pass the key's comparison words, as shown on the computer that created the CSR, with"
    ' --key-words "WORDS".'
)


def ask_key(terminal: Terminal, why: Sentence, where: str, hint: Sentence = _WORDS_HINT) -> str:
    """Prompt for the CSR key's comparison words, as shown on the other computer.

    The words are not displayed first, because the user would simply copy or confirm them. The
    CSR's own signature proves nothing: an attacker who replaced the CSR in transit can sign it
    just as the HSM can.
    """
    terminal.remark(
        f"The origin of the CSR's key has not been verified. {why}\n{where}\nType at least the"
        f" first {chains.LEAST_WORDS} words shown there, or the hex digits."
    )
    try:
        return terminal.ask("Comparison words of the CSR's key: ")
    except UsageError as error:
        raise RefusedError(
            say("Cannot verify the origin of the CSR's key"), why, hint
        ) from error
