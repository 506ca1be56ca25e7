# SPDX-License-Identifier: Apache-2.0
"""The ``backup`` command, which creates, verifies and restores backups of the records."""

from argparse import Namespace
from collections.abc import Callable
from datetime import datetime

from approver_gui.flows.backup import archive
from approver_gui.flows.backup.creating import create_backup, is_on_home_drive
from approver_gui.flows.backup.restoring import restore_backup
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.headless import passphrases
from approver_gui.headless.exit_codes import ExitCode
from approver_gui.headless.terminal import Terminal
from approver_gui.journal import Journal
from approver_gui.keys.sealed import new_recovery_code
from approver_gui.settings import AppFolders
from approver_gui.text import safe_text, utc

_FORMAT = "approver-gui/backup/1"
_MAX_SHOWN_PATH = 4096


def run(
    terminal: Terminal, arguments: Namespace, places: AppFolders, clock: Callable[[], datetime]
) -> ExitCode:
    if arguments.act == "create":
        backup = _create(terminal, arguments, places, clock)
    else:
        archive.require_records_backup(arguments.file)
        prompt = "Recovery code for the records"
        code = passphrases.ask_secret(terminal, prompt, arguments.recovery_code_fd)
        opened = archive.open_backup(arguments.file, code)
        backup = opened.backup
        if arguments.act == "restore":
            _restore(terminal, arguments, places, clock(), opened)
            return ExitCode.DONE
        if arguments.json:
            terminal.show_json(_fields(backup))
        else:
            terminal.show(f"The backup of {utc(backup.made_at)} is complete and readable.")
    if backup.holds:
        return ExitCode.DONE
    terminal.warn(archive.BROKEN_JOURNAL)
    return ExitCode.FILE


def _create(
    terminal: Terminal, arguments: Namespace, places: AppFolders, clock: Callable[[], datetime]
) -> archive.RecordsBackup:
    is_new = arguments.new_code or not BackupConfig.load(places).key
    code = new_recovery_code() if is_new else None

    def show(backup: archive.RecordsBackup) -> None:
        text = code.reveal().decode("ascii") if code else None
        if arguments.json:
            skipped = [*map(str, backup.not_included)]
            fields = {"file": str(backup.file), "recovery_code": text, "not_included": skipped}
            terminal.show_json(_fields(backup) | fields)
            return
        terminal.show(f"Saved the records to {safe_text(str(backup.file), _MAX_SHOWN_PATH)}.")
        terminal.show("Keys are not included. They have their own backups.")
        for path in backup.not_included:
            terminal.show(f"Not included: {safe_text(str(path), _MAX_SHOWN_PATH)}")
        if text:
            terminal.show(
                f"The recovery code is shown only this once:\n\n  {text}\n\nWrite it down on"
                " paper and store it separately from the file. It also opens\nall later"
                " backups from this computer."
            )

    def show_surely(backup: archive.RecordsBackup) -> None:
        with passphrases.printing_recovery_code(terminal):
            show(backup)

    journal, folder = Journal(places.journal_file, clock), arguments.out
    backup = create_backup(
        places, journal, clock(), folder, code, show=show_surely if code else show
    )
    if is_on_home_drive(places, folder):
        terminal.remark("The backup is on the same drive as the records. Copy it to another.")
    return backup


def _restore(
    terminal: Terminal,
    arguments: Namespace,
    places: AppFolders,
    now: datetime,
    opened: archive.OpenedBackup,
) -> None:
    result = restore_backup(places, now, opened)
    if arguments.json:
        policies = [{"cluster": name, "number": number} for name, number in result.policies]
        fields = {"note": " ".join(map(str, result.notes)), "policies": policies}
        terminal.show_json(_fields(result.backup) | fields)
        return
    terminal.show(f"Restored the records of {utc(result.backup.made_at)}.")
    for note in result.notes:
        terminal.show(str(note))


def _fields(backup: archive.RecordsBackup) -> dict[str, object]:
    return {
        "format": _FORMAT,
        "made_at": f"{backup.made_at:%Y-%m-%dT%H:%M:%SZ}",
        "last_seal": backup.last_seal,
        "holds": backup.holds,
        "files": backup.files,
    }
