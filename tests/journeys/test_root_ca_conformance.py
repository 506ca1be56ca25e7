# SPDX-License-Identifier: Apache-2.0
"""Checks every kind of result, for every type of key, with pkilint and a current OpenSSL.

``dev.py test --pki`` installs both tools. The cluster is in memory, and each signature needs
two approvals.
"""

import os
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest
from tooling.pki_check import TOOLS_VARIABLE

from approver_gui.errors import RefusedError
from approver_gui.hsm.requests import GenerateToken
from approver_gui.keys.algorithms import KeyKind
from tests.cli.codes import DONE
from tests.cli.console import Console
from tests.cli.execute_harness import ExecuteHarness

pytestmark = pytest.mark.linux_only("the tools are installed only on Linux")
TOOLS = os.environ.get(TOOLS_VARIABLE, "")
needs_tools = pytest.mark.skipif(
    not TOOLS, reason="needs pkilint and a current OpenSSL; run dev.py test --pki"
)

LINKS = """
crl_url = "http://pki.example.com/ca.crl"
issuer_url = "http://pki.example.com/ca.crt"
ocsp_url = "http://ocsp.example.com"
"""
SUBJECT = 'public_key = "{key}.pub"\nsubject = "CN={key},O=Example,C=GB"\n'
ROOT = SUBJECT + 'kind = "root"\ndays = 10_000'  # ends after 2049, so it needs GeneralizedTime
CSR = SUBJECT + 'kind = "request"'
ISSUED = 'kind = "certificate"\nissuer = "{issuer}.pem"\nfor = "{holder}"\ndays = 90' + LINKS
CRL = 'kind = "crl"\nissuer = "{issuer}.pem"\nrecord = "."\ndays = 30\n'
CA_PROFILE = """
ca = true
path_length = 0
permitted_dns = ["example.com"]
policies = ["2.23.140.1.2.1"]
"""
LEAF_PROFILE = 'dns_names = ["www.example.com"]\npurposes = ["server_auth", "email_protection"]'
REVOKE = 'revoke = [{certificate = "issuing.pem", reason = "keyCompromise"}]'
# pkilint's commands take a second to start, so they share one process.
LINT = """
import sys
from pkilint.bin import lint_crl, lint_pkix_cert
for name in sys.argv[1:]:
    command, options = lint_pkix_cert, []
    if name.endswith(".crl"):
        command, options = lint_crl, ["-t", "CRL", "-p", "PKIX"]
    print(f"{name}:", command.main(["lint", *options, "-s", "WARNING", name]))
"""


class Authority:
    """Prepares orders in one folder and signs them with the keys of an in-memory cluster."""

    def __init__(self, folder: Path, **key_kinds: KeyKind) -> None:
        self.terminal, self.console = ExecuteHarness(folder), Console(folder / "home")
        self.console.clock.now = datetime.now(UTC)  # OpenSSL uses the real time
        self.record = folder / "record"
        self.record.mkdir()
        for label, kind in key_kinds.items():
            self.terminal.desk.make_key(label, kind)
            (self.record / f"{label}.pub").write_bytes(self.terminal.public(label))

    def create(self, name: str, order: str, key: str, *, has_certificate: bool = True) -> None:
        path, draft = self.record / f"{name}.toml", f"{name}.der"
        path.write_text(order, "utf-8")
        ended = self.console.run("prepare", path, "--out", self.record / draft)
        assert ended.code == DONE, ended.err
        self.sign(name, draft, key, "pem", has_certificate=has_certificate)

    def sign(
        self, name: str, payload: str, key: str, form: str, *, has_certificate: bool
    ) -> None:
        self.terminal.next_token()
        chain = ("--certificate", self.record / f"{key}.pem") if has_certificate else ()
        ended = self.terminal.run(
            *("--sign", self.record / payload, "--key", key, "--form", form, *chain),
            *("--out", self.record / name),
            meanwhile=[self.terminal.add_approvals("user2", "user3")],
        )
        assert ended.code == DONE, ended.err

    def run(self, tool: str, *arguments: str) -> tuple[int, str]:
        done = subprocess.run(
            [Path(TOOLS, tool), *arguments],
            cwd=self.record,
            env={**os.environ, "OPENSSL_CONF": os.devnull},
            capture_output=True,
            text=True,
            check=False,
        )
        return done.returncode, (done.stdout + done.stderr).strip()

    def openssl(self, arguments: str) -> tuple[int, str]:
        return self.run("openssl/bin/openssl", *arguments.split())

    def lint(self, *names: str) -> list[str]:
        """Return pkilint's warnings and errors for each file, followed by their number."""
        code, output = self.run("pkilint/bin/python", "-Ic", LINT, *names)
        assert code == 0, output
        return list(filter(None, output.splitlines()))


@needs_tools
@pytest.mark.parametrize(
    "kind", [kind for kind in KeyKind if kind is not KeyKind.K256], ids=lambda kind: kind.value
)
def test_openssl_verifies_and_pkilint_accepts_every_result(tmp_path, kind):
    ca = Authority(tmp_path, root=kind, issuing=kind, other=KeyKind.P256, leaf=kind)
    for key in ("root", "other"):
        ca.create(f"{key}.pem", ROOT.format(key=key), key, has_certificate=False)
    for key in ("issuing", "leaf"):
        ca.create(f"{key}.csr", CSR.format(key=key), key, has_certificate=False)
    order = ISSUED.format(issuer="root", holder="issuing.csr") + CA_PROFILE
    ca.create("issuing.pem", order, "root")
    order = ISSUED.format(issuer="issuing", holder="leaf.csr") + LEAF_PROFILE
    ca.create("leaf.pem", order, "issuing")
    order = ISSUED.format(issuer="root", holder="other.pem") + "ca = true"
    ca.create("cross.pem", order, "root")
    ca.create("first.crl", CRL.format(issuer="root") + "first = true", "root")
    ca.create("second.crl", CRL.format(issuer="root") + REVOKE, "root")
    (ca.record / "release.txt").write_bytes(b"Release 1.0\n")
    ca.sign("release.p7s", "release.txt", "leaf", "cms", has_certificate=True)

    verify = "verify -x509_strict -check_ss_sig -CAfile root.pem -untrusted issuing.pem"
    certificates = ("root.pem", "issuing.pem", "leaf.pem", "cross.pem")
    for name in certificates:
        assert ca.openssl(f"{verify} {name}") == (0, f"{name}: OK")
    code, output = ca.openssl("req -verify -noout -in issuing.csr")
    assert (code, "verify OK" in output) == (0, True), output
    assert ca.openssl(f"{verify} -crl_check -CRLfile first.crl issuing.pem")[0] == 0
    assert ca.openssl("crl -noout -CAfile root.pem -in second.crl") == (0, "verify OK")
    code, output = ca.openssl(f"{verify} -crl_check -CRLfile second.crl issuing.pem")
    assert (code != 0, "certificate revoked" in output) == (True, True), output
    trusted = b"".join((ca.record / name).read_bytes() for name in certificates[:2])
    (ca.record / "cas.txt").write_bytes(trusted)
    code, output = ca.openssl(
        "cms -verify -binary -inform DER -in release.p7s -content release.txt -CAfile cas.txt"
    )
    assert (code, "Verification successful" in output) == (0, True), output

    names = (*certificates, "first.crl", "second.crl")
    assert ca.lint(*names) == [f"{name}: 0" for name in names]


def test_secp256k1_key_is_refused_before_any_token(tmp_path):
    ca = Authority(tmp_path, coin=KeyKind.K256, other=KeyKind.P256)
    with pytest.raises(AssertionError, match="secp256k1 keys are for Bitcoin and Ethereum"):
        ca.create("coin.pem", ROOT.format(key="coin"), "coin", has_certificate=False)
    with pytest.raises(RefusedError, match="rejects signatures made with a secp256k1 key"):
        ca.create("other.csr", CSR.format(key="other"), "coin", has_certificate=False)
    assert ca.terminal.desk.asked_for(GenerateToken) == 0


@needs_tools
def test_pkilint_reports_a_root_without_key_usage(tmp_path):
    ca = Authority(tmp_path)
    root = "req -x509 -newkey ed25519 -noenc -subj /CN=root -keyout root.key -out root.pem"
    assert ca.openssl(f"{root} -addext basicConstraints=critical,CA:TRUE")[0] == 0
    assert "pkix.ca_certificate_no_ku_extension" in "".join(ca.lint("root.pem"))
