# SPDX-License-Identifier: Apache-2.0
"""Tests for importing, verifying and signing certificates during a set-up."""

from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.cluster.reading import read_request
from approver_gui.errors import (
    CertificateError,
    FileAccessError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    JournalError,
    RefusedError,
    WrongPassphraseError,
)
from approver_gui.features.setup.authority_management import AuthorityManager
from approver_gui.features.setup.cluster.authority import Subject
from approver_gui.features.setup.cluster.certificates import ROOT_FILE_NAMES, fingerprint
from approver_gui.features.setup.cluster.issuing import inspect_csr
from approver_gui.features.setup.csr_signing import review_csr, sign_and_save
from approver_gui.features.setup.facts import InitialisationAttempt
from approver_gui.features.setup.flow import SetupFlow
from approver_gui.features.setup.host import CertificateInstalled, ToolConfigured
from approver_gui.features.setup.steps import SetupStep, StepStatus, view
from approver_gui.filesystem import locked
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.journal.events import Task, TaskOutcome, task_event
from approver_gui.keys.store import Protection
from approver_gui.text import say, to_pgp_words
from tests.features.setup.cluster.authority_harness import a_request, refused
from tests.features.setup.cluster.certificate_builders import (
    DAY,
    certificates,
    csr,
    key,
    of_length,
    signed_by,
)
from tests.features.setup.cluster.intermediates import an_intermediate, with_intermediates
from tests.features.setup.harness import REASON, Killed, SetupHarness, step_status
from tests.features.setup.memory_plane import unreachable
from tests.features.setup.stage import next_step
from tests.flows.cluster_harness import unknown_outcome
from tests.hsm.embedded import owned
from tests.hsm.embedded.owned import fast_certificates
from tests.keys.stand_ins import OTHER_PASSPHRASE, openssl, secret

pytestmark = pytest.mark.long


@pytest.fixture
def env(tmp_path):
    with closing(SetupHarness(tmp_path)) as env:
        yield env


def folder_contents(env: SetupHarness) -> dict[str, bytes]:
    folder = env.refreshed_flow().folder
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def test_unknown_roots_cause_a_stop_until_their_fingerprints_are_confirmed(env):
    facts = env.flow().fetch_certificates()
    assert view(facts, SetupStep.VERIFY).status is StepStatus.STOPPED
    refused("cannot be accepted", lambda: env.refreshed_flow().accept_doubts(REASON))
    with pytest.raises(RefusedError, match="fingerprint does not match"):
        env.refreshed_flow().confirm_root(RootOwner.AWS, "00" * 32)
    env.with_authority()
    refused("not verified", lambda: env.refreshed_flow().sign_csr(secret()))
    env.confirm_roots()
    env.confirm_roots()
    assert env.event_names().count("root_confirmed") == len(RootOwner)


def test_replacing_a_confirmed_root_certificate_causes_a_stop(env):
    env.taken()
    other = env.folder / "other.crt"
    other.write_bytes(owned.issuer("Rehearsal cloud root of an embedded cluster"))
    facts = env.refreshed_flow().take_root(RootOwner.AWS, other)
    assert facts.stops
    assert env.event_names()[-1] == "papers_taken"


def test_certificates_can_be_imported_from_files_folders_and_pasted_text(env, tmp_path):
    env.flow().fetch_certificates()
    contents, cluster, folder = folder_contents(env), env.cluster_id, tmp_path / "stick"

    def elsewhere(home: str) -> SetupFlow:
        (tmp_path / home).mkdir()
        return SetupHarness(tmp_path / home, hsms=None).by_hand_of(cluster)

    folder.mkdir()
    (folder / "notes.txt").write_text("nothing")
    for name, data in contents.items():
        (folder / name).write_bytes(data)
    assert not elsewhere("by folder").take_files([folder]).missing
    flow, csr = elsewhere("by file"), f"{cluster}_ClusterCsr.csr"
    by_file = flow.take_files([folder / csr])
    assert csr not in by_file.missing
    hsm = contents[f"{cluster}_HsmCertificate.crt"].decode()
    pasted = flow.take_pasted(CertificateRole.HSM, hsm)
    assert len(pasted.missing) == len(by_file.missing) - 1


def test_setup_keeps_the_intermediate_of_a_hardware_certificate(env, tmp_path):
    bundle = with_intermediates(an_intermediate()).aws_hardware
    path = tmp_path / f"{env.cluster_id}_AwsHardwareCertificate.crt"
    path.write_bytes(bundle)

    env.refreshed_flow().take_files([path])

    assert folder_contents(env)[path.name] == bundle


def test_renamed_and_reencoded_certificate_files_are_normalised_on_import(env, tmp_path):
    env.flow().fetch_certificates()
    contents = folder_contents(env)
    csr, hsm = (f"{env.cluster_id}_{kind}" for kind in ("ClusterCsr.csr", "HsmCertificate.crt"))
    for name in (csr, hsm):
        (env.refreshed_flow().folder / name).unlink()
    saved = tmp_path / f"{env.cluster_id}_ClusterCSR.csr.txt"
    saved.write_bytes(b"Certificate Request:\r\n" + contents[csr].replace(b"\n", b"\r\n"))
    copy = tmp_path / f"{hsm[:-4]} (1).CRT"
    copy.write_text(contents[hsm].decode(), "utf-16")

    assert not env.refreshed_flow().take_files([saved, copy]).missing

    assert folder_contents(env) == contents


@pytest.mark.parametrize(
    ("names", "error", "message"),
    [
        (("cluster-other_ClusterCsr.csr",), RefusedError, "Not an AWS certificate file name"),
        (("something.crt",), RefusedError, "Not an AWS certificate file name"),
        (("HsmCertifcate.crt",), RefusedError, r"Did you mean \S+_HsmCertificate\.crt"),
        (
            ("AWS_CloudHSM_Root-G1 (1).crt", "AWS_CloudHSM_Root-G1 (2).crt"),
            CertificateError,
            "Two files for one certificate",
        ),
        (
            ("AWS_CloudHSM_Root-G1.crt", "liquid_security_certificate.crt"),
            CertificateError,
            "liquid",
        ),
    ],
)
def test_import_stores_nothing_if_any_file_is_invalid(env, tmp_path, names, error, message):
    for name in names:
        is_torn = name.startswith("liquid")
        text = b"-----BEGIN NOTHING-----\n" if is_torn else owned.issuer(name[-8:])
        (tmp_path / name).write_bytes(text)
    with pytest.raises(error, match=message):
        env.refreshed_flow().take_files([tmp_path / name for name in names])
    assert not env.refreshed_flow().folder.exists()


def test_fetching_certificates_is_refused_before_first_hsm(tmp_path):
    env = SetupHarness(tmp_path, hsms=0)
    assert next_step(env.flow().read_facts()) is SetupStep.CLUSTER
    refused("has no certificates", lambda: env.flow().fetch_certificates())


def test_accepting_a_warning_needs_a_reason_and_unchanged_certificates(env):
    env.flow().fetch_certificates()
    env.confirm_roots()
    env.clock.move(days=365 * 40)  # everything has expired
    flow = env.refreshed_flow()
    assert flow.facts.open_doubts
    assert not flow.facts.stops
    assert view(flow.facts, SetupStep.VERIFY).status is StepStatus.NEXT
    root = flow.folder / "AWS_CloudHSM_Root-G1.crt"
    shown = root.read_bytes()
    root.write_bytes(owned.issuer("Rehearsal cloud root of an embedded cluster"))
    refused("changed since they were shown", lambda: flow.accept_doubts(REASON))
    root.write_bytes(shown)
    refused(
        "To accept a warning, give a reason", lambda: env.refreshed_flow().accept_doubts("  ")
    )
    assert "doubts_accepted" not in env.event_names()
    assert env.refreshed_flow().accept_doubts(REASON, {"C99"}).open_doubts
    assert not env.refreshed_flow().accept_doubts(REASON).open_doubts
    env.refreshed_flow().accept_doubts("another reason")
    assert env.event_names().count("doubts_accepted") == 1
    assert REASON in str(view(env.flow().read_facts(), SetupStep.VERIFY).proven)


# --- Issuing certificate and CSR signing, on this computer or another ---


SIGNED = ("customerCA.crt", "signed.crt")


def test_externally_signed_certificate_is_accepted_only_for_csr_key(env, tmp_path):
    env.taken()
    request = tmp_path / "request.csr"
    env.refreshed_flow().save_request(request)
    certificate, issuer = tmp_path / "signed.crt", tmp_path / "issuer.crt"
    certificate.write_bytes(owned.signed(request.read_bytes(), carries="stranger"))
    issuer.write_bytes(owned.issuer())
    refused(
        "signed certificate does not match",
        lambda: env.refreshed_flow().take_signed(certificate, issuer),
    )
    assert env.flow().read_facts().issuer is None
    certificate.write_bytes(owned.signed(request.read_bytes()))
    facts = env.refreshed_flow().take_signed(certificate, issuer)
    assert next_step(facts) is SetupStep.INITIALISE
    assert facts.issuer.name == ""
    (env.refreshed_flow().folder / f"{env.cluster_id}_CustomerHsmCertificate.crt").unlink()
    flow = env.refreshed_flow()
    refused("not on this computer", lambda: flow.sign_csr(secret()))


def test_issuer_chain_can_be_imported_from_two_files(env, tmp_path):
    env.taken()
    cas = of_length(3, begins=env.clock() - DAY, ends=env.clock() + 4000 * DAY)
    issuing, policy, root = certificates(cas)
    csr = (env.refreshed_flow().folder / f"{env.cluster_id}_ClusterCsr.csr").read_bytes()
    files = {
        "signed": signed_by(cas[0], csr=csr, now=env.clock()),
        "issuing": issuing,
        "above": root + policy,
    }
    for name, text in files.items():
        (tmp_path / name).write_bytes(text)

    facts = env.refreshed_flow().take_signed(*(tmp_path / name for name in files))

    assert next_step(facts) is SetupStep.INITIALISE
    assert [certificate.subject for certificate in facts.issuer.above] == [
        "CN=Policy",
        "CN=Root",
    ]
    assert env.refreshed_flow().held.issuer == issuing + policy + root
    assert "CN=Root" in str(env.refreshed_flow().report())


def test_interrupted_ca_creation_is_completed_with_original_passphrase(env):
    env.taken()
    env.with_authority()
    (env.places.authorities_folder / "ours.crt").unlink()
    flow, subject = env.refreshed_flow(), Subject("Another subject")
    assert flow.is_begun("ours")

    with pytest.raises(WrongPassphraseError, match="started earlier on this computer"):
        flow.make_authority("ours", secret(OTHER_PASSPHRASE), Protection.KEYRING, subject)
    facts = flow.make_authority("ours", secret(), Protection.KEYRING, subject)

    assert not flow.is_begun("ours")
    assert (facts.issuer.name, facts.issuer.paper.subject) == ("ours", "CN=Another subject")


def test_issuer_cannot_be_changed_after_the_csr_is_signed(env, tmp_path):
    env.signed()
    other = tmp_path / "other.crt"
    other.write_bytes(owned.issuer("Another", key="another"))
    facts = env.refreshed_flow().take_issuer(other)
    assert view(facts, SetupStep.SIGN).status is StepStatus.STOPPED
    refused("", lambda: env.refreshed_flow().initialise(env.cluster_id))
    assert env.plane.asked == []
    env.refreshed_flow().choose_authority("ours")
    env.refreshed_flow().initialise(env.cluster_id)
    refused("different issuing certificate", lambda: env.refreshed_flow().take_issuer(other))


# --- Signing a CSR that is carried to the CA's computer on a USB drive ---


class CaMachine:
    """A second computer with the CA, and a USB drive that contains the CSR."""

    def __init__(self, folder: Path, *, has_certificates: bool) -> None:
        for name in ("theirs", "ca"):
            (folder / name).mkdir()
        theirs = SetupHarness(folder / "theirs")
        theirs.taken()
        self.cluster_id, self.drive = theirs.cluster_id, folder / "stick"
        self.drive.mkdir()
        self.request = self.drive / f"{self.cluster_id}_ClusterCsr.csr"
        theirs.refreshed_flow().save_request(self.request, with_certificates=has_certificates)
        own = inspect_csr(self.request.read_bytes()).key_fingerprint
        self.key_words = " ".join(to_pgp_words(own)[:12])
        self.desk = SetupHarness(folder / "ca", hsms=None)

    def flow(self) -> SetupFlow:
        flow = self.desk.by_hand_of(self.cluster_id)
        flow.read_local_facts()
        return flow

    def taken(self) -> SetupFlow:
        """Import the files from the USB drive and select the CA."""
        self.flow().take_files([self.drive])
        flow = self.flow()
        self.desk.with_authority(flow)
        return flow

    def sign(self, key_words: str) -> Path:
        """Sign the CSR as the window does without a plan, and return the certificate's path."""
        services = self.desk.services()
        manager = AuthorityManager(services.authorities, services.journal)
        reviewed = review_csr(manager, self.request)
        path = reviewed.signed_path
        sign_and_save(manager, reviewed, "ours", secret(), key_words=key_words, path=path)
        return path

    def has_begun_signing(self) -> bool:
        events = {"signature_asked", task_event(Task.CSR_SIGNING, TaskOutcome.BEGUN)}
        return not events.isdisjoint(self.desk.event_names())

    def swap(self) -> None:
        """Replace the CSR with one that has the same subject but an attacker's key."""
        subject = read_request(self.request.read_bytes(), "x").subject
        self.request.write_bytes(csr(subject=subject, key=key("stranger")))


def test_csr_with_certificates_is_verified_on_ca_computer(tmp_path):
    ca = CaMachine(tmp_path, has_certificates=True)
    flow = ca.taken()
    with pytest.raises(RefusedError, match="not verified"):  # the roots are not confirmed yet
        flow.sign_csr(secret())
    for root, name in ROOT_FILE_NAMES.items():
        flow.confirm_root(root, fingerprint((ca.drive / name).read_bytes()).hex())

    facts = flow.sign_csr(secret())
    for name, place in zip(
        SIGNED, (flow.files.issuer_place, flow.files.signed_place), strict=True
    ):
        (tmp_path / name).write_bytes(flow.files.read(place))

    assert view(facts, SetupStep.SIGN).status is StepStatus.DONE
    output = openssl("verify", "-CAfile", *(str(tmp_path / name) for name in SIGNED))
    assert output.endswith(b"OK\n")


def test_csr_without_certificates_is_signed_after_key_comparison(tmp_path):
    ca = CaMachine(tmp_path, has_certificates=False)
    flow = ca.taken()
    refused("not verified", lambda: flow.sign_csr(secret()))
    refused("different key", lambda: ca.sign("yes"))
    assert not ca.has_begun_signing()

    assert flow.take_signed(ca.sign(ca.key_words), ca.drive / "customerCA.crt").signed

    (entry,) = [entry for entry in ca.desk.entries() if entry.event == "csr_signed"]
    assert entry.facts["key_proven_by"] == "compared"
    refused("not verified", lambda: flow.begin_by_hand(ca.cluster_id))


@pytest.mark.parametrize("has_certificates", [True, False])
def test_swapped_csr_with_same_subject_is_refused(tmp_path, has_certificates):
    ca = CaMachine(tmp_path, has_certificates=has_certificates)
    ca.swap()
    flow = ca.taken()

    refused("not verified", lambda: flow.sign_csr(secret()))
    refused("different key", lambda: ca.sign(ca.key_words))
    assert not ca.has_begun_signing()


def test_csr_is_refused_if_an_incomplete_certificate_set_shows_a_different_key(tmp_path):
    ca = CaMachine(tmp_path, has_certificates=True)
    ca.swap()
    (ca.drive / "AWS_CloudHSM_Root-G1.crt").unlink()
    flow = ca.taken()
    own = inspect_csr(ca.request.read_bytes()).key_fingerprint.hex()

    refused("not verified", lambda: flow.sign_csr(secret()))
    refused("C15", lambda: ca.sign(own))


def test_saving_csr_with_certificates_writes_nothing_if_a_file_exists(env, tmp_path):
    env.taken()
    (tmp_path / "liquid_security_certificate.crt").write_bytes(b"somebody's")

    with pytest.raises(FileAccessError, match="liquid_security"):
        env.refreshed_flow().save_request(tmp_path / "a.csr", with_certificates=True)

    left = {path.name for path in tmp_path.iterdir() if path.suffix in {".csr", ".crt"}}
    assert left == {"liquid_security_certificate.crt"}


def test_ca_manager_recognises_csr_verified_during_setup(env):
    env.taken()
    env.with_authority()
    csr = env.refreshed_flow().held.certificates.csr
    services = env.services()
    manager = AuthorityManager(services.authorities, services.journal)
    before = manager.proven_before(inspect_csr(csr))
    with pytest.raises(WrongPassphraseError):
        env.refreshed_flow().sign_csr(secret(OTHER_PASSPHRASE))
    entry = manager.proven_before(inspect_csr(csr))
    assert (before, entry.facts["key_proven_by"]) == (None, "papers")


# --- Initialisation and host preparation ---


def forge_certificate(env) -> None:
    place = env.refreshed_flow().folder / f"{env.cluster_id}_AwsHardwareCertificate.crt"
    place.write_bytes(owned.issuer("AWS"))


def replace_csr(env) -> None:
    described = next(iter(env.plane.clusters()))
    others = {**described.certificates, CertificateRole.CSR: a_request()}
    env.plane.overriding_description = replace(described, certificates=others)


@pytest.mark.parametrize(
    ("change", "typed", "message"),
    [
        (lambda _env: None, "cluster-other", "The ID does not match"),
        (forge_certificate, "", "not verified"),
        (replace_csr, "", "CSR is not the one"),
    ],
)
def test_initialisation_is_refused_for_wrong_id_forged_certificate_or_new_csr(
    env, change, typed, message
):
    env.signed()
    change(env)
    for action in (env.refreshed_flow().initialise, env.refreshed_flow().begin_by_hand):
        refused(message, partial(action, typed or env.cluster_id))
    assert env.plane.asked == []
    assert "initialisation_begun" not in env.event_names()


def test_failed_initialisation_is_retried_only_after_checking_cluster_state(env):
    env.signed()
    no = HsmRefusedError(say("Denied"), say("You may not."), say("Ask."), code="access-denied")
    env.plane.before["initialise"] = no
    with pytest.raises(HsmRefusedError):
        env.refreshed_flow().initialise(env.cluster_id)
    facts = env.flow().read_facts()
    assert facts.noted.attempt is InitialisationAttempt.REFUSED
    assert "You may not." in str(view(facts, SetupStep.INITIALISE).missing)

    env.plane.before["initialise"] = unknown_outcome()  # the request never reaches the cluster
    with pytest.raises(HsmOutcomeUnknownError):
        env.refreshed_flow().initialise(env.cluster_id)
    assert step_status(env, SetupStep.INITIALISE) is StepStatus.NEXT
    flow = env.refreshed_flow()
    env.plane.silent = unreachable()
    with pytest.raises(HsmUnreachableError):  # no retry without checking the state
        flow.initialise(env.cluster_id)
    assert env.plane.asked == ["initialise"] * 2

    env.plane.silent = None
    env.plane.after["initialise"] = (
        unknown_outcome()
    )  # the request succeeds, but the response is lost
    flow = env.refreshed_flow()
    with pytest.raises(HsmOutcomeUnknownError):
        flow.initialise(env.cluster_id)
    assert flow.facts.is_ours
    assert step_status(env, SetupStep.INITIALISE) is StepStatus.DONE
    env.refreshed_flow().initialise(env.cluster_id)
    assert env.plane.asked == ["initialise"] * 3
    assert env.flow().read_facts().noted.attempt is InitialisationAttempt.DONE


def test_initialisation_is_not_sent_if_journal_cannot_be_written(env):
    env.signed()
    env.dies_at = ("initialisation_begun",)
    with pytest.raises(Killed):
        env.refreshed_flow().initialise(env.cluster_id)
    env.dies_at = ()
    with env.places.journal_file.open("ab") as file:
        file.write(b"no line of a journal\n")
    with pytest.raises(JournalError):
        env.refreshed_flow().initialise(env.cluster_id)
    assert env.plane.asked == []


def test_manual_initialisation_is_done_once_the_cluster_certificate_is_imported(env):
    env.signed()
    refused("set up manually", lambda: env.by_hand().initialise(env.cluster_id))
    flow = env.by_hand()
    facts = flow.begin_by_hand(env.cluster_id)
    assert view(facts, SetupStep.INITIALISE).status is StepStatus.NEXT
    noted = env.by_hand().begin_by_hand(env.cluster_id).noted
    assert noted.attempt is InitialisationAttempt.UNKNOWN
    assert env.event_names().count("initialisation_begun") == 1
    folder = flow.folder
    signed_pem = (folder / f"{env.cluster_id}_CustomerHsmCertificate.crt").read_bytes()
    env.plane.initialise(env.cluster_id, signed_pem, (folder / "customerCA.crt").read_bytes())
    assert view(env.by_hand().read_facts(), SetupStep.INITIALISE).status is StepStatus.NEXT
    facts = env.by_hand().take_pasted(CertificateRole.CLUSTER, signed_pem.decode())
    done = view(facts, SetupStep.INITIALISE)
    assert done.status is StepStatus.DONE
    assert "trust the person who supplied it" in str(done.proven)
    assert next_step(env.by_hand().place_at_host()) is SetupStep.ACTIVATE


def test_setup_reports_a_stop_if_the_cluster_was_initialised_by_another_ca(env):
    env.signed()
    described = next(iter(env.plane.clusters()))
    csr = described.certificates[CertificateRole.CSR]
    other_issuer = owned.issuer("Stranger", key="stranger")
    signed_pem = owned.signed(csr, "Stranger", key="stranger")
    env.plane.initialise(env.cluster_id, signed_pem, other_issuer)
    facts = env.flow().read_facts()
    assert view(facts, SetupStep.INITIALISE).status is StepStatus.STOPPED
    refused("", lambda: env.refreshed_flow().initialise(env.cluster_id))
    assert env.plane.asked == ["initialise"]


def test_host_preparation_shows_plan_and_backs_up_existing_certificate(env):
    refused("issuing certificate is missing", lambda: env.refreshed_flow().host_plan())
    env.initialised()
    place = env.state_file.with_name("the.cluster.customerCA.crt")
    place.write_bytes(owned.issuer("Another"))
    assert "contains a different certificate" in str(
        view(env.flow().read_facts(), SetupStep.HOST).missing
    )
    assert str(place) in env.refreshed_flow().host_plan().steps[0].line
    facts = env.refreshed_flow().place_at_host()
    assert view(facts, SetupStep.HOST).status is StepStatus.DONE
    contents = [path.read_bytes() for path in env.folder.glob("the.cluster.customerCA*")]
    assert owned.issuer("Another") in contents
    assert place.read_bytes() != owned.issuer("Another")
    (env.refreshed_flow().folder / "customerCA.crt").write_bytes(owned.issuer("Another"))
    with pytest.raises(RefusedError, match="different issuing certificate"):
        env.refreshed_flow().place_at_host()  # the certificate is not the cluster's issuer
    assert env.event_names().count("host_preparation_begun") == 1


class HostInMemory:
    """A fake ``Host`` with only the methods that a set-up uses."""

    certificate_path = "/opt/cloudhsm/etc/customerCA.crt"

    def __init__(self) -> None:
        self.there: bytes | None = None
        self.configured: list[str] = []
        self.error: Exception | None = None

    def read_back(self) -> bytes | None:
        return self.there

    def place(self, certificate_pem: bytes) -> CertificateInstalled:
        self.there = certificate_pem
        return CertificateInstalled(self.certificate_path)

    def configure(self, address: str) -> ToolConfigured:
        if self.error:
            raise self.error
        self.configured.append(address)
        return ToolConfigured(f"configure-cli -a {address}", "Done.")


def test_cloudhsm_cli_is_configured_only_with_valid_ip_address(env):
    env.initialised()
    host, events = HostInMemory(), env.event_names()
    flow = SetupFlow(env.target, replace(env.services(), host=lambda: host))
    flow.read_facts()
    refused("not an IP address", lambda: flow.place_at_host("-a $(id)"))
    assert (host.there, env.event_names()) == (None, events)

    host.error = unreachable()
    with pytest.raises(HsmUnreachableError):
        flow.place_at_host("10.0.0.4")
    assert env.event_names()[-2:] == ["certificate_placed", "host_preparation_refused"]
    known = view(flow.read_facts(), SetupStep.HOST)  # installed but not configured
    assert "was read back" in str(known.proven)
    assert known.status is StepStatus.NEXT

    host.error = None
    flow.place_at_host("10.0.0.4")
    assert host.configured == ["10.0.0.4"]
    assert len(flow.notes) == 2
    assert env.event_names()[-2:] == ["certificate_placed", "tool_configured"]
    assert flow.facts.at_host.is_ours


# --- Concurrent changes ---


def signed_place(env):
    return env.refreshed_flow().folder / f"{env.cluster_id}_CustomerHsmCertificate.crt"


def others_certificate(env) -> bytes:
    """Return a certificate for the same CSR from another CA with the same name."""
    csr = next(iter(env.plane.clusters())).certificates[CertificateRole.CSR]
    return owned.signed(csr, "Our authority", key="stranger")


def test_initialisation_sends_verified_certificate_even_if_file_is_swapped(env):
    env.signed()
    place, bad = signed_place(env), others_certificate(env)
    good, times = place.read_bytes(), [env.clock()]

    def clock():
        """Return the time, and replace the certificate file when verification starts."""
        times.append(env.clock())
        if len(times) == when_judged:
            place.write_bytes(bad)
        return times[-1]

    when_judged = 0
    flow = SetupFlow(env.target, replace(env.services(), clock=clock))
    flow.read_facts()
    when_judged = len(times) + 2  # the first call is for the cluster query
    flow.initialise(env.cluster_id)
    assert place.read_bytes() == bad
    assert next(iter(env.plane.clusters())).certificates[CertificateRole.CLUSTER] == good


def test_initialisation_is_refused_if_certificate_changed_since_shown(env):
    env.signed()
    flow, place = env.refreshed_flow(), signed_place(env)
    place.unlink()
    env.clock.move(seconds=90)
    env.refreshed_flow().sign_csr(secret())
    refused("changed since they were shown", lambda: flow.initialise(env.cluster_id))
    assert env.plane.asked == []
    assert flow.initialise(env.cluster_id).is_ours


def test_initialisation_is_refused_if_the_cluster_was_replaced_after_its_id_was_typed(
    env, tmp_path
):
    env.signed()
    typed, flow = env.cluster_id, env.refreshed_flow()
    away = tmp_path / "away.cluster"
    env.state_file.rename(away)
    Cluster.create(env.state_file, 1, clock=env.clock, foundry=fast_certificates)
    refused("The ID does not match", lambda: flow.initialise(typed))
    assert env.plane.asked == []


def test_pasted_cluster_certificate_does_not_prove_initialisation(env):
    env.signed()
    claimed = signed_place(env).read_bytes().decode()
    facts = env.refreshed_flow().take_pasted(CertificateRole.CLUSTER, claimed)
    assert view(facts, SetupStep.INITIALISE).status is StepStatus.NEXT
    assert env.refreshed_flow().initialise(env.cluster_id).is_ours
    assert env.plane.asked == ["initialise"]


def test_setup_reports_a_stop_if_the_cluster_certificate_is_for_another_csr(env):
    env.initialised()
    described = next(iter(env.plane.clusters()))
    others = owned.signed(a_request(), "Our authority")
    env.plane.overriding_description = replace(
        described, certificates={CertificateRole.CLUSTER: others}
    )
    known = view(env.flow().read_facts(), SetupStep.INITIALISE)
    assert known.status is StepStatus.STOPPED
    assert "does not match its CSR" in str(known.missing)


def test_initialisation_is_refused_while_another_window_holds_lock(env):
    env.signed()
    flow = env.refreshed_flow()
    with (
        locked(flow.folder.with_name(f"{env.cluster_id}.lock")),
        pytest.raises(RefusedError, match="Another window"),
    ):
        flow.initialise(env.cluster_id)
    assert env.plane.asked == []
    assert flow.initialise(env.cluster_id).is_ours
