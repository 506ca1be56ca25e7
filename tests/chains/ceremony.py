# SPDX-License-Identifier: Apache-2.0
"""Signs transactions with the real commands, an embedded cluster and two approvers."""

import json
from dataclasses import dataclass
from pathlib import Path

from approver_gui.flows.receipts import receipt_file
from approver_gui.keys.algorithms import KeyKind
from tests.chains.bitcoin_wallet import ORDER
from tests.cli.codes import DONE
from tests.journeys.guide_reader import REQUESTER, GuideReader
from tests.keys.stand_ins import PASSPHRASE


@dataclass(frozen=True)
class SignedFile:
    """The file that ``execute`` wrote, and the cluster's r and s from each receipt."""

    data: bytes
    cluster_signatures: list[tuple[int, int]]

    @property
    def low_signatures(self) -> list[tuple[int, int]]:
        """The signatures as they must appear in the file."""
        return [(r, min(s, ORDER - s)) for r, s in self.cluster_signatures]

    @property
    def high_or_low(self) -> set[str]:
        """The halves of the range in which the cluster's values of s were."""
        return {"high" if s > ORDER // 2 else "low" for _r, s in self.cluster_signatures}


class Custodian(GuideReader):
    """A coordinator with one secp256k1 key, who works in the current folder."""

    def __init__(self, folder: Path, network: str) -> None:
        super().__init__(folder, wallet=KeyKind.K256)
        self.network, self.ceremonies = network, 0
        self._key = (
            *("--connect", f"embedded:{self.state}", "--as", REQUESTER),
            *("--role", "crypto-user", "--key", "wallet-key"),
        )
        self._succeed("hsm", "public-key", *self._key, "--out", "wallet.pem")
        shown = json.loads(
            self._succeed("address", "wallet.pem", "--network", network, "--json")
        )
        self.addresses: dict[str, str] = shown["addresses"]
        self.point, self._fingerprint = bytes.fromhex(shown["public_key"]), shown["fingerprint"]

    def sign_transaction(self, unsigned: bytes) -> SignedFile:
        """Run one ceremony, and verify the receipt of each signature."""
        self.ceremonies += 1
        folder = Path(f"ceremony {self.ceremonies}")
        for name in ("tokens", "replies"):
            (folder / name).mkdir(parents=True)
        payload, out = folder / "unsigned.txt", folder / "signed.txt"
        payload.write_bytes(unsigned)
        output = self._succeed(
            *("execute", "--sign-transaction", payload, "--network", self.network, *self._key),
            *("--out", out, "--out-token", folder / "tokens/token.json"),
            *("--watch", folder / "replies", "--json"),
        )
        signatures = []
        for part in json.loads(output)["transaction"]["parts"]:
            self._succeed(
                *("receipt", "verify", part["receipt"], "--roster", "roster.json"),
                *("--payload", payload, "--need", 2, "--hsm-key", self._fingerprint),
            )
            raw = receipt_file.parse(Path(part["receipt"]).read_bytes()).signature
            signatures.append((int.from_bytes(raw[:32]), int.from_bytes(raw[32:])))
        return SignedFile(out.read_bytes(), signatures)

    def _succeed(self, *words: object) -> str:
        ended = self.run(*map(str, words))
        assert ended.code == DONE, (words, ended.out, ended.err)
        return ended.out

    def _sign(self, file: Path) -> None:
        """Have each approver sign all tokens. They accept warnings, but never a stop."""
        for name, console in self.approvers.items():
            ended = console.run(
                *("sign", file, "--key", name, "--as", name, "--role", "crypto-user"),
                *("--out", file.parent.with_name("replies") / f"{name}.signed.json"),
                *("--acknowledge", "A new payee on a test network"),
                typed=[PASSPHRASE],
            )
            assert ended.code == DONE, (file, ended.out, ended.err)
