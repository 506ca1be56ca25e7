# SPDX-License-Identifier: Apache-2.0
"""The ``hsm public-key`` command, which exports the public half of a cluster key."""

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.coordinator.execute_command import choose_roster_store
from approver_gui.cli.coordinator.execute_session import ExecuteContext
from approver_gui.cli.coordinator.operation_options import LoginOptions, find_key
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.rows import digest_rows, show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import JournalError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.receipts.receipt import key_fingerprint
from approver_gui.flows.user_files import require_free, write_file
from approver_gui.hsm.types import Role
from approver_gui.text import safe_text


@dataclass(frozen=True, slots=True)
class _PublicKeyOptions(LoginOptions):
    key: str
    out: Path


def run(terminal: Terminal, command_line: CommandLine, context: ExecuteContext) -> ExitCode:
    options = command_line.options(_PublicKeyOptions)
    require_free(options.out)
    role = Role(options.role)
    password = context.password(terminal, options)
    roster_store = choose_roster_store(None, role, context)
    flow = CoordinatorFlow(
        CeremonySession(
            context.connect,
            context.journal,
            context.clock,
            roster_store,
            context.recognition,
            on_notice=terminal.warn,
        )
    )
    try:
        flow.session.open_session()
        state = flow.session.log_in(options.username, role, password)
        _key, name = find_key(options.key, state, or_public=True)
        pem = flow.export_public_key(name)
    finally:
        with suppress(JournalError):  # a journal error here would hide an earlier error
            flow.session.close()
    write_file(options.out, pem)
    terminal.show(f"Public key of {name.display_name()}: {safe_text(str(options.out))}")
    show_rows(terminal, digest_rows("Key fingerprint", key_fingerprint(pem)))
    return ExitCode.DONE
