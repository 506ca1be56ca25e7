# SPDX-License-Identifier: Apache-2.0
"""Certificate actions: import files, sign the CSR and initialise the cluster.

The user's decision applies to the files that were displayed. If the files in the working folder
have changed since then, the action is refused. An action sends exactly the bytes that were
checked.
"""

from collections.abc import Collection, Iterable, Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import Protocol, runtime_checkable

from approver_gui.cluster import reading
from approver_gui.cluster.port import (
    BEFORE,
    AwsClusterState,
    CertificateRole,
    ControlPlane,
    RootOwner,
)
from approver_gui.errors import RefusedError, WrongPassphraseError
from approver_gui.features.setup.action_base import (
    ClusterInfo,
    cluster_lock,
    control_plane_of,
    journalled_change,
    require_cluster,
    require_typed,
)
from approver_gui.features.setup.authority_management import texts_of
from approver_gui.features.setup.cluster import chains, issuing
from approver_gui.features.setup.cluster.authority import CaInfo, Subject
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    HSM2M_ROOT_FILE_NAME,
    ROOT_FILE_NAMES,
    ClusterCertificates,
    certificate_files,
    cluster_of,
    download_names,
    fingerprint,
    require_same,
    root_files,
    similar_names,
)
from approver_gui.features.setup.config import MAX_PLAN_REASON_CHARACTERS
from approver_gui.features.setup.facts import (
    InitialisationAttempt,
    SetupFacts,
    is_signed_by,
)
from approver_gui.features.setup.steps import findings_text, listed
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.user_files import companion_file, read_file, write_file
from approver_gui.journal import Fact, JournalEvent, Task, TaskOutcome, task_event
from approver_gui.keys.passphrase import KEY_NAME, refuse_secret_in
from approver_gui.keys.store import Protection
from approver_gui.parsing.file_types import fitting
from approver_gui.signing.approval import MIN_REASON_CHARACTERS, is_reason
from approver_gui.signing.checks import Verdict, worst_verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import say
from approver_gui.tokens.findings import with_verdict


@runtime_checkable
class HasRoots(Protocol):
    """A control plane that provides its own root certificates, as in a rehearsal."""

    def roots(self, cluster_id: str) -> Mapping[RootOwner, bytes]:
        """Return a cluster's root certificates as PEM, without implying trust in them."""


class CertificateActions(ClusterInfo):
    """The set-up actions that handle certificates."""

    def fetch_certificates(self) -> SetupFacts:
        plane = control_plane_of(self)
        described = self.read_facts().described
        if self.aws_error:
            raise self.aws_error
        certificates = described.certificates if described else {}
        if not certificates:
            raise wrong_state_error(
                say("AWS has no certificates for this cluster yet."),
                say("Wait until the first HSM has been created, then fetch them again."),
            )
        roots = plane.roots(self.cluster_id) if isinstance(plane, HasRoots) else {}
        pems = {self.files.place(part): pem for part, pem in certificates.items()}
        pems |= {self.files.place(root): pem for root, pem in roots.items()}
        return self._take(pems)

    def take_files(self, paths: Iterable[Path]) -> SetupFacts:
        """Import certificate files, or folders of them, identified by their AWS names.

        Either all files are imported or none. Letter case, added extensions and copy numbers in
        the names are ignored.
        """
        require_cluster(self)
        pems: dict[Path, bytes] = {}
        sources: dict[Path, Path] = {}
        for path in paths:
            for source in _certificate_files(path) if path.is_dir() else (path,):
                place = self._destination_for(source)
                pem = self._clean(read_file(source, reading.MAX_FILE_BYTES), source.name, place)
                if place in pems:
                    require_same(sources[place], pems[place], source, pem)
                pems[place], sources[place] = pem, source
        return self._take(pems)

    def take_pasted(self, part: CertificateRole | RootOwner, text: str) -> SetupFacts:
        require_cluster(self)
        pem = text.strip().encode("utf-8", "surrogatepass") + b"\n"
        return self._take({self.files.place(part): pem})

    def take_root(self, root: RootOwner, path: Path) -> SetupFacts:
        """Import a root certificate from a file with any name.

        The root is trusted only if it is a known root or the user confirms it.
        """
        require_cluster(self)
        return self._take({self.files.place(root): read_file(path, reading.MAX_FILE_BYTES)})

    def save_request(self, path: Path, *, with_certificates: bool = False) -> None:
        """Write the CSR to a new file.

        With ``with_certificates``, the certificates that prove the origin of its key are
        written to the same folder.
        """
        certs = self.files.read_certificates()
        csr = _request_of(certs)
        with ExitStack() as stack:
            for place, pem in self.files.places(certs, BEFORE) if with_certificates else ():
                if pem is not None and pem is not csr:
                    stack.enter_context(companion_file(path.with_name(place.name), pem))
            write_file(path, csr)
        self.record(JournalEvent.REQUEST_SAVED, file=str(path), request=fingerprint(csr).hex())

    def confirm_root(self, root: RootOwner, typed: str) -> SetupFacts:
        """Trust an unknown root if the typed SHA-256 fingerprint matches it.

        The user must obtain the fingerprint from an independent source.
        """
        pem = self.files.read_certificates().root(root)
        if pem is None:
            message = say("{file} has not been imported yet.").format(
                file=ROOT_FILE_NAMES[root]
            )
            raise wrong_state_error(message, say("Import the root certificate first."))
        actual = fingerprint(pem).hex()
        plain = "".join(typed.split()).replace(":", "").lower()
        if plain != actual:
            message = say("The value you typed is not the SHA-256 fingerprint of {file}.")
            raise RefusedError(
                say("The fingerprint does not match"),
                message.format(file=ROOT_FILE_NAMES[root]),
                say(
                    "Only trust a root certificate if an independent source confirms its"
                    " fingerprint."
                ),
            )
        if (root.value, actual) not in self.read_local_facts().noted.confirmed_roots:
            self.record(JournalEvent.ROOT_CONFIRMED, root=root.value, fingerprint=actual)
        return self.read_local_facts()

    def accept_doubts(
        self, reason: str, check_ids: Collection[str] | None = None
    ) -> SetupFacts:
        """Accept the certificate warnings that have not been accepted yet.

        If ``check_ids`` is given, only the warnings from those checks are accepted.
        """
        shown = self.facts
        facts = self.read_local_facts()
        require_as_shown(shown, facts)
        if facts.stops:
            raise wrong_state_error(
                findings_text(facts.stops),
                say("A check with the verdict Stop cannot be accepted. Resolve it first."),
            )
        if not is_reason(reason) or len(reason) > MAX_PLAN_REASON_CHARACTERS:
            message = say("To accept a warning, give a reason of {least} to {most} characters.")
            raise wrong_state_error(
                message.format(least=MIN_REASON_CHARACTERS, most=MAX_PLAN_REASON_CHARACTERS),
                say("Explain why you accept the warning. Other people will read this reason."),
            )
        chosen = [
            finding
            for finding in facts.open_doubts
            if check_ids is None or finding.check_id in check_ids
        ]
        if chosen:
            self.record(
                JournalEvent.DOUBTS_ACCEPTED,
                checks=tuple(finding.check_id for finding in chosen),
                words=tuple(str(finding.words) for finding in chosen),
                papers=facts.certificates_digest,
                reason=reason.strip(),
            )
        return self.read_local_facts()

    def _destination_for(self, path: Path) -> Path:
        if fitting(HSM2M_ROOT_FILE_NAME, (path.name,)):
            return self.files.place(RootOwner.MANUFACTURER)
        wanted = [self.files.place(what) for what in (*CertificateRole, *RootOwner)]
        for place in wanted:
            if fitting(place.name, (path.name,)):
                return place
        message = say("{file} is not the name of a certificate file of {cluster}.")
        if cluster_of(path.name, FILE_NAMES.values()) is None:
            cluster = f"{self.cluster_id}_"
            forms = {
                target.name: (target.name, target.name.removeprefix(cluster))
                for target in wanted
            }
            for name in similar_names((path.name,), forms):
                message = say(
                    "{file} is not the name of a certificate file of {cluster}. Did you mean"
                    " {wanted}?"
                )
                message = message.format(wanted=name)
        raise RefusedError(
            say("Not an AWS certificate file name"),
            message.format(file=path.name, cluster=self.cluster_id),
            say(
                "Nothing was imported. Give the file its AWS name, or specify which"
                " certificate it is."
            ),
        )

    def _clean(self, untrusted: bytes, name: str, destination: Path) -> bytes:
        """Convert a certificate file to plain PEM.

        Intermediate certificates are kept only if the file contains a hardware certificate.
        """
        if destination in map(self.files.place, chains.HARDWARE.values()):
            return reading.clean_with_intermediates(untrusted, name)
        return reading.clean(untrusted, name)

    def _take(self, pems: Mapping[Path, bytes]) -> SetupFacts:
        """Store certificates in the working folder, parsing all before writing any."""
        pems = {place: self._clean(pem, place.name, place) for place, pem in pems.items()}
        put = self.files.put
        if changed := tuple(place.name for place, pem in pems.items() if put(place, pem)):
            self.record(
                JournalEvent.PAPERS_TAKEN,
                files=tuple(place.name for place in pems),
                fingerprints=tuple(fingerprint(pem).hex() for pem in pems.values()),
                changed=changed,
            )
        return self.read_local_facts()

    def authorities(self) -> tuple[CaInfo, ...]:
        return self.services.authorities.ca_infos()

    def keyring_name(self) -> str:
        """Return the name of the keyring back end, or raise an error if there is none."""
        return self.services.authorities.keyring_name()

    def make_authority(
        self,
        name: str,
        passphrase: Secret,
        protection: Protection,
        subject: Subject,
        years: int = 10,
    ) -> SetupFacts:
        """Create a CA and select it, or complete one whose creation was interrupted."""
        refuse_secret_in(passphrase, (KEY_NAME, name), *texts_of(subject))
        self.record(JournalEvent.AUTHORITY_ASKED, authority=name, subject=subject.common_name)
        authorities = self.services.authorities
        if not self.is_begun(name):
            ca_info = authorities.make(name, passphrase, protection, subject, years=years)
            return self._choose(ca_info)
        try:
            return self._choose(authorities.complete(name, passphrase, subject, years))
        except WrongPassphraseError as error:
            message = say(
                "Creation of the CA {name} was started earlier on this computer, and it"
                " already has a passphrase. {detail}"
            )
            detail = message.format(name=name, detail=error.detail)
            raise WrongPassphraseError(error.title, detail, error.hint) from error

    def is_begun(self, name: str) -> bool:
        """Return whether a CA's creation was interrupted, leaving only its key."""
        unfinished = self.services.authorities.inventory().unfinished
        return any(ca.name == name for ca in unfinished)

    def choose_authority(self, name: str) -> SetupFacts:
        ca_info = next((ca for ca in self.authorities() if ca.name == name), None)
        if ca_info is None:
            raise wrong_state_error(
                say("There is no CA named {name} on this computer.").format(name=name),
                say("Choose a CA from the list, or create one."),
            )
        return self._choose(ca_info)

    def take_issuer(self, path: Path) -> SetupFacts:
        """Import an issuing certificate and its chain, without the private key."""
        pem = reading.clean_chain(read_file(path, reading.MAX_FILE_BYTES), path.name)
        if not self.read_local_facts().is_initialised:
            issuing.require_chain(pem)
        return self._put_issuer(pem, JournalEvent.ISSUING_CERTIFICATE_TAKEN, file=str(path))

    def sign_csr(self, passphrase: Secret) -> SetupFacts:
        """Sign the CSR with the selected CA, unless a matching certificate exists.

        The cluster must be verified. For a CSR without its certificates, see ``csr_signing``.
        """
        facts = self.read_local_facts()
        if facts.signed_findings and worst_verdict(facts.signed_findings) is not Verdict.STOP:
            return facts
        csr = self.held.certificates.csr
        require_verified(facts)
        if csr is None or facts.issuer is None or not facts.issuer.name:
            raise wrong_state_error(
                say("The private key of the issuing certificate is not on this computer."),
                say("Choose a CA on this computer, or sign on the computer that has the key."),
            )
        name = facts.issuer.name
        details = {
            "request": fingerprint(csr).hex(),
            "key_proven_by": chains.Proof.PAPERS.value,
        }
        self.record(JournalEvent.SIGNATURE_ASKED, authority=name, **details)
        signed = self.services.authorities.sign_csr(name, passphrase, csr)
        self.files.put(self.files.signed_place, signed)
        self.record(
            JournalEvent.CSR_SIGNED,
            authority=name,
            **details,
            signed=fingerprint(signed).hex(),
            issuer=facts.issuer.paper.fingerprint.hex(),
        )
        return self.read_local_facts()

    def take_signed(
        self, signed_path: Path, issuer_path: Path, above_path: Path | None = None
    ) -> SetupFacts:
        """Import a certificate signed on another computer, and its issuing certificate.

        If the issuing certificate is not a root, the rest of its chain must be in the same file
        or in ``above_path``.
        """
        facts = self.read_local_facts()
        csr = _request_of(self.files.read_certificates())
        signed = reading.clean(read_file(signed_path, reading.MAX_FILE_BYTES), signed_path.name)
        reading.read_certificate(signed, signed_path.name)
        chain = read_file(issuer_path, reading.MAX_FILE_BYTES)
        if above_path is not None:
            above = read_file(above_path, reading.MAX_FILE_BYTES)
            chain = reading.with_chain(chain, issuer_path.name, above, above_path.name)
        issuer = reading.clean_chain(chain, issuer_path.name, signed)
        findings = chains.check_signed_certificate(csr, signed, issuer, self.services.clock())
        if stops := with_verdict(findings, Verdict.STOP):
            raise RefusedError(
                say("The signed certificate does not match"),
                findings_text(stops),
                say("Sign this cluster's CSR with the issuing certificate that you specified."),
            )
        if not facts.is_initialised or facts.issuer is None:
            self._put_issuer(
                issuer, JournalEvent.ISSUING_CERTIFICATE_TAKEN, file=str(issuer_path)
            )
        if self.files.put(self.files.signed_place, signed):
            both = _fingerprints(signed, issuer)
            self.record(JournalEvent.SIGNED_CERTIFICATE_TAKEN, file=str(signed_path), **both)
        return self.read_local_facts()

    def _choose(self, ca_info: CaInfo) -> SetupFacts:
        return self._put_issuer(
            ca_info.certificate, JournalEvent.AUTHORITY_CHOSEN, authority=ca_info.name
        )

    def _put_issuer(self, pem: bytes, action: JournalEvent, **facts: Fact) -> SetupFacts:
        require_cluster(self)
        known = self.read_local_facts()
        require_its_issuer(self, pem)
        changed = self.files.put(self.files.issuer_place, pem)
        if changed or known.issuer is None:
            self.record(action, **facts, issuer=reading.fingerprint_of_issuer(pem).hex())
        return self.read_local_facts()

    def initialise(self, typed: str) -> SetupFacts:
        """Initialise the cluster permanently, once the user has typed its ID.

        Does nothing if the cluster is already initialised with the selected CA.
        """
        plane = control_plane_of(self)
        with cluster_lock(self):
            return self._initialise(plane, typed)

    def _initialise(self, plane: ControlPlane, typed: str) -> SetupFacts:
        shown = self.facts
        facts = self.read_facts()
        require_typed(self, typed)  # refreshing may have found a different cluster
        if self.aws_error:
            raise self.aws_error
        if facts.is_ours:
            cert = facts.cluster_certificate
            if cert and facts.noted.attempt is InitialisationAttempt.UNKNOWN:
                signed_hex = cert.fingerprint.hex()
                self.record(JournalEvent.INITIALISED, signed=signed_hex, found=True)
            return self.read_local_facts()
        signed, issuer = self._require_ready(shown, facts)
        described = facts.described
        if described is None or described.state != AwsClusterState.UNINITIALIZED:
            state = described.state if described else "-"
            raise wrong_state_error(
                say("The cluster is in the state {state}, not UNINITIALIZED.").format(
                    state=state
                ),
                say("Check the cluster's state. A cluster can only be initialised once."),
            )
        self._require_same_request(described.certificates.get(CertificateRole.CSR))
        judged = _judged(facts, signed, issuer)
        with journalled_change(self, Task.INITIALISATION, **judged, by_hand=False):
            plane.initialise(self.cluster_id, signed, issuer)
        self.record(JournalEvent.INITIALISED, signed=fingerprint(signed).hex())
        return self.read_facts()

    def begin_by_hand(self, typed: str) -> SetupFacts:
        """Run the checks of ``initialise`` and record that manual initialisation began."""
        shown = self.facts
        facts = self.read_facts()
        require_typed(self, typed)
        if facts.is_initialised:
            return facts
        signed, issuer = self._require_ready(shown, facts)
        if facts.described:
            self._require_same_request(facts.described.certificates.get(CertificateRole.CSR))
        if facts.noted.attempt is not InitialisationAttempt.UNKNOWN or (
            facts.noted.signed_fingerprint != fingerprint(signed).hex()
        ):
            judged = _judged(facts, signed, issuer)
            self.record(
                task_event(Task.INITIALISATION, TaskOutcome.BEGUN), **judged, by_hand=True
            )
        return self.read_local_facts()

    def _require_ready(
        self, shown: SetupFacts | None, facts: SetupFacts
    ) -> tuple[bytes, bytes]:
        require_as_shown(shown, facts)
        require_verified(facts)
        signed = self.held.signed
        issuer = self.held.issuer
        if signed is None or issuer is None or not facts.signed_findings:
            raise wrong_state_error(
                say("The signed certificate or the issuing certificate is missing."),
                say("Sign the CSR first."),
            )
        if stops := with_verdict(facts.signed_findings, Verdict.STOP):
            raise wrong_state_error(findings_text(stops), say("Sign this cluster's CSR again."))
        return signed, issuer

    def _require_same_request(self, current: bytes | None) -> None:
        here = self.held.certificates.csr
        if here is None or current is None or fingerprint(here) != fingerprint(current):
            raise wrong_state_error(
                say("The cluster's current CSR is not the one that was signed."),
                say("Fetch the certificate files again, check them, and sign the CSR."),
            )


def _request_of(certs: ClusterCertificates) -> bytes:
    if certs.csr is None:
        raise wrong_state_error(
            say("The cluster CSR is missing."), say("Import the certificate files first.")
        )
    return certs.csr


def require_verified(facts: SetupFacts) -> None:
    title = say("The cluster is not verified")
    if facts.folder_error:
        raise facts.folder_error
    if facts.missing or not facts.findings:
        message = say("Missing: {files}.").format(files=listed(download_names(facts.missing)))
        raise RefusedError(title, message, say("Import the certificate files first."))
    if facts.stops:
        raise RefusedError(title, findings_text(facts.stops), say("Resolve this first."))
    if facts.open_doubts:
        hint = say("Resolve each warning, or accept it with a reason.")
        raise RefusedError(title, findings_text(facts.open_doubts), hint)


def require_as_shown(shown: SetupFacts | None, facts: SetupFacts) -> None:
    """Raise RefusedError if the files have changed since the user saw them."""
    if shown is not None and _certificate_state(shown) != _certificate_state(facts):
        raise wrong_state_error(
            say("The files in the working folder have changed since they were shown."),
            say("Review them again before you decide."),
        )


def _certificate_state(facts: SetupFacts) -> tuple[object, ...]:
    issuer = (facts.issuer.paper, facts.issuer.above) if facts.issuer else None
    return facts.cluster_id, facts.certificates_digest, facts.signed, issuer


def _certificate_files(folder: Path) -> tuple[Path, ...]:
    return (*certificate_files(folder).values(), *root_files(folder).values())


def require_its_issuer(known: ClusterInfo, pem: bytes) -> None:
    """Raise RefusedError if the cluster is known to have a different issuer."""
    if is_signed_by(known.cluster_pem(known.files.read_certificates()), pem) is False:
        raise RefusedError(
            say("The cluster has a different issuing certificate"),
            say("The cluster's certificate was not signed with this issuing certificate."),
            say("Use the issuing certificate that the cluster was initialised with."),
        )


def _fingerprints(signed: bytes, issuer: bytes) -> dict[str, Fact]:
    return {
        "signed": fingerprint(signed).hex(),
        "issuer": reading.fingerprint_of_issuer(issuer).hex(),
    }


def _judged(facts: SetupFacts, signed: bytes, issuer: bytes) -> dict[str, Fact]:
    return {
        **_fingerprints(signed, issuer),
        "verified": tuple(
            f"{finding.check_id} {finding.verdict.value}" for finding in facts.findings
        ),
        "papers": facts.certificates_digest,
    }
