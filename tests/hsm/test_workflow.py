# SPDX-License-Identifier: Apache-2.0
"""The complete workflow in a terminal, with approvers who use only openssl.

This module does not import Approver GUI. A person with a terminal, a text editor and openssl
could follow the same steps on the embedded cluster or a real one.
"""

import json
import shutil
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

import pexpect
import pytest

ROOT = Path(__file__).parents[2]
PROMPT = "aws-cloudhsm > "
PASSWORD = "correct horse 4"
TWICE = (("Enter password:", PASSWORD), ("Confirm password:", PASSWORD))
CRYPTO_USERS = ("user1", "user2", "user3")
USED = "Invalid username-signature pair for quorum authorization"

pytestmark = pytest.mark.skipif(not shutil.which("openssl"), reason="openssl is not installed")


class CliSession:
    """An interactive session with the embedded cluster's command line."""

    def __init__(self, state, folder) -> None:
        module = ["-m", "approver_gui.hsm.embedded", "--state", str(state), "interactive"]
        environment = {"PYTHONPATH": str(ROOT), "PATH": "/usr/bin:/bin", "TERM": "xterm"}
        self.child = pexpect.spawn(
            sys.executable,
            module,
            cwd=folder,
            env=environment,
            timeout=120,
            encoding="utf-8",
            use_poll=True,
        )
        self.child.delaybeforesend = None
        self.child.expect_exact(PROMPT)
        self.greeting = self.child.before

    def type(self, line, *answers, code=0):
        """Type a command, answer its prompts and return the response data."""
        self.child.sendline(line)
        for question, answer in answers:
            self.child.expect_exact(question)
            self.child.sendline(answer)
        self.child.expect_exact(PROMPT)
        output = self.child.before
        assert PASSWORD not in output
        answer = json.loads(output[output.index("{") :])
        assert answer["error_code"] == code, answer
        return answer["data"]

    def refuses(self, line):
        """Type a command that must be refused, and return the error message."""
        return self.type(line, code=1)

    def log_in(self, username, role="crypto-user") -> None:
        line = f"login --username {username} --role {role}"
        who = self.type(line, ("password:", PASSWORD))
        assert who == {"username": username, "role": role}


@contextmanager
def cli_session(state, folder):
    tool = CliSession(state, folder)
    try:
        yield tool
        tool.child.sendline("quit")
        tool.child.expect_exact(pexpect.EOF)
        tool.child.close()
        assert tool.child.exitstatus == 0
    finally:
        tool.child.close(force=True)


class Approver:
    """An approver who has only a private key, openssl and a text editor."""

    def __init__(self, name, folder) -> None:
        self.name = name
        self._digest, self._key = folder / "digest.bin", folder / f"{name}.key"
        self.public = folder / f"{name}.pub"
        openssl("genrsa", "-out", self._key, "2048")
        openssl("rsa", "-in", self._key, "-pubout", "-out", self.public)

    def sign(self, digest: str) -> str:
        """Return the signature of a digest; both are in Base64, as in a token file."""
        self._digest.write_bytes(openssl("base64", "-d", "-A", given=digest.encode()))
        how = ("-sign", "-inkey", self._key, "-in", self._digest, "-pkeyopt", "digest:sha256")
        return openssl("base64", "-A", given=openssl("pkeyutl", *how)).decode()

    def register(self, path: Path) -> None:
        """Sign every entry of a registration token."""
        token = json.loads(path.read_text())
        for entry in token["tokens"]:
            entry["signed"] = self.sign(entry["unsigned"])
        path.write_text(json.dumps(token))

    def approve(self, path: Path) -> None:
        """Add a signature to a token."""
        token = json.loads(path.read_text())
        signature = self.sign(token["token"])
        entry = {"username": self.name, "role": "crypto-user", "signature": signature}
        token["signatures"].append(entry)
        path.write_text(json.dumps(token))


def openssl(*arguments: object, given: bytes = b"") -> bytes:
    argv = ["openssl", *map(str, arguments)]
    return subprocess.run(argv, input=given, check=True, capture_output=True).stdout


def run_program(home: Path, *arguments: object) -> int:
    """Run Approver GUI in a subprocess and return its exit code."""
    argv = [sys.executable, "-m", "approver_gui", "--home", home / "home", *arguments]
    return subprocess.run([str(word) for word in argv], cwd=ROOT, check=False).returncode


@pytest.fixture
def state(tmp_path):
    """Initialise a cluster with the commands in AWS's guide; return its state file."""
    state, certificate_folder = tmp_path / "cluster", tmp_path / "papers"
    assert run_program(tmp_path, "cluster", "new", "--state", state) == 0
    certificates = ("cluster", "certificates", "--state", state, "--out", certificate_folder)
    assert run_program(tmp_path, *certificates) == 0
    (csr,) = certificate_folder.glob("*_ClusterCsr.csr")
    key, issuer, signed = (tmp_path / name for name in ("ca.key", "ca.crt", "signed.crt"))
    subject = ("-subj", "/C=DE/O=Owner/CN=Owner of the cluster")
    openssl("genrsa", "-out", key, "2048")
    openssl("req", "-new", "-x509", "-days", "3652", *subject, "-key", key, "-out", issuer)
    by_us = ("-CA", issuer, "-CAkey", key, "-CAcreateserial")
    openssl("x509", "-req", "-days", "3652", "-in", csr, *by_us, "-out", signed)
    openssl("verify", "-CAfile", issuer, signed)
    files = ("--signed", signed, "--anchor", issuer)
    assert run_program(tmp_path, "cluster", "initialise", "--state", state, *files) == 0
    shutil.copyfile(issuer, f"{state}.customerCA.crt")
    return state


@pytest.mark.long
def test_quorum_signing_works_with_approvers_using_only_openssl(state, tmp_path):
    folder = tmp_path / "a folder"
    folder.mkdir()
    people = {name: Approver(name, folder) for name in CRYPTO_USERS}
    payload, token, log = (folder / name for name in ("release.bin", "token.json", "audit.log"))
    payload.write_bytes(b"what is released")
    private = "attr.label=release attr.class=private-key"
    sign = (
        f"crypto sign rsa-pkcs --key-filter {private}"
        f" --hash-function sha256 --data-path '{payload}'"
    )
    with cli_session(state, folder) as tool:
        assert "a rehearsal, not an HSM" in tool.greeting
        assert tool.type("cluster activate", *TWICE) == "Cluster activation successful"
        tool.log_in("admin", "admin")
        for name in CRYPTO_USERS:
            tool.type(f"user create --username {name} --role crypto-user", *TWICE)
        tool.type("logout")
        for person in people.values():
            register(tool, person, folder / f"registration {person.name}.json")
        users = tool.type("user list")["users"]
        assert [user["username"] for user in users if user["quorum"]] == list(CRYPTO_USERS)

        tool.log_in("user1")
        tool.type(
            "key generate-asymmetric-pair rsa --public-exponent 65537 --modulus-size-bits 2048"
            " --public-label release --private-label release --public-attributes verify=true"
            " --private-attributes sign=true extractable=false --share-crypto-users user2 user3"
            " --manage-private-key-quorum-value 2 --use-private-key-quorum-value 2"
        )
        assert tool.refuses(sign) == "Quorum Failed"
        tool.type(
            f"quorum token-sign generate --service key-usage --token '{token}'"
            f" --filter {private}"
        )
        assert tool.refuses(f"{sign} --approval '{token}'") == "No token signatures provided"
        people["user2"].approve(token)
        assert tool.refuses(f"{sign} --approval '{token}'") == (
            "Too few quorum approvals: currently 1 approvals, but 2 approvals required"
        )
        people["user3"].approve(token)
        signature = tool.type(f"{sign} --approval '{token}'")["signature"]
        verify(signature, tool, folder, payload)
        assert tool.refuses(f"{sign} --approval '{token}'") == USED
        tool.type("logout")
        tool.type(f"audit-log --path '{log}'")
    assert "Opcode : CN_GENERATE_KEY_PAIR (0x19)" in log.read_text()
    assert signature not in log.read_text()


def register(tool, person, path):
    tool.log_in(person.name)
    tool.type(f"quorum token-sign generate --service registration --token '{path}'")
    person.register(path)
    tool.type(
        f"user change-quorum token-sign register --public-key '{person.public}'"
        f" --signed-token '{path}'"
    )
    tool.type("logout")


def verify(signature, tool, folder, payload):
    public, raw = folder / "release.pub", folder / "release.sig"
    tool.type(
        f"key generate-file --encoding pem --path '{public}'"
        " --filter attr.label=release attr.class=public-key"
    )
    raw.write_bytes(openssl("base64", "-d", "-A", given=signature.encode()))
    output = openssl("dgst", "-sha256", "-verify", public, "-signature", raw, payload)
    assert output == b"Verified OK\n"
