# SPDX-License-Identifier: Apache-2.0
"""The ``cluster sign-csr`` and ``cluster authority`` commands for issuing CAs."""

from contextlib import nullcontext
from dataclasses import dataclass, replace
from pathlib import Path

from approver_gui.cli import passphrases
from approver_gui.cli.approver.keys_command import (
    PROTECTION_LABELS,
    KeyBackupOptions,
    KeyDeleteOptions,
    KeyExportOptions,
    KeyRestoreOptions,
    NewKeyOptions,
    SmartCardOptions,
    ask_of_backup,
    back_up,
    delete,
    protection_of,
    select_card_key,
)
from approver_gui.cli.command_line import CommandLine, JsonOptions
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.rows import digest_rows, show_findings, show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.cluster.reading import MAX_FILE_BYTES, read_chain
from approver_gui.errors import RefusedError, UsageError
from approver_gui.features.setup.authority_management import (
    AuthorityManager,
    backup_certificate_path,
    inspect_ca_backup,
)
from approver_gui.features.setup.cli.verify_command import SignCsrOptions, ask_key, prove_key
from approver_gui.features.setup.cluster.authority import CaInfo, Subject
from approver_gui.features.setup.cluster.certificates import describe, fingerprint
from approver_gui.features.setup.cluster.chains import require_compared
from approver_gui.features.setup.cluster.issuing import CaRequest, inspect_csr, require_sound
from approver_gui.flows.approving.own_keys.custody import LastBackup
from approver_gui.flows.approving.own_keys.key_management import MAX_KEY_FILE_BYTES
from approver_gui.flows.user_files import (
    companion_file,
    read_file,
    require_free,
    require_writable,
    write_file,
)
from approver_gui.keys.passphrase import FILE_NAME, refuse_secret_in
from approver_gui.keys.pem import private_block
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, safe_text, say, utc

MAX_SHOWN = 1_000


@dataclass(frozen=True, slots=True)
class _SubjectOptions:
    common_name: str | None
    organisation: str
    unit: str
    locality: str
    state: str
    country: str

    def named(self, ca_name: str) -> Subject:
        """Return the subject. Its Common Name defaults to the name of the CA."""
        name = ca_name if self.common_name is None else self.common_name
        return Subject(
            name, self.organisation, self.unit, self.locality, self.state, self.country
        )


@dataclass(frozen=True, slots=True)
class _MakeCaOptions(NewKeyOptions):
    subject: _SubjectOptions
    years: int
    bits: int


@dataclass(frozen=True, slots=True)
class _RequestCaOptions(NewKeyOptions):
    out: Path
    subject: _SubjectOptions
    bits: int


@dataclass(frozen=True, slots=True)
class _CertifyCaOptions:
    file: Path
    authority: str
    out: Path
    years: int | None
    key_words: str | None
    passphrase_fd: int | None


@dataclass(frozen=True, slots=True)
class _CompleteCaOptions:
    name: str
    certificate: Path | None
    chain: Path | None
    subject: _SubjectOptions
    years: int
    passphrase_fd: int | None


@dataclass(frozen=True, slots=True)
class _CardCaOptions(SmartCardOptions):
    subject: _SubjectOptions
    years: int
    request: Path | None
    passphrase_fd: int | None


@dataclass(frozen=True, slots=True)
class _ImportCaOptions(NewKeyOptions):
    key: Path
    certificate: Path
    file_passphrase_fd: int | None


@dataclass(frozen=True, slots=True)
class _RestoreCaOptions(KeyRestoreOptions):
    certificate: Path | None


# --- Prompts and output ---


def ask_passphrase(terminal: Terminal, name: str, descriptor: int | None) -> Secret:
    return passphrases.ask_secret(terminal, f"Passphrase for CA {safe_text(name)}", descriptor)


def ask_new_passphrase(terminal: Terminal, options: NewKeyOptions) -> Secret:
    what = f"New passphrase for CA {safe_text(options.name)}"
    return passphrases.ask_new_secret(terminal, what, options.passphrase_fd)


def show_request(terminal: Terminal, request: CaRequest) -> None:
    terminal.show("Request")
    show_rows(terminal, [("Subject", safe_text(request.subject, MAX_SHOWN))])
    show_findings(terminal, request.findings)


def show_ca_info(terminal: Terminal, heading: str, ca_info: CaInfo) -> None:
    terminal.show(f"{heading}: {safe_text(ca_info.name)}")
    rows = [
        ("Subject", safe_text(ca_info.subject, MAX_SHOWN)),
        ("Key", f"RSA-{ca_info.bits}, {PROTECTION_LABELS[ca_info.protection]}"),
        ("Validity", f"{utc(ca_info.valid_from)} to\n{utc(ca_info.valid_until)}"),
        *digest_rows("Fingerprint", ca_info.fingerprint),
        *(("Issued by", safe_text(issuer.subject, MAX_SHOWN)) for issuer in ca_info.above),
    ]
    show_rows(terminal, rows)
    if ca_info.warning:
        terminal.remark(f"{safe_text(ca_info.name)}: {ca_info.warning}")


# --- Subordinate CAs: exchanging the CSR and the certificate as files ---


def request_certificate(
    terminal: Terminal, options: _RequestCaOptions, manager: AuthorityManager
) -> None:
    inventory = manager.inventory()
    name = options.name
    out = options.out
    require_free(out)
    if name in inventory.waiting:
        request = manager.below.save_request(name, out)
    elif any(key.name == name for key in inventory.unfinished):
        passphrase = ask_passphrase(terminal, name, options.passphrase_fd)
        request = manager.below.ask_again(name, passphrase, options.subject.named(name), out)
    else:
        manager.require_new_name(name)
        subject = options.subject.named(name)
        bits = options.bits
        protection = protection_of(terminal, options, manager)
        passphrase = ask_new_passphrase(terminal, options)
        request = manager.below.ask(name, passphrase, protection, subject, out, bits=bits)
    show_asked(terminal, name, request, out)


def show_asked(terminal: Terminal, name: str, request: CaRequest, out: Path) -> None:
    terminal.show(f"Saved the CSR for {safe_text(name)} to {safe_text(str(out))}.")
    show_rows(terminal, [("Subject", safe_text(request.subject, MAX_SHOWN))])
    show_rows(terminal, digest_rows("Public key", request.key_fingerprint))
    terminal.remark(
        "Read these words to the person who signs the CSR, then import the"
        f" certificate:\napprover-gui cluster authority complete {safe_text(name)}"
        " --certificate FILE"
    )


def certify(terminal: Terminal, options: _CertifyCaOptions, manager: AuthorityManager) -> None:
    request = inspect_csr(read_file(options.file, MAX_FILE_BYTES), options.file.name)
    show_request(terminal, request)
    require_sound(request)
    ca_info = manager.ca_info(options.authority)
    out = options.out
    require_free(out)
    key_words = options.key_words
    if key_words is None:
        key_words = ask_key(
            terminal,
            say(
                "The CSR's public key has not been compared with the key on the other computer."
            ),
            "The key's comparison words are shown on the computer that created the CSR.",
        )
    require_compared(key_words, request.key_fingerprint)
    show_ca_info(terminal, "Signed by", ca_info)
    terminal.flush()
    passphrase = ask_passphrase(terminal, ca_info.name, options.passphrase_fd)
    chain = manager.below.certify(
        ca_info.name, passphrase, options.file, key_words, out, years=options.years
    )
    terminal.show(f"Saved the certificate and its chain to {safe_text(str(out))}.")
    show_rows(terminal, [("Valid until", utc(chain[0].valid_until))])
    show_rows(terminal, digest_rows("Fingerprint", chain[0].fingerprint))


# --- Subcommands ---

FORMAT = "approver-gui/authorities/1"


def run(terminal: Terminal, command_line: CommandLine, manager: AuthorityManager) -> ExitCode:  # noqa: PLR0912
    match command_line.command:
        case "cluster sign-csr":
            _sign(terminal, command_line.options(SignCsrOptions), manager)
        case "cluster authority make":
            _create(terminal, command_line.options(_MakeCaOptions), manager)
        case "cluster authority request":
            request_certificate(terminal, command_line.options(_RequestCaOptions), manager)
        case "cluster authority certify":
            certify(terminal, command_line.options(_CertifyCaOptions), manager)
        case "cluster authority complete":
            _complete(terminal, command_line.options(_CompleteCaOptions), manager)
        case "cluster authority use-card":
            _use_card(terminal, command_line.options(_CardCaOptions), manager)
        case "cluster authority import":
            _import(terminal, command_line.options(_ImportCaOptions), manager)
        case "cluster authority list":
            _list(terminal, command_line.options(JsonOptions), manager)
        case "cluster authority export":
            _export(terminal, command_line.options(KeyExportOptions), manager)
        case "cluster authority backup":
            back_up(terminal, command_line.options(KeyBackupOptions), manager)
        case "cluster authority restore":
            _restore(terminal, command_line.options(_RestoreCaOptions), manager)
        case "cluster authority delete":
            _delete(terminal, command_line.options(KeyDeleteOptions), manager)
        case other:
            raise NotImplementedError(other)
    return ExitCode.DONE


def confirm_rehearsal_ca(terminal: Terminal, advice: Sentence) -> None:
    """Raise RefusedError unless the user agrees, or UsageError if there is no terminal."""
    answer = terminal.ask("Use the rehearsal's CA anyway? [y/N] ")
    if answer.strip().lower() not in ("y", "yes"):
        raise RefusedError(
            say("A new CA is needed"), say("You chose not to use the rehearsal's CA."), advice
        )


def _sign(terminal: Terminal, options: SignCsrOptions, ca_manager: AuthorityManager) -> None:
    out = options.out
    issuer_out = options.issuer_out
    # If the certificate goes to standard output, everything else goes to standard error.
    shown = terminal if out else replace(terminal, out=terminal.err)
    csr = read_file(options.file, MAX_FILE_BYTES)
    request = inspect_csr(csr, options.file.name)
    show_request(shown, request)
    require_sound(request)
    ca_info = ca_manager.ca_info(options.authority)
    if out:
        require_writable(out)
    if issuer_out and not (
        issuer_out.is_file() and read_file(issuer_out, MAX_FILE_BYTES) == ca_info.certificate
    ):
        require_writable(issuer_out)
    proof = prove_key(terminal, shown, options, ca_manager, csr=csr, request=request)
    show_rows(shown, digest_rows("Public key", request.key_fingerprint))
    show_ca_info(shown, "Signed by", ca_info)
    shown.flush()
    if warning := ca_manager.rehearsal_warnings(csr).get(ca_info.fingerprint):
        advice = say("Create a new CA with 'cluster authority make', and sign with that.")
        terminal.warn(f"{warning} {advice}")
        if options.passphrase_fd is None:
            confirm_rehearsal_ca(terminal, advice)
    passphrase = ask_passphrase(terminal, ca_info.name, options.passphrase_fd)
    for path in (out, issuer_out):
        refuse_secret_in(passphrase, (FILE_NAME, path.name if path else ""))
    pem = ca_manager.sign_csr(ca_info.name, passphrase, csr, options.years, proof=proof)
    issuer_file = (
        companion_file(issuer_out, ca_info.certificate) if issuer_out else nullcontext()
    )
    with issuer_file:
        if out:
            write_file(out, pem)
            terminal.show(f"Saved the certificate to {safe_text(str(out))}.")
        else:
            terminal.show(pem.decode("ascii").rstrip("\n"))
    if issuer_out:
        terminal.remark(f"Saved the issuing certificate to {safe_text(str(issuer_out))}.")
    shown.show(
        "The certificate contains the CSR's public key, and no check resulted in a stop."
    )
    details = describe(pem)
    begin = utc(details.begins or ca_info.valid_from)
    end = utc(details.ends or ca_info.valid_until)
    show_rows(shown, [("Validity", f"{begin} to\n{end}")])
    show_rows(shown, digest_rows("Fingerprint", fingerprint(pem)))


def _create(terminal: Terminal, options: _MakeCaOptions, ca_manager: AuthorityManager) -> None:
    ca_manager.require_new_name(options.name)
    subject = options.subject.named(options.name)
    protection = protection_of(terminal, options, ca_manager)
    passphrase = ask_new_passphrase(terminal, options)
    ca_info = ca_manager.make(
        options.name, passphrase, protection, subject, years=options.years, bits=options.bits
    )
    show_ca_info(terminal, "Created", ca_info)
    terminal.remark(
        "Back up this CA. Without its key, you cannot use it to sign other clusters."
    )


def _complete(
    terminal: Terminal, options: _CompleteCaOptions, ca_manager: AuthorityManager
) -> None:
    if options.certificate is not None:
        ca_info = ca_manager.attach(options.name, options.certificate, options.chain)
    elif options.chain:
        raise UsageError(
            say("The certificate is missing"),
            say("--chain was given without --certificate."),
            say("Specify both files."),
        )
    else:
        subject = options.subject.named(options.name)
        passphrase = ask_passphrase(terminal, options.name, options.passphrase_fd)
        ca_info = ca_manager.complete(options.name, passphrase, subject, options.years)
    show_ca_info(terminal, "Completed", ca_info)


def _use_card(
    terminal: Terminal, options: _CardCaOptions, ca_manager: AuthorityManager
) -> None:
    card_key = select_card_key(terminal, options, ca_manager.inserted_cards(options.module))
    ca_manager.require_new_name(card_key.name)
    subject = options.subject.named(card_key.name)
    prompt = f"PIN for smart card {safe_text(card_key.label)}"
    pin = passphrases.ask_secret(terminal, prompt, options.passphrase_fd)
    if options.request:
        request = ca_manager.below.ask_with_card(card_key, pin, subject, options.request)
        show_asked(terminal, card_key.name, request, options.request)
    else:
        show_ca_info(
            terminal, "Created", ca_manager.use_card(card_key, pin, subject, options.years)
        )


def _import(
    terminal: Terminal, options: _ImportCaOptions, ca_manager: AuthorityManager
) -> None:
    ca_manager.require_new_name(options.name)
    protection = protection_of(terminal, options, ca_manager)
    block = private_block(read_file(options.key, MAX_KEY_FILE_BYTES), AUTHORITY)
    certificate = read_file(options.certificate, MAX_FILE_BYTES)
    read_chain(certificate, options.certificate.name)
    file_passphrase = passphrases.ask_file_passphrase(
        terminal, options.key, options.file_passphrase_fd, is_encrypted=block.is_encrypted
    )
    ca_info = ca_manager.import_pair(
        options.name,
        options.key,
        file_passphrase,
        options.certificate,
        passphrase=ask_new_passphrase(terminal, options),
        protection=protection,
    )
    show_ca_info(terminal, "Imported", ca_info)
    terminal.remark("The original files are unchanged. Keep the key file locked away.")


def _list(terminal: Terminal, options: JsonOptions, ca_manager: AuthorityManager) -> None:
    inventory = ca_manager.inventory()
    backups = ca_manager.known_backups()
    if options.json:
        terminal.show_json(
            {
                "format": FORMAT,
                "authorities": [
                    _fields(ca_info, backups.get(ca_info.name))
                    for ca_info in inventory.ca_infos
                ],
                "unfinished": [key.name for key in inventory.unfinished],
                "waiting": list(inventory.waiting),
                "troubles": [
                    {"file": problem.file_name, "reason": str(problem.reason)}
                    for problem in inventory.unusable_files
                ],
            }
        )
        return
    for ca_info in inventory.ca_infos:
        show_ca_info(terminal, "CA", ca_info)
        if ca_manager.needs_backup(ca_info.name):
            name = safe_text(ca_info.name)
            lack = "no current backup" if ca_info.name in backups else "no backup"
            terminal.remark(
                f"{name} has {lack}: approver-gui cluster authority backup {name} --out FILE"
            )
    if not inventory.ca_infos:
        terminal.show("There are no CAs on this computer yet.")
    for key in inventory.unfinished:
        name = safe_text(key.name)
        if key.name in inventory.waiting:
            terminal.remark(
                f"Incomplete: {name} is waiting for its certificate from another CA."
            )
        else:
            terminal.remark(f"Incomplete: {name} has no certificate. Complete or delete it.")
    for problem in inventory.unusable_files:
        terminal.remark(f"Cannot use {safe_text(problem.file_name)}: {problem.reason}")


def _export(
    terminal: Terminal, options: KeyExportOptions, ca_manager: AuthorityManager
) -> None:
    if options.out is None:
        pem = ca_manager.ca_info(options.name).certificate
        terminal.show(pem.decode("ascii").rstrip("\n"))
        return
    ca_info = ca_manager.export(options.name, options.out)
    out = safe_text(str(options.out))
    terminal.show(f"Saved the certificate of {safe_text(ca_info.name)} to {out}.")


def _restore(
    terminal: Terminal, options: _RestoreCaOptions, ca_manager: AuthorityManager
) -> None:
    path = options.file
    certificate = options.certificate or backup_certificate_path(path)
    protection = protection_of(terminal, options, ca_manager)
    backup = inspect_ca_backup(path)
    ca_manager.require_new_name(options.name or backup.name)
    read_file(certificate, MAX_FILE_BYTES)
    code, passphrase = ask_of_backup(terminal, options)
    ca_info = ca_manager.restore(
        path, certificate, passphrase, code, name=options.name, protection=protection
    )
    show_ca_info(terminal, "Restored", ca_info)


def _delete(
    terminal: Terminal, options: KeyDeleteOptions, ca_manager: AuthorityManager
) -> None:
    def describe() -> None:
        for ca_info in ca_manager.ca_infos():
            if ca_info.name == options.name:
                show_ca_info(terminal, "CA to be deleted permanently", ca_info)
        terminal.remark(
            "Clusters signed by this CA keep working, but it cannot sign any others."
        )

    delete(terminal, options, ca_manager, describe)


def _fields(ca_info: CaInfo, backup: LastBackup | None) -> dict[str, object]:
    return {
        "name": ca_info.name,
        "subject": ca_info.subject,
        "fingerprint": ca_info.fingerprint.hex(),
        "key_fingerprint": ca_info.key_fingerprint.hex(),
        "bits": ca_info.bits,
        "protection": ca_info.protection.value,
        "valid_from": utc(ca_info.valid_from),
        "valid_until": utc(ca_info.valid_until),
        "warning": str(ca_info.warning) if ca_info.warning else None,
        "backed_up_at": utc(backup.at) if backup else None,
        "above": [
            {
                "subject": issuer.subject,
                "fingerprint": issuer.fingerprint.hex(),
                "valid_until": utc(issuer.valid_until),
            }
            for issuer in ca_info.above
        ],
    }
