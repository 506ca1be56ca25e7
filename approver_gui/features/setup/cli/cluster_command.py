# SPDX-License-Identifier: Apache-2.0
"""The ``cluster`` subcommands that create and use an embedded cluster.

Every subcommand states that the embedded cluster is not an HSM.
"""

import shlex
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.command_table import DEFAULT_AMOUNTS
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.rows import Row, show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.cluster.port import CertificateRole, NewCluster, RootOwner
from approver_gui.cluster.reading import MAX_FILE_BYTES
from approver_gui.errors import FileAccessError, JournalError, RefusedError, UsageError
from approver_gui.features.setup.authority_management import record_csr_written
from approver_gui.features.setup.cluster.certificates import FILE_NAMES, ROOT_FILE_NAMES
from approver_gui.features.setup.host import of_embedded
from approver_gui.flows.user_files import read_file, write_file, writing
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.hsm.embedded.access import may
from approver_gui.hsm.embedded.cluster import Cluster, Status
from approver_gui.hsm.embedded.console import Console, LineTerminal
from approver_gui.hsm.embedded.ownership import certificates_of, issuer_place
from approver_gui.hsm.embedded.state import Account, Fault, FaultKind, Ownership, StoredKey
from approver_gui.hsm.embedded.user_rules import MAX_WRONG_TRIES
from approver_gui.hsm.types import ClusterMode, HsmType
from approver_gui.journal import Journal
from approver_gui.text import safe_text, say, utc

FORMAT = "approver-gui/cluster/1"
LOG_FORMAT = "approver-gui/cluster-log/1"
_MAX_SHOWN_LINE = 4096
_STANDARD_INPUT = 0
_STANDARD_OUTPUT = 1
_OPTIONS = {RootOwner.AWS: "--aws-root", RootOwner.MANUFACTURER: "--manufacturer-root"}
_NOT_INITIALISED = "no (run 'cluster certificates', then 'cluster initialise')"
_ONE_SHOT_FAULTS = ("slow", "hang", "drop-before", "drop-after", "error-after")


@dataclass(frozen=True, slots=True)
class _EmbeddedOptions:
    state: Path


@dataclass(frozen=True, slots=True)
class _NewClusterOptions(_EmbeddedOptions):
    hsms: int
    type: str
    mode: str
    intermediate: bool


@dataclass(frozen=True, slots=True)
class _ClusterStatusOptions(_EmbeddedOptions):
    json: bool


@dataclass(frozen=True, slots=True)
class _CertificatesOptions(_EmbeddedOptions):
    out: Path


@dataclass(frozen=True, slots=True)
class _InitialiseOptions(_EmbeddedOptions):
    signed: Path
    anchor: Path
    place: bool


@dataclass(frozen=True, slots=True)
class _FaultOptions(_EmbeddedOptions):
    name: str | None  # None exactly if --clear is given
    clear: bool
    amount: float | None
    words: str


@dataclass(frozen=True, slots=True)
class _ClusterLogOptions(_EmbeddedOptions):
    stream: int
    json: bool
    out: Path | None


# --- ``certificates`` and ``initialise`` ---


def export_certificates(
    terminal: Terminal, cluster: Cluster, folder: Path, journal: Journal | None = None
) -> None:
    """Write the cluster's certificates and roots under the file names that AWS uses.

    If a journal is given, the CSR is recorded in it, so that a CA on this computer can
    recognise the CSR later.
    """
    ownership = cluster.read_ownership()
    if ownership is None:
        raise RefusedError(
            say("The cluster has no certificate files"),
            say(
                "This embedded cluster was created by a version that did not use certificates,"
                " and does not need any."
            ),
            say("Continue to use it without certificates, or create a new cluster."),
        )
    with writing(folder):
        folder.mkdir(exist_ok=True)
        is_empty = next(folder.iterdir(), None) is None
    if not is_empty:
        raise FileAccessError(
            say("The folder is not empty"),
            say("{folder} is not empty. Nothing was written.").format(folder=str(folder)),
            say("Specify a new or empty folder."),
        )
    terminal.show(WHAT_IT_IS)
    terminal.show(f"Certificate files written to {_shown(folder)}:")
    for name, pem in _certificate_files(ownership).items():
        write_file(folder / name, pem)
        terminal.show(f"  {name}")
    if journal is not None:
        try:
            record_csr_written(journal, ownership.cluster_id, ownership.csr)
        except JournalError as error:  # the certificate files were written and are still usable
            message = "'cluster sign-csr' will ask for the CSR's comparison words"
            terminal.remark(f"{message}: {error.detail}")
    if ownership.signed is None:
        terminal.show("Next, verify the certificates and sign the CSR:")
        terminal.show(f"  approver-gui cluster verify {_quoted(folder)} \\")
        for root, option in _OPTIONS.items():
            end = " \\" if root is RootOwner.AWS else ""
            terminal.show(f"    {option} {_quoted(folder / ROOT_FILE_NAMES[root])}{end}")
        terminal.show("  approver-gui cluster sign-csr --help")


def initialise(terminal: Terminal, cluster: Cluster, options: _InitialiseOptions) -> None:
    signed = read_file(options.signed, MAX_FILE_BYTES)
    anchor = read_file(options.anchor, MAX_FILE_BYTES)
    cluster.initialise(signed, anchor)
    terminal.show(WHAT_IT_IS)
    terminal.show("The cluster is initialised. This cannot be undone.")
    if options.place:
        terminal.show(str(of_embedded(cluster.path).place(anchor).message()))
    else:
        terminal.show("Before you can connect to the cluster, copy the issuing certificate:")
        terminal.show(f"  cp {_quoted(options.anchor)} {_quoted(issuer_place(cluster.path))}")
    terminal.show("Next, activate it and create users:")
    terminal.show(f"  approver-gui cluster console --state {_quoted(cluster.path)}")
    terminal.show("  aws-cloudhsm > cluster activate")


def _certificate_files(ownership: Ownership) -> Mapping[str, bytes]:
    parts = {
        CertificateRole.CSR: ownership.csr,
        CertificateRole.HSM: ownership.hsm,
        CertificateRole.AWS_HARDWARE: ownership.aws_hardware,
        CertificateRole.MANUFACTURER_HARDWARE: ownership.manufacturer_hardware,
        CertificateRole.CLUSTER: ownership.signed,
    }
    return {
        **{
            f"{ownership.cluster_id}_{FILE_NAMES[part]}": pem
            for part, pem in parts.items()
            if pem
        },
        ROOT_FILE_NAMES[RootOwner.AWS]: ownership.aws_root,
        ROOT_FILE_NAMES[RootOwner.MANUFACTURER]: ownership.manufacturer_root,
    }


def _shown(path: Path) -> str:
    return safe_text(str(path), _MAX_SHOWN_LINE)


def _quoted(path: Path) -> str:
    return shlex.quote(_shown(path))


def run(
    terminal: Terminal,
    command_line: CommandLine,
    clock: Callable[[], datetime],
    journal: Journal | None = None,
) -> ExitCode:
    """Run a subcommand on an embedded cluster.

    The ``console`` subcommand uses the process's standard streams directly.
    """
    if command_line.command == "cluster new":
        _create(terminal, command_line.options(_NewClusterOptions), clock)
        return ExitCode.DONE
    with Cluster.open(command_line.options(_EmbeddedOptions).state, clock=clock) as cluster:
        match command_line.command:
            case "cluster certificates":
                out = command_line.options(_CertificatesOptions).out
                export_certificates(terminal, cluster, out, journal)
            case "cluster initialise":
                initialise(terminal, cluster, command_line.options(_InitialiseOptions))
            case "cluster status":
                as_json = command_line.options(_ClusterStatusOptions).json
                _show_status(terminal, cluster.status(), as_json=as_json)
            case "cluster console":
                return _run_console(terminal, cluster)
            case "cluster fault":
                _set_faults(terminal, cluster, command_line.options(_FaultOptions))
            case _:
                _show_log(terminal, cluster, command_line.options(_ClusterLogOptions))
    return ExitCode.DONE


def _create(
    terminal: Terminal, options: _NewClusterOptions, clock: Callable[[], datetime]
) -> None:
    if problem := NewCluster(options.type, (), options.mode).problem():
        raise UsageError(
            say("Unsupported cluster type"),
            problem,
            say("Choose a different HSM type or mode."),
        )
    Cluster.create(
        options.state,
        options.hsms,
        hsm_type=HsmType(options.type),
        mode=ClusterMode(options.mode),
        clock=clock,
        foundry=partial(certificates_of, has_intermediate=options.intermediate),
    )

    state = _quoted(options.state)
    terminal.show(WHAT_IT_IS)
    terminal.show(
        f"Created {_shown(options.state)} (not initialised yet). HSMs: {options.hsms}."
    )
    terminal.show(
        "It accepts no commands until it is initialised. Next, export its certificates:"
    )
    terminal.show(f"  approver-gui cluster certificates --state {state} --out DIR")
    terminal.show("Then verify the certificates, sign the CSR and initialise the cluster:")
    terminal.show(f"  approver-gui cluster initialise --state {state} --signed F --anchor F")


def _run_console(terminal: Terminal, cluster: Cluster) -> ExitCode:
    terminal.show(WHAT_IT_IS)
    terminal.show("Type 'help' to list the commands or 'quit' to exit.")
    terminal.flush()
    try:
        Console(cluster, LineTerminal(_STANDARD_INPUT, _STANDARD_OUTPUT)).converse()
    except OSError:
        return ExitCode.NOBODY_READS
    return ExitCode.DONE


# --- Faults ---


def _set_faults(terminal: Terminal, cluster: Cluster, options: _FaultOptions) -> None:
    _reject_unused_options(options)
    name = options.name
    amount = options.amount
    if name is None:
        cluster.clear_faults()
    else:
        amount = DEFAULT_AMOUNTS.get(name, 0.0) if amount is None else amount
        cluster.set_fault(Fault(FaultKind(name), amount, options.words))
    terminal.show(WHAT_IT_IS)
    faults = cluster.status().faults
    terminal.show("Injected faults:" if faults else "No faults are injected.")
    show_rows(terminal, map(_fault_row, faults))


def _reject_unused_options(options: _FaultOptions) -> None:
    """Reject options that have no effect on the chosen fault.

    The user would otherwise assume that they had been applied.
    """
    name = options.name
    if options.amount is not None and name not in DEFAULT_AMOUNTS:
        raise _unused_option_error("--amount", " ".join(DEFAULT_AMOUNTS))
    if (options.amount or 0) < 0 and name != "clock-skew":
        raise UsageError(
            say("The number must not be negative"),
            say("Only the clock-skew fault accepts a negative amount."),
            say("Specify 0 or more seconds or HSMs."),
        )
    if options.words and name not in _ONE_SHOT_FAULTS:
        raise _unused_option_error("--command", " ".join(_ONE_SHOT_FAULTS))


def _unused_option_error(option: str, faults: str) -> UsageError:
    return UsageError(
        say("The option does not apply to this fault"),
        say("{option} applies only to these faults: {faults}.").format(
            option=option, faults=faults
        ),
        say("Omit the option or choose another fault."),
    )


# --- Status ---


def _show_status(terminal: Terminal, status: Status, *, as_json: bool) -> None:
    if as_json:
        terminal.show_json(_to_json(status))
        return
    terminal.show(WHAT_IT_IS)
    present = sum(unit.is_present for unit in status.units)
    created_at = status.created_at
    is_ignored = any(fault.kind == "destroyable-ignored" for fault in status.faults)
    rows = [
        ("File", _shown(status.path)),
        *([("Cluster", status.cluster_id)] if status.cluster_id else []),
        *([("Created", utc(created_at))] if created_at else []),
        ("Initialised", "yes" if status.is_initialised else _NOT_INITIALISED),
        ("Activated", "yes" if status.is_activated else "no (run 'cluster activate')"),
        ("HSMs", f"{len(status.units)} ({present} reachable)"),
        ("Simulates", f"{status.hsm_type}, mode {status.mode}"),
        ("Users", "\n".join(map(_user, status.accounts))),
        ("Keys", "\n".join(_key(key, is_ignored=is_ignored) for key in status.keys) or "none"),
        ("Quorum values", ", ".join(f"{name} {m}" for name, m in status.quorum_values)),
        ("Tokens", str(len(status.tokens))),
    ]
    show_rows(terminal, [*rows, *map(_fault_row, status.faults)])


def _user(account: Account) -> str:
    notes = {
        "locked": account.wrong_tries >= MAX_WRONG_TRIES,
        "quorum key registered": account.quorum_key,
        "MFA": account.mfa_key,
    }
    name_and_role = f"{safe_text(account.username)} ({account.role})"
    return ", ".join((name_and_role, *(note for note, applies in notes.items() if applies)))


def _key(key: StoredKey, *, is_ignored: bool) -> str:
    text = f"0x{key.handle:x} {safe_text(key.label)}, {key.key_type} {key.key_class}"
    if not may(key, "destroyable"):
        text += ", destroyable=false" if is_ignored else ", protected from deletion"
    if not key.use_quorum:
        return text
    return f"{text}, quorum {key.use_quorum} to use and {key.manage_quorum} to manage"


def _fault_row(fault: Fault) -> Row:
    amount = f" {fault.amount:g}" if fault.kind in DEFAULT_AMOUNTS else ""
    command = f" at '{safe_text(fault.command)}'" if fault.command else ""
    return "Fault", f"{fault.kind}{amount}{command}"


def _to_json(status: Status) -> dict[str, object]:
    return {
        "format": FORMAT,
        "what": WHAT_IT_IS,
        "file": str(status.path),
        "cluster_id": status.cluster_id or None,
        "created_at": utc(status.created_at) if status.created_at else None,
        "hsm_type": status.hsm_type,
        "mode": status.mode,
        "initialised": status.is_initialised,
        "activated": status.is_activated,
        "hsms": [{"serial": unit.serial, "present": unit.is_present} for unit in status.units],
        "users": [
            {
                "username": account.username,
                "role": account.role,
                "locked": account.wrong_tries >= MAX_WRONG_TRIES,
                "quorum_key": account.quorum_key is not None,
                "second_factor": account.mfa_key is not None,
            }
            for account in status.accounts
        ],
        "keys": [
            {
                "key_reference": f"0x{key.handle:016x}",
                "label": key.label,
                "class": key.key_class,
                "type": key.key_type,
                "owner": key.owner,
                "shared_with": list(key.shared_with),
                "manage_quorum": key.manage_quorum,
                "use_quorum": key.use_quorum,
                "destroyable": may(key, "destroyable"),
            }
            for key in status.keys
        ],
        "quorum_values": dict(status.quorum_values),
        "tokens": [
            {
                "service": token.service,
                "username": token.username,
                "issued_at": utc(datetime.fromtimestamp(token.issued_s, UTC)),
            }
            for token in status.tokens
        ],
        "faults": [
            {"name": fault.kind, "amount": fault.amount, "command": fault.command}
            for fault in status.faults
        ],
    }


# --- Audit log ---


def _show_log(terminal: Terminal, cluster: Cluster, options: _ClusterLogOptions) -> None:
    units = cluster.status().units
    if options.stream > len(units):
        raise UsageError(
            say("Log stream not found"),
            say("This cluster has {count} HSMs, with one log stream each.").format(
                count=len(units)
            ),
            say("Set --stream to a number from 1 to {count}.").format(count=len(units)),
        )
    terminal.remark(WHAT_IT_IS)
    serial = units[options.stream - 1].serial
    pieces = cluster.log_events(serial) if options.json else cluster.log_text(serial)
    text = "".join(pieces)
    out = options.out
    if not out:
        for line in text.splitlines():
            terminal.show(safe_text(line, _MAX_SHOWN_LINE))
        return
    write_file(out, text.encode())
    if options.json:
        terminal.show_json({"format": LOG_FORMAT, "stream": serial, "file": str(out)})
    else:
        terminal.show(f"The log of {serial} was written to {safe_text(str(out))}.")
