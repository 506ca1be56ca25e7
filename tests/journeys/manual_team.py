# SPDX-License-Identifier: Apache-2.0
"""A team that follows AWS's guide: the embedded console, OpenSSL and a text editor."""

import base64
import json
import subprocess
import sys
from pathlib import Path

import pexpect

from approver_gui.flows.cluster.cluster_connection import Embedded, tool
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from tests.cli.console import ROOT
from tests.hsm.embedded.owned import owned_cluster

PASSWORD = "by-hand-password"
APPROVERS = ("ann", "ben")
_PROMPT = "aws-cloudhsm > "


class ManualTeam:
    """A cluster whose key needs ``quorum`` of the ``approvers``. Its owner is cus.

    The files that people exchange are in ``folder``, and their private keys in ``private``.
    """

    def __init__(
        self, folder: Path, approvers: tuple[str, ...] = APPROVERS, quorum: int = 2
    ) -> None:
        self._approvers = approvers
        self._quorum = quorum
        self.cluster, self.folder = folder / "team.cluster", folder / "exchange"
        self.private = folder / "private"
        self.folder.mkdir()
        self.private.mkdir()
        self.payload = self.private / "release.txt"
        self.payload.write_text("Version 1.0\n")
        owned_cluster(self.cluster)
        line = ["-m", "approver_gui.hsm.embedded", "--state", str(self.cluster), "interactive"]
        self._console = pexpect.spawn(
            sys.executable, line, cwd=ROOT, encoding="utf-8", timeout=300, use_poll=True
        )
        self._console.delaybeforesend = None
        self._console.expect_exact(_PROMPT)
        self._set_up()

    def _set_up(self) -> None:
        self.run("cluster activate")
        self.run("login --username admin --role admin")
        for name in ("cus", *self._approvers):
            self.run(f"user create --username {name} --role crypto-user")
        for name in self._approvers:
            self._register(name)
        self._log_in("cus")
        self.run(
            "key generate-asymmetric-pair rsa --public-exponent 65537 --modulus-size-bits 2048"
            " --public-label release-public --private-label release"
            " --public-attributes verify=true --private-attributes sign=true"
            f" --share-crypto-users {' '.join(self._approvers)}"
            " --manage-private-key-quorum-value 2"
            f" --use-private-key-quorum-value {self._quorum}"
        )
        self.run(
            f"key generate-file --encoding pem --path {self.private}/release.pem"
            " --filter attr.label=release-public"
        )

    def _log_in(self, name: str) -> None:
        self.run("logout")
        self.run(f"login --username {name} --role crypto-user")

    def _register(self, name: str) -> None:
        key, public = self.private / f"{name}.key", self.folder / f"{name}.pub"
        openssl("genrsa", "-out", key, "2048")
        openssl("rsa", "-in", key, "-outform", "PEM", "-pubout", "-out", public)
        self._log_in(name)
        path = self.private / "registration.json"
        self.run(f"quorum token-sign generate --service registration --token {path}")
        token = json.loads(path.read_text())
        for entry in token["tokens"]:
            entry["signed"] = base64.b64encode(self._sign(name, entry["unsigned"])).decode()
        path.write_text(json.dumps(token))
        self.run(
            "user change-quorum token-sign register"
            f" --public-key {public} --signed-token {path}"
        )

    def run(self, command: str) -> object:
        """Type a command at the console, and return the data of its successful response."""
        self._console.sendline(command)
        while self._console.expect_exact([_PROMPT, "password:"]):
            self._console.sendline(PASSWORD)
        output = self._console.before
        response = json.loads(output[output.index("{") : output.rindex("}") + 1])
        assert response["error_code"] == 0, response
        return response["data"]

    def close(self) -> None:
        self._console.close(force=True)

    # --- One signature ---

    def request_token(self) -> Path:
        path = self.folder / "token.json"
        self.run(
            f"quorum token-sign generate --service key-usage --token {path}"
            " --filter attr.label=release"
        )
        return path

    def _sign(self, name: str, digest: str) -> bytes:
        key = self.private / f"{name}.key"
        options = ("-inkey", key, "-pkeyopt", "digest:sha256")
        return openssl("pkeyutl", "-sign", *options, data=base64.b64decode(digest))

    def sign_with_openssl(self, name: str, token: Path, *, as_base64: bool = False) -> Path:
        """Sign a token as the guide describes, and return the signature's file."""
        signature = self._sign(name, json.loads(token.read_text())["token"])
        path = token.with_name(f"{name}.sig.{'b64' if as_base64 else 'bin'}")
        path.write_bytes(openssl("base64", data=signature) if as_base64 else signature)
        return path

    def execute(self, approval: Path) -> bytes:
        """Sign the payload with an approved token, and return the signature."""
        data = self.run(
            "crypto sign rsa-pkcs --key-filter attr.label=release --hash-function sha256"
            f" --data-path {self.payload} --approval {approval}"
        )
        return base64.b64decode(data["signature"])

    def verify(self, signature: bytes) -> bytes:
        """Verify the payload's signature with OpenSSL, and return what it prints."""
        (path := self.private / "release.sig").write_bytes(signature)
        public = self.private / "release.pem"
        return openssl("dgst", "-sha256", "-verify", public, "-signature", path, self.payload)


def openssl(*arguments: object, data: bytes = b"") -> bytes:
    line = ["openssl", *map(str, arguments)]
    return subprocess.run(line, input=data, capture_output=True, check=True).stdout


def start_cli(connection: Embedded) -> CloudhsmCli:
    return CloudhsmCli(tool(connection))
