# SPDX-License-Identifier: Apache-2.0
"""Tests for ``cluster setup`` on an uninitialised embedded cluster."""

import json
import os
import shutil
import signal
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.signals import StoppedError
from approver_gui.cluster.port import (
    AwsClusterState,
    CertificateRole,
    ClusterDescription,
    HsmDescription,
)
from approver_gui.errors import RefusedError
from approver_gui.features.setup.cluster.certificates import fingerprint
from approver_gui.features.setup.host import host_of
from approver_gui.features.setup.steps import SetupStep
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.requests import Activate, CreateUser, RegisterQuorumKey
from approver_gui.settings import AppFolders
from approver_gui.signing.key_file import Secret
from approver_gui.text import say, to_pgp_words
from approver_gui.tokens.codec import digests, parse
from tests.cli.codes import CLUSTER, DONE, LOCKED, REFUSED, TOO_FEW, UNKNOWN, USAGE
from tests.cli.console import Console, everything_below
from tests.cli.setup_site import DECLINED, PASSWORD, USERS, InProcessSite, Site, now
from tests.features.setup.cluster.certificate_builders import (
    DAY,
    certificates,
    of_length,
    signed_by,
    write_certificates,
)
from tests.features.setup.runs import SlowPlane, move_to_aws
from tests.flows.cluster_harness import fail_after, fail_before, unknown_outcome
from tests.hsm.approvers import public_pem, signed
from tests.hsm.embedded.owned import fast_certificates
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE
from tests.pki.foreign_drafts import certificate_of

pytestmark = pytest.mark.long

NAME = "cluster-abc234"
OWN_CA = 'name = "issuing"\ncommon_name = "Rehearsal issuing CA"\n'
COMPANY_CA = 'certificate = "company.pem"\nsigned = "signed.crt"\n'


@pytest.fixture(scope="module")
def completed_run(tmp_path_factory):
    """Run the whole plan, and return the ``Site`` and the result of the run."""
    site = InProcessSite(tmp_path_factory.mktemp("site"))
    site.give_keys(*USERS)
    site.write_plan()
    return site, site.run()


@pytest.fixture
def site(tmp_path):
    """Return a ``Site`` whose plan has no local signing keys."""
    site = InProcessSite(tmp_path)
    site.write_plan()
    return site


def test_test_signature_is_stored_without_a_reminder_and_its_export_verifies(
    completed_run, tmp_path
):
    site, out = completed_run[0], tmp_path / "export"
    store, console = (
        SignatureStore(site.places.signatures_folder),
        Console(site.folder / "home"),
    )
    assert (len(store.stored()), store.waiting()) == (1, ())
    ended = console.run("report", "--from", "2020-01-01", "--to", "2999-01-01", "--out", out)
    assert (ended.code, len(ended.err.splitlines())) == (DONE, 2)  # The period is wider.
    verified = Console(tmp_path / "auditor").run("report", "--verify", out, "--json")
    assert (verified.code, verified.json["receipts"]) == (DONE, 1)


def test_single_run_takes_new_cluster_to_first_signature(completed_run):
    site, ended = completed_run
    assert ended.code == DONE, ended.out + ended.err
    assert ended.out.count("  done   ") == len(SetupStep) - 3
    for text in (
        "a rehearsal, not an HSM",
        "ok     The cluster",
        "ok     Verify the HSM",  # the plan contains the fingerprints
        "ok     Quorum values",  # the plan explicitly sets none
        "Every step of the plan is done.",
    ):
        assert text in ended.out
    with Cluster.open(site.state) as cluster:
        (key,) = (key for key in cluster.status().keys if key.use_quorum)
    assert (key.label, key.use_quorum, key.shared_with) == ("release-key", 2, USERS[1:])
    assert "execution_done" in site.event_names()
    stored = b"".join(data for data in everything_below(site.folder).values() if data)
    for secret in (PASSWORD, PASSPHRASE):
        assert secret not in ended.out + ended.err
        assert secret.encode() not in stored


def test_second_run_changes_nothing_and_reports_nothing_to_do(completed_run):
    site, _ = completed_run
    before = everything_below(site.folder)
    for ended in (site.run(), site.run_bare(), site.run_bare("--dry-run")):
        assert ended.code == DONE
        assert ended.out.splitlines()[-1].startswith("Nothing to do: all 13 steps of the plan")
    report = site.run_bare("--json").json
    assert report["exit_code"] == 0
    assert [entry["step"] for entry in report["steps"]] == [step.value for step in SetupStep]
    assert {entry["standing"] for entry in report["steps"]} == {"done"}
    assert all(entry["proven"] for entry in report["steps"])
    assert everything_below(site.folder) == before


def test_dry_run_shows_every_step_and_changes_nothing(site):
    before = everything_below(site.folder)
    ended = site.run_bare("--dry-run")
    assert (ended.code, everything_below(site.folder)) == (DONE, before)
    for text in (
        "ok     The cluster",
        "next   CSR and certificates",
        "later  Initialise the cluster",
        "This cannot be undone: a cluster can only be initialised once.",
    ):
        assert text in ended.out
    assert ended.out.endswith("Nothing was changed because --dry-run was given.\n")


def test_setup_pauses_for_registrations_and_accepts_signed_files_with_any_name(site):
    ended = site.run("--wait", 0)
    assert ended.code == TOO_FEW
    for text in (
        "wait   Register quorum keys",
        "Signed files from user1 are missing",
        "Run the same command again to continue.",
    ):
        assert text in ended.out
    assert not site.registrations.exists()
    text: list[str] = []

    def sign_tokens(_seconds: float) -> None:
        for token in sorted(site.registrations.glob("registration-*.json")):
            (digest,) = digests(parse(token.read_bytes()))
            text.append(" ".join(to_pgp_words(digest)[:8]))
            name = USERS[len(list(site.registrations.glob("*.pem")))]
            back = site.registrations / f"from-{name}.json"
            back.write_bytes(signed(token.read_bytes(), name))
            (site.registrations / f"{name}.pem").write_bytes(public_pem(name))
            token.unlink()

    site.pauses = sign_tokens
    site.write_plan(without="rehearse = true\n")
    ended = site.run()
    assert ended.code == DONE, ended.out + ended.err
    assert "Waiting for user2 (crypto-user) until" in ended.err
    prompts = [line for line in ended.err.splitlines() if "Compare before signing" in line]
    assert prompts == [f"  Compare before signing: {phrase}" for phrase in text]
    assert len(text) == len(USERS)
    assert site.event_names().count("initialisation_begun") == 1


def test_setup_collects_admin_approvals_to_raise_the_user_quorum_value(tmp_path):
    site = InProcessSite(
        tmp_path, admins=("admin", "officer1", "officer2"), quorum="admins = 2\n"
    )
    site.give_keys(*site.everybody)
    site.write_plan(without="rehearse = true\n")
    ended = site.run()
    assert ended.code == DONE, ended.out + ended.err
    with Cluster.open(site.state) as cluster:
        values = dict(cluster.status().quorum_values)
    assert (values["user"], values["quorum"]) == (2, 2)
    out, period = tmp_path / "export", ("--from", "2020-01-01", "--to", "2999-01-01")
    Console(site.folder / "home").run("report", *period, "--out", out)
    verified = Console(tmp_path / "auditor").run("report", "--verify", out, "--json")
    assert (verified.code, verified.json["problems"]) == (DONE, [])
    assert verified.json["receipts"] > 0
    site.edit_plan(("admins = 2\n", DECLINED))
    assert "User management requires no approvals" not in site.run_bare("--dry-run").out


def test_setup_shows_the_words_and_token_start_that_approvers_see(tmp_path):
    site, seen = InProcessSite(tmp_path), []
    site.give_keys(*site.everybody)
    site.write_plan(without="rehearse = true\n")
    assert site.run().code == DONE

    def inspect_and_stop(*_seconds):
        (sheet,) = site.registrations.glob("*.sheet.json")
        token = sheet.with_name(sheet.name.replace(".sheet", ""))
        shown = Console(tmp_path / "approver").run("inspect", token, "--json").json
        seen.extend((shown["comparison_words"], json.loads(token.read_bytes())["token"][:24]))
        raise RefusedError(say("Stopped"), say("The test has seen enough."), say("Go on."))

    site.signers.clear()
    site.write_plan()
    site.pauses = inspect_and_stop
    ended = site.run()
    words, start = seen
    assert f"Compare before signing: {words}" in ended.err
    assert f'"token" instead: {start}' in ended.err


def test_manual_setup_shows_the_aws_command_and_resumes_once_given_the_certificate(site):
    certificates_folder = write_certificates(site.folder / "papers", site.certificates(), NAME)
    by_hand = f'plane = "by-hand"\nid = "{NAME}"\npapers = "papers"\nregion = "eu-central-1"\n'
    site.edit_plan(
        ('plane = "embedded"\n', by_hand), ("embedded:bare.cluster", "local:tool=/nowhere/cli")
    )
    site.plan.write_text(site.plan.read_text() + "[host]\nskip = true\n")
    for _ in range(2):
        ended = site.run()
        assert ended.code == TOO_FEW, ended.out + ended.err
        assert "wait   Initialise the cluster" in ended.out
        assert "aws cloudhsmv2 initialize-cluster" in ended.err
        assert " --region eu-central-1" in ended.err
    signed_ = site.places.clusters_folder / NAME / f"{NAME}_CustomerHsmCertificate.crt"
    shutil.copyfile(signed_, certificates_folder / f"{NAME}_ClusterCertificate.crt")
    after = site.run()
    assert after.code == TOO_FEW, after.out + after.err
    assert "wait   Connect cloudhsm-cli" in after.out
    assert site.event_names().count("initialisation_begun") == 1


def test_setup_stops_before_initialisation_if_a_root_fingerprint_is_wrong_or_missing(site):
    text = site.plan.read_text()
    first, second = (line for line in text.splitlines() if line.startswith("fingerprint"))
    site.plan.write_text(text.replace(first, second))
    ended = site.run()
    assert (ended.code, "The fingerprint does not match" in ended.err) == (REFUSED, True)
    named = ("[[roots", "root =", "fingerprint")
    site.plan.write_text(
        "\n".join(line for line in text.splitlines() if not line.startswith(named))
    )
    ended = site.run()
    assert ended.code == REFUSED, ended.out
    assert "initialisation_begun" not in site.event_names()


def test_step_with_unknown_outcome_is_checked_and_not_repeated(site):
    site.faults[Activate] = fail_after(unknown_outcome())
    ended = site.run("--wait", 0)
    assert ended.code == UNKNOWN
    assert "FAILED Activate the cluster" in ended.out
    again = site.run("--wait", 0)
    assert (again.code, "ok     Activate the cluster" in again.out) == (TOO_FEW, True)
    assert [type(request) for request in site.asked].count(Activate) == 1


def site_with_faults(folder, *faults):
    """Return a ``Site`` that uses the real driver and whose cluster has these faults."""
    site = Site(folder)
    site.write_plan()
    with Cluster.open(site.state) as cluster:
        for fault in faults:
            cluster.set_fault(fault)
    return site


def test_unrecognised_error_after_a_change_exits_with_outcome_unknown(tmp_path):
    site = site_with_faults(tmp_path, Fault(FaultKind.ERROR_AFTER, command="cluster activate"))
    ended = site.run("--wait", 0)
    assert (ended.code, "Internal error on one HSM" in ended.err) == (UNKNOWN, True)
    assert site.event_names()[-1].endswith("unknown")
    with Cluster.open(site.state) as cluster:
        assert cluster.status().is_activated


@pytest.mark.parametrize("more", [(), (FaultKind.ERRORS_AT_START,)], ids=["json", "text"])
@pytest.mark.parametrize(
    ("kind", "cause"),
    [
        (FaultKind.NO_SECURITY_GROUP, "not in the cluster's security group"),
        (FaultKind.MTLS_ENFORCED, "enforces mTLS"),
    ],
)
def test_host_step_names_the_security_group_and_explains_failures(tmp_path, kind, cause, more):
    site = site_with_faults(tmp_path, *map(Fault, (kind, *more)))
    ended = site.run("--wait", 0)
    with Cluster.open(site.state) as cluster:
        assert f"cloudhsm-{cluster.status().cluster_id}-sg" in ended.err
    assert ended.code != DONE
    assert cause in " ".join(ended.out.split())


def test_setup_needs_valid_passwords_from_the_secrets_fd_or_from_prompts(site):
    assert site.run_bare().code == USAGE
    for end in (ends := os.pipe()):
        os.close(end)
    assert site.run_bare("--secrets-fd", ends[0]).code == USAGE
    ended = site.run("--wait", 0, user3="a colon: here")
    assert ended.code == LOCKED
    assert (
        "Password for user3: A new password must have 8 to 32 characters and must not contain"
        " a colon." in ended.err
    )
    with Cluster.open(site.state) as cluster:
        assert not cluster.status().is_activated
    asked: list[str] = []

    def typed(question: str) -> str:
        asked.append(question)
        return PASSWORD

    assert site.run_bare("--wait", 0, typed=typed).code == TOO_FEW
    assert asked[:2] == ["New password for admin: ", "New password for admin, again: "]


# --- Pending and abandoned tokens ---


def names(site: Site) -> list[str]:
    return sorted(path.name for path in site.registrations.iterdir())


def test_token_file_is_named_after_user_and_removed_when_wait_ends(site):
    site.registrations.mkdir()
    (site.registrations / "token-0ab1a804.json").write_bytes(b"somebody else's")
    seen: list[str] = []
    site.pauses = lambda _seconds: seen.extend(names(site))
    ended = site.run("--wait", 1)
    assert ended.code == TOO_FEW
    assert {name.rpartition("-")[0] for name in seen} == {"registration-user1", "token"}
    assert names(site) == ["token-0ab1a804.json"]
    assert "Removed; its token is no longer valid" in ended.err
    assert site.event_names()[-2:] == ["registration_cancelled", "dead_file_removed"]

    def interrupted(_seconds: float) -> None:
        for token in site.registrations.glob("registration-*"):
            token.write_bytes(b"signed, perhaps")  # a file that was overwritten is kept
        raise KeyboardInterrupt

    site.pauses = interrupted
    with pytest.raises(KeyboardInterrupt):
        site.run()
    assert len(names(site)) == 2
    assert site.event_names().count("registration_cancelled") == 2


def test_certificate_in_place_of_a_public_key_is_named_once(site):
    def reply(_seconds: float) -> None:
        (token,) = site.registrations.glob("registration-*")
        if not (site.registrations / "card.crt").exists():
            (site.registrations / "user1.json").write_bytes(signed(token.read_bytes(), "user1"))
            (site.registrations / "card.crt").write_bytes(certificate_of(public_pem("user1")))

    site.pauses = reply
    ended = site.run("--wait", 1)
    assert ended.code == TOO_FEW
    assert ended.err.count("card.crt is a certificate, not a public key. To extract") == 1


def test_no_token_is_requested_if_the_signing_key_cannot_be_unlocked(tmp_path):
    site = InProcessSite(tmp_path)
    site.give_keys(*USERS)
    site.keys["user3"] = "mistyped"
    site.write_plan()
    ended = site.run()
    assert (ended.code, "mistyped" in ended.err) == (LOCKED, True)
    site.keys.clear()
    site.write_plan()
    store = site.store(site.places.keys_folder)
    store.change_passphrase("user3", Secret(PASSPHRASE), Secret(OTHER_PASSPHRASE))
    assert site.run().code == LOCKED
    store.change_passphrase("user3", Secret(OTHER_PASSPHRASE), Secret(PASSPHRASE))
    assert "registration_asked" not in site.event_names()
    assert not site.registrations.exists()

    site.faults[RegisterQuorumKey] = fail_before(refusal("InvalidQuorumSignature"))
    ended = site.run()
    assert ended.code == CLUSTER, ended.err
    assert names(site) == []  # no token, signed file or public key
    assert ended.err.count("Removed; its token is no longer valid") == 3
    site.faults[RegisterQuorumKey] = fail_before(unknown_outcome())
    removed = site.event_names().count("dead_file_removed")
    assert site.run().code == UNKNOWN  # files are kept if the outcome is unknown
    assert (len(names(site)), site.event_names().count("dead_file_removed")) == (3, removed)


def test_pending_token_is_removed_on_sigterm(site):
    site.pauses = lambda _seconds: os.kill(os.getpid(), signal.SIGTERM)
    with site.stops.installed(), pytest.raises(StoppedError):
        site.run()
    assert names(site) == []
    assert site.stops.code(ExitCode.INTERRUPTED) == ExitCode.TERMINATED


# --- Plans that depend on AWS or a company CA ---


class FakeControlPlane:
    """A fake control plane with one cluster, whose HSM appears after two polls."""

    def __init__(self, certificates: dict[CertificateRole, bytes]) -> None:
        self.certificates = certificates
        self.states = [*[AwsClusterState.CREATING] * 2, AwsClusterState.UNINITIALIZED]
        self.sent: list[bytes] = []

    def clusters(self) -> tuple[ClusterDescription, ...]:
        return (self.describe(NAME),)

    def describe(self, cluster_id: str) -> ClusterDescription:
        state = self.states.pop(0) if len(self.states) > 1 else self.states[0]
        description = ClusterDescription(cluster_id, state, hsm_type="hsm2m.medium")
        if state in (AwsClusterState.CREATING, AwsClusterState.INITIALIZING):
            return description
        hsm = HsmDescription("hsm-abc", "ACTIVE", "eu-central-1a", "10.0.0.7")
        return replace(description, hsms=(hsm,), certificates=self.certificates)

    def initialise(self, _cluster_id: str, signed: bytes, _anchor: bytes) -> None:
        self.sent.append(signed)
        hsm = self.certificates[CertificateRole.HSM]
        self.certificates = {CertificateRole.HSM: hsm, CertificateRole.CLUSTER: signed}
        self.states = [AwsClusterState.INITIALIZING, AwsClusterState.INITIALIZED]


@pytest.fixture
def aws_site(tmp_path):
    site = Site(tmp_path)
    cluster_certificates = site.certificates()
    (tmp_path / "aws.crt").write_bytes(cluster_certificates.aws_root)
    (tmp_path / "maker.crt").write_bytes(cluster_certificates.manufacturer_root)
    site.plane = FakeControlPlane(
        {part: pem for part in CertificateRole if (pem := cluster_certificates.part(part))}
    )
    site.aws = lambda _choice: site.plane
    site.pauses = lambda _seconds: None
    site.write_plan(more="[host]\nskip = true\n")
    site.edit_plan(
        ('plane = "embedded"\n', f'plane = "aws"\nregion = "eu-central-1"\nid = "{NAME}"\n'),
        ("embedded:bare.cluster", "local:tool=/nowhere/cloudhsm-cli"),
        ('root = "aws"\n', 'root = "aws"\nfile = "aws.crt"\n'),
        ('root = "manufacturer"\n', 'root = "manufacturer"\nfile = "maker.crt"\n'),
    )
    return site


def test_setup_waits_for_aws_and_stops_at_manual_host_step(aws_site):
    ended = aws_site.run()
    assert ended.code == TOO_FEW, ended.out + ended.err
    assert "Waiting: CREATE_IN_PROGRESS" in ended.err
    assert "wait   Connect cloudhsm-cli" in ended.out
    assert aws_site.run().code == TOO_FEW
    assert len(aws_site.plane.sent) == 1
    (certificate,) = aws_site.places.authorities_folder.glob("*.crt")  # exactly one CA
    other = aws_site.places.clusters_folder / NAME / "customerCA.crt"
    assert other.read_bytes() == certificate.read_bytes()
    aws_site.edit_plan(("skip = true", 'address = "10.0.0.7"'))
    ended = aws_site.run()
    assert ended.code == CLUSTER, ended.out + ended.err
    assert "FAILED Connect cloudhsm-cli" in ended.out


def test_warning_is_accepted_only_if_plan_gives_reason(aws_site):
    aws_site.clock = lambda: now() + timedelta(days=80 * 365)
    ended = aws_site.run()
    assert (ended.code, "A warning has not been accepted" in ended.err) == (REFUSED, True)
    assert aws_site.plane.sent == []
    reason = '[[accept]]\ncheck = "C8"\nreason = "long after, in a test"\n'
    aws_site.plan.write_text(aws_site.plan.read_text() + reason)
    accepted = aws_site.run()
    assert accepted.code == TOO_FEW, accepted.out + accepted.err
    assert "Reason: long after, in a test" in accepted.out
    assert len(aws_site.plane.sent) == 1


def test_setup_resumes_after_company_ca_signs_csr(site):
    site.give_keys(*USERS)
    site.write_plan()
    cas = of_length(3, kind="P-384", begins=now() - DAY, ends=now() + 9000 * DAY)
    site.edit_plan((OWN_CA, COMPANY_CA))
    first = site.run()
    assert first.code == TOO_FEW, first.out + first.err
    assert "Have your CA sign the CSR" in first.out
    assert "_ClusterCsr.csr" in first.out
    issuing, policy, root = certificates(cas)
    (site.folder / "company.pem").write_bytes(issuing + policy)
    ended = site.run()
    assert ended.code == REFUSED
    assert "C30: The chain has no root" in ended.err
    assert site.ownership().signed is None

    # the order a certificate store exports
    (site.folder / "company.pem").write_bytes(root + policy + issuing)
    assert site.run().code == TOO_FEW
    signed = signed_by(cas[0], csr=site.ownership().csr, now=now())
    (site.folder / "signed.crt").write_bytes(signed)
    last = site.run()
    assert last.code == DONE, last.out + last.err
    assert "execution_done" in site.event_names()
    assert site.ownership().anchor == issuing + policy + root


# --- New clusters and further HSMs ---


@pytest.fixture
def empty_site(tmp_path):
    """Return a ``Site`` whose cluster has no HSM."""
    Cluster.create(tmp_path / "bare.cluster", hsms=0, foundry=fast_certificates)
    site = InProcessSite(tmp_path)
    site.write_plan(has_roots=False, more="[host]\nskip = true\n")
    site.pauses = lambda _seconds: None
    return site


def test_plan_without_id_creates_one_cluster_and_gets_its_id(empty_site):
    site, plane = empty_site, move_to_aws(empty_site)
    original = site.plan.read_text()
    assert "each charged by the hour: 2" in site.run_bare("--dry-run").out
    ended = site.run()
    assert (ended.code, "STOP   Verify the HSM" in ended.out) == (REFUSED, True), ended.err
    assert "Adding an HSM in zone-a. Charges start now." in ended.err
    assert (
        site.plan.read_text().replace(f'id = "{NAME}"\n', "")
        == original
        != site.plan.read_text()
    )
    site.plan.write_text(original)
    ended = site.run()
    assert (ended.code, f"in these subnets: {NAME}" in ended.out) == (TOO_FEW, True)
    assert (len(plane.created), plane.zones) == (1, ["zone-a"])


def test_second_hsm_is_added_in_the_same_run_once_aws_reports_active(empty_site):
    site, plane = empty_site, move_to_aws(empty_site, f'id = "{NAME}"\nhsms = 2\n')
    plane.create_hsm(NAME, "zone-a")
    plane.delay = 0
    for root, pem in plane.roots(NAME).items():
        table = f'[[roots]]\nroot = "{root.value}"\nfingerprint = "{fingerprint(pem).hex()}"\n'
        site.plan.write_text(site.plan.read_text() + table)
    site.run()
    host_of(Embedded(site.state)).place(site.ownership().anchor)
    describe, lag = plane.describe, iter(range(10))

    def lagging(cluster_id):
        plane.is_lagging = next(lag, None) is not None
        return describe(cluster_id)

    plane.describe = lagging
    ended = site.run("--wait", 0)
    assert ended.err.index("Waiting: cluster state ACTIVE") < ended.err.index("Adding an HSM")
    assert ("done   Users and roles" in ended.out, plane.zones) == (True, ["zone-a", "zone-b"])
    assert "configure-cli -a 192.0.2.11 192.0.2.12" in ended.err


def test_plan_pays_for_hsms_only_if_it_states_their_number(empty_site):
    site, plane = empty_site, move_to_aws(empty_site, f'id = "{NAME}"\n')
    assert (site.run().code, plane.zones) == (TOO_FEW, [])
    plane.create_hsm(NAME, "zone-a")
    plane.delay = 0
    warning = "WARNING: The cluster will have only one HSM."
    assert warning in site.run_bare("--dry-run").out
    for root, pem in plane.roots(NAME).items():
        table = f'[[roots]]\nroot = "{root.value}"\nfingerprint = "{fingerprint(pem).hex()}"\n'
        site.plan.write_text(site.plan.read_text() + table)
    assert "wait   Connect cloudhsm-cli" in site.run().out
    host_of(Embedded(site.state)).place(site.ownership().anchor)
    ended = site.run("--wait", 0)
    assert ("done   Users and roles" in ended.out, warning in ended.err) == (True, True)
    assert plane.zones == ["zone-a"]
    site.edit_plan(("region =", "hsms = 2\nregion ="))
    assert warning not in site.run_bare("--dry-run").out
    assert "Waiting: further HSM" in site.run("--wait", 0).err
    assert (plane.zones, plane.delay) == (["zone-a", "zone-b"], 0)


def test_missing_embedded_cluster_is_created_only_if_the_plan_states_its_hsms(site):
    site.write_plan(has_roots=False)
    site.state.unlink()
    assert "Embedded cluster not found" in site.run().err
    site.edit_plan(("connect =", "hsms = 2\nconnect ="))
    assert "wait   Register quorum keys" in site.run("--wait", 0).out


def test_json_result_contains_the_error_after_a_failure(site):
    site.faults[Activate] = fail_after(unknown_outcome())
    report = site.run("--json").json
    assert (report["exit_code"], report["error"]["title"]) == (
        UNKNOWN,
        str(unknown_outcome().title),
    )
    assert set(report["error"]) == {"title", "detail", "hint"}
    assert "error" not in site.run("--json", "--wait", 0).json


def test_json_result_contains_the_error_of_a_stopped_step(site):
    site.write_plan(has_roots=False)
    report = site.run("--json").json
    assert (report["exit_code"], "C4" in report["error"]["detail"]) == (REFUSED, True)


def test_prompts_ask_one_person_at_a_time_and_repeat_a_wrong_password(site):
    site.give_keys(*USERS)
    site.write_plan()
    site.faults[CreateUser] = fail_before(refusal("InvalidQuorumSignature"))
    assert site.run().code == CLUSTER
    site.faults.clear()
    asked: list[tuple[str, int]] = []

    def typed(question: str) -> str:
        if "assphrase" in question:
            return PASSPHRASE
        asked.append((question, site.event_names().count("registration_done")))
        return PASSWORD if len(asked) > 1 else "a wrong password"

    ended = site.run_bare(typed=typed)
    assert ended.code == DONE, ended.out + ended.err
    assert [item for item in asked if "again" not in item[0]] == [
        *[("Password for admin: ", 0)] * 2,
        ("New password for user2: ", 0),
        ("New password for user3: ", 1),
        ("New password for user1: ", 2),
    ]
    assert "done   Register quorum keys" in ended.out


def move_to_new_aws_cluster(site, folder):
    """Plan another cluster at AWS, while cloudhsm-cli still reaches the site's cluster."""
    (folder / "etc").mkdir(parents=True)
    Cluster.create(folder / "new.cluster", hsms=0, foundry=fast_certificates)
    site.write_plan(has_roots=False, more="[host]\nskip = true\n")
    move_to_aws(site, f'id = "{NAME}"\nhsms = 1\n')
    site.edit_plan(("/nowhere", f"{folder}/bin"))
    plane = SlowPlane(folder / "new.cluster")
    plane.create_hsm(NAME, "zone-a")
    plane.delay, site.aws = 0, lambda _choice: plane
    for root, pem in plane.roots(NAME).items():
        table = f'[[roots]]\nroot = "{root.value}"\nfingerprint = "{fingerprint(pem).hex()}"\n'
        site.plan.write_text(site.plan.read_text() + table)
    return plane


def test_no_user_is_created_if_the_host_still_reaches_an_earlier_cluster(site, tmp_path):
    site.faults[CreateUser] = fail_before(refusal("InvalidQuorumSignature"))
    assert site.run().code == CLUSTER
    site.faults.clear()
    site.asked.clear()
    site.places = AppFolders.under(tmp_path / "second")
    move_to_new_aws_cluster(site, tmp_path / "host")
    site.run("--wait", 0)
    shutil.copy(site.places.clusters_folder / NAME / "customerCA.crt", tmp_path / "host/etc")
    assert "wait   Connect cloudhsm-cli" in site.run("--wait", 0).out
    assert CreateUser not in map(type, site.asked)
    assert "wait up to 15 minutes" in site.run_bare("--dry-run").out


def test_accepted_initialisation_is_not_repeated_while_aws_lags(site, tmp_path):
    plane, sent = move_to_new_aws_cluster(site, tmp_path / "host"), []

    def initialise(*request):
        assert not sent
        sent.append(request)

    plane.initialise = initialise
    pauses = []
    site.pauses, site.clock = pauses.append, lambda: now() + timedelta(seconds=sum(pauses))
    ended = site.run()
    assert "Waiting: " in ended.err
    assert "still reports UNINITIALIZED" in ended.err


SECOND_CA = 'name = "second"\ncommon_name = "Second CA"\n'
SECOND_COMPANY_CA = 'certificate = "second.pem"\nsigned = "second.crt"\n'


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (OWN_CA, SECOND_CA),
        (OWN_CA, COMPANY_CA),
        (COMPANY_CA, SECOND_COMPANY_CA),
        (COMPANY_CA, OWN_CA),
    ],
    ids=["local-local", "local-external", "external-external", "external-local"],
)
def test_cluster_is_not_initialised_with_a_ca_that_the_plan_no_longer_names(
    aws_site, first, second
):
    site, folder = aws_site, aws_site.folder
    site.signers.add("second")  # provides its passphrase
    for chain, certificate in (("company.pem", "signed.crt"), ("second.pem", "second.crt")):
        cas = of_length(1, kind="P-384", begins=now() - DAY, ends=now() + 9000 * DAY)
        (folder / chain).write_bytes(b"".join(certificates(cas)))
        pem = signed_by(cas[0], csr=site.ownership().csr, now=now())
        (folder / certificate).write_bytes(pem)

    def deny(*_request):
        del site.plane.initialise
        raise refusal("AccessDenied")

    site.plane.initialise = deny
    site.edit_plan((OWN_CA, first))
    assert "FAILED Initialise the cluster" in site.run().out
    site.edit_plan((first, second))
    ended = site.run()
    assert (ended.code, site.plane.sent) == (REFUSED, [])
    assert "which is not the plan's CA" in ended.err

    working = site.places.clusters_folder / NAME
    outdated = working / f"{NAME}_CustomerHsmCertificate.crt"
    earlier = outdated.read_bytes()
    for path in (working / "customerCA.crt", outdated):
        assert str(path) in ended.err
        path.unlink()
    assert "done   Initialise the cluster" in site.run().out
    assert site.plane.sent == [outdated.read_bytes()] != [earlier]


def test_finished_plan_accepts_rejection_blocks_and_reports_another_key_type(tmp_path):
    site = InProcessSite(tmp_path)
    site.give_keys(*USERS)
    site.write_plan(without="rehearse = true\n", more="[rules]\nrejection_blocks = false\n")
    assert "WARNING" not in site.run().out
    site.edit_plan(("rejection_blocks = false", "rejection_blocks = true"))
    ended = site.run()
    assert (ended.code, "WARNING" in ended.out) == (DONE, False)
    site.edit_plan(("use = 2\n", 'use = 2\nkind = "ec-secp256k1"\n'))
    ended = site.run()
    assert ended.code == REFUSED
    assert "rsa-2048 / ec-secp256k1" in ended.out
    site.places.journal_file.unlink()  # the key is now found, not generated
    site.edit_plan(("ec-secp256k1", "rsa-2048"))
    assert site.run().code == DONE
    site.edit_plan(("rsa-2048", "rsa-4096"))
    assert "rsa-2048 / rsa-4096" in site.run().out


def test_finished_plan_warns_if_the_cluster_has_too_few_hsms(tmp_path):
    site = InProcessSite(tmp_path)
    site.give_keys(*USERS)
    site.write_plan(has_roots=False, without="rehearse = true\n")
    site.state.unlink()
    site.edit_plan(("connect =", "hsms = 2\nconnect ="))
    assert site.run().code == DONE
    assert "WARNING" not in site.run().out
    plane = EmbeddedPlane(site.state, now)
    (described,) = plane.clusters()
    plane.delete_hsm(described.cluster_id, described.hsms[0].hsm_id)
    assert "WARNING: The cluster has only 1 of the plan's 2 HSMs. Key" in site.run().out


def test_plan_confirms_its_roots_again_if_the_journal_is_lost(site):
    assert site.run("--wait", 0).code == TOO_FEW
    site.places.journal_file.unlink()
    assert "wait   Register quorum keys" in site.run("--wait", 0).out


def test_no_test_token_is_requested_if_the_approvers_keys_are_unknown(tmp_path):
    site = InProcessSite(tmp_path)
    site.give_keys(*USERS)
    site.write_plan(without="rehearse = true\n")
    assert site.run().code == DONE
    keys, site.places = site.places.keys_folder, AppFolders.under(tmp_path / "second")
    shutil.copytree(keys, site.places.keys_folder)
    site.write_plan()
    assert "too few of the approvers' keys" in site.run("--wait", 0).err


def test_cautions_about_the_admin_quorum_and_the_key_are_printed(tmp_path):
    site = InProcessSite(tmp_path, ("admin", "ann"), "admins = 2\n")
    site.give_keys(*site.everybody)
    site.write_plan(without="rehearse = true\n")
    site.edit_plan(("use = 2", "use = 3"))
    ended = site.run()
    assert ended.code == DONE, ended.err
    assert "Caution: User management" in ended.err
    assert "can never return to 1" not in ended.err  # It is true of every plan.
    assert "Caution: Key release-key" in ended.err
