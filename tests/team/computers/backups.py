# SPDX-License-Identifier: Apache-2.0
"""The commands that back up and restore a home's records and keys."""

import re
from dataclasses import dataclass
from pathlib import Path

from approver_gui.cli.exit_codes import ExitCode
from tests.cli.console import CommandResult, piped
from tests.team.computers.front_ends import Home

Verdicts = dict[str, object]
"""What a computer answers, by question."""


@dataclass(frozen=True)
class BackupFile:
    path: Path
    code: str


def _done(ended: CommandResult) -> CommandResult:
    assert ended.code == ExitCode.DONE, ended.err + ended.out
    return ended


def back_up_records(home: Home, folder: Path, earlier: BackupFile | None) -> BackupFile:
    """Run ``backup create``. Only the first one shows a code, which also outlasts a move."""
    created = _done(home.run("backup", "create", "--out", folder, "--json")).json
    return BackupFile(
        Path(created["file"]), earlier.code if earlier else created["recovery_code"]
    )


def restore_records(home: Home, backup: BackupFile, *options: str) -> CommandResult:
    with piped(backup.code) as code:
        return home.run("backup", "restore", backup.path, "--recovery-code-fd", code, *options)


def back_up_key(home: Home, command: tuple[str, ...], name: str, out: Path) -> BackupFile:
    shown = _done(home.run(*command, "backup", name, "--out", out)).out
    return BackupFile(out, re.search(r"once:\s+(.+)", shown)[1])


def restore_key(home: Home, command: tuple[str, ...], backup: BackupFile) -> None:
    with piped(backup.code) as code:
        options = "--recovery-code-fd", code, "--passphrase-only"
        _done(home.run(*command, "restore", backup.path, *options))
