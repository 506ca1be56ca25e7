# SPDX-License-Identifier: Apache-2.0
"""Tests for ``cluster verify`` and the key verification in ``cluster sign-csr``."""

import shutil
from dataclasses import replace

import pytest

from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    ISSUER_FILE_NAME,
    ROOT_FILE_NAMES,
    ClusterCertificates,
    fingerprint,
)
from approver_gui.features.setup.cluster.issuing import inspect_csr
from approver_gui.journal import examine
from approver_gui.text import grouped_hex, to_pgp_words
from tests.cli.codes import DONE, FILE, REFUSED
from tests.cli.console import everything_below
from tests.features.setup.cluster.authority_harness import AuthorityHarness
from tests.features.setup.cluster.certificate_builders import (
    HSM1,
    NOW,
    hsm_certificates,
    hsm_name,
    key,
    pem,
    request,
    write_certificates,
)
from tests.keys.stand_ins import PASSPHRASE, secret


def roots_in(folder):
    """Return the options that pass both roots as trusted."""
    return (
        *("--aws-root", folder / ROOT_FILE_NAMES[RootOwner.AWS]),
        *("--manufacturer-root", folder / ROOT_FILE_NAMES[RootOwner.MANUFACTURER]),
    )


@pytest.fixture
def verify(console):
    console.clock.now = NOW
    return lambda *argv: console.run("cluster", "verify", *argv)


@pytest.fixture
def folder(tmp_path):
    return write_certificates(tmp_path / "papers", hsm_certificates())


def verdicts(ended):
    return {check["id"]: check["verdict"] for check in ended.json["checks"]}


def test_verify_passes_genuine_certificates_with_given_roots(verify, folder):
    before = everything_below(folder)
    ended = verify(folder, *roots_in(folder), "--json")
    report = ended.json
    assert (ended.code, report["verdict"], verdicts(ended)["C1"]) == (DONE, "good", "good")
    assert report["judged_at"] == "2026-06-01T12:00:00Z"
    assert report["roots"]["aws"] == fingerprint(hsm_certificates().aws_root).hex()
    shown = verify(folder, *roots_in(folder))
    assert (shown.code, shown.err) == (DONE, "")
    assert shown.out.endswith("Verdict: good\n")
    assert "CHECKS as of 2026-06-01T12:00:00Z" in shown.out
    digits = "".join(shown.out.split())
    assert all(fingerprint(hsm_certificates().root(root)).hex() in digits for root in RootOwner)
    assert max(map(len, shown.out.splitlines())) <= 80 + len(str(folder))
    assert everything_below(folder) == before


def test_at_option_checks_validity_at_given_time(verify, folder):
    for at, code, verdict in (("2037-01-01", DONE, "doubt"), ("2020-01-01", REFUSED, "stop")):
        ended = verify(folder, *roots_in(folder), "--at", at, "--json")
        assert (ended.code, ended.json["verdict"]) == (code, verdict)
        assert ended.json["judged_at"].startswith(at)


def test_verify_reports_a_stop_verdict_if_a_root_certificate_is_unknown_or_missing(
    verify, folder
):
    ended = verify(folder, "--json")  # no roots are given
    stops = [check["id"] for check in ended.json["checks"] if check["verdict"] == "stop"]
    assert (ended.code, stops) == (REFUSED, ["C4", "C4"])
    roots_in(folder)[1].unlink()
    ended = verify(folder)
    assert ended.code == REFUSED
    assert all(
        text in ended.out for text in ("AWS             missing", "root certificate is missing")
    )
    assert verify(folder, "--json").json["roots"]["aws"] is None


def test_unreadable_file_is_reported_in_text_and_json(verify, folder, tmp_path):
    path, nowhere = folder / f"cluster-abc_{FILE_NAMES[CertificateRole.HSM]}", tmp_path / "none"
    for name, argv in (
        ("none", (nowhere,)),
        ("none", (folder, "--aws-root", nowhere)),
        (path.name, (folder,)),
    ):
        if name == path.name:
            path.write_bytes(b"\x30\x82")
        shown, json_result = verify(*argv), verify(*argv, "--json")
        assert (shown.code, shown.out, json_result.code) == (FILE, "", FILE)
        assert name in shown.err
        assert name in json_result.json["error"]["detail"]


def test_verify_also_checks_issuing_and_cluster_certificates(verify, tmp_path, folder):
    approver = AuthorityHarness(tmp_path)
    (folder / ISSUER_FILE_NAME).write_bytes(approver.create_ca().certificate)
    signed = approver.authorities.sign_csr("ours", secret(), hsm_certificates().csr)
    (folder / f"cluster-abc_{FILE_NAMES[CertificateRole.CLUSTER]}").write_bytes(signed)
    request_in(folder).unlink()  # AWS returns no CSR after initialisation
    ended = verify(folder, *roots_in(folder), "--json")
    assert (ended.code, verdicts(ended)["C21"], verdicts(ended)["C23"]) == (
        DONE,
        "good",
        "good",
    )
    (folder / ISSUER_FILE_NAME).unlink()
    assert "C21" not in verdicts(verify(folder, *roots_in(folder), "--json"))
    (folder / "CustomerCA.CRT.txt").write_bytes(approver.create_ca("other").certificate)
    ended = verify(folder, *roots_in(folder), "--json")
    assert (ended.code, verdicts(ended)["C23"]) == (REFUSED, "stop")


ASKED = "Passphrase for CA ours: "
KEY = inspect_csr(hsm_certificates().csr).key_fingerprint
WORDS = to_pgp_words(KEY)
SPOKEN = " ".join(WORDS[:12])
SWAPPED = pem(
    request(subject=hsm_name(partition=1), key=key("stranger")), "CERTIFICATE REQUEST"
)
"""A forged CSR with the HSM's subject name and a different key."""
OTHER = inspect_csr(SWAPPED).key_fingerprint.hex()


@pytest.fixture
def ca_console(console):
    console.clock.now = NOW
    make = ("cluster", "authority", "make", "ours", "--bits", "2048", "--passphrase-only")
    assert console.run(*make, typed=[PASSPHRASE, PASSPHRASE]).code == DONE
    console.asked.clear()
    return console


@pytest.fixture
def lone_csr(tmp_path):
    return request_in(
        write_certificates(tmp_path / "alone", ClusterCertificates(csr=hsm_certificates().csr))
    )


def request_in(folder):
    return folder / f"cluster-abc_{FILE_NAMES[CertificateRole.CSR]}"


def sign(console, csr, *argv, typed=(PASSPHRASE,)):
    return console.run("cluster", "sign-csr", csr, "--authority", "ours", *argv, typed=typed)


def proofs(console):
    """Return how the key of each signed CSR was verified."""
    entries = examine(console.places.journal_file).entries
    return [entry.facts["key_proven_by"] for entry in entries if entry.event == "csr_signed"]


def test_sign_csr_verifies_the_csr_key_using_certificates_from_its_own_or_a_given_folder(
    ca_console, folder, tmp_path
):
    csr = shutil.copy(request_in(folder), tmp_path / "to be signed")
    assert sign(ca_console, csr, "--papers", folder, *roots_in(folder)).code == DONE
    ca_console.asked.clear()
    # If a folder has several clusters, the CSR's own certificates are used.
    write_certificates(
        folder,
        replace(hsm_certificates(HSM1), aws_root=None, manufacturer_root=None),
        "cluster-b",
    )
    ended = sign(ca_console, request_in(folder), *roots_in(folder))
    assert ended.code == DONE, ended.err
    assert ca_console.asked == [ASKED]
    assert "C15 good   The cluster CSR contains the same key as the HSM's" in ended.err
    assert proofs(ca_console) == ["papers"] * 2


def test_sign_csr_refuses_swapped_csr_or_unknown_roots(ca_console, folder):
    unknown = sign(ca_console, request_in(folder), typed=())
    assert unknown.code == REFUSED
    assert "is unknown to Approver GUI" in " ".join(unknown.err.split())
    assert "--manufacturer-root PEM" in unknown.err
    ca_console.asked.clear()
    request_in(folder).write_bytes(SWAPPED)
    for compared in ((), ("--key-words", OTHER)):
        ended = sign(ca_console, request_in(folder), *roots_in(folder), *compared)
        assert (ended.code, ended.out, ca_console.asked) == (REFUSED, "", [])
        assert "R1  good" in ended.err  # the CSR itself is well formed
        assert "C15: The cluster CSR contains a different key" in ended.err
    assert proofs(ca_console) == []


def test_sign_csr_refuses_incomplete_certificates_even_if_cluster_certificate_exists(
    ca_console, tmp_path
):
    for gone in ("hsm", "aws_root"):
        less = replace(hsm_certificates(), cluster=hsm_certificates().hsm, **{gone: None})
        folder = write_certificates(tmp_path / gone, less)
        named = () if gone == "aws_root" else roots_in(folder)
        ended = sign(ca_console, request_in(folder), *named, typed=())
        assert (ended.code, "is missing" in ended.err, proofs(ca_console)) == (
            REFUSED,
            True,
            [],
        )


def test_damaged_certificate_is_file_error_only_if_given_explicitly(ca_console, folder):
    (folder / f"cluster-abc_{FILE_NAMES[CertificateRole.HSM]}").write_bytes(b"noise")
    implicit = sign(ca_console, request_in(folder), typed=())
    named = sign(ca_console, request_in(folder), "--papers", folder, typed=())
    assert (implicit.code, named.code) == (REFUSED, FILE)
    assert "in the CSR's folder: cluster-abc_HsmCertificate.crt" in implicit.err


def test_csr_without_certificates_is_signed_if_the_comparison_words_of_its_key_match(
    ca_console, lone_csr
):
    ended = sign(ca_console, lone_csr, typed=(SPOKEN, PASSPHRASE))
    assert ended.code == DONE, ended.err
    assert ca_console.asked == ["Comparison words of the CSR's key: ", ASKED]
    for given in (
        *(SPOKEN.upper(), " \u00b7 ".join(WORDS)),
        *(KEY.hex(":"), grouped_hex(KEY), KEY.hex()[:24]),
    ):
        assert sign(ca_console, lone_csr, "--key-words", given).code == DONE, given
    assert proofs(ca_console) == ["compared"] * 6


def test_wrong_or_incomplete_comparison_words_are_refused_before_the_passphrase_prompt(
    ca_console, lone_csr
):
    for typed, expected in {
        "": "At least 12 words",
        "yes": "first difference is at word 1",
        " ".join(WORDS[:11]): "At least 12 words",
        " ".join((*WORDS[:11], "yes")): "first difference is at word 12",
        " ".join((*WORDS, "aardvark")): "first difference is at word 33",
        KEY.hex()[:23]: "24 hex digits",
        KEY.hex() + "00": "first difference is at digit 65",
        OTHER: "has a different key",
    }.items():
        for more, answers in (((), (typed,)), (("--key-words", typed), ())):
            ended = sign(ca_console, lone_csr, *more, typed=answers)
            assert (ended.code, expected in ended.err) == (REFUSED, True), typed
    assert {*ca_console.asked} == {"Comparison words of the CSR's key: "}
    assert proofs(ca_console) == []


def test_non_interactive_sign_csr_suggests_options_without_showing_the_fingerprint(
    ca_console, lone_csr, tmp_path
):
    ended = sign(ca_console, lone_csr, "--out", tmp_path / "signed.crt", typed=())
    assert (ended.code, (tmp_path / "signed.crt").exists()) == (REFUSED, False)
    assert all(option in ended.err for option in ("--papers DIR", '--key-words "WORDS"'))
    shown = "".join(ended.err.split()).lower()
    assert not any(prefix in shown for prefix in (KEY.hex()[:8], "".join(WORDS[:2]).lower()))


def test_verify_shows_comparison_words_that_sign_csr_accepts(ca_console, folder, lone_csr):
    verify = ("cluster", "verify", folder)
    shown = ca_console.run(*verify, *roots_in(folder)).out
    assert ca_console.run(*verify, *roots_in(folder), "--json").json["request_key"] == KEY.hex()
    assert ca_console.run(*verify, "--json").json["request_key"] is None
    words = shown.partition("CSR PUBLIC KEY")[2].partition("in words")[2].split()[:12]
    assert sign(ca_console, lone_csr, "--key-words", " ".join(words)).code == DONE


def test_previously_verified_csr_is_signed_again_without_verifying_its_key_again(
    ca_console, folder, lone_csr
):
    assert sign(ca_console, request_in(folder), *roots_in(folder)).code == DONE
    ca_console.asked.clear()
    again = sign(ca_console, lone_csr)
    assert (again.code, ca_console.asked) == (DONE, [ASKED]), again.err
    assert "The CSR's key was already verified on this computer on 20" in again.err
    assert proofs(ca_console) == ["papers", "papers"]
    lone_csr.write_bytes(SWAPPED)
    assert sign(ca_console, lone_csr, typed=()).code == REFUSED


def test_csr_of_a_local_embedded_cluster_is_signed_without_key_verification(
    ca_console, tmp_path
):
    state, folder = ("--state", tmp_path / "bare.cluster"), tmp_path / "papers"
    ca_console.run("cluster", "new", *state)
    ca_console.run("cluster", "certificates", *state, "--out", folder)
    (csr,) = folder.glob("*.csr")
    signed, anchor = tmp_path / "signed.crt", tmp_path / "customerCA.crt"
    ended = sign(ca_console, csr, "--out", signed, "--issuer-out", anchor)
    assert (ended.code, proofs(ca_console)) == (DONE, ["rehearsal"]), ended.err
    other = write_certificates(tmp_path / "other", hsm_certificates())
    assert sign(ca_console, request_in(other), typed=()).code == REFUSED
    own = ("cluster", "initialise", *state, "--signed", signed, "--anchor", anchor)
    assert ca_console.run(*own).code == DONE
