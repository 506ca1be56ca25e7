# SPDX-License-Identifier: Apache-2.0
"""Continues operations on a cluster and a home that a released version wrote."""

import io
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from cryptography.hazmat.primitives.serialization import load_pem_private_key

from approver_gui.app import main
from approver_gui.cli.terminal import Terminal
from approver_gui.dependencies import Dependencies
from approver_gui.keys.team.signers import signature_of
from approver_gui.signing.rsa_key import APPROVER, require_ours
from approver_gui.signing.token_file import Approval
from approver_gui.tokens import codec, operation_file
from tests.cli.console import CommandResult, fail_on_prompt, piped
from tests.features.executor.harness import now
from tests.hsm.harness import password
from tests.journeys.executor_client import WatchedStream
from tests.keys.stand_ins import FAST_ARGON2, raise_no_keyring

OWNERS_PASSWORD = password("owner").reveal().decode()


class ReleasedSite:
    """An extracted cluster with its approvers' keys, and a coordinator's home next to it."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.home = folder, folder / "coordinator/home"
        self.exchange = folder / "exchange"

    def run(self, *argv, home: Path | None = None, meanwhile=lambda: None) -> CommandResult:
        out, err = io.StringIO(), WatchedStream(meanwhile)
        terminal = Terminal(out, err, fail_on_prompt, fail_on_prompt)
        dependencies = Dependencies(
            terminal, {}, now, raise_no_keyring, FAST_ARGON2, released_at=now()
        )
        code = main(["--home", str(home or self.home), *map(str, argv)], dependencies)
        return CommandResult(code, out.getvalue(), err.getvalue())

    def execute(self, *argv, by: Sequence[str]) -> CommandResult:
        self.exchange.mkdir()
        return self.run(
            *("execute", "--as", "owner", *argv, "--watch", self.exchange, "--json"),
            *("--out-token", self.exchange / "token.json", "--out", self.folder / "signed"),
            *("--wait", 60),
            meanwhile=lambda: self.approve(self.exchange, by),
        )

    def approve(self, folder: Path, names: Sequence[str]) -> None:
        """Sign every token in a folder, and its sheet."""
        for path in sorted(folder.glob("*.sheet.json")):
            stem = str(path).removesuffix(".sheet.json")
            token = codec.parse(Path(f"{stem}.json").read_bytes())
            sheet = operation_file.parse_operation(path.read_bytes())
            for name in names:
                pem = (self.folder / f"{name}.pem").read_bytes()
                key = require_ours(load_pem_private_key(pem, None), APPROVER)
                approval = Approval(name, "crypto-user", key.sign(token.digest))
                signed = codec.dump(replace(token, approvals=(approval,)))
                Path(f"{stem}.{name}.signed.json").write_bytes(signed)
                signed = operation_file.dump(sheet.signed(signature_of(key, sheet)))
                Path(f"{stem}.{name}.signed.sheet.json").write_bytes(signed)


def execute_again(team: ReleasedSite, name: str) -> CommandResult:
    """Request a new token for one of the files, which everyone but user2 approves."""
    (file,) = team.folder.glob(f"files/{name}.*")
    operation = ("--sign", file, "--key", "payment-key")
    if file.suffix == ".psbt":
        operation = ("--sign-transaction", file, "--network", "bitcoin", "--key", "release-key")
    with piped(OWNERS_PASSWORD) as descriptor:
        return team.execute(
            *("--connect", f"embedded:{team.folder / 'test.cluster'}", *operation),
            *("--role", "crypto-user", "--password-fd", descriptor),
            by=("user1", "user3"),
        )
