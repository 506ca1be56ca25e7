# SPDX-License-Identifier: Apache-2.0
"""Follows the guide "Run a root CA" command by command on an embedded cluster.

The commands and orders are read from the guide. Two approvers, each with their own home folder,
accept every request and approve every token with ``sign``.
"""

import shutil
import subprocess
from functools import partial
from pathlib import Path

import pytest
from cryptography import x509

from approver_gui.keys.algorithms import KeyKind
from tests.cli.codes import REFUSED
from tests.journeys.guide_reader import GERMAN_GUIDE, GUIDE, SECTIONS, GuideReader, guide_steps
from tests.keys.stand_ins import openssl

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")
needs_openssl = pytest.mark.skipif(shutil.which("openssl") is None, reason="needs openssl")

RECIPES = "Recipes for other tools"


def create_csr(name: str) -> None:
    openssl(
        *("req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"),
        *("-subj", f"/O=Example/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.csr"),
    )


def issue_leaf() -> None:
    """Issue ``leaf.pem`` and an empty ``issuing.crl`` with OpenSSL as the intermediate CA."""
    create_csr("leaf")
    Path("index.txt").touch()
    Path("openssl.cnf").write_text(
        "[ca]\ndefault_ca = issuing\n"
        "[issuing]\ndatabase = index.txt\ndefault_md = sha256\ncrl_extensions = crl\n"
        "[crl]\nauthorityKeyIdentifier = keyid\n"
        "[leaf]\nauthorityKeyIdentifier = keyid\nkeyUsage = critical, digitalSignature\n"
    )
    openssl(
        *("x509", "-req", "-in", "leaf.csr", "-CA", "record/issuing.pem"),
        *("-CAkey", "issuing.key", "-extfile", "openssl.cnf", "-extensions", "leaf"),
        *("-out", "leaf.pem"),
    )
    openssl(
        *("ca", "-gencrl", "-config", "openssl.cnf", "-cert", "record/issuing.pem"),
        *("-keyfile", "issuing.key", "-crldays", "7", "-out", "issuing.crl"),
    )


def verify_leaf(*options: str) -> tuple[int, str]:
    chain = ("-CAfile", "record/root.pem", "-untrusted", "record/issuing.pem")
    command = ["openssl", "verify", "-x509_strict", *chain, *options, "leaf.pem"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def signed_part(name: str) -> bytes:
    data = Path("record", name).read_bytes()
    if name.endswith(".crl"):
        return x509.load_pem_x509_crl(data).tbs_certlist_bytes
    return x509.load_pem_x509_certificate(data).tbs_certificate_bytes


@pytest.fixture(autouse=True)
def _working_folder(tmp_path, monkeypatch):
    (folder := tmp_path / "root CA").mkdir()
    monkeypatch.chdir(folder)
    Path("release.txt").write_bytes(b"Release 1.0\n")


START = ("Export the public key", "Create the root with commands")
ISSUE = ("Issue a certificate with commands", "Publish a CRL with commands")
REVOKE = ("Revoke with commands", "The record")
FINISH, CMS = "Create the result from a receipt", "Sign a file with CMS"


def test_every_guide_section_with_commands_is_listed_in_this_test_module():
    assert list(SECTIONS) == [*START, *ISSUE, *REVOKE, FINISH, CMS, RECIPES]


def test_german_guide_has_the_same_steps_as_the_english_guide():
    assert list(guide_steps(GERMAN_GUIDE)) == list(guide_steps(GUIDE))


@pytest.mark.long
@needs_openssl
def test_openssl_accepts_the_chain_until_the_intermediate_is_revoked(tmp_path):
    reader = GuideReader(tmp_path, root=KeyKind.P384)
    create_csr("issuing")
    reader.follow(*START, *ISSUE)
    issue_leaf()
    with_crls = ("-crl_check_all", "-CRLfile", "issuing.crl", "-CRLfile", "root.crl")
    assert verify_leaf() == verify_leaf(*with_crls) == (0, "leaf.pem: OK\n")

    reader.follow(*REVOKE)
    code, output = verify_leaf(*with_crls)
    assert code != 0
    assert "error 23 at 1 depth lookup: certificate revoked" in output
    listed = reader.run("issued", "record", "--issuer", "record/root.pem", "--json").json
    revoked = [row["subject"] for row in listed["certificates"] if row["revoked"]]
    assert (listed["list_number"], revoked) == (2, ["CN=issuing,O=Example"])

    assert reader.approved == {
        "root.der": signed_part("root.pem"),
        "issuing.der": signed_part("issuing.pem"),
        "crl-1.der": signed_part("root-1.crl"),
        "crl-2.der": signed_part("root-2.crl"),
    }
    receipt = ("receipt", "verify", "record/issuing.pem.receipt.json", "--need", "2")
    verify = partial(reader.run, *receipt, "--roster", "roster.json", "--json", "--payload")
    assert verify("record/issuing.pem").json["verdict"] == "good"
    assert verify("record/root.pem").code == REFUSED

    reader.follow(FINISH, CMS)
    assert reader.output == "Release 1.0\n"
    assert Path("root-copy.pem").read_bytes() == Path("record/root.pem").read_bytes()


@pytest.mark.long
@needs_openssl
def test_openssl_verifies_a_cms_signature_from_an_rsa_key(tmp_path):
    reader = GuideReader(tmp_path, root=KeyKind.RSA_2048)
    reader.follow(*START, CMS)
    assert reader.output == "Release 1.0\n"
    Path("release.txt").write_bytes(b"Release 1.1\n")
    with pytest.raises(AssertionError, match="content verify error"):
        reader.type(SECTIONS[CMS][-1][1])
