# SPDX-License-Identifier: Apache-2.0
"""Tests for the ``cluster`` commands that manage an embedded cluster."""

import os
import shlex

import pytest

from approver_gui.cli.exit_codes import ExitCode
from approver_gui.features.evidence.audit_log import read_log
from approver_gui.features.setup.cluster.certificates import read_folder
from approver_gui.features.setup.cluster.chains import check_certificates
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.ownership import issuer_place
from approver_gui.hsm.embedded.state import Fault, FaultKind, Session
from approver_gui.hsm.requests import Activate, CreateUser, GenerateKeyPair, LogIn, LogOut
from approver_gui.hsm.types import Curve, Role
from approver_gui.signing.checks import Verdict, worst_verdict
from approver_gui.signing.key_file import Secret
from approver_gui.text import utc
from tests.cli.codes import CLUSTER, DONE, FILE, REFUSED, USAGE
from tests.cli.console import child, start
from tests.features.setup.cluster.certificate_builders import trust_in
from tests.hsm.embedded.owned import issuer, owned_cluster, signed
from tests.hsm.log_text import examine_audit_log as examine

pytestmark = pytest.mark.long

PASSWORD = "the password of admin"


@pytest.fixture
def state(console, tmp_path):
    path = tmp_path / "rehearsal.cluster"
    owned_cluster(path, clock=console.clock)
    return path


@pytest.fixture
def bare(console, tmp_path):
    path = tmp_path / "bare.cluster"
    assert console.run("cluster", "new", "--state", path).code == DONE
    return path


@pytest.fixture
def busy(state):
    """Return a cluster file with an admin, a locked user and a quorum-protected key."""
    password = Secret(PASSWORD)
    quorum = {"share_with": ("user2",), "manage_quorum": 2, "use_quorum": 2}
    with Cluster.open(state) as cluster:
        session = Session()
        for request in (
            Activate(password),
            LogIn("admin", Role.ADMIN, password),
            *(CreateUser(name, Role.CRYPTO_USER, password) for name in ("user1", "user2")),
            LogOut(),
            LogIn("user1", Role.CRYPTO_USER, password),
            GenerateKeyPair("pub\u202e", "prv", curve=Curve.P256, **quorum),
            LogOut(),
            *[LogIn("user2", Role.CRYPTO_USER, Secret("a wrong password"))] * 5,
        ):
            session, _ = cluster.ask(session, request)
    return state


def test_new_cluster_prints_notice_and_next_commands(console, tmp_path):
    path = tmp_path / "a cluster"
    new = ("cluster", "new", "--state", path, "--hsms", "3")
    result = console.run(*new)
    assert (result.code, result.err) == (DONE, "")
    assert result.out.startswith(f"{WHAT_IT_IS}\n")
    assert "(not initialised yet). HSMs: 3." in result.out
    quoted = shlex.quote(str(path))
    assert f"approver-gui cluster certificates --state {quoted} --out DIR\n" in result.out
    assert f"approver-gui cluster initialise --state {quoted} " in result.out
    assert path.stat().st_mode & 0o077 == 0
    before = path.read_bytes()
    again = console.run(*new)
    assert (again.code, str(path) in again.err, path.read_bytes()) == (FILE, True, before)


def test_new_cluster_validates_and_stores_hsm_type_and_mode(console, tmp_path):
    path, new = tmp_path / "c", ("cluster", "new", "--state", tmp_path / "c")
    assert console.run(*new, "--mode", "NON_FIPS").code == USAGE  # not supported by hsm1.medium
    assert not path.exists()
    assert console.run(*new, "--type", "hsm2m.medium", "--mode", "NON_FIPS").code == DONE
    shown = console.run("cluster", "status", "--state", path).out
    assert "Simulates       hsm2m.medium, mode NON_FIPS" in shown


def test_status_of_new_cluster_is_uninitialised_and_empty(console, bare):
    shown = console.run("cluster", "status", "--state", bare)
    assert (shown.code, shown.err) == (DONE, "")
    assert shown.out.startswith(f"{WHAT_IT_IS}\n")
    for text in (
        "Cluster         cluster-embedded-",
        f"Created         {utc(console.clock.now)}",
        "Initialised     no (run 'cluster certificates', then",
        "Activated       no",
        "HSMs            2 (2 reachable)",
        "Keys            none",
    ):
        assert text in shown.out
    assert console.run("cluster", "log", "--state", bare).out == ""
    assert console.run("cluster", "log", "--state", bare, "--json").json["events"] == []


def test_status_of_used_cluster_lists_users_and_keys_as_text_and_json(console, busy):
    shown = console.run("cluster", "status", "--state", busy).out
    for text in (
        "Initialised     yes",
        "Activated       yes",
        "user2 (crypto-user), locked",
        "prv, ec private-key, quorum 2 to use and 2 to manage",
        "pub\\u{202e}, ec public-key\n",
    ):
        assert text in shown
    status = console.run("cluster", "status", "--state", busy, "--json").json
    assert (status["format"], status["what"]) == ("approver-gui/cluster/1", WHAT_IT_IS)
    assert status["created_at"] == utc(console.clock.now)
    assert (status["initialised"], status["activated"]) == (True, True)
    assert [hsm["present"] for hsm in status["hsms"]] == [True, True]
    locked = {user["username"]: user["locked"] for user in status["users"]}
    assert (locked["admin"], locked["user2"]) == (False, True)
    private = next(key for key in status["keys"] if key["class"] == "private-key")
    assert (private["label"], private["shared_with"]) == ("prv", ["user2"])
    assert (private["use_quorum"], private["manage_quorum"]) == (2, 2)
    assert private["destroyable"] is True
    assert status["quorum_values"] == {"user": 1, "quorum": 1}
    assert (status["tokens"], status["faults"]) == ([], [])


def export_certificates(console, bare, folder):
    done = console.run("cluster", "certificates", "--state", bare, "--out", folder)
    assert (done.code, done.err) == (DONE, "")
    return done.out


def initialise(console, bare, folder, *more, **named):
    """Sign the CSR and initialise the cluster. Return the result and both paths."""
    with Cluster.open(bare) as cluster:
        ownership = cluster.read_ownership()
    assert ownership
    files = folder / "signed 'by us'.crt", folder / "our ca.crt"
    files[0].write_bytes(signed(ownership.csr, **named))
    files[1].write_bytes(issuer())
    what = ("--signed", files[0], "--anchor", files[1], *more)
    return console.run("cluster", "initialise", "--state", bare, *what), files


def test_certificates_of_a_new_cluster_with_an_intermediate_ca_pass_verification(
    console, tmp_path
):
    state, folder = tmp_path / "cluster", tmp_path / "certificates"
    assert console.run("cluster", "new", "--state", state, "--intermediate").code == DONE
    export_certificates(console, state, folder)
    files = read_folder(folder)
    assert (files.aws_hardware or b"").count(b"BEGIN CERTIFICATE") == 2
    assert (
        worst_verdict(check_certificates(files, trust_in(files), console.clock.now))
        is Verdict.GOOD
    )


def test_certificates_are_written_with_aws_names_and_verify(console, bare, tmp_path):
    folder = tmp_path / "its papers"
    shown = export_certificates(console, bare, folder)
    with Cluster.open(bare) as cluster:
        start = cluster.status().cluster_id
    names = {path.name for path in folder.iterdir()}
    assert names == {
        f"{start}_ClusterCsr.csr",
        f"{start}_HsmCertificate.crt",
        f"{start}_AwsHardwareCertificate.crt",
        f"{start}_ManufacturerHardwareCertificate.crt",
        "AWS_CloudHSM_Root-G1.crt",
        "liquid_security_certificate.crt",
    }
    assert shown.startswith(f"{WHAT_IT_IS}\n")
    assert all(f"  {name}\n" in shown for name in names)
    certificates = read_folder(folder)
    assert (
        worst_verdict(
            check_certificates(certificates, trust_in(certificates), console.clock.now)
        )
        is Verdict.GOOD
    )
    lines = shown[shown.index("  approver-gui cluster verify") :].replace("\\\n", "")
    assert shlex.split(lines)[:8] == [  # the command can be pasted into a shell
        *("approver-gui", "cluster", "verify", str(folder)),
        *("--aws-root", str(folder / "AWS_CloudHSM_Root-G1.crt")),
        *("--manufacturer-root", str(folder / "liquid_security_certificate.crt")),
    ]
    for taken in (folder, folder / "AWS_CloudHSM_Root-G1.crt"):
        again = console.run("cluster", "certificates", "--state", bare, "--out", taken)
        assert again.code == FILE


def test_initialise_explains_where_to_install_issuing_certificate(console, bare, tmp_path):
    done, (_, anchor) = initialise(console, bare, tmp_path)
    assert (done.code, done.err) == (DONE, "")
    assert done.out.startswith(
        f"{WHAT_IT_IS}\nThe cluster is initialised. This cannot be undone"
    )
    assert f"  cp {shlex.quote(str(anchor))} {bare}.customerCA.crt\n" in done.out
    assert not issuer_place(bare).exists()
    assert "cluster activate" in done.out
    assert console.run("cluster", "status", "--state", bare, "--json").json["initialised"]
    after = export_certificates(console, bare, tmp_path / "after")
    assert ("_ClusterCertificate.crt" in after, "sign-csr" in after) == (True, False)


def test_place_option_installs_issuing_certificate_only_if_initialisation_succeeds(
    console, bare, tmp_path
):
    result, _files = initialise(console, bare, tmp_path, "--place", carries="stranger")
    assert (result.code, "does not contain the public key" in result.err) == (REFUSED, True)
    assert not issuer_place(bare).exists()
    done, _files = initialise(console, bare, tmp_path, "--place")
    assert (done.code, done.err) == (DONE, "")
    assert issuer_place(bare).read_bytes() == issuer()
    assert f"{issuer_place(bare)}" in done.out


def faults(state) -> tuple[Fault, ...]:
    with Cluster.open(state) as cluster:
        return cluster.status().faults


def test_fault_is_injected_shown_and_cleared(console, state):
    for options, planned, shown in (
        ("slow", Fault(FaultKind.SLOW, 5.0), "slow 5"),
        (
            "slow --amount 0.5 --command 'crypto sign'",
            Fault(FaultKind.SLOW, 0.5, "crypto sign"),
            "slow 0.5 at 'crypto sign'",
        ),
        ("hang", Fault(FaultKind.HANG), "hang"),
        ("hsm-missing", Fault(FaultKind.HSM_MISSING, 1.0), "hsm-missing 1"),
        ("clock-skew --amount=-90", Fault(FaultKind.CLOCK_SKEW, -90.0), "clock-skew -90"),
    ):
        result = console.run("cluster", "fault", *shlex.split(options), "--state", state)
        assert (result.code, result.err) == (DONE, "")
        status = console.run("cluster", "status", "--state", state).out
        assert all(f"  Fault           {shown}\n" in out for out in (result.out, status))
        assert ("2 (1 reachable)" in status) is (options == "hsm-missing")
        assert faults(state) == (planned,)
        result = console.run("cluster", "fault", "--clear", "--state", state)
        assert ("No faults are injected." in result.out, faults(state)) == (True, ())


def test_fault_command_refuses_options_that_have_no_effect_and_too_many_faults(console, state):
    for options in (
        *("hang --amount 3", "--clear --amount 3", "--clear --command x"),
        *("hsm-missing --command x", "slow --amount=-1", "hsm-missing --amount=-1"),
    ):
        result = console.run("cluster", "fault", *options.split(), "--state", state)
        assert (result.code, faults(state)) == (USAGE, ()), options
    with Cluster.open(state) as cluster:
        for _ in range(100):
            cluster.set_fault(Fault(FaultKind.HANG))
    result = console.run("cluster", "fault", "hang", "--state", state)
    assert (result.code, "Clear the faults first" in result.err) == (REFUSED, True)


def test_each_hsm_has_its_own_log_stream(console, busy, tmp_path):
    shown = console.run("cluster", "log", "--state", busy)
    assert shown.err == f"{WHAT_IT_IS}\n"
    console.run("cluster", "log", "--state", busy, "--out", tmp_path / "log")
    assert (tmp_path / "log").read_text() == shown.out
    log = ("cluster", "log", "--state", busy, "--json")
    assert console.run(*log).json["events"][0]["message"].startswith("Time: ")
    out = tmp_path / "log-2.json"
    result = console.run(*log, "--stream", 2, "--out", out)
    assert (result.code, str(out) in result.out) == (DONE, True)
    assert examine(read_log(out)).findings == ()
    assert console.run(*log, "--out", out).code == FILE
    result = console.run(*log, "--stream", "3")
    assert (result.code, "from 1 to 2" in result.err) == (USAGE, True)


def test_console_refuses_non_cluster_file_and_leaves_it_unchanged(console, token_file):
    before = token_file.read_bytes()
    for path in (token_file, token_file.with_name("none")):
        assert console.run("cluster", "console", "--state", path).code in (FILE, CLUSTER)
    assert token_file.read_bytes() == before
    assert [*token_file.parent.iterdir()] == [token_file]


def test_console_accepts_cloudhsm_cli_commands(state, tmp_path):
    typed = f"cluster activate\n{PASSWORD}\n{PASSWORD}\nuser list\nquit\n".encode()
    ended = child("cluster", "console", "--state", state, data=typed, home=tmp_path)
    assert (ended.code, ended.err) == (DONE, "")
    assert ended.out.startswith(f"{WHAT_IT_IS}\n")
    assert '"data": "Cluster activation successful"' in ended.out
    assert PASSWORD not in ended.out


def test_console_exits_silently_on_broken_pipe(state, tmp_path):
    with start("cluster", "console", "--state", state, home=tmp_path) as process:
        output = b""
        while b"aws-cloudhsm > " not in output:
            output += os.read(process.stdout.fileno(), 4096)
        process.stdout.close()
        process.stdin.write(b"user list\n")
        process.stdin.close()
        assert process.wait() == ExitCode.NOBODY_READS
        assert process.stderr.read() == b""
