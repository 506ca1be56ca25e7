# SPDX-License-Identifier: Apache-2.0
"""The ``backup`` command, which creates, verifies and restores backups of the records."""

from collections.abc import Callable, Mapping
from contextlib import nullcontext
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.cli import passphrases
from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.terminal import Terminal, is_unread
from approver_gui.errors import FileAccessError, UsageError
from approver_gui.flows.backup import archive, with_keys
from approver_gui.flows.backup.creating import create_backup, is_on_home_drive
from approver_gui.flows.backup.key_coverage import KeyCoverage, KeyGap
from approver_gui.flows.backup.restoring import (
    NewerRecordsError,
    keys_saved_with,
    restore_backup,
)
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.journal import Journal
from approver_gui.keys.sealed import new_recovery_code
from approver_gui.keys.store import KeyStore
from approver_gui.settings import AppFolders
from approver_gui.text import safe_text, say, utc

_FORMAT = "approver-gui/backup/1"
_MAX_SHOWN_PATH = 4096


@dataclass(frozen=True, slots=True)
class _CreateBackupOptions:
    out: Path
    new_code: bool
    with_key: str | None
    recovery_code_fd: int | None
    passphrase_fd: int | None
    json: bool


@dataclass(frozen=True, slots=True)
class _OpenBackupOptions:
    file: Path
    recovery_code_fd: int | None
    json: bool


@dataclass(frozen=True, slots=True)
class _RestoreBackupOptions(_OpenBackupOptions):
    set_aside: bool


def run(
    terminal: Terminal,
    command_line: CommandLine,
    places: AppFolders,
    clock: Callable[[], datetime],
    *,
    open_store: Callable[[], KeyStore] | None = None,
) -> ExitCode:
    """Run a subcommand. ``open_store`` is needed only for ``--with-key``."""
    has_keys = True
    if command_line.command == "backup create":
        creation = command_line.options(_CreateBackupOptions)
        backup = _create(terminal, creation, places, clock, open_store)
    else:
        options = command_line.options(_OpenBackupOptions)
        archive.require_records_backup(options.file)
        prompt = "Recovery code for the records"
        code = passphrases.ask_secret(terminal, prompt, options.recovery_code_fd)
        opened = archive.open_backup(options.file, code)
        backup = opened.backup
        if command_line.command == "backup restore":
            _restore(
                terminal, command_line.options(_RestoreBackupOptions), places, clock(), opened
            )
            return ExitCode.DONE
        coverage = KeyCoverage(places, Journal(places.journal_file, clock))
        has_keys = _verify(terminal, options, opened, coverage)
    if not backup.holds:
        terminal.warn(archive.BROKEN_JOURNAL)
    return ExitCode.DONE if backup.holds and has_keys else ExitCode.FILE


def _verify(
    terminal: Terminal,
    options: _OpenBackupOptions,
    opened: archive.OpenedBackup,
    coverage: KeyCoverage,
) -> bool:
    """Describe a backup. Returns False if a key's file next to it is damaged or missing."""
    backup = opened.backup
    folder = options.file.absolute().parent
    readable = with_keys.find_backups(folder).keys
    gaps = coverage.gaps(folder, opened.key)
    damaged = {*folder.glob("[!.]*.key-backup.json")} - {file.path for file in readable}
    lost = {name for name, gap in gaps.items() if gap.is_lost}
    unknown = keys_saved_with(opened) - coverage.keys.keys()
    lost |= unknown - {file.name for file in readable}
    if options.json:
        unusable = sorted({*lost, *(path.name for path in damaged)})
        terminal.show_json(_fields(backup) | {"unusable_keys": unusable})
    else:
        terminal.show(f"The records of {utc(backup.made_at)} are complete and readable.")
        _show_omissions(terminal, backup)
    for path in sorted(damaged):
        terminal.warn(f"The key file {safe_text(path.name)} is damaged or unreadable.")
    for name in sorted(lost):
        terminal.warn(f"The backup of key {safe_text(name)} is damaged or missing.")
    for file in readable:
        if file.name not in lost:
            terminal.remark(
                f"The key file {safe_text(file.path.name)} is well formed. Not checked: whether"
                " the recovery code and your passphrase decrypt it."
            )
    if not readable:
        terminal.remark("Only the records were checked. Their folder has no usable key file.")
    show_gaps(terminal, gaps)
    return not (damaged or lost)


def _create(
    terminal: Terminal,
    options: _CreateBackupOptions,
    places: AppFolders,
    clock: Callable[[], datetime],
    open_store: Callable[[], KeyStore] | None,
) -> archive.RecordsBackup:
    name = _key_name(options)
    is_first = not BackupConfig.load(places).key
    is_new = options.new_code or is_first
    code = new_recovery_code() if is_new else None

    def show(complete: with_keys.CompleteBackup) -> None:
        backup = complete.records
        key_files = [*map(str, complete.key_files.values())]
        text = code.reveal().decode("ascii") if code else None
        if options.json:
            fields = {"file": str(backup.file), "recovery_code": text}
            fields |= {"key_file": key_files[0]} if key_files else {}
            terminal.show_json(_fields(backup) | fields)
            return
        terminal.show(f"Saved the records to {safe_text(str(backup.file), _MAX_SHOWN_PATH)}.")
        for key_file in key_files:
            terminal.show(f"Saved the key to {safe_text(key_file, _MAX_SHOWN_PATH)}.")
            terminal.show("Restoring the key needs the recovery code and its passphrase.")
        if not key_files:
            terminal.show("Keys are not included. They have their own backups.")
        _show_omissions(terminal, backup)
        if text:
            terminal.show(
                f"The recovery code is shown only this once:\n\n  {text}\n\nWrite it down on"
                " paper and store it separately from the file. It also opens\nall later"
                " backups from this computer."
            )

    def show_surely(complete: with_keys.CompleteBackup) -> None:
        if code and is_unread(terminal.out):
            raise FileAccessError(
                say("Cannot print the recovery code"),
                say("The output is discarded or only logged, so no backup was created."),
                say("Run the command once in a terminal. Later backups show no code."),
            )
        with passphrases.printing_recovery_code(terminal) if code else nullcontext():
            show(complete)

    journal = Journal(places.journal_file, clock)
    folder = options.out
    if name is not None and open_store:
        store = open_store()
        shared = code
        store.key_info(name)
        store.require_key_file(name)  # before any secret is requested
        if shared is None:
            prompt = "Current recovery code"
            shared = passphrases.ask_secret(terminal, prompt, options.recovery_code_fd)
            with_keys.require_current_code(places, shared)
        prompt = f"Passphrase for key {safe_text(name)}"
        keys = {name: passphrases.ask_secret(terminal, prompt, options.passphrase_fd)}
        backup = with_keys.back_up_with_keys(
            places,
            journal,
            clock(),
            folder,
            store=store,
            passphrases=keys,
            code=shared,
            is_new_code=is_new,
            is_first=is_first,
            show=show_surely,
        ).records
    else:
        backup = create_backup(
            places,
            journal,
            clock(),
            folder,
            code,
            is_first=is_first,
            show=lambda records: show_surely(with_keys.CompleteBackup(records)),
        )
    if is_new and options.recovery_code_fd is not None:
        terminal.remark("This backup has a new recovery code. --recovery-code-fd was not read.")
    try:
        show_gaps(terminal, KeyCoverage(places, journal).gaps(folder.absolute()))
    except FileAccessError as error:
        terminal.remark(f"The key files were not checked. {error.detail}")
    if is_on_home_drive(places, folder):
        terminal.remark("The backup is on the same drive as the records. Copy it to another.")
    return backup


def show_gaps(terminal: Terminal, gaps: Mapping[str, KeyGap]) -> None:
    for name, gap in gaps.items():
        is_safe = gap.is_elsewhere or not gap.needs_backup
        if is_safe and is_unread(terminal.out):  # cron would mail it every night
            continue
        terminal.remark(
            f"{' '.join(map(str, gap.sentences))}\n  To include the key: approver-gui backup"
            f" create --out FOLDER --with-key {name}"
        )


def _show_omissions(terminal: Terminal, backup: archive.RecordsBackup) -> None:
    for path in backup.not_included:
        terminal.show(f"Not included: {safe_text(str(path), _MAX_SHOWN_PATH)}")


def _key_name(options: _CreateBackupOptions) -> str | None:
    name = options.with_key
    if name is None and (options.recovery_code_fd, options.passphrase_fd) != (None, None):
        raise UsageError(
            say("No key was named"),
            say("--recovery-code-fd and --passphrase-fd are used only with --with-key."),
            say("Add --with-key NAME, or omit these options."),
        )
    return name


def _restore(
    terminal: Terminal,
    options: _RestoreBackupOptions,
    places: AppFolders,
    now: datetime,
    opened: archive.OpenedBackup,
) -> None:
    try:
        result = restore_backup(places, now, opened, set_aside=options.set_aside)
    except NewerRecordsError as error:
        hint = say("{advice} To set the records aside, add --set-aside.").format(
            advice=error.hint
        )
        raise NewerRecordsError(error.title, error.detail, hint) from error
    if options.json:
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
        "not_included": [*map(str, backup.not_included)],
    }
