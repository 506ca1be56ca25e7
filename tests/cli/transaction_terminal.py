# SPDX-License-Identifier: Apache-2.0
"""Test harness for ``execute --sign-transaction``."""

from pathlib import Path

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils

from approver_gui.coins.secp256k1 import ORDER, public_key_of
from approver_gui.coins.transactions import read_transaction
from approver_gui.keys.algorithms import KeyKind
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.execute_harness import ExecuteHarness
from tests.coins import wallet
from tests.flows.cluster_harness import USERS, _make
from tests.hsm.approvers import approved, approved_sheet


class TransactionTerminal(ExecuteHarness):
    """A terminal whose cluster has a secp256k1 key, with a PSBT of three inputs."""

    def __init__(self, folder, inputs=3, quorum=2) -> None:
        super().__init__(folder)
        _make(self.desk.cluster, "coin-key", KeyKind.K256, quorum)
        self.point = public_key_of(self.public("coin-key"))
        self.file, self.network = folder / "payment.psbt", "bitcoin"
        self.file.write_bytes(wallet.bitcoin_payment(self.point, inputs))
        for name in ("tokens", "out"):
            (folder / name).mkdir()
        self.token, self.out = folder / "tokens/token.json", folder / "out/signed"

    @property
    def options(self):
        return "--sign-transaction", self.file, "--network", self.network, "--key", "coin-key"

    def sign(self, *argv, **more):
        return self.run(*self.options, "--out", self.out, *argv, **more)

    def use_ethereum(self, data):
        self.network = "eip155:1"
        self.file.write_bytes(data)

    def sheets(self):
        folder = self.token if self.token.is_dir() else self.token.parent
        paths = (path for path in folder.rglob("*.sheet.json") if "signed" not in path.name)
        return {path: parse_operation(path.read_bytes()) for path in paths}

    def approve(self, *parts, folder=None):
        """Return an action in which two users approve some parts, or all by default."""

        def put():
            for path, file in self.sheets().items():
                if parts and file.sheet.part not in parts:
                    continue
                token = path.with_name(path.name.replace(".sheet", ""))
                stem = (folder or self.drive) / f"{token.stem}.signed"
                Path(f"{stem}.json").write_bytes(approved(token.read_bytes(), *USERS[1:]))
                Path(f"{stem}.sheet.json").write_bytes(approved_sheet(file, *USERS[1:]))

        return put

    def verified_signatures(self):
        """Verify the partial signatures in the signed PSBT, and return how many there are."""
        data, key = self.out.read_bytes(), self.public("coin-key")
        public = serialization.load_pem_public_key(key)
        assert isinstance(public, ec.EllipticCurvePublicKey)
        digests = read_transaction(self.file.read_bytes(), self.point, "bitcoin").digests
        for digest, rest in zip(digests, data.split(b"\x22\x02" + self.point)[1:], strict=True):
            der = rest[1 : rest[0]]
            public.verify(der, digest, ec.ECDSA(utils.Prehashed(hashes.SHA256())))
            assert utils.decode_dss_signature(der)[1] <= ORDER // 2
        return len(digests)
