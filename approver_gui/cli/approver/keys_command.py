# SPDX-License-Identifier: Apache-2.0
"""The ``keys`` command for managing your own keys, with one method per subcommand."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from approver_gui.cli import passphrases
from approver_gui.cli.command_line import CommandLine, JsonOptions
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.rows import digest_rows, show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import KeyStoreError
from approver_gui.flows.approving.own_keys import key_management
from approver_gui.flows.approving.own_keys.custody import KeyCustody, LastBackup
from approver_gui.flows.approving.signer import searched_message
from approver_gui.keys.cards.inserted import Card, CardKey
from approver_gui.keys.cards.smart_cards import SmartCardKey
from approver_gui.keys.store import KeyInfo, KeyringUnusedError, KeyStore, Protection
from approver_gui.signing.messages import Secret
from approver_gui.text import safe_text, say, utc

FORMAT = "approver-gui/keys/1"
PROTECTION_LABELS = {
    Protection.KEYRING: str(say("desktop keyring and passphrase")),
    Protection.PASSPHRASE_ONLY: "passphrase only",
    Protection.CARD: "smart card and PIN",
}


# Generating __eq__ and __repr__ for these classes would slow the start by more than 1%.
@dataclass(frozen=True, slots=True, eq=False, repr=False)
class NewKeyOptions:
    """The options of ``keys create``, and of other commands that store a new key."""

    name: str
    passphrase_fd: int | None
    passphrase_only: bool


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class _KeyImportOptions(NewKeyOptions):
    file: Path
    file_passphrase_fd: int | None


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class KeyExportOptions:
    """The options of ``keys export-public`` and ``cluster authority export``."""

    name: str
    out: Path | None


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class _PasswdOptions:
    name: str
    passphrase_fd: int | None
    new_passphrase_fd: int | None


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class KeyBackupOptions:
    """The options of ``keys backup`` and ``cluster authority backup``."""

    name: str
    out: Path
    passphrase_fd: int | None


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class KeyRestoreOptions:
    """The options of ``keys restore``, which ``cluster authority restore`` also has."""

    file: Path
    name: str | None
    recovery_code_fd: int | None
    passphrase_fd: int | None
    passphrase_only: bool


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class KeyDeleteOptions:
    """The options of ``keys delete`` and ``cluster authority delete``."""

    name: str
    confirm: str | None


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class SmartCardOptions:
    """The options that select and name a key on a smart card."""

    name: str | None
    module: str
    serial: str
    label: str
    slot: int | None
    id: str


@dataclass(frozen=True, slots=True)
class KeysCommand:
    """The ``keys`` subcommands, with the terminal, key manager and key store they use."""

    terminal: Terminal
    manager: key_management.KeyManager
    store: KeyStore

    def run(self, command_line: CommandLine) -> ExitCode:
        match command_line.command:
            case "keys create":
                self.create(command_line.options(NewKeyOptions))
            case "keys import":
                self.import_key(command_line.options(_KeyImportOptions))
            case "keys list":
                self.list_keys(command_line.options(JsonOptions))
            case "keys export-public":
                self.export_public(command_line.options(KeyExportOptions))
            case "keys passwd":
                self.change_passphrase(command_line.options(_PasswdOptions))
            case "keys backup":
                back_up(self.terminal, command_line.options(KeyBackupOptions), self.manager)
            case "keys restore":
                self.restore(command_line.options(KeyRestoreOptions))
            case "keys delete":
                self.delete(command_line.options(KeyDeleteOptions))
            case "keys use-card":
                self.use_card(command_line.options(SmartCardOptions))
            case other:
                raise NotImplementedError(other)
        return ExitCode.DONE

    def new_passphrase(self, name: str, descriptor: int | None) -> Secret:
        prompt = f"New passphrase for key {safe_text(name)}"
        return passphrases.ask_new_secret(self.terminal, prompt, descriptor)

    def show(self, heading: str, key_info: KeyInfo, *more: tuple[str, str]) -> None:
        self.terminal.show(f"{heading}: {safe_text(key_info.name)}")
        rows = [
            ("Protection", PROTECTION_LABELS[key_info.protection]),
            ("Since", utc(key_info.made_at)),
        ]
        show_rows(
            self.terminal, [*rows, *more, *digest_rows("Fingerprint", key_info.fingerprint)]
        )

    def show_new(self, heading: str, key_info: KeyInfo) -> None:
        self.show(heading, key_info)
        self.terminal.show(
            "These words identify the key. They are not secret and cannot restore it.\nBack"
            f" up the key now: approver-gui keys backup {key_info.name} --out FILE"
        )

    def create(self, options: NewKeyOptions) -> None:
        self.manager.require_new_name(options.name)
        protection = protection_of(self.terminal, options, self.manager)
        passphrase = self.new_passphrase(options.name, options.passphrase_fd)
        self.show_new("Generated", self.manager.create(options.name, passphrase, protection))

    def import_key(self, options: _KeyImportOptions) -> None:
        key_file = key_management.inspect_key(options.file)
        self.manager.require_new_name(options.name)
        protection = protection_of(self.terminal, options, self.manager)
        file_passphrase = passphrases.ask_file_passphrase(
            self.terminal,
            options.file,
            options.file_passphrase_fd,
            is_encrypted=key_file.is_encrypted,
        )
        advice = key_management.original_file_advice(
            options.file, has_passphrase=key_file.is_encrypted and bool(file_passphrase)
        )
        passphrase = self.new_passphrase(options.name, options.passphrase_fd)
        key_info = self.manager.import_key(
            options.name, options.file, file_passphrase, passphrase, protection
        )
        self.show_new("Imported", key_info)
        self.terminal.remark(f"The PEM file is unchanged. {advice}")

    def list_keys(self, options: JsonOptions) -> None:
        inventory = self.manager.inventory()
        if inventory.folder_error:
            raise inventory.folder_error
        backups = self.manager.known_backups()
        if options.json:
            keys = [
                _fields(key_info, backups.get(key_info.name))
                for key_info in inventory.key_infos
            ]
            problems = [
                {"file": problem.file_name, "reason": str(problem.reason)}
                for problem in inventory.unusable_files
            ]
            self.terminal.show_json({"format": FORMAT, "keys": keys, "troubles": problems})
            return
        for key_info in inventory.key_infos:
            last = backups.get(key_info.name)
            self.show(
                "Key", key_info, ("Backup", str(last.message) if last else "none recorded")
            )
        if not inventory.key_infos:
            self.terminal.show(str(searched_message(inventory)))
        for problem in inventory.unusable_files:
            self.terminal.remark(f"Cannot use {safe_text(problem.file_name)}: {problem.reason}")

    def use_card(self, options: SmartCardOptions) -> None:
        card_key = select_card_key(
            self.terminal, options, self.manager.inserted_cards(options.module)
        )
        self.show("Added", self.manager.use_card(card_key))

    def export_public(self, options: KeyExportOptions) -> None:
        if options.out is None:
            pem = self.store.key_info(options.name).public.pem()
            self.terminal.show(pem.decode("ascii").rstrip("\n"))
            return
        name = safe_text(self.manager.export_public(options.name, options.out).name)
        self.terminal.show(f"Saved the public key of {name} to {safe_text(str(options.out))}.")

    def change_passphrase(self, options: _PasswdOptions) -> None:
        name = safe_text(options.name)
        self.store.key_info(options.name)  # It must exist.
        self.store.require_key_file(options.name)  # before a PIN is typed
        old = passphrases.ask_secret(
            self.terminal, f"Current passphrase for key {name}", options.passphrase_fd
        )
        new = self.new_passphrase(options.name, options.new_passphrase_fd)
        remark = self.manager.change_passphrase(options.name, old, new)
        self.terminal.show(f"Changed the passphrase of key {name}.")
        self.terminal.show(
            "Back up the key again. Earlier backups still use the old passphrase."
        )
        if remark:
            self.terminal.remark(str(remark))

    def restore(self, options: KeyRestoreOptions) -> None:
        backup = key_management.inspect_backup(options.file)
        self.manager.require_new_name(options.name or backup.name)
        protection = protection_of(self.terminal, options, self.manager)
        code, passphrase = ask_of_backup(self.terminal, options)
        key_info = self.manager.restore(
            options.file, passphrase, code, options.name, protection
        )
        self.show("Restored", key_info)
        self.terminal.show(
            f"The key {safe_text(key_info.name)} is restored and can sign as before."
        )
        if missing := self.manager.missing_records():
            self.terminal.warn(f"{missing}\n  Run: approver-gui backup restore FILE")

    def delete(self, options: KeyDeleteOptions) -> None:
        key_info = self.store.key_info(options.name)
        describe = partial(self.show, "Key to be deleted permanently", key_info)
        delete(self.terminal, options, self.manager, describe)


# --- The steps that ``cluster authority`` shares ---


def back_up(terminal: Terminal, options: KeyBackupOptions, custody: KeyCustody) -> None:
    custody.require_backup_possible(options.name, options.out)
    name = safe_text(options.name)
    prompt = f"Passphrase for {custody.kind.noun} {name}"
    passphrase = passphrases.ask_secret(terminal, prompt, options.passphrase_fd)
    paths = [safe_text(str(path)) for path in custody.backup_files(options.out)]
    places = "\nand its certificate to ".join(paths)
    show_code = partial(
        passphrases.show_recovery_code,
        terminal,
        files="files" if paths[1:] else "file",
        heading=f"Saved the backup of {name} to {places}.",
    )
    custody.back_up(options.name, passphrase, options.out, show_code)


def delete(
    terminal: Terminal,
    options: KeyDeleteOptions,
    custody: KeyCustody,
    describe: Callable[[], None],
) -> None:
    """Delete a key or a CA. ``describe`` prints it before the user is asked to confirm."""
    typed = options.confirm
    name = safe_text(options.name)
    if warning := custody.deletion_warning(options.name):
        terminal.warn(warning)
    if reminder := custody.backup_reminder(options.name):
        terminal.remark(str(reminder))
    if typed is None:
        describe()
        terminal.flush()
        typed = terminal.ask(f"Type the name {name} to delete the {custody.kind.noun}: ")
    remark = custody.delete(options.name, typed)
    terminal.show(f"Deleted the {custody.kind.noun} {name}.")
    if remark:
        terminal.remark(str(remark))


def protection_of(
    terminal: Terminal, options: NewKeyOptions | KeyRestoreOptions, manager: KeyCustody
) -> Protection:
    """Return the key protection that the options select.

    Raises KeyStoreError straight away if the keyring is required but unavailable.
    """
    if options.passphrase_only:
        return Protection.PASSPHRASE_ONLY
    try:
        name = manager.keyring_name()
    except KeyStoreError as error:
        hint = say("Start the desktop keyring, or use --passphrase-only.")
        if isinstance(error, KeyringUnusedError):
            hint = say("Use --passphrase-only, and choose a long passphrase.")
        raise KeyStoreError(error.title, error.detail, hint) from error
    terminal.remark(str(say("Using the desktop keyring {name}.").format(name=name)))
    return Protection.KEYRING


def ask_of_backup(terminal: Terminal, options: KeyRestoreOptions) -> tuple[Secret, Secret]:
    prompt = "Recovery code for the backup"
    code = passphrases.ask_secret(terminal, prompt, options.recovery_code_fd)
    prompt = "Key's passphrase at the time of the backup"
    return code, passphrases.ask_secret(terminal, prompt, options.passphrase_fd)


def select_card_key(
    terminal: Terminal, options: SmartCardOptions, cards: Iterable[Card]
) -> SmartCardKey:
    """Return the smart card key that the options select, with its local name.

    If no name is given or the options do not match exactly one key, prints all available keys
    and raises KeyStoreError.
    """
    available = [(card, key) for card in cards for key in card.keys]
    matches = [(card, key) for card, key in available if _matches_options(options, card, key)]
    if options.name is not None and len(matches) == 1:
        ((card, key),) = matches
        return SmartCardKey.on(card, key, options.name, datetime.now(UTC))
    for card, key in available:
        description = f"{card.label}, number {card.serial}, slot {card.slot}"
        show_rows(terminal, [("card", safe_text(description))])
        show_rows(terminal, [("key", safe_text(f"{key.key_id} {key.label}"))])
        show_rows(terminal, digest_rows("fingerprint", key.public.fingerprint()))
    if not available:
        raise KeyStoreError(
            say("No key on the smart card"),
            say("A smart card is inserted, but it has no RSA-2048 approval key."),
            say("Generate a key in the window, or follow the help page on smart cards."),
        )
    raise KeyStoreError(
        say("Cannot determine which key to use"),
        say("{count} smart card keys match the options.").format(count=len(matches)),
        say(
            "Enter a local name for the key, and select the key with --id. Use --label,"
            " --serial or --slot to select the smart card."
        ),
    )


def _matches_options(options: SmartCardOptions, card: Card, key: CardKey) -> bool:
    return (
        options.id.lower() in ("", key.key_id)
        and options.serial in ("", card.serial)
        and options.label in ("", card.label, key.label)
        and options.slot in (None, card.slot)
    )


def _fields(key_info: KeyInfo, backup: LastBackup | None) -> dict[str, str | None]:
    return {
        "name": key_info.name,
        "fingerprint": key_info.fingerprint.hex(),
        "protection": key_info.protection.value,
        "made_at": utc(key_info.made_at),
        "backed_up_at": utc(backup.at) if backup else None,
    }
